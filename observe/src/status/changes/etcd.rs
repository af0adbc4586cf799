//! The procedures of etcd, from its guides "Runtime reconfiguration", "Disaster recovery" and "Data Corruption".

use super::{Survivor, move_aside, renew};
use crate::explain::model::fault::Member;
use crate::explain::remedy::check;
use crate::explain::remedy::cluster::{Cluster, name, setting};
use crate::explain::remedy::etcd::values::{known_url, peer_url};
use crate::explain::remedy::etcd::{etcdctl, flags, members};
use crate::explain::remedy::plan::Plan;
use crate::explain::remedy::shell::{Word, sh};

/// Starts a new cluster from the data of `kept`, and lets the others join one after the other.
pub(super) fn rebuild(plan: &mut Plan<'_>, kept: &Member, others: &[&Member]) {
    force(plan, kept);

    let mut present = vec![kept];
    for &member in others {
        rejoin(plan, member, &present);
        present.push(member);
    }
}

/// Starts a stopped member as a cluster of one, from the copy of its database.
///
/// `--force-new-cluster` can drop an entry from the log that the database has applied. New members then lack the entry,
/// and differ silently. A restored database reaches them as a whole.
fn force(plan: &mut Plan<'_>, member: &Member) {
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
    plan.risk(&[member], text, [restore, owner], loses);

    let with = format!(" with {}", flags(cluster, &[("data-dir", folder)]));
    plan.start(&[member], &with, "Keep this setting. A container needs the new folder as a volume.");
    plan.run(&[member], format!("Wait until {name} is healthy."), members(cluster, Some(member)));
}

/// Lets a stopped member join without its data. `present` has the members of the cluster, or is empty if unknown.
pub(super) fn rejoin(plan: &mut Plan<'_>, member: &Member, present: &[&Member]) {
    let cluster = plan.cluster;
    move_aside(plan, member, &[cluster.data(member).plus("/member")]);

    let add = etcdctl(cluster, present.first().copied())
        .and(" member add {} --peer-urls={}", &[&own_name(member), &peer_url(cluster, member)]);
    let text = format!("Add {} as a new member. If etcd refuses, wait 5 s and try again.", name(member));
    plan.run(&[member], text, [add]);

    let entries: Option<Vec<String>> = present.iter().chain([&member]).map(|one| entry(cluster, one)).collect();
    let list = entries.filter(|_| !present.is_empty()).and_then(|entries| Word::new(&entries.join(",")));
    let printed = if list.is_none() { "The last command has printed INITIAL_CLUSTER. " } else { "" };
    let list = list.unwrap_or_else(|| Word::own("INITIAL_CLUSTER"));
    let with = flags(cluster, &[("initial-cluster-state", Word::own("existing")), ("initial-cluster", list)]);
    plan.start(
        &[member],
        &format!(" with {with}"),
        &format!("{printed}Take --force-new-cluster out of its settings first."),
    );
}

/// Replaces the member whose data differs. The check prints the hashes, which tell it from the others.
pub(super) fn corruption(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let ask = |rest| etcdctl(cluster, None).and(rest, &[]);
    let odd = Member { name: "ODD_SERVER".to_owned(), ..super::member(&Survivor::default()) };

    plan.check(check::hashes(cluster));
    plan.say(
        "Choose the server whose hash differs from that of the majority: it can be the leader, and an alarm can name \
         another one. These steps call it ODD_SERVER, and CLIENT_URL is another server's.",
    );
    plan.copy(&[&odd]);
    renew(plan, &[&odd]);

    plan.run(&[], "When all hashes agree, clear any alarm.", [" endpoint hashkv --cluster", " alarm disarm"].map(ask));
}

fn own_name(member: &Member) -> Word {
    Word::or(setting(member, "name"), "NAME")
}

/// Returns a member's part of `--initial-cluster`, which repeats the name for each URL.
fn entry(cluster: &Cluster<'_>, member: &Member) -> Option<String> {
    let (name, urls) = (setting(member, "name")?, known_url(cluster, member)?);
    Some(urls.raw().split(',').map(|url| format!("{name}={url}")).collect::<Vec<_>>().join(","))
}
