//! A service whose state, commands and answers need the exact encoding.

use std::collections::BTreeMap;

use raftarium::{At, StateMachine};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The result of each job. `None` is a job without a result.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Jobs(pub(crate) BTreeMap<u64, Option<Value>>);

impl StateMachine for Jobs {
    type Command = (u64, Option<Value>);
    /// The previous result.
    type Answer = Option<Option<Value>>;

    fn apply(&mut self, (job, result): Self::Command, _: At) -> Self::Answer {
        assert!(job != 13, "this job meets a bug");
        self.0.insert(job, result)
    }
}
