//! Leads links and saved places from the first edition of the course to the same passage of today's lessons.
//!
//! The first edition had fewer and longer beats. In a lesson's file, the step that continues its beat 8 has the name
//! `was 8`. A file without such names has only one edition, so its numbers and times need no translation.

use raftarium_sim::core::Instant;
use raftarium_sim::scenario::{Scenario, Step};

use crate::progress::saved_place::{Edition, SavedPlace};
use crate::progress::{LESSONS, Progress, TOUR};
use crate::state::{Shelf, Wanted};

/// The microsecond at which each beat of the first edition began, for each lesson. Links with `at=` refer to these runs.
pub(super) const FIRST_EDITION: [&[u32]; LESSONS as usize] = [
    &[132_001, 132_001, 132_001, 132_001, 182_001, 182_001, 182_001, 182_001, 182_001],
    &[0, 120_000, 125_000, 127_000, 129_000, 166_001, 286_001, 1_786_001, 2_058_184, 2_058_184],
    &[
        132_001, 143_002, 143_002, 163_002, 182_001, 232_001, 260_002, 260_002, 318_002, 318_002, 415_002, 415_002,
        490_002, 490_002,
    ],
    &[73_001, 114_002, 146_004, 146_004, 152_004, 157_005, 231_005, 233_005, 274_006, 357_006, 357_006, 399_009],
    &[132_001, 174_002, 174_002, 215_004, 215_004, 265_002, 308_008, 346_007, 346_007],
    &[73_001, 96_002, 118_003, 129_005, 191_007, 222_007, 222_007, 222_007, 253_008, 253_008, 304_009, 304_009],
    &[72_001, 132_001, 132_001, 144_001, 144_001, 145_001, 182_001, 182_001, 232_001, 243_002, 297_001, 303_001],
    &[72_001, 103_002, 103_002, 132_002, 233_004, 233_004, 315_006, 315_006, 315_006],
    &[132_001, 132_001, 132_001, 182_001, 182_001, 232_001, 253_002, 254_002, 369_002],
    &[237_001, 737_001, 737_001, 974_002, 1_474_002, 1_624_002, 2_224_002, 3_015_099, 3_075_102],
];

impl Wanted {
    /// Returns the request for the screen at which the student has stopped. `None` at the beginning of a station.
    pub(crate) fn saved_place(progress: &Progress) -> Option<Self> {
        match progress.place.clone()? {
            SavedPlace::Start(_) => None,
            SavedPlace::Screen { name, language } => Some(Self::tour_at(&name, &language.unwrap_or_default())),
            SavedPlace::Beat { file, beat, edition } => {
                Some(Self { beat, edition, skips_recap: progress.has(TOUR), ..Self::new(Shelf::Lessons, file) })
            }
        }
    }

    /// Returns the same request in the numbering of the fetched `file`.
    pub(crate) fn in_current_edition(&self, file: &str) -> Self {
        match self.passage_in(file) {
            Some(beat) => Self { beat, at: None, edition: Edition::Second, ..self.clone() },
            None => self.clone(),
        }
    }

    /// Returns the beat that continues the requested beat of the first edition. `None` if no translation is needed.
    fn passage_in(&self, file: &str) -> Option<usize> {
        if self.shelf != Shelf::Lessons || self.edition != Edition::First {
            return None;
        }
        let lesson = Scenario::from_json(file).ok()?;
        let steps = lesson.steps_of_beats();
        steps.iter().find(|step| continues(step, 0))?;

        let old = match self.at {
            Some(at) => beat_at(lesson.number, at)?,
            None => self.beat,
        };
        // The link to the first beat is also the link to the whole lesson.
        if old == 0 {
            return Some(0);
        }

        // A number beyond the end stays beyond the end.
        Some(steps.iter().position(|step| continues(step, old)).unwrap_or(old.max(steps.len())))
    }
}

/// Returns the beat that the first edition of a lesson showed at this time.
fn beat_at(lesson: u32, at: Instant) -> Option<usize> {
    let starts = FIRST_EDITION.get(lesson.checked_sub(1)? as usize)?;
    Some(starts.iter().rposition(|start| u64::from(*start) <= at.as_micros()).unwrap_or(0))
}

/// Whether a step continues this beat of the first edition, counted from 0.
pub(super) fn continues(step: &Step, old: usize) -> bool {
    let numbers = step.name.as_deref().and_then(|name| name.strip_prefix("was ")).unwrap_or_default();
    numbers.split(' ').any(|number| number.parse() == Ok(old.saturating_add(1)))
}
