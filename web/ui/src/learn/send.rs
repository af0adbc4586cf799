//! Puts the answers of a student into a link.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::clipboard;
use crate::browser::location::for_others;
use crate::common::share::with_local_warning;
use crate::results::{Given, Sent};

const CONTAINS: &str = "The link contains your name, and the first answers that this page remembers. \
                        Only people who get it can see them.";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) answers: Vec<Given>,
    /// The number of all questions, including the skipped ones.
    pub(crate) asked: usize,
}

/// The form for the answers in a lesson or in the exam.
#[component]
pub(crate) fn SendResult(props: &Props) -> Html {
    let result = Sent { asked: Some(props.asked), ..Sent::of(&props.answers) };
    html! { <SendForm {result} /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct FormProps {
    /// The result, without a name.
    pub(crate) result: Sent,
}

/// A field for the name, and the link for the teacher.
#[component]
pub(crate) fn SendForm(props: &FormProps) -> Html {
    let (name, copied) = (use_state_eq(String::new), use_state_eq(|| None::<bool>));
    let oninput = {
        let (name, copied) = (name.setter(), copied.setter());
        Callback::from(move |event: InputEvent| {
            name.set(event.target_unchecked_into::<HtmlInputElement>().value());
            copied.set(None);
        })
    };
    let link = Sent { name: name.trim().to_owned(), ..props.result.clone() }.to_link();
    let link = link.map(|link| for_others(&link));
    let says = match (&link, *copied) {
        (Err(error), _) => format!("The result has no link: {error}."),
        (Ok(_), None) => CONTAINS.to_owned(),
        (Ok(_), Some(true)) => with_local_warning("The link is copied. Send it to your teacher."),
        (Ok(link), Some(false)) => {
            with_local_warning(&format!("The browser could not copy the link. Here it is: {link}"))
        }
    };
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let copied = copied.setter();
        link.iter().for_each(|link| {
            let copied = copied.clone();
            clipboard::copy(link, move |done| copied.set(Some(done)));
        });
    });
    html! {
        <form class="send" {onsubmit}>
            <label>
                { "Your name" }
                <input type="text" required=true maxlength="80" autocomplete="name" value={(*name).clone()} {oninput} />
            </label>
            <button class="button">{ "Copy a link for your teacher" }</button>
            <p class="muted" role="status">{ says }</p>
        </form>
    }
}
