//! Finishes the page that Trunk has built: writes the lists of the library, and makes the page work offline.

mod paths;
mod place;
mod split;

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::{fs, io};

pub use place::add_build;
use serde_json::{Value, json};
use split::Parts;

/// The service worker, with the placeholders `VERSION` and `FILES`.
const WORKER: &str = include_str!("../../../static/worker.js");
/// The script that registers the worker and announces new versions.
const OFFLINE: &str = include_str!("../../../static/offline.js");
/// The page of an attack, for links in chats.
const PREVIEW: &str = include_str!("../../../static/attacks/preview.html");
/// A part of the script that `trunk serve` adds, so that the page reloads after each change.
const RELOADS: &str = "trunk/ws";

/// The kind of build.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Build {
    /// A build with `--release`. Its program is split, which takes some seconds.
    Release,
    /// Any other build. Its program stays whole.
    Debug,
}

/// Finishes the page in `folder`.
///
/// # Errors
///
/// If a file cannot be read or written, or if `split.rs` lists code that a release lacks.
pub fn finish(folder: &Path, build: Build) -> io::Result<()> {
    for shelf in ["lessons", "scenarios", "mistakes", "attacks"].map(|shelf| folder.join(shelf)) {
        fs::write(shelf.join("index.json"), list(&shelf)?)?;
    }
    let address = std::env::var("RAFTARIUM_ADDRESS").unwrap_or_default();
    write_previews(&folder.join("attacks"), &address)?;
    let index = folder.join("index.html");
    let page = fs::read_to_string(&index)?;
    // A worker would show the old version after a change.
    if page.contains(RELOADS) {
        return Ok(());
    }
    let page = if build == Build::Release {
        split_program(folder, without_script_comments(&without_style_comments(&page)))?
    } else {
        page
    };
    fs::write(&index, page.replacen("</head>", &format!("<script>\n{OFFLINE}</script>\n</head>"), 1))?;
    let mut files = files(folder, "")?;
    // Only other programs show the pictures of links. The worker stores "Build" when somebody opens it.
    files.retain(|file| !file.ends_with("preview.png") && !file.starts_with("build/"));
    files.sort();
    let contents = files.iter().map(|file| Ok((file, fs::read(folder.join(file))?))).collect::<io::Result<Vec<_>>>()?;
    fs::write(folder.join("worker.js"), worker(&fingerprint(&contents), &files))
}

