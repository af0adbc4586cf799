//! etcd from 3.0, also inside k3s and kubeadm. Its texts are in `raft/raft.go`, `raft/node.go`, `etcdserver/`, `rafthttp/`
//! and `wal/` of each release. Since 3.4, they can be JSON.

use super::{Facts, System};
use crate::explain::model::fact::{Denial, Fact, Failure, Name, Role};
use crate::explain::model::incident::LASTING;
use crate::explain::read::line::Line;
use crate::explain::read::scan::{duration, number, scan, split};
use crate::moment::{Duration, SECOND};

/// The fields of etcd's first line that remedies need.
const SETTINGS: [&str; 10] = [
    "name",
    "data-dir",
    "wal-dir",
    "initial-advertise-peer-urls",
    "listen-peer-urls",
    "advertise-client-urls",
    "initial-cluster",
    "initial-cluster-token",
    "quota-backend-bytes",
    "pre-vote",
];
/// The same settings in logs without JSON.
const OLD_SETTINGS: [(&str, &str); 4] = [
    ("data dir = ", "data-dir"),
    ("dedicated WAL dir = ", "wal-dir"),
    ("initial advertise peer URLs = ", "initial-advertise-peer-urls"),
    ("advertise client URLs = ", "advertise-client-urls"),
];
/// The calls that need a majority's disks.
const WRITES: [&str; 4] = ["/Put", "/Txn", "/DeleteRange", "/LeaseGrant"];

/// The starts of the messages that have no values, with their facts.
const PLAIN: [(&str, &[Fact]); 16] = [
    ("failed to detect default host", &[Fact::Starts]),
    ("server has been already initialized", &[Fact::Starts]),
    ("the server is already initialized as member before", &[Fact::Starts]),
    ("configuring peer listeners", &[Fact::Starts]),
    ("received signal; shutting down", &[Fact::Stops]),
    ("received terminated signal", &[Fact::Stops]),
    ("received interrupt signal", &[Fact::Stops]),
    // Only a leader could give its role away.
    ("skipped leadership transfer for single", &[Fact::Leads, Fact::Stops]),
    ("skipped leadership transfer", &[Fact::Stops]),
    ("leadership transfer starting", &[Fact::HandsOver]),
    ("alarm disarmed", &[Fact::Disarmed]),
    ("/health OK", &[Fact::Healthy]),
    // A compaction and a member's name are entries of the log, so they need a leader.
    ("finished scheduled compaction", &[Fact::Healthy]),
    ("published ", &[Fact::Healthy]),
    ("publish error: ", &[Fact::NoLeader]),
    ("failed to publish local member", &[Fact::NoLeader]),
];

/// Reads a line of etcd.
pub(super) fn read(line: &Line<'_>, facts: &mut Facts) {
    let text = &*line.text;
    if raft(text, facts) || facts.add_plain(text, &PLAIN) || network(line, text, facts) || server(line, text, facts) {
        facts.system = Some(System::Etcd);
        line.field("cluster-id").into_iter().for_each(|id| facts.setting("cluster-id", &id));
    }
}

/// The lines of the Raft library. They begin with the id of the server.
fn raft(text: &str, facts: &mut Facts) -> bool {
    let text = text.strip_prefix("raft.node: ").unwrap_or(text);
    if let Some([me, peers, term]) = scan(text, "newRaft {} [peers: [{}], term: {},") {
        facts.writer = Some(me.into());
        let voters: Vec<Name> = peers.split(',').filter(|id| !id.is_empty()).map(Name::from).collect();
        if !voters.is_empty() {
            // A founded cluster lists no peers until its first snapshot, which comes long after the first term.
            let is_restored = term == "1" && !text.contains("applied: 0,");
            facts.facts.extend(is_restored.then_some(Fact::Restored));
            facts.add(Fact::Voters(voters));
        }
        facts.add(Fact::Role { role: Role::Follower, term: number(term) });
        scan(text, "{}lastindex: {},").into_iter().for_each(|[_, last]| facts.setting("last-index", last));
        return true;
    }
    let Some((me, says)) = text.split_once(' ') else { return false };
    if me.is_empty() || me.ends_with([':', '=', ',']) {
        return false;
    }
    let says = match says.strip_prefix('[') {
        // `[logterm: 31, index: 4820160, vote: 0] `, `[term 4] `
        Some(state) if state.starts_with("quorum:") => says,
        Some(state) => split(state, "] ").map_or(says, |(_, says)| says),
        None => says,
    };
    let Some(found) = of_server(says) else { return false };
    facts.writer = Some(me.into());
    facts.facts.extend(found);
    true
}

