//! A hand that shows the first gesture: it draws a line around a server.

use yew::prelude::*;

use crate::picture::ring::layout::Ring;
use crate::widgets::geometry::{Point, px, xy};
use crate::widgets::trig::angle;

/// A hand whose finger points at the origin.
const HAND: &str = "M-3.5 19V2.5a3.5 3.5 0 0 1 7 0V13a3.3 3.3 0 0 1 6.5 1a3.3 3.3 0 0 1 6.5 1.5a3.2 3.2 0 0 1 6 2V26c0 7-4 12-11 12H6c-4 \
                    0-6.5-2-8.5-5l-8-11.5a3.2 3.2 0 0 1 5-4Z";
/// The angle from the middle of the line to each of its ends.
const SWEEP: f64 = 1.45;
const WORDS_WIDTH: f64 = 140.0;

/// Draws the line that cuts the server at `place` off from the others.
pub(super) fn hand(ring: &Ring, place: Point) -> Html {
    let inward = place.direction(ring.oval.centre);
    let radius = (ring.radius * 2.2).min(place.distance(ring.oval.centre) * 0.62);
    let [start, end] = [SWEEP, -SWEEP].map(|turn| place.on_ellipse(radius, radius, angle(inward.x, inward.y) + turn));
    let path = format!("M{}A{r} {r} 0 0 0 {}", xy(start), xy(end), r = px(radius));
    // In a narrow picture, the words would cover the server.
    let right = (end.x + WORDS_WIDTH).min(ring.plan.size.width - 4.0);
    let words = Point::new(right, if right - place.x < WORDS_WIDTH + ring.radius { 16.0 } else { end.y - 14.0 });

    html! {
        <g class="hand" aria-hidden="true">
            <path class="way" d={path.clone()} pathLength="1" />
            <path class="finger" d={HAND} style={format!("offset-path:path('{path}')")} />
            <text x={px(words.x)} y={px(words.y)}>{ "Draw a line to cut" }</text>
        </g>
    }
}
