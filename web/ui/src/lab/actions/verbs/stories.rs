//! Other words for lessons and scenarios, for the search.

/// The beginning of each name, with the words. Titles and summaries need no words here.
const WORDS: [(&str, &str); 26] = [
    ("02-choosing", "leader election"),
    ("02-leader-crash", "failover kill dead node down"),
    ("03-copying", "log replication"),
    ("03-split-vote", "tie equal votes"),
    ("05-partition", "split brain two leaders netsplit minority"),
    ("05-the-network-splits", "split brain two leaders partition netsplit"),
    ("11-rejoin", "disruptive server higher term rejoin"),
    ("12-rejoin", "disruptive server higher term rejoin"),
    ("13-omission", "partial partition asymmetric one-way outage"),
    ("16-half-broken", "cloudflare byzantine etcd outage 2020 partial partition"),
    ("17-disjoint", "split brain two leaders reconfiguration membership"),
    ("18-joint", "reconfiguration membership change add remove"),
    ("21-removed", "disruptive server decommission"),
    ("22-empty", "add join new node membership"),
    ("25-snapshot", "compaction install lagging follower"),
    ("26-leadership", "hand over maintenance planned"),
    ("27-", "linearizable consistency jepsen"),
    ("28-", "linearizable clock skew drift stale"),
    ("29-slow", "latency fsync io stall hang"),
    ("30-", "two leaders split brain fsync durable"),
    ("31-flapping", "unstable intermittent flaky network schedule"),
    ("32-lost", "exactly once duplicate retry idempotent"),
    ("33-wiped", "data loss empty amnesia"),
    ("34-figure", "downtime availability election timeout failover"),
    ("35-autopilot", "consul dead server cleanup"),
    ("41-last", "crdt eventual consistency merge"),
];

/// Returns other words for the story with this file name.
pub(crate) fn other_words(name: &str) -> &'static str {
    WORDS.iter().find(|(start, _)| name.starts_with(start)).map_or("", |(_, words)| words)
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    use super::*;

    #[test]
    fn every_name_is_a_file() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static");
        let names = ["lessons", "scenarios"].into_iter().flat_map(|list| {
            let files = fs::read_dir(folder.join(list)).expect("the folder exists");
            files.map(|file| file.expect("readable").file_name().to_string_lossy().into_owned())
        });
        let names: Vec<String> = names.collect();
        for (start, _) in WORDS {
            assert!(names.iter().any(|name| name.starts_with(start)), "{start}");
        }
    }
}
