//! Records a simulated run as messages with the fields of Figure 2.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::time::Duration;

use raftarium_core::{AppendReply, Ballot, Body, Entry, Message, Node, NodeId, Payload};
use raftarium_sim::{Command, Driver, TraceEvent, Trial};

/// Returns the recording of a trial, and whether the simulator has found a broken rule.
pub(crate) fn record(trial: &Trial) -> (String, bool) {
    let mut driver = Driver::new(trial.run.clone()).expect("a valid run");
    let (mut text, mut states, mut sent) = ("{\"test\":true}\n".to_owned(), BTreeMap::new(), Vec::new());
    let mut servers: Vec<_> = (1..=trial.run.setup.servers.into()).map(NodeId).collect();
    loop {
        let (world, now) = (driver.world(), driver.world().now().as_micros());
        let mut line = |from: NodeId, fields: &str| {
            let (seconds, micros) = (now / 1_000_000, now % 1_000_000);
            writeln!(text, r#"{{"ts":{seconds}.{micros:06},"from":{},{fields}}}"#, from.0).expect("a string");
        };
        servers.dedup();
        for node in servers.drain(..).filter_map(|id| world.node(id)) {
            let state = state(node);
            if states.get(&node.id()) != Some(&state) {
                line(node.id(), &state);
                states.insert(node.id(), state);
            }
        }
        for message in sent.drain(..).filter_map(|packet| world.message(packet)) {
            fields(message).iter().for_each(|fields| line(message.from, fields));
        }
        // A broken cluster can flood its network.
        let until =
            world.violations().first().map_or(trial.until, |first| trial.until.min(first.at + Duration::from_secs(3)));
        let mut is_forged = false;
        let stepped = driver.step(until, |record| match record.what {
            // No server has sent the message of an attacker.
            TraceEvent::Commanded(Command::Attack { .. }) => is_forged = true,
            TraceEvent::Sent { packet, .. } if !is_forged => sent.push(packet),
            TraceEvent::Node { server, .. } | TraceEvent::Started { server, .. } => servers.push(server),
            _ => {}
        });
        if !stepped {
            return (text, !driver.world().violations().is_empty());
        }
    }
}

fn numbers(servers: &[NodeId]) -> Vec<u64> {
    servers.iter().map(|id| id.0).collect()
}

pub(crate) fn state(node: &Node) -> String {
    let (hard, last, members) = (node.hard_state(), node.log().last(), node.membership());
    let (boot, role, vote) = (node.boot().0, node.role(), hard.vote.map_or(-1, |vote| vote.0.cast_signed()));
    let log = format!(r#""commitIndex":{},"lastLogIndex":{},"lastLogTerm":{}"#, hard.commit, last.index, last.term);
    let voters = format!(r#""voters":{:?},"outgoing":{:?}"#, numbers(members.voters()), numbers(members.outgoing()));
    format!(
        r#""boot":{boot},"state":{{"currentTerm":{},"votedFor":{vote},"role":"{role:?}",{log},{voters}}}"#,
        hard.term
    )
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
