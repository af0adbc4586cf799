//! Finds the logs in files, folders and archives, such as the bundles of `consul debug`.

use std::collections::BTreeMap;
use std::io::{self, BufReader, Cursor, Read, Seek, SeekFrom};

use flate2::bufread::MultiGzDecoder;
use zip::ZipArchive;
use zip::result::ZipError;

use super::budget::{Budget, DEPTH, MEMBERS};
use super::log::{Log, RECORDS};
use super::names;
use crate::encoding::require_mark;

/// The number of bytes that tell the kind of a file. It is a header of tar.
const START: usize = 512;
/// The largest number of logs in one archive or folder.
const LOGS: usize = 1000;

/// A file that can't be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{file}: {reason}")]
#[non_exhaustive]
pub struct BadFile {
    /// The name of the file. A member of an archive has the archive as its folder.
    pub file: String,
    /// The cause.
    pub reason: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Text,
    Binary,
    Gzip,
    Zip,
    Tar,
    /// It needs this program.
    Packed(&'static str),
}

impl Kind {
    fn of(start: &[u8]) -> Self {
        match start {
            [0x1f, 0x8b, ..] => Self::Gzip,
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Self::Zip,
            [0x28, 0xb5, 0x2f, 0xfd, ..] => Self::Packed("zstdcat"),
            [0xfd, b'7', b'z', b'X', b'Z', ..] => Self::Packed("xzcat"),
            [b'B', b'Z', b'h', b'1'..=b'9', b'1', b'A', ..] => Self::Packed("bzcat"),
            [b'7', b'z', 0xbc, 0xaf, ..] => Self::Packed("7z x -so"),
            _ if start.starts_with(b"LPKSHHRH") => Self::Packed("journalctl --file"),
            _ if start.get(257..262) == Some(b"ustar") => Self::Tar,
            // In UTF-16, only every second byte is zero.
            _ if start.windows(2).any(|pair| pair == [0, 0]) => Self::Binary,
            _ => Self::Text,
        }
    }
}

/// Collects the logs in files, which can be archives: `.gz`, `.tar`, `.tar.gz` or `.zip`, also inside each other.
///
/// ```
/// use raftarium_observe::{Files, explain};
///
/// let log = b"2025-08-15T03:44:31.486Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down\n";
/// let mut files = Files::default();
/// files.read("tickets/17/a.log", std::io::Cursor::new(log))?;
/// assert_eq!(explain(files.into_logs())?.files[0].file, "a.log");
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Default)]
pub struct Files {
    logs: Vec<Log>,
    /// Members with warnings or facts of an unknown program. They count as skipped, unless they are rotated logs.
    unsure: Vec<Log>,
    /// The number of members that are no logs.
    skipped: u64,
    /// The first of them with text, for the answer that none is a log.
    other: Option<Log>,
    /// The first of them that may be a log, but can't be unpacked.
    packed: Option<BadFile>,
}

/// Whether somebody has named a file, or it only lies in an archive or folder.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Named,
    Member,
}

impl Files {
    /// Whether a file that begins with these 512 bytes needs [`read`](Self::read), which unpacks or refuses it.
    /// [`Log::read`] takes the others.
    pub fn is_packed(start: &[u8]) -> bool {
        !matches!(Kind::of(start), Kind::Text | Kind::Binary) || require_mark(start).is_err()
    }

    /// Reads a log or an archive. If `input` fails to seek, a `.zip` is kept in memory.
    ///
    /// # Errors
    ///
    /// If the file can't be read, or an archive is damaged or encrypted. Also if an archive expands to more than 400 times
    /// its size, has more than 50,000 members or 1,000 logs, or has more than 5 layers. Also if a text is in UTF-16 without
    /// a byte-order mark.
    pub fn read(&mut self, name: &str, input: impl Read + Seek) -> Result<(), BadFile> {
        self.read_file(name, input, Origin::Named)
    }

    /// Reads a file of a folder. Like a member of an archive, it is only counted if it is no log.
    ///
    /// # Errors
    ///
    /// As for [`read`](Self::read).
    pub fn read_member(&mut self, name: &str, input: impl Read + Seek) -> Result<(), BadFile> {
        self.read_file(name, input, Origin::Member)
    }

    /// Counts a member of a folder that is no ordinary file.
    pub fn skip(&mut self) {
        self.skipped += 1;
    }

    /// Adds a log that was read piece by piece.
    pub fn add(&mut self, mut log: Log) {
        log.finish();
        self.logs.push(log);
    }

    /// Adds a file of a folder that was read piece by piece. It is only counted if it is no log.
    pub fn add_member(&mut self, mut log: Log) {
        log.finish();
        // A dump of goroutines names the program, too. A rotated file can have only a banner with warnings.
        let warns = log.writers.iter().any(|writer| !writer.warnings.is_empty());
        let says_something = warns || log.records() > 0;
        if log.system.is_some() && (log.reading.logged > 0 || says_something) {
            return self.logs.push(log);
        }
        self.skipped += 1;
        if self.other.is_none() && !log.odd.is_empty() {
            self.other.insert(Log::new(&log.path)).odd.clone_from(&log.odd);
        }
        if says_something && self.unsure.len() < LOGS {
            self.unsure.push(log);
        }
    }

