//! The procedures of etcd, from its guides "Runtime reconfiguration", "Disaster recovery" and "Maintenance".

use super::cluster::{Cluster, Host, name, names, setting, wal};
use super::plan::Plan;
use super::recovery::{self, Program, SINCE_SNAPSHOT};
use super::shell::{Command, Word, sh};
use crate::explain::fault::{Fault, Member};

/// The largest quota that etcd recommends.
const LARGEST_QUOTA: u64 = 8 << 30;

pub(super) struct Etcd;

impl Program for Etcd {
    fn list(&self, cluster: &Cluster<'_>, via: Option<&Member>) -> Option<Command> {
        Some(etcdctl(cluster, via).and(" member list", &[]))
    }

    fn health(&self, cluster: &Cluster<'_>, via: Option<&Member>) -> Option<Command> {
        Some(etcdctl(cluster, via).and(" endpoint health", &[]))
    }

    fn remove(&self, plan: &mut Plan<'_>, member: &Member, via: Option<&Member>) {
        let command = etcdctl(plan.cluster, via).and(" member remove {}", &[&id(plan.cluster, member)]);
        let text = format!("Remove {} from the cluster, if the list has it.", name(member));
        plan.risk(&[member], text, [command], format!("the vote of {}, until it joins again", name(member)));
    }

    fn join(&self, plan: &mut Plan<'_>, member: &Member, present: &[Option<&Member>], loses: &str) {
        let cluster = plan.cluster;
        // The data folder itself stays, because it is often a mount point.
        let data = cluster.data(member);
        let folders = [(data.plus("/member"), data)].into_iter().chain(wal(member).map(|wal| (wal.clone(), wal)));
        let moves = folders.map(|(from, beside)| sh("test ! -e {} || mv {} {}", &[&from, &from, &beside.plus(".old")]));
        plan.risk(&[member], format!("On {}, move the old data aside.", name(member)), moves, loses);

        let add = etcdctl(cluster, present.first().copied().flatten())
            .and(" member add {} --peer-urls={}", &[&own_name(member), &peer_url(cluster, member)]);
        let text = format!("Add {} as a new member. If etcd refuses, wait 5 s and try again.", name(member));
        plan.run(&[member], text, [add]);

        let all = present.iter().copied().chain([Some(member)]);
        let entries: Option<Vec<String>> = all.map(|member| entry(cluster, member?)).collect();
        let list = entries.and_then(|entries| Word::new(&entries.join(",")));
        let mut note = String::new();
        if list.is_none() {
            note += "The last command has printed INITIAL_CLUSTER. ";
        }
        if member.affected && *cluster.fault == Fault::Forced {
            note += "Take --force-new-cluster out of its settings first.";
        }
        let list = list.unwrap_or_else(|| Word::own("INITIAL_CLUSTER"));
        let with = flags(cluster, &[("initial-cluster-state", Word::own("existing")), ("initial-cluster", list)]);
        plan.start(&[member], &format!(" with {with}"), &note);
    }

    fn force(&self, plan: &mut Plan<'_>, member: &Member, loses: &str) {
        let (cluster, name) = (plan.cluster, name(member));
        plan.risk(&[member], format!("Start {name} with --force-new-cluster=true."), [], loses);
        plan.run(&[member], format!("Wait until {name} is healthy."), self.health(cluster, Some(member)));
        let text =
            format!("Restart {name} without --force-new-cluster. The flag removes all other members at each start.");
        plan.run(&[member], text, []);
        if member.affected && *cluster.fault == Fault::LocalAddress {
            register(plan, member, Some(member));
        }
    }

    fn restore(&self, plan: &mut Plan<'_>, member: &Member) {
        let (cluster, name) = (plan.cluster, name(member));
        let data = cluster.data(member);
        let mut command = match cluster.is_at_least([3, 5, 0]) {
            Some(false) => client(cluster),
            _ => sh("etcdutl", &[]),
        };
        let (mut text, loses);
        if *cluster.fault == Fault::Damaged {
            command = command.and(" snapshot restore {} --skip-hash-check", &[&data.plus(".copy/member/snap/db")]);
            text = format!(
                "On {name}, restore its database into a new folder. If the database is damaged, too, name your newest snapshot or backup in its place."
            );
            loses = "the last writes, which only the write-ahead log has, and all keys of the v2 API. With a snapshot, you lose all later writes";
        } else {
            command = command.and(" snapshot restore SNAPSHOT_FILE", &[]);
            text = format!("On {name}, restore your newest snapshot or backup into a new folder.");
            loses = SINCE_SNAPSHOT;
        }
        if cluster.is_at_least([3, 5, 0]).is_none() {
            text += " Before etcd 3.5, etcdctl does this.";
        }
        // The caches of Kubernetes must not see the revision go back.
        if cluster.host == Host::Kubeadm && cluster.is_at_least([3, 5, 10]) == Some(true) {
            command = command.and(" --bump-revision=1000000000 --mark-compacted", &[]);
        }
        let (me, url) = (own_name(member), peer_url(cluster, member));
        command =
            command.and(" --name={} --initial-cluster={}={} --initial-advertise-peer-urls={}", &[&me, &me, &url, &url]);
        let mut folders = vec![("data-dir", data.plus(".restored"))];
        folders.extend(wal(member).map(|wal| ("wal-dir", wal.plus(".restored"))));
        let mut owner = sh("chown -R --reference={}", &[&data]);
        for (flag, folder) in &folders {
            command = command.and(" --{}={}", &[&Word::own(flag), folder]);
            owner = owner.and(" {}", &[folder]);
        }
        plan.risk(&[member], text, [command, owner], loses);
        let note = "Keep this setting. A container needs the new folder as a volume.";
        plan.start(&[member], &format!(" with {}", flags(cluster, &folders)), note);
    }
}

