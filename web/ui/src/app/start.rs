//! The state in which the page starts.

use std::rc::Rc;

use crate::app::remember::kept_task;
use crate::app::wishes;
use crate::browser::{location, prefers_reduced_motion};
use crate::state::address::{self, Address, Asked};
use crate::state::learning::Learning;
use crate::state::{About, Extras, Place, Shelf, State, Wanted};

/// Opens the run in the address bar and applies the saved preferences. For an invalid address, opens the default run
/// and shows an error. Without an address, a first visit begins with a question, and the course continues at its last
/// beat.
pub(crate) fn first_state() -> State {
    let by_link = location::text().len() > 1;
    let (task, link) = kept_task().unzip();
    let mut state = first_run(&link.unwrap_or_else(location::text));
    state.place.set_task(task);
    state.playback.playing |= task.is_some() && !state.place.is_yours() && !prefers_reduced_motion();
    state.visitor.voice = wishes::voice();
    state.visitor.ease = wishes::ease();
    match wishes::progress() {
        None if !by_link => {
            state.welcome();
            return state;
        }
        progress => {
            let progress = progress.unwrap_or_default();
            if let Some((name, beat)) = progress.place.clone().filter(|_| !by_link) {
                state.opening.wanted = Some(Rc::new(Wanted { beat, ..Wanted::new(Shelf::Lessons, name) }));
            }
            if let Some(number) = progress.attack.filter(|_| !by_link) {
                state.opening.wanted = Some(Rc::new(Wanted::new(Shelf::Attacks, number.to_string())));
            }
            state.visitor.progress = Rc::new(progress);
        }
    }
    if state.opening.wanted.is_some() {
        state.playback.playing = false;
        state.place = Place::learn(Learning::Loading);
    }
    state
}

fn first_run(link: &str) -> State {
    let playing = !prefers_reduced_motion();
    let default = || State::new(Address::default().setup(), playing);
    match address::parse(link) {
        Ok(Asked::Lesson(wanted)) => {
            // The run is paused until the lesson is loaded.
            let mut state = State::new(Address::default().setup(), false);
            state.opening.wanted = Some(Rc::new(wanted));
            state
        }
        Ok(Asked::Result(link)) => {
            let mut state = State::new(Address::default().setup(), false);
            state.add_results(&link);
            state
        }
        Ok(Asked::Yours) => {
            let mut state = State::new(Address::default().setup(), false);
            state.place.show_yours(Some(Vec::new()));
            state
        }
        Ok(Asked::Whiteboard(draft)) => {
            let mut state = State::new(Address::default().setup(), false);
            state.open_whiteboard(draft);
            state
        }
        Ok(Asked::Run(stored, Extras { schedule, viewpoint })) => match State::reopen(*stored, schedule, playing) {
            Ok(mut state) => {
                state.take_viewpoint(viewpoint);
                state
            }
            Err(error) => {
                let mut state = default();
                state.complain(About::Address, format!("The run cannot be shown: {error}."));
                state
            }
        },
        Err(error) => {
            let mut state = default();
            state.complain(error.about(), error.to_string());
            state
        }
    }
}
