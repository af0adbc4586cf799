//! The way from a lesson to the lab, where the cluster runs and has a task.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, Settings};
use raftarium_sim::{Command, LinkSettings, Request, RequestStatus, Run, Shared};

use crate::facts::tasks::Task;
use crate::state::address::Address;
use crate::state::learning::{Learning, Taught};
use crate::state::place::{Heading, Told};
use crate::state::{About, Extras, Lab, Place, State};

/// Stories switch elections off with a timeout of at least this length.
const NEVER: Duration = Duration::from_secs(10);
/// The default run has a leader at this time.
const SETTLED: Instant = Instant::from_millis(500);

impl State {
    /// Continues the run in the lab, from this moment on.
    pub(super) fn leave_course(&mut self, taught: Option<&Taught>) {
        let (now, run, was_attack) = (self.playback.now, self.run.timeline.borrow().run(), self.attack().is_some());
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

    /// Ends the settings with which a story prevents elections. In the course, these include very slow links.
    fn allow_elections(&mut self, taught: Option<&Taught>) {
        let Settings { election_timeout_min, election_timeout_max, heartbeat_interval, .. } = Settings::default();
        let usual = |id| {
            let own = self.with_world(|world| world.settings(id).cloned());
            let own = own.filter(|own| own.election_timeout_min >= NEVER)?;
            let settings = Box::new(Settings { election_timeout_min, election_timeout_max, heartbeat_interval, ..own });
            Some(Command::Configure { server: id, settings })
        };
        let mut commands: Vec<_> = self.run.view.servers.iter().filter_map(|server| usual(server.id)).collect();
        let links = || self.run.view.links.iter().map(|link| &link.settings).chain([&self.run.setup.link]);
        let is_too_slow = links().any(|link| link.latency_min >= election_timeout_min);
        if is_too_slow && taught.and_then(Taught::course).is_some() {
            commands.push(Command::SetAllLinks { settings: LinkSettings::default() });
        }
        for command in commands {
            if let Err(error) = self.try_dispatch(command) {
                self.complain(About::Command, format!("This cluster may elect no leader: {error}."));
            }
        }
    }

    /// Opens a healthy cluster with the task of a lesson.
    pub(super) fn begin_task(&mut self, taught: &Taught) {
        let told = self.told();
        let run = Run { setup: Address::default().setup(), commands: Vec::new() };
        self.open_run(Shared { at: Some(SETTLED), ..run.into() }.into(), Extras::default(), false);
        self.playback.playing = !self.visitor.ease.still;
        let task = Some(Task::new(taught.number(), &self.run.view));
        Rc::make_mut(&mut self.visitor.progress).attacks(taught.number() + 1);
        self.place = Place::Lab(Lab { task, told, ..Lab::default() });
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use raftarium_sim::core::{Change, NodeId};
    use raftarium_sim::gallery::Lesson;
    use raftarium_sim::{ClientId, Op};

    use super::*;
    use crate::facts::names::leader;
    use crate::fixture::{after, request, start};
    use crate::state::learning::Turn;
    use crate::state::{OpenAction, Opened, PlaceAction, PlaybackAction, RunAction, Shelf};

    /// Returns the lessons of the course and the exam, each at every beat.
    fn beats() -> impl Iterator<Item = Vec<Rc<State>>> {
        let folder = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/lessons")).expect("a folder");
        let mut files: Vec<_> = folder.map(|file| file.expect("a file").path()).collect();
        files.sort();
        files.into_iter().filter(|file| !file.ends_with("README.md")).map(|file| {
            let lesson = Lesson::read(&fs::read_to_string(&file).expect("a text")).expect("a lesson");
            let place = Some((Shelf::Lessons, file.file_stem().expect("a name").to_string_lossy().into_owned()));
            let open =
                |beat| Opened { lesson: lesson.clone(), place: place.clone(), at: None, beat, next: None, own: None };
            let count = lesson.path.as_ref().expect("beats").beats.len();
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
                assert!(lab.place.task().expect("a task").is_done(), "lesson {lesson}, beat {beat}");
            }
        }
    }

    #[test]
    fn each_task_ends_after_its_steps_and_not_before() {
        let [one, two] = [1, 2].map(NodeId);
        let crash = |ids: &[u64]| ids.iter().map(|id| Command::Crash { server: NodeId(*id) }).collect::<Vec<_>>();
        let restart = |ids: &[u64]| ids.iter().map(|id| Command::Restart { server: NodeId(*id) }).collect::<Vec<_>>();
        let cut = |server| vec![Command::Partition { groups: vec![vec![server]] }];
        let read = request(ClientId(1), Op::Get { key: "mine".into() });
        let remove =
            Command::ChangeMembership { server: one, changes: vec![Change::Remove(two)], how: Default::default() };
        let solutions = [
            vec![crash(&[4, 5]), vec![write()]],
            vec![crash(&[1])],
            vec![crash(&[2]), vec![write()], restart(&[2])],
            vec![vec![write()], crash(&[1])],
            vec![cut(one), vec![Command::HealAll]],
            vec![crash(&[1])],
            vec![vec![write()], crash(&[1, 2, 3, 4, 5]), restart(&[2, 3, 4])],
            vec![vec![write()], vec![read]],
            vec![vec![remove], vec![write()]],
            vec![cut(two), vec![Command::HealAll]],
        ];
        for (number, (mut beats, solution)) in (1..).zip(beats().zip(solutions)) {
            let mut lab =
                act(after(beats.pop().expect("a beat"), [PlaceAction::Learn(Turn::Task).into()]), vec![], 500);
            assert_eq!(lab.place.task().map(|task| (task.number, task.position().0)), Some((number, 1)));
            for commands in solution {
                assert!(!lab.place.task().expect("a task").is_done(), "task {number}");
                lab = act(lab, commands, 1_500);
            }
            assert!(lab.place.task().expect("a task").is_done(), "task {number}: {:?}", lab.place.task());
        }
    }
}
