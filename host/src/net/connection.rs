//! Connections between servers, and between clients and servers.
//!
//! Each connection carries frames: a length, followed by that many bytes. `raftarium-secure` encrypts them, and checks the
//! key of the other side. Frames arrive complete and in their order, or the connection fails. An attacker can still end a
//! connection after any frame, so the last frames can get lost, like in a crash.
//!
//! No server knows the secret key of another one. But Raft trusts its members, so an attacker who controls one server can
//! still stop the cluster.

use std::io::{self, BufRead, BufReader, ErrorKind, Read};
use std::net::ToSocketAddrs;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use raftarium_core::NodeId;
use raftarium_secure::{Channel, RECORD_MAX};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::net::keys::Identity;
use crate::net::release::Release;
use crate::sys::{Locked, Stream, system};

/// The length of the longest command, in bytes. The server refuses longer ones, because it could not replicate them.
pub const COMMAND_MAX: usize = 8 << 20;
/// The length of the longest frame, in bytes. It has enough space for the longest command and the leader's additions.
const FRAME_MAX: usize = COMMAND_MAX + (1 << 20);

/// The longest time that the opening side waits for the connection, for each address of the server.
const OPEN_MAX: Duration = Duration::from_millis(500);
/// The longest time that a client waits for an answer. Its request may still take effect later.
pub const ANSWER_MAX: Duration = Duration::from_secs(2);
/// The accepting side closes a connection on which nothing arrives for this time.
pub(crate) const IDLE_MAX: Duration = Duration::from_secs(20);

/// The first frame of a connection.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Hello {
    /// The connection is from another server, and carries its messages.
    Peer,
    /// The connection is from a client, and carries its requests and their answers.
    Client,
    /// The connection is from another server, which checks that this server answers at a new address.
    Server,
    /// The connection is from an operator with the key of a server, and carries requests and their answers.
    Operator,
}

/// The first frame, as servers read it. It begins with the variants of [`Hello`].
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) enum Purpose {
    Peer,
    Client,
    Server,
    Operator,
    /// The connection is a [link](super::link) from another server. The [`Release`] of that server follows, since 0.1.7.
    Link,
}

/// An encrypted connection to another process.
#[derive(Debug)]
pub struct Connection {
    way: Way,
    stream: Arc<dyn Stream>,
    /// The other side.
    pub(crate) other: NodeId,
}

#[derive(Debug)]
enum Way {
    Pinned(Pinned),
    #[cfg(feature = "rustls")]
    Tls(crate::net::tls::Stream),
}

/// A connection between two processes that know each other's keys.
#[derive(Debug)]
struct Pinned {
    stream: Arc<dyn Stream>,
    /// Reads several small records with one call to the system. `None` after an error in the middle of a frame. Otherwise,
    /// the rest of that frame could be taken for the next one.
    reader: Mutex<Option<BufReader<Incoming>>>,
    channel: Mutex<Channel>,
    /// The rest of a frame that the system has not taken at once.
    unsent: Mutex<Vec<u8>>,
}

/// The incoming bytes of a stream.
#[derive(Debug)]
pub(crate) struct Incoming(pub(super) Arc<dyn Stream>);

#[cfg(feature = "rustls")]
impl io::Write for Incoming {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write_all(bytes).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Read for Incoming {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer)
    }
}

/// The number of bytes of the length before each frame.
const LENGTH: usize = 4;
/// The longest greeting or record, in bytes.
const BLOCK_MAX: usize = 1 << 16 | 0xff;

impl Connection {
    /// Connects to a server, and sends the first frame. If a name has several addresses, it tries them in their order.
    ///
    /// # Errors
    ///
    /// If the name of the server has no address, the server accepts no connection, or one of the two sides refuses the
    /// other's key.
    pub fn open(address: impl ToSocketAddrs, to: NodeId, identity: &Identity, hello: Hello) -> io::Result<Self> {
        Self::open_for(connect(address)?, to, identity, &hello)
    }

    /// Like [`open`](Self::open), with any first frame.
    pub(crate) fn open_for(
        stream: Arc<dyn Stream>,
        to: NodeId,
        identity: &Identity,
        first: &impl Serialize,
    ) -> io::Result<Self> {
        stream.set_timeout(ANSWER_MAX)?;
        let connection = Self { way: Way::open(Arc::clone(&stream), to, identity)?, stream, other: to };
        connection.send(&encode(first)?)?;
        Ok(connection)
    }

    /// Accepts a connection, and waits for its first frame. Also returns the release of the other side, if that frame tells it.
    pub(crate) fn accept(stream: Arc<dyn Stream>, identity: &Identity) -> io::Result<(Self, Purpose, Option<Release>)> {
        stream.set_timeout(IDLE_MAX)?;
        let (way, other) = Way::accept(Arc::clone(&stream), identity)?;
        let connection = Self { way, stream, other };
        let (purpose, release) = connection.receive_with(|frame| {
            let (purpose, rest) = postcard::take_from_bytes(frame).map_err(io::Error::other)?;
            Ok((purpose, decode(rest).ok()))
        })?;
        Ok((connection, purpose, release))
    }

