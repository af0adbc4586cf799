//! All words of the tour in one language. `docs/contributing/authoring.md` describes the file.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::Deserialize;

use crate::picture::primer::Words;
use crate::widgets::glossary::{Definition, Glossary};

type Texts = BTreeMap<String, String>;

#[derive(Deserialize)]
struct File {
    language: Identity,
    page: Texts,
    chapters: Texts,
    texts: Texts,
    terms: BTreeMap<String, Definition>,
    picture: Texts,
}

/// How a language presents itself to its readers.
#[derive(Debug, PartialEq, Eq, Deserialize)]
pub(crate) struct Identity {
    pub(crate) name: String,
    /// The browser languages that get the offer. `zh` includes `zh-CN`.
    browsers: Vec<String>,
    pub(crate) offer: String,
    /// Says who made the translation. Empty for the original.
    pub(crate) note: String,
}

/// A language file that has been read.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Language {
    /// The value of the `lang` attribute, and the name of the file.
    pub(crate) tag: String,
    pub(crate) identity: Identity,
    page: Texts,
    chapters: Texts,
    texts: Texts,
    pub(crate) glossary: Rc<Glossary>,
    pub(crate) picture: Words,
}

impl Language {
    pub(super) fn read(tag: &str, text: &str) -> Result<Self, serde_json::Error> {
        let file: File = serde_json::from_str(text)?;
        Ok(Self {
            tag: tag.to_owned(),
            identity: file.language,
            page: file.page,
            chapters: file.chapters,
            texts: file.texts,
            glossary: Rc::new(Glossary { terms: file.terms }),
            picture: Words::new(|key| file.picture.get(key).cloned()),
        })
    }

    /// Takes the missing texts from another language, so that a translation of an earlier tour keeps working.
    pub(super) fn complete_from(&mut self, original: &Self) {
        let sections = [
            (&mut self.page, &original.page),
            (&mut self.chapters, &original.chapters),
            (&mut self.texts, &original.texts),
        ];
        for (own, originals) in sections {
            for (key, text) in originals {
                if !own.contains_key(key) {
                    own.insert(key.clone(), text.clone());
                }
            }
        }

        // Those texts may introduce terms that the translation doesn't know either.
        let terms = &mut Rc::make_mut(&mut self.glossary).terms;
        for (key, definition) in &original.glossary.terms {
            if !terms.contains_key(key) {
                terms.insert(key.clone(), definition.clone());
            }
        }
    }

    /// Whether the language suits a reader who asks for this tag.
    pub(crate) fn suits(&self, tag: &str) -> bool {
        let primary = tag.split_once('-').map_or(tag, |(primary, _)| primary);
        self.identity
            .browsers
            .iter()
            .any(|known| known.eq_ignore_ascii_case(tag) || known.eq_ignore_ascii_case(primary))
    }

    /// Returns a button, a label or a remark of the page around the lesson.
    pub(crate) fn page<'a>(&'a self, key: &'a str) -> &'a str {
        look_up(&self.page, key)
    }

    pub(crate) fn chapter<'a>(&'a self, key: &'a str) -> &'a str {
        look_up(&self.chapters, key)
    }

    /// Returns a text, a question or an answer of the lesson.
    pub(crate) fn text<'a>(&'a self, key: &'a str) -> &'a str {
        look_up(&self.texts, key)
    }
}

/// Returns the key in the place of a text that no language has, which shows an author what to add.
fn look_up<'a>(texts: &'a Texts, key: &'a str) -> &'a str {
    texts.get(key).map_or(key, String::as_str)
}
