//! A client that repeats each request until a server answers it. Its session ensures that each command is applied only
//! once.

use std::thread;
use std::time::Duration;

use raftarium::Address;
use raftarium::wire::{Addresses, Connection, Hello, Identity, encode};
use raftarium_core::NodeId;
use raftarium_core::sessions::{self, Envelope, Sequence, SessionId};

use crate::Result;
use crate::clock::Clock;
use crate::request::{Answer, Applied, Request};
use crate::store::{Command, Response};

/// The time after which a client gives up.
const RETRY_MAX: Duration = Duration::from_secs(60);

pub(crate) struct Client {
    addresses: Addresses,
    /// The addresses that the servers use. They are newer if a server has moved, but may work only between servers.
    named: Addresses,
    identity: Identity,
    /// The server that the client asks.
    server: NodeId,
    connection: Option<Connection>,
    session: Option<SessionId>,
    last: Sequence,
}

impl Client {
    pub(crate) fn new(addresses: Addresses, identity: Identity) -> Self {
        let server = *addresses.keys().next().expect("a parsed list is never empty");
        Self {
            addresses,
            named: Addresses::new(),
            identity,
            server,
            connection: None,
            session: None,
            last: Sequence(0),
        }
    }

    /// Notes the address that the servers use for a server.
    pub(crate) fn learn(&mut self, server: NodeId, address: Address) {
        self.addresses.entry(server).or_insert_with(|| address.clone());
        self.named.insert(server, address);
    }

    /// Applies a command once, even if the client has to repeat the request.
    pub(crate) fn command(&mut self, command: &Command) -> Result<Response> {
        let session = self.open_session()?;
        self.last = Sequence(self.last.0 + 1);
        // The client sends one command at a time, so it has all earlier answers.
        let (sequence, answered_below) = (self.last, self.last);
        let command = postcard::to_vec(command)?.into();
        match self.propose(sessions::Request::Command { session, sequence, answered_below, command })? {
            Applied::Answered(response) => Ok(response),
            Applied::Refused(error) => Err(format!("{error}; the command may have been applied, or not").into()),
            other @ (Applied::Opened(_) | Applied::Done) => Err(format!("{other:?} is no answer to a command").into()),
        }
    }

    pub(crate) fn get(&mut self, key: &str) -> Result<Option<String>> {
        let answer = self.ask(&Request::Get(key.into()))?;
        let Answer::Value(value) = answer else { return Err(format!("{answer:?} is no value").into()) };
        Ok(value)
    }

    /// Closes the session. A session that stays open expires after an hour.
    pub(crate) fn close(mut self) -> Result<()> {
        let Some(session) = self.session else { return Ok(()) };
        self.propose(sessions::Request::Close { session }).map(drop)
    }

    fn open_session(&mut self) -> Result<SessionId> {
        if let Some(session) = self.session {
            return Ok(session);
        }
        // A repeated request may open a second session. It stays unused, and expires.
        let applied = self.propose(sessions::Request::Open)?;
        let Applied::Opened(session) = applied else { return Err(format!("{applied:?} is no session").into()) };
        Ok(*self.session.insert(session))
    }

    fn propose(&mut self, request: sessions::Request) -> Result<Applied> {
        let answer = self.ask(&Request::Propose(Envelope::from(request).encode()))?;
        let Answer::Applied(applied) = answer else { return Err(format!("{answer:?} is no result").into()) };
        Ok(applied)
    }

    /// Asks one server after the other until one of them answers.
    pub(crate) fn ask(&mut self, request: &Request) -> Result<Answer> {
        let (clock, bytes) = (Clock::start(), encode(request)?);
        loop {
            let failure = match self.try_ask(&bytes) {
                Ok(Answer::Again(why)) => why,
                Ok(Answer::Refused(why)) => return Err(why.into()),
                Ok(answer) => return Ok(answer),
                Err(error) => format!("{}: {error}", self.server),
            };
            if clock.elapsed() > RETRY_MAX {
                return Err(format!("no answer for {RETRY_MAX:?}; the last failure was: {failure}").into());
            }
            thread::sleep(Duration::from_millis(30));
            self.turn_to(self.next_server());
        }
    }

    /// Asks only this server, and only once.
    pub(crate) fn ask_only(&mut self, server: NodeId, request: &Request) -> Result<Answer> {
        self.turn_to(server);
        self.try_ask(&encode(request)?)
    }

    fn try_ask(&mut self, request: &[u8]) -> Result<Answer> {
        let connection = match self.connection.take() {
            Some(connection) => connection,
            None => self.connect()?,
        };
        connection.send(request)?;
        let answer = connection.receive()?;
        // After an error, the connection is closed. Otherwise, a late answer could be taken for the answer to the next
        // request.
        self.connection = Some(connection);
        Ok(answer)
    }

    fn connect(&self) -> Result<Connection> {
        let open = |address: &Address| Connection::open(address, self.server, &self.identity, Hello::Client);
        let address = self.addresses.get(&self.server).ok_or("it is not known")?;
        let named = self.named.get(&self.server).filter(|named| *named != address);
        Ok(named.map_or_else(|| open(address), |named| open(named).or_else(|_| open(address)))?)
    }

    fn turn_to(&mut self, server: NodeId) {
        (self.server, self.connection) = (server, None);
    }

    fn next_server(&self) -> NodeId {
        let mut later = self.addresses.keys().filter(|&&server| server > self.server);
        *later.next().or(self.addresses.keys().next()).unwrap_or(&self.server)
    }
}
