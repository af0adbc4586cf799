//! Keys protect every connection.

use std::fs;
use std::io::{ErrorKind, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

use raftarium_cluster::connection::Hello;
use raftarium_cluster::processes::output_at_end;
use raftarium_kit::{until, wait_for};

use crate::{Stop, cluster, open};

#[test]
#[ignore = "slow"]
fn all_keys_are_replaced_while_a_client_writes() {
    let mut cluster = cluster("rotated", 1_000);
    cluster.start_all();
    let key = |id: u64| fs::read_to_string(cluster.dir.join(format!("keys/S{id}.public"))).expect("its key");
    let before = [0, 1, 2, 3].map(key);
    let (stop, written) = (AtomicBool::new(false), AtomicU32::new(0));
    thread::scope(|scope| {
        // Each write has its own process, and therefore new connections.
        let writer = scope.spawn(|| {
            for total in (1..).take_while(|_| !stop.load(Ordering::Relaxed)) {
                assert_eq!(cluster.say(&["incr", "n"]), total.to_string());
                written.store(total, Ordering::Relaxed);
            }
        });
        let end = Stop(&stop);
        for id in ["1", "2", "3", "0"] {
            let before = written.load(Ordering::Relaxed);
            cluster.say(&["rotate", id]);
            wait_for("the client writes", || written.load(Ordering::Relaxed) > before || writer.is_finished());
        }
        drop(end);
        writer.join().expect("no request is lost");
    });
    assert!([0, 1, 2, 3].map(key).iter().zip(&before).all(|(now, before)| now != before && now.len() == 65));
}

/// A crash can leave a key file empty, or full of zeros.
#[test]
fn init_replaces_an_empty_key_and_keeps_a_good_one() {
    let mut cluster = cluster("empty", 1_000);
    let key = |id: u64, kind: &str| cluster.dir.join(format!("keys/S{id}.{kind}"));
    let [secret, public, others] = [key(1, "secret"), key(1, "public"), key(0, "secret")];
    let read = |path| fs::read(path).expect("a key");
    let before = [&public, &others].map(read);
    for content in [&b""[..], &[0; 65]] {
        fs::write(&secret, content).expect("our file");
        let output = output_at_end(cluster.command(&["init", "1"]));
        let said = String::from_utf8_lossy(&output.stdout);
        let expected = format!("{} was empty. S1 has a new key. Other machines refuse S1 until", secret.display());
        assert!(output.status.success() && said.starts_with(&expected), "{output:?}");
    }
    assert!(read(&public) != before[0] && read(&others) == before[1]);

    // The public key follows from the secret one.
    let good = [&secret, &public].map(read);
    fs::write(&public, "").expect("our file");
    cluster.say(&["init", "1"]);
    assert_eq!([&secret, &public].map(read), good);

    let output = output_at_end(cluster.command(&["init", "1"]));
    assert!(String::from_utf8_lossy(&output.stderr).contains("S1 exists already"), "{output:?}");
    assert_eq!([&secret, &public].map(read), good);
    cluster.start_all();
    assert_eq!(cluster.say(&["incr", "n"]), "1");
}

#[test]
fn a_client_with_a_wrong_key_is_refused_and_the_log_says_why() {
    let mut cluster = cluster("stranger", 1_000);
    cluster.start_with_log(1);
    let secret = cluster.dir.join("keys/S0.secret");
    let good = fs::read_to_string(&secret).expect("the key of the clients");
    fs::write(&secret, good.replace(|digit: char| digit.is_ascii_digit(), "7")).expect("our file");
    wait_for("the log says why", || {
        assert_eq!(cluster.dump(1), None);
        cluster.log(1).contains("S1: a connection was refused: the other side has no key of party 0")
    });
    fs::write(&secret, good).expect("our file");
    until("S1 accepts the right key", || cluster.dump(1));
}

#[test]
fn the_key_of_a_client_is_not_valid_for_messages_between_servers() {
    let mut cluster = cluster("posing", 1_000);
    cluster.start_all();
    let [server, client] = [2, 0].map(|id| open(&cluster, id, Hello::Peer));
    // S1 closes the connection of the client, although the older one of a server has not timed out yet.
    let end = until("the connection ends", || {
        Some(client.receive::<()>().map_err(|error| error.kind())).filter(|end| *end != Err(ErrorKind::WouldBlock))
    });
    assert_eq!(end, Err(ErrorKind::UnexpectedEof));
    assert_eq!(server.receive::<()>().map_err(|error| error.kind()), Err(ErrorKind::WouldBlock));
}

/// A relay between a client and a server keeps a copy of all bytes.
#[test]
fn the_traffic_contains_neither_keys_nor_values() {
    let mut cluster = cluster("overheard", 1_000);
    cluster.start_all();
    let leader = cluster.leader();
    let relay = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let (address, server) = (relay.local_addr().expect("it is bound"), cluster.address(leader));
    let heard = Arc::new(Mutex::new(Vec::new()));
    let copy = |mut from: TcpStream, mut to: TcpStream, heard: Arc<Mutex<Vec<u8>>>| {
        thread::spawn(move || {
            let mut bytes = [0; 4_096];
            while let Ok(count @ 1..) = from.read(&mut bytes) {
                heard.lock().expect("nobody panics").extend(&bytes[..count]);
                if to.write_all(&bytes[..count]).is_err() {
                    return;
                }
            }
        });
    };
    let ears = Arc::clone(&heard);
    thread::spawn(move || {
        for client in relay.incoming().map_while(Result::ok) {
            let server = TcpStream::connect(server).expect("it runs");
            copy(client.try_clone().expect("open"), server.try_clone().expect("open"), Arc::clone(&ears));
            copy(server, client, Arc::clone(&ears));
        }
    });
    let mut client = cluster.command(&["put", "very-secret-key", "very-secret-value"]);
    client.args(["--servers", &format!("{leader}={address}")]);
    assert_eq!(output_at_end(client).stdout, b"ok\n");
    let heard = heard.lock().expect("nobody panics");
    assert!(heard.len() > 200, "{} bytes", heard.len());
    assert!(!heard.windows(11).any(|part| part == b"very-secret"));
}
