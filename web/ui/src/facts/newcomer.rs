//! The commands that give a new server the network of the others.
//!
//! `AddServer` gives the server the links of the setup, and stored runs rely on that. The lab therefore adds these commands.

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, LinkSettings, View};

use crate::facts::names::leader;

/// Returns the commands for the links of the server that is added after `view`. It gets the settings that most links have,
/// and joins the leader's side of a split. `usual` are the settings of the setup.
pub(crate) fn links(view: &View, usual: LinkSettings) -> Vec<Command> {
    let (from, both) = (NodeId(view.servers.len() as u64 + 1), true);
    let (settings, side) = (most_common(view, usual), side_of_leader(view));

    let mut commands = Vec::new();
    for to in view.servers.iter().map(|server| server.id) {
        commands.extend((settings != usual).then_some(Command::SetLink { from, to, both, settings }));
        commands.extend((!side.contains(&to)).then_some(Command::Cut { from, to, both }));
    }
    commands
}

fn most_common(view: &View, usual: LinkSettings) -> LinkSettings {
    // The view lists only the links that differ from the setup.
    let mut counts = vec![(usual, view.servers.len() * (view.servers.len() - 1) - view.links.len())];
    for link in &view.links {
        match counts.iter_mut().find(|(settings, _)| *settings == link.settings) {
            Some((_, count)) => *count += 1,
            None => counts.push((link.settings, 1)),
        }
    }
    counts.into_iter().rev().max_by_key(|(_, count)| *count).map_or(usual, |(settings, _)| settings)
}

/// Returns the servers that a chain of links connects with the leader, or without a leader, the largest such group.
fn side_of_leader(view: &View) -> Vec<NodeId> {
    let sides = view.servers.iter().map(|server| side_of(view, server.id));
    leader(view).map(|leader| side_of(view, leader.id)).or_else(|| sides.max_by_key(Vec::len)).unwrap_or_default()
}

fn side_of(view: &View, first: NodeId) -> Vec<NodeId> {
    let is_cut = |from, to| view.cuts.binary_search_by_key(&(from, to), |cut| (cut.from, cut.to)).is_ok();
    let mut side = vec![first];
    let mut next = 0;
    while let Some(&known) = side.get(next) {
        for id in view.servers.iter().map(|server| server.id) {
            if !side.contains(&id) && !(is_cut(known, id) && is_cut(id, known)) {
                side.push(id);
            }
        }
        next += 1;
    }
    side
}
