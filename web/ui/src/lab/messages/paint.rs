//! Draws the space-time diagram.

use std::f64::consts::PI;

use raftarium_sim::Order;
use raftarium_sim::core::{NodeId, Role, Term};
use raftarium_sim::{Address, ClientId, PacketKind};
use web_sys::CanvasRenderingContext2d;

use crate::facts::diagram::{LineEnd, MomentKind};
use crate::facts::lives::Phase;
use crate::facts::request::{Standing, standing};
use crate::lab::messages::chart::{Chart, SIDE, usual};
use crate::lab::messages::labels::{LabelKind, placed};
use crate::lab::messages::picture::{Call, DiagramDrawing};
use crate::picture::ring::packet::{Shape, glyph};
use crate::picture::ring::paint::Palette;
use crate::widgets::geometry::Point;
use crate::widgets::term;

/// If more messages than this are visible, they have no arrowheads.
const HEADS_MOST: usize = 500;

pub(crate) struct Colours<'a> {
    pub(crate) palette: &'a Palette,
    pub(crate) ink: &'a str,
}

/// Draws the visible stretch of time.
pub(crate) fn paint(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>) {
    let chart = &picture.chart;
    axis(context, colours, chart);

    clip(context, chart);
    if let Some(lane) = picture.lane {
        context.set_global_alpha(0.12);
        context.set_fill_style_str(colours.palette.accent());
        context.fill_rect(SIDE, chart.y(lane) - chart.pitch() / 2.0, chart.width(), chart.pitch());
        context.set_global_alpha(1.0);
    }
    calls(context, colours, picture);
    for server in chart.numbering.ids(chart.servers) {
        life(context, colours, picture, server);
    }
    writes(context, colours, picture);
    messages(context, colours, picture);
    moments(context, colours, picture);
    context.restore();

    labels(context, colours, picture);

    clip(context, chart);
    veil(context, colours, picture);
    context.restore();
}

/// Keeps the names of the lanes free, until the context is restored.
fn clip(context: &CanvasRenderingContext2d, chart: &Chart) {
    context.save();
    context.begin_path();
    context.rect(SIDE, 0.0, chart.width(), chart.size.height);
    context.clip();
}

/// Draws a thin vertical line at each round time.
fn axis(context: &CanvasRenderingContext2d, colours: &Colours<'_>, chart: &Chart) {
    let (ticks, _) = chart.ticks();
    context.set_stroke_style_str(colours.palette.line());
    context.set_line_width(1.0);
    context.set_global_alpha(0.28);
    context.begin_path();
    for at in &ticks {
        let x = chart.x(*at).round() + 0.5;
        context.move_to(x, 4.0);
        context.line_to(x, chart.bottom() + 4.0);
    }
    context.stroke();
    context.set_global_alpha(1.0);
}

/// Draws a server's lane. The line is thick for a leader, dashed for a candidate, and dotted while the server is down.
fn life(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>, server: NodeId) {
    let chart = &picture.chart;
    let y = chart.y(Address::Server(server));
    for span in picture.spans(server).iter().filter(|span| span.end - span.start >= 0.3) {
        stroke_of(context, colours, &span.phase, chart);
        context.begin_path();
        context.move_to(span.start, y);
        context.line_to(span.end, y);
        context.stroke();
        dashes(context, &[]);
        context.set_global_alpha(1.0);
    }
}

fn stroke_of(context: &CanvasRenderingContext2d, colours: &Colours<'_>, phase: &Phase, chart: &Chart) {
    context.set_line_cap("butt");
    context.set_stroke_style_str(colours.palette.term(Some(phase.term)));
    let scale = if chart.is_thin() { 0.5 } else { 1.0 };
    let (width, dash): (f64, &[f64]) = match phase.role {
        None => (1.0, &[1.0, 7.0]),
        Some(_) if phase.paused => (1.0, &[2.0, 6.0]),
        Some(Role::Follower) => (2.4, &[]),
        Some(Role::PreCandidate) => (3.0, &[2.0, 4.0]),
        Some(Role::Candidate) => (4.0, &[7.0, 4.0]),
        Some(Role::Leader) => (8.0, &[]),
    };
    if phase.role.is_none() {
        context.set_stroke_style_str(colours.palette.line());
    }
    if phase.role.is_none() || phase.paused {
        context.set_global_alpha(0.7);
    }
    context.set_line_width((width * scale).max(1.0));
    dashes(context, dash);
}

