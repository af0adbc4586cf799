//! All that a server needs from its machine: clocks, random numbers, threads, sockets and files.
//!
//! The rest of the crate reaches the machine only through [`system`]. So the same code runs on a real machine, and in the
//! deterministic world of the feature `testing`.
//!
//! Four parts always use the real machine: the flight recorder, the lookup of host names, the files of certificates, and the
//! signals of the command `serve`.

pub(crate) mod channel;
#[cfg(feature = "testing")]
pub(crate) mod dice;
pub(crate) mod files;
mod real;
#[cfg(feature = "testing")]
pub(crate) mod simulated;

use std::fmt::Debug;
use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use self::channel::Receiver;

/// The codes of the errors for too many open files.
#[cfg(unix)]
pub(crate) const NO_HANDLES: &[i32] =
    &[rustix::io::Errno::MFILE.raw_os_error(), rustix::io::Errno::NFILE.raw_os_error()];
#[cfg(not(unix))]
pub(crate) const NO_HANDLES: &[i32] = &[4];

/// A machine.
pub(crate) trait System {
    /// Returns the time of the monotonic clock.
    fn now(&self) -> Duration;
    /// Returns the time since 1970.
    fn wall(&self) -> Duration;
    fn random(&self) -> io::Result<[u8; 32]>;
    fn sleep(&self, time: Duration);
    fn spawn(&self, name: &str, run: Box<dyn FnOnce() + Send>) -> io::Result<()>;

    fn bind(&self, address: SocketAddr) -> io::Result<Box<dyn Listener>>;
    fn connect(&self, address: SocketAddr, longest: Duration) -> io::Result<Arc<dyn Stream>>;
    /// Returns the number of files and connections that a process may have.
    fn files_max(&self) -> Option<usize>;

    /// Creates a file under a free name, with these permissions.
    fn create(&self, path: &Path, users: u32) -> io::Result<Box<dyn File>>;
    /// Opens a file or a folder for reading.
    fn open(&self, path: &Path) -> io::Result<Box<dyn File>>;
    fn read(&self, path: &Path) -> io::Result<Vec<u8>>;
    fn rename(&self, from: &Path, to: &Path) -> io::Result<()>;
    fn link(&self, from: &Path, to: &Path) -> io::Result<()>;
    fn remove(&self, path: &Path) -> io::Result<()>;
    fn exists(&self, path: &Path) -> bool;
    fn create_folder(&self, path: &Path) -> io::Result<()>;
    /// Makes the names in a folder durable.
    fn sync_folder(&self, path: &Path) -> io::Result<()>;
    fn list(&self, folder: &Path) -> io::Result<Vec<PathBuf>>;
}

/// An open file.
pub(crate) trait File: Send + Sync {
    /// Writes to the end.
    fn append(&self, bytes: &[u8]) -> io::Result<()>;
    /// Writes from `offset` on, which is at most the length. Afterwards, [`append`](Self::append) must not be used.
    fn write_at(&self, offset: usize, bytes: &[u8]) -> io::Result<()>;
    /// Cuts off the bytes from `length` on.
    fn shorten(&self, length: usize) -> io::Result<()>;
    /// Makes the content durable, but not the name. After an error, the process must end: the system may regard the lost
    /// data as written, so a second attempt can succeed without an effect.
    fn sync(&self) -> io::Result<()>;
    /// Reads at most `most` bytes, from `offset` on.
    fn read_at(&self, offset: u64, most: u64) -> io::Result<Vec<u8>>;
    /// Locks the file until it is closed. Returns false if somebody else has the lock.
    fn lock(&self) -> io::Result<bool>;
}

pub(crate) trait Listener: Send + Sync {
    fn accept(&self) -> io::Result<Arc<dyn Stream>>;
    fn address(&self) -> io::Result<SocketAddr>;
}

/// One end of a connection.
pub(crate) trait Stream: Send + Sync + Debug {
    fn read(&self, buffer: &mut [u8]) -> io::Result<usize>;
    fn write_all(&self, bytes: &[u8]) -> io::Result<()>;
    /// Writes as many bytes as the system takes without waiting, and returns their number.
    fn write_now(&self, bytes: &[u8]) -> io::Result<usize>;
    /// Waits for the next byte, and leaves it in the stream. Returns `None` at the end.
    fn peek(&self) -> io::Result<Option<u8>>;
    /// Whether `read` would return at once, with bytes, the end or an error.
    fn is_readable(&self) -> bool;
    /// Limits the time for which reads and writes wait.
    fn set_timeout(&self, longest: Duration) -> io::Result<()>;
    /// Ends the connection, also for threads that wait for it.
    fn close(&self);
}

/// Returns the machine of this thread.
pub(crate) fn system() -> &'static dyn System {
    #[cfg(feature = "testing")]
    if simulated::is_running() {
        return &simulated::Simulated;
    }
    &real::Real
}

/// A running thread.
pub(crate) struct Thread<T>(Receiver<T>);

/// Starts a thread.
pub(crate) fn spawn<T: Send + 'static>(name: &str, run: impl FnOnce() -> T + Send + 'static) -> io::Result<Thread<T>> {
    let (result, thread) = channel::unbounded();
    system().spawn(name, Box::new(move || _ = result.send(run())))?;
    Ok(Thread(thread))
}

impl<T> Thread<T> {
    /// Waits for the end. Returns `None` if the thread has panicked.
    pub(crate) fn join(self) -> Option<T> {
        self.0.recv().ok()
    }

    /// Whether the thread has ended. Its result is dropped.
    pub(crate) fn has_ended(&self) -> bool {
        !matches!(self.0.try_recv(), Err(channel::TryRecvError::Empty))
    }
}

/// Reads a text file.
pub(crate) fn read_text(path: &Path) -> io::Result<String> {
    String::from_utf8(system().read(path)?).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))
}

/// A mutex whose value is whole after each statement, so that a panic elsewhere leaves it usable.
pub(crate) trait Locked<T> {
    fn locked(&self) -> MutexGuard<'_, T>;
}

impl<T> Locked<T> for Mutex<T> {
    fn locked(&self) -> MutexGuard<'_, T> {
        self.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
