//! Chooses the moments of a run that get a picture.
//!
//! A reader compares each picture with its neighbours. So a moment deserves a picture if it shows something that neither of
//! them shows, such as a leader that has come and gone, or an entry that is replaced later. Among equal moments, the latest
//! one wins, because a story leads up to its end.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raftarium_core::Role;

use super::{Picture, Row};
use crate::model::text::list;

/// A strip with fewer pictures also gets moments without an event.
const PICTURES_MIN: usize = 3;

/// A cluster after a step of its run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Moment {
    /// The servers. All moments of a run have the same columns.
    pub picture: Picture,
    /// The messages that have arrived in this step, in their order.
    pub arrows: Vec<Arrow>,
    /// The texts of the step. In a strip, the texts of all steps since the previous picture.
    pub caption: Vec<Caption>,
    /// The letter that the picture has in the paper, as in Figure 8.
    pub letter: Option<char>,
    /// The lines below the picture.
    pub notes: Vec<Note>,
    /// Whether the moment must get a picture.
    pub is_key: bool,
    /// In a strip, the position of the moment in its run.
    pub step: usize,
}

/// A part of the text above a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Caption {
    /// Something that a server does. The deeds of one server share a sentence.
    Deed {
        /// The name of the server.
        server: String,
        /// The words after the name, such as `appends x=1`.
        deed: String,
    },
    /// Whole sentences.
    Text(String),
}

/// A line below a picture. It tells what belongs to no single server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A fact, such as the answer to a client.
    Plain(String),
    /// What has gone wrong.
    Harm(String),
}

impl Moment {
    /// Returns the text above the picture, such as `S1 wins an election, appends x=1 and crashes.`
    #[must_use]
    pub fn caption(&self) -> String {
        let mut sentences = Vec::new();
        let mut deeds = Vec::new();
        for (position, part) in self.caption.iter().enumerate() {
            match part {
                Caption::Text(text) => sentences.push(text.clone()),
                Caption::Deed { server, deed } => {
                    deeds.push(deed);
                    let next = self.caption.get(position + 1);
                    if !matches!(next, Some(Caption::Deed { server: other, .. }) if other == server) {
                        sentences.push(format!("{server} {}.", list(&core::mem::take(&mut deeds))));
                    }
                }
            }
        }
        sentences.join(" ")
    }
}

/// A message between two rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The position of the sender's row.
    pub from: usize,
    /// The position of the receiver's row.
    pub to: usize,
}

/// The worth of a picture between two others. The first field decides first.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Worth {
    /// The number of leaders, candidates, forgotten terms, partitions and entries that neither neighbour shows.
    events: usize,
    /// The same for crashed servers. A caption can tell a crash that changes nothing else.
    crashes: usize,
    /// Whether the picture differs from both neighbours at all.
    differs: bool,
}

/// Makes further moments key moments, until nothing is left to show or there are `most` of them.
pub(super) fn choose(moments: &mut [Moment], most: usize) {
    for count in moments.iter().filter(|moment| moment.is_key).count()..most {
        let mut best = Worth::default();
        let mut chosen = 0;
        let mut previous = 0;
        for next in (1..moments.len()).filter(|&step| moments[step].is_key) {
            for step in previous + 1..next {
                let worth = worth(moments, step, previous..next);
                if worth >= best {
                    (best, chosen) = (worth, step);
                }
            }
            previous = next;
        }

        if !best.differs || best.events == 0 && count >= PICTURES_MIN {
            return;
        }
        moments[chosen].is_key = true;
    }
}

fn worth(moments: &[Moment], step: usize, between: Range<usize>) -> Worth {
    let [before, after] = [between.start, between.end].map(|step| &moments[step].picture.rows);
    let rows = &moments[step].picture.rows;

    let mut worth = Worth { differs: rows != before && rows != after, ..Worth::default() };
    for (position, row) in rows.iter().enumerate() {
        // A server that has just joined has no row in the earlier picture.
        let neighbours = [before.get(position), after.get(position)];
        let is_new = |has: &dyn Fn(&Row) -> bool| has(row) && !neighbours.into_iter().flatten().any(has);

        let has_new_role = usize::from(is_new(&|other| other.owner == row.owner));
        match row.owner.and_then(|owner| owner.role) {
            Some(Role::Follower) => {}
            Some(_) => worth.events += has_new_role,
            None => worth.crashes += has_new_role,
        }

        // Only a mistake lets a term fall again.
        let term = |row: &Row| row.owner.map(|owner| owner.term);
        worth.events += usize::from(is_new(&|other| term(other) >= term(row)));
        worth.events += usize::from(is_new(&|other| other.begins_group));

        for cell in &row.cells {
            let Some(tile) = &cell.tile else { continue };
            let has_entry = |other: &Row| other.tile_at(cell.index).is_some_and(|other| other.is_same_entry(tile));
            worth.events += usize::from(is_new(&has_entry));
        }
    }
    worth
}
