//! Warns where a verdict may be about other logs than the author has in mind.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::board::Board;
use super::read::Unread;
use crate::model::text::list;

impl Board {
    /// Returns the warnings that belong beside the winners and the fates.
    #[doc(hidden)]
    #[must_use]
    pub fn caveats(&self) -> Vec<String> {
        let mut caveats = Vec::new();
        if let Some(Unread { line, .. }) = self.unread.first() {
            caveats.push(format!("Line {line} was not understood, and can change the answer."));
        }

        let unknown = Vec::from_iter(self.servers.iter().filter(|server| server.is_unknown).map(|server| &server.name));
        if !unknown.is_empty() {
            caveats
                .push(format!("This assumes an empty log for {}: other logs can change the answer.", list(&unknown)));
        }
        caveats
    }
}
