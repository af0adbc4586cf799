//! The facts that an entry states about its run. `static/questions/README.md` describes each kind.

use raftarium_sim::core::{Event, LogIndex, Term};
use raftarium_sim::outlook::Fate;
use raftarium_sim::scenario::{Condition, Name, Number};
use raftarium_sim::whiteboard::Outcome;
use raftarium_sim::{FollowerView, LossReason, Missing, Rule, ServerView, TraceEvent};
use serde::Deserialize;

use super::moment::StoppedRun;

/// A condition of a scenario, or a statement that these conditions can't express.
#[derive(Debug, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(super) enum Fact {
    Violated(Rule),
    Missing(Missing),
    Vote {
        of: Name,
        is: Option<Name>,
    },
    Progress {
        of: Name,
        match_index: LogIndex,
        next_index: LogIndex,
    },
    Applied {
        of: Name,
        index: LogIndex,
        times: usize,
    },
    TimerRestarted {
        of: Name,
        is: bool,
    },
    LeaderlessMs(Number),
    Blocked(usize),
    Overheard {
        text: String,
        is: bool,
    },
    Possible(bool),
    CanWin(Vec<String>),
    Fate {
        index: LogIndex,
        term: Term,
        is: Fate,
    },
    NextStepImpossible,
    #[serde(untagged)]
    Condition(Condition),
}

impl Fact {
    /// Returns the names of the variables that can show this fact. The page's picture has a variable only if the run
    /// lists it. The list is empty for facts that need no variable.
    pub(super) const fn variables(&self) -> &'static [&'static str] {
        match self {
            Self::Vote { .. } => &["votedFor"],
            Self::Progress { .. } => &["matchIndex", "nextIndex"],
            Self::Applied { .. } => &["lastApplied", "state machine"],
            Self::TimerRestarted { .. } => &["election timer"],
            _ => &[],
        }
    }
}

impl StoppedRun {
    pub(super) fn shows_all(&self, facts: &[Fact]) -> bool {
        facts.iter().all(|fact| self.shows(fact))
    }

    pub(super) fn shows(&self, fact: &Fact) -> bool {
        let answer = self.answer.as_ref();
        match fact {
            Fact::Condition(condition) => condition.holds_in(&self.timeline),
            Fact::Violated(rule) => self.timeline.world().violations().iter().any(|found| found.rule == *rule),
            Fact::Missing(missing) => self.missing == Some(*missing),
            Fact::Vote { of, is } => self.server(*of).is_some_and(|server| server.vote.map(Name) == *is),
            Fact::Progress { of, match_index, next_index } => {
                self.progress(*of).is_some_and(|known| known.matched == *match_index && known.next == *next_index)
            }
            Fact::Applied { of, index, times } => self.times_applied(*of, *index) == *times,
            Fact::TimerRestarted { of, is } => self.has_restarted_timer(*of) == Some(*is),
            Fact::LeaderlessMs(range) => self.leaderless_ms().is_some_and(|time| range.has(time)),
            Fact::Blocked(count) => self.events().filter(|event| is_blocked(event)).count() == *count,
            Fact::Overheard { text, is } => self
                .events()
                .any(|event| matches!(event, TraceEvent::Overheard { text: heard, .. } if heard.contains(text) == *is)),
            Fact::Possible(possible) => answer.is_some_and(|answer| answer.possible == Some(*possible)),
            Fact::CanWin(servers) => answer.is_some_and(|answer| answer.can_win == *servers),
            Fact::Fate { index, term, is } => {
                let mut entries = answer.into_iter().flat_map(|answer| &answer.entries);
                entries.any(|entry| entry.index == *index && entry.term == *term && entry.fate == *is)
            }
            Fact::NextStepImpossible => {
                let next = answer.and_then(|answer| answer.steps.get(answer.step));
                next.is_some_and(|step| step.outcome == Outcome::Impossible)
            }
        }
    }

    fn events(&self) -> impl Iterator<Item = &TraceEvent> {
        self.timeline.records().iter().map(|record| &record.what)
    }

    fn server(&self, name: Name) -> Option<ServerView> {
        self.timeline.view().servers.into_iter().find(|server| server.id == name.0)
    }

    fn progress(&self, follower: Name) -> Option<FollowerView> {
        let leader = self.server(Name(self.timeline.world().leader()?))?;
        leader.followers.into_iter().find(|known| known.id == follower.0)
    }

    fn has_restarted_timer(&self, name: Name) -> Option<bool> {
        Some(self.server(name)?.deadline?.since >= self.step_began)
    }

    fn times_applied(&self, name: Name, index: LogIndex) -> usize {
        let mut times = 0;
        for event in self.events() {
            if let TraceEvent::Applied { server, first, last } = *event
                && server == name.0
                && (first..=last).contains(&index)
            {
                times += 1;
            }
        }
        times
    }

    fn leaderless_ms(&self) -> Option<u64> {
        let records = self.timeline.records();
        let crash = records.iter().rposition(|record| matches!(record.what, TraceEvent::Crashed { .. }))?;
        let election = records[crash..]
            .iter()
            .find(|record| matches!(record.what, TraceEvent::Node { event: Event::BecameLeader { .. }, .. }))?;
        election.at.since(records[crash].at).as_millis().try_into().ok()
    }
}

const fn is_blocked(event: &TraceEvent) -> bool {
    matches!(event, TraceEvent::Lost { reason: LossReason::Forged | LossReason::Repeated, .. })
}
