//! Converts a run to a scenario. Commands become steps, and the state at the end becomes conditions.
//!
//! In a figure, a reader sees the text of a step while the run plays up to that step, and through the steps without a text that
//! follow it. So each caption of a figure gets a step of its own, right after its event, and never announces it too early.

mod seen;

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Event, Instant, NodeId, Role, Term};

use super::condition::Condition;
use super::{Act, Group, LENGTH_MAX, Scenario, Step, VERSION, World, markup};
use crate::model::command::Timed;
use crate::model::name::{Ms, Name};
use crate::model::rule::Rule;
use crate::model::run::{Run, RunError};
use crate::model::trace::{RecordId, TraceEvent};
use crate::story::{Line, Story, Topic, commanded, count};
use crate::timeline::Timeline;

/// The number of conditions of the end that the field `look` repeats.
const LOOKED_AT: usize = 3;

/// The error for a run that cannot be converted to a scenario.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Untold {
    /// The run is too long for a scenario.
    #[error("the run lasts until {given}, but a scenario can last only {} s", LENGTH_MAX.as_secs())]
    TooLong {
        /// The given end of the scenario.
        given: Instant,
    },
    /// The run cannot be replayed.
    #[error("{0}")]
    Run(RunError),
}

impl From<RunError> for Untold {
    fn from(error: RunError) -> Self {
        Self::Run(error)
    }
}

impl Scenario {
    /// Converts `run` to a scenario that ends at `until`, inclusive. Commands become steps, elections along the way
    /// become expectations, and the state at the end becomes the final conditions. The scenario [plays](Self::play) to
    /// the same trace.
    ///
    /// Commands after `until` are left out. A run has no `title`, `chapter`, `look` or captions, so the generated
    /// ones should be rewritten.
    pub fn of_run(run: &Run, until: Instant) -> Result<Self, Untold> {
        Self::convert(run, until, Captions::OfElections)
    }

    /// Like [`of_run`](Self::of_run), but with the captions of a figure.
    #[doc(hidden)]
    pub fn figure_of_run(run: &Run, until: Instant) -> Result<Self, Untold> {
        Self::convert(run, until, Captions::AfterEachEvent)
    }

    fn convert(run: &Run, until: Instant, captions: Captions) -> Result<Self, Untold> {
        if until > Instant::ZERO + LENGTH_MAX {
            return Err(Untold::TooLong { given: until });
        }
        let commands = run.commands.iter().filter(|timed| timed.at <= until).cloned().collect();
        let timeline = Timeline::replay(Run { setup: run.setup.clone(), commands })?;

        // A step can't come before the commands of the very first moment.
        let has_opening =
            captions == Captions::AfterEachEvent && run.commands.first().is_none_or(|first| first.at > Instant::ZERO);
        let mut teller = Teller {
            timeline,
            story: Story::default(),
            steps: Vec::new(),
            captions,
            caption: has_opening.then(|| "The servers start.".into()),
            elected: Vec::new(),
            open: None,
        };
        let commands = teller.timeline.commands().to_vec();
        for together in commands.chunk_by(|one, next| one.at == next.at) {
            teller.act(together);
        }
        let Teller { timeline, steps, .. } = teller.end(until);
        let end = seen::seen(&timeline);
        let Run { setup, .. } = run;
        let mut broken: Vec<Rule> = Vec::new();
        for violation in timeline.world().violations() {
            if !broken.contains(&violation.rule) {
                broken.push(violation.rule);
            }
        }
        Ok(Self {
            version: VERSION,
            number: 0,
            title: format!("{}, seed {}", count(setup.servers.into(), "server", "servers"), setup.seed),
            group: Group::of(commands.iter().map(|timed| &timed.command)),
            chapter: String::from("a saved run"),
            look: look(&end, &broken),
            #[cfg(feature = "lessons")]
            lesson: 0,
            world: World::of(setup),
            steps,
            end,
            broken,
            ending: None,
            missing: None,
        })
    }
}

