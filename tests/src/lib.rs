//! Helpers for the tests that need several crates, and the doctests of the manuals.

use std::fs;
use std::path::{Path, PathBuf};

use raftarium_sim::core::{NodeId, Role};
use raftarium_sim::{ClientId, Command, Op, ServerView, Timeline, View};

/// The Rust examples of the manuals and READMEs. A published crate can't include a file outside its folder.
#[cfg(doctest)]
mod manuals {
    #[cfg(feature = "rustls")]
    #[doc = include_str!("../../docs/reference/certificates.md")]
    mod certificates {}
    #[doc = include_str!("../../docs/reference/services.md")]
    mod services {}
    #[doc = include_str!("../../docs/guides/rust.md")]
    mod rust {}
    #[doc = include_str!("../../host/README.md")]
    mod host_readme {}
}

/// The Rust examples of the last release, unchanged.
#[cfg(doctest)]
mod released {
    #[cfg(feature = "rustls")]
    #[doc = include_str!("../released/programs/certificates.md")]
    mod certificates {}
    #[doc = include_str!("../released/programs/rust.md")]
    mod rust {}
}

/// Returns the path of a file or folder, given from the root of the repository.
#[must_use]
pub fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

/// Returns the text of a file in the folder `static`.
///
/// # Panics
///
/// If the file is missing.
#[must_use]
pub fn read_static(path: &str) -> String {
    fs::read_to_string(in_repository("static").join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Returns the names and the texts of the numbered files in a folder of `static`, in order. A name has no extension.
///
/// # Panics
///
/// If the folder is missing.
#[must_use]
pub fn numbered_files(folder: &str) -> Vec<(String, String)> {
    let mut files = Vec::new();
    for file in fs::read_dir(in_repository("static").join(folder)).expect("a folder") {
        let path = file.expect("a file").path();
        let name = path.file_stem().expect("a name").to_string_lossy();
        if name.starts_with(|first: char| first.is_ascii_digit()) {
            files.push((name.into_owned(), fs::read_to_string(&path).expect("a text")));
        }
    }
    files.sort();
    files
}

/// Puts `key` through `server`; without one, the client looks for the leader.
#[must_use]
pub fn put(client: u32, server: Option<NodeId>, key: &str, value: &str) -> Command {
    Command::Request { client: ClientId(client), server, op: Op::Put { key: key.into(), value: value.into() } }
}

/// The servers that lead, in the order of their names.
#[must_use]
pub fn leaders(view: &View) -> Vec<&ServerView> {
    view.servers.iter().filter(|server| server.role == Some(Role::Leader)).collect()
}

/// Lets events happen one by one until `wanted` holds.
///
/// # Panics
///
/// If it does not hold after 100,000 events.
pub fn step_until(timeline: &mut Timeline, story: &str, wanted: impl Fn(&View) -> bool) -> View {
    for _ in 0..100_000 {
        let view = timeline.view();
        if wanted(&view) {
            return view;
        }
        assert!(timeline.step_forward(), "{story}: nothing happens any more");
    }
    panic!("{story}: not within 100,000 events; run {:?}", timeline.run());
}
