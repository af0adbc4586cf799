//! Writes a moment of any run on a board.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

#[cfg(feature = "lessons")]
use raftarium_core::Skipped;
use raftarium_core::{EntryId, LogIndex, Mistakes, Role};

use super::board::{Board, Entry, INDEX_MAX, Members, SERVERS_MAX, Server, Status, TERM_MAX, id_of};
use super::changes;
use super::read::{ReadError, command};
#[cfg(feature = "lessons")]
use crate::attacks::{Compared, Decision};
use crate::model::command::Command;
use crate::model::text::{commas, count, seconds};
use crate::outlook::doubt::{self, Doubt};
use crate::outlook::log::Log;
use crate::outlook::pending::Logs;
use crate::timeline::Timeline;
use crate::world::view::{ServerView, View};

/// Longer logs are hard to survey, so the board leaves out entries that change no answer.
const LENGTH_MAX: u64 = 40;

impl Board {
    /// Returns the voters at the current moment. Messages under way are lost, and unfinished writes are complete.
    /// The board keeps the changed rules if all servers share them and a text can state them.
    ///
    /// # Errors
    ///
    /// If the cluster exceeds a limit of the board.
    pub fn of_moment(timeline: &Timeline) -> Result<Self, ReadError> {
        let mut rules = timeline.world().servers().iter().map(|server| server.config.settings().mistakes);
        let first = rules.next().unwrap_or_default();
        let read_back =
            changes::lines(first).iter().try_fold(Mistakes::NONE, |so_far, line| changes::read(line, so_far)?.ok());

        let is_kept = read_back == Some(first) && rules.all(|other| other == first);
        Self::of_moment_under(timeline, if is_kept { first } else { Mistakes::NONE })
    }

    fn of_moment_under(timeline: &Timeline, rules: Mistakes) -> Result<Self, ReadError> {
        let (world, view) = (timeline.world(), timeline.view());
        let all_logs = Logs::of(world);
        let settled = doubt::settled_membership(world, &all_logs).filter(|_| !world.is_recorded());
        let is_voter = |server: &&ServerView| settled.as_ref().is_none_or(|membership| membership.is_voter(server.id));
        let voters = Vec::from_iter(view.servers.iter().filter(is_voter));

        let whole = |server: &&ServerView| {
            let mut log = all_logs.covered(server.base);
            server.log.iter().for_each(|entry| log.extend_to(entry.id));
            log
        };
        let logs = Vec::from_iter(voters.iter().map(whole));
        let indexes = shown_indexes(&voters, &logs);
        check_limits(&voters, &indexes)?;

        let changes = if changes::check(rules, voters.len()).is_ok() { rules } else { Mistakes::NONE };
        let doubt = match doubt::voters(world, &all_logs, timeline.commands()) {
            Err(Doubt::RuleOff) if !changes.is_empty() => None,
            voters => voters.err(),
        };
        let has_changed = timeline
            .commands()
            .iter()
            .any(|timed| timed.at <= world.now() && matches!(timed.command, Command::ChangeMembership { .. }));
        let has_other_start = world.setup().initial.iter().any(|initial| initial.membership.is_some())
            || voters.len() != world.setup().servers as usize;
        let members = match settled {
            None if !world.is_recorded() => Members::Changing,
            _ if has_changed || has_other_start || world.is_recorded() => Members::Changed,
            _ => Members::Fixed,
        };

        let is_shortened = logs.iter().any(|log| log.last().index.0 > indexes.len() as u64);
        let servers = voters.iter().zip(&logs).map(|(voter, log)| server(voter, log, &voters, &indexes)).collect();
        let question = remarks(&view, doubt, is_shortened.then_some(&indexes));
        Ok(Self {
            question,
            first_index: 1,
            servers,
            members,
            lines: Vec::new(),
            unread: Vec::new(),
            unused: Vec::new(),
            is_prose_checked: false,
            newcomers: Vec::new(),
            changes,
            change_lines: Vec::new(),
            readings: Vec::new(),
        })
    }
}

