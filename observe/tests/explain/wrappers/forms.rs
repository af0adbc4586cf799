//! The forms in which tools print and export logs.

use raftarium_kit::Random;
use raftarium_observe::Moment;
use serde_json::{Value, json};

use super::File;
use super::packing::{gzip, tar, zip};

const SECOND: i64 = 1_000_000;
const HOUR: i64 = 3600 * SECOND;

/// Whether a form has all the information of the plain files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Keeps {
    All,
    Less,
}

pub(crate) struct Form {
    pub(crate) name: &'static str,
    pub(crate) keeps: Keeps,
    pub(crate) wrap: fn(&Recording, &mut Random) -> Vec<File>,
}

/// A line, as a collector sees it.
#[derive(Clone)]
struct Line {
    host: String,
    number: usize,
    /// Microseconds since 1970.
    at: i64,
    text: String,
}

impl Line {
    /// Returns the first `length` characters of `2025-03-11T19:18:06.113000`, so many hours east.
    fn time(&self, hours: i64, length: usize) -> String {
        Moment(self.at + hours * HOUR).to_string()[..length].to_owned()
    }

    fn iso(&self) -> String {
        self.time(0, 23) + "Z"
    }

    fn nanos(&self) -> String {
        format!("{}{:03}", self.at, self.number % 1000)
    }

    /// Returns the line of `journalctl`, with the names of the months in a language.
    fn journal(&self, hours: i64, months: &str) -> String {
        let time = self.time(hours, 19);
        let month = months.split(' ').nth(time[5..7].parse::<usize>().expect("a month") - 1).expect("12 months");
        format!("{month} {} {} {} server[812]: {}", &time[8..10], &time[11..], self.host, self.text)
    }
}

/// The lines of each server.
pub(crate) struct Recording(Vec<Vec<Line>>);

impl Recording {
    pub(crate) fn new(files: &[File]) -> Self {
        // A collector knows the time of a crash. Another time than the estimate from the plain files would be new information.
        let is_crash = |text: &str| {
            ["out of memory", "SIGQUIT: ", "SIGABRT: ", "fatal error: fault"].iter().any(|words| text.contains(words))
        };
        let has_crash = files.iter().any(|(_, bytes)| is_crash(&String::from_utf8_lossy(bytes)));
        let events = if has_crash { super::report(files).events } else { Vec::new() };
        let read = |(name, bytes): &File| {
            let text = String::from_utf8_lossy(bytes);
            let host = name.trim_end_matches(".log");
            let mut at = text.lines().find_map(time).unwrap_or(1_700_000_000 * SECOND);
            let texts: Vec<&str> = text.lines().collect();
            let line = |(index, text): (usize, &&str)| {
                // A banner is printed when the program starts.
                let opens = text.starts_with("==> ")
                    && !text.starts_with("==> Error")
                    && ["Starting", "configuration", "WARNING"].iter().any(|word| text.contains(word));
                at = (at + 1).max(
                    texts[index..].iter().take(if opens { 100 } else { 1 }).find_map(|text| time(text)).unwrap_or(at),
                );
                let dated =
                    events.iter().find(|event| event.line.file == *name && event.line.line as usize == index + 1);
                at = dated.filter(|_| time(text).is_none()).map_or(at, |event| at.max(event.line.at.0));
                Line { host: host.to_owned(), number: index + 1, at, text: (*text).to_owned() }
            };
            texts.iter().enumerate().map(line).collect()
        };
        Self(files.iter().map(read).filter(|lines: &Vec<Line>| !lines.is_empty()).collect())
    }

    /// Returns a file for each server.
    fn files(&self, write: impl Fn(&[Line]) -> String) -> Vec<File> {
        self.0.iter().map(|lines| (format!("{}.log", lines[0].host), write(lines).into_bytes())).collect()
    }

    fn each(&self, wrap: impl Fn(&Line) -> String) -> Vec<File> {
        self.files(|lines| joined(lines.iter().map(&wrap)))
    }

    fn plain(&self) -> Vec<File> {
        self.each(|line| line.text.clone())
    }

    fn in_turn(&self) -> impl Iterator<Item = &Line> {
        self.0.iter().flatten()
    }

    fn merged(&self) -> impl DoubleEndedIterator<Item = &Line> {
        let mut lines: Vec<&Line> = self.in_turn().collect();
        lines.sort_by_key(|line| line.at);
        lines.into_iter()
    }

    /// Returns the records of an export, with the newest one first.
    fn newest(&self, record: impl Fn(&Line) -> Value) -> Value {
        self.merged().rev().map(record).collect()
    }

