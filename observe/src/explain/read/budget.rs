//! Limits the time and the memory that one archive can take.

use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

/// The largest number of archives inside each other. A `.tar.gz` counts twice.
pub(super) const DEPTH: usize = 5;
/// The largest number of members, in all layers together.
pub(super) const MEMBERS: u64 = 50_000;
/// Real logs shrink to a 200th. Deflate can reach a 1,000th, and each further layer multiplies that.
const RATIO: u64 = 400;
/// So much text is allowed at any ratio.
const FREE_TEXT: u64 = 2 << 20;
/// The same for all members. The files of etcd's data folder are mostly zeros, and are skipped quickly.
const FREE_BYTES: u64 = 512 << 20;
/// The most bytes of zips that are kept in memory, because they are in a stream or in another archive.
const HELD: u64 = 128 << 20;

/// The costs of one file so far.
#[derive(Default)]
pub(super) struct Budget {
    packed: Cell<u64>,
    unpacked: Cell<u64>,
    text: Cell<u64>,
    held: Cell<u64>,
    members: Cell<u64>,
}

/// Reports the number of bytes of each read to a function, which can refuse them.
pub(super) struct Metered<R, F>(R, F);

impl<R: Read, F: FnMut(u64) -> io::Result<()>> Read for Metered<R, F> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        let count = self.0.read(bytes)?;
        (self.1)(count as u64)?;
        Ok(count)
    }
}

impl<R: Seek, F> Seek for Metered<R, F> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.0.seek(to)
    }
}

impl Budget {
    /// Counts the bytes of the file itself. Members of a zip can overlap, so no more than `size` count.
    pub(super) fn packed<R>(&self, input: R, size: u64) -> Metered<R, impl FnMut(u64) -> io::Result<()>> {
        Metered(input, move |count: u64| {
            self.packed.set((self.packed.get() + count).min(size));
            Ok(())
        })
    }

    /// Limits the output of a decompression.
    pub(super) fn unpacked(&self, input: impl Read) -> impl Read {
        Metered(input, |count| self.spend(&self.unpacked, count, FREE_BYTES))
    }

    /// Counts text that is read as a log. A line takes as much time as 32 further bytes.
    pub(super) fn text(&self, bytes: &[u8]) -> io::Result<()> {
        let lines = memchr::memchr_iter(b'\n', bytes).count();
        self.spend(&self.text, (bytes.len() + 32 * lines) as u64, FREE_TEXT)
    }

    /// Limits the input to `left` bytes, which the caller sets before each header.
    pub(super) fn header(input: impl Read, left: &Cell<u64>) -> impl Read {
        Metered(input, |count| {
            let rest = left.get().checked_sub(count);
            rest.map(|rest| left.set(rest))
                .ok_or_else(|| io::Error::other("a header in the archive is larger than 1 MB"))
        })
    }

    /// Returns all bytes of a zip.
    pub(super) fn hold(&self, input: impl Read) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        let room = HELD - self.held.get();
        if input.take(room).read_to_end(&mut bytes)? as u64 == room {
            let size = HELD >> 20;
            return Err(io::Error::other(format!("zips in a stream or archive can have {size} MB. Unpack it first")));
        }
        self.held.set(self.held.get() + bytes.len() as u64);
        Ok(bytes)
    }

    /// Counts a member.
    pub(super) fn member(&self) -> io::Result<()> {
        self.members.set(self.members.get() + 1);
        if self.members.get() > MEMBERS { Err(Self::too_many()) } else { Ok(()) }
    }

    pub(super) fn too_many() -> io::Error {
        io::Error::other(format!("the archive has more than {MEMBERS} members. Choose only its logs"))
    }

    fn spend(&self, spent: &Cell<u64>, count: u64, free: u64) -> io::Result<()> {
        spent.set(spent.get() + count);
        if spent.get() > free + self.packed.get().saturating_mul(RATIO) {
            let reason =
                format!("the archive expands to more than {RATIO} times its size. If you trust it, unpack it first");
            return Err(io::Error::other(reason));
        }
        Ok(())
    }
}
