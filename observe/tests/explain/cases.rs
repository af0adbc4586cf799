//! Loads the cases, and reads their truth.

use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::io::{Cursor, Read};
use std::path::Path;
use std::sync::{LazyLock, OnceLock};

use raftarium_kit::Part;
use raftarium_observe::{BadFile, Code, Files, Incident, Log, Moment, Report, explain};
use serde_json::{Value, json};

use crate::archives::{ARCHIVES, Archive, BY_HAND};

pub(crate) const OUTAGES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/outages");

/// The name and the bytes of a file.
pub(crate) type File = (String, Vec<u8>);

/// The logs of a cluster with the right answer.
#[derive(Default)]
pub(crate) struct Case {
    pub(crate) name: String,
    pub(crate) files: Vec<File>,
    pub(crate) expected: Value,
    report: OnceLock<Report>,
}

pub(crate) fn logs(files: &[File]) -> Result<Vec<Log>, BadFile> {
    let mut all = Files::default();
    files.iter().try_for_each(|(name, bytes)| all.read(name, Cursor::new(bytes)))?;
    Ok(all.into_logs())
}

pub(crate) fn report(files: &[File]) -> Report {
    explain(logs(files).expect("readable files")).expect("known logs")
}

/// Returns the files with only the lines that are wanted.
pub(crate) fn with_lines(files: &[File], is_wanted: impl Fn(&str) -> bool) -> Vec<File> {
    let shorten = |(name, bytes): &File| {
        let text = String::from_utf8_lossy(bytes);
        (name.clone(), String::from_iter(text.split_inclusive('\n').filter(|line| is_wanted(line))).into_bytes())
    };
    files.iter().map(shorten).collect()
}

/// Returns so many lines from the end of each file.
pub(crate) fn last_lines(files: &[File], count: usize) -> Vec<File> {
    let tail = |(name, bytes): &File| {
        let lines = Vec::from_iter(bytes.split_inclusive(|byte| *byte == b'\n'));
        (name.clone(), lines[lines.len().saturating_sub(count)..].concat())
    };
    files.iter().map(tail).collect()
}

/// Returns the files with a text replaced.
pub(crate) fn replaced(files: &[File], old: &str, new: &str) -> Vec<File> {
    let replace = |(name, bytes): &File| (name.clone(), String::from_utf8_lossy(bytes).replace(old, new).into_bytes());
    files.iter().map(replace).collect()
}

/// Returns a text without its line breaks and indents.
pub(crate) fn flat(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// Groups files by their case.
fn group(files: impl Iterator<Item = (String, File)>) -> Vec<Case> {
    let mut cases: BTreeMap<String, Case> = BTreeMap::new();
    for (case, (name, bytes)) in files {
        let case = cases.entry(case.clone()).or_insert_with(|| Case { name: case, ..Case::default() });
        if name == "expected.json" {
            case.expected = serde_json::from_slice(&bytes).expect("JSON");
        } else if name.ends_with(".log") || name.ends_with(".yaml") {
            case.files.push((name, bytes));
            case.files.sort();
        }
    }
    cases.into_values().collect()
}

/// Returns the cases in a folder. A relative path begins in `tests/outages`.
pub(crate) fn in_folder(folder: impl AsRef<Path>) -> Vec<Case> {
    let inside = |folder: &Path| fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("readable").path());
    let name = |path: &Path| path.file_name().expect("a name").to_string_lossy().into_owned();
    let cases = inside(&Path::new(OUTAGES).join(folder)).filter(|case| case.join("expected.json").exists());
    group(cases.flat_map(|case| {
        inside(&case).map(move |file| (name(&case), (name(&file), fs::read(file).expect("readable"))))
    }))
}

/// Returns the cases that lie in folders: those recorded by hand, and the rewritten ones.
pub(crate) fn known() -> Vec<Case> {
    in_folder("").into_iter().chain(in_folder("rewritten")).collect()
}

fn unpack(archive: impl Read) -> Vec<Case> {
    group(tar::Archive::new(archive).entries().expect("an archive").filter_map(|entry| {
        let (mut entry, mut bytes) = (entry.expect("a file"), Vec::new());
        entry.read_to_end(&mut bytes).expect("readable");
        let path = entry.path().expect("a path").to_string_lossy().into_owned();
        path.split_once('/').map(|(case, name)| (case.to_owned(), (name.to_owned(), bytes)))
    }))
}

fn in_archive(archive: &Archive) -> Vec<Case> {
    let packed = fs::read(Path::new(OUTAGES).join(archive.name)).expect(archive.name);
    unpack(lzma_rust2::XzReader::new(packed.as_slice(), false))
}

/// Returns the recordings of logs as operators have them: with everyday warnings, among other files, or in excerpts.
pub(crate) fn everyday() -> Vec<Case> {
    BY_HAND.iter().flat_map(in_archive).collect()
}

/// Returns one of these recordings.
pub(crate) fn everyday_case(name: &str) -> &'static Case {
    static CASES: LazyLock<Vec<Case>> = LazyLock::new(everyday);
    CASES.iter().find(|case| case.name == name).expect(name)
}

/// Returns the recordings of `cargo xtask outages`: the packed ones, and those in `RAFTARIUM_NEW_OUTAGES`.
pub(crate) fn recorded() -> &'static [Case] {
    static CASES: LazyLock<Vec<Case>> = LazyLock::new(|| {
        let mut cases = Vec::from_iter(ARCHIVES.iter().flat_map(in_archive));
        cases.extend(env::var_os("RAFTARIUM_NEW_OUTAGES").into_iter().flat_map(in_folder));
        cases
    });
    &CASES
}

