//! The QR code that takes a class to a lecture.
//!
//! A longer link has smaller squares. If a phone couldn't read them from a projector, the teacher gives a short address
//! that leads to the link. The browser keeps it for exactly this content, so it can't lead to an earlier version.

use std::fmt::Write;
use std::rc::Rc;

use qrcodegen::{QrCode, QrCodeEcc};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::{location, storage};
use crate::common::share::ONLY_HERE;
use crate::state::learn::lecture::Published;
use crate::state::{PanelAction, latest, on, use_dispatch};
use crate::widgets::dialog::use_modal;

/// The longest link in a code: the largest QR code has 177 squares in a row.
const LINK_MAX: usize = 2_953;
/// A longer link needs more than 77 squares in a row.
const DENSE_FROM: usize = 520;
/// The longest address that people can type from a slide.
const TYPED_MAX: usize = 90;
/// The white border that readers need, in squares.
const BORDER: i32 = 4;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) published: Rc<Published>,
}

/// The code, with its address or with advice.
#[component]
pub(super) fn Code(Props { published }: &Props) -> Html {
    let key = format!("raftarium-lecture-address:{}", published.id);
    let typed = use_state_eq(|| None::<(u32, String)>);
    let own = typed.as_ref().filter(|(id, _)| *id == published.id).map(|(_, address)| address.clone());
    let short = own.or_else(|| storage::get(&key)).unwrap_or_default();

    let link = location::for_others(&published.link);
    let address = if is_address(&short) { short.trim().to_owned() } else { link.clone() };
    let picture = use_memo(address.clone(), |address| picture(address));

    let (id, typed) = (published.id, typed.setter());
    let oninput = move |event: InputEvent| {
        let address = event.target_unchecked_into::<HtmlInputElement>().value();
        storage::set(&key, Some(&*address).filter(|address| !address.is_empty()));
        typed.set(Some((id, address)));
    };

    html! {
        <figure class="code">
            { Option::clone(&picture) }
            <figcaption>
                if address.len() <= TYPED_MAX {
                    <p class="address" translate="no">{ &address }</p>
                }
                if location::is_local(&address) {
                    <p class="wrong only-here">{ ONLY_HERE }</p>
                }
                if picture.is_none() {
                    <p class="wrong">{ too_long(address.len()) }</p>
                }
                if link.len() > DENSE_FROM {
                    <details open={picture.is_none()}>
                        <summary>{ "Hard to scan? Use a short address" }</summary>
                        <p>{ SHORTEN }</p>
                        <label>
                            { "Short address" }
                            <input type="text" inputmode="url" placeholder="https://…" value={short} {oninput} />
                        </label>
                    </details>
                }
            </figcaption>
        </figure>
    }
}

const SHORTEN: &str = "Put the link for students on your course page, or into a link shortener. \
                       Paste that address here, with https://, and the code leads there.";

fn too_long(length: usize) -> String {
    format!("The link has {length} characters, but a QR code can have only {LINK_MAX}.")
}

fn is_address(text: &str) -> bool {
    ["https://", "http://"].iter().any(|start| text.trim().strip_prefix(start).is_some_and(|rest| !rest.is_empty()))
}

/// Returns the code of an address. `None` if the address is too long.
fn picture(address: &str) -> Option<Html> {
    // A projector loses no squares, so larger squares help more than a higher level of error correction.
    let code = QrCode::encode_binary(address.as_bytes(), QrCodeEcc::Low).ok()?;

    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            _ = write!(path, "M{} {}h1v1h-1z", x + BORDER, y + BORDER);
        }
    }
    let view = format!("0 0 {0} {0}", code.size() + 2 * BORDER);
    Some(html! { <svg viewBox={view} role="img" aria-label="QR code of the lecture"><path d={path} /></svg> })
}

/// The code on the whole screen. The keys of a clicker close it.
#[component]
pub(crate) fn CodeDialog() -> Html {
    let dispatch = use_dispatch();
    let modal = use_modal(on(&dispatch, PanelAction::Teach(None)));
    let published = use_memo((), |()| latest().lectures.published());

    let closing = modal.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let is_typed = event.target_dyn_into::<HtmlInputElement>().is_some();
        if matches!(event.key().as_str(), "PageDown" | "PageUp") || event.key() == "q" && !is_typed {
            event.prevent_default();
            closing.close();
        }
    };
    let content = match &*published {
        Ok(published) => html! { <Code published={Rc::clone(published)} /> },
        Err(flaw) => html! { <p class="wrong" role="alert">{ &flaw.says }</p> },
    };

    html! {
        <dialog ref={modal.node.clone()} class="code-screen" aria-label="QR code" {onkeydown}>
            { modal.close_button() }
            { content }
        </dialog>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limits_are_those_of_two_sizes() {
        let squares = |length| QrCode::encode_binary(&vec![b'a'; length], QrCodeEcc::Low).expect("it fits").size();
        assert_eq!([DENSE_FROM, DENSE_FROM + 1, LINK_MAX].map(squares), [77, 81, 177]);
        assert!(picture(&"a".repeat(LINK_MAX + 1)).is_none());
    }
}
