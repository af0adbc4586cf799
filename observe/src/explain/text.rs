//! The report as text, for terminals and tickets.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use crate::explain::answer::{Certainty, Code};
use crate::explain::causes::length;
use crate::explain::read::line::{Line, quoted};
use crate::explain::report::{Doing, Lane, Outage, Quote, Report, Stretch};
use crate::moment::{Moment, SECOND};

/// The width of a terminal.
const WIDTH: usize = 80;
/// The longest name in the timeline.
const NAME: usize = 14;
/// The number of gaps that the text lists.
const GAPS: usize = 5;

impl Report {
    /// Returns the report as text with lines of up to 80 columns.
    pub fn text(&self) -> String {
        let mut text = wrapped(&format!("{}. {}", self.headline, self.cause.text), "");
        for gap in self.gaps.iter().take(GAPS) {
            let _ = writeln!(text, "  {}", self.when(gap));
        }
        if self.gaps.len() > GAPS {
            let _ = writeln!(text, "  … and {} more", self.gaps.len() - GAPS);
        }
        if !self.remedy.is_empty() && self.cause.code != Code::NoFault {
            text += "\nWhat to do:\n";
            text += &wrapped(&self.remedy, "  ");
        }
        if !self.lines.is_empty() {
            let proof = match self.cause.certainty {
                Certainty::Proved => "Proved by these lines",
                Certainty::Likely => "Likely, because of these lines",
                Certainty::Unknown => "Known from these lines",
            };
            let _ = writeln!(text, "\n{proof} ({}):", self.system);
            for line in &self.lines {
                text +=
                    &wrapped(&format!("{}:{} {} {}", line.file, line.line, line.at.clock(), self.said(line)), "    ")
                        [2..];
            }
        }
        if !self.collect_next.is_empty() {
            text += "\nLook at this next:\n";
            for next in &self.collect_next {
                text += &wrapped(next, "  - ");
            }
        }
        if !self.unused.is_empty() {
            text += "\n";
            text += &wrapped(&format!("Nothing about Raft is in {}.", self.unused.join(", ")), "");
        }
        text + &self.timeline()
    }

    /// Returns the message of a line, with the error, and with names instead of IDs.
    pub fn said(&self, line: &Quote) -> String {
        let is_id = |name: &&String| name.len() >= 16 && name.chars().all(|c| c.is_ascii_hexdigit() || c == '-');
        let servers = self.servers.iter().flat_map(|lane| lane.names.iter().filter(is_id).map(move |id| (id, lane)));
        servers.fold(message(&line.text), |text, (id, lane)| replaced(&text, id, &lane.name))
    }

    /// Returns the time of an outage: `21 Dec, from 19:30:48.595 to 19:31:07.800 (19.2 s)`.
    pub fn when(&self, gap: &Outage) -> String {
        match (gap.from, gap.to) {
            (Some(from), Some(to)) => {
                format!("{}, from {} to {} ({})", from.day(), from.clock(), to.clock(), length(to.0 - from.0))
            }
            (Some(from), None) => format!("{}, from {} to the end of the logs", from.day(), from.clock()),
            (None, Some(to)) => format!("{}, from the start of the logs to {}", to.day(), to.clock()),
            (None, None) => "from the start to the end of the logs".to_owned(),
        }
    }

    /// Returns the time to draw: around the longest gap, or all.
    fn shown(&self) -> Option<(Moment, Moment)> {
        let stretches = || self.servers.iter().flat_map(|lane| &lane.stretches);
        let (first, last) = (stretches().map(|one| one.from).min()?, stretches().map(|one| one.to).max()?);
        let ends = |gap: &Outage| (gap.from.unwrap_or(first), gap.to.unwrap_or(last));
        let gap = self.gaps.iter().map(ends).max_by_key(|(from, to)| to.0 - from.0);
        let Some((from, to)) = gap else { return Some((first, last)) };
        let margin = ((to.0 - from.0) / 2).max(2 * SECOND);
        Some((Moment(from.0 - margin).max(first), Moment(to.0 + margin).min(last)))
    }

