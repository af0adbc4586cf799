//! The displayed run: its timeline, the data derived from it, and the actions that change its commands.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::story::Story;
use raftarium_sim::swarm::Chaos;
use raftarium_sim::{
    BranchId, ClientId, Command, CommandError, Difference, Op, Record, RecordId, Retries, Setup, Timed, Timeline,
    TraceEvent, View, World,
};

use crate::facts::branches::Branches;
use crate::facts::digest::Digest;
use crate::facts::forms::{Fault, Field};
use crate::facts::names::LinkState;
use crate::state::lab::tools::Order;
use crate::state::news::{Sentence, Weight, is_step};
use crate::state::{
    About, News, Operating, Other, Scheduled, Selection, Side, State, branches, foreign, last_run, reopened,
};

/// A run on the page. Its plain data is a [`raftarium_sim::Run`].
#[derive(Clone)]
pub(crate) struct LiveRun {
    /// All states share one timeline. Only the latest state uses it.
    pub(super) timeline: Rc<RefCell<Timeline>>,
    /// It follows the timeline, so all states share it, too.
    story: Rc<RefCell<Story>>,
    pub(crate) setup: Rc<Setup>,
    /// The world at the current moment. Its own `now` may be earlier, because the view changes only with the world.
    pub(crate) view: Rc<View>,
    pub(crate) digest: Rc<Digest>,
    /// The number of records that the digest has read.
    pub(super) read: usize,
    /// The longest time that any message was in flight, in microseconds. The space-time diagram starts its search for
    /// messages this long before its left edge.
    pub(crate) longest_flight: u64,
    /// The branches, as the page shows them.
    pub(crate) branches: Rc<Branches>,
    /// Data of the inactive branches.
    pub(super) kept: Rc<Vec<branches::Kept>>,
    /// The first and the last time of each action with several commands. Undo treats such an action as one.
    pub(super) together: Rc<Vec<(Instant, Instant)>>,
    /// The times of the commands that repeated faults have sent. Undo ignores them.
    pub(super) turns: Rc<Vec<Instant>>,
    /// Whether the last action was undone, and time has not moved since.
    pub(super) undone: bool,
    /// The random faults, if they are on.
    pub(crate) chaos: Option<Chaos>,
    /// The faults that come back.
    pub(crate) schedule: Rc<Vec<Scheduled>>,
    pub(crate) operating: Rc<Operating>,
    /// The second cluster of a comparison.
    pub(crate) other: Option<Rc<Other>>,
    /// The findings, if the run is the recording of another Raft.
    pub(crate) foreign: Option<Rc<foreign::Foreign>>,
    /// The link or the file from which the run was opened, if it has saved results.
    pub(crate) reopened: Option<Rc<reopened::Reopened>>,
    /// Whether the page warns that this version plays the run differently.
    pub(crate) warns: bool,
    /// Increases with every change of the run, and therefore of its link.
    pub(crate) version: u64,
}

/// A change of the commands, the branches or the clusters of the run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RunAction {
    /// Sends a request. `retries` tells the client what to do if it gets no answer.
    Ask {
        client: ClientId,
        server: Option<NodeId>,
        op: Op,
        retries: Option<Retries>,
    },
    /// Executes a command now.
    Do(Command),
    /// Executes all commands now, or none of them.
    DoAll(Vec<Command>),
    /// Cuts a working link, or heals a cut one.
    CutOrHeal(NodeId, NodeId),
    /// Submits the open form with these values.
    Submit(Vec<Field>),
    /// Turns random faults on, or turns them off and clears all faults.
    SetChaos(Option<Chaos>),
    /// Ends a repeated fault. `None` ends all of them, and clears all other faults.
    EndRepeat(Option<Fault>),
    /// Gives an order to the operator.
    Operate(Order),
    /// Goes back to just before the last action.
    Undo,
    /// Goes forward to just after the next action.
    Redo,
    /// Shows another branch.
    SwitchBranch(BranchId),
    /// Renames a branch. An empty name restores the default.
    RenameBranch(BranchId, String),
    DeleteBranch(BranchId),
    /// Adds a second cluster that differs in one point.
    Compare(Difference),
    /// Ends the comparison, and keeps one of the two clusters.
    Keep(Side),
}

