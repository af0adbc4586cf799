//! Explains the logs of a real cluster, for "Your cluster".

use std::collections::BTreeMap;
use std::io::{self, Cursor, Read, Seek, SeekFrom};

use raftarium_observe::status::{Summary, Survey, Unreadable};
use raftarium_observe::{Event, Files, Incident, Lane, Log, Outage, Quote, Settings, Warning, Why, explain};
use serde::{Deserialize, Serialize};

use crate::Input;

/// The number of bytes between two reports of the progress.
const PIECE: u64 = 1 << 20;
/// The number of bytes that tell an archive from a log.
const SIGNATURE: u64 = 512;
/// The size of the largest archive. It is unpacked in memory.
const ARCHIVE_MAX: u64 = 256 << 20;
/// The size of the largest text that can be the status of a cluster. `consul members` has 10,000 rows in this size.
const PASTE_MAX: u64 = 1 << 20;

/// The result of reading logs.
#[derive(Serialize, Deserialize)]
pub enum Explained {
    /// The logs are of an unknown system, and begin with these lines.
    Unknown(Vec<String>),
    /// The text is a list of members or a status, and no log.
    Status(Summary),
    /// The answer.
    Known {
        /// The answer with the names in the logs.
        report: Box<Report>,
        /// The same answer for sharing.
        without_names: Box<Report>,
    },
}

/// The fields of [`raftarium_observe::Report`] that the page shows, and the results of its methods.
#[derive(Serialize, Deserialize)]
#[expect(missing_docs, reason = "the original report documents the fields with the same names")]
pub struct Report {
    pub system: String,
    pub state: String,
    pub gaps: Vec<Outage>,
    pub cause: Why,
    pub remedy: String,
    pub collect_next: Vec<String>,
    pub lines: Vec<Quote>,
    pub servers: Vec<Lane>,
    pub incidents: Vec<Incident>,
    pub settings: Settings,
    pub warnings: Vec<Warning>,
    pub events: Vec<Event>,
    /// The place of the incident that the report's own fields describe, or 0 without one.
    pub main: usize,
    /// The reasons why files could hide or distort something.
    pub doubts: Vec<String>,
    /// The sentence that counts the input that doesn't concern Raft.
    pub left_out: Option<String>,
    /// The whole answer, as the program prints it with `--all`.
    pub text: String,
    /// The short form of each quoted line and of each warning's message.
    short_forms: BTreeMap<String, String>,
}

impl Report {
    /// Returns a quoted line or a warning's message without its time, and with names in place of ids.
    pub fn short_form<'a>(&'a self, text: &'a str) -> &'a str {
        self.short_forms.get(text).map_or(text, String::as_str)
    }
}

impl From<raftarium_observe::Report> for Report {
    fn from(report: raftarium_observe::Report) -> Self {
        let main = report.main_incident();
        let main_place =
            report.incidents.iter().position(|incident| main.is_some_and(|main| std::ptr::eq(main, incident)));

        Self {
            main: main_place.unwrap_or(0),
            doubts: report.files.iter().filter_map(|file| file.doubt()).collect(),
            left_out: report.left_out(),
            text: report.full_text(),
            short_forms: short_forms(&report),
            system: report.system,
            state: report.state,
            gaps: report.gaps,
            cause: report.cause,
            remedy: report.remedy,
            collect_next: report.collect_next,
            lines: report.lines,
            servers: report.servers,
            incidents: report.incidents,
            settings: report.settings,
            warnings: report.warnings,
            events: report.events,
        }
    }
}

fn short_forms(report: &raftarium_observe::Report) -> BTreeMap<String, String> {
    let causes = report.incidents.iter().flat_map(|incident| &incident.causes);
    let evidence = causes.flat_map(|cause| cause.lines.iter().chain(&cause.against));
    let lines = evidence.chain(&report.lines).chain(report.events.iter().map(|event| &event.line));
    let messages = report.warnings.iter().map(|warning| {
        let mut message = warning.example.clone();
        message.text.clone_from(&warning.message);
        message
    });

    lines.cloned().chain(messages).map(|line| (line.text.clone(), report.said(&line))).collect()
}

/// Reads and explains logs and archives.
///
/// # Errors
///
/// A sentence about a file that can't be read.
pub fn read(inputs: &[impl Input]) -> Result<Explained, String> {
    let mut all = Files::default();
    for input in inputs {
        all.join(read_one(input).map_err(|reason| format!("“{}” can't be read: {reason}.", input.name()))?);
        input.report_progress(input.size());
    }

    Ok(match explain(all.into_logs()) {
        Ok(report) => {
            let without_names = Box::new(report.clone().with_aliases().into());
            Explained::Known { report: Box::new(report.into()), without_names }
        }
        Err(unknown) => match Survey::read(&pasted(inputs)?) {
            Ok(survey) => Explained::Status(survey.summary()),
            Err(Unreadable::NoRows) => Explained::Unknown(unknown.lines),
            Err(damage) if unknown.is_status() => return Err(format!("The status can't be read: {damage}.")),
            Err(_) => Explained::Unknown(unknown.lines),
        },
    })
}

