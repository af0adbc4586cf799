//! Rehearses plans and recorded runs while random servers crash.

mod names;
mod replay;

use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Instant, LogIndex, Membership, NodeId, Settings, Term};
use raftarium_ops::{ClusterStatus, Step};
use serde::{Deserialize, Serialize};

use super::bench::GIGABIT;
use super::dice::Dice;
use super::operator::{Goal, Operator, Turn};
use crate::model::address::ClientId;
use crate::model::command::Command;
use crate::model::initial::{Initial, InitialContent, InitialEntry};
use crate::model::link::LinkSettings;
use crate::model::op::Op;
use crate::model::request::{RequestStatus, Retries};
use crate::model::rule::Rule;
use crate::model::setup::{SERVERS_MAX, Setup, SetupError, micros};
use crate::model::trace::TraceEvent;
use crate::world::World;
use crate::world::driver::Driver;
use names::Names;
pub use replay::{Replayed, replay};

/// The interval between two looks at the cluster.
const LOOK: Duration = Duration::from_millis(20);
/// A rehearsal fails if there is no leader for this long.
const PATIENCE: Duration = Duration::from_secs(10);
/// A rehearsal fails if a step takes longer.
const STEP_MAX: Duration = Duration::from_secs(60);
/// The number of commands in the log.
const COMMANDS: usize = 50;
/// The size of each command. A new server gets 500 MB, which takes 4 s at 1 Gbit/s.
const COMMAND_BYTES: u64 = 10_000_000;
/// The largest number of steps, with those that a crash adds.
const STEPS_MAX: usize = 400;
/// A number for the random choices of rehearsals.
const CHOICES: u64 = 1 << 16;

/// A plan for a cluster.
#[derive(Clone, Debug)]
pub struct Rehearsal {
    /// The members now.
    pub members: Membership,
    /// The goal.
    pub goal: Goal,
    /// The servers that are down from the start.
    pub down: Vec<NodeId>,
    /// The number of servers that crash at random moments.
    pub crashes: u32,
}

/// A step that was carried out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Taken {
    /// The step.
    pub step: Step,
    /// The duration.
    pub took: Duration,
    /// The time without a working leader.
    pub without_leader: Duration,
}

/// The result of a rehearsal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rehearsed {
    /// The steps, in order.
    pub steps: Vec<Taken>,
    /// Whether the goal is reached, and the cluster answers requests.
    pub done: bool,
    /// The time without a reachable majority of the voters. The cluster may have got it back.
    pub without_majority: Duration,
    /// A broken rule.
    pub broken: Option<Rule>,
}

/// The times of a step in many rehearsals, in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepTimes {
    /// The step in words.
    pub step: String,
    /// The durations. Empty for recorded runs, because their commands have fixed times.
    pub took_ms: Vec<u64>,
    /// The times without a working leader.
    pub without_leader_ms: Vec<u64>,
}

impl StepTimes {
    /// Returns all steps of these rehearsals, in the order in which they first appear.
    #[must_use]
    pub fn of(all: &[Rehearsed]) -> Vec<Self> {
        Self::with_words(all, |step| step.to_string())
    }

    /// Returns the same as [`of`](Self::of), with other words for each step.
    #[must_use]
    pub fn with_words(all: &[Rehearsed], words: impl Fn(Step) -> String) -> Vec<Self> {
        let ms = |time: Duration| micros(time) / 1_000;
        let mut steps = Vec::new();
        for Rehearsed { steps: taken, .. } in all {
            // After a crash, the operator may take a step again. It counts once.
            for (place, Taken { step, .. }) in taken.iter().enumerate() {
                if taken[..place].iter().all(|earlier| earlier.step != *step) {
                    let tries = || taken.iter().filter(|again| again.step == *step);
                    let took = ms(tries().map(|again| again.took).sum());
                    let without_leader = ms(tries().map(|again| again.without_leader).sum());
                    Self::add(&mut steps, &words(*step), &[took], &[without_leader]);
                }
            }
        }
        steps
    }

