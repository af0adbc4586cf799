//! The panel Clients: a bar for each request, from its sending to its answer.
//!
//! A dot in a bar is a moment at which the request can have taken effect, and a band below shows the value of each key that
//! follows from these moments. If no order explains an answer, its bar is red instead.
//!
//! Requests last milliseconds and are seconds apart, so the axis has no scale. It keeps the order of all calls, moments
//! and answers, and thus all overlaps, and gives each bar the width that its words need.
//!
//! A [`Tracker`] follows a world, and searches for an order once for each answer. Its [`Chart`] has the latest requests,
//! and draws as many of them as fit.

mod chart;
mod draw;
mod layout;
mod reason;
mod words;

use alloc::rc::Rc;
use alloc::vec::Vec;

use raftarium_core::Instant;

pub use self::chart::Chart;
pub use self::draw::Reveal;
use crate::checks::linear::{Finding, Linearization};
use crate::model::request::RequestStatus;
use crate::model::trace::TraceHash;
use crate::world::World;

/// The maximum number of bars. More don't fit on any screen.
const BARS_MAX: usize = 24;

/// Keeps the chart of a world up to date. The chart depends only on the world, and not on the way to it.
#[derive(Clone, Debug, Default)]
pub struct Tracker {
    last_change: TraceHash,
    last_answer: TraceHash,
    /// The searches since the last answer. A new request without an answer changes no order.
    searches: Vec<Linearization>,
    chart: Rc<Chart>,
}

impl Tracker {
    /// Returns the time of a wrong answer that the checks of the world may have missed. They ignore a read that is answered
    /// after its client has given up, so this searches only in a run with such an answer.
    pub fn unchecked_violation(&mut self, world: &World) -> Option<Instant> {
        if !world.checks.client_history().has_late_result() {
            return None;
        }

        self.follow(world);
        self.searches.iter().find_map(|search| {
            let Finding::Culprit { request, .. } = search.finding else { return None };
            let RequestStatus::Answered { at, .. } = world.clients.requests.get(request.0 as usize)?.status else {
                return None;
            };
            Some(at)
        })
    }

    /// Returns the chart of `world`. It is the same `Rc` as before unless a request has changed.
    pub fn follow(&mut self, world: &World) -> Rc<Chart> {
        let clients = &world.clients;
        if self.last_change == clients.last_change {
            return Rc::clone(&self.chart);
        }
        if self.last_answer != clients.last_answer || clients.last_answer == TraceHash::default() {
            self.searches.clear();
        }
        (self.last_change, self.last_answer) = (clients.last_change, clients.last_answer);

        // The keys of the latest requests, and those with a violation, however long ago.
        let history = world.checks.client_history();
        let latest = clients.requests.iter().rev().take(BARS_MAX).map(|request| request.op.key());
        let keys = Vec::from_iter(latest.chain(history.violated_keys()));

        self.searches.retain(|search| keys.contains(&search.key.as_str()));
        for key in keys {
            if !self.searches.iter().any(|search| search.key == key) {
                let position = self.searches.partition_point(|search| search.key.as_str() < key);
                self.searches.insert(position, Linearization::of(key, history, &clients.requests, &clients.spans));
            }
        }

        self.chart = Rc::new(Chart::new(&clients.requests, &clients.spans, &self.searches));
        Rc::clone(&self.chart)
    }
}
