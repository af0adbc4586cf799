//! Uses the new public items of `raftarium-core`. Written by `write.mjs`.

use raftarium_core::*;

use crate::typed;



#[cfg(not(feature = "all"))]
mod plain {
    use super::*;


}

#[cfg(feature = "all")]
mod features {
    use super::*;

fn _0(it: Comparison) -> Comparison { match it { Comparison::TermThenLength => Comparison::TermThenLength, Comparison::Length => Comparison::Length, Comparison::LastTerm => Comparison::LastTerm, Comparison::Nothing => Comparison::Nothing, } }
fn _1(a0: Comparison, a1: EntryId, a2: EntryId) -> bool { Comparison::accepts(a0, a1, a2) }
fn _2() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<Comparison>() }
const _: usize = Mistakes::QUORUM_MAX;
const fn _4(a0: Mistakes, a1: usize) -> Mistakes { Mistakes::with_votes_to_win(a0, a1) }
const fn _5(a0: Mistakes) -> Option<usize> { Mistakes::votes_to_win(a0) }
const fn _6(a0: Mistakes, a1: usize) -> Mistakes { Mistakes::with_copies_to_commit(a0, a1) }
const fn _7(a0: Mistakes) -> Option<usize> { Mistakes::copies_to_commit(a0) }
const fn _8(a0: Mistakes, a1: Comparison) -> Mistakes { Mistakes::with_comparison(a0, a1) }
const fn _9(a0: Mistakes) -> Comparison { Mistakes::comparison(a0) }
fn _10(a0: Mistakes) -> impl Iterator<Item = &'static str> { Mistakes::names(a0) }
fn _11(a0: Mistakes, a1: &str) -> Option<Mistakes> { Mistakes::with_name(a0, a1) }
}
