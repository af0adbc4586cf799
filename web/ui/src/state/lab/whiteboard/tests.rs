use raftarium_sim::core::{LogIndex, Term};
use raftarium_sim::whiteboard::{EXAMPLES, Form, Marks, Status, Subject, Whiteboard};

use super::*;
use crate::fixture::{after, at, start};
use crate::state::address::{AddressContent, parse};
use crate::state::{Action, Offer, State};

const THREE: &str = "A: 1 1\nB: 1   voted for C\nC: 1 2";

fn opened(text: &str) -> Rc<State> {
    after(start(), [BoardAction::Open(Draft::of(text)).into()])
}

fn with<const N: usize>(state: &Rc<State>, actions: [BoardAction; N]) -> Rc<State> {
    after(Rc::clone(state), actions.map(Action::from))
}

fn editor(state: &State) -> &Editor {
    state.whiteboard().expect("the whiteboard is open")
}

fn text(state: &State) -> String {
    editor(state).draft.text()
}

fn typed(field: Field, line: usize, text: &str) -> BoardAction {
    BoardAction::Type(FieldLine { field, line }, text.into())
}

#[test]
fn each_example_has_its_name_in_the_address() {
    for example in &EXAMPLES[1..] {
        let link = opened(example.text).link(None).expect("a short link");
        assert_eq!(link, format!("#whiteboard={}", example.name));
        assert_eq!(parse(&link), Ok(AddressContent::Whiteboard(Draft::of(example.text))));
    }
    assert_eq!(opened(EXAMPLES[0].text).link(None).as_deref(), Ok("#whiteboard"));
}

#[test]
fn a_link_keeps_the_text_the_step_and_the_selection() {
    let entry = Some(EntryId::new(LogIndex(2), Term(1)));
    let chosen = Chosen { entry, server: Some(2), voter: Some(0), question: Some(Question::Election) };
    let draft = Draft { step: 1, chosen, ..Draft::of(&format!("{THREE}\nC wins   # <b>é</b>\nC crashes")) };

    let link = draft.to_link().expect("a short link");
    assert!(link.ends_with("&step=1&entry=2-1&server=3&voter=1&answer=election"), "{link}");
    assert_eq!(parse(&format!("{link}&utm_source=x")), Ok(AddressContent::Whiteboard(draft)));
}

#[test]
fn bad_addresses_get_a_message() {
    let message = |link| parse(link).expect_err("a bad address").to_string();
    assert_eq!(message("#whiteboard=figure-99"), "The whiteboard has no example “figure-99”.");
    assert!(message("#whiteboard=1.abc").starts_with("The whiteboard cannot be shown: "));
    assert_eq!(parse("#whiteboard&step=x&entry=3&server=0"), parse("#whiteboard"));
}

#[test]
fn our_own_markdown_becomes_two_fields() {
    let draft = Draft::of(&format!("{THREE}\n\nC wins"));
    let markdown = Whiteboard::new(draft.read().expect("a board"))
        .write(Subject::All, Form::Markdown { link: Some("https://a.example/") });
    assert_eq!(Draft::of(&markdown), draft);
}

#[test]
fn only_a_whole_whiteboard_replaces_the_fields() {
    let (own, example) = (Draft::of(THREE), Draft::of(EXAMPLES[0].text));
    let cases = [
        (&example, Field::Logs, "X: 1\nX: 2", true),
        (&example, Field::Logs, "S6: 1 2", false),
        (&own, Field::Logs, "D: 1\nE: 1", false),
        (&own, Field::Logs, "A: 1\nB: 1", true),
        (&own, Field::Logs, "D: 1\nE: 1\nD wins", true),
        (&own, Field::Then, "A wins with B\nA appends 2 entries", false),
        (&own, Field::Then, "D: 1\nE: 1", true),
    ];
    for (draft, field, text, expected) in cases {
        let before = format!("{}\n", draft.field(field));
        assert_eq!(draft.is_replaced_by(&Paste { field, text, before: &before, after: "" }), expected, "{text}");
    }
}

