//! Words the counted votes: for one server, and for the whole cluster.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::Comparison;

use super::Electorate;
use crate::model::text::{count, list, subject};
use crate::outlook::doubt::Doubt;
use crate::outlook::log::{Log, majority};
use crate::outlook::reasons::VoterLogs;
use crate::whiteboard::answer::{ElectionAnswer, Present, Role, ServerAnswer, Stance, WithoutLeader};
use crate::whiteboard::board::id_of;
use crate::whiteboard::changes;
use crate::whiteboard::names::after_word;

const CANT_TELL: &str = "the whiteboard can't tell who can win.";
const OTHER_REPLIES: &str = "With the changed rule, a candidate also counts replies that are not votes of its term.";

/// One server.
impl Electorate<'_> {
    /// Puts the situation before the `chances` of a server, and tells if a crash of the leader takes them away.
    pub(in crate::whiteboard) fn headline(&self, server: usize, now: &Present, chances: &str) -> String {
        let (name, headline) = (self.name(server), self.preface.before_name(chances));
        match &self.without_leader {
            Some(WithoutLeader { leader, can_win })
                if now.can_win == Some(true) && can_win.iter().all(|winner| winner != name) =>
            {
                format!("{headline} {}, {name} can't win.", if_leader_crashes(leader))
            }
            _ => headline,
        }
    }

    /// Sums up the chances of a server. `by_logs` tells whether it wins a new term in which all members take part.
    pub(super) fn chances(&self, server: usize, now: &Present, by_logs: Option<bool>) -> String {
        let (name, role) = (self.name(server), self.states[server].role);
        let gets = format!("it gets {} of {} votes", now.votes, self.members());
        let term = now.term;

        match (now.can_win, role) {
            (None, _) => format!("{name} may or may not win: the whiteboard can't tell."),
            _ if !self.is_member(server) => format!("{name} can't win: it is not a member."),
            (Some(true), Role::Candidate) => {
                let cast = now.ballots.iter().filter(|ballot| ballot.stance == Stance::Voted).count();
                let cast = count(cast as u64, "server has", "servers have");
                format!("{name} can still win term {term}: {cast} voted for it, and it needs {}.", now.needed)
            }
            (Some(true), _) => format!("{name} can win: {gets}."),
            (Some(false), Role::Candidate) => format!("{name} can't win term {term}: {gets}."),
            (Some(false), Role::Down) => format!("{name} can't win now: it has crashed."),
            (Some(false), _) if by_logs == Some(true) => format!("{name} can't win now: {gets}."),
            (Some(false), _) => format!("{name} can't win: {gets}."),
        }
    }

    /// Explains the votes that a server gets now, and then what would let it win.
    pub(super) fn reason(&self, server: usize, now: &Present, by_logs: Option<bool>) -> String {
        if self.are_members_changing {
            return Doubt::Members.to_string();
        }
        let only_logs_decide =
            now.ballots.iter().all(|ballot| matches!(ballot.stance, Stance::Grants | Stance::Refuses));
        if only_logs_decide && self.changes.is_empty() {
            return self.compared_logs(server);
        }

        let name = self.name(server);
        let missing = now.ballots.iter().filter(|ballot| !ballot.stance.counts());
        let mut sentences = Vec::from_iter(missing.map(|ballot| ballot.reason.clone()));
        // All ballots of a crashed candidate have the same reason.
        sentences.dedup();

        let voters = self.names_where(|voter| now.ballots[voter].stance.counts());
        if !voters.is_empty() {
            let vote = subject(&voters, "votes", "vote");
            sentences.push(format!("{vote} for {name}, which needs {}.", count(now.needed as u64, "vote", "votes")));
        }

        match (now.can_win, by_logs) {
            (None, _) if self.counts_other_replies() => sentences.push(OTHER_REPLIES.into()),
            (Some(false), Some(true)) if self.can_win_new_term(server) => {
                sentences.push(format!("After a timeout, {name} can win a later term."));
            }
            (Some(false), Some(true)) => sentences.push(format!("{}, {name} can win.", self.after_repairs())),
            (Some(false), Some(false)) if self.is_member(server) && !only_logs_decide => {
                sentences.push("Its log is too old to win even if all servers take part.".into());
            }
            _ => {}
        }
        sentences.join(" ")
    }

    /// Explains an election under Raft's own rules in which all servers take part.
    fn compared_logs(&self, candidate: usize) -> String {
        // Voters compare only the last entries, also of logs that can't arise.
        let mut logs = Vec::new();
        for server in self.positions() {
            let mut log = Log::default();
            if !self.states[server].log.is_empty() {
                log.extend_to(self.last_entry(server));
            }
            logs.push(log);
        }

        let ids = Vec::from_iter(self.positions().map(id_of));
        VoterLogs { ids: &ids, logs: &logs, naming: self.names.naming() }.election(candidate)
    }

    /// Names what must happen before all servers take part in an election.
    fn after_repairs(&self) -> String {
        let mut repairs = Vec::new();
        let crashed = self.names_where(|server| self.is_member(server) && self.states[server].role == Role::Down);
        if !crashed.is_empty() {
            repairs.push(subject(&crashed, "restarts", "restart"));
        }
        if self.states.iter().any(|state| state.group.is_some()) {
            repairs.push("the partition heals".into());
        }
        if self.states.iter().any(|state| state.is_stalled) {
            repairs.push("all disks save again".into());
        }
        format!("Once {}", list(&repairs))
    }
}