/// Adds the steps against a full quota. A higher quota loses nothing, so compaction is the last resort.
pub(super) fn quota(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let intact = cluster.intact(&[]);
    let ctl = |rest| etcdctl(cluster, intact.first().copied()).and(rest, &[]);
    let sizes = || ctl(" endpoint status --write-out=table");
    if cluster.serves {
        let text = "The cluster takes writes again. Watch the size of the database, and keep it well below the quota.";
        return plan.run(&[], text, [sizes()]);
    }
    if !cluster.has_majority(&[]) {
        return plan.say("Repair the servers with bad data first: only a majority can clear the alarm.");
    }
    plan.wake(&intact);
    let quotas = cluster.members.iter().filter_map(|member| setting(member, "quota-backend-bytes")?.parse().ok());
    let quota: Option<u64> = quotas.filter(|quota| *quota > 0).max();
    let disarm = |plan: &mut Plan<'_>| plan.run(&[], "Clear the alarm.", [ctl(" alarm disarm")]);
    if let Some(&member) = intact.first().filter(|_| quota >= Some(LARGEST_QUOTA)) {
        plan.copy(&[member]);
        plan.start(&[member], "", "");
        plan.run(&[member], "Read the current revision.", [ctl(" endpoint status --write-out=json")]);
        let loses = "all older revisions of the keys. Their current values stay";
        plan.risk(
            &[member],
            "Compact the history.",
            [ctl(" --command-timeout=5m compaction --physical REVISION")],
            loses,
        );
        let defrag = |member: &&Member| etcdctl(cluster, Some(member)).and(" --command-timeout=5m defrag", &[]);
        plan.run(&[], "Defragment each server. It doesn't answer meanwhile.", intact.iter().map(defrag));
        disarm(plan);
        return plan.say("If the alarm returns, the current keys fill the quota. etcd recommends at most 8 GiB.");
    }
    plan.run(&[], "Read the size of the database.", [sizes()]);
    let higher = quota.map(|quota| quota.saturating_mul(2).min(LARGEST_QUOTA).max(quota).to_string());
    let with = flags(cluster, &[("quota-backend-bytes", Word::or(higher.as_deref(), "QUOTA_BYTES"))]);
    plan.restart_all(&with, "The quota must be well above that size, and fit on the disk.");
    disarm(plan);
    plan.say("Find out what fills the database. If old revisions do, take a snapshot, then compact and defragment it.");
}

/// Adds the steps for members that are registered at a wrong address.
pub(super) fn address(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let moved = cluster.affected();
    if matches!(cluster.host, Host::K3s { .. }) {
        return plan.say(format!("Give {} the registered address again, and fix it with --node-ip.", names(&moved)));
    }
    // The only member needs no peer address to lead.
    let away = if cluster.size() == 1 { &[][..] } else { &moved };
    if cluster.serves || cluster.has_majority(away) {
        let others = cluster.intact(away);
        recovery::require_majority(plan, &others);
        for member in moved {
            register(plan, member, others.first().copied());
        }
    } else if *cluster.fault == Fault::LocalAddress && cluster.left(&[]) > 0 {
        plan.say(format!(
            "Set --initial-advertise-peer-urls and --listen-peer-urls of {} to an address that the others reach.",
            names(&moved)
        ));
        recovery::rebuild(plan, &[]);
    } else {
        for member in moved {
            let url = registered(cluster, member).unwrap_or_else(|| Word::own("OLD_PEER_URL"));
            let with = flags(cluster, &[("listen-peer-urls", url.clone()), ("initial-advertise-peer-urls", url)]);
            plan.run(
                &[member],
                format!("Restart {} with {with}. Its host needs this address again.", name(member)),
                [],
            );
        }
        plan.say("Only a majority can register new addresses, so move one server at a time.");
    }
}

