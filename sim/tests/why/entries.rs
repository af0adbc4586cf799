//! The sentences about entries: copies, commitment, disks and state machines.

use raftarium_sim::core::{EntryId, Event, LogIndex, Mistake, NodeId, Progress, ProgressState, Role, Term};
use raftarium_sim::{Command, PacketClass, PacketKind, ServerView, TraceEvent};

use super::facts::Facts;
use super::sentences::{Case, Kind, at, has_count};
use super::template::Found;

pub(super) const KINDS: &[Kind] = &[
    // Commitment.
    ("{s} sees entry {n} confirmed on {*}, less than a majority (§5.3).", tally),
    ("{s} sees entry {n} confirmed on {*}, but each group needs a majority (§6).", tally),
    ("{s} sees entry {n} confirmed on {*}, and the entry is from its own term {n} ({*}).", |case, found| {
        tally(case, found) && it(case).term.0 == found.n(1) && leads_in(case, found.s(0), found.n(1))
    }),
    (
        "{s} sees entry {n} confirmed on {*}, but the entry is from term {n}, not from its own term {n} ({*}).",
        |case, found| {
            let is_true = tally(case, found) && it(case).term.0 == found.n(1) && leads_in(case, found.s(0), found.n(2));
            case.has_majority = true;
            is_true && found.n(1) < found.n(2)
        },
    ),
    ("{s} knows of enough copies, and will commit the entry next.", |case, found| {
        leads(case, found.s(0)) && case.facts.server(found.s(0)).commit < it(case).index
    }),
    ("Another entry is committed at index {n}, as {s} knows. There can be only one (§5.4.3).", |case, found| {
        let theirs = at(case.facts, found.s(0), found.n(0));
        theirs.is_some_and(|theirs| theirs != it(case)) && case.facts.server(found.s(0)).commit.0 >= found.n(0)
    }),
    ("Only {S} {*} this entry of term {n} in the log.", |case, found| {
        case.facts.holders(it(case)) == found.all(0) && it(case).term.0 == found.n(0)
    }),
    ("Only {S} {*} it in the log.", |case, found| case.facts.holders(it(case)) == found.all(0)),
    ("It is committed. {s} knows it, but {s} does not know it yet.", |case, found| {
        let knows = |id| case.facts.server(id).commit >= it(case).index;
        knows(found.s(0)) && !knows(found.s(1)) && case.facts.has(found.s(0), it(case))
    }),
    ("A follower learns the commit index with the next message from its leader (§5.3).", |_, _| true),
    ("Messages from the leader, {s}, do not reach {s}: the network is cut there.", |case, found| {
        leads(case, found.s(0)) && case.facts.is_cut(found.s(0), found.s(1)) && is_command(case)
    }),
    ("Only a leader can commit entries (§5.3), and there is no leader now; {S} {*} it.", |case, found| {
        !case.facts.view.servers.iter().any(|server| server.role == Some(Role::Leader))
            && case.facts.holders(it(case)) == found.all(0)
    }),
    ("{s} is the leader of term {n}, and has an entry of term {n} at index {n} instead (§5.3).", |case, found| {
        let theirs = at(case.facts, found.s(0), found.n(2));
        leads_in(case, found.s(0), found.n(0))
            && theirs.is_some_and(|theirs| theirs.term.0 == found.n(1) && theirs != it(case))
    }),
    ("{s} is the leader of term {n}, and has the committed entry {n} in its snapshot.", |case, found| {
        leads_in(case, found.s(0), found.n(0)) && case.facts.server(found.s(0)).base.index.0 >= found.n(1)
    }),
    ("{s} is the leader of term {n}, but does not have entry {n}, so it cannot commit it (§5.3).", |case, found| {
        leads_in(case, found.s(0), found.n(0)) && !case.facts.has(found.s(0), it(case))
    }),
    ("{s} has been elected leader of term {n}, which {s} does not know yet. It also has the entry.", |case, found| {
        newer(case, found) && case.facts.has(found.s(0), it(case))
    }),
    (
        "{s} has been elected leader of term {n}, which {s} does not know yet. It has another entry there (§5.3).",
        |case, found| {
            let theirs = at(case.facts, found.s(0), it(case).index.0);
            newer(case, found) && theirs.is_some_and(|theirs| theirs != it(case))
        },
    ),
    (
        "{s} has been elected leader of term {n}, which {s} does not know yet. It does not have the entry.",
        |case, found| newer(case, found) && at(case.facts, found.s(0), it(case).index.0).is_none(),
    ),
    (
        "An entry of an earlier term is committed once {s} commits entry {n}, its first of term {n} (§5.4.2).",
        |case, found| {
            let is_earlier = it(case).term.0 < found.n(1);
            let first = first_of_term(case, found.s(0));
            if case.has_majority {
                case.entry = first;
            }
            is_earlier && first.is_some_and(|first| (first.index.0, first.term.0) == (found.n(0), found.n(1)))
        },
    ),
    ("An entry of an earlier term is committed once {s} commits an entry of term {n} (§5.4.2).", |case, found| {
        it(case).term.0 < found.n(0) && first_of_term(case, found.s(0)).is_none()
    }),
    // The future. `tests/whiteboard/runs.rs` compares these claims with the rest of the run.
    ("The entry is safe all the same: no server without it can win an election (§5.4.1).", |case, _| {
        let voters =
            case.facts.view.servers.iter().map(|server| server.membership.voters().len()).filter(|voters| *voters > 0);
        2 * case.facts.holders(it(case)).len() >= voters.min().unwrap_or(0)
    }),
    ("The entry can never be committed: no server with it can win an election (§5.4.1).", |case, _| {
        let is_newer =
            |server: &&ServerView| server.log.last().map_or(server.base, |last| last.id).term > it(case).term;
        let mut with_newer_log = case.facts.view.servers.iter().filter(is_newer);
        with_newer_log.any(|server| server.log.iter().all(|entry| entry.id != it(case)))
    }),
    ("The entry can still be lost: {s} can become leader without it (§5.4.1).", |case, found| {
        !case.facts.has(found.s(0), it(case)) || !case.facts.has_on_disk(found.s(0), it(case))
    }),
    // Missing copies.
    ("{S} {*} paused and cannot process messages.", |case, found| {
        found.all(0).iter().all(|id| case.facts.server(*id).paused)
            && case.may_show(|what| matches!(what, TraceEvent::Commanded(Command::Pause { .. })))
    }),
    ("Messages from {s} do not reach {S}: the network is cut there.", |case, found| {
        found.all(1).iter().all(|to| case.facts.is_cut(found.s(0), *to)) && is_command(case)
    }),
    ("The network holds all messages from {s} to {S}.", |case, found| {
        found.all(1).iter().all(|to| is_clogged(case.facts, found.s(0), *to)) && is_command(case)
    }),
    ("The network blocks entries from {s} to {S}.", |case, found| {
        let blocks = |to: &NodeId| {
            let mut links = case.facts.view.links.iter();
            links.any(|link| (link.from, link.to) == (found.s(0), *to) && link.filtered.contains(&PacketClass::Append))
        };
        found.all(1).iter().all(blocks) && is_command(case)
    }),
    ("{S} {*} it on disk, but cannot tell {s}: the network is cut in that direction.", |case, found| {
        on_disk(case, found) && found.all(0).iter().all(|from| case.facts.is_cut(*from, found.s(1)))
    }),
    ("{S} {*} it on disk, but the network holds all messages to {s}.", |case, found| {
        on_disk(case, found) && found.all(0).iter().all(|from| is_clogged(case.facts, *from, found.s(1)))
    }),
    ("{S} {*} in the higher term {n}, so messages from {s} are rejected (§5.1).", |case, found| {
        let term = case.facts.server(found.s(1)).term;
        let above = |id: &NodeId| case.facts.server(*id).term.0 == found.n(0) && found.n(0) > term.0;
        found.all(0).iter().all(above)
    }),
    ("{S} {*} lost acknowledged entries, so the copies there do not count.", |case, found| {
        case.shows(|what| {
            matches!(what, TraceEvent::Node { event: Event::PeerLostData { peer, .. }, .. } if found.all(0).contains(peer))
        })
    }),
    ("{S} {*} it in memory, but not on disk yet.", |case, found| in_memory(case, found)),
    ("{S} {*} it in memory, but the disk is stalled.", |case, found| {
        in_memory(case, found) && found.all(0).iter().all(|id| case.facts.server(*id).disk.stalled)
    }),
    ("{S} {*} it on disk, and the reply arrives at {s} at {t}.", |case, found| {
        on_disk(case, found) && found.all(0).iter().all(|from| flies(case, *from, found.s(1)))
    }),
    ("{S} {*} it on disk, but {s} does not know it until the next reply.", |case, found| on_disk(case, found)),
    ("It is on its way to {S}, and arrives at {t}.", |case, found| {
        found.all(0).iter().all(|to| carries(case, *to) && !case.facts.has(*to, it(case)))
            && (case.record.is_some() || case.cause.at.is_some_and(|at| Facts::is_told(found.n(0), at)))
    }),
    ("The message with this entry for {S} is held.", |case, found| found.all(0).iter().all(|to| carries(case, *to))),
    ("{S} {*} so far behind that the leader must first send a snapshot (§7).", |case, found| {
        found.all(0).iter().all(|id| matches!(progress(case, *id), Some(ProgressState::Snapshot { .. })))
    }),
    ("{s} does not know yet where its log matches the log of {S} (§5.3).", |case, found| {
        found.all(1).iter().all(|id| matches!(progress(case, *id), Some(ProgressState::Probe { .. })))
    }),
    ("{s} has sent it to {S}, but it has not arrived. {s} will send it again (§5.3).", |case, found| {
        let lacks = |to: &NodeId| !case.facts.has(*to, it(case)) && next(case, *to) > Some(it(case).index);
        leads(case, found.s(0)) && found.all(1).iter().all(lacks)
    }),
    ("{s} has not sent it to {S} yet.", |case, found| {
        let lacks = |to: &NodeId| !case.facts.has(*to, it(case)) && next(case, *to) <= Some(it(case).index);
        leads(case, found.s(0)) && found.all(1).iter().all(lacks)
    }),
    // Followers that lag behind.
    ("From entry {n} on, the log of {s} differs from the log of {s}, the leader of term {n}.", |case, found| {
        let (own, theirs) = (at(case.facts, found.s(0), found.n(0)), at(case.facts, found.s(1), found.n(0)));
        (case.entry, case.leader) = (theirs, Some(found.s(1)));
        own != theirs && theirs.is_some() && leads_in(case, found.s(1), found.n(1))
    }),
    (
        "The log of {s} ends at {n}, but the log of {s}, the leader of term {n}, ends at {n}: {n} {*} missing.",
        |case, found| {
            let last = |id| {
                let server: &ServerView = case.facts.server(id);
                server.log.last().map_or(server.base.index.0, |last| last.id.index.0)
            };
            let ends = last(found.s(0)) == found.n(0) && last(found.s(1)) == found.n(2);
            // The leader may have some of the missing entries only in its snapshot.
            let mut log = case.facts.server(found.s(1)).log.iter().map(|entry| entry.id);
            (case.entry, case.leader) = (log.find(|id| !case.facts.has(found.s(0), *id)), Some(found.s(1)));
            ends && found.n(2) - found.n(0) == found.n(3) && leads_in(case, found.s(1), found.n(1))
        },
    ),
    // Disks and state machines.
    ("{s} has entry {n} in memory, and has not started to write it.", |case, found| {
        is_unsaved(case, found) && case.facts.server(found.s(0)).writes == 0
    }),
    ("{s} has entry {n} in memory, and its disk has not finished writing it.", |case, found| {
        is_unsaved(case, found) && case.facts.server(found.s(0)).writes > 0
    }),
    ("The disk of {s} is stalled, and finishes no writes.", |case, found| case.facts.server(found.s(0)).disk.stalled),
    ("The disk of {s} is slower than at the start.", |case, found| {
        let (now, usual) = (case.facts.server(found.s(0)).disk, case.facts.timeline.setup().disk);
        now.write_max + now.sync_max > usual.write_max + usual.sync_max && is_command(case)
    }),
    ("{s} keeps its state machine in memory, and applies the log again after a restart (Figure 2).", |case, found| {
        case.facts.is_down(found.s(0))
    }),
    ("Only committed entries are applied, and {s} does not know that this one is committed (§5.3).", |case, found| {
        case.facts.server(found.s(0)).commit < it(case).index
    }),
    ("{s} knows that entry {n} is committed, but has applied its log only up to entry {n}.", |case, found| {
        let server = case.facts.server(found.s(0));
        server.commit.0 >= found.n(0) && server.applied.0 == found.n(1) && found.n(1) < found.n(0)
    }),
    ("{s} applies only entries that are on its disk, and this one is not there yet.", |case, found| {
        !case.facts.has_on_disk(found.s(0), it(case))
    }),
    ("The disk of {s} is still writing the entries from {n} on.", |case, found| {
        let first = case.facts.server(found.s(0)).log.iter().find(|entry| !entry.durable);
        first.is_some_and(|first| first.id.index.0 == found.n(0))
    }),
    // Entries that are gone.
    ("Where two logs conflict, the leader’s entries replace the follower’s.", |case, _| {
        let raftarium_sim::why::Thing::Entry { server, index } = case.question.about else { return false };
        let truncated = |event: &Event| matches!(event, Event::Truncated { first, last, .. } if (*first..=last.index).contains(&index));
        case.facts.event_before(server, case.facts.end(), truncated).is_some()
    }),
    ("A crash loses everything that is not on disk.", |_, _| true),
    ("{s} has never had an entry {n}, as far as is known. Its log ends at {n}.", |case, found| {
        let server = case.facts.server(found.s(0));
        let last = server.log.last().map_or(server.base.index, |last| last.id.index);
        last.0 == found.n(1) && found.n(0) > found.n(1) && never_had(case.facts, server.id, LogIndex(found.n(0)))
    }),
];

