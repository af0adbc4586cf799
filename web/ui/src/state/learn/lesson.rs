//! The lesson on the page, its current beat, and the answers of the student. Scenarios and mistakes are lessons, too.

mod cards;
mod turn;
mod variables;

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::gallery::{Beat, Choice, Lesson, Path, Question};
use raftarium_sim::scenario::Focus;
use raftarium_sim::{Command, Op, Run, Shared, Timed};
pub(in crate::state) use turn::Effect;
pub(crate) use variables::Variable;

use crate::facts::progress::{EXAM, Progress};
use crate::facts::results::Given;
use crate::state::learn::attack::Attack;
use crate::state::learn::teaching::{keep_answers, kept_answers};
use crate::state::{Entry, Place, Pointed, Selection, Shelf};

/// The shortest and the longest playing time of a beat, and the simulated time per second in between. A message then
/// travels for more than a second.
const BEAT: (Duration, Duration) = (Duration::from_millis(1_500), Duration::from_secs(6));
const PER_SECOND: Duration = Duration::from_millis(8);

/// Returns the real time in which a beat plays this simulated time.
pub(in crate::state) fn playing_time(length: Duration) -> Duration {
    let micros = length.as_micros() as u64 * 1_000_000 / PER_SECOND.as_micros() as u64;
    Duration::from_micros(micros).clamp(BEAT.0, BEAT.1)
}

/// The content of the page while somebody learns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Learning {
    /// A lesson that is being fetched.
    Loading,
    Lesson(Taught),
    Attack(Attack),
}

/// A lesson and the position in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Taught {
    /// The title and the checks. The beats are in `path`.
    pub(crate) lesson: Rc<Lesson>,
    /// The list and the file name without `.json`, if the lesson comes with the page.
    pub(crate) place: Option<(Shelf, String)>,
    /// The title in the list, without its number.
    pub(crate) short_title: Option<String>,
    /// The title of the next lesson in the list.
    pub(crate) next_title: Option<String>,
    /// The text of a lesson that doesn't come with the page. Its link contains it.
    pub(crate) own: Option<Rc<str>>,
    path: Rc<Path>,
    /// The current beat of the lesson, from 0.
    pub(crate) beat: usize,
    /// The answer to its question, and the current beat of the answer.
    answer: Option<(usize, usize)>,
    /// Whether the last answer was right, until the next beat.
    pub(crate) verdict: Option<bool>,
    pub(crate) note: Option<Note>,
    /// The first answer to each question.
    pub(crate) given: Vec<Given>,
    /// The servers that the student has marked: first one group, then the other.
    marks: Vec<NodeId>,
    /// The server or the message whose card is open.
    pub(crate) card: Selection,
    /// The reason why the logs at the start can't arise.
    pub(crate) warning: Option<Rc<str>>,
}

/// A remark about the way to a beat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Note {
    /// The text of the right answer. The explanation in a teacher's exercise need not name it.
    Solution(String),
    /// The run of an answer is undone.
    Rewound,
}

/// The decisions of a student.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// Starts with the first lesson.
    Start,
    /// Goes on. A lesson of the course ends with its attack.
    Next,
    /// Goes to the next lesson, without the attack.
    NextLesson,
    Back,
    /// Gives the answer with this index, or marks the server with this index.
    Answer(usize),
    /// Moves the slider to the answer with this index, or back to its start.
    Slide(Option<usize>),
    /// Gives the right answer, or marks the next server.
    Reveal,
    /// Plays the beat once more. Takes back all marks.
    Again,
    /// Opens the card of the next message in flight.
    NextMessage,
    CloseCard,
    /// Continues in the lab, at this moment.
    Lab,
    /// Opens the task of the lesson in the lab.
    Task,
    /// Returns from the lab.
    Return,
}

