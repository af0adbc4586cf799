//! A copy of a world in which a client writes.
//!
//! The client knows the leader, and repeats its write at each new one. So a failure is never the fault of the client.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::quorum::VoteResult;
use raftarium_core::{Event, Instant, Node, NodeId, Settings, Term, random};

use super::attempt::Outcome;
use crate::model::address::ClientId;
use crate::model::command::Command;
use crate::model::op::Op;
use crate::model::request::{Answer, RequestId, Retries};
use crate::model::trace::TraceEvent;
use crate::world::World;
use crate::world::server::Server;

/// Writes go on if each of them commits within this time. It allows for many split votes at the usual timeouts.
pub const PROMPT: Duration = Duration::from_secs(4);
/// Writes have stopped if none commits within this time.
pub const HORIZON: Duration = Duration::from_secs(10);
/// The interval between two looks at the leader.
const LOOK: Duration = Duration::from_millis(20);
/// The client repeats a write after this time. It also waits this long between two writes.
const REPEAT: Duration = Duration::from_millis(400);
/// A copy with more events has no result. The elections of 51 servers need about a third of them in [`PROMPT`].
const EVENTS_MAX: u64 = 60_000;
/// The number of writes that show a lasting success, and the number that wait for a planned crash.
const LASTING: u32 = 3;
const BEFORE_CRASH: u32 = 25;
const CLIENT: ClientId = ClientId(1);

/// The writes to try. While a crash is planned, they go on until it happens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Writes {
    /// One write, at any leader.
    One,
    /// Several writes, because the first one can reveal a fault: a server with a full disk runs until then.
    Lasting,
    /// One write that this leader commits in its term.
    Through(Reign),
}

/// A leader in one term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Reign {
    leader: NodeId,
    term: Term,
}

impl Reign {
    /// Returns the reign of a node. `None` if it doesn't lead.
    pub(super) fn of(node: &Node) -> Option<Self> {
        node.is_leader().then(|| Self { leader: node.id(), term: node.hard_state().term })
    }
}

/// The reason why a result needs more or fewer copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Course {
    /// No server can reach a majority, with any random numbers.
    Hopeless,
    /// The copy had no election.
    Steady,
    /// The copy had an election, which another server could have won.
    Elections,
}

#[derive(Clone, Debug)]
pub(super) struct WorldCopy {
    world: World,
    writes: Writes,
    /// The number of steps of the original.
    first_step: u64,
    next_look: Instant,
    /// The current write: the time of its beginning, and its first request.
    begins: Instant,
    first_request: RequestId,
    /// The last receiver of the current write, and the time of the next repetition.
    asked: Option<Reign>,
    repeats: Instant,
    committed: u32,
    pub(super) course: Course,
}

impl WorldCopy {
    /// Copies a world, and crashes the `lost` servers. Copy number 0 keeps the random numbers of the run.
    pub(super) fn new(original: &World, lost: &[NodeId], writes: Writes, number: u32) -> Self {
        let now = original.now();
        let mut copy = Self {
            world: original.clone(),
            writes,
            first_step: original.steps(),
            next_look: now,
            begins: now,
            first_request: next_request(original),
            asked: None,
            repeats: now + REPEAT,
            committed: 0,
            course: Course::Steady,
        };

        copy.world.stop_checking();
        lost.iter().for_each(|&server| copy.execute(&Command::Crash { server }));
        (1..=original.setup().clients).for_each(|client| copy.execute(&Command::GiveUp { client: ClientId(client) }));
        copy.execute(&Command::SetRetries { client: CLIENT, retries: Retries::Never });
        if number > 0 {
            copy.draw_anew(number);
        }
        copy
    }

    fn draw_anew(&mut self, number: u32) {
        self.world.draw_anew(random::draw(&[self.world.setup().seed, number.into()]));

        // A running election timer is drawn again only if its range changes.
        let configure = |server: &Server| {
            let settings = server.config.settings().clone();
            let election_timeout_max = settings.election_timeout_max + Duration::from_micros(1);
            Command::Configure { server: server.id, settings: Box::new(Settings { election_timeout_max, ..settings }) }
        };
        let commands = Vec::from_iter(self.world.servers().iter().map(configure));
        commands.iter().for_each(|command| self.execute(command));
    }

    fn execute(&mut self, command: &Command) {
        self.world.execute(self.world.now(), command);
    }

