//! The operator of the simulated cluster. It uses the commands of the service's program.

use std::path::Path;
use std::time::Duration;

use raftarium_ops::Agreement;
use tracing::info;

use super::cluster::{Checked, Cluster, Machine, SOON, run_in};
use super::ledger::ledger;
use super::program::{CALL_TIMEOUT, FOLDER};
use crate::phrases::{NO_MEMBER, RUN_ADD};
use crate::sys::files;
use crate::sys::simulated::{self, MachineId, Process};
use crate::sys::{Locked, system};

/// A change of the members.
#[derive(Clone, Copy, Debug)]
pub(super) struct Change {
    old: Option<MachineId>,
    pub(super) new: Option<MachineId>,
}

/// A backup, with the history and the index that it must include.
struct Backup {
    bytes: Vec<u8>,
    history: usize,
    floor: u64,
}

/// Writes a file on a machine, if its disk works.
pub(super) fn put(id: MachineId, path: &'static str, content: impl Into<Vec<u8>>) {
    let content = content.into();
    run_in(Process::new(id), SOON, move || files::replace(Path::new(path), files::ALL, &content).is_ok());
}

pub(super) fn get(id: MachineId, path: &'static str) -> Option<Vec<u8>> {
    run_in(Process::new(id), SOON, move || system().read(Path::new(path)).ok())?
}

impl Cluster {
    /// Runs a command that must succeed.
    pub(super) fn must(&mut self, id: MachineId, line: &str) -> Checked<String> {
        self.command(id, line, SOON)?.map_err(|why| format!("`{line}` fails on S{id}: {why}"))
    }

    /// Runs a command that must fail.
    fn must_not(&mut self, id: MachineId, line: &str, why: &str) -> Checked {
        match self.command(id, line, SOON) {
            Ok(Ok(output)) => Err(format!("`{line}` succeeds on S{id}, although {why}: {}", output.trim())),
            _ => Ok(()),
        }
    }

    /// Sets up a machine with the key of the server `number`, or else of a new server.
    pub(super) fn new_machine(&mut self, number: Option<MachineId>) -> Checked<MachineId> {
        // With other voters, the upgraded servers can be all of them.
        self.may_have_switched |= !self.upgraded.is_empty();
        let id = self.machines.len() as u64 + 1;
        let program = self.voters.iter().map(|voter| self.machines[voter].program).max();
        let (address, program) = (format!("10.0.0.{id}:7000"), program.unwrap_or(0));
        let (sync_time, lacks_links) =
            (Duration::from_micros(self.dice.choose(&[0, 500, 5_000])), self.dice.one_in(20));
        simulated::with(|world| {
            let disk = &mut world.machine(id).disk;
            (disk.sync_time, disk.lacks_links) = (sync_time, lacks_links);
        });
        ledger(|ledger| ledger.assign(id));
        let (role, line, is_damaged, failure) = Default::default();
        self.machines.insert(id, Machine { program, address: address.clone(), role, line, is_damaged, failure });
        let line = self.must(id, &format!("key FOLDER {} {address}", number.unwrap_or(id)))?;
        self.machines.entry(id).and_modify(|machine| machine.line = line);
        Ok(id)
    }

    /// Starts a new cluster. `backup` returns the backup for the server at a place in the list.
    pub(super) fn found(&mut self, size: usize, backup: impl Fn(usize) -> Option<Vec<u8>>) -> Checked {
        let ids = (0..size).map(|_| self.new_machine(None)).collect::<Checked<Vec<_>>>()?;
        let list: String = ids.iter().map(|id| self.machines[id].line.as_str()).collect();
        for (place, id) in ids.iter().copied().enumerate() {
            put(id, "/list", list.clone());
            let backup = backup(place).map(|bytes| put(id, "/backup", bytes));
            self.must(id, if backup.is_some() { "restore FOLDER /list /backup" } else { "create FOLDER /list" })?;
        }
        self.voters = ids.into_iter().collect();
        self.start_all()
    }

    /// Returns a running voter that isn't `except`.
    fn helper(&mut self, except: Option<MachineId>) -> Option<MachineId> {
        let is_fit = |id: &MachineId| Some(*id) != except && self.status(*id).is_some() && !self.sick.contains(id);
        let fit = Vec::from_iter(self.voters.iter().copied().filter(is_fit));
        (!fit.is_empty()).then(|| self.dice.choose(&fit))
    }

