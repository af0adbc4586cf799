//! One trouble with its lines: the question that all rules answer.
//!
//! The lines are picked by the estimated clocks. A rule that depends on the order of two servers' lines asks
//! [`Case::is_before`], which says yes only if the clocks can't be wrong about it.

use std::collections::BTreeSet;

use super::absence::{self, Absence};
use super::candidate::{Candidate, span_of};
use crate::explain::model::fact::{Fact, Name};
use crate::explain::model::incident::LASTING;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::system::System;
use crate::explain::model::timing::{ROUNDING, Timing};
use crate::explain::model::words::list;
use crate::explain::timeline::clocks::{Before, LogTime};
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::leadership::Leadership;
use crate::explain::timeline::servers::Server;
use crate::explain::timeline::troubles::Trouble;
use crate::moment::{Duration, Moment, Span};

/// Elections after the loss of a leader succeed within so many rounds, as long as a majority runs.
const ROUNDS: i64 = 5;
/// The logs to get next should cover this much time around the trouble.
const CONTEXT: Duration = Duration::seconds(60);
/// The number of missing logs that an answer asks for.
pub(super) const WANTED_LOGS: usize = 5;

/// A trouble with the lines around it.
pub(crate) struct Case<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) timing: Timing,
    pub(super) trouble: Trouble,
    /// The time of the trouble.
    pub(super) span: Span,
    /// The time in which a cause must be at work: the trouble, and the time that servers need to notice it.
    pub(super) core: Span,
    /// The last leader before the trouble.
    pub(super) led: Option<Leadership>,
    /// The servers that were down, or that the others missed.
    pub(super) absent: Vec<Absence<'a>>,
    /// The servers that had left the cluster before the trouble, and so have no part in it.
    pub(super) gone: BTreeSet<ServerId>,
    /// The lines of the trouble's whole window, in order of time.
    around: Vec<&'a Record>,
    voters: Option<usize>,
}

impl<'a> Case<'a> {
    pub(super) fn new(cluster: &'a Cluster, trouble: Trouble) -> Self {
        let (span, timing) = (trouble.span(cluster), cluster.timing);
        let mut around =
            Vec::from_iter(cluster.servers.records().filter(|line| trouble.window.overlaps(span_of(line))));
        around.sort_by_key(|line| line.at);

        let mut core = span;
        let mut led = trouble.start.and_then(|start| cluster.history.before(start.best));
        let mut counted_at = span.end;
        if trouble.is_outage() {
            core.start = (span.start - timing.notice_late - ROUNDING).max(trouble.window.start);
            core.end += if span.end.is_whole_second() { ROUNDING } else { Duration::ZERO };
            counted_at = counted_at.min(span.start + ROUNDING);
        } else {
            // Lesser trouble can begin with the first start.
            led = led.or(cluster.history.before(span.end));
        }

        let voters = cluster.voters(counted_at);
        let gone = cluster.members.gone(core);

        // HashiCorp's leaders go on calling a server that they have removed.
        around.retain(|line| match &line.fact {
            Fact::Unreachable { peer, .. } | Fact::NoContact { peer, .. } => {
                cluster.servers.find(peer).is_none_or(|peer| !gone.contains(&peer))
            }
            _ => true,
        });

        let mut case = Self { cluster, timing, trouble, span, core, led, absent: Vec::new(), gone, around, voters };
        case.absent = absence::find(&case);
        case
    }

    pub(super) fn is_outage(&self) -> bool {
        self.trouble.is_outage()
    }

    /// Returns the earliest time at which the trouble can have begun.
    pub(super) fn earliest(&self) -> Moment {
        self.trouble.start.map_or(self.span.start, |start| start.earliest)
    }

    /// Whether this is an outage that took no longer than the election after the loss of a leader.
    pub(super) fn is_one_election(&self) -> bool {
        self.is_outage() && self.trouble.to.is_some() && self.span.length() <= 2 * self.timing.notice_late + LASTING
    }