    /// Adds the times of a step to a list.
    pub fn add(all: &mut Vec<Self>, step: &str, took_ms: &[u64], without_leader_ms: &[u64]) {
        match all.iter_mut().find(|known| known.step == step) {
            Some(known) => {
                known.took_ms.extend(took_ms);
                known.without_leader_ms.extend(without_leader_ms);
            }
            None => all.push(Self {
                step: step.to_string(),
                took_ms: took_ms.to_vec(),
                without_leader_ms: without_leader_ms.to_vec(),
            }),
        }
    }
}

fn leads(status: &ClusterStatus) -> bool {
    status.leader.is_some() && status.works_without(|_| false)
}

struct RehearsedCluster {
    driver: Driver,
}

impl RehearsedCluster {
    fn order(&mut self, command: Command) {
        // A command can come too late, for example after its leader has stepped down. The operator then looks again.
        let _ = self.driver.schedule(self.driver.world().earliest_command(), command);
    }

    /// Whether the cluster answers a request. The client repeats it, because the leader can crash at any time.
    fn answers(&mut self) -> bool {
        let op = Op::Put { key: "x".to_string(), value: "1".to_string() };
        self.order(Command::Request { client: ClientId(1), server: None, op });
        let end = self.driver.world().now() + PATIENCE;
        while self.driver.world().now() < end {
            self.driver.run_until(self.driver.world().now() + LOOK, |_| ());
            let mut requests = self.driver.world().requests().iter();
            if requests.any(|request| matches!(request.status, RequestStatus::Answered { .. })) {
                return true;
            }
        }
        false
    }
}

/// A rehearsal that was played once.
struct Played {
    rehearsed: Rehearsed,
    /// The time of the first step.
    began: Instant,
    /// The time at which the goal was reached, or the plan was given up.
    ended: Instant,
}

impl Rehearsal {
    /// Carries out the plan once. The operator plans before each step, because a crash can change the plan. Crashed
    /// servers restart when the plan needs them, as long as there is a leader.
    ///
    /// The crashes happen between the first step and the end of the plan. Each of them hits another server, until all
    /// have crashed once.
    ///
    /// # Errors
    ///
    /// If there are too many servers.
    pub fn run(&self, seed: u64) -> Result<Rehearsed, SetupError> {
        self.run_with_leader(None, seed)
    }

    /// Like [`run`](Self::run), but `leader` starts the first election. The steps of a plan depend on the leader,
    /// because it leaves or restarts last.
    ///
    /// # Errors
    ///
    /// If there are too many servers.
    #[doc(hidden)]
    pub fn run_with_leader(&self, leader: Option<NodeId>, seed: u64) -> Result<Rehearsed, SetupError> {
        let names = Names::of(self);
        let leader = leader.filter(|id| self.members.is_voter(*id)).map(|id| names.inside(id));
        let inside = names.rename(self);
        let mut played = inside.play(&names, leader, seed, &[])?;
        if self.crashes > 0 {
            let crashes = inside.draw_crashes(seed, &names, &played);
            played = inside.play(&names, leader, seed, &crashes)?;
        }
        let mut rehearsed = played.rehearsed;
        rehearsed.steps.iter_mut().for_each(|taken| taken.step = names.step(taken.step));
        Ok(rehearsed)
    }

    /// Draws the crashes from the servers that run, for moments within a plan that was played without them.
    fn draw_crashes(&self, seed: u64, names: &Names, played: &Played) -> Vec<(Instant, NodeId)> {
        let mut dice = Dice::new(seed, CHOICES);
        let all = (1..=names.count() as u64).map(NodeId);
        let mut running: Vec<NodeId> = all.filter(|id| !self.down.contains(id)).collect();
        dice.shuffle(&mut running);
        let (from, to) = (played.began.as_micros(), played.ended.as_micros());
        let servers = running.into_iter().cycle().take(usize::try_from(self.crashes).unwrap_or(0));
        servers.map(|server| (Instant::from_micros(dice.between(from, to)), server)).collect()
    }