/// Reads what a server says about itself, after its id.
fn of_server(says: &str) -> Option<Vec<Fact>> {
    let role = |role, term: &str| vec![Fact::Role { role, term: number(term) }];
    if let Some([term]) = scan(says, "became pre-candidate at term {}") {
        return Some(
            [role(Role::Candidate, term), vec![Fact::Setting { key: "pre-vote", value: "true".into() }]].concat(),
        );
    }
    for (pattern, kind) in [
        ("became follower at term {}", Role::Follower),
        ("became candidate at term {}", Role::Candidate),
        ("became leader at term {}", Role::Leader),
    ] {
        if let Some([term]) = scan(says, pattern) {
            return Some(role(kind, term));
        }
    }
    if says.starts_with("is starting a new election at term ") {
        return Some(vec![Fact::Lost { leader: None }]);
    }
    for pattern in [
        "sent vote request to {} at term {}",
        "sent MsgVote request to {} at term {}",
        "sent MsgPreVote request to {} at term {}",
    ] {
        if let Some([peer, term]) = scan(says, pattern) {
            return Some(vec![Fact::Asked { peer: peer.into(), term: number(term)? }]);
        }
    }
    for pattern in [
        "received vote from {} at term {}",
        "received MsgVoteResp from {} at term {}",
        "received MsgPreVoteResp from {} at term {}",
    ] {
        if let Some([peer, term]) = scan(says, pattern) {
            return Some(vec![Fact::Got { peer: peer.into(), term: number(term)? }]);
        }
    }
    for pattern in ["voted for {} [{}] at term {}", "cast MsgVote for {} [{}] at term {}"] {
        if let Some([peer, _, term]) = scan(says, pattern) {
            return Some(vec![Fact::Gave { peer: peer.into(), term: number(term)? }]);
        }
    }
    for pattern in [
        "cast MsgPreVote for {} [",
        "received MsgVoteResp rejection from {} at",
        "received MsgPreVoteResp rejection from {} at",
    ] {
        if let Some([peer]) = scan(says, pattern) {
            return Some(vec![Fact::Heard(peer.into())]);
        }
    }
    if let Some([needed]) = scan(says, "[quorum:{}]") {
        return Some(vec![Fact::Majority(usize::try_from(number(needed)?).ok()?)]);
    }
    if says.starts_with("no leader at term") {
        return Some(vec![Fact::NoLeader]);
    }
    for pattern in ["rejected vote from {} [", "rejected MsgVote from {} [", "rejected MsgPreVote from {} ["] {
        if let Some([peer]) = scan(says, pattern) {
            return Some(vec![Fact::Denied { peer: peer.into(), why: Denial::OldLog }]);
        }
    }
    if let Some([message, peer, rest]) = scan(says, "ignored {} from {} [{}") {
        let why = rest.contains("lease is not expired").then_some(Denial::HasLeader);
        return Some(
            why.filter(|_| message.contains("Vote"))
                .map(|why| Fact::Denied { peer: peer.into(), why })
                .into_iter()
                .collect(),
        );
    }
    if let Some([message, peer, term]) = scan(says, "received a {} message with higher term from {} [term: {}") {
        return Some(vec![Fact::NewerTerm {
            peer: peer.into(),
            vote: message.contains("MsgVote"),
            term: number(term),
        }]);
    }
    if let Some([leader, term]) = scan(says, "elected leader {} at term {}") {
        return Some(vec![Fact::Follows { leader: leader.into(), term: number(term) }]);
    }
    if let Some([_, leader, term]) = scan(says, "changed leader from {} to {} at term {}") {
        return Some(vec![Fact::Follows { leader: leader.into(), term: number(term) }]);
    }
    if let Some([leader]) = scan(says, "lost leader {} at term") {
        return Some(vec![Fact::Lost { leader: Some(leader.into()) }]);
    }
    if says.starts_with("stepped down to follower since quorum is not active") {
        return Some(vec![Fact::NoQuorum]);
    }
    if says.starts_with("starts to transfer leadership to") || says.starts_with("starts leadership transfer from") {
        return Some(vec![Fact::Leads, Fact::HandsOver]);
    }
    if let Some([_]) = scan(says, "received MsgTimeoutNow from {} and starts an election") {
        return Some(vec![Fact::HandsOver]);
    }
    if let Some([voters]) = scan(says, "switched to configuration voters=({})") {
        let learners = scan(says, "{} learners=({})").map(|[_, learners]| decimal_ids(learners)).unwrap_or_default();
        let voters = decimal_ids(voters);
        let members = [&voters[..], &learners].concat();
        return Some(if voters.is_empty() { Vec::new() } else { vec![Fact::Voters(voters), Fact::Members(members)] });
    }
    if says.starts_with("switched to configuration") {
        return Some(vec![Fact::Voters(vec![]), Fact::Members(vec![])]);
    }
    says.starts_with("has received ").then(Vec::new)
}

