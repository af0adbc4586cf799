//! The last finished episodes.
//!
//! Most episodes are forgotten before anybody reads them, so they are kept as facts and worded later.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::format;

use raftarium_core::{Instant, NodeId};

use super::catch_up::CatchUp;
use super::election::{Defeat, Failure, Victory, ended_pre_vote};
use super::events::Happening;
use super::members::MemberChange;
use super::requests::find;
use super::words::{Words, name};
use super::write::{Commit, Write};
use super::{LINES_KEPT, Line, Topic};
use crate::model::request::{Answer, Request, RequestId};
use crate::model::trace::{Record, RecordId};
use crate::timeline::Timeline;
use crate::words::story::sentence::answered;
use crate::words::why::{Asks, Thing};

pub(super) const ONLY_LEADERS: &str =
    "Only the leader puts requests into the log. Other servers send the client on to it.";

/// A full story drops its oldest lost term while it has this many. A server that is cut off loses term after term, and
/// those sentences would otherwise push out the partition that explains them.
const MANY_LOST_TERMS: usize = LINES_KEPT / 3;

/// The finished episodes, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Ended(VecDeque<Episode>);

#[derive(Clone, Debug)]
struct Episode {
    began: RecordId,
    record: RecordId,
    at: Instant,
    end: End,
    line: Option<Line>,
}

/// The end of an episode.
#[derive(Clone, Debug)]
pub(super) enum End {
    Won(Victory),
    NotWon(Failure),
    PreVote(Defeat),
    Committed {
        write: Write,
        commit: Commit,
    },
    Lost {
        write: Write,
        by: NodeId,
    },
    /// A request has ended before the story knew its entry. Without an answer, its client has stopped waiting.
    Answered {
        request: RequestId,
        answer: Option<Answer>,
    },
    CaughtUp(CatchUp),
    Members(Box<MemberChange>),
    Happened(Happening),
}

impl Ended {
    /// Adds an episode that ends in `record`. It replaces an earlier sentence about the same episode.
    pub(super) fn push(&mut self, began: RecordId, record: &Record, end: End) {
        if let Some(last) = self.0.back_mut()
            && last.end.absorbs(&end)
        {
            last.line = None;
            return;
        }

        self.0.retain(|episode| episode.began != began);
        if self.0.len() == LINES_KEPT {
            self.make_room();
        }
        self.0.push_back(Episode { began, record: record.id, at: record.at, end, line: None });
    }

    /// Drops the oldest episode, or the oldest of many lost terms.
    fn make_room(&mut self) {
        let lost_terms = self.0.iter().filter(|episode| episode.is_lost_term()).count();
        match self.0.iter().position(Episode::is_lost_term) {
            Some(oldest) if lost_terms >= MANY_LOST_TERMS => self.0.remove(oldest),
            _ => self.0.pop_front(),
        };
    }

    /// Removes the latest episode that is `wanted`.
    pub(super) fn take(&mut self, wanted: &dyn Fn(&End) -> bool) -> Option<End> {
        let place = self.0.iter().rposition(|episode| wanted(&episode.end))?;
        self.0.remove(place).map(|episode| episode.end)
    }

    /// Removes the last episode, if it is `wanted`.
    pub(super) fn take_last(&mut self, wanted: &dyn Fn(&End) -> bool) -> Option<End> {
        if wanted(&self.0.back()?.end) { self.take(wanted) } else { None }
    }

    /// Offers each episode to `change`, which returns whether the episode needs new words.
    pub(super) fn amend(&mut self, change: &mut dyn FnMut(&mut End) -> bool) {
        for episode in &mut self.0 {
            if change(&mut episode.end) {
                episode.line = None;
            }
        }
    }

    pub(super) fn word_new_episodes(&mut self, timeline: &Timeline) {
        for episode in self.0.iter_mut().filter(|episode| episode.line.is_none()) {
            let words = episode.end.words(timeline);
            episode.line = words.map(|words| words.into_line(episode.began, episode.record, episode.at));
        }
    }

    pub(super) fn lines(&self) -> impl DoubleEndedIterator<Item = &Line> {
        self.0.iter().filter_map(|episode| episode.line.as_ref())
    }
}

impl Episode {
    const fn is_lost_term(&self) -> bool {
        matches!(self.end, End::NotWon(_))
    }
}

impl End {
    /// Makes this sentence tell `next` as well, if that is the same news about another server or link.
    fn absorbs(&mut self, next: &Self) -> bool {
        match (self, next) {
            (Self::Happened(first), Self::Happened(next)) => first.absorbs(next),
            (Self::CaughtUp(first), Self::CaughtUp(next)) => first.absorbs(next),
            _ => false,
        }
    }

    fn words(&self, timeline: &Timeline) -> Option<Words> {
        Some(match self {
            Self::Won(victory) => victory.words(),
            Self::NotWon(failure) => failure.words()?,
            Self::PreVote(defeat) => ended_pre_vote(defeat),
            Self::Committed { write, commit } => write.committed(commit),
            Self::Lost { write, by } => write.lost(*by),
            Self::Answered { request, answer } => outcome(find(timeline.world(), *request)?, answer.as_ref()),
            Self::CaughtUp(catch_up) => catch_up.words(),
            Self::Members(change) => change.words(),
            Self::Happened(happening) => happening.words(timeline),
        })
    }
}

fn outcome(request: &Request, answer: Option<&Answer>) -> Words {
    let client = request.client;
    let name = name(&request.op);
    let mut words = match answer {
        Some(answer) if answer.is_success() => {
            Words::new(Topic::Done, format!("{client} gets its answer to {name}: {}.", answered(answer)))
        }
        Some(answer) => Words::new(Topic::Failed, format!("{name} fails: {}.", answered(answer))),
        None => Words::new(Topic::Failed, format!("{client} gets no answer about {name}, and stops waiting.")),
    };

    words.add_rule(rule_of(answer));
    if words.topic == Topic::Failed {
        words.ask(if answer.is_some() { Asks::Refused } else { Asks::Unanswered }, Thing::Request(request.id));
    }
    words
}

const fn rule_of(answer: Option<&Answer>) -> &'static str {
    match answer {
        None | Some(Answer::SessionEnded { .. }) => {
            "Without a result, a client can’t tell whether its request has taken effect, or still will."
        }
        Some(Answer::Committed { .. } | Answer::Opened { .. } | Answer::Superseded { .. }) => {
            "A request in the log takes effect only when its entry is committed."
        }
        Some(Answer::Read { .. } | Answer::ReadFailed { .. } | Answer::NoLeases { .. }) => {
            "A server answers a read from its own data. The data is current only if the server has checked who leads."
        }
        Some(Answer::NotLeader { .. }) => ONLY_LEADERS,
        Some(Answer::Busy { .. } | Answer::Down { .. }) => "The server did not take the request. The client may retry.",
    }
}
