//! The remedies that only etcd needs: for its alarms, and for its registered addresses.

mod quota;
pub(crate) mod values;

pub(super) use self::quota::quota;
pub(crate) use self::values::{etcdctl, flags};
use self::values::{id, listener, peer_url, registered};
use super::advice::RESUME;
use super::cluster::{Cluster, Host, host_name, name, names};
use super::plan::Plan;
use super::shell::{Command, Word, sh};
use super::{check, referral};
use crate::explain::model::fault::{Fault, Health, Member};

/// Returns the commands that ask `via` for the leader and the members.
pub(crate) fn members(cluster: &Cluster<'_>, via: Option<&Member>) -> [Command; 2] {
    [" endpoint health", " member list"].map(|rest| etcdctl(cluster, via).and(rest, &[]))
}

/// Adds the steps for members whose data differs. All servers log the alarm, so only the hashes tell the damaged one.
pub(super) fn corruption(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    plan.check(check::hashes(cluster));

    plan.say(
        "Stop the server whose hash differs from that of the majority, and copy its data folder. It can be the leader, \
         and an alarm can name another server.",
    );
    referral::replacement(plan, &[]);

    let ask = |rest| etcdctl(cluster, None).and(rest, &[]);
    plan.run(&[], "When all hashes agree, clear any alarm.", [" endpoint hashkv --cluster", " alarm disarm"].map(ask));
}

/// Adds the steps for members that are registered at a wrong address.
pub(super) fn address(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let moved = cluster.affected();
    if matches!(cluster.host, Host::K3s { .. }) {
        let action = "check whether the host still has its registered address. If it can get that address back, pin \
                      it with --node-ip.";
        plan.on(&moved, action, &["ip address"]);
        return plan.say(format!("Otherwise, copy the data folder, and follow {}.", referral::manual(cluster)));
    }

    let hosts = Vec::from_iter(moved.iter().filter_map(|member| host_name(member)));
    if *cluster.fault == Fault::Moved && !hosts.is_empty() {
        let text = "Look up the names. If one leads to the wrong host, repair the name server. You are done then.";
        plan.run(&[], text, hosts.iter().map(|host| sh("getent hosts {}", &[host])));
    }

    // The only member needs no peer address to lead.
    let away = if cluster.size() == 1 { &[][..] } else { &moved };
    if cluster.serves || cluster.has_majority(away) {
        let mut others = cluster.intact(away);
        if others.is_empty() {
            others = cluster.intact(&[]);
        }
        if *cluster.fault == Fault::Moved && moved.iter().any(|member| member.health == Health::Down) {
            plan.say(format!(
                "Check whether the host of {} has lost its address by mistake. If so, give it back, and start the \
                 server. You are done then.",
                names(&moved)
            ));
        }

        plan.wake(&others);
        register(plan, &moved, others.first().copied());
    } else if *cluster.fault == Fault::LocalAddress && cluster.left(&[]) > 0 {
        plan.say(format!(
            "Set --initial-advertise-peer-urls and --listen-peer-urls of {} to an address that the others reach.",
            names(&moved)
        ));
        plan.add(referral::last_resort(plan.cluster, &moved));
    } else {
        for member in moved {
            let url = registered(cluster, member).unwrap_or_else(|| Word::own("OLD_PEER_URL"));
            let with =
                flags(cluster, &[("listen-peer-urls", listener(member, &url)), ("initial-advertise-peer-urls", url)]);
            plan.restart(&[member], &format!(" with {with}"), "Its host needs this address again.");
        }
        plan.say("Only a majority can register new addresses, so move one server at a time.");
    }
}

/// Registers new addresses, which needs a leader.
fn register(plan: &mut Plan<'_>, moved: &[&Member], via: Option<&Member>) {
    let cluster = plan.cluster;
    if !cluster.serves {
        plan.say(RESUME);
    }
    plan.run(via.as_slice(), "Check that the cluster has a leader. If it has none, stop here.", members(cluster, via));
    if !cluster.shows_setup {
        return referral::unknown_setup(plan);
    }

    for &member in moved {
        let (name, url) = (name(member), peer_url(cluster, member));
        let update = etcdctl(cluster, via).and(" member update {} --peer-urls={}", &[&id(member), &url]);
        let text =
            format!("Register {name} at an address that the others reach. Stop here if a second server has its ID.");
        plan.run(&[member], text, [update]);

        let with = flags(cluster, &[("initial-advertise-peer-urls", url)]);
        plan.restart(&[member], &format!(" with {with}"), "Its --listen-peer-urls must cover this address.");
    }
}
