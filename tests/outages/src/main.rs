//! The program behind `cargo xtask outages`.

use std::process::ExitCode;

fn main() -> ExitCode {
    #[cfg(target_os = "linux")]
    let result = raftarium_outages::run();
    #[cfg(not(target_os = "linux"))]
    let result: Result<(), _> = Err("recording outages needs the namespaces of Linux");
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}
