//! Counts the warnings of one server in bounded memory.

pub(crate) mod words;

use std::collections::{BTreeMap, BTreeSet};

use crate::explain::model::record::Place;
use crate::explain::read::catalogue::{self, Entry};
use crate::explain::read::line::{Level, Line};
use crate::explain::read::quote::quote;
use crate::moment::{Duration, Moment, Span};

/// The number of texts of each level. So no flood of warnings leaves a fatal line without a group.
pub(crate) const TEXTS: usize = 200;
/// The number of bursts in all groups. Up to this number, each line is a burst of its own.
pub(crate) const BURSTS: usize = 4096;
/// The stored part of a line, in bytes. etcd writes the error at the end.
const SHOWN: usize = 1000;

/// The lines of a group agree in all of this.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub(crate) level: Level,
    /// `None` for the lines that came after [`TEXTS`] other texts.
    pub(crate) text: Option<String>,
    pub(crate) entry: Option<Entry>,
    /// Whether the lines are about work that can't concern Raft, such as a task or a health check. They are harmless.
    pub(crate) is_aside: bool,
}

impl Key {
    /// Returns the group of a line. `entry` is its place in the catalogue.
    pub(crate) fn of(line: &Line<'_>, entry: Option<Entry>) -> Self {
        let level = line.level.unwrap_or(Level::Unknown);
        Self { level, text: Some(words::general(line)), entry, is_aside: entry == Some(Entry::ASIDE) }
    }
}

/// Lines of one group and one file that are close in time.
#[derive(Clone, Debug)]
pub(crate) struct Burst {
    /// The first and the last time.
    pub(crate) span: Option<Span>,
    pub(crate) count: u64,
    /// The first of the rotated files that form one log. Only another log can have a copy of these lines.
    log: u32,
    /// The place, the whole text and the message of the first line.
    pub(crate) place: Place,
    pub(crate) line: String,
    pub(crate) message: String,
}

#[derive(Clone, Debug, Default)]
struct Group {
    bursts: Vec<Burst>,
    /// The longest time of a burst. `None` while each line has its own.
    width: Option<Duration>,
}

/// The warnings of one server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Warnings {
    groups: BTreeMap<Key, Group>,
    /// The number of texts for each level, with those of harmless components apart.
    texts: BTreeMap<(Level, bool), usize>,
    bursts: usize,
    /// The log of the last file.
    log: u32,
}

