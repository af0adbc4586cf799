//! The methods of `Simulation` for operators.

use core::time::Duration;

use raftarium_sim::ops::PlanError;
use raftarium_sim::outlook::writes::{self, Search};
use raftarium_sim::swarm::bench::{Bench, CLIENTS, Tuning};
use raftarium_sim::swarm::hindsight::Moment;
use raftarium_sim::swarm::operator::{self, Operator, Turn};
use raftarium_sim::{RUN_END, SetupError, World, hindsight};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::boundary::{from_js, to_js};
use crate::failure::{ErrorCode, Failure};
use crate::results::{ElectionTimes, Hindsight, Losses, Plan, TakenStep, TurningPoint};
use crate::simulation::Simulation;

/// The interval between two looks at the cluster.
const LOOK: Duration = Duration::from_millis(20);
/// A plan fails if it takes longer.
const PLAN_MAX: Duration = Duration::from_secs(60);
/// The number of futures of each moment.
const FUTURES: u32 = 40;
/// The number of crashes for each range of election timeouts.
const CRASHES: u64 = 100;

#[wasm_bindgen]
impl Simulation {
    /// Returns the losses that the cluster survives now. It crashes servers in copies of the run, and writes there.
    #[wasm_bindgen(unchecked_return_type = "Losses")]
    pub fn losses(&self) -> JsValue {
        let margin = Search::new(self.timeline.world()).finish();
        to_js(&Losses { spare: margin.spare(), words: margin.to_string() })
    }

    /// Returns the safest order of steps that replaces or restarts servers.
    ///
    /// @throws {RaftariumError} `malformed-options`, or `unsafe-plan` if the steps would stop writes, or would wait for
    /// a server that can't get the log.
    #[wasm_bindgen(unchecked_return_type = "Plan")]
    pub fn plan(&self, #[wasm_bindgen(unchecked_param_type = "Goal")] goal: &JsValue) -> Result<JsValue, Failure> {
        let goal: operator::Goal = from_js(goal, ErrorCode::MalformedOptions)?;
        refuse_obstacle(&goal, self.timeline.world())?;
        let plan = goal.plan(&writes::status(self.timeline.world()))?;
        let steps = plan.steps.iter().map(ToString::to_string).collect();
        Ok(to_js(&Plan { steps, spare: plan.spare }))
    }

    /// Replaces or restarts servers step by step, while simulated time passes. Before each step, it checks the cluster
    /// and plans again. Returns the steps.
    ///
    /// @throws {RaftariumError} `malformed-options`, or `unsafe-plan` if the next step would stop writes, or if the plan
    /// takes longer than a simulated minute. The simulation then stays at that moment.
    #[wasm_bindgen(js_name = carryOut, unchecked_return_type = "TakenStep[]")]
    pub fn carry_out(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Goal")] goal: &JsValue,
    ) -> Result<JsValue, Failure> {
        let mut operator = Operator::new(from_js(goal, ErrorCode::MalformedOptions)?);
        refuse_obstacle(operator.goal(), self.timeline.world())?;
        let end = (self.timeline.now() + PLAN_MAX).min(RUN_END);
        let mut taken: Vec<TakenStep> = Vec::new();
        self.reproduction.watch();
        while self.timeline.now() < end {
            let now = self.timeline.now();
            match operator.next(now, &writes::status(self.timeline.world())) {
                Turn::Done => return Ok(to_js(&taken)),
                Turn::Refused(error) => return Err(error.into()),
                Turn::Wait => {}
                Turn::Take(step, commands) => {
                    let words = step.to_string();
                    if taken.last().is_none_or(|last| last.words != words) {
                        taken.push(TakenStep { at: now, words });
                    }
                    for command in commands {
                        // The cluster can change between the look and the command. The operator then looks again.
                        let _ = self.timeline.dispatch(command);
                    }
                }
            }
            self.timeline.advance(LOOK);
        }
        Err(Failure::new(ErrorCode::UnsafePlan, "the plan is not complete after a simulated minute"))
    }

