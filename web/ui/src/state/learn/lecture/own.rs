//! A teacher's own question or lesson inside a lecture.
//!
//! It stays the JSON of a lesson, without the fields that every lesson repeats. The form edits that JSON in place, so
//! it also opens a handwritten lesson with one plain question.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::time::Duration;

use raftarium_sim::Run;
use raftarium_sim::core::Instant;
use raftarium_sim::gallery::Path;
use raftarium_sim::scenario::{Scenario, VERSION};
use raftarium_sim::whiteboard::{Outcome, Whiteboard, read};
use serde_json::{Map, Value, json};

use super::file::PARTS_MAX;

/// The number of answers in the form. The keys 1 to 4 give them.
pub(crate) const ANSWERS: usize = 4;
/// The shortest time that a run plays after its question.
const AFTER: Duration = Duration::from_millis(400);
/// The logs with which a new question or whiteboard begins.
pub(crate) const FIRST_LOGS: &str = "S1: 1 1 2\nS2: 1 1 2\nS3: 1 1";

/// The fields of a lesson, as a JSON object. `logs` can take the place of `world`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Own(Value);

/// A text of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Text {
    /// The logs in the picture, in the notation of the whiteboard. Without logs, there is no picture.
    Logs,
    Situation,
    Question,
    Answer(usize),
    Explanation,
}

/// The world of a scenario, and its steps without texts and conditions.
#[derive(Clone)]
struct BareScenario {
    world: Value,
    broken: Value,
    steps: Vec<Value>,
}

impl BareScenario {
    /// Returns the stage of a question without logs, which [`is_text_only`] recognizes.
    fn empty() -> Self {
        Self { world: json!({ "servers": 1, "initial": [] }), broken: Value::Null, steps: Vec::new() }
    }

    fn of(scenario: &Scenario) -> Self {
        let file: Value = serde_json::from_str(&scenario.to_json()).unwrap_or_default();
        let acts = file["steps"].as_array().into_iter().flatten().filter(|step| step.get("do").is_some());
        let steps = acts.map(|step| json!({ "at": step["at"], "do": step["do"] })).collect();
        Self { world: file["world"].clone(), broken: file["broken"].clone(), steps }
    }

    fn of_run(run: &Run, until: Instant) -> Result<Self, String> {
        let scenario = Scenario::of_run(run, until).map_err(|why| format!("This run is no exercise: {why}."))?;
        Ok(Self::of(&scenario))
    }

    /// Returns the moment after the last step of a whiteboard.
    fn of_logs(logs: &str) -> Result<Self, String> {
        thread_local! {
            /// The editor checks all parts after each key, and the whiteboard's search is slow.
            static KNOWN: RefCell<VecDeque<(String, Result<BareScenario, String>)>> = RefCell::default();
        }

        KNOWN.with_borrow_mut(|known| {
            let place = known.iter().position(|(text, _)| text == logs);
            let found = place.and_then(|place| known.remove(place));
            let (text, stage) = found.unwrap_or_else(|| (logs.to_owned(), Self::play(logs)));
            known.truncate(PARTS_MAX);
            known.push_front((text, stage.clone()));
            stage
        })
    }

    fn play(logs: &str) -> Result<Self, String> {
        let whiteboard = Whiteboard::new(read(logs).map_err(|error| error.to_string())?);
        if let Some(unread) = whiteboard.board().unread.first() {
            return Err(format!("Line {} was not understood. {} A note begins with #.", unread.line, unread.reason));
        }

        let steps = if whiteboard.board().lines.is_empty() { Vec::new() } else { whiteboard.answer().steps };
        if let Some(step) = steps.iter().find(|step| step.outcome == Outcome::Impossible) {
            return Err(format!("The step “{}” is impossible. {}", step.text, step.sentences.join(" ")));
        }

        let mut scenario = whiteboard.to_scenario()?;
        scenario.steps.iter_mut().for_each(|step| step.say = None);

        let file: Value = serde_json::from_str(&scenario.to_json()).unwrap_or_default();
        Ok(Self { steps: file["steps"].as_array().cloned().unwrap_or_default(), ..Self::of(&scenario) })
    }

