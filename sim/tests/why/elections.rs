//! The sentences about elections, votes and leaders.

use raftarium_sim::core::{Event, Instant, NodeId, Role, Term, Timer};
use raftarium_sim::{Address, Command, LossReason, PacketKind, Record, RecordId, ServerView, TraceEvent};

use super::facts::{Facts, is_of_leader};
use super::sentences::{Case, Kind, has_count};
use super::template::Found;

const VOTES: &str = "For term {n}, {s} has {*} votes{*} majority ({*}).";
const PRE_VOTES: &str = "For term {n}, {s} has {*} pre-votes{*} majority ({*}).";

pub(super) const KINDS: &[Kind] = &[
    (
        "{s} can't win an election now: {S} ha{*}, and the others are too few for a majority (§5.4.1).",
        |case, found| {
            let last = |id: NodeId| case.facts.server(id).log.last().map_or(case.facts.server(id).base, |last| last.id);
            found.all(1).iter().all(|voter| !last(found.s(0)).is_up_to_date_with(last(*voter)))
        },
    ),
    ("{s} is already the leader, and a leader starts no election.", |case, found| leads(case, found.s(0))),
    (
        "{s} first asks whether it could win, and needs a majority to say yes (§9.6 of the dissertation).",
        |case, found| case.facts.role(found.s(0)) == Some(Role::PreCandidate),
    ),
    (
        "{s} knows that it was removed from the cluster, so it starts no elections (§4.2.3 of the dissertation).",
        |case, found| {
            let removed = |event: &Event| matches!(event, Event::Removed { .. });
            let known = case.facts.event_before(found.s(0), case.facts.end(), removed);
            known.map(|known| known.id) == case.cause.record
        },
    ),
    // Some hosts report the events of their node later.
    ("{s} is a candidate in term {n}.", |case, found| {
        let server = case.facts.server(found.s(0));
        matches!(server.role, Some(Role::Candidate | Role::PreCandidate)) && server.term.0 == found.n(0)
    }),
    ("{s} is a learner, and only voters can become candidates (§4.2.1 of the dissertation).", |case, found| {
        case.facts.server(found.s(0)).membership.is_learner(found.s(0))
    }),
    (
        "{s} is not a member of the cluster, and only voters can become candidates (§4.2.1 of the dissertation).",
        |case, found| !case.facts.server(found.s(0)).membership.has(found.s(0)),
    ),
    (
        "Its election timer expires at {t}. If {s} does not hear from a leader before then, it becomes a candidate (§5.2).",
        |case, found| waits(case, found.s(0), found.n(0)),
    ),
    (
        "Its election timer expires at {t}. If {s} does not hear from a leader before then, it asks whether it could \
         win an election (§9.6 of the dissertation).",
        |case, found| waits(case, found.s(0), found.n(0)),
    ),
    ("{s} is a follower, and its election timer has not expired (§5.2).", |case, found| {
        case.facts.role(found.s(0)) == Some(Role::Follower)
    }),
    (
        "{s} has just heard from {s}, the leader of term {n}, and restarted its election timer (§5.2).",
        |case, found| {
            let server = case.facts.server(found.s(0));
            let (from, sent, arrived) = case.facts.heard(server.id, case.facts.end()).expect("it has heard");
            let term = case.facts.won(from, server.term).is_some_and(|won| won.id < sent.id);
            (from, server.leader) == (found.s(1), Some(from))
                && (server.term.0, Some(arrived.id)) == (found.n(0), case.cause.record)
                && term
        },
    ),
    ("{s} has voted for {s} in term {n}, and waits for the result (§5.2).", |case, found| {
        let server = case.facts.server(found.s(0));
        (server.role, server.vote, server.leader) == (Some(Role::Follower), Some(found.s(1)), None)
            && case.shows_event(
                server.id,
                |event| matches!(event, Event::VoteGranted { to, term } if (*to, term.0) == (found.s(1), found.n(0))),
            )
    }),
    ("{s} last restarted its election timer when it voted for {s} in term {n} (§5.2).", |case, found| {
        case.shows_event(
            found.s(0),
            |event| matches!(event, Event::VoteGranted { to, term } if (*to, term.0) == (found.s(1), found.n(0))),
        )
    }),
    ("{s} has started as a follower, and waits for a leader (§5.2).", |case, found| {
        let server = case.facts.server(found.s(0));
        (server.role, server.leader) == (Some(Role::Follower), None)
            && case.record.is_some_and(|started| !has_stood(case, server.id, started.id))
            && case.shows(|what| matches!(what, TraceEvent::Started { server: of, .. } if *of == server.id))
    }),
    ("{s} started the election for term {n}, and lost it (§5.2).", |case, found| {
        let term = Term(found.n(0));
        case.shows_event(found.s(0), |event| matches!(event, Event::ElectionStarted { term: of, .. } if *of == term))
            && has_lost_round(case, found.s(0))
    }),
    ("{s} started the pre-vote for term {n}, and lost it (§5.2).", |case, found| {
        let term = Term(found.n(0));
        case.shows_event(found.s(0), |event| matches!(event, Event::PreVoteStarted { term: of, .. } if *of == term))
            && has_lost_round(case, found.s(0))
    }),
    ("{s} has lost this election: without {S}, it gets no majority (§5.2).", |case, found| {
        case.facts.role(found.s(0)) == Some(Role::Candidate) && is_outvoted(case, found)
    }),
    ("{s} has lost this pre-vote: without {S}, it gets no majority (§5.2).", |case, found| {
        case.facts.role(found.s(0)) == Some(Role::PreCandidate) && is_outvoted(case, found)
    }),
    // The votes of a round.
    (VOTES, |case, found| counts(case, found, Role::Candidate)),
    (PRE_VOTES, |case, found| counts(case, found, Role::PreCandidate)),
    ("{s} has enough votes, and will lead once its own vote is on its disk (§5.2).", |case, found| {
        let server = case.facts.server(found.s(0));
        let granted = server.votes.iter().filter(|vote| vote.granted).count();
        server.role == Some(Role::Candidate) && granted > server.membership.voters().len() / 2
    }),
    ("{s} has refused.", |case, found| {
        let candidate = case.facts.server(case.candidate.expect("the votes are counted first"));
        candidate.votes.iter().any(|vote| vote.from == found.s(0) && !vote.granted)
    }),
    ("Without a majority by {t}, {s} starts a new election (§5.2).", |case, found| {
        case.facts.role(found.s(0)) == Some(Role::Candidate) && ends(case, found.s(0), found.n(0))
    }),
    ("Without a majority by {t}, {s} asks again (§5.2).", |case, found| {
        case.facts.role(found.s(0)) == Some(Role::PreCandidate) && ends(case, found.s(0), found.n(0))
    }),
    ("{s} has not asked {S} yet. It first saves its term and its vote on disk (Figure 2).", |case, found| {
        let saves = case.facts.server(found.s(0)).writes > 0;
        saves && found.all(0).len() == 1 && found.all(1).iter().all(|to| asked(case, *to).is_none())
    }),
    ("The vote request to {S} was lost, because the network was cut.", |case, found| {
        found.all(0).iter().all(|to| fate(case, *to, Way::There) == Some(Fate::Lost(LossReason::Cut)))
            && is_cutting(case)
    }),
    ("The reply from {S} was lost, because the network was cut.", |case, found| {
        found.all(0).iter().all(|to| fate(case, *to, Way::Back) == Some(Fate::Lost(LossReason::Cut)))
            && is_cutting(case)
    }),
    ("The vote request to {S} was lost.", |case, found| {
        found.all(0).iter().all(|to| matches!(fate(case, *to, Way::There), Some(Fate::Lost(_))))
    }),
    ("The reply from {S} was lost.", |case, found| {
        found.all(0).iter().all(|to| matches!(fate(case, *to, Way::Back), Some(Fate::Lost(_))))
    }),
    ("The vote request to {S} is held.", |case, found| {
        found.all(0).iter().all(|to| fate(case, *to, Way::There) == Some(Fate::Held))
    }),
    ("The reply from {S} is held.", |case, found| {
        found.all(0).iter().all(|to| fate(case, *to, Way::Back) == Some(Fate::Held))
    }),
    ("The vote request to {S} is on its way.", |case, found| {
        found.all(0).iter().all(|to| fate(case, *to, Way::There) == Some(Fate::UnderWay))
    }),
    ("The reply from {S} is on its way.", |case, found| {
        found.all(0).iter().all(|to| fate(case, *to, Way::Back) == Some(Fate::UnderWay))
    }),
    ("{S} {*} received the vote request and not replied yet.", |case, found| {
        let waits =
            |to: &NodeId| fate(case, *to, Way::There) == Some(Fate::Arrived) && fate(case, *to, Way::Back).is_none();
        found.all(0).iter().all(waits)
    }),
    ("{s} has no vote of {S}.", |case, found| {
        let votes = &case.facts.server(found.s(0)).votes;
        found.all(1).iter().all(|from| !votes.iter().any(|vote| vote.from == *from && vote.granted))
    }),
    // The reasons for an election.
    ("{s} had already started an election for term {n}, and did not win it in time.", |case, found| {
        let term = Term(found.n(0));
        case.shows_event(found.s(0), |event| matches!(event, Event::ElectionStarted { term: of, .. } if *of == term))
            && case.facts.won(found.s(0), term).is_none()
    }),
    ("{s} had already asked whether it could win term {n}, and a majority had not agreed in time.", |case, found| {
        let (id, until) = (found.s(0), case.expiry().expect("an election is explained"));
        let asked = |event: &Event| matches!(event, Event::PreVoteStarted { term, .. } if term.0 == found.n(0));
        let began = case.record.expect("it leads to the pre-vote").id;
        let won = case.facts.event_before(id, until, |event| matches!(event, Event::ElectionStarted { .. }));
        case.shows_event(id, asked) && won.is_none_or(|won| won.id < began)
    }),
    ("No server had been elected leader by then.", |case, _| {
        let until = case.expiry().expect("an election is explained");
        let mut before = case.facts.before(until);
        !before.any(|record| matches!(record.what, TraceEvent::Node { event: Event::BecameLeader { .. }, .. }))
    }),
    ("{s} last heard from {s}, which then crashed.", |case, found| {
        let Some((sent, until)) = last_heard(case, found) else { return false };
        let record = case.record.expect("it leads to the crash");
        matches!(record.what, TraceEvent::Crashed { server, .. } if server == found.s(1))
            && (sent..until).contains(&record.id)
    }),
    ("{s} last heard from {s}, which then stepped down.", |case, found| {
        last_heard(case, found).is_some_and(|span| resigns(case.facts, found.s(1), span))
    }),
    ("{s} last heard from {s}, which was then paused.", |case, found| {
        last_heard(case, found).is_some() && pauses(case, found.s(1))
    }),
    ("{s} last heard from {s}. After that, the network was cut.", |case, found| {
        last_heard(case, found).is_some_and(|span| was_cut(case, found, span))
    }),
    ("{s} last heard from {s}. After that, {n} {*} from {s} did not arrive.", |case, found| {
        last_heard(case, found).is_some_and(|span| losses(case.facts, found, span) == found.n(0))
    }),
    ("{s} last heard from {s}. After that, the next message from {s} was still on its way.", |case, found| {
        last_heard(case, found).is_some_and(|span| is_under_way(case.facts, found, span))
    }),
    ("{s} last heard from {s}, which then sent it no message in time.", |case, found| {
        last_heard(case, found).is_some_and(|span| is_quiet(case.facts, found, span))
    }),
    ("{s} had heard nothing from {s}, the leader of term {n}, which then crashed.", |case, found| {
        never_heard(case, found).is_some()
            && case.shows(|what| matches!(what, TraceEvent::Crashed { server, .. } if *server == found.s(1)))
    }),
    ("{s} had heard nothing from {s}, the leader of term {n}, which then stepped down.", |case, found| {
        never_heard(case, found).is_some_and(|span| resigns(case.facts, found.s(1), span))
    }),
    ("{s} had heard nothing from {s}, the leader of term {n}, which was then paused.", |case, found| {
        never_heard(case, found).is_some() && pauses(case, found.s(1))
    }),
    ("{s} had heard nothing from {s}, the leader of term {n}: the network was cut.", |case, found| {
        never_heard(case, found).is_some_and(|span| was_cut(case, found, span))
    }),
    ("{s} had heard nothing from {s}, the leader of term {n}: {n} {*} from {s} did not arrive.", |case, found| {
        never_heard(case, found).is_some_and(|span| losses(case.facts, found, span) == found.n(1))
    }),
    (
        "{s} had heard nothing from {s}, the leader of term {n}: the next message from {s} was still on its way.",
        |case, found| never_heard(case, found).is_some_and(|span| is_under_way(case.facts, found, span)),
    ),
    (
        "{s} had heard nothing from {s}, the leader of term {n}, which then sent it no message in time.",
        |case, found| never_heard(case, found).is_some_and(|span| is_quiet(case.facts, found, span)),
    ),
    (
        "{s} stopped sending messages to {s}, because {s} was removed from the cluster (§4.2.3 of the dissertation).",
        |case, found| {
            let until = case.expiry().expect("an election is explained");
            let since = case.record.expect("it leads to the change").id;
            case.facts.led(found.s(0), found.s(1), (since, until)).is_empty()
                && case.shows_event(
                    found.s(0),
                    |event| matches!(event, Event::MembershipChanged { membership } if !membership.has(found.s(1))),
                )
        },
    ),
    ("{s} ignored the messages from {s}, because they were from an earlier term (§5.1).", |case, found| {
        let record = case.record.expect("it leads to the first of them");
        let sent = case.facts.record(record.cause.expect("a message arrives"));
        matches!(&sent.what, TraceEvent::Sent { from: Address::Server(from), to: Address::Server(to), what, .. }
                if (*to, *from) == (found.s(0), found.s(1)) && is_of_leader(what.kind))
            && case.facts.is_refused(record)
    }),
    // Leaders.
    ("The last leader was {s}, in term {n}.", |case, found| {
        let elected = |what: &TraceEvent| matches!(what, TraceEvent::Node { event: Event::BecameLeader { .. }, .. });
        let last = case.facts.before(case.facts.end()).find(|record| elected(&record.what));
        last.map(|last| last.id) == case.cause.record && won(case, found.s(0), found.n(0))
    }),
    (
        "There has been no leader yet. Servers start as followers, and first wait for a leader before they start an \
         election (§5.2).",
        |case, _| {
            let mut all = case.facts.records.iter();
            !all.any(|record| matches!(record.what, TraceEvent::Node { event: Event::BecameLeader { .. }, .. }))
        },
    ),
    ("No server is a candidate. The next election timer to expire is that of {s}, at {t} (§5.2).", |case, found| {
        let stands = |server: &ServerView| matches!(server.role, Some(Role::Candidate | Role::PreCandidate));
        !case.facts.view.servers.iter().any(stands) && waits(case, found.s(0), found.n(0))
    }),
    ("{s} was elected leader of term {n}, and still leads (§5.2).", |case, found| {
        leads(case, found.s(0)) && won(case, found.s(0), found.n(0))
    }),
    ("{s} was elected leader of term {n} (§5.2).", |case, found| won(case, found.s(0), found.n(0))),
    (
        "{s} is the leader of the higher term {n}. {s} steps down when it learns about that term (§5.1).",
        |case, found| {
            leads(case, found.s(0)) && leads(case, found.s(1)) && won(case, found.s(0), found.n(0)) && {
                case.facts.server(found.s(1)).term.0 < found.n(0)
            }
        },
    ),
    (
        "{s} steps down only for a higher term or after its own removal, because CheckQuorum is off (§5.1).",
        |case, found| !checks_quorum(case, found.s(0)),
    ),
    ("{s} is the only voter, so it needs no replies from others.", |case, found| {
        case.facts.server(found.s(0)).membership.voters() == found.all(0)
    }),
    (
        "{s} needs regular replies from a majority (§6.2 of the dissertation). None has arrived since {*}.",
        |case, found| checks_quorum(case, found.s(0)) && replies(case, found.s(0)).is_empty(),
    ),
    (
        "{s} needs regular replies from a majority (§6.2 of the dissertation). Since {*}, {S} {*} replied.",
        |case, found| {
            checks_quorum(case, found.s(0)) && found.all(1).iter().all(|id| replies(case, found.s(0)).contains(id))
        },
    ),
    ("{S} {*} out of service, but an election needs the votes of {n} of {n} voters (§5.2).", |case, found| {
        let (out, needed, of) = (found.all(0), found.n(0), found.n(1));
        let stopped = |id: &NodeId| case.facts.is_down(*id) || case.facts.server(*id).paused;
        let group = |voters: &[NodeId]| voters.len() as u64 == of && out.iter().all(|id| voters.contains(id));
        let known = |server: &ServerView| group(server.membership.voters()) || group(server.membership.outgoing());
        out.iter().all(stopped)
            && needed == of / 2 + 1
            && of - (out.len() as u64) < needed
            && case.facts.view.servers.iter().any(known)
    }),
    (
        "{s} cannot exchange messages with {S}, and an election needs the votes of {n} of {n} voters (§5.2).",
        |case, found| {
            let (id, needed, of) = (found.s(0), found.n(0), found.n(1));
            let far = |other: &NodeId| {
                case.facts.is_down(*other)
                    || case.facts.server(*other).paused
                    || case.facts.is_cut(id, *other)
                    || case.facts.is_cut(*other, id)
            };
            found.all(1).iter().all(far) && needed == of / 2 + 1 && of - (found.all(1).len() as u64) < needed
        },
    ),
    // Former leaders.
    ("{s} led term {n} until it crashed.", |case, found| {
        let crashed = case.record.expect("it leads to the crash");
        let steps = |event: &Event| matches!(event, Event::BecameLeader { .. } | Event::SteppedDown { .. });
        let last = case.facts.event_before(found.s(0), crashed.id, steps);
        matches!(crashed.what, TraceEvent::Crashed { server, .. } if server == found.s(0))
            && last.is_some_and(|last| {
                matches!(last.what, TraceEvent::Node { event: Event::BecameLeader { term }, .. } if term.0 == found.n(0))
            })
    }),
    (
        "Once per election timeout, a leader checks whether a majority has replied. Here, {n} of {n} {*} had, \
         including the leader, and {n} are needed.",
        |case, found| {
            found.n(0) < found.n(2)
                && found.n(2) == found.n(1) / 2 + 1
                && case.shows(|what| matches!(what, TraceEvent::Node { event: Event::SteppedDown { .. }, .. }))
        },
    ),
    ("{S} has crashed.", |case, found| was_down(case, found.all(0))),
    ("{S} have crashed.", |case, found| was_down(case, found.all(0))),
    ("{S} had crashed.", |case, found| was_down(case, found.all(0))),
    ("{S} was paused.", |case, found| pauses(case, found.s(0))),
    ("{S} were paused.", |case, found| found.all(0).iter().any(|id| pauses(case, *id))),
    ("Messages from {S} did not reach {S}: the network was cut.", |case, found| cut_then(case, found)),
    (
        "Messages from {S} did not reach {s}: the network was cut in this direction only. Messages from {s} still \
         arrived, so the others continued to follow it.",
        |case, found| {
            let cuts = case.facts.cuts_after(resignation(case));
            cut_then(case, found) && found.all(0).iter().all(|from| !cuts.contains(&(found.s(1), *from)))
        },
    ),
    ("No reply from {S} arrived in time.", |case, found| {
        let Some(TraceEvent::Node { server: id, .. }) = Some(&case.facts.record(resignation(case)).what) else {
            return false;
        };
        let until = resignation(case);
        found.all(0).iter().all(|from| !replied(case.facts, *from, *id, until))
    }),
];

