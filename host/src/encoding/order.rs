//! Decides in which sequences the order counts, and hashes a value with that order.
//!
//! `serde` writes a hash set like a list, but a hash set has another order in each process. So the order counts in every sequence,
//! unless its type is known or shown to have none. A map counts as a sequence of its entries.
//!
//! - The usual sets are *known* by the names of their types.
//! - Any other type gets an experiment: it reads a small [sample](super::sample) of the value, in which one of its sequences has another
//!   order. A list follows that change. A type that doesn't follow it is *shown* to have no order, such as a hash set that is written as a `Vec`.
//!
//! If the experiment is impossible, the order counts. A mistake is then a false alarm, and never a missed difference.
//!
//! Another order alone halts no server. But `compare` and the simulated world report it, and it prevents a switch to a new version.

use std::any::type_name;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::digest::{Digest, Observer, Site, chain};
use super::sample::Sample;
use super::{Encoding, Source, decode, encode_as};
use crate::error::catch_panic;

/// The modules of collections whose order is arbitrary, or follows from their elements. A missing module only costs an experiment.
const WITHOUT_ORDER: [&str; 9] = [
    "std::collections::hash::",
    "alloc::collections::btree::",
    "alloc::collections::binary_heap::",
    "hashbrown::",
    "ahash::",
    "dashmap::",
    "im::hash::",
    "im_rc::hash::",
    "imbl::hash::",
];

/// The number of elements that a sample keeps of each collection.
const KEPT: usize = 8;
/// A type that refuses a sample gets a whole copy, if the value has at most this many values. Commands may wait meanwhile.
const WHOLE_MAX: u64 = 100_000;
/// A hash set keeps two neighbours in their order about half of the time. An experiment is repeated until this many pairs of
/// neighbours have kept their order, so a hash set passes as a list less than once in a billion times.
const PAIRS: usize = 40;
/// A type may panic if it reads a value that it has not written. If a panic ends the process, types get only unchanged copies.
const MAY_CHANGE_COPIES: bool = cfg!(panic = "unwind");

/// The sites that are shown to have no order.
#[derive(Clone, Debug, Default)]
pub(super) struct Unordered(BTreeSet<Site>);

impl Unordered {
    /// Whether the order counts at this site. `collection` is the name of the type that writes the sequence.
    pub(super) fn has_order(&self, site: Site, collection: &str) -> bool {
        !WITHOUT_ORDER.iter().any(|module| collection.starts_with(module)) && !self.0.contains(&site)
    }
}

