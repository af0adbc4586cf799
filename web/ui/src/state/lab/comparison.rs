//! Comparisons of the run with a second one that differs in one point.
//!
//! The second cluster, B, is derived from the run. It takes each command when the time reaches it. For an action with an
//! aim, it takes its own commands instead, which the run then keeps for links and reloads.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::{Command, CommandError, Difference, DifferenceError, RecordId, Timed, Timeline, TraceEvent};

use crate::facts::aims::{self, Aim, Aimed, Resolved};
use crate::facts::digest::Digest;
use crate::facts::newcomer;
use crate::facts::parting::{Marked, Parting};
use crate::state::{LiveRun, State};

/// The second cluster of a comparison.
#[derive(Clone)]
pub(crate) struct Other {
    /// The state of a page with only this cluster.
    pub(crate) state: State,
    difference: Difference,
    /// The commands of the first cluster that this cluster has taken or replaced.
    commands: Rc<Vec<Timed>>,
    /// The aimed actions among them.
    aims: Rc<Vec<Aimed>>,
    parting: Parting,
}

impl Other {
    /// Returns the second cluster for `first`, at its start.
    ///
    /// # Errors
    ///
    /// If the difference is invalid for this run.
    pub(in crate::state) fn begin(first: &LiveRun, difference: Difference) -> Result<Self, DifferenceError> {
        let first = first.timeline.borrow();
        let state = State::new(difference.run(&first.run())?.setup, false);
        let parting = Parting::new([&first, &state.run.timeline.borrow()]);
        Ok(Self { state, difference, commands: Rc::default(), aims: Rc::default(), parting })
    }

    pub(crate) const fn difference(&self) -> &Difference {
        &self.difference
    }

    /// Returns the time of the first difference, if it is known.
    pub(crate) fn parting(&self) -> Option<Instant> {
        self.parting.at()
    }

    /// Takes the actions of `first`, and goes to the same moment. Returns a sentence if an action failed only here.
    pub(in crate::state) fn follow(&mut self, first: &mut LiveRun) -> Option<String> {
        let (before, now) = (self.state.run.record_count(), first.timeline.borrow().now());
        let missed = self.take_until(first, now);
        self.state.run.timeline.borrow_mut().seek(now);
        self.state.refresh(before);

        let (a, b) = (first.timeline.borrow(), self.state.run.timeline.borrow());
        self.parting.search(
            Marked { timeline: &a, marks: &first.digest.marks },
            Marked { timeline: &b, marks: &self.state.run.digest.marks },
        );
        missed.or_else(|| refusal_after(&b, before))
    }

    /// Takes the actions of `first` up to a time. Returns a sentence if this cluster can't take one of them.
    pub(in crate::state) fn take_until(&mut self, first: &mut LiveRun, until: Instant) -> Option<String> {
        let timeline = first.timeline.borrow();
        let commands = timeline.commands();
        if !self.can_continue(commands, &first.aims) {
            self.restart();
        }

        let mut missed = None;
        loop {
            let rest = &commands[self.commands.len()..];
            let command = rest.first().filter(|timed| timed.at <= until);
            let is_next = |aimed: &&Aimed| aimed.first <= command.map_or(until, |timed| timed.at);

            let (replaced, own) = if let Some(aimed) = first.aims.get(self.aims.len()).filter(is_next) {
                let mut aimed = aimed.clone();
                let replaced = &rest[..rest.partition_point(|timed| timed.at <= aimed.last)];
                if aimed.second.is_none() {
                    missed = self.resolve(&mut aimed, replaced).err().or(missed);
                    Rc::make_mut(&mut first.aims)[self.aims.len()] = aimed.clone();
                }
                Rc::make_mut(&mut self.aims).push(aimed.clone());
                (replaced, aimed.second.unwrap_or_default())
            } else if let Some(command) = command {
                (&rest[..1], vec![command.clone()])
            } else {
                return missed;
            };

            Rc::make_mut(&mut self.commands).extend_from_slice(replaced);
            for timed in &own {
                missed = self.schedule(timed).err().map(|error| failure(&error)).or(missed);
            }
        }
    }

