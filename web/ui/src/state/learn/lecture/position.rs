//! A place in a lecture, and its address: the link of the lecture, `&part=…`, and the place within that part.

use std::rc::Rc;

use raftarium_sim::ShareError;
use raftarium_sim::share::text;

use super::file::{Flaw, Lecture, Part};
use crate::addresses::{self, Route};
use crate::state::address::{OWN, number, short};

/// The name of the route of a lecture in the folder [`FOLDER`] of the page.
pub(crate) const NAMED: &str = "lecture";
pub(crate) const FOLDER: &str = "lectures";
/// The name of the lecture that the page offers.
pub(crate) const INCLUDED: &str = "raft-in-45-minutes";

const PART: &str = "part";
const WORDS: [(&str, Spot); 3] = [("end", Spot::End), ("questions", Spot::Questions), ("key", Spot::Key)];

/// A complete lecture, with the link to its first slide.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Published {
    pub(crate) lecture: Lecture,
    pub(crate) link: String,
    /// A fingerprint of the content. The browser keeps answers under it.
    pub(crate) id: u32,
}

/// A slide, a part or a printed sheet of a lecture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Spot {
    Title,
    /// The part with this index.
    Part(usize),
    /// The last slide, with the result.
    End,
    Questions,
    Key,
}

/// A lecture, and a spot that it has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LecturePosition {
    pub(crate) published: Rc<Published>,
    pub(crate) spot: Spot,
}

/// The content of a link to a lecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Bookmark {
    pub(crate) seat: LecturePosition,
    /// The parameters of the part's own address, such as `&beat=5`.
    pub(crate) within: String,
}

impl Published {
    /// Checks a lecture, and puts it into a link.
    pub(crate) fn new(lecture: Lecture) -> Result<Self, Flaw> {
        let packed = text::to_link(&lecture.to_json()).map_err(|error| {
            Flaw::of_all(match error {
                ShareError::TooLong { given, max } => {
                    format!("The lecture has {given} bytes, but can have at most {max}. Divide it into two lectures.")
                }
                error => format!("The lecture has no link: {error}."),
            })
        })?;
        Self::with_link(lecture, format!("#{OWN}={packed}"))
    }

    /// Checks a lecture that has come from this link.
    pub(crate) fn with_link(lecture: Lecture, link: String) -> Result<Self, Flaw> {
        lecture.check()?;

        // FNV-1a. Stored answers depend on it, so it must never change.
        let mix = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        Ok(Self { id: lecture.to_json().bytes().fold(0x811c_9dc5, mix), lecture, link })
    }

    pub(crate) fn at(self: &Rc<Self>, spot: Spot) -> LecturePosition {
        LecturePosition { published: Rc::clone(self), spot }
    }
}

impl LecturePosition {
    pub(crate) fn lecture(&self) -> &Lecture {
        &self.published.lecture
    }

    pub(crate) fn part(&self) -> Option<&Part> {
        if let Spot::Part(index) = self.spot { self.lecture().parts.get(index) } else { None }
    }

    /// Returns the next slide or part.
    pub(crate) fn next(&self) -> Option<Self> {
        let index = match self.spot {
            Spot::Title => 0,
            Spot::Part(index) => index + 1,
            Spot::End | Spot::Questions | Spot::Key => return None,
        };
        Some(self.published.at(if index < self.lecture().parts.len() { Spot::Part(index) } else { Spot::End }))
    }

    /// Returns the previous slide or part.
    pub(crate) fn previous(&self) -> Option<Self> {
        let index = match self.spot {
            Spot::Part(index) => index,
            Spot::End => self.lecture().parts.len(),
            Spot::Title | Spot::Questions | Spot::Key => return None,
        };
        Some(self.published.at(index.checked_sub(1).map_or(Spot::Title, Spot::Part)))
    }

    pub(crate) fn to_link(&self) -> String {
        let (link, word) = (&self.published.link, WORDS.iter().find(|(_, spot)| *spot == self.spot));
        match (self.spot, word) {
            (Spot::Part(index), _) => format!("{link}&{PART}={}", index + 1),
            (_, Some((word, _))) => format!("{link}&{PART}={word}"),
            (_, None) => link.clone(),
        }
    }
}

impl Bookmark {
    /// Reads the file of a lecture, and the parameters of the address from which it has come. An error is a sentence.
    pub(crate) fn read(file: &str, route: &Route) -> Result<Self, String> {
        let published = Lecture::read(file).and_then(|lecture| Published::with_link(lecture, route.start()));
        let published = Rc::new(published.map_err(|flaw| format!("The lecture cannot be shown. {}", flaw.says))?);

        let Some(given) = route.get(PART) else {
            return Ok(published.at(Spot::Title).into());
        };
        let count = published.lecture.parts.len();
        let index = number(given).and_then(|number| usize::try_from(number).ok()?.checked_sub(1));
        let word = WORDS.iter().find(|(word, _)| *word == given).map(|(_, spot)| *spot);

        let within = addresses::join(route.parameters.iter().filter(|parameter| parameter.name != PART));
        match word.or(index.filter(|index| *index < count).map(Spot::Part)) {
            Some(spot) => Ok(Self { seat: published.at(spot), within }),
            None => Err(format!("The lecture has no part “{}”. Use a number from 1 to {count}.", short(given))),
        }
    }
}

impl From<LecturePosition> for Bookmark {
    fn from(seat: LecturePosition) -> Self {
        Self { seat, within: String::new() }
    }
}
