//! The one sentence of a term: its winner, or the reason why its candidates have lost.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{NodeId, Term};

use super::Topic;
use super::campaign::{Campaign, candidates, is_split_vote, meter_of_contest};
use super::words::{Decided, Words, names};
use crate::explanations::why::{Asks, Thing};
use crate::model::reason::{Reason, because, election_rule, has_changed_quorum, quorum_name};

/// The most candidates whose refusals one line explains. More would fill a phone's screen.
pub(super) const EXPLAINED_MAX: usize = 2;

/// A term that a candidate has won.
#[derive(Clone, Debug)]
pub(super) struct Victory {
    pub(super) campaign: Campaign,
    pub(super) decided: Option<Decided>,
    /// A server that still believes that it leads an earlier term.
    pub(super) old_leader: Option<NodeId>,
    pub(super) rivals: Vec<Defeat>,
}

/// A term whose candidates have all lost.
#[derive(Clone, Debug)]
pub(super) struct Failure {
    pub(super) term: Term,
    /// The candidates, in the order of their defeats.
    pub(super) defeats: Vec<Defeat>,
    /// The candidates of the later terms that have failed in the same way.
    pub(super) repeaters: Vec<NodeId>,
}

#[derive(Clone, Debug)]
pub(super) struct Defeat {
    pub(super) campaign: Campaign,
    pub(super) ending: Ending,
}

/// The way in which a candidate leaves its election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    TriesAgain,
    StepsDown,
    Crashes,
}

impl Victory {
    pub(super) fn words(&self) -> Words {
        let Campaign { candidate, term, .. } = self.campaign;
        let text = match self.decided.as_ref().map(|decided| &decided.decision.reason) {
            Some(Reason::Votes { votes }) if votes.is_enough() => {
                format!("{candidate} has a {}, and leads term {term}.", quorum_name(votes))
            }
            _ => format!("{candidate} wins the election, and leads term {term}."),
        };

        let mut words = Words::new(Topic::Won, text);
        words.detail = match self.old_leader {
            Some(old) => Some(format!("The old leader {old} doesn’t know yet.")),
            None => (term == Term(1)).then(|| "Each election begins a new term.".into()),
        };
        words.meter = self.campaign.meter();
        words.add_reason(self.campaign.cause());
        if let Some(decided) = &self.decided {
            words.add_decision(decided);
            if !matches!(&decided.decision.reason, Reason::Votes { votes } if has_changed_quorum(votes)) {
                words.add_rule(
                    "It votes for itself, and leads as soon as it has a majority. Later votes change nothing.",
                );
            }
        }
        for rival in self.rivals.iter().take(EXPLAINED_MAX) {
            words.add_reason(format!("{} was also a candidate in this term.", rival.campaign.candidate));
            rival.campaign.explain_refusals(&mut words);
        }
        words.ask(Asks::Leads, Thing::Server(candidate));
        words
    }
}

impl Failure {
    /// Makes this sentence tell `next` as well, if the same voters have been silent in both terms.
    pub(super) fn absorbs(&mut self, next: &Self) -> bool {
        let is_alike = self.silent_voters().is_some() && self.silent_voters() == next.silent_voters();
        if is_alike {
            self.repeaters.extend(self.defeats.iter().chain(&next.defeats).map(|defeat| defeat.campaign.candidate));
            self.repeaters.sort_unstable();
            self.repeaters.dedup();
        }
        is_alike
    }

    /// Returns the voters whose silence has cost the term. `None` if it has failed for another reason.
    fn silent_voters(&self) -> Option<Vec<NodeId>> {
        let campaign = &self.closest()?.campaign;
        let campaigns: Vec<&Campaign> = self.defeats.iter().map(|defeat| &defeat.campaign).collect();
        let has_other_reason =
            is_split_vote(&campaigns) || campaign.is_chosen() || campaign.deciding_refusal().is_some();
        Some(campaign.silent_voters()).filter(|silent| !silent.is_empty() && !has_other_reason)
    }

    fn closest(&self) -> Option<&Defeat> {
        self.defeats.iter().max_by_key(|defeat| defeat.campaign.support())
    }

    pub(super) fn words(&self) -> Option<Words> {
        let campaigns: Vec<&Campaign> = self.defeats.iter().map(|defeat| &defeat.campaign).collect();
        let closest = self.closest()?;
        let text = if !self.repeaters.is_empty() {
            let lose = if self.repeaters.len() == 1 { "loses" } else { "lose" };
            let silent = names(&closest.campaign.silent_voters());
            format!(
                "{} {lose} one election after another, because no vote arrives from {silent}.",
                names(&self.repeaters)
            )
        } else if is_split_vote(&campaigns) {
            format!("{} split the vote, so nobody wins term {}.", candidates(&campaigns), self.term)
        } else {
            closest.sentence()
        };

        let mut words = Words::new(Topic::Deposed, text);
        words.meter = meter_of_contest(&closest.campaign, &campaigns);
        closest.explain(&mut words);
        let others = self.defeats.iter().filter(|other| other.campaign.candidate != closest.campaign.candidate);
        for other in others.take(EXPLAINED_MAX - 1) {
            other.explain(&mut words);
        }
        words.add_rule(election_rule(closest.campaign.votes().as_ref()));

        // For a candidate that has gone on, the answer would be about its next election.
        let last = self.defeats.last()?;
        if last.ending != Ending::TriesAgain {
            words.ask(Asks::NotLeader, Thing::Server(last.campaign.candidate));
        }
        Some(words)
    }
}

impl Defeat {
    fn sentence(&self) -> String {
        let Campaign { candidate, term, .. } = self.campaign;
        let Some(votes) = self.campaign.votes().filter(|votes| !votes.is_enough()) else {
            return format!("{candidate} doesn’t become the leader of term {term}.");
        };

        let cause = match self.campaign.deciding_refusal() {
            Some(refusal) => format!("because {}", because(refusal.server, &refusal.reason)),
            None if self.ending == Ending::Crashes => "and then crashes".into(),
            None if self.campaign.is_chosen() => "because its election ends before the other votes arrive".into(),
            None => format!("because no vote arrives from {}", names(&self.campaign.silent_voters())),
        };
        format!("{candidate} gets only {votes} votes in term {term}, {cause}.")
    }

    fn explain(&self, words: &mut Words) {
        words.add_reason(self.campaign.cause());
        self.campaign.explain_refusals(words);
    }
}

/// Words a pre-vote that has not led to an election.
pub(super) fn ended_pre_vote(defeat: &Defeat) -> Words {
    let candidate = defeat.campaign.candidate;
    let mut words = Words::new(Topic::Deposed, format!("{candidate} ends its pre-vote, and starts no election."));
    defeat.explain(&mut words);
    words.add_rule(election_rule(defeat.campaign.votes().as_ref()));
    words.ask(Asks::NotLeader, Thing::Server(candidate));
    words
}