fn leads(case: &Case<'_>, id: NodeId) -> bool {
    case.facts.role(id) == Some(Role::Leader)
}

/// Whether the sentence leads to the election of this leader. Some hosts report the events of their node later.
fn won(case: &Case<'_>, id: NodeId, of: u64) -> bool {
    let server = case.facts.server(id);
    if case.record.is_none() && server.role == Some(Role::Leader) && server.term.0 == of {
        return case.facts.won(id, server.term).is_none();
    }
    case.shows_event(id, |event| matches!(event, Event::BecameLeader { term } if term.0 == of))
}

/// Whether a follower's election timer expires at this time.
fn waits(case: &Case<'_>, id: NodeId, ms: u64) -> bool {
    case.facts.role(id) == Some(Role::Follower) && ends(case, id, ms)
}

fn ends(case: &Case<'_>, id: NodeId, ms: u64) -> bool {
    let deadline = case.facts.server(id).deadline.expect("it waits");
    deadline.timer == Timer::Election && Some(deadline.at) == case.cause.at && Facts::is_told(ms, deadline.at)
}

fn counts(case: &mut Case<'_>, found: &Found, role: Role) -> bool {
    let server = case.facts.server(found.s(0));
    case.candidate = Some(server.id);
    let granted = |from: &NodeId| server.votes.iter().any(|vote| vote.from == *from && vote.granted);
    let term = if role == Role::PreCandidate { server.term.next() } else { server.term };
    let things = if role == Role::PreCandidate { "pre-votes" } else { "votes" };
    server.role == Some(role)
        && term.0 == found.n(0)
        && has_count(&case.cause.words, things, &server.membership, granted)
}

