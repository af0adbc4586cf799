//! Lays out the panel "Roles".
//!
//! ```text
//!    ╭─ Campaign ─╮  Retry  ╭── Win ──╮
//! [follower]     [candidate]     [leader]
//!  ↑  ↑  ╰─ GiveUp ─╯               │
//!  │  ╰──────── StepDown ───────────╯
//!  │ Restart
//! [crashed]
//! ```
//!
//! The boxes and the arrows don't depend on the roles, and each label has a space of its own. So only the discs move.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::label::Space;
use super::{Arrow, Place, Roles, Server, words};
use crate::pictures::panel::{Anchor, Drawing, Finish, Labels, Point, Room, Shape, Subject, Tone, point, text_width};

/// The narrowest drawing in which every label fits.
const WIDTH_MIN: i32 = 300;
/// From this width on, the box of the leaders is as wide as the others. Below it, the others need the space for their discs.
const WIDE: i32 = 480;
/// The space for outlines at the edges of the drawing, and between discs.
const MARGIN: i32 = 2;
/// The radii of the smallest disc, and of the smallest disc that has a name.
const DOT: i32 = 3;
const NAMED: i32 = 11;
/// More servers than this are a crowd.
const FEW: usize = 9;
/// The smallest type.
const TYPE_MIN: i32 = 11;
/// The distance of the arrow of a restart from the left edge.
const RESTART_X: i32 = 16;

/// A rectangle.
#[derive(Clone, Copy)]
struct Area {
    left: i32,
    top: i32,
    width: i32,
    height: i32,
}

impl Area {
    /// Returns the x coordinate at this percentage of the width.
    const fn x(self, percent: i32) -> i32 {
        self.left + self.width * percent / 100
    }

    const fn bottom(self) -> i32 {
        self.top + self.height
    }

    /// Returns the number of discs that fit side by side.
    fn columns(self, radius: i32) -> i32 {
        (self.width / pitch(radius)).max(1)
    }

    /// Returns the height that this number of discs need.
    fn height_for(self, discs: i32, radius: i32) -> i32 {
        (discs + self.columns(radius) - 1) / self.columns(radius) * pitch(radius)
    }

    /// Returns the largest radius, up to `largest`, with which this number of discs fit.
    fn radius_for(self, discs: i32, largest: i32) -> i32 {
        (DOT..=largest).rev().find(|&radius| self.height_for(discs, radius) <= self.height).unwrap_or(DOT)
    }
}

/// Returns the distance between the centres of two discs.
const fn pitch(radius: i32) -> i32 {
    2 * radius + MARGIN + radius / 7 * radius / 12
}

fn count<T>(items: &[T]) -> i32 {
    i32::try_from(items.len()).unwrap_or(i32::MAX)
}

/// A drawing in the making.
struct Layout<'a> {
    roles: &'a Roles,
    labels: &'a Labels,
    width: i32,
    /// The size of the labels' type.
    size: i32,
    /// The height of a line of text.
    line: i32,
    /// The height of a curved arrow.
    rise: i32,
    /// The number of lines for a label below the boxes.
    lines_below: i32,
    /// The discs and their names. They come last, so that they glide above everything else.
    discs: Vec<Shape>,
    shapes: Vec<Shape>,
}

impl Roles {
    /// Lays the panel out.
    #[must_use]
    pub fn draw(&self, room: Room) -> Drawing {
        self.draw_with(room, &Labels::default())
    }

