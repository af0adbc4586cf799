//! The data that all parts of the whiteboard show. It combines the newest text with the newest answer.

use std::rc::Rc;

use raftarium_sim::core::EntryId;
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::prediction::{Asked, Topic};
use raftarium_sim::whiteboard::{
    Answer, ElectionAnswer, EntryAnswer, Harm, Outcome, Property, ServerAnswer, Situations, State, StepAnswer,
};
use yew::prelude::*;

use super::solver::Solution;
use crate::state::Dispatch;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Editor, Question, Rules};

#[derive(Clone, PartialEq)]
pub(super) struct Shown {
    pub(super) editor: Rc<Editor>,
    /// The newest solution. An outdated one stays until its successor arrives, so that the page doesn't flicker.
    pub(super) solution: Option<Rc<Solution>>,
    /// Whether the solution belongs to the current text and step.
    pub(super) is_current: bool,
    /// The servers at the start with their votes, and who can win. They need no search.
    pub(super) elections: Rc<(Vec<ServerAnswer>, ElectionAnswer)>,
    /// In a lecture, the label of the button that leads to the next part.
    pub(super) onward: Option<String>,
    pub(super) dispatch: Dispatch,
    /// Moves the focus to the element with this id after the next drawing.
    pub(super) show: Callback<&'static str>,
}

impl Shown {
    pub(super) fn answer(&self) -> Option<&Answer> {
        self.solution.as_ref().map(|solution| &solution.answer)
    }

    pub(super) fn chosen(&self) -> Chosen {
        self.editor.draft.chosen
    }

    /// Returns the answer if its servers are on the screen. At the start, the text itself has newer ones.
    pub(super) fn played(&self) -> Option<&Answer> {
        self.answer().filter(|_| self.is_current || self.editor.draft.step > 0)
    }

    pub(super) fn election(&self) -> ElectionAnswer {
        self.played().map_or(&self.elections.1, |answer| &answer.election).clone()
    }

    pub(super) fn servers(&self) -> &[ServerAnswer] {
        self.played().map_or(&self.elections.0, |answer| &answer.servers)
    }

    /// Returns the positions of the servers from top to bottom. The sides of a partition stand together.
    pub(super) fn order(&self) -> Vec<usize> {
        let servers = self.servers();
        let mut order = Vec::new();
        for (position, server) in servers.iter().enumerate() {
            if !order.contains(&position) {
                order.extend((0..servers.len()).filter(|other| servers[*other].state.group == server.state.group));
            }
        }
        order
    }

    /// Whether the page shows nothing but a harmful run. Choosing another question brings the rest back.
    pub(super) fn is_about_harm(&self) -> bool {
        let is_found = self.editor.finding().is_some_and(|finding| finding.harm.found == Some(true));
        is_found && matches!(self.chosen().question, None | Some(Question::Harm))
    }

    /// Returns the harm that the search has found, if the displayed step does it.
    pub(super) fn harm(&self) -> Option<&Harm> {
        let harm: &Harm = &self.editor.finding()?.harm;
        let is_last_step = self.position() == harm.after + harm.steps.len();
        let has_changes = self.editor.rules_of_finding() == Some(Rules::Changed);
        (harm.found == Some(true) && self.is_current && is_last_step && has_changes).then_some(harm)
    }

    /// Whether a class is still to predict the answer. A harmful run is an answer that the teacher has asked for.
    pub(super) fn hides_answer(&self) -> bool {
        self.editor.hides_answer() && !self.is_about_harm()
    }

    /// Whether the page offers the answers.
    pub(super) fn has_answers(&self) -> bool {
        !self.is_about_harm() && !self.hides_answer()
    }

    pub(super) fn asked(&self) -> Option<&Asked> {
        self.solution.as_ref().map(|solution| &solution.asked)
    }

    /// Returns the open answer: that of the last click, or else that of the board's question.
    pub(super) fn topic(&self) -> Option<Topic> {
        match self.chosen().question {
            _ if !self.has_answers() => None,
            Some(Question::Election) => Some(Topic::Election),
            Some(Question::Entry | Question::Entries(_)) => Some(Topic::Entries),
            Some(Question::Origin) => Some(Topic::Origin),
            Some(Question::Harm) | None if self.chosen().entry.is_some() => Some(Topic::Entries),
            Some(Question::Harm) | None if self.chosen().server.is_some() => Some(Topic::Election),
            Some(Question::Harm) | None => self.asked()?.topic,
        }
    }

