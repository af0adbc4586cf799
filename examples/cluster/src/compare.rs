//! Compares the data of servers, even while clients write.

use std::thread;
use std::time::Duration;

use raftarium_core::NodeId;
use raftarium_ops::{Agreement, StateHash};

use crate::client::{Client, Closed};
use crate::clock::Clock;
use crate::request::{Answer, Request};
use crate::store::Command;

/// The time in which all servers must report their data.
const COMPARE_MAX: Duration = Duration::from_secs(5);
/// The pause before the client asks again.
const PAUSE: Duration = Duration::from_millis(50);

/// Returns a sentence about the data of these servers. It never fails, because an error would hide that the change of the
/// members before it has succeeded.
pub(crate) fn compare(client: &mut Client, servers: &[NodeId]) -> String {
    let (clock, mut last) = (Clock::start(), Agreement::CannotTell(servers.to_vec()).to_string());
    while clock.elapsed() <= COMPARE_MAX {
        for &server in servers {
            match client.ask_only(server, &Request::Compare) {
                Ok(Answer::Text(agreement)) => return agreement,
                Ok(Answer::Unsure(agreement)) => last = agreement,
                Err(error) if error.is::<Closed>() => return compare_hashes(client, servers).to_string(),
                _ => {}
            }
        }
        thread::sleep(PAUSE);
    }
    last
}

/// Collects a hash from each server. This also works with servers of version 0.1.0, which cannot ask each other.
fn compare_hashes(client: &mut Client, servers: &[NodeId]) -> Agreement {
    // Without a new entry, the servers would report the data of an earlier comparison.
    if client.command(&Command::NoteData).is_err() {
        return Agreement::CannotTell(servers.to_vec());
    }
    let clock = Clock::start();
    loop {
        let hash = |&server: &NodeId| match client.ask_only(server, &Request::Hash) {
            Ok(Answer::Hash(Some((applied, hash)))) => Some(StateHash { server, applied, hash }),
            _ => None,
        };
        let hashes: Vec<_> = servers.iter().filter_map(hash).collect();
        let agreement = Agreement::of(servers, &hashes);
        if !matches!(agreement, Agreement::CannotTell(_)) || clock.elapsed() > COMPARE_MAX {
            return agreement;
        }
        thread::sleep(PAUSE);
    }
}

#[cfg(test)]
mod tests;
