//! Uses the new public items of `raftarium-core`. Written by `write.mjs`.

use raftarium_core::*;

use crate::typed;

fn _0(a0: &Resolution, a1: ProposalId) -> bool { Resolution::contains(a0, a1) }

#[cfg(not(feature = "all"))]
mod plain {
    use super::*;


}

#[cfg(feature = "all")]
mod features {
    use super::*;

fn _0(it: Mistake) -> Mistake { match it { Mistake::CommitEarlierTerms => Mistake::CommitEarlierTerms, Mistake::VoteBeforeDurable => Mistake::VoteBeforeDurable, Mistake::AcknowledgeBeforeTermDurable => Mistake::AcknowledgeBeforeTermDurable, Mistake::TruncateOnEveryAppend => Mistake::TruncateOnEveryAppend, Mistake::MatchWhatWasSent => Mistake::MatchWhatWasSent, Mistake::TakeLateReplies => Mistake::TakeLateReplies, Mistake::AcknowledgeBeforeFsync => Mistake::AcknowledgeBeforeFsync, Mistake::CountVotesOfEarlierTerms => Mistake::CountVotesOfEarlierTerms, Mistake::TakeHigherTermForVote => Mistake::TakeHigherTermForVote, Mistake::SkipUpToDateCheck => Mistake::SkipUpToDateCheck, Mistake::ChangeBeforeTermCommitted => Mistake::ChangeBeforeTermCommitted, Mistake::ConfigurationOnApply => Mistake::ConfigurationOnApply, Mistake::DropSuffixOnSnapshot => Mistake::DropSuffixOnSnapshot, Mistake::ReadBeforeTermCommitted => Mistake::ReadBeforeTermCommitted, Mistake::TrustExpiredLease => Mistake::TrustExpiredLease, Mistake::RetryWithoutSession => Mistake::RetryWithoutSession, Mistake::PreVoteResetsTimer => Mistake::PreVoteResetsTimer, Mistake::LeadWithoutQuorum => Mistake::LeadWithoutQuorum, Mistake::NeverReopenWindow => Mistake::NeverReopenWindow, Mistake::LeadWithStalledDisk => Mistake::LeadWithStalledDisk, Mistake::DropCorruptTail => Mistake::DropCorruptTail, Mistake::RemovedLeaderStays => Mistake::RemovedLeaderStays, Mistake::LeaveJointTwice => Mistake::LeaveJointTwice, Mistake::TransferToLaggard => Mistake::TransferToLaggard, Mistake::EchoOldRound => Mistake::EchoOldRound, Mistake::MixSnapshots => Mistake::MixSnapshots, Mistake::ForgetTransferRestart => Mistake::ForgetTransferRestart, Mistake::WaitForLaterEntries => Mistake::WaitForLaterEntries, Mistake::LeaveRemovedWaiting => Mistake::LeaveRemovedWaiting, Mistake::InsistOnPriority => Mistake::InsistOnPriority, Mistake::ForgetOldestRounds => Mistake::ForgetOldestRounds, Mistake::TrustEarlyClock => Mistake::TrustEarlyClock, Mistake::SnapshotAgainWhileSending => Mistake::SnapshotAgainWhileSending, Mistake::ForgetVoteOnStepDown => Mistake::ForgetVoteOnStepDown, Mistake::ResendSlowChunks => Mistake::ResendSlowChunks, Mistake::CountUnappliedBytes => Mistake::CountUnappliedBytes, Mistake::BelieveOldRemoval => Mistake::BelieveOldRemoval, Mistake::CountVoterWithoutLog => Mistake::CountVoterWithoutLog, Mistake::CallDemotedRemoved => Mistake::CallDemotedRemoved, Mistake::ForgetRemoval => Mistake::ForgetRemoval, Mistake::AskOnceForSnapshot => Mistake::AskOnceForSnapshot, Mistake::CommitWithoutMajority => Mistake::CommitWithoutMajority, Mistake::WinWithoutMajority => Mistake::WinWithoutMajority, Mistake::SkipPreviousEntry => Mistake::SkipPreviousEntry, Mistake::ObeyEarlierTerms => Mistake::ObeyEarlierTerms, other => other, } }
const fn _1(a0: &Checkpoint) -> NodeId { Checkpoint::id(a0) }
fn _2(a0: Checkpoint, a1: Config, a2: Vec<Entry>) -> Result<Node, CheckpointError> { Checkpoint::resume(a0, a1, a2) }
fn _3() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash>() {} is::<Checkpoint>() }
fn _4<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Checkpoint>() }
fn _5(it: CheckpointError) -> CheckpointError { match it { CheckpointError::Log(f0) => CheckpointError::Log(typed::<StartError>(f0)), CheckpointError::Contradictory => CheckpointError::Contradictory, other => other, } }
fn _6() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} is::<CheckpointError>() }
fn _7(a0: &Node) -> Option<Checkpoint> { Node::checkpoint(a0) }
fn _8() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash>() {} is::<Progress>() }
fn _9<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Progress>() }
}
