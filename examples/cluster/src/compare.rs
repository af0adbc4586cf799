//! Compares the data of servers, even while clients write.

use std::thread;
use std::time::Duration;

use raftarium_core::NodeId;
use raftarium_ops::Agreement;

use crate::client::Client;
use crate::clock::Clock;
use crate::request::{Answer, Request};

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
                _ => {}
            }
        }
        thread::sleep(PAUSE);
    }
    last
}

#[cfg(test)]
mod tests;
