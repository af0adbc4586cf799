//! Leads one case through its phases: start, inject, hold, heal and collect.

use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::cluster::Cluster;
use crate::faults::Injected;
use crate::kinds::{Effect, Kind, Need, Order};
use crate::label::{self, Fault};
use crate::plan::Plan;
use crate::repair;
use crate::systems::{System, vault};
use crate::truth::WallTime;

const MAX_STALL: Duration = Duration::from_millis(200);

struct Case {
    cluster: Cluster,
    faults: Vec<Fault>,
    /// The faults that are in place, with their indexes in `faults`.
    active: Vec<(usize, Injected)>,
}

/// Records a case into a new folder in `out`. The files of a failed case go into `out/.discarded`.
pub(crate) fn record(plan: Plan, out: &Path, repair: Option<&Path>) -> Result<()> {
    let name = plan.name();
    let mut case = Case { cluster: Cluster::new(plan)?, faults: Vec::new(), active: Vec::new() };
    let draft = out.join(".discarded").join(&name);
    let played = case.play(repair.is_none());
    let end = case.collect(&draft)?;
    let stall = case.cluster.journal.lock().longest_stall;
    ensure!(stall <= MAX_STALL, "this machine stalled for {} ms. Try fewer --jobs", stall.as_millis());
    played?;
    let gaps = case.cluster.journal.lock().gaps(end);
    let mut expected = label::expected(&case.cluster.plan, &case.faults, &gaps, end)?;
    expected["longest_stall_s"] = (stall.as_millis() as f64 / 1000.0).into();
    write_json(&draft.join("expected.json"), &expected)?;
    if let Some(program) = repair {
        let heal = |cluster: &mut Cluster, kind: &str| {
            let found = case.active.iter_mut().find(|(index, _)| case.faults[*index].kind.name == kind);
            let (index, injected) = found.with_context(|| format!("no fault `{kind}` is in place"))?;
            injected.heal.take().map_or(Ok(()), |heal| heal(cluster, &case.faults[*index].victims))
        };
        write_json(&draft.join("repair.json"), &repair::run(&mut case.cluster, program, &draft, heal)?)?;
    }
    fs::rename(&draft, out.join(&name)).with_context(|| format!("moving {name} into {}", out.display()))
}

fn write_json(path: &Path, value: &Value) -> Result<()> {
    Ok(fs::write(path, format!("{value:#}\n"))?)
}

impl Case {
    fn play(&mut self, may_heal: bool) -> Result<()> {
        let scenario = self.cluster.plan.scenario.clone();
        let heals = self.cluster.plan.random.u8(..4) > 0 || scenario.needs(Need::Healing);
        self.start().context("the cluster wasn't healthy")?;
        for (index, kind) in scenario.kinds.iter().enumerate() {
            match scenario.order {
                _ if index == 0 => {}
                Order::Together => self.pass_between(2.0, 6.0)?,
                Order::InTurn => {
                    self.hold()?;
                    self.heal()?;
                    self.cluster.await_health(&self.members(), 30.0).context("no recovery between the faults")?;
                    self.pass_between(4.0, 7.0)?;
                }
            }
            self.inject(kind).with_context(|| format!("injecting {}", kind.name))?;
        }
        self.hold()?;
        if heals && may_heal && self.active.iter().any(|(_, injected)| injected.heal.is_some()) {
            self.heal()?;
            // A cluster that doesn't recover is worth recording, too.
            _ = self.cluster.await_health(&self.members(), 20.0);
            self.pass_between(3.0, 7.0)?;
        }
        Ok(())
    }

    fn members(&self) -> Vec<usize> {
        (0..self.cluster.plan.size).collect()
    }

    fn pass_between(&mut self, low: f64, high: f64) -> Result<()> {
        let seconds = self.cluster.between(low, high);
        self.cluster.pass(seconds)
    }

    /// Starts the cluster and the client, and checks that all writes succeed for some seconds.
    fn start(&mut self) -> Result<()> {
        let members = self.members();
        self.cluster.spawn(&members)?;
        if self.cluster.system() == System::Vault {
            vault::initialize(&mut self.cluster)?;
        }
        self.cluster.await_health(&members, 60.0)?;
        let leader = self.cluster.leader_among(&members)?;
        self.cluster.journal.watch_for_stalls();
        members.iter().for_each(|&server| self.cluster.client.watch(server, self.cluster.plan.names[server].clone()));
        self.pass_between(6.0, 12.0)?;
        ensure!(self.cluster.journal.lock().writes.iter().all(|write| write.result.is_ok()), "a write failed");
        ensure!(self.cluster.leader_among(&members)? == leader, "the leader changed");
        Ok(())
    }

    fn inject(&mut self, kind: &Kind) -> Result<()> {
        let mut healthy = self.members();
        healthy.retain(|server| self.active.iter().all(|(index, _)| !self.faults[*index].victims.contains(server)));
        let cluster = &mut self.cluster;
        let leader = cluster.leader_among(&healthy)?;
        let victims = kind.victims.choose(&mut cluster.plan.random, cluster.plan.size, &healthy, leader);
        let names: Vec<_> = victims.iter().map(|&victim| cluster.plan.names[victim].as_str()).collect();
        cluster.journal.note(format!(
            "fault {} ({}), while {} leads",
            kind.name,
            names.join(", "),
            cluster.plan.names[leader]
        ));
        let from = WallTime::now();
        let injected = (kind.inject)(cluster, &victims)?;
        cluster.journal.note(format!("in place {}", Value::from(injected.size.clone())));
        let is_over = kind.code == "no_fault" && injected.heal.is_none();
        self.faults.push(Fault {
            kind: *kind,
            victims,
            from,
            to: is_over.then(WallTime::now),
            size: injected.size.clone(),
        });
        self.active.push((self.faults.len() - 1, injected));
        Ok(())
    }

    /// Leaves the faults in place for several election timeouts.
    fn hold(&mut self) -> Result<()> {
        let elections = 3.0 * self.cluster.plan.election_seconds();
        let brief = self.faults.len() < self.cluster.plan.scenario.kinds.len()
            || self.faults.iter().all(|fault| fault.kind.effect == Effect::Planned);
        self.pass_between(elections + 6.0, elections + if brief { 9.0 } else { 20.0 })
    }

    fn heal(&mut self) -> Result<()> {
        while let Some((index, injected)) = self.active.pop() {
            let (fault, Some(heal)) = (&mut self.faults[index], injected.heal) else { continue };
            self.cluster.journal.note(format!("heal {}", fault.kind.name));
            heal(&mut self.cluster, &fault.victims).with_context(|| format!("healing {}", fault.kind.name))?;
            fault.to = Some(WallTime::now());
            self.cluster.journal.note("healed");
        }
        Ok(())
    }

    /// Copies the logs while the servers still run, and writes `truth.txt`. Returns the time of the copy.
    fn collect(&self, folder: &Path) -> Result<WallTime> {
        let cluster = &self.cluster;
        _ = fs::remove_dir_all(folder);
        fs::create_dir_all(folder).with_context(|| format!("creating {}", folder.display()))?;
        let end = WallTime::now();
        for server in cluster.all() {
            fs::write(folder.join(&cluster.plan.files[server]), fs::read(cluster.log(server)).unwrap_or_default())?;
        }
        cluster.client.stop();
        fs::write(folder.join("truth.txt"), cluster.journal.lock().text(&cluster.plan.names, end))?;
        Ok(end)
    }
}
