//! Decides how sure an answer is. No other module does.
//!
//! A cause is proved if a line names it, and no [`Doubt`] remains. The rules only say how directly their lines show it.

use super::candidate::{Candidate, Proof};
use super::case::Case;
use super::unknowns;
use super::verdict::Verdict;
use super::warnings::Warning;
use crate::explain::model::answer::{Certainty, Code};
use crate::explain::model::fault::Depth;
use crate::explain::model::server::ServerId;
use crate::explain::model::words::list;

/// A reason for which a cause isn't proved.
pub(super) enum Doubt<'w> {
    /// A file was only partly read or understood.
    Input,
    /// The cause explains only a part of the outage.
    TooSmall,
    Rival,
    /// A missing log can have a deeper cause.
    MissingLog,
    /// Only the clocks connect the fault with the outage, and they may differ.
    Clocks,
    /// Nobody has understood this message, and it can be the real cause.
    Message(&'w Warning),
}

impl Doubt<'_> {
    /// Returns the check that would remove this doubt, unless the rules name it themselves.
    pub(super) fn check(&self) -> Option<String> {
        match self {
            Self::Clocks => Some("whether the clocks of the servers agree (date -u)".to_owned()),
            Self::Message(warning) => {
                Some(format!("the reason why {} wrote “{}”", list(&warning.servers), warning.text))
            }
            Self::Input | Self::TooSmall | Self::Rival | Self::MissingLog => None,
        }
    }
}

pub(super) fn certainty(code: Code, proof: Proof, doubts: &[Doubt<'_>]) -> Certainty {
    match code {
        Code::NotInLog => Certainty::Unknown,
        _ if proof == Proof::Shown && doubts.is_empty() => Certainty::Proved,
        _ => Certainty::Likely,
    }
}

/// Returns the doubts about one cause of a verdict.
pub(super) fn doubts<'w>(
    case: &Case<'_>,
    verdict: &Verdict<'_>,
    cause: &Candidate<'_>,
    warnings: &'w [Warning],
) -> Vec<Doubt<'w>> {
    let has_all_logs = case.knows_voters() && case.logs() >= case.voters();
    let mut doubts = Vec::new();

    if !case.is_explained_by(cause) {
        doubts.push(Doubt::TooSmall);
    }
    if verdict.rival.is_some() {
        doubts.push(Doubt::Rival);
    }
    if cause.depth() < Depth::Named && !has_all_logs {
        doubts.push(Doubt::MissingLog);
    }
    if !cause.servers.iter().all(|server| is_tied_to_outage(case, *server)) {
        doubts.push(Doubt::Clocks);
    }
    doubts.extend(unknowns::beside(case, cause, warnings).map(Doubt::Message));
    doubts
}

/// Whether a fault on this server belongs to the time of the outage, whatever the clocks say.
fn is_tied_to_outage(case: &Case<'_>, server: ServerId) -> bool {
    let Some(leader) = case.leader().filter(|_| case.is_outage()) else { return true };

    let is_missed = case.absence(server).is_some_and(|absence| !absence.missed.is_empty());
    let is_in_step = case.cluster.clocks.bound(server, leader).is_some_and(|bound| bound <= case.core.length());
    is_missed || is_in_step
}