#[cfg(feature = "lessons")]
impl Decision {
    /// Returns the text of a whiteboard with the logs just before the decision. `None` if the rule compares something
    /// that a whiteboard doesn't have.
    #[must_use]
    pub fn whiteboard(&self) -> Option<String> {
        if matches!(
            self.compared,
            Compared::Skipped(Skipped::Disk { .. } | Skipped::Members { .. }) | Compared::Request { .. }
        ) {
            return None;
        }

        let mut timeline = Timeline::replay(self.with_rule.clone()).ok()?;
        timeline.seek(self.before.now);
        Some(Board::of_moment_under(&timeline, Mistakes::NONE).ok()?.logs_text())
    }
}

/// Returns all indexes, or for long logs only those at which a term, a log or a commit index ends.
fn shown_indexes(voters: &[&ServerView], logs: &[Log]) -> Vec<LogIndex> {
    let longest = logs.iter().map(|log| log.last().index.0).max().unwrap_or(0);
    if longest <= LENGTH_MAX {
        return (1..=longest).map(LogIndex).collect();
    }

    let ends = logs.iter().flat_map(Log::ends).map(|end| end.index);
    let mut indexes = Vec::from_iter(ends.chain(voters.iter().map(|voter| voter.commit)).filter(|index| index.0 > 0));
    indexes.sort_unstable();
    indexes.dedup();
    indexes
}

fn check_limits(voters: &[&ServerView], indexes: &[LogIndex]) -> Result<(), ReadError> {
    let term = voters.iter().map(|voter| voter.term.0).max().unwrap_or(0);
    let limits = [
        ("voters", voters.len() as u64, SERVERS_MAX as u64),
        ("terms", term, TERM_MAX),
        ("indexes that matter", indexes.len() as u64, INDEX_MAX),
    ];
    limits.iter().find(|(_, given, max)| given > max).map_or(Ok(()), |(name, given, max)| {
        Err(ReadError::of_all(format!("This cluster has {given} {name}, and the whiteboard takes {max}.")))
    })
}

fn server(voter: &ServerView, log: &Log, voters: &[&ServerView], indexes: &[LogIndex]) -> Server {
    let entry = |index: &LogIndex| {
        let id = EntryId::new(*index, log.term_at(*index)?);
        let op = voter.log.iter().find(|entry| entry.id == id).and_then(|entry| entry.op.as_ref());
        Some(Entry { term: id.term, command: op.map(|op| command(&op.to_string())).unwrap_or_default() })
    };
    let status = match voter.role {
        None => Status::Down,
        Some(Role::Leader) => Status::Leader,
        Some(_) => Status::Follower,
    };
    let commit = LogIndex(indexes.iter().filter(|index| **index <= voter.commit).count() as u64);

    Server {
        is_unknown: false,
        name: voter.id.to_string(),
        log: indexes.iter().map_while(entry).collect(),
        term: Some(voter.term),
        vote: voters.iter().position(|other| Some(other.id) == voter.vote).map(id_of),
        commit: voters.iter().any(|voter| voter.commit.0 > 0).then_some(commit),
        status,
        has_led: false,
    }
}

/// Returns the time, and each difference between the run and the board.
fn remarks(view: &View, doubt: Option<Doubt>, shortened: Option<&Vec<LogIndex>>) -> Vec<String> {
    let mut remarks = Vec::from([format!("The cluster at {}.", seconds(view.now))]);

    let in_flight = view.packets.iter().filter(|packet| packet.lost.is_none() && packet.what.term.is_some()).count();
    if in_flight > 0 {
        remarks
            .push(format!("{} left out.", count(in_flight as u64, "message under way is", "messages under way are")));
    }
    if !view.cuts.is_empty() {
        remarks.push("The cuts of the network are left out: here, you decide which messages arrive.".into());
    }
    if view.servers.iter().flat_map(|server| &server.log).any(|entry| !entry.durable) {
        remarks.push("Unfinished writes count as finished.".into());
    }
    if let Some(doubt @ (Doubt::RuleOff | Doubt::Disk | Doubt::Attack)) = doubt {
        remarks.push(format!("{doubt} The answers here are about a correct cluster with these logs."));
    }
    if let Some(indexes) = shortened {
        remarks.push(format!("The logs are shortened. Index 1, 2 and so on stand for {}.", commas(indexes)));
    }
    remarks
}
