//! Draws a partition: a hull around each group of connected servers, and a line between the groups.
//!
//! Everything is computed from the view, so the past always looks the same.

use crate::cluster::ring::Ring;
use crate::widgets::geometry::{Point, length, xy};

/// Servers that can reach each other, directly or through others, by their positions in the ring.
pub(crate) type Group = Vec<usize>;

/// Returns the positions in the ring after which a new group begins. `None` if no line can separate the groups, because
/// their servers are mixed.
pub(crate) fn borders(groups: &[Group], count: usize) -> Option<Vec<usize>> {
    if groups.len() < 2 {
        return None;
    }
    let group_of = |at: usize| groups.iter().position(|group| group.contains(&at));
    let borders: Vec<usize> = (0..count).filter(|&at| group_of(at) != group_of((at + 1) % count)).collect();
    (borders.len() == groups.len() || count == 2).then_some(borders)
}

/// Returns the outline of a group. With a broad, round stroke, it becomes a hull.
pub(crate) fn hull(group: &[usize], ring: &Ring) -> String {
    let mut path = String::new();
    for (at, place) in group.iter().filter_map(|&at| ring.servers.get(at)).enumerate() {
        path.push_str(if at == 0 { "M" } else { "L" });
        path.push_str(&xy(*place));
    }
    // Browsers draw a single point only as a line.
    if let [only] = group
        && let Some(place) = ring.servers.get(*only)
    {
        path.push('L');
        path.push_str(&xy(*place));
    }
    path.push('Z');
    path
}

/// The line through a partitioned network, and the position of the button that heals it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CutLine {
    pub(crate) path: String,
    pub(crate) handle: Point,
}

/// Returns the line through the gaps after the positions `borders`.
pub(crate) fn cut_line(ring: &Ring, borders: &[usize]) -> Option<CutLine> {
    let centre = ring.centre;
    let count = ring.servers.len();
    if count == 2 {
        let (top, bottom) = (Point::new(centre.x, 30.0), Point::new(centre.x, ring.size.height - 30.0));
        return Some(CutLine { path: format!("M{}L{}", xy(top), xy(bottom)), handle: bottom });
    }
    let gap = |&at: &usize| Some(ring.servers.get(at)?.toward(*ring.servers.get((at + 1) % count)?, 0.5));
    let gaps: Vec<Point> = borders.iter().map(gap).collect::<Option<_>>()?;
    let ends: Vec<Point> = gaps.iter().map(|gap| to_edge(ring, *gap)).collect();
    let path = match (&gaps[..], &ends[..]) {
        ([a, b], [a_end, b_end]) => {
            format!("M{}L{}Q{} {}L{}", xy(*a_end), xy(*a), xy(centre), xy(*b), xy(*b_end))
        }
        _ => ends.iter().map(|end| format!("M{}L{}", xy(centre), xy(*end))).collect(),
    };
    // The handle is at the right end of the line. If it would cover a client or its label, it moves along the line.
    let beside = |client: &Point, place: &Point| {
        let inward = if client.x < ring.centre.x { place.x - client.x } else { client.x - place.x };
        ring.is_upper(*client) && (place.y - client.y).abs() < 30.0 && (0.0..180.0).contains(&inward)
    };
    let in_the_way = |client: &Point, place: &Point| client.distance(*place) <= 60.0 || beside(client, place);
    let hides = |server: &Point, place: &Point| ring.many && server.distance(*place) < ring.radius + 26.0;
    let free = |place: &Point| {
        !ring.clients.iter().any(|client| in_the_way(client, place))
            && !ring.servers.iter().any(|server| hides(server, place))
    };
    let slide = |(end, gap): (&Point, &Point)| {
        // Many servers fill the ring up to the edge, so there is free space only in the middle.
        let steps = if ring.many { 0..=40 } else { 0..=6 };
        let to = if ring.many { ring.centre } else { *gap };
        let parts = if ring.many { 40.0 } else { 10.0 };
        let places = steps.map(|step| end.toward(to, f64::from(step) / parts));
        places.into_iter().find(free).unwrap_or(*end)
    };
    let handles = ends.iter().zip(&gaps).map(slide);
    // In a narrow picture, one of the ends may have no free space.
    let hidden = |place: &Point| {
        let hides = |client: &Point| (client.x - place.x).abs() < 64.0 && (client.y - place.y).abs() < 32.0;
        ring.clients.iter().any(hides)
    };
    let right = |place: &Point| place.x - place.y * 0.2;
    let handle = handles.max_by(|a, b| hidden(b).cmp(&hidden(a)).then(right(a).total_cmp(&right(b))))?;
    Some(CutLine { path, handle })
}

