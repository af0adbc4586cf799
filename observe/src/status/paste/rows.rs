//! Reads the rows that `etcdctl`, `talosctl`, `consul`, `nomad` and `vault` print for people.
//!
//! Each row is known by its own cells, because people often leave out the header. Versions differ in their columns, so
//! the readers count from a cell that they can recognise.

use super::{Alarm, Check, Gossip, Member, Paste, Status};
use crate::status::{Source, State};

/// The signs between the cells of a table.
pub(super) const BARS: [char; 2] = ['|', '│'];
/// etcd's IDs have 16 digits, without zeros at the start. Shorter words are rarely IDs.
const ID_DIGITS_MIN: usize = 12;

/// Adds a row. Returns `None` if the line is no whole row of a known output.
pub(super) fn read(line: &str, paste: &mut Paste) -> Option<()> {
    if line.starts_with(BARS) && !line.ends_with(BARS) {
        return None;
    }
    let cells = cells(line);

    if let Some(member) = etcd_member(&cells) {
        paste.add_member(Source::Etcd, member);
    } else if let Some(status) = etcd_status(&cells) {
        paste.add_status(status);
    } else if read_talos(&cells, paste).is_some() {
        paste.is_talos = true;
    } else if let Some(check) = check_in_table(&cells).or_else(|| check_in_words(line)) {
        paste.add_check(check);
    } else if let Some((source, member)) = peer(&cells) {
        paste.add_member(source, member);
    } else if let Some(alarm) = alarm(&cells) {
        paste.alarms.push(alarm);
    } else if let Some(row) = gossip(&cells) {
        paste.add_gossip(row);
    } else {
        return continue_error(&cells, paste);
    }
    Some(())
}

fn read_talos(cells: &[&str], paste: &mut Paste) -> Option<()> {
    if let Some(member) = talos_member(cells) {
        paste.add_member(Source::Etcd, member);
    } else if let Some(status) = talos_status(cells) {
        paste.add_status(status);
    } else {
        paste.alarms.push(talos_alarm(cells)?);
    }
    Some(())
}

/// Whether the line names the columns of a table.
pub(super) fn is_header(line: &str) -> bool {
    matches!(cells(line)[..], ["ID" | "ENDPOINT" | "NODE" | "Node", _, ..])
}

/// Whether a line that [`read`] has refused looks like a part of a row.
pub(super) fn is_part(line: &str) -> bool {
    let cells = cells(line);
    let is_id = |cell: &&str| cell.len() >= ID_DIGITS_MIN && id(cell).is_some();

    if line.contains(BARS) || line.contains(", ") {
        return cells.iter().take(2).any(is_id) || cells.iter().any(|cell| flag(cell).is_some());
    }
    let is_url = |cell: &&str| cell.starts_with("http") && cell.contains("://");
    let has_role = cells.windows(2).any(|pair| is_address(pair[0]) && matches!(pair[1], "leader" | "follower"));
    let has_uuid = cells.get(1).is_some_and(|cell| cell.len() == 36 && cell.split('-').all(|part| id(part).is_some()));
    // The autopilot prints the leader's ID as a field, such as `Leader: ID`.
    let is_field = cells.first().is_some_and(|cell| cell.ends_with(':'));
    has_role || has_uuid && !is_field && cells.len() < 5 || cells.iter().take(2).any(is_id) && cells.iter().any(is_url)
}

fn cells(line: &str) -> Vec<&str> {
    if line.contains(BARS) {
        let row = line.strip_prefix(BARS).unwrap_or(line);
        row.strip_suffix(BARS).unwrap_or(row).split(BARS).map(str::trim).collect()
    } else if line.contains(", ") {
        // An empty last cell has lost its space.
        let last = line.ends_with(',').then_some("");
        line.trim_end_matches(',').split(", ").map(str::trim).chain(last).collect()
    } else {
        line.split_whitespace().collect()
    }
}

/// Returns an ID of etcd in its usual form.
fn id(cell: &str) -> Option<String> {
    u64::from_str_radix(cell, 16).ok().map(|id| format!("{id:x}"))
}

fn flag(cell: &str) -> Option<bool> {
    cell.parse().ok()
}

fn is_address(cell: &str) -> bool {
    !cell.contains(' ') && cell.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}

fn addresses(cell: &str) -> Vec<String> {
    cell.split(',').filter(|part| !part.is_empty()).map(str::to_owned).collect()
}

/// Reads `etcdctl member list`. The column "is learner" came with etcd 3.4.
fn etcd_member(cells: &[&str]) -> Option<Member> {
    let &[own, "started" | "unstarted", name, peers, clients, ref rest @ ..] = cells else { return None };

    Some(Member {
        id: id(own)?,
        name: name.to_owned(),
        peers: addresses(peers),
        clients: addresses(clients),
        is_learner: rest.first().map_or(Some(false), |cell| flag(cell))?,
        ..Member::default()
    })
}

/// Reads `talosctl etcd members`. Its first column can be the node that was asked.
fn talos_member(cells: &[&str]) -> Option<Member> {
    let first_url = cells.iter().position(|cell| cell.contains("://"))?;
    let (own, name, peers, clients, learner) = match cells.split_at(first_url) {
        (&([own, name] | [_, own, name]), &[peers, clients, learner]) => (own, name, peers, clients, learner),
        // Before its first start, a member has no name and no address for clients.
        (&([own] | [_, own]), &[peers, learner]) => (own, "", peers, "", learner),
        _ => return None,
    };

    etcd_member(&[own, "started", name, peers, clients, learner])
}

