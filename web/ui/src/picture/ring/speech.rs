//! Decides which messages show their words, such as `x=2`, `got it` or `vote?`.
//!
//! A message is its word while the picture has room. When too many travel at once, those between servers become shapes,
//! except in lessons and the tour, which explain no shapes. There they become dots if the ring is too full for words.
//! The words are found once for each view, so a frame only moves them.

use raftarium_sim::stage::speech::{self, Cargo, Saying};
use raftarium_sim::{Address, PacketId, PacketKind, PacketView, View};

use crate::picture::primer::{Concept, Primer};
use crate::picture::ring::Setting;
use crate::picture::ring::divide::Divide;
use crate::picture::ring::layout::Ring;
use crate::picture::ring::mark::hides_name;
use crate::picture::words::Word;
use crate::widgets::trig::within;

/// Each word needs this many square pixels of the picture. With less, most words would cover each other.
const AREA_PER_WORD: f64 = 11_000.0;
/// Two candidates among five servers always get their words, and no picture gets more than a reader can follow.
const WORDS_MIN: f64 = 8.0;
const WORDS_MAX: f64 = 18.0;
/// Between smaller discs, the links lie so close together that only half as many words fit.
const ROOMY_RADIUS: f64 = 19.0;
/// The words of more servers than these would cover a ring of small discs.
const SPEAKERS_MAX: usize = 7;

/// A message in the picture.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ShownMessage {
    pub(crate) packet: PacketView,
    pub(crate) look: Look,
    /// The part of its way after which a partition stops it, or else 1.
    pub(crate) wall: f64,
}

/// The form in which a message is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Look {
    /// For heartbeats and their replies, and for messages whose concept is hidden.
    Dot,
    Shape,
    Word(String),
}

/// Returns the messages of a view.
pub(super) fn messages(view: &View, cargo: &Cargo, primer: &Primer, ring: &Ring, divide: &Divide) -> Vec<ShownMessage> {
    let mut messages = Vec::new();
    for packet in view.packets.iter().filter(|packet| !cargo.refused.contains(&packet.id)) {
        let is_routine = packet.what.kind == PacketKind::Heartbeat || cargo.routine.contains(&packet.id);
        let look = if is_routine { Look::Dot } else { Look::Shape };
        messages.push(ShownMessage { packet: *packet, look, wall: wall(packet, ring, divide) });
    }

    let is_crowded = is_crowded(&messages, ring);
    let is_full = ring.plan.setting != Setting::Lab && ring.radius < ROOMY_RADIUS && ring.plan.servers > SPEAKERS_MAX;
    let words = &primer.words;
    for ShownMessage { packet, look, .. } in &mut messages {
        if concept_of(packet.what.kind).is_some_and(|concept| !primer.shows(concept)) {
            *look = Look::Dot;
            continue;
        }

        let is_between_servers = packet.from.server().is_some() && packet.to.server().is_some();
        let word = match speech::of(packet, view, cargo, ring.plan.setting == Setting::Lesson) {
            saying if !is_between_servers => saying.map(|saying| words.say(&saying)),
            _ if is_full => {
                *look = Look::Dot;
                None
            }
            _ if is_crowded => None,
            Some(Saying::Term(_)) if !primer.shows(Concept::Terms) => {
                (*look != Look::Dot).then(|| words.text(Word::Refuse).to_owned())
            }
            None if packet.what.kind == PacketKind::Heartbeat && !primer.shows(Concept::Logs) => {
                Some(words.text(Word::Heartbeat).to_owned())
            }
            saying => saying.map(|saying| words.say(&saying)),
        };
        if let Some(word) = word {
            *look = Look::Word(word);
        }
    }

    // A client's box has the same words.
    let is_of_client = |packet: &PacketView| packet.from.server().is_none() || packet.to.server().is_none();
    for message in messages.iter_mut().filter(|it| is_of_client(&it.packet) && hides_name(it, ring)) {
        message.look = Look::Dot;
    }
    messages
}

/// Turns all messages but the `selected` message into dots if the ring is small. On a phone, the card of a message leaves so
/// little room that their words would cover the servers.
pub(super) fn single_out(messages: &mut [ShownMessage], selected: PacketId, ring: &Ring) {
    if ring.radius < ROOMY_RADIUS {
        for other in messages.iter_mut().filter(|message| message.packet.id != selected) {
            other.look = Look::Dot;
        }
    }
}

/// Whether the messages between servers become shapes.
fn is_crowded(messages: &[ShownMessage], ring: &Ring) -> bool {
    let room = within(ring.plan.size.width * ring.plan.size.height / AREA_PER_WORD, WORDS_MIN, WORDS_MAX);
    let room = if ring.radius < ROOMY_RADIUS { room / 2.0 } else { room };

    let has_shapes = ring.plan.setting == Setting::Lab;
    ring.many || has_shapes && messages.iter().filter(|it| it.look == Look::Shape).count() as f64 > room
}

