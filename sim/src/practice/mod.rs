//! Questions with fresh logs, each a pure function of its kind and a seed.
//!
//! Every question has the same form: a [`Picture`] with some choices, of which people mark the right ones. So there is
//! no Yes, no No, and no order of buttons to guess from.
//!
//! This layer decides no answer. It draws logs, asks the [whiteboard](crate::whiteboard) or the core, and draws again
//! until a [`Misconception`] gives a wrong answer. Each kind draws the size of its answer first, because the search
//! would otherwise favour some answers.
//!
//! Links and lectures store only the version, the kind and the seed. A change of any draw therefore needs a new
//! [`Version`].
//!
//! ```
//! use raftarium_sim::practice::{Kind, Question, Version};
//!
//! let question = Question::of_version(Version::LATEST, Kind::Winners, 7);
//! assert_eq!(question.text, "Which servers can win the next election?");
//! assert!(question.traps.iter().all(|trap| trap.picks != question.right()));
//! ```

mod arise;
mod logs;
mod misconception;
mod picture;
mod receiver;
mod restart;
mod safe;
mod scenes;
mod winners;

use alloc::string::{String, ToString};
use alloc::vec::Vec;

pub use self::misconception::Misconception;
pub use self::picture::{Look, Outcome, Picture, Row, Tile, Value};
use self::scenes::Demo;
pub use self::scenes::Scene;
use crate::model::text::list;
use crate::swarm::dice::Dice;
use crate::whiteboard::Board;

/// A set of questions. Within a version, a kind and a seed stand for the same question in every release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Version {
    /// In most questions of [`Kind::Safe`], the safe entries are exactly the entries with four or more copies.
    V1,
    /// Draws other logs for [`Kind::Safe`], so that counting copies doesn't help. The other kinds equal version 1.
    V2,
}

impl Version {
    /// The version to use for new questions.
    pub const LATEST: Self = Self::V2;

    /// Returns the number of the version in links and files.
    #[must_use]
    pub const fn number(self) -> u32 {
        match self {
            Self::V1 => 1,
            Self::V2 => 2,
        }
    }

    /// Returns the version with this [number](Self::number).
    #[must_use]
    pub fn of(number: u32) -> Option<Self> {
        [Self::V1, Self::V2].into_iter().find(|version| version.number() == number)
    }
}

/// The subject of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Kind {
    /// Which servers can win an election?
    Winners,
    /// Which entries can no longer be lost?
    Safe,
    /// Which logs can arise?
    Arise,
    /// What do servers do with a RequestVote or an AppendEntries?
    Receiver,
    /// Which values survive a restart?
    Restart,
}

/// A question with its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Question {
    /// The subject.
    pub kind: Kind,
    /// The question itself.
    pub text: String,
    /// The assumptions, and the things to mark.
    pub instruction: &'static str,
    /// The logs, without any sign of the answer.
    pub picture: Picture,
    /// The things that people can mark. The picture refers to their positions.
    pub choices: Vec<Choice>,
    /// The rule that decides all questions of this form.
    pub rule: &'static str,
    /// The file of the lesson that teaches the rule, without `.json`.
    pub lesson: &'static str,
    /// The usual wrong answers. There is at least one.
    pub traps: Vec<Trap>,
}

/// A server, an entry or a value that people can mark.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Choice {
    /// The name, as it appears within a sentence: `S3`, or `entry 2 of term 3`.
    pub name: String,
    /// Whether the right answer marks it.
    pub is_right: bool,
    /// The result in a few words, such as `2 of 5 votes`.
    pub brief: String,
    /// The reason, in whole sentences.
    pub reason: String,
    board: Board,
    demo: Demo,
}

/// The answer to which a misconception leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Trap {
    /// The misconception.
    pub misconception: Misconception,
    /// Its answer.
    pub picks: Picks,
}

/// The marks of up to 64 choices. `collect` takes one `bool` for each choice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Picks(u64);

impl Kind {
    /// All kinds, in the order of the course.
    pub const ALL: [Self; 5] = [Self::Winners, Self::Safe, Self::Arise, Self::Receiver, Self::Restart];

