//! Orders the entries by BM25: a shared term counts more if it is rare in the library and frequent in the entry.
//!
//! A forum post is mostly story, logs and code. So its title and its sentences with a question mark count more than the
//! rest, and a term gains little from being repeated.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use raftarium_sim::Order;
use raftarium_sim::questions::Entry;

use super::terms::{Terms, is_typo};

/// BM25's `k1`: the count at which a term has half of its greatest effect. It is at the upper end of the usual range,
/// because the counts are weighted.
const SATURATION: f64 = 2.0;
/// BM25's `b`: how much a long entry is discounted. It is below the usual 0.75, because the long entries are those that
/// people ask about in many wordings.
const LENGTH_EFFECT: f64 = 0.5;

/// How often a term counts in an entry's title, and in its other wordings and keywords. In the rest, it counts once.
const IN_TITLE: f64 = 3.0;
const IN_WORDINGS: f64 = 2.0;
/// The weight of the rest of a post, beside its title and its questions. A word that fills a pasted log then counts about
/// as much as a word that is asked once.
const OF_STORY: f64 = 0.35;
/// A pair counts less than a word, because both of its words have already counted.
const OF_PAIR: f64 = 0.4;

/// The shortest stem whose spelling is corrected. Shorter words are too often one letter away from another word.
const CORRECTED_MIN: usize = 6;

/// The weighted number of times that each term occurs.
type Counts = BTreeMap<String, f64>;

/// The texts of a question, a lesson or a definition.
pub(crate) struct Texts<'a> {
    pub(crate) title: &'a str,
    /// Other wordings of the title, and keywords.
    pub(crate) wordings: &'a [&'a str],
    pub(crate) rest: &'a [&'a str],
}

/// The terms of all entries, in the order of the library. Only the questions decide what is rare and what is long, so
/// they have the same order with and without the other entries.
#[derive(Debug, Default)]
pub(crate) struct Ranking {
    documents: Vec<Document>,
    /// The number of questions that have each term. It is zero for the terms that only other entries have.
    spread: Counts,
    questions: f64,
    total_length: f64,
}

#[derive(Debug, Default)]
struct Document {
    counts: Counts,
    length: f64,
}

impl Document {
    fn add(&mut self, text: &str, weight: f64) {
        let Terms { words, pairs } = Terms::of(text);
        self.length += weight * words.len() as f64;
        count(&mut self.counts, words, weight);
        count(&mut self.counts, pairs, weight);
    }
}

impl Ranking {
    /// Adds an entry at the next position.
    pub(crate) fn add(&mut self, texts: &Texts<'_>) {
        self.push(texts, 0.0);
    }

    /// Adds an entry that counts as so many `questions`.
    fn push(&mut self, texts: &Texts<'_>, questions: f64) {
        let mut document = Document::default();
        document.add(texts.title, IN_TITLE);
        for wording in texts.wordings {
            document.add(wording, IN_WORDINGS);
        }
        for text in texts.rest {
            document.add(text, 1.0);
        }

        count(&mut self.spread, document.counts.keys().cloned().collect(), questions);
        self.questions += questions;
        self.total_length += questions * document.length;
        self.documents.push(document);
    }

    pub(crate) fn add_question(&mut self, entry: &Entry) {
        let mut wordings = vec![entry.keywords.as_str()];
        wordings.extend(entry.also.iter().map(String::as_str));
        let mut rest = vec![entry.answer.as_str(), &entry.section];
        rest.extend(entry.listed_runs().map(|(_, run)| run.title.as_str()));

        self.push(&Texts { title: &entry.question, wordings: &wordings, rest: &rest }, 1.0);
    }

