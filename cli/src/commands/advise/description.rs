//! The options that describe a cluster, and the servers that they name.

use std::convert::Infallible;
use std::path::PathBuf;

use clap::ArgAction;
use raftarium_observe::status::{Survey, Trouble, Unreadable};
use raftarium_observe::{Log, Software, explain};
use raftarium_sim::core::{Membership, NodeId};
use raftarium_sim::swarm::operator::Goal;

use super::cluster::{Cluster, Server, System};
use crate::error::Error;
use crate::io::input;
use crate::values;

/// The largest file, in bytes. It has room for 10,000 rows of `consul members -detailed`. Parsing needs several copies.
const TEXT_MAX: usize = 16_000_000;
/// Names the inputs of `advise`.
const WANTED: &str = "Use the output of `etcdctl member list -w json`, `vault operator raft list-peers`, or \
`operator raft list-peers -stale` of Consul or Nomad. If that command fails without a leader, name the voters and the \
lost servers with `raftarium advise --voters A,B,C --down B,C --for PROGRAM`. PROGRAM is etcd, consul, nomad or vault";

const LOG: &str = "this is a log, and no list of members. To learn what it shows, give it to `raftarium explain`";

/// The meaning of the options and the input.
pub(crate) enum Described {
    /// All voters are known. The operator may have a goal for them.
    Cluster { cluster: Box<Cluster>, goal: Option<Goal> },
    /// The input has rows about some servers, but no list of members.
    Rows(Survey),
}

/// The options that `rehearse` takes, too. Each server has the name that the operator typed.
#[derive(Clone, Default, PartialEq, Eq, clap::Args)]
pub(crate) struct Servers {
    /// The voters, such as 1,2,3
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    voters: Vec<String>,
    /// The servers that get the log, but have no vote
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    learners: Vec<String>,
    /// The servers that are down
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    down: Vec<String>,
    /// Plan a change to these voters
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    want: Vec<String>,
    /// Plan to replace these servers. NEW names the successor
    #[arg(long, value_name = "ID[=NEW],...", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    replace: Vec<String>,
    /// Plan to restart these servers
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    restart: Vec<String>,
}

/// A cluster as the arguments describe it.
#[derive(Default, clap::Args)]
pub(crate) struct Description {
    /// The members or the status of a cluster, as `etcdctl`, `talosctl`, `consul`, `nomad` or `vault` prints them,
    /// instead of --voters. It can be a pasted terminal with several commands [default: a pipe]
    #[arg(value_name = "FILE", value_parser = values::path())]
    files: Vec<PathBuf>,
    #[command(flatten)]
    servers: Servers,
    /// The voters without data
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    witnesses: Vec<String>,
    /// The old voters of a change that is not complete
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = name, action = ArgAction::Append)]
    outgoing: Vec<String>,
    /// The leader
    #[arg(long, value_name = "ID")]
    leader: Option<String>,
    /// A zone and its servers. Repeat it for each zone
    #[arg(long = "zone", value_name = "NAME=IDS", value_parser = pair("a name and its servers, such as a=1,2"))]
    zones: Vec<(String, String)>,
    /// The address of a new server. Repeat it for each server
    #[arg(long = "address", value_name = "ID=ADDRESS")]
    #[arg(value_parser = pair("a server and its address, such as 4=http://10.0.0.4:2380"))]
    addresses: Vec<(String, String)>,
    /// The maximum number of learners at a time [default: the limit of the system]
    #[arg(long, value_name = "N", value_parser = values::within(1..=1_000))]
    learners_max: Option<u32>,
    /// Print this program's commands for the servers that are down. For etcd and consul, also print a plan as a script
    #[arg(long = "for")]
    pub(super) system: Option<System>,
}

/// Reads a server in a list, such as `1,2,3` or `infra1, infra2`.
fn name(text: &str) -> Result<String, Infallible> {
    Ok(text.trim().to_owned())
}

/// Reads a pair, such as `a=1,2`.
fn pair(expected: &'static str) -> impl Fn(&str) -> Result<(String, String), String> + Clone {
    move |text| {
        let pair = text.split_once('=').filter(|(name, value)| !name.is_empty() && !value.is_empty());
        let pair = pair.map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned()));
        pair.ok_or_else(|| format!("must be {expected}"))
    }
}

/// Whether a text is the log of a system that `explain` knows.
fn is_log(text: &str) -> bool {
    let mut log = Log::new("input");
    log.read(text.as_bytes());
    explain(vec![log]).is_ok()
}

impl Servers {
    /// Whether the options name a change.
    pub(crate) const fn has_goal(&self) -> bool {
        !(self.want.is_empty() && self.replace.is_empty() && self.restart.is_empty())
    }
}

