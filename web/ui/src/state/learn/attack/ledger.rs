//! The receipts of the clients above the logs of the servers, as a picture of logs.
//!
//! The table has a few columns: first those that the damage or the [`Topic`] needs, and then the most telling others.
//! The topic also decides the small words at each entry and each server. Red comes only from the [`Harm`].

use raftarium_sim::core::{LogIndex, Mistake};
use raftarium_sim::levels::{self, Receipt, entry_at, receipts, telling_indexes};
use raftarium_sim::notation::{Cell, Commitment, Deleted, Picture, Row, Tile};
use raftarium_sim::{EntryView, Op, ServerView, View, World};

use crate::facts::names::{is_candidate, leader};
use crate::facts::slip::has;
use crate::picture::logs::cluster;
use crate::state::learn::attack::damage::{Damage, Harm, first_copy, server};
use crate::state::learn::attack::{Attack, Stage, Topic};

/// The number of entries that each log shows.
const COLUMNS: usize = 4;

/// The table of one moment.
pub(crate) struct Ledger<'a> {
    attack: &'a Attack,
    view: &'a View,
    world: &'a World,
    damage: Option<&'a Damage>,
    /// Newest first. A receipt is lost if the leader of the damage lacks its write.
    receipts: Vec<Receipt>,
}

impl<'a> Ledger<'a> {
    pub(crate) fn new(attack: &'a Attack, view: &'a View, world: &'a World) -> Self {
        let damage = attack.shown_damage();
        let forgetful = damage.and_then(|damage| match damage.harm {
            Harm::Lost { leader, .. } => server(&damage.view, leader),
            _ => None,
        });

        let mut receipts = receipts(view);
        for receipt in &mut receipts {
            receipt.is_lost = forgetful.is_some_and(|leader| lacks(leader, receipt));
        }
        Self { attack, view, world, damage, receipts }
    }

    /// Returns the row of the receipts, and below it the logs.
    pub(crate) fn picture(&self) -> Picture {
        let indexes = self.indexes();
        let receipts = indexes.iter().map(|&index| Cell::new(index, self.receipt(index))).collect();
        let mut rows = vec![Row { name: "Receipts".to_owned(), cells: receipts, ..Row::default() }];

        for server in &self.view.servers {
            let mut row = log_row(self.view, server, &indexes);
            row.facts.extend(self.note(server));
            for cell in &mut row.cells {
                cell.deleted = self.erased(server, cell.index);
                if let (Some(tile), Some(entry)) = (&mut cell.tile, entry_at(server, cell.index)) {
                    tile.is_harmed = self.is_harmed(entry);
                    self.annotate(tile, server, entry);
                }
            }
            rows.push(row);
        }
        Picture::new(&indexes, rows)
    }

    /// Returns the indexes of the columns, in order. They stay the same while a loss plays out.
    fn indexes(&self) -> Vec<LogIndex> {
        let view = self.damage.map_or(self.view, |damage| &damage.view);
        let mut wanted = self.indexes_of_damage();
        wanted.extend(self.indexes_of_topic(view));
        columns(wanted, view)
    }

    /// Returns the places of the damage. With the rule, people look for the same places.
    fn indexes_of_damage(&self) -> Vec<LogIndex> {
        let is_compared = matches!(self.attack.stage, Stage::WithoutRule | Stage::WithRule | Stage::Rule);
        let Some(damage) = self.damage.or(self.attack.damage.as_deref().filter(|_| is_compared)) else {
            return Vec::new();
        };

        match &damage.harm {
            Harm::Lost { receipt, .. } if self.damage.is_some() => {
                let fallback = damage.fallback(&damage.view).map(|entry| entry.id.index);
                [receipt.entry.index].into_iter().chain(fallback).collect()
            }
            Harm::Lost { receipt, .. } => {
                // A retry puts the write at another index.
                let retried = self.receipts.iter().find(|other| other.write == receipt.write);
                vec![retried.unwrap_or(receipt).entry.index]
            }
            &Harm::Differ { index, .. } => vec![index],
            &Harm::Twice { first, second, .. } => vec![first, second],
            Harm::TwoLeaders { .. } | Harm::Other(_) => Vec::new(),
        }
    }

    fn indexes_of_topic(&self, view: &View) -> Option<LogIndex> {
        let entries = view.servers.iter().flat_map(|server| &server.log);
        let is_needed = |entry: &&EntryView| match self.attack.topic() {
            Topic::Members => entry.membership.is_some(),
            Topic::Disk => !entry.durable,
            Topic::Copies | Topic::Votes | Topic::Terms | Topic::Requests => false,
        };
        entries.filter(is_needed).map(|entry| entry.id.index).max()
    }

    /// Returns the write that a client knows to be confirmed at an index.
    fn receipt(&self, index: LogIndex) -> Option<Tile> {
        let here = || self.receipts.iter().filter(|receipt| receipt.entry.index == index);
        let receipt = here().find(|receipt| receipt.is_lost).or_else(|| here().next())?;
        Some(Tile {
            term: receipt.entry.term,
            command: receipt.write.clone(),
            commitment: Commitment::Receipt,
            is_harmed: receipt.is_lost,
            ..Tile::default()
        })
    }

    /// Returns the fact about a server that the topic needs.
    fn note(&self, server: &ServerView) -> Option<String> {
        match self.attack.topic() {
            Topic::Copies | Topic::Disk => None,
            Topic::Votes => Some(server.vote.map_or_else(|| "no vote".to_owned(), |id| format!("voted for {id}"))),
            Topic::Terms => Some(format!("in term {}", server.term)),
            Topic::Requests => Some(levels::holds(server)).filter(|it| !it.is_empty()).map(|it| format!("has {it}")),
            Topic::Members => Some(format!("uses {}", cluster::voters(&server.membership))),
        }
    }

