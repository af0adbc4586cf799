//! The decision that a missing rule changes, and that leads to the damage of an attack.
//!
//! The search replays the attack, and collects each [`Lapse`]: a moment at which a server acts against the rule. Then
//! it switches the rule on at a lapse, and lets the real core continue. The lapse is the decision if the server now
//! acts otherwise, and the promise holds. The first lapse that concerns the damage is tried first, and then the earlier
//! ones.
//!
//! Both runs therefore share their whole past. With the rule on from the start, clients would write at another pace,
//! and the same number would stand for another write.

mod compared;
mod lapse;

use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{EntryId, Instant, Mistakes, NodeId, Reason, Role, Skipped};

pub use self::compared::{Compared, simple_majority};
use self::lapse::{Lapse, lapses_until};
use super::{Level, Moves, Receipt, Torn, entry_at, is_confirmed, receipts, torn};
use crate::model::command::{Command, Timed};
use crate::model::run::Run;
use crate::world::driver::Driver;
use crate::world::view::{EntryView, ServerView, View};

/// How long the run with the rule continues after the moment of the damage, so that people see the next leader.
const AFTERMATH: Duration = Duration::from_millis(400);
/// How long damage may take to appear, after the last move or after the damage in the other run.
const PATIENCE: Duration = Duration::from_secs(1);
/// The interval at which the promise is checked. It is shorter than the life of a leader.
const LOOK: Duration = Duration::from_millis(10);
/// The maximum number of lapses to try. Each one costs a whole run, while a person waits.
const TRIES_MAX: usize = 24;

/// The moment at which a rule would have prevented the damage of an attack.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Decision {
    /// The moment. Both runs are the same before it.
    pub at: Instant,
    /// The server that decides.
    pub server: NodeId,
    /// The values that the rule compares.
    pub compared: Compared,
    /// The state of both runs just before the decision.
    pub before: View,
    /// The same attack, in which the rule is switched on at that moment. Its clients make no writes that the attacked
    /// run doesn't have.
    pub with_rule: Run,
    /// The time by which that run shows its outcome.
    pub until: Instant,
    /// The damage without the rule.
    pub damage: Torn,
    /// The write that gets lost without the rule. `None` if something else goes wrong.
    pub stake: Option<Stake>,
}

/// A confirmed write that gets lost without the rule.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stake {
    /// The write, such as `x=3`.
    pub write: String,
    /// Its entry.
    pub entry: EntryId,
    /// The servers that have the entry at the moment of the damage.
    pub holders: Vec<NodeId>,
    /// The newest leader that lacks it then. It erases the other copies.
    pub eraser: Option<NodeId>,
    /// Whether the run with the rule confirms it by [`Decision::until`]. It survives then.
    pub is_confirmed: bool,
}

impl Decision {
    /// Finds the decision in `run`, an attack that begins at `begins` and has broken the promise at `broke`.
    ///
    /// Returns `None` if the promise isn't broken, if no level of the page has the run's mistake, or if the rule comes
    /// too late at each moment that was tried.
    #[must_use]
    pub fn find(run: &Run, begins: Instant, broke: Instant) -> Option<Self> {
        let mut run = run.clone();
        run.commands.retain(|timed| timed.at <= broke);

        let mut driver = Driver::new(run.clone()).ok()?;
        let lapses = lapses_until(&mut driver, broke);
        let end = DamagedRun::of(driver.world().view(), broke)?;
        drop_unasked(&mut run, &end.view);

        let concerning = lapses.iter().position(|lapse| lapse.at >= begins && end.follows_from(lapse));
        // The steps of a level can prepare the loss, so a lapse about the lost write counts at any time.
        let concerning = lapses.iter().position(|lapse| end.is_about_first_loss(lapse)).or(concerning);
        let tried = &lapses[..concerning.map_or(lapses.len(), |first| first + 1)];
        tried.iter().rev().take(TRIES_MAX).find_map(|lapse| Self::prevent(lapse, &run, &end))
    }

    /// Plays `moves` on a level, and finds their decision. `None` if they break no promise.
    #[must_use]
    pub fn of_attack(level: &Level, moves: &Moves) -> Option<Self> {
        let run = level.attacked(moves).ok()?;
        let mut driver = Driver::new(run.clone()).ok()?;
        driver.run_until(level.begins, |_| {});

        let broke = next_damage(&mut driver, level.at(moves.last()) + PATIENCE)?;
        Self::find(&run, level.begins, broke)
    }

    /// Returns an entry as it was just before the decision, from any log that has it.
    #[must_use]
    pub fn entry(&self, id: EntryId) -> Option<&EntryView> {
        self.before.servers.iter().filter_map(|server| entry_at(server, id.index)).find(|entry| entry.id == id)
    }

