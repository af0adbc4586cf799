//! Tries writes as a person would, with commands on a timeline. It shares no code with the claims.

use std::time::Duration;

use raftarium_sim::core::{Node, NodeId};
use raftarium_sim::{Answer, ClientId, Command, Op, Request, RequestStatus, Retries, Timeline};

use super::ms;

/// Returns the servers that believe that they lead, the latest first.
pub(super) fn leaders(timeline: &Timeline) -> Vec<NodeId> {
    let view = timeline.world().view_of_last(0);
    let running = view.servers.iter().filter(|server| !server.paused);
    let mut nodes = Vec::from_iter(running.filter_map(|server| timeline.world().node(server.id)));
    nodes.retain(|node| node.is_leader());
    nodes.sort_by_key(|node| std::cmp::Reverse(node.hard_state().term));
    nodes.into_iter().map(Node::id).collect()
}

/// Crashes servers in a copy of the run, and writes after `pause`. Returns whether a write commits within `patience`.
pub(super) fn commits_without(timeline: &Timeline, lost: &[NodeId], pause: Duration, patience: Duration) -> bool {
    let mut copy = timeline.clone();
    for &server in lost {
        copy.dispatch(Command::Crash { server }).expect("only running servers are lost");
    }

    copy.advance(pause);
    commits(&mut copy, patience, |copy| Some(leaders(copy)))
}

/// Whether `leader` commits a write within `patience`, and before its term ends.
pub(super) fn commits_through(timeline: &Timeline, leader: NodeId, patience: Duration) -> bool {
    let term = |timeline: &Timeline| Some(timeline.world().node(leader).filter(|it| it.is_leader())?.hard_state().term);
    commits(&mut timeline.clone(), patience, |copy| (term(copy) == term(timeline)).then(|| vec![leader]))
}

/// Writes to the `receivers` again and again, until a write commits, or they are `None`.
fn commits(copy: &mut Timeline, patience: Duration, receivers: impl Fn(&Timeline) -> Option<Vec<NodeId>>) -> bool {
    let (end, earlier) = (copy.now() + patience, copy.world().requests().len());
    let client = ClientId(copy.setup().clients);
    let mut asked = Vec::new();

    for look in 0.. {
        let Some(servers) = receivers(copy).filter(|_| copy.now() < end) else { break };
        if copy.world().requests().iter().skip(earlier).any(is_own_commit) {
            return true;
        }

        if look % 10 == 0 || servers != asked {
            servers.iter().for_each(|&server| write(copy, client, server));
            asked = servers;
        }
        copy.advance(ms(55));
    }
    false
}

fn is_own_commit(request: &Request) -> bool {
    matches!(&request.op, Op::Put { key, .. } if key == "o")
        && matches!(request.status, RequestStatus::Answered { answer: Answer::Committed { .. }, .. })
}

fn write(copy: &mut Timeline, client: ClientId, server: NodeId) {
    let op = Op::Put { key: "o".into(), value: copy.now().as_micros().to_string() };
    for command in [
        Command::GiveUp { client },
        Command::SetRetries { client, retries: Retries::Never },
        Command::Request { client, server: Some(server), op },
    ] {
        copy.dispatch(command).expect("the client is idle");
    }
}
