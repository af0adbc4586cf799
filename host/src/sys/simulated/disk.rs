//! The files of a machine, in memory. The disk can fill up, flip bits, fail, and lose its power.
//!
//! The model promises no more than POSIX does. A sync of a file saves its content, and a sync of a folder saves the names in
//! it. Until then:
//!
//! - each sector of 512 bytes, or each page of 4,096, has its old or its new content, in any combination. Where the file
//!   had no old content, there are zeros, or data of other files;
//! - the length of a file is anything between the old and the new one;
//! - each name has its old meaning or any later one, independent of the other names.
//!
//! A sync can also fail. Like on ext4 and XFS, the lost data is then still readable, and no later sync saves it.
//!
//! A sector is never lost while it is overwritten, so a file keeps the synced bytes that no write changes.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::threads::sleep;
use super::{MachineId, is_running, with};
use crate::sys::File;
use crate::sys::dice::Dice;

const PAGE: usize = 4_096;

/// The way in which a disk stops working.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Failure {
    Power,
    /// A sync fails, and the power stays on.
    Sync,
}

#[derive(Clone, Default)]
pub(crate) struct Disk {
    /// The files and folders that ever had a name.
    contents: Vec<Content>,
    /// For each name, its durable meaning, and all later ones. A meaning is a place in `contents`.
    names: BTreeMap<PathBuf, Vec<Option<usize>>>,
    /// The failure that comes after this many changes.
    pub(crate) next: Option<(usize, Failure)>,
    /// Until somebody takes this failure away, all changes fail.
    pub(crate) failed: Option<Failure>,
    /// The most bytes in all files.
    pub(crate) capacity: Option<usize>,
    /// The longest time of a sync.
    pub(crate) sync_time: Duration,
    pub(crate) lacks_links: bool,
    /// Whether the process has too many open files.
    pub(crate) lacks_handles: bool,
}

#[derive(Clone, Default)]
struct Content {
    disk: Vec<u8>,
    /// The content that programs read.
    cache: Vec<u8>,
    /// The bytes of each write since the last sync.
    writes: Vec<Range<usize>>,
    is_locked: bool,
}

impl Content {
    /// Returns the pages that the next sync writes.
    fn changed(&self) -> Option<Range<usize>> {
        let start = self.writes.iter().map(|write| write.start).min()?;
        let end = self.writes.iter().map(|write| write.end).max()?;
        Some(start / PAGE * PAGE..end.next_multiple_of(PAGE).min(self.cache.len()))
    }

    fn sync(&mut self) {
        if let Some(pages) = self.changed() {
            self.disk.resize(self.disk.len().clamp(pages.end, self.cache.len()), 0);
            self.disk[pages.clone()].copy_from_slice(&self.cache[pages]);
            self.settle();
        }
    }

    fn settle(&mut self) {
        self.writes.clear();
    }

    /// Returns the content of the disk if only some of the changed pages reach it.
    fn torn(&self, dice: &mut Dice, stale: &[u8]) -> Vec<u8> {
        let mut bytes = self.disk.clone();
        let Some(pages) = self.changed() else { return bytes };
        let (old, new) = (self.disk.len(), pages.end);
        bytes.resize(new.max(old), 0);
        let block = [512, PAGE][dice.index(2)];
        // Lost blocks are rare in some power cuts, and frequent in others.
        let lost_in_10 = dice.index(11);
        for at in pages.step_by(block) {
            let end = new.min(at + block);
            if dice.index(10) >= lost_in_10 {
                // The block was written after any of the changes, and may lack the later ones.
                let length = self.writes[dice.index(self.writes.len())].end;
                let end = if dice.index(2) == 0 { end } else { length.clamp(at, end) };
                bytes[at..end].copy_from_slice(&self.cache[at..end]);
            } else if at >= old && dice.index(2) == 0 {
                let stale = stale.get(at..).unwrap_or_default();
                bytes[at..end].iter_mut().zip(stale).for_each(|(byte, old)| *byte = *old);
            }
        }
        let length = [old, new, old + dice.index(new.saturating_sub(old) + 1)][dice.index(3)];
        bytes.truncate(length.max(old));
        bytes
    }
}

impl Disk {
    /// Counts a change, and lets it fail if it is time.
    fn change(&mut self, is_sync: bool) -> io::Result<()> {
        match &mut self.next {
            _ if self.failed.is_some() => {}
            Some((0, failure)) if is_sync || *failure == Failure::Power => {
                self.failed = self.next.take().map(|next| next.1)
            }
            next => {
                next.iter_mut().for_each(|(changes, _)| *changes = changes.saturating_sub(1));
                return Ok(());
            }
        }
        Err(io::Error::other("the simulated disk fails"))
    }

    fn find(&self, path: &Path) -> io::Result<usize> {
        let found = self.names.get(path).and_then(|meanings| *meanings.last()?);
        found.ok_or_else(|| ErrorKind::NotFound.into())
    }