#[derive(Clone, Copy, PartialEq)]
enum Way {
    There,
    Back,
}

#[derive(Debug, PartialEq)]
enum Fate {
    UnderWay,
    Held,
    Lost(LossReason),
    Arrived,
}

/// Returns the start of the candidate's current round.
fn round(case: &Case<'_>) -> RecordId {
    let id = case.candidate.expect("the votes are counted first");
    let starts = |event: &Event| matches!(event, Event::ElectionStarted { .. } | Event::PreVoteStarted { .. });
    case.facts.event_before(id, case.facts.end(), starts).expect("a candidate has started").id
}

/// Returns the request for the vote of `to` in this round.
fn asked(case: &Case<'_>, to: NodeId) -> Option<RecordId> {
    let candidate = case.facts.server(case.candidate?);
    let ends = (Address::Server(candidate.id), Address::Server(to));
    let term = if candidate.role == Some(Role::PreCandidate) { candidate.term.next() } else { candidate.term };
    let mut sent = case.facts.between((round(case), case.facts.end())).iter();
    let request = sent.find(|record| {
        matches!(&record.what, TraceEvent::Sent { from, to, what, .. }
            if (*from, *to, what.term) == (ends.0, ends.1, Some(term))
                && matches!(what.kind, PacketKind::VoteRequest | PacketKind::PreVoteRequest))
    });
    request.map(|request| request.id)
}

