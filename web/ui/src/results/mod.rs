//! The answers of students, in links and files.

pub(crate) mod class;
mod reworded;
mod search;
pub(crate) mod table;
#[cfg(test)]
mod tests;

use raftarium_sim::ShareError;
use raftarium_sim::share::text;
use reworded::is_same_question;
use serde_json::{Value, json};

/// The name of the route of a result.
pub(crate) const RESULT: &str = "result";

/// The first answer to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Given {
    pub(crate) question: String,
    /// Empty if it is not known.
    pub(crate) answer: String,
    pub(crate) is_right: bool,
}

/// An answer in a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SentAnswer {
    /// The number of its part, from 1. `None` outside of lectures.
    pub(crate) part: Option<usize>,
    pub(crate) given: Given,
}

/// The result of a student.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sent {
    pub(crate) name: String,
    /// The title of the lecture. Empty outside of lectures.
    pub(crate) lecture: String,
    pub(crate) answers: Vec<SentAnswer>,
    /// The number of all questions, including the skipped ones. Results from before 0.1.4 don't have it.
    pub(crate) asked: Option<usize>,
}

impl Sent {
    /// Returns a result without a name and without a lecture.
    pub(crate) fn of(answers: &[Given]) -> Self {
        let answers = answers.iter().map(|given| SentAnswer { part: None, given: given.clone() }).collect();
        Self { answers, ..Self::default() }
    }

    /// Adds an answer in the order of the parts, unless its question has one.
    pub(crate) fn add(&mut self, answer: SentAnswer) {
        if self.answer_to(&answer).is_none() {
            self.answers.insert(self.answers.partition_point(|other| other.part <= answer.part), answer);
        }
    }

    /// Whether both results have the same name, and are about the same lecture, exam or exercise. They are then from
    /// one student, or from two students with one name.
    pub(crate) fn is_namesake_of(&self, other: &Self) -> bool {
        let name = |sent: &Self| Vec::from_iter(sent.name.split_whitespace()).join(" ").to_ascii_lowercase();
        if self.name.is_empty() || name(self) != name(other) || self.lecture != other.lecture {
            return false;
        }

        // Outside of lectures, only the questions tell the exam from an exercise.
        let shares_question = self.answers.iter().any(|answer| other.answer_to(answer).is_some());
        !self.lecture.is_empty() || shares_question || self.answers.is_empty() || other.answers.is_empty()
    }

    /// Whether this result has all answers of a namesake. A student's later link does, because first answers stay.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        let has = |answer: &SentAnswer| {
            let Given { answer: text, is_right, .. } = &answer.given;
            self.answer_to(answer).is_some_and(|own| own.answer == *text && own.is_right == *is_right)
        };
        self.is_namesake_of(other) && other.answers.iter().all(has)
    }

    /// Returns this result's answer to the question of `other`.
    fn answer_to(&self, other: &SentAnswer) -> Option<&Given> {
        let is_same =
            |own: &&SentAnswer| own.part == other.part && is_same_question(&own.given.question, &other.given.question);
        self.answers.iter().find(is_same).map(|own| &own.given)
    }

    /// Returns the number of right answers.
    pub(crate) fn right(&self) -> usize {
        self.answers.iter().filter(|answer| answer.given.is_right).count()
    }

    /// Returns the number of all questions. If the result doesn't have it, only the answered questions count.
    pub(crate) fn total(&self) -> usize {
        self.answers.len().max(self.asked.unwrap_or(0))
    }

    pub(crate) fn to_link(&self) -> Result<String, ShareError> {
        Ok(format!("#{RESULT}={}", text::to_link(&self.to_json())?))
    }

    /// Returns JSON in one line.
    pub(crate) fn to_json(&self) -> String {
        let one = |SentAnswer { part, given }: &SentAnswer| {
            let mut answer = json!({ "title": given.question, "answer": given.answer, "right": given.is_right });
            if let Some(part) = part {
                answer["part"] = json!(part);
            }
            answer
        };

        let mut result = json!({ "name": self.name, "answers": Vec::from_iter(self.answers.iter().map(one)) });
        if !self.lecture.is_empty() {
            result["lecture"] = json!(self.lecture);
        }
        if let Some(asked) = self.asked {
            result["of"] = json!(asked);
        }
        result.to_string()
    }

    /// Reads the text in a link, or the saved file of an exam. Questions without an answer are left out.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let result: Value = serde_json::from_str(text).ok()?;
        let text = |object: &Value, key: &str| object.get(key).and_then(Value::as_str).map(str::to_owned);
        let given = |one: &Value| {
            let (question, answer) = (text(one, "title")?, text(one, "answer").unwrap_or_default());
            let part = one["part"].as_u64().and_then(|part| usize::try_from(part).ok());
            Some(SentAnswer { part, given: Given { question, answer, is_right: one.get("right")?.as_bool()? } })
        };
        let answered = result.get("answers")?.as_array()?.iter().filter(|one| one.get("right") != Some(&Value::Null));
        Some(Self {
            name: text(&result, "name").unwrap_or_default(),
            lecture: text(&result, "lecture").unwrap_or_default(),
            answers: answered.map(given).collect::<Option<_>>()?,
            asked: result["of"].as_u64().and_then(|asked| usize::try_from(asked).ok()),
        })
    }
}