    fn name(&mut self, path: &Path, meaning: Option<usize>) {
        self.names.entry(path.into()).or_insert_with(|| vec![None]).push(meaning);
    }

    fn check_free(&self, path: &Path) -> io::Result<()> {
        if self.exists(path) {
            Err(ErrorKind::AlreadyExists.into())
        } else if path.parent().is_some_and(|folder| !self.exists(folder)) {
            Err(ErrorKind::NotFound.into())
        } else {
            Ok(())
        }
    }

    fn check_handles(&self) -> io::Result<()> {
        if self.lacks_handles { Err(io::Error::from_raw_os_error(crate::sys::NO_HANDLES[0])) } else { Ok(()) }
    }

    pub(crate) fn exists(&self, path: &Path) -> bool {
        path.parent().is_none() || self.find(path).is_ok()
    }

    pub(crate) fn list(&self, folder: &Path) -> Vec<PathBuf> {
        self.names.keys().filter(|path| path.parent() == Some(folder) && self.exists(path)).cloned().collect()
    }

    /// Returns the number of bytes in all files.
    pub(crate) fn used(&self) -> usize {
        let files: std::collections::BTreeSet<_> =
            self.names.values().filter_map(|meanings| *meanings.last()?).collect();
        files.into_iter().map(|at| self.contents[at].cache.len()).sum()
    }

    /// Changes a file behind the back of all programs.
    pub(crate) fn damage(&mut self, path: &Path, change: impl Fn(&mut [u8])) {
        if let Ok(at) = self.find(path) {
            change(&mut self.contents[at].cache);
            change(&mut self.contents[at].disk);
        }
    }

    pub(super) fn open(&self, path: &Path) -> io::Result<usize> {
        self.check_handles()?;
        self.find(path)
    }

    pub(super) fn create(&mut self, path: &Path) -> io::Result<usize> {
        self.check_handles()?;
        self.create_folder(path)?;
        self.find(path)
    }

    pub(super) fn create_folder(&mut self, path: &Path) -> io::Result<()> {
        self.check_free(path)?;
        self.change(false)?;
        self.contents.push(Content::default());
        self.name(path, Some(self.contents.len() - 1));
        Ok(())
    }

    pub(super) fn rename(&mut self, from: &Path, to: &Path) -> io::Result<()> {
        let at = self.find(from)?;
        self.change(false)?;
        self.name(from, None);
        self.name(to, Some(at));
        Ok(())
    }

    pub(super) fn link(&mut self, from: &Path, to: &Path) -> io::Result<()> {
        let at = self.find(from)?;
        self.check_free(to)?;
        if self.lacks_links {
            return Err(ErrorKind::PermissionDenied.into());
        }
        self.change(false)?;
        self.name(to, Some(at));
        Ok(())
    }

    pub(crate) fn remove(&mut self, path: &Path) -> io::Result<()> {
        self.find(path)?;
        self.change(false)?;
        self.name(path, None);
        Ok(())
    }

    /// If this fails, the names are still not durable, and the next sync saves them: journals of file systems keep them
    /// together.
    pub(super) fn sync_folder(&mut self, folder: &Path) -> io::Result<()> {
        self.check_handles()?;
        self.change(true)?;
        for (_, meanings) in self.names.iter_mut().filter(|(path, _)| path.parent() == Some(folder)) {
            meanings.drain(..meanings.len() - 1);
        }
        self.names.retain(|_, meanings| meanings[..] != [None]);
        Ok(())
    }

    fn write(&mut self, at: usize, offset: usize, bytes: &[u8]) -> io::Result<()> {
        self.change(false)?;
        let inside = (self.contents[at].cache.len() - offset).min(bytes.len());
        let free = self.capacity.map_or(bytes.len(), |capacity| capacity.saturating_sub(self.used()));
        let (room, content) = ((inside + free).min(bytes.len()), &mut self.contents[at]);
        content.cache[offset..offset + inside].copy_from_slice(&bytes[..inside]);
        content.cache.extend_from_slice(&bytes[inside..room]);
        content.writes.push(offset..offset + room);
        if room < bytes.len() { Err(ErrorKind::StorageFull.into()) } else { Ok(()) }
    }

    fn sync(&mut self, at: usize, dice: &mut Dice) -> io::Result<()> {
        let synced = self.change(true);
        let content = &mut self.contents[at];
        if synced.is_ok() {
            content.sync();
        } else if self.failed == Some(Failure::Sync) {
            content.disk = content.torn(dice, &[]);
            content.settle();
        }
        synced
    }

