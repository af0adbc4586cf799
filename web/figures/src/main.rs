//! Draws the figure of each answer in the library, for the page and for the plain pages.
//!
//! Drawing takes the simulator, and the program that finishes the page must compile quickly without it. So the figures are
//! files in `web/finish/figures`, a test checks them, and `cargo xtask generate` writes them.
//!
//! `run.rs` plays a run, and the simulator's `Strip` chooses and draws its moments. The `facts.rs` of the run decide which
//! `labels.rs` and `notes.rs` it gets. `figure.rs` puts these parts together, and `fit.rs` makes the pictures narrow enough.
//! `map.rs` draws the small pictures on the map of the course.

mod facts;
mod figure;
mod fit;
mod labels;
mod map;
mod notes;
mod run;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use serde_json::Value;

use self::figure::Figure;

const FIGURES: &str = "web/finish/figures";
const MAP: &str = "static/map.txt";

fn main() -> io::Result<()> {
    let folder = in_repository(FIGURES);
    let drawn = draw_all()?;

    for name in read_folder(&folder)?.keys().filter(|name| !drawn.contains_key(*name)) {
        fs::remove_file(folder.join(name))?;
    }
    for (name, html) in &drawn {
        fs::write(folder.join(name), html)?;
    }
    fs::write(in_repository(MAP), map::draw_all()?)
}

/// Returns the HTML of all figures, by the names of their files.
fn draw_all() -> io::Result<BTreeMap<String, String>> {
    let mut figures = BTreeMap::new();
    for entry in entries()? {
        if let Some(figure) = Figure::of(&entry) {
            figures.insert(format!("{}.html", entry["id"].as_str().unwrap_or_default()), figure.to_html());
        }
    }
    Ok(figures)
}

fn entries() -> io::Result<Vec<Value>> {
    let mut entries = Vec::new();
    for (name, text) in read_folder(&in_repository("static/questions"))? {
        if name.starts_with(|letter: char| letter.is_ascii_digit()) {
            let group: Value =
                serde_json::from_str(&text).map_err(|error| io::Error::other(format!("{name}: {error}")))?;
            entries.extend(group["entries"].as_array().into_iter().flatten().cloned());
        }
    }
    Ok(entries)
}

/// Returns the texts of the files in a folder that aren't pictures, by their names.
fn read_folder(folder: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut texts = BTreeMap::new();
    for file in fs::read_dir(folder)? {
        let file = file?;
        if file.path().extension().is_some_and(|extension| extension != "png") {
            texts.insert(file.file_name().to_string_lossy().into_owned(), fs::read_to_string(file.path())?);
        }
    }
    Ok(texts)
}

fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}
