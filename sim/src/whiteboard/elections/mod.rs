//! Answers "Who can win?". The votes need only the states of the servers, so they are ready before any run.
//!
//! Each server gets two answers. The first is about the present: crashed servers and servers behind a partition don't vote, and
//! a candidate is judged in its own term, in which some votes are already cast. The second compares only the logs, as in a new
//! term in which all members take part. Both follow the board's changed rules.

mod ballots;
mod words;

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raftarium_core::{EntryId, Mistakes, Term};

use super::answer::{Cell, ElectionAnswer, Role, ServerAnswer, State, WithoutLeader};
use super::board::{Board, Members, Server, Status, id_of};
use super::changes;
use super::commitment::Commitments;
use super::names::Names;
use super::situation::{Preface, Situation};
use super::stage::ManualWorld;
use crate::model::address::position;
use crate::outlook::doubt::voters;
use crate::outlook::pending::Logs;

/// The servers at one moment, and the rules by which they vote. Its methods take positions in the list of servers.
pub(super) struct Electorate<'a> {
    states: &'a [State],
    /// The run, which knows the votes that are under way.
    stage: Option<&'a ManualWorld>,
    names: Names,
    changes: Mistakes,
    are_members_changing: bool,
    preface: Preface,
    /// The election if the marked leader crashes.
    without_leader: Option<WithoutLeader>,
}

#[doc(hidden)]
impl Board {
    /// Returns the servers before the first step, with their votes. This is quick, because it neither searches nor plays.
    /// `elected_by` stays empty, and a term that the board doesn't state is the newest one in the logs.
    #[must_use]
    pub fn elections(&self) -> Vec<ServerAnswer> {
        Electorate::new(self, &self.states(), 0, None).servers()
    }

    /// Sums up the [elections](Self::elections) before the first step.
    #[must_use]
    pub fn election(&self) -> ElectionAnswer {
        Electorate::new(self, &self.states(), 0, None).summary(&self.elections())
    }

    pub(super) fn states(&self) -> Vec<State> {
        let terms = self.servers.iter().flat_map(|server| &server.log).map(|entry| entry.term);
        let newest = terms.max().unwrap_or_default();
        let mut states = Vec::from_iter(self.servers.iter().map(|server| state(self, server, newest)));
        Commitments::of(self).mark(&mut states);
        states
    }

    /// Whether the stated commit index of any server covers an entry.
    fn is_committed(&self, entry: EntryId) -> bool {
        let mut informed = self.servers.iter().filter(|server| server.commit >= Some(entry.index));
        informed.any(|server| server.log.get(entry.index.0 as usize - 1).is_some_and(|own| own.term == entry.term))
    }
}

fn state(board: &Board, server: &Server, newest: Term) -> State {
    let commit = server.commit.unwrap_or_default();
    let role = match server.status {
        Status::Follower => Role::Follower,
        Status::Leader => Role::Leader,
        Status::Down => Role::Down,
    };
    let log = server.entries().map(|(EntryId { index, term }, entry)| Cell {
        index,
        term,
        command: entry.command.clone(),
        is_committed: board.is_committed(EntryId::new(index, term)),
        may_be_committed: false,
        is_in_snapshot: false,
    });
    State {
        role,
        term: server.term.unwrap_or(newest),
        vote: server.vote.map(position),
        commit,
        log: log.collect(),
        group: None,
        is_outside: false,
        is_stalled: false,
    }
}

impl<'a> Electorate<'a> {
    /// `states` has the servers after `step` lines.
    pub(super) fn new(board: &Board, states: &'a [State], step: usize, stage: Option<&'a ManualWorld>) -> Self {
        let are_members_changing = board.members == Members::Changing || stage.is_some_and(has_unsettled_members);
        let mut electorate = Self {
            states,
            stage,
            names: board.names(),
            changes: board.changes,
            are_members_changing,
            preface: Situation::new(board, states, step).of_election(),
            without_leader: None,
        };
        electorate.without_leader = electorate.after_crash_of_leader(board);
        electorate
    }

