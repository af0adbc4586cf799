//! The lessons, scenarios and mistakes that come with the page, and the link to the displayed one.

use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::gallery::{Lesson, LessonError};
use raftarium_sim::levels::Moves;

use crate::progress::saved_place::Edition;
use crate::state::learn::attack::LevelEdition;
use crate::state::learn::lecture::FetchPurpose;
use crate::state::learn::lesson::Recap;
use crate::state::learn::questions::QuestionLink;
use crate::state::learn::tour::TourLink;

/// A list of lessons that come with the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shelf {
    Lessons,
    Scenarios,
    Mistakes,
    /// The levels of "Make it lie".
    Attacks,
    /// What people ask. The runs of the answers are scenarios, mistakes and whiteboards.
    Questions,
}

impl Shelf {
    /// Returns the folder of the lessons, relative to the page.
    pub(crate) const fn folder(self) -> &'static str {
        match self {
            Self::Lessons => "lessons",
            Self::Scenarios => "scenarios",
            Self::Mistakes => "mistakes",
            Self::Attacks => "attacks",
            Self::Questions => "questions",
        }
    }

    /// Returns the tab of the library that leads to these files.
    pub(crate) const fn tab(self) -> Self {
        match self {
            Self::Scenarios | Self::Mistakes => Self::Questions,
            Self::Lessons | Self::Attacks | Self::Questions => self,
        }
    }

    /// Returns the name of one lesson, for addresses and sentences.
    pub(crate) const fn one(self) -> &'static str {
        match self {
            Self::Lessons => "lesson",
            Self::Scenarios => "scenario",
            Self::Mistakes => "mistake",
            Self::Attacks => "attack",
            Self::Questions => "question",
        }
    }
}

/// A request for a lesson that comes with the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wanted {
    pub(crate) shelf: Shelf,
    /// The file name without `.json`, or only its number, or the name without the number.
    pub(crate) name: String,
    /// The time to show. `None` for the start time of the lesson.
    pub(crate) at: Option<Instant>,
    /// The beat to show, from 0.
    pub(crate) beat: usize,
    /// The edition to which `at` and `beat` refer.
    pub(crate) edition: Edition,
    /// Whether the learner knows the tour, and takes the lesson without its recap.
    pub(crate) skips_recap: bool,
    /// The distance from `name` in its list: 1 is the next lesson, and -1 the previous one.
    pub(crate) beside: isize,
    /// The screen and the language, if the lesson is the tour.
    pub(crate) in_tour: TourLink,
    /// The run and the step, if a question is wanted.
    pub(crate) in_question: QuestionLink,
    /// The moves of a shared attack.
    pub(crate) moves: Moves,
    pub(crate) moves_edition: LevelEdition,
    /// The text of the lesson, if the link has brought it.
    pub(crate) own: Option<Rc<str>>,
    /// `None` unless a lecture needs the file.
    pub(crate) errand: Option<FetchPurpose>,
}

impl Wanted {
    pub(crate) fn new(shelf: Shelf, name: impl Into<String>) -> Self {
        Self {
            shelf,
            name: name.into(),
            at: None,
            beat: 0,
            edition: Edition::First,
            skips_recap: false,
            beside: 0,
            in_tour: TourLink::default(),
            in_question: QuestionLink::default(),
            moves: Moves::default(),
            moves_edition: LevelEdition::First,
            own: None,
            errand: None,
        }
    }
}

/// A lesson that is ready to be shown.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Opened {
    pub(crate) lesson: Lesson,
    /// The list and the file name, if the lesson comes with the page.
    pub(crate) place: Option<(Shelf, String)>,
    pub(crate) at: Option<Instant>,
    pub(crate) beat: usize,
    /// The title in the list, without its number.
    pub(crate) title: Option<String>,
    /// The title of the next lesson in the list.
    pub(crate) next: Option<String>,
    /// The text of a lesson that doesn't come with the page.
    pub(crate) own: Option<Rc<str>>,
    /// The beats that the learner skips.
    pub(crate) recap: Recap,
}

impl Opened {
    /// Returns the whole lesson at its first beat, outside of any list.
    pub(crate) fn new(lesson: Lesson) -> Self {
        Self { lesson, place: None, at: None, beat: 0, title: None, next: None, own: None, recap: Recap::default() }
    }

