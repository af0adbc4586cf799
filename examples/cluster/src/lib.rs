//! An example service on the crate `raftarium`: replicated keys and values.
//!
//! Start with `store.rs`, the state machine, and `service.rs`, which answers the clients. The README lists the other files. This
//! is a library only because the tests use [`processes`].

mod chaos;
mod client;
mod clock;
mod commands;
mod compare;
mod load;
pub mod processes;
mod request;
mod service;
mod store;

/// Encrypted connections.
pub mod connection {
    pub use raftarium::wire::{Connection, Hello, encode};
}

/// The keys of servers and clients.
pub mod keys {
    pub use raftarium::wire::Identity;
}

use raftarium::Result;

/// Runs the command that the arguments of this process name.
pub fn run() {
    if let Err(error) = commands::run() {
        fail(&*error);
    }
}

/// Ends the process with an error.
fn fail(error: &dyn std::error::Error) -> ! {
    eprintln!("cluster: {error}");
    std::process::exit(1)
}
