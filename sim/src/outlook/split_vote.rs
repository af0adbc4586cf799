//! Finds commands that cause a split vote (§5.2).
//!
//! The recipe is to take the leader away, and to time out several servers at once. Whether the vote then splits depends on
//! which request reaches each voter first, so the search tries sets of candidates in copies of the world. It prefers two
//! candidates, because a tie of two is the easiest to read.
//!
//! Some moments spoil every set. For example, a heartbeat that is still under way ends a pre-vote. The search therefore also
//! tries a few later moments.

use alloc::vec::Vec;
use core::ops::RangeInclusive;
use core::time::Duration;

use raftarium_core::quorum::VoteResult;
use raftarium_core::{ElectionReason, Event, Membership, NodeId, Term, VoteRefusal};

use crate::model::command::Command;
use crate::model::command_error::CommandError;
use crate::model::trace::TraceEvent;
use crate::world::World;

/// The numbers of candidates. Two can't split the vote if an odd number of voters all take part.
const CANDIDATES: RangeInclusive<usize> = 2..=4;
/// The number of moments. They are two fifths of a heartbeat interval apart, so that each has another phase.
const MOMENTS: u32 = 5;
/// The sets of candidates for each moment. Among 51 servers, about one pair in ten ends in a tie.
const SETS: usize = 16;
/// The search gives up after this many events in all its copies. One election of 51 servers has about 300.
const EVENTS_MAX: u32 = 100_000;

/// The way to a split vote.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SplitVote {
    /// The time that must pass before the first command. It is usually zero.
    pub wait: Duration,
    /// The commands, to be [dispatched](crate::Timeline::dispatch) one after the other.
    pub commands: Vec<Command>,
}

/// The reason why the search has no result.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NoSplitVote {
    /// The cluster has fewer than two voters.
    #[error("a split vote needs at least two voters")]
    OneVoter,
    /// No election can be won, whatever the number of candidates.
    #[error("a split vote needs a majority of voters that run and reach each other; heal the cluster first")]
    NoMajority,
    /// The servers have refused the commands of every try, for example because of a lease.
    #[error("the vote can’t be split now, because {0}")]
    Refused(CommandError),
    /// No try has ended in a split vote.
    #[error("none of the tried elections ends in a split vote; heal the cluster, or try again a moment later")]
    NotFound,
}

/// Returns commands that split the vote in all `worlds`, which are the clusters of a comparison or a single cluster.
///
/// The commands leave no fault behind, except for the crashed leader. If the majority needs that server, it restarts.
///
/// # Errors
///
/// If a split vote is impossible, or the search finds none.
pub fn find(worlds: &[&World]) -> Result<SplitVote, NoSplitVote> {
    let settings = worlds.first().and_then(|world| world.settings(NodeId(1)));
    let heartbeat = settings.map_or(Duration::ZERO, |settings| settings.heartbeat_interval);
    let mut events_left = EVENTS_MAX;
    let mut failure = None;

    for count in CANDIDATES {
        for moment in 0..MOMENTS {
            let wait = heartbeat * 2 / 5 * moment;
            let starts: Vec<World> = worlds.iter().map(|world| copy_after(world, wait)).collect();
            let scene = SplitSetup::of(&starts)?;

            // Waiting leaves the latencies between the followers as they are, so each moment continues with other sets.
            let sets = sets_of(&scene.voters, count);
            for candidates in sets.iter().cycle().skip(moment as usize * SETS).take(SETS.min(sets.len())) {
                let mut commands = scene.preparation.clone();
                commands.extend(candidates.iter().map(|&server| Command::TimeOut { server }));

                let attempt = |start: &World| try_in(start.clone(), &scene.membership, &commands, &mut events_left);
                match starts.iter().try_for_each(attempt) {
                    Ok(()) => return Ok(SplitVote { wait, commands }),
                    Err(_) if events_left == 0 => return Err(NoSplitVote::NotFound),
                    // A refusal is the reason only if no election has taken place.
                    Err(_) if failure == Some(NoSplitVote::NotFound) => {}
                    Err(error) => failure = Some(error),
                }
            }
        }
    }
    Err(failure.unwrap_or(NoSplitVote::NotFound))
}

/// Returns a copy of a world after some time, without its earlier records.
fn copy_after(world: &World, wait: Duration) -> World {
    let mut copy = world.clone();
    run_for(&mut copy, wait);
    copy.take_records();
    copy
}

/// Lets time pass as a timeline does, which also carries out all events of the last moment.
fn run_for(world: &mut World, duration: Duration) {
    let until = world.now() + duration;
    while world.step_with(&[], &mut 0, until) {}
    world.rest_until(until);
}

/// What all tries of one moment share.
struct SplitSetup {
    membership: Membership,
    /// The commands that take the leaders away.
    preparation: Vec<Command>,
    /// The voters that can be candidates after these commands.
    voters: Vec<NodeId>,
}

