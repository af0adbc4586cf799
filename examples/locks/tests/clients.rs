//! Clients that acquire, renew, release and list locks. They repeat each command until a server answers, send some
//! commands to several servers, and sometimes disappear.
//!
//! There are three kinds of locks. Those of the kind `short` end after less than a second. The others never end during
//! a run: clients release the kind `long`, but never the kind `kept`.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::thread::{self, Scope};
use std::time::Duration;

use raftarium_kit::{LIMIT, Random, until_ok, wait_for};

use crate::check::check;
use crate::clock;
use crate::cluster::Cluster;
use crate::history::{Call, History, Operation};
use crate::protocol::{Answer, Ask, Command, Connection, Lock, Reply};
use crate::random;

pub(crate) const CLIENTS: usize = 8;
/// A client that gets no answer for this time reports a violation. It is far above the usual time.
const SILENCE_MAX: Duration = LIMIT;
/// A time to live that never ends during a run.
const LONG_MS: u64 = 1_000_000_000;
/// The longest pause of a client between two commands.
const PAUSE_MAX_MS: u64 = 40;

/// The data of all clients.
#[derive(Default)]
pub(crate) struct Clients {
    history: History,
    /// The current servers.
    pub(crate) servers: Mutex<Vec<SocketAddr>>,
    /// Violations that a client notices by itself.
    reports: Mutex<Vec<String>>,
    answers: AtomicUsize,
    /// The number of attempts that failed, and were repeated.
    pub(crate) failures: AtomicUsize,
    stop: AtomicBool,
    owners: AtomicU64,
}

/// Stops the clients when it is dropped, also after a panic.
pub(crate) struct End<'a>(&'a AtomicBool);

impl Drop for End<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

impl Clients {
    /// Starts all clients. They work until the returned value is dropped.
    pub(crate) fn start<'scope, 'env>(&'env self, seed: u64, scope: &'scope Scope<'scope, 'env>) -> End<'env> {
        self.stop.store(false, Ordering::Relaxed);
        for number in 1..=CLIENTS {
            scope.spawn(move || {
                let mut client = Client::new(self, number, random(&[seed, number as u64]));
                while !self.stop.load(Ordering::Relaxed) && client.work().is_some() {
                    thread::sleep(Duration::from_millis(client.random.below(PAUSE_MAX_MS)));
                }
            });
        }
        End(&self.stop)
    }

    /// Lets the clients work until they have this number of new answers.
    pub(crate) fn work(&self, seed: u64, answers: usize) {
        let goal = self.answered() + answers;
        thread::scope(|scope| {
            let _end = self.start(seed, scope);
            wait_for("the clients have their answers", || self.answered() >= goal || !self.reports().is_empty());
        });
        self.list();
    }

    /// Waits until the working clients get answers. `after` names the last event, for the message of a failure.
    pub(crate) fn wait_for_answers(&self, after: &str) {
        let goal = self.answered() + 20;
        until_ok(&format!("clients get answers after: {after}"), || {
            let answers = self.answered();
            if answers >= goal { Ok(()) } else { Err(format!("{answers} answers instead of {goal}")) }
        });
    }

    /// Tells the clients the current servers.
    pub(crate) fn meet(&self, cluster: &Cluster) {
        *self.servers.lock().expect("no client panics here") = cluster.services();
    }

    /// Returns all locks, or `None` if no server answers.
    pub(crate) fn list(&self) -> Option<BTreeMap<String, Lock>> {
        Client::new(self, 0, random(&[])).list()
    }

    /// Returns the number of answers so far.
    pub(crate) fn answered(&self) -> usize {
        self.answers.load(Ordering::Relaxed)
    }

    /// Returns the longest time from a call to its answer.
    pub(crate) fn slowest(&self) -> Duration {
        let time = |operation: &Operation| operation.answer.as_ref().map(|(ended, _)| *ended - operation.began);
        self.history.read(|history| history.iter().filter_map(time).max().unwrap_or_default())
    }

    /// Returns all violations in the answers. No client may be working.
    pub(crate) fn violations(&self) -> Vec<String> {
        let mut violations = self.reports();
        violations.extend(self.history.read(check));
        violations
    }

    /// Returns the violations that the clients have noticed by themselves.
    fn reports(&self) -> Vec<String> {
        self.reports.lock().expect("no client panics here").clone()
    }

    fn report(&self, violation: String) {
        self.reports.lock().expect("no client panics here").push(violation);
    }
}

struct Client<'a> {
    all: &'a Clients,
    number: usize,
    random: Random,
    connection: Option<Connection>,
    /// The session, and the number of its last command.
    session: Option<(u64, u64)>,
    /// The last commands of the session.
    sent: Vec<Ask>,
    /// Some locks of this client and of others, with their tokens. Many have ended.
    tokens: Vec<(String, u64)>,
}

impl<'a> Client<'a> {
    fn new(all: &'a Clients, number: usize, random: Random) -> Self {
        Self { all, number, random, connection: None, session: None, sent: vec![], tokens: vec![] }
    }

