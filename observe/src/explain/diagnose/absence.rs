//! Finds the servers that were down or missed during a trouble, and the reason for each absence.
//!
//! From outside, a dead, a frozen and a cut-off server look alike. Its own log tells them apart: a dead one starts
//! again, a cut-off one looks for the others in vain, and a frozen one writes nothing. These signs compare lengths of
//! time within one log, so they hold for any clocks. Without such a sign, an absence is [`Away::Unclear`].

mod downtime;

use std::collections::BTreeSet;

use super::candidate::{Candidate, Proof, mark, span_of};
use super::case::{Case, first};
use crate::explain::model::fact::{Fact, Failure, Role};
use crate::explain::model::fault::Fault;
use crate::explain::model::incident::LASTING;
use crate::explain::model::meaning::Meaning;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::system::System;
use crate::explain::model::timing::ROUNDING;
use crate::explain::timeline::clocks::LogTime;
use crate::explain::timeline::states::START;
use crate::moment::{Duration, Moment, Span};

/// The number of servers that are looked at. Only damaged logs name more.
pub(super) const MOST_SERVERS: usize = 64;

/// The reason for which a server was missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Away {
    /// Somebody stopped it.
    Stopped,
    /// It ended with an error, or the system killed it.
    Crashed,
    /// Its log has a new start without a word before it.
    Vanished,
    Sealed,
    /// Its host closes or refuses connections, and its log is missing or ends.
    Gone,
    /// It wrote nothing while the others missed it, and then went on.
    Slept,
    /// Its log ends without a complaint, and the others miss it for long.
    Mute,
    /// It doesn't answer, and its log is missing.
    Silent,
    /// It ran, and missed the others, too.
    Awake,
    /// Its log fits both a short stall and a short break of its links.
    Unclear,
}

/// A time in which a server was missed.
#[derive(Clone, Debug)]
pub(super) struct Absence<'a> {
    pub(super) server: ServerId,
    pub(super) away: Away,
    pub(super) from: Moment,
    /// `None` if it doesn't return in these logs.
    pub(super) to: Option<Moment>,
    /// Whether it started in this time, and soon ended again.
    pub(super) ended_again: bool,
    /// The line of its own log that shows the reason.
    pub(super) own: Option<&'a Record>,
    /// The lines of the others that miss it.
    pub(super) missed: Vec<&'a Record>,
}

impl<'a> Absence<'a> {
    /// Whether its program didn't run.
    pub(super) fn is_down(&self) -> bool {
        matches!(self.away, Away::Stopped | Away::Crashed | Away::Vanished | Away::Sealed | Away::Gone)
    }

    /// Whether it didn't vote, and no line shows that it ran.
    pub(super) fn is_out(&self) -> bool {
        !matches!(self.away, Away::Awake | Away::Unclear)
    }

    pub(super) fn covers(&self, at: Moment) -> bool {
        self.from <= at && self.to.is_none_or(|to| at < to)
    }

    pub(super) fn span(&self, case: &Case<'_>) -> Span {
        Span { start: self.from, end: self.to.unwrap_or(case.cluster.span.end).max(self.from) }
    }

    /// Returns the failed connections to it that have a wanted reason.
    pub(super) fn failures(&self, is_wanted: impl Fn(Failure) -> bool) -> impl Iterator<Item = &'a Record> {
        self.missed.iter().copied().filter(move |line| line.fact.failure().is_some_and(&is_wanted))
    }

    /// Returns its own line, and the most telling one of the others.
    pub(super) fn lines(&self) -> impl Iterator<Item = &'a Record> {
        let telling = self.failures(|why| why == Failure::Refused || why.is_silent());
        let witness = telling.chain(self.missed.iter().copied()).find(|line| line.until > self.from - ROUNDING);
        self.own.into_iter().chain(witness)
    }

    fn label(&self) -> &'static str {
        match self.away {
            Away::Stopped => "stopped",
            Away::Crashed => "crashed",
            Away::Vanished | Away::Gone => "doesn't run",
            Away::Sealed => "sealed",
            Away::Slept => "stood still",
            Away::Mute | Away::Silent | Away::Awake | Away::Unclear => "no answer",
        }
    }
}

