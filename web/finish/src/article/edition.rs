//! The article in one language: its text, the words around the text, and the captions of its figures.

use std::path::Path;
use std::{fs, io};

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag};
use serde_json::{Map, Value, json};

use super::sources;
use crate::files::{files, read_json, repository};

/// The original, and then the translation.
pub(super) const LANGUAGES: [&str; 2] = ["en", "zh-Hans"];
/// The fields of a scenario that a reader sees.
const CAPTIONS: [&str; 3] = ["say", "question", "text"];

pub(super) struct Edition {
    pub(super) language: &'static str,
    pub(super) markdown: String,
    pub(super) headings: Vec<Heading>,
    /// The file of the language, such as `en.json`.
    words: Value,
    /// The labels of the pictures: those of the tour, and those that only the article needs.
    labels: Map<String, Value>,
}

pub(super) struct Heading {
    pub(super) level: HeadingLevel,
    pub(super) title: String,
    /// The anchor in the site, which is the same in all languages.
    pub(super) id: String,
}

/// Returns the name of the page of a language.
pub(super) fn page_of(language: &str) -> String {
    if language == LANGUAGES[0] { "index.html".to_owned() } else { format!("{language}.html") }
}

/// Returns the anchor that a repository's web view gives to a heading.
pub(super) fn anchor_of(title: &str) -> String {
    let kept = title.chars().filter(|letter| letter.is_alphanumeric() || matches!(letter, ' ' | '-'));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

impl Edition {
    /// Reads all languages, in the order of [`LANGUAGES`].
    pub(super) fn read_all() -> io::Result<Vec<Self>> {
        let mut editions = LANGUAGES.into_iter().map(Self::read).collect::<io::Result<Vec<_>>>()?;
        let (original, translations) = editions.split_first_mut().expect("a language");
        for translation in translations {
            if !translation.headings.iter().map(|it| it.level).eq(original.headings.iter().map(|it| it.level)) {
                let language = translation.language;
                return Err(io::Error::other(format!("docs/article/{language}.md must have the headings of en.md")));
            }
            for (heading, english) in translation.headings.iter_mut().zip(&original.headings) {
                heading.id.clone_from(&english.id);
            }
        }
        Ok(editions)
    }

    fn read(language: &'static str) -> io::Result<Self> {
        let words = read_json(&sources().join(format!("{language}.json")))?;
        let mut labels = Map::new();
        if language != LANGUAGES[0] {
            let tour = read_json(&repository().join(format!("static/tour/{language}.json")))?;
            labels.extend(tour["picture"].as_object().cloned().unwrap_or_default());
        }
        labels.extend(words["picture"].as_object().cloned().unwrap_or_default());

        let markdown = fs::read_to_string(sources().join(format!("{language}.md")))?;
        Ok(Self { language, headings: find_headings(&markdown), markdown, words, labels })
    }

    pub(super) fn events(&self) -> Parser<'_> {
        Parser::new_ext(&self.markdown, Options::ENABLE_TABLES)
    }

    pub(super) fn is_translation(&self) -> bool {
        self.language != LANGUAGES[0]
    }

    pub(super) fn name(&self) -> &str {
        self.words["language"]["name"].as_str().unwrap_or(self.language)
    }

    pub(super) fn chapters(&self) -> impl Iterator<Item = &Heading> {
        self.headings.iter().filter(|heading| heading.level == HeadingLevel::H2)
    }

    /// Returns a word around the text, as HTML.
    pub(super) fn word(&self, key: &str) -> String {
        html_escape::encode_double_quoted_attribute(self.words["article"][key].as_str().unwrap_or_default())
            .into_owned()
    }

    /// Returns what stands before the number of a term, such as "term ".
    pub(super) fn before_term(&self) -> &str {
        self.labels.get("term").and_then(Value::as_str).unwrap_or_default().trim_end_matches("{term}")
    }

    /// Writes the scenarios of the figures in this language, and their labels.
    pub(super) fn write_figures(&self, folder: &Path) -> io::Result<()> {
        fs::create_dir_all(folder)?;
        for file in files(&sources().join("figures"))? {
            let mut scenario = read_json(&sources().join("figures").join(&file))?;
            self.translate(&mut scenario);
            fs::write(folder.join(file), scenario.to_string())?;
        }

        let words = json!({ "language": { "browsers": [self.language] }, "picture": self.labels });
        fs::write(folder.join("words.json"), words.to_string())
    }

    /// Replaces each caption that has a translation.
    fn translate(&self, part: &mut Value) {
        match part {
            Value::Array(items) => items.iter_mut().for_each(|item| self.translate(item)),
            Value::Object(fields) => {
                for (key, value) in fields {
                    let caption = value.as_str().filter(|_| CAPTIONS.contains(&key.as_str()));
                    match caption.and_then(|english| self.words["captions"].get(english)) {
                        Some(translation) => *value = translation.clone(),
                        None => self.translate(value),
                    }
                }
            }
            _ => {}
        }
    }
}

/// Returns the headings, which are plain text.
fn find_headings(markdown: &str) -> Vec<Heading> {
    let events = Vec::from_iter(Parser::new(markdown));
    let heading = |pair: &[Event<'_>; 2]| match pair {
        [Event::Start(Tag::Heading { level, .. }), Event::Text(title)] => {
            Some(Heading { level: *level, title: title.to_string(), id: anchor_of(title) })
        }
        _ => None,
    };
    events.array_windows().filter_map(heading).collect()
}
