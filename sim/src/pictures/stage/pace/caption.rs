//! Fits the event of a lesson's beat into the time that its caption takes to read.
//!
//! A beat plays from its first moment on, and has two speeds. All its waits together are short, and its messages
//! travel at the speed of "Auto". If the event would then end long after the caption has been read, all its messages
//! travel faster by the same factor. An event that would be over in a blink plays evenly slower instead. Both speeds are
//! fixed before the beat begins, so a replay looks the same.

use core::time::Duration;

use raftarium_core::Instant;

use super::reading::WORDS_PER_SECOND;
use super::{PacedCluster, Timers, Traffic};
use crate::pictures::stage::words;
use crate::timeline::Timeline;

/// The real seconds for which an event may outlast the reading of its caption.
const AFTER_READING: f64 = 1.0;
/// The real seconds for all waits of a beat, in which only timers and heartbeats move.
const WAITING: f64 = 1.3;
/// A long wait may pass this many times faster than in the lab. At a higher speed, the heartbeats would strobe.
const WAITING_HASTE_MAX: f64 = 2.0;
/// The real seconds for the quickest flight whose word the eye can still follow.
const FLIGHT_MIN: f64 = 0.5;
/// The real seconds that an event needs to be noticed by somebody who has begun to read.
const EVENT_MIN: f64 = 1.0;
/// A short event may play this many times slower. With a larger factor, its messages would creep.
const STRETCH_MAX: f64 = 4.0;
/// The number of moments at which the plan looks into a beat. Each of them costs a view of the cluster.
const SAMPLES: u32 = 100;

/// Returns the time that a reader needs for a text.
#[must_use]
pub fn reading_time(text: &str) -> Duration {
    Duration::from_secs_f64(words(text) as f64 / WORDS_PER_SECOND)
}

/// The pace of the event below a caption. The default is a caption without an event, such as the goal of a task.
#[derive(Clone, Copy, Debug, Default)]
pub struct Caption {
    /// The end of the event.
    pub(in crate::pictures::stage) until: Instant,
    /// The real seconds that the event should take at most.
    allowed: f64,
    /// The simulated seconds per real second while no news travels.
    pub(super) waiting_speed: f64,
    /// The factor by which messages travel faster than in the lab.
    haste: f64,
}

impl Caption {
    /// Plans the event that takes `timeline` from its current moment to `until`, and leaves the timeline there.
    pub fn new(text: &str, timeline: &mut Timeline, until: Instant) -> Self {
        let from = timeline.now();
        let slice = until.since(from) / SAMPLES;

        // Add up the simulated seconds of the waits, and the real seconds that the lab would need for the messages.
        let (mut waits, mut flights, mut with_messages) = (0.0, 0.0, 0);
        for sample in (0..SAMPLES).take_while(|_| !slice.is_zero()) {
            timeline.seek(from + slice * sample + slice / 2);
            let view = timeline.view();
            with_messages += u32::from(!view.packets.is_empty());
            match slowest_speed(PacedCluster { view: &view, timeline }) {
                Some(speed) => flights += slice.as_secs_f64() / speed,
                None => waits += slice.as_secs_f64(),
            }
        }
        timeline.seek(until);

        // The messages get the time that the waits leave.
        let timers = Timers::of(PacedCluster { view: &timeline.view(), timeline });
        let waiting_speed = (waits / WAITING).clamp(timers.calm(), timers.quick() * WAITING_HASTE_MAX);
        let allowed = reading_time(text).as_secs_f64() + AFTER_READING;
        let waiting = waits / waiting_speed;
        let haste = (flights / (allowed - waiting).max(FLIGHT_MIN)).max(1.0);

        // Without messages, a slower event would only stand still for longer.
        let stretch_max = if with_messages > SAMPLES / 2 { STRETCH_MAX } else { 1.0 };
        let stretch = (EVENT_MIN / (waiting + flights)).clamp(1.0, stretch_max);
        Self { until, allowed, waiting_speed: waiting_speed / stretch, haste: haste / stretch }
    }

    /// Whether the event of the beat is not over yet.
    #[must_use]
    pub fn awaits_event(&self, now: Instant) -> bool {
        now < self.until
    }

    /// Whether the event is over, or has had its time after these real seconds.
    pub(super) fn is_due(&self, now: Instant, watched: f64) -> bool {
        !self.awaits_event(now) || watched >= self.allowed
    }

    /// Returns the real seconds for the flight of one message at `now`.
    pub(super) fn flight(&self, traffic: Traffic, now: Instant) -> f64 {
        if self.awaits_event(now) { (traffic.flight() / self.haste).max(FLIGHT_MIN) } else { traffic.flight() }
    }
}

/// Returns the speed at which the lab shows the news that travels at this moment. `None` if there is none.
fn slowest_speed(moment: PacedCluster<'_>) -> Option<f64> {
    let speed = |traffic: Traffic| Some(moment.step_length(traffic)?.as_secs_f64() / traffic.flight());
    Traffic::ALL.into_iter().filter_map(speed).reduce(f64::min)
}
