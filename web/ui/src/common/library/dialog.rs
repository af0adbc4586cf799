//! The dialog of the library, with a tab each for the questions, the lessons and the attacks.

use std::cell::RefCell;

use raftarium_sim::whiteboard::read;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::chapters::use_chapters;
use super::files::use_list;
use super::listing::{Listing, Row, Section, Target};
use super::search::{GLOSSARY, Index};
use crate::browser::{document, element, location};
use crate::common::glossary::use_glossary;
use crate::common::paste::{in_lines, in_one_line, open_pasted, pasted};
use crate::common::questions::{open_empty_board, use_questions};
use crate::state::{Action, BoardAction, Dispatch, OpenAction, PanelAction, Shelf, latest, on, use_dispatch};
use crate::widgets::dialog::use_modal;
use crate::widgets::finder::{Finder, Words, use_finder};
use crate::widgets::tabs::{Tab, tab_list};

const TABS: [(Shelf, &str); 3] =
    [(Shelf::Questions, "Questions"), (Shelf::Lessons, "Lessons"), (Shelf::Attacks, "Attacks")];
/// The id of the list of results.
const RESULTS: &str = "stories";
const WORDS: Words =
    Words { name: "Search", placeholder: "Figure 8, fsync, a question, or a whole post", list: RESULTS };
const ASK: &str = "Ask on the whiteboard";
const OWN_LOGS: &str = "Your logs";
/// The ranking ignores shorter words, so the tab keeps its whole list until the text has this length.
const SHORTEST_SEARCH: usize = 3;

thread_local! {
    /// The tab and the text with which the library was closed. People return to try the next result.
    static LAST_SEARCH: RefCell<Option<(Shelf, String)>> = const { RefCell::new(None) };
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) shelf: Shelf,
}

/// A dialog with the tabs, a search field and the results.
#[component]
pub(crate) fn Library(&Props { shelf }: &Props) -> Html {
    let dispatch = use_dispatch();
    let modal = use_modal(on(&dispatch, PanelAction::ShowLibrary(None)));
    let finder = use_search(shelf);
    let text = in_lines(finder.text());
    let listing = use_listing(shelf, &text);
    let has_logs = *use_memo(text.clone(), |text| has_logs(text));
    {
        let finder = finder.clone();
        use_effect_with(shelf, move |_| finder.choose_first());
    }

    // The dialog closes first, because that moves the focus back, and the action may move it again.
    let leave: Dispatch = {
        let modal = modal.clone();
        dispatch.reform(move |action| {
            modal.close();
            action
        })
    };
    let ask =
        leave.reform(move |()| if text.trim().is_empty() { BoardAction::Resume } else { open_pasted(&text) }.into());

    // The whiteboard is the first result for a text with logs.
    let first_row = usize::from(has_logs);
    let targets: Vec<Target> = listing.rows().map(|row| row.target.clone()).collect();
    let count = first_row + targets.len();
    let take = {
        let (ask, leave, modal) = (ask.clone(), leave.clone(), modal.clone());
        Callback::from(move |at: usize| match at.checked_sub(first_row).map(|row| &targets[row]) {
            Some(Target::File(wanted)) => leave.emit(Action::from(OpenAction::TakeResult(shelf, wanted.clone()))),
            Some(Target::Page(address)) => {
                modal.close();
                location::follow(address);
            }
            None => ask.emit(()),
        })
    };

    let onpaste = keep_line_breaks(&finder);
    let is_browsing = shelf == Shelf::Questions && !is_search(finder.text()) && !listing.sections.is_empty();
    html! {
        <dialog ref={modal.node.clone()} class="palette library" aria-label="Library" onclick={modal.beside()} {onpaste}>
            <div class="shelves">
                { tabs(&dispatch, shelf) }
                { modal.close_button() }
            </div>
            { finder.field(&WORDS, count, take.clone()) }
            <p class="caveat" role="status">{ &listing.remark }</p>
            <div class={classes!("listing", is_browsing.then_some("browsing"))}>
                if is_browsing {
                    { subjects(&listing) }
                }
                <div id={RESULTS} class="stories" role="listbox" aria-label="Results" tabindex="-1">
                    if has_logs {
                        { own_logs(&finder, count, &ask) }
                    }
                    { for sections(&listing, &finder, first_row, &take) }
                </div>
            </div>
            if shelf == Shelf::Questions {
                { other_ways(&leave, &ask) }
            } else if shelf == Shelf::Lessons {
                <button type="button" class="button" onclick={on(&dispatch, PanelAction::ShowResult(true))}>
                    { "Result of the exam" }
                </button>
            }
        </dialog>
    }
}

