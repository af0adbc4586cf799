//! Describes events and commands in sentences.

pub(super) mod late;

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::num::NonZeroU32;
use core::time::Duration;

use raftarium_core::{
    Change, ElectionReason, Event, Membership, NodeId, ReadFailure, Role, StepDownReason, Timer, TransferEnd,
};

use super::{asked, changes, count, is_restart, list, packet};
use crate::model::address::Address;
use crate::model::attack::{Attack, Protection};
use crate::model::command::{Command, Pace, PacketAct};
use crate::model::crdt::{LocalChange, Tickets};
use crate::model::key::KeyOutput;
use crate::model::packet::{Glimpse, PacketId};
use crate::model::reason;
use crate::model::request::{Answer, Retries};
use crate::model::setup::Setup;
use crate::model::text::{entries, shorten, subject};
use crate::model::trace::{LossReason, Record, TraceEvent};

/// Returns the sentence for `record` of the trace `records`.
///
/// If the record changes settings, the sentence names the new values. It compares them with earlier commands in
/// `records`, and with the default [`Setup`]. For runs with another setup, use [`sentence_in`].
#[must_use]
pub fn sentence(record: &Record, records: &[Record]) -> String {
    told(record, records, None)
}

/// Returns the sentence for `record` of the trace `records`, in a run that began with `setup`.
#[must_use]
pub fn sentence_in(record: &Record, records: &[Record], setup: &Setup) -> String {
    told(record, records, Some(setup))
}

fn told(record: &Record, records: &[Record], setup: Option<&Setup>) -> String {
    match &record.what {
        TraceEvent::Commanded(command) => command_label(command, record, records, setup) + ".",
        TraceEvent::Node { server, event: Event::MembershipChanged { membership } }
            if is_caught_up(record, records) =>
        {
            format!("{server} has caught up by snapshot, which also names the members: {}.", voting(membership))
        }
        TraceEvent::CommandRefused { error, .. } => format!("The command failed: {error}."),
        TraceEvent::Started { server, .. } if is_new_server(record, records) => {
            format!("{server} starts with an empty disk.")
        }
        TraceEvent::Started { server, hard_state, last } if is_restart(record) => {
            format!("{server} restarts in term {} with {}.", hard_state.term, count(last.0, "entry", "entries"))
        }
        TraceEvent::Started { server, .. } => format!("{server} starts."),
        TraceEvent::Crashed { server, lost_writes: 0 } => format!("{server} crashes."),
        TraceEvent::Crashed { server, lost_writes } => {
            format!(
                "{server} crashes and loses {}.",
                count((*lost_writes).into(), "unfinished write", "unfinished writes")
            )
        }
        TraceEvent::TornWriteDropped { server } => {
            format!("{server} drops its last write, which the crash cut short. It was never durable.")
        }
        TraceEvent::StartImpossible { server, why } => format!("{server} does not start: {why}."),
        TraceEvent::StartRefused { server, reason } => format!("{server} does not start: {reason}."),
        TraceEvent::DiskFull { server } => format!("{server} stops, because its disk is full."),
        TraceEvent::Sent { from, to, what, .. } => format!("{from} sends {} to {to}.", packet::with_article(*what)),
        TraceEvent::Delivered { to, packet } => match sending(*packet, record, records) {
            Some((from, what)) => format!("{to} receives {} from {from}.", packet::with_article(what)),
            None => format!("{to} receives a message."),
        },
        TraceEvent::Lost { packet, reason } => {
            let what = match sending(*packet, record, records) {
                Some((from, what)) => format!("A message from {from} ({})", packet::name(what)),
                None => "A message".to_owned(),
            };
            match reason {
                LossReason::Cut => format!("{what} is lost: the link is cut."),
                LossReason::Chance => format!("{what} is lost by chance."),
                LossReason::ReceiverDown => format!("{what} is lost: its receiver has crashed."),
                LossReason::Filtered => format!("{what} is lost: the link blocks messages of this kind."),
                LossReason::QueueFull => format!("{what} is lost: the queue of the link is full."),
                LossReason::Dropped => format!("{what} is dropped."),
                LossReason::Forged => {
                    format!("{what} is refused: the secure channel finds that it was forged, or changed on the way.")
                }
                LossReason::Repeated => format!("{what} is refused: the secure channel finds that it arrived before."),
                LossReason::Unexplained => format!("{what} is lost. The recordings do not tell why."),
            }
        }
        TraceEvent::Overheard { from, to, text } => format!("The attacker between {from} and {to} sees: {text}."),
        TraceEvent::Doubled { packet, .. } => match sending(*packet, record, records) {
            Some((from, what)) => format!("A message from {from} ({}) is duplicated.", packet::name(what)),
            None => "A message is duplicated.".to_owned(),
        },
        TraceEvent::Rejected { server, reason } => format!("{server} rejects a message: {reason}."),
        TraceEvent::TimerFired { server, timer } => timer_fired(*server, *timer),
        TraceEvent::WriteBegan { server, hard_state: true, entries: 0, .. } => {
            format!("{server} writes its term and vote to disk.")
        }
        TraceEvent::WriteBegan { server, entries: 0, .. } => format!("{server} writes the leader’s snapshot to disk."),
        TraceEvent::WriteBegan { server, entries, .. } => {
            format!("{server} writes {} to disk.", count((*entries).into(), "entry", "entries"))
        }
        TraceEvent::WriteDurable { server, .. } => format!("The last write of {server} is durable."),
        TraceEvent::SnapshotBegan { server, through } => {
            format!("{server} writes a snapshot up to entry {through} to disk.")
        }
        TraceEvent::SnapshotDurable { server, through } => {
            format!("The snapshot of {server} up to entry {through} is durable.")
        }
        TraceEvent::SnapshotFailed { server, through } => {
            format!("{server} fails to write a snapshot up to entry {through}.")
        }
        TraceEvent::Called { what, .. } | TraceEvent::Noted { what, .. } => what.clone(),
        TraceEvent::Applied { server, first, last } => format!("{server} applies {}.", entries(*first, *last)),
        TraceEvent::Node { server, event } => late::sentence(record, records).unwrap_or_else(|| node(*server, event)),
        TraceEvent::TimedOut { client, .. } => format!("{client} stops waiting for an answer. The outcome is unknown."),
        TraceEvent::Asked { client, op, .. } => format!("{client} sends a request: {}.", asked(op)),
        TraceEvent::Retried { client, server, .. } => {
            format!("{client} got no answer in time, and retries with {server}.")
        }
        TraceEvent::SessionOpened { client, session } => format!("{client} opens {session}."),
        TraceEvent::Answered { client, answer, .. } => format!("{client} gets an answer: {}.", answered(answer)),
        TraceEvent::Violated(violation) => format!("{} is broken: {}.", violation.rule.name(), violation.story),
    }
}

