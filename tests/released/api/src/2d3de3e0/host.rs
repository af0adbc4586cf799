//! Uses the new public items of `raftarium`. Written by `write.mjs`.

use raftarium::*;

use crate::typed;

const fn _0(a0: &Migration<'_>) -> u32 { <Migration<'_>>::version(a0) }
fn _1<T: serde::de::DeserializeOwned>(a0: &mut Migration<'_>) -> Result<T> { <Migration<'_>>::read(a0) }
fn _2(it: Problem) { let Problem { kind, server, text, .. } = it; (typed::<String>(kind), typed::<u64>(server), typed::<String>(text),); }
fn _3() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display>() {} is::<Problem>() }
fn _4<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Problem>() }
fn _5(it: Status) { let Status { id, cluster, role, is_removed, leader, term, last, durable, committed, applied, snapshot, time_ms, waiting, members, version, program_version, halted, halted_members, older_members, differing_members, problems, .. } = it; (typed::<u64>(id), typed::<u64>(cluster), typed::<raftarium_core::Role>(role), typed::<bool>(is_removed), typed::<Option<u64>>(leader), typed::<u64>(term), typed::<u64>(last), typed::<u64>(durable), typed::<u64>(committed), typed::<u64>(applied), typed::<u64>(snapshot), typed::<u64>(time_ms), typed::<usize>(waiting), typed::<Vec<Member>>(members), typed::<u32>(version), typed::<u32>(program_version), typed::<Option<String>>(halted), typed::<Vec<u64>>(halted_members), typed::<Vec<u64>>(older_members), typed::<Vec<u64>>(differing_members), typed::<Vec<Problem>>(problems),); }

#[cfg(not(feature = "all"))]
mod plain {
    use super::*;


}

#[cfg(feature = "all")]
mod features {
    use super::*;

fn _0(it: testing::Fault) -> testing::Fault { match it { testing::Fault::Kill => testing::Fault::Kill, testing::Fault::PowerCut => testing::Fault::PowerCut, testing::Fault::Restart => testing::Fault::Restart, testing::Fault::Pause => testing::Fault::Pause, testing::Fault::Cut => testing::Fault::Cut, testing::Fault::Silence => testing::Fault::Silence, testing::Fault::Reset => testing::Fault::Reset, testing::Fault::LargeCommand => testing::Fault::LargeCommand, testing::Fault::SlowCommand => testing::Fault::SlowCommand, testing::Fault::Crowd => testing::Fault::Crowd, testing::Fault::Flood => testing::Fault::Flood, testing::Fault::BadDisk => testing::Fault::BadDisk, testing::Fault::NoHandles => testing::Fault::NoHandles, testing::Fault::Damage => testing::Fault::Damage, testing::Fault::Clock => testing::Fault::Clock, testing::Fault::Members => testing::Fault::Members, testing::Fault::Move => testing::Fault::Move, testing::Fault::Restore => testing::Fault::Restore, testing::Fault::Recover => testing::Fault::Recover, testing::Fault::Mistake => testing::Fault::Mistake, testing::Fault::Panic => testing::Fault::Panic, testing::Fault::Flip => testing::Fault::Flip, testing::Fault::Loss => testing::Fault::Loss, testing::Fault::Upkeep => testing::Fault::Upkeep, testing::Fault::RestartAll => testing::Fault::RestartAll, testing::Fault::Dispute => testing::Fault::Dispute, testing::Fault::Rebuild => testing::Fault::Rebuild, testing::Fault::BadUpgrade => testing::Fault::BadUpgrade, testing::Fault::SlowLink => testing::Fault::SlowLink, testing::Fault::Lasting => testing::Fault::Lasting, testing::Fault::OldCopy => testing::Fault::OldCopy, other => other, } }
}
