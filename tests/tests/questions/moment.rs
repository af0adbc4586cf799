//! Plays the run of an entry up to the moment at which the page opens it.

use std::fmt;

use raftarium_sim::core::{Instant, Mistakes};
use raftarium_sim::gallery::Lesson;
use raftarium_sim::questions::{Showing, Source};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::whiteboard::{self, Answer, Board, EXAMPLES, Whiteboard};
use raftarium_sim::{Missing, Timeline};
use raftarium_tests::read_static;

/// A run that is stopped after one of its steps or beats.
pub(super) struct StoppedRun {
    pub(super) timeline: Timeline,
    /// The time at which the displayed step began.
    pub(super) step_began: Instant,
    /// The part of the recovery that has failed by now.
    pub(super) missing: Option<Missing>,
    /// The answers of the whiteboard, if the run has one.
    pub(super) answer: Option<Answer>,
}

/// The opening moment of a run, and the moments from which its facts must tell it apart.
pub(super) struct Opening {
    pub(super) shown: StoppedRun,
    /// The start of the run, unless the run opens there.
    pub(super) start: Option<StoppedRun>,
    /// The same steps by Raft's own rules, if a board has changed them.
    pub(super) unchanged: Option<StoppedRun>,
}

impl Opening {
    pub(super) fn of(showing: &Showing) -> Result<Self, String> {
        match &showing.source {
            Source::Scenario(name) => Self::of_file(&format!("scenarios/{name}.json"), showing.step),
            Source::Mistake(name) => Self::of_file(&format!("mistakes/{name}.json"), showing.step),
            Source::Example(name) => {
                let example = EXAMPLES.iter().find(|example| example.name == name).ok_or("no such example")?;
                Self::of_board(example.text, showing.step)
            }
            Source::Board(lines) => Self::of_board(&lines.join("\n"), showing.step),
        }
    }

    fn of_file(file: &str, step: Option<usize>) -> Result<Self, String> {
        let text = read_static(file);
        let lesson = Lesson::read(&text).map_err(|error| error.to_string())?;
        let outcome = lesson.outcome.expect("a scenario has an outcome");
        if !outcome.expected {
            return Err(outcome.words);
        }

        let path = lesson.path.expect("a scenario has beats");
        let beat = step.and_then(|step| path.beats.get(step.checked_sub(1)?));
        let beat = beat.ok_or_else(|| format!("{file} has the beats 1 to {}", path.beats.len()))?;

        let start = Timeline::replay(path.run).map_err(|error| error.to_string())?;
        let mut timeline = start.clone();
        timeline.seek(beat.until);

        // The outcome is the expected one, so the recovery has failed just as the file says.
        let scenario = Scenario::from_json(&text).expect("it was read as a lesson");
        let missing = if beat.until >= outcome.at { scenario.missing } else { None };
        Ok(Self {
            shown: StoppedRun { timeline, step_began: beat.from, missing, answer: None },
            start: Some(StoppedRun { timeline: start, step_began: Instant::ZERO, missing: None, answer: None }),
            unchanged: None,
        })
    }

    fn of_board(text: &str, step: Option<usize>) -> Result<Self, String> {
        let board = whiteboard::read(text).map_err(|error| error.to_string())?;
        if let Some(unread) = board.unread.first() {
            return Err(format!("“{}” was not understood", unread.text));
        }
        let step = step.unwrap_or(board.lines.len());
        if step > board.lines.len() {
            return Err(format!("the board has only {} steps", board.lines.len()));
        }

        let mut opening = Self { shown: StoppedRun::of_board(board.clone(), step)?, start: None, unchanged: None };
        if step > 0 {
            opening.start = Some(StoppedRun::of_board(board.clone(), 0)?);
        }
        if !board.changes.is_empty() {
            let mut unchanged = board;
            unchanged.changes = Mistakes::NONE;
            opening.unchanged = Some(StoppedRun::of_board(unchanged, step)?);
        }
        Ok(opening)
    }
}

impl StoppedRun {
    /// Replays a board as a scenario, so that the conditions of scenarios apply to it.
    fn of_board(board: Board, step: usize) -> Result<Self, String> {
        let whiteboard = Whiteboard::at(board, step);
        let scenario = whiteboard.to_scenario()?;
        let played = scenario.play().map_err(|failure| failure.to_string())?;

        // Each line ends with a text, so the displayed line began at the last text but one.
        let mut texts = scenario.steps.iter().zip(&played.reached).filter(|(step, _)| step.say.is_some());
        let step_began = texts.nth_back(1).map_or(played.timeline.now(), |(_, reached)| reached.at);
        Ok(Self { timeline: played.timeline, step_began, missing: None, answer: Some(whiteboard.answer()) })
    }
}

/// Describes the servers, for the author of a false fact.
impl fmt::Display for StoppedRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for server in self.timeline.view().servers {
            let log: Vec<u64> = server.log.iter().map(|entry| entry.id.term.0).collect();
            writeln!(f, "  {}: {:?}, term {}, commit {}, {log:?}", server.id, server.role, server.term, server.commit)?;
        }
        Ok(())
    }
}
