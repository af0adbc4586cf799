//! Claims about writes, which are tried in copies of the run.
//!
//! The work begins after the frame that follows a change, and runs in short slices. So no click and no frame waits for
//! it. Until it ends, a component has no claim: it never shows the one of other circumstances.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use js_sys::Date;
use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::outlook::writes::{self, Attempt, Circumstances, Margin, Outcome, Search};
use raftarium_sim::{Setup, World};
use yew::prelude::*;

use crate::browser::black_box;
use crate::facts::chronicle::{Chronicle, WriteFate};
use crate::state::{State, latest};

/// The pause before the first slice, in milliseconds. The browser draws the change in it.
const FIRST_PAUSE: u32 = 30;
/// The pause before a claim is tried again with newer logs. A shorter one would keep the page busy while clients write.
const AGAIN_PAUSE: u32 = 500;
/// The length of a slice, and the pause after it. A frame of 16 ms keeps most of its time.
const SLICE: f64 = 4.0;
const PAUSE: u32 = 8;

/// Work in slices. It stops on drop.
struct Slices {
    _next: Rc<RefCell<Option<Timeout>>>,
}

impl Slices {
    /// Calls `work` again and again, while it returns `true`.
    fn start(pause: u32, work: impl FnMut() -> bool + 'static) -> Self {
        let next = Rc::default();
        Self::plan(Rc::downgrade(&next), pause, Box::new(work));
        Self { _next: next }
    }

    fn plan(next: Weak<RefCell<Option<Timeout>>>, pause: u32, mut work: Box<dyn FnMut() -> bool>) {
        let Some(place) = next.upgrade() else { return };
        *place.borrow_mut() = Some(Timeout::new(pause, move || {
            let end = Date::now() + SLICE;
            while !black_box::has_failed() && work() {
                if Date::now() >= end {
                    return Self::plan(next, PAUSE, work);
                }
            }
        }));
    }
}

/// A question about writes.
#[derive(Clone, Copy, PartialEq)]
enum Question {
    Margin,
    /// The loss of a server of the inspected cluster.
    Loss(NodeId),
}

#[derive(Clone)]
enum TriedAnswer {
    Margin(Rc<Margin>),
    Loss(WriteFate),
}

/// A question in its circumstances.
#[derive(Clone, PartialEq)]
struct Case {
    question: Question,
    setup: Rc<Setup>,
    circumstances: Circumstances,
}

struct Tried {
    case: Case,
    /// The commit index at which the answer was tried. `None` if the answer doesn't depend on the logs.
    progress: Option<LogIndex>,
    answer: TriedAnswer,
}

impl Question {
    fn state(self) -> State {
        if self == Self::Margin { latest() } else { latest().shown() }
    }

    fn case(self, state: &State) -> Case {
        Case {
            question: self,
            setup: Rc::clone(&state.run.setup),
            circumstances: state.run.with_world(Circumstances::of),
        }
    }

    /// Returns the work on the answer in the latest state. Each call does a piece of it.
    fn work(self) -> impl FnMut() -> Option<Tried> {
        let state = self.state();
        let case = self.case(&state);
        let progress = state.run.with_world(|world| (!writes::is_plain(world)).then(|| writes::progress(world)));

        let mut advance = state.run.with_world(|world| self.begin(world));
        move || advance().map(|answer| Tried { case: case.clone(), progress, answer })
    }

    fn begin(self, world: &World) -> Box<dyn FnMut() -> Option<TriedAnswer>> {
        match self {
            Self::Margin => {
                let mut search = Search::new(world);
                Box::new(move || Some(TriedAnswer::Margin(Rc::new(search.advance()?))))
            }
            Self::Loss(server) => {
                let mut attempt = Attempt::without(Rc::new(world.clone()), vec![server]);
                Box::new(move || verdict(&mut attempt).map(TriedAnswer::Loss))
            }
        }
    }
}

/// Does a piece of an attempt. Returns its result with the gravest cause, when it is known.
fn verdict(attempt: &mut Attempt) -> Option<WriteFate> {
    let outcome = attempt.advance()?;
    let has_failed = matches!(outcome, Outcome::Stops | Outcome::Falters);
    let cause = has_failed.then(|| attempt.causes().into_iter().next()).flatten();
    Some(WriteFate { outcome, cause: cause.map(|cause| cause.words) })
}

/// Returns the answer for the latest state. The component must be drawn again whenever the view changes.
#[hook]
fn use_answer(question: Question) -> Option<TriedAnswer> {
    let tried = use_state(|| None::<Tried>);
    let state = question.state();
    let case = question.case(&state);
    let known = tried.as_ref().filter(|tried| tried.case == case);

    let outdated = known.and_then(|known| known.progress).filter(|old| *old != state.run.with_world(writes::progress));
    let is_due = known.is_none() || outdated.is_some();
    let setter = tried.setter();
    use_effect_with(is_due.then_some((case, outdated)), move |due| {
        let pause = if outdated.is_some() { AGAIN_PAUSE } else { FIRST_PAUSE };
        let mut work = None;
        let piece = move || {
            let Some(tried) = work.get_or_insert_with(|| question.work())() else { return true };
            setter.set(Some(tried));
            false
        };
        let slices = due.is_some().then(|| Slices::start(pause, piece));
        move || drop(slices)
    });
    known.map(|known| known.answer.clone())
}

/// Returns the losses that the cluster survives. `None` while they are tried.
#[hook]
pub(crate) fn use_margin() -> Option<Rc<Margin>> {
    if let Some(TriedAnswer::Margin(margin)) = use_answer(Question::Margin) { Some(margin) } else { None }
}

/// Returns the fate of writes without a server of the inspected cluster. `None` while it is tried.
#[hook]
pub(crate) fn use_loss(server: NodeId) -> Option<WriteFate> {
    if let Some(TriedAnswer::Loss(verdict)) = use_answer(Question::Loss(server)) { Some(verdict) } else { None }
}

/// Tries the stretches of the latest chronicle, and draws the component again after each result. Returns that
/// chronicle.
#[hook]
pub(crate) fn use_tried_chronicle() -> Rc<Chronicle> {
    let (rounds, redraw) = (use_state(|| 0_u32), use_force_update());
    let chronicle = Rc::clone(&latest().run.digest.chronicle);

    use_effect_with(chronicle.untried().map(|_| *rounds), move |due| {
        let mut work = None;
        let piece = move || {
            if work.is_none() {
                work = try_stretch(&latest());
            }
            let Some(advance) = &mut work else {
                rounds.set(*rounds + 1);
                return false;
            };
            if !advance() {
                work = None;
                redraw.force_update();
            }
            true
        };
        let slices = due.is_some().then(|| Slices::start(FIRST_PAUSE, piece));
        move || drop(slices)
    });
    chronicle
}

/// Returns the work on the latest stretch without a verdict. Each call does a piece, and returns whether more is left.
pub(crate) fn try_stretch(state: &State) -> Option<impl FnMut() -> bool + use<>> {
    let stretch = state.run.digest.chronicle.untried()?.clone();
    let mut attempt = state.run.attempt_through(stretch.record(), stretch.leader.as_ref()?.server);

    Some(move || {
        let unknown = WriteFate { outcome: Outcome::Unknown, cause: None };
        attempt.as_mut().map_or(Some(unknown), verdict).map(|verdict| stretch.judge(verdict)).is_none()
    })
}
