//! The lasting faults of a world, each with its repair. They are facts about the present, and predict nothing.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::quorum::VoteResult;
use raftarium_core::{Node, NodeId, Role};
use raftarium_ops::ClusterStatus;

use super::copy::PROMPT;
use crate::model::link::LinkSettings;
use crate::model::order::Order;
use crate::model::packet::PacketClass;
use crate::model::text::{count, list};
use crate::world::World;
use crate::world::server::Server;
use crate::world::view::{CutView, LinkView};

/// A lasting fault.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Weakness {
    /// The servers that have the fault. A fault of links names the servers that have most of them.
    pub servers: Vec<NodeId>,
    /// The fault, as a part of a sentence: `S3 has lost its log`.
    pub words: String,
    /// The repair, in whole sentences.
    pub repair: &'static str,
    gravity: Gravity,
}

/// The gravest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Gravity {
    /// A server can't store entries, or a link can't carry them. A restart doesn't help.
    Blocks,
    /// A server doesn't run.
    Absent,
    /// A server is late to start an election.
    Delays,
    /// Writes or elections may take longer.
    Hampers,
}

impl Weakness {
    /// Whether the fault can keep a server from getting the log, also after a restart.
    #[must_use]
    pub fn blocks(&self) -> bool {
        self.gravity == Gravity::Blocks
    }
}

/// A fault of servers. Its words follow the name of one server, or of several.
struct OfServers {
    gravity: Gravity,
    one: &'static str,
    many: &'static str,
    repair: &'static str,
    has: fn(&World, &Server) -> bool,
}

const OF_SERVERS: [OfServers; 13] = [
    OfServers {
        gravity: Gravity::Blocks,
        one: "has lost its log",
        many: "have lost their logs",
        repair: "Replace a wiped server by a new one. Another leader would send it the log again, but it may have \
                 forgotten its votes.",
        has: has_lost_log,
    },
    OfServers {
        gravity: Gravity::Blocks,
        one: "has a damaged disk",
        many: "have damaged disks",
        repair: "Replace a damaged server by a new one.",
        has: |_, server| server.corruption.is_some() && server.node().is_none(),
    },
    OfServers {
        gravity: Gravity::Blocks,
        one: "has a full disk",
        many: "have full disks",
        repair: "Free some space on the disk. Restart the server if it has stopped.",
        has: |_, server| server.disk.settings().full,
    },
    OfServers {
        gravity: Gravity::Blocks,
        one: "has a stalled disk",
        many: "have stalled disks",
        repair: "Let the disk write again.",
        has: |_, server| server.disk.settings().stalled,
    },
    OfServers {
        gravity: Gravity::Absent,
        one: "has crashed",
        many: "have crashed",
        repair: "A restart brings a server back.",
        has: |_, server| server.node().is_none(),
    },
    OfServers {
        gravity: Gravity::Absent,
        one: "is paused",
        many: "are paused",
        repair: "A paused server counts again when it resumes.",
        has: |_, server| server.paused,
    },
    OfServers {
        gravity: Gravity::Hampers,
        one: "is about to lose power",
        many: "are about to lose power",
        repair: "A restart brings a server back.",
        has: |_, server| server.fuse.is_some(),
    },
    OfServers {
        gravity: Gravity::Delays,
        one: "has a long election timer",
        many: "have long election timers",
        repair: "Shorten the election timeouts, or start an election by hand.",
        has: |_, server| server.config.settings().election_timeout_max > PROMPT / 4,
    },
    OfServers {
        gravity: Gravity::Hampers,
        one: "has a slow disk",
        many: "have slow disks",
        repair: "Make the disk faster, or the election timeouts longer.",
        has: |_, server| is_slow(server.disk.settings().write_max + server.disk.settings().sync_max, server),
    },
    OfServers {
        gravity: Gravity::Hampers,
        one: "has a disk that lies",
        many: "have disks that lie",
        repair: "Make the disk honest before a power failure loses its data.",
        has: |_, server| server.disk.settings().lies,
    },
    OfServers {
        gravity: Gravity::Hampers,
        one: "has a wrong clock",
        many: "have wrong clocks",
        repair: "Correct the clock.",
        has: |world, server| server.clock.drift_ppm() != 0 || server.clock.read(world.now()) < world.now(),
    },
    OfServers {
        gravity: Gravity::Hampers,
        one: "breaks a rule",
        many: "break rules",
        repair: "Turn the mistakes off.",
        has: |_, server| !server.config.settings().mistakes.is_empty(),
    },
    OfServers {
        gravity: Gravity::Hampers,
        one: "has hardly any randomness in its timer",
        many: "have hardly any randomness in their timers",
        repair: "Widen the range of the election timeouts, so that votes don't split.",
        has: |world, server| {
            let settings = server.config.settings();
            settings.election_timeout_max - settings.election_timeout_min < world.setup().link.latency_max
        },
    },
];

