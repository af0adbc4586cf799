//! `explain`: tells why a real cluster had no leader, from its logs.

use std::path::PathBuf;

use raftarium_observe::{Files, Outcome, Report, UnknownLogs};

use crate::error::{Error, Exit};
use crate::io::{cores, input, interrupt, logs, say};
use crate::{help, values};

const DETAILS: &str = "\
Reads the logs of etcd, Consul, Vault, Nomad and rqlite. The first sentence tells the state at the end of the logs. \
Exits with 0 if the logs end with a leader, and nothing shows an outage or failed writes. Exits with 1 if the \
cluster had no leader, took no writes, was stopped or has differing data, or if the logs show a fault and no leader. \
Exits with 4 if the logs can't tell, or if writes may have failed. Exits with 3 if a file can't be read, or if none is \
a log of a known system.";

const NO_LOGS: &str = "`raftarium explain` needs the logs of the servers: name their files, or pipe them in";

const STATUS: &str = "this is no log, but the members or the status of a cluster. Give it to `raftarium advise`, \
which tells whether the cluster takes writes. To learn why it had no leader, give `explain` the logs of its servers";

/// Stands for the names of the files in a refusal with `--hide-names`.
const HIDDEN: &str = "the input";

const EXAMPLES: &[(&str, &str)] = &[
    ("Explain the logs of three servers", "raftarium explain a.log b.log c.log"),
    ("Explain a folder, or the bundle of `consul debug`", "raftarium explain logs consul-debug.tar.gz"),
    ("Follow a server, and press Ctrl-C for the answer", "kubectl logs -f etcd-0 | raftarium explain"),
];

/// Tell from its logs why a real cluster had no leader
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// The logs of the servers, or - for a stream. Folders, .gz, .tar.gz, .zip and exports in CSV or JSON work, too
    /// [default: a pipe]
    #[arg(value_name = "FILE", value_parser = values::path())]
    files: Vec<PathBuf>,
    /// Print every step, line, incident and warning, and not only one screen
    #[arg(long)]
    all: bool,
    /// Leave names and addresses out of the answer
    #[arg(long)]
    hide_names: bool,
    /// Print one JSON object, also for a refusal
    #[arg(long)]
    json: bool,
}

/// Explains logs.
///
/// # Errors
///
/// If a file cannot be read, or none is a log of a known system.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    let paths = match &options.files[..] {
        [] if input::is_piped()? => vec![PathBuf::from("-")],
        [] => return Err(Error::Usage(NO_LOGS.to_owned())),
        files => files.to_vec(),
    };

    // In `kubectl logs -f etcd-0 | raftarium explain`, Ctrl-C ends the stream, and the answer follows.
    interrupt::watch();
    let report = explain(&paths, options).map_err(|Refusal { code, error, lines }| {
        if options.json {
            let refusal = serde_json::json!({ "code": code, "message": error.to_string(), "lines": lines });
            say::json(&serde_json::json!({ "error": refusal }));
        }
        error
    })?;

    let report = if options.hide_names { report.without_names() } else { report };
    if options.json {
        say::json(&report);
    } else if options.all {
        say::text(&report.full_text());
    } else {
        say::text(&report.text());
    }

    Ok(match report.outcome() {
        Outcome::Worked => Exit::Fine,
        Outcome::Failed => Exit::Found,
        Outcome::Unknown => Exit::Unknown,
    })
}

/// The reason for which there is no report.
struct Refusal {
    code: &'static str,
    error: Error,
    /// The first lines of unknown logs.
    lines: Vec<String>,
}

fn explain(paths: &[PathBuf], options: &Options) -> Result<Report, Refusal> {
    let mut files = Files::default();
    for found in cores::map(paths, |path| logs::read(path)) {
        files.join(found.map_err(|error| unreadable(error, options))?);
    }
    raftarium_observe::explain(files.into_logs()).map_err(|unknown| refusal(unknown, paths, options))
}

fn unreadable(error: Error, options: &Options) -> Refusal {
    let reason = "a file can't be read. Leave out --hide-names to see its name and the reason".to_owned();
    let error = if options.hide_names { Error::Malformed { given: HIDDEN.to_owned(), reason } } else { error };
    Refusal { code: "unreadable", error, lines: Vec::new() }
}

/// Any word of an unknown text can be a name, so `--hide-names` leaves all of its lines out.
fn refusal(unknown: UnknownLogs, paths: &[PathBuf], options: &Options) -> Refusal {
    let reason = match &unknown.lines[..] {
        _ if unknown.is_status() => STATUS.to_owned(),
        [] => format!("{unknown}. There is no text"),
        _ if options.hide_names => unknown.to_string(),
        lines => format!("{unknown}. It begins with\n    {}", lines.join("\n    ")),
    };

    let paths = Vec::from_iter(paths.iter().map(|path| input::name(path)));
    let (given, lines) =
        if options.hide_names { (HIDDEN.to_owned(), Vec::new()) } else { (paths.join(", "), unknown.lines) };
    Refusal { code: "unknown_logs", error: Error::Malformed { given, reason }, lines }
}
