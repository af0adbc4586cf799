//! Saves the state in the first encoding from which it comes back equal.
//!
//! The state is read back on another thread, while commands go on. So each further encoding starts again from the newest state.
//! If all encodings fail, a last attempt repeats the first encoding with the slower comparison that can name the field.

use raftarium_core::LogIndex;

use super::Input;
use super::applier::Applier;
use crate::encoding::{Encoding, Oldest};
use crate::error::catch_panic;
use crate::state::frozen::Detail;
use crate::state::spool::Spool;

/// Gets the index of the last entry, and the encoded state after it. The state was read back.
pub(crate) type Saver = Box<dyn FnOnce(Result<(LogIndex, Spool), String>) + Send>;

/// A request to save the state.
pub(crate) struct Saving {
    oldest: Oldest,
    /// The reasons for which the first encodings have failed.
    failures: Vec<String>,
    saver: Saver,
}

impl Saving {
    /// The release `oldest` must be able to read the state, unless the cluster has switched to the named encoding.
    pub(super) fn new(oldest: Oldest, saver: Saver) -> Self {
        Self { oldest, failures: vec![], saver }
    }
}

impl Applier {
    /// Encodes the state in the next encoding, and reads it back on another thread.
    pub(super) fn save(&self, mut saving: Saving) {
        if self.state.uses_names() && saving.oldest != Oldest::WithNames {
            saving = Saving::new(Oldest::WithNames, saving.saver);
        }
        let (encodings, attempt) = (saving.oldest.encodings(), saving.failures.len());
        let (encoding, detail) = match encodings.get(attempt) {
            Some(encoding) => (*encoding, Detail::Hash),
            None => (encodings[0], Detail::Fields),
        };

        let freeze = || catch_panic(|| self.state.freeze(encoding, detail, &self.folder)).flatten();
        let (last, finish, inputs) = (self.last, self.halted.clone().map_or_else(freeze, Err), self.inputs.clone());
        self.background.run(move || match catch_panic(|| finish?()).flatten() {
            Ok(state) => {
                if saving.oldest == Oldest::WithNames && encoding != Encoding::Named {
                    tracing::warn!("the state {}. In the named encoding, {}", encoding.loss(), saving.failures[0]);
                }
                (saving.saver)(Ok((last, state)));
            }
            Err(why) if detail == Detail::Fields => {
                saving.failures[0] = why;
                (saving.saver)(Err(saving.oldest.describe_failures(&saving.failures)));
            }
            Err(why) => {
                saving.failures.push(why);
                // An error means that the server has ended.
                _ = inputs.send(Input::SaveAgain(saving));
            }
        });
    }
}
