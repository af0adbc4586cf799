//! `race-services SYSTEM MILLISECONDS CLIENTS…`: starts a cluster of `ours`, `openraft`, `hashicorp` or `bare`, and measures
//! it with each number of clients. They write, or read if the number ends with `r`.

use std::io;
use std::process::ExitCode;
use std::time::Duration;

use raftarium_bench_services::{Cluster, Load, System, run};

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let parsed = || {
        let [system, millis, clients @ ..] = &arguments[..] else { return None };
        let clients: Vec<_> = clients.iter().map(|name| Load::named(name)).collect::<Option<_>>()?;
        Some((System::named(system)?, Duration::from_millis(millis.parse().ok()?), clients))
    };
    let Some((system, time, clients)) = parsed() else {
        eprintln!("usage: race-services ours|openraft|hashicorp|bare MILLISECONDS CLIENTS…");
        return ExitCode::from(2);
    };
    match measure(system, time, &clients) {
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
