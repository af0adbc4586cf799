//! Checks what the stage says about a new write, by sending writes in a copy of the run.

use std::collections::BTreeSet;
use std::time::Duration;

use raftarium_sim::core::{NodeId, Role};
use raftarium_sim::story::{Counts, Meter};
use raftarium_sim::{ClientId, Command, Op, Retries, ServerView, Timeline, View};

use crate::state::State;

/// The key of the writes in the copy. No visitor uses it.
const KEY: &str = "probe";
/// The time between two attempts, which is enough for a write with a retransmission.
const ATTEMPT: Duration = Duration::from_millis(150);
/// A write that can commit may first need several elections.
const ATTEMPTS_TO_COMMIT: usize = 100;
const ATTEMPTS_TO_FAIL: usize = 20;

/// What a sentence says about a new write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Claim {
    Commits,
    NotBy(NodeId),
    Nowhere,
}

impl Claim {
    /// Reads the claim as the visitor does, from the words.
    pub(super) fn of(text: &str) -> Option<Self> {
        if ["writes can commit", "Writes can commit", "Writes stop until", " is back."]
            .iter()
            .any(|words| text.contains(words))
        {
            return Some(Self::Commits);
        }
        if text.contains("no write can commit") || text.contains(" is left.") {
            return Some(Self::Nowhere);
        }

        let (before, _) = text.split_once(" reaches no ").filter(|_| text.ends_with("and can’t commit."))?;
        let (_, number) = before.rsplit_once('S')?;
        Some(Self::NotBy(NodeId(number.parse().expect("the number of a server"))))
    }

    /// Whether the claim comes true in a copy of the displayed moment, in which nothing else happens.
    pub(super) fn holds(self, state: &State) -> bool {
        // Random faults schedule their repairs in advance.
        let (mut run, now) = (state.run.shared(None).run, state.playback.now);
        run.commands.retain(|timed| timed.at <= now);
        let mut copy = Timeline::replay(run).expect("the page has played this run");
        copy.seek(now);

        match self {
            Self::Commits => (0..ATTEMPTS_TO_COMMIT).any(|_| !attempt(&mut copy).is_empty()),
            Self::Nowhere => (0..ATTEMPTS_TO_FAIL).all(|_| attempt(&mut copy).is_empty()),
            Self::NotBy(leader) => (0..ATTEMPTS_TO_FAIL).all(|_| !attempt(&mut copy).contains(&leader)),
        }
    }
}

/// Sends a write to each leader, and lets time pass. Returns the leaders that have committed such a write.
fn attempt(copy: &mut Timeline) -> BTreeSet<NodeId> {
    let leaders = |copy: &Timeline| Vec::from_iter(copy.view().servers.into_iter().filter(is_leader));
    for (number, leader) in (1..=copy.setup().clients).zip(leaders(copy)) {
        let (client, op) = (ClientId(number), Op::Put { key: KEY.into(), value: "1".into() });
        let commands = [
            Command::GiveUp { client },
            Command::SetRetries { client, retries: Retries::Never },
            Command::Request { client, server: Some(leader.id), op },
        ];
        // A client that doesn't wait refuses to give up.
        commands.into_iter().for_each(|command| _ = copy.dispatch(command));
    }
    copy.advance(ATTEMPT);

    let has_committed = |leader: &ServerView| {
        let mut own = leader.log.iter().filter(|entry| entry.id.term == leader.term && entry.id.index <= leader.commit);
        own.any(|entry| entry.op.as_ref().is_some_and(|op| op.key() == KEY))
    };
    leaders(copy).into_iter().filter(has_committed).map(|leader| leader.id).collect()
}

fn is_leader(server: &ServerView) -> bool {
    server.role == Some(Role::Leader)
}

/// Compares a meter that counts neither votes nor copies with the servers and their links.
pub(super) fn check_reach(meter: &Meter, view: &View) {
    let works = |server: &&ServerView| server.role.is_some() && !server.paused;
    let is_open = |from, to| {
        let is_cut = view.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
        !is_cut && !view.links.iter().any(|link| (link.from, link.to) == (from, to) && link.clogged)
    };
    let reached_by = |server: &ServerView| {
        let others = view.servers.iter().filter(works).map(|other| other.id);
        let connected = others.filter(|other| is_open(server.id, *other) && is_open(*other, server.id));
        BTreeSet::from_iter(connected.filter(|other| server.membership.is_voter(*other)))
    };
    let counted = BTreeSet::from_iter(meter.groups.iter().flat_map(|group| group.counted.iter().copied()));

    let leader = view.servers.iter().filter(works).filter(|it| is_leader(it)).max_by_key(|it| it.term);
    if let Some(leader) = leader {
        assert_eq!((meter.counts, meter.by, counted), (Counts::Reach, leader.id, reached_by(leader)), "{meter:?}");
        return;
    }

    // With several lists of members, a smaller group can be the one that has a majority.
    let voters = view.servers.iter().filter(works).filter(|it| it.membership.is_voter(it.id));
    let groups = Vec::from_iter(voters.map(reached_by));
    let is_largest = groups.iter().all(|group| group.len() <= counted.len()) || meter.is_enough();
    assert!(meter.counts == Counts::Group && is_largest, "{meter:?}");
    assert!(groups.contains(&counted) || groups.is_empty() && counted.is_empty(), "{meter:?}");
}
