#![doc = include_str!("../README.md")]
#![no_std]

extern crate alloc;

// These folders are layers, and code uses only lower ones. `tests/tests/layers.rs` lists them in order.
#[cfg(feature = "lessons")]
mod attacks;
mod checks;
mod explanations;
mod files;
#[cfg(feature = "lessons")]
mod library;
mod model;
pub mod outlook;
mod pictures;
#[cfg(feature = "lessons")]
#[doc(hidden)]
pub mod practice;
pub mod story;
pub mod swarm;
pub mod timeline;
mod trial;
pub mod whiteboard;
mod world;

pub use raftarium_core as core;
pub use raftarium_flight as flight;
pub use raftarium_ops as ops;

pub use explanations::why;
pub use files::share::likeness::{Comparison, Likeness};
#[doc(no_inline)]
pub use files::share::{ShareError, Shared};
pub use files::stored::Stored;
pub use files::{scenario, share};
pub use model::address::{Address, ClientId};
pub use model::attack::{Attack, Protection};
pub use model::command::{Command, OPS_MAX, Pace, PacketAct, Timed};
pub use model::command_error::{CommandError, Refusal};
pub use model::crdt::{LocalChange, MergeBytes, TICKETS, Tickets};
pub use model::disk::{Corruption, DiskSettings};
pub use model::history::History;
pub use model::host::HostSettings;
pub use model::initial::{Initial, InitialContent, InitialEntry};
pub use model::key::KeyOutput;
pub use model::link::{LinkSettings, Spread};
pub use model::op::{Op, OpError, ReadBy, TEXT_MAX};
pub use model::packet::{Glimpse, PacketClass, PacketId, PacketKind};
pub use model::request::{Answer, Request, RequestId, RequestStatus, Retries};
pub use model::rule::{Check, Rule, Violation};
pub use model::run::{RUN_END, Run, RunError};
pub use model::run_check::RunCheck;
pub use model::setup::{CERTAIN_PPM, CLIENTS_MAX, DURATION_MAX, SERVERS_MAX, Setup, SetupError};
pub use model::trace::{LossReason, Record, RecordId, TraceEvent, TraceHash};
pub use timeline::compare::{Difference, DifferenceError};
pub use timeline::{
    BRANCH_NAME_MAX, BUDGET, BUDGET_MIN, BranchError, BranchId, BranchInfo, Memory, Replay, Timeline, UnknownRecord,
};
pub use trial::ending::{Demand, Ending, RECOVERY_TIMEOUTS, SlowLinks};
pub use trial::shrink::{Shrunk, shrink, shrink_by};
pub use trial::{Broken, Finding, Missing, Trial, Verdict};
pub use world::World;
pub use world::clock::DRIFT_PPM_MAX;
pub use world::recorded::RecordingsError;
pub use world::script::{Script, Seen};
pub use world::view::{
    ClockView, CutView, EntryView, FollowerView, LinkView, LocalView, PacketView, PairView, ServerView, View, VoteView,
};

// Hidden items exist only for the page, the npm package and the program. Any release may change them.
#[doc(hidden)]
pub use {
    checks::linear,
    explanations::{figure, hindsight},
    model::{fault, kv::Kv, order::Order, paper, reason},
    pictures::{chart, notation, panel, stage},
    timeline::compare::{self, Lockstep, Parting},
    world::state_diffs::{StateDiff, StateDiffs},
    world::{backlog::QueueStatus, driver::Driver, members::Members},
};

#[cfg(feature = "lessons")]
#[doc(hidden)]
pub use library::{gallery, questions};

/// Levels of "Make it lie": a cluster with one rule switched off, in which people try to lose a confirmed write.
#[cfg(feature = "lessons")]
#[doc(hidden)]
pub mod levels {
    pub use crate::attacks::*;
}
