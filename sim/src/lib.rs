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

pub use checks::linear;
pub use explanations::{figure, hindsight, why};
pub use files::share::likeness::{Comparison, Likeness};
pub use files::share::{ShareError, Shared};
pub use files::stored::Stored;
pub use files::{scenario, share};
#[cfg(feature = "lessons")]
pub use library::gallery;
#[cfg(feature = "lessons")]
#[doc(hidden)]
pub use library::questions;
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
pub use model::kv::Kv;
pub use model::link::{LinkSettings, Spread};
pub use model::op::{Op, OpError, ReadBy, TEXT_MAX};
#[doc(hidden)]
pub use model::order::Order;
pub use model::packet::{Glimpse, PacketClass, PacketId, PacketKind};
pub use model::request::{Answer, Request, RequestId, RequestStatus, Retries};
pub use model::rule::{Check, Rule, Violation};
pub use model::run::{RUN_END, Run, RunError};
pub use model::run_check::RunCheck;
pub use model::setup::{CERTAIN_PPM, CLIENTS_MAX, DURATION_MAX, SERVERS_MAX, Setup, SetupError};
pub use model::trace::{LossReason, Record, RecordId, TraceEvent, TraceHash};
#[doc(hidden)]
pub use model::{paper, reason};
pub use pictures::chart;
#[doc(hidden)]
pub use pictures::notation;
#[doc(hidden)]
pub use pictures::stage;
pub use timeline::compare::{self, Difference, DifferenceError, Lockstep, Parting};
pub use timeline::{
    BRANCH_NAME_MAX, BUDGET, BUDGET_MIN, BranchError, BranchId, BranchInfo, Memory, Replay, Timeline, UnknownRecord,
};
pub use trial::ending::{Demand, Ending, RECOVERY_TIMEOUTS, SlowLinks};
pub use trial::shrink::{Shrunk, shrink, shrink_by};
pub use trial::{Broken, Finding, Missing, Trial, Verdict};
pub use world::World;
#[doc(hidden)]
pub use world::backlog::QueueStatus;
pub use world::clock::DRIFT_PPM_MAX;
pub use world::driver::Driver;
#[doc(hidden)]
pub use world::members::Members;
pub use world::recorded::RecordingsError;
pub use world::script::{Script, Seen};
pub use world::view::{
    ClockView, CutView, EntryView, FollowerView, LinkView, LocalView, PacketView, PairView, ServerView, View, VoteView,
};

/// Levels of "Make it lie": a cluster with one rule switched off, in which people try to lose a confirmed write.
#[cfg(feature = "lessons")]
pub mod levels {
    pub use crate::attacks::*;
}
