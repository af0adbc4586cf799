//! The layout of the picture: the places of servers and clients.
//!
//! The layout depends on the size of the picture and on the numbers of servers and clients, but never on the moment.
//! The words of a server are inside its disc, so the discs can take all the room. S1 is on top, and the others follow
//! clockwise. Links stay inside the ring, and clients outside. Only a partition can move a client, in
//! [`sides`](super::sides).

use std::cell::OnceCell;
use std::f64::consts::{FRAC_PI_2, PI};

use crate::facts::numbering::Numbering;
use crate::picture::ring::Setting;
use crate::picture::ring::obstacles::{Area, Obstacles, best};
use crate::picture::ring::route::Route;
use crate::picture::ring::wait::WHOLE;
use crate::widgets::accessibility::Accessibility;
use crate::widgets::geometry::{Point, Size};
use crate::widgets::trig::{sin_cos, within};

/// The maximum size of a normal cluster. More servers get small discs.
pub(crate) const FEW: usize = 9;

/// A lower picture has a flat ring.
const LOW: f64 = 340.0;

/// A smaller disc is hard to press, and has no room for its name if it is no voter.
const NAMED_RADIUS_MIN: f64 = 16.0;

/// The space around the disc of a server, for its countdown and its halo.
const AROUND: f64 = 11.0;
/// The same space with many servers.
const AROUND_MANY: f64 = 5.0;
/// The radius of the largest disc with many servers.
const LARGEST_OF_MANY: f64 = 26.0;

/// The height of a line and the sizes of a client's box, relative to the size of the type.
pub(crate) const LINE_HEIGHT: f64 = 1.3;
pub(super) const CLIENT: Size = Size { width: 8.0, height: 3.1 };
pub(super) const SMALL_CLIENT: Size = Size { width: 4.2, height: 2.2 };

/// The costs of a layout: for each pixel that the radius loses, for a first client without words, and for a client that
/// covers something or has no free way into the ring.
const SHRINKING: f64 = 20.0;
const MUTE_CLIENT: f64 = 80.0;
const COVERING: f64 = 200.0;

/// The ring gives way to this number of clients. Further ones take the room that is left.
const USUAL_CLIENTS: usize = 2;

/// Everything that the layout depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LayoutInput {
    pub(crate) size: Size,
    pub(crate) servers: usize,
    pub(crate) clients: usize,
    pub(crate) numbering: Numbering,
    pub(crate) accessibility: Accessibility,
    /// The tour has fewer objects, so its type is larger.
    pub(crate) setting: Setting,
}

/// The layout of the picture.
#[derive(Clone, Debug)]
pub(crate) struct Ring {
    pub(crate) plan: LayoutInput,
    pub(crate) oval: Oval,
    /// The radius of a server.
    pub(crate) radius: f64,
    /// In the order of their numbers.
    pub(crate) servers: Vec<Point>,
    /// C1 first.
    pub(crate) clients: Vec<Seat>,
    /// Whether there are more than [`FEW`] servers.
    pub(crate) many: bool,
    /// The lines of a partition, which no client's wire may cross.
    pub(super) borders: Vec<Vec<Point>>,
    /// The routes between servers and from clients. Each is found when it is first needed.
    pub(super) routes: Vec<OnceCell<Route>>,
    /// The sum of all flaws. The layout with the lowest cost wins.
    cost: f64,
}

/// The place of a client.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Seat {
    pub(crate) frame: Area,
    /// Whether the box has room for only the name and the outcome, without the request.
    pub(crate) is_small: bool,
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
        std::ptr::eq(self, other)
            || self.plan == other.plan && self.clients == other.clients && self.borders == other.borders
    }
}

impl LayoutInput {
    /// Returns the size of the type outside the discs, in pixels.
    pub(crate) fn font(&self) -> f64 {
        let share = if self.setting == Setting::Tour || self.accessibility.large { 23.0 } else { 28.0 };
        let largest = if self.servers > FEW { 16.0 } else { 26.0 };
        within((self.size.height / share).min(self.size.width / 31.0), 12.0, largest)
    }
}

impl Ring {
    pub(crate) fn new(plan: LayoutInput) -> Self {
        let arrange = if plan.servers > FEW { of_many } else { of_few };

        // A narrower ring leaves more room for clients.
        let rings = (0..12).map(|step| arrange(plan, 1.0 - 0.04 * f64::from(step)));
        best(rings, |ring| ring.cost).expect("there are twelve rings")
    }

    fn around(plan: LayoutInput, oval: Oval, radius: f64) -> Self {
        let mut ring = Self {
            plan,
            oval,
            radius,
            servers: oval.places(plan.servers),
            clients: Vec::new(),
            many: plan.servers > FEW,
            borders: Vec::new(),
            routes: vec![OnceCell::new(); (plan.servers + plan.clients) * plan.servers],
            cost: 0.0,
        };
        for _ in 0..plan.clients {
            ring.add_client();
        }
        ring
    }

    /// Returns the visible part of a countdown, up to [`WHOLE`]. With reduced motion, it shrinks in eight steps.
    pub(crate) const fn steady(&self, left: u64) -> u64 {
        if self.plan.accessibility.still { left.next_multiple_of(WHOLE / 8) } else { left }
    }

    /// Returns the distance of the countdown from the rim of its server.
    pub(crate) const fn arc(&self) -> f64 {
        if self.many { 3.0 } else { 7.0 }
    }

