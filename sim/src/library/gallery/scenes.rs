//! Scenes: the parts of a lesson that each have their own run.
//!
//! An answer can already play steps in another world. A file therefore writes its further scenes as the answers to a
//! reserved question, and every program that plays and checks answers also handles scenes. This module turns these
//! answers back into a sequence.

use alloc::string::String;
use alloc::vec::Vec;

use super::Path;
use crate::files::scenario::{Answer, Ask, Scenario, Step};

/// The question whose answers continue the lesson.
const THEN: &str = "@then";
/// The question whose answers are optional.
const DEEPER: &str = "@deeper";

/// Consecutive beats in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// The topic. It is empty for the main steps of the file.
    pub title: String,
    /// The number of beats in all earlier scenes.
    pub first: usize,
    /// Whether the scene belongs to "Go deeper". The lesson is finished before these scenes.
    pub is_deeper: bool,
    /// The run and the beats.
    pub path: Path,
}

fn lists_scenes(question: &str) -> bool {
    question == THEN || question == DEEPER
}

impl Path {
    /// Divides a lesson into its scenes. The first scene always exists, and has the main steps.
    #[must_use]
    pub fn into_scenes(mut self) -> Vec<Scene> {
        let mut lists = Vec::new();
        self.beats.retain_mut(|beat| {
            let Some(list) = beat.question.take_if(|question| lists_scenes(&question.text)) else { return true };
            lists.push(list);
            !beat.says.is_empty()
        });

        let mut first = self.beats.len();
        let mut scenes = alloc::vec![Scene { title: String::new(), first: 0, is_deeper: false, path: self }];
        for list in lists {
            for choice in list.choices.into_iter().filter(|choice| !choice.path.beats.is_empty()) {
                let count = choice.path.beats.len();
                scenes.push(Scene { title: choice.text, first, is_deeper: list.text == DEEPER, path: choice.path });
                first += count;
            }
        }
        scenes
    }
}

impl Step {
    /// Whether the beat of this step only repeats the tour. Like the marks of the first edition, this mark is a word in
    /// the step's name, so that every release can read the file.
    #[doc(hidden)]
    #[must_use]
    pub fn is_recap(&self) -> bool {
        self.name.as_deref().is_some_and(|name| name.split(' ').any(|word| word == "recap"))
    }
}

#[doc(hidden)]
impl Scenario {
    /// Returns the scenes that follow the main steps.
    pub fn further_scenes(&self) -> impl Iterator<Item = &Answer> {
        let asks = self.steps.iter().filter_map(|step| step.ask.as_ref());
        asks.filter(|ask| lists_scenes(&ask.question)).flat_map(|ask| &ask.answers)
    }

    /// Returns the step that begins each beat of a lesson, through all scenes.
    #[must_use]
    pub fn steps_of_beats(&self) -> Vec<&Step> {
        let mut found = Vec::new();
        for steps in core::iter::once(&self.steps).chain(self.further_scenes().map(|scene| &scene.steps)) {
            // A question without a text joins the previous beat, unless that beat has a question already.
            let mut can_join = false;
            for step in steps {
                let asks = step.ask.as_ref().is_some_and(|Ask { question, .. }| !lists_scenes(question));
                if step.say.is_some() || asks && !can_join {
                    found.push(step);
                }
                can_join = !asks && (can_join || step.say.is_some());
            }
        }
        found
    }
}
