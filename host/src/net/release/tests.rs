//! A real server, and a mock of another release. The tests look at the server's term to see which messages it has taken.

use std::io::ErrorKind;
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use raftarium_core::{AppendRequest, Body, ClusterId, EntryId, Header, LogIndex, Message, NodeId, Term};
use raftarium_kit::{Folder, free_address, until, until_ok, wait_for};
use serde::{Deserialize, Serialize};

use super::Release;
use crate::net::connection::{Connection, Purpose, encode};
use crate::net::keys::Identity;
use crate::net::link::Load;
use crate::net::link::tests::{RECEIPT_OF_0_1_6, RECEIPT_OF_0_1_7};
use crate::peer::Servers;
use crate::status::{ProblemKind, Status};
use crate::storage::SERVERS;
use crate::sys::Locked;
use crate::{At, Raft, StateMachine};

const REAL: NodeId = NodeId(1);
const MOCK: NodeId = NodeId(2);

/// The term of the messages that the server must not take. It is higher than all other terms.
const REFUSED_TERM: u64 = 9_000;

#[derive(Default, Serialize, Deserialize)]
struct Count(u64);

impl StateMachine for Count {
    type Command = u64;
    type Answer = u64;

    fn apply(&mut self, number: u64, _: At) -> u64 {
        self.0 += number;
        self.0
    }
}

/// The mock's answer to a link. With `None`, it closes the link.
type Receipt = Option<&'static [u8]>;

/// The first frame of a connection.
#[derive(Clone, Copy, Serialize)]
#[serde(untagged)]
enum Greeting {
    Plain(Purpose),
    WithRelease(Purpose, Release),
}

const PLAIN_PEER: Greeting = Greeting::Plain(Purpose::Peer);
const LINK_OF_0_1_6: Greeting = Greeting::Plain(Purpose::Link);
/// After a closed link, 0.1.6 sends its messages without a link. A flag follows the purpose, and reads as a refused release.
const FALLBACK_OF_0_1_6: Greeting = Greeting::WithRelease(Purpose::Peer, Release(1));
const LINK_OF_0_1_7: Greeting = Greeting::WithRelease(Purpose::Link, Release(7));

/// A cluster of the real server and the mock.
struct Pair {
    server: Raft<Count>,
    address: SocketAddr,
    cluster: ClusterId,
    mock: Identity,
    receipt: Arc<Mutex<Receipt>>,
    _folder: Folder,
}

impl Pair {
    fn start(receipt: Receipt) -> Self {
        let (folder, address) = (Folder::new("release"), free_address());
        let (real_folder, mock_folder) = (folder.join("real"), folder.join("mock"));
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let mock_address = listener.local_addr().expect("it is bound");
        let lines = [
            crate::key(&real_folder, REAL.0, address.into(), "").expect("a new folder"),
            crate::key(&mock_folder, MOCK.0, mock_address.into(), "").expect("a new folder"),
        ];
        crate::create(&real_folder, &lines.join("\n")).expect("a new server");

        let servers = Servers::read(&real_folder.join(SERVERS)).expect("the folder has a list");
        let cluster = ClusterId(servers.cluster());
        let (mock, receipt) = (Identity::new(&mock_folder, cluster, MOCK), Arc::new(Mutex::new(receipt)));
        servers.peers.into_iter().for_each(|(id, peer)| mock.learn(id, peer));
        let (identity, answer) = (mock.clone(), Arc::clone(&receipt));
        thread::spawn(move || answer_links(&listener, &identity, &answer));

        let server = Raft::<Count>::open(&real_folder).expect("it starts");
        Self { server, address, cluster, mock, receipt, _folder: folder }
    }

    fn status(&self) -> Status {
        until_ok("the server answers", || self.server.status().wait())
    }

