//! Finds the servers on each side of a line that the user draws.

use crate::picture::ring::layout::Ring;
use crate::widgets::geometry::Point;

/// Servers that can reach each other, directly or through others, by their positions in the ring.
pub(crate) type Group = Vec<usize>;

/// Returns the servers on both sides of a drawn line, which can be straight, bent or a loop.
pub(crate) fn separated(ring: &Ring, line: &[Point]) -> Option<[Group; 2]> {
    let (start, end) = (*line.first()?, *line.last()?);
    let around = |line: &[Point]| {
        let is_apart = |a: usize, b: usize| is_between(line, ring.servers[a], ring.servers[b]);
        let (one, other): (Group, Group) = (0..ring.servers.len()).partition(|&at| !is_apart(0, at));
        let cuts_all = one.iter().all(|a| other.iter().all(|b| is_apart(*a, *b)));
        (cuts_all && !other.is_empty()).then_some([one, other])
    };
    let length: f64 = line.windows(2).map(|piece| piece[0].distance(piece[1])).sum();
    if length < start.distance(end) * BENT {
        return sides(ring, start, end);
    }
    // People rarely close a loop. The ends of a loop say nothing about a direction.
    let is_loop = length > start.distance(end) * LOOP;
    around(line).or_else(|| around(&[line, &[start]].concat())).or_else(|| sides(ring, start, end).filter(|_| !is_loop))
}

/// Whether a line crosses the way from `a` to `b` an odd number of times.
pub(crate) fn is_between(line: &[Point], a: Point, b: Point) -> bool {
    let crosses = |piece: &&[Point]| {
        is_left(a, b, piece[0]) != is_left(a, b, piece[1])
            && is_left(piece[0], piece[1], a) != is_left(piece[0], piece[1], b)
    };
    line.windows(2).filter(crosses).count() % 2 == 1
}

/// A line is bent or a loop if it is this many times as long as the distance of its ends.
const BENT: f64 = 1.05;
const LOOP: f64 = 3.0;

fn is_left(start: Point, end: Point, place: Point) -> bool {
    (end.x - start.x) * (place.y - start.y) - (end.y - start.y) * (place.x - start.x) < 0.0
}

/// Returns the servers on both sides of a straight line, first those on the left when you look from `start` to `end`. `None` if
/// all servers are on one side.
fn sides(ring: &Ring, start: Point, end: Point) -> Option<[Group; 2]> {
    let left = |place: &Point| is_left(start, end, *place);
    let (one, other): (Group, Group) = (0..ring.servers.len()).partition(|&at| ring.servers.get(at).is_some_and(left));
    (!one.is_empty() && !other.is_empty()).then_some([one, other])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::widgets::geometry::Size;

    const SIZE: Size = Size { width: 545.0, height: 600.0 };

    #[test]
    fn an_arc_or_a_loop_around_a_server_cuts_it_off() {
        let ring = Ring::sample(SIZE, 5);
        for (at, &place) in ring.servers.iter().enumerate() {
            let inward = place.direction(ring.oval.centre);
            let inward = crate::widgets::trig::angle(inward.x, inward.y);
            // A half circle, a loop that is open towards the others, and one that overlaps itself.
            for (from, to) in [(-15, 15), (5, 58), (0, 75)] {
                let turns = (from..=to).map(|turn| inward + f64::from(turn) / 10.0);
                let line: Vec<Point> = turns.map(|turn| place.on_ellipse(80.0, 80.0, turn)).collect();
                let groups = separated(&ring, &line).unwrap_or_else(|| panic!("S{}, {from} to {to}", at + 1));
                assert!(groups.contains(&vec![at]), "{groups:?}, {from} to {to}");
            }
        }
        let empty: Vec<Point> =
            (0..60).map(|turn| ring.oval.centre.on_ellipse(30.0, 30.0, f64::from(turn) / 10.0)).collect();
        assert_eq!(separated(&ring, &empty), None);
    }

    #[test]
    fn a_line_across_the_ring_has_two_sides() {
        let ring = Ring::sample(SIZE, 5);
        let across = sides(&ring, Point::new(0.0, 360.0), Point::new(545.0, 360.0));
        assert_eq!(across, Some([vec![0, 1, 4], vec![2, 3]]));
        assert_eq!(sides(&ring, Point::new(0.0, 1.0), Point::new(545.0, 1.0)), None);
    }
}
