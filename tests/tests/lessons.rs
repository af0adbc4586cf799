//! Every scenario and every mistake as a lesson, as the page tells it in beats.

use raftarium_sim::core::Instant;
use raftarium_sim::gallery::{Beat, Lesson, LessonKind};
use raftarium_sim::share::trace;
use raftarium_sim::{Record, Timeline};
use raftarium_tests::{numbered_files, read_static};

fn read(name: &str, text: &str) -> Lesson {
    Lesson::read(text).unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn beats(lesson: &Lesson) -> &[Beat] {
    &lesson.path.as_ref().expect("it is told in beats").beats
}

/// Whether each beat has a short text, and begins where the previous one ends.
fn is_told(lesson: &Lesson) -> bool {
    let beats = beats(lesson);
    let short = |beat: &Beat| (1..=45).contains(&beat.says.split_whitespace().count());
    beats[0].from == Instant::ZERO && beats.iter().all(short) && beats.windows(2).all(|two| two[0].until == two[1].from)
}

/// Returns the texts of a lesson that contain code or wrong punctuation.
fn doubtful(lesson: &Lesson) -> Vec<&str> {
    let words = lesson.steps.iter().flat_map(|step| {
        let expected = step.expected.iter().map(|(words, _)| words);
        expected.chain(&step.did).chain([&step.waited, &step.says])
    });
    let words = words.chain(beats(lesson).iter().map(|beat| &beat.says));
    let odd = |words: &&str| ["{", "\"", "  ", "..", "?."].iter().any(|odd| words.contains(odd));
    words.map(String::as_str).filter(odd).collect()
}

#[test]
fn every_scenario_meets_all_its_expectations() {
    for (name, text) in numbered_files("scenarios") {
        let lesson = read(&name, &text);
        assert_eq!(lesson.kind, LessonKind::Scenario, "{name}");
        assert!(lesson.outcome.as_ref().is_some_and(|outcome| outcome.expected), "{name}: {:?}", lesson.outcome);
        let came: Vec<Instant> = lesson.steps.iter().map(|step| step.at.expect("it came")).collect();
        assert!(came.is_sorted(), "{name}: {came:?}");
        for (words, holds) in lesson.steps.iter().flat_map(|step| &step.expected) {
            assert_eq!(*holds, Some(true), "{name}: {words}");
        }
        assert_eq!(doubtful(&lesson), Vec::<&str>::new(), "{name}");
        assert!(is_told(&lesson), "{name}: {:?}", lesson.path);
    }
}

#[test]
fn every_mistake_lesson_fails_only_with_its_mistake() {
    for (name, text) in numbered_files("mistakes") {
        let lesson = read(&name, &text);
        assert_eq!(lesson.kind, LessonKind::Mistake, "{name}");
        let outcome = lesson.outcome.as_ref().expect("something is found");
        assert!(outcome.expected && lesson.kept.as_ref().is_some_and(|kept| kept.expected), "{name}: {lesson:?}");
        assert!(lesson.at < outcome.at, "{name}: one looks before it happens");
        let steps = lesson.steps.len();
        assert!((1..=40).contains(&steps), "{name} has {steps} steps");
        assert!(is_told(&lesson), "{name}: {:?}", lesson.path);
        let end = beats(&lesson).last().and_then(|beat| beat.question.as_ref()).expect("the way to the correct run");
        assert_eq!(end.choices[0].path.beats[0].until, outcome.at, "{name}");
        assert_eq!(doubtful(&lesson), Vec::<&str>::new(), "{name}");
    }
}

#[test]
fn the_run_of_a_lesson_breaks_the_described_rule() {
    for (name, text) in numbered_files("mistakes") {
        let lesson = read(&name, &text);
        let outcome = lesson.outcome.expect("something is found");
        let mut timeline = Timeline::replay(lesson.run).unwrap_or_else(|error| panic!("{name}: {error}"));
        timeline.seek(outcome.at);
        let found = timeline.world().violations().first().map(|violation| violation.rule.name());
        assert!(found.is_none_or(|rule| outcome.words.starts_with(rule)), "{name}: {found:?}, {}", outcome.words);
    }
}

#[test]
fn a_failed_scenario_names_the_step_and_skips_later_checks() {
    let text = read_static("scenarios/07-fast-backup.json");
    let wrong = text.replace("\"of\": \"S2\", \"is\": 1", "\"of\": \"S2\", \"is\": 3");
    assert_ne!(wrong, text);
    let lesson = read("07", &wrong);
    let outcome = lesson.outcome.expect("it was played");
    assert_eq!(
        outcome.words,
        "The scenario failed at step 4: this must be true, but is not: S2 rejected entries 3 times."
    );
    assert!(!outcome.expected);
    let holds: Vec<Option<bool>> =
        lesson.steps.iter().flat_map(|step| &step.expected).map(|(_, holds)| *holds).collect();
    assert_eq!(holds.iter().filter(|holds| **holds == Some(false)).count(), 1, "{holds:?}");
    assert_eq!(holds.last(), Some(&None), "the end did not come");
    assert_eq!(lesson.steps.last().and_then(|step| step.at), None);
}

#[test]
fn invalid_lessons() {
    let (_, scenario) = numbered_files("scenarios").swap_remove(0);
    let (_, mistake) = numbered_files("mistakes").swap_remove(0);
    let cases = [
        ("hello".to_owned(), "line 1, column 1: expected value"),
        ("{}".to_owned(), "expected a run with `world` and `commands`, or a scenario, with `steps`"),
        (scenario.replace("\"title\"", "\"titel\""), "line 4, column 9: unknown field `titel`"),
        (scenario.replacen("\"version\": 1", "\"version\": 7", 1), "line 2, column 14: version is 7, but must be 1"),
        (mistake.replacen("\"version\": 1", "\"version\": 7", 1), "line 2, column 14: version is 7, but must be 1"),
        (mistake.replace("\"look\"", "\"lok\""), "line 6, column 7: unknown field `lok`"),
        ("{\"world\":{\"servers\":0},\"commands\":[]}".to_owned(), "servers"),
        ("{\"world\":{},\"commands\":[{\"at\":1,\"command\":{\"crash\":\"S9\"}}]}".to_owned(), "command 0: "),
    ];
    for (text, says) in cases {
        let error = Lesson::read(&text).expect_err(says).to_string();
        assert!(error.contains(says), "{error}\n  does not say: {says}");
    }
}

#[test]
fn a_scenario_needs_no_group_chapter_or_look() {
    let text = r#"{"version":1,"title":"Logs","world":{"start":[{"servers":["S1"],"log":[1,2]}]},"steps":[]}"#;
    assert_eq!(read("logs", text).kind, LessonKind::Scenario);
}

#[test]
fn a_trace_file_has_all_events_and_opens_as_a_run() {
    let text = read_static("scenarios/08-figure-8.json");
    let lesson = read("08", &text);
    let until = lesson.outcome.as_ref().expect("it was played").at;
    let mut timeline = Timeline::replay(lesson.run.clone()).expect("a run of ours");
    timeline.seek(until);

    let (mut written, mut pieces) = (String::new(), 0);
    trace::write(&lesson.run, until, |piece| {
        written.push_str(piece);
        pieces += 1;
    })
    .expect("a run of ours");
    assert!(pieces > 1, "a long trace comes piece by piece");
    let value: serde_json::Value = serde_json::from_str(&written).expect("JSON");
    let records: Vec<Record> = serde_json::from_value(value["records"].clone()).expect("records");
    assert_eq!(records, timeline.all_records());

    let again = read("trace", &written);
    assert_eq!((&again.run, again.at, again.kind), (&lesson.run, until, LessonKind::Run));
    assert!(written.contains(&timeline.hash().to_string()));
    let other = written.replace(&timeline.hash().to_string(), "0123456789abcdef");
    assert_eq!(read("another version played it differently", &other).run, lesson.run);
    let later = written.replacen("\"version\":1", "\"version\":2", 1);
    assert!(Lesson::read(&later).is_err_and(|error| error.to_string().contains("version `2`")));
    assert!(Lesson::read(&written[..written.len() / 2]).is_err());
}
