//! The real machine.

#![expect(clippy::disallowed_types, reason = "the machine provides the time")]

use std::fs::{self, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use rustix::io::Errno;
use rustix::net::RecvFlags;
use rustix::process::{Resource, getrlimit};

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
        getrlimit(Resource::Nofile).current.and_then(|files| usize::try_from(files).ok())
    }

    fn create(&self, path: &Path, users: u32) -> io::Result<Box<dyn File>> {
        Ok(Box::new(OpenOptions::new().write(true).create_new(true).mode(users).open(path)?))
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
        fs::File::open(path)?.sync_all()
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
        let peeked = rustix::net::recv(self, &mut [0][..], RecvFlags::PEEK | RecvFlags::DONTWAIT);
        !matches!(peeked, Err(Errno::AGAIN | Errno::INTR))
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
