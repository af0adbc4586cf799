//! Records how far the reader of the tour has come.

use super::{Chapter, Tour};
use crate::browser::storage;
use crate::progress::saved_place::SavedPlace;
use crate::progress::{Progress, TOUR};
use crate::state::Wanted;

/// The key of the screen that this tab shows under the address of the tour's beginning. `static/tour-opening.js` reads it too.
const UNADDRESSED: &str = "raftarium-tour-screen";

impl Tour<'_> {
    /// Records the displayed screen. A chapter is finished at its last screen, and the tour with all of its chapters.
    pub(in crate::state) fn note_in(self, progress: &mut Progress) {
        // Until 0.1.6, only the place was saved, so it stands for all chapters before it.
        let passed = self.counted_beat(progress).map_or(0, |beat| beat + 1);
        let is_finished = |chapter: &&Chapter| chapter.beats.end <= passed || chapter.beats.end == self.lesson.beat + 1;
        for chapter in self.chapters().iter().filter(is_finished) {
            progress.finished_chapter(&chapter.name);
        }
        if self.chapters().iter().all(|chapter| progress.has_chapter(&chapter.name)) {
            progress.finished_tour();
        }

        // The last screen is no place for the next visit, and it has no address. Only this tab remembers it for a reload.
        let name = self.screen().name.clone();
        if self.lesson.ends() {
            storage::set_for_tab(UNADDRESSED, &name);
            progress.toured(None);
        } else {
            storage::remove_from_tab(UNADDRESSED);
            progress.toured(Some(SavedPlace::Screen { name, language: self.link().language }));
        }
    }

    /// Returns today's beat for a saved place that counts the screens of an earlier tour.
    fn counted_beat(self, progress: &Progress) -> Option<usize> {
        let Some(SavedPlace::Beat { file, beat, edition }) = &progress.place else { return None };
        let name = self.guide.contents.plan.screen_in(*edition, *beat).filter(|_| file == TOUR)?;
        Some(self.screen_named(name)?.beat)
    }
}

impl Wanted {
    /// Lets a request for the tour's beginning return to the screen that this tab has shown under that address.
    pub(in crate::state) fn resume_tour(&mut self) {
        if self.is_tour() && self.in_tour.screen.is_none() {
            self.in_tour.screen = storage::of_tab(UNADDRESSED);
        }
    }
}
