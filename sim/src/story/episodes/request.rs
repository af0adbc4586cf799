//! The sentences about a client's request: one while the client waits, and one for what it learns.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Instant, Mistake, NodeId};

use super::Topic;
use super::meter::{Counts, Meter};
use super::proposal::Proposal;
use super::reach::Reach;
use super::servers::Servers;
use super::words::{Words, name};
use crate::explanations::why::{self, Asks, Thing};
use crate::model::key::KeyOutput;
use crate::model::op::{Op, ReadBy};
use crate::model::request::{Answer, Request};
use crate::model::text::shorten;
use crate::model::trace::RecordId;
use crate::outlook::Fate;
use crate::story::sentence::answered;
use crate::timeline::Timeline;
use crate::world::World;
use crate::world::view::ServerView;

/// A request whose client waits.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) request: Request,
    pub(super) began: RecordId,
    /// The latest record that is news about the request, and its time.
    pub(super) news: RecordId,
    pub(super) at: Instant,
    /// The entries of the request. A retry gets another entry.
    pub(super) proposals: Vec<Proposal>,
    /// The successor for whom a leader has refused the request during a transfer.
    pub(super) successor: Option<NodeId>,
    /// Whether no server works on the request at the current moment, and no answer is on its way.
    pub(super) is_forgotten: bool,
}

impl Pending {
    pub(super) fn new(request: &Request, began: RecordId, at: Instant) -> Self {
        let request = request.clone();
        Self { request, began, news: began, at, proposals: Vec::new(), successor: None, is_forgotten: false }
    }

    /// Asks the current world where the request is.
    pub(super) fn assess(&mut self, now: &Request, servers: &Servers, timeline: &Timeline) {
        self.request.server = now.server;
        self.is_forgotten = !why::is_under_way(timeline.world(), now);
        for proposal in &mut self.proposals {
            proposal.assess(servers, timeline);
        }
    }

    /// Returns the committed entry of the request, or else its latest entry.
    fn proposal(&self) -> Option<&Proposal> {
        self.proposals.iter().find(|proposal| proposal.commit.is_some()).or(self.proposals.last())
    }

    fn early_committer(&self) -> Option<NodeId> {
        self.proposal()?.early_committer()
    }

    /// Whether the client goes from server to server, because it knows no leader.
    pub(super) fn is_searching(&self, reach: Reach<'_>) -> bool {
        let needs_leader = !matches!(self.request.op, Op::Read { by: ReadBy::Nothing, .. });
        let has_entry = self.proposal().is_some_and(|it| it.leader == self.request.server || it.commit.is_some());
        needs_leader && !has_entry && !self.request.direct && reach.leader(self.request.server).is_none()
    }

    /// Whether the client will get no answer, as long as nothing changes.
    pub(super) fn is_stuck(&self, reach: Reach<'_>) -> bool {
        match reach.leader(self.request.server) {
            _ if self.is_forgotten => true,
            Some(leader) => !reach.answers(leader),
            None if reach.server(self.request.server).is_some_and(|server| server.paused) => true,
            None if self.is_searching(reach) => !reach.newest_leader().is_some_and(|leader| reach.answers(leader)),
            // The server has stepped down since it took the request.
            None => self.proposal().is_some_and(|proposal| proposal.leader == self.request.server),
        }
    }

    pub(super) fn running(&self, reach: Reach<'_>) -> Option<Words> {
        let server = reach.server(self.request.server)?;
        let name = name(&self.request.op);

        let mut words = if self.is_forgotten {
            self.forgotten(&name)
        } else if server.paused {
            running(format!("{} is paused, so the client waits for its answer to {name}.", server.id))
        } else if self.is_searching(reach) {
            running(format!("The client looks for a leader to take {name}."))
        } else if let Op::Read { key, by } = &self.request.op {
            running(reading(&shorten(key), *by, server, reach))
        } else {
            self.writing(&name, server, reach)
        };

        if let Some(proposal) = self.proposal() {
            proposal.explain(&name, &mut words);
        }
        words.request = Some(self.request.id);
        words.ask(Asks::Unanswered, Thing::Request(self.request.id));
        Some(words)
    }

    fn forgotten(&self, name: &str) -> Words {
        match self.proposal() {
            Some(proposal) if proposal.commit.is_some() => committed_in_secret(name, self.early_committer()),
            Some(proposal) if proposal.fate() == Fate::Doomed => {
                running(format!("{name} can never commit, but the client doesn’t know it."))
            }
            _ if is_read(&self.request.op) => running(format!("The client gets no answer to {name}.")),
            proposal => running(format!("The client gets no answer, and can’t know what becomes of {name}."))
                .with_detail(proposal.and_then(Proposal::verdict)),
        }
    }

