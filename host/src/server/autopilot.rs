//! Replaces a dead voter by a spare server.

use raftarium_core::{Change, Instant, Transition};

use super::Server;

impl Server {
    /// Both changes are one step of joint consensus. So the number of voters stays, and a new leader finds no half-done work.
    pub(super) fn steer(&mut self, now: Instant) {
        if !self.node.is_leader() || !self.shared.condition().applies() {
            // Only a leader hears from all members, so its successor starts again. If the leader has halted, the silent voter may
            // have the last good copy.
            return self.autopilot.iter_mut().for_each(raftarium_ops::Autopilot::forget);
        }
        let Some(mut autopilot) = self.autopilot.take() else { return };
        let is_fit = |id: &_| {
            let about = self.links.about(*id, self.silence_max());
            about.is_some_and(|about| about.is_spare && !about.is_halted && about.version >= self.shared.version())
        };
        let spares = Vec::from_iter(self.node.membership().learners().iter().copied().filter(is_fit));
        if let Some((dead, spare)) = autopilot.replacement(now, &self.cluster_status(now, None), &spares)
            && self
                .node
                .change_membership(now, &[Change::AddVoter(spare), Change::Remove(dead)], Transition::Auto)
                .is_ok()
        {
            let (own, seconds) = (self.node.id(), autopilot.dead_after.as_secs_f32());
            tracing::warn!("{own}: {dead} has been silent for {seconds} s, so the autopilot replaces it by {spare}");
        }
        self.autopilot = Some(autopilot);
    }
}
