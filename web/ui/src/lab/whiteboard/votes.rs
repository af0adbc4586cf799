//! The table of the votes. Each row is a candidate, and lies beside its log.

use raftarium_sim::whiteboard::{ServerAnswer, Vote};
use yew::prelude::*;

use super::shown::{Shown, granted};
use crate::state::lab::whiteboard::{BoardAction, Chosen};
use crate::state::on;

/// Longer names stand upright above their columns.
const FLAT_NAME_MAX: usize = 3;
/// Even longer names are cut there.
const UPRIGHT_NAME_MAX: usize = 10;

/// Returns the height of the upright names, in letters. The logs begin equally low, so that the rows match.
pub(super) fn upright_letters(shown: &Shown) -> usize {
    let lengths = shown.servers().iter().map(|server| server.name.chars().count());
    lengths.filter(|length| *length > FLAT_NAME_MAX).max().unwrap_or(0).min(UPRIGHT_NAME_MAX)
}

pub(super) fn votes(shown: &Shown) -> Html {
    let voter = |server: &ServerAnswer| {
        let is_long = server.name.chars().count() > FLAT_NAME_MAX;
        html! {
            <th scope="col" title={server.name.clone()}>
                <bdi class={classes!(is_long.then_some("upright"))}>{ &server.name }</bdi>
            </th>
        }
    };
    let (servers, candidate) = (shown.servers(), shown.candidate());
    html! {
        <div class="vote-frame" role="group" aria-label="Votes">
            <table>
                <caption><span>{ "would get the vote of" }</span></caption>
                <thead>
                    <tr>
                        <th scope="col" class="candidate-name"><span class="unseen">{ "Candidate" }</span></th>
                        { for servers.iter().map(voter) }
                        <th scope="col"><span class="unseen">{ "Result" }</span></th>
                    </tr>
                </thead>
                <tbody>{ for (0..servers.len()).map(|position| row(shown, position, candidate)) }</tbody>
            </table>
        </div>
    }
}

fn row(shown: &Shown, position: usize, candidate: usize) -> Html {
    let server = &shown.servers()[position];
    let chosen = shown.with_candidate(position);

    // The card of the election has the same sentences for the keyboard.
    let vote = |(voter, vote): (usize, &Vote)| {
        let class = classes!(
            if vote.granted { "granted" } else { "refused" },
            (voter == position).then_some("own"),
            (position == candidate && shown.chosen().voter == Some(voter)).then_some("explained"),
        );
        let onclick = on(&shown.dispatch, BoardAction::Choose(Chosen { voter: Some(voter), ..chosen }));
        html! {
            <td {class} title={vote.reason.clone()} {onclick}>
                <span role="img" aria-label={if vote.granted { "yes" } else { "no" }} />
            </td>
        }
    };

    let (class, verdict) = match server.can_win {
        Some(true) => ("wins", "can win"),
        Some(false) => ("loses", "can’t win"),
        None => ("loses", "can’t tell"),
    };
    let share = format!("{} of {}", granted(server), server.votes.len());
    html! {
        <tr class={classes!(class, (position == candidate).then_some("chosen"))}>
            <th scope="row" class="candidate-name"><bdi>{ &server.name }</bdi></th>
            { for server.votes.iter().enumerate().map(vote) }
            <td class="verdict">
                <button
                    type="button"
                    aria-label={format!("{} {verdict} {share}", server.name)}
                    aria-pressed={(position == candidate).to_string()}
                    onclick={on(&shown.dispatch, BoardAction::Choose(chosen))}
                >
                    <b>{ verdict }</b>
                    { " " }
                    <small>{ share }</small>
                </button>
            </td>
        </tr>
    }
}