    fn table(&self, header: &str, row: impl Fn(&Line) -> Vec<String>) -> Vec<File> {
        let cell = |cell: &String| {
            if cell.contains([',', '"', '\n']) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell.clone() }
        };
        let rows = self.merged().rev().map(|line| row(line).iter().map(cell).collect::<Vec<_>>().join(",") + "\r");
        one([header.to_owned() + "\r"].into_iter().chain(rows))
    }

    /// Returns the answer of `/loki/api/v1/query_range`. Loki has a stream for each set of labels.
    fn loki(&self) -> Value {
        let stream = |lines: &Vec<Line>, level: &str| {
            let lines_of_level =
                lines.iter().rev().filter(|line| line.text.to_lowercase().contains("warn") == (level == "warn"));
            let values: Value = lines_of_level.map(|line| json!([line.nanos(), line.text])).collect();
            json!({ "stream": { "container": "server", "detected_level": level, "pod": lines[0].host }, "values": values })
        };
        let result: Value =
            self.0.iter().flat_map(|lines| ["info", "warn"].map(|level| stream(lines, level))).collect();
        json!({ "status": "success", "data": { "resultType": "streams", "result": result, "stats": {} } })
    }

    /// Returns the files of `/var/log/pods`: each log is split in two, and its older half is compressed.
    fn pods(&self, random: &mut Random) -> Vec<File> {
        let split = |lines: &Vec<Line>| {
            let folder = format!("pods/default_{}_0f5c2a1e-7b3d-4c8e-9a6f-1d2e3f4a5b6c/server", lines[0].host);
            let (old, new) = lines.split_at(random.index(lines.len()));
            let [old, new] = [old, new].map(|lines| joined(lines.iter().map(cri)).into_bytes());
            [(format!("{folder}/0.log"), new), (format!("{folder}/0.log.20250311-191806.gz"), gzip(&old))]
        };
        self.0.iter().flat_map(split).collect()
    }
}

/// Returns the first time in a line.
fn time(text: &str) -> Option<i64> {
    // The banner of Vault has the time of its build.
    let text = text.split(", built ").next()?;
    text.match_indices("20").take_while(|(at, _)| *at < 200).find_map(|(at, _)| {
        let text = &text[at..];
        let number = |from: usize, to: usize| text.get(from..to)?.parse::<u32>().ok().map(i64::from);
        let (year, month, day) = (number(0, 4)?, number(5, 7)?, number(8, 10)?);
        let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
        let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469;
        let seconds = ((days * 24 + number(11, 13)?) * 60 + number(14, 16)?) * 60 + number(17, 19)?;
        let fraction = text[19..].strip_prefix('.').unwrap_or_default().chars().take_while(char::is_ascii_digit);
        let micros: String = fraction.chain(['0'; 6]).take(6).collect();
        (text.as_bytes()[13] == b':').then_some(seconds * SECOND + micros.parse::<i64>().ok()?)
    })
}

fn joined(lines: impl Iterator<Item = String>) -> String {
    lines.map(|line| line + "\n").collect()
}

fn one(lines: impl Iterator<Item = String>) -> Vec<File> {
    document(joined(lines))
}

fn document(text: String) -> Vec<File> {
    vec![("export.txt".to_owned(), text.into_bytes())]
}

fn cri(line: &Line) -> String {
    format!("{}000Z stderr F {}", line.time(0, 26), line.text)
}

fn pieces(text: &str, width: usize) -> Vec<String> {
    let all: Vec<char> = text.chars().collect();
    if all.is_empty() { vec![String::new()] } else { all.chunks(width).map(|piece| piece.iter().collect()).collect() }
}

/// Cuts a line as `less -S` does.
fn cut(text: &str, width: usize) -> String {
    if text.chars().count() > width { pieces(text, width - 1).swap_remove(0) + ">" } else { text.to_owned() }
}

fn in_folders(files: Vec<File>) -> Vec<File> {
    files.into_iter().map(|(name, bytes)| (format!("{}/server.log", name.trim_end_matches(".log")), bytes)).collect()
}

const ENGLISH: &str = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec";
const GERMAN: &str = "Jan Feb Mär Apr Mai Jun Jul Aug Sep Okt Nov Dez";
const CHINESE: &str = "1月 2月 3月 4月 5月 6月 7月 8月 9月 10月 11月 12月";

const fn all(name: &'static str, wrap: fn(&Recording, &mut Random) -> Vec<File>) -> Form {
    Form { name, keeps: Keeps::All, wrap }
}

const fn less(name: &'static str, wrap: fn(&Recording, &mut Random) -> Vec<File>) -> Form {
    Form { name, keeps: Keeps::Less, wrap }
}

