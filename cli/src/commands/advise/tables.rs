//! Reads the lines that people see: the tables of `etcdctl`, and `list-peers` of Consul, Nomad and Vault.

use super::cluster::Source;
use super::members::{EtcdHealth, EtcdMember, EtcdState, EtcdStatus, Id, Input, Peer};

/// Adds one line of a table. Returns `false` if it belongs to no known table.
pub(super) fn read_row(line: &str, input: &mut Input) -> bool {
    if line.starts_with(['+', '-', '┌', '├', '└', '╭', '╰']) {
        return true;
    }
    if let Some((endpoint, error)) = line.split_once(" is healthy").or_else(|| line.split_once(" is unhealthy")) {
        let (endpoint, health) = (endpoint.to_owned(), line.contains(" is healthy"));
        input.healths.push(EtcdHealth { endpoint, health, error: error.to_owned() });
        return true;
    }
    let row = line.strip_prefix(['|', '│']);
    let is_etcd = row.is_some() || line.contains(", ");
    let cells: Vec<&str> = match row {
        Some(row) => row.split(['|', '│']).map(str::trim).collect(),
        None if is_etcd => line.split(", ").map(str::trim).collect(),
        None => line.split_whitespace().collect(),
    };
    if is_etcd { read_etcd(&cells, input) } else { read_peer(&cells, input) }
}

fn read_etcd(cells: &[&str], input: &mut Input) -> bool {
    let list = |text: &str| text.split(',').filter(|part| !part.is_empty()).map(str::to_owned).collect();
    // Newer versions have more columns, but those from "is leader" on stay together.
    let roles = cells.iter().position(|cell| matches!(*cell, "true" | "false")).map(|place| &cells[place..]);
    match (cells, roles) {
        (["ID", "STATUS", ..] | ["ENDPOINT", ..], _) => {}
        (&[id, "started" | "unstarted", name, peers, clients, ref rest @ ..], _) => input.members.push(EtcdMember {
            id: Id::Text(id.to_owned()),
            name: name.to_owned(),
            peers: list(peers),
            clients: list(clients),
            is_learner: rest.first() == Some(&"true"),
        }),
        // A long error continues in the next row.
        (["", rest @ ..], _) => match (input.statuses.last_mut(), input.healths.last_mut()) {
            (Some(last), None) => {
                last.status.errors.iter_mut().for_each(|error| *error += &format!(" {}", rest.concat()))
            }
            (None, Some(last)) => last.error += &format!(" {}", rest.concat()),
            _ => return false,
        },
        (&[endpoint, health @ ("true" | "false"), _, ref error @ ..], _) => {
            input.healths.push(EtcdHealth {
                endpoint: endpoint.to_owned(),
                health: health == "true",
                error: error.concat(),
            });
        }
        (&[endpoint, id, ..], Some(&[leads, learns, _, last, applied, ref rest @ ..])) => {
            let (Ok(last), Ok(applied)) = (last.parse(), applied.trim_end_matches(',').parse()) else { return false };
            let errors =
                rest.iter().filter(|cell| cell.contains(char::is_alphabetic) && !matches!(**cell, "true" | "false"));
            let status = EtcdState {
                header: Id::Text(id.to_owned()).into(),
                leader: (leads == "true").then(|| Id::Text(id.to_owned())),
                last,
                applied: Some(applied),
                is_learner: learns == "true",
                errors: errors.map(|&error| error.to_owned()).collect(),
            };
            input.statuses.push(EtcdStatus { endpoint: endpoint.to_owned(), status });
        }
        _ => return false,
    }
    true
}

fn read_peer(cells: &[&str], input: &mut Input) -> bool {
    let (source, [node, id, address, state, voter], rest) = match *cells {
        ["Node", "ID" | "Address", ..] => return true,
        [node, address, state, voter @ ("true" | "false")] => {
            (Source::Vault, [node, node, address, state, voter], &[][..])
        }
        [node, id, address, state, voter @ ("true" | "false"), ref rest @ ..] => {
            (Source::Consul, [node, id, address, state, voter], rest)
        }
        _ => return false,
    };
    let peer = Peer {
        id: id.to_owned(),
        node: node.to_owned(),
        address: address.to_owned(),
        leader: state == "leader",
        voter: voter == "true",
        // The columns are the protocol, the commit index, and the distance to the leader.
        lacks: rest.get(2).and_then(|count| count.parse().ok()).unwrap_or(0),
        last: None,
    };
    input.peers.push((source, peer));
    true
}
