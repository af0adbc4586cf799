//! Answers questions about logs that people write down: who can win, which entries can be lost, and whether the logs can arise.
//!
//! Each "can" comes with steps that the real core plays, and each "cannot" with a rule.
//! `docs/reference/whiteboard.md` describes the text.
//!
//! ```
//! use raftarium_sim::outlook::Fate;
//! use raftarium_sim::whiteboard::{Whiteboard, read};
//!
//! let board = read("S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3")?;
//! let answer = Whiteboard::new(board).answer();
//!
//! assert_eq!(answer.possible, Some(true));
//! assert_eq!(answer.can_win, ["S1", "S2", "S3", "S5"]);
//! assert_eq!(answer.entries[1].fate, Fate::Open);
//! assert_eq!(answer.entries[1].lost_by, ["S5 wins with S2 S3", "S5 replicates to all"]);
//! # Ok::<(), raftarium_sim::whiteboard::ReadError>(())
//! ```
//!
//! # From the text to the answer
//!
//! 1. `read/` turns the text into a `Board`.
//! 2. `history.rs` searches for elections that lead to the logs, and `past.rs` checks them against
//!    the stated votes and commit indexes.
//! 3. `proof.rs` writes histories and plans as steps, and `stage/` plays steps on the core.
//!    `commitment.rs` tells which entries are committed after each step.
//! 4. `situation.rs` states what each headline holds for. `verdict.rs` selects the answer that the
//!    question asks for, and `copy/` formats it for export.

mod answer;
mod assumptions;
mod board;
mod caveats;
#[doc(hidden)]
pub mod changes;
mod commitment;
mod copy;
mod elections;
mod entries;
mod examples;
mod flaws;
mod futures;
mod harm;
mod history;
mod mark;
mod moment;
#[doc(hidden)]
pub mod moves;
mod names;
mod origin;
mod past;
#[doc(hidden)]
pub mod prediction;
mod proof;
mod read;
mod situation;
mod stage;
mod standing;
mod step;
mod subject;
mod verdict;
#[cfg(feature = "lessons")]
pub(crate) mod walk;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::Instant;

pub use self::answer::{
    AllEntries, Answer, Assumption, Ballot, Cell, ElectionAnswer, EntryAnswer, MessageAnswer, OriginAnswer, Outcome,
    Place, Present, Role, ServerAnswer, Stance, State, StepAnswer, Vote, WithoutLeader,
};
#[cfg(feature = "lessons")]
pub(crate) use self::board::id_of;
pub use self::board::{Board, Entry, INDEX_MAX, LINES_MAX, Line, Members, SERVERS_MAX, Server, Status, TERM_MAX};
use self::commitment::Commitments;
pub use self::copy::Form;
use self::elections::Electorate;
pub use self::examples::{EXAMPLES, Example};
use self::futures::Futures;
pub use self::harm::{Harm, HarmKind, HarmProgress, HarmSearch, OwnRule};
#[doc(hidden)]
pub use self::mark::{Marks, mark};
use self::origin::Origin;
pub(crate) use self::origin::OriginVerdict;
#[doc(hidden)]
pub use self::read::upgrade_from;
pub use self::read::{ReadError, TEXT_MAX, Unread, Unused, read, upgrade};
use self::situation::Situation;
#[doc(hidden)]
pub use self::situation::Situations;
use self::stage::{Call, ManualWorld, Refusal, Report};
#[doc(hidden)]
pub use self::subject::Property;
pub use self::verdict::Subject;
use crate::model::text::count;
use crate::outlook::plan::Reign;
use crate::world::view::View;

/// A board whose steps the core has played. It answers for one of these steps.
pub struct Whiteboard {
    board: Board,
    origin: Origin,
    start: Frame,
    /// The result of each line, up to the first impossible one.
    frames: Vec<Frame>,
    /// The reason why the line after the frames is impossible.
    refusal: Option<Refusal>,
    step: usize,
    /// The stage at the current step, or the reason why no run can begin.
    stage: Result<ManualWorld, Refusal>,
    /// The place of the wanted line, or of an impossible line before it, and the stage before that line.
    before_step: Option<(usize, ManualWorld)>,
}

/// The servers after a line.
struct Frame {
    at: Instant,
    states: Vec<State>,
    report: Report,
}

impl core::fmt::Debug for Whiteboard {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("Whiteboard").field("board", &self.board).field("step", &self.step).finish_non_exhaustive()
    }
}

impl Whiteboard {
    /// Plays the lines up to the first impossible one, and stays there.
    ///
    /// # Panics
    ///
    /// If the board has no servers.
    #[must_use]
    pub fn new(board: Board) -> Self {
        Self::at(board, usize::MAX)
    }

