//! Small runs for tests, and the page that shows them.

use std::fs;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::core::NodeId;
use raftarium_sim::{ClientId, Command, Op, Setup, Timeline, View};
use yew::LocalServerRenderer;
use yew::prelude::*;

use crate::common::library::chapters::Chapters;
use crate::common::library::shelf::Cards;
use crate::learn::attack;
use crate::progress::number_of;
use crate::questions::Questions;
use crate::widgets::glossary::Glossary;

use crate::state::address::{self, Address, AddressContent};
use crate::state::learn::attack::OpenedLevel;
use crate::state::learn::tour::{self, LESSON, PLAN};
use crate::state::{Action, Dispatch, OpenAction, Opened, PlaybackAction, RunAction, Shelf, State, Wanted, set_latest};

/// Returns a new run with this many servers and the default seed.
pub(crate) fn timeline(servers: u32) -> Timeline {
    Timeline::new(Setup { servers, ..Setup::default() }).expect("the default setup is valid")
}

/// Returns the first view of such a run.
pub(crate) fn view(servers: u32) -> View {
    timeline(servers).view()
}

/// Returns the path of a file or folder in `static`.
pub(crate) fn in_static(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static").join(path)
}

/// Returns the text of a file in `static`.
pub(crate) fn read_static(path: &str) -> String {
    fs::read_to_string(in_static(path)).expect(path)
}

/// Returns the text of a sample in `tests/released`.
pub(crate) fn released(name: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released").join(name)).expect(name)
}

/// Returns the list of a shelf, as the page fetches it.
pub(crate) fn cards(shelf: Shelf) -> Cards {
    let list = raftarium_finish::list(&in_static(shelf.folder())).expect("the files are valid");
    Cards::read(shelf, &list).expect("the list is valid")
}

/// Returns the names and the texts of the numbered files of a shelf, in order. A name has no extension.
pub(crate) fn files(shelf: Shelf) -> Vec<(String, String)> {
    let mut files = Vec::new();
    for file in fs::read_dir(in_static(shelf.folder())).expect("a folder") {
        let path = file.expect("a file").path();
        let name = path.file_stem().expect("a name").to_string_lossy();
        if name.starts_with(|first: char| first.is_ascii_digit()) {
            files.push((name.into_owned(), fs::read_to_string(&path).expect("a text")));
        }
    }
    files.sort();
    files
}

/// Returns the English definitions, as the page fetches them.
pub(crate) fn glossary() -> Glossary {
    let files = [include_str!("../../../static/tour/en.json"), include_str!("../../../static/glossary.json")];
    crate::common::glossary::merge(files.map(Some)).expect("both files have terms")
}

/// Returns the library of questions.
pub(crate) fn questions() -> Questions {
    let list = raftarium_finish::question_list().expect("the files are valid");
    Questions::read(&list).expect("the list is valid")
}

/// Returns the chapters of the article.
pub(crate) fn chapters() -> Chapters {
    Chapters::read(&raftarium_finish::chapter_list().expect("the article is valid"))
}

/// Returns such a run after one second. It has a leader by then.
pub(crate) fn settled(servers: u32) -> Timeline {
    let mut timeline = timeline(servers);
    timeline.seek(Instant::from_millis(1_000));
    timeline
}

/// Returns a request to the leader.
pub(crate) const fn request(client: ClientId, op: Op) -> Command {
    Command::Request { client, server: None, op }
}

/// Returns a request to `server`, even if it is not the leader.
pub(crate) const fn request_to(client: ClientId, server: NodeId, op: Op) -> Command {
    Command::Request { client, server: Some(server), op }
}

/// Returns the page at the start of the default run, which the visitor has paused.
pub(crate) fn start() -> Rc<State> {
    let mut state = State::new(Address::default().setup(), false);
    state.playback.is_held = true;
    Rc::new(state)
}

/// Returns the page after these actions.
pub(crate) fn after(state: Rc<State>, actions: impl IntoIterator<Item = Action>) -> Rc<State> {
    actions.into_iter().fold(state, State::reduce)
}

/// Returns the action that goes to this time.
pub(crate) fn at(millis: u64) -> Action {
    PlaybackAction::Seek(Instant::from_millis(millis)).into()
}

/// Returns the action that crashes the server with this number.
pub(crate) fn crash(server: u64) -> Action {
    RunAction::Do(Command::Crash { server: NodeId(server) }).into()
}

/// Returns the words that the ring shows for the messages that carry entries.
pub(crate) fn words_of_entries(state: &State) -> Vec<String> {
    crate::common::cluster::cargo(state).entries.iter().map(|(_, words)| words.clone()).collect()
}

/// Returns the servers that the ring marks as taking a click.
pub(crate) fn invited(state: &State) -> Vec<NodeId> {
    crate::common::staging::Staging::of(state).invited
}

/// Returns the text of a file of the tour.
pub(crate) fn tour_file(name: &str) -> String {
    read_static(&format!("tour/{name}.json"))
}

/// Returns the action that follows when the files of the tour have arrived.
pub(crate) fn open_tour(wanted: &Wanted) -> Action {
    let plan = tour_file(PLAN);
    let languages: Vec<_> = tour::languages_in(&plan).expect("a plan").iter().map(|tag| tour_file(tag)).collect();
    let lesson = tour::open(&plan, &tour_file(LESSON), &languages, wanted).expect("a valid tour");
    OpenAction::OpenTour(Box::new(lesson)).into()
}

/// Returns the page when the tour, the attack or the lesson that it has asked for has arrived.
pub(crate) fn fetched(state: Rc<State>) -> Rc<State> {
    let Some(wanted) = state.opening.wanted.clone() else { return state };
    if wanted.is_tour() {
        return after(state, [open_tour(&wanted)]);
    }

    let files = files(wanted.shelf);
    let position = files.iter().position(|(name, _)| number_of(name) == number_of(&wanted.name)).expect("a file");
    let (name, text) = &files[position.saturating_add_signed(wanted.beside)];
    let action = match wanted.shelf {
        Shelf::Attacks => OpenAction::OpenLevel(Box::new(OpenedLevel::read(text, name.clone(), &wanted).expect(name))),
        _ => OpenAction::OpenLesson(Box::new(Opened::of_file(&wanted, name, text).expect(name))),
    };
    after(state, [action.into()])
}

/// Returns the page at a link to the tour.
pub(crate) fn tour(link: &str) -> Rc<State> {
    let Ok(AddressContent::Lesson(wanted)) = address::parse(link) else { panic!("{link} is no link to the tour") };
    after(start(), [open_tour(&wanted)])
}

#[derive(Properties, PartialEq)]
struct Props {
    state: Rc<State>,
}

#[component]
fn ShownAttack(Props { state }: &Props) -> Html {
    let attack = state.place.attack().expect("an attack");
    html! {
        <ContextProvider<Dispatch> context={Dispatch::noop()}>
            <ContextProvider<Instant> context={state.playback.now}>
                { attack::page(state, attack) }
            </ContextProvider<Instant>>
        </ContextProvider<Dispatch>>
    }
}

/// Returns the main part of the displayed attack.
pub(crate) fn attack_as_html(state: &Rc<State>) -> String {
    set_latest(state);
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    let page =
        LocalServerRenderer::<ShownAttack>::with_props(Props { state: Rc::clone(state) }).hydratable(false).render();
    tokio::task::LocalSet::new().block_on(&runtime, page)
}
