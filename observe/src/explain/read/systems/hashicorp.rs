//! Programs with the Raft library of HashiCorp: Consul, Vault, Nomad, rqlite. The texts are in `raft.go` and
//! `replication.go` of each release. Until 1.1, they begin with a capital letter and contain their values.

use std::borrow::Cow;

use super::{Facts, System};
use crate::explain::model::fact::{Denial, Fact, Failure, Name, Role};
use crate::explain::read::catalogue;
use crate::explain::read::line::Line;
use crate::explain::read::scan::{duration, number, scan, split};
use crate::explain::read::systems::VAULT_STARTS;
use crate::moment::Duration;

/// The starts of the messages that have no values, with their facts.
const PLAIN: [(&str, &[Fact]); 24] = [
    ("setting up raft bolt store", &[Fact::Starts]),
    ("rqlited starting", &[Fact::Starts]),
    ("security barrier not initialized", &[Fact::Empty]),
    ("no preexisting node state detected", &[Fact::Empty]),
    ("vault is sealed", &[Fact::Sealed]),
    ("marked as sealed", &[Fact::Sealed]),
    ("vault is unsealed", &[Fact::Unsealed]),
    ("election timeout reached", &[Fact::Lost { leader: None }]),
    ("cluster leadership acquired", &[Fact::Role { role: Role::Leader, term: None }]),
    ("added peer", &[Fact::Leads]),
    ("failed to commit logs", &[Fact::Leads]),
    ("failed to contact quorum of nodes", &[Fact::NoQuorum]),
    ("heartbeat timeout reached, not part of a stable configuration", &[Fact::NoLeader]),
    ("not part of stable configuration", &[Fact::NoLeader]),
    ("starting leadership transfer", &[Fact::HandsOver]),
    ("stepping down from active operation", &[Fact::HandsOver]),
    ("stepping down as Leader before shutdown", &[Fact::Leads, Fact::HandsOver]),
    ("server starting leave", &[Fact::Stops]),
    ("caught signal", &[Fact::Stops]),
    ("received signal", &[Fact::Stops]),
    ("gracefully shutting down", &[Fact::Stops]),
    ("requesting shutdown", &[Fact::Stops]),
    ("shutting down server", &[Fact::Stops]),
    ("shutdown complete", &[Fact::Stops]),
];

/// Reads a line of a program of HashiCorp.
pub(super) fn read(line: &Line<'_>, facts: &mut Facts) {
    facts.system = Some(system(line));
    let text = small_start(&line.text);
    for suffrage in ["{Voter ", "{Nonvoter "] {
        let mut rest = &*text;
        while let Some((_, part)) = split(rest, suffrage) {
            if let Some([id, address]) = scan(part, "{} {}}") {
                facts.add(Fact::Member { id: id.into(), address: address.into() });
            }
            rest = part;
        }
    }
    let _known = facts.add_plain(&text, &PLAIN)
        || role(line, &text, facts)
        || votes(line, &text, facts)
        || replication(line, &text, facts)
        || rqlite(&text, facts)
        || server(line, &text, facts);
}

fn system(line: &Line<'_>) -> System {
    let module = &*line.module;
    let source = line.source.as_deref().unwrap_or_default();
    let has = |name: &str| split(module, name).or_else(|| split(source, name)).is_some();
    if has("nomad") {
        System::Nomad
    } else if has("storage.raft") || has("vault") || module.starts_with("core") {
        System::Vault
    } else if has("consul") || has("agent") || module.starts_with("serf") {
        System::Consul
    } else if has("rqlite") || has("store") {
        System::Rqlite
    } else {
        System::HashiCorp
    }
}

fn small_start(text: &str) -> Cow<'_, str> {
    match text.as_bytes() {
        [first, second, ..] if first.is_ascii_uppercase() && second.is_ascii_lowercase() => {
            Cow::Owned(text[..1].to_ascii_lowercase() + &text[1..])
        }
        _ => text.into(),
    }
}

