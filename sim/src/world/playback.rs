//! The events of a world that repeats a real cluster.
//!
//! A world knows its recordings only as a trait object. A program that opens none then contains no code for them.

use alloc::boxed::Box;
use core::fmt;
use core::hash::{Hash, Hasher};
use core::panic::{RefUnwindSafe, UnwindSafe};

use raftarium_core::{Instant, NodeId};

use crate::model::run::RUN_END;
use crate::world::World;
use crate::world::queue::Due;
use crate::world::view::View;

/// Recordings, and a position in them.
pub(crate) trait Player: Send + Sync + UnwindSafe + RefUnwindSafe {
    /// Carries out the next recorded event of `server`.
    fn play(&mut self, world: &mut World, server: NodeId);

    /// Whether the servers are no nodes of `raftarium-core`. The player must then [show](Self::show) them.
    fn is_foreign(&self) -> bool {
        false
    }

    /// Completes a view, with up to `entries` entries in each log.
    fn show(&self, _view: &mut View, _entries: usize) {}

    /// Returns a player at the same position.
    fn copy(&self) -> Box<dyn Player>;
}

/// The state of a replay. Comparisons ignore the player, because its position follows from the trace.
pub(crate) struct Playback {
    pub(crate) player: Box<dyn Player>,
    /// The time of the last event.
    pub(crate) end: Instant,
}

impl Clone for Playback {
    fn clone(&self) -> Self {
        Self { player: self.player.copy(), end: self.end }
    }
}

impl fmt::Debug for Playback {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Playback").field("end", &self.end).finish_non_exhaustive()
    }
}

impl PartialEq for Playback {
    fn eq(&self, other: &Self) -> bool {
        self.end == other.end
    }
}

impl Eq for Playback {}

impl Hash for Playback {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.end.hash(state);
    }
}

#[doc(hidden)]
impl World {
    /// Whether this world repeats recordings. Such a world takes no commands.
    #[must_use]
    pub const fn is_recorded(&self) -> bool {
        self.playback.is_some()
    }

    /// Whether this world repeats the [script](crate::Script) of another implementation of Raft.
    #[must_use]
    pub fn is_foreign(&self) -> bool {
        self.playback.as_ref().is_some_and(|playback| playback.player.is_foreign())
    }

    /// Returns the last moment of this world: the end of its recordings, or [`RUN_END`].
    #[must_use]
    pub fn last_moment(&self) -> Instant {
        self.playback.as_ref().map_or(RUN_END, |playback| playback.end)
    }

    /// Carries out the next event of a replay. Returns the server that it may have changed.
    pub(super) fn replay(&mut self, due: Due) -> Option<NodeId> {
        match due {
            Due::Recorded(server) => {
                let mut playback = self.playback.take()?;
                playback.player.play(self, server);
                self.playback = Some(playback);
                Some(server)
            }
            // The arrival of this packet was not recorded.
            Due::Arrival(packet) => {
                self.environment.network.take(packet);
                None
            }
            _ => None,
        }
    }
}
