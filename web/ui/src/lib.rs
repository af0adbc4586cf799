//! The page: a Raft cluster to watch, break and rewind.
//!
//! The folders are layers, and each layer uses only those below it:
//!
//! - `app`: the shell, with the header, the keys and the settings
//! - `learn`, `lab` and `yours`: the places that a visitor sees, which don't use each other
//! - `common`: the views that several places share, and the adapters from the state to the pictures
//! - `state`: everything on the screen, which changes only through an `Action`
//! - `picture`: the ring, the log table, the time bar and the step bar, which take plain data and callbacks
//! - `forms`, `tasks`, `results` and `questions`: the logic of these features, without a view
//! - `facts`: summaries of a run
//! - `progress`, `mails` and `addresses`: saved progress, and the parsers of mails and addresses
//! - `widgets` and `browser`: small components, and access to the browser
//!
//! The page contains no protocol code. It only shows the simulation, through a `View`.

mod addresses;
mod app;
mod browser;
mod common;
mod facts;
#[cfg(test)]
mod fixture;
mod forms;
mod lab;
mod learn;
mod mails;
#[cfg(test)]
mod opening;
mod picture;
mod progress;
mod questions;
mod results;
mod state;
mod tasks;
mod widgets;
mod yours;

/// Shows the page in the element with the id `app`. If the program panics, a crash report replaces the page. In a
/// worker, starts its task instead.
///
/// # Panics
///
/// If the document has no such element.
pub fn start() {
    if let Some(task) = browser::worker::task() {
        return if task == lab::whiteboard::solver::TASK {
            lab::whiteboard::solver::serve()
        } else if let Some(query) = task.strip_prefix(lab::whiteboard::search::TASK) {
            lab::whiteboard::search::serve(query)
        } else {
            lab::tools::operate::task::run(&task)
        };
    }
    if common::header::forward_to_build() {
        return;
    }
    browser::black_box::install(state::last_run::recall);
    let root = browser::element("app").expect("index.html has an element with the id app");
    yew::Renderer::<app::App>::with_root(root).render();
    if let Some(page) = browser::document().document_element() {
        let _ = page.remove_attribute("data-waits");
        let _ = page.remove_attribute("data-opening");
    }
}
