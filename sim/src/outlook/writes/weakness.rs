//! The lasting faults of a world, each with its repair. They are facts about the present, and predict nothing.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::quorum::VoteResult;
use raftarium_core::{Node, NodeId, Role};
use raftarium_ops::ClusterStatus;

use super::signs::{self, Gravity, is_slow};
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

impl Weakness {
    /// Whether the fault can keep a server from getting the log, also after a restart.
    #[must_use]
    pub fn blocks(&self) -> bool {
        self.gravity == Gravity::Blocks
    }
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
    for fault in signs::of_servers() {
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
    for fault in signs::of_links() {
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
    let (mut status, links, signs) = (world.status(), world.unusual_links(), signs::of_servers());
    for (known, server) in status.servers.iter_mut().zip(world.servers()) {
        let blocks = |link: &LinkView| {
            let drops = |class| link.clogged || link.filtered.contains(&class);
            (Some(link.from), link.to) == (status.leader, server.id) && drops(PacketClass::Append)
                || (link.from, Some(link.to)) == (server.id, status.leader) && drops(PacketClass::AppendReply)
        };
        let is_broken = signs.iter().any(|fault| fault.gravity == Gravity::Blocks && (fault.has)(world, server));
        known.reachable &= !is_broken && !links.iter().any(blocks);
    }
    status
}
