//! All texts of the space-time diagram, and the choice of those that fit.
//!
//! Each text asks for a box. The boxes are granted in the order of their [`LabelKind`], and a text whose box is taken is
//! left out. The painter squeezes a text that is wider than its box, so no font can make two of them overlap.

use raftarium_sim::Order;
use raftarium_sim::core::{Instant, NodeId, Role};
use raftarium_sim::{Address, ClientId};

use crate::facts::diagram::MomentKind;
use crate::facts::request::heard;
use crate::lab::messages::chart::{Chart, SIDE};
use crate::lab::messages::picture::DiagramDrawing;

/// The least distance between two texts in a line.
const GAP: f64 = 4.0;
/// The least distance between two lanes that have terms and requests written on them.
const PITCH_MIN: f64 = 16.0;

/// The subject of a text. An earlier kind takes the place of a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LabelKind {
    LitName,
    Name,
    Time,
    WrongRequest,
    Leader,
    Election,
    Request,
    /// "crashed" or "paused".
    Outage,
    FollowerTerm,
}

/// A text with its box.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Label {
    pub(super) kind: LabelKind,
    pub(super) text: String,
    pub(super) left: f64,
    pub(super) width: f64,
    /// The height of the middle of the text.
    pub(super) y: f64,
}

/// A type face with its measures.
pub(super) struct Font {
    pub(super) css: &'static str,
    pub(super) height: f64,
    /// The width of an average letter.
    letter: f64,
}

impl LabelKind {
    pub(super) const fn font(self) -> Font {
        let (css, height, letter) = match self {
            Self::LitName => ("700 12px system-ui, sans-serif", 12.0, 8.5),
            Self::Name => ("600 12px system-ui, sans-serif", 12.0, 8.5),
            Self::Time | Self::FollowerTerm => ("11px ui-monospace, Menlo, Consolas, monospace", 11.0, 6.7),
            Self::Leader | Self::Election => ("600 11px system-ui, sans-serif", 11.0, 6.6),
            Self::WrongRequest | Self::Request => ("11px system-ui, sans-serif", 11.0, 5.8),
            Self::Outage => ("11px system-ui, sans-serif", 11.0, 7.2),
        };
        Font { css, height, letter }
    }
}

impl Label {
    fn new(kind: LabelKind, text: String, left: f64, y: f64) -> Self {
        Self { width: text.chars().count() as f64 * kind.font().letter, kind, text, left, y }
    }

    /// Moves the middle of the text to the place of its start.
    fn centred(self) -> Self {
        Self { left: self.left - self.width / 2.0, ..self }
    }

    fn right(&self) -> f64 {
        self.left + self.width
    }

    fn touches(&self, other: &Self) -> bool {
        let heights = self.kind.font().height + other.kind.font().height;
        (self.y - other.y).abs() < heights / 2.0 && self.left < other.right() + GAP && other.left < self.right() + GAP
    }
}

/// Returns the texts to draw. None of them touches another one, or leaves the diagram.
pub(super) fn placed(picture: &DiagramDrawing<'_>) -> Vec<Label> {
    let mut wanted = wanted(picture);
    wanted.retain(|label| label.left >= 0.0 && label.right() <= picture.chart.size.width);
    wanted.order_by_key(|label| label.kind);

    let mut placed: Vec<Label> = Vec::new();
    for label in wanted {
        if !placed.iter().any(|other| other.touches(&label)) {
            placed.push(label);
        }
    }
    placed
}

fn wanted(picture: &DiagramDrawing<'_>) -> Vec<Label> {
    let chart = &picture.chart;
    let mut labels = Vec::from_iter(names(picture));

    let (ticks, decimals) = chart.ticks();
    let below = chart.size.height - 8.0;
    labels.extend(
        ticks.into_iter().map(|at| Label::new(LabelKind::Time, time(at, decimals), chart.x(at), below).centred()),
    );

    if !chart.is_thin() {
        chart.numbering.ids(chart.servers).for_each(|server| phases(picture, server, &mut labels));
    }
    if chart.pitch() >= PITCH_MIN {
        labels.extend(elections(picture));
        labels.extend(requests(picture));
    }
    labels
}

