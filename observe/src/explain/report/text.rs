//! The whole report as text, and the parts that `screen` shares with it.
//!
//! Each part is empty, or begins with an empty line.

use crate::explain::model::answer::{Certainty, Code};
use crate::explain::model::fact::Fact;
use crate::explain::model::incident::{Diagnosis, Effect, Incident};
use crate::explain::model::names::is_id;
use crate::explain::model::quote::Quote;
use crate::explain::model::words::{ROUGH, count, length, list};
use crate::explain::read::Reading;
use crate::explain::read::line::Line;
use crate::explain::read::message::message;
use crate::explain::read::systems::Facts;
use crate::explain::report::hide::Aliases;
use crate::explain::report::{Outage, Report, chart, steps, warnings};
use crate::moment::Moment;

/// The width of a terminal.
pub(super) const WIDTH: usize = 80;
/// The longest word that fits a line after the deepest indent.
const LONGEST_WORD: usize = WIDTH - 6;

impl Report {
    /// Returns the whole report as text: every cause with its lines and steps, the other incidents, and the warnings.
    pub fn full_text(&self) -> String {
        let mut text = self.opening() + &self.proof(&self.lines, self.cause.certainty) + &self.lone_remedy();
        for (place, cause) in self.causes().iter().enumerate() {
            if place > 0 {
                text += &paragraph(&format!("At the same time: {}", cause.text));
                text += &self.proof(&cause.lines, cause.certainty);
            }
            text += &section("These lines speak against it", cause.against.iter().map(|line| self.quote(line)));
            if !cause.steps.is_empty() && self.needs_steps(cause) {
                text += &section("What to do", [steps::text(&cause.steps)]);
            }
        }

        if let Some(rival) = self.explained_incident().and_then(|main| main.rival.as_ref()) {
            text += &paragraph(&format!("Also possible: {} To decide, look at {}.", rival.text, rival.decides));
        }
        let is_planned = self.causes().iter().flat_map(|cause| &cause.steps).any(|step| step.is_last_resort);
        text.extend(self.last_resort.as_ref().filter(|_| !is_planned).map(steps::aside));
        text += &next_looks(&self.collect_next);
        text += &section("Also in these logs", self.other_incidents().into_iter().map(summary));
        text += &warnings::text(&self.warnings);

        text.extend(self.files.iter().filter_map(Reading::doubt).map(|doubt| paragraph(&doubt)));
        text.extend(self.left_out().map(|sentence| paragraph(&sentence)));
        if !self.unused.is_empty() {
            text += &paragraph(&format!("Nothing about Raft is in {}.", self.unused.join(", ")));
        }
        text + &chart::text(self)
    }

    /// Counts the files, sections and lines that don't concern Raft, in one sentence. `None` if there are none.
    pub fn left_out(&self) -> Option<String> {
        let sum = |number: fn(&Reading) -> u64| self.files.iter().map(number).sum::<u64>() as usize;
        let parts = [
            counted(self.unused.len() + sum(|file| file.skipped), "file", "files"),
            counted(sum(|file| file.other_sections), "section", "sections"),
            counted(sum(|file| file.other_lines), "line", "lines"),
        ];

        let parts = list(parts.iter().flatten());
        (!parts.is_empty()).then(|| format!("Not about Raft, and left out: {parts}."))
    }

    /// Returns the message of a line, with the error, and with names instead of IDs.
    pub fn said(&self, line: &Quote) -> String {
        if self.has_only_messages {
            return line.text.clone();
        }

        let mut names = Aliases::default();
        for lane in &self.servers {
            lane.names.iter().filter(|name| is_id(name)).for_each(|id| names.add(id, &lane.name));
        }
        let mut said = names.apply(&message(&line.text));
        let facts = Facts::read(&Line::read(&line.text)).facts;

        // A line in JSON has the cluster ID outside of its message.
        let id = facts.iter().find_map(|fact| fact.setting("cluster-id")).filter(|id| !said.contains(id));
        said.extend(id.map(|id| format!(" cluster-id={id}")));
        // HashiCorp's leader goes on printing a peer as it was when the replication began.
        if said.contains("peer=\"{Nonvoter ") {
            said += " (“Nonvoter” can be out of date)";
        }
        // The first line of a start can be any warning, and would look like the cause.
        if facts.contains(&Fact::Starts) { format!("A new start, shown by “{said}”") } else { said }
    }

