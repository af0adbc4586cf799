//! Words the result of a search: the verdict, the bounds that were covered, and the price of the changes.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raftarium_core::Mistakes;

use super::bounds::{NEW_ENTRIES, NEW_TERMS};
use super::import::{MESSAGES_MAX, Obstacle};
use super::model::SERVERS_MAX;
use super::replay::{Damage, Replay};
use super::search::Search;
use super::{Harm, HarmKind, HarmProgress, own_rule};
use crate::model::address::position;
use crate::model::text::{count, list, thousands};
use crate::outlook::log::majority;
use crate::whiteboard::Board;
use crate::whiteboard::changes::{self, OMISSIONS};

/// Why a search has ended without harm.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SearchEnd {
    Exhausted,
    OutOfMemory,
    OutOfTime,
}

impl fmt::Display for HarmProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Trying runs of {}: {} so far.", count(self.steps as u64, "step", "steps"), states(self.states))
    }
}

pub(super) fn found(board: &Board, replay: &Replay) -> Harm {
    let names = board.names();
    let mut harm = Harm {
        found: Some(true),
        steps: replay.steps.iter().map(|step| step.text(&names)).collect(),
        own_rule: own_rule::find(board, &replay.steps),
        ..about(board)
    };

    match replay.damage {
        Damage::TwoLeaders { leaders: [one, other], term } => {
            harm.kind = Some(HarmKind::TwoLeaders);
            harm.servers = Vec::from([position(one), position(other)]);
            harm.verdict = "Two servers can lead the same term.".into();
            harm.reason = format!(
                "{} and {} both win term {term}, so they can create different entries with the same index and term.",
                names.of(one),
                names.of(other)
            );
        }
        Damage::LostEntry { entry, committed_by, leader, term } => {
            harm.kind = Some(HarmKind::LostEntry);
            (harm.index, harm.term) = (Some(entry.index), Some(entry.term));
            harm.servers = Vec::from([position(leader)]);
            harm.verdict = "A committed entry can be lost.".into();
            harm.reason = format!(
                "{} has committed entry {} of term {}. But {} leads term {term} without this entry, and can overwrite it.",
                names.of(committed_by),
                entry.index,
                entry.term,
                names.of(leader)
            );
        }
        Damage::DifferentEntries { servers: [one, other], entries: [first, second] } => {
            harm.kind = Some(HarmKind::DifferentEntries);
            harm.index = Some(first.index);
            harm.servers = Vec::from([position(one), position(other)]);
            harm.verdict = "Servers can apply different commands at the same index.".into();
            harm.reason = format!(
                "At index {}, {} has committed an entry of term {}, and {} has committed another entry of term {}.",
                first.index,
                names.of(one),
                first.term,
                names.of(other),
                second.term
            );
        }
    }

    if board.changes.is_empty() {
        harm.reason.push_str(
            " No rule is changed, so the cause is on the board, such as a lost disk or a state that Raft can't reach.",
        );
    }
    harm
}

/// Returns the result for a board on which Raft's proof of safety holds.
pub(super) fn unchanged(board: &Board) -> Harm {
    Harm {
        found: Some(false),
        verdict: "No rule is changed, so the search has nothing to find.".into(),
        reason: "Raft's own rules allow neither two leaders in a term nor the loss of a committed entry (§5.4.3). A \
                 question in words changes no rule. Use the panel “What if”, or add a line such as “voters compare: length”."
            .into(),
        ..about(board)
    }
}

pub(super) fn not_found(board: &Board, search: &Search, end: SearchEnd) -> Harm {
    let reach = match (end, search.steps_covered) {
        (SearchEnd::Exhausted, _) => format!("all runs with up to {NEW_TERMS} new terms and {NEW_ENTRIES} new entries"),
        (_, 0) => return cannot_tell(board, "Its budget has ended before it has tried all first steps."),
        (_, steps) => format!("all runs of up to {}", count(steps as u64, "step", "steps")),
    };

    // Each rule in the list exists because some run does harm without it.
    let omitted = OMISSIONS.iter().find(|omission| omission.is_in(board.changes));
    let doubt = match (end, omitted) {
        (SearchEnd::OutOfMemory, _) => {
            Some("The search has used up its memory. Fewer servers let it look further.".into())
        }
        (SearchEnd::OutOfTime, _) => Some("The search has run out of time. Fewer servers let it look further.".into()),
        (SearchEnd::Exhausted, Some(omission)) => {
            Some(format!("Other clusters come to harm “{}”, and this one might with more faults.", omission.line))
        }
        (SearchEnd::Exhausted, None) if !board.unread.is_empty() => {
            Some("A line of the board is not understood.".into())
        }
        (SearchEnd::Exhausted, None) => None,
    };

    let (found, verdict, remark) = match doubt {
        Some(doubt) => (None, format!("can't tell: it has tried only {reach}"), doubt),
        None => (
            Some(false),
            format!("has tried {reach}, and none does harm"),
            "This says nothing about other runs.".into(),
        ),
    };
    let mut reason = format!("None of these runs has two leaders in a term, or loses a committed entry. {remark}");
    if has_only_overlapping_quorums(board) {
        reason += " Each election still shares a server with every other election and with every commit, which is all that \
                   Raft needs from its majorities.";
    }
    Harm { found, verdict: headline(board, &verdict), reason, bounds: bounds(search), ..about(board) }
}

