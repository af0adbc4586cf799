//! Brings a stage to the state on a board.
//!
//! The start is the end of the board's [`Past`]. A term whose leader is gone has left nothing but logs, terms and votes,
//! so its results go straight onto the disks, which keeps runs and links short. A disk can't hold a leadership. The core
//! therefore plays the history from the election of the oldest server that still leads.

use alloc::vec::Vec;
use core::num::NonZeroU32;
use core::time::Duration;

use raftarium_core::{EntryId, LogIndex, Mistakes, NodeId, Persistent, Settings, Term};

use super::labels::Labels;
use super::large::Reach;
use super::small::write;
use super::{ManualWorld, PAUSE, Refusal, words};
use crate::model::command::Command;
use crate::model::disk::DiskSettings;
use crate::model::host::HostSettings;
use crate::model::initial::{Initial, InitialContent, InitialEntry};
use crate::model::manual::{ELECTION_TIMEOUT, HEARTBEAT};
use crate::model::order::Order;
use crate::model::paper;
use crate::model::setup::Setup;
use crate::outlook::log::{Log, majority};
use crate::outlook::plan::{Reign, Send};
use crate::whiteboard::board::{Board, Status, id_of};
use crate::whiteboard::changes;
use crate::whiteboard::history::Leader;
use crate::whiteboard::origin::Origin;
use crate::whiteboard::past::{Past, elects, replay, term_of};
use crate::world::World;

/// A leader sends all entries of the longest log without waiting.
const IN_FLIGHT: u32 = 1_000;
/// A snapshot travels in one message.
const CHUNK_BYTES: NonZeroU32 = NonZeroU32::new(1 << 20).expect("it is not zero");

/// The past of a board, split into the part on the disks and the part that the core plays.
struct Start<'a> {
    board: &'a Board,
    past: &'a Past,
    /// The logs before the played terms.
    logs: Vec<Log>,
    played: Vec<Reign>,
}

impl ManualWorld {
    pub(crate) fn start(board: &Board, origin: &Origin) -> Result<Self, Refusal> {
        let start = Start::of(board, origin).ok_or("No run is known in which these servers lead.")?;

        // A history follows Raft's own rules. A board without one may need its changed rules from the beginning, but
        // the restarts that prepare its servers must keep the stated logs, terms and votes.
        let forgetful = Persistent::ALL.into_iter().fold(Mistakes::NONE, Mistakes::forgetting);
        let plays_history = origin.past.reigns.is_some() && !start.played.is_empty();
        let mistakes = if plays_history { Mistakes::NONE } else { changes::without(board.changes, forgetful) };
        let mut stage = Self::new(board, (0..start.logs.len()).map(|server| start.disk(server)).collect(), mistakes)?;
        for reign in &start.played {
            start.play(&mut stage, reign)?;
        }

        for ((id, server), &term) in stage.ids().zip(&board.servers).zip(&origin.past.terms) {
            let leads = origin.leaders.iter().any(|leader| id_of(leader.server) == id);
            if !leads && (stage.term(id) < term || stage.leads(id)) {
                stage.reach_term(id, term)?;
                stage.restart(id)?;
            }
            if server.status == Status::Down {
                stage.stop(id)?;
            }
        }

        stage.changes = board.changes;
        stage.ids().try_for_each(|server| stage.change_rules(server))?;
        stage.pass(PAUSE);
        Ok(stage)
    }

