//! Announces events to screen readers.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::state::News;
use crate::state::news::{Waiting, pause_ms};

/// The time to collect sentences before the first announcement, in milliseconds.
const GATHER_MS: u32 = 800;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) news: Rc<News>,
    /// The accessible name, in the reader's language.
    pub(crate) label: AttrValue,
}

#[derive(Default)]
struct Voice {
    waiting: Waiting,
    timeout: Option<Timeout>,
    /// The number of announcements so far.
    times: u32,
}

type Said = UseStateSetter<(u32, String)>;

/// A polite live region. It waits until the user has heard an announcement before it makes the next one.
#[component]
pub(crate) fn Announcer(props: &Props) -> Html {
    let said = use_state(<(u32, String)>::default);
    let voice = use_mut_ref(Voice::default);
    let set = said.setter();
    use_effect_with(Rc::clone(&props.news), move |news| {
        voice.borrow_mut().waiting.hear(&news.told);
        if voice.borrow().timeout.is_none() && !news.told.is_empty() {
            say_in(GATHER_MS, voice, set);
        }
    });
    let (times, words) = &*said;
    // Each announcement is a new element, so that screen readers also read a repeated text.
    html! {
        <div class="unseen" role="status" aria-live="polite" aria-label={&props.label}><p key={*times}>{ words }</p></div>
    }
}

/// Announces the waiting sentences after `ms` milliseconds, and then continues with later ones.
fn say_in(ms: u32, voice: Rc<RefCell<Voice>>, set: Said) {
    let later = Rc::clone(&voice);
    let timeout = Timeout::new(ms, move || {
        let mut voice = later.borrow_mut();
        voice.timeout = None;
        if voice.waiting.is_empty() {
            return;
        }
        let words = voice.waiting.say();
        voice.times += 1;
        let pause = pause_ms(&words);
        set.set((voice.times, words));
        drop(voice);
        say_in(pause, later, set);
    });
    voice.borrow_mut().timeout = Some(timeout);
}