/// Returns the entry that the answer is about, or an entry that no server has.
fn it(case: &Case<'_>) -> EntryId {
    case.entry.unwrap_or(EntryId::new(LogIndex::MAX, Term::MAX))
}

fn leads(case: &Case<'_>, id: NodeId) -> bool {
    case.facts.role(id) == Some(Role::Leader)
}

fn leads_in(case: &Case<'_>, id: NodeId, term: u64) -> bool {
    leads(case, id) && case.facts.server(id).term.0 == term
}

fn is_command(case: &Case<'_>) -> bool {
    case.shows(|what| matches!(what, TraceEvent::Commanded(_)))
}

/// Checks who has the entry on disk, as far as the leader knows.
fn tally(case: &mut Case<'_>, found: &Found) -> bool {
    let leader = found.s(0);
    case.leader = Some(leader);
    let Some(node) = case.facts.timeline.world().node(leader) else { return false };
    let counts_memory = node.config().settings().mistakes.has(Mistake::AcknowledgeBeforeFsync);
    let index = it(case).index;
    let has_copy =
        |id| case.facts.has_on_disk(id, it(case)) || id == leader && counts_memory && case.facts.has(id, it(case));

    let acknowledged = node.followers().iter().filter(|it| it.matched() >= index && !it.has_lost_data());
    let mut with = Vec::from_iter(acknowledged.map(Progress::id));
    with.extend((counts_memory || node.durable_index() >= index).then_some(leader));
    with.retain(|id| node.membership().is_voter(*id));

    leads(case, leader)
        && index.0 == found.n(0)
        && with.iter().all(|id| has_lost(case.facts, *id) || has_copy(*id))
        && has_count(&case.cause.words, "servers", node.membership(), |id| with.contains(id))
}

