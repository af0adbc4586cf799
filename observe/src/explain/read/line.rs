//! Removes the text that other programs put around a line: journald, Docker, Kubernetes, k3s.

use std::borrow::Cow;

use serde_json::{Map, Value};

use crate::moment::{Moment, SECOND, Stamp, stamp};

/// The family of the program that wrote a line, judged by its form.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Style {
    /// The libraries of HashiCorp: `[WARN]  raft: message: key=value`.
    HashiCorp,
    /// etcd, or a text without a known form.
    #[default]
    Other,
}

/// How grave a line is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Level {
    /// Details for developers.
    Debug,
    /// Ordinary events.
    Info,
    /// Something is odd.
    Warning,
    /// Something failed.
    Error,
    /// The program ends, with a panic or without.
    Fatal,
}

impl Level {
    fn read(word: &str) -> Option<Self> {
        Some(match &*word.trim_end_matches([' ', ':']).to_ascii_lowercase() {
            "trace" | "debug" | "d" => Self::Debug,
            "info" | "i" | "n" => Self::Info,
            "warn" | "warning" | "w" => Self::Warning,
            "err" | "error" | "e" => Self::Error,
            "fatal" | "panic" | "dpanic" | "c" => Self::Fatal,
            _ => return None,
        })
    }
}

/// A line without its envelope.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Line<'a> {
    pub(crate) stamp: Option<Stamp>,
    /// The host, pod or container in front of the line.
    pub(crate) source: Option<Cow<'a, str>>,
    pub(crate) style: Style,
    pub(crate) level: Option<Level>,
    /// The part of the program: `rafthttp`, `storage.raft`.
    pub(crate) module: Cow<'a, str>,
    pub(crate) text: Cow<'a, str>,
    /// The fields of a line in JSON.
    pub(crate) fields: Map<String, Value>,
}

/// The levels of HashiCorp's lines.
const LEVELS: [&str; 7] = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "ERR", "FATAL"];

/// The parts of early releases of etcd.
const ETCD: [&str; 8] = ["etcd", "etcdmain", "etcdserver", "etcdhttp", "raft", "rafthttp", "snap", "wal"];
const HASHICORP: [&str; 4] = ["consul", "nomad", "vault", "rqlite"];

impl<'a> Line<'a> {
    /// Reads a line.
    pub(crate) fn read(text: &'a str) -> Self {
        let mut line = Self::default();
        line.peel(text.trim_end());
        line
    }

