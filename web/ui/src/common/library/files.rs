//! Fetches the lists and the files that come with the page, and opens the wanted file.

use std::rc::{Rc, Weak};

use yew::prelude::*;

use crate::addresses::Route;
use crate::browser::fetch;
use crate::common::library::shelf::{Card, Cards};
use crate::common::library::tour::open_tour;
use crate::common::questions::open_question;
use crate::state::address::{self, Parsed};
use crate::state::learn::attack::OpenedLevel;
use crate::state::learn::lecture::{self, Bookmark, FetchPurpose, LectureAction};
use crate::state::{Action, Dispatch, OpenAction, Opened, PanelAction, Shelf, Wanted};

/// Fetches the list of a shelf and passes it to `hear`.
pub(crate) fn list(shelf: Shelf, hear: impl Fn(Result<Cards, String>) + Clone + 'static) {
    fetch::text(&format!("{}/index.json", shelf.folder()), move |text| {
        hear(match text {
            Some(text) => Cards::read(shelf, &text).map_err(|error| error.to_string()),
            None => Err("The list could not be loaded. Check your connection.".to_owned()),
        });
    });
}

/// Returns the list of a shelf. It is empty while it loads.
#[hook]
pub(crate) fn use_list(shelf: Shelf) -> UseStateHandle<Result<Cards, String>> {
    let cards = use_state_eq(|| Ok(Cards::default()));
    let setter = cards.setter();
    use_effect_with(shelf, move |&shelf| list(shelf, move |found| setter.set(found)));
    cards
}

/// Fetches the requested lesson and opens it.
#[hook]
pub(crate) fn use_wanted(wanted: &Option<Rc<Wanted>>, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with(wanted.clone(), move |wanted| {
        // A later choice ends this one, also while its files load.
        let current = Rc::new(());
        if let Some(wanted) = wanted {
            match (&wanted.own, &wanted.errand) {
                (Some(own), _) => dispatch.emit(open_own(Rc::clone(own), wanted.beat)),
                (None, Some(FetchPurpose::Lecture(address))) => {
                    open_lecture(&wanted.name, Route::clone(address), Rc::downgrade(&current), dispatch);
                }
                (None, _) if wanted.is_tour() => open_tour(Rc::clone(wanted), Rc::downgrade(&current), dispatch),
                (None, _) if wanted.shelf == Shelf::Questions => {
                    open_question(Rc::clone(wanted), Rc::downgrade(&current), dispatch);
                }
                (None, _) => find(Rc::clone(wanted), Rc::downgrade(&current), dispatch),
            }
        }
        move || drop(current)
    });
}

fn open_own(text: Rc<str>, beat: usize) -> Action {
    match address::parse_file(&text) {
        Ok(Parsed::Lesson(lesson)) => {
            OpenAction::OpenLesson(Box::new(Opened { beat, own: Some(text), ..Opened::new(*lesson) })).into()
        }
        Ok(_) => OpenAction::CannotFetch("This link has no lesson in it.".to_owned()).into(),
        Err(why) => OpenAction::CannotFetch(why).into(),
    }
}

/// Fetches the file of a lecture beside the page. An error is a sentence.
pub(crate) fn fetch_lecture(name: &str, hear: impl Fn(Result<String, String>) + 'static) {
    let missed = format!("The lecture “{name}” could not be loaded. Check its name and your connection.");
    fetch::text(&format!("{}/{name}.json", lecture::FOLDER), move |text| hear(text.ok_or_else(|| missed.clone())));
}

/// Fetches the file with this name or number. An error is a sentence.
pub(crate) fn fetch_file(shelf: Shelf, name: String, hear: impl Fn(Result<String, String>) + Clone + 'static) {
    list(shelf, move |cards| {
        let file = cards.and_then(|cards| cards.named(&name).map(str::to_owned).ok_or_else(|| unknown(shelf, &name)));
        let (hear, missed) = (hear.clone(), not_loaded(shelf, &name));
        match file {
            Ok(file) => fetch::text(&format!("{}/{file}.json", shelf.folder()), move |text| {
                hear(text.ok_or_else(|| missed.clone()));
            }),
            Err(why) => hear(Err(why)),
        }
    });
}

fn unknown(shelf: Shelf, name: &str) -> String {
    format!("There is no {} “{name}”. Search for it in the library.", shelf.one())
}

fn not_loaded(shelf: Shelf, name: &str) -> String {
    format!("The {} “{name}” could not be loaded. Check your connection.", shelf.one())
}

fn open_lecture(name: &str, address: Route, current: Weak<()>, dispatch: Dispatch) {
    fetch_lecture(name, move |file| {
        if current.upgrade().is_some() {
            dispatch.emit(match file.and_then(|file| Bookmark::read(&file, &address)) {
                Ok(bookmark) => LectureAction::Go(bookmark).into(),
                Err(why) => OpenAction::CannotFetch(why).into(),
            });
        }
    });
}

fn find(wanted: Rc<Wanted>, current: Weak<()>, dispatch: Dispatch) {
    list(wanted.shelf, move |cards| {
        if current.upgrade().is_none() {
            return;
        }
        let file = cards.and_then(|cards| match cards.named(&wanted.name) {
            Some(name) => Ok(cards.beside(name, wanted.beside).map(|card| {
                let next = cards.beside(&card.name, 1).map(|next| next.short_title().to_owned());
                (card.clone(), next)
            })),
            None => Err(unknown(wanted.shelf, &wanted.name)),
        });
        match file {
            Ok(Some((card, next))) => open(&wanted, &card, next, current.clone(), &dispatch),
            // The list ends here.
            Ok(None) => dispatch.emit(PanelAction::ShowLibrary(Some(wanted.shelf.tab())).into()),
            Err(why) => dispatch.emit(OpenAction::CannotFetch(why).into()),
        }
    });
}

fn open(wanted: &Rc<Wanted>, card: &Card, next: Option<String>, current: Weak<()>, dispatch: &Dispatch) {
    let (name, title) = (card.name.clone(), card.short_title().to_owned());
    let (wanted, dispatch) = (Rc::clone(wanted), dispatch.clone());
    fetch::text(&format!("{}/{name}.json", wanted.shelf.folder()), move |text| {
        if current.upgrade().is_none() {
            return;
        }
        let shelf = wanted.shelf;
        let text = match text {
            Some(text) if shelf == Shelf::Attacks => return open_level(&wanted, name.clone(), &text, &dispatch),
            text => text,
        };
        dispatch.emit(match text.map(|text| Opened::of_file(&wanted, &name, &text)) {
            Some(Ok(opened)) => {
                OpenAction::OpenLesson(Box::new(Opened { title: Some(title.clone()), next: next.clone(), ..opened }))
                    .into()
            }
            Some(Err(error)) => {
                OpenAction::CannotFetch(format!("The {} “{name}” cannot be shown: {error}.", shelf.one())).into()
            }
            None => OpenAction::CannotFetch(not_loaded(shelf, &name)).into(),
        });
    });
}

fn open_level(wanted: &Wanted, name: String, text: &str, dispatch: &Dispatch) {
    dispatch.emit(match OpenedLevel::read(text, name.clone(), wanted) {
        Ok(opened) => OpenAction::OpenLevel(Box::new(opened)).into(),
        Err(error) => OpenAction::CannotFetch(format!("The attack “{name}” cannot be shown: {error}.")).into(),
    });
}
