//! The remedy for each fault.

use serde::Serialize;

use crate::explain::fault::{Fault, Situation};

/// A step of a remedy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Step {
    /// The step in one or two sentences.
    pub text: String,
    /// The server on which to take it, if it matters.
    pub server: Option<String>,
    /// Commands for a shell. Words in capitals stand for values that the logs lack.
    pub commands: Vec<String>,
    /// The loss that this step causes. Only steps that delete or force something have one.
    pub loses: Option<String>,
}

impl Step {
    /// Changes each text that can contain a name.
    pub(crate) fn hide(&mut self, hide: &dyn Fn(&mut String)) {
        self.commands.iter_mut().chain(&mut self.server).chain(&mut self.loses).chain([&mut self.text]).for_each(hide);
    }
}

/// Returns the steps against a fault.
pub(crate) fn steps(_fault: &Fault, _situation: &Situation) -> Vec<Step> {
    Vec::new()
}

/// Returns the steps as one paragraph, for the field `remedy`.
pub(crate) fn paragraph(_steps: &[Step]) -> String {
    String::new()
}

/// Returns the steps as a numbered list for a terminal.
pub(crate) fn text(_steps: &[Step]) -> String {
    String::new()
}
