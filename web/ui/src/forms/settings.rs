//! The form for the settings of servers.

use std::ops::RangeInclusive;
use std::time::Duration;

use raftarium_sim::core::{Config, DOUBLINGS_MAX, DRIFT_PPM_MAX, NodeId, Settings};
use raftarium_sim::{Command, View, World};

use crate::forms::field::{DAY_US, Field, Filled, MS, shown};
use crate::forms::presets::{PRESETS, Preset, preset};
use crate::forms::table::{SettingPlace, table};
use crate::forms::{merged, those};

pub(crate) const ABOUT: &str = "The new values take effect at once, except for leases.";

/// The field that fills in all others with the settings of a well-known system.
pub(crate) const PRESET: &str = "preset";
/// The number of fields before those of [`of`].
const OWN: usize = 2;

const SHORTEST: &str = "election_timeout_min";
const LONGEST: &str = "election_timeout_max";

/// The fields that allow less than their type does, each with its decimals and its values in their smallest parts.
const LIMITS: [(&str, u32, RangeInclusive<i64>); 6] = [
    (SHORTEST, MS, 2..=DAY_US),
    (LONGEST, MS, 2..=DAY_US),
    ("backoff_doublings_max", 0, 0..=DOUBLINGS_MAX as i64),
    ("clock_drift_ppm_max", 0, 0..=DRIFT_PPM_MAX as i64),
    ("max_append_entries", 0, 1..=u32::MAX as i64),
    ("max_in_flight_appends", 0, 1..=u32::MAX as i64),
];

pub(crate) fn fields(server: Option<NodeId>, view: &View, world: &World) -> Vec<Field> {
    let first = those(server, view).into_iter().find_map(|id| world.settings(id).cloned());
    let presets: Vec<(&str, &str)> = [("", "the current settings")]
        .into_iter()
        .chain(PRESETS.iter().map(|preset| (preset.id, preset.name)))
        .collect();
    let own: [Field; OWN] = [
        Field::choice(PRESET, "Start from", "", &presets),
        Field::flag("restart", "Restart now", false)
            .with_help("Only leases need a restart. Without it, they change when the server next starts."),
    ];
    own.into_iter().chain(of(&first.unwrap_or_default())).collect()
}

/// Fills in all settings after the choice of a preset. `first` are the fields before any change.
pub(crate) fn fill_in(fields: &[Field], first: &[Field]) -> Vec<Field> {
    let before = read(&Filled(first), &Settings::plain()).unwrap_or_else(|_| Settings::plain());
    let settings = match preset(Filled(fields).chosen(PRESET)) {
        Some(preset) => (preset.of)(&before),
        None => before,
    };
    fields.iter().take(OWN).cloned().chain(of(&settings)).collect()
}

/// Returns a field for each setting. Its identifier is the name of the setting in files.
pub(crate) fn of(now: &Settings) -> Vec<Field> {
    table(&mut now.clone()).into_iter().map(|(field, _)| field).collect()
}

/// Reads the settings from their fields. `now` has those without a field.
///
/// # Errors
///
/// A sentence in the words and the units of the form, if a server would refuse the settings.
pub(crate) fn read(filled: &Filled<'_>, now: &Settings) -> Result<Settings, String> {
    for (id, digits, allowed) in LIMITS {
        filled.within(id, digits, allowed)?;
    }
    let timeouts = filled.range(&of(now), SHORTEST, LONGEST)?;
    check_heartbeat(filled, timeouts.0)?;
    if filled.is_on("leases") && !filled.is_on("leader_stickiness") {
        let [leases, needed] = ["leases", "leader_stickiness"].map(|id| filled.label(id));
        return Err(format!("“{leases}” needs “{needed}”, because a lease relies on servers that refuse to vote."));
    }

    let mut settings = now.clone();
    for (Field { id, .. }, place) in table(&mut settings) {
        match place {
            SettingPlace::Flag(value) => *value = filled.is_on(&id),
            SettingPlace::Time(value) => *value = filled.ms(&id)?,
            SettingPlace::Count(value) => *value = filled.count(&id)?,
            SettingPlace::Bytes(value) => *value = filled.bytes(&id)?,
            SettingPlace::Limit(value) => *value = filled.limit(&id)?,
        }
    }
    (settings.election_timeout_min, settings.election_timeout_max) = timeouts;
    Ok(settings)
}

fn check_heartbeat(filled: &Filled<'_>, shortest_timeout: Duration) -> Result<(), String> {
    const ID: &str = "heartbeat_interval";
    let timeout = shortest_timeout.as_micros() as i64;
    if (1..timeout).contains(&filled.signed(ID, MS)?) {
        return Ok(());
    }
    Err(format!(
        "{}, but must be more than 0 and less than the shortest election timeout, which is {} ms.",
        filled.statement(ID),
        shown(timeout, MS)
    ))
}

