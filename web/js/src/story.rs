//! The methods of `Simulation` that tell its story, and play it at the pace of that story.

use core::time::Duration;

use raftarium_sim::core::{Instant, Settings};
use raftarium_sim::panel::Labels;
use raftarium_sim::scenario::{Played, Scenario};
use raftarium_sim::stage::pace::{NEVER, Text};
use raftarium_sim::stage::speech::{self, Cargo};
use raftarium_sim::stage::{Headline, Narrator};
use raftarium_sim::story::{self, Counts};
use raftarium_sim::{Command, Request, Timeline, View};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::boundary::{time, to_js};
use crate::failure::Failure;
use crate::results::{Meter, MeterRow, Story, StoryClient, StoryMessage};
use crate::simulation::Simulation;

/// A longer frame counts as this long, so that a page in the background continues where it stopped.
const FRAME_MAX: Duration = Duration::from_millis(100);

/// The times of a step of a scenario.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StepTimes {
    at: Instant,
    /// The time at which a picture rests below the text of the step.
    rests: Instant,
}

#[wasm_bindgen]
impl Simulation {
    /// Tells what is happening now, with the sentence and the meter of the Raftarium page. The result is a copy and never
    /// changes. The first call reads the history, and later calls read only the new events.
    #[wasm_bindgen(unchecked_return_type = "Story")]
    pub fn story(&mut self) -> Result<JsValue, Failure> {
        let (narrator, timeline) = self.narrate()?;
        let (headline, view) = narrator.follow(timeline);
        let (meter, request) = (headline.meter.as_deref(), view.requests.last());
        Ok(to_js(&told(timeline, view, headline, meter, request, &Labels::default())))
    }

    /// Goes forward by one frame of an animation, at a pace at which people can read the sentences of `story`. The
    /// simulation is slow while votes or entries travel, and quick while it waits for a timeout. `duration` is the real time
    /// since the last frame. More than 100 ms count as 100 ms.
    ///
    /// @throws {RaftariumError} `not-a-number` or `out-of-range`.
    pub fn play(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Milliseconds")] duration: &JsValue,
    ) -> Result<(), Failure> {
        let step = self.frame(duration, Text::Headline)?;
        self.advance(&to_js(&step))
    }

    /// Returns both times of each step of the scenario, for `element/source.js`.
    #[wasm_bindgen(js_name = _stepTimes, skip_typescript)]
    pub fn times_of_steps(&self) -> JsValue {
        to_js(&Vec::from_iter(self.steps.iter().map(|step| vec![step.at, step.rests])))
    }

    /// Plans the pace of a lesson's beat, for `element/player.js`.
    #[wasm_bindgen(js_name = _planBeat, skip_typescript)]
    pub fn plan_beat(&mut self, caption: &JsValue, until: &JsValue) -> Result<(), Failure> {
        let caption = caption.as_string().unwrap_or_default();
        let (timeline, until) = (&self.timeline, Instant::from_micros(time(until, "the time")?));
        self.narrator.get_or_insert_with(|| Box::new(Narrator::new(timeline))).plan(timeline, &caption, until);
        Ok(())
    }

    /// Returns the simulated time for a frame of the planned beat, for `element/player.js`.
    #[wasm_bindgen(js_name = _stepOfBeat, skip_typescript)]
    pub fn step_of_beat(&mut self, duration: &JsValue) -> Result<JsValue, Failure> {
        Ok(to_js(&self.frame(duration, Text::Caption)?))
    }

    /// Gives the usual timers to the servers whose elections a lesson has switched off, for `element/player.js`.
    #[wasm_bindgen(js_name = _allowElections, skip_typescript)]
    pub fn allow_elections(&mut self) -> Result<(), Failure> {
        let Settings { election_timeout_min, election_timeout_max, heartbeat_interval, .. } = Settings::default();
        for server in self.timeline.world().view_without_data(0).servers {
            let own = self.timeline.world().settings(server.id).filter(|own| own.election_timeout_min >= NEVER);
            let Some(own) = own.cloned() else { continue };

            let settings = Box::new(Settings { election_timeout_min, election_timeout_max, heartbeat_interval, ..own });
            self.timeline.dispatch(Command::Configure { server: server.id, settings })?;
        }
        self.reproduction.settle(self.timeline.commands());
        Ok(())
    }
}

impl Simulation {
    fn frame(&mut self, duration: &JsValue, text: Text) -> Result<Duration, Failure> {
        let real = Duration::from_micros(time(duration, "the duration")?).min(FRAME_MAX);
        let (narrator, timeline) = self.narrate()?;
        Ok(narrator.frame(timeline, text, real))
    }
}

/// Returns the times of all steps. As on the page, a text also covers the waits of the steps without a text that follow it.
pub(crate) fn step_times(scenario: &Scenario, played: &Played) -> Vec<StepTimes> {
    let mut times = Vec::new();
    for (position, step) in played.reached.iter().enumerate() {
        let mut rests = played.end_of_effects(position);
        for (next, written) in played.reached.iter().zip(&scenario.steps).skip(position + 1) {
            if written.say.is_some() {
                break;
            }
            rests = next.at;
            if !next.commands.is_empty() {
                break;
            }
        }
        times.push(StepTimes { at: step.at, rests });
    }
    times
}

/// Returns the story of a moment with this count and this request.
pub(crate) fn told(
    timeline: &Timeline,
    view: &View,
    headline: &Headline,
    count: Option<&story::Meter>,
    request: Option<&Request>,
    labels: &Labels,
) -> Story {
    let cargo = Cargo::of(timeline, view);
    let drawn = view.packets.iter().filter(|packet| !cargo.refused.contains(&packet.id));
    let messages =
        drawn.map(|packet| StoryMessage { packet: packet.id, text: speech::translated(packet, view, &cargo, labels) });

    Story {
        sentence: headline.line.lead(),
        detail: headline.line.detail(),
        meter: count.map(meter),
        client: request.map(|request| client(request, labels)),
        messages: messages.collect(),
    }
}

fn meter(meter: &story::Meter) -> Meter {
    let counts = match meter.counts {
        Counts::Votes => "votes",
        Counts::PreVotes => "preVotes",
        Counts::Copies => "copies",
        Counts::Reach => "reach",
        _ => "group",
    };
    let rows = meter.rows().into_iter().map(|(name, group)| MeterRow {
        name,
        counted: group.counted.clone(),
        voters: group.voters,
        needed: group.needed,
        goal: group.goal().into(),
    });
    Meter { counts: counts.into(), label: meter.label.clone(), term: meter.term, rows: rows.collect() }
}

fn client(request: &Request, labels: &Labels) -> StoryClient {
    let (standing, outcome) = speech::outcome(request);
    let text = format!(
        "{} {}",
        speech::translated_command(&request.op, labels).trim_end_matches('?'),
        outcome.translated(labels)
    );
    StoryClient { id: request.client, text, status: standing.class().into() }
}
