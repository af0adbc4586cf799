//! The column of data at the end of the rows. An arrow leads to it from each log.

use raftarium_sim::notation::{Data, Pair, Row};
use yew::prelude::*;

use crate::picture::words::{Word, Words};
use crate::widgets::keyed;

/// Draws the data of all rows in one box, which stays visible while an excerpt scrolls. With `onopen`, the box is one
/// button, because all servers lead to the same table. `title` stands above it.
pub(super) fn column(rows: &[Row], above: Html, title: &str, words: &Words, onopen: Option<&Callback<()>>) -> Html {
    let stores = rows.iter().map(|row| {
        html! { <Store key={row.number} name={row.name.clone()} data={row.data.clone()} words={words.clone()} /> }
    });
    let content = html! { <><span class="data-title">{ title }</span>{ above }{ keyed(stores) }</> };

    html! {
        <div class="stores">
            if let Some(onopen) = onopen {
                <button type="button" title="Show all keys and values" onclick={onopen.reform(|_| ())}>{ content }</button>
            } else {
                <div>{ content }</div>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    name: String,
    data: Option<Data>,
    words: Words,
}

#[component]
fn Store(Props { name, data, words }: &Props) -> Html {
    let Some(data) = data else { return html! { <span class="store" /> } };

    let class = classes!("store", data.is_down.then_some("is-down"), data.is_fresh().then_some("is-fresh"));
    html! {
        <span {class}>
            <span class="unseen">{ format!(" {name}: ") }</span>
            <span class="pill">
                <span class="pairs">
                    if data.pairs.is_empty() {
                        <small>{ words.text(if data.is_down { Word::of_role(None) } else { Word::Empty }) }</small>
                    }
                    { for data.pairs.iter().map(pair) }
                </span>
                if data.more > 0 {
                    <small>{ format!("+{}", data.more) }<span class="unseen">{ " more" }</span></small>
                }
            </span>
        </span>
    }
}

fn pair(pair: &Pair) -> Html {
    let class = classes!(pair.is_fresh.then_some("is-fresh"), pair.value.is_none().then_some("is-removed"));
    html! {
        <b {class} translate="no" dir="auto" title={pair.text()}>
            { pair.text() }
            <span class="unseen">{ if pair.value.is_none() { " deleted " } else { " " } }</span>
        </b>
    }
}
