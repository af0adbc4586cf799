//! A member that runs an earlier release of Raftarium.

use std::path::Path;
use std::time::Duration;

use raftarium_core::{ClusterId, NodeId};

use super::{Sum, THREE, run, status, write};
use crate::net::connection::{Connection, Purpose, connect};
use crate::net::keys::Identity;
use crate::net::link::tests::{RECEIPT_OF_0_1_6, RECEIPT_OF_0_1_7};
use crate::peer::Servers;
use crate::status::{ProblemKind, Status};
use crate::storage::SERVERS;
use crate::sys::simulated::{MachineId, Process};
use crate::sys::{channel, system};
use crate::testing::cluster::{Cluster, SOON};
use crate::testing::program::FOLDER;

/// Returns the identity in the folder of this machine.
fn identity(id: MachineId) -> Identity {
    let servers = Servers::read(&Path::new(FOLDER).join(SERVERS)).expect("the folder has a list");
    let identity = Identity::new(Path::new(FOLDER), ClusterId(servers.cluster()), NodeId(id));
    servers.peers.into_iter().for_each(|(id, peer)| identity.learn(id, peer));
    identity
}

/// Takes the place of a stopped server, and answers each link with `receipt`.
fn pose(cluster: &Cluster, id: MachineId, receipt: &'static [u8]) -> Process {
    let (process, address) = (Process::new(id), cluster.machines[&id].address.parse().expect("an IP address"));
    let accept = move || {
        let (identity, listener) = (identity(id), system().bind(address).expect("the server has stopped"));
        let mut open = vec![];
        while let Ok(stream) = listener.accept() {
            if let Ok((link, ..)) = Connection::accept(stream, &identity) {
                _ = link.send(receipt);
                open.push(link);
            }
        }
    };
    process.spawn("accept", Box::new(accept));
    process
}

/// Opens a link that names `release` if there is one, and returns whether it gets a receipt.
fn is_admitted(cluster: &Cluster, process: Process, release: Option<u32>, from: MachineId, to: MachineId) -> bool {
    let (address, (answer, answers)) = (cluster.machines[&to].address.clone(), channel::unbounded());
    let open = move || {
        let stream = connect(address).expect("the server runs");
        let link = match release {
            Some(release) => Connection::open_for(stream, NodeId(to), &identity(from), &(Purpose::Link, release)),
            None => Connection::open_for(stream, NodeId(to), &identity(from), &Purpose::Link),
        };
        let link = link.expect("a known key");
        _ = answer.send(link.receive_with(|_| Ok(())).is_ok());
    };
    process.spawn("open", Box::new(open));
    answers.recv_timeout(SOON).expect("the link gets a receipt, or times out")
}

#[test]
fn only_a_member_before_0_1_7_is_refused_until_its_upgrade() {
    for (receipt, release, is_refused) in [(RECEIPT_OF_0_1_6, None, true), (RECEIPT_OF_0_1_7, Some(7), false)] {
        run::<Sum>(THREE, move |cluster, roles| {
            let (leader, old, follower) = (roles.leader, roles.followers[0], roles.followers[1]);
            let refuses = |status: &Status| status.reports(ProblemKind::Upgrade, old);
            cluster.kill(old, |_| ());
            let process = pose(cluster, old, receipt);
            cluster.pass(Duration::from_secs(1))?;

            // The leader connects to the old member. The follower only gets a connection from it.
            assert_eq!(is_admitted(cluster, process, release, old, follower), !is_refused);
            for id in [leader, follower] {
                let status = status(cluster, id);
                assert_eq!(refuses(&status), is_refused, "{status}");
                assert_eq!(status.to_string().contains("upgrade all servers to 0.1.7 first"), is_refused, "{status}");
                write(cluster, id)?;
            }

            process.kill_with(|_| ());
            cluster.start(old)?;
            write(cluster, old)?;
            [leader, follower]
                .into_iter()
                .try_for_each(|id| cluster.until(id, SOON, "end the refusal", |it| !refuses(it)))
        });
    }
}
