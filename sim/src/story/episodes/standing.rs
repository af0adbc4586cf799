//! Says whether writes can commit, and why. This one rule words the consequence of every fault and every repair.
//!
//! The *standing* of a cluster is a count: the voters that its leader reaches, or else the largest group that could elect a
//! leader. Usually the count decides whether a write commits. But a server that can send without receiving may depose every
//! leader, and a slow link may be as bad as a cut one. In such cases, the sentence states the count, and names the doubt.

use alloc::format;
use alloc::string::String;

use raftarium_core::{Membership, NodeId, Role, Term};

use super::meter::{Counts, Meter};
use super::reach::{Reach, works};
use crate::model::order::Order;
use crate::model::packet::PacketClass;
use crate::model::reason::{Share, quorum_name};
use crate::world::view::ServerView;

/// The count that decides whether the cluster can commit.
pub(super) struct Standing<'a> {
    reach: Reach<'a>,
    /// The newest leader that is neither paused nor outdated, or else the server that reaches the most voters.
    counter: &'a ServerView,
    leads: bool,
    members: &'a Membership,
    /// The voters that the counter reaches, beside the number that it needs for a commit or for an election.
    reached: Share,
}

/// What the count proves about a new write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum WriteProspect {
    /// It commits, although it may have to wait for an election.
    Commits,
    /// This leader can't commit it, but other servers may.
    NotHere,
    /// No server can commit it.
    Nowhere,
    /// This leader has enough voters, but it can't apply the write without its own disk.
    Unanswered,
    /// There are enough voters, but a fault may stop writes all the same.
    Doubtful(Doubt),
    /// The count doesn't decide.
    Open,
}

/// A fault that can stop writes, although there are enough voters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Doubt {
    Setup,
    Quorums,
    Links,
    Disks,
    Servers,
    Members,
    /// This server hears no leader, but its requests for votes arrive.
    Disturber(NodeId),
}

impl Doubt {
    fn subject(self) -> String {
        match self {
            Self::Setup => "the settings".into(),
            Self::Quorums => "the larger quorum of a commit".into(),
            Self::Links => "faulty links".into(),
            Self::Disks => "faulty disks".into(),
            Self::Servers => "faulty servers".into(),
            Self::Members => "an unfinished change of the members".into(),
            Self::Disturber(server) => format!("{server}’s elections"),
        }
    }
}

impl<'a> Standing<'a> {
    /// `None` for a recording, which doesn't tell the state of the links.
    pub(super) fn of(reach: Reach<'a>) -> Option<Self> {
        if reach.servers.is_recorded {
            return None;
        }

        let working = || reach.view.servers.iter().filter(|server| works(server));
        let leaders = working().filter(|it| it.role == Some(Role::Leader) && !reach.members.is_outdated(it));
        if let Some(counter) = leaders.max_by_key(|it| it.term) {
            let (members, reached) = (&counter.membership, reach.for_commit(counter));
            return Some(Self { reach, counter, leads: true, members, reached });
        }

        let voters = working().filter(|it| reach.members.of(it).is_voter(it.id) && reach.stores(it.id));
        let groups = voters.map(|it| (it, reach.for_election(it)));
        if let Some((counter, reached)) = groups.max_by_key(|(_, group)| (group.is_enough(), group.servers.len())) {
            return Some(Self { reach, counter, leads: false, members: reach.members.of(counter), reached });
        }

        // No voter can take part in an election, so the count of any server is zero.
        let (counter, members) = (working().next().or(reach.view.servers.first())?, reach.members.in_effect()?);
        let reached = Share::of(members, |_| false).needing(reach.servers.mistakes(counter.id).votes_to_win());
        Some(Self { reach, counter, leads: false, members, reached })
    }

    pub(super) fn meter(&self) -> Meter {
        let ServerView { id, term, .. } = *self.counter;
        let (rules, mut counted) = (self.reach.servers.mistakes(id), self.reached.servers.clone());

        if !self.leads {
            return Meter::new(Counts::Group, id, Term(0), self.members, &counted, rules.votes_to_win());
        }
        counted.order_by_key(|other| *other != id);
        Meter::new(Counts::Reach, id, term, self.members, &counted, rules.copies_to_commit())
    }

    pub(super) fn is_enough(&self) -> bool {
        self.reached.is_enough()
    }

