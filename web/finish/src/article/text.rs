//! Turns the article's Markdown into HTML, chapter by chapter.
//!
//! The Markdown has only forms that also read well in a repository:
//!
//! - A `<picture>` with a still is a figure, and the next paragraph is its caption.
//! - A block quote is a rule. Before the first chapter, it is a note that only readers of the repository need.
//! - A write such as `x=2` gets the colour that its entry has in the nearest figure, and "term 2" the colour of that term.

use std::fmt::Write;
use std::io;

use html_escape::{encode_double_quoted_attribute as escape_attribute, encode_text_minimal as escape_text};
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd, html};
use serde_json::Value;

use super::edition::{Edition, anchor_of};
use super::sources;
use crate::files::read_json;

/// The widest window, in `em`, that gets the narrow figures. `article.css` has the same number.
const NARROW_MAX: &str = "39.99em";

pub(super) struct Text<'a> {
    edition: &'a Edition,
    /// The attributes and the heights of each figure.
    looks: Value,
    /// What the script that draws the stills has found in the run of each figure.
    runs: Value,
}

impl<'a> Text<'a> {
    pub(super) fn new(edition: &'a Edition) -> io::Result<Self> {
        let (looks, runs) =
            (read_json(&sources().join("figures.json"))?, read_json(&sources().join("stills/runs.json"))?);
        Ok(Self { edition, looks, runs })
    }

    /// Returns the introduction, and then each chapter.
    pub(super) fn parts(&self) -> Vec<String> {
        let is_chapter =
            |event: &Event<'_>| matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }));
        let events = Vec::from_iter(self.edition.events());
        let mut parts = events.chunk_by(|_, next| !is_chapter(next));

        let mut introduction = parts.next().unwrap_or_default().to_vec();
        let note = introduction.iter().position(|event| matches!(event, Event::Start(Tag::BlockQuote(_))));
        introduction.truncate(note.unwrap_or(usize::MAX));

        // A chapter can also recall a write from an earlier figure. The nearest figure with that write gives it its colour.
        let (mut names, mut rendered) = (Vec::new(), Vec::new());
        for part in [&introduction[..]].into_iter().chain(parts) {
            names.splice(..0, part.iter().filter_map(Still::parse).map(|still| still.name));
            rendered.push(self.render(part, &names));
        }
        rendered
    }

