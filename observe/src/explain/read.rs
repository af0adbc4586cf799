//! Finds the program's lines in a file, and the server that wrote each of them.

pub(crate) mod line;
mod log;

pub use log::Log;

/// How well a file was understood.
#[derive(Clone, Debug, serde::Serialize)]
#[non_exhaustive]
pub struct Reading {
    /// The name of the file.
    pub file: String,
}

impl Reading {
    /// Returns why this file could hide or distort something, as a sentence. Then no answer is proved.
    pub fn doubt(&self) -> Option<String> {
        None
    }

    /// Changes each text that can contain a name.
    pub(crate) fn hide(&mut self, hide: &dyn Fn(&mut String)) {
        hide(&mut self.file);
    }
}

impl Log {
    pub(crate) fn reading(&self) -> Reading {
        Reading { file: self.name.clone() }
    }
}
