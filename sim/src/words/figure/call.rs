//! A message that a copy of its receiver has handled. The outputs decide, and the node before the message has the
//! values.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Body, Event, Instant, LogIndex, Message, Node, Output, Rejection};

use self::Finding::{Accepts, Ends, Passes};
use super::Ruling;

pub(super) const TERM: &str = "Is the term current?";
pub(super) const OFF: &str = "but this rule is off.";

/// The answer to a rule.
pub(super) enum Finding {
    /// The next rule follows.
    Passes(String),
    /// The rule decides, and the next one follows.
    Accepts(String),
    /// The rule decides, and ends the call.
    Ends(String),
}

/// The rules as questions, with their answers.
pub(super) type Findings = Vec<(&'static str, Finding)>;

/// Returns the first event that fits a pattern, as a value.
macro_rules! find {
    ($events:expr, $pattern:pat => $value:expr) => {
        $events.iter().find_map(|event| if let $pattern = event { Some($value) } else { None })
    };
}
pub(super) use find;

pub(super) struct Call<'a> {
    pub(super) message: &'a Message,
    pub(super) before: &'a Node,
    pub(super) events: Vec<Event>,
    pub(super) reply: Option<Message>,
    /// Whether the receiver has kept a part of a snapshot.
    pub(super) has_kept_part: bool,
    /// The offset of the next part of a snapshot that the receiver sends.
    pub(super) next_part: Option<u64>,
}

impl<'a> Call<'a> {
    /// Gives the message to a copy of a node that has no pending outputs.
    pub(super) fn make(before: &'a Node, now: Instant, message: &'a Message) -> Result<Self, Rejection> {
        let mut node = before.clone();
        node.receive(now, message.clone())?;

        let mut call = Self { message, before, events: Vec::new(), reply: None, has_kept_part: false, next_part: None };
        while let Some(output) = node.poll() {
            match output {
                Output::Event(event) => call.events.push(event),
                // A slow disk sends an early reply first.
                Output::Send { message: sent, .. } if sent.to == message.from && is_reply(&sent) => {
                    call.reply = Some(sent);
                }
                Output::KeepChunk(_) => call.has_kept_part = true,
                Output::ReadSnapshot(request) if request.to == message.from => call.next_part = Some(request.offset),
                _ => {}
            }
        }
        Ok(call)
    }

    /// Returns the rules of the receiver, with the answers up to the one that ends the call.
    pub(super) fn rulings(&self) -> Vec<Ruling> {
        let findings = match &self.message.body {
            Body::AppendRequest(request) => self.append_entries(request),
            Body::AppendReply(reply) => self.append_reply(reply),
            Body::VoteRequest(request) => self.request_vote(request),
            Body::VoteReply(reply) => self.vote_reply(reply),
            Body::SnapshotChunk(chunk) => self.install_snapshot(chunk),
            Body::SnapshotReply(reply) => self.snapshot_reply(reply),
            _ => Vec::new(),
        };

        let mut has_ended = false;
        let ruling = |(asks, finding)| match finding {
            _ if has_ended => Ruling { asks, finds: None, decides: false },
            Passes(finds) => Ruling { asks, finds: Some(finds), decides: false },
            Accepts(finds) => Ruling { asks, finds: Some(finds), decides: true },
            Ends(finds) => {
                has_ended = true;
                Ruling { asks, finds: Some(finds), decides: true }
            }
        };
        findings.into_iter().map(ruling).collect()
    }

    pub(super) fn is_ignored(&self) -> bool {
        find!(self.events, Event::StaleIgnored { .. } => ()).is_some()
    }

    /// Compares the terms of a request that the receiver has not refused for its term.
    pub(super) fn term_passes(&self) -> Finding {
        let (theirs, ours) = (self.message.term, self.before.hard_state().term);
        Passes(match find!(self.events, Event::TermAdvanced { .. } => ()) {
            Some(()) => format!("term {theirs} is newer than currentTerm {ours}: adopt it as a follower."),
            None if theirs < ours => format!("term {theirs} is older than currentTerm {ours}, {OFF}"),
            None => format!("term {theirs} is not older than currentTerm {ours}."),
        })
    }

    pub(super) fn older(&self, then: &str) -> Finding {
        let (theirs, ours) = (self.message.term, self.before.hard_state().term);
        let is = if theirs < ours { "is older than" } else { "is not newer than" };
        Ends(format!("term {theirs} {is} currentTerm {ours}: {then}."))
    }

    pub(super) fn commit(&self, reason: impl Fn(LogIndex) -> String) -> Finding {
        let before = self.before.hard_state().commit;
        let through = self.events.iter().rev().collect::<Vec<_>>();
        Passes(match find!(through, Event::Committed { through } => through.index) {
            Some(index) => format!("{}: commitIndex goes from {before} to {index}.", reason(index)),
            None => format!("commitIndex stays {before}."),
        })
    }
}

const fn is_reply(message: &Message) -> bool {
    matches!(message.body, Body::VoteReply(_) | Body::AppendReply(_) | Body::SnapshotReply(_))
}
