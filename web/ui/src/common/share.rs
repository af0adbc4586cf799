//! Shares runs as links and files, and opens files.

use std::rc::Rc;

use js_sys::Array;
use raftarium_sim::core::Instant;
use raftarium_sim::gallery::LessonKind;
use raftarium_sim::{World, chart};
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::figure::{self, Captions};
use crate::addresses::Route;
use crate::browser::file_kind::{FileKind, START_BYTES};
use crate::browser::location::for_others;
use crate::browser::{clipboard, document, element, files, folders, location, on_event, storage, window};
use crate::results::class::file_as_text;
use crate::state::address::{AHEAD_MAX, Parsed, parse_file};
use crate::state::foreign::Request;
use crate::state::learn::attack::OpenedLevel;
use crate::state::learn::lecture::Edit;
use crate::state::learn::teaching::Teaching;
use crate::state::{
    About, Dialog, Dispatch, Extras, NoticeAction, OpenAction, Opened, Page, PanelAction, PlaceAction, PlaybackAction,
    Shelf, State, VisitorAction, latest, on, recorded,
};
use crate::widgets::drop::drop_item;
use crate::widgets::seconds;

/// The MIME type of JSON.
pub(crate) const JSON: &str = "application/json";

/// The id of the panel with these buttons.
const PANEL: &str = "share";

/// The buttons for links and files.
pub(crate) fn share(dispatch: &Dispatch) -> Html {
    let on_link = |act: fn(&Dispatch, &str)| {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| with_link(&dispatch, act))
    };
    let is_lab = !latest().place.is_learn();
    let is_own = latest().lectures.seat.is_some() || latest().place.lesson().is_some_and(|lesson| lesson.own.is_some());
    // Lessons have their own keys.
    let save_key = is_lab.then_some("s");
    html! {
        <>
            if is_own {
                { drop_item(PANEL, "Copy a link for students", None, on_link(copy_start)) }
            }
            { drop_item(PANEL, "Copy a link to this moment", None, on_link(copy_link)) }
            { drop_item(PANEL, "Present", None, on_link(present)) }
            { drop_item(PANEL, "Embed in slides", None, on_link(embed)) }
            if is_lab {
                { drop_item(PANEL, "Copy as a figure", None, on_link(copy_figure)) }
                { drop_item(PANEL, "Copy as a figure with captions", None, on_link(copy_figure_with_captions)) }
            }
            { drop_item(PANEL, "Save as…", save_key, on(dispatch, PanelAction::ShowSaving(true))) }
            { open_file(dispatch, PANEL) }
            // The lab leaves the items for teachers to "Learn".
            if !is_lab {
                { drop_item(PANEL, "Add to my lecture", None, on(dispatch, Edit::AddShown)) }
                { drop_item(PANEL, "Make a lecture…", None, on(dispatch, PlaceAction::ShowPage(Some(Page::Teach)))) }
                { drop_item(PANEL, "Results of a class…", None, on(dispatch, PanelAction::Teach(Some(Teaching::Class)))) }
            }
        </>
    }
}

/// Returns a handler that opens the picker of the hidden file field with this id.
fn open_picker(id: &'static str) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        if let Some(input) = element(id) {
            wasm_bindgen::JsCast::unchecked_into::<HtmlInputElement>(input).click();
        }
    })
}

/// Returns a button that does the same as dropping files of any type, for people without a mouse.
pub(crate) fn choose_files(dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let onchange = move |event: Event| take_all(&dispatch, files::all_chosen(&event.target_unchecked_into()));
    html! {
        <div>
            <button type="button" class="button" onclick={open_picker("any-files")}>{ "Choose files…" }</button>
            <input id="any-files" type="file" multiple=true hidden=true {onchange} />
        </div>
    }
}

/// Returns the item "Open a file…" for the panel with this id.
pub(crate) fn open_file(dispatch: &Dispatch, panel: &'static str) -> Html {
    let open = open_picker("run-file");
    let dispatch = dispatch.clone();
    let onchange = move |event: Event| take_all(&dispatch, files::all_chosen(&event.target_unchecked_into()));
    html! {
        <>
            { drop_item(panel, "Open a file…", None, open) }
            <input id="run-file" type="file" multiple=true aria-label="File to open" hidden=true {onchange} />
        </>
    }
}

