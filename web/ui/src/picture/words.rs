//! The words of the pictures that a language file can replace.
//!
//! Each [`Word`] has a key and an English text. A text can have placeholders such as `{term}`, which a translation may
//! put in any order. The default [`Words`] are English, and cost nothing to clone or to compare.

use std::fmt::{Display, Write};
use std::rc::Rc;

use raftarium_sim::core::Role;
use raftarium_sim::notation::Mark;
use raftarium_sim::stage::speech::{Phrase, Saying};

macro_rules! words {
    ($($name:ident, $key:expr, $english:expr;)*) => {
        /// A text of the ring, the logs or the step bar.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Word {
            $($name,)*
        }

        impl Word {
            pub(crate) const ALL: [Self; [$($key,)*].len()] = [$(Self::$name,)*];

            /// Returns the name of the text in a language file.
            pub(crate) const fn key(self) -> &'static str {
                match self {
                    $(Self::$name => $key,)*
                }
            }

            pub(crate) const fn english(self) -> &'static str {
                match self {
                    $(Self::$name => $english,)*
                }
            }
        }
    };
}

words! {
    Cluster, "cluster", "Cluster";
    Servers, "servers", "Servers and links";
    Leader, "leader", "leader";
    Follower, "follower", "follower";
    Candidate, "candidate", "candidate";
    Crashed, "crashed", "crashed";
    Term, "term", "term {term}";
    VotesCounted, "votes_counted", "votes";
    VotesFor, "votes_for", "votes for {server}";
    Copies, "confirmed", "copies";
    Reaches, "reaches", "{server} reaches";
    LargestGroup, "largest_group", "largest group";
    Majority, "majority", "majority";
    Count, "count", "{count} of {all}";
    CountRunning, "count_running", "{count} of {all} running";
    Reached, "reached", "The {goal} of {needed} is reached.";
    NotReached, "not_reached", "The {goal} of {needed} is not reached.";
    HasMajority, "has_majority", "a majority";
    NoMajority, "no_majority", "no majority";
    Stored, "stored", "stored {write}";
    YourVoters, "your_voters", "your voters";
    InBoth, "in_both", "{server} is in both";
    CutOff, "cut_off", "cut off";
    Empty, "empty", "empty";
    Client, "client", "Client";
    Waiting, Phrase::Waiting.key(), Phrase::Waiting.english();
    Done, Phrase::Done.key(), Phrase::Done.english();
    Lost, "lost", "lost";
    Failed, Phrase::Failed.key(), Phrase::Failed.english();
    Unanswered, Phrase::Unanswered.key(), Phrase::Unanswered.english();
    AskVote, Phrase::AskVote.key(), Phrase::AskVote.english();
    Grant, Phrase::Grant.key(), Phrase::Grant.english();
    Refuse, Phrase::Refuse.key(), Phrase::Refuse.english();
    Mismatch, Phrase::Mismatch.key(), Phrase::Mismatch.english();
    Heartbeat, "heartbeat", "heartbeat";
    Acknowledge, Phrase::Acknowledge.key(), Phrase::Acknowledge.english();
    Answer, Phrase::Answer.key(), Phrase::Answer.english();
    Logs, "logs", "Logs";
    Server, "server", "Server";
    Index, "index", "index";
    Entry, "entry", "{server} index {index}";
    Committed, "committed", Mark::Committed.words();
    NotCommitted, "not_committed", Mark::NotCommitted.words();
    Deleted, "deleted", Mark::Deleted.words();
    TermKey, "term_key", "term";
    Steps, "steps", "Steps";
    Back, "back", "Back";
    Next, "next", "Next";
    Position, "position", "Step {step} of {count}";
}

