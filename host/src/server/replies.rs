//! The replies to other servers. A server repeats its request if the reply is late, but the command enters the log only once.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use raftarium_core::NodeId;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::service::Service;
use super::shared::Shared;
use crate::encoding::{self, Encoding, Oldest, Readers};
use crate::error::Error;
use crate::net::link::About;
use crate::net::links::Links;
use crate::net::request::{Parcel, Reply};
use crate::sys::Locked;

/// The number of replies that are kept for repetitions, and their bytes.
const KEPT_MAX: (usize, usize) = (8_192, 32 << 20);

/// A server, and the number of its request.
pub(super) type Asker = (NodeId, u64);

/// Returns the release of the server that gets a reply.
fn release(recipient: Option<About>) -> Oldest {
    match recipient {
        Some(about) if about.is_at_least_0_1_4 => Oldest::WithNames,
        Some(about) if about.is_at_least_0_1_3 => Oldest::WithExact,
        _ => Oldest::WithoutExact,
    }
}

pub(super) struct Replies {
    service: Service,
    links: Arc<Links>,
    shared: Arc<Shared>,
    known: Mutex<Known>,
}

#[derive(Default)]
struct Known {
    /// The proposals that this server has taken, with their replies.
    proposals: BTreeMap<Asker, Option<Bytes>>,
    /// Those with a reply, the oldest first.
    answered: VecDeque<Asker>,
    bytes: usize,
}

impl Replies {
    pub(super) fn new(service: Service, links: Arc<Links>, shared: Arc<Shared>) -> Self {
        Self { service, links, shared, known: Mutex::default() }
    }

    /// Returns whether a proposal is new. A repetition gets the old reply, if there is one.
    pub(super) fn begin(&self, asker: Asker) -> bool {
        let mut known = self.known.locked();
        match known.proposals.get(&asker) {
            None => return known.proposals.insert(asker, None).is_none(),
            Some(Some(reply)) => self.links.send_parcels([(asker.0, Parcel::Reply(asker.1, reply.clone()))]),
            Some(None) => {}
        }
        false
    }

    pub(super) fn send(&self, replies: impl IntoIterator<Item = (Asker, Reply)>) {
        self.links.send_parcels(replies.into_iter().map(|(asker, reply)| (asker.0, self.pack(asker, reply))));
    }

    fn pack(&self, asker: Asker, reply: Reply) -> Parcel {
        let recipient = if self.shared.uses_names() {
            Oldest::WithNames
        } else {
            release(self.links.about(asker.0, Duration::MAX))
        };

        let is_applied = matches!(reply, Reply::Applied(_));
        let bytes = Bytes::from((self.service.encode_reply)(reply, recipient).unwrap_or_default());
        self.known.locked().keep(asker, is_applied.then(|| bytes.clone()));
        Parcel::Reply(asker.1, bytes)
    }
}

/// Encodes a reply so that the release of its recipient can read it.
pub(super) fn encode_for<A: Serialize + DeserializeOwned>(to: Oldest, reply: &Reply<A>) -> Result<Vec<u8>, String> {
    encoding::encode(reply, to, Readers::Current).or_else(|why| match to {
        Oldest::WithNames => {
            let why = format!("the command was applied, but its answer can't be stored and read back: {why}");
            encoding::encode_as(&Reply::<A>::Unreadable(why), Encoding::Named)
        }
        Oldest::WithExact => {
            let why = "the command was applied, but no encoding can carry its answer";
            encoding::encode_as(&Reply::<A>::Applied(Err(Error::Unknown(why.into()))), Encoding::Postcard)
        }
        // The caller gets what a leader of its own release would send, even if CBOR turns `Some(None)` into `None`.
        Oldest::WithoutExact => encoding::encode_as(reply, Encoding::Cbor),
    })
}

impl Known {
    fn keep(&mut self, asker: Asker, reply: Option<Bytes>) {
        let Some(reply) = reply else { return drop(self.proposals.remove(&asker)) };
        while (self.answered.len() >= KEPT_MAX.0 || self.bytes > KEPT_MAX.1)
            && let Some(oldest) = self.answered.pop_front()
        {
            self.bytes -= self.proposals.remove(&oldest).flatten().map_or(0, |reply| reply.len());
        }
        self.bytes += reply.len();
        self.answered.push_back(asker);
        self.proposals.insert(asker, Some(reply));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Applied;

    #[test]
    fn each_release_gets_an_answer_in_an_encoding_that_it_knows() {
        let today = Shared::default().about(false);
        let release_0_1_3 = About { is_at_least_0_1_4: false, ..today };
        let release_0_1_2 = About { is_at_least_0_1_3: false, ..release_0_1_3 };

        // Only the exact and the named encoding tell this answer from `None`.
        let reply = Reply::Applied(Ok(Applied::Answered(Some(serde_json::Value::Null))));
        for (about, encoding) in
            [(today, Encoding::Named), (release_0_1_3, Encoding::Exact), (release_0_1_2, Encoding::Cbor)]
        {
            assert_eq!(Encoding::of(&encode_for(release(Some(about)), &reply).expect("an answer")), encoding);
        }
    }
}