    fn new(board: &Board, initial: Vec<Initial>, mistakes: Mistakes) -> Result<Self, Refusal> {
        let raft = Settings {
            election_timeout_min: ELECTION_TIMEOUT,
            election_timeout_max: ELECTION_TIMEOUT,
            heartbeat_interval: HEARTBEAT,
            // A follower can then get any part of a log.
            max_append_entries: 1,
            max_in_flight_appends: IN_FLIGHT,
            mistakes,
            ..paper::settings(Settings::plain())
        };
        let disk = DiskSettings { write_min: Duration::ZERO, write_max: Duration::ZERO, ..DiskSettings::default() };
        let hosts = Vec::from([HostSettings { chunk_bytes: CHUNK_BYTES, ..HostSettings::default() }]);
        let setup = Setup { servers: board.servers.len() as u32, raft, disk, hosts, initial, ..Setup::default() };
        let names = board.names();
        let world = World::new(setup).map_err(|error| words::impossible_start(&error, names.naming()))?;

        let mut stage = Self {
            world,
            names,
            commands: Vec::new(),
            delayed: Vec::new(),
            labels: Labels::of(board),
            changes: mistakes,
            groups: Vec::new(),
            have_members_changed: false,
            decisions: Vec::new(),
            journal: None,
        };
        stage.pairs().try_for_each(|(from, to)| stage.command(Command::Clog { from, to, both: true }))?;
        Ok(stage)
    }
}

impl<'a> Start<'a> {
    /// Returns `None` if no election is known that gives the board its leaders.
    fn of(board: &'a Board, origin: &'a Origin) -> Option<Self> {
        let past = &origin.past;
        let Some(first) = origin.leaders.iter().map(|leader| leader.term).min() else {
            return (past.terms.len() == board.servers.len()).then(|| Self {
                board,
                past,
                logs: board.logs(),
                played: Vec::new(),
            });
        };

        let (after_first, mut played) = match (&past.reigns, origin.leaders.as_slice()) {
            (Some(reigns), _) => {
                let place = reigns.iter().position(|reign| term_of(reign) == first)?;
                (replay(reigns, board.servers.len()).nth(place)?, reigns[place..].to_vec())
            }
            (None, [leader]) => (board.logs(), Vec::from([last_reign(board, past, leader)?])),
            (None, _) => return None,
        };

        // The older entries that the first leader sends can be on the disks, too. They cost it no vote.
        let logs = Vec::from_iter(after_first.iter().map(|log| log.before(first)));
        played[0].sends.retain(|send| after_first[send.to].last().term == first);
        Some(Self { board, past, logs, played })
    }

    /// Returns the disk of a server before the played terms.
    fn disk(&self, server: usize) -> Initial {
        let own_term = self.past.terms[server];
        let takes_part = |reign: &&Reign| elects(reign, server) || reign.sends.iter().any(|send| send.to == server);
        let (term, vote) = match self.played.iter().find(takes_part) {
            Some(reign) if elects(reign, server) => (Term(term_of(reign).0 - 1), None),
            Some(reign) if term_of(reign) < own_term => (term_of(reign), None),
            _ if own_term == Term(0) => (own_term, None),
            _ => (own_term, self.board.servers[server].vote.or(self.past.vote(server).map(id_of))),
        };

        let entry = |id: EntryId| match self.board.command(id) {
            "" => InitialEntry { term: id.term, content: InitialContent::NoOp },
            command => InitialEntry { term: id.term, content: InitialContent::Op(write(command, id.index)) },
        };
        let log = self.logs[server].entries().map(entry).collect();
        Initial { server: id_of(server), term, vote, commit: self.commit_on_disk(server), membership: None, log }
    }

    fn stated_commit(&self, server: usize) -> LogIndex {
        self.board.servers[server].commit.unwrap_or_default()
    }

    fn commit_on_disk(&self, server: usize) -> LogIndex {
        let log = &self.logs[server];
        let mut commit = self.stated_commit(server).min(log.last().index);
        let Some(first) = self.played.first() else { return commit };

        // Each follower learns the commit index that the leader has at its election.
        if server == first.leader && commit < self.stated_commit(server) {
            commit = first.sends.iter().filter_map(|send| self.board.servers[send.to].commit).fold(commit, Ord::min);
        }

        // A later leader commits the entries that a deposed leader or a majority still lacks.
        if self.played.len() > 1 {
            let mut shared = Vec::from_iter(self.logs.iter().map(|other| other.agreement(log)));
            commit = commit.min(shared[first.leader]);
            shared.sort_unstable();
            commit = commit.min(shared[shared.len() - majority(shared.len())]);
        }
        commit
    }