    /// Lays the panel out with translated labels. The description stays English.
    #[must_use]
    pub fn draw_with(&self, room: Room, labels: &Labels) -> Drawing {
        let width = room.width.max(WIDTH_MIN);
        let size = (width / 40).min(room.height / 22).clamp(12, 20);
        let (line, rise) = (size + size / 5, (room.height / 13).clamp(11, 2 * size));
        let lines_below = if room.height < 280 { 1 } else { 2 };
        let mut layout =
            Layout { roles: self, labels, width, size, line, rise, lines_below, discs: Vec::new(), shapes: Vec::new() };

        // The boxes get the height that is left, if their discs can use it.
        let rows = Place::ROWS.into_iter().filter(|&row| row == Place::Crashed || !self.servers_in(row).is_empty());
        let rows = Vec::from_iter(rows);
        let above = 2 * line + rise + MARGIN;
        let below = rise + 2 * lines_below * line + layout.gap() + 3 * MARGIN;
        let fixed = above + below + count(&rows) * (layout.row_height() + MARGIN);
        let mut boxes = layout.boxes();
        let height_for =
            |inside: Area, radius| layout.heading() + inside.height_for(count(&self.servers), radius) + MARGIN;
        let inside = layout.inside(boxes[0]);
        let wanted = (height_for(inside, layout.radius()) + size).max(8 * size);
        let least = height_for(inside, DOT).max(layout.heading() + pitch(NAMED) + MARGIN);
        let height = (room.height - fixed).min(wanted).max(least);

        // Many old leaders can need more height in their narrow box.
        let leaders = layout.inside(boxes[2]).height_for(count(&self.servers_in(Place::Leader)), DOT);
        let height = height.max(layout.heading() + leaders + MARGIN);

        let top = above + (room.height - fixed - height).max(0) / 2;
        for area in &mut boxes {
            (area.top, area.height) = (top, height);
        }
        let radius = layout.inside(boxes[0]).radius_for(count(&self.servers), layout.radius());
        for (place, area) in Place::BOXES.into_iter().zip(boxes) {
            layout.add_box(place, area, radius);
        }

        let mut y = top + height + below;
        layout.add_arrows_above(boxes);
        layout.add_arrows_below(boxes, y);
        for place in rows {
            layout.add_row(place, y, radius);
            y += layout.row_height() + MARGIN;
        }

        layout.shapes.append(&mut layout.discs);
        let size = Room { width, height: room.height.max(y) };
        Drawing { size, shapes: layout.shapes, description: words::description(self) }
    }
}

