//! Starts real clusters, injects faults, and records the logs and the truth. The README explains the recordings.
#![cfg(target_os = "linux")]
#![allow(clippy::disallowed_types, reason = "real servers run in wall time")]

mod batch;
mod case;
mod certificates;
mod client;
mod cluster;
mod faults;
mod http;
mod kinds;
mod label;
mod machine;
mod network;
mod pack;
mod plan;
mod programs;
mod repair;
mod shell;
mod systems;
mod truth;

use std::num::NonZeroUsize;
use std::path::PathBuf;

use clap::Parser;

/// Records outages of real etcd, Consul, Vault and Nomad clusters
///
/// Each recording is a folder with the servers' logs, truth.txt and expected.json. tests/outages/README.md has the details.
#[derive(Debug, Parser)]
#[command(bin_name = "cargo xtask outages")]
struct Options {
    /// The folder of the recordings
    #[arg(long, value_name = "FOLDER", default_value = "target/outages")]
    out: PathBuf,
    /// Take the programs from FOLDER/*/bin, so that there can be several versions [default: from PATH]
    #[arg(long, value_name = "FOLDER")]
    programs: Option<PathBuf>,
    /// The seed of the first case. The next cases count up
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u32,
    /// The number of cases
    #[arg(long, value_name = "N", default_value_t = 10)]
    count: u32,
    /// Record each kind once with each program
    #[arg(long, conflicts_with = "count")]
    each: bool,
    /// Use only these programs, such as vault or etcd-3.4
    #[arg(long, value_name = "NAME[,NAME]", value_delimiter = ',')]
    system: Vec<String>,
    /// Use only these kinds of faults
    #[arg(long, value_name = "KIND[,KIND]", value_delimiter = ',')]
    kind: Vec<String>,
    /// The number of clusters that run at once
    #[arg(long, value_name = "N", default_value = "4")]
    jobs: NonZeroUsize,
    /// Leave the fault in place, run this program beside the broken cluster, and read back all confirmed writes
    #[arg(long, value_name = "PROGRAM")]
    repair: Option<PathBuf>,
    /// List the kinds of faults
    #[arg(long)]
    list: bool,
    /// Record nothing, and pack a selection of the recordings into a new archive [default: one beside those of the tests]
    #[arg(long, value_name = "FILE")]
    pack: Option<Option<PathBuf>>,
    /// Record one case with these programs. The batch sets this option inside the new namespaces
    #[arg(long, hide = true)]
    inside: Option<String>,
}

/// Runs the command line of this process.
///
/// # Errors
///
/// A program is missing, an option is invalid, or no case was recorded.
pub fn run() -> anyhow::Result<()> {
    let options = Options::parse();
    if options.list {
        kinds::scenarios().iter().for_each(|scenario| println!("{scenario}"));
        return Ok(());
    }
    match (&options.pack, &options.inside) {
        (Some(archive), _) => pack::write(&options.out, &archive.clone().unwrap_or_else(pack::next_archive)),
        (None, Some(programs)) => batch::run_inside(&options, programs),
        (None, None) => batch::run(&options),
    }
}