impl Description {
    /// Returns the description with these options, and this list of members.
    pub(crate) fn new(servers: Servers, file: Option<PathBuf>) -> Self {
        Self { servers, files: file.into_iter().collect(), ..Self::default() }
    }

    /// Returns what the options and the input describe.
    ///
    /// # Errors
    ///
    /// If the input is unreadable, an option names an unknown server, or the options contradict each other.
    pub(crate) fn read(&self) -> Result<Described, Error> {
        match self.survey()? {
            Some(survey) if !survey.has_list => Ok(Described::Rows(survey)),
            survey => self.with_options(survey.map(Cluster::of_list).unwrap_or_default()),
        }
    }

    /// Returns the program whose script carries out the plan. Without a goal, there is no plan and no script.
    pub(super) fn script(&self) -> Option<System> {
        self.system.filter(|_| self.servers.has_goal())
    }

    /// Whether an option asks a question that only the list of members can answer.
    pub(super) fn needs_list(&self) -> bool {
        self.servers.has_goal() || !self.servers.down.is_empty() || !self.zones.is_empty()
    }

    fn with_options(&self, mut cluster: Cluster) -> Result<Described, Error> {
        if let Some(wanted) = self.system.map(Software::from) {
            if let Some(survey) = cluster.survey.as_ref().filter(|survey| !survey.fits(wanted)) {
                let [wanted, found] =
                    [wanted, survey.software()].map(|software| format!("{software:?}").to_lowercase());
                return Err(Error::Usage(format!("--for is `{wanted}`, but the list of members is from {found}")));
            }
            cluster.software = Some(wanted);
        }

        let mut add = |option: &str, names: &[String]| -> Result<Vec<NodeId>, Error> {
            let ids: Result<Vec<_>, _> = names.iter().map(|name| cluster.find_or_add(option, name)).collect();
            ids
        };
        let (voters, learners) = (add("--voters", &self.servers.voters)?, add("--learners", &self.servers.learners)?);
        let outgoing = add("--outgoing", &self.outgoing)?;
        // Only learners may lack entries from the start.
        for &id in voters.iter().chain(&outgoing) {
            cluster.server_mut(id).is_behind = false;
        }
        cluster.voters.extend(voters);
        cluster.learners.extend(learners);
        cluster.outgoing = outgoing;
        cluster.learners_max = self.learners_max.map(|max| max as usize);
        let goal = self.goal(&mut cluster)?;
        self.describe(&mut cluster)?;
        let runs = |id| !cluster.server(id).is_down || cluster.server(id).has_answered;
        if let Some(&(old, _)) =
            cluster.successors.iter().find(|&&(old, new)| cluster.server(new).is_reborn && runs(old))
        {
            let name = cluster.name(old);
            return Err(Error::Usage(format!("--replace: {name} may still run. Stop it first, and add --down {name}")));
        }
        Ok(Described::Cluster { cluster: Box::new(cluster), goal })
    }

    /// Reads the files or the pipe. Returns `None` if --voters describes the cluster.
    fn survey(&self) -> Result<Option<Survey>, Error> {
        let files = match (self.files.is_empty(), self.servers.voters.is_empty()) {
            (true, false) => return Ok(None),
            (false, true) => self.files.clone(),
            (true, true) if input::is_piped()? => vec!["-".into()],
            (true, true) => {
                return Err(Error::Usage(format!("--voters is missing, and no list of members is piped in. {WANTED}")));
            }
            (false, false) => {
                return Err(Error::Usage("describe the cluster either with --voters or with a file".to_owned()));
            }
        };

        let texts: Vec<String> =
            files.iter().map(|path| input::short_text(path, TEXT_MAX)).collect::<Result<_, _>>()?;
        let text = texts.join("\n");

        // A log can quote the error of a command, which is no row about a server.
        let survey = match Survey::read(&text) {
            Ok(survey) if survey.servers.is_empty() && is_log(&text) => Err(Unreadable::NoRows),
            survey => survey,
        };
        survey.map(Some).map_err(|unreadable| {
            let given = files.iter().map(|path| input::name(path)).collect::<Vec<_>>().join(", ");
            let reason = match unreadable {
                _ if is_log(&text) => LOG.to_owned(),
                Unreadable::NoRows => format!("{unreadable}. {WANTED}"),
                _ => unreadable.to_string(),
            };
            Error::Malformed { given, reason }
        })
    }

