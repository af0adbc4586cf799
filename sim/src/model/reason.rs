//! The wording of the reasons for votes, refusals, commits and deletions.
//!
//! The core hands out a [`Reason`] with each decision. Every narrator passes it on as a value, and asks this module for
//! the words at the end. The words follow from the compared values alone, so they also fit a server that breaks a rule.

use alloc::format;
use alloc::string::String;
use core::cmp::Ordering;

use raftarium_core::quorum::majority;
use raftarium_core::{Comparison, EntryId, Event, LogIndex, NodeId, Term};
pub use raftarium_core::{Reason, Share, Tally};

use crate::model::naming::{Name, Naming};
use crate::model::text::{entries, list};
use crate::model::trace::RecordId;

const ELECTION_RULE: &str = "A candidate needs the votes of a majority.";
pub(crate) const COMMIT_RULE: &str =
    "A leader commits an entry of its own term, and all entries before it, once a majority has confirmed it.";

/// Tells what a snapshot is, and when a leader sends it (§7).
pub(crate) const SNAPSHOT_RULE: &str = "A snapshot holds the result of the applied entries: each key with its latest value. \
     A leader that has discarded the entries that a follower lacks sends its snapshot instead.";

/// Stands in for a statement about majorities.
pub(crate) const CHANGED_QUORUMS: &str = "A changed rule sets how many servers an election or a commit needs here.";

/// States a rule without its full stop. This is a macro because `concat!` joins only literals.
macro_rules! statement {
    (stale_term) => {
        "A server rejects a request whose term is out of date"
    };
    (one_vote) => {
        "Each server has one vote per term"
    };
    (older_log) => {
        "A server never votes for a candidate whose log is less up to date than its own"
    };
    (previous_entry) => {
        "A follower accepts new entries only if the entry before them has the same term as the leader’s"
    };
    (conflict) => {
        "Where two logs conflict, the leader’s entries replace the follower’s"
    };
    (told_commit) => {
        "Only a leader counts copies. The other servers learn of a commit from messages"
    };
}

// A practice question needs all rules of one decision, with their limits and their sections.
#[cfg(feature = "lessons")]
pub(crate) const LOG_COMPARISON_RULES: &str =
    concat!(statement!(older_log), ". The last terms decide, and the lengths only break a tie (§5.4.1).");
#[cfg(feature = "lessons")]
pub(crate) const VOTING_RULES: &str = concat!(
    statement!(stale_term),
    ". ",
    statement!(one_vote),
    ", and may repeat it. ",
    statement!(older_log),
    " (§5.2, §5.4.1)."
);
#[cfg(feature = "lessons")]
pub(crate) const ACCEPTANCE_RULES: &str =
    concat!(statement!(stale_term), ". ", statement!(previous_entry), " (§5.1, §5.3).");
#[cfg(feature = "lessons")]
pub(crate) const DELETION_RULES: &str = concat!(
    statement!(conflict),
    ". Only a conflict with an accepted entry deletes anything: the old entry, and all after it (§5.3)."
);
#[cfg(feature = "lessons")]
pub(crate) const FOLLOWER_COMMIT_RULES: &str = concat!(
    statement!(told_commit),
    ": up to leaderCommit, but not beyond the last entry that an accepted message confirms (§5.3)."
);

/// The reason of an event in the trace. It is kept beside the trace, and doesn't change the hash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Decision {
    /// The record whose event is the outcome.
    pub record: RecordId,
    /// The server that has decided.
    pub server: NodeId,
    /// The values that it has compared.
    pub reason: Reason,
}

/// Words the values that `server` has compared. The clause begins with a name and has no full stop, so it can follow
/// "because" or be a sentence of its own.
#[must_use]
pub fn because(server: NodeId, reason: &Reason) -> String {
    because_named(server, reason, Naming::IDS)
}

