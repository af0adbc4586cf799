//! Searches for the shortest attack on a level.

use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Instant, NodeId};

use super::{Level, LevelError, Move, Moves, Reserve, TimedMove, Tools, Torn, torn};
use crate::model::command::{Command, Timed};
use crate::model::order::Order;
use crate::model::run::Run;
use crate::world::World;
use crate::world::driver::Driver;
use crate::world::view::View;

/// The maximum number of servers in a search. A network of eight has 127 possible cuts.
pub const SEARCH_SERVERS_MAX: usize = 8;
/// The interval at which the client's receipt is checked.
const LOOK: Duration = Duration::from_millis(50);
/// How much earlier or later a move of a variant comes.
const SHIFT: Duration = Duration::from_millis(100);
/// The maximum number of moves that variants shift. The later ones always come 100 ms earlier.
const SHIFTED_MAX: u32 = 6;

/// The moments at which a search tries moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grid {
    /// The interval between two moments.
    pub step: Duration,
    /// The last moment, counted from the beginning of the attack.
    pub last: Duration,
    /// The time after the last move in which the attack must succeed.
    pub wait: Duration,
}

impl Default for Grid {
    /// Returns a grid with a move every 200 ms for 1.6 seconds, and one more second for the damage.
    fn default() -> Self {
        Self { step: Duration::from_millis(200), last: Duration::from_millis(1_600), wait: Duration::from_secs(1) }
    }
}

/// A moment of an attack, with the moves so far.
#[derive(Clone, Debug)]
pub struct Position {
    world: World,
    moves: Moves,
    /// The time since the beginning of the attack.
    now: Duration,
}

/// A search for the shortest attack.
#[derive(Clone, Debug)]
pub struct Search {
    grid: Grid,
    tools: Tools,
    reserve: Reserve,
    begins: Instant,
    start: Position,
}

impl Search {
    /// Begins a search.
    ///
    /// # Errors
    ///
    /// If the level has more than [`SEARCH_SERVERS_MAX`] servers, or its run is invalid.
    pub fn new(level: &Level, grid: Grid) -> Result<Self, LevelError> {
        let world = begin(level.run.clone(), level.begins)?;
        let start = Position { world, moves: Moves::default(), now: Duration::ZERO };
        Ok(Self { grid, tools: level.tools, reserve: Reserve::of(level), begins: level.begins, start })
    }

    /// Returns the shortest attack with at most `max` moves.
    #[must_use]
    pub fn shortest(&self, max: usize) -> Option<Moves> {
        (0..=max).find_map(|count| self.openings(count).iter().find_map(|opening| self.go_on(opening, count)))
    }

    /// Returns the positions after the first of `count` moves. Each of them can be searched on its own.
    #[must_use]
    pub fn openings(&self, count: usize) -> Vec<Position> {
        let mut openings = Vec::new();
        if count == 0 {
            openings.push(self.start.clone());
        } else {
            let _none = self.each_move(self.start.clone(), &mut |next| {
                openings.push(next);
                None
            });
        }
        openings
    }

    /// Returns an attack with `count` moves that begins with `position`, if one succeeds.
    #[must_use]
    pub fn go_on(&self, position: &Position, count: usize) -> Option<Moves> {
        if position.moves.0.len() >= count {
            return self.wait(position.clone()).map(|_torn| position.moves.clone());
        }
        self.each_move(position.clone(), &mut |next| self.go_on(&next, count))
    }

    /// Returns the damage of these moves, at any time and with any number of tools. `None` if they fail.
    #[must_use]
    pub fn damage(&self, moves: &Moves) -> Option<Torn> {
        let mut position = self.start.clone();
        for TimedMove { after, what } in &moves.0 {
            position.now = *after;
            advance(&mut position.world, self.begins + *after);
            let commands = self.reserve.commands(what, &position.world.view());
            commands.into_iter().for_each(|command| carry_out(&mut position.world, command));
        }
        self.wait(position)
    }

    /// Returns how many variants of these moves succeed, and the number of variants. In a variant, each move comes 100 ms
    /// earlier, at its time, or 100 ms later. People are not precise, so most variants should succeed.
    #[must_use]
    pub fn variants(&self, moves: &Moves) -> (usize, usize) {
        let shifted = |timed: &TimedMove, by: usize| {
            let after = (timed.after + SHIFT * u32::try_from(by).unwrap_or(0)).saturating_sub(SHIFT);
            TimedMove { after, what: timed.what.clone() }
        };
        let count = 3_usize.pow(u32::try_from(moves.0.len()).unwrap_or(0).min(SHIFTED_MAX));
        let variant = |number: usize| {
            let mut rest = number;
            let mut next = |timed| {
                let by = rest % 3;
                rest /= 3;
                shifted(timed, by)
            };
            let mut moves = Moves(moves.0.iter().map(&mut next).collect());
            moves.0.order_by_key(|timed| timed.after);
            moves
        };
        ((0..count).filter(|number| self.damage(&variant(*number)).is_some()).count(), count)
    }

