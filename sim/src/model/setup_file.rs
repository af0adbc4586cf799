//! The form of a [`Setup`] in files: the world of a run or a scenario. Missing fields have default values.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::num::{NonZeroU32, NonZeroU64};
use core::time::Duration;

use raftarium_core::{LogIndex, Membership, Mistakes, NodeId, Settings, Term};
use serde::{Deserialize, Serialize};

use crate::model::disk::DiskSettings;
use crate::model::host::HostSettings;
use crate::model::initial::{Initial, InitialContent, InitialEntry};
use crate::model::link::LinkSettings;
use crate::model::name::{Ms, Name};
use crate::model::op::Op;
use crate::model::request::Retries;
use crate::model::setup::{SERVERS_MAX, Setup, SetupError};

/// The world of a run or a scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct World {
    /// The seed of all random numbers.
    pub seed: u64,
    /// The number of servers.
    pub servers: u32,
    /// The number of clients.
    #[serde(skip_serializing_if = "usual::clients")]
    pub clients: u32,
    /// The Raft settings of the servers.
    #[serde(skip_serializing_if = "usual::raft")]
    pub raft: Raft,
    /// The mistakes that are enabled on every server, by name.
    #[serde(skip_serializing_if = "usual::mistakes")]
    pub mistakes: Mistakes,
    /// The settings of every link.
    #[serde(skip_serializing_if = "usual::link")]
    pub link: LinkSettings,
    /// The settings of every disk.
    #[serde(skip_serializing_if = "usual::disk")]
    pub disk: DiskSettings,
    /// The time after which a client stops waiting for an answer.
    #[serde(skip_serializing_if = "usual::request_timeout")]
    pub request_timeout: Ms,
    /// The reaction of a client that gets no answer.
    #[serde(skip_serializing_if = "usual::retries")]
    pub retries: Retries,
    /// The maximum number of sessions in the state machine. The default is that of [`Setup`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sessions_max: Option<NonZeroU32>,
    /// The settings of the hosts, as in [`Setup`].
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub hosts: Vec<HostSettings>,
    /// The proportion of messages between servers that arrive a second time, up to a minute later, in parts per
    /// million.
    #[serde(skip_serializing_if = "usual::late_copies_ppm")]
    pub late_copies_ppm: u32,
    /// Whether clients [avoid a deposed leader](Setup::clients_follow_leader).
    #[serde(skip_serializing_if = "usual::clients_follow_leader")]
    pub clients_follow_leader: bool,
    /// The initial states of servers. Servers that are not named have one committed entry of term 1.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub start: Vec<Start>,
    /// Initial states in the format of runs, which can express every state. If this field is present, even if it is
    /// empty, servers that are named neither here nor in `start` begin with an empty log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub initial: Option<Vec<Initial>>,
}

/// Defines functions that recognize default values. Files need not contain these.
macro_rules! usual {
    ($($name:ident: $type:ty),* $(,)?) => {
        mod usual {
            use super::*;

            $(
                #[allow(clippy::trivially_copy_pass_by_ref, reason = "serde wants it so")]
                pub(super) fn $name(given: &$type) -> bool {
                    *given == World::default().$name
                }
            )*
        }
    };
}

usual! {
    clients: u32,
    raft: Raft,
    mistakes: Mistakes,
    link: LinkSettings,
    disk: DiskSettings,
    request_timeout: Ms,
    retries: Retries,
    late_copies_ppm: u32,
    clients_follow_leader: bool,
}

