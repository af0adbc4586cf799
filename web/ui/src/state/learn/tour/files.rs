//! Puts the tour together from the texts of its files. Errors are sentences that name the file.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::rc::Rc;

use raftarium_sim::gallery::Lesson;
use raftarium_sim::scenario::Name;
use serde::Deserialize;

use super::{Contents, Guide, Language, TOUR, Tour, screens};
use crate::picture::primer::Concept;
use crate::progress::saved_place::Edition;
use crate::state::Wanted;
use crate::state::learn::lesson::LessonState;

/// The name of the file with the [`Plan`], without `.json`.
pub(crate) const PLAN: &str = "tour";
/// The name of the file with the runs.
pub(crate) const LESSON: &str = "lesson";

/// Everything that is the same in all languages, and has no place in the lesson format.
#[derive(Debug, PartialEq, Eq, Deserialize)]
pub(super) struct Plan {
    languages: Vec<String>,
    /// The screens that begin a chapter.
    pub(super) chapters: Vec<String>,
    /// The screens on which the reader draws a line, with the servers to cut off.
    pub(super) cuts: BTreeMap<String, Vec<Name>>,
    /// The screens at which the picture changes, with all that it shows from there on.
    pub(super) pictures: BTreeMap<String, Vec<Concept>>,
    /// The screens that begin with marked servers: a given group, and then perhaps a second group.
    #[serde(default)]
    pub(super) marks: BTreeMap<String, Vec<Name>>,
    /// The screens of 0.1.4, in the order in which its saved places count them.
    #[serde(default)]
    earlier: Vec<String>,
    /// The same for 0.1.5.
    #[serde(default)]
    third_edition: Vec<String>,
    /// The same for 0.1.6, the last release whose saved places count screens.
    #[serde(default)]
    fourth_edition: Vec<String>,
    /// The screens that are gone, each with the screen that its readers get instead.
    #[serde(default)]
    replaced: BTreeMap<String, String>,
}

impl Plan {
    fn read(text: &str) -> Result<Self, String> {
        let plan: Self = serde_json::from_str(text).map_err(|error| invalid(PLAN, &error))?;
        if plan.languages.is_empty() {
            return Err(invalid(PLAN, &"it lists no language"));
        }
        Ok(plan)
    }

    /// Returns the screen that had this number in an earlier edition.
    pub(super) fn screen_in(&self, edition: Edition, beat: usize) -> Option<&String> {
        match edition {
            Edition::First | Edition::Second => self.earlier.get(beat),
            Edition::Third => self.third_edition.get(beat),
            Edition::Fourth => self.fourth_edition.get(beat),
        }
    }

    /// Returns today's name of a screen.
    pub(super) fn current<'a>(&'a self, name: &'a str) -> &'a str {
        self.replaced.get(name).map_or(name, String::as_str)
    }
}

/// Returns the names of the language files that a plan lists.
pub(crate) fn languages_in(plan: &str) -> Result<Vec<String>, String> {
    Ok(Plan::read(plan)?.languages)
}

/// Returns the tour at the wanted screen. `languages` has the texts of the files from [`languages_in`], in order.
pub(crate) fn open(plan: &str, lesson: &str, languages: &[String], wanted: &Wanted) -> Result<LessonState, String> {
    let plan = Plan::read(plan)?;
    let files = plan.languages.iter().zip(languages);
    let languages = files.map(|(tag, text)| Language::read(tag, text).map_err(|error| invalid(tag, &error)));
    let mut languages: Vec<_> = languages.collect::<Result<_, _>>()?;
    if let Some((original, translations)) = languages.split_first_mut() {
        for translation in translations {
            translation.complete_from(original);
        }
    }

    let mut lesson = Lesson::read(lesson).map_err(|error| invalid(LESSON, &error))?;
    let path = lesson.path.take().filter(|path| !path.beats.is_empty());
    let path = path.ok_or_else(|| invalid(LESSON, &"it has no text"))?;
    let start = LessonState::new(lesson, path, None).at(wanted.beat);

    let screens = screens::screens(&start, &plan);
    let chapters = screens::chapters(&screens, &plan);
    let saved = plan.screen_in(wanted.edition, wanted.beat).cloned();
    let guide = Guide { contents: Rc::new(Contents { plan, screens, chapters, languages }), chosen: None };

    // A newcomer with a damaged link is better served by the start of the tour than by an error in the lab.
    let link = &wanted.in_tour;
    let linked = link.screen.clone().or(saved).and_then(|name| Tour { lesson: &start, guide: &guide }.at(&name));
    let tour = Tour { lesson: linked.as_ref().unwrap_or(&start), guide: &guide };
    Ok(tour.in_language(link.language.as_deref().unwrap_or_default()))
}

fn invalid(name: &str, reason: &dyn Display) -> String {
    format!("The tour cannot be shown, because {TOUR}/{name}.json is invalid: {reason}.")
}
