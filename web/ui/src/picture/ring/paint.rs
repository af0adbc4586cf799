//! Draws the moving parts of the cluster. The shape shows the kind of a message, and the colour its term.

use std::f64::consts::FRAC_PI_2;
use std::time::Duration;

use raftarium_sim::core::{Instant, Term, Timer};
use raftarium_sim::{PacketId, PacketKind, ServerView, View};
use web_sys::HtmlCanvasElement;

use crate::browser::window;
use crate::facts::selection::Selection;
use crate::facts::traffic::is_quiet;
use crate::picture::ring::brush::{Brush, CLEAR, Ink, Pose, TYPE};
use crate::picture::ring::layout::Ring;
use crate::picture::ring::mark::{Mark, marks};
use crate::picture::ring::obstacles::Area;
use crate::picture::ring::packet::{CROSS, Shape, glyph};
use crate::picture::ring::wait::{WHOLE, Wait, lease, part, wait};
use crate::picture::words::width_in_ems;
use crate::widgets::geometry::Point;
use crate::widgets::term;
use crate::widgets::trig::{angle, within};

/// An election timer with less time left stands out. Heartbeats restart it earlier.
const RUNS_LOW: u64 = WHOLE / 2;

/// The colours of the current theme.
pub(crate) struct Palette {
    colours: Vec<String>,
}

impl Palette {
    /// The CSS classes that define the colours: first those of the terms, then the others.
    pub(crate) const CLASSES: [&'static str; 13] = [
        "t0",
        "t1",
        "t2",
        "t3",
        "t4",
        "t5",
        "t6",
        "t7",
        "panel-colour",
        "line-colour",
        "bad-colour",
        "accent-colour",
        "ink-colour",
    ];

    /// Reads the colours from the elements in `canvas`. There is one element for each of [`Self::CLASSES`].
    pub(crate) fn read(canvas: &HtmlCanvasElement) -> Self {
        let children = canvas.children();
        let colour = |at: usize| {
            let element = children.item(u32::try_from(at).ok()?)?;
            window().get_computed_style(&element).ok()??.get_property_value("color").ok()
        };
        Self { colours: (0..Self::CLASSES.len()).map(|at| colour(at).unwrap_or_default()).collect() }
    }

    /// The index of the accent colour, which marks commands and the selection.
    pub(crate) const ACCENT: usize = 11;

    /// Returns the colour at an index of [`Self::CLASSES`].
    pub(crate) fn colour(&self, at: usize) -> &str {
        &self.colours[at]
    }

    pub(crate) fn term(&self, term: Option<Term>) -> &str {
        term.map_or_else(|| self.accent(), |term| &self.colours[term::colour(term)])
    }

    pub(crate) fn panel(&self) -> &str {
        &self.colours[8]
    }

    pub(crate) fn line(&self) -> &str {
        &self.colours[9]
    }

    pub(crate) fn bad(&self) -> &str {
        &self.colours[10]
    }

    pub(crate) fn accent(&self) -> &str {
        &self.colours[Self::ACCENT]
    }

    pub(crate) fn ink(&self) -> &str {
        &self.colours[12]
    }
}

/// The data to draw.
pub(crate) struct Picture<'a> {
    pub(crate) ring: &'a Ring,
    pub(crate) view: &'a View,
    pub(crate) now: Instant,
    pub(crate) selection: Selection,
    /// The time of a full arc: the longest possible lease, or in a primer the longest election timeout.
    pub(crate) longest: Duration,
    /// The labels of messages.
    pub(crate) cargo: &'a [(PacketId, String)],
}

