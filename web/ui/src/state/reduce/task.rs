//! The way from a lesson to the lab, where the cluster runs and has a task.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, Settings};
use raftarium_sim::{Command, LinkSettings, Request, RequestStatus, Run, Shared};

use crate::facts::tasks::Task;
use crate::state::address::Address;
use crate::state::learn::lesson::{Learning, Taught};
use crate::state::pace::NEVER;
use crate::state::place::{Heading, Told};
use crate::state::{About, Action, Extras, Lab, PanelAction, Place, RunAction, Selection, State};

/// In a narrower range of timeouts, other servers often time out before the first request for their vote arrives.
const RANGE_MIN: Duration = Duration::from_millis(50);
/// The default run has a leader at this time.
const SETTLED: Instant = Instant::from_millis(500);
/// This lesson introduces the no-op. The tasks of earlier lessons show none.
const NO_OP_LESSON: u32 = 6;

impl State {
    /// Continues the run in the lab, from this moment on.
    pub(in crate::state) fn leave_course(&mut self, taught: Option<&Taught>) {
        let (now, run, was_attack) =
            (self.playback.now, self.run.timeline.borrow().run(), self.place.attack().is_some());
        let told = self.told();
        // The rest of the lesson would disturb the student's own actions.
        let commands = run.commands.into_iter().filter(|timed| timed.at <= now).collect();
        self.open_run(Shared { at: Some(now), ..Run { commands, ..run }.into() }.into(), Extras::default(), false);
        let is_course = taught.is_some_and(|taught| taught.course().is_some());
        self.allow_elections(taught);
        // The student needs free clients. Those of an attack never rest, and others can wait for a crashed server.
        let is_down = |id| self.run.view.servers.iter().any(|server| server.id == id && server.role.is_none());
        let is_stuck = |request: &&Request| {
            request.status == RequestStatus::Waiting && (was_attack || is_course && is_down(request.server))
        };
        for client in Vec::from_iter(self.run.view.requests.iter().filter(is_stuck).map(|request| request.client)) {
            let _ = self.try_dispatch(Command::GiveUp { client });
        }
        self.playback.playing = (is_course || now == Instant::ZERO) && !self.visitor.ease.still;
        let task = is_course.then(|| Task::new(0, &self.run.view));
        Rc::make_mut(&mut self.visitor.progress).left();
        self.place = Place::Lab(Lab { task, told, ..Lab::default() });
    }

    /// Returns the way back to the displayed lesson or attack.
    fn told(&self) -> Option<Rc<Told>> {
        let (title, source) = match self.place.learning()?.as_ref() {
            Learning::Lesson(taught) => (taught.lesson.title.clone(), taught.lesson.source.clone()),
            Learning::Attack(attack) => (attack.level.title.clone(), String::new()),
            Learning::Loading => return None,
        };
        let link = self.link(None).unwrap_or_default();
        Some(Rc::new(Told { lesson: Heading { title, source }, stop: self.history.of_run(), link }))
    }

    /// Ends the settings with which a story prevents elections. In the course, these include very slow links,
    /// and timeouts that are too similar to end a split vote.
    fn allow_elections(&mut self, taught: Option<&Taught>) {
        let Settings { election_timeout_min, election_timeout_max, heartbeat_interval, .. } = Settings::default();
        let is_course = taught.and_then(Taught::course).is_some();
        let usual = |id| {
            let own = self.run.with_world(|world| world.settings(id).cloned())?;
            let is_narrow = own.election_timeout_max < own.election_timeout_min + RANGE_MIN;
            let prevents_elections = own.election_timeout_min >= NEVER || is_course && is_narrow;
            if !prevents_elections {
                return None;
            }
            let settings = Box::new(Settings { election_timeout_min, election_timeout_max, heartbeat_interval, ..own });
            Some(Command::Configure { server: id, settings })
        };
        let mut commands: Vec<_> = self.run.view.servers.iter().filter_map(|server| usual(server.id)).collect();
        let links = || self.run.view.links.iter().map(|link| &link.settings).chain([&self.run.setup.link]);
        let is_too_slow = links().any(|link| link.latency_min >= election_timeout_min);
        if is_too_slow && is_course {
            commands.push(Command::SetAllLinks { settings: LinkSettings::default() });
        }
        for command in commands {
            if let Err(error) = self.try_dispatch(command) {
                self.complain(About::Command, format!("This cluster may elect no leader: {error}."));
            }
        }
    }

