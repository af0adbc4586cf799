//! Decides what a [`Route`] opens.
//!
//! The address bar contains the whole run. The address of a new run is short: `#seed=42&servers=5`.

use std::fmt;
use std::ops::RangeInclusive;

use raftarium_sim::core::Instant;
use raftarium_sim::gallery::{Lesson, LessonError, LessonKind};
use raftarium_sim::levels::{Level, MovesError};
use raftarium_sim::{SERVERS_MAX, Setup, ShareError, Shared, Stored, share};

use crate::addresses::{self, Route};
use crate::progress::saved_place::Edition;
use crate::results::RESULT;
use crate::state::from_build::{FROM_BUILD, PROGRAM};
use crate::state::lab::schedule;
use crate::state::lab::whiteboard::{Draft, WHITEBOARD};
use crate::state::learn::attack::LevelEdition;
use crate::state::learn::lecture::{self, Bookmark, FetchPurpose, Lecture};
use crate::state::learn::questions::QuestionLink;
use crate::state::learn::tour::{TOUR, TourLink};
use crate::state::{About, Page, Scheduled, Shelf, Viewpoint, Wanted};

/// The allowed numbers of servers.
pub(crate) const SERVERS: RangeInclusive<u32> = 1..=SERVERS_MAX;
/// The latest time that a link can open. Simulating more would take too long.
pub(crate) const AHEAD_MAX: Instant = Instant::from_millis(5 * 60 * 1_000);

/// The seed and the number of servers, as chosen in the top bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    pub(crate) seed: u64,
    pub(crate) servers: u32,
}

/// An error in a link, a file or an input field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum AddressError {
    Seed {
        given: String,
    },
    Servers {
        given: String,
    },
    /// The name of a lesson contains invalid characters, or is missing.
    Lesson {
        shelf: Shelf,
        given: String,
    },
    /// The number of a beat is not a positive whole number.
    Beat {
        given: String,
    },
    /// The moves of an attack are invalid.
    Moves(MovesError),
    /// A repeated fault is invalid.
    Repeat {
        given: String,
    },
    /// The whiteboard has no example with this name.
    Example {
        given: String,
    },
    /// The text of a whiteboard is damaged.
    Whiteboard(ShareError),
    /// The address of a practice question is invalid, for this reason.
    Practice(String),
    /// A lecture is invalid, for this reason.
    Lecture(String),
    /// A link to a program in "Build" is beyond repair.
    Program,
    /// Any other error in a link or a file.
    Link(ShareError),
}

impl AddressError {
    /// Returns the field that shows the error.
    pub(crate) const fn about(&self) -> About {
        match self {
            Self::Seed { .. } => About::Seed,
            Self::Servers { .. } => About::Servers,
            Self::Link(_)
            | Self::Whiteboard(_)
            | Self::Example { .. }
            | Self::Practice(_)
            | Self::Lecture(_)
            | Self::Program
            | Self::Repeat { .. }
            | Self::Lesson { .. }
            | Self::Beat { .. }
            | Self::Moves(_) => About::Address,
        }
    }
}

impl From<ShareError> for AddressError {
    fn from(error: ShareError) -> Self {
        if let ShareError::Seed { given } = error {
            return Self::Seed { given };
        }
        if let ShareError::Servers { given } = error {
            return Self::Servers { given };
        }
        Self::Link(error)
    }
}

impl Default for Address {
    fn default() -> Self {
        let Setup { seed, servers, .. } = Setup::default();
        Self { seed, servers }
    }
}

impl fmt::Display for AddressError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Seed { given } => {
                write!(f, "“{given}” is not a valid seed. Choose a whole number from 0 to {}.", u64::MAX)
            }
            Self::Servers { given } => {
                let (min, max) = (SERVERS.start(), SERVERS.end());
                write!(f, "“{given}” is not a valid number of servers. Choose {min} to {max}.")
            }
            Self::Lesson { shelf, given } => {
                let one = shelf.one();
                write!(f, "“{given}” is not a valid {one}. Use its number or its file name.")
            }
            Self::Beat { given } => write!(f, "“{given}” is not a part of a lesson. Use a number from 1 on."),
            Self::Moves(error) => write!(f, "The attack cannot be shown: {error}."),
            Self::Repeat { given } => write!(f, "“{given}” is not a valid repeated fault."),
            Self::Example { given } => write!(f, "The whiteboard has no example “{given}”."),
            Self::Whiteboard(error) => write!(f, "The whiteboard cannot be shown: {error}."),
            Self::Practice(why) | Self::Lecture(why) => f.write_str(why),
            Self::Program => f.write_str("The link to “Build” is damaged or incomplete. Ask for it again."),
            Self::Link(error) => write!(f, "The run cannot be shown: {error}."),
        }
    }
}

