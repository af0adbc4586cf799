//! Spreads the rendering of panels over several frames while the run plays.

use std::rc::Rc;

use yew::prelude::*;

use crate::state::{PANELS, State};

/// Returns the state that each panel should show, and that of the time bar.
///
/// After most actions, all panels show the latest state. While the run plays, they take [turns](crate::state::Pace). They
/// are then up to a tenth of a second old, which nobody notices. On a slow device, they can be two seconds old, and
/// the time bar moves only with a panel, so that the frames in between draw nothing but the cluster.
#[hook]
pub(crate) fn use_turns(state: &State) -> ([Rc<State>; PANELS], Rc<State>) {
    let latest = Rc::new(state.clone());
    let shown = use_mut_ref(|| [(); PANELS].map(|()| Rc::clone(&latest)));
    let clock = use_mut_ref(|| Rc::clone(&latest));
    let (mut shown, mut clock) = (shown.borrow_mut(), clock.borrow_mut());
    if state.frame.is_none_or(|pace| pace.moves_clock()) {
        *clock = Rc::clone(&latest);
    }
    match state.frame {
        Some(pace) => pace.panel().into_iter().for_each(|panel| shown[panel] = Rc::clone(&latest)),
        None => shown.fill(latest),
    }
    (shown.clone(), Rc::clone(&clock))
}
