//! The dare of a first visit: the client writes x=1 by itself, and the visitor tries to lose it.
//!
//! The write is an ordinary command, and the simulator derives the sentences from the run. So the page only remembers
//! that this run has a dare. That belongs to the [`Lab`](crate::state::Lab) of the run: a link or a new run has none, and
//! Back, Undo and a reload return to it.

#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::TraceHash;
use raftarium_sim::stage::dare::{self, Dare, Standing};
use serde::{Deserialize, Serialize};

use crate::facts::names;
use crate::state::news::{Sentence, Weight};
use crate::state::{News, Place, State};

/// The page's part in the dare.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Phase {
    /// The run has no dare.
    #[default]
    Off,
    /// The client will write when a leader stands, unless the visitor acts first.
    Waiting,
    /// The client has written.
    Written,
    /// The visitor has ended the dare after the write.
    Ended,
}

impl Phase {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    pub(super) fn is_off(&self) -> bool {
        *self == Self::Off
    }
}

/// The dare of a run.
#[derive(Clone, Default)]
pub(crate) struct Daring {
    pub(super) phase: Phase,
    /// The dare at the displayed moment, once the write is saved.
    shown: Option<Rc<Dare>>,
    /// The trace from which `shown` was derived.
    trace: TraceHash,
}

impl Daring {
    pub(super) fn at(phase: Phase) -> Self {
        Self { phase, ..Self::default() }
    }
}

impl State {
    /// Lets the client of this run write when its first leader stands.
    pub(crate) fn plan_dare(&mut self) {
        self.set_dare(Phase::Waiting);
    }

    /// Ends the dare, or cancels its write.
    pub(super) fn end_dare(&mut self) {
        if self.dare().is_some() {
            self.announce("The dare has ended.".to_owned());
        }
        self.set_dare(if matches!(self.dare_phase(), Phase::Off | Phase::Waiting) { Phase::Off } else { Phase::Ended });
    }

    /// Whether the run has a dare, also at the moments before its write is saved.
    pub(crate) fn has_dare(&self) -> bool {
        self.dare_phase() == Phase::Written
    }

    /// Returns the dare, if it takes the place of the headline. It does so only until the visitor acts, because the
    /// headline then has to tell what follows from the action.
    pub(crate) fn dare_in_headline(&self) -> Option<&Rc<Dare>> {
        self.dare().filter(|dare| dare.standing == Standing::Invited && self.run.other.is_none())
    }

    /// Returns the dare, if it takes the place of the welcome.
    pub(crate) fn dare_in_line(&self) -> Option<&Rc<Dare>> {
        self.dare().filter(|_| self.dare_in_headline().is_none())
    }

    /// Whether the run has no command except the write that the page has made by itself.
    pub(super) fn has_only_dare(&self) -> bool {
        matches!(self.dare_phase(), Phase::Written | Phase::Ended)
            && matches!(self.run.timeline.borrow().commands(), [only] if only.command == dare::write())
    }

    /// Makes the write when its time has come, and brings the sentences up to date.
    pub(crate) fn follow_dare(&mut self, before: &Self) {
        match self.dare_phase() {
            Phase::Waiting if self.has_acted() => self.set_dare(Phase::Off),
            Phase::Waiting if self.is_ready_for_write() => {
                self.set_dare(Phase::Written);
                self.dispatch_all(vec![dare::write()]);
            }
            Phase::Written => self.update_dare(before),
            Phase::Waiting | Phase::Off | Phase::Ended => {}
        }
    }

    fn dare(&self) -> Option<&Rc<Dare>> {
        self.place.lab()?.daring.shown.as_ref()
    }

    fn dare_phase(&self) -> Phase {
        self.place.lab().map_or(Phase::Off, |lab| lab.daring.phase)
    }

    fn set_dare(&mut self, phase: Phase) {
        if let Some(lab) = self.place.lab_mut() {
            lab.daring = Daring::at(phase);
        }
    }

    /// Whether the visitor has done something to the cluster, or has begun the course. Looking and pausing don't count.
    fn has_acted(&self) -> bool {
        !self.run.timeline.borrow().commands().is_empty()
            || self.run.chaos.is_some()
            || self.run.other.is_some()
            || !self.visitor.is_welcomed()
    }

    /// Whether the visitor watches a leader, and has read about its election. In the past, a write would start a branch.
    fn is_ready_for_write(&self) -> bool {
        matches!(&self.place, Place::Lab(lab) if !lab.shows_whiteboard)
            && self.playback.playing
            && self.playback.now == self.playback.end
            && names::leader(&self.run.view).is_some()
            && !self.playback.is_reading(&self.run)
    }

    fn update_dare(&mut self, before: &Self) {
        let trace = self.run.view.hash;
        let Some(lab) = self.place.lab_mut().filter(|lab| lab.daring.trace != trace) else { return };
        lab.daring.trace = trace;
        let dare = Dare::of(&self.run.timeline.borrow());
        if dare.as_ref() == lab.daring.shown.as_deref() {
            return;
        }

        lab.daring.shown = dare.map(Rc::new);
        self.panel_version = self.version;
        // Like the story, the dare is silent while the visitor goes back in time.
        if self.run.view.records > before.run.view.records {
            self.announce_dare(before);
        }
    }

    /// Adds the dare to the sentences that this action has for screen readers.
    fn announce_dare(&mut self, before: &Self) {
        let Some(dare) = self.dare().filter(|_| self.visitor.voice.says(Weight::Lead)) else { return };
        let mut text = format!("{} {}", dare.lead, dare.detail);
        if let Some(offer) = dare.offer.filter(|_| before.dare().is_none_or(|old| old.offer.is_none())) {
            text = format!("{text} {offer} The link is below the header.");
        }

        let mut told = if Rc::ptr_eq(&self.news, &before.news) { Vec::new() } else { self.news.told.clone() };
        told.push(Sentence::new(Weight::Lead, text));
        self.news = Rc::new(News { number: self.news.number + 1, told });
    }
}
