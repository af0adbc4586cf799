//! A service whose state, commands and answers need CBOR.

use std::collections::BTreeMap;

use raftarium::{At, StateMachine};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The text of each note, with the version that was in force when it was written.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Notes<const VERSION: u32>(pub(crate) BTreeMap<String, Value>);

#[derive(Serialize, Deserialize)]
pub(crate) struct Put {
    pub(crate) name: String,
    pub(crate) text: Value,
}

impl<const VERSION: u32> StateMachine for Notes<VERSION> {
    type Command = Put;
    /// The previous note.
    type Answer = Value;

    const VERSION: u32 = VERSION;

    fn apply(&mut self, Put { name, text }: Put, at: At) -> Value {
        self.0.insert(name, json!({ "text": text, "version": at.version })).unwrap_or_default()
    }
}