/// Draws all countdowns, disk writes and messages.
pub(crate) fn paint<'a>(brush: &Brush<'a>, palette: &'a Palette, picture: &Picture<'_>) {
    let Picture { ring, view, now, selection, .. } = picture;
    for (server, &place) in view.servers.iter().zip(&ring.servers) {
        countdowns(brush, palette, picture, server, place);
    }

    let size = size(ring);
    for mark in marks(view, ring, *now) {
        let Mark { packet, flight } = mark;
        let mut pose = Pose { scale: size, opacity: flight.strength, ..Pose::at(flight.place) };
        let label = picture.cargo.iter().find(|(id, _)| *id == packet.id && !flight.lost);
        if let Some((_, label)) = label {
            let half = Point::new(TYPE * width_in_ems(label) / 2.0 + 8.0, 9.0);
            pose = pose_of_label(ring, pose, half, packet.what.kind);
            if ring.plan.is_primer {
                arrowhead(brush, palette, &pose, &mark, half);
            }
            brush.pill(&pose, half, palette.panel(), palette.term(packet.what.term));
            brush.text(&pose, label, palette.ink(), 0.5);
        } else if is_quiet(view, packet) {
            quiet(brush, palette, &pose, &mark);
        } else {
            message(brush, palette, &pose, &mark);
        }

        if matches!(selection, Selection::Packet(chosen) if chosen.id == packet.id) {
            brush.shape(&pose, "M14 0A14 14 0 0 0-14 0A14 14 0 0 0 14 0", CLEAR, palette.accent(), 2.0);
        }
    }
}

/// Returns the size of the symbols, relative to their usual size.
fn size(ring: &Ring) -> f64 {
    if ring.many { 0.6 } else { within(ring.radius / 36.0, if ring.plan.ease.large { 1.35 } else { 1.0 }, 1.7) }
}

/// Whether there is nothing to draw. Among many servers, this is so between two rounds of heartbeats.
pub(crate) fn is_blank(palette: &Palette, picture: &Picture<'_>) -> bool {
    let is_idle = |server: &ServerView| {
        server.writes == 0 && server.lease.is_none() && countdown(palette, picture, server).is_none()
    };
    picture.view.packets.is_empty() && picture.view.servers.iter().all(is_idle)
}

/// A visible timer.
struct Countdown<'a> {
    ink: Ink<'a>,
    /// The remaining part of [`WHOLE`].
    left: u64,
}

/// Returns the timer of a server. Among many servers, the timers that belong to every heartbeat aren't drawn.
fn countdown<'a>(palette: &'a Palette, picture: &Picture<'_>, server: &ServerView) -> Option<Countdown<'a>> {
    if picture.ring.plan.is_plain {
        return None;
    }

    // All arcs of a primer have one scale, so a shorter timeout has a shorter arc from the start.
    if picture.ring.plan.is_primer {
        let ink = Ink { colour: palette.line(), width: 3.0 * size(picture.ring), opacity: 1.0 };
        return Some(Countdown { ink, left: part(server.deadline?.at.since(picture.now), picture.longest) });
    }

    let Wait { timer, left } = wait(server, picture.now)?;
    let (colour, width, opacity) = match timer {
        Timer::Election if left < RUNS_LOW => (palette.line(), 2.5, 1.0),
        Timer::Election if server.leader.is_none() => (palette.line(), 2.0, 0.55),
        Timer::Election | Timer::Heartbeat if picture.ring.many => return None,
        Timer::Election | Timer::Heartbeat => (palette.line(), 1.5, 0.35),
        Timer::CheckQuorum => (palette.term(Some(server.term)), 1.5, 1.0),
        Timer::Read | Timer::Transfer | Timer::Forward => (palette.ink(), 1.5, 1.0),
    };
    Some(Countdown { ink: Ink { colour, width: width * size(picture.ring), opacity }, left })
}

/// Draws the arcs around a server, which start at the top and shrink, and its unfinished disk writes.
fn countdowns<'a>(brush: &Brush<'a>, palette: &'a Palette, picture: &Picture<'_>, server: &ServerView, place: Point) {
    let Picture { ring, now, longest, .. } = picture;
    let (colour, size) = (palette.term(Some(server.term)), size(ring));
    let arc = |radius: f64, Countdown { ink, left }: Countdown<'a>| {
        brush.dip(ink);
        brush.arc(place, radius.max(1.0), ring.steady(left) as f64 / WHOLE as f64);
    };

    if let Some(timer) = countdown(palette, picture, server) {
        arc(ring.radius + ring.arc(), timer);
    }
    if let Some(left) = lease(server, *now, *longest) {
        let ink = Ink { colour: palette.ink(), width: 2.0 * size, opacity: 1.0 };
        arc(ring.radius - if ring.many { 3.0 } else { 5.5 }, Countdown { ink, left });
    }
    if server.writes > 0 {
        const DRUM: &str = "M-6 -4.5V4.5C-6 7.5 6 7.5 6 4.5V-4.5C6 -7.5 -6 -7.5 -6 -4.5C-6 -1.5 6 -1.5 6 -4.5";
        let pose =
            &Pose { scale: size, ..Pose::at(Point::new(place.x - ring.radius * 0.78, place.y + ring.radius * 0.78)) };
        brush.shape(pose, DRUM, palette.panel(), colour, 1.5);
        if server.writes > 1 {
            brush.text(pose, &server.writes.to_string(), palette.ink(), 1.8);
        }
    }
}

