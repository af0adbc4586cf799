//! The card of a server or a message in a lesson.
//!
//! The reader can open one at any time, except in a test. A lesson asks for a card with a move whose answer ends with
//! the name of a call, such as "Open AppendEntries". The next beat then shows this card. If that beat has a question,
//! the card stays for the answer.

use raftarium_sim::gallery::Beat;
use raftarium_sim::{PacketClass, PacketView, View};

use crate::state::learn::lesson::{Learning, Taught, Turn};
use crate::state::{Place, Selection, State};

/// The names of the calls in the paper, and their messages.
const CALLS: [(&str, &[PacketClass]); 5] = [
    ("AppendEntries", &[PacketClass::Append, PacketClass::Heartbeat]),
    ("AppendEntries reply", &[PacketClass::AppendReply]),
    ("RequestVote", &[PacketClass::VoteRequest]),
    ("RequestVote reply", &[PacketClass::VoteReply]),
    ("InstallSnapshot", &[PacketClass::Snapshot]),
];

/// Returns the kinds of messages that a beat asks for. `None` if it asks for no card.
fn call(beat: &Beat) -> Option<&'static [PacketClass]> {
    let [only] = &beat.question.as_ref()?.choices[..] else { return None };
    CALLS.iter().find(|(name, _)| only.server.is_none() && only.text.ends_with(name)).map(|(_, classes)| *classes)
}

/// Returns the message that a beat asks for: the oldest one with that name, on its way to the first server in focus.
fn asked(beat: &Beat, view: &View) -> Option<PacketView> {
    let classes = call(beat)?;
    let receiver = beat.focus.first()?.server;

    let fits = |packet: &&PacketView| {
        packet.lost.is_none() && packet.to.server() == Some(receiver) && classes.contains(&packet.what.kind.class())
    };
    view.packets.iter().find(fits).copied()
}

impl State {
    /// Returns the object that the picture marks as selected. In a lesson, this can be the message to click.
    pub(crate) fn selection(&self) -> Selection {
        match self.place.lesson() {
            None => self.panels.selection,
            Some(taught) if taught.card != Selection::Nothing => taught.card,
            Some(taught) => self.asked_message(taught).map_or(Selection::Nothing, Selection::Packet),
        }
    }

    fn asked_message(&self, taught: &Taught) -> Option<PacketView> {
        asked(taught.shown()?, &self.run.view)
    }

    /// Returns the card with which a beat begins. Moves the time to find its message.
    pub(super) fn first_card(&mut self, taught: &Taught) -> Selection {
        let asking = match &taught.path.beats[..taught.beat] {
            _ if taught.answer.is_some() => return Selection::Nothing,
            [.., last] if call(last).is_some() => last,
            [.., asking, last] if call(asking).is_some() && last.question.is_some() => asking,
            _ => return Selection::Nothing,
        };

        self.go(|timeline| timeline.seek(asking.until));
        asked(asking, &self.run.view).map_or(Selection::Nothing, Selection::Packet)
    }

    /// Handles a click on an object in a lesson. It gives an answer if it can, and else opens or closes a card.
    pub(crate) fn pick(&mut self, object: Selection) {
        let Some(taught) = self.place.lesson() else { return };
        let answer = match object {
            Selection::Server(server) => self.answer_of(taught, server),
            Selection::Packet(packet) => self.asked_message(taught).filter(|asked| asked.id == packet.id).map(|_| 0),
            Selection::Nothing => None,
            Selection::Link(..) | Selection::Entry(_) => return,
        };
        if let Some(answer) = answer {
            return self.turn(Turn::Answer(answer));
        }

        let card = if taught.is_test() || taught.card == object { Selection::Nothing } else { object };
        self.place = Place::learn(Learning::Lesson(Taught { card, ..taught.clone() }));
    }

    /// Picks the message that the beat asks for, or else the next one in flight.
    pub(super) fn pick_message(&mut self, taught: &Taught) {
        let packets = &self.run.view.packets;
        let is_open = |packet: &PacketView| matches!(taught.card, Selection::Packet(open) if open.id == packet.id);
        let next = packets.iter().position(is_open).and_then(|open| packets.get(open + 1)).or(packets.first());

        if let Some(packet) = self.asked_message(taught).or(next.copied()) {
            self.pick(Selection::Packet(packet));
        }
    }
}
