//! Raft itself for JavaScript. npm publishes it as `raftarium/node`.
//!
//! JavaScript programs use the class `RaftNode` of `web/js/node.js`. It runs the loop that the guide of the core
//! describes: it keeps the timer, carries out each output, and calls the program's storage, transport and state machine.
//! This crate translates inputs and outputs, encodes messages and records, and keeps the newest snapshot.

mod panic;
mod records;
mod values;

use bytes::Bytes;
use js_sys::{Array, Uint8Array};
use raftarium_core::{
    Change, ChunkRequest, Config, EntryId, Forwarded, Instant, LogIndex, Message, Node, NodeId, Outcome, Output,
    Payload, PersistId, ReadMode, Resolution, Role, Transition,
};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

pub use panic::{on_panic, panic_on_purpose};
use records::{Checksum, INITIAL_STATE_MARK, Start};
pub use values::Options;
use values::{Refusal, bytes_to_js, list, number, object};

/// The maximum length of a part of a snapshot, in bytes. Every transport of a browser can carry such a message.
const CHUNK_BYTES: usize = 32 << 10;

/// A server, without its timer, its storage and its transport. `RaftNode` wraps this class.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Core {
    node: Node,
    /// The newest snapshot, for followers. The log starts after it. While the log is complete, these bytes contain the
    /// initial state, as [`records`] describes.
    snapshot: Bytes,
    /// A snapshot that is not durable yet, and the last index that it covers.
    taken: Option<(LogIndex, Bytes)>,
    /// The received part of a snapshot from the leader.
    incoming: Vec<u8>,
    /// Committed proposals that the state machine has not applied. A leader can commit entries before its own disk has
    /// them.
    committed: Vec<Resolution>,
    /// The first entry of the change of the voters that a caller waits for, and the outcome of that entry.
    change: Option<(EntryId, Option<Outcome>)>,
    /// The checksum of all records so far.
    checksum: Checksum,
}

