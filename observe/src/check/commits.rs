//! The rules about committed entries (§5.3, §5.4).

use std::collections::BTreeMap;

use super::event::{Act, EntryId, Event, Kind, Message, Role, Server};
use super::finding::{Excuse, Finding, Rule};
use super::history::{Place, Reign, TERMS_MAX};
use super::judge::{Checked, Judge};
use super::servers::Peak;

#[derive(Default)]
pub(super) struct Commits {
    /// The highest committed index.
    pub(super) highest: u64,
    /// The last entry that was committed in each term.
    entries: BTreeMap<u64, Peak<EntryId>>,
    /// The index of the last membership change that each leader has sent, by term.
    changes: BTreeMap<u64, Peak<u64>>,
    /// The first hash of a state machine at each index.
    hashes: BTreeMap<u64, (u32, Place)>,
    /// The highest `matchIndex` that the leader of each term has had for each follower.
    matches: BTreeMap<(u64, Server), Peak<u64>>,
}

impl Judge<'_> {
    pub(super) fn check_commits(&mut self) -> Checked {
        let event = self.event;
        if let Some(commit) = event.state.commit.filter(|_| event.state.role == Some(Role::Leader)) {
            self.check_majority(event.server, event.state.term.unwrap_or(u64::MAX), commit)?;
        }
        if let Some(order) = event.request().filter(Message::is_order) {
            self.check_order(order)?;
        }
        for (term, _) in event.leaders() {
            if let Some(reign) = self.history.reigns.get(&term).filter(|reign| reign.place == self.place)
                && let Some((_, &committed)) = self.commits.entries.range(..term).next_back()
            {
                self.check_complete(term, reign, committed)?;
            }
        }
        if let (Act::ProposeChange, Some(term), Some(last)) = (event.act, event.state.term, event.state.last_index) {
            self.check_change(event.server, EntryId { term, index: last + 1 }, term, event.state.commit.unwrap_or(0))?;
        }
        self.check_commit_index()?;
        self.check_hash()
    }

    /// Checks that the `matchIndex` of a leader rests on replies of its term, and never decreases.
    pub(super) fn check_matches(&mut self) -> Checked {
        let (&Event { server, state, line, .. }, test) = (self.event, self.test);
        let (Some(Role::Leader), Some(term)) = (state.role, state.term) else { return Ok(()) };
        for &(follower, index) in test.matches.get(&line).into_iter().flatten().filter(|(one, _)| *one != server) {
            let (name, peak) = (self.name(follower), self.commits.matches.entry((term, follower)).or_default());
            peak.raise(index, self.place);
            let peak = *peak;
            if index < peak.value {
                let did = format!("knew that {name} has entry {}, but its matchIndex went back to {index}", peak.value);
                let harm = "A late reply makes it forget progress. matchIndex only increases (Figure 2).".to_owned();
                let finding = self.finding(Rule::NothingGoesBack, server, &did).against(self.line(peak.place));
                return Err(Finding { harm, ..finding.like("take-late-replies") });
            }
            if index > 0 && self.history.accepted(term, follower, index).is_none_or(|place| place > self.place) {
                let did =
                    format!("has matchIndex {index} for {name}, which has not accepted this entry in term {term}");
                let harm =
                    "It can now count a copy that doesn't exist, and commit without a majority (§5.3).".to_owned();
                let finding = self.finding(Rule::CommittedIsDurable, server, &did).like("match-what-was-sent");
                return Err(Finding { harm, ..finding });
            }
        }
        Ok(())
    }

    fn check_order(&mut self, order: Message) -> Checked {
        let (event, leader) = (self.event, order.from);
        // A late thread can send an old term with the current commit index. Only a follower that accepts it is harmed.
        let is_outdated = matches!(event.act, Act::Answer { accepts: false, term, .. } if term > order.term);
        self.check_majority(leader, if is_outdated { u64::MAX } else { order.term }, order.commit)?;
        if order.kind == Kind::Snapshot && self.check_majority(leader, order.term, order.entry.index).is_err() {
            let did = format!("sends a snapshot up to entry {}, which is not committed", order.entry.index);
            return Err(self.finding(Rule::SnapshotIsPrefix, leader, &did));
        }
        if let (Kind::TimeoutNow, Act::Send(_), commit @ 1..) =
            (order.kind, event.act, event.state.commit.unwrap_or(self.servers[leader.place()].commit.value))
            && self.history.reigns.get(&order.term).is_some_and(|reign| reign.is_whole)
            && self.history.accepted(order.term, order.to, commit).is_none_or(|place| place > self.horizon())
        {
            let did =
                format!("hands over to {}, which has not accepted the committed entry {commit}", self.name(order.to));
            return Err(self.finding(Rule::HandoverIsComplete, leader, &did).like("transfer-to-laggard"));
        }
        let mut changes = event.links().filter(|(_, _, entry)| entry.changes_voters);
        changes.try_for_each(|(_, id, _)| self.check_change(leader, id, order.term, order.commit))
    }

    fn check_change(&mut self, leader: Server, change: EntryId, term: u64, commit: u64) -> Checked {
        let peak = self.commits.changes.entry(term).or_default();
        let earlier = *peak;
        peak.raise(change.index, self.place);
        if change.term == term && earlier.value < change.index && earlier.value > commit.max(self.commits.highest) {
            let did = format!(
                "changes the voters in entry {}, before the change in entry {} is committed",
                change.index, earlier.value
            );
            let finding = self.finding(Rule::OneChangeAtATime, leader, &did).against(self.line(earlier.place));
            return Err(finding.like("leave-joint-twice"));
        }
        Ok(())
    }

    /// Whether a majority has accepted the log of a leader up to `index`, in the events up to `until`.
    fn has_majority(&self, term: u64, reign: &Reign, index: u64, until: Place) -> bool {
        let has =
            |one| one == reign.leader || self.history.accepted(term, one, index).is_some_and(|place| place <= until);
        self.voters(reign.leader).iter().any(|voters| voters.agree(has))
    }

    /// Returns the leaders from `term` back to the last known commit.
    fn recent_reigns(&self, term: u64) -> impl Iterator<Item = (&u64, &Reign)> {
        let first = self.commits.entries.last_key_value().map_or(0, |(&known, _)| known.min(term));
        self.history.reigns.range(first..=term).rev().take(TERMS_MAX)
    }

    /// Returns a term up to `term` whose leader could commit `index`: a majority has an entry of that term.
    fn committer(&self, term: u64, index: u64, until: Place) -> Option<u64> {
        let commits = |&(&term, reign): &(&u64, &Reign)| {
            let own = reign.base.filter(|base| base.term < term).map_or(index, |base| index.max(base.index + 1));
            reign.place <= until && self.has_majority(term, reign, own, until)
        };
        self.recent_reigns(term).find(commits).map(|(&term, _)| term)
    }

    /// Checks that `server` may regard `index` as committed in `term`.
    fn check_majority(&mut self, server: Server, term: u64, index: u64) -> Checked {
        let history = self.history;
        if index <= self.commits.highest {
            return Ok(());
        }
        if let Some(term) = self.committer(term, index, self.place) {
            self.commits.highest = index;
            let Some(value) = history.of_leader(term, index) else { return Ok(()) };
            let committed = Peak { value, place: self.place };
            self.commits.entries.insert(term, committed);
            let mut later = history.reigns.range(term + 1..).take_while(|(_, reign)| reign.place <= self.place);
            return later.try_for_each(|(&term, reign)| self.check_complete(term, reign, committed));
        }
        // The entry may have been committed before the recording began.
        let is_initial = |reign: &Reign| reign.base.map_or(self.place <= reign.place, |base| index <= base.index);
        let is_old = history.reigns.values().next().is_none_or(is_initial)
            || self.recent_reigns(term).any(|(_, reign)| !reign.is_whole);
        if !is_old {
            let finding = self.early_commit(server, term, index);
            if self.committer(term, index, self.horizon()).is_none() {
                return Err(finding);
            }
            self.doubt(finding, Excuse::Order)?;
        }
        self.commits.highest = index;
        Ok(())
    }

    fn early_commit(&self, server: Server, term: u64, index: u64) -> Finding {
        if self.history.reigns.get(&term).is_some_and(|reign| self.has_majority(term, reign, index, self.place)) {
            let did = format!("commits entry {index} of an earlier term before a majority has an entry of term {term}");
            let harm =
                "If another server has a later entry there, it can still win, and overwrite this one (Figure 8).";
            let finding = self.finding(Rule::LeaderCompleteness, server, &did).like("commit-earlier-terms");
            return Finding { harm: harm.to_owned(), ..finding };
        }
        let did = format!("regards entry {index} as committed, but no majority has accepted it");
        self.finding(Rule::CommittedIsDurable, server, &did).like("commit-without-majority")
    }

    fn check_complete(&self, term: u64, reign: &Reign, committed: Peak<EntryId>) -> Checked {
        if !reign.base.is_some_and(|base| self.history.lacks(base, committed.value)) {
            return Ok(());
        }
        let did = format!("leads term {term} without the committed {}", committed.value);
        let finding = self.finding(Rule::LeaderCompleteness, reign.leader, &did).against(self.line(committed.place));
        Err(finding.like("skip-up-to-date-check"))
    }

    /// Checks the variable `commitIndex`.
    fn check_commit_index(&mut self) -> Checked {
        let (&Event { server, state, .. }, place) = (self.event, self.place);
        let (Some(commit), known) = (state.commit, *self.known(server)) else { return Ok(()) };
        let peak = known.commit;
        if commit < peak.value {
            let did = format!("had committed entry {}, but its commit index went back to {commit}", peak.value);
            let mut finding = self.finding(Rule::NothingGoesBack, server, &did);
            let request = self.event.request().filter(|it| it.is_order() && it.commit > peak.value);
            if request.is_some_and(|it| it.entry.index.checked_add(it.count) == Some(commit)) {
                finding.harm =
                    "In Figure 2, the commit index only grows. Step 5 of AppendEntries lowers it if a request \
                                ends before it, so keep the larger value."
                        .to_owned();
            }
            // A restart ends a leadership, and also resets the applied index.
            let leads = state.role == Some(Role::Leader) && self.test.events[peak.place].state.term == state.term;
            let still_runs = self.test.shows_starts || leads || commit > 0 && state.applied > Some(commit);
            if still_runs || !self.is_after(self.event, peak.place) {
                return self.after(peak.place, finding, |_| false);
            }
            self.known(server).commit = Peak { value: commit, place };
            return self.doubt(finding, Excuse::Restart);
        }
        // etcd changes its voters while it restores a snapshot. Only its next line shows that it has accepted it.
        if commit == peak.value || matches!(self.event.act, Act::ApplyChange(_)) && state.role != Some(Role::Leader) {
            return Ok(());
        }
        self.known(server).commit.raise(commit, place);
        // A reply from a later term can tell a server of a commit.
        self.check_majority(server, u64::MAX, commit)?;
        let Some((_, committed)) = self.commits.entries.last_key_value() else { return Ok(()) };
        match (self.history.entry(known.last, commit), self.history.entry(committed.value, commit)) {
            (Some(own), Some(right)) if own != right => {
                let did = format!("commits its {own}, but the cluster has committed {right}");
                self.if_alone(self.finding(Rule::StateMachineSafety, server, &did).like("skip-previous-entry"))
            }
            _ => Ok(()),
        }
    }

    fn check_hash(&mut self) -> Checked {
        let &Event { server, state, .. } = self.event;
        let (Some(index), Some(hash)) = (state.applied, state.hash) else { return Ok(()) };
        let (first, place) = *self.commits.hashes.entry(index).or_insert((hash, self.place));
        if first == hash {
            return Ok(());
        }
        let did =
            format!("has another state after entry {index} than {} had", self.name(self.test.events[place].server));
        Err(self.finding(Rule::EqualStates, server, &did).against(self.line(place)).like("mix-snapshots"))
    }
}
