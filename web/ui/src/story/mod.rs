//! The story of the run: one sentence for each election, request and fault.
//!
//! The simulator words the sentences. They stand in the order of their moments, so one moves down when its episode ends.

pub(crate) mod foot;
mod line;

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::story::{Line, Topic};
use yew::prelude::*;

use crate::state::{Notice, Panel, PanelAction, State, on, use_dispatch};
use crate::story::foot::{Foot, Said};
use crate::story::line::Sentence;
use crate::widgets::keyed;

/// Under load, more growing sentences would cost frames, and nobody could read them.
const RUNNING_MAX: usize = 8;
const BEGINNING: &str = "No leader yet. The first timer to run out starts an election.";

/// The sentences for the current moment.
#[derive(Clone, PartialEq)]
pub(crate) struct Told {
    lines: Vec<Line>,
    /// The position of the sentence with the latest news.
    latest: Option<usize>,
}

impl Told {
    pub(crate) fn of(state: &State) -> Self {
        let story = state.story();
        // The foot shows a broken rule, and keeps it in sight.
        let finished = story.finished().filter(|line| line.topic != Topic::Broken).cloned();
        let mut lines: Vec<Line> = finished.chain(story.running(&state.run.view, RUNNING_MAX)).collect();
        lines.sort_by_key(|line| line.record);

        // The losers of an election give up a moment after the win, which remains the news.
        let win = lines.iter().rposition(|line| line.topic != Topic::Deposed);
        let latest = win.filter(|place| lines[*place].topic == Topic::Won).or(lines.len().checked_sub(1));
        Self { lines, latest }
    }

    /// Returns the sentence with the latest news.
    pub(crate) fn latest(&self) -> Option<&Line> {
        self.lines.get(self.latest?)
    }
}

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    told: Told,
    /// The view that gives the latest sentence its colours.
    view: Rc<View>,
    said: Option<Said>,
    notice: Option<Rc<Notice>>,
    /// Whether the run has just begun, and nobody leads.
    begins: bool,
    events_open: bool,
    /// `None` if the run takes no requests.
    requests_open: Option<bool>,
}

impl Props {
    pub(crate) fn of(state: &State) -> Self {
        let shown = state.shown();
        let told = Told::of(&shown);
        let is_simulated = state.is_simulated();
        Self {
            begins: is_simulated && told.lines.is_empty() && shown.with_world(|world| world.leader().is_none()),
            told,
            view: Rc::clone(&shown.run.view),
            said: foot::said(state),
            notice: state.notice.clone(),
            events_open: state.panels.has_open(Panel::Events),
            requests_open: is_simulated.then_some(state.panels.requests_open),
        }
    }
}

/// The last sentences, and the ways to single events and requests.
#[component]
pub(crate) fn Story(props: &Props) -> Html {
    let dispatch = &use_dispatch();
    let Told { lines, latest } = &props.told;
    let lines = lines.iter().enumerate().map(|(place, line)| {
        let colours = (Some(place) == *latest).then(|| Rc::clone(&props.view));
        html! { <Sentence key={line.began.0} line={line.clone()} {colours} /> }
    });
    let switch = |name: &'static str, open: bool, action: fn(bool) -> PanelAction| {
        let onclick = on(dispatch, action(!open));
        html! { <button type="button" class="ask-why" aria-expanded={open.to_string()} {onclick}>{ name }</button> }
    };

    html! {
        <section class="panel story" aria-label="Story">
            <div class="lines" role="group" aria-label="Sentences" tabindex="0">
                if props.begins {
                    <p class="latest">{ BEGINNING }</p>
                } else {
                    <ol>{ keyed(lines) }</ol>
                }
            </div>
            <Foot notice={props.notice.clone()} said={props.said.clone()} />
            <div class="further">
                if let Some(open) = props.requests_open {
                    { switch("Send a request", open, PanelAction::ShowRequests) }
                }
                { switch("All events", props.events_open, PanelAction::ShowEvents) }
            </div>
        </section>
    }
}
