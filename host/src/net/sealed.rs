//! Sealed memberships, for servers that have missed a change.
//!
//! A server gets new keys through the log, but only from a leader whose key it knows. So after each change, every member seals
//! the new list for every other one, and all members keep these sealed memberships. A server that returns then believes a new member that
//! brings a sealed membership from an old one. The seal makes a secure connection unnecessary.

use std::io::{self, Read};
use std::sync::Arc;

use bytes::Bytes;
use raftarium_core::{LogIndex, NodeId};
use serde::{Deserialize, Serialize};

use super::connection::{Incoming, connect, decode, encode, read_block, write_block};
use crate::address::Address;
use crate::sys::Stream;

/// The first byte of a connection that brings sealed memberships. Greetings and TLS begin with other ones.
const FIRST: u8 = b'L';
/// The most sealed memberships that are kept for one server.
pub(crate) const PER_SERVER: usize = 16;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SealedMembership {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    /// The committed entry at which the list is right.
    pub(crate) index: LogIndex,
    pub(crate) sealed: Bytes,
}

/// Brings sealed memberships to a server that may not know this one.
pub(crate) fn post(address: &Address, memberships: &[SealedMembership]) -> io::Result<()> {
    let stream = connect(address)?;
    stream.set_timeout(super::connection::ANSWER_MAX)?;
    stream.write_all(&[FIRST])?;
    write_block(&*stream, &encode(&memberships)?)
}

/// Returns the sealed memberships, if this new connection brings some.
pub(super) fn collect(stream: &Arc<dyn Stream>) -> io::Result<Option<Vec<SealedMembership>>> {
    if stream.peek()? != Some(FIRST) {
        return Ok(None);
    }
    let mut incoming = Incoming(Arc::clone(stream));
    incoming.read_exact(&mut [0])?;
    let mut memberships: Vec<SealedMembership> = decode(&read_block(&mut incoming)?)?;
    memberships.truncate(PER_SERVER);
    Ok(Some(memberships))
}
