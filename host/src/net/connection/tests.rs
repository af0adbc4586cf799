//! Attackers between the two ends of a connection. They know no key, but can do anything with the bytes.

use std::net::{Shutdown, TcpListener, TcpStream};
use std::thread;

use raftarium_core::ClusterId;
use raftarium_kit::Folder;

use super::*;
use crate::net::keys::CLIENT;

#[test]
fn a_block_that_is_too_long_is_refused_before_it_arrives() {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let sender = TcpStream::connect(listener.local_addr().expect("it is bound")).expect("it listens");
    sender.write_all(&u32::MAX.to_le_bytes()).expect("it is open");
    let (stream, _) = listener.accept().expect("a connection");
    let error = read_block(&mut &stream).expect_err("too long");
    assert_eq!(error.to_string(), format!("the block has {} bytes, but the limit is {BLOCK_MAX}", u32::MAX));
}

/// The two ends of connections that lead through an attacker.
struct Ends {
    client: Identity,
    server: Identity,
}

impl Ends {
    fn new(name: &str) -> Self {
        let dir = Folder::new(name);
        let [client, server] = [CLIENT, NodeId(1)].map(|id| Identity::new(&dir, ClusterId(0), id));
        client.create().and_then(|_| server.create()).expect("a new folder");
        // From now on, they use the keys that they have read.
        client.party().and_then(|_| server.party()).expect("their keys");
        Self { client, server }
    }

    /// Sends frames from the client to the server. The attacker keeps all blocks after the greeting, and then sends `tamper`
    /// of them. Returns the frames that the server accepts, and its first error.
    fn send(&self, frames: &[String], tamper: impl FnOnce(Vec<Vec<u8>>) -> Vec<u8>) -> (Vec<String>, io::Error) {
        let [outside, inside] = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").expect("a free port"));
        let address = |listener: &TcpListener| listener.local_addr().expect("it is bound");
        thread::scope(|scope| {
            scope.spawn(|| {
                let client = Connection::open(address(&outside), NodeId(1), &self.client, Hello::Client);
                let client = client.expect("the attacker passes on the greeting");
                frames.iter().for_each(|frame| client.send(&encode(frame).expect("short")).expect("it reads"));
            });
            let server = scope.spawn(|| {
                let (stream, _) = inside.accept().expect("the attacker");
                let (server, ..) = match Connection::accept(Arc::new(stream), &self.server) {
                    Ok(accepted) => accepted,
                    Err(error) => return (vec![], error),
                };
                let results: Vec<io::Result<String>> = (0..20).map(|_| server.receive()).collect();
                let (accepted, errors): (Vec<_>, Vec<_>) = results.into_iter().partition(Result::is_ok);
                let error = errors.into_iter().find_map(Result::err).expect("there are fewer frames");
                (accepted.into_iter().flatten().collect(), error)
            });
            let (client, _) = outside.accept().expect("the client");
            let inside = TcpStream::connect(address(&inside)).expect("it listens");
            write_block(&inside, &read_block(&mut &client).expect("the greeting")).expect("it reads");
            write_block(&client, &read_block(&mut &inside).expect("the answer")).expect("it reads");
            let blocks = std::iter::from_fn(|| read_block(&mut &client).ok()).collect();
            // The server may have closed the connection already.
            let _ = inside.write_all(&tamper(blocks)).and_then(|()| inside.shutdown(Shutdown::Write));
            server.join().expect("it does not panic")
        })
    }
}

fn joined(blocks: &[Vec<u8>]) -> Vec<u8> {
    blocks
        .iter()
        .flat_map(|block| [&u32::try_from(block.len()).expect("short").to_le_bytes()[..], block].concat())
        .collect()
}

#[test]
fn frames_arrive_complete_and_in_their_order_or_not_at_all() {
    let ends = Ends::new("ends");
    // Each frame has three records. If the second record of "\0…" is taken for the first one, it is a valid frame.
    let frames = ["\0", "b", "c"].map(|membership| membership.repeat(140_000));
    let (accepted, error) = ends.send(&frames, |blocks| joined(&blocks));
    assert_eq!((accepted.as_slice(), error.kind()), (&frames[..], ErrorKind::UnexpectedEof));

    type Attack = fn(&mut Vec<Vec<u8>>, usize);
    let attacks: [(&str, Attack); 4] = [
        ("swap", |blocks, place| blocks.swap(place, place + 1)),
        ("drop", |blocks, place| _ = blocks.remove(place)),
        ("repeat", |blocks, place| blocks.insert(place, blocks[place].clone())),
        ("insert", |blocks, place| blocks.insert(place, vec![7; 100])),
    ];
    for (name, attack) in attacks {
        // The first block says that the connection is from a client.
        for place in 0..9 {
            let (accepted, error) = ends.send(&frames, |mut blocks| {
                assert_eq!(blocks.len(), 10);
                attack(&mut blocks, place);
                joined(&blocks)
            });
            // A repeated block is refused after the frame that it ends.
            let complete = if name == "repeat" { place } else { place.saturating_sub(1) } / 3;
            assert!(accepted == frames[..complete], "{name} block {place}: {} frames, {error}", accepted.len());
        }
    }
}

#[test]
fn a_connection_that_is_cut_off_in_a_frame_is_no_complete_frame() {
    let ends = Ends::new("cut");
    let frames = ["\0", "b"].map(|membership| membership.repeat(140_000));
    for place in 1..7 {
        // After the last complete block: nothing, a part of a length, a length, a part of a block.
        for more in [0, 2, 4, 100] {
            let (accepted, error) = ends.send(&frames, |blocks| {
                let end = joined(&blocks[..place]).len() + more;
                joined(&blocks)[..end].to_vec()
            });
            let complete = (place - 1) / 3;
            assert!(accepted == frames[..complete], "{place} blocks and {more} bytes: {} frames", accepted.len());
            let is_between_frames = more == 0 && (place - 1) % 3 == 0;
            let expected = if is_between_frames { ErrorKind::UnexpectedEof } else { ErrorKind::ConnectionAborted };
            assert_eq!(error.kind(), expected, "{place} blocks and {more} bytes: {error}");
        }
    }
}

#[test]
fn an_offer_never_waits_for_the_reader_and_loses_no_frame() {
    let (ends, listener) = (Ends::new("offers"), TcpListener::bind("127.0.0.1:0").expect("a free port"));
    let address = listener.local_addr().expect("it is bound");
    let frame = |number: usize| (number, "x".repeat(3_001));
    thread::scope(|scope| {
        let server = scope.spawn(|| Connection::accept(Arc::new(listener.accept()?.0), &ends.server));
        let client = Connection::open(address, NodeId(1), &ends.client, Hello::Client).expect("it listens");
        let (server, ..) = server.join().expect("no panic").expect("a known key");
        let offer = |number| client.offer(&encode(&frame(number)).expect("short")).expect("it is open");
        // The server does not read yet, so the buffers fill up.
        let last = (0..).find(|&number| offer(number) == Some(false)).expect("an endless range");
        assert_eq!(offer(0), None);
        scope.spawn(move || client.send(&encode(&frame(last + 1)).expect("short")).expect("it reads"));
        (0..=last + 1).for_each(|number| assert_eq!(server.receive::<(usize, String)>().ok(), Some(frame(number))));
    });
}
