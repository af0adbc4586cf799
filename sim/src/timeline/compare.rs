//! Runs two clusters in lockstep. They have the same seed and the same commands, but other settings or mistakes.
//!
//! The other run is derived from the first one and the [`Difference`]. These two therefore describe a comparison
//! completely.

use alloc::borrow::Cow;
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;
use core::ops::Range;
use core::str::FromStr;

use raftarium_core::{Instant, Mistake, Settings};
use serde::{Deserialize, Serialize};

use crate::model::command::{Command, Timed};
use crate::model::run::{Run, RunError};
use crate::model::text::commas;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::timeline::Timeline;

/// The prefix of a mistake in the text form of a [`Difference`].
const MISTAKE: &str = "mistake";

/// The difference between two runs. Its text form is, for example, `pre_vote:true,mistake:vote-twice`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Difference {
    /// The settings with other values, by name and value as in files. They apply to all servers. If a server gets new
    /// settings later in the run, they apply again.
    pub settings: Vec<(String, String)>,
    /// The mistakes that all servers make during the whole run.
    pub mistakes: Vec<Mistake>,
}

/// The reason why a difference is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[non_exhaustive]
pub enum DifferenceError {
    /// The text does not have the form `name:value`.
    #[error("`{given}` is not a difference; write a setting and its value, as in pre_vote:true, or mistake:…")]
    Form {
        /// The rejected value.
        given: String,
    },
    /// The setting does not exist.
    #[error("there is no setting `{given}`; the settings are {known}")]
    Setting {
        /// The rejected value.
        given: String,
        /// The existing settings.
        known: String,
    },
    /// The mistake does not exist.
    #[error("there is no mistake `{given}`; the mistakes are {}", commas(Mistake::ALL.map(Mistake::name)))]
    Mistake {
        /// The rejected value.
        given: String,
    },
    /// The settings cannot have these values.
    #[error("`{given}` is impossible: {reason}")]
    Value {
        /// The rejected difference.
        given: String,
        /// The explanation.
        reason: String,
    },
    /// The first run already has these values and mistakes.
    #[error("`{given}` already applies to the first run; choose another difference")]
    Same {
        /// The rejected difference.
        given: String,
    },
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let settings = self.settings.iter().map(|(name, value)| (&name[..], &value[..]));
        let mistakes = self.mistakes.iter().map(|mistake| (MISTAKE, mistake.name()));
        settings
            .chain(mistakes)
            .enumerate()
            .try_for_each(|(at, (name, value))| write!(f, "{}{name}:{value}", if at == 0 { "" } else { "," }))
    }
}

impl FromStr for Difference {
    type Err = DifferenceError;

    fn from_str(text: &str) -> Result<Self, DifferenceError> {
        let mut difference = Self::default();
        for part in text.split(',') {
            let (name, value) =
                part.split_once(':').ok_or_else(|| DifferenceError::Form { given: part.to_string() })?;
            if name == MISTAKE {
                let mistake = Mistake::from_name(value);
                difference.mistakes.push(mistake.ok_or_else(|| DifferenceError::Mistake { given: value.to_string() })?);
            } else {
                difference.settings.push((name.to_string(), value.to_string()));
            }
        }
        difference.settings(&Settings::plain()).map(|_| difference)
    }
}

impl TryFrom<String> for Difference {
    type Error = DifferenceError;

    fn try_from(text: String) -> Result<Self, DifferenceError> {
        text.parse()
    }
}

impl From<Difference> for String {
    fn from(difference: Difference) -> Self {
        difference.to_string()
    }
}

/// Returns the names of the settings in the JSON text of all settings. The seed and later fields belong to the world.
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split('"').skip(1).step_by(2).take_while(|name| *name != "seed")
}

/// Returns the position of a setting's value in the JSON text of all settings.
fn place(text: &str, name: &str) -> Option<Range<usize>> {
    names(text).find(|known| *known == name)?;
    let key = format!("\"{name}\":");
    let begins = text.find(&key)? + key.len();
    let length = text[begins..].find([',', '}'])?;
    Some(begins..begins + length)
}

