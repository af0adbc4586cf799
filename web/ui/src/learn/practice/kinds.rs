//! The choice of a kind, with the results in each. A large window shows the panel as a row.

use yew::prelude::*;

use crate::state::learn::practice::record::Tally;
use crate::state::learn::practice::{Practice, Scope};
use crate::state::{Dispatch, PracticeAction, on};
use crate::widgets::drop::drop_down;

const PANEL: &str = "kinds";
const MIX: &str = "All kinds";

pub(super) fn kinds(dispatch: &Dispatch, practice: &Practice) -> Html {
    let chosen = if practice.scope == Scope::Kind { practice.question.kind.title() } else { MIX };
    let item = |title: &'static str, Tally { right, asked, owed }: Tally, action: PracticeAction| {
        let result = match (asked, owed) {
            (0, _) => "Not tried yet".to_owned(),
            (_, 0) => format!("{right} of {asked} right"),
            _ => format!("{right} of {asked} right, returns soon"),
        };
        html! {
            <button
                type="button"
                popovertarget={PANEL}
                popovertargetaction="hide"
                aria-pressed={(title == chosen).to_string()}
                style={format!("--share:{}%", u64::from(right) * 100 / u64::from(asked.max(1)))}
                onclick={on(dispatch, action)}
            >
                <b>{ title }</b>
                { " " }
                <small>{ result }</small>
            </button>
        }
    };

    let tallies = practice.record.tallies();
    let all = tallies.clone().fold(Tally::default(), |sum, (_, tally)| Tally {
        right: sum.right.saturating_add(tally.right),
        asked: sum.asked.saturating_add(tally.asked),
        owed: 0,
    });
    let kinds = tallies.map(|(kind, tally)| item(kind.title(), tally, PracticeAction::Only(kind)));
    let items = [item(MIX, all, PracticeAction::Start)].into_iter().chain(kinds).collect();
    let panel = drop_down(PANEL, "Kinds", chosen.into(), items);
    html! { <nav class="practice-kinds" aria-label="Practice">{ panel }</nav> }
}