/// Returns the fate of the request for the vote of `to`, or of the reply.
fn fate(case: &Case<'_>, to: NodeId, way: Way) -> Option<Fate> {
    let facts = case.facts;
    let mut sent = asked(case, to)?;
    if way == Way::Back {
        let ends = (Address::Server(to), Address::Server(case.candidate?));
        let arrived = facts
            .between((sent, facts.end()))
            .iter()
            .find(|record| record.cause == Some(sent) && matches!(record.what, TraceEvent::Delivered { .. }))?;
        let reply = facts.between((arrived.id, facts.end())).iter().find(|record| {
            matches!(&record.what, TraceEvent::Sent { from, to, what, .. } if (*from, *to) == ends
                && matches!(what.kind, PacketKind::VoteReply { .. } | PacketKind::PreVoteReply { .. }))
        })?;
        sent = reply.id;
    }
    let TraceEvent::Sent { packet, .. } = facts.record(sent).what else { return None };
    // A copy of the packet may have arrived instead.
    let is_arrival =
        |record: &Record| record.cause == Some(sent) && matches!(record.what, TraceEvent::Delivered { .. });
    if facts.between((sent, facts.end())).iter().any(is_arrival) {
        return Some(Fate::Arrived);
    }
    let end = facts.end_of(packet, (sent, facts.end()));
    Some(match end.map(|end| &end.what) {
        Some(TraceEvent::Lost { reason, .. }) => Fate::Lost(*reason),
        Some(_) => Fate::Arrived,
        None if facts.view.packets.iter().any(|own| own.id == packet && own.held.is_some()) => Fate::Held,
        None => Fate::UnderWay,
    })
}

