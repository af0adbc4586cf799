//! Gives each call, moment and answer its position on the axis, and each bar its row.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use super::chart::{Chart, Event};
use super::words::{self, Wording};
use crate::checks::linear::Finding;
use crate::model::address::ClientId;
use crate::model::order::Order;
use crate::pictures::labels::Labels;
use crate::pictures::panel::text_width;

/// The positions of the first bars of a chart. All of them count from the beginning of the axis.
pub(super) struct Layout {
    /// In the order of [`Chart::bars`].
    pub(super) bars: Vec<Placed>,
    /// The client of each row. A client has several rows if its requests overlap.
    pub(super) rows: Vec<ClientId>,
    pub(super) bands: Vec<Band>,
    /// The length that the axis needs.
    pub(super) length: i32,
}

#[derive(Default)]
pub(super) struct Placed {
    pub(super) request: String,
    pub(super) outcome: String,
    pub(super) row: usize,
    pub(super) call: i32,
    pub(super) moment: Option<i32>,
    /// `None` for an open bar, which goes on to the end of the axis.
    pub(super) answer: Option<i32>,
    /// The end of the words and the dot that the bar has so far.
    filled: i32,
}

/// The values of a key over time.
pub(super) struct Band {
    /// The position in [`Chart::keys`].
    pub(super) key: usize,
    /// The first stretch begins with the axis.
    pub(super) stretches: Vec<Stretch>,
    /// The position of an answer that no order explains. After it, no value follows from the answers.
    pub(super) end: Option<i32>,
}

pub(super) struct Stretch {
    pub(super) from: i32,
    pub(super) value: Option<String>,
}

/// Returns the space between a word and the edge of its bar, which is also the least distance between two marks.
pub(super) const fn padding(font: i32) -> i32 {
    font / 2 + 1
}

/// Returns the radius of a dot.
pub(super) const fn radius(font: i32) -> i32 {
    font * 3 / 8
}

impl Layout {
    /// Lays out the first `count` bars in type of the size `font`.
    pub(super) fn new(chart: &Chart, count: usize, wording: Wording, font: i32, labels: &Labels) -> Self {
        let shown = &chart.bars[..count];
        let bars = shown.iter().map(|bar| Placed {
            request: words::request(&bar.request, wording, labels),
            outcome: words::outcome(bar, wording, labels),
            ..Placed::default()
        });

        let keys = chart.keys.iter().enumerate().filter(|(key, _)| shown.iter().any(|bar| bar.key == *key));
        let bands = keys.map(|(key, it)| Band {
            key,
            stretches: vec![Stretch { from: 0, value: it.start.clone() }],
            end: None,
        });

        let mut layout = Self { bars: bars.collect(), rows: Vec::new(), bands: bands.collect(), length: 0 };
        layout.place_marks(chart, font);
        layout.place_rows(chart);
        layout
    }

    /// Puts each mark as far left as the earlier marks and their words allow.
    fn place_marks(&mut self, chart: &Chart, font: i32) {
        let (gap, dot) = (padding(font), radius(font));
        let words = |text: &str| if text.is_empty() { 0 } else { text_width(text, font) + gap };

        // The requests that aren't shown still change the values. Of several changes in a row, only the last gets room.
        let mut unseen = vec![None; chart.keys.len()];
        let mut next = 0;
        for mark in &chart.marks {
            let Some(position) = mark.bar.filter(|bar| *bar < self.bars.len()) else {
                if let Event::Moment { key, after } = &mark.event {
                    unseen[*key] = Some(after.as_ref());
                }
                continue;
            };
            next = self.place_unseen(&mut unseen, next, font);

            let (bar, key) = (&mut self.bars[position], chart.bars[position].key);
            let Some(band) = self.bands.iter_mut().find(|band| band.key == key) else { continue };
            match &mark.event {
                Event::Call => (bar.call, bar.filled) = (next, next + gap + words(&bar.request)),
                Event::Moment { after, .. } => {
                    next = band.change(after.as_ref(), next.max(bar.filled + dot), font);
                    (bar.moment, bar.filled) = (Some(next), next + dot + gap);
                }
                Event::Answer => {
                    next = next.max(bar.filled + words(&bar.outcome));
                    let id = chart.bars[position].request.id;
                    if matches!(chart.keys[key].finding, Finding::Culprit { request, .. } if request == id) {
                        next = next.max(band.filled(font));
                        band.end = Some(next);
                    }
                    bar.answer = Some(next);
                }
            }
            next += gap;
        }
        next = self.place_unseen(&mut unseen, next, font);

        let open = self.bars.iter().filter(|bar| bar.answer.is_none()).map(|bar| bar.filled + words(&bar.outcome));
        self.length = open.chain(self.bands.iter().map(|band| band.filled(font))).fold(next, i32::max);
    }

    /// Adds the last `unseen` value of each key to its band. Returns the next free position.
    #[expect(clippy::option_option, reason = "a key can have no change, or a change to no value")]
    fn place_unseen(&mut self, unseen: &mut [Option<Option<&String>>], mut next: i32, font: i32) -> i32 {
        for band in &mut self.bands {
            match unseen[band.key].take() {
                Some(value) if next == 0 => band.stretches[0].value = value.cloned(),
                Some(value) if value != band.value() => next = band.change(value, next, font) + padding(font),
                _ => {}
            }
        }
        next
    }

    /// Gives each bar the first row of its client that is free at its call.
    fn place_rows(&mut self, chart: &Chart) {
        let mut order = Vec::from_iter(0..self.bars.len());
        order.order_by_key(|at| (chart.bars[*at].request.client, self.bars[*at].call));

        let mut ends: Vec<i32> = Vec::new();
        for at in order {
            let (bar, client) = (&mut self.bars[at], chart.bars[at].request.client);
            let free = (0..self.rows.len()).find(|row| self.rows[*row] == client && ends[*row] < bar.call);
            bar.row = free.unwrap_or(self.rows.len());
            if free.is_none() {
                self.rows.push(client);
                ends.push(0);
            }
            ends[bar.row] = bar.answer.unwrap_or(i32::MAX);
        }
    }
}

impl Band {
    fn value(&self) -> Option<&String> {
        self.stretches.last()?.value.as_ref()
    }

    /// Returns the position from which the last stretch has room for its value.
    fn filled(&self, font: i32) -> i32 {
        let from = self.stretches.last().map_or(0, |stretch| stretch.from);
        from + padding(font) + self.value().map_or(0, |value| text_width(&words::value(Some(value)), font))
    }

    /// Gives the key a `value`, at the position `earliest` or as soon after it as there is room. Returns that position.
    fn change(&mut self, value: Option<&String>, earliest: i32, font: i32) -> i32 {
        if value == self.value() {
            return earliest;
        }
        let from = earliest.max(self.filled(font));
        self.stretches.push(Stretch { from, value: value.cloned() });
        from
    }
}
