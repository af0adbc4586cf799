//! A hand that shows how to cut the network: it draws a line around some servers.

use raftarium_sim::core::NodeId;
use yew::prelude::*;

use crate::picture::ring::divide::Divide;
use crate::picture::ring::layout::{LINE_HEIGHT, Ring};
use crate::picture::ring::obstacles::Area;
use crate::picture::ring::route::Route;
use crate::picture::words::width_in_ems;
use crate::widgets::geometry::{Point, px, xy};
use crate::widgets::trig::angle;

/// A hand whose finger points at the origin.
const HAND: &str = "M-3.5 19V2.5a3.5 3.5 0 0 1 7 0V13a3.3 3.3 0 0 1 6.5 1a3.3 3.3 0 0 1 6.5 1.5a3.2 3.2 0 0 1 6 2V26c0 7-4 12-11 12H6c-4 \
                    0-6.5-2-8.5-5l-8-11.5a3.2 3.2 0 0 1 5-4Z";
/// The angle from the middle of the line to each of its ends.
const SWEEP: f64 = 1.45;

/// Draws the line that cuts the neighbours in `group` off from the other servers, with `words` if they have room.
pub(super) fn hand(ring: &Ring, group: &[NodeId], words: Option<&str>) -> Option<Html> {
    let (inside, outside): (Vec<usize>, Vec<usize>) =
        (0..ring.servers.len()).partition(|at| group.contains(&ring.plan.numbering.id(*at)));
    let Stroke { path, end } = match inside[..] {
        [only] => around_server(ring, ring.servers[only]),
        _ => along(&Divide::new(ring, &[inside, outside]))?,
    };

    let placed = words.and_then(|words| Some((words, room_for(words, end, ring)?)));
    let style = format!("font-size:{}px", px(font(ring)));
    Some(html! {
        <g class="hand" aria-hidden="true">
            <path class="way" d={path.clone()} pathLength="1" />
            <path class="finger" d={HAND} style={format!("offset-path:path('{path}')")} />
            if let Some((words, Area { centre, half, .. })) = placed {
                <text {style} x={px(centre.x + half.x)} y={px(centre.y)} dy=".35em">{ words }</text>
            }
        </g>
    })
}

/// The way of the finger.
struct Stroke {
    path: String,
    end: Point,
}

fn around_server(ring: &Ring, place: Point) -> Stroke {
    let inward = place.direction(ring.oval.centre);
    let radius = (ring.radius * 2.2).min(place.distance(ring.oval.centre) * 0.62).max(ring.radius + 10.0);
    let [start, end] = [SWEEP, -SWEEP].map(|turn| place.on_ellipse(radius, radius, angle(inward.x, inward.y) + turn));
    Stroke { path: format!("M{}A{r} {r} 0 0 0 {}", xy(start), xy(end), r = px(radius)), end }
}

/// Follows the line that the partition will have. `None` if it takes more than one stroke.
fn along(divide: &Divide) -> Option<Stroke> {
    let [fence, way_in, way_out] = &divide.lines[..] else { return None };
    let end = way_out.end();
    Some(Stroke { path: Route::new(way_in.end()).through(&fence.points).line(end).path, end })
}

fn font(ring: &Ring) -> f64 {
    ring.plan.font().max(13.0)
}

/// Returns a free place for the words: beside the `end` of the line, inside the ring, or else near a corner.
pub(super) fn room_for(words: &str, end: Point, ring: &Ring) -> Option<Area> {
    let half = Point::new(font(ring) * width_in_ems(words) / 2.0, font(ring) * LINE_HEIGHT / 2.0);
    let centre = ring.oval.centre;
    let places =
        [Point::new(end.x + half.x + 8.0, end.y - half.y - 4.0), Point::new(centre.x, centre.y + half.y), centre];

    let taken = ring.room();
    let near = places.map(|place| Area::frame(place, half).inside(ring.plan.size));
    near.into_iter().chain(ring.corners(half)).find(|area| taken.gap(area) >= 0.0)
}
