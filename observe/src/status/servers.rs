//! Merges the rows of all outputs into one state for each server.

use super::Source;
use super::paste::{Check, Gossip, List, Member, Paste, Status, bare};
use super::text::plain;
use crate::Survivor;

/// A server that lacks at most this number of entries has the log.
const LACKS_MAX: u64 = 100;

/// What the rows show about one server. The summary names the states in this order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// It is in the list of members, and no row shows whether it runs.
    #[default]
    Listed,
    /// It has told its status.
    Answers,
    /// It passes etcd's health check, or the leader's autopilot calls it healthy.
    Healthy,
    /// The gossip of Consul or Nomad reaches it. That doesn't show whether it takes part in Raft.
    Alive,
    /// It says that it has no leader.
    NoLeader,
    /// It reports an error that we don't know.
    Error,
    /// It fails etcd's health check, or the autopilot calls it unhealthy.
    Unhealthy,
    /// `etcdctl` has asked it in vain.
    Silent,
    /// Other members have answered, but it has no row. Maybe nobody has asked it.
    Missing,
    /// The gossip doesn't reach it.
    Failed,
    /// It has left the gossip in order.
    Left,
    /// It has no name. In etcd, it has never started. Consul and Nomad have forgotten it.
    Nameless,
}

/// A server in the rows. Fields are empty if they are unknown.
#[derive(Clone, Debug, Default)]
pub struct Server {
    /// The name, without characters that could control a terminal.
    pub name: String,
    /// The ID that the system uses.
    pub id: String,
    /// The addresses for other servers, with commas.
    pub address: String,
    /// The addresses for clients.
    pub clients: Vec<String>,
    /// Its region, if it comes from `nomad server members`. Each region is a cluster with a leader of its own.
    pub region: Option<String>,
    /// Whether it gets the log, but has no vote.
    pub is_learner: bool,
    /// Whether a row names it as the leader.
    pub is_leader: bool,
    /// What the rows show about it.
    pub state: State,
    /// Its last committed index, if it has told it.
    pub last: Option<u64>,
    /// The number of entries that it lacks, if they are many.
    pub lacks: u64,
    /// Whether `etcdctl` has asked it before the leader. The writes in between then look like entries that it lacks.
    pub(super) is_asked_early: bool,
}

impl Server {
    /// Whether the rows show that it doesn't help with writes.
    pub const fn is_down(&self) -> bool {
        !matches!(self.state, State::Listed | State::Answers | State::Healthy | State::Alive)
    }

    pub(super) const fn leads(&self) -> bool {
        self.is_leader && !self.is_down()
    }

    pub(super) fn survivor(&self) -> Survivor {
        Survivor {
            name: self.name.clone(),
            id: self.id.clone(),
            address: self.address.clone(),
            client_url: self.clients.first().cloned().unwrap_or_default(),
        }
    }

    const fn lack(&mut self, entries: u64) {
        self.lacks = if entries > LACKS_MAX { entries } else { 0 };
    }
}

/// Returns the members. Without a list, returns the servers in the other rows.
pub(super) fn find(paste: &Paste, source: Source) -> Vec<Server> {
    let mut servers = match (paste.best_list(), source) {
        (Some(list), _) => listed(list, paste),
        (None, Source::Etcd) => asked(paste),
        (None, _) => gossiped(paste),
    };

    if paste.has_asked_etcd() {
        let statuses = paste.statuses();
        let leader = statuses.iter().find_map(|status| status.leader.as_ref());
        // etcdctl asks one server after another, so in a busy cluster the later ones seem to be ahead of the leader.
        let of_leader = statuses.iter().find(|status| Some(&status.id) == leader).map(|status| status.committed);
        let last = of_leader.or(statuses.iter().map(|status| status.committed).max()).unwrap_or(0);
        let earlier = || statuses.iter().take_while(|status| Some(&status.id) != leader);

        for server in &mut servers {
            server.is_leader = leader == Some(&server.id);
            server.is_asked_early = earlier().any(|status| status.id == server.id);
            read_answers(paste, server, last);
        }
    }
    servers
}

fn listed(list: &List, paste: &Paste) -> Vec<Server> {
    let leader = list.members.iter().find(|member| member.is_leader);
    list.members.iter().map(|one| member(one, leader, paste)).collect()
}

