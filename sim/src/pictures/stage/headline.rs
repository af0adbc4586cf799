//! The large sentence of the stage, which follows every change of the view.

use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

use crate::story::repair::Repair;
use crate::story::{Line, Meter, Story};
use crate::world::view::View;

/// The sentence about the displayed moment.
#[derive(Clone, Debug)]
pub struct Headline {
    /// The sentence.
    pub line: Rc<Line>,
    /// The meter beside it in the lab.
    pub meter: Option<Rc<Meter>>,
    /// The repairs that the logs show, in the order of their followers.
    pub repairs: Rc<Vec<Repair>>,
    /// The number of words that have appeared in this run's headlines so far. A first sentence that stays counts once.
    pub words_shown: u64,
}

impl Headline {
    /// Returns the headline of `view`, which is the moment that `story` has followed.
    #[must_use]
    pub fn new(story: &Story, view: &View) -> Self {
        let line = story.headline(view);
        Self {
            words_shown: words(&line.text),
            meter: story.meter(view, &line).map(Rc::new),
            repairs: Rc::new(story.repairs(view)),
            line: Rc::new(line),
        }
    }

    /// Follows the story to the moment of `view`.
    pub fn update(&mut self, story: &Story, view: &View) {
        let line = story.headline(view);
        let meter = story.meter(view, &line);
        if meter.as_ref() != self.meter.as_deref() {
            self.meter = meter.map(Rc::new);
        }
        let repairs = story.repairs(view);
        if repairs != *self.repairs {
            self.repairs = Rc::new(repairs);
        }
        if line != *self.line {
            self.words_shown += words(&unread_part(&line, &self.line));
            self.line = Rc::new(line);
        }
    }
}

/// Returns the sentences of `line` that a reader of `before` has not read yet.
#[must_use]
pub fn new_part(line: &Line, before: &Line) -> String {
    if line.lead() != before.lead() {
        line.text.clone()
    } else if line.detail() != before.detail() {
        line.detail()
    } else {
        String::new()
    }
}

/// Like [`new_part`], but for the eyes: a second sentence that stays in its place needs no second reading.
#[must_use]
pub fn unread_part(line: &Line, before: &Line) -> String {
    if line.lead() != before.lead() && line.detail() == before.detail() { line.lead() } else { new_part(line, before) }
}

/// Counts the words of a text. Chinese and Japanese have no spaces, and about two characters in a word.
#[must_use]
pub fn words(text: &str) -> u64 {
    let characters = text.chars().filter(|letter| ('\u{3040}'..'\u{a000}').contains(letter)).count();
    (text.split_whitespace().count() + characters / 2) as u64
}
