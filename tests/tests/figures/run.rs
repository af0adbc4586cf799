//! Plays a whiteboard, a scenario or a mistake, and keeps the cluster after each step.

use std::time::Duration;

use raftarium_sim::core::{Instant, LogIndex, Role};
use raftarium_sim::gallery::{Beat, Lesson};
use raftarium_sim::notation::Moment;
use raftarium_sim::questions::{Showing, Source};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::whiteboard::{self, Answer, Board, EXAMPLES, Whiteboard};
use raftarium_sim::{Timeline, TraceEvent, View};
use raftarium_tests::read_static;

use super::captions;
use super::rows::{end_of, picture, show_storage};
use super::state::{State, arrows, position, states_at};

/// Longer logs show only their ends, so that a picture fits a phone.
const COLUMNS_MAX: u64 = 12;
const COLUMNS_OF_END: u64 = 4;
/// After this time, the actions of a beat are done, and their messages are still under way.
const ACTIONS: Duration = Duration::from_millis(1);
/// A scenario with this many texts needs no pictures of the actions between them.
const TEXTS_MIN: usize = 2;
/// The texts of a scenario are long, so a caption holds only this many.
const TEXTS_PER_CAPTION: usize = 2;

/// A run, from its start to its last drawn step.
pub(super) struct Run {
    pub(super) moments: Vec<Moment>,
    /// What the simulator knows at each of these moments.
    pub(super) states: Vec<State>,
    /// The step at which the page opens the run.
    pub(super) opening: usize,
    /// The board with its answers at that step, if the run has one.
    pub(super) board: Option<(Board, Answer)>,
}

impl Run {
    /// With `has_sequel`, a file goes on for one beat after its opening.
    pub(super) fn of(showing: &Showing, has_sequel: bool) -> Self {
        match &showing.source {
            Source::Scenario(name) => Self::of_file(&format!("scenarios/{name}.json"), showing.step, has_sequel),
            Source::Mistake(name) => Self::of_file(&format!("mistakes/{name}.json"), showing.step, has_sequel),
            Source::Example(_) | Source::Board(_) => Self::of_board(board_of(showing).expect("a board"), showing.step),
        }
    }

    /// A board is written for its answer, so the steps after its opening belong to the figure.
    fn of_board(board: Board, opening: Option<usize>) -> Self {
        let whiteboard = Whiteboard::new(board.clone());
        let mut moments = whiteboard.moments();
        let opening = opening.unwrap_or(usize::MAX).min(moments.len() - 1);

        // Logs that break a rule can be drawn, but not played.
        let mut states = Vec::new();
        if let Ok(scenario) = whiteboard.to_scenario() {
            let played = scenario.play().expect("a board plays as a scenario");
            let ends = scenario.steps.iter().zip(&played.reached).filter(|(step, _)| step.say.is_some());
            states = states_at(played.timeline.clone(), ends.map(|(_, reached)| reached.at));
        }

        for (moment, state) in moments.iter_mut().zip(&mut states) {
            state.names = moment.picture.rows.iter().map(|row| row.name.clone()).collect();
            for (row, server) in moment.picture.rows.iter_mut().zip(&state.view.servers) {
                show_storage(row, server);
            }
        }
        if let Some(caption) = states.first().and_then(captions::of_start) {
            moments[0].caption = vec![caption];
        }
        for ((moment, state), line) in moments.iter_mut().zip(&states).skip(1).zip(&board.lines) {
            moment.caption = captions::of_line(line, state);
        }

        let answer = Whiteboard::at(board.clone(), opening).answer();
        Self { moments, states, opening, board: Some((board, answer)) }
    }