impl Taught {
    /// Starts a lesson. A lesson with its `own` text gets the answers that this tab has kept.
    pub(in crate::state) fn new(lesson: Lesson, path: Path, own: Option<Rc<str>>) -> Self {
        Self {
            lesson: Rc::new(lesson),
            place: None,
            short_title: None,
            next_title: None,
            given: own.as_deref().and_then(kept_answers).unwrap_or_default(),
            own,
            path: Rc::new(path),
            beat: 0,
            answer: None,
            verdict: None,
            note: None,
            marks: Vec::new(),
            card: Selection::Nothing,
            warning: None,
        }
    }

    /// Returns the number of beats, without those of the answers.
    pub(crate) fn len(&self) -> usize {
        self.path.beats.len()
    }

    /// Returns the current path, and the current beat of it.
    fn here(&self) -> Option<(&Path, &Beat)> {
        let beat = self.path.beats.get(self.beat)?;
        let Some((answer, at)) = self.answer else { return Some((&self.path, beat)) };
        let path = &beat.question.as_ref()?.choices.get(answer)?.path;
        Some((path, path.beats.get(at)?))
    }

    pub(crate) fn shown(&self) -> Option<&Beat> {
        self.here().map(|(_, beat)| beat)
    }

    /// Returns the question that waits for an answer or for more marks.
    pub(crate) fn question(&self) -> Option<&Question> {
        let question = self.shown()?.question.as_ref()?;
        let waits = match question.mark {
            Some(size) => self.marks.len() < 2 * size as usize,
            None => !question.choices.is_empty() && !question.is_slider(),
        };
        waits.then_some(question)
    }

    /// Whether the student has to choose an answer.
    pub(crate) fn has_choice(&self) -> bool {
        self.question().is_some_and(|question| question.choices.len() > 1)
    }

    /// Whether a question waits whose answer counts: in the exam, or in a teacher's exercise.
    pub(crate) fn is_test(&self) -> bool {
        self.has_choice() && (self.number() >= EXAM || self.own.is_some())
    }

    /// Returns the turn for a presenter's clicker. It also gives the right answers, marks servers and moves sliders.
    pub(crate) fn presented(&self) -> Turn {
        if let Some((slider, position)) = self.slider() {
            let next = position.map_or(0, |position| position + 1);
            return if next < slider.choices.len() { Turn::Slide(Some(next)) } else { Turn::Next };
        }

        match self.question() {
            None => Turn::Next,
            Some(question) if question.mark.is_some() || question.choices.iter().any(|it| it.right) => Turn::Reveal,
            Some(_) => Turn::Answer(0),
        }
    }

    /// Returns the slider of this beat, and the index of its answer.
    pub(crate) fn slider(&self) -> Option<(&Question, Option<usize>)> {
        let question = self.path.beats.get(self.beat)?.question.as_ref().filter(|question| question.is_slider())?;
        Some((question, self.answer.map(|(answer, _)| answer)))
    }

    /// Returns the two groups of marked servers, and the size of a complete group. `None` without a question for them.
    pub(crate) fn groups(&self) -> Option<([&[NodeId]; 2], usize)> {
        let size = self.shown()?.question.as_ref()?.mark? as usize;
        let (one, two) = self.marks.split_at(size.min(self.marks.len()));
        Some(([one, two], size))
    }

    /// Whether the current beat has a run to watch.
    pub(crate) fn moves(&self) -> bool {
        self.shown().is_some_and(|beat| beat.from < beat.until)
    }

    /// Whether any log gets an entry. Lessons about elections need no logs.
    pub(crate) fn has_logs(&self) -> bool {
        let Run { setup, commands } = &self.path.run;
        let writes =
            |timed: &Timed| matches!(timed.command, Command::Request { .. } | Command::ChangeMembership { .. });
        setup.raft.no_op_on_election || !setup.initial.is_empty() || commands.iter().any(writes)
    }

    /// Whether this is the first beat.
    pub(crate) const fn begins(&self) -> bool {
        self.beat == 0 && self.answer.is_none()
    }

    /// Whether this is the last beat, without a question.
    pub(crate) fn ends(&self) -> bool {
        let at = self.answer.map_or(self.beat, |(_, at)| at);
        let is_last = self.here().is_some_and(|(path, _)| at + 1 == path.beats.len());
        self.beat + 1 == self.len() && is_last && self.question().is_none()
    }

