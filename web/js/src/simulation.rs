//! The class `Simulation`. Its comments become the documentation of the TypeScript types.

use core::cell::OnceCell;
use core::time::Duration;

use raftarium_sim::scenario::{self, Scenario};
use raftarium_sim::stage::Narrator;
use raftarium_sim::{self as sim, RUN_END, Timeline};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::boundary::{from_js, number, time, to_js};
use crate::failure::{self, ErrorCode, Failure};
use crate::number::{MAX_SAFE, Seed, at_ms, integer, milliseconds};
use crate::panic::Reproduction;
use crate::read::read;
use crate::results::{Events, RuleInfo, ScenarioFailure, ScenarioOutcome, ViewOptions};
use crate::types::Checked;
use crate::value::Value;
use crate::{memory, partial, story};

/// A simulated Raft cluster whose time can go forward and back.
///
/// Time passes only when you call `advance`, `seek` or `stepForward`. `view` then returns the state of the cluster, and
/// `events` the history. All times are in milliseconds, with a precision of 0.001 ms.
///
/// An invalid call throws a `RaftariumError` and changes nothing. Section numbers such as §5.2 refer to the Raft paper.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Simulation {
    pub(crate) timeline: Timeline,
    pub(crate) reproduction: Reproduction,
    outcome: Option<ScenarioOutcome>,
    /// The link or the data from which the simulation was created.
    stored: Option<Box<sim::Stored>>,
    comparison: OnceCell<sim::Comparison>,
    /// The data of the servers that `shell/states.js` has.
    states: sim::StateDiffs,
    /// `None` until somebody asks for the story.
    pub(crate) narrator: Option<Box<Narrator>>,
    /// The times of the steps of the scenario.
    pub(crate) steps: Vec<story::StepTimes>,
}

