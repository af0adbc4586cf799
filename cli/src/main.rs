//! Explains outages of real Raft clusters, and runs, fuzzes, replays and shrinks simulated ones, in a terminal.
//!
//! `raftarium help` lists the commands. `raftarium-sim` contains the simulation. This crate handles arguments, files,
//! threads and output.
//!
//! Each module uses only the modules after it: `arguments`, `commands`, `results`, `refusal`, `help`, `values`, `io`,
//! `text` and `error`.
#![allow(
    clippy::disallowed_types,
    reason = "how long a person waits is measured with the machine's clock; nothing that is simulated sees it"
)]

mod arguments;
mod commands;
mod error;
mod help;
mod io;
mod refusal;
mod results;
mod text;
mod values;

use std::process::ExitCode;

use arguments::Request;
use error::{Error, Exit};
use io::say;

fn main() -> ExitCode {
    let words: Vec<_> = std::env::args_os().skip(1).collect();
    let result = arguments::parse(&words).and_then(|request| match request {
        Request::Run(command) => command.run(arguments::program),
        Request::Print(text) => {
            say::help(&text);
            Ok(Exit::Fine)
        }
    });
    match result {
        Ok(exit) => exit.code(),
        Err(error) => {
            say::error(&error);
            if matches!(error, Error::Usage(_)) {
                say::note(arguments::hint(&words));
            }
            error.exit().code()
        }
    }
}
