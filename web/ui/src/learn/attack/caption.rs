//! The caption of each phase of an attack: the goal, the moves, the damage, the decision, and the rule.

use raftarium_sim::View;
use raftarium_sim::levels::{self, Reserve};
use yew::prelude::*;

use super::is_first_screen;
use crate::common::words::{coloured, with_names};
use crate::facts::promise::{Promise, fate};
use crate::learn::player::{Caption, hint, notice, remark};
use crate::state::State;
use crate::state::learn::attack::damage::{Damage, Followed};
use crate::state::learn::attack::reasons::order;
use crate::state::learn::attack::{Attack, By, Phase};
use crate::state::learn::tour::TOUR;
use crate::widgets::count;

/// All that a visitor needs for the first attack, if the tour hasn't told it.
const INTRODUCTION: &str = "Raft keeps the same data on several servers. One of them, the leader, copies each write to \
                            the others, and tells the client when it is saved.";

pub(super) fn caption(state: &State, attack: &Attack) -> Caption {
    let view = &state.run.view;
    let mut caption = match (attack.phase, attack.shown_damage(), attack.shown_step()) {
        (Phase::Open, ..) => goal(state, attack),
        (Phase::Before(next), ..) if attack.is_over => next_move(attack, next, view),
        (Phase::Before(_), ..) => moving(attack, view),
        (_, Some(damage), _) if attack.has_lied() => lied(attack, damage, view),
        (_, Some(damage), _) => damaged(attack, damage, view),
        (_, _, Some(step)) => Caption { lead: lead(None, &step.title, view), remarks: vec![text(&step.body, view)] },
        _ => with_rule(attack, view),
    };
    caption.remarks.extend(state.notice.as_deref().map(notice));
    caption
}

/// Returns the large sentence, below an optional small line.
fn lead(above: Option<&str>, sentence: &str, view: &View) -> Html {
    html! {
        <span key={sentence}>
            if let Some(above) = above {
                <small>{ with_names(above) }{ " " }</small>
            }
            { coloured(sentence, view) }
        </span>
    }
}

fn text(sentences: &str, view: &View) -> Html {
    remark("told", coloured(sentences, view))
}

/// Returns the goal. Below it stand the missing rule and the answer to the last move. A hint or a dead end needs the room
/// of the rule.
fn goal(state: &State, attack: &Attack) -> Caption {
    let (level, view) = (&attack.level, &state.run.view);
    let open_hint = attack.hint.and_then(|hint| level.hints.get(hint));
    let mut remarks = Vec::new();

    if is_first_screen(attack) && open_hint.is_none() && !state.visitor.progress.has(TOUR) {
        remarks.push(text(INTRODUCTION, view));
    }
    if let (Some(off), None, None) = (&level.off, open_hint, attack.dead_end()) {
        remarks
            .push(remark("rule-off", html! { <><span class="wrong">{ "This rule is off: " }</span>{ &off.says }</> }));
    }

    if let Some(reason) = attack.dead_end() {
        let verdict = html! { <span class="wrong">{ "This attempt has failed, so start again. " }</span> };
        remarks.push(remark("dead-end", html! { <>{ verdict }{ reason }</> }));
    } else if attack.tells_story() {
        remarks.push(remark("commentary", coloured(&state.run.headline.line.text, view)));
    } else if let Some(usage) = usage(attack) {
        let write = if Reserve::of(level).is_empty() { "" } else { " The client then writes." };
        remarks.push(remark("usage", html! { <>{ usage }{ write }</> }));
    }

    remarks.extend(open_hint.map(|text| hint(text)));
    Caption { lead: lead(None, &level.task, view), remarks }
}

/// Says what a click does. `None` if the level has no move on a server.
fn usage(attack: &Attack) -> Option<&'static str> {
    if attack.cuts_by_click() {
        // On the first screen, the hand shows the line.
        Some(if is_first_screen(attack) {
            "Click a server to cut it off."
        } else {
            "Click a server to cut it off, or draw a line."
        })
    } else if attack.level.tools.crash == Some(0) {
        None
    } else if attack.level.tools.cut == Some(0) {
        Some("Click a server to crash it, or to restart it.")
    } else {
        Some("Click a server to crash or restart it, or draw a line to cut.")
    }
}

fn moves(attack: &Attack) -> String {
    count(attack.moves.0.len() as u64, "move", "moves")
}

