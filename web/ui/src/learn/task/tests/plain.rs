//! A plain statement of each task's goal, and of the sentence that follows "Done".
//!
//! The statements share no code with the tasks. They read a film of the cluster, which is made from the trace.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_sim::core::{EntryId, Event, Instant, LogIndex, NodeId, Role, Term, VoteRefusal};
use raftarium_sim::{Answer, Command, CutView, TraceEvent};

use super::learner::Learner;

/// The ID of an entry, with an order for sets and maps.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Entry {
    index: LogIndex,
    term: Term,
}

const fn key(id: EntryId) -> Entry {
    Entry { index: id.index, term: id.term }
}

/// The cluster just after an event.
#[derive(Clone, Default)]
struct Cluster {
    down: BTreeSet<NodeId>,
    cuts: Vec<CutView>,
    logs: BTreeMap<NodeId, Vec<Entry>>,
    leaders: BTreeMap<NodeId, Term>,
    candidates: BTreeMap<NodeId, Term>,
    committed: BTreeSet<Entry>,
    /// The writes for which a client has heard "saved".
    saved: BTreeSet<Entry>,
}

impl Cluster {
    fn has(&self, server: NodeId, entry: Entry) -> bool {
        self.logs.get(&server).is_some_and(|log| log.contains(&entry))
    }

    fn copies(&self, entry: Entry) -> usize {
        servers().filter(|server| self.has(*server, entry)).count()
    }

    fn neighbours(&self, server: NodeId) -> usize {
        4 - self.cuts.iter().filter(|cut| cut.from == server).count()
    }
}

struct Frame {
    what: TraceEvent,
    cluster: Cluster,
}

impl Frame {
    fn event(&self) -> Option<(NodeId, &Event)> {
        if let TraceEvent::Node { server, event } = &self.what { Some((*server, event)) } else { None }
    }

    fn winner(&self) -> Option<(NodeId, Term)> {
        if let (server, Event::BecameLeader { term }) = self.event()? { Some((server, *term)) } else { None }
    }
}

struct Film {
    /// The frames since the task began.
    frames: Vec<Frame>,
    /// The entries of all clients' writes.
    writes: Vec<Entry>,
    /// For each entry, the log that ends with it.
    logs: BTreeMap<Entry, Vec<Entry>>,
    memberships: Vec<Entry>,
}

fn servers() -> impl Iterator<Item = NodeId> {
    (1..=5).map(NodeId)
}

impl Film {
    fn of(learner: &Learner) -> Self {
        let mut film = Self { frames: Vec::new(), writes: Vec::new(), logs: BTreeMap::new(), memberships: Vec::new() };
        let mut now = Cluster::default();
        let (mut elected_at, mut changed_at) = (Instant::ZERO, Instant::ZERO);

        let run = &learner.state.run;
        let records = &run.all_records()[..run.record_count()];
        for record in records {
            if let Some((_, cuts)) = learner.cuts.iter().rfind(|(from, _)| *from <= record.id.0) {
                now.cuts.clone_from(cuts);
            }

            match &record.what {
                TraceEvent::Crashed { server, .. } => {
                    now.down.insert(*server);
                    now.leaders.remove(server);
                    now.candidates.remove(server);

                    // The next start shows how much of the log was on the disk.
                    let on_disk = records[record.id.0 as usize..].iter().find_map(|later| match later.what {
                        TraceEvent::Started { server: its, last, .. } if its == *server => Some(last.0 as usize),
                        _ => None,
                    });
                    let on_disk = on_disk.unwrap_or(run.view.servers[server.0 as usize - 1].log.len());
                    now.logs.entry(*server).or_default().truncate(on_disk);
                }
                TraceEvent::Started { server, .. } => {
                    now.down.remove(server);
                    now.logs.entry(*server).or_default();
                }
                TraceEvent::Answered { answer: Answer::Committed { entry, .. }, .. } => {
                    _ = now.saved.insert(key(*entry))
                }
                TraceEvent::Commanded(Command::ChangeMembership { .. }) => changed_at = record.at,
                TraceEvent::Commanded(_) | TraceEvent::Answered { .. } => {}
                TraceEvent::Node { server, event } => match event {
                    Event::ElectionStarted { term, .. } => _ = now.candidates.insert(*server, *term),
                    Event::BecameLeader { term } => {
                        now.candidates.remove(server);
                        now.leaders.insert(*server, *term);
                        elected_at = record.at;
                    }
                    Event::SteppedDown { .. } => {
                        now.leaders.remove(server);
                        now.candidates.remove(server);
                    }
                    Event::Appended { last, .. } => {
                        // A leader creates each entry. By Log Matching, the entry then determines the log before it.
                        let (last, log) = (&key(*last), now.logs.entry(*server).or_default());
                        if !film.logs.contains_key(last) {
                            film.logs.insert(*last, [&log[..], &[*last]].concat());
                            if record.at == changed_at {
                                film.memberships.push(*last);
                            } else if record.at != elected_at {
                                film.writes.push(*last);
                            }
                        }
                        log.clone_from(&film.logs[last]);
                    }
                    Event::Committed { through } => now.committed.extend(&film.logs[&key(*through)]),
                    _ => {}
                },
                _ => continue,
            }

            if record.id.0 >= learner.begins {
                film.frames.push(Frame { what: record.what.clone(), cluster: now.clone() });
            }
        }
        film
    }

