//! Questions about the run, and the causes in their answers.

use raftarium_sim::core::NodeId;
use raftarium_sim::outlook::writes::Attempt;
use raftarium_sim::why::{Cause, Explanation, Thing};
use raftarium_sim::{RecordId, View};

use crate::state::viewpoint::RunPosition;
use crate::state::{LiveRun, LogCell, Selection};

/// A question with its answer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Explained {
    pub(crate) explanation: Explanation,
    /// The exact moment of the question.
    pub(crate) asked: RunPosition,
    /// Distinguishes this answer from an earlier one with the same content.
    pub(crate) number: u64,
}

impl LiveRun {
    /// Asks whether `leader` can commit right after a record. `None` in a recording, which takes no write.
    pub(crate) fn attempt_through(&self, record: RecordId, leader: NodeId) -> Option<Attempt> {
        let timeline = self.timeline.borrow();
        if timeline.world().is_recorded() { None } else { Attempt::through(&timeline, record, leader) }
    }

    /// Replaces the sentences whose reasons are uncertain in this run.
    pub(in crate::state) fn drop_guesses(&self, causes: &mut [Cause]) {
        let timeline = self.timeline.borrow();
        for cause in causes {
            let record = cause.record.and_then(|id| timeline.records_from(id).first());
            if let Some(words) = record.and_then(|record| self.plain_sentence(record)) {
                cause.words = words;
            }
        }
    }
}

/// Returns the selection that shows the object of a cause. `None` if the page does not show the object.
pub(in crate::state) fn selection(view: &View, about: Thing) -> Option<Selection> {
    let known = |id| view.servers.iter().any(|server| server.id == id);
    match about {
        Thing::Server(id) if known(id) => Some(Selection::Server(id)),
        Thing::Link { from, to } if known(from) && known(to) => Some(Selection::link(from, to)),
        Thing::Entry { server, index } if known(server) => Some(Selection::Entry(LogCell { server, index })),
        Thing::Packet(id) => {
            view.packets.iter().find(|packet| packet.id == id).map(|packet| Selection::Packet(*packet))
        }
        Thing::Cluster => Some(Selection::Nothing),
        Thing::Server(_) | Thing::Link { .. } | Thing::Entry { .. } | Thing::Request(_) | Thing::Violation(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::Command;
    use raftarium_sim::core::{Instant, NodeId};
    use raftarium_sim::why::{Asks, Question, Thing};

    use super::*;
    use crate::fixture::{after, at, crash};
    use crate::state::address::Address;
    use crate::state::{Action, PanelAction, RunAction, Selection, State};

    /// Returns a run after two seconds. S2 crashed after one second.
    fn crashed() -> Rc<State> {
        let start = Rc::new(State::new(Address::default().setup(), true));
        after(start, [at(1_000), crash(2), at(2_000)])
    }

    fn why_down(server: u64) -> Action {
        PanelAction::Why(Question { asks: Asks::Down, about: Thing::Server(NodeId(server)) }).into()
    }

    #[test]
    fn an_answer_pauses_the_run_and_its_causes_lead_to_their_times() {
        let state = after(crashed(), [why_down(2)]);
        assert!(!state.playback.playing && state.panels.selection == Selection::Server(NodeId(2)));
        let told = state.panels.why.clone().expect("an answer");
        assert_eq!(told.explanation.at, Instant::from_millis(2_000));
        let cause = told.explanation.causes.iter().find(|cause| cause.record.is_some()).expect("a cause with an event");
        let there = after(Rc::clone(&state), [PanelAction::Follow(Box::new(cause.clone())).into()]);
        assert_eq!(Some(there.playback.now), cause.at);
        assert_eq!(there.panels.why, state.panels.why, "the answer stays open");
        let back = after(there, [PanelAction::WhyAgain.into()]);
        assert_eq!(back.run.view, state.run.view);
        assert_eq!(after(back, [PanelAction::CloseWhy.into()]).panels.why, None);
    }

    #[test]
    fn a_question_with_a_false_premise_is_refused() {
        let state = crashed();
        let asked = after(Rc::clone(&state), [why_down(1)]);
        assert!(asked.notice.as_ref().is_some_and(|notice| notice.text == "S1 is running."), "{:?}", asked.notice);
        assert!(
            asked.panels.why.is_none()
                && asked.playback.playing == state.playback.playing
                && asked.panels.selection == state.panels.selection
        );
    }

    #[test]
    fn a_command_before_the_explained_moment_closes_the_answer() {
        let state = after(crashed(), [why_down(2), at(1_500)]);
        assert!(state.panels.why.is_some());
        assert!(after(Rc::clone(&state), [RunAction::Do(Command::AddServer).into()]).panels.why.is_none());
        let later = after(state, [at(2_500), RunAction::Do(Command::AddServer).into()]);
        assert!(later.panels.why.is_some(), "a later command cannot change the causes");
    }

    #[test]
    fn a_cause_without_a_stored_record_leads_to_its_time() {
        let state = after(crashed(), [why_down(2)]);
        let told = state.panels.why.clone().expect("an answer");
        let lost = Cause { record: Some(RecordId(u64::MAX)), ..told.explanation.causes[0].clone() };
        assert_eq!(Some(after(state, [PanelAction::Follow(Box::new(lost.clone())).into()]).playback.now), lost.at);
    }

    #[test]
    fn a_cause_selects_its_object() {
        let view = crate::fixture::settled(3).view();
        assert_eq!(selection(&view, Thing::Server(NodeId(2))), Some(Selection::Server(NodeId(2))));
        assert_eq!(selection(&view, Thing::Server(NodeId(9))), None, "this server does not exist");
        let link = Thing::Link { from: NodeId(3), to: NodeId(1) };
        assert_eq!(selection(&view, link), Some(Selection::link(NodeId(1), NodeId(3))));
        assert_eq!(selection(&view, Thing::Cluster), Some(Selection::Nothing));
    }
}