    /// Sends an [encoded](encode) value as a frame.
    ///
    /// # Errors
    ///
    /// If the connection is closed, or the other side is too slow.
    pub fn send(&self, bytes: &[u8]) -> io::Result<()> {
        match &self.way {
            Way::Pinned(way) => way.send(bytes),
            #[cfg(feature = "rustls")]
            Way::Tls(way) => way.send(bytes),
        }
    }

    /// Begins a frame without waiting. Returns whether all of it has left: if not, the next [`send`](Self::send) begins with
    /// its rest. `None` if the frame was not taken.
    pub(crate) fn offer(&self, bytes: &[u8]) -> io::Result<Option<bool>> {
        match &self.way {
            Way::Pinned(way) => way.offer(bytes),
            #[cfg(feature = "rustls")]
            Way::Tls(_) => Ok(None),
        }
    }

    /// Waits for the next frame, and decodes it.
    ///
    /// # Errors
    ///
    /// If the connection is closed, nothing arrives in time, or the frame is invalid. [`ErrorKind::UnexpectedEof`] means that
    /// the connection ended between two frames.
    pub fn receive<T: DeserializeOwned>(&self) -> io::Result<T> {
        self.receive_with(decode)
    }

    /// Waits for the next frame, and passes its bytes to `read`.
    pub(crate) fn receive_with<T>(&self, read: impl FnOnce(&[u8]) -> io::Result<T>) -> io::Result<T> {
        match &self.way {
            Way::Pinned(way) => read(&way.receive()?[LENGTH..]),
            #[cfg(feature = "rustls")]
            Way::Tls(way) => read(&way.receive()?),
        }
    }

    /// Whether a frame has begun to arrive, or the connection has ended.
    pub(crate) fn has_input(&self) -> bool {
        let is_buffered = match &self.way {
            Way::Pinned(way) => way.reader.locked().as_ref().is_none_or(|reader| !reader.buffer().is_empty()),
            #[cfg(feature = "rustls")]
            Way::Tls(way) => way.has_input(),
        };
        is_buffered || self.stream.is_readable()
    }
}

impl Way {
    fn open(stream: Arc<dyn Stream>, to: NodeId, identity: &Identity) -> io::Result<Self> {
        #[cfg(feature = "rustls")]
        if let Some(tls) = identity.tls() {
            let host = identity.host(to).ok_or_else(|| io::Error::other(format!("{to} has no address")))?;
            let ends = [identity.id(), to];
            return super::tls::Stream::open(tls, Incoming(stream), &host, ends, identity.cluster()).map(Self::Tls);
        }
        let (opening, greeting) = identity.party()?.connect(to.0, system().random()?).map_err(io::Error::other)?;
        write_block(&*stream, &greeting)?;
        let mut reader = BufReader::new(Incoming(Arc::clone(&stream)));
        wait(&mut reader)?;
        let channel = opening.finish(&read_block(&mut reader)?).map_err(io::Error::other)?;
        Ok(Self::Pinned(Pinned::new(stream, reader, channel)))
    }

    fn accept(stream: Arc<dyn Stream>, identity: &Identity) -> io::Result<(Self, NodeId)> {
        #[cfg(feature = "rustls")]
        if let Some(tls) = identity.tls() {
            let (id, cluster, host) = (identity.id(), identity.cluster(), |other| identity.host(other));
            let (way, other) = super::tls::Stream::accept(tls, Incoming(stream), id, cluster, host)?;
            return Ok((Self::Tls(way), other));
        }
        let mut reader = BufReader::new(Incoming(Arc::clone(&stream)));
        let greeting = read_block(&mut reader)?;
        let accepted = identity.party()?.accept(&greeting, system().random()?);
        let (channel, from, answer) = accepted.map_err(io::Error::other)?;
        write_block(&*stream, &answer)?;
        Ok((Self::Pinned(Pinned::new(stream, reader, channel)), NodeId(from)))
    }
}

impl Pinned {
    fn new(stream: Arc<dyn Stream>, reader: BufReader<Incoming>, channel: Channel) -> Self {
        Self { stream, reader: Some(reader).into(), channel: channel.into(), unsent: Mutex::default() }
    }

    fn send(&self, bytes: &[u8]) -> io::Result<()> {
        let mut unsent = self.unsent.locked();
        self.seal(bytes, &mut unsent)?;
        self.stream.write_all(&std::mem::take(&mut *unsent))
    }

