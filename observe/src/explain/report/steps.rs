//! Prints the steps of a remedy.

use std::fmt::Write as _;

use crate::explain::model::step::Step;
use crate::explain::report::text::wrapped;

/// Returns the steps as one paragraph, for the field `remedy`.
pub(crate) fn paragraph(steps: &[Step]) -> String {
    let mut sentences: Vec<String> = steps.iter().map(Step::to_string).collect();
    sentences.extend(caveat(steps).map(str::to_owned));
    sentences.join(" ")
}

/// Returns the steps as a numbered list for a terminal. Commands stay on one line, so that they can be copied.
pub fn text(steps: &[Step]) -> String {
    let digits = steps.len().to_string().len();
    let indent = " ".repeat(digits + 4);

    let mut text = caveat(steps).map_or_else(String::new, |caveat| wrapped(caveat, "  "));
    for (step, number) in steps.iter().zip(1..) {
        text += &wrapped(&step.text, &format!("  {number:digits$}. "));
        text.extend(step.warning().map(|warning| wrapped(&warning, &indent)));
        for command in &step.commands {
            let _ = writeln!(text, "{indent}  {command}");
        }
    }
    text
}

/// Returns a step as a paragraph of its own.
pub(super) fn aside(step: &Step) -> String {
    let commands = String::from_iter(step.commands.iter().map(|command| format!("  {command}\n")));
    format!("\n{}{commands}", wrapped(&step.text, ""))
}

fn caveat(steps: &[Step]) -> Option<&'static str> {
    steps.iter().any(|step| step.untried).then_some(Step::UNTRIED)
}