    /// Translates the clicks in the picture of a task, which has neither cards nor menus.
    pub(in crate::state) fn meaning_in_task(&self, action: Action) -> Option<Action> {
        let Some(task) = self.lesson_task() else { return Some(action) };
        match action {
            Action::Panel(PanelAction::Select(Selection::Server(server))) => {
                Some(RunAction::Do(task.click()?.command(server, &self.run.view)).into())
            }
            Action::Panel(PanelAction::Select(_) | PanelAction::ShowMenu(Some(_))) => None,
            action => Some(action),
        }
    }

    /// Opens a healthy cluster with the task of a lesson.
    pub(in crate::state) fn begin_task(&mut self, number: u32) {
        let told = self.told();
        let mut setup = Address::default().setup();
        setup.raft.no_op_on_election = number >= NO_OP_LESSON;
        let run = Run { setup, commands: Vec::new() };
        self.open_run(Shared { at: Some(SETTLED), ..run.into() }.into(), Extras::default(), false);
        self.playback.playing = !self.visitor.ease.still;
        let task = Some(Task::new(number, &self.run.view));
        Rc::make_mut(&mut self.visitor.progress).attacks(number + 1);
        self.place = Place::Lab(Lab { task, told, ..Lab::default() });
    }
}

#[cfg(test)]
mod tests {

    use raftarium_sim::core::{Change, NodeId};
    use raftarium_sim::gallery::Lesson;
    use raftarium_sim::{ClientId, Op, ReadBy};

    use super::*;
    use crate::facts::names::leader;
    use crate::fixture::{after, files, request, start};
    use crate::state::learn::lesson::Turn;
    use crate::state::{OpenAction, Opened, PlaceAction, PlaybackAction, Shelf};

    /// Returns the lessons of the course and the exam, each at every beat.
    fn beats() -> impl Iterator<Item = Vec<Rc<State>>> {
        files(Shelf::Lessons).into_iter().map(|(name, text)| {
            let lesson = Lesson::read(&text).expect("a lesson");
            let place = Some((Shelf::Lessons, name));
            let open = |beat| Opened { place: place.clone(), beat, ..Opened::new(lesson.clone()) };
            let count = Taught::new(lesson.clone(), lesson.path.clone().expect("beats"), None).len();
            (0..count).map(|beat| after(start(), [OpenAction::OpenLesson(Box::new(open(beat))).into()])).collect()
        })
    }

    fn write() -> Command {
        request(ClientId(1), Op::Put { key: "mine".into(), value: "1".into() })
    }

    /// Carries out the commands, and lets time pass in small steps.
    fn act(state: Rc<State>, commands: Vec<Command>, millis: u64) -> Rc<State> {
        let state = after(state, commands.into_iter().map(|command| RunAction::Do(command).into()));
        let now = state.playback.now;
        after(state, (1..=millis / 50).map(|step| PlaybackAction::Seek(now + Duration::from_millis(step * 50)).into()))
    }

    #[test]
    fn a_cluster_from_any_beat_elects_and_commits() {
        let mut stuck = Vec::new();
        for (lesson, beats) in (1..).zip(beats()) {
            for (beat, state) in beats.into_iter().enumerate() {
                let lab = after(state, [PlaceAction::Learn(Turn::Lab).into()]);
                assert!(lab.playback.playing && lab.notice.is_none(), "lesson {lesson}, beat {beat}: {:?}", lab.notice);
                let down =
                    lab.run.view.servers.iter().filter(|server| server.role.is_none() && server.corruption.is_none());
                let repairs =
                    down.map(|server| Command::Restart { server: server.id }).chain([Command::HealAll]).collect();
                let lab = act(Rc::clone(&lab), repairs, 50);
                // Only an election can end this.
                let restart = leader(&lab.run.view).map(|leader| leader.id).into_iter();
                let restart =
                    restart.flat_map(|server| [Command::Crash { server }, Command::Restart { server }]).collect();
                let mut lab = act(lab, restart, 500);
                // One lesson has timeouts of four seconds.
                for _ in 0..30 {
                    if !lab.place.task().expect("a task").is_done() {
                        lab = act(lab, vec![write()], 500);
                    }
                }
                if !is_done(&lab) {
                    stuck.push(format!("lesson {lesson}, beat {beat}"));
                }
            }
        }
        assert!(stuck.is_empty(), "{stuck:?}");
    }

