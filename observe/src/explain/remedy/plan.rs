//! The builder of a remedy.
//!
//! Only [`Plan::risk`] adds a step that removes or forces something. It copies the servers' data first, so no remedy
//! can forget the copy.

use std::collections::BTreeSet;

use super::check::Check;
use super::cluster::{Cluster, Host, folder, names, wal};
use super::shell::{Command, Word, sh};
use crate::explain::model::fault::{Health, Member};
use crate::explain::model::step::Step;
use crate::explain::model::system::System;

/// The log that shows a recovery can be missing, or older than the recovery.
const UNLESS_RECOVERED: &str = "Stop here if the cluster has since been recovered by force or from a snapshot: the old \
                                data would form a second cluster.";

const UNLESS_RECOVERED_AGAIN: &str = "Stop here if the cluster has since been recovered again.";

pub(crate) struct Plan<'a> {
    pub(crate) cluster: &'a Cluster<'a>,
    steps: Vec<Step>,
    /// The servers that these steps have stopped, and not started again.
    stopped: BTreeSet<String>,
    copied: BTreeSet<String>,
}

impl<'a> Plan<'a> {
    pub(crate) fn new(cluster: &'a Cluster<'a>) -> Self {
        Self { cluster, steps: Vec::new(), stopped: BTreeSet::new(), copied: BTreeSet::new() }
    }

    pub(crate) fn finish(self) -> Vec<Step> {
        self.steps
    }

    pub(super) fn add(&mut self, step: Step) {
        self.steps.push(step);
    }

    pub(crate) fn check(&mut self, check: Check) {
        self.run(&[], check.text, check.commands);
    }

    /// Adds a harmless step for no particular server.
    pub(crate) fn say(&mut self, text: impl Into<String>) {
        self.run(&[], text, []);
    }

    /// Adds a harmless step.
    pub(crate) fn run(&mut self, on: &[&Member], text: impl Into<String>, commands: impl IntoIterator<Item = Command>) {
        let server = if let [member] = on { Some(member.name.clone()) } else { None };
        let commands = commands.into_iter().map(Command::into_line).collect();
        self.steps.push(Step { server, commands, ..Step::new(text.into().trim_end()) });
    }

