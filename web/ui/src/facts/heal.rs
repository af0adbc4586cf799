//! The commands behind the button "Heal".

use raftarium_sim::{Command, View, World};

/// Returns the commands that end all faults of links, disks, clocks and processes.
pub(crate) fn commands(world: &World, view: &View) -> Vec<Command> {
    let mut commands = world.mends();

    // A removed server doesn't know that it has left, and would disturb the others after a restart.
    if let Some(members) = view.members().in_effect() {
        commands.retain(|command| !matches!(command, Command::Restart { server } if !members.has(*server)));
    }
    commands
}
