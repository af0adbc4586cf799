//! The outcome of an attack, and the repetition with the rule on. These functions load after the first picture.

use raftarium_sim::levels::{Torn, is_confirmed, promise};
use yew::prelude::*;

use crate::app::share::copy_attack;
use crate::attack::panel::{Props, play};
use crate::learn::LESSONS;
use crate::state::attack::{Attack, By, Ploy};
use crate::state::{Action, Dispatch, Shelf, Wanted, latest, on};
use crate::widgets::count;

#[inline(never)]
pub(super) fn shown(attack: &Attack) -> Html {
    let moves = count(attack.moves.0.len() as u64, "move", "moves");
    let text = match attack.by {
        By::Page => format!("This is the shortest attack. It needs {moves}."),
        By::You | By::Link => format!("Somebody made this cluster lie, in {moves}. Watch the receipt."),
    };
    html! { <p><strong>{ text }</strong></p> }
}

#[inline(never)]
pub(super) fn outcome(attack: &Attack, torn: &Torn) -> Html {
    let moves = count(attack.moves.0.len() as u64, "move", "moves");
    let title = match attack.by {
        By::You => format!("It lied! You needed {moves}."),
        By::Link | By::Page => format!("It lied, after {moves}."),
    };
    let fewest = attack.fewest();
    let is_longer = fewest.is_some_and(|fewest| attack.moves.0.len() > fewest);
    let better = fewest.and_then(|fewest| match attack.by {
        By::Link if is_longer => Some(format!("Can you do it in {fewest}?")),
        By::Link => Some("Can you do it, too?".to_owned()),
        By::You | By::Page => is_longer.then(|| format!("It can be done in {fewest}.")),
    });
    html! {
        <>
            <p><strong>{ title }</strong></p>
            <p class="task">{ &torn.says }</p>
            if attack.level.off.is_none() {
                <p class="task">{ "All rules were on, so this is a bug. Please report it, with the link to this page." }</p>
            } else if let Some(better) = better {
                <p class="source">{ better }</p>
            }
        </>
    }
}

/// Returns the buttons after a successful attack.
#[inline(never)]
pub(super) fn after(dispatch: &Dispatch, attack: &Attack) -> Html {
    let rule_on = on(dispatch, Action::Attack(Ploy::RuleOn));
    let is_challenge = attack.by == By::Link;
    html! {
        <>
            { share(dispatch, attack) }
            <button key="restart" type="button" class={classes!("button", is_challenge.then_some("primary"))} onclick={on(dispatch, Action::Attack(Ploy::Restart))}>
                { if attack.by == By::You { "Start again" } else { "Try it" } }
            </button>
            if attack.level.off.is_some() {
                <button key="on" type="button" class={classes!("button", (!is_challenge).then_some("primary"))} onclick={rule_on}>{ "Switch the rule on, same attack" }</button>
            }
        </>
    }
}

fn share(dispatch: &Dispatch, attack: &Attack) -> Html {
    if attack.name.is_none() {
        return Html::default();
    }
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| copy_attack(&dispatch));
    html! { <button key="share" type="button" class="button" title="Copy a link that shows this attack" {onclick}>{ "Challenge a friend" }</button> }
}

#[inline(never)]
pub(super) fn again(props: &Props, torn: &Torn) -> Html {
    let Some(off) = &props.attack.level.off else { return Html::default() };
    if !props.over {
        return html! {
            <>
                <p><strong>{ "The same moves again." }</strong></p>
                <p class="task">{ format!("The rule is on in one of the clusters: “{}”", off.says) }</p>
            </>
        };
    }
    let held = match (&torn.lost, promise(&props.view)) {
        (Some(lost), None) if !is_confirmed(&props.view, lost) => {
            format!("With the rule, {lost} gets lost, too. But nobody has confirmed it.")
        }
        (Some(lost), Some(newest)) if !is_confirmed(&props.view, lost) => {
            format!("With the rule, nobody confirms {lost} too early. The last receipt is {newest}, and it holds.")
        }
        (Some(lost), _) => format!("With the rule, {lost} survives."),
        (None, _) => "With the rule, the cluster keeps its promise.".to_owned(),
    };
    html! {
        <>
            <p><strong>{ held }</strong></p>
            <p class="task"><strong>{ format!("{}. ", off.name) }</strong>{ &off.reason }</p>
            <p class="source"><a href="https://raft.github.io/" target="_blank" rel="noopener">{ &off.chapter }</a></p>
        </>
    }
}

/// Returns the ways on from the end of a level.
#[inline(never)]
pub(super) fn onwards(dispatch: &Dispatch, props: &Props) -> Html {
    let attack = &props.attack;
    if !props.over {
        return play(dispatch, props);
    }
    // People who follow the course get the next lesson. Others go on with the attacks.
    let number = attack.level.number;
    let follows_course = latest().progress.has_lesson(number);
    let shown = if follows_course { number + 1 } else { number };
    let lesson = (number > 0).then(|| {
        let wanted = Wanted::new(Shelf::Lessons, shown.to_string());
        let class = classes!("button", follows_course.then_some("primary"));
        let name = if shown > LESSONS { "To the exam".to_owned() } else { format!("Lesson {shown}") };
        html! { <button key="lesson" type="button" {class} onclick={on(dispatch, Action::Want(wanted))}>{ name }</button> }
    });
    let next = Wanted { beside: 1, ..Wanted::new(Shelf::Attacks, attack.name.clone().unwrap_or_default()) };
    html! {
        <>
            <button key="restart" type="button" class="button" onclick={on(dispatch, Action::Attack(Ploy::Restart))}>{ "Start again" }</button>
            { share(dispatch, attack) }
            if !follows_course { { lesson.clone() } }
            if let Some(title) = &attack.next_title {
                <button key="next" type="button" class={classes!("button", (!follows_course).then_some("primary"))} onclick={on(dispatch, Action::Want(next))}>{ format!("Next: {title}") }</button>
            }
            if follows_course { { lesson } }
        </>
    }
}