/// Passes the link to the current moment to `act`. Without a link, reports the reason.
pub(crate) fn with_link(dispatch: &Dispatch, act: fn(&Dispatch, &str)) {
    let state = latest();
    if state.run.with_world(World::is_recorded) {
        return dispatch.emit(NoticeAction::ShowError(About::Command, recorded::UNCHANGED.to_owned()).into());
    }
    match state.link_to_share(state.time_of_link()) {
        Ok(link) => act(dispatch, &link),
        Err(error) => dispatch.emit(
            NoticeAction::ShowError(
                About::Command,
                format!("This run has no link: {error}. Save it as a file instead."),
            )
            .into(),
        ),
    }
}

/// The warning for a link or a QR code that leads to this computer.
pub(crate) const ONLY_HERE: &str =
    "The link works only on this computer. To share it, publish the page: see docs/guides/learn.md.";

/// Returns `text`, followed by a warning if other people can't open the links of this page.
pub(crate) fn with_local_warning(text: &str) -> String {
    if location::is_local(&for_others("")) { format!("{text} {ONLY_HERE}") } else { text.to_owned() }
}

/// Copies a text with a link, and reports `done` or `missed`.
fn copy(dispatch: &Dispatch, text: &str, done: &str, missed: &'static str) {
    let (dispatch, done) = (dispatch.clone(), done.to_owned());
    clipboard::copy(text, move |copied| {
        dispatch.emit(if copied {
            NoticeAction::Tell(with_local_warning(&done)).into()
        } else {
            NoticeAction::ShowError(About::Command, missed.to_owned()).into()
        });
    });
}

fn copy_link(dispatch: &Dispatch, link: &str) {
    copy(dispatch, &for_others(link), &with_late_warning(&latest(), "Link copied."), MISSED);
}

/// Returns `text`, followed by a warning if a link to the displayed moment opens at an earlier one.
fn with_late_warning(state: &State, text: &str) -> String {
    let shows_run = state.place.lab().is_some() && state.place.page().is_none() && state.whiteboard().is_none();
    if !shows_run || state.playback.now <= AHEAD_MAX {
        return text.to_owned();
    }
    format!(
        "{text} It opens at {}, which is as far as a link can skip. Its reader must play the rest.",
        seconds(AHEAD_MAX)
    )
}

/// Copies the link to the start of a lesson or a lecture. A later place would give the answer away.
pub(crate) fn copy_start(dispatch: &Dispatch, link: &str) {
    copy(dispatch, &for_others(&Route::of_intact(link).start()), "Link copied.", MISSED);
}

/// Copies the link to the displayed attack. Its page has a picture for previews, and leads here.
pub(crate) fn copy_attack(dispatch: &Dispatch) {
    let state = latest();
    let Some(attack) = state.place.attack() else { return };
    let Some(name) = &attack.name else { return };
    let link = for_others(&format!("{}/{name}.html#{}", Shelf::Attacks.folder(), attack.moves_in_link()));
    copy(dispatch, &link, "Link copied. It shows your attack, and asks for a better one.", MISSED);
}

/// Copies a text about the own attacks, with the link to the first one.
pub(crate) fn copy_score(dispatch: &Dispatch, text: &str) {
    let text = format!("{text} {}", for_others(&format!("#{}=1", Shelf::Attacks.one())));
    copy(dispatch, &text, "Your score and a link are copied.", MISSED);
}

/// The error message if a link cannot be copied.
pub(super) const MISSED: &str = "The link could not be copied. Allow this page to use the clipboard.";

/// Opens the view for projectors in its own window, so that it can go to another screen.
pub(crate) fn present(dispatch: &Dispatch, link: &str) {
    let opened = window().open_with_url_and_target(&format!("?view=present{link}"), "_blank");
    if !matches!(opened, Ok(Some(_))) {
        let text = "The browser has blocked the new window. Allow pop-up windows for this page.";
        dispatch.emit(NoticeAction::ShowError(About::Command, text.to_owned()).into());
    }
}

