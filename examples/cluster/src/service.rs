//! A server: it answers the requests of clients.

use std::sync::Arc;
use std::time::Duration;

use raftarium::wire::{ANSWER_MAX, Client};
use raftarium::{Agreement, Error, Peer, Raft, Result, Status};
use raftarium_core::sessions::{Envelope, Request as SessionRequest, SessionId};
use raftarium_core::{LogIndex, NodeId, Role};

use crate::commands::Options;
use crate::request::{Answer, Applied, Request};
use crate::store::{Response, Values};

/// Runs a server. Returns only after an error.
pub(crate) fn run(options: &Options, id: NodeId) -> Result<()> {
    let address = options.servers.get(&id).ok_or_else(|| format!("{id} is not among --servers"))?;
    let raft = Raft::<Values>::options()
        .identity(options.identity(id), options.cluster)
        .addresses(options.servers.clone())
        .snapshot_after(options.snapshot_after.get())
        // The client repeats its request after this time.
        .call_timeout(ANSWER_MAX - Duration::from_millis(200))
        .clients(Arc::new(serve))
        .open(options.folder(id))?;
    println!("{id} serves at {address}");
    match raft.ended() {
        Err(Error::Stopped(why)) => Err(why.to_string().into()),
        ended => Ok(ended?),
    }
}

/// Answers the requests of a client until its connection ends.
fn serve(raft: &Raft<Values>, client: &Client<'_>) {
    while let Ok(request) = client.receive() {
        let answer = answer(raft, request).unwrap_or_else(|error| match error {
            Error::Refused(why) => Answer::Refused(why.to_string()),
            error => Answer::Again(error.to_string()),
        });
        if client.send(&answer).or_else(|error| client.send(&Answer::Refused(error.to_string()))).is_err() {
            return;
        }
    }
}

pub(crate) fn answer(raft: &Raft<Values>, request: Request) -> Result<Answer, Error> {
    Ok(match request {
        Request::Propose(envelope) => match Envelope::decode(envelope) {
            Ok(envelope) => match apply(raft, envelope.request) {
                Err(Error::Session(error)) => Answer::Applied(Applied::Refused(error.to_string())),
                applied => Answer::Applied(applied?),
            },
            Err(error) => Answer::Refused(error.to_string()),
        },
        Request::Get(key) => Answer::Value(raft.read(move |values, _| values.get(&key).cloned()).wait()?),
        Request::Dump => {
            let sorted =
                |values: &Values| values.sorted().iter().map(|(key, value)| format!(" {key}={value}")).collect();
            let (applied, values) = raft.read_here(move |values, at| (at.index, sorted(values))).wait()?;
            Answer::Text(describe(&raft.status().wait()?, applied, values))
        }
        Request::ChangeMembers { old, new } => {
            let new = new.map(|(id, address)| (id.0, Peer::from(address)));
            let voters = raft.change_members(old.map(|id| id.0), new).wait()?;
            Answer::Voters(voters.into_iter().map(NodeId).collect())
        }
        Request::Compare => match raft.compare().wait()?.agreement {
            unsure @ Agreement::CannotTell(_) => Answer::Unsure(unsure.to_string()),
            agreement => Answer::Text(agreement.to_string()),
        },
        Request::Unused4 => Answer::Refused("the servers do not know this request".into()),
        Request::Prioritize(priority) => {
            raft.prioritize(priority).wait()?;
            Answer::Text("ok".into())
        }
    })
}

fn apply(raft: &Raft<Values>, request: SessionRequest) -> Result<Applied, Error> {
    Ok(match request {
        SessionRequest::Open => Applied::Opened(SessionId(LogIndex(raft.open_session().wait()?))),
        SessionRequest::KeepAlive { session } => {
            raft.keep_session(session.0.0).wait()?;
            Applied::Done
        }
        SessionRequest::Close { session } => {
            raft.close_session(session.0.0).wait()?;
            Applied::Done
        }
        SessionRequest::Command { session, sequence, command, .. } => match postcard::from_bytes(&command) {
            Ok(command) => Applied::Answered(raft.apply_once(session.0.0, sequence.0, command).wait()?),
            Err(_) => Applied::Answered(Response::Refused("the servers do not know this command".into())),
        },
    })
}

fn describe(status: &Status, applied: u64, values: String) -> String {
    let role = match status.role {
        _ if status.is_removed => "removed",
        Role::Leader => "leads",
        Role::Follower | Role::PreCandidate | Role::Candidate => "follows",
    };
    let voters = status.members.iter().filter(|member| member.is_voter).map(|member| format!("S{}", member.id));
    format!("{role}, voters {}, applied {applied}:{values}", voters.collect::<Vec<_>>().join(","))
}