    /// Returns the lines of the whole window, in order of time.
    pub(super) fn around(&self) -> impl Iterator<Item = &'a Record> + Clone {
        self.around.iter().copied()
    }

    /// Returns the lines that report on the time of the trouble itself.
    pub(super) fn during(&self) -> impl Iterator<Item = &'a Record> + Clone {
        self.around().filter(|line| self.core.overlaps(span_of(line)))
    }

    /// Returns the lines after an outage that can still report on it, because a timeout takes its time.
    pub(super) fn afterwards(&self) -> impl Iterator<Item = &'a Record> + Clone {
        let end = self.core.end + self.timing.request + self.timing.notice_late;
        self.around().filter(move |line| self.is_outage() && self.core.end < line.since() && line.at <= end)
    }

    /// Returns the lines during the trouble that have a wanted fact.
    pub(super) fn find(&self, is_wanted: impl Fn(&Fact) -> bool) -> Vec<&'a Record> {
        self.during().filter(|line| is_wanted(&line.fact)).collect()
    }

    /// Returns the lines that the same server wrote before this one, the latest first.
    pub(super) fn earlier(&self, line: &Record) -> impl Iterator<Item = &'a Record> + Clone + use<'a> {
        self.server(line.server).records[..self.position(line)].iter().rev()
    }

    /// Returns the lines that the same server wrote after this one, until its next start.
    pub(super) fn rest_of_run(&self, line: &Record) -> impl Iterator<Item = &'a Record> + Clone + use<'a> {
        let later = self.server(line.server).records[self.position(line)..].iter().skip(1);
        later.take_while(|later| later.fact != Fact::Starts)
    }

    /// Whether the writer of this line had known a leader since its last start.
    pub(super) fn had_leader(&self, line: &Record) -> bool {
        let mut run = self.earlier(line).take_while(|line| !matches!(line.fact, Fact::Starts | Fact::Unsealed));
        run.any(|line| {
            line.fact.shows_leader() || matches!(&line.fact, Fact::Lost { leader: Some(name) } if !name.is_empty())
        })
    }

    fn position(&self, line: &Record) -> usize {
        let records = &self.server(line.server).records;
        let first = records.partition_point(|other| other.at < line.at);
        first + records[first..].iter().position(|other| std::ptr::eq(other, line)).unwrap_or(0)
    }

    /// Whether `first` is before `second` on every clock that fits the logs.
    pub(super) fn is_before(&self, first: LogTime, second: LogTime) -> bool {
        self.cluster.clocks.before(first, second) == Before::Yes
    }

    pub(super) fn server(&self, server: ServerId) -> &'a Server {
        &self.cluster.servers.all[server]
    }

    pub(super) fn named(&self, name: &str) -> Option<ServerId> {
        self.cluster.servers.find(name)
    }

    pub(super) fn label(&self, server: ServerId) -> &'a str {
        &self.server(server).label
    }

    /// Returns `a, b and c`.
    pub(super) fn names(&self, servers: &BTreeSet<ServerId>) -> String {
        list(servers.iter().map(|server| self.label(*server)))
    }

    /// Returns a key that decides between equal servers. Their places would depend on the order of the files.
    pub(super) fn tie_breaker(&self, server: ServerId) -> Option<&'a Name> {
        self.server(server).names.first()
    }

    pub(super) fn absence(&self, server: ServerId) -> Option<&Absence<'a>> {
        self.absent.iter().find(|absence| absence.server == server)
    }

    pub(super) fn leader(&self) -> Option<ServerId> {
        self.led.map(|led| led.leader)
    }

    pub(super) fn next_leader(&self) -> Option<ServerId> {
        self.cluster.history.before(self.trouble.to?).map(|led| led.leader)
    }

    /// Returns the line with which the old leader gave up its role in an outage, however late.
    pub(super) fn step_down(&self) -> Option<&'a Record> {
        let led = self.led.filter(|_| self.is_outage())?;
        let lines = self.server(led.leader).between(led.from.max(self.core.start), Moment::MAX).iter();

        let mut run =
            lines.skip_while(|line| !led.open && line.at == led.from).take_while(|line| line.fact != Fact::Starts);
        run.find(|line| matches!(line.fact, Fact::NoQuorum | Fact::NewerTerm { .. } | Fact::HandsOver | Fact::Stops))
    }

    /// Whether the logs end during this trouble, or soon after it.
    pub(super) fn is_last(&self) -> bool {
        self.cluster.span.end <= self.trouble.window.end
    }

    /// Whether the logs begin too late to show how the outage began.
    pub(super) fn lacks_start(&self) -> bool {
        self.is_outage() && self.trouble.start.is_none_or(|start| start.earliest - self.cluster.span.start < ROUNDING)
    }

    /// Returns the number of voters. Without a line that shows it, these are the servers that the logs name.
    pub(super) fn voters(&self) -> usize {
        self.voters.unwrap_or_else(|| self.cluster.servers.count().saturating_sub(self.gone.len()).max(1))
    }

    pub(super) fn knows_voters(&self) -> bool {
        self.voters.is_some()
    }

    /// Returns the number of lost servers that stops the cluster.
    pub(super) fn too_many(&self) -> usize {
        self.voters().div_ceil(2)
    }

    /// Returns the number of members with a log.
    pub(super) fn logs(&self) -> usize {
        let members = self.cluster.servers.iter().filter(|(id, _)| !self.gone.contains(id));
        members.filter(|(_, server)| server.has_log && !server.is_unknown).count()
    }

    /// Whether a server is a member at the end of the logs.
    pub(super) fn is_member(&self, server: ServerId) -> bool {
        self.cluster.members.has(server)
    }

    /// Whether a server has left on purpose. The autopilot of Consul and Nomad also removes a server that has died, so
    /// only its goodbye in the gossip shows a purpose.
    pub(super) fn is_planned_departure(&self, server: ServerId) -> bool {
        let says_goodbye = |line: &Record| self.is_goodbye(server, line);
        let has_autopilot = matches!(self.cluster.system, System::Consul | System::Nomad);

        !self.is_member(server) && (!has_autopilot || self.cluster.servers.records().any(says_goodbye))
    }

    /// Whether a line shows that a server has left the gossip by itself.
    pub(super) fn is_goodbye(&self, server: ServerId, line: &Record) -> bool {
        matches!(&line.fact, Fact::Left(name) if self.cluster.servers.at_host(name) == Some(server))
            && !line.has(Phrase::ForcedLeave)
    }

    /// Returns the largest group of members that were out at the same time.
    pub(super) fn out_together(&self) -> Vec<&Absence<'a>> {
        let out = self.absent.iter().filter(|absence| absence.is_out());
        out.map(|absence| self.out_at(absence.from)).max_by_key(Vec::len).unwrap_or_default()
    }

    fn out_at(&self, at: Moment) -> Vec<&Absence<'a>> {
        let gone = self.cluster.members.gone(Span::at(at.max(self.span.start)));
        let out = self.absent.iter().filter(|absence| absence.is_out() && absence.covers(at));
        out.filter(|absence| !gone.contains(&absence.server)).collect()
    }

    /// Whether the voters that were out at some moment left no majority. The voters of that moment count, because a
    /// replacement removes one server and adds another one without a vote.
    pub(super) fn lacks_majority(&self) -> bool {
        self.absent.iter().filter(|absence| absence.is_out()).any(|absence| {
            let at = absence.from.max(self.span.start);
            let out = self.out_at(absence.from).into_iter().filter(|out| self.cluster.may_vote(out.server, at));
            out.count() >= self.cluster.voters(at).map_or(self.too_many(), |voters| voters.div_ceil(2))
        })
    }

    /// Whether the candidate is enough for the trouble, together with the servers that were out.
    pub(super) fn is_explained_by(&self, candidate: &Candidate<'_>) -> bool {
        if !self.is_outage() || candidate.hits_all {
            return true;
        }

        let out = self.absent.iter().filter(|absence| absence.is_out()).map(|absence| absence.server);
        let lost = BTreeSet::from_iter(out.chain(candidate.servers.iter().copied()));
        let is_election = self.span.length() < ROUNDS * self.timing.notice_late;
        lost.len() >= self.too_many() || (self.is_leader_among(&candidate.servers) && is_election)
    }

    pub(super) fn is_leader_among(&self, servers: &BTreeSet<ServerId>) -> bool {
        self.leader().is_some_and(|leader| servers.contains(&leader))
    }

    /// Names the logs that would help.
    pub(super) fn missing_logs(&self) -> Vec<String> {
        let clock = |at: Moment| at.clock().split('.').next().unwrap_or_default().to_owned();
        let end = self.trouble.to.map_or("the end".to_owned(), |to| clock(to + CONTEXT / 2));
        let time = self.trouble.start.map(|start| format!(" from {} to {end}", clock(start.earliest - CONTEXT)));
        let time = time.unwrap_or_default();

        let missing = self.cluster.missing_logs().take(WANTED_LOGS);
        let logs = Vec::from_iter(missing.map(|server| format!("the log of {}{time}", server.label)));
        if logs.is_empty() { vec![format!("the kernel's messages of all servers{time} (journalctl -k)")] } else { logs }
    }
}

/// Returns the time of a line's first occurrence, on its writer's clock.
pub(super) fn first(line: &Record) -> LogTime {
    LogTime { server: line.server, at: line.at }
}

/// Returns the time of a line's last repetition, on its writer's clock.
pub(super) fn last(line: &Record) -> LogTime {
    LogTime { server: line.server, at: line.until }
}