    /// Like [`new`](Self::new), but answers for the moment after `step` lines, or after the last possible one.
    ///
    /// # Panics
    ///
    /// If the board has no servers.
    #[must_use]
    pub fn at(board: Board, step: usize) -> Self {
        assert!(!board.servers.is_empty(), "a board has servers");
        let origin = Origin::of(&board);
        let stage = match &origin.verdict {
            OriginVerdict::Contradictory(_) => {
                Err("No run can begin with these logs, because they break a rule.".into())
            }
            _ => ManualWorld::start(&board, &origin),
        };

        let mut commitments = Commitments::of(&board).with_leaders(&origin.leaders);
        let start = match &stage {
            Ok(stage) => Frame::of(stage, Report::default(), &mut commitments),
            Err(_) => Frame { at: Instant::ZERO, states: board.states(), report: Report::default() },
        };
        let mut whiteboard =
            Self { board, origin, start, frames: Vec::new(), refusal: None, step: 0, stage, before_step: None };
        whiteboard.play(step, commitments);
        whiteboard
    }

    /// Plays all lines, and keeps the stage after `wanted` of them.
    fn play(&mut self, wanted: usize, mut commitments: Commitments) {
        let mut ahead = self.stage.clone();
        for line in &self.board.lines {
            // A line that was not understood passes like a note, and each answer names it.
            let step = line.step.as_ref().and_then(|step| step.as_ref().ok());
            let played = ahead.as_mut().map_err(|refusal| refusal.clone()).and_then(|stage| {
                let report = stage.play_line(step)?;
                Ok(Frame::of(stage, report, &mut commitments))
            });
            match played {
                Ok(frame) => self.frames.push(frame),
                Err(_) if step.is_none() => self.frames.push(Frame {
                    at: Instant::ZERO,
                    states: self.start.states.clone(),
                    report: Report::default(),
                }),
                Err(refusal) => {
                    if self.frames.len() < wanted {
                        self.before_step = self.stage.clone().ok().map(|stage| (self.step, stage));
                    }
                    return self.refusal = Some(refusal);
                }
            }

            if self.frames.len() <= wanted {
                let before = core::mem::replace(&mut self.stage, ahead.clone());
                self.before_step = before.ok().map(|stage| (self.step, stage));
                self.step = self.frames.len();
            }
        }
    }

    /// Returns the board.
    #[must_use]
    pub const fn board(&self) -> &Board {
        &self.board
    }

    /// Returns the servers before the current step, so that a picture can mark its changes. `None` at the start.
    #[doc(hidden)]
    #[must_use]
    pub fn previous_states(&self) -> Option<&[State]> {
        Some(&self.frames[..self.step.checked_sub(1)?].last().unwrap_or(&self.start).states)
    }