impl Difference {
    /// Returns the settings of `other` that have another value in `first`.
    #[must_use]
    pub fn between(first: &Settings, other: &Settings) -> Self {
        let [first, other] = [first, other].map(|settings| serde_json::to_string(settings).unwrap_or_default());
        let differing = |name: &str| {
            let value = &other[place(&other, name)?];
            (first[place(&first, name)?] != *value).then(|| (name.to_string(), value.to_string()))
        };
        Self { settings: names(&first).filter_map(differing).collect(), mistakes: Vec::new() }
    }

    /// Returns `settings` with this difference applied.
    ///
    /// # Errors
    ///
    /// If a setting does not exist or cannot have its value.
    fn settings(&self, settings: &Settings) -> Result<Settings, DifferenceError> {
        let mut text = serde_json::to_string(settings).unwrap_or_default();
        let wrong = |reason: &str| DifferenceError::Value { given: self.to_string(), reason: reason.to_string() };
        for (name, value) in &self.settings {
            let place = place(&text, name).ok_or_else(|| {
                let known = commas(names(&text));
                DifferenceError::Setting { given: name.clone(), known }
            })?;
            if !value.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'.') {
                return Err(wrong("a value is true, false, null or a number"));
            }
            text.replace_range(place, value);
        }
        let settings: Settings = serde_json::from_str(&text).map_err(|error| wrong(&error.to_string()))?;
        let mistakes = self.mistakes.iter().fold(settings.mistakes, |all, mistake| all.with(*mistake));
        Ok(Settings { mistakes, ..settings })
    }

    /// Returns `run` with this difference applied.
    ///
    /// # Errors
    ///
    /// If the difference is invalid, or `run` already has it.
    pub fn run(&self, run: &Run) -> Result<Run, DifferenceError> {
        let mut setup = run.setup.clone();
        setup.raft = self.settings(&setup.raft)?;
        if setup.raft == run.setup.raft {
            return Err(DifferenceError::Same { given: self.to_string() });
        }
        setup.check().map_err(|error| self.impossible(&error))?;
        Ok(Run { setup, commands: run.commands.iter().map(|timed| self.timed(timed)).collect() })
    }

    fn impossible(&self, error: &impl ToString) -> DifferenceError {
        DifferenceError::Value { given: self.to_string(), reason: error.to_string() }
    }

    /// Returns `command` with this difference applied.
    #[doc(hidden)]
    #[must_use]
    pub fn command(&self, command: &Command) -> Command {
        match command {
            Command::Configure { server, settings } => {
                let settings = self.settings(settings).map_or_else(|_| settings.clone(), Box::new);
                Command::Configure { server: *server, settings }
            }
            Command::MakeMistakes { server, mistakes } => {
                let mistakes = self.mistakes.iter().fold(*mistakes, |all, mistake| all.with(*mistake));
                Command::MakeMistakes { server: *server, mistakes }
            }
            other => other.clone(),
        }
    }

    fn timed(&self, Timed { at, command }: &Timed) -> Timed {
        Timed { at: *at, command: self.command(command) }
    }
}

/// The first point at which two runs differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parting {
    /// The time.
    pub at: Instant,
    /// The next record of the first run, if it is known.
    pub first: Option<Record>,
    /// The next record of the other run, if it is known.
    pub other: Option<Record>,
}

/// Keeps two timelines in lockstep.
#[derive(Clone, Debug)]
pub struct Lockstep {
    difference: Difference,
    /// The first run's commands that the other run has taken over.
    commands: Arc<[Timed]>,
    /// The number of records that are known to be equal.
    same: u64,
    parting: Option<Parting>,
}

impl Lockstep {
    /// Creates a second timeline with this difference from `first`, at the same moment. Returns the lockstep of
    /// the two timelines, and the new one.
    ///
    /// # Errors
    ///
    /// If the difference is invalid, or `first` already has it.
    pub fn begin(first: &Timeline, difference: Difference) -> Result<(Self, Timeline), DifferenceError> {
        let run = difference.run(&first.run())?;
        let mut other = Timeline::replay(run).map_err(|error| difference.impossible(&error))?;
        let mut lockstep = Self { difference, commands: first.commands().into(), same: 0, parting: None };
        // The comparison starts at the first record, even if `first` no longer keeps it.
        other.seek(first.now());
        lockstep.compare(first, &other);
        Ok((lockstep, other))
    }

