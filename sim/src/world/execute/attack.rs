//! Attackers on a link.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{
    AppendRequest, Ballot, Body, Entry, EntryId, Header, LogIndex, Message, NodeId, Payload, Term, VoteReply, random,
};

use crate::model::address::{Address, position};
use crate::model::attack::{Attack, Protection};
use crate::model::command_error::CommandError;
use crate::model::log_command::LogCommand;
use crate::model::op::Op;
use crate::model::packet::PacketId;
use crate::model::trace::{RecordId, TraceEvent};
use crate::world::World;
use crate::world::packet::PacketContent;

/// The value that an attacker writes.
const FORGED: &str = "forged";
/// The number of terms by which an attacker exceeds the current one.
const TERMS: u64 = 100;

impl World {
    /// Returns the last message on a link that fits.
    fn overheard(&self, from: NodeId, to: NodeId, fits: impl Fn(&Message) -> bool) -> Option<(PacketId, &Message)> {
        let ends = (Address::Server(from), Address::Server(to));
        let packets = self.environment.network.packets().filter(|packet| packet.lost.is_none());
        let on_link = packets.filter(|packet| (packet.from, packet.to) == ends);
        let messages = on_link.filter_map(|packet| match &packet.content {
            PacketContent::Raft(message) => Some((packet.id, message)),
            _ => None,
        });
        messages.filter(|(_, message)| fits(message)).last()
    }

    /// Returns the message that the attacker sends.
    ///
    /// # Errors
    ///
    /// If the link has no message that the attack needs.
    pub(super) fn forged(&self, from: NodeId, to: NodeId, attack: Attack) -> Result<(PacketId, Message), CommandError> {
        let missing = |what: &str| CommandError::Setting(format!("the link from {from} to {to} has no {what} now"));
        let Some(node) = self.servers[position(to)].node() else { return Err(CommandError::Down { server: to }) };
        let (term, last) = (node.hard_state().term, node.log().last());
        let message = |term, body| Message { header: Header::new(self.setup.raft.cluster), from, to, term, body };
        let commits = |message: &Message| matches!(&message.body, Body::AppendRequest(request) if request.entries.iter().any(is_command));
        let none = PacketId(0);
        match attack {
            Attack::Read | Attack::Replay => {
                let found = self.overheard(from, to, |_| true).ok_or_else(|| missing("message"))?;
                Ok((found.0, found.1.clone()))
            }
            Attack::Change => {
                let (id, found) = self.overheard(from, to, commits).ok_or_else(|| missing("command"))?;
                let mut changed = found.clone();
                if let Body::AppendRequest(request) = &mut changed.body {
                    request.entries.iter_mut().rfind(|entry| is_command(entry)).into_iter().for_each(change);
                }
                Ok((id, changed))
            }
            Attack::Term => {
                let reply = VoteReply { pre_vote: false, granted: false, commit: EntryId::default(), round: 0 };
                Ok((none, message(Term(term.0 + TERMS), Body::VoteReply(reply))))
            }
            Attack::Vote => {
                let asks = |message: &Message| matches!(&message.body, Body::VoteRequest(request) if request.ballot == Ballot::Vote);
                let (_, request) = self.overheard(to, from, asks).ok_or_else(|| missing("unanswered vote request"))?;
                let Body::VoteRequest(asked) = &request.body else { return Err(missing("unanswered vote request")) };
                let reply =
                    VoteReply { pre_vote: false, granted: true, commit: EntryId::default(), round: asked.round };
                Ok((none, message(request.term, Body::VoteReply(reply))))
            }
            Attack::Entry => {
                let id = EntryId::new(last.index.next(), term);
                let op = Op::Put { key: "x".into(), value: FORGED.into() };
                let entry = Entry { id, payload: Payload::Command(LogCommand::Plain(op).encode().into()) };
                let body = AppendRequest { prev: last, entries: vec![entry], commit: LogIndex(id.index.0), round: 0 };
                Ok((none, message(term, Body::AppendRequest(body))))
            }
        }
    }

    pub(super) fn attack(&mut self, from: NodeId, to: NodeId, attack: Attack, cause: RecordId) {
        let Ok((packet, message)) = self.forged(from, to, attack) else { return };
        if attack == Attack::Read {
            let text = match self.protection {
                Protection::None | Protection::Checksum => readable(&message),
                Protection::Channel => {
                    let noise = random::draw(&[self.setup.seed, from.0, to.0, packet.0]);
                    format!("{noise:016x}…")
                }
            };
            self.environment.record(Some(cause), TraceEvent::Overheard { from, to, text });
            return;
        }
        // The changed message takes the place of the original one.
        let replaced = (attack == Attack::Change).then_some(packet);
        self.environment.inject(message, attack, replaced, cause);
    }
}

fn is_command(entry: &Entry) -> bool {
    matches!(entry.payload, Payload::Command(_))
}

fn change(entry: &mut Entry) {
    let Payload::Command(bytes) = &entry.payload else { return };
    let key = match LogCommand::decode(bytes).and_then(|command| command.op()) {
        Some(Op::Put { key, .. }) => key,
        Some(_) | None => "x".into(),
    };
    entry.payload = Payload::Command(LogCommand::Plain(Op::Put { key, value: FORGED.into() }).encode().into());
}

fn readable(message: &Message) -> String {
    let entries: &[Entry] = match &message.body {
        Body::AppendRequest(request) => &request.entries,
        _ => &[],
    };
    let ops = entries.iter().filter_map(|entry| match &entry.payload {
        Payload::Command(bytes) => LogCommand::decode(bytes)?.op(),
        _ => None,
    });
    let ops: Vec<String> = ops.map(|op| crate::model::text::shorten(&op)).collect();
    let term = message.term;
    if ops.is_empty() { format!("term {term}") } else { format!("term {term}, {}", ops.join(", ")) }
}
