//! The routes of links and clients. None of them touches a client, or a server other than its ends.
//!
//! Few servers have straight links. The links of many servers first run towards the centre, until they have passed the
//! inner ring. A client takes a straight line or a bow if one is free, and otherwise enters the ring through a gap.

use crate::picture::ring::layout::Ring;
use crate::picture::ring::obstacles::{Area, Obstacles, best};
use crate::picture::ring::route::Route;
use crate::widgets::geometry::{Point, between_rims};

/// The distance that lines keep when they run along a ring of many servers, in pixels.
const ALONG: f64 = 7.0;
/// The detours that a client takes to avoid a right angle, an obstacle and the line of a partition, in pixels.
const KINK: f64 = 300.0;
const BLOCKED: f64 = 1e6;
const CROSSING: f64 = 1e7;

impl Ring {
    /// Returns the link between two servers, from the earlier to the later one.
    pub(crate) fn link(&self, a: usize, b: usize) -> &Route {
        let (a, b) = (a.min(b), a.max(b));
        self.routes[a * self.servers.len() + b].get_or_init(|| {
            if !self.many {
                let (start, end) = between_rims(self.servers[a], self.radius, self.servers[b], self.radius);
                return Route::new(start).line(end);
            }

            let (from, to) = (self.gate(a as f64), self.gate(b as f64));
            Route::new(self.rim(a, from)).line(from).curve(self.bend(from, to), to).line(self.rim(b, to))
        })
    }

    /// Returns the route from a client to a server.
    pub(crate) fn way(&self, client: usize, server: usize) -> &Route {
        let count = self.servers.len();
        self.routes[(count + client) * count + server].get_or_init(|| self.find_way(client, server))
    }

    /// Returns the points of a line that enters the ring after the server `at`, from the outside to the inside.
    pub(crate) fn passage(&self, at: usize) -> Vec<Point> {
        let (oval, slot, count) = (&self.oval, at as f64, self.servers.len());
        if count < 3 {
            return vec![oval.centre.toward(oval.point(slot + 0.5, 0.0), 0.4)];
        }
        if !self.many {
            return vec![self.servers[at].toward(self.servers[(at + 1) % count], 0.5)];
        }

        // Each of two rings has its gaps at the servers of the other one.
        let (outer, inner) = match at % 2 {
            _ if oval.depth == 0.0 => (slot + 0.5, slot + 0.5),
            0 => (slot + 1.0, slot),
            _ => (slot, slot + 1.0),
        };
        let outside = oval.point(outer, -self.radius - ALONG);
        vec![outside, oval.point(outer, 0.0), oval.point(inner, oval.depth), self.gate(inner)]
    }

    /// Returns the control point of a curve inside a ring of many servers. Short curves stay near the ring, so they
    /// don't cross the longer ones around them.
    pub(crate) fn bend(&self, from: Point, to: Point) -> Point {
        let centre = self.oval.centre;
        let span = from.distance(to) / (from.distance(centre) + to.distance(centre)).max(1.0);
        from.toward(to, 0.5).toward(centre, span)
    }

    /// Whether every client can enter the ring.
    pub(super) fn lets_clients_in(&self) -> bool {
        (0..self.clients.len()).all(|client| self.doors(client, &self.room_for(client)).next().is_some())
    }

    /// Returns the first point inside a ring of many servers, in the direction of `slot`.
    fn gate(&self, slot: f64) -> Point {
        self.oval.point(slot, self.oval.depth + self.radius + ALONG)
    }

    fn rim(&self, server: usize, toward: Point) -> Point {
        let place = self.servers[server];
        place.along(place.direction(toward), self.radius)
    }

    /// Returns the areas of all objects but this client.
    fn room_for(&self, client: usize) -> Obstacles {
        let mut room = self.room();
        room.0.retain(|area| *area != self.clients[client].frame);
        room
    }

    /// Returns the passages that a client can reach in a straight line.
    fn doors(&self, client: usize, room: &Obstacles) -> impl Iterator<Item = Vec<Point>> {
        let from = self.clients[client].frame.centre;
        (0..self.servers.len()).map(|at| self.passage(at)).filter(move |passage| room.is_free(&[from, passage[0]]))
    }

    fn find_way(&self, client: usize, server: usize) -> Route {
        let (frame, goal) = (self.clients[client].frame, self.servers[server]);
        let start = |to: Point| Area::disc(frame.centre, 0.0).beside(&frame, frame.centre.direction(to)).centre;
        let mut room = self.room();
        // The line ends at the rim, inside the countdown.
        room.0[server] = Area::disc(goal, self.radius - 0.1);

        let mut routes = vec![Route::new(start(goal)).line(self.rim(server, frame.centre))];
        for corner in [Point::new(frame.centre.x, goal.y), Point::new(goal.x, frame.centre.y)] {
            let controls = [0.35, 0.7, 1.0].map(|part| frame.centre.toward(goal, 0.5).toward(corner, part));
            routes.extend(controls.map(|control| Route::new(start(control)).curve(control, self.rim(server, control))));
        }
        let around = self.room_for(client);
        for door in self.doors(client, &around) {
            let entered = Route::new(start(door[0])).through(&door);
            let inside = entered.end();
            if self.many {
                let gate = self.gate(server as f64);
                routes.push(entered.curve(self.bend(inside, gate), gate).line(self.rim(server, gate)));
                continue;
            }

            // The way to a door can pass the server, and then the line turns off early.
            let [turn, control] = [0.3, 0.5].map(|part| start(inside).toward(inside, part));
            routes.push(Route::new(start(inside)).line(turn).curve(control, self.rim(server, control)));

            let ahead = inside.along(frame.centre.direction(inside), inside.distance(goal) * 0.4);
            let controls = [0.0, 0.3, 0.6, 1.0].map(|part| ahead.toward(self.oval.centre, part));
            routes.extend(controls.map(|control| entered.clone().curve(control, self.rim(server, control))));

            // In a flat ring, every such curve can touch a server, but the way through the centre is free.
            routes.push(entered.line(self.oval.centre).line(self.rim(server, self.oval.centre)));
        }

        let cost = |route: &Route| {
            let blocked = if room.is_free(&route.points) { 0.0 } else { BLOCKED };
            let crossing = if self.crosses_border(&route.points) { CROSSING } else { 0.0 };
            route.length + KINK * route.kinks() + blocked + crossing
        };
        best(routes.into_iter(), cost).expect("there is the straight route")
    }
}
