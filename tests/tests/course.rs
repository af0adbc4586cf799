//! The tour, the lessons of the course and the exercises of the exam.

use raftarium_sim::gallery::{Beat, Choice, Lesson, Path, Question, Scene, markup};
use raftarium_sim::scenario::{Group, Scenario};
use raftarium_tests::{numbered_files, read_static};
use serde_json::Value;

/// Reads a JSON file in the folder `static`.
pub(crate) fn static_json(name: &str) -> Value {
    serde_json::from_str(&read_static(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the English tour and then all lessons, in the order in which a beginner reads them.
pub(crate) fn tour_and_lessons() -> Vec<(String, String, Scenario)> {
    let mut tour = static_json("tour/lesson.json");
    insert_texts(&mut tour, &static_json("tour/en.json")["texts"]);
    let text = tour.to_string();
    let scenario = Scenario::from_json(&text).expect("the tour is a lesson");

    let mut all = vec![("tour".to_owned(), text, scenario)];
    all.extend(lessons());
    all
}

/// Replaces the keys in the tour's file with the texts of a language.
fn insert_texts(part: &mut Value, texts: &Value) {
    match part {
        Value::Array(items) => items.iter_mut().for_each(|item| insert_texts(item, texts)),
        Value::Object(fields) => {
            for (field, value) in fields {
                match value.as_str().and_then(|key| texts.get(key)) {
                    Some(text) if ["say", "question", "text"].contains(&field.as_str()) => *value = text.clone(),
                    _ => insert_texts(value, texts),
                }
            }
        }
        _ => {}
    }
}

pub(crate) fn scenes(text: &str) -> Vec<Scene> {
    Lesson::read(text).expect("a lesson").path.expect("a lesson has beats").into_scenes()
}

/// The beats of the lessons that a learner sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    Whole,
    WithoutRecap,
}

impl Way {
    pub(crate) const BOTH: [Self; 2] = [Self::Whole, Self::WithoutRecap];
}

/// Returns the scenes with only the beats of one way.
pub(crate) fn scenes_on(way: Way, text: &str) -> Vec<Scene> {
    let mut scenes = scenes(text);
    if way == Way::WithoutRecap {
        let lesson = Scenario::from_json(text).expect("a lesson");
        let mut steps = lesson.steps_of_beats().into_iter();
        for scene in &mut scenes {
            scene.path.beats.retain(|_| !steps.next().expect("each beat has a step").is_recap());
        }
    }
    scenes
}

/// Returns the name and the content of each lesson.
pub(crate) fn lessons() -> Vec<(String, String, Scenario)> {
    let read = |(name, text): (String, String)| {
        let scenario = Scenario::from_json(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        (name, text, scenario)
    };
    numbered_files("lessons").into_iter().map(read).collect()
}

/// Every statement of a beat is an expectation of its step, and every answer has its own expectations.
#[test]
fn every_lesson_and_every_answer_plays_as_described() {
    let mut wrong = Vec::new();
    for (name, _, lesson) in tour_and_lessons() {
        if let Err(failure) = lesson.play() {
            wrong.push(format!("{name}: {failure}"));
        }
        for (answer, scenario) in lesson.answers() {
            if let Err(failure) = scenario.play() {
                wrong.push(format!("{name}, answer “{answer}”: {failure}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_course_has_ten_lessons_and_twelve_exercises() {
    let lessons = lessons();
    let count = |group| lessons.iter().filter(|(_, _, lesson)| lesson.group == group).count();
    assert_eq!((count(Group::Course), count(Group::Exam)), (10, 12));
    for (number, (name, _, lesson)) in (1..).zip(&lessons) {
        assert!(lesson.number == number && name.starts_with(&format!("{number:02}-")), "{name}");
    }
}

fn beats(path: &Path) -> Vec<&Beat> {
    let answers = path.beats.iter().filter_map(|beat| beat.question.as_ref()).flat_map(|question| &question.choices);
    path.beats.iter().chain(answers.flat_map(|choice| beats(&choice.path))).collect()
}

#[test]
fn every_beat_has_a_text_and_every_lesson_asks_something() {
    for (name, text, _) in lessons() {
        let scenes = scenes(&text);
        let all: Vec<&Beat> = scenes.iter().flat_map(|scene| beats(&scene.path)).collect();
        assert!(all.iter().all(|beat| !beat.says.is_empty()), "{name}");

        let questions: Vec<_> = all.iter().filter_map(|beat| beat.question.as_ref()).collect();
        assert!(!questions.is_empty(), "{name}");
        for question in questions.into_iter().filter(|question| question.mark.is_none() && !question.is_slider()) {
            assert!(
                question.choices.iter().any(|choice| choice.right),
                "{name}: “{}” has no right answer",
                question.text
            );
            assert!(
                is_move(question) || question.choices.iter().any(|choice| !choice.right),
                "{name}: “{}” has no wrong answer",
                question.text
            );
        }
    }
}

/// Whether the reader makes the next thing happen, with a click on a server or on a message.
fn is_move(question: &Question) -> bool {
    matches!(&question.choices[..], [only] if only.server.is_some() || only.text.starts_with("Open "))
}

/// These texts follow the verdict on an answer. "Yes." would contradict it for half of the readers, and a second
/// question would compete with the first, which is still visible.
#[test]
fn the_text_after_an_answer_stands_on_its_own_and_asks_nothing_new() {
    let mut wrong = Vec::new();
    for (name, text, _) in tour_and_lessons() {
        let all: Vec<Beat> = scenes(&text).into_iter().flat_map(|scene| scene.path.beats).collect();
        for (at, beat) in all.iter().enumerate() {
            for choice in beat.question.iter().filter(|it| is_choice(it)).flat_map(|question| &question.choices) {
                let next = choice.path.beats.first().or(all.get(at + 1)).expect("an explanation");
                let says = markup::plain(&next.says);
                let opening = says.split(['.', ',', ':', '!']).next().unwrap_or_default();

                if ["Yes", "No", "Right", choice.text.as_str()].contains(&opening) {
                    wrong.push(format!("{name}: “{says}” opens with a bare answer"));
                }
                if next.question.as_ref().is_some_and(is_choice) {
                    wrong.push(format!("{name}: “{says}” has feedback and a new question"));
                }
            }
        }
    }
    wrong.dedup();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn is_choice(question: &Question) -> bool {
    question.choices.len() > 1 && !question.is_slider()
}

#[test]
fn go_deeper_comes_last_and_no_question_leads_into_it() {
    for (name, text, _) in lessons() {
        let scenes = scenes(&text);
        assert!(scenes.is_sorted_by_key(|scene| scene.is_deeper), "{name}");

        let last = scenes.iter().rfind(|scene| !scene.is_deeper).and_then(|scene| scene.path.beats.last());
        assert_eq!(last.expect("a beat").question, None, "{name}");
    }
}

#[test]
fn the_answers_within_a_scene_are_played_in_its_world() {
    let text = r#"{ "version": 1, "title": "Scenes", "group": "course", "steps": [
        { "say": "Five servers." },
        { "ask": { "question": "@deeper", "answers": [{ "text": "Three", "world": { "servers": 3 }, "steps": [
            { "say": "Three servers.", "ask": { "question": "Which server exists?", "answers": [
                { "text": "S3", "steps": [{ "do": [{ "crash": "S3" }] }] },
                { "text": "S5", "steps": [{ "do": [{ "crash": "S5" }] }] }
            ] } }
        ] }] } }
    ] }"#;
    let lesson = Scenario::from_json(text).expect("a lesson");

    let played: Vec<_> = lesson.answers().map(|(answer, scenario)| (answer, scenario.play().is_ok())).collect();

    assert_eq!(played, [("Three", true), ("S3", true), ("S5", false)]);
}

#[test]
fn the_reader_acts_at_least_on_every_ninth_screen() {
    for (name, text, _) in lessons().into_iter().filter(|(_, _, lesson)| lesson.group == Group::Course) {
        for way in Way::BOTH {
            let required = scenes_on(way, &text).into_iter().filter(|scene| !scene.is_deeper);
            let beats: Vec<Beat> = required.flat_map(|scene| scene.path.beats).collect();
            assert!(beats.iter().any(|beat| beat.question.is_some()), "{name}, {way:?}: the reader never acts");

            let idle = beats.windows(9).position(|nine| nine.iter().all(|beat| beat.question.is_none()));
            assert_eq!(idle, None, "{name}, {way:?}: nine screens without an action begin at the beat with this index");
        }
    }
}

/// The beat after a question carries out its move or explains its answer, and the last beat finishes the lesson.
#[test]
fn neither_the_beat_after_a_new_question_nor_the_end_is_a_recap() {
    for (name, text, lesson) in lessons() {
        let is_recap = Vec::from_iter(lesson.steps_of_beats().iter().map(|step| step.is_recap()));
        let required = scenes(&text).into_iter().filter(|scene| !scene.is_deeper);
        let beats: Vec<Beat> = required.flat_map(|scene| scene.path.beats).collect();

        for (at, beat) in beats.iter().enumerate().filter(|(_, beat)| beat.question.is_some()) {
            assert!(is_recap[at] || !is_recap[at + 1], "{name}: {}", beat.says);
        }
        assert!(!is_recap[beats.len() - 1..].contains(&true), "{name}");
    }
}

/// The result of the exam leads from each exercise to this lesson.
#[test]
fn every_exercise_names_a_lesson_of_the_course() {
    for (name, _, lesson) in lessons() {
        assert_eq!((1..=10).contains(&lesson.lesson), lesson.group == Group::Exam, "{name}: {}", lesson.lesson);
    }
}

#[test]
fn a_question_for_marks_has_a_possible_size_and_no_answers() {
    let text = r#"{ "version": 1, "title": "Marks", "steps": [{ "ask": { "question": "Mark three.", "mark": 3 } }] }"#;
    let mark = "\"mark\": 3";
    assert!(Scenario::from_json(text).is_ok());
    for wrong in ["\"mark\": 0", "\"mark\": 6", "\"mark\": 3, \"answers\": [{ \"text\": \"No\" }]"] {
        let error = Scenario::from_json(&text.replace(mark, wrong)).expect_err(wrong).to_string();
        assert!(error.contains("`mark` needs at least one server, at most all of them, and no `answers`"), "{error}");
    }
}

/// A way to answer without knowledge. It returns the answers that it can't tell apart.
type Guess = fn(&[Choice]) -> Vec<&Choice>;

fn best_by(choices: &[Choice], score: fn(&Choice) -> i64) -> Vec<&Choice> {
    let best = choices.iter().map(score).max();
    choices.iter().filter(|choice| Some(score(choice)) == best).collect()
}

fn begins_with(choice: &Choice, words: &[&str]) -> i64 {
    choice.text.split([' ', ',', ':']).next().is_some_and(|first| words.contains(&first)).into()
}

const GUESSES: [(&str, Guess); 7] = [
    ("the first answer", |choices| choices.first().into_iter().collect()),
    ("the second answer", |choices| choices.get(1).into_iter().collect()),
    ("the last answer", |choices| choices.last().into_iter().collect()),
    ("the longest answer", |choices| best_by(choices, |choice| choice.text.len() as i64)),
    ("the shortest answer", |choices| best_by(choices, |choice| -(choice.text.len() as i64))),
    ("“Yes”", |choices| best_by(choices, |choice| begins_with(choice, &["Yes"]))),
    ("“No”", |choices| {
        best_by(choices, |choice| begins_with(choice, &["No", "None", "Nobody", "Nothing", "Never"]))
    }),
];

/// Returns the chance that a random one of these answers is right.
fn chance(choices: &[&Choice]) -> f64 {
    choices.iter().filter(|choice| choice.right).count() as f64 / choices.len() as f64
}

/// A guess that is often wrong gives as much away as one that is often right.
#[test]
fn no_way_of_guessing_differs_from_chance() {
    /// The most right answers that a guess may gain or lose.
    const MARGIN: f64 = 1.5;

    let mut wrong = Vec::new();
    for group in [Group::Course, Group::Exam] {
        let lessons = lessons().into_iter().filter(|(_, _, lesson)| lesson.group == group);
        let paths: Vec<Path> = lessons.flat_map(|(_, text, _)| scenes(&text)).map(|scene| scene.path).collect();
        let questions = paths.iter().flat_map(|path| &path.beats).filter_map(|beat| beat.question.as_ref());
        let questions: Vec<_> = questions.filter(|question| is_choice(question)).collect();

        for (name, guess) in GUESSES {
            let gain = |it: &&Question| chance(&guess(&it.choices)) - chance(&Vec::from_iter(&it.choices));
            let gain: f64 = questions.iter().map(gain).sum();
            if gain.abs() > MARGIN {
                wrong.push(format!("{group}: {name} gains {gain:.1} of {} questions", questions.len()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
