//! "Make it lie": people attack a cluster in which one rule is off, and then see the rule decide.
//!
//! An attack is a row of [phases](Phase). Time stops at the end of each one, and people go on or back. `strike` has the
//! moves of an open attack, and [`aftermath`](crate::state::learn::attack::aftermath) the steps between the phases. The other files
//! only read: they describe the damage, the decision, the marks in the logs, a dead end, and the reason for a move.

pub(crate) mod aftermath;
pub(crate) mod damage;
mod dead_end;
pub(crate) mod explanation;
#[cfg(test)]
mod following_tests;
pub(crate) mod ledger;
pub(crate) mod reasons;
#[cfg(test)]
mod screen;
#[cfg(test)]
mod sentence_tests;
mod strike;
#[cfg(test)]
mod tests;

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::View;
use raftarium_sim::core::{Instant, Mistake, Reason, Skipped};
use raftarium_sim::levels::{Compared, Decision, Level, LevelError, Move, Moves, TimedMove, Tools};

use self::damage::Damage;
use self::explanation::{Step, StepKind};
pub(crate) use self::strike::Prey;
use crate::facts::promise::Promise;
use crate::state::{Shelf, Wanted};

/// Without a move for this simulated time, the clock slows down to [`IDLE`]. So terms stay small while people read.
const READING: Duration = Duration::from_millis(320);
/// The simulated time per second.
const IDLE: Duration = Duration::from_millis(5);
/// The least simulated time per second while people only watch. At the shared pace alone, a few elections take a minute.
const WATCHING: Duration = Duration::from_millis(40);
/// The most seconds for the known part of a run that people only watch.
const WATCHING_SECONDS: u32 = 8;

/// An attack on the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Attack {
    pub(crate) level: Rc<Level>,
    /// The level for the next attempt, while a link plays the first edition.
    current: Option<Rc<Level>>,
    /// The file name without `.json`, if the level comes with the page.
    pub(crate) name: Option<String>,
    pub(crate) moves: Moves,
    pub(crate) by: By,
    /// The position of the displayed hint.
    pub(crate) hint: Option<usize>,
    pub(crate) phase: Phase,
    /// Whether the time has reached the [end](Self::ends) of the phase.
    pub(crate) is_over: bool,
    /// The message that gets lost as soon as one is on its way.
    pub(crate) waits_for: Option<Prey>,
    /// A lost message that does no harm. A link can't have such a move, so the attack ends with it.
    missed: Option<Prey>,
    /// The reason why the attempt has reached a dead end.
    failure: Option<&'static str>,
    /// Whether the steps of the level have cut the network.
    pub(crate) has_cuts_at_first: bool,
    /// `None` until the cluster has broken a promise.
    pub(crate) damage: Option<Rc<Damage>>,
    /// `None` until people ask for it, or if the damage has none.
    pub(crate) decision: Option<Rc<Decision>>,
    /// The steps that explain the decision, and the position of the displayed step.
    pub(crate) steps: Rc<[Step]>,
    pub(crate) step: usize,
}

/// The attacker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum By {
    /// The person at this page.
    You,
    /// The person who has shared the link.
    Link,
    /// The page, which shows the solution.
    Page,
}

/// The phases of an attack, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// People make their moves.
    Open,
    /// Known moves play, and stop before the one at this position. After the last one, they play up to the damage.
    Before(usize),
    /// The moment at which the cluster breaks its promise.
    Damage,
    /// The consequence of the damage. A damage that doesn't spread has no such phase.
    Loss,
    /// The moment at which the rule would have prevented the damage, in several steps.
    Decision,
    /// The run from the decision on, with the rule and its reason.
    WithRule,
}

/// The part of Raft that a level is about. The logs have remarks about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    Votes,
    Disk,
    Requests,
    Members,
    Other,
}

/// A level that is ready to be attacked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OpenedLevel {
    pub(crate) level: Level,
    pub(crate) name: Option<String>,
    /// The moves of a shared attack.
    pub(crate) moves: Moves,
    /// The level on which these moves were made, if it differs from `level`.
    pub(crate) first_edition: Option<Level>,
}

/// The version of a level that the moves of a link belong to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LevelEdition {
    /// Links without an `edition`, in whose runs the client writes all the time.
    First,
    Second,
}

impl OpenedLevel {
    /// Returns a level that doesn't come with the page.
    pub(crate) fn new(level: Level) -> Self {
        Self { level, name: None, moves: Moves::default(), first_edition: None }
    }

    /// Reads the file of a level that comes with the page, for the moves of `wanted`.
    pub(crate) fn read(text: &str, name: String, wanted: &Wanted) -> Result<Self, LevelError> {
        let mut opened = Self { name: Some(name), moves: wanted.moves.clone(), ..Self::new(Level::read(text)?) };
        if wanted.moves_edition == LevelEdition::First && !wanted.moves.0.is_empty() {
            opened.first_edition = Level::read_first_edition(text)?;
        }
        Ok(opened)
    }
}

