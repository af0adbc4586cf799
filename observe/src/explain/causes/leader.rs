//! Causes at the leader: it stops, stalls, dies, or must step down.

use super::{Case, length, lines};
use crate::explain::answer::{Cause, Code};
use crate::explain::fact::{Denial, Fact, Role};
use crate::explain::leadership::State;
use crate::explain::record::Record;
use crate::explain::systems::System;
use crate::moment::SECOND;

/// More than one stop within this time is no planned restart.
const OFTEN: i64 = 600 * SECOND;

/// Somebody stopped the leader, or it gave its role away.
pub(super) fn stopped(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| matches!(fact, Fact::HandsOver | Fact::Stops));
    let mut leaders = found.iter().filter(|&&(server, _)| {
        let leads = |reign: &crate::explain::leadership::Reign| reign.leader == server;
        match case.last_reign() {
            Some(reign) => leads(&reign),
            None => case.gap.is_none() && case.reigns.reigns.iter().any(leads),
        }
    });
    let &(leader, first) = leaders.next()?;
    let hands = found.iter().any(|(_, record)| record.fact == Fact::HandsOver);
    let name = case.label(leader);
    let again = case.server(leader).records.iter().filter(|record| record.fact == Fact::Stops);
    let again: Vec<&Record> = again.filter(|record| (record.at.0 - first.at.0).abs() < OFTEN).collect();
    let times = again.windows(2).filter(|pair| pair[1].at.0 - pair[0].at.0 > SECOND).count() + 1;
    if !hands && times > 1 {
        let text = format!(
            "{name} was stopped {times} times within a few minutes. Its log has no fault, and doesn't name the program that stopped it."
        );
        let next = vec![
            "the log of the program that starts and stops it: kubelet, systemd or Docker".to_owned(),
            "failed health checks, and changes of its configuration at that time".to_owned(),
        ];
        return Some(Cause::new(Code::NotInLog, text, "").proved(lines(again)).collect(next));
    }
    if let Some(gap) = case.gap {
        // A planned stop explains only a gap that follows at once.
        let near = gap.from.is_some_and(|from| (first.at.0 - from.0).abs() < 5 * SECOND);
        if !near || gap.to.is_none_or(|to| gap.from.is_some_and(|from| to.0 - from.0 > 10 * SECOND)) {
            return None;
        }
    }
    let text = match hands {
        true => format!("Nothing is wrong: {name} gave the leadership to another server on purpose."),
        false => format!("Nothing is wrong: somebody stopped {name} on purpose, and another server took over."),
    };
    Some(
        Cause::new(Code::NoFault, text, "There is nothing to do.")
            .proved(lines(found.into_iter().map(|(_, record)| record))),
    )
}

/// One write to the disk took longer than the others wait for their leader.
pub(super) fn slow_disk(case: &Case<'_>) -> Option<Cause> {
    let reign = case.last_reign();
    let of_leader = |server: usize| reign.is_none_or(|reign| reign.leader == server);
    let slow = |(server, record): (usize, &'_ Record)| match record.fact {
        Fact::SlowDisk(took) if of_leader(server) => Some((took, server)),
        _ => None,
    };
    let (took, server) = case.records().filter_map(slow).max()?;
    if case.gap.is_some() && took < SECOND / 2 {
        return None;
    }
    let found = case.find(|fact| matches!(fact, Fact::SlowDisk(_) | Fact::Late(_)));
    let mine = found.into_iter().filter(|&(other, _)| other == server).map(|(_, record)| record);
    let name = case.label(server);
    let text = match case.gap {
        Some(_) => format!(
            "One write to the disk of {name} took {}. In this time, the leader sent no heartbeats, so the others looked for a new one.",
            length(took)
        ),
        None => format!("The disk of {name} is slow: one write took {}. The cluster kept its leader.", length(took)),
    };
    let remedy = match case.system {
        System::Etcd => {
            "Give the write-ahead log its own fast disk (--wal-dir). The 99th percentile of wal_fsync_duration_seconds should stay below 10 ms."
        }
        _ => "Give Raft's data its own fast disk, without other programs that write to it.",
    };
    Some(Cause::new(Code::SlowDisk, text, remedy).proved(lines(mine)))
}

