//! The archives of recordings. None of them ever changes, because the history would keep each version of it whole.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::cases::{OUTAGES, recorded};

/// A file in `tests/outages`, with its size and its CRC-32.
#[derive(Debug, PartialEq)]
pub(crate) struct Archive<'a> {
    pub(crate) name: &'a str,
    bytes: usize,
    checksum: u32,
}

/// The archives of `cargo xtask outages`, the oldest first. Add rows, but change none.
pub(crate) const ARCHIVES: &[Archive] =
    &[Archive { name: "recorded.tar.xz", bytes: 2_441_044, checksum: 1_929_699_018 }];

/// The recordings that were made by hand. They lack a client's writes, which some laws need.
pub(crate) const BY_HAND: &[Archive] = &[
    Archive { name: "by-hand.tar.xz", bytes: 51_160, checksum: 2_839_263_105 },
    Archive { name: "by-hand-2.tar.xz", bytes: 21_168, checksum: 2_007_193_072 },
    Archive { name: "by-hand-3.tar.xz", bytes: 10_280, checksum: 1_058_226_941 },
    Archive { name: "by-hand-4.tar.xz", bytes: 21_124, checksum: 2_931_393_061 },
    Archive { name: "by-hand-5.tar.xz", bytes: 20_676, checksum: 832_982_503 },
    Archive { name: "by-hand-6.tar.xz", bytes: 24_588, checksum: 2_623_029_607 },
    Archive { name: "by-hand-7.tar.xz", bytes: 16_712, checksum: 60_941_377 },
    Archive { name: "by-hand-8.tar.xz", bytes: 37_844, checksum: 1_326_879_802 },
];

fn all() -> impl Iterator<Item = &'static Archive<'static>> {
    ARCHIVES.iter().chain(BY_HAND)
}

fn on_disk(name: &str) -> Archive<'_> {
    let packed = fs::read(Path::new(OUTAGES).join(name)).expect(name);
    let mut checksum = flate2::Crc::new();
    checksum.update(&packed);
    Archive { name, bytes: packed.len(), checksum: checksum.sum() }
}

#[test]
fn no_archive_changes() {
    let remedy = "Restore this archive from git. Put new recordings into a new one with `cargo xtask outages --pack`";
    for archive in all() {
        assert_eq!(&on_disk(archive.name), archive, "{remedy}");
    }
}

#[test]
fn the_tests_read_every_archive() {
    for file in fs::read_dir(OUTAGES).expect("a folder") {
        let name = file.expect("readable").file_name().display().to_string();
        let is_listed = all().any(|archive| archive.name == name);
        assert!(is_listed || !name.ends_with(".tar.xz"), "Add this row to `ARCHIVES`: {:?}", on_disk(&name));
    }
}

#[test]
fn no_recording_is_packed_twice() {
    let mut names = BTreeSet::new();
    for case in recorded() {
        assert!(names.insert(&case.name), "{} is in an older archive already", case.name);
    }
}
