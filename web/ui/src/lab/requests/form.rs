//! The form for client requests.

use raftarium_sim::core::NodeId;
use raftarium_sim::{ClientId, Retries, TEXT_MAX};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::focus;
use crate::facts::clients::{first_free, waiting};
use crate::lab::requests::ask::{OpChoice, RETRIES};
use crate::state::{About, NoticeAction, RunAction, latest, use_dispatch};
use crate::widgets::choice::Choice;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) leader: Option<NodeId>,
    /// The number of servers.
    pub(crate) servers: usize,
    /// The number of clients.
    pub(crate) clients: u32,
    /// Increases whenever the form should take the focus.
    pub(crate) focus_count: u32,
    /// The client for the next request, if the user has chosen one.
    pub(crate) ask_as: Option<ClientId>,
}

/// The contents of the form. `None` leaves the choice to the page.
#[derive(Clone, PartialEq)]
struct Filled {
    client: Option<ClientId>,
    server: Option<NodeId>,
    asked: OpChoice,
    key: String,
    /// Only for compare and set. Empty means that the key must have no value.
    expected: String,
    value: String,
    /// The client's reaction if it gets no answer. `None` does not change it.
    retries: Option<Retries>,
}

impl Default for Filled {
    fn default() -> Self {
        let (key, expected, value) = ("x".to_owned(), String::new(), "1".to_owned());
        Self { client: None, server: None, asked: OpChoice::Put, key, expected, value, retries: None }
    }
}

/// A form that sends a request.
#[component]
pub(crate) fn AskForm(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let filled = use_state_eq(Filled::default);
    let more = use_state_eq(|| false);
    {
        let filled = filled.clone();
        use_effect_with((props.focus_count, props.ask_as), move |&(_, client)| {
            filled.set(Filled { client: client.or(filled.client), ..(*filled).clone() });
            focus("ask-key");
        });
    }
    let server = filled.server.filter(|id| id.0 <= props.servers as u64);
    let op = filled.asked.op(&filled.key, &filled.expected, &filled.value);
    let onsubmit = {
        let (filled, clients) = (filled.clone(), props.clients);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            // On a slow device, this panel shows an older moment.
            let waiting = waiting(&latest().shown().run.view);
            let client = filled.client.unwrap_or_else(|| first_free(&waiting, clients));
            let taken = op.as_ref().is_ok_and(|op| op.check().is_ok());
            dispatch.emit(match op.clone() {
                Ok(op) => RunAction::Ask { client, server, op, retries: filled.retries }.into(),
                Err(why) => NoticeAction::ShowError(About::Command, why).into(),
            });
            // After a successful put, suggest another value, so that the next entry looks different.
            if let (true, OpChoice::Put, Ok(number)) = (taken, filled.asked, filled.value.parse::<u32>()) {
                filled.set(Filled { value: number.wrapping_add(1).to_string(), ..(*filled).clone() });
            }
        })
    };
    let change = |apply: fn(&mut Filled, String)| {
        let filled = filled.clone();
        move |text: String| {
            let mut next = (*filled).clone();
            apply(&mut next, text);
            filled.set(next);
        }
    };
    let on_choose = |apply: fn(&mut Filled, String)| Callback::from(change(apply));
    let on_input = |apply: fn(&mut Filled, String)| {
        let change = change(apply);
        Callback::from(move |event: InputEvent| change(event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let most = TEXT_MAX.to_string();
    let text = |name: &'static str, id: Option<&'static str>, value: &str, apply: fn(&mut Filled, String)| {
        html! {
            <input {id} type="text" aria-label={name} autocomplete="off" autocapitalize="off" spellcheck="false" maxlength={most.clone()} value={value.to_owned()} oninput={on_input(apply)} />
        }
    };
    let leader = props.leader.map_or_else(|| "the leader".to_owned(), |leader| format!("{leader}, the leader"));
    let retries = RETRIES.into_iter().find(|(retries, ..)| Some(*retries) == filled.retries);
    let toggle = {
        let more = more.clone();
        Callback::from(move |_: MouseEvent| more.set(!*more))
    };
    html! {
        <form class="ask" aria-label="New request" {onsubmit}>
            <Choice
                label="Operation"
                title={filled.asked.says()}
                value={filled.asked.name()}
                options={OpChoice::ALL.map(|asked| (asked.name().into(), asked.name().into())).to_vec()}
                onchoose={on_choose(|filled, text| filled.asked = OpChoice::from_name(&text).unwrap_or_default())}
            />
            { text("Key", Some("ask-key"), &filled.key, |filled, text| filled.key = text) }
            if filled.asked == OpChoice::CompareAndSet {
                <span aria-hidden="true">{ "from" }</span>
                { text("Expected", None, &filled.expected, |filled, text| filled.expected = text) }
            }
            if let Some(between) = filled.asked.between() {
                <span aria-hidden="true">{ between }</span>
                { text("Value", None, &filled.value, |filled, text| filled.value = text) }
            }
            <Choice
                label="Server"
                value={server.map_or_else(AttrValue::default, |server| server.0.to_string().into())}
                options={choices(format!("to {leader}"), (1..=props.servers as u64).map(|id| (id, format!("only to {}", NodeId(id)))))}
                onchoose={on_choose(|filled, text| filled.server = text.parse().ok().map(NodeId))}
            />
            <button type="submit" class="button primary">{ "Send" }</button>
            <button type="button" class="button" aria-expanded={more.to_string()} onclick={toggle}>{ "Options" }</button>
            if *more {
                <div class="options">
                    <Choice
                        label="Client"
                        value={filled.client.map_or_else(AttrValue::default, |client| client.0.to_string().into())}
                        options={choices("from any client".to_owned(), (1..=props.clients).map(|number| (number.into(), format!("from C{number}"))))}
                        onchoose={on_choose(|filled, text| filled.client = text.parse().ok().map(ClientId))}
                    />
                    <label for="retries">{ "If there is no reply" }</label>
                    <Choice
                        id="retries"
                        title={retries.map_or("How the client reacts if it gets no reply.", |(_, _, says)| says)}
                        value={retries.map_or("", |(_, name, _)| name)}
                        options={std::iter::once(("".into(), "no change".into())).chain(RETRIES.map(|(_, name, _)| (name.into(), name.into()))).collect::<Vec<_>>()}
                        onchoose={on_choose(|filled, text| filled.retries = RETRIES.iter().find(|(_, name, _)| *name == text).map(|(retries, ..)| *retries))}
                    />
                </div>
            }
        </form>
    }
}

/// Returns the options of a drop-down list. The first one, `none`, leaves the choice to the page.
fn choices(none: String, all: impl Iterator<Item = (u64, String)>) -> Vec<(AttrValue, AttrValue)> {
    let all = all.map(|(number, name)| (number.to_string().into(), name.into()));
    core::iter::once((AttrValue::default(), none.into())).chain(all).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_skips_clients_that_are_waiting() {
        let [one, two] = [ClientId(1), ClientId(2)];
        assert_eq!([first_free(&[], 2), first_free(&[one], 2), first_free(&[two, one], 2)], [one, two, two]);
    }
}
