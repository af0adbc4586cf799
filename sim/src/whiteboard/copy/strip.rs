//! A strip of pictures like Figure 8 of the paper, as SVG. It is drawn from the states, and has whole logs.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

use super::wrap::{width_of, wrapped};
use crate::whiteboard::Whiteboard;
use crate::whiteboard::answer::{Cell, Role, State};
use crate::whiteboard::board::Line;
use crate::whiteboard::step::{Deed, Step};

/// All sizes are in pixels.
const ROW: usize = 30;
const CELL_MIN: usize = 28;
const MARGIN: usize = 16;
const TEXT_LINE: usize = 17;
/// The width of "leads term 12" after a log.
const ROLE_WIDTH: usize = 92;
const PICTURE_MIN: usize = 200;
/// Further pictures begin a new row, so that a forum needn't shrink the strip much.
const STRIP_WIDTH: usize = 1_200;

/// The fill and the edge for each term, as on the page.
const COLOURS: [[&str; 2]; 7] = [
    ["#cde8f8", "#4992bd"],
    ["#f9e2b8", "#b68121"],
    ["#bfe3d3", "#009e73"],
    ["#f1d7e4", "#bf729e"],
    ["#b9d3e9", "#0072b2"],
    ["#dad8f2", "#7a6cc4"],
    ["#e0ddc1", "#857a1f"],
];

struct Picture<'a> {
    states: &'a [State],
    /// The lines that have led to it.
    caption: Vec<String>,
}

/// The sizes that all pictures share.
struct Layout<'a> {
    names: &'a [String],
    hidden: usize,
    columns: usize,
    name_width: usize,
    cell_width: usize,
    width: usize,
}

impl Whiteboard {
    /// Returns pictures of the logs: at the start, before each election or crash that follows a change, at each note, and at
    /// the current step.
    #[must_use]
    pub fn to_svg(&self) -> String {
        let (names, pictures) = (self.board.names(), self.pictures());
        let layout = Layout::of(names.all(), &pictures, self.board.hidden());
        let per_row = (STRIP_WIDTH / (layout.width + MARGIN)).clamp(1, pictures.len());

        let (mut body, mut top) = (String::new(), MARGIN);
        for (row, pictures) in pictures.chunks(per_row).enumerate() {
            let mut height = 0;
            for (column, picture) in pictures.iter().enumerate() {
                _ = write!(body, r#"<g transform="translate({} {top})">"#, MARGIN + column * (layout.width + MARGIN));
                height = height.max(layout.draw(&mut body, picture, row * per_row + column));
                body.push_str("</g>\n");
            }
            top += height + MARGIN;
        }

        let width = MARGIN + per_row * (layout.width + MARGIN);
        let legend = wrapped(
            "Each box is an entry with its term. A solid edge means that a server knows it as committed.",
            width - 2 * MARGIN,
        );
        let height = top + paragraph(&mut body, &legend, [MARGIN, top]) + MARGIN;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             font-family=\"system-ui, sans-serif\" font-size=\"12\" fill=\"#1b1f24\" role=\"img\">\n<title>Raft logs</title>\n\
             <rect width=\"{width}\" height=\"{height}\" fill=\"#fff\"/>\n{body}</svg>\n"
        )
    }

    fn pictures(&self) -> Vec<Picture<'_>> {
        let lines = &self.board.lines[..self.step];
        let mut pictures =
            Vec::from([Picture { states: &self.start.states, caption: Vec::from(["The start".into()]) }]);
        let mut caption = Vec::new();

        for (place, (line, frame)) in lines.iter().zip(&self.frames).enumerate() {
            caption
                .extend([line.text.replace("->", "→"), line.note.clone()].into_iter().filter(|text| !text.is_empty()));
            let logs = |states: &[State]| Vec::from_iter(states.iter().map(|state| state.log.clone()));
            let has_changed = pictures.last().is_some_and(|last| logs(last.states) != logs(&frame.states));
            if !line.note.is_empty() || lines.get(place + 1).is_none_or(|next| has_changed && ends_term(next)) {
                pictures.push(Picture { states: &frame.states, caption: core::mem::take(&mut caption) });
            }
        }

        let is_blank = self.start.states.iter().all(|state| state.log.is_empty());
        pictures.split_off(usize::from(is_blank && pictures.len() > 1))
    }
}