/// Returns the search field. It begins with a pasted question, or else with the last text of this tab.
#[hook]
fn use_search(shelf: Shelf) -> Finder {
    let pasted = latest().panels.pasted_question.as_deref().map(str::to_owned);
    let last = LAST_SEARCH.with_borrow(Clone::clone).filter(|(tab, _)| *tab == shelf).map(|(_, text)| text);
    let finder = use_finder("story", &pasted.or(last).unwrap_or_default());
    use_effect_with((shelf, finder.text().to_owned()), |search| LAST_SEARCH.set(Some(search.clone())));

    // The text is selected, so that typing begins a new search.
    use_effect_with((), |()| {
        if let Some(field) = document().active_element().and_then(|active| active.dyn_into::<HtmlInputElement>().ok()) {
            field.select();
        }
    });
    finder
}

/// Returns a listener that pastes several lines into the search field, with a sign for each line break.
fn keep_line_breaks(finder: &Finder) -> Callback<Event> {
    let finder = finder.clone();
    Callback::from(move |event: Event| {
        let Some(text) = pasted(&event).filter(|text| text.trim().contains('\n')) else { return };
        let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };

        let line = in_one_line(&text);
        let end = field.selection_start().ok().flatten().unwrap_or(0) + line.encode_utf16().count() as u32;
        if field.set_range_text(&line).and_then(|()| field.set_selection_range(end, end)).is_ok() {
            event.prevent_default();
            finder.set_text(field.value());
        }
    })
}

/// Whether a text has the logs of a cluster. A single row may be a search, such as "Figure: 8".
fn has_logs(text: &str) -> bool {
    read(text).is_ok_and(|board| board.servers.len() > 1 && board.servers.iter().any(|server| !server.log.is_empty()))
}

/// Returns the content of a tab for the text in the search field.
#[hook]
fn use_listing(shelf: Shelf, text: &str) -> Listing {
    let questions = use_questions();
    let lessons = use_list(Shelf::Lessons);
    let attacks = use_list(Shelf::Attacks);
    let glossary = use_glossary().unwrap_or_default();
    let chapters = use_chapters();

    // A list that is missing leaves the others searchable. The index grows when the list arrives.
    let is_searching = is_search(text);
    let counts = [&lessons, &attacks].map(|cards| cards.as_ref().map_or(0, |cards| cards.cards.len()));
    let entries = glossary.terms.len() + chapters.all().count();
    let index = use_memo((is_searching, questions.is_ok(), counts, entries), |_| {
        let mut index = Index::default();
        if is_searching {
            if let Ok(questions) = &questions {
                index.add_questions(questions);
            }
            index.add_glossary(&glossary);
            index.add_chapters(&chapters);
            for (shelf, cards) in [(Shelf::Lessons, &lessons), (Shelf::Attacks, &attacks)] {
                if let Ok(cards) = cards.as_ref() {
                    index.add_cards(shelf, cards, &glossary);
                }
            }
        }
        index
    });

    let all = match shelf {
        Shelf::Lessons => lessons.as_ref().map(|cards| Listing::of_cards(shelf, cards)),
        Shelf::Attacks => attacks.as_ref().map(|cards| Listing::of_cards(shelf, cards)),
        Shelf::Questions | Shelf::Scenarios | Shelf::Mistakes => questions.as_deref().map(Listing::of_questions),
    };
    match all {
        Ok(_) if is_searching => index.search(text, shelf),
        Ok(all) => all,
        Err(why) => Listing::empty(why),
    }
}

