//! Small recordings for each rule, and for the harmless cases next to it.

use raftarium_observe::check::{Excuse, Recording, Rule, Verdict};
use serde_json::{Value, json};

fn vote(from: u8, to: u8, term: u64, (index, last): (u64, u64)) -> Value {
    let args = json!({"Term": term, "CandidateId": from, "LastLogIndex": index, "LastLogTerm": last});
    json!({"to": to, "rpc": "RequestVote", "args": args, "reply": {"Term": term, "VoteGranted": true}})
}

/// Returns an accepted AppendEntries. Each entry has a term and a command.
fn append(from: u8, to: u8, term: u64, (index, last): (u64, u64), entries: &[(u64, u8)], commit: u64) -> Value {
    let entries: Vec<_> = entries.iter().map(|(term, command)| json!({"Term": term, "Command": command})).collect();
    let args = json!({"Term": term, "LeaderId": from, "PrevLogIndex": index, "PrevLogTerm": last, "Entries": entries, "LeaderCommit": commit});
    json!({"to": to, "rpc": "AppendEntries", "args": args, "reply": {"Term": term, "Success": true}})
}

fn with(mut line: Value, field: &str, value: Value) -> Value {
    line[field] = value;
    line
}

/// Checks these lines, `gap` milliseconds apart. Before them, S0 leads term 1, and has copied one entry to S1.
fn check(gap: u64, lines: &[Value]) -> Verdict {
    let start = [vote(0, 1, 1, (0, 0)), vote(0, 2, 1, (0, 0)), append(0, 1, 1, (0, 0), &[(1, 7)], 0)];
    let timed = start
        .iter()
        .chain(lines)
        .zip(0..)
        .map(|(line, place)| with(line.clone(), "ts", json!(1_800_000_000_000 + gap * place)));
    let text: Vec<_> = timed.map(|line| line.to_string()).collect();
    Recording::read(&text.join("\n")).expect("a recording").tests[0].check()
}

#[test]
fn the_last_line_breaks_its_rule() {
    let snapshot = json!({"from": 0, "to": 2, "rpc": "InstallSnapshot", "args": {"Term": 1, "LastIncludedIndex": 2, "LastIncludedTerm": 1}});
    let hash = |from: u8| json!({"from": from, "state": {"lastApplied": 1, "hash": from}});
    let stale = with(append(2, 1, 2, (0, 0), &[], 1), "state", json!({"commitIndex": 1}));
    for (rule, lines) in [
        (Rule::OneVotePerTerm, vec![vote(2, 1, 1, (0, 0))]),
        (Rule::ElectionSafety, vec![append(2, 1, 1, (0, 0), &[], 0)]),
        (Rule::ElectionSafety, vec![append(1, 2, 2, (0, 0), &[], 0)]),
        (Rule::LeaderAppendOnly, vec![append(0, 2, 1, (0, 0), &[(1, 8)], 0)]),
        (Rule::LogMatching, vec![append(0, 2, 1, (1, 1), &[(1, 8)], 0)]),
        (Rule::LeaderCompleteness, vec![vote(2, 1, 2, (0, 0))]),
        // Figure 8: entry 2 is from an earlier term.
        (
            Rule::LeaderCompleteness,
            vec![vote(0, 1, 2, (2, 1)), append(0, 1, 2, (1, 1), &[(1, 8)], 0), append(0, 1, 2, (2, 1), &[], 2)],
        ),
        (Rule::CommittedIsDurable, vec![append(0, 1, 1, (1, 1), &[], 2)]),
        (Rule::StateMachineSafety, vec![vote(2, 0, 2, (0, 0)), append(2, 0, 2, (0, 0), &[(2, 8)], 0), stale]),
        (Rule::NothingGoesBack, vec![vote(1, 2, 2, (1, 1)), append(0, 2, 1, (0, 0), &[], 0)]),
        (Rule::NothingGoesBack, vec![vote(1, 2, 2, (0, 0))]),
        (Rule::SnapshotIsPrefix, vec![snapshot]),
        (Rule::EqualStates, vec![hash(0), hash(1)]),
        (Rule::StepsHaveCauses, vec![with(vote(1, 2, 2, (1, 1)), "state", json!({"currentTerm": 1}))]),
    ] {
        let found = check(100, &lines).broken.map(|finding| (finding.rule, finding.line));
        assert_eq!(found, Some((rule, 3 + lines.len())), "{lines:?}");
    }
}

#[test]
fn the_order_of_close_lines_breaks_no_rule() {
    for lines in [
        [vote(1, 2, 2, (1, 1)), append(0, 2, 1, (0, 0), &[], 0)],
        [append(1, 0, 2, (1, 1), &[], 0), vote(1, 2, 2, (1, 1))],
        [append(0, 2, 1, (1, 1), &[], 0), append(0, 2, 1, (0, 0), &[(1, 7)], 0)],
        [append(0, 2, 1, (0, 0), &[], 2), append(0, 1, 1, (1, 1), &[(1, 8)], 0)],
    ] {
        let Verdict { broken, doubts } = check(1, &lines);
        assert_eq!((broken, doubts.first().map(|doubt| doubt.excuse)), (None, Some(Excuse::Order)), "{lines:?}");
        assert!(check(100, &lines).broken.is_some(), "{lines:?}");
    }
}

