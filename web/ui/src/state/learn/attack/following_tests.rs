//! Tests that all stages of an attack follow one write, and that the steps of a decision are true of their logs.

use raftarium_sim::notation::Tile;

use super::explanation::Kind;
use super::explanation::card::{Card, Value};
use super::screen::Screen;
use super::sentence_tests::check_stages;
use super::tests::{attack, levels, numbered, ploy, stops};
use super::*;
use crate::fixture::{after, attack_as_html, read_static, start};
use crate::state::address::{Asked, parse};
use crate::state::{OpenAction, State};

/// Opens a link as the page does, and plays it up to the damage.
fn follow_link(link: &str) -> Rc<State> {
    let Ok(Asked::Lesson(wanted)) = parse(link) else { panic!("{link}") };
    let text = read_static(&format!("attacks/{}.json", wanted.name));
    let opened = OpenedLevel::read(&text, wanted.name.clone(), &wanted);
    after(start(), [OpenAction::OpenLevel(Box::new(opened.expect("a level"))).into(), ploy(AttackAction::Skip)])
}

/// Whether a text has this write, and not just a longer one such as `x=21` for `x=2`.
fn names(text: &str, write: &str) -> bool {
    text.split(write).skip(1).any(|rest| !rest.starts_with(|letter: char| letter.is_ascii_digit()))
}

fn log<'a>(step: &'a Step, server: &str) -> Vec<&'a Tile> {
    let row = step.logs.rows.iter().find(|row| row.name == server).expect("a row");
    row.cells.iter().filter_map(|cell| cell.tile.as_ref()).collect()
}

fn writes<'a>(step: &'a Step, server: &str) -> Vec<&'a str> {
    log(step, server).into_iter().map(|tile| tile.command.as_str()).collect()
}

/// Goes from the damage to the end, and checks that each stage speaks of the same write.
pub(super) fn check_one_write(won: &Rc<State>) {
    let link = attack(won).link();
    let damage = attack(won).damage.as_ref().expect("the damage");
    let Some(followed) = &damage.followed else {
        assert_eq!(attack(won).promise(), Promise::OneLeader, "{link:?}");
        return;
    };

    for state in [Rc::clone(won)].into_iter().chain(stops(Rc::clone(won))) {
        let shown = attack(&state);
        if let Some(step) = shown.shown_step() {
            assert!(step.logs.columns.iter().any(|column| column.index == followed.entry.index), "{link:?}");
            if step.kind == Kind::Without {
                assert!(names(&step.title, &followed.name) || names(&step.body, &followed.name), "{link:?}");
            }
            let decided = shown.decision.as_ref().and_then(|decision| decision.compared.entry());
            assert!(decided.is_none_or(|entry| entry == followed.entry), "{link:?}: {decided:?}, {followed:?}");
            check_step(step);
        } else if shown.stage != Stage::Rule {
            let mut sentences = Screen::of(&state).sentences.into_iter();
            assert!(sentences.any(|it| names(&it, &followed.name)), "{link:?}: {:?}", shown.stage);
        }

        if let Some(write) = damage.receipt() {
            assert_eq!(shown.slip(&state.run.view).promise, write, "{link:?}: {:?}", shown.stage);
        }
    }
}

/// Checks that the sign of a comparison is right, and that a value about one server agrees with its log.
fn check_step(step: &Step) {
    let Card::Comparison { left, sign, right } = &step.card else { return };
    let number = |value: &Value| value.number.trim_start_matches(['#', 'x', '=']).parse::<u64>().expect("a number");
    let is_true = match *sign {
        "<" => number(left) < number(right),
        ">" => number(left) > number(right),
        "=" => number(left) == number(right),
        _ => number(left) != number(right),
    };
    assert!(is_true, "{step:?}");

    for value in [left, right] {
        if let (Some(server), Some("term")) = (value.label.strip_suffix("’s last entry"), value.unit)
            && server.starts_with('S')
        {
            assert_eq!(log(step, server).last().map(|tile| tile.term.0), Some(number(value)), "{step:?}");
        }
    }
}

fn step_of_solution(number: usize, kind: Kind) -> Step {
    let last = stops(numbered(number, "")).pop().expect("a stop");
    attack(&last).steps.iter().find(|step| step.kind == kind).expect("a step of this kind").clone()
}

#[test]
fn links_of_both_editions_win_and_follow_one_write() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        for edition in ["", "&edition=2"] {
            let link = format!("#attack={name}&moves={}{edition}", level.solution);
            let won = follow_link(&link);
            assert_eq!(attack(&won).stage, Stage::Damage, "{link}");
            assert_eq!(*attack(&won).afresh().level, level, "{link}: a new attempt has the current level");

            let copied = follow_link(&attack(&won).link().expect("a link"));
            assert_eq!(copied.run.view.hash, won.run.view.hash, "{link}");
            check_stages(won);
        }
    }
}

#[test]
fn the_ending_admits_a_retry() {
    let last = stops(follow_link("#attack=01-make-it-lie&moves=100-cut-1")).pop().expect("a stop");
    let ending = after(last, [ploy(AttackAction::Back)]);
    let write = attack(&ending).damage.as_deref().and_then(Damage::receipt).expect("a receipt");

    assert!(Screen::of(&ending).sentences.contains(&format!("The client had to send {write} again.")));
}

#[test]
fn the_consistency_check_leads_to_a_repaired_log() {
    assert_eq!(writes(&step_of_solution(3, Kind::Without), "S1"), ["x=1", "y=7"]);
    assert_eq!(writes(&step_of_solution(3, Kind::Protection), "S1"), ["x=1", "x=2"]);
}

#[test]
fn an_entry_of_the_own_term_stops_the_rival_whose_newer_entry_would_win() {
    for kind in [Kind::Danger, Kind::Without] {
        assert_eq!(writes(&step_of_solution(6, kind), "S5"), ["x=3"]);
    }

    let safe = step_of_solution(6, Kind::Protection);
    for voter in ["S1", "S2", "S3"] {
        assert_eq!(writes(&safe, voter), ["x=2", "y=1"]);
        assert!(log(&safe, voter)[1].term > log(&safe, "S5")[0].term);
    }
}

#[test]
fn no_edition_of_the_disk_attack_speaks_of_pre_votes() {
    let linked = follow_link("#attack=07-on-disk&moves=200-crash-3_400-cut-1-2_600-restart-3");
    let before_restart = after(linked, [ploy(AttackAction::Back)]);
    let mut roles = before_restart.run.view.servers.iter().map(|server| server.role);
    assert!(roles.any(|role| role == Some(raftarium_sim::core::Role::PreCandidate)));

    for state in stops(numbered(7, "")).iter().chain([&before_restart]) {
        assert!(!attack_as_html(state).contains("pre-"));
    }
}