/// Returns the recordings for one part of a test that checks them all.
pub(crate) fn sweep(part: Part) -> impl Iterator<Item = &'static Case> {
    /// The names begin with the system, so the quick part has several recordings of each.
    const STEP: usize = 16;
    part.sample(recorded(), STEP)
}

/// Returns the recordings for one part of a law that needs no client, also those that were made by hand.
pub(crate) fn sweep_all(part: Part) -> impl Iterator<Item = &'static Case> {
    const STEP: usize = 4;
    static BY_HAND: LazyLock<Vec<Case>> =
        LazyLock::new(|| in_folder("").into_iter().chain([names_swapped()]).chain(everyday()).collect());
    sweep(part).chain(part.sample(&*BY_HAND, STEP))
}

/// Returns a recording of swapped names. It has only the logs.
pub(crate) fn names_swapped() -> Case {
    let packed = include_bytes!("../outages/names-swapped.tar.gz");
    let case = unpack(flate2::read::GzDecoder::new(&packed[..])).remove(0);
    Case { name: "names-swapped".to_owned(), expected: json!({ "cause": { "code": "wrong_address" } }), ..case }
}

/// Returns the recording with this seed.
pub(crate) fn with_seed(seed: u64) -> &'static Case {
    recorded().iter().find(|case| case.expected["seed"] == seed).expect("a recording with this seed")
}

/// Returns the seconds of a time. Years don't count, because some logs have none.
pub(crate) fn seconds(time: &str) -> f64 {
    let time = time.trim_end_matches('Z');
    let number =
        |range| time.get(range).and_then(|part: &str| part.parse::<f64>().ok()).unwrap_or_else(|| panic!("{time}"));
    let day = number(5..7) * 31.0 + number(8..10);
    ((day * 24.0 + number(11..13)) * 60.0 + number(14..16)) * 60.0 + number(17..time.len().min(26))
}

impl Case {
    pub(crate) fn report(&self) -> &Report {
        self.report.get_or_init(|| report(&self.files))
    }

    pub(crate) fn kind(&self) -> &str {
        self.expected["kind"].as_str().expect("a kind")
    }

    /// Returns a seed for random changes of this case. A recording by hand has none of its own.
    pub(crate) fn seed(&self) -> u64 {
        self.expected["seed"].as_u64().unwrap_or_else(|| self.name.bytes().map(u64::from).sum())
    }

    /// Whether the case was recorded with its injected faults and a client's failed writes.
    pub(crate) fn has_client(&self) -> bool {
        self.expected["no_writes"].is_array()
    }

    /// Whether this code is the label of the case, or accepted beside it.
    pub(crate) fn is_labelled(&self, code: Code) -> bool {
        let code = serde_json::to_value(code).expect("a name");
        self.expected["cause"]["code"] == code
            || self.expected["also_accept"].as_array().is_some_and(|all| all.contains(&code))
    }

    /// Whether the recording really has a fault with this code: an injected one, or one that follows from it.
    pub(crate) fn allows(&self, code: Code) -> bool {
        let faults = || self.expected["faults"].as_array().into_iter().flatten();
        let is_injected = faults().any(|fault| fault["code"] == serde_json::to_value(code).expect("a name"));
        let returns = self.expected["settings"]["pre_vote"] != true && faults().any(|fault| !fault["to"].is_null());
        self.is_labelled(code) || is_injected || code == Code::DisruptiveMember && returns
    }

    /// Whether the cause in this report is true of the recording. A part of the logs can lack the trouble.
    pub(crate) fn bears_out(&self, report: &Report) -> bool {
        match report.cause.code {
            Code::NoFault if self.has_client() => !self.shows_outage(report),
            // A part can lack the reason for which the servers of an outage were away.
            Code::NoMajority if report.main_incident().is_some_and(|main| self.had_no_writes_in(main)) => true,
            code => self.allows(code),
        }
    }

    /// Returns the times in which no server took a write, in seconds.
    pub(crate) fn no_writes(&self) -> impl Iterator<Item = (f64, Option<f64>)> {
        let times = self.expected["no_writes"].as_array().into_iter().flatten();
        times.map(|time| (seconds(time["from"].as_str().expect("a time")), time["to"].as_str().map(seconds)))
    }

    /// Whether writes really failed at some time of this incident.
    fn had_no_writes_in(&self, incident: &Incident) -> bool {
        let time = |at: Option<Moment>| at.map(|at| seconds(&at.to_string()));
        let (start, end) = (time(incident.earliest).unwrap_or(0.0), time(incident.to).unwrap_or(f64::MAX));
        self.no_writes().any(|(from, to)| from < end && to.is_none_or(|to| start < to))
    }

    /// Whether the logs of this report go on while a fault stops all writes.
    pub(crate) fn shows_outage(&self, report: &Report) -> bool {
        let stretches = || report.servers.iter().filter(|lane| lane.has_log).flat_map(|lane| &lane.stretches);
        let time = |at: Option<Moment>| at.map_or(0.0, |at| seconds(&at.to_string()));
        let (first, last) = (time(stretches().map(|one| one.from).min()), time(stretches().map(|one| one.to).max()));
        // Servers need a few seconds to notice anything.
        let shows = |(from, to): (f64, Option<f64>)| last.min(to.unwrap_or(last)) - first.max(from) > 5.0;
        self.expected["harmless"] != true && self.no_writes().any(shows)
    }
}
