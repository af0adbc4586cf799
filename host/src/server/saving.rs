//! Saves the state in the first encoding from which it comes back equal.
//!
//! The state is read back on another thread, while commands go on. So each further encoding starts again from the newest state.

use raftarium_core::LogIndex;

use super::Input;
use super::applier::Applier;
use crate::encoding::Oldest;
use crate::error::catch_panic;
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
        let encodings = saving.oldest.encodings();
        let encoding = encodings[saving.failures.len()];

        let freeze = || catch_panic(|| self.state.freeze(encoding, &self.folder)).flatten();
        let (last, finish, inputs) = (self.last, self.halted.clone().map_or_else(freeze, Err), self.inputs.clone());
        self.background.run(move || match catch_panic(|| finish?()).flatten() {
            Ok(state) => {
                if let (Some(why), Oldest::WithNames) = (saving.failures.first(), saving.oldest) {
                    tracing::warn!("the state {}. In the named encoding, {why}", encoding.loss());
                }
                (saving.saver)(Ok((last, state)));
            }
            Err(why) => {
                saving.failures.push(why);
                if saving.failures.len() == encodings.len() {
                    return (saving.saver)(Err(saving.failures.swap_remove(0)));
                }
                // An error means that the server has ended.
                _ = inputs.send(Input::SaveAgain(saving));
            }
        });
    }
}
