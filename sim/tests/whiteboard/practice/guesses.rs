//! No fixed way of guessing does clearly better than chance. With `--nocapture`, the test prints its table.

use std::collections::BTreeMap;

use raftarium_sim::practice::{Kind, Misconception, Picks, Question, Row, Version};

use super::{EACH, terms};

/// A guess is clearly better if it beats chance by so many standard deviations. The table has about 80 numbers, so one
/// of them often has 2.5 by luck.
const DEVIATIONS: f64 = 3.0;

/// Returns the chance of somebody who knows which answers make sense, and picks one of them.
fn chance(question: &Question) -> f64 {
    let longest = question.picture.rows.iter().map(|row| row.tiles.len()).max().unwrap_or(0);
    let answers = match question.kind {
        // At least three of the five servers.
        Kind::Winners => 16,
        // A start of the majority's log.
        Kind::Safe => longest + 1,
        // Each of the four receivers acts, or doesn't.
        Kind::Receiver => 16,
        _ => 1 << question.choices.len(),
    };
    1.0 / answers as f64
}

fn marking(question: &Question, fits: impl Fn(usize) -> bool) -> Picks {
    (0..question.choices.len()).map(fits).collect()
}

/// Marks the `count` rows that are highest by a measure, and all that equal them. Marks their entries, too.
fn top_rows(question: &Question, count: usize, measure: fn(&Row) -> u64) -> Picks {
    let choices = |row: &Row| Vec::from_iter(row.tiles.iter().filter_map(|tile| tile.choice).chain(row.choice));
    let rows = Vec::from_iter(question.picture.rows.iter().filter(|row| !choices(row).is_empty()));
    let is_top = |row: &Row| rows.iter().filter(|other| measure(other) > measure(row)).count() < count;
    marking(question, |choice| rows.iter().any(|row| is_top(row) && choices(row).contains(&choice)))
}

/// Marks each entry that a majority of the rows has, and each row that ends with such an entry.
fn on_majority(question: &Question) -> Picks {
    let rows = &question.picture.rows;
    let mut marked = Vec::new();
    for row in rows {
        for (place, tile) in row.tiles.iter().enumerate() {
            let copies = rows.iter().filter(|other| terms(other).get(place) == Some(&tile.term.0)).count();
            let own_row = row.choice.filter(|_| place + 1 == row.tiles.len());
            marked.extend(tile.choice.or(own_row).filter(|_| 2 * copies > rows.len()));
        }
    }
    marking(question, |choice| marked.contains(&choice))
}

fn guesses(question: &Question) -> Vec<(&'static str, Picks)> {
    let length = |row: &Row| row.tiles.len() as u64;
    let last_term = |row: &Row| row.tiles.last().map_or(0, |tile| tile.term.0);
    let last = question.choices.len() - 1;
    vec![
        ("none, or always No", marking(question, |_| false)),
        ("all, or always Yes", marking(question, |_| true)),
        ("the first", marking(question, |choice| choice == 0)),
        ("the last", marking(question, |choice| choice == last)),
        ("all but the last", marking(question, |choice| choice != last)),
        ("the first half", marking(question, |choice| choice <= last / 2)),
        ("every other", marking(question, |choice| choice % 2 == 0)),
        ("the longest log", top_rows(question, 1, length)),
        ("the three longest logs", top_rows(question, 3, length)),
        ("the highest last term", top_rows(question, 1, last_term)),
        ("the three highest last terms", top_rows(question, 3, last_term)),
        ("on a majority", on_majority(question)),
    ]
}

#[test]
#[ignore = "slow"]
fn no_fixed_guess_is_clearly_better_than_chance() {
    let mut better = Vec::new();
    for kind in Kind::ALL {
        let questions = Vec::from_iter((0..EACH).map(|seed| Question::of_version(Version::V1, kind, seed)));
        let (mut hits, mut answers) = (BTreeMap::<_, u32>::new(), BTreeMap::<_, u32>::new());
        let mut fooled = BTreeMap::<Misconception, u32>::new();
        for question in &questions {
            for (name, picks) in guesses(question) {
                *hits.entry(name).or_default() += u32::from(picks == question.right());
            }
            *answers.entry(question.right()).or_default() += 1;
            question.traps.iter().for_each(|trap| *fooled.entry(trap.misconception).or_default() += 1);
        }
        // This covers each single position, and each set of positions.
        hits.insert("the most frequent answer", answers.into_values().max().unwrap_or(0));

        let expected: f64 = questions.iter().map(chance).sum();
        let limit = expected + DEVIATIONS * (expected * (1.0 - expected / EACH as f64)).sqrt();
        println!(
            "{kind:?}: of {EACH}, chance gets {expected:.0}, and the limit is {limit:.0}\n{hits:?}\nwrong: {fooled:?}"
        );
        better.extend(hits.into_iter().filter(|(_, hits)| f64::from(*hits) > limit).map(|guess| (kind, guess)));
    }
    assert_eq!(better, []);
}
