//! Power cuts for tests: follows every change of the files that this thread makes, and builds a folder that a power cut
//! could leave behind.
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
//! A sector is never lost while it is overwritten, so a file keeps its synced bytes when it grows.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use raftarium_kit::{Folder, Random};

const PAGE: usize = 4_096;

/// The way in which a process ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Failure {
    Power,
    /// A sync fails, and the power stays on.
    Sync,
}

/// Creates a folder for a test, in memory if the system has such a place. Syncs are fast there.
pub(crate) fn scratch(name: &str) -> Folder {
    let memory = Path::new("/dev/shm");
    if memory.is_dir() { Folder::inside(memory, name) } else { Folder::new(name) }
}

struct Disk {
    root: PathBuf,
    dice: Random,
    contents: Vec<Content>,
    /// The position in `contents` for each inode.
    inodes: BTreeMap<u64, usize>,
    /// For each name, its durable meaning, and all later ones.
    names: BTreeMap<PathBuf, Vec<Name>>,
    /// The failure that comes after this many changes.
    next: Option<(usize, Failure)>,
    failed: Option<Failure>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Name {
    Free,
    Folder,
    File(usize),
}

#[derive(Default)]
struct Content {
    disk: Vec<u8>,
    /// The content that programs read.
    cache: Vec<u8>,
    /// The system regards this many bytes as written.
    clean: usize,
    /// The length after each write since then.
    lengths: Vec<usize>,
}

impl Content {
    /// The start of the pages that the next sync writes.
    fn changed(&self) -> usize {
        self.clean / PAGE * PAGE
    }

    fn sync(&mut self) {
        if self.lengths.is_empty() {
            return;
        }
        let from = self.changed();
        self.disk.resize(from, 0);
        self.disk.extend(&self.cache[from..]);
        self.settle();
    }

    fn settle(&mut self) {
        self.clean = self.cache.len();
        self.lengths.clear();
    }