fn register(plan: &mut Plan<'_>, member: &Member, via: Option<&Member>) {
    let (cluster, name) = (plan.cluster, name(member));
    let url = peer_url(cluster, member);
    let update = etcdctl(cluster, via).and(" member update {} --peer-urls={}", &[&id(cluster, member), &url]);
    plan.run(&[member], format!("Register {name} at an address that the others reach."), [update]);
    let with = flags(cluster, &[("initial-advertise-peer-urls", url)]);
    plan.run(&[member], format!("Restart {name} with {with}. Its --listen-peer-urls must cover this address."), []);
}

/// Returns flags of etcd for a sentence.
pub(super) fn flags(cluster: &Cluster<'_>, flags: &[(&'static str, Word)]) -> String {
    let start = if matches!(cluster.host, Host::K3s { .. }) { "--etcd-arg=" } else { "--" };
    flags.iter().map(|(flag, value)| format!("{start}{flag}={value}")).collect::<Vec<_>>().join(" ")
}

fn client(cluster: &Cluster<'_>) -> Command {
    sh(if cluster.is_at_least([3, 4, 0]) == Some(true) { "etcdctl" } else { "ETCDCTL_API=3 etcdctl" }, &[])
}

/// Returns the start of a command that asks a server.
fn etcdctl(cluster: &Cluster<'_>, via: Option<&Member>) -> Command {
    let url = via.and_then(|via| setting(via, "advertise-client-urls"));
    let command = client(cluster).and(" --endpoints={}", &[&Word::or(url, "CLIENT_URL")]);
    if !url.map_or_else(|| uses_tls(cluster), |url| url.contains("https://")) {
        return command;
    }
    let [ca, cert, key] = match &cluster.host {
        Host::Plain => ["CA_FILE", "CERT_FILE", "KEY_FILE"].map(Word::own),
        Host::Kubeadm => ["ca.crt", "healthcheck-client.crt", "healthcheck-client.key"]
            .map(|file| Word::own("/etc/kubernetes/pki/etcd/").plus(file)),
        Host::K3s { folder, .. } => {
            ["server-ca.crt", "client.crt", "client.key"].map(|file| folder.plus("/tls/etcd/").plus(file))
        }
    };
    command.and(" --cacert={} --cert={} --key={}", &[&ca, &cert, &key])
}

fn uses_tls(cluster: &Cluster<'_>) -> bool {
    let mut values = cluster.members.iter().flat_map(|member| member.settings.values());
    cluster.host != Host::Plain || values.any(|value| value.contains("https://"))
}

/// A member of another cluster has another id there than in the list of this one.
fn id(cluster: &Cluster<'_>, member: &Member) -> Word {
    let is_listed = |id: &&str| *cluster.fault != Fault::OtherCluster && id.chars().all(|c| c.is_ascii_hexdigit());
    Word::or(member.id.as_deref().filter(is_listed), "MEMBER_ID")
}

fn own_name(member: &Member) -> Word {
    Word::or(setting(member, "name"), "NAME")
}

/// Returns the URL at which a member is registered. The settings of any server tell its scheme.
fn registered(cluster: &Cluster<'_>, member: &Member) -> Option<Word> {
    let url = cluster.members.iter().find_map(|member| setting(member, "initial-advertise-peer-urls"))?;
    Word::new(&format!("{}://{}", url.split_once("://")?.0, member.address.as_ref()?))
}

/// Returns the URL at which the others can reach a member.
fn known_url(cluster: &Cluster<'_>, member: &Member) -> Option<Word> {
    let url = |name| setting(member, name).and_then(Word::new);
    let (advertised, old) = (url("initial-advertise-peer-urls"), registered(cluster, member));
    let nowhere: &[&str] = match cluster.fault {
        Fault::Moved if member.affected => &["//0.0.0.0", "//[::]"],
        Fault::LocalAddress if member.affected => &["//0.0.0.0", "//[::", "//127.", "//localhost"],
        _ => return advertised.or(old),
    };
    let is_new = |url: &Word| Some(url) != old.as_ref() && !nowhere.iter().any(|host| url.raw().contains(host));
    advertised.into_iter().chain(url("listen-peer-urls")).find(is_new)
}

fn peer_url(cluster: &Cluster<'_>, member: &Member) -> Word {
    known_url(cluster, member).unwrap_or_else(|| Word::own("PEER_URL"))
}

/// Returns a member's part of `--initial-cluster`, which repeats the name for each URL.
fn entry(cluster: &Cluster<'_>, member: &Member) -> Option<String> {
    let (name, urls) = (setting(member, "name")?, known_url(cluster, member)?);
    Some(urls.raw().split(',').map(|url| format!("{name}={url}")).collect::<Vec<_>>().join(","))
}
