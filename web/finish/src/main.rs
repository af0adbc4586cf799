//! Trunk runs this program after it has built the page.

use std::env;
use std::process::ExitCode;

use raftarium_finish::{Build, finish};

fn main() -> ExitCode {
    let folder = env::var_os("TRUNK_STAGING_DIR").unwrap_or_else(|| "dist".into());
    let is_debug = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "debug");
    match finish(folder.as_ref(), if is_debug { Build::Debug } else { Build::Release }) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}
