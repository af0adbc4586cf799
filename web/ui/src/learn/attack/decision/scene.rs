//! The content of the picture for each rule.

use raftarium_sim::core::sessions::Sequence;
use raftarium_sim::core::{EntryId, LogIndex, NodeId, Role, Term};
use raftarium_sim::levels::{Compared, Count, Decision, entry_at};
use raftarium_sim::{Address, PacketClass, PacketView};
use yew::prelude::*;

use super::evidence::{self, Row, fork};
use super::shapes::{self, Mark, actor, actor_as, change, client, flight, pair, server, vacancy};
use crate::widgets::{count, term};

/// The parts of a picture.
pub(super) struct Scene {
    /// The message that leads to the decision, if it is known.
    pub(super) arrival: Option<Arrival>,
    pub(super) left: Value,
    pub(super) sign: &'static str,
    pub(super) right: Value,
    pub(super) evidence: Html,
    pub(super) without: Outcome,
    pub(super) with: Outcome,
}

pub(super) struct Arrival {
    pub(super) from: Html,
    pub(super) flight: Html,
}

/// A compared value.
pub(super) struct Value {
    pub(super) label: String,
    pub(super) unit: Option<&'static str>,
    pub(super) number: String,
    /// The class with the colour of its term.
    pub(super) colour: &'static str,
}

/// The action of the server.
pub(super) struct Outcome {
    pub(super) says: String,
    pub(super) picture: Html,
}

impl Arrival {
    fn from_client(words: &str) -> Self {
        Self { from: client(), flight: flight(Mark::Entries, Term(0), words) }
    }
}

impl Value {
    fn plain(label: impl Into<String>, number: impl ToString) -> Self {
        Self { label: label.into(), unit: None, number: number.to_string(), colour: "t0" }
    }

    fn term(label: impl Into<String>, term: Term) -> Self {
        Self { unit: Some("term"), colour: term::class(term), ..Self::plain(label, term) }
    }

    fn index(label: impl Into<String>, index: LogIndex) -> Self {
        Self { unit: Some("index"), ..Self::plain(label, index) }
    }

    fn entries(label: &str, last: LogIndex) -> Self {
        Self { unit: Some("entries"), ..Self::plain(label, last) }
    }

    fn request(label: &str, number: Sequence) -> Self {
        Self { unit: Some("request"), ..Self::plain(label, format!("#{}", number.0)) }
    }

    fn majority(count: &Count) -> Self {
        Self::plain(format!("majority of {}", count.voters.len()), count.needed())
    }
}

impl Scene {
    pub(super) fn of(decision: &Decision) -> Self {
        let term = server(decision, decision.server).map_or(Term(0), |server| server.term);
        let decider = Decider { decision, id: decision.server, term };
        match &decision.compared {
            Compared::Copies { entry, copies } => decider.copies(*entry, copies),
            Compared::Votes { votes, .. } => decider.votes(votes),
            Compared::Previous { leader, theirs, ours, entries } => decider.previous(*leader, *theirs, *ours, entries),
            Compared::Logs { candidate, term, theirs, ours } => decider.logs(*candidate, *term, *theirs, *ours),
            Compared::Terms { leader, theirs, entries, replaces, .. } => {
                decider.terms(*leader, *theirs, entries, *replaces)
            }
            Compared::EntryTerm { entry, copies, .. } => decider.entry_term(*entry, copies),
            Compared::Disk { leader, memory, disk } => decider.disk(*leader, *memory, *disk),
            Compared::Request { entry, first, number, last, once, twice } => {
                decider.request([*first, *entry], *number, *last, once, twice)
            }
            Compared::Members { old, new, .. } => decider.members(old, new),
        }
    }
}

/// The server that decides.
struct Decider<'a> {
    decision: &'a Decision,
    id: NodeId,
    term: Term,
}

