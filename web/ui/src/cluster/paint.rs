//! Draws on the canvas of the cluster. The shape shows the kind of a message, and the colour its term.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::f64::consts::{FRAC_PI_2, PI};
use std::time::Duration;

use raftarium_sim::core::{Instant, Term, Timer};
use raftarium_sim::{PacketId, PacketKind, ServerView, View};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, Path2d};

use crate::browser::window;
use crate::cluster::mark::{Mark, marks};
use crate::cluster::packet::{Shape, glyph, is_routine};
use crate::cluster::ring::Ring;
use crate::cluster::wait::{WHOLE, lease, wait};
use crate::state::Selection;
use crate::widgets::geometry::Point;
use crate::widgets::term;
use crate::widgets::trig::angle;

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
    /// The longest possible lease.
    pub(crate) longest: Duration,
    /// The labels of messages.
    pub(crate) cargo: &'a [(PacketId, String)],
}

/// Draws all countdowns, disk writes and messages.
pub(crate) fn paint(context: &CanvasRenderingContext2d, palette: &Palette, picture: &Picture<'_>) {
    let Picture { ring, view, now, selection, .. } = picture;
    for (server, &place) in view.servers.iter().zip(&ring.servers) {
        countdowns(context, palette, picture, server, place);
    }
    // Heartbeats of an idle cluster are less important than everything else.
    let idle = view.servers.iter().all(|server| server.log.last().is_none_or(|last| last.committed));
    let size = size(ring);
    for mark in marks(view, ring, *now) {
        if ring.still {
            let (from, to) = mark.flight.way;
            context.set_global_alpha(0.4);
            context.begin_path();
            context.move_to(from.x, from.y);
            context.line_to(to.x, to.y);
            stroke(context, palette.term(mark.packet.what.term), 1.5);
        }
        let routine = idle && is_routine(mark.packet.what.kind);
        context.set_global_alpha(mark.flight.strength * if routine { 0.4 } else { 1.0 });
        context.save();
        let _ = context.translate(mark.flight.place.x, mark.flight.place.y);
        let _ = context.scale(size, size);
        match picture.cargo.iter().find(|(id, _)| *id == mark.packet.id && !mark.flight.lost && !ring.crowded) {
            Some((_, write)) => {
                let scale = if ring.tight { 1.0 } else { 1.25 };
                let _ = context.scale(scale, scale);
                labelled(context, palette, &mark, write);
            }
            None => message(context, palette, &mark),
        }
        if matches!(selection, Selection::Packet(chosen) if chosen.id == mark.packet.id) {
            context.begin_path();
            let _ = context.arc(0.0, 0.0, 14.0, 0.0, 2.0 * PI);
            stroke(context, palette.accent(), 2.0);
        }
        context.restore();
    }
    context.set_global_alpha(1.0);
}

/// Returns the size of the symbols, relative to their usual size.
const fn size(ring: &Ring) -> f64 {
    match (ring.many, ring.large) {
        (true, _) => 0.6,
        (false, true) => 1.35,
        (false, false) => 1.0,
    }
}

/// Draws the arcs around a server, which start at the top and shrink, and its unfinished disk writes.
fn countdowns(
    context: &CanvasRenderingContext2d,
    palette: &Palette,
    picture: &Picture<'_>,
    server: &ServerView,
    place: Point,
) {
    let Picture { ring, now, longest, .. } = picture;
    let (colour, size) = (palette.term(Some(server.term)), size(ring));
    let arc = |radius: f64, left: u64, colour: &str, width: f64| {
        let end = 2.0 * PI * ring.steady(left) as f64 / WHOLE as f64;
        context.begin_path();
        let _ = context.arc(place.x, place.y, radius, -FRAC_PI_2, end - FRAC_PI_2);
        stroke(context, colour, width * size);
    };
    if let Some(wait) = wait(server, *now) {
        let (colour, width) = match wait.timer {
            Timer::Election => (palette.line(), 3.5),
            Timer::Heartbeat => (palette.line(), 1.8),
            Timer::CheckQuorum => (colour, 1.8),
            Timer::Read | Timer::Transfer | Timer::Forward => (palette.ink(), 1.8),
        };
        arc(ring.radius + ring.arc(), wait.left, colour, width);
    }
    if let Some(left) = lease(server, *now, *longest) {
        // In a large cluster, the servers cover the inside of this canvas.
        let radius = if ring.many { ring.radius + ring.arc() + 3.0 } else { ring.radius - 5.5 };
        arc(radius, left, palette.ink(), 2.0);
    }
    if server.writes > 0 {
        const DRUM: &str = "M-6 -4.5V4.5C-6 7.5 6 7.5 6 4.5V-4.5C6 -7.5 -6 -7.5 -6 -4.5C-6 -1.5 6 -1.5 6 -4.5";
        context.save();
        let _ = context.translate(place.x - ring.radius * 0.78, place.y + ring.radius * 0.78);
        let _ = context.scale(size, size);
        shape(context, DRUM, palette.panel(), colour, 1.5);
        if server.writes > 1 {
            text(context, &server.writes.to_string(), palette.ink(), 1.8);
        }
        context.restore();
    }
}