    /// Replaces all files by those that a power cut leaves.
    pub(super) fn cut_power(&mut self, dice: &mut Dice) {
        // A lost block can have the content of another file, such as the previous log.
        let stale = self.contents.get(dice.index(self.contents.len() + 1)).map(|content| content.cache.clone());
        for content in &mut self.contents {
            content.disk = content.torn(dice, stale.as_deref().unwrap_or_default());
            content.cache.clone_from(&content.disk);
            content.settle();
        }
        for (path, meanings) in std::mem::take(&mut self.names) {
            // A folder may be lost with all that is in it.
            let meaning = meanings[dice.index(meanings.len())].filter(|_| self.check_free(&path).is_ok());
            self.names.insert(path, vec![meaning]);
        }
        (self.next, self.failed) = (None, None);
    }
}

/// Uses the disk of the running thread.
pub(super) fn here<T>(act: impl FnOnce(&mut Disk) -> io::Result<T>) -> io::Result<T> {
    with(|world| {
        if world.threads.is_dead() {
            return Err(io::Error::other("the process has ended"));
        }
        act(&mut world.machine(world.here()).disk)
    })
}

pub(super) fn handle(open: impl FnOnce(&mut Disk) -> io::Result<usize>) -> io::Result<Box<dyn File>> {
    Ok(Box::new(Handle { at: here(open)?, machine: with(|world| world.here()), has_lock: AtomicBool::new(false) }))
}

pub(super) fn wait_for_sync() -> io::Result<()> {
    let longest = here(|disk| Ok(disk.sync_time.as_micros() as u64))?;
    if longest > 0 {
        sleep(Duration::from_micros(longest / 2 + with(|world| world.dice.below(longest / 2 + 1))));
    }
    Ok(())
}

/// An open file.
struct Handle {
    machine: MachineId,
    at: usize,
    has_lock: AtomicBool,
}

impl File for Handle {
    fn append(&self, bytes: &[u8]) -> io::Result<()> {
        here(|disk| disk.write(self.at, disk.contents[self.at].cache.len(), bytes))
    }

    fn write_at(&self, offset: usize, bytes: &[u8]) -> io::Result<()> {
        here(|disk| disk.write(self.at, offset, bytes))
    }

    fn shorten(&self, length: usize) -> io::Result<()> {
        here(|disk| {
            disk.change(false)?;
            disk.contents[self.at].cache.truncate(length);
            disk.contents[self.at].writes.push(length..length);
            Ok(())
        })
    }

    fn sync(&self) -> io::Result<()> {
        wait_for_sync()?;
        let mut dice = with(|world| Dice::new(world.dice.bits()));
        here(|disk| disk.sync(self.at, &mut dice))
    }

    fn read_at(&self, offset: u64, most: u64) -> io::Result<Vec<u8>> {
        here(|disk| {
            let rest = disk.contents[self.at].cache.get(offset as usize..).unwrap_or_default();
            Ok(rest[..rest.len().min(usize::try_from(most).unwrap_or(usize::MAX))].to_vec())
        })
    }

    fn lock(&self) -> io::Result<bool> {
        let was_free = here(|disk| Ok(!std::mem::replace(&mut disk.contents[self.at].is_locked, true)))?;
        self.has_lock.fetch_or(was_free, Ordering::Relaxed);
        Ok(was_free)
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        if *self.has_lock.get_mut() && is_running() {
            with(|world| world.machine(self.machine).disk.contents[self.at].is_locked = false);
        }
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::sys::files;
    use crate::sys::simulated::run;
    use crate::sys::system;

    /// Lets the disk of the test fail after this many changes.
    pub(crate) fn fail_after(changes: usize, failure: Failure) {
        with(|world| world.machine(0).disk.next = Some((changes, failure)));
    }

    /// Returns the failure of the disk, and starts the machine again if it has lost its power.
    pub(crate) fn restart() -> Option<Failure> {
        with(|world| {
            let disk = &mut world.machine(0).disk;
            disk.next = None;
            let failed = disk.failed.take();
            if failed == Some(Failure::Power) {
                world.cut_power(0);
            }
            failed
        })
    }

    /// A program that continues with its old file after a failed sync would lose data, although its later syncs succeed.
    #[test]
    fn a_failed_sync_can_lose_data_that_is_still_readable() {
        let loses = || {
            let path = Path::new("/file");
            let file = files::replace(path, files::ALL, &[1; PAGE]).expect("the disk works");
            fail_after(0, Failure::Sync);
            file.append(&[2; PAGE]).expect("no sync");
            assert!(file.sync().is_err() && restart() == Some(Failure::Sync));
            assert_eq!(system().read(path).expect("it is there"), [[1; PAGE], [2; PAGE]].concat());

            file.append(&[3; PAGE]).and_then(|()| file.sync()).expect("the disk works again");
            fail_after(0, Failure::Power);
            assert!(file.sync().is_err() && restart() == Some(Failure::Power));
            let left = system().read(path).expect("its name is durable");
            assert!(left.starts_with(&[1; PAGE]) && left.ends_with(&[3; PAGE]));
            left[PAGE..2 * PAGE] != [2; PAGE]
        };
        let losses = (0..100).filter(|seed| run(*seed, loses).expect("no panic")).count();
        assert!((1..100).contains(&losses), "{losses} of 100");
    }
}
