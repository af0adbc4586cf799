//! Tests of the built program. They are modules of one test program, because linking one for each file takes long.

mod advise;
mod check;
mod cli;
mod files;
#[cfg(unix)]
mod flight;
mod join;
mod output;
mod program;
mod rehearse;
mod released;
mod stored;
#[cfg(unix)]
mod terminal;
