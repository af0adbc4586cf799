//! The steps of a whiteboard as pictures. `notation` chooses among them, and draws a strip like Figure 8 of the paper.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{self as raft, LogIndex, Mistake};

use super::captions;
use crate::model::address::position;
use crate::pictures::notation::{
    Arrow, Caption, Cell, Commitment, Moment, Owner, Picture, Row, Scene, Storage, Strip, Subject, Tile,
};
use crate::timeline::Timeline;
use crate::whiteboard::answer::{self, Role, State};
use crate::whiteboard::elections::Electorate;
use crate::whiteboard::{Frame, Whiteboard};

/// The width in pixels at which pictures begin a new row, so that a forum needn't shrink the strip much.
const STRIP_WIDTH: usize = 1_200;
/// Beyond this number, only notes get a picture.
const PICTURES_MAX: usize = 12;

impl Whiteboard {
    /// Returns pictures of the logs: at the start, at each note, at the current step, and wherever the story would otherwise
    /// lack a leader, a partition or an entry.
    #[must_use]
    pub fn to_svg(&self) -> String {
        self.strip().to_svg(STRIP_WIDTH)
    }

    /// Returns the pictures of [`to_svg`](Self::to_svg).
    #[doc(hidden)]
    #[must_use]
    pub fn strip(&self) -> Strip {
        let mut strip = Strip::of(self.moments(&|subject| self.labels(subject)), PICTURES_MAX);
        strip.rules = self.changed_rules();

        let has_harm = self.stage.as_ref().is_ok_and(|stage| !stage.world().violations().is_empty());
        if has_harm && let Some(last) = strip.moments.last_mut() {
            last.notes.extend(self.scenes().last().and_then(|scene| scene.note_on_harm(&[])));
        }
        strip
    }

    /// Returns the size of the cluster and its changed rules, as sentences. The text is empty if no rule is changed.
    #[doc(hidden)]
    #[must_use]
    pub fn changed_rules(&self) -> String {
        if self.board.changes.is_empty() {
            return String::new();
        }
        Electorate::new(&self.board, &self.start.states, 0, None).cluster()
    }

    /// Returns the labels that a run needs if nobody has chosen its subject.
    fn labels(&self, subject: Subject<'_>) -> Vec<String> {
        let Subject { scene, server } = subject;
        if scene.is_start() || server.role.is_none() {
            return Vec::new();
        }
        let mut labels = Vec::from_iter(subject.forgotten_term());

        // The votes are news until the winner has created an entry.
        let servers = &scene.view.servers;
        let is_in_last_term = servers.iter().all(|other| other.term <= server.term);
        if is_in_last_term && servers.iter().flat_map(|other| &other.log).all(|entry| entry.id.term < server.term) {
            labels.extend(subject.ballot());
        }

        // Without one of these rules, the leader believes that a follower has entries which it lacks.
        let changes = self.board.changes;
        if changes.has(Mistake::SkipPreviousEntry) || changes.has(Mistake::MatchWhatWasSent) {
            labels.extend(subject.progress().map(|known| format!("matchIndex {}", known.matched)));
        }

        if !scene.view.violations.is_empty() {
            labels.extend(subject.lacked_entry());
        }
        labels
    }

    /// Returns the start, and the scene after each line up to the current step. There is none if no run can begin.
    #[doc(hidden)]
    pub fn scenes(&self) -> impl Iterator<Item = Scene> + use<> {
        let names = self.board.names().all().to_vec();
        let times = Vec::from_iter(self.told_frames().map(|frame| frame.at));
        let timeline = self.stage.as_ref().ok().and_then(|stage| Timeline::replay(stage.run()).ok());
        timeline.map(|timeline| Scene::all(timeline, times, names)).into_iter().flatten()
    }

