//! One rule on the sheet.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use raftarium_sim::levels::{Decision, Level, RuleOff};
use yew::prelude::*;

use crate::browser::fetch;
use crate::common::library::shelf::Card;
use crate::learn::attack::decision::summary;
use crate::state::{OpenAction, Shelf, Wanted, on, use_dispatch};

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) number: u32,
    /// The attack on the rule.
    pub(super) card: Card,
    pub(super) is_shown: bool,
}

/// A rule, with the decision of its level's solution.
struct Drawn {
    rule: RuleOff,
    decision: Option<Decision>,
}

#[derive(Clone)]
enum Content {
    Loading,
    Missing,
    Drawn(Rc<Drawn>),
}

thread_local! {
    /// The rules by the names of their levels. Each one costs several runs of the simulator.
    static DRAWN: RefCell<BTreeMap<String, Rc<Drawn>>> = const { RefCell::new(BTreeMap::new()) };
}

/// Shows a rule, or else the attack that wins it.
#[component]
pub(super) fn Rule(Props { number, card, is_shown }: &Props) -> Html {
    let dispatch = use_dispatch();
    let content =
        use_state(|| DRAWN.with_borrow(|all| all.get(&card.name).cloned().map_or(Content::Loading, Content::Drawn)));
    let (name, handle) = (card.name.clone(), content.clone());
    use_effect_with(*is_shown, move |is_shown| {
        if *is_shown && !matches!(*handle, Content::Drawn(_)) {
            load(name, handle.setter());
        }
    });

    let number_mark = html! { <span class="rule-number" translate="no">{ number }</span> };
    let play = on(&dispatch, OpenAction::Want(Wanted::new(Shelf::Attacks, card.name.clone())));
    match &*content {
        _ if !is_shown => html! {
            <li class="is-unwon">
                <h3>{ number_mark }<span>{ card.short_title() }</span></h3>
                <button type="button" class="button" onclick={play}>{ format!("Play attack {number}") }</button>
            </li>
        },
        Content::Loading => html! { <li aria-busy="true"><h3>{ number_mark }</h3></li> },
        Content::Missing => html! {
            <li><h3>{ number_mark }<span>{ "This rule could not be loaded. Check your connection." }</span></h3></li>
        },
        Content::Drawn(drawn) => html! {
            <li>
                <h3>{ number_mark }<span>{ &drawn.rule.says }</span></h3>
                { drawn.decision.as_ref().map(summary) }
                <p class="paper-name"><b>{ &drawn.rule.name }</b><span>{ &drawn.rule.chapter }</span></p>
            </li>
        },
    }
}

/// Fetches a level, and plays its solution. Each answer is a task of its own, so the page can react between two rules.
fn load(name: String, content: UseStateSetter<Content>) {
    fetch::text(&format!("{}/{name}.json", Shelf::Attacks.folder()), move |text| {
        let Some(drawn) = text.as_deref().and_then(draw) else { return content.set(Content::Missing) };
        DRAWN.with_borrow_mut(|all| all.insert(name.clone(), Rc::clone(&drawn)));
        content.set(Content::Drawn(drawn));
    });
}

fn draw(text: &str) -> Option<Rc<Drawn>> {
    let level = Level::read(text).ok()?;
    Some(Rc::new(Drawn { decision: Decision::of_attack(&level, &level.solution), rule: level.off? }))
}