    /// Returns the time of an outage: `21 Dec, from 19:30:48.595 to 19:31:07.800 (19.2 s)`.
    pub fn when(&self, gap: &Outage) -> String {
        match gap.from.zip(gap.to) {
            Some((from, to)) => format!("{} ({})", period(gap), length(to - from)),
            None => period(gap),
        }
    }

    /// Returns the main incident, if the report's cause is about it.
    pub(super) fn explained_incident(&self) -> Option<&Incident> {
        self.main_incident().filter(|main| main.causes[0].code == self.cause.code)
    }

    /// Returns the report's cause, and the second fault of the same time.
    pub(super) fn causes(&self) -> &[Diagnosis] {
        self.explained_incident().map_or(&[], |main| &main.causes)
    }

    /// Returns the remedy after a recovery, if no incident carries it.
    pub(super) fn lone_remedy(&self) -> String {
        if self.was_recovered && self.causes().is_empty() { paragraph(&self.remedy) } else { String::new() }
    }

    /// Whether the steps of a cause are worth printing. A planned stop needs them only while its server is down.
    pub(super) fn needs_steps(&self, cause: &Diagnosis) -> bool {
        let stop_lasts = self.cause.code == Code::NoFault && self.explained_incident().is_some_and(|main| main.lasts);
        cause.code != Code::NoFault || stop_lasts || self.was_recovered
    }

    /// Returns the incidents that the report's cause isn't about: those that last, then faults before planned stops,
    /// outages before lesser trouble, and the latest first.
    pub(super) fn other_incidents(&self) -> Vec<&Incident> {
        let main = self.explained_incident();
        let is_other = |other: &&Incident| main.is_none_or(|main| !std::ptr::eq(main, *other));

        let mut others = Vec::from_iter(self.incidents.iter().rev().filter(is_other));
        others.sort_by_key(|other| {
            (!other.lasts, other.causes[0].code == Code::NoFault, other.effect == Effect::SomeServers)
        });
        others
    }

    /// Returns the state at the end of the logs, then the main incident with its cause and its time.
    pub(super) fn opening(&self) -> String {
        let state = wrapped(&broken(&format!("{}.", self.state)), "");
        let Some(main) = self.main_incident().filter(|main| main.effect != Effect::SomeServers) else {
            return state + &wrapped(&broken(&self.cause.text), "");
        };

        // The first sentence has already named the harm of an outage without an end.
        let harm = main.to.map(|_| format!("{}.", main.headline)).unwrap_or_default();
        let mut text = state + &wrapped(&broken(&format!("{harm} {}", self.cause.text)), "");
        text += &wrapped(&period(&Outage { from: main.from, to: main.to }), "  ");
        if let Some((first, last)) = main.earliest.zip(main.latest).filter(|(first, last)| *last - *first > ROUGH) {
            text += &format!("  The start can be anywhere between {} and {}.\n", first.clock(), last.clock());
        }
        text
    }

    /// Returns the title over the lines of a cause.
    pub(super) fn proof_title(&self, certainty: Certainty) -> String {
        let title = match certainty {
            Certainty::Proved => "Proved by these lines",
            Certainty::Likely => "Likely, because of these lines",
            Certainty::Unknown => "Known from these lines",
        };
        format!("{title} ({})", self.system)
    }

    fn proof(&self, lines: &[Quote], certainty: Certainty) -> String {
        section(&self.proof_title(certainty), lines.iter().map(|line| self.quote(line)))
    }