/// Returns the point at which the ray from the centre through `point` reaches the margin of the picture.
fn to_edge(ring: &Ring, point: Point) -> Point {
    let centre = ring.centre;
    let (half_width, half_height) = (ring.size.width / 2.0 - 14.0, ring.size.height / 2.0 - 16.0);
    let (dx, dy) = (point.x - centre.x, point.y - centre.y);
    let stretch = (half_width / dx.abs().max(1e-9)).min(half_height / dy.abs().max(1e-9));
    let outward = ring.centre.distance(ring.servers.first().copied().unwrap_or(centre)) + 3.2 * ring.radius;
    let stretch = stretch.min(outward / length(dx, dy).max(1e-9));
    Point::new(centre.x + dx * stretch, centre.y + dy * stretch)
}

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
    fn no_line_separates_mixed_groups() {
        assert_eq!(borders(&[vec![0, 1], vec![2, 3, 4]], 5), Some(vec![1, 4]));
        let mixed = [vec![0, 2], vec![1, 3, 4]];
        assert_eq!(borders(&mixed, 5), None);
        let parted = [vec![0], vec![1, 2], vec![3, 4]];
        assert_eq!(borders(&parted, 5), Some(vec![0, 2, 4]));
    }

    #[test]
    fn the_handle_does_not_cover_servers() {
        for count in 3..=9 {
            let ring = Ring::new(SIZE, count, 3);
            let line = cut_line(&ring, &[0, count - 1]).expect("two borders");
            assert!(line.path.contains('Q'));
            for &place in &ring.servers {
                assert!(place.distance(line.handle) > ring.radius, "{count} servers");
            }
        }
    }

    #[test]
    fn the_handle_does_not_cover_clients() {
        let ring = Ring::new(SIZE, 9, 3);
        for first in 0..9 {
            let line = cut_line(&ring, &[first, (first + 2) % 9]).expect("two borders");
            for client in &ring.clients {
                assert!(client.distance(line.handle) > 40.0, "borders after {first}");
            }
        }
    }

    #[test]
    fn on_a_phone_the_handle_avoids_the_clients() {
        let ring = Ring::new(Size { width: 349.0, height: 372.0 }, 5, 5);
        let line = cut_line(&ring, &[0, 4]).expect("two borders");
        for client in &ring.clients {
            let (x, y) = ((client.x - line.handle.x).abs(), (client.y - line.handle.y).abs());
            assert!(x >= 64.0 || y >= 32.0, "{client:?} {:?}", line.handle);
        }
    }

    #[test]
    fn the_handle_does_not_cover_any_of_many_servers() {
        let ring = Ring::new(SIZE, 51, 3);
        for first in [5, 9, 15, 21] {
            let line = cut_line(&ring, &[first, (first + 20) % 51]).expect("two borders");
            for &place in &ring.servers {
                assert!(place.distance(line.handle) > ring.radius + 20.0, "borders after {first}: {line:?}");
            }
        }
    }

    #[test]
    fn an_arc_or_a_loop_around_a_server_cuts_it_off() {
        let ring = Ring::new(SIZE, 5, 3);
        for (at, &place) in ring.servers.iter().enumerate() {
            let inward = place.direction(ring.centre);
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
            (0..60).map(|turn| ring.centre.on_ellipse(30.0, 30.0, f64::from(turn) / 10.0)).collect();
        assert_eq!(separated(&ring, &empty), None);
    }

    #[test]
    fn a_line_across_the_ring_has_two_sides() {
        let ring = Ring::new(SIZE, 5, 3);
        let across = sides(&ring, Point::new(0.0, 240.0), Point::new(545.0, 240.0));
        assert_eq!(across, Some([vec![0, 1], vec![2, 3, 4]]));
        assert_eq!(sides(&ring, Point::new(0.0, 1.0), Point::new(545.0, 1.0)), None);
    }
}
