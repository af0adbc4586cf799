//! A cluster after a step of its run, with all that has happened before. A strip draws one scene in each picture.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raftarium_core::{Instant, LogIndex, Membership, NodeId};

use super::{Arrow, Harm, Note, Owner, Picture, Row, cluster};
use crate::model::address::position;
use crate::model::naming::Naming;
use crate::model::packet::{Glimpse, PacketId, PacketKind};
use crate::model::rule::Rule;
use crate::model::trace::{Record, TraceEvent};
use crate::story::violation_with_names;
use crate::timeline::Timeline;
use crate::world::view::{CutView, ServerView, View, entry_at};

/// The cluster after a step, with its past.
#[derive(Clone, Debug)]
pub struct Scene {
    /// The servers, the messages and the requests.
    pub view: View,
    /// The time at which the step began.
    pub began: Instant,
    /// The records of the whole run, which all its scenes share.
    trace: Arc<[Record]>,
    /// The number of records before the first step. A whiteboard reaches its start through elections that it doesn't show.
    setup_records: u64,
    /// The number of records before this step.
    earlier_records: u64,
    /// The names of S1, S2 and so on. Servers without a name go by their IDs.
    names: Vec<String>,
    founders: Option<Membership>,
    /// Each broken rule, with what has happened.
    breaches: Vec<(Rule, String)>,
}

/// A message between two servers.
#[derive(Clone, Copy, Debug)]
pub struct Message {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The kind and the term.
    pub what: Glimpse,
}

impl Scene {
    /// Returns the scenes of a run at some times, which must rise. The first time is the start.
    pub fn all(mut timeline: Timeline, times: Vec<Instant>, names: Vec<String>) -> impl Iterator<Item = Self> {
        timeline.seek(times.last().copied().unwrap_or_default());
        let trace: Arc<[Record]> = timeline.records().into();
        let founders = cluster::founders(timeline.world().setup());

        let mut setup_records = None;
        let mut earlier_records = 0;
        let mut began = times.first().copied().unwrap_or_default();
        times.into_iter().map(move |time| {
            timeline.seek(time);
            let view = timeline.view();
            let scene = Self {
                began,
                trace: Arc::clone(&trace),
                setup_records: *setup_records.get_or_insert(view.records),
                earlier_records,
                names: names.clone(),
                founders: founders.clone(),
                breaches: breaches(&timeline, Naming(&names)),
                view,
            };

            earlier_records = scene.view.records;
            began = time;
            scene
        })
    }

    /// Returns the name of a server.
    #[must_use]
    pub fn name(&self, server: NodeId) -> String {
        Naming(&self.names).of(server).to_string()
    }

    /// Whether this is the scene before the first step.
    #[must_use]
    pub const fn is_start(&self) -> bool {
        self.earlier_records == 0
    }

    /// Returns all records up to this scene.
    #[must_use]
    pub fn records(&self) -> &[Record] {
        self.records_from(0)
    }

    /// Returns the records of all steps, without those that have prepared the start.
    #[must_use]
    pub fn records_of_steps(&self) -> &[Record] {
        self.records_from(self.setup_records)
    }

    /// Returns the records of the last step.
    #[must_use]
    pub fn records_of_step(&self) -> &[Record] {
        self.records_from(self.earlier_records)
    }

    fn records_from(&self, first: u64) -> &[Record] {
        let [start, end] = [first, self.view.records].map(|id| self.trace.partition_point(|record| record.id.0 < id));
        &self.trace[start..end]
    }

    /// Returns the messages that have arrived in some of the records.
    #[must_use]
    pub fn arrived_in(&self, records: &[Record]) -> Vec<Message> {
        let mut messages = Vec::new();
        for record in records {
            if let TraceEvent::Delivered { packet, .. } = record.what {
                messages.extend(self.message(packet));
            }
        }
        messages
    }

    /// Returns the message in a packet. `None` if a client takes part.
    #[must_use]
    pub fn message(&self, mut id: PacketId) -> Option<Message> {
        for record in self.records().iter().rev() {
            match record.what {
                TraceEvent::Doubled { packet, copy } if copy == id => id = packet,
                TraceEvent::Sent { packet, from, to, what } if packet == id => {
                    return Some(Message { from: from.server()?, to: to.server()?, what });
                }
                _ => {}
            }
        }
        None
    }

