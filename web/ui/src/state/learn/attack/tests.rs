//! The moves and the phases of an attack.

use raftarium_sim::core::NodeId;
use raftarium_sim::levels;

use super::screen::Screen;
use super::*;
use crate::fixture::{after, attack_as_html, files, start};
use crate::progress::LESSONS;
use crate::state::address::{AddressContent, parse};
use crate::state::{Action, OpenAction, Page, PanelAction, PlaceAction, PlaybackAction, Selection, Shelf, State};

/// Returns the levels of the page with their names, in order.
pub(super) fn levels() -> Vec<(String, Level)> {
    files(Shelf::Attacks).into_iter().map(|(name, text)| (name, Level::read(&text).expect("a level"))).collect()
}

pub(super) fn open(name: &str, level: &Level, moves: Moves) -> Rc<State> {
    let opened = OpenedLevel { name: Some(name.to_owned()), moves, ..OpenedLevel::new(level.clone()) };
    after(start(), [OpenAction::OpenLevel(Box::new(opened)).into()])
}

pub(super) fn numbered(number: usize, moves: &str) -> Rc<State> {
    let (name, level) = levels().swap_remove(number - 1);
    open(&name, &level, moves.parse().expect("valid moves"))
}

fn opened(moves: &str) -> Rc<State> {
    numbered(4, moves)
}

pub(super) fn ploy(ploy: AttackAction) -> Action {
    PlaceAction::Attack(ploy).into()
}

fn times(count: usize, one: AttackAction) -> Vec<Action> {
    vec![ploy(one); count]
}

fn cut(ids: &[u64]) -> Action {
    ploy(AttackAction::Strike(Move::Cut(ids.iter().copied().map(NodeId).collect())))
}

pub(super) fn attack(state: &State) -> &Attack {
    state.place.attack().expect("an attack")
}

/// Presses Next until the attack is finished. Returns each state at which the time stops.
pub(super) fn stops(mut state: Rc<State>) -> Vec<Rc<State>> {
    let mut stops = Vec::new();
    while !attack(&state).is_finished() {
        state = after(state, [ploy(AttackAction::Next)]);
        stops.extend(attack(&state).is_over.then(|| Rc::clone(&state)));
        assert!(stops.len() < 16, "{:?}", attack(&state).phase);
    }
    stops
}

#[test]
fn an_attack_waits_at_the_damage_until_people_trigger_the_loss() {
    let waits = after(after(opened(""), [cut(&[4, 5])]), times(5, AttackAction::Skip));
    assert_eq!(attack(&waits).phase, Phase::Open);

    let won = after(after(waits, [ploy(AttackAction::Strike(Move::Heal))]), times(11, AttackAction::Skip));
    let later = after(Rc::clone(&won), [PlaybackAction::PlayOrPause.into(), PlaybackAction::Frame(9_000_000).into()]);
    assert_eq!((attack(&later).phase, later.playback.now), (Phase::Damage, won.playback.now));
    assert!(Screen::of(&later).broken().is_empty() && later.visitor.progress.has_attack(4));

    let link = won.link(None).expect("a short link");
    let Ok(AddressContent::Lesson(wanted)) = parse(&link) else { panic!("{link}") };
    assert_eq!((&wanted.moves, wanted.moves_edition), (&attack(&won).moves, LevelEdition::Second));
    assert_eq!(Screen::of(&after(won, times(2, AttackAction::Next))).broken(), ["x=2"]);
}

#[test]
fn the_trigger_names_each_thing_that_the_page_does() {
    for (number, trigger) in [
        (1, Some("heal the network, then send S2 any new write")),
        (3, None),
        (6, Some("restart S1 and S2, then let S5 update the others")),
        (8, Some("let all servers count")),
    ] {
        let last = stops(numbered(number, "")).pop().expect("a stop");
        let loss = &attack(&last).damage.as_ref().expect("the damage").loss;
        assert_eq!(loss.as_ref().map(|loss| loss.trigger.as_str()), trigger);
    }
}

