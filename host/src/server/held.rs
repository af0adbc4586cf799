//! The messages that wait until a write is durable.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use raftarium_core::{Message, PersistId};

use crate::net::links::Links;
use crate::sys::Locked;

/// The thread of the disk releases them itself, so a reply doesn't wait for the loop. The loop releases those that came too late.
pub(super) struct Held {
    links: Arc<Links>,
    messages: Mutex<BTreeMap<PersistId, Vec<Message>>>,
}

impl Held {
    pub(super) fn new(links: Arc<Links>) -> Self {
        Self { links, messages: Mutex::default() }
    }

    pub(super) fn add(&self, after: PersistId, message: Message) {
        self.messages.locked().entry(after).or_default().push(message);
    }

    /// Sends the messages that wait for this write, or for an earlier one.
    pub(super) fn release(&self, durable: PersistId) {
        let mut messages = self.messages.locked();
        while let Some(first) = messages.first_entry().filter(|first| *first.key() <= durable) {
            first.remove().into_iter().for_each(|message| self.links.send(message));
        }
    }
}
