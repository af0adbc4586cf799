//! The promise that an attack is about, and the sentences about its state.

use raftarium_sim::core::{LogIndex, Role};
use raftarium_sim::levels::{self, Receipt, Torn};
use raftarium_sim::{Op, Request, RequestStatus, Rule, ServerView, View};

use crate::facts::names::leader;

/// A promise of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Promise {
    /// A confirmed write stays.
    Receipt,
    /// A write counts once.
    Once,
    OneLog,
    OneLeader,
    TrueAnswers,
}

/// The paper that has the promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Slip {
    pub(crate) title: &'static str,
    pub(crate) promise: String,
    pub(crate) verdict: String,
    pub(crate) is_torn: bool,
}

impl Promise {
    /// Returns the promise that the cluster has broken.
    pub(crate) fn broken(torn: &Torn, view: &View) -> Self {
        let of = |rule| match rule {
            Rule::ElectionSafety => Some(Self::OneLeader),
            Rule::StateMachineSafety | Rule::EqualStates => Some(Self::OneLog),
            Rule::ExactlyOnce => Some(Self::Once),
            Rule::Linearizability => Some(Self::TrueAnswers),
            _ => None,
        };
        let first = view.violations.iter().find_map(|violation| of(violation.rule));
        if torn.lost.is_some() { Self::Receipt } else { first.unwrap_or(Self::TrueAnswers) }
    }

    /// Returns the slip while the promise holds.
    pub(crate) fn kept(self, view: &View) -> Slip {
        let (title, promise, verdict) = match (self, levels::promise(view)) {
            (Self::Receipt | Self::Once, Some(write)) => ("The client's receipt", write, "✓ confirmed"),
            (Self::Receipt | Self::Once, None) => ("The client's receipt", "–".to_owned(), "no promise so far"),
            (Self::OneLog, _) => ("Raft's promise", "One log".to_owned(), "✓ all apply the same"),
            (Self::OneLeader, _) => ("Raft's promise", "One leader".to_owned(), "✓ in each term"),
            (Self::TrueAnswers, _) => ("Raft's promise", "No lies".to_owned(), "✓ all answers are true"),
        };
        Slip { title, promise, verdict: verdict.to_owned(), is_torn: false }
    }

    /// Returns the slip of the cluster with the rule. In a level from elsewhere, the rule may not be enough.
    pub(crate) fn with_rule(self, view: &View) -> Slip {
        levels::torn(view).map_or_else(|| self.kept(view), |torn| self.torn(&torn, view))
    }

    /// Returns the slip after the cluster has broken the promise.
    pub(crate) fn torn(self, torn: &Torn, view: &View) -> Slip {
        let kept = self.kept(view);
        let counted = leader(view).map(|leader| format!("✗ the servers have {}", levels::holds(leader)));
        let running = || view.servers.iter().filter(|server| server.role.is_some());
        let lost = levels::receipts(view).into_iter().find(|receipt| torn.lost.as_ref() == Some(&receipt.write));
        let is_stored = lost.is_some_and(|lost| running().any(|server| has(server, &lost)));
        let verdict = match self {
            Self::Receipt if is_stored => "✗ the leader will erase it",
            Self::Receipt => "✗ confirmed, and lost",
            Self::Once => counted.as_deref().unwrap_or("✗ a write counts twice"),
            Self::OneLog => "✗ servers disagree",
            Self::OneLeader => "✗ two in one term",
            Self::TrueAnswers => "✗ an answer is wrong",
        };
        let promise = torn.lost.clone().unwrap_or(kept.promise);
        Slip { promise, verdict: verdict.to_owned(), is_torn: true, ..kept }
    }

    /// Describes a cluster that has kept the promise. `torn` is the damage without the rule.
    pub(crate) fn held(self, torn: &Torn, view: &View) -> String {
        let receipts = levels::receipts(view);
        let facts = match (self, receipts.first()) {
            (Self::OneLog, _) => "No two servers have applied different writes.".to_owned(),
            (Self::OneLeader, _) => "No term had two leaders.".to_owned(),
            (Self::Once, _) => "Each request was carried out at most once.".to_owned(),
            (Self::Receipt | Self::TrueAnswers, None) => "No write was confirmed, so nobody was lied to.".to_owned(),
            (Self::Receipt | Self::TrueAnswers, Some(last)) => {
                let (copies, all) =
                    (view.servers.iter().filter(|server| has(server, last)).count(), view.servers.len());
                format!("The last receipt is {}, and {copies} of {all} servers have it.", last.write)
            }
        };
        let writes = || view.requests.iter().rev().filter(|request| matches!(request.op, Op::Put { .. }));
        let same = writes().find(|request| torn.lost == Some(request.op.to_string()));
        let is_open = |request: &&Request| !matches!(request.status, RequestStatus::Answered { .. });
        let open = same.or_else(|| writes().next()).filter(is_open).filter(|_| self == Self::Receipt);
        match open {
            Some(request) => format!("{facts} {} was never confirmed.", request.op),
            None => facts,
        }
    }
}

impl Slip {
    /// Returns up to `most` indexes for the logs below this receipt. The write on a torn receipt is among them.
    pub(crate) fn indexes(&self, view: &View, most: usize) -> Vec<LogIndex> {
        let mut indexes = levels::telling_indexes(view, most);
        let own = levels::receipts(view).into_iter().find(|receipt| self.is_torn && receipt.write == self.promise);
        if let Some(own) = own.map(|receipt| receipt.entry.index).filter(|own| !indexes.contains(own)) {
            // Another receipt can arrive after the damage, and takes the place of this one.
            let place = indexes.iter().position(|index| *index > own).unwrap_or(indexes.len() - 1);
            indexes[place] = own;
        }
        indexes
    }
}

/// Whether a server has a confirmed write.
pub(crate) fn has(server: &ServerView, receipt: &Receipt) -> bool {
    levels::has_write(server, receipt.entry, &receipt.write)
}

/// Says who leads, and whether it has a majority.
pub(crate) fn situation(view: &View) -> String {
    let Some(leader) = leader(view) else {
        let asks = view.servers.iter().any(|server| server.role == Some(Role::Candidate));
        return if asks {
            "Nobody leads. An election is under way."
        } else {
            "Nobody leads. Watch the timers around the servers."
        }
        .to_owned();
    };
    let is_cut = |other: &ServerView| view.cuts.iter().any(|cut| (cut.from, cut.to) == (leader.id, other.id));
    let voters = || view.servers.iter().filter(|server| leader.membership.is_voter(server.id));
    let (id, all) = (leader.id, voters().count());
    match voters().filter(|server| server.role.is_some() && !is_cut(server)).count() {
        reached if reached == all => format!("{id} leads, and reaches all members."),
        reached if reached * 2 > all => format!("{id} leads {reached} of {all} members. That is still a majority."),
        reached => format!("{id} leads only {reached} of {all} members. Watch the others."),
    }
}
