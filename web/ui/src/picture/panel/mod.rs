//! Draws the shapes of a panel as SVG. The simulator has decided everything, and `panel.css` has the colours.

#[cfg(test)]
mod tests;

use raftarium_sim::panel::{Anchor, Drawing, Finish, Form, Point, Room, Shape, Subject, Tone};
use yew::prelude::*;

use crate::browser::size::use_size;
use crate::facts::subject::Subject as Marked;
use crate::widgets::{keyed, term};

/// The largest radius of a box's corners.
const CORNER: i32 = 10;

/// Lays a panel out for a room.
pub(crate) type Draw = Callback<Room, Drawing>;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The accessible name.
    pub(crate) name: &'static str,
    /// It is called again only for another callback or another room.
    pub(crate) draw: Draw,
    pub(crate) onpress: Callback<Subject>,
}

/// A panel that fills its box.
#[component]
pub(crate) fn Panel(Props { name, draw, onpress }: &Props) -> Html {
    let node = use_node_ref();
    let room = use_size(node.clone()).map(|size| Room { width: size.width as i32, height: size.height as i32 });
    let drawing = room.map(|room| draw.emit(room));
    let scrolls = drawing.as_ref().zip(room).is_some_and(|(drawing, room)| drawing.size != room);

    html! {
        <section ref={node} class="panel drawn" aria-label={*name} tabindex={scrolls.then_some("0")}>
            if let Some(Drawing { size, shapes, description }) = drawing {
                <p class="unseen">{ description }</p>
                <svg width={size.width.to_string()} height={size.height.to_string()}>
                    { keyed(shapes.into_iter().map(|shape| element(shape, onpress))) }
                </svg>
            }
        </section>
    }
}

/// Returns the element of a shape. Its position is a style, so that the browser can move it smoothly.
fn element(Shape { key, at, form, tone, finish, subject, title }: Shape, onpress: &Callback<Subject>) -> Html {
    let line = matches!(form, Form::Line { .. }).then_some("line");
    let class = classes!(tone_class(tone), finish_class(finish), line, subject.map(|_| "takes-clicks"));
    let style = format!("translate:{}px {}px", at.x, at.y);

    let onclick = subject.map(|subject| onpress.reform(move |_: MouseEvent| subject));
    let name = subject.filter(|_| !title.is_empty()).map(|_| title.clone());
    let is_button = name.is_some();
    let onkeydown = subject.filter(|_| is_button).map(|subject| {
        let onpress = onpress.clone();
        move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                onpress.emit(subject);
            }
        }
    });

    html! {
        <g
            {key}
            {class}
            {style}
            role={is_button.then_some("button")}
            tabindex={is_button.then_some("0")}
            aria-label={name}
            aria-hidden={(!is_button).then_some("true")}
            data-subject={subject.and_then(mark)}
            {onclick}
            {onkeydown}
        >
            { outline(form, at) }
            if !title.is_empty() {
                <title>{ title }</title>
            }
        </g>
    }
}

/// Returns the geometry, relative to the position `at`.
fn outline(form: Form, at: Point) -> Html {
    let xy = |point: Point| format!("{} {}", point.x - at.x, point.y - at.y);
    match form {
        Form::Box { width, height } => {
            let corner = CORNER.min(width.min(height) / 4).to_string();
            html! { <rect width={width.to_string()} height={height.to_string()} rx={corner} /> }
        }
        Form::Disc { radius } => html! { <circle r={radius.to_string()} /> },
        Form::Line { via, to, head } => {
            let way = via.map_or_else(|| "L".to_owned(), |[first, second]| format!("C{} {} ", xy(first), xy(second)));
            html! {
                <>
                    <path d={format!("M0 0{way}{}", xy(to))} />
                    if let Some([left, right]) = head {
                        <path class="tip" d={format!("M{} {} {}z", xy(left), xy(to), xy(right))} />
                    }
                </>
            }
        }
        Form::Text { text, size, anchor } => {
            let anchor = match anchor {
                Anchor::Start => "start",
                Anchor::Middle => "middle",
                Anchor::End => "end",
            };
            html! { <text dy="0.35em" font-size={size.to_string()} text-anchor={anchor}>{ text }</text> }
        }
    }
}

/// Returns the mark with which the menu of a right click finds its object.
fn mark(subject: Subject) -> Option<String> {
    match subject {
        Subject::Server(id) => Some(Marked::Server(id).mark()),
        Subject::Client(id) => Some(Marked::Client(id).mark()),
        Subject::Request(_) => None,
    }
}

fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "tone-plain",
        Tone::Muted => "tone-muted",
        Tone::Lit => "tone-lit",
        Tone::Harm => "tone-harm",
        Tone::Term(term) => term::class(term),
    }
}

const fn finish_class(finish: Finish) -> Option<&'static str> {
    match finish {
        Finish::Normal => None,
        Finish::Strong => Some("is-strong"),
        Finish::Dashed => Some("is-dashed"),
        Finish::Dotted => Some("is-dotted"),
        Finish::Pale => Some("is-pale"),
    }
}
