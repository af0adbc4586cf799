//! `race-services SYSTEM MILLISECONDS CLIENTS…`: starts a cluster of `ours`, `openraft`, `hashicorp` or `bare`, and measures
//! it with each number of clients. They write, or read if the number ends with `r`.

use std::io;
use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use raftarium_bench_services::{Cluster, Load, System, run};

/// Measures a cluster of real servers
#[derive(Parser)]
struct Options {
    /// ours, openraft, hashicorp or bare
    #[arg(value_parser = |name: &str| System::named(name).ok_or("unknown system"))]
    system: System,
    /// The length of each measurement, in milliseconds
    millis: u64,
    /// The numbers of clients, such as 16 for writers and 16r for readers
    #[arg(value_parser = |name: &str| Load::named(name).ok_or("no number of clients"))]
    clients: Vec<Load>,
}

fn main() -> ExitCode {
    let Options { system, millis, clients } = Options::parse();
    match measure(system, Duration::from_millis(millis), &clients) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("race-services: {}: {error}", system.name());
            ExitCode::FAILURE
        }
    }
}

fn measure(system: System, time: Duration, loads: &[Load]) -> io::Result<()> {
    // The servers write to the disk of the repository. Folders for temporary files are often in memory.
    let folder = std::env::current_exe()?.with_file_name(format!("services-{}", std::process::id()));
    let cluster = Cluster::start(system, &folder)?;
    for &load in loads {
        println!("{}", run(&cluster, load, time)?);
    }
    Ok(())
}