/// Returns the text for the field `look`: a description of the end.
fn look(end: &[Condition], broken: &[Rule]) -> String {
    let rules = (!broken.is_empty()).then(|| Condition::Broken(broken.to_vec()).words());
    let words: Vec<String> = rules.into_iter().chain(end.iter().take(LOOKED_AT).map(Condition::words)).collect();
    format!("At the end: {}.", words.join("; "))
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Captions {
    /// The page tells the commands of a scenario by itself.
    OfElections,
    AfterEachEvent,
}

/// The state of a conversion, which replays the run.
struct Teller {
    timeline: Timeline,
    story: Story,
    steps: Vec<Step>,
    captions: Captions,
    /// The caption for the last step. It waits, because further acts can join that step.
    caption: Option<String>,
    /// The elections that were won, but have no step yet.
    elected: Vec<(NodeId, Term)>,
    /// The time of the last act, if an act one microsecond later can join its step.
    open: Option<Instant>,
}

impl Teller {
    /// Adds the next commands, which all have the same time.
    fn act(&mut self, together: &[Timed]) {
        let Some(at) = together.first().map(|timed| timed.at) else { return };
        let before = at.as_micros().checked_sub(1).map(Instant::from_micros);
        if let Some(before) = before {
            self.pass(before);
        }
        // A person who pauses and acts gives a single command, one microsecond after the time of its step. Runs that were
        // drawn have round times.
        let after = before.filter(|_| together.len() == 1 && at.as_micros() % 1_000 != 0);
        let acts: Vec<Act> = together.iter().map(|timed| self.carry_out(timed, after.is_some())).collect();
        match (after, self.steps.last_mut()) {
            (Some(after), Some(step)) if self.open == Some(after) => step.acts.extend(acts),
            (Some(after), _) => self.push(Step { at: Some(ms(after)), acts, ..Step::default() }),
            (None, _) => self.push(Step { at: Some(ms(at)), first: true, acts, ..Step::default() }),
        }
        self.open = after.map(|_| at);
        if self.captions == Captions::AfterEachEvent {
            self.caption = together.last().map(|timed| self.describe(timed));
        }
    }

    /// Returns the sentence of the lab for the action that has ended with this command.
    fn describe(&mut self, Timed { at, command }: &Timed) -> String {
        self.story.follow(&self.timeline);
        let told = self.story.finished().rfind(|line| line.topic == Topic::Change && line.at == *at);
        let sentence = told.map_or_else(|| commanded(command), Line::lead);

        // A key or a value must not become the mark-up of a caption.
        if markup::plain(&sentence) == sentence { sentence } else { "A client sends a request.".into() }
    }

    /// Adds a step, after the caption for the previous one.
    fn push(&mut self, step: Step) {
        self.steps.extend(self.caption.take().map(|say| Step { say: Some(say), ..Step::default() }));
        self.steps.push(step);
    }

    /// Executes the next event, which is this command, and returns it as an act.
    fn carry_out(&mut self, Timed { command, .. }: &Timed, asked_before: bool) -> Act {
        let act = Act::from(command.clone());
        let possible = !asked_before || self.timeline.world().check(command).is_ok();
        let place = self.step();
        let refused = |what: &TraceEvent| matches!(what, TraceEvent::CommandRefused { .. });
        let refused = self.timeline.record(place).is_some_and(|record| refused(&record.what));
        if possible && !refused { act } else { Act::Try(Box::new(act)) }
    }

    /// Runs the world up to `until`, inclusive, and adds a step for each election. No command is due in this period.
    fn pass(&mut self, until: Instant) {
        self.tell_elections();
        while self.timeline.world().next_event_at().is_some_and(|next| next <= until) {
            self.step();
            self.tell_elections();
        }
        self.timeline.seek(until);
    }

    /// Executes the next event and returns the position of its first record.
    fn step(&mut self) -> RecordId {
        let place = RecordId(self.timeline.world().record_count());
        self.timeline.step_forward();
        let elected = self.timeline.records_from(place).iter().filter_map(|record| {
            let TraceEvent::Node { server, event: Event::BecameLeader { term } } = record.what else { return None };
            Some((server, term))
        });
        self.elected.extend(elected);
        place
    }

    fn tell_elections(&mut self) {
        if self.elected.is_empty() {
            return;
        }
        // Other events of this time may still depose the new leader.
        self.timeline.seek(self.timeline.now());
        let at = self.timeline.now();
        for (server, term) in core::mem::take(&mut self.elected) {
            let mut servers = self.timeline.world().servers().iter();
            let node = servers.find(|known| known.id == server).and_then(|known| known.node());
            if node.is_some_and(|node| node.role() == Role::Leader) {
                let expect = [Condition::Leads(Name(server))].into();
                let (say, later) = match self.captions {
                    Captions::OfElections => (Some(format!("{server} is the leader of term {term}.")), None),
                    Captions::AfterEachEvent => (None, Some(format!("{server} has won the election for term {term}."))),
                };
                self.push(Step { at: Some(ms(at)), say, expect, ..Step::default() });
                self.caption = later;
                self.open = None;
            }
        }
    }

    fn end(mut self, until: Instant) -> Self {
        self.pass(until);
        self.push(Step { at: Some(ms(until)), ..Step::default() });
        self
    }
}

fn ms(at: Instant) -> Ms {
    Ms(at.since(Instant::ZERO))
}
