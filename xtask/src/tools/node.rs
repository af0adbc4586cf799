//! Node, which runs the tests of the npm package and of the page.

use std::process::Command;

use crate::error::{Error, Result};
use crate::process;

/// The oldest version that the tests support.
const OLDEST: (u32, u32) = (20, 19);

/// Checks that Node and npm are installed. xtask does not install them, because every system has its own way.
pub(super) fn check() -> Result<()> {
    let remedy = || format!("Install Node {}.{} or newer, with npm, and try again.", OLDEST.0, OLDEST.1);
    let version = process::probe(Command::new("node").arg("--version"));
    let Some(version) = version else {
        return Err(Error::Missing { what: "Node is not on this machine".to_owned(), remedy: remedy() });
    };
    if numbers(&version).is_none_or(|numbers| numbers < OLDEST) {
        return Err(Error::Missing { what: format!("Node {} is too old", version.trim()), remedy: remedy() });
    }
    if process::find(process::NPM).is_none() {
        return Err(Error::Missing { what: "npm is not on this machine".to_owned(), remedy: remedy() });
    }
    Ok(())
}

/// Returns the major and the minor version.
fn numbers(version: &str) -> Option<(u32, u32)> {
    let mut parts = version.trim().strip_prefix('v')?.split('.');
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_is_read() {
        assert_eq!(numbers("v20.20.2\n"), Some((20, 20)));
        assert_eq!(numbers("v8.0.0"), Some((8, 0)));
        assert_eq!(numbers("twenty"), None);
    }
}