/// Changes only the settings that differ from the first values in the form, because servers may have different
/// settings. After the choice of a preset, all servers get all values.
pub(crate) fn commands(
    server: Option<NodeId>,
    view: &View,
    world: &World,
    filled: &Filled<'_>,
) -> Result<Vec<Command>, String> {
    let first = fields(server, view, world);
    let has_preset = !filled.chosen(PRESET).is_empty();
    let restart = if filled.is_on("restart") { Restart::Now } else { Restart::Later };
    let mut commands = Vec::new();
    for server in those(server, view) {
        let Some(now) = world.settings(server) else { continue };
        let all = filled.0.get(OWN..).unwrap_or_default();
        let new = if has_preset { all.to_vec() } else { merged(of(now), all, &first[OWN..]) };
        let up = view.servers.iter().any(|view| view.id == server && view.role.is_some());
        commands.extend(configure(server, now, read(&Filled(&new), now)?, if up { restart } else { Restart::Later }));
    }
    Ok(commands)
}

/// Returns the commands that give all servers the settings of a preset.
pub(crate) fn apply(preset: &Preset, view: &View, world: &World) -> Vec<Command> {
    let servers = view.servers.iter().filter_map(|server| Some((server.id, world.settings(server.id)?)));
    servers.flat_map(|(id, now)| configure(id, now, (preset.of)(now), Restart::Later)).collect()
}

/// Returns the commands that give the newest server the settings that most others have.
pub(crate) fn like_the_others(world: &World) -> Vec<Command> {
    let all: Vec<_> = (1..).map(NodeId).map_while(|id| Some((id, world.settings(id)?))).collect();
    let Some((&(new, now), others)) = all.split_last() else { return Vec::new() };
    let for_it = |(_, settings): &(NodeId, &Settings)| Settings {
        seed: now.seed,
        cluster: now.cluster,
        mistakes: now.mistakes,
        priority: now.priority,
        ..Settings::clone(settings)
    };
    let others: Vec<Settings> = others.iter().map(for_it).collect();
    let usual = others.iter().max_by_key(|one| others.iter().filter(|other| other == one).count());
    let restart = |wanted: &Settings| if wanted.leases == now.leases { Restart::Later } else { Restart::Now };
    usual
        .filter(|wanted| *wanted != now)
        .map_or_else(Vec::new, |wanted| configure(new, now, wanted.clone(), restart(wanted)))
}

/// Whether a server restarts to apply all settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Restart {
    Now,
    Later,
}

