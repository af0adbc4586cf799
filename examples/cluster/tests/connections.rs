//! Clients and peers get through despite silent connections, floods and invalid requests.

use std::io::{ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread;
use std::time::Duration;

use raftarium_cluster::connection::Hello;
use raftarium_cluster::processes::{Cluster, output_at_end};
use raftarium_kit::{LIMIT, until, wait_for};

use crate::{SAME, Stop, cluster, compared, open};

#[test]
#[ignore = "slow"]
fn a_command_that_is_too_long_to_replicate_is_refused() {
    let mut cluster = cluster("long", 1_000);
    cluster.start_all();
    // On a slow machine, a long entry delays the heartbeats beyond an election timeout. A single voter needs none.
    for id in [2, 3] {
        cluster.say(&["remove", &id.to_string()]);
        cluster.kill(id);
    }
    let mut shell = cluster.shell();
    let mut put = |length: usize| shell.say(&format!("put long {}", "v".repeat(length)));
    let longest = 8 << 20;
    assert_eq!(put(longest - 100), "ok");
    for length in [longest - 20, longest, 2 * longest] {
        let said = put(length);
        assert!(said.starts_with("error: ") && said.contains(" bytes, but the limit is "), "{length}: {said}");
        assert_eq!(cluster.say(&["put", "next", "short"]), "ok");
    }
    // The longest command can be replicated.
    cluster.say(&["init", "4"]);
    cluster.start(4);
    let said = compared(|| cluster.say(&["add", "4", &cluster.address(4).to_string()]), SAME);
    assert_eq!(said, format!("The voters are S1, S4. {SAME}"));
}

#[test]
fn servers_and_clients_find_each_other_by_name() {
    let mut cluster = cluster("names", 1_000);
    cluster.detours = (1..=3).map(|id| (id, format!("localhost:{}", cluster.address(id).port()))).collect();
    // Names with more than 63 letters do not exist. The other two servers work without S3.
    let unknown = format!("{}:7103", "a".repeat(64));
    cluster.detours.insert(3, unknown.clone());
    cluster.start(1);
    cluster.start(2);
    assert_eq!(cluster.say(&["incr", "n"]), "1");
    let mut server = cluster.serve(3);
    server.args(["--servers", &format!("3={unknown}")]);
    let said = output_at_end(server);
    assert_eq!(said.status.code(), Some(1));
    assert!(
        String::from_utf8_lossy(&said.stderr).starts_with(&format!("cluster: cannot look up {unknown}: ")),
        "{said:?}"
    );
}

#[test]
#[ignore = "slow"]
fn a_silent_connection_is_closed() {
    let mut cluster = cluster("idle", 1_000);
    cluster.start(1);
    let mut silent = until("S1 accepts a connection", || connect(&cluster.address(1)));
    let hello = [Hello::Peer, Hello::Client].map(|hello| open(&cluster, 0, hello));
    silent.set_read_timeout(Some(LIMIT)).expect("not zero");
    assert_eq!(silent.read(&mut [0]).expect("closed, and not only silent"), 0);
    for connection in hello {
        let closed = || connection.receive::<()>().is_err_and(|error| error.kind() == ErrorKind::UnexpectedEof);
        wait_for("the connection is closed", closed);
    }
}

/// Connects to a server. Returns `None` if it accepts no connection at this moment.
fn connect(address: &SocketAddr) -> Option<TcpStream> {
    TcpStream::connect_timeout(address, Duration::from_millis(100)).ok()
}

fn addresses(cluster: &Cluster) -> [SocketAddr; 3] {
    [1, 2, 3].map(|id| cluster.address(id))
}

#[test]
fn silent_connections_keep_out_neither_clients_nor_peers() {
    if !raftarium_kit::has_shell("servers with few open files") {
        return;
    }

    // One file more or less decides which call is the first one to fail.
    for prepare in ["ulimit -n 60", "ulimit -n 61"] {
        let mut cluster = cluster("silent", 1_000);
        cluster.prepare = Some(prepare);
        cluster.start_all();
        assert_eq!(cluster.say(&["incr", "n"]), "1");
        let silent = |server| (0..100).map(move |_| until("the system accepts a connection", || connect(&server)));
        let crowd: Vec<_> = addresses(&cluster).into_iter().flat_map(silent).collect();
        thread::scope(|scope| {
            // A rare byte of an endless greeting keeps each connection from timing out. A server that only waits for
            // that timeout would never answer.
            let (_end, ended) = channel::<()>();
            scope.spawn(move || {
                for byte in [0xff, 0xff].into_iter().chain(std::iter::repeat(0)) {
                    if ended.recv_timeout(Duration::from_secs(5)) != Err(RecvTimeoutError::Timeout) {
                        return;
                    }
                    // The servers have closed most of the connections.
                    crowd.iter().for_each(|mut stream| _ = stream.write(&[byte]));
                }
            });
            assert_eq!(cluster.say(&["incr", "n"]), "2", "{prepare}");
            // Without their leader, the other two need new connections to each other.
            let leader = cluster.leader();
            cluster.kill(leader);
            assert_eq!(cluster.say(&["incr", "n"]), "3", "{prepare}, without the leader");
        });
    }
}

#[test]
#[ignore = "slow"]
fn peers_get_through_while_connections_flood_the_servers() {
    let mut cluster = cluster("flood", 1_000);
    cluster.start_all();
    assert_eq!(cluster.say(&["incr", "n"]), "1");
    let (servers, stop) = (addresses(&cluster), AtomicBool::new(false));
    thread::scope(|scope| {
        for server in &servers {
            scope.spawn(|| {
                let mut crowd = vec![];
                while !stop.load(Ordering::Relaxed) {
                    crowd.extend(connect(server));
                    if crowd.len() == 200 {
                        crowd.clear();
                    }
                }
            });
        }
        let flood = Stop(&stop);
        // Without S2, the other two need a new connection to each other.
        cluster.kill(1);
        cluster.start(1);
        cluster.kill(2);
        assert_eq!(cluster.say(&["incr", "n"]), "2");
        drop(flood);
    });
    assert_eq!(cluster.say(&["incr", "n"]), "3");
}
