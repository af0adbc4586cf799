//! The public reports of a mistake, from `static/mistakes/catalogue.json`.

use serde_json::Value;
use yew::prelude::*;

use crate::browser::fetch;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) mistake: &'static str,
}

/// Returns the title and the address of each report of a mistake.
fn links(catalogue: &str, mistake: &str) -> Option<Vec<(String, String)>> {
    let entries: Value = serde_json::from_str(catalogue).ok()?;
    let text = |object: &Value, key: &str| object.get(key)?.as_str().map(str::to_owned);
    let entry = entries.as_array()?.iter().find(|entry| text(entry, "name").as_deref() == Some(mistake))?;
    entry.get("reports")?.as_array()?.iter().map(|report| text(report, "title").zip(text(report, "url"))).collect()
}

/// A line with links to the reports. It is empty if there are none.
#[component]
pub(super) fn Reports(props: &Props) -> Html {
    let catalogue = use_state(String::new);
    let setter = catalogue.setter();
    use_effect_with((), |()| fetch::text("mistakes/catalogue.json", move |text| setter.set(text.unwrap_or_default())));
    let links = links(&catalogue, props.mistake).unwrap_or_default().into_iter().enumerate().map(|(place, (title, address))| {
        html! { <>{ if place == 0 { " Reported in " } else { ", " } }<a href={address} target="_blank" rel="noreferrer">{ title }</a></> }
    });
    links.collect()
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::Mistake;

    use super::*;

    #[test]
    fn the_page_finds_every_report_of_the_catalogue() {
        let catalogue = include_str!("../../../../../static/mistakes/catalogue.json");
        let all = Mistake::ALL.map(|mistake| links(catalogue, mistake.name()).expect("each mistake has an entry"));
        assert_eq!(all.concat().len(), catalogue.matches("\"url\"").count());
        let (title, address) = &all[0][0];
        assert_eq!([title, address], ["logcabin/logcabin #44", "https://github.com/logcabin/logcabin/issues/44"]);
    }
}
