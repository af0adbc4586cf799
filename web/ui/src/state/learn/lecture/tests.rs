use std::time::Duration;

use raftarium_sim::gallery::Lesson;
use raftarium_sim::levels::Level;
use raftarium_sim::whiteboard::prediction::Choice;
use serde_json::json;

use super::*;
use crate::addresses::Route;
use crate::fixture::{after, at, crash, in_static, open_tour, released, start};
use crate::progress::path::{ATTACK_MINUTES, LESSON_MINUTES, QUESTION_MINUTES};
use crate::results::Given;
use crate::state::lab::whiteboard::Extent;
use crate::state::learn::attack::{AttackAction, OpenedLevel};
use crate::state::learn::lesson::{Turn, time_for};
use crate::state::learn::practice::PracticeAction;
use crate::state::learn::tour::Tour;
use crate::state::{BoardAction, OpenAction, Opened, Page, PlaceAction, PlaybackAction, Shelf, State, Wanted};

fn file(name: &str) -> Option<String> {
    std::fs::read_to_string(in_static(name)).ok()
}

/// Applies an action, and fetches the wanted file as the page does.
fn act(state: Rc<State>, action: impl Into<Action>) -> Rc<State> {
    let state = after(state, [action.into()]);
    if let Some(wanted) = state.opening.wanted.clone().filter(|wanted| wanted.is_tour()) {
        return after(state, [open_tour(&wanted)]);
    }
    let Some(Wanted { shelf, name, beat, own, moves, .. }) = state.opening.wanted.as_deref().cloned() else {
        return state;
    };

    let text = own.as_deref().map(str::to_owned).or_else(|| file(&format!("{}/{name}.json", shelf.folder())));
    let opening = match text {
        None => OpenAction::CannotFetch(format!("There is no {name}.")),
        Some(text) if shelf == Shelf::Attacks => {
            let level = Level::read(&text).expect("a valid level");
            OpenAction::OpenLevel(Box::new(OpenedLevel { name: Some(name), moves, ..OpenedLevel::new(level) }))
        }
        Some(text) => {
            let (lesson, place) =
                (Lesson::read(&text).expect("a valid lesson"), own.is_none().then_some((shelf, name)));
            OpenAction::OpenLesson(Box::new(Opened { place, beat, own, ..Opened::new(lesson) }))
        }
    };
    after(state, [opening.into()])
}

fn turn(turn: Turn) -> Action {
    PlaceAction::Learn(turn).into()
}

fn spot(state: &State) -> Option<Spot> {
    state.lectures.seat.as_ref().map(|seat| seat.spot)
}

fn question() -> serde_json::Value {
    let ask = json!({ "question": "Safe?", "answers": [{ "text": "No" }, { "text": "Yes", "right": true }] });
    json!({ "logs": "S1: 1\nS2: 1\nS3: 1", "steps": [{ "say": "", "ask": ask }, { "say": "All have it." }] })
}

fn with_parts(parts: &serde_json::Value) -> String {
    json!({ "version": 1, "parts": parts }).to_string()
}

/// Returns the page at the first slide of a lecture.
fn opened(parts: &serde_json::Value) -> Rc<State> {
    let published = Published::new(Lecture::read(&with_parts(parts)).expect("a lecture")).expect("it is complete");
    act(start(), OpenAction::Arrive(None, published.link))
}

/// The lecture that earlier releases offered. Their links and their saved answers still lead to it.
const EARLIER: &str = "raft-in-50-minutes";

/// Returns the first slide of a lecture that comes with the page.
fn included(name: &str) -> Bookmark {
    let text = file(&format!("{FOLDER}/{name}.json")).expect("the file");
    Bookmark::read(&text, &Route::of_intact(&format!("#{NAMED}={name}"))).expect("a lecture")
}

