//! One direction of a link.

use core::num::NonZeroU64;
use core::time::Duration;

use raftarium_core::Instant;

use crate::model::link::{LinkSettings, Spread};
use crate::model::packet::{PacketClass, PacketClasses};
use crate::model::setup::{Setup, micros};
use crate::model::trace::LossReason;
use crate::world::packet::PacketContent;
use crate::world::stream::{Concern, Stream};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Link {
    pub(super) settings: LinkSettings,
    pub(super) cut: bool,
    /// The additional size of each command in a packet, in bytes.
    pub(super) command_bytes: u64,
    /// Whether packets stay at their current position on the link.
    pub(super) clogged: bool,
    /// The packet classes that the link drops.
    pub(super) filtered: PacketClasses,
    /// The packet classes that take longer, and their additional time.
    pub(super) delayed: PacketClasses,
    pub(super) delay: Duration,
    /// The random stream for latency and loss.
    stream: Stream,
    /// The random stream for duplicates and overtaking.
    disorder: Stream,
    /// The arrival time of the last packet. Later packets arrive after it, unless they overtake.
    last_arrival: Instant,
    /// The time at which the line has sent all waiting packets.
    free_at: Instant,
}

impl Link {
    pub(super) fn new(setup: &Setup, from: u64, to: u64) -> Self {
        Self {
            settings: setup.link,
            cut: false,
            command_bytes: 0,
            clogged: false,
            filtered: PacketClasses::default(),
            delayed: PacketClasses::default(),
            delay: Duration::ZERO,
            stream: Stream::new(setup.seed, Concern::Link, [from, to]),
            disorder: Stream::new(setup.seed, Concern::Disorder, [from, to]),
            last_arrival: Instant::ZERO,
            free_at: Instant::ZERO,
        }
    }

    /// Returns the arrival time of a packet that is sent now, and the reason if the packet is lost.
    pub(super) fn carry(&mut self, now: Instant, content: &PacketContent) -> (Instant, Option<LossReason>) {
        let LinkSettings { latency_min, latency_max, spread, loss_ppm, overtaking_ppm, .. } = self.settings;
        let latency = match spread {
            Spread::Even => self.stream.duration(latency_min, latency_max),
            Spread::LongTail => self.stream.duration_with_long_tail(latency_min, latency_max),
        };
        let chance = self.stream.happens(loss_ppm);
        let (leaves, full) = self.leaves(now, content);
        let overtakes = overtaking_ppm > 0 && self.disorder.happens(overtaking_ppm);
        let mut arrives = leaves + latency;
        if !overtakes {
            arrives = arrives.max(self.last_arrival + Duration::from_micros(1));
            self.last_arrival = arrives;
        }
        if !self.delayed.is_empty() && self.delayed.contains(content.class()) {
            arrives = arrives + self.delay;
        }
        let lost = if self.cut {
            Some(LossReason::Cut)
        } else if self.filtered.contains(content.class()) {
            Some(LossReason::Filtered)
        } else if full {
            Some(LossReason::QueueFull)
        } else {
            chance.then_some(LossReason::Chance)
        };
        (arrives, lost)
    }

    pub(super) fn draw_anew(&mut self, seed: u64) {
        self.stream.draw_anew(seed);
        self.disorder.draw_anew(seed);
    }

    /// Whether the last packet arrives twice.
    pub(super) fn doubles(&mut self) -> bool {
        self.settings.duplicate_ppm > 0 && self.disorder.happens(self.settings.duplicate_ppm)
    }

    /// Returns the arrival time of a released packet: `at`, or just after the last packet.
    pub(super) fn moves_on(&mut self, at: Instant) -> Instant {
        self.last_arrival = at.max(self.last_arrival + Duration::from_micros(1));
        self.last_arrival
    }

    pub(super) fn forbid(&mut self, classes: &[PacketClass]) {
        self.filtered = classes.iter().copied().collect();
    }

    /// Returns the time at which the line has sent the packet, and whether the queue is too full for it.
    fn leaves(&mut self, now: Instant, content: &PacketContent) -> (Instant, bool) {
        let Some(rate) = self.settings.bytes_per_second.map(NonZeroU64::get) else { return (now, false) };
        let bytes = content.bytes() + content.commands() * self.command_bytes;
        let waiting = u128::from(micros(self.free_at.since(now))) * u128::from(rate) / 1_000_000;
        let max = self.settings.queue_bytes_max;
        if max.is_some_and(|max| waiting > 0 && waiting + u128::from(bytes) > u128::from(max.get())) {
            return (now, true);
        }
        let takes = u128::from(bytes) * 1_000_000 / u128::from(rate);
        self.free_at = self.free_at.max(now) + Duration::from_micros(u64::try_from(takes).unwrap_or(u64::MAX));
        (self.free_at, false)
    }
}