impl Warnings {
    /// Adds a line to the group `key`. `text` is the whole line.
    pub(crate) fn note(&mut self, line: &Line<'_>, mut key: Key, at: Option<Moment>, place: Place) {
        if !self.groups.contains_key(&key) {
            let texts = self.texts.entry((key.level, key.is_aside)).or_default();
            if *texts < TEXTS {
                *texts += 1;
            } else {
                key.text = None;
            }
        }
        let group = self.groups.entry(key).or_default();
        let span = at.map(Span::at);
        let burst = || {
            let text = catalogue::cut(quote(line, SHOWN).trim(), SHOWN).to_owned();
            Burst { span, count: 1, log: self.log, place, line: text, message: words::message(line) }
        };
        if let (Some(width), Some(last)) = (group.width, group.bursts.last_mut())
            && last.takes(span, width)
        {
            return last.add(span, 1, burst);
        }
        group.bursts.push(burst());
        self.bursts += 1;
        if self.bursts > BURSTS
            && let Some(largest) = self.groups.values_mut().max_by_key(|group| group.bursts.len())
        {
            self.bursts -= largest.halve();
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Changes all times, such as to another year or clock.
    pub(crate) fn move_times(&mut self, change: impl Fn(&mut Moment)) {
        for Span { start: first, end: last } in self.all_mut().filter_map(|burst| burst.span.as_mut()) {
            change(first);
            change(last);
        }
    }

    /// Gives a new time to the line at `place`, and to the lines after it that had the same time.
    pub(crate) fn move_lines(&mut self, place: Place, old: Moment, new: Moment) {
        let follows = |burst: &&mut Burst| burst.place.file == place.file && burst.place.line >= place.line;
        for burst in self.all_mut().filter(follows).filter(|burst| burst.span == Some(Span::at(old))) {
            burst.span = Some(Span::at(new));
        }
    }

    /// Sets the file of all places.
    pub(crate) fn in_file(mut self, file: u32) -> Self {
        self.all_mut().for_each(|burst| (burst.place.file, burst.log) = (file, file));
        self.log = file;
        self
    }

    /// Adds the warnings of the same server from another file. Files can overlap.
    pub(crate) fn join(&mut self, other: Self) {
        self.bursts += other.bursts;
        self.log = other.log;
        for (key, group) in other.groups {
            self.groups.entry(key).or_default().bursts.extend(group.bursts);
        }
    }

    /// Adds the warnings of the file that continues the last one.
    pub(crate) fn append(&mut self, mut next: Self) {
        next.all_mut().for_each(|burst| burst.log = self.log);
        self.join(Self { log: self.log, ..next });
    }

    /// Returns the groups with all their bursts, also those that several files have.
    pub(crate) fn groups(&self) -> impl Iterator<Item = (&Key, &[Burst])> {
        self.groups.iter().map(|(key, group)| (key, group.bursts.as_slice()))
    }

    fn all_mut(&mut self) -> impl Iterator<Item = &mut Burst> {
        self.groups.values_mut().flat_map(|group| &mut group.bursts)
    }
}

impl Group {
    /// Joins neighbours until half of the bursts are left. Returns the number of removed bursts.
    fn halve(&mut self) -> usize {
        let before = self.bursts.len();
        self.bursts.sort_by_key(|burst| burst.span);
        while self.bursts.len() > before / 2 && self.width != Some(Duration::MAX) {
            let width = self.width.map_or(Duration::millis(1), |width| 2 * width);
            self.width = Some(width);
            self.bursts.dedup_by(|next, kept| {
                let joins = kept.takes(next.span, width);
                if joins {
                    kept.add(next.span, next.count, || next.clone());
                }
                joins
            });
        }
        self.bursts.shrink_to_fit();
        before - self.bursts.len()
    }
}

impl Burst {
    /// Whether the burst stays within `width` with these times.
    fn takes(&self, span: Option<Span>, width: Duration) -> bool {
        match (self.span, span) {
            (Some(own), Some(other)) => own.union(other).length() <= width,
            (own, other) => own == other,
        }
    }

    /// Adds lines. If they begin earlier, `earlier` returns their burst: some logs have the newest line on top.
    fn add(&mut self, span: Option<Span>, count: u64, earlier: impl FnOnce() -> Self) {
        let count = self.count + count;
        let both = self.span.zip(span);
        if both.is_some_and(|(own, other)| other.start < own.start) {
            *self = earlier();
        }
        self.span = both.map(|(own, other)| own.union(other));
        self.count = count;
    }
}

/// Returns the bursts of a group without the copies. If several logs have lines at one time, the fullest log counts.
pub(crate) fn once(bursts: &[Burst]) -> Vec<&Burst> {
    let (mut timed, mut kept): (Vec<&Burst>, Vec<&Burst>) = bursts.iter().partition(|burst| burst.span.is_some());
    // Without a time, only the same text at the same place is a copy.
    let mut seen = BTreeMap::new();
    kept.retain(|burst| *seen.entry((burst.place.line, &burst.line)).or_insert(burst.place.file) == burst.place.file);
    timed.sort_by_key(|burst| (burst.span, burst.place));
    let mut rest = timed.as_slice();
    while let Some(mut end) = rest.first().and_then(|burst| burst.span).map(|span| span.end) {
        let overlaps = |Span { start: first, end: last }: Span| {
            let overlaps = first <= end;
            end = end.max(last);
            overlaps
        };
        let length = rest.iter().filter_map(|burst| burst.span).map(overlaps).take_while(|overlaps| *overlaps).count();
        let (together, later) = rest.split_at(length.max(1));
        let of = |log: u32| together.iter().copied().filter(move |burst| burst.log == log);
        let logs: BTreeSet<u32> = together.iter().map(|burst| burst.log).collect();
        let fullest = logs.into_iter().rev().max_by_key(|log| of(*log).map(|burst| burst.count).sum::<u64>());
        kept.extend(fullest.into_iter().flat_map(of));
        // Two lines of one millisecond can lie on both sides of a rotation.
        if together.iter().all(|burst| burst.count == 1 && burst.span == together[0].span) {
            let mut known = BTreeSet::from_iter(fullest.into_iter().flat_map(of).map(|burst| &burst.line));
            kept.extend(together.iter().filter(|burst| known.insert(&burst.line)));
        }
        rest = later;
    }
    kept
}