    pub(super) fn change_members(&mut self, id: MachineId) -> Checked {
        if self.change.is_none() && self.voters.len() == 3 && self.dice.one_in(4) {
            return self.replace_without(id);
        }
        if self.change.is_none() {
            let (old, adds) = match (self.voters.len(), self.dice.below(4)) {
                (..3, _) | (..5, 0) => (None, true),
                (4.., 1) => (Some(id), false),
                _ => (Some(id), true),
            };
            self.begin_change(old, adds)?;
        }
        self.try_change(Duration::from_secs(4)).map(drop)
    }

    /// Replaces a server while `absent` is down. Then `absent` and the new server must serve, although they have never met.
    fn replace_without(&mut self, absent: MachineId) -> Checked {
        self.calm()?;
        let [old, third] = Vec::from_iter(self.voters.iter().copied().filter(|id| *id != absent))[..] else {
            return Ok(());
        };
        info!("S{absent} is killed");
        self.kill(absent, |_| ());
        self.begin_change(Some(old), true)?;
        if self.change.is_some() && self.try_change(SOON)? {
            info!("S{third} is killed");
            self.kill(third, |_| ());
            self.start(absent)?;
            self.serves_soon(absent)?;
        }
        self.start_all()
    }

    pub(super) fn begin_change(&mut self, old: Option<MachineId>, adds: bool) -> Checked {
        let Some(helper) = self.helper(old) else { return Ok(()) };
        self.may_have_switched |= !self.upgraded.is_empty();
        let mut new = None;
        if adds {
            let Ok(Ok(list)) = self.command(helper, "status FOLDER --servers", SOON) else { return Ok(()) };
            let id = *new.insert(self.new_machine(None)?);
            put(id, "/list", list);
            self.must(id, "join FOLDER /list")?;
            self.start(id)?;
        }
        self.change = Some(Change { old, new });
        Ok(())
    }

    /// Runs the command for the open change. Returns whether no change is open any more.
    fn try_change(&mut self, longest: Duration) -> Checked<bool> {
        let Some(Change { old, new }) = self.change else { return Ok(true) };
        let Some(helper) = self.helper(old) else { return Ok(false) };
        new.inspect(|new| put(helper, "/server", self.machines[new].line.clone()));
        let line = match (old, new) {
            (Some(old), Some(_)) => format!("replace FOLDER {old} /server"),
            (Some(old), None) => format!("remove FOLDER {old}"),
            (None, _) => "add FOLDER /server".into(),
        };
        // A new server can stop while it catches up.
        if let Some(new) = new.filter(|_| self.dice.one_in(4)) {
            let time = self.dice.millis(200);
            let _ = self.command(helper, &line, time);
            self.kill(new, |_| ());
            self.start(new)?;
        }
        let result = self.command(helper, &line, longest).flatten();
        self.pass(Duration::ZERO)?;
        match result {
            Ok(text) | Err(text) if text.contains(Agreement::DIFFERENT) => return Err(text),
            Err(why) if why.contains(RUN_ADD) => {
                if old.is_some_and(|old| self.voters.contains(&old)) {
                    return Err(format!("an interrupted `{line}` can't be repeated: {why}"));
                }
                self.change = Some(Change { old: None, new });
                return self.try_change(longest);
            }
            Err(why) if new.is_some() || !why.contains(NO_MEMBER) => return Ok(false),
            _ => {}
        }
        self.voters.extend(new);
        self.change = None;
        if let Some(old) = old {
            self.voters.remove(&old);
            if self.dice.one_in(2) {
                self.pass(Duration::from_secs(1))?;
            }
            self.dismiss(old);
        }
        Ok(true)
    }

    /// Ends a server that the cluster has removed.
    pub(super) fn dismiss(&mut self, old: MachineId) {
        self.voters.remove(&old);
        self.kill(old, |_| ());
    }

    pub(super) fn finish_change(&mut self) -> Checked {
        for _ in 0..4 {
            if self.try_change(SOON)? {
                return Ok(());
            }
            self.pass(Duration::from_secs(1))?;
        }
        Err(format!("the operator can't finish {:?}, although all machines work", self.change))
    }

