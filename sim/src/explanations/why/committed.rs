//! Explains why an entry is not committed (§5.3, §5.4.2, §6).

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, LogIndex, NodeId, Role, Term};

use super::lack::lacks;
use super::look::Look;
use super::{Cause, NotSo, Thing, otherwise};
use crate::model::reason::{Reason, Share, because, section};
use crate::model::text::subject;
use crate::outlook::{self, Fate, Prospect};
use crate::world::view::{EntryView, ServerView};

/// The most direct cause comes first, and then the future of the entry.
pub(super) fn is_not(look: &Look<'_>, server: &ServerView, entry: &EntryView) -> Result<Vec<Cause>, NotSo> {
    let mut causes = obstacles(look, server, entry)?;
    let place = causes.len().min(1);
    causes.splice(place..place, future(look, server, entry));
    Ok(causes)
}

fn future(look: &Look<'_>, server: &ServerView, entry: &EntryView) -> Option<Cause> {
    let about = Thing::Entry { server: server.id, index: entry.id.index };
    let Prospect { fate, rival, .. } = (!entry.committed).then(|| outlook::entry(look.timeline, entry.id))?;
    match fate {
        Fate::Safe => Some(Cause::new(
            "The entry is safe all the same: no server without it can win an election (§5.4.1).",
            about,
        )),
        Fate::Doomed => {
            Some(Cause::new("The entry can never be committed: no server with it can win an election (§5.4.1).", about))
        }
        Fate::Open => rival.map(|rival| {
            Cause::new(
                format!("The entry can still be lost: {rival} can become leader without it (§5.4.1)."),
                Thing::Server(rival),
            )
        }),
        Fate::Unknown => None,
    }
}

fn obstacles(look: &Look<'_>, server: &ServerView, entry: &EntryView) -> Result<Vec<Cause>, NotSo> {
    let (id, place) = (entry.id, Thing::Entry { server: server.id, index: entry.id.index });
    if server.knows_committed(id.index) {
        return otherwise(format!("Entry {} is committed, and {} knows it.", id.index, server.id));
    }
    let knows = |other: &&ServerView| other.id != server.id && other.role.is_some() && other.commit >= id.index;
    if let Some(other) = look.view.servers.iter().find(|other| knows(other) && term_at(look, other, id.index).is_some())
    {
        return Ok(elsewhere(look, server, other, id));
    }
    let has = |leader: &&ServerView| term_at(look, leader, id.index) == Some(id.term);
    let Some(leader) = look.leaders().filter(has).max_by_key(|leader| leader.term) else {
        let mut causes = no_leader_has_it(look, id, place);
        causes.extend(cut_off(look, server));
        return Ok(causes);
    };
    Ok(at_leader(look, leader, id))
}

/// Explains why a leader that has an entry does not commit it, by the leader's own count of the copies.
fn at_leader(look: &Look<'_>, leader: &ServerView, id: EntryId) -> Vec<Cause> {
    let count = |index| look.node(leader.id)?.count_copies(index);
    let Some(reason @ Reason::Copies { copies, .. }) = &count(id.index) else { return Vec::new() };

    let words = format!("{} ({}).", because(leader.id, reason), section(reason));
    let began = look.last_log_event(leader.id, &|event| appended(event, id));
    let about = Thing::Entry { server: leader.id, index: id.index };
    let mut causes = Vec::from([Cause::new(words, about).when(began.as_ref())]);

    if let Some(newer) = look.leader().filter(|newest| newest.term > leader.term) {
        causes.push(outdated(look, leader, newer, id));
    }
    if id.term < leader.term {
        causes.push(of_earlier_term(look, leader));
    } else if copies.is_enough() {
        let words = format!("{} knows of enough copies, and will commit the entry next.", leader.id);
        causes.push(Cause::new(words, Thing::Server(leader.id)));
    }
    causes.extend(lacks(look, leader, &missing(leader, copies), id));

    // An old entry with enough copies waits for the copies of the leader's first own entry.
    if id.term < leader.term
        && copies.is_enough()
        && let Some(first) = first_own(look, leader)
        && let Some(Reason::Copies { copies, .. }) = count(first.index)
    {
        causes.extend(lacks(look, leader, &missing(leader, &copies), first));
    }
    causes
}

/// Returns the voters without a copy, in the groups that have too few.
fn missing(leader: &ServerView, copies: &Share) -> Vec<NodeId> {
    let membership = &leader.membership;
    let needs_new = copies.voters.counted < copies.voters.needed;
    let needs_old = copies.outgoing.is_some_and(|old| old.counted < old.needed);

    let missing = Share::of(membership, |id| {
        let is_needed =
            needs_new && membership.voters().contains(&id) || needs_old && membership.outgoing().contains(&id);
        is_needed && !copies.servers.contains(&id)
    });
    missing.servers
}

/// Returns the term of a server's entry at an index. `None` if the entry does not exist, or is in the snapshot and not
/// its last one.
fn term_at(look: &Look<'_>, server: &ServerView, index: LogIndex) -> Option<Term> {
    if server.base.index == index {
        return Some(server.base.term);
    }
    look.id_at(server, index).map(|id| id.term)
}

/// Returns a leader's first entry of its own term. No entry of another term follows it.
fn first_own(look: &Look<'_>, leader: &ServerView) -> Option<EntryId> {
    let log = look.log(leader);
    log.get(log.partition_point(|entry| entry.id.term != leader.term)).map(|entry| entry.id)
}

fn appended(event: &Event, id: EntryId) -> bool {
    matches!(event, Event::Appended { first, last } if (*first..=last.index).contains(&id.index) && last.term >= id.term)
}