    /// Returns the property, if the open answer is about all entries, as for "Which entries are committed?".
    pub(super) fn property(&self) -> Option<Property> {
        match self.chosen() {
            _ if self.topic() != Some(Topic::Entries) => None,
            Chosen { question: Some(Question::Entries(property)), .. } => Some(property),
            Chosen { entry: Some(_), .. } => None,
            Chosen { .. } => self.asked()?.property,
        }
    }

    /// Whether the open answer is about a single candidate, as for "Can S5 win?".
    pub(super) fn is_about_one_candidate(&self) -> bool {
        let chosen = self.chosen();
        chosen.server.is_some() || chosen.question.is_none() && self.asked().is_some_and(|it| it.candidate.is_some())
    }

    /// Returns the situation for which an answer holds.
    pub(super) fn situation(&self, topic: Topic) -> &str {
        let Some(Situations { election, entries, origin, steps }) = self.solution.as_ref().map(|it| &it.situations)
        else {
            return "";
        };
        match topic {
            Topic::Election => election,
            Topic::Entries => entries,
            Topic::Origin => origin,
            Topic::Steps => steps,
        }
    }

    /// Whether the open answer is to a question that somebody has written, which may have conditions.
    pub(super) fn has_own_question(&self) -> bool {
        self.chosen().question.is_none() && self.editor.board.has_question() && !self.editor.draft.begins_like_example()
    }

    /// Whether the displayed step is a line that is not understood.
    pub(super) fn is_at_unread(&self) -> bool {
        self.editor.is_stopped() && self.position() > self.editor.understood_steps()
    }

    pub(super) fn first_index(&self) -> u64 {
        self.played().map_or(self.editor.board.first_index, |answer| answer.first_index)
    }

    /// Returns a server before the displayed step. `None` at the start, and at an impossible step.
    pub(super) fn before(&self, server: usize) -> Option<&State> {
        let is_played = self.played().is_some() && self.step().is_some_and(|step| step.outcome == Outcome::Played);
        self.solution.as_ref()?.before.get(server).filter(|_| is_played && !self.is_at_unread())
    }

    /// Returns the number of the displayed step. No step after an impossible one is displayed.
    pub(super) fn position(&self) -> usize {
        match self.answer() {
            // While a line is being typed, the box about it must not jump with each key.
            Some(answer) if self.is_current || self.editor.is_stopped() => self.editor.draft.step.min(answer.step + 1),
            Some(answer) if self.editor.draft.step > 0 => answer.step,
            _ => self.editor.draft.step,
        }
    }

    /// Returns the displayed step. `None` at the start.
    pub(super) fn step(&self) -> Option<&StepAnswer> {
        self.answer()?.steps.get(self.position().checked_sub(1)?)
    }

    /// Whether the table shows the logs of the text, so that people can change them there.
    pub(super) fn is_start(&self) -> bool {
        let lines = &self.editor.board.lines;
        lines.iter().take(self.position()).all(|line| line.text.is_empty())
    }

    pub(super) fn has_next(&self) -> bool {
        !self.editor.is_at_end()
    }

    pub(super) fn fate_of(&self, id: EntryId) -> Option<&EntryAnswer> {
        let entries = &self.answer()?.entries;
        let place = entries.binary_search_by_key(&(id.index, id.term), |entry| (entry.index, entry.term)).ok()?;
        Some(&entries[place])
    }

    /// Returns the single entries that the open answer is about: the chosen one, or else those of the question, or else the
    /// most interesting one. An entry stays while steps delete it.
    pub(super) fn entries(&self) -> Vec<EntryId> {
        let chosen = self.chosen().entry.filter(|id| !self.is_start() || self.fate_of(*id).is_some());
        match (chosen, self.asked()) {
            _ if self.topic() != Some(Topic::Entries) || self.property().is_some() => Vec::new(),
            (Some(id), _) => vec![id],
            (None, Some(asked)) if !asked.entries.is_empty() || asked.absence.is_some() => asked.entries.clone(),
            (None, _) => {
                Vec::from_iter(self.answer().and_then(most_interesting).map(|it| EntryId::new(it.index, it.term)))
            }
        }
    }