    /// Returns the whole cluster at the current step. `None` if no run can begin with the board's logs.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self) -> Option<View> {
        Some(self.stage.as_ref().ok()?.world().view())
    }

    /// Returns the simulated time at which the current step began. `None` at the start.
    #[doc(hidden)]
    #[must_use]
    pub fn step_began(&self) -> Option<Instant> {
        Some(self.frames[..self.step.checked_sub(1)?].last().unwrap_or(&self.start).at)
    }

    /// Returns the three answers, with their reasons and proofs.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let names = self.board.names();
        let states = self.states();
        let futures = Futures::of(self.stage.as_ref().ok(), &names, self.board.members);
        let electorate = Electorate::new(&self.board, states, self.step, self.stage.as_ref().ok());
        let mut servers = electorate.servers();
        futures.add_to(&mut servers, &electorate);
        let preface = self.situation().of_entries();
        let entries = futures.entries(states, &self.board, &preface);

        let mut answer = Answer {
            unread: self.board.unread.clone(),
            unused: self.board.unused.clone(),
            situation: self.situation().phrase(),
            verdict: String::new(),
            cluster: electorate.cluster(),
            possible: match self.origin.verdict {
                OriginVerdict::Possible(_) => Some(true),
                OriginVerdict::Impossible(_) | OriginVerdict::Contradictory(_) => Some(false),
                OriginVerdict::Unknown(_) => None,
            },
            can_win: servers
                .iter()
                .filter(|server| server.can_win == Some(true))
                .map(|server| server.name.clone())
                .collect(),
            can_win_now: electorate.winners(&servers),
            election: electorate.summary(&servers),
            all_entries: AllEntries::of(&entries, &preface),
            entries,
            servers,
            origin: self.origin_answer(),
            assumptions: assumptions::of(&self.board, &self.start.states),
            steps: self.step_answers(),
            step: self.step,
            messages: self.stage.as_ref().map(|stage| self.messages(stage)).unwrap_or_default(),
            first_index: self.board.first_index,
            question: self.board.question.clone(),
        };
        answer.verdict = self.verdict(self.asked(&answer), &answer);
        answer
    }

    fn states(&self) -> &[State] {
        &self.frames[..self.step].last().unwrap_or(&self.start).states
    }

    fn situation(&self) -> Situation<'_> {
        Situation::new(&self.board, self.states(), self.step)
    }

    fn situation_at_start(&self) -> Situation<'_> {
        Situation::new(&self.board, &self.start.states, 0)
    }

    /// Returns the number of lines up to the current step. An impossible line after it is an answer, too.
    fn told_steps(&self) -> usize {
        self.step + usize::from(self.refusal.is_some() && self.step == self.frames.len())
    }

    fn step_answers(&self) -> Vec<StepAnswer> {
        let names = self.board.names();
        let answer = |(place, line): (usize, &Line)| {
            let (outcome, sentences) = match self.frames.get(place) {
                Some(_) if line.is_unread() => {
                    (Outcome::Played, Vec::from([format!("“{}” was not understood, and is left out.", line.text)]))
                }
                Some(frame) => {
                    (Outcome::Played, frame.report.effects.iter().map(|effect| effect.text(names.naming())).collect())
                }
                None if place == self.frames.len() => (Outcome::Impossible, Vec::from_iter(self.refusal.clone())),
                None => (Outcome::NotReached, Vec::new()),
            };
            StepAnswer {
                line: line.number,
                text: line.text.clone(),
                note: line.note.clone(),
                outcome,
                is_unread: line.is_unread(),
                sentences,
            }
        };
        self.board.lines.iter().enumerate().map(answer).collect()
    }

    fn origin_answer(&self) -> OriginAnswer {
        let logs = if self.board.lines.iter().all(|line| line.step.is_none()) {
            "These logs"
        } else {
            "The logs at the start"
        };
        let cluster = self.situation_at_start().of_origin();
        let (headline, reason, entries) = match &self.origin.verdict {
            OriginVerdict::Possible(reigns) if reigns.is_empty() => {
                ("Each cluster begins with empty logs.".into(), String::new(), Vec::new())
            }
            OriginVerdict::Possible(reigns) => {
                let last = self.origin.last_term();
                let deposed = self.origin.leaders.iter().filter(|leader| leader.term < last);
                let deposed = deposed.map(|leader| {
                    format!(
                        " {} is then a deposed leader, and hasn't heard of term {last}.",
                        self.board.servers[leader.server].name
                    )
                });
                let reason = format!(
                    "It takes {}.{}",
                    count(reigns.len() as u64, "election", "elections"),
                    deposed.collect::<String>()
                );
                (format!("{logs} can arise{cluster}."), reason, Vec::new())
            }
            OriginVerdict::Impossible(flaw) | OriginVerdict::Contradictory(flaw) => {
                let (mut sentences, mut places) = (Vec::new(), Vec::new());
                for flaw in [flaw].into_iter().chain(&Origin::further_flaws(&self.board, flaw)) {
                    sentences.push(flaw.text(&self.board));
                    let new = flaw.places(&self.board);
                    places.retain(|place| !new.contains(place));
                    places.extend(new);
                }

                if Origin::may_lack_rows(&self.board) {
                    sentences.push(format!(
                        "If these two servers are only a part of the cluster, add a line such as “{} servers”.",
                        origin::USUAL_SERVERS
                    ));
                }
                if self.stage.is_ok() {
                    sentences.push("The other answers are about servers that start with these logs anyway.".into());
                }
                let rules = if self.board.changes.is_empty() { "" } else { " under Raft's own rules" };
                (format!("{logs} can't arise{cluster}{rules}."), sentences.join(" "), places)
            }
            OriginVerdict::Unknown(reason) => (
                format!("{logs} may or may not arise{cluster}: the whiteboard can't tell."),
                reason.to_string(),
                Vec::new(),
            ),
        };

        OriginAnswer {
            headline,
            reason,
            history: self.origin.history().filter(|reigns| !reigns.is_empty()).map(|reigns| self.history_text(reigns)),
            entries,
        }
    }

    /// Returns a board with empty logs, and the steps of a history.
    fn history_text(&self, reigns: &[Reign]) -> String {
        let empty = |server: &Server| Server { name: server.name.clone(), ..Server::default() };
        let question = self.board.question.iter().cloned().chain(["This is how the logs can arise.".into()]).collect();
        let start = Board {
            question,
            first_index: 1,
            servers: self.board.servers.iter().map(empty).collect(),
            changes: raftarium_core::Mistakes::NONE,
            ..self.board.clone()
        };

        let names = self.board.names();
        let steps = proof::history(&self.board, reigns, &self.origin.past.ballots)
            .into_iter()
            .map(|step| format!("{}\n", step.text(&names)));
        format!("{}\n{}# These are the logs of the question.\n", start.logs_text(), steps.collect::<String>())
    }

    fn messages(&self, stage: &ManualWorld) -> Vec<MessageAnswer> {
        let names = self.board.names();
        let mut answers = Vec::new();
        for (waiting, choice) in stage.waiting().into_iter().zip(proof::waiting_places(stage)) {
            answers.push(MessageAnswer {
                from: names.of(waiting.message.from).into(),
                to: names.of(waiting.message.to).into(),
                text: Call::of(&waiting.message).to_string(),
                words: choice.text(&names),
                delayed: waiting.is_delayed,
            });
        }
        answers
    }
}

impl Frame {
    fn of(stage: &ManualWorld, report: Report, commitments: &mut Commitments) -> Self {
        Self { at: stage.world().now(), states: commitments.follow(stage), report }
    }
}
