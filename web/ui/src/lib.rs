//! The page: a Raft cluster to watch, break and rewind.
//!
//! Each place on the page has its own folder, with its data and its components:
//!
//! - `app`: the whole page, its top bar and its settings
//! - `cluster`, `logs`, `story` and `time`: the parts that are always visible
//! - `clients`: the form for any request, and the list of requests
//! - `actions`: the inspector, menus, forms and the search
//! - `attack`: people attack a cluster in which a rule is off
//! - `decision`: the values that a rule compares, and its outcome
//! - `learn`: lessons, scenarios and broken rules, told in beats
//! - `map`, `sheet`, `practice`: the path through the course, its rules, and generated questions
//! - `lecture`: a teacher plans and presents a lecture
//! - `explore`: the tools around Raft, each with a first task
//! - `operate`: plans, the autopilot and measurements
//! - `stories`: the library
//! - `teach`: own exercises, and the results of a class
//! - `compare`: two clusters side by side
//! - `whiteboard`: logs and steps by hand, and the answers about them
//!
//! `common` has the parts that several places use. `state` holds the displayed run, and every change is an `Action`.
//! `facts` has plain data about a run. `facts`, `widgets` and `browser` know nothing of the state.
//!
//! The page contains no protocol code. It only shows the simulation, through a `View`.

mod app;
mod browser;
mod common;
mod facts;
#[cfg(test)]
mod fixture;
mod lab;
mod learn;
#[cfg(test)]
mod opening;
mod picture;
mod state;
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
    }
}
