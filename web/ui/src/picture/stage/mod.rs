//! The top of the stage: one large sentence, a smaller second one with "Why?", and the majority meter.
//!
//! The style sheet gives them a box whose size doesn't depend on them, so the picture below never moves. A sentence
//! that is too long for the box gets a smaller type.

pub(crate) mod meter;

use raftarium_sim::story::Meter;
use web_sys::Element;
use yew::prelude::*;

use self::meter::MajorityMeter;
use crate::browser::size::use_size;
use crate::picture::words::Words;

/// The sizes that are tried for a long sentence, in percent. The style sheet keeps the smallest type legible.
const TYPE_SIZES: [u8; 6] = [100, 92, 84, 76, 68, 60];

/// The id of the button "Why?" after the headline.
pub(crate) const WHY: &str = "why-headline";

/// The id of a headline that is a caption.
pub(crate) const CAPTION: &str = "beat-text";

/// The button "Why?" after a sentence.
#[derive(Clone, PartialEq)]
pub(crate) struct Why {
    /// The sentence without its colours. Screen readers name the button with it.
    pub(crate) about: AttrValue,
    pub(crate) is_open: bool,
    pub(crate) ontoggle: Callback<()>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The large sentence.
    pub(crate) lead: Html,
    /// The second sentence.
    pub(crate) detail: Option<Html>,
    pub(crate) why: Option<Why>,
    pub(crate) meter: Option<Meter>,
    /// The language of the meter.
    #[prop_or_default]
    pub(crate) words: Words,
    /// The accessible name, if the sentences are a caption: a text that stays until the reader goes on.
    #[prop_or_default]
    pub(crate) caption: Option<AttrValue>,
}

/// The sentences and the meter. Only a caption is a live region, because the announcer reads the lab's sentences.
#[component]
pub(crate) fn Headline(props: &Props) -> Html {
    let node = use_node_ref();
    let size = use_size(node.clone());
    let meter_size = props.meter.as_ref().map(|meter| {
        (meter.label.len(), meter.rival.is_some(), meter.groups.iter().map(|group| group.voters).sum::<usize>())
    });
    let content = (props.lead.clone(), props.detail.clone(), props.why.is_some(), meter_size);
    use_effect_with((node.clone(), size, content), |(node, ..)| {
        if let Some(frame) = node.cast::<Element>() {
            fit_type(&frame);
        }
    });

    let is_caption = props.caption.is_some();
    let live = is_caption.then_some("polite");
    html! {
        <section
            ref={node}
            class="panel story"
            id={is_caption.then_some(CAPTION)}
            tabindex={is_caption.then_some("-1")}
            aria-label={props.caption.clone().unwrap_or(AttrValue::Static("Story"))}
        >
            <p class="headline" aria-live={live} aria-atomic={is_caption.then_some("true")}>{ props.lead.clone() }</p>
            <div class="subline">
                <p aria-live={live}>
                    if let Some(detail) = &props.detail {
                        <span class="detail">{ detail.clone() }</span>{ " " }
                    }
                    if let Some(why) = &props.why {
                        { why_button(why, Some(WHY), None) }
                    }
                </p>
                if let Some(meter) = &props.meter {
                    <MajorityMeter meter={meter.clone()} words={props.words.clone()} />
                }
            </div>
        </section>
    }
}

/// Returns the button that opens and closes the reason for a sentence.
pub(crate) fn why_button(why: &Why, id: Option<&'static str>, tabindex: Option<&'static str>) -> Html {
    html! {
        <button
            type="button"
            {id}
            class="ask-why"
            aria-label={format!("Why? {}", why.about)}
            aria-expanded={why.is_open.to_string()}
            {tabindex}
            onclick={why.ontoggle.reform(|_| ())}
        >
            { "Why?" }
        </button>
    }
}

/// Chooses the largest type with which everything fits into the frame.
fn fit_type(frame: &Element) {
    // On a phone, the second sentence gets the whole width if the meter fits below it, and otherwise stands beside the meter.
    let beside_meter = TYPE_SIZES.map(|percent| format!("--type-percent:{percent}"));
    for style in ["--second-width:100%".to_owned()].iter().chain(&beside_meter) {
        let _ = frame.set_attribute("style", style);
        if frame.scroll_height() <= frame.client_height() {
            break;
        }
    }

    // A teacher's caption can be too long even for the smallest type, and the keyboard must then be able to scroll it.
    if frame.has_attribute("tabindex") {
        let scrolls = frame.scroll_height() > frame.client_height();
        let _ = frame.set_attribute("tabindex", if scrolls { "0" } else { "-1" });
    }
}
