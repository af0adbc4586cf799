use std::fs;
use std::rc::Rc;

use raftarium_sim::questions::{Entry, Source};

use super::load::load;
use crate::fixture::{after, in_static, questions, start};
use crate::questions::Questions;
use crate::state::lab::whiteboard::Draft;
use crate::state::learn::lesson::Turn;
use crate::state::learn::questions::{Answered, Content};
use crate::state::{BoardAction, Dialog, OpenAction, Page, PlaceAction, Shelf, State};

/// Follows a link, and loads its files from the repository.
fn follow(state: Rc<State>, questions: &Questions, link: &str) -> Rc<State> {
    let state = after(state, [OpenAction::Arrive(None, link.to_owned()).into()]);
    let wanted = state.opening.wanted.clone().expect(link);

    let loading = load(questions, &wanted, async |path| fs::read_to_string(in_static(path)).ok());
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    after(state, [runtime.block_on(loading).unwrap_or_else(OpenAction::CannotFetch).into()])
}

fn shown(state: &State) -> Option<&Entry> {
    Answered::shown_in(state).map(|answered| &answered.entry)
}

fn link_to(entry: &Entry) -> String {
    format!("#question={}", entry.id)
}

fn link_to_first_run(entry: &Entry) -> String {
    link_to(entry) + "&run=1"
}

#[test]
fn every_entry_opens_as_a_page_with_its_close_questions() {
    let questions = questions();
    for entry in questions.entries() {
        let state = follow(start(), &questions, &link_to(entry));

        let Some(Page::Answer(answer)) = state.place.page() else { panic!("{}", entry.id) };
        assert_eq!((&answer.entry, answer.related.len()), (entry, entry.related.len()));
        assert_eq!(state.link(None), Ok(link_to(entry)));
    }
}

#[test]
fn a_link_from_the_editor_opens_there() {
    let questions = questions();
    for (link, step) in [("#question=figure-8&step=3", 3), ("#question=figure-8&run=1", 11)] {
        let state = follow(start(), &questions, link);
        assert_eq!(state.whiteboard().map(|editor| editor.draft.step), Some(step));
        assert_eq!(state.link(None).as_deref(), Ok(link));
    }
}

#[test]
fn every_first_run_opens_at_its_moment_and_keeps_its_address() {
    let questions = questions();
    for entry in questions.entries() {
        let state = follow(start(), &questions, &link_to_first_run(entry));

        assert_eq!(shown(&state), Some(entry));
        // At any other step, the address would name that step.
        assert_eq!(state.link(None), Ok(link_to_first_run(entry)));
        assert!(!state.playback.playing, "{}", entry.id);
        if let Some(taught) = state.place.lesson() {
            assert_eq!(Some(state.playback.now), taught.shown().map(|beat| beat.until), "{}", entry.id);
        }
    }
}

#[test]
fn an_unlisted_run_opens_at_its_address_and_its_step() {
    let questions = questions();
    let mut opened = 0;
    for entry in questions.entries() {
        for (position, run) in entry.runs.iter().enumerate().filter(|(_, run)| run.is_unlisted) {
            let Source::Mistake(name) = &run.source else { panic!("{}: this test knows only stories", entry.id) };
            let link = format!("{}&run={}&step=2", link_to(entry), position + 1);
            let state = follow(start(), &questions, &link);

            let answered = Answered::shown_in(&state).expect(&link);
            assert_eq!(answered.content, Content::File(Shelf::Mistakes, name.clone()), "{link}");
            assert_eq!(state.place.lesson().map(|taught| taught.beat), Some(1), "{link}");
            assert_eq!(state.link(None), Ok(link));
            opened += 1;
        }
    }
    assert!(opened > 0);
}

#[test]
fn an_unlisted_run_is_offered_only_while_it_is_displayed() {
    let questions = questions();
    let offered = |state: &State| Answered::shown_in(state).expect("an answer").offered_runs();

    // The runs 2 to 4 of this entry are unlisted.
    for (run, positions) in [(1, &[0][..]), (3, &[0, 2])] {
        let state = follow(start(), &questions, &format!("#question=snapshot-crash&run={run}"));
        assert_eq!(offered(&state), positions);

        let beats = state.place.lesson().expect("a story").len();
        let beyond = after(state, vec![PlaceAction::Learn(Turn::Next).into(); beats]);
        assert_eq!(beyond.panels.dialog, Some(Dialog::Library(Shelf::Questions)), "{run}");
    }
}

#[test]
fn a_changed_board_keeps_the_answer_and_gets_its_own_address() {
    let questions = questions();
    let entry = questions.entries().find(|entry| matches!(entry.runs[0].source, Source::Board(_))).expect("a board");
    let opened = follow(start(), &questions, &link_to_first_run(entry));

    let changed = after(opened, [BoardAction::AddServer.into()]);
    assert_eq!(shown(&changed), Some(entry));
    assert!(changed.link(None).is_ok_and(|link| link.starts_with("#whiteboard=")));

    let replaced = after(changed, [BoardAction::Open(Draft::of("S1: 1\nS2: 1")).into()]);
    assert_eq!(shown(&replaced), None);
}

#[test]
fn the_last_story_of_an_entry_leads_to_the_library_and_the_lab_leads_back_to_its_answer() {
    let questions = questions();
    let ends_with_story = |entry: &&Entry| matches!(entry.runs[entry.runs.len() - 1].source, Source::Scenario(_));
    let entry = questions.entries().find(ends_with_story).expect("a scenario");
    let at_end = follow(start(), &questions, &format!("{}&run={}&step=999", link_to(entry), entry.runs.len()));

    let lab = after(at_end, [PlaceAction::Learn(Turn::Lab).into()]);
    assert_eq!(shown(&lab), None);
    let returned = after(lab, [PlaceAction::Learn(Turn::Return).into()]);
    assert_eq!(shown(&returned), Some(entry));

    let beyond = after(returned, [PlaceAction::Learn(Turn::Next).into()]);
    assert_eq!(beyond.panels.dialog, Some(Dialog::Library(Shelf::Questions)));
}

#[test]
fn an_unknown_run_opens_the_main_run_and_an_unknown_entry_is_reported() {
    let questions = questions();
    for (parameters, kept) in [("&run=0", "&run=1"), ("&run=99", "&run=1"), ("&run=x&step=-1", "")] {
        let state = follow(start(), &questions, &format!("#question=figure-8{parameters}"));
        assert_eq!(state.link(None), Ok(format!("#question=figure-8{kept}")));
    }

    let state = follow(start(), &questions, "#question=zebra");
    assert!(shown(&state).is_none() && state.notice.as_ref().is_some_and(|notice| notice.text.contains("zebra")));
}
