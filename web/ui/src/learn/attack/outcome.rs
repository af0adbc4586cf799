//! The texts and the buttons of the stages after an open attack: its moves, its damage, and the rule.

use raftarium_sim::View;
use raftarium_sim::levels::{self, RuleOff};
use yew::prelude::*;

use crate::common::share::copy_attack;
use crate::common::words::{coloured, with_names};
use crate::facts::slip::unconfirmed;
use crate::learn::attack::panel::{Props, Weight, button, news_line, pause, ploy, skip};
use crate::state::lab::whiteboard::Draft;
use crate::state::learn::attack::damage::Damage;
use crate::state::learn::attack::news::{News, situation};
use crate::state::learn::attack::reasons::order;
use crate::state::learn::attack::{Attack, AttackAction, By, Stage};
use crate::state::{BoardAction, Dispatch, OpenAction, Page, PlaceAction, Shelf, Wanted, latest, on};
use crate::widgets::{count, keyed};

/// The parts of a text, from top to bottom.
#[derive(Default)]
struct Text {
    /// The place in the row of stages.
    above: Option<Html>,
    title: String,
    body: Option<String>,
    below: Option<Html>,
}

pub(super) fn text(dispatch: &Dispatch, Props { attack, view, .. }: &Props, news: Option<&News>) -> Html {
    let Text { above, title, body, below } = match (attack.stage, &attack.damage, &attack.level.off) {
        (Stage::Before(next), ..) => {
            Text { below: news.map(|news| news_line(news, view)), ..moving(attack, next, view) }
        }
        (Stage::Damage, Some(damage), _) if attack.by == By::Link => damaged(damage, &challenge(attack)),
        (Stage::Damage, Some(damage), _) => damaged(damage, "Stopped at the damage"),
        (Stage::Loss, Some(damage), _) => lost(attack, damage),
        (Stage::Decision, _, Some(off)) => Text {
            above: Some(place_on_sheet(dispatch, attack)),
            title: off.says.clone(),
            body: None,
            below: Some(source(off)),
        },
        (Stage::WithoutRule, Some(damage), _) if attack.is_over => damaged(damage, "Without the rule"),
        (Stage::WithRule, _, Some(off)) if attack.is_over => held(attack, off, view),
        (stage, ..) => {
            let side = if stage == Stage::WithRule { "With the rule" } else { "Without the rule" };
            let title = "The same moves again.".to_owned();
            Text { above: Some(side.into()), title, body: Some(situation(view)), below: None }
        }
    };

    html! {
        <>
            if let Some(above) = above {
                <p class="above">{ above }</p>
            }
            <h2>{ coloured(&title, view) }</h2>
            if let Some(body) = body {
                <p class="task">{ coloured(&body, view) }</p>
            }
            { below }
        </>
    }
}

fn moves(attack: &Attack) -> String {
    count(attack.moves.0.len() as u64, "move", "moves")
}

fn challenge(attack: &Attack) -> String {
    format!("Somebody made this cluster lie, in {}.", moves(attack))
}

/// Names the next move and its reason while the attack waits, and otherwise the last move.
fn moving(attack: &Attack, next: usize, view: &View) -> Text {
    let made = attack.moves_until(view.now).len();
    let position = if attack.is_over { Some(next) } else { made.checked_sub(1) };
    let shown = position.and_then(|position| Some((position, &attack.moves.0.get(position)?.what)));
    let above = shown.map(|(position, _)| format!("Move {} of {}", position + 1, attack.moves.0.len()));

    match shown {
        Some((_, what)) if attack.is_over || attack.by != By::Link => Text {
            above: above.map(Html::from),
            title: format!("{}.", order(what)),
            body: attack.is_over.then(|| attack.reason(what, view).to_owned()),
            below: None,
        },
        _ if attack.by == By::Link => Text {
            title: format!("{} Watch the receipt.", challenge(attack)),
            body: above.zip(shown).map(|(above, (_, what))| format!("{above}: {}.", order(what))),
            ..Text::default()
        },
        _ => Text { title: "The attack begins.".to_owned(), ..Text::default() },
    }
}

fn damaged(damage: &Damage, above: &str) -> Text {
    Text { above: Some(above.into()), title: damage.headline(), body: Some(damage.meaning()), below: None }
}

fn lost(attack: &Attack, damage: &Damage) -> Text {
    if !attack.is_over {
        return Text { title: format!("{}.", damage.loss.trigger), body: Some(damage.meaning()), ..Text::default() };
    }

    let title = match attack.by {
        By::You => format!("It lied! You needed {}.", moves(attack)),
        By::Link | By::Page => format!("It lied, after {}.", moves(attack)),
    };
    let shorter = attack.fewest().filter(|fewest| *fewest < attack.moves.0.len());
    let more = match (attack.by, shorter) {
        _ if attack.level.off.is_none() => {
            Some("All rules were on, so this is a bug. Please report it, with the link to this page.".to_owned())
        }
        (By::Link, Some(fewest)) => Some(format!("Can you do it in {fewest}?")),
        (By::Link, None) => Some("Can you do it, too?".to_owned()),
        (By::You | By::Page, _) => shorter.map(|fewest| format!("It can be done in {fewest}.")),
    };
    let below = more.map(|more| html! { <p class="source">{ more }</p> });
    Text { above: None, title, body: Some(damage.consequence()), below }
}