    /// Returns the value of a field: from JSON, or after `key=` in the text.
    pub(crate) fn field(&self, key: &str) -> Option<Cow<'_, str>> {
        if let Some(value) = self.fields.get(key) {
            return Some(match value {
                Value::String(text) => text.into(),
                other => other.to_string().into(),
            });
        }
        let mut rest = &*self.text;
        loop {
            let start = rest.find(key)?;
            let free = rest[..start].ends_with([' ', ':']) || start == 0;
            rest = &rest[start + key.len()..];
            if let Some(value) = rest.strip_prefix('=').filter(|_| free) {
                return Some(quoted(value).unwrap_or_else(|| value.split(' ').next().unwrap_or_default().into()));
            }
        }
    }

    fn peel(&mut self, text: &'a str) {
        let text = text.trim_start_matches(['\u{feff}', ' ', '\t']);
        if text.starts_with('{')
            && text.ends_with('}')
            && let Ok(fields) = serde_json::from_str::<Map<String, Value>>(text)
        {
            return self.json(fields);
        }
        // Tables double the quotation marks.
        if text.ends_with("}\"")
            && let Some((_, json)) = text.split_once("\"{\"\"")
        {
            return self.inner(&format!("{{\"{}", json[..json.len() - 1].replace("\"\"", "\"")));
        }
        if text.split_once("] ").is_some_and(|(level, _)| {
            LEVELS.iter().any(|known| level.strip_prefix('[').map(str::trim_end) == Some(known))
        }) {
            return self.after_stamp(text);
        }
        if text.starts_with("time=\"")
            && let Some(logrus) = Logrus::read(text)
        {
            self.see(logrus.stamp);
            return self.inner(&logrus.message);
        }
        // The Raft library in etcd 3.4 writes its name without a space.
        let dated = text.strip_prefix("raft").filter(|rest| rest.starts_with("20")).unwrap_or(text);
        if let Some((found, rest)) = stamp(dated) {
            self.see(Some(found));
            return self.after_stamp(rest);
        }
        match before_stamp(text) {
            // rqlite begins its lines with the part of the program: `[raft] 2025/…`.
            Some(("", rest)) => self.peel(rest),
            Some((part, rest)) if part.starts_with('[') && part.ends_with(']') => {
                self.style = Style::HashiCorp;
                self.module = part.trim_matches(['[', ']']).into();
                self.peel(rest);
            }
            Some((source, rest)) => {
                self.source = Some(source.into());
                self.peel(rest);
            }
            None => self.text = text.into(),
        }
    }

    /// Reads the text after a time.
    fn after_stamp(&mut self, text: &'a str) {
        let text = text.trim_start_matches([' ', '\t']);
        // Loki writes labels: `{host="node-a"} `.
        if let Some((labels, rest)) = text.strip_prefix('{').and_then(|text| text.split_once("\"} "))
            && !labels.starts_with('"')
        {
            let host = labels.split_once("host=\"").and_then(|(_, host)| host.split('"').next());
            self.source = host.map(Cow::Borrowed);
            return self.peel(rest);
        }
        // Fly.io writes `app[7b06352] ams [info] `.
        if let Some((_, rest)) = text.strip_prefix("app[").and_then(|text| text.split_once("[info] ")) {
            return self.peel(rest);
        }
        // With `--debug`, etcd writes `[pkg_logger.go:114] `.
        let text = text
            .strip_prefix('[')
            .and_then(|place| place.split_once(".go:")?.1.split_once("] "))
            .map_or(text, |(_, text)| text);
        // Some versions fill the level with spaces: `[WARN ]`.
        if let Some((level, rest)) = text.strip_prefix('[').and_then(|text| text.split_once(']'))
            && LEVELS.contains(&level.trim_end())
        {
            (self.style, self.level) = (Style::HashiCorp, Level::read(level));
            return self.module_and_text(rest.trim_start());
        }
        let (word, rest) = text.split_once([' ', '\t']).unwrap_or((text, ""));
        if let ("stdout" | "stderr", Some(rest)) = (word, rest.strip_prefix("F ").or_else(|| rest.strip_prefix("P "))) {
            return self.peel(rest);
        }
        if let (1, Some(rest)) = (word.len(), rest.strip_prefix("| ")) {
            self.level = Level::read(word);
            return self.module_and_text(rest);
        }
        if let ("INFO:" | "WARN:" | "ERROR:" | "DEBUG:" | "FATAL:" | "PANIC:", rest) = (word, rest) {
            self.level = Level::read(word);
            self.module = "raft".into();
            self.text = rest.into();
            return;
        }
        if text.contains('\t') {
            return self.console(text);
        }
        // `journalctl` writes the host and the program.
        let (program, message) = rest.split_once(": ").or_else(|| rest.split_once(':')).unwrap_or_default();
        if !word.is_empty()
            && !program.is_empty()
            && !program.contains([' ', '=', '{', '"'])
            && !word.contains([':', '{', '"'])
        {
            self.source = Some(word.into());
            self.peel(message);
            // With syslog, the programs of HashiCorp write neither time nor level.
            if self.module.is_empty() && HASHICORP.iter().any(|name| program.starts_with(name)) {
                self.style = Style::HashiCorp;
                if let Cow::Borrowed(text) = self.text {
                    self.module_and_text(text);
                }
            }
            return;
        }
        if text.starts_with('{') || stamp(text).is_some() || text.starts_with("time=\"") {
            return self.peel(text);
        }
        // Until 2.2, etcd wrote no level.
        match text.split_once(": ") {
            Some((module, rest)) if ETCD.contains(&module) => (self.module, self.text) = (module.into(), rest.into()),
            _ => self.text = text.into(),
        }
    }

    /// The form `info  caller.go:1  message  {"field": 1}`, with tabs.
    fn console(&mut self, text: &'a str) {
        let parts: Vec<&str> = text.split('\t').collect();
        let [_, .., message, fields] = parts[..] else { return self.text = text.into() };
        match serde_json::from_str(fields) {
            Ok(fields) => (self.text, self.fields) = (message.into(), fields),
            Err(_) => self.text = fields.into(),
        }
    }

    fn module_and_text(&mut self, text: &'a str) {
        // Nomad 0.9 writes `nomad: raft: `.
        let text = text.strip_prefix("nomad: ").filter(|text| text.starts_with("raft: ")).unwrap_or(text);
        match text.split_once(": ") {
            Some((module, rest)) if !module.contains([' ', '=']) && module != "panic" => {
                (self.module, self.text) = (module.into(), rest.into());
            }
            _ => self.text = text.into(),
        }
    }

    fn json(&mut self, mut fields: Map<String, Value>) {
        let mut take = |key: &str| match fields.remove(key) {
            Some(Value::String(text)) => Some(text),
            Some(other) => Some(other.to_string()),
            None => None,
        };
        if let Some(message) = take("@message") {
            self.see(take("@timestamp").as_deref().and_then(stamp).map(|(stamp, _)| stamp));
            self.style = Style::HashiCorp;
            self.level = take("@level").and_then(|level| Level::read(&level));
            self.module = take("@module").unwrap_or_default().into();
            self.text = message.into();
        } else if let Some(message) = take("msg") {
            self.see(
                take("ts").as_deref().and_then(|ts| stamp(ts).map(|(stamp, _)| stamp).or_else(|| since_1970(ts, 1.0))),
            );
            self.level = take("level").and_then(|level| Level::read(&level));
            self.module = take("caller").unwrap_or_default().into();
            self.text = message.into();
        } else if let Some(message) = take("MESSAGE") {
            // Journald counts microseconds.
            self.see(take("__REALTIME_TIMESTAMP").and_then(|text| since_1970(&text, 1e-6)));
            self.source = take("_HOSTNAME").map(Cow::Owned);
            return self.inner(&message);
        } else if let Some(message) = take("log").or_else(|| take("line")).or_else(|| take("message")) {
            let time = take("time").or_else(|| take("timestamp"));
            self.see(time.as_deref().and_then(stamp).map(|(stamp, _)| stamp));
            self.inner(&message);
            // Some collectors only rename the fields.
            if self.fields.is_empty() {
                self.fields = fields;
            }
            return;
        }
        self.fields = fields;
    }

    /// Reads a message that was a text in another line.
    fn inner(&mut self, message: &str) {
        let Line { stamp, source, style, level, module, text, fields } = Line::read(message);
        let owned = |text: Cow<'_, str>| Cow::Owned(text.into_owned());
        self.see(stamp);
        self.source = source.map(owned).or(self.source.take());
        (self.style, self.level, self.module) = (style, level, owned(module));
        (self.text, self.fields) = (owned(text), fields);
    }

    /// Of two times in a line, the outer one is on all lines, but may only have seconds.
    fn see(&mut self, stamp: Option<Stamp>) {
        if self.stamp.is_none_or(|known| known.digits < 3) {
            self.stamp = stamp.or(self.stamp);
        }
    }
}

