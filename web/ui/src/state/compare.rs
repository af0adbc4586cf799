//! Comparisons of the run with a second one that differs in one point.

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::{Difference, DifferenceError, Lockstep, Parting, RUN_END, RecordId, Timeline, TraceEvent};

use crate::state::news::{Sentence, Weight};
use crate::state::{About, News, Panel, Side, State, last_run};
use crate::widgets::seconds;
use crate::widgets::sentence;

/// The search for the first difference ends after this many steps.
const STEPS: u32 = 300;
const STEP: Duration = Duration::from_millis(100);

/// The second cluster of a comparison.
#[derive(Clone)]
pub(crate) struct Other {
    /// The state of a page with only this cluster.
    pub(crate) state: State,
    lockstep: Lockstep,
}

impl Other {
    pub(crate) const fn difference(&self) -> &Difference {
        self.lockstep.difference()
    }

    pub(crate) const fn parting(&self) -> Option<&Parting> {
        self.lockstep.parting()
    }

    /// Executes the commands of `first`, and goes to the same moment. Returns an error if a command failed only here.
    fn follow(&mut self, first: &State) -> Option<String> {
        let before = self.state.record_count();
        let (first, other) = (first.timeline.borrow(), Rc::clone(&self.state.timeline));
        let followed = self.lockstep.follow(&first, &mut other.borrow_mut());
        let refusal = match followed {
            Ok(false) => None,
            Ok(true) => {
                self.state.digest = Rc::default();
                self.state.read = 0;
                self.refused(before)
            }
            Err(error) => Some(error.to_string()),
        };
        self.state.look(before);
        refusal
    }

    /// Returns the last error of a command after the first `before` records.
    fn refused(&self, before: usize) -> Option<String> {
        let timeline = self.state.timeline.borrow();
        let count = timeline.world().record_count();
        let new = timeline.records_from(RecordId(before as u64)).iter().take_while(|record| record.id.0 < count);
        new.filter_map(|record| {
            if let TraceEvent::CommandRefused { error, .. } = &record.what { Some(error.to_string()) } else { None }
        })
        .last()
    }
}

impl State {
    /// Adds a second cluster with one difference.
    ///
    /// # Errors
    ///
    /// If the difference is invalid for this run. Then nothing has changed.
    pub(crate) fn compare(&mut self, difference: Difference) -> Result<(), DifferenceError> {
        let (lockstep, timeline) = Lockstep::begin(&self.timeline.borrow(), difference)?;
        let mut state = Self::of(timeline, false);
        last_run::begin(self.timeline.borrow().run());
        state.speed = self.speed;
        self.other = Some(Rc::new(Other { state, lockstep }));
        (self.side, self.sheet, self.why) = (Side::A, None, None);
        self.show_panel(Panel::Compare, false);
        self.run_version += 1;
        Ok(())
    }

    pub(crate) fn begin_comparing(&mut self, difference: Difference) {
        match self.compare(difference) {
            Ok(()) => {
                self.notice = None;
                let text = "The page shows two clusters. Every action applies to both.".to_owned();
                self.news = Rc::new(News {
                    number: self.news.number + 1,
                    told: vec![Sentence { weight: Weight::First, text }],
                });
            }
            Err(error) => self.complain(About::Command, sentence(&error.to_string())),
        }
    }

    /// Ends the comparison, and keeps one of the two clusters.
    pub(crate) fn keep(&mut self, side: Side) {
        let Some(other) = self.other.take() else { return };
        match side {
            Side::Only | Side::A => {}
            Side::B => {
                let playing = self.playing;
                self.replace_by(other.state.clone());
                self.playing = playing;
                last_run::begin(self.timeline.borrow().run());
            }
        }
        (self.side, self.sheet, self.why) = (Side::Only, None, None);
        self.run_version += 1;
    }

    /// Brings the second cluster to the same moment, with the same commands.
    pub(crate) fn lead_on(&mut self) {
        let Some(other) = self.other.take() else { return };
        let mut other = Rc::unwrap_or_clone(other);
        if let Some(refusal) = other.follow(self) {
            self.complain(About::Command, format!("The action failed in B: {refusal}."));
        }
        self.other = Some(Rc::new(other));
    }

    /// Goes to the first difference. It may be later than the known part of the run, so the search has a limit.
    pub(crate) fn go_to_parting(&mut self) {
        let parting = |state: &Self| state.other.as_ref().and_then(|other| other.parting()).map(|parting| parting.at);
        let here = self.now;
        self.playing = false;
        for _ in 0..STEPS {
            if parting(self).is_some() || self.now >= RUN_END {
                break;
            }
            let next = self.now + STEP;
            self.go(|timeline| timeline.seek(next));
        }
        let Some(at) = parting(self) else {
            let text = format!("There is no difference up to {}.", seconds(self.now));
            self.go(|timeline| timeline.seek(here));
            return self.complain(About::Command, text);
        };
        self.go(|timeline| timeline.seek(at));
    }

