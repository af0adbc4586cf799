//! Finds the names of hosts and servers, and addresses, in a text by their form, for names that belong to no known server.
//!
//! Loggers and files also have dots in their names (`storage.raft`, `etcd.yaml`). So a word counts as a host only if
//! the words before it announce one, if it is the value of a field that names a server, or if it ends like a domain.

use std::net::{Ipv4Addr, Ipv6Addr};

/// URLs, and the errors of Go's network library, have a host after these words.
const BEFORE_HOST: [&str; 5] = ["://", "tcp ", "udp ", "lookup ", "->"];
/// These words are followed by a server's name, which can be a plain word. It may stand in quotes or brackets.
const BEFORE_NAME: &[&str] = &[
    "expect: ",
    "EventMemberJoin: ",
    "EventMemberFailed: ",
    "EventMemberLeave: ",
    "EventMemberLeave (forced): ",
    "EventMemberUpdate: ",
    "EventMemberReap: ",
    "Push/Pull with ",
    "able to connect to ",
    "message for ",
    "(from: ",
    "with name ",
    "unexpected node ",
    "ServerName ",
];
/// These words are followed by the names in a certificate: `a, b, not c` or `["a" "b"]`.
const BEFORE_LIST: [&str; 2] = ["valid for ", "DNSNames "];
/// The ends of the keys whose values name a server or its cluster: `last-leader-id=a`, `"peer":"a"` and `{Name:a`.
const KEYS: [&str; 12] =
    ["server", "name", "peer", "member", "node", "candidate", "from", "id", "addr", "token", "dc", "datacenter"];
/// The ends of the keys and flags whose values are URLs.
const URL_KEYS: [&str; 7] = ["url", "urls", "addr", "address", "endpoint", "endpoints", "server"];
/// These values of [`KEYS`] are no names.
const NO_NAMES: [&str; 7] = ["Node", "Voter", "Nonvoter", "Suffrage", "true", "false", "null"];
/// Common endings of public and private domains.
const DOMAINS: [&str; 10] =
    [".com", ".net", ".org", ".io", ".local", ".localdomain", ".internal", ".lan", ".corp", ".svc"];

/// Returns the host names in a text.
pub(super) fn names(text: &str) -> impl Iterator<Item = &str> {
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
    let found = runs(text, is_part).filter(|run| {
        let word = run.word.trim_end_matches('.');
        let is_announced = BEFORE_HOST.iter().any(|words| run.before.ends_with(words));
        let has_host_form = word.contains('.') || run.after.starts_with([':', '/']) || run.after.starts_with(" on ");
        // Go's packages begin with a domain, too.
        let is_domain = DOMAINS.iter().any(|ending| word.ends_with(ending)) && !run.after.starts_with('/');
        let is_name = word.contains(|c: char| c.is_ascii_lowercase());

        is_name && (is_announced && has_host_form || is_domain || is_in_prefix(run) || names_server(run))
    });
    found.map(|run| run.word.trim_matches('.'))
}

