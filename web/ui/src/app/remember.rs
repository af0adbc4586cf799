//! Saves the progress, the settings and the last run in the browser, and follows the work of other tabs.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::wishes;
use crate::browser::{location, on_event, storage, window};
use crate::progress::Progress;
use crate::state::{Settings, State, VisitorAction, latest, use_dispatch};
use crate::tasks::Task;

const SETTINGS: &str = "raftarium-settings";
const LAST: &str = "raftarium-last-run";
const TASK: &str = "raftarium-task";

/// Whether the page has run in this browser before. Each visit stores the settings, even if nobody changes them.
pub(crate) fn has_visited() -> bool {
    storage::get(SETTINGS).is_some() || storage::get(LAST).is_some()
}

/// Applies the saved settings to `state`. Also returns to the last run, unless something else is being opened.
pub(crate) fn last_visit(mut state: State) -> State {
    state.visitor.stored_progress = wishes::progress().map(Rc::new);
    if let Some(text) = storage::get(SETTINGS) {
        Settings::read(&text).apply(&mut state.playback, &mut state.panels);
    }

    let is_free = location::text().len() <= 1 && !state.place.is_learn();
    if let Some(link) = storage::get(LAST).filter(|link| is_free && !link.is_empty()) {
        // A run that crashes the page must not open on every later visit.
        storage::set(LAST, None);
        state.return_to_last_visit(&link);
        storage::set(LAST, Some(&link));
    }
    state
}

/// Saves the settings and the progress in the course when they change, and the run when the user leaves the page.
/// `progress` is `None` during the welcome of a first visit.
#[hook]
pub(crate) fn use_remember(settings: Settings, progress: &Option<Rc<Progress>>) {
    let sync = use_dispatch().reform(|()| VisitorAction::SyncWork.into());
    let save = sync.clone();
    use_effect_with(progress.clone(), move |progress| {
        if progress.is_some() && *progress != latest().visitor.stored_progress {
            save.emit(());
        }
    });
    use_effect_with((), move |()| {
        let follower = storage::follow(move || sync.emit(()));
        move || drop(follower)
    });

    use_effect_with(settings, |settings| {
        let same = storage::get(SETTINGS).is_some_and(|text| Settings::read(&text) == *settings);
        if !same {
            storage::set(SETTINGS, Some(&settings.to_text()));
        }
    });
    use_effect_with((), move |()| {
        // A phone may close a hidden page without a `pagehide` event.
        let leaving = on_event(window(), "pagehide", keep);
        let hidden = on_event(window(), "visibilitychange", keep);
        move || drop((leaving, hidden))
    });
}

/// Returns the task that release 0.1.2 has saved for this address, and the link to its moment.
pub(crate) fn take_released_task() -> Option<(Task, String)> {
    let text = storage::of_tab(TASK)?;
    storage::remove_from_tab(TASK);

    let mut lines = text.split('\n');
    let (task, link) = (Task::read(lines.next()?)?, lines.next()?);
    (lines.next()? == location::text()).then(|| (task, link.to_owned()))
}

fn keep(_: Event) {
    if let Some(link) = latest().link_to_keep() {
        storage::set(LAST, Some(&link));
    }
}
