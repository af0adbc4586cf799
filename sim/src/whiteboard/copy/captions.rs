//! Tells the steps of a whiteboard to readers who don't know its notation.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::NodeId;

use super::caption_of;
use crate::model::packet::PacketKind;
use crate::model::text::list;
use crate::pictures::notation::{Caption, Message, Scene};
use crate::story::packet::with_article;
use crate::whiteboard::answer::{Role, State};
use crate::whiteboard::board::Line;
use crate::whiteboard::names::Names;
use crate::whiteboard::stage::Report;
use crate::whiteboard::stage::effects::Effect;
use crate::whiteboard::step::{Handling, Messages, Step, new_entries};

/// Returns the caption of the start. It explains why the commit index of a leader is behind the committed entries.
pub(super) fn of_start(states: &[State], names: &Names) -> Caption {
    for (state, name) in states.iter().zip(names.all()).filter(|(state, _)| state.role == Role::Leader) {
        if let Some(last) = state.log.iter().rfind(|cell| cell.is_committed && cell.index > state.commit) {
            return Caption::Text(format!("Entry {} is committed, but {name} doesn’t know that yet.", last.index));
        }
    }
    Caption::Text("The start.".into())
}

/// Returns what the step of a line has done. `scene` is the cluster after the step.
pub(super) fn of_line(line: &Line, report: &Report, scene: Option<&Scene>, names: &Names) -> Vec<Caption> {
    let (step, scene) = match (&line.step, scene) {
        (Some(Ok(step)), Some(scene)) => (step, scene),
        (Some(_), _) => return Vec::from([Caption::Text(caption_of(line))]),
        (None, _) => return Vec::new(),
    };

    let (server, deeds) = match step {
        Step::Handles { how: Handling::Deliver, .. } => return Vec::from([arrivals(scene)]),
        Step::Handles { how, messages } => return Vec::from([Caption::Text(mishap(*how, *messages, names))]),
        Step::Partitions { .. } => return Vec::from([Caption::Text("The network splits.".into())]),
        Step::Heals => return Vec::from([Caption::Text("The network heals.".into())]),

        Step::Wins { server, term, voters } => {
            let has_restarted = report.effects.iter().any(|effect| matches!(effect, Effect::GaveUp { .. }));
            let term = term.map_or("an election".into(), |term| format!("term {term}"));
            let victory = match voters.as_deref() {
                None => format!("wins {term}"),
                Some([]) => format!("wins {term} alone"),
                Some(voters) => format!("wins {term} with {}", list(&names.naming().each(voters))),
            };
            (server, has_restarted.then(|| "restarts".into()).into_iter().chain([victory]).collect())
        }
        Step::Replicates { server, followers, through, .. } => {
            let followers = followers.as_deref().map_or("all".into(), |named| list(&names.naming().each(named)));
            let through = through.map(|index| format!(" up to entry {index}")).unwrap_or_default();
            (server, Vec::from([format!("{} {followers}{through}", replication(scene))]))
        }
        Step::Appends { server, entries, command } => {
            (server, Vec::from([format!("appends {}", new_entries(*entries, command))]))
        }
        Step::Proposes { server, command } => {
            let write = if command.is_empty() { "a write" } else { command };
            (server, Vec::from([format!("gets {write} from a client")]))
        }
        Step::Reads { server, key } => {
            let key = if key.is_empty() { "a value" } else { key };
            (server, Vec::from([format!("is asked for {key}")]))
        }
        Step::Does { server, what } => (server, Vec::from([what.words().into()])),
        Step::Adds { server, member } => (server, Vec::from([format!("adds {}", names.of(*member))])),
        Step::Removes { server, member } => (server, Vec::from([format!("removes {}", names.of(*member))])),
    };
    deeds.into_iter().map(|deed| Caption::Deed { server: names.of(*server).into(), deed }).collect()
}

/// Splits a note such as `(c) Entry 2 is on a majority.` into the letter of its picture in the paper, and its text.
pub(super) fn letter_and_text(note: &str) -> (Option<char>, &str) {
    match *note.as_bytes() {
        [b'(', letter @ b'a'..=b'z', b')', ..] => (Some(letter.into()), note["(a)".len()..].trim()),
        _ => (None, note),
    }
}

/// Tells what has come of a replication.
fn replication(scene: &Scene) -> &'static str {
    let messages = scene.arrived_in(scene.records_of_step());
    if messages.is_empty() {
        "tries to replicate to"
    } else if messages.iter().any(has_data) {
        "replicates to"
    } else {
        "exchanges heartbeats with"
    }
}

const fn has_data(message: &Message) -> bool {
    matches!(message.what.kind, PacketKind::Append { .. } | PacketKind::Snapshot { .. })
}

/// Tells that the network has lost, copied or delayed messages.
fn mishap(how: Handling, messages: Messages, names: &Names) -> String {
    let fate = match how {
        Handling::Deliver => "delivered",
        Handling::Drop => "lost",
        Handling::Copy => "duplicated",
        Handling::Delay => "delayed",
    };

    match messages {
        Messages::One { from, to, .. } => format!("A message from {} to {} is {fate}.", names.of(from), names.of(to)),
        Messages::All { from: None, to: None } => format!("The messages under way are {fate}."),
        Messages::All { from, to } => {
            let from = from.map(|server| format!(" from {}", names.of(server))).unwrap_or_default();
            let to = to.map(|server| format!(" to {}", names.of(server))).unwrap_or_default();
            format!("The messages{from}{to} are {fate}.")
        }
    }
}

/// Tells which messages have arrived in a step.
fn arrivals(scene: &Scene) -> Caption {
    let messages = scene.arrived_in(scene.records_of_step());
    let Some(first) = messages.first() else { return Caption::Text("No message arrives.".into()) };

    let servers = scene.view.servers.iter().map(|server| server.id);
    let receivers: Vec<NodeId> = servers.filter(|id| messages.iter().any(|message| message.to == *id)).collect();
    let is_alike = messages.iter().all(|other| other.what.kind.class() == first.what.kind.class());
    let has_one_each = messages.len() == receivers.len() && messages.iter().all(|other| other.what == first.what);

    let what = match first.what.kind {
        PacketKind::Append { entries: 1 } if has_one_each => "an entry".into(),
        _ if has_one_each => with_article(first.what),
        PacketKind::Append { .. } if is_alike => "the entries".into(),
        PacketKind::VoteRequest if is_alike => "the vote requests".into(),
        PacketKind::VoteReply { .. } | PacketKind::AppendReply { .. } if is_alike => "the replies".into(),
        _ => format!("{} messages", messages.len()),
    };
    let sender = if messages.len() == 1 { format!(" from {}", scene.name(first.from)) } else { String::new() };

    match &Vec::from_iter(receivers.into_iter().map(|id| scene.name(id)))[..] {
        [only] => Caption::Deed { server: only.clone(), deed: format!("receives {what}{sender}") },
        several => Caption::Text(format!("{} receive {what}.", list(several))),
    }
}