fn is_search(text: &str) -> bool {
    text.trim().len() >= SHORTEST_SEARCH
}

fn tabs(dispatch: &Dispatch, shown: Shelf) -> Html {
    let tabs = TABS.map(|(shelf, name)| Tab {
        id: shelf.folder(),
        name,
        is_selected: shelf == shown,
        choose: on(dispatch, PanelAction::ShowLibrary(Some(shelf))),
    });
    tab_list("Library", RESULTS, &tabs)
}

fn section_id(position: usize) -> String {
    format!("shelf-{position}")
}

/// Returns the buttons that scroll to the sections.
fn subjects(listing: &Listing) -> Html {
    let buttons = listing.sections.iter().enumerate().map(|(position, section)| {
        let onclick = move |_| {
            if let Some(section) = element(&section_id(position)) {
                section.scroll_into_view();
            }
        };
        html! { <button type="button" class="ask-why" {onclick}>{ &section.title }</button> }
    });
    html! { <nav class="subjects" aria-label="Subjects">{ for buttons }</nav> }
}

/// Returns the first of `count` results, which opens the text on the whiteboard.
fn own_logs(finder: &Finder, count: usize, ask: &Callback<()>) -> Html {
    html! {
        <div role="group" aria-label={OWN_LOGS}>
            <h3 role="presentation">{ OWN_LOGS }</h3>
            <div
                id={finder.id(0)}
                class="option"
                role="option"
                aria-selected={(finder.at(count) == 0).to_string()}
                onclick={ask.reform(|_| ())}
            >
                <span class="name">{ ASK }</span>
                <span class="says">{ "The whiteboard draws the logs in your text, and answers for them." }</span>
            </div>
        </div>
    }
}

/// Returns the results under their headings. The rows are numbered through all sections, from `first` on.
fn sections(listing: &Listing, finder: &Finder, mut first: usize, take: &Callback<usize>) -> Vec<Html> {
    let selected = finder.at(first + listing.rows().count());
    let progress = latest().visitor.progress;
    let option = |section: &Section, row: &Row, number: usize| {
        html! {
            <div
                key={row.title.clone()}
                id={finder.id(number)}
                class="option"
                role="option"
                aria-selected={(number == selected).to_string()}
                onclick={take.reform(move |_| number)}
            >
                <span class="name">
                    { &row.title }
                    if section.title != GLOSSARY && row.file().is_some_and(|file| progress.has(&file.name)) {
                        <span class="done">{ " ✓ done" }</span>
                    }
                </span>
                <span class="source">{ &row.source }</span>
                <span class="says">{ &row.text }</span>
            </div>
        }
    };

    let mut sections = Vec::new();
    for (position, section) in listing.sections.iter().enumerate() {
        sections.push(html! {
            <div key={section.title.clone()} id={section_id(position)} role="group" aria-label={section.title.clone()}>
                <h3 role="presentation">{ &section.title }</h3>
                { for section.rows.iter().zip(first..).map(|(row, number)| option(section, row, number)) }
            </div>
        });
        first += section.rows.len();
    }
    sections
}

/// Returns the ways for somebody whose question is not in the library.
fn other_ways(leave: &Dispatch, ask: &Callback<()>) -> Html {
    html! {
        <p class="library-foot">
            <button type="button" class="ask-why" onclick={ask.reform(|_| ())}>{ ASK }</button>
            <button type="button" class="ask-why" onclick={on(leave, open_empty_board())}>
                { "Change a rule on an empty board" }
            </button>
            <a class="ask-why" href="questions/">{ "Plain pages" }</a>
        </p>
    }
}