impl Address {
    /// The run of a visit whose address names no run. Links to a run without a seed keep the default seed.
    ///
    /// With this seed, one server times out long before the others in each of the first three elections. The four buttons
    /// therefore don't run into a split vote, which `lab/actions/tests/orders.rs` checks.
    pub(crate) const FIRST_VISIT: Self = Self { seed: 760_308, servers: 5 };

    /// Returns the setup of the run.
    pub(crate) fn setup(self) -> Setup {
        let Self { seed, servers } = self;
        Setup { seed, servers, ..Setup::default() }
    }

    /// Returns the address of a run with `setup`.
    pub(crate) const fn of(setup: &Setup) -> Self {
        Self { seed: setup.seed, servers: setup.servers }
    }
}

/// The parts of a link to a run that only the page uses.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Extras {
    /// The faults to repeat.
    pub(crate) schedule: Vec<Scheduled>,
    pub(crate) viewpoint: Viewpoint,
}

/// The content of an address.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum AddressContent {
    Run(Box<Stored>, Extras),
    /// A lesson that comes with the page. It still has to be fetched.
    Lesson(Wanted),
    Page(Page),
    /// The link with the result of a student.
    Result(String),
    Whiteboard(Draft),
    Lecture(Bookmark),
    /// The ID of a run that "Build" has left in this tab.
    FromBuild(String),
    /// The lab, with the run that this tab has.
    Lab,
    /// The library of questions.
    Questions,
}

/// The name of the route of an own lesson or lecture.
pub(crate) const OWN: &str = "own";
pub(crate) const LAB: &str = "lab";
const QUESTIONS: &str = "questions";
/// The parameters of a run that the simulator reads.
const OF_SIMULATOR: [&str; 6] = ["seed", "servers", "run", "with", "at", "repeat"];

/// Reads the part of a URL after `#`. Repairs the changes of chats and mail, and gives missing values their defaults.
///
/// # Errors
///
/// The first invalid value, with the allowed ones.
pub(crate) fn parse(text: &str) -> Result<AddressContent, AddressError> {
    Route::read(text, open)
}

fn open(route: Route) -> Result<AddressContent, AddressError> {
    if let Some(page) = Page::from_route(&route) {
        return page.map(AddressContent::Page);
    }
    let shelves = [Shelf::Lessons, Shelf::Scenarios, Shelf::Mistakes, Shelf::Attacks, Shelf::Questions];
    if let Some(shelf) = shelves.into_iter().find(|shelf| shelf.one() == route.head.name) {
        return open_lesson(shelf, &route);
    }

    match route.head.name.as_str() {
        TOUR => Ok(AddressContent::Lesson(Wanted { in_tour: TourLink::from_route(&route), ..Wanted::tour() })),
        QUESTIONS => Ok(AddressContent::Questions),
        LAB => Ok(AddressContent::Lab),
        WHITEBOARD => Draft::from_route(&route).map(AddressContent::Whiteboard),
        FROM_BUILD => Ok(AddressContent::FromBuild(route.head.text().to_owned())),
        RESULT => Ok(AddressContent::Result(route.start())),
        OWN => open_own(&route),
        lecture::NAMED => open_lecture(route),
        // The address bar has already sent every readable program to "Build".
        PROGRAM => Err(AddressError::Program),
        _ => open_run(&route),
    }
}

