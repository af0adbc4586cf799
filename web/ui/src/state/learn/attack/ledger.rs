//! What an attack adds to the logs of the phase: a row with the writes that were saved, and marks on some entries.
//!
//! The tour's challenge to lose a saved write has the same row.
//!
//! Red comes only from the [`Harm`], and a ring only from the displayed step of the decision.

use raftarium_sim::core::{EntryId, LogIndex, NodeId, Reason, Skipped};
use raftarium_sim::levels::{self, Compared, Receipt, entry_at, receipts, simple_majority};
use raftarium_sim::notation::{Cell, Column, Commitment, Deleted, Remark, Row, Tile};
use raftarium_sim::{EntryView, ServerView, View, World};

use crate::facts::promise::has;
use crate::picture::words::{Word, Words};
use crate::state::learn::attack::damage::{Damage, Harm, server};
use crate::state::learn::attack::explanation::StepKind;
use crate::state::learn::attack::{Attack, Topic};
use raftarium_sim::notation::cluster;

/// The additions to the logs at one moment.
#[derive(Debug, PartialEq)]
pub(crate) struct Ledger {
    /// The writes for which a client has heard "saved", newest first.
    saved: Vec<Saved>,
    marks: Vec<EntryMark>,
    remarks: Vec<ServerRemark>,
    /// The index that must stay visible in long logs.
    pub(crate) subject: Option<LogIndex>,
}

#[derive(Debug, PartialEq)]
struct Saved {
    entry: EntryId,
    text: String,
    is_broken: bool,
}

/// A mark at one place of one log.
#[derive(Debug, PartialEq)]
struct EntryMark {
    server: NodeId,
    index: LogIndex,
    kind: MarkKind,
}

#[derive(Debug, PartialEq)]
enum MarkKind {
    Harmed,
    /// The decision is about this entry.
    Compared,
    /// The number that the client has given to the request in this entry.
    Request(u64),
    /// This saved write was here.
    Erased(String),
}

#[derive(Debug, PartialEq)]
struct ServerRemark {
    server: NodeId,
    remark: Remark,
}

impl Ledger {
    /// Returns only the row of saved writes. A write that no log has any more is a broken promise.
    pub(crate) fn of_receipts(view: &View) -> Self {
        let mut saved = Vec::new();
        for receipt in receipts(view) {
            let is_broken = !view.servers.iter().any(|server| has(server, &receipt));
            saved.push(Saved { entry: receipt.entry, text: receipt.write, is_broken });
        }
        Self { saved, marks: Vec::new(), remarks: Vec::new(), subject: None }
    }

    pub(crate) fn new(attack: &Attack, view: &View, world: &World) -> Self {
        let saved = saved(attack.shown_damage(), view);
        let mut ledger = Self { subject: subject(attack, &saved), saved, marks: Vec::new(), remarks: Vec::new() };

        for server in &view.servers {
            if let Some(damage) = attack.shown_damage() {
                ledger.mark_damage(damage, server);
            }
            for entry in &server.log {
                if is_compared(attack, server, entry.id) {
                    ledger.add(server, entry, MarkKind::Compared);
                }
                if attack.topic() == Topic::Requests
                    && let Some(number) = world.request_in(entry.id).and_then(|request| request.sequence)
                {
                    ledger.add(server, entry, MarkKind::Request(number.0));
                }
            }
            ledger.remarks.extend(remark(attack, server).map(|remark| ServerRemark { server: server.id, remark }));
        }
        ledger
    }

    /// Marks the entries of a log that the damage concerns, and the saved writes that the log has lost since.
    fn mark_damage(&mut self, damage: &Damage, now: &ServerView) {
        for entry in &now.log {
            if damage.harms(entry.id) || self.is_lost(damage, entry.id) {
                self.add(now, entry, MarkKind::Harmed);
            }
        }

        let Some(before) = server(&damage.view, now.id) else { return };
        for entry in &before.log {
            let is_kept = entry_at(now, entry.id.index).is_some_and(|kept| kept.id == entry.id);
            if let Some(write) = &entry.op
                && !is_kept
                && self.is_lost(damage, entry.id)
            {
                self.add(now, entry, MarkKind::Erased(write.to_string()));
            }
        }
    }

    fn is_lost(&self, damage: &Damage, entry: EntryId) -> bool {
        matches!(damage.harm, Harm::Lost { .. }) && self.saved.iter().any(|it| it.is_broken && it.entry == entry)
    }

    fn add(&mut self, server: &ServerView, entry: &EntryView, kind: MarkKind) {
        self.marks.push(EntryMark { server: server.id, index: entry.id.index, kind });
    }

    /// Adds the marks to a cell in the log of `server`.
    pub(crate) fn mark(&self, server: NodeId, cell: &mut Cell) {
        for mark in self.marks.iter().filter(|mark| mark.server == server && mark.index == cell.index) {
            match (&mark.kind, &mut cell.tile) {
                (MarkKind::Erased(write), _) => cell.deleted = Some(Deleted { text: write.clone(), is_harmed: true }),
                (MarkKind::Harmed, Some(tile)) => tile.is_harmed = true,
                (MarkKind::Compared, Some(tile)) => tile.is_chosen = true,
                (MarkKind::Request(number), Some(tile)) => tile.command = format!("{} #{number}", tile.command),
                (_, None) => {}
            }
        }
    }