    /// Returns the frames from the first one that fits.
    fn from(&self, fits: impl Fn(&Frame) -> bool) -> &[Frame] {
        &self.frames[self.frames.iter().position(fits).unwrap_or(self.frames.len())..]
    }

    fn commit_of(&self, write: Entry) -> Option<&Frame> {
        self.from(|frame| frame.cluster.committed.contains(&write)).first()
    }

    /// Returns the servers that have got a write after they lacked it while they were down or had a cut link.
    fn repaired(&self, write: Entry) -> impl Iterator<Item = NodeId> {
        servers().filter(move |&server| {
            let misses = |Frame { cluster, .. }: &Frame| {
                let is_away = cluster.down.contains(&server) || cluster.neighbours(server) < 4;
                is_away && cluster.copies(write) > 0 && !cluster.has(server, write)
            };
            self.from(misses).iter().any(|frame| frame.cluster.has(server, write))
        })
    }

    /// Whether a leader has stepped down in this frame because of one follower, whose links were the only cut ones.
    fn is_forced_by_follower(&self, position: usize) -> bool {
        let Some((leader, Event::SteppedDown { was: Role::Leader, .. })) = self.frames[position].event() else {
            return false;
        };
        let term = self.frames[position - 1].cluster.leaders[&leader];
        let runs = |frame: &Frame| frame.cluster.candidates.values().any(|later| *later > term);
        let campaign = self.frames.iter().position(runs).expect("a higher term comes from a candidate");
        let (follower, _) = self.frames[campaign].event().expect("the start of an election");

        let is_cut = |frame: &Frame| !frame.cluster.cuts.is_empty();
        let Some(cut) = self.frames[..=campaign].iter().rposition(is_cut) else { return false };
        let mut cuts = self.frames[cut..=position].iter().flat_map(|frame| &frame.cluster.cuts);
        follower != leader && cuts.all(|cut| cut.from == follower || cut.to == follower)
    }
}

