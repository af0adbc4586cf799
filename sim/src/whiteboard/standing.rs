//! Words the standing of an entry: whether it can be lost, and whether it is committed.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::EntryId;

use super::answer::{Cell, State};
use super::board::{Board, Server};
use crate::model::reason::COMMIT_RULE;
use crate::outlook::Fate;
use crate::outlook::log::majority;

/// The facts about one entry.
#[derive(Clone, Copy)]
pub(super) struct Standing {
    fate: Fate,
    pub(super) commit: Commit,
    is_on_majority: bool,
    /// Whether the entry may also be in logs that the text doesn't show.
    may_have_more_copies: bool,
    has_changed_rule: bool,
    /// Whether the text marks a leader, which may have crashed.
    has_marked_leader: bool,
}

/// Whether an entry is committed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Commit {
    /// The commit index of a server covers the entry.
    Counted,
    /// The entry is committed, but no commit index shows that.
    Unnoticed,
    /// A leader may have committed the entry before the start.
    Undecided,
    No,
}

/// Returns a server's copy of an entry.
pub(super) fn copy(state: &State, id: EntryId) -> Option<&Cell> {
    state.log.get(id.index.0 as usize - 1).filter(|cell| cell.term == id.term)
}

impl Standing {
    /// Collects the facts about an entry that some of the `states` have.
    pub(super) fn of(id: EntryId, fate: Fate, states: &[State], board: &Board) -> Self {
        let copies = Vec::from_iter(states.iter().filter_map(|state| Some((state, copy(state, id)?))));
        let members = states.iter().filter(|state| !state.is_outside).count();
        let is_from_start = board.servers.iter().any(|server| server.entries().any(|(own, _)| own == id));
        Self {
            fate,
            commit: match copies.iter().any(|(state, _)| state.commit >= id.index) {
                _ if copies.iter().all(|(_, cell)| cell.may_be_committed) => Commit::Undecided,
                _ if copies.iter().all(|(_, cell)| !cell.is_committed) => Commit::No,
                true => Commit::Counted,
                false => Commit::Unnoticed,
            },
            is_on_majority: copies.iter().filter(|(state, _)| !state.is_outside).count() >= majority(members),
            may_have_more_copies: is_from_start && board.servers.iter().any(|server| server.is_unknown),
            has_changed_rule: !board.changes.is_empty(),
            has_marked_leader: board.servers.iter().any(Server::is_marked_leader),
        }
    }

    /// Returns the sentence about the entry, which begins in lower case.
    pub(super) fn statement(self, id: EntryId, board: &Board) -> String {
        let verdict = if board.asks_about_commit() { self.verdict_on_commit() } else { self.verdict() };
        format!("entry {} of term {} {verdict}.", id.index, id.term)
    }

    const fn is_committed(self) -> bool {
        matches!(self.commit, Commit::Counted | Commit::Unnoticed)
    }

    /// Answers "Can this entry be lost?", after the name of the entry.
    const fn verdict(self) -> &'static str {
        match self.fate {
            Fate::Safe if self.is_committed() => "is committed, and safe",
            Fate::Safe => "is safe: no leader can replace it",
            Fate::Open if self.may_have_more_copies => "can be lost if the unknown logs are empty",
            Fate::Doomed if self.may_have_more_copies => "is doomed if the unknown logs are empty",
            Fate::Open if self.is_on_majority => "is on a majority, and can still be lost",
            Fate::Open => "is not committed, and can still be lost",
            Fate::Doomed => "is doomed: it can never be committed",
            Fate::Unknown if self.is_committed() => "is committed, but the whiteboard can't tell whether it is safe",
            Fate::Unknown if self.has_changed_rule => "may not be safe with a changed rule: ask “What goes wrong?”",
            Fate::Unknown => "has a fate that the whiteboard can't tell",
        }
    }

    /// Answers "Is this entry committed?", after the name of the entry.
    const fn verdict_on_commit(self) -> &'static str {
        match (self.commit, self.fate) {
            (Commit::Undecided, Fate::Safe) => "is safe, but the logs can't tell whether it is committed",
            (Commit::Undecided, _) => "may be committed: the logs can't tell",
            (Commit::No, Fate::Safe) => "is not committed yet, but it is safe",
            (Commit::No, Fate::Open) if self.is_on_majority => {
                "is not committed: it is on a majority, and can still be lost"
            }
            (Commit::No, Fate::Unknown) => "is not committed",
            _ => self.verdict(),
        }
    }

    /// Tells why the entry is committed, or why not.
    pub(super) fn commitment(self) -> String {
        match (self.commit, self.fate) {
            (Commit::Counted, _) => {
                "A leader has counted enough copies, so the servers that know this may apply the entry.".into()
            }
            (Commit::Unnoticed, _) => String::from(
                "A leader has copied an entry of its own term to a majority, which commits that entry and all earlier \
                 entries (§5.3). The servers may not know this yet, and apply the entry only when they do.",
            ),
            (Commit::Undecided, Fate::Safe) => format!(
                "Safe is not the same as committed. The logs don't show whether a leader has copied this entry, or a \
                 later entry, to a majority during the entry's own term (§5.4.2). It helps to state {}.",
                if self.has_marked_leader { "a commit index" } else { "the leader" }
            ),
            (Commit::Undecided, _) if self.may_have_more_copies => {
                "Without all logs, the whiteboard can't tell whether it is committed.".into()
            }
            (Commit::No, Fate::Safe) => {
                format!("Safe is not yet committed, so no server may apply it (§5.4.2). {COMMIT_RULE}")
            }
            (Commit::No, Fate::Open) if self.is_on_majority => format!("It is not committed (§5.4.2). {COMMIT_RULE}"),
            (Commit::No, Fate::Open | Fate::Doomed) => "It is not committed, so no server has applied it.".into(),
            (Commit::Undecided | Commit::No, _) => String::new(),
        }
    }
}
