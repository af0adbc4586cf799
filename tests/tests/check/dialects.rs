//! Rewrites a recording as other programs would write it.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

/// Changes one line.
type Rewrite = fn(&mut Value);

/// Each dialect with its name.
pub(crate) const DIALECTS: [(&str, Rewrite); 7] = [
    ("other calls", other_calls),
    ("other fields", other_fields),
    ("snake case", snake_case),
    ("inner objects", inner_objects),
    ("indexes from 0", from_zero),
    ("lengths", lengths),
    ("placeholders", placeholders),
];

pub(crate) fn rewrite(text: &str, dialect: Rewrite) -> String {
    let line = |text: &str| {
        let mut line = serde_json::from_str(text).expect("JSON");
        dialect(&mut line);
        format!("{line}\n")
    };
    text.lines().map(line).collect()
}

/// Lets each killed instance answer its last call once more, after the first line of its successor.
pub(crate) fn with_killed_instances(text: &str) -> String {
    let mut lasts = BTreeMap::new();
    let line = |text: &str| {
        let line: Value = serde_json::from_str(text).expect("JSON");
        let killed = lasts.insert(line["to"].as_u64(), line.clone()).filter(|last| last["boot"] != line["boot"]);
        let again = killed.map(|mut last| {
            last["ts"] = line["ts"].clone();
            format!("{last}\n")
        });
        format!("{text}\n{}", again.unwrap_or_default())
    };
    text.lines().map(line).collect()
}

fn parts(line: &mut Value) -> impl Iterator<Item = &mut Map<String, Value>> {
    line.as_object_mut().into_iter().flat_map(|line| line.values_mut()).filter_map(Value::as_object_mut)
}

fn rename(line: &mut Value, names: &[(&str, &str)]) {
    for part in parts(line) {
        for (ours, theirs) in names {
            if let Some(value) = part.remove(*ours) {
                part.insert((*theirs).to_owned(), value);
            }
        }
    }
}

fn add(line: &mut Value, names: &[&str], amount: i64) {
    for (_, value) in parts(line).flatten().filter(|(name, _)| names.contains(&name.as_str())) {
        *value = json!(value.as_i64().expect("a number") + amount);
    }
}

fn other_calls(line: &mut Value) {
    let is_empty = line["args"]["Entries"] == json!([]);
    line["rpc"] = match line["rpc"].as_str() {
        Some("RequestVote") => "Vote",
        Some("AppendEntries") if is_empty => "HeartbeatHandler",
        Some("AppendEntries") if line["args"].is_object() => "Sync",
        Some("AppendEntries") => "appendEntries",
        Some("InstallSnapshot") => "AcceptSnapshot",
        _ => return,
    }
    .into();
}

fn other_fields(line: &mut Value) {
    let names = [
        ("LastIncludedIndex", "LastIncludedLogIndex"),
        ("LastIncludedTerm", "LastIncludedIndexTerm"),
        ("PrevLogIndex", "IndexBeforeNewEntries"),
        ("PrevLogTerm", "TermBeforeNewEntries"),
        ("CandidateId", "Me"),
        ("LeaderId", "From"),
        ("Entries", "Logs"),
        ("LeaderCommit", "CommittedIndex"),
        ("VoteGranted", "Voted"),
        ("Success", "Ok"),
        ("votedFor", "voteFor"),
    ];
    rename(line, &names);
}

fn snake_case(line: &mut Value) {
    let names = [
        ("Term", "current_term"),
        ("LastLogIndex", "last_log_idx"),
        ("LastLogTerm", "last_log_term"),
        ("PrevLogIndex", "prev_log_idx"),
        ("PrevLogTerm", "prev_log_term"),
        ("LeaderCommit", "leader_commit"),
        ("VoteGranted", "vote_granted"),
        ("commitIndex", "commit_index"),
    ];
    rename(line, &names);
}

fn inner_objects(line: &mut Value) {
    if let Some(args) = line.get_mut("args").and_then(Value::as_object_mut)
        && let (Some(index), Some(term)) = (args.remove("LastIncludedIndex"), args.remove("LastIncludedTerm"))
    {
        args.insert("Snapshot".to_owned(), json!({"Metadata": {"Index": index, "Term": term}, "Data": "AA=="}));
    }
}

fn from_zero(line: &mut Value) {
    let names = ["LastLogIndex", "PrevLogIndex", "LastIncludedIndex", "LeaderCommit", "MatchIndex"];
    add(line, &[&names[..], &["commitIndex", "lastLogIndex"]].concat(), -1);
}

/// The log begins with an entry that no leader has written, and candidates send its length.
fn lengths(line: &mut Value) {
    add(line, &["LastLogIndex"], 1);
}

fn placeholders(line: &mut Value) {
    if line["args"]["Entries"] == json!([]) {
        line["args"]["Entries"] = json!([{"Term": -1, "Command": null}]);
    }
}
