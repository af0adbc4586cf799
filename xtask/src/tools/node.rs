//! Node, which runs the tests of the npm package and of the page.

use std::process::Command;

use crate::error::{Error, Result};
use crate::process;

/// The oldest major version that the project supports.
const OLDEST: u32 = 26;

/// Checks that Node and npm are installed. xtask does not install them, because every system has its own way.
pub(super) fn check() -> Result<()> {
    let remedy = || format!("Install Node {OLDEST} or newer, with npm, and try again.");
    let version = process::probe(Command::new("node").arg("--version"));
    let Some(version) = version else {
        return Err(Error::Missing { what: "Node is not on this machine".to_owned(), remedy: remedy() });
    };
    if major(&version).is_none_or(|major| major < OLDEST) {
        return Err(Error::Missing { what: format!("Node {} is too old", version.trim()), remedy: remedy() });
    }
    if process::find(process::NPM).is_none() {
        return Err(Error::Missing { what: "npm is not on this machine".to_owned(), remedy: remedy() });
    }
    Ok(())
}

/// Returns the major version.
fn major(version: &str) -> Option<u32> {
    version.strip_prefix('v')?.split_once('.')?.0.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_is_read() {
        assert_eq!(major("v26.15.1\n"), Some(26));
        assert_eq!(major("v8.0.0"), Some(8));
        assert_eq!(major("twenty"), None);
    }
}
