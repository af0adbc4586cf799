//! The questions that remedies ask about a cluster.

use std::collections::BTreeSet;
use std::net::SocketAddr;

use super::shell::Word;
use crate::explain::model::fault::{Fault, Health, Manner, Member, Situation};
use crate::explain::model::incident::Settings;
use crate::explain::model::names::THIS_SERVER;
use crate::explain::model::release::Release;
use crate::explain::model::system::System;
use crate::explain::model::words::list;

/// The program around etcd.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Host {
    Plain,
    Kubeadm,
    /// k3s or RKE2, which manage the members themselves.
    K3s {
        /// The folder that contains `db` and `tls`.
        folder: Word,
    },
}

/// A cluster with its fault.
pub(crate) struct Cluster<'a> {
    pub(super) fault: &'a Fault,
    pub(crate) system: System,
    pub(super) settings: Settings,
    pub(super) members: &'a [Member],
    pub(super) host: Host,
    /// Whether the cluster with the real data takes writes.
    pub(super) serves: bool,
    pub(super) is_corrupt: bool,
    pub(super) has_twin: bool,
    pub(super) refused: &'a BTreeSet<String>,
    pub(super) manner: Option<Manner>,
    pub(super) shows_setup: bool,
    pub(super) has_left: bool,
    left_behind: Option<&'a [Member]>,
    release: Release,
}

impl<'a> Cluster<'a> {
    pub(crate) fn new(fault: &'a Fault, situation: &'a Situation) -> Self {
        let members = &situation.members;
        // Servers that have split off take writes, too.
        let is_split = *fault == Fault::EmptyMajority
            && members.iter().any(|member| member.affected && member.health == Health::BadData);

        Self {
            fault,
            system: situation.system,
            settings: situation.settings,
            members,
            host: if situation.system == System::Etcd { host(members) } else { Host::Plain },
            serves: situation.serves && !is_split,
            is_corrupt: situation.is_corrupt,
            has_twin: situation.has_twin,
            refused: &situation.refused,
            manner: situation.manner,
            shows_setup: situation.shows_setup,
            has_left: situation.has_left,
            left_behind: situation.left_behind.as_deref(),
            release: Release::new(situation.system, situation.version.as_deref()),
        }
    }

    /// Whether the release is at least this one. `None` if the logs don't show it.
    pub(super) fn is_at_least(&self, release: [u32; 3]) -> Option<bool> {
        self.release.is_at_least(release)
    }

    pub(crate) fn those(&self, wanted: impl Fn(&Member) -> bool) -> Vec<&'a Member> {
        self.members.iter().filter(|member| wanted(member)).collect()
    }

    pub(super) fn affected(&self) -> Vec<&'a Member> {
        self.those(|member| member.affected)
    }

    pub(super) fn was_recovered(&self) -> bool {
        self.left_behind.is_some()
    }

    /// Returns the old members that the recovered list lacks.
    pub(super) fn left_behind(&self) -> Vec<&'a Member> {
        self.left_behind.unwrap_or_default().iter().collect()
    }

    /// Returns the words for the whole cluster. After a recovery, "all" could be taken to include the old servers.
    pub(super) fn everyone(&self) -> String {
        match (self.was_recovered(), self.members) {
            (false, _) => "all servers".to_owned(),
            (true, []) => "the servers of the new cluster".to_owned(),
            (true, _) => names(&self.those(|_| true)),
        }
    }

    /// Returns the voters that are down, or have bad data.
    pub(super) fn lost(&self) -> Vec<&'a Member> {
        self.those(|member| member.is_voter && matches!(member.health, Health::Down | Health::BadData))
    }

    /// Returns the affected servers that aren't back.
    pub(super) fn waiting(&self) -> Vec<&'a Member> {
        self.those(|member| member.affected && !(self.serves && member.health == Health::Runs))
    }

    /// Returns the servers with usable data, except these. Running ones come first, and unknown ones last.
    pub(super) fn intact(&self, except: &[&Member]) -> Vec<&'a Member> {
        let mut intact = self.those(|member| member.health != Health::BadData && !has(except, member));
        intact.sort_by_key(|member| (member.health == Health::Unknown, member.health == Health::Down));
        intact
    }

    /// Returns the number of voters, or else the number of named servers. It is never below the number of servers that
    /// the logs show something about, because the line with the voters can be old.
    pub(super) fn size(&self) -> usize {
        let shown = self.those(|member| member.affected || member.health != Health::Unknown).len();
        self.settings.voters.map_or(self.members.len(), |voters| voters.max(shown))
    }

    /// Returns how many voters can have usable data, except these.
    pub(super) fn left(&self, except: &[&Member]) -> usize {
        self.size().saturating_sub(self.members.len() - self.intact(except).len())
    }

    /// Whether a majority can run without these servers.
    pub(super) fn has_majority(&self, except: &[&Member]) -> bool {
        self.left(except) > self.size() / 2
    }

    /// Returns the folder that holds a server's data.
    pub(crate) fn data(&self, member: &Member) -> Word {
        match &self.host {
            Host::K3s { folder } => folder.plus("/db"),
            _ => folder(member, "data-dir").unwrap_or_else(|| Word::own("DATA_DIR")),
        }
    }
}

