//! Converts values between JavaScript and Rust.

use core::fmt::Display;
use core::num::NonZeroU64;
use core::time::Duration;

use js_sys::{Array, Object, Reflect, Uint8Array};
use raftarium_core::{
    ClusterId, ForwardError, Membership, MembershipChangeError, NodeId, ProposeError, Rejection, Settings,
    UnknownReason,
};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::records::Checksum;

#[wasm_bindgen]
extern "C" {
    /// The options of `RaftNode.start`. The shell has checked their types.
    #[derive(Debug)]
    pub type Options;

    #[wasm_bindgen(method, getter)]
    fn id(this: &Options) -> f64;
    #[wasm_bindgen(method, getter)]
    fn voters(this: &Options) -> Vec<f64>;
    #[wasm_bindgen(method, getter)]
    fn seed(this: &Options) -> f64;
    #[wasm_bindgen(method, getter)]
    fn cluster(this: &Options) -> Option<String>;
    #[wasm_bindgen(method, getter, js_name = electionTimeoutMin)]
    fn election_timeout_min(this: &Options) -> Option<f64>;
    #[wasm_bindgen(method, getter, js_name = electionTimeoutMax)]
    fn election_timeout_max(this: &Options) -> Option<f64>;
    #[wasm_bindgen(method, getter, js_name = heartbeatInterval)]
    fn heartbeat_interval(this: &Options) -> Option<f64>;
    #[wasm_bindgen(method, getter, js_name = snapshotAfterEntries)]
    fn snapshot_after_entries(this: &Options) -> Option<f64>;
}

impl Options {
    pub(crate) fn server(&self) -> NodeId {
        NodeId(self.id() as u64)
    }

    pub(crate) fn membership(&self) -> Result<Membership, Refusal> {
        let voters = ids(self.voters());
        if voters.is_empty() {
            return Ok(Membership::empty());
        }
        Membership::new(voters).map_err(|error| Refusal::new("out-of-range", error))
    }

    pub(crate) fn settings(&self) -> Settings {
        // The transports of browsers carry short messages better than long ones.
        let defaults = Settings { max_append_bytes: 32 << 10, ..Settings::default() };
        let duration = |given: Option<f64>, default| {
            given.map_or(default, |milliseconds| Duration::from_micros((milliseconds * 1_000.0) as u64))
        };
        Settings {
            election_timeout_min: duration(self.election_timeout_min(), defaults.election_timeout_min),
            election_timeout_max: duration(self.election_timeout_max(), defaults.election_timeout_max),
            heartbeat_interval: duration(self.heartbeat_interval(), defaults.heartbeat_interval),
            snapshot_after_entries: self
                .snapshot_after_entries()
                .map_or(defaults.snapshot_after_entries, |entries| NonZeroU64::new(entries as u64)),
            seed: self.seed() as u64,
            cluster: self.cluster().map_or(defaults.cluster, |id| ClusterId(Checksum::of(id.as_bytes()))),
            ..defaults
        }
    }
}

/// An error for JavaScript. The shell turns it into a `RaftariumError`.
pub(crate) struct Refusal {
    code: &'static str,
    message: String,
}

impl Refusal {
    pub(crate) fn new(code: &'static str, message: impl Display) -> Self {
        Self { code, message: message.to_string() }
    }

    pub(crate) fn of_message(reason: &str) -> Self {
        Self::new("invalid-message", format!("the message was refused: {reason}"))
    }

    pub(crate) fn superseded() -> Self {
        Self::new("superseded", "another leader's entry took the place of the command, so no server will apply it")
    }
}

impl From<Refusal> for JsValue {
    fn from(refusal: Refusal) -> Self {
        object([("code", refusal.code.into()), ("message", refusal.message.into())])
    }
}

impl From<Rejection> for Refusal {
    fn from(rejection: Rejection) -> Self {
        let refusal = Self::of_message(&rejection.to_string());
        match rejection {
            // `RaftNode` warns about this mistake in the options.
            Rejection::WrongCluster { .. } => Self { code: "foreign-cluster", ..refusal },
            _ => refusal,
        }
    }
}

impl From<ProposeError> for Refusal {
    fn from(error: ProposeError) -> Self {
        let code = match error {
            ProposeError::CommandTooLarge { .. } => "command-too-large",
            ProposeError::TooMuchUncommitted { .. } | ProposeError::TooMuchUnapplied { .. } => "overloaded",
            // The leader has changed while the command was on its way, or is about to change.
            _ => "no-leader",
        };
        Self::new(code, error)
    }
}

impl From<MembershipChangeError> for Refusal {
    fn from(error: MembershipChangeError) -> Self {
        let not_leader = matches!(error, MembershipChangeError::NotLeader { .. });
        Self::new(if not_leader { "not-leader" } else { "change-refused" }, error)
    }
}

impl From<ForwardError> for Refusal {
    fn from(error: ForwardError) -> Self {
        let code =
            if matches!(error, ForwardError::CommandTooLarge { .. }) { "command-too-large" } else { "no-leader" };
        Self::new(code, error)
    }
}

impl From<UnknownReason> for Refusal {
    fn from(reason: UnknownReason) -> Self {
        let reason = match reason {
            UnknownReason::CoveredBySnapshot { .. } => "a snapshot replaced the part of the log with the command",
            UnknownReason::TimedOut => "the leader did not answer in time",
            UnknownReason::LeaderLost => "the leader was lost",
            UnknownReason::Removed => "this server no longer belongs to the cluster",
            _ => "this server cannot tell",
        };
        Self::new("unknown-outcome", format!("the command may or may not take effect: {reason}"))
    }
}

pub(crate) fn ids(given: Vec<f64>) -> Vec<NodeId> {
    given.into_iter().map(|id| NodeId(id as u64)).collect()
}

pub(crate) fn object<const N: usize>(fields: [(&str, JsValue); N]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        Reflect::set(&object, &name.into(), &value).expect("a new object accepts all fields");
    }
    object.into()
}

pub(crate) fn list(items: impl Iterator<Item = JsValue>) -> JsValue {
    items.collect::<Array>().into()
}

/// Converts a counter. JavaScript represents it exactly below 2^53.
pub(crate) fn number(count: u64) -> JsValue {
    JsValue::from_f64(count as f64)
}

pub(crate) fn bytes_to_js(bytes: &[u8]) -> Uint8Array {
    Uint8Array::from(bytes)
}