    /// Finds the events that made the run go wrong: before each of them, the bad outcome was less likely. The outcome is
    /// the first broken rule, 5 seconds without a lasting leader, or no majority now. Returns `null` if there is none.
    ///
    /// This repeats the run many times, and can take half a minute. Call it in a worker.
    #[wasm_bindgen(unchecked_return_type = "Hindsight | null")]
    pub fn hindsight(&self) -> Result<JsValue, Failure> {
        let bad = |moment: &Moment| {
            let bad = (0..FUTURES).filter(|&future| moment.ends_badly(future.into())).count();
            Some(u32::try_from(bad).unwrap_or(FUTURES))
        };
        let found = hindsight::find(&self.timeline.run(), self.timeline.now(), FUTURES, bad)?;
        let Some(found) = found else { return Ok(JsValue::NULL) };
        let share = |bad: u32| f64::from(bad) / f64::from(FUTURES);
        let turns = found.turns.into_iter().map(|turn| TurningPoint {
            at: turn.at,
            words: turn.words.into_iter().next().unwrap_or_default(),
            before: share(turn.bad.0),
            after: share(turn.bad.1),
        });
        Ok(to_js(&Hindsight { outcome: found.outcome.words(), at: found.at, turns: turns.collect() }))
    }

    /// Crashes leaders, and measures the time without a leader for several election timeouts.
    ///
    /// @throws {RaftariumError} `malformed-options`, `not-a-number` or `out-of-range`.
    #[wasm_bindgen(js_name = benchElections, unchecked_return_type = "ElectionTimes[]")]
    pub fn bench_elections(
        #[wasm_bindgen(unchecked_optional_param_type = "BenchOptions")] options: &JsValue,
    ) -> Result<JsValue, Failure> {
        let bench = bench(options)?;
        let measure = |timeouts: raftarium_sim::ops::Timeouts| {
            let mut times = (0..CRASHES).map(|seed| bench.downtime(timeouts, seed)).collect::<Result<Vec<_>, _>>()?;
            times.sort_unstable();
            Ok(ElectionTimes {
                election_timeout_min: timeouts.election_timeout_min,
                election_timeout_max: timeouts.election_timeout_max,
                times: times.into_iter().map(Duration::from_micros).collect(),
            })
        };
        Ok(to_js(&bench.ranges().into_iter().map(measure).collect::<Result<Vec<_>, SetupError>>()?))
    }

    /// Measures writes per second and latency as the number of clients rises, with and without batching and pipelining.
    ///
    /// @throws {RaftariumError} `malformed-options`, `not-a-number` or `out-of-range`.
    #[wasm_bindgen(js_name = benchWrites, unchecked_return_type = "WriteTimes[]")]
    pub fn bench_writes(
        #[wasm_bindgen(unchecked_optional_param_type = "BenchOptions")] options: &JsValue,
    ) -> Result<JsValue, Failure> {
        let bench = bench(options)?;
        let all = Tuning::ALL.into_iter().flat_map(|tuning| CLIENTS.map(|clients| (tuning, clients)));
        let measure = |(tuning, clients)| bench.load(tuning, clients);
        Ok(to_js(&all.map(measure).collect::<Result<Vec<_>, SetupError>>()?))
    }
}

fn refuse_obstacle(goal: &operator::Goal, world: &World) -> Result<(), Failure> {
    let Some(obstacle) = goal.obstacle(world) else { return Ok(()) };
    Err(Failure::new(ErrorCode::UnsafePlan, format!("there is no safe plan: {}", obstacle.words)))
}

fn bench(options: &JsValue) -> Result<Bench, Failure> {
    if options.is_undefined() {
        return Ok(Bench::default());
    }
    from_js(options, ErrorCode::MalformedOptions)
}

impl From<PlanError> for Failure {
    fn from(error: PlanError) -> Self {
        Self::new(ErrorCode::UnsafePlan, format!("there is no safe plan: {error}"))
    }
}
