//! The procedures of etcd, from its guides "Runtime reconfiguration" and "Disaster recovery".

mod quota;
mod values;

pub(super) use self::quota::quota;
use self::values::{entry, id, listener, own_name, peer_url, registered};
pub(super) use self::values::{etcdctl, flags};
use super::cluster::{Cluster, Host, host_name, name, names, placeholder, wal};
use super::manual;
use super::plan::{Plan, Procedure};
use super::recovery::{self, Program};
use super::shell::{Command, Word, sh};
use crate::explain::model::fault::{Fault, Health, Member};

pub(super) struct Etcd;

impl Program for Etcd {
    fn state(&self, cluster: &Cluster<'_>, member: &Member) -> Command {
        etcdctl(cluster, Some(member)).and(" endpoint status --write-out=table", &[])
    }

    fn members(&self, cluster: &Cluster<'_>, via: Option<&Member>) -> Vec<Command> {
        [" endpoint health", " member list"].map(|rest| etcdctl(cluster, via).and(rest, &[])).into()
    }

    fn remove(&self, plan: &mut Plan<'_>, member: &Member, via: Option<&Member>) {
        let command = etcdctl(plan.cluster, via).and(" member remove {}", &[&id(plan.cluster, member)]);
        let text = format!("Remove {} from the cluster, if the list has it.", name(member));
        let loses = format!("the vote of {}, until it joins again", name(member));
        plan.risk(Procedure::Replace, &[member], text, [command], loses);
    }

    /// The data folder itself stays, because it is often a mount point.
    fn aside(&self, cluster: &Cluster<'_>, member: &Member) -> Vec<Command> {
        let data = cluster.data(member);
        let folders = [(data.plus("/member"), data)].into_iter().chain(wal(member).map(|wal| (wal.clone(), wal)));
        folders.map(|(from, beside)| sh("test ! -e {} || mv {} {}", &[&from, &from, &beside.plus(".old")])).collect()
    }

    fn join(&self, plan: &mut Plan<'_>, member: &Member, present: &[Option<&Member>]) {
        let cluster = plan.cluster;
        let add = etcdctl(cluster, present.first().copied().flatten())
            .and(" member add {} --peer-urls={}", &[&own_name(member), &peer_url(cluster, member)]);
        let text = format!("Add {} as a new member. If etcd refuses, wait 5 s and try again.", name(member));
        plan.run(&[member], text, [add]);

        let all = present.iter().copied().chain([Some(member)]);
        let entries: Option<Vec<String>> = all.map(|member| entry(cluster, member?)).collect();
        let list = entries.and_then(|entries| Word::new(&entries.join(",")));
        let printed = if list.is_none() { "The last command has printed INITIAL_CLUSTER. " } else { "" };
        let note = format!("{printed}{}", unforce(cluster, member));
        let list = list.unwrap_or_else(|| Word::own("INITIAL_CLUSTER"));
        let with = flags(cluster, &[("initial-cluster-state", Word::own("existing")), ("initial-cluster", list)]);
        plan.start(&[member], &format!(" with {with}"), &note);
    }
}

/// Starts a stopped member as a cluster of one, from the copy of its database.
///
/// `--force-new-cluster` can drop an entry from the log that the database has applied. New members then lack the entry,
/// and differ silently. A restored database reaches them as a whole.
pub(super) fn force(plan: &mut Plan<'_>, member: &Member) {
    let (cluster, name) = (plan.cluster, name(member));
    let data = cluster.data(member);
    let (me, url, folder) = (own_name(member), peer_url(cluster, member), data.plus(".restored"));

    let restore = sh("etcdutl snapshot restore {} --skip-hash-check", &[&data.plus(".copy/member/snap/db")]);
    let restore = match entry(cluster, member).and_then(|entry| Word::new(&entry)) {
        Some(list) => restore.and(" --initial-cluster={}", &[&list]),
        None => restore.and(" --initial-cluster={}={}", &[&me, &url]),
    };
    // Another token makes another cluster id, which keeps servers with old data out.
    let restore = restore
        .and(" --initial-cluster-token=restored --name={} --initial-advertise-peer-urls={}", &[&me, &url])
        .and(" --data-dir={}", &[&folder]);
    let owner = sh("chown -R --reference={} {}", &[&data, &folder]);

    let text = format!("On {name}, restore its database as a new cluster of one. Before etcd 3.5, etcdctl does this.");
    let loses = format!("the writes that {name} lacks, or doesn't know to be committed, and all keys of the v2 API");
    plan.risk(Procedure::Force, &[member], text, [restore, owner], loses);

    let with = format!(" with {}", flags(cluster, &[("data-dir", folder)]));
    plan.start(&[member], &with, "Keep this setting. A container needs the new folder as a volume.");
    recovery::show_members(plan, Some(member), format!("Wait until {name} is healthy."));
}

/// The flag removes all other members at each start.
fn unforce(cluster: &Cluster<'_>, member: &Member) -> &'static str {
    let is_forced = member.affected && *cluster.fault == Fault::Forced;
    if is_forced { "Take --force-new-cluster out of its settings first." } else { "" }
}

/// Adds the steps for members whose data differs, after etcd's guide "Data Corruption". Its check prints the hashes.
pub(super) fn corruption(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let Some(program) = recovery::program(cluster) else { return };
    let odd = placeholder("ODD_SERVER");
    plan.say(
        "Choose the server whose hash differs from that of the majority: it can be the leader, and an alarm can name \
         another one. These steps call it ODD_SERVER, and CLIENT_URL is another server's.",
    );

    plan.copy(&[&odd]);
    plan.run(&[], "Read the id of ODD_SERVER.", program.members(cluster, None).pop());
    program.remove(plan, &odd, None);
    recovery::rejoin(plan, &*program, &odd, &[None]);

    let commands = [" endpoint hashkv --cluster", " alarm disarm"].map(|rest| etcdctl(cluster, None).and(rest, &[]));
    plan.run(&[], "When all hashes agree, clear any alarm.", commands);
}

/// Adds the steps for members that are registered at a wrong address.
pub(super) fn address(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let moved = cluster.affected();
    if matches!(cluster.host, Host::K3s { .. }) {
        let action = "check whether the host still has its registered address. If it can get that address back, pin \
                      it with --node-ip.";
        plan.on(&moved, action, &["ip address"]);
        return plan.say(format!("Otherwise, copy the data folder, and follow {}.", manual::name(cluster)));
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
        recovery::require_majority(plan, &others);
        for member in moved {
            register(plan, member, others.first().copied());
        }
    } else if *cluster.fault == Fault::LocalAddress && cluster.left(&[]) > 0 {
        plan.say(format!(
            "Set --initial-advertise-peer-urls and --listen-peer-urls of {} to an address that the others reach.",
            names(&moved)
        ));
        manual::refer_to_advise(plan);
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

fn register(plan: &mut Plan<'_>, member: &Member, via: Option<&Member>) {
    let (cluster, name) = (plan.cluster, name(member));
    let url = peer_url(cluster, member);
    let update = etcdctl(cluster, via).and(" member update {} --peer-urls={}", &[&id(cluster, member), &url]);
    let text = format!("Register {name} at an address that the others reach. Stop here if a second server has its ID.");
    plan.require_setup();
    plan.run(&[member], text, [update]);

    let with = flags(cluster, &[("initial-advertise-peer-urls", url)]);
    plan.restart(&[member], &format!(" with {with}"), "Its --listen-peer-urls must cover this address.");
}