#[test]
fn an_unreadable_text_keeps_the_last_board_and_refuses_clicks() {
    let state = with(&opened(THREE), [typed(Field::Then, 2, "\nA: 1"), BoardAction::AddServer]);

    let Editor { draft, board, error, .. } = editor(&state);
    let line = error.as_ref().and_then(|error| error.line).expect("A has two logs");
    assert_eq!(draft.locate(line), FieldLine { field: Field::Then, line: 2 });
    assert_eq!((board.servers.len(), draft.then.as_str()), (3, "\nA: 1"));
}

#[test]
fn clicks_change_the_text() {
    let cases = [
        (1, Edit::Append, "A: 1 1\nB: 1 1   voted for C\nC: 1 2"),
        (0, Edit::EntryTerm(LogIndex(2), Term(0)), THREE),
        (0, Edit::EntryTerm(LogIndex(3), Term(5_000)), "A: 1 1 t999\nB: 1   voted for C\nC: 1 2"),
        (2, Edit::RemoveEntry(LogIndex(2)), "A: 1 1\nB: 1   voted for C\nC: 1"),
        (2, Edit::Marks(Marks { leads: true, is_down: false }), "A: 1 1\nB: 1   voted for C\nC: 1 2   leader"),
        (0, Edit::Commit(Some(LogIndex(9))), "A: 1 1   commit 2\nB: 1   voted for C\nC: 1 2"),
        (0, Edit::Remove, "B: 1   voted for C\nC: 1 2"),
        (2, Edit::Remove, "A: 1 1\nB: 1"),
    ];
    for (server, edit, expected) in cases {
        let state = with(&opened(THREE), [BoardAction::Edit(server, edit)]);
        assert_eq!((text(&state).as_str(), &editor(&state).error), (expected, &None), "{edit:?}");
    }
}

#[test]
fn each_replacement_can_be_undone_and_redone() {
    let before = opened(&format!("Mine?\n{THREE}\n\nC wins\nC crashes"));
    let replacements = [
        BoardAction::Open(Draft::of(EXAMPLES[2].text)),
        BoardAction::TakeMoment(None),
        BoardAction::Edit(0, Edit::Append),
        BoardAction::Prove(1, vec!["C replicates to all".into()]),
        BoardAction::Insert(1, "A crashes".into()),
    ];
    for action in replacements {
        let changed = with(&before, [action.clone()]);
        let undone = with(&changed, [BoardAction::Undo]);
        assert_ne!(text(&changed), text(&before), "{action:?}");
        assert_eq!((text(&undone), text(&with(&undone, [BoardAction::Redo]))), (text(&before), text(&changed)));
    }
}

#[test]
fn a_step_is_inserted_and_a_proof_replaces_the_later_lines() {
    let state = opened(&format!("{THREE}\nC wins\nC crashes"));

    let inserted = with(&state, [BoardAction::Insert(1, "A crashes".into())]);
    assert_eq!(
        (editor(&inserted).draft.then.as_str(), editor(&inserted).draft.step),
        ("C wins\nA crashes\nC crashes", 2)
    );

    let proved = with(&state, [BoardAction::Prove(1, vec!["A crashes".into()])]);
    assert_eq!(editor(&proved).draft.then, "C wins\nA crashes");
    assert_eq!(editor(&proved).loss.as_deref(), Some("Undo restores 1 replaced line."));
}

#[test]
fn typing_shows_the_step_of_the_caret_and_is_undone_line_by_line() {
    let keys =
        [typed(Field::Then, 1, "C w"), typed(Field::Then, 1, "C wins"), typed(Field::Then, 2, "C wins\nC crashes")];
    let state = with(&opened(THREE), keys);
    assert_eq!(editor(&state).draft.step, 2);

    let once = with(&state, [BoardAction::Undo]);
    assert_eq!((editor(&once).draft.then.as_str(), editor(&once).draft.step), ("C wins", 1));
    assert_eq!(text(&with(&once, [BoardAction::Undo])), THREE);
}