    /// Returns the content of the disk if only some of the changed pages reach it.
    fn torn(&self, dice: &mut Random, stale: &[u8]) -> Vec<u8> {
        let (old, new) = (self.disk.len(), self.cache.len());
        let mut bytes = self.disk.clone();
        if self.lengths.is_empty() {
            return bytes;
        }
        bytes.resize(new.max(old), 0);
        let block = [512, PAGE][dice.index(2)];
        // Lost blocks are rare in some power cuts, and frequent in others.
        let lost_in_10 = dice.index(11);
        for at in (self.changed()..new).step_by(block) {
            let end = new.min(at + block);
            if dice.index(10) >= lost_in_10 {
                // The block was written after any of the changes, and may lack the later ones.
                let length = self.lengths[dice.index(self.lengths.len())];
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

thread_local! {
    static DISK: RefCell<Option<Disk>> = const { RefCell::new(None) };
}

fn with<T>(act: impl FnOnce(&mut Disk) -> T) -> T {
    DISK.with_borrow_mut(|disk| act(disk.as_mut().expect("`follow` comes first")))
}

/// Follows the changes that this thread makes in a new folder. Another thread or test must not use it.
pub(crate) fn follow(root: &Path, seed: u64) {
    clear(root);
    let (contents, inodes, names) = (vec![], BTreeMap::new(), BTreeMap::new());
    DISK.set(Some(Disk {
        root: root.into(),
        dice: Random::chained(seed),
        contents,
        inodes,
        names,
        next: None,
        failed: None,
    }));
}

fn clear(root: &Path) {
    let _ = fs::remove_dir_all(root);
    fs::create_dir(root).expect("a folder for the test");
}

/// Lets the process end after this many changes.
pub(crate) fn fail_after(changes: usize, failure: Failure) {
    with(|disk| (disk.next, disk.failed) = (Some((changes, failure)), None));
}

/// Returns the failure that has ended the process, and starts the computer again if it lost its power. All files must be
/// closed.
pub(crate) fn restart() -> Option<Failure> {
    with(|disk| {
        disk.next = None;
        let failed = disk.failed.take();
        if failed == Some(Failure::Power) {
            disk.cut();
        }
        failed
    })
}

impl Disk {
    fn change(&mut self, is_sync: bool, act: impl FnOnce(&mut Self)) -> io::Result<()> {
        match &mut self.next {
            _ if self.failed.is_some() => {}
            Some((0, Failure::Power)) => self.failed = Some(Failure::Power),
            Some((0, Failure::Sync)) if is_sync => self.failed = Some(Failure::Sync),
            next => {
                if let Some((changes, _)) = next {
                    *changes = changes.saturating_sub(1);
                }
                act(self);
                return Ok(());
            }
        }
        Err(io::Error::other("a test lets the disk fail"))
    }

    fn rename(&mut self, path: &Path, name: Name) {
        self.names.entry(path.into()).or_insert_with(|| vec![Name::Free]).push(name);
    }

    fn name(&self, path: &Path) -> Name {
        *self.names[path].last().expect("each name has a meaning")
    }

    fn content(&mut self, file: &File) -> &mut Content {
        &mut self.contents[self.inodes[&inode(file)]]
    }

    /// Replaces all files by those that a power cut leaves.
    fn cut(&mut self) {
        let Self { root, dice, contents, names, .. } = self;
        clear(root);
        // A lost block can have the content of another file, such as the previous log.
        let stale =
            contents.get(dice.index(contents.len() + 1)).map(|content| content.cache.clone()).unwrap_or_default();
        let (mut paths, mut left, mut inodes) = (BTreeMap::<usize, PathBuf>::new(), vec![], BTreeMap::new());
        names.retain(|path, meanings| {
            let name = meanings[dice.index(meanings.len())];
            let is_left = match name {
                Name::Free => false,
                // A folder may be lost with all that is in it.
                _ if !path.parent().expect("in a folder").is_dir() => false,
                Name::Folder => fs::create_dir(path).is_ok(),
                Name::File(at) => {
                    if let Some(first) = paths.get(&at) {
                        fs::hard_link(first, path).expect("two names");
                    } else {
                        let disk = contents[at].torn(dice, &stale);
                        fs::write(path, &disk).expect("a folder of the test");
                        let clean = disk.len();
                        left.push((at, Content { cache: disk.clone(), disk, clean, lengths: vec![] }));
                        paths.insert(at, path.clone());
                    }
                    true
                }
            };
            *meanings = vec![name];
            is_left
        });
        // Numbers the files that are left.
        let positions: BTreeMap<_, _> = left.iter().enumerate().map(|(new, (old, _))| (*old, new)).collect();
        for (path, meanings) in names.iter_mut() {
            if let Name::File(at) = &mut meanings[0] {
                *at = positions[at];
                inodes.insert(fs::metadata(path).expect("it is left").ino(), *at);
            }
        }
        self.contents = left.into_iter().map(|(_, content)| content).collect();
        self.inodes = inodes;
    }
}

fn inode(file: &File) -> u64 {
    file.metadata().expect("an open file").ino()
}

/// Handles a change, if a test follows this thread.
fn change(is_sync: bool, act: impl FnOnce(&mut Disk)) -> io::Result<()> {
    DISK.with_borrow_mut(|disk| disk.as_mut().map_or(Ok(()), |disk| disk.change(is_sync, act)))
}

pub(super) fn created(path: &Path, file: &File) -> io::Result<()> {
    change(false, |disk| {
        let is_used = |at: &usize| disk.names.values().any(|meanings| meanings.last() == Some(&Name::File(*at)));
        if let Some(at) = disk.inodes.get(&inode(file)).copied().filter(is_used) {
            // The file has another name, and has lost its content there, too.
            disk.contents[at] = Content::default();
        } else {
            disk.inodes.insert(inode(file), disk.contents.len());
            disk.contents.push(Content::default());
        }
        disk.rename(path, Name::File(disk.inodes[&inode(file)]));
    })
}

pub(super) fn created_folder(path: &Path) -> io::Result<()> {
    change(false, |disk| disk.rename(path, Name::Folder))
}

pub(super) fn written(file: &File, bytes: &[u8]) -> io::Result<()> {
    change(false, |disk| {
        let content = disk.content(file);
        content.cache.extend(bytes);
        content.lengths.push(content.cache.len());
    })
}

pub(super) fn synced(file: &File) -> io::Result<()> {
    let synced = change(true, |disk| disk.content(file).sync());
    DISK.with_borrow_mut(|disk| {
        if let Some(disk) = disk.as_mut().filter(|disk| synced.is_err() && disk.failed == Some(Failure::Sync)) {
            let mut dice = disk.dice.clone();
            let content = disk.content(file);
            content.disk = content.torn(&mut dice, &[]);
            content.settle();
            disk.dice = dice;
        }
    });
    synced
}

/// If this fails, the names are still not durable, and the next sync saves them: journals of file systems keep them together.
pub(super) fn synced_folder(folder: &Path) -> io::Result<()> {
    change(true, |disk| {
        for (path, meanings) in &mut disk.names {
            if path.parent().is_some_and(|parent| parent == folder) {
                *meanings = vec![*meanings.last().expect("each name has a meaning")];
            }
        }
    })
}

pub(super) fn renamed(from: &Path, to: &Path) -> io::Result<()> {
    change(false, |disk| {
        disk.rename(to, disk.name(from));
        disk.rename(from, Name::Free);
    })
}

pub(super) fn linked(from: &Path, to: &Path) -> io::Result<()> {
    change(false, |disk| disk.rename(to, disk.name(from)))
}

pub(super) fn removed(path: &Path) -> io::Result<()> {
    change(false, |disk| disk.rename(path, Name::Free))
}

/// A program that continues with its old file after a failed sync would lose data, although its later syncs succeed.
#[test]
fn a_failed_sync_can_lose_data_that_is_still_readable() {
    let root = scratch("failed-sync");
    let loses = |&seed: &u64| {
        follow(&root, seed);
        let path = root.join("file");
        let file = super::replace(&path, super::ALL, &[1; PAGE]).expect("the disk works");
        fail_after(0, Failure::Sync);
        super::write(&file, &[2; PAGE]).expect("no sync");
        assert!(super::sync(&file).is_err() && restart() == Some(Failure::Sync));
        assert_eq!(fs::read(&path).expect("it is there"), [[1; PAGE], [2; PAGE]].concat());

        super::write(&file, &[3; PAGE]).expect("the disk works again");
        super::sync(&file).expect("the disk works again");
        fail_after(0, Failure::Power);
        assert!(super::sync(&file).is_err() && restart() == Some(Failure::Power));
        let left = fs::read(&path).expect("its name is durable");
        assert!(left.starts_with(&[1; PAGE]) && left.ends_with(&[3; PAGE]));
        left[PAGE..2 * PAGE] != [2; PAGE]
    };
    let losses = (0..20).filter(loses).count();
    assert!((1..20).contains(&losses), "{losses} of 20");
}
