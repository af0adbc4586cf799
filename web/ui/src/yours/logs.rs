//! The files behind an answer. The visitor can add further logs, and remove logs.

use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use crate::browser::{element, folders};
use crate::widgets::count;
use crate::yours::details;

/// The id of the field for files.
pub(super) const FILES: &str = "log-files";

/// The files that are read together.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Logs {
    pub(super) files: Vec<File>,
    /// The logs of the example belong to another cluster than any log of the visitor.
    is_example: bool,
}

impl Logs {
    pub(super) const fn of_example(files: Vec<File>) -> Self {
        Self { files, is_example: true }
    }

    /// Adds the files that are new. The name alone doesn't tell, because the log of each server can be called `etcd.log`.
    pub(super) fn with(&self, further: Vec<File>) -> Self {
        let identity = |file: &File| (folders::path_of(file), file.size() as u64, file.last_modified() as u64);
        let mut files = if self.is_example { Vec::new() } else { self.files.clone() };

        let known = Vec::from_iter(files.iter().map(identity));
        files.extend(further.into_iter().filter(|file| !known.contains(&identity(file))));
        Self { files, is_example: false }
    }

    fn without(&self, place: usize) -> Self {
        let mut logs = self.clone();
        logs.files.remove(place);
        logs
    }

    /// Returns a fold with a button to remove each file. File names often have the names of servers, so they can be hidden.
    pub(super) fn list(&self, hides_names: bool, read: &Callback<Self>) -> Html {
        let row = |(place, file): (usize, &File)| {
            let name = if hides_names { format!("File {}", place + 1) } else { folders::path_of(file) };
            let remove = {
                let logs = self.clone();
                read.reform(move |_: MouseEvent| logs.without(place))
            };
            html! {
                <li>
                    <button type="button" class="button" aria-label={format!("Remove {name}")} onclick={remove}>{ "Remove" }</button>
                    <span translate="no">{ name }</span>
                </li>
            }
        };
        let summary = format!("The answer is from {}", count(self.files.len() as u64, "file", "files"));
        details::fold(&summary, html! { <ul class="files">{ for self.files.iter().enumerate().map(row) }</ul> })
    }
}

/// Returns the handler of a button that opens the hidden field with this id.
pub(super) fn choose(field: &'static str) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        if let Some(input) = element(field) {
            wasm_bindgen::JsCast::unchecked_into::<HtmlInputElement>(input).click();
        }
    })
}

/// Returns the handler of a field for files.
pub(super) fn on_chosen(add: &Callback<Vec<File>>) -> Callback<Event> {
    let add = add.clone();
    Callback::from(move |event: Event| {
        let files = folders::all_chosen(&event.target_unchecked_into());
        if !files.is_empty() {
            add.emit(files);
        }
    })
}

/// Returns the hidden field for files. Logs have any ending or none, such as `etcd.log.1` and `messages`, so it accepts all types.
pub(super) fn field(add: &Callback<Vec<File>>) -> Html {
    html! { <input id={FILES} type="file" multiple=true aria-label="Logs to explain" hidden=true onchange={on_chosen(add)} /> }
}