/// Reads the address of a lesson, a scenario, a mistake, an attack or a question that comes with the page.
fn open_lesson(shelf: Shelf, route: &Route) -> Result<AddressContent, AddressError> {
    let name = route.head.text();
    if !is_name(name) {
        return Err(AddressError::Lesson { shelf, given: short(name) });
    }

    let mut wanted = Wanted::new(shelf, name);
    if shelf == Shelf::Questions {
        wanted.in_question = QuestionLink::from_route(route);
    } else if let Some(moves) = route.get("moves") {
        wanted.moves = moves.parse().map_err(AddressError::Moves)?;
        if route.get("edition").is_some() {
            wanted.moves_edition = LevelEdition::Second;
        }
    } else if let Some(step) = route.get(Edition::Second.parameter()) {
        (wanted.beat, wanted.edition) = (parse_beat(step)?, Edition::Second);
    } else if let Some(beat) = route.get(Edition::First.parameter()) {
        wanted.beat = parse_beat(beat)?;
    } else if let Some(at) = route.get("at") {
        wanted.at = Shared::from_link(&format!("#at={at}"))?.at;
    }
    Ok(AddressContent::Lesson(wanted))
}

/// Reads the address of a lecture that comes with the page.
fn open_lecture(route: Route) -> Result<AddressContent, AddressError> {
    let name = route.head.text();
    if !is_name(name) {
        let why = format!("“{}” is not a valid lecture. Use its file name.", short(name));
        return Err(AddressError::Lecture(why));
    }

    let wanted = Wanted::new(Shelf::Lessons, name);
    Ok(AddressContent::Lesson(Wanted { errand: Some(FetchPurpose::Lecture(Box::new(route))), ..wanted }))
}

/// Reads an address that contains a whole lesson or lecture.
fn open_own(route: &Route) -> Result<AddressContent, AddressError> {
    let file = share::text::from_link(route.head.text())?;
    if lecture::is_lecture(&file) {
        return Bookmark::read(&file, route).map(AddressContent::Lecture).map_err(AddressError::Lecture);
    }

    let beat = route.get("beat").map_or(Ok(0), parse_beat)?;
    Ok(AddressContent::Lesson(Wanted { own: Some(file.into()), beat, ..Wanted::new(Shelf::Lessons, "") }))
}

/// Reads the address of a run. Its parameters can have any order, so its head is one of them.
fn open_run(route: &Route) -> Result<AddressContent, AddressError> {
    let mut viewpoint = Viewpoint::default();
    let mut of_run = Vec::new();

    // The simulator refuses an unknown head, and names the allowed ones.
    if !viewpoint.read(&route.head) {
        of_run.push(&route.head);
    }
    for parameter in &route.parameters {
        if OF_SIMULATOR.contains(&parameter.name.as_str()) {
            of_run.push(parameter);
        } else if !viewpoint.read(parameter) {
            // People type these addresses, and a slip such as `server=3` would silently show another run.
            viewpoint.report_unknown(parameter);
        }
    }

    let repeat = of_run.iter().copied().find(|parameter| parameter.name == "repeat");
    let stored = Stored::from_link(&format!("#{}", addresses::join(of_run).trim_start_matches('&')))?;
    let run = &stored.shared.run;
    can_show(&run.setup)?;

    let schedule = repeat.map_or(Ok(Vec::new()), |repeat| schedule::read(repeat.text(), run));
    let schedule = schedule.map_err(|given| AddressError::Repeat { given: short(&given) })?;
    Ok(AddressContent::Run(Box::new(stored), Extras { schedule, viewpoint }))
}

/// Whether a text can be the name of a file that comes with the page.
pub(super) fn is_name(name: &str) -> bool {
    let fits = |letter: u8| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == b'-';
    !name.is_empty() && name.bytes().all(fits)
}

/// Reads the number of a beat, and returns its index.
fn parse_beat(given: &str) -> Result<usize, AddressError> {
    let index = number(given).and_then(|beat| usize::try_from(beat).ok()).and_then(|beat| beat.checked_sub(1));
    index.ok_or_else(|| AddressError::Beat { given: short(given) })
}

/// The content of a file.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Parsed {
    Lesson(Box<Lesson>),
    Level(Box<Level>),
    Run(Box<Stored>),
    /// It may be an unfinished draft.
    Lecture(Lecture),
}

