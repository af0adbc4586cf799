//! The files of a server.
//!
//! ```text
//! DIR/lock                   locked while the server runs
//! DIR/log                    the start of the log, then every later write
//! DIR/snapshot-INDEX-TERM    the state machine at the start of the log
//! DIR/log-INDEX-TERM         the previous log, until that snapshot is complete
//! DIR/incoming               the received part of a leader's snapshot
//! ```
//!
//! `docs/contributing/stored-data.md` lists all others. A file that replaces another has its name plus `.new` until it
//! is complete, except for `incoming`. A running server overwrites `applied`, `last-applied` and `hash` in place.
//!
//! A module has the name of the file that it writes, and [`skips`] has the three files of a skip. The threads [`disk`] and
//! [`background`] write the log and the snapshots. The state machine's thread writes `applied` and `last-applied` itself,
//! before it answers.
//!
//! A compaction starts a new log first, so that later writes are safe in it. Then it writes the snapshot, which can
//! take long. Until the snapshot file gets its final name, a restart also needs the previous log. The installation of a
//! leader's snapshot has the opposite order: the file gets its name first, and takes effect when a new log starts from
//! it. In both cases, a single rename decides, so a crash leaves the old state or the new one.
//!
//! For example, a compaction up to entry 500 of term 3 keeps `log` as `log-500-3`, starts a new `log` after entry 500, and writes
//! `snapshot-500-3.new`. After a crash at this point, the start joins the two logs, and uses the previous snapshot. Once the file
//! is called `snapshot-500-3`, the previous log and the previous snapshot are deleted.
//!
//! Each start writes a new log. After a failed sync, the system can still return data that is not on the disk, and a
//! later sync does not save it. The new log makes all data durable that the server has read.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use raftarium_core::{Boot, DurableState, Entry, EntryId, HardState, LogIndex, NodeId, Persist, ReceivedChunk};
use serde::{Deserialize, Serialize};

use crate::encoding::compact::postcard_problem;
use crate::error::Result;
use crate::state::any::DecodeState;
use crate::state::spool::{self, Spool};
use crate::storage::applied::AppliedFiles;
use crate::storage::background::Background;
use crate::storage::hash::HashFile;
use crate::storage::log::{Corrupt, Found, LogFile};
use crate::storage::snapshot::Snapshot;
use crate::sys::{self, File, files, system};

pub(crate) mod applied;
pub(crate) mod background;
pub(crate) mod backup;
pub(crate) mod disk;
pub(crate) mod hash;
mod last_applied;
pub(crate) mod log;
#[cfg(test)]
mod power_cuts;
pub(crate) mod skips;
pub(crate) mod snapshot;
pub(crate) mod terms;
#[cfg(test)]
mod tests;

/// The name of the file with the servers that this server knows.
pub(crate) const SERVERS: &str = "servers";
/// The name of the file with sealed memberships.
pub(crate) const LETTERS: &str = "letters";
/// The name of the file with the entry that the state machine could not apply.
pub(crate) const FAILED: &str = "failed";
/// The name of the file with the entry that an operator wants to skip.
pub(crate) const SKIP_REQUEST: &str = "skip-request";
/// The name of the file with the last entry that the state machine has applied with success.
const APPLIED: &str = "applied";
/// The name of the file with the last entry that is proved to be applied.
const LAST_APPLIED: &str = "last-applied";
/// The name of the file with the entry at which a leader has contradicted this server. It is empty after a recovery.
pub(crate) const CONFLICT: &str = "conflict";
/// The name of the file with the terms of the entries in the snapshot.
pub(crate) const TERMS: &str = "terms";
/// The name of the file with the members that have lost data.
pub(crate) const LOST_DATA: &str = "lost-data";
/// The name of the file with the newest hash of the state.
pub(crate) const HASH: &str = "hash";
/// The name of the file that isn't empty while the state is an unconfirmed copy of a leader's.
pub(crate) const COPIED: &str = "copied";
/// The name of the file with the entries that the cluster has skipped.
pub(crate) const SKIPPED: &str = "skipped";
/// The name of the file with the entry after which the state differs from that of the majority. It is empty after a repair.
pub(crate) const DIFFERS: &str = "differs";
/// The name of the file with the length of the log at the last clean stop.
const END: &str = "end";
/// The most bytes of a leader's snapshot that wait for a sync. This limit keeps the last sync short.
const UNSYNCED: usize = 1 << 20;

/// The content of a [`Persist`](raftarium_core::Persist) without a snapshot. The first record of a log is the complete
/// state of the server, and each later record is a list of updates.
#[derive(Serialize, Deserialize)]
pub(crate) struct Update {
    pub(crate) hard_state: Option<HardState>,
    pub(crate) entries: Vec<Entry>,
}

