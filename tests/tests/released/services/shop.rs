//! The files of a service in the named encoding open whole.

#[path = "../../../released/data/server-folders/0.1.4-early-shop/machine.rs"]
mod machine;

use std::path::Path;

use machine::{Order, Shop, order};

use super::{copy_of, on_three_servers, restored, start};

/// Starts the only server of a cluster, and returns its orders.
fn orders_in(folder: &Path) -> Vec<Order> {
    let server = start::<Shop>(folder);
    let orders = server.read(|shop, _| shop.orders.clone()).wait().expect("it leads");
    server.stop().wait().expect("it stops");
    orders
}

#[test]
fn a_folder_with_a_snapshot_and_a_log_opens_whole() {
    assert_eq!(orders_in(&copy_of("data/server-folders/0.1.4-early-shop/S1")), [order(1), order(2)]);
}

#[test]
fn both_versions_of_a_backup_open_whole() {
    for (name, count) in [
        ("data/server-folders/0.1.4-early-shop/backup", 1),
        ("data/server-folders/0.1.4-early-shop/backup-with-log", 2),
    ] {
        let folder = restored::<Shop>(name);
        assert_eq!(orders_in(&folder), Vec::from_iter((1..=count).map(order)), "{name}");
    }
}

#[test]
fn a_folder_accepts_writes_and_converts_on_three_servers() {
    let write = |number| Some(order(number + 2));
    let orders = on_three_servers("data/server-folders/0.1.4-early-shop/S1", write, |shop: &Shop| shop.orders.clone());
    assert_eq!(orders, [1, 2, 3, 4, 5].map(order));
}
