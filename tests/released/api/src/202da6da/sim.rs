//! Uses the new public items of `raftarium-sim`. Written by `write.mjs`.

use raftarium_sim::*;

use crate::typed;

fn _0(a0: &timeline::Timeline, a1: timeline::BranchId) -> Result<Option<RunCheck>, timeline::BranchError> { timeline::Timeline::check_of(a0, a1) }
fn _1(a0: &timeline::Timeline) -> Option<RunCheck> { timeline::Timeline::check(a0) }
fn _2(it: Comparison) { let Comparison { likeness, words, warns, first_missing, .. } = it; (typed::<Likeness>(likeness), typed::<String>(words), typed::<bool>(warns), typed::<Option<RecordId>>(first_missing),); }
fn _3() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<Comparison>() }
fn _4(it: Likeness) -> Likeness { match it { Likeness::Same => Likeness::Same, Likeness::Different => Likeness::Different, Likeness::Unknown => Likeness::Unknown, other => other, } }
fn _5() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<Likeness>() }
fn _6() { fn is<It: From<Shared>>() {} is::<Stored>() }
fn _7(it: Stored) { let Stored { shared, .. } = it; (typed::<Shared>(shared),); }
fn _8(a0: Shared, a1: Option<RunCheck>) -> Stored { Stored::new(a0, a1) }
fn _9(a0: Shared, a1: raftarium_core::Instant) -> Result<Stored, RunError> { Stored::played(a0, a1) }
fn _10(a0: &str) -> Result<Stored, ShareError> { Stored::from_link(a0) }
fn _11(a0: &str) -> Result<Stored, ShareError> { Stored::from_json(a0) }
fn _12(a0: &str) -> Result<Stored, ShareError> { Stored::from_run_json(a0) }
fn _13(a0: &Stored) -> Result<String, ShareError> { Stored::to_link(a0) }
fn _14(a0: &Stored) -> Result<String, ShareError> { Stored::to_checked_link(a0) }
fn _15(a0: &Stored) -> String { Stored::to_json(a0) }
fn _16(a0: &Stored) -> Option<RunCheck> { Stored::check(a0) }
const fn _17(a0: &Stored) -> bool { Stored::has_results(a0) }
fn _18(a0: &Stored) -> Option<&[Record]> { Stored::records(a0) }
fn _19(a0: &Stored, a1: raftarium_core::Instant) -> Result<Comparison, RunError> { Stored::compare(a0, a1) }
fn _20(a0: &Stored, a1: Shared, a2: Option<RunCheck>, a3: impl FnOnce() -> bool) -> Stored { Stored::continued(a0, a1, a2, a3) }
fn _21() { fn is<It: Clone + Eq + From<Shared> + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<Stored>() }
fn _22(a0: &str) -> String { chart::escape(a0) }
fn _23(a0: &str) -> Result<String, ShareError> { share::text::to_link(a0) }
fn _24(a0: &str) -> Result<String, ShareError> { share::text::from_link(a0) }
fn _25(a0: &gallery::Question) -> bool { gallery::Question::is_slider(a0) }
fn _26(it: levels::Receipt) { let levels::Receipt { entry, write, is_lost, .. } = it; (typed::<raftarium_core::EntryId>(entry), typed::<String>(write), typed::<bool>(is_lost),); }
fn _27() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<levels::Receipt>() }
fn _28(a0: &ServerView, a1: raftarium_core::LogIndex) -> Option<&EntryView> { levels::entry_at(a0, a1) }
fn _29(a0: &View) -> Option<raftarium_core::LogIndex> { levels::fork(a0) }
fn _30(a0: &ServerView, a1: raftarium_core::EntryId, a2: &impl ToString) -> bool { levels::has_write(a0, a1, a2) }
fn _31(a0: &View) -> Vec<levels::Receipt> { levels::receipts(a0) }
fn _32(a0: &View, a1: usize) -> Vec<raftarium_core::LogIndex> { levels::telling_indexes(a0, a1) }
fn _33(a0: &str) -> Option<RunCheck> { RunCheck::parse(a0) }
const fn _34(a0: RunCheck) -> raftarium_core::Instant { RunCheck::until(a0) }
fn _35() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} is::<RunCheck>() }
fn _36() { fn is<It: From<RunCheck>>() {} is::<String>() }
fn _37(it: figure::Figure) { let figure::Figure { name, fields, rules, reply, .. } = it; (typed::<&'static str>(name), typed::<Vec<(&'static str, String)>>(fields), typed::<Vec<figure::Ruling>>(rules), typed::<Option<PacketView>>(reply),); }
fn _38() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<figure::Figure>() }
fn _39(it: figure::Ruling) { let figure::Ruling { asks, finds, decides, .. } = it; (typed::<&'static str>(asks), typed::<Option<String>>(finds), typed::<bool>(decides),); }
fn _40() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<figure::Ruling>() }
fn _41(a0: &timeline::Timeline, a1: PacketId) -> Option<figure::Figure> { figure::figure(a0, a1) }
fn _42(a0: impl IntoIterator<Item = impl ToString>) -> String { story::commas(a0) }
