//! The texts of the programs, one file per family.

mod etcd;
mod hashicorp;

use std::fmt;

use crate::explain::fact::Fact;
use crate::explain::read::line::{Level, Line, Style};

/// A program that uses Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum System {
    Etcd,
    Consul,
    Vault,
    Nomad,
    Rqlite,
    /// A program with the Raft library of HashiCorp.
    HashiCorp,
}

impl fmt::Display for System {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Etcd => "etcd",
            Self::Consul => "Consul",
            Self::Vault => "Vault",
            Self::Nomad => "Nomad",
            Self::Rqlite => "rqlite",
            Self::HashiCorp => "hashicorp/raft",
        })
    }
}

/// The names of their processes, as the kernel writes them.
const PROCESSES: [&str; 7] = ["(etcd)", "(consul)", "(vault)", "(nomad)", "(rqlited)", "(k3s", "(k0s"];

/// The facts in a line.
#[derive(Debug, Default)]
pub(crate) struct Facts {
    pub(crate) system: Option<System>,
    /// The server that the line itself names as its writer.
    pub(crate) writer: Option<crate::explain::fact::Name>,
    pub(crate) facts: Vec<Fact>,
}

impl Facts {
    /// Reads a line.
    pub(crate) fn read(line: &Line<'_>) -> Self {
        let mut facts = Self::default();
        match line.style {
            Style::HashiCorp => hashicorp::read(line, &mut facts),
            Style::Other => etcd::read(line, &mut facts),
        }
        if line.text.starts_with("panic: ") || line.text.starts_with("fatal error: ") {
            facts.panic(&line.text);
        }
        // The kernel also writes about other programs.
        let ours = |(_, process): (&str, &str)| PROCESSES.iter().any(|name| process.contains(name));
        let killed = line.text.split_once("Out of memory: Killed process ").is_some_and(ours);
        if killed || line.text == "Killed" || line.text.contains("exited with code 137") {
            facts.add(Fact::Killed);
        }
        let error = line.fields.get("error").and_then(|error| error.as_str()).unwrap_or_default();
        let says = |words: &str| line.text.contains(words) || error.contains(words);
        if says("o space left on device") {
            facts.add(Fact::DiskFull);
        }
        if says("has already been bootstrapped") || says("crc mismatch") {
            facts.system.get_or_insert(System::Etcd);
            facts.add(Fact::Forgot);
        }
        let newer = [
            "is not a supported transaction operation",
            "Unrecognized snapshot type",
            "too many learner members in cluster",
        ];
        if newer.iter().any(|words| says(words)) {
            facts.add(Fact::OtherVersion);
        }
        if line.level == Some(Level::Fatal) {
            facts.add(Fact::Crashes);
        }
        facts
    }

    pub(crate) fn add(&mut self, fact: Fact) {
        self.facts.push(fact);
    }

    /// A panic of Go has no time, and no system.
    fn panic(&mut self, text: &str) {
        let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
        if has(&["is out of range [", "log not found"]) {
            self.add(Fact::Forgot);
        } else if has(&[
            "failed to apply request",
            "unrecognized log type",
            "unmarshal",
            "unknown field",
            "unsupported protocol",
        ]) {
            self.add(Fact::OtherVersion);
        }
        self.add(Fact::Crashes);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_kernel_kills_also_other_programs() {
        let line = |name: &str| {
            format!("Aug 14 17:37:24 db7 kernel: Out of memory: Killed process 20418 ({name}) total-vm:1kB")
        };
        let facts = |name: &str| Facts::read(&Line::read(&line(name))).facts;
        assert_eq!((facts("rqlited"), facts("java")), (vec![Fact::Killed], vec![]));
    }
}