/// Another server asked for votes in a newer term, and the healthy leader had to step down.
pub(super) fn deposed(case: &Case<'_>) -> Option<Cause> {
    let reign = case.last_reign()?;
    let gap = case.gap?;
    let newer = case.records().find_map(|(server, record)| match &record.fact {
        Fact::NewerTerm { peer, .. } if server == reign.leader && (record.at.0 - gap.from?.0).abs() < 3 * SECOND => {
            Some((peer, record))
        }
        _ => None,
    })?;
    let stalled = case.records().any(|(server, record)| {
        server == reign.leader && matches!(record.fact, Fact::Late(time) | Fact::SlowDisk(time) if time >= SECOND / 2)
    });
    let denied = case
        .find(|fact| matches!(fact, Fact::Denied { why: Denial::HasLeader | Denial::NoMember | Denial::OldLog, .. }));
    let by = denied
        .iter()
        .find_map(|(_, record)| match &record.fact {
            Fact::Denied { peer, .. } => case.servers.find(peer),
            _ => None,
        })
        .or_else(|| case.servers.find(newer.0));
    // The end of this election is unknown.
    if denied.is_empty() && gap.to.is_none() {
        return None;
    }
    let won = case.next_reign().is_some_and(|next| Some(next.leader) == by);
    if stalled || won && denied.is_empty() {
        return None;
    }
    let name = by.map_or_else(|| "Another server".to_owned(), |by| case.label(by).to_owned());
    let text = format!(
        "{name} asked for votes that nobody needed. Its newer term forced {}, a healthy leader, to step down.",
        case.label(reign.leader)
    );
    let remedy = match case.system {
        System::Etcd => {
            "Switch pre-vote on (--pre-vote; it is the default since 3.5). Then a server that returns asks first, and disturbs nobody."
        }
        _ => {
            "Upgrade to a release with pre-vote (hashicorp/raft 1.7). Then a server that returns asks first, and disturbs nobody. Stop removed servers."
        }
    };
    let proof = std::iter::once(newer.1).chain(denied.into_iter().map(|(_, record)| record));
    Some(Cause::new(Code::DisruptiveMember, text, remedy).proved(lines(proof)))
}

/// The leader's program stood still, and not because of its disk.
pub(super) fn stalled(case: &Case<'_>) -> Option<Cause> {
    case.gap?;
    let reign = case.last_reign()?;
    let late = case.records().filter_map(|(server, record)| match record.fact {
        Fact::Late(time) if server == reign.leader && time >= SECOND / 2 => Some((time, record)),
        _ => None,
    });
    let (time, _) = late.clone().max_by_key(|(time, _)| *time)?;
    let name = case.label(reign.leader);
    let text = format!(
        "{name}, the leader, stood still for {}. No line blames its disk, so the machine was probably paused or had no processor time.",
        length(time)
    );
    let remedy = "Look for pauses of the virtual machine, stolen processor time (\"steal\" in top), swapping, and limits of the container. Give the server its own processors.";
    let next =
        vec![format!("the kernel's messages of {name} (journalctl -k), and its processor and memory use at that time")];
    Some(Cause::new(Code::LeaderStalled, text, remedy).likely(lines(late.map(|(_, record)| record))).collect(next))
}

/// A program ended without a word.
pub(super) fn vanished(case: &Case<'_>) -> Option<Cause> {
    let mut restarts = Vec::new();
    for (index, spans) in case.reigns.spans.iter().enumerate() {
        let (from, to) = case.window();
        for pair in
            spans.windows(2).filter(|pair| pair[0].state == State::Down && pair[1].from >= from && pair[0].from <= to)
        {
            let before = |record: &&Record| record.at <= pair[1].from && record.at.0 >= pair[0].from.0 - 30 * SECOND;
            let said = case
                .server(index)
                .records
                .iter()
                .filter(before)
                .any(|record| matches!(record.fact, Fact::Stops | Fact::Crashes | Fact::Forgot));
            if !said {
                restarts.push((index, pair[1].from));
            }
        }
    }
    let &(server, _) = restarts.first()?;
    let name = case.label(server);
    let starts = case.server(server).records.iter().filter(|record| record.fact == Fact::Starts);
    let refused = case.find(|fact| matches!(fact, Fact::Unreachable { .. }));
    let text =
        format!("The program of {name} ended without a word, and started again. These logs can't show who ended it.");
    let next = vec![
        format!("the exit code of {name} (137 means killed)"),
        format!("the kernel's messages of {name} (journalctl -k): look for \"killed\" and \"out of memory\""),
        "the memory limit of the container".to_owned(),
    ];
    let proof = lines(starts.chain(refused.into_iter().map(|(_, record)| record)));
    Some(Cause::new(Code::NotInLog, text, "").proved(proof).collect(next))
}

