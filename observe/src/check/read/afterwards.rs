//! Adds the facts to the events of a test that only its later lines tell.

use std::collections::{BTreeMap, BTreeSet};

use super::figure2::Dialect;
use crate::check::event::{Act, Event, Format, Kind, LATE, Message, Server, Test};

/// Marks the first event of each new process. Its line need not be the first one.
pub(super) fn mark_starts(test: &mut Test) {
    let mut running = vec![0; test.names.len()];
    for event in &mut test.events {
        let running = &mut running[event.server.place()];
        event.starts |= *running > 0 && event.boot > *running;
        *running = event.boot.max(*running);
    }
}

/// Leaves out a variable that can't be the current term, because most votes are for a later one.
pub(super) fn drop_other_terms(test: &mut Test) {
    let votes =
        test.events.iter().filter_map(|event| Some((event.promise().filter(|it| it.kind == Kind::Vote)?, event)));
    let balance: i64 =
        votes.map(|(vote, event)| if event.state.term.is_some_and(|own| own < vote.term) { 1 } else { -1 }).sum();
    if balance > 0 && test.format == Format::Calls {
        test.events.iter_mut().for_each(|event| (event.state.term, event.state.vote) = (None, None));
        test.guesses.push(("currentTerm".to_owned(), "another variable"));
    }
}

/// Leaves out commit indexes that count from the snapshot. Such an index falls with the applied one when a server compacts
/// its log.
pub(super) fn drop_relative_commits(test: &mut Test) {
    let mut before = vec![None; test.names.len()];
    let mut falls = |event: &Event| {
        let (now, is_snapshot) = (event.state, event.request().is_some_and(|request| request.kind == Kind::Snapshot));
        let then = before[event.server.place()].replace((event.at, event.boot, now));
        then.is_some_and(|(at, boot, then)| {
            let is_less =
                now.commit.is_some() && now.applied.is_some() && now.commit < then.commit && now.applied < then.applied;
            is_less && at < event.began && boot == event.boot && boot > 0 && !is_snapshot
        })
    };
    if test.format == Format::Calls && test.events.iter().any(&mut falls) {
        test.events.iter_mut().for_each(|event| (event.state.commit, event.state.applied) = (None, None));
        test.guesses.push(("commitIndex".to_owned(), "a place after the snapshot"));
    }
}

/// etcd writes the line of a reply before its write is durable. So the last replies before a restart count only if they
/// arrive. An equal reply can also come from the next process, so they must arrive before that one is sent.
pub(super) fn mark_unsure(test: &mut Test) {
    let (mut crashes, mut arrived) = (vec![false; test.names.len()], BTreeSet::new());
    for event in test.events.iter_mut().rev() {
        let crashes = &mut crashes[event.server.place()];
        match event.act {
            Act::Receive(reply) if reply.accepts == Some(true) => _ = arrived.insert(reply),
            Act::Send(reply) if reply.accepts == Some(true) => event.is_unsure = !arrived.remove(&reply) && *crashes,
            _ => *crashes |= event.starts,
        }
    }
}

/// A killed server of the lab of MIT still answers the calls that are under way, but stores nothing, and nobody hears it.
/// It surely lived when its last call began.
pub(super) fn mark_last_calls(test: &mut Test, has_began: bool) {
    // The last process of a server may have been killed, too, if its successor has answered no call.
    let mut ends = vec![vec![if has_began && test.shows_starts { i64::MIN } else { i64::MAX }]; test.names.len()];
    let mut boots = Vec::with_capacity(test.events.len());
    for event in test.events.iter().rev() {
        let ends = &mut ends[event.server.place()];
        let boot = ends.len() - 1;
        ends[boot] = ends[boot].max(if has_began { event.began } else { event.at });
        boots.push(boot as u32);
        ends.extend(event.starts.then_some(i64::MIN));
    }
    for (event, boot) in test.events.iter_mut().rev().zip(boots) {
        event.is_unsure = event.at + LATE > ends[event.server.place()][boot as usize];
    }
}

fn requests(test: &mut Test) -> impl Iterator<Item = &mut Message> {
    test.events.iter_mut().filter_map(|event| match &mut event.act {
        Act::Answer { request, .. } => Some(request),
        Act::Send(request) if request.accepts.is_none() => Some(request),
        _ => None,
    })
}

/// Makes the candidate with the most votes the sender of all requests of its term's leader.
///
/// # Errors
///
/// The line of a request in a term without a vote.
pub(super) fn name_leaders(test: &mut Test) -> Result<(), usize> {
    let mut votes: BTreeMap<(u64, Server), BTreeSet<Server>> = BTreeMap::new();
    for vote in test.events.iter().filter_map(|event| event.promise()).filter(|reply| reply.kind == Kind::Vote) {
        votes.entry((vote.term, vote.to)).or_default().insert(vote.from);
    }
    for event in &mut test.events {
        if let Act::Answer { request, .. } = &mut event.act
            && request.is_order()
        {
            let candidates = votes.range((request.term, Server(0))..=(request.term, Server(u8::MAX)));
            request.from = candidates.max_by_key(|(_, voters)| voters.len()).ok_or(event.line)?.0.1;
        }
    }
    Ok(())
}

/// Converts the last indexes of candidates. Some programs send the length of the log, so this compares them with the first
/// requests of the leaders.
pub(super) fn shift_votes(test: &mut Test, dialect: &Dialect) -> i64 {
    let (mut campaigns, mut counts) = (BTreeMap::new(), [0; 3]);
    for request in requests(test).filter(|request| request.entry.term > 0) {
        let key = (request.term, request.from);
        if request.kind == Kind::Vote {
            campaigns.entry(key).or_insert(Some(request.entry));
        } else if request.kind == Kind::Append
            && let Some(last) = campaigns.insert(key, None).flatten().filter(|last| last.term == request.entry.term)
            && let Some(count) =
                (request.entry.index + 1).checked_sub(last.index).and_then(|at| counts.get_mut(at as usize))
        {
            *count += 1;
        }
    }
    let usual = -dialect.empty_log.unwrap_or(-dialect.shift());
    // An empty log can have an index of its own. A leader that begins earlier in its log proves nothing.
    let seen = (-1..=1).zip(counts).filter(|&(shift, count)| count > 0 && (shift == usual || shift == dialect.shift()));
    let shift = seen.max_by_key(|&(shift, count)| (count, shift == usual)).map_or(usual, |(shift, _)| shift);
    for request in requests(test).filter(|request| request.kind == Kind::Vote && request.entry.term > 0) {
        request.entry.index = request.entry.index.saturating_add_signed(shift);
    }
    shift
}
