//! Plays a whiteboard, a scenario or a mistake, and keeps the cluster after each step.

use std::fs;
use std::time::Duration;

use raftarium_sim::core::{EntryId, Instant, LogIndex, Role};
use raftarium_sim::gallery::{Beat, Lesson};
use raftarium_sim::notation::cluster::{end_of, last_index};
use raftarium_sim::notation::{Arrow, Caption, Commitment, Moment, Picture, Scene, Subject};
use raftarium_sim::outlook::{self, Fate};
use raftarium_sim::questions::{Showing, Source};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::whiteboard::{self, Answer, Board, EXAMPLES, Whiteboard};
use raftarium_sim::{PacketClass, Timeline, TraceEvent};
use serde::Deserialize;

use crate::facts::Fact;
use crate::in_repository;
use crate::labels::Labels;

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
pub(crate) struct Run {
    pub(crate) moments: Vec<Moment>,
    /// The cluster at each of these moments. Logs that break a rule can be drawn, but have no scenes.
    pub(crate) scenes: Vec<Scene>,
    /// The step that shows the answer.
    pub(crate) opening: usize,
    /// The answers of a board at that step.
    pub(crate) answer: Option<Answer>,
    /// The changed rules of a board, or an empty text.
    pub(crate) rules: String,
}

/// Whether the figure of a file goes on after its opening.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Sequel {
    None,
    NextBeat,
}

impl Sequel {
    /// A figure includes the next run of its entry if that run opens the same scenario one beat later.
    pub(crate) fn of(showing: &Showing, next: Option<&Showing>) -> Self {
        let is_next_beat =
            |next: &Showing| next.source == showing.source && next.step == showing.step.map(|step| step + 1);
        if matches!(showing.source, Source::Scenario(_)) && next.is_some_and(is_next_beat) {
            Self::NextBeat
        } else {
            Self::None
        }
    }
}

impl Run {
    pub(crate) fn of(showing: &Showing, sequel: Sequel, facts: &[Fact]) -> Self {
        let mut run = match &showing.source {
            Source::Scenario(name) => Self::of_file(&format!("scenarios/{name}.json"), showing.step, sequel, facts),
            Source::Mistake(name) => Self::of_file(&format!("mistakes/{name}.json"), showing.step, sequel, facts),
            Source::Example(_) | Source::Board(_) => {
                Self::of_board(board_of(showing).expect("a board"), showing.step, facts)
            }
        };

        for (moment, scene) in run.moments.iter_mut().zip(&run.scenes) {
            let named = facts.iter().filter(|fact| fact.kind == "under_way");
            moment.arrows.extend(named.filter_map(|fact| arrow_under_way(scene, fact)));
        }
        run
    }

    /// A board is written for its answer, so the steps after its opening belong to the figure.
    fn of_board(mut board: Board, opening: Option<usize>, facts: &[Fact]) -> Self {
        board.is_prose_checked = true;
        let whiteboard = Whiteboard::new(board.clone());
        let answer = Whiteboard::at(board, opening.unwrap_or(usize::MAX)).answer();
        let opening = answer.step;

        let scenes = Vec::from_iter(whiteboard.scenes());
        let labels = Labels::new(facts, scenes.get(opening));
        let mut moments = whiteboard.moments(&|subject| labels.of(subject));

        if facts.iter().any(|fact| fact.kind == "can_win") {
            let rows = moments[opening].picture.rows.iter_mut();
            for row in rows.filter(|row| row.owner.is_some_and(|owner| owner.role.is_some())) {
                row.add_label(if answer.can_win.contains(&row.name) { "can win" } else { "can’t win" });
            }
        }
        Self { moments, scenes, opening, answer: Some(answer), rules: whiteboard.changed_rules() }
    }

