//! The files of a service in the named encoding open whole. `tests/released/README.md` describes the samples.

#[path = "../../0.1.4/shop/machine.rs"]
mod machine;

use std::fs;
use std::path::{Path, PathBuf};

use machine::{Order, Shop, order};
use raftarium::Raft;
use raftarium_kit::{Folder, LIMIT, copy, free_address};

fn sample(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(name)
}

/// Starts the only server of a cluster, and returns its orders. Its stored address may belong to another program.
fn orders_in(folder: &Path) -> Vec<Order> {
    let options = Raft::<Shop>::options().listen(free_address().into()).call_timeout(LIMIT);
    let server = options.open(folder).expect("it starts");
    let orders = server.read(|shop, _| shop.orders.clone()).wait().expect("it leads");
    server.stop().wait().expect("it stops");
    orders
}

#[test]
fn a_folder_with_a_snapshot_and_a_log_opens_whole() {
    let folder = Folder::new("shop");
    copy(&sample("0.1.4/shop/S1"), &folder);
    assert_eq!(orders_in(&folder), [order(1), order(2)]);
}

#[test]
fn both_versions_of_a_backup_open_whole() {
    for (name, count) in [("0.1.4/shop/backup", 1), ("0.1.4/shop/backup-with-log", 2)] {
        let folder = Folder::new("shop-backup");
        let line = raftarium::key(&folder, 1, free_address().into(), "").expect("a new folder");
        raftarium::restore::<Shop>(&folder, &line, &fs::read(sample(name)).expect("the sample")).expect("it opens");
        assert_eq!(orders_in(&folder), Vec::from_iter((1..=count).map(order)), "{name}");
    }
}