/// Returns a candidate that blames these absent servers.
pub(super) fn blame<'a>(
    case: &Case<'a>,
    absent: &[&Absence<'a>],
    fault: Fault,
    proof: Proof,
    text: String,
) -> Candidate<'a> {
    Candidate {
        servers: servers(absent),
        marks: absent.iter().map(|absence| mark(absence.server, absence.span(case), absence.label())).collect(),
        measured: absent.iter().map(|absence| absence.span(case).length()).min(),
        ..Candidate::new(fault, proof, text, absent.iter().flat_map(|absence| absence.lines()))
    }
}

pub(super) fn servers(absent: &[&Absence<'_>]) -> BTreeSet<ServerId> {
    absent.iter().map(|absence| absence.server).collect()
}

/// Returns the absences during a trouble.
pub(super) fn find<'a>(case: &Case<'a>) -> Vec<Absence<'a>> {
    // A removed server has no vote, so nobody needs it. A forced server removes all others, though.
    // A leader that is the only voter needs nobody.
    let removal = |line: &Record| match &line.fact {
        Fact::Says(Meaning::Removed) => Some(line.server),
        Fact::Removed(name) => case.named(name),
        _ => None,
    };
    let removed = BTreeSet::from_iter(case.during().filter_map(removal).chain(case.gone.iter().copied()));
    let is_forced = case.during().any(|line| line.fact == Fact::Forced);
    let only_voter = case.leader().filter(|_| !case.is_outage() && case.knows_voters() && case.voters() == 1);
    let is_voter =
        |server: ServerId| is_forced || (!removed.contains(&server) && only_voter.is_none_or(|only| only == server));

    let all = |is_credible: &dyn Fn(&Record) -> bool| {
        let voters = case.cluster.servers.ids().take(MOST_SERVERS).filter(|server| is_voter(*server));
        Vec::from_iter(voters.filter_map(|server| of(case, server, is_credible)))
    };

    // A server that wakes up, or stops, misses the others through its own fault.
    let unfit = all(&|line| is_voter(line.server));
    let is_unfit = |line: &Record| {
        unfit.iter().filter(|absence| absence.server == line.server).any(|absence| match absence.away {
            Away::Slept => absence.from <= line.at && absence.to.is_none_or(|to| line.until <= to + ROUNDING),
            _ => absence.is_down() && absence.covers(line.at) && absence.covers(line.until),
        })
    };
    all(&|line| is_voter(line.server) && !is_unfit(line))
}

fn of<'a>(case: &Case<'a>, server: ServerId, is_credible: &dyn Fn(&Record) -> bool) -> Option<Absence<'a>> {
    let mut missed = misses(case, server);
    missed.retain(|line| is_credible(line));
    if let Some(down) = downtime::find(case, server) {
        // A quiet server may have run for long after its last line.
        let is_later = down.own.is_some_and(|own| own.at > case.core.end + START);
        if let Some(again) = missed_again(case, &down, &missed) {
            missed = again;
        } else if !is_later || missed.iter().any(|line| line.until >= down.from) {
            return Some(Absence { missed, ..down });
        }
    }

    // A server that has lost its leader is absent, even if nobody logs that.
    let search = vain_search(case, server);
    let last = missed.last().copied().or(search.filter(|search| case.had_leader(search)))?;
    let from = missed.iter().map(|line| line.since()).min().unwrap_or(last.at);
    let to = back(case, server, last, &missed);

    let absence = Absence { server, away: Away::Unclear, from, to, ended_again: false, own: None, missed };
    if let Some(stall) = stall(case, server) {
        return Some(slept(absence, stall));
    }

    let absence = judge(case, absence, search);
    absence.to.is_none_or(|to| to >= case.earliest()).then_some(absence)
}

/// Returns the lines that miss a server for good, although it had come back from its time `down`.
fn missed_again<'a>(case: &Case<'a>, down: &Absence<'a>, missed: &[&'a Record]) -> Option<Vec<&'a Record>> {
    let log = case.server(down.server).span.filter(|_| down.to.is_some())?;
    let again = Vec::from_iter(missed.iter().copied().filter(|line| line.until > log.end + ROUNDING));

    let is_closed = |line: &&Record| line.fact.failure() == Some(Failure::Refused);
    (again.iter().any(is_closed) && back(case, down.server, again.last()?, &again).is_none()).then_some(again)
}

