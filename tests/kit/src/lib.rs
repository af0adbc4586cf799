//! Helpers for tests: child processes, ports, folders, waiting and random numbers.
//!
//! A function that cannot do its job panics, and so fails the test. Every wait ends at [`LIMIT`].

mod folder;
mod parts;
mod ports;
mod process;
mod random;
mod system;
mod variables;
mod wait;
mod work;

use std::io::{self, Write as _};

pub use folder::{Folder, copy};
pub use parts::Part;
pub use ports::{free_address, reserve_ports};
pub use process::{Process, output};
pub use random::Random;
pub use system::{has_shell, on_unix};
pub use variables::{seeds, should_update};
pub use wait::{LIMIT, until, until_ok, wait_for};
pub use work::processor_time;

/// Reports that a test leaves something out. The summary of `cargo xtask test` collects these lines.
pub fn skip(what: &str, reason: &str) {
    // The test harness would capture `eprintln!`. A single write keeps the line whole, and the first line break ends
    // any unfinished line of the harness.
    let line = format!("\nskipped: {what}, because {reason}\n");
    io::stderr().write_all(line.as_bytes()).expect("the error output is open");
}
