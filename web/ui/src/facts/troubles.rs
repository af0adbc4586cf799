//! Troubles that are too small for a search: short times without a leader, and faults that last.

use raftarium_sim::core::Instant;
use raftarium_sim::{Command, World};

use crate::facts::chronicle::{Chronicle, Tone, lasted};

/// The number of times without a leader that are named.
const LONGEST: usize = 3;

/// Returns a sentence for each trouble up to `now`, with its time in microseconds.
pub(crate) fn troubles(chronicle: &Chronicle, world: &World, now: Instant) -> Vec<(u64, String)> {
    // Every run begins without a leader.
    let later = chronicle.reigns(now).skip_while(|(reign, _)| reign.leader.is_none());
    let mut gaps: Vec<_> = later.filter(|(reign, until)| reign.leader.is_none() && reign.from < *until).collect();
    gaps.sort_by_key(|(reign, until)| std::cmp::Reverse(until.since(reign.from)));
    let gap = |(from, until): (Instant, Instant)| {
        let fault = chronicle.notes().iter().rfind(|note| note.tone == Tone::Fault && note.at <= from);
        let fault = fault.map_or(String::new(), |fault| format!(" The last fault before it: {}.", fault.words));
        (from.as_micros(), format!("No leader for {}.{fault}", lasted(until.as_micros() - from.as_micros())))
    };
    let mut all: Vec<_> = gaps.iter().take(LONGEST).map(|(reign, until)| gap((reign.from, *until))).collect();
    all.sort();
    all.extend(world.mends().iter().map(|mend| (now.as_micros(), lasting(mend))));
    all.dedup();
    all
}

/// Names the fault that a command would end.
fn lasting(mend: &Command) -> String {
    match mend {
        Command::HealAll => "Links are still cut.".to_owned(),
        Command::SetDisk { server, .. } => format!("The disk of {server} is still slow or faulty."),
        Command::SetClock { server, .. } | Command::JumpClock { server, .. } => {
            format!("The clock of {server} is still wrong.")
        }
        Command::Restart { server } | Command::Wipe { server } => format!("{server} is still down."),
        Command::Resume { server } => format!("{server} is still paused."),
        Command::MakeMistakes { server, .. } => format!("{server} still breaks a rule."),
        _ => "Links are still slow, or hold or lose messages.".to_owned(),
    }
}
