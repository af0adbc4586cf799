//! The faults that need a repair, and an operator who takes each message literally. That operator may run a command on all servers
//! instead of one, may run it twice, and may be in the middle of an upgrade.

use std::collections::BTreeMap;
use std::time::Duration;

use tracing::info;

use super::clients::{Server, label};
use super::cluster::{Checked, Cluster, SOON};
use super::ledger::{Bug, ledger};
use super::operator::{get, put};
use super::program::{CALL_TIMEOUT, COMPARE_EVERY};
use crate::phrases::{CANNOT_SKIP, REBUILD, SKIP};
use crate::status::ProblemKind;
use crate::sys::simulated::{self, MachineId};

/// The operator gives up after this many rounds of advice.
const ROUNDS_MAX: usize = 8;

/// Returns the repairs that a message recommends.
fn advice(message: &str) -> Vec<&str> {
    let quoted = message.split('`').skip(1).step_by(2);
    quoted.filter(|words| [SKIP, REBUILD].iter().any(|command| words.starts_with(command.trim_matches('`')))).collect()
}

impl Cluster {
    /// Returns a voter that has never run the newest program, if that program declares a new version.
    pub(super) fn delays_switch(&self) -> Option<MachineId> {
        let has_new_version = self.programs[0].version() < self.programs[self.programs.len() - 1].version();
        let is_before_switch = has_new_version && !self.may_have_switched && self.change.is_none();
        self.voters.iter().copied().find(|id| is_before_switch && !self.upgraded.contains(id))
    }

    /// Ends all faults. An upgrade stays half done, if that is still possible.
    fn calm_during_upgrade(&mut self) -> Checked {
        let Some(old) = self.delays_switch() else { return self.calm() };
        self.end_faults()?;
        self.all_serve()?;

        let id = self.victim();
        if id != old {
            self.run_version(id, self.programs.len() - 1)?;
            self.expect_problem(ProblemKind::Upgrade, id)?;
        }
        self.all_serve()
    }

    /// Returns the voters in a random order.
    fn shuffled(&mut self) -> Vec<MachineId> {
        let mut voters = Vec::from_iter(self.voters.iter().copied());
        voters.sort_by_cached_key(|_| self.dice.bits());
        voters
    }

    pub(super) fn restart_all(&mut self) -> Checked {
        info!("all servers end");
        let way = self.dice.below(3);
        for id in self.shuffled() {
            match way {
                0 => self.stop(id)?,
                1 => self.kill(id, |_| ()),
                _ => self.kill(id, |world| world.cut_power(id)),
            }
        }

        let pause = self.dice.choose(&[0, 50, 1_000]);
        for id in self.shuffled() {
            self.start(id)?;
            self.pass_up_to(pause)?;
        }
        Ok(())
    }

    /// Returns the message of each voter that has ended, or applies no more entries.
    fn messages(&self) -> BTreeMap<MachineId, String> {
        let message = |id: MachineId| self.machines[&id].failure.clone().or_else(|| self.status(id)?.halted);
        self.voters.iter().filter_map(|id| Some((*id, message(*id)?))).collect()
    }

    /// Follows the messages until there are none. If a message recommends no command, the operator corrects the program.
    fn follow_advice(&mut self) -> Checked {
        let (is_everywhere, times) = (self.dice.one_in(2), 1 + self.dice.index(2));
        for _ in 0..ROUNDS_MAX {
            self.pass(CALL_TIMEOUT)?;
            let messages = self.messages();
            if messages.is_empty() && self.servers().len() >= self.voters.len() {
                return Ok(());
            }

            self.expect_repair_alerts()?;
            let corrects_anyway = self.dice.one_in(6);
            for (id, message) in &messages {
                info!("the operator reads on S{id}: {message}");
                let is_skippable = ledger(|ledger| {
                    !ledger.bugs.is_empty() && ledger.bugs.keys().all(|(ticket, _)| !ledger.is_applied(*ticket))
                });
                if is_skippable && message.contains(CANNOT_SKIP) {
                    return Err(format!("no server has applied the command, but S{id} says: {message}"));
                }
                if advice(message).is_empty() || corrects_anyway {
                    info!("the operator corrects the program");
                    ledger(|ledger| ledger.bugs.clear());
                }
                let servers = if is_everywhere { self.shuffled() } else { vec![*id] };
                for line in advice(message).repeat(times) {
                    // A refusal is right, too.
                    servers.iter().for_each(|server| drop(self.command(*server, line, SOON)));
                }
            }

            if self.dice.one_in(2) {
                self.restart_all()?;
            } else {
                let must_restart = |message: &String| !message.contains(REBUILD);
                messages.iter().filter(|(_, message)| must_restart(message)).try_for_each(|(id, _)| self.stop(*id))?;
                self.start_all()?;
            }
        }
        Err(format!("the operator has followed the messages {ROUNDS_MAX} times, and reads {:?}", self.messages()))
    }

