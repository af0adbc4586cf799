//! The rule sheet: all safety rules of Figure 2, and the two further rules that attacks remove.
//!
//! Students print this page, and a part of the rules would not be safe. So the sheet always shows every rule, and the
//! progress only marks the attacks that are won. `file` has the words and the examples, and `rule` draws one card.

mod file;
mod rule;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::notation::Picture;
use yew::prelude::*;

use self::file::Topic;
use crate::browser::{fetch, focus, location, window};
use crate::common::header::{Tab, places, to_build};
use crate::common::share::{copy_score, with_local_warning};
use crate::picture::logs::legend;
use crate::progress::{LESSONS, Progress};
use crate::state::{About, Dispatch, Notice, Page, PlaceAction, State, on, use_dispatch};
use crate::widgets::count;

const TITLE: &str = "sheet-title";
/// The number of attacks that can be won. The last attack has all rules on.
const ATTACKS: u32 = LESSONS - 1;

const PURPOSE: &str = "These are the safety rules from Figure 2 of the Raft paper. Together, they ensure that a \
    committed entry is never lost or changed. To make progress, Raft also needs heartbeats, election timeouts and retries.";

enum SheetContent {
    Loading,
    Missing,
    Loaded(Vec<Topic>),
}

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
    use_effect_with((), |()| focus(TITLE));

    let content = use_state(|| SheetContent::Loading);
    let setter = content.setter();
    use_effect_with((), move |()| load(setter));

    let score = Score::of(progress);
    let [build, go_on] = if score.won == ATTACKS { ["button primary", "button"] } else { ["button", "button primary"] };
    let to_map = on(dispatch, PlaceAction::ShowPage(Some(Page::Map)));

    html! {
        <>
            <header class="bar">{ places(dispatch, Tab::Learn) }</header>
            <main class="rule-sheet">
                <div class="sheet-head">
                    <div>
                        <h2 id={TITLE} tabindex="-1">{ "The rules of Raft" }</h2>
                        <p>{ PURPOSE }</p>
                        <p class="sheet-score">{ score.summary() }</p>
                    </div>
                    <div class="sheet-tools">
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
                { match &*content {
                    SheetContent::Loading => html! { <div aria-busy="true" /> },
                    SheetContent::Missing => html! {
                        <p class="notice wrong" role="alert">
                            { "The rules could not be loaded. Check your connection, and reload the page." }
                        </p>
                    },
                    SheetContent::Loaded(topics) => all_rules(dispatch, topics, progress),
                } }
                <div class="sheet-foot">
                    <p>{ "Can you keep all these rules? Write your own Raft, and watch the simulator attack it." }</p>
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

fn load(content: UseStateSetter<SheetContent>) {
    fetch::text(file::PATH, move |text| {
        let topics = text.as_deref().and_then(file::read);
        content.set(topics.map_or(SheetContent::Missing, SheetContent::Loaded));
    });
}

/// Returns the legend of the pictures, and a section for each topic.
fn all_rules(dispatch: &Dispatch, topics: &[Topic], progress: &Progress) -> Html {
    let rules = topics.iter().flat_map(|topic| &topic.rules);
    let pictures = Vec::from_iter(rules.map(|rule| Picture::clone(&rule.picture)));

    let mut parts = vec![legend(&Picture::legend_of_all(&pictures))];
    for topic in topics {
        let cards = topic.rules.iter().map(|rule| rule::card(dispatch, rule, progress));
        parts.push(html! { <section><h3>{ &topic.title }</h3><ul class="sheet-rules">{ for cards }</ul></section> });
    }
    parts.into_iter().collect()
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
        let moves = || (1..=ATTACKS).filter_map(|number| progress.moves_in(number));
        Self {
            won: moves().map(|_| 1).sum(),
            moves: moves().sum::<usize>() as u64,
            has_held: progress.has_attack(LESSONS),
        }
    }

    /// Returns a text such as `7 of 9 attacks, with 13 moves`.
    fn text(&self) -> String {
        format!("{} of {ATTACKS} attacks, with {}", self.won, count(self.moves, "move", "moves"))
    }

    fn summary(&self) -> String {
        let score = match self.won {
            0 => "Each attack removes one rule, and lets you see what goes wrong without it.".to_owned(),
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
