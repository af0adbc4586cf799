//! The steps for each rule.
//!
//! People win in many ways, so a step that depends on the way first checks its claim, and is left out otherwise.

use raftarium_sim::core::sessions::Sequence;
use raftarium_sim::core::{EntryId, LogIndex, NodeId, Reason, Share, Skipped, Term};
use raftarium_sim::levels::{Compared, simple_majority};

use super::StepKind::{Check, Danger, With};
use super::card::{Actor, Arrow, Card, Value, compare, exchange};
use super::{Explainer, Step, last_entry, stores};
use crate::widgets::list;

impl Explainer<'_> {
    pub(super) fn steps(&self) -> Vec<Step> {
        match &self.decision.compared {
            Compared::Forbidden { reason, .. } => self.forbidden(reason),
            Compared::Skipped(skipped) => self.skipped(skipped),
            Compared::Request { number, last, once, .. } => self.request(*number, *last, once),
        }
    }

    fn forbidden(&self, reason: &Reason) -> Vec<Step> {
        match reason {
            Reason::Copies { entry, term, copies } if copies.is_majority() => self.earlier_term(*entry, *term),
            Reason::Copies { entry, copies, .. } => self.copies(*entry, &simple_majority(copies)),
            Reason::Votes { votes } => self.votes(&simple_majority(votes)),
            Reason::Logs { candidate, theirs, own } => self.last_entries(*candidate, *theirs, *own),
            // No other reason forbids a vote, a victory or a commit.
            _ => Vec::new(),
        }
    }

    fn skipped(&self, skipped: &Skipped) -> Vec<Step> {
        match skipped {
            Skipped::Previous { leader, theirs, own, .. } => self.previous(*leader, *theirs, *own),
            Skipped::Term { leader, theirs, own, .. } => self.terms(*leader, *theirs, *own),
            Skipped::Disk { leader, memory, disk } => self.disk(*leader, *memory, *disk),
            Skipped::Members { applied, logged, .. } => {
                self.members(&simple_majority(applied), &simple_majority(logged))
            }
        }
    }

    fn copies(&self, entry: EntryId, copies: &Share) -> Vec<Step> {
        let (id, write) = (self.id, self.write(entry));
        let known = if copies.servers == [id] { "its own copy".to_owned() } else { list(&copies.servers) };
        vec![
            Step::new(
                Check,
                format!("The leader {id} has stored {write}. May it say “saved”?"),
                &format!("The rule asks for copies on a [[majority]] of the servers, and {id} knows of only {known}."),
                too_few(&format!("copies of {write}"), copies),
            ),
            Step::new(
                With,
                format!("{id} waits for more copies of {write}."),
                "The write may still get lost, but nobody has promised that it is saved.",
                self.withholds_answer(),
            ),
        ]
    }

    fn votes(&self, votes: &Share) -> Vec<Step> {
        let title = format!("{} has the votes of {}. Are they enough?", self.id, list(&votes.servers));
        vec![Step::new(Check, title, &self.reason(), too_few("votes", votes)), self.stays_candidate()]
    }

    fn members(&self, old: &Share, new: &Share) -> Vec<Step> {
        let title = format!("{} has the votes of {}. Whose votes count?", self.id, list(&old.servers));
        let body = format!(
            "The newest list of members in the [[log]] is {}. By that list, {}",
            list(&new.electorate),
            self.reason()
        );
        vec![Step::new(Check, title, &body, too_few("votes of members", new)), self.stays_candidate()]
    }

    fn stays_candidate(&self) -> Step {
        let candidate = self.actor(self.id);
        Step::new(
            With,
            format!("{} stays a candidate.", self.id),
            "It has to wait for the votes of a [[majority]]. Until then, it can’t overwrite anything.",
            exchange(candidate, Arrow::Wait, "waits for votes", candidate),
        )
    }

    fn previous(&self, leader: NodeId, theirs: EntryId, ours: EntryId) -> Vec<Step> {
        let (id, index) = (self.id, ours.index);
        let value = |owner, entry: EntryId| Value::term(&format!("{owner} has {}", self.write(entry)), entry.term);
        vec![
            Step::new(
                Check,
                format!("The leader {leader} assumes that {id} has {}. Does it?", self.write(theirs)),
                &format!("The leader’s message names that [[entry]] by its index and its [[term]]. {}", self.reason()),
                compare(value(id, ours), "≠", value(leader, theirs)),
            ),
            Step::new(
                With,
                format!("{id} rejects the message."),
                &format!("Now {leader} knows that the two logs differ at entry {index}."),
                self.replies(Arrow::Rejected, "no", leader),
            ),
        ]
    }

    fn last_entries(&self, candidate: NodeId, theirs: EntryId, ours: EntryId) -> Vec<Step> {
        let id = self.id;
        let value = |owner: NodeId, last: EntryId| {
            let label = format!("{owner}’s last entry");
            if theirs.term == ours.term { Value::index(&label, last.index) } else { Value::term(&label, last.term) }
        };
        let difference = if theirs.term == ours.term {
            format!("{id} has every [[entry]] that {candidate} has, and more")
        } else {
            format!("{id}’s last [[entry]] is from a later [[term]]")
        };
        vec![
            Step::new(
                Check,
                format!("{candidate} asks {id} for its vote. Whose log is more up to date?"),
                &format!("{difference}, so {id}’s log is more [[up to date]]."),
                compare(value(candidate, theirs), "<", value(id, ours)),
            ),
            Step::new(
                With,
                format!("{id} refuses to vote for {candidate}."),
                &format!("It doesn’t matter how high {candidate}’s own term is, because only its log is compared."),
                self.replies(Arrow::VoteRefused, "no", candidate),
            ),
        ]
    }

    fn terms(&self, leader: NodeId, theirs: Term, ours: Term) -> Vec<Step> {
        let id = self.id;
        vec![
            Step::new(
                Check,
                format!("The old leader {leader} reaches {id}. Is it still in charge?"),
                &format!("Every message carries the [[term]] of its sender.{}", self.missing(leader)),
                compare(
                    Value::term(&format!("{leader}’s message"), theirs),
                    "<",
                    Value::term(&format!("{id} is in"), ours),
                ),
            ),
            Step::new(
                With,
                format!("{id} rejects the message, and keeps its log."),
                &format!("Its reply carries the higher term {ours}, which forces {leader} to [[step down]]."),
                self.replies(Arrow::Rejected, &format!("no, term {ours}"), leader),
            ),
        ]
    }

    fn earlier_term(&self, entry: EntryId, term: Term) -> Vec<Step> {
        let (id, write) = (self.id, self.write(entry));
        let mut steps = vec![Step::new(
            Check,
            format!("A majority has {write}. May {id} say “saved”?"),
            &format!(
                "No, because {write} is from an earlier [[term]]. Since then, another leader may have written something else in its place."
            ),
            compare(
                Value::term(&format!("{write} is from"), entry.term),
                "<",
                Value::term(&format!("{id} leads"), term),
            ),
        )];
        steps.extend(self.newer_rival(&write));
        steps.push(Step::new(
            With,
            format!("{id} doesn’t commit {write} yet."),
            &format!("The client keeps waiting, so no promise breaks if {write} gets lost."),
            self.withholds_answer(),
        ));
        steps
    }

    /// Shows why a server without the write can win the votes of servers that have it (§5.4.2).
    fn newer_rival(&self, write: &str) -> Option<Step> {
        let rival = self.damage.rival()?;
        let (theirs, ours) = (last_entry(self.after, rival)?, last_entry(self.after, self.id)?);
        if theirs.term <= ours.term {
            return None;
        }

        Some(Step::new(
            Danger,
            format!("{rival} can still be elected."),
            &format!(
                "Its {} is from a later term than {write}, so its log counts as more [[up to date]]. Even the servers \
                 that have {write} would vote for {rival}.",
                self.write(theirs)
            ),
            compare(
                Value::term(&format!("{rival}’s last entry"), theirs.term),
                ">",
                Value::term("a voter’s last entry", ours.term),
            ),
        ))
    }

    /// Without a `leader`, the deciding server leads, and counts its own copy.
    fn disk(&self, leader: Option<NodeId>, memory: EntryId, disk: LogIndex) -> Vec<Step> {
        let (id, write) = (self.id, self.write(memory));
        let (own, sender) = (self.actor(id), leader.map_or(Actor::Client, |leader| self.actor(leader)));
        vec![
            Step::new(
                Check,
                format!("{id} has received {write}. Would its copy survive a crash?"),
                "No. A new [[entry]] goes into memory first, and a server that crashes keeps only what is on its disk.",
                compare(Value::plain("entries on disk", &disk), "<", Value::plain("entries in memory", &memory.index)),
            ),
            Step::new(
                With,
                format!("{id} waits until {write} is on disk."),
                "Only then does its copy count toward a [[majority]].",
                exchange(own, Arrow::Wait, "no reply yet", sender),
            ),
        ]
    }

    fn request(&self, number: Sequence, last: Sequence, once: &str) -> Vec<Step> {
        let (id, sign) = (self.id, if number == last { "=" } else { "<" });
        let [number, last] = [number, last].map(|sequence| format!("#{}", sequence.0));
        vec![
            Step::new(
                Check,
                format!("Request {number} is in the log twice. Has {id} applied it before?"),
                "Yes. For each client, a server remembers the number of the last request that it has [[applied|apply]].",
                compare(Value::plain("this request", &number), sign, Value::plain("last applied", &last)),
            ),
            Step::new(
                With,
                format!("{id} skips the second copy of request {number}."),
                "The client gets the answer from the first attempt, and the count stays right.",
                compare(Value::plain(&format!("{id} counts"), &once), "=", Value::plain("the client expects", &once)),
            ),
        ]
    }

    fn reason(&self) -> String {
        self.decision.compared.sentence(self.id).unwrap_or_default()
    }

    /// Returns a further sentence if the followed write exists already, and a server doesn't have it.
    fn missing(&self, id: NodeId) -> String {
        match &self.damage.followed {
            Some(followed)
                if self.decision.entry(followed.entry).is_some() && !stores(self.after, id, followed.entry) =>
            {
                format!(" {id} is missing {}.", followed.name)
            }
            _ => String::new(),
        }
    }

    fn actor(&self, id: NodeId) -> Actor {
        Actor::of(&self.decision.before, id)
    }

    fn replies(&self, arrow: Arrow, words: &str, to: NodeId) -> Card {
        exchange(Actor::of(self.after, self.id), arrow, words, self.actor(to))
    }

    fn withholds_answer(&self) -> Card {
        exchange(self.actor(self.id), Arrow::Wait, "no answer yet", Actor::Client)
    }
}

fn too_few(label: &str, count: &Share) -> Card {
    let needed = Value::plain(&format!("a majority of {}", count.voters.all), &count.voters.needed);
    compare(Value::plain(label, &count.voters.counted), "<", needed)
}