fn names(picture: &DiagramDrawing<'_>) -> impl Iterator<Item = Label> {
    let chart = &picture.chart;
    let servers = chart.numbering.ids(chart.servers).map(Address::Server);
    let clients = (1..=chart.clients as u32).map(|id| Address::Client(ClientId(id)));
    servers.chain(clients).map(|lane| {
        let kind = if picture.lane == Some(lane) { LabelKind::LitName } else { LabelKind::Name };
        Label::new(kind, lane.to_string(), 2.0, picture.chart.y(lane))
    })
}

fn time(at: Instant, decimals: usize) -> String {
    let ms = at.as_micros() / 1_000;
    match decimals {
        0 => format!("{} s", ms / 1_000),
        1 => format!("{}.{} s", ms / 1_000, ms / 100 % 10),
        2 => format!("{}.{:02} s", ms / 1_000, ms / 10 % 100),
        _ => format!("{}.{:03} s", ms / 1_000, ms % 1_000),
    }
}

/// Adds the outages of a server, and the terms in which it follows.
fn phases(picture: &DiagramDrawing<'_>, server: NodeId, labels: &mut Vec<Label>) {
    let y = picture.chart.y(Address::Server(server));
    let mut term = None;
    for span in picture.spans(server) {
        let (phase, start, end) = (span.phase, span.start, span.end);
        let is_new = term.replace(phase.term).map_or(start > SIDE, |before| before != phase.term);
        let label = match phase.role {
            None => Label::new(LabelKind::Outage, "crashed".to_owned(), f64::midpoint(start, end), y).centred(),
            Some(_) if phase.paused => {
                Label::new(LabelKind::Outage, "paused".to_owned(), f64::midpoint(start, end), y).centred()
            }
            Some(Role::Follower) if is_new => {
                Label::new(LabelKind::FollowerTerm, format!("t{}", phase.term), start + 8.0, y - 8.0)
            }
            Some(_) => continue,
        };
        labels.extend((label.right() + 2.0 * GAP <= end).then_some(label));
    }
}

/// Returns the term above the mark of each election and of each victory.
fn elections(picture: &DiagramDrawing<'_>) -> impl Iterator<Item = Label> {
    let chart: &Chart = &picture.chart;
    picture.scene.moments.iter().filter_map(|moment| {
        let (kind, term) = match moment.kind {
            MomentKind::Leader(term) => (LabelKind::Leader, term),
            MomentKind::Election(term) => (LabelKind::Election, term),
            MomentKind::Commit(_) | MomentKind::Crash | MomentKind::Start => return None,
        };
        let y = chart.y(Address::Server(moment.server)) - chart.mark() - 6.0;
        let label = Label::new(kind, format!("term {term}"), chart.x(moment.at), y).centred();
        Some(Label { left: label.left.min(chart.size.width - label.width - 1.0).max(SIDE), ..label })
    })
}

/// Returns the requests that fit into their bars.
fn requests(picture: &DiagramDrawing<'_>) -> impl Iterator<Item = Label> {
    picture.calls().filter_map(|call| {
        let (kind, verdict) =
            if call.is_wrong { (LabelKind::WrongRequest, "not linearizable: ") } else { (LabelKind::Request, "") };
        let label = Label::new(kind, format!("{verdict}{}", heard(call.request)), call.start.max(SIDE) + 5.0, call.y);
        (label.right() + 3.0 < call.end).then_some(label)
    })
}

#[cfg(test)]
mod tests {
    use raftarium_sim::swarm::Chaos;
    use raftarium_sim::{Command, Op, Setup};

    use super::*;
    use crate::facts::diagram::PeriodContents;
    use crate::facts::names::leader;
    use crate::facts::numbering::Numbering;
    use crate::fixture;
    use crate::lab::messages::chart::Stretch;
    use crate::state::State;
    use crate::widgets::geometry::Size;

    /// Returns a run with random faults, writes, and an election after each step.
    fn troubled(seed: u64, servers: u32) -> State {
        let mut state = State::new(Setup { seed, servers, ..Setup::default() }, false);
        for step in 1..=if servers > 9 { 3 } else { 16 } {
            state.go(|timeline| timeline.seek(Instant::from_millis(step * 190)));
            let server = NodeId(1 + (step * 2 + seed) % u64::from(servers));
            let write = fixture::request(ClientId(1 + step as u32 % 3), Op::Put { key: "x".into(), value: "1".into() });
            let fault = state.run.with_world(|world| Chaos::Wild.draw(world));
            for command in fault.into_iter().chain([write, Command::TimeOut { server }]) {
                // The server may be down, and the client may be busy.
                _ = state.try_dispatch(command);
            }
        }
        state
    }

