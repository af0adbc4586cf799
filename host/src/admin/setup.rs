//! Creates the files of servers.

use std::path::{Path, PathBuf};

use raftarium_core::{
    ClusterId, DurableState, EntryId, HardState, LogIndex, Membership, NodeId, Payload, Recovered, Term,
};

use crate::address::Address;
use crate::error::Result;
use crate::machine::StateMachine;
use crate::net::keys::Identity;
use crate::peer::{Peer, Servers};
use crate::storage::files;
use crate::storage::later::Later;
use crate::storage::{self, SERVERS, Storage};
use crate::sys::{self, system};

/// Creates the key of a new server, and returns the line that describes the server for all others. Lines of several servers are
/// a list for [`create`] and [`join`].
///
/// `address` is for the other servers. `info` is any text in one line, for example the address for clients. Another call for
/// the same folder keeps the key.
///
/// ```
/// # let folder = raftarium_kit::Folder::new("doc");
/// let line = raftarium::key(&folder, 1, "10.0.0.1:7101".parse()?, "10.0.0.1:8080")?;
/// assert!(line.starts_with("1 10.0.0.1:7101 ") && line.ends_with(" 10.0.0.1:8080"));
/// # Ok::<(), Box<dyn std::error::Error + Send + Sync>>(())
/// ```
///
/// # Errors
///
/// If the folder belongs to another server, or can't be written.
pub fn key(folder: impl AsRef<Path>, id: u64, address: Address, info: &str) -> Result<String> {
    let folder = folder.as_ref();
    if id == 0 {
        return Err("the number of a server is at least 1".into());
    }
    if info.contains(['\n', '\r']) || info.trim() != info {
        return Err("the info of a server is one line, without spaces around it".into());
    }
    if let Some(other) = owner(folder)?.filter(|other| other.0 != id) {
        return Err(format!("{}: belongs to {other}. Choose another folder for S{id}", folder.display()).into());
    }
    let identity = Identity::new(folder, ClusterId::default(), NodeId(id));
    identity.create()?;
    let peer = Peer { address, key: Some(identity.public()?), info: info.into() };
    let line = format!("{id} {peer}");
    // The membership of the cluster stores this text.
    if peer.to_string().len() > raftarium_core::CONTEXT_MAX {
        return Err("the address and the info are too long together: 180 bytes are allowed".into());
    }
    // A server that joins a cluster has to know its own address.
    files::replace(&line_path(folder, NodeId(id)), files::ALL, line.as_bytes())?;
    Ok(line)
}

fn line_path(folder: &Path, id: NodeId) -> PathBuf {
    folder.join("keys").join(format!("{id}.line"))
}

/// Creates the files of a server in a new cluster. `servers` has the line of each server from [`key`]. Call this with the same
/// lines for each of them.
///
/// # Errors
///
/// If the folder has no key or already has a server, or if the list is invalid.
pub fn create(folder: impl AsRef<Path>, servers: &str) -> Result<()> {
    let folder = folder.as_ref();
    let (id, servers) = prepare(folder, servers)?;
    if !servers.peers.iter().any(|(listed, _)| *listed == id) {
        return Err(format!("{id} is not in the list. A server that joins an existing cluster needs `join`").into());
    }
    let state = DurableState::new(members(&servers)?);
    begin(folder, id, &servers, &state)
}

/// Creates the files of a server that will join an existing cluster. `servers` has the lines of its members, as the command
/// `status --servers` prints them. Start the server, then [add](crate::Raft::add) it.
///
/// # Errors
///
/// If the folder has no key or already has a server, or if the list is invalid.
pub fn join(folder: impl AsRef<Path>, servers: &str) -> Result<()> {
    let folder = folder.as_ref();
    let is_numbered = servers.parse::<Servers>()?.cluster.is_some();
    let (id, mut servers) = prepare(folder, servers)?;
    if !is_numbered {
        let missing = "the list lacks the number of the cluster. `status FOLDER --servers` prints a complete list";
        return Err(missing.into());
    }
    servers.peers.retain(|(listed, _)| *listed != id);
    if servers.peers.is_empty() {
        return Err("the list has no members of a cluster".into());
    }
    let own = sys::read_text(&line_path(folder, id)).map_err(|error| format!("the line of {id}: {error}"))?;
    servers.peers.extend(own.parse::<Servers>()?.peers);
    begin(folder, id, &servers, &DurableState::new(Membership::empty()))
}

/// Creates the files of a server in a new cluster that starts with the data of a [backup](crate::Raft::backup). Call this with
/// the same backup and the same lines for each server, as for [`create`].
///
/// # Errors
///
/// As for [`create`], and if the backup is damaged or belongs to another service.
pub fn restore<M: StateMachine>(folder: impl AsRef<Path>, servers: &str, backup: &[u8]) -> Result<()> {
    let folder = folder.as_ref();
    let (last, state) = storage::backup::read::<M>(backup)?;
    let (id, servers) = prepare(folder, servers)?;
    let term = Term(1);
    let hard_state = HardState { term, vote: None, commit: last };
    // A backup of an empty cluster has no entry.
    let base = EntryId::new(last.max(LogIndex(1)), term);
    let start = DurableState { hard_state, base, applied: base.index, ..DurableState::new(members(&servers)?) };
    let snapshot = [state, &crc32fast::hash(state).to_le_bytes()].concat();
    files::replace(&storage::snapshot_path(folder, base), files::ALL, &snapshot)?;
    begin(folder, id, &servers, &start)
}

