//! An answer for a forum, or for a terminal. It is useful without a link, and the reader takes its Markdown back.
//!
//! Each answer has the same order: the verdict, the size of the cluster, the reason, the board, and the assumptions. It covers
//! one [`Subject`] in about 150 words. Only [`Subject::All`] tells everything.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex};

use super::page::{Form, Page};
use crate::model::text::{count, list};
use crate::outlook::Fate;
use crate::whiteboard::answer::{Answer, EntryAnswer, Role, ServerAnswer};
use crate::whiteboard::board::id_of;
use crate::whiteboard::entries::spans;
use crate::whiteboard::situation::capitalized;
use crate::whiteboard::stage::ManualWorld;
use crate::whiteboard::stage::effects::{Change, Effect};
use crate::whiteboard::verdict::{Subject, Weight, weight};
use crate::whiteboard::{Whiteboard, read};

/// The most steps that a short answer explains. Each takes about 30 words.
const KEY_STEPS_MAX: usize = 3;

impl Whiteboard {
    /// Returns the verdict about a subject, its reason, and the board up to the current step.
    ///
    /// ```
    /// use raftarium_sim::whiteboard::{Form, Subject, Whiteboard, read};
    ///
    /// let board = read("Who can win?\nS1: 1 crashed\nS2: 1 crashed\nS3: 1")?;
    /// let text = Whiteboard::new(board).write(Subject::Asked, Form::Plain);
    /// assert!(text.starts_with("Nobody can win now"));
    /// # Ok::<(), raftarium_sim::whiteboard::ReadError>(())
    /// ```
    #[must_use]
    pub fn write(&self, subject: Subject, form: Form<'_>) -> String {
        let mut answer = self.answer();
        if self.stage.as_ref().is_ok_and(ManualWorld::have_members_changed) {
            // The text also tells of steps from before the change, which had another majority.
            let servers = count(self.board.servers.len() as u64, "server", "servers");
            answer.cluster = format!("The story begins with {servers}, and ends with {}", answer.cluster);
        }

        let further = if subject == Subject::Asked { self.further_statements(&answer) } else { Vec::new() };
        let subject = if subject == Subject::Asked { self.asked(&answer) } else { subject };
        if subject == Subject::All {
            return self.write_all(&answer, form);
        }

        let mut page = Page::new(form, &self.verdict(subject, &answer), &answer);
        match self.named_entries(&answer) {
            Some(Ok(entries)) if subject == Subject::NamedEntries => page.reasons_of_each(&entries, &answer),
            _ => page.reasons(subject, &answer),
        }
        if subject == Subject::Origin {
            self.news_of_asked_term(&mut page, &answer);
        }
        if answer.possible == Some(false) && subject != Subject::Origin {
            page.sentences(&[&answer.origin.headline, &answer.origin.reason]);
        }
        self.key_steps(&mut page, subject, &answer);
        further.iter().for_each(|statement| page.paragraph(statement));

        page.block("raft", &self.text_up_to(self.told_steps()));
        page.main_assumptions(&answer);
        page.finish()
    }

    fn write_all(&self, answer: &Answer, form: Form<'_>) -> String {
        let mut page = Page::new(form, &answer.verdict, answer);
        page.paragraph(&answer.cluster);
        page.block("raft", &self.text_up_to(self.told_steps()));

        let steps = &answer.steps[..self.told_steps()];
        let has_steps = steps.iter().any(|step| !step.text.is_empty());
        if has_steps {
            page.heading("Steps");
            page.steps(steps);
            page.paragraph("The logs afterwards:");
            page.block("text", &logs(answer));
        }

        page.heading("Who can win?");
        page.sentences(&[&answer.election.headline, &answer.election.reason]);
        answer.servers.iter().for_each(|server| page.item("-", &server.chances, &server.reason));
        page.end_list();
        page.entries_with_reasons(&answer.entries);

        page.heading(&answer.origin.headline);
        page.paragraph(&answer.origin.reason);
        if !has_steps && let Some(Ok(history)) = answer.origin.history.as_deref().map(read) {
            page.steps(&Self::new(history).step_answers());
        }

        let assumptions = Vec::from_iter(answer.assumptions.iter().map(|assumption| assumption.text.as_str()));
        page.sentences(&["Assumed at the start:", &assumptions.join(" "), "The sections are those of the Raft paper."]);
        page.finish()
    }

    /// Names the steps of the history in which the term of the question reaches its server, or else any server.
    fn news_of_asked_term(&self, page: &mut Page<'_>, answer: &Answer) {
        let Some(asked_term) = self.board.asked_term() else { return };
        let Some(Ok(history)) = answer.origin.history.as_deref().map(read) else { return };
        let (history, asked_server) = (Self::new(history), self.board.asked_server().map(id_of));

        for (frame, step) in history.frames.iter().zip(history.step_answers()) {
            for (effect, sentence) in frame.report.effects.iter().zip(&step.sentences) {
                if let Effect::Changed { servers, change: Change::Term { term, .. } } = effect
                    && *term == asked_term
                    && asked_server.is_none_or(|server| servers.contains(&server))
                {
                    page.paragraph(&format!(
                        "In the step “{}”, {sentence} Each message carries its sender’s term (§5.1).",
                        step.text
                    ));
                }
            }
        }
    }

