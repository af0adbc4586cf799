//! Moves each client to the side of a partition on which its server is.
//!
//! A simulated client reaches every server, but the picture says that nothing crosses the line of a partition. So a
//! client stands on the side of the server that it has asked last. It keeps its usual seat if its wire from there
//! crosses no line, and otherwise takes the best free seat, if possible in a corner. The seats depend only on the
//! partition and on these servers, so a box stands still between two requests, and going back in time shows the same
//! picture.
//!
//! A side can be too small for a box, such as that of one server among 51. The client then stays, and has no wire.

use crate::picture::ring::divide::Divide;
use crate::picture::ring::layout::{CLIENT, Ring, SMALL_CLIENT, Seat};
use crate::picture::ring::obstacles::{Area, Obstacles, best};
use crate::picture::ring::partition::is_between;
use crate::widgets::geometry::{Point, Size};

/// The boxes of a client: the usual one, one that shortens the request, and one without the request.
const BOXES: [Form; 3] = [
    Form { size: CLIENT, is_small: false, cost: 0.0 },
    Form { size: Size { width: 6.2, height: 2.6 }, is_small: false, cost: 3.0 },
    Form { size: SMALL_CLIENT, is_small: true, cost: 20.0 },
];

/// The other costs of a seat. It can be the usual seat of a client that may appear later, need a wire that bends around
/// the line, lie where the eye continues the line, or lie inside the ring, on its links.
const BORROWED: f64 = 1.0;
const DETOUR: f64 = 6.0;
const ASTRIDE: f64 = 10.0;
const INSIDE: f64 = 30.0;

/// The distance from other objects at which a wire is easy to see, relative to the size of the type.
const AIR: f64 = 2.5;

/// The number of seats whose wires are tried. Among many servers, finding a wire takes much of a frame.
const TRIES: usize = 6;

/// The seat of a client that isn't drawn, while another client has its usual seat.
const OUTSIDE: Area = Area::disc(Point::new(-1e4, -1e4), 0.0);

/// A client with the server that it must reach.
#[derive(Clone, Copy)]
struct Wish {
    client: usize,
    server: usize,
}

/// The form of a client's box.
struct Form {
    /// Relative to the size of the type.
    size: Size,
    is_small: bool,
    cost: f64,
}

/// A free seat on the right side.
struct Offer {
    seat: Seat,
    cost: f64,
}

impl Ring {
    /// Returns this ring with each client on the side of its server. `asked` has the place of that server for each
    /// client, or `None` if the client has asked nobody.
    pub(super) fn divided(&self, divide: &Divide, asked: &[Option<usize>]) -> Self {
        let mut wishes = Vec::new();
        for (client, server) in asked.iter().enumerate() {
            wishes.extend(server.map(|server| Wish { client, server }));
        }

        // The eye continues the line to the edge. Only where that leaves no room, the line counts as it is drawn.
        let continued = self.with_borders(divide.borders.clone());
        if let Some(ring) = continued.granting(&wishes, divide, asked) {
            return ring;
        }
        let mut ring = self.with_borders(Vec::from_iter(divide.lines.iter().map(|line| line.points.clone())));
        if let Some(ring) = ring.granting(&wishes, divide, asked) {
            return ring;
        }

        // Some client must do without a wire, but the others needn't.
        for wish in wishes {
            if !ring.grants(&wish)
                && let Some(moved) = ring.with_moved(&[wish], &BOXES, divide, asked)
            {
                ring = moved;
            }
        }
        ring
    }

    /// Returns this ring with a wire for each of these clients. `None` if there is no room.
    fn granting(&self, wishes: &[Wish], divide: &Divide, asked: &[Option<usize>]) -> Option<Self> {
        let misplaced = Vec::from_iter(wishes.iter().copied().filter(|wish| !self.grants(wish)));

        // Usually only these clients move. On a crowded side, the others must make room, and all boxes shrink.
        for (movers, boxes) in [(&misplaced[..], &BOXES[..]), (wishes, &BOXES[1..]), (wishes, &BOXES[2..])] {
            if let Some(moved) = self.with_moved(movers, boxes, divide, asked)
                && wishes.iter().all(|wish| moved.grants(wish))
            {
                return Some(moved);
            }
        }
        None
    }

    fn with_borders(&self, borders: Vec<Vec<Point>>) -> Self {
        let mut ring = self.clone();
        ring.borders = borders;
        ring.forget_ways();
        ring
    }

    fn grants(&self, wish: &Wish) -> bool {
        self.has_wire(wish.client, wish.server)
    }

    /// Whether a client is on the side of a server, and can reach it without crossing the line of the partition.
    pub(super) fn has_wire(&self, client: usize, server: usize) -> bool {
        !self.is_apart(self.clients[client].frame.centre, self.servers[server])
            && !self.crosses_border(&self.way(client, server).points)
    }