/// Reads a file: a run, a trial, a trace, a scenario, a mistake, a level or a lecture.
///
/// # Errors
///
/// A message with the first invalid value, its position and the allowed values.
pub(crate) fn parse_file(text: &str) -> Result<Parsed, String> {
    if lecture::is_lecture(text) {
        return Lecture::read(text).map(Parsed::Lecture).map_err(|flaw| flaw.says);
    }
    if Level::is_level(text) {
        let level = Level::read(text).map_err(|error| format!("The file is invalid: {error}."))?;
        return Ok(Parsed::Level(Box::new(level)));
    }
    let lesson = Lesson::read(text).map_err(|error| {
        if let LessonError::Share(error) = &error
            && **error != ShareError::NoRun
        {
            return AddressError::from((**error).clone()).to_string();
        }
        format!("The file is invalid: {error}.")
    })?;
    can_show(&lesson.run.setup).map_err(|error| error.to_string())?;
    if lesson.kind == LessonKind::Run {
        let stored = Stored::from_json(text).map_err(|error| AddressError::from(error).to_string())?;
        return Ok(Parsed::Run(Box::new(stored)));
    }
    Ok(Parsed::Lesson(Box::new(lesson)))
}

/// Checks that the page can show that many servers.
fn can_show(setup: &Setup) -> Result<(), AddressError> {
    let servers = setup.servers;
    if SERVERS.contains(&servers) { Ok(()) } else { Err(AddressError::Servers { given: servers.to_string() }) }
}

/// Reads a seed.
///
/// # Errors
///
/// If `text` is not a whole number, or needs more than 64 bits.
pub(crate) fn parse_seed(text: &str) -> Result<u64, AddressError> {
    number(text).ok_or_else(|| AddressError::Seed { given: short(text) })
}

/// Reads a number of servers.
///
/// # Errors
///
/// If the number is not in [`SERVERS`].
pub(crate) fn parse_servers(text: &str) -> Result<u32, AddressError> {
    let count = number(text).and_then(|count| u32::try_from(count).ok()).filter(|count| SERVERS.contains(count));
    count.ok_or_else(|| AddressError::Servers { given: short(text) })
}

/// Reads a number that consists only of digits. `str::parse` would also accept `+5`.
pub(super) fn number(text: &str) -> Option<u64> {
    let digits = text.trim();
    if digits.bytes().all(|byte| byte.is_ascii_digit()) { digits.parse().ok() } else { None }
}

