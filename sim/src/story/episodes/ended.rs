//! The last finished episodes.
//!
//! Most episodes are forgotten before anybody reads them, so they are kept as facts and worded later.

use alloc::boxed::Box;
use alloc::collections::VecDeque;

use raftarium_core::Instant;

use super::catch_up::CatchUp;
use super::election::{Defeat, Failure, Victory, ended_pre_vote};
use super::events::Happening;
use super::members::MemberChange;
use super::request::Pending;
use super::words::Words;
use super::{LINES_KEPT, Line};
use crate::model::request::Answer;
use crate::model::trace::{Record, RecordId};
use crate::timeline::Timeline;

/// The finished episodes, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Ended(VecDeque<Episode>);

#[derive(Clone, Debug)]
struct Episode {
    began: RecordId,
    record: RecordId,
    at: Instant,
    end: EpisodeEnd,
    line: Option<Line>,
}

/// The end of an episode.
#[derive(Clone, Debug)]
pub(super) enum EpisodeEnd {
    Won(Box<Victory>),
    NotWon(Failure),
    PreVote(Defeat),
    /// Without an answer, the client has stopped waiting.
    Answered {
        pending: Box<Pending>,
        answer: Option<Answer>,
    },
    CaughtUp(CatchUp),
    Members(Box<MemberChange>),
    Happened(Happening),
}

impl Ended {
    /// Adds an episode that ends in `record`. Returns the first record of its sentence, which is an earlier record if the last
    /// sentence tells this episode as well.
    pub(super) fn push(&mut self, began: RecordId, record: &Record, end: EpisodeEnd) -> RecordId {
        if let Some(last) = self.0.back_mut()
            && last.end.absorbs(&end)
        {
            // "Why?" must see the cluster after the whole action.
            (last.record, last.at) = (record.id, record.at);
            last.line = None;
            return last.began;
        }

        self.0.retain(|episode| episode.began != began);
        if self.0.len() == LINES_KEPT {
            self.0.pop_front();
        }
        self.0.push_back(Episode { began, record: record.id, at: record.at, end, line: None });
        record.id
    }

    /// Adds a lost term to the sentence about an equal one, unless an action lies between them. Returns whether it did.
    pub(super) fn repeat(&mut self, failure: &Failure) -> bool {
        let is_action =
            |episode: &Episode| matches!(&episode.end, EpisodeEnd::Happened(happening) if happening.is_action());
        for episode in self.0.iter_mut().rev().take_while(|episode| !is_action(episode)) {
            if let EpisodeEnd::NotWon(earlier) = &mut episode.end
                && earlier.absorbs(failure)
            {
                episode.line = None;
                return true;
            }
        }
        false
    }

    /// Removes the latest episode that is `wanted`.
    pub(super) fn take(&mut self, wanted: &dyn Fn(&EpisodeEnd) -> bool) -> Option<EpisodeEnd> {
        let place = self.0.iter().rposition(|episode| wanted(&episode.end))?;
        self.0.remove(place).map(|episode| episode.end)
    }

    /// Removes the last episode, if it is `wanted`.
    pub(super) fn take_last(&mut self, wanted: &dyn Fn(&EpisodeEnd) -> bool) -> Option<EpisodeEnd> {
        if wanted(&self.0.back()?.end) { self.take(wanted) } else { None }
    }

    /// Removes the episodes that are not `wanted`.
    pub(super) fn retain(&mut self, wanted: &dyn Fn(&EpisodeEnd) -> bool) {
        self.0.retain(|episode| wanted(&episode.end));
    }

    /// Offers each episode to `change`, which returns whether the episode needs new words.
    pub(super) fn amend(&mut self, change: &mut dyn FnMut(&mut EpisodeEnd) -> bool) {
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

    pub(super) fn episodes(&self) -> impl DoubleEndedIterator<Item = (&EpisodeEnd, &Line)> {
        self.0.iter().filter_map(|episode| Some((&episode.end, episode.line.as_ref()?)))
    }
}

impl EpisodeEnd {
    /// Returns the first record of a request.
    pub(super) fn began(&self) -> Option<RecordId> {
        if let Self::Answered { pending, .. } = self { Some(pending.began) } else { None }
    }

    /// Makes this sentence tell `next` as well, if that is the same news about another server or link.
    fn absorbs(&mut self, next: &Self) -> bool {
        match (self, next) {
            (Self::Happened(first), Self::Happened(next)) => first.absorbs(next),
            _ => false,
        }
    }

    fn words(&self, timeline: &Timeline) -> Option<Words> {
        Some(match self {
            Self::Won(victory) => victory.words(),
            Self::NotWon(failure) => failure.words()?,
            Self::PreVote(defeat) => ended_pre_vote(defeat),
            Self::Answered { pending, answer } => pending.outcome(answer.as_ref(), timeline.world()),
            Self::CaughtUp(catch_up) => catch_up.words(),
            Self::Members(change) => change.outcome(),
            Self::Happened(happening) => happening.words(timeline),
        })
    }
}
