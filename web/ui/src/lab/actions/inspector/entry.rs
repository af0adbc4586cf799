//! The details of a log entry.

use raftarium_sim::core::{Membership, NodeId};
use raftarium_sim::outlook::{Fate, Prospect};
use raftarium_sim::{EntryView, ServerView, View};
use yew::prelude::*;

use crate::facts::names;
use crate::lab::actions::buttons;
use crate::lab::actions::inspector::fact;
use crate::state::{BoardAction, Dispatch, LogCell, State, Subject, on};
use crate::widgets::{count, list, term};

/// Shows the content of an entry, its progress, and the servers that have it.
pub(crate) fn entry_facts(dispatch: &Dispatch, state: &State, entry: LogCell) -> Html {
    let (view, subject) = (&*state.run.view, Subject::Entry(entry));
    let LogCell { server, index } = entry;
    let found = view.servers.iter().find(|view| view.id == server);
    let entry = found.and_then(|server| server.log.iter().find(|entry| entry.id.index == index));
    let Some(entry) = entry else {
        return html! {
            <>
                <div class="head"><h2>{ format!("Entry {index} on {server}") }</h2></div>
                { buttons(dispatch, state, subject, &subject.name(view)) }
                <p class="why">
                    if found.is_some_and(|server| server.base.index >= index) {
                        { format!("{server} has deleted this entry. Its snapshot contains the result.") }
                    } else {
                        { format!("{server} has no entry {index} at this moment.") }
                    }
                </p>
            </>
        };
    };
    let durable = holders(view, entry, entry.committed, |copy| copy.durable);
    let mut unsaved = holders(view, entry, entry.committed, |_| true);
    unsaved.retain(|id| !durable.contains(id));

    let stage = match entry {
        EntryView { applied: true, .. } => "applied",
        _ if found.is_some_and(|server| server.knows_committed(index)) => "known as committed",
        EntryView { committed: true, .. } => "not known as committed yet",
        EntryView { durable: true, .. } => "on disk",
        _ => "in memory",
    };
    let Future { verdict, reason } = future(state, entry, &durable);
    let to_whiteboard = on(dispatch, BoardAction::TakeMoment(Some(entry.id)));
    html! {
        <>
            <div class="head">
                <h2>{ format!("Entry {index} on {server}") }</h2>
                <span class={classes!("tag", term::class(entry.id.term))}>{ format!("term {}", entry.id.term) }</span>
            </div>
            <p class="verdict">{ verdict }</p>
            <p class="reason">{ reason }</p>
            { buttons(dispatch, state, subject, &subject.name(view)) }
            <dl class="facts">
                if !entry.is_bare() {
                    { fact("Content", names::carried(entry)) }
                }
                { fact(&format!("At {server}"), stage) }
                { fact("On disk", if durable.is_empty() { "nowhere".to_owned() } else { list(&durable) }) }
                if !unsaved.is_empty() {
                    { fact("Only in memory", list(&unsaved)) }
                }
            </dl>
            <button type="button" class="ask-why" onclick={to_whiteboard}>{ "Show it on the whiteboard" }</button>
        </>
    }
}

/// The future of an entry, in whole sentences.
struct Future {
    verdict: &'static str,
    reason: String,
}

/// Tells whether the entry can still be lost. Without evidence, it claims nothing.
fn future(state: &State, entry: &EntryView, durable: &[NodeId]) -> Future {
    let Prospect { fate, reason, .. } = state.run.prospect(entry.id);
    if entry.committed {
        let promise = "All later leaders have it, and no server will ever apply another entry at this index.";
        let reason = if fate == Fate::Safe { promise.to_owned() } else { reason };
        return Future { verdict: "This entry is committed.", reason };
    }

    let purpose = if names::is_no_op(entry) { " A new leader starts its term with a no-op." } else { "" };
    let verdict = match fate {
        Fate::Safe => "It is safe: no leader can replace it, although no leader has committed it yet.",
        Fate::Open => "It is not committed, and can still be lost.",
        Fate::Doomed => "It is doomed: no later leader has it, so it can never be committed.",
        Fate::Unknown => "It is not committed, and the page can’t tell whether it can be lost.",
    };
    Future { verdict, reason: format!("{} {reason}{purpose}", copies_on_disk(&state.run.view, durable)) }
}

/// Counts the voters that have saved the entry.
fn copies_on_disk(view: &View, durable: &[NodeId]) -> String {
    let voters = view.members().in_effect().map_or(&[][..], Membership::voters);

    let saved = voters.iter().filter(|voter| durable.contains(voter)).count();
    format!("Saved by {saved} of {}.", count(voters.len() as u64, "voter", "voters"))
}

/// Returns the servers that have this entry in their log. If it is committed, a snapshot that covers it counts, too.
fn holders(view: &View, entry: &EntryView, committed: bool, counts: impl Fn(&EntryView) -> bool) -> Vec<NodeId> {
    let has = |server: &&ServerView| {
        committed && entry.id.index <= server.base.index
            || server.log.iter().any(|copy| copy.id == entry.id && counts(copy))
    };
    view.servers.iter().filter(has).map(|server| server.id).collect()
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Command;
    use raftarium_sim::core::Instant;

    use super::*;
    use crate::fixture::{after, at, start};
    use crate::state::{PlaybackAction, RunAction};

    /// Returns the sentences about the last entry of S1, if it has one.
    fn last_card(state: &State) -> Option<String> {
        let entry = state.run.view.servers[0].log.last()?;
        let future = future(state, entry, &holders(&state.run.view, entry, entry.committed, |copy| copy.durable));
        Some(format!("{} {}", future.verdict, future.reason))
    }

    #[test]
    fn the_first_no_op_is_open_then_safe_then_committed() {
        let (mut state, mut verdicts) = (start(), Vec::new());
        while state.playback.now < Instant::from_millis(400) {
            state = after(state, [PlaybackAction::StepForward.into()]);
            let card = last_card(&state).unwrap_or_default();
            let all = ["can still be lost", "It is safe", "All later leaders have it"];
            verdicts.extend(all.into_iter().find(|verdict| card.contains(verdict)));
        }
        verdicts.dedup();
        assert_eq!(verdicts, ["can still be lost", "It is safe", "All later leaders have it"]);
    }

    #[test]
    fn a_spare_server_is_no_voter() {
        let state = after(start(), [at(1_000), RunAction::Do(Command::AddServer).into()]);
        assert_eq!(copies_on_disk(&state.run.view, &[NodeId(1), NodeId(6)]), "Saved by 1 of 5 voters.");
    }
}