#[test]
fn a_moment_of_the_lab_runs_on_after_the_whiteboard() {
    let lab = after(start(), [at(1_000)]);
    let terms =
        |state: &State| Vec::from_iter(state.run.view.servers.iter().map(|server| (server.term, server.log.len())));

    let by_hand = with(&lab, [BoardAction::TakeMoment(None)]);
    assert!(text(&by_hand).contains("leader"), "{}", text(&by_hand));
    assert_eq!(with(&by_hand, [BoardAction::Close]).run.view, lab.run.view);

    let running = with(&by_hand, [BoardAction::LetItRun]);
    assert!(running.whiteboard().is_none() && running.playback.playing && running.place.note().is_empty());
    assert_eq!(terms(&running), terms(&lab));
    assert_eq!(text(&with(&running, [BoardAction::Resume])), text(&by_hand));
}

#[test]
fn each_example_runs_on_from_its_last_step_with_a_legend() {
    for example in EXAMPLES.iter().filter(|example| example.name != "impossible") {
        let state = with(&opened(example.text), [BoardAction::GoTo(usize::MAX)]);
        let answer = Whiteboard::new(Board::clone(&editor(&state).board)).answer();

        let running = with(&state, [BoardAction::LetItRun]);
        let terms = Vec::from_iter(running.run.view.servers.iter().map(|server| server.term));
        assert_eq!(terms, Vec::from_iter(answer.servers.iter().map(|server| server.state.term)), "{}", example.name);
    }
    let note = with(&opened(THREE), [BoardAction::LetItRun]).place.note();
    assert_eq!(note, "From the whiteboard: S1 is A, S2 is B and S3 is C.");
}

#[test]
fn only_an_own_text_is_offered_at_the_next_visit() {
    assert_eq!(opened(EXAMPLES[1].text).link_to_keep(), None);
    let offer = opened(THREE).link_to_keep().as_deref().and_then(Offer::read).expect("an own text");
    assert_eq!(offer.asked, AddressContent::Whiteboard(Draft::of(THREE)));
}

/// Presses "What goes wrong?", and does the work of the page's worker.
fn searched(state: &Rc<State>) -> Rc<State> {
    let searching = with(state, [BoardAction::Search]);
    let step = editor(&searching).search.expect("a search runs");
    let harm = Whiteboard::at(Board::clone(&editor(state).board), step).search_harm().finish();
    with(&searching, [BoardAction::Searched(Rc::new(harm))])
}

#[test]
fn changing_a_rule_keeps_the_other_lines_as_they_are_written() {
    let state = opened("a = [1]\nb = [1]\nc = [1]\nvotes to win: 3 # all\n\na wins\ncopies to commit: 1");
    let changes = editor(&state).board.changes.with_copies_to_commit(3);

    let changed = with(&state, [BoardAction::ChangeRules(changes)]);
    assert_eq!(text(&changed), "a = [1]\nb = [1]\nc = [1]\nvotes to win: 3 # all\ncopies to commit: 3\n\na wins");
}

#[test]
fn replacing_steps_keeps_the_rules_and_the_servers_that_stood_among_them() {
    for written in ["S1 wins\nS5 crashes", "3 servers\nS1 wins\nvotes to win: 3\nS1 crashes"] {
        let before = opened(written);
        let proved = with(&before, [BoardAction::Prove(1, vec!["S2 crashes".into()])]);

        let (old, new) = (&editor(&before).board, &editor(&proved).board);
        assert_eq!((new.servers.len(), new.changes), (old.servers.len(), old.changes), "{written}");
    }
}

#[test]
fn a_smaller_cluster_limits_the_changed_quorums() {
    let state = with(&opened("5 servers\ncopies to commit: 5"), [BoardAction::StartEmpty(3)]);
    assert_eq!(text(&state), "3 servers\ncopies to commit: 3");
}

