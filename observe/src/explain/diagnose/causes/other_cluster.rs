//! The servers belong to different clusters.
//!
//! Evidence: etcd names the two cluster IDs. HashiCorp's gossip fails to decrypt a packet soon after a start.
//!
//! Counter-evidence: without a start, the packets can have been damaged on their way.

use super::links;
use crate::explain::diagnose::candidate::{Candidate, Proof};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::Fault;
use crate::explain::model::meaning::Meaning;
use crate::explain::model::record::Record;
use crate::explain::model::system::System;
use crate::moment::Duration;

/// A server meets the others within this time after its start.
const JOIN: Duration = Duration::seconds(10);

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let lines = case.find(|fact| matches!(fact, Fact::OtherCluster(_) | Fact::Says(Meaning::OtherCluster)));
    lines.first()?;

    let follows_start = |line: &&Record| {
        let before = case.server(line.server).between(line.at - JOIN, line.at);
        before.iter().any(|line| line.fact == Fact::Starts)
    };
    let is_etcd = case.cluster.system == System::Etcd;
    let proof = if is_etcd || lines.iter().any(follows_start) { Proof::Shown } else { Proof::Hinted };

    let (servers, hits_all) = (links::blamed(case, &lines), links::cut_off_all(case, &lines));
    let who = format!("{} and the others", case.names(&servers));
    let text = match case.around().find(|line| line.fact == Fact::Restored) {
        Some(restore) => format!(
            "{who} had different cluster IDs. At {}, {} started from a restored snapshot.",
            restore.at.clock(),
            case.label(restore.server)
        ),
        None if is_etcd => format!(
            "{who} had different cluster IDs. This follows from a restore, from another token or list of members at \
             the first start, or from another cluster's data folder."
        ),
        None => format!("{who} refused each other as parts of different clusters. Usually their gossip keys differ."),
    };

    let candidate = Candidate::new(Fault::OtherCluster, proof, text, lines).on(servers);
    Some(Candidate { hits_all, ..candidate.check("the cluster ID and the list of members on each server") })
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn different_cluster_ids_prove_it() {
        let a = ["2026-12-26 01:53:27.082529 E | rafthttp: request cluster ID mismatch (got 5b5436e2b635da60 want \
             d8ae807df1b62555)"];

        assert_answer(&[&a], Code::OtherCluster, Certainty::Proved, "different cluster IDs");
    }
}
