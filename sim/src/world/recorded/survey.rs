//! Repeats each server once on its own, to learn which messages arrived, and when.

use alloc::collections::{BTreeMap, VecDeque};
use alloc::vec::Vec;

use raftarium_core::{Instant, Message, Node, NodeId, Output, Payload, Rejection};
use raftarium_flight::{PastInput, Step, fingerprint};

use super::node::{Held, Watch, pass, poll};
use super::tape::{Part, Sending};
use crate::model::address::position;

/// A message at one of its ends.
#[derive(Clone, Copy, Debug)]
pub(super) struct MessageEnd {
    /// The number of the part.
    pub(super) part: usize,
    /// By the clock of this server.
    pub(super) at: Instant,
    /// The server at the other end.
    other: NodeId,
    fingerprint: u64,
}

impl MessageEnd {
    /// Returns the server at the other end.
    pub(super) const fn other(&self) -> NodeId {
        self.other
    }
}

/// The messages of one server, in order.
#[derive(Debug, Default)]
pub(super) struct Survey {
    pub(super) sent: Vec<MessageEnd>,
    pub(super) received: Vec<MessageEnd>,
    /// The highest id of any server that this one knows.
    pub(super) highest: u64,
    part: usize,
    now: Instant,
}

impl Survey {
    /// Repeats all parts of a server.
    pub(super) fn of(parts: &[Part]) -> Self {
        let mut survey = Self::default();
        let mut running: Option<(Node, Vec<Held>)> = None;
        for (place, part) in parts.iter().enumerate() {
            survey.part = place;
            let continues = place.checked_sub(1).is_some_and(|before| part.follows(&parts[before]));
            let (mut node, mut held) = running
                .take()
                .filter(|(node, _)| continues && node.checkpoint() == part.recording.node().checkpoint())
                .unwrap_or_else(|| (part.recording.node().clone(), Vec::new()));
            survey.knows(node.membership().all().into_iter().max());
            survey.knows(Some(node.id()));
            survey.now = part.recording.clocks().0;
            let mut cursor = part.recording.start();
            let played = loop {
                let played = match part.recording.next(&mut cursor) {
                    None | Some(Step::Stopped) => break Ok(()),
                    Some(Step::Input { at, input }) => pass(&mut node, &mut held, at, input, &mut survey),
                    Some(Step::Polled { outputs, done }) => poll(&mut node, &mut held, outputs, done, &mut survey),
                };
                if played.is_err() {
                    break played;
                }
            };
            // After a difference, the world stops the server, and starts again with the next part.
            running = played.is_ok().then_some((node, held));
        }
        survey
    }

    fn knows(&mut self, id: Option<NodeId>) {
        self.highest = self.highest.max(id.map_or(0, |id| id.0));
    }
}

impl Watch for Survey {
    fn gets(&mut self, _: &Node, at: Instant, input: &PastInput) {
        self.now = at;
        if let PastInput::Receive(message) = input {
            self.knows(Some(message.from));
            let (part, other, fingerprint) = (self.part, message.from, fingerprint(message));
            self.received.push(MessageEnd { part, at, other, fingerprint });
        }
    }

    fn rejects(&mut self, _: Rejection) {}

    fn sends(&mut self, message: Message) {
        self.knows(Some(message.to));
        let (part, at, other, fingerprint) = (self.part, self.now, message.to, fingerprint(&message));
        self.sent.push(MessageEnd { part, at, other, fingerprint });
    }

    fn handles(&mut self, output: Output<'_>) {
        if let Output::Persist { write, .. } = output {
            for entry in write.entries {
                if let Payload::Membership(membership) = &entry.payload {
                    self.knows(membership.all().into_iter().max());
                }
            }
        }
    }
}

/// Returns the messages that arrived, with the positions of their senders and receivers, and both ends. If several messages
/// are the same, the first that arrived is paired with the first that was sent. It can't have been sent earlier.
pub(super) fn first_copies(surveys: &[Survey]) -> Vec<(usize, usize, MessageEnd, MessageEnd)> {
    let mut open: BTreeMap<(usize, NodeId, u64), VecDeque<MessageEnd>> = BTreeMap::new();
    for (from, survey) in surveys.iter().enumerate() {
        for sent in &survey.sent {
            open.entry((from, sent.other, sent.fingerprint)).or_default().push_back(*sent);
        }
    }
    let mut pairs = Vec::new();
    for (to, survey) in surveys.iter().enumerate() {
        for received in &survey.received {
            let (from, id) = (position(received.other), NodeId(to as u64 + 1));
            let same = open.get_mut(&(from, id, received.fingerprint));
            pairs.extend(same.and_then(VecDeque::pop_front).map(|sent| (from, to, sent, *received)));
        }
    }
    pairs
}

/// Finds the origin of each received message, by server. `at` returns the time of a message at one of its ends. Several
/// messages can be the same. Each that arrived is then taken for the last one that was sent before.
pub(super) fn origins(surveys: &[Survey], at: impl Fn(NodeId, &MessageEnd) -> i64) -> Vec<Vec<Option<Sending>>> {
    let mut open: BTreeMap<(NodeId, NodeId, u64), Vec<(i64, u32)>> = BTreeMap::new();
    let ids = || (1..).map(NodeId);
    for (from, survey) in ids().zip(surveys) {
        for (number, sent) in (0..).zip(&survey.sent) {
            open.entry((from, sent.other, sent.fingerprint)).or_default().push((at(from, sent), number));
        }
    }
    let origins = ids().zip(surveys).map(|(to, survey)| {
        let origin = |received: &MessageEnd| {
            let (from, before) = (received.other, at(to, received));
            let same = open.get_mut(&(from, to, received.fingerprint))?;
            while same.pop_if(|(sent, _)| *sent > before).is_some() {}
            same.pop().map(|(_, number)| Sending { from, number })
        };
        let mut origins: Vec<_> = survey.received.iter().rev().map(origin).collect();
        origins.reverse();
        origins
    });
    origins.collect()
}