/// The decisions of an attacker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum AttackAction {
    Strike(Move),
    /// Loses the next message of this kind.
    Lose(Prey),
    /// Skips a short time of an open attack, or the rest of another phase.
    Skip,
    /// Starts the level again.
    Restart,
    /// Shows the next hint, and after the last one none.
    Hint,
    /// Goes to the end of the phase, to the next phase, or to the next station of the path. In an open attack, shows
    /// the solution, or goes on if there is none.
    Next,
    /// Goes to the end of the previous phase.
    Back,
}

impl Attack {
    fn new(level: Rc<Level>) -> Self {
        Self {
            level,
            current: None,
            name: None,
            moves: Moves::default(),
            by: By::You,
            hint: None,
            phase: Phase::Open,
            is_over: false,
            waits_for: None,
            missed: None,
            failure: None,
            has_cuts_at_first: false,
            damage: None,
            decision: None,
            steps: Rc::default(),
            step: 0,
        }
    }

    /// Returns the attack on a level. If the level has come with moves, they play first.
    pub(in crate::state) fn of_level(OpenedLevel { level, name, moves, first_edition }: OpenedLevel) -> Self {
        let mut open = Self { name, ..Self::new(Rc::new(level)) };
        if let Some(first) = first_edition {
            open.current = Some(std::mem::replace(&mut open.level, Rc::new(first)));
        }

        match moves.0.len() {
            0 => open,
            count => Self { by: By::Link, phase: Phase::Before(count), moves, ..open },
        }
    }

    /// Remembers `view` as the cluster before the first move.
    pub(in crate::state) fn started_at(self, view: &View) -> Self {
        Self { has_cuts_at_first: !view.cuts.is_empty(), ..self }
    }

    /// Returns the same level before any move.
    pub(in crate::state) fn afresh(&self) -> Self {
        let Self { level, current, name, hint, .. } = self.clone();
        Self { name, hint, ..Self::new(current.unwrap_or(level)) }
    }

    pub(in crate::state) fn show_next_hint(&mut self) {
        let next = self.hint.map_or(0, |shown| shown + 1);
        self.hint = (next < self.level.hints.len()).then_some(next);
    }

    /// Whether Next leaves the attack.
    pub(crate) fn is_finished(&self) -> bool {
        match self.phase {
            Phase::Open => self.fewest().is_none(),
            Phase::Damage | Phase::Loss => self.has_lied() && self.level.off.is_none(),
            Phase::WithRule => self.is_over,
            Phase::Before(_) | Phase::Decision => false,
        }
    }

    /// Whether the displayed moment shows the whole damage.
    pub(crate) fn has_lied(&self) -> bool {
        match self.phase {
            Phase::Damage => self.damage.as_ref().is_some_and(|damage| !damage.spreads()),
            Phase::Loss => self.is_over,
            Phase::Open | Phase::Before(_) | Phase::Decision | Phase::WithRule => false,
        }
    }

    /// Returns the mistake that stands for the missing rule.
    pub(crate) fn mistake(&self) -> Option<Mistake> {
        self.level.run.setup.raft.mistakes.iter().next()
    }

    pub(crate) fn topic(&self) -> Topic {
        use Mistake::*;
        match self.mistake() {
            Some(WinWithoutMajority | VoteBeforeDurable | CountVotesOfEarlierTerms | TakeHigherTermForVote) => {
                Topic::Votes
            }
            Some(AcknowledgeBeforeFsync | AcknowledgeBeforeTermDurable) => Topic::Disk,
            Some(RetryWithoutSession) => Topic::Requests,
            Some(ConfigurationOnApply | ChangeBeforeTermCommitted | LeaveJointTwice) => Topic::Members,
            _ => Topic::Other,
        }
    }

    /// Returns the tools that are left.
    pub(crate) fn tools(&self) -> Tools {
        if self.missed.is_some() { Tools::default() } else { self.level.tools.after(&self.moves) }
    }

    /// Whether people choose the message to lose. Only a lost answer can win, and they should find that out.
    pub(crate) fn offers_prey(&self) -> bool {
        self.topic() == Topic::Requests
    }

    /// Returns the smallest number of moves. `None` if nobody knows one.
    pub(crate) fn fewest(&self) -> Option<usize> {
        Some(self.level.solution.0.len()).filter(|count| *count > 0)
    }

    /// Returns the moves up to `now`.
    pub(crate) fn moves_until(&self, now: Instant) -> &[TimedMove] {
        let made = match self.phase {
            Phase::Open => self.moves.0.len(),
            _ => self.moves.0.partition_point(|timed| self.level.at(timed.after) <= now),
        };
        &self.moves.0[..made]
    }

    /// Whether the attack is open, and people have not done anything yet.
    pub(crate) fn is_untouched(&self) -> bool {
        self.phase == Phase::Open && self.moves.0.is_empty() && self.waits_for.is_none() && self.missed.is_none()
    }

    /// Whether the caption has the sentence of the lab, which tells what follows from the moves so far.
    pub(crate) fn tells_story(&self) -> bool {
        self.phase == Phase::Open && !self.is_untouched()
    }