    /// Whether the first cluster only has further actions. Otherwise, this cluster must start again.
    fn can_continue(&self, commands: &[Timed], aims: &[Aimed]) -> bool {
        // A timeline can't go back to a time before its start.
        let has_begun = self.state.run.timeline.borrow().world().earliest_command() > Instant::ZERO;
        let is_late = has_begun && commands.get(self.commands.len()).is_some_and(|next| next.at == Instant::ZERO);
        !is_late && commands.starts_with(&self.commands) && aims.starts_with(&self.aims)
    }

    fn restart(&mut self) {
        let run = &mut self.state.run;
        *run.timeline.borrow_mut() = Timeline::new((*run.setup).clone()).expect("the cluster has run with this setup");
        (run.digest, run.read) = (Rc::new(Digest::of(&run.setup)), 0);
        (self.commands, self.aims) = Default::default();
        self.parting.forget_from(Instant::ZERO);
    }

    /// Chooses this cluster's commands for an action. `replaced` are those of the first cluster.
    ///
    /// # Errors
    ///
    /// A sentence, if this cluster has no server for the action.
    fn resolve(&self, aimed: &mut Aimed, replaced: &[Timed]) -> Result<(), String> {
        let mut timeline = self.state.run.timeline.borrow_mut();
        seek_before(&mut timeline, aimed.first);

        // Whether a client must give up an earlier request also depends on the cluster.
        let mut pattern = Vec::from_iter(replaced.iter().map(|timed| timed.command.clone()));
        pattern.retain(|command| !matches!(command, Command::GiveUp { .. }));

        // A new server joins a side of this cluster's own split.
        let view = timeline.view();
        let mut links = Vec::new();
        if pattern.contains(&Command::AddServer) {
            pattern.retain(|command| !matches!(command, Command::SetLink { .. } | Command::Cut { .. }));
            links = newcomer::links(&view, timeline.setup().link);
        }

        let (Resolved { wait, mut commands }, result) =
            match aims::resolve(aimed.aim, &pattern, &view, timeline.world()) {
                Ok(resolved) => (resolved, Ok(())),
                Err(why) => {
                    // Later actions rely on both clusters having the same servers.
                    pattern.retain(|it| {
                        matches!(it, Command::AddServer | Command::Configure { .. } | Command::Protect { .. })
                    });
                    let result =
                        if aimed.aim == Aim::Heal { Ok(()) } else { Err(format!("Nothing happens in B. {why}")) };
                    (Resolved { wait: Duration::ZERO, commands: pattern }, result)
                }
            };
        if let Some(place) = commands.iter().position(|command| *command == Command::AddServer) {
            commands.splice(place + 1..place + 1, links);
        }
        let commands = commands.into_iter().flat_map(|command| match timeline.world().check(&command) {
            Err(CommandError::ClientBusy { client }) => vec![Command::GiveUp { client }, command],
            _ => vec![command],
        });

        // The commands are a microsecond apart, as in the first cluster, but must not run into the next action.
        let times = (0..).map(|micros| (aimed.first + Duration::from_micros(micros)).min(aimed.last) + wait);
        aimed.second = Some(times.zip(commands).map(|(at, command)| Timed { at, command }).collect());
        result
    }

    fn schedule(&mut self, Timed { at, command }: &Timed) -> Result<(), CommandError> {
        let shared = Rc::clone(&self.state.run.timeline);
        let mut timeline = shared.borrow_mut();
        if *at <= timeline.end() {
            seek_before(&mut timeline, *at);
            self.state.run.forget_future(*at, timeline.world().record_count() as usize);
        }
        self.parting.forget_from(*at);
        timeline.schedule(*at, self.difference.command(command))?;

        // Only the first cluster keeps its old futures.
        let here = timeline.branch();
        for branch in timeline.branches().iter().filter(|branch| branch.id != here) {
            let _ = timeline.delete(branch.id);
        }
        Ok(())
    }
}