    fn write_into(self, lesson: &mut Value) {
        lesson["steps"] = self.steps.into();
        for (name, value) in [("world", self.world), ("broken", self.broken)] {
            if !value.is_null() {
                lesson[name] = value;
            }
        }
    }
}

/// Whether a lesson has nothing to draw. Every lesson needs a world, so a question without logs has a single empty
/// server to which nothing happens.
pub(crate) fn is_text_only(path: &Path) -> bool {
    let Run { setup, commands } = &path.run;
    let is_still = path.beats.iter().all(|beat| beat.from == beat.until);
    let mut answers = path.beats.iter().flat_map(|beat| &beat.question).flat_map(|question| &question.choices);

    setup.servers == 1
        && setup.initial.is_empty()
        && commands.is_empty()
        && is_still
        && answers.all(|answer| answer.path.beats.is_empty() || is_text_only(&answer.path))
}

fn millis(at: Instant) -> Value {
    json!(at.as_micros() as f64 / 1_000.0)
}

/// Returns the steps of an empty question and of its explanation.
fn empty_question() -> [Value; 2] {
    [json!({ "say": "", "ask": { "question": "", "answers": [] } }), json!({ "say": "" })]
}

impl Own {
    pub(super) const fn of_fields(fields: Map<String, Value>) -> Self {
        Self(Value::Object(fields))
    }

    /// Takes the file of a lesson.
    pub(crate) fn of_lesson(text: &str) -> Option<Self> {
        let mut fields: Map<String, Value> = serde_json::from_str(text).ok()?;
        fields.retain(|name, _| !["version", "number", "title"].contains(&name.as_str()));
        Some(Self::of_fields(fields))
    }

    /// Returns an empty question about three short logs.
    pub(crate) fn about_logs() -> Self {
        Self(json!({ "logs": FIRST_LOGS, "steps": empty_question() }))
    }

    /// Returns an empty question at the moment `now` of a run. The explanation plays the run until `end`.
    pub(crate) fn about_run(run: &Run, now: Instant, end: Instant) -> Result<Self, String> {
        let end = end.max(now + AFTER);
        let (before, mut whole) = (BareScenario::of_run(run, now)?, BareScenario::of_run(run, end)?);
        let later = whole.steps.split_off(before.steps.len().min(whole.steps.len()));

        let [mut question, explanation] = empty_question();
        question["at"] = millis(now);
        whole.steps = [before.steps, vec![question, explanation], later, vec![json!({ "at": millis(end) })]].concat();

        let mut lesson = json!({});
        whole.write_into(&mut lesson);
        Ok(Self(lesson))
    }

    pub(super) const fn fields(&self) -> &Value {
        &self.0
    }

    /// Returns the index of the step with the question. `None` if the form can't show this lesson.
    fn asking_step(&self) -> Option<usize> {
        let steps = self.0["steps"].as_array()?;
        let at = steps.iter().position(|step| step.get("ask").is_some())?;
        let is_plain = |answer: &Value| {
            answer.as_object().is_some_and(|fields| fields.keys().all(|name| name == "text" || name == "right"))
        };

        let (ask, answers) = (&steps[at]["ask"], steps[at]["ask"]["answers"].as_array()?);
        let has_form = answers.len() <= ANSWERS && answers.iter().all(is_plain) && ask.get("mark").is_none();
        let has_texts = steps[at]["say"].is_string() && steps.get(at + 1)?["say"].is_string();
        let is_only = steps[at + 1..].iter().all(|step| step.get("ask").is_none());
        (has_form && has_texts && is_only).then_some(at)
    }

    /// Whether the lesson has exactly one question, which the form can edit.
    pub(crate) fn is_question(&self) -> bool {
        self.asking_step().is_some()
    }

