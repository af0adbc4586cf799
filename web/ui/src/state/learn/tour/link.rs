//! The address of the tour, such as `#tour&screen=election&lang=zh-Hans`.

use std::fmt;

use crate::addresses::Route;
use crate::progress::TOUR;
use crate::state::{Shelf, Wanted};

const SCREEN: &str = "screen";
const LANGUAGE: &str = "lang";

/// The parameters of the address.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TourLink {
    pub(super) screen: Option<String>,
    pub(super) language: Option<String>,
}

impl TourLink {
    pub(in crate::state) fn from_route(route: &Route) -> Self {
        Self { screen: route.get(SCREEN).map(str::to_owned), language: route.get(LANGUAGE).map(str::to_owned) }
    }
}

impl fmt::Display for TourLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{TOUR}")?;
        if let Some(screen) = &self.screen {
            write!(f, "&{SCREEN}={screen}")?;
        }
        if let Some(language) = &self.language {
            write!(f, "&{LANGUAGE}={language}")?;
        }
        Ok(())
    }
}

impl Wanted {
    /// Returns the request for the first screen of the tour.
    pub(crate) fn tour() -> Self {
        Self::new(Shelf::Lessons, TOUR)
    }

    /// Returns the request for a screen of the tour, in the language with this tag.
    pub(crate) fn tour_at(screen: &str, language: &str) -> Self {
        let in_tour = TourLink { screen: Some(screen.to_owned()), language: Some(language.to_owned()) };
        Self { in_tour, ..Self::tour() }
    }

    pub(crate) fn is_tour(&self) -> bool {
        self.shelf == Shelf::Lessons && self.name == TOUR
    }
}
