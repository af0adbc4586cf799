//! The name of a generated question in links and lectures, such as `2.safe.42`.
//!
//! It keeps the version with which it was read, so that an old link or lecture keeps its question.

use raftarium_sim::practice::{Kind, Question, Version};

use crate::browser::random;
use crate::state::address::number;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Generated {
    pub(crate) version: Version,
    pub(crate) kind: Kind,
    pub(crate) seed: u64,
}

impl Generated {
    /// Draws a question of the latest version.
    pub(crate) fn fresh(kind: Kind) -> Self {
        Self { version: Version::LATEST, kind, seed: random::seed() }
    }

    pub(in crate::state) fn read(text: &str) -> Option<Self> {
        let (version, rest) = text.split_once('.')?;
        let (kind, seed) = rest.split_once('.')?;
        let version = Version::of(number(version)?.try_into().ok()?)?;
        Some(Self { version, kind: Kind::of(kind)?, seed: number(seed)? })
    }

    pub(crate) fn to_text(self) -> String {
        format!("{}.{}.{}", self.version.number(), self.kind.name(), self.seed)
    }

    pub(crate) fn question(self) -> Question {
        Question::of_version(self.version, self.kind, self.seed)
    }
}
