//! The panel that starts another run. It stays open while the visitor tries seeds and numbers of servers.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::{focus, random};
use crate::state::address::{Address, SERVERS, parse_seed, parse_servers};
use crate::state::{About, Dispatch, Notice, NoticeAction, OpenAction, PanelAction, on, use_dispatch};
use crate::widgets::choice::Choice;
use crate::widgets::dialog::close_button;
use crate::widgets::icon::{Picture, icon};

const TITLE: &str = "new-run-title";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) address: Address,
    pub(crate) notice: Option<Rc<Notice>>,
}

/// The fields for the number of servers and the seed. A change starts the new run at once.
#[component]
pub(crate) fn NewRun(Props { address, notice }: &Props) -> Html {
    let dispatch = &use_dispatch();
    use_effect_with((), |()| focus(TITLE));

    let wrong = notice.as_ref().filter(|notice| matches!(notice.about, About::Seed | About::Servers));
    html! {
        <div class="panel inspector new-run" role="group" aria-labelledby={TITLE}>
            <div class="head"><h2 id={TITLE} tabindex="-1">{ "New run" }</h2></div>
            <div class="close">{ close_button(on(dispatch, PanelAction::ShowNewRun(false))) }</div>
            { servers_field(dispatch, *address) }
            <SeedField address={*address} wrong={wrong.is_some_and(|notice| notice.about == About::Seed)} />
            if let Some(wrong) = wrong {
                <p class="wrong" id="wrong">{ &wrong.text }</p>
            }
            <button type="button" class="button" onclick={on(dispatch, OpenAction::Begin(*address))}>
                { "Start from the beginning" }
            </button>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    address: Address,
    /// Whether the typed seed is invalid. It stays in the field until it is corrected.
    wrong: bool,
}

/// The field for the seed, with a button for a random one.
#[component]
fn SeedField(props: &FieldProps) -> Html {
    let dispatch = use_dispatch();
    let text = use_state_eq(|| props.address.seed.to_string());
    {
        let text = text.setter();
        use_effect_with((props.address, props.wrong), move |&(address, wrong)| {
            if !wrong {
                text.set(address.seed.to_string());
            }
        });
    }
    let oninput = {
        let text = text.setter();
        Callback::from(move |event: InputEvent| text.set(event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let onchange = {
        let (dispatch, address) = (dispatch.clone(), props.address);
        Callback::from(move |event: Event| {
            let given = event.target_unchecked_into::<HtmlInputElement>().value();
            dispatch.emit(match parse_seed(&given) {
                Ok(seed) if seed == address.seed => NoticeAction::DismissNotice.into(),
                Ok(seed) => OpenAction::Begin(Address { seed, ..address }).into(),
                Err(error) => NoticeAction::ShowError(About::Seed, error.to_string()).into(),
            });
        })
    };
    // Enter triggers `onchange`, which is enough.
    let onsubmit = Callback::from(|event: SubmitEvent| event.prevent_default());
    let draw = {
        let address = props.address;
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(OpenAction::Begin(Address { seed: random::seed(), ..address }).into())
        })
    };
    html! {
        <form class="row" {onsubmit}>
            <label for="seed">{ "Seed" }</label>
            <input
                id="seed"
                type="text"
                inputmode="numeric"
                autocomplete="off"
                spellcheck="false"
                size="10"
                value={(*text).clone()}
                aria-invalid={props.wrong.then_some("true")}
                aria-describedby={props.wrong.then_some("wrong")}
                {oninput}
                {onchange}
            />
            <button type="button" class="inside" aria-label="New seed" title="New seed" onclick={draw}>{ icon(Picture::Again) }</button>
        </form>
    }
}

/// The field for the number of servers.
fn servers_field(dispatch: &Dispatch, address: Address) -> Html {
    let dispatch = dispatch.clone();
    let onchoose = Callback::from(move |given: String| {
        dispatch.emit(match parse_servers(&given) {
            Ok(servers) => OpenAction::Begin(Address { servers, ..address }).into(),
            Err(error) => NoticeAction::ShowError(About::Servers, error.to_string()).into(),
        });
    });
    let text = |count: u32| AttrValue::from(count.to_string());
    let options = SERVERS.map(|count| (text(count), text(count))).collect::<Vec<_>>();
    html! {
        <div class="row">
            <label for="servers">{ "Servers" }</label>
            <Choice id="servers" value={text(address.servers)} {options} {onchoose} />
        </div>
    }
}