    /// Explains the last step, the latest steps with a surprise, and an impossible step. The board shows all others.
    fn key_steps(&self, page: &mut Page<'_>, subject: Subject, answer: &Answer) {
        let is_refused = self.told_steps() > self.step;
        let in_verdict = if subject == Subject::Steps && !is_refused { self.outcomes() } else { Vec::new() };
        let last = self.last_played();

        let mut told = Vec::new();
        for (place, (frame, step)) in self.frames[..self.step].iter().zip(&answer.steps).enumerate() {
            let least = if last == Some(place) && !is_refused { Weight::Routine } else { Weight::Surprise };
            let mut sentences = Vec::new();
            for (effect, sentence) in frame.report.effects.iter().zip(&step.sentences) {
                let is_repeated = in_verdict.iter().any(|verdict| core::ptr::eq(*verdict, effect));
                if !is_repeated && weight(effect) >= least {
                    sentences.push(sentence.as_str());
                }
            }
            if !sentences.is_empty() && subject != Subject::Origin {
                told.push((format!("{}:", step.text), sentences.join(" ")));
            }
        }
        if is_refused {
            let step = &answer.steps[self.step];
            told.push((format!("{}: impossible.", step.text), step.sentences.join(" ")));
        }

        for (title, text) in &told[told.len().saturating_sub(KEY_STEPS_MAX)..] {
            page.item("-", title, text);
        }
        page.end_list();
    }

    /// Returns the text of the board with its first `lines` steps and notes.
    pub(super) fn text_up_to(&self, lines: usize) -> String {
        let mut board = self.board.clone();
        board.lines.truncate(lines);
        board.to_string()
    }
}

impl Page<'_> {
    /// Writes the size of the cluster, and the evidence for the verdict.
    fn reasons(&mut self, subject: Subject, answer: &Answer) {
        let cluster = answer.cluster.as_str();
        match subject {
            Subject::Asked | Subject::All => {
                self.sentences(&[cluster, &answer.origin.headline, &answer.election.reason]);
                self.candidates(&answer.servers);
                self.fates(&answer.entries);
            }
            Subject::Elections => {
                self.sentences(&[cluster, &answer.election.reason]);
                self.candidates(&answer.servers);
            }
            Subject::Candidate(server) => {
                let reason = answer.servers.get(server).map_or(&answer.election.reason, |server| &server.reason);
                self.sentences(&[cluster, reason]);
            }
            Subject::Entries | Subject::EntriesWith(_) | Subject::NamedEntries => {
                self.sentences(&[cluster, "An entry is safe when no server without it can win an election (§5.4)."]);
                self.fates(&answer.entries);
            }
            Subject::Entry(id) => match answer.entry(id) {
                Some(entry) => {
                    self.sentences(&[cluster, &entry.reason, &entry.commitment]);
                    self.proof("It is lost like this:", &entry.lost_by);
                    self.proof("It is committed like this:", &entry.committed_by);
                }
                None => self.paragraph(cluster),
            },
            Subject::Origin => {
                self.sentences(&[cluster, &answer.origin.reason]);
                if let Some(Ok(history)) = answer.origin.history.as_deref().map(read) {
                    let steps = history.lines.into_iter().map(|line| line.text).filter(|text| !text.is_empty());
                    self.proof("From empty logs:", &Vec::from_iter(steps));
                }
            }
            Subject::Steps | Subject::AbsentEntry => self.paragraph(cluster),
        }
        self.end_list();
    }

    /// Writes the size of the cluster, and the fate of each entry with its reason and its proofs.
    fn reasons_of_each(&mut self, entries: &[EntryId], answer: &Answer) {
        self.paragraph(&answer.cluster);
        for entry in entries.iter().filter_map(|id| answer.entry(*id)) {
            let title = format!("Entry {} of term {}:", entry.index, entry.term);
            let reasons = format!("On {}. {} {}", list(&entry.holders), entry.reason, entry.commitment);
            self.item("-", &title, reasons.trim_end());
            self.proof("It is lost like this:", &entry.lost_by);
            self.proof("It is committed like this:", &entry.committed_by);
        }
        self.end_list();
    }

    fn proof(&mut self, title: &str, steps: &[String]) {
        if !steps.is_empty() {
            self.item("-", title, &format!("{}.", steps.join("; ")));
        }
    }

    /// Lists the servers with their voters. Servers with the same chances share an item.
    fn candidates(&mut self, servers: &[ServerAnswer]) {
        for group in groups(servers, have_same_chances) {
            let mut text = String::new();
            let now = &group[0].now;
            if now.can_win.is_some() && (2..servers.len()).contains(&now.votes) {
                let voters = servers.iter().zip(&now.ballots).filter(|(_, ballot)| ballot.stance.counts());
                text = format!("Voters: {}.", list(&Vec::from_iter(voters.map(|(voter, _)| &voter.name))));
            }

            let others = Vec::from_iter(group[1..].iter().map(|server| &server.name));
            if !others.is_empty() {
                text = format!("{text} The same holds for {}.", list(&others));
            }
            self.item("-", &group[0].chances, &text);
        }
    }

    /// Lists the entries by their fates. Only "can't tell" gets its reason.
    fn fates(&mut self, entries: &[EntryAnswer]) {
        for group in groups(entries, |one, other| (one.fate, one.committed) == (other.fate, other.committed)) {
            let reason = if group[0].fate == Fate::Unknown { group[0].reason.as_str() } else { "" };
            self.item("-", &group_title(&group), reason);
        }
    }

    fn entries_with_reasons(&mut self, entries: &[EntryAnswer]) {
        if entries.is_empty() {
            return;
        }
        self.heading("Which entries can be lost?");

        for group in groups(entries, have_same_reason) {
            self.item("-", &group_title(&group), &format!("On {}. {}", list(&group[0].holders), group[0].reason));
        }
        self.end_list();

        self.paragraph(
            "Every later leader has a “safe” entry, and none has a “doomed” one. An entry is “committed” once a leader has \
             copied it, or a later entry, to a majority during that entry’s own term (§5.3, §5.4.2).",
        );
    }

    /// Names the choices that were made for this text, and sums up the assumptions that all boards share.
    pub(super) fn main_assumptions(&mut self, answer: &Answer) {
        let choices = answer.assumptions.iter().filter(|assumption| assumption.change.is_empty());
        let mut sentences = Vec::from_iter(choices.map(|assumption| assumption.text.as_str()));
        sentences.push(
            "Assumed unless stated: no leader or messages at the start, and no no-ops. § refers to the Raft paper.",
        );
        self.sentences(&sentences);
    }
}

