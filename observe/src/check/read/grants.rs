//! Reads votes that are a code, and not true or false.

use crate::check::event::{Test, Unread};

/// The codes in the replies to RequestVote. The first one after which the voter has noted the candidate means yes.
#[derive(Default)]
pub(super) struct Grants {
    /// The name of the field, and its first line.
    field: Option<(String, usize)>,
    yes: Option<String>,
    /// The codes that counted as no before the code for yes was known.
    early: Vec<String>,
}

/// A program has only a few codes.
const CODES_MAX: usize = 16;

impl Grants {
    /// Whether this code grants the vote. `None` if it can mean both. With `is_noted`, `votedFor` names the candidate.
    pub(super) fn read(&mut self, field: &str, code: &str, is_noted: bool, line: usize) -> Option<bool> {
        self.field.get_or_insert_with(|| (field.to_owned(), line));
        match &self.yes {
            Some(yes) if yes == code => Some(true),
            Some(_) => (!is_noted).then_some(false),
            None if is_noted => {
                self.yes = Some(code.to_owned());
                Some(true)
            }
            None => {
                if self.early.len() < CODES_MAX && self.early.iter().all(|known| known != code) {
                    self.early.push(code.to_owned());
                }
                Some(false)
            }
        }
    }

    /// Adds the guess to the test. Without a clear code for yes, the test is not understood.
    pub(super) fn report(&self, test: &mut Test) {
        let Some((name, line)) = &self.field else { return };
        match self.yes.as_ref().filter(|yes| self.early.len() < CODES_MAX && !self.early.contains(yes)) {
            Some(yes) => test.guesses.push((format!("{yes:.20}"), "the code for a granted vote")),
            None => {
                let reason =
                    format!("`{name}` is neither true nor false. Name its value for yes, as in `{name}:1=VoteGranted`");
                test.unread.get_or_insert(Unread { line: *line, reason, count: 1 });
            }
        }
    }
}
