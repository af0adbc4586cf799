//! Words the effects of a step. All reasons have the wording of [`reason`], which the lab uses, too.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{ChangeError, EntryId, MembershipChangeError, Message, NodeId, Term};

use super::arrows::Call;
use super::effects::{Change, Disks, Effect, Reading, Value};
use crate::checks::linear::numbered;
use crate::model::command_error::{CommandError, Refusal};
use crate::model::naming::{Name, Naming};
use crate::model::reason;
use crate::model::setup::SetupError;
use crate::model::text::{count, list, subject};
use crate::outlook::reasons::ends;
use crate::whiteboard::step::{Deed, Handling};

impl Effect {
    /// Returns the effect in whole sentences.
    pub(crate) fn text(&self, names: Naming<'_>) -> String {
        match self {
            Self::Did { server, what, term, snapshot } => did(names.of(*server), *what, *term, *snapshot),
            Self::GaveUp { server, term } => format!(
                "{} still acts as the leader of term {term}, and a leader never starts an election, so it restarts first.",
                names.of(*server)
            ),
            Self::WonSkippedTerms { server, first } => format!(
                "{} needs only its own vote, so it wins each term on its way, from term {first} on.",
                names.of(*server)
            ),
            Self::Handled { how, messages } => handled(*how, messages, names),
            Self::Ruled(rule) => format!("{} {}", rule.asks, rule.finds.as_deref().unwrap_or_default()),
            Self::NotReceived { server } => format!("{} has crashed, so the message is lost.", names.of(*server)),
            Self::AwaitsReplies { leader, followers } => format!(
                "{leader} has no reply from {} yet, and sends the entry only after a reply to its heartbeat.",
                list(&names.each(followers)),
                leader = names.of(*leader)
            ),
            Self::NothingToSend => "No follower needs an entry.".into(),
            Self::LostAcknowledged { leader, follower } => format!(
                "{follower} has lost entries that it had acknowledged. matchIndex never decreases, so {leader} \
                 doesn't send them again, and no longer counts {follower}.",
                leader = names.of(*leader),
                follower = names.of(*follower)
            ),
            Self::SentSnapshot { leader, follower, last } => format!(
                "{leader} has compacted the entries that {follower} needs, and sends its snapshot, which {} (§7).",
                ends(*last),
                leader = names.of(*leader),
                follower = names.of(*follower)
            ),
            Self::Changed { servers, change } => changed(servers, change, names),
            Self::NotCommitted { leader, term, entry, changed_quorum } => format!(
                "{} entry {}, but {leader} doesn't commit it: {} (§5.4.2).",
                if changed_quorum.is_some() { "Enough servers have" } else { "A majority has" },
                entry.index,
                reason::earlier_term(*entry, *term),
                leader = names.of(*leader)
            ),
            Self::TooFewCopies { leader, index, copies, needed } => format!(
                "Entry {index} is not committed: it has {copies} of the {needed} copies that {} needs.",
                names.of(*leader)
            ),
            Self::Partitioned { groups, lost } => partitioned(groups, *lost, names),
            Self::Healed { was_partitioned: true } => {
                "The partition heals. The servers notice this only when messages arrive.".into()
            }
            Self::Healed { was_partitioned: false } => "There is no partition, so nothing changes.".into(),
            Self::Unreached { sender, servers } => format!(
                "The messages from {} to {} are lost in the partition.",
                names.of(*sender),
                list(&names.each(servers))
            ),
            Self::Read { server, reading } => read(names.of(*server), reading, names),
            Self::Members { leader, voters, copies } => format!(
                "{} now counts {} as the cluster, and needs {} to commit. Each server uses the new members as soon \
                 as it has the entry (§6).",
                names.of(*leader),
                list(&names.each(voters)),
                count(*copies as u64, "copy", "copies")
            ),
            Self::WaitsForDisk { server } => {
                format!("{} waits until its disk has saved its changes (Figure 2).", names.of(*server))
            }
            Self::LostUnsaved { server, term, vote, entries } => {
                let mut lost = Vec::from_iter(term.map(|term| format!("term {term}")));
                lost.extend(vote.map(|vote| format!("its vote for {}", names.of(vote))));
                lost.extend((!entries.is_empty()).then(|| span(entries)));
                format!("{} has crashed, and loses what it had not saved: {}.", names.of(*server), list(&lost))
            }
            Self::Gone { entries, was_committed, disks } => {
                let remark = match disks {
                    Disks::UnderChangedRules if *was_committed => " A committed entry is lost.",
                    Disks::UnderChangedRules => "",
                    _ if *was_committed => "",
                    Disks::OneWasLost => " After the loss of a disk, this can happen to committed entries, too.",
                    Disks::Intact if entries.len() == 1 => " It was never committed.",
                    Disks::Intact => " They were never committed.",
                };
                format!("No server has {} any more.{remark}", span(entries))
            }
            Self::Broken(_, breach) => format!("A rule is broken: {}.", breach.text(names, &numbered)),
        }
    }
}

fn did(server: Name<'_>, what: Deed, term: Term, snapshot: EntryId) -> String {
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
        Deed::StopsSaving => {
            format!("{server}’s disk stalls. New terms, votes and entries stay in memory, and a crash loses them.")
        }
        Deed::Saves => format!("{server}’s disk finishes all writes."),
        Deed::TakesSnapshot => {
            format!("{server} replaces its committed entries by a snapshot, which {} (§7).", ends(snapshot))
        }
    }
}