/// A fault of links other than a cut. Its words follow the name of one link, or their number.
struct OfLinks {
    gravity: Gravity,
    one: &'static str,
    many: &'static str,
    repair: &'static str,
    has: fn(&LinkView, &Server) -> bool,
}

const OF_LINKS: [OfLinks; 4] = [
    OfLinks {
        gravity: Gravity::Blocks,
        one: "holds all messages",
        many: "hold all messages",
        repair: "Let the messages move again.",
        has: |link, _| link.clogged,
    },
    OfLinks {
        gravity: Gravity::Blocks,
        one: "blocks some kinds of messages",
        many: "block some kinds of messages",
        repair: "Let all kinds of messages through.",
        has: |link, _| link.filtered.iter().any(|class| NEEDED.contains(class)),
    },
    OfLinks {
        gravity: Gravity::Hampers,
        one: "loses messages",
        many: "lose messages",
        repair: "Lower the loss in the settings of the links.",
        has: |link, _| link.settings.loss_ppm > 0,
    },
    OfLinks {
        gravity: Gravity::Hampers,
        one: "is slow",
        many: "are slow",
        repair: "Make the links faster, or the election timeouts longer.",
        has: |link, receiver| {
            let delay = if link.delayed.is_empty() { Duration::ZERO } else { link.delay };
            link.settings.bytes_per_second.is_some() || is_slow(link.settings.latency_max + delay, receiver)
        },
    },
];

/// The messages that writes and elections need.
const NEEDED: [PacketClass; 9] = [
    PacketClass::Append,
    PacketClass::AppendReply,
    PacketClass::Heartbeat,
    PacketClass::VoteRequest,
    PacketClass::VoteReply,
    PacketClass::PreVoteRequest,
    PacketClass::PreVoteReply,
    PacketClass::Snapshot,
    PacketClass::SnapshotReply,
];

/// Whether a delay endangers an election, which needs two writes and two messages.
fn is_slow(delay: Duration, server: &Server) -> bool {
    delay * 4 > server.config.settings().election_timeout_min
}

/// Whether the server lacks entries that it has acknowledged to the leader. That leader never sends them again.
fn has_lost_log(world: &World, server: &Server) -> bool {
    let Some(leader) = world.leader().and_then(|id| world.node(id)) else { return false };
    let Some(known) = leader.followers().iter().find(|follower| follower.id() == server.id) else { return false };

    let durable = server.disk.durable();
    let last = durable.entries.last().map_or(durable.base, |entry| entry.id);
    let last = server.node().map_or(last, |node| node.log().last());
    known.has_lost_data() || last.index < known.matched() && last.term <= leader.hard_state().term
}

/// Returns the servers that vote in the membership of the cluster, or in that of any leader.
pub(super) fn voters(world: &World) -> Vec<NodeId> {
    let membership = world.status().membership;
    let leaders = Vec::from_iter(world.servers().iter().filter_map(Server::node).filter(|node| node.is_leader()));
    let votes = |id: &NodeId| membership.is_voter(*id) || leaders.iter().any(|node| node.membership().is_voter(*id));
    world.servers().iter().map(|server| server.id).filter(votes).collect()
}

/// Returns the lasting faults of the voters and of the links between them, the gravest first.
#[must_use]
pub fn weaknesses(world: &World) -> Vec<Weakness> {
    remaining_after(world, &[])
}