    /// Adds the logs of other files.
    pub fn join(&mut self, other: Self) {
        self.skipped += other.skipped;
        self.logs.extend(other.logs);
        self.unsure.extend(other.unsure);
        self.other = self.other.take().or(other.other);
        self.packed = self.packed.take().or(other.packed);
    }

    /// Returns the logs. Their names have only the folders that tell them apart.
    pub fn into_logs(self) -> Vec<Log> {
        let mut logs = self.into_named_logs();
        let mut folders = BTreeMap::new();
        let mut families = logs.iter().map(|log| names::family(&log.path));
        let is_clear = families.all(|(folder, name)| *folders.entry(name).or_insert(folder) == folder);
        let first = logs.first().map(|log| log.path.clone()).unwrap_or_default();
        let is_shared = |end: &usize| logs.iter().all(|log| log.path.starts_with(&first[..*end]));
        let shared = first.match_indices('/').map(|(at, _)| at + 1).rfind(is_shared).unwrap_or(0);
        for log in &mut logs {
            let start = if is_clear { log.path.rfind('/').map_or(0, |at| at + 1) } else { shared };
            log.name = log.path[start..].to_owned();
        }
        logs
    }

    /// Returns the logs with their whole names, such as `bundle.zip/a/etcd.log`.
    pub fn into_named_logs(mut self) -> Vec<Log> {
        self.unsure.retain(|log| log.has_kin(&self.logs));
        self.skipped -= self.unsure.len() as u64;
        self.logs.append(&mut self.unsure);
        if self.logs.is_empty() {
            self.logs.extend(self.other.or_else(|| Some(Log::new(&self.packed.as_ref()?.file))));
        }
        if let Some(first) = self.logs.first_mut() {
            first.reading.skipped += self.skipped;
            first.reading.packed = first.reading.packed.take().or(self.packed.map(|packed| packed.file));
        }
        self.logs
    }

    fn read_file(&mut self, name: &str, mut input: impl Read + Seek, origin: Origin) -> Result<(), BadFile> {
        let budget = Budget::default();
        let start = first_bytes(&mut input).map_err(bad(name))?;
        if Kind::of(&start) == Kind::Zip
            && let Ok(size) = input.seek(SeekFrom::End(0))
        {
            return self.zip(name, budget.packed(input, size), 0, &budget);
        }
        self.any(name, &mut budget.packed(start.chain(input), u64::MAX), origin, 0, &budget)
    }

    fn any(
        &mut self,
        name: &str,
        input: &mut dyn Read,
        origin: Origin,
        depth: usize,
        budget: &Budget,
    ) -> Result<(), BadFile> {
        let start = first_bytes(input).map_err(bad(name))?;
        let mut input = start.chain(input);
        match Kind::of(&start) {
            Kind::Gzip | Kind::Zip | Kind::Tar if depth == DEPTH => {
                Err(bad(name)(format!("there are more than {DEPTH} archives inside each other")))
            }
            Kind::Gzip => {
                // The budget grows with each byte that is read ahead.
                let mut inside = budget.unpacked(MultiGzDecoder::new(BufReader::with_capacity(2048, input)));
                self.any(name, &mut inside, origin, depth + 1, budget)?;
                // The checksum comes last.
                io::copy(&mut inside, &mut io::sink()).map(drop).map_err(bad(name))
            }
            Kind::Zip => self.zip(name, Cursor::new(budget.hold(input).map_err(bad(name))?), depth, budget),
            Kind::Tar => self.tar(name, &mut input, depth, budget),
            Kind::Packed(tool) => {
                let error = bad(name)(format!("this file is compressed. Unpack it first, with `{tool} FILE`"));
                if origin == Origin::Named {
                    return Err(error);
                }
                self.skipped += 1;
                self.packed.get_or_insert(error);
                Ok(())
            }
            // A crash can leave zeros at the start of a log.
            Kind::Binary if origin == Origin::Member && !name.ends_with(".log") => {
                self.skipped += 1;
                Ok(())
            }
            Kind::Text | Kind::Binary => {
                require_mark(&start).map_err(bad(name))?;
                self.text(name, &mut input, origin, budget)
            }
        }
    }

