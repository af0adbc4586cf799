//! Uses the new public items of `raftarium`. Written by `write.mjs`.

use raftarium::*;

use crate::typed;

fn _0(a0: impl AsRef<std::path::Path>, a1: u64) -> Result<()> { skip(a0, a1) }
fn _1(a0: &Delay) -> Call<()> { Delay::asked(a0) }
fn _2() { fn is<It: Send + Sync + std::fmt::Debug + std::ops::Drop>() {} is::<Delay>() }
fn _3(it: Error) -> Error { match it { Error::Refused(f0) => Error::Refused(typed::<std::sync::Arc<str>>(f0)), Error::Session(f0) => Error::Session(typed::<raftarium_core::sessions::SessionError>(f0)), Error::Unknown(f0) => Error::Unknown(typed::<std::sync::Arc<str>>(f0)), Error::Stopped(f0) => Error::Stopped(typed::<std::sync::Arc<str>>(f0)), Error::Busy(f0) => Error::Busy(typed::<std::sync::Arc<str>>(f0)), other => other, } }
fn _4(it: At) { let At { index, time_ms, version, .. } = it; (typed::<u64>(index), typed::<u64>(time_ms), typed::<u32>(version),); }
const fn _5(a0: At, a1: u32) -> At { At::with_version(a0, a1) }
const fn _6<'a>(a0: &Migration<'a>) -> u32 { <Migration<'a>>::version(a0) }
fn _7<'a, T: serde::de::DeserializeOwned>(a0: &mut Migration<'a>) -> Result<T> { <Migration<'a>>::read(a0) }
fn _8<'a>() { fn is<It: Send + Sync + std::fmt::Debug>() {} is::<Migration<'a>>() }
fn _9<It: StateMachine>(a0: &It::Command) -> u32 { It::needs(a0) }
fn _10<It: StateMachine>(a0: &mut Migration<'_>) -> Result<It> { It::migrate(a0) }
fn _11<It: StateMachine>(a0: &It, a1: At) -> Option<u64> { It::next_expiry(a0, a1) }
fn _12<It: StateMachine>() -> u32 { It::VERSION }
fn _13<It: StateMachine>() -> Option<usize> { It::SNAPSHOT_MEMORY }
fn _14<M: StateMachine>(a0: Options<M>, a1: usize, a2: usize) -> Options<M> { <Options<M>>::waiting_max(a0, a1, a2) }
fn _15<M: StateMachine>(a0: Options<M>, a1: Option<std::time::Duration>) -> Options<M> { <Options<M>>::compare_every(a0, a1) }
fn _16<M: StateMachine>(a0: Options<M>, a1: std::time::Duration) -> Options<M> { <Options<M>>::autopilot(a0, a1) }
fn _17<M: StateMachine>(a0: Options<M>) -> Options<M> { <Options<M>>::spare(a0) }
fn _18<M: StateMachine>(a0: Options<M>, a1: std::time::Duration) -> Options<M> { <Options<M>>::stop_timeout(a0, a1) }
fn _19<M: StateMachine>(a0: Options<M>, a1: &str, a2: &str) -> Options<M> { <Options<M>>::flag(a0, a1, a2) }
fn _20<M: StateMachine>(a0: Options<M>, a1: &str, a2: &str, a3: impl Fn(&[&str]) -> Result<String> + Send + Sync + 'static) -> Options<M> { <Options<M>>::command(a0, a1, a2, a3) }
fn _21<M: StateMachine>(a0: &Raft<M>) -> Call<()> { <Raft<M>>::ready(a0) }
fn _22<M: StateMachine>(a0: &Raft<M>) -> Call<()> { <Raft<M>>::alive(a0) }
fn _23<M: StateMachine>(a0: &Raft<M>) -> Call<String> { <Raft<M>>::metrics(a0) }
fn _24<M: StateMachine>(a0: &Raft<M>) -> Call<u64> { <Raft<M>>::snapshot(a0) }
fn _25<M: StateMachine>(a0: &Raft<M>, a1: Option<u64>) -> Call<u64> { <Raft<M>>::hand_over(a0, a1) }
fn _26<M: StateMachine>(a0: &Raft<M>) -> Call<()> { <Raft<M>>::rebuild(a0) }
fn _27<M: StateMachine>(a0: &Raft<M>, a1: u64, a2: Peer) -> Call<()> { <Raft<M>>::add_learner(a0, a1, a2) }
fn _28<M: StateMachine>(a0: &Raft<M>) -> Delay { <Raft<M>>::delay_stop(a0) }
fn _29<'s, M: StateMachine>(a0: &'s Raft<M>, a1: &str) -> Option<&'s str> { <Raft<M>>::flag(a0, a1) }
fn _30<M: StateMachine, T>(a0: &Raft<M>, a1: impl FnMut(&M, At) -> T + Send + 'static) -> Watch<T> where T: Clone + PartialEq + Send + 'static { <Raft<M>>::watch(a0, a1) }
fn _31<M: StateMachine, T: Send + 'static>(a0: &Raft<M>, a1: std::time::Duration, a2: impl FnMut(&M, At) -> Option<T> + Send + 'static) -> Call<Option<T>> { <Raft<M>>::wait_until(a0, a1, a2) }
fn _32<M: StateMachine>(a0: &Raft<M>) -> Watch<Notice> { <Raft<M>>::notices(a0) }
fn _33<M: StateMachine, W: std::io::Write + Send + 'static>(a0: &Raft<M>, a1: W) -> Call<W> { <Raft<M>>::backup_to(a0, a1) }
fn _34(it: Notice) { let Notice { leader, leads, term, voters, learners, .. } = it; (typed::<Option<u64>>(leader), typed::<bool>(leads), typed::<u64>(term), typed::<Vec<u64>>(voters), typed::<Vec<u64>>(learners),); }
fn _35() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<Notice>() }
fn _36(it: Status) { let Status { id, cluster, role, is_removed, leader, term, last, durable, committed, applied, snapshot, time_ms, waiting, members, version, program_version, halted, halted_members, older_members, differing_members, .. } = it; (typed::<u64>(id), typed::<u64>(cluster), typed::<raftarium_core::Role>(role), typed::<bool>(is_removed), typed::<Option<u64>>(leader), typed::<u64>(term), typed::<u64>(last), typed::<u64>(durable), typed::<u64>(committed), typed::<u64>(applied), typed::<u64>(snapshot), typed::<u64>(time_ms), typed::<usize>(waiting), typed::<Vec<Member>>(members), typed::<u32>(version), typed::<u32>(program_version), typed::<Option<String>>(halted), typed::<Vec<u64>>(halted_members), typed::<Vec<u64>>(older_members), typed::<Vec<u64>>(differing_members),); }
fn _37<T>(a0: &mut Watch<T>) -> std::result::Result<T, Error> { <Watch<T>>::wait(a0) }
async fn _38<T>(a0: &mut Watch<T>) -> std::result::Result<T, Error> { <Watch<T>>::changed(a0).await }
fn _39<T>() where T: Send { fn is<It: Send + Sync>() {} is::<Watch<T>>() }
fn _40<T: std::fmt::Debug>() { fn is<It: std::fmt::Debug>() {} is::<Watch<T>>() }

