//! The releases of Raftarium that can run in one cluster: the last one, this one, and later ones.
//!
//! A server tells its [`Release`] in the first frame of each link that it opens, and in each receipt that it sends. Code that
//! depends on the release of another server compares this number. A new release raises [`Release::OWN`],
//! [`Release::OLDEST`] and the releases that [`TooOld`] names.
//!
//! Releases before 0.1.7 tell no number, so a link or a receipt without a number is refused.
//!
//! Releases before 0.1.2 know no links, and send no receipts. They show themselves by sending their messages with a plain
//! [`Hello::Peer`](super::connection::Hello::Peer), which no later server does. Other programs may use that public greeting, too, so
//! it counts only if the server with the same key then closes a link.

use std::collections::BTreeMap;
use std::error::Error;
use std::io;
use std::sync::Mutex;
use std::time::Duration;

use raftarium_core::NodeId;
use serde::{Deserialize, Serialize};

use crate::clock::Clock;
use crate::sys::Locked;

/// A refusal counts for this time after the last contact. A refused server that still runs is checked every few seconds.
const REFUSAL_LASTS: Duration = Duration::from_secs(10);

/// The number of a release. A receipt without a number reads as 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Release(u32);

impl Release {
    pub(crate) const OWN: Self = Self(8);
    /// The oldest release that can run beside this one. [`TooOld`] names it, too.
    pub(super) const OLDEST: Self = Self(7);
}

/// The reason for refusing a server.
#[derive(Debug, thiserror::Error)]
#[error(
    "{0} runs Raftarium 0.1.6 or earlier, so this server refuses its connections. Stop all servers and upgrade them together, or \
     start the previous program on this server, and upgrade all servers to 0.1.7 first. From 0.1.5 or earlier, upgrade them to \
     0.1.6 before that. CHANGELOG.md has the steps"
)]
pub(crate) struct TooOld(pub(crate) NodeId);

/// The other side has shown its key, and then closed a link. This tells nothing about its release, because any server may stop.
#[derive(Debug, thiserror::Error)]
#[error("the other side has closed the connection before its first receipt")]
pub(super) struct NoReceipt;

/// Whether an error has a cause of this type.
pub(super) fn is_caused_by<E: Error + 'static>(error: &io::Error) -> bool {
    error.get_ref().is_some_and(|cause| cause.is::<E>())
}

/// The refused servers, with the time of their last contact.
#[derive(Default)]
pub(super) struct Refusals(Mutex<BTreeMap<NodeId, Clock>>);

impl Refusals {
    /// Notes a contact with a refused server. Only the first contact is logged, because both sides keep trying.
    pub(super) fn add(&self, own: NodeId, server: NodeId) {
        if self.0.locked().insert(server, Clock::start()).is_none() {
            tracing::error!("{own}: {}", TooOld(server));
        }
    }

    pub(super) fn remove(&self, server: NodeId) {
        self.0.locked().remove(&server);
    }

    pub(super) fn current(&self) -> Vec<NodeId> {
        self.0.locked().iter().filter(|(_, last)| last.elapsed() < REFUSAL_LASTS).map(|(server, _)| *server).collect()
    }
}

#[cfg(test)]
mod tests;