#[test]
fn a_result_that_arrives_after_an_edit_is_ignored() {
    let state = opened("4 servers\nvotes to win: 2");
    let harm = Rc::clone(&editor(&searched(&state)).finding().expect("a result").harm);

    let late = with(&state, [BoardAction::Search, typed(Field::Logs, 2, "4 servers"), BoardAction::Searched(harm)]);
    assert_eq!((text(&late).as_str(), editor(&late).finding()), ("4 servers", None));
}

#[test]
fn a_harmful_run_follows_the_displayed_step_and_goes_with_its_rules() {
    let state = with(&opened("4 servers\nvotes to win: 2\nS1 wins with S2\nS1 crashes"), [BoardAction::GoTo(1)]);

    let found = searched(&state);
    assert!(editor(&found).draft.then.starts_with("S1 wins with S2\nS3 wins"), "{}", text(&found));

    let reset = with(&found, [BoardAction::ChangeRules(Mistakes::NONE)]);
    assert_eq!(text(&reset), "4 servers\n\nS1 wins with S2\nS1 crashes");
}

#[test]
fn nothing_gets_past_a_line_that_is_not_understood() {
    let state = opened("3 servers\nS1 wins\nthe network is bad\nS1 crashes");
    let state = with(&state, [BoardAction::GoTo(3), BoardAction::Advance, BoardAction::Search]);
    assert_eq!((editor(&state).draft.step, editor(&state).search), (2, None));

    let running = with(&state, [BoardAction::LetItRun]);
    assert!(running.run.view.servers.iter().all(|server| server.role.is_some()));
}

#[test]
fn a_caveat_counts_an_unread_line_from_the_top_of_its_field() {
    for (steps, line) in [("C winns\nC crashes", 1), ("C wins\nC crashez", 2)] {
        let state = with(&opened(THREE), [typed(Field::Then, 1, steps)]);
        let caveats = editor(&state).caveats();
        assert!(caveats[0].starts_with(&format!("Line {line} ")), "{caveats:?}");
    }
}

#[test]
fn the_lab_opens_from_a_page_that_covers_the_whiteboard() {
    let to_map = crate::state::PlaceAction::ShowPage(Some(crate::state::Page::Map));
    let map = after(start(), [BoardAction::Resume.into(), to_map.into()]);

    let lab = after(Rc::clone(&map), map.steps_to_lab());

    assert!(lab.place.page().is_none() && lab.whiteboard().is_none());
}

#[test]
fn a_new_step_keeps_the_prose_around_the_steps() {
    for story in ["# Think first.\nThe network is slow today.", "C wins\n\nThe network is slow today."] {
        let state = with(&opened(&format!("{THREE}\n{story}")), [BoardAction::Insert(0, "A crashes".into())]);
        assert_eq!(text(&state).matches("The network is slow today.").count(), 1, "{}", text(&state));
    }
}

#[test]
fn a_mark_keeps_the_words_of_the_text_and_can_be_undone() {
    let exercise = "Three servers have these logs.\na = [1, 1]\nb = [1]\nc = [1]\nThe first one fails. Who can win?";
    let marked = with(&opened(exercise), [BoardAction::Mark(0, Marks { leads: false, is_down: true })]);
    assert_eq!(editor(&marked).board.servers[0].status, Status::Down);
    assert!(exercise.lines().all(|line| text(&marked).contains(line)), "{}", text(&marked));
    assert_eq!(text(&with(&marked, [BoardAction::Undo])), exercise);
}

#[test]
fn a_choice_stays_while_a_line_changes_and_ends_when_all_logs_are_replaced() {
    let chosen = Chosen { server: Some(1), question: Some(Question::Election), ..Chosen::default() };
    let state = with(&opened("A: 1\nB: 1\nC: 1"), [BoardAction::Choose(chosen)]);
    for (text, expected) in [("A: 1 2\nB: 1\nC: 1", chosen), ("S", Chosen::default())] {
        assert_eq!(editor(&with(&state, [typed(Field::Logs, 1, text)])).draft.chosen, expected, "{text}");
    }
}
