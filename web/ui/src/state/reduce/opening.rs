//! Replaces the run by a new run, a shared run or a recording.

use std::rc::Rc;
use std::time::Duration;

use raftarium_readers::recording::Checked;
use raftarium_sim::core::Instant;
use raftarium_sim::stage::pace::Text;
use raftarium_sim::story::{count, list};
use raftarium_sim::{RunError, Shared, Stored, Timeline, View};
use web_sys::File;

use crate::browser::{files, storage};
use crate::state::address::{self, AHEAD_MAX, Address, AddressContent};
use crate::state::foreign::{Foreign, Imported, Request};
use crate::state::from_build::{FROM_BUILD, unpack};
use crate::state::learn::lesson::Learning;
use crate::state::reopened::Reopened;
use crate::state::{
    About, BoardAction, Extras, Lab, NoticeAction, Offer, OpenAction, Place, Scheduled, Selection, State,
};
use crate::widgets::seconds;

/// A long run is played in pieces of this length. The timeline keeps the records of a piece even with 51 servers.
const PIECE: Duration = Duration::from_secs(5);

/// The shortest step in which the page reads a recording, and the largest number of steps. The page must see each event
/// to mark it in the time bar, and it keeps only the latest ones.
const STEP: (Duration, u32) = (Duration::from_millis(500), 500);

impl State {
    /// Continues a first visit from the generated picture of the moment `at`, whose sentence was shown for the time `read`.
    pub(crate) fn continue_opening(&mut self, at: Instant, read: Duration) {
        self.go(|timeline| timeline.seek(at));
        // The pace counts that time like a frame, but the run stays at the picture's moment.
        self.playback.frame(&self.run, Text::Headline, read);
    }

    pub(in crate::state) fn reduce_opening(&mut self, action: OpenAction) {
        match action {
            OpenAction::Begin(address) => self.begin(address),
            OpenAction::Open(stored, extras) => {
                // A story that still loads must not replace the newer choice.
                self.opening.wanted = None;
                self.open_run(*stored, extras, self.playback.playing);
            }
            OpenAction::Arrive(stop, link) => self.arrive(stop, &link),
            OpenAction::OpenRecordings(files) => self.open_recordings(files),
            OpenAction::ReadRecording(request) => self.opening.reading = request,
            OpenAction::OpenForeign { name, file, checked } => self.open_foreign(&name, file, *checked),
            OpenAction::Want(wanted) => self.opening.wanted = Some(Rc::new(wanted)),
            OpenAction::TakeResult(shelf, wanted) => self.take_result(shelf, wanted),
            OpenAction::CannotFetch(why) => self.give_up_fetching(why),
            OpenAction::OpenLesson(opened) => self.open_lesson(*opened),
            OpenAction::OpenTour(lesson) => self.open_beat(*lesson),
            OpenAction::OpenLevel(opened) => self.open_level(*opened),
            OpenAction::OpenAnswer(answer) => super::questions::open_page(self, answer),
            OpenAction::OpenQuestion(answered, loaded) => super::questions::open(self, answered, loaded),
            OpenAction::TakeOffer => self.take_offer(),
        }
    }

    /// Starts a new run in the lab. A comparison continues with it.
    fn begin(&mut self, address: Address) {
        let compared = self.run.other.as_ref().map(|other| other.difference().clone());
        self.open_in_lab(Self::new(address.setup(), self.playback.playing));
        self.place = Place::Lab(Lab { replaced: Some(self.history.of_run()), ..Lab::default() });
        if let Some(difference) = compared {
            self.begin_comparing(difference);
        }

        if self.notice.is_none() {
            self.reduce_notice(NoticeAction::Tell(
                "This is a new run. Undo (z) returns to the previous one.".to_owned(),
            ));
        }
    }

    fn give_up_fetching(&mut self, why: String) {
        self.stop_loading();
        self.show_notice(About::Address, why);
    }