/// Copies the HTML of a frame that shows this moment. It fits into a slide with the proportions 16:9.
pub(crate) fn embed(dispatch: &Dispatch, link: &str) {
    let address = chart::escape(&for_others(&format!("?view=embed{link}")));
    let frame = format!(
        "<iframe src=\"{address}\" title=\"Raftarium\" width=\"960\" height=\"540\" style=\"border:0\"></iframe>"
    );
    let missed = "The frame could not be copied. Allow this page to use the clipboard.";
    let done = with_late_warning(&latest(), "Frame copied. Paste it into the HTML of your slides.");
    copy(dispatch, &frame, &done, missed);
}

/// Copies the HTML of a `<raft-cluster>` that plays the displayed run.
pub(crate) fn copy_figure(dispatch: &Dispatch, _link: &str) {
    copy_html(dispatch, Captions::Ours, "Figure copied. Paste it into the HTML of your page.");
}

fn copy_figure_with_captions(dispatch: &Dispatch, _link: &str) {
    copy_html(
        dispatch,
        Captions::Editable,
        "Figure copied. Paste it into your HTML, and write your captions after each “say”.",
    );
}

fn copy_html(dispatch: &Dispatch, captions: Captions, done: &str) {
    match figure::html(&latest(), captions, &for_others("raft-cluster.js")) {
        Ok(html) => {
            copy(dispatch, &html, done, "The figure could not be copied. Allow this page to use the clipboard.")
        }
        Err(why) => dispatch.emit(NoticeAction::ShowError(About::Command, why).into()),
    }
}

pub(crate) fn save_run(dispatch: &Dispatch, state: &State) {
    let stored = state.run.stored((state.playback.now > Instant::ZERO).then_some(state.playback.now));
    let name = format!("raftarium-{}.json", state.run.setup.seed);
    save_text(dispatch, "The run", &name, &stored.to_json());
}

/// Saves `text` as the file `name`, and reports the result.
pub(crate) fn save_text(dispatch: &Dispatch, what: &str, name: &str, text: &str) {
    let done = files::save(name, JSON, &Array::of1(&text.into()));
    tell(dispatch, what, name, done.is_ok());
}

/// Reports whether a file was saved.
pub(crate) fn tell(dispatch: &Dispatch, what: &str, name: &str, done: bool) {
    dispatch.emit(if done {
        NoticeAction::Tell(format!("{what} was saved as {name}.")).into()
    } else {
        NoticeAction::ShowError(About::Command, format!("{what} could not be saved as {name}.")).into()
    });
}

/// The largest recording of another Raft, in bytes.
const RECORDING_MAX: f64 = 200e6;

/// Opens the files that a person has dropped or chosen.
fn take_all(dispatch: &Dispatch, files: Vec<File>) {
    let dispatch = dispatch.clone();
    spawn_local(async move {
        if let [file] = &files[..]
            && storage::is_work_file(file).await
        {
            return storage::show_work(Some(file));
        }

        let mut kinds = Vec::new();
        for file in &files {
            kinds.push(FileKind::of(&files::start_of(file, START_BYTES).await));
        }
        take_by_kinds(&dispatch, files, &kinds);
    });
}

/// Opens results, recordings, a run or logs. `kinds` has the kind of each file.
fn take_by_kinds(dispatch: &Dispatch, files: Vec<File>, kinds: &[FileKind]) {
    if latest().panels.dialog == Some(Dialog::Teaching(Teaching::Class)) || kinds.contains(&FileKind::ExamResult) {
        return files.iter().for_each(|file| take_results(dispatch, file));
    }
    if kinds.contains(&FileKind::Flight) {
        let dispatch = dispatch.clone();
        return files::read_bytes(files, move |read| {
            dispatch.emit(read.map_or_else(
                |error| NoticeAction::ShowError(About::Address, error).into(),
                |files| OpenAction::OpenRecordings(files).into(),
            ));
        });
    }

    match (&files[..], kinds) {
        ([], _) => {}
        ([file], [FileKind::Recording]) if file.size() <= RECORDING_MAX => {
            let request = Request { file: Rc::new(file.clone()), test: None, link: None };
            dispatch.emit(OpenAction::ReadRecording(Some(request)).into());
        }
        ([file], [FileKind::Object]) => take(dispatch, file),
        ([file], [FileKind::Other]) if is_meant_as_run(file) => take(dispatch, file),
        _ => take_logs(dispatch, files),
    }
}

