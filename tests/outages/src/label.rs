//! Derives the right answer from the injected faults and the client's writes. It never reads a log.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use serde_json::{Map, Value, json};

use crate::client::PACE;
use crate::kinds::{Effect, Kind, Order, Victims};
use crate::plan::Plan;
use crate::truth::{Gap, WallTime};

/// A fault as it happened.
#[derive(Clone, Debug)]
pub(crate) struct Fault {
    pub(crate) kind: Kind,
    pub(crate) victims: Vec<usize>,
    pub(crate) from: WallTime,
    pub(crate) to: Option<WallTime>,
    pub(crate) size: Map<String, Value>,
}

/// Returns the content of `expected.json`.
///
/// # Errors
///
/// The client saw an effect that doesn't fit the fault, so the label would be doubtful.
pub(crate) fn expected(plan: &Plan, faults: &[Fault], gaps: &[Gap], end: WallTime) -> Result<Value> {
    let lost = lost_seconds(plan.scenario.order, faults, gaps, end);
    ensure!(gaps.iter().all(|gap| gap.to.is_none_or(|to| to > faults[0].from)), "writes stopped before the fault");
    // Without pre-vote, a server that returns from any fault can depose the leader.
    let follows_healing = |gap: &Gap| faults[faults.len() - 1].to.is_some_and(|to| to.since(gap.from) < PACE);
    let disrupted = !plan.has_pre_vote() && gaps.iter().all(follows_healing);
    for (fault, &seconds) in faults.iter().zip(&lost) {
        let name = fault.kind.name;
        match fault.kind.effect {
            Effect::Outage => ensure!(seconds > 0.0, "{name} stopped no writes"),
            Effect::Unnoticed if faults.len() == 1 => ensure!(
                gaps.is_empty() || (disrupted && fault.kind.victims == Victims::Follower),
                "{name} stopped writes"
            ),
            Effect::Planned => ensure!(gaps.iter().all(|gap| gap.to.is_some()), "writes never resumed after {name}"),
            _ => {}
        }
    }
    // Of two faults at once, the second one tips the cluster over.
    let main = match plan.scenario.order {
        Order::InTurn if lost[0] > lost[faults.len() - 1] => &faults[0],
        _ => &faults[faults.len() - 1],
    };
    let harmless = match main.kind.effect {
        Effect::Planned => true,
        Effect::Damage => false,
        _ => gaps.is_empty(),
    };
    let mut also: BTreeSet<_> =
        faults.iter().flat_map(|fault| [&[fault.kind.code], fault.kind.also].concat()).collect();
    if harmless {
        also.extend(["no_fault", "not_in_log"]);
    } else {
        also.extend(plan.scenario.also);
        also.remove("no_fault");
    }
    let mut code = main.kind.code;
    if disrupted && !harmless {
        also.insert("disruptive_member");
        if code == "no_fault" {
            code = "disruptive_member";
        }
    }
    also.remove(code);
    let files: Map<_, _> = plan.names.iter().zip(&plan.files).map(|(name, file)| (name.clone(), json!(file))).collect();
    Ok(json!({
        "system": format!("{} {}", plan.program.system, plan.program.version_text()),
        "servers": plan.names.len(),
        "seed": plan.seed,
        "kind": plan.scenario.name(),
        "cause": {"code": code, "text": Vec::from_iter(faults.iter().map(|fault| text(plan, fault))).join(" ")},
        "also_accept": also,
        "harmless": harmless,
        "faults": Vec::from_iter(faults.iter().map(|fault| fields(plan, fault))),
        "no_writes": gaps,
        "end": end,
        "settings": plan.settings,
        "files": files,
    }))
}

/// Returns for each fault how long writes stopped between its start and the start of the next fault in turn.
fn lost_seconds(order: Order, faults: &[Fault], gaps: &[Gap], end: WallTime) -> Vec<f64> {
    let lost = |(index, fault): (usize, &Fault)| {
        let until = faults.get(index + 1).filter(|_| order == Order::InTurn).map_or(end, |next| next.from);
        let overlap = |gap: &Gap| gap.to.unwrap_or(end).min(until).since(gap.from.max(fault.from)).as_secs_f64();
        gaps.iter().filter(|gap| gap.to.unwrap_or(end) <= until).map(overlap).sum()
    };
    faults.iter().enumerate().map(lost).collect()
}

