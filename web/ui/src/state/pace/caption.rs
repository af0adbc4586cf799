//! Leaves time to read the caption of a lesson's beat.
//!
//! People read first, and look at the picture afterwards. The run therefore only creeps while they read, so that the
//! event of the beat is still going on when they look up. It never stands still, because a click needs a response.

use std::time::Duration;

use raftarium_sim::core::Instant;

use crate::state::headline::words;

/// The speed at which people read about a new subject: 180 words a minute.
const WORDS_PER_SECOND: f64 = 3.0;
/// The real seconds for a caption that has been read before. A quicker replay couldn't be followed.
const REREADING: f64 = 2.0;
/// The speed at the start of the reading, as a part of the even speed that would end the event with the reading.
const CREEP: f64 = 0.35;
/// The real seconds in which a beat shows the motion that the reader has not seen of the previous beat.
const CATCHING_UP: f64 = 0.6;

/// Returns the time that a reader needs for a text.
pub(crate) fn reading_time(text: &str) -> Duration {
    Duration::from_secs_f64(words(text) as f64 / WORDS_PER_SECOND)
}

/// The moments of a beat, in their order.
#[derive(Clone, Copy, Default)]
pub(in crate::state) struct Moments {
    /// How far the reader has watched the previous beat.
    pub(in crate::state) seen: Instant,
    pub(in crate::state) from: Instant,
    /// The last change of a server. Only heartbeats and answers follow.
    pub(in crate::state) climax: Instant,
    pub(in crate::state) until: Instant,
}

/// How far the visitor has read a caption. The default is a caption without an event, such as the goal of a task.
#[derive(Clone, Copy, Default)]
pub(crate) struct Caption {
    moments: Moments,
    /// The real seconds for the whole caption, and those that the visitor still needs.
    whole: f64,
    unread: f64,
}

impl Caption {
    pub(in crate::state) fn new(text: &str, moments: Moments) -> Self {
        let whole = reading_time(text).as_secs_f64();
        Self { moments, whole, unread: whole }
    }

    /// Returns the caption for a reader who watches its event again, from `now` on.
    pub(in crate::state) fn again(self, now: Instant) -> Self {
        let Moments { from, until, .. } = self.moments;
        let rest = until.since(now.max(from)).div_duration_f64(until.since(from).max(Duration::from_micros(1)));
        Self { whole: 0.0, unread: REREADING * rest, ..self }
    }

    pub(super) fn is_read(&self) -> bool {
        self.unread <= 0.0
    }

    /// Whether the event of the beat is still to come, or under way.
    pub(crate) fn awaits_event(&self, now: Instant) -> bool {
        now < self.moments.climax
    }

    /// Whether the beat has more to show.
    pub(super) fn goes_on(&self, now: Instant) -> bool {
        now < self.moments.until
    }

    /// Returns the simulated time for a frame of `real` seconds, in which the pace alone would advance by `step`.
    pub(super) fn adjust(&mut self, step: Duration, now: Instant, real: f64) -> Duration {
        let Moments { seen, from, climax, .. } = self.moments;
        if now < from {
            let hurried = from.since(seen).mul_f64((real / CATCHING_UP).min(1.0));
            return hurried.max(Duration::from_micros(1)).min(from.since(now));
        }

        let unread = self.unread;
        self.unread = (unread - real).max(0.0);
        if self.is_read() || now >= climax {
            return step;
        }

        let attention = if self.whole > 0.0 { (1.0 - unread / self.whole).max(CREEP) } else { 1.0 };
        let rest = climax.since(now).saturating_sub(Duration::from_micros(1));
        step.min(rest.mul_f64(attention * real / unread))
    }
}
