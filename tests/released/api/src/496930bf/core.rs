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

const fn _0(a0: Mistakes, a1: Persistent) -> Mistakes { Mistakes::forgetting(a0, a1) }
const fn _1(a0: Mistakes, a1: Persistent) -> bool { Mistakes::forgets(a0, a1) }
fn _2(it: Persistent) -> Persistent { match it { Persistent::Term => Persistent::Term, Persistent::Vote => Persistent::Vote, Persistent::Log => Persistent::Log, } }
const _: &[Persistent] = &Persistent::ALL;
fn _4() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<Persistent>() }
}
