//! Draws the logs of a troubled cluster. They are only a proposal: the whiteboard decides whether they can arise.

use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, Term};

use crate::outlook::log::{Log, majority};
use crate::outlook::plan::can_win;
use crate::swarm::dice::Dice;
use crate::whiteboard::{Board, Members, OriginVerdict, Server, id_of};

/// The chance that a follower gets entries in a troubled term. With more, logs seldom conflict.
const REACHED_PERCENT: u64 = 35;
/// The chance that a follower gets old entries from the last leader. This usually leaves three or four copies.
const SPREAD_PERCENT: u64 = 55;

#[derive(Clone, Copy)]
pub(super) struct Shape {
    pub(super) servers: usize,
    /// The number of entries that a majority has before the trouble begins.
    pub(super) calm: u64,
    pub(super) length_max: u64,
    pub(super) term_max: u64,
}

impl Shape {
    /// Returns the shape of five logs that fit a phone, and leave a colour for one more term.
    pub(super) const fn of_five(calm: u64) -> Self {
        Self { servers: 5, calm, length_max: 7, term_max: 6 }
    }

    pub(super) fn draw(self, dice: &mut Dice) -> Vec<Log> {
        let mut logs = self.calm_logs(dice);

        let first = logs[0].last().term.0 + 1;
        for term in first..=self.term_max.min(first + dice.between(2, 3)) {
            self.reign(dice, &mut logs, Term(term));
        }
        dice.shuffle(&mut logs);
        logs
    }

    /// Returns logs without conflicts. The first one is the longest.
    fn calm_logs(self, dice: &mut Dice) -> Vec<Log> {
        let of_first_term = dice.between(1, self.calm + 1);
        let log = Log::from_iter((1..=self.calm).map(|index| Term(1 + u64::from(index > of_first_term))));

        let mut logs = vec![log; self.servers];
        for behind in &mut logs[majority(self.servers)..] {
            *behind = behind.prefix(LogIndex(self.calm.saturating_sub(dice.one_of(&[0, 0, 1, 2])).max(1)));
        }
        logs
    }

    /// Lets some winner append entries, and send parts of its log to some followers.
    fn reign(self, dice: &mut Dice, logs: &mut [Log], term: Term) {
        let leader = &mut logs[some_winner(dice, logs)];
        let length = self.length_max.min(length(leader) + dice.one_of(&[0, 1, 1, 1, 2, 2]));
        leader.extend_to(EntryId::new(LogIndex(length), term));

        let leader = leader.clone();
        replicate(dice, &leader, logs, REACHED_PERCENT);
    }
}

/// Lets one more leader replicate entries of earlier terms, as in Figure 8 (c) of the paper. Such entries can get many
/// copies without becoming safe. With an `own_term`, the leader first appends an entry of that term.
pub(super) fn spread_old_entries(dice: &mut Dice, logs: &mut [Log], own_term: Option<Term>) {
    let leader = &mut logs[some_winner(dice, logs)];
    if let Some(term) = own_term {
        leader.extend_to(EntryId::new(leader.last().index.next(), term));
    }

    let leader = leader.clone();
    replicate(dice, &leader, logs, SPREAD_PERCENT);
}

fn some_winner(dice: &mut Dice, logs: &[Log]) -> usize {
    let winners = Vec::from_iter((0..logs.len()).filter(|&server| can_win(logs, server)));
    dice.one_of(&winners)
}

/// Gives each follower some of its missing entries, with a chance of `percent`.
fn replicate(dice: &mut Dice, leader: &Log, followers: &mut [Log], percent: u64) {
    for follower in followers {
        let agreed = leader.agreement(follower).0;
        if agreed < length(leader) && dice.percent(percent) {
            *follower = leader.prefix(LogIndex(dice.between(agreed + 1, length(leader))));
        }
    }
}

pub(super) fn length(log: &Log) -> u64 {
    log.last().index.0
}

pub(super) fn terms(log: &Log) -> Vec<Term> {
    log.entries().map(|entry| entry.term).collect()
}

/// Returns the position of the newest log that fits.
pub(super) fn newest(logs: &[Log], fits: impl Fn(&Log) -> bool) -> Option<usize> {
    (0..logs.len()).filter(|&server| fits(&logs[server])).max_by_key(|&server| logs[server].rank())
}

/// Returns a board with the servers S1, S2 and so on.
pub(super) fn board(logs: impl IntoIterator<Item = Vec<Term>>) -> Board {
    let server = |(position, log): (usize, Vec<Term>)| Server {
        name: id_of(position).to_string(),
        log: log.into_iter().map(Into::into).collect(),
        ..Server::default()
    };
    Board {
        question: Vec::new(),
        first_index: 1,
        servers: logs.into_iter().enumerate().map(server).collect(),
        members: Members::Fixed,
        lines: Vec::new(),
        unread: Vec::new(),
        unused: Vec::new(),
        is_prose_checked: false,
        newcomers: Vec::new(),
        changes: raftarium_core::Mistakes::NONE,
        change_lines: Vec::new(),
        readings: Vec::new(),
    }
}

/// Returns a board with a question, by which the whiteboard selects a server or an entry.
pub(super) fn asking(board: &Board, question: String) -> Board {
    Board { question: vec![question], ..board.clone() }
}

pub(super) fn can_arise(board: &Board) -> bool {
    matches!(board.verdict(), OriginVerdict::Possible(_))
}
