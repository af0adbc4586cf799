//! The work of the operator over time, in one branch.
//!
//! Each moment shows the plan and the results that it had. A saved stop has only the [`Occasion`]s: the operator is
//! deterministic, so it reaches the same states when it sees the same moments again.

use std::rc::Rc;

use raftarium_sim::Timeline;
use raftarium_sim::core::Instant;
use serde::{Deserialize, Serialize};

use super::{Operating, Order};
use crate::state::LiveRun;

/// A moment at which the work of the operator has changed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Occasion {
    pub(crate) at: Instant,
    /// The time of the operator's last command on this occasion, or else `at`.
    until: Instant,
    /// `None` if the operator has looked at the cluster by itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    order: Option<Order>,
}

/// The occasions, oldest first, each with the state of the work after it.
#[derive(Clone, Default)]
pub(crate) struct Journal(Vec<(Occasion, Rc<Operating>)>);

impl Journal {
    pub(super) fn at(&self, now: Instant) -> Rc<Operating> {
        let past = self.0.iter().rfind(|(occasion, _)| occasion.until <= now);
        past.map(|(_, operating)| Rc::clone(operating)).unwrap_or_default()
    }

    /// Returns the work at the end of the known run, from which the operator goes on.
    pub(in crate::state) fn latest(&self) -> Rc<Operating> {
        self.0.last().map(|(_, operating)| Rc::clone(operating)).unwrap_or_default()
    }

    pub(in crate::state) fn occasions(&self) -> Vec<Occasion> {
        self.0.iter().map(|(occasion, _)| occasion.clone()).collect()
    }

    /// Whether the command at this time is a step of a plan.
    pub(in crate::state) fn has_step_at(&self, at: Instant) -> bool {
        self.0.iter().any(|(occasion, _)| occasion.at < at && at <= occasion.until)
    }

    /// Notes the work after a look at the time `at`, whose commands have lasted `until` then.
    pub(in crate::state) fn note_look(&mut self, at: Instant, until: Instant, operating: Operating) {
        let Some((_, latest)) = self.0.last_mut() else { return };
        let has_taken_step = latest.progress.is_running() && until > at;

        // Most looks only renew what the operator remembers about the cluster. They would fill the journal.
        if has_taken_step || (&latest.taken, &latest.progress) != (&operating.taken, &operating.progress) {
            self.0.push((Occasion { at, until, order: None }, Rc::new(operating)));
        } else {
            *latest = Rc::new(operating);
        }
    }

    /// Adds an occasion at the current moment of `timeline`, which already has the operator's commands.
    pub(in crate::state) fn repeat(&mut self, occasion: &Occasion, timeline: &Timeline) {
        let mut operating = Operating::clone(&self.latest());
        match &occasion.order {
            Some(order) => operating.obey(order.clone(), timeline),
            None => _ = operating.look(timeline),
        }
        self.0.push((occasion.clone(), Rc::new(operating)));
    }
}

impl LiveRun {
    /// Gives the operator an order at the end of the known run.
    pub(in crate::state) fn give_order(&mut self, at: Instant, order: Order) {
        let occasion = Occasion { at, until: at, order: Some(order) };
        Rc::make_mut(&mut self.journal).repeat(&occasion, &self.timeline.borrow());
    }

    /// Forgets the operator's work in a future that the run has left.
    pub(in crate::state) fn forget_work_after(&mut self, now: Instant) {
        if self.journal.0.last().is_some_and(|(occasion, _)| occasion.until > now) {
            Rc::make_mut(&mut self.journal).0.retain(|(occasion, _)| occasion.until <= now);
        }
    }
}