fn timer_fired(server: NodeId, timer: Timer) -> String {
    match timer {
        Timer::Election => format!("The election timer of {server} expires."),
        Timer::Heartbeat => format!("The heartbeat timer of {server} expires."),
        Timer::CheckQuorum => format!("{server} checks whether a majority has replied."),
        Timer::Read => format!("{server} stops waiting for the reply to a read request."),
        Timer::Transfer => format!("{server} stops waiting for the end of its leadership transfer."),
        Timer::Forward => format!("{server} stops waiting for the reply to a forwarded proposal."),
    }
}

/// Whether a command has added the server that starts.
#[must_use]
pub fn is_new_server(record: &Record, records: &[Record]) -> bool {
    let first = records.first().map_or(0, |first| first.id.0);
    let place = record.cause.and_then(|cause| usize::try_from(cause.0.checked_sub(first)?).ok());
    let cause = place.and_then(|place| records.get(place));
    cause.is_some_and(|cause| cause.what == TraceEvent::Commanded(Command::AddServer))
}

/// Returns the sender and the content of a packet. Packets are in flight only for a short time, so the search back is
/// short.
fn sending(id: PacketId, record: &Record, records: &[Record]) -> Option<(Address, Glimpse)> {
    const FURTHEST: usize = 5_000;
    // The beginning of a long trace may be missing.
    let before = records.get(..usize::try_from(record.id.0.checked_sub(records.first()?.id.0)?).ok()?)?;
    before.iter().rev().take(FURTHEST).find_map(|earlier| {
        if let TraceEvent::Sent { packet, from, what, .. } = &earlier.what
            && *packet == id
        {
            return Some((*from, *what));
        }
        None
    })
}

