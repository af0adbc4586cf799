//! Explains why a Raft cluster had no leader or took no writes, from the logs of its servers.
//!
//! ```
//! use raftarium_observe::{Code, Log, explain};
//!
//! let mut log = Log::new("a.log");
//! log.read(b"2025-08-15T03:44:30.908Z [ERROR] storage.raft: failed to appendEntries to: \
//!     peer=\"{Voter b 10.0.0.2:8201}\" error=\"dial tcp 10.0.0.2:8201: connect: connection refused\"\n");
//! log.read(b"2025-08-15T03:44:30.911Z [ERROR] storage.raft: failed to appendEntries to: \
//!     peer=\"{Voter c 10.0.0.3:8201}\" error=\"dial tcp 10.0.0.3:8201: connect: connection refused\"\n");
//! log.read(b"2025-08-15T03:44:31.486Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down\n");
//! let report = explain(vec![log])?;
//! assert_eq!(report.cause.code, Code::NoMajority);
//! assert_eq!(report.evidence, ["a.log:1", "a.log:2"]);
//! # Ok::<(), raftarium_observe::UnknownLogs>(())
//! ```
//!
//! It reads the logs of etcd from 3.0, Consul, Vault, Nomad and rqlite, inside any prefix or export. [`Files`] also opens
//! archives. The crate has no I/O.
//!
//! [`check`] finds the first impossible step in a recording of messages.

pub mod check;
mod encoding;
mod explain;
mod moment;
#[doc(hidden)]
pub mod status;

pub use encoding::decode;
#[doc(hidden)]
pub use encoding::{MissingMark, require_mark};
pub use explain::diagnose::warnings::Warning;
pub use explain::model::answer::{Certainty, Code, Ending, Outcome};
pub use explain::model::incident::{Diagnosis, Effect, Incident, Mark, Rival, Settings};
pub use explain::model::quote::Quote;
pub use explain::model::step::Step;
pub use explain::read::line::Level;
pub use explain::read::{BadFile, Files, Log, Reading};
pub use explain::report::steps::text as remedy_text;
pub use explain::report::{Doing, Event, Lane, Outage, Report, Stretch, UnknownLogs, Why, explain};
pub use moment::{Duration, Moment};
pub use status::changes::{DataFault, Software, Survivor, recover, repair};