    /// Forgets the file that is being fetched, and the screen that waits for it.
    pub(in crate::state) fn stop_loading(&mut self) {
        let place = self.place.of_run_mut();
        if place.learning().is_some_and(|learning| **learning == Learning::Loading) {
            *place = Place::default();
        }
        self.opening.wanted = None;
    }

    /// Goes to the lab, and shows the run of `fresh` there.
    pub(in crate::state) fn open_in_lab(&mut self, fresh: Self) {
        self.place = Place::default();
        self.replace_by(fresh);
    }

    /// Replaces the run, and keeps the settings of the page. A lesson or an attack continues with the new run.
    pub(in crate::state) fn replace_by(&mut self, fresh: Self) {
        let Self { mut run, playback, panels, place, opening, notice, .. } = fresh;
        run.version = self.run.version + 1;

        self.playback = self.playback.carried_to(playback);
        self.panels = self.panels.for_new_run(run.setup.servers, panels.table);
        (self.run, self.opening, self.notice) = (run, opening, notice);
        self.panel_version = self.version;
        if !self.place.is_learn() {
            self.place = place;
        }
    }

    /// Opens a stored run like [`State::open`], and compares it with its saved results.
    ///
    /// # Errors
    ///
    /// If a command of the run is invalid.
    fn reopen(stored: Stored, schedule: Vec<Scheduled>, playing: bool) -> Result<Self, RunError> {
        let at = stored.shared.at.map(|at| at.min(AHEAD_MAX));
        let first_piece = at.map(|at| at.min(Instant::ZERO + PIECE));
        let mut state =
            Self::open_with_aims(Shared { at: first_piece, ..stored.shared.clone() }, stored.aims.clone(), playing)?;
        if let Some(at) = at.filter(|at| *at > state.playback.now) {
            state.replay_until(at);
        }

        Reopened::compare(stored, &mut state.run)?;
        state.run.schedule = Rc::new(schedule);
        Ok(state)
    }

    /// Plays the run up to `end`. The timeline drops old records, so the story and the time bar read them on the way.
    pub(in crate::state) fn replay_until(&mut self, end: Instant) {
        let mut next = self.playback.now + PIECE;
        while next < end {
            self.go(|timeline| timeline.seek(next));
            next = next + PIECE;
        }
        self.go(|timeline| timeline.seek(end));
    }

    /// Opens a run in the lab.
    pub(crate) fn open_run(&mut self, stored: Stored, Extras { schedule, viewpoint }: Extras, playing: bool) {
        let too_late = stored.shared.at.filter(|at| *at > AHEAD_MAX);
        match Self::reopen(stored, schedule, playing) {
            Ok(fresh) => {
                self.open_in_lab(fresh);
                self.take_viewpoint(viewpoint);
                if let Some(at) = too_late {
                    let (saved, limit) = (seconds(at), seconds(AHEAD_MAX));
                    let text =
                        format!("The run was saved at {saved}, but opens only up to {limit}. Play it to see the rest.");
                    self.show_notice(About::Address, text);
                }
            }
            Err(error) => self.show_notice(About::Address, format!("The run cannot be shown: {error}.")),
        }
    }

    /// Opens the run that the last visit had in the lab. A whiteboard, a lecture or a story is only offered, because
    /// the visitor may have left it for the lab since.
    pub(crate) fn return_to_last_visit(&mut self, link: &str) {
        let Ok(AddressContent::Run(stored, extras)) = address::parse(link) else {
            return self.opening.offer = Offer::read(link).map(Rc::new);
        };

        self.open_run(*stored, extras, self.playback.playing);
        if self.notice.is_none() {
            let text = "This is your run from the last visit. The menu “Cluster” starts a new one.";
            self.reduce_notice(NoticeAction::Tell(text.to_owned()));
        }
    }

