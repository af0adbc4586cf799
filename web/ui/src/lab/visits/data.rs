//! Compares the data beside each log with the trace. It executes the entries that the trace calls applied, and never
//! asks a state machine.

use std::collections::BTreeMap;

use raftarium_sim::core::{Event, Instant, LogIndex, NodeId};
use raftarium_sim::levels::entry_at;
use raftarium_sim::notation::{Data, Picture};
use raftarium_sim::{Op, Record, RecordId, Retries, TraceEvent};

use crate::state::State;

type Values = BTreeMap<String, String>;

/// The data that the trace implies.
#[derive(Default)]
pub(super) struct Executed {
    /// The number of records that were read.
    read: u64,
    /// The data after each entry, from index 1 on. All servers apply the same entries.
    after: Vec<Values>,
    /// The last index that each running server has applied. `None` until the server's snapshot is known.
    applied: BTreeMap<NodeId, Option<LogIndex>>,
    /// The last change of each server's data: its time, and its key unless a snapshot has brought it.
    changed: BTreeMap<NodeId, (Instant, Option<String>)>,
    /// The commands so far.
    ops: Vec<Op>,
    /// Whether the effect of an entry is unknown: it went into a snapshot before a view could show its command, or a
    /// session may have skipped it as a repeat.
    is_blind: bool,
}

impl Executed {
    pub(super) fn check(&mut self, state: &State, logs: &Picture) {
        let view = &state.run.view;
        if view.records < self.read {
            *self = Self::default();
        }

        let records = state.run.all_records();
        let first = records.partition_point(|record| record.id < RecordId(self.read));
        for record in records[first..].iter().take_while(|record| record.id.0 < view.records) {
            self.follow(record, state);
        }
        self.read = view.records;
        if self.is_blind {
            return;
        }

        for (row, server) in logs.rows.iter().zip(&view.servers) {
            let row = row.data.as_ref().expect("each server has data");
            let context = format!("{} at {:?} shows {row:?}", server.id, state.playback.now);
            assert_eq!(row.is_down, !self.applied.contains_key(&server.id), "{context}");

            let applied = self.applied.get(&server.id).map_or(LogIndex::ZERO, |it| it.unwrap_or(server.base.index));
            self.compare(row, server.id, applied, state.playback.now, &context);
        }
    }

    fn compare(&self, drawn: &Data, server: NodeId, applied: LogIndex, now: Instant, context: &str) {
        let values = self.at(applied);
        for pair in &drawn.pairs {
            assert_eq!(pair.value.as_ref(), values.get(&pair.key), "{context}");
        }
        let shown = drawn.pairs.iter().filter(|pair| pair.value.is_some()).count();
        assert_eq!(shown + drawn.more, values.len(), "{context}");

        let Some((at, Some(key))) = self.changed.get(&server) else { return };
        let first = drawn.pairs.first();
        assert!(!values.contains_key(key) || first.is_some_and(|pair| pair.key == *key), "{context}");
        match now.since(*at).as_millis() {
            0..20 => assert!(drawn.is_fresh(), "{context}"),
            20..200 => {}
            _ => assert!(!drawn.is_fresh(), "{context}"),
        }
    }

    fn at(&self, index: LogIndex) -> Values {
        index.0.checked_sub(1).map_or_else(Values::new, |position| self.after[position as usize].clone())
    }

    fn follow(&mut self, record: &Record, state: &State) {
        match record.what {
            TraceEvent::Started { server, .. } => _ = self.applied.insert(server, None),
            TraceEvent::Crashed { server, .. } => {
                self.applied.remove(&server);
                self.changed.remove(&server);
            }
            TraceEvent::Node { server, event: Event::SnapshotInstalled { last, .. } } => {
                self.applied.insert(server, Some(last.index));
                self.changed.insert(server, (record.at, None));
            }
            TraceEvent::Applied { server, first, last } => {
                self.applied.insert(server, Some(last));
                for index in first.0..=last.0 {
                    self.apply(server, LogIndex(index), record.at, state);
                }
            }
            _ => {}
        }
    }

    fn apply(&mut self, server: NodeId, index: LogIndex, at: Instant, state: &State) {
        if self.is_blind {
            return;
        }

        let before = self.at(LogIndex(index.0 - 1));
        if index.0 as usize > self.after.len() {
            let mut copies = state.run.view.servers.iter().filter_map(|server| entry_at(server, index));
            let Some(entry) = copies.find(|entry| entry.committed) else { return self.is_blind = true };
            let mut values = before.clone();
            if let Some(op) = &entry.op {
                execute(op, &mut values);
                self.is_blind |=
                    state.run.setup.retries == Retries::Session && self.ops.contains(op) && values != before;
                self.ops.push(op.clone());
            }
            self.after.push(values);
        }

        let after = self.at(index);
        if let Some(key) = before.keys().chain(after.keys()).find(|key| before.get(*key) != after.get(*key)) {
            self.changed.insert(server, (at, Some(key.clone())));
        }
    }
}

fn execute(op: &Op, values: &mut Values) {
    match op {
        Op::Put { key, value } => _ = values.insert(key.clone(), value.clone()),
        Op::Delete { key } => _ = values.remove(key),
        Op::CompareAndSet { key, expected, value } if values.get(key) == expected.as_ref() => {
            values.insert(key.clone(), value.clone());
        }
        Op::Increment { key, by } => {
            if let Ok(number) = values.get(key).map_or(Ok(0), |value| value.parse::<i64>()) {
                values.insert(key.clone(), (number + by).to_string());
            }
        }
        Op::CompareAndSet { .. } | Op::Get { .. } | Op::Read { .. } => {}
    }
}
