//! Recordings of real servers as a timeline.

use alloc::string::String;
use alloc::vec::Vec;

use bytes::Bytes;
use raftarium_core::Instant;

use super::Timeline;
use crate::model::setup::SetupError;
use crate::world::World;
use crate::world::driver::Driver;
use crate::world::recorded::{Opened, RecordingsError};
use crate::world::script::Script;

/// The replay of a real cluster.
#[derive(Clone, Debug)]
pub struct Replay {
    /// The timeline, at its start. It takes no commands, and its clients and state machines are empty.
    pub timeline: Timeline,
    /// The time since 1970 at the start of the timeline.
    pub start: Instant,
    /// The time of the last event.
    pub end: Instant,
    /// Problems of the files, as sentences.
    pub notes: Vec<String>,
}

impl Replay {
    /// Returns the same replay for a program that only goes forward.
    #[doc(hidden)]
    #[must_use]
    pub fn driver(&self) -> Driver {
        Driver::go_on(self.timeline.world().clone(), Vec::new())
    }
}

impl Timeline {
    /// Opens the run of another implementation of Raft. The timeline takes no commands.
    ///
    /// # Errors
    ///
    /// If the script has no servers, or too many.
    pub fn of_script(script: Script) -> Result<Self, SetupError> {
        World::of_script(script).map(|world| Self::of(world.clone(), world))
    }

    /// Opens the [recordings](crate::flight) of one or more servers of a real cluster. Each file has a name for error
    /// messages. The order of the files does not matter.
    ///
    /// # Errors
    ///
    /// If a file is no recording, or the recordings do not belong together.
    pub fn of_recordings(files: impl IntoIterator<Item = (String, Bytes)>) -> Result<Replay, RecordingsError> {
        let Opened { world, start, end, notes } = World::of_recordings(files)?;
        Ok(Replay { timeline: Self::of(world.clone(), world), start, end, notes })
    }
}
