//! The flags and commands that a program adds to those of the library.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::error::Result;

/// Gets the words after the name of a command, and returns its output.
pub(crate) type Run = Box<dyn Fn(&[&str]) -> Result<String> + Send + Sync>;

/// A line of the help.
pub(crate) struct Usage {
    /// The name, and the words for its values, such as `--http ADDRESS`.
    pub(crate) words: String,
    pub(crate) help: String,
}

#[derive(Default)]
pub(crate) struct Own {
    pub(crate) flags: Vec<Usage>,
    pub(crate) commands: Vec<(Usage, Run)>,
    /// The values that the command line has given.
    pub(crate) given: BTreeMap<String, String>,
}

impl Usage {
    pub(crate) fn name(&self) -> &str {
        self.words.split(' ').next().unwrap_or_default()
    }

    /// Whether it takes this number of values. Those in brackets are optional, and one with `...` repeats.
    pub(crate) fn takes(&self, count: usize) -> bool {
        let values = || self.words.split_whitespace().skip(1);
        count >= values().filter(|value| !value.starts_with('[')).count()
            && (count <= values().count() || self.words.contains("..."))
    }
}

impl Own {
    pub(crate) fn flag(&self, name: &str) -> Option<&Usage> {
        self.flags.iter().find(|flag| flag.name() == name)
    }

    /// Runs a command of the program. `None` if it has none of this name.
    pub(crate) fn run(&self, program: &str, words: &[&str]) -> Option<Result<String>> {
        let (name, values) = words.split_first()?;
        let (usage, run) = self.commands.iter().find(|(usage, _)| usage.name() == *name)?;
        let wrong =
            || format!("`{}` is not a command; try `{program} {}`", words.join(" ").escape_debug(), usage.words);
        Some(if usage.takes(values.len()) { run(values) } else { Err(wrong().into()) })
    }

    /// Returns the end of the help.
    pub(crate) fn help(&self, program: &str) -> String {
        let flags = self.flags.iter().map(|flag| (format!("serve FOLDER {}", flag.words), &flag.help));
        let commands = self.commands.iter().map(|(usage, _)| (usage.words.clone(), &usage.help));
        flags.chain(commands).enumerate().fold(String::new(), |mut text, (place, (words, help))| {
            let head = if place == 0 { "\nOf this service:\n\n" } else { "" };
            _ = writeln!(text, "{head}    {program} {words:<31}  {help}");
            text
        })
    }
}
