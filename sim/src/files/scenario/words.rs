//! Describes conditions in words.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::Role;

use super::condition::{Condition, EventKind, Fate, Number, Output, Packets, Range};
use crate::model::crdt::Tickets;
use crate::model::name::Name;
use crate::model::text::subject;
use crate::story::{list, packet};

impl Condition {
    /// Returns a description without a full stop, such as `S1 is the leader`.
    #[doc(hidden)]
    #[must_use]
    pub fn words(&self) -> String {
        match self {
            Self::All(all) => joined(all, ", and "),
            Self::Any(all) => joined(all, ", or "),
            Self::Not(condition) => not(condition),
            Self::Leads(name) => format!("{} is the leader", name.0),
            Self::Leaders(Number::Exactly(0)) => "there is no leader".to_owned(),
            Self::Leaders(number) => format!("there {} {}", verb(*number, "is", "are"), amount(*number, "leader")),
            Self::Up(name) => format!("{} is running", name.0),
            Self::Role { of, is } => format!("{} is {}", of.0, role(*is)),
            Self::Term { of, is } => format!("the term of {} is {}", who(of), plain(*is)),
            Self::Commit { of, is } => format!("the commit index of {} is {}", who(of), plain(*is)),
            Self::Durable { of, is } => format!("{} the log on disk up to {}", have(of), plain(*is)),
            Self::Log { of, terms } if terms.is_empty() => format!("{} no entries", have(of)),
            Self::Log { of, terms } => format!("{} entries of {}", have(of), in_terms(terms)),
            Self::LogLength { of, is } => format!("{} {}", have(of), many(*is, "entry", "entries")),
            Self::SameLogs(of) => format!("{} the same log", have(of)),
            Self::SameStates(of) => format!("{} the same state", have(of)),
            Self::Value { of, key, is: Some(value) } => format!("{} {key} = {value}", have(of)),
            Self::Value { of, key, is: None } => format!("{} no value for {key}", have(of)),
            Self::Base { of, is: Number::Exactly(0) } => format!("{} has no snapshot", of.0),
            Self::Base { of, is } => format!("{} has a snapshot up to {}", of.0, plain(*is)),
            Self::Members { of, voters, outgoing, learners } => members(of, voters, outgoing, learners),
            Self::Granted { to, term, by } if by.is_empty() => format!("no server voted for {} in term {term}", to.0),
            Self::Granted { to, term, by } => format!("{} voted for {} in term {term}", who(by), to.0),
            Self::Refused { to, term, by } if by.is_empty() => {
                format!("no server refused to vote for {} in term {term}", to.0)
            }
            Self::Refused { to, term, by } => format!("{} refused to vote for {} in term {term}", who(by), to.0),
            Self::Led { of, terms } if terms.is_empty() => format!("{} was never leader", of.0),
            Self::Led { of, terms } => format!("{} was leader in {}", of.0, in_terms(terms)),
            Self::Count { what, of, since, is } => {
                let (whom, all) = of.map_or(("servers".to_owned(), " in total"), |Name(of)| (of.to_string(), ""));
                format!("{}{whom} {} {}{all}", later(since.as_deref()), did(*what), times(*is))
            }
            Self::Delivered { kind, from, to, since, is } => {
                let packets = packets(&Packets { kind: *kind, from: *from, to: *to });
                format!("{}{packets} arrived {}", later(since.as_deref()), times(*is))
            }
            Self::UnderWay(wanted) => format!("{} are in flight", packets(wanted)),
            Self::Request { number, is, result, tries, server } => {
                let result = result.as_ref().map_or_else(String::new, |result| format!(" with {}", output(result)));
                let tries =
                    tries.map_or_else(String::new, |tries| format!(" after {}", many(tries, "attempt", "attempts")));
                let server = server.map_or_else(String::new, |Name(server)| format!(" at {server}"));
                format!("request {number} {}{result}{tries}{server}", fate(*is))
            }
            Self::Sessions { of, is } => format!("{} {}", have(of), many(*is, "client session", "client sessions")),
            Self::Tickets { of, from: Tickets::Counter, left } if *left < 0 => {
                format!("{} sold {} tickets too many", have(of), -left)
            }
            Self::Tickets { of, from: Tickets::Counter, left } => format!("{} {left} unsold tickets", have(of)),
            Self::Tickets { of, from: Tickets::Shares, left } => {
                format!("{} {left} unsold tickets in shares", have(of))
            }
            Self::MergedValue { of, key, is: Some(value) } => format!("{} {key} = {value} beside Raft", have(of)),
            Self::MergedValue { of, key, is: None } => format!("{} no {key} beside Raft", have(of)),
            Self::Merged(of) => format!("{} the same data beside Raft", have(of)),
            Self::Quiet => "only heartbeats are in flight".to_owned(),
            Self::Broken(rules) if rules.is_empty() => "no rule is broken".to_owned(),
            Self::Broken(rules) => {
                let names: Vec<&str> = rules.iter().map(|rule| rule.name()).collect();
                subject(&names, "is broken", "are broken")
            }
        }
    }
}

fn joined(all: &[Condition], between: &str) -> String {
    let words: Vec<String> = all.iter().map(Condition::words).collect();
    words.join(between)
}