/// Whether the sentence leads to a command that cuts links.
fn is_cutting(case: &Case<'_>) -> bool {
    case.shows(|what| {
        matches!(what, TraceEvent::Commanded(Command::Cut { .. } | Command::Isolate { .. } | Command::Partition { .. }))
    })
}

/// Returns the part of the trace between the sending of the last message that a server heard, and the expiry of its
/// election timer. `None` if that message came from another leader.
fn last_heard(case: &Case<'_>, found: &Found) -> Option<(RecordId, RecordId)> {
    let until = case.expiry()?;
    let (from, sent, _) = case.facts.heard(found.s(0), until)?;
    (from == found.s(1)).then_some((sent.id, until))
}

/// Returns the part of the trace between the election of a leader and the expiry of a server's election timer. `None` if
/// the server heard from that leader.
fn never_heard(case: &Case<'_>, found: &Found) -> Option<(RecordId, RecordId)> {
    let until = case.expiry()?;
    let won = case.facts.won(found.s(1), Term(found.n(0)))?;
    let heard = case.facts.heard(found.s(0), until);
    (won.id < until && heard.is_none_or(|(_, _, arrived)| arrived.id < won.id)).then_some((won.id, until))
}

fn resigns(facts: &Facts<'_>, id: NodeId, span: (RecordId, RecordId)) -> bool {
    facts.between(span).iter().any(|record| {
        matches!(&record.what, TraceEvent::Node { server, event: Event::SteppedDown { was: Role::Leader, .. } }
            if *server == id)
    })
}

