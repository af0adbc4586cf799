//! Uses the new public items of `raftarium-flight`. Written by `write.mjs`.

use raftarium_flight::*;

use crate::typed;

fn _0(it: Commands) -> Commands { match it { Commands::Shown => Commands::Shown, Commands::Hidden => Commands::Hidden, } }
fn _1() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<Commands>() }
fn _2(it: Impossible) -> Impossible { match it { Impossible::Report(f0) => Impossible::Report(typed::<raftarium_core::ReportError>(f0)), other => other, } }
fn _3() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<Impossible>() }
fn _4<'a>(it: Input<'a>) -> Input<'a> { match it { Input::Receive(f0) => Input::Receive(typed::<&'a raftarium_core::Message>(f0)), Input::Wake => Input::Wake, Input::Persisted(f0) => Input::Persisted(typed::<raftarium_core::PersistId>(f0)), Input::Applied(f0) => Input::Applied(typed::<raftarium_core::LogIndex>(f0)), Input::Propose(f0) => Input::Propose(typed::<&'a [u8]>(f0)), Input::Forward(f0) => Input::Forward(typed::<&'a [u8]>(f0)), Input::Read(f0) => Input::Read(typed::<raftarium_core::ReadMode>(f0)), Input::Compact(f0) => Input::Compact(typed::<raftarium_core::LogIndex>(f0)), Input::SnapshotChunk { request, data, total } => Input::SnapshotChunk { request: typed::<raftarium_core::ChunkRequest>(request), data: typed::<&'a [u8]>(data), total: typed::<u64>(total) }, Input::ChangeMembership { changes, transition } => Input::ChangeMembership { changes: typed::<&'a [raftarium_core::Change]>(changes), transition: typed::<raftarium_core::Transition>(transition) }, Input::LeaveJoint => Input::LeaveJoint, Input::TransferLeadership(f0) => Input::TransferLeadership(typed::<raftarium_core::NodeId>(f0)), Input::Campaign => Input::Campaign, Input::ForgetLeader => Input::ForgetLeader, Input::RequestSnapshot => Input::RequestSnapshot, Input::WithdrawSnapshotRequest => Input::WithdrawSnapshotRequest, Input::Configure(f0) => Input::Configure(typed::<&'a raftarium_core::Config>(f0)), } }
fn _5<'a>() { fn is<It: Clone + Copy + Send + Sync + std::fmt::Debug>() {} is::<Input<'a>>() }
fn _6(it: PastInput) -> PastInput { match it { PastInput::Receive(f0) => PastInput::Receive(typed::<raftarium_core::Message>(f0)), PastInput::Wake => PastInput::Wake, PastInput::Persisted(f0) => PastInput::Persisted(typed::<raftarium_core::PersistId>(f0)), PastInput::Applied(f0) => PastInput::Applied(typed::<raftarium_core::LogIndex>(f0)), PastInput::Propose(f0) => PastInput::Propose(typed::<raftarium_core::CommandBytes>(f0)), PastInput::Forward(f0) => PastInput::Forward(typed::<raftarium_core::CommandBytes>(f0)), PastInput::Read(f0) => PastInput::Read(typed::<raftarium_core::ReadMode>(f0)), PastInput::Compact(f0) => PastInput::Compact(typed::<raftarium_core::LogIndex>(f0)), PastInput::SnapshotChunk { request, data, total } => PastInput::SnapshotChunk { request: typed::<raftarium_core::ChunkRequest>(request), data: typed::<bytes::Bytes>(data), total: typed::<u64>(total) }, PastInput::ChangeMembership { changes, transition } => PastInput::ChangeMembership { changes: typed::<Vec<raftarium_core::Change>>(changes), transition: typed::<raftarium_core::Transition>(transition) }, PastInput::LeaveJoint => PastInput::LeaveJoint, PastInput::TransferLeadership(f0) => PastInput::TransferLeadership(typed::<raftarium_core::NodeId>(f0)), PastInput::Campaign => PastInput::Campaign, PastInput::ForgetLeader => PastInput::ForgetLeader, PastInput::RequestSnapshot => PastInput::RequestSnapshot, PastInput::WithdrawSnapshotRequest => PastInput::WithdrawSnapshotRequest, PastInput::Configure(f0) => PastInput::Configure(typed::<raftarium_core::Config>(f0)), } }
fn _7(a0: PastInput, a1: &mut raftarium_core::Node, a2: raftarium_core::Instant) -> Result<Option<raftarium_core::Rejection>, Impossible> { PastInput::pass_to(a0, a1, a2) }
fn _8() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<PastInput>() }
fn _9(a0: &raftarium_core::Message) -> u64 { fingerprint(a0) }
fn _10(it: Opening) -> Opening { match it { Opening::Start => Opening::Start, Opening::Next => Opening::Next, Opening::Gap => Opening::Gap, } }
fn _11() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash>() {} is::<Opening>() }
fn _12<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Opening>() }
const fn _13(a0: Commands) -> Recorder { Recorder::new(a0) }
fn _14(a0: &mut Recorder) -> () { Recorder::pause(a0) }
const fn _15(a0: &Recorder) -> bool { Recorder::is_paused(a0) }
fn _16(a0: &mut Recorder, a1: &raftarium_core::Node, a2: raftarium_core::Instant, a3: raftarium_core::Instant) -> bool { Recorder::begin(a0, a1, a2, a3) }
fn _17(a0: &mut Recorder, a1: raftarium_core::Instant, a2: Input<'_>) -> () { Recorder::input(a0, a1, a2) }
fn _18(a0: &mut Recorder) -> () { Recorder::stop(a0) }
fn _19(a0: &mut Recorder, a1: Option<&raftarium_core::Output<'_>>) -> () { Recorder::polled(a0, a1) }
fn _20(a0: &mut Recorder) -> &mut Vec<u8> { Recorder::flush(a0) }
fn _21() { fn is<It: Clone + Send + Sync + std::fmt::Debug>() {} is::<Recorder>() }
const fn _22(a0: &Cursor) -> raftarium_core::Instant { Cursor::at(a0) }
fn _23() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<Cursor>() }
fn _24(it: End) -> End { match it { End::Complete => End::Complete, End::CutOff { at } => End::CutOff { at: typed::<usize>(at) }, End::Damaged { at } => End::Damaged { at: typed::<usize>(at) }, } }
fn _25() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<End>() }
fn _26(it: OpenError) -> OpenError { match it { OpenError::OtherFile => OpenError::OtherFile, OpenError::Version { given } => OpenError::Version { given: typed::<u8>(given) }, OpenError::Start => OpenError::Start, OpenError::Settings => OpenError::Settings, OpenError::Checkpoint(f0) => OpenError::Checkpoint(typed::<raftarium_core::CheckpointError>(f0)), other => other, } }
fn _27() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<OpenError>() }
fn _28(a0: &[u8]) -> bool { Recording::is_one(a0) }
fn _29(a0: bytes::Bytes) -> Result<Recording, OpenError> { Recording::open(a0) }
fn _30(a0: &Recording, a1: &mut Cursor) -> Option<Step> { Recording::next(a0, a1) }
const fn _31(a0: &Recording) -> &raftarium_core::Node { Recording::node(a0) }
fn _32(a0: &Recording) -> &str { Recording::program(a0) }
const fn _33(a0: &Recording) -> Opening { Recording::opening(a0) }
const fn _34(a0: &Recording) -> u32 { Recording::number(a0) }
const fn _35(a0: &Recording) -> Cursor { Recording::start(a0) }
const fn _36(a0: &Recording) -> (raftarium_core::Instant, raftarium_core::Instant) { Recording::clocks(a0) }
const fn _37(a0: &Recording) -> raftarium_core::Instant { Recording::last(a0) }
const fn _38(a0: &Recording) -> End { Recording::end(a0) }
fn _39() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<Recording>() }
fn _40(it: Step) -> Step { match it { Step::Input { at, input } => Step::Input { at: typed::<raftarium_core::Instant>(at), input: typed::<PastInput>(input) }, Step::Polled { outputs, done } => Step::Polled { outputs: typed::<u64>(outputs), done: typed::<bool>(done) }, Step::Stopped => Step::Stopped, } }
fn _41() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<Step>() }
const _: &[u8] = &MAGIC;
const _: u8 = VERSION;
