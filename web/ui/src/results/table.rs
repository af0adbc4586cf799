//! The results of a class as a table, with a row for each student and a column for each question.

use super::reworded::is_same_question;
use super::{Given, Sent};
use raftarium_sim::core::sorted::SortedSet;

/// Spreadsheets take a cell with one of these first characters for a formula.
const FORMULA: [char; 4] = ['=', '+', '-', '@'];
/// Spreadsheets take a word with one of these beginnings and a number for a date.
const MONTHS: [&str; 12] = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/// The results of a class, and all questions in them.
pub(crate) struct Table<'a> {
    pub(crate) rows: &'a [Sent],
    pub(crate) columns: Vec<Column<'a>>,
}

/// A question. The same text in another part or lecture is another question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Column<'a> {
    /// The short name. `3.2` is the second question of part 3. Other questions have a number: `Q5`.
    pub(crate) label: String,
    /// The title of the lecture, if the table has several sources.
    pub(crate) source: Option<&'a str>,
    pub(crate) question: &'a str,
    lecture: &'a str,
    part: Option<usize>,
}

/// The answers of a class to one question.
pub(crate) struct Missed<'a> {
    pub(crate) column: Column<'a>,
    pub(crate) answered: usize,
    pub(crate) wrong: usize,
    /// The most common wrong answer. In a tie, all of them.
    pub(crate) favourite: String,
}

impl Column<'_> {
    /// Returns the answer of a student to this question.
    pub(crate) fn of<'a>(&self, sent: &'a Sent) -> Option<&'a Given> {
        let mut own = sent.answers.iter().filter(|_| sent.lecture == self.lecture);
        own.find(|answer| answer.part == self.part && is_same_question(&answer.given.question, self.question))
            .map(|it| &it.given)
    }

    /// Returns the question, after its lecture if that is needed.
    pub(crate) fn text(&self) -> String {
        self.source.map_or_else(|| self.question.to_owned(), |source| format!("{source}: {}", self.question))
    }
}

impl<'a> Table<'a> {
    pub(crate) fn of(rows: &'a [Sent]) -> Self {
        let has_several_sources = rows.iter().any(|sent| sent.lecture != rows[0].lecture);
        let mut columns: Vec<Column<'a>> = Vec::new();
        for sent in rows {
            let (lecture, source) = (&*sent.lecture, Some(&*sent.lecture).filter(|it| !it.is_empty()));
            for answer in &sent.answers {
                let (part, question) = (answer.part, &*answer.given.question);
                let source = source.filter(|_| has_several_sources);
                let column = Column { label: String::new(), source, question, lecture, part };
                let is_same = |it: &Column<'_>| {
                    (it.lecture, it.part) == (lecture, part) && is_same_question(it.question, question)
                };
                if !columns.iter().any(is_same) {
                    columns.insert(columns.partition_point(|it| (it.lecture, it.part) <= (lecture, part)), column);
                }
            }
        }

        for of_part in columns.chunk_by_mut(|one, other| (one.lecture, one.part) == (other.lecture, other.part)) {
            let count = of_part.len();
            for (number, column) in (1..).zip(of_part) {
                column.label = label(column.part, number, count);
            }
        }
        Self { rows, columns }
    }

    /// Returns the name in a row. Further results with the same name have a number: `Ann (2)`.
    pub(crate) fn name(&self, row: usize) -> String {
        let name = &self.rows[row].name;
        match self.namesakes_above(row) {
            0 => name.clone(),
            earlier => format!("{name} ({})", earlier + 1),
        }
    }

    /// Returns each name that has several rows, which may be from one student.
    pub(crate) fn repeated_names(&self) -> impl Iterator<Item = &str> {
        (0..self.rows.len()).filter(|&row| self.namesakes_above(row) == 1).map(|row| self.rows[row].name.as_str())
    }

    fn namesakes_above(&self, row: usize) -> usize {
        self.rows[..row].iter().filter(|earlier| earlier.is_namesake_of(&self.rows[row])).count()
    }

    /// Returns all questions. Those with the most wrong answers come first.
    pub(crate) fn missed(&self) -> Vec<Missed<'a>> {
        let mut all: Vec<Missed<'a>> = Vec::new();
        for column in &self.columns {
            let answers = Vec::from_iter(self.rows.iter().filter_map(|sent| column.of(sent)));
            let wrong = Vec::from_iter(answers.iter().filter(|given| !given.is_right).map(|given| &*given.answer));
            let times = |answer: &&str| wrong.iter().filter(|other| *other == answer).count();
            let known = SortedSet::from_iter(wrong.iter().copied().filter(|answer| !answer.is_empty()));
            let most = known.iter().map(times).max();
            let favourites = Vec::from_iter(known.into_iter().filter(|answer| Some(times(answer)) == most));

            let (column, favourite) = (column.clone(), favourites.join(" · "));
            let missed = Missed { column, answered: answers.len(), wrong: wrong.len(), favourite };
            all.insert(all.partition_point(|other| other.wrong >= missed.wrong), missed);
        }
        all
    }

    /// Returns the table as CSV (RFC 4180). Each question has a column with its point, and a later one with the answer.
    pub(crate) fn to_csv(&self) -> String {
        let points = self.columns.iter().map(|column| format!("Points {}: {}", column.label, column.text()));
        let answers = self.columns.iter().map(|column| match column.source {
            Some(source) => format!("Answer {}: {source}", column.label),
            None => format!("Answer {}", column.label),
        });
        let head = ["Name", "Right", "Answered"].map(str::to_owned).into_iter().chain(points).chain(answers);
        // This column comes last, because teachers' spreadsheets refer to the other columns by position.
        let head = head.chain(["Questions".to_owned()]);

        // Without the byte order mark, Excel doesn't read UTF-8.
        let mut csv = format!("\u{feff}{}\r\n", Vec::from_iter(head.map(|text| text_cell(&text))).join(","));
        for (row, sent) in self.rows.iter().enumerate() {
            let given = || self.columns.iter().map(|column| column.of(sent));
            let mut cells = vec![text_cell(&self.name(row)), sent.right().to_string(), sent.answers.len().to_string()];
            cells.extend(given().map(|it| it.map_or_else(String::new, |it| u8::from(it.is_right).to_string())));
            cells.extend(given().map(|it| text_cell(it.map_or("", |it| &it.answer))));
            cells.push(sent.asked.map_or_else(String::new, |_| sent.total().to_string()));
            csv += &(cells.join(",") + "\r\n");
        }
        csv
    }
}

