//! The promise of the cluster, and the logs that keep or break it.
//!
//! Beside the cluster, both are small. For the loss, they fill the picture, and the values in question join them.

use std::rc::Rc;

use raftarium_sim::View;
use yew::prelude::*;

use crate::common::words::with_names;
use crate::facts::slip::Slip;
use crate::picture::logs::{LogTable, legend};
use crate::state::latest;
use crate::state::learn::attack::damage::Figure;
use crate::state::learn::attack::ledger::Ledger;
use crate::state::learn::attack::{Attack, Stage};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) attack: Attack,
    pub(crate) view: Rc<View>,
}

/// The receipt, and below it the logs. The receipt tears when the cluster has broken its promise.
#[component]
pub(crate) fn Evidence(Props { attack, view }: &Props) -> Html {
    let loss = attack.shown_damage().filter(|_| attack.stage == Stage::Loss);
    let figures = loss.map(|damage| damage.figures(view)).unwrap_or_default();
    let slip = attack.slip(view);

    let class = classes!("panel", "receipt", loss.map(|_| "close-up"), attack.is_first_look().then_some("alone"));
    // Without the cluster, "Skip to the cluster" leads here.
    let (id, rows) = (loss.map(|_| "cluster"), format!("--rows:{}", view.servers.len() + 1));
    html! {
        <section {class} {id} tabindex={id.map(|_| "-1")} style={rows} aria-label="The promise">
            <div class="evidence">
                <div class={classes!("claims", slip.is_torn.then_some("broken"))}>
                    if figures.len() < 2 {
                        { paper(&slip) }
                    }
                    { for figures.iter().map(figure) }
                </div>
                if !attack.is_first_look() {
                    { latest().run.with_world(|world| logs(&Ledger::new(attack, view, world))) }
                }
            </div>
        </section>
    }
}

fn paper(slip: &Slip) -> Html {
    html! {
        <div key="slip" class={classes!("slip", slip.is_torn.then_some("torn"))}>
            <div><p>{ slip.title }</p><p class="write">{ with_names(&slip.promise) }</p></div>
            <div><p class="verdict">{ with_names(&slip.verdict) }</p></div>
        </div>
    }
}

/// A new value gets a new element, so that it falls into its place.
fn figure(Figure { label, value }: &Figure) -> Html {
    html! {
        <div key={format!("{label}{value}")} class="actual">
            <p>{ with_names(label) }</p><p class="write">{ with_names(value) }</p>
        </div>
    }
}

/// Returns the table of the logs. Its first row has the writes that the clients know to be confirmed.
fn logs(ledger: &Ledger<'_>) -> Html {
    let picture = Rc::new(ledger.picture());
    html! {
        <figure class="ledger">
            <LogTable picture={Rc::clone(&picture)} label="The confirmed writes, and the log of each server" ids="" />
            { legend(&picture.legend()) }
            if let Some(caption) = ledger.caption() {
                <figcaption>{ with_names(&caption) }</figcaption>
            }
        </figure>
    }
}