    /// Returns the lesson at the start of a beat.
    pub(in crate::state) fn at(&self, beat: usize) -> Self {
        let beat = beat.min(self.len().saturating_sub(1));
        Self { beat, answer: None, verdict: None, note: None, marks: Vec::new(), ..self.clone() }
    }

    /// Returns the next beat. `None` at the end, or if a question needs an answer first.
    fn next(&self) -> Option<Self> {
        if self.ends() || self.question().is_some() {
            return None;
        }
        let (path, beat) = self.here()?;
        Some(match self.answer {
            Some((answer, at)) if at + 1 < path.beats.len() => {
                Self { answer: Some((answer, at + 1)), verdict: None, note: None, ..self.clone() }
            }
            Some(_) if self.path.beats.get(self.beat + 1).is_some_and(|next| next.from < beat.until) => {
                Self { note: Some(Note::Rewound), ..self.at(self.beat + 1) }
            }
            Some(_) | None => self.at(self.beat + 1),
        })
    }

    /// Returns the previous beat. From an answer, this is its question.
    fn back(&self) -> Self {
        match self.answer {
            Some((answer, at)) if at > 0 => {
                Self { answer: Some((answer, at - 1)), verdict: None, note: None, ..self.clone() }
            }
            Some(_) => self.at(self.beat),
            None => self.at(self.beat.saturating_sub(1)),
        }
    }

    /// Returns the first beat after an answer. An answer without beats leads to the next beat of the lesson.
    fn answered(&self, answer: usize) -> Option<Self> {
        let choice = self.question()?.choices.get(answer)?;
        let next = if choice.path.beats.is_empty() {
            self.at(self.beat + 1)
        } else {
            Self { answer: Some((answer, 0)), ..self.clone() }
        };
        // With only one answer, there is no choice.
        let verdict = (self.question()?.choices.len() > 1).then_some(choice.right);
        let (question, mut given) = (self.question()?.text.clone(), self.given.clone());
        if verdict.is_some() && given.iter().all(|given| given.question != question) {
            given.push(Given { question, answer: choice.text.clone(), is_right: choice.right });
        }
        let right = if choice.right { Some(choice) } else { self.question()?.choices.iter().find(|it| it.right) };
        let note = right.filter(|_| self.own.is_some() && verdict.is_some()).map(|it| Note::Solution(it.text.clone()));
        Some(Self { verdict, note, given, ..next })
    }

    /// Turns the right answer that was just given into a revealed one. It gets no praise, and counts as wrong.
    fn revealed_after(mut self, asked: &Self) -> Self {
        for given in self.given.iter_mut().skip(asked.given.len()) {
            (given.answer, given.is_right) = (String::new(), false);
        }

        let right = asked.question().and_then(|question| question.choices.iter().find(|choice| choice.right));
        let note = right.filter(|_| self.verdict.is_some()).map(|choice| Note::Solution(choice.text.clone()));
        Self { verdict: None, note, ..self }
    }

    /// Marks a server for the current group, or takes its mark back.
    fn marked(&self, server: NodeId) -> Option<Self> {
        let size = self.question()?.mark? as usize;
        let mut marks = self.marks.clone();
        let begins = if marks.len() < size { 0 } else { size };
        match marks.iter().skip(begins).position(|marked| *marked == server) {
            Some(at) => _ = marks.remove(begins + at),
            None => marks.push(server),
        }
        Some(Self { marks, ..self.clone() })
    }

    fn choice(&self, is: impl Fn(&Choice) -> bool) -> Option<usize> {
        self.question()?.choices.iter().position(is)
    }

    /// Returns the file name of a lesson of the course or the exam. `None` for all other files.
    pub(crate) fn course(&self) -> Option<&str> {
        self.place.as_ref().filter(|(shelf, _)| *shelf == Shelf::Lessons).map(|(_, name)| &**name)
    }

    /// Records that the student has reached this beat, if it belongs to the course.
    pub(in crate::state) fn note_in(&self, progress: &mut Rc<Progress>) {
        if let Some(name) = self.course() {
            Rc::make_mut(progress).reached(name, self.beat, self.ends());
        }
    }

