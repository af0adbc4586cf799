//! Translates the state of a stage into the model.
//!
//! The core keeps its rounds of heartbeats to itself, so the model counts them anew. They only help a leader to notice a
//! follower that has lost entries.

use alloc::vec::Vec;

use raftarium_core::{self as raft, AppendReply, EntryId, HardState, Node, NodeId, ProgressState};

use super::model::{
    Body, Data, Entry, History, Id, Index, Log, Logs, Message, Model, Pace, Progress, Role, Rules, SERVERS_MAX,
    SearchState, Server, Term, Wait,
};
use crate::model::address::position;
use crate::whiteboard::stage::{ManualWorld, Waiting};
use crate::whiteboard::{Board, Members, changes};

/// Each move copies and compares all waiting messages, so more of them would make a slice of the search too long.
pub(super) const MESSAGES_MAX: usize = 100;

/// Something on a board that the model can't represent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Obstacle {
    ManyServers,
    ManyMessages,
    OtherMessages,
    Members,
    Snapshot,
    StalledDisk,
    Bug,
}

pub(super) fn model(board: &Board, stage: &ManualWorld) -> Result<Model, Obstacle> {
    let (count, waiting) = (stage.ids().count(), stage.waiting());
    if board.members == Members::Changing || stage.have_members_changed() {
        return Err(Obstacle::Members);
    }
    if count > SERVERS_MAX {
        return Err(Obstacle::ManyServers);
    }
    if waiting.len() > MESSAGES_MAX {
        return Err(Obstacle::ManyMessages);
    }
    if stage.ids().any(|id| stage.is_stalled(id)) {
        return Err(Obstacle::StalledDisk);
    }
    if changes::BUGS.iter().any(|bug| bug.is_in(board.changes)) {
        return Err(Obstacle::Bug);
    }

    let mut logs = Logs::new();
    let cluster = cluster(stage, &mut logs)?;
    let rules = Rules {
        changes: board.changes,
        votes_to_win: changes::votes_to_win(board.changes, count),
        copies_to_commit: changes::copies_to_commit(board.changes, count),
        comparison: board.changes.comparison(),
    };
    Ok(Model::new(rules, logs, cluster))
}

pub(super) fn cluster(stage: &ManualWorld, logs: &mut Logs) -> Result<SearchState, Obstacle> {
    let mut servers = Vec::new();
    for id in stage.ids() {
        servers.push(server(stage, id, logs)?);
    }

    let mut messages = Vec::new();
    for waiting in stage.waiting() {
        messages.push(message(&waiting)?);
    }
    Ok(SearchState { servers, messages, history: history(stage, logs), ..SearchState::default() })
}

fn server(stage: &ManualWorld, id: NodeId, logs: &mut Logs) -> Result<Server, Obstacle> {
    let saved = stage.world().servers()[position(id)].disk.durable();
    let node = stage.world().node(id);
    if node.map_or(saved.base, |node| node.log().snapshot()) != EntryId::ZERO {
        return Err(Obstacle::Snapshot);
    }

    let disk = data(saved.hard_state, &saved.entries, logs);
    let side = stage.ids().take_while(|other| !stage.reaches(id, *other)).count() as Id;
    let mut server = Server { role: Role::Crashed, memory: disk, saved_commit: disk.commit, side, ..Server::default() };
    if let Some(node) = node {
        server.memory = data(node.hard_state(), node.log().entries(), logs);
        take_role(&mut server, node);
    }
    Ok(server)
}

fn take_role(server: &mut Server, node: &Node) {
    server.role = match node.role() {
        raft::Role::Follower => Role::Follower,
        raft::Role::PreCandidate | raft::Role::Candidate => Role::Candidate,
        raft::Role::Leader => Role::Leader,
    };

    for (voter, is_granted) in node.votes() {
        let group = if is_granted { &mut server.granted } else { &mut server.refused };
        *group = group.with(position(voter) as Id);
    }

    for follower in node.followers() {
        server.followers[position(follower.id())] = Progress {
            matched: follower.matched().0 as Index,
            next: follower.next().0 as Index,
            pace: match follower.state() {
                ProgressState::Replicate => Pace::All,
                ProgressState::Probe { waiting: false } => Pace::One,
                ProgressState::Probe { waiting: true } | ProgressState::Snapshot { .. } => Pace::None,
            },
            acknowledged_in: 0,
            has_lost_data: follower.has_lost_data(),
        };
    }
}

fn data(state: HardState, entries: &[raft::Entry], logs: &mut Logs) -> Data {
    Data {
        term: state.term.0 as Term,
        vote: state.vote.map(|vote| position(vote) as Id),
        commit: state.commit.0 as Index,
        log: entries.iter().fold(Log::default(), |log, entry| logs.appended(log, entry.id.term.0 as Term)),
    }
}

fn message(waiting: &Waiting) -> Result<Message, Obstacle> {
    let message = &waiting.message;
    let body = match &message.body {
        raft::Body::VoteRequest(request) => Body::RequestVote { last: entry(request.last) },
        raft::Body::VoteReply(reply) => Body::Vote { is_granted: reply.granted },
        raft::Body::AppendRequest(request) => Body::Append {
            previous: entry(request.prev),
            entry: request.entries.first().map(|entry| entry.id.term.0 as Term),
            commit: request.commit.0 as Index,
        },
        raft::Body::AppendReply(AppendReply::Accepted { matched, .. }) => {
            Body::Acknowledged { matched: matched.0 as Index }
        }
        raft::Body::AppendReply(AppendReply::Rejected { prev, hint, .. }) => {
            Body::Rejected { previous: prev.0 as Index, hint: hint.index.0 as Index }
        }
        _ => return Err(Obstacle::OtherMessages),
    };

    Ok(Message {
        from: position(message.from) as Id,
        to: position(message.to) as Id,
        term: message.term.0 as Term,
        round: 0,
        body,
        wait: if waiting.is_delayed { Wait::Delayed } else { Wait::AnyStep },
    })
}

fn history(stage: &ManualWorld, logs: &mut Logs) -> History {
    let checks = &stage.world().checks;
    let mut history = History::default();

    for (entry, term) in checks.commits() {
        history.committed = logs.appended(history.committed, entry.term.0 as Term);
        history.committed_in = logs.appended(history.committed_in, term.0 as Term);
    }
    for (term, leader) in checks.leaders() {
        let won = &mut history.won[position(leader)];
        *won = logs.appended(*won, term.0 as Term);
    }
    history
}

const fn entry(id: EntryId) -> Entry {
    Entry { index: id.index.0 as Index, term: id.term.0 as Term }
}
