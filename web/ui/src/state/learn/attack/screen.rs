//! Renders an attack, and reads it as a person would: its sentences, its receipt, and the colours in its logs.

use std::rc::Rc;

use crate::fixture::attack_as_html;
use crate::state::State;

/// An entry or a receipt in the table of the logs.
#[derive(Debug)]
pub(super) struct Cell {
    /// The server, or "Receipts".
    pub(super) row: String,
    pub(super) column: usize,
    pub(super) write: String,
    /// The accessible name, from the command on.
    pub(super) words: String,
    pub(super) is_red: bool,
}

/// The parts of the page that make claims about the cluster.
#[derive(Debug)]
pub(super) struct Screen {
    pub(super) sentences: Vec<String>,
    /// The large words on the receipt, if it is torn.
    pub(super) torn: Option<String>,
    /// The large values, each after its label.
    pub(super) figures: Vec<String>,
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
        let figure = parts(html, "class=\"actual\"", "</div>");
        let rest = figure.fold(html.clone(), |rest, figure| rest.replace(figure, ""));
        let blocks = [("<h2", "</h2>"), ("<p ", "</p>"), ("<figcaption", "</figcaption>")];
        let blocks = blocks.into_iter().flat_map(|(start, end)| parts(&rest, start, end));
        let is_claim =
            |part: &&str| !["\"write\"", "\"hint\"", "\"best\"", "\"reason\""].iter().any(|class| part.contains(class));
        let blocks: Vec<String> = blocks.filter(is_claim).map(words).collect();
        let sentences = blocks.iter().flat_map(|block| block.split_inclusive(". ")).map(|it| it.trim().to_owned());

        let slip = parts(html, "slip torn", "</section>").next();
        let write = slip.and_then(|slip| parts(slip, "class=\"write\"", "</p>").next());
        Self {
            sentences: sentences.collect(),
            torn: write.map(words),
            figures: parts(html, "class=\"actual\"", "</div>").map(|it| words(&it.replace("</p>", " </p>"))).collect(),
            cells: parts(html, "class=\"ledger\"", "</figure>")
                .flat_map(|table| table.split("log-row").skip(1))
                .flat_map(cells)
                .collect(),
        }
    }

    pub(super) fn cell(&self, row: &str, column: usize) -> Option<&Cell> {
        self.cells.iter().find(|cell| cell.row == row && cell.column == column)
    }
}

fn cells(row: &str) -> Vec<Cell> {
    let name = texts(row).next().unwrap_or_default();

    let mut cells = Vec::new();
    for (column, place) in parts(row, "role=\"cell\"", "</div>").enumerate() {
        let Some(label) = parts(place, "aria-label=\"", "\"").next() else { continue };
        let (_, words) = label.split_once(", ").expect("the name begins with the place");
        cells.push(Cell {
            row: name.to_owned(),
            column,
            write: words.split([' ', ',']).next().unwrap_or_default().to_owned(),
            words: words.to_owned(),
            is_red: parts(place, "class=\"cell ", "\"").any(|classes| classes.contains("harmed")),
        });
    }
    cells
}