/// Like [`because`], with other names for the servers.
pub(crate) fn because_named(id: NodeId, reason: &Reason, names: Naming<'_>) -> String {
    let server = names.of(id);
    match reason {
        Reason::StaleTerm { request, own } => {
            format!("{server} is already in term {own}, and the message has term {request}")
        }
        Reason::AlreadyVoted { to } if *to == id => format!("{server} has already voted for itself"),
        Reason::AlreadyVoted { to } => format!("{server} has already voted for {}", names.of(*to)),
        Reason::Logs { candidate, theirs, own } => compared_logs(names.of(*candidate), *theirs, server, *own),
        Reason::PartOfLogs { candidate, theirs, own, compared } => {
            let (part, theirs, own) = match compared {
                Comparison::Length => ("lengths", theirs.index.0, own.index.0),
                _ => ("last terms", theirs.term.0, own.term.0),
            };
            format!(
                "{server} compares only the {part} of the logs ({}’s {theirs} against its own {own})",
                names.of(*candidate)
            )
        }
        Reason::Outranked { candidate, theirs, own } => {
            format!("{} has priority {theirs}, and {server} has priority {own}", names.of(*candidate))
        }
        Reason::LeaderActive { leader: Some(leader) } if *leader == id => format!("{server} still leads"),
        Reason::LeaderActive { leader: Some(leader) } => {
            format!("{server} has recently heard from the leader {}", names.of(*leader))
        }
        Reason::LeaderActive { leader: None } => format!("{server} waits until any leader’s lease has ended"),
        Reason::Votes { votes } => format!("{server} has {}", counted(votes, "votes", Some(names))),
        Reason::LogEnds { wanted, last: LogIndex::ZERO } => {
            format!("{server}’s log is empty, and has no entry {wanted}")
        }
        Reason::LogEnds { wanted, last } => format!("{server}’s log ends at index {last}, and has no entry {wanted}"),
        Reason::EntryTerms { index, leader, own } if leader == own => {
            format!("{server}’s entry {index} has term {own}, like the leader’s")
        }
        Reason::EntryTerms { index, leader, own } => {
            format!("{server}’s entry {index} has term {own}, but the leader’s has term {leader}")
        }
        Reason::Copies { entry, term, copies } => counted_copies(server, *entry, *term, copies, names),
        Reason::LeaderCommit { leader, commit, matched } if matched < commit => {
            format!("{} has committed up to index {commit}, and its message reaches index {matched}", names.of(*leader))
        }
        Reason::LeaderCommit { leader, commit, .. } => {
            format!("{} has committed up to index {commit}", names.of(*leader))
        }
        Reason::ToldCommitted { by, entry } => {
            format!("{by} reports that entry {} of term {} is committed", entry.index, entry.term, by = names.of(*by))
        }
    }
}

/// The last terms decide, and the lengths break a tie (§5.4.1).
fn compared_logs(candidate: Name<'_>, theirs: EntryId, voter: Name<'_>, own: EntryId) -> String {
    let degree = match theirs.term.cmp(&own.term).then(theirs.index.cmp(&own.index)) {
        Ordering::Less => "less",
        Ordering::Greater => "more",
        Ordering::Equal if own == EntryId::ZERO => return format!("{candidate} and {voter} both have an empty log"),
        Ordering::Equal => {
            return format!("{candidate}’s log ends like {voter}’s, with entry {} of term {}", own.index, own.term);
        }
    };

    let values = if theirs == EntryId::ZERO {
        format!("{candidate}’s is empty")
    } else if own == EntryId::ZERO {
        format!("{voter}’s is empty")
    } else if theirs.term == own.term {
        format!("same last term, last index {} against {}", theirs.index, own.index)
    } else {
        format!("last term {} against {}", theirs.term, own.term)
    };
    format!("{candidate}’s log is {degree} up to date than {voter}’s ({values})")
}

/// Words why no number of copies lets the leader of `term` commit an entry (§5.4.2).
pub(crate) fn earlier_term(entry: EntryId, term: Term) -> String {
    format!("the entry is from term {}, not from its own term {term}", entry.term)
}

fn counted_copies(leader: Name<'_>, entry: EntryId, term: Term, copies: &Share, names: Naming<'_>) -> String {
    let count = format!("{leader} sees entry {} confirmed on {}", entry.index, counted(copies, "servers", Some(names)));
    if !copies.is_enough() {
        count
    } else if entry.term == term {
        format!("{count}, and the entry is from its own term {term}")
    } else {
        format!("{count}, but {}", earlier_term(entry, term))
    }
}