fn dashes(context: &CanvasRenderingContext2d, dash: &[f64]) {
    let list: js_sys::Array = dash.iter().map(|part| wasm_bindgen::JsValue::from_f64(*part)).collect();
    let _ = context.set_line_dash(&list);
}

/// Draws each disk write as a small bar under the lane, from its start until it is durable.
fn writes(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>) {
    let chart = &picture.chart;
    let drop = (chart.pitch() * 0.28).clamp(2.0, 8.0);
    context.set_fill_style_str(colours.palette.line());
    for write in &picture.scene.writes {
        let (start, end) = (chart.x(write.began), chart.x(write.durable.unwrap_or(picture.end)));
        let y = chart.y(Address::Server(write.server)) + drop;
        context.fill_rect(start, y, (end - start).max(1.5), 3.0);
    }
}

/// The look of a message's line. Lines with the same look are drawn together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Stroke {
    back: bool,
    colour: usize,
    style: Style,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Style {
    Thin,
    Solid,
    Dashed,
    Dotted,
    Broad,
}

impl Style {
    const fn of(kind: PacketKind) -> Self {
        match glyph(kind).shape {
            Shape::Block | Shape::Pill => Self::Solid,
            Shape::Speck | Shape::Disc => Self::Thin,
            Shape::Diamond | Shape::Wedge => Self::Dashed,
            Shape::DottedDiamond | Shape::Dot => Self::Dotted,
            Shape::Stack => Self::Broad,
        }
    }
}

struct Drawn {
    stroke: Stroke,
    start: Point,
    end: Point,
    hollow: bool,
    crossed: bool,
    lost: bool,
    lit: bool,
}

/// The colour of client messages, which have no term.
const CLIENT: usize = Palette::ACCENT;

fn messages(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>) {
    let (chart, scene) = (&picture.chart, picture.scene);
    let usual = usual(scene);
    let touches = |of: Address| picture.lane.is_none_or(|lane| lane == of);
    let mut drawn: Vec<Drawn> = Vec::with_capacity(scene.lines.len());
    for line in &scene.lines {
        let (start, end) = chart.segment(line, usual);
        let glyph = glyph(line.what.kind);
        let lit = picture.lit.contains(&line.id);
        let back = if picture.lit.is_empty() { !touches(line.from) && !touches(line.to) } else { !lit };
        let colour = line.what.term.map_or(CLIENT, term::colour);
        let lost = matches!(line.end, LineEnd::Lost(..));
        let stroke = Stroke { back, colour, style: Style::of(line.what.kind) };
        drawn.push(Drawn { stroke, start, end, hollow: glyph.hollow, crossed: glyph.crossed, lost, lit });
    }
    drawn.order_by_key(|line| line.stroke);
    let heads = drawn.len() <= HEADS_MOST;
    for group in drawn.chunk_by(|one, other| one.stroke == other.stroke) {
        let Some(Stroke { back, colour, style }) = group.first().map(|line| line.stroke) else { continue };
        let colour = colours.palette.colour(colour);
        context.set_global_alpha(if back { 0.22 } else { 1.0 });
        let (width, dash): (f64, &[f64]) = match style {
            Style::Thin => (1.0, &[]),
            Style::Solid => (2.0, &[]),
            Style::Dashed => (1.7, &[6.0, 4.0]),
            Style::Dotted => (1.4, &[1.5, 3.5]),
            Style::Broad => (4.0, &[]),
        };
        context.set_stroke_style_str(colour);
        context.set_line_width(width);
        dashes(context, dash);
        context.begin_path();
        for line in group {
            context.move_to(line.start.x, line.start.y);
            context.line_to(line.end.x, line.end.y);
        }
        context.stroke();
        dashes(context, &[]);
        if heads {
            group.iter().filter(|line| !line.lost).for_each(|line| head(context, colours, line, colour));
        }
        for line in group.iter().filter(|line| line.lost) {
            cross(context, line.end, 4.0, colours.palette.bad(), 2.2);
        }
        for line in group.iter().filter(|line| line.crossed && heads && !line.lost) {
            cross(context, line.start.toward(line.end, 0.55), 3.2, colour, 1.8);
        }
    }
    context.set_global_alpha(1.0);
    for line in drawn.iter().filter(|line| line.lit) {
        context.set_stroke_style_str(colours.palette.accent());
        context.set_global_alpha(0.35);
        context.set_line_width(8.0);
        context.begin_path();
        context.move_to(line.start.x, line.start.y);
        context.line_to(line.end.x, line.end.y);
        context.stroke();
        context.set_global_alpha(1.0);
    }
}

