//! The order in which a leader's AppendEntries leave.
//!
//! The host takes one output with each poll, so the leader remembers which follower is next. `leader.rs` decides what a
//! request contains.

use super::Node;
use super::role::State;
use crate::message::Message;

impl Node {
    /// Returns the leader's next AppendEntries that can leave at once. `poll` calls this until it returns `None`.
    #[inline]
    pub(super) fn next_append_request(&mut self) -> Option<Message> {
        while let Some(position) = self.next_receiver() {
            // A follower that needs compacted entries gets the snapshot, and only heartbeats beside it (§7).
            self.request_next_chunk(position);

            let Some(message) = self.append_request_for(position) else {
                self.finish_receiver(position);
                continue;
            };
            #[cfg(feature = "lab")]
            let message = self.shorten_heartbeat_by_mistake(message);

            // Like every message, the request waits for the hard state, but not for our copy of its entries
            // (`disk.rs`).
            match self.persistent.durability().pending_write_of_hard_state() {
                None => return Some(message),
                write => self.outbox.push(message, write),
            }
        }
        None
    }

    /// Returns the position of the next follower that may need a message.
    #[inline]
    fn next_receiver(&mut self) -> Option<usize> {
        let State::Leader(leader) = &mut self.state else { return None };
        loop {
            // Begin another pass over the followers, if anything has changed since the last pass began.
            if leader.sending_to.is_none() && core::mem::take(&mut leader.replication_pending) {
                leader.sending_to = Some(0);
            }

            let mut rest = leader.sending_to?..leader.followers.len();
            let last = self.persistent.log().last_index();
            leader.sending_to = rest.find(|&position| leader.followers[position].may_need_message(last));
            if leader.sending_to.is_some() {
                return leader.sending_to;
            }
        }
    }

    /// Moves on from the follower at `position`, which needs no further message.
    const fn finish_receiver(&mut self, position: usize) {
        if let State::Leader(leader) = &mut self.state {
            leader.sending_to = Some(position + 1);
        }
    }
}