    /// Returns the sentence which says that no log has the entry of the question.
    pub(super) fn absence(&self) -> Option<&str> {
        self.asked()?.absence.as_deref()
    }

    /// Returns the entries that get a reason and a proof. The most interesting entry stands for all entries.
    pub(super) fn explained_entries(&self) -> Vec<&EntryAnswer> {
        match self.property() {
            Some(_) => Vec::from_iter(self.answer().and_then(most_interesting)),
            None => self.entries().into_iter().filter_map(|id| self.fate_of(id)).collect(),
        }
    }

    /// Returns the position of the chosen candidate, of the one in the question, or of the one that wins with the
    /// fewest votes.
    pub(super) fn candidate(&self) -> usize {
        let servers = self.servers();
        let winners = (0..servers.len()).filter(|server| servers[*server].now.can_win == Some(true));
        let closest = || winners.min_by_key(|server| servers[*server].now.votes);
        let chosen = self.chosen().server.or_else(|| self.editor.board.asked_server());
        chosen.filter(|server| *server < servers.len()).or_else(closest).unwrap_or(0)
    }

    pub(super) fn with_entry(&self, entry: EntryId) -> Chosen {
        Chosen { entry: Some(entry), question: Some(Question::Entry), ..self.chosen() }
    }

    pub(super) fn with_candidate(&self, server: usize) -> Chosen {
        Chosen { server: Some(server), voter: None, question: Some(Question::Election), ..self.chosen() }
    }

    /// Returns a listener that sends actions. An outdated answer sends none: its steps may not fit the text.
    pub(super) fn on_current<const N: usize>(&self, actions: [BoardAction; N]) -> Callback<MouseEvent> {
        let (dispatch, is_current) = (self.dispatch.clone(), self.is_current);
        Callback::from(move |_| {
            if is_current {
                actions.iter().for_each(|action| dispatch.emit(action.clone().into()));
            }
        })
    }

    /// Returns a listener that sends an action, and then moves the focus to the element with this id.
    pub(super) fn on_showing(&self, action: BoardAction, id: &'static str) -> Callback<MouseEvent> {
        let (dispatch, show) = (self.dispatch.clone(), self.show.clone());
        Callback::from(move |_| {
            dispatch.emit(action.clone().into());
            show.emit(id);
        })
    }

    /// Returns a listener that adds a line after the displayed step.
    pub(super) fn on_insert(&self, line: String) -> Callback<MouseEvent> {
        self.on_current([BoardAction::Insert(self.answer().map_or(0, |answer| answer.step), line)])
    }
}

/// Returns the entry whose fate surprises most. Of equal ones, it takes the last with the most copies.
fn most_interesting(answer: &Answer) -> Option<&EntryAnswer> {
    let surprise = |entry: &EntryAnswer| match entry.fate {
        Fate::Open if entry.holders.len() * 2 > answer.servers.len() => 4,
        Fate::Doomed => 3,
        Fate::Open => 2,
        Fate::Safe if !entry.committed => 1,
        Fate::Safe | Fate::Unknown => 0,
    };
    let copies = |entry: &EntryAnswer| if entry.fate == Fate::Safe { 0 } else { entry.holders.len() };
    let visible = answer.entries.iter().filter(|entry| entry.index.0 >= answer.first_index);
    visible.max_by_key(|entry| (surprise(entry), copies(entry)))
}

#[cfg(test)]
mod tests {
    use raftarium_sim::whiteboard::{EXAMPLES, Whiteboard, read};

    use super::*;

    #[test]
    fn the_most_surprising_entry_is_preselected() {
        let cases = [(EXAMPLES[0].text, Some((2, 2))), ("S1: 1 1\nS2: 1 1\nS3: 1", Some((2, 1))), ("3 servers", None)];
        for (text, expected) in cases {
            let answer = Whiteboard::new(read(text).expect("a board")).answer();
            assert_eq!(most_interesting(&answer).map(|entry| (entry.index.0, entry.term.0)), expected, "{text}");
        }
    }
}
