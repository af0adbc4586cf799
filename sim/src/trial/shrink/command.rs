//! Adapts commands to a world with fewer servers or clients.

use alloc::vec::Vec;

use raftarium_core::NodeId;

use crate::model::command::{Command, Timed};
use crate::world::execute::Names;

/// Returns the commands that are valid with this number of servers.
pub(super) fn only_servers(commands: &[Timed], servers: u32) -> Vec<Timed> {
    let names = Names { servers, clients: u32::MAX };
    let known = |server: &NodeId| server.0 <= u64::from(servers);
    let kept = |timed: &Timed| {
        let command = match &timed.command {
            Command::Isolate { .. } if servers == 1 => None,
            Command::Partition { groups } => {
                let fewer = |group: &Vec<NodeId>| group.iter().copied().filter(known).collect::<Vec<_>>();
                let groups: Vec<_> = groups.iter().map(fewer).filter(|group| !group.is_empty()).collect();
                let alone = groups.iter().any(|group| u32::try_from(group.len()) == Ok(servers));
                // A single group of all servers, or no group at all, splits nothing.
                let splits = if alone { groups.len() > 1 } else { !groups.is_empty() };
                splits.then_some(Command::Partition { groups })
            }
            // The name of an added server depends on the initial number of servers, so changes that name one are
            // dropped.
            command => names.check(command).is_ok().then(|| command.clone()),
        };
        command.map(|command| Timed { at: timed.at, command })
    };
    commands.iter().filter_map(kept).collect()
}

/// Returns the commands that are valid with this number of clients.
pub(super) fn only_clients(commands: &[Timed], clients: u32) -> Vec<Timed> {
    let of = |command: &Command| match command {
        Command::Request { client, .. }
        | Command::Requests { client, .. }
        | Command::Enqueue { client: Some(client), .. }
        | Command::GiveUp { client }
        | Command::SetRetries { client, .. } => Some(client.0),
        _ => None,
    };
    let known = |timed: &&Timed| of(&timed.command).is_none_or(|client| client <= clients);
    commands.iter().filter(known).cloned().collect()
}
