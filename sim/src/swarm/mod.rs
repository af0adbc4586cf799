//! A swarm of random tests. Each seed draws a world and the commands that disturb it.
//!
//! The whole run is drawn before it begins. So the result is an ordinary run, and the same seed yields the same run on
//! every machine.

#[doc(hidden)]
pub mod bench;
mod beside;
mod by_hand;
mod chaos;
mod commands;
mod coverage;
pub(crate) mod dice;
mod ending;
#[doc(hidden)]
pub mod hindsight;
mod hosts;
mod hunt;
mod joiners;
mod lure;
#[doc(hidden)]
pub mod operator;
mod profile;
#[doc(hidden)]
pub mod rehearsal;
mod replace;
mod transfers;
mod watch;
mod work;
mod world;

use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Instant, Mistake, Mistakes};

use crate::model::run::Run;
use crate::trial::Trial;
use dice::Dice;
pub use hunt::{Catch, hunt, judge};
use joiners::Joiners;
use profile::Trouble;
pub use profile::{Profile, UnknownProfile};
use transfers::Transfers;

#[doc(hidden)]
pub use {
    chaos::Chaos,
    coverage::{Coverage, Sight},
    lure::Lure,
    watch::Watch,
};

/// The largest initial cluster that a seed draws.
const SERVERS_MOST: u32 = 9;
/// The longest period of faults: one hour. The ending and the recovery time come on top.
pub const TROUBLE_MAX: Duration = Duration::from_secs(60 * 60);

/// Returns the trial of `seed`: a world, its faults for `time` (at most [`TROUBLE_MAX`]), and their ending.
#[must_use]
pub fn trial(seed: u64, profile: Profile, time: Duration) -> Trial {
    draw(seed, profile, time, Lure::None, Mistakes::NONE)
}

/// Returns the trial of `seed` for servers that all have `mistake` enabled. The faults are chosen to provoke it.
#[must_use]
pub fn trial_with(seed: u64, mistake: Mistake, time: Duration) -> Trial {
    draw(seed, Profile::Chaos, time, Lure::of(mistake), mistake.into())
}

fn draw(seed: u64, profile: Profile, time: Duration, lure: Lure, mistakes: Mistakes) -> Trial {
    let mut dice = Dice::new(seed, profile as u64);
    let mix = lure.mix(profile.mix(&mut dice));
    let mut setup = world::draw(&mut dice, mix, seed);
    lure.choose(&mut dice, &mut setup);
    if mix.has(Trouble::Hosts) {
        hosts::draw(&mut dice, &mut setup);
    }
    if mix.has(Trouble::LateCopies) {
        setup.late_copies_ppm = dice.one_of(&[1_000, 30_000, 30_000]);
    }
    // Lures control hosts and memberships themselves.
    let is_wide = profile == Profile::Chaos && lure == Lure::None;
    let mut transfers = is_wide.then(|| Transfers::draw(seed, &mut setup));
    let mut joiners = (is_wide && !mix.has(Trouble::BrokenDisks)).then(|| Joiners::draw(seed, &mut setup));
    setup.raft.mistakes = mistakes;
    let at = Instant::ZERO + time.min(TROUBLE_MAX);
    let mut commands = commands::draw(&mut dice, mix, &setup, at);
    if mix.has(Trouble::Settings) {
        hosts::configure_all(&mut dice, &setup, &mut commands);
    }
    lure.add(&mut dice, &setup, &mut commands, at);
    joiners.iter_mut().for_each(|joiners| joiners.add(&setup, &mut commands, at));
    if lure == Lure::None && mistakes == Mistakes::NONE {
        beside::draw(seed, profile, &setup, &mut commands, at);
    }
    // Lures control disks and memberships themselves.
    let breaks = mix.has(Trouble::BrokenDisks) && lure == Lure::None;
    let gone = if breaks { replace::draw(&mut dice, &setup, &mut commands, at) } else { Vec::new() };
    let mut ending = ending::draw(&mut dice, &setup, lure, gone, mix, &mut commands, at);
    transfers.iter_mut().for_each(|transfers| transfers.end(&setup, &mut ending));
    let mut run = Run { setup, commands };
    if mix.has(Trouble::Packets) {
        by_hand::draw(&mut dice, &mut run, at);
    }
    // These trials demand no recovery. `Losses` can leave servers unable to start. The lure `Memberships` turns off
    // PreVote, CheckQuorum and leader stickiness, so removed servers may disturb the others forever.
    if mix.has(Trouble::Losses) || lure == Lure::Memberships {
        return Trial { run, until: at, ending: None };
    }
    Trial::ending_with(run, ending)
}
