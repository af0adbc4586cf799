//! The rules for replies. A reply of the current term can still be late, or a repetition, and each case has its own
//! rule.

use alloc::{format, vec};

use raftarium_core::{AppendReply, Event, LogIndex, Progress, ProgressState, Role, SnapshotReply, VoteReply};

use super::call::RuleEffect::{Accepts, Ends, Passes};
use super::call::{Call, Finding, Findings, TERM, find};

const ACCEPTED: &str = "Has the follower accepted?";

impl Call<'_> {
    fn term_of_reply(&self) -> Finding {
        let (theirs, ours) = (self.message.term, self.before.hard_state().term);
        if find!(self.events, Event::TermAdvanced { .. } => ()).is_some() {
            return Ends
                .saying(format!("Term {theirs} is higher than currentTerm {ours}: adopt it, and be a follower."));
        }
        if theirs < ours && self.is_ignored() { self.older("ignore the reply") } else { self.term_passes() }
    }

    /// Returns the rules for a reply to a leader. `rest` has those that need the leader's record of the sender.
    fn as_leader(&self, rest: impl FnOnce(&Progress) -> Findings) -> Findings {
        let (from, to) = (self.message.from, self.names.of(self.message.to));
        let mut rules = vec![(TERM, self.term_of_reply())];
        match self.before.followers().iter().find(|follower| follower.id() == from) {
            Some(known) => rules.extend(rest(known)),
            None if self.before.is_leader() => {
                rules.push((
                    "Is the sender a member?",
                    Ends.saying(format!("No: {to} ignores the reply of {}.", self.names.of(from))),
                ));
            }
            None => rules.push(("Does this server lead?", Ends.saying(format!("No: {to} ignores the reply.")))),
        }
        rules
    }

    pub(super) fn append_reply(&self, reply: &AppendReply) -> Findings {
        self.as_leader(|known| match reply {
            AppendReply::Accepted { .. } => self.acceptance(known),
            AppendReply::Rejected { prev, .. } => self.rejection(known, *prev),
        })
    }

    fn acceptance(&self, known: &Progress) -> Findings {
        let (from, before) = (self.names.of(known.id()), known.matched());
        let now = self
            .after
            .followers()
            .iter()
            .find(|follower| follower.id() == known.id())
            .map_or(before, Progress::matched);
        let accepted = match find!(self.events, Event::Matched { matched, .. } => matched) {
            Some(matched) => format!("Yes: matchIndex of {from} goes from {before} to {matched}."),
            None if now < before => {
                format!("Yes, and a rule is off: matchIndex of {from} goes back from {before} to {now}.")
            }
            None => format!("Yes, and that is no news: matchIndex of {from} stays {before}."),
        };
        let asks = match self.before.config().settings().mistakes.copies_to_commit() {
            Some(_) => "Do enough servers have an entry of this term?",
            None => "Does a majority have an entry of this term?",
        };
        vec![(ACCEPTED, Accepts.saying(accepted)), (asks, self.commit())]
    }

    fn rejection(&self, known: &Progress, prev: LogIndex) -> Findings {
        let (from, matched) = (self.names.of(known.id()), known.matched());
        let stays = format!("nextIndex of {from} stays {}.", known.next());
        let current = match known.state() {
            _ if !self.is_ignored() => Passes.saying("Yes.".into()),
            ProgressState::Snapshot { .. } => Ends.saying(format!("No: the leader now sends a snapshot to {from}.")),
            _ if prev <= matched => Ends
                .saying(format!("No, it answers an earlier request: {from} has acknowledged index {matched}. {stays}")),
            _ => Ends.saying(format!(
                "No, it answers an earlier request, with prevLogIndex {prev}, which the leader has left: {stays}"
            )),
        };

        let outcome = match find!(self.events, Event::Backtracked { from, to, .. } => (from, to)) {
            Some((before, to)) => format!("No: nextIndex of {from} goes from {before} to {to}. Try again."),
            None => {
                format!("No, although it had acknowledged index {matched}: {from} has lost data, and no longer counts.")
            }
        };
        vec![("Does it answer the current request?", current), (ACCEPTED, Ends.saying(outcome))]
    }

    pub(super) fn snapshot_reply(&self, reply: &SnapshotReply) -> Findings {
        self.as_leader(|known| {
            let is_current = known.pending_snapshot() == Some(reply.last);
            let current = if is_current {
                Passes.saying("Yes.".into())
            } else {
                Ends.saying(format!("No: the leader no longer sends this snapshot to {}.", self.names.of(known.id())))
            };

            let next = match self.next_part {
                Some(offset) => Accepts.saying(format!("Yes: send the part at offset {offset}.")),
                None => Ends.saying(format!("No: the leader already knows of these {} bytes.", reply.received)),
            };
            vec![("Is it about the current snapshot?", current), ("Does the follower need another part?", next)]
        })
    }

    pub(super) fn vote_reply(&self, reply: &VoteReply) -> Findings {
        let from = self.message.from;
        let ballots = if reply.pre_vote { "pre-votes" } else { "votes" };
        let counted = find!(
            self.events,
            Event::VoteCounted { votes, needed, .. } | Event::PreVoteCounted { votes, needed, .. }
                => format!("{votes} of the {needed} {ballots} that it needs.")
        );

        let term = match self.term_of_reply() {
            _ if reply.pre_vote && find!(self.events, Event::TermAdvanced { .. } => ()).is_none() => {
                Passes.saying(format!("A pre-vote leaves currentTerm at {}.", self.before.hard_state().term))
            }
            term => term,
        };
        let waits = if counted.is_some() { Passes.saying("Yes.".into()) } else { self.needs_no_vote(reply) };

        let counted = counted.unwrap_or_default();
        let first = if self.before.votes().any(|(voter, _)| voter == from) {
            Ends.saying(format!(
                "No: {} is already counted, and each server counts once: still {counted}",
                self.names.of(from)
            ))
        } else {
            Passes.saying("Yes.".into())
        };
        let answer = match find!(self.events, Event::VoteCounted { granted, .. } => *granted) {
            _ if reply.granted => "Yes",
            Some(true) => "No, but a rule is off, so it counts",
            _ => "No",
        };
        let granted = Accepts.saying(format!("{answer}: {counted}"));

        vec![
            (TERM, term),
            ("Does this server still wait for it?", waits),
            ("Is it the first reply of this voter?", first),
            ("Is the vote granted?", granted),
            ("Has it won?", self.victory()),
        ]
    }

    fn victory(&self) -> Finding {
        let term = self.after.hard_state().term;
        let won =
            self.decided(|event| matches!(event, Event::BecameLeader { .. }), Passes, &format!("lead term {term}"));
        won.unwrap_or_else(|| match find!(self.events, Event::ElectionStarted { .. } => ()) {
            Some(()) => Passes.saying(format!("Yes: start the election of term {term}.")),
            None => Passes.saying("It does not lead so far.".into()),
        })
    }

    fn needs_no_vote(&self, reply: &VoteReply) -> Finding {
        let (from, to) = (self.message.from, self.names.of(self.message.to));
        let asking = if reply.pre_vote { Role::PreCandidate } else { Role::Candidate };
        Ends.saying(match self.before.role() {
            Role::Leader => format!("No: {to} has already won term {}.", self.before.hard_state().term),
            role if role != asking && reply.pre_vote => "No: the pre-vote is over.".into(),
            role if role != asking => "No: the election is over.".into(),
            _ if !self.before.membership().is_voter(from) => format!("No: {} is no voter.", self.names.of(from)),
            _ => "No: it answers an earlier request.".into(),
        })
    }
}