    /// Returns the difference between the two runs.
    #[must_use]
    pub const fn difference(&self) -> &Difference {
        &self.difference
    }

    /// Returns the first point at which the traces differ. `None` if no such point has been found yet.
    #[must_use]
    pub const fn parting(&self) -> Option<&Parting> {
        self.parting.as_ref()
    }

    /// Applies the commands of `first` to `other`, and moves `other` to the same moment. Returns `true` if the commands
    /// have changed since the last call, so that the past or the future of `other` is a different one.
    ///
    /// # Errors
    ///
    /// If `other` can never carry out one of the commands. It is unchanged then.
    pub fn follow(&mut self, first: &Timeline, other: &mut Timeline) -> Result<bool, RunError> {
        let changed = *self.commands != *first.commands();
        if changed {
            self.take_over(first, other)?;
        }
        other.seek(first.now());
        self.compare(first, other);
        Ok(changed)
    }

    fn take_over(&mut self, first: &Timeline, other: &mut Timeline) -> Result<(), RunError> {
        let commands = first.commands();
        let common = self.commands.iter().zip(commands).take_while(|(had, has)| had == has).count();
        let changes = [&self.commands[common..], &commands[common..]];
        let from = changes.iter().filter_map(|rest| rest.first()).map(|timed| timed.at).min().unwrap_or(Instant::ZERO);
        match &commands[common..] {
            [last] if common == self.commands.len() && from > Instant::ZERO => {
                let Timed { at, command } = self.difference.timed(last);
                let (before, now) = (Instant::from_micros(at.as_micros() - 1), other.now());
                other.seek(before);
                if let Err(error) = other.schedule(at, command) {
                    other.seek(now);
                    return Err(RunError::Command { position: common, error });
                }
                // The future without this command was never shown, so its branch can go.
                let here = other.branch();
                for branch in other.branches().iter().filter(|branch| branch.id != here) {
                    let _ = other.delete(branch.id);
                }
            }
            _more_or_other => {
                let run = self.difference.run(&first.run());
                let run = run.unwrap_or_else(|_| Run { setup: other.setup().clone(), commands: commands.to_vec() });
                *other = Timeline::replay(run)?;
            }
        }
        self.commands = commands.into();
        if self.parting.as_ref().is_none_or(|parting| parting.at >= from) {
            self.parting = None;
            let records = first.all_records();
            let before = records.partition_point(|record| record.at < from) as u64;
            self.same = self.same.min(first.first_record().0 + before);
        }
        Ok(())
    }

    /// Looks for the first difference between the two traces up to now.
    fn compare(&mut self, first: &Timeline, other: &Timeline) {
        let (ends, other_ends) = (first.world().record_count(), other.world().record_count());
        if self.parting.is_some() || self.same >= ends.max(other_ends) {
            return;
        }
        let (ours, theirs) = (known(first, self.same..ends), known(other, self.same..other_ends));
        let same = ours.iter().zip(theirs.iter()).take_while(|(our, their)| self.is_same(our, their)).count();
        let (our, their) = (ours.get(same), theirs.get(same));
        let at = [our, their].into_iter().flatten().map(|record| record.at).min();
        let parting = at.map(|at| Parting { at, first: our.cloned(), other: their.cloned() });
        self.same += same as u64;
        self.parting = parting;
    }

    fn is_same(&self, our: &Record, their: &Record) -> bool {
        if let (TraceEvent::Commanded(our_command), TraceEvent::Commanded(their_command)) = (&our.what, &their.what) {
            return our.at == their.at && self.difference.command(our_command) == *their_command;
        }
        our == their
    }
}

/// Returns records of a timeline, and recomputes those that it no longer keeps.
fn known(timeline: &Timeline, places: Range<u64>) -> Cow<'_, [Record]> {
    if timeline.first_record().0 > places.start {
        return Cow::Owned(timeline.recall(places));
    }
    let records = timeline.records_from(RecordId(places.start));
    let length = usize::try_from(places.end.saturating_sub(places.start)).unwrap_or(usize::MAX);
    Cow::Borrowed(&records[..length.min(records.len())])
}