/// Reads `etcdctl endpoint status`. The columns from "is leader" on stay together in all versions.
fn etcd_status(cells: &[&str]) -> Option<Status> {
    let &[endpoint, own, ref rest @ ..] = cells else { return None };
    let roles = &rest[rest.iter().position(|cell| flag(cell).is_some())?..];
    let (leads, learns, committed, applied, rest) = match *roles {
        [leads, term, committed] if flag(term).is_none() => (leads, "false", committed, committed, &[][..]),
        [leads, learns, _term, committed, applied, ref rest @ ..] if !rest.is_empty() => {
            (leads, learns, committed, applied, rest)
        }
        _ => return None,
    };

    let own = id(own)?;
    Some(Status {
        endpoint: endpoint.to_owned(),
        leader: flag(leads)?.then(|| own.clone()),
        id: own,
        committed: committed.parse().ok()?,
        applied: applied.parse().ok()?,
        is_learner: flag(learns)?,
        errors: rest.iter().filter(|cell| is_error(cell)).map(|&error| error.to_owned()).collect(),
    })
}

/// Reads `talosctl etcd status`. Its first column can be the node that was asked.
fn talos_status(cells: &[&str]) -> Option<Status> {
    let (before, after) = cells.split_at(cells.iter().position(|cell| flag(cell).is_some())?);
    let &[first, second, .., leader, committed, _term, applied] = before else { return None };
    let own = if first.len() >= ID_DIGITS_MIN { id(first) } else { None };
    let words: Vec<&str> = after.iter().copied().filter(|cell| is_error(cell)).collect();

    Some(Status {
        endpoint: first.to_owned(),
        id: own.or_else(|| id(second))?,
        leader: Some(id(leader)?).filter(|leader| leader != "0"),
        committed: committed.parse().ok()?,
        applied: applied.parse().ok()?,
        is_learner: after[0] == "true",
        errors: if words.is_empty() { Vec::new() } else { vec![words.join(" ")] },
    })
}

/// Whether a cell at the end of a status has an error. The others have versions and flags.
fn is_error(cell: &str) -> bool {
    cell.starts_with(char::is_alphabetic) && flag(cell).is_none()
}

fn check_in_table(cells: &[&str]) -> Option<Check> {
    let &[endpoint, health, _took, ref error @ ..] = cells else { return None };
    let check = Check { endpoint: endpoint.to_owned(), is_healthy: flag(health)?, error: error.concat() };

    is_address(endpoint).then_some(check)
}

fn check_in_words(line: &str) -> Option<Check> {
    let (endpoint, rest) = line.split_once(" is ")?;
    let (verdict, error) = rest.split_once(':')?;
    let check = Check { endpoint: endpoint.to_owned(), is_healthy: verdict == "healthy", error: error.to_owned() };

    (is_address(endpoint) && matches!(verdict, "healthy" | "unhealthy")).then_some(check)
}

/// Reads `operator raft list-peers`. Vault has no column for the name.
fn peer(cells: &[&str]) -> Option<(Source, Member)> {
    let (before, after) = cells.split_at(cells.iter().position(|cell| matches!(*cell, "leader" | "follower"))?);
    let (source, name, id, address) = match *before {
        [id, address] => (Source::Vault, id, id, address),
        [name, id, address] => (Source::Consul, name, id, address),
        _ => return None,
    };
    let &[state, voter, ref rest @ ..] = after else { return None };

    let member = Member {
        id: id.to_owned(),
        name: name.to_owned(),
        peers: addresses(address),
        is_leader: state == "leader",
        is_learner: !flag(voter)?,
        // The columns are the protocol, the commit index, and the distance to the leader.
        lacks: rest.get(2).and_then(|count| count.parse().ok()).unwrap_or(0),
        ..Member::default()
    };
    Some((source, member))
}

/// Reads `etcdctl alarm list`.
fn alarm(cells: &[&str]) -> Option<Alarm> {
    let &[member, name] = cells else { return None };
    member.strip_prefix("memberID:")?.parse::<u64>().ok()?;

    Some(Alarm { name: name.strip_prefix("alarm:")?.to_owned() })
}

/// Reads `talosctl etcd alarm list`. Its first column can be the node that was asked.
fn talos_alarm(cells: &[&str]) -> Option<Alarm> {
    let (&[member, name] | &[_, member, name]) = cells else { return None };
    let is_row = member.len() >= ID_DIGITS_MIN && id(member).is_some() && matches!(name, "NOSPACE" | "CORRUPT");

    is_row.then(|| Alarm { name: name.to_owned() })
}

/// Reads `consul members` and `nomad server members`. Nomad has a column for the port.
fn gossip(cells: &[&str]) -> Option<Gossip> {
    let (name, state, is_server, is_leader) = match *cells {
        // With `-detailed`, the tags take the place of the type.
        [name, address, state, ref rest @ ..] if is_address(address) => {
            (name, state, rest.first().is_none_or(|kind| *kind == "server" || kind.contains("role=consul")), None)
        }
        [name, _, port, state, ref rest @ ..] if port.parse::<u16>().is_ok() => {
            (name, state, true, rest.first().and_then(|leads| flag(leads)))
        }
        _ => return None,
    };
    let state = match state {
        "alive" => State::Alive,
        "failed" => State::Failed,
        "leaving" | "left" => State::Left,
        _ => return None,
    };

    Some(Gossip { name: name.to_owned(), state, is_server, is_leader })
}

/// Adds a row that has only the rest of a long error. The table of `endpoint health` has four columns.
fn continue_error(cells: &[&str], paste: &mut Paste) -> Option<()> {
    let error = match cells {
        ["", "", "", _] => &mut paste.checks.last_mut()?.error,
        ["", "", "", "", ..] => paste.outputs.last_mut()?.last_mut()?.errors.last_mut()?,
        _ => return None,
    };

    error.push(' ');
    error.push_str(&cells.concat());
    Some(())
}