    /// Returns the timeline of the cluster in the inspector.
    pub(crate) fn inspected(&self) -> Rc<RefCell<Timeline>> {
        match (&self.other, self.side) {
            (Some(other), Side::B) => Rc::clone(&other.state.timeline),
            (Some(_) | None, _) => Rc::clone(&self.timeline),
        }
    }

    /// Returns the state of the cluster in the inspector.
    pub(crate) fn shown(&self) -> Self {
        match (&self.other, self.side) {
            (Some(other), Side::B) => Self {
                version: self.version,
                selection: self.selection,
                sheet: self.sheet.clone(),
                why: self.why.clone(),
                chaos: self.chaos,
                playing: self.playing,
                propose_to: self.propose_to,
                ask_as: self.ask_as,
                panel: self.panel,
                ..other.state.clone()
            },
            (Some(_) | None, _) => self.clone(),
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Command;
    use raftarium_sim::core::{Instant, NodeId};

    use super::*;
    use crate::fixture::{after, at, start};
    use crate::state::Action;
    use crate::state::address::{self, Asked};

    fn compared() -> Rc<State> {
        let difference: Difference = "pre_vote:true".parse().expect("a valid difference");
        after(start(), [at(1_000), Action::Compare(difference)])
    }

    fn other(state: &State) -> &Other {
        state.other.as_ref().expect("there are two clusters")
    }

    #[test]
    fn undo_takes_an_action_back_in_both_clusters() {
        let crash = Action::Do(Command::Crash { server: NodeId(2) });
        let state = after(compared(), [crash, at(1_500), Action::Undo, Action::PlayOrPause, Action::Frame(20_000_000)]);
        let is_up = |state: &State| state.view.servers[1].role.is_some();
        assert!(state.now > Instant::from_millis(1_500) && is_up(&state) && is_up(&other(&state).state));
    }

    #[test]
    fn both_clusters_share_the_time_and_the_commands() {
        let state = compared();
        assert_eq!(other(&state).state.now, state.now);
        let state = after(state, [Action::Do(Command::Crash { server: NodeId(2) }), at(1_500)]);
        for view in [&state.view, &other(&state).state.view] {
            assert!(view.servers[1].role.is_none());
        }
        let state = after(state, [Action::StepBack, Action::PlayOrPause, Action::Frame(20_000)]);
        assert_eq!(other(&state).state.now, state.now);
        assert!(!other(&state).state.digest.marks.is_empty());
        let state = after(state, [Action::Undo]);
        assert!(other(&state).state.view.servers[1].role.is_some());
    }

    #[test]
    fn a_link_contains_the_comparison() {
        let state = after(compared(), [Action::Do(Command::Crash { server: NodeId(2) }), at(2_000)]);
        let link = state.shared(Some(state.now)).to_link().expect("it is short");
        assert!(link.contains("&with=pre_vote:true"), "{link}");
        let Ok(Asked::Run(shared, _)) = address::parse(&link) else { panic!("just written") };
        let opened = after(start(), [Action::Open(shared, Vec::new())]);
        assert_eq!(opened.view, state.view);
        assert_eq!(other(&opened).state.view, other(&state).state.view);
        assert_eq!(other(&opened).parting(), other(&state).parting());
    }

    #[test]
    fn a_command_that_fails_only_in_b_is_reported() {
        let difference: Difference = "check_quorum:true".parse().expect("a valid difference");
        let state = after(start(), [at(1_000), Action::Compare(difference)]);
        let leader = crate::facts::names::leader(&state.view).expect("there is a leader").id;
        // The isolated leader steps down only in B, so it cannot transfer its leadership there.
        let to = NodeId(leader.0 % 5 + 1);
        let acts = [Action::Do(Command::Isolate { server: leader }), at(2_000)];
        let state = after(state, acts.into_iter().chain([Action::Do(Command::Transfer { server: leader, to })]));
        let notice = state.notice.as_ref().expect("the transfer fails in B");
        assert!(notice.text.starts_with("The action failed in B: "), "{}", notice.text);
        assert_eq!(state.shared(None).run.commands.len(), 2, "the command stays, because it worked in A");
    }

    #[test]
    fn a_comparison_finds_the_first_difference_and_can_end_with_either_cluster() {
        let state = after(compared(), [at(0)]);
        let state = after(state, [Action::ToParting]);
        let parting = other(&state).parting().expect("there is a difference").clone();
        assert_eq!(state.now, parting.at);
        let a = after(Rc::clone(&state), [at(2_000), Action::Keep(Side::A)]);
        assert!(a.other.is_none() && !a.setup.raft.pre_vote);
        let b = after(state, [at(2_000), Action::Keep(Side::B)]);
        assert!(b.other.is_none() && b.setup.raft.pre_vote);
        assert_eq!(b.now, Instant::from_millis(2_000));
        assert_eq!(b.shared(None).with, None);
    }

    #[test]
    fn a_difference_without_effect_is_refused() {
        let same: Difference = "pre_vote:false".parse().expect("a valid difference");
        let state = after(start(), [Action::Compare(same)]);
        assert!(state.other.is_none());
        assert_eq!(
            state.notice.as_ref().expect("a notice").text,
            "`pre_vote:false` already applies to the first run; choose another difference."
        );
    }
}
