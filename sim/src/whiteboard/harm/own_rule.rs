//! Finds the step of a harmful run that Raft's own rule would have prevented.
//!
//! The run is played again without a change, and the two runs are compared step by step. Of several changes, the first
//! one that the harm needs is taken back, because an innocent change can also make an early step end differently.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::{OwnRule, replay};
use crate::whiteboard::changes;
use crate::whiteboard::origin::Origin;
use crate::whiteboard::stage::{ManualWorld, Refusal};
use crate::whiteboard::step::Step;
use crate::whiteboard::{Board, Role, State};

/// A run up to its first harm or refusal.
#[derive(Default)]
struct Course {
    /// The servers after each line.
    states: Vec<Vec<State>>,
    refusal: Option<Refusal>,
    is_harmful: bool,
}

/// Judges the lines of a board, followed by `steps`. Returns `None` if they also do harm under Raft's own rules.
pub(super) fn find(board: &Board, steps: &[Step]) -> Option<OwnRule> {
    let written = board.lines.iter().map(|line| line.step.as_ref()?.as_ref().ok());
    let lines = Vec::from_iter(written.chain(steps.iter().map(Some)));
    let origin = Origin::of(board);
    let harmful = play(board, &origin, &lines)?;

    // If each of two changes would be enough for the harm, all are taken back.
    for undone in changes::each(board.changes).into_iter().chain([board.changes]) {
        let corrected = Board { changes: changes::without(board.changes, undone), ..board.clone() };
        let course = play(&corrected, &origin, &lines)?;
        if course.is_harmful {
            continue;
        }

        let (place, outcome, reason) = match first_difference(board, &harmful, &course) {
            Some((place, difference)) => {
                let rules = Vec::from_iter(changes::each(undone).into_iter().filter_map(changes::rule));
                (place, "ends differently", format!("{difference} {}", rules.join(" ")))
            }
            None => (course.states.len(), "fails", course.refusal?),
        };
        let text_of = |line: &Option<&Step>| line.map(|step| step.text(&board.names())).unwrap_or_default();
        let texts = Vec::from_iter(lines.iter().map(text_of));
        return Some(OwnRule {
            step: place + 1,
            text: texts[place].clone(),
            headline: format!("With Raft's own rule, {} {outcome}.", name_of_step(&texts, place)),
            reason,
        });
    }
    None
}

/// Names a step by its words. Readers would look for its number in the strip, which numbers its pictures instead.
fn name_of_step(texts: &[String], place: usize) -> String {
    const ORDINALS: [&str; 5] = ["first", "second", "third", "fourth", "fifth"];

    let text = &texts[place];
    let count = |texts: &[String]| texts.iter().filter(|other| *other == text).count();
    match ORDINALS.get(count(&texts[..place])) {
        _ if count(texts) == 1 => format!("the step “{text}”"),
        Some(ordinal) => format!("the {ordinal} “{text}”"),
        None => format!("the step “{text}” (number {} of the run)", place + 1),
    }
}

fn play(board: &Board, origin: &Origin, lines: &[Option<&Step>]) -> Option<Course> {
    let mut stage = ManualWorld::start(board, origin).ok()?;
    let mut course = Course::default();

    for &line in lines {
        course.refusal = stage.play_line(line).err();
        if course.refusal.is_some() {
            break;
        }

        course.states.push(stage.states());
        course.is_harmful = replay::damage(&stage).is_some();
        if course.is_harmful {
            break;
        }
    }
    Some(course)
}

/// Returns the place of the first line after which a server differs, with a sentence about that server.
fn first_difference(board: &Board, harmful: &Course, corrected: &Course) -> Option<(usize, String)> {
    let names = board.names();
    for (place, (changed, own)) in harmful.states.iter().zip(&corrected.states).enumerate() {
        // The leader's commit is the cause of a follower's, so leaders come first.
        let (leaders, others): (Vec<_>, Vec<_>) =
            (0..own.len()).partition(|&server| changed[server].role == Role::Leader);
        for server in leaders.into_iter().chain(others) {
            if let Some(deed) = difference(&changed[server], &own[server]) {
                return Some((place, format!("{} {deed}.", names.all()[server])));
            }
        }
    }
    None
}

/// Says what a server does under Raft's own rule, where that differs from the changed rule.
fn difference(changed: &State, own: &State) -> Option<String> {
    let shared = own.log.iter().zip(&changed.log).take_while(|(one, other)| one.term == other.term).count();

    Some(if changed.role == Role::Leader && own.role == Role::Candidate {
        format!("doesn't win term {}", changed.term)
    } else if changed.role != own.role && own.role == Role::Follower {
        format!("steps down, and is a follower in term {}", own.term)
    } else if changed.term != own.term {
        format!("is in term {}, not in term {}", own.term, changed.term)
    } else if changed.vote != own.vote {
        format!("{} its vote in term {}", if own.vote.is_some() { "remembers" } else { "refuses" }, own.term)
    } else if shared == changed.log.len() && own.log.len() > shared + 1 {
        format!("still has entries {} to {}", shared + 1, own.log.len())
    } else if let Some(cell) = own.log.get(shared) {
        let verb = if shared < changed.log.len() { "has" } else { "still has" };
        format!("{verb} entry {} of term {}", cell.index, cell.term)
    } else if let Some(cell) = changed.log.get(shared) {
        format!("doesn't append entry {} of term {}", cell.index, cell.term)
    } else if own.commit < changed.commit {
        format!("doesn't commit entry {}", changed.commit)
    } else {
        return None;
    })
}
