//! The name, description, rule, harm and source of each mistake.

use core::fmt;

use super::Mistake;

/// The harm that a mistake causes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "kebab-case"))]
pub enum Harm {
    /// Two leaders in one term (Election Safety, Figure 3).
    ElectionSafety,
    /// A leader lacks committed entries, so they are lost (Leader Completeness, Figure 3).
    LeaderCompleteness,
    /// Two servers apply different entries at one index (State Machine Safety, Figure 3).
    StateMachineSafety,
    /// Two membership changes are in progress at once (§4.1 of the dissertation).
    OneChangeAtATime,
    /// A read misses an entry that was committed before the read began (§6.4 of the dissertation).
    StaleRead,
    /// A command is applied twice (§6.3 of the dissertation).
    AppliedTwice,
    /// No result is wrong, but the cluster or a client stops making progress.
    Availability,
}

struct Facts {
    name: &'static str,
    statement: &'static str,
    rule: &'static str,
    harm: Harm,
    section: &'static str,
}

impl Mistake {
    /// Returns the permanent name of the mistake, such as `commit-earlier-terms`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.facts().name
    }

    /// Returns the mistake with this name, if there is one.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mistake| mistake.name() == name)
    }

    /// Returns a description of the mistake, in one sentence.
    #[must_use]
    pub const fn statement(self) -> &'static str {
        self.facts().statement
    }

    /// Returns the violated rule, in one sentence.
    #[must_use]
    pub const fn rule(self) -> &'static str {
        self.facts().rule
    }

    /// Returns the harm that the mistake causes.
    #[must_use]
    pub const fn harm(self) -> Harm {
        self.facts().harm
    }

    /// Returns the source of the rule: a section of the paper or of the dissertation.
    #[must_use]
    pub const fn section(self) -> &'static str {
        self.facts().section
    }

    const fn facts(self) -> &'static Facts {
        match self {
            Self::CommitEarlierTerms => &Facts {
                name: "commit-earlier-terms",
                statement: "A leader commits an entry of an earlier term by counting its copies.",
                rule: "A leader counts only copies of entries from its own term; these commit all earlier entries.",
                harm: Harm::LeaderCompleteness,
                section: "§5.4.2",
            },
            Self::VoteBeforeDurable => &Facts {
                name: "vote-before-durable",
                statement: "A server sends its vote before the vote is durable.",
                rule: "A vote is durable before the server sends it.",
                harm: Harm::ElectionSafety,
                section: "§5.2",
            },
            Self::AcknowledgeBeforeTermDurable => &Facts {
                name: "acknowledge-before-term-durable",
                statement: "A server acknowledges entries of a new term before the term is durable.",
                rule: "A new term is durable before the server answers messages of that term.",
                harm: Harm::LeaderCompleteness,
                section: "§5.1",
            },
            Self::TruncateOnEveryAppend => &Facts {
                name: "truncate-on-every-append",
                statement: "After each message from the leader, a follower deletes the rest of its log.",
                rule: "A follower deletes only entries that conflict with the leader’s, and all entries after them.",
                harm: Harm::LeaderCompleteness,
                section: "§5.3",
            },
            Self::MatchWhatWasSent => &Facts {
                name: "match-what-was-sent",
                statement: "A leader treats any reply as confirming everything it has sent.",
                rule: "A reply confirms only the entries up to the index that it names.",
                harm: Harm::LeaderCompleteness,
                section: "§5.3",
            },
            Self::TakeLateReplies => &Facts {
                name: "take-late-replies",
                statement: "Late replies make a leader decrease matchIndex and nextIndex.",
                rule: "A leader ignores late replies, and matchIndex never decreases.",
                harm: Harm::Availability,
                section: "Figure 2",
            },
            Self::AcknowledgeBeforeFsync => &Facts {
                name: "acknowledge-before-fsync",
                statement: "Servers acknowledge entries before the entries are durable.",
                rule: "An entry is durable before its server acknowledges it or counts it.",
                harm: Harm::LeaderCompleteness,
                section: "§5.3",
            },
            Self::CountVotesOfEarlierTerms => &Facts {
                name: "count-votes-of-earlier-terms",
                statement: "A candidate counts votes from its earlier elections.",
                rule: "A vote counts only in its own term.",
                harm: Harm::ElectionSafety,
                section: "§5.2",
            },
            Self::TakeHigherTermForVote => &Facts {
                name: "take-higher-term-for-vote",
                statement: "A candidate counts a refusal with a higher term as a vote.",
                rule: "A candidate that learns of a higher term becomes a follower.",
                harm: Harm::LeaderCompleteness,
                section: "§5.1",
            },
            Self::SkipUpToDateCheck => &Facts {
                name: "skip-up-to-date-check",
                statement: "A server votes for candidates whose logs are behind its own.",
                rule: "A server votes only for candidates whose logs are at least as up-to-date as its own.",
                harm: Harm::LeaderCompleteness,
                section: "§5.4.1",
            },
            Self::ChangeBeforeTermCommitted => &Facts {
                name: "change-before-term-committed",
                statement: "A leader changes the membership before it has committed an entry of its own term.",
                rule: "A leader changes the membership only after it has committed an entry of its own term.",
                harm: Harm::LeaderCompleteness,
                section: "dissertation §4.1",
            },
            Self::ConfigurationOnApply => &Facts {
                name: "configuration-on-apply",
                statement: "A new membership takes effect only when it is applied.",
                rule: "A new membership takes effect as soon as it is in the log.",
                harm: Harm::StateMachineSafety,
                section: "dissertation §4.1",
            },
            Self::DropSuffixOnSnapshot => &Facts {
                name: "drop-suffix-on-snapshot",
                statement: "A follower that installs a snapshot deletes even the entries after it.",
                rule: "A follower that installs a snapshot keeps the entries after it.",
                harm: Harm::LeaderCompleteness,
                section: "§7",
            },
            Self::ReadBeforeTermCommitted => &Facts {
                name: "read-before-term-committed",
                statement: "A leader answers reads before it has committed an entry of its own term.",
                rule: "A leader answers reads only after it has committed an entry of its own term.",
                harm: Harm::StaleRead,
                section: "dissertation §6.4",
            },
            Self::TrustExpiredLease => &Facts {
                name: "trust-expired-lease",
                statement: "A leader answers reads by a lease that has expired or was given up.",
                rule: "A lease allows for clock drift, and ends when the leader transfers its leadership.",
                harm: Harm::StaleRead,
                section: "dissertation §6.4.1",
            },
            Self::RetryWithoutSession => &Facts {
                name: "retry-without-session",
                statement: "When a client retries a command, the servers apply it again.",
                rule: "When a client retries a command, the servers repeat the first answer instead.",
                harm: Harm::AppliedTwice,
                section: "dissertation §6.3",
            },
            Self::PreVoteResetsTimer => &Facts {
                name: "pre-vote-resets-timer",
                statement: "A server that grants a pre-vote restarts its election timer.",
                rule: "A server does not change its state when it grants a pre-vote.",
                harm: Harm::Availability,
                section: "dissertation §9.6",
            },
            Self::LeadWithoutQuorum => &Facts {
                name: "lead-without-quorum",
                statement: "A leader continues to lead although no majority replies.",
                rule: "A leader steps down if no majority replies within an election timeout.",
                harm: Harm::Availability,
                section: "dissertation §6.2",
            },
            Self::NeverReopenWindow => &Facts {
                name: "never-reopen-window",
                statement: "A leader never notices that a full window of its messages was lost.",
                rule: "The replies to heartbeats reveal lost entries, and the leader sends them again.",
                harm: Harm::Availability,
                section: "§5.3",
            },
            Self::LeadWithStalledDisk => &Facts {
                name: "lead-with-stalled-disk",
                statement: "A leader continues to lead although its disk has stalled.",
                rule: "A leader with a stalled disk steps down if the others can continue without it.",
                harm: Harm::Availability,
                section: "dissertation §6.2",
            },
            Self::DropCorruptTail => &Facts {
                name: "drop-corrupt-tail",
                statement: "A server deletes the damaged end of its log and starts without it.",
                rule: "A server with a damaged log does not start, and reports the damage.",
                harm: Harm::LeaderCompleteness,
                section: "Figure 2",
            },
            Self::RemovedLeaderStays => &Facts {
                name: "removed-leader-stays",
                statement: "A removed leader continues to lead.",
                rule: "A removed leader steps down when its removal is committed.",
                harm: Harm::Availability,
                section: "dissertation §4.2.2",
            },
            Self::LeaveJointTwice => &Facts {
                name: "leave-joint-twice",
                statement: "A new leader leaves a joint membership that the previous leader has already left.",
                rule: "A joint membership is left only once, even if the leader changes.",
                harm: Harm::OneChangeAtATime,
                section: "dissertation §4.3",
            },
            Self::TransferToLaggard => &Facts {
                name: "transfer-to-laggard",
                statement: "A leader transfers its leadership to a server that lacks part of the log.",
                rule: "A leader transfers its leadership only to a server that has the whole log.",
                harm: Harm::Availability,
                section: "dissertation §3.10",
            },
            Self::EchoOldRound => &Facts {
                name: "echo-old-round",
                statement: "A follower that rejects an old message confirms its heartbeat round.",
                rule: "Only replies to messages of the current term confirm a heartbeat round.",
                harm: Harm::StaleRead,
                section: "dissertation §6.4",
            },
            Self::MixSnapshots => &Facts {
                name: "mix-snapshots",
                statement: "A new snapshot overwrites a complete one that is not installed yet.",
                rule: "A follower installs a complete snapshot before it receives the next one.",
                harm: Harm::StateMachineSafety,
                section: "§7",
            },
            Self::ForgetTransferRestart => &Facts {
                name: "forget-transfer-restart",
                statement: "A leader never resends the parts of a snapshot that a follower has lost.",
                rule: "A leader restarts the transfer of a snapshot if the follower has lost its parts.",
                harm: Harm::Availability,
                section: "§7",
            },
            Self::WaitForLaterEntries => &Facts {
                name: "wait-for-later-entries",
                statement: "A client learns that its proposal failed only when the log has grown past it.",
                rule: "A client learns that its proposal failed as soon as a later term commits an entry before it.",
                harm: Harm::Availability,
                section: "§5.3",
            },
            Self::LeaveRemovedWaiting => &Facts {
                name: "leave-removed-waiting",
                statement: "The members do not tell a removed server about its removal.",
                rule: "The members tell a removed server about its removal.",
                harm: Harm::Availability,
                section: "dissertation §4.2.3",
            },
            Self::InsistOnPriority => &Facts {
                name: "insist-on-priority",
                statement: "A server with high priority refuses all other candidates, even if it cannot win.",
                rule: "A server with high priority votes for others after it has failed to win.",
                harm: Harm::Availability,
                section: "§5.2",
            },
            Self::ForgetOldestRounds => &Facts {
                name: "forget-oldest-rounds",
                statement: "Many reads make a leader forget the heartbeats that renew its lease.",
                rule: "A leader remembers its oldest heartbeats until a majority replies.",
                harm: Harm::Availability,
                section: "dissertation §6.4.1",
            },
            Self::TrustEarlyClock => &Facts {
                name: "trust-early-clock",
                statement: "A lease relies on a time that was read before the message arrived.",
                rule: "A lease relies on a time that was read after the message arrived.",
                harm: Harm::StaleRead,
                section: "dissertation §6.4.1",
            },
            Self::SnapshotAgainWhileSending => &Facts {
                name: "snapshot-again-while-sending",
                statement: "A leader takes a new snapshot while a follower is still receiving the last one.",
                rule: "A leader takes no new snapshot while a follower is still receiving the last one.",
                harm: Harm::Availability,
                section: "§7",
            },
            Self::ForgetVoteOnStepDown => &Facts {
                name: "forget-vote-on-step-down",
                statement: "A server that becomes a follower within its term forgets its vote.",
                rule: "A server votes only once per term.",
                harm: Harm::ElectionSafety,
                section: "§5.2",
            },
            Self::ResendSlowChunks => &Facts {
                name: "resend-slow-chunks",
                statement: "A leader sends a part of a snapshot again because the reply is late.",
                rule: "A leader asks for the number of received bytes before it sends a part of a snapshot again.",
                harm: Harm::Availability,
                section: "§7",
            },
            Self::CountUnappliedBytes => &Facts {
                name: "count-unapplied-bytes",
                statement: "A server takes a snapshot because of entries that the snapshot cannot cover yet.",
                rule: "Only applied entries count towards the next snapshot.",
                harm: Harm::Availability,
                section: "§7",
            },
            Self::BelieveOldRemoval => &Facts {
                name: "believe-old-removal",
                statement: "A server that was added again believes that it is still removed.",
                rule: "A server that a leader sends entries to is a member.",
                harm: Harm::Availability,
                section: "dissertation §4.1",
            },
            Self::CountVoterWithoutLog => &Facts {
                name: "count-voter-without-log",
                statement: "A leader accepts new voters that cannot store entries yet.",
                rule: "A leader accepts new voters only if a majority can store new entries at once.",
                harm: Harm::Availability,
                section: "dissertation §4.2.1",
            },
            Self::CallDemotedRemoved => &Facts {
                name: "call-demoted-removed",
                statement: "A leader that becomes a learner behaves as if it were removed.",
                rule: "A learner is a member: it gets the log, and reports the outcome of its proposals.",
                harm: Harm::Availability,
                section: "dissertation §4.2.2",
            },
            Self::ForgetRemoval => &Facts {
                name: "forget-removal",
                statement: "A removed server forgets its removal when it restarts.",
                rule: "A server that is not in its own membership asks the members whether it was removed.",
                harm: Harm::Availability,
                section: "dissertation §4.2.3",
            },
            Self::AskOnceForSnapshot => &Facts {
                name: "ask-once-for-snapshot",
                statement: "After a failed snapshot, a server never takes another one.",
                rule: "A server repeats a snapshot that has failed.",
                harm: Harm::Availability,
                section: "§7",
            },
            Self::CommitWithoutMajority => &Facts {
                name: "commit-without-majority",
                statement: "A leader commits an entry as soon as it has the entry itself.",
                rule: "A leader commits an entry only when a majority of the servers has it.",
                harm: Harm::LeaderCompleteness,
                section: "§5.3",
            },
            Self::WinWithoutMajority => &Facts {
                name: "win-without-majority",
                statement: "A candidate wins with half of the votes, rounded down: with two of five.",
                rule: "A candidate needs the votes of a majority.",
                harm: Harm::ElectionSafety,
                section: "§5.2",
            },
            Self::SkipPreviousEntry => &Facts {
                name: "skip-previous-entry",
                statement: "A follower accepts new entries even if its entry before them differs from the leader’s.",
                rule: "A follower accepts new entries only if its entry before them is the same as the leader’s.",
                harm: Harm::StateMachineSafety,
                section: "§5.3",
            },
            Self::ObeyEarlierTerms => &Facts {
                name: "obey-earlier-terms",
                statement: "A server accepts the entries of a leader of an earlier term.",
                rule: "A server rejects the entries of a leader of an earlier term.",
                harm: Harm::LeaderCompleteness,
                section: "§5.1",
            },
        }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