/// Returns the concept that explains the word of a message. A refusal can answer any message of a leader, and needs
/// none, because it is the reason for the next step.
const fn concept_of(kind: PacketKind) -> Option<Concept> {
    Some(match kind {
        PacketKind::Request => Concept::Clients,
        PacketKind::Answer { .. } => Concept::Answers,
        PacketKind::VoteRequest | PacketKind::VoteReply { .. } => Concept::Votes,
        PacketKind::Heartbeat => Concept::Heartbeats,
        PacketKind::Append { .. } | PacketKind::AppendReply { accepted: true } => Concept::Replication,
        _ => return None,
    })
}

/// Returns the part of its way after which a lost message meets the line of a partition. The simulation loses it half
/// way, which can be beyond the line.
fn wall(packet: &PacketView, ring: &Ring, divide: &Divide) -> f64 {
    let (Some(_), Address::Server(from), Address::Server(to)) = (packet.lost, packet.from, packet.to) else {
        return 1.0;
    };
    divide.wall(ring, [from, to].map(|id| ring.plan.numbering.place(id)))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::time::Duration;

    use raftarium_sim::core::NodeId;
    use raftarium_sim::{ClientId, Command, Op};

    use super::*;
    use crate::fixture;
    use crate::picture::ring::layout::LayoutInput;
    use crate::widgets::geometry::Size;

    /// Returns the words of an election and a write, on a phone.
    fn heard(servers: u32) -> String {
        let ring = Ring::sample(Size { width: 390.0, height: 230.0 }, servers as usize);
        let mut timeline = fixture::timeline(servers);

        let mut heard = BTreeSet::new();
        for step in 0..400 {
            timeline.advance(Duration::from_millis(3));
            if step == 300 {
                let op = Op::Put { key: "x".into(), value: "1".into() };
                timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is free");
            }

            let divide = Divide::new(&ring, &[]);
            for message in messages(&timeline.view(), &Cargo::default(), &Primer::default(), &ring, &divide) {
                assert!(message.packet.what.kind != PacketKind::Heartbeat || message.look == Look::Dot);
                if let Look::Word(word) = message.look {
                    heard.insert(word);
                }
            }
        }
        Vec::from_iter(heard).join(", ")
    }

    #[test]
    fn in_a_small_ring_only_the_selected_message_keeps_its_word() {
        let mut timeline = fixture::timeline(5);
        while timeline.view().packets.len() < 4 {
            timeline.advance(Duration::from_millis(1));
        }
        let view = timeline.view();

        for (height, expected) in [(120.0, 1), (230.0, view.packets.len())] {
            let ring = Ring::sample(Size { width: 390.0, height }, 5);
            let mut all = messages(&view, &Cargo::default(), &Primer::default(), &ring, &Divide::new(&ring, &[]));
            single_out(&mut all, view.packets[0].id, &ring);

            assert_eq!(all[0].look, Look::Word("vote?".into()));
            assert_eq!(all.iter().filter(|message| message.look != Look::Dot).count(), expected, "{height}");
        }
    }

    #[test]
    fn nine_servers_of_a_lesson_send_dots_on_a_phone() {
        let mut timeline = fixture::timeline(9);
        while timeline.view().packets.len() < 8 {
            timeline.advance(Duration::from_millis(1));
        }

        for (width, height, expected) in [(390.0, 190.0, Look::Dot), (620.0, 440.0, Look::Word("vote?".into()))] {
            let ring =
                Ring::new(LayoutInput { setting: Setting::Lesson, ..Ring::sample(Size { width, height }, 9).plan });
            let divide = Divide::new(&ring, &[]);
            let all = messages(&timeline.view(), &Cargo::default(), &Primer::default(), &ring, &divide);
            assert!(all.iter().all(|message| message.look == expected), "{width}");
        }
    }

    #[test]
    fn the_word_of_a_request_does_not_hide_the_server_beside_the_client() {
        let ring = Ring::sample(Size { width: 390.0, height: 230.0 }, 9);
        for (server, expected) in [(9, Look::Dot), (4, Look::Word("x=1".into()))] {
            let (mut timeline, op) = (fixture::timeline(9), Op::Put { key: "x".into(), value: "1".into() });
            let request = Command::Request { client: ClientId(1), server: Some(NodeId(server)), op };
            timeline.dispatch(request).expect("the client is free");

            let all =
                messages(&timeline.view(), &Cargo::default(), &Primer::default(), &ring, &Divide::new(&ring, &[]));
            assert_eq!(all[0].look, expected, "S{server}");
        }
    }

    #[test]
    fn messages_have_words_unless_there_are_too_many() {
        assert_eq!(heard(5), "got it, saved, vote?, x=1, yes");
        assert!(!heard(51).contains("vote?") && heard(51).contains("x=1"));
    }
}
