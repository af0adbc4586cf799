//! A small random cluster that records itself.

#![allow(dead_code, reason = "not every test uses everything")]

use std::collections::BTreeMap;

use raftarium_core::{
    Boot, Change, Config, DurableState, EntryId, Event, Instant, LogIndex, Membership, Message, Node, NodeId, Output,
    PersistId, ReadMode, Settings, Transition,
};
use raftarium_flight::{Commands, Input, Recorder};
use raftarium_kit::Random;

/// A part of each command.
pub(crate) const SECRET: &[u8] = b"the password is swordfish";

/// The files of a server, and its node at the end of each.
pub(crate) struct Recorded {
    pub(crate) files: Vec<Vec<u8>>,
    pub(crate) ends: Vec<Node>,
    /// The events that the server reported while it ran.
    pub(crate) events: Vec<Event>,
}

struct Server {
    node: Node,
    recorder: Recorder,
    disk: DurableState,
    /// Writes that are not durable yet. Each is a copy of the disk after the write.
    writes: Vec<(PersistId, DurableState)>,
    held: BTreeMap<PersistId, Vec<Message>>,
    boot: u64,
    file: Vec<u8>,
    recorded: Recorded,
}

pub(crate) struct Cluster {
    servers: Vec<Server>,
    network: Vec<Message>,
    now: Instant,
    random: Random,
}

impl Server {
    fn input(&mut self, now: Instant, input: Input<'_>) {
        self.recorder.input(now, input);
    }

    /// Returns the wall clock of this server. Each one is wrong by another time.
    fn wall(&self, now: Instant) -> Instant {
        now + std::time::Duration::from_millis(1_700_000_000_000 + 700 * (self.node.id().0 % 3))
    }

    /// Ends the file, and starts the next one.
    fn next_file(&mut self, now: Instant) {
        self.end_file();
        assert!(self.recorder.begin(&self.node, now, self.wall(now)), "the node has no outputs");
    }

    fn end_file(&mut self) {
        self.file.append(self.recorder.flush());
        if !self.file.is_empty() {
            self.recorded.files.push(std::mem::take(&mut self.file));
            self.recorded.ends.push(self.node.clone());
        }
    }
}

fn config() -> Config {
    let limit = std::num::NonZeroU64::new(40);
    Config::new(Settings { snapshot_after_entries: limit, keep_compacted_entries: 5, ..Settings::default() })
        .expect("valid settings")
}

impl Cluster {
    pub(crate) fn new(seed: u64, commands: Commands) -> Self {
        let membership = Membership::new([1, 2, 3].map(NodeId)).expect("voters");
        let start = |id| {
            let disk = DurableState::new(membership.clone());
            let mut node =
                Node::start(NodeId(id), config(), disk.clone(), Boot(1), Instant::ZERO).expect("a new server");
            node.observe();
            let (recorder, recorded) =
                (Recorder::new(commands), Recorded { files: Vec::new(), ends: Vec::new(), events: Vec::new() });
            let (writes, held) = (Vec::new(), BTreeMap::new());
            let mut server = Server { node, recorder, disk, writes, held, boot: 1, file: Vec::new(), recorded };
            server.next_file(Instant::ZERO);
            server
        };
        let servers = (1..=3).map(start).collect();
        Self { servers, network: Vec::new(), now: Instant::ZERO, random: Random::linear(seed) }
    }

    pub(crate) fn servers(&self) -> impl Iterator<Item = (&Node, &Recorder)> {
        self.servers.iter().map(|server| (&server.node, &server.recorder))
    }

    pub(crate) fn finish(&mut self) -> Vec<Recorded> {
        let end = |mut server: Server| {
            server.end_file();
            server.recorded
        };
        self.servers.drain(..).map(end).collect()
    }

    pub(crate) fn run(&mut self, steps: u32) {
        for _ in 0..steps {
            self.now = self.now + std::time::Duration::from_micros(500 + self.random.below(4_000));
            let place = self.random.index(3);
            match self.random.below(100) {
                0 => self.restart(place),
                1..4 => self.ask(place),
                4..7 => {
                    let now = self.now;
                    self.servers[place].next_file(now);
                }
                7..30 => self.propose(place),
                30..70 => self.report(place),
                _ => {}
            }
            self.deliver(place);
            let (now, server) = (self.now, &mut self.servers[place]);
            server.input(now, Input::Wake);
            server.node.wake(now);
            self.carry_out(place);
        }
    }

    fn restart(&mut self, place: usize) {
        let (now, server) = (self.now, &mut self.servers[place]);
        server.end_file();
        server.boot += 1;
        (server.writes, server.held) = (Vec::new(), BTreeMap::new());
        let disk = server.disk.clone();
        server.node = Node::start(server.node.id(), config(), disk, Boot(server.boot), now).expect("its own disk");
        server.node.observe();
        let wall = server.wall(now);
        assert!(server.recorder.begin(&server.node, now, wall));
    }