    /// Tries each possible next move at each later moment, until `attempt` returns an attack.
    fn each_move(&self, mut position: Position, attempt: &mut dyn FnMut(Position) -> Option<Moves>) -> Option<Moves> {
        loop {
            let view = position.world.view();
            for what in self.choices(&position, &view) {
                let mut next = position.clone();
                self.reserve.commands(&what, &view).into_iter().for_each(|command| carry_out(&mut next.world, command));
                next.moves.0.push(TimedMove { after: position.now, what });
                if let Some(found) = attempt(next) {
                    return Some(found);
                }
            }
            position.now += self.grid.step;
            if position.now > self.grid.last {
                return None;
            }
            advance(&mut position.world, self.begins + position.now);
        }
    }

    /// Waits for the damage, without another move.
    fn wait(&self, Position { mut world, now, .. }: Position) -> Option<Torn> {
        let end = self.begins + now + self.grid.wait;
        while world.now() < end {
            let next = (world.now() + LOOK).min(end);
            advance(&mut world, next);
            let damage = torn(&world.view());
            if damage.is_some() {
                return damage;
            }
        }
        None
    }

    /// Returns the moves that the tools allow and that change something. Several moves of one moment have a fixed order.
    fn choices(&self, position: &Position, view: &View) -> Vec<Move> {
        let last = position.moves.0.last().filter(|last| last.after == position.now);
        let left = self.tools.after(&position.moves);
        let may_follow = |what: &Move| last.is_none_or(|last| order(&last.what) < order(what));
        let mut choices = repairs(view);
        choices.extend(view.servers.iter().filter(|server| server.role.is_some()).map(|server| Move::Crash(server.id)));
        choices.push(Move::Lose);
        choices.extend(cuts(view));
        choices.retain(|what| left.allow(what) && may_follow(what) && changes(what, view));
        choices
    }
}

/// Returns the rank of a move among others of the same moment, so that a search tries only one order of them.
const fn order(what: &Move) -> (u8, u64) {
    match what {
        Move::Lose => (0, 0),
        Move::Crash(id) => (1, id.0),
        Move::Restart(id) => (2, id.0),
        // The later one of two cuts or repairs of the network replaces the earlier one.
        Move::Cut(_) | Move::Heal => (3, 0),
    }
}

/// Returns the moves that repair something.
pub(super) fn repairs(view: &View) -> Vec<Move> {
    let down = view.servers.iter().filter(|server| server.role.is_none()).map(|server| Move::Restart(server.id));
    down.chain((!view.cuts.is_empty()).then_some(Move::Heal)).collect()
}

/// Returns all cuts of the network in two, each with its smaller side.
fn cuts(view: &View) -> impl Iterator<Item = Move> {
    let ids: Vec<NodeId> = view.servers.iter().map(|server| server.id).collect();
    let all = 1_u32 << ids.len();
    (1..all - 1).filter_map(move |chosen| {
        let side: Vec<NodeId> =
            ids.iter().enumerate().filter(|(at, _)| chosen >> at & 1 == 1).map(|(_, id)| *id).collect();
        let is_smaller = side.len() * 2 < ids.len() || (side.len() * 2 == ids.len() && chosen & 1 == 1);
        is_smaller.then_some(Move::Cut(side))
    })
}

/// Whether a move has an effect.
fn changes(what: &Move, view: &View) -> bool {
    match what {
        Move::Cut(side) => {
            let is_cut = |from, to| view.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
            let ids = || view.servers.iter().map(|server| server.id);
            ids().any(|from| {
                ids().any(|to| from != to && is_cut(from, to) != (side.contains(&from) != side.contains(&to)))
            })
        }
        Move::Lose => !what.commands(view).is_empty(),
        Move::Heal | Move::Crash(_) | Move::Restart(_) => true,
    }
}

/// Plays a run up to the beginning of the attack.
pub(super) fn begin(run: Run, begins: Instant) -> Result<World, LevelError> {
    let mut driver = Driver::new(run).map_err(|error| LevelError { reason: error.to_string() })?;
    driver.run_until(begins, |_| {});
    let (world, servers) = (driver.world(), driver.world().view_without_data(0).servers.len());
    if servers > SEARCH_SERVERS_MAX {
        return Err(LevelError {
            reason: format!("the level has {servers} servers, but a search can handle at most {SEARCH_SERVERS_MAX}"),
        });
    }
    Ok(world.clone())
}

/// Continues up to and including `limit`.
pub(super) fn advance(world: &mut World, limit: Instant) {
    while world.step_with(&[], &mut 0, limit) {}
    world.rest_until(limit);
    world.show_records(|_| {});
}

/// Carries out a command at the first possible moment, like [`Timeline::dispatch`](crate::Timeline::dispatch). An
/// impossible one has no effect.
pub(super) fn carry_out(world: &mut World, command: Command) {
    if world.check(&command).is_ok() {
        let at = world.earliest_command();
        world.step_with(&[Timed { at, command }], &mut 0, at);
        advance(world, at);
    }
}
