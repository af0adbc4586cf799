//! The commands behind the button "Heal".

use raftarium_sim::core::Membership;
use raftarium_sim::{Command, View, World};

use crate::facts::names;

/// Returns the commands that end all faults of links, disks, clocks and processes.
pub(crate) fn repairs(world: &World, view: &View) -> Vec<Command> {
    let mut commands = world.mends();

    // A removed server doesn't know that it has left, and would disturb the others after a restart.
    if let Some(members) = latest_membership(view) {
        commands.retain(|command| !matches!(command, Command::Restart { server } if !members.has(*server)));
    }
    commands
}

/// Returns the membership of the leader, or else of the server with the most up-to-date log.
fn latest_membership(view: &View) -> Option<&Membership> {
    let newest = view.servers.iter().max_by_key(|server| {
        let last = server.log.last().map_or(server.base, |entry| entry.id);
        (last.term, last.index)
    });
    names::leader(view).or(newest).map(|server| &server.membership)
}