    /// Reads the fetched `file` of a request, whose full name is `name`.
    pub(crate) fn of_file(wanted: &Wanted, name: &str, file: &str) -> Result<Self, LessonError> {
        let wanted = wanted.in_current_edition(file);
        let recap = wanted.recap_in(name, file);

        // A reload stays at its beat, even within the recap.
        let beat = if wanted.skips_recap { recap.first_new_from(wanted.beat) } else { wanted.beat };
        let place = Some((wanted.shelf, name.to_owned()));
        Ok(Self { place, at: wanted.at, beat, recap, ..Self::new(Lesson::read(file)?) })
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::Command;
    use raftarium_sim::core::NodeId;

    use super::*;
    use crate::fixture::{after, at, crash, read_static, start};
    use crate::state::address::{Address, AddressContent, parse};
    use crate::state::learn::lesson::Turn;
    use crate::state::{Action, OpenAction, PlaceAction, PlaybackAction, RunAction, State, Table};

    const FAST_BACKUP: &str = include_str!("../../../../../static/scenarios/07-fast-backup.json");
    const FIGURE_8: &str = include_str!("../../../../../static/mistakes/01-commit-earlier-terms.json");

    fn opened(shelf: Shelf, name: &str, text: &str, at: Option<Instant>) -> Rc<State> {
        let lesson = Lesson::read(text).expect("a valid lesson");
        let opened = Opened { place: Some((shelf, name.into())), at, ..Opened::new(lesson) };
        after(start(), [OpenAction::OpenLesson(Box::new(opened)).into()])
    }

    /// In this time, a beat shows the rest of the previous ones.
    const SECOND: Action = Action::Playback(PlaybackAction::Frame(1_000_000));

    fn learn(turn: Turn) -> Action {
        PlaceAction::Learn(turn).into()
    }

    fn says(state: &State) -> &str {
        let Some(lesson) = state.place.lesson() else { panic!("a lesson") };
        &lesson.shown().expect("a beat").says
    }

    #[test]
    fn a_scenario_is_told_in_beats_and_a_link_opens_it_at_any_time() {
        let state = opened(Shelf::Scenarios, "07-fast-backup", FAST_BACKUP, None);
        assert_eq!(
            (state.playback.now, state.playback.playing, state.run.view.servers.len()),
            (Instant::ZERO, true, 7)
        );
        assert!(says(&state).starts_with("The logs are those of Figure 7"));
        assert_eq!(state.link(None).as_deref(), Ok("#scenario=07-fast-backup"));
        let next = after(state, [learn(Turn::Next)]);
        assert!(says(&next).starts_with("S1 starts an election for term 8."));
        assert_eq!(next.link(None).as_deref(), Ok("#scenario=07-fast-backup&beat=2"));
        let at = Instant::from_micros(60_500);
        let wanted = Wanted { at: Some(at), ..Wanted::new(Shelf::Scenarios, "07-fast-backup") };
        assert_eq!(parse("#scenario=07-fast-backup&at=60.5"), Ok(AddressContent::Lesson(wanted)));
        let there = opened(Shelf::Scenarios, "07-fast-backup", FAST_BACKUP, Some(at));
        assert_eq!((there.playback.now, there.playback.playing, says(&there)), (at, false, says(&next)));
    }

    #[test]
    fn a_scenario_about_tickets_shows_them_before_the_first_sale() {
        let state = opened(Shelf::Scenarios, "41-last-tickets", &read_static("scenarios/41-last-tickets.json"), None);
        assert!(state.panels.table == Table::Tickets);
    }

    #[test]
    fn the_lab_leads_back_to_the_lesson() {
        let state = after(opened(Shelf::Scenarios, "07-fast-backup", FAST_BACKUP, None), [learn(Turn::Next), SECOND]);
        let lab = after(Rc::clone(&state), [learn(Turn::Lab), crash(3)]);
        assert!(lab.link(None).is_ok_and(|link| link.starts_with("#run=")));
        let again = after(lab, [learn(Turn::Return)]);
        assert!(again.place.learning() == state.place.learning() && again.place.told().is_none());
        assert_eq!((again.playback.now, again.run.view.hash), (state.playback.now, state.run.view.hash));
    }

    #[test]
    fn a_mistake_breaks_its_rule_and_correct_servers_do_not() {
        let state = opened(Shelf::Mistakes, "01-commit-earlier-terms", FIGURE_8, None);
        let Some(lesson) = state.place.lesson() else { panic!("a lesson") };
        let turns = vec![learn(Turn::Next); lesson.len() - 1];
        let to_the_end = Action::from(PlaybackAction::PauseAt(Instant::from_millis(60_000)));
        let broken = after(after(Rc::clone(&state), turns), [to_the_end.clone()]);
        assert!(state.run.view.violations.is_empty() && broken.run.view.violations.len() == 1);
        let found = broken.playback.now;
        let kept = after(broken, [learn(Turn::Next), learn(Turn::Again), to_the_end]);
        assert_eq!((kept.playback.now, kept.run.view.violations.len()), (found, 0));
        assert_eq!(says(&kept), "Without the mistake, no rule is broken in this run.");
        assert_eq!(after(kept, [learn(Turn::Back)]).run.view.violations.len(), 1);
    }

    #[test]
    fn a_run_saved_as_a_scenario_opens_as_the_same_run() {
        let state = opened(Shelf::Scenarios, "07-fast-backup", FAST_BACKUP, None);
        let crash = Action::from(RunAction::Do(Command::Crash { server: NodeId(3) }));
        let state = after(state, [learn(Turn::Lab), at(400), crash, at(700)]);
        let lesson = Lesson::read(&state.scenario().expect("the run is short enough")).expect("just written");
        let told = &state.place.told().expect("a lesson").lesson;
        assert_eq!((&lesson.title, &lesson.source), (&told.title, &told.source));
        assert!(lesson.outcome.as_ref().is_some_and(|outcome| outcome.expected));
        let end = lesson.steps.last().and_then(|step| step.at).expect("the last step was reached");
        let opened = Opened { at: Some(end), ..Opened::new(lesson) };
        let again = after(
            Rc::clone(&state),
            [OpenAction::Begin(Address::default()).into(), OpenAction::OpenLesson(Box::new(opened)).into()],
        );
        assert_eq!(
            (again.playback.now, again.run.view.step, again.run.view.hash),
            (state.playback.now, state.run.view.step, state.run.view.hash)
        );
    }

    #[test]
    fn a_new_run_ends_the_lesson() {
        let state = opened(Shelf::Scenarios, "07-fast-backup", FAST_BACKUP, None);
        let state = after(state, [OpenAction::Begin(Address::default()).into()]);
        assert!(!state.place.is_learn() && state.place.told().is_none());
    }
}
