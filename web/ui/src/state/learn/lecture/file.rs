//! The file of a lecture: a lesson file with `parts` in the place of `steps`.
//! `docs/contributing/authoring.md` describes it.
//!
//! A part names its content wherever it can, because the whole file must fit into a QR code. Reading checks only the
//! form, so that an unfinished draft can be stored. [`Lecture::check`] decides whether a class can get it.

use raftarium_sim::core::Persistent;
use raftarium_sim::share::text::NOTATION;
use raftarium_sim::whiteboard::{self, EXAMPLES, Example, upgrade_from};
use serde_json::{Map, Value, json};

use super::own::Own;
use crate::state::Shelf;
use crate::state::address::{OWN, is_name, short};
use crate::state::lab::whiteboard::Draft;
use crate::state::learn::practice::Generated;
use crate::state::learn::tour::TOUR;

/// More parts don't fit beside each other in the bar of a phone.
pub(crate) const PARTS_MAX: usize = 60;
pub(crate) const MINUTES_MAX: u32 = 240;
/// The most characters of a title.
pub(crate) const TITLE_MAX: usize = 120;

const SHELVES: [Shelf; 4] = [Shelf::Lessons, Shelf::Attacks, Shelf::Scenarios, Shelf::Mistakes];

/// Lessons, attacks, whiteboards and questions in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Lecture {
    pub(crate) title: String,
    pub(crate) parts: Vec<Part>,
}

/// One item in the plan of a lecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Part {
    /// Empty if the content gives the title.
    pub(crate) title: String,
    pub(crate) minutes: u32,
    pub(crate) content: Content,
    /// Whether the class may pick its answer in the logs of a whiteboard.
    pub(crate) has_picks: bool,
}

/// The subject of a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Content {
    /// The whole tour. Its questions are guesses of a beginner, so they are not scored.
    Tour,
    /// A file that comes with the page, with its name or its number.
    Included(Shelf, String),
    /// The text of a whiteboard.
    Whiteboard(String),
    Generated(Generated),
    Own(Own),
}

/// The reason why a lecture can't be shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Flaw {
    /// The index of the part, if the reason is about one.
    pub(crate) part: Option<usize>,
    /// A whole sentence.
    pub(crate) says: String,
}

impl Flaw {
    pub(super) fn of_all(says: String) -> Self {
        Self { part: None, says }
    }

    fn of_part(index: usize, says: &str) -> Self {
        Self { part: Some(index), says: format!("Part {}: {says}", index + 1) }
    }
}

/// Whether the text of a file is meant as a lecture.
pub(crate) fn is_lecture(text: &str) -> bool {
    text.contains("\"parts\"") && serde_json::from_str::<Value>(text).is_ok_and(|file| file.get("parts").is_some())
}

impl Lecture {
    /// Reads a file.
    ///
    /// # Errors
    ///
    /// The first invalid value, with the allowed ones.
    pub(crate) fn read(text: &str) -> Result<Self, Flaw> {
        let mut fields: Map<String, Value> =
            serde_json::from_str(text).map_err(|error| Flaw::of_all(format!("The file is no lecture: {error}.")))?;
        let version = take_version(&mut fields).map_err(Flaw::of_all)?;
        let (title, mut parts) = read_head(&mut fields).map_err(Flaw::of_all)?;
        for part in &mut parts {
            upgrade_boards(part, version);
        }

        let part = |(index, part)| Part::read(part).map_err(|says| Flaw::of_part(index, &says));
        Ok(Self { title, parts: parts.into_iter().enumerate().map(part).collect::<Result<_, _>>()? })
    }

    /// Returns the file, with a line for each part.
    pub(crate) fn to_json(&self) -> String {
        let parts = Vec::from_iter(self.parts.iter().map(Part::to_json)).join(",\n");

        // Older pages can open the lecture as long as its whiteboards mean the same to them.
        let boards = || self.parts.iter().filter_map(|part| part.content.board());
        let oldest = if boards().any(forgets_on_restart) { 3 } else { 1 };
        let fits = |version: &u32| boards().all(|text| upgrade_from(*version, text) == text);
        let version = (oldest..NOTATION).find(fits).unwrap_or(NOTATION);
        format!("{{\"version\":{version},\"title\":{},\"parts\":[\n{parts}\n]}}\n", json!(self.title))
    }

    /// Checks that the lecture is complete.
    pub(crate) fn check(&self) -> Result<(), Flaw> {
        if self.parts.is_empty() {
            return Err(Flaw::of_all("The lecture has no parts. Add at least one.".to_owned()));
        }
        let check = |(index, part): (usize, &Part)| part.content.check().map_err(|says| Flaw::of_part(index, &says));
        self.parts.iter().enumerate().try_for_each(check)
    }

    pub(crate) fn heading(&self) -> &str {
        if self.title.trim().is_empty() { "A lecture on Raft" } else { &self.title }
    }

    pub(crate) fn minutes(&self) -> u32 {
        self.parts.iter().map(|part| part.minutes).sum()
    }
}

