//! The rules about the logs of leaders and followers (§5.3).

use std::collections::BTreeMap;

use super::event::{Act, EntryId, Event, Format, Kind, Message, Role, Server};
use super::finding::{Excuse, Finding, Rule};
use super::history::{History, Place, TERMS_MAX};
use super::judge::{Checked, Judge};
use super::servers::Peak;

/// The largest number of events that the search for a cause goes back.
const SEARCH_MAX: usize = 2_000;

#[derive(Default)]
pub(super) struct Logs {
    /// The best last entry that each candidate has named, by term.
    pub(super) campaigns: BTreeMap<(u64, Server), EntryId>,
    /// The first copy of each entry: the term before it, its command, and its event.
    entries: BTreeMap<EntryId, (u64, Option<u32>, Place)>,
    /// The length of each leader's log, by term.
    lengths: BTreeMap<u64, Peak<u64>>,
}

impl History {
    /// Returns the last entry of a server after its `event`, if it was `last` before.
    pub(super) fn last_after(&self, event: &Event, mut last: EntryId) -> EntryId {
        let state = event.state;
        if let (Some(index), Some(term)) = (state.last_index, state.last_term) {
            return EntryId { term, index };
        }
        let accepted = event.promise().filter(Message::is_about_log).map(|reply| (reply.term, reply.entry.index));
        let own = state.term.zip(state.last_index).filter(|_| state.role == Some(Role::Leader));
        if let Some(entry) = own.or(accepted).and_then(|(term, index)| self.of_leader(term, index))
            && self.lacks(last, entry)
        {
            last = entry;
        }
        // A crash loses the end of a log.
        let shorter = state.last_index.filter(|&index| index < last.index);
        shorter.map_or(last, |index| self.entry(last, index).unwrap_or_default())
    }
}