    /// Returns the number of events so far.
    pub(super) const fn events(&self) -> u64 {
        self.world.steps() - self.first_step
    }

    /// Carries out one event, or one look at the leader. Returns the result as soon as it is known.
    pub(super) fn step(&mut self) -> Option<Outcome> {
        if self.events() > EVENTS_MAX {
            return Some(if self.waited() > PROMPT { Outcome::Falters } else { Outcome::Unknown });
        }
        if self.world.next_event_at().is_none_or(|at| at >= self.next_look) {
            self.world.rest_until(self.next_look);
            self.next_look = self.next_look + LOOK;
            return self.look();
        }

        self.world.step();
        let mut has_committed = false;
        self.world.show_records(|record| match &record.what {
            TraceEvent::Answered { request, answer: Answer::Committed { .. }, .. } => {
                has_committed |= *request >= self.first_request;
            }
            TraceEvent::Node { event: Event::BecameLeader { .. }, .. } => self.course = Course::Elections,
            _ => {}
        });
        if has_committed { self.count_write() } else { None }
    }

    fn waited(&self) -> Duration {
        self.world.now().since(self.begins)
    }

    /// Ends the current write, and plans the next one if it is needed.
    fn count_write(&mut self) -> Option<Outcome> {
        if self.waited() > PROMPT {
            return Some(Outcome::Falters);
        }

        self.committed += 1;
        let will_crash = self.world.servers().iter().any(|server| server.fuse.is_some() && !server.paused);
        let wanted = match self.writes {
            _ if will_crash => BEFORE_CRASH,
            Writes::Lasting => LASTING,
            Writes::One | Writes::Through(_) => 1,
        };
        if self.committed >= wanted {
            return Some(Outcome::GoesOn);
        }

        (self.begins, self.first_request, self.asked) = (self.world.now() + REPEAT, next_request(&self.world), None);
        None
    }

    /// Gives up, or sends the write if it is due.
    fn look(&mut self) -> Option<Outcome> {
        let now = self.world.now();
        if now < self.begins {
            return None;
        }

        let failure = Some(if self.committed == 0 { Outcome::Stops } else { Outcome::Falters });
        let reign = self.receiver();
        if self.waited() > HORIZON || matches!(self.writes, Writes::Through(_)) && reign.is_none() {
            return failure;
        }

        let is_due = now >= self.repeats;
        if is_due && self.is_hopeless() {
            self.course = Course::Hopeless;
            return failure;
        }
        if is_due || reign != self.asked {
            (self.asked, self.repeats) = (reign, now + REPEAT);
            reign.into_iter().for_each(|reign| self.ask(reign.leader));
        }
        None
    }

    /// Returns the leader that gets the write.
    fn receiver(&self) -> Option<Reign> {
        let mut reigns = self.active().filter_map(Reign::of);
        match self.writes {
            Writes::Through(wanted) => reigns.find(|reign| *reign == wanted),
            Writes::One | Writes::Lasting => reigns.max_by_key(|reign| reign.term),
        }
    }

    fn ask(&mut self, leader: NodeId) {
        let op = Op::Put { key: "tried".into(), value: "1".into() };
        self.execute(&Command::GiveUp { client: CLIENT });
        self.execute(&Command::Request { client: CLIENT, server: Some(leader), op });
    }

    fn active(&self) -> impl Iterator<Item = &Node> {
        self.world.servers().iter().filter(|server| !server.paused).filter_map(Server::node)
    }

    /// Whether no server can exchange messages with a majority. Only a command could change that.
    fn is_hopeless(&self) -> bool {
        let active = Vec::from_iter(self.active().map(Node::id));
        let cuts = self.world.cuts();
        let is_open = |from, to| cuts.binary_search_by_key(&(from, to), |cut| (cut.from, cut.to)).is_err();

        let has_hope = |node: &Node| {
            let answers = |id| Some(active.contains(&id) && is_open(node.id(), id) && is_open(id, node.id()));
            let may_write = !matches!(self.writes, Writes::Through(reign) if reign.leader != node.id());
            let needs_majority = node.config().settings().mistakes.is_empty();
            may_write && (!needs_majority || node.membership().vote_result(answers) == VoteResult::Won)
        };
        !self.active().any(has_hope)
    }
}

fn next_request(world: &World) -> RequestId {
    RequestId(u32::try_from(world.requests().len()).unwrap_or(u32::MAX))
}