/// The cluster kept its leader, but heartbeats were late.
pub(super) fn late(case: &Case<'_>) -> Option<Cause> {
    let late = case.records().filter_map(|(server, record)| match record.fact {
        Fact::Late(time) => Some((time, server, record)),
        _ => None,
    });
    let (time, server, _) = late.clone().max_by_key(|(time, ..)| *time)?;
    let name = case.label(server);
    let text = format!(
        "{name} leads, and sends its heartbeats up to {} late. The log doesn't name the reason: the disk, the processor, or the machine below.",
        length(time)
    );
    let next = vec![
        "wal_fsync_duration_seconds and backend_commit_duration_seconds of the leader".to_owned(),
        "its stolen processor time and its waiting time for the disk".to_owned(),
        "the logs of the other servers from the same minutes".to_owned(),
    ];
    Some(Cause::new(Code::NotInLog, text, "").proved(lines(late.map(|(.., record)| record))).collect(next))
}

/// Somebody removed a server, which still runs.
pub(super) fn excluded(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| *fact == Fact::Excluded);
    let &(server, _) = found.first()?;
    let name = case.label(server);
    let text = format!(
        "{name} was removed from the cluster, so it stops. The other servers have a leader. The log doesn't tell who removed it."
    );
    let next = vec![format!(
        "the list of members, and who or what changes it when {name} stops: a script, a Helm chart, an operator"
    )];
    Some(Cause::new(Code::NotInLog, text, "").proved(lines(found.into_iter().map(|(_, record)| record))).collect(next))
}

/// The cluster is healthy.
pub(super) fn quiet(case: &Case<'_>) -> Option<Cause> {
    if case.gap.is_some() {
        return None;
    }
    let alone = |(_, spans): &(usize, &Vec<crate::explain::leadership::Span>)| {
        spans.last().is_some_and(|span| span.state == State::Without)
    };
    if let Some((server, _)) = case.reigns.spans.iter().enumerate().find(alone) {
        let name = case.label(server);
        let text = format!("The cluster has a leader. Only {name} has none, and its log doesn't show why.");
        let lost =
            case.records().filter(|(other, record)| *other == server && matches!(record.fact, Fact::Lost { .. }));
        let next = vec![
            format!("the addresses of {name}, on itself and in the list of members"),
            format!("the connections between {name} and the leader"),
        ];
        return Some(Cause::new(Code::NotInLog, text, "").proved(lines(lost.map(|(_, record)| record))).collect(next));
    }
    let stops = case.find(|fact| *fact == Fact::Stops);
    let mut stopped: Vec<&str> = stops.iter().map(|&(server, _)| case.label(server)).collect();
    stopped.dedup();
    let leads = case.servers.records().find(|record| {
        matches!(
            record.fact,
            Fact::Role { role: Role::Leader, .. } | Fact::Follows { .. } | Fact::Leads | Fact::Healthy
        )
    });
    let text = match (&stopped[..], leads) {
        ([], None) => return None,
        ([], _) => "Nothing is wrong: the cluster had a leader all the time.".to_owned(),
        (stopped, _) => format!("Nothing is wrong: somebody stopped {} on purpose.", super::list(stopped)),
    };
    let proof = lines(stops.into_iter().map(|(_, record)| record).chain(leads).take(3));
    Some(Cause::new(Code::NoFault, text, "There is nothing to do.").proved(proof))
}
