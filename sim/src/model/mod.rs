//! Plain data, and functions that need nothing else: setups, commands, requests, the trace and the replicated
//! key-value store.

pub(crate) mod address;
pub(crate) mod attack;
pub(crate) mod command;
pub(crate) mod command_error;
pub(crate) mod command_file;
pub(crate) mod crdt;
pub(crate) mod disk;
pub(crate) mod encode;
pub(crate) mod footprint;
pub(crate) mod history;
pub(crate) mod host;
pub(crate) mod initial;
pub(crate) mod key;
pub(crate) mod kv;
pub(crate) mod link;
pub(crate) mod log_command;
pub(crate) mod name;
pub(crate) mod naming;
pub(crate) mod op;
pub(crate) mod order;
pub(crate) mod packet;
#[doc(hidden)]
pub mod paper;
#[doc(hidden)]
pub mod reason;
pub(crate) mod request;
pub(crate) mod rule;
pub(crate) mod run;
pub(crate) mod run_check;
pub(crate) mod setup;
pub(crate) mod setup_file;
pub(crate) mod text;
pub(crate) mod trace;
