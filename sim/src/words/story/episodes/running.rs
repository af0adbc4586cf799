//! Words the episodes that still run, with the numbers of the current view.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Instant, NodeId, Role};

use super::ended::{MAJORITIES_OVERLAP, ONE_VOTE, ONLY_LEADERS, Words, cause, name};
use super::reader::{Campaign, Reader, Write};
use super::requests::Waiting;
use super::share::{Share, names};
use super::{Line, Topic};
use crate::model::trace::RecordId;
use crate::words::why::{Asks, Question, Thing};
use crate::world::view::{CutView, ServerView, View};

enum Running<'a> {
    Campaign(&'a Campaign),
    Request(&'a Waiting),
    Write(&'a Write),
}

struct Episode<'a> {
    began: RecordId,
    news: RecordId,
    at: Instant,
    running: Running<'a>,
}

/// Returns the sentences of the `most` latest episodes, oldest first.
pub(super) fn lines(reader: &Reader, view: &View, most: usize) -> Vec<Line> {
    let episode = |began, news, at, running| Episode { began, news, at, running };
    let campaigns = reader.campaigns.iter().map(|it| episode(it.began, it.began, it.at, Running::Campaign(it)));
    let requests = reader.requests.waiting.iter().map(|it| episode(it.began, it.began, it.at, Running::Request(it)));
    let writes = reader.writes.iter().map(|it| episode(it.began, it.news, it.at, Running::Write(it)));
    let mut episodes: Vec<Episode<'_>> = campaigns.chain(requests).chain(writes).collect();
    episodes.sort_unstable_by_key(|episode| (episode.news, episode.began));

    let line = |episode: &Episode<'_>| {
        let Words { topic, text, reason, question } = match episode.running {
            Running::Campaign(it) => campaign(it, view),
            Running::Request(it) => request(it, view),
            Running::Write(it) => write(it, view),
        }?;
        Some(Line { began: episode.began, record: episode.news, at: episode.at, topic, text, reason, question })
    };
    episodes[episodes.len().saturating_sub(most)..].iter().filter_map(line).collect()
}

fn campaign(campaign: &Campaign, view: &View) -> Option<Words> {
    let server = server(view, campaign.candidate)?;
    let (candidate, term) = (campaign.candidate, campaign.term);
    let votes = Share::of(&server.membership, |id| server.votes.iter().any(|vote| vote.from == id && vote.granted));

    let so_far = if campaign.role == Role::PreCandidate {
        format!("{candidate} asks whether it could win term {term}, and has {votes} pre-votes.")
    } else {
        format!("{candidate} wants to lead term {term}, and has {votes} votes.")
    };
    let next = if votes.is_majority() {
        "It waits for its disk.".into()
    } else {
        format!("It needs {}{}.", votes.missing(), obstacle(view, server))
    };

    let question = Question { asks: Asks::NotLeader, about: Thing::Server(candidate) };
    Some(words(format!("{so_far} {next}"), format!("{} {ONE_VOTE}", cause(campaign)), Some(question)))
}

fn request(waiting: &Waiting, view: &View) -> Option<Words> {
    let request = view.requests.iter().rfind(|request| request.id == waiting.request)?;
    let (client, name) = (request.client, name(&request.op));
    let has_leader = view.servers.iter().any(|server| server.role == Some(Role::Leader));

    let text = if has_leader {
        let receiver = server(view, request.server)?;
        let obstacle = if receiver.role == Some(Role::Leader) { obstacle(view, receiver) } else { String::new() };
        let trouble = if obstacle.is_empty() { obstacle } else { format!(", which leads{obstacle}") };
        format!("The client {client} sends {name} to {}{trouble}.", receiver.id)
    } else {
        format!("The client {client} looks for a leader to take {name}, but there is none.")
    };
    let question = Question { asks: Asks::Unanswered, about: Thing::Request(request.id) };
    Some(words(text, ONLY_LEADERS.into(), Some(question)))
}

fn write(write: &Write, view: &View) -> Option<Words> {
    let leader = server(view, write.leader)?;
    let (id, name) = (leader.id, name(&write.op));
    let copies = Share::of(&leader.membership, |voter| server(view, voter).is_some_and(|it| has(it, write.entry)));

    if leader.role != Some(Role::Leader) || leader.term != write.entry.term {
        let text =
            format!("{name} is on {copies} disks, but the term of {id} as leader is over. A later leader decides.");
        let reason =
            "A later leader that has the write commits it with an entry of its own. One without it replaces it.";
        return Some(words(text, reason.into(), None));
    }

    let text = if let Some(by) = write.replaced_by.filter(|_| !copies.is_majority()) {
        format!("{name} is on only {copies} disks, and will never commit: {by} has gone on without it.")
    } else if copies.is_majority() {
        format!("{name} is on a majority of the disks. {id} waits for the confirmations{}.", obstacle(view, leader))
    } else if copies.voters.is_empty() && obstacle(view, leader).is_empty() {
        format!("{id} adds {name} to its log, and sends copies to the others.")
    } else {
        format!("{name} is on {copies} disks. {id} needs {}{}.", copies.missing(), obstacle(view, leader))
    };
    let question = Question { asks: Asks::NotCommitted, about: Thing::Entry { server: id, index: write.entry.index } };
    Some(words(text, MAJORITIES_OVERLAP.into(), Some(question)))
}

/// Names the voters that a server can't reach, if the others are no majority: `, but can’t reach S3 and S4`.
fn obstacle(view: &View, from: &ServerView) -> String {
    let is_cut = |from, to| view.cuts.contains(&CutView { from, to });
    let runs = |id| server(view, id).is_some_and(|server| server.role.is_some() && !server.paused);
    let reaches = |id| id == from.id || runs(id) && !is_cut(from.id, id) && !is_cut(id, from.id);

    if Share::of(&from.membership, reaches).is_majority() {
        return String::new();
    }
    format!(", but can’t reach {}", names(&Share::of(&from.membership, |id| !reaches(id)).voters))
}

fn has(server: &ServerView, entry: EntryId) -> bool {
    let place = server.log.binary_search_by_key(&entry.index, |other| other.id.index);
    place.is_ok_and(|place| server.log[place].id == entry && server.log[place].durable)
}

fn server(view: &View, id: NodeId) -> Option<&ServerView> {
    view.servers.iter().find(|server| server.id == id)
}

const fn words(text: String, reason: String, question: Option<Question>) -> Words {
    Words { topic: Topic::Running, text, reason, question }
}