    /// Returns the number of the lesson, from 1. 0 outside of the course.
    pub(crate) fn number(&self) -> u32 {
        self.course().and_then(|name| name.split('-').next()?.parse().ok()).unwrap_or(0)
    }

    /// Records the student's first answers: in the progress for the course, and in the tab for an own lesson.
    pub(in crate::state) fn record_answers(&self, progress: &mut Rc<Progress>) {
        if let (Some(name), Some(first)) = (self.course(), self.given.first()) {
            Rc::make_mut(progress).answered(name, first.is_right, &first.answer);
        }
        if let Some(own) = &self.own {
            keep_answers(own, &self.given);
        }
    }

    /// Returns the run of the current beat, with the time at which the beat begins.
    pub(in crate::state) fn start_of_beat(&self) -> Option<Shared> {
        let (path, beat) = self.here()?;
        Some(Shared { at: Some(beat.from), ..path.run.clone().into() })
    }
}

impl Place {
    /// Whether the page shows the logs.
    pub(crate) fn has_logs(&self) -> bool {
        match self.learning().map(Rc::as_ref) {
            None => true,
            Some(Learning::Loading | Learning::Attack(_)) => false,
            Some(Learning::Lesson(taught)) => taught.has_logs(),
        }
    }

    /// Returns the end of the current beat. Playback stops there by itself.
    pub(crate) fn next_stop(&self) -> Option<Instant> {
        match self.learning().map(Rc::as_ref)? {
            Learning::Lesson(taught) => taught.shown().map(|beat| beat.until),
            Learning::Attack(attack) => attack.ends(),
            Learning::Loading => None,
        }
    }

    /// Whether the lesson is about the clients' data: they count, or they read.
    pub(crate) fn has_data(&self) -> bool {
        let Some(taught) = self.lesson() else { return false };
        let of_data = |timed: &Timed| {
            matches!(&timed.command, Command::Request { op: Op::Increment { .. } | Op::Read { .. }, .. })
        };
        taught.path.run.commands.iter().any(of_data)
    }

    /// Returns style rules for the marked servers.
    pub(crate) fn marked(&self) -> String {
        let groups = self.lesson().and_then(Taught::groups);
        let Some(([one, two], _)) = groups else { return String::new() };
        let rule = |server: &NodeId| {
            let group = match (one.contains(server), two.contains(server)) {
                (true, true) => "both",
                (true, false) => "one",
                (false, _) => "two",
            };
            format!(
                "#server-{server}{{--lit:var(--{group});--disc:var(--in-{group});--tint:var(--in-{group})}}",
                server = server.0
            )
        };
        one.iter().chain(two).map(rule).collect()
    }

    /// Returns the elements that the current beat is about.
    pub(crate) fn focused(&self) -> Vec<String> {
        let Some(taught) = self.lesson() else { return Vec::new() };
        let ids = |focus: &Focus| match focus.entry {
            None => Pointed::Server(focus.server).ids(),
            Some(index) => Pointed::Entry(Entry { server: focus.server, index }).ids(),
        };
        taught.shown().map_or_else(Vec::new, |beat| beat.focus.iter().flat_map(ids).collect())
    }
}

#[cfg(test)]
mod tests {
    use yew::Reducible;

    use super::*;
    use crate::facts::path::LESSON_MINUTES;
    use crate::state::address::Address;
    use crate::state::{OpenAction, Opened, PanelAction, PlaceAction, PlaybackAction, RunAction, State};

    const CRASH: &str = include_str!("../../../../../static/lessons/04-the-leader-crashes.json");
    const MAJORITIES: &str = include_str!("../../../../../static/lessons/01-one-server-is-not-enough.json");

    fn opened(beat: usize) -> Rc<State> {
        open(CRASH, beat)
    }

