//! What a sentence calls the servers. The wording gets the names, so that nobody has to edit a finished sentence.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use raftarium_core::NodeId;

use super::address::position;

/// The names of S1, S2 and so on. A server without a name goes by its ID.
#[derive(Clone, Copy)]
pub(crate) struct Naming<'a>(pub(crate) &'a [String]);

/// A server in a sentence.
#[derive(Clone, Copy)]
pub(crate) enum Name<'a> {
    Given(&'a str),
    Id(NodeId),
}

impl<'a> Naming<'a> {
    /// Calls the servers S1, S2 and so on.
    pub(crate) const IDS: Self = Self(&[]);

    pub(crate) fn of(self, server: NodeId) -> Name<'a> {
        match self.0.get(position(server)) {
            Some(name) if server.0 > 0 => Name::Given(name),
            _ => Name::Id(server),
        }
    }

    pub(crate) fn each(self, servers: &[NodeId]) -> Vec<String> {
        servers.iter().map(|server| self.of(*server).to_string()).collect()
    }
}

impl fmt::Display for Name<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Given(name) => f.write_str(name),
            Self::Id(id) => id.fmt(f),
        }
    }
}
