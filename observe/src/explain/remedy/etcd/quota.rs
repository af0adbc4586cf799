//! The remedy for a full quota, after etcd's guide "Maintenance".

use super::values::{etcdctl, flags};
use crate::explain::model::fault::Member;
use crate::explain::remedy::cluster::setting;
use crate::explain::remedy::plan::Plan;
use crate::explain::remedy::shell::Word;
use crate::explain::remedy::{check, referral};

/// The largest quota that etcd recommends.
const LARGEST_QUOTA: u64 = 8 << 30;

/// Adds the steps against a full quota. A higher quota loses nothing, so compaction is the last resort.
pub(in crate::explain::remedy) fn quota(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let intact = cluster.intact(&[]);
    let ctl = |rest| etcdctl(cluster, intact.first().copied()).and(rest, &[]);
    let sizes = ctl(" endpoint status --write-out=table");
    if cluster.serves {
        let text =
            "The cluster has a leader, and no alarm. Watch the size of the database, and keep it well below the quota.";
        return plan.run(&[], text, [sizes]);
    }
    if !cluster.has_majority(&[]) {
        return plan.say("Repair the servers with bad data first: only a majority can clear the alarm.");
    }

    let quotas = cluster.members.iter().filter_map(|member| setting(member, "quota-backend-bytes")?.parse().ok());
    let quota: Option<u64> = quotas.filter(|quota| *quota > 0).max();
    plan.check(check::alarm(cluster));
    plan.wake(&intact);

    if quota >= Some(LARGEST_QUOTA) && !intact.is_empty() {
        if !cluster.shows_setup {
            return referral::unknown_setup(plan);
        }
        compact(plan, &intact);
    } else {
        plan.run(
            &[],
            "Read the size of the database. The quota must grow well above it, and fit on the disk.",
            [sizes],
        );
        let higher = quota.map(|quota| quota.saturating_mul(2).min(LARGEST_QUOTA).max(quota).to_string());
        plan.restart_all(&flags(cluster, &[("quota-backend-bytes", Word::or(higher.as_deref(), "QUOTA_BYTES"))]), "");
    }

    plan.run(&[], "Clear the alarm.", [ctl(" alarm disarm")]);
    plan.say("Find out why the database grew. If old revisions fill it, compact and defragment it regularly.");
}

fn compact(plan: &mut Plan<'_>, intact: &[&Member]) {
    let cluster = plan.cluster;
    let first = &intact[..1];
    let ctl = |member: &Member, rest| etcdctl(cluster, Some(member)).and(rest, &[]);
    plan.copy(first);
    plan.start(first, "", "");

    let status = ctl(first[0], " endpoint status --write-out=json");
    plan.run(first, "When it answers again, read the current revision.", [status]);
    let compaction = ctl(first[0], " --command-timeout=5m compaction --physical REVISION");
    let loses = "all older revisions of the keys. Their current values stay";
    plan.risk(first, "Compact the history.", [compaction], loses);

    let defragment = intact.iter().map(|member| ctl(member, " --command-timeout=5m defrag"));
    plan.run(&[], "Defragment each server. It doesn't answer meanwhile.", defragment);
}
