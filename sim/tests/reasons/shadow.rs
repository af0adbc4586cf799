//! Runs the model beside a timeline. Each server of the model gets the inputs of its real twin, and must then have made
//! the same decisions for the same reasons, and be in the same state.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use raftarium_sim::core::{AppendReply, Body, EntryId, Event, Instant, Message, NodeId};
use raftarium_sim::{PacketId, Record, RecordId, Timeline, TraceEvent, reason};

use super::Confirmed;
use super::claims::{self, Claim};
use super::model::{Decision, Entry, Role, Rpc, Server};

/// Shorter than any latency, so that each message can be read while it travels.
const STRIDE: Duration = Duration::from_millis(7);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Raft {
    Paper,
    /// Votes carry a commit index, and a new leader appends a no-op.
    Lab,
}

/// A decision of the model.
pub(super) struct Made {
    /// The arrival of the message that has caused it.
    pub(super) arrival: RecordId,
    pub(super) server: u64,
    pub(super) decision: Decision,
    pub(super) claims: Vec<Claim>,
}

pub(super) struct Shadow {
    raft: Raft,
    pub(super) servers: Vec<Server>,
    pub(super) made: Vec<Made>,
    /// The decisions of the model that the trace has yet to show.
    expected: VecDeque<Vec<Claim>>,
    messages: BTreeMap<PacketId, Message>,
    records_read: usize,
}

impl Shadow {
    /// Starts beside servers with empty disks.
    pub(super) fn new(cluster_size: u64, raft: Raft) -> Self {
        let servers = (1..=cluster_size).map(|id| Server { id, cluster_size, ..Server::default() }).collect();
        Self { raft, servers, made: Vec::new(), expected: VecDeque::new(), messages: BTreeMap::new(), records_read: 0 }
    }

    /// Plays the timeline and the model up to a moment.
    pub(super) fn play(&mut self, timeline: &mut Timeline, until: Instant, confirmed: &mut Confirmed) {
        while timeline.now() < until {
            timeline.seek(until.min(timeline.now() + STRIDE));
            for record in &timeline.records()[self.records_read..] {
                self.take_input(timeline, record);
                self.check_decision(timeline, record, confirmed);
            }
            self.records_read = timeline.records().len();
        }

        assert!(self.expected.is_empty(), "only the model has decided {:?}", self.expected);
        self.check_states(timeline);
    }

    fn server(&mut self, id: NodeId) -> &mut Server {
        &mut self.servers[id.0 as usize - 1]
    }

    fn take_input(&mut self, timeline: &Timeline, record: &Record) {
        match record.what {
            TraceEvent::Sent { packet, .. } | TraceEvent::Doubled { copy: packet, .. } => {
                if let Some(message) = timeline.world().message(packet) {
                    self.messages.insert(packet, message.clone());
                }
            }
            TraceEvent::Delivered { packet, .. } => {
                if let Some(message) = self.messages.remove(&packet) {
                    self.deliver(&message, record.id);
                }
            }
            TraceEvent::Node { server, event: Event::ElectionStarted { .. } } => self.server(server).time_out(),
            TraceEvent::Node { server, event: Event::Appended { .. } } if self.server(server).is_leader() => {
                self.server(server).append_command();
            }
            TraceEvent::Crashed { server, .. } => self.server(server).role = Role::Follower,
            TraceEvent::Started { server, hard_state, .. } => {
                // Figure 2 forgets the commit index. The core may keep an earlier value, which is just as safe.
                let server = self.server(server);
                server.commit_index = server.commit_index.min(hard_state.commit.0);
            }
            _ => {}
        }
    }

    fn deliver(&mut self, message: &Message, arrival: RecordId) {
        let server = &mut self.servers[message.to.0 as usize - 1];
        let mut decisions = Vec::new();
        if self.raft == Raft::Lab {
            decisions.extend(server.learn_commit(message.from.0, message.term.0, commit_in_vote(&message.body)));
        }
        decisions.extend(server.receive(message.from.0, message.term.0, &rpc(&message.body)));

        for decision in decisions {
            let claims = claims::of_decision(server, &decision);
            self.expected.push_back(claims.clone());
            self.made.push(Made { arrival, server: server.id, decision, claims });
        }
    }

    fn check_decision(&mut self, timeline: &Timeline, record: &Record, confirmed: &mut Confirmed) {
        let TraceEvent::Node { server, event } = &record.what else { return };
        let Some(sentence) = reason::sentence(*server, event, timeline.reason(record.id)) else { return };

        let stated = claims::in_text(&sentence);
        assert_eq!(Some(&stated), self.expected.pop_front().as_ref(), "{sentence}");
        confirmed.count("events", &stated);
    }

    fn check_states(&self, timeline: &Timeline) {
        for model in &self.servers {
            let Some(node) = timeline.world().node(NodeId(model.id)) else { continue };
            let state = node.hard_state();
            let log = Vec::from_iter(node.log().entries().iter().map(|entry| entry.id.term.0));
            assert_eq!(
                (state.term.0, state.vote.map(|vote| vote.0), state.commit.0, node.is_leader(), &log),
                (model.current_term, model.voted_for, model.commit_index, model.is_leader(), &model.log),
                "the term, vote, commit index, leadership and log of S{}",
                model.id
            );
        }
    }
}

fn rpc(body: &Body) -> Rpc {
    match body {
        Body::VoteRequest(request) => Rpc::RequestVote { last: entry(request.last) },
        Body::VoteReply(reply) => Rpc::Vote { granted: reply.granted },
        Body::AppendRequest(request) => Rpc::AppendEntries {
            previous: entry(request.prev),
            terms: request.entries.iter().map(|entry| entry.id.term.0).collect(),
            leader_commit: request.commit.0,
        },
        Body::AppendReply(AppendReply::Accepted { matched, .. }) => Rpc::AppendReply { matched: Some(matched.0) },
        Body::AppendReply(AppendReply::Rejected { .. }) => Rpc::AppendReply { matched: None },
        other => panic!("Figure 2 has no {other:?}"),
    }
}

fn commit_in_vote(body: &Body) -> Entry {
    match body {
        Body::VoteRequest(request) => entry(request.commit),
        Body::VoteReply(reply) => entry(reply.commit),
        _ => Entry::default(),
    }
}

const fn entry(id: EntryId) -> Entry {
    Entry { term: id.term.0, index: id.index.0 }
}
