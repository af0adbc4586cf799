//! Worlds that repeat the recordings of real servers, instead of simulating a network, disks and clocks.
//!
//! Each server gets its original inputs at their original times, and makes its original decisions again. The recordings
//! only need a common clock (`clocks.rs`). It is never exact, and a message could seem to arrive before it was sent. Its
//! receiver then waits for the sender, so every cause comes before its effect.

mod clocks;
mod node;
mod open;
mod survey;
mod tape;

use alloc::boxed::Box;
use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Instant, NodeId};
use raftarium_flight::{Cursor, Opening, PastInput, Step};

use crate::model::address::position;
use crate::model::packet::PacketId;
use crate::model::trace::RecordId;
use crate::world::World;
use crate::world::playback::Player;
use crate::world::queue::{Due, Key};
use crate::world::server::recorded::ReplayedServer;
pub(crate) use node::{Diverged, Watch, pass, poll};
pub(crate) use open::Opened;
pub use open::RecordingsError;
pub(crate) use tape::{Fate, Part, Sending, Tape};

/// The longest time for which a receiver waits for a message that was not sent yet.
const PATIENCE: Duration = Duration::from_secs(2);
/// The shortest time between a cause and its effect.
const MOMENT: Duration = Duration::from_micros(1);

/// The state of a replay.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Recorded {
    /// By server, starting with S1. Copies of the world share them.
    tapes: Arc<Vec<Tape>>,
    heads: Vec<Head>,
    /// The messages in flight.
    flying: Sorted<Sending, PacketId>,
}

/// The position in the recordings of one server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Head {
    /// The number of the current part.
    part: usize,
    /// The next input, and the position after it. `None` before the start of a part.
    next: Option<(Instant, PastInput, Cursor)>,
    /// The numbers of messages that were sent and received.
    pub(crate) sent: u32,
    pub(crate) received: usize,
    /// The message that the server waits for, and the end of its patience in the event queue.
    waits_for: Option<(Sending, Key)>,
    /// The trace record of the last input.
    pub(crate) last: RecordId,
    /// The deadline of the node, and the trace record of the input that set it.
    pub(crate) timer: Option<(Instant, RecordId)>,
}

/// How the part of a recording ends.
enum Ending {
    /// The server stopped.
    Stopped,
    /// The replay does something else than the real server did.
    Diverged(Diverged),
    /// There is nothing more. The server may have crashed.
    CutOff,
}

impl Head {
    const START: Self =
        Self { part: 0, next: None, sent: 0, received: 0, waits_for: None, last: RecordId(0), timer: None };
}

impl Player for Recorded {
    fn play(&mut self, world: &mut World, server: NodeId) {
        world.play(self, server);
        self.sent(world);
    }

    fn copy(&self) -> Box<dyn Player> {
        Box::new(self.clone())
    }
}

impl World {
    /// Starts the next part of a server's recordings, or passes the next input to its node.
    fn play(&mut self, recorded: &mut Recorded, id: NodeId) {
        let (place, tapes) = (position(id), recorded.tapes.clone());
        let Some(tape) = tapes.get(place) else { return };
        let part = &tape.parts[recorded.heads[place].part];
        let cursor = match recorded.heads[place].next.take() {
            None => {
                self.on_stage(recorded, id, |stage| stage.begin(part));
                part.recording.start()
            }
            Some(next) => {
                if let PastInput::Receive(_) = next.1
                    && self.must_wait(recorded, tape, id)
                {
                    recorded.heads[place].next = Some(next);
                    return;
                }
                let (at, input, cursor) = next;
                if let Err(diverged) = self.on_stage(recorded, id, |stage| stage.pass(at, input)) {
                    return self.end_part(recorded, tape, id, Ending::Diverged(diverged));
                }
                cursor
            }
        };
        self.read_on(recorded, tape, id, cursor);
    }

