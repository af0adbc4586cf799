//! A record of the messages that a step delivers, from which `moves/` makes the pictures inside that step.

use alloc::vec::Vec;

use raftarium_core::{LogIndex, Message, NodeId, Progress, ProgressState};

use super::effects::Decided;
use super::{ManualWorld, Waiting};
use crate::outlook::log::Log;
use crate::whiteboard::step::Step;

/// Messages that have travelled together.
#[derive(Clone)]
pub(crate) struct Delivery {
    pub(crate) messages: Vec<Message>,
    /// The logs before the messages arrived.
    pub(crate) logs: Vec<Log>,
    /// What the leaders knew about their followers at that time.
    pub(crate) guesses: Vec<Guess>,
    /// The decisions of the receivers.
    pub(crate) decisions: Vec<Decided>,
}

/// A leader's guess where the log of a follower ends.
#[derive(Clone, Copy)]
pub(crate) struct Guess {
    pub(crate) leader: NodeId,
    pub(crate) follower: NodeId,
    /// nextIndex as in Figure 2, where only a reply raises it.
    pub(crate) next: LogIndex,
    /// The index that a request from this nextIndex checks. It is never inside the leader's snapshot.
    pub(crate) checked: LogIndex,
}

impl Guess {
    /// Finds the guess of a leader about a follower.
    pub(crate) fn among(guesses: &[Self], link: (NodeId, NodeId)) -> Option<Self> {
        guesses.iter().copied().find(|guess| (guess.leader, guess.follower) == link)
    }
}

impl ManualWorld {
    /// Plays a step on a copy of the stage. Returns that copy and its deliveries, or `None` if the step is impossible.
    pub(crate) fn rehearse(&self, step: &Step) -> Option<(Self, Vec<Delivery>)> {
        let mut stage = Self { journal: Some(Vec::new()), ..self.clone() };
        stage.play(step).ok()?;
        let journal = stage.journal.take()?;
        Some((stage, journal))
    }

    /// Returns the guesses of all leaders.
    pub(crate) fn guesses(&self) -> Vec<Guess> {
        let mut guesses = Vec::new();
        for leader in self.ids() {
            let Some(node) = self.world.node(leader) else { continue };
            guesses.extend(node.followers().iter().map(|progress| {
                let next = next_index(progress);
                Guess { leader, follower: progress.id(), next, checked: next.prev().max(node.log().base().index) }
            }));
        }
        guesses
    }

    /// Returns the record of messages that are about to arrive. `None` if the stage keeps no journal.
    pub(super) fn begin_delivery(&self, messages: &[Waiting]) -> Option<Delivery> {
        self.journal.as_ref()?;
        let messages = messages.iter().map(|waiting| waiting.message.clone()).collect();
        Some(Delivery { messages, logs: self.logs(), guesses: self.guesses(), decisions: Vec::new() })
    }
}

/// Takes back the raises of nextIndex that come from pipelining.
fn next_index(progress: &Progress) -> LogIndex {
    if progress.state() == ProgressState::Replicate { progress.matched().next() } else { progress.next() }
}
