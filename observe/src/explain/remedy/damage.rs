//! The remedies for bad data. They check the fault, protect the real data and copy the bad data. `raftarium advise`
//! has the steps that follow, because these change the members.

use super::advice::RESUME;
use super::cluster::{has, names};
use super::plan::Plan;
use super::{check, referral};
use crate::explain::model::fault::{Fault, Health, Member};

/// Adds the steps for servers whose data is damaged, lost, or from another cluster.
pub(super) fn advise(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let waiting = cluster.waiting();
    let bad = cluster.those(|member| member.health == Health::BadData || has(&waiting, member));

    // A cluster that serves has a majority, even if the logs name too few servers.
    let has_majority = cluster.has_majority(&bad) || (cluster.serves && cluster.settings.voters.is_none());
    if cluster.serves && (bad.is_empty() || !has_majority) {
        let check = format!("Check that it takes a write, and that your data is on {}.", cluster.everyone());
        return plan.say(format!("The cluster has a leader. {check} Keep all old data folders."));
    }

    // With other faults, the bad servers run and vote. They must stop first, or a leader without the data can win.
    if *cluster.fault == Fault::Damaged {
        start_others(plan, &bad);
    }
    plan.check(check::fault(cluster, &names(&bad)));

    // A split needs a second server, so one server alone isn't the whole cluster.
    if bad.is_empty() || (*cluster.fault == Fault::OtherCluster && cluster.size() == 1) {
        return referral::unknown_setup(plan);
    }

    if cluster.left(&bad) > 0 {
        protect_real_data(plan, &bad);
    }
    if matches!(cluster.fault, Fault::Forgot | Fault::EmptyMajority) && !cluster.has_twin {
        plan.say(format!(
            "Look for the original data folder of {}. If it was only not mounted, start with it again, and you are \
             done.",
            names(&bad)
        ));
    }

    plan.copy(&bad);
    resume_others(plan, &bad);
    if has_majority { referral::replacement(plan, &bad) } else { plan.add(referral::last_resort(plan.cluster, &bad)) }
}

/// Starts the servers with usable data that are down. If a running server has no leader, unknown ones can be down, too.
fn start_others(plan: &mut Plan<'_>, bad: &[&Member]) {
    let mut away = plan.cluster.intact(bad);
    let lacks_votes = !plan.cluster.serves && away.iter().any(|member| member.health == Health::Runs);
    away.retain(|member| member.health == Health::Down || (member.health == Health::Unknown && lacks_votes));

    if !away.is_empty() {
        plan.resume_unchanged(&away);
    }
}

/// Adds the steps for servers that run outside the cluster. Only the operator knows which data is the real one.
fn protect_real_data(plan: &mut Plan<'_>, bad: &[&Member]) {
    let intact = plan.cluster.intact(bad);
    let real = if intact.is_empty() { "the other servers".to_owned() } else { names(&intact) };

    match plan.cluster.fault {
        Fault::EmptyMajority => {
            plan.stop(bad, &format!("The real data is on {real}, and a leader without it can overwrite it."));
        }
        Fault::OtherCluster => plan.say(format!(
            "Check that your real data is on {real}: even a majority can be the wrong cluster. If it isn't, stop here."
        )),
        _ => {}
    }
}

/// Lets the servers with usable data go on, after the bad ones have stopped.
fn resume_others(plan: &mut Plan<'_>, bad: &[&Member]) {
    let cluster = plan.cluster;
    let intact = cluster.intact(bad);

    if cluster.has_twin && !intact.is_empty() {
        plan.stop(&intact, "Writes stop for a moment, but the leader must forget the entries that the copy confirmed.");
        plan.resume(&intact, "");
    } else if *cluster.fault != Fault::Damaged {
        plan.wake(&intact);
    }

    if !cluster.serves && !intact.is_empty() {
        plan.say(RESUME);
    }
}