    /// Returns the actions for each task, in groups with time between them.
    fn solutions() -> [Vec<Vec<Action>>; 10] {
        let [one, two, five] = [1, 2, 5].map(NodeId);
        let all = |commands: &[Command]| Vec::from_iter(commands.iter().map(|it| RunAction::Do(it.clone()).into()));
        let each = |ids: &[u64], command: fn(NodeId) -> Command| {
            all(&Vec::from_iter(ids.iter().map(|id| command(NodeId(*id)))))
        };
        let crash = |ids: &[u64]| each(ids, |server| Command::Crash { server });
        let restart = |ids: &[u64]| each(ids, |server| Command::Restart { server });
        let cut = |server| all(&[Command::Partition { groups: vec![vec![server]] }]);
        let (put, heal) = (|| all(&[write()]), || all(&[Command::HealAll]));
        let read = request(ClientId(1), Op::Read { key: "mine".into(), by: ReadBy::Index });
        let remove =
            Command::ChangeMembership { server: one, changes: vec![Change::Remove(two)], how: Default::default() };

        [
            vec![crash(&[4, 5]), put()],
            vec![crash(&[1])],
            vec![crash(&[2]), put(), restart(&[2])],
            vec![crash(&[5]), put(), [restart(&[5]), all(&[Command::TimeOut { server: five }])].concat()],
            vec![cut(one), heal()],
            vec![crash(&[3, 4, 5]), put(), crash(&[1]), restart(&[3, 4])],
            vec![put(), crash(&[1, 2, 3, 4, 5]), restart(&[2, 3, 4])],
            vec![put(), all(&[read])],
            vec![all(&[remove]), put()],
            vec![cut(two), heal()],
        ]
    }

    /// Returns the lab with the task of a lesson.
    fn task_lab(number: u32) -> Rc<State> {
        let mut lab = State::clone(&after(start(), [PlaybackAction::Seek(SETTLED).into()]));
        lab.place.set_task(Some(Task::new(number, &lab.run.view)));
        Rc::new(lab)
    }

    fn is_done(lab: &State) -> bool {
        lab.place.task().expect("a task").is_done()
    }

    #[test]
    fn each_task_ends_after_its_steps_and_not_before() {
        for (number, (mut beats, solution)) in (1..).zip(beats().zip(solutions())) {
            let mut lab =
                act(after(beats.pop().expect("a beat"), [PlaceAction::Learn(Turn::Task).into()]), vec![], 500);
            assert_eq!(lab.place.task().map(|task| (task.number, task.position().0)), Some((number, 1)));
            assert_eq!(lab.run.view.servers[0].log.is_empty(), number < NO_OP_LESSON, "the no-op of task {number}");
            for actions in solution {
                assert!(!is_done(&lab), "task {number}");
                lab = act(after(lab, actions), vec![], 1_500);
            }
            assert!(is_done(&lab), "task {number}: {:?}", lab.place.task());
        }
    }

    #[test]
    fn no_two_tasks_have_the_same_solution() {
        let solutions = solutions();
        let solves = |solution: usize, task: usize| {
            let play = |lab, actions: &Vec<Action>| act(after(lab, actions.clone()), vec![], 1_000);
            let end = solutions[solution].iter().fold(task_lab(task as u32 + 1), play);
            is_done(&end)
        };

        for (one, other) in (0..solutions.len()).flat_map(|one| (0..one).map(move |other| (one, other))) {
            assert!(!solves(other, one) || !solves(one, other), "tasks {} and {}", other + 1, one + 1);
        }
    }

    #[test]
    fn a_write_that_its_own_leader_commits_starts_task_6_again() {
        let followers = [3, 4, 5].map(NodeId);
        let stranded = act(task_lab(6), followers.map(|server| Command::Crash { server }).into(), 100);
        let stranded = act(stranded, vec![write()], 100);
        assert_eq!(stranded.place.task().map(Task::position), Some((3, 3)));

        let healed = act(stranded, followers.map(|server| Command::Restart { server }).into(), 500);
        assert_eq!(healed.place.task().map(Task::position), Some((1, 3)));
    }
}
