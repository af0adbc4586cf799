//! A comparison on servers that don't answer it.

use std::sync::Arc;

use raftarium::Raft;
use raftarium::wire::{self, Addresses, CLIENT, Identity, create_files};
use raftarium_core::{ClusterId, NodeId};
use raftarium_kit::{Folder, free_address};

use crate::client::Client;
use crate::commands::{Order, say};
use crate::request::{Answer, Request};
use crate::service::answer;
use crate::store::Values;

/// The servers S1 to S3.
struct Servers {
    addresses: Addresses,
    running: Vec<Raft<Values>>,
    dir: Folder,
}

impl Servers {
    /// Starts servers that close the connection if they cannot read a request.
    fn start(name: &str, can_read: fn(&Request) -> bool) -> Self {
        let addresses = (1..=3).map(|id| (NodeId(id), free_address().into())).collect();
        let mut servers = Self { addresses, running: vec![], dir: Folder::new(name) };
        for id in 0..=3 {
            servers.identity(NodeId(id)).create().expect("a new key");
        }
        let serve = move |raft: &Raft<Values>, client: &wire::Client<'_>| {
            while let Some(request) = client.receive().ok().filter(can_read) {
                let _ = client.send(&answer(raft, request).unwrap_or_else(|error| Answer::Again(error.to_string())));
            }
        };
        for id in 1..=3 {
            let folder = servers.dir.join(id.to_string());
            create_files(&folder, id, &[1, 2, 3]).expect("a new folder");
            let options = Raft::options().identity(servers.identity(NodeId(id)), ClusterId::default());
            let options = options.addresses(servers.addresses.clone()).clients(Arc::new(serve));
            servers.running.push(options.open(folder).expect("it starts"));
        }
        servers
    }

    fn identity(&self, id: NodeId) -> Identity {
        Identity::new(&self.dir, ClusterId::default(), id)
    }

    fn client(&self) -> Client {
        Client::new(self.addresses.clone(), self.identity(CLIENT))
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        for server in &self.running {
            let _ = server.stop().wait();
        }
    }
}

#[test]
fn a_change_succeeds_even_if_no_server_reports_its_data() {
    let servers = Servers::start("no-comparison", |request| !matches!(request, Request::Compare));
    let said = say(&mut servers.client(), Order::Remove { id: 2 }).expect("the change has succeeded");
    assert_eq!(said, "The voters are S1, S3. Cannot tell whether all data is the same, because of S1, S3.");
}