    /// Returns the confirmed write that the loss has erased from a log at this index.
    fn erased(&self, of: &ServerView, index: LogIndex) -> Option<Deleted> {
        let before = entry_at(server(&self.damage?.view, of.id)?, index)?;
        let is_kept = entry_at(of, index).is_some_and(|now| now.id == before.id);
        if is_kept || !self.is_lost(before) {
            return None;
        }
        Some(Deleted { text: before.op.as_ref()?.to_string(), is_harmed: true })
    }

    fn is_lost(&self, entry: &EntryView) -> bool {
        self.receipts.iter().any(|receipt| receipt.is_lost && receipt.entry == entry.id)
    }

    /// Adds the fact about an entry that the topic needs.
    fn annotate(&self, tile: &mut Tile, of: &ServerView, entry: &EntryView) {
        match self.attack.topic() {
            Topic::Disk => tile.note = (!entry.durable).then_some("memory"),
            Topic::Requests => {
                if let Some(number) = self.world.request_in(entry.id).and_then(|request| request.sequence) {
                    tile.command = format!("{} #{}", tile.command, number.0);
                    tile.note = first_copy(of, entry, self.world).map(|_| "again");
                }
            }
            Topic::Copies | Topic::Votes | Topic::Terms | Topic::Members => {}
        }
    }

    fn is_harmed(&self, entry: &EntryView) -> bool {
        self.is_lost(entry) || self.damage.is_some_and(|damage| damage.harms(entry.id))
    }

    /// Tells which harm the red entries show, or else what the topic adds to the table.
    pub(crate) fn caption(&self) -> Option<String> {
        self.caption_of_harm().or_else(|| self.caption_of_topic().map(str::to_owned))
    }

    fn caption_of_harm(&self) -> Option<String> {
        let damage = self.damage?;
        let is_stored = |receipt: &Receipt| self.view.servers.iter().any(|server| has(server, receipt));
        // The newest leader prevails only if servers refuse older terms. Otherwise, the leaders race.
        let terms_decide = self.attack.mistake() != Some(Mistake::ObeyEarlierTerms);
        let is_unrivalled = |id| terms_decide && leader(&damage.view).is_some_and(|newest| newest.id == id);

        Some(match &damage.harm {
            Harm::Lost { .. } if !self.receipts.iter().any(|receipt| receipt.is_lost && is_stored(receipt)) => {
                "Red: confirmed, and erased.".to_owned()
            }
            Harm::Lost { leader, .. } if damage.spreads() && is_unrivalled(*leader) => {
                "Red: the leader is missing it, and will erase it.".to_owned()
            }
            Harm::Lost { leader, .. } => format!("Red: confirmed, but {leader} is missing it."),
            Harm::Differ { odd, .. } => format!("Red: {odd} keeps a wrong entry."),
            Harm::Twice { .. } => "Red: the same request again.".to_owned(),
            Harm::TwoLeaders { .. } | Harm::Other(_) => return None,
        })
    }

    fn caption_of_topic(&self) -> Option<&'static str> {
        match self.attack.topic() {
            Topic::Copies => Some("Each row shows the writes that one server has stored."),
            Topic::Disk => Some("A crash erases the memory, but not the disk."),
            Topic::Requests => Some("The client gives each request a number."),
            Topic::Members => Some("A list of members is an entry, too."),
            _ if self.view.servers.iter().any(has_retry) => Some("Dashed: not committed yet, so the client retries."),
            Topic::Votes | Topic::Terms => None,
        }
    }
}

/// Returns the indexes of a table, in order: the `wanted` ones, and as many telling ones as fit.
pub(super) fn columns(mut wanted: Vec<LogIndex>, view: &View) -> Vec<LogIndex> {
    for index in (COLUMNS - 1..=COLUMNS + 1).flat_map(|most| telling_indexes(view, most)) {
        // A no-op, or the start of a client's session, tells nothing.
        let mut entries = view.servers.iter().filter_map(|server| entry_at(server, index));
        if entries.any(|entry| entry.op.is_some() || entry.membership.is_some()) {
            wanted.push(index);
        }
    }

    let mut chosen = Vec::new();
    for index in wanted {
        if chosen.len() < COLUMNS && index > LogIndex::ZERO && !chosen.contains(&index) {
            chosen.insert(chosen.partition_point(|other| *other < index), index);
        }
    }
    chosen
}

/// Returns the log of a server. Only a leader or a crashed server has its role beside it: the ring shows elections.
pub(super) fn log_row(view: &View, server: &ServerView, indexes: &[LogIndex]) -> Row {
    let mut row = cluster::row(view, server, indexes);
    if is_candidate(server) {
        row.facts.clear();
    }
    row
}

/// Whether a leader lacks a confirmed write. It has those in its snapshot, and those that it confirms itself later.
fn lacks(leader: &ServerView, receipt: &Receipt) -> bool {
    receipt.entry.index > leader.base.index && receipt.entry.term != leader.term && !has(leader, receipt)
}

/// Whether a log ends with two copies of a write that isn't committed.
fn has_retry(server: &ServerView) -> bool {
    let mut open = server.log.iter().rev().take_while(|entry| !entry.committed).map(|entry| entry.op.as_ref());
    open.next().is_some_and(|last| matches!(last, Some(Op::Put { .. })) && open.next() == Some(last))
}