    /// Calls `look` with the diagram of a stretch of time.
    fn with_picture(state: &State, stretch: Stretch, sizes: &[Size], mut look: impl FnMut(&DiagramDrawing<'_>)) {
        let (view, (from, to)) = (&state.run.view, stretch.bounds());
        let scene = PeriodContents::read(&state.run.all_records(), view, from, to, state.run.longest_flight);
        let (servers, clients) = (view.servers.len(), state.run.setup.clients as usize);
        for &size in sizes {
            look(&DiagramDrawing {
                chart: Chart { size, stretch, numbering: Numbering::default(), servers, clients },
                scene: &scene,
                lives: &state.run.digest.lives,
                requests: &view.requests,
                wrong: None,
                now: state.playback.now,
                end: state.playback.end,
                lit: &[],
                lane: Some(Address::Server(NodeId(2))),
            });
        }
    }

    fn overlaps(labels: &[Label]) -> usize {
        let top = |label: &Label| label.y - label.kind.font().height / 2.0;
        let bottom = |label: &Label| label.y + label.kind.font().height / 2.0;
        let overlap = |one: &Label, other: &Label| {
            one.right().min(other.right()) > one.left.max(other.left)
                && bottom(one).min(bottom(other)) > top(one).max(top(other)) + 1e-9
        };
        let later = |(at, one)| labels[at + 1..].iter().filter(|other| overlap(one, other)).count();
        labels.iter().enumerate().map(later).sum()
    }

    #[test]
    fn no_label_is_tiny_or_overlaps_another_at_any_size_or_zoom() {
        const SIZES: [Size; 4] = [
            Size { width: 370.0, height: 180.0 },
            Size { width: 430.0, height: 222.0 },
            Size { width: 620.0, height: 380.0 },
            Size { width: 1_100.0, height: 640.0 },
        ];

        let (mut conflicts, mut kinds) = (0, Vec::new());
        for (seed, servers) in [(1, 3), (2, 3), (3, 5), (4, 5), (5, 7), (6, 9), (7, 51)] {
            let state = troubled(seed, servers);
            for (zoom, part) in [(0.01, 1), (0.3, 2), (1.0, 1), (1.0, 3), (3.0, 2), (8.0, 3), (50.0, 3)] {
                let now = Instant::from_micros(state.playback.now.as_micros() * part / 3);
                let stretch = Stretch::default().zoomed(zoom, 0.0, servers as usize).at(now);
                with_picture(&state, stretch, &SIZES, |picture| {
                    let (labels, size) = (placed(picture), picture.chart.size);
                    assert_eq!(overlaps(&labels), 0, "seed {seed}, zoom {zoom}, {size:?}: {labels:?}");
                    assert!(labels.iter().all(|label| (5.0..=size.height - 5.0).contains(&label.y)), "{labels:?}");
                    assert_eq!((labels[0].kind, labels[0].text.as_str()), (LabelKind::LitName, "S2"));

                    conflicts += overlaps(&wanted(picture));
                    kinds.extend(labels.iter().map(|label| label.kind));
                });
            }
        }

        assert!(conflicts > 1_000, "only {conflicts} labels have competed");
        for kind in [
            LabelKind::Time,
            LabelKind::Leader,
            LabelKind::Election,
            LabelKind::Request,
            LabelKind::Outage,
            LabelKind::FollowerTerm,
        ] {
            assert!(kinds.contains(&kind), "{kind:?}");
        }
        for Font { css, height, .. } in kinds.into_iter().map(LabelKind::font) {
            assert!(height >= 11.0 && css.contains(&format!("{height}px")), "{css}");
        }
    }

    #[test]
    fn a_victory_takes_the_place_of_its_election() {
        let state = fixture::after(fixture::start(), [fixture::at(300)]);
        let term = format!("term {}", leader(&state.run.view).expect("the first election has a winner").term);
        with_picture(&state, Stretch::default(), &[Size { width: 430.0, height: 222.0 }], |picture| {
            let terms = placed(picture).into_iter().filter(|label| label.text == term);
            assert_eq!(Vec::from_iter(terms.map(|label| label.kind)), [LabelKind::Leader]);
        });
    }
}
