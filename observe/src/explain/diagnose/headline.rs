//! The headline of an incident: its harm and its length.

use super::course::Course;
use super::judged::Judged;
use crate::explain::model::incident::Effect;
use crate::explain::model::timing::ROUNDING;
use crate::explain::model::words::{ROUGH, length};
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::servers::Server;
use crate::explain::timeline::troubles::{Start, Trouble};
use crate::moment::{Duration, Moment};

/// Returns the harm of a trouble with its length.
pub(super) fn headline(judged: &Judged<'_>) -> String {
    let (cluster, trouble) = (judged.case.cluster, &judged.harm);
    let leader = if had_brief_leaders(cluster, trouble) { "stable leader" } else { "leader" };
    let harm = match (trouble.effect, only_witness(cluster, trouble)) {
        (Effect::SomeServers, _) => return "No outage of the whole cluster is in these logs".to_owned(),
        (Effect::Split, _) => "The servers had different data".to_owned(),
        (Effect::NoWrites, _) => "Writes failed or waited".to_owned(),
        (Effect::NoLeader, Some(server)) => format!("{} saw no {leader}", server.label),
        (Effect::NoLeader, None) => format!("No {leader}"),
    };

    match (trouble.start, trouble.to) {
        (Some(start), Some(to)) => format!("{harm} for {}", length_or_range(start, to)),
        (Some(start), None) if judged.course == Course::EndUnseen => format!("{harm} at {}", start.best.clock()),
        (Some(start), None) => format!("{harm} since {}", start.best.clock()),
        (None, Some(to)) => format!("{harm} until {}", to.clock()),
        (None, None) => format!("{harm} in all of this time"),
    }
}

/// Returns the server that alone shows the trouble. The others may have had a leader.
pub(super) fn only_witness<'c>(cluster: &'c Cluster, trouble: &Trouble) -> Option<&'c Server> {
    let logs = Vec::from_iter(cluster.servers.all.iter().filter(|server| server.has_log));
    if logs.len() == 1 && cluster.voters(cluster.span.end) != Some(1) {
        return Some(logs[0]);
    }

    // A leader and its followers write nothing while they go on.
    let may_go_on = trouble.to.is_none() && cluster.history.leaders.last().is_some_and(|led| !led.ended);
    let alone = Vec::from_iter(cluster.servers.ids().filter(|server| cluster.ends_alone(*server)));
    (may_go_on && alone.len() == 1).then(|| &cluster.servers.all[alone[0]])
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