    /// Plays the term of a leader.
    fn play(&self, stage: &mut ManualWorld, reign: &Reign) -> Result<(), Refusal> {
        let (leader, term) = (id_of(reign.leader), term_of(reign));
        let voters = Vec::from_iter(reign.voters.iter().copied().map(id_of));
        stage.wins(leader, Some(term), Some(&voters))?;

        let base = stage.leader(leader)?.log().last().index;
        for index in (base.0 + 1..=base.0 + reign.appends).map(LogIndex) {
            stage.appends(leader, 1, self.board.command(EntryId::new(index, term)))?;
        }

        // The acknowledgements wait. The leader hears them up to each stated commit index, and tells the servers that have it.
        let followers = Vec::from_iter(reign.sends.iter().map(|send| id_of(send.to)));
        stage.without_leftovers(|stage| {
            send(stage, leader, reign.sends.clone(), base)?;
            for heard in self.commits(reign, base) {
                stage.hear(leader, &followers, heard)?;
                let mut informed = reign.sends.clone();
                informed.retain(|send| self.stated_commit(send.to) == heard);
                // A follower with a shorter log rejects the first heartbeat.
                (0..2).try_for_each(|_| send(stage, leader, informed.clone(), heard))?;
            }
            Ok(())
        })
    }

    /// Returns the stated commit indexes after `base` that a leader reaches, in ascending order.
    fn commits(&self, reign: &Reign, base: LogIndex) -> Vec<LogIndex> {
        // A deposed leader leaves the commits that it doesn't know of to its successors.
        let is_deposed = self.played.iter().any(|other| other.term > reign.term);
        let limit = self.board.servers[reign.leader].commit.filter(|_| is_deposed).unwrap_or(LogIndex::MAX);

        let mut commits = Vec::from_iter((0..self.logs.len()).map(|server| self.stated_commit(server)));
        commits.retain(|&commit| base < commit && commit <= limit);
        commits.sort_unstable();
        commits.dedup();
        commits
    }
}

/// Returns the term of the only leader of a board without a history. `None` if it has too few voters, or if a log has a
/// later term.
fn last_reign(board: &Board, past: &Past, leader: &Leader) -> Option<Reign> {
    let (logs, term) = (board.logs(), leader.term);
    let base = logs[leader.server].before(term).last();
    let appends = logs[leader.server].last().index.0 - base.index.0;

    let mut reign = Reign { leader: leader.server, term: Some(term), voters: Vec::new(), appends, sends: Vec::new() };
    for (server, log) in logs.iter().enumerate().filter(|(server, _)| *server != leader.server) {
        let is_free = past.terms[server] >= term && !leader.opponents.contains(&server);
        if is_free && changes::allows_vote(board.changes, base, log.before(term).last()) {
            reign.voters.push(server);
        }
        if log.last().term == term {
            reign.sends.push(Send { to: server, through: log.last().index });
        }
    }

    let votes = changes::votes_to_win(board.changes, logs.len());
    past.choose_voters(&mut reign, votes);
    (reign.voters.len() + 1 >= votes && logs.iter().all(|log| log.last().term <= term)).then_some(reign)
}

/// Sends each follower its part of the log. The leader hears acknowledgements only up to `heard`.
fn send(stage: &mut ManualWorld, leader: NodeId, mut sends: Vec<Send>, heard: LogIndex) -> Result<(), Refusal> {
    sends.order_by_key(|send| send.through);
    for same in sends.chunk_by(|one, other| one.through == other.through) {
        let followers = Vec::from_iter(same.iter().map(|send| id_of(send.to)));
        stage.replicate(leader, &followers, Reach { sent: same[0].through, heard })?;
    }
    Ok(())
}
