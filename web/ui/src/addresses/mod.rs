//! The parser of addresses. Every link that the page reads becomes a [`Route`] here.
//!
//! A link passes three steps:
//!
//! 1. [`wrappers`] takes it out of the addresses that link scanners and redirects have put around it.
//! 2. The simulator's [`repair`] undoes the changes to its characters, as it does for the command-line program.
//! 3. The text after `#` is split into parameters.
//!
//! Each place of the page then asks for the parameters that it knows, so an added parameter can't break a link.
//! Whole mails are decoded by [`mails`](crate::mails) before their links come here.

pub(crate) mod escapes;
mod wrappers;

use std::fmt;

use raftarium_sim::share::repair;

/// The parts of an address. In `#lesson=4&beat=3`, the head is `lesson=4`, and `beat=3` is a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Route {
    /// Names the place. It is empty in an empty address.
    pub(crate) head: Parameter,
    pub(crate) parameters: Vec<Parameter>,
}

/// A name with an optional value, such as `beat=3` or `only`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Parameter {
    pub(crate) name: String,
    pub(crate) value: Option<String>,
}

impl Route {
    /// Undoes what chats and mail systems have done to `link`, and passes its route to `open`.
    ///
    /// A typographic dash has several readings. `open` gets each of them, and exactly one must be valid.
    ///
    /// # Errors
    ///
    /// The error of `open`.
    pub(crate) fn read<T, E>(link: &str, open: impl Fn(Self) -> Result<T, E>) -> Result<T, E> {
        let link = wrappers::unwrap(escapes::decode_html(link));
        let attempt = |link: &str| repair::read(link, |repaired| open(Self::of_intact(repaired)));

        attempt(&link).or_else(|error| {
            // Markdown takes a final `_` for emphasis. So a link can lose the `_` that ends its compressed text, or gain the
            // `_` that ends the emphasis around it. Some programs also add a slash.
            let other_end = link.strip_suffix(['_', '/']).map_or_else(|| format!("{link}_"), str::to_owned);
            attempt(&other_end).map_err(|_| error)
        })
    }

    /// Splits a link that needs no repair, such as a link that the page has just written.
    pub(crate) fn of_intact(link: &str) -> Self {
        let fragment = link.split_once('#').map_or(link, |(_, fragment)| fragment);
        let mut parts = fragment.split('&').filter(|part| !part.is_empty()).map(Parameter::parse);
        Self { head: parts.next().unwrap_or_default(), parameters: parts.collect() }
    }

    /// Returns the value of the first parameter with this name. A parameter without `=` has an empty value.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.parameters.iter().find(|parameter| parameter.name == name).map(Parameter::text)
    }

    /// Returns the link without its parameters, from `#` on.
    pub(crate) fn start(&self) -> String {
        format!("#{}", self.head)
    }
}

impl Parameter {
    fn parse(text: &str) -> Self {
        match text.split_once('=') {
            Some((name, value)) => Self { name: name.to_owned(), value: Some(value.to_owned()) },
            None => Self { name: text.to_owned(), value: None },
        }
    }

    /// Returns the value, or an empty text if there is no value.
    pub(crate) fn text(&self) -> &str {
        self.value.as_deref().unwrap_or_default()
    }
}

impl fmt::Display for Parameter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(value) => write!(f, "{}={value}", self.name),
            None => f.write_str(&self.name),
        }
    }
}

/// Writes parameters for the end of a link, each beginning with `&`.
pub(crate) fn join<'a>(parameters: impl IntoIterator<Item = &'a Parameter>) -> String {
    parameters.into_iter().map(|parameter| format!("&{parameter}")).collect()
}
