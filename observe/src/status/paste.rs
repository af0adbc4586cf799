//! Reads a pasted terminal: the outputs of several commands, with prompts, banners and warnings between them.
//!
//! Foreign lines are skipped. A line that looks like a part of an output, but can't be read, is an error: without
//! it, a member or a second leader could be missing. Each list of members stays separate, so that the lists can be
//! compared. The newest answer of a server replaces its older ones.

mod autopilot;
mod json;
mod rows;

use std::collections::BTreeMap;

use serde_json::Value;

use super::text::{plain, unwrapped, without_styles};
use super::{Source, State};

/// A line with these words is a prompt, so a new output follows it.
const COMMANDS: [&str; 5] = ["member list", "endpoint status", "list-peers", "etcd members", "etcd status"];
/// etcdctl asks this endpoint by default. In each container, it is another server.
const DEFAULT_ENDPOINT: &str = "127.0.0.1:2379";
/// The errors with which a command says that its server has no leader. Nomad has the same error as Consul.
const NO_LEADER: [(&str, Source); 2] = [("No cluster leader", Source::Consul), ("etcdserver: no leader", Source::Etcd)];
/// Vault's error has several lines. This is the last one if its server has no leader.
const NO_LEADER_OF_VAULT: &str = "* local node not active but active cluster node not found";
/// The number of characters with which an error quotes a line.
const QUOTED: usize = 60;

/// The facts in a pasted text.
#[derive(Default)]
pub(super) struct Paste {
    pub(super) lists: Vec<List>,
    /// The outputs of `endpoint status`, the oldest first.
    outputs: Vec<Vec<Status>>,
    /// The newest revision that each member has told, by its ID. Only JSON has revisions.
    pub(super) revisions: BTreeMap<String, Revision>,
    /// The newest result of `endpoint health` for each endpoint.
    pub(super) checks: Vec<Check>,
    pub(super) alarms: Vec<Alarm>,
    /// The newest row of `consul members` or `nomad server members` for each name.
    pub(super) gossip: Vec<Gossip>,
    /// The endpoints that etcdctl has asked for their status in vain.
    pub(super) silent: Vec<String>,
    /// The program whose command has failed for lack of a leader, unless a later row shows a leader.
    pub(super) without_leader: Option<Source>,
    /// Whether a row comes from `talosctl`.
    pub(super) is_talos: bool,
    /// Whether `alarm disarm` has run since the last output that shows alarms.
    is_disarmed: bool,
    /// Whether the next row may belong to the last output.
    is_open: bool,
    /// The number of rows that were read.
    rows: usize,
    /// A sentence about the first line that is damaged.
    damage: Option<String>,
}

/// The members, as one command has printed them.
pub(super) struct List {
    pub(super) source: Source,
    pub(super) members: Vec<Member>,
    /// The voters whose part of the output is cut off.
    pub(super) cut_off: Vec<String>,
}

/// A row in a list of members. Fields are empty if they are unknown.
#[derive(Clone, Default)]
pub(super) struct Member {
    pub(super) id: String,
    pub(super) name: String,
    /// The addresses for other servers.
    pub(super) peers: Vec<String>,
    pub(super) clients: Vec<String>,
    pub(super) is_learner: bool,
    pub(super) is_leader: bool,
    /// The verdict of the leader's autopilot.
    pub(super) is_healthy: Option<bool>,
    /// The index of its last entry.
    pub(super) last: Option<u64>,
    /// The number of entries that it lacks, if the list tells it.
    pub(super) lacks: u64,
}

/// A server's answer to `etcdctl endpoint status`.
#[derive(Default)]
pub(super) struct Status {
    pub(super) endpoint: String,
    pub(super) id: String,
    /// The ID of its leader. In etcdctl's tables, only the leader's own row tells it.
    pub(super) leader: Option<String>,
    pub(super) committed: u64,
    /// Before etcd 3.4, this is the committed index.
    pub(super) applied: u64,
    pub(super) is_learner: bool,
    pub(super) errors: Vec<String>,
}

/// The revision of a member's data after it has applied the log up to an index.
pub(super) struct Revision {
    pub(super) index: u64,
    pub(super) revision: u64,
}

/// An endpoint's answer to `etcdctl endpoint health`.
#[derive(serde::Deserialize)]
pub(super) struct Check {
    pub(super) endpoint: String,
    #[serde(rename = "health")]
    pub(super) is_healthy: bool,
    #[serde(default)]
    pub(super) error: String,
}

/// A row of `etcdctl alarm list`.
pub(super) struct Alarm {
    pub(super) name: String,
}

/// A row of `consul members` or `nomad server members`.
pub(super) struct Gossip {
    pub(super) name: String,
    pub(super) state: State,
    /// Consul also lists its clients, which take no part in Raft.
    pub(super) is_server: bool,
    /// Only Nomad has this column.
    pub(super) is_leader: Option<bool>,
}

impl List {
    /// Whether it comes from the autopilot, which also tells which servers run.
    pub(super) fn has_health(&self) -> bool {
        self.members.iter().any(|member| member.is_healthy.is_some())
    }
}

impl Paste {
    /// Reads a text as it is, or with its wrapped lines joined if that finds more rows.
    ///
    /// # Errors
    ///
    /// A sentence about the first damaged line.
    pub(super) fn read(text: &str) -> Result<Self, String> {
        let text = without_styles(text);
        let (whole, joined) = (Self::read_lines(&text), Self::read_lines(&unwrapped(&text, rows::BARS)));

        // Joining the lines of a text that was never wrapped loses rows.
        let is_better = joined.rows > whole.rows || joined.rows == whole.rows && whole.damage.is_some();
        let mut paste = if joined.damage.is_none() && is_better { joined } else { whole };
        paste.damage.take().map_or(Ok(paste), Err)
    }

