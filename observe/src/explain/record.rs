//! Keeps the facts about one server, and folds their repetitions.

use std::sync::Arc;

use crate::explain::fact::{Fact, Role};
use crate::moment::{Moment, SECOND};

/// A fact that comes again within this time is one record.
const TOGETHER: i64 = 60 * SECOND;
/// The number of records in which a repetition is searched.
const NEAR: usize = 12;

/// A fact with its time and its line.
#[derive(Clone, Debug)]
pub(crate) struct Record {
    pub(crate) at: Moment,
    /// The time of the last repetition.
    pub(crate) until: Moment,
    pub(crate) fact: Fact,
    pub(crate) place: Place,
    pub(crate) text: Arc<str>,
}

/// A line of a file. Lines count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Place {
    pub(crate) file: u32,
    pub(crate) line: u32,
}

/// The records of one server, in the order of its lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Records {
    pub(crate) all: Vec<Record>,
}

impl Record {
    /// Returns when the thing began that the line reports.
    pub(crate) fn since(&self) -> Moment {
        match self.fact {
            Fact::Late(time) | Fact::SlowDisk(time) => Moment(self.at.0 - time),
            _ => self.at,
        }
    }
}

impl Records {
    /// Adds the facts of a line. `before` is the time of the line before it.
    pub(crate) fn note(
        &mut self,
        facts: Vec<Fact>,
        now: Moment,
        before: Option<Moment>,
        place: Place,
        text: &Arc<str>,
    ) {
        if let (true, Some(before)) = (facts.contains(&Fact::Starts), before) {
            self.all.push(Record { at: before, until: before, fact: Fact::Ran, place, text: Arc::clone(text) });
        }
        for fact in facts {
            // A new leader names itself.
            let leads = |record: &Record| {
                matches!(record.fact, Fact::Role { role: Role::Leader, .. }) && now.0 - record.at.0 <= SECOND
            };
            let fact = match fact {
                Fact::Follows { leader, term: None } if self.all.iter().rev().take(NEAR).any(leads) => Fact::Is(leader),
                fact => fact,
            };
            self.add(Record { at: now, until: now, fact, place, text: Arc::clone(text) });
        }
    }

    /// Changes all times, such as to another year.
    pub(crate) fn move_times(&mut self, change: impl Fn(&mut Moment)) {
        for record in &mut self.all {
            change(&mut record.at);
            change(&mut record.until);
        }
    }

    fn add(&mut self, record: Record) {
        // A program writes several lines when it starts.
        if record.fact == Fact::Starts {
            let since = self.all.iter().rev().take_while(|known| {
                !matches!(known.fact, Fact::Role { .. } | Fact::Crashes | Fact::Stops | Fact::BadTimeouts)
            });
            if since.into_iter().any(|known| known.fact == Fact::Starts) {
                return;
            }
        }
        if record.fact.repeats() {
            let recent = self.all.iter_mut().rev().take(NEAR);
            // A repetition after a new role is news.
            let mut recent =
                recent.take_while(|known| !matches!(known.fact, Fact::Role { role: Role::Leader, .. } | Fact::Starts));
            if let Some(known) = recent.find(|known| known.fact.repeated_by(&record.fact)) {
                let worse = match (&known.fact, &record.fact) {
                    (Fact::SlowDisk(old), Fact::SlowDisk(new)) | (Fact::Late(old), Fact::Late(new)) => new > old,
                    _ => false,
                };
                if !worse && record.at.0 - known.until.0 < TOGETHER {
                    known.until = known.until.max(record.at);
                    return;
                }
            }
        }
        self.all.push(record);
    }
}
