//! The moments at which a bad outcome became likely. `raftarium when` finds them.

use raftarium_sim::core::NodeId;
use raftarium_sim::scenario::Scenario;
use raftarium_sim::swarm::hindsight::{Hindsight, Outcome};
use raftarium_sim::{Command, Driver, RUN_END, Rule, TraceEvent, Trial};
use raftarium_tests::read_static;

/// The number of futures of each moment.
const FUTURES: u64 = 50;

fn trial(name: &str) -> Trial {
    Scenario::from_json(&read_static(&format!("scenarios/{name}"))).expect("a scenario").trial().expect("it starts")
}

/// Checks that the last command of this kind before the outcome made the outcome more likely, by at least this number of
/// futures.
fn blames(name: &str, outcome: Outcome, is_blamed: fn(&Command) -> bool, more: usize) {
    let trial = trial(name);
    let hindsight = Hindsight::new(trial.run.clone(), trial.until).expect("valid").expect("it has a bad outcome");
    assert_eq!(hindsight.outcome, outcome, "{name}");
    let (mut driver, mut step) = (Driver::new(trial.run).expect("valid"), None);
    while driver.world().now() < hindsight.at {
        let mut blamed = false;
        driver.step(RUN_END, |record| {
            blamed |= matches!(&record.what, TraceEvent::Commanded(command) if is_blamed(command));
        });
        step = if blamed { Some(driver.world().steps()) } else { step };
    }
    let step = step.expect("the command is there");
    let bad = |step| {
        let moment = hindsight.moment(step).expect("valid");
        (0..FUTURES).filter(|&future| moment.ends_badly(future)).count()
    };
    let (before, after) = (bad(step - 1), bad(step));
    assert!(after >= before + more, "{name}: {before} before, {after} after");
}

#[test]
fn a_cut_link_causes_the_outage_of_the_half_broken_switch() {
    let is_blamed = |command: &Command| matches!(command, Command::Cut { .. });
    blames("16-half-broken-switch-plain.json", Outcome::Outage, is_blamed, 45);
}

#[test]
fn the_second_majority_causes_the_bug_of_2015() {
    let is_blamed = |command: &Command| *command == Command::TimeOut { server: NodeId(1) };
    blames("19-the-2015-bug.json", Outcome::Broken(Rule::LeaderCompleteness), is_blamed, 25);
}

/// S1 has committed an entry by counting copies. It is in danger as soon as S1 is cut off.
#[test]
fn the_entry_of_figure_8_is_lost_after_its_leader_is_gone() {
    let is_blamed = |command: &Command| *command == Command::Isolate { server: NodeId(1) };
    blames("08-figure-8-count-only.json", Outcome::Broken(Rule::LeaderCompleteness), is_blamed, 2);
}

#[test]
fn a_healthy_run_has_no_bad_outcome() {
    let trial = trial("02-leader-crash.json");
    assert!(Hindsight::new(trial.run, trial.until).expect("valid").is_none());
}
