//! Opens recordings as a world.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;
use core::time::Duration;

use bytes::Bytes;
use raftarium_core::sorted::Sorted;
use raftarium_core::{Instant, NodeId};
use raftarium_flight::{End, OpenError, Opening, Recording};

use super::survey::{MessageEnd, Survey, origins};
use super::tape::{Fate, Part, Sending, Tape};
use super::{Head, Recorded, clocks};
use crate::model::address::position;
use crate::model::order::Order;
use crate::model::run::RUN_END;
use crate::model::setup::{SERVERS_MAX, Setup, SetupError};
use crate::model::trace::LossReason;
use crate::world::World;
use crate::world::playback::Playback;
use crate::world::queue::Due;

/// A server that stops this much earlier than the others has crashed. Otherwise, only its recording ends.
const CRASHED: Duration = Duration::from_secs(1);
/// A message that was sent less than this before the end of its receiver's recording may have arrived later.
const UNDER_WAY: Duration = Duration::from_millis(100);

/// The last events may be this much late, because they wait for others.
const WAITS: Duration = Duration::from_millis(20);

/// Recordings as a world.
#[derive(Clone, Debug)]
pub(crate) struct Opened {
    /// The world, before the first event.
    pub(crate) world: World,
    /// The time since 1970 at the start of the world, and the time of the last event.
    pub(crate) start: Instant,
    pub(crate) end: Instant,
    /// Problems of the files, as sentences.
    pub(crate) notes: Vec<String>,
}

/// Why recordings do not open.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RecordingsError {
    /// There are no recordings.
    #[error("there is no recording")]
    None,
    /// A file does not open.
    #[error("{name}: {error}")]
    File {
        /// The name of the file.
        name: String,
        /// The reason.
        error: OpenError,
    },
    /// The recordings belong to several clusters.
    #[error("the recordings belong to different clusters")]
    Clusters,
    /// A server's id is too high to show.
    #[error("the recordings mention {given}, but a replay shows only S1 to S{SERVERS_MAX}")]
    Server {
        /// The server.
        given: NodeId,
    },
    /// The settings of the first server do not fit.
    #[error("{0}")]
    Setup(SetupError),
}

impl World {
    /// Opens the recordings of one or more servers. Each file has a name for error messages. The order does not matter.
    ///
    /// # Errors
    ///
    /// If a file is no recording, or the recordings do not belong together.
    pub(crate) fn of_recordings(files: impl IntoIterator<Item = (String, Bytes)>) -> Result<Opened, RecordingsError> {
        let mut notes = Vec::new();
        let mut recordings = Vec::new();
        for (name, bytes) in files {
            let length = bytes.len();
            let recording = match Recording::open(bytes) {
                Ok(recording) => recording,
                Err(error) => return Err(RecordingsError::File { name, error }),
            };
            match recording.end() {
                End::Complete => {}
                End::CutOff { at } => {
                    notes.push(format!("{name} is cut off: the last {} bytes are incomplete.", length - at))
                }
                End::Damaged { at } => notes.push(format!("{name} is damaged after {at} of {length} bytes.")),
            }
            recordings.push(recording);
        }
        let mut tapes = tapes(recordings)?;
        let surveys: Vec<Survey> = tapes.iter().map(|tape| Survey::of(&tape.parts)).collect();
        let highest = surveys.iter().map(|survey| survey.highest).max().unwrap_or_default();
        let too_high = RecordingsError::Server { given: NodeId(highest) };
        let servers = u32::try_from(highest).ok().filter(|&servers| servers <= SERVERS_MAX).ok_or(too_high)?;
        clocks::align(&mut tapes, &surveys);
        let in_world = |id, end: &MessageEnd| {
            let part: &Part = &tapes[position(id)].parts[end.part];
            end.at.as_micros().cast_signed().saturating_add(part.ahead)
        };
        let origins = origins(&surveys, in_world);
        let (start, end) = start_at_zero(&mut tapes);
        for tape in &mut tapes {
            tape.crashed = tape.end().is_some_and(|last| last + CRASHED < end);
        }
        let fates = fates(&tapes, &surveys, &origins);
        for ((tape, sent), received) in tapes.iter_mut().zip(fates).zip(origins) {
            (tape.sent, tape.received) = (sent, received);
        }
        let end = (end + WAITS).min(RUN_END);
        Ok(Opened { world: world(tapes, servers, end)?, start, end, notes })
    }
}

/// Sorts the recordings by server and time.
fn tapes(recordings: Vec<Recording>) -> Result<Vec<Tape>, RecordingsError> {
    let settings = |recording: &Recording| recording.node().config().settings().cluster;
    let cluster = recordings.first().map(settings).ok_or(RecordingsError::None)?;
    if recordings.iter().any(|recording| settings(recording) != cluster) {
        return Err(RecordingsError::Clusters);
    }
    let mut tapes: Vec<Tape> = Vec::new();
    for recording in recordings {
        let id = recording.node().id();
        if id == NodeId(0) || id > NodeId(SERVERS_MAX.into()) {
            return Err(RecordingsError::Server { given: id });
        }
        tapes.resize_with(tapes.len().max(position(id) + 1), Tape::default);
        let (now, wall) = recording.clocks();
        let ahead = wall.as_micros().cast_signed().saturating_sub(now.as_micros().cast_signed());
        tapes[position(id)].parts.push(Part { recording, ahead });
    }
    for tape in &mut tapes {
        tape.parts.order_by_key(|part| (part.recording.node().boot(), part.recording.number()));
        tape.parts.dedup_by_key(|part| (part.recording.node().boot(), part.recording.number()));
    }
    Ok(tapes)
}

