//! Explains how a rule was broken.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{Mistake, Mistakes, NodeId};

use super::look::Look;
use super::{CAUSES_MAX, Cause, NotSo, Thing};
use crate::model::command::Command;
use crate::model::text::{commas, subject};
use crate::story::{is_fault, violation_after};

pub(super) fn broken(look: &Look<'_>, number: u32) -> Result<Vec<Cause>, NotSo> {
    let given = Thing::Violation(number);
    let found = usize::try_from(number).ok().and_then(|number| look.view.violations.get(number));
    let Some(violation) = found else { return Err(NotSo::Unknown { given }) };
    let about = violation.servers.first().map_or(Thing::Cluster, |server| Thing::Server(*server));
    let words = format!(
        "{} is broken: {} ({}).",
        violation.rule.name(),
        violation_after(look.timeline.world(), violation.after).as_ref().unwrap_or(&violation.story),
        violation.rule.source()
    );
    let after = look.record(violation.after);
    let mut causes = [Cause::new(words, about).when(after.as_ref())].to_vec();
    let mut faults: Vec<Cause> = Vec::new();
    let mut end = violation.after;
    while let Some(fault) = look.landmark_before(end, &|record| is_fault(record, look.timeline.setup())) {
        faults.push(look.told(&fault));
        end = fault.id;
        if faults.len() == FAULTS {
            break;
        }
    }
    // A mistake on purpose explains why the rule could be broken at all.
    causes.extend(on_purpose(look));
    causes.extend(changed_rules(look));
    let chain = look.chain(violation.after);
    let room = CAUSES_MAX.saturating_sub(causes.len() + faults.len().min(FAULTS));
    causes.extend(chain.take(room).map(|record| look.told(&record)));
    causes.extend(faults);
    Ok(causes)
}

/// Names the servers that break a rule on purpose. If there are several such rules, only the first counts.
fn on_purpose(look: &Look<'_>) -> Option<Cause> {
    let makes = |id: NodeId, mistake| look.timeline.world().settings(id).is_some_and(|own| own.mistakes.has(mistake));
    let all = || look.view.servers.iter().map(|server| server.id);
    let mistake = Mistake::ALL.into_iter().find(|mistake| all().any(|id| makes(id, *mistake)))?;
    let who: Vec<NodeId> = all().filter(|id| makes(*id, mistake)).collect();
    let asked =
        look.done(&|command| matches!(command, Command::MakeMistakes { mistakes, .. } if mistakes.has(mistake)));
    let words = format!("{} a mistake on purpose. {}", subject(&who, "makes", "make"), mistake.statement());
    Some(Cause::new(words, who.first().map_or(Thing::Cluster, |first| Thing::Server(*first))).when(asked.as_ref()))
}

/// Names the changed quorums and comparisons of the first server that has any.
fn changed_rules(look: &Look<'_>) -> Option<Cause> {
    for server in &look.view.servers {
        let Some(settings) = look.timeline.world().settings(server.id) else { continue };
        let changed = settings.mistakes.iter().fold(settings.mistakes, Mistakes::without);
        if !changed.is_empty() {
            let words = format!("This run changes Raft’s rules on purpose ({}).", commas(changed.names()));
            return Some(Cause::new(words, Thing::Server(server.id)));
        }
    }
    None
}

/// The maximum number of faults to list. The latest ones count.
const FAULTS: usize = 2;
