//! Tests of the built program. They are modules of one test program, because linking one for each file takes long.

mod advise;
mod ask;
mod check;
mod cli;
mod files;
#[cfg(unix)]
mod flight;
mod join;
mod output;
mod pasted;
mod program;
mod recovery;
mod rehearse;
mod released;
mod stored;
#[cfg(unix)]
mod terminal;

#[test]
#[cfg(not(unix))]
fn tests_for_unix() {
    raftarium_kit::skip("terminals, signals, and links and sockets in a folder of logs", "this system is not Unix");
}

#[test]
#[cfg(not(target_os = "linux"))]
fn tests_for_linux() {
    raftarium_kit::skip("results that a full disk loses", "only Linux has /dev/full");
}