#[rustfmt::skip]
pub(crate) const FORMS: &[Form] = &[
    all("journalctl", |logs, _| logs.each(|line| line.journal(0, ENGLISH))),
    all("journalctl in German", |logs, _| logs.each(|line| line.journal(1, GERMAN))),
    all("journalctl in Chinese", |logs, _| logs.each(|line| line.journal(8, CHINESE))),
    all("journalctl -r", |logs, _| logs.files(|lines| joined(lines.iter().rev().map(|line| line.journal(-5, ENGLISH))))),
    all("journalctl --merge", |logs, _| one(logs.merged().map(|line| line.journal(0, ENGLISH)))),
    all("journalctl -o short-iso", |logs, _| {
        logs.each(|line| format!("{}+02:00 {} server[812]: {}", line.time(2, 19), line.host, line.text))
    }),
    all("journalctl -o short-unix", |logs, _| {
        logs.each(|line| format!("{}.{:06} {} server[812]: {}", line.at / SECOND, line.at % SECOND, line.host, line.text))
    }),
    all("journalctl -o json", |logs, _| logs.each(|line| journal_record(line).to_string())),
    all("journalctl -o json-pretty", |logs, _| logs.each(|line| format!("{:#}", journal_record(line)))),
    all("docker logs -t", |logs, _| logs.each(|line| format!("{}000Z {}", line.time(0, 26), line.text))),
    all("Docker's json-file", |logs, _| {
        logs.each(|line| json!({ "log": format!("{}\n", line.text), "stream": "stderr", "time": line.iso() }).to_string())
    }),
    all("docker compose logs", |logs, _| one(logs.merged().map(|line| format!("\u{1b}[36m{}-1  | \u{1b}[0m{}", line.host, line.text)))),
    all("docker compose logs -t", |logs, _| one(logs.in_turn().map(|line| format!("{}-1  | {} {}", line.host, line.iso(), line.text)))),
    all("CRI", |logs, _| logs.each(cri)),
    all("CRI with partial lines", |logs, random| {
        let width = 100 + random.index(200);
        logs.each(|line| pieces(&line.text, width).iter().rev().zip(0..).map(|(piece, place)| {
            format!("{} stderr {} {piece}", line.iso(), if place == 0 { 'F' } else { 'P' })
        }).collect::<Vec<_>>().into_iter().rev().collect::<Vec<_>>().join("\n"))
    }),
    all("kubectl logs --prefix", |logs, _| one(logs.in_turn().map(|line| format!("[pod/{}/server] {}", line.host, line.text)))),
    all("stern", |logs, _| one(logs.merged().map(|line| format!("{} server {}", line.host, line.text)))),
    all("talosctl logs", |logs, _| {
        one(logs.0.iter().zip(11..).flat_map(|(lines, host)| lines.iter().map(move |line| format!("10.0.0.{host}: {}", line.text))))
    }),
    all("an unknown prefix", |logs, _| one(logs.merged().map(|line| format!("<{}> {} >> {}", line.number, line.host, line.text)))),
    all("logfmt", |logs, _| one(logs.merged().map(|line| format!("ts={} host={} log={}", line.iso(), line.host, json!(line.text))))),
    all("grep -n", |logs, _| logs.each(|line| format!("{}:{}", line.number, line.text))),
    all("grep over several files", |logs, _| one(logs.in_turn().map(|line| format!("{}.log:{}", line.host, line.text)))),
    all("grep -rn -C", |logs, _| one(logs.in_turn().map(|line| {
        let sign = if line.text.contains("leader") { ':' } else { '-' };
        format!("./{}/server.log{sign}{}{sign}{}", line.host, line.number, line.text)
    }))),
    all("tail over several files", |logs, _| one(logs.in_turn().map(|line| match line.number {
        1 => format!("\n==> {}.log <==\n{}", line.host, line.text),
        _ => line.text.clone(),
    }))),
    all("Windows", |logs, _| logs.each(|line| line.text.clone() + "\r").into_iter().map(|(name, bytes)| {
        (name, format!("\u{feff}{}", String::from_utf8_lossy(&bytes)).encode_utf16().flat_map(u16::to_le_bytes).collect())
    }).collect()),
    all("jq", |logs, _| logs.each(|line| serde_json::from_str::<Value>(&line.text).map_or(line.text.clone(), |value| format!("{value:#}")))),
    all("Grafana's text", |logs, _| logs.files(|lines| {
        let rows = lines.iter().rev().map(|line| format!("{}\t{}\t{}", line.at / 1000, line.iso(), line.text));
        format!("Common labels: {{\"job\":\"raft\"}}\nLine limit: 5000\n\n\n{}", joined(rows))
    })),
    all("Grafana's CSV", |logs, _| logs.table("\u{feff}\"Date\",\"labels\",\"Time\",\"Line\",\"tsNs\",\"id\"", |line| {
        let labels = json!({ "job": "raft", "pod": line.host }).to_string();
        vec![line.iso(), labels, line.time(1, 19).replace('T', " "), line.text.clone(), line.nanos(), line.nanos() + "_1f"]
    })),
    all("Grafana's JSON", |logs, _| document(logs.newest(|line| {
        json!({ "line": line.text, "timestamp": line.nanos(), "date": line.iso(), "fields": { "job": "raft", "host": line.host } })
    }).to_string())),
    all("logcli", |logs, _| one(logs.merged().rev().map(|line| {
        format!("{}+01:00 {:40} {}", line.time(1, 19), format!("{{pod=\"{}\", stream=\"stderr\"}}", line.host), line.text)
    }))),
    all("logcli -o jsonl", |logs, _| one(logs.merged().rev().map(|line| {
        json!({ "labels": { "instance": line.host }, "line": line.text, "timestamp": line.iso() }).to_string()
    }))),
    all("Loki's API", |logs, _| document(logs.loki().to_string())),
    all("Loki's API through jq", |logs, _| document(format!("{:#}", logs.loki()))),
    all("CloudWatch's CSV", |logs, _| logs.table("@timestamp,@message,@logStream", |line| {
        vec![line.time(0, 23).replace('T', " "), line.text.clone() + "\n", line.host.clone()]
    })),
    all("aws logs filter-log-events", |logs, _| {
        let event = |line: &Line| json!({ "logStreamName": line.host, "timestamp": line.at / 1000, "message": line.text });
        document(format!("{:#}", json!({ "events": logs.merged().map(event).collect::<Value>(), "searchedLogStreams": [] })))
    }),
    all("aws logs get-query-results", |logs, _| document(json!({ "status": "Complete", "results": logs.newest(|line| {
        let fields = [("@timestamp", line.time(0, 23).replace('T', " ")), ("@logStream", line.host.clone()), ("@message", line.text.clone())];
        fields.iter().map(|(field, value)| json!({ "field": field, "value": value })).collect()
    }) }).to_string())),
    all("Datadog's CSV", |logs, _| logs.table("Date,Host,Service,Content", |line| {
        vec![line.iso(), format!("\"{}\"", line.host), "\"raft\"".to_owned(), line.text.clone()]
    })),
    all("Elasticsearch", |logs, _| document(json!({ "took": 3, "hits": { "hits": logs.newest(|line| {
        json!({ "_index": "logs", "_source": { "@timestamp": line.iso(), "host": { "name": line.host }, "message": line.text } })
    }) } }).to_string())),
    all("a terminal that wraps", |logs, random| {
        let width = 80 + random.index(60);
        logs.each(|line| pieces(&line.text.replace('\t', " "), width).join("\n"))
    }),
    all("journalctl in a terminal that wraps", |logs, _| logs.each(|line| pieces(&line.journal(0, ENGLISH).replace('\t', " "), 80).join("\n"))),
    all("folders", |logs, _| in_folders(logs.plain())),
    all("gzip", |logs, _| logs.plain().into_iter().map(|(name, bytes)| (name + ".gz", gzip(&bytes))).collect()),
    all("tar.gz", |logs, _| vec![("logs.tar.gz".to_owned(), gzip(&tar(&in_folders(logs.plain()))))]),
    all("zip", |logs, _| vec![("logs.zip".to_owned(), zip(&logs.plain()))]),
    all("a zip of bundles", |logs, _| {
        let bundle = |(name, bytes): File| (name.replace(".log", ".tar.gz"), gzip(&tar(&[("debug/server.log".to_owned(), bytes)])));
        vec![("logs.zip".to_owned(), zip(&logs.plain().into_iter().map(bundle).collect::<Vec<_>>()))]
    }),
    all("rotated logs of pods", |logs, random| vec![("pods.tar".to_owned(), tar(&logs.pods(random)))]),
    less("cat, or kubectl logs -l", |logs, _| one(logs.in_turn().map(|line| line.text.clone()))),
    less("kubectl logs -f -l", |logs, _| one(logs.merged().map(|line| line.text.clone()))),
    less("less -S", |logs, random| {
        let width = 100 + random.index(150);
        logs.each(|line| cut(&line.text, width))
    }),
    less("journalctl in its pager", |logs, random| {
        let width = 160 + random.index(80);
        logs.each(|line| cut(&line.journal(0, ENGLISH), width))
    }),
    less("cut -c", |logs, _| logs.each(|line| pieces(&line.text, 140).swap_remove(0))),
];

fn journal_record(line: &Line) -> Value {
    json!({ "__REALTIME_TIMESTAMP": line.at.to_string(), "_HOSTNAME": line.host, "PRIORITY": "6", "MESSAGE": line.text })
}
