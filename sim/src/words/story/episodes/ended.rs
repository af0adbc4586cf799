//! Words the episodes that have ended.

use alloc::format;
use alloc::string::String;

use raftarium_core::{ElectionReason, EntryId, NodeId, Role};

use super::reader::{Campaign, End, Episode, Write};
use super::requests::{find, is_read};
use super::share::{Share, names};
use super::{Line, Topic};
use crate::model::op::Op;
use crate::model::request::{Answer, Request};
use crate::model::text::shorten;
use crate::timeline::Timeline;
use crate::words::story::sentence::answered;
use crate::words::why::{Asks, Question, Thing};

pub(super) const ONE_VOTE: &str = "Each server has one vote per term, so only one candidate can get a majority.";
pub(super) const MAJORITIES_OVERLAP: &str = "A leader commits a write when a majority has it on disk. Any two majorities \
     share a server, so no server without the write can then win an election.";
pub(super) const ONLY_LEADERS: &str =
    "Only the leader puts requests into the log. Other servers send the client on to it.";

/// The parts of a [`Line`] that depend on its episode.
pub(super) struct Words {
    pub(super) topic: Topic,
    pub(super) text: String,
    pub(super) reason: String,
    pub(super) question: Option<Question>,
}

pub(super) fn line(episode: &Episode, timeline: &Timeline) -> Option<Line> {
    let Words { topic, text, reason, question } = match &episode.end {
        End::Won { campaign, votes, old_leader } => won(campaign, votes.as_ref(), *old_leader),
        End::NotWon { campaign, votes, in_a_row, tries_again } => {
            let words = not_won(campaign, votes.as_ref(), *in_a_row);
            // The answer would be about the next election.
            Words { question: words.question.filter(|_| !tries_again), ..words }
        }
        End::Committed { write, by, through, copies } => committed(write, *by, *through, copies.as_ref()),
        End::Lost { write, by } => lost(write, *by),
        End::Answered { request, answer } => outcome(find(timeline.world(), *request)?, answer.as_ref()),
        End::Happened(happening) => happening.words(timeline),
    };
    Some(Line { began: episode.began, record: episode.record, at: episode.at, topic, text, reason, question })
}

/// Names an operation as the logs do: `x=1`.
pub(super) fn name(op: &Op) -> String {
    if matches!(op, Op::Put { .. }) { shorten(op) } else { format!("“{}”", shorten(op)) }
}

/// Returns the sentence about the start of an election.
pub(super) fn cause(campaign: &Campaign) -> String {
    let candidate = campaign.candidate;
    match campaign.reason {
        ElectionReason::Timeout => format!("{candidate} heard from no leader before its timer ran out."),
        ElectionReason::Requested => format!("{candidate} was told to start an election."),
        ElectionReason::Transfer => format!("The leader asked {candidate} to take over."),
    }
}

fn won(campaign: &Campaign, votes: Option<&Share>, old_leader: Option<NodeId>) -> Words {
    let Campaign { candidate, term, .. } = *campaign;
    let mut text = match votes {
        Some(votes) => format!("{candidate} gets {votes} votes, a majority, so it leads term {term}."),
        None => format!("{candidate} wins the election, and leads term {term}."),
    };
    if let Some(old) = old_leader {
        text += &format!(" The old leader {old} doesn’t know yet.");
    }

    let voters = votes.map(|votes| format!(" {} voted for it.", names(&votes.voters))).unwrap_or_default();
    let reason = format!("{}{voters} {ONE_VOTE}", cause(campaign));
    let question = Question { asks: Asks::Leads, about: Thing::Server(candidate) };
    Words { topic: Topic::Won, text, reason, question: Some(question) }
}

fn not_won(campaign: &Campaign, votes: Option<&Share>, in_a_row: u32) -> Words {
    let Campaign { candidate, term, .. } = *campaign;
    let mut text = match votes {
        _ if campaign.role == Role::PreCandidate => format!("{candidate} ends its pre-vote, and starts no election."),
        Some(votes) => format!("{candidate} gets only {votes} votes, so it doesn’t lead term {term}."),
        None => format!("{candidate} doesn’t become the leader of term {term}."),
    };
    if in_a_row > 1 {
        text += &format!(" The cluster has had {in_a_row} such failures in a row.");
    }

    let reason = format!("{} It needed the votes of a majority before its election ended. {ONE_VOTE}", cause(campaign));
    let question = Question { asks: Asks::NotLeader, about: Thing::Server(candidate) };
    Words { topic: Topic::Deposed, text, reason, question: Some(question) }
}

fn committed(write: &Write, by: NodeId, through: EntryId, copies: Option<&Share>) -> Words {
    let name = name(&write.op);
    let Some(copies) = copies else {
        let text = format!("{by} commits {name}.");
        return Words { topic: Topic::Done, text, reason: MAJORITIES_OVERLAP.into(), question: None };
    };

    let counted = format!("{by} had confirmations from the disks of {}.", names(&copies.voters));
    let (text, rule) = if through == write.entry {
        (format!("{name} is confirmed on {copies} disks, a majority, so {by} commits it."), MAJORITIES_OVERLAP)
    } else {
        (
            format!("{name} and a later entry are confirmed on {copies} disks, a majority, so {by} commits both."),
            "A leader counts only the copies of entries from its own term. Each commit includes all entries before it.",
        )
    };
    Words { topic: Topic::Done, text, reason: format!("{counted} {rule}"), question: None }
}

fn lost(write: &Write, by: NodeId) -> Words {
    let (name, leader) = (name(&write.op), write.leader);
    let text = match write.confirmed.as_ref().filter(|confirmed| !confirmed.is_majority()) {
        Some(confirmed) => {
            format!("{name} never committed: {leader} counted only {confirmed} copies. So {by} may drop it.")
        }
        None => format!("{name} never committed, so {by} may drop it."),
    };
    let reason = format!(
        "Only a commit is a promise. {by} won an election without {name}, and has committed other entries. Each server \
         that follows it deletes {name}."
    );
    Words { topic: Topic::Failed, text, reason, question: None }
}

fn outcome(request: &Request, answer: Option<&Answer>) -> Words {
    let (client, name) = (request.client, name(&request.op));
    let question = |asks| Some(Question { asks, about: Thing::Request(request.id) });
    let Some(answer) = answer else {
        let text = format!("{client} gets no answer about {name}, and stops waiting.");
        let reason = "Without an answer, a client can’t tell whether its request has taken effect, or still will.";
        return Words { topic: Topic::Failed, text, reason: reason.into(), question: question(Asks::Unanswered) };
    };

    if !answer.is_success() {
        let text = format!("{name} fails: {}.", answered(answer));
        let reason = "A request needs a running leader that reaches a majority. The client may try again.";
        return Words { topic: Topic::Failed, text, reason: reason.into(), question: question(Asks::Refused) };
    }

    let text = format!("{client} gets its answer to {name}: {}.", answered(answer));
    let reason = if is_read(&request.op) {
        "A server answers a read from its own data. The data is current only if the server has checked who leads."
    } else {
        MAJORITIES_OVERLAP
    };
    Words { topic: Topic::Done, text, reason: reason.into(), question: None }
}
