//! The bar at the top of the page.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::note::note_field;
use crate::app::page_settings::PageSettings;
use crate::common::header::{MORE, Tab, help_and_settings, places_with};
use crate::common::share::share;
use crate::lab::menus::cluster_menu;
use crate::state::learn::lesson::Turn;
use crate::state::news::Voice;
use crate::state::{Accessibility, Offer, OpenAction, PanelAction, PlaceAction, on, use_dispatch};
use crate::widgets::drop::{drop_down, drop_item};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The whiteboard, the lecture or the story of the last visit.
    pub(crate) offer: Option<Rc<Offer>>,
    /// The title of the lesson that was left for the lab.
    pub(crate) told: Option<AttrValue>,
    /// The note in the links to this run.
    pub(crate) note: AttrValue,
    pub(crate) voice: Voice,
    pub(crate) accessibility: Accessibility,
}

/// The places, and the two menus that act on the run. All else is in the menu "More", to keep the first screen calm.
#[component]
pub(crate) fn TopBar(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let settings = html! { <PageSettings voice={props.voice} accessibility={props.accessibility} /> };
    let further = html! {
        <>
            <hr />
            { drop_item(MORE, "Search", Some("/"), on(&dispatch, PanelAction::ShowPalette(true))) }
            { help_and_settings(on(&dispatch, PanelAction::ShowHelp(true)), settings) }
        </>
    };
    let sharing = html! { <>{ note_field(&dispatch, &props.note) }{ share(&dispatch) }</> };
    html! {
        <header class="bar lab-bar">
            { places_with(&dispatch, Tab::Lab, further) }
            if let Some(offer) = &props.offer {
                <button type="button" class="button offer" title={format!("Your last run: {}", offer.words)} onclick={on(&dispatch, OpenAction::TakeOffer)}>
                    { "Continue last run" }
                </button>
            }
            if let Some(title) = &props.told {
                <button type="button" class="button offer" {title} onclick={on(&dispatch, PlaceAction::Learn(Turn::Return))}>{ "Back to the lesson" }</button>
            }
            { cluster_menu(&dispatch) }
            { drop_down("share", "Share", html! { "Share" }, sharing) }
        </header>
    }
}