fn pauses(case: &Case<'_>, id: NodeId) -> bool {
    case.shows(|what| matches!(what, TraceEvent::Commanded(Command::Pause { server }) if *server == id))
}

/// Whether messages were lost in `span` because of the command that the sentence leads to.
fn was_cut(case: &Case<'_>, found: &Found, span: (RecordId, RecordId)) -> bool {
    let way = (found.s(1), found.s(0));
    let lost = case.facts.led(way.0, way.1, span).into_iter().any(|(sent, packet)| {
        let end = case.facts.end_of(packet, (sent.id, span.1));
        end.is_some_and(|end| matches!(end.what, TraceEvent::Lost { reason: LossReason::Cut, .. }))
    });
    lost && is_cutting(case) && case.facts.cuts_after(case.record.expect("a command").id).contains(&way)
}

/// Counts the messages of a leader that were lost in `span`.
fn losses(facts: &Facts<'_>, found: &Found, span: (RecordId, RecordId)) -> u64 {
    let sent = facts.led(found.s(1), found.s(0), span).into_iter();
    let lost = sent.filter(|(sent, packet)| {
        let end = facts.end_of(*packet, (sent.id, span.1));
        end.is_some_and(|end| matches!(end.what, TraceEvent::Lost { .. }))
    });
    lost.count() as u64
}

