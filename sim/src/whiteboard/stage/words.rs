//! Words the effects of a step. All reasons have the wording of [`reason`], which the lab uses, too.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Message, NodeId, Term};

use super::arrows::Call;
use super::effects::{Change, Disks, Effect};
use crate::model::reason;
use crate::model::text::{count, list, subject};
use crate::outlook::reasons::ends;
use crate::whiteboard::step::{Deed, Handling};

impl Effect {
    /// Returns the effect in whole sentences, which call the servers S1, S2 and so on.
    pub(crate) fn text(&self) -> String {
        match self {
            Self::Did { server, what, term, snapshot } => did(*server, *what, *term, *snapshot),
            Self::GaveUp { server, term } => format!("{server} restarts, and so gives up term {term}."),
            Self::Handled { how, messages } => handled(*how, messages),
            Self::Ruled(rule) => format!("{} {}", rule.asks, rule.finds.as_deref().unwrap_or_default()),
            Self::NotReceived { server } => format!("{server} has crashed, so the message is lost."),
            Self::AwaitsReplies { leader, followers } => format!(
                "{leader} has no reply from {} yet, and sends the entry only after a reply to its heartbeat.",
                list(followers)
            ),
            Self::NothingToSend => "No follower needs an entry.".into(),
            Self::LostAcknowledged { leader, follower } => format!(
                "{follower} has lost entries that it had acknowledged. matchIndex never decreases, so {leader} \
                 doesn't send them again, and no longer counts {follower}."
            ),
            Self::SentSnapshot { leader, follower, last } => format!(
                "{leader} has compacted the entries that {follower} needs, and sends its snapshot, which {} (§7).",
                ends(*last)
            ),
            Self::Changed { servers, change } => changed(servers, change),
            Self::NotCommitted { leader, term, entry } => format!(
                "A majority has entry {}, but {leader} doesn't commit it: {} (§5.4.2).",
                entry.index,
                reason::earlier_term(*entry, *term)
            ),
            Self::Gone { entries, was_committed, disks } => {
                let remark = match disks {
                    _ if *was_committed => "",
                    Disks::OneWasLost => " After the loss of a disk, this can happen to committed entries, too.",
                    Disks::Intact if entries.len() == 1 => " It was never committed.",
                    Disks::Intact => " They were never committed.",
                };
                format!("No server has {} any more.{remark}", span(entries))
            }
            Self::Broken(violation) => format!("A rule is broken: {}.", violation.story),
        }
    }
}

fn did(server: NodeId, what: Deed, term: Term, snapshot: EntryId) -> String {
    match what {
        Deed::TimesOut => format!("{server} begins term {term}, votes for itself, and asks the others (§5.2)."),
        Deed::SendsHeartbeats => format!("{server} sends AppendEntries to each follower (§5.2)."),
        Deed::Crashes => format!("{server} has crashed. Its disk keeps the term, the vote and the log."),
        Deed::Restarts => format!("{server} runs as a follower in term {term}."),
        Deed::LosesDisk => format!(
            "{server} starts with an empty disk, and has forgotten its votes and acknowledgements. Raft assumes that \
             this never happens: {server} could now vote twice in a term, or elect a leader that lacks committed \
             entries. Such a server must be replaced by a new member."
        ),
        Deed::TakesSnapshot => {
            format!("{server} replaces its committed entries by a snapshot, which {} (§7).", ends(snapshot))
        }
    }
}

fn handled(how: Handling, messages: &[Message]) -> String {
    let start = match how {
        Handling::Deliver => "Delivered",
        Handling::Drop => "Lost",
        Handling::Copy => "The network will deliver this twice",
        Handling::Delay => "Later messages can overtake this",
    };
    match messages {
        [only] => format!("{start}: {} from {} to {}.", Call::of(only), only.from, only.to),
        _ => format!("{start}: {}.", count(messages.len() as u64, "message", "messages")),
    }
}

fn changed(servers: &[NodeId], change: &Change) -> String {
    match change {
        Change::Decided(event, reason) => {
            // A reason names its server, so the sentence is about the first server alone.
            let clause = reason::clause(servers[0], event, Some(reason)).unwrap_or_default();
            let first = format!("{clause} ({}).", reason::section(reason));
            match &servers[1..] {
                [] => first,
                others => format!("{first} {} the same.", subject(others, "does", "do")),
            }
        }
        Change::Term { term, led: None } => format!("{} of term {term}.", subject(servers, "learns", "learn")),
        Change::Term { term, led: Some(led) } => {
            format!("{} learns of term {term}, and steps down as the leader of term {led} (§5.1).", list(servers))
        }
        Change::Created(entries) => format!("{} {}.", subject(servers, "creates", "create"), span(entries)),
        Change::Appended(entries) => format!("{} {}.", subject(servers, "appends", "append"), span(entries)),
    }
}

/// Returns `entry 2 of term 3`, or `entries 2 to 4 (terms 3 and 5)`.
fn span(entries: &[EntryId]) -> String {
    let mut terms = Vec::from_iter(entries.iter().map(|entry| entry.term));
    terms.dedup();
    let terms = if terms.len() == 1 { format!("of term {}", terms[0]) } else { format!("(terms {})", list(&terms)) };

    match entries {
        [] => String::new(),
        [only] => format!("entry {} {terms}", only.index),
        [first, second] => format!("entries {} and {} {terms}", first.index, second.index),
        [first, .., last] => format!("entries {} to {} {terms}", first.index, last.index),
    }
}