#[wasm_bindgen]
impl Simulation {
    /// Creates a cluster at time 0.
    ///
    /// @throws {RaftariumError} `malformed-options`, `not-a-number` or `out-of-range` if an option is invalid;
    /// `no-randomness` if there is no seed and the system cannot provide a random one.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_optional_param_type = "SimulationOptions")] options: &JsValue,
    ) -> Result<Self, Failure> {
        memory::check()?;
        let mut options = if options.is_undefined() { Value::Map(Vec::new()) } else { options.into() };
        if let Value::Map(fields) = &mut options {
            fields.retain(|(name, value)| name != "seed" || *value != Value::Null);
        }
        let mut setup: sim::Setup = read(&options, ErrorCode::MalformedOptions)?;
        if options.field("seed").is_none() {
            setup.seed = draw_seed()?;
        }
        setup.clients_follow_leader |= options.field("clientsFollowLeader").is_none();
        Ok(Self::of(Timeline::new(setup)?))
    }

    /// Creates a simulation from the data of `toJSON`. It starts at time 0, and carries out the saved commands as time
    /// passes. `compareWithSaved` tells whether this version plays the run differently.
    ///
    /// @throws {RaftariumError} `malformed-run`, or the error of an invalid option or command in the run.
    #[wasm_bindgen(js_name = fromJSON)]
    pub fn from_json(#[wasm_bindgen(unchecked_param_type = "Run")] run: &JsValue) -> Result<Self, Failure> {
        memory::check()?;
        let Checked(run, check) = from_js(run, ErrorCode::MalformedRun)?;
        Self::of_stored(sim::Stored::new(run.into(), check))
    }

    /// Creates a simulation from an address that `toURL` or the web page created. It starts at time 0, and carries out the
    /// saved commands as time passes. The part from the `#` on is enough. The time in the address (`at=…`) is ignored.
    /// `compareWithSaved` tells whether this version plays the run differently.
    ///
    /// @throws {RaftariumError} `malformed-link`, or the error of an invalid command in the link.
    #[wasm_bindgen(js_name = fromURL)]
    pub fn from_url(#[wasm_bindgen(unchecked_param_type = "string")] link: &JsValue) -> Result<Self, Failure> {
        let allowed = "a string from `toURL()`";
        let text = link.as_string().ok_or_else(|| {
            let message = format!("the link is {}, but must be {allowed}", Value::from(link));
            Failure::new(ErrorCode::MalformedLink, message).given(Value::from(link)).allowed(allowed)
        })?;
        let stored = sim::Stored::from_link(&text).map_err(|error| {
            Failure::new(ErrorCode::MalformedLink, error.to_string()).given(Value::from(link)).allowed(allowed)
        })?;
        Self::of_stored(stored)
    }

    /// Creates a simulation from the text of a run that the web page saved, or of a replay file of `raftarium`. It starts at
    /// time 0, and carries out the saved commands as time passes. `compareWithSaved` tells whether this version plays the
    /// run differently. Traces open only on the page and in `raftarium replay`.
    ///
    /// @throws {RaftariumError} `malformed-run`, or the error of an invalid command in the file.
    #[wasm_bindgen(js_name = fromFile)]
    pub fn from_file(#[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue) -> Result<Self, Failure> {
        memory::check()?;
        let allowed = "the text of a saved run or of a replay file, but no trace";
        let refuse = |reason: String| {
            let message = format!("{reason}. `fromFile` takes {allowed}");
            Failure::new(ErrorCode::MalformedRun, message).given(Value::from(text)).allowed(allowed)
        };
        let text = text.as_string().ok_or_else(|| refuse(format!("the text is {}", Value::from(text))))?;
        Self::of_stored(sim::Stored::from_run_json(&text).map_err(|error| refuse(error.to_string()))?)
    }

    /// Tells whether this version plays the run of `fromJSON`, `fromURL` or `fromFile` like the version that saved it.
    /// Returns `null` for other simulations.
    ///
    /// The first call plays a copy of the saved run to the end of its check. The current time and later commands do not
    /// affect the result.
    #[wasm_bindgen(js_name = compareWithSaved, unchecked_return_type = "Comparison | null")]
    pub fn compare_with_saved(&self) -> Result<JsValue, Failure> {
        memory::check()?;
        Ok(to_js(&self.comparison()))
    }

    /// Plays a scenario and returns the simulation at its end. Pass the JSON text of the scenario's file. `outcome`
    /// contains the result. If a check of the scenario fails, the simulation stops at that moment.
    ///
    /// @throws {RaftariumError} `malformed-scenario`. The message contains the line and the reason.
    #[wasm_bindgen(js_name = fromScenario)]
    pub fn from_scenario(#[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue) -> Result<Self, Failure> {
        let malformed = |reason: String| {
            Failure::new(ErrorCode::MalformedScenario, reason)
                .given(Value::from(text))
                .allowed("the JSON text of a scenario")
        };
        let text = text
            .as_string()
            .ok_or_else(|| malformed("a scenario must be a string: the JSON text of its file".into()))?;
        let scenario = Scenario::from_json(&text).map_err(|error| malformed(error.to_string()))?;
        let played = scenario.play();
        let outcome = outcome(&scenario, &text, played.as_ref().err());
        let steps = played.as_ref().map(|played| story::step_times(&scenario, played)).unwrap_or_default();
        let timeline = match played {
            Ok(played) => played.timeline,
            Err(scenario::Failure { timeline: Some(timeline), .. }) => *timeline,
            Err(failure) => return Err(malformed(failure.to_string())),
        };
        Ok(Self { outcome: Some(outcome), steps, ..Self::of(timeline) })
    }

    /// The result of the scenario that created this simulation, or `null` if there was none. Later changes do not
    /// affect it.
    #[wasm_bindgen(getter, unchecked_return_type = "ScenarioOutcome | null")]
    pub fn outcome(&self) -> JsValue {
        to_js(&self.outcome)
    }

    /// Returns the safety rules that the simulation checks after every event, such as "A term has at most one leader."
    #[wasm_bindgen(unchecked_return_type = "RuleInfo[]")]
    pub fn rules() -> JsValue {
        to_js(&sim::Rule::ALL.map(RuleInfo).as_slice())
    }

    /// The random seed. The same seed and the same commands always produce the same run.
    #[wasm_bindgen(getter, unchecked_return_type = "Seed")]
    pub fn seed(&self) -> JsValue {
        to_js(&Seed(self.timeline.setup().seed))
    }

    /// The leader with the highest term, or `null` if no server leads.
    #[wasm_bindgen(getter, unchecked_return_type = "ServerId | null")]
    pub fn leader(&self) -> JsValue {
        to_js(&self.timeline.world().leader())
    }

    /// The current simulated time.
    #[wasm_bindgen(getter, unchecked_return_type = "Milliseconds")]
    pub fn now(&self) -> JsValue {
        to_js(&self.timeline.now())
    }

    /// The latest time that the current branch has reached. After a jump back, it is later than `now`.
    #[wasm_bindgen(getter, unchecked_return_type = "Milliseconds")]
    pub fn end(&self) -> JsValue {
        to_js(&self.timeline.end())
    }

    /// The hash of all events up to `now`: 16 hexadecimal digits. Equal runs have the same hash on every machine.
    #[wasm_bindgen(getter)]
    pub fn hash(&self) -> String {
        self.timeline.hash().into()
    }

    /// Carries out a command at once. The time moves forward by at most 0.001 ms, and the new time is returned. A
    /// change of links with different settings takes twice as long.
    ///
    /// In the past, this creates a new branch and switches to it. The old future stays available in `branches`.
    ///
    /// @throws {RaftariumError} `malformed-command`, or the reason why the command cannot be carried out.
    #[wasm_bindgen(unchecked_return_type = "Milliseconds")]
    pub fn dispatch(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Command")] command: &JsValue,
    ) -> Result<JsValue, Failure> {
        let at = self.timeline.world().earliest_command();
        let (command, more) = partial::commands(&command.into(), &self.timeline, at)?;
        self.tried(sim::Timed { at, command: command.clone() }, |timeline| timeline.dispatch(command))?;
        if !more.is_empty() {
            let next = self.timeline.world().earliest_command();
            self.schedule_all(next, more)?;
            self.timeline.seek(next);
        }
        Ok(to_js(&self.timeline.now()))
    }

    /// Returns the request with this ID, or `null` if there is none at the current time. Unlike `view`, it takes the same
    /// time in short and long runs.
    ///
    /// @throws {RaftariumError} `not-a-number` or `out-of-range`.
    #[wasm_bindgen(unchecked_return_type = "ClientRequest | null")]
    pub fn request(&self, #[wasm_bindgen(unchecked_param_type = "number")] id: &JsValue) -> Result<JsValue, Failure> {
        let id = usize::try_from(place(id, "the request ID", ErrorCode::OutOfRange)?).unwrap_or(usize::MAX);
        Ok(self.timeline.world().requests().get(id).map_or(JsValue::NULL, to_js))
    }

    /// Returns the state of the request that was queued at this time, for `shell/short.js`.
    #[wasm_bindgen(js_name = _queueStatus, skip_typescript)]
    pub fn queue_status(&self, at: &JsValue) -> Result<JsValue, Failure> {
        let at = sim::core::Instant::from_micros(time(at, "the time")?);
        Ok(to_js(&self.timeline.world().queue_status(at)))
    }

    /// Returns the number of requests, for `shell/short.js`.
    #[wasm_bindgen(js_name = _requestCount, skip_typescript)]
    pub fn request_count(&self) -> usize {
        self.timeline.world().requests().len()
    }

    /// Returns the client that a new request goes to, for `shell/short.js`: the wanted one, or else the first free one. Returns
    /// `undefined` if the request must wait. An invalid client is returned as it is, so that `dispatch` refuses it.
    #[wasm_bindgen(js_name = _sender, skip_typescript)]
    pub fn sender(&self, wanted: JsValue) -> JsValue {
        let mut free = self.timeline.world().free_clients().map(|client| f64::from(client.0));
        if wanted.is_null_or_undefined() {
            return free.next().into();
        }

        let exists = |id: &f64| id.fract() == 0.0 && (1.0..=f64::from(self.timeline.setup().clients)).contains(id);
        let is_busy = wanted.as_f64().filter(exists).is_some_and(|id| free.all(|other| other != id));
        if is_busy { JsValue::UNDEFINED } else { wanted }
    }

    /// Returns the servers that were isolated and have not got a link back, for `shell/short.js`. If that holds for all
    /// servers, it returns none.
    #[wasm_bindgen(js_name = _isolated, skip_typescript)]
    pub fn isolated(&self) -> JsValue {
        let mut away = Vec::new();
        for timed in self.timeline.commands().iter().take_while(|timed| timed.at <= self.timeline.now()) {
            match timed.command {
                sim::Command::Isolate { server } if !away.contains(&server) => away.push(server),
                sim::Command::Heal { from, to, .. } => away.retain(|server| *server != from && *server != to),
                sim::Command::HealAll | sim::Command::Partition { .. } => away.clear(),
                _ => {}
            }
        }
        if away.len() >= self.timeline.setup().servers as usize {
            away.clear();
        }
        to_js(&away)
    }

    /// Schedules a command for a later time. If the simulation has already gone beyond that time, this creates a new
    /// branch.
    ///
    /// A command that can never work throws an error at once. A command may also turn out to be impossible when its
    /// time comes, such as the crash of a server that is already down. It then leaves an event of type
    /// `commandRefused`.
    ///
    /// Omitted settings get the values that the commands so far lead to. So give changes in the order of their times.
    ///
    /// @throws {RaftariumError} `in-the-past`, `out-of-range` or `not-a-number` for the time; `malformed-command`, or
    /// the reason why the command can never be carried out.
    pub fn schedule(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Milliseconds")] at: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "Command")] command: &JsValue,
    ) -> Result<(), Failure> {
        let at = sim::core::Instant::from_micros(time(at, "the time")?);
        let (command, mut all) = partial::commands(&command.into(), &self.timeline, at)?;
        all.insert(0, command);
        self.schedule_all(at, all)
    }

    /// Goes forward by a number of simulated milliseconds.
    ///
    /// @throws {RaftariumError} `not-a-number` or `out-of-range`.
    pub fn advance(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Milliseconds")] duration: &JsValue,
    ) -> Result<(), Failure> {
        let duration = Duration::from_micros(time(duration, "the duration")?);
        let left = RUN_END.since(self.timeline.now());
        if duration > left {
            let given = milliseconds(duration);
            let allowed = format!("0 to {} ms", milliseconds(left));
            let message = format!("the duration is {given} ms, but must be {allowed}: a run ends after 24 hours");
            return Err(Failure::new(ErrorCode::OutOfRange, message).given(given).allowed(allowed));
        }
        memory::check()?;
        self.reproduction.watch();
        self.timeline.advance(duration);
        Ok(())
    }

    /// Goes forward or back to a time, and stops after all events of that moment.
    ///
    /// @throws {RaftariumError} `not-a-number` or `out-of-range`.
    pub fn seek(&mut self, #[wasm_bindgen(unchecked_param_type = "Milliseconds")] at: &JsValue) -> Result<(), Failure> {
        let at = sim::core::Instant::from_micros(time(at, "the time")?);
        if at > RUN_END {
            let allowed = format!("0 to {} ms", at_ms(RUN_END));
            return Err(failure::time(ErrorCode::OutOfRange, "the time", at, allowed));
        }
        memory::check()?;
        self.reproduction.watch();
        self.timeline.seek(at);
        Ok(())
    }

    /// Processes the next event, and moves the time to it. Returns `false` if there are no more events.
    #[wasm_bindgen(js_name = stepForward)]
    pub fn step_forward(&mut self) -> Result<bool, Failure> {
        memory::check()?;
        self.reproduction.watch();
        Ok(self.timeline.step_forward())
    }

    /// Goes back to the time of the last event. If the simulation is already there, undoes that event. Returns `false`
    /// at the start of the run.
    #[wasm_bindgen(js_name = stepBack)]
    pub fn step_back(&mut self) -> bool {
        self.reproduction.watch();
        self.timeline.step_back()
    }

    /// Returns the state of the cluster at the current time, as plain data. The result is a copy and never changes.
    ///
    /// Logs and requests grow with the run. Pass `{ last: 20 }` to get only the last 20 entries of each log, and the last
    /// 20 requests. A server's `state` always has all keys. If there are more than 100, it is created when you first read it.
    ///
    /// @throws {RaftariumError} `malformed-options` or `out-of-range`.
    #[wasm_bindgen(unchecked_return_type = "View")]
    pub fn view(
        &mut self,
        #[wasm_bindgen(unchecked_optional_param_type = "ViewOptions")] options: &JsValue,
    ) -> Result<JsValue, Failure> {
        let last = if options.is_undefined() {
            None
        } else {
            from_js::<ViewOptions>(options, ErrorCode::MalformedOptions)?.last
        };
        let last = last.and_then(|last| usize::try_from(last).ok()).unwrap_or(usize::MAX);
        self.reproduction.watch();

        // `shell/views.js` makes a `View` of both parts.
        let world = self.timeline.world();
        let (view, diffs) = (world.view_without_data(last), self.states.follow(world));
        Ok(js_sys::Array::of2(&to_js(&view), &to_js(&diffs)).into())
    }

    /// Returns the events up to `now`, starting with the event whose ID is `cursor`. Without a cursor, it starts with
    /// the first event. Pass the `next` of the result as the cursor of the next call to get only new events.
    ///
    /// @throws {RaftariumError} `not-a-number` or `out-of-range`.
    #[wasm_bindgen(unchecked_return_type = "Events")]
    pub fn events(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] cursor: &JsValue,
    ) -> Result<JsValue, Failure> {
        let next = self.timeline.world().record_count();
        let first = if cursor.is_undefined() { 0 } else { place(cursor, "the cursor", ErrorCode::OutOfRange)? };
        let events = self.timeline.recall(first..next);
        Ok(to_js(&Events { events, next }))
    }

    /// Returns an event, followed by its cause, the cause of that cause, and so on.
    ///
    /// @throws {RaftariumError} `not-a-number` or `unknown-event`.
    #[wasm_bindgen(unchecked_return_type = "ClusterEvent[]")]
    pub fn causes(
        &self,
        #[wasm_bindgen(unchecked_param_type = "EventId")] event: &JsValue,
    ) -> Result<JsValue, Failure> {
        let id = place(event, "the event ID", ErrorCode::UnknownEvent)?;
        let causes = self.timeline.all_causes(sim::RecordId(id));
        if causes.is_empty() {
            let allowed = format!("0 to {}", self.timeline.known_records().saturating_sub(1));
            let message = format!("there is no event {id} (allowed: {allowed})");
            return Err(Failure::new(ErrorCode::UnknownEvent, message).given(Value::from(event)).allowed(allowed));
        }
        Ok(to_js(&causes))
    }

    /// Explains the current state, such as why an entry is not committed. The answer has 1 to 6 causes, the most direct
    /// one first.
    ///
    /// @throws {RaftariumError} `malformed-question`, `not-a-number`, `out-of-range`, `unknown-server`, or `not-so` if
    /// the question assumes something that is not true.
    #[wasm_bindgen(unchecked_return_type = "Explanation")]
    pub fn why(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Question")] question: &JsValue,
    ) -> Result<JsValue, Failure> {
        let question = from_js(question, ErrorCode::MalformedQuestion)?;
        self.reproduction.watch();
        let found = sim::why::why(&self.timeline, question);
        let found = found.map_err(|not_so| Failure::new(ErrorCode::NotSo, not_so.to_string()))?;
        Ok(to_js(&found))
    }

    /// Returns a branch as plain data: the seed, the options, and the commands with their times. Without an argument, it
    /// returns the current branch. `JSON.stringify(sim)` works, too. `Simulation.fromJSON` creates the simulation again.
    ///
    /// The data has a `check` of the branch up to its end. A saved run stays as it was until you add a command.
    ///
    /// @throws {RaftariumError} `unknown-branch`.
    #[wasm_bindgen(js_name = toJSON, unchecked_return_type = "Run")]
    pub fn to_json(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "BranchId")] branch: &JsValue,
    ) -> Result<JsValue, Failure> {
        // `JSON.stringify` passes the key of the simulation in the surrounding object.
        let is_key = branch.is_undefined() || branch.is_string();
        let branch = if is_key { self.timeline.branch() } else { self.branch_of(branch)? };
        let run = self.timeline.run_of(branch)?;
        let check = match &self.stored {
            Some(stored) if stored.shared.run == run => stored.check(),
            _ => self.timeline.check_of(branch)?,
        };
        Ok(to_js(&Checked(run, check)))
    }

    /// All branches, oldest first. A command in the past creates a new branch. To undo a command, go back to a time
    /// before it. To redo it, switch to its branch.
    #[wasm_bindgen(getter, unchecked_return_type = "Branch[]")]
    pub fn branches(&self) -> JsValue {
        to_js(&self.timeline.branches())
    }

    /// Switches to another branch. The time stays the same, or moves back to the end of that branch.
    ///
    /// @throws {RaftariumError} `not-a-number` or `unknown-branch`.
    #[wasm_bindgen(js_name = switchBranch)]
    pub fn switch_branch(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "BranchId")] branch: &JsValue,
    ) -> Result<(), Failure> {
        let branch = self.branch_of(branch)?;
        self.reproduction.watch();
        self.timeline.switch(branch)?;
        self.reproduction.settle(self.timeline.commands());
        Ok(())
    }

    /// Sets the name of a branch, which has 1 to 64 bytes. Without a name, removes the old one.
    ///
    /// @throws {RaftariumError} `not-a-number`, `not-a-string`, `unknown-branch` or `out-of-range`.
    #[wasm_bindgen(js_name = renameBranch)]
    pub fn rename_branch(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "BranchId")] branch: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "string")] name: &JsValue,
    ) -> Result<(), Failure> {
        let (branch, text) = (self.branch_of(branch)?, name.as_string());
        if text.is_none() && !name.is_undefined() {
            let (given, allowed) = (Value::from(name), "a string");
            let message = format!("the name is {given}, but must be {allowed}");
            return Err(Failure::new(ErrorCode::NotAString, message).given(given).allowed(allowed));
        }
        Ok(self.timeline.rename(branch, text.as_deref())?)
    }

    /// Deletes a branch. The current branch cannot be deleted. Branches that start from the deleted one stay unchanged.
    ///
    /// @throws {RaftariumError} `not-a-number`, `unknown-branch` or `active-branch`.
    #[wasm_bindgen(js_name = deleteBranch)]
    pub fn delete_branch(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "BranchId")] branch: &JsValue,
    ) -> Result<(), Failure> {
        let branch = self.branch_of(branch)?;
        Ok(self.timeline.delete(branch)?)
    }

    /// Returns an address that contains the run and its current time. It starts with `#`: put the address of the web page
    /// before it to open the run there. `Simulation.fromURL` and the command `raftarium replay` also accept it. Unless
    /// the address is a plain `#seed=…`, it contains a check of the run.
    ///
    /// @throws {RaftariumError} `out-of-range` if the run is too long for an address. `toJSON` has no such limit.
    #[wasm_bindgen(js_name = toURL)]
    pub fn to_url(&self) -> Result<String, Failure> {
        let now = self.timeline.now();
        let at = (now > sim::core::Instant::ZERO).then_some(now);
        let mut shared = sim::Shared { at, ..self.timeline.run().into() };
        // Without commands, the clients do nothing, and the address can stay readable.
        shared.run.setup.clients_follow_leader &= !shared.run.commands.is_empty();
        let check = self.timeline.check();
        let is_same = || self.comparison().is_some_and(|comparison| comparison.likeness == sim::Likeness::Same);
        let stored = match &self.stored {
            Some(stored) => stored.continued(shared, check, is_same),
            None => sim::Stored::new(shared, check),
        };
        stored.to_link().map_err(|error| Failure::new(ErrorCode::OutOfRange, error.to_string()))
    }

    /// Returns the run up to `now` as the JSON text of a scenario, with its steps and the final state. You can edit it
    /// and use it as a test. `Simulation.fromScenario` and the command `raftarium run` play it, and reach the same
    /// `hash`.
    ///
    /// @throws {RaftariumError} `out-of-range` if `now` is more than an hour, the longest time of a scenario.
    #[wasm_bindgen(js_name = toScenario)]
    pub fn to_scenario(&self) -> Result<String, Failure> {
        self.reproduction.watch();
        let told = Scenario::of_run(&self.timeline.run(), self.timeline.now());
        let told = told.map_err(|error| Failure::new(ErrorCode::OutOfRange, error.to_string()))?;
        Ok(told.to_json())
    }
}