fn challenge(attack: &Attack) -> String {
    format!("Somebody made this cluster lie, in {}.", moves(attack))
}

fn position(attack: &Attack, position: usize) -> String {
    format!("Move {} of {}", position + 1, attack.moves.0.len())
}

/// Names the move that the attack waits for, and gives its reason.
fn next_move(attack: &Attack, next: usize, view: &View) -> Caption {
    let Some(timed) = attack.moves.0.get(next) else { return Caption { lead: Html::default(), remarks: Vec::new() } };
    Caption {
        lead: lead(Some(&position(attack, next)), &format!("{}.", order(&timed.what)), view),
        remarks: vec![text(attack.reason(&timed.what, view), view)],
    }
}

/// Names the last of the known moves, while its effect plays.
fn moving(attack: &Attack, view: &View) -> Caption {
    let made = attack.moves_until(view.now);
    let above = made.last().map(|last| format!("{}: {}", position(attack, made.len() - 1), order(&last.what)));
    let sentence = if attack.by == By::Link { challenge(attack) } else { attack.level.task.clone() };
    Caption { lead: lead(above.as_deref(), &sentence, view), remarks: Vec::new() }
}

/// Describes a damage that has not taken its whole effect yet.
fn damaged(attack: &Attack, damage: &Damage, view: &View) -> Caption {
    let trigger = damage.loss.as_ref().map_or("", |loss| &loss.trigger);
    if attack.phase == Phase::Loss {
        let sentence = format!("Watch what happens to {}.", damage.subject());
        return Caption { lead: lead(None, &sentence, view), remarks: vec![text(&format!("We {trigger}."), view)] };
    }

    let above = if attack.by == By::Link { challenge(attack) } else { "Paused: the attack has worked".to_owned() };
    Caption { lead: lead(Some(&above), &damage.headline(), view), remarks: vec![text(&damage.meaning(), view)] }
}

fn lied(attack: &Attack, damage: &Damage, view: &View) -> Caption {
    let sentence = match attack.by {
        By::You => format!("It lied! You needed {}.", moves(attack)),
        By::Link | By::Page => format!("It lied, after {}.", moves(attack)),
    };
    let mut remarks = vec![text(&damage.consequence(view), view)];

    let shorter = attack.fewest().filter(|fewest| *fewest < attack.moves.0.len());
    let more = match (attack.by, shorter) {
        _ if attack.level.off.is_none() => {
            Some("All rules were on, so this is a bug. Please report it, with the link to this page.".to_owned())
        }
        (By::Link, Some(fewest)) => Some(format!("Can you do it in {fewest}?")),
        (By::Link, None) => Some("Can you do it, too?".to_owned()),
        (By::You | By::Page, _) => shorter.map(|fewest| format!("It can be done in {fewest}.")),
    };
    remarks.extend(more.map(|more| text(&more, view)));
    Caption { lead: lead(None, &sentence, view), remarks }
}

/// Gives the reason for the rule while the run with the rule plays, and at its end also the outcome.
fn with_rule(attack: &Attack, view: &View) -> Caption {
    let mut remarks = Vec::new();
    let sentence = match levels::torn(view) {
        _ if !attack.is_over => "The same moves again, with the rule.",
        // In a level from elsewhere, the rule may not be enough.
        Some(still) => {
            remarks.push(text(&still.says, view));
            "This rule is not enough: the promise breaks here, too."
        }
        None => {
            remarks.push(text(&outcome(attack, view), view));
            "With the rule, the promise holds."
        }
    };

    if let Some(off) = &attack.level.off {
        let source = html! { <a href="https://raft.github.io/" target="_blank" rel="noopener">{ &off.chapter }</a> };
        let reason = html! { <><strong>{ &off.name }{ ": " }</strong>{ with_names(&off.reason) }{ " " }{ source }</> };
        remarks.push(remark("source", reason));
    }
    Caption { lead: lead(None, sentence, view), remarks }
}

/// Tells what has become of the followed write in the run with the rule.
fn outcome(attack: &Attack, view: &View) -> String {
    match attack.damage.as_ref().and_then(|damage| damage.followed.as_ref()) {
        Some(Followed { name, .. }) if attack.promise() == Promise::Once => {
            format!("The client had to send {name} again, but the servers counted it only once.")
        }
        Some(Followed { name, entry }) => fate(name, *entry, view),
        None => attack.promise().held(view),
    }
}
