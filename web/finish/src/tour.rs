//! Adds the first screen of the tour to the page, so that people can read it before the program arrives.
//!
//! The page gets one copy of `static/tour-opening.html` for each language, and `static/tour-opening.js` shows the
//! right copy. All words come from the language files: a placeholder such as `{/page/title}` is a JSON pointer.

use std::path::Path;
use std::{fs, io};

use serde_json::Value;

use crate::files::{escape_html, replace_in, source};

const TEMPLATE: &str = "tour-opening.html";
/// The comment in `index.html` that the screens replace.
const PLACE: &str = "<!-- The first screen of the tour. -->";

struct Language {
    tag: String,
    file: Value,
}

impl Language {
    /// Returns the text at a JSON pointer as HTML.
    fn html(&self, pointer: &str) -> io::Result<String> {
        let text = self.file.pointer(pointer).and_then(Value::as_str);
        text.map(escape_html).ok_or_else(|| io::Error::other(format!("tour/{}.json lacks {pointer}", self.tag)))
    }
}

/// Completes the page in `folder`, which already has the files of the tour.
pub(crate) fn add_first_screens(folder: &Path) -> io::Result<()> {
    let plan = read(folder, "tour")?;
    let mut languages = Vec::new();
    for tag in strings(&plan["languages"]) {
        languages.push(Language { tag: tag.to_owned(), file: read(folder, tag)? });
    }

    let mut screens = String::new();
    for language in &languages {
        screens += &screen(language, &languages, &strings(&plan["chapters"]))?;
    }
    replace_in(&folder.join("index.html"), PLACE, &screens)
}

fn read(folder: &Path, name: &str) -> io::Result<Value> {
    let file = format!("tour/{name}.json");
    let parsed = fs::read_to_string(folder.join(&file)).and_then(|text| Ok(serde_json::from_str(&text)?));
    parsed.map_err(|error| io::Error::other(format!("{file}: {error}")))
}

fn strings(list: &Value) -> Vec<&str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).collect()
}

/// Fills the template in one pass, so that braces in a translation stay text.
fn screen(language: &Language, languages: &[Language], chapters: &[&str]) -> io::Result<String> {
    let mut html = String::new();
    for piece in source(TEMPLATE)?.split('}') {
        let (markup, placeholder) = piece.split_once('{').unwrap_or((piece, ""));
        html += markup;
        html += &match placeholder {
            "" => String::new(),
            "tag" => escape_html(&language.tag),
            "browsers" => escape_html(&strings(&language.file["language"]["browsers"]).join(" ").to_lowercase()),
            "chapters" => chapter_buttons(language, chapters)?,
            "languages" => language_buttons(language, languages)?,
            pointer => language.html(pointer)?,
        };
    }
    Ok(html)
}

fn chapter_buttons(language: &Language, chapters: &[&str]) -> io::Result<String> {
    let mut buttons = Vec::new();
    for chapter in chapters {
        let title = language.html(&format!("/chapters/{chapter}"))?;
        let current = if buttons.is_empty() { r#" aria-current="step""# } else { "" };
        buttons.push(format!(r#"<button type="button" aria-label="{title}"{current}><span>{title}</span></button>"#));
    }
    Ok(buttons.concat())
}

/// Returns the note about the translation, and a button for each other language.
fn language_buttons(language: &Language, languages: &[Language]) -> io::Result<String> {
    let mut parts = Vec::new();
    let note = language.html("/language/note")?;
    if !note.is_empty() {
        parts.push(format!("<small>{note}</small>"));
    }

    for other in languages.iter().filter(|other| other.tag != language.tag) {
        let (tag, name) = (escape_html(&other.tag), other.html("/language/name")?);
        parts.push(format!(r#"<button type="button" lang="{tag}" translate="no">{name}</button>"#));
    }
    Ok(parts.concat())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::repository;

    fn screen_with_title(title: Value) -> io::Result<String> {
        let mut file = read(&repository().join("static"), "en")?;
        file["page"]["title"] = title;
        screen(&Language { tag: "xx".to_owned(), file }, &[], &[])
    }

    #[test]
    fn a_translation_stays_text() {
        let html = screen_with_title("<b>{tag}".into()).expect("a screen");
        assert!(html.contains(">&lt;b>{tag}</h1>"), "{html}");
    }

    #[test]
    fn a_missing_text_is_named_with_its_file() {
        let error = screen_with_title(Value::Null).expect_err("no title");
        assert_eq!(error.to_string(), "tour/xx.json lacks /page/title");
    }
}
