//! A message that a copy of its receiver has handled. Its decisions come with their reasons. A rule that
//! lets the message pass reports nothing, and takes its values from the node before the message.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Body, Event, Instant, Message, Node, Output, Rejection};

use self::RuleEffect::{Ends, Passes};
use super::Ruling;
use crate::model::naming::Naming;
use crate::model::reason::{Reason, because_named, breaks_rule};

pub(super) const TERM: &str = "Is the term current?";

/// The answer to a rule.
pub(super) struct Finding {
    verdict: RuleEffect,
    pub(super) text: String,
    reason: Option<Reason>,
    is_off: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RuleEffect {
    /// The next rule follows.
    Passes,
    /// The rule decides, and the next one follows.
    Accepts,
    /// The rule decides, and ends the call.
    Ends,
}

impl RuleEffect {
    pub(super) const fn saying(self, text: String) -> Finding {
        Finding { verdict: self, text, reason: None, is_off: false }
    }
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
    pub(super) names: Naming<'a>,
    pub(super) before: &'a Node,
    pub(super) after: Node,
    pub(super) events: Vec<Event>,
    /// The reason of each event, if it has one.
    reasons: Vec<Option<Reason>>,
    pub(super) reply: Option<Message>,
    /// Whether the receiver has kept a part of a snapshot.
    pub(super) has_kept_part: bool,
    /// The offset of the next part of a snapshot that the receiver sends.
    pub(super) next_part: Option<u64>,
}

impl<'a> Call<'a> {
    /// Gives the message to a copy of a node that has no pending outputs.
    pub(super) fn make(
        before: &'a Node,
        now: Instant,
        message: &'a Message,
        names: Naming<'a>,
    ) -> Result<Self, Rejection> {
        let mut node = before.clone();
        node.explain();
        node.receive(now, message.clone())?;

        let mut call = Self {
            message,
            names,
            before,
            after: node,
            events: Vec::new(),
            reasons: Vec::new(),
            reply: None,
            has_kept_part: false,
            next_part: None,
        };
        while let Some(output) = call.after.poll() {
            match output {
                Output::Event(event) => {
                    call.events.push(event);
                    call.reasons.push(call.after.take_reason());
                }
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
        let mut rulings = Vec::new();
        for (asks, Finding { verdict, text, reason, is_off }) in findings {
            rulings.push(if has_ended {
                Ruling::unanswered(asks)
            } else {
                Ruling { asks, finds: Some(text), decides: verdict != Passes, reason, is_off }
            });
            has_ended |= verdict == Ends;
        }
        rulings
    }

    /// Answers a rule with the last `wanted` decision of the receiver, and its consequence. `None` if there is none.
    pub(super) fn decided(&self, wanted: fn(&Event) -> bool, verdict: RuleEffect, then: &str) -> Option<Finding> {
        let place = self.events.iter().rposition(wanted)?;
        let reason = self.reasons[place].clone()?;
        Some(if breaks_rule(&self.events[place], &reason) {
            self.disregarded(reason, verdict, then)
        } else {
            self.compared(reason, verdict, then)
        })
    }

    /// Answers a rule with its compared values, and their consequence.
    pub(super) fn compared(&self, reason: Reason, verdict: RuleEffect, then: &str) -> Finding {
        let text = format!("{}: {then}.", because_named(self.message.to, &reason, self.names));
        Finding { verdict, text, reason: Some(reason), is_off: false }
    }

    /// Answers a rule that the receiver breaks on purpose.
    pub(super) fn disregarded(&self, reason: Reason, verdict: RuleEffect, then: &str) -> Finding {
        let text = format!("{}. But this rule is off: {then}.", because_named(self.message.to, &reason, self.names));
        Finding { verdict, text, reason: Some(reason), is_off: true }
    }

    pub(super) fn is_ignored(&self) -> bool {
        find!(self.events, Event::StaleIgnored { .. } => ()).is_some()
    }

    /// Compares the terms of a request that the receiver has not refused for its term.
    pub(super) fn term_passes(&self) -> Finding {
        let (theirs, ours) = (self.message.term, self.before.hard_state().term);
        match find!(self.events, Event::TermAdvanced { .. } => ()) {
            Some(()) => {
                Passes.saying(format!("Term {theirs} is higher than currentTerm {ours}: adopt it, and be a follower."))
            }
            None if theirs < ours => self.disregarded(self.terms(), Passes, "go on"),
            None => Passes.saying(format!("Term {theirs} is not lower than currentTerm {ours}.")),
        }
    }

    pub(super) fn older(&self, then: &str) -> Finding {
        self.compared(self.terms(), Ends, then)
    }

    fn terms(&self) -> Reason {
        Reason::StaleTerm { request: self.message.term, own: self.before.hard_state().term }
    }

    pub(super) fn commit(&self) -> Finding {
        let before = self.before.hard_state().commit;
        let through = self.after.hard_state().commit;
        let moves = format!("commitIndex goes from {before} to {through}");
        if let Some(finding) = self.decided(|event| matches!(event, Event::Committed { .. }), Passes, &moves) {
            return finding;
        }

        // A leader also tells why a new copy commits nothing.
        let stays = format!("commitIndex stays {before}");
        let matched = find!(self.events, Event::Matched { matched, .. } => *matched).filter(|index| *index > before);
        match matched.and_then(|index| self.after.count_copies(index)) {
            Some(copies) => self.compared(copies, Passes, &stays),
            None => Passes.saying(stays + "."),
        }
    }
}

const fn is_reply(message: &Message) -> bool {
    matches!(message.body, Body::VoteReply(_) | Body::AppendReply(_) | Body::SnapshotReply(_))
}