#[test]
fn show_me_stops_at_each_move_and_back_returns_through_all_phases() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        let mut stops = stops(open(&name, &level, Moves::default()));
        let mut phases: Vec<Phase> = stops.iter().map(|state| attack(state).phase).collect();
        phases.dedup();
        let moves = (0..level.solution.0.len()).map(Phase::Before);
        let loss = (level.number != 3).then_some(Phase::Loss);
        let expected =
            Vec::from_iter(moves.chain([Phase::Damage]).chain(loss).chain([Phase::Decision, Phase::WithRule]));
        assert_eq!(phases, expected, "{name}");

        for (state, timed) in stops.iter().zip(&level.solution.0) {
            let (shown, view) = (attack(state), &state.run.view);
            let effect = Attack { by: By::Link, ..shown.clone() }.reason(&timed.what, view);
            assert_ne!(shown.reason(&timed.what, view), effect, "{name}: {timed} has no reason");
        }

        let mut state = stops.pop().expect("a stop");
        assert!(attack(&state).damage.as_ref().is_some_and(|it| it.spreads() == (level.number != 3)), "{name}");
        for earlier in stops.iter().rev() {
            state = after(state, [ploy(AttackAction::Back)]);
            let [own, then] =
                [&state, earlier].map(|it| (attack(it).phase, attack(it).step, it.playback.now, it.run.view.hash));
            assert_eq!(own, then, "{name}");
        }
        assert_eq!(attack(&after(state, [ploy(AttackAction::Back)])).phase, Phase::Open);
    }
}

#[test]
fn both_sides_have_the_same_writes_with_the_same_numbers() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        let with = stops(open(&name, &level, Moves::default())).pop().expect("a stop");
        let without = &attack(&with).damage.as_ref().expect("the damage").view;
        let writes = |view: &View| view.requests.iter().map(|it| (it.id, it.op.clone())).collect::<Vec<_>>();
        assert!(writes(without).starts_with(&writes(&with.run.view)), "{name}");
        assert!(levels::torn(&with.run.view).is_none() && levels::torn(without).is_some(), "{name}");

        // The second run begins where the first one was at that time.
        let started = after(with, [ploy(AttackAction::Back), ploy(AttackAction::Next)]);
        let mut first =
            raftarium_sim::Timeline::replay(attack(&started).damage.as_ref().expect("the damage").run.clone())
                .expect("a valid run");
        first.seek(started.playback.now);
        assert_eq!(started.run.view.servers, first.view().servers, "{name}");
    }
}

#[test]
fn an_attack_without_a_decision_plays_again_with_the_rule() {
    let mut state = State::clone(&stops(opened(""))[3]);
    // No decision precedes a moment at which the promise still holds.
    state.place.edit_attack(|attack| {
        let early = attack.level.begins;
        attack.damage.iter_mut().for_each(|damage| Rc::make_mut(damage).at = early);
    });

    let with = after(Rc::new(state), times(2, AttackAction::Next));
    assert!(
        attack(&with).phase == Phase::WithRule
            && attack(&with).decision.is_none()
            && with.run.setup.raft.mistakes.is_empty()
    );
    assert_eq!(attack(&after(with, [ploy(AttackAction::Back)])).phase, Phase::Loss);
}

#[test]
fn each_level_draws_its_topic() {
    for (number, stop, words) in [
        (6, 0, "x=3, term 2"),
        (7, 0, "x=2, term 1, committed, not"),
        (8, 1, "x+1 #3, term 1"),
        (9, 0, "members 1 2 3,"),
    ] {
        let screen = Screen::of(&stops(numbered(number, ""))[stop]);
        assert!(screen.cells.iter().any(|cell| cell.words.starts_with(words)), "{number}: {:?}", screen.cells);
    }
}

#[test]
fn only_a_lost_answer_counts_twice() {
    for prey in [Prey::Request, Prey::Answer, Prey::Copy] {
        for skips in 0..2 {
            let state =
                after(after(numbered(8, ""), times(skips, AttackAction::Skip)), [ploy(AttackAction::Lose(prey))]);
            let state = after(state, times(8, AttackAction::Skip));

            let (shown, is_answer) = (attack(&state), prey == Prey::Answer);
            assert_eq!(shown.phase == Phase::Damage, is_answer, "{prey:?} after {skips}");
            assert_eq!(shown.dead_end().is_some(), !is_answer);
            assert!(shown.tools().are_used_up());
        }
    }
}