    /// Whether the clock waits until people choose a message to lose. The client has only a few requests.
    pub(in crate::state) fn waits_for_choice(&self) -> bool {
        self.offers_prey() && self.is_untouched()
    }

    /// Returns the displayed step of the decision.
    pub(crate) fn shown_step(&self) -> Option<&Step> {
        if self.phase == Phase::Decision { self.steps.get(self.step) } else { None }
    }

    /// Returns the logs as a text for the whiteboard, while the displayed step checks a rule about logs.
    pub(crate) fn compared_logs(&self) -> Option<String> {
        let decision = self.decision.as_ref()?;
        let is_about_logs = match &decision.compared {
            Compared::Skipped(Skipped::Previous { .. }) | Compared::Forbidden { reason: Reason::Logs { .. }, .. } => {
                true
            }
            // With a majority of copies, the rule compares the entry's term.
            Compared::Forbidden { reason: Reason::Copies { copies, .. }, .. } => copies.is_majority(),
            _ => false,
        };
        if is_about_logs && self.shown_step()?.kind == StepKind::Check { decision.whiteboard() } else { None }
    }

    pub(crate) fn has_next_step(&self) -> bool {
        self.step + 1 < self.steps.len()
    }

    /// Searches for the decision, and goes to its first step.
    pub(in crate::state) fn find_decision(&mut self) {
        self.step = 0;
        if let (Some(damage), None) = (&self.damage, &self.decision)
            && let Some(decision) = Decision::find(&damage.run, self.level.begins, damage.at)
        {
            self.steps = explanation::explain(&decision, damage).into();
            self.decision = Some(Rc::new(decision));
        }
    }

    /// Returns the damage, if the displayed moment has it.
    pub(crate) fn shown_damage(&self) -> Option<&Damage> {
        self.damage.as_deref().filter(|_| matches!(self.phase, Phase::Damage | Phase::Loss))
    }

    /// Returns the promise that the attack has broken, or else the promise that a saved write stays.
    pub(crate) fn promise(&self) -> Promise {
        self.damage.as_ref().map_or(Promise::Saved, |damage| damage.harm.promise())
    }

    /// Returns the time at which the phase stops. `None` if it goes on until the cluster breaks its promise.
    pub(crate) fn ends(&self) -> Option<Instant> {
        if let Phase::Before(next) = self.phase
            && next < self.moves.0.len()
        {
            return self.just_before(next);
        }

        let damage = self.damage.as_ref()?;
        match self.phase {
            Phase::Open => None,
            Phase::Before(_) | Phase::Damage => Some(damage.at),
            Phase::Loss => Some(damage.loss.as_ref()?.until),
            Phase::Decision => Some(self.decision.as_ref()?.at),
            Phase::WithRule => Some(self.decision.as_ref().map_or(damage.settles(), |decision| decision.until)),
        }
    }

    /// Returns the last moment before the move at this position.
    fn just_before(&self, position: usize) -> Option<Instant> {
        let timed = self.moves.0.get(position)?;
        Some(self.level.at(timed.after.saturating_sub(Duration::from_micros(1))))
    }

    /// Returns the time from which the run with the rule plays.
    pub(in crate::state) fn parts(&self) -> Instant {
        /// People see the message arrive that leads to the decision.
        const RUN_UP_MICROS: u64 = 8_000;
        let before = |at: Instant| Instant::from_micros(at.as_micros().saturating_sub(RUN_UP_MICROS));
        self.decision.as_ref().map_or(self.level.begins, |decision| before(decision.at))
    }

    /// Returns the part of a link that repeats the moves.
    pub(crate) fn moves_in_link(&self) -> String {
        let edition = if self.current.is_some() { "" } else { "&edition=2" };
        format!("moves={}{edition}", self.moves)
    }

    /// Returns the link to the attack. `None` if its level doesn't come with the page.
    pub(crate) fn link(&self) -> Option<String> {
        let name = self.name.as_ref()?;
        let moves = if self.phase == Phase::Open { String::new() } else { format!("&{}", self.moves_in_link()) };
        Some(format!("#{}={name}{moves}", Shelf::Attacks.one()))
    }

    /// Adapts the simulated `step` that the shared pace has chosen for a frame that takes `real` time.
    pub(in crate::state) fn adjust(&self, step: Duration, now: Instant, real: Duration) -> Duration {
        let at_speed = |per_second: Duration| per_second.mul_f64(real.as_secs_f64());
        let length = match self.phase {
            Phase::Open if self.is_untouched() && now > self.level.begins + READING => return step.min(at_speed(IDLE)),
            Phase::Open | Phase::Damage | Phase::Loss | Phase::Decision => return step,
            Phase::Before(_) => self.moves.last(),
            Phase::WithRule => self.ends().map_or(Duration::ZERO, |end| end.since(self.parts())),
        };
        step.max(at_speed(WATCHING.max(length / WATCHING_SECONDS)))
    }
}
