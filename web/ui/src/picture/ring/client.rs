//! The clients outside the ring. Each box shows the last request, and what the client knows about it.

use std::rc::Rc;

use raftarium_sim::{ClientId, Op, Request, View};
use yew::prelude::*;

use crate::facts::request::{Standing, standing};
use crate::facts::subject::Subject;
use crate::picture::ring::layout::{Ring, Seat};
use crate::picture::ring::{Input, Setting};
use crate::picture::words::{Word, Words, width_in_ems};
use crate::widgets::geometry::{Point, px};
use raftarium_sim::stage::speech::{self, command, shortened};

/// The smallest type, and the average width of its letters, in pixels.
const TYPE_MIN: f64 = 11.0;
const LETTER: f64 = 5.7;
/// The width of a box that its words leave free, in pixels.
const PADDING: f64 = 10.0;

/// A client that is drawn.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Client {
    id: ClientId,
    /// The place of the server that it waits for.
    awaited: Option<usize>,
    knowledge: Option<Knowledge>,
}

/// What a client knows about its last request.
#[derive(Clone, Debug, PartialEq)]
struct Knowledge {
    /// The request and its outcome: `x=1 saved`. A small box has only the outcome.
    words: String,
    standing: Standing,
    is_lost: bool,
    /// Whether the answer is a value. A value can be wrong, so it doesn't get the colour of success.
    is_value: bool,
}

impl Client {
    /// Returns the first client before its first request.
    pub(super) const fn idle() -> Self {
        Self { id: ClientId(1), awaited: None, knowledge: None }
    }

    /// Returns its place among the clients, and that of the server that it waits for.
    pub(crate) fn way(&self) -> Option<[usize; 2]> {
        Some([self.place(), self.awaited?])
    }

    pub(super) const fn place(&self) -> usize {
        self.id.0 as usize - 1
    }
}

/// Returns the clients that have sent a request.
pub(super) fn active(ring: &Ring, view: &View, words: &Words) -> Vec<Client> {
    let mut clients = Vec::new();
    for id in (1..=ring.clients.len() as u32).map(ClientId) {
        let Some(request) = view.requests.iter().rfind(|request| request.client == id) else { continue };
        let server = ring.plan.numbering.place(request.server);
        let awaited = (standing(request) == Standing::Waiting && server < ring.servers.len()).then_some(server);

        let mut knowledge = knowledge(request, words, ring.clients[id.0 as usize - 1]);
        if ring.plan.setting == Setting::Tour && is_lost(request, view) {
            knowledge.words = format!("{} {}", request.op, words.text(Word::Lost));
            knowledge.is_lost = true;
        }
        clients.push(Client { id, awaited, knowledge: Some(knowledge) });
    }
    clients
}

/// Returns the place of the server that each client has asked last.
pub(super) fn asked(ring: &Ring, view: &View) -> Vec<Option<usize>> {
    let server_of = |id: ClientId| {
        let request = view.requests.iter().rfind(|request| request.client == id)?;
        Some(ring.plan.numbering.place(request.server)).filter(|server| *server < ring.servers.len())
    };
    (1..=ring.clients.len() as u32).map(ClientId).map(server_of).collect()
}

fn knowledge(request: &Request, words: &Words, seat: Seat) -> Knowledge {
    let (standing, outcome) = speech::outcome(request);
    let outcome = words.say(&outcome);
    let is_value =
        standing == Standing::Done && matches!(request.op, Op::Get { .. } | Op::Read { .. } | Op::Increment { .. });

    if seat.is_small {
        return Knowledge { words: outcome, standing, is_lost: false, is_value };
    }

    let letters = ((2.0 * seat.frame.half.x - PADDING) / LETTER) as usize;
    let room = letters.saturating_sub(outcome.chars().count() + 1).max(4);
    let asked = shortened(command(&request.op).trim_end_matches('?'), room);
    Knowledge { words: format!("{asked} {outcome}"), standing, is_lost: false, is_value }
}

/// Whether a saved write is in no log any more. The tour has no snapshots that could hold it instead.
fn is_lost(request: &Request, view: &View) -> bool {
    let is_saved = matches!(request.op, Op::Put { .. }) && standing(request) == Standing::Done;
    let mut entries = view.servers.iter().flat_map(|server| &server.log);
    is_saved && !entries.any(|entry| entry.op.as_ref() == Some(&request.op))
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) ring: Rc<Ring>,
    pub(super) clients: Vec<Client>,
    pub(super) words: Words,
    pub(super) oninput: Callback<Input>,
}

