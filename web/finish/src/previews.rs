//! Writes a small page for each attack, and for each language of the tour. Chats show its title and its picture below a
//! link, and a browser continues to the attack or the tour.
//!
//! The main page can't do this, because a chat never sees the part of a link after `#`. It has one preview for all its
//! addresses, with the picture of the tour.

use std::path::Path;
use std::{fs, io};

use html_escape::encode_double_quoted_attribute as escape_html;
use serde_json::Value;

use crate::files::{files, read_json, replace_in, source};

const TEMPLATE: &str = "preview.html";
/// The word in `static/index.html` that stands for the full address of its picture.
const PICTURE_OF_MAIN_PAGE: &str = "PREVIEW_PICTURE";
const PICTURE_OF_TOUR: &str = "tour/preview.png";
/// The name of all attacks together. The first attack has it as its title, too.
const ATTACKS: &str = "Make it lie";
const ABOUT_ATTACKS: &str = "This cluster promises that a saved write is never lost. Can you make it lie?";

/// The content of such a page.
struct Preview<'a> {
    language: &'a str,
    title: &'a str,
    description: &'a str,
    /// The full address of the picture.
    picture: &'a str,
    /// The address to which the page leads, without `#`.
    route: &'a str,
}

impl Preview<'_> {
    fn write(&self, path: &Path) -> io::Result<()> {
        let page = source(TEMPLATE)?
            .replace("{language}", &escape_html(self.language))
            .replace("{picture}", &escape_html(self.picture))
            .replace("{route}", &escape_html(self.route))
            .replace("{description}", &escape_html(self.description))
            .replace("{title}", &escape_html(self.title));
        fs::write(path, page)
    }
}

/// Completes the page in `folder`, which already has the files of the attacks and of the tour.
pub(crate) fn add_previews(folder: &Path, address: &str) -> io::Result<()> {
    complete_main_page(folder, address)?;
    write_for_attacks(&folder.join("attacks"), address)?;
    write_for_tour(&folder.join("tour"), address)
}

fn complete_main_page(folder: &Path, address: &str) -> io::Result<()> {
    let picture = escape_html(&format!("{address}{PICTURE_OF_TOUR}")).into_owned();
    replace_in(&folder.join("index.html"), PICTURE_OF_MAIN_PAGE, &picture)
}

fn write_for_attacks(folder: &Path, address: &str) -> io::Result<()> {
    for file in files(folder)? {
        let Some(name) = file.strip_suffix(".json").filter(|name| *name != "index") else { continue };
        let level = read_json(&folder.join(&file))?;
        let title = match level["title"].as_str().unwrap_or_default() {
            ATTACKS => ATTACKS.to_owned(),
            title => format!("{ATTACKS}: {title}"),
        };

        let preview = Preview {
            language: "en",
            title: &title,
            description: ABOUT_ATTACKS,
            picture: &format!("{address}attacks/preview.png"),
            route: &format!("attack={name}"),
        };
        preview.write(&folder.join(format!("{name}.html")))?;
    }
    Ok(())
}

fn write_for_tour(folder: &Path, address: &str) -> io::Result<()> {
    let plan = read_json(&folder.join("tour.json"))?;
    let english = read_json(&folder.join("en.json"))?;
    let tags = plan["languages"].as_array().into_iter().flatten().filter_map(Value::as_str);

    for (position, tag) in tags.enumerate() {
        let words = read_json(&folder.join(format!("{tag}.json")))?;
        let text = |pointer| words.pointer(pointer).or_else(|| english.pointer(pointer)).and_then(Value::as_str);

        // A link without a language opens the first language, and offers a translation to those who prefer it.
        let route = if position == 0 { "tour".to_owned() } else { format!("tour&lang={tag}") };
        let preview = Preview {
            language: tag,
            title: text("/page/title").unwrap_or_default(),
            description: text("/texts/welcome").unwrap_or_default(),
            picture: &format!("{address}{PICTURE_OF_TOUR}"),
            route: &route,
        };
        preview.write(&folder.join(format!("{tag}.html")))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const ADDRESS: &str = "https://example.org/raft/";

    #[test]
    fn the_page_of_an_attack_has_its_title_and_no_foreign_html() {
        let folder = tempfile::tempdir().expect("a new folder");
        fs::write(folder.path().join("07-a.json"), r#"{ "title": "<b>\"Who\"" }"#).expect("a new file");

        write_for_attacks(folder.path(), ADDRESS).expect("written");

        let page = fs::read_to_string(folder.path().join("07-a.html")).expect("a page");
        assert!(page.contains("&lt;b&gt;&quot;Who&quot;") && !page.contains("<b>"), "{page}");
        assert!(page.contains("https://example.org/raft/attacks/preview.png"), "{page}");
        assert!(page.contains("#attack=07-a"), "{page}");
    }

    #[test]
    fn the_title_of_an_attack_names_the_attacks_once() {
        let folder = tempfile::tempdir().expect("a new folder");
        for (name, title) in [("01-make-it-lie", "Make it lie"), ("02-two-votes", "Make it lie: Are two votes enough?")]
        {
            let level = source(&format!("attacks/{name}.json")).expect("an attack");
            fs::write(folder.path().join(format!("{name}.json")), level).expect("a new file");

            write_for_attacks(folder.path(), ADDRESS).expect("written");

            let page = fs::read_to_string(folder.path().join(format!("{name}.html"))).expect("a page");
            assert!(page.contains(&format!("\"og:title\" content=\"{title}\"")), "{page}");
        }
    }

    #[test]
    fn the_main_page_has_the_tags_of_a_preview_before_its_scripts_and_styles() {
        let folder = tempfile::tempdir().expect("a new folder");
        let path = folder.path().join("index.html");
        fs::write(&path, source("index.html").expect("the main page")).expect("a new file");

        complete_main_page(folder.path(), ADDRESS).expect("written");

        let page = fs::read_to_string(path).expect("a page");
        let (start, _) = page.split_once("<script>").expect("a script");
        let template = source(TEMPLATE).expect("the template");
        let tags = template.lines().filter(|line| line.contains("\"og:") || line.contains("\"twitter:"));
        for (tag, _) in tags.filter_map(|line| line.trim().split_once("content=")) {
            assert!(start.contains(tag), "{tag}");
        }
        assert!(start.contains(r#""og:image" content="https://example.org/raft/tour/preview.png""#), "{start}");
    }

    #[test]
    fn each_language_of_the_tour_has_a_page_whose_missing_texts_are_english() {
        let folder = tempfile::tempdir().expect("a new folder");
        for (file, text) in [
            ("tour.json", r#"{ "languages": ["en", "pt"] }"#),
            ("en.json", r#"{ "page": { "title": "Ten minutes" }, "texts": { "welcome": "Welcome." } }"#),
            ("pt.json", r#"{ "page": { "title": "Dez minutos" } }"#),
        ] {
            fs::write(folder.path().join(file), text).expect("a new file");
        }

        write_for_tour(folder.path(), ADDRESS).expect("written");

        for (file, link) in [("en.html", "#tour\">Ten minutes"), ("pt.html", "#tour&amp;lang=pt\">Dez minutos")] {
            let page = fs::read_to_string(folder.path().join(file)).expect("a page");
            assert!(page.contains(link) && page.contains("content=\"Welcome.\""), "{page}");
            assert!(page.contains("https://example.org/raft/tour/preview.png"), "{page}");
        }
    }
}