    /// Words a request that needs an entry, while `server` works on it.
    fn writing(&self, name: &str, server: &ServerView, reach: Reach<'_>) -> Words {
        let Some(proposal) = self.proposal() else {
            let Some(leader) = reach.leader(server.id) else {
                return running(format!("The client sends {name} to {}, which doesn’t lead.", server.id));
            };
            let mut words = running(copying(name, leader, reach));
            words.meter = Some(no_copies(leader, reach));
            return words;
        };

        let leader = reach.leader(proposal.leader).filter(|leader| leader.term == proposal.entry.term);
        if proposal.commit.is_some() {
            // The sentence stays while the answer of the leader travels, so that a write needs only two sentences.
            return match leader.filter(|leader| leader.knows_committed(proposal.entry.index)) {
                Some(leader) if leader.applied < proposal.entry.index && !reach.stores(leader.id) => {
                    running(without_disk(name, leader))
                }
                Some(leader) => running(copies_first(name, leader, reach)),
                None => committed_in_secret(name, self.early_committer()),
            };
        }
        if proposal.fate() == Fate::Doomed {
            let successor = reach.newest_leader().filter(|newest| newest.term > proposal.entry.term);
            let cause = successor.map(|successor| format!(", because the new leader {} lacks it", successor.id));
            return running(format!("{name} can never commit{}.", cause.unwrap_or_default()))
                .with_detail(Some("The client still waits.".into()));
        }

        match (leader, proposal.meter()) {
            (Some(leader), _) => running(copying(name, leader, reach)),
            (None, Some(meter)) => running(format!("{} has inherited {name}, and copies it.", meter.by)),
            (None, None) => {
                let text = if reach.server(proposal.leader).is_some_and(|leader| leader.role.is_some()) {
                    format!("{} has stepped down, and {name} isn’t committed.", proposal.leader)
                } else {
                    format!("{name} has lost its leader, and isn’t committed.")
                };
                running(text).with_detail(proposal.verdict())
            }
        }
    }

    /// Words what the client learns. Without an answer, it has stopped waiting.
    pub(super) fn outcome(&self, answer: Option<&Answer>, world: &World) -> Words {
        let Request { id, op, .. } = &self.request;
        let name = name(op);
        let is_committed = self.proposal().is_some_and(|proposal| proposal.commit.is_some());

        let mut words = match answer {
            Some(Answer::Committed { result, .. } | Answer::Read { result, .. }) => {
                success(op, result, self.early_committer())
            }
            None if is_read(op) => failed(format!("The client gets no answer to {name}, and gives up.")),
            None | Some(Answer::SessionEnded { .. }) => {
                failed(format!("The client gives up, and can’t know whether {name} took effect.")).with_detail(
                    (is_committed && self.early_committer().is_none()).then(|| "In fact, it is committed.".into()),
                )
            }
            Some(answer) if !is_read(op) && why::has_other_copies(world, *id) => {
                failed(format!("One attempt of {name} fails, but another one may have taken effect."))
                    .with_detail(Some(format!("The answer is: {}.", answered(answer))))
            }
            Some(answer) => self.refusal(&name, answer),
        };

        match self.proposal() {
            Some(proposal) => proposal.explain(&name, &mut words),
            None => {
                words.add_reason(answer.map_or(words.text.clone(), |it| format!("The answer is: {}.", answered(it))))
            }
        }
        if let Some(deletion) =
            self.proposal().and_then(|proposal| proposal.deletion.as_ref()).filter(|_| !is_committed)
        {
            words.add_decision(deletion);
        }
        words.request = Some(*id);
        if !answer.is_some_and(Answer::is_success) {
            words.ask(if answer.is_some() { Asks::Refused } else { Asks::Unanswered }, Thing::Request(*id));
        }
        words
    }

    fn refusal(&self, name: &str, answer: &Answer) -> Words {
        match (answer, self.successor) {
            (Answer::NotLeader { server, .. }, Some(successor)) => {
                failed(format!("{server} refuses {name} while it hands its leadership over to {successor}."))
            }
            (Answer::NotLeader { server, .. }, None) if matches!(self.request.op, Op::Read { .. }) => {
                failed(format!("{server} refuses {name}, because it knew no leader."))
            }
            (Answer::NotLeader { server, leader }, None) => {
                failed(format!("{server} refuses {name}, because it didn’t lead."))
                    .with_detail(leader.map(|leader| format!("It tells the client that {leader} leads.")))
            }
            (Answer::Superseded { .. }, _) => failed(format!("{name} is not saved, and the client knows it."))
                .with_detail(Some("A later leader has replaced its entry.".into())),
            _ => failed(format!("{name} fails: {}.", answered(answer))),
        }
    }
}

