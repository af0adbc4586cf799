//! The picture of a decision: a message arrives, a server compares two values, and it acts without and with the rule.
//!
//! The picture must work without its sentences, which have the class `explains`. `scene` chooses the content for each
//! rule, `evidence` draws the origin of the values, `later` the way to the loss, and `shapes` has the servers, entries
//! and messages. All sizes are in `em`, so that the style sheet can scale the picture to its parent.

mod evidence;
mod later;
mod scene;
mod shapes;

use std::rc::Rc;

use raftarium_sim::levels::{Compared, Decision, Stake};
use yew::prelude::*;

use self::scene::{Outcome, Scene, Value};
use self::shapes::{Mark, actor};
use crate::state::Side;

/// The words that a newcomer needs for every rule.
const KEY: &str = "A log is a list of writes, and an index a place in it. A term is one election, with a bold number and a colour. \
     A dashed write isn’t committed. A candidate asks for votes. The winner leads, and its followers copy its log.";

#[derive(Properties)]
pub(crate) struct Props {
    pub(crate) decision: Rc<Decision>,
    /// Plays one of the runs: [`Side::A`] has the rule, and [`Side::B`] doesn't.
    #[prop_or_default]
    pub(crate) onplay: Option<Callback<Side>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.decision, &other.decision) && self.onplay == other.onplay
    }
}

/// The whole picture. It fills its parent.
#[component]
pub(crate) fn DecisionPicture(Props { decision, onplay }: &Props) -> Html {
    let scene = Scene::of(decision);
    let outcome = |side, outcome| outcome_card(decision, side, outcome, onplay.as_ref());

    html! {
        <figure class="decision" aria-label={format!("The decision of {}", decision.server)}>
            <div class="decision-parts">
                <div class="arrival">
                    if let Some(arrival) = &scene.arrival {
                        { arrival.from.clone() }{ arrival.flight.clone() }
                    }
                    { actor(decision, decision.server) }
                </div>
                { comparison(decision, &scene) }
                <div class="outcomes">{ outcome(Side::B, &scene.without) }{ outcome(Side::A, &scene.with) }</div>
                { later::later(decision) }
                <p class="key">{ KEY }</p>
            </div>
        </figure>
    }
}

/// Returns a small picture: the comparison, and the outcome with the rule.
pub(crate) fn summary(decision: &Decision) -> Html {
    let scene = Scene::of(decision);
    html! {
        <figure class="decision-summary">
            { comparison(decision, &scene) }
            <div class="deed">{ scene.with.picture }</div>
        </figure>
    }
}

fn comparison(decision: &Decision, scene: &Scene) -> Html {
    let value = |Value { label, unit, number, colour }: &Value| {
        html! {
            <div class={classes!("weight", *colour)}>
                <span>{ label }</span>
                <span class="amount">
                    if let Some(unit) = unit {
                        <small>{ *unit }</small>
                    }
                    <b translate="no">{ number }</b>
                </span>
            </div>
        }
    };

    html! {
        <div class="comparison">
            <div class="caption explains">{ decision.compared.sentence(decision.server) }</div>
            <div class="weights">
                { value(&scene.left) }<b class="relation" translate="no">{ scene.sign }</b>{ value(&scene.right) }
            </div>
            { scene.evidence.clone() }
        </div>
    }
}

fn outcome_card(decision: &Decision, side: Side, outcome: &Outcome, onplay: Option<&Callback<Side>>) -> Html {
    let (class, title, mark) = match side {
        Side::A => ("with-rule", "With the rule", Mark::Tick),
        Side::B | Side::Only => ("without-rule", "Without the rule", Mark::Cross),
    };
    let play = onplay.map(|onplay| {
        let (name, onclick) = (format!("Play {}", title.to_ascii_lowercase()), onplay.reform(move |_| side));
        html! {
            <button type="button" class="button" aria-label={name} {onclick}>{ Mark::Play.draw() }{ "Play" }</button>
        }
    });

    html! {
        <div class={classes!("outcome-card", class)} role="group" aria-label={title}>
            <div class="outcome-head">
                <span class="caption">{ title }</span><b class="explains">{ &outcome.says }</b>
            </div>
            <div class="deed">{ outcome.picture.clone() }</div>
            <div class="fate">{ mark.draw() }<b>{ fate(decision, side) }</b>{ for play }</div>
        </div>
    }
}

/// Returns the end of a run, in a few words.
fn fate(decision: &Decision, side: Side) -> String {
    let repeats = matches!(decision.compared, Compared::Request { .. });
    let awaits_write = matches!(decision.compared, Compared::EntryTerm { .. });
    let repairer = if let Compared::Previous { leader, .. } = decision.compared { Some(leader) } else { None };

    match (&decision.stake, side) {
        (Some(stake), Side::A) if stake.is_confirmed => format!("{} survives", stake.write),
        (Some(Stake { eraser: Some(rival), .. }), Side::A) if awaits_write => format!("That would stop {rival}"),
        (Some(_), Side::A) => "No false promise".to_owned(),
        (Some(stake), _) => format!("{} is promised, and lost", stake.write),
        (None, Side::A) if repeats => "It counts once".to_owned(),
        (None, _) if repeats => "It counts twice".to_owned(),
        (None, Side::A) => repairer.map_or("The promise holds".to_owned(), |id| format!("{id} can repair the log")),
        (None, _) if repairer.is_some() => "The difference stays".to_owned(),
        (None, _) => "The promise breaks".to_owned(),
    }
}
