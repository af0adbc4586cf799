//! Turns plans and histories into steps that a stage can play.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, NodeId, Term};

use super::board::{Board, LINES_MAX, id_of};
use super::history::Ballot;
use super::past::{elects, replay, term_of};
use super::stage::ManualWorld;
use super::step::{Deed, Handling, Messages, Resume, Step};
use crate::model::address::position;
use crate::model::order::Order;
use crate::outlook::Way;
use crate::outlook::log::majority;
use crate::outlook::plan::{Reign, Send};

/// The most waiting messages that are tried alone.
const SINGLE_MESSAGES_MAX: usize = 30;

/// The end of a proof, after the last victory of its plan.
#[derive(Clone, Copy, Debug)]
pub(super) enum Goal {
    Victory,
    Loss(EntryId),
    Commit,
}

/// Steps without an election, and the stage after them.
pub(super) struct Opening {
    pub(super) steps: Vec<Step>,
    pub(super) stage: ManualWorld,
}

/// Returns the steps from empty logs to the logs of a board, in which the `ballots` are cast.
pub(super) fn history(board: &Board, reigns: &[Reign], ballots: &[Ballot]) -> Vec<Step> {
    // A single server never loses an election.
    let has_won = |ballot: &Ballot| {
        board.servers.len() == 1
            || reigns.iter().any(|reign| term_of(reign) == ballot.term && reign.leader == ballot.candidate)
    };
    let mut campaigns =
        Vec::from_iter(ballots.iter().filter(|ballot| ballot.voter == ballot.candidate && !has_won(ballot)));
    campaigns.order_by_key(|own_vote| own_vote.term);
    let mut campaigns = campaigns.into_iter().peekable();

    let mut steps = Vec::new();
    for (reign, logs) in reigns.iter().zip(replay(reigns, board.servers.len())) {
        let (server, term, log) = (id_of(reign.leader), term_of(reign), &logs[reign.leader]);
        while let Some(own_vote) = campaigns.next_if(|own_vote| own_vote.term <= term) {
            steps.extend(campaign(*own_vote, reigns, ballots));
        }

        let voters = reign.voters.iter().copied().map(id_of).collect();
        steps.push(Step::Wins { server, term: Some(term), voters: Some(voters) });

        let created = log.entries().filter(|entry| entry.term == term);
        let commands = Vec::from_iter(created.map(|entry| board.command(entry)));
        for same in commands.chunk_by(|one, next| one.is_empty() && next.is_empty()) {
            steps.push(Step::Appends { server, entries: same.len() as u64, command: same[0].into() });
        }
        steps.extend(replications(server, &reign.sends, Some(log.last().index)));
    }
    steps.extend(campaigns.flat_map(|own_vote| campaign(*own_vote, reigns, ballots)));

    // A candidate needs one line for each term that it skips. If no board holds that many, the steps show only the logs.
    if steps.len() >= LINES_MAX && !ballots.is_empty() { history(board, reigns, &[]) } else { steps }
}

/// Returns the steps in which a candidate gets its votes, but never hears of them.
fn campaign(Ballot { candidate, term, .. }: Ballot, reigns: &[Reign], ballots: &[Ballot]) -> Vec<Step> {
    let server = id_of(candidate);
    let times_out = Step::Does { server, what: Deed::TimesOut };
    let drop_all = Step::Handles { how: Handling::Drop, messages: Messages::All { from: None, to: None } };

    let takes_part = |reign: &&Reign| elects(reign, candidate) || reign.sends.iter().any(|send| send.to == candidate);
    let voted = ballots.iter().filter(|ballot| ballot.voter == candidate).map(|ballot| ballot.term);
    let known = reigns.iter().filter(takes_part).map(term_of).chain(voted);
    let previous = known.filter(|known| *known < term).max().unwrap_or(Term(0));

    let mut steps = Vec::new();
    if reigns.iter().any(|reign| reign.leader == candidate && term_of(reign) == previous) {
        steps.push(Step::Does { server, what: Deed::Restarts });
    }
    let timeouts = (term.0 - previous.0) as usize;
    steps.extend(core::iter::repeat_n(times_out, timeouts));

    for ballot in ballots {
        if ballot.candidate == candidate && ballot.term == term && ballot.voter != candidate {
            let messages = Messages::One { from: server, to: id_of(ballot.voter), place: timeouts };
            steps.push(Step::Handles { how: Handling::Deliver, messages });
        }
    }
    steps.push(drop_all);
    steps
}

/// Returns one step for each index up to which followers get the log. The step for the `last` index needn't name it.
fn replications(server: NodeId, sends: &[Send], last: Option<LogIndex>) -> Vec<Step> {
    let mut sends = Vec::from(sends);
    sends.order_by_key(|send| send.through);
    let step = |same: &[Send]| Step::Replicates {
        resume: Resume::AtNextIndex,
        server,
        followers: Some(same.iter().map(|send| id_of(send.to)).collect()),
        through: Some(same[0].through).filter(|through| Some(*through) != last),
    };
    sends.chunk_by(|one, next| one.through == next.through).map(step).collect()
}

/// Writes steps, and remembers which servers they have restarted.
struct Script {
    steps: Vec<Step>,
    down: Vec<NodeId>,
}

impl Script {
    fn needs(&mut self, servers: impl IntoIterator<Item = NodeId>) {
        for server in servers {
            if self.down.contains(&server) {
                self.down.retain(|other| *other != server);
                self.steps.push(Step::Does { server, what: Deed::Restarts });
            }
        }
    }