impl Simulation {
    /// Converts a branch ID. An ID that is too large becomes one that does not exist, and fails in the same way.
    fn branch_of(&self, given: &JsValue) -> Result<sim::BranchId, Failure> {
        let id = place(given, "the branch ID", ErrorCode::UnknownBranch)?;
        Ok(sim::BranchId(u32::try_from(id).unwrap_or(u32::MAX)))
    }

    pub(crate) fn of(timeline: Timeline) -> Self {
        let reproduction = Reproduction::new(timeline.run());
        Self {
            timeline,
            reproduction,
            outcome: None,
            stored: None,
            comparison: OnceCell::new(),
            states: sim::StateDiffs::default(),
            narrator: None,
            steps: Vec::new(),
        }
    }

    fn of_stored(stored: sim::Stored) -> Result<Self, Failure> {
        let timeline = Timeline::replay(stored.shared.run.clone())?;
        Ok(Self { stored: Some(Box::new(stored)), ..Self::of(timeline) })
    }

    fn comparison(&self) -> Option<&sim::Comparison> {
        let stored = self.stored.as_ref()?;
        self.reproduction.watch();
        Some(self.comparison.get_or_init(|| stored.compare(RUN_END).expect("the timeline has accepted the run")))
    }

    fn schedule_all(&mut self, at: sim::core::Instant, commands: Vec<sim::Command>) -> Result<(), Failure> {
        for command in commands {
            self.tried(sim::Timed { at, command: command.clone() }, |timeline| timeline.schedule(at, command))?;
        }
        Ok(())
    }