    /// Counts the votes without the marked leader of the highest term, if it still leads.
    fn after_crash_of_leader(&self, board: &Board) -> Option<WithoutLeader> {
        let marked = (0..board.servers.len()).filter(|&server| board.servers[server].status == Status::Leader);
        let leading = marked.filter(|&server| self.states[server].role == Role::Leader);
        let leader = leading.max_by_key(|&server| self.states[server].term)?;

        let mut states = self.states.to_vec();
        states[leader].role = Role::Down;
        let rest = Electorate {
            states: &states,
            names: self.names.clone(),
            preface: Preface::default(),
            without_leader: None,
            ..*self
        };
        let servers = rest.servers();
        let is_known = servers.iter().all(|server| server.now.can_win.is_some());
        is_known.then(|| WithoutLeader { leader: self.name(leader).into(), can_win: rest.winners(&servers) })
    }

    /// Returns the chances of each server. `elected_by` stays empty.
    pub(super) fn servers(&self) -> Vec<ServerAnswer> {
        self.positions().map(|server| self.server(server)).collect()
    }

    fn server(&self, server: usize) -> ServerAnswer {
        let state = self.states[server].clone();
        let term = if state.role == Role::Candidate { state.term } else { self.last_term().next() };
        let now = self.count(server, term);

        let votes = Vec::from_iter(self.positions().map(|voter| self.vote(server, voter)));
        let granted = self.positions().filter(|&voter| self.is_member(voter) && votes[voter].granted).count();
        let can_win = self.is_enough(if self.is_member(server) { granted } else { 0 });
        let chances = self.chances(server, &now, can_win);

        ServerAnswer {
            name: self.name(server).into(),
            state,
            can_win,
            votes,
            headline: self.headline(server, &now, &chances),
            chances,
            reason: self.reason(server, &now, can_win),
            elected_by: Vec::new(),
            now,
        }
    }

    /// Returns the servers that need no restart and no healing to win. A beaten candidate only has to time out again.
    pub(super) fn winners(&self, servers: &[ServerAnswer]) -> Vec<String> {
        self.names_where(|server| {
            let ServerAnswer { now, state, .. } = &servers[server];
            now.can_win == Some(true) || state.role == Role::Candidate && self.can_win_new_term(server)
        })
    }

    fn can_win_new_term(&self, server: usize) -> bool {
        self.count(server, self.last_term().next()).can_win == Some(true)
    }

    const fn positions(&self) -> Range<usize> {
        0..self.states.len()
    }

    fn name(&self, server: usize) -> &str {
        self.names.of(id_of(server))
    }

    fn names_where(&self, fits: impl Fn(usize) -> bool) -> Vec<String> {
        self.positions().filter(|&server| fits(server)).map(|server| self.name(server).into()).collect()
    }

    /// While the members change, each server may still count for some candidate.
    const fn is_member(&self, server: usize) -> bool {
        self.are_members_changing || !self.states[server].is_outside
    }

    fn members(&self) -> usize {
        self.positions().filter(|&server| self.is_member(server)).count()
    }

    fn needed(&self) -> usize {
        changes::votes_to_win(self.changes, self.members())
    }

    fn last_term(&self) -> Term {
        self.states.iter().map(|state| state.term).max().unwrap_or_default()
    }

    fn last_entry(&self, server: usize) -> EntryId {
        self.states[server].log.last().map_or(EntryId::ZERO, |last| EntryId::new(last.index, last.term))
    }
}

/// Whether candidates may count different members. Only Raft's own rules keep a server from winning with the members from
/// before a committed change.
fn has_unsettled_members(stage: &ManualWorld) -> bool {
    let world = stage.world();
    stage.have_members_changed() && voters(world, &Logs::of(world), stage.commands()).is_err()
}