impl Default for World {
    /// Five servers, with round numbers that readers can follow: packets take 10 ms, and writes take 1 ms.
    fn default() -> Self {
        let exactly = Duration::from_millis(10);
        let link = LinkSettings { latency_min: exactly, latency_max: exactly, ..LinkSettings::default() };
        let write = Duration::from_millis(1);
        let disk = DiskSettings { write_min: write, write_max: write, ..DiskSettings::default() };
        let Setup { seed, servers, clients, request_timeout, retries, .. } = Setup::default();
        let request_timeout = Ms(request_timeout);
        Self {
            seed,
            servers,
            clients,
            raft: Raft::default(),
            mistakes: Mistakes::NONE,
            link,
            disk,
            request_timeout,
            retries,
            sessions_max: None,
            hosts: Vec::new(),
            late_copies_ppm: 0,
            clients_follow_leader: false,
            start: Vec::new(),
            initial: None,
        }
    }
}

/// The initial state of some servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Start {
    /// The servers.
    pub servers: Vec<Name>,
    /// The term. By default, the term of the last entry.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub term: Option<u64>,
    /// The vote in this term.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vote: Option<Name>,
    /// The log.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub log: Vec<Entry>,
    /// The commit index.
    #[serde(default)]
    pub commit: u64,
    /// The voters before the first entry. By default, all servers. With an empty list, the servers wait until a cluster
    /// adds them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voters: Option<Vec<Name>>,
    /// The learners before the first entry.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub learners: Vec<Name>,
}

/// An entry of an initial log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Entry {
    /// An entry of this term. It writes only its index and its term.
    Term(u64),
    /// An entry that sets a value.
    Put(PutEntry),
    /// An entry that changes the membership.
    Voters(VotersEntry),
}

/// An entry that sets a value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PutEntry {
    /// The term of the entry.
    pub term: u64,
    /// The key.
    pub key: String,
    /// The value.
    pub value: String,
}

/// An entry that changes the membership.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VotersEntry {
    /// The term of the entry.
    pub term: u64,
    /// The voters.
    pub voters: Vec<Name>,
    /// The learners.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub learners: Vec<Name>,
}

impl World {
    /// Returns the setup of this world.
    ///
    /// # Errors
    ///
    /// If a value is not allowed, or the initial state of a server is invalid.
    pub fn setup(&self) -> Result<Setup, SetupError> {
        let mut initial: Vec<Initial> = Vec::new();
        for start in &self.start {
            for &server in &start.servers {
                initial.push(start.of(server)?);
            }
        }
        let usual = Start {
            servers: Vec::new(),
            term: None,
            vote: None,
            log: alloc::vec![Entry::Term(1)],
            commit: 1,
            voters: None,
            learners: Vec::new(),
        };
        match &self.initial {
            Some(said) => initial.extend_from_slice(said),
            None => {
                for server in (1..=u64::from(self.servers.min(SERVERS_MAX))).map(NodeId) {
                    if !initial.iter().any(|initial| initial.server == server) {
                        initial.push(usual.of(Name(server))?);
                    }
                }
            }
        }
        let usual = Setup::default();
        let setup = Setup {
            seed: self.seed,
            servers: self.servers,
            clients: self.clients,
            raft: Settings { mistakes: self.mistakes, ..self.raft.settings() },
            link: self.link,
            disk: self.disk,
            initial,
            request_timeout: self.request_timeout.0,
            retries: self.retries,
            sessions_max: self.sessions_max.unwrap_or(usual.sessions_max),
            hosts: self.hosts.clone(),
            late_copies_ppm: self.late_copies_ppm,
            clients_follow_leader: self.clients_follow_leader,
        };
        setup.check()?;
        Ok(setup)
    }
}

impl Start {
    fn of(&self, Name(server): Name) -> Result<Initial, SetupError> {
        let membership = match &self.voters {
            None => None,
            Some(voters) if voters.is_empty() => Some(Membership::empty()),
            Some(voters) => Some(membership(server, voters, &self.learners)?),
        };
        let log = (1_u64..).zip(&self.log);
        let log = log.map(|(index, entry)| entry.initial(server, index)).collect::<Result<Vec<_>, _>>()?;
        let last = log.last().map_or(Term(0), |entry| entry.term);
        let term = self.term.map_or(last, Term);
        let vote = self.vote.map(|Name(vote)| vote);
        Ok(Initial { server, term, vote, commit: LogIndex(self.commit), membership, log })
    }
}