    /// Returns the requests that have arrived in the step, unless several servers have sent some. Heartbeats arrive all the
    /// time, and get no arrow.
    #[must_use]
    pub fn arrows(&self) -> Vec<Arrow> {
        use PacketKind::{Append, ProposalRequest, Removed, Snapshot, TimeoutNow, VoteRequest};

        // Earlier messages can contradict the picture, for example across a new partition.
        let mut since_action = self.records_of_step().rsplit(|record| matches!(record.what, TraceEvent::Commanded(_)));
        let mut messages = self.arrived_in(since_action.next().unwrap_or_default());
        messages.retain(|message| {
            matches!(
                message.what.kind,
                VoteRequest | Append { .. } | Snapshot { .. } | TimeoutNow | ProposalRequest | Removed
            )
        });

        if messages.iter().any(|message| message.from != messages[0].from) {
            return Vec::new();
        }
        messages.into_iter().map(Arrow::from).collect()
    }

    /// Returns the logs at these indexes, with the rows and the marks that they have on the stage.
    #[must_use]
    pub fn picture(&self, indexes: &[LogIndex]) -> Picture {
        let view = &self.view;
        let harm = Harm::of(view, self.records());
        let rows = view.servers.iter().map(|server| self.row(server, indexes, harm.as_ref()));

        let mut picture = Picture::new(indexes, rows.collect());
        picture.show_cuts(&|from, to| {
            view.cuts.contains(&CutView { from: view.servers[from].id, to: view.servers[to].id })
        });

        for (row, server) in picture.rows.iter_mut().zip(&view.servers) {
            // The links of a crashed server don't matter.
            if server.role.is_none() {
                row.remark = None;
            }

            // A log that ends before the first column would look empty.
            let end = cluster::end_of(server);
            if end > LogIndex::ZERO && indexes.first().is_some_and(|first| end < *first) {
                row.add_label(&format!("log ends at {end}"));
            }
        }
        picture
    }

    fn row(&self, server: &ServerView, indexes: &[LogIndex], harm: Option<&Harm>) -> Row {
        // The stage shows the name and the term in its ring, which a strip doesn't have.
        let mut row = cluster::row(&self.view, server, indexes);
        row.name = self.name(server.id);
        row.facts.push(format!("term {}", server.term));
        row.owner = Some(Owner { term: server.term, role: server.role });
        row.commit = Some(server.commit);

        for cell in &mut row.cells {
            let (Some(tile), Some(entry)) = (&mut cell.tile, entry_at(server, cell.index)) else { continue };
            tile.voters = cluster::change_at(server, cell.index, self.founders.as_ref()).or(tile.voters.take());
            tile.is_harmed = harm.is_some_and(|harm| harm.touches(&self.view, entry));
        }
        row
    }

    /// Tells what has gone wrong. One mistake often breaks several rules, so the note is about one of the `preferred` rules,
    /// or else about the first rule in the paper's order.
    #[must_use]
    pub fn note_on_harm(&self, preferred: &[Rule]) -> Option<Note> {
        let (_, what) = self.breaches.iter().min_by_key(|(rule, _)| (!preferred.contains(rule), *rule))?;
        Some(Note::Harm(format!("What went wrong: {what}.")))
    }
}

/// Returns the first violation of each rule so far.
fn breaches(timeline: &Timeline, names: Naming<'_>) -> Vec<(Rule, String)> {
    let mut breaches: Vec<(Rule, String)> = Vec::new();
    for violation in timeline.world().violations() {
        if breaches.iter().all(|(rule, _)| *rule != violation.rule) {
            let what = match violation.rule {
                // The whole story goes through all requests, which is too much for a picture.
                Rule::Linearizability => Some("a client got an answer that contradicts the earlier requests".into()),
                _ => violation_with_names(timeline.world(), violation.after, names),
            };
            breaches.push((violation.rule, what.unwrap_or_else(|| violation.story.clone())));
        }
    }
    breaches
}

impl From<Message> for Arrow {
    fn from(message: Message) -> Self {
        Self { from: position(message.from), to: position(message.to) }
    }
}
