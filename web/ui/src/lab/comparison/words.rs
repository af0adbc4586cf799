//! Describes two compared clusters.

use raftarium_sim::core::{Mistake, NodeId, Settings};
use raftarium_sim::story::violation_after;
use raftarium_sim::{Difference, World};

use crate::forms::presets::PRESETS;
use crate::forms::settings;
use crate::forms::{Field, Value};

/// Describes the settings of both clusters, as far as they differ.
pub(crate) fn sides(a: &Settings, b: &Settings) -> [String; 2] {
    const MANY: usize = 3;
    let differing = Difference::between(a, b).settings;
    [a, b].map(|side| {
        let preset = PRESETS.iter().find(|preset| (preset.of)(side) == *side).filter(|_| differing.len() >= MANY);
        let settings = match preset {
            Some(preset) => vec![preset.name.to_owned()],
            None => {
                let fields = settings::of(side).into_iter();
                fields
                    .filter(|field| differing.iter().any(|(name, _)| *name == field.id))
                    .map(|field| value(&field))
                    .collect()
            }
        };
        let only = |mistake: &Mistake| !(a.mistakes.has(*mistake) && b.mistakes.has(*mistake));
        let mistakes = side.mistakes.iter().filter(only).map(|mistake| mistake.statement().to_owned());
        let words: Vec<String> = settings.into_iter().chain(mistakes).collect();
        match words[..] {
            [] if side.mistakes.is_empty() => "No broken rule".to_owned(),
            [] => "No further broken rule".to_owned(),
            _ => words.join(", "),
        }
    })
}

/// Describes the value of a setting: `PreVote on`, `Heartbeat interval: 50 ms`.
fn value(field: &Field) -> String {
    match &field.value {
        Value::Flag(on) => format!("{} {}", field.label, if *on { "on" } else { "off" }),
        Value::Text { text, .. } if text.is_empty() => format!("{}: never", field.label),
        Value::Text { text, unit } => format!("{}: {text} {unit}", field.label).trim_end().to_owned(),
        Value::Choice { chosen, .. } => format!("{}: {chosen}", field.label),
    }
}

/// Returns the difference that the form describes. `before` are the fields of the first cluster.
pub(crate) fn difference(before: &[Field], fields: &[Field], mistake: Option<Mistake>) -> Difference {
    let changed = before.iter().zip(fields).filter(|(before, now)| before.value != now.value);
    let setting = |(_, field): (&Field, &Field)| {
        let value = match &field.value {
            Value::Flag(on) => on.to_string(),
            Value::Text { text, .. } if text.trim().is_empty() => "null".to_owned(),
            Value::Text { text, .. } => text.trim().to_owned(),
            Value::Choice { chosen, .. } => chosen.clone(),
        };
        (field.id.clone(), value)
    };
    Difference { settings: changed.map(setting).collect(), mistakes: mistake.into_iter().collect() }
}

/// Sums up the comparison by counting the elections that had a winner. It says nothing about the current leaders, because
/// a winner may have crashed or stepped down since.
pub(crate) fn outcome(a: &[NodeId], b: &[NodeId]) -> String {
    let elected = |winners: &[NodeId]| match winners.len() {
        0 => "has not elected a leader yet".to_owned(),
        1 => "has elected a leader once".to_owned(),
        2 => "has elected a leader twice".to_owned(),
        count => format!("has elected a leader {count} times"),
    };

    if a.len() != b.len() {
        format!("A {}, and B {}.", elected(a), elected(b))
    } else if a.is_empty() {
        "Neither cluster has elected a leader yet.".to_owned()
    } else {
        format!("Each cluster {}.", elected(a))
    }
}

/// Returns advice for a comparison with PreVote alone.
pub(crate) fn advice(a: &Settings, b: &Settings) -> Option<&'static str> {
    let alone = |one: &Settings, other: &Settings| one.pre_vote && !one.leader_stickiness && !other.pre_vote;
    (alone(a, b) || alone(b, a)).then_some(
        "With PreVote alone, servers may still vote while they hear a leader. Try it with leader stickiness, which etcd also has.",
    )
}

/// Describes the first broken rule. `None` if all rules hold. It names the time, because the logs and the disks may
/// have changed since.
pub(crate) fn broken(world: &World) -> Option<String> {
    let first = world.violations().first()?;
    let described = violation_after(world, first.after);
    Some(format!(
        "{} is broken: at {}, {}.",
        first.rule.name(),
        crate::widgets::seconds(first.at),
        described.as_ref().unwrap_or(&first.story)
    ))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn fields() -> Vec<Field> {
        settings::of(&Settings::plain())
    }

    #[test]
    fn every_setting_has_a_field_and_can_differ() {
        let error = "no such setting:1".parse::<Difference>().expect_err("the setting does not exist").to_string();
        let all: Vec<&str> =
            error.split("the settings are ").nth(1).map_or(Vec::new(), |names| names.split(", ").collect());
        let ids: Vec<String> = fields().into_iter().map(|field| field.id).collect();
        assert!(all.len() == ids.len() && all.iter().all(|name| ids.iter().any(|id| id == name)), "{all:?}");
        let mut changed = fields();
        for field in &mut changed {
            if let Value::Flag(on) = &mut field.value {
                *on = !*on;
            }
        }
        let difference = difference(&fields(), &changed, None);
        assert!(difference.settings.contains(&("pre_vote".to_owned(), "true".to_owned())), "{difference}");
    }

    #[test]
    fn both_clusters_are_described() {
        let plain = Settings::plain();
        let with = |change: fn(&mut Settings)| {
            let mut other = plain.clone();
            change(&mut other);
            sides(&plain, &other)
        };
        assert_eq!(with(|b| b.pre_vote = true), ["PreVote off", "PreVote on"]);
        assert_eq!(
            with(|b| b.heartbeat_interval = Duration::from_micros(20_500)),
            ["Heartbeat interval: 50 ms", "Heartbeat interval: 20.5 ms"]
        );
        let mistake = Mistake::SkipUpToDateCheck;
        assert_eq!(with(|b| b.mistakes = Mistake::SkipUpToDateCheck.into()), ["No broken rule", mistake.statement()]);
        for preset in PRESETS.iter().skip(1) {
            assert_eq!(sides(&(PRESETS[0].of)(&plain), &(preset.of)(&plain)), [PRESETS[0].name, preset.name]);
        }
    }

    #[test]
    fn the_outcome_counts_elections_and_names_no_leader() {
        let cases: [(&[u64], &[u64], &str); 6] = [
            (&[], &[], "Neither cluster has elected a leader yet."),
            (&[1], &[1], "Each cluster has elected a leader once."),
            (&[1, 2], &[1, 3], "Each cluster has elected a leader twice."),
            (&[1], &[], "A has elected a leader once, and B has not elected a leader yet."),
            (&[1, 1], &[1], "A has elected a leader twice, and B has elected a leader once."),
            (&[1], &[1, 2, 1], "A has elected a leader once, and B has elected a leader 3 times."),
        ];
        for (a, b, expected) in cases {
            let [a, b] = [a, b].map(|winners| Vec::from_iter(winners.iter().copied().map(NodeId)));
            assert_eq!(outcome(&a, &b), expected);
        }
    }

    #[test]
    fn pre_vote_alone_gets_an_advice() {
        let plain = Settings::plain();
        let alone = Settings { pre_vote: true, ..plain.clone() };
        let both = Settings { leader_stickiness: true, ..alone.clone() };
        assert!(advice(&plain, &alone).is_some() && advice(&alone, &plain).is_some());
        assert_eq!((advice(&plain, &both), advice(&alone, &both)), (None, None));
    }
}
