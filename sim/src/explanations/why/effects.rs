//! Explains what a fault or its repair means for the cluster: who leads, whom the leader reaches, and who is behind.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::Node;

use super::look::Look;
use super::{CAUSES_MAX, Cause, Thing, leader, quorum, server};
use crate::model::naming::Naming;
use crate::model::reason::{Share, commit_rule, counted};
use crate::model::text::subject;
use crate::story::links::Links;
use crate::timeline::Timeline;
use crate::world::view::ServerView;

/// Describes the current moment of `timeline`.
pub(crate) fn effects(timeline: &Timeline) -> Vec<Cause> {
    let view = timeline.world().outline();
    let look = Look::new(timeline, &view);
    let Some(leader) = look.leader().filter(|leader| !view.members().is_outdated(leader)) else {
        let mut causes = leader::none(&look).unwrap_or_else(|_| outdated_leader(&look));
        causes.extend(broken_disks(&look));
        return causes;
    };

    let confirming = confirming(&look, leader);
    let mut causes = Vec::from([count(leader, &confirming)]);
    causes.extend(broken_disks(&look));
    causes.push(Cause::new(commit_rule(&confirming), Thing::Cluster));
    for running in view.servers.iter().filter(|it| it.role.is_some()) {
        causes.extend(server::lags(&look, running).unwrap_or_default());
    }
    causes.truncate(CAUSES_MAX);
    causes
}

/// Explains a cluster whose only leader has missed a change of the members.
fn outdated_leader(look: &Look<'_>) -> Vec<Cause> {
    let outdated = look.leader().map(|it| {
        let words = format!("{} still believes that it leads, but it has missed a change of the members.", it.id);
        Cause::new(words, Thing::Server(it.id))
    });
    outdated.into_iter().chain(quorum::out_of_reach(look, leader::foremost(look))).collect()
}

/// Names the running voters that can't save anything.
fn broken_disks(look: &Look<'_>) -> Option<Cause> {
    let members = look.view.members().in_effect()?;
    let running = look.view.servers.iter().filter(|it| it.role.is_some() && members.is_voter(it.id));
    let broken = Vec::from_iter(running.filter(|it| !it.disk.takes_writes()).map(|it| it.id));

    let first = *broken.first()?;
    let who = subject(&broken, "can’t write to its disk", "can’t write to their disks");
    let words = format!("{who}, and a voter counts only after it has saved its vote or the entry (Figure 2).");
    Some(Cause::new(words, Thing::Server(first)))
}

/// Counts the voters with which a leader can exchange messages.
pub(super) fn reach(look: &Look<'_>, leader: &ServerView) -> Cause {
    let is_connected = |id| !look.is_cut(leader.id, id) && !look.is_cut(id, leader.id);
    count(leader, &running_voters(look, leader, &|server| is_connected(server.id)))
}

/// Counts the voters whose copies of a new entry the leader would count.
fn confirming(look: &Look<'_>, leader: &ServerView) -> Share {
    let links = Links { view: look.view, usual: &look.timeline.setup().link };
    let followers = look.node(leader.id).map_or(&[][..], Node::followers);
    running_voters(look, leader, &|server| {
        let is_distrusted = followers.iter().any(|it| it.id() == server.id && it.has_lost_data());
        links.carry_entries(leader.id, server.id) && server.disk.takes_writes() && !is_distrusted
    })
}

fn running_voters(look: &Look<'_>, leader: &ServerView, counts: &dyn Fn(&ServerView) -> bool) -> Share {
    let is_counted = |id| look.find(id).is_some_and(|it| it.role.is_some() && !it.paused && counts(it));
    let quorum = look.timeline.world().settings(leader.id).and_then(|settings| settings.mistakes.copies_to_commit());
    Share::of(&leader.membership, is_counted).needing(quorum)
}

fn count(leader: &ServerView, reached: &Share) -> Cause {
    let count = counted(reached, "voters", Some(Naming::IDS));
    Cause::new(format!("The leader {} reaches {count}.", leader.id), Thing::Server(leader.id))
}