/// Changes of the role of this server.
fn role(line: &Line<'_>, text: &str, facts: &mut Facts) -> bool {
    // Until 1.1: `Node at 10.0.0.1:8300 [Follower] entering Follower state (Leader: "")`.
    let (me, text) = match scan(text, "node at {} [{}] {}") {
        Some([me, _, rest]) => (Some(Name::from(me)), rest.to_ascii_lowercase().into()),
        None => (None, Cow::Borrowed(text)),
    };
    let Some(rest) = text.strip_prefix("entering ") else { return false };
    let named = ["follower", "node", "leader"].iter().find_map(|key| {
        let node = line.field(key)?;
        scan(&node, "Node at {} [").map(|[address]| Name::from(address))
    });
    facts.writer = me.or(named);
    let term = line
        .field("term")
        .and_then(|term| number(&term))
        .or_else(|| rest.split_once("term ").and_then(|(_, term)| number(term)));
    let kind = match rest.split(' ').next() {
        Some("follower") => Role::Follower,
        Some("candidate") => Role::Candidate,
        Some("leader") => Role::Leader,
        _ => return false,
    };
    facts.add(Fact::Role { role: kind, term });
    if kind == Role::Follower {
        let leader = line.field("leader-address").or_else(|| line.field("leader")).map(Cow::into_owned);
        let old = scan(rest, "follower state (leader: \"{}\")").map(|[leader]| leader.to_owned());
        let leader = leader.or(old).filter(|leader| !leader.is_empty() && !leader.contains(' '));
        facts.facts.extend(leader.map(|leader| Fact::Follows { leader: leader.into(), term: None }));
    }
    true
}

fn votes(line: &Line<'_>, text: &str, facts: &mut Facts) -> bool {
    let field = |key: &str| line.field(key).map(|value| Name::from(&*value));
    let term = || field("term").and_then(|term| number(&term));
    let alone = text.starts_with("election won") && field("tally").as_deref() == Some("1");
    let needed =
        field("votesNeeded").or_else(|| field("needed")).and_then(|needed| number(&needed)).or(alone.then_some(1));
    facts.facts.extend(needed.and_then(|needed| usize::try_from(needed).ok()).map(Fact::Majority));
    if text.starts_with("pre-vote ") || text.starts_with("rejecting pre-vote") {
        facts.setting("pre-vote", "true");
    }
    if text.starts_with("duplicate requestVote for same term") {
        facts.add(Fact::Heard("".into()));
        return true;
    }
    if text.starts_with("heartbeat timeout") && text.contains("starting election") {
        // `heartbeat timeout reached, starting election: last-leader-addr=…`, until 1.1 `Heartbeat timeout from "…" reached`
        let old = scan(text, "heartbeat timeout from \"{}\" reached").map(|[leader]| Name::from(leader));
        facts.add(Fact::Lost { leader: field("last-leader-addr").or_else(|| field("last-leader")).or(old) });
        return true;
    }
    if text.starts_with("asking for pre-vote") || text.starts_with("asking for vote") {
        if let (Some(id), Some(address)) = (field("from"), field("address")) {
            if let Some(term) = term() {
                facts.add(Fact::Asked { peer: id.clone(), term });
            }
            facts.add(Fact::Member { id, address });
        }
        return true;
    }
    if text.starts_with("pre-voting for self") || text.starts_with("voting for self") {
        facts.writer = field("id");
        return true;
    }
    if text.starts_with("vote granted") {
        // A candidate counts its own vote first.
        if field("tally").as_deref() == Some("1") {
            facts.facts.extend(field("from").map(Fact::Is));
            return true;
        }
        if let (Some(peer), Some(term)) = (field("from"), term()) {
            facts.add(Fact::Got { peer, term });
        }
        return true;
    }
    if text.starts_with("rejecting vote") || text.starts_with("rejecting pre-vote") {
        let old =
            scan(text, "rejecting vote request from {} since").or_else(|| scan(text, "rejecting vote from {} since"));
        let peer = field("from").or_else(|| field("candidate")).or_else(|| old.map(|[peer]| peer.into()));
        let why = if text.contains("we have a leader") {
            Denial::HasLeader
        } else if text.contains("not a voter") || text.contains("not in configuration") {
            Denial::NoMember
        } else {
            Denial::OldLog
        };
        let leader = field("leader").or_else(|| text.split_once("we have a leader: ").map(|(_, leader)| leader.into()));
        facts.facts.extend(leader.map(|leader| Fact::Follows { leader, term: None }));
        facts.facts.extend(peer.map(|peer| Fact::Denied { peer, why }));
        return true;
    }
    if text.starts_with("failed to make requestVote RPC") || text.starts_with("failed to make RequestVote RPC") {
        // Until 1.1: `Failed to make RequestVote RPC to {Voter ID 10.0.0.1:8300}: dial tcp …`
        let old = scan(text, "failed to make RequestVote RPC to {}: {}");
        let error =
            line.field("error").map(Cow::into_owned).or(old.map(|[_, error]| error.to_owned())).unwrap_or_default();
        let peer = line.field("target").map(Cow::into_owned).or(old.map(|[peer, _]| peer.to_owned()));
        facts.unreachable(peer.as_deref(), &error);
        return true;
    }
    false
}

