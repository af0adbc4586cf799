//! The real machine.

#![expect(clippy::disallowed_types, reason = "the machine provides the time")]

use std::fs::{self, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use super::{File, Listener, Stream, System};

pub(super) struct Real;

impl System for Real {
    fn now(&self) -> Duration {
        static START: LazyLock<Instant> = LazyLock::new(Instant::now);
        START.elapsed()
    }

    fn wall(&self) -> Duration {
        SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default()
    }

    fn random(&self) -> io::Result<[u8; 32]> {
        let mut bytes = [0; 32];
        getrandom::fill(&mut bytes).map_err(io::Error::other)?;
        Ok(bytes)
    }

    fn sleep(&self, time: Duration) {
        thread::sleep(time);
    }

    fn spawn(&self, name: &str, run: Box<dyn FnOnce() + Send>) -> io::Result<()> {
        thread::Builder::new().name(name.into()).spawn(run).map(drop)
    }

    fn bind(&self, address: SocketAddr) -> io::Result<Box<dyn Listener>> {
        Ok(Box::new(TcpListener::bind(address)?))
    }

    fn connect(&self, address: SocketAddr, longest: Duration) -> io::Result<Arc<dyn Stream>> {
        without_delay(TcpStream::connect_timeout(&address, longest)?)
    }

    fn files_max(&self) -> Option<usize> {
        platform::files_max()
    }

    fn create(&self, path: &Path, users: u32) -> io::Result<Box<dyn File>> {
        Ok(Box::new(platform::for_users(OpenOptions::new().write(true).create_new(true), users).open(path)?))
    }

    fn open(&self, path: &Path) -> io::Result<Box<dyn File>> {
        Ok(Box::new(fs::File::open(path)?))
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        fs::read(path)
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        fs::rename(from, to)
    }

    fn link(&self, from: &Path, to: &Path) -> io::Result<()> {
        fs::hard_link(from, to)
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        fs::remove_file(path)
    }

    fn exists(&self, path: &Path) -> bool {
        path.exists()
    }

    fn create_folder(&self, path: &Path) -> io::Result<()> {
        fs::create_dir(path)
    }

    fn sync_folder(&self, path: &Path) -> io::Result<()> {
        platform::sync_folder(path)
    }

    fn list(&self, folder: &Path) -> io::Result<Vec<PathBuf>> {
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect()
    }
}

fn without_delay(stream: TcpStream) -> io::Result<Arc<dyn Stream>> {
    stream.set_nodelay(true)?;
    Ok(Arc::new(stream))
}

impl File for fs::File {
    fn append(&self, bytes: &[u8]) -> io::Result<()> {
        Write::write_all(&mut &*self, bytes)
    }

    fn write_at(&self, offset: usize, bytes: &[u8]) -> io::Result<()> {
        #[cfg(unix)]
        return std::os::unix::fs::FileExt::write_all_at(self, bytes, offset as u64);
        #[cfg(not(unix))]
        return (&mut &*self).seek(SeekFrom::Start(offset as u64)).and_then(|_| self.append(bytes));
    }

    fn shorten(&self, length: usize) -> io::Result<()> {
        self.set_len(length as u64)
    }

    fn sync(&self) -> io::Result<()> {
        self.sync_data()
    }

    fn read_at(&self, offset: u64, most: u64) -> io::Result<Vec<u8>> {
        let (mut file, mut bytes) = (self, vec![]);
        file.seek(SeekFrom::Start(offset))?;
        file.take(most).read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    fn lock(&self) -> io::Result<bool> {
        match self.try_lock() {
            Ok(()) => Ok(true),
            Err(TryLockError::WouldBlock) => Ok(false),
            Err(TryLockError::Error(error)) => Err(error),
        }
    }
}

impl Listener for TcpListener {
    fn accept(&self) -> io::Result<Arc<dyn Stream>> {
        without_delay(Self::accept(self)?.0)
    }

    fn address(&self) -> io::Result<SocketAddr> {
        self.local_addr()
    }
}

impl Stream for TcpStream {
    fn read(&self, buffer: &mut [u8]) -> io::Result<usize> {
        Read::read(&mut &*self, buffer)
    }

    fn write_all(&self, bytes: &[u8]) -> io::Result<()> {
        Write::write_all(&mut &*self, bytes)
    }

    fn write_now(&self, bytes: &[u8]) -> io::Result<usize> {
        match platform::write_now(self, bytes) {
            Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => Ok(0),
            written => written,
        }
    }

    fn peek(&self) -> io::Result<Option<u8>> {
        let mut first = [0];
        loop {
            match Self::peek(self, &mut first) {
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                result => return result.map(|count| (count > 0).then_some(first[0])),
            }
        }
    }

    fn is_readable(&self) -> bool {
        !platform::peek_now(self)
            .is_err_and(|error| matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted))
    }

    fn set_timeout(&self, longest: Duration) -> io::Result<()> {
        self.set_read_timeout(Some(longest))?;
        self.set_write_timeout(Some(longest))
    }

    fn close(&self) {
        // An error means that it has ended already.
        let _ = self.shutdown(Shutdown::Both);
    }
}

/// The stream must belong to one thread, because this changes its mode.
#[cfg(not(target_os = "linux"))]
pub(super) fn write_unblocked(mut stream: &TcpStream, bytes: &[u8]) -> io::Result<usize> {
    stream.set_nonblocking(true)?;
    let written = stream.write(bytes);
    stream.set_nonblocking(false).and(written)
}

#[cfg(unix)]
mod platform {
    use std::os::unix::fs::OpenOptionsExt;

    use rustix::net::RecvFlags;
    use rustix::process::{Resource, getrlimit};

    use super::{OpenOptions, Path, TcpStream, fs, io};

    pub(super) fn files_max() -> Option<usize> {
        getrlimit(Resource::Nofile).current.and_then(|files| usize::try_from(files).ok())
    }

    pub(super) fn for_users(options: &mut OpenOptions, users: u32) -> &mut OpenOptions {
        options.mode(users)
    }

    pub(super) fn sync_folder(path: &Path) -> io::Result<()> {
        fs::File::open(path)?.sync_all()
    }

    pub(super) fn peek_now(stream: &TcpStream) -> io::Result<()> {
        Ok(rustix::net::recv(stream, &mut [0][..], RecvFlags::PEEK | RecvFlags::DONTWAIT).map(drop)?)
    }

    #[cfg(target_os = "linux")]
    pub(super) fn write_now(stream: &TcpStream, bytes: &[u8]) -> io::Result<usize> {
        use rustix::net::SendFlags;
        Ok(rustix::net::send(stream, bytes, SendFlags::DONTWAIT | SendFlags::NOSIGNAL)?)
    }

    #[cfg(not(target_os = "linux"))]
    pub(super) use super::write_unblocked as write_now;
}

#[cfg(windows)]
mod platform {
    use std::os::windows::fs::OpenOptionsExt;

    pub(super) use super::write_unblocked as write_now;
    use super::{OpenOptions, Path, TcpStream, io};

    /// `FILE_FLAG_BACKUP_SEMANTICS`, without which a folder can't be opened.
    const FOLDER: u32 = 0x0200_0000;

    pub(super) const fn files_max() -> Option<usize> {
        None
    }

    /// A file gets the permissions of its folder.
    pub(super) const fn for_users(options: &mut OpenOptions, _: u32) -> &mut OpenOptions {
        options
    }

    pub(super) fn sync_folder(path: &Path) -> io::Result<()> {
        OpenOptions::new().write(true).custom_flags(FOLDER).open(path)?.sync_all()
    }

    /// The stream must belong to one thread, because this changes its mode.
    pub(super) fn peek_now(stream: &TcpStream) -> io::Result<()> {
        stream.set_nonblocking(true)?;
        let peeked = stream.peek(&mut [0]);
        stream.set_nonblocking(false).and(peeked.map(drop))
    }
}