#[wasm_bindgen]
impl Core {
    /// Starts the server from the records in its storage. A new server has none.
    ///
    /// # Errors
    ///
    /// If an option is invalid, or if the records are damaged.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &Options, records: &Array, now: f64) -> Result<Self, JsValue> {
        let config = Config::new(options.settings()).map_err(|error| Refusal::new("out-of-range", error))?;
        let id = options.server();
        let Start { boot, state, snapshot } = records::read(id, records, || options.membership())?;
        let node =
            Node::start(id, config, state, boot, time(now)).map_err(|error| Refusal::new("damaged-storage", error))?;
        Ok(Self {
            node,
            snapshot,
            taken: None,
            incoming: Vec::new(),
            committed: Vec::new(),
            change: None,
            checksum: Checksum::default(),
        })
    }

    /// Returns a record with the complete state. It must replace all records before the server does anything else.
    #[wasm_bindgen(js_name = firstRecord)]
    pub fn first_record(&mut self) -> Uint8Array {
        self.whole(self.node.log().snapshot(), self.snapshot.clone())
    }

    /// Returns the snapshot from which the state machine starts. `undefined` if the log is complete.
    pub fn snapshot(&self) -> Option<Uint8Array> {
        (self.node.log().snapshot() != EntryId::ZERO).then(|| bytes_to_js(&self.snapshot))
    }

    /// Returns the state before the first command. `undefined` if the storage lacks it, or if a snapshot has replaced it.
    #[wasm_bindgen(js_name = initialState)]
    pub fn initial_state(&self) -> Option<Uint8Array> {
        if self.node.log().snapshot() != EntryId::ZERO {
            return None;
        }
        self.snapshot.strip_prefix(INITIAL_STATE_MARK).map(bytes_to_js)
    }

    /// Keeps the state before the first command, for the next first record. The server must have no snapshot.
    #[wasm_bindgen(js_name = setInitialState)]
    pub fn set_initial_state(&mut self, state: &[u8]) {
        self.snapshot = [INITIAL_STATE_MARK, state].concat().into();
    }

    /// Returns whether the log contains a command.
    #[wasm_bindgen(js_name = hasCommands)]
    pub fn has_commands(&self) -> bool {
        let log = self.node.log();
        let entries = log.between(log.snapshot().index, log.last().index);
        entries.iter().any(|entry| matches!(entry.payload, Payload::Command(_)))
    }

    /// Handles a message from another server.
    ///
    /// # Errors
    ///
    /// If no correct server sends this message to this one.
    pub fn receive(&mut self, now: f64, message: &[u8]) -> Result<(), JsValue> {
        // The copy is shared by the log and the outgoing messages.
        let decoded = postcard::take_from_bytes::<Message>(message);
        let Ok((message, [])) = decoded else {
            return Err(Refusal::of_message("the bytes are not a message of Raft").into());
        };
        Ok(self.node.receive(time(now), message).map_err(Refusal::from)?)
    }

    /// Tells the node the time, at its deadline.
    pub fn wake(&mut self, now: f64) {
        self.node.wake(time(now));
    }

    /// Returns the time at which the node must be woken.
    pub fn deadline(&self) -> Option<f64> {
        self.node.deadline().map(|deadline| deadline.at.as_micros() as f64 / 1_000.0)
    }

    /// Proposes a command, or forwards it to the leader. Returns the id under which the outcome will be reported.
    ///
    /// # Errors
    ///
    /// If there is no leader, or if the leader refuses the command.
    pub fn propose(&mut self, now: f64, command: Vec<u8>) -> Result<String, JsValue> {
        let (now, command) = (time(now), command.into());
        if self.node.is_leader() {
            return Ok(entry_name(self.node.propose(now, command).map_err(Refusal::from)?));
        }
        let id = self.node.forward(now, command).map_err(Refusal::from)?;
        Ok(forward_name(id.sequence))
    }

    /// Asks for a read. Returns the id under which its result will be reported.
    ///
    /// # Errors
    ///
    /// If there is no leader.
    pub fn read(&mut self, now: f64) -> Result<String, JsValue> {
        let id = self.node.read(time(now), ReadMode::Quorum).map_err(|error| Refusal::new("no-leader", error))?;
        Ok(read_name(id.sequence))
    }

    /// Replaces the voters. Returns the id under which the outcome will be reported.
    ///
    /// # Errors
    ///
    /// If this server does not lead, or if the change would stop the cluster.
    #[wasm_bindgen(js_name = setVoters)]
    pub fn set_voters(&mut self, now: f64, voters: Vec<f64>) -> Result<String, JsValue> {
        let wanted = values::ids(voters);
        let current = self.node.membership();
        let added = wanted.iter().filter(|id| !current.is_voter(**id)).map(|id| Change::AddVoter(*id));
        let removed = current.voters().iter().filter(|id| !wanted.contains(id)).map(|id| Change::Remove(*id));
        let changes: Vec<_> = added.chain(removed).collect();
        let entry = self.node.change_membership(time(now), &changes, Transition::Auto).map_err(Refusal::from)?;
        self.change = Some((entry, None));
        Ok(change_name(entry))
    }

    /// Reports that a write is durable.
    pub fn persisted(&mut self, now: f64, write: f64) {
        let id = PersistId { boot: self.node.boot(), sequence: write as u64 };
        self.node.persisted(time(now), id).expect("the node requested the write");
    }

    /// Reports that the state machine has applied all entries up to this index.
    pub fn applied(&mut self, now: f64, through: f64) {
        self.node.applied(time(now), LogIndex(through as u64)).expect("the node handed the entries out");
    }

    /// Takes over a snapshot of the state machine as of the last applied entry. Returns a record that contains it.
    #[wasm_bindgen(js_name = takeSnapshot)]
    pub fn take_snapshot(&mut self, snapshot: Vec<u8>) -> Uint8Array {
        let through = self.node.applied_index();
        let term = self.node.log().term_at(through).expect("the entry was applied");
        let snapshot = Bytes::from(snapshot);
        self.taken = Some((through, snapshot.clone()));
        self.whole(EntryId::new(through, term), snapshot)
    }

    /// Reports that the last snapshot taken is durable, and drops the entries that it covers.
    pub fn compact(&mut self, now: f64) {
        // The leader may have sent a newer snapshot in the meantime. Then there is nothing to compact.
        if let Some((through, snapshot)) = self.taken.take()
            && self.node.compact(time(now), through).is_ok()
        {
            self.snapshot = snapshot;
        }
    }

    /// Returns the role, the term, the leader, the last applied index and the voters.
    pub fn status(&self) -> JsValue {
        let status = self.node.status();
        let role = match status.role {
            Role::Follower => "follower",
            Role::PreCandidate | Role::Candidate => "candidate",
            Role::Leader => "leader",
        };
        object([
            ("role", role.into()),
            ("term", number(status.term.0)),
            ("leader", status.leader.map_or(JsValue::NULL, |leader| number(leader.0))),
            ("applied", number(status.applied.0)),
            ("voters", list(self.node.membership().voters().iter().map(|id| number(id.0)))),
        ])
    }

    /// Returns the last index of the log.
    #[wasm_bindgen(js_name = lastIndex)]
    pub fn last_index(&self) -> f64 {
        self.node.log().last().index.0 as f64
    }

    /// Returns the next output, or `undefined` if there is none.
    pub fn poll(&mut self, now: f64) -> JsValue {
        let applied = self.node.applied_index();
        if let Some(position) = self.committed.iter().position(|resolution| resolution.last <= applied) {
            return settled(entry_names(self.committed.remove(position)), None);
        }
        while let Some(output) = self.node.poll() {
            return match output {
                Output::Send { message, after } => {
                    let bytes = postcard::to_vec(&message).expect("a message has no unencodable types");
                    object([
                        ("type", "send".into()),
                        ("to", number(message.to.0)),
                        ("bytes", bytes_to_js(&bytes).into()),
                        ("after", number(after.map_or(0, |id| id.sequence))),
                        ("lost", self.lost_by(message.to).map_or(JsValue::UNDEFINED, |index| number(index.0))),
                    ])
                }
                Output::Persist { id, write } => {
                    let installs = write.snapshot.is_some();
                    let record = if installs {
                        self.snapshot = core::mem::take(&mut self.incoming).into();
                        self.first_record()
                    } else {
                        self.checksum.seal(&(write.hard_state, write.entries))
                    };
                    object([
                        ("type", "persist".into()),
                        ("id", number(id.sequence)),
                        ("record", record.into()),
                        ("snapshot", if installs { bytes_to_js(&self.snapshot).into() } else { JsValue::UNDEFINED }),
                    ])
                }
                Output::Apply { through, entries } => {
                    let commands = entries.iter().filter_map(|entry| match &entry.payload {
                        Payload::Command(command) => Some(object([
                            ("id", entry_name(entry.id).into()),
                            ("index", number(entry.id.index.0)),
                            ("command", bytes_to_js(command).into()),
                        ])),
                        Payload::NoOp | Payload::Membership(_) => None,
                    });
                    object([("type", "apply".into()), ("commands", list(commands)), ("through", number(through.0))])
                }
                // The node repeats its request if writing the snapshot takes long.
                Output::TakeSnapshot(_) if self.taken.is_some() => continue,
                Output::TakeSnapshot(_) => object([("type", "takeSnapshot".into())]),
                Output::ReadSnapshot(request) => {
                    self.send_chunk(now, request);
                    continue;
                }
                Output::KeepChunk(chunk) => {
                    if chunk.offset == 0 {
                        self.incoming.clear();
                    }
                    self.incoming.extend_from_slice(&chunk.data);
                    continue;
                }
                Output::Read { id, result } => {
                    let failure = result.err().map(|error| Refusal::new("leader-lost", error));
                    settled([read_name(id.sequence)], failure)
                }
                Output::Proposals(resolution) => {
                    if let Some((entry, outcome)) = &mut self.change
                        && entry.term == resolution.term
                        && (resolution.first..=resolution.last).contains(&entry.index)
                    {
                        *outcome = Some(resolution.outcome);
                    }
                    if resolution.outcome == Outcome::Committed && resolution.last > applied {
                        self.committed.push(resolution);
                        continue;
                    }
                    settled(entry_names(resolution), failure(resolution.outcome))
                }
                Output::Forwarded { id, end } => match end {
                    Forwarded::Appended(entry) => object([
                        ("type", "appended".into()),
                        ("id", forward_name(id.sequence).into()),
                        ("entry", entry_name(entry).into()),
                    ]),
                    Forwarded::Refused(error) => settled([forward_name(id.sequence)], Some(error.into())),
                    Forwarded::Unknown { reason } => settled([forward_name(id.sequence)], Some(reason.into())),
                },
                Output::Event(_) => continue,
            };
        }
        self.finished_change().unwrap_or(JsValue::UNDEFINED)
    }
}

