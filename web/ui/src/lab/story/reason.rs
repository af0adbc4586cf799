//! The reason for a sentence. "Why?" opens it and leaves the time alone, and a further press goes to the causes.

use raftarium_sim::story::{Line, Topic};
use yew::prelude::*;

use crate::picture::stage::Why;
use crate::state::panels::{OpenReason, ReasonPlace};
use crate::state::{Action, Dispatch, PanelAction, latest, use_dispatch};

/// The reasons in one part of the page.
pub(super) struct OpenReasons {
    open: Option<OpenReason>,
    place: ReasonPlace,
    dispatch: Dispatch,
}

#[hook]
pub(super) fn use_asked(open: Option<OpenReason>, place: ReasonPlace) -> OpenReasons {
    OpenReasons { open, place, dispatch: use_dispatch() }
}

impl OpenReasons {
    const fn reason_for(&self, line: &Line) -> OpenReason {
        OpenReason { began: line.began, place: self.place }
    }

    pub(super) fn is_about(&self, line: &Line) -> bool {
        self.open == Some(self.reason_for(line))
    }

    /// Returns the button "Why?" for a line, if the line has a reason.
    pub(super) fn why(&self, line: &Line) -> Option<Why> {
        let is_open = self.is_about(line);
        let ontoggle = self.show((!is_open).then_some(self.reason_for(line)));
        line.has_explanation().then(|| Why { about: line.text.clone().into(), is_open, ontoggle })
    }

    pub(super) fn close(&self) -> Callback<()> {
        self.show(None)
    }

    fn show(&self, reason: Option<OpenReason>) -> Callback<()> {
        self.dispatch.reform(move |()| PanelAction::ShowReason(reason).into())
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) line: Line,
    /// Called when the visitor goes on to the causes.
    #[prop_or_default]
    pub(super) oncauses: Callback<()>,
}

/// The text of the reason, and the button that shows the causes.
#[component]
pub(super) fn Reason(Props { line, oncauses }: &Props) -> Html {
    let dispatch = use_dispatch();
    // An explanation is slow, so it stays while only the meter changes.
    let text = use_memo((line.began, line.record, line.text.clone()), |_| latest().shown().run.explain(line));

    let show_causes = causes(line).map(|action| oncauses.reform(move |_: MouseEvent| dispatch.emit(action.clone())));
    html! {
        <p class="reason">
            { text.as_str() }{ " " }
            if let Some(onclick) = show_causes {
                <button type="button" class="ask-why" {onclick}>{ "Show the causes" }</button>
            }
        </p>
    }
}

fn causes(line: &Line) -> Option<Action> {
    let question = line.question?;
    let is_running = line.topic == Topic::Running;
    Some(
        if is_running { PanelAction::Why(question) } else { PanelAction::WhyOf(line.record, line.at, question) }.into(),
    )
}
