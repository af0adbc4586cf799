//! Modal dialogs. Escape, the close button or a click on the backdrop closes them.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlDialogElement};
use yew::prelude::*;

use crate::browser::on_event;
use crate::widgets::drop::close_panel;
use crate::widgets::icon::{Picture, icon};

/// Controls a `<dialog>` element.
#[derive(Clone, PartialEq)]
pub(crate) struct Modal {
    pub(crate) node: NodeRef,
    closed: Callback<()>,
}

/// Opens a dialog when the page draws it. Its `<dialog>` element must use the returned `node` as `ref`.
///
/// `closed` is called as soon as the dialog closes. The browser's own event comes later, possibly after the next key.
#[hook]
pub(crate) fn use_modal(closed: Callback<()>) -> Modal {
    let modal = Modal { node: use_node_ref(), closed };
    let own = modal.clone();
    use_effect_with((), move |()| {
        let listeners = own.node.cast::<HtmlDialogElement>().map(|dialog| {
            // A dialog returns the focus to its opener, which must not be an item of a panel that has closed.
            close_panel();
            let _ = dialog.show_modal();
            let closed = own.closed.clone();
            // The event of a cancelled file chooser rises to the dialog. The dialog's own event doesn't rise.
            let escape = on_event(dialog.clone(), "cancel", move |event| {
                if !event.bubbles() {
                    own.close();
                }
            });
            [escape, on_event(dialog, "close", move |_| closed.emit(()))]
        });
        move || drop(listeners)
    });
    modal
}

impl Modal {
    pub(crate) fn close(&self) {
        if let Some(dialog) = self.node.cast::<HtmlDialogElement>() {
            dialog.close();
            self.closed.emit(());
        }
    }

    /// Returns a listener that closes the dialog after a click on the backdrop. The target of such a click is the
    /// `<dialog>` element itself.
    pub(crate) fn beside(&self) -> Callback<MouseEvent> {
        let modal = self.clone();
        Callback::from(move |event: MouseEvent| {
            let pressed = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            if pressed.is_some_and(|element| element.has_attribute("open")) {
                modal.close();
            }
        })
    }

    /// Returns the button that closes the dialog.
    pub(crate) fn close_button(&self) -> Html {
        let modal = self.clone();
        close_button(Callback::from(move |_| modal.close()))
    }
}

/// Returns the button in the corner of a dialog.
pub(crate) fn close_button(onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="inside" aria-label="Close" title="Close (Esc)" {onclick}>
            { icon(Picture::Close) }
        </button>
    }
}
