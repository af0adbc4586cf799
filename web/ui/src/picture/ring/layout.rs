//! The layout of the picture: the places of servers, labels and clients.
//!
//! The layout depends on the size of the picture and on the numbers of servers and clients, but never on the moment.
//! Every server has room for its longest label, so nothing moves when a role changes. S1 is on top, and the others
//! follow clockwise. Links stay inside the ring, and labels and clients outside.

use std::cell::OnceCell;
use std::f64::consts::{FRAC_PI_2, PI};

use crate::facts::ease::Ease;
use crate::facts::numbering::Numbering;
use crate::picture::ring::obstacles::{Area, Obstacles, best};
use crate::picture::ring::route::Route;
use crate::picture::ring::wait::WHOLE;
use crate::widgets::geometry::{Point, Size};
use crate::widgets::trig::{sin_cos, within};

/// The maximum size of a normal cluster. More servers get small discs and share one label.
pub(crate) const FEW: usize = 9;

/// A lower picture has a flat ring, and labels of one line.
const LOW: f64 = 340.0;
/// In a picture narrower than this, a client in a fixed corner would make the servers too small.
const NARROW: f64 = 300.0;
/// A lower picture keeps no margin above and below its ring. The labels stand beside their servers.
const STRIP: f64 = 215.0;

/// The space around the disc of a server, for its countdown and its halo.
const AROUND: f64 = 11.0;
/// The same space with many servers.
const AROUND_MANY: f64 = 5.0;
/// The radius of the largest disc with many servers.
const LARGEST_OF_MANY: f64 = 26.0;

/// The sizes of texts, relative to the size of their type.
pub(crate) const LINE_HEIGHT: f64 = 1.3;
const LABEL_WIDTH: f64 = 7.8;
const CAPTION_WIDTH: f64 = 7.0;
/// A primer has shorter labels, and the box of a client contains its caption.
const PRIMER_LABEL_WIDTH: f64 = 6.2;
const PRIMER_CLIENT: Size = Size { width: 7.4, height: 3.0 };

/// In a primer, losing a pixel of the radius is as bad as this much overlap, because the discs hold the terms.
const SHRINKING: f64 = 20.0;

/// The ring gets narrower to make room for this number of clients. Further ones may overlap in a small picture.
const USUAL_CLIENTS: usize = 4;

/// Everything that the layout depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Plan {
    pub(crate) size: Size,
    pub(crate) servers: usize,
    pub(crate) clients: usize,
    pub(crate) numbering: Numbering,
    pub(crate) ease: Ease,
    /// Whether the picture is for a beginner. It has fewer objects, so each of them is larger.
    pub(crate) is_primer: bool,
    /// Whether the picture has no countdowns, and keeps its first client in one corner when its size changes.
    pub(crate) is_plain: bool,
}

/// The layout of the picture.
#[derive(Clone, Debug)]
pub(crate) struct Ring {
    pub(crate) plan: Plan,
    pub(crate) oval: Oval,
    /// The radius of a server.
    pub(crate) radius: f64,
    /// In the order of their numbers.
    pub(crate) servers: Vec<Point>,
    /// The room for the label of each server. Many servers have one label, in a corner.
    pub(crate) labels: Vec<Area>,
    /// C1 first.
    pub(crate) clients: Vec<Seat>,
    /// Whether there are more than [`FEW`] servers.
    pub(crate) many: bool,
    /// The routes between servers and from clients. Each is found when it is first needed.
    pub(super) routes: Vec<OnceCell<Route>>,
    /// The sum of all overlaps, in pixels.
    overlap: f64,
}

/// The place of a client.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Seat {
    pub(crate) frame: Area,
    /// The room for its last request, if there is any.
    pub(crate) caption: Option<Area>,
}

/// The ellipse on which the servers stand.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Oval {
    pub(crate) centre: Point,
    rx: f64,
    ry: f64,
    /// The angle between two neighbours.
    step: f64,
    /// Every second server stands this much further inside.
    pub(crate) depth: f64,
}