    /// Whether a line through these points crosses or touches the line of the partition.
    pub(super) fn crosses_border(&self, line: &[Point]) -> bool {
        // Both lines like the middle of the gap between two servers, so they can share a corner.
        let meet = |piece: &[Point], own: &[Point]| piece[0] == own[0] || is_between(piece, own[0], own[1]);
        let mut pieces = self.borders.iter().flat_map(|border| border.windows(2));
        pieces.any(|piece| line.windows(2).any(|own| meet(piece, own)))
    }

    /// Whether two points are on different sides.
    fn is_apart(&self, a: Point, b: Point) -> bool {
        self.borders.iter().any(|border| is_between(border, a, b))
    }

    /// Returns this ring with new seats for these clients. `None` if one of them finds no seat.
    fn with_moved(&self, movers: &[Wish], boxes: &[Form], divide: &Divide, asked: &[Option<usize>]) -> Option<Self> {
        // All of them leave first, so that two clients can swap their seats.
        let mut ring = self.clone();
        for mover in movers {
            ring.clients[mover.client].frame = OUTSIDE;
        }

        for &mover in movers {
            // A seat that looks good can still lack a wire, so the best seats are tried in turn.
            let mut offers = ring.offers(mover.server, boxes, divide, asked);
            let cheapest = std::iter::from_fn(|| Some(offers.remove(best(0..offers.len(), |at| offers[*at].cost)?)));
            let mut tries = cheapest.take(TRIES).map(|offer| ring.with_seat(mover.client, offer.seat, asked));
            ring = tries.find(|tried| tried.grants(&mover))?;
        }
        Some(ring)
    }

    /// Returns the free seats on the side of a server.
    fn offers(&self, server: usize, boxes: &[Form], divide: &Divide, asked: &[Option<usize>]) -> Vec<Offer> {
        let (goal, font) = (self.servers[server], self.plan.font());
        // If there is no other room, a box may touch a countdown.
        let mut taken = Obstacles(Vec::from_iter(self.servers.iter().map(|place| Area::disc(*place, self.radius))));
        let mut reserved = Obstacles(Vec::new());
        for (seat, asked) in self.clients.iter().zip(asked) {
            let seats = if asked.is_some() { &mut taken } else { &mut reserved };
            seats.0.push(seat.frame);
        }

        let mut offers = Vec::new();
        for &Form { size, is_small, cost } in boxes {
            for frame in self.frames(self.half_of(size)) {
                let own = Obstacles(vec![frame]);
                if self.is_apart(frame.centre, goal)
                    || taken.gap(&frame) < 0.0
                    || !divide.lines.iter().all(|line| own.is_free(&line.points))
                {
                    continue;
                }

                let mut cost = cost + (AIR - taken.gap(&frame) / font).max(0.0);
                if self.overlap_of(&frame, &taken) > 0.0 || self.surrounds(frame.centre) {
                    cost += INSIDE;
                }
                if reserved.gap(&frame) < 0.0 {
                    cost += BORROWED;
                }
                if self.crosses_border(&[frame.centre, goal]) {
                    cost += DETOUR;
                }
                if !self.borders.iter().all(|border| own.is_free(border)) {
                    cost += ASTRIDE;
                }
                offers.push(Offer { seat: Seat { frame, is_small }, cost });
            }
        }
        offers
    }

    /// Returns boxes in the corners, then along all four edges of the picture, and at last all over it.
    fn frames(&self, half: Point) -> Vec<Area> {
        const STEPS: u32 = 40;
        const ROWS: u32 = 10;

        let size = self.plan.size;
        let mut frames = Vec::from_iter(self.corners(half).take(4));
        for step in 1..STEPS {
            let part = f64::from(step) / f64::from(STEPS);
            let (x, y) = (part * size.width, part * size.height);
            for place in [Point::new(0.0, y), Point::new(size.width, y), Point::new(x, 0.0), Point::new(x, size.height)]
            {
                frames.push(Area::frame(place, half).inside(size));
            }
        }

        for row in 1..ROWS {
            for column in 1..ROWS {
                let [x, y] = [column, row].map(|number| f64::from(number) / f64::from(ROWS));
                frames.push(Area::frame(Point::new(x * size.width, y * size.height), half).inside(size));
            }
        }
        frames
    }

    /// Whether a point is inside the ring of servers.
    fn surrounds(&self, point: Point) -> bool {
        let outline = [&self.servers[..], &self.servers[..1]].concat();
        is_between(&outline, point, OUTSIDE.centre)
    }

    fn with_seat(&self, client: usize, seat: Seat, asked: &[Option<usize>]) -> Self {
        let mut ring = self.clone();
        for (other, asked) in ring.clients.iter_mut().zip(asked) {
            if asked.is_none() && other.frame.gap(&seat.frame) < 0.0 {
                other.frame = OUTSIDE;
            }
        }

        ring.clients[client] = seat;
        ring.forget_ways();
        ring
    }

    fn forget_ways(&mut self) {
        let links = self.servers.len() * self.servers.len();
        for way in &mut self.routes[links..] {
            way.take();
        }
    }
}