    fn play(
        &self,
        names: &Names,
        leader: Option<NodeId>,
        seed: u64,
        crashes: &[(Instant, NodeId)],
    ) -> Result<Played, SetupError> {
        let mut world = World::new(self.setup(names, seed))?;
        world.add_costs(COMMAND_BYTES, Duration::ZERO);
        let mut opening = Vec::from_iter(self.down.iter().map(|&server| Command::Crash { server }));
        opening.extend(leader.map(|server| Command::TimeOut { server }));
        let mut cluster = RehearsedCluster { driver: Driver::go_on(world, opening) };
        for &(at, server) in crashes {
            let at = at.max(cluster.driver.world().earliest_command());
            let _ = cluster.driver.schedule(at, Command::Crash { server });
        }
        let mut operator = Operator::new(self.goal.clone());
        let mut steps: Vec<Taken> = Vec::new();
        let (mut done, mut began, mut without_majority) = (false, None, Duration::ZERO);
        // The last time with a leader, and that of the last new step.
        let (mut led, mut moved) = (Instant::ZERO, Instant::ZERO);
        let mut status = cluster.driver.world().status();
        let ended = loop {
            let now = cluster.driver.world().now();
            match operator.next(now, &status) {
                Turn::Done => {
                    done = cluster.answers();
                    break now;
                }
                Turn::Take(step, commands) => {
                    if steps.last().is_none_or(|last| last.step != step) {
                        moved = now;
                        steps.push(Taken { step, took: Duration::ZERO, without_leader: Duration::ZERO });
                    }
                    began = began.or(Some(now));
                    commands.into_iter().for_each(|command| cluster.order(command));
                }
                Turn::Refused(_) => {
                    let crashed = crashes.iter().filter(|(at, server)| *at <= now && !status.reaches(*server));
                    crashed.for_each(|&(_, server)| cluster.order(Command::Restart { server }));
                }
                Turn::Wait => {}
            }
            led = if leads(&status) { now } else { led };
            if now.since(led) > PATIENCE || now.since(moved) > STEP_MAX || steps.len() >= STEPS_MAX {
                break now;
            }
            without_majority += if status.works_without(|_| false) { Duration::ZERO } else { LOOK };
            if let Some(last) = steps.last_mut() {
                last.took += LOOK;
                last.without_leader += if leads(&status) { Duration::ZERO } else { LOOK };
            }
            // Most of the time, the servers only exchange heartbeats.
            let mut changed = false;
            cluster.driver.run_until(now + LOOK, |record| {
                changed |= matches!(record.what, TraceEvent::Node { .. } | TraceEvent::Commanded(_));
            });
            if changed {
                status = cluster.driver.world().status();
            }
        };
        let broken = cluster.driver.world().violations().first().map(|violation| violation.rule);
        let rehearsed = Rehearsed { steps, done, without_majority, broken };
        Ok(Played { rehearsed, began: began.unwrap_or(ended), ended })
    }

    fn setup(&self, names: &Names, seed: u64) -> Setup {
        let servers = u32::try_from(names.count()).unwrap_or(u32::MAX);
        // More servers are refused anyway.
        let known = (1..=u64::from(servers.min(SERVERS_MAX))).map(NodeId);
        let initial = known.map(|server| {
            if !self.members.has(server) {
                let membership = Some(Membership::empty());
                return Initial { server, term: Term(0), vote: None, commit: LogIndex::ZERO, membership, log: vec![] };
            }
            let op = Op::Put { key: "x".to_string(), value: "0".to_string() };
            let log = vec![InitialEntry { term: Term(1), content: InitialContent::Op(op) }; COMMANDS];
            let (membership, commit) = (Some(self.members.clone()), LogIndex(COMMANDS as u64));
            Initial { server, term: Term(1), vote: None, commit, membership, log }
        });
        let raft = Settings { seed, max_append_entries: 1, ..Settings::default() };
        let link = LinkSettings { bytes_per_second: Some(GIGABIT), ..LinkSettings::default() };
        let (retries, request_timeout) = (Retries::Session, Duration::from_millis(500));
        Setup { seed, servers, raft, link, initial: initial.collect(), retries, request_timeout, ..Setup::default() }
    }
}
