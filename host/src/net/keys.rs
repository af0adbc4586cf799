//! The keys of servers and clients.
//!
//! ```text
//! DIR/keys/S1.secret    the private keys of S1. Only S1 needs this file
//! DIR/keys/S1.public    its public keys. Copy this file to the machines of all other servers and clients
//! ```
//!
//! The files are read again for each connection, so keys can change while everything runs. A new file is durable before it
//! replaces an old one.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use raftarium_core::{ClusterId, NodeId};
use raftarium_secure::{Party, PrivateKey, PublicKey};

use crate::peer::Peer;
use crate::peer::{hex, parse_key};
use crate::sys::files;
use crate::sys::{self, Locked, system};

/// The clients of this machine share one identity. Servers have numbers from 1.
pub const CLIENT: NodeId = NodeId(0);
/// Every process has read the files again after this time, because no handshake takes longer.
const SPREAD: Duration = Duration::from_secs(1);

/// The files that [`Identity::create`] has written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Created {
    /// No file was missing.
    Nothing,
    /// All that were missing.
    Missing,
    /// This secret file, because it was empty. The server has a new key.
    Again(PathBuf),
}

/// A server, or the clients of this machine.
#[derive(Clone, Debug)]
pub struct Identity {
    dir: PathBuf,
    cluster: ClusterId,
    id: NodeId,
    /// The keys that were read last. A server in a flood of connections may have no free file handles to read them again.
    last: Arc<Mutex<Option<Party>>>,
    /// The servers that are known from the membership of the cluster.
    learned: Arc<Mutex<BTreeMap<u64, Peer>>>,
    /// The servers that the cluster has removed. They can only learn of their removal.
    removed: Arc<Mutex<BTreeSet<NodeId>>>,
    #[cfg(feature = "rustls")]
    tls: Option<crate::net::tls::Tls>,
}

#[cfg(test)]
mod tests;

impl Identity {
    /// Returns an identity whose keys are in `dir`.
    #[must_use]
    pub fn new(dir: &Path, cluster: ClusterId, id: NodeId) -> Self {
        Self {
            dir: dir.join("keys"),
            cluster,
            id,
            last: Arc::default(),
            learned: Arc::default(),
            removed: Arc::default(),
            #[cfg(feature = "rustls")]
            tls: None,
        }
    }

    /// Returns the number of the server. Clients have [`CLIENT`].
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// Creates a key, if there is none. Replaces a file that a crash has left without content.
    ///
    /// # Errors
    ///
    /// If a file can't be read or written.
    pub fn create(&self) -> io::Result<Created> {
        files::create_folder(&self.dir)?;
        let [secret, public] = ["secret", "public"].map(|kind| self.file(kind));
        let is_empty = system().exists(&secret) && !has_keys(&secret)?;
        let is_elsewhere = self.id == CLIENT && !system().exists(&secret) && has_keys(&public)?;
        if is_elsewhere || has_keys(&secret)? && has_keys(&public)? {
            return Ok(Created::Nothing);
        }
        self.write(&if has_keys(&secret)? { self.secret()? } else { vec![new_key()?] })?;
        Ok(if is_empty { Created::Again(secret) } else { Created::Missing })
    }

    /// Returns the task of the operator after a change of the key, as a sentence.
    #[must_use]
    pub fn copies(&self) -> String {
        let public = self.file("public");
        let secret = if self.id == CLIENT {
            format!(", and {} to other clients", self.file("secret").display())
        } else {
            String::new()
        };
        format!("Other machines refuse {} until you copy {} to them{secret}", self.id, public.display())
    }

    /// Notes the key and the address of another server.
    pub(crate) fn learn(&self, id: NodeId, peer: Peer) {
        self.learned.locked().insert(id.0, peer);
    }

    /// Returns an identity that knows only this other server.
    pub(crate) fn knowing(&self, id: NodeId, peer: Peer) -> Self {
        Self { last: Arc::default(), learned: Arc::new(Mutex::new([(id.0, peer)].into())), ..self.clone() }
    }

    pub(crate) fn set_removed(&self, id: NodeId, is_removed: bool) {
        if is_removed {
            self.removed.locked().insert(id)
        } else {
            self.removed.locked().remove(&id)
        };
    }

    pub(crate) fn is_removed(&self, id: NodeId) -> bool {
        self.removed.locked().contains(&id)
    }

    /// Returns the public key that the others need.
    pub(crate) fn public(&self) -> io::Result<PublicKey> {
        let keys = self.secret()?;
        keys.first().map(PrivateKey::public).ok_or_else(|| io::Error::other(format!("{} has no key", self.id)))
    }

