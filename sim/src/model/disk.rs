//! The speed, the faults and the damage of a disk.

use core::fmt;
use core::time::Duration;

use serde::{Deserialize, Serialize};

use crate::model::setup::{CERTAIN_PPM, DURATION_MAX, SetupError, between};

/// The speed and the faults of a disk. It carries out one write after the other. A power failure loses all writes that
/// are not durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct DiskSettings {
    /// The shortest time until a write reaches the disk's cache. From then on, the write survives the end of the
    /// process.
    #[serde(with = "raftarium_core::milliseconds")]
    pub write_min: Duration,
    /// The longest time until a write reaches the cache.
    #[serde(with = "raftarium_core::milliseconds")]
    pub write_max: Duration,
    /// The shortest time from the cache to durable storage (`fsync`). From then on, the write survives a power failure.
    #[serde(with = "raftarium_core::milliseconds")]
    pub sync_min: Duration,
    /// The longest time from the cache to durable storage.
    #[serde(with = "raftarium_core::milliseconds")]
    pub sync_max: Duration,
    /// The share of power failures that leave some unfinished writes on the disk and the next one in part, in parts per
    /// million.
    pub torn_ppm: u32,
    /// Whether the disk reports a write as durable when it is only in the cache. A power failure then loses the write.
    pub lies: bool,
    /// Whether the disk is stalled, so that no write finishes.
    pub stalled: bool,
    /// Whether the disk is full. A server that has to write then stops.
    pub full: bool,
}

impl Default for DiskSettings {
    /// Writes take 1 to 3 ms, and there are no faults.
    fn default() -> Self {
        Self {
            write_min: Duration::from_millis(1),
            write_max: Duration::from_millis(3),
            sync_min: Duration::ZERO,
            sync_max: Duration::ZERO,
            torn_ppm: 0,
            lies: false,
            stalled: false,
            full: false,
        }
    }
}

impl DiskSettings {
    /// Whether a write to this disk finishes.
    pub(crate) const fn takes_writes(&self) -> bool {
        !self.stalled && !self.full
    }

    /// Checks all numbers.
    ///
    /// # Errors
    ///
    /// Names the first invalid setting, its value and the allowed range.
    pub fn check(&self) -> Result<(), SetupError> {
        between("disk.write_min", self.write_min, Duration::ZERO, DURATION_MAX)?;
        between("disk.write_max", self.write_max, self.write_min, DURATION_MAX)?;
        between("disk.sync_min", self.sync_min, Duration::ZERO, DURATION_MAX)?;
        between("disk.sync_max", self.sync_max, self.sync_min, DURATION_MAX)?;
        if self.torn_ppm > CERTAIN_PPM {
            let (given, max) = (self.torn_ppm.into(), CERTAIN_PPM.into());
            return Err(SetupError::OutOfRange { name: "disk.torn_ppm", given, min: 0, max, unit: "" });
        }
        Ok(())
    }
}

/// A damaged record on a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Corruption {
    /// The position of the record, from 0.
    pub record: u64,
    /// The number of records on the disk.
    pub of: u64,
}

impl fmt::Display for Corruption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "record {} of {} on its disk is damaged", self.record + 1, self.of)
    }
}
