//! Writes trials with their findings to files.

use std::fs;
use std::path::{Path, PathBuf};

use raftarium_sim::core::Instant;
use raftarium_sim::swarm::Profile;
use raftarium_sim::{Ending, Finding, Run, Stored, Trial, Verdict};
use serde::Serialize;

use crate::error::Error;

/// A trial as it is saved to a file.
#[derive(Serialize)]
struct Saved {
    found: Option<Checked>,
    #[serde(flatten)]
    run: Run,
    until: Instant,
    #[serde(skip_serializing_if = "Option::is_none")]
    ending: Option<Ending>,
}

/// A finding for human readers, and the check that tells whether a later version plays the run differently.
#[derive(Serialize)]
struct Checked {
    #[serde(flatten)]
    found: Found,
    check: Option<String>,
}

/// A finding, with the seed and the profile of its run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Found {
    /// The name of the violated property.
    pub(crate) rule: String,
    /// The seed of the run.
    pub(crate) seed: u64,
    /// The profile from which the seed drew the faults.
    pub(crate) profile: Option<Profile>,
    /// The hash of the trace.
    pub(crate) hash: String,
    pub(crate) finding: Finding,
}

impl Found {
    pub(crate) fn new(trial: &Trial, profile: Option<Profile>, verdict: &Verdict, finding: &Finding) -> Self {
        let (rule, seed) = (finding.broken.name().to_owned(), trial.run.setup.seed);
        Self { rule, seed, profile, hash: verdict.hash.to_string(), finding: finding.clone() }
    }
}

/// Checks that files can be written to `folder`, without creating it.
///
/// # Errors
///
/// If the folder is not writable.
pub(crate) fn check_folder(folder: &Path) -> Result<(), Error> {
    let existing = folder.ancestors().find(|path| path.exists()).unwrap_or(Path::new("."));
    let probe = existing.join(format!(".raftarium-{}", std::process::id()));
    let written = fs::write(&probe, "raftarium").and_then(|()| fs::remove_file(&probe));
    written.map_err(|source| Error::File { doing: "writing", path: folder.to_owned(), source })
}

/// Writes a trial and its finding to a file in `folder`, and returns the file's path.
///
/// # Errors
///
/// If the file cannot be written.
pub(crate) fn trial(folder: &Path, name: &str, trial: &Trial, found: Option<Found>) -> Result<PathBuf, Error> {
    let path = folder.join(format!("{name}.json"));
    let writing = |source| Error::File { doing: "writing", path: path.clone(), source };
    fs::create_dir_all(folder).map_err(writing)?;
    let found = found.map(|found| {
        let played = Stored::played(trial.clone().into(), found.finding.at);
        Checked { check: played.ok().and_then(|stored| stored.check()).map(String::from), found }
    });
    let Trial { run, until, ending } = trial.clone();
    let saved = Saved { found, run, until, ending };
    let text = serde_json::to_string_pretty(&saved).expect("plain data with names for keys") + "\n";
    fs::write(&path, text).map_err(writing)?;
    Ok(path)
}

/// Converts a rule's name into a part of a file name, such as `election-safety`.
pub(crate) fn slug(name: &str) -> String {
    let words = name.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect::<Vec<_>>().join("-")
}