fn is_under_way(facts: &Facts<'_>, found: &Found, span: (RecordId, RecordId)) -> bool {
    let mut sent = facts.led(found.s(1), found.s(0), span).into_iter();
    sent.any(|(sent, packet)| facts.end_of(packet, (sent.id, span.1)).is_none())
}

/// Whether all messages of a leader in `span` had arrived before its end.
fn is_quiet(facts: &Facts<'_>, found: &Found, span: (RecordId, RecordId)) -> bool {
    let mut sent = facts.led(found.s(1), found.s(0), span).into_iter();
    sent.all(|(sent, packet)| {
        let end = facts.end_of(packet, (sent.id, span.1));
        end.is_some_and(|end| matches!(end.what, TraceEvent::Delivered { .. }))
    })
}

fn checks_quorum(case: &Case<'_>, id: NodeId) -> bool {
    case.facts.timeline.world().settings(id).is_some_and(|settings| settings.check_quorum)
}

/// Returns the followers that have replied to a leader since its last check, or since its election.
fn replies(case: &Case<'_>, id: NodeId) -> Vec<NodeId> {
    let followers = case.facts.server(id).followers.iter();
    followers.filter(|follower| follower.active).map(|follower| follower.id).collect()
}

/// Returns the step-down that the answer explains.
fn resignation(case: &Case<'_>) -> RecordId {
    let gave_up = |event: &Event| matches!(event, Event::SteppedDown { was: Role::Leader, .. });
    let raftarium_sim::why::Thing::Server(id) = case.question.about else { panic!("a server steps down") };
    case.facts.event_before(id, case.facts.end(), gave_up).expect("it has stepped down").id
}

