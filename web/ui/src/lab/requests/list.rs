//! The list of client requests.

use std::rc::Rc;

use raftarium_sim::why::Question;
use raftarium_sim::{Request, RequestId, View};
use yew::prelude::*;

use crate::facts::request::{asked, standing, status};
use crate::lab::questions::of_request;
use crate::lab::time_link::time_link;
use crate::state::{PanelAction, on, use_dispatch};
use crate::widgets::keyed;

/// The maximum number of requests in the list.
const MOST: usize = 50;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    /// The first request whose answer is not linearizable.
    pub(crate) wrong: Option<RequestId>,
}

/// Lists the latest requests, newest first.
#[component]
pub(crate) fn Requests(props: &Props) -> Html {
    let Props { view, wrong } = props;
    let rows = view.requests.iter().rev().take(MOST).map(|request| {
        html! { <Row key={request.id.0} request={request.clone()} question={of_request(view, request.id)} wrong={*wrong == Some(request.id)} /> }
    });
    html! {
        <ul class="requests" aria-label="Requests" tabindex="0">{ keyed(rows) }</ul>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    request: Request,
    question: Option<Question>,
    wrong: bool,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let dispatch = &use_dispatch();
    let RowProps { ref request, question, wrong } = *props;
    let standing = standing(request);
    html! {
        <li class={classes!(standing.class(), wrong.then_some("wrong"))}>
            <span class="mark" aria-hidden="true">{ standing.mark() }</span>
            <span class="who">{ request.client.to_string() }</span>
            <span class="what">{ asked(&request.op) }</span>
            <span class="outcome">{ status(request) }{ if wrong { "; the first answer that is not linearizable" } else { "" } }</span>
            { time_link(dispatch, request.asked) }
            if let Some(question) = question {
                <button type="button" class="time-link" aria-label={format!("Why {} of {}: {}?", asked(&request.op), request.client, status(request))} onclick={on(dispatch, PanelAction::Why(question))}>{ "why?" }</button>
            }
        </li>
    }
}