    fn open(text: &str, beat: usize) -> Rc<State> {
        let lesson = Lesson::read(text).expect("a valid lesson");
        let place = Some((Shelf::Lessons, "04-the-leader-crashes".to_owned()));
        let state = Rc::new(State::new(Address::default().setup(), true));
        state.reduce(
            OpenAction::OpenLesson(Box::new(Opened {
                lesson,
                place,
                at: None,
                beat,
                title: None,
                next: None,
                own: None,
            }))
            .into(),
        )
    }

    fn taught(state: &State) -> &Taught {
        let Some(taught) = state.place.lesson() else { panic!("a lesson") };
        taught
    }

    fn after(state: Rc<State>, turns: impl IntoIterator<Item = Turn>) -> Rc<State> {
        turns.into_iter().fold(state, |state, turn| state.reduce(PlaceAction::Learn(turn).into()))
    }

    #[test]
    fn a_beat_plays_once_and_stops() {
        let mut state = opened(0);
        let until = taught(&state).shown().expect("a beat").until;
        assert!(state.playback.playing && state.playback.now < until);
        for _ in 0..2_000 {
            state = state.reduce(PlaybackAction::Frame(16_000).into());
        }
        assert_eq!((state.playback.playing, state.playback.now), (false, until));
    }

    #[test]
    fn a_beat_moves_at_once_and_next_skips_no_motion() {
        let frames = |state: Rc<State>, count| {
            (0..count).fold(state, |state, _| state.reduce(PlaybackAction::Frame(20_000).into()))
        };
        let start = opened(0);
        let begun = frames(Rc::clone(&start), 1);
        assert!(begun.playback.now > start.playback.now);
        let next = after(Rc::clone(&begun), [Turn::Next]);
        let Beat { from, until, .. } = *taught(&next).shown().expect("a beat");
        assert_eq!((taught(&next).beat, next.playback.now), (1, begun.playback.now));
        let hurried = frames(next, 15);
        assert!(begun.playback.now < hurried.playback.now && hurried.playback.now < from);
        let own = frames(hurried, 20);
        assert!(from < own.playback.now && own.playback.now < until);
        let again = after(frames(own, 400), [Turn::Again]);
        assert_eq!((again.playback.now, again.playback.playing), (from, true));
    }

    #[test]
    fn an_erased_entry_does_not_hide_its_successor_in_a_later_beat() {
        let splits = include_str!("../../../../../static/lessons/05-the-network-splits.json");
        let shows_erased = |beat| {
            let frames = std::iter::successors(Some(open(splits, beat)), |state| {
                Some(Rc::clone(state).reduce(PlaybackAction::Frame(200_000).into()))
            });
            frames.skip(1).take(30).any(|state| !state.overwritten().is_empty())
        };
        assert_eq!([4, 6].map(shows_erased), [true, false]);
    }

    #[test]
    fn two_majorities_share_a_server() {
        let names = |ids: &[u64]| ids.iter().map(|id| NodeId(*id)).collect::<Vec<_>>();
        let marks = |state: &State| taught(state).groups().map(|(groups, _)| groups.map(<[NodeId]>::to_vec));
        let mut state = open(MAJORITIES, 6);
        assert_eq!(marks(&state), Some([vec![], vec![]]));
        // The second click on S5 takes its mark back.
        for server in [1, 5, 5, 2, 3] {
            state = state.reduce(PanelAction::Select(Selection::Server(NodeId(server))).into());
        }
        state = after(state, [Turn::Answer(3), Turn::Answer(4)]);
        assert_eq!(marks(&state), Some([names(&[1, 2, 3]), names(&[4, 5])]));
        assert_eq!(taught(&after(Rc::clone(&state), [Turn::Next])).beat, 6, "a mark is missing");
        state = after(state, [Turn::Reveal]);
        assert_eq!(marks(&state), Some([names(&[1, 2, 3]), names(&[4, 5, 1])]));
        assert!(state.place.marked().contains("#server-1{--lit:var(--both)"), "{}", state.place.marked());
        assert_eq!(marks(&after(Rc::clone(&state), [Turn::Again])), Some([vec![], vec![]]));
        assert_eq!(taught(&after(state, [Turn::Next])).beat, 7);
    }

