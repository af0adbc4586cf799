//! A step of a remedy, as the report gives it.

use std::fmt;

use serde::{Deserialize, Serialize};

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
    /// Whether the step belongs to a remedy that we have never carried out on a real cluster of this kind.
    #[serde(default)]
    pub untried: bool,
    /// Whether the step names the way to a new cluster, for one that has lost its majority.
    #[serde(skip)]
    pub(crate) is_last_resort: bool,
}

impl Step {
    /// The sentences to show beside a remedy with an [`untried`](Self::untried) step.
    pub const UNTRIED: &str = "We have never carried out these steps on such a cluster. Compare them with its manual.";

    /// Returns a step that has only a text.
    pub(crate) fn new(text: &str) -> Self {
        Self {
            text: text.to_owned(),
            server: None,
            commands: Vec::new(),
            loses: None,
            untried: false,
            is_last_resort: false,
        }
    }

    /// Changes each text that can contain a name.
    pub(crate) fn hide(&mut self, hide: &dyn Fn(&mut String)) {
        let commands = self.commands.clone();
        self.commands.iter_mut().chain(&mut self.server).chain(&mut self.loses).chain([&mut self.text]).for_each(hide);
        if self.commands != commands {
            self.text += " Names and IDs are hidden here, so take the commands from the full answer.";
        }
    }

    /// Returns the sentence about the loss.
    pub(crate) fn warning(&self) -> Option<String> {
        self.loses.as_ref().map(|loses| format!("You lose {loses}."))
    }
}

/// Writes the step, its loss and its commands as sentences on one line.
impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)?;
        if let Some(warning) = self.warning() {
            write!(f, " {warning}")?;
        }
        if !self.commands.is_empty() {
            write!(f, " Run `{}`.", self.commands.join("`, then `"))?;
        }
        Ok(())
    }
}