/// Returns the sentence for an executed command. Without the commands before it, the sentence cannot tell which settings
/// changed: see [`sentence`].
#[must_use]
pub fn commanded(command: &Command) -> String {
    command_clause(command) + "."
}

/// Returns the [sentence](sentence_in) for the command in `record` without its full stop, as a label needs it.
#[must_use]
pub fn command_label(command: &Command, record: &Record, records: &[Record], setup: Option<&Setup>) -> String {
    changes::changed(record, records, setup).unwrap_or_else(|| command_clause(command))
}

/// Returns the [sentence for a command](commanded) without its full stop.
#[must_use]
pub fn command_clause(command: &Command) -> String {
    match command {
        Command::Crash { server } => format!("{server} loses power"),
        Command::Restart { server } => format!("{server} is restarted"),
        Command::TimeOut { server } => format!("{server} stops waiting for a leader and starts an election"),
        Command::Request { client, server: Some(server), op } => {
            format!("{client} sends a request to {server}: {}", asked(op))
        }
        Command::Request { client, server: None, op } => {
            format!("{client} sends a request to the leader: {}", asked(op))
        }
        Command::Enqueue { client: Some(client), op, .. } => {
            format!("A request is queued for {client}: {}", asked(op))
        }
        Command::Enqueue { client: None, op, .. } => {
            format!("A request is queued for the next free client: {}", asked(op))
        }
        Command::GiveUp { client } => format!("{client} stops waiting for answers"),
        Command::Requests { client, server, ops, pace } => {
            let whom = server.map_or("the leader".to_owned(), |server| format!("{server}"));
            let what = count(ops.len() as u64, "request", "requests");
            match pace {
                Pace::Answered => format!("{client} sends {what} to {whom}, one after the other"),
                Pace::Every(time) => format!("{client} sends {what} to {whom}, one every {} ms", time.as_millis()),
            }
        }
        Command::Cut { from, to, both: true } => format!("The link between {from} and {to} is cut"),
        Command::Cut { from, to, both: false } => format!("The link from {from} to {to} is cut"),
        Command::Heal { from, to, both: true } => format!("The link between {from} and {to} is healed"),
        Command::Heal { from, to, both: false } => format!("The link from {from} to {to} is healed"),
        Command::Partition { groups } => {
            let names: Vec<String> = groups.iter().map(|group| list(group)).collect();
            match (&groups[..], &names[..]) {
                ([group], [only]) if group.len() == 1 => format!("{only} is cut off from the others"),
                ([_], [only]) => format!("{only} are cut off from the others"),
                _ => format!("A partition splits the network: {}", names.join(" | ")),
            }
        }
        Command::HealAll => "All links are healed".to_owned(),
        Command::SetLink { from, to, .. } => format!("The link between {from} and {to} gets new settings"),
        Command::SetAllLinks { .. } => "All links get new settings".to_owned(),
        Command::Isolate { server } => format!("{server} is cut off from the others"),
        Command::Clog { from, to, .. } => format!("The link between {from} and {to} holds all messages"),
        Command::Unclog { from, to, .. } => format!("The link between {from} and {to} delivers messages again"),
        Command::Filter { from, to, both, classes } | Command::Delay { from, to, both, classes, .. } => {
            let (does, how) =
                if matches!(command, Command::Filter { .. }) { ("blocks", "") } else { ("delays", " in time") };
            let kinds: Vec<&str> = classes.iter().map(|class| packet::plural(*class)).collect();
            let link = changes::subject_link(*from, *to, *both);
            match &kinds[..] {
                [] => format!("{link} delivers all kinds of messages{how} again"),
                [_] | [_, _] | [_, _, _] => format!("{link} {does} {}", list(&kinds)),
                many => format!("{link} {does} {} kinds of messages", many.len()),
            }
        }
        Command::Kill { server } => format!("The process of {server} is killed"),
        Command::CrashAfter { server, .. } => format!("{server} will lose power after a few more messages and writes"),
        Command::Pause { server } => format!("{server} is paused"),
        Command::Resume { server } => format!("{server} is resumed"),
        Command::Wipe { server } => format!("The disk of {server} is wiped"),
        Command::SetDisk { server, .. } => format!("The disk of {server} gets new settings"),
        Command::FlipBit { server, .. } => format!("A bit flips on the disk of {server}"),
        Command::SetClock { server, drift_ppm: 0 } => format!("The clock of {server} runs at the right speed again"),
        Command::SetClock { server, drift_ppm } => {
            let (share, how) =
                (changes::percent(drift_ppm.unsigned_abs()), if *drift_ppm > 0 { "fast" } else { "slowly" });
            format!("The clock of {server} now runs {share} too {how}")
        }
        Command::JumpClock { server, by_us } => {
            let by = changes::time(Duration::from_micros(by_us.unsigned_abs()));
            format!("The clock of {server} is set {} by {by}", if *by_us < 0 { "back" } else { "forward" })
        }
        Command::Configure { server, .. } => format!("{server} gets new settings"),
        Command::MakeMistakes { server, mistakes } if mistakes.is_empty() => {
            format!("{server} follows all rules again")
        }
        Command::MakeMistakes { server, mistakes } => {
            let names: Vec<&str> = mistakes.names().collect();
            format!("{server} now makes mistakes: {}", names.join(", "))
        }
        Command::SetRetries { client, retries } => {
            let what = match retries {
                Retries::Never => "gives up",
                Retries::Plain => "retries",
                Retries::Session => "retries in a session",
            };
            format!("From now on, {client} {what} if it gets no answer")
        }
        Command::AddServer => "A server is added".to_owned(),
        Command::ChangeMembership { server, changes, .. } => {
            let changes: Vec<String> = changes.iter().map(changed).collect();
            format!("{server} is asked to change the membership: {}", changes.join(", "))
        }
        Command::LeaveJoint { server } => format!("{server} is asked to leave the joint membership"),
        Command::Transfer { server, to } => format!("{server} is asked to transfer its leadership to {to}"),
        Command::ForgetLeader { server } => format!("{server} is asked to forget its leader"),
        Command::Compact { server } => format!("{server} is asked to take a snapshot"),
        Command::RequestSnapshot { server } => format!("{server} is asked to request a snapshot from its leader"),
        Command::Attack { from, to, attack } => match attack {
            Attack::Read => format!("An attacker reads the last message from {from} to {to}"),
            Attack::Change => format!("An attacker changes a message from {from} to {to}"),
            Attack::Replay => format!("An attacker repeats the last message from {from} to {to}"),
            Attack::Term => format!("An attacker sends {to} a message with a much higher term, in the name of {from}"),
            Attack::Vote => format!("An attacker sends {to} a vote in the name of {from}"),
            Attack::Entry => format!("An attacker sends {to} an entry in the name of {from}"),
        },
        Command::ChangeLocally { server, change } => changed_locally(*server, change),
        Command::Protect { by: Protection::None } => "From now on, the servers believe every message".to_owned(),
        Command::Protect { by: Protection::Checksum } => "From now on, each message has a checksum".to_owned(),
        Command::Protect { by: Protection::Channel } => {
            "From now on, all messages between servers are encrypted".to_owned()
        }
        Command::Packet { act, .. } => match act {
            PacketAct::Drop => "A message is dropped".to_owned(),
            PacketAct::Double => "A message is duplicated".to_owned(),
            PacketAct::Hold => "A message is held".to_owned(),
            PacketAct::Release => "A message is released".to_owned(),
            PacketAct::Delay(_) => "A message is delayed".to_owned(),
            PacketAct::Deliver => "A message is delivered at once".to_owned(),
        },
    }
}