/// Whether a server's disk may have lost entries that the server had acknowledged.
fn has_lost(facts: &Facts<'_>, id: NodeId) -> bool {
    let server = facts.server(id);
    server.disk.lies
        || !facts.view.violations.is_empty()
        || facts.records.iter().any(|record| {
            matches!(&record.what, TraceEvent::Commanded(Command::Wipe { server } | Command::FlipBit { server, .. })
                if *server == id)
                || matches!(&record.what, TraceEvent::Commanded(Command::SetDisk { server, settings })
                if *server == id && settings.lies)
        })
}

fn newer(case: &Case<'_>, found: &Found) -> bool {
    leads_in(case, found.s(0), found.n(0)) && case.facts.server(found.s(1)).term.0 < found.n(0)
}

/// Returns a leader's first entry of its own term.
fn first_of_term(case: &Case<'_>, leader: NodeId) -> Option<EntryId> {
    let server = case.facts.server(leader);
    server.log.iter().map(|entry| entry.id).find(|id| id.term == server.term)
}

fn is_clogged(facts: &Facts<'_>, from: NodeId, to: NodeId) -> bool {
    facts.view.links.iter().any(|link| (link.from, link.to) == (from, to) && link.clogged)
}

fn on_disk(case: &Case<'_>, found: &Found) -> bool {
    found.all(0).iter().all(|id| case.facts.has_on_disk(*id, it(case)))
}