fn replication(line: &Line<'_>, text: &str, facts: &mut Facts) -> bool {
    if text.starts_with("failed to contact") {
        let old = scan(text, "failed to contact {} in ").map(|[peer]| peer.to_owned());
        let peer = line.field("server-id").map(Cow::into_owned).or(old);
        let time = line
            .field("time")
            .map(Cow::into_owned)
            .or_else(|| text.split_once(" in ").map(|(_, time)| time.to_owned()));
        if let (Some(peer), Some(time)) = (&peer, time.and_then(|time| any_duration(&time))) {
            facts.add(Fact::NoContact { peer: server_name(peer), time });
        }
        facts.unreachable(peer.as_deref(), "");
        return true;
    }
    for start in [
        "failed to heartbeat to",
        "failed to appendEntries to",
        "failed to AppendEntries to",
        "failed to pipeline appendEntries",
        "failed to install snapshot",
        "failed to start pipeline replication to",
    ] {
        let Some(rest) = text.strip_prefix(start) else { continue };
        let old = rest.trim_start().split_once(": ");
        let error =
            line.field("error").map(Cow::into_owned).or(old.map(|(_, error)| error.to_owned())).unwrap_or_default();
        let peer = line.field("peer").map(Cow::into_owned).or(old.map(|(peer, _)| peer.to_owned()));
        facts.add(Fact::Leads);
        facts.unreachable(peer.as_deref(), &error);
        return true;
    }
    if text.starts_with("starting restore from snapshot") {
        facts.setting("snapshot", "loading");
        return true;
    }
    if text.starts_with("restored from snapshot") {
        facts.setting("snapshot", "loaded");
        return true;
    }
    if text.starts_with("peer has newer term") || scan::<1>(text, "peer {} has newer term").is_some() {
        let old = scan(text, "peer {} has newer term").map(|[peer]| peer.to_owned());
        let peer = line.field("peer").map(Cow::into_owned).or(old).unwrap_or_default();
        facts.add(Fact::Leads);
        let peer = facts.peer(&peer);
        facts.add(Fact::NewerTerm { peer, vote: true, term: None });
        return true;
    }
    if text.starts_with("lost leadership because received a requestVote with a newer term") {
        facts.add(Fact::NewerTerm { peer: "".into(), vote: true, term: None });
        return true;
    }
    if text.contains("transferred leadership") {
        facts.add(Fact::HandsOver);
        return true;
    }
    let lists = ["updating configuration", "initial configuration"];
    if lists.iter().any(|start| text.starts_with(start)) {
        // Vault starts Raft only when it is unsealed.
        if text.starts_with("initial") {
            facts.add(if facts.system == Some(System::Vault) { Fact::Unsealed } else { Fact::Starts });
            if line.field("index").as_deref() == Some("0") || text.contains("(index=0)") {
                facts.add(Fact::Empty);
            }
        }
        let list = line.field("servers").map(Cow::into_owned).unwrap_or_else(|| text.to_owned());
        // JSON has the number of the command.
        if matches!(line.field("command").as_deref(), Some("RemoveServer" | "3")) {
            facts.facts.extend(line.field("server-id").map(|id| Fact::Dropped(Name::from(&*id))));
        }
        facts.configuration(&list);
        // A server that joins isn't a voter yet, and doesn't log the later lists.
        if text.starts_with("initial") && list.contains("Nonvoter") {
            facts.facts.retain(|fact| !matches!(fact, Fact::Voters(_)));
        }
        return true;
    }
    // Consul and Nomad log their first list of voters only here.
    if text.starts_with("found expected number of peers, attempting bootstrap") {
        let peers = line.field("peers").map(|peers| Vec::from_iter(peers.split(',').map(Name::from)));
        facts.facts.extend(peers.into_iter().flat_map(|peers| [Fact::Voters(peers.clone()), Fact::Members(peers)]));
        return true;
    }
    if text.starts_with("pipelining replication") {
        facts.add(Fact::Leads);
        let peer = line.field("peer").map(|peer| facts.peer(&peer));
        facts.facts.extend(peer.map(Fact::Reachable));
        return true;
    }
    false
}