    fn text(&mut self, name: &str, input: &mut dyn Read, origin: Origin, budget: &Budget) -> Result<(), BadFile> {
        let mut log = Log::new(name);
        let mut bytes = vec![0; 64 * 1024];
        loop {
            match input.read(&mut bytes) {
                Ok(0) => break,
                Ok(count) => {
                    budget.text(&bytes[..count]).map_err(bad(name))?;
                    log.read(&bytes[..count]);
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(bad(name)(error)),
            }
        }
        match origin {
            Origin::Named => self.add(log),
            Origin::Member => self.add_member(log),
        }
        if origin == Origin::Member
            && (self.logs.len() > LOGS || self.logs.iter().map(Log::records).sum::<usize>() > 3 * RECORDS)
        {
            return Err(bad(name)("this is one log too many. Choose only the logs of the outage"));
        }
        Ok(())
    }

    fn tar(&mut self, name: &str, input: &mut dyn Read, depth: usize, budget: &Budget) -> Result<(), BadFile> {
        let cut_off = || bad(name)(io::Error::from(io::ErrorKind::UnexpectedEof));
        let left = std::cell::Cell::new(u64::MAX);
        let mut archive = tar::Archive::new(Budget::header(input, &left));
        let mut members = archive.entries().map_err(bad(name))?;
        loop {
            // The library keeps a long name in memory, however long it is.
            left.set(1 << 20);
            let Some(member) = members.next() else { break };
            let mut member = member.map_err(bad(name))?;
            left.set(u64::MAX);
            budget.member().map_err(bad(name))?;
            let kind = member.header().entry_type();
            if kind.is_file() {
                let path = inside(name, &member.path_bytes());
                self.any(&path, &mut member, Origin::Member, depth + 1, budget)?;
                io::copy(&mut member, &mut io::sink()).map_err(bad(name))?;
                if u64::MAX - left.get() < member.size() {
                    return Err(cut_off());
                }
            } else {
                self.skipped += u64::from(!kind.is_dir());
            }
        }
        // The library doesn't notice a missing end. It has read the first of two empty blocks.
        if left.get() + START as u64 > 1 << 20 {
            return Err(cut_off());
        }
        Ok(())
    }

    fn zip(&mut self, name: &str, mut input: impl Read + Seek, depth: usize, budget: &Budget) -> Result<(), BadFile> {
        let failed = |error| match error {
            ZipError::Io(error) => bad(name)(error),
            ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED) => {
                bad(name)("the archive is encrypted. Unpack it first, with its password")
            }
            ZipError::InvalidArchive(_) => bad(name)("the archive is damaged or cut off. Copy it again"),
            other => bad(name)(format!("{other}. Unpack the archive first")),
        };
        if claimed_members(&mut input).map_err(bad(name))? > MEMBERS {
            return Err(bad(name)(Budget::too_many()));
        }
        let mut archive = ZipArchive::new(input).map_err(failed)?;
        for index in 0..archive.len() {
            budget.member().map_err(bad(name))?;
            let member = archive.by_index(index).map_err(failed)?;
            if member.is_file() {
                let path = inside(name, member.name_raw());
                self.any(&path, &mut budget.unpacked(member), Origin::Member, depth + 1, budget)?;
            }
        }
        Ok(())
    }
}

/// Returns the number of members of a large zip. The library would reserve memory for all of them.
fn claimed_members(input: &mut (impl Read + Seek)) -> io::Result<u64> {
    let size = input.seek(SeekFrom::End(0))?;
    // Only a comment of up to 64 kB can follow the record of ZIP64 (APPNOTE.TXT, 4.3.14).
    input.seek(SeekFrom::Start(size.saturating_sub(70_000)))?;
    let mut end = Vec::new();
    input.read_to_end(&mut end)?;
    let count = |at: usize| Some(u64::from_le_bytes(end.get(at + 32..at + 40)?.try_into().ok()?));
    Ok(memchr::memmem::find_iter(&end, b"PK\x06\x06").filter_map(count).max().unwrap_or(0))
}

fn first_bytes(input: &mut dyn Read) -> io::Result<Vec<u8>> {
    let mut start = Vec::new();
    input.take(START as u64).read_to_end(&mut start)?;
    Ok(start)
}

fn inside(archive: &str, member: &[u8]) -> String {
    let member = String::from_utf8_lossy(&member[member.len().saturating_sub(1000)..]).replace('\\', "/");
    format!("{archive}/{}", member.trim_start_matches("./").trim_start_matches('/'))
}

/// Returns a function that makes an error about this file.
fn bad<E: Into<Box<dyn std::error::Error + Send + Sync>>>(name: &str) -> impl Fn(E) -> BadFile {
    move |error| {
        let error = error.into();
        let reason = match error.downcast_ref().map(io::Error::kind) {
            Some(io::ErrorKind::UnexpectedEof) => "the archive is cut off. Copy it again".to_owned(),
            Some(io::ErrorKind::InvalidInput | io::ErrorKind::InvalidData) => {
                format!("the archive is damaged ({error})")
            }
            _ => error.to_string(),
        };
        let printable = |text: &str| super::peel::printable(text).into_owned();
        BadFile { file: printable(name), reason: printable(&reason) }
    }
}