/// The received part of a leader's snapshot.
struct Incoming {
    file: Box<dyn File>,
    /// The number of bytes since the last sync.
    unsynced: usize,
}

/// The open files of a server. While this value exists, no other server can use the folder.
pub(crate) struct Storage {
    dir: PathBuf,
    id: NodeId,
    boot: Boot,
    log: LogFile,
    applied_files: Arc<AppliedFiles>,
    hash_file: Arc<HashFile>,
    /// The last entry before the log.
    base: EntryId,
    /// The newest complete snapshot, and the last entry that it covers.
    snapshot: Option<(EntryId, Snapshot)>,
    incoming: Option<Incoming>,
    background: Background,
    _locks: Vec<Box<dyn File>>,
}

impl Storage {
    /// Whether there are files of a server.
    pub(crate) fn exists(dir: &Path) -> bool {
        system().exists(&dir.join("log"))
    }

    /// Creates the files of a new server that begins with this state. A server that joins a cluster starts from
    /// [`Membership::empty`](raftarium_core::Membership::empty). If the state begins with a snapshot, its file must exist.
    pub(crate) fn create(dir: &Path, id: NodeId, state: &DurableState) -> Result<()> {
        if Self::exists(dir) {
            return Err(format!("{}: {id} exists already", dir.display()).into());
        }
        files::create_folder(dir)?;
        // These files of an earlier server in this folder say nothing about the new log.
        remove_where(dir, None, |name| [HASH, TERMS].contains(&name))?;
        start_log(dir, id, Boot(0), state)?;
        Ok(())
    }

