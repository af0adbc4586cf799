//! The answers in an own lesson, and the dialogs for teachers.

use crate::browser::storage;
use crate::results::{Given, Sent};

/// The key of the answers to the last own lesson. The tab keeps them, because students share computers.
const ANSWERS: &str = "raftarium-answers";

/// A dialog for teachers and their students.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Teaching {
    /// The QR code of a lecture.
    Code,
    /// A student sends the answers in an own lesson.
    Send,
    Class,
}

/// Keeps the answers to the lesson with this text for a reload.
pub(in crate::state) fn keep_answers(lesson: &str, answers: &[Given]) {
    storage::set_for_tab(ANSWERS, &[&Sent::of(answers).to_json(), "\n", lesson].concat());
}

/// Returns the kept answers to the lesson with this text.
pub(in crate::state) fn kept_answers(lesson: &str) -> Option<Vec<Given>> {
    let sent = Sent::read(storage::of_tab(ANSWERS)?.strip_suffix(lesson)?)?;
    Some(sent.answers.into_iter().map(|answer| answer.given).collect())
}
