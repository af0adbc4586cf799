//! Writes messages with the fields of Figure 2, as `raftarium check` reads them. `tests/tests/check` also uses this file.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use raftarium_core::{AppendReply, Ballot, Body, Entry, Message, NodeId, Payload};

pub(crate) fn numbers(servers: &[NodeId]) -> Vec<u64> {
    servers.iter().map(|id| id.0).collect()
}

fn entry(entry: &Entry) -> String {
    let mut hasher = DefaultHasher::new();
    entry.payload.hash(&mut hasher);
    let voters = match &entry.payload {
        Payload::Membership(members) => format!(r#","Voters":{:?}"#, numbers(members.voters())),
        Payload::NoOp | Payload::Command(_) => String::new(),
    };
    format!(r#"{{"Term":{},"Command":{}{voters}}}"#, entry.id.term, hasher.finish())
}

/// Returns the fields of a line. `None` for messages that the format does not have.
pub(crate) fn fields(message: &Message) -> Option<String> {
    let (rpc, part, fields) = match &message.body {
        Body::VoteRequest(it) if it.ballot != Ballot::PreVote => {
            ("RequestVote", "args", format!(r#","LastLogIndex":{},"LastLogTerm":{}"#, it.last.index, it.last.term))
        }
        Body::VoteReply(it) if !it.pre_vote => ("RequestVote", "reply", format!(r#","VoteGranted":{}"#, it.granted)),
        Body::AppendRequest(it) => {
            let entries = it.entries.iter().map(entry).collect::<Vec<_>>().join(",");
            let before = format!(r#""PrevLogIndex":{},"PrevLogTerm":{}"#, it.prev.index, it.prev.term);
            ("AppendEntries", "args", format!(r#",{before},"Entries":[{entries}],"LeaderCommit":{}"#, it.commit))
        }
        Body::AppendReply(AppendReply::Accepted { matched, .. }) => {
            ("AppendEntries", "reply", format!(r#","Success":true,"MatchIndex":{matched}"#))
        }
        Body::AppendReply(AppendReply::Rejected { .. }) => ("AppendEntries", "reply", r#","Success":false"#.to_owned()),
        Body::SnapshotChunk(it) => (
            "InstallSnapshot",
            "args",
            format!(r#","LastIncludedIndex":{},"LastIncludedTerm":{}"#, it.last.index, it.last.term),
        ),
        Body::TimeoutNow => ("TimeoutNow", "args", String::new()),
        _ => return None,
    };
    Some(format!(r#""to":{},"rpc":"{rpc}","{part}":{{"Term":{}{fields}}}"#, message.to.0, message.term))
}