/// Draws an arrowhead. Replies have a hollow one.
fn head(context: &CanvasRenderingContext2d, colours: &Colours<'_>, line: &Drawn, colour: &str) {
    const LONG: f64 = 7.0;
    const HALF: f64 = 3.2;
    let heading = line.start.direction(line.end);
    let aside = Point::new(-heading.y, heading.x);
    let base = line.end.along(heading, -LONG);
    let (left, right) = (base.along(aside, HALF), base.along(aside, -HALF));
    context.begin_path();
    context.move_to(line.end.x, line.end.y);
    context.line_to(left.x, left.y);
    context.line_to(right.x, right.y);
    context.close_path();
    context.set_fill_style_str(if line.hollow { colours.palette.panel() } else { colour });
    context.fill();
    if line.hollow {
        context.set_line_width(1.2);
        context.stroke();
    }
}

fn cross(context: &CanvasRenderingContext2d, at: Point, size: f64, colour: &str, width: f64) {
    context.set_stroke_style_str(colour);
    context.set_line_width(width);
    context.begin_path();
    for side in [1.0, -1.0] {
        context.move_to(at.x - size, at.y - size * side);
        context.line_to(at.x + size, at.y + size * side);
    }
    context.stroke();
}

/// Marks elections, leaders, commits, crashes and starts on the lanes. A broken rule is a line across all lanes.
fn moments(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>) {
    let chart = &picture.chart;
    let size = chart.mark();
    for moment in &picture.scene.moments {
        let at = Point::new(chart.x(moment.at), chart.y(Address::Server(moment.server)));
        match moment.kind {
            MomentKind::Election(of) => diamond(context, colours, at, size * 0.8, of, true),
            MomentKind::Leader(of) => diamond(context, colours, at, size, of, false),
            MomentKind::Commit(through) => {
                context.begin_path();
                let _ = context.arc(at.x, at.y, size * 0.55, 0.0, 2.0 * PI);
                context.set_fill_style_str(colours.palette.term(Some(through.term)));
                context.fill();
                context.set_stroke_style_str(colours.palette.panel());
                context.set_line_width(1.2);
                context.stroke();
            }
            MomentKind::Crash => cross(context, at, size * 0.8, colours.ink, 2.0),
            MomentKind::Start => {
                context.set_stroke_style_str(colours.ink);
                context.set_line_width(2.0);
                context.begin_path();
                context.move_to(at.x, at.y - size);
                context.line_to(at.x, at.y + size);
                context.stroke();
            }
        }
    }
    for (at, _) in &picture.scene.violations {
        let x = chart.x(*at);
        context.set_stroke_style_str(colours.palette.bad());
        context.set_fill_style_str(colours.palette.bad());
        context.set_line_width(1.8);
        context.begin_path();
        context.move_to(x, 12.0);
        context.line_to(x, chart.bottom());
        context.stroke();
        context.begin_path();
        context.move_to(x, 1.0);
        context.line_to(x + 7.0, 13.0);
        context.line_to(x - 7.0, 13.0);
        context.close_path();
        context.fill();
    }
}

