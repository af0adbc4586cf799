//! Renders an attack, and reads it as a person would: its sentences, and the colours in its logs.

use std::rc::Rc;

use crate::fixture::attack_as_html;
use crate::state::State;

/// An entry or a saved write in the table of the logs.
#[derive(Debug)]
pub(super) struct Cell {
    /// The server, or "saved".
    pub(super) row: String,
    /// The index of the entry.
    pub(super) column: usize,
    pub(super) write: String,
    /// The accessible name, from the command on.
    pub(super) words: String,
    pub(super) is_red: bool,
    pub(super) has_ring: bool,
}

/// The parts of the page that make claims about the cluster.
#[derive(Debug)]
pub(super) struct Screen {
    /// The sentences of the caption, without those of the level's file and of the story, which have their own tests.
    pub(super) sentences: Vec<String>,
    /// Whether the page shows the promise as broken.
    pub(super) has_lied: bool,
    pub(super) cells: Vec<Cell>,
}

/// Returns each part of `html` from `start` to the next `end`.
fn parts<'a>(html: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    html.split(start).skip(1).filter_map(move |part| part.split(end).next())
}

/// Returns the texts of a part that begins inside a tag.
fn texts(part: &str) -> impl Iterator<Item = &str> {
    part.split('<').filter_map(|piece| Some(piece.split_once('>')?.1)).filter(|text| !text.is_empty())
}

fn words(part: &str) -> String {
    texts(part).collect::<String>().trim().to_owned()
}

impl Screen {
    pub(super) fn of(state: &Rc<State>) -> Self {
        let html = &attack_as_html(state);
        let caption = parts(html, "class=\"headline\"", "class=\"tray\"").next().expect("a caption");
        let (lead, remarks) = caption.split_once("class=\"subline\"").expect("a second line");

        let mut blocks = Vec::from_iter(lead.split("</small").map(words));
        let remarks = parts(remarks, "class=\"told\"", "</p>").filter_map(|it| it.split("<span class=\"source").next());
        blocks.extend(remarks.map(words));
        let sentences = blocks.iter().flat_map(|block| block.split_inclusive(". ")).map(|it| it.trim().to_owned());

        let table = parts(html, "role=\"table\"", "</section>").next().expect("the logs");
        let names = ["saved".to_owned()].into_iter().chain(state.run.view.servers.iter().map(|it| it.id.to_string()));
        Self {
            sentences: sentences.collect(),
            has_lied: parts(html, "<main", ">").any(|main| main.contains(" lied")),
            cells: names.zip(table.split("log-row").skip(1)).flat_map(|(name, row)| cells(&name, row)).collect(),
        }
    }

    /// Returns the saved writes that the page shows as broken.
    pub(super) fn broken(&self) -> Vec<&str> {
        let red = self.cells.iter().filter(|cell| self.has_lied && cell.row == "saved" && cell.is_red);
        red.map(|cell| cell.write.as_str()).collect()
    }

    /// Returns the writes in a row.
    pub(super) fn writes(&self, row: &str) -> Vec<&str> {
        self.cells.iter().filter(|cell| cell.row == row).map(|cell| cell.write.as_str()).collect()
    }

    pub(super) fn cell(&self, row: &str, column: usize) -> Option<&Cell> {
        self.cells.iter().find(|cell| cell.row == row && cell.column == column)
    }
}

fn cells(name: &str, row: &str) -> Vec<Cell> {
    let mut cells = Vec::new();
    for place in parts(row, "role=\"cell\"", "</div>") {
        let Some(label) = parts(place, "aria-label=\"", "\"").next() else { continue };
        // A remark has no column.
        let Some(column) = parts(place, "aria-colindex=\"", "\"").next() else { continue };
        let (_, words) = label.split_once(", ").expect("the name begins with the place");
        cells.push(Cell {
            row: name.to_owned(),
            column: column.parse::<usize>().expect("a number") - 1,
            write: words.split([' ', ',']).next().unwrap_or_default().to_owned(),
            words: words.to_owned(),
            is_red: parts(place, "class=\"cell ", "\"").any(|classes| classes.contains("harmed")),
            has_ring: parts(place, "class=\"cell ", "\"").any(|classes| classes.contains("selected")),
        });
    }
    cells
}