/// Shortens `text` for an error message.
pub(super) fn short(text: &str) -> String {
    const MOST: usize = 24;
    if text.chars().count() <= MOST {
        return text.to_owned();
    }
    text.chars().take(MOST).chain(['…']).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(text: &str) -> Shared {
        match parse(text) {
            Ok(AddressContent::Run(stored, _)) => stored.shared,
            other => panic!("{text}: {other:?}"),
        }
    }

    #[test]
    fn an_address_names_a_lesson_by_its_file_or_number() {
        let lesson = |shelf, name, at| Ok(AddressContent::Lesson(Wanted { at, ..Wanted::new(shelf, name) }));
        for shelf in [Shelf::Lessons, Shelf::Scenarios] {
            let wanted = Wanted { beat: 4, ..Wanted::new(shelf, "6") };
            assert_eq!(parse(&format!("#{}=6&beat=5", shelf.one())), Ok(AddressContent::Lesson(wanted)));
        }
        assert_eq!(parse("#lesson=6&beat=0"), Err(AddressError::Beat { given: "0".into() }));
        assert_eq!(parse("#scenario=07-fast-backup"), lesson(Shelf::Scenarios, "07-fast-backup", None));
        assert_eq!(parse("#mistake=3&at=12.5"), lesson(Shelf::Mistakes, "3", Some(Instant::from_micros(12_500))));
        let message = "“../README” is not a valid scenario. Use its number or its file name.";
        assert_eq!(parse("#scenario=../README").map_err(|error| error.to_string()), Err(message.to_owned()));
    }

    #[test]
    fn every_route_ignores_tracking_parameters() {
        let links = "#lab #learn #rules #teach #your-cluster #lesson=4&beat=3 #mistake=3&at=5 #attack=1&moves=600-heal \
            #questions #question=figure-8&run=2&step=3 \
            #practice=1.safe.42&only #whiteboard&step=1 #build-run=17 #result=1.abc #lecture=x&part=2 #seed=7&note=Hi";
        for link in links.split(' ') {
            let intact = parse(link).expect(link);
            for changed in [format!("{link}&ref=x"), link.replace('&', "&si=1&"), format!("{link}&#38;utm_id=1")] {
                assert_eq!(parse(&changed).as_ref(), Ok(&intact), "{changed}");
            }
        }
    }

    #[test]
    fn a_link_opens_after_markdown_has_moved_its_end() {
        let lecture = parse("#lecture=week-1").expect("a lecture");
        for changed in ["#lecture=week-1_", "#lecture=week-1/"] {
            assert_eq!(parse(changed).as_ref(), Ok(&lecture), "{changed}");
        }

        let open_only_whole = |route: Route| if route.head.text() == "1.abc_" { Ok(()) } else { Err(route.start()) };
        assert_eq!(Route::read("#own=1.abc", open_only_whole), Ok(()));
        assert_eq!(Route::read("#own=1.ab", open_only_whole), Err("#own=1.ab".to_owned()));
    }

    #[test]
    fn an_unknown_parameter_breaks_no_link() {
        assert_eq!(parse("#lesson=4&new=1&beat=3&other"), parse("#lesson=4&beat=3"));
        assert_eq!(parse("#learn?new=1"), Ok(AddressContent::Page(Page::Map)));
        assert_eq!(run("#seed=7&new=1&servers=3"), run("#seed=7&servers=3"));
    }

    #[test]
    fn an_address_contains_the_setup() {
        let shared = run("#seed=7&servers=3");
        assert_eq!(Address::of(&shared.run.setup), Address { seed: 7, servers: 3 });
        assert_eq!(shared.run.setup, Address { seed: 7, servers: 3 }.setup());
        assert_eq!(run("").run.setup, Address::default().setup());
        assert_eq!(run("#servers=9&at=12.5").at, Some(Instant::from_micros(12_500)));
    }

    #[test]
    fn a_file_and_an_address_contain_the_same_run() {
        let shared = run("#seed=7&servers=3&at=5");
        let Ok(Parsed::Run(stored)) = parse_file(&shared.to_json()) else { panic!("just written") };
        assert_eq!(stored.shared, shared);
        let error = parse_file("{\"world\":{},\"commands\":[{\"at\":1,\"command\":\"explode\"}]}")
            .expect_err("an unknown command");
        assert!(error.starts_with("The run cannot be shown: unknown variant `explode`"), "{error}");
    }

    #[test]
    fn errors_contain_the_value_and_the_allowed_ones() {
        let cases = [
            ("seed=abc", "“abc” is not a valid seed. Choose a whole number from 0 to 18446744073709551615."),
            ("servers=0", "“0” is not a valid number of servers. Choose 1 to 51."),
            ("servers=52", "“52” is not a valid number of servers. Choose 1 to 51."),
            ("servers=10000", "“10000” is not a valid number of servers. Choose 1 to 51."),
            (
                "speed=3",
                "The run cannot be shown: `speed=3` is unknown; a link can have seed=…, servers=…, run=…, with=… and at=….",
            ),
        ];
        for (given, message) in cases {
            assert_eq!(parse(given).map_err(|error| error.to_string()), Err(message.to_owned()));
        }
    }

    #[test]
    fn invalid_seeds_are_refused() {
        for given in ["", "-1", "1.5", "18446744073709551616"] {
            let message = format!("“{given}” is not a valid seed. Choose a whole number from 0 to {}.", u64::MAX);
            assert_eq!(parse_seed(given).map_err(|error| error.to_string()), Err(message));
        }
    }

    #[test]
    fn every_allowed_number_of_servers_makes_a_valid_setup() {
        for servers in SERVERS {
            assert_eq!(Address { seed: u64::MAX, servers }.setup().check(), Ok(()));
        }
    }

    #[test]
    fn long_input_is_shortened_in_the_message() {
        let Err(error) = parse_seed(&"x".repeat(500)) else { panic!("not a seed") };
        assert!(error.to_string().len() < 150);
    }
}
