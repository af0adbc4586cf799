//! The folders and backups of released services open whole. `tests/released/README.md` describes the samples.

mod jobs;
mod notes;
mod quota;
mod shop;

use std::fs;
use std::path::Path;

use raftarium::{Agreement, Peer, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, copy, free_address, until, wait_for};

use super::sample;

/// Returns a copy of a server's folder.
fn copy_of(name: &str) -> Folder {
    let folder = Folder::new("released-server");
    copy(&sample(name), &folder);
    folder
}

/// Returns the folder of a new server that starts from a backup.
fn restored<M: StateMachine>(backup: &str) -> Folder {
    let folder = Folder::new("released-backup");
    let line = raftarium::key(&folder, 1, free_address().into(), "").expect("a new folder");
    raftarium::restore::<M>(&folder, &line, &fs::read(sample(backup)).expect("the sample")).expect("it opens");
    folder
}

/// Starts the only server of a cluster at a new address, because its stored address may belong to another program.
fn start<M: StateMachine>(folder: &Path) -> Raft<M> {
    Raft::options().listen(free_address().into()).call_timeout(LIMIT).open(folder).expect("it starts")
}

/// Opens the folder of a cluster with one server, and adds two servers. All three must accept a write, convert their data, and
/// have the same state after a restart. Returns what `read` finds in that state.
fn on_three_servers<M: StateMachine, T: Send + 'static>(
    name: &str,
    write: impl Fn(u8) -> M::Command,
    read: fn(&M) -> T,
) -> T {
    let folders = [copy_of(name), Folder::new("released-second"), Folder::new("released-third")];
    let addresses = [(); 3].map(|()| free_address());
    let open = |place: usize| {
        Raft::<M>::options()
            .listen(addresses[place].into())
            .call_timeout(LIMIT)
            .open(&folders[place])
            .expect("it starts")
    };

    // S1 moves first, so that no server connects to its stored address.
    let mut servers = vec![open(0)];
    let mut moved = servers[0].me().clone();
    moved.address = addresses[0].into();
    servers[0].add(1, moved).wait().expect("S1 moves");
    for (place, id) in [(1, 2), (2, 3)] {
        let line = raftarium::key(&folders[place], id, addresses[place].into(), "").expect("a new folder");
        raftarium::join(&folders[place], &servers[0].servers().wait().expect("it runs")).expect("a new server");
        servers.push(open(place));
        let peer: Peer = line.split_once(' ').expect("a number first").1.parse().expect("a line");
        servers[0].add(id, peer).wait().expect("it joins");
    }

    for (server, number) in servers.iter().zip(1..) {
        server.apply(write(number)).wait().expect("it accepts a write");
        wait_for("the server has converted its data", || {
            server.status().wait().expect("it runs").problems.iter().all(|problem| problem.kind != "upgrade")
        });
    }

    let stop = |server: &Raft<M>| server.stop().wait().expect("it stops");
    servers.iter().for_each(stop);
    let servers = [0, 1, 2].map(open);
    let agreement = until("all servers report their data", || {
        Some(servers[0].compare().wait().ok()?.agreement).filter(|it| !matches!(it, Agreement::CannotTell(_)))
    });
    assert_eq!(agreement, Agreement::Same, "{name}");

    let found = servers[2].read(move |state, _| read(state)).wait().expect("it has a leader");
    servers.iter().for_each(stop);
    found
}
