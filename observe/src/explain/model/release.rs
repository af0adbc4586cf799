//! The release of a program, and the events that only some releases log.
//!
//! A missing line is evidence only if the release would have written it. Most lines that a rule can miss are in every
//! release, as `read/catalogue/README.md` lists. For the others, the rule asks [`Release::logs`] first.

use crate::explain::model::system::System;

/// A program with its version.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Release {
    system: System,
    /// `None` if the logs don't show it.
    version: Option<[u32; 3]>,
}

/// An event that only some releases log.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Occasion {
    /// etcd raises or clears an alarm. Since 3.6, only a later health check or a failed write can reveal an alarm.
    Alarm,
    /// One write to Raft's log takes more than a second.
    SlowWrite,
    /// A start begins to load a snapshot. HashiCorp's library logs this since 1.3.5.
    SnapshotLoad,
}

impl Release {
    /// Reads a version such as `3.5.16` or `v8.26.0-rc1`.
    pub(crate) fn new(system: System, version: Option<&str>) -> Self {
        Self { system, version: version.and_then(numbers) }
    }

    /// Whether the version is at least this one. `None` if the logs don't show it.
    pub(crate) fn is_at_least(self, version: [u32; 3]) -> Option<bool> {
        self.version.map(|own| own >= version)
    }

    /// Whether this release certainly writes a line about the event.
    pub(crate) fn logs(self, occasion: Occasion) -> bool {
        match (occasion, self.system) {
            (Occasion::Alarm, System::Etcd) => self.is_at_least([3, 6, 0]) == Some(false),
            (Occasion::SlowWrite, System::Etcd) => true,
            (Occasion::SnapshotLoad, System::Consul) => self.is_at_least([1, 13, 0]) == Some(true),
            (Occasion::SnapshotLoad, System::Nomad) => self.is_at_least([1, 4, 0]) == Some(true),
            _ => false,
        }
    }
}

fn numbers(text: &str) -> Option<[u32; 3]> {
    let mut numbers = text.trim_start_matches('v').split(['.', '-', '+']).map(|number| number.parse().ok());
    Some([numbers.next()??, numbers.next()??, numbers.next().flatten().unwrap_or(0)])
}