    /// Replaces the key without refusing a connection.
    ///
    /// # Errors
    ///
    /// If a file can't be read or written.
    pub fn rotate(&self) -> io::Result<()> {
        let old = self.secret()?;
        let new = new_key()?;
        let both = |one: &PrivateKey, other: &PrivateKey| [one.clone(), other.clone()];
        let last = old.first().ok_or_else(|| io::Error::other(format!("{} has no key", self.id)))?;
        // All others learn the new key before anybody uses it, and forget the old one only after that.
        self.write(&both(last, &new))?;
        system().sleep(SPREAD);
        self.write(&both(&new, last))?;
        system().sleep(SPREAD);
        self.write(&[new])
    }

    /// Returns the current keys of this process and of all others.
    pub(crate) fn party(&self) -> io::Result<Party> {
        let mut last = self.last.locked();
        match (self.read_all(), &*last) {
            (Ok(party), _) => Ok(last.insert(party).clone()),
            (Err(_), Some(party)) => Ok(party.clone()),
            (Err(error), None) => Err(error),
        }
    }

    fn read_all(&self) -> io::Result<Party> {
        let mut peers = BTreeMap::new();
        for path in system().list(&self.dir)? {
            let id = path.file_stem().and_then(|name| name.to_str()?.strip_prefix('S')?.parse().ok());
            if let Some(id) = id.filter(|_| path.extension().is_some_and(|kind| kind == "public")) {
                peers.insert(id, read(&path)?.into_iter().map(PublicKey).collect());
            }
        }
        for (&id, peer) in &*self.learned.locked() {
            let keys: &mut Vec<_> = peers.entry(id).or_default();
            keys.extend(peer.key.filter(|key| !keys.contains(key)));
        }
        Ok(Party { cluster: self.cluster.0.into(), id: self.id.0, keys: self.secret()?, peers })
    }

    fn secret(&self) -> io::Result<Vec<PrivateKey>> {
        Ok(read(&self.file("secret"))?.into_iter().map(PrivateKey::new).collect())
    }

    /// Writes the keys in both files, in this order. The others must never know a public key that its owner lacks. So the
    /// secret file gets new keys before the public one, and loses old keys after it.
    fn write(&self, keys: &[PrivateKey]) -> io::Result<()> {
        let known = self.secret().unwrap_or_default();
        let more: Vec<_> = keys.iter().chain(known.iter().filter(|key| !keys.contains(key))).cloned().collect();
        let secret = |keys: &[PrivateKey]| keys.iter().map(|key| line(key.bytes())).collect::<String>();
        let replace = |kind, text: String| files::replace(&self.file(kind), files::OWNER, text.as_bytes()).map(drop);
        replace("secret", secret(&more))?;
        replace("public", keys.iter().map(|key| line(&key.public().0)).collect())?;
        replace("secret", secret(keys))
    }

    fn file(&self, kind: &str) -> PathBuf {
        self.dir.join(format!("{}.{kind}", self.id))
    }
}

#[cfg(feature = "rustls")]
impl Identity {
    /// Uses certificates instead of keys.
    pub(crate) fn with_tls(self, tls: Option<crate::net::tls::Tls>) -> Self {
        Self { tls, ..self }
    }

    pub(crate) const fn tls(&self) -> Option<&crate::net::tls::Tls> {
        self.tls.as_ref()
    }

    pub(crate) const fn cluster(&self) -> ClusterId {
        self.cluster
    }

    /// Returns the host name or the IP address of a server.
    pub(crate) fn host(&self, id: NodeId) -> Option<String> {
        Some(self.learned.locked().get(&id.0)?.address.host())
    }
}

fn new_key() -> io::Result<PrivateKey> {
    system().random().map(PrivateKey::new)
}

fn line(key: &[u8; 32]) -> String {
    hex(key) + "\n"
}

/// Whether a file has any content. After a crash, new files can be empty or full of zeros.
fn has_keys(path: &Path) -> io::Result<bool> {
    match system().read(path) {
        Ok(content) => Ok(content.iter().any(|byte| !matches!(byte, 0 | b'\n'))),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
        Err(error) => Err(error),
    }
}

/// Reads keys, one per line.
fn read(path: &Path) -> io::Result<Vec<[u8; 32]>> {
    let invalid = || io::Error::other(format!("{}: a key has 64 hexadecimal digits", path.display()));
    let text =
        sys::read_text(path).map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", path.display())))?;
    text.lines().map(|line| parse_key(line).ok_or_else(invalid)).collect()
}
