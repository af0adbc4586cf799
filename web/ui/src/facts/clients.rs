//! Finds a client for a new request.

use raftarium_sim::{ClientId, RequestStatus, View};

/// Returns the clients that are waiting for an answer.
pub(crate) fn waiting(view: &View) -> Vec<ClientId> {
    let waiting = view.requests.iter().filter(|request| request.status == RequestStatus::Waiting);
    waiting.map(|request| request.client).collect()
}

/// Returns the first client that is not waiting for an answer. If all clients are waiting, returns the first one.
pub(crate) fn first_free(waiting: &[ClientId], clients: u32) -> ClientId {
    (1..=clients).map(ClientId).find(|client| !waiting.contains(client)).unwrap_or(ClientId(1))
}