fn changed_locally(server: NodeId, change: &LocalChange) -> String {
    let tickets = |number: &NonZeroU32| count(number.get().into(), "ticket", "tickets");
    match change {
        LocalChange::Sell { from: Tickets::Counter, count } => {
            format!("{server} sells {} without asking the others", tickets(count))
        }
        LocalChange::Sell { from: Tickets::Shares, count } => {
            format!("{server} sells {} from its own share", tickets(count))
        }
        LocalChange::Give { to, count } => format!("{server} gives {to} {} from its share", tickets(count)),
        LocalChange::Add(element) => format!("{server} adds {element} to its set"),
        LocalChange::Remove(element) => format!("{server} removes {element} from its set"),
        LocalChange::Set { key, value: Some(value) } => format!("{server} sets {key} = {value} in its map"),
        LocalChange::Set { key, value: None } => format!("{server} removes {key} from its map"),
        LocalChange::ForgetRemoved => format!("{server} forgets which keys were removed from its map"),
    }
}

fn changed(change: &Change) -> String {
    match change {
        Change::AddVoter(server) => format!("{server} becomes a voter"),
        Change::AddLearner(server) => format!("{server} becomes a learner"),
        Change::Remove(server) => format!("{server} is removed"),
        Change::SetContext(server, _) => format!("{server} gets a context"),
    }
}

