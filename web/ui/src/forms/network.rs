//! Forms for the network: latency and loss, filters, and partitions.

use raftarium_sim::core::NodeId;
use raftarium_sim::story::packet;
use raftarium_sim::{Command, LinkSettings, PacketClass, Spread, View, World};

use crate::forms::field::{Field, Filled};

pub(crate) const LINK_ABOUT: &str = "The new values apply to messages that are sent from now on.";
pub(crate) const FILTER_ABOUT: &str = "Messages of unchecked kinds are lost.";
pub(crate) const SPLIT_ABOUT: &str = "Servers reach only their own group. A bridge reaches all groups.";

fn settings(link: Option<(NodeId, NodeId)>, view: &View, world: &World) -> LinkSettings {
    let found = link.and_then(|ends| view.links.iter().find(|link| (link.from, link.to) == ends));
    found.map_or(world.setup().link, |link| link.settings)
}

pub(crate) fn link_fields(link: Option<(NodeId, NodeId)>, view: &View, world: &World) -> Vec<Field> {
    let now = settings(link, view, world);
    let spread = match now.spread {
        Spread::Even => "even",
        Spread::LongTail => "tail",
    };
    let mut fields = Vec::new();
    if let Some((a, b)) = link {
        let (there, back) = (format!("{a} → {b}"), format!("{b} → {a}"));
        let ways = [("both", "both ways"), ("there", &there), ("back", &back)];
        fields.push(Field::choice("way", "Direction", "both", &ways));
    }
    fields.extend([
        Field::ms("low", "Shortest latency", now.latency_min),
        Field::ms("high", "Longest latency", now.latency_max),
        Field::choice("spread", "Distribution", spread, &[("even", "even"), ("tail", "mostly short, a few long")]),
        Field::percent("loss", "Lost", now.loss_ppm),
        Field::percent("double", "Duplicated", now.duplicate_ppm),
        Field::percent("overtake", "Out of order", now.overtaking_ppm),
        Field::limit("rate", "Bandwidth", now.bytes_per_second, "B/s"),
        Field::limit("queue", "Queue size", now.queue_bytes_max, "B"),
    ]);
    fields
}

pub(crate) fn link_commands(
    link: Option<(NodeId, NodeId)>,
    view: &View,
    world: &World,
    filled: &Filled<'_>,
) -> Result<Vec<Command>, String> {
    let (latency_min, latency_max) = filled.range(&link_fields(link, view, world), "low", "high")?;
    let settings = LinkSettings {
        latency_min,
        latency_max,
        spread: if filled.chosen("spread") == "tail" { Spread::LongTail } else { Spread::Even },
        loss_ppm: filled.percent("loss")?,
        duplicate_ppm: filled.percent("double")?,
        overtaking_ppm: filled.percent("overtake")?,
        bytes_per_second: filled.limit("rate")?,
        queue_bytes_max: filled.limit("queue")?,
    };
    Ok(vec![match (link, filled.chosen("way")) {
        (None, _) => Command::SetAllLinks { settings },
        (Some((a, b)), "there") => Command::SetLink { from: a, to: b, both: false, settings },
        (Some((a, b)), "back") => Command::SetLink { from: b, to: a, both: false, settings },
        (Some((a, b)), _) => Command::SetLink { from: a, to: b, both: true, settings },
    }])
}

/// Returns the kinds of messages between servers. Links carry no messages of clients.
fn classes() -> impl Iterator<Item = PacketClass> {
    PacketClass::ALL.into_iter().filter(|class| !matches!(class, PacketClass::Request | PacketClass::Answer))
}

pub(crate) fn filter_fields(a: NodeId, b: NodeId, view: &View) -> Vec<Field> {
    let (there, back) = (format!("{a} → {b}"), format!("{b} → {a}"));
    let ways = [("both", "both ways"), ("there", &there[..]), ("back", &back[..])];
    let filtered = view.links.iter().find(|link| (link.from, link.to) == (a, b)).map(|link| &link.filtered);
    let through = |class: &PacketClass| !filtered.is_some_and(|filtered| filtered.contains(class));
    let classes = classes().enumerate().map(|(at, class)| {
        let field = Field::flag(packet::plural(class), packet::plural(class), through(&class));
        if at == 0 { field.under("Let through") } else { field }
    });
    std::iter::once(Field::choice("way", "Direction", "both", &ways)).chain(classes).collect()
}