fn membership(server: NodeId, voters: &[Name], learners: &[Name]) -> Result<Membership, SetupError> {
    let ids = |names: &[Name]| names.iter().map(|name| name.0).collect::<Vec<_>>();
    Membership::with_learners(ids(voters), ids(learners)).map_err(|error| SetupError::Membership { server, error })
}

impl Entry {
    fn initial(&self, server: NodeId, index: u64) -> Result<InitialEntry, SetupError> {
        let (term, content) = match self {
            // Entries with the same index and term must be identical, so the content depends only on these.
            Self::Term(term) => {
                let (key, value) = (alloc::format!("entry {index}"), alloc::format!("term {term}"));
                (*term, InitialContent::Op(Op::Put { key, value }))
            }
            Self::Put(PutEntry { term, key, value }) => {
                (*term, InitialContent::Op(Op::Put { key: key.clone(), value: value.clone() }))
            }
            Self::Voters(VotersEntry { term, voters, learners }) => {
                (*term, InitialContent::Membership(membership(server, voters, learners)?))
            }
        };
        Ok(InitialEntry { term: Term(term), content })
    }
}

impl From<Setup> for World {
    fn from(setup: Setup) -> Self {
        Self::of(&setup)
    }
}

impl TryFrom<World> for Setup {
    type Error = SetupError;

    fn try_from(world: World) -> Result<Self, SetupError> {
        world.setup()
    }
}

impl World {
    /// Returns the world for `setup`.
    #[must_use]
    pub(crate) fn of(setup: &Setup) -> Self {
        let Setup { seed, servers, clients, raft, link, disk, initial, .. } = setup;
        let Setup { request_timeout, retries, sessions_max, hosts, late_copies_ppm, .. } = setup;
        let (start, initial) = start(initial, *servers);
        Self {
            seed: *seed,
            servers: *servers,
            clients: *clients,
            raft: Raft::of(raft),
            mistakes: raft.mistakes,
            link: *link,
            disk: *disk,
            request_timeout: Ms(*request_timeout),
            retries: *retries,
            sessions_max: (*sessions_max != Setup::default().sessions_max).then_some(*sessions_max),
            hosts: hosts.clone(),
            late_copies_ppm: *late_copies_ppm,
            clients_follow_leader: setup.clients_follow_leader,
            start,
            initial,
        }
    }
}

/// Returns the initial states in the short form if it can express all of them, and otherwise in the long form.
fn start(initial: &[Initial], servers: u32) -> (Vec<Start>, Option<Vec<Initial>>) {
    let same = |a: &Initial, b: &Initial| Initial { server: b.server, ..a.clone() } == *b;
    let short: Option<Vec<Start>> = initial.chunk_by(same).map(Start::of_those).collect();
    match short {
        // By default, servers without an initial state get an entry. So `None` is correct only if every server has a
        // state.
        Some(start) if initial.len() == servers as usize => (start, None),
        Some(start) => (start, Some(Vec::new())),
        None => (Vec::new(), Some(initial.to_vec())),
    }
}

impl Start {
    /// Returns the short form of `those`, which all have the same initial state. `None` if the short form cannot
    /// express it.
    fn of_those(those: &[Initial]) -> Option<Self> {
        let Initial { term, vote, commit, membership, log, .. } = those.first()?;
        let (voters, learners) = match membership {
            None => (None, Vec::new()),
            Some(membership) => names(membership).map(|(voters, learners)| (Some(voters), learners))?,
        };
        let last = log.last().map(|entry| entry.term).unwrap_or_default();
        Some(Self {
            servers: those.iter().map(|initial| Name(initial.server)).collect(),
            term: (*term != last).then_some(term.0),
            vote: vote.map(Name),
            log: (1..).zip(log).map(|(index, entry)| Entry::of(index, entry)).collect::<Option<_>>()?,
            commit: commit.0,
            voters,
            learners,
        })
    }
}

