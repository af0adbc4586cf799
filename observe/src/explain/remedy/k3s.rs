//! The procedures of k3s and RKE2, which add and remove etcd's members themselves.

use super::cluster::{Cluster, name, setting};
use super::etcd::Etcd;
use super::plan::{Plan, Procedure};
use super::recovery::Program;
use super::shell::{Command, Word, sh};
use crate::explain::model::fault::Member;

pub(super) struct K3s {
    pub(super) program: Word,
    /// The folder that contains `db` and `token`.
    pub(super) folder: Word,
}

impl Program for K3s {
    /// `kubectl` needs a leader, and shows no index.
    fn state(&self, cluster: &Cluster<'_>, member: &Member) -> Command {
        Etcd.state(cluster, member)
    }

    fn members(&self, _: &Cluster<'_>, _: Option<&Member>) -> Vec<Command> {
        let nodes = "kubectl get nodes --selector=node-role.kubernetes.io/etcd";
        vec![sh("kubectl get --raw=/readyz/etcd", &[]), sh(nodes, &[])]
    }

    fn remove(&self, plan: &mut Plan<'_>, member: &Member, _: Option<&Member>) {
        // A member's name is the node's name, a dash, and eight random digits.
        let parts = setting(member, "name").and_then(|name| name.rsplit_once('-'));
        let node = Word::or(parts.filter(|(_, random)| random.len() == 8).map(|(node, _)| node), "NODE_NAME");

        let text = format!("Delete the node of {}, which also removes it from etcd.", name(member));
        let delete = sh("kubectl delete node {}", &[&node]);
        plan.risk(Procedure::Replace, &[member], text, [delete], "the node's labels, taints and pods");
    }

    fn aside(&self, cluster: &Cluster<'_>, member: &Member) -> Vec<Command> {
        let data = cluster.data(member);
        vec![sh("mv {} {}", &[&data, &data.plus(".old")])]
    }

    fn join(&self, plan: &mut Plan<'_>, member: &Member, present: &[Option<&Member>]) {
        let address = present.iter().flatten().find_map(|other| other.address.as_deref()?.rsplit_once(':'));
        let host = Word::or(address.map(|(host, _)| host), "OTHER_HOST");
        let port = if self.program.raw() == "rke2" { 9345 } else { 6443 };

        // The first server often has no token in its settings, because it made one.
        let note = format!(
            "TOKEN is in the file {} of a server that runs. Take \"cluster-init\" out of the settings.",
            self.folder.plus("/token")
        );
        plan.start(&[member], &format!(" with --server=https://{host}:{port} --token=TOKEN"), &note);
    }
}
