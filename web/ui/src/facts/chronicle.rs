//! Who led a cluster and for how long, and what went wrong. The time bar shows it.
//!
//! A leader isn't always able to commit. So each fault divides a reign into stretches, and each stretch later gets a
//! verdict from copies of the run. All copies of a chronicle share the verdicts, and a new branch forgets them with
//! their stretches.

use std::cell::OnceCell;
use std::rc::Rc;

use raftarium_sim::RecordId;
use raftarium_sim::core::{Instant, NodeId, Term};
use raftarium_sim::outlook::writes::Outcome;

/// The history of a cluster, oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct Chronicle {
    reigns: Vec<Reign>,
    stretches: Vec<Stretch>,
    notes: Vec<Note>,
}

/// A period with the same leader, or without one. It lasts until the next one begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reign {
    /// The position of its first event in the source, for example in a trace.
    pub(crate) event: u64,
    pub(crate) from: Instant,
    pub(crate) leader: Option<Leader>,
}

/// A leader in one term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Leader {
    pub(crate) server: NodeId,
    pub(crate) name: Rc<str>,
    pub(crate) term: Term,
}

/// A part of a reign without a new fault or repair. It lasts until the next one begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Stretch {
    pub(crate) event: u64,
    pub(crate) from: Instant,
    pub(crate) leader: Option<Leader>,
    verdict: Rc<OnceCell<WriteFate>>,
}

/// The fate of writes in copies of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WriteFate {
    pub(crate) outcome: Outcome,
    /// The gravest fault, if writes don't go on.
    pub(crate) cause: Option<String>,
}

/// Stretches with the same leader and the same verdict.
pub(crate) struct Part<'a> {
    pub(crate) first: &'a Stretch,
    pub(crate) until: Instant,
}

impl Stretch {
    pub(crate) const fn record(&self) -> RecordId {
        RecordId(self.event)
    }

    /// Tells whether the leader can commit. `None` until that is tried.
    pub(crate) fn verdict(&self) -> Option<&WriteFate> {
        self.verdict.get()
    }

    /// Stores the verdict, unless there is one.
    pub(crate) fn judge(&self, verdict: WriteFate) {
        self.verdict.get_or_init(|| verdict);
    }
}

impl Part<'_> {
    /// Returns the length in microseconds.
    pub(crate) const fn length(&self) -> u64 {
        self.until.as_micros() - self.first.from.as_micros()
    }

    /// Whether there is a leader that can't commit.
    pub(crate) fn is_stuck(&self) -> bool {
        self.first.verdict().is_some_and(|verdict| verdict.outcome == Outcome::Stops)
    }
}

/// An event that the time bar names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Note {
    /// The position of the event in the source.
    pub(crate) event: u64,
    pub(crate) at: Instant,
    pub(crate) tone: Tone,
    pub(crate) words: Rc<str>,
}

/// The kind of a note. More important ones come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tone {
    /// A rule was broken.
    Broken,
    /// Something failed.
    Fault,
    /// Something works again.
    Mend,
}

impl Chronicle {
    /// Records that `leader` leads from now on. `None`: nobody does.
    pub(crate) fn led_by(&mut self, event: u64, from: Instant, leader: Option<Leader>) {
        if self.reigns.last().is_some_and(|last| last.leader == leader) {
            return;
        }
        // A reign without any duration would only be a line.
        if self.reigns.last().is_some_and(|last| last.from == from && last.event == event) {
            self.reigns.pop();
        }
        self.reigns.push(Reign { event, from, leader });
        self.begin_stretch(event, from);
    }

    /// Records that the leader's ability to commit may have changed.
    pub(crate) fn begin_stretch(&mut self, event: u64, from: Instant) {
        self.stretches.push(Stretch { event, from, leader: self.leader().cloned(), verdict: Rc::default() });
    }