impl LiveRun {
    pub(super) fn of(timeline: Timeline) -> Self {
        let setup = timeline.setup().clone();
        let mut digest = Digest::of(&setup);
        digest.read(timeline.all_records());

        Self {
            setup: Rc::new(setup),
            view: Rc::new(timeline.view()),
            digest: Rc::new(digest),
            read: timeline.all_records().len(),
            timeline: Rc::new(RefCell::new(timeline)),
            story: Rc::default(),
            longest_flight: 0,
            branches: Rc::default(),
            kept: Rc::default(),
            together: Rc::default(),
            turns: Rc::default(),
            undone: false,
            chaos: None,
            schedule: Rc::default(),
            operating: Rc::default(),
            other: None,
            foreign: None,
            reopened: None,
            warns: false,
            version: 0,
        }
    }
}

impl State {
    pub(super) fn reduce_run(&mut self, action: RunAction) {
        match action {
            RunAction::Ask { client, server, op, retries } => self.ask(client, server, op, retries),
            RunAction::Do(command) => _ = self.dispatch_all(vec![command]),
            RunAction::DoAll(commands) => _ = self.dispatch_all(commands),
            RunAction::CutOrHeal(from, to) => self.cut_or_heal(from, to),
            RunAction::Submit(fields) => self.submit(&fields),
            RunAction::SetChaos(chaos) => self.set_chaos(chaos),
            RunAction::EndRepeat(fault) => self.end_repeat(fault),
            RunAction::Operate(order) => self.order(order),
            RunAction::Undo => self.undo_action_or_run(),
            RunAction::Redo => self.redo_action_or_run(),
            RunAction::SwitchBranch(id) => self.switch_branch(id),
            RunAction::RenameBranch(id, name) => self.rename_branch(id, &name),
            RunAction::DeleteBranch(id) => self.delete_branch(id),
            RunAction::Compare(difference) => self.begin_comparing(difference),
            RunAction::Keep(side) => self.keep(side),
        }
    }

    fn cut_or_heal(&mut self, from: NodeId, to: NodeId) {
        (self.panels.selection, self.panels.why) = (Selection::link(from, to), None);

        let both = true;
        self.dispatch_all(vec![match LinkState::of(&self.run.view, from, to) {
            LinkState::Connected => Command::Cut { from, to, both },
            LinkState::CutThere | LinkState::CutBack | LinkState::Cut => Command::Heal { from, to, both },
        }]);
    }

    /// Moves the timeline, and updates the state.
    pub(crate) fn go(&mut self, go: impl FnOnce(&mut Timeline)) {
        self.run.undone = false;
        let before = self.record_count();
        go(&mut self.run.timeline.borrow_mut());
        self.look(before);
    }

    /// Executes a command now.
    ///
    /// # Errors
    ///
    /// If the command is refused. Then nothing has changed.
    pub(crate) fn try_dispatch(&mut self, command: Command) -> Result<(), CommandError> {
        let at = self.with_world(World::earliest_command);
        last_run::about_to(self.run.timeline.borrow().run(), Timed { at, command: command.clone() });
        self.change(at, |timeline| timeline.dispatch(command).map(|_| ()))
    }

    /// After the undo of an action, time goes on without it.
    pub(crate) fn leave_undone(&mut self) {
        if !self.run.undone {
            return;
        }
        let at = self.with_world(World::earliest_command);
        let left = self.change(at, |timeline| {
            timeline.leave_future();
            Ok(())
        });
        debug_assert_eq!(left, Ok(()));
    }

