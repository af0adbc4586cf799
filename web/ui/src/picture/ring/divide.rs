//! The line that shows a partition. It stands for all links between the groups, which aren't drawn.
//!
//! Neighbours of the same group form a run. Each run outside the largest group gets a fence, so two groups that stand
//! side by side have one line between them. The runs of a scattered group are joined by bridges: links that are always
//! drawn.

use crate::picture::ring::layout::Ring;
use crate::picture::ring::obstacles::{Area, Obstacles, best};
use crate::picture::ring::partition::{Group, is_between};
use crate::picture::ring::route::Route;
use crate::widgets::geometry::Point;
use crate::widgets::trig::angle;

/// The distance that a fence keeps from the countdown of a server, if there is room.
const CLEAR: f64 = 7.0;

/// The shape of a partition.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Divide {
    /// The pieces of the line. Empty if all servers are in one group.
    pub(crate) lines: Vec<Route>,
    /// The line around each fenced run, continued beyond the edges of the picture.
    pub(super) borders: Vec<Vec<Point>>,
    /// The ends of the links that join the runs of a group.
    pub(crate) bridges: Vec<[usize; 2]>,
    /// The group of each server.
    sides: Vec<usize>,
}

impl Divide {
    pub(crate) fn new(ring: &Ring, groups: &[Group]) -> Self {
        let (count, room) = (ring.servers.len(), ring.room());
        let side = |at: usize| groups.iter().position(|group| group.contains(&at)).unwrap_or(0);
        let sides: Vec<usize> = (0..count).map(side).collect();
        let largest = (0..groups.len()).max_by_key(|at| groups[*at].len()).unwrap_or(0);
        let gaps: Vec<usize> = (0..count).filter(|at| sides[*at] != sides[(at + 1) % count]).collect();

        let (mut fences, mut ends, mut bridges) = (Vec::new(), Vec::new(), Vec::new());
        let mut tails = vec![None; count];
        let mut last_of_group = vec![None; groups.len()];
        for (number, &before) in gaps.iter().enumerate() {
            let (first, last) = ((before + 1) % count, gaps[(number + 1) % gaps.len()]);
            if sides[first] == largest {
                continue;
            }
            let fence = fence(ring, &room, before, last);
            tails[before] = Some(tail(ring, &room, before, fence.points[1]));
            // Two fences that meet share a tail.
            if sides[(last + 1) % count] == largest {
                tails[last] = Some(tail(ring, &room, last, fence.points[fence.points.len() - 2]));
            }
            fences.push(fence);
            ends.push([before, last]);
            bridges.extend(last_of_group[sides[first]].replace(last).map(|earlier| [earlier, first]));
        }

        let mut borders = Vec::new();
        for (fence, ends) in fences.iter().zip(ends) {
            let [mut entry, exit] =
                ends.map(|at| tails[at].as_ref().map_or_else(Vec::new, |tail| continued(ring, tail)));
            entry.reverse();
            borders.push([entry, fence.points.clone(), exit].concat());
        }

        fences.extend(tails.into_iter().flatten());
        Self { lines: fences, borders, bridges, sides }
    }

    /// Whether two servers are in different groups.
    pub(crate) fn separates(&self, a: usize, b: usize) -> bool {
        self.sides.get(a) != self.sides.get(b)
    }

    /// Returns the part of the link from a sender to a receiver that lies before the line. Among many servers, a
    /// search for each lost message would take too long, and the result is 1.
    pub(crate) fn wall(&self, ring: &Ring, [sender, receiver]: [usize; 2]) -> f64 {
        const STEPS: u32 = 24;
        if ring.many || sender.max(receiver) >= ring.servers.len() || !self.separates(sender, receiver) {
            return 1.0;
        }

        let is_behind = |part: f64| {
            let place = ring.link(sender, receiver).at(if sender < receiver { part } else { 1.0 - part }).place;
            self.lines.iter().any(|line| is_between(&line.points, ring.servers[sender], place))
        };
        let last = (0..STEPS).find(|step| is_behind(f64::from(step + 1) / f64::from(STEPS)));
        f64::from(last.unwrap_or(STEPS)) / f64::from(STEPS)
    }
}

/// Returns the points of a tail, and one more beyond the edge of the picture. The eye continues the line in this way.
fn continued(ring: &Ring, tail: &Route) -> Vec<Point> {
    let before = tail.points[tail.points.len() - 2];
    let from = if before.distance(tail.end()) < 1.0 { ring.oval.centre } else { before };
    let beyond = tail.end().along(from.direction(tail.end()), ring.plan.size.width + ring.plan.size.height);
    [&tail.points[..], &[beyond]].concat()
}

/// Returns the line inside the ring between the gaps after two servers. It is as straight as the servers allow.
fn fence(ring: &Ring, room: &Obstacles, before: usize, last: usize) -> Route {
    let [from, to] = [before, last].map(|at| ring.passage(at).pop().unwrap_or_default());
    if ring.many {
        return Route::new(from).curve(ring.bend(from, to), to);
    }

    let bent = |step: u32| {
        let control = from.toward(to, 0.5).toward(ring.oval.centre, f64::from(step) / 10.0);
        Route::new(from).curve(control, to)
    };
    let gap = |point: &Point| room.gap(&Area::disc(*point, 0.0));
    let wanted = CLEAR.min(gap(&from)).min(gap(&to));
    let cost = |fence: &Route| fence.points.iter().map(|point| wanted - gap(point)).fold(0.0, f64::max);
    best((0..=14).map(bent), cost).expect("there are curves")
}

/// Returns the line that leaves the ring after the server `at`. It continues a fence that comes from `inside`, and
/// turns away from clients.
fn tail(ring: &Ring, room: &Obstacles, at: usize, inside: Point) -> Route {
    let mut passage = ring.passage(at);
    passage.reverse();
    let (gap, longest) = (passage[0], 2.0 * ring.radius + 20.0);
    if ring.many {
        let (between, outside) = (passage[2], passage[3]);
        let end = between.along(between.direction(outside), room.reach(between, outside) - 1.0);
        return Route::new(gap).through(&[passage[1], between, end]);
    }

    let ahead = inside.direction(gap);
    let outward = ring.oval.centre.direction(gap);
    let toward_outside = if ahead.x * outward.y > ahead.y * outward.x { 0.15 } else { -0.15 };
    let turned = |step: u32| {
        let end = gap.on_ellipse(longest, longest, angle(ahead.x, ahead.y) + toward_outside * f64::from(step));
        let end = Area::frame(end, Point::new(4.0, 4.0)).inside(ring.plan.size).centre;
        // A turn is worth a few pixels of length.
        (step, gap.along(gap.direction(end), (room.reach(gap, end) - 2.0).max(0.0)))
    };
    let cost = |(step, end): &(u32, Point)| longest - gap.distance(*end) + 5.0 * f64::from(*step);
    Route::new(gap).line(best((0..8).map(turned), cost).map_or(gap, |(_, end)| end))
}
