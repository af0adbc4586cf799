//! The cluster of an operator: its servers, with their names, IDs and addresses.

use raftarium_observe::Software;
use raftarium_observe::status::{Source, Survey};
use raftarium_ops::{Advisor, ClusterStatus, PlanError, ServerStatus, Step};
use raftarium_sim::core::{Change, Membership, NodeId, Transition};

use crate::error::Error;
use crate::text::plain;

/// The software of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum System {
    Etcd,
    Consul,
    Nomad,
    Vault,
}

impl From<System> for Software {
    fn from(system: System) -> Self {
        match system {
            System::Etcd => Self::Etcd,
            System::Consul => Self::Consul,
            System::Nomad => Self::Nomad,
            System::Vault => Self::Vault,
        }
    }
}

/// A server. Fields are empty if they are unknown.
#[derive(Clone, Debug, Default)]
pub(super) struct Server {
    /// The name, without characters that could control a terminal.
    pub(super) name: String,
    /// The ID that the system uses.
    pub(super) id: String,
    /// The address for other servers.
    pub(super) address: String,
    /// The addresses for clients.
    pub(super) clients: Vec<String>,
    pub(super) zone: String,
    pub(super) is_down: bool,
    /// Whether the input shows that it runs and has a leader.
    pub(super) has_answered: bool,
    /// Its last committed index, if it has told it.
    pub(super) last: Option<u64>,
    /// Whether the server may lack entries.
    pub(super) is_behind: bool,
    /// The number of entries that it lacks, if they are many.
    pub(super) lacks: u64,
    /// Whether it takes the name and the address of a member. Options then mean that member.
    pub(super) is_reborn: bool,
}

/// A cluster, and the servers that should join it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Cluster {
    /// Each server has a number for the plan.
    servers: Vec<(NodeId, Server)>,
    pub(super) voters: Vec<NodeId>,
    /// The voters before a change that is not complete yet.
    pub(super) outgoing: Vec<NodeId>,
    pub(super) learners: Vec<NodeId>,
    pub(super) witnesses: Vec<NodeId>,
    pub(super) leader: Option<NodeId>,
    pub(super) learners_max: Option<usize>,
    /// The program that --for names, or else that of the list of members.
    pub(super) software: Option<Software>,
    /// The pasted rows, unless options describe the cluster.
    pub(super) survey: Option<Survey>,
    /// The servers that are down because the operator says so.
    pub(super) told_down: Vec<NodeId>,
    /// The servers that the operator replaces, with their successors.
    pub(super) successors: Vec<(NodeId, NodeId)>,
}

