//! Commands that change only some settings. The engine takes complete settings, so the others come from the cluster.

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{Command, LinkSettings, Timeline};

use crate::boundary::to_js;
use crate::failure::{ErrorCode, Failure};
use crate::read::{FromJs, read};
use crate::value::Value;
use crate::write::ToJs;

/// Returns the fields of `current`, with those of `changes` in their place.
fn overlay(current: Value, changes: &[(String, Value)]) -> Value {
    let Value::Map(mut fields) = current else { return current };
    fields.retain(|(name, _)| changes.iter().all(|(changed, _)| changed != name));
    fields.extend_from_slice(changes);
    Value::Map(fields)
}

fn changed<T: FromJs + ToJs>(current: &T, changes: &[(String, Value)]) -> Result<T, Failure> {
    read(&overlay((&to_js(current)).into(), changes), ErrorCode::MalformedCommand)
}

/// Reads a command for the time `at`. If the links of a command differ, further commands keep their differences.
pub(crate) fn commands(given: &Value, timeline: &Timeline, at: Instant) -> Result<(Command, Vec<Command>), Failure> {
    let Some(Value::Map(changes)) = given.field("settings") else {
        return Ok((read(given, ErrorCode::MalformedCommand)?, Vec::new()));
    };
    let bare = overlay(given.clone(), &[("settings".into(), Value::Map(Vec::new()))]);
    let mut command: Command = read(&bare, ErrorCode::MalformedCommand)?;
    let (world, setup) = (timeline.world(), timeline.setup());
    let view = world.view_without_data(0);
    // The commands that come before this one, latest first.
    let scheduled = || {
        let later = timeline.commands().iter().rev().take_while(|timed| timed.at >= world.earliest_command());
        later.filter(|timed| timed.at <= at).map(|timed| &timed.command)
    };
    let link = |ends: (NodeId, NodeId)| -> LinkSettings {
        let set = scheduled().find_map(|command| match *command {
            Command::SetAllLinks { settings } => Some(settings),
            Command::SetLink { from, to, both, settings } if (from, to) == ends || both && (to, from) == ends => {
                Some(settings)
            }
            _ => None,
        });
        set.or_else(|| Some(view.links.iter().find(|link| (link.from, link.to) == ends)?.settings))
            .unwrap_or(setup.link)
    };
    let mut links = Vec::new();
    match &mut command {
        Command::Configure { server, settings } => {
            let set = scheduled().find_map(|command| match command {
                Command::Configure { server: other, settings } if other == server => Some(&**settings),
                _ => None,
            });
            **settings = changed(set.or(world.settings(*server)).unwrap_or(&setup.raft), changes)?;
        }
        Command::SetDisk { server, settings } => {
            let set = scheduled().find_map(|command| match command {
                Command::SetDisk { server: other, settings } if other == server => Some(settings),
                _ => None,
            });
            let own = view.servers.iter().find(|known| known.id == *server).map(|known| &known.disk);
            *settings = changed(set.or(own).unwrap_or(&setup.disk), changes)?;
        }
        Command::SetLink { from, to, both, .. } => {
            links.push((*from, *to));
            links.extend(both.then_some((*to, *from)));
        }
        _ => {
            for from in &view.servers {
                links.extend(view.servers.iter().filter(|to| to.id != from.id).map(|to| (from.id, to.id)));
            }
        }
    }
    let mut more = Vec::new();
    if let Command::SetLink { settings: usual, .. } | Command::SetAllLinks { settings: usual } = &mut command {
        let last = links.pop().map_or(setup.link, link);
        *usual = changed(&last, changes)?;
        for (from, to) in links.into_iter().filter(|ends| link(*ends) != last) {
            let settings = changed(&link((from, to)), changes)?;
            settings.check()?;
            more.extend((settings != *usual).then_some(Command::SetLink { from, to, both: false, settings }));
        }
    }
    Ok((command, more))
}
