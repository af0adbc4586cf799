//! "What goes wrong?": searches for the shortest run in which the rules of a board do harm.
//!
//! The stage is too slow for a hundred thousand states, so the search runs on a compact [`model`] of it. The model only
//! suggests runs. Each one is [replayed](replay) on the real core, and is reported only if the safety checks notice the
//! harm there. A second replay without the change shows where Raft's own rule would have prevented it.
//!
//! The search knows no stories. The changed rules only select the kinds of faults within its [`bounds`]. It ends only
//! with a harmful run, with its budget, or after the last run within these bounds. If it finds nothing, it says how far it
//! has looked, and never calls a change safe.

mod bounds;
mod import;
mod model;
mod moves;
mod own_rule;
mod replay;
mod search;
mod symmetry;
#[cfg(test)]
mod tests;
mod words;

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{LogIndex, Term};
use serde::{Deserialize, Serialize};

use self::bounds::Bounds;
use self::model::Move;
use self::replay::Replay;
use self::search::{Pause, STATE_BYTES, Search};
use self::words::SearchEnd;
use super::stage::ManualWorld;
use super::{Board, OriginVerdict, Whiteboard};

/// Enough for about 1.6 million states, which take ten to twenty seconds in a browser.
const MEMORY: usize = 128 << 20;

/// The result of a search for harm.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Harm {
    /// Whether a run within the bounds does harm. `None` means "can't tell", for example because the budget ran out.
    pub found: Option<bool>,
    /// The harm that was found.
    pub kind: Option<HarmKind>,
    /// The answer in one sentence.
    pub verdict: String,
    /// What the safety checks have noticed, or why there is no harmful run to show.
    pub reason: String,
    /// The number of the board's steps and notes after which the search began.
    pub after: usize,
    /// The steps that lead from there to the harm. Empty if the board already shows it.
    pub steps: Vec<String>,
    /// The index of the lost entry, or of the different entries.
    pub index: Option<LogIndex>,
    /// The term of the lost entry.
    pub term: Option<Term>,
    /// The positions of the two servers that contradict each other, or of the leader that lacks the entry.
    pub servers: Vec<usize>,
    /// The step that Raft's own rule would have prevented. `None` if the harm needs no changed rule.
    pub own_rule: Option<OwnRule>,
    /// The runs that were tried, if none of them does harm.
    pub bounds: String,
    /// What the changes cost even without harm, one sentence each.
    pub prices: Vec<String>,
    /// The number of different states that the search has reached.
    pub states: usize,
}

/// A broken guarantee of Figure 3.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HarmKind {
    /// Two servers win the same term.
    TwoLeaders,
    /// A leader lacks an entry that was committed in an earlier term.
    LostEntry,
    /// Two different entries are committed at the same index.
    DifferentEntries,
}

/// The first step of a harmful run that has another result under Raft's own rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OwnRule {
    /// The number of the step, from 1. It counts the board's steps and notes before the search, too.
    pub step: usize,
    /// The words of the step.
    pub text: String,
    /// Whether the step fails or ends differently, in one sentence.
    pub headline: String,
    /// What happens instead, and why.
    pub reason: String,
}

/// How far a search has come. It displays as a sentence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct HarmProgress {
    /// The number of different states so far.
    pub states: usize,
    /// The length of the runs that are being tried.
    pub steps: usize,
}

/// A search for harm, which works in small slices. The caller keeps the time, and drops the search to cancel it.
pub struct HarmSearch {
    /// The board, without its lines after the displayed step.
    board: Board,
    /// The search, or the result if there is nothing left to search.
    work: Result<Work, Harm>,
}

struct Work {
    stage: ManualWorld,
    search: Search,
    /// The shortest run so far that has done harm on the core.
    best: Option<Replay>,
    /// Whether the core has played a run of the model without harm. The model then proves nothing about this board.
    is_in_doubt: bool,
}

impl core::fmt::Debug for HarmSearch {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("HarmSearch").field("progress", &self.progress()).finish_non_exhaustive()
    }
}