#[test]
fn the_clock_waits_for_the_choice_of_a_message_and_a_late_choice_gets_a_reason() {
    let state = numbered(8, "");
    assert!(!state.playback.playing);
    assert!(after(Rc::clone(&state), [ploy(AttackAction::Lose(Prey::Answer))]).playback.playing);

    let late = after(state, times(4, AttackAction::Skip));
    assert!(attack(&late).dead_end().is_some());
}

#[test]
fn the_main_button_leads_through_each_attack_to_its_lesson_and_records_no_win() {
    for number in 1..=LESSONS {
        let mut state = numbered(number as usize, "");
        let mut seen = Vec::new();
        while state.opening.wanted.is_none() {
            let sentences = Screen::of(&state).sentences;
            assert!(!seen.contains(&sentences), "attack {number} shows {sentences:?} twice");
            seen.push(sentences);
            state = after(state, [ploy(AttackAction::Next)]);
        }

        let wanted = state.opening.wanted.as_deref().expect("the next station");
        assert_eq!((wanted.shelf, wanted.name.parse()), (Shelf::Lessons, Ok(number)));
        assert!(!state.visitor.progress.has_attack(number), "attack {number}");
    }
}

#[test]
fn only_a_visitor_without_the_tour_is_told_what_raft_is() {
    let mut state = State::clone(&numbered(1, ""));
    let explains = |state: &State| attack_as_html(&Rc::new(state.clone())).contains("Raft keeps the same data");
    assert!(explains(&state));

    Rc::make_mut(&mut state.visitor.progress).finished_tour();
    assert!(!explains(&state));
    assert!(!attack_as_html(&Rc::new(state)).contains("New in"), "the tour has shown all parts of the picture");
}

#[test]
fn the_story_answers_a_move() {
    let before = opened("");
    let moved = after(Rc::clone(&before), [cut(&[2]), PlaybackAction::Frame(50_000).into()]);
    assert_ne!(moved.run.headline.line.text, before.run.headline.line.text);

    let has_story = |state| attack_as_html(state).contains("class=\"commentary\"");
    assert!(has_story(&moved) && !has_story(&before));
}

#[test]
fn a_leader_that_needs_no_copies_is_not_said_to_wait_for_them() {
    let mut state = after(numbered(1, ""), [cut(&[3])]);
    let mut has_told_write = false;
    for _ in 0..30 {
        state = after(state, [PlaybackAction::Frame(100_000).into()]);
        let page = attack_as_html(&state);
        assert!(!page.contains("before it answers"));
        has_told_write |= page.contains("without waiting for copies");
    }
    assert!(has_told_write);
}

#[test]
fn a_write_that_only_the_leader_has_is_never_called_committed() {
    let mut state = after(numbered(1, ""), [cut(&[1])]);
    let mut has_told_answer = false;
    for _ in 0..100 {
        state = after(state, [PlaybackAction::Frame(100_000).into()]);
        let sentence = &state.run.headline.line.text;
        assert!(!sentence.contains("x=2 is committed"), "{sentence}");
        has_told_answer |= sentence.contains("x=2, but the client hears “saved”");
    }
    assert!(has_told_answer);
}

#[test]
fn a_dead_end_stays_until_the_next_attempt() {
    for (number, mistake) in [(3, Move::Heal), (6, Move::Restart(NodeId(5)))] {
        let mut state = after(numbered(number, ""), [ploy(AttackAction::Strike(mistake))]);
        state = after(state, times(3, AttackAction::Skip));
        let reason = attack(&state).dead_end().expect("a dead end");

        for _ in 0..20 {
            state = after(state, [ploy(AttackAction::Skip)]);
            assert_eq!(attack(&state).dead_end(), Some(reason), "attack {number}");
        }
        let page = attack_as_html(&state);
        assert!(page.contains("This attempt has failed") && page.contains("primary\">Start again"), "attack {number}");
        assert_eq!(attack(&after(state, [ploy(AttackAction::Restart)])).dead_end(), None);
    }
}