/// Draws a heartbeat as a faint dot, and its reply as a faint ring.
fn quiet<'a>(brush: &Brush<'a>, palette: &'a Palette, pose: &Pose, Mark { packet, flight }: &Mark<'_>) {
    if flight.lost {
        let pose = Pose { opacity: 0.6 * pose.opacity, ..*pose };
        return brush.shape(&pose, "M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5", CLEAR, palette.bad(), 1.8);
    }

    brush.dip(Ink { colour: palette.term(packet.what.term), width: 1.4 * pose.scale, opacity: 0.7 });
    if glyph(packet.what.kind).hollow {
        brush.arc(pose.place, 2.8 * pose.scale, 1.0);
    } else {
        brush.dot(pose.place, 3.2 * pose.scale);
    }
}

/// Returns the size and the place of a message with a label. `half` is half its usual size.
fn pose_of_label(ring: &Ring, pose: Pose, half: Point, kind: PacketKind) -> Pose {
    if !ring.plan.is_primer {
        return Pose { scale: within(ring.radius / 30.0, 1.0, 2.0), ..pose };
    }

    // A whole word would cover the text of its sender or its receiver, so it waits at their edges.
    let scale = (0.85 * ring.plan.font() / TYPE).max(1.0);
    let mut area = Area::frame(pose.place, Point::new(half.x * scale, half.y * scale));
    let servers = ring.servers.iter().map(|place| Area::disc(*place, ring.radius + 4.0 * scale));
    for end in servers.chain(ring.clients.iter().map(|seat| seat.frame)) {
        area = area.beside(&end, end.centre.direction(pose.place));
    }

    // On a phone, the tally of a candidate stands right beside its links, so votes pass it on the inside of the ring.
    if matches!(kind, PacketKind::VoteRequest | PacketKind::VoteReply { .. }) {
        for label in &ring.labels {
            area = area.beside(label, label.centre.direction(ring.oval.centre));
        }
    }
    Pose { scale, place: area.centre, ..pose }
}

/// Draws a tip at the front of a label, so that a still picture tells who is speaking to whom.
fn arrowhead(brush: &Brush<'_>, palette: &Palette, pose: &Pose, mark: &Mark<'_>, half: Point) {
    let heading = mark.flight.heading;
    let to_edge = (half.y / heading.y.abs()).min(half.y + (half.x - half.y) * heading.x.abs());
    let tip =
        Pose { place: pose.place.along(heading, to_edge * pose.scale), turn: angle(heading.x, heading.y), ..*pose };
    brush.shape(&tip, "M1.5 -4.5L9 0L1.5 4.5Z", palette.term(mark.packet.what.term), CLEAR, 1.0);
}

/// Draws a message.
fn message(brush: &Brush<'_>, palette: &Palette, pose: &Pose, mark: &Mark<'_>) {
    let Mark { packet, flight } = mark;
    let glyph = glyph(packet.what.kind);
    let colour = palette.term(packet.what.term);
    // A wedge points in its direction.
    let turned = glyph.shape == Shape::Wedge;
    let turn = if turned { angle(flight.heading.x, flight.heading.y) + FRAC_PI_2 } else { 0.0 };
    let turned = &Pose { turn, ..*pose };
    if glyph.hollow || glyph.shape == Shape::DottedDiamond {
        brush.shape(turned, glyph.shape.path(), palette.panel(), colour, 2.5);
    } else {
        brush.shape(turned, glyph.shape.path(), colour, palette.panel(), 1.5);
    }
    if let PacketKind::Append { entries: entries @ 2.. } = packet.what.kind {
        brush.text(pose, &entries.to_string(), palette.panel(), 0.5);
    }
    if glyph.crossed {
        brush.shape(pose, "M-3 -3L3 3M3 -3L-3 3", CLEAR, colour, 1.8);
    }
    if flight.lost {
        brush.shape(pose, CROSS, CLEAR, palette.bad(), 3.0);
    }
}
