//! Makes a replication begin at the nextIndex of Figure 2.
//!
//! The core pipelines: it raises nextIndex as soon as it sends an entry, and the step `appends` loses that message. The
//! next request then names the lost entry as its previous entry. The follower rejects this request, and the leader goes
//! back, so the result is the same as in Figure 2.
//!
//! Without the consistency check, a follower with another entry at that index would accept the request, and acknowledge
//! an entry that was never sent again. That harm would come from pipelining, and no student could derive it from Figure 2.

use alloc::vec::Vec;

use raftarium_core::{LogIndex, Mistake, NodeId, ProgressState};

use super::{ManualWorld, Refusal};
use crate::model::address::position;
use crate::model::command::{Command, PacketAct};

impl ManualWorld {
    /// Lets the leader go back to the entries that it has sent to a follower in vain, if the follower wouldn't make it.
    pub(super) fn return_to_next_index(&mut self, leader: NodeId, follower: NodeId) -> Result<(), Refusal> {
        if !self.would_overlook_lost_entries(leader, follower) {
            return Ok(());
        }

        // Only a rejection lowers the core's nextIndex, so the follower checks this one heartbeat.
        let last_old = self.world.packets().map(|packet| packet.id).max();
        self.send_heartbeats(leader)?;
        let (heartbeat, others): (Vec<_>, Vec<_>) =
            self.waiting_after(last_old).into_iter().partition(|waiting| waiting.message.to == follower);
        self.act_on(&others, PacketAct::Drop)?;

        let mistakes = self.changes.without(Mistake::SkipPreviousEntry);
        self.command(Command::MakeMistakes { server: follower, mistakes })?;
        self.deliver(&heartbeat)?;
        self.change_rules(follower)?;

        // The rejection is not part of the story.
        self.decisions.clear();
        self.hear(leader, &[follower], LogIndex::MAX)?;
        self.journal.iter_mut().for_each(Vec::clear);
        Ok(())
    }

    /// Whether a follower would accept a request that follows entries which it has never received.
    fn would_overlook_lost_entries(&self, leader: NodeId, follower: NodeId) -> bool {
        if !self.changes.has(Mistake::SkipPreviousEntry) || self.term(follower) > self.term(leader) {
            return false;
        }
        let mut followers = self.world.node(leader).into_iter().flat_map(|node| node.followers());
        let Some(progress) = followers.find(|progress| progress.id() == follower) else { return false };

        let logs = self.logs();
        let previous = logs[position(leader)].prefix(progress.next().prev()).last();
        let log = &logs[position(follower)];

        let has_sent_ahead = progress.state() == ProgressState::Replicate && previous.index > progress.matched();
        has_sent_ahead && previous.index <= log.last().index && !log.contains(previous)
    }
}
