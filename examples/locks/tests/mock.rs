//! A lock service in this process, with a mistake. The check must notice each mistake.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use crate::clock;
use crate::protocol::{Answer, Ask, Command, Lock, Reply};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Mistake {
    None,
    /// Every 100th command is forgotten after its answer.
    ForgetsWrites,
    /// A repeated command is applied again.
    AppliesAgain,
    /// Every tenth list is the one before.
    StaleLists,
    /// A new holder can get the token of the previous one.
    RepeatsTokens,
    /// Locks end a bit before their time.
    EndsEarly,
    /// Every 50th renewal is answered, but has no effect.
    LosesRenewals,
    /// Two clients can get the same free lock.
    TwoHolders,
}

#[derive(Default)]
struct Server {
    locks: BTreeMap<String, Lock>,
    /// The last command of each session, and its answer.
    sessions: BTreeMap<u64, (u64, Option<Answer>)>,
    index: u64,
    lists: u64,
    last_list: BTreeMap<String, Lock>,
}

/// Starts the service on a free port. It ends with the process.
pub(crate) fn start(mistake: Mistake) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let address = listener.local_addr().expect("it is bound");
    let server = Arc::new(Mutex::new(Server::default()));
    thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let server = Arc::clone(&server);
            thread::spawn(move || serve(&stream, &server, mistake));
        }
    });
    address
}

fn serve(mut stream: &TcpStream, server: &Mutex<Server>, mistake: Mistake) {
    for line in BufReader::new(stream).lines().map_while(Result::ok) {
        let ask = serde_json::from_str(&line).expect("the clients are correct");
        let reply = server.lock().expect("no thread panics here").answer(ask, mistake);
        let line = serde_json::to_string(&reply).expect("plain data") + "\n";
        if stream.write_all(line.as_bytes()).is_err() {
            return;
        }
    }
}

impl Server {
    fn answer(&mut self, ask: Ask, mistake: Mistake) -> Reply {
        self.index += 1;
        match ask {
            Ask::Open => {
                self.sessions.insert(self.index, (0, None));
                Reply::Session(self.index)
            }
            Ask::Do { session, sequence, command } => {
                let (last, answer) = self.sessions[&session].clone();
                match answer {
                    Some(answer) if last == sequence && mistake != Mistake::AppliesAgain => Reply::Answer(answer),
                    _ if last > sequence => Reply::Error("the command is old".into()),
                    _ => {
                        let before = self.locks.clone();
                        let answer = self.apply(command, mistake);
                        if mistake == Mistake::ForgetsWrites && self.index.is_multiple_of(100) {
                            self.locks = before;
                        }
                        self.sessions.insert(session, (sequence, Some(answer.clone())));
                        Reply::Answer(answer)
                    }
                }
            }
            Ask::List => {
                self.lists += 1;
                let now = now();
                self.locks.retain(|_, lock| lock.until_ms > now);
                let last = std::mem::replace(&mut self.last_list, self.locks.clone());
                let is_stale = mistake == Mistake::StaleLists && self.lists.is_multiple_of(10);
                Reply::Locks(if is_stale { last } else { self.last_list.clone() })
            }
        }
    }

    fn apply(&mut self, command: Command, mistake: Mistake) -> Answer {
        let now = now();
        let early = if mistake == Mistake::EndsEarly { 20 } else { 0 };
        self.locks.retain(|_, lock| lock.until_ms > now + early);
        match command {
            Command::Acquire { name, owner, ttl_ms } => {
                let is_blind = mistake == Mistake::TwoHolders && self.index.is_multiple_of(50);
                if let Some(Lock { owner, until_ms, .. }) = self.locks.get(&name).cloned().filter(|_| !is_blind) {
                    return Answer::Taken { owner, until_ms };
                }
                let token = if mistake == Mistake::RepeatsTokens { self.index / 4 } else { self.index };
                let until_ms = now + ttl_ms;
                self.locks.insert(name, Lock { owner, token, until_ms });
                Answer::Held { token, until_ms }
            }
            Command::Renew { name, token, ttl_ms } => {
                let is_lost = mistake == Mistake::LosesRenewals && self.index.is_multiple_of(50);
                match self.locks.get_mut(&name).filter(|lock| lock.token == token) {
                    Some(lock) => {
                        let until_ms = now + ttl_ms;
                        lock.until_ms = if is_lost { lock.until_ms } else { until_ms };
                        Answer::Held { token, until_ms }
                    }
                    None => Answer::NotYours,
                }
            }
            Command::Release { name, token } => match self.locks.get(&name) {
                Some(lock) if lock.token == token => {
                    self.locks.remove(&name);
                    Answer::Released
                }
                _ => Answer::NotYours,
            },
        }
    }
}

fn now() -> u64 {
    u64::try_from(clock::now().as_millis()).expect("small") + 1_000_000
}

mod tests {
    use raftarium_kit::wait_for;

    use super::*;
    use crate::clients::Clients;

    /// Returns the clients of a new server.
    fn clients(mistake: Mistake) -> Clients {
        let clients = Clients::default();
        clients.servers.lock().expect("no client yet").push(start(mistake));
        clients
    }

    #[test]
    fn a_correct_server_passes() {
        let clients = clients(Mistake::None);
        clients.work(1, 2_000);
        assert_eq!(clients.violations(), [""; 0]);
    }

    #[test]
    fn each_broken_server_is_noticed() {
        use Mistake::{AppliesAgain, EndsEarly, ForgetsWrites, LosesRenewals, RepeatsTokens, StaleLists, TwoHolders};
        let mistakes = [ForgetsWrites, AppliesAgain, StaleLists, RepeatsTokens, EndsEarly, LosesRenewals, TwoHolders];
        thread::scope(|scope| {
            for mistake in mistakes {
                // The timing decides when a mistake shows in the answers.
                scope.spawn(move || {
                    let (clients, mut seed) = (clients(mistake), 0);
                    wait_for(&format!("{mistake:?} is noticed"), || {
                        seed += 1;
                        clients.work(seed, 400);
                        !clients.violations().is_empty()
                    });
                });
            }
        });
    }
}