/// Whether the only faults are servers that don't run. Raft then needs just a majority.
#[must_use]
pub fn is_plain(world: &World) -> bool {
    weaknesses(world).iter().all(|weakness| weakness.gravity == Gravity::Absent)
}

/// Returns the weaknesses that can explain a failure after the loss of these servers.
pub(super) fn causes(world: &World, lost: &[NodeId]) -> Vec<Weakness> {
    let mut left = voters(world);
    left.retain(|id| !lost.contains(id));
    let mut found = remaining_after(world, lost);

    let runs = |server: &Server| left.contains(&server.id) && server.node().is_some() && !server.paused;
    let answers = |id| Some(world.servers().iter().any(|server| server.id == id && runs(server)));
    if world.status().membership.vote_result(answers) == VoteResult::Won {
        // Enough servers run, so the others are not the main cause. If a majority could elect a leader, its timers are.
        let status = status(world);
        let needs_election = status.leader.is_none_or(|leader| lost.contains(&leader));
        let waits_for_timer = needs_election && status.works_without(|server| lost.contains(&server.id));
        found.order_by_key(|it| (!waits_for_timer || it.gravity != Gravity::Delays, it.gravity == Gravity::Absent));
    } else {
        let is_absent = |id: &NodeId| !lost.contains(id) && answers(*id) == Some(false);
        found.retain(|weakness| weakness.gravity <= Gravity::Absent && weakness.servers.iter().any(is_absent));
    }
    found
}

/// Returns the faults that still matter without the `lost` servers. The loss is only imagined, so the words describe
/// each fault as it is now, with all its servers and links.
fn remaining_after(world: &World, lost: &[NodeId]) -> Vec<Weakness> {
    let voters = voters(world);
    let servers = Vec::from_iter(world.servers().iter().filter(|server| voters.contains(&server.id)));
    let mut found: Vec<Weakness> = Vec::new();
    for fault in &OF_SERVERS {
        // A server that is down for a graver reason is named once.
        let is_named = |id| fault.gravity == Gravity::Absent && found.iter().any(|known| known.servers.contains(&id));
        let weak = servers.iter().filter(|server| (fault.has)(world, server) && !is_named(server.id));
        let weak = Vec::from_iter(weak.map(|server| server.id));
        if weak.iter().any(|id| !lost.contains(id)) {
            let words = format!("{} {}", names(&weak), if weak.len() == 1 { fault.one } else { fault.many });
            found.push(Weakness { servers: weak, words, repair: fault.repair, gravity: fault.gravity });
        }
    }

    let running = Vec::from_iter(servers.into_iter().filter(|server| server.node().is_some()));
    found.extend(of_links(world, &running, lost));
    found.extend(of_members(world));
    found.order_by_key(|weakness| weakness.gravity);
    found
}

/// Returns `S1 and S2`, or `12 servers`.
fn names(servers: &[NodeId]) -> String {
    if servers.len() <= 3 { list(servers) } else { count(servers.len() as u64, "server", "servers") }
}

fn of_links(world: &World, running: &[&Server], lost: &[NodeId]) -> Vec<Weakness> {
    let remains = |link: &CutView| !lost.contains(&link.from) && !lost.contains(&link.to);
    let mut found = Vec::new();

    let all_cuts = world.cuts();
    let cuts = between(running, &all_cuts);
    if cuts.iter().any(remains) {
        let (servers, repair) = (most_affected(&cuts), "Heal the network.");
        let is_cut_off = cuts.len() == 2 * servers.len() * (running.len() - servers.len()) && cuts.len() > 2;
        let words = match servers[..] {
            [only] if is_cut_off => format!("{only} is cut off"),
            _ => link_words(&all_cuts, "is cut", "are cut"),
        };
        found.push(Weakness { servers, words, repair, gravity: Gravity::Blocks });
    }

    let links = suspect_links(world);
    for fault in &OF_LINKS {
        let has = |link: &&LinkView| world.servers().iter().any(|to| to.id == link.to && (fault.has)(link, to));
        let all_weak = Vec::from_iter(links.iter().filter(has).map(|link| CutView { from: link.from, to: link.to }));
        let weak = between(running, &all_weak);
        if weak.iter().any(remains) {
            let (servers, words) = (most_affected(&weak), link_words(&all_weak, fault.one, fault.many));
            found.push(Weakness { servers, words, repair: fault.repair, gravity: fault.gravity });
        }
    }
    found
}