/// Whether the board changes only the sizes of quorums, and these must still overlap.
fn has_only_overlapping_quorums(board: &Board) -> bool {
    let servers = board.servers.len();
    let votes = changes::votes_to_win(board.changes, servers);
    let copies = changes::copies_to_commit(board.changes, servers);

    let is_quorum = |change: &Mistakes| change.votes_to_win().or(change.copies_to_commit()).is_some();
    let changes = changes::each(board.changes);
    !changes.is_empty() && changes.iter().all(is_quorum) && 2 * votes > servers && votes + copies > servers
}

pub(super) fn cannot_tell(board: &Board, reason: &str) -> Harm {
    Harm { verdict: headline(board, "can't tell whether something goes wrong"), reason: reason.into(), ..about(board) }
}

fn headline(board: &Board, predicate: &str) -> String {
    let subject = if board.changes.is_empty() { "No rule is changed, and the search" } else { "The search" };
    format!("{subject} {predicate}.")
}

pub(super) fn obstacle(obstacle: Obstacle) -> String {
    match obstacle {
        Obstacle::ManyServers => format!("It handles at most {SERVERS_MAX} servers."),
        Obstacle::ManyMessages => {
            format!("It handles at most {MESSAGES_MAX} waiting messages. Deliver or drop some first.")
        }
        Obstacle::OtherMessages => "It handles only the messages of Figure 2. Deliver or drop the others first.".into(),
        Obstacle::Members => "It doesn't handle membership changes. Search from a board with fixed members.".into(),
        Obstacle::Snapshot => "It doesn't handle snapshots. Search from a step before the first snapshot.".into(),
        Obstacle::StalledDisk => {
            "It doesn't handle a disk that has stopped saving. Search from an earlier step.".into()
        }
        Obstacle::Bug => {
            "It doesn't handle bugs of implementations. Change a rule of the paper instead, as in “without \
                          saving the vote”."
                .into()
        }
    }
}

/// Returns the part of a result that doesn't depend on the search.
fn about(board: &Board) -> Harm {
    Harm { after: board.lines.len(), prices: prices(board), ..Harm::default() }
}

fn bounds(search: &Search) -> String {
    let bounds = &search.bounds;
    let mut faults = Vec::from(["restarts", "lost messages"]);
    if !search.start.messages.is_empty() {
        faults.push("the late arrival of the waiting messages");
    }
    if bounds.late_elections > 0 {
        faults.push("late messages from two elections");
    }
    if bounds.late_rounds > 0 {
        faults.push("one late AppendEntries request");
    }

    format!(
        "The search reached {} from this board, with {}, logs of up to {} entries, and elections with just enough \
         votes in terms {} to {}. The only faults were {}.",
        states(search.states()),
        count(search.start.servers.len() as u64, "server", "servers"),
        bounds.last_index,
        bounds.first_term,
        bounds.last_term,
        list(&faults)
    )
}

fn states(number: usize) -> String {
    format!("{} {}", thousands(number as u64), if number == 1 { "state" } else { "states" })
}

fn prices(board: &Board) -> Vec<String> {
    let servers = board.servers.len();
    let votes = changes::votes_to_win(board.changes, servers);
    let copies = changes::copies_to_commit(board.changes, servers);

    let mut prices = Vec::new();
    for (quorum, activity) in [(copies, "writes"), (votes, "elections")] {
        if quorum > majority(servers) {
            prices.push(match servers - quorum + 1 {
                1 => format!("One crash now stops all {activity}."),
                crashes => format!("{crashes} crashes now stop all {activity}."),
            });
        }
    }
    if copies < majority(servers) {
        prices.push(format!("A committed entry may now be on only {}.", count(copies as u64, "disk", "disks")));
    }
    prices
}
