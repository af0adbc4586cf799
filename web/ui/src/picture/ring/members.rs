//! The shape of a list of members in a joint membership. It covers its servers and no others, wherever they stand.
//!
//! If all other servers keep their distance, the shape is one patch around the members. Otherwise, each run of neighbours
//! gets a band along the ring, and spokes join the bands in its middle.

use raftarium_sim::stage::joint::List;

use crate::picture::ring::layout::Ring;
use crate::picture::ring::obstacles::{Area, Obstacles};
use crate::picture::ring::partition::Group;
use crate::picture::ring::region::{outline, thickness};
use crate::picture::ring::route::Route;

/// A tinted shape, as SVG paths.
pub(super) struct Cover {
    pub(super) path: String,
    /// The distance from `path` to the edge of the tint.
    pub(super) thickness: f64,
    /// Thin lines that join the parts of `path`.
    pub(super) spokes: String,
}

impl Cover {
    /// Returns the shape of a list whose servers have the positions `group`.
    pub(super) fn of(ring: &Ring, list: List, group: &Group) -> Self {
        // The old members are wider, so that both edges stay visible where one list contains the other.
        let thickness = thickness(ring) + if list == List::Old && !ring.many { 4.0 } else { 0.0 };
        let count = ring.servers.len();

        let others = (0..count).filter(|at| !group.contains(at));
        let others = Obstacles(others.map(|at| Area::disc(ring.servers[at], ring.radius + thickness)).collect());
        let edge = Vec::from_iter(group.iter().chain(group.first()).map(|at| ring.servers[*at]));
        if others.is_free(&edge) {
            return Self { path: outline(ring, group), thickness, spokes: String::new() };
        }

        let (mut path, mut spokes) = (String::new(), Vec::new());
        for &first in group.iter().filter(|at| !group.contains(&((**at + count - 1) % count))) {
            let run = (first..first + count).map(|at| at % count).take_while(|at| group.contains(at));
            let mut places = Vec::from_iter(run.map(|at| ring.servers[at]));
            spokes.push(Route::new(places[places.len() / 2]).line(ring.oval.centre).path);

            // The way back keeps the inside of the band empty.
            places.extend(places.clone().into_iter().rev());
            path += &Route::new(places[0]).through(&places).path;
        }
        Self { path, thickness, spokes: if spokes.len() > 1 { spokes.concat() } else { String::new() } }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::widgets::geometry::{Point, Size};

    /// Returns the pieces of a path of straight lines.
    fn lines(path: &str) -> Vec<Vec<Point>> {
        let point = |text: &str| {
            let (x, y) = text.split_once(' ').expect("two numbers");
            Point::new(x.parse().expect("a number"), y.parse().expect("a number"))
        };
        path.split('M').skip(1).map(|line| line.split('L').map(point).collect()).collect()
    }

    #[test]
    fn a_list_covers_its_members_and_no_other_server() {
        let sizes = [Size { width: 390.0, height: 230.0 }, Size { width: 620.0, height: 430.0 }];
        for (size, count) in sizes.into_iter().flat_map(|size| [3, 5, 9, 51].map(|count| (size, count))) {
            let ring = Ring::sample(size, count);

            // Each pattern of nine servers repeats around a larger ring.
            for pattern in 1..1_usize << count.min(9) {
                let group = Group::from_iter((0..count).filter(|at| pattern >> (at % 9) & 1 == 1));
                let cover = Cover::of(&ring, List::Old, &group);
                let lines = lines(&cover.path);

                for (at, place) in ring.servers.iter().enumerate() {
                    let near = Obstacles(vec![Area::disc(*place, cover.thickness)]);
                    let is_passed = lines.iter().flatten().any(|point| point.distance(*place) < 1.0);
                    let is_covered = is_passed || !lines.iter().all(|line| near.is_free(line));
                    assert_eq!(is_covered, group.contains(&at), "{at} of {count} with {group:?} in {size:?}");
                }
            }
        }
    }
}