    fn goal(&self, cluster: &mut Cluster) -> Result<Option<Goal>, Error> {
        let goals = [&self.servers.want, &self.servers.replace, &self.servers.restart];
        if goals.into_iter().filter(|names| !names.is_empty()).count() > 1 {
            return Err(Error::Usage("choose one of --want, --replace and --restart".to_owned()));
        }
        if !self.servers.restart.is_empty() {
            let servers = self.servers.restart.iter().map(|name| cluster.find("--restart", name));
            return Ok(Some(Goal::Restarts(servers.collect::<Result<_, _>>()?)));
        }
        let (mut voters, mut learners) = (cluster.voters.clone(), cluster.learners.clone());
        if !self.servers.want.is_empty() {
            let wanted = self.servers.want.iter().map(|name| cluster.find_or_add("--want", name));
            voters = wanted.collect::<Result<_, _>>()?;
        }
        for text in &self.servers.replace {
            let (old, new) = text.split_once('=').map_or((&**text, None), |(old, new)| (old, Some(new)));
            let old = cluster.find("--replace", old)?;
            let new = match new.map(|new| cluster.find_or_add("--replace", new)).transpose()? {
                // A member that has lost its disk leaves, and joins again without data.
                Some(new) if new == old => {
                    let Server { name, address, .. } = cluster.server(old).clone();
                    cluster.add(Server { name, address, is_behind: true, is_reborn: true, ..Server::default() })
                }
                Some(new) => new,
                None => {
                    let name = cluster.new_name(old);
                    cluster.find_or_add("--replace", &name)?
                }
            };
            if voters.contains(&new) {
                return Err(Error::Usage(format!("--replace: {} votes already", cluster.name(new))));
            }
            if cluster.server(new).zone.is_empty() {
                cluster.successors.push((old, new));
            }
            let list = if voters.contains(&old) { &mut voters } else { &mut learners };
            list.retain(|id| *id != old);
            list.push(new);
        }
        if self.servers.want.is_empty() && self.servers.replace.is_empty() {
            return Ok(None);
        }
        // Learners stay, unless they become voters.
        learners.retain(|id| !voters.contains(id));
        let wanted = Membership::with_learners(voters, learners);
        wanted.map(|wanted| Some(Goal::Members(wanted))).map_err(|error| Error::Usage(format!("--want: {error}")))
    }

    /// Adds the facts about single servers.
    fn describe(&self, cluster: &mut Cluster) -> Result<(), Error> {
        for (zone, servers) in &self.zones {
            for name in servers.split(',').map(str::trim) {
                let id = cluster.find("--zone", name)?;
                let before = std::mem::replace(&mut cluster.server_mut(id).zone, zone.clone());
                if !before.is_empty() && before != *zone {
                    let name = cluster.name(id);
                    return Err(Error::Usage(format!("--zone: {name} can't be in the zones {before} and {zone}")));
                }
            }
        }
        // A new server is in the zone of its predecessor, unless the options know better.
        for (old, new) in cluster.successors.clone() {
            if cluster.server(new).zone.is_empty() {
                cluster.server_mut(new).zone = cluster.server(old).zone.clone();
            }
        }
        for name in &self.servers.down {
            let id = cluster.find("--down", name)?;
            cluster.server_mut(id).is_down = true;
            cluster.told_down.push(id);
        }
        for name in &self.witnesses {
            let id = cluster.find("--witnesses", name)?;
            cluster.witnesses.push(id);
        }
        for (name, address) in &self.addresses {
            let id = cluster.find("--address", name)?;
            let reborn = cluster.successors.iter().find(|&&(old, new)| old == id && cluster.server(new).is_reborn);
            cluster.server_mut(reborn.map_or(id, |&(_, new)| new)).address = address.clone();
        }
        if let Some(name) = &self.leader {
            let id = cluster.find("--leader", name)?;
            if !cluster.voters.contains(&id) && !cluster.outgoing.contains(&id) || cluster.witnesses.contains(&id) {
                return Err(Error::Usage(format!("--leader: {} can't lead", cluster.name(id))));
            }
            if let Some(real) = cluster.leader.filter(|&real| real != id && cluster.is_live()) {
                return Err(Error::Usage(format!(
                    "--leader is {}, but the input shows that {} leads",
                    cluster.name(id),
                    cluster.name(real)
                )));
            }
            cluster.leader = Some(id);
            if let Some(survey) = cluster.survey.as_mut().filter(|survey| !survey.is_live) {
                survey.fault.take_if(|fault| *fault == Trouble::NoLeader);
            }
        }

        let wanted = Vec::from_iter(self.servers.want.iter().filter_map(|name| cluster.find("--want", name).ok()));
        cluster.settle_addresses(&wanted);
        Ok(())
    }
}