    /// Returns the words after the log of `server`.
    pub(crate) fn remark(&self, server: NodeId) -> Option<Remark> {
        Some(self.remarks.iter().find(|own| own.server == server)?.remark.clone())
    }

    /// Returns the row that has each saved write above its entry.
    pub(crate) fn saved_row(&self, columns: &[Column], words: &Words) -> Row {
        let cells = columns.iter().map(|column| Cell::new(column.index, self.saved_at(column.index)));
        Row { name: words.text(Word::Done).to_owned(), cells: cells.collect(), ..Row::default() }
    }

    fn saved_at(&self, index: LogIndex) -> Option<Tile> {
        // If two writes were saved at one index, the broken promise is the news.
        let here = || self.saved.iter().filter(|saved| saved.entry.index == index);
        let saved = here().find(|saved| saved.is_broken).or_else(|| here().next())?;
        Some(Tile {
            term: saved.entry.term,
            command: saved.text.clone(),
            commitment: Commitment::Receipt,
            is_harmed: saved.is_broken,
            ..Tile::default()
        })
    }
}

/// Returns the saved writes. Those that the damage concerns are broken.
fn saved(damage: Option<&Damage>, view: &View) -> Vec<Saved> {
    let mut saved = Vec::new();
    for receipt in receipts(view) {
        let is_broken = damage.is_some_and(|damage| match damage.harm {
            Harm::Lost { leader, .. } => server(&damage.view, leader).is_some_and(|leader| lacks(leader, &receipt)),
            _ => damage.follows(receipt.entry),
        });
        saved.push(Saved { entry: receipt.entry, text: receipt.write, is_broken });
    }

    // The client has heard nothing about a request that counts twice, but the promise to count it once is broken.
    if let Some(Damage { harm: Harm::Twice { .. }, followed: Some(followed), .. }) = damage {
        saved.insert(0, Saved { entry: followed.entry, text: "once".to_owned(), is_broken: true });
    }
    saved
}

/// Whether a leader lacks a saved write. It has those in its snapshot, and those that it commits itself later.
fn lacks(leader: &ServerView, receipt: &Receipt) -> bool {
    receipt.entry.index > leader.base.index && receipt.entry.term != leader.term && !has(leader, receipt)
}

/// Returns the index of the write that the attack follows. With the rule, a retry can put that write at another index.
fn subject(attack: &Attack, saved: &[Saved]) -> Option<LogIndex> {
    let followed = attack.damage.as_ref()?.followed.as_ref()?;
    let entry = saved.iter().rfind(|saved| saved.text == followed.name).map_or(followed.entry, |saved| saved.entry);
    Some(entry.index)
}

/// Whether the displayed step of the decision is about this entry of a server.
fn is_compared(attack: &Attack, owner: &ServerView, entry: EntryId) -> bool {
    let (Some(step), Some(decision), Some(damage)) = (attack.shown_step(), &attack.decision, &attack.damage) else {
        return false;
    };

    let is_deciding = owner.id == decision.server;
    match (step.kind, &decision.compared) {
        (StepKind::With, _) => damage.follows(entry),
        (StepKind::Danger, _) => {
            damage.rival() == Some(owner.id) && owner.log.last().is_some_and(|last| last.id == entry)
        }
        (
            StepKind::Check,
            &Compared::Skipped(Skipped::Previous { leader: sender, theirs, own, .. })
            | &Compared::Forbidden { reason: Reason::Logs { candidate: sender, theirs, own }, .. },
        ) => owner.id == sender && entry == theirs || is_deciding && entry == own,
        (StepKind::Check, &Compared::Request { entry: retry, first, .. }) => {
            is_deciding && [first, retry].contains(&entry)
        }
        (StepKind::Check, Compared::Forbidden { reason: Reason::Copies { entry: counted, copies, .. }, .. })
            if !copies.is_majority() =>
        {
            entry == *counted && simple_majority(copies).servers.contains(&owner.id)
        }
        (StepKind::Check, other) => is_deciding && other.entry() == Some(entry),
    }
}

/// Returns the fact about a server that the attack is about, if the picture doesn't show it anywhere else.
fn remark(attack: &Attack, server: &ServerView) -> Option<Remark> {
    let (text, abridged) = match attack.topic() {
        // The card of a decision hides the ring and the meter, which show the votes.
        Topic::Votes if attack.shown_step().is_some() => {
            let candidate = attack.decision.as_ref()?.server;
            let vote = server.vote.filter(|vote| *vote == candidate)?;
            (format!("voted for {vote}"), format!("for {vote}"))
        }
        Topic::Disk if server.log.last().is_some_and(|entry| !entry.durable) => {
            ("only in memory".to_owned(), "memory".to_owned())
        }
        Topic::Requests => {
            let value = Some(levels::holds(server)).filter(|value| !value.is_empty())?;
            (format!("has {value}"), value)
        }
        Topic::Members => {
            let members = cluster::voters(&server.membership);
            (format!("counts {members}"), members)
        }
        Topic::Votes | Topic::Disk | Topic::Other => return None,
    };
    Some(Remark { text, abridged: Some(abridged), is_result: false })
}