pub(crate) fn filter_commands(a: NodeId, b: NodeId, filled: &Filled<'_>) -> Vec<Command> {
    let classes = classes().filter(|class| !filled.is_on(packet::plural(*class))).collect();
    let (from, to, both) = match filled.chosen("way") {
        "there" => (a, b, false),
        "back" => (b, a, false),
        _ => (a, b, true),
    };
    vec![Command::Filter { from, to, both, classes }]
}

const BRIDGE: &str = "bridge";

/// Returns a name for as many groups as there are servers.
fn group_names(view: &View) -> Vec<String> {
    (1..=view.servers.len().max(2)).map(|number| format!("group {number}")).collect()
}

pub(crate) fn split_fields(view: &View) -> Vec<Field> {
    let names = group_names(view);
    let options: Vec<(&str, &str)> = names.iter().map(|name| (&**name, &**name)).chain([(BRIDGE, BRIDGE)]).collect();
    let half = view.servers.len().div_ceil(2);
    let field = |(at, id): (usize, String)| Field::choice(&id, &id, &names[usize::from(at >= half)], &options);
    view.servers.iter().map(|server| server.id.to_string()).enumerate().map(field).collect()
}

pub(crate) fn split_commands(view: &View, filled: &Filled<'_>) -> Vec<Command> {
    let those = |names: &[&str]| -> Vec<NodeId> {
        let all = view.servers.iter().map(|server| server.id);
        all.filter(|id| names.contains(&filled.chosen(&id.to_string()))).collect()
    };
    let names = group_names(view);
    let used = names.iter().filter(|name| !those(&[name]).is_empty());
    let groups: Vec<Vec<NodeId>> = used.map(|name| those(&[name, BRIDGE])).collect();
    vec![if groups.is_empty() { Command::HealAll } else { Command::Partition { groups } }]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use crate::forms::Value;

    #[test]
    fn an_unchanged_form_changes_nothing() {
        let timeline = fixture::settled(3);
        let (view, world) = (timeline.view(), timeline.world());
        let link = Some((NodeId(1), NodeId(2)));
        let fields = link_fields(link, &view, world);
        let usual = Command::SetLink { from: NodeId(1), to: NodeId(2), both: true, settings: world.setup().link };
        assert_eq!(link_commands(link, &view, world, &Filled(&fields)), Ok(vec![usual]));
        let fields = filter_fields(NodeId(1), NodeId(2), &view);
        let open = Command::Filter { from: NodeId(1), to: NodeId(2), both: true, classes: vec![] };
        assert_eq!(filter_commands(NodeId(1), NodeId(2), &Filled(&fields)), [open]);
    }

    #[test]
    fn the_network_splits_into_the_chosen_sides() {
        let view = fixture::view(5);
        let mut fields = split_fields(&view);
        let ids = |numbers: &[u64]| numbers.iter().copied().map(NodeId).collect::<Vec<_>>();
        let groups = |fields: &[Field]| split_commands(&view, &Filled(fields));
        assert_eq!(groups(&fields), [Command::Partition { groups: vec![ids(&[1, 2, 3]), ids(&[4, 5])] }]);
        if let Value::Choice { chosen, .. } = &mut fields[2].value {
            BRIDGE.clone_into(chosen);
        }
        assert_eq!(groups(&fields), [Command::Partition { groups: vec![ids(&[1, 2, 3]), ids(&[3, 4, 5])] }]);
        if let Value::Choice { chosen, .. } = &mut fields[4].value {
            "group 5".clone_into(chosen);
        }
        assert_eq!(groups(&fields), [Command::Partition { groups: vec![ids(&[1, 2, 3]), ids(&[3, 4]), ids(&[3, 5])] }]);
    }
}