/// Returns the meter for a write that has not reached this leader yet.
pub(super) fn no_copies(leader: &ServerView, reach: Reach<'_>) -> Meter {
    let quorum = reach.servers.mistakes(leader.id).copies_to_commit();
    Meter::new(Counts::Copies, leader.id, leader.term, &leader.membership, &[], quorum)
}

/// Words the work of a leader on an uncommitted entry.
fn copying(name: &str, leader: &ServerView, reach: Reach<'_>) -> String {
    match reach.lacks_for_commit(leader) {
        Some(quorum) if waits_for_copies(leader, reach) => {
            format!("{} can’t reach a {quorum}, so it can’t commit {name}.", leader.id)
        }
        _ if !reach.stores(leader.id) => without_disk(name, leader),
        _ => copies_first(name, leader, reach),
    }
}

/// The followers can commit an entry without the leader's own copy, but the leader applies only what it has saved.
fn without_disk(name: &str, leader: &ServerView) -> String {
    format!("{} can’t write to its disk, so the client gets no answer to {name}.", leader.id)
}

fn copies_first(name: &str, leader: &ServerView, reach: Reach<'_>) -> String {
    if !waits_for_copies(leader, reach) {
        return format!("{} takes {name}, and answers the client without waiting for copies.", leader.id);
    }
    let quorum = if reach.servers.mistakes(leader.id).copies_to_commit().is_some() { "quorum" } else { "majority" };
    format!("{} copies {name} to a {quorum} before it answers the client.", leader.id)
}

/// Whether a leader follows the commit rule at all. A changed number of copies takes precedence over the mistake.
fn waits_for_copies(leader: &ServerView, reach: Reach<'_>) -> bool {
    let mistakes = reach.servers.mistakes(leader.id);
    mistakes.copies_to_commit().is_some() || !mistakes.has(Mistake::CommitWithoutMajority)
}

/// Words a read that needs no entry (§6.4 of the dissertation).
fn reading(key: &str, by: ReadBy, server: &ServerView, reach: Reach<'_>) -> String {
    let id = server.id;
    if by == ReadBy::Nothing {
        return format!("The client asks {id} for its own copy of {key}, which may be stale.");
    }
    if reach.leader(id).is_none() {
        return format!("{id} must hear from a leader before it answers the read of {key}.");
    }

    let has_lease = by == ReadBy::Lease && server.lease.is_some_and(|end| server.clock.reads < end);
    match reach.lacks_for_read(server) {
        _ if has_lease => format!("{id} trusts its lease, and asks nobody before it reads {key}."),
        Some(quorum) => format!("{id} can’t reach a {quorum}, so it can’t answer the read of {key}."),
        None => format!("{id} makes sure that it still leads before it reads {key}."),
    }
}

/// Says that a write is committed. A write that an `early` leader has taken without a majority doesn't deserve that word.
fn committed(name: &str, early: Option<NodeId>) -> String {
    match early {
        Some(leader) => format!("{leader} hasn’t waited for a majority to store {name}"),
        None => format!("{name} is committed"),
    }
}

fn success(op: &Op, result: &KeyOutput, early: Option<NodeId>) -> Words {
    let (committed, key) = (committed(&name(op), early), shorten(&op.key()));
    let text = match result {
        KeyOutput::Value(Some(value)) => format!("The client reads {key}={}.", shorten(value)),
        KeyOutput::Value(None) => format!("The client reads that {key} has no value."),
        KeyOutput::Swapped(false) | KeyOutput::NotANumber => format!("{committed}, but {key} doesn’t change."),
        KeyOutput::Number(sum) => format!("{committed}, and the client learns that {key} is {sum}."),
        KeyOutput::Done | KeyOutput::Swapped(true) if early.is_some() => {
            format!("{committed}, but the client hears “saved”.")
        }
        KeyOutput::Done | KeyOutput::Swapped(true) => format!("{committed}, and the client knows it."),
    };
    let detail = match result {
        KeyOutput::Swapped(false) => Some("The client learns that its condition was false.".into()),
        KeyOutput::NotANumber => Some(format!("The client learns that {key} holds no suitable number.")),
        _ => None,
    };
    Words::new(Topic::Done, text).with_detail(detail)
}

fn committed_in_secret(name: &str, early: Option<NodeId>) -> Words {
    running(format!("{}, but the client doesn’t know it.", committed(name, early)))
}

const fn running(text: String) -> Words {
    Words::new(Topic::Running, text)
}

const fn failed(text: String) -> Words {
    Words::new(Topic::Failed, text)
}

pub(super) const fn is_read(op: &Op) -> bool {
    matches!(op, Op::Get { .. } | Op::Read { .. })
}
