//! Words what the rows show, and what the operator should do next.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::trouble::{STATUS_OF_ETCD, leaderless_regions};
use super::{Contradiction, Server, Source, State, Survey, Trouble};
use crate::explain::model::words::{count, list};
use crate::{DataFault, Software, Step, repair};

const START_THEM: &str = "Start the servers that don't run. `raftarium explain` finds the cause in their logs.";
const ASKED_EARLY: &str = "etcdctl asks one server after another, so the lag may only come from the writes in between. \
                           To be sure, name the leader first in --endpoints.";

/// The answer to a pasted text, without anything that an operator could add with options.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The first sentence.
    pub headline: String,
    /// What the rows mean for writes, unless the headline says it or the rows show no trouble.
    pub verdict: Option<String>,
    /// The facts that limit the answer, and the next action.
    pub remarks: Vec<String>,
    /// The steps against an alarm.
    pub steps: Vec<Step>,
}

impl Survey {
    /// Returns the whole answer.
    pub fn summary(&self) -> Summary {
        let trouble = self.trouble();
        let headline = self.headline();

        let mut remarks = self.remarks(&[]);
        // The action after an unknown state is --down, which needs the list.
        let next = trouble.as_ref().filter(|trouble| self.has_list || !matches!(trouble, Trouble::Unknown(_)));
        remarks.extend(next.map(|trouble| trouble.next().to_owned()));
        if !self.has_list {
            let purpose = match trouble {
                Some(Trouble::NoLeader) => "For that, `advise` needs all voters",
                _ => {
                    "The cluster may have other voters than these rows show. To learn how many servers you can lose, \
                      `advise` needs all of them"
                }
            };
            remarks.push(format!("{purpose}. {}.", self.way_to_voters()));
        }

        let verdict = trouble.map(|trouble| trouble.says()).filter(|verdict| *verdict != headline);
        Summary { headline, verdict, remarks, steps: self.remedy() }
    }

    /// Returns the first sentence: an alarm or a contradiction, or else the state of each server.
    pub fn headline(&self) -> String {
        match self.trouble() {
            Some(trouble @ (Trouble::Alarm(_) | Trouble::Contradiction(_))) => trouble.says(),
            Some(trouble) if self.servers.is_empty() && self.source == Source::Etcd => trouble.says(),
            Some(Trouble::NoLeader) if self.servers.is_empty() && self.source == Source::Vault => {
                "The server that you have asked has no leader.".to_owned()
            }
            _ => self.rows(),
        }
    }

    /// Says how to tell `advise` the voters, without a full stop. Unless the rows show that the cluster works, it names
    /// a way that needs no leader.
    pub fn way_to_voters(&self) -> String {
        let software = self.software();
        let (list, program) = match software {
            Software::Etcd if self.is_talos => ("talosctl etcd members", "etcd"),
            Software::Etcd => ("etcdctl member list -w json", "etcd"),
            Software::Consul => ("consul operator raft list-peers -stale", "consul"),
            Software::Nomad => ("nomad operator raft list-peers -stale", "nomad"),
            Software::Vault => ("vault operator raft list-peers", "vault"),
        };
        let add_list = format!("Add the list of members from `{list}`");
        let by_hand = format!(
            "the voters and the lost servers with `raftarium advise --voters A,B,C --down B,C --for {program}`"
        );

        // Vault and etcd 3.5 print their lists only with a leader, and have no option against that.
        let list_needs_leader = matches!(software, Software::Etcd | Software::Vault);
        match self.fault {
            None | Some(Trouble::Alarm(_)) => add_list,
            _ if self.is_talos => {
                format!("{add_list}. If that fails, follow the guide \"Disaster Recovery\" in the manual of Talos")
            }
            Some(Trouble::NoLeader) if list_needs_leader => format!("Name {by_hand}"),
            _ => format!("{add_list}. If that fails without a leader, name {by_hand}"),
        }
    }

