//! The report on one screen: the state at the end of the logs, the main incident with its lines and the next step, and
//! then one line for each other incident.
//!
//! A [`Layout`] says how much of each part is shown, and the fullest one that fits is printed. The cause, its quoted
//! lines and the first step are never cut, and the text counts all that it leaves out.

use crate::explain::diagnose::warnings::Warning;
use crate::explain::model::answer::Code;
use crate::explain::model::incident::{Diagnosis, Incident};
use crate::explain::model::step::Step;
use crate::explain::model::words::{count, list};
use crate::explain::read::Reading;
use crate::explain::read::line::Level;
use crate::explain::report::text::{broken, counted, heading, next_looks, paragraph, section, with_source, wrapped};
use crate::explain::report::{Report, chart, steps, warnings};

/// The most lines of an answer. A terminal of 24 rows needs its last one for the prompt.
const HEIGHT: usize = 23;

/// How much of each part is shown.
#[derive(Clone, Copy)]
struct Layout {
    quotes: usize,
    warnings: usize,
    steps: usize,
    looks: usize,
    incidents: usize,
    has_chart: bool,
}

impl Layout {
    const SHORTEST: Self = Self { quotes: 1, warnings: 0, steps: 1, looks: 0, incidents: 1, has_chart: false };

    /// The additions to the shortest layout, the most useful one first.
    const ADDITIONS: [fn(&mut Self); 10] = [
        |layout| layout.steps = usize::MAX,
        |layout| layout.looks = 1,
        |layout| layout.warnings = 1,
        |layout| layout.incidents = 3,
        |layout| layout.quotes = 2,
        |layout| layout.incidents = usize::MAX,
        |layout| layout.has_chart = true,
        |layout| layout.quotes = 3,
        |layout| layout.looks = usize::MAX,
        |layout| layout.warnings = 2,
    ];
}

impl Report {
    /// Returns the answer on one screen of 24 rows and 80 columns. Only a command or a flag can be wider, and only
    /// a long line of a log or a long first step can need more rows.
    ///
    /// [`full_text`](Self::full_text) has the rest.
    pub fn text(&self) -> String {
        // An unexplained panic can matter more than the cause, and so can any warning if no line is quoted.
        let is_needed = |group: &Warning| group.level == Level::Fatal || self.lines.is_empty();
        let mut layout =
            Layout { warnings: self.suspects().take(1).filter(|group| is_needed(group)).count(), ..Layout::SHORTEST };

        for add in Layout::ADDITIONS {
            let mut fuller = layout;
            add(&mut fuller);
            if self.screen(fuller).lines().count() <= HEIGHT {
                layout = fuller;
            }
        }
        self.screen(layout)
    }

    fn screen(&self, layout: Layout) -> String {
        let quotes = self.lines.iter().take(layout.quotes).map(|line| self.quote(line));
        let mut text = self.opening() + &section(&self.proof_title(self.cause.certainty), quotes);

        let suspects = self.suspects().take(layout.warnings).map(warnings::item);
        text += &section("Not explained", suspects);
        text += &self.other_causes();
        text += &self.plan(layout);
        text += &next_looks(&self.collect_next[..layout.looks.min(self.collect_next.len())]);
        text += &section("Also in these logs", self.other_incidents().into_iter().take(layout.incidents).map(one_line));

        if layout.has_chart && self.cause.code != Code::NoFault && self.explained_incident().is_some() {
            text += &chart::text(self);
        }
        text + &self.unplanned_last_resort(layout) + &self.rest(layout)
    }

    /// Returns the unexplained lines that can matter more than the cause: panics, or all lines if it is unknown.
    fn suspects(&self) -> impl Iterator<Item = &Warning> {
        let is_unknown = self.cause.code == Code::NotInLog;
        self.warnings.iter().filter(move |group| !group.explained && (is_unknown || group.level == Level::Fatal))
    }

    /// Returns the second fault of the same time, the rival, and the first doubt about the files.
    fn other_causes(&self) -> String {
        let second = self.causes().get(1).map(|cause| format!("At the same time: {}", with_source(cause)));
        let rival = self.explained_incident().and_then(|main| main.rival.as_ref());
        let rival = rival.map(|rival| format!("Also possible: {}", rival.text));
        let doubt = self.files.iter().find_map(Reading::doubt).filter(|doubt| !self.cause.text.contains(doubt));

        String::from_iter([second, rival, doubt].iter().flatten().map(|text| paragraph(text))) + &self.lone_remedy()
    }

    fn faults(&self) -> impl Iterator<Item = &Diagnosis> {
        self.causes().iter().filter(|cause| self.needs_steps(cause))
    }

    /// Returns the steps on the screen: the first remedy, or its start.
    fn shown_steps(&self, layout: Layout) -> &[Step] {
        let remedy = self.faults().map(|cause| &cause.steps[..]).find(|steps| !steps.is_empty()).unwrap_or_default();
        &remedy[..layout.steps.min(remedy.len())]
    }

    /// Returns these steps under a title. The title and the last line both tell if steps are missing.
    fn plan(&self, layout: Layout) -> String {
        let total: usize = self.faults().map(|cause| cause.steps.len()).sum();
        let shown = self.shown_steps(layout);
        if shown.len() == total {
            return section("What to do", [steps::text(shown)]);
        }
        let missing = count((total - shown.len()) as u64, "more step", "more steps");
        let more = format!("  … and {missing}. Read the whole plan with --all before you begin.\n");
        section("What to do first", [steps::text(shown), more])
    }

    /// Returns the way to a new cluster, unless the steps on the screen have it.
    fn unplanned_last_resort(&self, layout: Layout) -> String {
        let is_planned = self.shown_steps(layout).iter().any(|step| step.is_last_resort);
        self.last_resort.as_ref().filter(|_| !is_planned).map(steps::aside).unwrap_or_default()
    }

    /// Counts the input that was left out, and the parts that only the full text has.
    fn rest(&self, layout: Layout) -> String {
        let against = self.causes().first().map_or(0, |cause| cause.against.len());
        let unexplained = self.warnings.iter().filter(|group| !group.explained).count();
        let parts = [
            counted(against, "line against this cause", "lines against this cause"),
            counted(self.lines.len().saturating_sub(layout.quotes), "more line", "more lines"),
            counted(self.collect_next.len().saturating_sub(layout.looks), "thing to look at", "things to look at"),
            counted(self.other_incidents().len().saturating_sub(layout.incidents), "more incident", "more incidents"),
            counted(
                unexplained - self.suspects().take(layout.warnings).count(),
                "unexplained message",
                "unexplained messages",
            ),
        ];

        let parts = list(parts.iter().flatten());
        let more = (!parts.is_empty()).then(|| format!("--all also shows {parts}."));

        let sentences = Vec::from_iter([self.left_out(), more].into_iter().flatten());
        if sentences.is_empty() { String::new() } else { paragraph(&sentences.join(" ")) }
    }
}

/// Returns an incident with the start of its cause, as far as one line has room.
fn one_line(incident: &Incident) -> String {
    let whole = wrapped(&broken(&format!("{} {}", heading(incident), incident.causes[0].text)), "    ");
    let (first, rest) = whole.trim_start().split_once('\n').unwrap_or_default();

    // The indent was wider than needed, which leaves room for the mark.
    format!("  {first}{}\n", if rest.is_empty() { "" } else { " …" })
}