fn member(member: &Member, leader: Option<&Member>, paste: &Paste) -> Server {
    let has_name = !matches!(&*member.name, "" | "(unknown)");
    let gossip = paste.gossip.iter().find(|row| row.name == member.name).map(|row| row.state);
    let state = match (member.is_healthy, gossip) {
        _ if !has_name => State::Nameless,
        (_, Some(gone @ (State::Failed | State::Left))) => gone,
        (Some(true), _) => State::Healthy,
        (Some(false), _) => State::Unhealthy,
        (None, gossip) => gossip.unwrap_or_default(),
    };

    let mut server = Server {
        name: plain(if has_name { &member.name } else { &member.id }),
        id: member.id.clone(),
        address: member.peers.join(","),
        clients: member.clients.clone(),
        is_learner: member.is_learner,
        is_leader: member.is_leader,
        state,
        ..Server::default()
    };

    // Without a leader, Consul subtracts each server's index from zero, and prints the overflow.
    if let Some(leader) = leader {
        server.lack(member.last.map_or(member.lacks, |own| leader.last.unwrap_or(0).saturating_sub(own)));
    }
    server
}

/// Returns the servers in the rows of `members`. Nomad often runs beside Consul, and then only Nomad's rows count.
fn gossiped(paste: &Paste) -> Vec<Server> {
    let is_nomad = paste.gossip.iter().any(|row| row.is_leader.is_some());
    paste.gossip.iter().filter(|row| row.is_server && row.is_leader.is_some() == is_nomad).map(gossiping).collect()
}

fn gossiping(row: &Gossip) -> Server {
    // Nomad's names end with their region.
    let region = row.is_leader.map(|_| plain(row.name.rsplit_once('.').map_or("", |(_, region)| region)));
    let is_leader = row.is_leader == Some(true);

    Server { name: plain(&row.name), id: row.name.clone(), region, is_leader, state: row.state, ..Server::default() }
}

/// Returns the servers of etcd that a command has asked. Their endpoints serve as names.
fn asked(paste: &Paste) -> Vec<Server> {
    let statuses = paste.statuses();
    let mut servers = Vec::new();

    for status in &statuses {
        // In containers, each server answers at the same endpoint.
        let is_shared = statuses.iter().filter(|other| other.endpoint == status.endpoint).count() > 1;
        let answers = paste.answers().filter(|answer| answer.id == status.id);
        servers.push(Server {
            name: plain(if is_shared { &status.id } else { &status.endpoint }),
            id: status.id.clone(),
            clients: answers.map(|answer| answer.endpoint.clone()).collect(),
            is_learner: status.is_learner,
            ..Server::default()
        });
    }

    for endpoint in paste.checks.iter().map(|check| &check.endpoint).chain(&paste.silent) {
        if !servers.iter().flat_map(|server| &server.clients).any(|known| bare(known) == bare(endpoint)) {
            let clients = vec![endpoint.clone()];
            servers.push(Server { name: plain(endpoint), id: endpoint.clone(), clients, ..Server::default() });
        }
    }
    servers
}

/// Adds the answers of `endpoint status` and `endpoint health`. `last` is the index that each server should have.
fn read_answers(paste: &Paste, server: &mut Server, last: u64) {
    let answers: Vec<&Status> = paste.answers().filter(|status| status.id == server.id).collect();
    if let Some(status) = answers.last() {
        server.lack(if server.is_leader { 0 } else { last.saturating_sub(status.applied) });
        server.last = Some(status.committed);
    }

    let endpoints = server.clients.iter().chain(answers.iter().map(|status| &status.endpoint));
    let endpoints: Vec<&str> = endpoints.map(|endpoint| bare(endpoint)).collect();
    let checks: Vec<&Check> = paste.checks.iter().filter(|check| endpoints.contains(&bare(&check.endpoint))).collect();
    let errors = answers.last().map_or(&[][..], |status| &status.errors);

    // One good endpoint is enough: some members also name a socket that etcdctl can't reach.
    let is_healthy = checks.iter().any(|check| check.is_healthy);
    let has_alarm = checks.iter().any(|check| check.error.contains("Alarm"));

    // A learner refuses each health check, so the failure says nothing against a learner that answers.
    let refuses = checks.iter().any(|check| check.error.contains("not supported for learner"));
    server.is_learner |= refuses;
    let is_excused = has_alarm || refuses || (server.is_learner && !answers.is_empty());

    server.state = if errors.iter().any(|error| error.contains("no leader")) {
        State::NoLeader
    } else if errors.iter().any(|error| !error.contains("alarm:")) {
        State::Error
    } else if !checks.is_empty() && !is_healthy && !is_excused {
        State::Unhealthy
    } else if !answers.is_empty() || is_excused {
        State::Answers
    } else if is_healthy {
        State::Healthy
    } else if paste.silent.iter().any(|silent| endpoints.contains(&bare(silent))) {
        State::Silent
    } else {
        State::Missing
    };
}