impl Core {
    /// Reports the end of a change of the voters. A joint membership still needs the old voters, so the change ends only when
    /// the entry that leaves this membership is committed, too.
    fn finished_change(&mut self) -> Option<JsValue> {
        let (entry, Some(outcome)) = self.change? else { return None };
        if outcome == Outcome::Committed && self.node.membership_at(self.node.hard_state().commit)?.is_joint() {
            return None;
        }
        self.change = None;
        Some(settled([change_name(entry)], failure(outcome)))
    }

    /// Returns a record with the complete state, and with the `snapshot` that ends at `base`.
    fn whole(&mut self, base: EntryId, snapshot: Bytes) -> Uint8Array {
        self.checksum = Checksum::default();
        self.checksum.seal(&records::whole(&self.node, base, snapshot))
    }

    /// Returns the last index that a follower has acknowledged, if it has denied entries up to that index since.
    fn lost_by(&self, peer: NodeId) -> Option<LogIndex> {
        let follower = self.node.followers().iter().find(|follower| follower.id() == peer)?;
        follower.has_lost_data().then(|| follower.matched())
    }

    fn send_chunk(&mut self, now: f64, request: ChunkRequest) {
        let total = self.snapshot.len();
        let start = usize::try_from(request.offset).map_or(total, |offset| offset.min(total));
        let chunk = self.snapshot.slice(start..total.min(start + CHUNK_BYTES));
        // The node refuses the chunk if the follower no longer needs it.
        let _ = self.node.snapshot_chunk(time(now), request, chunk, total as u64);
    }
}