    /// Opens what the header offers from the last visit.
    fn take_offer(&mut self) {
        let Some(offer) = self.opening.offer.take() else { return };
        self.panels.selection = Selection::Nothing;
        match offer.asked.clone() {
            AddressContent::Lesson(wanted) => self.opening.wanted = Some(Rc::new(wanted)),
            AddressContent::Whiteboard(draft) => self.reduce_whiteboard(BoardAction::Open(draft)),
            AddressContent::Lecture(bookmark) => self.enter_lecture(bookmark),
            AddressContent::Run(..)
            | AddressContent::Page(_)
            | AddressContent::Result(_)
            | AddressContent::FromBuild(_)
            | AddressContent::Lab
            | AddressContent::Questions => {}
        }
    }

    /// Plays a recording to its end, and passes some of its moments to `see`.
    pub(in crate::state) fn at_end(timeline: Timeline, see: &mut dyn FnMut(&View)) -> Self {
        let end = timeline.world().last_moment();
        let (mut fresh, step) = (Self::of(timeline, false), STEP.0.max(end.since(Instant::ZERO) / STEP.1));
        while fresh.playback.now < end {
            let next = fresh.playback.now + step;
            fresh.go(|timeline| timeline.seek(next));
            see(&fresh.run.view);
        }
        fresh
    }

    /// Opens the recordings of real servers, at their end.
    pub(crate) fn open_recordings(&mut self, files: Vec<(String, Vec<u8>)>) {
        let replay = match Timeline::of_recordings(files.into_iter().map(|(name, bytes)| (name, bytes.into()))) {
            Ok(replay) => replay,
            Err(error) => return self.show_notice(About::Address, format!("The recording cannot be shown: {error}.")),
        };
        let mut known = Vec::new();
        let fresh = Self::at_end(replay.timeline, &mut |view| {
            known.extend(view.servers.iter().filter(|server| server.role.is_some()).map(|server| server.id));
        });
        known.sort_unstable();
        known.dedup();
        self.open_in_lab(fresh);
        let length = count(self.playback.now.since(Instant::ZERO).as_secs(), "second", "seconds");
        let notes: String = replay.notes.iter().map(|note| format!(" {note}")).collect();
        self.show_notice(About::Success, format!("Opened a recording of {} with {length}.{notes}", list(&known)));
    }

    /// Opens the test that a reader has described, just before its first impossible step or the line of its verdict.
    pub(in crate::state) fn open_foreign(&mut self, name: &str, file: Rc<File>, checked: Checked) {
        let link = self.opening.reading.take().and_then(|request| request.link);
        let is_new = !self.run.foreign.as_ref().is_some_and(|before| Rc::ptr_eq(&before.file, &file));
        let news = match link {
            Some(_) => "This is the run from “Build”. The browser's Back button returns to the code.".to_owned(),
            None => format!("Opened the recording in {name}. {}", checked.notes.join(" ")),
        };

        let Imported { timeline, foreign } = match Foreign::import(checked, file, link) {
            Ok(imported) => imported,
            Err(error) => return self.show_notice(About::Address, format!("{name} cannot be shown: {error}.")),
        };
        let mut fresh = Self::at_end(timeline, &mut |_| ());
        if let Some(at) = foreign.moment {
            fresh.go(|timeline| timeline.seek(Instant::from_micros(at.as_micros().saturating_sub(1))));
        }
        foreign.appended.correct(Rc::make_mut(&mut fresh.run.view));
        fresh.run.foreign = Some(Rc::new(foreign));

        self.open_in_lab(fresh);
        if is_new {
            self.show_notice(About::Success, news);
        }
    }

    pub(in crate::state) fn open_from_build(&mut self, id: &str) {
        let Some(text) = storage::of_tab(&format!("raftarium-build-run:{id}")).as_deref().and_then(unpack) else {
            let text = "This tab doesn't have the run from “Build”. Open it there again, or drop its file here.";
            return self.show_notice(About::Address, text.to_owned());
        };

        let file = Rc::new(files::of_text("run.jsonl", &text));
        self.opening.reading = Some(Request { file, test: None, link: Some(format!("#{FROM_BUILD}={id}")) });
        self.playback.playing = false;
    }
}
