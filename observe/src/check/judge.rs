//! Goes through the events of a test, and decides whether the order of lines can explain a finding.

use std::collections::BTreeMap;

use super::commits::Commits;
use super::elections::Ballot;
use super::etcd::Steps;
use super::event::{Event, Format, LATE, Server, Test, Voters};
use super::finding::{Clause, Doubt, Excuse, Finding, Rule, Verdict};
use super::history::{History, Place};
use super::logs::Logs;
use super::servers::Known;

/// The error is the first impossible step.
pub(super) type Checked = Result<(), Finding>;

/// The knowledge about a cluster before an event.
pub(super) struct Judge<'a> {
    pub(super) test: &'a Test,
    pub(super) history: &'a History,
    pub(super) place: Place,
    pub(super) event: &'a Event,
    pub(super) servers: Vec<Known>,
    pub(super) ballots: BTreeMap<(u64, Server), Ballot>,
    pub(super) logs: Logs,
    pub(super) commits: Commits,
    /// For each event, the next one of its server.
    nexts: Vec<Option<Place>>,
    /// For each event, whether it overlaps another one of its server.
    overlaps: Vec<bool>,
    doubts: Vec<Doubt>,
}

impl Test {
    /// Returns the first impossible step, and the steps that only look impossible. It finds none in a test with
    /// [unread lines](Self::unread), because these may explain every step.
    #[must_use]
    pub fn check(&self) -> Verdict {
        let Some(event) = self.events.first().filter(|_| self.unread.is_none()) else { return Verdict::default() };
        let (nexts, overlaps) = self.neighbours();
        let mut judge = Judge {
            test: self,
            history: &History::of(self),
            place: 0,
            event,
            servers: vec![Known::default(); self.names.len()],
            ballots: BTreeMap::new(),
            logs: Logs::default(),
            commits: Commits::default(),
            nexts,
            overlaps,
            doubts: Vec::new(),
        };
        let mut steps = (self.format == Format::Etcd).then(|| Steps::of(self));
        let checked = self.events.iter().enumerate().try_for_each(|(place, event)| {
            (judge.place, judge.event) = (place, event);
            judge.check_term()?;
            judge.check_elections()?;
            judge.check_logs()?;
            judge.check_matches()?;
            judge.check_commits()?;
            judge.check_step()?;
            steps.iter_mut().try_for_each(|steps| steps.check(&judge))
        });
        Verdict { broken: checked.err(), doubts: judge.doubts }
    }

    fn neighbours(&self) -> (Vec<Option<Place>>, Vec<bool>) {
        let (mut nexts, mut overlaps) = (vec![None; self.events.len()], vec![false; self.events.len()]);
        let mut later: Vec<(Option<Place>, i64)> = vec![(None, i64::MAX); self.names.len()];
        for (place, event) in self.events.iter().enumerate().rev() {
            let (next, earliest) = &mut later[event.server.place()];
            nexts[place] = next.replace(place);
            overlaps[place] = *earliest <= event.at;
            *earliest = event.began.min(*earliest);
            if let Some(next) = nexts[place] {
                overlaps[next] |= self.events[next].began <= event.at;
            }
        }
        (nexts, overlaps)
    }
}

impl<'a> Judge<'a> {
    pub(super) fn name(&self, server: Server) -> &'a str {
        self.test.name(server)
    }

    pub(super) fn line(&self, place: Place) -> usize {
        self.test.events[place].line
    }

    pub(super) fn known(&mut self, server: Server) -> &mut Known {
        &mut self.servers[server.place()]
    }

    /// Returns a finding in the current line. `did` follows the name of the server.
    pub(super) fn finding(&self, rule: Rule, server: Server, did: &str) -> Finding {
        Finding::new(
            rule,
            self.event.line,
            server,
            Clause { subject: self.name(server).to_owned(), did: did.to_owned() },
        )
    }

    /// Returns the following events of the current server.
    pub(super) fn following(&self) -> impl Iterator<Item = &'a Event> {
        std::iter::successors(self.nexts[self.place], |&place| self.nexts[place]).map(|place| &self.test.events[place])
    }

    pub(super) fn doubt(&mut self, finding: Finding, excuse: Excuse) -> Checked {
        self.doubts.push(Doubt { line: finding.line, story: finding.story, excuse });
        Ok(())
    }

    /// Whether `event` surely took place after an earlier line of the same server.
    pub(super) fn is_after(&self, event: &Event, earlier: Place) -> bool {
        !self.test.format.has_threads() || event.began > self.test.events[earlier].at
    }

    /// Reports a step that is impossible after the event `earlier`. If both can have had the other order, a later line must
    /// show that the damage `lasts`.
    pub(super) fn after(&mut self, earlier: Place, finding: Finding, lasts: impl Fn(&Event) -> bool) -> Checked {
        let finding = finding.against(self.line(earlier));
        // The limit keeps the work linear if all lines have the same time.
        let mut later = self.following().take(1_000).take_while(|event| lasts(event));
        let is_proven = self.is_after(self.event, earlier) || later.any(|event| self.is_after(event, earlier));
        drop(later);
        if is_proven { Err(finding) } else { self.doubt(finding, Excuse::Order) }
    }

    /// Reports a step that is impossible unless another thread of the server has interfered.
    pub(super) fn if_alone(&mut self, finding: Finding) -> Checked {
        if self.test.format.has_threads() && self.overlaps[self.place] {
            return self.doubt(finding, Excuse::Order);
        }
        Err(finding)
    }

    /// Whether a request may come from an earlier process of its sender. The tester of MIT's lab connects killed servers
    /// again, and some of them go on sending.
    pub(super) fn may_be_killed(&self, sender: Server) -> bool {
        self.test.format == Format::Calls && self.servers[sender.place()].first_kept.is_some()
    }

    /// Returns the last event that may have taken place before the current one, on any server.
    pub(super) fn horizon(&self) -> Place {
        if self.test.format == Format::Exact {
            return self.place;
        }
        let near = self.test.events.partition_point(|event| event.at <= self.event.at + LATE);
        let overlaps = |event: &Event| !self.test.format.has_threads() || event.began <= self.event.at;
        self.test.events[..near].iter().rposition(overlaps).unwrap_or(0).max(self.place)
    }

    /// Returns the voters that `server` may count on in this step: its current ones, and those of its previous line.
    pub(super) fn voters(&self, server: Server) -> [Voters; 2] {
        if self.test.format.has_threads() { [self.event.state.voters; 2] } else { self.servers[server.place()].voters }
    }
}
