//! Chooses the requests that fit into a room, and turns them into shapes.
//!
//! The keys of the shapes begin with their kind, such as `bar 3` and `moment 3` for request 3.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::chart::{Chart, Part};
use super::layout::{Band, Layout, padding, radius};
use super::words::{self, Verdict, Wording};
use crate::checks::linear::Finding;
use crate::model::order::Order;
use crate::pictures::panel::{Anchor, Drawing, Finish, Labels, Room, Shape, Tone, point, text_width};

/// The space that stays free for the outlines at the edges.
const MARGIN: i32 = 2;

/// How much a drawing tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reveal {
    /// The requests, their moments, the values and the verdict.
    All,
    /// Only the requests and their answers, because a question waits.
    Requests,
}

/// A drawing in progress.
struct Sheet<'a> {
    chart: &'a Chart,
    labels: &'a Labels,
    layout: Layout,
    reveal: Reveal,
    font: i32,
    /// The wording of the clients' names.
    names: Wording,
    /// The ends of the axis.
    left: i32,
    right: i32,
    /// The top of the first row, and the distance between two rows.
    top: i32,
    pitch: i32,
    shapes: Vec<Shape>,
}

impl Chart {
    /// Lays the panel out for a room.
    #[must_use]
    pub fn draw(&self, room: Room, reveal: Reveal) -> Drawing {
        self.draw_with(room, reveal, &Labels::default())
    }

    /// Lays the panel out with translated labels. The description stays English.
    #[must_use]
    pub fn draw_with(&self, room: Room, reveal: Reveal, labels: &Labels) -> Drawing {
        let font = match (room.width, room.height) {
            (800.., 480..) => 20,
            (500.., 260..) => 16,
            (340.., 220..) => 14,
            _ => 12,
        };
        if self.bars.is_empty() {
            let hint = words::no_requests().translated(labels);
            let shapes = paragraph(&hint, room.width, font, font);
            return Drawing { size: room, shapes, description: hint.text };
        }

        // The verdict keeps its room while it is hidden, so that the bars stay where they are.
        let verdict = self.verdict.translated(labels);
        let verdict_height = paragraph(&verdict, room.width, font, 0).last().map_or(0, |last| last.at.y + font);
        let mut sheet =
            Sheet::fitting(self, Room { height: room.height - verdict_height, ..room }, font, reveal, labels);
        sheet.draw_heading();
        if reveal == Reveal::All {
            sheet.draw_bands();
        }
        sheet.draw_bars();

        let bottom = sheet.middle(sheet.rows()) - sheet.pitch / 2;
        let description = sheet.description();
        let mut shapes = sheet.shapes;
        if reveal == Reveal::All {
            shapes.extend(paragraph(&verdict, room.width, font, bottom));
        }
        Drawing { size: Room { height: room.height.max(bottom + verdict_height), ..room }, shapes, description }
    }
}

impl<'a> Sheet<'a> {
    /// Returns an empty sheet with the layout that shows the most: fewer words come before fewer requests.
    fn fitting(chart: &'a Chart, room: Room, font: i32, reveal: Reveal, labels: &'a Labels) -> Self {
        let names = if room.width >= 500 { Wording::Full } else { Wording::Short };
        let keys = chart.keys.iter().map(|key| words::clip(&key.name));
        let clients = chart.bars.iter().map(|bar| words::client(bar.request.client, names, labels));
        let left = keys.chain(clients).map(|name| text_width(&name, font)).max().unwrap_or(0) + padding(font);
        let (right, top) = (room.width - MARGIN, font + 4);
        let least_pitch = if font < 14 { font + 9 } else { 2 * font };

        let (mut count, mut wording) = (chart.bars.len(), Wording::Full);
        loop {
            let layout = Layout::new(chart, count, wording, font, labels);
            let pitch = (room.height - top) / number(layout.rows.len() + layout.bands.len());
            let fits = left + layout.length <= right && pitch >= least_pitch;
            if fits || (count, wording) == (1, Wording::Short) {
                let pitch = pitch.clamp(least_pitch, font * 7 / 2);
                return Self {
                    chart,
                    labels,
                    layout,
                    reveal,
                    font,
                    names,
                    left,
                    right,
                    top,
                    pitch,
                    shapes: Vec::new(),
                };
            }

            if wording == Wording::Short {
                count -= 1;
            }
            wording = Wording::Short;
        }
    }

