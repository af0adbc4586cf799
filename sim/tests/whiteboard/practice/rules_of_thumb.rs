//! No simple rule of thumb answers more than two thirds of the questions of a kind.
//!
//! A rule of thumb takes one number that the picture shows for each choice, such as its copies, and marks the choices
//! on one side of a threshold. The tests try every such number with every threshold, and every constant answer. With
//! `--nocapture`, they print the best rules.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use raftarium_sim::practice::{Kind, Picks, Question, Row, Tile, Version};

/// The tests use the seeds from 1 to this number.
const QUESTIONS: u64 = 60;
const ALLOWED: u64 = QUESTIONS * 2 / 3;
/// No count, index or term in a picture is higher.
const THRESHOLD_MAX: u64 = 10;

/// A choice in the logs of a picture. If the choice is a whole row, its last entry stands for it.
struct Seen<'a> {
    rows: &'a [Row],
    /// The rows in which people can mark the choice.
    owners: Vec<&'a Row>,
    entry: &'a Tile,
}

type Measure = fn(&Seen<'_>) -> u64;

const MEASURES: [(&str, Measure); 12] = [
    ("copies", |seen| seen.copies()),
    ("conflicts", |seen| seen.conflicts()),
    ("copies without a conflict", |seen| if seen.conflicts() == 0 { seen.copies() } else { 0 }),
    ("copies minus conflicts", |seen| seen.copies().saturating_sub(seen.conflicts())),
    ("index", |seen| seen.entry.index.0),
    ("term", |seen| seen.entry.term.0),
    ("length of the log", |seen| seen.highest(length)),
    ("later entries", |seen| seen.highest(length) - seen.entry.index.0),
    ("last term of the log", |seen| seen.highest(last_term)),
    ("copies if the highest term has it", |seen| seen.copies_if_highest(last_term)),
    ("copies if the longest log has it", |seen| seen.copies_if_highest(length)),
    ("term of the server", |seen| seen.highest(current_term)),
];

impl<'a> Seen<'a> {
    /// Finds a choice in the logs. `None` if the choice is a variable.
    fn find(question: &'a Question, choice: usize) -> Option<Self> {
        let rows = &question.picture.rows;
        let owners = Vec::from_iter(rows.iter().filter(|row| entry_of(row, choice).is_some()));
        Some(Self { rows, entry: entry_of(owners.first()?, choice)?, owners })
    }

    fn column(&self) -> impl Iterator<Item = &Tile> {
        self.rows.iter().flat_map(|row| &row.tiles).filter(|tile| tile.index == self.entry.index)
    }

    fn copies(&self) -> u64 {
        self.column().filter(|tile| tile.term == self.entry.term).count() as u64
    }

    fn conflicts(&self) -> u64 {
        self.column().count() as u64 - self.copies()
    }

    fn highest(&self, measure: fn(&Row) -> u64) -> u64 {
        self.owners.iter().map(|row| measure(row)).max().unwrap_or(0)
    }

    fn copies_if_highest(&self, measure: fn(&Row) -> u64) -> u64 {
        if self.rows.iter().all(|row| measure(row) <= self.highest(measure)) { self.copies() } else { 0 }
    }
}

fn entry_of(row: &Row, choice: usize) -> Option<&Tile> {
    if row.choice == Some(choice) { row.tiles.last() } else { row.tiles.iter().find(|it| it.choice == Some(choice)) }
}

fn length(row: &Row) -> u64 {
    row.tiles.len() as u64
}

fn last_term(row: &Row) -> u64 {
    row.tiles.last().map_or(0, |tile| tile.term.0)
}

fn current_term(row: &Row) -> u64 {
    row.facts.iter().find_map(|fact| fact.strip_prefix("term ")?.parse().ok()).unwrap_or(0)
}

/// Returns the rules that find the right answer from these numbers, of which each choice has one.
fn right_thresholds(question: &Question, name: &str, numbers: &[u64]) -> Vec<String> {
    let mut rules = Vec::new();
    let mut attempt = |rule: String, marks: &dyn Fn(u64) -> bool| {
        let picks = Picks::from_iter(numbers.iter().map(|number| marks(*number)));
        let others = Picks::from_iter(numbers.iter().map(|number| !marks(*number)));
        if picks == question.right() {
            rules.push(format!("{name}: {rule}"));
        } else if others == question.right() {
            rules.push(format!("{name}: not {rule}"));
        }
    };

    let distinct = BTreeSet::from_iter(numbers.iter().copied());
    for limit in 0..=THRESHOLD_MAX {
        let places = limit as usize;
        attempt(format!("at least {limit}"), &|own| own >= limit);
        attempt(format!("exactly {limit}"), &|own| own == limit);
        attempt(format!("the top {limit}"), &|own| numbers.iter().filter(|other| **other > own).count() < places);
        attempt(format!("the {limit} highest values"), &|own| distinct.range(own..).count() <= places);
        attempt(format!("the {limit} lowest values"), &|own| distinct.range(..=own).count() <= places);
    }

    // The fields of a message are thresholds, too.
    for field in &question.picture.values {
        if let Ok(limit) = field.text.parse::<u64>() {
            attempt(format!("at least {}", field.name), &|own| own >= limit);
            attempt(format!("at most {}", field.name), &|own| own <= limit);
        }
    }
    rules
}

/// Returns all rules of thumb that answer a question rightly.
fn right_rules(question: &Question) -> Vec<String> {
    let choices = 0..question.choices.len();
    let positions = Vec::from_iter(choices.clone().map(|choice| choice as u64));
    let mut rules = right_thresholds(question, "position", &positions);
    rules.push(format!("always {:?}", question.right()));

    if let Some(seen) = choices.map(|choice| Seen::find(question, choice)).collect::<Option<Vec<_>>>() {
        for (name, measure) in MEASURES {
            rules.extend(right_thresholds(question, name, &Vec::from_iter(seen.iter().map(measure))));
        }

        let rising = seen.iter().map(|it| it.owners[0].tiles.is_sorted_by_key(|tile| tile.term));
        if Picks::from_iter(rising) == question.right() {
            rules.push("the terms never decrease".to_owned());
        }
    }
    rules
}

struct Score {
    rule: String,
    right: u64,
}

/// Scores each fixed list of variables. Variables change their positions, so a constant answer goes by their names.
fn lists_of_variables(questions: &[Question]) -> Vec<Score> {
    let values = questions.iter().flat_map(|question| &question.picture.values);
    let names = BTreeSet::from_iter(values.filter(|value| value.choice.is_some()).map(|value| &value.name));

    let mut scores = Vec::new();
    for subset in 1..1_u32 << names.len() {
        let list = Vec::from_iter((0..).zip(&names).filter(|(bit, _)| (subset >> bit) & 1 == 1).map(|(_, name)| *name));
        let answered = questions
            .iter()
            .filter(|question| question.choices.iter().all(|choice| choice.is_right == list.contains(&&choice.name)));
        scores.push(Score { rule: format!("always {list:?}"), right: answered.count() as u64 });
    }
    scores
}

fn sample(version: Version, kind: Kind) -> Vec<Question> {
    (1..=QUESTIONS).map(|seed| Question::of_version(version, kind, seed)).collect()
}

/// Returns the scores of all rules, with the best rule first.
fn scores(version: Version, kind: Kind) -> Vec<Score> {
    let questions = sample(version, kind);
    let mut counts = BTreeMap::<String, u64>::new();
    for rule in questions.iter().flat_map(right_rules) {
        *counts.entry(rule).or_default() += 1;
    }

    let mut scores = lists_of_variables(&questions);
    scores.extend(counts.into_iter().map(|(rule, right)| Score { rule, right }));
    scores.sort_by_key(|score| Reverse(score.right));
    for Score { rule, right } in &scores[..5] {
        println!("{version:?} {kind:?}: {right} of {QUESTIONS} by {rule}");
    }
    scores
}

#[test]
fn no_rule_of_thumb_answers_more_than_two_thirds_of_a_kind() {
    let best = Kind::ALL.map(|kind| (kind, scores(Version::LATEST, kind).swap_remove(0)));
    for (kind, Score { rule, right }) in best {
        assert!(right <= ALLOWED, "{kind:?}: {right} of {QUESTIONS} by {rule}");
    }
}

#[test]
fn the_search_finds_the_rule_of_thumb_that_answers_version_1() {
    let four_copies = scores(Version::V1, Kind::Safe).into_iter().find(|score| score.rule == "copies: at least 4");
    assert_eq!(four_copies.map(|score| score.right), Some(57));
}

#[test]
fn entries_with_three_or_four_copies_are_often_safe_and_often_not() {
    let questions = sample(Version::LATEST, Kind::Safe);
    for (copies, is_safe) in [(3, false), (3, true), (4, false), (4, true)] {
        let mut found = 0;
        for question in &questions {
            let choices = (0..question.choices.len()).filter(|choice| question.right().has(*choice) == is_safe);
            found += u64::from(choices.filter_map(|it| Seen::find(question, it)).any(|seen| seen.copies() == copies));
        }
        assert!(found >= QUESTIONS / 5, "{found} questions have {copies} copies with is_safe = {is_safe}");
    }
}