    /// Returns the word for the kind in links and files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Winners => "winners",
            Self::Safe => "safe",
            Self::Arise => "arise",
            Self::Receiver => "receiver",
            Self::Restart => "restart",
        }
    }

    /// Returns the kind with this [name](Self::name).
    #[must_use]
    pub fn of(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// Returns the name for people.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Winners => "Who can win?",
            Self::Safe => "What is safe?",
            Self::Arise => "Can this arise?",
            Self::Receiver => "What does the receiver do?",
            Self::Restart => "What survives a restart?",
        }
    }
}

impl Question {
    /// Returns the question of a seed. It is the same on every platform.
    #[must_use]
    pub fn of_version(version: Version, kind: Kind, seed: u64) -> Self {
        let dice = &mut Dice::with_key(&[seed, kind as u64]);
        match kind {
            Kind::Winners => winners::question(dice),
            Kind::Safe if version == Version::V1 => safe::question_of_version_1(dice),
            Kind::Safe => safe::question(dice),
            Kind::Arise => arise::question(dice),
            Kind::Receiver => receiver::question(dice),
            Kind::Restart => restart::question(dice),
        }
    }

    /// Returns the right answer.
    #[must_use]
    pub fn right(&self) -> Picks {
        self.choices.iter().map(|choice| choice.is_right).collect()
    }

    /// Returns an answer in words: `S1, S3 and S4`, or `none`.
    #[must_use]
    pub fn words(&self, picks: Picks) -> String {
        let marked = self.choices.iter().enumerate().filter(|(position, _)| picks.has(*position));
        let names = Vec::from_iter(marked.map(|(_, choice)| &choice.name));
        if names.is_empty() { "none".into() } else { list(&names) }
    }

    /// Returns the first misconception that leads to exactly this answer.
    #[must_use]
    pub fn misconception(&self, picks: Picks) -> Option<Misconception> {
        self.traps.iter().find(|trap| trap.picks == picks).map(|trap| trap.misconception)
    }

    /// Returns the position of the choice that deserves an explanation: a wrong mark, or else a missing one. After a
    /// right answer, it is the choice at which the first trap goes wrong.
    #[must_use]
    pub fn crux(&self, picks: Picks) -> usize {
        let right = self.right();
        let picks = self.traps.first().filter(|_| picks == right).map_or(picks, |trap| trap.picks);

        let (wrong, missing) = (picks.0 & !right.0, right.0 & !picks.0);
        if wrong == 0 { missing.checked_ilog2().unwrap_or(0) as usize } else { wrong.trailing_zeros() as usize }
    }
}

impl Choice {
    /// Whether there is something to play. An entry that each server has needs no run.
    #[must_use]
    pub const fn has_scenes(&self) -> bool {
        !matches!(&self.demo, Demo::Known(scenes) if scenes.is_empty())
    }

    /// Lets the core play the reason, and returns its steps.
    #[must_use]
    pub fn scenes(&self) -> Vec<Scene> {
        self.demo.scenes(&self.board).unwrap_or_default()
    }

    /// Returns the text of a whiteboard with these logs.
    #[must_use]
    pub fn whiteboard(&self) -> String {
        self.board.to_string()
    }
}

impl Picks {
    /// Whether the choice at a position is marked.
    #[must_use]
    pub const fn has(self, choice: usize) -> bool {
        self.0 & Self::bit(choice) != 0
    }

    /// Returns the picks with the mark of one choice set or removed.
    #[must_use]
    pub const fn toggled(self, choice: usize) -> Self {
        Self(self.0 ^ Self::bit(choice))
    }

    /// Returns the number of marks.
    #[must_use]
    pub const fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    const fn bit(choice: usize) -> u64 {
        if choice < u64::BITS as usize { 1 << choice } else { 0 }
    }
}

impl FromIterator<bool> for Picks {
    fn from_iter<T: IntoIterator<Item = bool>>(marks: T) -> Self {
        let marked = marks.into_iter().enumerate().filter(|(_, is_marked)| *is_marked);
        marked.fold(Self::default(), |picks, (choice, _)| picks.toggled(choice))
    }
}

/// Returns the beliefs whose answers are wrong.
fn traps(right: Picks, beliefs: impl IntoIterator<Item = (Misconception, Picks)>) -> Vec<Trap> {
    let wrong = beliefs.into_iter().filter(|(_, picks)| *picks != right);
    wrong.map(|(misconception, picks)| Trap { misconception, picks }).collect()
}

/// Draws until a draft is good enough.
fn first<T>(mut draft: impl FnMut() -> Option<T>) -> T {
    loop {
        if let Some(found) = draft() {
            return found;
        }
    }
}
