//! Delays costly drawing until the page has answered an input.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The milliseconds in which the page answers an input.
pub(crate) const ANSWERED: u32 = 100;

/// Returns `value`. If a new drawing `is_costly`, returns the previous value until the page has answered.
#[hook]
pub(crate) fn use_later<T: Copy + PartialEq + 'static>(value: T, is_costly: bool) -> T {
    let (shown, again) = (use_mut_ref(|| value), use_force_update());
    if !is_costly {
        shown.replace(value);
    }
    let before = *shown.borrow();
    use_effect_with(value, move |&value| {
        let show = move || {
            shown.replace(value);
            again.force_update();
        };
        let timeout = (value != before).then(|| Timeout::new(ANSWERED, show));
        move || drop(timeout)
    });
    before
}
