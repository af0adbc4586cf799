//! What the messages say: `x=2`, `got it`, `vote?`, `yes`.
//!
//! A message is its word while the picture has room. When too many travel at once, those between servers become shapes,
//! except in lessons and the tour, which explain no shapes. There they become dots if the ring is too full for words.
//! The words are found once for each view, so a frame only moves them.

use raftarium_sim::core::{Role, Term};
use raftarium_sim::{Address, Op, PacketId, PacketKind, PacketView, Request, View};

use crate::facts::traffic::server_at;
use crate::picture::primer::{Concept, Primer};
use crate::picture::ring::Setting;
use crate::picture::ring::divide::Divide;
use crate::picture::ring::layout::Ring;
use crate::picture::words::{Word, Words, shortened};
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
/// The most letters of a command in a message.
const LETTERS_MAX: usize = 9;

/// The contents of the messages, which a view lacks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cargo {
    /// The last entry of each message with entries, in a few letters.
    pub(crate) entries: Vec<(PacketId, String)>,
    /// The replies that accept a heartbeat, or confirm nothing new.
    pub(crate) routine: Vec<PacketId>,
    /// The refused connections. They aren't drawn, because they would look like messages from a crashed server.
    pub(crate) refused: Vec<PacketId>,
}

/// A message in the picture.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Message {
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
pub(super) fn messages(view: &View, cargo: &Cargo, primer: &Primer, ring: &Ring, divide: &Divide) -> Vec<Message> {
    let mut messages = Vec::new();
    for packet in view.packets.iter().filter(|packet| !cargo.refused.contains(&packet.id)) {
        let is_routine = packet.what.kind == PacketKind::Heartbeat || cargo.routine.contains(&packet.id);
        let look = if is_routine { Look::Dot } else { Look::Shape };
        messages.push(Message { packet: *packet, look, wall: wall(packet, ring, divide) });
    }

    let is_crowded = is_crowded(&messages, ring);
    let is_full = ring.plan.setting != Setting::Lab && ring.radius < ROOMY_RADIUS && ring.plan.servers > SPEAKERS_MAX;
    let words = &primer.words;
    for Message { packet, look, .. } in &mut messages {
        if concept_of(packet.what.kind).is_some_and(|concept| !primer.shows(concept)) {
            *look = Look::Dot;
            continue;
        }

        let word = match (packet.from, packet.to) {
            (Address::Client(client), _) | (_, Address::Client(client)) => {
                let request = view.requests.iter().rfind(|request| request.client == client);
                request.map(|request| word_of_client(packet, request, words, ring.plan.setting))
            }
            _ if is_full => {
                *look = Look::Dot;
                None
            }
            _ if is_crowded => None,
            _ => match higher_term(packet, view) {
                Some(term) if primer.shows(Concept::Terms) => Some(words.fill(Word::Term, &[("term", &term)])),
                Some(_) => (*look != Look::Dot).then(|| words.text(Word::Refuse).to_owned()),
                None if packet.what.kind == PacketKind::Heartbeat && !primer.shows(Concept::Logs) => {
                    Some(words.text(Word::Heartbeat).to_owned())
                }
                None if *look == Look::Dot => None,
                None if refuses_no_log(packet, view) => Some(words.text(Word::Refuse).to_owned()),
                None => word_of_server(packet, cargo, words),
            },
        };
        if let Some(word) = word {
            *look = Look::Word(word);
        }
    }
    messages
}

/// Turns all messages but the `selected` message into dots if the ring is small. On a phone, the card of a message leaves so
/// little room that their words would cover the servers.
pub(super) fn single_out(messages: &mut [Message], selected: PacketId, ring: &Ring) {
    if ring.radius < ROOMY_RADIUS {
        for other in messages.iter_mut().filter(|message| message.packet.id != selected) {
            other.look = Look::Dot;
        }
    }
}