    /// Returns the facts that limit the answer. The operator knows that the servers with the IDs `known_down` are down.
    pub fn remarks(&self, known_down: &[&str]) -> Vec<String> {
        let trouble = self.trouble();

        // Lag and silence mean nothing between servers with different histories.
        if !self.contradictions.is_empty() {
            let told = usize::from(matches!(trouble, Some(Trouble::Contradiction(_))));
            return self.contradictions[told..].iter().map(Contradiction::says).collect();
        }

        let mut remarks = Vec::new();
        if matches!(trouble, Some(Trouble::Alarm(_))) && !self.servers.is_empty() {
            remarks.push(self.rows());
        }

        let others = || self.servers.iter().filter(|server| !known_down.contains(&&*server.id));
        let slow: Vec<&Server> = others().filter(|server| server.lacks > 0 && !server.is_down()).collect();
        for Server { name, lacks, .. } in &slow {
            remarks.push(format!("{name} lacks {lacks} entries, and helps with writes only after it has them."));
        }

        match trouble {
            None => {
                let down = others().filter(|server| server.is_down() && (self.has_list || server.state != State::Left));
                let down: Vec<State> = down.map(|server| server.state).collect();
                // etcdctl asks the servers one after the other, and waits for seconds at a silent one.
                if !down.is_empty() && !slow.is_empty() && self.source == Source::Etcd {
                    remarks.push("The lag may only come from the wait for a silent server.".to_owned());
                } else if slow.iter().any(|server| server.is_asked_early) {
                    remarks.push(ASKED_EARLY.to_owned());
                }
                remarks.extend(revival(&down));
                remarks.extend(self.blind_spot().filter(|_| known_down.is_empty() || self.is_live));
            }
            Some(Trouble::NoLeader) if self.source != Source::Etcd => {
                let view = "This is the view of one server, which may be cut off. Ask the others, too.";
                remarks.push(view.to_owned());
            }
            Some(_) => {}
        }
        remarks
    }

    /// Returns what rows without any trouble can hide, and the command that shows it.
    fn blind_spot(&self) -> Option<String> {
        if self.may_hide_alarm() {
            return Some(format!(
                "Before etcd 3.5, the health check ignores alarms, which stop writes. To see them, add the output of \
                 `{STATUS_OF_ETCD}`."
            ));
        }

        let command = match self.software() {
            Software::Etcd if self.is_talos => "talosctl etcd status",
            Software::Etcd => STATUS_OF_ETCD,
            Software::Consul => "consul members",
            Software::Nomad => "nomad server members",
            Software::Vault => "vault operator raft autopilot state",
        };
        let is_blind = self.servers.iter().any(|server| server.state == State::Listed);
        is_blind.then(|| format!("The list doesn't show whether the servers run. Add the output of `{command}`."))
    }

    /// Returns the steps against an alarm.
    ///
    /// They change data and members, so they need all voters, and machines on which our commands work. Otherwise, there
    /// is one check, and the name of the maker's manual.
    pub fn remedy(&self) -> Vec<Step> {
        let Some(Trouble::Alarm(fault)) = self.fault else { return Vec::new() };

        let mut voters: Vec<&Server> = self.servers.iter().filter(|server| !server.is_learner).collect();
        voters.sort_by_key(|server| server.is_down());
        if self.has_list && !self.is_talos {
            return repair(fault, &Vec::from_iter(voters.iter().map(|server| server.survivor())));
        }

        let (check, command, guide) = match fault {
            _ if self.is_talos => ("Read the size and the errors of each server.", "status", "etcd Maintenance"),
            DataFault::Full => ("Read the size of each database.", "status --cluster -w table", "Maintenance"),
            DataFault::Differs => (
                "Check that the servers' data differs: compare their hashes while no client writes.",
                "hashkv --cluster",
                "Data Corruption",
            ),
        };
        let (program, maker) = if self.is_talos { ("talosctl etcd", "Talos") } else { ("etcdctl endpoint", "etcd") };
        vec![
            Step { commands: vec![format!("{program} {command}")], ..Step::new(check) },
            Step::new(&format!("Follow the guide \"{guide}\" in the manual of {maker}.")),
        ]
    }

