//! The promise of the cluster, and the logs that keep or break it.
//!
//! Beside the cluster, both are small. For the loss, they fill the picture, and the values in question join them.

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::notation::Picture;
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
                    { latest().run.with_world(|world| logs(attack, &Ledger::new(attack, view, world))) }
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

/// Returns the logs. Their first row has the writes that the clients know to be confirmed.
fn logs(attack: &Attack, ledger: &Ledger<'_>) -> Html {
    html! {
        <figure class="ledger">
            if attack.is_plain() {
                <p class="ledger-title">{ "Each server's writes, in order" }</p>
            }
            { table(attack, ledger.picture(), "The confirmed writes, and the log of each server") }
            if let Some(caption) = ledger.caption() {
                <figcaption>{ with_names(&caption) }</figcaption>
            }
        </figure>
    }
}

/// Returns a table of logs with its legend. A plain table shows only the writes, so it needs no legend.
pub(super) fn table(attack: &Attack, picture: Picture, label: &'static str) -> Html {
    let key = (!attack.is_plain()).then(|| legend(&picture.legend()));
    let class = attack.is_plain().then_some("only-writes");
    let style = format!("--columns:{}", picture.columns.len());
    html! { <><div {class} {style}><LogTable picture={Rc::new(picture)} {label} ids="" /></div>{ key }</> }
}
