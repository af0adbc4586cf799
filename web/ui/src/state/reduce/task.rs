//! Free play towards a goal: the task of a lesson, and a challenge of the tour.

use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::{Run, Shared};

use crate::progress::path::Station;
use crate::state::address::Address;
use crate::state::learn::lesson::{Learning, Turn};
use crate::state::{Action, Extras, PanelAction, Place, PlaybackAction, RunAction, Selection, Shelf, State, Wanted};
use crate::tasks::{Past, Task};

/// The default run has a leader at this time.
const SETTLED: Instant = Instant::from_millis(500);
/// This lesson introduces the no-op. The tasks of earlier lessons show none.
const NO_OP_LESSON: u32 = 6;

impl State {
    /// Opens a healthy cluster with the task of a lesson.
    pub(in crate::state) fn begin_task(&mut self, lesson: u32) {
        let told = self.way_back();
        let mut setup = Address::default().setup();
        setup.raft.no_op_on_election = lesson >= NO_OP_LESSON;
        let run = Run { setup, commands: Vec::new() };
        self.open_run(Shared { at: Some(SETTLED), ..run.into() }.into(), Extras::default(), false);
        self.playback.playing = !self.visitor.accessibility.still;

        let task = Task::of_lesson(lesson, &self.visitor.progress, &self.run.view);
        self.place = Place::learn(Learning::Task { task, told });
        self.note_place();
    }

    /// Handles a button of the step bar in the task of a lesson.
    pub(super) fn turn_in_task(&mut self, task: Task, turn: Turn) {
        let Some(lesson) = task.lesson() else { return };
        match turn {
            Turn::Next => self.go_to_station(Station::Task(lesson).following(&self.visitor.progress)),
            Turn::Again => self.begin_task(lesson),
            Turn::Back if self.place.told().is_some() => self.return_to_lesson(),
            Turn::Back => {
                let end = Wanted { beat: usize::MAX, ..Wanted::new(Shelf::Lessons, lesson.to_string()) };
                self.opening.wanted = Some(Rc::new(end));
            }
            _ => {}
        }
    }

    /// Lets the learner act on the cluster. The picture has neither cards nor menus, so a click on a server is a command.
    pub(super) fn act_in_task(&mut self, task: Task, action: Action) {
        let action = match (action, task.click()) {
            (Action::Run(action), _) => action,
            (Action::Panel(PanelAction::Select(Selection::Server(server))), Some(click)) => {
                RunAction::Do(click.command(server, &self.run.view))
            }
            (Action::Playback(action @ PlaybackAction::PlayOrPause), _) => return self.reduce_playback(&action),
            _ => return,
        };

        self.playback.is_held = false;
        self.reduce_run(action);
    }

    /// Notes the learner's progress towards the goal.
    pub(super) fn follow_task(&mut self) {
        let Some(task) = self.place.task() else { return };
        let now = task.after(&Past::new(&self.run.view, &self.commands_so_far(), self.run.timeline.borrow().records()));
        if now == task {
            return;
        }

        self.place.update_task(now);
        self.panel_version = self.version;
        if let Some(lesson) = now.lesson()
            && now.is_done()
        {
            Rc::make_mut(&mut self.visitor.progress).solved_task(lesson);
            self.note_success(Station::Task(lesson));
        }
    }
}

#[cfg(test)]
mod tests;
