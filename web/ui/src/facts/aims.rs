//! Actions that choose their servers by role, such as "Crash the leader".
//!
//! The two clusters of a comparison can have different leaders and different faults. Such an action is therefore an
//! [`Aim`], from which each cluster gets its own commands.

use std::time::Duration;

use raftarium_sim::core::quorum::VoteResult;
use raftarium_sim::core::{NodeId, Role};
use raftarium_sim::ops::ClusterStatus;
use raftarium_sim::outlook::split_vote;
pub(crate) use raftarium_sim::share::aims::{Aim, Aimed};
use raftarium_sim::{Command, Order, ServerView, View, World};

use crate::facts::heal;
use crate::facts::names::leader;
use crate::widgets::sentence;

const NO_LEADER: &str = "There is no leader now. Wait for an election.";
pub(crate) const NO_FOLLOWER: &str = "There is no follower now.";
pub(crate) const NO_SPLIT: &str = "A split needs at least two voters.";
pub(crate) const NO_SELLERS: &str = "This task needs a running voter on each side of the partition.";

/// The commands of an action in one cluster.
pub(crate) struct Resolved {
    /// The time that must pass before the first command.
    pub(crate) wait: Duration,
    pub(crate) commands: Vec<Command>,
}

/// Returns the commands of an action in this cluster. [`Aim::Leader`], [`Aim::Followers`] and [`Aim::Sellers`] change the
/// servers in `pattern`, which has the action's commands for any cluster. The other aims need no pattern.
///
/// # Errors
///
/// A sentence, if the cluster has no server for the action.
pub(crate) fn resolve(aim: Aim, pattern: &[Command], view: &View, world: &World) -> Result<Resolved, String> {
    let leader = leader(view).map(|leader| leader.id);
    let commands = match aim {
        Aim::Leader => to_leader(pattern, leader, view)?,
        Aim::Followers => to_followers(pattern, view)?,
        Aim::Sellers => to_sellers(pattern, view)?,
        Aim::CrashLeader => vec![Command::Crash { server: leader.ok_or(NO_LEADER)? }],
        Aim::IsolateLeader => vec![Command::Isolate { server: leader.ok_or(NO_LEADER)? }],
        Aim::Split => vec![split(view).ok_or(NO_SPLIT)?],
        Aim::SplitVote => {
            let found = split_vote::find(&[world]).map_err(|why| sentence(&why.to_string()))?;
            return Ok(Resolved { wait: found.wait, commands: found.commands });
        }
        Aim::Heal => at_least_one(heal::commands(world, view), "There are no faults to heal.")?,
        Aim::Snapshots => {
            let commands = view.servers.iter().map(|server| Command::Compact { server: server.id });
            let possible = commands.filter(|command| world.check(command).is_ok()).collect();
            at_least_one(possible, "No server has applied entries that a snapshot could replace. Press Write first.")?
        }
    };
    Ok(Resolved { wait: Duration::ZERO, commands })
}

fn at_least_one(commands: Vec<Command>, why_none: &'static str) -> Result<Vec<Command>, &'static str> {
    if commands.is_empty() { Err(why_none) } else { Ok(commands) }
}

fn to_leader(pattern: &[Command], leader: Option<NodeId>, view: &View) -> Result<Vec<Command>, &'static str> {
    let mut commands = pattern.to_vec();
    for command in &mut commands {
        match command {
            // Without a leader, the client chooses a server itself.
            Command::Request { server, .. } | Command::Requests { server, .. } => *server = leader,
            Command::ChangeMembership { server, .. } | Command::Transfer { server, .. } => {
                *server = leader.ok_or("There is no leader now, and only a leader can do this.")?;
            }
            Command::Attack { from, to, .. } => {
                *from = leader.ok_or(NO_LEADER)?;
                let followers = followers(&view.status());
                if !followers.contains(to) {
                    *to = *followers.first().ok_or(NO_FOLLOWER)?;
                }
            }
            _ => {}
        }
    }
    Ok(commands)
}

/// Crashes as many followers as `pattern` does, and the same ones as far as they run and don't lead here.
fn to_followers(pattern: &[Command], view: &View) -> Result<Vec<Command>, &'static str> {
    let followers = view.servers.iter().filter(|server| server.role.is_some_and(|role| role != Role::Leader));
    let mut crashes = Vec::from_iter(followers.map(|server| Command::Crash { server: server.id }));

    crashes.order_by_key(|crash| pattern.iter().position(|named| named == crash).unwrap_or(pattern.len()));
    crashes.truncate(pattern.len());
    if crashes.is_empty() && !pattern.is_empty() { Err(NO_FOLLOWER) } else { Ok(crashes) }
}

/// Moves the sales of `pattern` to the sellers of this cluster. The requests of a seller follow its other sales.
fn to_sellers(pattern: &[Command], view: &View) -> Result<Vec<Command>, &'static str> {
    let [cut_off, reachable] = sellers(view).ok_or(NO_SELLERS)?;
    let mut seller = cut_off.id;

    let mut commands = pattern.to_vec();
    for command in &mut commands {
        match command {
            Command::ChangeLocally { server, .. } => *server = seller,
            Command::Requests { server, .. } => *server = Some(std::mem::replace(&mut seller, reachable.id)),
            _ => {}
        }
    }
    Ok(commands)
}

/// Cuts off the leader, with as many voters as the majority can spare. Crashed and paused voters go with it first, so the
/// other side can elect a leader whenever enough servers run. `None` with fewer than two voters.
pub(crate) fn split(view: &View) -> Option<Command> {
    let leader = leader(view);
    let membership = leader.map_or_else(|| view.status().membership, |leader| leader.membership.clone());
    let leader = leader.map(|leader| leader.id);
    let mut voters = membership.all();
    voters.retain(|id| membership.is_voter(*id));
    if voters.len() < 2 {
        return None;
    }

    // The running voters follow the leader around the ring, so that each side is one region of the picture.
    let runs =
        |id: NodeId| view.servers.iter().any(|server| server.id == id && server.role.is_some() && !server.paused);
    voters.order_by_key(|id| (runs(*id), Some(*id) < leader));

    let mut side = Vec::from_iter(leader);
    for &voter in voters.iter().filter(|voter| Some(**voter) != leader) {
        let is_spare = membership.vote_result(|id| Some(id != voter && !side.contains(&id))) == VoteResult::Won;
        if is_spare {
            side.push(voter);
        }
    }

    // Two voters can spare nobody.
    if side.is_empty() {
        side.push(voters[0]);
    }
    side.sort_unstable();
    Some(Command::Partition { groups: vec![side] })
}

/// Returns the reachable voters other than the leader.
pub(crate) fn followers(status: &ClusterStatus) -> Vec<NodeId> {
    let voters = status.membership.voters().iter().copied();
    voters.filter(|id| status.reaches(*id) && Some(*id) != status.leader).collect()
}

/// Returns a running voter on each side of a partition, if possible a leader. `None` without a partition.
pub(crate) fn sellers(view: &View) -> Option<[&ServerView; 2]> {
    let status = view.status();
    let running = view.servers.iter().filter(|server| server.role.is_some() && !server.paused);
    let voters = running.filter(|server| status.membership.is_voter(server.id));

    let rank = |server: &&ServerView| (server.role == Some(Role::Leader), server.term);
    let cut_off = voters.clone().filter(|server| !status.reaches(server.id)).max_by_key(rank)?;
    let reachable = voters.filter(|server| status.reaches(server.id)).max_by_key(rank)?;
    Some([cut_off, reachable])
}