/// Whether a whiteboard has a line `without saving …`. Older pages give it another meaning in a file before version 3,
/// even where today's page leaves the line as it is.
fn forgets_on_restart(text: &str) -> bool {
    whiteboard::read(text).is_ok_and(|board| Persistent::ALL.into_iter().any(|part| board.changes.forgets(part)))
}

/// Gives the whiteboard of a part today's notation.
fn upgrade_boards(part: &mut Value, version: u32) {
    for name in ["whiteboard", "logs"] {
        if let Some(Value::String(text)) = part.get_mut(name) {
            *text = upgrade_from(version, text);
        }
    }
}

/// Returns the version of a file. The versions differ only in the notation of their whiteboards.
fn take_version(fields: &mut Map<String, Value>) -> Result<u32, String> {
    let given = fields.remove("version").unwrap_or_default();
    let version = (1..=NOTATION).find(|version| given == *version);
    version.ok_or_else(|| invalid("version", &given, &format!("a number from 1 to {NOTATION}")))
}

/// Returns the title and the unread parts.
fn read_head(fields: &mut Map<String, Value>) -> Result<(String, Vec<Value>), String> {
    let title = take_title(fields)?;
    let parts = match fields.remove("parts").unwrap_or_default() {
        Value::Array(parts) if parts.len() <= PARTS_MAX => parts,
        Value::Array(parts) => {
            return Err(format!("The lecture has {} parts, but can have at most {PARTS_MAX}.", parts.len()));
        }
        other => return Err(invalid("parts", &other, "a list")),
    };
    refuse_rest(fields, "A lecture has “version”, “title” and “parts”.")?;
    Ok((title, parts))
}

impl Part {
    /// Returns a part with the usual length of its kind.
    pub(crate) fn new(content: Content) -> Self {
        let minutes = match &content {
            Content::Tour => 10,
            Content::Included(Shelf::Lessons, _) => 7,
            Content::Included(..) | Content::Whiteboard(_) => 5,
            Content::Generated(_) | Content::Own(_) => 2,
        };
        Self { title: String::new(), minutes, content, has_picks: true }
    }

    /// Returns a part with a title. It stores the title only if the content gives another one.
    pub(crate) fn titled(title: &str, content: Content) -> Self {
        let title = if title == content.title() { String::new() } else { title.chars().take(TITLE_MAX).collect() };
        Self { title, ..Self::new(content) }
    }

    fn read(part: Value) -> Result<Self, String> {
        let Value::Object(mut fields) = part else {
            return Err(format!("{} is no part. Write an object, such as {{\"lesson\": \"2\"}}.", shown(&part)));
        };
        let (title, minutes) = (take_title(&mut fields)?, fields.remove("minutes"));
        let picks = if fields.contains_key("whiteboard") { fields.remove("picks") } else { None };
        let has_picks =
            picks.map_or(Ok(true), |given| given.as_bool().ok_or_else(|| invalid("picks", &given, "true or false")))?;
        let usual = Self { title, has_picks, ..Self::new(Content::read(fields)?) };

        let Some(given) = minutes else { return Ok(usual) };
        let minutes = given.as_u64().and_then(|minutes| u32::try_from(minutes).ok());
        match minutes.filter(|minutes| *minutes <= MINUTES_MAX) {
            Some(minutes) => Ok(Self { minutes, ..usual }),
            None => Err(invalid("minutes", &given, &format!("a whole number from 0 to {MINUTES_MAX}"))),
        }
    }

    fn to_json(&self) -> String {
        let mut part = match &self.content {
            Content::Tour => json!({ TOUR: true }),
            Content::Included(shelf, name) => json!({ shelf.one(): name }),
            Content::Whiteboard(text) => json!({ "whiteboard": example(text).map_or(&**text, |example| example.name) }),
            Content::Generated(question) => json!({ "practice": question.to_text() }),
            Content::Own(own) => own.fields().clone(),
        };
        part["minutes"] = self.minutes.into();
        if !self.has_picks {
            part["picks"] = false.into();
        }
        if !self.title.is_empty() {
            part["title"] = self.title.as_str().into();
        }
        part.to_string()
    }

    pub(crate) fn heading(&self) -> String {
        if self.title.trim().is_empty() { self.content.title() } else { self.title.clone() }
    }

    /// Returns the address that opens this part alone. An error is a sentence.
    pub(in crate::state) fn link(&self) -> Result<String, String> {
        let link = match &self.content {
            Content::Tour => Ok(format!("#{TOUR}")),
            Content::Included(shelf, name) => Ok(format!("#{}={name}", shelf.one())),
            Content::Whiteboard(text) => Draft::of(text).to_link(),
            Content::Generated(question) => Ok(format!("#practice={}", question.to_text())),
            Content::Own(own) => {
                raftarium_sim::share::text::to_link(&own.to_lesson(&self.heading())?).map(|own| format!("#{OWN}={own}"))
            }
        };
        link.map_err(|error| format!("This part has no link: {error}."))
    }
}

