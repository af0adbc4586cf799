//! The notice that a worker reads the recording of another Raft.

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::reader::{Task, use_reader};
use crate::state::foreign::Request;
use crate::state::{About, NoticeAction, OpenAction, on, use_dispatch};
use crate::widgets::progress::progress;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) request: Request,
}

/// Reads the recording, and opens it. The lab stays usable meanwhile.
#[component]
pub(crate) fn ReadingRecording(Props { request }: &Props) -> Html {
    let dispatch = use_dispatch();
    let finished = {
        let (dispatch, file) = (dispatch.clone(), Rc::clone(&request.file));
        Callback::from(move |result| match result {
            Ok(checked) => dispatch.emit(
                OpenAction::OpenForeign { name: file.name(), file: Rc::clone(&file), checked: Box::new(checked) }
                    .into(),
            ),
            Err(failure) => {
                dispatch.emit(OpenAction::ReadRecording(None).into());
                dispatch.emit(NoticeAction::ShowError(About::Address, failure).into());
            }
        })
    };
    let part = use_reader(Task::recording(&request.file, request.test), finished);

    html! {
        <div class="corner" role="status">
            { format!("Reading {}", request.file.name()) }
            { progress("Part of the recording", part, on(&dispatch, OpenAction::ReadRecording(None))) }
        </div>
    }
}