impl Entry {
    fn of(index: u64, entry: &InitialEntry) -> Option<Self> {
        let term = entry.term.0;
        match &entry.content {
            InitialContent::Op(Op::Put { key, value }) => {
                let plain = *key == alloc::format!("entry {index}") && *value == alloc::format!("term {term}");
                let put = || PutEntry { term, key: String::clone(key), value: value.to_string() };
                Some(if plain { Self::Term(term) } else { Self::Put(put()) })
            }
            InitialContent::Membership(membership) => {
                let (voters, learners) = names(membership)?;
                // An entry without voters could not be read again.
                (!voters.is_empty()).then_some(Self::Voters(VotersEntry { term, voters, learners }))
            }
            InitialContent::NoOp | InitialContent::Op(_) => None,
        }
    }
}

/// Returns the voters and the learners. `None` if the membership is joint.
fn names(membership: &Membership) -> Option<(Vec<Name>, Vec<Name>)> {
    let names = |ids: &[NodeId]| ids.iter().copied().map(Name).collect();
    (!membership.is_joint()).then(|| (names(membership.voters()), names(membership.learners())))
}

/// Defines the settings that a scenario can choose.
macro_rules! raft {
    ($($(#[$doc:meta])* $name:ident: $type:ty $(=> $into:ident)?),* $(,)?) => {
        /// The Raft settings of a scenario. The defaults follow Figure 2 of the paper: no PreVote, no CheckQuorum, and
        /// no no-op from a new leader. [`Settings`](crate::core::Settings) explains each field.
        #[derive(Clone, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
        #[serde(deny_unknown_fields)]
        pub struct Raft {
            $(
                #[allow(missing_docs, reason = "they are those of `Settings`, with their names")]
                #[serde(default, skip_serializing_if = "Option::is_none")]
                pub $name: Option<$type>,
            )*
        }

        impl Raft {
            /// Returns the complete settings of a server.
            #[must_use]
            pub fn settings(&self) -> Settings {
                let mut settings = Settings { no_op_on_election: false, ..Settings::plain() };
                $(
                    if let Some(chosen) = self.$name {
                        settings.$name = raft!(@ chosen $($into)?);
                    }
                )*
                settings
            }

            /// Returns the choices that yield `settings`. Scenarios cannot choose the seed of the settings, so it is
            /// ignored.
            #[must_use]
            pub(super) fn of(settings: &Settings) -> Self {
                let usual = Self::default().settings();
                Self {
                    $(
                        $name: if settings.$name == usual.$name {
                            None
                        } else {
                            let given = settings.$name;
                            raft!(< given $($into)?)
                        },
                    )*
                }
            }
        }
    };
    (< $given:ident) => { Some($given) };
    (< $given:ident duration) => { Some(Ms($given)) };
    (< $given:ident some) => { $given };
    (@ $chosen:ident) => { $chosen };
    (@ $chosen:ident duration) => { $chosen.0 };
    (@ $chosen:ident some) => { Some($chosen) };
}

raft! {
    election_timeout_min: Ms => duration,
    election_timeout_max: Ms => duration,
    heartbeat_interval: Ms => duration,
    max_append_entries: u32,
    max_append_bytes: u64,
    max_in_flight_bytes: u64,
    max_command_bytes: u64,
    max_uncommitted_bytes: u64,
    max_unapplied_bytes: u64,
    clock_drift_ppm_max: u32,
    max_in_flight_appends: u32,
    pre_vote: bool,
    leader_stickiness: bool,
    leases: bool,
    check_quorum: bool,
    changes_need_majority: bool,
    priority: u32,
    backoff_doublings_max: u32,
    no_op_on_election: bool,
    use_reject_hints: bool,
    forward_proposals: bool,
    snapshot_after_entries: NonZeroU64 => some,
    snapshot_after_bytes: NonZeroU64 => some,
    keep_compacted_entries: u32,
}