fn victims<'a>(plan: &'a Plan, fault: &Fault) -> Vec<&'a str> {
    fault.victims.iter().map(|&victim| plan.names[victim].as_str()).collect()
}

fn text(plan: &Plan, fault: &Fault) -> String {
    let length = fault.to.map_or("until the end".to_owned(), |to| format!("for {} s", to.since(fault.from).as_secs()));
    format!("{} ({}) {length}.", fault.kind.name, victims(plan, fault).join(", "))
}

fn fields(plan: &Plan, fault: &Fault) -> Value {
    let Fault { kind, from, to, size, .. } = fault;
    let mut fields =
        json!({"kind": kind.name, "code": kind.code, "victims": victims(plan, fault), "from": from, "to": to});
    size.iter().for_each(|(name, value)| fields[name] = value.clone());
    fields
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kinds::scenarios;
    use crate::programs::tests::some_programs;
    use crate::truth::tests::at;

    /// Labels a scenario whose faults begin at 10 s and 30 s. The gaps are in seconds, too.
    fn label(name: &str, gaps: &[(u64, u64)]) -> Result<Value> {
        let scenario = scenarios().into_iter().find(|scenario| scenario.name() == name).unwrap();
        let fault = |(kind, from): (&Kind, u64)| Fault {
            kind: *kind,
            victims: vec![0],
            from: at(from),
            to: None,
            size: Map::new(),
        };
        let faults: Vec<_> = scenario.kinds.iter().zip([10_000, 30_000]).map(fault).collect();
        let gaps: Vec<_> =
            gaps.iter().map(|(from, to)| Gap { from: at(from * 1000), to: Some(at(to * 1000)) }).collect();
        let all = some_programs();
        let label = expected(&Plan::new(1, &all[1], &scenario, &all), &faults, &gaps, at(60_000))?;
        Ok(json!([label["cause"]["code"], label["also_accept"], label["harmless"]]))
    }

    #[test]
    fn the_writes_decide_whether_a_fault_is_harmless() {
        let cases: [(_, &[_], _); 7] = [
            ("slow-disk-follower", &[], json!(["slow_disk", ["no_fault", "not_in_log"], true])),
            ("slow-disk-follower", &[(10, 14)], json!(["slow_disk", [], false])),
            ("forced-cluster", &[], json!(["forced_cluster", [], false])),
            ("leader-stopped", &[(10, 12)], json!(["no_fault", ["not_in_log"], true])),
            ("follower-killed-and-quota", &[(30, 40)], json!(["quota", [], false])),
            ("leader-isolated-then-quota", &[(10, 12), (30, 40)], json!(["quota", ["network"], false])),
            ("leader-isolated-then-quota", &[(10, 22), (30, 32)], json!(["network", ["quota"], false])),
        ];
        for (name, gaps, want) in cases {
            assert_eq!(label(name, gaps).unwrap(), want, "{name} with {gaps:?}");
        }
    }

    #[test]
    fn a_returning_server_counts_only_without_pre_vote() {
        let scenario = scenarios().into_iter().find(|scenario| scenario.name() == "one-link-cut").unwrap();
        let (kind, all) = (scenario.kinds[0], some_programs());
        let faults = [Fault { kind, victims: vec![0], from: at(10_000), to: Some(at(20_000)), size: Map::new() }];
        for (pre_vote, from, also) in
            [(false, 21_000, json!(["disruptive_member"])), (false, 11_000, json!([])), (true, 21_000, json!([]))]
        {
            let mut plan = Plan::new(1, &all[1], &scenario, &all);
            plan.settings.pre_vote = Some(pre_vote);
            let label = expected(&plan, &faults, &[Gap { from: at(from), to: Some(at(24_000)) }], at(60_000)).unwrap();
            assert_eq!(label["also_accept"], also, "pre-vote {pre_vote}, from {from}");
        }
    }

    #[test]
    fn a_case_with_an_unexpected_effect_gets_no_label() {
        assert!(label("majority-killed", &[]).is_err());
        assert!(label("follower-killed", &[(10, 14)]).is_err());
        assert!(label("majority-killed", &[(3, 5), (10, 20)]).is_err());
        assert!(label("leader-isolated-then-quota", &[(29, 40)]).is_err());
    }
}
