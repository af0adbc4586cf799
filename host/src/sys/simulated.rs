//! Simulated machines. All their threads take turns on one real thread, and a seed decides everything that can vary.
//!
//! We have our own simulation because crates such as `turmoil` and `madsim` need async code.

pub(crate) mod disk;
pub(crate) mod network;
mod threads;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use self::disk::Disk;
use self::network::Network;
use self::threads::Threads;
pub(crate) use self::threads::{Bell, Process, block_on, run};
use super::{File, Listener, Stream, System};
use crate::sys::dice::Dice;

/// The time since 1970 at which each world begins.
pub(crate) const START: Duration = Duration::from_secs(1_800_000_000);

/// The number of a machine. The test itself runs on machine 0.
pub(crate) type MachineId = u64;

pub(crate) struct World {
    now: Duration,
    pub(crate) dice: Dice,
    threads: Threads,
    pub(crate) network: Network,
    machines: BTreeMap<MachineId, Machine>,
}

#[derive(Default)]
pub(crate) struct Machine {
    pub(crate) disk: Disk,
    /// The error of its wall clock, in microseconds.
    pub(crate) clock: i64,
}

thread_local! {
    static IS_RUNNING: Cell<bool> = const { Cell::new(false) };
    static WORLD: RefCell<Option<World>> = const { RefCell::new(None) };
}

/// Whether this thread runs a world.
pub(crate) fn is_running() -> bool {
    IS_RUNNING.get()
}

/// Looks at the world, or changes it. `act` must not wait.
pub(crate) fn with<T>(act: impl FnOnce(&mut World) -> T) -> T {
    WORLD.with_borrow_mut(|world| act(world.as_mut().expect("a world runs")))
}

/// Returns the time since the start of the world.
pub(crate) fn now() -> Duration {
    with(|world| world.now)
}

impl World {
    pub(crate) const fn now(&self) -> Duration {
        self.now
    }

    pub(crate) fn machine(&mut self, id: MachineId) -> &mut Machine {
        self.machines.entry(id).or_default()
    }

    /// Returns the machine of the running thread.
    pub(crate) fn here(&self) -> MachineId {
        self.threads.process().machine
    }

    /// Loses all data of a machine that isn't durable, and ends its connections without a word.
    pub(crate) fn cut_power(&mut self, id: MachineId) {
        self.network.lose_machine(id);
        self.machines.entry(id).or_default().disk.cut_power(&mut self.dice);
    }
}

pub(super) struct Simulated;

impl System for Simulated {
    fn now(&self) -> Duration {
        now()
    }

    fn wall(&self) -> Duration {
        with(|world| {
            let (right, here) = ((START + world.now).as_micros() as u64, world.here());
            Duration::from_micros(right.saturating_add_signed(world.machine(here).clock))
        })
    }

    fn random(&self) -> io::Result<[u8; 32]> {
        Ok(with(|world| std::array::from_fn(|_| world.dice.below(256) as u8)))
    }

    fn sleep(&self, time: Duration) {
        threads::sleep(time);
    }

    fn spawn(&self, name: &str, run: Box<dyn FnOnce() + Send>) -> io::Result<()> {
        with(|world| world.threads.process()).spawn(name, run);
        Ok(())
    }

    fn bind(&self, address: SocketAddr) -> io::Result<Box<dyn Listener>> {
        network::bind(address)
    }

    fn connect(&self, address: SocketAddr, longest: Duration) -> io::Result<Arc<dyn Stream>> {
        network::connect(address, longest)
    }

    fn files_max(&self) -> Option<usize> {
        None
    }

    fn create(&self, path: &Path, _: u32) -> io::Result<Box<dyn File>> {
        disk::handle(|disk| disk.create(path))
    }

    fn open(&self, path: &Path) -> io::Result<Box<dyn File>> {
        disk::handle(|disk| disk.open(path))
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.open(path)?.read_at(0, u64::MAX)
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        disk::here(|disk| disk.rename(from, to))
    }

    fn link(&self, from: &Path, to: &Path) -> io::Result<()> {
        disk::here(|disk| disk.link(from, to))
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        disk::here(|disk| disk.remove(path))
    }

    fn exists(&self, path: &Path) -> bool {
        disk::here(|disk| Ok(disk.exists(path))).unwrap_or(false)
    }

    fn create_folder(&self, path: &Path) -> io::Result<()> {
        disk::here(|disk| disk.create_folder(path))
    }

    fn sync_folder(&self, path: &Path) -> io::Result<()> {
        disk::wait_for_sync()?;
        disk::here(|disk| disk.sync_folder(path))
    }

    fn list(&self, folder: &Path) -> io::Result<Vec<PathBuf>> {
        disk::here(|disk| Ok(disk.list(folder)))
    }
}
