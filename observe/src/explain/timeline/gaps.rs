//! Finds the times without a leader: before the first leadership, between two, and after the last one.
//!
//! Silence is no gap, and neither is a difference of two clocks. A line must show that a leadership ended, or that a
//! server had no leader. A handover is no gap either, nor is a change that these logs can't tell from one.

use crate::explain::model::fact::Fact;
use crate::explain::model::phrases::Phrase;
use crate::explain::timeline::clocks::{Clocks, LogTime};
use crate::explain::timeline::leadership::{
    FIRST_TERMS, HANDOVER, History, Leadership, NEAR_HANDOVER, begun, last_search,
};
use crate::explain::timeline::servers::{Server, Servers};
use crate::explain::timeline::states::{Phase, State};
use crate::moment::{Duration, MICROSECOND, Moment};

/// A start ends within this time, with a leader or an error. It includes two of the longest default election timeouts.
const START: Duration = Duration::seconds(30);
/// A leader whose log just ends probably goes on, unless another server searches one for this much longer.
const LONG_SEARCH: Duration = Duration::seconds(5);

/// A time without a leader. An end that isn't in the logs is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Gap {
    pub(crate) from: Option<Moment>,
    pub(crate) to: Option<Moment>,
}

/// Returns the gaps in order of time.
pub(super) fn find(history: &History, servers: &Servers, clocks: &Clocks) -> Vec<Gap> {
    let finder = Finder { history, servers, clocks };
    let Some((&first, later)) = history.leaders.split_first() else {
        return Vec::from_iter(finder.without_leaders());
    };

    let mut gaps = Vec::from_iter(finder.before_first(first));
    let mut last = first;
    for &next in later {
        gaps.extend(finder.between(last, next));
        last = Leadership { to: last.to.max(next.to), ..next };
    }
    gaps.extend(finder.after_last(last));
    gaps
}

struct Finder<'a> {
    history: &'a History,
    servers: &'a Servers,
    clocks: &'a Clocks,
}