/// Reads the IDs of a configuration. All other lines have them in hexadecimal.
fn decimal_ids(list: &str) -> Vec<Name> {
    list.split(' ').filter_map(|id| Some(format!("{:x}", id.parse::<u64>().ok()?).into())).collect()
}

/// The connections between servers.
fn network(line: &Line<'_>, text: &str, facts: &mut Facts) -> bool {
    // A server that stops cancels its own connections. That says nothing about the others.
    if line.says("context canceled") && (text.starts_with("lost") || text.contains("became inactive")) {
        return true;
    }

    let field = |key: &str| line.field(key).map(|value| Name::from(&*value));
    let unreachable = |peer: &str, error: &str| {
        let has_ended = text.starts_with("lost") || text.contains("became inactive");
        let why = Failure::of(error);
        Fact::Unreachable {
            peer: peer.into(),
            why: if has_ended && why == Failure::Other { Failure::Broken } else { why },
        }
    };
    for pattern in [
        "health check for peer {} could not connect: {}",
        "failed resolving host {} ({}",
        "failed to dial {} on stream {}",
        "failed to read {} on stream {}",
        "failed to heartbeat {} ({}",
        "lost the TCP streaming connection with peer {} ({}",
        "peer {} became inactive{}",
    ] {
        if let Some([peer, error]) = scan(text, pattern) {
            facts.add(unreachable(peer, error));
            return true;
        }
    }
    if let Some([_, peer, error]) = scan(text, "failed to reach the peerURL({}) of member {} ({}") {
        facts.add(unreachable(peer, error));
        return true;
    }
    for pattern in ["peer {} became active", "established a TCP streaming connection with peer {} ("] {
        if let Some([peer]) = scan(text, pattern) {
            facts.add(Fact::Reachable(peer.into()));
            return true;
        }
    }
    if text == "peer became active" || text == "established TCP streaming connection with remote peer" {
        facts.facts.extend(field("peer-id").or_else(|| field("remote-peer-id")).map(Fact::Reachable));
        return true;
    }
    let fails = [
        "prober detected unhealthy status",
        "failed to reach the peer URL",
        "lost TCP streaming connection with remote peer",
        "peer became inactive",
        "failed to dial",
        "failed to get version",
    ];
    if fails.iter().any(|start| text.starts_with(start)) {
        if let Some(peer) = field("remote-peer-id").or_else(|| field("peer-id")).or_else(|| field("remote-member-id")) {
            facts.add(unreachable(&peer, &line.field("error").unwrap_or_default()));
        }
        return true;
    }
    if let Some([from, error]) = scan(text, "rejected connection from \"{}\" ({}") {
        facts.add(Fact::Refuses { from: host(from), why: Failure::of(error) });
        return true;
    }
    if text.starts_with("rejected connection") {
        let why = Failure::of(&line.field("error").unwrap_or_default());
        let from = line.field("remote-addr").map(|address| host(&address)).unwrap_or_else(|| "".into());
        facts.facts.extend((!text.contains("client endpoint")).then_some(Fact::Refuses { from, why }));
        return true;
    }
    if text.contains("cluster ID mismatch") {
        let old = split(text, "peer[").or_else(|| split(text, "remote["));
        let old = old.and_then(|(_, rest)| rest.split_once(']')).map(|(peer, _)| peer.into());
        facts.facts.extend(field("remote-peer-id").or(old).map(Fact::OtherCluster));
        return true;
    }
    false
}

/// Returns an address without its port.
fn host(address: &str) -> Name {
    address.rsplit_once(':').map_or(address, |(host, _)| host).into()
}