impl Oval {
    /// Returns the point in the direction of a server, or of a gap such as 0.5, and this far inside the ellipse.
    pub(crate) fn point(&self, slot: f64, inside: f64) -> Point {
        self.centre.on_ellipse(self.rx - inside, self.ry - inside, self.step * slot - FRAC_PI_2)
    }

    fn places(&self, servers: usize) -> Vec<Point> {
        (0..servers).map(|at| self.point(at as f64, if at % 2 == 1 { self.depth } else { 0.0 })).collect()
    }
}

impl PartialEq for Ring {
    fn eq(&self, other: &Self) -> bool {
        self.plan == other.plan
    }
}

impl Plan {
    /// Returns the size of the type beside the discs, in pixels.
    pub(crate) fn font(&self) -> f64 {
        let side = self.size.width.min(self.size.height);
        if self.is_primer {
            return within((side / 23.0).min(self.size.width / 30.0), 12.0, 26.0);
        }

        let usual = within(side / 35.0, 11.5, if self.servers > FEW { 16.0 } else { 24.0 });
        if self.ease.large && side >= LOW { usual.max(15.0) } else { usual }
    }

    /// Returns the number of lines that a label can have.
    pub(crate) fn lines(&self) -> usize {
        let side = self.size.width.min(self.size.height);
        if self.is_primer {
            return if self.servers <= 3 { 2 } else { 1 };
        }
        if self.servers <= 5 && side >= LOW || self.servers <= 7 && side >= 1.3 * LOW { 2 } else { 1 }
    }

    /// Returns half the size of the largest label.
    fn label(&self) -> Point {
        let width = if self.is_primer { PRIMER_LABEL_WIDTH } else { LABEL_WIDTH };
        Point::new(self.font() * width / 2.0, self.font() * (LINE_HEIGHT * self.lines() as f64 + 0.3) / 2.0)
    }
}

impl Ring {
    pub(crate) fn new(plan: Plan) -> Self {
        let arrange = if plan.servers > FEW {
            of_many
        } else if plan.is_primer {
            of_primer
        } else {
            of_few
        };

        // A narrower ring leaves more room for labels.
        let rings = (0..12).map(|step| arrange(plan, 1.0 - 0.04 * f64::from(step)));
        best(rings, |ring| ring.overlap).expect("there are twelve rings")
    }

    fn around(plan: Plan, oval: Oval, radius: f64) -> Self {
        let mut ring = Self {
            plan,
            oval,
            radius,
            servers: oval.places(plan.servers),
            labels: Vec::new(),
            clients: Vec::new(),
            many: plan.servers > FEW,
            routes: vec![OnceCell::new(); (plan.servers + plan.clients) * plan.servers],
            overlap: 0.0,
        };
        if plan.is_primer {
            ring.place_primer_clients();
            ring.place_labels();
        } else {
            ring.place_labels();
            ring.place_clients();
            ring.place_captions();
        }
        ring
    }

    /// Returns the size of the type in the discs, relative to its usual size.
    pub(crate) fn type_scale(&self) -> f64 {
        let usual =
            if self.many { within(self.radius / 25.0, 0.4, 1.0) } else { within(self.radius / 40.0, 0.84, 1.5) };
        // The text must fit into the disc.
        let most = if self.many { usual } else { self.radius / 36.0 };
        if self.plan.ease.large { (usual * 1.25).min(most).max(usual) } else { usual }
    }

    /// Returns the visible part of a countdown, up to [`WHOLE`]. With reduced motion, it shrinks in eight steps.
    pub(crate) const fn steady(&self, left: u64) -> u64 {
        if self.plan.ease.still { left.next_multiple_of(WHOLE / 8) } else { left }
    }

    /// Returns the distance of the countdown from the rim of its server.
    pub(crate) const fn arc(&self) -> f64 {
        if self.many { 3.0 } else { 7.0 }
    }