impl Finder<'_> {
    /// Returns the servers that have a log, each with its phases.
    fn logs(&self) -> impl Iterator<Item = (&Server, &Vec<Phase>)> {
        self.servers.all.iter().zip(&self.history.phases).filter(|(_, phases)| !phases.is_empty())
    }

    fn without_leaders(&self) -> Option<Gap> {
        let is_search = |phase: &&Phase| phase.state == State::Without;
        let searchers = Vec::from_iter(self.logs().filter(|(_, phases)| phases.iter().any(|phase| is_search(&phase))));
        let fail = self.logs().next().is_some() && self.logs().all(|(server, phases)| fails_to_start(server, phases));
        let ends = searchers.iter().map(|(server, _)| server.quiet_since()).collect::<Option<Vec<Moment>>>();
        let Some(ends) = ends.filter(|_| !fail) else { return Some(Gap { from: None, to: None }) };

        // All searches are over. A short one is also part of a first start, or of a planned stop.
        let start = searchers.iter().flat_map(|(_, phases)| *phases).filter(is_search).map(|phase| phase.from).min()?;
        let end = ends.into_iter().max()?;
        (end - start > LONG_SEARCH).then_some(Gap { from: None, to: Some(end) })
    }

    /// Returns the outage with which the logs begin. The first election, or a prompt one after a start, ends none.
    fn before_first(&self, first: Leadership) -> Option<Gap> {
        if first.open || first.term.is_some_and(|term| term <= FIRST_TERMS) {
            return None;
        }

        // The only voter loses no election, so it lacks a leader only from a stop to the end of its next start.
        let leader = &self.servers.all[first.leader];
        let is_only_voter = leader.wrote_near(first.from, NEAR_HANDOVER, |fact| *fact == Fact::Majority(1));
        let stop = leader.between(Moment::MIN, first.from).iter().find(|line| line.fact == Fact::Stops);
        if let Some(stop) = stop.filter(|_| is_only_voter) {
            return Some(Gap { from: Some(stop.at), to: Some(first.from) });
        }

        let waits = |(server, phases): (&Server, &Vec<Phase>)| {
            let Some(alone) = phases.iter().find(|phase| phase.state == State::Without) else { return false };
            let has_started = server.between(Moment::MIN, alone.from).iter().any(|line| line.fact == Fact::Starts);

            first.from - alone.from > if has_started || is_only_voter { START } else { HANDOVER }
        };
        self.logs().any(waits).then_some(Gap { from: None, to: Some(first.from) })
    }

    fn between(&self, last: Leadership, next: Leadership) -> Option<Gap> {
        let is_other = last.leader != next.leader;
        // A server that returns can find the same leader. A log that begins in a leadership shows no election.
        let is_change = last.ended || is_other && !next.open || self.has_search(last.to, next.from);
        // Only a wrong clock puts an older term after a leadership that no line ends.
        let is_older = !last.ended && next.term.is_some() && next.term < last.term;
        if !is_change || is_older || next.from < last.to {
            return None;
        }

        let is_gap = if self.is_setup(last) {
            next.from - last.to > START
        } else if self.is_announced(last) {
            self.has_failed_handover(last, next)
        } else {
            // In logs with whole seconds, an election can seem to take no time.
            (is_other || next.from > last.to) && !self.may_be_handover(last, next)
        };
        is_gap.then_some(Gap { from: Some(last.to.min(next.from - MICROSECOND)), to: Some(next.from) })
    }

    /// Whether a server had no leader at some point of this time.
    fn has_search(&self, from: Moment, to: Moment) -> bool {
        self.logs().any(|(_, phases)| {
            let mut inside = begun(phases, to).iter().rev().take_while(|phase| phase.to > from);
            inside.any(|phase| phase.state == State::Without && phase.to > phase.from)
        })
    }

    /// Whether this is the leadership of `vault operator init`. It serves no client, and Raft starts anew afterwards.
    fn is_setup(&self, led: Leadership) -> bool {
        let is_unsealed = |fact: &Fact| *fact == Fact::Unsealed;
        led.term.is_some_and(|term| term <= FIRST_TERMS)
            && self.servers.all[led.leader].wrote_near(led.to, NEAR_HANDOVER, is_unsealed)
    }

    /// Whether a leader gave its role away.
    fn is_announced(&self, last: Leadership) -> bool {
        self.servers.all.iter().any(|server| server.wrote_near(last.to, NEAR_HANDOVER, |fact| *fact == Fact::HandsOver))
    }

    /// Whether a handover left the cluster without a leader: the clocks show it, or the successor waited for its
    /// timeout.
    fn has_failed_handover(&self, last: Leadership, next: Leadership) -> bool {
        let end = LogTime { server: last.leader, at: last.to };
        let least = self.clocks.elapsed(end, LogTime { server: next.leader, at: next.from }).least;

        let successor = &self.servers.all[next.leader];
        let wrote = |wanted: fn(&Fact) -> bool| successor.wrote_near(next.from, NEAR_HANDOVER, wanted);
        let was_called = successor.has_log && !wrote(|fact| matches!(fact, Fact::Lost { .. }))
            || wrote(|fact| *fact == Fact::HandsOver);

        next.from - last.to >= HANDOVER && (least >= Some(HANDOVER) || !was_called)
    }

    /// Whether only voters saw this change, and voted at once. A handover leaves them no other line.
    fn may_be_handover(&self, last: Leadership, next: Leadership) -> bool {
        let is_unseen = |led: Leadership| self.servers.all[led.leader].span.is_none_or(|log| log.start > next.from);
        let is_quick = self.logs().any(|(server, _)| {
            next.from - last.to < HANDOVER + server.resolution
                && server.wrote_near(next.from, NEAR_HANDOVER, |fact| matches!(fact, Fact::Gave { .. }))
        });

        // A successor asks for no pre-votes, and nobody misses the old leader beforehand.
        let mut lines = self.logs().flat_map(|(server, _)| server.between(last.to - NEAR_HANDOVER, next.from));
        let has_timeout =
            lines.any(|line| line.fact.asks_for_votes() || matches!(line.fact, Fact::Heard(_) | Fact::Denied { .. }));

        is_unseen(last) && is_unseen(next) && is_quick && !has_timeout
    }

    /// Returns the outage with which the logs end.
    fn after_last(&self, last: Leadership) -> Option<Gap> {
        let searches = self.logs().any(|(server, phases)| match last_search(phases) {
            Some(search) if search.length() <= LONG_SEARCH && server.quiet_since().is_some() => false,
            Some(search) if last.ended => search.end >= last.to,
            Some(search) => search.end - search.start.max(last.to) > LONG_SEARCH,
            None => false,
        });

        // The logs can end before the next election, or no server is left to begin one.
        let down = self.logs().filter(|(_, phases)| ends_down(phases)).count();
        let mut lines = self.servers.all[last.leader].between(last.from, Moment::MAX).iter();
        let gave_up = last.ended && 2 * down >= self.servers.count() && lines.any(|line| line.fact == Fact::NoQuorum);

        // A sealed Vault writes nothing, so its log ends with the start.
        let is_back =
            self.servers.all[last.leader].between(last.to, Moment::MAX).iter().any(|line| line.fact == Fact::Starts);
        let is_gone = down == self.servers.all.len() && (down == 1 || is_back);

        (searches || gave_up || is_gone).then_some(Gap { from: Some(last.to), to: None })
    }
}

fn ends_down(phases: &[Phase]) -> bool {
    phases.last().is_some_and(|phase| phase.state == State::Down)
}

/// Whether a log shows only starts that end with an error.
fn fails_to_start(server: &Server, phases: &[Phase]) -> bool {
    let wrote = |fact: Fact| server.records.iter().any(|record| record.fact == fact);
    let starts = wrote(Fact::Starts) || server.records.iter().any(|record| record.has(Phrase::FailedStart));
    let mut roles = server.records.iter().filter(|record| matches!(record.fact, Fact::Role { .. }));
    let is_brief = roles.all(|role| server.wrote_near(role.at, START, |fact| *fact == Fact::Crashes));

    starts && is_brief && wrote(Fact::Crashes) && !wrote(Fact::Healthy) && ends_down(phases)
}
