//! Recordings of real clusters. The page shows them like a run, but nobody can change them.

/// The answer to a person who wants to change or share a recording.
pub(crate) const UNCHANGED: &str = "This is a recording of a real cluster. \
    You can look at every moment, but not change it. To share it, send its files.";

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::core::{Instant, Role};
    use raftarium_sim::why::{Asks, Question, Thing};

    use super::*;
    use crate::fixture::{after, crash, start};
    use crate::state::{OpenAction, PanelAction, PlaybackAction, State};

    /// The recording of a leader, without those of the other servers.
    fn opened() -> Rc<State> {
        let file = include_bytes!("../../../../flight/tests/sample.flight").to_vec();
        after(start(), [OpenAction::OpenRecordings(vec![("S.flight".to_owned(), file)]).into()])
    }

    #[test]
    fn a_recording_opens_like_a_run() {
        let state = opened();
        let text = &state.notice.as_ref().expect("a notice").text;
        assert!(text.starts_with("Opened a recording of S"), "{text}");
        let leader =
            state.run.view.servers.iter().find(|server| server.role == Some(Role::Leader)).expect("the leader");
        assert!(
            !leader.log.is_empty() && state.playback.end == state.playback.now && state.playback.now > Instant::ZERO
        );
        let question = Question { asks: Asks::Leads, about: Thing::Server(leader.id) };
        let asked = after(Rc::clone(&state), [PanelAction::Why(question).into()]);
        assert!(asked.panels.why.as_ref().is_some_and(|why| !why.explanation.causes.is_empty()));
        let back = after(state, [PlaybackAction::Seek(Instant::ZERO).into()]);
        assert_eq!(back.playback.now, Instant::ZERO);
    }

    #[test]
    fn a_recording_cannot_be_changed_or_shared_as_a_link() {
        let before = opened();
        for action in [crash(1), PanelAction::ShowSaving(true).into(), PanelAction::Choose(true).into()] {
            let state = after(Rc::clone(&before), [action]);
            assert_eq!(state.notice.as_ref().map(|notice| notice.text.as_str()), Some(UNCHANGED));
            assert_eq!((&state.run.view, state.panels.dialog, state.panels.panel), (&before.run.view, None, None));
        }
        assert_eq!(before.link(None).as_deref(), Ok(""));
    }

    #[test]
    fn other_files_leave_the_run_as_it_is() {
        let before = start();
        let state = after(
            Rc::clone(&before),
            [OpenAction::OpenRecordings(vec![("a.flight".to_owned(), vec![1, 2, 3])]).into()],
        );
        let text = &state.notice.as_ref().expect("a notice").text;
        assert_eq!(text, "The recording cannot be shown: a.flight: the file is no recording of a server.");
        assert_eq!(state.run.view, before.run.view);
    }
}