/// Returns the lines in which the others miss a server.
fn misses<'a>(case: &Case<'a>, server: ServerId) -> Vec<&'a Record> {
    let is_it = |name: &str| case.named(name) == Some(server);
    let is_lost_leader = case.is_outage() && case.leader() == Some(server);
    let is_miss = |line: &&Record| match &line.fact {
        _ if line.server == server => false,
        Fact::Unreachable { peer, .. } | Fact::NoContact { peer, .. } => is_it(peer),
        Fact::Lost { leader } => is_lost_leader && line.at >= case.earliest() && leader.as_deref().is_none_or(is_it),
        Fact::NoQuorum => case.leader() == Some(line.server) && case.server(server).has_log,
        _ => false,
    };

    // The line about a timeout comes long after the silence began.
    let mut missed = Vec::from_iter(case.during().filter(is_miss));

    // A refusal that has healed before the trouble belongs to an earlier start. Lost packets can still be its cause.
    let heals =
        |line: &&Record| line.at < case.earliest() && matches!(&line.fact, Fact::Reachable(peer) if is_it(peer));
    let healed = case.during().filter(heals).last().map(|line| line.at);
    missed.retain(|line| Some(line.until) >= healed || line.fact.failure() != Some(Failure::Refused));

    if !missed.is_empty() {
        missed.extend(
            case.afterwards().filter(|line| line.fact.failure().is_some_and(Failure::is_silent)).filter(is_miss),
        );
    }
    missed
}

/// Returns the line in which a server's own timers show that it stood still.
fn stall<'a>(case: &Case<'a>, server: ServerId) -> Option<&'a Record> {
    let is_late = |line: &&Record| matches!(line.fact, Fact::Late(time) if time >= case.timing.harmful_delay());
    let late = case.during().filter(|line| line.server == server).find(is_late);

    late.or(case.step_down().filter(|step| step.server == server && case.cluster.has_overslept(server, step)))
}

/// Returns a line that shows that a server ran, and looked for a majority in vain.
pub(super) fn vain_search<'a>(case: &Case<'a>, server: ServerId) -> Option<&'a Record> {
    let (mut rounds, mut last_round, mut was_heard) = (0, Moment::MIN, false);

    for line in case.during().chain(case.afterwards()).filter(|line| line.server == server) {
        match &line.fact {
            // Only a running leader notices in time that its followers are silent.
            Fact::NoQuorum => return Some(line),
            Fact::Role { role: Role::Candidate, .. } | Fact::Gave { .. }
                if line.at - last_round >= case.timing.notice_soon =>
            {
                (rounds, last_round) = (rounds + 1, line.at);
                // Votes can split once.
                if rounds > 1 + u32::from(was_heard) {
                    return Some(line);
                }
                was_heard = rounds == 1 && !line.fact.asks_for_votes();
            }
            fact if fact.shows_leader() || matches!(fact, Fact::Role { role: Role::Follower, term: None }) => {
                (rounds, last_round) = (0, Moment::MIN);
            }
            fact => was_heard |= fact.sender().is_some_and(|peer| case.named(peer) != Some(server)),
        }
    }
    None
}

/// Judges a missed server whose own log shows neither an end nor a stall.
fn judge<'a>(case: &Case<'a>, absence: Absence<'a>, search: Option<&'a Record>) -> Absence<'a> {
    let (server, log) = (absence.server, case.server(absence.server));
    let awake = |absence, own| Absence { away: Away::Awake, own, ..absence };
    let Some(&noticed) = absence.missed.first() else { return awake(absence, search) };

    let has_log = log.span.is_some_and(|log| log.start <= noticed.at + case.timing.notice_late);
    let mut later =
        log.records.iter().filter(|line| line.until >= noticed.at && !line.fact.describes() && line.fact != Fact::Ran);
    let goes_on = has_log && (search.is_some() || later.clone().any(|line| line.until > noticed.at + ROUNDING));
    if !goes_on {
        let away = if is_gone(case, &absence) {
            Away::Gone
        } else if has_log {
            without_a_line(case, &absence)
        } else {
            Away::Silent
        };
        return Absence { away, ..absence };
    }

    // Only a running leader steps down in time. Afterwards it has no reason to write.
    if search.is_some_and(|search| search.fact == Fact::NoQuorum && search.at <= noticed.at) {
        return awake(absence, search);
    }

    // A running server that has lost its leader complains within its own timeout.
    let next = later.next();
    let since = absence.missed.iter().find(|line| line.at >= case.earliest()).unwrap_or(&noticed);
    let deadline = LogTime { at: since.at + case.timing.notice_late, ..first(since) };
    if let Some(wakes) = next.filter(|next| must_complain(case, &absence) && case.is_before(deadline, first(next))) {
        // The host of a stalled program accepts connections.
        if absence.failures(|why| why == Failure::Refused).next().is_some() {
            return Absence { away: Away::Gone, ..absence };
        }

        // A server that starts anew didn't stand still. If its lines are cut, its log can lack the time in which it was down.
        return match log.between(wakes.at, wakes.at + ROUNDING).iter().find(|line| line.fact == Fact::Starts) {
            Some(start) => Absence { away: Away::Vanished, own: Some(start), to: Some(start.at), ..absence },
            None => slept(absence, wakes),
        };
    }

    // A stalled server neither waits for a new connection, nor elects a successor in time.
    let dials = |line: &&Record| line.server == server && line.fact.failure().is_some_and(Failure::is_unconnected);
    let elects = case.is_one_election() && case.leader() != Some(server) && case.next_leader() != case.leader();
    match search.or_else(|| case.during().chain(case.afterwards()).find(dials)) {
        Some(own) => awake(absence, Some(own)),
        None if elects => awake(absence, next),
        None => Absence { own: next, ..absence },
    }
}

