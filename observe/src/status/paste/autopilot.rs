//! Reads `autopilot state` of Vault and Consul, and `autopilot health` of Nomad: the leader's view of each server.
//!
//! The text names the voters, and then has a block of fields for each server, or in Nomad a row of a table. Pasting
//! often loses the indentation, so it has no meaning here.

use std::collections::BTreeMap;

use super::{List, Member};
use crate::status::Source;

/// The block of one server.
pub(super) struct Server {
    pub(super) id: String,
    pub(super) fields: BTreeMap<String, String>,
}

impl Server {
    /// Adds a field, unless the block has it already. The text and both forms of JSON spell the keys differently.
    pub(super) fn add(&mut self, key: &str, value: &str) {
        self.fields.entry(key.replace([' ', '_'], "").to_lowercase()).or_insert_with(|| value.trim().to_owned());
    }

    /// Returns `None` if the block is cut.
    fn member(&self) -> Option<Member> {
        let status = self.fields.get("status")?;

        Some(Member {
            id: self.id.clone(),
            name: self.fields.get("name")?.clone(),
            peers: vec![self.fields.get("address")?.clone()],
            is_leader: status == "leader",
            is_learner: status != "leader" && status != "voter",
            is_healthy: Some(self.fields.get("healthy")?.parse().ok()?),
            last: self.fields.get("lastindex").and_then(|index| index.parse().ok()),
            ..Member::default()
        })
    }
}

/// Returns the lists of all such outputs in a text.
pub(super) fn lists(text: &str) -> impl Iterator<Item = List> {
    let with_blocks = text.split("Failure Tolerance:").skip(1).filter_map(|output| read(output, blocks));
    let with_table = text.split("FailureTolerance:").skip(1).filter_map(|output| read(output, table));
    with_blocks.chain(with_table)
}

/// Reads the voters, and gives the lines after them to `read_servers`.
fn read(output: &str, read_servers: fn(&[&str]) -> Vec<Server>) -> Option<List> {
    let lines = output.lines().map(str::trim);
    let mut lines = lines.filter(|line| !line.is_empty()).skip_while(|line| *line != "Voters:").skip(1).peekable();
    let voters: Vec<&str> = std::iter::from_fn(|| lines.next_if(|line| !line.ends_with(':'))).collect();

    list(&read_servers(&Vec::from_iter(lines)), &voters)
}

fn blocks(lines: &[&str]) -> Vec<Server> {
    let mut servers: Vec<Server> = Vec::new();
    let mut previous = "";
    for line in lines {
        if line.starts_with("Name:") {
            servers.push(Server { id: previous.to_owned(), fields: BTreeMap::new() });
        }
        if let (Some(server), Some((key, value))) = (servers.last_mut(), line.split_once(':')) {
            server.add(key, value);
        }
        previous = line;
    }
    servers
}

/// Reads Nomad's table. It has the columns "Leader" and "Voter" instead of the field "Status".
fn table(lines: &[&str]) -> Vec<Server> {
    let mut rows = lines.iter().map(|line| Vec::from_iter(line.split_whitespace()));
    let Some(header) = rows.find(|cells| cells.first() == Some(&"ID")) else { return Vec::new() };

    let mut servers = Vec::new();
    for cells in rows.take_while(|cells| cells.len() >= header.len()) {
        let mut server = Server { id: cells[0].to_owned(), fields: BTreeMap::new() };
        header.iter().zip(cells).for_each(|(key, value)| server.add(key, value));

        let flag = |key| server.fields.get(key).and_then(|value| value.parse().ok());
        let status = match (flag("leader"), flag("voter")) {
            (Some(true), _) => "leader",
            (Some(false), Some(true)) => "voter",
            (Some(false), Some(false)) => "non-voter",
            _ => break,
        };
        server.add("status", status);
        servers.push(server);
    }
    servers
}

/// Returns the list of these servers, and of the voters without a block. `None` if there is no whole block.
pub(super) fn list(servers: &[Server], voters: &[&str]) -> Option<List> {
    let mut members: Vec<Member> = servers.iter().filter_map(Server::member).collect();
    // Vault's servers have no names of their own.
    let source = if members.first()?.name == members[0].id { Source::Vault } else { Source::Consul };

    let is_missing = |id: &&&str| members.iter().all(|member| member.id != **id);
    let cut_off: Vec<String> = voters.iter().filter(is_missing).map(|&id| id.to_owned()).collect();
    members.extend(cut_off.iter().map(|id| Member { id: id.clone(), name: id.clone(), ..Member::default() }));
    Some(List { source, members, cut_off })
}