impl SplitSetup {
    fn of(worlds: &[World]) -> Result<Self, NoSplitVote> {
        let statuses: Vec<_> = worlds.iter().map(World::status).collect();
        let Some(status) = statuses.first() else { return Err(NoSplitVote::NotFound) };
        let mut voters = status.membership.all();
        voters.retain(|id| status.membership.is_voter(*id));
        if voters.len() < 2 {
            return Err(NoSplitVote::OneVoter);
        }
        if !status.works_without(|_| false) {
            return Err(NoSplitVote::NoMajority);
        }
        voters.retain(|id| status.server(*id).is_some_and(|server| server.reachable));

        let mut leaders: Vec<NodeId> = statuses.iter().filter_map(|status| status.leader).collect();
        leaders.dedup();
        let mut preparation: Vec<Command> = leaders.iter().map(|&server| Command::Crash { server }).collect();
        if status.works_without(|server| leaders.contains(&server.id)) {
            voters.retain(|id| !leaders.contains(id));
        } else {
            preparation.extend(leaders.iter().map(|&server| Command::Restart { server }));
        }

        // With leader stickiness, a voter ignores all candidates while it remembers a leader.
        for &server in &voters {
            if worlds.iter().any(|world| world.settings(server).is_some_and(|settings| settings.leader_stickiness)) {
                preparation.push(Command::ForgetLeader { server });
            }
        }
        Ok(Self { membership: status.membership.clone(), preparation, voters })
    }
}

/// Returns the sets of `count` voters with even distances on the ring. The sets with the longest distances come first.
fn sets_of(voters: &[NodeId], count: usize) -> Vec<Vec<NodeId>> {
    let mut sets: Vec<Vec<NodeId>> = Vec::new();
    for distance in (1..=voters.len() / count).rev() {
        // Further starts would repeat a set that goes evenly around the whole ring.
        let starts = if distance * count == voters.len() { distance } else { voters.len() };
        for start in 0..starts {
            sets.push((0..count).map(|place| voters[(start + place * distance) % voters.len()]).collect());
        }
    }
    sets
}

/// Carries out the commands in a copy, and watches the first election to its end.
fn try_in(
    mut copy: World,
    membership: &Membership,
    commands: &[Command],
    events_left: &mut u32,
) -> Result<(), NoSplitVote> {
    for command in commands {
        copy.check(command).map_err(NoSplitVote::Refused)?;
        copy.execute(copy.earliest_command(), command);
        run_for(&mut copy, Duration::ZERO);
    }

    let mut election = Election::default();
    while !election.is_over {
        *events_left = events_left.checked_sub(1).ok_or(NoSplitVote::NotFound)?;
        copy.show_records(|record| election.read(&record.what));
        if election.is_spoilt || election.is_won(membership) || !copy.step() {
            return Err(NoSplitVote::NotFound);
        }
    }

    if election.is_split(membership) { Ok(()) } else { Err(NoSplitVote::NotFound) }
}

/// The first election in a copy.
#[derive(Default)]
struct Election {
    term: Option<Term>,
    candidates: Vec<Candidate>,
    /// Whether a server has become the leader, or is a candidate because its own timer has run out.
    is_spoilt: bool,
    /// Whether a server has started an election for a later term.
    is_over: bool,
}

struct Candidate {
    id: NodeId,
    /// The voters that have voted for the candidate.
    granted: Vec<NodeId>,
    /// The voters that have refused, because they had voted for a rival.
    taken: Vec<NodeId>,
}

impl Election {
    fn read(&mut self, event: &TraceEvent) {
        let TraceEvent::Node { server, ref event } = *event else { return };
        match *event {
            Event::ElectionStarted { term, reason, .. } if *self.term.get_or_insert(term) == term => {
                self.is_spoilt |= reason != ElectionReason::Requested;
                self.candidates.push(Candidate { id: server, granted: Vec::from([server]), taken: Vec::new() });
            }
            Event::ElectionStarted { term, .. } => self.is_over |= Some(term) > self.term,
            Event::VoteGranted { to, term } if Some(term) == self.term => {
                self.candidate(to).into_iter().for_each(|candidate| candidate.granted.push(server));
            }
            Event::VoteRefused { to, reason: VoteRefusal::AlreadyVoted { .. } } => {
                self.candidate(to).into_iter().for_each(|candidate| candidate.taken.push(server));
            }
            Event::BecameLeader { .. } => self.is_spoilt = true,
            _ => {}
        }
    }

    fn candidate(&mut self, id: NodeId) -> Option<&mut Candidate> {
        self.candidates.iter_mut().find(|candidate| candidate.id == id)
    }

    /// Whether a majority has voted for one candidate, even if the votes have not arrived.
    fn is_won(&self, membership: &Membership) -> bool {
        self.candidates.iter().any(|it| is_majority(membership, &|id| it.granted.contains(&id)))
    }

    /// Whether the votes that went to rivals would have completed the majority of a candidate.
    fn is_split(&self, membership: &Membership) -> bool {
        let lacks_them =
            |it: &Candidate| is_majority(membership, &|id| it.granted.contains(&id) || it.taken.contains(&id));
        self.candidates.len() > 1 && self.candidates.iter().any(lacks_them)
    }
}

fn is_majority(membership: &Membership, counts: &dyn Fn(NodeId) -> bool) -> bool {
    membership.vote_result(|id| Some(counts(id))) == VoteResult::Won
}