    /// Repeats the polls up to the next input, and schedules that input.
    fn read_on(&mut self, recorded: &mut Recorded, tape: &Tape, id: NodeId, mut cursor: Cursor) {
        let place = position(id);
        loop {
            let part = &tape.parts[recorded.heads[place].part];
            match part.recording.next(&mut cursor) {
                Some(Step::Polled { outputs, done }) => {
                    if let Err(diverged) = self.on_stage(recorded, id, |stage| stage.poll(outputs, done)) {
                        return self.end_part(recorded, tape, id, Ending::Diverged(diverged));
                    }
                }
                Some(Step::Input { at, input }) => {
                    recorded.heads[place].next = Some((at, input, cursor));
                    let due = part.in_world(at).max(self.now());
                    self.environment.queue.push(due, Due::Recorded(id));
                    return;
                }
                Some(Step::Stopped) => return self.end_part(recorded, tape, id, Ending::Stopped),
                None => {
                    let Some(next) = tape.parts.get(recorded.heads[place].part + 1).filter(|next| next.follows(part))
                    else {
                        return self.end_part(recorded, tape, id, Ending::CutOff);
                    };
                    if !self.on_stage(recorded, id, |stage| stage.is_at(next)) {
                        return self.end_part(recorded, tape, id, Ending::Diverged(Diverged::OtherState));
                    }
                    recorded.heads[place].part += 1;
                    cursor = next.recording.start();
                }
            }
        }
    }

    /// Ends a part, and schedules the next one.
    fn end_part(&mut self, recorded: &mut Recorded, tape: &Tape, id: NodeId, ending: Ending) {
        let head = &mut recorded.heads[position(id)];
        let (part, next) = (&tape.parts[head.part], tape.parts.get(head.part + 1));
        if let Some(next) = next {
            head.part += 1;
            let at = next.in_world(next.recording.clocks().0).max(self.environment.now + MOMENT);
            self.environment.queue.push(at, Due::Recorded(id));
        }
        let has_gap = next.is_some_and(|next| next.recording.opening() != Opening::Start);
        self.on_stage(recorded, id, |stage| match ending {
            Ending::Stopped => stage.shut_down(),
            Ending::Diverged(diverged) => {
                let program = part.recording.program();
                let what = format!(
                    "The replay of {id} stops here, because it no longer matches the recording: {diverged}. Version \
                     {program} made the recording."
                );
                stage.lose(what);
            }
            Ending::CutOff if has_gap => stage.lose(format!("The recording of {id} has a gap here.")),
            Ending::CutOff if next.is_some() || tape.crashed => stage.crash(),
            Ending::CutOff => stage.goes_on(),
        });
    }

    /// Whether the next message for a server was not sent yet. Then the server waits for it.
    fn must_wait(&mut self, recorded: &mut Recorded, tape: &Tape, id: NodeId) -> bool {
        let place = position(id);
        let head = &recorded.heads[place];
        let Some(sending) = tape.received.get(head.received).copied().flatten() else { return false };
        let was_sent = recorded.heads.get(position(sending.from)).is_none_or(|from| from.sent > sending.number);
        let head = &mut recorded.heads[place];
        // The server has waited long enough if it comes here a second time.
        if head.waits_for.take().is_some() || was_sent {
            return false;
        }
        let key = self.environment.queue.push(self.environment.now + PATIENCE, Due::Recorded(id));
        head.waits_for = Some((sending, key));
        true
    }

    fn on_stage<T>(
        &mut self,
        recorded: &mut Recorded,
        id: NodeId,
        act: impl FnOnce(&mut ReplayedServer<'_>) -> T,
    ) -> T {
        let place = position(id);
        act(&mut ReplayedServer {
            server: &mut self.servers[place],
            tape: &recorded.tapes[place],
            head: &mut recorded.heads[place],
            flying: &mut recorded.flying,
            environment: &mut self.environment,
            checks: &mut self.checks,
        })
    }
}

impl Recorded {
    /// Continues with the servers whose message was sent in this event.
    fn sent(&mut self, world: &mut World) {
        for place in 0..self.heads.len() {
            let Some((sending, key)) = self.heads[place].waits_for else { continue };
            if self.heads[position(sending.from)].sent > sending.number {
                self.heads[place].waits_for = None;
                let (queue, now) = (&mut world.environment.queue, world.environment.now);
                queue.remove(key);
                queue.push(now + MOMENT, Due::Recorded(NodeId(place as u64 + 1)));
            }
        }
    }
}