/// The places and their discs.
impl Layout<'_> {
    /// Returns the radius of a disc that has all the space that it needs.
    const fn radius(&self) -> i32 {
        self.size * 3 / 2 - 2
    }

    /// Returns the space between a label and the arrow below it.
    const fn gap(&self) -> i32 {
        self.rise / 3
    }

    /// Returns the height of a box's heading.
    const fn heading(&self) -> i32 {
        self.line + self.rise / 2
    }

    fn row_height(&self) -> i32 {
        (self.rise * 3 / 2).max(pitch(NAMED)) + MARGIN
    }

    /// Returns the three boxes, without their heights.
    const fn boxes(&self) -> [Area; 3] {
        let (all, gap) = (self.width - 2 * MARGIN, if self.width < WIDE { 8 } else { self.width / 22 });
        let last = if self.width < WIDE { all / 5 } else { (all - 2 * gap) / 3 };
        let width = (all - 2 * gap - last) / 2;
        let first = Area { left: MARGIN, top: 0, width, height: 0 };
        [first, Area { left: MARGIN + width + gap, ..first }, Area { left: MARGIN + all - last, width: last, ..first }]
    }

    /// Returns the part of a box that has the discs.
    const fn inside(&self, area: Area) -> Area {
        Area {
            left: area.left + MARGIN,
            top: area.top + self.heading(),
            width: area.width - 2 * MARGIN,
            height: area.height - self.heading() - MARGIN,
        }
    }

    fn add_box(&mut self, place: Place, area: Area, radius: i32) {
        self.shapes.push(Shape::rectangle(
            key("box", place as u8),
            point(area.left, area.top),
            area.width,
            area.height,
        ));

        let at = point(area.x(50), area.top + self.heading() - self.line / 2 - 1);
        let text = words::heading(self.roles, place, self.labels).into();
        let heading = Shape::text(key("heading", place as u8), at, Anchor::Middle, self.size + 1, text);
        self.shapes.push(heading.styled(Tone::Plain, Finish::Strong));

        self.add_discs(&self.roles.servers_in(place), self.inside(area), radius);
    }

    /// Adds a row outside the boxes. It is as wide as its heading and its discs.
    fn add_row(&mut self, place: Place, top: i32, radius: i32) {
        let (text, servers) = (words::heading(self.roles, place, self.labels), self.roles.servers_in(place));
        let (left, height) = (MARGIN + text_width(text, self.size) + self.size, self.row_height());

        let mut inside = Area { left, top: top + 1, width: self.width - left - 3 * MARGIN, height: height - MARGIN };
        let radius = inside.radius_for(count(&servers), radius);
        inside.width = inside.width.min(count(&servers) * pitch(radius));
        self.add_discs(&servers, inside, radius);

        let frame = Shape::rectangle(key("box", place as u8), point(MARGIN, top), left + inside.width + MARGIN, height);
        let at = point(MARGIN + self.size * 2 / 3, top + height / 2);
        let heading = Shape::text(key("heading", place as u8), at, Anchor::Start, self.size, text.into());
        self.shapes.extend([frame.styled(Tone::Muted, Finish::Pale), heading.styled(Tone::Muted, Finish::Normal)]);
    }

    /// Adds discs in centred lines of about equal length.
    fn add_discs(&mut self, servers: &[Server], area: Area, largest: i32) {
        let all = count(servers);
        let radius = area.radius_for(all, largest);
        let (pitch, height) = (pitch(radius), area.height_for(all, radius));
        let lines = (height / pitch).max(1);
        let columns = (all + lines - 1) / lines;

        for (number, server) in (0..).zip(servers) {
            let (line, column) = (number / columns, number % columns);
            let in_line = columns.min(all - line * columns);
            let x = area.x(50) + (2 * column + 1 - in_line) * pitch / 2;
            let y = area.top + (area.height - height + pitch) / 2 + line * pitch;
            self.add_disc(*server, point(x, y), radius);
        }
    }

    /// Adds a server in the shape that it has in the ring.
    fn add_disc(&mut self, server: Server, at: Point, radius: i32) {
        let (tone, finish) = match server.place {
            Place::Crashed => (Tone::Muted, Finish::Dotted),
            Place::Learner | Place::Outside => (Tone::Muted, Finish::Normal),
            Place::Follower => (Tone::Term(server.term), Finish::Normal),
            Place::Candidate if server.is_pre_candidate => (Tone::Term(server.term), Finish::Dotted),
            Place::Candidate => (Tone::Term(server.term), Finish::Dashed),
            Place::Leader => (Tone::Term(server.term), Finish::Strong),
        };

        // In a crowd, the outlines would seem to touch.
        let air = i32::from(self.roles.servers.len() > FEW && radius > 2 * DOT);
        let disc = Shape::disc(server.id.to_string(), at, radius - air).styled(tone, finish);
        self.discs.push(disc.about(Subject::Server(server.id), String::new()));

        // A small disc has only the number, and a dot has no name. The longest name decides for all discs of a size.
        let size = (radius * 3 / 4).max(TYPE_MIN);
        let last = self.roles.servers.last().map_or(server.id, |last| last.id);
        let fits =
            |prefix: &&str| text_width(&format!("{prefix}{}", last.0), size).max(size + MARGIN) + MARGIN <= 2 * radius;
        if let Some(prefix) = ["S", ""].into_iter().find(fits) {
            let name = format!("{prefix}{}", server.id.0);
            let finish = if finish == Finish::Strong { Finish::Pale } else { Finish::Strong };
            let text = Shape::text(format!("{}-name", server.id), at, Anchor::Middle, size, name);
            self.discs.push(text.styled(Tone::Plain, finish));
        }
    }
}

