//! The address of a question: `#practice=2.safe.42`, with the version, the kind and the seed.

use raftarium_sim::ShareError;
use raftarium_sim::practice::{Kind, Version};

use super::record::Record;
use super::{Generated, Practice, Scope};
use crate::addresses::Route;
use crate::state::address::{number, short};

const PRACTICE: &str = "practice";
/// The parameter by which the next questions have the same kind.
const ONLY: &str = "only";

impl Practice {
    /// Reads an address. `None` if it is not the address of a question. An error is a sentence.
    ///
    /// `#practice` and `#practice=safe` give a fresh question.
    pub(crate) fn from_route(route: &Route) -> Option<Result<Self, String>> {
        if route.head.name != PRACTICE {
            return None;
        }
        let Some(given) = &route.head.value else { return Some(Ok(Self::mixed(Record::load(), None))) };

        let scope = if route.get(ONLY).is_some() { Scope::Kind } else { Scope::Mix };
        let question = match *Vec::from_iter(given.split('.')) {
            [kind] => Kind::of(kind).map(Self::only),
            [version, ..] if number(version).is_some_and(|version| version > Version::LATEST.number().into()) => {
                return Some(Err("This question comes from a later version of the page.".to_owned()));
            }
            _ => Generated::read(given).map(|name| Self { scope, ..Self::of(name) }),
        };
        Some(question.ok_or_else(|| {
            format!("“{}” is not a practice question. Its address looks like #{PRACTICE}=2.safe.42.", short(given))
        }))
    }

    pub(crate) fn to_link(&self) -> Result<String, ShareError> {
        let link = format!("#{PRACTICE}={}", self.name.to_text());
        Ok(if self.scope == Scope::Kind { format!("{link}&{ONLY}") } else { link })
    }
}
