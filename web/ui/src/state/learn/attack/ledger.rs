//! The receipts of the clients above the logs of the servers, as data for a table.
//!
//! The table has a few columns: first those that the damage or the [`Topic`] needs, and then the most telling others.
//! The topic also decides the small words under each entry and each server. Red comes only from the [`Harm`].

use raftarium_sim::core::{LogIndex, Membership, Mistake, Role, Term};
use raftarium_sim::levels::{self, Receipt, entry_at, receipts, telling_indexes};
use raftarium_sim::{EntryView, Op, ServerView, View, World};

use crate::facts::names::{is_no_op, leader};
use crate::facts::slip::has;
use crate::state::learn::attack::damage::{Damage, Harm, first_copy, server};
use crate::state::learn::attack::{Attack, Stage, Topic};

/// The number of entries that each log shows.
pub(crate) const COLUMNS: usize = 4;

/// The table of one moment.
pub(crate) struct Ledger<'a> {
    attack: &'a Attack,
    view: &'a View,
    world: &'a World,
    damage: Option<&'a Damage>,
    /// Newest first. A receipt is lost if the leader of the damage lacks its write.
    receipts: Vec<Receipt>,
}

/// A place in the log of a server.
pub(crate) struct Cell {
    pub(crate) entry: Option<Stored>,
    /// The confirmed write that the loss has erased here.
    pub(crate) erased: Option<String>,
}

/// An entry.
pub(crate) struct Stored {
    pub(crate) write: String,
    pub(crate) term: Term,
    /// The fact about the entry that the topic needs, such as "term 2".
    pub(crate) tag: Option<String>,
    /// Whether this fact is the danger of the level: the entry is only in memory, or repeats a request.
    pub(crate) is_notable: bool,
    pub(crate) is_committed: bool,
    pub(crate) is_wrong: bool,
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

    /// Returns the indexes of the columns, in order. They stay the same while a loss plays out.
    pub(crate) fn indexes(&self) -> Vec<LogIndex> {
        let view = self.damage.map_or(self.view, |damage| &damage.view);
        let mut wanted = self.indexes_of_damage();
        wanted.extend(self.indexes_of_topic(view));
        // An entry without a write tells nothing.
        let entries = |index: LogIndex| view.servers.iter().filter_map(move |server| entry_at(server, index));
        let telling = (COLUMNS - 1..=COLUMNS + 1).flat_map(|most| telling_indexes(view, most));
        wanted.extend(telling.filter(|index| entries(*index).any(|entry| !is_no_op(entry))));

        let mut chosen = Vec::new();
        for index in wanted {
            if chosen.len() < COLUMNS && !chosen.contains(&index) {
                chosen.insert(chosen.partition_point(|other| *other < index), index);
            }
        }
        chosen
    }