/// The lines in `store/store.go` of rqlite. By default, it hides those of Raft about roles.
fn rqlite(text: &str, facts: &mut Facts) -> bool {
    let own =
        ["opening store with node ID ", "store closed with node ID "].iter().find_map(|start| text.strip_prefix(start));
    if let Some(names) = own {
        facts.facts.extend(names.split(", listening on ").map(|name| Fact::Is(name.into())));
    } else if let Some([address]) = scan(text, "mux serving on {},") {
        facts.facts.extend(address.rsplit_once(':').map(|(_, port)| Fact::Listens(port.into())));
    } else if let Some([names]) = scan(text, "this node (ID={}) is now Leader") {
        facts.facts.extend(names.split(", addr=").map(|name| Fact::Is(name.into())));
        facts.add(Fact::Role { role: Role::Leader, term: None });
    } else if let Some([names]) = scan(text, "node {} is now Leader") {
        facts.facts.extend(names.split(" at ").next().map(|id| Fact::Follows { leader: id.into(), term: None }));
    } else if let Some([id]) =
        scan(text, "node {} removed successfully").or_else(|| scan(text, "successfully reaped voting node {}"))
    {
        facts.add(Fact::Dropped(id.into()));
    } else if let Some([id, address]) = scan(text, "node with ID {}, at {}, joined successfully") {
        facts.facts.extend([Fact::Member { id: id.into(), address: address.into() }, Fact::Added(id.into())]);
    } else if text.starts_with("leader is now unknown") {
        facts.add(Fact::Lost { leader: None });
    } else {
        return false;
    }
    true
}

fn server(line: &Line<'_>, text: &str, facts: &mut Facts) -> bool {
    let field = |key: &str| line.field(key).map(|value| Name::from(&*value));
    let leader = || {
        field("payload")
            .or_else(|| field("leader"))
            .or_else(|| text.split_once("elected: ").map(|(_, name)| name.into()))
    };
    if text.starts_with(VAULT_STARTS) {
        facts.system = Some(System::Vault);
        facts.facts.extend([Fact::Starts, Fact::Sealed]);
        return true;
    }
    // Only in JSON does this line have a time.
    if text.starts_with("starting Nomad agent") {
        facts.system = Some(System::Nomad);
        facts.setting("agent", "starting");
        return true;
    }
    if let Some(address) = line.field("cluster_listen_address") {
        let port =
            address.split_once("\"Port\":").or_else(|| address.rsplit_once(':')).and_then(|(_, port)| number(port));
        facts.facts.extend(port.map(|port| Fact::Listens(port.to_string().into())));
        return true;
    }
    if text.starts_with("creating Raft") {
        let config = line.field("config").unwrap_or(text.into());
        facts.facts.extend(scan(&config, "{}LocalID:\"{}\"").map(|[_, id]| Fact::Is(id.into())));

        // At a restart, Vault begins with three times the timeout. The leader's lease is half of the lasting one.
        let lease = config.split_once("LeaderLeaseTimeout:").and_then(|(_, rest)| number(rest));
        let election = lease.and_then(|lease| i64::try_from(lease / 500).ok()).map(Duration::micros);
        facts.add(Fact::Settings { heartbeat: election.map(|time| time / 10), election });
        return true;
    }

    if text.starts_with("new leader elected") || text.contains(": new leader elected") {
        facts.facts.extend(leader().map(|leader| Fact::Follows { leader, term: None }));
        return true;
    }
    let serf = text.strip_prefix("serf: ").unwrap_or(text);
    // The small first letter comes from `small_start`.
    let serf = serf.strip_prefix("eventMember").map_or(Cow::from(serf), |rest| format!("EventMember{rest}").into());
    if let Some([host]) = scan(&serf, "EventMemberLeave: {}").or_else(|| scan(&serf, "EventMemberLeave (forced): {}")) {
        facts.facts.extend(host.split(' ').map(|name| Fact::Left(name.into())));
        return true;
    }
    if text.contains("server") && text.to_ascii_lowercase().contains("adding ") {
        if let (Some(name), Some(address)) = (field("name"), line.field("addr")) {
            // In JSON, an address is an object.
            let parts = scan(&address, "{\"IP\":\"{}\",\"Port\":{},").map(|[host, port]| format!("{host}:{port}"));
            facts.add(Fact::Called { name, address: parts.as_deref().unwrap_or(&address).into() });
        }
        let server = line.field("server").map(Cow::into_owned).unwrap_or_else(|| text.to_owned());
        if let Some((_, address)) = server.split_once("(Addr: ") {
            let address = address.split(')').next().unwrap_or_default().trim_start_matches("tcp/");
            facts.facts.extend(address.rsplit_once(':').map(|(host, _)| Fact::Seen(host.into())));
            let name = server.split(" (Addr: ").next().and_then(|name| name.rsplit(' ').next());
            let name = name.filter(|name| !name.is_empty());
            facts.facts.extend(name.map(|name| Fact::Called { name: name.into(), address: address.into() }));
        }
        return true;
    }

    if let Some([name, host]) = scan(&serf, "EventMemberFailed: {} {}") {
        facts.add(Fact::Called { name: name.into(), address: host.into() });
        return true;
    }
    if let Some([name, host]) = scan(&serf, "EventMemberJoin: {} {}") {
        facts.add(Fact::Called { name: name.into(), address: host.into() });
        facts.add(Fact::Seen(host.into()));
        return true;
    }
    let error = catalogue::error(line).unwrap_or_default();
    if [text, &error].iter().any(|text| text.to_ascii_lowercase().contains("no cluster leader")) {
        facts.add(Fact::NoLeader);
        return true;
    }
    if let Some([peer, why]) = scan(text, "failed to confirm peer status for {}: {}") {
        facts.unreachable(Some(peer), why);
        return true;
    }
    let connection = [text, &*error].into_iter().find_map(|text| split(text, "failed to get conn: dial tcp "));
    if let Some([peer, why]) = connection.and_then(|(_, rest)| scan(rest, "{}: {}")) {
        // Consul also names its own end: `10.0.0.1:0->10.0.0.2:8300`.
        facts.unreachable(peer.rsplit('>').next(), &format!("dial tcp: {why}"));
        return true;
    }
    if text.starts_with("a TLS certificate with a CommonName of") {
        let from = line.field("from").unwrap_or_default();
        let peer = from.rsplit_once(':').map_or(&*from, |(host, _)| host).into();
        facts.add(Fact::Unreachable { peer, why: Failure::OtherName });
        return true;
    }
    if text.contains("x509:")
        || error.contains("x509:")
        || error.contains("tls: ")
        || text.contains("remote error: tls")
        || text.contains("TLS connection attempted")
    {
        let why = Failure::of(if error.is_empty() { text } else { &error });
        let from = ["from", "conn", "remote_addr"].into_iter().find_map(field).unwrap_or_default();
        let from = from.strip_prefix("from=").map_or(from.clone(), Name::from);
        facts.add(Fact::Refuses { from, why });
        return true;
    }
    false
}

