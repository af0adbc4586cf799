//! Late copies of messages, which arrive long after the original. Raft tolerates them (§5.1, §5.3): their terms and
//! their statements about the log either stay true or are recognizably outdated.

use core::time::Duration;

use raftarium_core::{Body, Instant, Message};

use super::Network;
use crate::model::packet::PacketId;
use crate::model::setup::{CERTAIN_PPM, Setup};
use crate::world::packet::{Packet, PacketContent};
use crate::world::queue::Queue;
use crate::world::stream::{Concern, Stream};

/// The shortest delay of a late copy.
const DELAY_MIN: Duration = Duration::from_millis(15);
/// The number of ranges for the delay. Each is twice as long as the one before, and the last ends at about a minute.
/// Shorter delays are more likely.
const DOUBLINGS: u64 = 12;
/// How much more often other messages are copied than appends and their answers. Appends are so frequent that copies of
/// other messages would otherwise be very rare.
const RARE_TIMES: u32 = 20;

/// The random choice of messages between servers that arrive a second time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Late {
    ppm: u32,
    chance: Stream,
}

impl Late {
    pub(super) fn new(setup: &Setup) -> Self {
        Self { ppm: setup.late_copies_ppm, chance: Stream::new(setup.seed, Concern::Late, [0, 0]) }
    }

    pub(super) fn draw_anew(&mut self, seed: u64) {
        self.chance.draw_anew(seed);
    }

    /// Returns the delay of a copy of the next message, or `None` if the message is not copied.
    pub(super) fn draw(&mut self, content: &PacketContent) -> Option<Duration> {
        if self.ppm == 0 {
            return None;
        }
        let often =
            matches!(content, PacketContent::Raft(Message { body: Body::AppendRequest(_) | Body::AppendReply(_), .. }));
        let ppm = if often { self.ppm } else { self.ppm.saturating_mul(RARE_TIMES).min(CERTAIN_PPM / 2) };
        if !self.chance.happens(ppm) {
            return None;
        }
        let doublings = self.chance.below(DOUBLINGS).min(self.chance.below(DOUBLINGS));
        let shortest = DELAY_MIN * (1 << doublings);
        Some(self.chance.duration(shortest, 2 * shortest))
    }
}

impl Network {
    /// Schedules a late copy of a packet that was just sent, with some probability. Returns the id of the copy. A
    /// packet on a cut link has no copy. Otherwise an isolated server could still depose leaders.
    pub(crate) fn copy_later(&mut self, queue: &mut Queue, now: Instant, id: PacketId) -> Option<PacketId> {
        let packet = self.packets.get(&id)?;
        let later = self.late.draw(&packet.content)?;
        let copy = Packet { arrives: now + later, lost: None, held: None, key: None, late: true, ..(**packet).clone() };
        if self.link(copy.from, copy.to).cut {
            return None;
        }
        Some(self.put(queue, copy))
    }
}