    /// Returns the places of the damage. With the rule, people look for the same places.
    fn indexes_of_damage(&self) -> Vec<LogIndex> {
        let is_compared = matches!(self.attack.stage, Stage::WithoutRule | Stage::WithRule);
        let Some(damage) = self.damage.or(self.attack.damage.as_deref().filter(|_| is_compared)) else {
            return Vec::new();
        };

        match &damage.harm {
            Harm::Lost { receipt, .. } if self.damage.is_some() => {
                let first = self.receipts.iter().rev().find(|other| other.is_lost).map(|other| other.entry.index);
                let fallback = damage.fallback(&damage.view).map(|entry| entry.id.index);
                [Some(receipt.entry.index), first, fallback].into_iter().flatten().collect()
            }
            Harm::Lost { .. } => {
                let own = self.receipts.iter().find(|receipt| self.attack.stake() == Some(&receipt.write));
                own.into_iter().chain(self.receipts.first()).map(|receipt| receipt.entry.index).collect()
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
    pub(crate) fn receipt(&self, index: LogIndex) -> Option<&Receipt> {
        let here = || self.receipts.iter().filter(|receipt| receipt.entry.index == index);
        here().find(|receipt| receipt.is_lost).or_else(|| here().next())
    }

    /// Returns the word beside the name of a server.
    pub(crate) fn role(&self, server: &ServerView) -> Option<&'static str> {
        match server.role {
            None => Some("down"),
            Some(Role::Leader) if self.view.is_old_leader(server) => Some("old leader"),
            Some(Role::Leader) => Some("leader"),
            Some(_) => None,
        }
    }

    /// Returns the fact about a server that the topic needs.
    pub(crate) fn note(&self, server: &ServerView) -> Option<String> {
        match self.attack.topic() {
            Topic::Copies | Topic::Disk => None,
            Topic::Votes => Some(server.vote.map_or_else(|| "no vote".to_owned(), |id| format!("voted for {id}"))),
            Topic::Terms => Some(format!("in term {}", server.term)),
            Topic::Requests => Some(levels::holds(server)).filter(|it| !it.is_empty()).map(|it| format!("has {it}")),
            Topic::Members => Some(format!("uses {}", members(&server.membership))),
        }
    }

    pub(crate) fn cell(&self, of: &ServerView, index: LogIndex) -> Cell {
        let entry = entry_at(of, index);
        let before = self.damage.and_then(|damage| entry_at(server(&damage.view, of.id)?, index));
        let erased = before.filter(|before| self.is_lost(before) && entry.is_none_or(|now| now.id != before.id));

        Cell {
            entry: entry.map(|entry| self.stored(of, entry)),
            erased: erased.and_then(|entry| entry.op.as_ref()).map(ToString::to_string),
        }
    }

    fn is_lost(&self, entry: &EntryView) -> bool {
        self.receipts.iter().any(|receipt| receipt.is_lost && receipt.entry == entry.id)
    }

    fn stored(&self, of: &ServerView, entry: &EntryView) -> Stored {
        let topic = self.attack.topic();
        let is_repeated = topic == Topic::Requests && first_copy(of, entry, self.world).is_some();
        let number = || self.world.request_in(entry.id)?.sequence;
        let tag = match topic {
            Topic::Copies | Topic::Votes => None,
            Topic::Terms => Some(format!("term {}", entry.id.term)),
            Topic::Disk => Some(if entry.durable { "on disk" } else { "memory" }.to_owned()),
            Topic::Requests if is_repeated => number().map(|number| format!("#{} again", number.0)),
            Topic::Requests => number().map(|number| format!("#{}", number.0)),
            Topic::Members => entry.membership.as_ref().map(|_| "members".to_owned()),
        };

        let is_wrong = match self.damage.map(|damage| (&damage.harm, &damage.view)) {
            Some((&Harm::Differ { index, odd, .. }, view)) => {
                server(view, odd).and_then(|odd| entry_at(odd, index)).is_some_and(|odd| odd.id == entry.id)
            }
            Some((&Harm::Twice { second, .. }, _)) => entry.id.index == second,
            _ => self.is_lost(entry),
        };
        let write = entry.op.as_ref().map(ToString::to_string).or_else(|| entry.membership.as_ref().map(members));
        Stored {
            write: write.unwrap_or_else(|| "empty".to_owned()),
            term: entry.id.term,
            tag,
            is_notable: is_repeated || topic == Topic::Disk && !entry.durable,
            is_committed: entry.committed,
            is_wrong,
        }
    }

    /// Explains the marks in the table.
    pub(crate) fn legend(&self) -> String {
        let Some(damage) = self.damage else { return self.legend_of_topic().to_owned() };
        let is_stored = |receipt: &Receipt| self.view.servers.iter().any(|server| has(server, receipt));
        // The newest leader prevails only if servers refuse older terms. Otherwise, the leaders race.
        let terms_decide = self.attack.mistake() != Some(Mistake::ObeyEarlierTerms);
        let is_unrivalled = |id| terms_decide && leader(&damage.view).is_some_and(|newest| newest.id == id);

        match &damage.harm {
            Harm::Lost { .. } if !self.receipts.iter().any(|receipt| receipt.is_lost && is_stored(receipt)) => {
                "Red: confirmed, and erased.".to_owned()
            }
            Harm::Lost { leader, .. } if damage.spreads() && is_unrivalled(*leader) => {
                "Red: a leader lacks it, and will erase it.".to_owned()
            }
            Harm::Lost { leader, .. } => format!("Red: confirmed, but {leader} lacks it."),
            Harm::Differ { odd, .. } => format!("Red: {odd} keeps a wrong entry."),
            Harm::Twice { .. } => "Red: the same request again.".to_owned(),
            Harm::TwoLeaders { .. } | Harm::Other(_) => self.legend_of_topic().to_owned(),
        }
    }

    fn legend_of_topic(&self) -> &'static str {
        match self.attack.topic() {
            Topic::Disk => "A crash erases the memory, but not the disk.",
            Topic::Requests => "The client gives each request a number.",
            Topic::Members => "A list of members is an entry, too.",
            _ if self.view.servers.iter().any(has_retry) => "Dashed: not committed yet, so the client retries.",
            Topic::Copies | Topic::Votes | Topic::Terms => "Dashed: not committed yet.",
        }
    }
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

/// Returns the voters in short: `S1–S3`, or `S1,2,5`.
fn members(membership: &Membership) -> String {
    match membership.voters() {
        all @ [first, .., last] if last.0.abs_diff(first.0) + 1 == all.len() as u64 => format!("{first}–{last}"),
        all => format!("S{}", all.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join(",")),
    }
}