/// Returns the short name of question `number` among the `count` questions of a part.
pub(crate) fn label(part: Option<usize>, number: usize, count: usize) -> String {
    match part {
        Some(part) if count == 1 => part.to_string(),
        Some(part) => format!("{part}.{number}"),
        None => format!("Q{number}"),
    }
}

/// Returns a cell that stays text. Quotes don't prevent formulas, numbers and dates, but a leading apostrophe does.
fn text_cell(text: &str) -> String {
    let lower = text.to_ascii_lowercase();
    let is_date = MONTHS.iter().any(|month| lower.starts_with(month)) && text.contains(|it: char| it.is_ascii_digit());
    let is_value = is_date || ["true", "false"].contains(&lower.trim_end());
    let needs_mark = is_value || text.starts_with(|first: char| !first.is_alphabetic());

    let mut cell = String::from(if needs_mark { "\"'" } else { "\"" });
    // In many countries, spreadsheets split lines at semicolons, and then miss the quotes around a cell.
    let mut may_begin_cell = false;
    for letter in text.chars() {
        if may_begin_cell && FORMULA.contains(&letter) {
            cell.push('\'');
        }
        cell.extend(std::iter::repeat_n(letter, if letter == '"' { 2 } else { 1 }));
        may_begin_cell = matches!(letter, ';' | '\t' | '\r' | '\n') || may_begin_cell && matches!(letter, ' ' | '"');
    }
    cell + "\""
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::results::SentAnswer;

    fn sent(name: &str, lecture: &str, answers: &[(Option<usize>, &str, &str)]) -> Sent {
        let answer = |&(part, question, answer): &(Option<usize>, &str, &str)| SentAnswer {
            part,
            given: Given { question: question.into(), answer: answer.into(), is_right: answer == "Yes" },
        };
        Sent { name: name.into(), lecture: lecture.into(), answers: answers.iter().map(answer).collect(), asked: None }
    }

    #[test]
    fn equal_texts_in_other_parts_and_lectures_are_other_questions() {
        let rows = [
            Sent { asked: Some(8), ..sent("Ann", "Raft", &[(Some(5), "Safe?", "No")]) },
            sent("李雷", "Raft", &[(Some(2), "Who?", "Yes"), (Some(2), "Safe?", "Yes"), (Some(5), "Safe?", "Yes")]),
            sent("Old", "", &[(None, "Safe?", "No")]),
        ];
        let lines = [
            "\u{feff}\"Name\",\"Right\",\"Answered\",\"Points Q1: Safe?\",\"Points 2.1: Raft: Who?\",\
             \"Points 2.2: Raft: Safe?\",\"Points 5: Raft: Safe?\",\
             \"Answer Q1\",\"Answer 2.1: Raft\",\"Answer 2.2: Raft\",\"Answer 5: Raft\",\"Questions\"",
            r#""Ann",0,1,,,,0,"","","","No",8"#,
            r#""李雷",3,3,,1,1,1,"","Yes","Yes","Yes","#,
            r#""Old",0,1,0,,,,"No","","","","#,
        ];
        assert_eq!(Table::of(&rows).to_csv(), lines.join("\r\n") + "\r\n");
    }

    #[test]
    fn names_stay_text() {
        let cases = [
            ("=1+1", r#""'=1+1""#),
            ("+49 30", r#""'+49 30""#),
            ("-x", r#""'-x""#),
            ("@SUM(A1)", r#""'@SUM(A1)""#),
            ("\t=1", "\"'\t'=1\""),
            ("007", r#""'007""#),
            ("May 1", r#""'May 1""#),
            ("True", r#""'True""#),
            ("a; =1", r#""a; '=1""#),
            ("Doe, \"J\"\nJr.", "\"Doe, \"\"J\"\"\nJr.\""),
            ("Mary Lee-Ödön", r#""Mary Lee-Ödön""#),
            ("Student 1", r#""Student 1""#),
        ];
        for (name, cell) in cases {
            assert_eq!(text_cell(name), cell);
        }
    }
}
