//! Chooses the answer that a board asks for, and states it first.
//!
//! The question is prose, which we don't parse. A few of its words select one of the answers, and each verdict is a whole
//! statement instead of "yes" or "no". A wrong choice then gives a true answer to another question.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::EntryId;

use super::Whiteboard;
use super::answer::Answer;
use super::entries::{joined, losses};
use super::situation::capitalized;
use super::stage::effects::{Change, Effect};
use super::standing::Standing;
use super::step::Deed;
use super::subject::{Property, Question};
use crate::model::rule::Rule;

/// As in "Can three servers have these logs?".
const ORIGIN_WORDS: [&str; 6] = ["arise", "occur", "possible", "valid", "these logs", "this log"];
/// The guarantees in Figure 3 of the paper.
const GUARANTEES: [Rule; 5] = [
    Rule::ElectionSafety,
    Rule::LeaderAppendOnly,
    Rule::LogMatching,
    Rule::LeaderCompleteness,
    Rule::StateMachineSafety,
];
/// The most reads in a verdict. Each takes about 25 words.
const READS_MAX: usize = 3;

/// What a copied answer is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Subject {
    /// What the board's question asks about. Without a question, the three answers in short.
    #[default]
    Asked,
    /// The three answers with all reasons, steps and assumptions.
    All,
    /// Who can win.
    Elections,
    /// Whether the server at this position can win.
    Candidate(usize),
    /// The fates of all entries.
    Entries,
    /// The fate of one entry, with the steps that prove it.
    Entry(EntryId),
    /// That the entry in the question is in no log.
    AbsentEntry,
    /// Whether the logs can arise.
    Origin,
    /// What the steps lead to.
    Steps,
    /// The fates of the different entries that fit the question, such as those at one index.
    #[doc(hidden)]
    NamedEntries,
    /// Which entries have this property.
    #[doc(hidden)]
    EntriesWith(Property),
}

impl Whiteboard {
    /// Returns the subject of the board's first question. It stays [`Subject::Asked`] if nothing selects a single answer.
    #[doc(hidden)]
    #[must_use]
    pub fn asked(&self, answer: &Answer) -> Subject {
        // The other answers mean little if the board can't happen, or if it has already done harm.
        if answer.possible == Some(false) {
            return Subject::Origin;
        }
        if self.told_steps() > self.step || self.breach().is_some() {
            return Subject::Steps;
        }

        let first = self.board.questions().into_iter().find_map(|question| self.subject_of(question, answer));
        let tells_story = !self.board.question.is_empty() && self.last_played().is_some();
        first.unwrap_or(if tells_story { Subject::Steps } else { Subject::Asked })
    }

    fn subject_of(&self, question: Question<'_>, answer: &Answer) -> Option<Subject> {
        let entry = question.entries_in(answer);
        let has_story = self.last_played().is_some();

        if let Some(Ok(entries)) = &entry {
            Some(if let [only] = entries[..] { Subject::Entry(only) } else { Subject::NamedEntries })
        } else if let Some(property) = question.property().filter(|_| question.is_about_all_entries()) {
            Some(Subject::EntriesWith(property))
        } else if question.is_about_election() {
            // "Who can win after S1 crashes?" is not about S1.
            let candidate = question.server().filter(|_| !question.has(&["who", "which", "servers", "nodes"]));
            Some(candidate.map_or(Subject::Elections, Subject::Candidate))
        } else if entry.is_some() && (question.is_about_entries() || !has_story) {
            Some(Subject::AbsentEntry)
        } else if has_story {
            None
        } else if question.has(&["vote", "votes"]) {
            Some(question.server().map_or(Subject::Elections, Subject::Candidate))
        } else if question.property().is_none() && question.has(&ORIGIN_WORDS) {
            Some(Subject::Origin)
        } else {
            let property = question.property().or_else(|| self.board.asked_property());
            question.is_about_entries().then(|| property.map_or(Subject::Entries, Subject::EntriesWith))
        }
    }

    /// Returns the entries that the first question with a subject names, or a sentence which says that no log has them.
    pub(super) fn named_entries(&self, answer: &Answer) -> Option<Result<Vec<EntryId>, String>> {
        self.board
            .questions()
            .into_iter()
            .find(|question| self.subject_of(*question, answer).is_some())?
            .entries_in(answer)
    }

    /// States the answer about a subject, with the caveats that could reverse it.
    pub(super) fn verdict(&self, subject: Subject, answer: &Answer) -> String {
        let mut sentences = self.board.caveats();
        sentences.insert(0, self.statement(subject, self.named_entries(answer), answer));
        sentences.join(" ")
    }

    /// States the answers to the later parts of an exercise, which the verdict leaves out.
    pub(super) fn further_statements(&self, answer: &Answer) -> Vec<String> {
        let mut statements = Vec::new();
        for question in self.board.questions() {
            let Some(subject) = self.subject_of(question, answer) else { continue };
            let statement = self.statement(subject, question.entries_in(answer), answer);
            if !statements.contains(&statement) {
                statements.push(statement);
            }
        }
        statements.into_iter().skip(1).collect()
    }