/// Returns the links that have both ends among `servers`.
fn between(servers: &[&Server], links: &[CutView]) -> Vec<CutView> {
    let has = |id: NodeId| servers.iter().any(|server| server.id == id);
    links.iter().copied().filter(|link| has(link.from) && has(link.to)).collect()
}

/// Returns the links that may be faulty. Those with the settings of the setup are many, and seldom among them.
fn suspect_links(world: &World) -> Vec<LinkView> {
    let usual = world.setup().link;
    let is_slow = world.servers().iter().any(|server| is_slow(usual.latency_max, server));
    if !is_slow && usual.loss_ppm == 0 && usual.bytes_per_second.is_none() {
        return world.unusual_links();
    }

    let impossible = LinkSettings { latency_min: Duration::ZERO, ..usual };
    world.environment.network.unusual(impossible).collect()
}

/// Returns the servers with the largest number of these links.
fn most_affected(links: &[CutView]) -> Vec<NodeId> {
    let mut ends = Vec::from_iter(links.iter().flat_map(|link| [link.from, link.to]));
    ends.sort_unstable();
    let most = ends.chunk_by(NodeId::eq).map(<[NodeId]>::len).max();
    ends.chunk_by(NodeId::eq).filter(|same| Some(same.len()) == most).map(|same| same[0]).collect()
}

/// Returns `the link from S1 to S2 is cut`, or `3 links are cut`. The directions are sorted.
fn link_words(directions: &[CutView], one: &str, many: &str) -> String {
    let is_first =
        |it: &&CutView| it.from < it.to || directions.binary_search(&CutView { from: it.to, to: it.from }).is_err();
    match (directions, directions.iter().filter(is_first).count()) {
        ([CutView { from, to }], _) => format!("the link from {from} to {to} {one}"),
        ([CutView { from, to }, _], 1) => format!("the link between {from} and {to} {one}"),
        (_, links) => format!("{links} links {many}"),
    }
}

/// Returns a disagreement about the voters.
fn of_members(world: &World) -> Option<Weakness> {
    let status = world.status();
    let is_outsider = |node: &&Node| {
        let may_campaign = node.membership().is_voter(node.id()) && node.removed_at().is_none();
        !status.membership.is_voter(node.id()) && (may_campaign || node.role() == Role::Leader)
    };
    let outsiders = world.servers().iter().filter_map(Server::node).filter(is_outsider);
    let servers = Vec::from_iter(outsiders.map(Node::id));

    let (words, repair) = if status.membership.is_joint() {
        ("the membership is joint, and needs two majorities".into(), "Leave the joint membership.")
    } else if status.changes {
        ("the membership is changing".into(), "Wait until the change is committed.")
    } else if !servers.is_empty() {
        (format!("{} can still start elections without a vote", names(&servers)), "Stop each removed server.")
    } else {
        return None;
    };
    Some(Weakness { servers, words, repair, gravity: Gravity::Hampers })
}

/// Returns the status of the cluster for a plan. A server that can't get or store the leader's entries counts as
/// unreachable.
#[must_use]
pub fn status(world: &World) -> ClusterStatus {
    let (mut status, links) = (world.status(), world.unusual_links());
    for (known, server) in status.servers.iter_mut().zip(world.servers()) {
        let blocks = |link: &LinkView| {
            let drops = |class| link.clogged || link.filtered.contains(&class);
            (Some(link.from), link.to) == (status.leader, server.id) && drops(PacketClass::Append)
                || (link.from, Some(link.to)) == (server.id, status.leader) && drops(PacketClass::AppendReply)
        };
        let is_broken = OF_SERVERS.iter().any(|fault| fault.gravity == Gravity::Blocks && (fault.has)(world, server));
        known.reachable &= !is_broken && !links.iter().any(blocks);
    }
    status
}