    fn rows(&self) -> usize {
        self.layout.rows.len() + self.layout.bands.len()
    }

    /// Returns the height of the middle of a row. The bands follow the rows of the clients.
    fn middle(&self, row: usize) -> i32 {
        self.top + number(row) * self.pitch + self.pitch / 2
    }

    /// Returns the position of a point of the axis.
    fn x(&self, along: Option<i32>) -> i32 {
        along.map_or(self.right, |along| self.left + along)
    }

    fn text(&mut self, key: String, x: i32, row: usize, anchor: Anchor, text: String, style: (Tone, Finish)) {
        if !text.is_empty() {
            let shape = Shape::text(key, point(x, self.middle(row)), anchor, self.font, text);
            self.shapes.push(shape.styled(style.0, style.1));
        }
    }

    fn rectangle(&mut self, key: String, from: i32, to: i32, row: usize, style: (Tone, Finish)) {
        let height = (self.pitch - 3).min(self.font * 5 / 2).min(self.pitch * 3 / 4 + 3);
        let shape = Shape::rectangle(key, point(from, self.middle(row) - height / 2), to - from, height);
        self.shapes.push(shape.styled(style.0, style.1));
    }

    fn draw_heading(&mut self) {
        let (y, size) = (self.font / 2 + 1, (self.font - 2).max(12));
        let note = |key: &str, x, anchor, text| {
            Shape::text(key.into(), point(x, y), anchor, size, text).styled(Tone::Muted, Finish::Normal)
        };

        self.shapes.push(note("time", self.right, Anchor::End, self.labels.text("time", words::TIME).into()));
        let hidden = self.chart.requests - self.layout.bars.len();
        if hidden > 0 {
            self.shapes.push(note("hidden", self.left, Anchor::Start, words::hidden(hidden, self.labels)));
        }
    }

    /// Draws the values of the keys, and the lines that lead down to them. The bars cover these lines.
    fn draw_bands(&mut self) {
        let bands = core::mem::take(&mut self.layout.bands);
        for (band, row) in bands.iter().zip(self.layout.rows.len()..) {
            self.draw_lines(band, row);
        }
        for (band, row) in bands.iter().zip(self.layout.rows.len()..) {
            self.draw_band(band, row);
        }
        self.layout.bands = bands;
    }

    fn draw_lines(&mut self, band: &Band, row: usize) {
        for (placed, bar) in self.layout.bars.iter().zip(&self.chart.bars).filter(|(_, bar)| bar.key == band.key) {
            // The lines at both ends of a wrong answer show the values that it could have seen.
            let ends = [Some(placed.call), placed.answer].map(|end| end.filter(|_| bar.part == Part::Culprit));
            let lines =
                [("effect", placed.moment, Tone::Lit), ("from", ends[0], Tone::Harm), ("to", ends[1], Tone::Harm)];
            for (kind, along, tone) in lines.into_iter().filter(|(_, along, _)| along.is_some()) {
                let [from, to] = [placed.row, row].map(|row| point(self.x(along), self.middle(row)));
                self.shapes
                    .push(Shape::line(format!("{kind} {}", bar.request.id.0), from, to).styled(tone, Finish::Dashed));
            }
        }
    }

    fn draw_band(&mut self, band: &Band, row: usize) {
        let key = &self.chart.keys[band.key];
        self.text(
            format!("key {}", key.name),
            0,
            row,
            Anchor::Start,
            words::clip(&key.name),
            (Tone::Plain, Finish::Strong),
        );

        for (at, stretch) in band.stretches.iter().enumerate() {
            let next = band.stretches.get(at + 1).map(|next| next.from);
            let (from, to) = (self.x(Some(stretch.from)), self.x(next.or(band.end)));
            let (text, tone, finish) = match &stretch.value {
                _ if key.finding == Finding::CantTell => {
                    (self.labels.text("cant_tell", words::CANT_TELL).into(), Tone::Muted, Finish::Normal)
                }
                None => (self.labels.text("no_value", words::NO_VALUE).into(), Tone::Muted, Finish::Normal),
                Some(value) => (words::value(Some(value)), Tone::Lit, Finish::Strong),
            };

            self.rectangle(format!("stretch {at} {}", key.name), from, to - 2, row, (tone, Finish::Pale));
            if text_width(&text, self.font) + 2 <= to - from {
                self.text(
                    format!("value {at} {}", key.name),
                    from.midpoint(to - 2),
                    row,
                    Anchor::Middle,
                    text,
                    (tone, finish),
                );
            }
        }
    }