    fn render(&self, part: &[Event<'_>], names: &[&str]) -> String {
        let mut rendered = Vec::new();
        let mut rest = part;
        while let [event, after @ ..] = rest {
            let until = |end: TagEnd| after.iter().position(|it| *it == Event::End(end)).unwrap_or(after.len());
            let (replacement, skipped) = match (event, after) {
                (Event::Start(Tag::HtmlBlock), _)
                    if let (picture, [_, Event::Start(Tag::Paragraph), ..]) =
                        after.split_at(until(TagEnd::HtmlBlock))
                        && let Some(still) = picture.iter().find_map(Still::parse) =>
                {
                    let length = until(TagEnd::Paragraph);
                    let caption = &after[picture.len() + 2..length];
                    (Event::Html(self.figure(still, caption, names).into()), length + 1)
                }
                (Event::Start(Tag::Heading { level, .. }), [Event::Text(title), ..]) => {
                    (Event::Html(self.heading(*level, title).into()), until(TagEnd::Heading(*level)) + 1)
                }
                _ => (self.inline(event, names), 0),
            };
            rendered.push(replacement);
            rest = &after[skipped..];
        }

        let mut text = String::new();
        html::push_html(&mut text, rendered.into_iter());
        text
    }

    /// Colours the names in the text, and leads the links between chapters to their anchors in the site.
    fn inline<'e>(&self, event: &Event<'e>, figures: &[&str]) -> Event<'e> {
        match event {
            Event::Text(text) => Event::InlineHtml(mark_names(text, self.edition.before_term()).into()),
            Event::Code(write) => {
                let term = figures.iter().find_map(|name| self.runs[name]["terms"][&**write].as_u64()).unwrap_or(0);
                Event::InlineHtml(format!("<code class=\"t{term}\">{}</code>", escape_text(write)).into())
            }
            Event::Start(Tag::Link { dest_url, .. })
                if let Some(id) = dest_url.strip_prefix('#').and_then(|it| self.id_of(it)) =>
            {
                Event::InlineHtml(format!("<a href=\"#{id}\">").into())
            }
            other => other.clone(),
        }
    }

    fn id_of(&self, anchor: &str) -> Option<&str> {
        self.edition.headings.iter().find(|heading| anchor_of(&heading.title) == anchor).map(|heading| &*heading.id)
    }

    fn heading(&self, level: HeadingLevel, title: &str) -> String {
        let (id, title) = (self.id_of(&anchor_of(title)).unwrap_or_default(), escape_text(title));
        format!(
            "<{level} id=\"{id}\"><a href=\"#{id}\" title=\"{}\">{title}</a></{level}>\n",
            self.edition.word("link")
        )
    }

    /// Returns the figure that takes the place of a still picture and its caption.
    fn figure(&self, Still { name, alternative }: Still<'_>, caption: &[Event<'_>], figures: &[&str]) -> String {
        let mut caption_html = String::new();
        html::push_html(&mut caption_html, caption.iter().map(|event| self.inline(event, figures)));

        let (language, look) = (self.edition.language, &self.looks[name]);
        let [wide, narrow] = [&look["heights"][0], &look["heights"][1]];
        let link = escape_attribute(self.runs[name]["link"].as_str().unwrap_or_default());
        format!(
            r#"<figure id="run-{name}" class="run-figure" style="--wide:{wide};--narrow:{narrow}">
<raft-cluster{}><picture><source media="screen and (max-width: {NARROW_MAX})" srcset="stills/{language}/{name}-narrow.svg">
<img src="stills/{language}/{name}.svg" alt="{alternative}" fetchpriority="low"></picture></raft-cluster>
<figcaption><span>{caption_html}</span> <a href="../{link}">{}</a></figcaption>
</figure>
"#,
            self.attributes(name),
            self.edition.word("lab"),
        )
    }

    fn attributes(&self, name: &str) -> String {
        let mut attributes = String::new();
        for (key, value) in self.looks[name]["attributes"].as_object().into_iter().flatten() {
            _ = write!(attributes, " {key}=\"{}\"", escape_attribute(value.as_str().unwrap_or_default()));
        }
        let folder = format!("figures/{}", self.edition.language);
        if sources().join(format!("figures/{name}.json")).is_file() {
            _ = write!(attributes, " lesson=\"{folder}/{name}.json\"");
        }

        // With other labels, the element leaves out the remarks that it has only in English.
        if self.edition.is_translation() || self.looks[name]["relabelled"] == true {
            _ = write!(attributes, " words=\"{folder}/words.json\"");
        }
        attributes
    }
}

/// The `<img>` of a figure in the Markdown.
#[derive(Clone, Copy)]
struct Still<'e> {
    /// The name of the figure, such as `terms` for `stills/en/terms.svg`.
    name: &'e str,
    /// The alternative text, as the HTML of an attribute.
    alternative: &'e str,
}

impl<'e> Still<'e> {
    /// Reads a line such as `<img src="stills/en/terms.svg" alt="…">`.
    fn parse(event: &'e Event<'_>) -> Option<Self> {
        let Event::Html(line) = event else { return None };
        let attributes = line.trim().strip_prefix("<img src=\"stills/")?.strip_suffix("\">")?;
        let (path, alternative) = attributes.split_once(".svg\" alt=\"")?;
        Some(Self { name: path.rsplit('/').next()?, alternative })
    }
}

/// Returns a text as HTML, in which servers such as "S1" and terms such as "term 2" are marked. The figures have no
/// number with two digits.
pub(super) fn mark_names(text: &str, before_term: &str) -> String {
    let text = escape_text(text);
    let mut marked = String::new();
    let mut rest = &*text;
    while let Some(letter) = rest.chars().next() {
        let is_word_start = !marked.ends_with(|last: char| last.is_ascii_alphanumeric());
        let number_after = |start: &str| {
            let mut after = rest.strip_prefix(start).filter(|_| is_word_start)?.chars();
            after.next()?.to_digit(10).filter(|_| !after.next().is_some_and(|next| next.is_ascii_alphanumeric()))
        };

        let length = if let Some(term) = number_after(before_term) {
            _ = write!(marked, "<span class=\"term t{term}\">{before_term}{term}</span>");
            before_term.len() + 1
        } else if let Some(server) = number_after("S") {
            _ = write!(marked, "<span class=\"server\">S{server}</span>");
            2
        } else {
            marked.push(letter);
            letter.len_utf8()
        };
        rest = &rest[length..];
    }
    marked
}
