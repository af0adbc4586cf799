//! The headline of an incident: its harm and its length.

use super::absence::Absence;
use super::course::Course;
use super::judged::Judged;
use crate::explain::model::incident::Effect;
use crate::explain::model::server::ServerId;
use crate::explain::model::timing::ROUNDING;
use crate::explain::model::words::{ROUGH, length, list};
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::troubles::{Start, Trouble};
use crate::moment::{Duration, Moment};

/// Returns the harm of a trouble with its length.
pub(super) fn headline(judged: &Judged<'_>) -> String {
    let (cluster, trouble) = (judged.case.cluster, &judged.harm);
    let leader = if had_brief_leaders(cluster, trouble) { "stable leader" } else { "leader" };
    let harm = match (trouble.effect, &witnesses(judged)[..]) {
        (Effect::SomeServers, _) => return "No outage of the whole cluster is in these logs".to_owned(),
        (Effect::Split, _) => "The servers had different data".to_owned(),
        (Effect::NoWrites, _) => "Writes failed or waited".to_owned(),
        (Effect::NoLeader, []) => format!("No {leader}"),
        (Effect::NoLeader, servers) => format!("{} saw no {leader}", list(servers)),
    };

    match (trouble.start, trouble.to) {
        (Some(start), Some(to)) => format!("{harm} for {}", length_or_range(start, to)),
        (Some(start), None) if judged.course == Course::EndUnseen => format!("{harm} at {}", start.best.clock()),
        (Some(start), None) => format!("{harm} since {}", start.best.clock()),
        (None, Some(to)) => format!("{harm} until {}", to.clock()),
        (None, None) => format!("{harm} in all of this time"),
    }
}

/// Returns the names of the servers that alone show the trouble, if the others may have had a leader.
pub(super) fn witnesses<'a>(Judged { case, harm, .. }: &Judged<'a>) -> Vec<&'a str> {
    let cluster = case.cluster;
    let logs = Vec::from_iter(cluster.servers.ids().filter(|server| case.server(*server).has_log));
    if logs.len() == 1 && cluster.voters(cluster.span.end) != Some(1) {
        return vec![case.label(logs[0])];
    }

    let alone = Vec::from_iter(logs.iter().copied().filter(|server| cluster.ends_alone(*server)));
    let is_out = |server: ServerId| case.absence(server).is_some_and(Absence::is_out);
    let quiet = logs.iter().filter(|server| !alone.contains(server) && !is_out(**server));
    let most_are_quiet = 2 * quiet.count() >= logs.len();

    // A leader and its followers write nothing while they go on.
    let may_go_on = match cluster.history.leaders.last() {
        Some(led) => !led.ended && (alone.len() == 1 || most_are_quiet),
        None => most_are_quiet,
    };
    if harm.to.is_none() && may_go_on { alone.iter().map(|server| case.label(*server)).collect() } else { Vec::new() }
}

/// Whether servers led for more than a tenth of the trouble's time.
fn had_brief_leaders(cluster: &Cluster, trouble: &Trouble) -> bool {
    let span = trouble.span(cluster);
    let inside = cluster.history.leaders.iter().filter(|led| span.start < led.from && led.to <= span.end);
    inside.map(|led| led.to - led.from).sum::<Duration>() > (span.end - span.start) / 10
}

/// Returns the length of a trouble. It is a range if the start is uncertain.
fn length_or_range(start: Start, to: Moment) -> String {
    let rounding = if to.is_whole_second() { ROUNDING } else { Duration::ZERO };
    let least = (to - start.latest).max(Duration::ZERO);
    let most = to - start.earliest + rounding;

    if most - least > (most / 5).min(ROUGH) && length(least) != length(most) {
        format!("{} to {}", length(least), length(most))
    } else {
        length(to - start.best)
    }
}