/// Whether the server of `record` has installed a snapshot in the same moment.
fn is_caught_up(record: &Record, records: &[Record]) -> bool {
    let TraceEvent::Node { server, .. } = record.what else { return false };
    let before = records[..records.partition_point(|earlier| earlier.id < record.id)].iter().rev();
    before.take_while(|earlier| earlier.at == record.at).any(|earlier| {
        matches!(earlier.what, TraceEvent::Node { server: other, event: Event::SnapshotInstalled { .. } } if other == server)
    })
}

fn node(server: NodeId, event: &Event) -> String {
    match event {
        Event::TermAdvanced { to, by, .. } => format!("{server} learns about term {to} from {by}."),
        Event::PreVoteStarted { term, reason: ElectionReason::Timeout } => {
            format!("{server} has not heard from a leader in time, and asks whether it could win term {term}.")
        }
        Event::PreVoteStarted { term, reason: ElectionReason::Requested | ElectionReason::Transfer } => {
            format!("{server} asks whether it could win term {term}, as requested.")
        }
        Event::ElectionStarted { term, reason: ElectionReason::Timeout, .. } => {
            format!("{server} has not heard from a leader in time, and starts an election for term {term}.")
        }
        Event::ElectionStarted { term, reason: ElectionReason::Requested, .. } => {
            format!("{server} starts an election for term {term}, as requested.")
        }
        Event::ElectionStarted { term, reason: ElectionReason::Transfer, .. } => {
            format!("{server} starts an election for term {term}, because the leader transfers its leadership.")
        }
        Event::VoteGranted { .. }
        | Event::PreVoteGranted { .. }
        | Event::VoteRefused { .. }
        | Event::VoteIgnored { .. }
        | Event::BecameLeader { .. }
        | Event::AppendRefused { .. }
        | Event::Truncated { .. }
        | Event::Committed { .. }
        | Event::SnapshotInstalled { .. } => reason::sentence(server, event, None).unwrap_or_default(),
        Event::LeaderForgotten { leader } => format!("{server} forgets that {leader} is the leader."),
        Event::VoteCounted { from, granted: true, votes, needed } => {
            format!("{server} gets the vote of {from}, and has {votes} of the {needed} votes that it needs.")
        }
        Event::VoteCounted { from, granted: false, votes, needed } => {
            format!("{server} does not get the vote of {from}, and has {votes} of the {needed} votes that it needs.")
        }
        Event::SteppedDown { was, reason, .. } => stepped_down(server, *was, *reason) + ".",
        Event::LeaderFound { leader, term } => format!("{server} follows {leader} in term {term}."),
        Event::Appended { first, last } => format!("{server} appends {}.", entries(*first, last.index)),
        Event::Matched { peer, matched } => format!("{server} learns that {peer} has the log up to entry {matched}."),
        Event::Backtracked { peer, from, to } => {
            format!("{server} will send the log to {peer} again from entry {to}, not {from}.")
        }
        Event::Compacted { through } => {
            format!("{server} deletes its log up to entry {}, which is in its snapshot.", through.index)
        }
        Event::MembershipChanged { membership } => format!("{server} uses a new membership: {}.", voting(membership)),
        Event::TransferStarted { to } => format!("{server} starts to transfer its leadership to {to}."),
        Event::TransferEnded { to, end: TransferEnd::TimedOut } => {
            format!("{server} remains the leader: {to} did not take over in time.")
        }
        Event::TransferEnded { to, end: TransferEnd::NotVoter } => {
            format!("{server} remains the leader: {to} is no longer a voter.")
        }
        Event::PreVoteCounted { from, granted: true, votes, needed } => {
            format!("{server} gets the pre-vote of {from}, and has {votes} of the {needed} pre-votes that it needs.")
        }
        Event::PreVoteCounted { from, granted: false, votes, needed } => {
            format!(
                "{server} does not get the pre-vote of {from}, and has {votes} of the {needed} pre-votes that it needs."
            )
        }
        Event::ProposalForwarded { to } => format!("{server} forwards a proposal to the leader, {to}."),
        Event::SnapshotRequested { by, .. } => format!("{server} gets a snapshot request from {by}."),
        Event::Removed { .. } => format!("{server} learns that it was removed from the cluster."),
        Event::PeerLostData { peer, acknowledged, has } => {
            format!(
                "{server} finds that {peer} has lost data: it had entries up to {acknowledged}, and now up to {has}."
            )
        }
        Event::StaleIgnored { from, term } => format!("{server} ignores a late message from {from}, of term {term}."),
    }
}