fn diamond(context: &CanvasRenderingContext2d, colours: &Colours<'_>, at: Point, size: f64, of: Term, hollow: bool) {
    let colour = colours.palette.term(Some(of));
    context.begin_path();
    context.move_to(at.x, at.y - size);
    context.line_to(at.x + size, at.y);
    context.line_to(at.x, at.y + size);
    context.line_to(at.x - size, at.y);
    context.close_path();
    context.set_fill_style_str(if hollow { colours.palette.panel() } else { colour });
    context.fill();
    context.set_stroke_style_str(if hollow { colour } else { colours.palette.panel() });
    context.set_line_width(1.8);
    context.stroke();
}

/// Draws the lanes of the clients, and each request as a bar.
fn calls(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>) {
    let chart = &picture.chart;
    context.set_stroke_style_str(colours.palette.line());
    context.set_line_width(1.0);
    context.set_global_alpha(0.5);
    context.begin_path();
    for client in 1..=chart.clients as u32 {
        let y = chart.y(Address::Client(ClientId(client)));
        context.move_to(SIDE, y);
        context.line_to(chart.x(picture.end.min(chart.stretch.bounds().1)), y);
    }
    context.stroke();
    context.set_global_alpha(1.0);

    let half = (chart.pitch() * 0.3).clamp(2.0, 9.0);
    for Call { request, start, end, y, is_wrong } in picture.calls() {
        let standing = standing(request);
        let colour = match standing {
            Standing::Waiting | Standing::Done => colours.palette.accent(),
            Standing::Refused | Standing::Unknown => colours.palette.bad(),
        };
        let colour = if is_wrong { colours.palette.bad() } else { colour };
        context.set_fill_style_str(colours.palette.panel());
        context.fill_rect(start, y - half, (end - start).max(2.0), half * 2.0);
        context.set_stroke_style_str(colour);
        context.set_line_width(if is_wrong { 2.6 } else { 1.3 });
        dashes(context, if standing == Standing::Done { &[] } else { &[3.0, 3.0] });
        context.stroke_rect(start, y - half, (end - start).max(2.0), half * 2.0);
        dashes(context, &[]);
    }
}

/// Fades the future, and draws a line at the current time.
fn veil(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>) {
    let chart = &picture.chart;
    let x = chart.x(picture.now);
    context.set_global_alpha(0.6);
    context.set_fill_style_str(colours.palette.panel());
    context.fill_rect(x, 0.0, (chart.size.width - x).max(0.0), chart.bottom());
    context.set_global_alpha(1.0);
    context.set_stroke_style_str(colours.palette.accent());
    context.set_line_width(2.0);
    context.begin_path();
    context.move_to(x, 2.0);
    context.line_to(x, chart.bottom() + 4.0);
    context.stroke();
}

/// Writes all texts. A rim in the colour of the ground keeps them legible where lines cross them.
fn labels(context: &CanvasRenderingContext2d, colours: &Colours<'_>, picture: &DiagramDrawing<'_>) {
    context.set_text_baseline("middle");
    context.set_line_join("round");
    context.set_line_width(3.0);
    context.set_stroke_style_str(colours.palette.panel());

    for group in placed(picture).chunk_by(|one, other| one.kind == other.kind) {
        let kind = group[0].kind;
        let is_centred = matches!(kind, LabelKind::Time | LabelKind::Leader | LabelKind::Election | LabelKind::Outage);
        context.set_font(kind.font().css);
        context.set_text_align(if is_centred { "center" } else { "left" });
        context.set_fill_style_str(if kind == LabelKind::LitName { colours.palette.accent() } else { colours.ink });

        for label in group {
            let x = label.left + if is_centred { label.width / 2.0 } else { 0.0 };
            if kind > LabelKind::Time {
                let _ = context.stroke_text_with_max_width(&label.text, x, label.y, label.width);
            }
            let _ = context.fill_text_with_max_width(&label.text, x, label.y, label.width);
        }
    }
}