impl Whiteboard {
    /// Begins to search for the shortest run from the current step that does harm.
    ///
    /// ```
    /// use raftarium_sim::whiteboard::{HarmKind, Whiteboard, read};
    ///
    /// let board = read("votes to win: 2\nS1:\nS2:\nS3:\nS4:")?;
    /// let harm = Whiteboard::new(board).search_harm().finish();
    ///
    /// assert_eq!(harm.kind, Some(HarmKind::TwoLeaders));
    /// assert_eq!(harm.steps, ["S1 wins term 1 with S2", "S3 wins term 1 with S4"]);
    /// # Ok::<(), raftarium_sim::whiteboard::ReadError>(())
    /// ```
    #[must_use]
    pub fn search_harm(&self) -> HarmSearch {
        let mut board = self.board.clone();
        board.lines.truncate(self.step);

        let stage = match &self.stage {
            Ok(stage) => stage,
            Err(refusal) => return HarmSearch { work: Err(words::cannot_tell(&board, refusal)), board },
        };
        if let Some(damage) = replay::damage(stage) {
            return HarmSearch { work: Err(words::found(&board, &Replay { steps: Vec::new(), damage })), board };
        }

        let work = match import::model(&board, stage) {
            Ok(_) if self.is_covered_by_proof(stage) => Err(words::unchanged(&board)),
            Ok(model) => {
                let bounds = Bounds::of(&model);
                let search = Search::new(model, bounds, MEMORY / STATE_BYTES);
                Ok(Work { stage: stage.clone(), search, best: None, is_in_doubt: false })
            }
            Err(obstacle) => Err(words::cannot_tell(&board, &words::obstacle(obstacle))),
        };
        HarmSearch { board, work }
    }

    /// Whether the paper's proof of safety holds for this board, so that a search would spend its budget in vain.
    fn is_covered_by_proof(&self, stage: &ManualWorld) -> bool {
        let is_possible = matches!(self.origin.verdict, OriginVerdict::Possible(_));
        self.board.changes.is_empty() && self.board.unread.is_empty() && is_possible && !stage.has_lost_disk()
    }
}

impl HarmSearch {
    /// Limits the memory for the visited states, in bytes. The default is 128 MiB.
    #[must_use]
    pub const fn with_memory(mut self, bytes: usize) -> Self {
        if let Ok(work) = &mut self.work {
            work.search.states_max = bytes / STATE_BYTES;
        }
        self
    }

    /// Searches for a few milliseconds. Returns the result once the search has ended.
    pub fn advance(&mut self) -> Option<Harm> {
        let work = match &mut self.work {
            Ok(work) => work,
            Err(result) => return Some(result.clone()),
        };

        let end = match work.search.advance() {
            Pause::SliceEnded => return None,
            Pause::Foreseen(run) => {
                work.best = work.confirm(&run);
                work.search.has_run = work.best.is_some();
                return None;
            }
            Pause::Found(run) => {
                work.best = Some(work.confirm(&run)?);
                SearchEnd::Exhausted
            }
            Pause::Exhausted | Pause::NothingShorter => SearchEnd::Exhausted,
            Pause::OutOfMemory => SearchEnd::OutOfMemory,
        };

        let result = work.result(&self.board, end);
        self.work = Err(result.clone());
        Some(result)
    }

    /// Returns how far the search has come.
    #[must_use]
    pub const fn progress(&self) -> HarmProgress {
        match &self.work {
            Ok(work) => HarmProgress { states: work.search.states(), steps: work.search.steps_covered + 1 },
            Err(result) => HarmProgress { states: result.states, steps: result.steps.len() },
        }
    }

    /// Returns the result for a caller whose time has run out: "can't tell", with the bounds covered so far.
    ///
    /// If the search was only making sure that no run is one step shorter, the result has its harmful run.
    #[doc(hidden)]
    #[must_use]
    pub fn give_up(&self) -> Harm {
        match &self.work {
            Ok(work) => work.result(&self.board, SearchEnd::OutOfTime),
            Err(result) => result.clone(),
        }
    }

    /// Searches until there is a result. Only the memory limits the time that this takes.
    #[must_use]
    pub fn finish(mut self) -> Harm {
        loop {
            if let Some(result) = self.advance() {
                return result;
            }
        }
    }
}

impl Work {
    fn confirm(&mut self, run: &[Move]) -> Option<Replay> {
        let replay = replay::play(&self.stage, &mut self.search, run);
        self.is_in_doubt |= replay.is_none();
        replay
    }

    fn result(&self, board: &Board, end: SearchEnd) -> Harm {
        let result = if let Some(replay) = &self.best {
            words::found(board, replay)
        } else if self.is_in_doubt {
            words::cannot_tell(board, "The search has suspected a run, but that run does no harm on the real servers.")
        } else {
            words::not_found(board, &self.search, end)
        };
        Harm { states: self.search.states(), ..result }
    }
}
