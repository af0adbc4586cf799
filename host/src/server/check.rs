//! A server's check before a [switch](super::switch): at a mark in the log, it hashes its state, and reads the state back as it
//! would for the first snapshot after the switch. The leader learns the result from [`About`](crate::net::link::About).

use std::sync::Arc;

use super::applier::Applier;
use super::saving::Saving;
use crate::error::catch_panic;
use crate::net::link::Check;
use crate::sys::Locked;

/// The progress of this server's checks.
#[derive(Debug, Default)]
pub(super) struct OwnCheck {
    pub(super) check: Check,
    /// The hash at the mark, while the state is read back.
    hash: Option<Result<u64, String>>,
    /// The reason for which the last finished check has failed.
    pub(super) failure: Option<String>,
}

impl Applier {
    /// Begins a check at the last applied entry, which is a mark, if this program waits for a switch.
    pub(super) fn check_for_switch(&self) {
        // Nobody waits for a mark that was in the log before this server started.
        let waits = self.state.version() < self.service.version || !self.state.uses_names();
        if !waits || self.last <= self.last_at_start {
            return;
        }
        if std::mem::replace(&mut self.shared.own_check.locked().check, Check::Running) == Check::Running {
            return;
        }

        // This is the hash of `compare`, so the order in sequences counts.
        let shared = Arc::clone(&self.shared);
        self.with_state(move |state| {
            let hash = catch_panic(|| state.ordered_digest()).flatten().map(|ordered| ordered.hash());
            shared.own_check.locked().hash = Some(hash);
        });

        // The background thread takes its work in order, so the hash is there before the state is read back.
        let (at, shared) = (self.last, Arc::clone(&self.shared));
        let finish = move |saved: Result<_, String>| {
            let mut own = shared.own_check.locked();
            let hash = saved.and(own.hash.take().expect("the hash comes first"));
            own.check = hash.as_ref().map_or(Check::Failed { at }, |&hash| Check::Passed { at, hash });
            own.failure = hash.err();
        };
        self.save(Saving::with_names(Box::new(finish)));
    }
}