    fn append(&mut self, server: NodeId) {
        self.steps.push(Step::Appends { server, entries: 1, command: String::new() });
    }
}

/// Returns the steps of a plan. Plans assume that the network and the disks work, so the steps repair them first.
pub(super) fn steps(stage: &ManualWorld, way: &Way, goal: Goal) -> Vec<Step> {
    let planned = planned_steps(stage, way, goal);
    if planned.is_empty() {
        return planned;
    }

    let heal = stage.is_partitioned().then_some(Step::Heals);
    let stalled = stage.ids().filter(|server| stage.is_stalled(*server));
    heal.into_iter().chain(stalled.map(|server| Step::Does { server, what: Deed::Saves })).chain(planned).collect()
}

/// Returns the elections and replications of a plan. A running leader needs no election.
fn planned_steps(stage: &ManualWorld, way: &Way, goal: Goal) -> Vec<Step> {
    let mut script = Script { steps: Vec::new(), down: stage.ids().filter(|server| !stage.is_up(*server)).collect() };
    let logs = &way.plan.logs;
    let still_leads =
        |place: usize, server: NodeId| place == 0 && stage.leads(server) && stage.term(server) == stage.last_term();

    for (place, reign) in way.plan.reigns.iter().enumerate() {
        let server = id_of(reign.leader);
        let mut voters = Vec::from_iter(reign.voters.iter().map(|&voter| id_of(voter)));
        voters.order_by_key(|voter| script.down.contains(voter));
        voters.truncate(majority(logs.len()) - 1);
        voters.sort_unstable();

        if !still_leads(place, server) {
            script.needs([server].into_iter().chain(voters.iter().copied()));
            script.steps.push(Step::Wins { server, term: None, voters: Some(voters) });
        } else if matches!(goal, Goal::Commit) {
            script.needs(voters);
        }
        (0..reign.appends).for_each(|_| script.append(server));
        script.needs(reign.sends.iter().map(|send| id_of(send.to)));
        script.steps.extend(replications(server, &reign.sends, None));
    }

    let winner = id_of(way.plan.victory().leader);
    let log = &logs[position(winner)];
    let needs_entry = match goal {
        Goal::Victory => return script.steps,
        Goal::Commit => !still_leads(way.plan.reigns.len() - 1, winner) || log.last().term < stage.term(winner),
        Goal::Loss(entry) => {
            let holders = Vec::from_iter(stage.ids().filter(|holder| logs[position(*holder)].contains(entry)));
            script.needs(holders.iter().copied());
            // Only a conflict deletes entries.
            holders.iter().any(|holder| logs[position(*holder)].starts_with(log))
        }
    };
    if needs_entry {
        script.append(winner);
    }
    script.steps.push(Step::Replicates { server: winner, followers: None, through: None, resume: Resume::AtNextIndex });
    script.steps
}

/// Returns some ways in which waiting messages and deposed leaders can change the logs.
pub(super) fn openings(stage: &ManualWorld) -> Vec<Opening> {
    let deliver = |messages| Step::Handles { how: Handling::Deliver, messages };
    let all = || deliver(Messages::All { from: None, to: None });
    let alone = waiting_places(stage).into_iter().take(SINGLE_MESSAGES_MAX).map(|one| Vec::from([deliver(one)]));
    let deliveries = [Vec::new(), Vec::from([all()]), Vec::from([all(), all()])].into_iter().chain(alone);

    let mut openings = Vec::new();
    for delivered in deliveries.filter_map(|steps| Opening { steps: Vec::new(), stage: stage.clone() }.and(steps)) {
        for server in stage.ids().filter(|server| delivered.stage.leads(*server)) {
            let appended = delivered.and(Vec::from([Step::Appends { server, entries: 1, command: String::new() }]));
            openings.extend(
                [Some(&delivered), appended.as_ref()]
                    .into_iter()
                    .flatten()
                    .filter_map(|from| from.and(from.conflicts(server))),
            );
            openings.extend(appended);
        }
        openings.push(delivered);
    }
    openings
}

/// Returns the words that choose each waiting message.
pub(super) fn waiting_places(stage: &ManualWorld) -> Vec<Messages> {
    let links = Vec::from_iter(stage.waiting().iter().map(|waiting| (waiting.message.from, waiting.message.to)));
    let one = |(at, &(from, to))| Messages::One {
        from,
        to,
        place: links[..=at].iter().filter(|link| **link == (from, to)).count(),
    };
    links.iter().enumerate().map(one).collect()
}

impl Opening {
    /// Plays more steps. `None` if one is impossible.
    fn and(&self, steps: Vec<Step>) -> Option<Self> {
        let mut stage = self.stage.clone();
        steps.iter().try_for_each(|step| stage.play(step).map(|_| ())).ok()?;
        Some(Self { steps: [self.steps.clone(), steps].concat(), stage })
    }

    /// Returns the steps in which a leader sends each follower that still obeys it the first entry that conflicts with its log.
    fn conflicts(&self, leader: NodeId) -> Vec<Step> {
        let (stage, logs) = (&self.stage, self.stage.logs());
        let log = &logs[position(leader)];
        let obeys = |server: &NodeId| stage.is_up(*server) && stage.term(*server) <= stage.term(leader);
        let conflicts = |to: &usize| !log.starts_with(&logs[*to]) && !logs[*to].starts_with(log);

        let followers = stage.ids().filter(obeys).map(position).filter(conflicts);
        replications(
            leader,
            &Vec::from_iter(followers.map(|to| Send { to, through: log.agreement(&logs[to]).next() })),
            None,
        )
    }
}
