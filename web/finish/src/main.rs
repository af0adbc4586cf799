//! Trunk runs this program after it has built the page.

use std::env;
use std::process::ExitCode;

use raftarium_finish::{Build, add_build, finish};

fn main() -> ExitCode {
    let folder = env::var_os("TRUNK_STAGING_DIR").unwrap_or_else(|| "dist".into());
    let is_debug = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "debug");
    let build = if is_debug { Build::Debug } else { Build::Release };
    match add_build(folder.as_ref(), build).and_then(|()| finish(folder.as_ref(), build)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}