#[test]
fn the_servers_that_take_a_click_are_marked_and_the_caption_says_what_it_does() {
    for number in 1..=LESSONS as usize {
        let state = numbered(number, "");
        // Attack 8 only loses messages.
        let takes_clicks = number != 8;
        assert_eq!(crate::fixture::invited(&state).len(), if takes_clicks { 5 } else { 0 }, "attack {number}");

        let page = attack_as_html(&state);
        assert_eq!(page.contains("Click a server to"), takes_clicks, "attack {number}");
        assert_eq!(page.contains("The client then writes"), [1, 2, 4, 5, 9].contains(&number), "attack {number}");
    }

    // After the only crash, a click can only restart a server. A solution takes no clicks.
    let crashed =
        after(numbered(2, ""), [ploy(AttackAction::Strike(Move::Crash(NodeId(3)))), ploy(AttackAction::Skip)]);
    assert_eq!(crate::fixture::invited(&crashed), [NodeId(3)]);
    assert!(crate::fixture::invited(&after(crashed, [ploy(AttackAction::Next)])).is_empty());
}

#[test]
fn only_a_rule_about_logs_leads_to_the_whiteboard() {
    let offers = |number: &usize| stops(numbered(*number, "")).iter().any(|it| attack(it).compared_logs().is_some());
    assert_eq!(Vec::from_iter((1..=9).filter(offers)), [3, 4, 6]);
}

#[test]
fn a_move_of_the_solution_happens_as_soon_as_its_button_is_pressed() {
    let pressed = after(opened(""), times(2, AttackAction::Next));
    let cut = after(pressed, [PlaybackAction::Frame(16_000).into()]);
    assert!(!cut.run.view.cuts.is_empty() && cut.playback.playing);
}

#[test]
fn an_attack_replaces_the_announcement_of_the_previous_place() {
    let (_, level) = levels().swap_remove(5);
    let elected = after(start(), [crate::fixture::at(1_000)]);
    assert!(!elected.news.told.is_empty());

    let opened = after(elected, [OpenAction::OpenLevel(Box::new(OpenedLevel::new(level))).into()]);
    assert_eq!(
        Vec::from_iter(opened.news.told.iter().map(|told| &told.text)),
        ["Attack: Four copies, and still lost?"]
    );
}

#[test]
fn a_level_from_elsewhere_ends_at_the_map() {
    let level = Level { number: 0, ..levels().swap_remove(3).1 };
    let opened = OpenedLevel::new(level);
    let last = stops(after(start(), [OpenAction::OpenLevel(Box::new(opened)).into()])).pop().expect("a stop");
    assert_eq!(after(last, [ploy(AttackAction::Next)]).place.page(), Some(&Page::Map));
}

#[test]
fn numbers_stay_small_while_people_read() {
    let minute = after(opened(""), vec![PlaybackAction::Frame(100_000).into(); 600]);
    let value = |state: &State| levels::promise(&state.run.view).expect("a receipt")[2..].parse::<u32>().expect("x");
    assert_eq!(value(&minute), 1);
    assert!(minute.playback.now < attack(&minute).level.begins + Duration::from_secs(1));

    let moved = after(minute, [cut(&[4, 5])]);
    let step = Duration::from_millis(100);
    assert_eq!(attack(&moved).adjust(step, moved.playback.now, Duration::from_secs(1)), step);
}

#[test]
fn tools_are_limited_and_repairs_are_not() {
    let state = after(numbered(2, ""), [cut(&[4]), cut(&[5])]);
    assert_eq!(attack(&state).moves.0.len(), 1);
    assert!(state.notice.as_ref().is_some_and(|notice| notice.text.contains("no cuts left")));
    let crash = Action::from(PanelAction::Select(Selection::Server(NodeId(2))));
    let state = after(state, [crash.clone(), crash, ploy(AttackAction::Strike(Move::Heal))]);
    let ours: Vec<&Move> = attack(&state).moves.0.iter().map(|timed| &timed.what).collect();
    assert_eq!(ours[1..], [&Move::Crash(NodeId(2)), &Move::Restart(NodeId(2)), &Move::Heal]);
    assert!(attack(&after(state, [ploy(AttackAction::Restart)])).moves.0.is_empty());
}

#[test]
fn a_shared_attack_runs_by_itself() {
    let state = after(opened("100-cut-4-5_600-heal"), vec![PlaybackAction::Frame(100_000).into(); 200]);
    assert_eq!(attack(&state).phase, Phase::Damage);
    assert_eq!((attack(&state).by, state.visitor.progress.has_attack(4)), (By::Link, false));
}