impl Judge<'_> {
    pub(super) fn check_logs(&mut self) -> Checked {
        let event = self.event;
        match event.request() {
            Some(request) if request.kind == Kind::Vote => self.check_candidate(request)?,
            Some(request) if request.is_about_log() => {
                self.check_entries(request)?;
                self.meet_leader(request);
                self.check_answer(request)?;
            }
            _ => {}
        }
        self.check_length()?;
        self.note_log();
        self.check_kept()
    }

    /// Returns the finding that `server` has lost an acknowledged entry.
    fn loss(&self, server: Server, sign: &str) -> Finding {
        let known = self.servers[server.place()];
        let mistake =
            if known.start > known.kept.place { "acknowledge-before-fsync" } else { "truncate-on-every-append" };
        let did = format!("had accepted {}, and no leader has overwritten it, but {sign}", known.kept.value);
        let finding = self.finding(Rule::NothingGoesBack, server, &did).against(self.line(known.kept.place));
        Finding { cause: self.cut(server), ..finding.like(mistake) }
    }

    /// Returns the line in which a careless follower may have cut its log: a request that ends before its kept entry.
    pub(super) fn cut(&self, server: Server) -> Option<usize> {
        let known = self.servers[server.place()];
        let cuts = |event: &&Event| {
            let accepted = event.promise().filter(|reply| reply.from == server && reply.kind == Kind::Append);
            accepted.is_some_and(|reply| reply.entry.index < known.kept.value.index)
        };
        let since = self.test.events[known.kept.place..=self.place].iter().rev().take(SEARCH_MAX);
        since.rev().find(cuts).map(|event| event.line).filter(|_| known.start <= known.kept.place)
    }

    fn check_candidate(&mut self, request: Message) -> Checked {
        let best = self.logs.campaigns.entry((request.term, request.from)).or_default();
        *best = request.entry.max(*best);
        let known = *self.known(request.from);
        // An old request can arrive after newer entries.
        if request.term <= known.led {
            return Ok(());
        }
        let may_be_killed = self.may_be_killed(request.from);
        if self.history.lacks(request.entry, known.kept.value) {
            let finding =
                self.loss(request.from, &format!("it asks for votes with a log that ends with {}", request.entry));
            let is_older = known.first_kept.is_some_and(|kept| !self.history.lacks(request.entry, kept));
            return if may_be_killed && is_older { self.doubt(finding, Excuse::Restart) } else { Err(finding) };
        }
        if self.test.format == Format::Calls && !may_be_killed && known.last.term < request.term {
            self.known(request.from).last = request.entry;
        }
        Ok(())
    }

    /// Compares the entries of a request with the leader's log, and with their other copies.
    fn check_entries(&mut self, request: Message) -> Checked {
        let (event, leader) = (self.event, request.from);
        for (before, id, entry) in event.links() {
            if id.term < before.term || id.term > request.term {
                let did = format!("leads term {}, and sends {id} after {before}", request.term);
                return Err(self.finding(Rule::LogMatching, leader, &did).like("skip-previous-entry"));
            }
            let (term, command, place) =
                *self.logs.entries.entry(id).or_insert((before.term, entry.command, self.place));
            let difference = if term != before.term {
                format!("after {before}, but it once followed an entry of term {term}")
            } else if command.zip(entry.command).is_some_and(|(one, other)| one != other) {
                "with another command than before".to_owned()
            } else {
                continue;
            };
            let is_own = self.test.events[place].request().is_some_and(|first| first.term == request.term);
            let rule = if is_own { Rule::LeaderAppendOnly } else { Rule::LogMatching };
            let finding = self.finding(rule, leader, &format!("sends {id} {difference}"));
            return Err(finding.against(self.line(place)).like("skip-previous-entry"));
        }
        // The entries between these two follow from the checks above.
        let last = event.links().last().map(|(_, id, _)| id);
        for id in [request.entry].into_iter().chain(last).filter(|id| id.term > 0) {
            if let Some(own) = self.history.of_leader(request.term, id.index).filter(|own| *own != id) {
                let rule = if request.kind == Kind::Snapshot { Rule::SnapshotIsPrefix } else { Rule::LogMatching };
                let did = format!("names {id}, but the log with which it leads term {} has {own}", request.term);
                return Err(self.finding(rule, leader, &did).like("skip-previous-entry"));
            }
        }
        Ok(())
    }

    /// Notes that a leader may overwrite the entries of a follower that differ from its own.
    fn meet_leader(&mut self, request: Message) {
        let (history, known) = (self.history, self.known(request.to));
        if request.term >= known.promised.value {
            known.kept.value = history.shared(known.kept.value, request.term);
        }
        known.led = known.led.max(request.term);
        // A leader has its own entries.
        let leader = self.known(request.from);
        let own = history.reigns.get(&request.term).and_then(|reign| reign.base).unwrap_or_default();
        let own = own.max(history.of_leader(request.term, request.entry.index + request.count).unwrap_or_default());
        if request.term > leader.led && self.test.format.has_threads() {
            let leader = self.known(request.from);
            leader.last = leader.last.max(own);
        }
    }

    /// Checks that a follower accepts entries exactly if it has the one before them.
    fn check_answer(&mut self, request: Message) -> Checked {
        let (Act::Answer { accepts, term, .. }, Kind::Append) = (self.event.act, request.kind) else { return Ok(()) };
        let (known, before, leader) = (*self.known(request.to), request.entry, self.name(request.from));
        if self.event.is_vague {
            return Ok(());
        }
        if accepts {
            let is_watched =
                self.history.reigns.get(&before.term).is_some_and(|it| it.is_whole && it.leader != request.to);
            if is_watched && self.history.lacks(known.last, before) {
                let what = if request.count == 0 { "a heartbeat" } else { "entries" };
                let did = format!("accepted {what} after {before} from {leader}, but does not have this entry");
                let mut finding = self.finding(Rule::LogMatching, request.to, &did).like("skip-previous-entry");
                if request.count == 0 {
                    finding.harm =
                        "If the leader counts this reply, it can commit an entry without a majority (§5.3).".into();
                }
                return self.if_alone(finding);
            }
            return Ok(());
        }
        let is_current =
            term.max(self.event.state.term.unwrap_or(0)) == request.term && known.promised.value == request.term;
        let kept = known.kept.value;
        if !is_current || self.event.is_unsure || self.history.entry(kept, before.index) != Some(before) {
            return Ok(());
        }
        // Many programs reject requests that begin within their snapshot, or that bring nothing new.
        let overlapping = self.following().take(SEARCH_MAX).filter(|event| event.began <= self.event.at);
        let told = overlapping.filter_map(Event::request).map(|request| request.commit).max().unwrap_or(0);
        let (state, has_restarted) = (self.event.state, known.start > known.kept.place);
        // After a restart, the commit index may lie before the snapshot.
        let own = state.commit.max(state.applied);
        let compacted = own.filter(|_| !has_restarted).unwrap_or(own.unwrap_or(0).max(told).max(self.commits.highest));
        let brings_news = request.count == 0 || before.index + request.count > kept.index;
        // A refusal alone is always safe.
        if before.index > compacted && brings_news && (has_restarted || self.cut(request.to).is_some()) {
            let finding = self.loss(request.to, &format!("it tells {leader} that it lacks entry {}", before.index));
            return self.after(known.kept.place, Finding { lacks_previous: true, ..finding }, |_| false);
        }
        Ok(())
    }

    /// Checks that the log of a leader does not shrink.
    fn check_length(&mut self) -> Checked {
        let &Event { server, state, .. } = self.event;
        let (Some(Role::Leader), Some(term), Some(length)) = (state.role, state.term, state.last_index) else {
            return Ok(());
        };
        let peak = self.logs.lengths.entry(term).or_default();
        peak.raise(length, self.place);
        let peak = *peak;
        if length == peak.value {
            return Ok(());
        }
        let did = format!("leads term {term}, and its log shrank from {} to {length} entries", peak.value);
        self.after(peak.place, self.finding(Rule::LeaderAppendOnly, server, &did), |_| false)
    }

    fn note_log(&mut self) {
        let (event, place, history) = (self.event, self.place, self.history);
        let known = self.known(event.server);
        let promise = event.promise().filter(Message::is_about_log);
        if promise.is_none_or(|reply| reply.term >= known.led) || event.state.last_index.is_some() {
            known.last = history.last_after(event, known.last);
        } else {
            known.last = known.last.max(history.last_after(event, known.last));
        }
        let Some(reply) = promise.filter(|_| !event.is_unsure && !event.is_vague) else { return };
        let Some(mut entry) = history.of_leader(reply.term, reply.entry.index) else { return };
        known.led = known.led.max(reply.term);
        // The requests of later leaders may be under way.
        for (&term, _) in history.reigns.range(reply.term..=known.led).skip(1).take(TERMS_MAX) {
            entry = history.shared(entry, term);
        }
        known.kept.raise(entry, place);
    }

    /// Checks that the server still has its acknowledged entries.
    fn check_kept(&mut self) -> Checked {
        let &Event { server, state, .. } = self.event;
        let (Some(index), kept) = (state.last_index, self.known(server).kept) else { return Ok(()) };
        let last = state.last_term.map(|term| EntryId { term, index });
        if index >= kept.value.index && !last.is_some_and(|last| self.history.lacks(last, kept.value)) {
            return Ok(());
        }
        let end = last.map_or_else(|| format!("entry {index}"), |last| last.to_string());
        self.if_alone(self.loss(server, &format!("its log now ends with {end}")))
    }
}