    fn timeline(&self) -> String {
        let Some((from, to)) = self.shown().filter(|(from, to)| from < to) else { return String::new() };
        let name = self.servers.iter().map(|lane| lane.name.chars().count()).max().unwrap_or(0).min(NAME);
        let columns = WIDTH - name - 2;
        let at = |column: usize| Moment(from.0 + (to.0 - from.0) / columns as i64 * column as i64);
        let (start, end) = (from.clock(), to.clock());
        let mut text = format!("\n{:name$}  {start}{:>rest$}\n", "", end, rest = columns.saturating_sub(start.len()));
        let mut used = BTreeSet::new();
        for lane in self.servers.iter().filter(|lane| lane.has_log) {
            let marks: String = (0..columns).map(|column| mark(lane, at(column), at(column + 1))).collect();
            used.extend(marks.chars());
            let label: String = lane.name.chars().take(name).collect();
            let _ = writeln!(text, "{label:name$}  {}", marks.trim_end());
        }
        let without = |column: usize| {
            self.gaps
                .iter()
                .any(|gap| gap.from.is_none_or(|from| from < at(column + 1)) && gap.to.is_none_or(|to| to > at(column)))
        };
        if !self.gaps.is_empty() {
            let marks: String = (0..columns).map(|column| if without(column) { '^' } else { ' ' }).collect();
            let _ = writeln!(text, "{:name$}  {}", "no leader", marks.trim_end(), name = name.max(9).min(name + 2));
        }
        let legend = [
            ('#', "leads"),
            ('=', "thinks that it leads"),
            ('-', "follows"),
            ('?', "has no leader"),
            ('x', "doesn't run"),
        ];
        let legend =
            legend.iter().filter(|(mark, _)| used.contains(mark)).map(|(mark, words)| format!("{mark} {words}"));
        let legend = legend.collect::<Vec<_>>().join("   ");
        if legend.is_empty() { text } else { text + &format!("{:name$}  {legend}\n", "") }
    }

    /// Replaces the names and addresses of the servers, also in the quoted lines. Other addresses are hidden.
    #[must_use]
    pub fn without_names(mut self) -> Self {
        let mut names: Vec<(String, String)> = Vec::new();
        for (number, lane) in self.servers.iter_mut().enumerate() {
            let new = format!("server-{}", number + 1);
            let known = lane.names.iter().chain([&lane.name]).filter(|name| name.len() > 1);
            for name in known {
                names.push((name.clone(), new.clone()));
                if let Some((host, _)) = name.rsplit_once(':').filter(|(host, _)| host.len() > 1) {
                    names.push((host.to_owned(), new.clone()));
                }
            }
            lane.name.clone_from(&new);
            lane.names.clear();
        }
        // Long names first, because they can contain short ones.
        names.sort_by_key(|(name, _)| std::cmp::Reverse(name.len()));
        let hide = |text: &mut String| {
            for (name, new) in &names {
                *text = replaced(text, name, new);
            }
            *text = without_addresses(text);
        };
        hide(&mut self.headline);
        hide(&mut self.cause.text);
        hide(&mut self.remedy);
        self.collect_next.iter_mut().for_each(&hide);
        self.unused.clear();
        let events = self.events.iter_mut().map(|event| &mut event.line);
        for line in self.lines.iter_mut().chain(events) {
            hide(&mut line.text);
        }
        // The names of files can tell much, too.
        let events = self.events.iter().map(|event| &event.line);
        let files: BTreeSet<String> = self.lines.iter().chain(events).map(|line| line.file.clone()).collect();
        let events = self.events.iter_mut().map(|event| &mut event.line);
        for line in self.lines.iter_mut().chain(events) {
            line.file = format!("log-{}", files.range(..=line.file.clone()).count());
        }
        self.evidence = self.lines.iter().map(|line| format!("{}:{}", line.file, line.line)).collect();
        self
    }
}

/// Returns the sign of a server in a part of the time: its longest state there.
fn mark(lane: &Lane, from: Moment, to: Moment) -> char {
    let inside = lane.stretches.iter().filter(|one| one.from < to && one.to >= from);
    let length = |one: &&Stretch| one.to.min(to).0 - one.from.max(from).0;
    inside.max_by_key(length).map_or(' ', |one| match one.state {
        Doing::Unknown => '.',
        Doing::Follows => '-',
        Doing::Down => 'x',
        Doing::Alone => '?',
        Doing::Replaced => '=',
        Doing::Leads => '#',
    })
}

