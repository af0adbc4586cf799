//! The access of components to the state.

use std::cell::RefCell;

use yew::prelude::*;

use crate::state::{Action, State};

/// A callback that sends actions to the state.
pub(crate) type Dispatch = Callback<Action>;

/// Returns the callback that sends actions to the state.
#[hook]
pub(crate) fn use_dispatch() -> Dispatch {
    use_context::<Dispatch>().expect("`App` provides the callback")
}

/// Returns an event listener that dispatches `action`.
pub(crate) fn on<E: 'static>(dispatch: &Dispatch, action: impl Into<Action>) -> Callback<E> {
    let (dispatch, action) = (dispatch.clone(), action.into());
    Callback::from(move |_| dispatch.emit(action.clone()))
}

thread_local! {
    static LATEST: RefCell<Option<State>> = const { RefCell::new(None) };
}

/// Makes `state` the latest one.
pub(crate) fn set_latest(state: &State) {
    LATEST.set(Some(state.clone()));
}

/// Returns the latest state, for event listeners, and for components that few of its changes concern. It includes
/// actions that the page has not drawn yet.
///
/// # Panics
///
/// If `App` has not set the first state.
pub(crate) fn latest() -> State {
    LATEST.with_borrow(|state| state.clone()).expect("`App` has set the first state")
}