    fn offer(&self, bytes: &[u8]) -> io::Result<Option<bool>> {
        let mut unsent = self.unsent.locked();
        if !unsent.is_empty() {
            return Ok(None);
        }
        self.seal(bytes, &mut unsent)?;
        let written = self.stream.write_now(&unsent)?;
        unsent.drain(..written);
        Ok(Some(unsent.is_empty()))
    }

    /// Appends the records of a frame.
    fn seal(&self, bytes: &[u8], to: &mut Vec<u8>) -> io::Result<()> {
        let length = u32::try_from(bytes.len()).map_err(io::Error::other)?.to_le_bytes();
        let (frame, mut channel) = ([&length, bytes].concat(), self.channel.locked());
        frame.chunks(RECORD_MAX).try_for_each(|part| add_block(to, &channel.seal(part).map_err(io::Error::other)?))
    }

    /// Waits for the next frame, and returns it with its length.
    fn receive(&self) -> io::Result<Vec<u8>> {
        let mut place = self.reader.locked();
        let reader = place.as_mut().ok_or_else(|| io::Error::other("the connection has failed in an earlier frame"))?;
        wait(reader)?;
        self.frame(reader).inspect_err(|_| *place = None)
    }

    /// Reads a frame with its length.
    fn frame(&self, reader: &mut impl Read) -> io::Result<Vec<u8>> {
        let mut record = || {
            let sealed = read_block(reader).map_err(|error| match error.kind() {
                ErrorKind::UnexpectedEof => {
                    io::Error::new(ErrorKind::ConnectionAborted, "the connection ended in a frame")
                }
                _ => error,
            })?;
            self.channel.locked().open_next(&sealed).map_err(io::Error::other)
        };
        let (mut part, mut frame) = (record()?, vec![]);
        let length = part.first_chunk::<LENGTH>().ok_or_else(|| io::Error::other("the frame has no length"))?;
        let end = LENGTH + allowed(usize::try_from(u32::from_le_bytes(*length)).map_err(io::Error::other)?)?;
        loop {
            // The sender fills all records of a frame except the last one.
            let expected = RECORD_MAX.min(end - frame.len());
            if part.len() != expected {
                return Err(io::Error::other(format!("the record has {} bytes instead of {expected}", part.len())));
            }
            frame.append(&mut part);
            if frame.len() == end {
                return Ok(frame);
            }
            part = record()?;
        }
    }
}

/// Connects to the first address that answers.
pub(crate) fn connect(address: impl ToSocketAddrs) -> io::Result<Arc<dyn Stream>> {
    let mut last = io::Error::other("the name has no address");
    for address in address.to_socket_addrs()? {
        match system().connect(address, OPEN_MAX) {
            Ok(stream) => return Ok(stream),
            Err(error) => last = error,
        }
    }
    Err(last)
}

/// Waits until bytes arrive. After a timeout, the caller can wait again.
pub(crate) fn wait(reader: &mut impl BufRead) -> io::Result<()> {
    loop {
        match reader.fill_buf() {
            Ok([]) => return Err(io::Error::new(ErrorKind::UnexpectedEof, "the other side has closed the connection")),
            Ok(_) => return Ok(()),
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}

/// Writes a block of bytes with its length.
pub(super) fn write_block(stream: &dyn Stream, block: &[u8]) -> io::Result<()> {
    let mut bytes = vec![];
    add_block(&mut bytes, block)?;
    stream.write_all(&bytes)
}

fn add_block(to: &mut Vec<u8>, block: &[u8]) -> io::Result<()> {
    to.extend(u32::try_from(block.len()).map_err(io::Error::other)?.to_le_bytes());
    to.extend(block);
    Ok(())
}

pub(super) fn read_block(stream: &mut impl Read) -> io::Result<Vec<u8>> {
    let mut length = [0; 4];
    stream.read_exact(&mut length)?;
    let length = usize::try_from(u32::from_le_bytes(length)).map_err(io::Error::other)?;
    if length > BLOCK_MAX {
        return Err(io::Error::other(format!("the block has {length} bytes, but the limit is {BLOCK_MAX}")));
    }
    let mut bytes = vec![0; length];
    stream.read_exact(&mut bytes)?;
    Ok(bytes)
}

/// Encodes a value for [`Connection::send`].
///
/// # Errors
///
/// If the value is too long for a frame.
pub fn encode<T: Serialize>(value: &T) -> io::Result<Vec<u8>> {
    let bytes = postcard::to_vec(value).map_err(io::Error::other)?;
    allowed(bytes.len())?;
    Ok(bytes)
}

pub(crate) fn decode<T: DeserializeOwned>(frame: &[u8]) -> io::Result<T> {
    postcard::from_bytes(frame).map_err(io::Error::other)
}

pub(crate) fn allowed(length: usize) -> io::Result<usize> {
    if length > FRAME_MAX {
        return Err(io::Error::other(format!("the frame has {length} bytes, but the limit is {FRAME_MAX}")));
    }
    Ok(length)
}

#[cfg(test)]
mod tests;