    /// Returns the area of the server at `place`. Only the lines between many servers may touch its countdown.
    pub(crate) const fn disc(&self, place: Point) -> Area {
        Area::disc(place, self.radius + if self.many { 1.0 } else { self.arc() })
    }

    /// Returns the areas of all servers and clients.
    pub(crate) fn room(&self) -> Obstacles {
        let servers = self.servers.iter().map(|place| self.disc(*place));
        Obstacles(servers.chain(self.clients.iter().map(|seat| seat.frame)).collect())
    }

    /// Returns boxes in the corners, then further and further along the sides, and at last along the top and the
    /// bottom.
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

    /// Returns half the size of a box in pixels. `size` is relative to the size of the type.
    pub(super) fn half_of(&self, size: Size) -> Point {
        Point::new(self.plan.font() * size.width / 2.0, self.plan.font() * size.height / 2.0)
    }

    /// Returns how far `area` overlaps the taken `room` or the inside of the ring, in pixels.
    pub(super) fn overlap_of(&self, area: &Area, room: &Obstacles) -> f64 {
        let outline = [&self.servers[..], &self.servers[..self.servers.len().min(1)]].concat();
        let is_crossed = !Obstacles(vec![*area]).is_free(&outline);
        (-room.gap(area)).max(0.0) + if is_crossed { area.half.y } else { 0.0 }
    }

    /// Puts the next client into a free corner. The first one always has the upper left corner, where reading begins.
    fn add_client(&mut self) {
        let (at, room) = (self.clients.len(), self.room());
        let seats = |size: Size, is_small: bool| {
            Vec::from_iter(self.corners(self.half_of(size)).map(|frame| Seat { frame, is_small }))
        };
        let mut choices = seats(CLIENT, false);
        choices.truncate(if at == 0 { 1 } else { 4 });
        if self.plan.setting != Setting::Tour {
            choices.extend(seats(SMALL_CLIENT, true).into_iter().take(if at == 0 { 1 } else { usize::MAX }));
        }

        // A single server faces its client, if there is room.
        let first = &mut choices[0];
        if let [server] = self.servers[..]
            && server.x - first.frame.centre.x > self.radius + 2.0 * first.frame.half.x
        {
            first.frame.centre.y = server.y;
        }

        let first = choices[0];
        self.clients.push(first);
        let mut cost = |seat: &Seat| {
            self.clients[at] = *seat;
            let overlap = self.overlap_of(&seat.frame, &room);
            let muteness = if seat.is_small && at == 0 { MUTE_CLIENT } else { 0.0 };
            if overlap > 0.0 || !self.lets_clients_in() { COVERING + overlap } else { muteness }
        };
        let seat = best(choices.into_iter(), &mut cost).unwrap_or(first);

        let mut cost = cost(&seat);

        // Where there is room, the first client keeps enough distance for the word of its request.
        if at == 0 && !self.many && self.plan.size.height >= LOW {
            cost += (2.5 * self.plan.font() - room.gap(&seat.frame)).max(0.0);
        }
        self.cost += if at < USUAL_CLIENTS { cost } else { 0.0 };
    }
}

/// Arranges few servers in one ring, which takes this `part` of its largest width.
fn of_few(plan: LayoutInput, part: f64) -> Ring {
    let Size { width, height } = plan.size;

    // A small picture gives its discs a larger share, up to the radius that three lines of words need.
    let (share, largest_share) = match plan.servers {
        ..=1 => (0.18, 0.25),
        2 | 3 => (0.14, 0.18),
        4 | 5 => (0.115, 0.14),
        _ => (0.09, 0.1),
    };
    let side = height.min(0.9 * width);
    let radius = within(side * share, (side * largest_share).min(32.0), 110.0);

    // In a narrow picture, the clients must stand above the ring, unless that leaves the names no room.
    let air = if height < LOW { 0.0 } else { 4.0 };
    let ring_below = |top| in_one_ring(plan, part, radius, Margins { top, bottom: air });
    let lowered = Some(ring_below(plan.font() * CLIENT.height + 12.0)).filter(|ring| ring.radius >= NAMED_RADIUS_MIN);

    let rings = std::iter::once(ring_below(air)).chain(lowered).map(|mut ring| {
        ring.cost += SHRINKING * (radius - ring.radius);
        ring
    });
    best(rings, |ring| ring.cost).expect("there are choices")
}

/// The free space above and below a ring.
#[derive(Clone, Copy)]
struct Margins {
    top: f64,
    bottom: f64,
}

/// Arranges discs of at most this `radius`.
fn in_one_ring(plan: LayoutInput, part: f64, radius: f64, Margins { top, bottom }: Margins) -> Ring {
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
fn of_many(plan: LayoutInput, part: f64) -> Ring {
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

fn oval_of_many(LayoutInput { size, servers, .. }: LayoutInput, part: f64, radius: f64, depth: f64) -> Oval {
    let edge = radius + AROUND_MANY + 5.0;
    let ry = (size.height / 2.0 - edge).max(radius);
    // A wider ring would leave no room in the corners.
    let rx = (size.width / 2.0 - edge).max(radius).min(ry * 1.3) * part;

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
        Self::new(LayoutInput {
            size,
            servers,
            clients: 3,
            numbering: Numbering::default(),
            accessibility: Accessibility::default(),
            setting: Setting::Lab,
        })
    }
}