const fn ends_term(line: &Line) -> bool {
    matches!(line.step, Some(Ok(Step::Wins { .. } | Step::Does { what: Deed::Crashes | Deed::LosesDisk, .. })))
}

impl<'a> Layout<'a> {
    fn of(names: &'a [String], pictures: &[Picture<'_>], hidden: usize) -> Self {
        let states = || pictures.iter().flat_map(|picture| picture.states);
        let columns = states().map(|state| state.log.len().saturating_sub(hidden)).max().unwrap_or(0);
        let commands = states().flat_map(|state| &state.log).map(|cell| width_of(&cell.command));

        let name_width = names.iter().map(|name| width_of(name)).max().unwrap_or(0) + MARGIN;
        let cell_width = commands.max().unwrap_or(0).max(CELL_MIN - 6) + 6;
        let width = (name_width + columns * cell_width + ROLE_WIDTH).max(PICTURE_MIN);
        Self { names, hidden, columns, name_width, cell_width, width }
    }

    /// Draws a picture, and returns its height.
    fn draw(&self, svg: &mut String, picture: &Picture<'_>, place: usize) -> usize {
        for column in 0..self.columns {
            let x = self.name_width + column * self.cell_width + self.cell_width / 2 - 1;
            _ = write!(
                svg,
                r##"<text x="{x}" y="12" text-anchor="middle" fill="#59636e">{}</text>"##,
                self.hidden + column + 1
            );
        }
        for (row, (name, state)) in self.names.iter().zip(picture.states).enumerate() {
            self.draw_server(svg, name, state, TEXT_LINE + row * ROW);
        }

        let top = TEXT_LINE + picture.states.len() * ROW + 4;
        _ = write!(svg, r#"<text y="{}" font-weight="700">{}.</text>"#, top + 12, place + 1);
        let caption = Vec::from_iter(picture.caption.iter().flat_map(|text| wrapped(text, self.width - 2 * MARGIN)));
        top + paragraph(svg, &caption, [MARGIN + 6, top])
    }

    fn draw_server(&self, svg: &mut String, name: &str, state: &State, top: usize) {
        let (opacity, role) = match state.role {
            Role::Leader => ("1", format!("leads term {}", state.term)),
            Role::Candidate => ("1", "candidate".into()),
            Role::Follower => ("1", String::new()),
            Role::Down => (".55", "down".into()),
        };
        _ = write!(svg, r#"<g opacity="{opacity}"><text y="{}" font-weight="700">{}</text>"#, top + 18, escaped(name));

        let cells = state.log.get(self.hidden..).unwrap_or_default();
        cells
            .iter()
            .enumerate()
            .for_each(|(column, cell)| self.draw_cell(svg, cell, [self.name_width + column * self.cell_width, top]));
        let x = self.name_width + cells.len() * self.cell_width + 4;
        _ = write!(svg, r##"<text x="{x}" y="{}" fill="#59636e">{role}</text></g>"##, top + 18);
    }

    fn draw_cell(&self, svg: &mut String, cell: &Cell, [x, y]: [usize; 2]) {
        let [fill, edge] = COLOURS[(cell.term.0 as usize + COLOURS.len() - 1) % COLOURS.len()];
        let (width, height, middle) = (self.cell_width - 2, ROW - 3, x + self.cell_width / 2 - 1);
        let dashes = if cell.is_committed { "" } else { r#" stroke-dasharray="3 2" fill-opacity=".5""# };
        _ = write!(
            svg,
            r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="4" fill="{fill}" stroke="{edge}"{dashes}/>"#
        );

        let baseline = y + if cell.command.is_empty() { 18 } else { 12 };
        _ = write!(svg, r#"<text x="{middle}" y="{baseline}" text-anchor="middle">{}</text>"#, cell.term);
        if !cell.command.is_empty() {
            _ = write!(
                svg,
                r#"<text x="{middle}" y="{}" text-anchor="middle" font-size="10">{}</text>"#,
                y + 23,
                escaped(&cell.command)
            );
        }
    }
}

/// Draws lines of text below each other, and returns their height.
fn paragraph(svg: &mut String, lines: &[String], [x, top]: [usize; 2]) -> usize {
    for (row, line) in lines.iter().enumerate() {
        _ = write!(svg, r#"<text x="{x}" y="{}">{}</text>"#, top + 12 + row * TEXT_LINE, escaped(line));
    }
    lines.len().max(1) * TEXT_LINE
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