    /// Carries out one operation. Returns `None` if no server answers.
    fn work(&mut self) -> Option<()> {
        if self.random.percent(4) {
            self.list()?;
            return Some(());
        }
        let command = self.command();
        let call = self.all.history.call(self.number, Call::Do(command.clone()));
        let (session, last) = match self.session {
            Some(session) => session,
            None => (self.open()?, 0),
        };
        let ask = Ask::Do { session, sequence: last + 1, command: command.clone() };
        self.session = Some((session, last + 1));
        match self.random.below(100) {
            // Disappear. The command may arrive or not.
            0..=2 => {
                self.send_elsewhere(&ask);
                (self.session, self.connection) = (None, None);
                self.sent.clear();
                return Some(());
            }
            // Two servers get the command at the same time.
            3..=7 => self.send_elsewhere(&ask),
            // A copy of an old command arrives late.
            8..=10 => {
                if let Some(old) = self.random.pick(&self.sent) {
                    self.send_elsewhere(&old);
                }
            }
            _ => {}
        }
        let reply = self.ask(&ask)?;
        self.all.history.answer(call, reply.clone());
        if self.random.percent(5) {
            self.connection = None;
            let again = self.ask(&ask)?;
            if again != reply {
                self.all.report(format!("{ask:?} got two answers: {reply:?}, then {again:?}"));
            }
        }
        if let Reply::Answer(Answer::Held { token, .. }) = reply {
            self.remember(command.name().to_owned(), token);
        }
        self.sent.push(ask);
        if self.sent.len() > 5 {
            self.sent.remove(0);
        }
        Some(())
    }

    /// Chooses the next command.
    fn command(&mut self) -> Command {
        let (kind, count, ttl_ms) = match self.random.below(10) {
            0..=4 => ("short", 4, self.random.below(800)),
            5..=8 => ("long", 4, LONG_MS),
            _ => ("kept", 40, LONG_MS),
        };
        let known = self.random.pick(&self.tokens);
        if self.random.percent(30) {
            self.tokens.retain(|token| Some(token) != known.as_ref());
        }
        match known {
            Some((name, token)) if self.random.percent(60) => {
                let ttl_ms = if name.starts_with("short") { self.random.below(800) } else { LONG_MS };
                if name.starts_with("kept") || self.random.percent(40) {
                    Command::Renew { name, token, ttl_ms }
                } else {
                    Command::Release { name, token }
                }
            }
            _ => {
                let owner = format!("client {}, {}", self.number, self.all.owners.fetch_add(1, Ordering::Relaxed));
                Command::Acquire { name: format!("{kind} {}", self.random.below(count)), owner, ttl_ms }
            }
        }
    }

    fn list(&mut self) -> Option<BTreeMap<String, Lock>> {
        let call = self.all.history.call(self.number, Call::List);
        let reply = self.ask(&Ask::List)?;
        self.all.history.answer(call, reply.clone());
        let Reply::Locks(locks) = reply else { return None };
        let tokens: Vec<_> = locks.iter().map(|(name, lock)| (name.clone(), lock.token)).collect();
        if let Some((name, token)) = self.random.pick(&tokens) {
            self.remember(name, token);
        }
        Some(locks)
    }

    fn remember(&mut self, name: String, token: u64) {
        self.tokens.retain(|(other, _)| *other != name);
        self.tokens.push((name, token));
        if self.tokens.len() > 3 {
            self.tokens.remove(0);
        }
    }

    fn open(&mut self) -> Option<u64> {
        let reply = self.ask(&Ask::Open)?;
        let Reply::Session(session) = reply else { return None };
        Some(session)
    }

    /// Repeats a question until a server answers it.
    fn ask(&mut self, ask: &Ask) -> Option<Reply> {
        let (start, mut last) = (clock::now(), String::new());
        while clock::now() - start < SILENCE_MAX {
            match self.try_ask(ask) {
                Ok(Reply::Error(error)) => last = error,
                Ok(reply) => {
                    let fits = match ask {
                        Ask::Open => matches!(reply, Reply::Session(_)),
                        Ask::Do { .. } => matches!(reply, Reply::Answer(_)),
                        Ask::List => matches!(reply, Reply::Locks(_)),
                    };
                    if !fits {
                        self.all.report(format!("{ask:?} got the answer to another question: {reply:?}"));
                        return None;
                    }
                    self.all.answers.fetch_add(1, Ordering::Relaxed);
                    return Some(reply);
                }
                Err(error) => last = error.to_string(),
            }
            self.connection = None;
            self.all.failures.fetch_add(1, Ordering::Relaxed);
            thread::sleep(Duration::from_millis(20));
        }
        self.all.report(format!("{ask:?} got no answer for {SILENCE_MAX:?}. The last error: {last}"));
        None
    }

    fn try_ask(&mut self, ask: &Ask) -> std::io::Result<Reply> {
        if self.connection.is_none() {
            self.connection = Some(Connection::open(self.server())?);
        }
        let connection = self.connection.as_mut().expect("it is open");
        connection.send(ask)?;
        connection.receive()
    }

    /// Sends a question to any server, and ignores the answer.
    fn send_elsewhere(&mut self, ask: &Ask) {
        // An error means that the question got lost.
        let _ = Connection::open(self.server()).and_then(|mut connection| connection.send(ask));
    }

    fn server(&mut self) -> SocketAddr {
        let servers = self.all.servers.lock().expect("no client panics here");
        self.random.pick(&servers).expect("there are always servers")
    }
}
