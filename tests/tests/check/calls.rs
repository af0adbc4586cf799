//! Records a simulated run as the recorder for MIT's lab does: the receiver writes each request with its reply.

use std::collections::BTreeMap;

use raftarium_core::{AppendReply, Ballot, Body, Message, NodeId};
use raftarium_sim::{Address, Driver, TraceEvent, Trial};
use serde_json::{Value, json};

use crate::figure2::fields;
use crate::record::state;

/// A request that has arrived at this microsecond, and has no reply yet.
type Open = (u64, Message);

/// Whether `reply` answers `request`. One acknowledgement can answer several requests.
fn answers(reply: &Message, request: &Message) -> bool {
    let is_of_term = request.term == reply.term;
    match (&request.body, &reply.body) {
        _ if (request.from, request.to) != (reply.to, reply.from) || request.term > reply.term => false,
        (Body::VoteRequest(asked), Body::VoteReply(vote)) => {
            asked.ballot != Ballot::PreVote && !vote.pre_vote && (is_of_term || !vote.granted)
        }
        (Body::AppendRequest(asked), Body::AppendReply(AppendReply::Accepted { matched, .. })) => {
            is_of_term && asked.prev.index.0 + asked.entries.len() as u64 <= matched.0
        }
        (Body::AppendRequest(asked), Body::AppendReply(AppendReply::Rejected { prev, .. })) => {
            asked.prev.index == *prev
        }
        (Body::SnapshotChunk(chunk), Body::AppendReply(AppendReply::Accepted { matched, .. })) => {
            is_of_term && chunk.last.index <= *matched
        }
        _ => false,
    }
}

fn object(fields: &str) -> Value {
    serde_json::from_str(&format!("{{{fields}}}")).expect("JSON")
}

/// Returns the recording of a trial. The lab has no changes of the members.
pub(crate) fn record(trial: &Trial) -> String {
    let mut driver = Driver::new(trial.run.clone()).expect("a valid run");
    let (mut text, mut packets, mut open) = ("{\"test\":true}\n".to_owned(), BTreeMap::new(), Vec::<Open>::new());
    let mut events = Vec::new();
    while driver.world().violations().is_empty() && driver.step(trial.until, |record| events.push(record.what.clone()))
    {
        let (world, now) = (driver.world(), driver.world().now().as_micros());
        for event in events.drain(..) {
            match event {
                TraceEvent::Started { server, .. } => open.retain(|(_, request)| request.to != server),
                TraceEvent::Doubled { packet, copy } => {
                    packets.extend(packets.get(&packet).cloned().map(|it| (copy, it)))
                }
                TraceEvent::Delivered { packet, to: Address::Server(_) } => {
                    open.extend(packets.remove(&packet).map(|request| (now, request)));
                }
                TraceEvent::Sent { packet, .. } => {
                    let Some((message, node)) = world.message(packet).and_then(|it| Some((it, world.node(it.from)?)))
                    else {
                        continue;
                    };
                    if matches!(message.body, Body::VoteRequest(_) | Body::AppendRequest(_) | Body::SnapshotChunk(_)) {
                        packets.insert(packet, message.clone());
                    }
                    for (began, request) in open.extract_if(.., |(_, request)| answers(message, request)) {
                        let line = call(&request, message, object(&state(node)), [began, now], trial.run.setup.servers);
                        text += &format!("{line}\n");
                    }
                }
                _ => {}
            }
        }
    }
    text
}

fn call(request: &Message, reply: &Message, server: Value, times: [u64; 2], servers: u32) -> Value {
    let [mut line, reply] = [request, reply].map(|message| object(&fields(message).expect("a message of the paper")));
    let number = |NodeId(id)| id - 1;
    let sender = if matches!(request.body, Body::VoteRequest(_)) { "CandidateId" } else { "LeaderId" };
    (line["args"][sender], line["to"]) = (number(request.from).into(), number(request.to).into());
    [line["began"], line["ts"]] = times.map(|time| (1_800_000_000_000_000 + time).into());
    (line["reply"], line["boot"], line["servers"]) = (reply["reply"].clone(), server["boot"].clone(), servers.into());
    let (state, vote) = (&server["state"], server["state"]["votedFor"].as_i64().expect("a number"));
    line["state"] = json!({"currentTerm": state["currentTerm"], "votedFor": (vote - 1).max(-1), "commitIndex": state["commitIndex"]});
    line
}
