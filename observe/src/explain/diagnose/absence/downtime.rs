//! Finds the time in which a server's program didn't run, from its own log.

use super::{Absence, Away};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::Fact;
use crate::explain::model::incident::LASTING;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::timing::ROUNDING;
use crate::explain::timeline::states::{Phase, START, State};
use crate::moment::{Duration, Moment};

/// A program ends at most this long after it was told to stop.
const SHUTDOWN: Duration = Duration::seconds(10);

/// Returns the longest time during a trouble in which a server was down or sealed.
pub(super) fn find<'a>(case: &Case<'a>, server: ServerId) -> Option<Absence<'a>> {
    let (phases, log) = (&case.cluster.history.phases[server], case.server(server));
    let is_final = |phase: &Phase| phases.last().is_some_and(|last| std::ptr::eq(last, phase));
    let since = case.earliest();

    // Vault begins sealed, and nobody misses it yet. A new server stays so until it has joined.
    let is_new = log.records.iter().any(|line| line.fact == Fact::Empty);
    let is_first_start = |phase: &Phase| {
        let begins_log = log.span.is_some_and(|log| phase.from - log.start < ROUNDING);
        begins_log && (is_new || !(case.is_outage() || is_final(phase)))
    };
    let is_during = |phase: &Phase| phase.from <= case.core.end + ROUNDING && (phase.to > since || is_final(phase));
    let downs = phases.iter().filter(|phase| phase.state == State::Down && is_during(phase) && !is_first_start(phase));
    let downs = Vec::from_iter(downs);

    // A server that ends again soon after each start is away all the time.
    let spells = downs.chunk_by(|one, next| next.from - one.to < LASTING);
    let spell = spells.rev().max_by_key(|spell| spell[spell.len() - 1].to - spell[0].from.max(since))?;
    let (from, last) = (spell[0].from, spell[spell.len() - 1]);
    let to = (!is_final(last)).then_some(last.to);

    let lines = log.between(from - SHUTDOWN, to.unwrap_or(Moment::MAX));
    let starts = lines.iter().filter(|line| line.fact == Fact::Starts && line.at > from).count();
    let (away, own) = reason(lines, from, to);
    Some(Absence { server, away, from, to, ended_again: away == Away::Vanished && starts > 1, own, missed: Vec::new() })
}

/// Returns why a server was down in this time, with the line that shows it.
fn reason(lines: &[Record], from: Moment, to: Option<Moment>) -> (Away, Option<&Record>) {
    let since = |fact: Fact| lines.iter().filter(move |line| line.fact == fact && line.at >= from);
    if let Some(crash) = since(Fact::Crashes).chain(since(Fact::Killed)).next() {
        return (Away::Crashed, Some(crash));
    }

    // Vault also seals at each stop and start. It counts as sealed if it then waits for most of the time.
    let start = since(Fact::Starts).next_back();
    let run = lines.iter().rev().take_while(|line| line.fact != Fact::Starts || line.at >= from);
    // The first line of a stop names the signal.
    let stop = run.filter(|line| line.at <= from + SHUTDOWN && line.fact == Fact::Stops).last();
    let seal = lines.iter().rfind(|line| line.fact == Fact::Sealed).filter(|_| start.is_some() || stop.is_none());
    let waits = |seal: &Record| to.is_none_or(|to| to - seal.at > (seal.at - from).max(START));

    match (seal, stop) {
        (Some(seal), _) if waits(seal) => (Away::Sealed, since(Fact::Sealed).next().or(Some(seal))),
        (_, Some(stop)) => (Away::Stopped, Some(stop)),
        _ => (Away::Vanished, start),
    }
}
