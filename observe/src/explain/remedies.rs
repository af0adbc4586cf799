//! The remedy for each fault.
//!
//! Stopping and starting a server depends on the installation, so these steps have no command. Their first sentence has
//! a fixed form: `Stop a and b.`, `Start a.`, `Start a with --flag=value.`, `Restart a without --flag.`

mod advice;
mod cluster;
mod etcd;
mod hashicorp;
mod k3s;
mod plan;
mod recovery;
mod shell;
#[cfg(test)]
mod tests;
mod timeouts;

use std::fmt::Write as _;

use serde::{Deserialize, Serialize};

use crate::explain::fault::{Fault, Situation};
use crate::explain::text::wrapped;

/// A step of a remedy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    /// The step in one or two sentences.
    pub text: String,
    /// The server on which to take it, if it matters.
    pub server: Option<String>,
    /// Commands for a shell. Words in capitals stand for values that the logs lack.
    pub commands: Vec<String>,
    /// The loss that this step causes: `the writes that b lacks`. Only steps that delete or force something have one.
    pub loses: Option<String>,
}

impl Step {
    /// Changes each text that can contain a name.
    pub(crate) fn hide(&mut self, hide: &dyn Fn(&mut String)) {
        let commands = self.commands.clone();
        self.commands.iter_mut().chain(&mut self.server).chain(&mut self.loses).chain([&mut self.text]).for_each(hide);
        if self.commands != commands {
            self.text += " Names and IDs are hidden here, so take the commands from the full answer.";
        }
    }

    fn warning(&self) -> Option<String> {
        self.loses.as_ref().map(|loses| format!("You lose {loses}."))
    }
}

/// Returns the steps against a fault.
pub(crate) fn steps(fault: &Fault, situation: &Situation) -> Vec<Step> {
    let cluster = cluster::Cluster::new(fault, situation);
    let mut plan = plan::Plan::new(&cluster);
    advice::advise(&mut plan);
    plan.finish()
}

/// Returns the steps as one paragraph, for the field `remedy`.
pub(crate) fn paragraph(steps: &[Step]) -> String {
    let mut sentences = Vec::new();
    for step in steps {
        sentences.push(step.text.clone());
        sentences.extend(step.warning());
        if !step.commands.is_empty() {
            sentences.push(format!("Run `{}`.", step.commands.join("`, then `")));
        }
    }
    sentences.join(" ")
}

/// Returns the steps as a numbered list for a terminal. Commands stay on one line, so that they can be copied.
pub(crate) fn text(steps: &[Step]) -> String {
    let digits = steps.len().to_string().len();
    let indent = " ".repeat(digits + 4);
    let mut text = String::new();
    for (step, number) in steps.iter().zip(1..) {
        text += &wrapped(&step.text, &format!("  {number:digits$}. "));
        text.extend(step.warning().map(|warning| wrapped(&warning, &indent)));
        for command in &step.commands {
            let _ = writeln!(text, "{indent}  {command}");
        }
    }
    text
}
