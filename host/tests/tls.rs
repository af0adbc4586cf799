//! A cluster with the certificates of an authority.

use std::path::Path;
use std::time::Duration;

use raftarium::{At, Error, Raft, StateMachine, Tls};
use raftarium_kit::{Folder, LIMIT, free_address};
use serde::{Deserialize, Serialize};

#[derive(Default, Serialize, Deserialize)]
struct Counter(u64);

impl StateMachine for Counter {
    type Command = ();
    type Answer = u64;

    fn apply(&mut self, (): (), _: At) -> u64 {
        self.0 += 1;
        self.0
    }
}

/// Starts three servers. S3 has this certificate, and the others have good ones.
fn start(third: &str) -> (Folder, Vec<Raft<Counter>>) {
    let folder = Folder::new("tls");
    let server = |id: u64| folder.join(id.to_string());
    let line = |id| raftarium::key(server(id), id, free_address().into(), "").expect("a new folder");
    let lines: Vec<_> = (1..=3).map(line).collect();
    let start = |id: u64| {
        raftarium::create(server(id), &lines.join("\n")).expect("a new server");
        let certificates = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/certificates");
        let own = |kind| certificates.join(format!("{}.{kind}", if id == 3 { third } else { "good" }));
        let tls = Tls::read(certificates.join("one.pem"), own("pem"), own("key")).expect("valid");
        // The calls of a server that stays outside can only end with their timeout.
        let timeout = if id == 3 && third != "good" { Duration::from_secs(2) } else { LIMIT };
        Raft::options().tls(tls).call_timeout(timeout).open(server(id))
    };
    let servers = (1..=3).map(|id| start(id).expect("it starts")).collect();
    (folder, servers)
}

fn end(servers: Vec<Raft<Counter>>) {
    let stops: Vec<_> = servers.into_iter().map(|server| server.stop()).collect();
    stops.into_iter().for_each(|stop| stop.wait().expect("it stops"));
}

#[test]
fn servers_with_good_certificates_work_together() {
    let (_folder, servers) = start("good");
    let counts: Vec<_> = servers.iter().map(|server| server.apply(()).wait()).collect();
    assert_eq!(counts, [Ok(1), Ok(2), Ok(3)]);
    end(servers);
}

#[test]
fn a_server_with_a_certificate_for_another_host_or_of_another_authority_stays_outside() {
    for name in ["other-host", "other-authority"] {
        let (_folder, servers) = start(name);
        assert_eq!(servers[0].apply(()).wait(), Ok(1), "{name}: the others work");
        let alone = servers[2].apply(()).wait();
        assert!(matches!(alone, Err(Error::Unknown(_))), "{name}: {alone:?}");
        assert_eq!(servers[1].apply(()).wait(), Ok(2), "{name}: S3 has changed nothing");
        end(servers);
    }
}