/// Whether servers are down, or were down at the step-down that the answer explains.
fn was_down(case: &Case<'_>, ids: &[NodeId]) -> bool {
    let now = !case.cause.words.ends_with(" had crashed.");
    let down = |id: &NodeId| {
        if now {
            return case.facts.is_down(*id);
        }
        let mut before = case.facts.before(resignation(case));
        let last = before.find(|record| {
            record.what.server() == Some(*id)
                && matches!(record.what, TraceEvent::Started { .. } | TraceEvent::Crashed { .. })
        });
        last.is_some_and(|last| matches!(last.what, TraceEvent::Crashed { .. }))
    };
    ids.iter().all(down)
        && case.may_show(|what| matches!(what, TraceEvent::Crashed { server, .. } if ids.contains(server)))
}

/// Whether links were cut at the step-down that the answer explains.
fn cut_then(case: &Case<'_>, found: &Found) -> bool {
    let cuts = case.facts.cuts_after(resignation(case));
    let to = found.all(1);
    is_cutting(case) && found.all(0).iter().all(|from| to.iter().all(|to| cuts.contains(&(*from, *to))))
}

/// Whether a reply of `from` reached the leader `to` within the election timeout before `until`.
fn replied(facts: &Facts<'_>, from: NodeId, to: NodeId, until: RecordId) -> bool {
    let timeout = facts.timeline.world().settings(to).expect("it exists").election_timeout_min;
    let since = Instant::from_micros(facts.record(until).at.as_micros().saturating_sub(timeout.as_micros() as u64));
    facts.before(until).take_while(|record| record.at > since).any(|record| {
        matches!(record.what, TraceEvent::Delivered { to: Address::Server(at), .. } if at == to)
            && matches!(&facts.record(record.cause.expect("it was sent")).what,
                TraceEvent::Sent { from: Address::Server(sender), what, .. }
                    if *sender == from && matches!(what.kind, PacketKind::AppendReply { .. } | PacketKind::SnapshotReply))
    })
}

/// Whether a server has started an election or a pre-vote after a record.
fn has_stood(case: &Case<'_>, id: NodeId, after: RecordId) -> bool {
    let stands = |event: &Event| matches!(event, Event::ElectionStarted { .. } | Event::PreVoteStarted { .. });
    case.facts.event_before(id, case.facts.end(), stands).is_some_and(|stood| stood.id > after)
}

/// Whether the round in the sentence is the last one of a follower, and has not made it the leader.
fn has_lost_round(case: &Case<'_>, id: NodeId) -> bool {
    let began = case.record.expect("it leads to the round").id;
    let won = case.facts.event_before(id, case.facts.end(), |event| matches!(event, Event::BecameLeader { .. }));
    case.facts.role(id) == Some(Role::Follower) && !has_stood(case, id, began) && won.is_none_or(|won| won.id < began)
}

/// Whether the named servers have refused, and leave no majority of the old or of the new voters.
fn is_outvoted(case: &Case<'_>, found: &Found) -> bool {
    let (candidate, refusers) = (case.facts.server(found.s(0)), found.all(1));
    let has_refused = |id: &NodeId| candidate.votes.iter().any(|vote| vote.from == *id && !vote.granted);
    let too_few = |voters: &[NodeId]| {
        !voters.is_empty() && voters.iter().filter(|id| !refusers.contains(id)).count() <= voters.len() / 2
    };
    refusers.iter().all(has_refused)
        && (too_few(candidate.membership.voters()) || too_few(candidate.membership.outgoing()))
}
