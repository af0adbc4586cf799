//! The data of a server, as it stands beside its log.
//!
//! A state machine can have more keys than a picture has room for. So [`Data`] lists the keys that have changed last,
//! and each picture takes as many of them as fit.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Instant, NodeId};
use serde::Serialize;

use super::Remark;
use crate::model::manual::{UNNAMED_KEY, is_manual};
use crate::world::World;
use crate::world::server::Process;
use crate::world::server::changes::KEYS_MAX;
use crate::world::view::ServerView;

/// The simulated time for which a change stands out: more than a second at the speed of an idle cluster.
const FRESH: Duration = Duration::from_millis(60);

/// The contents of a server's state machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Data {
    /// A few keys, beginning with the one that has changed last.
    pub pairs: Vec<Pair>,
    /// The number of further keys that have a value.
    pub more: usize,
    /// Whether the server is down. It has no data then, because a state machine is only in memory.
    pub is_down: bool,
}

/// A key with its value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Pair {
    /// The key.
    pub key: String,
    /// The value. `None` if the server has removed the key a moment ago.
    pub value: Option<String>,
    /// Whether the value has changed a moment ago.
    pub is_fresh: bool,
}

impl Data {
    /// Returns the data of a server. Changes up to the time `told` are no news. `None` if the world has no such server,
    /// and for a recording, whose commands the simulator can't execute.
    #[must_use]
    pub fn of(world: &World, server: NodeId, told: Option<Instant>) -> Option<Self> {
        if world.is_recorded() {
            return None;
        }
        let Process::Up(running) = &world.servers().iter().find(|other| other.id == server)?.process else {
            return Some(Self { is_down: true, ..Self::default() });
        };
        let (kv, changes) = (&running.machine.kv, running.machine.changes.latest_first());

        // A whiteboard's commands that are no assignments change no data.
        let is_data = |key: &str| key != UNNAMED_KEY || !is_manual(world.setup());

        let mut data = Self::default();
        for change in changes.iter().filter(|change| is_data(&change.key)) {
            let is_fresh = world.now().since(change.at) < FRESH && Some(change.at) > told;
            let value = kv.value(&change.key);
            if value.is_some() || is_fresh {
                data.add(&change.key, value, is_fresh);
            }
        }
        let mut others = kv.iter().filter(|(key, _)| is_data(key) && changes.iter().all(|change| change.key != *key));
        while data.pairs.len() < KEYS_MAX
            && let Some((key, value)) = others.next()
        {
            data.add(key, Some(value), false);
        }

        // Each frame needs the number of the remaining keys, and there can be too many to visit.
        let maybe_fillers = kv.pairs().iter_from(FILLER_KEY).take_while(|(key, _)| key.starts_with(FILLER_KEY));
        let fillers = maybe_fillers.filter(|(key, value)| is_filler(key, value)).count();
        let unnamed = usize::from(!is_data(UNNAMED_KEY) && kv.value(UNNAMED_KEY).is_some());
        let listed = data.pairs.iter().filter(|pair| pair.value.is_some()).count();
        data.more = kv.pairs().len() - fillers - unnamed - listed;
        Some(data)
    }

    fn add(&mut self, key: &str, value: Option<&str>, is_fresh: bool) {
        if !value.is_some_and(|value| is_filler(key, value)) {
            self.pairs.push(Pair { key: key.into(), value: value.map(String::from), is_fresh });
        }
    }

    /// Keeps only the `count` keys that have changed last. It sorts them by key, so that a write moves none of them.
    pub fn shorten(&mut self, count: usize) {
        let mut kept: Vec<Pair> = Vec::new();
        for pair in self.pairs.drain(..) {
            if kept.len() < count {
                kept.insert(kept.partition_point(|other| other.key < pair.key), pair);
            } else {
                self.more += usize::from(pair.value.is_some());
            }
        }
        self.pairs = kept;
    }

    /// Returns the data in one line, such as `x=1 y=2 +3`.
    #[must_use]
    pub fn text(&self) -> String {
        let mut words = Vec::from_iter(self.pairs.iter().filter(|pair| pair.value.is_some()).map(Pair::text));
        if self.more > 0 {
            words.push(format!("+{}", self.more));
        }
        match (self.is_down, words.is_empty()) {
            (true, _) => "crashed".into(),
            (false, true) => "empty".into(),
            (false, false) => words.join(" "),
        }
    }

    /// Returns the reason why this data of `server` is empty, if its log has commands and it has applied none of them.
    #[must_use]
    pub fn remark(&self, server: &ServerView) -> Option<Remark> {
        if self.is_down || !self.pairs.is_empty() || self.more > 0 {
            return None;
        }
        let first =
            server.log.iter().find(|entry| entry.op.is_some() && entry.command.is_none() && !entry.is_bare())?;
        (first.id.index > server.applied).then(|| Remark {
            text: "not applied yet".into(),
            abridged: Some("not applied".into()),
            is_result: false,
        })
    }

    /// Whether the data has changed a moment ago.
    #[must_use]
    pub fn is_fresh(&self) -> bool {
        self.pairs.iter().any(|pair| pair.is_fresh)
    }
}

impl Pair {
    /// Returns `x=1`, or only the key if it has no value any more.
    #[must_use]
    pub fn text(&self) -> String {
        self.value.as_ref().map_or_else(|| self.key.clone(), |value| format!("{}={value}", self.key))
    }
}

/// The start of the key of each [filler](is_filler).
const FILLER_KEY: &str = "entry ";

/// Whether a pair comes from an entry that a setup describes by its term alone. Such an entry shows no command.
#[must_use]
pub fn is_filler(key: &str, value: &str) -> bool {
    key.starts_with(FILLER_KEY) && value.starts_with("term ")
}
