//! A learner who makes only the moves that the page offers in a task.

use std::rc::Rc;
use std::time::Duration;

use raftarium_kit::Random;
use raftarium_sim::core::{NodeId, Role};
use raftarium_sim::{Command, CutView, ServerView};

use crate::facts::names::leader;
use crate::fixture::{self, after};
use crate::learn::task::controls;
use crate::progress::path::Station;
use crate::progress::{Progress, TOUR};
use crate::state::learn::lesson::{Learning, Turn};
use crate::state::{
    Action, OpenAction, Opened, PanelAction, Place, PlaceAction, PlaybackAction, RunAction, Selection, Shelf, State,
    Wanted,
};
use crate::tasks::{Click, Control, Task};

/// The screens of the challenges. Their numbers follow those of the tasks.
const CHALLENGES: [&str; 4] = ["your-leader", "your-crashes", "your-candidate", "your-faults"];
pub(super) const FIRST_CHALLENGE: usize = 16;

#[derive(Clone, Copy, Debug)]
pub(super) enum Move {
    /// Clicks the server with this number.
    Server(u64),
    /// Clicks the leader.
    Leader,
    /// Clicks the first follower.
    First,
    /// Clicks the last follower.
    Last,
    /// Clicks the last crashed server.
    Crashed,
    Press(Control),
    /// Draws a line around this many neighbours, from a server on.
    Line(u64, u64),
    /// Clicks the link between two servers.
    Link(u64, u64),
    /// Watches for some simulated milliseconds.
    Wait(u64),
}

pub(super) struct Learner {
    pub(super) state: Rc<State>,
    /// The number of records when the task began.
    pub(super) begins: u64,
    /// The cut links after each move, with the number of records before that move.
    pub(super) cuts: Vec<(u64, Vec<CutView>)>,
}

impl Learner {
    /// Opens the task with this position in the list of plans.
    pub(super) fn open(number: usize) -> Self {
        let task = |lesson: usize, progress| {
            let mut state = State::clone(&fixture::start());
            state.visitor.progress = Rc::new(Progress::read(progress));
            after(Rc::new(state), [PlaceAction::GoTo(Station::Task(lesson as u32)).into()])
        };
        let state = match number {
            0 => lab_after_lesson(),
            1..=10 => task(number, ""),
            11..FIRST_CHALLENGE => task(number - 10, TOUR),
            _ => fixture::tour(&format!("#tour&screen={}", CHALLENGES[number - FIRST_CHALLENGE])),
        };

        let learner = Self { begins: state.run.view.records, cuts: Vec::new(), state };
        assert_eq!(learner.task().step_id(), (number as u32, 0));
        learner
    }

    pub(super) fn task(&self) -> Task {
        self.state.place.task().expect("a task")
    }

    /// Keeps only what a saved stop has of the task.
    pub(super) fn reload(&mut self) {
        let task = Task::read(&self.task().to_text()).expect("a stored task");
        Rc::make_mut(&mut self.state).place = Place::learn(Learning::Task { task, told: None });
    }

    /// Makes the moves, but stops in the frame in which the task is done.
    pub(super) fn play(&mut self, moves: &[Move]) {
        for &next in moves {
            let frames = if let Move::Wait(millis) = next { frames(millis) } else { vec![Duration::ZERO] };
            for frame in frames {
                if self.task().is_done() {
                    return;
                }
                self.make(next, frame);
            }
        }
    }

    fn make(&mut self, next: Move, frame: Duration) {
        if !frame.is_zero() {
            Rc::make_mut(&mut self.state).go_on(frame);
        }

        let before = self.state.run.record_count() as u64;
        self.state = after(Rc::clone(&self.state), self.action(next));
        if frame.is_zero() {
            self.cuts.push((before, self.state.run.view.cuts.clone()));
        }
    }

    fn action(&self, next: Move) -> Option<Action> {
        let view = &self.state.run.view;
        let with = |role| view.servers.iter().filter(move |server| server.role == role);
        let click = |server: Option<&ServerView>| {
            let server = server?.id;
            Some(match self.state.place.learning() {
                Some(_) => PanelAction::Select(Selection::Server(server)).into(),
                // The lab has this command in the card of a server.
                None => RunAction::Do(Click::CrashOrRestart.command(server, view)).into(),
            })
        };

        match next {
            Move::Server(number) => click(view.servers.get(number as usize - 1)),
            Move::Leader => click(leader(view)),
            Move::First => click(with(Some(Role::Follower)).next()),
            Move::Last => click(with(Some(Role::Follower)).next_back()),
            Move::Crashed => click(with(None).next_back()),
            Move::Press(control) => controls::action(control, &self.state),
            Move::Line(first, count) => {
                let side = (0..count).map(|next| NodeId((first - 1 + next) % view.servers.len() as u64 + 1));
                Some(RunAction::Do(Command::Partition { groups: vec![side.collect()] }).into())
            }
            Move::Link(one, other) => Some(RunAction::CutOrHeal(NodeId(one), NodeId(other)).into()),
            Move::Wait(_) => Some(PlaybackAction::Frame(0).into()),
        }
    }

    pub(super) fn random_move(&self, random: &mut Random) -> Move {
        let (task, servers) = (self.task(), self.state.run.view.servers.len() as u64);
        let mut buttons = task.controls().to_vec();
        if self.state.place.learning().is_none() {
            buttons.extend([Control::Write, Control::Heal]);
        }
        buttons.extend(task.lesson().map(|_| Control::Heal));

        let server = 1 + random.below(servers);
        match random.below(12) {
            0..=2 => Move::Server(server),
            3 => Move::Leader,
            4..=7 => random.pick(&buttons).map_or(Move::Server(server), Move::Press),
            8 => Move::Line(server, 1 + random.below(servers / 2)),
            9 => Move::Link(server, (server + random.below(servers - 1)) % servers + 1),
            _ => Move::Wait(random.choose(&[10, 20, 50, 400])),
        }
    }
}

/// Divides a wait into frames. A long wait has long frames, as on a slow device.
fn frames(millis: u64) -> Vec<Duration> {
    let frame = (millis / 4).max(10);
    vec![Duration::from_millis(frame); (millis / frame) as usize]
}

fn lab_after_lesson() -> Rc<State> {
    let (name, text) = &fixture::files(Shelf::Lessons)[0];
    let opened = Opened::of_file(&Wanted::new(Shelf::Lessons, "1".to_owned()), name, text).expect("a lesson");
    after(fixture::start(), [OpenAction::OpenLesson(Box::new(opened)).into(), PlaceAction::Learn(Turn::Lab).into()])
}