/// Whether the words around it make this the name of a server, whatever its form.
fn names_server(run: &Run<'_>) -> bool {
    let before = run.before.trim_end_matches(['"', '\'', '\\', '{', '[', '*']);
    let is_announced = BEFORE_NAME.iter().any(|words| before.ends_with(words)) || run.after.starts_with(" is reserved");

    let is_item = |word: &str| word == "not" || word.ends_with([',', '"']);
    let mut lists = BEFORE_LIST.iter().filter_map(|start| Some(before.rsplit_once(start)?.1));
    let is_in_certificate = (run.word.contains('.') || !run.after.starts_with([' ', '=']))
        && lists.any(|items| items.split_whitespace().all(is_item));

    let key = before.strip_suffix(['=', ':']).unwrap_or_default().trim_end_matches(['"', '\\']);
    let key = key.rsplit(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default().to_ascii_lowercase();
    let is_value = KEYS.contains(&&*key) && !NO_NAMES.contains(&run.word) && !run.after.starts_with("://");

    // etcd and k3s list their members as `name=https://10.0.0.1:2380`.
    let is_listed = run.after.starts_with("=http") && !URL_KEYS.iter().any(|key| run.word.ends_with(key));
    is_announced || is_in_certificate || is_value || is_listed
}

/// Whether this is the host in a journal's prefix: `Dec 30 22:47:00 host nomad[800]: …`.
fn is_in_prefix(run: &Run<'_>) -> bool {
    let program = run.after.strip_prefix(' ').and_then(|rest| rest.split(' ').next()).unwrap_or_default();
    program == "kernel:" || program.ends_with("]:") && !program.starts_with('[')
}

/// Replaces the addresses of IPv4 and IPv6.
pub(super) fn without_addresses(text: &str) -> String {
    let v4 = replace_runs(
        text,
        |c| c.is_ascii_digit() || c == '.',
        |word| {
            let address = word.trim_matches('.');
            address.parse::<Ipv4Addr>().is_ok().then(|| word.replace(address, "x.x.x.x"))
        },
    );
    replace_runs(
        &v4,
        |c| c.is_ascii_alphanumeric() || c == ':',
        |word| word.parse::<Ipv6Addr>().is_ok_and(|address| !address.is_unspecified()).then(|| "x::x".to_owned()),
    )
}

/// A word with the text around it.
struct Run<'t> {
    before: &'t str,
    word: &'t str,
    after: &'t str,
}

/// Returns the longest runs of these characters.
fn runs(text: &str, is_part: fn(char) -> bool) -> impl Iterator<Item = Run<'_>> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + text[end..].find(is_part)?;
        end = text[start..].find(|c| !is_part(c)).map_or(text.len(), |length| start + length);
        Some(Run { before: &text[..start], word: &text[start..end], after: &text[end..] })
    })
}

fn replace_runs(text: &str, is_part: fn(char) -> bool, replace: fn(&str) -> Option<String>) -> String {
    let mut result = String::new();
    let mut copied = 0;
    for run in runs(text, is_part) {
        if let Some(new) = replace(run.word) {
            result.extend([&text[copied..run.before.len()], &new]);
            copied = text.len() - run.after.len();
        }
    }
    result + &text[copied..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_are_told_from_loggers_and_files() {
        let cases: [(&str, &[&str]); 11] = [
            ("valid for *.shop.example, not server.dc1.consul. Retrying", &["shop.example", "server.dc1.consul"]),
            (r#"valid for zeus, hera.shop, not ares" error="bad certificate""#, &["zeus", "hera.shop", "ares"]),
            ("Node name conflicts with another node. Node name zeus is reserved", &["zeus"]),
            (
                "Found [zeus-1a=https://10.0.0.2:2380 hera=https://10.0.0.3:2380], expect: ares=10.0.0.7",
                &["zeus-1a", "hera", "ares"],
            ),
            (
                r#"lost: last-leader-id=zeus node="Node at x" {"peer":"hera"} EventMemberJoin: ares"#,
                &["zeus", "hera", "ares"],
            ),
            ("failed to reconcile member: error, leader_addr=https://10.0.0.2 --peer-urls=http://10.0.0.2", &[]),
            ("Get https://zeus:2380/raft: dial tcp hera.shop:2380", &["zeus", "hera.shop"]),
            ("lookup zeus on 10.0.0.2:53, valid for a.shop.internal.", &["zeus", "a.shop.internal"]),
            ("Dec 30 22:47:00 zeus nomad[800]: started", &["zeus"]),
            ("storage.raft: see etcd.yaml, go.etcd.io/bbolt and server.go:12", &[]),
            ("tcp connection to https://HOST:2379", &[]),
        ];
        for (text, wanted) in cases {
            assert_eq!(Vec::from_iter(names(text)), wanted, "{text}");
        }
    }

    #[test]
    fn addresses_are_told_from_times_and_versions() {
        let text = without_addresses("10.0.0.1:2380, [fd00::a:1]:2380 and 10.0.0.2. At 12:00:01 in 1.5 s, v3.4.23");
        assert_eq!(text, "x.x.x.x:2380, [x::x]:2380 and x.x.x.x. At 12:00:01 in 1.5 s, v3.4.23");
    }
}
