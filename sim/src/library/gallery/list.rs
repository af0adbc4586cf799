//! The list from which readers choose a mistake.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::Mistake;
use serde::{Deserialize, Serialize};

use crate::files::scenario::Scenario;
use crate::trial::Broken;

/// All mistakes of a folder, ordered by number.
#[derive(Clone, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Gallery {
    /// The mistakes.
    pub mistakes: Vec<GalleryMistake>,
}

/// A mistake in the list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GalleryMistake {
    /// The file name.
    pub file: String,
    /// The title, which describes the mistake.
    pub title: String,
    /// The Raft rule that the mistake ignores.
    pub rule: String,
    /// The source of this rule.
    pub section: String,
    /// The check that catches the mistake.
    pub finds: String,
    /// A hint at the interesting part.
    pub look: String,
    /// The number of seeds needed to find the mistake: the median of several hunts.
    pub seeds: u64,
}

impl GalleryMistake {
    /// Creates the entry for the scenario `shown`, which shows `mistake` and is stored in `file`.
    #[must_use]
    pub fn new(file: String, shown: &Scenario, mistake: Mistake, seeds: u64) -> Self {
        Self {
            file,
            title: shown.title.clone(),
            rule: mistake.rule().to_string(),
            section: mistake.section().to_string(),
            finds: shown.violates().map_or("", Broken::name).to_string(),
            look: shown.look.clone(),
            seeds,
        }
    }
}