/// Writes a small page for each attack. Its links lead to the attack, and other programs show its picture. These programs
/// need the full address of the picture, and never see the part of a link after `#`.
fn write_previews(folder: &Path, address: &str) -> io::Result<()> {
    for file in files(folder, "")? {
        let Some(name) = file.strip_suffix(".json").filter(|name| *name != "index") else { continue };
        let level: Value = serde_json::from_str(&fs::read_to_string(folder.join(&file))?)?;
        let title = level["title"].as_str().unwrap_or_default();
        let page =
            PREVIEW.replace("NAME", name).replace("TITLE", &escaped(title)).replace("ADDRESS", &escaped(address));
        fs::write(folder.join(format!("{name}.html")), page)?;
    }
    Ok(())
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

/// Removes the comments that begin a line of a style sheet. They would add 3 kB to the download.
fn without_style_comments(page: &str) -> String {
    let (mut in_style, mut in_comment) = (false, false);
    let is_kept = |line: &&str| {
        in_comment |= in_style && line.trim_start().starts_with("/*");
        let is_kept = !in_comment;
        in_comment &= !line.contains("*/");
        assert!(
            is_kept || in_comment || line.trim_end().ends_with("*/"),
            "a rule follows a comment in its line: {line}"
        );
        in_style = line.contains("<style>") || in_style && !line.contains("</style>");
        is_kept
    };
    page.replace("<style>/*", "<style>\n/*").split_inclusive('\n').filter(is_kept).collect()
}

/// Removes the lines of scripts that begin with `// `. So no template literal may have such a line.
fn without_script_comments(page: &str) -> String {
    let mut in_script = false;
    let is_kept = |line: &&str| {
        in_script = line.contains("<script>") || in_script && !line.contains("</script>");
        !(in_script && line.trim_start().starts_with("// "))
    };
    page.replace("<script>//", "<script>\n//").split_inclusive('\n').filter(is_kept).collect()
}

/// Splits the program in `folder`, and returns `page` with the addresses of its parts.
fn split_program(folder: &Path, page: String) -> io::Result<String> {
    let mut names = files(folder, "")?;
    names.retain(|name| name.ends_with("_bg.wasm"));
    let [whole] = &names[..] else { return Ok(page) };
    let Some(parts) = split::split(&fs::read(folder.join(whole))?).map_err(io::Error::other)? else {
        return Ok(page);
    };
    fs::remove_file(folder.join(whole))?;
    // Parts of different versions don't fit together, so a name must never stand for two versions.
    let version = fingerprint(&parts);
    let Parts { first, others } = parts;
    let first_name = format!("raftarium-first-{version}.wasm");
    fs::write(folder.join(&first_name), first)?;
    let mut names = Vec::new();
    for (part, name) in others.iter().zip(["rest", "logs"]) {
        names.push(format!("raftarium-{name}-{version}.wasm"));
        fs::write(folder.join(&names[names.len() - 1]), part)?;
    }
    let addresses = format!("{names:?}.map((name) => new URL(name, document.baseURI).href)");
    let script = format!("<script>var raftariumParts = {addresses}</script>\n</head>");
    Ok(page.replace(whole, &first_name).replacen("</head>", &script, 1))
}

fn fingerprint(contents: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    contents.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// Returns the list of the scenarios in `folder`. The page shows it before it loads any of them.
///
/// # Errors
///
/// If a file cannot be read, or is not JSON, or if the catalogue lacks a mistake.
pub fn list(folder: &Path) -> io::Result<String> {
    let mut names = files(folder, "")?;
    names.retain(|name| name.starts_with(|c: char| c.is_ascii_digit()));
    names.sort();
    let (mut scenarios, mut mistakes) = (Vec::new(), Vec::new());
    for file in names {
        let scenario: Value = serde_json::from_str(&fs::read_to_string(folder.join(&file))?)?;
        let [number, title, group, chapter, look] =
            ["number", "title", "group", "chapter", "look"].map(|key| &scenario[key]);
        if group == "mistakes" {
            let (rule, section) = chapter.as_str().and_then(|text| text.rsplit_once(" (")).unwrap_or_default();
            let section = section.trim_end_matches(')');
            mistakes.push(json!({ "file": file, "title": title, "rule": rule, "section": section, "look": look }));
        } else if group.is_null() {
            // The source would give the solution of an attack away.
            let task = &scenario["task"];
            scenarios.push(json!({ "file": file, "number": number, "title": title, "group": "course", "chapter": "", "look": task }));
        } else {
            let mut card = json!({ "file": file, "number": number, "title": title, "group": group, "chapter": chapter, "look": look });
            if let Some(lesson) = scenario.get("lesson") {
                card["lesson"] = lesson.clone();
            }
            scenarios.push(card);
        }
    }
    if mistakes.is_empty() {
        return Ok(json!({ "scenarios": scenarios }).to_string());
    }
    add_hunts(&mut mistakes, &folder.join("catalogue.json"))?;
    Ok(json!({ "mistakes": mistakes }).to_string())
}

/// Adds to each mistake the check that notices it, and the number of random runs until then.
fn add_hunts(mistakes: &mut [Value], catalogue: &Path) -> io::Result<()> {
    let entries: Vec<Value> = serde_json::from_str(&fs::read_to_string(catalogue)?)?;
    for mistake in mistakes {
        let file = mistake["file"].as_str().unwrap_or_default();
        let (_, name) = file.trim_end_matches(".json").split_once('-').unwrap_or_default();
        let entry = entries.iter().find(|entry| entry["name"] == name);
        let Some(hunted) = entry.map(|entry| &entry["hunted"]).filter(|hunted| hunted.is_object()) else {
            return Err(io::Error::other(format!("{} has no results of hunts for {file}", catalogue.display())));
        };
        for key in ["finds", "seeds"] {
            mistake[key] = hunted[key].clone();
        }
    }
    Ok(())
}

/// Returns the service worker for these files. Hosts serve `index.html` at the address of its folder.
fn worker(version: &str, files: &[String]) -> String {
    let address = |file: &String| if file == "index.html" { "\"./\"".to_owned() } else { format!("{file:?}") };
    let files: Vec<String> = files.iter().map(address).collect();
    WORKER.replacen("\"VERSION\"", &format!("\"{version}\""), 1).replacen("\"FILES\"", &files.join(", "), 1)
}

/// Returns the addresses of all files in `folder`, each with `prefix` in front.
fn files(folder: &Path, prefix: &str) -> io::Result<Vec<String>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let address = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            found.extend(files(&entry.path(), &format!("{address}/"))?);
        } else {
            found.push(address);
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_style_sheets_lose_their_comments() {
        let page = "<style>/* one\n two */\na {\n  /* three */\n  content: \"/*\";\n}\n</style><script>\n/* four */\n";
        assert_eq!(without_style_comments(page), "<style>\na {\n  content: \"/*\";\n}\n</style><script>\n/* four */\n");
    }

    #[test]
    fn only_whole_lines_of_scripts_lose_their_slashes() {
        let page = "<script>// one\n  // two\ngo(\"// a\");\n</script>\n// text\n";
        assert_eq!(without_script_comments(page), "<script>\ngo(\"// a\");\n</script>\n// text\n");
    }

    #[test]
    fn the_page_of_an_attack_has_its_title_and_no_foreign_html() {
        let folder = std::env::temp_dir().join(format!("raftarium-previews-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a new folder");
        fs::write(folder.join("07-a.json"), r#"{ "title": "<b>\"Who\"" }"#).expect("a new file");
        write_previews(&folder, "https://example.org/raft/").expect("written");
        let page = fs::read_to_string(folder.join("07-a.html")).expect("a page");
        fs::remove_dir_all(&folder).expect("ours");
        assert!(page.contains("&lt;b>&quot;Who&quot;") && !page.contains("<b>"), "{page}");
        assert!(
            page.contains("https://example.org/raft/attacks/preview.png") && page.contains("#attack=07-a"),
            "{page}"
        );
    }

    #[test]
    fn only_a_release_reads_the_program() {
        let folder = std::env::temp_dir().join(format!("raftarium-builds-{}", std::process::id()));
        for shelf in ["lessons", "scenarios", "mistakes", "attacks"] {
            fs::create_dir_all(folder.join(shelf)).expect("a new folder");
        }
        fs::write(folder.join("page_bg.wasm"), "no program").expect("a new file");
        let builds = [(RELOADS, Build::Debug), (RELOADS, Build::Release), ("", Build::Debug), ("", Build::Release)];
        let results = builds.map(|(page, build)| {
            fs::write(folder.join("index.html"), page).expect("a new file");
            finish(&folder, build).is_ok()
        });
        fs::remove_dir_all(&folder).expect("ours");
        assert_eq!(results, [true, true, true, false]);
    }

    #[test]
    fn the_service_worker_contains_its_version_and_file_list() {
        let worker = worker("0123", &["index.html".to_owned(), "a/b.json".to_owned()]);
        assert!(worker.contains("const VERSION = \"0123\";"), "{worker}");
        assert!(worker.contains("const FILES = [\"./\", \"a/b.json\"];"), "{worker}");
    }
}