/// Sorts items into groups, in the order of their first members.
fn groups<T>(items: &[T], are_alike: fn(&T, &T) -> bool) -> Vec<Vec<&T>> {
    let mut groups: Vec<Vec<&T>> = Vec::new();
    for item in items {
        match groups.iter_mut().find(|group| are_alike(group[0], item)) {
            Some(group) => group.push(item),
            None => groups.push(Vec::from([item])),
        }
    }
    groups
}

fn have_same_chances(one: &ServerAnswer, other: &ServerAnswer) -> bool {
    let chances = |server: &ServerAnswer| {
        let can_win_later = server.can_win == Some(false) && !server.elected_by.is_empty();
        (server.now.can_win, server.now.term, server.can_win, can_win_later, server.state.is_outside)
    };
    let mut ballots = one.now.ballots.iter().zip(&other.now.ballots);
    chances(one) == chances(other) && ballots.all(|(one, other)| one.stance == other.stance)
}

fn have_same_reason(one: &EntryAnswer, other: &EntryAnswer) -> bool {
    (&one.reason, one.committed, &one.holders) == (&other.reason, other.committed, &other.holders)
}

/// Returns `Entries 4 to 6 of term 2: doomed.`
fn group_title(group: &[&EntryAnswer]) -> String {
    let fate = match group[0].fate {
        Fate::Safe if group[0].committed => "committed",
        Fate::Safe => "safe",
        Fate::Open => "can be lost, or committed",
        Fate::Doomed => "doomed",
        Fate::Unknown if group[0].committed => "committed, but can't tell whether safe",
        Fate::Unknown => "can't tell",
    };
    format!("{}: {fate}.", capitalized(&spans(group)))
}

/// Returns one row for each server.
fn logs(answer: &Answer) -> String {
    let row = |server: &ServerAnswer| {
        let state = &server.state;
        let terms = Vec::from_iter(state.log.iter().filter(|cell| cell.index.0 >= answer.first_index).map(|cell| {
            if cell.command.is_empty() { format!("{}", cell.term) } else { format!("{}({})", cell.term, cell.command) }
        }));
        let role = match state.role {
            Role::Follower => "",
            Role::Candidate => "candidate, ",
            Role::Leader => "leader, ",
            Role::Down => "crashed, ",
        };
        let commit = if state.commit > LogIndex::ZERO { format!(", commit {}", state.commit) } else { String::new() };
        let log = if terms.is_empty() { "empty".into() } else { terms.join(" ") };
        format!("{}: {log}   {role}term {}{commit}\n", server.name, state.term)
    };
    answer.servers.iter().map(row).collect()
}
