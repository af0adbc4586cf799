//! The parts of etcd's commands: clients, flags, ids and URLs.

use crate::explain::model::fault::{Fault, Member};
use crate::explain::remedy::cluster::{Cluster, Host, host_name, setting};
use crate::explain::remedy::shell::{Command, Word, sh};

/// Returns flags of etcd for a sentence.
pub(crate) fn flags(cluster: &Cluster<'_>, flags: &[(&'static str, Word)]) -> String {
    let start = if matches!(cluster.host, Host::K3s { .. }) { "--etcd-arg=" } else { "--" };
    flags.iter().map(|(flag, value)| format!("{start}{flag}={value}")).collect::<Vec<_>>().join(" ")
}

fn client(cluster: &Cluster<'_>) -> Command {
    sh(if cluster.is_at_least([3, 4, 0]) == Some(true) { "etcdctl" } else { "ETCDCTL_API=3 etcdctl" }, &[])
}

/// Returns the start of a command that asks a server.
pub(crate) fn etcdctl(cluster: &Cluster<'_>, via: Option<&Member>) -> Command {
    let url = via.and_then(|via| setting(via, "advertise-client-urls"));
    let command = client(cluster).and(" --endpoints={}", &[&Word::or(url, "CLIENT_URL")]);
    if !url.map_or_else(|| uses_tls(cluster), |url| url.contains("https://")) {
        return command;
    }
    let [ca, cert, key] = match &cluster.host {
        Host::Plain => ["CA_FILE", "CERT_FILE", "KEY_FILE"].map(Word::own),
        Host::Kubeadm => ["ca.crt", "healthcheck-client.crt", "healthcheck-client.key"]
            .map(|file| Word::own("/etc/kubernetes/pki/etcd/").plus(file)),
        Host::K3s { folder } => {
            ["server-ca.crt", "client.crt", "client.key"].map(|file| folder.plus("/tls/etcd/").plus(file))
        }
    };
    command.and(" --cacert={} --cert={} --key={}", &[&ca, &cert, &key])
}

fn uses_tls(cluster: &Cluster<'_>) -> bool {
    let mut values = cluster.members.iter().flat_map(|member| member.settings.values());
    cluster.host != Host::Plain || values.any(|value| value.contains("https://"))
}

pub(super) fn id(member: &Member) -> Word {
    Word::or(member.id.as_deref().filter(|id| id.chars().all(|c| c.is_ascii_hexdigit())), "MEMBER_ID")
}

/// Returns the URL at which a member is registered. The settings of any server tell its scheme.
pub(super) fn registered(cluster: &Cluster<'_>, member: &Member) -> Option<Word> {
    let url = cluster.members.iter().find_map(|member| setting(member, "initial-advertise-peer-urls"))?;
    Word::new(&format!("{}://{}", url.split_once("://")?.0, member.address.as_ref()?))
}

/// Returns a listening URL that covers `url`. etcd refuses to listen at a name.
pub(super) fn listener(member: &Member, url: &Word) -> Word {
    let Some((scheme, address)) = url.raw().split_once("://") else { return Word::own("OLD_LISTEN_URL") };
    if host_name(member).is_none() {
        return url.clone();
    }
    let now = setting(member, "listen-peer-urls").unwrap_or_default();
    let host = ["//0.0.0.0", "//[::]"].into_iter().find(|any| now.contains(any)).unwrap_or("//OLD_IP");
    Word::or(address.rsplit_once(':').map(|(_, port)| format!("{scheme}:{host}:{port}")).as_deref(), "OLD_LISTEN_URL")
}

/// Returns the URL at which the others can reach a member.
pub(crate) fn known_url(cluster: &Cluster<'_>, member: &Member) -> Option<Word> {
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

pub(crate) fn peer_url(cluster: &Cluster<'_>, member: &Member) -> Word {
    known_url(cluster, member).unwrap_or_else(|| Word::own("PEER_URL"))
}
