//! Random attacks on a cluster that keeps all rules.

use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Instant, NodeId, random};

use super::search::{advance, begin, carry_out, repairs};
use super::{Level, LevelError, Move, Moves, Reserve, TimedMove, torn};
use crate::world::World;
use crate::world::view::View;

/// The interval at which the client's receipt is checked.
const LOOK: Duration = Duration::from_millis(200);
/// The latest moment of a random move.
const RANDOM_LAST: Duration = Duration::from_millis(1_500);
/// The time after the last random move.
const RANDOM_WAIT: Duration = Duration::from_millis(500);
/// How many more moves than the least a random attack can have.
const RANDOM_MORE: u64 = 4;

/// A cluster that keeps all rules, at the beginning of the attack.
#[derive(Clone, Debug)]
pub struct Defence {
    world: World,
    reserve: Reserve,
    begins: Instant,
    /// The least number of moves in a random attack: one more than the solution has.
    least: u64,
}

/// A random attack that succeeded although all rules were on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breach {
    /// The moves.
    pub moves: Moves,
    /// The broken promise or rule.
    pub says: String,
}

impl Defence {
    /// Starts the cluster of a level with all rules on.
    ///
    /// # Errors
    ///
    /// If the level has more than [`SEARCH_SERVERS_MAX`](super::SEARCH_SERVERS_MAX) servers, or its run is invalid.
    pub fn new(level: &Level) -> Result<Self, LevelError> {
        let world = begin(level.run.without_mistakes(), level.begins)?;
        let least = u64::try_from(level.solution.0.len()).unwrap_or(u64::MAX).saturating_add(1);
        Ok(Self { world, reserve: Reserve::of(level), begins: level.begins, least })
    }

    /// Carries out the given moves. Returns the damage, if there is any.
    #[must_use]
    pub fn meet(&self, moves: &Moves) -> Option<Breach> {
        let mut attack = Attack::new(self);
        for TimedMove { after, what } in &moves.0 {
            attack.wait_until(*after);
            attack.act(*after, what.clone());
        }
        attack.end()
    }

    /// Carries out a random attack, which depends only on `seed`. Returns the damage, if there is any.
    #[must_use]
    pub fn meet_random(&self, seed: u64) -> Option<Breach> {
        let mut drawn = 0;
        let mut draw = |low, high| {
            drawn += 1;
            random::within(random::draw(&[seed, drawn]), low, high)
        };
        let count = draw(self.least, self.least.saturating_add(RANDOM_MORE));
        let last = u64::try_from(RANDOM_LAST.as_millis()).unwrap_or(u64::MAX);
        let mut times: Vec<u64> = (0..count).map(|_| draw(0, last)).collect();
        times.sort_unstable();
        let mut attack = Attack::new(self);
        for after in times.into_iter().map(Duration::from_millis) {
            attack.wait_until(after);
            if attack.torn.is_some() {
                break;
            }
            let what = random_move(&attack.world.view(), &mut draw);
            attack.act(after, what);
        }
        attack.end()
    }
}

/// Draws a move that is possible at the moment.
fn random_move(view: &View, draw: &mut impl FnMut(u64, u64) -> u64) -> Move {
    let mut pick = |count: usize| usize::try_from(draw(1, count as u64)).unwrap_or(1) - 1;
    let up: Vec<NodeId> = view.servers.iter().filter(|server| server.role.is_some()).map(|server| server.id).collect();
    let repairs = repairs(view);
    match pick(10) {
        0..3 if !repairs.is_empty() => repairs[pick(repairs.len())].clone(),
        3..6 if !up.is_empty() => Move::Crash(up[pick(up.len())]),
        6 => Move::Lose,
        _ => {
            let mut ids: Vec<NodeId> = view.servers.iter().map(|server| server.id).collect();
            let size = 1 + pick((ids.len() / 2).max(1));
            let side = (0..size).map(|_| ids.swap_remove(pick(ids.len()))).collect();
            Move::Cut(side)
        }
    }
}

/// An attack on a correct cluster.
struct Attack {
    world: World,
    reserve: Reserve,
    begins: Instant,
    moves: Moves,
    torn: Option<String>,
}

impl Attack {
    fn new(defence: &Defence) -> Self {
        Self {
            world: defence.world.clone(),
            reserve: defence.reserve.clone(),
            begins: defence.begins,
            moves: Moves::default(),
            torn: None,
        }
    }

    /// Continues until `after` the beginning of the attack, and looks for damage in between.
    fn wait_until(&mut self, after: Duration) {
        let end = self.begins + after;
        while self.world.now() < end && self.torn.is_none() {
            let next = (self.world.now() + LOOK).min(end);
            advance(&mut self.world, next);
            self.torn = torn(&self.world.view()).map(|torn| torn.says);
        }
    }

    fn act(&mut self, after: Duration, what: Move) {
        for command in self.reserve.commands(&what, &self.world.view()) {
            carry_out(&mut self.world, command);
        }
        self.moves.0.push(TimedMove { after, what });
    }

    fn end(mut self) -> Option<Breach> {
        self.wait_until(self.moves.last() + RANDOM_WAIT);
        let story = || self.world.violations().first().map(|violation| violation.story.clone());
        let says = self.torn.clone().or_else(story)?;
        Some(Breach { moves: self.moves, says })
    }
}
