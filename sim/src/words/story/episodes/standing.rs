//! Says whether writes can commit, and why. This one rule words the consequence of every fault and every repair.
//!
//! The *standing* of a cluster is a count: the voters that its leader reaches, or else the largest group that could elect a
//! leader. Usually the count decides whether a write commits. But a server that can send without receiving may depose every
//! leader, and a slow link may be as bad as a cut one. In such cases, the sentence claims only the count.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{NodeId, Role, Term};

use super::meter::{Counts, Meter};
use super::reach::{Reach, works};
use crate::model::reason::{Share, quorum_name};
use crate::world::view::ServerView;

/// The count that decides whether the cluster can commit.
pub(super) struct Standing<'a> {
    reach: Reach<'a>,
    /// The newest leader that isn't paused, or else the server that reaches the most voters.
    counter: &'a ServerView,
    leads: bool,
    /// The voters that the counter reaches, beside the number that it needs for a commit or for an election.
    reached: Share,
}

/// What the count proves about a new write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    /// It commits, although it may have to wait for an election.
    Commits,
    /// This leader can't commit it, but other servers may.
    NotHere,
    /// No server can commit it.
    Nowhere,
    /// The count doesn't decide.
    Open,
}

impl<'a> Standing<'a> {
    /// `None` for a recording, which doesn't tell the state of the links.
    pub(super) fn of(reach: Reach<'a>) -> Option<Self> {
        if reach.servers.is_recorded {
            return None;
        }

        let working = || reach.view.servers.iter().filter(|server| works(server));
        if let Some(leader) = working().filter(|it| it.role == Some(Role::Leader)).max_by_key(|it| it.term) {
            return Some(Self { reach, counter: leader, leads: true, reached: reach.for_commit(leader) });
        }

        // If no voter works, the count of any server is zero.
        let groups = working().filter(|it| it.membership.is_voter(it.id)).map(|it| (it, reach.for_election(it)));
        let (counter, reached) = match groups.max_by_key(|(_, group)| (group.is_enough(), group.servers.len())) {
            Some(largest) => largest,
            None => reach.view.servers.first().map(|first| (first, Share::of(&first.membership, |_| false)))?,
        };
        Some(Self { reach, counter, leads: false, reached })
    }

    pub(super) fn meter(&self) -> Meter {
        let ServerView { id, term, membership, .. } = self.counter;
        let rules = self.reach.servers.mistakes(*id);

        if !self.leads {
            return Meter::new(Counts::Group, *id, Term(0), membership, &self.reached.servers, rules.votes_to_win());
        }
        let followers = self.reached.servers.iter().copied().filter(|other| other != id);
        let counted = Vec::from_iter([*id].into_iter().chain(followers));
        Meter::new(Counts::Reach, *id, *term, membership, &counted, rules.copies_to_commit())
    }

    /// Returns `majority`, or `quorum` under a changed rule.
    pub(super) const fn goal(&self) -> &'static str {
        quorum_name(&self.reached)
    }

    /// Whether the count would be too small without these servers.
    pub(super) fn depends_on(&self, servers: &[NodeId]) -> bool {
        !self.has_both_quorums(&|id| self.reached.servers.contains(&id) && !servers.contains(&id))
    }

    /// The run waits for the reader, so the sentences that an election follows are short, and leave the count to the meter.
    pub(super) fn sentence(&self, verdict: Verdict) -> String {
        let (id, count, goal) = (self.counter.id, &self.reached, self.goal());
        let subject = if self.leads { format!("{id} reaches") } else { "The largest group has".into() };

        match verdict {
            Verdict::Commits if self.leads => format!("{subject} a {goal}, so writes can commit."),
            Verdict::Commits => format!("Writes stop until the {goal}’s next election."),
            Verdict::NotHere => format!("{subject} no {goal}, and can’t commit."),
            Verdict::Nowhere if !self.reach.view.servers.iter().any(works) => {
                "All servers are down, so no write can commit.".into()
            }
            Verdict::Nowhere => format!("{subject} only {count} voters, so no write can commit."),
            Verdict::Open if count.is_enough() => format!("{subject} {count} voters, which is a {goal}."),
            Verdict::Open => format!("{subject} only {count} voters, which is no {goal}."),
        }
    }

    pub(super) fn verdict(&self) -> Verdict {
        if !self.reach.servers.follow_rules() {
            return Verdict::Open;
        }
        if self.reached.is_enough() {
            return if self.is_undisturbed() { Verdict::Commits } else { Verdict::Open };
        }

        // Replies that are still on their way can end a joint membership, and the new voters then decide alone.
        if self.counter.membership.is_joint() {
            Verdict::Open
        } else if self.has_no_way_to_commit() {
            Verdict::Nowhere
        } else if self.leads {
            Verdict::NotHere
        } else {
            Verdict::Open
        }
    }

    /// Whether nothing keeps the counted voters from committing.
    fn is_undisturbed(&self) -> bool {
        let Self { reach, counter, reached, .. } = self;
        let group = Vec::from_iter(reached.servers.iter().filter_map(|id| reach.server(*id)));
        let is_counted = |id| reached.servers.contains(&id);

        // The voters must agree on the members, and enough of them must be able to store an entry.
        let stores = |id| is_counted(id) && reach.server(id).is_some_and(|it| reach.servers.is_usual_disk(it.disk));
        let is_sound = |server: &&ServerView| {
            server.membership == counter.membership && server.clock.drift_ppm == 0 && reach.servers.is_sound(server.id)
        };
        let has_odd_link = reach.view.links.iter().any(|link| is_counted(link.from) && is_counted(link.to));
        if has_odd_link || !group.iter().all(is_sound) || !stores(counter.id) || !self.has_both_quorums(&stores) {
            return false;
        }

        // A voter outside the group hears no heartbeats. If its own messages arrive, its higher terms depose every leader.
        let disturbs = |other: &ServerView| {
            let campaigns = works(other) && other.membership.is_voter(other.id) && !is_counted(other.id);
            campaigns && group.iter().any(|server| !reach.is_blocked(other.id, server.id))
        };
        if reach.view.servers.iter().any(disturbs) {
            return false;
        }

        // A leader that stays needs only its own links. In an election, any voter may be the only one that can win.
        let stays = self.leads && group.iter().all(|server| server.term <= counter.term);
        stays || !reach.view.cuts.iter().any(|cut| is_counted(cut.from) && is_counted(cut.to))
    }

    /// Whether these voters are enough both to elect a leader and to commit. Only changed rules make a difference between the two.
    fn has_both_quorums(&self, counts: &dyn Fn(NodeId) -> bool) -> bool {
        let (share, rules) =
            (Share::of(&self.counter.membership, counts), self.reach.servers.mistakes(self.counter.id));
        share.clone().needing(rules.votes_to_win()).is_enough() && share.needing(rules.copies_to_commit()).is_enough()
    }

    /// Whether no server can commit, either now or after an election.
    fn has_no_way_to_commit(&self) -> bool {
        let Self { reach, counter, .. } = self;
        reach.view.servers.iter().filter(|server| works(server)).all(|server| {
            // A member with another list of members may still learn a list with which it has a majority.
            if counter.membership.has(server.id) && server.membership != counter.membership {
                return false;
            }

            // A candidate may win with votes that are already on their way.
            let may_lead = server.role != Some(Role::Follower) || reach.for_election(server).is_enough();
            !may_lead || !reach.for_commit(server).is_enough()
        })
    }
}