/// Reads a duration. In JSON, it is a number of nanoseconds.
fn any_duration(text: &str) -> Option<Duration> {
    text.parse::<i64>().map(|nanos| Duration::micros(nanos / 1000)).ok().or_else(|| duration(text))
}

/// Returns the address in `{Voter ID 10.0.0.1:8300}`, or the text itself.
fn server_name(text: &str) -> Name {
    let inside = text.trim_matches(['{', '}', '"', ' ']);
    inside.rsplit(' ').next().unwrap_or(inside).into()
}

impl Facts {
    fn unreachable(&mut self, peer: Option<&str>, error: &str) {
        if let Some(peer) = peer.map(|peer| self.peer(peer)) {
            self.add(Fact::Unreachable { peer, why: Failure::of(error) });
        }
    }

    /// Returns the address of a server. In JSON, a server is an object that also has its id.
    fn peer(&mut self, text: &str) -> Name {
        let value = |key: &str| split(text, key).and_then(|(_, rest)| rest.split('"').next()).map(Name::from);
        let (Some(id), Some(address)) = (value("\"ID\":\""), value("\"Address\":\"")) else { return server_name(text) };
        self.add(Fact::Member { id, address: address.clone() });
        address
    }

    /// `[{Suffrage:Voter ID:a Address:10.0.0.1:8300} …]`
    fn configuration(&mut self, list: &str) {
        let (mut voters, mut members) = (Vec::new(), Vec::new());
        for part in list.split('{').skip(1) {
            let Some([suffrage, id, address]) = scan(part, "Suffrage:{} ID:{} Address:{}}") else { continue };
            self.add(Fact::Member { id: id.into(), address: address.into() });
            members.push(Name::from(id));
            if suffrage == "Voter" {
                voters.push(Name::from(id));
            }
        }
        if !voters.is_empty() {
            self.add(Fact::Voters(voters));
        }
        // A line can be cut off.
        if list.contains("}]") {
            self.add(Fact::Members(members));
        }
    }
}
