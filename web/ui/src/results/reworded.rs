//! Recognises the questions of the lessons in their earlier wording.
//!
//! A stored answer names its question by its text. Without this list, a student could answer a reworded question for a second
//! time, and the table of a class would have two columns for it.

/// Each line has an earlier text, a bar, and today's text.
const REWORDED: &str = include_str!("reworded.txt");

/// Whether two texts are the same question.
pub(super) fn is_same_question(one: &str, other: &str) -> bool {
    one == other || current_text(one) == current_text(other)
}

fn current_text(question: &str) -> &str {
    REWORDED.lines().find_map(|line| line.strip_prefix(question)?.strip_prefix(" | ")).unwrap_or(question)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::results::{Given, Sent, SentAnswer};

    #[test]
    fn a_reworded_question_keeps_its_first_answer() {
        let given = |question: &str, is_right| Given { question: question.into(), answer: String::new(), is_right };
        let mut sent = Sent::of(&[given("Is x=2 safe for good?", false)]);

        sent.add(SentAnswer { part: None, given: given("Is x=2 safe?", true) });

        assert_eq!((sent.right(), sent.total()), (0, 1));
    }

    #[test]
    fn the_lessons_ask_each_current_text() {
        let files = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/lessons")).expect("a folder");
        let lessons: String = files.flatten().flat_map(|file| fs::read_to_string(file.path())).collect();

        for line in REWORDED.lines() {
            let (_, current) = line.split_once(" | ").expect("two texts");
            assert!(lessons.contains(&format!("\"{current}\"")), "{current}");
        }
    }
}
