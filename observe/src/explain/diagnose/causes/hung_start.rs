//! Consul and Nomad listen at their port, and then wait for the lock of their database without a line.
//!
//! Evidence: after a stop, the program announces itself long before its Raft runs. Or its port accepts connections
//! meanwhile, while the host of a stopped program refuses them.
//!
//! Counter-evidence: it loads a snapshot, so its database is open. A witness that is cut off itself gets no refusals
//! either.

use crate::explain::diagnose::absence::{self, Absence, Away};
use crate::explain::diagnose::candidate::{Candidate, Proof};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::{Fact, Failure, Name};
use crate::explain::model::fault::Fault;
use crate::explain::model::record::Record;
use crate::explain::model::release::Occasion;
use crate::explain::model::server::ServerId;
use crate::explain::model::system::System;
use crate::explain::model::timing::ROUNDING;
use crate::explain::timeline::states::START;
use crate::moment::{Duration, Moment};

/// A server calls a missing one at least this often. A leader pauses for up to 10.24 s.
const RETRY: Duration = Duration::seconds(12);

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let mut hung = Vec::from_iter(case.absent.iter().filter(|absence| absence.away == Away::Stopped));
    hung.retain(|absence| {
        matches!(case.cluster.system, System::Consul | System::Nomad) && sign(case, absence).is_some()
    });
    hung.first()?;

    let mut text = format!(
        "The start of {} hung before Raft ran. This happens without a line if another process holds the data folder.",
        case.names(&absence::servers(&hung))
    );
    if !case.cluster.logs(Occasion::SnapshotLoad) && hung.iter().any(|absence| absence.to.is_none()) {
        text += " This release can also be silent while it loads a large snapshot.";
    }

    let lines = hung.iter().flat_map(|absence| absence.own.into_iter().chain(sign(case, absence)));
    let lines = Candidate::new(Fault::Locked, Proof::Implied, String::new(), lines).lines;

    let candidate = absence::blame(case, &hung, Fault::Locked, Proof::Implied, text).labelled("start hangs");
    Some(Candidate { lines, ..candidate.check("lslocks, while the start hangs: look for raft.db") })
}

fn sign<'a>(case: &Case<'a>, absence: &Absence<'a>) -> Option<&'a Record> {
    // Loading a snapshot can take long, too, but the database is open by then. Older releases log only its end.
    let own = case.server(absence.server).between(absence.from, Moment::MAX);
    let opened = own.iter().find(|line| line.fact == Fact::Starts || line.fact.setting("snapshot").is_some());
    if opened.is_some_and(|line| line.fact.setting("snapshot") == Some("loaded")) {
        return None;
    }
    let opened = opened.map_or(case.cluster.span.end, |line| line.at);

    let announces = |line: &&Record| line.fact.setting("agent").is_some() || matches!(line.fact, Fact::Version(_));
    let launch = own.iter().find(announces).filter(|launch| opened - launch.at > START);

    let witnesses = case.cluster.servers.ids().filter(|witness| *witness != absence.server);
    launch.or_else(|| {
        witnesses.filter(|_| case.is_member(absence.server)).find_map(|witness| unrefused(case, absence, witness))
    })
}

/// Returns a line in which a witness still waits for an absent server, long after its last refused connection.
fn unrefused<'a>(case: &Case<'a>, absence: &Absence<'a>, witness: ServerId) -> Option<&'a Record> {
    let is_it = |name: &Name| case.named(name) == Some(absence.server);
    let lines = case.server(witness).between(absence.from - ROUNDING, absence.span(case).end + ROUNDING);

    // A witness that is cut off itself gets no refusal from anybody.
    let mut refused = lines.iter().find(|line| line.fact.failure() == Some(Failure::Refused))?.at;
    let is_running =
        |peer: &Name| case.named(peer).is_some_and(|peer| case.absence(peer).is_none_or(|other| !other.is_down()));
    if lines.iter().any(|line| matches!(&line.fact, Fact::NoContact { peer, .. } if is_running(peer))) {
        return None;
    }

    let mut waits = None;
    for line in lines {
        match &line.fact {
            Fact::Unreachable { peer, why: Failure::Refused | Failure::NoConnect | Failure::NoHost } if is_it(peer) => {
                (refused, waits) = (refused.max(line.until), None);
            }
            Fact::Unreachable { peer, why: Failure::Silent } if is_it(peer) && line.at - refused > START => {
                waits = Some(line)
            }
            Fact::Dropped(name) if is_it(name) => break,
            Fact::Reachable(peer) if is_it(peer) => return waits.or((line.at - refused > RETRY).then_some(line)),
            fact if fact.asks_for_votes() && line.at - refused > RETRY => waits = waits.or(Some(line)),
            _ => {}
        }
    }
    waits
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_banner_without_raft_after_it_shows_a_hung_start() {
        let a = [
            "2026-12-30T12:33:26.954Z [INFO]  agent: Requesting shutdown",
            "Version: '1.8.7'",
            "2026-12-30T12:34:01.677Z [INFO]  agent.router: Initializing LAN area manager",
        ];

        assert_answer(&[&a], Code::CannotStart, Certainty::Likely, "hung before Raft ran");
    }
}
