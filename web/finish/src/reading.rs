//! Publishes `docs/reference/reading.md` and the source files that it links to, so that a student needs no clone
//! to read them.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;
use std::{fs, io};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

use crate::files::{files, repository, source};

const FOLDER: &str = "code";
/// The start of a question's address in the page, and of the guide's links to the core.
const QUESTION: &str = "#question=";
const CORE: &str = "../../core/src/";

/// Adds the guide and the protocol's source files to the page in `root`.
pub(crate) fn add_guide(root: &Path) -> io::Result<()> {
    let style = source("styles/plain-page.css")? + &source("styles/code-page.css")?;
    let folder = root.join(FOLDER);
    fs::create_dir_all(&folder)?;

    let sources = read_sources()?;
    let mut list = String::new();
    for (file, text) in &sources {
        let body = format!("<h1>{file}</h1>\n<pre>{}</pre>", listing(text));
        fs::write(folder.join(page_of(file)), document(file, &style, &body))?;
        _ = writeln!(list, "<li><a href=\"{}\">{file}</a></li>", page_of(file));
    }

    let guide = guide_as_html(&fs::read_to_string(repository().join("docs/reference/reading.md"))?);
    let body = format!("{guide}<h2>All files</h2>\n<ul class=\"files\">\n{list}</ul>");
    fs::write(folder.join("index.html"), document("Read the code of Raft", &style, &body))
}

/// Returns the protocol's files by their paths in `core/src`.
fn read_sources() -> io::Result<BTreeMap<String, String>> {
    let core = repository().join("core/src");
    let mut sources = BTreeMap::new();
    for file in files(&core)? {
        if ["node", "replica", "message.rs", "quorum.rs"].iter().any(|start| file.starts_with(start)) {
            let text = fs::read_to_string(core.join(&file))?;
            sources.insert(file, text);
        }
    }
    Ok(sources)
}

/// Returns the name of the page for a source file: `node-vote.html` for `node/vote.rs`.
fn page_of(file: &str) -> String {
    format!("{}.html", file.trim_end_matches(".rs").replace('/', "-"))
}

/// Renders the guide. A link to the core leads to the definition that its text names, and a question's
/// address turns the text before it into a link.
fn guide_as_html(markdown: &str) -> String {
    let mut events = Vec::from_iter(Parser::new_ext(markdown, Options::ENABLE_TABLES));

    // A block quote is a note for readers of the repository.
    let mut is_in_note = false;
    events.retain(|event| {
        is_in_note |= matches!(event, Event::Start(Tag::BlockQuote(_)));
        let stays = !is_in_note;
        is_in_note &= !matches!(event, Event::End(TagEnd::BlockQuote(_)));
        stays
    });

    for position in 1..events.len() {
        match &mut events[position - 1..=position] {
            [Event::Start(Tag::Link { dest_url, .. }), Event::Code(name)] => {
                if let Some(file) = dest_url.strip_prefix(CORE) {
                    *dest_url = format!("{}#{name}", page_of(file)).into();
                }
            }
            [Event::Text(title), Event::Code(address)] if address.starts_with(QUESTION) => {
                let title = html_escape::encode_text_minimal(title.trim_end());
                let link = format!("<a href=\"../{address}\">{title}</a>");
                events[position - 1] = Event::InlineHtml(link.into());
                events[position] = Event::Text("".into());
            }
            _ => {}
        }
    }

    let mut rendered = String::new();
    html::push_html(&mut rendered, events.into_iter());
    rendered
}

/// Returns a source file as HTML, with marked comments and an anchor at the first definition of each name.
fn listing(source: &str) -> String {
    let mut anchors = Vec::new();
    let mut listing = String::new();
    for line in source.lines() {
        // Code has many quotes and arrows, which need no escape outside of attributes.
        let text = html_escape::encode_text_minimal(line);
        let tag = if line.trim_start().starts_with("//") { "i" } else { "span" };
        let mut anchor = String::new();
        if let Some(name) = defined_name(line).filter(|name| !anchors.contains(name)) {
            anchors.push(name);
            anchor = format!(" id=\"{name}\"");
        }

        // A narrow screen wraps the line, and continues it below its indentation.
        let indent = line.len() - line.trim_start().len();
        _ = write!(listing, "<{tag}{anchor} style=\"--indent:{indent}ch\">{text}\n</{tag}>");
    }
    listing
}

/// Returns the name of the function, the type, the module or the field that a line of formatted Rust defines.
fn defined_name(line: &str) -> Option<&str> {
    let mut words = line.split_whitespace().skip_while(|word| word.starts_with("pub") || *word == "const");
    let name = match words.next()? {
        "fn" | "struct" | "enum" | "mod" => words.next()?.split(['(', '<', ';']).next()?,
        // A field is indented once, and a parameter or an initializer further.
        word if !line.starts_with("     ") => word.strip_suffix(':')?,
        _ => return None,
    };
    name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_').then_some(name)
}

fn document(title: &str, style: &str, body: &str) -> String {
    let header = crate::header::header("Code", r#"<a href="./">Read the code</a>"#);
    format!(
        r#"<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} · Raftarium</title>
<link rel="icon" href="../icons/icon-192.png">
<style>
{style}</style>
</head>
<body>
{header}
<main>
{body}
</main>
</body>
</html>
"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_link_of_the_published_guide_reaches_its_definition() {
        let root = tempfile::tempdir().expect("a folder");
        add_guide(root.path()).expect("the files of the repository");
        let read = |file: &str| fs::read_to_string(root.path().join(FOLDER).join(file)).expect(file);

        let guide = read("index.html");
        let targets = guide.split("<a href=\"").skip(1).filter_map(|rest| Some(rest.split_once('"')?.0));
        let definitions = Vec::from_iter(targets.filter_map(|target| target.split_once(".html#")));
        assert!(definitions.contains(&("node-vote", "on_vote_request")));
        for (page, name) in definitions {
            assert!(read(&format!("{page}.html")).contains(&format!("id=\"{name}\"")), "{name} in {page}");
        }

        assert!(guide.contains("<td><a href=\"../#question=figure-8\">Figure 8</a></td>"));
        assert!(!guide.contains("<code>#question") && !guide.contains(CORE) && !guide.contains(".md"));
    }

    #[test]
    fn source_text_stays_text() {
        assert_eq!(
            listing("fn a<T>() {}\n  // <b>"),
            "<span id=\"a\" style=\"--indent:0ch\">fn a&lt;T>() {}\n</span><i style=\"--indent:2ch\">  // &lt;b>\n</i>"
        );
    }
}