    /// Returns the positions of the entries that share a term with `text`, best first.
    pub(crate) fn order(&self, text: &str) -> Vec<usize> {
        let (mut asked, mut story) = (Terms::default(), Terms::default());
        let mut seen = BTreeSet::new();
        for (position, sentence) in sentences(text).enumerate() {
            // A first line such as "Hi all," is a greeting.
            let is_title = position == 0 && !sentence.trim_end().ends_with(',');
            let is_asked = is_title || sentence.ends_with('?');
            let terms = Terms::of(sentence);

            // A pasted log repeats its lines, which says nothing about the question.
            if !is_asked && !seen.insert(terms.words.concat()) {
                continue;
            }
            let part = if is_asked { &mut asked } else { &mut story };
            part.words.extend(terms.words);
            part.pairs.extend(terms.pairs);
        }
        let corrections = Vec::from_iter(asked.words.iter().filter_map(|word| self.correct(word)));
        asked.words.extend(corrections);
        asked.words.extend(self.complete_last_word(text));

        let mut scores = vec![0.0; self.documents.len()];
        for (terms, weight) in [(asked, 1.0), (story, OF_STORY)] {
            self.add_scores(&mut scores, terms.words, weight);
            self.add_scores(&mut scores, terms.pairs, weight * OF_PAIR);
        }

        // Positive floating-point numbers have the same order as their bits.
        let mut order: Vec<usize> = (0..scores.len()).filter(|&position| scores[position] > 0.0).collect();
        order.order_by_key(|&position| Reverse(scores[position].to_bits()));
        order
    }

    /// Returns the most common term that begins with an unknown last word, which somebody may still be typing.
    fn complete_last_word(&self, text: &str) -> Option<String> {
        let last_word = text.rsplit(|letter: char| !letter.is_ascii_alphabetic()).next()?;
        let start = Terms::of(last_word).words.pop()?;
        if self.spread.contains_key(&start) {
            return None;
        }

        let completions = self.spread.iter().filter(|(term, _)| term.starts_with(&start));
        let (term, _) = completions.min_by_key(|(_, spread)| Reverse(spread.to_bits()))?;
        Some(term.clone())
    }

    /// Returns the most common term that differs by one letter from a word that no question has, as "linearizable" does
    /// from "linearlizable".
    fn correct(&self, word: &str) -> Option<String> {
        if word.len() < CORRECTED_MIN || self.spread.get(word).is_some_and(|spread| *spread > 0.0) {
            return None;
        }

        let close = self.spread.iter().filter(|(term, spread)| **spread > 0.0 && is_typo(word, term));
        let (term, _) = close.min_by_key(|(_, spread)| Reverse(spread.to_bits()))?;
        Some(term.clone())
    }

    fn add_scores(&self, scores: &mut [f64], terms: Vec<String>, weight: f64) {
        let mut asked = Counts::new();
        count(&mut asked, terms, 1.0);

        // The questions can fail to load.
        let mean_length = self.total_length.max(1.0) / self.questions.max(1.0);

        for (term, &times_asked) in &asked {
            let Some(spread) = self.spread.get(term) else { continue };
            let rarity = ((self.questions + 1.0) / (spread + 0.5)).ln();
            let importance = weight * rarity * saturate(times_asked);

            for (score, document) in scores.iter_mut().zip(&self.documents) {
                let Some(times) = document.counts.get(term) else { continue };
                let discount = 1.0 - LENGTH_EFFECT + LENGTH_EFFECT * document.length / mean_length;
                *score += importance * saturate(times / discount);
            }
        }
    }
}

fn count(counts: &mut Counts, terms: Vec<String>, weight: f64) {
    for term in terms {
        *counts.entry(term).or_default() += weight;
    }
}

fn saturate(times: f64) -> f64 {
    times / (times + SATURATION)
}

/// Splits a text into sentences. A full stop needs a space after it, so that "§5.4.2" stays whole. Two spaces are
/// what remains of the end of a paragraph in a search field.
fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.trim().split_inclusive(['?', '\n']).flat_map(|part| part.split(". ")).flat_map(|part| part.split("  "))
}