#[test]
fn the_included_lectures_add_up_to_their_titles_and_each_part_opens() {
    for name in [INCLUDED, EARLIER] {
        let bookmark = included(name);
        let lecture = bookmark.seat.lecture().clone();
        assert_eq!(lecture.title, format!("Raft in {} minutes", lecture.minutes()));
        assert_eq!(Lecture::read(&lecture.to_json()), Ok(lecture.clone()));

        let mut state = act(start(), LectureAction::Go(bookmark));
        for index in 0..lecture.parts.len() {
            state = act(state, LectureAction::Next);
            assert_eq!((spot(&state), &state.notice), (Some(Spot::Part(index)), &None));
        }
        assert_eq!(act(state, LectureAction::Next).link(None), Ok(format!("#{NAMED}={name}&part=end")));
    }
}

#[test]
fn the_earlier_lecture_keeps_the_fingerprint_under_which_its_answers_are_saved() {
    // The fingerprint covers the parts and their order. `tests/released` has answers under this number.
    assert_eq!(included(EARLIER).seat.published.id, 2_634_567_436);
}

/// Estimates the time to read and watch the whole tour, and to try each challenge for a minute.
fn time_for_tour(tour: Tour<'_>) -> Duration {
    let mut time = Duration::ZERO;
    for taught in (0..tour.lesson.len()).map(|beat| tour.lesson.at(beat)) {
        let mut beat = taught.shown().expect("a beat").clone();
        beat.says = tour.language().text(&beat.says).to_owned();
        if let Some(question) = &mut beat.question {
            question.text = tour.language().text(&question.text).to_owned();
        }

        time += time_for(&beat);
        if taught.tour().and_then(Tour::challenge).is_some() {
            time += Duration::from_secs(60);
        }
    }
    time
}

/// Returns the page's estimate for somebody who works through the displayed part alone.
fn time_alone(state: &State, content: &Content) -> Duration {
    let minute = Duration::from_secs(60);
    match content {
        Content::Tour => time_for_tour(state.place.tour().expect("the tour is open")),
        Content::Included(Shelf::Attacks, _) => minute * ATTACK_MINUTES,
        Content::Included(Shelf::Lessons, name) => {
            let number: usize = name[..2].parse().expect("the name begins with a number");
            minute * LESSON_MINUTES[number - 1]
        }
        Content::Generated(_) | Content::Own(_) => minute * QUESTION_MINUTES,
        Content::Included(..) | Content::Whiteboard(_) => panic!("the page has no estimate for {content:?}"),
    }
}

#[test]
fn each_part_of_the_offered_lecture_leaves_a_class_half_as_much_time_again_as_a_reader_needs() {
    let bookmark = included(INCLUDED);
    let parts = bookmark.seat.lecture().parts.clone();
    assert_eq!(parts[0].content, Content::Tour);

    let mut state = act(start(), LectureAction::Go(bookmark));
    for part in parts {
        state = act(state, LectureAction::Next);
        let needed = time_alone(&state, &part.content) * 3 / 2;
        assert!(needed <= Duration::from_secs(60) * part.minutes, "{} needs {needed:?}", part.heading());
    }
}