    pub(super) fn quote(&self, line: &Quote) -> String {
        hanging(&format!("{}:{} {} {}", line.file, line.line, line.at.clock(), self.said(line)))
    }
}

/// Returns the start and the end of an outage, without its length.
fn period(gap: &Outage) -> String {
    match (gap.from, gap.to) {
        (Some(from), Some(to)) => format!("{}, from {} to {}", from.day(), from.clock(), to.clock()),
        (Some(from), None) => format!("{}, from {}, without an end in the logs", from.day(), from.clock()),
        (None, Some(to)) => format!("{}, from the start of the logs to {}", to.day(), to.clock()),
        (None, None) => "from the start to the end of the logs".to_owned(),
    }
}

/// Returns an incident as an item of a list, with all of its causes.
fn summary(incident: &Incident) -> String {
    let causes = Vec::from_iter(incident.causes.iter().map(with_source)).join(" ");
    wrapped(&format!("{} {causes}", heading(incident)), "  - ")
}

/// Returns the start of an incident's item: `1 Jan, 20:51:44: No leader for 60.8 s.`
pub(super) fn heading(incident: &Incident) -> String {
    let time = |at: Moment| format!("{}, {}", at.day(), at.clock().split('.').next().unwrap_or_default());
    let start = incident.from.map_or("At the start".to_owned(), time);
    let lasts = match (incident.lasts, incident.to) {
        (false, _) => "",
        (true, None) => ", still lasts",
        (true, Some(_)) => ", fault remains",
    };

    match incident.effect {
        Effect::SomeServers => format!("{start}{lasts}:"),
        _ => format!("{start}{lasts}: {}.", incident.headline),
    }
}

/// Returns a cause with the place of its first line: `… (likely, a.log:7)`.
pub(super) fn with_source(cause: &Diagnosis) -> String {
    let Some(line) = cause.lines.first() else { return cause.text.clone() };
    let likely = if cause.certainty == Certainty::Likely { "likely, " } else { "" };
    format!("{} ({likely}{}:{})", cause.text, line.file, line.line)
}

/// Returns `1 line` or `2 lines`, and `None` for zero.
pub(super) fn counted(number: usize, one: &str, many: &str) -> Option<String> {
    (number > 0).then(|| count(number as u64, one, many))
}

pub(super) fn next_looks(looks: &[String]) -> String {
    section("Look at this next", looks.iter().map(|look| wrapped(look, "  - ")))
}

/// Returns the items under a title, or an empty text without items.
pub(super) fn section(title: &str, items: impl IntoIterator<Item = String>) -> String {
    let items = String::from_iter(items);
    if items.is_empty() { items } else { format!("\n{title}:\n{items}") }
}

pub(super) fn paragraph(text: &str) -> String {
    format!("\n{}", wrapped(&broken(text), ""))
}

/// Wraps an item of a section. Its later lines are indented further than the first.
pub(super) fn hanging(text: &str) -> String {
    wrapped(&broken(text), "    ")[2..].to_owned()
}

/// Breaks the words that are longer than a line. Steps don't use it, because people copy their paths and flags.
pub(super) fn broken(text: &str) -> String {
    let words = Vec::from_iter(text.split_whitespace().map(|word| Vec::from_iter(word.chars())));
    Vec::from_iter(words.iter().flat_map(|word| word.chunks(LONGEST_WORD)).map(String::from_iter)).join(" ")
}

/// Breaks a text into lines. The first one begins with `start`, and the others with as many spaces.
pub(super) fn wrapped(text: &str, start: &str) -> String {
    let indent = start.chars().count();

    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if indent + line.chars().count() + word.chars().count() < WIDTH => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    format!("{start}{}\n", lines.join(&format!("\n{:indent$}", "")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_texts_are_wrapped() {
        let text = wrapped(&"word ".repeat(40), "  - ");
        assert!(text.lines().all(|line| line.chars().count() <= WIDTH));
        assert!(
            text.starts_with("  - word word") && text.lines().nth(1).is_some_and(|line| line.starts_with("    word"))
        );
    }
}
