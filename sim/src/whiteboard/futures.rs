//! Answers "Can this entry still be lost?", and finds the steps that prove each "can".

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::EntryId;

use super::answer::{EntryAnswer, Role, ServerAnswer, State};
use super::board::{Board, Members, id_of};
use super::elections::Electorate;
use super::names::Names;
use super::proof::{self, Goal, Opening};
use super::situation::Preface;
use super::stage::ManualWorld;
use super::standing::{Commit, Standing, copy};
use super::step::Step;
use crate::outlook::doubt::Doubt;
use crate::outlook::log::Log;
use crate::outlook::{Fate, Outlook, Prospect};

const UNREAD: &str = "A line was not understood, and it may describe other logs or steps.";

pub(super) struct Futures<'a> {
    names: &'a Names,
    stage: Option<&'a ManualWorld>,
    /// The stage and its outlook, or the reason why nothing can be claimed.
    known: Result<(&'a ManualWorld, Outlook), Doubt>,
    /// Other starts of the outlook, each with its position there.
    openings: Vec<(usize, Opening)>,
}

impl<'a> Futures<'a> {
    pub(super) fn of(stage: Option<&'a ManualWorld>, names: &'a Names, members: Members) -> Self {
        let trusted = match stage {
            _ if members == Members::Changing => Err(Doubt::Members),
            Some(stage) if !stage.changes().is_empty() => Err(Doubt::RuleOff),
            _ => stage.ok_or(Doubt::Impossible),
        };
        let mut known =
            trusted.and_then(|stage| Ok((stage, Outlook::of(stage.world(), stage.commands())?.named(names.all()))));

        // Openings cost runs, and help only where the present logs leave a question.
        let mut openings = Vec::new();
        if let Ok((stage, outlook)) = &mut known
            && !stage.have_members_changed()
            && outlook.has_gaps()
        {
            openings.extend(
                proof::openings(stage).into_iter().map(|opening| (outlook.add_start(opening.stage.logs()), opening)),
            );
        }
        Self { names, stage, known, openings }
    }

    /// Returns the stage and its outlook if their plans can become steps. A plan takes each server for a voter.
    fn plannable(&self) -> Option<&(&'a ManualWorld, Outlook)> {
        self.known.as_ref().ok().filter(|(stage, _)| !stage.have_members_changed())
    }

    /// Returns the steps to a leader whose log fits, and on to the goal.
    pub(super) fn steps(&self, candidate: &dyn Fn(usize, &Log) -> bool, goal: Goal) -> Vec<Step> {
        let Some((stage, outlook)) = self.plannable() else { return Vec::new() };
        let Some(way) = outlook.way(candidate) else { return Vec::new() };

        let opening = self.openings.iter().find(|(start, _)| *start == way.start).map(|(_, opening)| opening);
        let steps = proof::steps(opening.map_or(stage, |opening| &opening.stage), &way, goal);
        opening.iter().flat_map(|opening| &opening.steps).cloned().chain(steps).collect()
    }

    /// Returns the [steps](Self::steps) as lines.
    fn proof(&self, candidate: &dyn Fn(usize, &Log) -> bool, goal: Goal) -> Vec<String> {
        self.steps(candidate, goal).iter().map(|step| step.text(self.names)).collect()
    }

    /// Adds the steps that elect each server, and tells whether a loser can win later.
    pub(super) fn add_to(&self, servers: &mut [ServerAnswer], electorate: &Electorate<'_>) {
        self.add_plans(servers, electorate);

        // Plans need Raft's rules and fixed members, and they heal a partition first. A winner of the present needs no plan.
        let Some(stage) = self.stage else { return };
        if stage.changes().is_empty() && !stage.have_members_changed() && !stage.is_partitioned() {
            return;
        }
        for (position, server) in servers.iter_mut().enumerate() {
            let wins = Step::Wins { server: id_of(position), term: None, voters: None };
            if server.now.can_win == Some(true)
                && server.state.role != Role::Leader
                && stage.clone().play(&wins).is_ok()
            {
                server.elected_by = Vec::from([wins.text(self.names)]);
            }
        }
    }

    fn add_plans(&self, servers: &mut [ServerAnswer], electorate: &Electorate<'_>) {
        let Some((_, outlook)) = self.plannable() else { return };
        for (position, server) in servers.iter_mut().enumerate() {
            let log = &outlook.cluster(0).logs[position];
            let is_it = |other: usize, others: &Log| other == position && others == log;
            server.elected_by = self.proof(&is_it, Goal::Victory);

            let later = match outlook.way(is_it) {
                _ if server.can_win != Some(false) || server.now.can_win != Some(false) => None,
                Some(way) if way.start == 0 => Some(outlook.cluster(0).way(&way.plan)),
                Some(_) => Some(format!(
                    "But other logs can still change without an election, and then {} can win.",
                    server.name
                )),
                None => outlook.is_barred(log).then(|| "With this log, it can't win in any later term, either.".into()),
            };
            if later.is_some() && server.state.role != Role::Down && !server.elected_by.is_empty() {
                let (votes, all) = (server.now.votes, server.votes.len());
                server.chances = format!("{} can't win yet: it gets {votes} of {all} votes.", server.name);
                server.headline = electorate.headline(position, &server.now, &server.chances);
            }
            later.into_iter().for_each(|later| server.reason += &format!(" {later}"));
        }
    }

    pub(super) fn entries(&self, states: &[State], board: &Board, preface: &Preface) -> Vec<EntryAnswer> {
        let cells = states.iter().flat_map(|state| &state.log).filter(|cell| cell.index.0 >= board.first_index);
        let mut ids = Vec::from_iter(cells.map(|cell| (cell.index, cell.term)));
        ids.sort_unstable();
        ids.dedup();
        ids.into_iter().map(|(index, term)| self.entry(EntryId::new(index, term), states, board, preface)).collect()
    }

    fn entry(&self, id: EntryId, states: &[State], board: &Board, preface: &Preface) -> EntryAnswer {
        let copies = states.iter().zip(self.names.all()).filter_map(|(state, name)| Some((name, copy(state, id)?)));
        let holders = copies.clone().map(|(name, _)| name.clone()).collect();
        let committed = copies.clone().any(|(_, cell)| cell.is_committed);

        let Prospect { fate, reason, .. } = match &self.known {
            Ok((_, outlook)) => outlook.prospect(id),
            Err(doubt) => (*doubt).into(),
        };
        let proof_if = |is_wanted: bool, has_it: bool, goal| {
            if is_wanted { self.proof(&|_, log| log.contains(id) == has_it, goal) } else { Vec::new() }
        };
        let lost_by = proof_if(fate == Fate::Open, false, Goal::Loss(id));
        let committed_by = proof_if(matches!(fate, Fate::Safe | Fate::Open) && !committed, true, Goal::Commit);

        // The steps still play, but an unread line may describe other logs, in which the entry has another fate.
        let (fate, reason) = if board.unread.is_empty() { (fate, reason) } else { (Fate::Unknown, UNREAD.into()) };

        let standing = Standing::of(id, fate, states, board);
        EntryAnswer {
            index: id.index,
            term: id.term,
            fate,
            committed,
            may_be_committed: standing.commit == Commit::Undecided,
            holders,
            headline: preface.before_word(&standing.statement(id, board)),
            reason,
            commitment: standing.commitment(),
            lost_by,
            committed_by,
        }
    }
}
