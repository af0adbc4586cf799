//! An attacker between all processes knows no key, but can swap, drop, repeat and cut records.

use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use raftarium_kit::until;

use crate::cluster;

#[derive(Clone, Copy, Debug)]
enum Attack {
    Swap,
    Drop,
    Repeat,
    Cut,
}

/// An attack on the second record of the next long frame. `None` when it is done.
#[derive(Clone, Default)]
struct Plan(Arc<Mutex<Option<Attack>>>);

impl Plan {
    fn set(&self, attack: Option<Attack>) {
        *self.0.lock().expect("no thread panics here") = attack;
    }

    fn take(&self) -> Option<Attack> {
        self.0.lock().expect("no thread panics here").take()
    }
}

/// A relay in front of a server.
#[derive(Clone, Default)]
struct Proxy {
    refuses_clients: bool,
    from_clients: Plan,
    from_servers: Plan,
    answers: Plan,
}

impl Proxy {
    /// Starts the relay, and returns its address.
    fn start(&self, server: SocketAddr) -> SocketAddr {
        let relay = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let (address, proxy) = (relay.local_addr().expect("it is bound"), self.clone());
        thread::spawn(move || {
            for client in relay.incoming().map_while(Result::ok) {
                // The server may not have started yet.
                let _ = proxy.connect(&client, server);
            }
        });
        address
    }

    fn connect(&self, mut client: &TcpStream, server: SocketAddr) -> io::Result<()> {
        let mut server = TcpStream::connect(server)?;
        let greeting = record(&mut client)?;
        // The greeting begins with its length, a magic number, the cluster, and the sender. All clients are party 0.
        let is_client = greeting[24..32] == [0; 8];
        if is_client && self.refuses_clients {
            return Ok(());
        }
        let requests = if is_client { &self.from_clients } else { &self.from_servers };
        server.write_all(&greeting)?;
        for (from, to, plan) in [(client, &server, requests), (&server, client, &self.answers)] {
            let (from, to, plan) = (from.try_clone()?, to.try_clone()?, plan.clone());
            thread::spawn(move || {
                // An error means that one side has closed the connection.
                let _ = relay(&from, &to, &plan);
                let _ = [from, to].map(|end| end.shutdown(Shutdown::Both));
            });
        }
        Ok(())
    }
}

/// Reads a record with its length.
fn record(from: &mut impl Read) -> io::Result<Vec<u8>> {
    let mut length = [0; 4];
    from.read_exact(&mut length)?;
    let mut bytes = vec![0; 4 + u32::from_le_bytes(length) as usize];
    bytes[..4].copy_from_slice(&length);
    from.read_exact(&mut bytes[4..])?;
    Ok(bytes)
}

fn relay(mut from: &TcpStream, mut to: &TcpStream, plan: &Plan) -> io::Result<()> {
    // Between servers, a long message travels in parts of this length. Full records of clients are longer.
    const FULL: usize = 16 << 10;
    let mut full = 0;
    loop {
        let this = record(&mut from)?;
        full = if this.len() > FULL { full + 1 } else { 0 };
        match if full == 2 { plan.take() } else { None } {
            None => to.write_all(&this)?,
            Some(Attack::Swap) => to.write_all(&[record(&mut from)?, this].concat())?,
            Some(Attack::Drop) => {}
            Some(Attack::Repeat) => to.write_all(&this.repeat(2))?,
            Some(Attack::Cut) => return to.write_all(&this[..FULL / 2]),
        }
    }
}

#[test]
fn servers_and_clients_accept_no_record_out_of_order() {
    let mut cluster = cluster("tampering", 1_000);
    let proxies = [1, 2, 3].map(|id| (id, Proxy::default()));
    for (id, proxy) in &proxies {
        cluster.detours.insert(*id, proxy.start(cluster.address(*id)).to_string());
    }
    cluster.start_all();
    let mut shell = cluster.shell();
    // Each letter fills one record.
    let value: String = ["a", "b", "c", "d"].map(|letter| letter.repeat(65_519)).concat();
    for attack in [Attack::Swap, Attack::Drop, Attack::Repeat, Attack::Cut] {
        // Sets a plan of each proxy, and returns the number of attacks that happened since the last time.
        let plan = |plan: fn(&Proxy) -> &Plan, attack| {
            let plans = proxies.iter().map(|(_, proxy)| plan(proxy));
            let left = plans.clone().filter(|plan| plan.take().is_some()).count();
            plans.for_each(|plan| plan.set(attack));
            proxies.len() - left
        };
        plan(|proxy| &proxy.from_clients, Some(attack));
        plan(|proxy| &proxy.from_servers, Some(attack));
        assert_eq!(shell.say(&format!("put {attack:?} {value}")), "ok");
        for id in 1..=3 {
            let key = format!(" {attack:?}=");
            let dump = until("the server has the key", || cluster.dump(id).filter(|dump| dump.contains(&key)));
            assert!(dump.contains(&(key + &value)), "{attack:?}: S{id} stores another value");
        }
        assert!(plan(|proxy| &proxy.from_clients, None) >= 1, "{attack:?}: no request of the client was attacked");
        assert!(plan(|proxy| &proxy.from_servers, None) >= 2, "{attack:?}: a follower was not attacked");

        plan(|proxy| &proxy.answers, Some(attack));
        assert!(shell.say(&format!("get {attack:?}")) == value, "{attack:?}: the client reads another value");
        assert!(plan(|proxy| &proxy.answers, None) >= 1, "{attack:?}: no answer was attacked");
    }
    shell.close();
}

/// For example, the servers run in containers, and the client runs outside.
#[test]
fn a_client_reaches_servers_that_name_each_other_by_addresses_of_their_own() {
    let mut cluster = cluster("inside", 1_000);
    let relay = |id| Proxy { refuses_clients: true, ..Proxy::default() }.start(cluster.address(id)).to_string();
    let inside: BTreeMap<_, _> = (1..=3).map(|id| (id, relay(id))).collect();
    cluster.detours.clone_from(&inside);
    cluster.start(2);
    cluster.start(3);
    cluster.detours.clear();
    assert_eq!(cluster.say(&["incr", "n"]), "1");
    cluster.detours = inside;
    cluster.start(1);
    cluster.detours.clear();
    until("S1 follows", || cluster.dump(1).filter(|dump| dump.starts_with("follows") && dump.ends_with("n=1")));
    // The client asks S1 first, which names the leader.
    assert_eq!(cluster.say(&["incr", "n"]), "2");
}