/// Whether a server can have had no leader while it was missed. A follower doesn't notice that another one misses it.
fn must_complain(case: &Case<'_>, absence: &Absence<'_>) -> bool {
    case.is_outage() || absence.missed.iter().any(|line| case.leader() == Some(line.server))
}

/// Whether the host of a server answers, and its program doesn't. The kernel closes the connections of one that ends.
fn is_gone(case: &Case<'_>, absence: &Absence<'_>) -> bool {
    let fails = |is_wanted: fn(Failure) -> bool| absence.failures(is_wanted).next().is_some();

    // etcd may report only the closed connections. If new ones are closed, too, something still listens.
    let closed = absence.failures(|why| why == Failure::Broken).map(span_of).reduce(Span::union);
    let is_closed_once =
        case.cluster.system == System::Etcd && closed.is_some_and(|time| time.length() < case.timing.request);
    let stays_closed = is_closed_once && !fails(Failure::is_silent) && absence.span(case).length() > LASTING;

    fails(|why| why == Failure::Refused) || stays_closed
}

/// Judges a server whose log ends as the others begin to miss it.
fn without_a_line(case: &Case<'_>, absence: &Absence<'_>) -> Away {
    let away = absence.span(case);
    let since = if case.is_outage() { away.start.min(case.span.start) } else { away.start };
    let is_overdue = away.end - since > case.timing.request.min(2 * case.timing.notice_late);

    if is_overdue && must_complain(case, absence) { Away::Mute } else { Away::Unclear }
}

fn slept<'a>(absence: Absence<'a>, wakes: &'a Record) -> Absence<'a> {
    let span = span_of(wakes);
    let to = if wakes.fact.duration().is_some() { span.end } else { wakes.at };
    Absence { away: Away::Slept, own: Some(wakes), from: absence.from.min(span.start), to: Some(to), ..absence }
}

/// Returns the time at which the cluster had a server again, after the `last` line that misses it.
fn back(case: &Case<'_>, server: ServerId, last: &Record, missed: &[&Record]) -> Option<Moment> {
    let is_back = |line: &&Record| shows_return(case, server, line);

    // An older request can still time out after the return, and etcd's prober repeats its last error for a while.
    let is_stale = |why: Failure| why.is_silent() || (why == Failure::Refused && case.cluster.system == System::Etcd);
    let delay = if last.fact.failure().is_some_and(is_stale) { case.timing.request } else { Duration::ZERO };

    let closed = missed.iter().filter(|line| line.fact.failure() == Some(Failure::Broken)).map(|line| line.until);
    let since = closed.fold((last.until - delay).max(case.span.start.min(last.at)), Moment::max);
    let returns =
        case.cluster.servers.all.iter().filter_map(|log| log.between(since, Moment::MAX).iter().find(is_back));
    returns.map(|line| line.at).min()
}

/// Whether this line, from any log, shows that the cluster has a server again.
pub(super) fn shows_return(case: &Case<'_>, server: ServerId, line: &Record) -> bool {
    let is_it = |name: &str| case.named(name) == Some(server);
    match &line.fact {
        Fact::Reachable(peer) => line.server == server || is_it(peer),
        Fact::Got { peer, .. } => line.server != server && is_it(peer),
        Fact::Follows { .. } | Fact::Role { role: Role::Leader, .. } => line.server == server,
        _ => false,
    }
}
