//! The orders of an operator. The program of the service sends them to a running server, with the key in the server's folder.

use std::io;
use std::path::Path;
use std::time::Duration;

use raftarium_core::ClusterId;
use serde::{Deserialize, Serialize};

use crate::admin::setup::owner;
use crate::call::Call;
use crate::error::{Error, Result};
use crate::machine::StateMachine;
use crate::net::connection::{Connection, Hello, encode};
use crate::net::keys::Identity;
use crate::peer::{Peer, Servers};
use crate::raft::{Changed, Raft};
use crate::status::Status;
use crate::storage::SERVERS;

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Order {
    Status,
    /// The members with their keys, for a new server.
    Servers,
    /// Replace the first server by the second one. One of them can be missing.
    Change(Option<u64>, Option<(u64, Peer)>),
    Backup,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Answer {
    /// The server still works on it. This is the next step, or the reason to wait.
    Working(String),
    Status(Status),
    Text(String),
    /// A part of a backup. An empty part ends it.
    Part(Vec<u8>),
    Failed(Error),
}

/// The number of bytes in a part of a backup.
const PART: usize = 1 << 20;

/// Carries out an order, and sends the answers.
pub(crate) fn carry_out<M: StateMachine>(
    raft: &Raft<M>,
    order: Order,
    mut answer: impl FnMut(Answer) -> io::Result<()>,
) -> io::Result<()> {
    let text = |changed: Changed| {
        let voters: Vec<_> = changed.voters.iter().map(|id| format!("S{id}")).collect();
        Answer::Text(format!("The voters are {}. {}", voters.join(", "), changed.agreement))
    };
    let result = match order {
        Order::Status => raft.status().wait().map(Answer::Status),
        Order::Servers => raft.servers().wait().map(|servers| Answer::Text(servers.to_string())),
        Order::Change(old, new) => loop {
            let changed = wait(raft.change(old, new.clone()), || answer(Answer::Working(raft.step())))?;
            // A new server can need long to get the log.
            if !matches!(changed, Err(Error::Unknown(_))) {
                break changed.map(text);
            }
        },
        Order::Backup => match wait(raft.backup(), || answer(Answer::Working("waiting for the leader".into())))? {
            Ok(backup) => {
                for part in backup.chunks(PART) {
                    answer(Answer::Part(part.to_vec()))?;
                }
                Ok(Answer::Part(vec![]))
            }
            Err(error) => Err(error),
        },
    };
    answer(result.unwrap_or_else(Answer::Failed))
}

/// Waits for a call. The operator's connection would close without a sign of life, so this calls `work` each second.
fn wait<T>(mut call: Call<T>, mut work: impl FnMut() -> io::Result<()>) -> io::Result<Result<T, Error>> {
    loop {
        match call.wait_for(Duration::from_secs(1)) {
            Some(result) => return Ok(result),
            None => work()?,
        }
    }
}

/// Sends an order to the server of a folder, or to another member if that server does not run. Passes each answer to `take`, until
/// it returns the result.
pub(crate) fn give<T>(
    folder: &Path,
    secure: impl FnOnce(Identity) -> Identity,
    order: &Order,
    tell: &dyn Fn(&str),
    mut take: impl FnMut(Answer) -> Result<Option<T>>,
) -> Result<T> {
    let id = owner(folder)?.ok_or_else(|| format!("{}: has no server", folder.display()))?;
    let servers = Servers::read(&folder.join(SERVERS))?;
    let identity = secure(Identity::new(folder, ClusterId(servers.cluster()), id));
    for (id, peer) in &servers.peers {
        identity.learn(*id, peer.clone());
    }
    let (first, others): (Vec<_>, Vec<_>) = servers.peers.iter().partition(|(member, _)| *member == id);
    let mut failures = vec![];
    for (member, peer) in first.into_iter().chain(others) {
        let failure = match Connection::open(&peer.address, *member, &identity, Hello::Operator) {
            Ok(connection) => match follow(&connection, order, tell, &mut take)? {
                Ok(result) => return Ok(result),
                // For example, the order has removed this server.
                Err(stopped) => stopped.to_string(),
            },
            Err(error) => error.to_string(),
        };
        failures.push(format!("{member} at {}: {failure}", peer.address));
    }
    Err(format!("no server answers. {}", failures.join("; ")).into())
}

/// Sends an order, and takes its answers. Returns the inner error if the server has stopped. Then another one can carry out the
/// order.
fn follow<T>(
    connection: &Connection,
    order: &Order,
    tell: &dyn Fn(&str),
    take: &mut impl FnMut(Answer) -> Result<Option<T>>,
) -> Result<Result<T, Error>> {
    connection.send(&encode(order)?)?;
    let mut last = String::new();
    loop {
        match connection.receive()? {
            Answer::Working(step) => {
                if step != last {
                    tell(&step);
                    last = step;
                }
            }
            Answer::Failed(error @ Error::Stopped(_)) => return Ok(Err(error)),
            Answer::Failed(error) => return Err(error.into()),
            answer => {
                if let Some(result) = take(answer)? {
                    return Ok(Ok(result));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_kit::{Folder, free_address};

    use super::*;
    use crate::machine::tests::Pairs;

    #[test]
    fn an_order_that_takes_long_gets_the_answer_of_the_server() {
        let folder = Folder::new("orders");
        let lines = [1, 2, 3]
            .map(|id| crate::key(folder.join(id.to_string()), id, free_address().into(), "").expect("a new folder"));
        let own = folder.join("1");
        crate::create(&own, &lines.join("\n")).expect("a new server");
        // Alone, it has no majority. The operator's connection closes after two silent seconds.
        let server = Raft::<Pairs>::options().call_timeout(Duration::from_secs(4)).open(&own).expect("it starts");
        let error =
            give::<()>(&own, |identity| identity, &Order::Backup, &|_| (), |_| Ok(None)).expect_err("no majority");
        assert!(error.to_string().starts_with("no answer in time, so the outcome is unknown: "), "{error}");
        server.stop().wait().expect("it stops");
    }
}
