//! Lessons, scenarios, mistakes and saved runs, told in beats.
//!
//! [`Lesson::read`] reads any of these files and plays it. The result is plain data: texts, and a [`Run`] that every
//! frontend can replay. So frontends need not know the file formats.

mod beats;
mod error;
mod list;
mod mistake;
mod scenario;
mod scenes;

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::Instant;
use serde::Deserialize;
use serde::de::IgnoredAny;

pub use crate::files::scenario::markup;
pub use beats::{Beat, Choice, Path, Question};
pub use error::LessonError;
pub use list::{Gallery, GalleryMistake};
pub use scenes::Scene;

use crate::files::scenario::{Group, Scenario};
use crate::files::share::{ShareError, Shared, trace};
use crate::model::run::Run;
use crate::timeline::Timeline;

/// A story, with its run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// The type of the file.
    pub kind: LessonKind,
    /// The title.
    pub title: String,
    /// The source, such as a section or a chapter.
    pub source: String,
    /// A hint at the interesting part.
    pub look: String,
    /// The run.
    pub run: Run,
    /// The time to show first.
    pub at: Instant,
    /// The steps, ordered by time.
    pub steps: Vec<LessonStep>,
    /// The outcome. `None` for a plain run, which has no expectations.
    pub outcome: Option<Outcome>,
    /// For a mistake: the outcome of the same run with correct servers.
    pub kept: Option<Outcome>,
    /// The beats. `None` for a plain run.
    pub path: Option<Path>,
}

/// The type of file from which a lesson was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonKind {
    /// A [`Scenario`].
    Scenario,
    /// A scenario in the group [`Group::Mistakes`].
    Mistake,
    /// A lesson of the course, or an exercise: a scenario in the group [`Group::Course`] or [`Group::Exam`].
    Course,
    /// A run, or a trial.
    Run,
}

/// A step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct LessonStep {
    /// The time. `None` if the step was not reached.
    pub at: Option<Instant>,
    /// The explanation.
    pub says: String,
    /// The condition that the step waited for.
    pub waited: String,
    /// The commands.
    pub did: Vec<String>,
    /// The expectations in words, and whether they were met. `None` if that is not known.
    pub expected: Vec<(String, Option<bool>)>,
}

/// The outcome of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// Whether this is the expected outcome.
    pub expected: bool,
    /// The time of the outcome.
    pub at: Instant,
    /// The description.
    pub words: String,
}

/// The top-level fields that identify the type of a file.
#[derive(Deserialize)]
struct Top {
    steps: Option<IgnoredAny>,
    records: Option<IgnoredAny>,
}

impl Lesson {
    /// Reads and plays a scenario, a run, a trial or a trace.
    ///
    /// # Errors
    ///
    /// If the text is none of these, or cannot be played. The error has the line and the reason.
    pub fn read(text: &str) -> Result<Self, LessonError> {
        let top: Top = serde_json::from_str(text).map_err(|error| LessonError::Text(error.into()))?;
        if top.steps.is_some() {
            let scenario = Scenario::from_json(text).map_err(LessonError::Text)?;
            let is_mistake = scenario.group == Group::Mistakes;
            return if is_mistake { Self::of_mistake(&scenario) } else { Self::of_scenario(&scenario) };
        }
        if top.records.is_some() {
            return Self::of_run(trace::read(text)?);
        }
        Self::of_run(Shared::from_json(text)?)
    }

    fn of_run(shared: Shared) -> Result<Self, LessonError> {
        Timeline::replay(shared.run.clone()).map_err(LessonError::Run)?;
        Ok(Self {
            kind: LessonKind::Run,
            title: String::new(),
            source: String::new(),
            look: String::new(),
            at: shared.at.unwrap_or(Instant::ZERO),
            run: shared.run,
            steps: Vec::new(),
            outcome: None,
            kept: None,
            path: None,
        })
    }
}

impl From<ShareError> for LessonError {
    fn from(error: ShareError) -> Self {
        Self::Share(Box::new(error))
    }
}
