//! The generated questions. The tests read only what people see: the picture, and the text of the whiteboard.

mod answers;
mod guesses;
mod rules_of_thumb;

use std::collections::BTreeSet;

use raftarium_kit::Part;
use raftarium_sim::core::{EntryId, Event, NodeId, Term, random};
use raftarium_sim::practice::{Kind, Question, Row, Version};
use raftarium_sim::reason::{Reason, rule};

use super::Terms;

/// The number of questions of each kind. Together, they are 1,000.
const EACH: u64 = 200;

/// Returns the questions of all versions with their seeds. Only one kind differs between the versions.
fn questions(kind: Kind, part: Part) -> impl Iterator<Item = (u64, Question)> {
    let versions: &[Version] = if kind == Kind::Safe { &[Version::V1, Version::V2] } else { &[Version::V2] };
    part.seeds(0..EACH, 12)
        .flat_map(move |seed| versions.iter().map(move |version| (seed, Question::of_version(*version, kind, seed))))
}

fn terms(row: &Row) -> Terms {
    row.tiles.iter().map(|tile| tile.term.0).collect()
}

/// Returns the data of a question in one line, without its sentences.
fn summary(question: &Question) -> String {
    let picture = &question.picture;
    let values = picture.values.iter().map(|value| format!("{} {}", value.name, value.text));
    let rows = picture.rows.iter().map(|row| {
        let entries = row.tiles.iter().map(|tile| format!(" {}{}", tile.term, tile.command));
        format!(
            "{}{}{}",
            row.name,
            String::from_iter(entries),
            String::from_iter(row.facts.iter().map(|it| format!(", {it}")))
        )
    });
    format!("{} => {}", Vec::from_iter(values.chain(rows)).join("; "), question.words(question.right()))
}

/// Links and lectures store only the version, the kind and the seed. If this fails, they show other questions.
fn assert_pinned(question: fn(Kind, u64) -> Question, pinned: &str) {
    let lines = Kind::ALL.map(|kind| {
        let summaries = Vec::from_iter((1..=20).map(|seed| summary(&question(kind, seed))));
        let hash = random::draw(&Vec::from_iter(summaries.concat().bytes().map(u64::from)));
        format!("{} 1: {}\n{} 1 to 20: {hash:016x}\n", kind.name(), summaries[0], kind.name())
    });
    assert!(lines.concat() == pinned, "{}", lines.concat());
}

#[test]
fn the_questions_of_version_1_stay_the_same() {
    assert_pinned(|kind, seed| Question::of_version(Version::V1, kind, seed), include_str!("version-1.txt"));
}

#[test]
fn the_questions_of_version_2_stay_the_same() {
    assert_pinned(|kind, seed| Question::of_version(Version::V2, kind, seed), include_str!("version-2.txt"));
}

#[test]
fn a_wrong_answer_names_its_misconception_and_its_wrong_choice() {
    for (seed, question) in Kind::ALL.into_iter().flat_map(|kind| questions(kind, Part::Quick)) {
        assert!(!question.traps.is_empty(), "{:?} {seed}", question.kind);
        assert_eq!(question.misconception(question.right()), None);

        for trap in &question.traps {
            let crux = question.crux(trap.picks);
            assert_ne!(trap.picks.has(crux), question.choices[crux].is_right, "{:?} {seed}", question.kind);
            assert!(question.misconception(trap.picks).is_some());
        }
    }
}

#[test]
fn questions_about_votes_state_the_rule_of_the_lab() {
    let candidate = NodeId(1);
    let vote = Event::VoteGranted { to: candidate, term: Term(1) };
    let shared = rule(&vote, &Reason::Logs { candidate, theirs: EntryId::ZERO, own: EntryId::ZERO });

    let mut receivers = (0..EACH).map(|seed| Question::of_version(Version::V1, Kind::Receiver, seed));
    let voters = receivers.find(|question| question.text.contains("vote")).expect("a question about votes");
    for question in [Question::of_version(Version::V1, Kind::Winners, 1), voters] {
        assert!(question.rule.contains(shared.trim_end_matches('.')), "{}", question.rule);
    }
}

#[test]
fn servers_refuse_votes_and_reject_entries_as_in_the_lab() {
    let mut replies = BTreeSet::new();
    for (seed, question) in Kind::ALL.into_iter().flat_map(|kind| questions(kind, Part::Quick)) {
        let is_about_votes =
            matches!(question.kind, Kind::Winners | Kind::Safe) || question.picture.caption.starts_with("RequestVote");
        let scenes = question.choices[0].scenes();
        let beliefs = Vec::from_iter(question.traps.iter().map(|trap| trap.misconception.belief()));
        let shown = format!("{question:?} {scenes:?} {beliefs:?}");
        assert!(is_about_votes || !shown.contains("refus"), "{:?} {seed}", question.kind);

        let outcomes = scenes.into_iter().flat_map(|scene| scene.picture.rows).filter_map(|row| row.outcome);
        let briefs = question.choices.into_iter().map(|choice| choice.brief);
        for reply in outcomes.map(|outcome| outcome.text).chain(briefs) {
            assert_ne!(reply, if is_about_votes { "rejects" } else { "refuses" }, "{:?} {seed}", question.kind);
            replies.insert(reply);
        }
    }
    assert!(replies.contains("refuses") && replies.contains("rejects"));
}