/// A line of k3s: `time="2025-03-11T19:18:06Z" level=info msg="…"`.
struct Logrus {
    stamp: Option<Stamp>,
    message: String,
}

impl Logrus {
    fn read(text: &str) -> Option<Self> {
        let time = text.strip_prefix("time=\"")?;
        let (_, message) = text.split_once("msg=")?;
        let message = quoted(message).unwrap_or_else(|| message.into());
        Some(Self { stamp: stamp(time).map(|(stamp, _)| stamp), message: message.into_owned() })
    }
}

/// Reads a text in quotation marks at the start.
pub(crate) fn quoted(text: &str) -> Option<Cow<'_, str>> {
    let mut escaped = false;
    let end = text.strip_prefix('"')?.find(|c: char| {
        let ends = c == '"' && !escaped;
        escaped = c == '\\' && !escaped;
        ends
    })?;
    let inside = &text[1..=end];
    Some(if inside.contains('\\') {
        serde_json::from_str(&text[..end + 2]).map_or(inside.into(), Cow::Owned)
    } else {
        inside.into()
    })
}

/// Docker Compose writes `etcd-1  | `, Kubernetes `[pod/etcd-a/etcd] `, and other programs a few words before the time.
fn before_stamp(text: &str) -> Option<(&str, &str)> {
    if let Some((name, rest)) = text.split_once('|') {
        // The last word is the name. There can be a short time before it.
        let name = name.trim_end().rsplit(' ').next().unwrap_or_default();
        let is_short = text.len() - rest.len() < 80;
        // A single letter is the level of etcd.
        if name.len() > 1 && is_short && !name.contains(['"', ':', '[', '=']) {
            return Some((name, rest));
        }
    }
    // `grep` writes the number of the line, and the name of the file.
    let place = text
        .char_indices()
        .take(80)
        .filter(|(_, c)| *c == ':')
        .map(|(at, _)| at)
        .find(|at| stamp(text[at + 1..].trim_start()).is_some());
    if let Some(at) = place {
        let file =
            text[..at].split(':').find(|part| !part.is_empty() && !part.bytes().all(|byte| byte.is_ascii_digit()));
        return Some((file.filter(|file| !file.contains(' ')).unwrap_or_default(), text[at + 1..].trim_start()));
    }
    let mut rest = text;
    for _ in 0..3 {
        let (_, after) = rest.split_once(' ')?;
        rest = after.trim_start();
        if stamp(rest).is_some() || rest.starts_with("{\"") || rest.starts_with("time=\"") {
            let source = text[..text.len() - rest.len()].trim();
            // `[pod/NAME/CONTAINER]`
            let source = source.strip_prefix("[pod/").and_then(|path| path.split('/').next()).unwrap_or(source);
            if !source.contains(['"', '=', ':']) {
                return Some((source, rest));
            }
            break;
        }
    }
    // A table or a web page puts its own time in front, without a space.
    let (start, rest) = text
        .match_indices("20")
        .take_while(|(at, _)| *at < 80 && !text.starts_with('{'))
        .map(|(at, _)| text.split_at(at))
        .find(|(_, rest)| stamp(rest).is_some())?;
    let is_quoted = start.trim_end().ends_with('"');
    Some(("", rest.strip_suffix('"').filter(|_| is_quoted).unwrap_or(rest)))
}

