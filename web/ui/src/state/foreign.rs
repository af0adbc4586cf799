//! Recorded runs of other implementations of Raft, with their first impossible step.

pub(crate) mod script;

use std::collections::BTreeMap;
use std::rc::Rc;

use raftarium_readers::recording::{Broken, Checked, Source, Summary};
use raftarium_readers::tested::Verdict;
use raftarium_sim::core::Instant;
use raftarium_sim::{PacketId, Timeline};
use web_sys::File;

use crate::state::foreign::script::Writer;
use crate::state::foreign::script::tested::Appended;

/// A recording to read.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Request {
    pub(crate) file: Rc<File>,
    /// The place of the wanted test. `None` leaves the choice to the reader.
    pub(crate) test: Option<usize>,
    /// The address of the recording, if it comes from "Build".
    pub(crate) link: Option<String>,
}

/// A line that leads to the first impossible step.
pub(crate) struct Call {
    pub(crate) line: usize,
    pub(crate) at: Instant,
    /// The line in words.
    pub(crate) text: String,
}

/// The displayed test of a recording.
pub(crate) struct Foreign {
    /// The page keeps only one test, and reads the file again for another one.
    pub(crate) file: Rc<File>,
    /// The address of the recording, if it comes from "Build".
    pub(crate) link: Option<String>,
    pub(crate) tests: Vec<Summary>,
    pub(crate) shown: usize,
    /// The first impossible step.
    pub(crate) broken: Option<Broken>,
    /// The test's own result, which replaces that of the check.
    pub(crate) verdict: Option<Verdict>,
    /// The time of the impossible step, or of the verdict's line.
    pub(crate) moment: Option<Instant>,
    pub(crate) calls: Vec<Call>,
    /// The number of lines that only look wrong.
    pub(crate) doubts: usize,
    /// The servers that have another name in the file: `S1 is alpha`.
    pub(crate) renamed: Vec<String>,
    /// The line and the message of each packet.
    sources: Vec<Source>,
    fields: BTreeMap<Source, String>,
    pub(super) appended: Appended,
}

/// A test of a recording, ready to be played.
pub(super) struct Imported {
    pub(super) timeline: Timeline,
    pub(super) foreign: Foreign,
}

impl Foreign {
    /// Turns the test that a reader has described into a run. An error tells why the simulator can't play it.
    pub(super) fn import(checked: Checked, file: Rc<File>, link: Option<String>) -> Result<Imported, String> {
        let Writer { script, times, sources, appended, .. } = Writer::of(&checked);
        let timeline = Timeline::of_script(script).map_err(|error| error.to_string())?;

        let Checked { tests, shown, renamed, broken, tested, calls, doubts, fields, .. } = checked;
        let verdict = tested.map(|tested| tested.verdict);
        let line = verdict.as_ref().map(|verdict| verdict.line).or(broken.as_ref().map(|broken| broken.line));
        let moment = line.and_then(|line| times.get(&line)).copied();
        let calls =
            calls.into_iter().filter_map(|(line, text)| Some(Call { line, at: *times.get(&line)?, text })).collect();

        let foreign = Self {
            file,
            link,
            tests,
            shown,
            broken,
            verdict,
            moment,
            calls,
            doubts,
            renamed,
            sources,
            fields,
            appended,
        };
        Ok(Imported { timeline, foreign })
    }

    /// Returns the line of a packet, and the names and values of its fields.
    pub(crate) fn fields(&self, packet: PacketId) -> Option<(usize, impl Iterator<Item = (&str, &str)>)> {
        let source = self.sources.get(usize::try_from(packet.0).ok()?)?;
        Some((source.line, self.fields.get(source)?.lines().filter_map(|field| field.split_once(": "))))
    }
}

#[cfg(test)]
mod tests {
    use raftarium_readers::{Text, recording};
    use raftarium_sim::EntryView;
    use raftarium_sim::core::NodeId;
    use raftarium_sim::why::{Asks, Question, Thing};
    use wasm_bindgen::{JsCast, JsValue};