fn host(members: &[Member]) -> Host {
    let k3s = members.iter().find_map(|member| {
        let folder = Word::new(setting(member, "data-dir")?.split_once("/server/db/etcd")?.0)?.plus("/server");
        Some(Host::K3s { folder })
    });

    // A line of k3s itself shows the program, but not its folder.
    let is_k3s = members.iter().any(|member| member.settings.contains_key("k3s"));
    let k3s = k3s.or(is_k3s.then(|| Host::K3s { folder: Word::own("DATA_DIR/server") }));

    let mut values = members.iter().flat_map(|member| member.settings.values());
    let is_kubeadm = values.any(|value| value.contains("/etc/kubernetes/pki/etcd/"));
    k3s.unwrap_or(if is_kubeadm { Host::Kubeadm } else { Host::Plain })
}

pub(crate) fn setting<'a>(member: &'a Member, name: &str) -> Option<&'a str> {
    member.settings.get(name).map(String::as_str).filter(|value| !value.is_empty())
}

/// Returns a folder from the settings, if its name can be extended to name a copy beside it.
pub(super) fn folder(member: &Member, name: &str) -> Option<Word> {
    Word::new(setting(member, name)?.trim_end_matches('/')).filter(|folder| !folder.raw().ends_with('.'))
}

/// Returns the folder of etcd's write-ahead log, if it isn't the usual one inside the data folder.
pub(super) fn wal(member: &Member) -> Option<Word> {
    setting(member, "wal-dir")?;
    let wal = folder(member, "wal-dir").unwrap_or_else(|| Word::own("WAL_DIR"));
    (folder(member, "data-dir").map(|data| data.plus("/member/wal")).as_ref() != Some(&wal)).then_some(wal)
}

/// Returns the host at which a member is registered, if it is a name.
pub(super) fn host_name(member: &Member) -> Option<Word> {
    let address = member.address.as_ref().filter(|address| address.parse::<SocketAddr>().is_err())?;
    Word::new(address.rsplit_once(':')?.0)
}

pub(super) fn has(members: &[&Member], member: &Member) -> bool {
    members.iter().any(|one| std::ptr::eq(*one, member))
}

pub(crate) fn name(member: &Member) -> String {
    if member.name == THIS_SERVER { member.name.clone() } else { Word::label(&member.name).to_string() }
}

/// Returns `a, b and c`.
pub(crate) fn names(members: &[&Member]) -> String {
    let names: Vec<String> = members.iter().map(|member| name(member)).collect();
    if names.is_empty() {
        return "the affected servers".to_owned();
    }
    list(names)
}
