//! Names the facts that a board doesn't state.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::answer::{Assumption, Role, State};
use super::board::{Board, Status, id_of};
use crate::model::order::Order;
use crate::model::text::subject;

/// `states` has the servers before the first step.
pub(super) fn of(board: &Board, states: &[State]) -> Vec<Assumption> {
    let first = &board.servers[0].name;
    let assume = |text: String, change: &str| Assumption { text, change: change.into() };
    let lacks = |status| board.servers.iter().all(|server| server.status != status);

    let mut assumptions = Vec::from_iter(board.readings.iter().map(|reading| assume(reading.clone(), "")));
    if let Some(hidden) = board.servers[0].log[..board.hidden().min(board.servers[0].log.len())].last() {
        let text =
            format!("Before index {}, all servers have the same entries of term {}.", board.first_index, hidden.term);
        assumptions.push(assume(text, "Write the logs from index 1 on."));
    }
    assumptions.extend(terms(board, states).map(|text| assume(text, "Write “term 5” after a log.")));
    assumptions
        .extend(votes(board, states).map(|text| assume(text, &format!("Write “voted for {first}” after a log."))));
    assumptions.extend(differences(board, states).map(|text| assume(text, "")));
    if !board.changes.is_empty() && states.iter().any(|state| state.term.0 > 0) {
        assumptions.push(assume(
            "The changed rules hold from the first step on.".into(),
            "Begin with empty logs to apply them to the whole history.",
        ));
    }
    if lacks(Status::Leader) {
        assumptions.push(assume("Nobody leads.".into(), "Write “leader” after a log."));
    }
    if lacks(Status::Down) {
        assumptions.push(assume("All servers run.".into(), "Write “crashed” after a log."));
    }
    if states.iter().all(|state| state.commit.0 == 0) {
        assumptions.push(assume("No server knows of a committed entry.".into(), "Write “commit 2” after a log."));
    }

    assumptions.push(assume(
        "No message is under way at the start.".into(),
        &format!("Add a step such as “{first} times out”."),
    ));
    assumptions.push(assume("Disks keep their data.".into(), &format!("Add the step “{first} loses its disk”.")));
    assumptions.push(assume(
        "A new leader doesn't append a no-op, as in Figure 2.".into(),
        &format!("Add the step “{first} appends an entry”."),
    ));
    if !board.question.is_empty() {
        let text = "Only logs and steps count, not conditions in the question.";
        assumptions.push(assume(text.into(), &format!("Add a step such as “{first} crashes”.")));
    }
    assumptions
}

/// Names the stated commit indexes and votes that the run doesn't begin with.
fn differences(board: &Board, states: &[State]) -> impl Iterator<Item = String> {
    board.servers.iter().zip(states).flat_map(|(stated, state)| {
        let vote = state.vote.map_or("nobody", |vote| &board.servers[vote].name);
        let other_commit = stated.commit.is_some_and(|commit| commit != state.commit);
        let other_vote = stated.vote.is_some_and(|stated| Some(stated) != state.vote.map(id_of));
        [
            other_commit.then(|| format!("commit index {}", state.commit)),
            other_vote.then(|| format!("a vote for {vote}")),
        ]
        .into_iter()
        .flatten()
        .map(move |fact| format!("Unlike in the text, {} begins with {fact}.", stated.name))
    })
}

fn terms(board: &Board, states: &[State]) -> Option<String> {
    let mut assumed = Vec::from_iter((0..states.len()).filter(|&server| board.servers[server].term.is_none()));
    assumed.order_by_key(|&server| states[server].term);

    let sentence = |same: &[usize]| {
        let servers = Vec::from_iter(same.iter().map(|&server| board.servers[server].name.clone()));
        let are = if same.len() == states.len() && same.len() > 1 {
            "All servers are".into()
        } else {
            subject(&servers, "is", "are")
        };
        format!("{are} in term {}.", states[same[0]].term)
    };
    let sentences =
        Vec::from_iter(assumed.chunk_by(|&one, &other| states[one].term == states[other].term).map(sentence));
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

fn votes(board: &Board, states: &[State]) -> Option<String> {
    let assumed = Vec::from_iter(
        (0..states.len()).filter(|&server| board.servers[server].vote.is_none() && states[server].role != Role::Leader),
    );
    let name = |server: usize| &board.servers[server].name;
    let mut cast = Vec::new();
    for candidate in 0..states.len() {
        let voters = assumed.iter().filter(|&&voter| states[voter].vote == Some(candidate));
        let voters = Vec::from_iter(voters.map(|&voter| name(voter)));
        if !voters.is_empty() {
            cast.push(format!("{} voted for {}.", subject(&voters, "has", "have"), name(candidate)));
        }
    }

    match cast.as_slice() {
        _ if assumed.is_empty() => None,
        [] if assumed.len() == states.len() => Some("No server has voted in its term.".into()),
        [] => Some("No other server has voted in its term.".into()),
        cast => Some(cast.join(" ")),
    }
}
