//! The menu of a server, a link or another element. The main actions come first. The others are in collapsed groups.

use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

use crate::browser::document;
use crate::lab::actions::press::{self, Edges};
use crate::lab::actions::verbs::scene::{action_of, with_scene};
use crate::lab::actions::verbs::{Group, Item, menu};
use crate::state::{Menu, PanelAction, latest, on, use_dispatch};
use crate::widgets::capitalized;
use crate::widgets::dialog::use_modal;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) menu: Menu,
}

/// The menu of an element, next to the click that opened it.
#[component]
pub(crate) fn VerbMenu(props: &Props) -> Html {
    let dispatch = use_dispatch();
    // The run stops while a menu is open.
    let state = latest();
    let modal = use_modal(on(&dispatch, PanelAction::ShowMenu(None)));
    let node = modal.node.clone();
    let open = use_state_eq(|| None::<Group>);
    let hint = use_state_eq(String::new);
    use_effect_with(node.clone(), |node| {
        if let Some(dialog) = node.cast::<HtmlDialogElement>() {
            focus(&items(&dialog), 0);
        }
    });
    let opener = use_state_eq(|| press::opener(props.menu.at));
    {
        let (node, opener) = (node.clone(), *opener);
        use_effect(move || {
            let Some(dialog) = node.cast::<HtmlElement>() else { return };
            let set = |name: &str, pixels: i32| dialog.style().set_property(name, &format!("{pixels}px"));
            if let Some(opener) = opener {
                let (window, menu) = (press::window_size(), (dialog.offset_width(), dialog.offset_height()));
                let place = beside(opener, menu, window);
                let _ = set("--x", place.x).and(set("--y", place.y)).and(set("--most", place.most));
            }
            // The style sheet needs the height to keep the menu on the screen.
            let _ = set("--h", dialog.offset_height());
        });
    }
    let oncontextmenu = Callback::from(|event: MouseEvent| event.prevent_default());
    let onkeydown = {
        let (node, open) = (node.clone(), open.clone());
        Callback::from(move |event: KeyboardEvent| {
            if let Some(dialog) = node.cast::<HtmlDialogElement>() {
                move_on(&event, &dialog, &open);
            }
        })
    };
    let groups = with_scene(&state, |scene| menu(scene, props.menu.subject));
    let hear = |words: String| {
        let hint = hint.setter();
        let set = Callback::from(move |()| hint.set(words.clone()));
        (set.reform(|_: FocusEvent| ()), set.reform(|_: MouseEvent| ()))
    };
    let item = |item: &Item| {
        let (onfocus, onmouseenter) = hear(item.refusal.clone().unwrap_or_else(|| item.verb.says.to_owned()));
        let action = action_of(&state, item.verb, item.subject);
        let (dispatch, modal) = (dispatch.clone(), modal.clone());
        let onclick = Callback::from(move |event: MouseEvent| {
            // A group has opened below the pointer, and this is the second click of a double-click on it.
            if event.detail() > 1 {
                return;
            }
            // Close the menu first, because that moves the focus back, and the action may move it again.
            modal.close();
            dispatch.emit(action.clone());
        });
        html! {
            <button key={item.name.clone()} type="button" role="menuitem" tabindex="-1" class="item" aria-disabled={item.refusal.as_ref().map(|_| "true")} aria-describedby="menu-hint" {onclick} {onfocus} {onmouseenter}>
                <span>{ &item.name }</span>
                if let Some(key) = item.verb.key {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
            </button>
        }
    };
    let groups = groups.iter().enumerate().map(|(at, (group, items))| {
        if at == 0 {
            return html! { <div role="group" aria-label="Actions" key="first">{ for items.iter().map(item) }</div> };
        }
        let (group, is_open) = (*group, *open == Some(*group));
        let onclick = {
            let open = open.clone();
            Callback::from(move |event: MouseEvent| {
                if event.detail() <= 1 {
                    open.set((!is_open).then_some(group));
                }
            })
        };
        let (onfocus, onmouseenter) = hear(String::new());
        html! {
            <div role="group" aria-label={group.name()} key={group.name()}>
                <button type="button" role="menuitem" tabindex="-1" class="item fold" aria-expanded={is_open.to_string()} {onclick} {onfocus} {onmouseenter}>
                    <span>{ group.name() }</span>
                </button>
                if is_open {
                    { for items.iter().map(item) }
                }
            </div>
        }
    });
    let name = props.menu.subject.name(&state.run.view);
    let (x, y) = props.menu.at;
    html! {
        <dialog
            ref={node}
            class="menu"
            style={format!("--x:{x}px;--y:{y}px")}
            aria-label={format!("Actions for {name}")}
            onclick={modal.beside()}
            {oncontextmenu}
            {onkeydown}
        >
            <h2>{ capitalized(&name) }</h2>
            <div role="menu" aria-label={format!("Actions for {name}")}>{ for groups }</div>
            <p class="says" id="menu-hint">{ (*hint).clone() }</p>
        </dialog>
    }
}

/// The position of a menu, and its maximum height, in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct MenuPosition {
    x: i32,
    y: i32,
    most: i32,
}

