//! Lists the screens and the chapters of the tour in reading order.

use std::ops::Range;

use super::files::Plan;
use crate::picture::primer::Introduced;
use crate::state::learn::lesson::LessonState;

/// A beat of the tour, or a beat of one of its answers.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Screen {
    /// The key of its text.
    pub(crate) name: String,
    pub(super) beat: usize,
    pub(super) branch: Option<Branch>,
    pub(in crate::state) shows: Introduced,
}

/// A position within the consequences of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Branch {
    pub(super) answer: usize,
    pub(super) beat: usize,
}

/// A chapter, whose name opens its first screen.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Chapter {
    pub(crate) name: String,
    pub(crate) beats: Range<usize>,
}

pub(super) fn screens(lesson: &LessonState, plan: &Plan) -> Vec<Screen> {
    let mut screens = Vec::new();
    let mut shows = Introduced::default();

    for (beat, main) in lesson.scenes().iter().flat_map(|scene| &scene.path.beats).enumerate() {
        if let Some(concepts) = plan.pictures.get(&main.says) {
            shows = concepts.iter().copied().collect();
        }
        screens.push(Screen { name: main.says.clone(), beat, branch: None, shows });

        for (answer, choice) in main.question.iter().flat_map(|question| &question.choices).enumerate() {
            for (position, consequence) in choice.path.beats.iter().enumerate() {
                let branch = Some(Branch { answer, beat: position });
                screens.push(Screen { name: consequence.says.clone(), beat, branch, shows });
            }
        }
    }
    screens
}

pub(super) fn chapters(screens: &[Screen], plan: &Plan) -> Vec<Chapter> {
    let mut chapters: Vec<Chapter> = Vec::new();
    for Screen { name, beat, .. } in screens {
        let begun = plan.chapters.iter().find(|chapter| plan.current(chapter) == name);
        match (chapters.last_mut(), begun) {
            (Some(chapter), None) => chapter.beats.end = beat + 1,
            _ => chapters.push(Chapter { name: begun.unwrap_or(name).clone(), beats: *beat..beat + 1 }),
        }
    }
    chapters
}
