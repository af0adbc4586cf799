//! The clients outside the ring, with their last requests.

use std::rc::Rc;

use raftarium_sim::{ClientId, Op, Request, View};
use yew::prelude::*;

use crate::facts::request::{Standing, asked, standing};
use crate::facts::subject::Subject;
use crate::picture::ring::Setting;
use crate::picture::ring::layout::{Ring, Seat};
use crate::picture::words::{Word, Words};
use crate::widgets::geometry::{Point, px};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    pub(crate) requests: Vec<Request>,
    pub(crate) setting: Setting,
}

/// Returns the last request of each client that has sent one.
pub(crate) fn last_requests(ring: &Ring, view: &View) -> Vec<Request> {
    let last = |number| view.requests.iter().rev().find(|request| request.client == ClientId(number));
    (1..=ring.clients.len() as u32).filter_map(last).cloned().collect()
}

/// Draws the clients. Screen readers skip them, because the list of requests has the same information.
#[component]
pub(crate) fn Clients(Props { ring, requests, setting }: &Props) -> Html {
    let clients = requests.iter().map(|request| {
        let (client, standing) = (request.client, standing(request));
        let at = client.0 as usize - 1;
        let Seat { frame, caption } = ring.clients[at];
        let (Point { x, y }, half) = (frame.centre, frame.half);
        let keeps_name = ring.plan.is_plain && ring.clients.len() == 1;
        let name = match caption {
            None if keeps_name => "Client".to_owned(),
            None => client.to_string(),
            Some(_) if ring.clients.len() == 1 => "Client".to_owned(),
            Some(_) => format!("Client {}", client.0),
        };

        // Without room for a caption, the outcome stands beside the name.
        let (name_x, words) = match caption {
            Some(_) => (x, words(request, *setting)),
            None if keeps_name => (x, String::new()),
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
                { outline(ring, at, Some(request)) }
                <text class="name" x={px(name_x)} y={px(y)} dy=".35em">{ name }</text>
                <text {class} x={px(spot.x)} y={px(spot.y)} dy=".35em">{ words }</text>
            </g>
        }
    });
    html! { <g class="clients" aria-hidden="true">{ for clients }</g> }
}

/// Draws the clients for a beginner. Each box tells in words what has become of the last request. The first client is
/// there from the start, and the others appear with their first requests.
pub(super) fn primed(ring: &Ring, view: &View, words: &Words) -> Html {
    let requests = last_requests(ring, view);
    let mut clients = Vec::new();
    for (at, seat) in ring.clients.iter().enumerate() {
        let request = requests.iter().find(|request| request.client.0 as usize == at + 1);
        if at > 0 && request.is_none() {
            continue;
        }

        let Point { x, y } = seat.frame.centre;
        let lost = request.is_some_and(|request| is_lost(request, view)).then_some("lost");
        let class = classes!("client", request.map(|request| standing(request).class()), lost);
        let shift = if request.is_some() { "-.25em" } else { ".35em" };
        clients.push(html! {
            <g key={at} {class}>
                { outline(ring, at, request) }
                <text class="name" x={px(x)} y={px(y)} dy={shift}>{ words.text(Word::Client) }</text>
                if let Some(request) = request {
                    <text class="fate" x={px(x)} y={px(y)} dy="1.05em">{ fate(request, view, words) }</text>
                }
            </g>
        });
    }
    html! { <g class="clients">{ for clients }</g> }
}

/// Whether a saved write is in no log any more. A primer has no snapshots that could hold it instead.
fn is_lost(request: &Request, view: &View) -> bool {
    let is_saved = matches!(request.op, Op::Put { .. }) && standing(request) == Standing::Done;
    let mut entries = view.servers.iter().flat_map(|server| &server.log);
    is_saved && !entries.any(|entry| entry.op.as_ref() == Some(&request.op))
}

/// Returns a line such as `x=1 saved`.
fn fate(request: &Request, view: &View, words: &Words) -> String {
    let word = match standing(request) {
        Standing::Waiting => Word::Waiting,
        Standing::Done if is_lost(request, view) => Word::Lost,
        Standing::Done => Word::Done,
        Standing::Refused => Word::Failed,
        Standing::Unknown => Word::Unanswered,
    };
    format!("{} {}", request.op, words.text(word))
}

/// Draws the box of a client, and the way to the server that it waits for.
fn outline(ring: &Ring, at: usize, request: Option<&Request>) -> Html {
    let frame = ring.clients[at].frame;
    let (Point { x, y }, half) = (frame.centre, frame.half);
    let waiting = request.filter(|request| standing(request) == Standing::Waiting);
    let server = waiting.map(|request| ring.plan.numbering.place(request.server));

    html! {
        <>
            if let Some(server) = server.filter(|server| *server < ring.servers.len()) {
                <path class="way" d={ring.way(at, server).path.clone()} />
            }
            <rect x={px(x - half.x)} y={px(y - half.y)} width={px(half.x * 2.0)} height={px(half.y * 2.0)} rx="7" />
        </>
    }
}

/// Returns a caption such as `put y=7 …`. The course writes `y=7`, as its texts do. Shortens a long request.
fn words(request: &Request, setting: Setting) -> String {
    const MOST: usize = 12;
    let asked = match (&request.op, setting) {
        (write @ Op::Put { .. }, Setting::Course) => write.to_string(),
        (op, _) => asked(op),
    };
    let asked =
        if asked.chars().count() > MOST { asked.chars().take(MOST - 1).chain(['…']).collect() } else { asked };
    format!("{asked} {}", standing(request).mark())
}