impl Decider<'_> {
    fn copies(&self, entry: EntryId, copies: &Count) -> Scene {
        let write = self.write(entry);
        let has_write = self.decision.entry(entry).is_some_and(|entry| entry.op.is_some());
        let copy = self.decision.entry(entry).map(shapes::entry).unwrap_or_default();
        let draw = |id| if copies.counted.contains(&id) { copy.clone() } else { vacancy() };

        Scene {
            arrival: has_write.then(|| Arrival::from_client(&format!("Write {write}"))),
            left: Value::plain(format!("known copies of {write}"), copies.counted.len()),
            sign: "<",
            right: Value::majority(copies),
            evidence: evidence::count(copies, draw),
            without: self.confirms(&write),
            with: self.waits("waits for more copies", client()),
        }
    }

    fn votes(&self, votes: &Count) -> Scene {
        let draw = |id| if votes.counted.contains(&id) { self.vote() } else { vacancy() };
        Scene {
            arrival: self.last_vote(),
            left: Value::plain(format!("votes for {}", self.id), votes.counted.len()),
            sign: "<",
            right: Value::majority(votes),
            evidence: evidence::count(votes, draw),
            without: self.leads("wins"),
            with: self.campaigns("waits for more votes"),
        }
    }

    fn previous(&self, leader: NodeId, theirs: EntryId, ours: EntryId, entries: &[EntryId]) -> Scene {
        let (id, index) = (self.id, ours.index);
        let (class, words) = match entries {
            [] => (PacketClass::Heartbeat, format!("Do we agree up to index {index}?")),
            _ => (
                PacketClass::Append,
                format!("Add {} after index {index}", count(entries.len() as u64, "entry", "entries")),
            ),
        };
        let rows = [leader, id].map(|id| Row::of(self.decision, id, Some(index)));
        let fork = fork(self.decision, id, leader).unwrap_or(index);

        Scene {
            arrival: self.arrival_of(class, Mark::Entries, &words),
            left: Value::term(format!("{leader} at index {index}"), theirs.term),
            sign: "≠",
            right: Value::term(format!("{id} at index {index}"), ours.term),
            evidence: evidence::logs(&rows, &[index, index.next(), fork, fork.prev(), index.next().next()]),
            without: self.answers("accepts", Mark::Accepted, "Yes, that fits", leader),
            with: self.answers("refuses", Mark::Refused, "No, that doesn’t fit", leader),
        }
    }

    fn logs(&self, candidate: NodeId, term: Term, theirs: EntryId, ours: EntryId) -> Scene {
        let is_tie = theirs.term == ours.term;
        let value = |id: NodeId, last: EntryId| {
            let term = Value::term(format!("{id}’s last entry"), last.term);
            if is_tie { Value { colour: term.colour, ..Value::index(term.label, last.index) } } else { term }
        };
        let rows =
            [(candidate, theirs), (self.id, ours)].map(|(id, last)| Row::of(self.decision, id, Some(last.index)));
        let wanted = [theirs.index, ours.index, theirs.index.next(), theirs.index.prev(), ours.index.prev()];

        Scene {
            arrival: Some(self.arrival(candidate, Mark::VoteRequest, term, "Vote for me")),
            left: value(candidate, theirs),
            sign: "<",
            right: value(self.id, ours),
            evidence: evidence::logs(&rows, &wanted),
            without: self.answers("agrees", Mark::Vote, "You have my vote", candidate),
            with: self.answers("refuses", Mark::VoteRefused, "You don’t get my vote", candidate),
        }
    }

    fn terms(&self, leader: NodeId, theirs: Term, entries: &[EntryId], replaces: Option<LogIndex>) -> Scene {
        let mut rows = [leader, self.id].map(|id| Row::of(self.decision, id, None));
        let own = rows[1].entries.iter().map(|entry| entry.id.index);
        rows[1].endangered = own.filter(|index| replaces.is_some_and(|first| first <= *index)).collect();
        let [their_end, our_end] = rows.each_ref().map(|row| row.entries.last().map_or(LogIndex(0), |it| it.id.index));
        let start = replaces.or(entries.first().map(|entry| entry.index)).unwrap_or(their_end);
        let words = if entries.is_empty() { "I am the leader" } else { "Take my entries" };
        let reply = if replaces.is_some() { "Yes, I erased mine" } else { "Yes, I obey" };

        Scene {
            arrival: Some(self.arrival(leader, Mark::Entries, theirs, words)),
            left: Value::term(format!("the old leader {leader}"), theirs),
            sign: "<",
            right: Value::term(format!("{} itself", self.id), self.term),
            evidence: evidence::logs(&rows, &[start, our_end, start.prev(), start.next(), our_end.prev()]),
            without: self.answers("obeys", Mark::Accepted, reply, leader),
            with: self.outcome("refuses", Mark::Refused, "No, I don’t obey", actor(self.decision, leader)),
        }
    }

    fn entry_term(&self, entry: EntryId, copies: &Count) -> Scene {
        let write = self.write(entry);
        let own = |id| server(self.decision, id).and_then(|server| entry_at(server, entry.index));
        let draw = |id| match own(id) {
            Some(rival) if rival.id.term > entry.term => {
                html! { <span class="rival">{ shapes::entry(rival) }<small>{ "is newer" }</small></span> }
            }
            own => own.map_or_else(vacancy, shapes::entry),
        };

        Scene {
            arrival: self.last_copy(&write),
            left: Value::term(format!("{write} is from"), entry.term),
            sign: "<",
            right: Value::term(format!("{} leads in", self.id), self.term),
            evidence: evidence::count(copies, draw),
            without: self.confirms(&write),
            with: self.waits(&format!("waits for a write of term {}", self.term), client()),
        }
    }

    fn disk(&self, leader: Option<NodeId>, memory: EntryId, disk: LogIndex) -> Scene {
        let (write, end) = (self.write(memory), memory.index);
        // New entries are not in the log yet, and come from the leader's.
        let log = Row::of(self.decision, leader.unwrap_or(self.id), None).entries;
        let row = |label: &str, last: LogIndex| Row {
            label: label.to_owned(),
            endangered: if last > disk { vec![end] } else { Vec::new() },
            entries: log.iter().copied().filter(|entry| entry.id.index <= last).collect(),
            compared: vec![last],
        };
        let rows = [row("memory", end), row("disk", disk)];

        let (arrival, without) = match leader {
            Some(leader) => (
                self.arrival_of(PacketClass::Append, Mark::Entries, &format!("Add {write}")),
                self.answers("confirms", Mark::Accepted, &format!("I have {write}"), leader),
            ),
            None => (self.last_copy(&write), self.confirms(&write)),
        };
        Scene {
            arrival,
            left: Value::entries("in memory", end),
            sign: ">",
            right: Value::entries("safe on disk", disk),
            evidence: evidence::logs(&rows, &[end, disk, disk.next(), disk.prev()]),
            without,
            with: self.waits("waits for its disk", leader.map_or_else(client, |leader| actor(self.decision, leader))),
        }
    }

    fn request(&self, entries: [EntryId; 2], number: Sequence, last: Sequence, once: &str, twice: &str) -> Scene {
        let sign = if last == number { "=" } else { ">" };
        let (left, right) = (Value::request("last applied", last), Value::request("arrives now", number));
        let (write, number) = (self.write(entries[1]), right.number.clone());
        let place = |(id, label): (EntryId, &'static str)| {
            html! {
                <div class="attempt">
                    <span>{ label }</span>{ self.decision.entry(id).map(shapes::entry) }
                    <b translate="no">{ &number }</b>
                </div>
            }
        };
        let places = entries.into_iter().zip(["already applied", "sent again"]).map(place);
        let outcome = |deed: &str, words: &str, result| Outcome {
            says: format!("{} {deed}.", self.id),
            picture: html! { <>{ pair(once) }{ change(words) }{ pair(result) }</> },
        };

        Scene {
            arrival: Some(Arrival::from_client(&format!("No answer, so {number} again: {write}"))),
            left,
            sign,
            right,
            evidence: html! { <div class="attempts">{ for places }</div> },
            without: outcome("applies it", &format!("applies {write} again"), twice),
            with: outcome("skips it", &format!("skips {write}"), once),
        }
    }

    fn members(&self, old: &Count, new: &Count) -> Scene {
        let share = |votes: &Count| format!("{} of {}", votes.counted.len(), votes.voters.len());
        Scene {
            arrival: self.last_vote(),
            left: Value::plain("votes of new members", new.counted.len()),
            sign: "<",
            right: Value::plain("their majority", new.needed()),
            evidence: evidence::lists(old, new, &self.vote()),
            without: self.leads(&format!("old members: {}", share(old))),
            with: self.campaigns(&format!("new members: {}", share(new))),
        }
    }

    /// Returns the write in an entry, such as `x=3`, or else its index.
    fn write(&self, id: EntryId) -> String {
        let op = self.decision.entry(id).and_then(|entry| entry.op.as_ref());
        op.map_or_else(|| format!("entry {}", id.index), ToString::to_string)
    }

    fn vote(&self) -> Html {
        let class = classes!("brick", "is-vote", term::class(self.term));
        html! { <span {class}>{ Mark::Vote.draw() }<small>{ "vote" }</small></span> }
    }

    fn arrival(&self, from: NodeId, mark: Mark, term: Term, words: &str) -> Arrival {
        Arrival { from: actor(self.decision, from), flight: flight(mark, term, words) }
    }

    /// Returns the message of this class that arrives at the moment of the decision, if there is one.
    fn arriving(&self, class: PacketClass) -> Option<&PacketView> {
        let mut packets = self.decision.before.packets.iter().filter(|packet| packet.lost.is_none());
        let (at, to) = (self.decision.at, Address::Server(self.id));
        packets.find(|packet| packet.arrives == at && packet.to == to && packet.what.kind.class() == class)
    }

    /// Draws such a message.
    fn arrival_of(&self, class: PacketClass, mark: Mark, words: &str) -> Option<Arrival> {
        let packet = self.arriving(class)?;
        Some(self.arrival(packet.from.server()?, mark, packet.what.term?, words))
    }

    fn last_vote(&self) -> Option<Arrival> {
        self.arrival_of(PacketClass::VoteReply, Mark::Vote, "You have my vote")
    }

    fn last_copy(&self, write: &str) -> Option<Arrival> {
        self.arrival_of(PacketClass::AppendReply, Mark::Accepted, &format!("I have {write}"))
    }

    /// Returns an outcome whose picture leads from the server to `target`.
    fn outcome(&self, deed: &str, mark: Mark, words: &str, target: Html) -> Outcome {
        let picture = html! { <>{ actor(self.decision, self.id) }{ flight(mark, self.term, words) }{ target }</> };
        Outcome { says: format!("{} {deed}.", self.id), picture }
    }

    /// Returns a reply. The server has become a follower by then.
    fn answers(&self, deed: &str, mark: Mark, words: &str, to: NodeId) -> Outcome {
        let own = actor_as(self.id, Some(Role::Follower), self.term);
        let picture = html! { <>{ own }{ flight(mark, self.term, words) }{ actor(self.decision, to) }</> };
        Outcome { says: format!("{} {deed}.", self.id), picture }
    }

    fn confirms(&self, write: &str) -> Outcome {
        self.outcome("confirms", Mark::Accepted, &format!("{write} is safe"), client())
    }

    fn waits(&self, words: &str, target: Html) -> Outcome {
        self.outcome("waits", Mark::Clock, words, target)
    }

    fn leads(&self, words: &str) -> Outcome {
        let leader = actor_as(self.id, Some(Role::Leader), self.term);
        let picture = html! { <>{ actor(self.decision, self.id) }{ change(words) }{ leader }</> };
        Outcome { says: format!("{} leads.", self.id), picture }
    }

    fn campaigns(&self, words: &str) -> Outcome {
        self.outcome("waits", Mark::Clock, words, actor(self.decision, self.id))
    }
}