    /// Changes the run from the moment `at` on.
    fn change(
        &mut self,
        at: Instant,
        change: impl FnOnce(&mut Timeline) -> Result<(), CommandError>,
    ) -> Result<(), CommandError> {
        let (before, here) = (self.record_count(), self.kept_here());
        change(&mut self.run.timeline.borrow_mut())?;
        self.run.undone = false;
        if self.run.turns.last().is_some_and(|last| *last >= at) {
            Rc::make_mut(&mut self.run.turns).retain(|turn| *turn < at);
        }
        let branched = self.keep_if_left(here);
        // An explanation of a later moment may no longer be true.
        self.panels.why = self.panels.why.take().filter(|told| told.explanation.at < at);
        if before < self.run.read {
            Rc::make_mut(&mut self.run.digest).forget_after(before);
            self.run.read = before;
        }
        self.run.version += 1;
        self.notice = None;
        // The page now stores this run instead of the last one.
        self.opening.offer = None;
        if let Some(lab) = self.place.lab_mut() {
            lab.undone = None;
        }
        self.look(before);
        if branched {
            self.look_at_branches();
            self.complain(About::Success, "A new branch starts here. The old one is still below the time bar.".into());
        }
        Ok(())
    }

    /// Updates the state from the timeline. `before` is the previous number of records: screen readers announce only
    /// later ones.
    pub(crate) fn look(&mut self, before: usize) {
        let timeline = self.run.timeline.borrow();
        self.playback.now = timeline.now();
        self.playback.end = timeline.end();
        let world = timeline.world();
        if (world.steps(), world.hash()) != (self.run.view.step, self.run.view.hash) {
            let mut view = timeline.view();
            if let Some(foreign) = &self.run.foreign {
                foreign.appended.correct(&mut view);
            }
            self.run.view = Rc::new(view);
        }
        let records = timeline.all_records();
        let from = |place: usize| RecordId(place as u64);
        let unread = timeline.records_from(from(self.run.read));
        if Digest::cares(unread) {
            Rc::make_mut(&mut self.run.digest).read_next(unread, records);
        }
        self.run.longest_flight = self.run.longest_flight.max(longest_flight(unread, records));
        self.run.read = unread.last().map_or(self.run.read, |last| last.id.0 as usize + 1);
        drop(timeline);

        let new = self.news_since(from(before));
        if !new.is_empty() {
            self.news = Rc::new(News { number: self.news.number + 1, told: new });
        }
        self.lead_on();
    }

    /// Returns the story up to the current moment.
    pub(crate) fn story(&self) -> Ref<'_, Story> {
        self.run.story.borrow_mut().follow(&self.run.timeline.borrow());
        self.run.story.borrow()
    }

    /// Whether the run takes commands. A recording doesn't.
    pub(crate) fn is_simulated(&self) -> bool {
        self.run.foreign.is_none() && !self.with_world(World::is_recorded)
    }

    /// Returns the sentences for screen readers from the record `first` up to now.
    fn news_since(&self, first: RecordId) -> Vec<Sentence> {
        let end = RecordId(self.record_count() as u64);
        if end <= first {
            return Vec::new();
        }
        let (story, timeline) = (self.story(), self.run.timeline.borrow());

        let mut news: Vec<(RecordId, Sentence)> = Vec::new();
        if self.visitor.voice.says(Weight::Step) {
            let steps =
                timeline.records_from(first).iter().take_while(|record| record.id < end).filter(|it| is_step(it));
            let text = |record| self.sentence(record, timeline.all_records());
            news.extend(steps.map(|record| (record.id, Sentence { weight: Weight::Step, text: text(record) })));
        }
        for line in story.finished().filter(|line| line.record >= first) {
            let weight = Weight::of(line.topic);
            // An attack tells its damage in its own words.
            if self.visitor.voice.says(weight) && (weight != Weight::First || self.attack().is_none()) {
                let place = news.partition_point(|(record, _)| *record <= line.record);
                news.insert(place, (line.record, Sentence { weight, text: line.text.clone() }));
            }
        }
        news.into_iter().map(|(_, sentence)| sentence).collect()
    }
}

/// Returns the longest flight of all messages that arrived or got lost in `unread`, in microseconds.
fn longest_flight(unread: &[Record], records: &[Record]) -> u64 {
    let first = records.first().map_or(RecordId(0), |record| record.id);
    let flight = |record: &Record| {
        let (TraceEvent::Delivered { .. } | TraceEvent::Lost { .. }) = record.what else { return None };
        let sent = records.get(usize::try_from(record.cause?.0.checked_sub(first.0)?).ok()?)?;
        u64::try_from(record.at.since(sent.at).as_micros()).ok()
    };
    unread.iter().filter_map(flight).max().unwrap_or(0)
}
