//! Causes in the data of a server: lost, unreadable, or on a full disk.

use super::{Case, lines, list};
use crate::explain::answer::{Cause, Code};
use crate::explain::fact::Fact;
use crate::explain::record::Record;
use crate::explain::systems::System;

/// A server confirmed entries, and has lost them.
pub(super) fn forgot(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| *fact == Fact::Forgot);
    let &(server, _) = found.first()?;
    let name = case.label(server);
    let text = format!(
        "{name} has forgotten entries that it had confirmed: its data folder was emptied, damaged, or replaced by an old copy. It stops, because it could break Raft's promise."
    );
    let again = match case.system {
        System::Etcd => {
            "remove the member (etcdctl member remove), add it again (etcdctl member add), and start it with an empty folder and --initial-cluster-state existing"
        }
        _ => "remove this server from the cluster, and let it join again with an empty data folder",
    };
    let remedy = format!("Don't restart {name} with this folder. Instead, {again}.");
    Some(Cause::new(Code::DataLost, text, remedy).proved(lines(found.into_iter().map(|(_, record)| record))))
}

/// Servers that had data start without any.
pub(super) fn emptied(case: &Case<'_>) -> Option<Cause> {
    let had_data = |server: usize, before: &Record| {
        let knows = |record: &&Record| {
            matches!(record.fact, Fact::Follows { .. } | Fact::Leads | Fact::NoQuorum | Fact::Stops | Fact::Role { .. })
        };
        case.server(server).records.iter().take_while(|record| record.at < before.at).any(|record| knows(&record))
    };
    let mut found = case.find(|fact| *fact == Fact::Empty);
    found.retain(|&(server, record)| had_data(server, record));
    let mut names: Vec<&str> = found.iter().map(|&(server, _)| case.label(server)).collect();
    names.dedup();
    if names.is_empty() {
        return None;
    }
    let text = format!("{} started with an empty data folder, and had data before.", list(&names));
    let remedy = "Stop these servers, and start them again with their old folders or volumes. If those are gone, restore a backup.";
    Some(Cause::new(Code::DataLost, text, remedy).proved(lines(found.into_iter().map(|(_, record)| record))))
}

/// A release can't read the data of another one.
pub(super) fn other_version(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| *fact == Fact::OtherVersion);
    let &(server, _) = found.first()?;
    let text = format!(
        "{} can't read data of a newer release. The servers run different versions, and the older one stops at each start.",
        case.label(server)
    );
    let remedy =
        format!("Install the same release of {} on all servers, the newest that any of them has run.", case.system);
    Some(Cause::new(Code::MixedVersions, text, remedy).proved(lines(found.into_iter().map(|(_, record)| record))))
}

pub(super) fn disk_full(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| *fact == Fact::DiskFull);
    let mut names: Vec<&str> = found.iter().map(|&(server, _)| case.label(server)).collect();
    names.dedup();
    let quota = found.first()?.1.text.contains("space exceeded") || found.first()?.1.text.contains("NOSPACE");
    let (text, remedy) = if quota {
        (
            format!("The database of {} has reached its quota, so the cluster refuses writes.", list(&names)),
            "Compact and defragment the database, then clear the alarm (etcdctl alarm disarm). Raise --quota-backend-bytes if the data is needed.",
        )
    } else {
        (
            format!("The disk of {} is full, so Raft can't write its log.", list(&names)),
            "Free some space, and start the server again. Give Raft's data its own volume, and watch its free space.",
        )
    };
    Some(Cause::new(Code::DiskFull, text, remedy).proved(lines(found.into_iter().map(|(_, record)| record))))
}
