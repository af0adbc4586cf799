//! The state machine of a service.

mod migration;

use raftarium_core::sessions::SessionLimits;
use serde::Serialize;
use serde::de::DeserializeOwned;

pub use self::migration::Migration;
use crate::error::Result;

/// The state that all servers share, and the commands that change it.
///
/// Each server applies the same commands in the same order, and must get the same state. So [`apply`](Self::apply) may
/// depend only on the state, the command and [`At`]: not on clocks, random numbers, the order of a hash map, other files or the server.
/// The state, the commands and the answers are stored with `serde`. To change them later, see [`VERSION`](Self::VERSION).
///
/// ```
/// use raftarium::{At, StateMachine};
///
/// #[derive(Default, serde::Serialize, serde::Deserialize)]
/// struct Counter(u64);
///
/// impl StateMachine for Counter {
///     type Command = u64;
///     type Answer = u64;
///
///     fn apply(&mut self, add: u64, _: At) -> u64 {
///         self.0 += add;
///         self.0
///     }
/// }
/// ```
pub trait StateMachine: Default + Serialize + DeserializeOwned + Send + 'static {
    /// A change of the state.
    type Command: Serialize + DeserializeOwned + Send + 'static;
    /// The result of a command.
    type Answer: Clone + Serialize + DeserializeOwned + Send + 'static;

    /// The version of the service. Raise it with each change of behaviour, and with each change of the types of the commands, the
    /// answers or the state.
    ///
    /// Servers are upgraded one at a time. When all voters have a version, and have read back the same state with it, the
    /// cluster switches to it, at the same index on all servers. Until then, [`At::version`] is the old one, and `apply` must behave like the old program.
    /// After the switch, there is no way back, and each server takes a snapshot. So the next version can drop the old behaviour.
    /// Count without gaps, because a program that is more than one version above the version in force halts at a command.
    ///
    /// Values are stored with the names of their fields and variants. You can add fields with defaults, add and reorder variants
    /// and fields, and widen numbers. After any other change, the new program either keeps each stored value, or refuses it with the
    /// name of the field before the cluster switches. Data of release 0.1.3 and earlier has no names, so upgrade Raftarium first,
    /// without changing a type. A value whose readable form is inexact is stored in CBOR, with fewer checks.
    const VERSION: u32 = 0;

    /// The most bytes of an encoded state that wait in memory, for a snapshot or a backup. For a large state, choose
    /// `Some(16 << 20)`. Further bytes then wait on the disk.
    ///
    /// A server reads each encoded state back. With a limit, it does so in several passes, each with a share of the elements of
    /// lists and maps. So `Deserialize` can meet a state with missing elements. If that fails, the server compares the whole state,
    /// which takes three times its memory.
    const SNAPSHOT_MEMORY: Option<usize> = None;

    /// Returns the first version that can read this command. The command waits until the cluster has switched to it, and is
    /// refused after the timeout of calls.
    ///
    /// Return the new version for a new variant, for a new field that doesn't have its default, and for a number that the old type
    /// can't hold. Otherwise, such a command is refused at once while a voter with the old version runs, and halts a server that
    /// starts the old version later.
    fn needs(_command: &Self::Command) -> u32 {
        0
    }

    /// Reads the state that an earlier version of the program has stored. The result must equal the state that this program
    /// gets from the same commands, because each server migrates its own last snapshot, and applies the later commands. So `apply`
    /// must maintain a field that this function computes, also before the switch. By default, the stored fields are read by their names.
    ///
    /// # Errors
    ///
    /// If the stored state has another type, or has a field that would be lost. The server then doesn't start.
    fn migrate(old: &mut Migration<'_>) -> Result<Self> {
        old.read()
    }

    /// Applies a command.
    fn apply(&mut self, command: Self::Command, at: At) -> Self::Answer;

    /// Returns a copy of the state for a snapshot, if copies are cheap. Commands then go on while the copy is written. Without
    /// a copy, they wait until the state is encoded and hashed, which takes up to two seconds for 100 MB.
    fn copy(&self) -> Option<Self> {
        None
    }

    /// Returns the next time at which readers see another state without a command, such as the end of a time to live. `None` if
    /// there is no such time. It runs after each batch of commands.
    ///
    /// Only an entry advances the time of the cluster. So a read after this time appends one, at most once a second. By default,
    /// each second can make a difference. If your readers ignore the time, return `None`: an idle cluster then appends nothing.
    fn next_expiry(&self, at: At) -> Option<u64> {
        Some(at.time_ms.saturating_add(1_000))
    }

    /// Returns the limits of the sessions in a new cluster. All servers must return the same ones.
    #[must_use]
    fn session_limits() -> SessionLimits {
        let number = |number| std::num::NonZeroU32::new(number).expect("not zero");
        let idle_max = Some(std::time::Duration::from_secs(60 * 60));
        SessionLimits { sessions_max: number(100_000), answers_max: number(4_096), idle_max }
    }

    /// Changes the limits of the sessions, if this command asks for it. [`apply`](Self::apply) gets the command, too.
    fn limit_sessions(_command: &Self::Command, _limits: &mut SessionLimits) {}
}

/// The position of a command in the history of the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct At {
    /// Grows with each command. Two commands never have the same index.
    ///
    /// It is smaller than 2<sup>53</sup>. After a restore or a recovery, it jumps past the indexes that were lost.
    pub index: u64,
    /// The time of the cluster, in milliseconds since 1970. It is the same on all servers, and never goes back. Use no other
    /// clock for times to live.
    ///
    /// The leader writes its clock into each command, unless that clock is ahead of those of most servers. If it is behind an
    /// earlier leader's, the time advances slightly slower until both agree. A jump of a clock counts only after it has lasted
    /// for a minute. A read gets a time that is about a second old at most, unless the state
    /// [can't have changed](StateMachine::next_expiry) since.
    pub time_ms: u64,
    /// The [version](StateMachine::VERSION) whose behaviour is in force.
    pub version: u32,
}

impl At {
    /// Returns a position, for tests of a state machine.
    #[must_use]
    pub const fn new(index: u64, time_ms: u64) -> Self {
        Self { index, time_ms, version: 0 }
    }

    /// Returns the same position with another version, for tests of a state machine.
    #[must_use]
    pub const fn with_version(self, version: u32) -> Self {
        Self { version, ..self }
    }
}

/// A state machine for tests.
#[cfg(test)]
pub(crate) mod tests {
    use std::collections::BTreeMap;

    use serde::{Deserialize, Serialize};

    use super::*;

    /// Keys with values. A command sets a value, and returns the old one.
    #[derive(Clone, Default, Serialize, Deserialize)]
    pub(crate) struct Pairs(pub(crate) BTreeMap<String, String>);

    impl StateMachine for Pairs {
        type Command = (String, String);
        type Answer = Option<String>;

        fn apply(&mut self, (key, value): (String, String), _: At) -> Option<String> {
            self.0.insert(key, value)
        }
    }
}