/// Moves all recordings so that the first one starts at 0. Returns the time since 1970 at that moment, and the time of the last
/// event.
fn start_at_zero(tapes: &mut [Tape]) -> (Instant, Instant) {
    let start = |part: &Part| part.recording.clocks().0.as_micros().cast_signed().saturating_add(part.ahead);
    let end = |part: &Part| part.recording.last().as_micros().cast_signed().saturating_add(part.ahead);
    let parts = || tapes.iter().flat_map(|tape| &tape.parts);
    let first = parts().map(start).min().unwrap_or(0);
    let last = parts().map(end).max().unwrap_or(0);
    for part in tapes.iter_mut().flat_map(|tape| &mut tape.parts) {
        part.ahead = part.ahead.saturating_sub(first);
    }
    let instant = |micros: i64| Instant::from_micros(u64::try_from(micros).unwrap_or(0));
    (instant(first), instant(last.saturating_sub(first)).min(RUN_END))
}

impl Tape {
    /// Returns the time of the last input.
    fn end(&self) -> Option<Instant> {
        self.parts.last().map(|part| part.in_world(part.recording.last()))
    }

    /// Returns the fate of a message that was sent to this server at `at` and never arrived.
    fn loses(&self, at: Instant) -> Fate {
        let start = |part: &Part| part.in_world(part.recording.clocks().0);
        let count = self.parts.iter().take_while(|part| start(part) <= at).count();
        let Some(part) = count.checked_sub(1).map(|last| &self.parts[last]) else { return Fate::Unknown };
        let next = self.parts.get(count);
        if at + UNDER_WAY < part.in_world(part.recording.last()) || next.is_some_and(|next| next.follows(part)) {
            return Fate::Lost(LossReason::Unexplained);
        }
        let stopped = next.map_or(self.crashed, |next| next.recording.opening() == Opening::Start);
        if stopped { Fate::Lost(LossReason::ReceiverDown) } else { Fate::Unknown }
    }
}

/// Returns the fate of all messages, by sender.
fn fates(tapes: &[Tape], surveys: &[Survey], origins: &[Vec<Option<Sending>>]) -> Vec<Vec<Fate>> {
    let in_world = |tape: &Tape, end: &MessageEnd| tape.parts[end.part].in_world(end.at);
    let lost = |(tape, survey): (&Tape, &Survey)| -> Vec<Fate> {
        let receiver = |sent: &MessageEnd| tapes.get(position(sent.other()));
        let fate = |sent: &MessageEnd| receiver(sent).map_or(Fate::Unknown, |to| to.loses(in_world(tape, sent)));
        survey.sent.iter().map(fate).collect()
    };
    let mut fates: Vec<Vec<Fate>> = tapes.iter().zip(surveys).map(lost).collect();
    for ((tape, survey), origins) in tapes.iter().zip(surveys).zip(origins) {
        for (received, sending) in survey.received.iter().zip(origins) {
            let Some(Sending { from, number }) = *sending else { continue };
            if let Some(fate) = usize::try_from(number).ok().and_then(|number| fates[position(from)].get_mut(number)) {
                *fate = Fate::Arrives(in_world(tape, received));
            }
        }
    }
    fates
}

/// Creates the world. Each server starts with its first recording.
fn world(mut tapes: Vec<Tape>, servers: u32, end: Instant) -> Result<World, RecordingsError> {
    let parts = || tapes.iter().flat_map(|tape| &tape.parts);
    let start = |part: &&Part| part.in_world(part.recording.clocks().0);
    let first = parts().min_by_key(start).ok_or(RecordingsError::None)?.recording.node();
    let raft = first.config().settings().clone();
    let setup = Setup { servers, clients: 1, raft, ..Setup::default() };
    let (base, membership) = (first.log().base(), first.membership().clone());
    let mut world = World::idle(setup, 1).map_err(RecordingsError::Setup)?;
    world.membership = membership;
    world.checks.begin_after(base);
    tapes.resize_with(world.servers.len(), Tape::default);
    for (server, tape) in world.servers.iter_mut().zip(&tapes) {
        server.is_recorded = true;
        server.disk.replay(None);
        if let Some(first) = tape.parts.first() {
            world.environment.queue.push(start(&first), Due::Recorded(server.id));
        }
    }
    let heads = vec![Head::START; tapes.len()];
    let player = Box::new(Recorded { tapes: Arc::new(tapes), heads, flying: Sorted::new() });
    world.playback = Some(Playback { player, end });
    Ok(world)
}
