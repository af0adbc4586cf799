//! Leaves time to read the headline.
//!
//! The headline always tells the displayed moment, so it can only stay if the run waits for the reader. A copy of the
//! run finds the moment of the next headline, and the simulated time until then is spread over the reading time. The
//! picture therefore slows down evenly, instead of stopping just before the next event.

use core::time::Duration;

use raftarium_core::Instant;

use super::Cluster;
use crate::pictures::stage::{Headline, words};

/// The speed of a reader who also watches the picture: 240 words a minute.
pub const WORDS_PER_SECOND: f64 = 4.0;

/// How far the visitor has read the headline of one cluster.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Reading {
    /// The value of [`Headline::words_shown`] that `unread` includes.
    words_seen: u64,
    /// The real seconds that the visitor still needs.
    unread: f64,
    /// The version of the run for which `next` is known.
    version: u64,
    /// The moment of the next headline, if the run could get there before this headline is read.
    next: Option<Instant>,
}

/// A frame, as far as the reader is concerned.
#[derive(Clone, Copy)]
pub(super) struct Glance {
    pub(super) now: Instant,
    /// The length of the frame, in real seconds.
    pub(super) real: f64,
    /// The highest speed of "Auto", in simulated seconds per real second.
    pub(super) quick: f64,
    /// The version of the run, which changes with each command.
    pub(super) version: u64,
    /// The time of the next random or repeated fault. The run doesn't contain it yet.
    pub(super) next_fault: Option<Instant>,
}

impl Reading {
    /// Whether the visitor needs no more time. Before the first frame, nobody has begun to read.
    pub(super) fn is_done(&self, headline: &Headline) -> bool {
        self.words_seen == 0 || self.unread <= 0.0 && self.words_seen == headline.words_shown
    }

    /// Returns the most simulated time that a frame may take. `None` if there is no limit.
    pub(super) fn limit(&mut self, cluster: Cluster<'_>, frame: Glance) -> Option<Duration> {
        let new_words = cluster.headline.words_shown.abs_diff(self.words_seen);
        let whole = words(&cluster.headline.line.text) as f64 / WORDS_PER_SECOND;
        self.unread = (self.unread + new_words as f64 / WORDS_PER_SECOND).min(whole);
        self.words_seen = cluster.headline.words_shown;

        let is_outdated = new_words > 0 || self.version != frame.version || self.next.is_some_and(|at| at <= frame.now);
        if is_outdated {
            // Each frame rounds its step up, so the search goes a little further than the speed alone would.
            let reach = Duration::from_secs_f64(frame.quick * self.unread * 1.1);
            let story = cluster.story.filter(|_| self.unread > 0.0);
            self.next = story.and_then(|story| story.next_headline(cluster.timeline, frame.now + reach));
            self.version = frame.version;
        }

        let unread = self.unread;
        self.unread = (unread - frame.real).max(0.0);
        let rest = self.next.into_iter().chain(frame.next_fault).min()?.since(frame.now);
        if self.unread <= 0.0 {
            // Stop at the next headline, or a quick frame could skip it.
            return Some(rest);
        }
        Some(rest.saturating_sub(Duration::from_micros(1)).mul_f64(frame.real / unread))
    }
}