    /// `named` has the entries of the question.
    fn statement(&self, subject: Subject, named: Option<Result<Vec<EntryId>, String>>, answer: &Answer) -> String {
        let election = &answer.election.headline;
        let about_entries = answer.about_entries(self.board.asked_property().unwrap_or(Property::CanBeLost));
        match subject {
            Subject::Asked | Subject::All => format!("{election} {}", capitalized(&losses(&answer.entries))),
            Subject::Elections => election.clone(),
            Subject::Candidate(server) => answer.servers.get(server).map_or(election, |it| &it.headline).clone(),
            Subject::Entries => about_entries.into(),
            Subject::EntriesWith(property) => answer.about_entries(property).into(),
            Subject::Entry(id) => self.about_each(&[id], answer),
            Subject::NamedEntries | Subject::AbsentEntry => match named {
                Some(Ok(entries)) => self.about_each(&entries, answer),
                Some(Err(absence)) => absence,
                None => about_entries.into(),
            },
            Subject::Origin => answer.origin.headline.clone(),
            Subject::Steps => self.end_of_story() + &self.situation_at_start().of_story(),
        }
    }

    fn about_each(&self, entries: &[EntryId], answer: &Answer) -> String {
        let statement = |&id: &EntryId| match answer.entry(id) {
            Some(entry) => Standing::of(id, entry.fate, self.states(), &self.board).statement(id, &self.board),
            None => format!("entry {} of term {} is in no server’s log now.", id.index, id.term),
        };
        self.situation().of_entries().before_word(&joined(entries.iter().map(statement).collect()))
    }

    fn end_of_story(&self) -> String {
        if self.told_steps() > self.step {
            return format!("“{}” is impossible.", self.board.lines[self.step].text);
        }
        let names = self.board.names();
        let sentences = Vec::from_iter(self.outcomes().iter().map(|effect| effect.text(names.naming())));
        if sentences.is_empty() { "No step has changed anything.".into() } else { sentences.join(" Later, ") }
    }

    /// Returns the effects that the steps lead up to: the first harm, or else the weightiest effect of the last step. A story
    /// about reads leads up to each of its last reads, because the question can mean any of them.
    pub(super) fn outcomes(&self) -> Vec<&Effect> {
        if let Some(breach) = self.breach() {
            return Vec::from([breach]);
        }
        let Some(place) = self.last_played() else { return Vec::new() };
        let last = self.frames[place].report.effects.iter().max_by_key(|effect| weight(effect));

        let effects = self.frames[..self.step].iter().flat_map(|frame| &frame.report.effects);
        let mut reads = Vec::from_iter(effects.filter(|effect| matches!(effect, Effect::Read { .. })));
        let is_about_reads = matches!(last, Some(Effect::Read { .. }))
            || self.board.questions().iter().any(|question| question.has(&["read", "reads"]));
        if is_about_reads && !reads.is_empty() {
            reads.split_off(reads.len().saturating_sub(READS_MAX))
        } else {
            Vec::from_iter(last)
        }
    }

    /// Returns the first broken guarantee of the paper, or else the first broken rule. A rule such as "keep your term" breaks
    /// earlier than the guarantee, but only repeats the change that the board has made.
    fn breach(&self) -> Option<&Effect> {
        let effects = || self.frames[..self.step].iter().flat_map(|frame| &frame.report.effects);
        let harm = effects().find(|effect| matches!(effect, Effect::Broken(rule, _) if GUARANTEES.contains(rule)));
        harm.or_else(|| effects().find(|effect| matches!(effect, Effect::Broken(..))))
    }

    /// Returns the position of the last line up to the current step that has done more than move messages.
    pub(super) fn last_played(&self) -> Option<usize> {
        self.frames[..self.step]
            .iter()
            .rposition(|frame| frame.report.effects.iter().any(|effect| weight(effect) > Weight::Echo))
    }
}

/// How much an effect tells beyond the line of its step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    /// It only repeats the line.
    Echo,
    /// A reader expects it, such as a vote in an election.
    Routine,
    /// The rule that has decided about a single message.
    Decision,
    /// A reader may not expect it, such as a leader that steps down.
    Surprise,
    /// Entries are lost, or a guarantee is broken.
    Loss,
}

pub(super) const fn weight(effect: &Effect) -> Weight {
    match effect {
        Effect::Gone { .. } | Effect::Broken(..) => Weight::Loss,
        Effect::Changed { change: Change::Term { led: Some(_), .. } | Change::Left, .. }
        | Effect::Did { what: Deed::LosesDisk, .. }
        | Effect::LostAcknowledged { .. }
        | Effect::SentSnapshot { .. }
        | Effect::NotCommitted { .. }
        | Effect::TooFewCopies { .. }
        | Effect::Read { .. }
        | Effect::LostUnsaved { .. } => Weight::Surprise,
        Effect::Ruled(ruling) if ruling.decides => Weight::Decision,
        Effect::Handled { .. } => Weight::Echo,
        _ => Weight::Routine,
    }
}