/// Returns the commands that change the settings of a server. A running server refuses all new settings if they change
/// its leases. Without a restart, it therefore first gets the others.
fn configure(server: NodeId, now: &Settings, wanted: Settings, restart: Restart) -> Vec<Command> {
    let set = |settings: Settings| Command::Configure { server, settings: Box::new(settings) };
    if restart == Restart::Now {
        return vec![set(wanted), Command::Kill { server }, Command::Restart { server }];
    }
    if wanted == *now {
        return Vec::new();
    }
    let mut live = Settings { leases: now.leases, ..wanted.clone() };
    if now.leases {
        live.leader_stickiness = true;
        live.election_timeout_min = now.election_timeout_min;
    }
    let goes_first = live != wanted && live != *now && Config::new(live.clone()).is_ok();
    goes_first.then_some(live).into_iter().chain([wanted]).map(set).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use crate::forms::Value;

    fn with(mut fields: Vec<Field>, id: &str, value: Value) -> Vec<Field> {
        fields.iter_mut().find(|field| field.id == id).expect("the field exists").value = value;
        fields
    }

    fn number(text: &str) -> Value {
        Value::Text { text: text.to_owned(), unit: "" }
    }

    fn configured(commands: &[Command]) -> Vec<(NodeId, &Settings)> {
        let settings = |command| match command {
            &Command::Configure { server, ref settings } => Some((server, &**settings)),
            _ => None,
        };
        commands.iter().filter_map(settings).collect()
    }

    #[test]
    fn an_error_has_the_label_the_unit_and_the_real_limit() {
        let beat = "but must be more than 0 and less than the shortest election timeout, which is";
        let cases = [
            ("heartbeat_interval", "500", format!("Heartbeat interval is 500 ms, {beat} 150 ms.")),
            ("heartbeat_interval", "-5", format!("Heartbeat interval is -5 ms, {beat} 150 ms.")),
            ("heartbeat_interval", "0", format!("Heartbeat interval is 0 ms, {beat} 150 ms.")),
            (SHORTEST, "30", format!("Heartbeat interval is 50 ms, {beat} 30 ms.")),
            (LONGEST, "0", "Longest election timeout is 0 ms, but must be between 0.002 and 86400000 ms.".into()),
            ("backoff_doublings_max", "-1", "Backoff is -1 doublings, but must be between 0 and 32 doublings.".into()),
            ("max_append_entries", "0", "Entries per message is 0, but must be between 1 and 4294967295.".into()),
        ];
        for (id, text, expected) in cases {
            assert_eq!(read(&Filled(&typed(id, text)), &Settings::plain()), Err(expected));
        }
    }

    #[test]
    fn a_server_accepts_all_settings_that_the_form_accepts() {
        let texts = ["-1", "0", "0.001", "0.002", "1", "32", "33", "150", "499999", "500000", "86400001", "4294967296"];
        for field in of(&Settings::plain()) {
            let forms = match field.value {
                Value::Flag(on) => vec![with(of(&Settings::plain()), &field.id, Value::Flag(!on))],
                _ => texts.map(|text| typed(&field.id, text)).into(),
            };
            for settings in forms.iter().filter_map(|fields| read(&Filled(fields), &Settings::plain()).ok()) {
                let mut timeline = fixture::timeline(3);
                let configure = Command::Configure { server: NodeId(1), settings: Box::new(settings) };
                assert_eq!(timeline.dispatch(configure).err(), None, "{}", field.id);
            }
        }
    }

    /// Returns the usual fields, with another text in one of them.
    fn typed(id: &str, typed: &str) -> Vec<Field> {
        let mut fields = of(&Settings::plain());
        for field in fields.iter_mut().filter(|field| field.id == id) {
            if let Value::Text { text, .. } = &mut field.value {
                typed.clone_into(text);
            }
        }
        fields
    }

    #[test]
    fn an_unchanged_form_does_nothing() {
        let timeline = fixture::settled(3);
        let (view, world) = (timeline.view(), timeline.world());
        assert_eq!(commands(None, &view, world, &Filled(&fields(None, &view, world))), Ok(vec![]));
    }

    #[test]
    fn a_changed_field_leaves_the_other_settings_of_each_server_alone() {
        let mut timeline = fixture::settled(3);
        let settings = Box::new(Settings { priority: 7, ..Settings::plain() });
        timeline.dispatch(Command::Configure { server: NodeId(2), settings }).expect("valid settings");
        let (view, world) = (timeline.view(), timeline.world());
        let changed = with(fields(None, &view, world), "heartbeat_interval", number("20"));
        let commands = commands(None, &view, world, &Filled(&changed)).expect("valid");
        let seen: Vec<(u64, u32, u128)> = configured(&commands)
            .iter()
            .map(|(server, settings)| (server.0, settings.priority, settings.heartbeat_interval.as_millis()))
            .collect();
        assert_eq!((commands.len(), seen), (3, vec![(1, 0, 20), (2, 7, 20), (3, 0, 20)]));
    }

    #[test]
    fn a_preset_fills_in_the_form_and_can_be_taken_back() {
        let timeline = fixture::settled(3);
        let (view, world) = (timeline.view(), timeline.world());
        let first = fields(None, &view, world);
        let choose = |chosen: &str| Value::Choice { chosen: chosen.to_owned(), options: vec![] };
        let etcd = fill_in(&with(first.clone(), PRESET, choose("etcd")), &first);
        let commands = commands(None, &view, world, &Filled(&etcd)).expect("valid");
        let expected = preset("etcd").map(|preset| (preset.of)(&Settings::plain())).expect("the preset exists");
        let all = configured(&commands);
        assert_eq!((commands.len(), all.len()), (3, 3), "no server restarts");
        assert!(all.iter().all(|(_, settings)| settings.heartbeat_interval == expected.heartbeat_interval));
        let back = fill_in(&with(etcd, PRESET, choose("")), &first);
        assert_eq!(back[OWN..], first[OWN..]);
    }

    /// Leases only change at a restart, but all other settings change at once.
    #[test]
    fn a_running_server_gets_everything_but_its_leases_at_once() {
        let now = Settings::plain();
        let wanted = Settings { leases: true, leader_stickiness: true, pre_vote: true, ..now.clone() };
        let server = NodeId(1);
        let later = configure(server, &now, wanted.clone(), Restart::Later);
        let live = Settings { leases: false, ..wanted.clone() };
        assert_eq!(configured(&later), [(server, &live), (server, &wanted)]);
        let restarted = configure(server, &now, wanted, Restart::Now);
        assert!(matches!(restarted[..], [_, Command::Kill { .. }, Command::Restart { .. }]));
    }
}
