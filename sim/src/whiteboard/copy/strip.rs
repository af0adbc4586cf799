//! The steps of a whiteboard as pictures. `notation` chooses among them, and draws a strip like Figure 8 of the paper.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{self as raft, LogIndex};

use super::caption_of;
use crate::files::notation::{Arrow, Cell, Moment, Owner, Picture, Row, Storage, Strip, Tile};
use crate::model::address::position;
use crate::whiteboard::answer::{Role, State};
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
        Strip::of(self.moments(), PICTURES_MAX)
    }

    /// Returns the start, and the moment after each line up to the current step.
    #[doc(hidden)]
    #[must_use]
    pub fn moments(&self) -> Vec<Moment> {
        let frames = &self.frames[..self.step];
        let states = frames.iter().chain([&self.start]).flat_map(|frame| &frame.states);
        let longest = states.map(|state| state.log.len()).max().unwrap_or(0);
        let indexes = Vec::from_iter((self.board.hidden()..longest).map(|before| LogIndex(before as u64 + 1)));

        let mut start = self.moment(&self.start, &indexes);
        start.caption.push("The start".into());
        start.is_key = self.start.states.iter().any(|state| !state.log.is_empty());

        let mut moments = Vec::from([start]);
        for (line, frame) in self.board.lines.iter().zip(frames) {
            let caption = [caption_of(line), line.note.clone()].into_iter().filter(|text| !text.is_empty()).collect();
            moments.push(Moment { caption, is_key: !line.note.is_empty(), ..self.moment(frame, &indexes) });
        }
        moments
    }

    fn moment(&self, frame: &Frame, indexes: &[LogIndex]) -> Moment {
        let mut rows = Vec::new();
        for (name, state) in self.board.names().all().iter().zip(&frame.states) {
            rows.push(state.to_row(rows.len(), name, indexes));
        }
        let mut picture = Picture::new(indexes, rows);
        picture.show_cuts(&|from, to| frame.states[from].group != frame.states[to].group);

        let arrived = frame.report.arrows.iter().filter(|arrow| !arrow.is_lost);
        let arrows = arrived.map(|arrow| Arrow { from: position(arrow.from), to: position(arrow.to) }).collect();
        Moment { picture, arrows, ..Moment::default() }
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
            commitment: entry.is_committed.into(),
            storage: if entry.is_in_snapshot { Storage::Snapshot } else { Storage::Disk },
            ..Tile::default()
        })
    }
}