    /// Returns a text of the question. `None` if it has no such text.
    pub(crate) fn text(&self, text: Text) -> Option<&str> {
        let (steps, at) = (&self.0["steps"], self.asking_step()?);
        match text {
            Text::Logs => self.0["logs"].as_str(),
            Text::Situation => steps[at]["say"].as_str(),
            Text::Question => steps[at]["ask"]["question"].as_str(),
            Text::Answer(index) => steps[at]["ask"]["answers"][index]["text"].as_str(),
            Text::Explanation => steps[at + 1]["say"].as_str(),
        }
    }

    pub(crate) fn is_right(&self, answer: usize) -> bool {
        self.asking_step().is_some_and(|at| self.0["steps"][at]["ask"]["answers"][answer]["right"] == true)
    }

    pub(super) fn set_text(&mut self, text: Text, words: String) {
        let Some(at) = self.asking_step() else { return };
        let place = match text {
            Text::Logs => &mut self.0["logs"],
            Text::Situation => &mut self.0["steps"][at]["say"],
            Text::Question => &mut self.0["steps"][at]["ask"]["question"],
            Text::Answer(index) => &mut self.answer_mut(at, index)["text"],
            Text::Explanation => &mut self.0["steps"][at + 1]["say"],
        };
        *place = words.into();
    }

    pub(super) fn toggle_right(&mut self, answer: usize) {
        let Some(at) = self.asking_step() else { return };
        let is_right = self.is_right(answer);
        self.answer_mut(at, answer)["right"] = (!is_right).into();
    }

    /// Returns an answer of the question in step `at`. Adds empty answers up to it.
    fn answer_mut(&mut self, at: usize, index: usize) -> &mut Value {
        let answers = &mut self.0["steps"][at]["ask"]["answers"];
        if let Some(all) = answers.as_array_mut().filter(|all| all.len() <= index) {
            all.resize(index + 1, json!({ "text": "" }));
        }
        &mut answers[index]
    }

    /// Returns the whole file of the lesson. An error is a sentence.
    pub(crate) fn to_lesson(&self, title: &str) -> Result<String, String> {
        let mut lesson = json!({ "version": VERSION, "title": title, "group": "course" });
        for (name, value) in self.0.as_object().into_iter().flatten().filter(|(name, _)| *name != "logs") {
            lesson[name] = value.clone();
        }

        let answers = self.asking_step().and_then(|at| lesson["steps"][at]["ask"]["answers"].as_array_mut());
        if let Some(answers) = answers {
            answers.retain(|answer| !is_blank(answer["text"].as_str()));
        }

        if let Some(logs) = self.0.get("logs") {
            let logs = logs.as_str().ok_or("“logs” must be a text.")?;
            let mut stage = if logs.trim().is_empty() { BareScenario::empty() } else { BareScenario::of_logs(logs)? };
            stage.steps.extend(lesson["steps"].as_array().cloned().ok_or("“steps” must be a list.")?);
            stage.write_into(&mut lesson);
        }
        Ok(lesson.to_string())
    }

    /// Checks that the lesson is valid, and that its question is complete. An error is a sentence.
    pub(super) fn check(&self) -> Result<(), String> {
        let lesson = self.to_lesson("")?;
        if let Some(gap) = self.gap() {
            return Err(gap.to_owned());
        }
        Scenario::from_json(&lesson).map(drop).map_err(|error| format!("The lesson is invalid: {}.", error.reason))
    }

    /// Returns the next thing that the form needs.
    fn gap(&self) -> Option<&'static str> {
        let answers = Vec::from_iter((0..ANSWERS).filter(|index| !is_blank(self.text(Text::Answer(*index)))));
        let right = answers.iter().filter(|index| self.is_right(**index)).count();
        let gaps = [
            (is_blank(self.text(Text::Question)), "Write the question."),
            (answers.len() < 2, "Write at least two answers."),
            (right == 0 || right == answers.len(), "Mark at least one answer as right, and leave at least one wrong."),
            (is_blank(self.text(Text::Explanation)), "Write the explanation."),
        ];
        gaps.into_iter().find(|(is_open, _)| *is_open && self.is_question()).map(|(_, gap)| gap)
    }
}

fn is_blank(text: Option<&str>) -> bool {
    text.is_none_or(|text| text.trim().is_empty())
}
