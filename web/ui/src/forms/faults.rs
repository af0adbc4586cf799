//! Forms for disks, clocks and delayed crashes.

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, DiskSettings, View};

use crate::forms::field::{Field, Filled, MS, PERCENT};
use crate::forms::{merged, those};

pub(crate) const DISK_ABOUT: &str = "The new values apply to new writes.";
pub(crate) const CLOCK_ABOUT: &str = "Leases rely on accurate clocks.";
pub(crate) const CRASH_ABOUT: &str =
    "The server loses power after this many more outputs, such as messages and writes.";

pub(crate) fn disk_fields(server: Option<NodeId>, view: &View) -> Vec<Field> {
    let one = server.and_then(|id| view.servers.iter().find(|server| server.id == id));
    let now = one.or_else(|| view.servers.first()).map_or_else(DiskSettings::default, |server| server.disk);
    vec![
        Field::ms("write_min", "Shortest write", now.write_min)
            .with_help("Time until the data is in the disk’s cache."),
        Field::ms("write_max", "Longest write", now.write_max),
        Field::ms("sync_min", "Shortest fsync", now.sync_min)
            .with_help("Time from the cache until the data survives a power failure."),
        Field::ms("sync_max", "Longest fsync", now.sync_max),
        Field::percent("torn", "Torn writes", now.torn_ppm)
            .with_help("How often a power failure cuts the last write short."),
        Field::flag("stalled", "Stalled", now.stalled).with_help("The disk finishes no writes."),
        Field::flag("full", "Full", now.full).with_help("The server stops at its next write."),
        Field::flag("lies", "fsync lies", now.lies).with_help("The disk confirms writes that are only in its cache."),
    ]
}

/// Changes only the values that differ from the first ones in the form, because disks may have different settings.
pub(crate) fn disk_commands(server: Option<NodeId>, view: &View, filled: &Filled<'_>) -> Result<Vec<Command>, String> {
    let first = disk_fields(server, view);
    let mut commands = Vec::new();
    for server in those(server, view) {
        let own = disk_fields(Some(server), view);
        let new = merged(own.clone(), filled.0, &first);
        let settings = disk(&own, &Filled(&new))?;
        if view.servers.iter().any(|view| view.id == server && view.disk != settings) {
            commands.push(Command::SetDisk { server, settings });
        }
    }
    Ok(commands)
}

fn disk(before: &[Field], filled: &Filled<'_>) -> Result<DiskSettings, String> {
    let (write_min, write_max) = filled.range(before, "write_min", "write_max")?;
    let (sync_min, sync_max) = filled.range(before, "sync_min", "sync_max")?;
    Ok(DiskSettings {
        write_min,
        write_max,
        sync_min,
        sync_max,
        torn_ppm: filled.percent("torn")?,
        lies: filled.is_on("lies"),
        stalled: filled.is_on("stalled"),
        full: filled.is_on("full"),
    })
}

pub(crate) fn clock_fields(server: NodeId, view: &View) -> Vec<Field> {
    let found = view.servers.iter().find(|view| view.id == server);
    let drift = found.map_or(0, |view| view.clock.drift_ppm);
    vec![
        Field::number("drift", "Too fast by", crate::forms::field::shown(drift.into(), PERCENT), "%")
            .with_help("Negative: too slow."),
        Field::number("jump", "Set forward by", "0".to_owned(), "ms").with_help("Negative: back."),
    ]
}

pub(crate) fn clock_commands(server: NodeId, filled: &Filled<'_>) -> Result<Vec<Command>, String> {
    let drift = filled.signed("drift", PERCENT)?;
    let drift_ppm = i32::try_from(drift).unwrap_or(if drift < 0 { i32::MIN } else { i32::MAX });
    let by_us = filled.signed("jump", MS)?;
    let jump = (by_us != 0).then_some(Command::JumpClock { server, by_us });
    Ok(std::iter::once(Command::SetClock { server, drift_ppm }).chain(jump).collect())
}

pub(crate) fn crash_fields() -> Vec<Field> {
    vec![Field::number("outputs", "After", "3".to_owned(), "outputs")]
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::fixture;
    use crate::forms::Value;

    #[test]
    fn a_form_for_all_disks_changes_only_the_new_values() {
        let mut timeline = fixture::timeline(3);
        let full = DiskSettings { full: true, ..DiskSettings::default() };
        timeline.dispatch(Command::SetDisk { server: NodeId(2), settings: full }).expect("valid settings");
        let view = timeline.view();
        let mut fields = disk_fields(None, &view);
        assert_eq!(disk_commands(None, &view, &Filled(&fields)), Ok(vec![]));
        fields[1].value = Value::Text { text: "40".into(), unit: "ms" };
        let set = |id: u64, full: bool| {
            let settings = DiskSettings { write_max: Duration::from_millis(40), full, ..DiskSettings::default() };
            Command::SetDisk { server: NodeId(id), settings }
        };
        let commands = vec![set(1, false), set(2, true), set(3, false)];
        assert_eq!(disk_commands(None, &view, &Filled(&fields)), Ok(commands));
    }

    #[test]
    fn a_clock_drifts_and_jumps_only_if_chosen() {
        let (view, server) = (fixture::view(3), NodeId(2));
        let mut fields = clock_fields(server, &view);
        assert_eq!(clock_commands(server, &Filled(&fields)), Ok(vec![Command::SetClock { server, drift_ppm: 0 }]));
        fields[0].value = Value::Text { text: "-12.5".into(), unit: "%" };
        fields[1].value = Value::Text { text: "-300".into(), unit: "ms" };
        let commands =
            vec![Command::SetClock { server, drift_ppm: -125_000 }, Command::JumpClock { server, by_us: -300_000 }];
        assert_eq!(clock_commands(server, &Filled(&fields)), Ok(commands));
    }
}