fn seek_before(timeline: &mut Timeline, at: Instant) {
    if let Some(before) = at.as_micros().checked_sub(1) {
        timeline.seek(Instant::from_micros(before));
    }
}

/// Returns a sentence about the last refused command after the first `before` records.
fn refusal_after(timeline: &Timeline, before: usize) -> Option<String> {
    let count = timeline.world().record_count();
    let new = timeline.records_from(RecordId(before as u64)).iter().take_while(|record| record.id.0 < count);
    new.filter_map(|record| {
        if let TraceEvent::CommandRefused { error, .. } = &record.what { Some(failure(error)) } else { None }
    })
    .last()
}

fn failure(error: &impl std::fmt::Display) -> String {
    format!("The action failed in B: {error}.")
}

impl LiveRun {
    /// Returns the times of all commands and aimed actions, in any order. An action may have commands only in B.
    pub(in crate::state) fn action_times(&self) -> Vec<Instant> {
        let timeline = self.timeline.borrow();
        timeline.commands().iter().map(|timed| timed.at).chain(self.aims.iter().map(|aimed| aimed.first)).collect()
    }

    /// Whether the command at this time belongs to an aimed action.
    pub(crate) fn is_aimed(&self, at: Instant) -> bool {
        self.aims.iter().any(|aimed| (aimed.first..=aimed.last).contains(&at))
    }

    /// Forgets the aimed actions in a future that the run has left at the time `at`, and that was known until `end`.
    pub(in crate::state) fn forget_aims(&mut self, at: Instant, end: Instant) {
        if self.aims.last().is_some_and(|aimed| aimed.last >= at) {
            let aims = Rc::make_mut(&mut self.aims);
            aims.retain(|aimed| !(at..=end).contains(&aimed.first));
            for aimed in aims.iter_mut().filter(|aimed| aimed.first < at && aimed.last >= at) {
                aimed.last = Instant::from_micros(at.as_micros() - 1);
            }
        }
    }

