//! Trunk runs this program with `check-target` before it builds the page, and without arguments afterwards.
//! `cargo xtask pack` runs it with `package`.

use std::path::Path;
use std::process::{Command, ExitCode};
use std::{env, io};

use raftarium_finish::{Profile, TARGET, check_address, finish, finish_package};

fn main() -> ExitCode {
    let result = match env::args().nth(1).as_deref() {
        Some("check-target") => check_target().and_then(|()| check_address()),
        Some("package") => finish_package(),
        _ => {
            let folder = env::var_os("TRUNK_STAGING_DIR").unwrap_or_else(|| "dist".into());
            let is_debug = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "debug");
            finish(folder.as_ref(), if is_debug { Profile::Debug } else { Profile::Release })
        }
    };

    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Without the target, cargo would print an error for each crate.
fn check_target() -> io::Result<()> {
    let rustc = env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    let output = Command::new(rustc).args(["--print", "target-libdir", "--target", TARGET]).output()?;
    if Path::new(String::from_utf8_lossy(&output.stdout).trim()).is_dir() {
        return Ok(());
    }
    Err(io::Error::other(format!("Rust's target for wasm is missing. Run `rustup target add {TARGET}`")))
}