    /// Returns `majority`, or `quorum` under a changed rule.
    pub(super) const fn goal(&self) -> &'static str {
        quorum_name(&self.reached)
    }

    /// Whether the count would be too small without these servers.
    pub(super) fn depends_on(&self, servers: &[NodeId]) -> bool {
        !self.has_both_quorums(&|id| self.is_counted(id) && !servers.contains(&id))
    }

    /// The run waits for the reader, so the sentences that an election follows are short, and leave the count to the meter.
    pub(super) fn sentence(&self, verdict: WriteProspect) -> String {
        let (id, count, goal) = (self.counter.id, &self.reached, self.goal());
        let subject = if self.leads { format!("{id} reaches") } else { "The largest group has".into() };
        let restriction = self.reach.restriction(self.counter);

        match verdict {
            WriteProspect::Commits if self.has_lasting_leader() => format!("{subject} a {goal}, so writes can commit."),
            WriteProspect::Commits if self.leads => "A higher term forces an election. Then writes can commit.".into(),
            WriteProspect::Commits => format!("Writes stop until the {goal}’s next election."),
            WriteProspect::NotHere => format!("{subject} no {goal}{restriction}, and can’t commit."),
            WriteProspect::Nowhere if !self.reach.view.servers.iter().any(works) => {
                "All servers are down, so no write can commit.".into()
            }
            WriteProspect::Nowhere => format!("{subject} only {count} voters{restriction}, so no write can commit."),
            WriteProspect::Unanswered => format!("{id} can’t write to its disk, so it answers no write."),
            WriteProspect::Doubtful(doubt) => {
                format!("{subject} {count} voters, but {} may stop writes.", doubt.subject())
            }
            WriteProspect::Open if count.is_enough() => format!("{subject} {count} voters, which is a {goal}."),
            WriteProspect::Open => format!("{subject} only {count} voters{restriction}, which is no {goal}."),
        }
    }

    /// Returns the sentence if it is bad news for the whole cluster. An old leader that is cut off is no such news.
    pub(super) fn warning(&self) -> Option<String> {
        let verdict = self.verdict();
        let is_bad = match verdict {
            WriteProspect::Commits | WriteProspect::NotHere => false,
            WriteProspect::Nowhere | WriteProspect::Unanswered | WriteProspect::Doubtful(_) => true,
            WriteProspect::Open => !self.leads && !self.is_enough(),
        };
        is_bad.then(|| self.sentence(verdict))
    }

    pub(super) fn verdict(&self) -> WriteProspect {
        if !self.reach.servers.follow_rules() {
            return WriteProspect::Open;
        }
        if self.is_enough() {
            return self.verdict_with_enough_voters();
        }

        if self.may_leave_joint_membership() {
            WriteProspect::Open
        } else if self.has_no_way_to_commit() {
            WriteProspect::Nowhere
        } else if self.leads {
            WriteProspect::NotHere
        } else {
            WriteProspect::Open
        }
    }

    fn verdict_with_enough_voters(&self) -> WriteProspect {
        if !self.reach.stores(self.counter.id) {
            return WriteProspect::Unanswered;
        }
        if !self.has_both_quorums(&|id| self.is_counted(id)) {
            // A leader can go on committing as long as it stays. A group without one would win its election in vain.
            let doubt = if self.leads { self.disturber() } else { Some(Doubt::Quorums) };
            return doubt.map_or(WriteProspect::Open, WriteProspect::Doubtful);
        }
        if let Some(doubt) = self.doubt() {
            return WriteProspect::Doubtful(doubt);
        }

        // The majority doesn't need its faulty servers, but nothing is certain after a wiped disk or a forged message.
        if self.group().all(|it| self.reach.servers.is_sound(it.id)) {
            WriteProspect::Commits
        } else {
            WriteProspect::Open
        }
    }

    fn is_counted(&self, id: NodeId) -> bool {
        self.reached.servers.contains(&id)
    }

    fn group(&self) -> impl Iterator<Item = &'a ServerView> {
        self.reached.servers.iter().filter_map(|id| self.reach.server(*id))
    }

    /// Whether there is a leader, and none of its voters is about to depose it.
    fn has_lasting_leader(&self) -> bool {
        self.leads && self.group().all(|server| server.term <= self.counter.term)
    }

    /// Returns a fault that may keep the counted voters from committing.
    fn doubt(&self) -> Option<Doubt> {
        let Self { reach, counter, .. } = *self;
        let is_lasting = self.has_lasting_leader();

        // A leader that stays needs only its own links. In an election, any voter may be the only one that can win.
        let is_needed = |from, to| match is_lasting {
            true => from == counter.id && self.is_counted(to) || to == counter.id && self.is_counted(from),
            false => self.is_counted(from) && self.is_counted(to),
        };
        let mut faulty_links = reach.view.links.iter().filter(|link| !reach.servers.is_sound_link(link));
        let mut cuts = reach.view.cuts.iter();
        let has_usual_disk = |id| reach.server(id).is_some_and(|it| reach.servers.is_usual_disk(it.disk));

        if !reach.servers.have_sound_setup() {
            Some(Doubt::Setup)
        } else if faulty_links.any(|it| is_needed(it.from, it.to)) || cuts.any(|it| is_needed(it.from, it.to)) {
            Some(Doubt::Links)
        } else if !has_usual_disk(counter.id) || !self.has_both_quorums(&|id| self.is_counted(id) && has_usual_disk(id))
        {
            Some(Doubt::Disks)
        } else if self.group().any(|it| it.clock.drift_ppm != 0)
            || !self.has_both_quorums(&|id| self.is_counted(id) && reach.servers.is_sound(id))
        {
            Some(Doubt::Servers)
        } else if !is_lasting && self.group().any(|it| reach.members.of(it) != self.members) {
            Some(Doubt::Members)
        } else {
            self.disturber()
        }
    }

    fn disturber(&self) -> Option<Doubt> {
        self.reach.view.servers.iter().find(|other| self.is_disturbed_by(other)).map(|other| Doubt::Disturber(other.id))
    }

    /// Whether a server outside the group hears no heartbeats, while its own messages arrive. Its higher terms then depose every
    /// leader.
    fn is_disturbed_by(&self, other: &ServerView) -> bool {
        let Self { reach, counter, .. } = *self;
        let is_outside = other.id != counter.id && !self.is_counted(other.id);
        let campaigns = works(other) && other.membership.is_voter(other.id) && reach.stores(other.id);
        if !is_outside || !campaigns || reach.servers.knows_removal(other.id) {
            return false;
        }

        // A member that hears from a removed server tells it about the removal, which ends its elections.
        let mut listeners = self.group().filter(|it| !reach.links.is_blocked(other.id, it.id));
        if !self.members.has(other.id) && (self.leads || reach.members.is_outdated(other)) {
            return listeners.any(|it| !reach.links.carries(it.id, other.id, PacketClass::Removed));
        }

        let hears_leader = reach.links.carries(counter.id, other.id, PacketClass::Heartbeat)
            && reach.links.carries(counter.id, other.id, PacketClass::Append);
        let follows = self.has_lasting_leader() && other.term <= counter.term && hears_leader;
        !follows && listeners.next().is_some()
    }

    /// Whether earlier replies can still commit the leader's joint membership, after which the new voters decide alone.
    fn may_leave_joint_membership(&self) -> bool {
        let Self { reach, counter, reached, .. } = self;
        if !self.leads || !self.members.is_joint() || reached.voters.counted < reached.voters.needed {
            return false;
        }

        let may_have_confirmed = |id| {
            let has_confirmed = counter.followers.iter().any(|it| it.id == id && it.matched > counter.commit);
            let mut packets = reach.view.packets.iter().filter(|it| it.lost.is_none() && it.held.is_none());
            let is_gone = !reach.reaches(counter.id, id);
            has_confirmed
                || is_gone && packets.any(|it| (it.from.server(), it.to.server()) == (Some(id), Some(counter.id)))
        };
        let copies = Share::of(self.members, |id| self.is_counted(id) || may_have_confirmed(id));
        copies.needing(reach.servers.mistakes(counter.id).copies_to_commit()).is_enough()
    }

    /// Whether these voters are enough both to elect a leader and to commit. Only changed rules make a difference between the two.
    fn has_both_quorums(&self, counts: &dyn Fn(NodeId) -> bool) -> bool {
        let (share, rules) = (Share::of(self.members, counts), self.reach.servers.mistakes(self.counter.id));
        share.clone().needing(rules.votes_to_win()).is_enough() && share.needing(rules.copies_to_commit()).is_enough()
    }

    /// Whether no server can commit, either now or after an election.
    fn has_no_way_to_commit(&self) -> bool {
        let Self { reach, members, .. } = *self;
        let has_left = |server: &ServerView| reach.members.is_outdated(server) && !members.has(server.id);
        reach.view.servers.iter().filter(|server| works(server) && !has_left(server)).all(|server| {
            // A member with another list of members may still learn a list with which it has a majority.
            if members.has(server.id) && reach.members.of(server) != members {
                return false;
            }

            // A candidate may win with votes that are already on their way.
            let may_lead = server.role != Some(Role::Follower) || reach.for_election(server).is_enough();
            !may_lead || !reach.for_commit(server).is_enough()
        })
    }
}