    use super::*;
    use crate::fixture::{after, start};
    use crate::state::{OpenAction, PanelAction, PlaybackAction, State};

    fn opened(bytes: &[u8]) -> Rc<State> {
        let checked = Box::new(recording::read(&Text { name: "run.jsonl", bytes }, None).expect("a recording"));
        let file = Rc::new(JsValue::NULL.unchecked_into());
        after(start(), [OpenAction::OpenForeign { name: "run.jsonl".to_owned(), file, checked }.into()])
    }

    /// Returns each log as its terms and commands.
    fn logs(state: &State) -> Vec<String> {
        let entry = |entry: &EntryView| format!("{}:{}", entry.id.term, entry.command.as_deref().unwrap_or_default());
        state.run.view.servers.iter().map(|server| Vec::from_iter(server.log.iter().map(entry)).join(" ")).collect()
    }

    #[test]
    fn a_tested_run_has_its_own_verdict_and_logs() {
        let before = opened(include_bytes!("tested.jsonl"));
        let foreign = before.run.foreign.clone().expect("the recording is open");
        assert_eq!(foreign.verdict.as_ref().map(|verdict| verdict.title.as_str()), Some("S2 departs from Figure 2"));
        assert_eq!(logs(&before), ["1:a=1 1:b=1", "1:a=1", "1:a=1 2:c=2"]);

        let end = after(Rc::clone(&before), [PlaybackAction::PauseAt(before.playback.end).into()]);
        assert_eq!(logs(&end), ["1:a=1 1:b=1", "1:a=1 1:a=1", "1:a=1 2:c=2"]);
        assert!(foreign.broken.is_none() && end.run.view.violations.is_empty());
        assert_eq!(end.run.view.servers[2].role, None);
    }

    #[test]
    fn a_tested_run_guesses_no_causes() {
        let question = Question { asks: Asks::Leads, about: Thing::Server(NodeId(1)) };
        let asked = after(opened(include_bytes!("tested.jsonl")), [PanelAction::Why(question).into()]);

        let causes = &asked.panels.why.as_ref().expect("an answer").explanation.causes;
        assert_eq!(
            Vec::from_iter(causes.iter().map(|cause| cause.words.as_str())),
            [
                "S1 becomes a leader in term 3.",
                "S1 becomes a candidate in term 3.",
                "The recording tells no more about this.",
            ]
        );
    }

    #[test]
    fn a_recording_opens_just_before_its_broken_step() {
        let bytes = include_bytes!("../../../../observe/tests/recordings/broken/forgotten-one-vote-per-term.jsonl");
        let before = opened(bytes);
        let foreign = before.run.foreign.clone().expect("the recording is open");
        let finding = foreign.broken.as_ref().expect("a finding");
        let at = foreign.calls.iter().find(|call| call.line == finding.line).expect("its line").at;
        assert!(finding.story.starts_with("S2 voted for S1 in term 2"), "{}", finding.story);
        assert_eq!(Vec::from_iter(before.run.view.servers.iter().map(|server| server.id.0)), [0, 1, 2]);
        let second = |state: &State| {
            (state.run.view.servers[2].vote, state.run.view.servers[2].log.len(), state.run.view.violations.len())
        };
        assert_eq!(second(&before), (Some(NodeId(1)), 2, 0));
        let question = Question { asks: Asks::Leads, about: Thing::Server(NodeId(1)) };
        let then = after(before, [PlaybackAction::PauseAt(at).into(), PanelAction::Why(question).into()]);
        assert_eq!(second(&then), (None, 3, 1));
        assert!(!then.run.view.violations[0].story.ends_with('.'));
        let causes = &then.panels.why.as_ref().expect("an answer").explanation.causes;
        assert_eq!(causes[1].words, "S2 votes for S1 in term 2.");
    }
}
