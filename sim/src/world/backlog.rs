//! The requests that wait for a free client.
//!
//! The backlog is a part of the world, so a jump in time or a replay restores it like everything else. A request gets its ID
//! only when a client sends it. Until then, the time of its command identifies it.
//!
//! Invariant: for each waiting request, there is a busy client that may send it. A client looks at the backlog when it
//! finishes its work, so no request is left behind.

use alloc::collections::VecDeque;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Instant, NodeId};

use crate::model::address::ClientId;
use crate::model::history::History;
use crate::model::op::Op;
use crate::model::request::RequestId;

/// The state of the request of a [`Command::Enqueue`](crate::Command::Enqueue).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum QueueStatus {
    /// No client has sent the request yet.
    Waiting,
    /// A client has sent the request with this ID.
    Sent(RequestId),
    /// The last client that could have sent the request gave up at this time.
    Dropped(Instant),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct QueuedRequest {
    /// The time of the command.
    pub(crate) at: Instant,
    /// The only client that may send the request. With `None`, each client may.
    pub(crate) client: Option<ClientId>,
    pub(crate) server: Option<NodeId>,
    pub(crate) op: Op,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Item {
    request: QueuedRequest,
    status: QueueStatus,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Backlog {
    /// All requests that were ever queued, oldest first.
    items: History<Item>,
    /// The positions of the items that still wait, by their [client](QueuedRequest::client). A free client therefore need not
    /// look at the requests of the others.
    waiting: Sorted<Option<ClientId>, VecDeque<usize>>,
}

impl Backlog {
    /// Returns the approximate number of bytes that a copy does not share with the original.
    pub(crate) fn copy_bytes(&self) -> usize {
        if self.items.is_empty() {
            return 0;
        }
        self.items.copy_bytes() + self.waiting.values().map(VecDeque::len).sum::<usize>() * size_of::<usize>()
    }

    /// Whether no request waits.
    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.values().all(VecDeque::is_empty)
    }

    pub(crate) fn push(&mut self, request: QueuedRequest) {
        self.waiting.entry(request.client).or_default().push_back(self.items.len());
        self.items.push(Item { request, status: QueueStatus::Waiting });
    }

    /// Returns the oldest waiting request that `client` may send, and marks it as sent with `id`.
    pub(crate) fn take(&mut self, client: ClientId, id: RequestId) -> Option<QueuedRequest> {
        let oldest = |queue| Some((*self.waiting.get(&queue)?.front()?, queue));
        let (place, queue) = [None, Some(client)].into_iter().filter_map(oldest).min()?;
        self.waiting.get_mut(&queue)?.pop_front();
        let item = self.items.get_mut(place)?;

        item.status = QueueStatus::Sent(id);
        Some(item.request.clone())
    }

    /// Drops the waiting requests that none of the `busy` clients may send.
    pub(crate) fn drop_stranded(&mut self, busy: &[ClientId], now: Instant) {
        self.waiting.retain(|client, places| {
            let has_sender = client.map_or(!busy.is_empty(), |client| busy.contains(&client));
            if !has_sender {
                for &place in &*places {
                    self.items.get_mut(place).into_iter().for_each(|item| item.status = QueueStatus::Dropped(now));
                }
            }
            has_sender
        });
    }

    /// Returns the state of the last request that was queued at this time.
    pub(crate) fn status(&self, at: Instant) -> Option<QueueStatus> {
        // Programs ask after every event, so this is a binary search for the first later item.
        let (mut low, mut high) = (0, self.items.len());
        while low < high {
            let middle = usize::midpoint(low, high);
            if self.items[middle].request.at <= at {
                low = middle + 1;
            } else {
                high = middle;
            }
        }

        let item = &self.items[low.checked_sub(1)?];
        (item.request.at == at).then_some(item.status)
    }
}