/// Draws a message with its write at the origin.
fn labelled(context: &CanvasRenderingContext2d, palette: &Palette, mark: &Mark<'_>, write: &str) {
    const SHORT: &str = "M-12 -8H12Q16 -8 16 -4V4Q16 8 12 8H-12Q-16 8 -16 4V-4Q-16 -8 -12 -8Z";
    const LONG: &str = "M-20 -8H20Q24 -8 24 -4V4Q24 8 20 8H-20Q-24 8 -24 4V-4Q-24 -8 -20 -8Z";
    let outline = if write.len() > 4 { LONG } else { SHORT };
    shape(context, outline, palette.panel(), palette.term(mark.packet.what.term), 2.0);
    text(context, write, palette.ink(), 0.5);
}

/// Draws a message at the origin.
fn message(context: &CanvasRenderingContext2d, palette: &Palette, mark: &Mark<'_>) {
    let Mark { packet, flight } = mark;
    let glyph = glyph(packet.what.kind);
    let colour = palette.term(packet.what.term);
    // A thin block is at a right angle to the link, so that it looks like a pulse. A wedge points in its direction.
    let turned = matches!(glyph.shape, Shape::ThinBlock | Shape::Wedge);
    let turn = if turned { angle(flight.heading.x, flight.heading.y) + FRAC_PI_2 } else { 0.0 };
    let _ = context.rotate(turn);
    if glyph.hollow || glyph.shape == Shape::DottedDiamond {
        shape(context, glyph.shape.path(), palette.panel(), colour, 2.5);
    } else {
        shape(context, glyph.shape.path(), colour, palette.panel(), 1.5);
    }
    let _ = context.rotate(-turn);
    if let PacketKind::Append { entries: entries @ 2.. } = packet.what.kind {
        text(context, &entries.to_string(), palette.panel(), 0.5);
    }
    if glyph.crossed {
        shape(context, "M-3 -3L3 3M3 -3L-3 3", "transparent", colour, 1.8);
    }
    if flight.lost {
        shape(context, "M-7 -7L7 7M7 -7L-7 7", "transparent", palette.bad(), 3.0);
    }
}

fn shape(context: &CanvasRenderingContext2d, path: &'static str, fill: &str, edge: &str, width: f64) {
    thread_local! {
        static PATHS: RefCell<BTreeMap<&'static str, Path2d>> = const { RefCell::new(BTreeMap::new()) };
    }
    let known = PATHS.with_borrow(|paths| paths.get(path).cloned());
    let Some(path) = known.or_else(|| {
        let new = Path2d::new_with_path_string(path).ok()?;
        PATHS.with_borrow_mut(|paths| paths.insert(path, new.clone()));
        Some(new)
    }) else {
        return;
    };
    context.set_fill_style_str(fill);
    context.fill_with_path_2d(&path);
    context.set_stroke_style_str(edge);
    context.set_line_width(width);
    context.stroke_with_path(&path);
}

fn stroke(context: &CanvasRenderingContext2d, colour: &str, width: f64) {
    context.set_stroke_style_str(colour);
    context.set_line_width(width);
    context.stroke();
}

/// Writes a small number in the middle, moved down by `y`.
fn text(context: &CanvasRenderingContext2d, text: &str, colour: &str, y: f64) {
    context.set_font("700 10px system-ui, sans-serif");
    context.set_text_align("center");
    context.set_text_baseline("middle");
    context.set_fill_style_str(colour);
    let _ = context.fill_text(text, 0.0, y);
}
