//! Keyboard shortcuts.

use web_sys::KeyboardEvent;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::why::{Asks, Question, Thing};

use crate::app::wishes;
use crate::browser::document;
use crate::lab::actions::press;
use crate::lab::actions::verbs::by_key;
use crate::lab::actions::verbs::scene::{action_of, with_scene};
use crate::learn::attack::keys::in_attack;
use crate::learn::lesson::keys::{in_lesson, in_task};
use crate::learn::{lecture, practice};
use crate::picture::steps::StepKey;
use crate::state::learn::lecture::Edit;
use crate::state::{
    Action, Activity, BoardAction, Menu, Page, Panel, PanelAction, PlaceAction, PlaybackAction, RunAction, Selection,
    State, Subject,
};
use crate::widgets::key_focus::Focus;

/// The general shortcuts, for the help. The help adds the shortcuts of the menu actions itself.
pub(crate) const KEYS: [(&str, &str); 13] = [
    ("/ or Ctrl K", "search all actions"),
    ("a", "open the menu of the focused or selected object"),
    ("Space", "play or pause"),
    ("← →", "go back or forward one event"),
    ("Home End", "go to the start or to the newest moment"),
    ("[ ]", "slower or faster"),
    ("1 … 9", "select a server"),
    ("n N", "select the next or previous message"),
    ("w", "explain the selected object"),
    (", .", "go to the previous or next mark"),
    ("Esc", "close the card, form or tool, or return to the logs"),
    ("Tab, then arrows", "move between servers or links"),
    ("?", "show this help"),
];

/// Returns the action for a key. `None` if the key has no action, or if the focused element needs it.
pub(crate) fn meaning(event: &KeyboardEvent, state: &State) -> Option<Action> {
    if event.default_prevented() || event.alt_key() || state.panels.dialog.is_some() || state.panels.is_covered() {
        return None;
    }
    // The browser closes an open panel with this key.
    if event.key() == "Escape" && document().query_selector(":popover-open").is_ok_and(|panel| panel.is_some()) {
        return None;
    }
    let focus = Focus::of(event);
    if let Some(action) = lecture::key_meaning(event, focus, state) {
        return Some(action);
    }
    if state.place.page() == Some(&Page::Teach) {
        return undo_or_redo(event, Edit::Undo, Edit::Redo).map(Action::from);
    }
    if let Some(page) = state.place.page() {
        let Page::Practice(practice) = page else { return None };
        return practice::key_meaning(&event.key(), focus, practice).filter(|_| !event.ctrl_key() && !event.meta_key());
    }
    if state.whiteboard().is_some() {
        return on_whiteboard(event, focus).map(Action::from);
    }
    match state.place.activity() {
        Activity::Exploring => in_lab(event, focus, state),
        // Ctrl D and Ctrl 1, for example, belong to the browser.
        _ if event.ctrl_key() || event.meta_key() => None,
        Activity::Waiting => None,
        Activity::Watching(lesson) => {
            in_lesson(&event.key(), focus, lesson).map(|turn| PlaceAction::Learn(turn).into())
        }
        Activity::Playing(_) => in_task(&event.key(), focus, &state.run.view),
        Activity::Attacking(_) => in_attack(&event.key(), focus),
    }
}

/// Returns the action for a key in the lab.
fn in_lab(event: &KeyboardEvent, focus: Focus, state: &State) -> Option<Action> {
    if event.ctrl_key() || event.meta_key() {
        return with_control(&event.key(), event.shift_key(), focus);
    }
    if focus == Focus::Text {
        let has_form = state.panels.sheet.is_some() || state.panels.panel.is_some() || state.panels.tool.is_some();
        return if event.key() == "Escape" && has_form { action("Escape", focus, state) } else { None };
    }
    // Letters must not act while somebody uses a control with the keyboard, or speaks to the page (WCAG 2.1.4).
    let is_letter = event.key().len() == 1 && event.key().as_bytes()[0].is_ascii_alphabetic();
    if is_letter && (focus == Focus::Control || !wishes::letter_keys()) {
        return None;
    }
    if event.key() == "a" {
        return Some(menu(event, state));
    }
    action(&event.key(), focus, state)
}

/// Returns the action for the keys of Undo and Redo. They also serve in fields whose texts change by clicks.
fn undo_or_redo<T>(event: &KeyboardEvent, undo: T, redo: T) -> Option<T> {
    match event.key().as_str() {
        _ if !event.ctrl_key() && !event.meta_key() => None,
        "z" if !event.shift_key() => Some(undo),
        "z" | "Z" | "y" => Some(redo),
        _ => None,
    }
}

/// Returns the action for a key on the whiteboard.
fn on_whiteboard(event: &KeyboardEvent, focus: Focus) -> Option<BoardAction> {
    if event.ctrl_key() || event.meta_key() {
        return undo_or_redo(event, BoardAction::Undo, BoardAction::Redo);
    }
    // Page Up and Page Down scroll a long text.
    if focus.is_field() {
        return None;
    }

    let key = StepKey::of(&event.key(), focus)?;
    Some(if key.is_forward() { BoardAction::Next } else { BoardAction::Back })
}

