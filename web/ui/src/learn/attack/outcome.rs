//! The texts and the buttons of the stages after an open attack: its moves, its damage, and the rule.

use raftarium_sim::View;
use raftarium_sim::levels::{self, RuleOff};
use yew::prelude::*;

use crate::common::share::copy_attack;
use crate::common::words::{coloured, with_names};
use crate::facts::slip::{Promise, fate};
use crate::learn::attack::panel::{Props, button, news_line, pause, ploy, skip};
use crate::picture::steps::{Position, StepBar, StepButton, Weight};
use crate::state::lab::whiteboard::Draft;
use crate::state::learn::attack::damage::{Damage, Followed};
use crate::state::learn::attack::explanation::{Kind, Step};
use crate::state::learn::attack::news::{News, situation};
use crate::state::learn::attack::reasons::order;
use crate::state::learn::attack::{Attack, AttackAction, By, Stage};
use crate::state::{BoardAction, Dispatch, OpenAction, Page, PlaceAction, Shelf, Wanted, latest, on};
use crate::widgets::count;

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
        (Stage::Damage, Some(damage), _) => damaged(damage, "Paused: the attack has worked"),
        (Stage::Loss, Some(damage), _) => lost(attack, damage, view),
        (Stage::Decision, ..) => attack.shown_step().map(deciding).unwrap_or_default(),
        (Stage::WithoutRule, Some(damage), _) if attack.is_over => damaged(damage, "Without the rule"),
        (Stage::WithRule, ..) if attack.is_over => held(attack, view),
        (Stage::Rule, _, Some(off)) => rule(dispatch, off),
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

fn lost(attack: &Attack, damage: &Damage, view: &View) -> Text {
    if !attack.is_over {
        let title = "Watch what happens to the writes.".to_owned();
        return Text { title, body: Some(damage.meaning()), ..Text::default() };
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
    Text { above: None, title, body: Some(damage.consequence(view)), below }
}

fn deciding(step: &Step) -> Text {
    Text { title: step.title.clone(), body: Some(step.body.clone()), ..Text::default() }
}

/// Describes the end of the run with the rule.
fn held(attack: &Attack, view: &View) -> Text {
    let above = Some("With the rule".into());
    if let Some(still) = levels::torn(view) {
        let title = "This rule is not enough: the promise breaks here, too.".to_owned();
        return Text { above, title, body: Some(still.says), below: None };
    }

    let body = match attack.damage.as_ref().and_then(|damage| damage.followed.as_ref()) {
        Some(Followed { name, .. }) if attack.promise() == Promise::Once => {
            format!("The client had to send {name} again, but the servers counted it only once.")
        }
        Some(Followed { name, entry }) => fate(name, *entry, view),
        None => attack.promise().held(view),
    };
    Text { above, title: "The promise holds.".to_owned(), body: Some(body), below: None }
}

/// States the rule with its reason and its source, and leads to the sheet of all rules.
fn rule(dispatch: &Dispatch, off: &RuleOff) -> Text {
    let onclick = on(dispatch, PlaceAction::ShowPage(Some(Page::Sheet)));
    let source = html! {
        <p class="source">
            { format!("{}, ", off.name) }
            <a href="https://raft.github.io/" target="_blank" rel="noopener">{ &off.chapter }</a>
        </p>
    };
    Text {
        above: Some(html! { <button type="button" {onclick}>{ "See all rules of Raft" }</button> }),
        title: off.says.clone(),
        body: None,
        below: Some(html! { <><p class="reason">{ with_names(&off.reason) }</p>{ source }</> }),
    }
}

/// Returns the step bar of a stage. The label of Next says what the following stage shows.
pub(super) fn step_bar(dispatch: &Dispatch, props: &Props) -> StepBar {
    let attack = &props.attack;
    let back = if attack.stage == Stage::Before(0) {
        StepButton::back(Some(on(dispatch, ploy(AttackAction::Restart)))).labelled(restart_label(attack))
    } else {
        StepButton::back(Some(on(dispatch, ploy(AttackAction::Back))))
    };

    let mut bar = StepBar::new(back);
    bar.position = attack.shown_step().map(|_| Position::new(attack.step + 1, attack.steps.len()));
    if attack.is_over {
        let next = StepButton::next(Some(on(dispatch, ploy(AttackAction::Next))));
        bar.next = next_label(attack).map(|label| next.labelled(&label));
        bar.extras = extras(dispatch, attack);
    } else {
        bar.extras = vec![pause(dispatch, props), skip(dispatch)];
    }
    bar
}

fn restart_label(attack: &Attack) -> &'static str {
    if attack.by == By::You { "Start again" } else { "Try it" }
}

/// Returns the label of Next at the end of a stage. `None` if no stage follows.
fn next_label(attack: &Attack) -> Option<String> {
    match (attack.stage, &attack.damage) {
        (Stage::Before(at), _) => attack.moves.0.get(at).map(|timed| order(&timed.what)),
        (Stage::Damage, Some(damage)) => Some(damage.loss.trigger.clone()),
        (Stage::Loss, _) => attack.level.off.is_some().then(|| "Switch the rule on".to_owned()),
        (Stage::Decision, _) if attack.has_next_step() => Some("Next".to_owned()),
        (Stage::WithRule, _) => Some("Show the rule".to_owned()),
        (Stage::Rule, _) => Some(latest().lectures.next_in_lecture().unwrap_or_else(|| next_on_path(attack))),
        _ => Some("Play with the rule".to_owned()),
    }
}

/// Returns the buttons between Back and Next at the end of a stage.
fn extras(dispatch: &Dispatch, attack: &Attack) -> Vec<Html> {
    let plain = |name: &str, action| button(dispatch, name, action, Weight::Plain);
    let restart = plain(restart_label(attack), ploy(AttackAction::Restart));

    let mut buttons = Vec::new();
    match attack.stage {
        Stage::Loss => {
            buttons.push(restart);
            buttons.extend(share(dispatch, attack));
        }
        Stage::Decision if !attack.is_plain() && attack.shown_step().is_some_and(|step| step.kind == Kind::Check) => {
            if let Some(text) = attack.decision.as_ref().and_then(|decision| decision.whiteboard()) {
                buttons.push(plain("Try other logs", BoardAction::Open(Draft::of(&text)).into()));
            }
        }
        Stage::WithRule => buttons.push(plain("Play without the rule", ploy(AttackAction::Play(Stage::WithoutRule)))),
        Stage::Rule => {
            buttons.push(restart);
            buttons.extend(skip_lesson(dispatch, attack));
        }
        _ => {}
    }
    buttons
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

/// Names the place after a level. The path leads to its lesson, and from there to the next attack.
fn next_on_path(attack: &Attack) -> String {
    if attack.name.is_none() {
        return "Next".to_owned();
    }
    if attack.is_first_level() {
        return "Take the tour".to_owned();
    }

    let next = attack.successor(&latest().visitor.progress);
    if next.shelf == Shelf::Lessons { format!("Why? Lesson {}", next.name) } else { "Next attack".to_owned() }
}

/// Returns a button for the next attack, if Next leads to the tour or a lesson.
fn skip_lesson(dispatch: &Dispatch, attack: &Attack) -> Option<Html> {
    let name = attack.name.clone()?;
    if latest().lectures.next_in_lecture().is_some()
        || attack.successor(&latest().visitor.progress).shelf == Shelf::Attacks
    {
        return None;
    }

    let open = OpenAction::Want(Wanted { beside: 1, ..Wanted::new(Shelf::Attacks, name) });
    Some(button(dispatch, "Next attack", open.into(), Weight::Plain))
}
