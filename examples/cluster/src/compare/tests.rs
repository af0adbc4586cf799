//! Today's commands on servers that answer like those of version 0.1.0.

use std::sync::Arc;

use raftarium::wire::{self, Addresses, CLIENT, Identity, create_files};
use raftarium::{Address, Raft};
use raftarium_core::{ClusterId, NodeId};
use raftarium_kit::{Folder, free_address, until};

use crate::client::Client;
use crate::commands::say;
use crate::request::{Answer, Request};
use crate::service::answer;
use crate::store::{Command, Values};

/// The servers S1 to S3, and S4, which can join them.
struct Servers {
    addresses: Addresses,
    running: Vec<Raft<Values>>,
    dir: Folder,
}

impl Servers {
    /// Starts servers that close the connection if they cannot read a request.
    fn start(name: &str, can_read: fn(&Request) -> bool) -> Self {
        let addresses = (1..=4).map(|id| (NodeId(id), free_address().into())).collect();
        let mut servers = Self { addresses, running: vec![], dir: Folder::new(name) };
        for id in 0..=4 {
            servers.identity(NodeId(id)).create().expect("a new key");
        }
        let serve = move |raft: &Raft<Values>, client: &wire::Client<'_>| {
            while let Some(request) = client.receive().ok().filter(can_read) {
                let _ = client.send(&answer(raft, request).unwrap_or_else(|error| Answer::Again(error.to_string())));
            }
        };
        for id in 1..=4 {
            let folder = servers.dir.join(id.to_string());
            create_files(&folder, id, if id < 4 { &[1, 2, 3] } else { &[] }).expect("a new folder");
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

/// Whether version 0.1.0 can read a request.
fn first_release(request: &Request) -> bool {
    !matches!(request, Request::Compare | Request::ChangeMembers { new: Some((_, Address::Name(_))), .. })
}

#[test]
fn members_change_and_compare_on_servers_of_the_first_release() {
    let servers = Servers::start("first-release", first_release);
    let address = servers.addresses[&NodeId(4)].to_string();
    let mut client = servers.client();
    for (words, voters) in [
        (&["compare"][..], "S1, S2, S3"),
        (&["add", "4", &address], "S1, S2, S3, S4"),
        (&["remove", "4"], "S1, S2, S3"),
        (&["replace", "2", "4", &address], "S1, S3, S4"),
    ] {
        let mut said = say(&mut client, words).unwrap_or_else(|error| panic!("{words:?}: {error}"));
        // On a busy machine, a server can report its data too late.
        until("all servers have reported their data", || {
            let is_sure = !said.contains("Cannot tell");
            if !is_sure {
                said = say(&mut client, &["compare"]).expect("the servers run");
            }
            is_sure.then_some(())
        });
        assert_eq!(said, format!("The voters are {voters}. All servers have the same data."), "{words:?}");
    }
}

#[test]
fn a_host_name_is_refused_with_its_cause() {
    let servers = Servers::start("first-release-name", first_release);
    let error = say(&mut servers.client(), &["add", "4", "localhost:7104"]).expect_err("they know no names");
    assert!(error.to_string().contains("`localhost:7104`. Servers of version 0.1.0 need a numeric"), "{error}");
}

#[test]
fn a_change_succeeds_even_if_no_server_reports_its_data() {
    let servers = Servers::start("no-comparison", |request| !matches!(request, Request::Compare | Request::Hash));
    let said = say(&mut servers.client(), &["remove", "2"]).expect("the change has succeeded");
    assert_eq!(said, "The voters are S1, S3. Cannot tell whether all data is the same, because of S1, S3.");
}

/// Otherwise, old and new servers of one cluster would seem to have different data.
#[test]
fn the_hash_is_that_of_the_first_release() {
    let servers = Servers::start("first-release-hash", first_release);
    let mut client = servers.client();
    say(&mut client, &["put", "color", "blue"]).expect("the servers run");
    client.command(&Command::NoteData).expect("the servers run");
    say(&mut client, &["put", "color", "green"]).expect("the servers run");
    let hash = until("S1 has noted its data", || match client.ask_only(NodeId(1), &Request::Hash) {
        Ok(Answer::Hash(Some((_, hash)))) => Some(hash),
        _ => None,
    });
    // A server of version 0.1.0 has this hash for `color=blue`.
    assert_eq!(hash, 2_181_812_900);
}