/// Returns the number in `3` or `S3`.
fn number(text: &str) -> Option<u64> {
    let digits = text.strip_prefix('S').unwrap_or(text);
    digits.parse().ok().filter(|_| digits.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Whether `long` is `short` with a region of Nomad at its end.
fn adds_region(long: &str, short: &str) -> bool {
    long.rsplit_once('.').is_some_and(|(name, _)| name == short)
}

/// Whether `text` can name a new server.
fn is_name(text: &str) -> bool {
    let known = |c: char| c.is_alphanumeric() || "-_.:/@[]".contains(c);
    text.starts_with(char::is_alphanumeric) && text.chars().all(known) && number(text) != Some(0)
}

impl Cluster {
    /// Returns the cluster in a list of members.
    pub(super) fn of_list(survey: Survey) -> Self {
        let mut cluster = Self { software: Some(survey.software()), ..Self::default() };

        for server in &survey.servers {
            let id = cluster.add(Server {
                name: server.name.clone(),
                id: server.id.clone(),
                address: server.address.clone(),
                clients: server.clients.clone(),
                is_down: server.is_down(),
                // Only etcd's servers answer for themselves. Other lists have the word of one server.
                has_answered: survey.source == Source::Etcd && survey.is_live && !server.is_down(),
                last: server.last,
                is_behind: server.is_learner || server.lacks > 0,
                lacks: server.lacks,
                ..Server::default()
            });
            if server.is_leader {
                cluster.leader = Some(id);
            }
            if server.is_learner { cluster.learners.push(id) } else { cluster.voters.push(id) }
        }

        Self { survey: Some(survey), ..cluster }
    }

    /// Whether the input shows which servers run.
    pub(super) fn is_live(&self) -> bool {
        self.survey.as_ref().is_some_and(|survey| survey.is_live)
    }

    /// Adds a server, and returns its number.
    pub(super) fn add(&mut self, server: Server) -> NodeId {
        // Plans prefer small numbers, so `S3` keeps its own.
        let place = self.servers.len() as u64;
        let id = NodeId(number(&server.name).filter(|_| !server.is_reborn).unwrap_or((1 << 63) + place));
        self.servers.push((id, server));
        id
    }

    /// Returns the server that `text` names. Adds it if there is none.
    pub(super) fn find_or_add(&mut self, option: &str, text: &str) -> Result<NodeId, Error> {
        if let Some(id) = self.search(option, text)? {
            return Ok(id);
        }
        if !is_name(text) {
            return Err(Error::Usage(format!(
                "{option} is `{}`, but must be numbers with commas, such as 1,2,3, or names",
                plain(text)
            )));
        }
        let name = number(text).map_or_else(|| text.to_owned(), |number| format!("S{number}"));
        Ok(self.add(Server { name, is_behind: true, ..Server::default() }))
    }

    /// Returns the server that `text` names.
    ///
    /// # Errors
    ///
    /// If there is none, or several.
    pub(super) fn find(&self, option: &str, text: &str) -> Result<NodeId, Error> {
        self.search(option, text)?.ok_or_else(|| {
            let all: Vec<&str> = self.servers.iter().map(|(_, server)| &*server.name).collect();
            let (text, all) = (plain(text), all.join(", "));
            Error::Usage(format!("{option} names `{text}`, which is not in the cluster. Its servers are {all}"))
        })
    }

    fn search(&self, option: &str, text: &str) -> Result<Option<NodeId>, Error> {
        let label = number(text).map(|number| format!("S{number}"));
        let hex = text.trim_start_matches("0x").to_lowercase();
        let decimal = text.parse().map(|id: u64| format!("{id:x}")).ok();
        let names = |server: &Server| {
            let id = server.id.to_lowercase();
            server.name == plain(text)
                || label.as_ref() == Some(&server.name)
                || !id.is_empty() && (id == hex || decimal.as_ref() == Some(&id))
                || !text.is_empty() && (server.address == text || server.clients.iter().any(|client| client == text))
        };
        let mut found = self.those(names);

        // Nomad's lists add the region to each name, and its logs and settings don't: `s5.global` is `s5`.
        if found.is_empty() && self.software == Some(Software::Nomad) {
            found = self.those(|server| adds_region(&server.name, text) || adds_region(text, &server.name));
        }

        if found.len() > 1 {
            let text = plain(text);
            return Err(Error::Usage(format!(
                "{option} names `{text}`, but several servers have this name. Use an ID"
            )));
        }
        Ok(found.first().copied())
    }

    /// Returns the servers that match, among those that an option can name.
    fn those(&self, matches: impl Fn(&Server) -> bool) -> Vec<NodeId> {
        self.servers.iter().filter(|(_, server)| matches(server) && !server.is_reborn).map(|(id, _)| *id).collect()
    }

    /// Returns a free name for the successor of a server.
    pub(super) fn new_name(&self, old: NodeId) -> String {
        let numbers = self.servers.iter().map(|(_, server)| number(&server.name));
        match numbers.max().flatten().filter(|_| number(self.name(old)).is_some()) {
            Some(last) => format!("S{}", last + 1),
            None => format!("{}-new", self.name(old)),
        }
    }

    pub(super) fn server(&self, id: NodeId) -> &Server {
        let found = self.servers.iter().find(|(other, _)| *other == id);
        &found.expect("a number of this cluster").1
    }

    pub(super) fn server_mut(&mut self, id: NodeId) -> &mut Server {
        let found = self.servers.iter_mut().find(|(other, _)| *other == id);
        &mut found.expect("a number of this cluster").1
    }

    /// Returns the server with this ID of the system.
    pub(super) fn with_id(&self, id: &str) -> Option<NodeId> {
        self.servers.iter().find(|(_, server)| server.id == id).map(|(own, _)| *own)
    }

    /// Returns the name of a server.
    pub(super) fn name(&self, id: NodeId) -> &str {
        &self.server(id).name
    }

    /// Returns the names of several servers.
    pub(crate) fn names(&self, ids: &[NodeId]) -> Vec<String> {
        ids.iter().map(|&id| self.name(id).to_owned()).collect()
    }

    pub(crate) fn step(&self, step: Step) -> String {
        step.with_names(|id| self.name(id))
    }

    pub(crate) fn error(&self, error: PlanError) -> String {
        match error {
            PlanError::Unreachable { server } => format!("{} should join, but cannot be reached", self.name(server)),
            PlanError::TooManyLearners { .. } => format!("{error}. If the system allows more, use --learners-max"),
            other => other.to_string(),
        }
    }

    /// Returns the status of the cluster.
    ///
    /// # Errors
    ///
    /// If the lists of members contradict each other.
    pub(crate) fn status(&self) -> Result<ClusterStatus, Error> {
        let usage = |option: &str, error: &dyn std::fmt::Display| Error::Usage(format!("{option}: {error}"));
        let twice =
            |ids: &[NodeId]| ids.iter().enumerate().find(|(place, id)| ids[..*place].contains(id)).map(|(_, id)| *id);
        if let Some(id) = twice(&[&self.voters[..], &self.learners].concat()) {
            return Err(usage("--voters", &format_args!("the membership lists {} twice", self.name(id))));
        }
        let plain = Membership::with_learners(self.voters.iter().copied(), self.learners.iter().copied());
        let plain = plain.map_err(|error| usage("--voters", &error))?;
        let membership = if self.outgoing.is_empty() {
            plain
        } else {
            // The old members enter the joint membership with the changes to the new ones.
            let old = Membership::new(self.outgoing.iter().copied()).map_err(|error| usage("--outgoing", &error))?;
            let leave = old.voters().iter().filter(|id| !plain.has(**id)).map(|&id| Change::Remove(id));
            let join = self.voters.iter().map(|&id| Change::AddVoter(id));
            let learn = self.learners.iter().map(|&id| Change::AddLearner(id));
            let changes: Vec<Change> = join.chain(learn).chain(leave).collect();
            old.enter_joint(&changes, Transition::Joint).map_err(|error| usage("--outgoing", &error))?
        };
        let servers = self.servers.iter().map(|(id, server)| ServerStatus {
            reachable: !server.is_down,
            up_to_date: !server.is_behind,
            ..ServerStatus::new(*id, &*server.zone)
        });
        // A leader that is down does not lead any more.
        let leader = self.leader.filter(|&id| !self.server(id).is_down);
        Ok(ClusterStatus { leader, ..ClusterStatus::new(membership, servers) })
    }

    /// Returns an advisor that knows the limits of the system.
    pub(super) fn advisor<'a>(&self, status: &'a ClusterStatus) -> Advisor<'a> {
        let advisor = status.advisor().witnesses(self.witnesses.iter().copied());
        let usual = self.software.map(|software| match software {
            Software::Etcd => 1,
            // Consul has no limit. It makes learners voters by itself, so the plan adds them one by one.
            _ => self.learners.len() + 1,
        });
        match self.learners_max.or(usual) {
            Some(max) => advisor.learners_max(max),
            None => advisor,
        }
    }
}