    /// Calls `action`, which carries out `command`. If it panics, the report contains the command.
    fn tried<T>(
        &mut self,
        command: sim::Timed,
        action: impl FnOnce(&mut Timeline) -> Result<T, sim::CommandError>,
    ) -> Result<T, Failure> {
        self.reproduction.watch();
        let position = self.reproduction.trying(command);
        let result = action(&mut self.timeline);
        match result {
            Ok(_) => self.reproduction.settle(self.timeline.commands()),
            Err(_) => self.reproduction.refused(position),
        }
        Ok(result?)
    }
}

/// Converts a JavaScript value to the position of an event or a branch.
fn place(given: &JsValue, name: &str, code: ErrorCode) -> Result<u64, Failure> {
    let place = integer(number(given, name)?, name, 0, MAX_SAFE as i64);
    place.map(i64::unsigned_abs).map_err(|failure| match failure.code {
        ErrorCode::OutOfRange => Failure { code, ..failure },
        _ => failure,
    })
}

/// Returns a random seed that is short enough to read aloud.
fn draw_seed() -> Result<u64, Failure> {
    getrandom::u32().map(u64::from).map_err(|error| {
        let message = format!("there is no seed, and the system has no random numbers ({error}); pass a seed");
        Failure::new(ErrorCode::NoRandomness, message).allowed("a seed")
    })
}

fn outcome(scenario: &Scenario, text: &str, failure: Option<&scenario::Failure>) -> ScenarioOutcome {
    let Scenario { number, title, chapter, look, .. } = scenario.clone();
    let failure = failure.map(|failure| ScenarioFailure {
        place: failure.place.to_string(),
        line: Scenario::line(text, failure.place),
        at: failure.at,
        reason: failure.problem.to_string(),
    });
    ScenarioOutcome { number, title, chapter, look, failure }
}