    #[test]
    fn a_question_waits_for_an_answer_and_returns_to_its_moment() {
        let state = opened(2);
        let (hash, now) = (state.run.view.hash, state.playback.now);
        assert_eq!(taught(&after(Rc::clone(&state), [Turn::Next])).beat, 2, "it needs an answer");
        // The wrong answer breaks rules, and the lesson continues without the damage.
        let wrong = Rc::clone(&state).reduce(PanelAction::Select(Selection::Server(NodeId(4))).into());
        assert_eq!(taught(&wrong).verdict, Some(false));
        let wrong = after(wrong, [Turn::Next, Turn::Again]);
        let end = taught(&wrong).shown().expect("a beat").until;
        let broken = Rc::clone(&wrong).reduce(PlaybackAction::Frame(u64::MAX / 1_000_000_000).into());
        assert!(broken.playback.now == end && !broken.run.view.violations.is_empty());
        let next = after(broken, [Turn::Next]);
        assert_eq!((taught(&next).beat, next.playback.now, next.run.view.hash), (3, now, hash));
        assert_eq!(taught(&next).note, Some(Note::Rewound));
        assert_eq!(taught(&after(Rc::clone(&next), [Turn::Back])).note, None);
        assert_eq!(taught(&after(next, [Turn::Back])).beat, 2);
    }

    #[test]
    fn the_lab_continues_without_the_rest_of_the_lesson() {
        let state = opened(1);
        let lab = after(Rc::clone(&state), [Turn::Lab]);
        let logs = |state: &State| state.run.view.servers.iter().map(|server| server.log.clone()).collect::<Vec<_>>();
        assert!(!lab.place.is_learn() && lab.playback.now.since(state.playback.now) < Duration::from_micros(10));
        assert_eq!(logs(&lab), logs(&state));
        let later = lab.reduce(PlaybackAction::Seek(Instant::from_millis(5_000)).into());
        assert!(later.run.view.servers.iter().all(|server| server.role.is_some()), "S1 crashes only in the lesson");
    }

    #[test]
    fn a_link_leads_to_a_beat_and_other_actions_wait() {
        let state = opened(3);
        assert_eq!(state.link(None).as_deref(), Ok("#lesson=04-the-leader-crashes&beat=4"));
        let same = Rc::clone(&state).reduce(RunAction::Do(Command::HealAll).into());
        assert_eq!(same.run.view.hash, state.run.view.hash);
    }

    /// Returns the file names and the texts of all lessons and exercises.
    fn files() -> Vec<(String, String)> {
        let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/lessons")).expect("a folder");
        let files = folder.map(|file| file.expect("a file").path()).filter(|file| !file.ends_with("README.md"));
        let name = |file: &std::path::Path| file.file_stem().expect("a name").to_string_lossy().into_owned();
        files.map(|file| (name(&file), std::fs::read_to_string(&file).expect("a text"))).collect()
    }

    /// Returns the time to read a beat at 180 words per minute, to watch it, and to follow its longest answer.
    fn takes(beat: &Beat) -> Duration {
        let texts = [&beat.says].into_iter().chain(beat.question.iter().map(|question| &question.text));
        let reads = Duration::from_secs(60) * texts.flat_map(|text| text.split_whitespace()).count() as u32 / 180;
        let plays = if beat.from < beat.until { playing_time(beat.until.since(beat.from)) } else { Duration::ZERO };

        let answers = beat.question.iter().flat_map(|question| &question.choices);
        reads + plays + answers.map(|answer| answer.path.beats.iter().map(takes).sum()).max().unwrap_or_default()
    }

    #[test]
    fn the_map_has_the_minutes_of_each_lesson_and_none_takes_more_than_four() {
        let mut files = files();
        files.sort();
        let minutes = files.iter().map(|(_, text)| {
            let path = Lesson::read(text).expect("a lesson").path.expect("it has beats");
            path.beats.iter().map(takes).sum::<Duration>().as_secs().div_ceil(60) as u32
        });

        let minutes: Vec<u32> = minutes.collect();
        assert!(minutes.iter().all(|minutes| *minutes <= 4), "{minutes:?}");
        assert_eq!(minutes[..LESSON_MINUTES.len()], LESSON_MINUTES);
    }

