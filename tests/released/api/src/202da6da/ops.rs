//! Uses the new public items of `raftarium-ops`. Written by `write.mjs`.

use raftarium_ops::*;

use crate::typed;

fn _0(a0: &mut Autopilot, a1: raftarium_core::Instant, a2: &ClusterStatus, a3: &[raftarium_core::NodeId]) -> Option<(raftarium_core::NodeId, raftarium_core::NodeId)> { Autopilot::replacement(a0, a1, a2, a3) }
fn _1(a0: &mut Autopilot) -> () { Autopilot::forget(a0) }
