//! The state in which the page starts.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;

use crate::app::remember::{has_visited, take_released_task};
use crate::app::wishes;
use crate::browser::{IN_BROWSER, document, location, prefers_reduced_motion, random};
use crate::state::address::{Address, LAB};
use crate::state::history::{History, StopId};
use crate::state::learn::lesson::Learning;
use crate::state::page::{MAP, YOURS};
use crate::state::{Place, State};

/// Opens the address and applies the saved preferences. For an unreadable address, opens the default run and shows an
/// error. Without an address, a first visit begins in the lab, and the course continues at its saved place.
pub(crate) fn first_state() -> State {
    let by_link = location::text_at_start().len() > 1;
    let address = if by_link && !names_only_a_place() { Address::default() } else { Address::FIRST_VISIT };
    let mut state = State::new(address.setup(), !prefers_reduced_motion());
    state.history = History::starting_at(StopId(random::id()));
    state.visitor.is_projected = is_projected();
    if by_link {
        open_address(&mut state);
    }

    state.visitor.voice = wishes::voice();
    state.visitor.accessibility = wishes::accessibility();

    // The lab puts its run into the address bar, so a reload during the first visit looks like a link.
    let progress = wishes::progress();
    state.visitor.is_new = progress.is_none() && (!by_link || location::entry().is_some());

    state.visitor.progress = Rc::new(progress.unwrap_or_default());
    if !by_link {
        state.continue_course();
    }

    if !by_link && state.visitor.is_new && !has_visited() && !declines_dare() {
        state.plan_dare();
    } else if state.has_dare() {
        // A reload has brought the dare back, but not its sentences.
        state.follow_dare(&state.clone());
    }

    if state.opening.wanted.is_some() {
        state.playback.playing = false;
        state.place = Place::learn(Learning::Loading);
        state.history.holds_address = true;
    } else if !by_link
        && !state.place.is_learn()
        && let Some(now) = picture_number("data-picture-now")
        && let Some(read) = picture_number("data-picture-read-ms")
    {
        state.continue_opening(Instant::from_micros(now), Duration::from_millis(read));
    }
    state
}

/// Whether the visitor has pressed one of the first buttons during the download, which `static/start.js` is about to
/// repeat. Also true in the views for projectors and frames, which have no line for the dare.
fn declines_dare() -> bool {
    IN_BROWSER && matches!(document().query_selector("html[data-acted], html[data-view]"), Ok(Some(_)))
}

fn is_projected() -> bool {
    IN_BROWSER && matches!(document().query_selector("html[data-view=present]"), Ok(Some(_)))
}

/// Reads a number about the displayed picture of the election. `static/election-opening.js` sets these attributes.
fn picture_number(attribute: &str) -> Option<u64> {
    IN_BROWSER.then(document)?.document_element()?.get_attribute(attribute)?.parse().ok()
}

/// Whether the address is a link in the header of "Build". Like the buttons in this page's header, these links name no run.
fn names_only_a_place() -> bool {
    [&format!("#{LAB}"), MAP, YOURS].contains(&location::text().as_str())
}

/// Opens the stop that this tab had before a reload, or else the link in the address bar.
fn open_address(state: &mut State) {
    if location::entry().is_none() && names_only_a_place() {
        state.resume_last_run();
    }

    let before = state.clone();
    let (task, link) = take_released_task().unzip();
    state.arrive(location::entry().map(StopId), &link.unwrap_or_else(location::text));
    state.notice_move(&before);

    if task.is_some()
        && let Place::Lab(lab) = &mut state.place
    {
        lab.task = task;
        state.place = Place::of_stored(lab.clone());
        state.playback.playing = before.playback.playing;
    }
    // The run behind the results of a class is only a background.
    state.playback.playing &= state.panels.dialog.is_none();
}
