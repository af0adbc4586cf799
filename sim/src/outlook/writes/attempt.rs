//! Tries writes in several copies of a world, because the result of one copy can be luck.

use alloc::rc::Rc;
use alloc::vec::Vec;

use raftarium_core::NodeId;

use super::copy::{Course, Reign, WorldCopy, Writes};
use super::weakness::{Weakness, causes, is_plain};
use crate::model::trace::RecordId;
use crate::timeline::Timeline;
use crate::world::World;

/// The number of events in a piece of work. With 51 servers, they take about a millisecond.
const PIECE: usize = 64;
/// The number of copies with elections. A fault that hurts only one of two possible leaders escapes once in 128 times.
const WITH_ELECTIONS: u32 = 8;
/// The number of copies without elections.
const STEADY: u32 = 3;
/// No further copy begins after this number of events, so large clusters get fewer.
const EVENTS_ENOUGH: u64 = 20_000;

/// The fate of writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Each write committed within [`PROMPT`](super::PROMPT), in each copy.
    GoesOn,
    /// Writes commit only slowly, by luck, or for a short time.
    Falters,
    /// No write committed within [`HORIZON`](super::HORIZON), in any copy.
    Stops,
    /// The world is a recording, or the copies took too much work.
    Unknown,
}

/// A question about writes, and the work on its answer.
#[derive(Clone, Debug)]
pub struct Attempt {
    world: Rc<World>,
    lost: Vec<NodeId>,
    writes: Writes,
    /// Whether the world has no faults. Finding that out takes a view of the whole cluster, so it is done once.
    pub(super) is_plain: bool,
    copy: Option<WorldCopy>,
    /// The common result of the finished copies, their number, and their events.
    outcome: Option<Outcome>,
    copies: u32,
    events: u64,
}

impl Attempt {
    /// Asks whether writes go on if the `lost` servers crash now.
    #[must_use]
    pub fn without(world: Rc<World>, lost: Vec<NodeId>) -> Self {
        let is_plain = is_plain(&world);
        let writes = if is_plain { Writes::One } else { Writes::Lasting };
        Self { world, lost, writes, is_plain, copy: None, outcome: None, copies: 0, events: 0 }
    }

    /// Asks whether `leader` can commit a write in its term, right after the event of `record`. `None` if it doesn't
    /// lead then.
    #[must_use]
    pub fn through(timeline: &Timeline, record: RecordId, leader: NodeId) -> Option<Self> {
        let mut found = None;
        timeline.replay_from(record, |world, _| {
            found = (world.record_count() > record.0).then(|| world.clone());
            found.is_none()
        });

        let world = Rc::new(found?);
        let reign = Reign::of(world.node(leader)?)?;
        Some(Self { writes: Writes::Through(reign), ..Self::without(world, Vec::new()) })
    }

    /// Does a small piece of the work. Returns the answer when it is known.
    pub fn advance(&mut self) -> Option<Outcome> {
        if self.world.is_recorded() {
            return Some(Outcome::Unknown);
        }
        let Some(copy) = &mut self.copy else {
            self.copy = Some(WorldCopy::new(&self.world, &self.lost, self.writes, self.copies));
            return None;
        };

        let latest = (0..PIECE).find_map(|_| copy.step())?;
        let wanted = match copy.course {
            Course::Hopeless => 1,
            _ if self.is_plain && latest == Outcome::GoesOn => 1,
            Course::Steady => STEADY,
            Course::Elections => WITH_ELECTIONS,
        };
        (self.copies, self.events) = (self.copies + 1, self.events + copy.events());
        self.copy = None;

        let agrees = self.outcome.is_none_or(|earlier| earlier == latest) || latest == Outcome::Unknown;
        let outcome = *self.outcome.insert(if agrees { latest } else { Outcome::Falters });
        let is_final = matches!(outcome, Outcome::Falters | Outcome::Unknown);
        (is_final || self.copies >= wanted || self.events > EVENTS_ENOUGH).then_some(outcome)
    }

    /// Does all the work.
    pub fn finish(&mut self) -> Outcome {
        loop {
            if let Some(outcome) = self.advance() {
                return outcome;
            }
        }
    }

    /// Returns the weaknesses that can explain a failure, the gravest first.
    #[must_use]
    pub fn causes(&self) -> Vec<Weakness> {
        causes(&self.world, &self.lost)
    }

    pub(super) fn lost(&self) -> &[NodeId] {
        &self.lost
    }

    /// Returns the same question about other servers.
    pub(super) fn again_without(&self, lost: Vec<NodeId>) -> Self {
        Self { world: Rc::clone(&self.world), lost, copy: None, outcome: None, copies: 0, events: 0, ..*self }
    }
}