/// The server around the library: its start, its disk, its members.
fn server(line: &Line<'_>, text: &str, facts: &mut Facts) -> bool {
    let field = |key: &str| line.field(key).map(|value| Name::from(&*value));
    if let Some([_, late]) = scan(text, "failed to send out heartbeat on time (exceeded the {} timeout for {}") {
        let late = late.split([')', ',']).next().unwrap_or_default();
        facts.facts.extend(duration(late).map(Fact::Late));
        return true;
    }
    if text.starts_with("leader failed to send out heartbeat on time") {
        facts.facts.extend(field("exceeded-duration").and_then(|late| duration(&late)).map(Fact::Late));
        return true;
    }
    if let Some([took]) = scan(text, "sync duration of {}, expected less than") {
        facts.facts.extend(duration(took).map(Fact::SlowDisk));
        return true;
    }
    if text == "slow fdatasync" {
        facts.facts.extend(field("took").and_then(|took| duration(&took)).map(Fact::SlowDisk));
        return true;
    }
    if text.starts_with("finished defragmenting") {
        let took = field("took").and_then(|took| duration(&took));
        facts.facts.extend(took.filter(|took| *took >= LASTING).map(Fact::SlowApply));
        facts.setting("defragmented", "");
        return true;
    }
    if let Some(took) = slow_write(line, text) {
        facts.add(Fact::SlowApply(took));
        return true;
    }
    if text == "Running: " {
        facts.add(Fact::Starts);
        return true;
    }
    if text.starts_with("starting an etcd server") {
        facts.add(Fact::Starts);
        facts.facts.extend(field("etcd-version").map(Fact::Version));
        facts.facts.extend(field("name").map(Fact::Is));
        let time = |key| field(key).and_then(|value| duration(&value));
        facts.add(Fact::Settings { heartbeat: time("heartbeat-interval"), election: time("election-timeout") });
        facts.facts.extend(field("listen-peer-urls").map(|url| Fact::Listens(port(&url))));
        members(&field("initial-cluster").unwrap_or_else(|| "".into()), facts);
        for key in SETTINGS {
            let value = field(key).map(|value| value.replace(['[', ']', '"'], "")).filter(|value| !value.is_empty());
            value.into_iter().for_each(|value| facts.setting(key, &value));
        }
        return true;
    }
    if let Some([version]) = scan(text, "etcd Version: {}") {
        facts.add(Fact::Starts);
        facts.add(Fact::Version(version.into()));
        return true;
    }
    if let Some([address]) = scan(text, "listen tcp {}: bind: cannot assign requested address") {
        facts.add(Fact::NotHere(address.into()));
        return true;
    }
    // k3s compares its own address with the list of members.
    if let Some((_, rest)) = split(text, "not a member of the etcd cluster. Found [")
        && let Some([found, expected]) = scan(rest, "{}], expect: {}")
    {
        facts.add(Fact::Unlisted { me: expected.into(), members: found.into() });
        facts.setting("k3s", "");
        return true;
    }
    if let Some([url]) = scan(text, "listening for peers on {}") {
        facts.add(Fact::Listens(port(url)));
        return true;
    }
    // The remedies recognise kubeadm by this path.
    if text.starts_with("starting with peer TLS") || text.starts_with("peerTLS: ") {
        let files = line.field("tls-info").unwrap_or(text.into());
        let file = files.split_once("trusted-ca = ").and_then(|(_, rest)| rest.split(',').next());
        file.into_iter().for_each(|file| facts.setting("trusted-ca-file", file));
        return true;
    }
    let old = OLD_SETTINGS.iter().find_map(|(start, key)| Some((*key, text.strip_prefix(start)?)));
    if let Some((key, value)) = old {
        facts.setting(key, value);
        return true;
    }
    if text == "request stats" {
        let writes = field("response type").is_some_and(|call| WRITES.iter().any(|write| call.ends_with(write)));
        let time = field("time spent").and_then(|time| duration(&time));
        facts.facts.extend(time.filter(|time| writes && *time >= SECOND).map(Fact::WriteFails));
        return true;
    }
    if let Some([name]) = scan(text, "name = {}") {
        facts.setting("name", name);
        facts.add(Fact::Is(name.into()));
        return true;
    }
    if let Some([time]) = scan(text, "heartbeat = {}") {
        facts.add(Fact::Settings { heartbeat: duration(time), election: None });
        return true;
    }
    if let Some([time]) = scan(text, "election = {}") {
        facts.add(Fact::Settings { heartbeat: None, election: duration(time) });
        return true;
    }
    if let Some([list]) = scan(text, "initial cluster = {}") {
        members(list, facts);
        facts.setting("initial-cluster", list);
        return true;
    }
    for pattern in ["starting member {} in cluster {}", "restarting member {} in cluster {}"] {
        if let Some([me, rest]) = scan(text, pattern) {
            facts.writer = Some(me.into());
            facts.setting("cluster-id", rest.split(' ').next().unwrap_or(rest));
            facts.facts.extend(text.starts_with("starting").then_some(Fact::Empty));
            return true;
        }
    }
    if matches!(text, "starting local member" | "restarting local member") {
        facts.facts.extend(text.starts_with("starting").then_some(Fact::Empty));
        return true;
    }
    if let Some([id, addresses]) = scan(text, "added member {} [{}]").or_else(|| scan(text, "updated member {} [{}]")) {
        facts.add(Fact::Member { id: id.into(), address: address(addresses) });
        facts.facts.extend(text.starts_with("added").then(|| Fact::Added(id.into())));
        return true;
    }
    if text == "added member" || text == "updated member" {
        let id = field("added-peer-id").or_else(|| field("updated-remote-peer-id"));
        if let (Some(id), Some(addresses)) =
            (id, field("added-peer-peer-urls").or_else(|| field("updated-remote-peer-urls")))
        {
            facts.add(Fact::Member { id, address: address(&addresses) });
        }
        facts.facts.extend(field("added-peer-id").map(Fact::Added));
        return true;
    }
    // A restore gives the members new IDs, and only this line has their addresses.
    if text == "recovered/added member from store" {
        let member = field("recovered-remote-peer-id").zip(field("recovered-remote-peer-urls"));
        facts.facts.extend(member.map(|(id, urls)| Fact::Member { id, address: address(&urls) }));
        return true;
    }
    if text == "restore consistentIndex" {
        field("index").into_iter().for_each(|index| facts.setting("applied-index", &index));
        return true;
    }
    if let Some([id]) = scan(text, "removed member {} from cluster") {
        facts.add(Fact::Removed(id.into()));
        return true;
    }
    if text == "removed member" {
        facts.facts.extend(field("removed-remote-peer-id").map(Fact::Removed));
        return true;
    }
    if let Some([id]) = scan(text, "rejected the stream from peer {} since it was removed")
        .or_else(|| scan(text, "reject message from removed member {}"))
    {
        facts.add(Fact::Shuns(id.into()));
        return true;
    }
    if matches!(
        text,
        "rejected stream from remote peer because it was removed" | "rejected Raft message from removed member"
    ) {
        facts.facts.extend(field("remote-peer-id-from").or_else(|| field("removed-member-id")).map(Fact::Shuns));
        return true;
    }
    // A program that can't start closes its server, too.
    if text == "closing etcd server" {
        facts.facts.extend(field("name").map(Fact::Is));
        return true;
    }
    if text.contains("etcdserver: no leader") {
        facts.add(Fact::NoLeader);
        return true;
    }
    false
}

/// Returns the time that the database needed for one put, if it was seconds. Reads and ranges can be slow for their size.
fn slow_write(line: &Line<'_>, text: &str) -> Option<Duration> {
    let took = match text {
        "apply request took too long" => duration(&line.field("took")?),
        _ => split(text.strip_prefix("request \"")?, " took too long (")
            .and_then(|(_, rest)| duration(rest.split(')').next()?)),
    };
    took.filter(|took| *took >= LASTING && line.says("put:<"))
}

/// `node-a=http://10.0.0.1:2380,node-b=…`
fn members(list: &str, facts: &mut Facts) {
    for (name, url) in list.split(',').filter_map(|member| member.split_once('=')) {
        facts.add(Fact::Member { id: name.into(), address: address(url) });
    }
}

fn port(url: &str) -> Name {
    address(url).rsplit_once(':').map_or("", |(_, port)| port).into()
}

/// Returns the first address without its protocol: `["https://10.0.0.1:2380"]`.
fn address(urls: &str) -> Name {
    let first = urls.split([',', ' ']).next().unwrap_or_default();
    let plain = first.trim_matches(['[', ']', '"']);
    plain.split_once("://").map_or(plain, |(_, address)| address).trim_end_matches('/').into()
}
