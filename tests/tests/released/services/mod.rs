//! The folders and backups of released services open whole. `tests/released/README.md` describes the samples.

mod jobs;
mod notes;
mod quota;
mod shop;

use std::fs;
use std::path::Path;

use raftarium::{Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, copy, free_address};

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
