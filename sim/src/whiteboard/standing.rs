//! Words the standing of an entry: whether it can be lost, and whether it is committed.

use alloc::format;
use alloc::string::String;

use crate::model::reason::COMMIT_RULE;
use crate::outlook::Fate;

/// The facts about one entry.
#[derive(Clone, Copy)]
pub(super) struct Standing {
    pub(super) fate: Fate,
    pub(super) commit: Commit,
    pub(super) is_on_majority: bool,
    /// Whether the entry may also be in logs that the text doesn't show.
    pub(super) may_have_more_copies: bool,
    pub(super) has_changed_rule: bool,
    /// Whether the text marks a leader, or a crashed server that may have been the leader.
    pub(super) has_stated_role: bool,
}

/// Whether an entry is committed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Commit {
    /// The commit index of a server covers the entry.
    Counted,
    /// The entry is committed, but no commit index shows that.
    Unnoticed,
    /// A leader may have committed the entry before the start.
    Undecided,
    No,
}

impl Standing {
    const fn is_committed(self) -> bool {
        matches!(self.commit, Commit::Counted | Commit::Unnoticed)
    }

    /// Answers "Can this entry be lost?", after the name of the entry.
    pub(super) const fn verdict(self) -> &'static str {
        match self.fate {
            Fate::Safe if self.is_committed() => "is committed, and safe",
            Fate::Safe => "is safe: no leader can replace it",
            Fate::Open if self.may_have_more_copies => "can be lost if the unknown logs are empty",
            Fate::Doomed if self.may_have_more_copies => "is doomed if the unknown logs are empty",
            Fate::Open if self.is_on_majority => "is on a majority, and can still be lost",
            Fate::Open => "is not committed, and can still be lost",
            Fate::Doomed => "is doomed: it can never be committed",
            Fate::Unknown if self.is_committed() => "is committed, but the whiteboard can't tell whether it is safe",
            Fate::Unknown if self.has_changed_rule => "may not be safe with a changed rule: ask “What goes wrong?”",
            Fate::Unknown => "has a fate that the whiteboard can't tell",
        }
    }

    /// Answers "Is this entry committed?", after the name of the entry.
    pub(super) const fn verdict_on_commit(self) -> &'static str {
        match (self.commit, self.fate) {
            (Commit::Undecided, Fate::Safe) => "is safe, but the logs can't tell whether it is committed",
            (Commit::Undecided, _) => "may be committed: the logs can't tell",
            (Commit::No, Fate::Safe) => "is not committed yet, but it is safe",
            (Commit::No, Fate::Open) if self.is_on_majority => {
                "is not committed: it is on a majority, and can still be lost"
            }
            (Commit::No, Fate::Unknown) => "is not committed",
            _ => self.verdict(),
        }
    }

    /// Tells why the entry is committed, or why not.
    pub(super) fn commitment(self) -> String {
        match (self.commit, self.fate) {
            (Commit::Counted, _) => {
                "A leader has counted enough copies, so the servers that know this may apply the entry.".into()
            }
            (Commit::Unnoticed, _) => String::from(
                "A leader has copied an entry of its own term to a majority, which commits that entry and all earlier \
                 entries (§5.3). The servers may not know this yet, and apply the entry only when they do.",
            ),
            (Commit::Undecided, Fate::Safe) => format!(
                "Safe is not the same as committed. The logs don't show whether a leader has copied this entry, or a \
                 later entry, to a majority during the entry's own term (§5.4.2). It helps to state {}.",
                if self.has_stated_role { "a commit index" } else { "the leader" }
            ),
            (Commit::Undecided, _) if self.may_have_more_copies => {
                "Without all logs, the whiteboard can't tell whether it is committed.".into()
            }
            (Commit::No, Fate::Safe) => {
                format!("Safe is not yet committed, so no server may apply it (§5.4.2). {COMMIT_RULE}")
            }
            (Commit::No, Fate::Open) if self.is_on_majority => format!("It is not committed (§5.4.2). {COMMIT_RULE}"),
            (Commit::No, Fate::Open | Fate::Doomed) => "It is not committed, so no server has applied it.".into(),
            (Commit::Undecided | Commit::No, _) => String::new(),
        }
    }
}