#[test]
fn only_the_last_answers_of_a_killed_server_may_get_lost() {
    let boot = |line, boot: u8| with(line, "boot", json!(boot));
    let (first, second) = (boot(vote(0, 2, 2, (1, 1)), 1), boot(vote(1, 2, 2, (1, 1)), 2));
    assert_eq!(check(100, &[first.clone(), second.clone()]).broken, None);
    let finding = check(100, &[first.clone(), first, second]).broken.expect("a lost vote");
    assert_eq!(finding.mistake, Some("vote-before-durable"));
}

#[test]
fn unreadable_lines_are_named_with_the_cause() {
    let good = vote(0, 1, 1, (0, 0)).to_string();
    for (from, to, reason) in [
        ("LastLogTerm", "Other", "line 2: the field `LastLogTerm` is missing"),
        ("\"Term\":1", "\"Term\":\"one\"", "line 2: `args`: invalid type: string \"one\", expected a whole number"),
        ("\"Term\":1", "\"Term\":9223372036854775807", "line 2: `args`: 9223372036854775807 is too large"),
        ("\"to\":1", "\"to\":1,\"ts\":\"noon\"", "line 2: `noon` is no time"),
    ] {
        let error = Recording::read(&format!("{good}\n{}", good.replace(from, to))).expect_err(to).to_string();
        assert!(error.starts_with(reason), "{error}");
    }
    let cut = Recording::read(&format!("{good}\n{}", &good[..30])).expect("one whole line");
    assert_eq!(cut.notes, ["Line 2 is cut off, and was left out."]);
}

#[test]
fn a_server_of_etcd_restores_a_snapshot_and_restarts() {
    let line = |name: &str, [term, commit, log]: [u64; 3], voters: &[&str]| json!({"name": name, "nid": "2", "state": {"term": term, "vote": "0", "commit": commit}, "role": "StateFollower", "log": log, "conf": [voters, []]});
    let (old, new) = (["1", "2"], ["1", "2", "3"]);
    let change = |state| with(line("ApplyConfChange", state, &[]), "prop", json!({"cc": {"newconf": new}}));
    let check = |last| {
        let events = [
            with(
                line("ReceiveAppendEntriesRequest", [2, 3, 3], &old),
                "msg",
                json!({"type": "MsgSnap", "term": 2, "from": "1", "to": "2", "entries": 9}),
            ),
            change([2, 9, 9]),
            with(
                line("SendAppendEntriesResponse", [2, 9, 9], &new),
                "msg",
                json!({"type": "MsgAppResp", "term": 2, "from": "2", "to": "1", "index": 9}),
            ),
            line("InitState", [0, 9, 9], &[]),
            change([0, 9, 9]),
            line("BecomeFollower", [2, 9, 9], &new),
            line("Ready", [2, 9, last], &new),
        ];
        let text = events.map(|event| json!({"event": event}).to_string()).join("\n");
        Recording::read(&text).expect("a trace").tests[0].check().broken.map(|finding| (finding.rule, finding.line))
    };
    assert_eq!((check(9), check(10)), (None, Some((Rule::StepsHaveCauses, 7))));
}

#[test]
fn a_snapshot_of_etcd_replaces_the_end_of_a_log() {
    // The event, the server, its role, its term, vote, commit index and last index, and the message.
    let rows = [
        "SendRequestVoteRequest 3 Candidate 1 3 0 0 MsgVote 3 1 index 0",
        "SendRequestVoteResponse 1 Follower 1 0 0 0 MsgVoteResp 1 3 index 0",
        "BecomeLeader 3 Leader 1 3 0 0",
        "SendAppendEntriesResponse 3 Leader 1 3 0 2 MsgAppResp 3 3 index 2",
        "BecomeCandidate 1 Candidate 2 1 0 0",
        "SendRequestVoteRequest 1 Candidate 2 1 0 0 MsgVote 1 2 index 0",
        "SendRequestVoteResponse 2 Follower 2 0 0 0 MsgVoteResp 2 1 index 0",
        "BecomeLeader 1 Leader 2 1 0 0",
        "SendAppendEntriesRequest 1 Leader 2 1 0 1 MsgApp 1 2 entries 1",
        "ReceiveAppendEntriesRequest 2 Follower 2 1 0 0 MsgApp 1 2 entries 1",
        "SendAppendEntriesResponse 2 Follower 2 1 0 1 MsgAppResp 2 1 index 1",
        "SendAppendEntriesRequest 1 Leader 2 1 1 1 MsgSnap 1 3 entries 1",
        "BecomeFollower 3 Follower 2 0 0 2",
        "ReceiveAppendEntriesRequest 3 Follower 2 0 0 2 MsgSnap 1 3 entries 1",
        "ApplyConfChange 3 Follower 2 0 1 1",
        "SendAppendEntriesResponse 3 Follower 2 0 1 1 MsgAppResp 3 1 index 1",
    ];
    let line = |row: &str| {
        let words: Vec<&str> = row.split(' ').collect();
        let (number, all) = (|at: usize| words[at].parse::<u8>().expect("a number"), ["1", "2", "3"]);
        let state = json!({"term": number(3), "vote": words[4], "commit": number(5)});
        let mut event = json!({"name": words[0], "nid": words[1], "role": words[2], "state": state, "log": number(6), "conf": [all, []]});
        if let [kind, from, to, field, _] = words[7..] {
            event["msg"] = json!({"type": kind, "term": number(3), "from": from, "to": to, field: number(11)});
        } else if words[0] == "ApplyConfChange" {
            (event["conf"], event["prop"]) = (json!([[], []]), json!({"cc": {"newconf": all}}));
        }
        json!({"event": event}).to_string()
    };
    assert_eq!(Recording::read(&rows.map(line).join("\n")).expect("a trace").tests[0].check().broken, None);
}
