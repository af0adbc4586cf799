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
//! `docs/reference/check.md` describes the formats and the rules.
//!
//! # How the check works
//!
//! 1. `read` turns each format into the same events, one test at a time.
//! 2. `history` collects the facts that don't depend on the order of the lines.
//! 3. `judge` passes each event to the rules in `servers`, `elections`, `logs`, `commits` and
//!    `etcd`.
//! 4. `report` collects the findings for the program and the npm package.
//! 5. `scene` describes each step for the page, which plays the steps as a `Script` of the
//!    simulator.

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