/// Whether a file that nothing has recognized is a damaged run or lecture instead of a log. Only its name can tell.
fn is_meant_as_run(file: &File) -> bool {
    file.name().to_ascii_lowercase().ends_with(".json") && !latest().place.is_yours()
}

fn take_logs(dispatch: &Dispatch, files: Vec<File>) {
    dispatch.emit(PlaceAction::ShowPage(Some(Page::Yours(files.into()))).into());
}

fn take_results(dispatch: &Dispatch, file: &File) {
    let dispatch = dispatch.clone();
    let name = file.name();
    files::read(file, move |text| {
        dispatch.emit(text.map_or_else(
            |why| NoticeAction::ShowError(About::Address, why).into(),
            |text| VisitorAction::AddResults(file_as_text(&name, &text)).into(),
        ))
    });
}

/// Opens the run, lesson, attack or lecture in `file`. Other contents can be a log with a single JSON object.
fn take(dispatch: &Dispatch, file: &File) {
    let (dispatch, name, log) = (dispatch.clone(), file.name(), file.clone());
    files::read(file, move |text| match text.map(|text| parse_file(&text).map(|parsed| (parsed, text))) {
        Ok(Ok((Parsed::Level(level), _))) => {
            let opened = OpenedLevel::new(*level);
            dispatch.emit(OpenAction::OpenLevel(Box::new(opened)).into());
            dispatch.emit(NoticeAction::Tell(format!("Opened the attack in {name}.")).into());
        }
        Ok(Ok((Parsed::Lecture(lecture), _))) => dispatch.emit(Edit::Replace(lecture).into()),
        Ok(Ok((Parsed::Run(stored), _))) => {
            dispatch.emit(OpenAction::Open(stored, Extras::default()).into());
            dispatch.emit(PlaybackAction::Pause.into());
            dispatch.emit(NoticeAction::Tell(format!("Opened the run in {name}.")).into());
        }
        Ok(Ok((Parsed::Lesson(lesson), text))) => {
            let opened = Opened { own: Some(text.into()), ..Opened::new(*lesson) };
            let what = match opened.lesson.kind {
                LessonKind::Scenario => "scenario",
                LessonKind::Mistake => "mistake",
                LessonKind::Course => "lesson",
                LessonKind::Run => "run",
            };
            dispatch.emit(OpenAction::OpenLesson(Box::new(opened)).into());
            dispatch.emit(NoticeAction::Tell(format!("Opened the {what} in {name}.")).into());
        }
        _ if !is_meant_as_run(&log) => take_logs(&dispatch, vec![log.clone()]),
        Ok(Err(error)) => dispatch.emit(NoticeAction::ShowError(About::Address, format!("{name}: {error}")).into()),
        Err(reason) => dispatch.emit(NoticeAction::ShowError(About::Address, reason).into()),
    });
}

/// Opens files that a person drops anywhere on the page.
#[hook]
pub(crate) fn use_drop(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        // Otherwise, the browser would leave the page and show the file.
        let over = on_event(document(), "dragover", |event| event.prevent_default());
        let drop_ = on_event(document(), "drop", move |event| {
            event.prevent_default();
            let dispatch = dispatch.clone();
            folders::all_dropped(&event, move |files| match files {
                Ok(files) => take_all(&dispatch, files),
                Err(error) => dispatch.emit(NoticeAction::ShowError(About::Address, error).into()),
            });
        });
        move || {
            drop(over);
            drop(drop_);
        }
    });
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::fixture::start;

    #[test]
    fn a_moment_beyond_the_reach_of_links_is_copied_with_a_warning() {
        let mut state = State::clone(&start());
        state.playback.now = AHEAD_MAX;
        assert_eq!(with_late_warning(&state, "Copied."), "Copied.");

        state.playback.now = AHEAD_MAX + Duration::from_millis(1);
        assert!(with_late_warning(&state, "Copied.").starts_with("Copied. It opens at 300"));
    }
}
