//! The clients outside the ring, with their last requests.

use raftarium_sim::{ClientId, Request, View};
use yew::prelude::*;

use crate::clients::request::{Standing, asked, standing};
use crate::cluster::ring::{CLIENT_HALF, Ring};
use crate::state::Subject;
use crate::widgets::geometry::{Point, between_rims, px};

/// Draws each client that has sent a request. Screen readers skip them, because the list of requests has the same information.
pub(crate) fn clients(ring: &Ring, view: &View) -> Html {
    let clients = ring.clients.iter().zip(1..).filter_map(|(&place, number)| {
        let client = ClientId(number);
        let request = view.requests.iter().rev().find(|request| request.client == client)?;
        let (half_width, half_height) = CLIENT_HALF;
        let (x, y) = (place.x - half_width, place.y - half_height);
        // If there is little space, show only the outcome.
        let short = ring.tight || ring.clients.len() > 4 || ring.many && ring.large;
        let standing = standing(request);
        let words = if short { standing.mark().to_owned() } else { caption(request) };
        let left = place.x < ring.centre.x;
        let upper = ring.is_upper(place);
        // Keep the line to the server free: the caption is beside a box at the top, and above a box at the bottom.
        let outer = if left { x } else { place.x + half_width };
        let inner = if left { place.x + half_width + 7.0 } else { x - 7.0 };
        let (caption_x, caption_y) = if upper { (inner, place.y + 4.0) } else { (outer, y - 7.0) };
        let class = classes!("caption", standing.class(), (!left).then_some("end"));
        Some(html! {
            <g key={number} class="client" data-subject={Subject::Client(client).mark()}>
                { way(ring, request, place) }
                <rect x={px(x)} y={px(y)} width={px(half_width * 2.0)} height={px(half_height * 2.0)} rx="7" />
                <text class="name" x={px(place.x)} y={px(place.y + 4.5)}>{ if ring.clients.len() == 1 { "Client".to_owned() } else { client.to_string() } }</text>
                <text {class} x={px(caption_x)} y={px(caption_y)}>{ words }</text>
            </g>
        })
    });
    html! { <g class="clients" aria-hidden="true">{ for clients }</g> }
}

/// Returns a caption such as `put y=7 …`. Shortens a long request.
fn caption(request: &Request) -> String {
    const MOST: usize = 16;
    let asked = asked(&request.op);
    let asked =
        if asked.chars().count() > MOST { asked.chars().take(MOST - 1).chain(['…']).collect() } else { asked };
    format!("{asked} {}", standing(request).mark())
}

/// Draws a dotted line to the server as long as the client waits for its answer.
fn way(ring: &Ring, request: &Request, client: Point) -> Html {
    if standing(request) != Standing::Waiting {
        return Html::default();
    }
    let at = (request.server.0 as usize).checked_sub(1);
    let Some(&server) = at.and_then(|at| ring.servers.get(at)) else { return Html::default() };
    let (start, end) = between_rims(client, CLIENT_HALF.1 + 4.0, server, ring.radius + 14.0);
    html! { <line class="way" x1={px(start.x)} y1={px(start.y)} x2={px(end.x)} y2={px(end.y)} /> }
}
