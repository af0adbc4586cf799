//! The tour: Raft in ten minutes, for a reader who has never heard of it.
//!
//! The tour is one lesson with several scenes, so [`LessonState`] plays it like any other lesson. Its file has keys in the
//! place of texts, and the view looks them up in a [`Language`]. All languages therefore play the same runs. The key of
//! a beat's text is also the name of its screen, so a link keeps its meaning when screens are added.

#[cfg(test)]
mod challenge_tests;
mod files;
mod language;
mod link;
mod progress;
mod screens;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, Timed};

use self::files::Plan;
pub(crate) use self::files::{LESSON, PLAN, languages_in, open};
pub(crate) use self::language::Language;
pub(crate) use self::link::TourLink;
use self::screens::Branch;
pub(crate) use self::screens::{Chapter, Screen};
use crate::picture::primer::Primer;
pub(crate) use crate::progress::TOUR;
use crate::state::Place;
use crate::state::learn::lesson::LessonState;
use crate::tasks::Task;

/// The contents of the tour's files. Each list has at least one item.
#[derive(Debug, PartialEq, Eq)]
struct Contents {
    plan: Plan,
    screens: Vec<Screen>,
    chapters: Vec<Chapter>,
    languages: Vec<Language>,
}

/// The data that makes a lesson the tour.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Guide {
    contents: Rc<Contents>,
    /// The index of the language that the reader or the link has chosen.
    chosen: Option<usize>,
}

/// The tour at one of its screens.
#[derive(Clone, Copy)]
pub(crate) struct Tour<'a> {
    pub(crate) lesson: &'a LessonState,
    guide: &'a Guide,
}

impl LessonState {
    pub(crate) fn tour(&self) -> Option<Tour<'_>> {
        Some(Tour { lesson: self, guide: self.guide.as_ref()? })
    }
}

impl Place {
    pub(crate) fn tour(&self) -> Option<Tour<'_>> {
        self.lesson()?.tour()
    }
}

impl<'a> Tour<'a> {
    pub(crate) fn languages(self) -> &'a [Language] {
        &self.guide.contents.languages
    }

    pub(crate) fn language(self) -> &'a Language {
        &self.languages()[self.guide.chosen.unwrap_or(0)]
    }

    /// Returns the language to offer to a browser with these preferences. A reader who has chosen gets no offer.
    pub(crate) fn offer(self, preferences: &[String]) -> Option<&'a Language> {
        if self.guide.chosen.is_some() {
            return None;
        }
        let best = preferences.iter().find_map(|tag| self.languages().iter().find(|language| language.suits(tag)));
        best.filter(|best| best.tag != self.language().tag)
    }

    pub(crate) fn chapters(self) -> &'a [Chapter] {
        &self.guide.contents.chapters
    }

    pub(crate) fn screen(self) -> &'a Screen {
        let branch = self.lesson.answer().map(|(answer, beat)| Branch { answer, beat });
        let mut screens = self.guide.contents.screens.iter();
        let shown = screens.find(|screen| screen.beat == self.lesson.beat && screen.branch == branch);
        shown.expect("each beat of the tour is a screen")
    }

    /// Whether a server breaks a rule on this screen, to show why Raft has that rule.
    pub(crate) fn breaks_a_rule(self) -> bool {
        let is_mistake = |timed: &Timed| matches!(timed.command, Command::MakeMistakes { .. });
        self.lesson.run_of_beat().is_some_and(|shared| shared.run.commands.iter().any(is_mistake))
    }

    /// Returns the reader's progress, if the screen is a challenge.
    pub(crate) const fn challenge(self) -> Option<Task> {
        self.lesson.challenge
    }

    pub(super) fn first_marks(self) -> Vec<NodeId> {
        self.guide.contents.plan.marks.get(&self.screen().name).into_iter().flatten().map(|name| name.0).collect()
    }

    fn screen_named(self, name: &str) -> Option<&'a Screen> {
        let Contents { plan, screens, .. } = &*self.guide.contents;
        screens.iter().find(|screen| screen.name == plan.current(name))
    }

    /// Returns the tour at the screen with this name, if there is such a screen.
    pub(crate) fn at(self, name: &str) -> Option<LessonState> {
        let screen = self.screen_named(name)?;
        let asking = self.lesson.at(screen.beat);
        Some(match screen.branch {
            Some(branch) => asking.in_answer(branch.answer, branch.beat),
            None => asking,
        })
    }

    /// Returns the same screen in the language that suits `tag`, or else in the first language.
    pub(crate) fn in_language(self, tag: &str) -> LessonState {
        let exact = self.languages().iter().position(|language| language.tag.eq_ignore_ascii_case(tag));
        let chosen = exact.or_else(|| self.languages().iter().position(|language| language.suits(tag)));

        let mut lesson = self.lesson.clone();
        lesson.guide = Some(Guide { chosen, ..self.guide.clone() });
        lesson
    }

    /// Describes the picture of this screen.
    pub(crate) fn primer(self) -> Primer {
        Primer { introduced: self.screen().shows, words: self.language().picture.clone(), cut: self.cut() }
    }

    /// Returns the servers that the reader cuts off to make the move of this screen.
    fn cut(self) -> Option<Vec<NodeId>> {
        let group = self.guide.contents.plan.cuts.get(&self.screen().name)?;
        Some(group.iter().map(|name| name.0).collect())
    }

    /// Whether a drawn line that leaves these groups is the line that the screen asks for.
    pub(crate) fn asks_for_cut(self, groups: &[Vec<NodeId>]) -> bool {
        self.cut().is_some_and(|group| groups.len() == 2 && groups.contains(&group))
    }

    pub(in crate::state) fn link_to_start(self) -> TourLink {
        TourLink { screen: None, ..self.link() }
    }

    pub(in crate::state) fn link(self) -> TourLink {
        TourLink {
            screen: (!self.lesson.begins()).then(|| self.screen().name.clone()),
            language: self.guide.chosen.map(|_| self.language().tag.clone()),
        }
    }
}