/// Returns the message of a line, without what surrounds it. The end of a long line can be missing.
fn message(text: &str) -> String {
    let line = Line::read(text);
    if line.stamp.is_some() && !line.text.starts_with('{') {
        let error = line.fields.get("error").and_then(serde_json::Value::as_str);
        return error.map_or_else(|| line.text.to_string(), |error| format!("{}: {error}", line.text));
    }
    let value = |keys: [&str; 2]| {
        let (_, rest) = keys.iter().find_map(|key| text.split_once(&format!("\"{key}\":")))?;
        Some(quoted(rest).unwrap_or_else(|| rest.trim_start_matches('"').into()))
    };
    match (value(["msg", "@message"]), value(["error", "err"])) {
        (Some(message), Some(error)) => format!("{message}: {error}"),
        (Some(message), None) => message.into(),
        (None, _) => text.to_owned(),
    }
}

/// Replaces a name where it isn't a part of a longer word.
fn replaced(text: &str, name: &str, new: &str) -> String {
    let inside = |c: Option<char>| c.is_some_and(char::is_alphanumeric);
    let mut result = String::new();
    let mut rest = text;
    while let Some(start) = rest.find(name) {
        let end = start + name.len();
        let whole = !inside(rest[..start].chars().next_back()) && !inside(rest[end..].chars().next());
        result += &rest[..start];
        result += if whole { new } else { name };
        rest = &rest[end..];
    }
    result + rest
}

/// Hides what looks like an address of the Internet.
fn without_addresses(text: &str) -> String {
    let is_address = |word: &str| {
        let parts: Vec<&str> = word.split('.').collect();
        parts.len() == 4 && parts.iter().all(|part| part.parse::<u8>().is_ok())
    };
    let mut result = String::new();
    let mut word = String::new();
    for c in text.chars().chain(['\0']) {
        if c.is_ascii_digit() || c == '.' {
            word.push(c);
            continue;
        }
        result += if is_address(&word) { "x.x.x.x" } else { &word };
        word.clear();
        if c != '\0' {
            result.push(c);
        }
    }
    result
}

/// Breaks a text into lines. The first one begins with `start`, and the others with as many spaces.
pub(crate) fn wrapped(text: &str, start: &str) -> String {
    let indent = " ".repeat(start.chars().count());
    let mut lines = vec![start.to_owned()];
    let mut is_new = true;
    for word in text.split_whitespace() {
        let last = lines.len() - 1;
        let is_full = lines[last].chars().count() + 1 + word.chars().count() > WIDTH;
        if !is_new && is_full {
            lines.push(indent.clone() + word);
        } else {
            lines[last] += if is_new { "" } else { " " };
            lines[last] += word;
        }
        is_new = false;
    }
    lines.join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_replaced_only_as_whole_words() {
        assert_eq!(replaced("node-1 and node-12, node-1.", "node-1", "x"), "x and node-12, x.");
        assert_eq!(without_addresses("dial 10.0.0.1:2380 in 1.5 s, v3.4.23"), "dial x.x.x.x:2380 in 1.5 s, v3.4.23");
    }

    #[test]
    fn people_read_only_the_message_of_a_line() {
        let line = r#"{"level":"warn","ts":"2026-12-21T19:30:46.839Z","msg":"lost a \"peer\"","id":"a1","error":"unexpected EOF"}"#;
        assert_eq!(message(line), "lost a \"peer\": unexpected EOF");
        assert_eq!(message(&line[..line.len() - 6]), "lost a \"peer\": unexpected");
        assert_eq!(message("2026/12/21 19:30:46 [WARN]  raft: no heartbeat"), "no heartbeat");
        assert_eq!(message("panic: wrong"), "panic: wrong");
    }

    #[test]
    fn long_texts_are_wrapped() {
        let text = wrapped(&"word ".repeat(40), "  - ");
        assert!(text.lines().all(|line| line.chars().count() <= WIDTH));
        assert!(
            text.starts_with("  - word word") && text.lines().nth(1).is_some_and(|line| line.starts_with("    word"))
        );
    }
}
