//! Somebody forced a server to form a new cluster without the others.
//!
//! Evidence: the server says so at its start. It is the cause if a server that the new list lacks goes on.
//!
//! Counter-evidence: the recovery fails, the new list has several servers and leaves nobody behind, or the outage is
//! much older. After the loss of a majority, this is the remedy.

use crate::explain::diagnose::candidate::{Candidate, Proof, writers};
use crate::explain::diagnose::case::{Case, first, last};
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::Fault;
use crate::explain::model::meaning::Meaning;
use crate::explain::model::record::Record;
use crate::moment::{Duration, Span};

/// An operator needs at least this long to answer an outage with a recovery.
const REACTION: Duration = Duration::seconds(10);

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let forced = case.during().find(|line| line.fact == Fact::Forced && case.cluster.servers.has_recovered(line))?;

    let goes_on = |line: &&Record| {
        let is_active =
            matches!(line.fact, Fact::Says(Meaning::Removed) | Fact::Role { .. } | Fact::Unreachable { .. });
        is_active && case.cluster.members.left_behind.contains(&line.server) && line.at > forced.at
    };
    let others = Vec::from_iter(case.around().filter(goes_on));
    let removed =
        writers(&Vec::from_iter(others.iter().copied().filter(|line| line.fact == Fact::Says(Meaning::Removed))));
    let is_remedy = case.is_outage() && case.trouble.start.is_some_and(|start| forced.at - start.latest > REACTION);
    let is_common = case.cluster.servers.recovered_list(forced).is_some_and(|listed| listed.len() > 1);

    let proof = if others.is_empty() && (is_common || is_remedy) {
        Proof::Hinted
    } else if !removed.is_empty() || others.iter().any(|line| case.is_before(first(forced), last(line))) {
        Proof::Shown
    } else {
        Proof::Implied
    };
    let mut text = format!("{} was forced to form a new cluster from its own data.", case.label(forced.server));
    if !removed.is_empty() {
        text += &format!(" The new cluster has removed {}, and a removed server ends.", case.names(&removed));
    }

    let candidate = Candidate::new(Fault::Forced, proof, text, [forced].into_iter().chain(others.into_iter().take(2)));
    Some(Candidate { lasts: Some(Span::at(forced.at)), ..candidate }.on([forced.server]))
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn one_log_does_not_prove_a_split() {
        let a = ["2026-12-26T01:40:12.141Z [INFO]  nomad: found peers.json file, recovering Raft configuration..."];

        assert_answer(&[&a], Code::ForcedCluster, Certainty::Likely, "forced to form a new cluster");
    }
}