    /// Switches the rule on at a lapse. Returns `None` if the server still acts in the same way, or the promise breaks.
    fn prevent(lapse: &Lapse, run: &Run, end: &DamagedRun) -> Option<Self> {
        let with_rule = switch_rule_on(run, lapse.at, &end.view);
        let mut driver = Driver::new(with_rule.clone()).ok()?;
        driver.run_until(Instant::from_micros(lapse.at.as_micros().saturating_sub(1)), |_| {});
        let before = driver.world().view();
        if lapses_until(&mut driver, lapse.at).iter().any(|again| again.server == lapse.server) {
            return None;
        }

        let until = end.at + AFTERMATH;
        if next_damage(&mut driver, until).is_some() {
            return None;
        }
        let outcome = driver.world().view();
        if next_damage(&mut driver, end.at + PATIENCE).is_some() {
            return None;
        }

        let stake = end.stake(lapse, &outcome);
        let Lapse { at, server, compared, .. } = lapse.clone();
        Some(Self { at, server, compared, before, with_rule, until, damage: end.damage.clone(), stake })
    }
}

/// The attacked run at the moment of its damage.
struct DamagedRun {
    at: Instant,
    view: View,
    damage: Torn,
    /// The confirmed writes that are lost, newest first.
    lost: Vec<Receipt>,
}

impl DamagedRun {
    fn of(view: View, at: Instant) -> Option<Self> {
        let lost = receipts(&view).into_iter().filter(|receipt| receipt.is_lost).collect();
        Some(Self { at, damage: torn(&view)?, view, lost })
    }

    /// Whether the damage shows the effect of a lapse. This only chooses the first lapse to try.
    fn follows_from(&self, lapse: &Lapse) -> bool {
        let server = |id: NodeId| self.view.servers.iter().find(|server| server.id == id);
        let has = |entry: EntryId| {
            server(lapse.server).and_then(|own| entry_at(own, entry.index)).is_some_and(|own| own.id == entry)
        };
        let leads = |id, term| server(id).is_some_and(|server| server.leader == Some(id) && server.term == term);

        match lapse.compared {
            Compared::Forbidden { reason: Reason::Copies { entry, .. }, .. } => self.is_damaged(entry),
            Compared::Forbidden { term, reason: Reason::Logs { candidate, .. } } => leads(candidate, term),
            Compared::Forbidden { term, .. } | Compared::Skipped(Skipped::Members { term, .. }) => {
                leads(lapse.server, term)
            }
            Compared::Skipped(Skipped::Previous { own, .. }) => has(own),
            Compared::Skipped(Skipped::Term { .. }) => lapse.deletes,
            Compared::Skipped(Skipped::Disk { memory, .. }) => !has(memory),
            Compared::Request { .. } => true,
        }
    }

    /// Whether a lapse concerns the oldest lost write, which all stages of an attack follow.
    fn is_about_first_loss(&self, lapse: &Lapse) -> bool {
        self.lost.last().is_some_and(|lost| lapse.compared.entry() == Some(lost.entry)) && self.follows_from(lapse)
    }

    /// Whether an entry is a lost write. Without any lost write, whether another entry has its index.
    fn is_damaged(&self, entry: EntryId) -> bool {
        let mut rivals = self.view.servers.iter().filter_map(|server| entry_at(server, entry.index));
        self.lost.iter().any(|lost| lost.entry == entry) || self.lost.is_empty() && rivals.any(|it| it.id != entry)
    }

    /// Returns the lost write that a lapse is about, or else the oldest lost write. `saved` is the run with the rule.
    fn stake(&self, lapse: &Lapse, saved: &View) -> Option<Stake> {
        let own = self.lost.iter().find(|lost| Some(lost.entry) == lapse.compared.entry());
        let Receipt { write, entry, .. } = own.or(self.lost.last())?.clone();

        let has = |server: &&ServerView| entry_at(server, entry.index).is_some_and(|own| own.id == entry);
        let holders = self.view.servers.iter().filter(has).map(|server| server.id).collect();
        let leaders = self.view.servers.iter().filter(|server| server.role == Some(Role::Leader) && !has(server));
        let eraser = leaders.max_by_key(|server| server.term).map(|server| server.id);
        Some(Stake { is_confirmed: is_confirmed(saved, &write), write, entry, holders, eraser })
    }
}

/// Continues a run until its promise breaks, and returns that time. `None` if the promise holds up to `limit`.
fn next_damage(driver: &mut Driver, limit: Instant) -> Option<Instant> {
    while driver.world().now() < limit {
        let next = (driver.world().now() + LOOK).min(limit);
        driver.run_until(next, |_| {});
        if torn(&driver.world().view()).is_some() {
            return Some(next);
        }
    }
    None
}

/// Removes the operations that the clients have not sent by the `end` from their lists.
fn drop_unasked(run: &mut Run, end: &View) {
    for Timed { at, command } in &mut run.commands {
        if let Command::Requests { client, ops, .. } = command {
            let asked = end.requests.iter().filter(|request| request.client == *client && request.asked >= *at);
            ops.truncate(asked.count().max(1));
        }
    }
}

/// Returns the same run, in which all servers keep all rules from `at` on.
fn switch_rule_on(run: &Run, at: Instant, view: &View) -> Run {
    let correct = view.servers.iter().map(|it| Command::MakeMistakes { server: it.id, mistakes: Mistakes::NONE });

    let mut run = run.clone();
    run.commands.extend(correct.map(|command| Timed { at, command }));
    Timed::sort(&mut run.commands);
    run
}
