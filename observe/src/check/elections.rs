//! The rules about votes and leaders (§5.2, §5.4.1).

use super::event::{Act, Event, Format, Kind, Server};
use super::finding::{Excuse, Finding, Rule};
use super::history::{Place, TERMS_MAX};
use super::judge::{Checked, Judge};

/// A short election timeout, in microseconds. After this time, a timer can have changed a server without a line.
const TIMEOUT: i64 = 100_000;

/// The vote of a server in a term.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ballot {
    candidate: Server,
    place: Place,
    proof: Proof,
}

/// How the recording shows a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Proof {
    /// The server has asked for votes. A late thread can do this without a vote for itself.
    Request,
    /// No other server relies on the vote yet, so a crash may erase it.
    Memory,
    /// The vote has left the server, or has made it the leader.
    Promise,
}

impl Judge<'_> {
    pub(super) fn check_elections(&mut self) -> Checked {
        let event = self.event;
        if let Some(reply) = event.promise().filter(|reply| reply.kind == Kind::Vote && !event.is_vague) {
            let proof = if event.is_unsure { Proof::Memory } else { Proof::Promise };
            let began = |place: Place| place < self.place && self.is_after(event, place);
            if !self.is_elected(reply.term, reply.to, began) {
                self.vote(reply.term, reply.from, reply.to, proof)?;
            }
            self.check_up_to_date()?;
        }
        if let Some(request) = event.request().filter(|request| request.kind == Kind::Vote)
            && !matches!(event.act, Act::Receive(_))
            && !self.may_be_killed(request.from)
        {
            self.vote(request.term, request.from, request.from, Proof::Request)?;
        }
        self.check_variable()?;
        event.leaders().try_for_each(|(term, leader)| self.check_leader(term, leader))
    }

    /// Whether `candidate` has shown `in_time` that it leads. Many programs note the leader as their vote, and then grant
    /// its late request. This is harmless, because the election is over.
    fn is_elected(&self, term: u64, candidate: Server, in_time: impl Fn(Place) -> bool) -> bool {
        let reign = self.history.reigns.get(&term);
        self.test.format.has_calls() && reign.is_some_and(|it| it.leader == candidate && in_time(it.place))
    }

    /// Whether a request of this leader can have reached the current server before its line.
    fn may_follow(&self, term: u64, leader: Server) -> bool {
        let Some(reign) = self.history.reigns.get(&term).filter(|_| self.test.format.has_calls()) else { return false };
        let is_order = |other: &Event| {
            other.server == self.event.server
                && other.began <= self.event.at
                && other.leaders().any(|shown| shown == (term, leader))
        };
        self.test.events.get(reign.place..=self.horizon()).is_some_and(|events| events.iter().any(is_order))
    }

    /// Whether `votedFor` can be left from an earlier term: the server has granted no vote in this one, and `candidate` got
    /// votes before.
    fn is_old_vote(&self, term: u64, candidate: Server) -> bool {
        let (server, votes) = (self.event.server, &self.history.votes);
        let earlier = votes.range(..(term, Server(0), Server(0))).rev().take(TERMS_MAX);
        self.test.format == Format::Calls
            && candidate != server
            && !votes.contains_key(&(term, candidate, server))
            && self.ballot(term, server).is_none_or(|first| first.proof == Proof::Request)
            && earlier.map(|(&(_, to, _), _)| to).any(|to| to == candidate)
    }

    fn ballot(&self, term: u64, voter: Server) -> Option<Ballot> {
        let counts = |ballot: &Ballot| ballot.proof == Proof::Promise || !self.has_restarted(voter, ballot);
        self.ballots.get(&(term, voter)).copied().filter(counts)
    }

    fn has_restarted(&self, voter: Server, ballot: &Ballot) -> bool {
        self.servers[voter.place()].start > ballot.place
    }

    /// Returns a finding that begins with an earlier vote.
    fn second_thought(&self, term: u64, voter: Server, first: &Ballot, then: &str) -> Finding {
        let did = match first.proof {
            Proof::Request => format!("asked for votes in term {term}, and {then}"),
            _ => format!("voted for {} in term {term}, and {then}", self.name(first.candidate)),
        };
        let mistake = if self.has_restarted(voter, first) { "vote-before-durable" } else { "forget-vote-on-step-down" };
        self.finding(Rule::OneVotePerTerm, voter, &did).against(self.line(first.place)).like(mistake)
    }

    fn vote(&mut self, term: u64, voter: Server, candidate: Server, proof: Proof) -> Checked {
        let first = self.ballot(term, voter);
        if let Some(first) = first.filter(|first| first.candidate != candidate) {
            if voter != candidate && self.may_follow(term, candidate) {
                return Ok(());
            }
            let then = match (first.proof, proof) {
                (_, Proof::Request) => "also asked for votes".to_owned(),
                (Proof::Request, _) => format!("also voted for {}", self.name(candidate)),
                _ => format!("also for {}", self.name(candidate)),
            };
            return Err(self.second_thought(term, voter, &first, &then));
        }
        if first.is_none_or(|first| first.proof < proof) {
            self.ballots.insert((term, voter), Ballot { candidate, place: self.place, proof });
        }
        Ok(())
    }

    /// Compares `votedFor` with the earlier votes.
    fn check_variable(&mut self) -> Checked {
        let event @ &Event { server, state, .. } = self.event;
        let (Some(term), Some(vote)) = (state.term, state.vote) else { return Ok(()) };
        if let Some(candidate) = vote {
            let is_harmless = self.is_elected(term, candidate, |place| place <= self.place);
            return if is_harmless || self.is_old_vote(term, candidate) {
                Ok(())
            } else {
                self.vote(term, server, candidate, Proof::Memory)
            };
        }
        let Some(first) = self.ballot(term, server) else { return Ok(()) };
        // etcd writes the line of a vote before it sets the variable.
        if first.place == self.place && matches!(event.act, Act::Send(_)) {
            return Ok(());
        }
        // The tracer for hashicorp/raft clears its own copy of the vote when a candidate steps down.
        if self.test.format == Format::Hashicorp && first.candidate == server {
            return Ok(());
        }
        let when = match event.act {
            _ if self.has_restarted(server, &first) => " in a restart".to_owned(),
            // Other calls only reveal that the vote is gone.
            Act::Answer { request, .. } if request.is_order() && request.term == term => {
                let call = format!("{} from {}", request.kind.name(), self.name(request.from));
                let may_time_out =
                    self.test.format.has_threads() && event.at - self.test.events[first.place].at > TIMEOUT;
                if may_time_out && first.proof > Proof::Request {
                    format!(" in {call}, or before")
                } else {
                    format!(" after {call}")
                }
            }
            _ => String::new(),
        };
        let loss = if first.proof == Proof::Request { "then had no vote in this term" } else { "forgot this vote" };
        let harm = format!(
            "If it grants votes in its current term, it can vote again, and term {term} can get two leaders (§5.2)."
        );
        let finding = Finding { harm, ..self.second_thought(term, server, &first, &format!("{loss}{when}")) };
        self.after(first.place, finding, |later| (later.state.term, later.state.vote) == (state.term, state.vote))
    }

    /// Checks that the candidate of a granted vote has the entries that the voter has acknowledged.
    fn check_up_to_date(&mut self) -> Checked {
        let Some(vote) = self.event.promise() else { return Ok(()) };
        let asked = self.event.request().map(|request| request.entry);
        let Some(last) = asked.or(self.logs.campaigns.get(&(vote.term, vote.to)).copied()) else { return Ok(()) };
        let kept = self.known(vote.from).kept;
        // The voter got such entries after its vote, even if their line comes first.
        let is_later = self.test.events[kept.place].reply().is_some_and(|reply| reply.term >= vote.term);
        if last >= kept.value || is_later {
            return Ok(());
        }
        let candidate = self.name(vote.to);
        let did = format!("had accepted {}, but voted for {candidate}, whose log ends with {last}", kept.value);
        let finding = self.finding(Rule::LeaderCompleteness, vote.from, &did).against(self.line(kept.place));
        let finding = Finding { cause: self.cut(vote.from), ..finding.like("skip-up-to-date-check") };
        // Only a leader between the two terms can have overwritten the entry.
        let mut between = self.history.reigns.range(kept.value.term.min(vote.term)..vote.term);
        if between.nth(1).is_some() { self.if_alone(finding) } else { Err(finding) }
    }

    /// Whether a line shows this server as a candidate of the term.
    fn has_run(&self, term: u64, server: Server) -> bool {
        let next_vote = self.history.votes.range((term, server, Server(0))..).next();
        self.ballots.get(&(term, server)).is_some_and(|ballot| ballot.candidate == server)
            || self.logs.campaigns.contains_key(&(term, server))
            || next_vote.is_some_and(|(&(of, to, _), _)| (of, to) == (term, server))
    }

    /// Adds the likely mistake of a leader without a majority.
    fn unelected(&self, term: u64, finding: Finding) -> Finding {
        let led = self.history.reigns.range(..term).rev().take(TERMS_MAX).find(|(_, it)| it.leader == finding.server);
        match led.filter(|_| !self.has_run(term, finding.server)) {
            Some((old, _)) => {
                let harm = format!(
                    "{} {} led term {old}, and may go on sending after it steps down.",
                    finding.harm,
                    self.name(finding.server)
                );
                Finding { harm, ..finding }
            }
            None => finding.like("win-without-majority"),
        }
    }

    fn check_leader(&mut self, term: u64, leader: Server) -> Checked {
        let history = self.history;
        let Some(reign) = history.reigns.get(&term) else { return Ok(()) };
        if reign.leader != leader {
            let did = format!("acts as the leader of term {term}, but {} leads this term", self.name(reign.leader));
            let finding = self.finding(Rule::ElectionSafety, leader, &did).against(self.line(reign.place));
            return Err(self.unelected(term, finding));
        }
        if reign.place != self.place || !reign.is_whole {
            return Ok(());
        }
        let has_voted = |voter: Server, until: Place| {
            voter == leader || history.votes.get(&(term, leader, voter)).is_some_and(|&place| place <= until)
        };
        let voters = self.voters(leader);
        let wins = |until| voters.iter().any(|voters| voters.agree(|voter| has_voted(voter, until)));
        if wins(self.place) {
            return Ok(());
        }
        let all = voters[0].all();
        let votes = all.iter().filter(|&voter| has_voted(voter, self.place)).count();
        let did = if self.has_run(term, leader) {
            format!("acts as the leader of term {term} with {votes} of {} votes", all.len())
        } else {
            format!("acts as the leader of term {term}, but no other server has voted for it")
        };
        let finding = self.unelected(term, self.finding(Rule::ElectionSafety, leader, &did));
        if wins(self.horizon()) { self.doubt(finding, Excuse::Order) } else { Err(finding) }
    }
}
