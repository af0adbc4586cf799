//! Finds the real programs and their versions.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fmt, fs};

use anyhow::{Context, Result, bail, ensure};
use serde::{Deserialize, Serialize};

use crate::shell::{find, output};
use crate::systems::System;

/// The tools that a recording needs, with their Debian packages.
const TOOLS: [(&str, &str); 10] = [
    ("unshare", "util-linux"),
    ("nsenter", "util-linux"),
    ("prlimit", "util-linux"),
    ("setsid", "util-linux"),
    ("mount", "mount"),
    ("ip", "iproute2"),
    ("ss", "iproute2"),
    ("nft", "nftables"),
    ("strace", "strace"),
    ("openssl", "openssl"),
];

pub(crate) const HOW_TO_GET: &str = "Debian has etcd (etcd-server), and conda-forge has Consul, Vault and Nomad. \
    Put them on PATH, or into FOLDER/NAME-VERSION/bin for `--programs FOLDER`.";

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Program {
    pub(crate) system: System,
    pub(crate) version: [u32; 3],
    pub(crate) path: PathBuf,
}

impl Program {
    /// Returns whether `name` is this program's system, with or without the start of its version.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.to_string().strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with(['-', '.']))
    }

    pub(crate) fn version_text(&self) -> String {
        self.version.map(|part| part.to_string()).join(".")
    }

    /// Returns the newest program of an earlier minor release.
    pub(crate) fn older<'a>(&self, all: &'a [Self]) -> Option<&'a Self> {
        all.iter().filter(|other| other.system == self.system && other.version[..2] < self.version[..2]).max()
    }
}

impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.system, self.version_text())
    }
}

pub(crate) fn check_tools() -> Result<()> {
    match TOOLS.iter().find(|(tool, _)| find(tool).is_none()) {
        Some((tool, package)) => bail!("`{tool}` isn't on PATH. Debian has it in the package {package}."),
        None => Ok(()),
    }
}

/// Returns the programs in `folder/*/bin`, or those on PATH, in order.
pub(crate) fn discover(folder: Option<&Path>) -> Result<Vec<Program>> {
    let mut programs = Vec::new();
    for system in System::ALL {
        let paths: Vec<_> = match folder {
            None => find(&system.to_string()).into_iter().collect(),
            Some(folder) => {
                let entries = fs::read_dir(folder).with_context(|| format!("reading {}", folder.display()))?;
                entries.flatten().map(|entry| entry.path().join(format!("bin/{system}"))).collect()
            }
        };
        for path in paths.iter().filter(|path| path.is_file()) {
            let text = output(Command::new(path).arg("--version").env("CHECKPOINT_DISABLE", "1"))?;
            let version = version_in(&text).with_context(|| format!("{} prints no version", path.display()))?;
            programs.push(Program { system, version, path: std::path::absolute(path)? });
        }
    }
    ensure!(!programs.is_empty(), "found no etcd, Consul, Vault or Nomad. {HOW_TO_GET}");
    programs.sort();
    Ok(programs)
}

fn version_in(text: &str) -> Option<[u32; 3]> {
    text.split(|c: char| !c.is_ascii_digit() && c != '.').find_map(|word| {
        let parts: Option<Vec<u32>> = word.split('.').map(|part| part.parse().ok()).collect();
        parts?.try_into().ok()
    })
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    pub(crate) fn some_programs() -> Vec<Program> {
        let versions = [
            (System::Etcd, [3, 4, 23]),
            (System::Etcd, [3, 5, 30]),
            (System::Consul, [1, 8, 7]),
            (System::Vault, [2, 0, 1]),
            (System::Nomad, [1, 11, 3]),
        ];
        versions.map(|(system, version)| Program { system, version, path: PathBuf::new() }).into()
    }

    #[test]
    fn reads_versions() {
        assert_eq!(version_in("etcd Version: 3.5.30\nGit SHA: Not provided"), Some([3, 5, 30]));
        assert_eq!(version_in("Vault v2.0.1, built 2025-12-26T01:07:46Z"), Some([2, 0, 1]));
        assert_eq!(version_in("version 3"), None);
    }

    #[test]
    fn a_name_matches_whole_parts_of_a_version() {
        let etcd = &some_programs()[1];
        let names = ["etcd", "etcd-3.5", "etcd-3.5.30", "etcd-3.5.3", "etc", "vault"];
        assert_eq!(names.map(|name| etcd.is_called(name)), [true, true, true, false, false, false]);
    }
}