#[cfg(not(feature = "all"))]
mod plain {
    use super::*;


}

#[cfg(feature = "all")]
mod features {
    use super::*;

const fn _0(a0: &mut testing::Dice) -> u64 { testing::Dice::bits(a0) }
const fn _1(a0: &mut testing::Dice, a1: u64) -> u64 { testing::Dice::below(a0, a1) }
const fn _2(a0: &mut testing::Dice, a1: u64) -> bool { testing::Dice::one_in(a0, a1) }
fn _3<T: Clone>(a0: &mut testing::Dice, a1: &[T]) -> T { testing::Dice::choose(a0, a1) }
fn _4() { fn is<It: Clone + Send + Sync + std::fmt::Debug>() {} is::<testing::Dice>() }
fn _5(it: testing::Fault) -> testing::Fault { match it { testing::Fault::Kill => testing::Fault::Kill, testing::Fault::PowerCut => testing::Fault::PowerCut, testing::Fault::Restart => testing::Fault::Restart, testing::Fault::Pause => testing::Fault::Pause, testing::Fault::Cut => testing::Fault::Cut, testing::Fault::Silence => testing::Fault::Silence, testing::Fault::Reset => testing::Fault::Reset, testing::Fault::LargeCommand => testing::Fault::LargeCommand, testing::Fault::SlowCommand => testing::Fault::SlowCommand, testing::Fault::Crowd => testing::Fault::Crowd, testing::Fault::Flood => testing::Fault::Flood, testing::Fault::BadDisk => testing::Fault::BadDisk, testing::Fault::NoHandles => testing::Fault::NoHandles, testing::Fault::Damage => testing::Fault::Damage, testing::Fault::Clock => testing::Fault::Clock, testing::Fault::Members => testing::Fault::Members, testing::Fault::Move => testing::Fault::Move, testing::Fault::Restore => testing::Fault::Restore, testing::Fault::Recover => testing::Fault::Recover, testing::Fault::Mistake => testing::Fault::Mistake, testing::Fault::Panic => testing::Fault::Panic, testing::Fault::Flip => testing::Fault::Flip, testing::Fault::Loss => testing::Fault::Loss, testing::Fault::Upkeep => testing::Fault::Upkeep, other => other, } }
const _: &[testing::Fault] = testing::Fault::ALL;
fn _7() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} is::<testing::Fault>() }
fn _8<M: StateMachine>(a0: impl Fn(&mut testing::Dice) -> M::Command + Send + Sync + 'static) -> testing::Test<M> { <testing::Test<M>>::new(a0) }
fn _9<M: StateMachine>(a0: testing::Test<M>, a1: impl Fn(&M) -> bool + Send + Sync + 'static) -> testing::Test<M> { <testing::Test<M>>::invariant(a0, a1) }
fn _10<M: StateMachine, P: StateMachine>(a0: testing::Test<M>, a1: impl Fn(&mut testing::Dice) -> P::Command + Send + Sync + 'static) -> testing::Test<M> { <testing::Test<M>>::previous::<P>(a0, a1) }
fn _11<M: StateMachine>(a0: testing::Test<M>, a1: std::ops::Range<u64>) -> testing::Test<M> { <testing::Test<M>>::seeds(a0, a1) }
fn _12<M: StateMachine>(a0: testing::Test<M>, a1: &[testing::Fault]) -> testing::Test<M> { <testing::Test<M>>::faults(a0, a1) }
fn _13<M: StateMachine>(a0: &testing::Test<M>) -> () { <testing::Test<M>>::run(a0) }
fn _14<M: StateMachine>(a0: &testing::Test<M>) -> impl Iterator<Item = testing::Failure> { <testing::Test<M>>::failures(a0) }
fn _15<M: StateMachine>(a0: &testing::Test<M>, a1: u64) -> Vec<String> { <testing::Test<M>>::story(a0, a1) }
fn _16<M: StateMachine>() { fn is<It: Send + Sync + std::fmt::Debug>() {} is::<testing::Test<M>>() }
fn _17(it: testing::Failure) { let testing::Failure { seed, what, faults, story, .. } = it; (typed::<u64>(seed), typed::<String>(what), typed::<Vec<testing::Fault>>(faults), typed::<Vec<String>>(story),); }
fn _18() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<testing::Failure>() }
}