    /// Locks and reads the files of a server, and starts a new log from them. The state is `None` if there is no snapshot.
    ///
    /// With `expected`, it refuses the files of other servers.
    pub(crate) fn open<S: Send + 'static>(
        dir: &Path,
        expected: Option<NodeId>,
        background: Background,
        decode: DecodeState<S>,
    ) -> Result<(Self, DurableState, Option<S>)> {
        let (storage, durable, state) = Self::open_damaged(dir, expected, background, decode)?;
        Ok((storage, durable, state?))
    }

    /// Like [`open`](Self::open), but with the damage of the snapshot in place of the state.
    pub(crate) fn open_damaged<S: Send + 'static>(
        dir: &Path,
        expected: Option<NodeId>,
        background: Background,
        decode: DecodeState<S>,
    ) -> Result<(Self, DurableState, Result<Option<S>, Corrupt>)> {
        if !Self::exists(dir) {
            return Err(format!(
                "{}/log: not found. `create` or `join` makes a new server. A server that has lost its disk must come back under a \
                 new id, because it has forgotten its votes and the entries that it promised to keep",
                dir.display()
            )
            .into());
        }
        let _locks = lock(dir)?;

        // Read the log. If its snapshot is missing, a crash has interrupted a compaction, or several in a row.
        let (id, Boot(boot), mut state) = read_log(&dir.join("log"))?;
        if let Some(expected) = expected.filter(|expected| *expected != id) {
            return Err(format!("{}/log: belongs to {id}, and this is {expected}", dir.display()).into());
        }
        while state.base != EntryId::ZERO && !system().exists(&snapshot_path(dir, state.base)) {
            state = with_previous_log(dir, state)?;
        }

        let boot =
            boot.checked_add(1).ok_or_else(|| format!("{}/log: no server has had {boot} starts", dir.display()))?;
        let (boot, base) = (Boot(boot), state.base);

        // Another thread reads the snapshot while this thread writes the new log, because both take long if they are large.
        let path = snapshot_path(dir, base);
        let reading =
            sys::spawn("raft-read", move || (base != EntryId::ZERO).then(|| read_snapshot(&path, decode)).transpose())?;

        // Remove the leftovers of a crash before anything is written, because they may have filled the disk.
        remove_where(dir, None, |name| ["incoming", spool::NAME].contains(&name) || is_incomplete(name))?;

        // The log comes last, so that a crash or a failure doesn't make the other files look old.
        let applied_files = AppliedFiles::start(dir, boot, &mut state);
        let log = start_log_after(dir, id, boot, &state, || HashFile::start(dir, boot, &state).map(Arc::new));

        // Wait for the reader before any failure of these writes is returned. The caller decides what a damaged snapshot means.
        let read = reading.join().ok_or(
            "`migrate` or `Deserialize` has panicked at the snapshot. Start the earlier program, or a corrected one",
        )?;
        let (snapshot, machine) = match read {
            Ok(Some((snapshot, machine))) => (Some((base, snapshot)), Ok(Some(machine))),
            Ok(None) => (None, Ok(None)),
            Err(error) => (None, Err(*error.downcast::<Corrupt>()?)),
        };
        let ((log, hash_file), applied_files) = (log?, Arc::new(applied_files?));

        // The hashed entry was applied, so it is committed. The replay reaches it even without a leader.
        let hashed = hash_file.at_start.map_or(LogIndex::ZERO, |stored| stored.entry.index);
        state.hard_state.commit = state.hard_state.commit.max(hashed);

        let storage = Self {
            dir: dir.into(),
            id,
            boot,
            log,
            applied_files,
            hash_file,
            base,
            snapshot,
            incoming: None,
            background,
            _locks,
        };
        storage.remove_obsolete()?;
        Ok((storage, state, machine))
    }

    pub(crate) fn folder(&self) -> &Path {
        &self.dir
    }

    pub(crate) fn applied_files(&self) -> Arc<AppliedFiles> {
        Arc::clone(&self.applied_files)
    }

    pub(crate) fn hash_file(&self) -> Arc<HashFile> {
        Arc::clone(&self.hash_file)
    }

    pub(crate) const fn boot(&self) -> Boot {
        self.boot
    }

    pub(crate) const fn id(&self) -> NodeId {
        self.id
    }

    /// Writes the updates as one unit: after a crash, the disk has all of them or none. When this returns, they are
    /// durable.
    pub(crate) fn write(&mut self, updates: &[Update]) -> Result<()> {
        Ok(self.log.append(&postcard::to_vec(updates)?)?)
    }

    /// Starts a new log. Returns the file for the snapshot at its start.
    pub(crate) fn begin_compaction(&mut self, state: &DurableState) -> Result<PathBuf> {
        files::duplicate(&self.dir.join("log"), &previous_path(&self.dir, state.base))?;
        self.start(state)?;
        Ok(snapshot_path(&self.dir, state.base).with_extension("new"))
    }

    /// Whether the log still waits for its snapshot at `base`. A leader's snapshot can also end with this very entry.
    fn is_compacting(&self, base: EntryId) -> bool {
        base == self.base && self.snapshot(base).is_none()
    }

    /// Ends the compaction at `base`, when its snapshot is written. Returns false if a leader's snapshot has replaced
    /// the log in the meantime.
    pub(crate) fn end_compaction(&mut self, base: EntryId, snapshot: Snapshot) -> Result<bool> {
        if !self.is_compacting(base) {
            return Ok(false);
        }
        let path = snapshot_path(&self.dir, base);
        system().rename(&path.with_extension("new"), &path)?;
        files::sync_folder(&path)?;
        self.use_snapshot(snapshot)?;
        Ok(true)
    }

    /// Does a whole compaction on this thread, at the end of a server. It takes the place of a compaction that the stop has
    /// interrupted, whose thread must have ended.
    pub(crate) fn compact_at_stop(&mut self, start: &DurableState, state: &Spool) -> Result<()> {
        if self.snapshot(start.base).is_some() {
            return Ok(());
        }
        // A second beginning at the same entry would overwrite the previous log.
        if !self.is_compacting(start.base) {
            self.begin_compaction(start)?;
        }

        let path = snapshot_path(&self.dir, start.base).with_extension("new");
        // On a full disk, the incomplete file would take the last space.
        let snapshot = snapshot::write(&path, state, None).inspect_err(|_| _ = system().remove(&path))?;
        self.end_compaction(start.base, snapshot).map(drop)
    }

    /// Stores a chunk of a leader's snapshot.
    pub(crate) fn keep(&mut self, chunk: &ReceivedChunk) -> Result<()> {
        if chunk.offset == 0 {
            let file = files::create(&self.dir.join("incoming"), files::OWNER)?;
            self.incoming = Some(Incoming { file, unsynced: 0 });
        }

        let Incoming { file, unsynced } = self.incoming.as_mut().ok_or("the start of a snapshot is missing")?;
        file.append(&chunk.data)?;
        *unsynced += chunk.data.len();
        if *unsynced >= UNSYNCED {
            file.sync()?;
            *unsynced = 0;
        }
        Ok(())
    }

    /// Installs the received snapshot, and starts a new log from it. Returns the encoded state.
    pub(crate) fn install(&mut self, state: &DurableState) -> Result<Vec<u8>> {
        // Check the whole file before it replaces anything.
        let Incoming { file, .. } = self.incoming.take().ok_or("no snapshot has arrived")?;
        file.sync()?;
        let incoming = self.dir.join("incoming");
        let (snapshot, machine) =
            Snapshot::read(&incoming).map_err(|found| format!("the leader's snapshot: {found}"))?;

        // The file gets its name first, and takes effect with the new log.
        let path = snapshot_path(&self.dir, state.base);
        system().rename(&incoming, &path)?;
        files::sync_folder(&path)?;
        self.start(state)?;
        self.use_snapshot(snapshot)?;

        // After a `rebuild` has succeeded, no crash may bring the halt back.
        if system().exists(&self.dir.join(DIFFERS)) {
            self.keep_file(DIFFERS, &[])?;
        }
        Ok(machine)
    }

    /// Returns the newest snapshot, if it ends with this entry.
    pub(crate) fn snapshot(&self, last: EntryId) -> Option<&Snapshot> {
        self.snapshot.as_ref().filter(|(newest, _)| *newest == last).map(|(_, snapshot)| snapshot)
    }

    /// Returns the size of the newest snapshot, or zero.
    pub(crate) fn snapshot_bytes(&self) -> u64 {
        self.snapshot.as_ref().map_or(0, |(_, snapshot)| snapshot.len())
    }

    /// Replaces a small file, such as the list of servers.
    pub(crate) fn keep_file(&self, name: &str, content: &[u8]) -> Result<()> {
        files::replace(&self.dir.join(name), files::ALL, content)?;
        Ok(())
    }

    /// Notes that the log is complete. The server must not write to it afterwards.
    pub(crate) fn close(&self) -> Result<()> {
        self.applied_files.sync();
        Ok(self.log.close(&self.dir.join(END))?)
    }

    /// Starts a new log, which replaces the previous one.
    pub(crate) fn start(&mut self, state: &DurableState) -> Result<()> {
        let old = std::mem::replace(&mut self.log, start_log(&self.dir, self.id, self.boot, state)?);
        self.background.drop(old);
        self.base = state.base;
        Ok(())
    }

    /// Switches to the snapshot at the start of the log, when its file is complete.
    fn use_snapshot(&mut self, snapshot: Snapshot) -> Result<()> {
        let old = self.snapshot.replace((self.base, snapshot));
        self.background.drop(old);
        self.remove_obsolete()
    }

    /// Removes previous logs and snapshots.
    fn remove_obsolete(&self) -> Result<()> {
        let newest = snapshot_path(&self.dir, self.base);
        remove_where(&self.dir, Some(&self.background), |name| {
            is_of_compaction(name) && !newest.ends_with(name) || name == END
        })
    }
}

