//! Explains that no majority of the voters can elect a leader (§5.2, §6).

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{NodeId, quorum};

use super::look::{Look, commanded};
use super::{Cause, Thing};
use crate::model::command::Command;
use crate::model::reason::Share;
use crate::model::text::subject;
use crate::model::trace::{Record, TraceEvent};
use crate::story::list;
use crate::world::view::ServerView;

/// Explains that a server cannot be elected, because it can exchange messages with too few of the voters in effect.
pub(super) fn out_of_reach(look: &Look<'_>, server: Option<&ServerView>) -> Option<Cause> {
    let server = server?;
    let membership = look.view.members().of(server);
    let stopped = |id: &NodeId| look.find(*id).is_none_or(|other| other.role.is_none() || other.paused);
    let cut = |id: &NodeId| look.is_cut(server.id, *id) || look.is_cut(*id, server.id);
    [membership.voters(), membership.outgoing()].into_iter().filter(|voters| !voters.is_empty()).find_map(|voters| {
        let needed = changed_votes(look, server).unwrap_or(quorum::majority(voters.len())).min(voters.len());
        let of = voters.len();
        let out: Vec<NodeId> = voters.iter().copied().filter(stopped).collect();
        if of - out.len() < needed {
            let words = format!(
                "{} out of service, but an election needs the votes of {needed} of {of} voters (§5.2).",
                subject(&out, "is", "are"),
            );
            let last = look.landmark(&|record| out.iter().any(|id| stops(record, *id)));
            return Some(Cause::new(words, Thing::Cluster).when(last.as_ref()));
        }
        let far: Vec<NodeId> = voters.iter().copied().filter(|id| stopped(id) || cut(id)).collect();
        (of - far.len() < needed).then(|| {
            let words = format!(
                "{} cannot exchange messages with {}, and an election needs the votes of {needed} of {of} voters (§5.2).",
                server.id,
                list(&far),
            );
            let cuts = far.iter().filter_map(|id| look.cut_by(server.id, *id).or_else(|| look.cut_by(*id, server.id)));
            Cause::new(words, Thing::Server(server.id)).when(cuts.max_by_key(|cut| cut.id).as_ref())
        })
    })
}

/// Counts the voters of a candidate against the number of votes that it needs.
pub(super) fn votes(look: &Look<'_>, candidate: &ServerView, counts: &dyn Fn(NodeId) -> bool) -> Share {
    Share::of(&candidate.membership, counts).needing(changed_votes(look, candidate))
}

fn changed_votes(look: &Look<'_>, candidate: &ServerView) -> Option<usize> {
    look.timeline.world().settings(candidate.id)?.mistakes.votes_to_win()
}

/// Whether a server crashes or is paused in `record`.
fn stops(record: &Record, id: NodeId) -> bool {
    matches!(&record.what, TraceEvent::Crashed { server, .. } if *server == id)
        || matches!(commanded(record), Some(Command::Pause { server }) if *server == id)
}
