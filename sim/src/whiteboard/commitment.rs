//! Tells which entries are committed in the sense of the paper.
//!
//! "A log entry is committed once the leader that created the entry has replicated it on a majority of the servers"
//! (§5.3). The leader learns this only later, from the replies, so the commit indexes of the servers tell too little.
//!
//! The logs of a text also have a past that the text doesn't show. An earlier leader may have committed one of their
//! entries, so the whiteboard calls such an entry "not committed" only if it can still be lost, or is not on a majority.

use alloc::vec::Vec;

use raftarium_core::EntryId;

use super::answer::{Role, State};
use super::board::{Board, Members};
use super::history::Leader;
use super::stage::ManualWorld;
use crate::outlook::Outlook;
use crate::outlook::log::{Log, majority};

/// What the whiteboard knows about commits, beyond what the servers know.
pub(super) struct Commitments {
    /// The entries that leaders have committed by copying them to a majority.
    committed: Log,
    /// The logs whose entries may have been committed before the start.
    undecided: Vec<Log>,
    /// Whether the rule of §5.3 applies to this board.
    follows_paper: bool,
    /// Whether the text states the term of each server. An assumed term is no evidence.
    knows_terms: bool,
    /// The positions of the marked leaders. One that has crashed still shows what it had committed at the start.
    marked: Vec<usize>,
}

impl Commitments {
    pub(super) fn of(board: &Board) -> Self {
        let is_whole_cluster = board.members != Members::Changing && board.unread.is_empty();
        let follows_paper = is_whole_cluster && board.changes.is_empty();
        let knows_terms = board.servers.iter().all(|server| server.term.is_some());
        Self { committed: Log::default(), undecided: undecided(board), follows_paper, knows_terms, marked: Vec::new() }
    }

    pub(super) fn with_leaders(self, leaders: &[Leader]) -> Self {
        Self { marked: leaders.iter().map(|leader| leader.server).collect(), ..self }
    }

    /// Returns the servers of a stage, after taking note of the entries that its leaders have committed.
    pub(super) fn follow(&mut self, stage: &ManualWorld) -> Vec<State> {
        let mut states = stage.states();
        self.mark(&mut states);

        if self.follows_paper
            && !stage.have_members_changed()
            && let Some(log) = self.newly_committed(stage, &states)
        {
            self.committed = log;
            self.mark(&mut states);
        }

        // After a step, a marked server can be in another term.
        self.marked.clear();
        states
    }

    /// Returns a log up to the highest entry that its own leader has copied to a majority, unless `states` already call
    /// that entry committed.
    fn newly_committed(&self, stage: &ManualWorld, states: &[State]) -> Option<Log> {
        let mut highest: Option<(usize, EntryId)> = None;
        for (position, state) in states.iter().enumerate() {
            if state.role != Role::Leader && !self.knows_terms && !self.marked.contains(&position) {
                continue;
            }
            let open = state.log.iter().filter(|cell| cell.term == state.term && !cell.is_committed);
            let mut ids = open.map(|cell| EntryId::new(cell.index, cell.term));
            if let Some(id) = ids.rfind(|id| copies_of_own_term(states, *id) >= majority(states.len()))
                && highest.is_none_or(|(_, other)| other.index < id.index)
            {
                highest = Some((position, id));
            }
        }

        // A majority is not enough while some of its copies are only in memory.
        let (position, id) = highest?;
        let is_safe = Outlook::of(stage.world(), stage.commands()).is_ok_and(|outlook| outlook.is_safe(id));
        is_safe.then(|| stage.logs()[position].prefix(id.index))
    }

    pub(super) fn mark(&self, states: &mut [State]) {
        for cell in states.iter_mut().flat_map(|state| &mut state.log) {
            let id = EntryId::new(cell.index, cell.term);
            cell.is_committed |= self.committed.contains(id);
            cell.may_be_committed = !cell.is_committed && self.undecided.iter().any(|log| log.contains(id));
        }
    }
}

/// Returns the logs whose entries a leader may have committed before the start.
fn undecided(board: &Board) -> Vec<Log> {
    let logs = board.logs();

    // If the text may lack servers, or if they had other majorities, then any entry may be committed.
    if !board.unread.is_empty() || board.members != Members::Fixed {
        return logs;
    }

    // No server deletes a committed entry, so it is still on a majority. It is also safe, which only whole logs can show.
    let unknown = board.servers.iter().filter(|server| server.is_unknown).count();
    let logs_fit = logs.iter().all(|log| logs.iter().all(|other| log.fits(other)));
    let outlook = (unknown == 0 && logs_fit).then(|| Outlook::at_rest(&logs));
    let may_be_committed = |id: &EntryId| {
        let copies = logs.iter().filter(|log| log.contains(*id)).count();
        copies + unknown >= majority(logs.len()) && outlook.as_ref().is_none_or(|outlook| outlook.is_safe(*id))
    };

    let mut beginnings = Vec::new();
    for log in &logs {
        let last = log.entries().take_while(may_be_committed).last();
        beginnings.extend(last.map(|id| log.prefix(id.index)));
    }
    beginnings
}

/// Counts the servers that have an entry, and are still in its term. They can only have got it from its own leader. A
/// server in a higher term may have got it from a later leader, and in Figure 8 such an entry is lost again.
fn copies_of_own_term(states: &[State], id: EntryId) -> usize {
    let in_term = states.iter().filter(|state| state.term == id.term);
    let cells = in_term.filter_map(|state| state.log.get(id.index.0 as usize - 1));
    cells.filter(|cell| cell.term == id.term).count()
}
