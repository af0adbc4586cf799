//! Uses the new public items of `raftarium-ops`. Written by `write.mjs`.

use raftarium_ops::*;

use crate::typed;

fn _0(a0: Advisor<'_>, a1: impl IntoIterator<Item = raftarium_core::NodeId>) -> Advisor<'_> { <Advisor<'_>>::witnesses(a0, a1) }
fn _1(a0: Advisor<'_>, a1: usize) -> Advisor<'_> { <Advisor<'_>>::learners_max(a0, a1) }
fn _2(a0: &Advisor<'_>) -> Losses { <Advisor<'_>>::losses(a0) }
fn _3(a0: &Advisor<'_>, a1: &[Step]) -> Vec<Losses> { <Advisor<'_>>::risks(a0, a1) }
fn _4(a0: &Advisor<'_>, a1: &raftarium_core::Membership) -> Result<Plan, PlanError> { <Advisor<'_>>::plan(a0, a1) }
fn _5(a0: &Advisor<'_>, a1: &[raftarium_core::NodeId]) -> Result<Plan, PlanError> { <Advisor<'_>>::restarts(a0, a1) }
fn _6<'a>() { fn is<It: Clone + Send + Sync + std::fmt::Debug>() {} is::<Advisor<'a>>() }
fn _7(it: PlanError) -> PlanError { match it { PlanError::Changing => PlanError::Changing, PlanError::WantedJoint => PlanError::WantedJoint, PlanError::Stopped => PlanError::Stopped, PlanError::Unreachable { server } => PlanError::Unreachable { server: typed::<raftarium_core::NodeId>(server) }, PlanError::WouldStop { reachable, needed } => PlanError::WouldStop { reachable: typed::<usize>(reachable), needed: typed::<usize>(needed) }, PlanError::TooManyLearners { max } => PlanError::TooManyLearners { max: typed::<usize>(max) }, other => other, } }
fn _8<N: std::fmt::Display>(a0: Step, a1: impl Fn(raftarium_core::NodeId) -> N) -> String { Step::with_names(a0, a1) }
const fn _9(a0: &ClusterStatus) -> Advisor<'_> { ClusterStatus::advisor(a0) }
