//! Compares complete replicated services: three servers with a durable log, and clients over TCP.
//!
//! Every server speaks the same protocol with its clients. A request is the length of a command, a `u32` in little
//! endian, and the command. The answer is one byte: 1 after the command was applied, or 0 if this server could not do
//! it. An empty command asks whether this server leads, and one of a single byte is a linearizable read. The servers of
//! the other libraries are in `bench/peers`.
#![allow(clippy::disallowed_types, reason = "the benchmark measures wall time")]

mod cluster;
mod load;

pub use cluster::{Cluster, System};
pub use load::{Load, Report, run};
