//! "Make it lie": an attack in the [`Player`] of the course.
//!
//! The [`Phase`] of the attack chooses the `caption`, the `buttons` and the picture. The picture has the ring and the
//! logs of the lessons, except that the card of a `decision` takes the place of the ring. `tools` fills the tray while
//! the attack is open.

mod buttons;
mod caption;
mod decision;
pub(crate) mod keys;
mod picker;
mod tools;

use std::rc::Rc;

use yew::prelude::*;

use self::tools::Tools;
use crate::browser::focus::recover;
use crate::common::cluster::{Cluster, meter_of_free_play};
use crate::common::header::{Tab, places};
use crate::common::logs::Log;
use crate::common::share::share;
use crate::learn::parts::{self, HALFWAY};
use crate::learn::player::{Player, pictures};
use crate::picture::stage::CAPTION;
use crate::picture::words::Words;
use crate::progress::LESSONS;
use crate::progress::path::Station;
use crate::state::learn::attack::ledger::Ledger;
use crate::state::learn::attack::{Attack, Phase};
use crate::state::{Dispatch, Pointed, Selection, State, use_dispatch};
use crate::widgets::drop::drop_down;

/// Returns the bar above an attack.
pub(crate) fn attack_bar(dispatch: &Dispatch, attack: &Attack) -> Html {
    let number = (attack.level.number > 0).then(|| {
        html! { <>{ format!("Attack {}", attack.level.number) }<span class="wide-only">{ format!(" of {LESSONS}") }</span>{ " · " }</> }
    });
    html! {
        <header class="bar lesson teaching">
            { places(dispatch, Tab::Learn) }
            <p class="place">
                <span>{ number }<strong>{ &attack.level.title }</strong></span>
            </p>
            <div class="wide-only">{ drop_down("share", "Share", html! { "Share" }, share(dispatch)) }</div>
            { parts::line(Station::Attack(attack.level.number), HALFWAY) }
        </header>
    }
}

/// Returns the main part of the page.
pub(crate) fn page(state: &Rc<State>, attack: &Attack) -> Html {
    html! { <AttackPlayer state={Rc::clone(state)} attack={attack.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    state: Rc<State>,
    attack: Attack,
}

#[component]
fn AttackPlayer(Props { state, attack }: &Props) -> Html {
    let dispatch = use_dispatch();
    let picture = use_picture(state, attack);

    // Each phase has other buttons. If the pressed one has disappeared, the keyboard continues at the caption.
    use_effect_with((attack.phase, attack.step, attack.is_over, attack.moves.0.len()), |_| recover(CAPTION));

    let is_open = attack.phase == Phase::Open;
    let tray = if is_open {
        html! { <Tools attack={attack.clone()} view={Rc::clone(&state.run.view)} /> }
    } else {
        buttons::exits(&dispatch, attack)
    };
    let class = classes!(
        "attacking",
        is_open.then_some("free"),
        attack.has_lied().then_some("lied"),
        state.playback.playing.then_some("playing"),
    );

    // The card of a decision has its own count.
    let meter = if attack.phase == Phase::Decision { None } else { meter_of_free_play(state) };
    let player = Player {
        name: "Attack".to_owned(),
        class,
        now: state.playback.now,
        caption: caption::caption(state, attack),
        caption_name: "Text".to_owned(),
        meter,
        words: Words::default(),
        picture,
        tray,
        steps: buttons::step_bar(&dispatch, state, attack),
    };
    player.html()
}

/// Returns the ring or the card of a decision, and the logs. The logs may be a few frames old.
#[hook]
fn use_picture(state: &State, attack: &Attack) -> Html {
    let mistaken = use_memo(Rc::clone(&state.run.view), |_| state.run.mistaken());
    let logs = use_memo(state.panel_version, |_| {
        let view = Rc::clone(&state.run.view);
        let ledger = Rc::new(state.run.with_world(|world| Ledger::new(attack, &view, world)));
        html! { <Log {view} selection={Selection::Nothing} ledger={Some(ledger)} /> }
    });

    pictures(html! {
        <>
            if let Some(step) = attack.shown_step() {
                { decision::picture(step) }
            } else {
                <Cluster
                    view={Rc::clone(&state.run.view)}
                    setup={Rc::clone(&state.run.setup)}
                    selection={Selection::Nothing}
                    pointed={Pointed::Nothing}
                    accessibility={state.visitor.accessibility}
                    is_playing={state.playback.playing}
                    {mistaken}
                    has_hand={is_first_screen(attack)}
                    learning={state.place.learning().cloned()}
                />
            }
            { Html::clone(&logs) }
        </>
    })
}

/// Whether the first attack of the course waits for its first move. A hand then shows how to draw a cut.
fn is_first_screen(attack: &Attack) -> bool {
    attack.level.number == 1 && attack.is_untouched()
}