fn with_control(key: &str, shift: bool, focus: Focus) -> Option<Action> {
    match key {
        "k" => Some(PanelAction::ShowPalette(true).into()),
        "z" if focus != Focus::Text && !shift => Some(RunAction::Undo.into()),
        "z" | "Z" | "y" if focus != Focus::Text => Some(RunAction::Redo.into()),
        _ => None,
    }
}

/// Returns the action that opens the menu of the focused object, or else of the selected one.
fn menu(event: &KeyboardEvent, state: &State) -> Action {
    let focused = event.target().and_then(press::subject_of);
    let selected = || {
        let subject = Subject::of(state.panels.selection);
        Menu { subject, at: press::place_of(subject) }
    };
    PanelAction::ShowMenu(Some(focused.unwrap_or_else(selected))).into()
}

fn action(key: &str, focus: Focus, state: &State) -> Option<Action> {
    // A new selection would close the form, and its input would be lost.
    let selects = matches!(key, "n" | "N") || key.parse::<u64>().is_ok();
    if selects && (state.panels.sheet.is_some() || state.panels.has_open(Panel::Compare)) {
        return None;
    }
    match key {
        " " if focus == Focus::Nothing => Some(PlaybackAction::PlayOrPause.into()),
        "ArrowLeft" if focus != Focus::Choice => Some(PlaybackAction::StepBack.into()),
        "ArrowRight" if focus != Focus::Choice => Some(PlaybackAction::StepForward.into()),
        // Clickers for presentations send these two.
        "PageDown" if focus != Focus::Choice => Some(PlaybackAction::JumpForward.into()),
        "PageUp" if focus != Focus::Choice => Some(PlaybackAction::JumpBack.into()),
        "Home" if focus != Focus::Choice => Some(PlaybackAction::Seek(Instant::ZERO).into()),
        "End" if focus != Focus::Choice => Some(PlaybackAction::SeekBy(i64::MAX).into()),
        "[" => Some(PlaybackAction::Slower.into()),
        "]" => Some(PlaybackAction::Faster.into()),
        "/" => Some(PanelAction::ShowPalette(true).into()),
        "n" => Some(PanelAction::NextMessage(true).into()),
        "N" => Some(PanelAction::NextMessage(false).into()),
        "Escape" => state.panels.close_topmost().map(Action::from),
        "," if focus != Focus::Choice => Some(PlaybackAction::JumpBack.into()),
        "." if focus != Focus::Choice => Some(PlaybackAction::JumpForward.into()),
        _ => {
            let digit =
                key.parse().ok().filter(|digit| state.run.view.servers.iter().any(|server| server.id.0 == *digit));
            if let Some(digit) = digit {
                return (focus != Focus::Choice)
                    .then_some(PanelAction::Select(Selection::Server(NodeId(digit))).into());
            }
            let subject = Subject::of(state.panels.selection);
            // A key such as `c` crashes or restarts the server, as its card in the chosen cluster says.
            let found = with_scene(&state.shown(), |scene| by_key(scene, subject, key));
            // Without a better question, `w` asks for the missing leader. If there is one, the answer says so.
            let no_leader = || Action::from(PanelAction::Why(Question { asks: Asks::NoLeader, about: Thing::Cluster }));
            let found = found.map(|(verb, subject)| action_of(state, verb, subject));
            found.or_else(|| (key == "w").then(no_leader))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::start;
    use raftarium_sim::Command;

    #[test]
    fn keys_act_on_the_selection() {
        let mut state = State::clone(&start());
        assert_eq!(action("c", Focus::Nothing, &state), None);
        state.panels.selection = Selection::Server(NodeId(2));
        assert_eq!(
            action("c", Focus::Button, &state),
            Some(RunAction::DoAll(vec![Command::Crash { server: NodeId(2) }]).into())
        );
        assert_eq!(action("5", Focus::Nothing, &state), Some(PanelAction::Select(Selection::Server(NodeId(5))).into()));
        assert_eq!(action("6", Focus::Nothing, &state), None);
    }

    #[test]
    fn an_open_form_keeps_its_input() {
        let mut state = State::clone(&start());
        state.panels.panel = Some(Panel::Compare);
        for key in ["5", "n", "N"] {
            assert_eq!(action(key, Focus::Nothing, &state), None, "{key}");
        }
        assert_eq!(action(" ", Focus::Nothing, &state), Some(PlaybackAction::PlayOrPause.into()));
    }

    #[test]
    fn buttons_keep_the_space_bar_and_lists_keep_the_arrows() {
        let state = start();
        assert_eq!(action(" ", Focus::Nothing, &state), Some(PlaybackAction::PlayOrPause.into()));
        assert_eq!(action(" ", Focus::Button, &state), None);
        assert_eq!(action("ArrowLeft", Focus::Button, &state), Some(PlaybackAction::StepBack.into()));
        assert_eq!(action("ArrowLeft", Focus::Choice, &state), None);
    }
}
