//! A technical term in a text, whose definition is one tap away.
//!
//! The definition opens in a popover, so nothing on the page moves, and the browser closes it after Escape or a click
//! elsewhere. A `ContextProvider<Rc<Glossary>>` around a text chooses the language. Without it, the first term fetches
//! the English definitions. A term has the same size before and after they arrive.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::browser::fetch;
use crate::widgets::glossary::Glossary;

/// The files with the English definitions. Each term is in only one of them.
const TOUR_TERMS: &str = "tour/en.json";
const FURTHER_TERMS: &str = "glossary.json";

type Listener = Callback<Option<Rc<Glossary>>>;

thread_local! {
    static ENGLISH: RefCell<Option<Rc<Glossary>>> = const { RefCell::new(None) };
    /// Those who wait for the running fetch.
    static WAITING: RefCell<Vec<Listener>> = const { RefCell::new(Vec::new()) };
    static POPOVER_COUNT: Cell<u32> = const { Cell::new(0) };
}

/// Returns the glossary for this part of the page. `None` until it has arrived.
#[hook]
pub(crate) fn use_glossary() -> Option<Rc<Glossary>> {
    let provided = use_context::<Rc<Glossary>>();
    let english = use_state(|| ENGLISH.with_borrow(Clone::clone));
    let glossary = provided.or_else(|| Option::clone(&english));

    use_effect_with(glossary.is_none(), move |&is_missing| {
        if is_missing {
            fetch_english(Callback::from(move |glossary| english.set(glossary)));
        }
    });
    glossary
}

/// Fetches both files, unless a fetch is running. After a failure, the next term that appears tries again.
fn fetch_english(listener: Listener) {
    WAITING.with_borrow_mut(|waiting| waiting.push(listener));
    if WAITING.with_borrow(Vec::len) > 1 {
        return;
    }

    fetch::text(TOUR_TERMS, |tour| {
        fetch::text(FURTHER_TERMS, move |further| {
            let glossary = merge([tour.as_deref(), further.as_deref()]).map(Rc::new);
            ENGLISH.set(glossary.clone());
            for listener in WAITING.take() {
                listener.emit(glossary.clone());
            }
        });
    });
}

/// Joins the terms of both files. `None` if a file is missing or unreadable.
pub(crate) fn merge(files: [Option<&str>; 2]) -> Option<Glossary> {
    let mut all = Glossary::default();
    for file in files {
        all.terms.extend(serde_json::from_str::<Glossary>(file?).ok()?.terms);
    }
    Some(all)
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The key in the glossary.
    pub(super) term: AttrValue,
    /// Whether the text introduces the term.
    pub(super) is_new: bool,
    pub(super) words: Html,
    /// The words with their mark-up.
    pub(super) source: Html,
    /// The punctuation after the term. A line could otherwise break between a button and its full stop.
    pub(super) punctuation: AttrValue,
}

/// A term as a button that opens its definition.
#[component]
pub(super) fn DefinedTerm(props: &Props) -> Html {
    let glossary = use_glossary();
    let id = use_memo((), |()| format!("definition-{}", POPOVER_COUNT.replace(POPOVER_COUNT.get() + 1)));
    let is_open = use_state_eq(|| false);

    // In a teacher's text, stars and brackets around other words are just text.
    let found = glossary.as_ref().and_then(|glossary| glossary.get(&props.term));
    if glossary.is_some() && found.is_none() {
        return html! { <>{ props.source.clone() }{ &props.punctuation }</> };
    }

    // A closed popover is empty, so that translators and the clipboard get the sentence without the definition.
    let shown = if *is_open { found } else { None };
    let setter = is_open.setter();
    let ontoggle = Callback::from(move |event: Event| {
        setter.set(event.target_unchecked_into::<Element>().matches(":popover-open").unwrap_or(false));
    });

    html! {
        <span class={classes!("defined", shown.map(|_| "explained"))}>
            <button type="button" class={classes!(props.is_new.then_some("introduced"))} popovertarget={String::clone(&id)}>
                { props.words.clone() }
            </button>
            { &props.punctuation }
            <span id={String::clone(&id)} popover="auto" role="note" {ontoggle}>
                if let Some(shown) = shown {
                    <dfn>{ &shown.name }</dfn>{ " " }{ &shown.definition }
                } else if *is_open {
                    { "The definitions have not been loaded. Check your connection." }
                }
            </span>
        </span>
    }
}