/// Draws the clients. Outside the tour, screen readers skip them, because the list of requests tells the same.
#[component]
pub(super) fn Clients(Props { ring, clients, words, oninput }: &Props) -> Html {
    let boxes = clients.iter().map(|client| {
        // A single client needs no number.
        let mut name = words.text(Word::Client).to_owned();
        if clients.len() > 1 || client.place() > 0 {
            name = format!("{name} {}", client.id.0);
        }
        draw(ring, client, &name, oninput)
    });
    html! { <g class="clients" aria-hidden={(ring.plan.setting != Setting::Tour).then_some("true")}>{ for boxes }</g> }
}

fn draw(ring: &Ring, client: &Client, name: &str, oninput: &Callback<Input>) -> Html {
    let Seat { frame, .. } = ring.clients[client.place()];
    let (Point { x, y }, half, font) = (frame.centre, frame.half, ring.plan.font());
    let line = |class: &'static str, dy: &'static str, text: &str, largest: f64| {
        let size = largest.min((2.0 * half.x - PADDING) / width_in_ems(text)).max(TYPE_MIN);
        html! { <text {class} style={format!("font-size:{}px", px(size))} x={px(x)} y={px(y)} {dy}>{ text }</text> }
    };

    // Only the lab has the form for requests.
    let id = client.id;
    let onclick = (ring.plan.setting == Setting::Lab).then(|| oninput.reform(move |_: MouseEvent| Input::AskAs(id)));

    let knowledge = client.knowledge.as_ref();
    let lost = knowledge.is_some_and(|it| it.is_lost).then_some("lost");
    let value = knowledge.is_some_and(|it| it.is_value).then_some("has-value");
    let class = classes!(
        "client",
        knowledge.map(|it| it.standing.class()),
        lost,
        value,
        onclick.is_some().then_some("asks-on-click")
    );
    html! {
        <g key={client.id.0} {class} data-subject={Subject::Client(client.id).mark()} {onclick}>
            if let Some([from, to]) = client.way().filter(|&[from, to]| ring.has_wire(from, to)) {
                <path class="way" d={ring.way(from, to).path.clone()} />
            }
            <rect x={px(x - half.x)} y={px(y - half.y)} width={px(half.x * 2.0)} height={px(half.y * 2.0)} rx={px(0.65 * font)} />
            { match knowledge {
                None => line("name", ".35em", name, font),
                Some(it) => html! { <>{ line("name", "-.3em", name, 0.85 * font) }{ line("fate", ".95em", &it.words, font.min(0.7 * half.y)) }</> },
            } }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::fixture;
    use crate::picture::ring::obstacles::Area;

    fn seat(width: f64) -> Seat {
        Seat { frame: Area::frame(Point::default(), Point::new(width / 2.0, 20.0)), is_small: false }
    }

    #[test]
    fn a_box_shows_as_much_of_the_request_as_fits() {
        let mut timeline = fixture::settled(3);
        let purchase = Op::Increment { key: "buyers".into(), by: 1 };
        timeline.dispatch(fixture::request(ClientId(1), purchase)).expect("the client is free");

        let seats = [seat(120.0), seat(96.0), Seat { is_small: true, ..seat(55.0) }];
        let shown = seats.map(|seat| knowledge(&timeline.view().requests[0], &Words::default(), seat).words);
        assert_eq!(shown, ["buyers+1 waiting", "buyers… waiting", "waiting"]);
    }

    #[test]
    fn a_command_that_changes_nothing_is_not_shown_as_saved() {
        let (key, change) = (|| "x".to_owned(), |from: &str| (Some(from.to_owned()), "b".to_owned()));
        let swap = |(expected, value)| Op::CompareAndSet { key: key(), expected, value };
        let cases = [
            (Op::Put { key: key(), value: "a".into() }, "x=a saved", Standing::Done),
            (swap(change("z")), "x=b not set", Standing::Refused),
            (Op::Increment { key: key(), by: 1 }, "x+1 failed", Standing::Refused),
            (swap(change("a")), "x=b saved", Standing::Done),
            (Op::Get { key: key() }, "get x → b", Standing::Done),
            (Op::Put { key: key(), value: "a long value".into() }, "x=a long… saved", Standing::Done),
        ];

        let mut timeline = fixture::settled(3);
        for (op, words, standing) in cases {
            timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is free");
            timeline.advance(Duration::from_millis(300));

            let known =
                knowledge(timeline.view().requests.last().expect("there is a request"), &Words::default(), seat(96.0));
            assert_eq!((known.words.as_str(), known.standing), (words, standing));
            assert_eq!(known.is_value, words.contains('→'), "{words}");
        }
    }
}