    /// Returns the area of the server at `place`. Only the lines between many servers may touch its countdown.
    pub(crate) const fn disc(&self, place: Point) -> Area {
        Area::disc(place, self.radius + if self.many { 1.0 } else { self.arc() })
    }

    /// Returns the areas of all servers, labels and clients.
    pub(crate) fn room(&self) -> Obstacles {
        let mut taken: Vec<Area> = self.servers.iter().map(|place| self.disc(*place)).collect();
        taken.extend(&self.labels);
        for seat in &self.clients {
            taken.push(seat.frame);
            taken.extend(seat.caption);
        }
        Obstacles(taken)
    }

    /// Returns boxes in the corners, then further and further along the sides, and at last along the top and the
    /// bottom, where they take the room of captions.
    pub(crate) fn corners(&self, half: Point) -> impl Iterator<Item = Area> {
        let size = self.plan.size;
        (0..80_u32).map(move |number| {
            let (corner, steps) = (number % 4, f64::from(number / 4));
            let (across, down) = if steps < 10.0 { (0.0, steps) } else { (steps - 9.0, 0.0) };
            let (x, y) = (half.x + 6.0 + across * (half.x + 3.0), half.y + 6.0 + down * (half.y + 3.0));
            let x = if corner % 2 == 0 { x } else { size.width - x };
            Area::frame(Point::new(x, if corner < 2 { y } else { size.height - y }), half).inside(size)
        })
    }

    /// Returns how far `area` overlaps the taken `room` or the inside of the ring, in pixels.
    fn overlap_of(&self, area: &Area, room: &Obstacles) -> f64 {
        let outline = [&self.servers[..], &self.servers[..self.servers.len().min(1)]].concat();
        let is_crossed = !Obstacles(vec![*area]).is_free(&outline);
        (-room.gap(area)).max(0.0) + if is_crossed { area.half.y } else { 0.0 }
    }

    /// Puts each label above or below its server, or else further and further to the outer side.
    fn place_labels(&mut self) {
        let (size, half, centre) = (self.plan.size, self.plan.label(), self.oval.centre);
        if self.many {
            let label = Area::frame(Point::new(size.width, size.height), half).inside(size);
            self.overlap += self.overlap_of(&label, &self.room());
            return self.labels.push(label);
        }

        for place in self.servers.clone() {
            let room = self.room();
            let up = if place.y <= centre.y + 1.0 { -1.0 } else { 1.0 };
            let out = if place.x < centre.x - 1.0 { -1.0 } else { 1.0 };
            let turned = |step: u32| {
                let (sin, cos) = sin_cos(f64::from(step) * PI / 12.0);
                let disc = Area::disc(place, self.radius + AROUND - 2.0);
                Area::frame(place, half).beside(&disc, Point::new(out * sin, up * cos)).inside(size)
            };
            // Large labels look best straight above, below or beside their server.
            let straight: &[u32] = if self.plan.is_primer { &[0, 6] } else { &[] };
            let label = best(straight.iter().copied().chain(0..=12).map(turned), |label| self.overlap_of(label, &room));

            self.overlap += label.map_or(0.0, |label| self.overlap_of(&label, &room));
            self.labels.extend(label);
        }
    }

    /// Puts the clients into the corners, first on the left. A single server faces its client, if there is room.
    fn place_primer_clients(&mut self) {
        let font = self.plan.font();
        let half = Point::new(font * PRIMER_CLIENT.width / 2.0, font * PRIMER_CLIENT.height / 2.0);
        let mut frames = Vec::from_iter(self.corners(half).take(4));
        frames.swap(1, 2);
        if let [server] = self.servers[..]
            && server.x - frames[0].centre.x > self.radius + 2.0 * half.x
        {
            frames[0].centre.y = server.y;
        }

        for frame in frames.into_iter().take(self.plan.clients) {
            // A request must be visible on its way.
            self.overlap += (font - self.room().gap(&frame)).max(0.0);
            self.clients.push(Seat { frame, caption: None });
        }
    }