/// Describes the end of the run with the rule.
fn held(attack: &Attack, off: &RuleOff, view: &View) -> Text {
    let above = Some("With the rule".into());
    if let Some(still) = levels::torn(view) {
        let title = "This rule is not enough: the promise breaks here, too.".to_owned();
        return Text { above, title, body: Some(still.says), below: None };
    }

    let open = attack.stake().and_then(|write| unconfirmed(write, attack.mistake(), view));
    let body = [attack.promise().held(view)].into_iter().chain(open).collect::<Vec<_>>().join(" ");
    let reason = html! {
        <p class="reason"><strong>{ format!("{}. ", off.name) }</strong>{ with_names(&off.reason) }</p>
    };
    Text { above, title: "The promise holds.".to_owned(), body: Some(body), below: Some(reason) }
}

/// Returns the number of the rule. A won rule leads to the sheet.
fn place_on_sheet(dispatch: &Dispatch, attack: &Attack) -> Html {
    let number = attack.level.number;
    if attack.name.is_none() {
        return "The rule".into();
    }
    if !latest().visitor.progress.has_attack(number) {
        return format!("Rule {number}. Win this attack to put it on your sheet.").into();
    }

    let onclick = on(dispatch, PlaceAction::ShowPage(Some(Page::Sheet)));
    html! { <button type="button" {onclick}>{ format!("Rule {number} on your sheet") }</button> }
}

fn source(off: &RuleOff) -> Html {
    html! {
        <p class="source">
            { format!("{}, ", off.name) }
            <a href="https://raft.github.io/" target="_blank" rel="noopener">{ &off.chapter }</a>
        </p>
    }
}

/// Returns the way back, the side ways, and the way on.
pub(super) fn buttons(dispatch: &Dispatch, props: &Props) -> Html {
    let attack = &props.attack;
    let plain = |name: &str, action| button(dispatch, name, action, Weight::Plain);
    let next = |name: &str| button(dispatch, name, ploy(AttackAction::Next), Weight::Primary);
    let restart = || plain(if attack.by == By::You { "Start again" } else { "Try it" }, ploy(AttackAction::Restart));

    let back = if attack.stage == Stage::Before(0) { restart() } else { plain("Back", ploy(AttackAction::Back)) };
    let others = match (attack.stage, &attack.damage) {
        _ if !attack.is_over => vec![pause(dispatch, props), skip(dispatch)],
        (Stage::Before(at), _) => attack.moves.0.get(at).map(|timed| next(&order(&timed.what))).into_iter().collect(),
        (Stage::Damage, Some(damage)) => vec![next(&damage.loss.trigger)],
        (Stage::Loss, _) => {
            let rule = attack.level.off.as_ref().map(|_| next("Switch the rule on"));
            [restart()].into_iter().chain(share(dispatch, attack)).chain(rule).collect()
        }
        (Stage::Decision, _) => {
            let text = attack.decision.as_ref().and_then(|decision| decision.whiteboard());
            let logs = text.map(|text| plain("Try other logs", BoardAction::Open(Draft::of(&text)).into()));
            logs.into_iter().chain([next("Next")]).collect()
        }
        (Stage::WithRule, _) => {
            // The picture of a decision has this button.
            let other = || plain("Play without the rule", ploy(AttackAction::Play(Stage::WithoutRule)));
            let side = if attack.decision.is_some() { restart() } else { other() };
            [side].into_iter().chain(onwards(dispatch, attack)).collect()
        }
        _ => vec![next("Play with the rule")],
    };
    keyed([back].into_iter().chain(others))
}

fn share(dispatch: &Dispatch, attack: &Attack) -> Option<Html> {
    attack.name.as_ref()?;
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| copy_attack(&dispatch));

    Some(html! {
        <button key="share" type="button" class="button" title="Copy a link that shows this attack" {onclick}>
            { "Challenge a friend" }
        </button>
    })
}

/// Returns the ways on from the end of a level. The path leads to its lesson, and from there to the next attack.
fn onwards(dispatch: &Dispatch, attack: &Attack) -> Vec<Html> {
    let path = attack.successor(&latest().visitor.progress);
    let next = |name: &str| button(dispatch, name, ploy(AttackAction::Next), Weight::Primary);
    if let Some(name) = latest().next_in_lecture() {
        return vec![next(&name)];
    }

    let Some(name) = attack.name.clone() else { return vec![next("Next")] };
    if path.shelf != Shelf::Lessons {
        return vec![next("Next attack")];
    }

    let other = OpenAction::Want(Wanted { beside: 1, ..Wanted::new(Shelf::Attacks, name) });
    vec![button(dispatch, "Next attack", other.into(), Weight::Plain), next(&format!("Why? Lesson {}", path.name))]
}