/// Returns `3 of 5 votes (S1, S2 and S4), a majority`. Without `names`, the servers are left out.
pub(crate) fn counted(share: &Share, things: &str, names: Option<Naming<'_>>) -> String {
    let servers = match names {
        Some(names) if !share.servers.is_empty() => format!(" ({})", list(&names.each(&share.servers))),
        _ => String::new(),
    };
    if has_changed_quorum(share) {
        let verdict = if share.is_enough() { "enough" } else { "too few" };
        return format!("{share} {things}{servers}, {verdict} for a quorum of {}", share.voters.needed);
    }

    let verdict = match share.outgoing {
        _ if share.is_majority() => "a majority",
        Some(_) => "but each group needs a majority",
        None => "less than a majority",
    };
    format!("{share} {things}{servers}, {verdict}")
}

/// Whether a changed rule asks for another number than a majority.
pub(crate) const fn has_changed_quorum(share: &Share) -> bool {
    share.voters.needed != majority(share.voters.all)
        || matches!(share.outgoing, Some(old) if old.needed != majority(old.all))
}

/// Names what a count must reach: `majority`, or `quorum` under a changed rule.
pub(crate) const fn quorum_name(share: &Share) -> &'static str {
    if has_changed_quorum(share) { "quorum" } else { "majority" }
}

/// States the rule that decides an election with this count.
pub(crate) const fn election_rule(votes: Option<&Share>) -> &'static str {
    match votes {
        Some(votes) if has_changed_quorum(votes) => CHANGED_QUORUMS,
        _ => ELECTION_RULE,
    }
}

/// States the rule that decides a commit with this count.
pub(crate) const fn commit_rule(copies: &Share) -> &'static str {
    if has_changed_quorum(copies) { CHANGED_QUORUMS } else { COMMIT_RULE }
}

/// Returns the source of the rule, such as `§5.4.1`.
#[must_use]
pub fn section(reason: &Reason) -> &'static str {
    match reason {
        Reason::Votes { votes: share } | Reason::Copies { copies: share, .. } if has_changed_quorum(share) => {
            "a changed rule"
        }
        Reason::Votes { votes: share } | Reason::Copies { copies: share, .. } if share.outgoing.is_some() => "§6",
        Reason::StaleTerm { .. } => "§5.1",
        Reason::AlreadyVoted { .. } | Reason::Votes { .. } => "§5.2",
        Reason::Logs { .. } => "§5.4.1",
        Reason::PartOfLogs { .. } => "a change of §5.4.1",
        Reason::Copies { copies, .. } if copies.is_majority() => "§5.4.2",
        Reason::Copies { .. } | Reason::LogEnds { .. } | Reason::EntryTerms { .. } | Reason::LeaderCommit { .. } => {
            "§5.3"
        }
        Reason::Outranked { .. } => "a setting",
        Reason::LeaderActive { .. } => "§4.2.3 of the dissertation",
        Reason::ToldCommitted { .. } => "an addition to the paper",
    }
}

/// States the rule by which these values have led to the event, as a sentence for a newcomer.
#[must_use]
pub const fn rule(event: &Event, reason: &Reason) -> &'static str {
    match reason {
        _ if matches!(event, Event::SnapshotInstalled { .. }) => SNAPSHOT_RULE,
        Reason::StaleTerm { .. } => concat!(statement!(stale_term), "."),
        Reason::AlreadyVoted { .. } => concat!(statement!(one_vote), "."),
        Reason::PartOfLogs { .. } => {
            "Under the changed rule, a voter compares only the lengths or only the last terms."
        }
        Reason::Logs { .. } => concat!(statement!(older_log), "."),
        Reason::Outranked { .. } => "A candidate with a lower priority needs a more up-to-date log.",
        Reason::LeaderActive { .. } => "A server ignores candidates while a leader may be at work.",
        Reason::Votes { votes } => election_rule(Some(votes)),
        Reason::LogEnds { .. } => "A follower accepts new entries only if it has the entry before them.",
        Reason::EntryTerms { .. } if matches!(event, Event::AppendRefused { .. }) => {
            concat!(statement!(previous_entry), ".")
        }
        Reason::EntryTerms { .. } => concat!(statement!(conflict), "."),
        Reason::Copies { copies, .. } => commit_rule(copies),
        Reason::LeaderCommit { .. } | Reason::ToldCommitted { .. } => {
            concat!(statement!(told_commit), ".")
        }
    }
}

