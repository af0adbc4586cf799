//! Turns each pick of a candidate's voters into an ordinary scenario, in which only they hear its request.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{Event, Instant, NodeId};

use super::{Act, Answer, Ask, Condition, Played, Position, Scenario, Step};
use crate::model::command::Command;
use crate::model::name::Name;
use crate::model::packet::PacketClass;
use crate::model::reason::because;
use crate::model::trace::{RecordId, TraceEvent};

/// Every pick is played to check its conditions, and 9 servers already allow 70 picks.
const SERVERS_MAX: u32 = 9;

/// The decision of a voter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The voter.
    pub voter: NodeId,
    /// The time of the decision.
    pub at: Instant,
    /// Whether it has voted for the candidate.
    pub granted: bool,
    /// The values that it has compared, as a clause.
    pub reason: String,
}

impl Ask {
    /// Whether this question with a candidate is complete, and fits a world with this number of servers.
    pub(super) fn can_pick_voters(&self, servers: u32) -> bool {
        let continues = |answer: &Answer| answer.world.is_none() && answer.mistakes.is_none();
        servers <= SERVERS_MAX
            && self.candidate.is_some_and(|Name(candidate)| (1..=servers.into()).contains(&candidate.0))
            && self.mark.is_some_and(|mark| (2..=servers).contains(&mark))
            && self.answers.len() == 2
            && self.answers.iter().all(continues)
    }
}

/// Returns a position for each pick. The result of its election chooses the answer that continues it.
pub(super) fn positions<'a>(scenario: &Scenario, step: usize, ask: &'a Ask, candidate: NodeId) -> Vec<Position<'a>> {
    let [win, defeat] = &ask.answers[..] else { return Vec::new() };
    let servers = scenario.world.servers.min(SERVERS_MAX);
    let mut positions = Vec::new();

    // Each bit of a pick stands for a server.
    for pick in (0_u32..1 << servers).filter(|pick| Some(pick.count_ones()) == ask.mark) {
        let all = (1..=servers.into()).map(NodeId);
        let (voters, others): (Vec<_>, Vec<_>) = all.partition(|server| pick >> (server.0 - 1) & 1 == 1);
        if !voters.contains(&candidate) {
            continue;
        }

        let continued = |answer: &Answer| {
            let mut continued = scenario.answered(step, answer);
            continued.steps.splice(step + 1..step + 1, election(candidate, &others));
            continued
        };
        // If the election can't be played, the position fails in the same way.
        let played = continued(&Answer { steps: Vec::new(), ..defeat.clone() }).begin().ok();
        let wins = played.as_ref().is_some_and(|played| played.timeline.world().leader() == Some(candidate));
        let answer = if wins { win } else { defeat };
        let ballots = played.map(|played| ballots(&played, step, candidate)).unwrap_or_default();
        positions.push(Position { answer, voters, ballots, shared: step + 1, scenario: continued(answer) });
    }
    positions
}

/// Returns the steps of an election whose requests don't reach `others`. They end when the result is certain.
fn election(candidate: NodeId, others: &[NodeId]) -> [Step; 2] {
    let classes = [PacketClass::VoteRequest, PacketClass::PreVoteRequest];
    let filters =
        others.iter().map(|&to| Command::Filter { from: candidate, to, both: false, classes: classes.into() });
    let acts = filters.chain([Command::TimeOut { server: candidate }]).map(Act::from);
    let decided = Condition::Any(vec![Condition::Leads(Name(candidate)), Condition::Quiet]);
    [Step { acts: acts.collect(), ..Step::default() }, Step { when: Some(decided), ..Step::default() }]
}

/// Returns the last decision of each voter after the question in step `step`.
fn ballots(Played { timeline, reached }: &Played, step: usize, candidate: NodeId) -> Vec<Ballot> {
    let mut ballots: Vec<Ballot> = Vec::new();
    for record in timeline.records_from(RecordId(0)).iter().filter(|record| record.at > reached[step].at) {
        let TraceEvent::Node { server: voter, event } = &record.what else { continue };
        let (asker, granted) = match *event {
            Event::VoteGranted { to, .. } | Event::PreVoteGranted { to, .. } => (to, true),
            Event::VoteRefused { to, .. } | Event::VoteIgnored { from: to, .. } => (to, false),
            _ => continue,
        };
        if asker == candidate && *voter != candidate {
            let reason = timeline.reason(record.id).map(|reason| because(*voter, reason)).unwrap_or_default();
            ballots.retain(|ballot| ballot.voter != *voter);
            ballots.push(Ballot { voter: *voter, at: record.at, granted, reason });
        }
    }
    ballots
}
