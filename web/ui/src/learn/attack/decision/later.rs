//! The way from the decision to the loss: the copies of the write at the damage, and the leader that lacks one.

use raftarium_sim::core::Role;
use raftarium_sim::levels::{Compared, Decision, Stake};
use raftarium_sim::notation::{Commitment, Tile};
use yew::prelude::*;

use super::shapes::{Mark, change, vacancy};
use crate::picture::logs::single_tile;

/// Returns the band below the picture. It is empty if the damage is no lost write.
pub(super) fn later(decision: &Decision) -> Option<Html> {
    let Stake { write, entry, holders, eraser, .. } = decision.stake.as_ref()?;
    let tile = Tile { term: entry.term, command: write.clone(), commitment: Commitment::Committed, ..Tile::default() };
    let copy = single_tile(&tile);
    let servers = decision.before.servers.iter().map(|server| {
        let erases = Some(server.id) == *eraser;
        html! {
            <span class={classes!("holder", erases.then_some("erases"))}>
                <span><b translate="no">{ server.id.to_string() }</b>{ erases.then_some(" leads") }</span>
                { if holders.contains(&server.id) { copy.clone() } else { vacancy() } }
            </span>
        }
    });

    let still_leads = decision.before.servers.iter().any(|it| Some(it.id) == *eraser && it.role == Some(Role::Leader));
    let when = match decision.compared {
        Compared::Disk { .. } => "After a crash, without the rule",
        Compared::Terms { .. } if still_leads => "Then, without the rule",
        _ => "Later, without the rule",
    };
    let how = eraser.map_or("no copy is left".to_owned(), |eraser| format!("{eraser} copies its log to all"));

    Some(html! {
        <div class="later-on">
            <span class="caption">{ when }</span>
            <span class="holders">{ for servers }</span>
            { change(&how) }
            <span class="loss">{ Mark::Cross.draw() }<s translate="no">{ write }</s></span>
        </div>
    })
}