/// Returns the reason of an event that carries all compared values itself.
#[must_use]
pub const fn in_event(event: &Event) -> Option<Reason> {
    match *event {
        Event::VoteRefused { to, reason } => Some(Reason::of_refusal(to, reason)),
        Event::VoteIgnored { leader, .. } => Some(Reason::LeaderActive { leader }),
        _ => None,
    }
}

/// Tells a decision with its reason, as far as that is known. `None` if the event is no decision.
#[must_use]
pub fn sentence(server: NodeId, event: &Event, reason: Option<&Reason>) -> Option<String> {
    clause(server, event, reason, Naming::IDS).map(|clause| clause + ".")
}

/// Returns the [`sentence`] without its full stop.
pub(crate) fn clause(server: NodeId, event: &Event, reason: Option<&Reason>, names: Naming<'_>) -> Option<String> {
    let carried = in_event(event);
    let reason = reason.or(carried.as_ref());
    let outcome = outcome(event, reason, names)?;
    let Some(reason) = reason else { return Some(format!("{} {outcome}", names.of(server))) };

    let link = if breaks_rule(event, reason) { "although" } else { "because" };
    Some(format!("{server} {outcome}, {link} {}", because_named(server, reason, names), server = names.of(server)))
}

/// Whether the compared values forbid what the server did. Only a deliberate mistake causes this.
#[must_use]
pub fn breaks_rule(event: &Event, reason: &Reason) -> bool {
    match (event, reason) {
        (Event::VoteGranted { .. } | Event::PreVoteGranted { .. }, Reason::Logs { theirs, own, .. }) => {
            !theirs.is_up_to_date_with(*own)
        }
        (Event::BecameLeader { .. }, Reason::Votes { votes }) => !votes.is_enough(),
        (Event::Committed { .. }, Reason::Copies { entry, term, copies }) => !copies.is_enough() || entry.term != *term,
        (
            Event::Truncated { .. } | Event::SnapshotInstalled { keep_suffix: false, .. },
            Reason::EntryTerms { leader, own, .. },
        ) => leader == own,
        _ => false,
    }
}

/// Tells what a server has decided, without its name.
fn outcome(event: &Event, reason: Option<&Reason>, names: Naming<'_>) -> Option<String> {
    Some(match event {
        Event::VoteGranted { to, term } => format!("votes for {} in term {term}", names.of(*to)),
        Event::PreVoteGranted { to, term } => format!("would vote for {} in term {term}", names.of(*to)),
        Event::VoteRefused { to, .. } => format!("does not vote for {}", names.of(*to)),
        Event::VoteIgnored { from, term, .. } => {
            format!("ignores the vote request from {} for term {term}", names.of(*from))
        }
        Event::BecameLeader { term } => format!("is elected leader of term {term}"),
        Event::StaleIgnored { from, .. } if reason.is_some() => format!("rejects the request from {}", names.of(*from)),
        // A bare trace has only the leader's side of these two comparisons.
        Event::AppendRefused { leader, prev, .. } if reason.is_none() => {
            format!(
                "lacks entry {} of term {}, and rejects the entries after it from {leader}",
                prev.index,
                prev.term,
                leader = names.of(*leader)
            )
        }
        Event::Truncated { first, last, by } if reason.is_none() => {
            format!("deletes {} to make room for the leader’s entry of term {}", entries(*first, last.index), by.term)
        }
        Event::AppendRefused { leader, prev, .. } => {
            format!("rejects entries from {leader} after index {}", prev.index, leader = names.of(*leader))
        }
        Event::Truncated { first, last, .. } => format!("deletes {}", entries(*first, last.index)),
        Event::Committed { through } if matches!(reason, Some(Reason::Copies { .. })) => {
            format!("commits up to index {}", through.index)
        }
        Event::Committed { through } => format!("learns that entry {} is committed", through.index),
        Event::SnapshotInstalled { last, keep_suffix: true } => {
            format!("installs the leader’s snapshot up to entry {}, and keeps the entries after it", last.index)
        }
        Event::SnapshotInstalled { last, keep_suffix: false } => {
            format!("replaces its log with the leader’s snapshot up to entry {}", last.index)
        }
        _ => return None,
    })
}