/// The results of experiments, by the type of the whole value, the site, and the elements of a short sequence.
#[derive(Default)]
pub(crate) struct Experiments(BTreeMap<(&'static str, Site, Option<u64>), bool>);

/// A digest with the order of the sequences.
pub(crate) struct Ordered {
    pub(crate) digest: Digest,
    #[cfg_attr(not(feature = "testing"), expect(dead_code, reason = "only the simulated world names a position"))]
    pub(super) unordered: Unordered,
}

impl Ordered {
    /// `T` is the type that reads `value` back. Fails if the value refuses to be written.
    pub(crate) fn of<T: Serialize + DeserializeOwned>(
        value: &impl Serialize,
        experiments: &mut Experiments,
    ) -> Result<Self, String> {
        let (digest, survey) = Digest::with_observer(value, Survey::default)?;

        let mut unordered = Unordered::default();
        for (site, example) in survey.examples {
            // A few elements can collide in a table, which then keeps their order. So their result isn't used for other elements.
            let key = (type_name::<T>(), site, (example.pairs < KEPT).then_some(example.hash));
            let experiment = || {
                let with = |kept| catch_panic(|| ignores_order::<T>(value, site, &example, kept)).ok().flatten();
                let with_sample = if MAY_CHANGE_COPIES { with(KEPT) } else { None };
                with_sample.or_else(|| if digest.values <= WHOLE_MAX { with(usize::MAX) } else { None }) == Some(true)
            };
            if *experiments.0.entry(key).or_insert_with(experiment) {
                unordered.0.insert(site);
            }
        }
        if unordered.0.is_empty() {
            return Ok(Self { digest, unordered });
        }

        let (digest, _) =
            Digest::with_observer(value, || Survey { unordered: unordered.clone(), ..Survey::default() })?;
        Ok(Self { digest, unordered })
    }

    /// Returns the hash of the content and its order.
    pub(crate) const fn hash(&self) -> u64 {
        self.digest.content ^ self.digest.order
    }
}

/// Whether the type at `site` fails to follow a change of the order. `None` if the experiment can't tell.
fn ignores_order<T: Serialize + DeserializeOwned>(
    value: &impl Serialize,
    site: Site,
    example: &Example,
    kept: usize,
) -> Option<bool> {
    let read = |bytes: &[u8]| {
        let read: T = decode(bytes, Source::SameVersion).ok()?;
        let (digest, found) = Digest::with_observer(&read, || Found { site, open: vec![], sequences: vec![] }).ok()?;
        Some((read, digest.content, found.sequences))
    };
    let hash = |elements: &Vec<u64>| elements.iter().copied().fold(0, chain);
    let total = |sequences: &[Vec<u64>]| sequences.iter().map(hash).fold(0, u64::wrapping_add);

    let mut sample = Sample::of(value, &example.route, kept)?;
    let (copy, content, before) = read(&encode_as(&sample, Encoding::Named).ok()?)?;

    // If the content depends on the order, then the order has a meaning.
    let total_after = |bytes: &[u8]| read(bytes).filter(|read| read.1 == content).map(|(.., after)| total(&after));

    // Two elements that collide at the end of a table swap their places at each reading, and so would follow a rotation.
    if total_after(&encode_as(&copy, Encoding::Named).ok()?)? != total(&before) {
        return Some(true);
    }

    // The sample can have several sequences at this site. If they are lists, exactly one of them comes back rotated.
    let (total_before, mut expected) = (total(&before), BTreeSet::new());
    for mut elements in before.into_iter().filter(|elements| unequal_neighbours(elements) > 0) {
        let others = total_before.wrapping_sub(hash(&elements));
        elements.rotate_left(MAY_CHANGE_COPIES.into());
        expected.insert((others.wrapping_add(hash(&elements)), unequal_neighbours(&elements)));
    }
    if expected.is_empty() || MAY_CHANGE_COPIES && !sample.rotate_target() {
        return None;
    }

    let (rotated, mut pairs) = (encode_as(&sample, Encoding::Named).ok()?, 0);
    while pairs < PAIRS {
        let total = total_after(&rotated)?;
        match expected.range((total, 0)..=(total, usize::MAX)).next() {
            Some((_, kept_pairs)) => pairs += kept_pairs,
            None => return Some(true),
        }
    }
    Some(false)
}

fn unequal_neighbours(elements: &[u64]) -> usize {
    elements.windows(2).filter(|pair| pair[0] != pair[1]).count()
}

/// A sequence for an experiment.
#[derive(Default)]
struct Example {
    /// The route to its first element that differs from the next one, as [`Sample::of`] takes it.
    route: Vec<usize>,
    /// The number of unequal neighbours.
    pairs: usize,
    /// The hash of the elements in their order.
    hash: u64,
}

/// A sequence that has not ended yet.
#[derive(Default)]
struct Open {
    last: Option<u64>,
    /// The position of the first element that differs from the next one.
    first_pair: usize,
    pairs: usize,
    hash: u64,
}

/// Finds the best example for each site whose order can differ.
#[derive(Default)]
struct Survey {
    unordered: Unordered,
    examples: BTreeMap<Site, Example>,
    open: Vec<Open>,
    /// The route to the current value, and the position of that value's next part.
    route: Vec<usize>,
    next: usize,
}

impl Observer for Survey {
    const SEES_ORDER: bool = true;

    #[inline]
    fn enter(&mut self, _: impl Display) {
        self.route.push(std::mem::take(&mut self.next));
    }

    #[inline]
    fn enter_key(&mut self) {
        self.leave();
        self.enter("");
    }

    #[inline]
    fn leave(&mut self) {
        self.next = self.route.pop().map_or(0, |position| position + 1);
    }

    fn begin_list(&mut self, site: Site, collection: &str) -> bool {
        let has_order = self.unordered.has_order(site, collection);
        if has_order {
            self.open.push(Open::default());
        }
        has_order
    }

    #[inline]
    fn add_element(&mut self, element: u64) {
        let Some(open) = self.open.last_mut() else { return };
        open.pairs += usize::from(open.last.replace(element).is_some_and(|last| last != element));
        if open.pairs == 0 {
            open.first_pair = self.next - 1;
        }
        open.hash = chain(open.hash, element);
    }

    fn end_list(&mut self, site: Site) {
        let Some(Open { first_pair, pairs, hash, .. }) = self.open.pop().filter(|open| open.pairs > 0) else { return };
        let best = self.examples.entry(site).or_default();
        if pairs > best.pairs {
            *best = Example { route: [&self.route[..], &[first_pair]].concat(), pairs, hash };
        }
    }
}

/// Collects the hashes of the elements of all sequences at one site.
struct Found {
    site: Site,
    open: Vec<Vec<u64>>,
    sequences: Vec<Vec<u64>>,
}

impl Observer for Found {
    const SEES_ORDER: bool = true;

    fn begin_list(&mut self, site: Site, _: &str) -> bool {
        if site == self.site {
            self.open.push(vec![]);
        }
        site == self.site
    }

    fn add_element(&mut self, element: u64) {
        if let Some(elements) = self.open.last_mut() {
            elements.push(element);
        }
    }

    fn end_list(&mut self, _: Site) {
        self.sequences.extend(self.open.pop());
    }
}

#[cfg(test)]
mod tests;
