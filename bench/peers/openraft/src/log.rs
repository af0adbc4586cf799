//! The log in RocksDB.

use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::{Arc, mpsc};

use openraft::alias::{EntryOf, LogIdOf, VoteOf};
use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::{LogState, OptionalSend, RaftLogReader};
use rocksdb::{ColumnFamily, DB, Direction, IteratorMode, WriteBatch};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::Types;

/// The log, the vote and the id of the last purged entry.
#[derive(Clone)]
pub(crate) struct LogStore {
    db: Arc<DB>,
    /// The writes that wait for a sync.
    unsynced: mpsc::Sender<IOFlushed<Types>>,
}

impl LogStore {
    /// Starts the thread that syncs the write-ahead log of RocksDB.
    pub(crate) fn new(db: Arc<DB>) -> Self {
        let (unsynced, waiting) = mpsc::channel::<IOFlushed<Types>>();
        let synced = Arc::clone(&db);
        std::thread::spawn(move || {
            while let Ok(first) = waiting.recv() {
                let writes: Vec<_> = std::iter::once(first).chain(waiting.try_iter()).collect();
                let result = synced.flush_wal(true);
                for write in writes {
                    write.io_completed(result.clone().map_err(io::Error::other));
                }
            }
        });
        Self { db, unsynced }
    }

    fn logs(&self) -> &ColumnFamily {
        self.db.cf_handle("logs").expect("`main` creates this column family")
    }

    fn delete(&self, indexes: std::ops::Range<u64>) -> io::Result<()> {
        let (from, to) = (indexes.start.to_be_bytes(), indexes.end.to_be_bytes());
        self.db.delete_range_cf(self.logs(), from, to).map_err(io::Error::other)
    }
}

/// Reads a value from the column family `meta`.
pub(crate) fn read<T: DeserializeOwned>(db: &DB, key: &str) -> io::Result<Option<T>> {
    let meta = db.cf_handle("meta").expect("`main` creates this column family");
    let bytes = db.get_pinned_cf(meta, key).map_err(io::Error::other)?;
    bytes.map(|bytes| decode(&bytes)).transpose()
}

/// Writes a value to the column family `meta`, without a sync.
pub(crate) fn write<T: Serialize>(db: &DB, key: &str, value: &T) -> io::Result<()> {
    let meta = db.cf_handle("meta").expect("`main` creates this column family");
    db.put_cf(meta, key, encode(value)?).map_err(io::Error::other)
}

pub(crate) fn encode<T: Serialize>(value: &T) -> io::Result<Vec<u8>> {
    postcard::to_vec(value).map_err(io::Error::other)
}

pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> io::Result<T> {
    postcard::from_bytes(bytes).map_err(io::Error::other)
}

impl RaftLogReader<Types> for LogStore {
    async fn try_get_log_entries<R: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: R,
    ) -> io::Result<Vec<EntryOf<Types>>> {
        let start = match range.start_bound() {
            Bound::Included(&index) => index,
            Bound::Excluded(&index) => index + 1,
            Bound::Unbounded => 0,
        };
        let mut entries = Vec::new();
        for item in self.db.iterator_cf(self.logs(), IteratorMode::From(&start.to_be_bytes(), Direction::Forward)) {
            let (_, bytes) = item.map_err(io::Error::other)?;
            let entry: EntryOf<Types> = decode(&bytes)?;
            if !range.contains(&entry.log_id.index) {
                break;
            }
            entries.push(entry);
        }
        Ok(entries)
    }

    async fn read_vote(&mut self) -> io::Result<Option<VoteOf<Types>>> {
        read(&self.db, "vote")
    }
}

impl RaftLogStorage<Types> for LogStore {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        let last_purged_log_id = read(&self.db, "purged")?;
        let last = self.db.iterator_cf(self.logs(), IteratorMode::End).next().transpose().map_err(io::Error::other)?;
        let last = last.map(|(_, bytes)| decode::<EntryOf<Types>>(&bytes)).transpose()?;
        Ok(LogState { last_purged_log_id, last_log_id: last.map(|entry| entry.log_id).or(last_purged_log_id) })
    }

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &VoteOf<Types>) -> io::Result<()> {
        write(&self.db, "vote", vote)?;
        self.db.flush_wal(true).map_err(io::Error::other)
    }

    async fn append<I>(&mut self, entries: I, callback: IOFlushed<Types>) -> io::Result<()>
    where
        I: IntoIterator<Item = EntryOf<Types>> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let mut batch = WriteBatch::default();
        for entry in entries {
            batch.put_cf(self.logs(), entry.log_id.index.to_be_bytes(), encode(&entry)?);
        }
        // openraft reads these entries as soon as this function returns. It counts them after the sync.
        self.db.write(batch).map_err(io::Error::other)?;
        self.unsynced.send(callback).map_err(|_| io::Error::other("the thread that syncs has ended"))
    }

    async fn truncate_after(&mut self, last: Option<LogIdOf<Types>>) -> io::Result<()> {
        self.delete(last.map_or(0, |last| last.index + 1)..u64::MAX)
    }

    async fn purge(&mut self, last: LogIdOf<Types>) -> io::Result<()> {
        write(&self.db, "purged", &last)?;
        self.delete(0..last.index + 1)
    }
}