fn in_memory(case: &Case<'_>, found: &Found) -> bool {
    found.all(0).iter().all(|id| case.facts.has(*id, it(case)) && !case.facts.has_on_disk(*id, it(case)))
}

/// Whether a packet is in flight between two servers.
fn flies(case: &Case<'_>, from: NodeId, to: NodeId) -> bool {
    let mut packets = case.facts.view.packets.iter();
    packets.any(|packet| {
        (packet.from.server(), packet.to.server()) == (Some(from), Some(to))
            && packet.lost.is_none()
            && case.cause.at == Some(packet.arrives)
    })
}

/// Whether a message that can contain the entry is in flight to `to`.
fn carries(case: &Case<'_>, to: NodeId) -> bool {
    let leader = case.leader.expect("a leader sends it");
    let mut packets = case.facts.view.packets.iter();
    packets.any(|packet| {
        (packet.from.server(), packet.to.server()) == (Some(leader), Some(to))
            && packet.lost.is_none()
            && matches!(packet.what.kind, PacketKind::Append { .. })
    })
}

/// Returns the next index that the leader sends to a follower.
fn next(case: &Case<'_>, id: NodeId) -> Option<LogIndex> {
    let leader = case.facts.server(case.leader?);
    leader.followers.iter().find(|follower| follower.id == id).map(|follower| follower.next)
}

/// Returns how the leader replicates to a follower.
fn progress(case: &Case<'_>, id: NodeId) -> Option<ProgressState> {
    let leader = case.facts.server(case.leader?);
    leader.followers.iter().find(|follower| follower.id == id).map(|follower| follower.state)
}

fn is_unsaved(case: &Case<'_>, found: &Found) -> bool {
    let server = case.facts.server(found.s(0));
    server.log.iter().any(|entry| entry.id.index.0 == found.n(0) && !entry.durable)
}

/// Whether a server never had an entry at an index.
fn never_had(facts: &Facts<'_>, id: NodeId, index: LogIndex) -> bool {
    let has =
        |event: &Event| matches!(event, Event::Appended { first, last } if (*first..=last.index).contains(&index));
    facts.event_before(id, facts.end(), has).is_none()
}
