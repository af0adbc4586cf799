//! `explain`: tells why a real cluster had no leader, from its logs.

use std::path::{Path, PathBuf};

use raftarium_observe::Log;

use crate::error::{Error, Exit};
use crate::io::{cores, input, interrupt, say};
use crate::{help, values};

const DETAILS: &str = "\
Reads the logs of etcd, Consul, Vault, Nomad and rqlite. Exits with 0 if there was no outage, with 1 after an \
outage, and with 3 if no file is a log of a known system.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Explain the logs of three servers", "raftarium explain a.log b.log c.log"),
    ("Follow a server, and press Ctrl-C for the answer", "kubectl logs -f etcd-0 | raftarium explain -"),
];

/// Tell from its logs why a real cluster had no leader
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// The logs of the servers, or - for a stream. A file can be of one server or several, and compressed with gzip
    #[arg(value_name = "FILE", required = true, value_parser = values::path())]
    files: Vec<PathBuf>,
    /// Leave names and addresses out of the answer
    #[arg(long)]
    hide_names: bool,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

/// Explains logs.
///
/// # Errors
///
/// If a file cannot be read, or none is a log of a known system.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    // In `kubectl logs -f etcd-0 | raftarium explain -`, Ctrl-C ends the stream, and the answer follows.
    interrupt::watch();
    let logs = cores::map(&options.files, |path| read_one(path)).into_iter().collect::<Result<_, _>>()?;
    let report = raftarium_observe::explain(logs).map_err(|unknown| {
        let lines: Vec<String> = unknown.lines.iter().map(|line| format!("\n    {line}")).collect();
        let given = options.files.iter().map(|file| file.display().to_string()).collect::<Vec<_>>().join(", ");
        let first = if lines.is_empty() { ". There is no text" } else { ". It begins with" };
        Error::Malformed { given, reason: format!("{unknown}{first}{}", lines.concat()) }
    })?;
    let report = if options.hide_names { report.without_names() } else { report };
    if options.json {
        say::json(&report);
    } else {
        say::text(&report.text());
    }
    Ok(if report.gaps.is_empty() { Exit::Fine } else { Exit::Found })
}

fn read_one(path: &Path) -> Result<Log, Error> {
    // The answer names lines by their file. People know its folder.
    let name =
        if path == Path::new("-") { "stdin".into() } else { path.file_name().unwrap_or_default().to_string_lossy() };
    let mut log = Log::new(name);
    input::read(path, |bytes| log.read(bytes))?;
    Ok(log)
}