/// Whether the learner has met the goal of the task with this number, so that its last sentence is true.
pub(super) fn is_met(number: usize, learner: &Learner) -> bool {
    let film = Film::of(learner);
    let (frames, writes) = (&film.frames, || film.writes.iter().copied());
    let Some(Frame { cluster: now, .. }) = frames.last() else { return false };

    let saved = || now.saved.iter().copied();
    let down_at_commit = |write| film.commit_of(write).map(|frame| &frame.cluster.down).filter(|down| down.len() >= 2);
    let winners = || frames.iter().filter_map(Frame::winner);
    let refused = || {
        frames.iter().filter_map(|frame| match frame.event()? {
            (_, Event::VoteRefused { to, reason: VoteRefusal::LogBehind { .. } }) => Some(*to),
            _ => None,
        })
    };

    match number {
        // A write is saved.
        0 => saved().any(|write| !frames[0].cluster.saved.contains(&write)),
        // Three running servers have saved a write.
        1 => saved().any(|write| down_at_commit(write).is_some()),
        // Somebody has won an election.
        2 => winners().count() > 0,
        // A server has missed a write, and has got it later.
        3 => writes().any(|write| film.repaired(write).count() > 0),
        // A vote was refused because of the candidate's log.
        4 => refused().count() > 0,
        // There were two leaders. Now there is one, and all logs are equal.
        5 => {
            !film.from(|frame| frame.cluster.leaders.len() >= 2).is_empty()
                && now.leaders.len() == 1
                && servers().all(|server| now.logs[&server] == now.logs[&NodeId(1)])
        }
        // A write had at most two copies when a later leader was elected, and was committed with a later term's entry.
        6 => writes().any(|write| {
            let takeover = film.from(|frame| frame.winner().is_some_and(|(_, term)| term > write.term)).first();
            let commit = film.commit_of(write).and_then(Frame::event);
            takeover.is_some_and(|frame| frame.cluster.copies(write) <= 2)
                && matches!(commit, Some((_, Event::Committed { through })) if through.term > write.term)
        }),
        // All servers were down after the commit of a saved write, and a leader has it now.
        7 => saved().any(|write| {
            !film.from(|frame| frame.cluster.down.len() == 5 && frame.cluster.committed.contains(&write)).is_empty()
                && now.leaders.keys().any(|leader| now.has(*leader, write))
        }),
        // A read without an entry has seen a write.
        8 => frames.iter().any(|frame| match &frame.what {
            TraceEvent::Answered { answer: Answer::Read { at, .. }, .. } => {
                writes().any(|write| now.committed.contains(&write) && write.index <= *at)
            }
            _ => false,
        }),
        // A saved write follows the removal in the log.
        9 => saved().any(|write| film.memberships.iter().any(|removal| film.logs[&write].contains(removal))),
        10 => (1..frames.len()).any(|position| film.is_forced_by_follower(position)),
        // Two writes were saved, each without two servers, but not without the same servers.
        11 => saved().filter_map(down_at_commit).collect::<BTreeSet<_>>().len() >= 2,
        // Two servers were candidates of one term at once, and another server has voted in that term.
        12 => frames.iter().flat_map(|frame| frame.cluster.candidates.values().map(move |term| (frame, *term))).any(
            |(frame, term)| {
                let votes = |(voter, event): (NodeId, &Event)| {
                    matches!(event, Event::VoteGranted { to, term: of } if *of == term && *to != voter)
                };
                frame.cluster.candidates.values().filter(|other| **other == term).count() >= 2
                    && frames.iter().filter_map(Frame::event).any(votes)
            },
        ),
        // A write never had a second copy, and its server has a later leader's write instead.
        13 => writes().any(|write| {
            frames.iter().all(|frame| frame.cluster.copies(write) <= 1)
                && now.copies(write) == 0
                && writes().any(|other| other.term > write.term && other.index <= write.index)
                && frames.iter().any(|frame| matches!(frame.event(), Some((_, Event::Truncated { .. }))))
        }),
        // A server has missed a write, and has got it only after another election.
        14 => writes().any(|write| {
            let elections = film.from(|frame| frame.cluster.copies(write) > 0);
            film.repaired(write).any(|server| {
                elections.iter().any(|frame| frame.winner().is_some() && !frame.cluster.has(server, write))
            })
        }),
        // No server had links to two others, and a write was committed and saved after that.
        15 => {
            let stop = film.from(|frame| servers().all(|server| frame.cluster.neighbours(server) < 2)).first();
            stop.is_some_and(|stop| saved().any(|write| !stop.cluster.committed.contains(&write)))
        }
        // S3 leads.
        16 => now.leaders.contains_key(&NodeId(3)),
        // Exactly three servers are down, and a write has been asked for but not saved.
        17 => {
            let asks = |frame: &&Frame| matches!(frame.what, TraceEvent::Commanded(Command::Request { .. }));
            now.down.len() == 3 && frames.iter().filter(asks).count() > now.saved.len()
        }
        // S4 or S5 was refused, or has won with all writes.
        18 => {
            refused().any(|candidate| candidate.0 >= 4)
                || winners().any(|(winner, _)| winner.0 >= 4 && saved().all(|write| now.has(winner, write)))
        }
        // There is a new leader, and it has each saved write of the earlier terms.
        _ => winners()
            .next_back()
            .is_some_and(|(winner, term)| saved().all(|write| write.term >= term || now.has(winner, write))),
    }
}