    fn place_clients(&mut self) {
        let scale = (self.plan.font() / 14.0).max(1.0);
        let frames: Vec<Area> = self.corners(Point::new(27.0 * scale, 14.0 * scale)).collect();

        for at in 0..self.plan.clients {
            let room = self.room();
            let is_pinned = self.plan.is_plain && at == 0 && self.plan.size.width >= NARROW;
            let choices = if is_pinned { &frames[..1] } else { &frames[..] };
            self.clients.push(Seat { frame: frames[0], caption: None });
            let mut cost = |frame: &Area| {
                self.clients[at].frame = *frame;
                let overlap = self.overlap_of(frame, &room);
                if overlap > 0.0 { 1.0 + overlap } else { f64::from(u8::from(!self.lets_clients_in())) }
            };
            let frame = best(choices.iter().copied(), &mut cost).unwrap_or(frames[0]);

            let overlap = cost(&frame);
            self.overlap += if at < USUAL_CLIENTS { overlap } else { 0.0 };
        }
    }

    /// Puts each caption beside its client, or else above or below it.
    fn place_captions(&mut self) {
        let (size, font) = (self.plan.size, self.plan.font());
        let half = Point::new(font * CAPTION_WIDTH / 2.0, font * LINE_HEIGHT / 2.0);

        for at in 0..self.clients.len() {
            let (room, frame) = (self.room(), self.clients[at].frame);
            let inward = |place: f64, whole: f64| if place < whole / 2.0 { 1.0 } else { -1.0 };
            let (x, y) = (inward(frame.centre.x, size.width), inward(frame.centre.y, size.height));
            for direction in [Point::new(x, 0.0), Point::new(0.0, y)] {
                let caption = Area::frame(frame.centre, half).beside(&frame, direction).inside(size);
                self.clients[at].caption = Some(caption);
                if self.overlap_of(&caption, &room) < 0.01 && self.lets_clients_in() {
                    break;
                }
                self.clients[at].caption = None;
            }
        }
    }
}

/// Arranges few servers in one ring, which takes this `part` of its largest width.
fn of_few(plan: Plan, part: f64) -> Ring {
    let (Size { width, height }, count) = (plan.size, plan.servers);
    let share = match count {
        ..=1 => 0.13,
        2 | 3 => 0.105,
        6.. => 0.072,
        _ if height < LOW => 0.1,
        _ => 0.088,
    };
    let radius = within(width.min(height) * share, 20.0, 72.0);

    let margin = if height < STRIP { 0.0 } else { 2.0 * plan.label().y + 5.0 };
    in_one_ring(plan, part, radius, Margins { top: margin, bottom: margin })
}

/// Arranges the servers of a primer. Even on a phone, their discs have room for a term or a value.
fn of_primer(plan: Plan, part: f64) -> Ring {
    let Size { width, height } = plan.size;
    let (share, least) = match plan.servers {
        ..=1 => (0.18, 36.0),
        2 | 3 => (0.14, 32.0),
        _ => (0.105, 23.0),
    };
    let radius = within(height.min(0.8 * width) * share, least, 110.0);

    // The narrower the picture is, the more labels and clients must stand above and below the ring.
    let air = if height < LOW { 2.0 } else { 12.0 };
    let label = 2.0 * plan.label().y + 5.0;
    let client = plan.font() * PRIMER_CLIENT.height + 12.0;
    let choices = [(air, air), (air, label), (air, label + client), (client, label), (client, label + client)];

    let rings = choices.into_iter().map(|(top, bottom)| {
        let mut ring = in_one_ring(plan, part, radius, Margins { top, bottom });
        ring.overlap += SHRINKING * (radius - ring.radius);
        ring
    });
    best(rings, |ring| ring.overlap).expect("there are choices")
}

/// The free space above and below a ring.
#[derive(Clone, Copy)]
struct Margins {
    top: f64,
    bottom: f64,
}

