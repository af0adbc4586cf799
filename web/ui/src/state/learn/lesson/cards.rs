//! The card of a server or a message in a lesson.
//!
//! The reader can open one at any time, except in a test. A lesson asks for a card with a move whose answer ends with
//! the name of a call, such as "Open AppendEntries". The next beat then shows this card. If that beat has a question,
//! the card stays for the answer.

use raftarium_sim::gallery::Beat;
use raftarium_sim::{PacketClass, PacketView, View};

use crate::state::Selection;
use crate::state::learn::lesson::LessonState;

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

impl LessonState {
    /// Returns the message that the current beat asks the student to open.
    pub(in crate::state) fn asked_message(&self, view: &View) -> Option<PacketView> {
        asked(self.shown()?, view)
    }

    pub(super) fn asks_for_card(&self) -> bool {
        self.shown().and_then(call).is_some()
    }

    /// Returns the earlier beat that has asked for the card with which the current beat begins.
    pub(in crate::state) fn asking_beat(&self) -> Option<&Beat> {
        if self.answer.is_some() {
            return None;
        }
        let scene = self.scene();
        match &scene.path.beats[..self.beat - scene.first] {
            [.., last] if call(last).is_some() => Some(last),
            [.., asking, last] if call(asking).is_some() && last.question.is_some() => Some(asking),
            _ => None,
        }
    }

    /// Returns the card with which the current beat begins. `view` shows the end of the asking beat.
    pub(in crate::state) fn first_card(&self, view: &View) -> Selection {
        self.asking_beat().and_then(|beat| asked(beat, view)).map_or(Selection::Nothing, Selection::Packet)
    }

    /// Returns the message that the beat asks for, or else the next message in flight after the open card.
    pub(super) fn next_message(&self, view: &View) -> Option<PacketView> {
        let is_open = |packet: &PacketView| matches!(self.card, Selection::Packet(open) if open.id == packet.id);
        let next = view.packets.iter().position(is_open).and_then(|open| view.packets.get(open + 1));
        self.asked_message(view).or(next.or(view.packets.first()).copied())
    }
}