    /// Adds a harmless step that begins with `On a and b, `.
    pub(crate) fn on(&mut self, members: &[&Member], action: &str, commands: &[&'static str]) {
        self.run(members, format!("On {}, {action}", names(members)), commands.iter().map(|line| sh(line, &[])));
    }

    /// Like `on`, with commands that depend on the server. Servers with the same commands share a step.
    pub(super) fn on_each(&mut self, members: &[&Member], action: &str, commands: impl Fn(&Member) -> Vec<Command>) {
        for alike in members.chunk_by(|one, next| commands(one) == commands(next)) {
            self.run(alike, format!("On {}, {action}", names(alike)), commands(alike[0]));
        }
    }

    /// Adds a step that removes or forces something, after the copy of the servers' data.
    pub(crate) fn risk(
        &mut self,
        on: &[&Member],
        text: impl Into<String>,
        commands: impl IntoIterator<Item = Command>,
        loses: impl Into<String>,
    ) {
        self.copy(on);

        self.run(on, text, commands);
        if let Some(step) = self.steps.last_mut() {
            step.loses = Some(loses.into());
        }
    }

    /// Stops servers, even if the logs say that they don't run: systemd and kubelet start them again and again.
    pub(crate) fn stop(&mut self, members: &[&Member], why: &str) {
        let is_first = self.stopped.is_empty() && self.copied.is_empty();
        let how = match self.cluster.host {
            Host::Kubeadm if is_first => "To stop etcd, move etcd.yaml out of /etc/kubernetes/manifests. ",
            _ => "",
        };

        let mut members = members.to_vec();
        members.retain(|member| self.stopped.insert(member.name.clone()));
        if !members.is_empty() {
            self.run(&members, format!("Stop {}. {how}{why}", names(&members)), []);
        }
    }

    /// Stops servers and copies their data, unless earlier steps did.
    pub(crate) fn copy(&mut self, members: &[&Member]) {
        let cluster = self.cluster;
        let mut members = members.to_vec();
        members.retain(|member| !self.copied.contains(&member.name));
        self.stop(&members, "");

        let hint = match members.first().and_then(|member| folder(member, "data-dir")) {
            None if cluster.system == System::Etcd => "Treat its --wal-dir alike, if it has one.",
            Some(data) if !data.raw().starts_with('/') => "Paths start in the server's working folder.",
            _ => "",
        };
        let taken = if cluster.was_recovered() { "If the recovery has left a copy, choose another name. " } else { "" };
        let commands = |member: &Member| [cluster.data(member)].into_iter().chain(wal(member)).map(copy).collect();
        self.on_each(&members, &format!("copy the data folder. {taken}{hint}"), commands);
        self.copied.extend(members.iter().map(|member| member.name.clone()));
    }

    /// Starts servers. `with` continues the sentence: ` with --flag=value`.
    pub(crate) fn start(&mut self, members: &[&Member], with: &str, note: &str) {
        self.stopped.retain(|name| members.iter().all(|member| member.name != *name));
        self.run(members, format!("Start {}{with}. {note}", names(members)), []);
    }

    /// Starts servers with the data that they have. Vault starts sealed, and a sealed one needs no start.
    pub(super) fn resume(&mut self, members: &[&Member], note: &str) {
        let condition = self.condition(members);
        let mut off = members.to_vec();
        off.retain(|member| !member.is_sealed || self.stopped.contains(&member.name));
        if off.is_empty() && !members.is_empty() {
            return self.unseal(members, condition);
        }

        let folder = self.recovered_folder(&off);
        let mut notes = vec![&folder, note, self.then_unseal(), condition];
        notes.retain(|note| !note.is_empty());
        self.start(&off, "", &notes.join(" "));
        self.unseal(members, "");
    }

    /// Like `resume`, for servers that may run again by now.
    pub(super) fn resume_unchanged(&mut self, members: &[&Member]) {
        let same = if self.cluster.was_recovered() { "" } else { "Use the same data folder and address as before." };
        self.resume(members, format!("{same} Skip a server that already runs.").trim_start());
    }

    /// Returns the sentence that tells the new data folder from the old one, after a recovery.
    fn recovered_folder(&self, members: &[&Member]) -> String {
        let rule = "the data folder with which it last ran after the recovery";
        match members {
            _ if !self.cluster.was_recovered() => String::new(),
            [one] => folder(one, "data-dir").map_or(format!("Use {rule}."), |path| format!("Use {rule}: {path}.")),
            _ => format!("Give each server {rule}."),
        }
    }

    /// Returns the sentence that announces the unsealing, because a short answer can end after the start.
    fn then_unseal(&self) -> &'static str {
        if self.cluster.system == System::Vault { "Then run vault operator unseal on each sealed server." } else { "" }
    }

    /// Restarts servers that have data.
    pub(super) fn restart(&mut self, members: &[&Member], with: &str, note: &str) {
        let notes = format!("{note} {}", self.then_unseal());
        self.run(members, format!("Restart {}{with}. {}", names(members), notes.trim_start()), []);
        self.unseal(members, "");
    }

    /// Returns the condition under which servers may vote again with their data, if they can make a majority.
    pub(super) fn condition(&self, members: &[&Member]) -> &'static str {
        let cluster = self.cluster;
        let is_alone = cluster.settings.voters == Some(1);
        let makes_majority = !cluster.serves || 2 * members.len() > cluster.size();

        let unless = if cluster.was_recovered() { UNLESS_RECOVERED_AGAIN } else { UNLESS_RECOVERED };
        if makes_majority && !is_alone { unless } else { "" }
    }

    /// Starts those of the servers that are down.
    pub(super) fn wake(&mut self, members: &[&Member]) {
        let down: Vec<&Member> = members.iter().copied().filter(|member| member.health == Health::Down).collect();
        if !down.is_empty() {
            self.resume(&down, "");
        }
    }

    pub(crate) fn unseal(&mut self, members: &[&Member], note: &str) {
        if self.cluster.system == System::Vault {
            let action = format!("unseal Vault, unless it unseals itself. Repeat the command for each key. {note}");
            self.on(members, &action, &["vault operator unseal"]);
        }
    }

    /// Restarts all servers with other settings.
    pub(super) fn restart_all(&mut self, with: &str, note: &str) {
        let unseal = if self.cluster.system == System::Vault { ", and unseal each" } else { "" };
        let order = if self.cluster.settings.voters == Some(1) { "" } else { ", one at a time" };

        self.say(format!("Restart {} with {with}{order}{unseal}. {note}", self.cluster.everyone()));
    }
}

/// `mkdir` fails before an earlier copy is overwritten. The dot follows a symbolic link.
fn copy(from: Word) -> Command {
    let to = from.plus(".copy");
    sh("mkdir {} && cp -a {} {}", &[&to, &from.plus("/."), &to])
}
