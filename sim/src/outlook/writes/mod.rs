//! Tells whether writes go on, also after the loss of servers.
//!
//! Counting voters isn't enough: a server can run, and still be useless to its leader. So each claim is tried. An
//! [`Attempt`] copies the world without its later commands, crashes servers, and lets a client write. A [`Search`]
//! chooses the losses to try, and ends with a [`Margin`]. The [`weaknesses`] of a world only explain a result, and
//! decide how many copies it needs.
//!
//! Both do their work in small pieces, so a page can draw between them. A result holds until the [`Circumstances`]
//! change.

mod attempt;
mod copy;
mod margin;
mod search;
mod signs;
mod weakness;

use alloc::vec::Vec;

use raftarium_core::{Event, LogIndex, Membership, Node, NodeId, Term};

pub use self::attempt::{Attempt, Outcome};
pub use self::copy::{HORIZON, PROMPT};
pub use self::margin::{Claim, Margin};
pub use self::search::Search;
pub use self::weakness::{Weakness, is_plain, status, weaknesses};
use crate::model::trace::{Record, TraceEvent, TraceHash};
use crate::world::World;
use crate::world::server::Server;

/// The facts on which a result depends. Heartbeats and writes leave them as they are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Circumstances {
    disturbed: TraceHash,
    leader: Option<Leadership>,
    running: Vec<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Leadership {
    id: NodeId,
    term: Term,
    membership: Membership,
    /// The followers whose copies no longer count.
    distrusted: usize,
}

impl Circumstances {
    /// Returns the circumstances at the current moment. It is cheap enough for each frame.
    #[must_use]
    pub fn of(world: &World) -> Self {
        let leader = world.leader().and_then(|id| world.node(id)).map(|node| Leadership {
            id: node.id(),
            term: node.hard_state().term,
            membership: node.membership().clone(),
            distrusted: node.followers().iter().filter(|follower| follower.has_lost_data()).count(),
        });
        let running = world.servers().iter().filter_map(Server::node).map(Node::id).collect();
        Self { disturbed: world.disturbed, leader, running }
    }
}

/// Returns the highest commit index. With faults, a result can also depend on the logs, so try it again when this
/// changes.
#[must_use]
pub fn progress(world: &World) -> LogIndex {
    world.checks.last_committed().index
}

/// Whether the record can change the ability of `leader` to commit.
#[must_use]
pub fn affects(record: &Record, leader: NodeId) -> bool {
    match &record.what {
        TraceEvent::Commanded(command) => !command.is_of_client(),
        TraceEvent::Crashed { .. } => true,
        TraceEvent::Node { server, event: Event::MembershipChanged { .. } | Event::PeerLostData { .. } } => {
            *server == leader
        }
        _ => false,
    }
}