impl Content {
    fn read(mut fields: Map<String, Value>) -> Result<Self, String> {
        if fields.contains_key("steps") {
            return Ok(Self::Own(Own::of_fields(fields)));
        }

        let content = if let Some(shelf) = SHELVES.into_iter().find(|shelf| fields.contains_key(shelf.one())) {
            let given = fields.remove(shelf.one()).unwrap_or_default();
            let name = given.as_str().map_or_else(|| given.to_string(), str::to_owned);
            if !is_name(&name) || given.is_null() || given.is_boolean() {
                return Err(invalid(shelf.one(), &given, "a number, or a file name without “.json”"));
            }
            Self::Included(shelf, name)
        } else if let Some(given) = fields.remove(TOUR) {
            if given != true {
                return Err(invalid(TOUR, &given, "true"));
            }
            Self::Tour
        } else if let Some(given) = fields.remove("whiteboard") {
            let text = given.as_str().ok_or_else(|| invalid("whiteboard", &given, "a text"))?;
            let example = EXAMPLES.iter().find(|example| example.name == text);
            Self::Whiteboard(example.map_or(text, |example| example.text).to_owned())
        } else if let Some(given) = fields.remove("practice") {
            let form = "a version, a kind and a seed, such as \"2.safe.42\"";
            Self::Generated(given.as_str().and_then(Generated::read).ok_or_else(|| invalid("practice", &given, form))?)
        } else {
            let kinds = "“lesson”, “attack”, “scenario”, “mistake”, “tour”, “whiteboard”, “practice” or “steps”";
            refuse_rest(&fields, &format!("A part needs {kinds}."))?;
            return Err(format!("The part is empty. It needs {kinds}."));
        };
        refuse_rest(&fields, "Besides one content, a part has only “title” and “minutes”.")?;
        Ok(content)
    }

    /// Returns the text of its whiteboard, or of the logs in its picture.
    fn board(&self) -> Option<&str> {
        match self {
            Self::Whiteboard(text) => Some(text),
            Self::Own(own) => own.fields()["logs"].as_str(),
            Self::Tour | Self::Included(..) | Self::Generated(_) => None,
        }
    }

    /// Checks that the page can show the content. An error is a sentence.
    pub(crate) fn check(&self) -> Result<(), String> {
        match self {
            Self::Tour | Self::Included(..) | Self::Generated(_) => Ok(()),
            Self::Whiteboard(text) => Draft::of(text).read().map(drop).map_err(|error| error.to_string()),
            Self::Own(own) => own.check(),
        }
    }

    /// Whether the editor has a form for it.
    pub(crate) fn is_editable(&self) -> bool {
        match self {
            Self::Tour | Self::Included(..) => false,
            Self::Whiteboard(_) | Self::Generated(_) => true,
            Self::Own(own) => own.is_question(),
        }
    }

    /// Returns the name of its kind.
    pub(crate) fn kind(&self) -> &'static str {
        match self {
            Self::Tour => "Tour",
            Self::Included(Shelf::Lessons, _) => "Lesson",
            Self::Included(Shelf::Attacks, _) => "Attack",
            Self::Included(Shelf::Scenarios | Shelf::Questions, _) => "Scenario",
            Self::Included(Shelf::Mistakes, _) => "Broken rule",
            Self::Whiteboard(_) => "Whiteboard",
            Self::Generated(_) => "Generated",
            Self::Own(own) if own.is_question() => "Question",
            Self::Own(_) => "Own lesson",
        }
    }

    /// Returns the title of a part without an own one. `02-choosing-a-leader` is "Choosing a leader".
    pub(crate) fn title(&self) -> String {
        match self {
            Self::Tour => "Raft in ten minutes".to_owned(),
            Self::Included(_, name) => {
                let mut words = name.trim_start_matches(|it: char| it.is_ascii_digit() || it == '-').replace('-', " ");
                match words.get_mut(..1) {
                    Some(first) => first.make_ascii_uppercase(),
                    None => return format!("{} {name}", self.kind()),
                }
                words
            }
            Self::Whiteboard(text) => example(text).map_or("Logs on the whiteboard", |it| it.title).to_owned(),
            Self::Generated(question) => question.kind.title().to_owned(),
            Self::Own(own) if own.is_question() => "A question".to_owned(),
            Self::Own(_) => "A lesson".to_owned(),
        }
    }
}

/// Returns the example of the whiteboard that has exactly this text.
fn example(text: &str) -> Option<&'static Example> {
    EXAMPLES.iter().find(|example| example.text.trim_end() == text.trim_end())
}

fn take_title(fields: &mut Map<String, Value>) -> Result<String, String> {
    match fields.remove("title") {
        None => Ok(String::new()),
        Some(Value::String(title)) if title.chars().count() <= TITLE_MAX => Ok(title),
        Some(other) => Err(invalid("title", &other, &format!("a text with at most {TITLE_MAX} characters"))),
    }
}

fn refuse_rest(fields: &Map<String, Value>, allowed: &str) -> Result<(), String> {
    fields.keys().next().map_or(Ok(()), |name| Err(format!("“{}” is unknown here. {allowed}", short(name))))
}

fn invalid(name: &str, given: &Value, allowed: &str) -> String {
    format!("“{name}” is {}, but must be {allowed}.", shown(given))
}

fn shown(value: &Value) -> String {
    if value.is_null() { "missing".to_owned() } else { short(&value.to_string()) }
}
