//! Writes to Raft's log take too long.
//!
//! Evidence: etcd times each write, and warns of one that takes more than a second.
//!
//! Counter-evidence: none, because the line is a measurement. `verdict` checks whether these servers are enough for an
//! outage.

use std::cmp::Reverse;

use crate::explain::diagnose::candidate::{Candidate, Proof, writers};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::{Fault, Manner};
use crate::explain::model::meaning::Meaning;
use crate::explain::model::words::length;
use crate::moment::Duration;

/// etcd warns of each write that takes longer: `warnSyncDuration` in wal.go.
pub(super) const SLOW: Duration = Duration::seconds(1);

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let mut lines = case.find(|fact| matches!(fact, Fact::SlowDisk(_) | Fact::Says(Meaning::SlowDisk)));
    lines.sort_by_key(|line| Reverse(line.fact.duration()));
    let (took, servers) = (lines.first()?.fact.duration(), writers(&lines));

    let (names, time) = (case.names(&servers), took.map_or("too long".to_owned(), length));
    let writes: u64 =
        lines.iter().filter(|line| line.fact.duration().is_some()).map(|line| u64::from(line.count)).sum();
    let mut text = match writes {
        2.. => format!("{writes} writes to the disk of {names} were slow. The longest took {time}."),
        _ => format!("One write to the disk of {names} took {time}."),
    };

    let mut manner = None;
    match (case.is_outage(), case.is_leader_among(&servers)) {
        (true, true) => text += " A leader that waits for its disk confirms nothing, and may send no heartbeats.",
        (true, false) => text += " A server answers the leader, and votes, only after its write.",
        (false, true) => {}
        (false, false) => manner = Some(Manner::BesideLeader),
    }

    let proof = if took.is_some() { Proof::Shown } else { Proof::Implied };
    let label = took.map_or("slow disk".to_owned(), |took| format!("write of {}", length(took)));
    let candidate =
        Candidate::new(Fault::SlowDisk(took.unwrap_or(SLOW)), proof, text, lines).on(servers).labelled(&label);
    Some(Candidate {
        measured: took,
        manner,
        ..candidate.check(format!("the latency of the disk of {names} at that time (iostat -x)"))
    })
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_timed_write_proves_it() {
        let a = ["2026-12-26 01:53:59.905273 W | wal: sync duration of 2.460259382s, expected less than 1s"];

        assert_answer(&[&a], Code::SlowDisk, Certainty::Proved, "took 2.5 s");
    }
}
