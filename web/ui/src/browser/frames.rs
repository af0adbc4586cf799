//! The animation loop, which runs only while something moves.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use gloo_render::{AnimationFrame, request_animation_frame};

use crate::widgets::trig::within;

/// The maximum length of a frame, in microseconds. After the browser has suspended the page, time continues where it
/// stopped.
const LONGEST: f64 = 100_000.0;

type Next = RefCell<Option<AnimationFrame>>;

/// A running loop, which stops on drop.
pub(crate) struct Frames {
    _next: Rc<Next>,
}

impl Frames {
    /// Calls `each` before every frame, with the microseconds since the previous frame.
    pub(crate) fn start(each: impl Fn(u64) + 'static) -> Self {
        let next = Rc::default();
        request(&Rc::downgrade(&next), Rc::new(each), None);
        Self { _next: next }
    }
}

fn request(next: &Weak<Next>, each: Rc<dyn Fn(u64)>, before: Option<f64>) {
    let Some(place) = next.upgrade() else { return };
    let again = next.clone();
    let frame = request_animation_frame(move |ms| {
        if let Some(before) = before {
            let elapsed: f64 = (ms - before) * 1_000.0;
            each(within(elapsed, 0.0, LONGEST) as u64);
        }
        request(&again, each, Some(ms));
    });
    *place.borrow_mut() = Some(frame);
}
