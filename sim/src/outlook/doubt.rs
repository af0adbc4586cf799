//! The conditions under which Raft's rules say anything about the future of a world.

use alloc::vec::Vec;
use core::fmt;

use raftarium_core::{Body, Entry, Membership, Payload};

use super::log::majority;
use super::pending::{Logs, messages};
use crate::model::command::{Command, Timed};
use crate::world::World;
use crate::world::disk::WriteContent;
use crate::world::server::Server;

/// The reason why nothing can be claimed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    Recording,
    RuleOff,
    Disk,
    Attack,
    Impossible,
    Members,
}

impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Recording => "A recording doesn't show all messages and writes.",
            Self::RuleOff => "A rule of Raft is or was changed, so its promises may not hold.",
            Self::Disk => "Raft assumes that disks keep their data, and a disk here doesn't.",
            Self::Attack => "An attacker has sent messages, and Raft trusts each message.",
            Self::Impossible => "No correct cluster gets into this state.",
            Self::Members => "The members are changing, so servers count different majorities.",
        })
    }
}

/// Returns the voters of a world that has got these commands.
pub(crate) fn voters<'a>(world: &'a World, logs: &Logs<'_>, commands: &[Timed]) -> Result<Vec<&'a Server>, Doubt> {
    let setup = world.setup();
    let done = commands.iter().take_while(|timed| timed.at <= world.now());
    let doubts = [
        world.is_recorded().then_some(Doubt::Recording),
        (!setup.raft.mistakes.is_empty()).then_some(Doubt::RuleOff),
        setup.disk.lies.then_some(Doubt::Disk),
        done.filter_map(|timed| doubt_after(&timed.command)).next(),
        (!world.violations().is_empty() || !has_plausible_start(world)).then_some(Doubt::Impossible),
    ];
    if let Some(doubt) = doubts.into_iter().flatten().next() {
        return Err(doubt);
    }

    let membership = settled_membership(world, logs).ok_or(Doubt::Members)?;
    let voters = Vec::from_iter(world.servers().iter().filter(|server| membership.is_voter(server.id)));
    if voters.len() == membership.voters().len() { Ok(voters) } else { Err(Doubt::Members) }
}

fn doubt_after(command: &Command) -> Option<Doubt> {
    match command {
        Command::MakeMistakes { mistakes, .. } if !mistakes.is_empty() => Some(Doubt::RuleOff),
        Command::Configure { settings, .. } if !settings.mistakes.is_empty() => Some(Doubt::RuleOff),
        Command::SetDisk { settings, .. } if settings.lies => Some(Doubt::Disk),
        Command::Wipe { .. } | Command::FlipBit { .. } => Some(Doubt::Disk),
        Command::Attack { .. } => Some(Doubt::Attack),
        _ => None,
    }
}

/// Whether a majority begins in the term of the newest initial entry, or later. Otherwise, that term can get a second leader.
fn has_plausible_start(world: &World) -> bool {
    let initial = &world.setup().initial;
    let Some(newest) = initial.iter().filter_map(|server| server.log.last()).map(|entry| entry.term).max() else {
        return true;
    };
    let first_members = initial.iter().find_map(|server| server.membership.as_ref()).unwrap_or(&world.membership);
    initial.iter().filter(|server| server.term >= newest).count() >= majority(first_members.voters().len())
}

/// Returns the committed membership, unless it is joint or a later one exists anywhere.
pub(crate) fn settled_membership(world: &World, logs: &Logs<'_>) -> Option<Membership> {
    let committed = logs.committed.last();
    let changes = |entry: &Entry| entry.id.index > committed.index && matches!(entry.payload, Payload::Membership(_));
    if all_entries(world).any(changes) {
        return None;
    }

    let informed = world.servers().iter().filter(|server| logs.current(server).contains(committed));
    let memberships = informed.map(|server| server.membership());
    let mut memberships = memberships.filter(|membership| !membership.voters().is_empty());
    let first = memberships.next()?;
    (!first.is_joint() && memberships.all(|other| other == first)).then(|| first.clone())
}

/// Returns the entries in memory, on disks, in unfinished writes and in messages.
pub(super) fn all_entries(world: &World) -> impl Iterator<Item = &Entry> {
    let servers = world.servers().iter();
    let in_memory = servers.clone().filter_map(Server::node).flat_map(|node| node.log().after_snapshot());
    let on_disk = servers.clone().flat_map(|server| &server.disk.durable().entries);
    let in_writes = servers.flat_map(|server| server.disk.unfinished()).flat_map(|write| match write {
        WriteContent::Persist { entries, .. } => entries.as_slice(),
        WriteContent::Snapshot(_) => &[],
    });
    let in_messages = messages(world).into_iter().flat_map(|message| match &message.body {
        Body::AppendRequest(request) => request.entries.as_slice(),
        _ => &[],
    });
    in_memory.chain(on_disk).chain(in_writes).chain(in_messages)
}
