//! Marks a server as crashed or as the leader, by a small edit of the author's text.
//!
//! The reader knows too many layouts to have a writer for each. So this module tries a few edits, with the smallest first,
//! and takes the first one after which the text reads as wanted.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::board::{Board, Line, Server, Status};
use super::read::{Rows, is_in_word, is_status, raw_lines, read};

/// The two marks of a server, which are independent: a leader can have crashed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// Whether it is the leader of its term.
    pub leads: bool,
    /// Whether it has crashed.
    pub is_down: bool,
}

impl Marks {
    const ALL: [Self; 4] = [
        Self { leads: false, is_down: false },
        Self { leads: true, is_down: false },
        Self { leads: false, is_down: true },
        Self { leads: true, is_down: true },
    ];

    /// Returns the marks of a server.
    #[must_use]
    pub fn of(server: &Server) -> Self {
        Self { leads: server.is_marked_leader(), is_down: server.status == Status::Down }
    }

    /// Gives a server these marks.
    pub const fn apply(self, server: &mut Server) {
        server.has_led = self.leads && self.is_down;
        server.status = match self {
            Self { is_down: true, .. } => Status::Down,
            Self { leads: true, .. } => Status::Leader,
            Self { .. } => Status::Follower,
        };
    }
}

/// Returns a text in which the server at a position has these marks at the start. A new leader replaces the marked leader if
/// both run or both have crashed, unless the text gives the two different terms. `None` if the text is no board, or has no such server.
#[must_use]
pub fn mark(text: &str, server: usize, marks: Marks) -> Option<String> {
    let board = read(text).ok()?;
    let term = board.servers.get(server)?.term;

    let mut text = String::from(text);
    for (position, other) in board.servers.iter().enumerate() {
        let has_other_term = term.is_some() && other.term.is_some() && other.term != term;
        if marks.leads && Marks::of(other) == marks && position != server && !has_other_term {
            text = with_marks(&text, position, Marks { leads: false, ..marks })?;
        }
    }
    with_marks(&text, server, marks)
}

fn with_marks(text: &str, server: usize, marks: Marks) -> Option<String> {
    let mut wanted = read(text).ok()?;
    if Marks::of(&wanted.servers[server]) == marks {
        return Some(text.into());
    }
    marks.apply(&mut wanted.servers[server]);

    let mut edits = edits(text, &wanted, server).into_iter().map(|lines| lines.join("\n"));
    let edited = edits.find(|edited| read(edited).is_ok_and(|board| has_same_meaning(&board, &wanted)));
    Some(edited.unwrap_or_else(|| wanted.to_string()))
}

/// Returns the lines of each text that may give a server the marks that it has on `wanted`.
fn edits(text: &str, wanted: &Board, server: usize) -> Vec<Vec<String>> {
    let (name, marks) = (&wanted.servers[server].name, Marks::of(&wanted.servers[server]));

    // The sentence of an earlier mark gives way, so that the text doesn't grow with each click.
    let mut lines = raw_lines(text);
    let earlier = Vec::from_iter(Marks::ALL.into_iter().flat_map(|marks| sentences(name, marks)));
    let mut first_step = wanted.lines.first().map_or(lines.len(), |line| line.number - 1).min(lines.len());
    if let Some(place) = (0..first_step).rfind(|place| earlier.contains(&lines[*place])) {
        lines.remove(place);
        first_step -= 1;
    }
    let Some(rows) = Rows::find(&lines.join("\n")) else { return Vec::new() };
    let mut edits = Vec::from([lines.clone()]);

    // A further word would spoil the columns of a table.
    let place = rows.of_servers[server].saturating_sub(1);
    if let Some(row) = lines.get(place).filter(|row| !row.contains(['|', '\t', ';'])) {
        for row in edited_rows(row, marks) {
            let mut edited = lines.clone();
            edited[place] = row;
            edits.push(edited);
        }
    }

    // The last sentence about a server counts.
    let above_steps = lines[..first_step].iter().rposition(|line| !line.trim().is_empty()).map_or(0, |last| last + 1);
    for place in [rows.end.min(lines.len()), above_steps] {
        for sentence in sentences(name, marks) {
            let mut edited = lines.clone();
            edited.insert(place, sentence);
            edits.push(edited);
        }
    }
    edits
}

fn edited_rows(row: &str, marks: Marks) -> Vec<String> {
    let (row, note) = row.split_at(row.find(" #").map_or(row.len(), |at| row[..at].trim_end().len()));
    let (row, bare) = (row.trim_end(), without_status(row));
    let role = if marks.leads { "leader" } else { "follower" };
    let rows = if marks.is_down {
        let gap = if row.ends_with(char::is_alphabetic) { ", " } else { "   " };
        [format!("{row}{gap}crashed"), format!("{bare}   crashed"), format!("{bare}   {role}, crashed")].into()
    } else {
        Vec::from([bare.clone(), format!("{bare}   {role}")])
    };
    rows.into_iter().map(|row| row + note).collect()
}

/// Removes words such as `(leader)` and `crashed` from a row. Its first word stays, because that is the name.
fn without_status(row: &str) -> String {
    let mut rest = String::new();
    for piece in row.split_inclusive(|letter| !is_in_word(letter)) {
        let word = piece.trim_end_matches(|letter| !is_in_word(letter));
        let sign = &piece[word.len()..];
        if !is_status(word) || !rest.contains(is_in_word) {
            rest.push_str(piece);
        } else if sign == ")" && rest.ends_with('(') {
            rest.truncate(rest[..rest.len() - 1].trim_end().len());
        } else if sign != "," {
            rest.push_str(sign);
        }
    }
    rest.trim_end_matches([' ', ',']).into()
}

/// Returns the sentences that may state these marks, the shortest first.
fn sentences(name: &str, marks: Marks) -> Vec<String> {
    let role = if marks.leads { "the leader" } else { "a follower" };
    if marks.is_down {
        Vec::from([format!("{name} has crashed."), format!("{name} is {role}, and has crashed.")])
    } else {
        Vec::from([format!("{name} is {role}.")])
    }
}

/// Whether two boards differ at most in the numbers of their lines.
fn has_same_meaning(one: &Board, other: &Board) -> bool {
    one.servers == other.servers
        && (&one.question, one.first_index, one.changes) == (&other.question, other.first_index, other.changes)
        && one.unread.len() == other.unread.len()
        && one.lines.iter().map(Line::to_string).eq(other.lines.iter().map(Line::to_string))
}