/// Reports that proposals or reads have ended, with an error unless they succeeded.
fn settled(ids: impl IntoIterator<Item = String>, failure: Option<Refusal>) -> JsValue {
    let ids = list(ids.into_iter().map(JsValue::from));
    object([("type", "settled".into()), ("ids", ids), ("failure", failure.map_or(JsValue::UNDEFINED, Into::into))])
}

fn failure(outcome: Outcome) -> Option<Refusal> {
    match outcome {
        Outcome::Committed => None,
        Outcome::Superseded { .. } => Some(Refusal::superseded()),
        Outcome::Unknown { reason } => Some(reason.into()),
    }
}

fn change_name(entry: EntryId) -> String {
    format!("change {entry}")
}

fn entry_name(entry: EntryId) -> String {
    format!("entry {entry}")
}

fn entry_names(resolution: Resolution) -> impl Iterator<Item = String> {
    let indexes = resolution.first.0..=resolution.last.0;
    indexes.map(move |index| entry_name(EntryId::new(LogIndex(index), resolution.term)))
}

fn forward_name(sequence: u64) -> String {
    format!("forward {sequence}")
}

fn read_name(sequence: u64) -> String {
    format!("read {sequence}")
}

/// Converts the milliseconds of a JavaScript clock. A cast turns invalid numbers into valid times.
fn time(milliseconds: f64) -> Instant {
    Instant::from_micros((milliseconds * 1_000.0).round() as u64)
}
