//! Trunk runs this program with `prepare` before it builds the page, and without arguments afterwards.
//! `cargo xtask pack` runs it with `package`.

use std::env;
use std::process::ExitCode;

use raftarium_finish::{Profile, finish, finish_package, prepare};

fn main() -> ExitCode {
    let is_debug = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "debug");
    let profile = if is_debug { Profile::Debug } else { Profile::Release };

    let result = match env::args().nth(1).as_deref() {
        Some("prepare") => prepare(profile),
        Some("package") => finish_package(),
        _ => finish(env::var_os("TRUNK_STAGING_DIR").unwrap_or_else(|| "dist".into()).as_ref(), profile),
    };

    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}