/// The arrows and their labels.
impl Layout<'_> {
    fn add_arrows_above(&mut self, [followers, candidates, leaders]: [Area; 3]) {
        let (y, middle) = (candidates.top, candidates.x(50));
        let (reach, half) = (self.size, self.width * 2 / 15);
        let (top, height) = (y - self.rise - MARGIN - 2 * self.line, 2 * self.line);

        let arrows = [
            (Arrow::Campaign, [followers.x(55), candidates.x(14)], [0, middle - half - 4]),
            (Arrow::Retry, [middle - reach, middle + reach], [middle - half, middle + half]),
            (Arrow::Win, [candidates.x(86), leaders.x(45)], [middle + half + 4, self.width]),
        ];
        for (arrow, [from, to], [left, right]) in arrows {
            self.add_curve(arrow, [from, to], y - 1, -self.rise);
            self.add_label(arrow, Area { left, top, width: right - left, height }, i32::midpoint(from, to));
        }
    }

    /// `rows` is the top of the row with the crashed servers.
    fn add_arrows_below(&mut self, [followers, candidates, leaders]: [Area; 3], rows: i32) {
        let (y, height) = (followers.bottom() + 1, self.lines_below * self.line);
        let (outer_from, outer_to) = (leaders.x(65), followers.x(35));

        let (from, to, top) = (candidates.x(50), followers.x(75), y + self.rise + 1);
        self.add_curve(Arrow::GiveUp, [from, to], y, self.rise);
        let (left, right) = (outer_to + self.size, outer_from - self.size);
        self.add_label(Arrow::GiveUp, Area { left, top, width: right - left, height }, i32::midpoint(from, to));

        // The leader's way back passes below that label, with round corners.
        let (lane, bend) = (top + height + self.gap(), self.size * 2);
        let corner = |x| Some([point(x, lane); 2]);
        let (first, second) = (point(outer_from - bend, lane), point(outer_to + bend, lane));
        let start = Shape::curve(key("start", 0), point(outer_from, y), corner(outer_from), first);
        self.add_line(Arrow::StepDown, start);
        self.add_line(Arrow::StepDown, Shape::line(key("lane", 0), first, second));
        let end = Shape::arrow(key("arrow", Arrow::StepDown as u8), second, corner(outer_to), point(outer_to, y));
        self.add_line(Arrow::StepDown, end);

        let (top, divide) = (lane + MARGIN + 1, self.width * 9 / 25);
        let area = Area { left: divide, top, width: self.width - divide, height };
        self.add_label(Arrow::StepDown, area, i32::midpoint(outer_from, outer_to));

        let (from, to, left) = (point(RESTART_X, rows), point(RESTART_X, y), RESTART_X + 6);
        self.add_line(Arrow::Restart, Shape::arrow(key("arrow", Arrow::Restart as u8), from, None, to));
        self.add_label(Arrow::Restart, Area { left, top, width: divide - left - 4, height }, left);
    }

    /// Adds an arrow between two points at the height `y`, which bulges down by `depth`.
    fn add_curve(&mut self, arrow: Arrow, [from, to]: [i32; 2], y: i32, depth: i32) {
        // A cubic curve reaches three quarters of the height of its control points.
        let (control, slant) =
            (y + depth * 4 / 3, if arrow == Arrow::Retry { -self.size / 3 } else { (to - from) / 6 });
        let via = [point(from + slant, control), point(to - slant, control)];
        self.add_line(arrow, Shape::arrow(key("arrow", arrow as u8), point(from, y), Some(via), point(to, y)));
    }

    fn add_line(&mut self, arrow: Arrow, line: Shape) {
        let (tone, finish) = self.style(arrow);
        self.shapes.push(line.styled(tone, finish));
    }

    /// Of the lit arrows, only the newest and the harmful ones are bold.
    fn style(&self, arrow: Arrow) -> (Tone, Finish) {
        let is_newest = self.roles.moves.first().is_some_and(|newest| newest.arrow == arrow);
        match self.roles.moves.iter().find(|taken| taken.arrow == arrow) {
            None => (Tone::Muted, Finish::Normal),
            Some(taken) if taken.cause.is_harmful() => (Tone::Harm, Finish::Strong),
            Some(_) => (Tone::Lit, if is_newest { Finish::Strong } else { Finish::Normal }),
        }
    }

    /// Adds the label of an arrow inside `area`, as close to the arrow and to `x` as it can be.
    fn add_label(&mut self, arrow: Arrow, area: Area, x: i32) {
        let space = Space { width: area.width, lines: area.height / self.line, size: self.size };
        let lines = space.label(self.roles, arrow, self.labels);

        let half = (lines.iter().map(|line| text_width(line, self.size)).max().unwrap_or(0) + 1) / 2;
        let x = x.max(area.left + half).min(area.left + area.width - half);
        let is_above = matches!(arrow, Arrow::Campaign | Arrow::Retry | Arrow::Win);
        let top = if is_above { area.bottom() - count(&lines) * self.line } else { area.top };

        let (tone, finish) = self.style(arrow);
        for (number, text) in (0..).zip(lines) {
            // A new text is a new shape, so it appears in its place instead of gliding there.
            let (key, at) = (format!("{}-{number}-{text}", key("label", arrow as u8)), top + number * self.line);
            let label = Shape::text(key, point(x, at + self.line / 2), Anchor::Middle, self.size, text);
            self.shapes.push(label.styled(tone, finish));
        }
    }
}

fn key(kind: &str, number: u8) -> String {
    format!("{kind}-{number}")
}