#[test]
fn an_invalid_file_names_the_value_and_the_cause() {
    let of_part = |part| with_parts(&json!([{ "lesson": 2 }, part]));
    let cases = [
        (r#"{"version":5,"parts":[]}"#.to_owned(), "“version” is 5, but must be a number from 1 to 4."),
        (r#"{"version":1,"parts":{}}"#.to_owned(), "“parts” is {}, but must be a list."),
        (r#"{"version":1,"parts":[],"steps":[]}"#.to_owned(), "“steps” is unknown here."),
        (with_parts(&json!([])), "The lecture has no parts."),
        (with_parts(&json!(vec![json!({ "lesson": 2 }); 61])), "has 61 parts, but can have at most 60."),
        (of_part(json!(7)), "Part 2: 7 is no part."),
        (of_part(json!({})), "Part 2: The part is empty."),
        (of_part(json!({ "leson": "2" })), "Part 2: “leson” is unknown here. A part needs “lesson”,"),
        (of_part(json!({ "lesson": "2", "attack": "2" })), "Part 2: “attack” is unknown here."),
        (of_part(json!({ "lesson": "../x" })), "“lesson” is \"../x\", but must be a number, or a file name"),
        (of_part(json!({ "lesson": "2", "minutes": -1 })), "“minutes” is -1, but must be a whole number from 0 to 240"),
        (of_part(json!({ "lesson": "2", "title": "x".repeat(121) })), "a text with at most 120 characters"),
        (of_part(json!({ "practice": "3.safe.1" })), "“practice” is \"3.safe.1\", but must be a version, a kind"),
        (of_part(json!({ "tour": false })), "“tour” is false, but must be true."),
        (of_part(json!({ "whiteboard": 7 })), "“whiteboard” is 7, but must be a text."),
        (of_part(json!({ "whiteboard": "figure-77" })), "Part 2: "),
        (of_part(json!({ "steps": [{ "sai": "x" }] })), "Part 2: The lesson is invalid: unknown field `sai`"),
        (of_part(json!({ "steps": 3, "logs": "S1: 1" })), "Part 2: “steps” must be a list."),
        (of_part(json!({ "whiteboard": "figure-7", "title": "&" })), "no part “3”. Use a number from 1 to 2."),
    ];
    for (text, expected) in cases {
        let error = Bookmark::read(&text, &Route::of_intact("#lecture=x&part=3")).expect_err(&text);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn equal_questions_in_two_parts_each_keep_their_first_answer() {
    let next = || turn(Turn::Next);
    let turns = [LectureAction::Next.into(), turn(Turn::Answer(0)), turn(Turn::Back), turn(Turn::Answer(1)), next()];
    let second = turns.into_iter().fold(opened(&json!([question(), question(), question()])), act);
    let end = [turn(Turn::Answer(1)), next(), turn(Turn::Reveal), next()].into_iter().fold(second, act);

    let result = |state: &State| state.lectures.answers.result(&state.lectures.published().expect("a lecture")).answers;
    let answers = result(&end);
    let answers = Vec::from_iter(answers.iter().map(|it| (it.part, &*it.given.answer, it.given.is_right)));
    assert_eq!(answers, [(Some(1), "No", false), (Some(2), "Yes", true), (Some(3), "", false)]);
    assert_eq!(spot(&end), Some(Spot::End));
    assert_eq!(result(&act(end, LectureAction::ForgetAnswers)), []);
}

#[test]
fn the_steps_of_a_presenter_lead_through_the_included_lectures() {
    for name in [INCLUDED, EARLIER] {
        assert_presenter_reaches_every_part(included(name));
    }
}

fn assert_presenter_reaches_every_part(first: Bookmark) {
    let count = first.seat.lecture().parts.len();

    let forward = |state: &State| match state.place.lesson() {
        _ if state.steps_of_part().is_last => LectureAction::Next.into(),
        Some(taught) => turn(taught.presented()),
        None if state.place.attack().is_some() => PlaceAction::Attack(AttackAction::Next).into(),
        None if state.whiteboard().is_some() => BoardAction::Next.into(),
        None => PracticeAction::Next.into(),
    };
    let states = std::iter::successors(Some(act(start(), LectureAction::Go(first))), |state| {
        (spot(state) != Some(Spot::End)).then(|| act(Rc::clone(state), forward(state)))
    });
    let mut spots = Vec::from_iter(states.take(300).map(|state| spot(&state)));
    spots.dedup();

    let expected = [Spot::Title].into_iter().chain((0..count).map(Spot::Part)).chain([Spot::End]);
    assert_eq!(spots, Vec::from_iter(expected.map(Some)));
}

#[test]
fn a_missing_part_says_so_and_the_lecture_goes_on() {
    let failed = act(opened(&json!([{ "lesson": "99" }, { "whiteboard": "figure-7" }])), LectureAction::Next);
    assert_eq!(failed.notice.as_ref().map(|notice| &*notice.text), Some("There is no 99."));

    let next = act(failed, LectureAction::Next);
    assert!(spot(&next) == Some(Spot::Part(1)) && next.whiteboard().is_some() && next.notice.is_none());
}

#[test]
fn each_part_is_a_stop_and_a_detour_leads_back() {
    let boards = json!([{ "whiteboard": "figure-8" }, { "whiteboard": "figure-7" }]);
    let first = act(opened(&boards), LectureAction::Next);
    let second = act(Rc::clone(&first), LectureAction::Next);
    let back = act(Rc::clone(&second), OpenAction::Arrive(Some(first.history.here()), String::new()));
    assert_eq!((spot(&back), back.link(None)), (spot(&first), first.link(None)));
    assert_eq!(back.whiteboard().map(|editor| &editor.draft), first.whiteboard().map(|editor| &editor.draft));

    let at_end = act(second, LectureAction::Back);
    assert!(at_end.whiteboard().is_some_and(|editor| editor.is_at_end()) && !at_end.steps_of_part().is_first);

    let away = act(Rc::clone(&at_end), PlaceAction::ShowPage(Some(Page::Map)));
    let Some(Left::Lecture(bookmark)) = away.lectures.left.clone() else { panic!("no way back") };
    assert_eq!((spot(&away), act(away, LectureAction::Go(bookmark)).link(None)), (None, at_end.link(None)));
}

#[test]
fn a_board_with_a_question_shows_its_answer_before_the_lecture_goes_on() {
    let boards = json!([{ "whiteboard": "figure-7" }, { "whiteboard": "S1: 1\nS2: 1" }]);
    let asking = act(act(opened(&boards), LectureAction::Next), BoardAction::Pick(Choice::Server(1)));
    let editor = |state: &State| Rc::clone(state.whiteboard().expect("a whiteboard"));
    assert!(editor(&asking).is_asking() && asking.steps_of_part().is_first && !asking.steps_of_part().is_last);

    let revealed = act(Rc::clone(&asking), BoardAction::Next);
    assert_eq!(editor(&revealed).judged_picks(), [Choice::Server(1)]);
    assert!(revealed.steps_of_part().is_last && !revealed.steps_of_part().is_first);
    let again = act(Rc::clone(&revealed), BoardAction::Back);
    assert!(editor(&again).is_asking() && again.steps_of_part().is_first);
    assert_eq!(editor(&act(again, BoardAction::Next)).judged_picks(), [Choice::Server(1)]);

    // A proof doesn't ask again, and a board without a question has nothing to hide.
    let proof = act(Rc::clone(&revealed), BoardAction::Prove(0, vec!["(a) wins".into()]));
    let plain = act(revealed, LectureAction::Next);
    assert!(!editor(&proof).hides_answer() && !editor(&plain).hides_answer() && plain.steps_of_part().is_last);
    assert_eq!(plain.lectures.answers.result(&plain.lectures.published().expect("a lecture")).answers, []);
}

#[test]
fn a_question_is_asked_after_the_steps_wherever_it_stands() {
    let logs = "S1: 1 1 leader\nS2: 1\nS3: 1 1";
    let cases = [
        (format!("Who can win?\n{logs}\nS1 crashes"), 2),
        (format!("{logs}\nS1 crashes\nWho can win?"), 2),
        (format!("List all servers that can become leader.\n{logs}"), 0),
    ];
    let is_asking = |state: &State| state.whiteboard().is_some_and(|editor| editor.is_asking());
    let press = |state, action: BoardAction| {
        // The page reports that each of these steps has one move.
        let state = act(state, action);
        let step = state.whiteboard().map_or(0, |editor| editor.draft.step);
        act(state, BoardAction::Measured(Extent { step, moves: 1, is_impossible: false }))
    };

    for (text, presses) in cases {
        let mut state = act(opened(&json!([{ "whiteboard": text }])), LectureAction::Next);
        for _ in 0..presses {
            assert!(!is_asking(&state), "{text}");
            state = press(state, BoardAction::Next);
        }
        assert!(is_asking(&state), "{text}");

        for _ in 0..presses {
            state = press(state, BoardAction::Back);
        }
        assert!(state.steps_of_part().is_first, "{text}");
    }
}

#[test]
fn undo_restores_a_removed_part_and_a_replaced_lecture() {
    let part = |name: &str| Edit::Add(Part::new(Content::Included(Shelf::Lessons, name.into())));
    let titles = |state: &State| Vec::from_iter(state.lectures.desk.draft.parts.iter().map(Part::heading));
    let typed = ["B", "Bo"].map(|text| Edit::Type(Field::PartTitle(0), text.into()));
    let edits = [part("02-a-leader"), part("3"), Edit::Swap(0)].into_iter().chain(typed);
    let mut state = edits.chain([Edit::Remove(1), Edit::Replace(Lecture::default())]).fold(start(), act);

    for expected in [&["Bo"][..], &["Bo", "A leader"], &["Lesson 3", "A leader"], &["A leader", "Lesson 3"]] {
        state = act(state, Edit::Undo);
        assert_eq!(titles(&state), expected);
    }
    assert_eq!(titles(&act(state, Edit::Redo)), ["Lesson 3", "A leader"]);
}

#[test]
fn an_exercise_asks_at_its_moment_and_then_plays_the_rest_of_its_run() {
    let played = after(start(), [at(500), crash(5), at(700), crash(1), at(1_500)]);
    let texts = [
        (Text::Question, "And if <b>S1</b> crashes?"),
        (Text::Answer(0), "No"),
        (Text::Answer(2), "Yes"),
        (Text::Explanation, "Three are left."),
    ];

    // The question can come right after an action, or between two of them.
    for asks in [after(start(), [at(500), crash(5)]), after(played, [at(600)])] {
        let typed = texts.map(|(text, words)| Edit::Type(Field::Question(0, text), words.into()));
        let unmarked = typed.into_iter().fold(act(Rc::clone(&asks), Edit::AddShown), act);
        assert!(
            unmarked.lectures.published().is_err_and(|flaw| flaw.says.starts_with("Part 1: Mark at least one answer"))
        );

        let student = act(act(unmarked, Edit::ToggleRight { part: 0, answer: 2 }), LectureAction::Try(0));
        assert_eq!(student.run.view.servers, asks.run.view.servers);

        let done = after(student, [turn(Turn::Answer(1)), PlaybackAction::Frame(60_000_000).into()]);
        assert_eq!(done.place.given(), [Given { question: texts[0].1.into(), answer: "Yes".into(), is_right: true }]);
        assert_eq!(done.run.view.servers[0].role.is_none(), asks.playback.end > asks.playback.now);

        // The exercise alone becomes a part again, and its form can edit it.
        let again = act(done, Edit::AddShown);
        let Content::Own(own) = &again.lectures.desk.draft.parts[1].content else { panic!("an own part") };
        assert_eq!((own.text(Text::Answer(1)), own.is_right(1)), (Some("Yes"), true));
    }
}

#[test]
fn an_impossible_step_in_the_logs_of_a_question_is_named() {
    let ask = json!({ "question": "Who leads?", "answers": [{ "text": "S3", "right": true }, { "text": "S1" }] });
    let steps = json!([{ "say": "Look.", "ask": ask }, { "say": "That is why." }]);
    let file = json!({ "version": 1, "parts": [{ "logs": "S1: 1 2\nS2: 1 2\nS3: 1\nS3 wins", "steps": steps }] });

    let flaw = Lecture::read(&file.to_string()).map(|lecture| lecture.parts[0].content.check());
    assert!(format!("{flaw:?}").contains("“S3 wins” is impossible"), "{flaw:?}");
}

#[test]
fn a_question_without_logs_has_no_picture() {
    for (logs, is_text_only) in [("", true), (" \n", true), ("S1: 1", false)] {
        let mut part = question();
        part["logs"] = logs.into();

        let asked = act(opened(&json!([part])), LectureAction::Next);
        let taught = asked.place.lesson().expect("the question is open");
        assert!(taught.has_choice());
        assert_eq!(taught.is_text_only(), is_text_only, "{logs:?}");
    }
}

#[test]
fn a_generated_question_keeps_its_version() {
    for name in ["1.safe.7", "2.safe.7"] {
        let state = act(opened(&json!([{ "practice": name }])), LectureAction::Next);
        let Some(Page::Practice(practice)) = state.place.page() else { panic!("{name} is not open") };
        assert_eq!(practice.name.to_text(), name);
    }
}

#[test]
fn a_presenter_leads_through_the_whole_tour_which_is_not_scored() {
    let mut state = act(opened(&json!([{ "tour": true }])), LectureAction::Next);
    let screens = state.place.tour().expect("the tour is open").lesson.len();

    let mut presses = 0;
    while spot(&state) == Some(Spot::Part(0)) && presses < 3 * screens {
        let press = turn(state.place.lesson().expect("the tour is open").presented());
        state = act(state, press);
        presses += 1;
    }

    assert!(presses >= screens && spot(&state) == Some(Spot::End), "{presses} presses");
    assert_eq!(state.lectures.answers.result(&state.lectures.published().expect("a lecture")).answers, []);
}

#[test]
fn back_opens_the_end_of_a_skipped_tour_without_finishing_it() {
    let tour = act(opened(&json!([{ "tour": true }])), LectureAction::Next);
    let skipped = act(tour, LectureAction::Next);

    let back = act(Rc::clone(&skipped), LectureAction::Back);
    assert!(back.place.tour().is_some() && back.steps_of_part().is_last);
    assert!(back.link(None).is_ok_and(|link| link.ends_with("&part=1&screen=rules")));
    assert_eq!(back.visitor.progress, skipped.visitor.progress);
}

fn sample(name: &str) -> Lecture {
    Lecture::read(&released(name)).expect("a lecture")
}

#[test]
fn the_whiteboards_in_a_lecture_of_version_1_keep_their_notes() {
    let lecture = sample("data/lectures/0.1.4-early-notes.json");

    assert_eq!(lecture.check(), Ok(()));
    assert_eq!(lecture.to_json().matches("# Now the old leader is gone.").count(), 2);
    assert_eq!(Lecture::read(&lecture.to_json()), Ok(lecture));
}

#[test]
fn a_lecture_of_version_2_keeps_its_lines_and_refuses_a_picture_with_an_unread_line() {
    let lecture = sample("data/lectures/0.1.4-early.json");

    assert!(lecture.check().expect_err("an unread line").says.contains("Line 8 was not understood."));
    assert!(!lecture.to_json().contains('#'));
    assert_eq!(Lecture::read(&lecture.to_json()), Ok(lecture));
}

#[test]
fn a_lecture_of_version_2_lets_a_restart_forget_the_vote_only_in_a_board_without_steps() {
    let saved = sample("data/lectures/0.1.5-early.json").to_json();
    assert!(saved.starts_with(r#"{"version":3,"#) && saved.contains(r#"saving the vote""#), "{saved}");

    let older = saved.replace(r#""version":3"#, r#""version":2"#);
    assert_eq!(Lecture::read(&older).expect("a lecture").to_json(), saved);

    let with_step = Lecture::read(&older.replace("the vote", "the vote\\nS1 wins")).expect("a lecture");
    assert!(with_step.to_json().contains("without saving the vote before replying"));
}

#[test]
fn the_main_button_passes_a_question_in_the_course_but_not_in_a_lecture_or_in_the_exam() {
    let passes = |mut state: Rc<State>| {
        while !state.place.lesson().expect("a lesson").has_choice() {
            state = act(state, turn(Turn::Next));
        }
        let feedback = act(state, turn(Turn::Next)).place.lesson().expect("a lesson").feedback.clone();
        feedback.is_some_and(|feedback| feedback.given.is_none())
    };
    let alone = |name: &str| act(start(), OpenAction::Want(Wanted::new(Shelf::Lessons, name)));
    let name = "06-when-is-an-entry-safe";

    assert!(passes(alone(name)));
    assert!(!passes(alone("12-safe-to-apply")));
    assert!(!passes(act(opened(&json!([{ "lesson": name }])), LectureAction::Next)));
}

#[test]
fn a_lecture_before_version_4_replicates_with_pipelining() {
    let saved = sample("data/lectures/0.1.6-early.json").to_json();
    assert!(saved.starts_with(r#"{"version":4,"#) && !saved.contains("pipelining"), "{saved}");

    let older = Lecture::read(&saved.replace(r#""version":4"#, r#""version":3"#)).expect("a lecture");
    assert!(older.to_json().contains("S1 replicates to S2 with pipelining"));
}
