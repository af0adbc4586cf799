//! The search results for the terms of Raft: their definitions, and the tour.
//!
//! The words come from the glossary's files, so the search finds a new term as soon as a lesson defines it.

use crate::common::library::keywords;
use crate::common::library::listing::{Row, Target};
use crate::lab::actions::verbs::find::{Hit, MatchGroup, after_actions, score};
use crate::state::Wanted;
use crate::widgets::glossary::Glossary;

/// Each of these words lists all definitions.
const GLOSSARY_WORDS: [&str; 4] = ["glossary", "define", "definition", "definitions"];
/// The words around a term in a question such as "What is a quorum?".
const QUESTION_WORDS: [&str; 5] = ["what", "is", "are", "does", "mean"];

/// The topics that a reader may look up in Chinese, each with the screen of the translated tour that shows it.
const CHINESE_TOPICS: [(&str, &str); 14] = [
    ("脑裂", "two-leaders"),
    ("选举超时", "timeout"),
    ("多数派", "majority"),
    ("选票瓜分", "tie"),
    ("平票", "tie"),
    ("选举", "election"),
    ("领导者", "leader"),
    ("任期", "term"),
    ("心跳", "heartbeats"),
    ("日志", "log"),
    ("提交", "committed"),
    ("宕机", "missed"),
    ("分区", "partition"),
    ("共识", "consensus"),
];

/// Returns a screen of the Chinese tour for each topic in the words. Chinese has no spaces, so a word can be a whole question.
pub(super) fn chinese_tour(words: &[String]) -> Vec<(u32, Hit)> {
    let mut found = Vec::new();
    for (topic, screen) in CHINESE_TOPICS {
        if words.iter().any(|word| word.contains(topic)) {
            let (wanted, text) = (Wanted::tour_at(screen, "zh-Hans"), "十分钟看懂 Raft".to_owned());
            let row = Row { target: Target::File(wanted), title: topic.to_owned(), source: String::new(), text };
            found.push((after_actions(0, words), Hit::of_row(MatchGroup::Lessons, row)));
        }
    }
    found
}

/// Returns the tour with its score, if it matches the words.
pub(super) fn tour(glossary: &Glossary, words: &[String]) -> Option<(u32, Hit)> {
    let row = Row::of_tour();
    let score = score(&row.title, &keywords::of_tour(glossary), words)?;
    Some((after_actions(score, words), Hit::of_row(MatchGroup::Lessons, row)))
}

/// Returns the definitions whose terms match the words, with their scores.
pub(super) fn definitions(glossary: &Glossary, words: &[String]) -> Vec<(u32, Hit)> {
    let mut term = words.to_vec();
    term.retain(|word| !GLOSSARY_WORDS.contains(&word.as_str()));
    let asks_for_glossary = term.len() < words.len();
    term.retain(|word| !QUESTION_WORDS.contains(&word.as_str()));
    if term.is_empty() && !asks_for_glossary {
        return Vec::new();
    }

    let mut found = Vec::new();
    for definition in glossary.alphabetical() {
        if let Some(score) = score(&definition.name, &definition.spellings(), &term) {
            found.push((after_actions(score, &term), Hit::of_row(MatchGroup::Glossary, Row::of_term(definition))));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::{self, after};
    use crate::lab::actions::verbs::find::Gives;
    use crate::state::{Action, OpenAction};

    #[test]
    fn a_chinese_question_leads_to_its_screen_of_the_chinese_tour() {
        for (question, screen) in CHINESE_TOPICS.into_iter().chain([("为什么需要多数派", "majority")]) {
            let (_, hit) = chinese_tour(&[question.to_owned()]).swap_remove(0);
            let Gives::Action(Action::Open(OpenAction::Want(wanted))) = hit.gives else { panic!("{question}") };

            let state = after(fixture::start(), [fixture::open_tour(&wanted)]);
            assert_eq!(state.link(None), Ok(format!("#tour&screen={screen}&lang=zh-Hans")));
        }
    }
}