/// Removes files. Freeing the blocks of a large one takes time, so the `background` thread can do that.
fn remove_where(dir: &Path, background: Option<&Background>, is_obsolete: impl Fn(&str) -> bool) -> Result<()> {
    for path in files::list(dir)? {
        if path.file_name().and_then(|name| name.to_str()).is_some_and(&is_obsolete) {
            let file = files::open(&path)?;
            system().remove(&path)?;
            background.inspect(|background| background.drop(file));
        }
    }
    Ok(())
}

fn read_snapshot<S>(path: &Path, decode: DecodeState<S>) -> Result<(Snapshot, S)> {
    // A file that can't be opened is not damaged.
    files::open(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let (snapshot, state) =
        Snapshot::read(path).map_err(|found| Corrupt { file: path.into(), record: 0, at: 0, found })?;
    let unreadable = |why| format!("{}: the file is whole, but this program can't read it: {why}", path.display());
    Ok((snapshot, decode(&state).map_err(unreadable)?))
}

/// Locks the files of the server. The operating system releases the locks when the process ends, even after a crash.
///
/// Earlier releases know only the file `lock`. But scripts remove such files, so the folder gets a lock, too.
fn lock(dir: &Path) -> Result<Vec<Box<dyn File>>> {
    let path = dir.join("lock");
    // Windows can't open a folder, and some file systems can't lock one.
    let folder = cfg!(unix).then(|| files::open(dir)).transpose()?;
    let file = system().create(&path, files::ALL).or_else(|_| files::open(&path))?;

    let has_file = file.lock().map_err(|error| format!("{}: {error}", path.display()))?;
    let has_both = has_file && folder.as_ref().is_none_or(|folder| folder.lock().unwrap_or(true));
    if !has_both {
        return Err(format!("{}: this server runs already", path.display()).into());
    }
    Ok(folder.into_iter().chain([file]).collect())
}

pub(crate) fn snapshot_path(dir: &Path, last: EntryId) -> PathBuf {
    dir.join(format!("snapshot-{}-{}", last.index, last.term))
}

/// Returns the path of the log that ends with the snapshot of `last`.
fn previous_path(dir: &Path, last: EntryId) -> PathBuf {
    dir.join(format!("log-{}-{}", last.index, last.term))
}

/// Whether a crash has left this file of the server incomplete.
fn is_incomplete(name: &str) -> bool {
    name.strip_suffix(".new").is_some_and(|name| ["log", END].contains(&name) || is_of_compaction(name))
}

/// Whether a file is a snapshot or a previous log, complete or not.
fn is_of_compaction(name: &str) -> bool {
    let mut parts = name.strip_suffix(".new").unwrap_or(name).split('-');
    let is_number = |part: Option<&str>| part.is_some_and(|part| part.parse::<u64>().is_ok());
    matches!(parts.next(), Some("snapshot" | "log"))
        && is_number(parts.next())
        && is_number(parts.next())
        && parts.next().is_none()
}

fn start_log(dir: &Path, id: NodeId, boot: Boot, state: &DurableState) -> Result<LogFile> {
    start_log_after(dir, id, boot, state, || Ok(())).map(|(log, ())| log)
}

/// Starts a log, if `prepare` succeeds. A full disk gets the same advice in both steps.
fn start_log_after<T>(
    dir: &Path,
    id: NodeId,
    boot: Boot,
    state: &DurableState,
    prepare: impl FnOnce() -> io::Result<T>,
) -> Result<(LogFile, T)> {
    let DurableState { hard_state, base, membership, entries, applied: _ } = state;
    let record = postcard::to_vec(&(id, boot, hard_state, base, membership, entries))?;
    let started = prepare().and_then(|prepared| Ok((LogFile::create(&dir.join("log"), &record)?, prepared)));
    started.map_err(|error| {
        if error.kind() != ErrorKind::StorageFull {
            return error.into();
        }
        let kib = record.len().div_ceil(1 << 10) + 12;
        format!("{}: {error}. A new log needs {kib} KiB of free space. Delete no file of this folder", dir.display())
            .into()
    })
}

/// Reads a log file. Returns the server that has written it, the number of that start, and the state after its last record.
fn read_log(path: &Path) -> Result<(NodeId, Boot, DurableState)> {
    let Found { records, torn, .. } = LogFile::read(path, &path.with_file_name(END))?;
    if torn > 0 {
        tracing::warn!("{}: the last {torn} bytes belong to no complete write, and are dropped", path.display());
    }
    let corrupt = |(nth, at), error| {
        let found = format!("it is not a record of this program: {error}");
        Corrupt { file: path.into(), record: nth + 1, at, found }
    };

    // The first record is the whole state at the start of the log.
    let mut records = records.into_iter().enumerate().map(|(nth, (at, record))| ((nth, at), record));
    let (place, first) = records.next().ok_or_else(|| corrupt((0, 8), "there is none".into()))?;
    let (id, boot, hard_state, base, membership, entries): (_, _, _, EntryId, _, _) =
        postcard::from_bytes(&first).map_err(|error| corrupt(place, postcard_problem(&error)))?;
    let mut state = DurableState { hard_state, base, membership, entries, applied: base.index };

    // Each later record has the updates that shared a sync. A receipt reads as an empty list.
    for (place, record) in records {
        let updates: Vec<Update> =
            postcard::from_bytes(&record).map_err(|error| corrupt(place, postcard_problem(&error)))?;
        for Update { hard_state, entries } in updates {
            state.apply(&Persist { hard_state, snapshot: None, entries: &entries });
        }
    }
    Ok((id, boot, state))
}

/// Adds the entries of the previous log to `state`. A crash interrupted a compaction before its snapshot was complete,
/// so only the previous log has the entries up to the base.
fn with_previous_log(dir: &Path, state: DurableState) -> Result<DurableState> {
    // Earlier versions of this program call it `log.old`. A file of that name can also be a person's copy.
    let (own, old) = (previous_path(dir, state.base), dir.join("log.old"));
    let missing = || format!("{}: not found", snapshot_path(dir, state.base).display());
    let path = [&own, &old].into_iter().find(|path| system().exists(path)).ok_or_else(missing)?;

    // The new log has the newer copy of all entries after its base.
    let (_, _, mut previous) = read_log(path)?;
    previous.entries.retain(|entry| entry.id.index <= state.base.index);
    if previous.entries.last().map(|entry| entry.id) != Some(state.base) {
        return Err(format!("{}: does not reach {}, the start of the next log", path.display(), state.base).into());
    }
    previous.entries.extend(state.entries);

    if path == &old {
        system().rename(&old, &own)?;
    }
    Ok(DurableState { hard_state: state.hard_state, ..previous })
}