    /// Sends a heartbeat on a new connection, and waits until the server has closed that connection.
    fn heartbeat(&self, greeting: Greeting, term: u64) {
        let request = AppendRequest { prev: EntryId::ZERO, entries: vec![], commit: LogIndex::ZERO, round: 0 };
        let (header, body) = (Header::new(self.cluster), Body::AppendRequest(request));
        let message = Message { header, from: MOCK, to: REAL, term: Term(term), body };
        let (Greeting::Plain(purpose) | Greeting::WithRelease(purpose, _)) = greeting;
        let frame = if matches!(purpose, Purpose::Link) { encode(&Load::Message(message)) } else { encode(&message) };

        let stream = Arc::new(TcpStream::connect(self.address).expect("the server listens"));
        let connection = Connection::open_for(Arc::<TcpStream>::clone(&stream), REAL, &self.mock, &greeting);
        let connection = connection.expect("a known key");
        connection.send(&frame.expect("it is short")).expect("the server reads");
        // The server may have closed the connection already.
        _ = stream.shutdown(Shutdown::Write);

        let is_end = |error: std::io::Error| !matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut);
        wait_for("the server has read everything", || connection.receive_with(|_| Ok(())).is_err_and(is_end));
    }

    fn assert_refuses(&self, greeting: Greeting) {
        self.heartbeat(greeting, REFUSED_TERM);

        let is_listed = |status: &Status| status.reports(ProblemKind::Upgrade, MOCK.0);
        let status = until("the server lists the problem", || Some(self.status()).filter(is_listed));
        let remedy = "upgrade all servers to 0.1.7 first";
        assert!(status.problems.iter().any(|it| it.kind == "upgrade" && it.text.contains(remedy)), "{status}");
        assert!(status.halted.is_none() && status.term < REFUSED_TERM, "{status}");
    }

    fn assert_accepts(&self, greeting: Greeting, term: u64) {
        let status = until("the server takes the heartbeat", || {
            self.heartbeat(greeting, term);
            Some(self.status()).filter(|status| status.term >= term)
        });
        assert!(status.halted.is_none() && status.term < REFUSED_TERM, "{status}");
        wait_for("the server lists no refusal", || !self.status().reports(ProblemKind::Upgrade, MOCK.0));
    }

    fn upgrade_mock(&self) {
        *self.receipt.locked() = Some(RECEIPT_OF_0_1_7);
    }
}

impl Drop for Pair {
    fn drop(&mut self) {
        _ = self.server.stop().wait();
    }
}

fn answer_links(listener: &TcpListener, identity: &Identity, receipt: &Mutex<Receipt>) {
    for stream in listener.incoming().flatten() {
        let Ok((link, ..)) = Connection::accept(Arc::new(stream), identity) else { continue };
        let Some(receipt) = *receipt.locked() else { continue };
        // The link stays open until the server gives it up.
        thread::spawn(move || {
            _ = link.send(receipt);
            while link.receive_with(|_| Ok(())).is_ok() {}
        });
    }
}

#[test]
fn a_server_with_0_1_6_is_refused_until_it_runs_0_1_7() {
    let pair = Pair::start(Some(RECEIPT_OF_0_1_6));
    pair.assert_refuses(LINK_OF_0_1_6);

    pair.upgrade_mock();
    pair.assert_accepts(LINK_OF_0_1_7, 1_000);
}

#[test]
fn the_greeting_of_0_1_6_is_refused_without_a_receipt() {
    for greeting in [LINK_OF_0_1_6, FALLBACK_OF_0_1_6] {
        Pair::start(None).assert_refuses(greeting);
    }
}

/// A server that is stopping closes links, and so may a proxy.
#[test]
fn a_server_is_not_refused_for_closing_its_links() {
    Pair::start(None).assert_accepts(LINK_OF_0_1_7, 1_000);
}

#[test]
fn messages_without_a_link_are_refused_only_from_a_server_that_knows_no_links() {
    let pair = Pair::start(None);
    pair.assert_refuses(PLAIN_PEER);

    pair.upgrade_mock();
    pair.assert_accepts(PLAIN_PEER, 1_000);
}
