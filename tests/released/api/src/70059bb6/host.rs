//! Uses the new public items of `raftarium`. Written by `write.mjs`.

use raftarium::*;

use crate::typed;



#[cfg(not(feature = "all"))]
mod plain {
    use super::*;


}

#[cfg(feature = "all")]
mod features {
    use super::*;

fn _0(it: testing::Fault) -> testing::Fault { match it { testing::Fault::Kill => testing::Fault::Kill, testing::Fault::PowerCut => testing::Fault::PowerCut, testing::Fault::Restart => testing::Fault::Restart, testing::Fault::Pause => testing::Fault::Pause, testing::Fault::Cut => testing::Fault::Cut, testing::Fault::Silence => testing::Fault::Silence, testing::Fault::Reset => testing::Fault::Reset, testing::Fault::LargeCommand => testing::Fault::LargeCommand, testing::Fault::SlowCommand => testing::Fault::SlowCommand, testing::Fault::Crowd => testing::Fault::Crowd, testing::Fault::Flood => testing::Fault::Flood, testing::Fault::BadDisk => testing::Fault::BadDisk, testing::Fault::NoHandles => testing::Fault::NoHandles, testing::Fault::Damage => testing::Fault::Damage, testing::Fault::Clock => testing::Fault::Clock, testing::Fault::Members => testing::Fault::Members, testing::Fault::Move => testing::Fault::Move, testing::Fault::Restore => testing::Fault::Restore, testing::Fault::Recover => testing::Fault::Recover, testing::Fault::Mistake => testing::Fault::Mistake, testing::Fault::Panic => testing::Fault::Panic, testing::Fault::Flip => testing::Fault::Flip, testing::Fault::Loss => testing::Fault::Loss, testing::Fault::Upkeep => testing::Fault::Upkeep, testing::Fault::RestartAll => testing::Fault::RestartAll, testing::Fault::Dispute => testing::Fault::Dispute, testing::Fault::Rebuild => testing::Fault::Rebuild, testing::Fault::BadUpgrade => testing::Fault::BadUpgrade, testing::Fault::SlowLink => testing::Fault::SlowLink, other => other, } }
}