    /// Forgets the commands of a former second cluster in all branches, and the actions that had no other commands.
    pub(in crate::state) fn forget_second(&mut self) {
        let timeline = self.timeline.borrow();
        let others = Rc::make_mut(&mut self.kept).iter_mut().map(|kept| (kept.id, &mut kept.aims));
        for (branch, aims) in others.chain([(timeline.branch(), &mut self.aims)]) {
            let commands = timeline.run_of(branch).map(|run| run.commands).unwrap_or_default();
            let has_commands = |aimed: &&Aimed| commands.binary_search_by_key(&aimed.first, |timed| timed.at).is_ok();
            *aims = Rc::new(aims.iter().filter(has_commands).map(|aimed| Aimed { second: None, ..*aimed }).collect());
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::NodeId;

    use super::*;
    use crate::fixture::{after, at, crash, start};
    use crate::state::address::{self, AddressContent};
    use crate::state::{Action, Extras, OpenAction, PlaybackAction, RunAction, Side, Speed};

    fn compared() -> Rc<State> {
        let difference: Difference = "pre_vote:true".parse().expect("a valid difference");
        after(
            start(),
            [PlaybackAction::SetSpeed(Speed::OneIn(20)).into(), at(1_000), RunAction::Compare(difference).into()],
        )
    }

    fn other(state: &State) -> &Other {
        state.run.other.as_ref().expect("there are two clusters")
    }

    #[test]
    fn undo_takes_an_action_back_in_both_clusters() {
        let crash = Action::from(RunAction::Do(Command::Crash { server: NodeId(2) }));
        let state = after(
            compared(),
            [
                crash,
                at(1_500),
                RunAction::Undo.into(),
                PlaybackAction::PlayOrPause.into(),
                PlaybackAction::Frame(20_000_000).into(),
            ],
        );
        let is_up = |state: &State| state.run.view.servers[1].role.is_some();
        assert!(state.playback.now > Instant::from_millis(1_500) && is_up(&state) && is_up(&other(&state).state));
    }

    #[test]
    fn both_clusters_share_the_time_and_the_commands() {
        let state = compared();
        assert_eq!(other(&state).state.playback.now, state.playback.now);
        let state = after(state, [crash(2), at(1_500)]);
        for view in [&state.run.view, &other(&state).state.run.view] {
            assert!(view.servers[1].role.is_none());
        }
        let state = after(
            state,
            [PlaybackAction::StepBack.into(), PlaybackAction::PlayOrPause.into(), PlaybackAction::Frame(20_000).into()],
        );
        assert_eq!(other(&state).state.playback.now, state.playback.now);
        assert!(!other(&state).state.run.digest.marks.is_empty());
        let state = after(state, [RunAction::Undo.into()]);
        assert!(other(&state).state.run.view.servers[1].role.is_some());
    }

    #[test]
    fn a_link_contains_the_comparison() {
        let state = after(compared(), [crash(2), at(2_000)]);
        let link = state.run.shared(Some(state.playback.now)).to_link().expect("it is short");
        assert!(link.contains("&with=pre_vote:true"), "{link}");
        let Ok(AddressContent::Run(shared, _)) = address::parse(&link) else { panic!("just written") };
        let opened = after(start(), [OpenAction::Open(shared, Extras::default()).into()]);
        assert_eq!(opened.run.view, state.run.view);
        assert_eq!(other(&opened).state.run.view, other(&state).state.run.view);
        assert_eq!(other(&opened).parting(), other(&state).parting());
    }

    #[test]
    fn a_command_that_fails_only_in_b_is_reported() {
        let difference: Difference = "check_quorum:true".parse().expect("a valid difference");
        let state = after(start(), [at(1_000), RunAction::Compare(difference).into()]);
        let leader = crate::facts::names::leader(&state.run.view).expect("there is a leader").id;
        // The isolated leader steps down only in B, so it cannot transfer its leadership there.
        let to = NodeId(leader.0 % 5 + 1);
        let acts = [RunAction::Do(Command::Isolate { server: leader }).into(), at(2_000)];
        let state =
            after(state, acts.into_iter().chain([RunAction::Do(Command::Transfer { server: leader, to }).into()]));
        let notice = state.notice.as_ref().expect("the transfer fails in B");
        assert!(notice.text.starts_with("The action failed in B: "), "{}", notice.text);
        assert_eq!(state.run.shared(None).run.commands.len(), 2, "the command stays, because it worked in A");
    }

    #[test]
    fn a_comparison_finds_the_first_difference_and_can_end_with_either_cluster() {
        let healthy = after(compared(), [PlaybackAction::ToParting.into()]);
        assert_eq!((other(&healthy).parting(), healthy.playback.now), (None, Instant::from_millis(1_000)));

        // Only without PreVote does the isolated server start an election.
        let isolate = RunAction::Do(Command::Isolate { server: NodeId(4) });
        let state = after(compared(), [isolate.into(), at(0), PlaybackAction::ToParting.into()]);
        assert_eq!(other(&state).parting(), Some(state.playback.now));
        assert_eq!([&*state, &other(&state).state].map(|side| side.run.view.servers[3].term.0), [2, 1]);
        let a = after(Rc::clone(&state), [at(2_000), RunAction::Keep(Side::A).into()]);
        assert!(a.run.other.is_none() && !a.run.setup.raft.pre_vote);
        let b = after(state, [at(2_000), RunAction::Keep(Side::B).into()]);
        assert!(b.run.other.is_none() && b.run.setup.raft.pre_vote);
        assert_eq!(b.playback.now, Instant::from_millis(2_000));
        assert_eq!(b.run.shared(None).with, None);
    }

    #[test]
    fn a_difference_without_effect_is_refused() {
        let same: Difference = "pre_vote:false".parse().expect("a valid difference");
        let state = after(start(), [RunAction::Compare(same).into()]);
        assert!(state.run.other.is_none());
        assert_eq!(
            state.notice.as_ref().expect("a notice").text,
            "`pre_vote:false` already applies to the first run; choose another difference."
        );
    }
}
