//! Leaves comments and indentation out of the styles and scripts that every visitor downloads before the page starts.
//!
//! Trunk's minifier can't parse the script of wasm-bindgen, and a debug build must work without Node. This module parses
//! nothing: it removes only comments that begin a line, so it is unsuitable for a string with such a line.

use std::path::Path;
use std::{fs, io};

use crate::files::files;

/// Shortens the inline styles and scripts of the page in `folder`, and the script of its wasm module.
pub(crate) fn shorten_page(folder: &Path) -> io::Result<()> {
    let path = folder.join("index.html");
    let page = shorten_elements(&fs::read_to_string(&path)?, "style", shorten_style);
    fs::write(&path, shorten_elements(&page, "script", shorten))?;

    let is_program =
        |file: &&String| file.starts_with("raftarium-ui") && Path::new(file).extension() == Some("js".as_ref());
    for path in files(folder)?.iter().filter(is_program).map(|file| folder.join(file)) {
        fs::write(&path, shorten(&fs::read_to_string(&path)?))?;
    }
    Ok(())
}

fn shorten_elements(mut html: &str, name: &str, shorten: fn(&str) -> String) -> String {
    let (start, end) = (format!("<{name}>"), format!("</{name}>"));
    let mut short = String::new();
    while let Some((before, rest)) = html.split_once(&start)
        && let Some((source, after)) = rest.split_once(&end)
    {
        short.extend([before, &start, &shorten(source), &end]);
        html = after;
    }
    short + html
}

/// Like [`shorten`], and also leaves out the line breaks and spaces that a style sheet has between its declarations.
pub(crate) fn shorten_style(source: &str) -> String {
    let mut short = String::new();
    for line in shorten(source).lines() {
        let is_property = |name: &str| name.bytes().all(|letter| letter.is_ascii_lowercase() || letter == b'-');
        match (line.strip_suffix(" {"), line.split_once(": ")) {
            (Some(selector), _) => short.extend([selector, "{"]),
            (None, Some((name, value))) if is_property(name) => short.extend([name, ":", value]),
            (None, _) if line == "}" && short.ends_with(';') => short.replace_range(short.len() - 1.., "}"),
            (None, _) => short += line,
        }

        // A selector or a value can continue in the next line.
        if !line.ends_with([';', ',', '{', '}']) {
            short.push('\n');
        }
    }
    short
}

/// Shortens a style sheet or a script.
pub(crate) fn shorten(source: &str) -> String {
    let mut short = String::new();
    let mut rest = source.trim_start();
    while !rest.is_empty() {
        if let Some((_, after)) = rest.strip_prefix("/*").and_then(|comment| comment.split_once("*/")) {
            rest = after.trim_start();
            continue;
        }

        let (line, after) = rest.split_once('\n').unwrap_or((rest, ""));
        if !line.starts_with("//") {
            short.extend([line, "\n"]);
        }
        rest = after.trim_start();
    }
    short
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_comments_that_begin_a_line_are_removed() {
        let script = "// One.\n\n/**\n * Two.\n */\nif (a) {\n  /** @type {B} */ b = \"https://c/*\"; // Three.\n}";

        assert_eq!(shorten(script), "if (a) {\nb = \"https://c/*\"; // Three.\n}\n");
    }

    #[test]
    fn a_style_sheet_keeps_the_spaces_that_have_a_meaning() {
        let style = "a :hover,\nb\n  c {\n  content: \"d: e\";\n  grid-template:\n    1fr\n    2fr;\n}\n";

        assert_eq!(shorten_style(style), "a :hover,b\nc{content:\"d: e\";grid-template:\n1fr\n2fr}");
    }

    #[test]
    fn the_text_of_the_page_stays() {
        let page = "<p>\n  /* text */</p><style>/* One. */\n  a {}</style>\n  <style>b {}</style>";

        assert_eq!(
            shorten_elements(page, "style", shorten),
            "<p>\n  /* text */</p><style>a {}\n</style>\n  <style>b {}\n</style>"
        );
    }
}