/// Tells why a server steps down, without a full stop.
pub(crate) fn stepped_down(server: NodeId, was: Role, reason: StepDownReason) -> String {
    let was = match was {
        Role::Leader => "steps down as leader",
        Role::PreCandidate => "stops asking for pre-votes",
        Role::Candidate => "gives up its election",
        Role::Follower => "remains a follower",
    };
    match reason {
        StepDownReason::HigherTerm { from } => format!("{server} {was}: {from} is in a higher term"),
        StepDownReason::LeaderFound { leader } => format!("{server} {was}: {leader} is the leader"),
        StepDownReason::QuorumLost => format!("{server} {was}: it has not heard from a majority in time"),
        StepDownReason::DiskStalled => format!("{server} {was}: its disk has not finished a write in time"),
        StepDownReason::Removed => format!("{server} {was}: it is no longer a voter"),
    }
}

/// Describes a membership: `S1, S2 and S4 vote, and decisions also need a majority of S1, S2 and S3; S5 is a learner`.
fn voting(membership: &Membership) -> String {
    let mut text = subject(membership.voters(), "votes", "vote");
    if membership.is_joint() {
        text += &format!(", and decisions also need a majority of {}", list(membership.outgoing()));
    }
    if !membership.learners().is_empty() {
        text += &format!("; {}", subject(membership.learners(), "is a learner", "are learners"));
    }
    text
}

pub(super) fn answered(answer: &Answer) -> String {
    match answer {
        Answer::Committed { entry, result } => format!("{}committed at index {}", before(result), entry.index),
        Answer::Read { server, at, result } => {
            format!("{}read from {server}, which has applied the log up to {at}", before(result))
        }
        Answer::Opened { session, .. } => format!("{session} is open"),
        Answer::NoLeases { server } => format!("{server} cannot read by lease, because leases are off"),
        Answer::ReadFailed { server, reason: ReadFailure::LeaderLost } => {
            format!("{server} lost its leader, and cannot tell whether its data is current")
        }
        Answer::ReadFailed { server, reason: ReadFailure::TimedOut } => {
            format!("{server} got no reply from the leader, and cannot tell whether its data is current")
        }
        Answer::SessionEnded { .. } => "its session has ended, and the outcome is unknown".to_owned(),
        Answer::NotLeader { server, leader: Some(leader) } => {
            format!("{server} takes no requests, and refers the client to {leader}")
        }
        Answer::NotLeader { server, leader: None } => {
            format!("{server} is not the leader, and does not know the leader")
        }
        Answer::Busy { server } => format!("{server} is busy, because too many entries are not committed yet"),
        Answer::Down { server } => format!("{server} has crashed"),
        Answer::Superseded { entry, by } => {
            format!("its entry {} was replaced by an entry of term {by}", entry.index)
        }
    }
}

/// Returns the result, followed by a comma. Empty if the operation returns no value.
fn before(result: &KeyOutput) -> String {
    match result {
        KeyOutput::Done => String::new(),
        KeyOutput::Value(_) | KeyOutput::Swapped(_) | KeyOutput::Number(_) | KeyOutput::NotANumber => {
            format!("{}, ", shorten(result))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftarium_core::{Change, Transition};

    #[test]
    fn members_read_as_a_sentence() {
        let ids = |numbers: &[u64]| numbers.iter().copied().map(NodeId).collect::<Vec<_>>();
        let plain = Membership::with_learners(ids(&[1]), ids(&[5])).expect("no server is named twice");
        assert_eq!(voting(&plain), "S1 votes; S5 is a learner");
        let joint = plain
            .enter_joint(&[Change::AddVoter(NodeId(2)), Change::Remove(NodeId(5))], Transition::Joint)
            .expect("voters");
        assert_eq!(voting(&joint), "S1 and S2 vote, and decisions also need a majority of S1");
    }
}
