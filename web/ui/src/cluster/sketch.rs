//! A list of figures with their motions, in the order in which `static/easel.js` reads it.

use crate::widgets::geometry::{Point, Size};

/// The place and the motion of a figure.
#[derive(Clone, Copy)]
pub(crate) struct Pose {
    pub(crate) place: Point,
    /// The place at the end of the motion. An arc has shrunk to nothing by then.
    pub(crate) goal: Point,
    /// The part of the motion that passes in a millisecond of real time.
    pub(crate) rate: f64,
    pub(crate) scale: f64,
    pub(crate) turn: f64,
    pub(crate) opacity: f64,
}

impl Pose {
    pub(crate) const fn at(place: Point) -> Self {
        Self { place, goal: place, rate: 0.0, scale: 1.0, turn: 0.0, opacity: 1.0 }
    }
}

/// The colour of parts that aren't drawn.
pub(crate) const CLEAR: &str = "transparent";

pub(crate) struct Sketch {
    pub(crate) numbers: Vec<f64>,
    /// Colours, paths and texts. The numbers have their indexes.
    pub(crate) words: Vec<String>,
}

impl Sketch {
    /// Returns an empty sketch. `sharp` is the number of the screen's pixels per pixel of the page.
    pub(crate) fn new(size: Size, sharp: f64) -> Self {
        Self { numbers: vec![sharp, (size.width * sharp).floor(), (size.height * sharp).floor()], words: Vec::new() }
    }

    pub(crate) fn shape(&mut self, pose: &Pose, path: &str, fill: &str, edge: &str, width: f64) {
        self.add(pose, [fill, edge, "path", path], [width, 0.0, 0.0]);
    }

    /// Adds an arc, which begins on the right.
    pub(crate) fn arc(&mut self, pose: &Pose, radius: f64, angle: f64, colour: &str, width: f64) {
        self.add(pose, [CLEAR, colour, "arc", ""], [width, radius, angle]);
    }

    /// Adds a small text in the middle, moved down by `y`.
    pub(crate) fn text(&mut self, pose: &Pose, text: &str, colour: &str, y: f64) {
        self.add(pose, [colour, CLEAR, "text", &text.replace('\n', " ")], [1.0, y, 0.0]);
    }

    fn add(&mut self, pose: &Pose, [fill, edge, kind, text]: [&str; 4], [width, length, angle]: [f64; 3]) {
        let Pose { place: Point { x, y }, goal, rate, scale, turn, opacity } = *pose;
        self.numbers.extend_from_slice(&[rate, x, goal.x - x, y, goal.y - y, scale, turn, opacity]);
        let look = [self.index(fill), self.index(edge), width, self.index(kind), self.index(text), length, angle];
        self.numbers.extend_from_slice(&look);
    }

    fn index(&mut self, word: &str) -> f64 {
        let index = self.words.iter().position(|known| known == word).unwrap_or(self.words.len());
        if index == self.words.len() {
            self.words.push(word.to_owned());
        }
        index as f64
    }
}