    /// Returns the start, and the moment after each line up to the current step. `labels` returns the words beside a log.
    #[doc(hidden)]
    #[must_use]
    pub fn moments(&self, labels: &dyn Fn(Subject<'_>) -> Vec<String>) -> Vec<Moment> {
        let longest =
            self.told_frames().flat_map(|frame| &frame.states).map(|state| state.log.len()).max().unwrap_or(0);
        let indexes = Vec::from_iter((self.board.hidden()..longest).map(|before| LogIndex(before as u64 + 1)));
        let names = self.board.names();

        let mut scenes = self.scenes();
        let mut moments = Vec::new();
        for (step, frame) in self.told_frames().enumerate() {
            let scene = scenes.next();
            let picture = match &scene {
                Some(scene) => picture_of_run(scene, &frame.states, &indexes, labels),
                None => picture_of_text(&frame.states, names.all(), &indexes),
            };
            let arrived = frame.report.arrows.iter().filter(|arrow| !arrow.is_lost);
            let arrows = arrived.map(|arrow| Arrow { from: position(arrow.from), to: position(arrow.to) }).collect();
            let mut moment = Moment { picture, arrows, ..Moment::default() };

            // The start gets a picture if it has entries, and a line gets one if it has a note.
            if let Some(line) = step.checked_sub(1).map(|place| &self.board.lines[place]) {
                let (letter, note) = captions::letter_and_text(&line.note);
                moment.caption = captions::of_line(line, &frame.report, scene.as_ref(), &names);
                moment.caption.extend((!note.is_empty()).then(|| Caption::Text(note.into())));
                moment.letter = letter;
                moment.is_key = !line.note.is_empty();
            } else {
                moment.caption.push(captions::of_start(&frame.states, &names));
                moment.is_key = frame.states.iter().any(|state| !state.log.is_empty());
            }
            moments.push(moment);
        }
        moments
    }

    fn told_frames(&self) -> impl Iterator<Item = &Frame> {
        [&self.start].into_iter().chain(&self.frames[..self.step])
    }
}

/// Returns the logs of a scene, with the commands as people have written them, and with the whiteboard's commits.
fn picture_of_run(
    scene: &Scene,
    states: &[State],
    indexes: &[LogIndex],
    labels: &dyn Fn(Subject<'_>) -> Vec<String>,
) -> Picture {
    let mut picture = scene.picture(indexes);
    for ((row, state), server) in picture.rows.iter_mut().zip(states).zip(&scene.view.servers) {
        for cell in &mut row.cells {
            if let (Some(tile), Some(written)) = (&mut cell.tile, state.tile(cell.index)) {
                *tile = Tile { storage: tile.storage, is_harmed: tile.is_harmed, ..written };
            }
        }
        labels(Subject { scene, server }).iter().for_each(|label| row.add_label(label));
    }
    picture
}

/// Returns logs that break a rule. They can be drawn, but not played.
fn picture_of_text(states: &[State], names: &[String], indexes: &[LogIndex]) -> Picture {
    let rows = states.iter().zip(names).enumerate().map(|(number, (state, name))| state.to_row(number, name, indexes));
    Picture::new(indexes, rows.collect())
}

impl answer::Cell {
    const fn commitment(&self) -> Commitment {
        match (self.is_committed, self.may_be_committed) {
            (true, _) => Commitment::Committed,
            (false, true) => Commitment::Unstated,
            (false, false) => Commitment::NotCommitted,
        }
    }
}

impl State {
    /// Returns the server as a row of a picture, with a cell for each of these indexes.
    #[doc(hidden)]
    #[must_use]
    pub fn to_row(&self, number: usize, name: &str, indexes: &[LogIndex]) -> Row {
        let mut facts = Vec::new();
        match self.role {
            Role::Follower => {}
            Role::Candidate => facts.push("candidate".into()),
            Role::Leader => facts.push("leader".into()),
            Role::Down => facts.push("crashed".into()),
        }
        facts.push(format!("term {}", self.term));

        let cells = indexes.iter().map(|&index| Cell::new(index, self.tile(index))).collect();
        Row {
            number,
            name: name.into(),
            owner: Some(self.owner()),
            facts,
            cells,
            commit: Some(self.commit),
            ..Row::default()
        }
    }

    pub(crate) const fn owner(&self) -> Owner {
        let role = match self.role {
            Role::Follower => Some(raft::Role::Follower),
            Role::Candidate => Some(raft::Role::Candidate),
            Role::Leader => Some(raft::Role::Leader),
            Role::Down => None,
        };
        Owner { term: self.term, role }
    }

    fn tile(&self, index: LogIndex) -> Option<Tile> {
        let entry = self.log.get((index.0 as usize).checked_sub(1)?)?;
        Some(Tile {
            term: entry.term,
            command: entry.command.clone(),
            commitment: entry.commitment(),
            storage: if entry.is_in_snapshot { Storage::Snapshot } else { Storage::Disk },
            ..Tile::default()
        })
    }
}
