//! The counts for a beat of a lesson, whose caption takes the place of the story's sentence.

use alloc::boxed::Box;
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Instant, Role};

use super::{Counts, Group, Line, Meter, Story, Topic};
use crate::world::view::{ServerView, View, entry_at};

/// A lesson has at most this many elections and requests at a time.
const RUNNING_MAX: usize = 4;

impl Story {
    /// Returns the latest count of the beat that `begins` at this time. `headline` and `view` are those of the followed moment.
    ///
    /// The story's count ends with the decision, but a caption goes on to tell of the later copies and of the loser's votes.
    #[must_use]
    pub fn meter_of_beat(&self, view: &View, headline: &Line, begins: Instant) -> Option<Meter> {
        match self.latest_meter(view, headline, begins) {
            Some(meter) if meter.counts == Counts::Copies => Some(meter.with_later_copies(view)),
            Some(meter) if !meter.is_enough() => Some(meter),
            decided => self.winner_and_loser(view).or(decided),
        }
    }

    /// Counts the servers that have an entry on their disks, whether or not a leader knows that. `holder` is one of them, or
    /// is about to be.
    pub(crate) fn stored_copies(&self, view: &View, holder: &ServerView, entry: EntryId) -> Meter {
        let stores = |server: &&ServerView| match entry_at(server, entry.index) {
            Some(own) => own.id == entry && own.durable,
            None => entry.index <= server.base.index,
        };
        let counted = Vec::from_iter(view.servers.iter().filter(stores).map(|server| server.id));

        let quorum = self.reader.servers.mistakes(holder.id).copies_to_commit();
        let meter = Meter::new(Counts::Copies, holder.id, entry.term, &holder.membership, &counted, quorum);
        Meter { entry: Some(entry), ..meter }
    }

    /// A finished count ends with its beat.
    fn latest_meter(&self, view: &View, headline: &Line, begins: Instant) -> Option<Meter> {
        if headline.at > begins {
            return headline.meter.clone();
        }

        // The headline can stay with a write that is stuck, while the beat shows an election elsewhere.
        let running = self.running(view, RUNNING_MAX);
        let mut latest = headline;
        for line in running.iter().chain(self.finished().next_back()) {
            if line.meter.is_some() && line.at > latest.at {
                latest = line;
            }
        }
        latest.meter.clone().filter(|_| latest.topic == Topic::Running || latest.at > begins)
    }

    /// Returns the votes of the latest winner, beside those of a candidate of the same term that doesn't know of its defeat.
    fn winner_and_loser(&self, view: &View) -> Option<Meter> {
        let mut meters = self.finished().rev().filter_map(|line| line.meter.as_ref());
        let winner = meters.find(|meter| meter.counts == Counts::Votes && meter.is_enough())?;
        let [group] = &winner.groups[..] else { return None };

        let mut servers = view.servers.iter();
        let loser = servers.find(|server| server.role == Some(Role::Candidate) && server.term == winner.term)?;
        let counted = loser.votes.iter().filter(|vote| vote.granted).map(|vote| vote.from).collect();
        let rival = Meter { by: loser.id, groups: vec![Group { counted, ..*group }], ..winner.clone() };

        Some(Meter { rival: Some(Box::new(rival.with_candidate())), ..winner.clone().with_candidate() })
    }
}

impl Meter {
    /// Adds the followers that have acknowledged the entry after its commit.
    #[must_use]
    pub fn with_later_copies(mut self, view: &View) -> Self {
        let leader = view.servers.iter().find(|server| server.id == self.by && server.term == self.term);
        let (Some(leader), Some(entry)) = (leader, self.entry) else { return self };

        // The leader may have gone on to other members since the commit, and then its lists are not those of the meter.
        let mut lists = vec![leader.membership.outgoing(), leader.membership.voters()];
        lists.retain(|list| !list.is_empty());
        if !lists.iter().map(|list| list.len()).eq(self.groups.iter().map(|group| group.voters)) {
            return self;
        }

        for (group, list) in self.groups.iter_mut().zip(lists) {
            for follower in leader.followers.iter().filter(|follower| follower.matched >= entry.index) {
                if list.contains(&follower.id) && !group.counted.contains(&follower.id) {
                    group.counted.push(follower.id);
                }
            }
        }
        self
    }
}
