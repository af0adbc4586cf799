//! Tests that all phases of an attack follow one write, and that the steps of a decision are true of their logs.

use super::explanation::StepKind;
use super::explanation::card::{Card, Value};
use super::screen::Screen;
use super::sentence_tests::check_phases;
use super::tests::{attack, levels, numbered, ploy, stops};
use super::*;
use crate::fixture::{after, read_static, start};
use crate::state::address::{AddressContent, parse};
use crate::state::{OpenAction, State};

/// Opens a link as the page does, and plays it up to the damage.
fn follow_link(link: &str) -> Rc<State> {
    let Ok(AddressContent::Lesson(wanted)) = parse(link) else { panic!("{link}") };
    let text = read_static(&format!("attacks/{}.json", wanted.name));
    let opened = OpenedLevel::read(&text, wanted.name.clone(), &wanted);
    after(start(), [OpenAction::OpenLevel(Box::new(opened.expect("a level"))).into(), ploy(AttackAction::Skip)])
}

/// Whether a text has this write, and not just a longer one such as `x=21` for `x=2`.
fn names(text: &str, write: &str) -> bool {
    text.split(write).skip(1).any(|rest| !rest.starts_with(|letter: char| letter.is_ascii_digit()))
}

/// Goes from the damage to the end, and checks that each phase speaks of the same write.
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
            let decided = shown.decision.as_ref().and_then(|decision| decision.compared.entry());
            assert!(decided.is_none_or(|entry| entry == followed.entry), "{link:?}: {decided:?}, {followed:?}");
            check_step(step, &state.run.view);
        } else {
            let mut sentences = Screen::of(&state).sentences.into_iter();
            assert!(sentences.any(|it| names(&it, &followed.name)), "{link:?}: {:?}", shown.phase);
        }

        if shown.has_lied() && raftarium_sim::levels::is_confirmed(&damage.view, &followed.name) {
            assert!(Screen::of(&state).broken().contains(&followed.name.as_str()), "{link:?}");
        }
    }
}

/// Checks that the sign of a comparison is right, and that a value about one server agrees with its log.
fn check_step(step: &Step, view: &View) {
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
            let owner = view.servers.iter().find(|owner| owner.id.to_string() == server).expect("a server");
            assert_eq!(owner.log.last().map(|last| last.id.term.0), Some(number(value)), "{step:?}");
        }
    }
}

/// Returns the first screen of a solution that fits.
fn screen_of_solution(number: usize, fits: impl Fn(&Attack) -> bool) -> Screen {
    Screen::of(stops(numbered(number, "")).iter().find(|state| fits(attack(state))).expect("such a screen"))
}

fn step_of_solution(number: usize, kind: StepKind) -> Screen {
    screen_of_solution(number, |attack| attack.shown_step().is_some_and(|step| step.kind == kind))
}

#[test]
fn links_of_both_editions_win_and_follow_one_write() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        for edition in ["", "&edition=2"] {
            let link = format!("#attack={name}&moves={}{edition}", level.solution);
            let won = follow_link(&link);
            assert_eq!(attack(&won).phase, Phase::Damage, "{link}");
            assert_eq!(*attack(&won).afresh().level, level, "{link}: a new attempt has the current level");

            let copied = follow_link(&attack(&won).link().expect("a link"));
            assert_eq!(copied.run.view.hash, won.run.view.hash, "{link}");
            check_phases(won);
        }
    }
}

#[test]
fn the_ending_admits_a_retry() {
    let ending = stops(follow_link("#attack=01-make-it-lie&moves=100-cut-1")).pop().expect("a stop");
    let write = attack(&ending).damage.as_deref().expect("the damage").subject();

    assert!(Screen::of(&ending).sentences.contains(&format!("The client had to send {write} again.")));
}

#[test]
fn the_consistency_check_leads_to_a_repaired_log() {
    assert_eq!(screen_of_solution(3, Attack::has_lied).writes("S1"), ["x=1", "y=7"]);
    assert_eq!(screen_of_solution(3, Attack::is_finished).writes("S1"), ["x=1", "x=2"]);
}

#[test]
fn a_check_marks_the_entries_that_it_compares() {
    let check = step_of_solution(3, StepKind::Check);
    let marked = check.cells.iter().filter(|cell| cell.has_ring).map(|cell| cell.write.as_str());
    assert_eq!(Vec::from_iter(marked), ["y=7", "x=2"]);
}

#[test]
fn the_danger_of_an_earlier_term_shows_the_rival_that_would_win() {
    let danger = step_of_solution(6, StepKind::Danger);
    assert!(danger.cell("S5", 1).is_some_and(|cell| cell.words.starts_with("x=3, term 2")));
    assert!(danger.cell("S1", 1).is_some_and(|cell| cell.words.starts_with("x=2, term 1")));
}