/// Returns the text of all files if they are small enough to be a pasted terminal, and otherwise no text.
fn pasted(inputs: &[impl Input]) -> Result<String, String> {
    if inputs.iter().map(Input::size).sum::<u64>() > PASTE_MAX {
        return Ok(String::new());
    }

    let text = |input: &dyn Input| Ok(raftarium_observe::decode(input.bytes(0..input.size())?).unwrap_or_default());
    let texts: Result<Vec<String>, String> = inputs.iter().map(|input| text(input)).collect();
    Ok(texts?.join("\n"))
}

fn read_one(input: &impl Input) -> Result<Files, String> {
    let (name, size) = (input.name(), input.size());
    let mut files = Files::default();

    if Files::is_packed(&input.bytes(0..SIGNATURE)?) {
        if size > ARCHIVE_MAX {
            return Err("the archive is larger than 256 MB. Unpack it first".to_owned());
        }
        let archive = Reporting { bytes: Cursor::new(input.bytes(0..size)?), input, total: 0 };
        files.read(&name, archive).map_err(|bad| bad.reason)?;
        return Ok(files);
    }

    let mut log = Log::new(&name);
    let mut done = 0;
    while done < size {
        log.read(&input.bytes(done..done + PIECE)?);
        done = size.min(done + PIECE);
        input.report_progress(done);
    }

    if name.contains('/') {
        files.add_member(log);
    } else {
        files.add(log);
    }
    Ok(files)
}

/// An archive in memory that reports how many of its bytes were read. A zip file is not read from its start to its end.
struct Reporting<'a, I> {
    bytes: Cursor<Vec<u8>>,
    input: &'a I,
    total: u64,
}

impl<I: Input> Read for Reporting<'_, I> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.bytes.read(buffer)?;
        self.total += count as u64;
        self.input.report_progress(self.total.min(self.bytes.get_ref().len() as u64));
        Ok(count)
    }
}

impl<I> Seek for Reporting<'_, I> {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.bytes.seek(position)
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::fs;
    use std::ops::Range;
    use std::path::Path;

    use super::*;
    use crate::{Text, decode, encode};

    fn example(name: &str) -> Vec<u8> {
        fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/outages").join(name)).expect("an example")
    }

    #[test]
    fn the_page_gets_the_answer_of_the_program() {
        let files = ["node-a.log", "node-b.log", "node-c.log"].map(|name| (name, example(name)));
        let logs = files.iter().map(|(name, bytes)| {
            let mut log = Log::new(*name);
            log.read(bytes);
            log
        });
        let original = explain(logs.collect()).expect("known logs");

        let inputs = files.each_ref().map(|(name, bytes)| Text { name, bytes });
        let Ok(Explained::Known { report, without_names }) = decode(&encode(&read(&inputs))) else {
            panic!("the example has an answer");
        };

        assert_eq!(report.text, original.full_text());
        assert_eq!(format!("{:?}", report.incidents), format!("{:?}", original.incidents));
        assert_eq!(report.events.len(), original.events.len());
        for Event { line, .. } in &original.events {
            assert_eq!(report.short_form(&line.text), original.said(line));
        }
        assert!(report.text.contains("node-c") && !without_names.text.contains("node-c"));
    }

    #[test]
    fn a_pasted_status_gets_the_summary_of_the_program() {
        let row = "10.0.0.1:2379, 8211f1d0f64f3269, 3.5.30, 2.1 GB, true, false, 3, 17, 17, memberID:1 alarm:NOSPACE\n";
        let pasted = |text: &str| read(&[Text { name: "pasted text", bytes: text.as_bytes() }]);

        let Ok(Explained::Status(summary)) = decode(&encode(&pasted(row))) else { panic!("the row is a status") };

        assert_eq!(summary, Survey::read(row).expect("a status").summary());
        assert!(summary.headline.contains("NOSPACE") && !summary.steps.is_empty(), "{summary:?}");
        assert!(pasted(&row[..60]).is_err_and(|failure| failure.contains("is cut or changed")));
    }

    struct Watched<'a> {
        text: Text<'a>,
        reports: RefCell<Vec<u64>>,
    }

    impl Input for Watched<'_> {
        fn name(&self) -> String {
            self.text.name()
        }

        fn size(&self) -> u64 {
            self.text.size()
        }

        fn bytes(&self, range: Range<u64>) -> Result<Vec<u8>, String> {
            self.text.bytes(range)
        }

        fn report_progress(&self, done: u64) {
            self.reports.borrow_mut().push(done);
        }
    }

    #[test]
    fn a_long_log_reports_its_progress_up_to_its_end() {
        let bytes = [&[b'x'; 60_000][..], b"\n"].concat().repeat(20);
        let inputs = [Watched { text: Text { name: "a.log", bytes: &bytes }, reports: RefCell::default() }];

        assert!(matches!(read(&inputs), Ok(Explained::Unknown(_))));

        let reports = inputs[0].reports.borrow();
        assert_eq!((reports.first(), reports.last()), (Some(&PIECE), Some(&(bytes.len() as u64))));
    }
}
