//! The way from a lesson or an attack to the lab, where their cluster runs on.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, Settings};
use raftarium_sim::stage::pace::NEVER;
use raftarium_sim::{Command, LinkSettings, Request, RequestStatus, Run, Shared};

use crate::state::address::Address;
use crate::state::learn::lesson::{Learning, LessonState};
use crate::state::place::{Heading, ReturnToLesson};
use crate::state::{About, Extras, Lab, Place, State};
use crate::tasks::Task;

/// In a narrower range of timeouts, other servers often time out before the first request for their vote arrives.
const RANGE_MIN: Duration = Duration::from_millis(50);

impl State {
    /// Continues the run in the lab, from this moment on.
    pub(in crate::state) fn leave_course(&mut self, learning: &Learning) {
        let lesson = match learning {
            Learning::Task { told, .. } => {
                return self.place = Place::Lab(Lab { told: told.clone(), ..Lab::default() });
            }
            // The tour's clusters stop where their captions end, so its reader gets the lab of a first visit.
            Learning::Lesson(lesson) if lesson.tour().is_some() => {
                return self.open_in_lab(Self::new(Address::FIRST_VISIT.setup(), !self.visitor.accessibility.still));
            }
            Learning::Lesson(lesson) => Some(lesson),
            Learning::Loading | Learning::Attack(_) => None,
        };
        let was_attack = matches!(learning, Learning::Attack(_));
        let (now, run, told) = (self.playback.now, self.run.timeline.borrow().run(), self.way_back());

        // The rest of the lesson would disturb the student's own actions.
        let commands = run.commands.into_iter().filter(|timed| timed.at <= now).collect();
        self.open_run(Shared { at: Some(now), ..Run { commands, ..run }.into() }.into(), Extras::default(), false);
        let is_course = lesson.is_some_and(|lesson| lesson.course().is_some());
        self.allow_elections(lesson);

        // The student needs free clients. Those of an attack never rest, and others can wait for a crashed server.
        let is_down = |id| self.run.view.servers.iter().any(|server| server.id == id && server.role.is_none());
        let is_stuck = |request: &&Request| {
            request.status == RequestStatus::Waiting && (was_attack || is_course && is_down(request.server))
        };
        for client in Vec::from_iter(self.run.view.requests.iter().filter(is_stuck).map(|request| request.client)) {
            let _ = self.try_dispatch(Command::GiveUp { client });
        }

        self.playback.playing = (is_course || now == Instant::ZERO) && !self.visitor.accessibility.still;
        let task = is_course.then(|| Task::in_lab(&self.run.view));
        Rc::make_mut(&mut self.visitor.progress).left();
        self.place = Place::Lab(Lab { task, told, ..Lab::default() });
    }

    /// Returns the way back to the displayed lesson or attack.
    pub(super) fn way_back(&self) -> Option<Rc<ReturnToLesson>> {
        let (title, source) = match self.place.learning()?.as_ref() {
            Learning::Lesson(lesson) => (lesson.file.title.clone(), lesson.file.source.clone()),
            Learning::Attack(attack) => (attack.level.title.clone(), String::new()),
            Learning::Task { told, .. } => return told.clone(),
            Learning::Loading => return None,
        };
        let link = self.link(None).unwrap_or_default();
        Some(Rc::new(ReturnToLesson { lesson: Heading { title, source }, stop: self.history.of_run(), link }))
    }

    /// Ends the settings with which a story prevents elections. In the course, these include very slow links,
    /// and timeouts that are too similar to end a split vote.
    fn allow_elections(&mut self, lesson: Option<&LessonState>) {
        let Settings { election_timeout_min, election_timeout_max, heartbeat_interval, .. } = Settings::default();
        let is_course = lesson.and_then(LessonState::course).is_some();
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
                self.show_notice(About::Command, format!("This cluster may elect no leader: {error}."));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::gallery::Lesson;
    use raftarium_sim::{ClientId, Op};

    use super::*;
    use crate::facts::names::leader;
    use crate::fixture::{self, after, files, request, start};
    use crate::state::learn::lesson::Turn;
    use crate::state::{OpenAction, Opened, PlaceAction, PlaybackAction, RunAction, Shelf};

    /// Returns the lessons of the course and the exam, each at every beat.
    fn beats() -> impl Iterator<Item = Vec<Rc<State>>> {
        files(Shelf::Lessons).into_iter().map(|(name, text)| {
            let lesson = Lesson::read(&text).expect("a lesson");
            let place = Some((Shelf::Lessons, name));
            let open = |beat| Opened { place: place.clone(), beat, ..Opened::new(lesson.clone()) };
            let count = LessonState::new(lesson.clone(), lesson.path.clone().expect("beats"), None).len();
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
                if !lab.place.task().expect("a task").is_done() {
                    stuck.push(format!("lesson {lesson}, beat {beat}"));
                }
            }
        }
        assert!(stuck.is_empty(), "{stuck:?}");
    }

    #[test]
    fn the_tour_leads_to_a_playing_lab_without_a_way_back() {
        let lab = after(fixture::tour("#tour&screen=rules"), [PlaceAction::Learn(Turn::Lab).into()]);
        assert!(!lab.place.is_learn() && lab.playback.playing && lab.place.told().is_none());
    }
}
