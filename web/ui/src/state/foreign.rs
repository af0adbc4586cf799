//! Recorded runs of other implementations of Raft, with their first impossible step.

use std::rc::Rc;

use raftarium_observe::check::{Finding, Message, Names, Recording, Test};
use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{PacketId, Timeline};

use crate::facts::script::Writer;
use crate::state::{About, State};

/// The largest number of messages in a test that the page shows.
const MESSAGES_MAX: usize = 200_000;

/// The displayed test of a recording.
pub(crate) struct Foreign {
    /// All tests, each with the name of its broken rule.
    pub(crate) tests: Rc<[(Test, Option<&'static str>)]>,
    pub(crate) shown: usize,
    /// The first impossible step, and its time.
    pub(crate) broken: Option<(Finding, Instant)>,
    /// The lines that lead to this step, each with its time and its fields.
    pub(crate) calls: Vec<((usize, Instant), String)>,
    /// The number of lines that only look wrong.
    pub(crate) doubts: usize,
    /// The servers that have another name in the file: `S1 is alpha`.
    pub(crate) renamed: Vec<String>,
    /// The line and the message of each packet.
    sources: Vec<(usize, Message)>,
}

impl Foreign {
    /// Returns the line of a packet, and its fields.
    pub(crate) fn fields(&self, packet: PacketId) -> Option<(usize, Vec<(&'static str, String)>)> {
        let &(line, message) = self.sources.get(usize::try_from(packet.0).ok()?)?;
        Some((line, self.tests[self.shown].0.fields(line, message)))
    }
}

// Separate functions can load later.
impl State {
    /// Opens the first test of a recording that breaks a rule, or otherwise its first test with messages.
    #[inline(never)]
    pub(super) fn open_foreign(&mut self, name: &str, bytes: Vec<u8>) {
        let text = raftarium_observe::decode(bytes).map_err(|_| "the file is not in UTF-8".to_owned());
        let recording = match text
            .and_then(|text| Recording::read_all(&text, Names::default()).map_err(|error| error.to_string()))
        {
            Ok(recording) => recording,
            Err(error) => return self.complain(About::Address, format!("{name} cannot be shown: {error}.")),
        };
        let judged = |test: Test| {
            let rule = test.check().broken.map(|finding| finding.rule.name());
            (test, rule)
        };
        let tests: Rc<[_]> = recording.tests.into_iter().map(judged).collect();
        let first = tests.iter().position(|(_, rule)| rule.is_some());
        let first = first.or_else(|| tests.iter().position(|(test, _)| test.unread().is_some() && test.messages() > 0));
        let shown = first.or_else(|| tests.iter().position(|(test, _)| test.messages() > 0)).unwrap_or(0);
        match self.try_test(tests, shown) {
            Ok(()) => {
                self.complain(About::Success, format!("Opened the recording in {name}. {}", recording.notes.join(" ")))
            }
            Err(error) => self.complain(About::Address, format!("{name} cannot be shown: {error}.")),
        }
    }

    /// Shows another test of the same recording.
    #[inline(never)]
    pub(super) fn show_test(&mut self, shown: usize) {
        let Some(tests) = self.foreign.as_ref().map(|foreign| Rc::clone(&foreign.tests)) else { return };
        if let Err(error) = self.try_test(tests, shown) {
            self.complain(About::Command, format!("Test {} cannot be shown: {error}.", shown + 1));
        }
    }

    fn try_test(&mut self, tests: Rc<[(Test, Option<&'static str>)]>, shown: usize) -> Result<(), String> {
        let mut test = tests.get(shown).map(|(test, _)| test.clone()).unwrap_or_default();
        if let (Some(unread), 0) = (test.unread(), test.messages()) {
            return Err(format!("line {}: {}", unread.line, unread.reason));
        }
        if test.names.is_empty() {
            return Err("it has no messages".to_owned());
        }
        if test.messages() > MESSAGES_MAX {
            return Err(format!(
                "the test has {} messages, but the page shows at most {MESSAGES_MAX}",
                test.messages()
            ));
        }
        let first = u64::from(!test.names.iter().any(|name| name == "S0"));
        let mut order: Vec<_> =
            test.names.iter().enumerate().map(|(place, name)| (name.len(), name.clone(), place)).collect();
        order.sort_unstable();
        let (mut ids, mut renamed) = (vec![NodeId(1); order.len()], Vec::new());
        for ((_, name, place), id) in order.into_iter().zip((first..).map(NodeId)) {
            (ids[place], test.names[place]) = (id, id.to_string());
            renamed.extend((!name.eq_ignore_ascii_case(&id.to_string())).then(|| format!("{id} is {name}")));
        }
        let verdict = test.check();
        let Writer { script, times, sources, .. } = Writer::of(&test, ids, verdict.broken.as_ref());
        let timed = |line: usize| Some((line, *times.get(&line)?));
        let lines = verdict.broken.iter().flat_map(|finding| [Some(finding.line), finding.cause, finding.contradicts]);
        let mut calls: Vec<_> = lines.flatten().filter_map(|line| Some((timed(line)?, test.quote(line)?))).collect();
        calls.sort_unstable();
        calls.dedup();
        let broken = verdict.broken.and_then(|finding| timed(finding.line).map(|(_, at)| (finding, at)));
        let mut fresh = Self::at_end(Timeline::of_script(script).map_err(|error| error.to_string())?, &mut |_| ());
        if let Some((_, at)) = &broken {
            fresh.go(|timeline| timeline.seek(Instant::from_micros(at.as_micros() - 1)));
        }
        let doubts = verdict.doubts.len();
        fresh.foreign = Some(Rc::new(Foreign { tests, shown, broken, calls, doubts, renamed, sources }));
        self.learning = None;
        self.replace_by(fresh);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::why::{Asks, Question, Thing};

    use super::*;
    use crate::fixture::{after, start};
    use crate::state::Action;

    #[test]
    fn a_recording_opens_just_before_its_broken_step() {
        let file = include_bytes!("../../../../observe/tests/recordings/broken/forgotten-one-vote-per-term.jsonl");
        let before = after(start(), [Action::OpenForeign("run.jsonl".to_owned(), file.to_vec())]);
        let (finding, at) = before.foreign.as_ref().and_then(|it| it.broken.clone()).expect("a finding");
        assert!(finding.story.starts_with("S2 voted for S1 in term 2"), "{}", finding.story);
        assert_eq!(Vec::from_iter(before.view.servers.iter().map(|server| server.id.0)), [0, 1, 2]);
        let second =
            |state: &State| (state.view.servers[2].vote, state.view.servers[2].log.len(), state.view.violations.len());
        assert_eq!(second(&before), (Some(NodeId(1)), 2, 0));
        let question = Question { asks: Asks::Leads, about: Thing::Server(NodeId(1)) };
        let then = after(before, [Action::PauseAt(at), Action::Why(question)]);
        assert_eq!(second(&then), (None, 3, 1));
        let causes = &then.why.as_ref().expect("an answer").explanation.causes;
        assert_eq!(causes[1].words, "S2 votes for S1 in term 2.");
    }
}