/// Returns a place for a menu that does not cover its `opener`. Sizes are widths and heights.
fn beside(opener: Edges, menu: (i32, i32), window: (i32, i32)) -> MenuPosition {
    /// The distance from the opener, and from the edges of the window.
    const GAP: i32 = 4;
    const EDGE: i32 = 8;
    /// With less height than this, another side of the opener is better. A higher menu scrolls.
    const ENOUGH: i32 = 320;
    let ((width, height), (right, bottom)) = (menu, (window.0 - EDGE, window.1 - EDGE));
    let (below, above) = (bottom - opener.bottom - GAP, opener.top - GAP - EDGE);
    let x = opener.left.min(right - width).max(EDGE);
    let at_side = if opener.right + GAP + width <= right {
        Some(opener.right + GAP)
    } else {
        Some(opener.left - GAP - width).filter(|x| *x >= EDGE)
    };
    match at_side {
        Some(x) if below < ENOUGH && above < ENOUGH => {
            MenuPosition { x, y: opener.top.min(bottom - height).max(EDGE), most: bottom - EDGE }
        }
        _ if below >= ENOUGH || below >= above => MenuPosition { x, y: opener.bottom + GAP, most: below },
        _ => MenuPosition { x, y: opener.top - GAP - height.min(above), most: above },
    }
}

/// Returns the items of the menu, from top to bottom.
fn items(dialog: &HtmlDialogElement) -> Vec<HtmlElement> {
    let Ok(found) = dialog.query_selector_all("[role=menuitem]") else { return Vec::new() };
    (0..found.length()).filter_map(|at| found.get(at)?.dyn_into().ok()).collect()
}

fn focus(items: &[HtmlElement], at: usize) {
    if let Some(item) = items.get(at) {
        let _ = item.focus();
    }
}

/// Handles a key press. Arrow keys move the focus and expand groups. A letter moves the focus to the next item that
/// starts with it.
fn move_on(event: &KeyboardEvent, dialog: &HtmlDialogElement, open: &UseStateHandle<Option<Group>>) {
    let items = items(dialog);
    let active = document().active_element();
    let is_active = |item: &HtmlElement| active.as_ref().is_some_and(|active| item.is_same_node(Some(active)));
    let at = items.iter().position(is_active).unwrap_or(0);
    let count = items.len().max(1);
    let fold = || items.get(at).filter(|item| item.has_attribute("aria-expanded"));
    let expanded = || fold().and_then(|item| item.get_attribute("aria-expanded"));
    let key = event.key();
    match key.as_str() {
        "ArrowDown" => focus(&items, (at + 1) % count),
        "ArrowUp" => focus(&items, (at + count - 1) % count),
        "Home" => focus(&items, 0),
        "End" => focus(&items, count - 1),
        "ArrowRight" if expanded().as_deref() == Some("false") => fold().into_iter().for_each(HtmlElement::click),
        "ArrowLeft" => {
            // Collapse the group and return to its heading.
            let above = (0..=at).rev().find(|&above| items[above].has_attribute("aria-expanded"));
            if let (Some(above), Some(_)) = (above, **open) {
                focus(&items, above);
                open.set(None);
            }
        }
        letter if letter.chars().count() == 1 && letter != " " && !event.ctrl_key() && !event.meta_key() => {
            let begins = |item: &HtmlElement| {
                item.text_content()
                    .is_some_and(|text| text.to_ascii_lowercase().starts_with(&letter.to_ascii_lowercase()))
            };
            if let Some(next) = (1..=count).map(|step| (at + step) % count).find(|&next| begins(&items[next])) {
                focus(&items, next);
            }
        }
        _ => return,
    }
    event.prevent_default();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_menu_never_covers_its_opener() {
        let button = |left: i32, top: i32| Edges { left, top, right: left + 80, bottom: top + 34 };
        let (menu, laptop) = ((272, 420), (1_280, 720));
        assert_eq!(beside(button(900, 9), menu, laptop), MenuPosition { x: 900, y: 47, most: 665 });
        for window in [laptop, (760, 600), (1_920, 1_080)] {
            for left in (0..window.0 - 80).step_by(40) {
                for top in (0..window.1 - 34).step_by(40) {
                    let opener = button(left, top);
                    let place = beside(opener, menu, window);
                    let height = menu.1.min(place.most);
                    let apart = place.x >= opener.right
                        || place.x + menu.0 <= opener.left
                        || place.y >= opener.bottom
                        || place.y + height <= opener.top;
                    let inside =
                        place.x >= 0 && place.y >= 0 && place.x + menu.0 <= window.0 && place.y + height <= window.1;
                    assert!(apart && inside, "{opener:?} in {window:?}: {place:?}");
                }
            }
        }
    }
}