    fn draw_bars(&mut self) {
        for row in 0..self.layout.rows.len() {
            let name = words::client(self.layout.rows[row], self.names, self.labels);
            self.text(format!("client of row {row}"), 0, row, Anchor::Start, name, (Tone::Plain, Finish::Strong));
        }

        let (gap, shows_all) = (padding(self.font), self.reveal == Reveal::All);
        let bars = core::mem::take(&mut self.layout.bars);
        for (placed, bar) in bars.iter().zip(&self.chart.bars) {
            let key = |kind: &str| format!("{kind} {}", bar.request.id.0);
            let (from, to, row) = (self.x(Some(placed.call)), self.x(placed.answer), placed.row);
            let has_result = bar.request.result().is_some();
            let tone = match bar.part {
                Part::Culprit if shows_all => Tone::Harm,
                _ if placed.answer.is_some() && !has_result => Tone::Muted,
                _ => Tone::Plain,
            };

            self.rectangle(
                key("bar"),
                from,
                to,
                row,
                (tone, if placed.answer.is_some() { Finish::Normal } else { Finish::Dashed }),
            );
            self.text(key("request"), from + gap, row, Anchor::Start, placed.request.clone(), (tone, Finish::Normal));
            let style = if has_result { (tone, Finish::Strong) } else { (Tone::Muted, Finish::Normal) };
            self.text(key("outcome"), to - gap, row, Anchor::End, placed.outcome.clone(), style);

            if placed.moment.is_some() && shows_all {
                let dot = Shape::disc(key("moment"), point(self.x(placed.moment), self.middle(row)), radius(self.font));
                self.shapes.push(dot.styled(Tone::Lit, Finish::Strong));
            }
        }
        self.layout.bars = bars;
    }

    fn description(&self) -> String {
        let mut bars = Vec::from_iter(self.layout.bars.iter().zip(&self.chart.bars));
        bars.order_by_key(|(placed, _)| placed.call);
        let mut sentences = Vec::from_iter(bars.iter().map(|(_, bar)| words::describe(bar)));

        if self.reveal == Reveal::All {
            bars.retain(|(placed, _)| placed.moment.is_some());
            bars.order_by_key(|(placed, _)| placed.moment);
            let order = Vec::from_iter(
                bars.iter().map(|(_, bar)| words::request(&bar.request, Wording::Full, &Labels::default())),
            );
            sentences.extend((order.len() > 1).then(|| words::order(&order)));
            sentences.push(format!("{} {}", self.chart.verdict.title, self.chart.verdict.text).trim().into());
        }
        sentences.join(" ")
    }
}

/// Returns the lines of a verdict, which begin below `top`. With large type or little width, the title has a line of its own.
fn paragraph(verdict: &Verdict, width: i32, font: i32, top: i32) -> Vec<Shape> {
    let (mut shapes, mut at) = (Vec::new(), point(0, top + font * font / 14));
    let line_height = font * 4 / 3;
    if !verdict.title.is_empty() {
        let tone = if verdict.is_violation { Tone::Harm } else { Tone::Plain };
        shapes.push(
            Shape::text("verdict".into(), at, Anchor::Start, font, verdict.title.clone()).styled(tone, Finish::Strong),
        );
        let end = text_width(&verdict.title, font) + 2;
        at = if font < 14 && end + 4 * font <= width { point(end, at.y) } else { point(0, at.y + line_height) };
    }

    let tone = if verdict.is_violation { Tone::Plain } else { Tone::Muted };
    let mut rest = verdict.text.as_str();
    while !rest.is_empty() {
        let ends = rest.match_indices(' ').map(|(end, _)| end).chain([rest.len()]);
        let fitting =
            ends.enumerate().take_while(|(words, end)| *words == 0 || at.x + text_width(&rest[..*end], font) <= width);
        let (line, later) = rest.split_at(fitting.last().map_or(rest.len(), |(_, end)| end));

        shapes.push(
            Shape::text(format!("line {}", shapes.len()), at, Anchor::Start, font, line.into())
                .styled(tone, Finish::Normal),
        );
        (rest, at) = (later.trim_start(), point(0, at.y + line_height));
    }
    shapes
}

fn number(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}
