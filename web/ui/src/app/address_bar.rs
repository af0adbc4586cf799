//! The address bar and the history of the browser.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::app::UnseenProps;
use crate::browser::{location, on_event, window};
use crate::state::address::{self, Asked, YOURS};
use crate::state::whiteboard::is_link;
use crate::state::{About, BoardAction, Dispatch, NoticeAction, OpenAction, PlaceAction, VisitorAction, latest};

/// Keeps the address bar in sync with the run, and with the moment at which it is paused. A new run appears there at
/// once. Later changes follow after a short delay, because a run with many commands takes a while to encode. The delay
/// is longer while the run plays.
#[hook]
pub(super) fn use_address(props: &UnseenProps, dispatch: &Dispatch) {
    const GATHER_MS: u32 = 300;
    const GATHER_PLAYING_MS: u32 = 1_000;
    let shown = use_mut_ref(String::new);
    let written = use_mut_ref(|| None::<u64>);
    let to_dispatch = dispatch.clone();
    let to_show = Rc::clone(&shown);
    let inputs = (props.run_version, props.wanted.is_some(), props.moment, Rc::clone(&props.viewpoint));
    use_effect_with(inputs, move |&(run_version, waits, moment, _)| {
        let write = move || {
            let link = latest().link(moment);
            match link {
                Ok(link) => {
                    // The browser's Back button returns from "Your cluster", and between the whiteboard and the run.
                    if link == YOURS && location::text() != link || is_link(&link) != is_link(&location::text()) {
                        location::push(&link);
                    } else {
                        location::write(&link);
                    }
                    *to_show.borrow_mut() = link;
                }
                Err(error) => to_dispatch.emit(
                    NoticeAction::Complain(
                        About::Address,
                        format!("The address bar has no link to this run: {error}."),
                    )
                    .into(),
                ),
            }
        };
        let state = latest();
        let is_whiteboard = state.whiteboard().is_some();
        let changes_view = is_whiteboard != is_link(&location::text());
        let begins = !is_whiteboard && state.begins() && written.borrow_mut().replace(run_version) != Some(run_version);
        let timeout = if waits {
            None
        } else if begins || changes_view {
            write();
            None
        } else {
            Some(Timeout::new(if moment.is_some() || is_whiteboard { GATHER_MS } else { GATHER_PLAYING_MS }, write))
        };
        move || drop(timeout)
    });
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listener = on_event(window(), "hashchange", move |event| {
            // The delayed write above can come between a change of the address and its event. It then overwrites an
            // entry of the history, and a lesson would add its address again, which drops the entries for the Forward
            // button.
            match address::parse(&location::accept(&event)) {
                Ok(Asked::Run(stored, extras)) => dispatch.emit(OpenAction::Open(stored, extras).into()),
                Ok(Asked::Lesson(wanted)) => dispatch.emit(OpenAction::Want(wanted).into()),
                Ok(Asked::Result(link)) => dispatch.emit(VisitorAction::AddResults(link).into()),
                Ok(Asked::Whiteboard(draft)) => dispatch.emit(BoardAction::Open(draft).into()),
                Ok(Asked::Yours) => dispatch.emit(PlaceAction::ShowYours(Some(Vec::new())).into()),
                Err(error) => {
                    location::write(&shown.borrow());
                    dispatch.emit(NoticeAction::Complain(error.about(), error.to_string()).into());
                }
            }
        });
        move || drop(listener)
    });
}