/// Creates the files of a server whose keys are elsewhere. A server without `voters` joins an existing cluster.
///
/// # Errors
///
/// If there are files already, or the folder can't be written.
pub fn create_files(folder: impl AsRef<Path>, id: u64, voters: &[u64]) -> Result<()> {
    let voters = voters.iter().copied().map(NodeId);
    let membership = if voters.len() == 0 { Membership::empty() } else { Membership::new(voters)? };
    Storage::create(folder.as_ref(), NodeId(id), &DurableState::new(membership))
}

/// Makes a server the only member of a new cluster, after the majority of the old one is lost for good. It keeps all its
/// entries. Entries that only the lost servers had are gone. Returns a sentence about it.
///
/// Choose the server with the newest log, and add new servers afterwards. The new cluster has another number, so a lost server
/// that comes back can't disturb it.
///
/// # Errors
///
/// If the server runs, or its files are damaged.
pub fn recover<M: StateMachine>(folder: impl AsRef<Path>) -> Result<String> {
    let folder = folder.as_ref();
    let mut servers = Servers::read(&folder.join(SERVERS))?;
    let (mut storage, mut state, _) = Storage::open::<M>(folder, None, Later::start()?)?;
    let id = storage.id();
    let context = latest(&state).context(id).map(|context| (id, context.to_vec()));
    let Recovered { last, .. } = state.recover(Membership::new([id])?.with_contexts(context)?)?;
    storage.start(&state)?;
    // Some programs keep the number of the cluster elsewhere.
    if let Some(cluster) = servers.cluster {
        servers.cluster = Some(cluster.wrapping_add(1));
        files::replace(&folder.join(SERVERS), files::ALL, servers.to_string().as_bytes())?;
    }
    Ok(format!("{id} keeps all entries up to {last}. If the lost servers committed entries after it, those are gone"))
}

/// Returns the newest membership in a log.
pub(crate) fn latest(state: &DurableState) -> &Membership {
    let newest = state.entries.iter().rev().find_map(|entry| match &entry.payload {
        Payload::Membership(membership) => Some(&**membership),
        Payload::Command(_) | Payload::NoOp => None,
    });
    newest.unwrap_or(&state.membership)
}

/// Returns the server to which the key in a folder belongs.
pub(crate) fn owner(folder: &Path) -> Result<Option<NodeId>> {
    let keys = folder.join("keys");
    if !system().exists(&keys) {
        return Ok(None);
    }
    let mut owner = None;
    for path in system().list(&keys)? {
        let name = path.file_name().unwrap_or_default();
        let number = name.to_str().and_then(|name| name.strip_prefix('S')?.strip_suffix(".secret")?.parse().ok());
        owner = owner.or(number.map(NodeId));
    }
    Ok(owner)
}

/// Checks that a folder has a key and nothing else, and that the list of servers fits to it.
fn prepare(folder: &Path, servers: &str) -> Result<(NodeId, Servers)> {
    let folder_name = folder.display();
    let id = owner(folder)?.ok_or_else(|| format!("{folder_name}: has no key. Create it with `key`"))?;
    if Storage::exists(folder) {
        return Err(format!("{folder_name}: {id} exists already").into());
    }
    if system().exists(&folder.join(SERVERS)) {
        return Err(format!(
            "{folder_name}/log: not found, but {id} was created before. A server that has lost its log must come back under \
             a new number, because it has forgotten its votes"
        )
        .into());
    }
    let mut servers: Servers = servers.parse()?;
    let key = Identity::new(folder, ClusterId::default(), id).public()?;
    for (listed, peer) in &servers.peers {
        let Some(listed_key) = peer.key else { return Err(format!("{listed} has no key in the list").into()) };
        if *listed == id && listed_key != key {
            return Err(format!("{id} has another key in the list than in {folder_name}").into());
        }
    }
    servers.cluster = Some(servers.cluster());
    Ok((id, servers))
}

fn members(servers: &Servers) -> Result<Membership> {
    let contexts = servers.peers.iter().map(|(id, peer)| (*id, peer.to_string()));
    Ok(Membership::new(servers.peers.iter().map(|(id, _)| *id))?.with_contexts(contexts)?)
}

fn begin(folder: &Path, id: NodeId, servers: &Servers, state: &DurableState) -> Result<()> {
    // A server without this file was never created. So it comes first.
    files::replace(&folder.join(SERVERS), files::ALL, servers.to_string().as_bytes())?;
    Storage::create(folder, id, state)
}