    /// Returns the stretches that last for some time, the last one, and their ends.
    fn lasting(&self) -> impl DoubleEndedIterator<Item = Part<'_>> {
        let part = |(place, first)| {
            let until = self.stretches.get(place + 1).map_or(Instant::MAX, |next: &Stretch| next.from);
            Part { first, until }
        };
        self.stretches.iter().enumerate().map(part).filter(|part| part.first.from < part.until)
    }

    /// Returns the latest stretch with a leader and without a verdict.
    pub(crate) fn untried(&self) -> Option<&Stretch> {
        self.lasting().map(|part| part.first).rfind(|stretch| stretch.leader.is_some() && stretch.verdict().is_none())
    }

    /// Returns the parts of the time up to `end`.
    pub(crate) fn parts(&self, end: Instant) -> Vec<Part<'_>> {
        let mut parts: Vec<Part<'_>> = Vec::new();
        for Part { first, until } in self.lasting().take_while(|part| part.first.from <= end) {
            let until = until.min(end);
            match parts.last_mut() {
                Some(last) if (&last.first.leader, last.first.verdict()) == (&first.leader, first.verdict()) => {
                    last.until = until;
                }
                _ => parts.push(Part { first, until }),
            }
        }
        parts
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.reigns.is_empty()
    }

    /// Returns the current leader.
    pub(crate) fn leader(&self) -> Option<&Leader> {
        self.reigns.last()?.leader.as_ref()
    }

    pub(crate) fn note(&mut self, note: Note) {
        self.notes.push(note);
    }

    /// Forgets everything from the event `limit` on.
    pub(crate) fn forget_from(&mut self, limit: u64) {
        self.reigns.truncate(self.reigns.partition_point(|reign| reign.event < limit));
        self.stretches.truncate(self.stretches.partition_point(|stretch| stretch.event < limit));
        self.notes.truncate(self.notes.partition_point(|note| note.event < limit));
    }

    pub(crate) fn notes(&self) -> &[Note] {
        &self.notes
    }

    /// Returns the reigns with their ends. The last one lasts until `end`.
    pub(crate) fn reigns(&self, end: Instant) -> impl Iterator<Item = (&Reign, Instant)> {
        let ends = self.reigns.iter().skip(1).map(|reign| reign.from).chain([end]);
        self.reigns
            .iter()
            .zip(ends)
            .map(move |(reign, until)| (reign, until.min(end)))
            .filter(|(reign, until)| reign.from <= *until)
    }

    /// Returns the total time without a leader until `end`, in microseconds, and the number of leaders.
    pub(crate) fn summary(&self, end: Instant) -> (u64, usize) {
        let without = self.reigns(end).filter(|(reign, _)| reign.leader.is_none());
        let without = without.map(|(reign, until)| until.as_micros() - reign.from.as_micros()).sum();
        (without, self.reigns(end).filter(|(reign, _)| reign.leader.is_some()).count())
    }
}

/// Formats a duration in microseconds: `7 ms`, `0.28 s`, `3.8 s`, `2 min 5 s`.
pub(crate) fn lasted(micros: u64) -> String {
    if micros < 100_000 {
        return format!("{} ms", micros / 1_000);
    }
    let hundredths = micros.saturating_add(5_000) / 10_000;
    match hundredths {
        0..1_000 if !hundredths.is_multiple_of(10) => format!("{}.{:02} s", hundredths / 100, hundredths % 100),
        0..12_000 if !(hundredths / 10).is_multiple_of(10) => {
            format!("{}.{} s", hundredths / 100, hundredths / 10 % 10)
        }
        0..12_000 => format!("{} s", hundredths / 100),
        _ => {
            let (minutes, seconds) = (hundredths / 6_000, hundredths / 100 % 60);
            if seconds == 0 { format!("{minutes} min") } else { format!("{minutes} min {seconds} s") }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(millis: u64) -> Instant {
        Instant::from_millis(millis)
    }

    fn leads(name: &str, term: u64) -> Option<Leader> {
        Some(Leader { server: NodeId(term), name: name.into(), term: Term(term) })
    }

    #[test]
    fn each_reign_lasts_until_the_next_one() {
        let mut chronicle = Chronicle::default();
        for (event, millis, leader) in [
            (0, 0, None),
            (3, 300, leads("etcd-a", 2)),
            (4, 500, leads("etcd-a", 2)),
            (7, 4_100, None),
            (9, 5_130, leads("etcd-b", 3)),
        ] {
            chronicle.led_by(event, at(millis), leader);
        }
        let all = |chronicle: &Chronicle, end: u64| {
            let name = |reign: &Reign| reign.leader.as_ref().map(|leader| leader.name.to_string());
            let reigns = chronicle.reigns(at(end));
            reigns.map(|(reign, until)| (name(reign), until.since(reign.from).as_millis())).collect::<Vec<_>>()
        };
        let (a, b) = (Some("etcd-a".to_owned()), Some("etcd-b".to_owned()));
        assert_eq!(all(&chronicle, 6_000), [(None, 300), (a.clone(), 3_800), (None, 1_030), (b, 870)]);
        assert_eq!(all(&chronicle, 4_000), [(None, 300), (a.clone(), 3_700)], "the others come later");
        assert_eq!(chronicle.summary(at(6_000)), (1_330_000, 2));
        chronicle.forget_from(7);
        assert_eq!(all(&chronicle, 6_000), [(None, 300), (a, 5_700)]);
    }

    #[test]
    fn durations_are_short() {
        let cases = [
            (0, "0 ms"),
            (4_900, "4 ms"),
            (280_000, "0.28 s"),
            (1_030_000, "1.03 s"),
            (3_800_000, "3.8 s"),
            (4_000_000, "4 s"),
            (14_260_000, "14.2 s"),
            (120_000_000, "2 min"),
            (125_900_000, "2 min 5 s"),
        ];
        for (micros, words) in cases {
            assert_eq!(lasted(micros), words, "{micros}");
        }
    }
}