impl Word {
    const fn of_phrase(phrase: Phrase) -> Self {
        match phrase {
            Phrase::AskVote => Self::AskVote,
            Phrase::Grant => Self::Grant,
            Phrase::Refuse => Self::Refuse,
            Phrase::Mismatch => Self::Mismatch,
            Phrase::Acknowledge => Self::Acknowledge,
            Phrase::Answer => Self::Answer,
            Phrase::Waiting => Self::Waiting,
            Phrase::Done => Self::Done,
            Phrase::Failed => Self::Failed,
            Phrase::Unanswered => Self::Unanswered,
        }
    }

    pub(crate) const fn of_role(role: Option<Role>) -> Self {
        match role {
            None => Self::Crashed,
            Some(Role::Follower) => Self::Follower,
            Some(Role::PreCandidate | Role::Candidate) => Self::Candidate,
            Some(Role::Leader) => Self::Leader,
        }
    }
}

/// The texts of one language, in the order of [`Word::ALL`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Words(Option<Rc<[Option<String>]>>);

impl Words {
    /// Looks up each word by its key. A missing word stays English.
    pub(crate) fn new(translate: impl Fn(&str) -> Option<String>) -> Self {
        Self(Some(Word::ALL.iter().map(|word| translate(word.key())).collect()))
    }

    pub(crate) fn text(&self, word: Word) -> &str {
        self.0.as_ref().and_then(|texts| texts[word as usize].as_deref()).unwrap_or(word.english())
    }

    /// Returns a text with values for its placeholders. An unknown placeholder stays, so a translator sees the mistake.
    pub(crate) fn fill(&self, word: Word, values: &[(&str, &dyn Display)]) -> String {
        let mut rest = self.text(word);
        let mut filled = String::with_capacity(rest.len());

        while let Some((before, opened)) = rest.split_once('{')
            && let Some((name, after)) = opened.split_once('}')
        {
            // Writing to a string can't fail.
            let _ = match values.iter().find(|(known, _)| *known == name) {
                Some((_, value)) => write!(filled, "{before}{value}"),
                None => write!(filled, "{before}{{{name}}}"),
            };
            rest = after;
        }
        filled + rest
    }

    /// Translates the words of a message or a client.
    pub(super) fn say(&self, saying: &Saying) -> String {
        match saying {
            Saying::Phrase(phrase) => self.text(Word::of_phrase(*phrase)).to_owned(),
            Saying::Term(term) => self.fill(Word::Term, &[("term", term)]),
            Saying::Text(text) => text.clone(),
        }
    }

    /// Returns the meaning of a mark. The marks that a beginner never sees have no translation.
    pub(super) fn mark(&self, mark: Mark) -> &str {
        match mark {
            Mark::Committed => self.text(Word::Committed),
            Mark::NotCommitted => self.text(Word::NotCommitted),
            Mark::Deleted => self.text(Word::Deleted),
            _ => mark.words(),
        }
    }
}

/// Estimates the width of a text, relative to the size of its type. Measuring it would force a layout.
pub(super) fn width_in_ems(text: &str) -> f64 {
    const AVERAGE_LETTER: f64 = 0.54;
    /// The scripts of China, Japan and Korea begin here. Their characters are squares.
    const FIRST_SQUARE: char = '\u{2e80}';

    text.chars().map(|letter| if letter < FIRST_SQUARE { AVERAGE_LETTER } else { 1.0 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translation_orders_its_placeholders_and_keeps_its_mistakes_visible() {
        let cases = [
            (None, "2 of 3"),
            (Some("{all} 票中的 {count} 票"), "3 票中的 2 票"),
            (Some("{cuont}/{all} {"), "{cuont}/3 {"),
        ];
        for (text, expected) in cases {
            let words = Words::new(|_| text.map(str::to_owned));
            assert_eq!(words.fill(Word::Count, &[("count", &2), ("all", &3)]), expected);
        }
    }

    #[test]
    fn chinese_characters_are_squares() {
        assert!((width_in_ems("领导者") - 3.0).abs() < 0.01);
        assert!(width_in_ems("élu") < 2.0);
    }
}