    pub(super) fn move_server(&mut self, id: MachineId) -> Checked {
        self.calm()?;
        let Some(helper) = self.helper(Some(id)).filter(|_| self.voters.len() > 2 && self.voters.contains(&id)) else {
            return Ok(());
        };
        self.stop(id)?;
        let address = format!("10.0.1.{id}:{}", 7_001 + self.dice.below(50_000));
        let line = self.must(id, &format!("key FOLDER {id} {address}"))?;
        put(helper, "/server", line.clone());
        self.machines.entry(id).and_modify(|machine| (machine.address, machine.line) = (address, line));
        self.start(id)?;
        self.change = Some(Change { old: None, new: Some(id) });
        self.finish_change()
    }

    fn backup(&mut self, id: MachineId) -> Checked<Backup> {
        let (history, floor) = ledger(|ledger| (ledger.history_of(id), ledger.floor(ledger.history_of(id))));
        put(id, "/backup.new", "another file");
        self.must(id, "backup FOLDER /backup.old")?;
        get(id, "/backup.new").ok_or("a backup deletes another file")?;
        Ok(Backup { bytes: get(id, "/backup.old").ok_or("the backup is missing")?, history, floor })
    }

    /// Ends all servers, and begins a new history.
    fn lose_cluster(&mut self) {
        info!("the cluster is lost");
        self.servers().iter().for_each(|server| self.kill(server.id, |_| ()));
        ledger(|ledger| ledger.begin());
    }

    pub(super) fn restore(&mut self) -> Checked {
        self.calm()?;
        let id = self.victim();
        self.restore_from(id)
    }

    /// Replaces the cluster by one with the data of this server.
    pub(super) fn restore_from(&mut self, id: MachineId) -> Checked {
        let older = self.backup(id)?;
        self.serves(id, simulated::now() + SOON)?;
        let Backup { bytes, history, floor } = self.backup(id)?;
        self.pass_up_to(2_000)?;
        self.lose_cluster();
        // The operator may give the third server another backup, or none.
        let third = self.dice.choose(&[Some(&bytes), Some(&bytes), Some(&older.bytes), None]).cloned();
        let clients = std::mem::take(&mut self.running);
        self.found(3, |place| if place < 2 { Some(bytes.clone()) } else { third.clone() })?;
        let [first, _, last] = Vec::from_iter(self.voters.iter().copied())[..] else { return Ok(()) };
        let server = self.server(first).ok_or("a restored server doesn't start")?;
        let (_, past) = server.read().or_else(|_| server.read()).map_err(|why| format!("after a restore: {why}"))?;
        if !ledger(|ledger| ledger.includes(history, floor, past)) {
            return Err(format!("the backup lacks commands up to index {floor}"));
        }
        *clients.locked() = self.servers().into_iter().map(|server| (server.id, server)).collect();
        self.running = clients;
        if third.as_ref() != Some(&bytes) {
            self.pass(Duration::from_secs(2))?;
            self.kill(last, |_| ());
            self.begin_change(Some(last), true)?;
            self.finish_change()?;
        }
        Ok(())
    }

    pub(super) fn recover(&mut self) -> Checked {
        self.calm()?;
        let id = self.victim();
        self.lose_cluster();
        ledger(|ledger| ledger.assign(id));
        self.must(id, "recover FOLDER")?;
        let lost = std::mem::replace(&mut self.voters, [id].into());
        self.start(id)?;
        // A lost server comes back for a while.
        for other in lost.into_iter().filter(|other| *other != id).take(1) {
            self.start(other)?;
            self.pass_up_to(1_000)?;
            self.kill(other, |_| ());
        }
        Ok(())
    }