    /// A file can go on with other subjects, so the figure ends at the opening or its sequel.
    fn of_file(file: &str, beats: Option<usize>, has_sequel: bool) -> Self {
        let text = read_static(file);
        let path = Lesson::read(&text).expect(file).path.expect("a scenario has beats");
        let scenario = Scenario::from_json(&text).expect(file);
        let timeline = Timeline::replay(path.run.clone()).expect(file);
        let (told, later) = path.beats.split_at(beats.expect("the number of a beat"));

        let mut stops = stops(told, &scenario);
        add_unseen_leader(&mut stops, &timeline);
        let opening = stops.len() - 1;
        if has_sequel {
            stops.push(Stop { at: later[0].until, caption: vec![later[0].says.clone()] });
        }
        let states = states_at(timeline, stops.iter().map(|stop| stop.at));

        let longest = states.iter().map(|state| last_index(&state.view)).max().unwrap_or(0);
        let mut moments = Vec::new();
        for (Stop { caption, .. }, state) in stops.into_iter().zip(&states) {
            let last = last_index(&state.view).max(COLUMNS_OF_END);
            let columns = if longest <= COLUMNS_MAX { 1..=longest } else { last - COLUMNS_OF_END + 1..=last };
            let picture = picture(&state.view, &Vec::from_iter(columns.map(LogIndex)));
            moments.push(Moment { picture, arrows: arrows(state), caption, ..Moment::default() });
        }

        moments[1..=opening].iter_mut().rev().step_by(TEXTS_PER_CAPTION).for_each(|moment| moment.is_key = true);

        // Unequal logs at the start belong to the story, unless the next picture still has them.
        let logs = |state: &State| Vec::from_iter(state.view.servers.iter().map(end_of));
        let are_unequal = logs(&states[0]).windows(2).any(|pair| pair[0] != pair[1] && pair[1] > 0);
        moments[0].is_key = are_unequal && states.get(1).is_none_or(|next| logs(next) != logs(&states[0]));
        Self { opening, moments, states, board: None }
    }
}

/// A moment of a scenario that can get a picture.
struct Stop {
    at: Instant,
    caption: Vec<String>,
}

/// Returns the start, and the moments at which the texts of the beats are true. The first beat is an introduction.
fn stops(beats: &[Beat], scenario: &Scenario) -> Vec<Stop> {
    let is_written = |beat: &Beat| scenario.steps.iter().any(|step| step.say.as_ref() == Some(&beat.says));
    let has_enough_texts = beats.iter().filter(|beat| is_written(beat)).count() >= TEXTS_MIN;

    let mut stops = vec![Stop { at: Instant::ZERO, caption: vec!["The start".into()] }];
    let mut action = None;
    for (position, beat) in beats.iter().enumerate().skip(1) {
        let is_last = position + 1 == beats.len();
        if is_written(beat) || is_last || !has_enough_texts {
            let at = if is_last { beat.until } else { beat.until.min(beat.since + ACTIONS) };
            // The action just before the opening is its cause.
            let cause = action.take().filter(|_| is_last);
            stops.push(Stop { at, caption: cause.into_iter().chain([beat.says.clone()]).collect() });
        } else {
            action = Some(beat.says.clone());
        }
    }
    stops
}

/// Adds the moment before the first crash, if it hits a leader that no earlier stop shows.
fn add_unseen_leader(stops: &mut Vec<Stop>, timeline: &Timeline) -> Option<()> {
    let states = states_at(timeline.clone(), stops.iter().map(|stop| stop.at));
    let (crash, server) = states.last()?.records.iter().find_map(|record| match record.what {
        TraceEvent::Crashed { server, .. } => Some((record.at, server)),
        _ => None,
    })?;

    let at = Instant::from_micros(crash.as_micros().checked_sub(1)?);
    let before = states_at(timeline.clone(), [at].into_iter()).pop()?;
    let leads =
        |state: &State| state.view.servers.get(position(server)).is_some_and(|own| own.role == Some(Role::Leader));

    let next = stops.partition_point(|stop| stop.at < at);
    if leads(&before) && !states[..next].iter().any(leads) {
        stops.insert(next, Stop { at, caption: vec![format!("{server} leads.")] });
    }
    Some(())
}

fn last_index(view: &View) -> u64 {
    view.servers.iter().map(end_of).max().unwrap_or(0)
}

pub(super) fn board_of(showing: &Showing) -> Option<Board> {
    let text = match &showing.source {
        Source::Example(name) => EXAMPLES.iter().find(|example| example.name == name).expect(name).text.to_owned(),
        Source::Board(lines) => lines.join("\n"),
        Source::Scenario(_) | Source::Mistake(_) => return None,
    };
    Some(whiteboard::read(&text).expect(&text))
}
