//! The rules for requests: AppendEntries and RequestVote of Figure 2, and InstallSnapshot of Figure 13.

use alloc::string::String;
use alloc::{format, vec};

use raftarium_core::{AppendRequest, Ballot, Body, EntryId, Event, LogIndex, SnapshotChunk, VoteRefusal, VoteRequest};

use super::call::RuleEffect::{Accepts, Ends, Passes};
use super::call::{Call, Finding, Findings, TERM, find};
use crate::model::reason::Reason;
use crate::model::text::entries;

/// Stands for the answer to a rule when an earlier rule has ended the call.
const NOT_REACHED: Finding = Passes.saying(String::new());

impl Call<'_> {
    pub(super) fn append_entries(&self, request: &AppendRequest) -> Findings {
        let term = if self.is_ignored() { self.older("reject") } else { self.term_passes() };
        let new =
            find!(self.events, Event::Appended { first, last } => format!("Append {}.", entries(*first, last.index)));
        let none = if request.entries.is_empty() { "A heartbeat has no entries." } else { "The log has them already." };
        vec![
            (TERM, term),
            ("Does the log match before the new entries?", self.previous_entry(request.prev)),
            ("Does an own entry conflict with a new one?", self.conflict(request)),
            ("Which entries are new?", Passes.saying(new.unwrap_or_else(|| none.into()))),
            ("Has the leader committed more?", self.commit()),
        ]
    }

    fn previous_entry(&self, prev: EntryId) -> Finding {
        let log = self.before.log();
        let refusal = self.decided(|event| matches!(event, Event::AppendRefused { .. }), Ends, "reject");
        let mut finding = match refusal {
            Some(refusal) => refusal,
            None if prev.index == LogIndex::ZERO => Accepts.saying("That is the start of every log: accept.".into()),
            None if log.contains(prev) => self.compared(Reason::of_lookup(log, prev), Accepts, "accept"),
            None if prev.index < log.snapshot().index => Accepts.saying("The snapshot covers it: accept.".into()),
            None => self.disregarded(Reason::of_lookup(log, prev), Accepts, "accept"),
        };
        finding.text = format!("prevLogIndex is {}. {}", prev.index, finding.text);
        finding
    }

    fn conflict(&self, request: &AppendRequest) -> Finding {
        let deletion = find!(self.events, Event::Truncated { first, last, .. } => format!("delete {}", entries(*first, last.index)));
        if let Some(deletion) = deletion
            && let Some(finding) = self.decided(|event| matches!(event, Event::Truncated { .. }), Passes, &deletion)
        {
            return finding;
        }

        let end = request.entries.last().map_or(request.prev.index, |entry| entry.id.index);
        let last = self.before.log().last().index;
        Passes.saying(if last > end {
            format!("None does, so the log keeps {}: only a conflict deletes entries.", entries(end.next(), last))
        } else {
            "None does.".into()
        })
    }

    pub(super) fn install_snapshot(&self, chunk: &SnapshotChunk) -> Findings {
        let (log, last) = (self.before.log(), chunk.last);
        let is_old = self.message.term < self.before.hard_state().term;
        let term = if is_old { self.older("reject") } else { self.term_passes() };

        let keeps_rest = find!(self.events, Event::SnapshotInstalled { keep_suffix, .. } => *keep_suffix);
        let is_acknowledged = self.reply.as_ref().is_some_and(|reply| matches!(reply.body, Body::AppendReply(_)));
        let commit = self.before.hard_state().commit;
        let needed = match keeps_rest {
            None if is_acknowledged && last.index <= commit => {
                Ends.saying(format!("No: commitIndex {commit} already covers index {}. Keep the log.", last.index))
            }
            None if is_acknowledged => {
                Ends.saying(format!("No: the log has {}. Keep it, and commit that entry.", end(last)))
            }
            _ => Passes.saying("Yes.".into()),
        };
        let whole = if keeps_rest.is_some() {
            Passes.saying("Yes.".into())
        } else {
            Ends.saying("No: wait for the next part.".into())
        };

        let then = if keeps_rest == Some(true) { "keep the entries after it" } else { "discard the whole log" };
        let rest = self.decided(|event| matches!(event, Event::SnapshotInstalled { .. }), Accepts, then);

        let first = log.snapshot().index.next();
        let through = if keeps_rest == Some(true) { last.index } else { log.last().index };
        let deleted = if first <= through { format!("Delete {}. ", entries(first, through)) } else { String::new() };
        vec![
            (TERM, term),
            ("Does this server need the snapshot?", needed),
            ("Is this the next part?", self.next_in_snapshot(chunk)),
            ("Is the snapshot complete?", whole),
            ("Does the log have the snapshot's last entry?", rest.unwrap_or(NOT_REACHED)),
            (
                "What does the snapshot replace?",
                Passes.saying(format!("{deleted}Load the state machine from the snapshot.")),
            ),
        ]
    }

    fn next_in_snapshot(&self, chunk: &SnapshotChunk) -> Finding {
        let offset = chunk.offset;
        match self.reply.as_ref().map(|reply| &reply.body) {
            _ if self.has_kept_part => Passes.saying(format!("Yes: write its data at offset {offset}.")),
            Some(Body::SnapshotReply(reply)) if chunk.data.is_empty() => {
                Ends.saying(format!("No, the leader only asks: {} bytes have arrived.", reply.received))
            }
            Some(Body::SnapshotReply(reply)) => {
                Ends.saying(format!("No: it begins at offset {offset}, but {} bytes have arrived.", reply.received))
            }
            _ => Ends.saying("No: a newer snapshot is arriving. Ignore this part.".into()),
        }
    }

    pub(super) fn request_vote(&self, request: &VoteRequest) -> Findings {
        let ignored = self.decided(|event| matches!(event, Event::VoteIgnored { .. }), Ends, "ignore the request");
        if let Some(ignored) = ignored {
            return vec![("Does this server still hear a leader?", ignored)];
        }

        let own = self.before.hard_state();
        let vote = match own.vote {
            Some(vote) if self.message.term == own.term => {
                format!("votedFor is already {}, which may ask again.", self.names.of(vote))
            }
            _ => format!("votedFor is empty in term {}.", self.message.term),
        };
        let grant = if request.ballot == Ballot::PreVote { "grant the pre-vote" } else { "grant the vote" };
        let granted = self.decided(
            |event| matches!(event, Event::VoteGranted { .. } | Event::PreVoteGranted { .. }),
            Accepts,
            grant,
        );

        let mut term = self.term_passes();
        let mut vote = Passes.saying(vote);
        let mut log = granted.unwrap_or_else(|| Passes.saying("Yes.".into()));
        let mut priority = None;
        if let Some(refusal) = find!(self.events, Event::VoteRefused { reason, .. } => *reason) {
            let compared = self.before.config().settings().mistakes.comparison();
            let refused =
                self.compared(Reason::of_refusal(self.message.from, refusal).comparing(compared), Ends, "reject");
            match refusal {
                VoteRefusal::StaleTerm { .. } => term = refused,
                VoteRefusal::AlreadyVoted { .. } => vote = refused,
                VoteRefusal::LogBehind { .. } => log = refused,
                VoteRefusal::Outranked { .. } => priority = Some(("Is the candidate's priority high enough?", refused)),
            }
        }

        let mut rules =
            vec![(TERM, term), ("Is the vote still free?", vote), ("Is the candidate's log up to date?", log)];
        rules.extend(priority);
        rules
    }
}

fn end(last: EntryId) -> String {
    format!("index {} of term {}", last.index, last.term)
}