    pub(super) fn mistype(&mut self) -> Checked {
        self.calm()?;
        let id = self.victim();
        let other = self.helper(Some(id));
        match (self.dice.below(9), other) {
            (0, _) => {
                self.must_not(id, "remove FOLDER 99", "there is no S99")?;
                self.must_not(id, "backup FOLDER FOLDER/log", "this file is the log")?;
            }
            (1, _) => {
                info!("a script removes the lock of S{id}, and starts it a second time");
                simulated::with(|world| world.machine(id).disk.remove(&Path::new(FOLDER).join("lock")).is_ok());
                if self.try_start(id, "10.0.2.1:7000".into()).is_ok() {
                    return Err(format!("S{id} runs twice"));
                }
            }
            (2, Some(other)) => {
                self.kill(id, |_| ());
                self.must_not(id, "status FOLDER --prometheus", "its server is down")?;
                self.serves_soon(other)?;
            }
            (3, Some(other)) => {
                // The new server gets the number of a member.
                let new = self.new_machine(Some(other))?;
                put(id, "/server", self.machines[&new].line.clone());
                self.must_not(id, "add FOLDER /server", "the number is in use")?;
            }
            (4, Some(other)) if self.voters.len() > 2 => {
                self.stop(id)?;
                self.serves_soon(other)?;
                self.must_not(id, "recover FOLDER", "the majority runs")?;
            }
            (5, Some(other)) if self.voters.len() > 2 => {
                self.kill(id, |_| ());
                self.begin_change(Some(id), false)?;
                self.finish_change()?;
                self.calm()?;
                self.must_not(id, "backup FOLDER /stolen", "its server is removed")?;
                self.must_not(id, &format!("remove FOLDER {other}"), "its server is removed")?;
            }
            (6, Some(other)) if self.voters.len() == 3 => {
                // While one server is down, the address of another one gets a wrong digit.
                let third = self.voters.iter().copied().find(|third| ![id, other].contains(third)).unwrap_or(id);
                self.kill(third, |_| ());
                self.pass(Duration::from_secs(2))?;
                put(id, "/server", self.machines[&other].line.replacen(":", "9:", 1));
                let _ = self.command(id, "add FOLDER /server", Duration::from_secs(2));
                self.serves_soon(id)?;
                // The server still tries for a while.
                self.pass(2 * CALL_TIMEOUT)?;
            }
            (7, Some(_)) if self.voters.len() > 2 => {
                // The operator removes a server, and then replaces it, too.
                self.kill(id, |_| ());
                for adds in [false, true] {
                    self.begin_change(Some(id), adds)?;
                    self.finish_change()?;
                }
            }
            (8, Some(other)) if self.voters.len() > 2 => {
                // The operator replaces a dead server, and restarts the one that has this command.
                self.kill(id, |_| ());
                self.pass(Duration::from_secs(2))?;
                self.begin_change(Some(id), true)?;
                if let Some(new) = self.change.and_then(|change| change.new) {
                    put(other, "/server", self.machines[&new].line.clone());
                    let time = self.dice.millis(30);
                    let _ = self.command(other, &format!("replace FOLDER {id} /server"), time);
                    self.kill(other, |_| ());
                    self.start(other)?;
                    self.finish_change()?;
                }
            }
            _ => {}
        }
        self.start_all()
    }

    fn serves_soon(&mut self, id: MachineId) -> Checked {
        let has_majority = 2 * self.voters.iter().filter(|id| self.server(**id).is_some()).count() > self.voters.len();
        if has_majority { self.serves(id, simulated::now() + SOON) } else { Ok(()) }
    }

    /// Restarts a server with the other version of the program.
    pub(super) fn change_version(&mut self) -> Checked {
        let (id, newest) = (self.victim(), self.programs.len() - 1);
        let goes_back = self.machines[&id].program == newest && self.dice.one_in(3);
        self.run_version(id, if goes_back { 0 } else { newest })
    }

    pub(super) fn upgrade_all(&mut self) -> Checked {
        let newest = self.programs.len() - 1;
        let old =
            Vec::from_iter(self.machines.iter().filter(|(_, machine)| machine.program != newest).map(|(id, _)| *id));
        old.into_iter().try_for_each(|id| self.run_version(id, newest))
    }

    pub(super) fn run_version(&mut self, id: MachineId, program: usize) -> Checked {
        self.upgraded.extend((program > 0).then_some(id));
        // A new cluster can begin with the version of its first leader.
        let is_unsettled = self.change.is_some() || ledger(|ledger| ledger.floor(0)) == 0;
        self.may_have_switched |= self.upgraded.is_superset(&self.voters) || program > 0 && is_unsettled;

        let runs = self.server(id).is_some();
        // After a graceful stop, the next program migrates a snapshot. After a kill, it also applies the old commands.
        if self.dice.one_in(2) {
            self.stop(id)?;
        } else {
            self.kill(id, |_| ());
        }
        info!("S{id} gets the {} program", if program == 0 { "previous" } else { "new" });
        self.machines.entry(id).and_modify(|machine| machine.program = program);
        if runs {
            self.start(id)?;
            self.pass_up_to(500)?;
        }
        Ok(())
    }
}
