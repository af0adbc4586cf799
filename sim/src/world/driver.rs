//! A run that only moves forward and keeps no history, for programs that execute thousands of runs.

use alloc::vec::Vec;

use raftarium_core::Instant;

use crate::model::command::{Command, Timed};
use crate::model::command_error::CommandError;
use crate::model::run::RUN_END;
use crate::model::run::{Run, RunError};
use crate::model::trace::Record;
use crate::world::World;

/// A world and its pending commands.
#[derive(Clone, Debug)]
pub struct Driver {
    world: World,
    /// Ordered by time. Commands for the same moment keep the order in which they were given.
    commands: Vec<Timed>,
    carried_out: usize,
}

impl Driver {
    /// Starts a run.
    ///
    /// # Errors
    ///
    /// If the setup or a command is invalid.
    pub fn new(Run { setup, commands }: Run) -> Result<Self, RunError> {
        let world = World::new(setup)?;
        // Only `AddServer` commands change which server IDs are valid. Searching all commands for each one would be
        // slow.
        let adding: Vec<Timed> = commands.iter().filter(|timed| timed.command == Command::AddServer).cloned().collect();
        for (position, Timed { at, command }) in commands.iter().enumerate() {
            check(&world, &adding, *at, command).map_err(|error| RunError::Command { position, error })?;
        }
        let mut driver = Self { world, commands, carried_out: 0 };
        Timed::sort(&mut driver.commands);
        Ok(driver)
    }

    /// Goes on with a world, after it has carried out these commands.
    pub(crate) fn go_on(world: World, commands: Vec<Command>) -> Self {
        let at = world.earliest_command();
        let commands = commands.into_iter().map(|command| Timed { at, command }).collect();
        Self { world, commands, carried_out: 0 }
    }

    /// Returns the world at the current moment.
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// Carries out the next event or command if it is due by `limit`, and passes its records to `observe`. The first
    /// call also passes the records from the start of the run. Returns whether there was an event or a command.
    pub fn step(&mut self, limit: Instant, observe: impl FnMut(&Record)) -> bool {
        let stepped = self.world.step_with(&self.commands, &mut self.carried_out, limit);
        self.world.show_records(observe);
        stepped
    }

    /// Runs up to and including `limit`.
    pub fn run_until(&mut self, limit: Instant, mut observe: impl FnMut(&Record)) {
        while self.step(limit, &mut observe) {}
        self.world.rest_until(limit);
    }

    /// Schedules a command for a moment that has not begun.
    pub(crate) fn schedule(&mut self, at: Instant, command: Command) -> Result<(), CommandError> {
        check(&self.world, &self.commands[self.carried_out..], at, &command)?;
        let position = self.commands.partition_point(|timed| timed.at <= at);
        self.commands.insert(position, Timed { at, command });
        Ok(())
    }
}

/// Checks whether a command can be scheduled for `at`. The command may still fail then, depending on the state of the
/// world.
pub(crate) fn check(world: &World, to_come: &[Timed], at: Instant, command: &Command) -> Result<(), CommandError> {
    if world.is_recorded() {
        return Err(CommandError::Recorded);
    }
    let earliest = world.earliest_command();
    if at < earliest {
        return Err(CommandError::InThePast { given: at, earliest });
    }
    if at > RUN_END {
        return Err(CommandError::TooFar { given: at, latest: RUN_END });
    }

    // Further servers never make a command invalid, so only a failure needs a search of all commands to come.
    let names = world.names();
    names.check(command).or_else(|_| names.after(to_come, at).check(command))
}

impl World {
    /// Carries out the next event or command if it is due by `limit`. At equal times, commands come first.
    pub(crate) fn step_with(&mut self, commands: &[Timed], carried_out: &mut usize, limit: Instant) -> bool {
        let event = self.next_event_at();
        match (commands.get(*carried_out), event) {
            (Some(timed), event) if timed.at <= limit && event.is_none_or(|event| timed.at <= event) => {
                *carried_out += 1;
                self.execute(timed.at, &timed.command);
                true
            }
            (_, Some(event)) if event <= limit => self.step(),
            (None | Some(_), None | Some(_)) => false,
        }
    }
}
