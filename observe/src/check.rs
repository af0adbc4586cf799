//! Finds the first impossible step in a recorded run of any Raft.
//!
//! ```
//! use raftarium_observe::check::{Recording, Rule};
//!
//! let vote = |candidate: u32| format!(
//!     r#"{{"to":2,"rpc":"RequestVote","args":{{"Term":1,"CandidateId":{candidate},"LastLogIndex":0,"LastLogTerm":0}},"reply":{{"Term":1,"VoteGranted":true}}}}"#
//! );
//! let recording = Recording::read(&[vote(0), vote(1)].join("\n"))?;
//! let finding = recording.tests[0].check().broken.expect("S2 has voted twice");
//! assert_eq!((finding.rule, finding.line), (Rule::OneVotePerTerm, 2));
//! # Ok::<(), raftarium_observe::check::Unreadable>(())
//! ```
//!
//! `docs/formats.md` describes the formats, and `docs/check.md` the rules.

mod commits;
mod elections;
mod etcd;
mod event;
mod finding;
mod history;
mod judge;
mod logs;
mod quote;
mod read;
mod report;
mod scene;
mod servers;

pub use event::{EntryId, Kind, Message, Role, Server, Test, Unread};
pub use finding::{Doubt, Excuse, Finding, Rule, Verdict};
pub use read::{BadName, Names, Reader, Recording, Unreadable};
pub use report::{Answer, Broken, Report, Unknown};
pub use scene::{Happening, Picture, Scene};