/// Arranges discs of at most this `radius`.
fn in_one_ring(plan: Plan, part: f64, radius: f64, Margins { top, bottom }: Margins) -> Ring {
    let (Size { width, height }, count) = (plan.size, plan.servers);

    // An odd number of servers has a flat bottom.
    let step = 2.0 * PI / count.max(1) as f64;
    let lowest = if count % 2 == 1 { sin_cos(step / 2.0).1 } else { 1.0 };
    let widest = (0..count).map(|at| sin_cos(step * at as f64).0).fold(0.5, f64::max);
    let above = radius + AROUND + f64::midpoint(top, bottom);
    let ry = if count > 1 { ((height - 2.0 * above) / (1.0 + lowest)).max(radius) } else { 0.0 };
    let rx = ((width / 2.0 - radius - AROUND - 4.0) / widest).max(radius);
    let ry = ry.min(rx * 1.15);
    let rx = rx.min(ry * if height < LOW { 2.1 } else { 1.35 }) * part;
    let centre = Point::new(width / 2.0, (height + (top - bottom) + ry * (1.0 - lowest)) / 2.0);
    let oval = Oval { centre, rx, ry, step, depth: 0.0 };

    // Neighbours must not touch each other, and the link between them must pass the server in their middle.
    let apart = nearest_neighbours(&oval.places(count)) / 2.0 - AROUND;
    let passed = if count > 4 { rx.min(ry) * (1.0 - sin_cos(step).1) - 5.0 } else { radius };
    Ring::around(plan, oval, radius.min(apart).min(passed).max(10.0))
}

/// Arranges many servers in one ring, or in two rings with the inner servers in the gaps of the outer ones. Chooses the
/// arrangement with the larger discs.
fn of_many(plan: Plan, part: f64) -> Ring {
    for radius in (2..=2 * LARGEST_OF_MANY as u32).rev().map(|half| f64::from(half) / 2.0) {
        for depth in [0.0, 2.0 * radius + AROUND_MANY, 2.0 * radius + 1.5 * AROUND_MANY] {
            let oval = oval_of_many(plan, part, radius, depth);
            let has_inside = oval.rx.min(oval.ry) > depth + 3.0 * radius;
            if has_inside && nearest_neighbours(&oval.places(plan.servers)) >= 2.0 * (radius + AROUND_MANY) {
                return Ring::around(plan, oval, radius);
            }
        }
    }

    // In a tiny window, the discs overlap.
    Ring::around(plan, oval_of_many(plan, part, 1.0, 0.0), 1.0)
}

fn oval_of_many(Plan { size, servers, .. }: Plan, part: f64, radius: f64, depth: f64) -> Oval {
    let edge = radius + AROUND_MANY + 5.0;
    let ry = (size.height / 2.0 - edge).max(radius);
    // A wider ring would leave no room in the corners.
    let rx = (size.width / 2.0 - edge).max(radius).min(ry * 1.15) * part;

    // With an odd number, the last server would be next to the first one in the same ring.
    let slots = if depth > 0.0 { servers.next_multiple_of(2) } else { servers };
    let centre = Point::new(size.width / 2.0, size.height / 2.0);
    Oval { centre, rx, ry: ry.min(rx * 1.05), step: 2.0 * PI / slots as f64, depth }
}

/// Returns the shortest distance from a server to one of the next two.
fn nearest_neighbours(places: &[Point]) -> f64 {
    let count = places.len();
    let distances = |at: usize| (1..count.min(3)).map(move |by| places[at].distance(places[(at + by) % count]));
    (0..count).flat_map(distances).fold(f64::INFINITY, f64::min)
}

#[cfg(test)]
impl Ring {
    /// Returns the ring of a run with three clients.
    pub(crate) fn sample(size: Size, servers: usize) -> Self {
        Self::new(Plan {
            size,
            servers,
            clients: 3,
            numbering: Numbering::default(),
            ease: Ease::default(),
            is_primer: false,
            is_plain: false,
        })
    }
}
