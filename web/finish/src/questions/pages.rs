//! The HTML of the plain pages.
//!
//! A page contains its styles and needs no script. Its links are relative, so the site works in any folder. Every text
//! of the library passes [`text`], which escapes it.

use std::fmt::Write;

use serde_json::Value;

use super::citation::{DISSERTATION, PAPER, with_links};
use super::{FOLDER, items};
use crate::files::escape_html;

const TITLE: &str = "Questions about Raft";
const INTRODUCTION: &str = "Short answers to what people ask about the Raft consensus algorithm. Each answer names its \
    source, and has a run on a simulated cluster that you can step through and change.";

/// What all pages share.
pub(super) struct Site<'a> {
    /// The public address, or an empty text.
    pub(super) address: &'a str,
    pub(super) style: &'a str,
}

/// The parts of one page, as HTML.
struct Page<'a> {
    /// The address within the folder of the questions.
    file: &'a str,
    heading: &'a str,
    description: &'a str,
    body: &'a str,
}

impl Site<'_> {
    /// Returns the page that lists all questions.
    pub(super) fn index_page(&self, groups: &[Value]) -> String {
        let mut body = format!("<p>{INTRODUCTION}</p>\n");
        for group in groups {
            body += &list(&text(&group["title"]), items(&group["entries"]).iter().map(link));
        }
        self.document(&Page { file: "", heading: TITLE, description: INTRODUCTION, body: &body })
    }

    /// Returns the page of an entry, which also leads to the other entries of its group. `figure` is HTML, and shows the
    /// first run.
    pub(super) fn entry_page(&self, entry: &Value, group: &Value, figure: &str) -> String {
        let [id, question, answer, section] = ["id", "question", "answer", "section"].map(|key| text(&entry[key]));
        let source = with_links(&section);
        let mut body = format!("<p class=\"answer\">{answer}</p>\n<p class=\"source\">Source: {source}</p>\n");

        let runs = items(&entry["runs"]);
        if let Some(first) = runs.first().filter(|_| !figure.is_empty()) {
            _ = writeln!(body, "<figure>\n{figure}<figcaption>{}</figcaption>\n</figure>", text(&first["see"]));
        }

        body += "<h2>Step through it</h2>\n";
        for (position, run) in runs.iter().enumerate().filter(|(_, run)| run["unlisted"] != true) {
            body += &run_card(&id, position, run);
        }

        let others = items(&group["entries"]).iter().filter(|other| *other != entry);
        body += &list("This also explains", items(&entry["also"]).iter().map(text));
        body += &list("Related questions", others.map(link));

        self.document(&Page { file: &format!("{id}.html"), heading: &question, description: &answer, body: &body })
    }

    fn document(&self, Page { file, heading, description, body }: &Page<'_>) -> String {
        let style = self.style;
        // Among the results of a search engine, "What is a no-op?" needs its subject.
        let title = if heading.contains("Raft") { (*heading).to_owned() } else { format!("Raft – {heading}") };
        let canonical = match escape_html(self.address).as_str() {
            "" => String::new(),
            address => format!(r#"<link rel="canonical" href="{address}{FOLDER}/{file}">"#),
        };

        format!(
            r#"<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} · Raftarium</title>
<meta name="description" content="{description}">
<meta property="og:title" content="{title}">
<meta property="og:description" content="{description}">
{canonical}
<link rel="icon" href="../icons/icon-192.png">
<style>
{style}</style>
</head>
<body>
<nav aria-label="Site">
<a class="home" href="../">Raftarium</a>
<a href="./">{TITLE}</a>
<a href="../#questions">Search</a>
</nav>
<main>
<h1>{heading}</h1>
{body}</main>
<footer>
Sections and figures refer to the Raft paper, <a href="{PAPER}"><cite>In Search of an Understandable Consensus
Algorithm (Extended Version)</cite></a> by Diego Ongaro and John Ousterhout. The dissertation is Ongaro’s
<a href="{DISSERTATION}"><cite>Consensus: Bridging Theory and Practice</cite></a>. New to Raft? <a href="../#tour">Take the tour</a>.
</footer>
</body>
</html>
"#
        )
    }
}

/// Returns the link to a run. The figure shows the first run, so only the others need their description and their steps.
fn run_card(id: &str, position: usize, run: &Value) -> String {
    let parameter = if position == 0 { String::new() } else { format!("&amp;run={}", position + 1) };
    let mut html =
        format!("<div class=\"run\">\n<a href=\"../#question={id}{parameter}\">{}</a>\n", text(&run["title"]));
    if position == 0 {
        return html + "</div>\n";
    }
    _ = writeln!(html, "<p>{}</p>", text(&run["see"]));

    let lines: Vec<String> = items(&run["board"]).iter().map(text).collect();
    if !lines.is_empty() {
        _ = writeln!(html, "<pre>{}</pre>", lines.join("\n"));
    }
    html + "</div>\n"
}

/// Returns a list under a heading, or nothing if it has no items.
fn list(heading: &str, items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.map(|item| format!("<li>{item}</li>\n")).collect();
    if items.is_empty() { String::new() } else { format!("<h2>{heading}</h2>\n<ul>\n{}</ul>\n", items.concat()) }
}

fn link(entry: &Value) -> String {
    format!("<a href=\"{}.html\">{}</a>", text(&entry["id"]), text(&entry["question"]))
}

fn text(value: &Value) -> String {
    escape_html(value.as_str().unwrap_or_default())
}
