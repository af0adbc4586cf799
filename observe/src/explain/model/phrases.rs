//! The words by which the causes tell lines with the same fact apart.

use crate::explain::model::record::Record;

/// A detail in the line of a fact.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Phrase {
    /// An alarm of etcd is on.
    Alarm,
    /// The error of Vault is about its audit log.
    Audit,
    /// A leader changes the list of members.
    ChangesMembers,
    /// The recovery from peers.json fails.
    FailedRecovery,
    /// A program writes this only when its start fails.
    FailedStart,
    /// Somebody else takes a failed server out of the gossip.
    ForcedLeave,
    /// etcd starts with `--force-new-cluster`, which makes it the only member.
    ForcesAlone,
    /// etcd gets a message that only a leader sends.
    FromLeader,
    /// A server of Consul or Nomad joins the gossip.
    JoinsGossip,
    /// Two IDs differ.
    Mismatch,
    /// The server isn't set up for TLS.
    NoTls,
    /// A server finds no vote for itself in its list of members.
    NoVoter,
    /// etcd can't open its database.
    OpensDatabase,
    /// Go reads beyond the memory that it has.
    OutOfBounds,
    /// Go's runtime, or a logger at its highest level, ends the program.
    Panic,
    /// etcd reports the start of an alarm. The same releases report its end.
    RaisesAlarm,
    /// The other end has refused the handshake of TLS.
    RefusedByPeer,
    /// A leader of HashiCorp sends entries or a heartbeat to a follower.
    Replication,
    /// Two servers of Consul or Nomad have the same name.
    SameName,
    /// Vault names its seal.
    Seal,
    /// A signal ends the program.
    Signal,
    /// systemd reports the end of a program. It also does so after a planned stop.
    Unit,
    /// A candidate counts a vote.
    Vote,
    /// A candidate's request for a vote fails.
    VoteRequest,
}

/// A program ends after these messages, although their level is lower.
pub(crate) const GIVES_UP: [&str; 3] = ["Error starting agent", "failed to verify flags", "error verifying flags"];

impl Phrase {
    fn words(self) -> &'static [&'static str] {
        match self {
            Self::Alarm => &["alarm", "corrupt cluster"],
            Self::Audit => &["failed to audit "],
            Self::ChangesMembers => &["updating configuration"],
            Self::FailedRecovery => &["recovery failed"],
            Self::FailedStart => &GIVES_UP,
            Self::ForcedLeave => &["(forced)"],
            Self::ForcesAlone => &["forcing restart"],
            Self::FromLeader => &["a MsgApp message", "a MsgHeartbeat message", "a MsgSnap message"],
            Self::JoinsGossip => &["EventMemberJoin"],
            Self::Mismatch => &["mismatch"],
            Self::NoTls => &["not configured for TLS", "no certificates configured"],
            Self::NoVoter => &["stable configuration"],
            Self::OpensDatabase => &["failed to open database", "cannot open database"],
            Self::OutOfBounds => &["fatal error: fault", "out of range"],
            Self::Panic => &["panic", "fatal error"],
            Self::RaisesAlarm => &["alarm raised", " raised by peer"],
            Self::RefusedByPeer => &["remote error: tls"],
            Self::Replication => &["to heartbeat to", "appendEntries to", "AppendEntries to"],
            Self::SameName => &["name conflicts"],
            Self::Seal => &["sealed"],
            Self::Signal => &["SIG"],
            Self::Unit => &[".service: "],
            Self::Vote => &["Vote granted", "vote granted"],
            Self::VoteRequest => &["requestVote RPC", "RequestVote RPC"],
        }
    }
}

impl Record {
    pub(crate) fn has(&self, phrase: Phrase) -> bool {
        // Consul and Nomad print each error of their start after an arrow.
        matches!(phrase, Phrase::FailedStart) && self.text.starts_with("==> ")
            || phrase.words().iter().any(|words| self.text.contains(words))
    }
}