fn partitioned(groups: &[Vec<NodeId>], lost: usize, names: Naming<'_>) -> String {
    let sides = Vec::from_iter(groups.iter().map(|group| list(&names.each(group))));
    let text =
        format!("A partition separates {} from {}. No server is told.", sides[0], sides[1..].join(", and from "));
    if lost == 0 {
        text
    } else {
        format!("{text} {} lost.", count(lost as u64, "waiting message is", "waiting messages are"))
    }
}

fn read(server: Name<'_>, reading: &Reading, names: Naming<'_>) -> String {
    let obstacle = match reading {
        Reading::Answered { at, key, value, missed } => {
            let found = match (key, value) {
                (Some(key), Value::Is(value)) => format!(": {key} is {value}"),
                (Some(key), Value::Behind(command)) => format!(
                    ". The whiteboard can't tell the value of {key}: it understands commands such as “{key}=1”, but \
                     not “{command}”"
                ),
                (Some(key), Value::Unset) => format!(": {key} has no value"),
                (None, _) => String::new(),
            };
            let remark = match missed {
                Some(index) => format!("This is a stale read, because entry {index} was already committed."),
                None => "A round of heartbeats has confirmed the leader first (§8).".into(),
            };
            return format!("{server} answers the read from its state after entry {at}{found}. {remark}");
        }
        Reading::NoLeader => "it knows no leader that could tell it what is committed".into(),
        Reading::Unreachable { leader } => {
            format!("it must ask {} what is committed, and gets no reply", names.of(*leader))
        }
        Reading::Deposed { leader } => format!("{} no longer leads", names.of(*leader)),
        Reading::Unconfirmed { leader, confirmed, needed } => format!(
            "{} has {confirmed} of the {needed} confirmations that it needs to know that it still leads",
            names.of(*leader)
        ),
        Reading::TermNotCommitted { leader } => format!(
            "{} has committed no entry of its own term, so it may not know of all committed entries",
            names.of(*leader)
        ),
        Reading::Unsaved => "it waits for its disk".into(),
        Reading::Behind { commit } => format!("it has not yet applied the committed entries up to index {commit}"),
    };
    format!("{server} doesn't answer the read: {obstacle} (§8).")
}

fn handled(how: Handling, messages: &[Message], names: Naming<'_>) -> String {
    let start = match how {
        Handling::Deliver => "Delivered",
        Handling::Drop => "Lost",
        Handling::Copy => "The network will deliver this twice",
        Handling::Delay => "Later messages can overtake this",
    };
    match messages {
        [only] => format!("{start}: {} from {} to {}.", Call::of(only), names.of(only.from), names.of(only.to)),
        _ => format!("{start}: {}.", count(messages.len() as u64, "message", "messages")),
    }
}

fn changed(ids: &[NodeId], change: &Change, names: Naming<'_>) -> String {
    let servers = &names.each(ids);
    match change {
        Change::Decided(event, reason) => {
            // A reason names its server, so the sentence is about the first server alone.
            let clause = reason::clause(ids[0], event, Some(reason), names).unwrap_or_default();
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
        Change::Left => format!("{} steps down, because its removal is committed (§6).", list(servers)),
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

/// Explains why the simulator refuses a command. The other errors that a step can meet name no server.
pub(super) fn impossible_command(error: &CommandError, names: Naming<'_>) -> String {
    let (server, problem) = match error {
        CommandError::Down { server } => (server, "has crashed; restart it first".into()),
        CommandError::AlreadyLeader { server } => {
            (server, "is already the leader; only other servers can start an election".into())
        }
        CommandError::CannotCampaign { server, error } => (server, format!("cannot start an election: {error}")),
        CommandError::NothingToCompact { server } => (server, "has applied no entries since its last snapshot".into()),
        CommandError::Refused { server, reason: Refusal::Membership(error) } => (server, refused_change(error)),
        _ => return sentence(&error.to_string()),
    };
    format!("{} {problem}.", names.of(*server))
}

fn refused_change(error: &MembershipChangeError) -> String {
    match error {
        MembershipChangeError::Pending { pending, .. } => format!(
            "must first commit the change in entry {pending}: members change one at a time (§4.1 of the dissertation)"
        ),
        MembershipChangeError::TermNotCommitted { term } => format!(
            "must commit an entry of its own term {term} before it changes the members. Let it append an entry and \
             replicate it first"
        ),
        MembershipChangeError::Change(ChangeError::NoVotersLeft) => "can't remove the last member".into(),
        _ => format!("can't change the members: {error}"),
    }
}

/// Explains why the simulator refuses the disks of a board.
pub(super) fn impossible_start(error: &SetupError, names: Naming<'_>) -> String {
    match error {
        SetupError::Start { server, error } => {
            format!("{} cannot start from its initial state: {error}.", names.of(*server))
        }
        _ => sentence(&error.to_string()),
    }
}

/// Turns an error of the simulator into a sentence.
fn sentence(error: &str) -> String {
    let mut letters = error.chars();
    letters.next().map(|first| format!("{}{}.", first.to_ascii_uppercase(), letters.as_str())).unwrap_or_default()
}