/// Explains an entry at an index that `other` knows to be committed.
fn elsewhere(look: &Look<'_>, server: &ServerView, other: &ServerView, id: EntryId) -> Vec<Cause> {
    let same = term_at(look, other, id.index) == Some(id.term);
    let committed = look
        .last_log_event(other.id, &|event| matches!(event, Event::Committed { through } if through.index >= id.index));
    let there = Thing::Entry { server: other.id, index: id.index };
    if !same {
        let words = format!(
            "Another entry is committed at index {}, as {} knows. There can be only one (§5.4.3).",
            id.index, other.id
        );
        let mut causes = [Cause::new(words, there).when(committed.as_ref())].to_vec();
        let has = |other: &&ServerView| look.has(other, id);
        let holders: Vec<NodeId> = look.view.servers.iter().filter(has).map(|other| other.id).collect();
        let mine = Thing::Entry { server: server.id, index: id.index };
        let kept = look.last_log_event(server.id, &|event| appended(event, id));
        let words = format!("Only {} this entry of term {} in the log.", subject(&holders, "has", "have"), id.term);
        causes.push(Cause::new(words, mine).when(kept.as_ref()));
        causes.extend(
            look.leader().filter(|leader| leader.term > id.term).map(|leader| super::leader::elected(look, leader)),
        );
        causes.extend(cut_off(look, server));
        return causes;
    }
    let words = format!("It is committed. {} knows it, but {} does not know it yet.", other.id, server.id);
    let mut causes = [Cause::new(words, there).when(committed.as_ref())].to_vec();
    if server.role.is_none() {
        causes.extend(super::server::stopped(look, server));
        return causes;
    }
    let cut = cut_off(look, server);
    if cut.is_empty() && server.role == Some(Role::Follower) {
        let words = "A follower learns the commit index with the next message from its leader (§5.3).";
        causes.push(Cause::new(words, Thing::Server(server.id)));
    }
    causes.extend(cut);
    causes
}

/// Explains that the link from the latest leader to `server` is cut, if it is.
fn cut_off(look: &Look<'_>, server: &ServerView) -> Vec<Cause> {
    let Some(leader) = look.leader().filter(|leader| leader.id != server.id) else { return Vec::new() };
    if server.role.is_none() || !look.is_cut(leader.id, server.id) {
        return Vec::new();
    }
    let words =
        format!("Messages from the leader, {}, do not reach {}: the network is cut there.", leader.id, server.id);
    let about = Thing::Link { from: leader.id, to: server.id };
    [Cause::new(words, about).when(look.cut_by(leader.id, server.id).as_ref())].to_vec()
}

/// Explains an entry that no running leader has in its log.
fn no_leader_has_it(look: &Look<'_>, id: EntryId, place: Thing) -> Vec<Cause> {
    let has = |server: &&ServerView| look.has(server, id);
    let holders: Vec<NodeId> = look.view.servers.iter().filter(has).map(|server| server.id).collect();
    let Some(leader) = look.leader() else {
        let words = format!(
            "Only a leader can commit entries (§5.3), and there is no leader now; {} it.",
            subject(&holders, "has", "have")
        );
        let mut causes = [Cause::new(words, place)].to_vec();
        causes.extend(super::leader::none(look).unwrap_or_default());
        return causes;
    };
    let words = match look.id_at(leader, id.index) {
        Some(entry) => format!(
            "{} is the leader of term {}, and has an entry of term {} at index {} instead (§5.3).",
            leader.id, leader.term, entry.term, id.index
        ),
        None if leader.base.index >= id.index => {
            format!(
                "{} is the leader of term {}, and has the committed entry {} in its snapshot.",
                leader.id, leader.term, id.index
            )
        }
        None => format!(
            "{} is the leader of term {}, but does not have entry {}, so it cannot commit it (§5.3).",
            leader.id, leader.term, id.index
        ),
    };
    let elected = look.election_of(leader.id, leader.term);
    let mut causes = [Cause::new(words, Thing::Server(leader.id)).when(elected.as_ref())].to_vec();
    let words = format!("Only {} it in the log.", subject(&holders, "has", "have"));
    causes.push(Cause::new(words, place));
    causes
}

/// Explains that there is a newer leader, of which the leader with the entry does not know.
fn outdated(look: &Look<'_>, leader: &ServerView, newer: &ServerView, id: EntryId) -> Cause {
    let fate = match term_at(look, newer, id.index) {
        Some(term) if term == id.term => "It also has the entry.",
        Some(_) => "It has another entry there (§5.3).",
        None => "It does not have the entry.",
    };
    let words = format!(
        "{} has been elected leader of term {}, which {} does not know yet. {fate}",
        newer.id, newer.term, leader.id
    );
    Cause::new(words, Thing::Server(newer.id)).when(look.election_of(newer.id, newer.term).as_ref())
}

/// Explains that a leader counts copies only for entries of the current term.
fn of_earlier_term(look: &Look<'_>, leader: &ServerView) -> Cause {
    let elected = look.election_of(leader.id, leader.term);
    let first = first_own(look, leader);
    let until = match first {
        Some(first) => {
            format!("entry {}, its first of term {}", first.index, leader.term)
        }
        None => {
            format!("an entry of term {}", leader.term)
        }
    };
    let words = format!("An entry of an earlier term is committed once {} commits {until} (§5.4.2).", leader.id);
    let about = first.map_or(Thing::Server(leader.id), |first| Thing::Entry { server: leader.id, index: first.index });
    Cause::new(words, about).when(elected.as_ref())
}