    /// A file can go on with other subjects, so the figure ends at the opening or its sequel.
    fn of_file(file: &str, beats: Option<usize>, sequel: Sequel, facts: &[Fact]) -> Self {
        let text = fs::read_to_string(in_repository("static").join(file)).expect(file);
        let path = Lesson::read(&text).expect(file).path.expect("a scenario has beats");
        let scenario = Scenario::from_json(&text).expect(file);
        let timeline = Timeline::replay(path.run.clone()).expect(file);
        let (told, later) = path.beats.split_at(beats.expect("the number of a beat"));

        let mut stops = stops(told, &scenario);
        add_unseen_leader(&mut stops, &timeline);
        let opening = stops.len() - 1;
        if sequel == Sequel::NextBeat {
            stops.push(Stop { at: later[0].until, caption: vec![later[0].says.clone()] });
        }
        let scenes = scenes_at(&timeline, stops.iter().map(|stop| stop.at));

        let labels = Labels::new(facts, scenes.get(opening));
        let longest = scenes.iter().map(|scene| last_index(&scene.view)).max().unwrap_or(0);
        let mut moments = Vec::new();
        for (stop, scene) in stops.into_iter().zip(&scenes) {
            let mut picture = scene.picture(&columns(scene, longest));
            for (row, server) in picture.rows.iter_mut().zip(&scene.view.servers) {
                labels.of(Subject { scene, server }).iter().for_each(|label| row.add_label(label));
            }
            mark_undecided(&mut picture, &timeline);

            let caption = stop.caption.into_iter().map(Caption::Text).collect();
            moments.push(Moment { picture, arrows: scene.arrows(), caption, ..Moment::default() });
        }
        moments[1..=opening].iter_mut().rev().step_by(TEXTS_PER_CAPTION).for_each(|moment| moment.is_key = true);

        // Unequal logs at the start belong to the story, unless the next picture still has them.
        let logs = |scene: &Scene| Vec::from_iter(scene.view.servers.iter().map(end_of));
        let are_unequal = logs(&scenes[0]).windows(2).any(|pair| pair[0] != pair[1] && pair[1] > LogIndex::ZERO);
        moments[0].is_key = are_unequal && scenes.get(1).is_none_or(|next| logs(next) != logs(&scenes[0]));
        Self { opening, moments, scenes, answer: None, rules: String::new() }
    }
}

fn scenes_at(timeline: &Timeline, times: impl Iterator<Item = Instant>) -> Vec<Scene> {
    Scene::all(timeline.clone(), times.collect(), Vec::new()).collect()
}

/// Returns the indexes in the picture of a scene. `longest` is the last index of the whole run.
fn columns(scene: &Scene, longest: u64) -> Vec<LogIndex> {
    let last = last_index(&scene.view).max(COLUMNS_OF_END);
    let columns = if longest <= COLUMNS_MAX { 1..=longest } else { last - COLUMNS_OF_END + 1..=last };
    columns.map(LogIndex).collect()
}

/// Takes "not committed" from the entries that are safe at the `start`, as in Figure 7. An earlier leader may have committed
/// them.
fn mark_undecided(picture: &mut Picture, start: &Timeline) {
    let given = start.view();
    for cell in picture.rows.iter_mut().flat_map(|row| &mut row.cells) {
        let Some(tile) = cell.tile.as_mut().filter(|tile| tile.commitment == Commitment::NotCommitted) else {
            continue;
        };
        let id = EntryId::new(cell.index, tile.term);

        let is_given = given.servers.iter().flat_map(|server| &server.log).any(|entry| entry.id == id);
        if is_given && outlook::entry(start, id).fate == Fate::Safe {
            tile.commitment = Commitment::Unstated;
        }
    }
}

/// Returns a message that a fact names by its sender, and that is still under way.
fn arrow_under_way(scene: &Scene, fact: &Fact) -> Option<Arrow> {
    let class = PacketClass::deserialize(&fact.fields["kind"]).ok()?;
    let mut messages = scene.view.packets.iter().filter_map(|packet| scene.message(packet.id));
    let named = messages.find(|message| {
        message.what.kind.class() == class && fact.names("from", message.from) && fact.allows("to", message.to)
    });
    named.map(Arrow::from)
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

    let mut stops = vec![Stop { at: Instant::ZERO, caption: vec!["The start.".into()] }];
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
    let scenes = scenes_at(timeline, stops.iter().map(|stop| stop.at));
    let (crash, server) = scenes.last()?.records().iter().find_map(|record| match record.what {
        TraceEvent::Crashed { server, .. } => Some((record.at, server)),
        _ => None,
    })?;

    let at = Instant::from_micros(crash.as_micros().checked_sub(1)?);
    let before = scenes_at(timeline, [at].into_iter()).pop()?;
    let leads = |scene: &Scene| scene.view.servers.iter().any(|own| own.id == server && own.role == Some(Role::Leader));

    let next = stops.partition_point(|stop| stop.at < at);
    if leads(&before) && !scenes[..next].iter().any(leads) {
        stops.insert(next, Stop { at, caption: vec![format!("{server} leads.")] });
    }
    Some(())
}

pub(crate) fn board_of(showing: &Showing) -> Option<Board> {
    let text = match &showing.source {
        Source::Example(name) => EXAMPLES.iter().find(|example| example.name == name).expect(name).text.to_owned(),
        Source::Board(lines) => lines.join("\n"),
        Source::Scenario(_) | Source::Mistake(_) => return None,
    };
    Some(whiteboard::read(&text).expect(&text))
}