    fn read_lines(text: &str) -> Self {
        let mut paste = Self::default();

        let mut rest = text;
        while !rest.is_empty() {
            rest = rest.trim_start_matches([' ', '`']);
            let result = if let Some((value, after)) = json_at_start(rest) {
                rest = after;
                json::read(&value, &mut paste)
            } else {
                let line;
                (line, rest) = rest.split_once('\n').unwrap_or((rest, ""));
                paste.read_line(line.trim_end().trim_end_matches('`'))
            };
            paste.damage = paste.damage.or(result.err());
        }

        paste.lists.extend(autopilot::lists(text));
        paste
    }

    fn read_line(&mut self, line: &str) -> Result<(), String> {
        if line.starts_with("Error") {
            // A failed command has cleared no alarm.
            self.is_disarmed = false;
            let source = NO_LEADER.iter().find(|(error, _)| line.contains(error)).map(|(_, source)| *source);
            self.without_leader = source.or(self.without_leader);
        } else if line == NO_LEADER_OF_VAULT {
            self.without_leader = Some(Source::Vault);
        }

        if let Some(rest) = line.strip_prefix("Failed to get the status of endpoint ") {
            self.add_timeout(rest.split(' ').next().unwrap_or(rest));
        } else if rows::read(line, self).is_some() {
            self.rows += 1;
        } else if line.contains("alarm disarm") {
            self.is_disarmed = true;
        } else if line.contains("alarm list") {
            self.forget_disarmed();
        } else if rows::is_header(line) || COMMANDS.iter().any(|command| line.contains(command)) {
            self.is_open = false;
        } else if rows::is_part(line) || json::is_part(line) {
            return Err(damaged(line));
        }
        Ok(())
    }

    /// Drops the alarms before a newer output. `alarm disarm` prints those that it has cleared, but they can return.
    fn forget_disarmed(&mut self) {
        if std::mem::take(&mut self.is_disarmed) {
            self.alarms.clear();
        }
    }

    /// Returns the list that tells most. Options may name any member, so the longest list counts.
    pub(super) fn best_list(&self) -> Option<&List> {
        self.lists.iter().max_by_key(|list| (list.members.len(), list.has_health()))
    }

    /// Whether a command has asked servers of etcd for their status or health.
    pub(super) fn has_asked_etcd(&self) -> bool {
        self.answers().next().is_some() || !self.checks.is_empty() || !self.silent.is_empty()
    }

    /// Returns the newest answer of each server.
    pub(super) fn statuses(&self) -> Vec<&Status> {
        let mut newest: Vec<&Status> = Vec::new();
        for status in self.outputs.iter().flatten() {
            newest.retain(|older| older.id != status.id);
            newest.push(status);
        }
        newest
    }

    /// Returns all answers that no repeated command has replaced. A server can answer at several endpoints.
    pub(super) fn answers(&self) -> impl Iterator<Item = &Status> {
        self.outputs.iter().flatten()
    }

    fn add_member(&mut self, source: Source, member: Member) {
        self.without_leader.take_if(|_| member.is_leader);
        let continues = |list: &List| list.source == source && list.members.iter().all(|other| other.id != member.id);

        match self.lists.last_mut() {
            Some(list) if self.is_open && continues(list) => list.members.push(member),
            _ => self.lists.push(List { source, members: vec![member], cut_off: Vec::new() }),
        }
        self.is_open = true;
    }

    fn add_status(&mut self, status: Status) {
        self.without_leader.take_if(|_| status.leader.is_some());
        self.forget_disarmed();

        // A repeated command replaces its whole output, because a server may have stopped answering.
        let is_repeated = |older: &Status| older.id == status.id && older.endpoint == status.endpoint;
        let continues = self.is_open && self.outputs.last().is_some_and(|last| !last.iter().any(is_repeated));
        self.outputs.retain(|output| !output.iter().any(is_repeated));

        match self.outputs.last_mut() {
            Some(output) if continues => output.push(status),
            _ => self.outputs.push(vec![status]),
        }
        self.is_open = true;
    }

    fn add_timeout(&mut self, endpoint: &str) {
        self.silent.push(endpoint.to_owned());
        if endpoint != DEFAULT_ENDPOINT {
            self.outputs.iter_mut().for_each(|output| output.retain(|older| older.endpoint != endpoint));
            self.checks.retain(|older| older.endpoint != endpoint || !older.is_healthy);
        }
    }

    fn add_check(&mut self, check: Check) {
        self.without_leader.take_if(|_| check.is_healthy);
        self.checks.retain(|older| older.endpoint != check.endpoint);
        self.checks.push(check);
    }

    fn add_gossip(&mut self, row: Gossip) {
        self.without_leader.take_if(|_| row.is_leader == Some(true));
        self.gossip.retain(|older| older.name != row.name);
        self.gossip.push(row);
    }
}

/// Returns an endpoint without its scheme.
pub(super) fn bare(endpoint: &str) -> &str {
    endpoint.rsplit("//").next().unwrap_or(endpoint)
}

fn damaged(line: &str) -> String {
    let start: String = line.chars().take(QUOTED).collect();
    format!("the output with `{}` is cut or changed. Paste it whole, or pipe it in", plain(&start))
}

/// Returns the object or array at the start of a text, and the text after it.
fn json_at_start(text: &str) -> Option<(Value, &str)> {
    if !text.starts_with(['{', '[']) {
        return None;
    }

    let mut values = serde_json::Deserializer::from_str(text).into_iter();
    let value = values.next()?.ok()?;
    Some((value, &text[values.byte_offset()..]))
}