    /// Sends a command that meets a bug.
    pub(super) fn meet_bug(&mut self) -> Checked {
        self.calm_during_upgrade()?;
        let (label, absent, unlucky) = (label(&mut self.dice), self.victim(), self.victim());
        let place = (label.ticket, self.dice.one_in(3).then_some(unlucky));
        let bug = self.dice.choose(&[Bug::Panics, Bug::Panics, Bug::Unreadable]);
        if self.voters.len() > 2 && self.dice.one_in(3) {
            info!("S{absent} is killed");
            self.kill(absent, |_| ());
        } else if self.voters.len() > 2 && self.delays_switch().is_none() && self.dice.one_in(3) {
            self.flip_value(absent)?;
            self.pass(3 * COMPARE_EVERY)?;
        }

        self.sick.extend(self.voters.iter().copied());
        let sender = self.dice.choose(&self.servers());
        if self.dice.one_in(3) {
            _ = sender.apply(label);
            self.pass(Duration::from_secs(2))?;
            info!("a new program has the bug {bug:?} at an old command");
            ledger(|ledger| ledger.bugs.insert(place, bug));
            self.restart_all()?;
        } else {
            let _call = sender.begin(label, None);
            ledger(|ledger| ledger.bugs.insert(place, bug));
        }
        self.follow_advice()?;

        // A server that has rebuilt its state, or has a snapshot, no longer meets the bug. A new server could.
        if place.1.is_some() || ledger(|ledger| ledger.is_applied(place.0)) || bug == Bug::Unreadable {
            ledger(|ledger| ledger.bugs.clear());
        }
        self.sick.clear();
        self.all_serve()
    }

    /// Flips a value on a server, at a time when no other state is a recent copy.
    fn flip_value(&mut self, id: MachineId) -> Checked {
        self.pass(2 * COMPARE_EVERY)?;
        info!("a value flips on S{id}");
        let bits = self.dice.bits() | 1;
        self.server(id).and_then(|server| server.served.flip(bits)(SOON));
        Ok(())
    }

    /// Checks that no server has a flipped value.
    fn check_unflipped(&mut self) -> Checked {
        let is_flipped = |server: &&Server| matches!(server.served.flipped()(SOON), Some(Ok(1..)));
        match self.servers().iter().find(is_flipped) {
            Some(server) => Err(format!("after the repair, S{} has the flipped value", server.id)),
            None => Ok(()),
        }
    }

    /// A server that was down gets the snapshot of a flipped one. The third server has the last good copy.
    pub(super) fn dispute(&mut self) -> Checked {
        self.calm()?;
        let [flipped, good, absent] = self.shuffled()[..] else { return Ok(()) };
        // No server is a recent copy, and no snapshot is under way.
        self.pass(2 * COMPARE_EVERY)?;
        self.stop(absent)?;
        self.serves(good, simulated::now() + SOON)?;

        info!("a value flips on S{flipped}");
        let bits = self.dice.bits() | 1;
        self.server(flipped).and_then(|server| server.served.flip(bits)(SOON));
        self.pass_up_to(3_000)?;
        self.serves(flipped, simulated::now() + SOON)?;
        _ = self.command(flipped, "snapshot FOLDER", SOON);
        // After a restart, its log begins at the snapshot.
        if self.dice.one_in(2) {
            self.stop(flipped)?;
            self.start(flipped)?;
        }
        _ = self.command(flipped, &format!("handover FOLDER {flipped}"), SOON);
        self.start(absent)?;
        self.pass(3 * COMPARE_EVERY)?;

        if let Some(why) = self.messages().get(&good) {
            return Err(format!("S{good} has the last good copy, but says: {why}"));
        }
        self.expect_alert_if_flipped()?;
        self.follow_advice()?;
        if self.command(good, "compare FOLDER", SOON)?.is_err() {
            info!("no majority knows the right data, so the operator restores the backup of S{good}");
            self.restore_from(good)?;
        }
        self.calm()?;
        self.check_unflipped()
    }

