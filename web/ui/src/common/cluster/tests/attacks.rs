//! Plays every frame of the attacks, from the first screen through the solution to the run with the rule.

use raftarium_sim::levels::{Level, Move};

use super::*;
use crate::state::learn::attack::{Attack, AttackAction, OpenedLevel, Phase};

/// An attack that nobody wins plays for ever, so the viewer watches each of its moves for this many frames.
const FRAMES_PER_MOVE: usize = 300;
/// Every other phase must end by itself within 20 seconds.
const FRAMES_MAX: usize = 600;

fn attack(state: &State) -> &Attack {
    state.place.attack().expect("an attack")
}

fn pressed(state: Rc<State>, action: AttackAction) -> Rc<State> {
    after(state, [PlaceAction::Attack(action).into()])
}

/// Returns the page at the beginning of each attack of the course.
fn attacks() -> Vec<Rc<State>> {
    let open = |(name, text): (String, String)| {
        let opened = OpenedLevel { name: Some(name), ..OpenedLevel::new(Level::read(&text).expect("a valid level")) };
        after(fixture::start(), [OpenAction::OpenLevel(Box::new(opened)).into()])
    };
    fixture::files(Shelf::Attacks).into_iter().map(open).collect()
}

impl Viewer {
    /// Watches the displayed phase until it stops, but for at most this many frames.
    fn watch_phase(&mut self, mut state: Rc<State>, frames: usize) -> Rc<State> {
        // Each phase has its own run, and two runs share the IDs of their packets.
        self.seen.clear();
        self.missed.clear();

        let mut checked = None;
        for _ in 0..frames {
            // The card of a decision takes the place of the ring.
            if checked.replace(state.page_version) != Some(state.page_version)
                && attack(&state).phase != Phase::Decision
            {
                self.check_attack(&state);
            }
            if !state.playback.playing {
                break;
            }
            state = after(state, [PlaybackAction::Frame(FRAME.into()).into()]);
        }
        state
    }

    fn check_attack(&mut self, state: &State) {
        let scene = scene_of(state);
        let stored = state.run.all_records();
        let frame = Frame { state, cast: Cast::on_laptop(&scene), scene, records: &stored[..state.run.record_count()] };

        let mut flaws = frame.outdated_labels();
        for message in frame.cast.messages.iter() {
            flaws.extend(self.check_message(&frame, message));
        }
        for packet in &state.run.view.packets {
            if frame.cast.messages.iter().all(|message| message.packet.id != packet.id) {
                self.missed.insert((packet.id, packet.sent));
            }
        }

        let Attack { level, phase, .. } = attack(state);
        self.flaws.extend(flaws.into_iter().map(|flaw| format!("{}, {phase:?}: {flaw}", level.title)));
    }
}

#[test]
fn every_frame_of_the_solutions_is_true() {
    let mut viewer = Viewer::default();
    for opened in attacks() {
        let mut state = viewer.watch_phase(opened, FRAMES_PER_MOVE);
        while !attack(&state).is_finished() {
            state = viewer.watch_phase(pressed(state, AttackAction::Next), FRAMES_MAX);
            assert!(attack(&state).is_over, "{}: {:?}", attack(&state).level.title, attack(&state).phase);
        }
    }
    viewer.assert_content();
}

#[test]
fn every_frame_of_the_attack_with_all_rules_is_true() {
    let mut state = attacks().pop().expect("the last attack");
    assert!(attack(&state).level.off.is_none());

    let mut viewer = Viewer::default();
    for what in [Move::Cut(vec![NodeId(1)]), Move::Heal, Move::Crash(NodeId(2)), Move::Lose, Move::Restart(NodeId(2))] {
        state = viewer.watch_phase(pressed(state, AttackAction::Strike(what)), FRAMES_PER_MOVE);
    }
    viewer.assert_content();
}
