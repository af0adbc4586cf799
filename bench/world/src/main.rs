//! `world-speed LOAD MILLISECONDS` prints `simulated_ms=… ns=… events=…`. It measures processor time, which does not
//! include other programs.

use std::time::Duration;

use clap::Parser;
use cpu_time::ProcessTime;
use raftarium_bench_world::{Load, Worlds};

/// The simulated time between two readings of the clock.
const STRIDE: Duration = Duration::from_secs(10);

/// Measures the speed of the simulator
#[derive(Parser)]
struct Options {
    /// quiet, busy or faults
    #[arg(value_parser = |name: &str| Load::ALL.into_iter().find(|load| load.name() == name).ok_or("unknown load"))]
    load: Load,
    /// The processor time of the measurement, in milliseconds
    millis: u64,
}

fn main() {
    let Options { load, millis } = Options::parse();
    let mut worlds = Worlds::new(load);
    worlds.advance(Duration::from_secs(600));
    let (lived, events, start) = (worlds.lived(), worlds.events(), ProcessTime::now());
    while start.elapsed() < Duration::from_millis(millis) {
        worlds.advance(STRIDE);
    }
    let ns = start.elapsed().as_nanos();
    let simulated = (worlds.lived() - lived).as_millis();
    println!("simulated_ms={simulated} ns={ns} events={}", worlds.events() - events);
}