/// Reads a number of seconds, or of another unit, since 1970.
fn since_1970(text: &str, unit: f64) -> Option<Stamp> {
    let seconds = text.parse::<f64>().ok().filter(|seconds| *seconds > 0.0)? * unit;
    let micros = (seconds * SECOND as f64).round();
    (micros < 1e17).then_some(Stamp { at: Moment(micros as i64), digits: 6, has_year: true })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> (String, String, String, String) {
        let line = Line::read(text);
        let at = line.stamp.map(|stamp| stamp.at.clock()).unwrap_or_default();
        (at, line.source.unwrap_or_default().into(), line.module.into(), line.text.into())
    }

    #[test]
    fn a_message_is_the_same_in_every_envelope() {
        let raft = "8e9e05c52164694d became leader at term 2";
        for (line, source) in [
            (format!("2025-03-11 19:18:06.113000 I | raft: {raft}"), ""),
            (format!("Mar 11 19:18:06 node-a etcd[12]: 2025-03-11 19:18:06.113000 I | raft: {raft}"), "node-a"),
            (format!("2025-03-11T19:18:06.113+0100 node-a etcd[12]: {raft}"), "node-a"),
            (format!("raft2025/03/11 19:18:06.113 INFO: {raft}"), ""),
            (
                format!(
                    r#"{{"level":"info","ts":"2025-03-11T19:18:06.113Z","caller":"raft/raft.go:771","msg":"{raft}"}}"#
                ),
                "",
            ),
            (format!(r#"etcd-1  | {{"level":"info","ts":"2025-03-11T19:18:06.113Z","msg":"{raft}"}}"#), "etcd-1"),
            (
                format!(r#"[pod/etcd-a/etcd] {{"level":"info","ts":"2025-03-11T19:18:06.113Z","msg":"{raft}"}}"#),
                "etcd-a",
            ),
            (format!(r#"2025-03-11T19:18:06.113456789Z stderr F 2025-03-11 19:18:06.113456 I | raft: {raft}"#), ""),
            (
                format!(
                    r#"{{"log":"2025-03-11 19:18:06.113 I | raft: {raft}\n","stream":"stderr","time":"2025-03-11T19:18:06.113Z"}}"#
                ),
                "",
            ),
            (
                format!(
                    r#"Mar 11 19:18:06 node-a k3s[7]: time="2025-03-11T19:18:06Z" level=info msg="{{\"level\":\"info\",\"ts\":\"2025-03-11T19:18:06.113Z\",\"msg\":\"{raft}\"}}""#
                ),
                "node-a",
            ),
            (
                format!(r#"{{"MESSAGE":"{raft}","__REALTIME_TIMESTAMP":"1741720686113000","_HOSTNAME":"node-a"}}"#),
                "node-a",
            ),
            (format!("2025-03-11T19:18:06.113Z\tinfo\traft/raft.go:771\t{raft}"), ""),
        ] {
            let (at, from, _, text) = read(&line);
            assert_eq!((at.as_str(), from.as_str(), text.as_str()), ("19:18:06.113", source, raft), "{line}");
        }
    }

    #[test]
    fn lines_of_hashicorp_have_a_module_and_fields() {
        let text = r#"2025-08-15T03:44:30.667Z [ERROR] storage.raft: failed to heartbeat to: peer=10.60.7.22:8201 error="dial \"x\" refused""#;
        let json = r#"{"@level":"error","@message":"failed to heartbeat to","@module":"storage.raft","@timestamp":"2025-08-15T03:44:30.667000Z","peer":"10.60.7.22:8201","error":"dial \"x\" refused"}"#;
        for line in [text, json].map(Line::read) {
            assert_eq!((line.style, &*line.module), (Style::HashiCorp, "storage.raft"));
            assert!(line.text.starts_with("failed to heartbeat to"));
            assert_eq!(line.field("peer").as_deref(), Some("10.60.7.22:8201"));
            assert_eq!(line.field("error").as_deref(), Some("dial \"x\" refused"));
            assert_eq!(line.field("pee"), None);
        }
        let (at, _, module, text) = read("    2025/02/02 20:38:37 [ERR] raft: peer has newer term");
        assert_eq!((at.as_str(), module.as_str(), text.as_str()), ("20:38:37", "raft", "peer has newer term"));
    }

    #[test]
    fn other_texts_stay_whole() {
        for text in [
            "",
            "panic: tocommit(1) is out of range",
            "goroutine 1 [running]:",
            "{",
            "{}",
            "time=\"",
            "a | b | c \u{7}",
        ] {
            let line = Line::read(text);
            assert_eq!(line.stamp, None, "{text}");
        }
        assert_eq!(read("panic: runtime error").3, "panic: runtime error");
    }
}
