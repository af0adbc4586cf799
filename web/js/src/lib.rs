//! The JavaScript interface of Raftarium. npm publishes it as `raftarium`.
//!
//! JavaScript programs import `index.js`. Together with the files in `shell/`, it loads the wasm, copies all arguments,
//! and turns every error into a `RaftariumError`. The class [`Simulation`] is a thin layer over the engine's timeline.
//! `types.rs` converts the data.

mod boundary;
mod failure;
mod lesson;
mod memory;
mod number;
mod operate;
mod panic;
mod partial;
mod picture;
mod read;
pub mod results;
mod simulation;
mod story;
mod types;
mod value;
pub mod whiteboard;
mod write;

pub use failure::{ErrorCode, Failure};
pub use panic::{on_panic, panic_on_purpose};
pub use read::{FromJs, Invalid, Read, read};
pub use simulation::Simulation;
pub use value::Value;
pub use write::{Json, ToJs};