    /// Asks for something that is seldom needed.
    fn ask(&mut self, place: usize) {
        let (choice, other, now) = (self.random.below(8), NodeId(self.random.below(3) + 1), self.now);
        let server = &mut self.servers[place];
        let change = [Change::SetContext(other, b"10.0.0.1:7000"[..].into())];
        let transition = Transition::default();
        let changed = Settings { priority: 3, ..config().settings().clone() };
        let changed = Config::new(changed).expect("valid settings");
        match choice {
            0 => server.input(now, Input::TransferLeadership(other)),
            1 => server.input(now, Input::Campaign),
            2 => server.input(now, Input::ForgetLeader),
            3 => server.input(now, Input::RequestSnapshot),
            4 => server.input(now, Input::WithdrawSnapshotRequest),
            5 => server.input(now, Input::ChangeMembership { changes: &change, transition }),
            6 => server.input(now, Input::Configure(&changed)),
            _ => server.input(now, Input::LeaveJoint),
        }
        match choice {
            0 => _ = server.node.transfer_leadership(now, other),
            1 => _ = server.node.campaign(now),
            2 => server.node.forget_leader(now),
            3 => _ = server.node.request_snapshot(now),
            4 => server.node.withdraw_snapshot_request(now),
            5 => _ = server.node.change_membership(now, &change, transition),
            6 => _ = server.node.configure(now, changed),
            _ => _ = server.node.leave_joint(now),
        }
    }

    fn propose(&mut self, place: usize) {
        let (now, length) = (self.now, self.random.index(60));
        let command: Vec<u8> = SECRET.iter().copied().chain((0..length).map(|byte| byte as u8)).collect();
        let forwards = self.random.below(2) == 0;
        let server = &mut self.servers[place];
        if forwards && server_follows(&server.node) {
            server.input(now, Input::Forward(&command));
            let _ = server.node.forward(now, command.into());
        } else {
            server.input(now, Input::Propose(&command));
            let _ = server.node.propose(now, command.into());
            server.input(now, Input::Read(ReadMode::Quorum));
            let _ = server.node.read(now, ReadMode::Quorum);
        }
    }

    /// Reports the oldest write.
    fn report(&mut self, place: usize) {
        let (now, server) = (self.now, &mut self.servers[place]);
        if server.writes.is_empty() {
            return;
        }
        let (id, disk) = server.writes.remove(0);
        server.disk = disk;
        server.input(now, Input::Persisted(id));
        server.node.persisted(now, id).expect("it is under way");
        let later = server.held.split_off(&PersistId { sequence: id.sequence + 1, ..id });
        let ready = std::mem::replace(&mut server.held, later);
        self.network.extend(ready.into_values().flatten());
    }

    fn deliver(&mut self, place: usize) {
        let id = self.servers[place].node.id();
        let (arriving, rest) = std::mem::take(&mut self.network).into_iter().partition(|message| message.to == id);
        self.network = rest;
        let arriving: Vec<Message> = arriving;
        for message in arriving {
            if self.random.below(20) > 0 {
                let (now, server) = (self.now, &mut self.servers[place]);
                server.input(now, Input::Receive(&message));
                server.node.receive(now, message).expect("all servers are correct");
            }
        }
    }

    fn carry_out(&mut self, place: usize) {
        let (now, stops_early) = (self.now, self.random.below(30) == 0);
        let Server { node, recorder, disk, writes, held, file, recorded, .. } = &mut self.servers[place];
        loop {
            let output = node.poll();
            recorder.polled(output.as_ref());
            match output {
                None => break,
                Some(Output::Event(event)) => recorded.events.push(event),
                Some(Output::Send { message, after: None }) => self.network.push(message),
                Some(Output::Send { message, after: Some(write) }) => held.entry(write).or_default().push(message),
                Some(Output::Persist { id, write }) => {
                    let mut after = writes.last().map_or(&*disk, |(_, state)| state).clone();
                    after.apply(&write);
                    writes.push((id, after));
                }
                Some(Output::Apply { through, .. }) => {
                    recorder.input(now, Input::Applied(through));
                    node.applied(now, through).expect("it was handed out");
                }
                Some(Output::TakeSnapshot(through)) => {
                    compact(node, disk, writes, through);
                    recorder.input(now, Input::Compact(through));
                    node.compact(now, through).expect("it is applied");
                }
                Some(Output::ReadSnapshot(request)) => {
                    let data = [SECRET, SECRET].concat();
                    let part = &data[usize::try_from(request.offset).expect("small").min(data.len())..];
                    let total = data.len() as u64;
                    recorder.input(now, Input::SnapshotChunk { request, data: &part[..part.len().min(30)], total });
                    let _ = node.snapshot_chunk(now, request, part[..part.len().min(30)].to_vec().into(), total);
                }
                Some(_) => {}
            }
            if stops_early && writes.is_empty() {
                // The next input comes before the node has no more outputs.
                recorder.input(now, Input::Wake);
                node.wake(now);
            }
        }
        file.append(recorder.flush());
    }
}

fn server_follows(node: &Node) -> bool {
    node.leader().is_some_and(|leader| leader != node.id())
}

/// Replaces the beginning of the log with a snapshot, on the disk and in all writes that follow.
fn compact(node: &Node, disk: &mut DurableState, writes: &mut [(PersistId, DurableState)], through: LogIndex) {
    let term = node.log().term_at(through).expect("it is applied");
    let membership = node.membership_at(through).expect("it is applied");
    for state in writes.iter_mut().map(|(_, state)| state).chain([disk]) {
        if state.base.index < through && state.entries.iter().any(|entry| entry.id.index == through) {
            state.entries.retain(|entry| entry.id.index > through);
            (state.base, state.membership) = (EntryId::new(through, term), membership.clone());
            state.applied = through;
        }
    }
}