    /// Returns one sentence with the leader and the state of all other servers.
    fn rows(&self) -> String {
        let mut states: BTreeMap<State, Vec<&str>> = BTreeMap::new();
        for server in self.servers.iter().filter(|server| !server.leads()) {
            states.entry(server.state).or_default().push(&server.name);
        }
        let leaders: Vec<&str> = self.servers.iter().filter(|it| it.leads()).map(|server| &*server.name).collect();

        let mut clauses = Vec::new();
        if self.servers.is_empty() || self.servers.iter().any(|server| server.state == State::Listed) {
            clauses.push(self.members());
        }
        match leaders[..] {
            [] => {}
            [leader] => clauses.push(format!("{leader} is the leader")),
            _ => clauses.push(format!("{} are the leaders of their regions", list(&leaders))),
        }

        let noun = match (leaders.is_empty(), self.has_list || !self.may_hide_alarm()) {
            (false, _) => "other servers",
            (true, true) => "servers",
            (true, false) => "endpoints",
        };
        clauses.extend(states.iter().filter_map(|(state, names)| clause(*state, names, noun)));
        clauses.extend(self.missing_leader());

        match &clauses[..] {
            [first @ .., last] if !first.is_empty() => format!("{}, and {last}.", first.join(", ")),
            _ => format!("{}.", clauses.concat()),
        }
    }

    fn members(&self) -> String {
        let (learners, voters): (Vec<&Server>, Vec<&Server>) = self.servers.iter().partition(|it| it.is_learner);
        let group = |servers: &[&Server], one, many| {
            let names = list(servers.iter().map(|server| &server.name));
            (!servers.is_empty()).then(|| format!("{} ({names})", count(servers.len() as u64, one, many)))
        };

        let groups = [group(&voters, "voter", "voters"), group(&learners, "learner", "learners")];
        if self.servers.is_empty() {
            "The list has clients, but no server".to_owned()
        } else {
            format!("The list has {}", list(groups.into_iter().flatten()))
        }
    }

    /// Returns the clause for rows that would show a leader, and don't. In etcd, each server says this by itself.
    fn missing_leader(&self) -> Option<String> {
        if self.fault != Some(Trouble::NoLeader) || self.servers.iter().any(|it| it.state == State::NoLeader) {
            return None;
        }

        Some(if self.servers.iter().any(|server| server.is_leader) {
            format!("there is no leader in {}", list(leaderless_regions(self)))
        } else {
            "no server is the leader".to_owned()
        })
    }
}

/// Says that servers are in a state. Several servers that work are only counted, with `noun`.
fn clause(state: State, names: &[&str], noun: &str) -> Option<String> {
    let (one, many) = match state {
        State::Listed => return None,
        State::Answers => ("answers", "answer"),
        State::Healthy => ("is healthy", "are healthy"),
        State::Alive => ("is alive", "are alive"),
        State::NoLeader => ("has no leader", "have no leader"),
        State::Error => ("reports an error", "report errors"),
        State::Unhealthy => ("is unhealthy", "are unhealthy"),
        State::Silent => ("doesn't answer", "don't answer"),
        State::Missing => ("is missing from the answers", "are missing from the answers"),
        State::Failed => ("has failed", "have failed"),
        State::Left => ("has left", "have left"),
        State::Nameless => ("has no name, so it doesn't run", "have no names, so they don't run"),
    };

    Some(match names {
        [name] => format!("{name} {one}"),
        _ if matches!(state, State::Answers | State::Healthy | State::Alive) => {
            format!("{} {noun} {many}", names.len())
        }
        _ => format!("{} {many}", list(names)),
    })
}

/// Returns the actions for servers in these states, while the others have a leader.
fn revival(down: &[State]) -> Vec<String> {
    let cut_off = "A server without a leader is cut off or has just started, and serves no writes. Check its network, \
                   and give its log to `raftarium explain`.";

    let mut actions = Vec::new();
    if down.contains(&State::NoLeader) {
        actions.push(cut_off.to_owned());
    }
    if down.iter().any(|state| *state != State::NoLeader) {
        actions.push(START_THEM.to_owned());
    }
    actions
}