    fn open_at(text: &str, place: Option<(Shelf, String)>) -> Rc<State> {
        let (lesson, own) = (Lesson::read(text).expect("a valid lesson"), place.is_none().then(|| text.into()));
        let opened = Opened { lesson, place, at: None, beat: 0, title: None, next: None, own };
        crate::fixture::start().reduce(OpenAction::OpenLesson(Box::new(opened)).into())
    }

    #[test]
    fn a_question_that_counts_hides_its_answer_and_a_revealed_one_is_wrong() {
        let (name, text) = files().into_iter().find(|(name, _)| name.starts_with("13-")).expect("an exercise");
        for place in [Some((Shelf::Lessons, name)), None] {
            let asked = open_at(&text, place);
            assert!(asked.place.is_examining());

            let revealed = after(asked, [Turn::Reveal]);
            assert!(matches!(&revealed.place.given()[..], [Given { is_right: false, .. }]));
            assert_eq!(taught(&revealed).verdict, None);
        }
    }

    /// Plays the rest of a beat.
    fn played(state: Rc<State>) -> Rc<State> {
        crate::fixture::after(state, vec![PlaybackAction::Frame(9_000_000).into(); 2])
    }

    #[test]
    fn a_clicker_reaches_every_end_and_opens_every_card_that_a_lesson_asks_for() {
        let mut cards = 0;
        for (name, text) in files() {
            let mut state = played(open_at(&text, Some((Shelf::Lessons, name.clone()))));
            for _ in 0..60 {
                if taught(&state).ends() {
                    break;
                }
                let asks = taught(&state).question().is_some_and(|it| it.text.contains("message to"));
                let (marked, turn) = (state.selection(), taught(&state).presented());
                state = played(after(state, [turn]));

                assert!(!asks || matches!(marked, Selection::Packet(_)) && taught(&state).card == marked, "{name}");
                cards += usize::from(asks);
            }
            assert!(taught(&state).ends(), "{name}");
        }
        assert_eq!(cards, 5);
    }

    #[test]
    fn a_click_that_is_no_answer_opens_a_card_except_in_a_test() {
        let click = |state: Rc<State>| state.reduce(PanelAction::Select(Selection::Server(NodeId(1))).into());
        let card = click(opened(2));
        assert_eq!((taught(&card).beat, taught(&card).card), (2, Selection::Server(NodeId(1))));
        assert_eq!(taught(&click(Rc::clone(&card))).card, Selection::Nothing);
        assert_eq!(taught(&after(card, [Turn::Back])).card, Selection::Nothing);

        let (name, text) = files().into_iter().find(|(name, _)| name.starts_with("14-")).expect("an exercise");
        let text = text.replace("With each entry,", "With nextIndex,").replace("It guesses", "Its nextIndex says");
        for place in [Some((Shelf::Lessons, name)), None] {
            let test = click(open_at(&text, place));
            assert!(taught(&test).card == Selection::Nothing && taught(&test).variables().is_empty());
            assert_eq!(taught(&after(test, [Turn::Reveal])).variables(), [Variable::NextIndex]);
        }
    }

    #[test]
    fn a_file_with_impossible_logs_opens_with_a_warning() {
        let file = |third: &str, steps: &str| {
            let start = format!(r#"[{{"servers":["S1","S2"],"log":[1,2,2]}},{{"servers":["S3"],"log":{third}}}]"#);
            format!(r#"{{"version":1,"title":"Logs","world":{{"servers":3,"start":{start}}},"steps":[{steps}]}}"#)
        };

        let told = open_at(&file("[1,1,1,2]", r#"{"say":"Look."}"#), None);
        assert!(taught(&told).warning.as_ref().is_some_and(|words| words.starts_with("These logs can't arise. ")));
        assert!(open_at(&file("[1,1,1,2]", ""), None).place.note().starts_with("These logs can't arise. "));
        assert_eq!(open_at(&file("[1,1,1]", ""), None).place.note(), "");
    }
}