/// The whole cluster.
impl Electorate<'_> {
    /// Names the size of the cluster, its majority, and the changed rules.
    pub(in crate::whiteboard) fn cluster(&self) -> String {
        let servers = count(self.members() as u64, "server", "servers");
        let size = if self.are_members_changing {
            format!("{servers}. {}", Doubt::Members)
        } else {
            format!("{servers}, so {} a majority.", count(majority(self.members()) as u64, "is", "are"))
        };

        let changed = Vec::from_iter(changes::lines(self.changes).iter().map(|line| format!("“{line}”")));
        if changed.is_empty() { size } else { format!("{size} The rules are changed: {}.", list(&changed)) }
    }

    /// Answers "Who can win?" for the present, and names the servers that can win only later.
    pub(in crate::whiteboard) fn summary(&self, servers: &[ServerAnswer]) -> ElectionAnswer {
        if self.are_members_changing {
            let headline = self.preface.before_word(CANT_TELL);
            return ElectionAnswer { headline, reason: Doubt::Members.to_string(), without_leader: None };
        }

        let winners = self.winners(servers);
        let uncertain = self.names_where(|server| servers[server].now.can_win.is_none());
        let later = self.names_where(|server| {
            let server = &servers[server];
            server.can_win == Some(true) && server.now.can_win == Some(false) && !winners.contains(&server.name)
        });

        let mut sentences = self.roles(servers);
        let mut headline = if winners.is_empty() && uncertain.is_empty() {
            self.preface.before_word(&format!("nobody can win now: {}.", self.obstacle()))
        } else if winners.is_empty() {
            self.preface.before_word(CANT_TELL)
        } else if let Some(headline) = self.running_election(servers) {
            sentences.push(format!("{} can win a later term.", list(&winners)));
            self.preface.before_name(&headline)
        } else if winners.len() == servers.len() && winners.len() > 1 {
            self.preface.before_word("each server can win.")
        } else {
            let now = if later.is_empty() { "" } else { " now" };
            self.preface.before_name(&format!("{} can win{now}.", list(&winners)))
        };
        if let Some(WithoutLeader { leader, can_win }) = self.without_leader.as_ref().filter(|_| !winners.is_empty()) {
            let winners = if can_win.is_empty() { "nobody".into() } else { list(can_win) };
            headline = format!("{headline} {}, {winners} can win.", if_leader_crashes(leader));
        }

        if !later.is_empty() {
            sentences.push(format!("{}, {} can win.", self.after_repairs(), list(&later)));
        }
        if !uncertain.is_empty() {
            sentences.push(format!("The whiteboard can't tell whether {} can win.", list(&uncertain)));
        }
        let has_refusal = servers.iter().flat_map(|server| &server.votes).any(|vote| !vote.granted);
        if has_refusal && self.changes.comparison() == Comparison::TermThenLength {
            sentences.push(
                "A voter refuses a candidate whose log has a lower last term, or the same last term and fewer entries \
                 (§5.4.1)."
                    .into(),
            );
        }
        ElectionAnswer { headline, reason: sentences.join(" "), without_leader: self.without_leader.clone() }
    }

    /// Names the leaders, and the votes that have been cast for each candidate.
    fn roles(&self, servers: &[ServerAnswer]) -> Vec<String> {
        let mut sentences = Vec::new();
        for ServerAnswer { name, state, now, .. } in servers {
            let voters = self.names_where(|voter| now.ballots[voter].stance == Stance::Voted);
            if state.role == Role::Leader {
                sentences.push(format!("{name} leads term {}.", state.term));
            } else if !voters.is_empty() {
                sentences.push(format!("{} voted for {name} in term {}.", subject(&voters, "has", "have"), now.term));
            }
        }
        sentences
    }

    /// Returns the chances of the candidates in the newest term, unless that term has a leader.
    fn running_election(&self, servers: &[ServerAnswer]) -> Option<String> {
        let term = self.last_term();
        let in_term = servers.iter().filter(|server| server.state.term == term);
        let candidates = Vec::from_iter(in_term.clone().filter(|server| server.state.role == Role::Candidate));
        if candidates.is_empty() || in_term.clone().any(|server| server.state.role == Role::Leader) {
            return None;
        }

        let (mut hopeful, mut beaten) = (Vec::new(), Vec::new());
        for candidate in &candidates {
            if candidate.now.can_win? { hopeful.push(&candidate.name) } else { beaten.push(&candidate.name) }
        }
        let is_split = candidates.len() > 1 && candidates.iter().all(|candidate| candidate.can_win == Some(true));
        Some(if !hopeful.is_empty() {
            format!("{} can still win term {term}.", list(&hopeful))
        } else if is_split {
            format!("{} split the vote, and can't win term {term}.", list(&beaten))
        } else {
            format!("{} can't win term {term}.", list(&beaten))
        })
    }

    /// Explains why nobody can win. Among enough servers that reach each other, the newest log always wins.
    fn obstacle(&self) -> String {
        let running = self.names_where(|server| self.is_member(server) && self.states[server].role != Role::Down).len();
        if running < self.needed() {
            let servers = count(self.members() as u64, "server", "servers");
            format!("{running} of {servers} {} running", if running == 1 { "is" } else { "are" })
        } else {
            format!("no side of the partition has {} running servers", self.needed())
        }
    }
}

/// A name such as "Leader" needs no title.
fn if_leader_crashes(name: &str) -> String {
    let title = if after_word(name, "leader").is_some() { "" } else { "the leader " };
    format!("If {title}{name} crashes")
}
