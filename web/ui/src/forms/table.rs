//! The one table of the settings that forms show and read.

use std::num::NonZeroU64;
use std::time::Duration;

use raftarium_sim::core::Settings;

use crate::forms::field::Field;

/// The place of a value in the settings.
pub(super) enum SettingPlace<'a> {
    Flag(&'a mut bool),
    Time(&'a mut Duration),
    Count(&'a mut u32),
    Bytes(&'a mut u64),
    Limit(&'a mut Option<NonZeroU64>),
}

/// Returns the field of each setting, with the place of its value.
pub(super) fn table(settings: &mut Settings) -> Vec<(Field, SettingPlace<'_>)> {
    macro_rules! rows {
        ($($kind:ident $name:ident, $($words:literal),*;)*) => {{
            // A new setting without a row doesn't compile.
            let Settings { $($name,)* seed: _, cluster: _, mistakes: _ } = settings;
            vec![$(row(SettingPlace::$kind($name), stringify!($name), [$($words),*])),*]
        }};
    }
    // The heading above the field, its label, its unit and its help.
    rows! {
        Flag pre_vote, "Elections", "PreVote", "", "Before an election, a server checks whether it could win, without raising the term.";
        Flag check_quorum, "", "CheckQuorum", "", "A leader steps down if it no longer hears from a majority.";
        Flag changes_need_majority, "", "Check membership changes", "", "A leader refuses a membership change that would stop writes.";
        Flag leader_stickiness, "", "Leader stickiness", "", "Servers that recently heard from a leader ignore vote requests.";
        Flag no_op_on_election, "", "No-op on election", "", "A new leader appends an empty entry, so that earlier entries can commit.";
        Time election_timeout_min, "", "Shortest election timeout", "", "";
        Time election_timeout_max, "", "Longest election timeout", "", "";
        Time heartbeat_interval, "", "Heartbeat interval", "", "";
        Count backoff_doublings_max, "", "Backoff", "doublings", "";
        Count priority, "", "Priority", "", "";
        Flag leases, "Reads", "Leases", "", "Leaders may answer reads at once, relying on clocks. All servers need the same value.";
        Count clock_drift_ppm_max, "", "Maximum clock drift", "ppm", "";
        Flag use_reject_hints, "Replication", "Fast backtracking", "", "Off: a leader goes back one entry at a time, as in Figure 2.";
        Flag forward_proposals, "", "Forward proposals", "", "Followers forward proposals to the leader.";
        Count max_append_entries, "", "Entries per message", "at most", "";
        Bytes max_append_bytes, "", "Bytes per message", "at most", "";
        Count max_in_flight_appends, "", "Messages in flight", "at most", "";
        Bytes max_in_flight_bytes, "", "Bytes in flight", "at most", "";
        Bytes max_command_bytes, "", "Bytes per command", "at most", "";
        Bytes max_uncommitted_bytes, "", "Uncommitted bytes", "at most", "4294967295 is reserved: with it, vote messages carry no commit index, as in Figure 2.";
        Bytes max_unapplied_bytes, "", "Unapplied bytes", "at most", "";
        Limit snapshot_after_entries, "Snapshots", "Snapshot by count", "entries", "Empty: the number of entries does not matter.";
        Limit snapshot_after_bytes, "", "Snapshot by size", "bytes", "Empty: the size of the log does not matter.";
        Count keep_compacted_entries, "", "Keep after a snapshot", "entries", "A follower that lacks only these entries receives them instead of the snapshot.";
    }
}

fn row<'a>(
    place: SettingPlace<'a>,
    id: &str,
    [heading, label, unit, help]: [&'static str; 4],
) -> (Field, SettingPlace<'a>) {
    let field = match &place {
        SettingPlace::Flag(on) => Field::flag(id, label, **on),
        SettingPlace::Time(time) => Field::ms(id, label, **time),
        SettingPlace::Count(count) => Field::number(id, label, count.to_string(), unit),
        SettingPlace::Bytes(bytes) => Field::number(id, label, bytes.to_string(), unit),
        SettingPlace::Limit(limit) => Field::limit(id, label, **limit, unit),
    };
    (Field { heading: (!heading.is_empty()).then_some(heading), ..field.with_help(help) }, place)
}