fn not(condition: &Condition) -> String {
    match condition {
        Condition::Leads(name) => format!("{} does not lead", name.0),
        Condition::Up(name) => format!("{} has crashed", name.0),
        Condition::Role { of, is } => format!("{} is not {}", of.0, role(*is)),
        Condition::Quiet => "other messages than heartbeats are in flight".to_owned(),
        Condition::Request { number, is: Fate::Waiting, .. } => {
            format!("request {number} is no longer waiting for an answer")
        }
        Condition::Not(condition) => condition.words(),
        _ => format!("this is not true: {}", condition.words()),
    }
}

fn who(of: &[Name]) -> String {
    if of.is_empty() { "all servers".to_owned() } else { list(&of.iter().map(|name| name.0).collect::<Vec<_>>()) }
}

/// Joins names with a verb in the singular or in the plural.
fn with(of: &[Name], one: &str, many: &str) -> String {
    format!("{} {}", who(of), if of.len() == 1 { one } else { many })
}

fn have(of: &[Name]) -> String {
    with(of, "has", "have")
}

fn plain(number: Number) -> String {
    match number {
        Number::Exactly(number) => number.to_string(),
        Number::Range(Range { at_least: 0, at_most: Some(most) }) => format!("at most {most}"),
        Number::Range(Range { at_least, at_most: None }) => format!("at least {at_least}"),
        Number::Range(Range { at_least, at_most: Some(most) }) => format!("{at_least} to {most}"),
    }
}

const fn is_one(number: Number) -> bool {
    matches!(number, Number::Exactly(1) | Number::Range(Range { at_least: 1, at_most: None | Some(1) }))
}

const fn verb(number: Number, one: &'static str, many: &'static str) -> &'static str {
    if is_one(number) { one } else { many }
}

fn many(number: Number, one: &str, many: &str) -> String {
    match number {
        Number::Exactly(0) => format!("no {many}"),
        Number::Exactly(_) | Number::Range(_) => {
            format!("{} {}", plain(number), if is_one(number) { one } else { many })
        }
    }
}

fn amount(number: Number, what: &str) -> String {
    many(number, what, &format!("{what}s"))
}

fn in_terms(terms: &[u64]) -> String {
    format!("{} {}", if terms.len() == 1 { "term" } else { "terms" }, list(terms))
}

fn members(of: &[Name], voters: &[Name], outgoing: &[Name], learners: &[Name]) -> String {
    let mut words = format!("according to {}, the voters are {}", who(of), who(voters));
    if !outgoing.is_empty() {
        words += &format!(", and the old voters are {}", who(outgoing));
    }
    if !learners.is_empty() {
        words += &format!(", and {}", with(learners, "is a learner", "are learners"));
    }
    words
}

const fn role(role: Role) -> &'static str {
    match role {
        Role::Follower => "a follower",
        Role::PreCandidate => "asking for pre-votes",
        Role::Candidate => "a candidate",
        Role::Leader => "the leader",
    }
}

fn later(since: Option<&str>) -> String {
    since.map_or_else(String::new, |step| format!("since “{step}”, "))
}

fn times(number: Number) -> String {
    match number {
        Number::Exactly(0) => "0 times".to_owned(),
        Number::Exactly(1) => "once".to_owned(),
        Number::Range(Range { at_least: 1, at_most: None }) => "at least once".to_owned(),
        Number::Exactly(_) | Number::Range(_) => many(number, "time", "times"),
    }
}

const fn did(what: EventKind) -> &'static str {
    match what {
        EventKind::ElectionStarted => "became a candidate",
        EventKind::PreVoteStarted => "asked for pre-votes",
        EventKind::BecameLeader => "became leader",
        EventKind::SteppedDown => "stepped down",
        EventKind::TermAdvanced => "learned of a higher term",
        EventKind::VoteGranted => "granted a vote",
        EventKind::VoteRefused => "refused a vote",
        EventKind::VoteIgnored => "ignored a vote request",
        EventKind::AppendRefused => "rejected entries",
        EventKind::Truncated => "deleted entries",
        EventKind::SnapshotInstalled => "installed a snapshot",
        EventKind::Crashed => "crashed",
        EventKind::TransferStarted => "started a leadership transfer",
        EventKind::TransferEnded => "ended a leadership transfer",
    }
}

fn packets(wanted: &Packets) -> String {
    let from = wanted.from.map_or_else(String::new, |Name(from)| format!(" from {from}"));
    let to = wanted.to.map_or_else(String::new, |Name(to)| format!(" to {to}"));
    format!("{}{from}{to}", packet::plural(wanted.kind))
}

const fn fate(fate: Fate) -> &'static str {
    match fate {
        Fate::Waiting => "is waiting for an answer",
        Fate::Unknown => "got no answer in time",
        Fate::Done => "succeeded",
        Fate::Superseded => "failed, because an entry of a later term replaced it",
        Fate::Refused => "was refused",
        Fate::SessionEnded => "has an unknown outcome, because its session ended",
    }
}

fn output(output: &Output) -> String {
    match output {
        Output::Done => "no result".to_owned(),
        Output::Value(Some(value)) => format!("the value {value}"),
        Output::Value(None) => "no value".to_owned(),
        Output::Swapped(true) => "the new value".to_owned(),
        Output::Swapped(false) => "the old value".to_owned(),
        Output::Number(number) => format!("the sum {number}"),
        Output::NotANumber => "an error, because the value is not a number".to_owned(),
    }
}