/// Whether the messages between servers become shapes.
fn is_crowded(messages: &[Message], ring: &Ring) -> bool {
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

fn word_of_client(packet: &PacketView, request: &Request, words: &Words, setting: Setting) -> String {
    let opens_session = request.sequence.is_some() && request.session.is_none();
    match packet.what.kind {
        PacketKind::Answer { done: false } => words.text(Word::Failed).to_owned(),
        _ if opens_session => "session".to_owned(),
        PacketKind::Answer { .. } if matches!(request.op, Op::Put { .. }) => words.text(Word::Answer).to_owned(),
        // A view doesn't tell the result before the client has it.
        PacketKind::Answer { .. } => "result".to_owned(),
        // A lesson explains how the serial number of a request tells a retry from a new request.
        _ => match request.sequence.filter(|_| setting == Setting::Lesson) {
            Some(serial) => format!("{} #{}", command(&request.op), serial.0),
            None => command(&request.op),
        },
    }
}

fn word_of_server(packet: &PacketView, cargo: &Cargo, words: &Words) -> Option<String> {
    let yes_or_no = |is_yes| words.text(if is_yes { Word::Grant } else { Word::Refuse });
    let word = match packet.what.kind {
        PacketKind::Append { .. } => &cargo.entries.iter().find(|(id, _)| *id == packet.id)?.1,
        PacketKind::AppendReply { accepted: true } | PacketKind::SnapshotReply => words.text(Word::Acknowledge),
        PacketKind::AppendReply { accepted: false } => words.text(Word::Mismatch),
        PacketKind::VoteRequest => words.text(Word::AskVote),
        PacketKind::PreVoteRequest => "pre-vote?",
        PacketKind::VoteReply { granted } | PacketKind::PreVoteReply { granted } => yes_or_no(granted),
        PacketKind::Snapshot { .. } => "snapshot",
        PacketKind::SnapshotRequest => "snapshot?",
        PacketKind::TimeoutNow => "take over",
        PacketKind::ReadRequest => "read?",
        PacketKind::ReadReply => "go ahead",
        PacketKind::ProposalRequest => "forward",
        PacketKind::ProposalReply { appended } => yes_or_no(appended),
        PacketKind::Removed => "removed",
        PacketKind::Changes => "changes",
        PacketKind::Merged => "merged",
        PacketKind::Heartbeat | PacketKind::Request | PacketKind::Answer { .. } => return None,
    };
    Some(word.to_owned())
}

/// Returns a command in a few letters, without its condition or its way of reading: `x=2`, `read x`.
pub(crate) fn command(op: &Op) -> String {
    let whole = match op {
        Op::CompareAndSet { key, value, .. } => format!("{key}={value}?"),
        Op::Read { key, .. } => format!("read {key}"),
        Op::Put { .. } | Op::Get { .. } | Op::Delete { .. } | Op::Increment { .. } => op.to_string(),
    };
    shortened(&whole, LETTERS_MAX)
}

/// Returns the term of a message that tells a leader to step down, also if an earlier message has already done so.
fn higher_term(packet: &PacketView, view: &View) -> Option<Term> {
    let (receiver, term) = (server_at(view, packet.to)?, packet.what.term?);
    let leads = receiver.role == Some(Role::Leader);

    let is_news = match packet.what.kind {
        // Only the leader of the sender's term is refused because of a log.
        PacketKind::AppendReply { accepted: false } if !leads => receiver.role.is_some() && term >= receiver.term,
        PacketKind::Heartbeat | PacketKind::AppendReply { .. } => leads && term > receiver.term,
        _ => false,
    };
    (is_news && packet.lost.is_none()).then_some(term)
}

/// Whether a refusal of entries may have another reason than the log. Only the leader of its term is refused for that.
fn refuses_no_log(packet: &PacketView, view: &View) -> bool {
    let leads_its_term = server_at(view, packet.to)
        .is_some_and(|receiver| receiver.role == Some(Role::Leader) && Some(receiver.term) == packet.what.term);
    packet.what.kind == PacketKind::AppendReply { accepted: false } && !leads_its_term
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

    use raftarium_sim::ClientId;

    use super::*;
    use crate::fixture;
    use crate::picture::ring::layout::Plan;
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
            let ring = Ring::new(Plan { setting: Setting::Lesson, ..Ring::sample(Size { width, height }, 9).plan });
            let divide = Divide::new(&ring, &[]);
            let all = messages(&timeline.view(), &Cargo::default(), &Primer::default(), &ring, &divide);
            assert!(all.iter().all(|message| message.look == expected), "{width}");
        }
    }

    #[test]
    fn messages_have_words_unless_there_are_too_many() {
        assert_eq!(heard(5), "got it, saved, vote?, x=1, yes");
        assert!(!heard(51).contains("vote?") && heard(51).contains("x=1"));
    }
}