    /// Rebuilds several servers at the same moment. A value may have flipped just before.
    pub(super) fn rebuild_several(&mut self) -> Checked {
        self.calm_during_upgrade()?;
        if self.delays_switch().is_none() && self.voters.len() > 2 && self.dice.one_in(3) {
            let id = self.victim();
            self.flip_value(id)?;
        } else if self.dice.one_in(2) {
            self.shuffled().into_iter().for_each(|id| self.kill(id, |_| ()));
            self.start_all()?;
        }

        let is_everywhere = self.dice.one_in(2);
        for server in self.servers() {
            if is_everywhere || self.dice.one_in(2) {
                info!("the operator rebuilds S{}", server.id);
                drop(server.served.rebuild());
            }
        }
        self.pass(3 * COMPARE_EVERY)?;

        let halted = self.messages().len();
        if halted > 1 {
            return Err(format!("`rebuild` has stopped {halted} servers: {:?}", self.messages()));
        }
        if halted == 1 {
            self.follow_advice()?;
        }
        self.all_serve()?;
        self.check_unflipped()
    }

    pub(super) fn upgrade_badly(&mut self) -> Checked {
        let Some(old) = self.delays_switch() else { return Ok(()) };
        self.calm_during_upgrade()?;
        if self.dice.one_in(2) { self.try_backup(old) } else { self.install_faulty_program(old) }
    }

    /// Each server must make a backup before the switch, and the old program must be able to restore it.
    fn try_backup(&mut self, old: MachineId) -> Checked {
        let id = self.victim();
        self.must(id, "backup FOLDER /trial.backup")?;

        let folder = format!("/trial-{}", self.dice.bits());
        put(old, "/trial.list", self.must(old, &format!("key {folder} 1 10.0.3.1:7000"))?);
        put(old, "/trial.backup", get(id, "/trial.backup").ok_or("the backup is missing")?);
        self.must(old, &format!("restore {folder} /trial.list /trial.backup")).map(drop)
    }

    /// The operator installs a program that fails at an old command, without waiting for `ready`, and then goes back.
    fn install_faulty_program(&mut self, old: MachineId) -> Checked {
        let (label, bug) = (label(&mut self.dice), self.dice.choose(&[Bug::Panics, Bug::Unreadable]));
        let ticket = label.ticket;
        _ = self.server(old).map(|server| server.apply(label));

        self.sick.extend(self.voters.iter().copied());
        for id in self.shuffled() {
            if self.machines[&id].program == 0 {
                // After a graceful stop, a snapshot would cover the command.
                self.kill(id, |_| ());
                ledger(|ledger| ledger.bugs.insert((ticket, Some(id)), bug));
                self.run_version(id, self.programs.len() - 1)?;
                self.start(id)?;
            }
        }
        self.pass(CALL_TIMEOUT)?;

        // A snapshot may have covered the command.
        let has_failed = !self.messages().is_empty();
        if has_failed {
            self.shuffled().into_iter().try_for_each(|id| self.stop(id))?;
        }
        ledger(|ledger| ledger.bugs.clear());
        self.sick.clear();
        if has_failed {
            self.upgraded.clear();
            self.may_have_switched = false;
            self.shuffled().into_iter().try_for_each(|id| self.run_version(id, 0))?;
        }
        self.all_serve()
    }
}
