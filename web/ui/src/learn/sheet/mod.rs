//! The sheet of rules. Each won attack adds its rule, and the full sheet is the ending of the attacks.
//!
//! The words of a rule come from the file of its level, and its picture from the decision of the level's solution.

mod rule;

use std::rc::Rc;

use yew::prelude::*;

use self::rule::Rule;
use crate::browser::{focus, location, window};
use crate::common::header::{Tab, places, to_build};
use crate::common::library::dialog::use_list;
use crate::common::library::shelf::{Card, Cards};
use crate::common::share::{copy_score, with_local_warning};
use crate::facts::progress::{LESSONS, Progress};
use crate::state::{About, Dispatch, Notice, Page, PlaceAction, Shelf, State, on, use_dispatch};
use crate::widgets::count;

const TITLE: &str = "sheet-title";
/// The number of rules. The last attack has all of them on.
const RULES: u32 = LESSONS - 1;

#[derive(Properties, PartialEq)]
struct Props {
    progress: Rc<Progress>,
    notice: Option<Rc<Notice>>,
}

/// Returns the whole page.
pub(crate) fn page(state: &State) -> Html {
    html! { <Sheet progress={Rc::clone(&state.visitor.progress)} notice={state.notice.clone()} /> }
}

#[component]
fn Sheet(Props { progress, notice }: &Props) -> Html {
    let dispatch = &use_dispatch();
    let attacks = use_list(Shelf::Attacks);
    use_effect_with((), |()| focus(TITLE));

    let shows_all = use_state(|| false);
    let score = Score::of(progress);
    let toggle = {
        let shows_all = shows_all.clone();
        Callback::from(move |_| shows_all.set(!*shows_all))
    };
    let [build, go_on] = if score.won == RULES { ["button primary", "button"] } else { ["button", "button primary"] };
    let to_map = on(dispatch, PlaceAction::ShowPage(Some(Page::Map)));
    let rule = |(number, card): (u32, &Card)| {
        let is_shown = *shows_all || progress.has_attack(number);
        html! { <Rule key={number} {number} card={card.clone()} {is_shown} /> }
    };

    html! {
        <>
            <header class="bar">{ places(dispatch, Tab::Learn) }</header>
            <main class="rule-sheet">
                <div class="sheet-head">
                    <div>
                        <h2 id={TITLE} tabindex="-1">{ "The rules of Raft" }</h2>
                        <p>{ score.summary() }</p>
                    </div>
                    <div class="sheet-tools">
                        if score.won < RULES {
                            <button type="button" class="button" onclick={toggle}>
                                { if *shows_all { "Show only my rules" } else { "Show all rules" } }
                            </button>
                        }
                        <button type="button" class="button" onclick={|_| _ = window().print()}>{ "Print" }</button>
                        if score.won > 0 {
                            { score.share_button(dispatch) }
                        }
                    </div>
                </div>
                if let Some(notice) = notice {
                    <p class={classes!("notice", (notice.about != About::Success).then_some("wrong"))} role="status">
                        { &notice.text }
                    </p>
                }
                { match &*attacks {
                    Ok(Cards { cards, .. }) => html! {
                        <ol class="sheet-rules">{ for (1..=RULES).zip(cards).map(rule) }</ol>
                    },
                    Err(failure) => html! { <p class="notice wrong" role="alert">{ failure }</p> },
                } }
                <div class="sheet-foot">
                    <p>{ "Can you keep all nine rules? Write your own Raft, and watch the simulator attack it." }</p>
                    <p class="on-paper" translate="no">{ with_local_warning(&location::for_others("")) }</p>
                    <div class="sheet-tools">
                        { to_build(Some(build), "Build your own Raft") }
                        <button type="button" class={go_on} onclick={to_map}>{ "Go on learning" }</button>
                    </div>
                </div>
            </main>
        </>
    }
}

/// The won attacks, and the sum of their moves.
struct Score {
    won: u32,
    moves: u64,
    /// Whether the person has given up on the cluster with all rules.
    has_held: bool,
}

impl Score {
    fn of(progress: &Progress) -> Self {
        let moves = || (1..=RULES).filter_map(|number| progress.moves_in(number));
        Self {
            won: moves().map(|_| 1).sum(),
            moves: moves().sum::<usize>() as u64,
            has_held: progress.has_attack(LESSONS),
        }
    }

    /// Returns a text such as `7 of 9 attacks, with 13 moves`.
    fn text(&self) -> String {
        format!("{} of {RULES} attacks, with {}", self.won, count(self.moves, "move", "moves"))
    }

    fn summary(&self) -> String {
        let score = match self.won {
            0 => "Each attack removes one rule. Without that rule, Raft breaks its promise.".to_owned(),
            RULES => format!("You made Raft lie in {}. Together, these rules keep its promise.", self.text()),
            _ => format!("You made Raft lie in {}. Each attack needed a missing rule.", self.text()),
        };
        if self.has_held { format!("{score} With all rules on, it never lied.") } else { score }
    }

    fn share_button(&self, dispatch: &Dispatch) -> Html {
        let held = if self.has_held { " With all rules on, it held." } else { "" };
        let (dispatch, text) =
            (dispatch.clone(), format!("I made Raft lie in {}.{held} Can you beat that?", self.text()));
        let onclick = move |_| copy_score(&dispatch, &text);
        html! { <button type="button" class="button" {onclick}>{ "Share your score" }</button> }
    }
}
