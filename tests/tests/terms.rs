//! Reads the tour and the lessons as a beginner does, and checks that no term is used before its introduction.
//!
//! The reader may skip "Go deeper" and the recap of the tour, and sees only one answer to each question. So a term from
//! "Go deeper" is known only in later optional scenes and in the exam, and a term from an answer only in that answer.

use std::collections::BTreeSet;

use raftarium_sim::gallery::markup::{Mention, Piece, pieces, plain};
use raftarium_sim::gallery::{Beat, Path};
use raftarium_sim::scenario::Group;

use crate::course::{Way, scenes_on, static_json, tour_and_lessons};

/// The keys of the terms that the reader has met, in lower case.
type Known = BTreeSet<String>;

/// One way to write a term.
struct Spelling {
    key: String,
    words: Vec<String>,
}

fn words(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// Returns all spellings, the longest first, so that "Election Safety" is no use of "safety".
fn spellings() -> Vec<Spelling> {
    let mut all: Vec<Spelling> = Vec::new();
    for file in ["tour/en.json", "glossary.json"] {
        for (key, term) in static_json(file)["terms"].as_object().expect("terms") {
            let key = key.to_lowercase();
            assert!(all.iter().all(|other| other.key != key), "“{key}” is defined twice");
            assert!(term["definition"].as_str().is_some_and(|text| !text.is_empty() && plain(text) == text), "{key}");

            for form in term["forms"].as_array().into_iter().flatten().chain([&term["name"]]) {
                let form = form.as_str().expect("a text");
                all.extend([words(form), words(&format!("{form}s"))].map(|words| Spelling { key: key.clone(), words }));
            }
        }
    }
    all.sort_by_key(|spelling| std::cmp::Reverse(spelling.words.len()));
    all
}

fn mentions(text: &str) -> impl Iterator<Item = Mention<'_>> {
    pieces(text).into_iter().filter_map(|piece| if let Piece::Term(mention) = piece { Some(mention) } else { None })
}

struct Reader {
    spellings: Vec<Spelling>,
    known: Known,
    known_from_deeper: Known,
    complaints: Vec<String>,
}

impl Reader {
    fn new() -> Self {
        Self { spellings: spellings(), known: Known::new(), known_from_deeper: Known::new(), complaints: Vec::new() }
    }

    fn read_lesson(&mut self, text: &str, group: Group, way: Way) {
        for scene in scenes_on(way, text) {
            if scene.is_deeper || group == Group::Exam {
                self.known_from_deeper = self.read_path(&scene.path, &self.known | &self.known_from_deeper);
            } else {
                self.known = self.read_path(&scene.path, self.known.clone());
            }
        }
    }

    /// Returns the terms that the reader knows afterwards.
    fn read_path(&mut self, path: &Path, mut known: Known) -> Known {
        for Beat { says, question, .. } in &path.beats {
            self.read_text(says, &mut known);

            let Some(question) = question else { continue };
            self.read_text(&question.text, &mut known);
            for choice in &question.choices {
                assert_eq!(plain(&choice.text), choice.text, "a button shows no mark-up");
                self.read_text(&choice.text, &mut known);
                self.read_path(&choice.path, known.clone());
            }
        }
        known
    }

    fn read_text(&mut self, text: &str, known: &mut Known) {
        if ["**", "[[", "]]"].iter().any(|mark| plain(text).contains(mark)) {
            self.complaints.push(format!("the mark-up is incomplete in “{text}”"));
        }
        known.extend(mentions(text).filter(|mention| mention.is_new).map(|mention| mention.key.to_lowercase()));

        for key in self.terms_in(text) {
            if self.spellings.iter().all(|spelling| spelling.key != key) {
                self.complaints.push(format!("“{key}” has no definition in “{text}”"));
            } else if !known.contains(&key) {
                self.complaints.push(format!("“{key}” comes too early in “{text}”"));
            }
        }
    }

    /// Returns the terms in a text, whether they are marked or not.
    fn terms_in(&self, text: &str) -> Known {
        let mut found: Known = mentions(text).map(|mention| mention.key.to_lowercase()).collect();
        let words = words(&plain(text));

        let mut rest = &words[..];
        while !rest.is_empty() {
            let spelling = self.spellings.iter().find(|spelling| rest.starts_with(&spelling.words));
            found.extend(spelling.map(|spelling| spelling.key.clone()));
            rest = &rest[spelling.map_or(1, |spelling| spelling.words.len())..];
        }
        found
    }
}

#[test]
fn each_term_is_defined_once_and_introduced_before_its_use() {
    let mut wrong = Vec::new();
    for way in Way::BOTH {
        let mut reader = Reader::new();
        for (name, text, lesson) in tour_and_lessons() {
            reader.read_lesson(&text, lesson.group, way);
            wrong.extend(reader.complaints.drain(..).map(|complaint| format!("{name}, {way:?}: {complaint}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn an_early_an_undefined_and_a_skipped_term_are_noticed() {
    let first = r#"{ "version": 1, "title": "First", "group": "course", "steps": [
        { "say": "Leaders decide." }, { "say": "A **leader** has a **crown**." },
        { "ask": { "question": "@deeper", "answers": [{ "text": "More", "steps": [{ "say": "It has a **log**." }] }] } }
    ] }"#;
    let second =
        r#"{ "version": 1, "title": "Second", "group": "course", "steps": [{ "say": "A leader's [[log]]." }] }"#;

    let mut reader = Reader::new();
    reader.read_lesson(first, Group::Course, Way::Whole);
    reader.read_lesson(second, Group::Course, Way::Whole);

    let expected = [
        "“leader” comes too early in “Leaders decide.”",
        "“crown” has no definition in “A **leader** has a **crown**.”",
        "“log” comes too early in “A leader's [[log]].”",
    ];
    assert_eq!(reader.complaints, expected);
}

#[test]
fn the_mark_up_needs_no_spaces_and_leaves_other_text_alone() {
    let text = "**领导者|leader**发送[[心跳|heartbeat]]。";
    assert_eq!(plain(text), "领导者发送心跳。");
    assert_eq!(Vec::from_iter(mentions(text).map(|it| (it.key, it.is_new))), [("leader", true), ("heartbeat", false)]);

    for text in ["2**3 or 2**4", "[[S1, S2], [S3]]", "**open", "[[]] ****", "[leader]", ""] {
        assert_eq!(plain(text), text);
    }
}
