//! The clients outside the ring, with their last requests.

use std::rc::Rc;

use raftarium_sim::{ClientId, Request, View};
use yew::prelude::*;

use crate::facts::request::{Standing, asked, standing};
use crate::facts::subject::Subject;
use crate::picture::ring::layout::{Ring, Seat};
use crate::widgets::geometry::{Point, px};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    pub(crate) requests: Vec<Request>,
}

/// Returns the last request of each client that has sent one.
pub(crate) fn last_requests(ring: &Ring, view: &View) -> Vec<Request> {
    let last = |number| view.requests.iter().rev().find(|request| request.client == ClientId(number));
    (1..=ring.clients.len() as u32).filter_map(last).cloned().collect()
}

/// Draws the clients. Screen readers skip them, because the list of requests has the same information.
#[component]
pub(crate) fn Clients(Props { ring, requests }: &Props) -> Html {
    let clients = requests.iter().map(|request| {
        let (client, standing) = (request.client, standing(request));
        let at = client.0 as usize - 1;
        let Seat { frame, caption } = ring.clients[at];
        let (Point { x, y }, half) = (frame.centre, frame.half);
        let server = ring.plan.numbering.place(request.server);
        let name = match caption {
            None => client.to_string(),
            Some(_) if ring.clients.len() == 1 => "Client".to_owned(),
            Some(_) => format!("Client {}", client.0),
        };

        // Without room for a caption, the outcome stands beside the name.
        let (name_x, words) = match caption {
            Some(_) => (x, words(request)),
            None => (x - half.x * 0.3, standing.mark().to_owned()),
        };
        let is_right = x > ring.oval.centre.x;
        let edge = |half: f64| if is_right { half - 2.0 } else { 2.0 - half };
        let spot = caption.map_or(Point::new(x + half.x * 0.3, y), |room| {
            Point::new(room.centre.x + edge(room.half.x), room.centre.y)
        });
        let class = classes!("caption", standing.class(), (is_right && caption.is_some()).then_some("end"));

        html! {
            <g key={client.0} class="client" data-subject={Subject::Client(client).mark()}>
                if standing == Standing::Waiting && server < ring.servers.len() {
                    <path class="way" d={ring.way(at, server).path.clone()} />
                }
                <rect x={px(x - half.x)} y={px(y - half.y)} width={px(half.x * 2.0)} height={px(half.y * 2.0)} rx="7" />
                <text class="name" x={px(name_x)} y={px(y)} dy=".35em">{ name }</text>
                <text {class} x={px(spot.x)} y={px(spot.y)} dy=".35em">{ words }</text>
            </g>
        }
    });
    html! { <g class="clients" aria-hidden="true">{ for clients }</g> }
}

/// Returns a caption such as `put y=7 …`. Shortens a long request.
fn words(request: &Request) -> String {
    const MOST: usize = 12;
    let asked = asked(&request.op);
    let asked =
        if asked.chars().count() > MOST { asked.chars().take(MOST - 1).chain(['…']).collect() } else { asked };
    format!("{asked} {}", standing(request).mark())
}
