//! Makes the write of the [dare](crate::state::dare), and keeps the dare's sentences up to date.

#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::stage::dare::{self, Dare, Standing};

use crate::facts::names;
use crate::state::dare::{Daring, Phase};
use crate::state::news::{Sentence, Weight};
use crate::state::{News, Place, State};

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
    pub(in crate::state) fn has_only_dare(&self) -> bool {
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
