//! Recordings of calls as students write them: a correct program is clean, and a message that is not understood is named.

use raftarium_observe::check::{Answer, Names, Reader, Recording, Report, Rule};
use serde_json::{Value, json};

/// A call of three servers that ends at this millisecond.
fn call(at: u64, to: u8, rpc: &str, args: Value, reply: Value) -> Value {
    let at = 1_800_000_000_000 + at;
    json!({"began": at, "ts": at, "to": to, "boot": 1, "servers": 3, "rpc": rpc, "args": args, "reply": reply})
}

fn vote(at: u64, [from, to]: [u8; 2], term: u64, [index, last]: [i64; 2], grants: bool) -> Value {
    let args = json!({"Term": term, "CandidateId": from, "LastLogIndex": index, "LastLogTerm": last});
    call(at, to, "RequestVote", args, json!({"Term": term, "VoteGranted": grants}))
}

fn append(at: u64, [from, to]: [u8; 2], term: u64, [index, last]: [i64; 2], terms: &[i64], commit: i64) -> Value {
    let entries: Vec<_> = terms.iter().map(|term| json!({"Term": term})).collect();
    let args = json!({"Term": term, "LeaderId": from, "PrevLogIndex": index, "PrevLogTerm": last, "Entries": entries, "LeaderCommit": commit});
    call(at, to, "AppendEntries", args, json!({"Term": term, "Success": true}))
}

fn with(mut line: Value, path: &str, value: Value) -> Value {
    *path.split('.').fold(&mut line, |line, name| &mut line[name]) = value;
    line
}

fn read(text: &str, fields: &[&str]) -> Report {
    let (mut names, mut report) = (Names::default(), Report::default());
    fields.iter().for_each(|field| names.add(field).expect("a meaning"));
    let mut reader = Reader::new(names);
    // The pieces of a file can end after any line.
    text.split_inclusive('\n').for_each(|line| reader.read(line, &mut |test| _ = report.add(&test)));
    report.notes = reader.finish(&mut |test| _ = report.add(&test)).expect("a recording");
    report
}

/// Returns a test in which S0 is elected for term 1 before these lines.
fn text(lines: &[Value]) -> String {
    let start = [json!({"test": "TestAgree3B"}), vote(0, [0, 1], 1, [0, 0], true)];
    start.iter().chain(lines).map(|line| format!("{line}\n")).collect()
}

fn first(at: u64, to: u8) -> Value {
    append(at, [0, to], 1, [0, 0], &[1], 0)
}

fn restarted(line: Value) -> Value {
    with(line, "boot", json!(2))
}

#[test]
fn harmless_habits_break_no_rule() {
    let refused = |line| with(line, "reply.Success", json!(false));
    let state = |line, commit: u8| with(line, "state", json!({"commitIndex": commit, "lastApplied": commit}));
    let beat = |at, commit| append(at, [0, 1], 1, [1, 1], &[], commit);
    for (habit, lines) in [
        (
            "a killed candidate goes on",
            vec![
                first(5, 1),
                append(6, [0, 2], 1, [0, 0], &[], 0),
                restarted(first(200, 2)),
                restarted(vote(400, [1, 2], 2, [1, 1], true)),
                vote(410, [2, 1], 2, [0, 0], false),
            ],
        ),
        (
            "a killed follower answers late",
            vec![
                first(100, 2),
                with(first(180, 2), "began", json!(1_800_000_000_095_u64)),
                vote(900, [2, 1], 2, [0, 0], false),
                restarted(vote(1_000, [1, 2], 3, [0, 0], true)),
            ],
        ),
        (
            "a heartbeat has a placeholder",
            vec![append(5, [0, 1], 1, [0, 0], &[-1], 0), vote(900, [2, 1], 2, [0, 0], true)],
        ),
        (
            "a loser grants the leader's late request",
            vec![
                vote(1, [2, 1], 1, [0, 0], false),
                append(5, [0, 2], 1, [0, 0], &[], 0),
                vote(20, [0, 2], 1, [0, 0], true),
            ],
        ),
        (
            "the first lines of a new process swap",
            vec![
                first(5, 1),
                state(beat(100, 1), 1),
                restarted(state(beat(601, 0), 0)),
                restarted(state(beat(600, 0), 0)),
            ],
        ),
        (
            "a follower refuses an old request",
            vec![
                append(5, [0, 1], 1, [0, 0], &[1, 1, 1], 0),
                first(100, 1),
                refused(append(200, [0, 1], 1, [1, 1], &[1], 0)),
                append(900, [0, 1], 1, [3, 1], &[], 0),
            ],
        ),
        (
            "the commit index counts from the snapshot",
            vec![first(5, 1), state(beat(100, 1), 1), state(beat(200, 1), 0)],
        ),
        (
            "`LeaderId` is never set",
            vec![
                vote(500, [1, 2], 2, [0, 0], true),
                append(505, [0, 0], 2, [0, 0], &[], 0),
                append(506, [0, 2], 2, [0, 0], &[], 0),
            ],
        ),
        (
            "a late thread sends an old term with the current commit index",
            vec![
                vote(500, [0, 1], 2, [0, 0], true),
                append(505, [0, 1], 2, [0, 0], &[2], 0),
                with(append(600, [0, 1], 1, [0, 0], &[], 1), "reply", json!({"Term": 2, "Success": false})),
            ],
        ),
        (
            "the reply is a code",
            vec![
                with(first(5, 1), "reply", json!({"Term": 1, "Err": 1})),
                with(append(100, [0, 2], 1, [1, 1], &[], 1), "reply", json!({"Term": 1, "Err": 2})),
            ],
        ),
    ] {
        let report = read(&text(&lines), &[]);
        assert_eq!(report.verdict, Answer::Clean, "{habit}: {}", report.text());
    }
}

#[test]
fn the_last_but_one_line_breaks_its_rule() {
    let renamed = |line| with(line, "rpc", json!("HeartbeatHandler"));
    let later = append(5_000, [0, 1], 1, [0, 0], &[], 0);
    for (rule, lines) in [
        (
            Rule::ElectionSafety,
            vec![renamed(first(5, 1)), renamed(append(105, [2, 1], 1, [0, 0], &[], 0)), later.clone()],
        ),
        // The acknowledgement begins after the commit.
        (
            Rule::CommittedIsDurable,
            vec![first(100, 1), append(200, [0, 2], 1, [0, 0], &[1], 2), append(230, [0, 1], 1, [1, 1], &[1], 0)],
        ),
        (
            Rule::CommittedIsDurable,
            vec![append(100, [0, 1], 1, [-1, -1], &[1], -1), append(200, [0, 1], 1, [0, 1], &[], 1), later.clone()],
        ),
        // The follower cuts its log, and knows of no commit that could be in a snapshot.
        (
            Rule::NothingGoesBack,
            vec![
                append(100, [0, 1], 1, [0, 0], &[1, 1], 0),
                first(200, 1),
                with(
                    with(append(300, [0, 1], 1, [2, 1], &[], 2), "reply.Success", json!(false)),
                    "state",
                    json!({"commitIndex": 0}),
                ),
                append(5_000, [0, 1], 1, [0, 0], &[1, 1], 2),
            ],
        ),
        // Only the RequestVote of S0 shows its entry of term 1.
        (
            Rule::StateMachineSafety,
            vec![
                append(5, [0, 1], 1, [0, 0], &[], 0),
                vote(500, [1, 2], 2, [0, 0], true),
                append(600, [1, 2], 2, [0, 0], &[2], 0),
                append(700, [1, 2], 2, [1, 2], &[], 1),
                vote(900, [0, 2], 3, [1, 1], false),
                vote(1_200, [2, 0], 4, [1, 2], true),
                with(append(1_300, [2, 0], 4, [0, 0], &[], 1), "state", json!({"commitIndex": 1})),
                later.clone(),
            ],
        ),
    ] {
        let report = read(&text(&lines), &[]);
        let found = report.broken.first().map(|broken| (broken.finding.rule, broken.finding.line));
        assert_eq!(found, Some((rule, 1 + lines.len())), "{}", report.text());
    }
}

#[test]
fn a_finding_names_its_test_and_the_call_that_did_the_harm() {
    let lines = [
        append(100, [0, 1], 1, [0, 0], &[1, 1], 0),
        first(200, 1),
        vote(900, [1, 2], 2, [1, 1], true),
        vote(2_000, [2, 1], 3, [0, 0], false),
    ];
    let text = read(&text(&lines), &[]).text();
    for words in [
        "TestAgree3B, line 5: Nothing Goes Back is broken.",
        "line 4: S0 → S1 AppendEntries {Term: 1, PrevLogIndex: 0, PrevLogTerm: 0, Entries: [term 1], LeaderCommit: 0}",
        "Checked 5 lines, without variables.",
        "a forgotten vote (no votedFor)",
    ] {
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[test]
fn an_unknown_message_leaves_only_its_own_test_open() {
    let strange =
        call(5, 1, "Ping", json!({"Term": 1, "Who": 0, "A": 0, "B": 0, "Load": [], "Done": 0}), json!({"Code": 7}));
    let twice = vote(100, [2, 1], 1, [0, 0], true);
    let [open, broken] = [text(&[strange, twice.clone(), first(900, 1)]), text(&[twice, first(900, 1)])];
    let report = read(&open, &[]);
    assert_eq!((report.verdict, report.broken.len()), (Answer::Unknown, 0));
    assert!(report.text().contains("the call `Ping` is unknown. Its fields are: A, B, Done"), "{}", report.text());
    assert!(!report.text().contains("Nothing found"));
    let both = read(&format!("{open}{broken}"), &[]);
    assert_eq!((both.verdict, both.unknown[0].test, both.broken[0].test), (Answer::Broken, 1, 2));
    let names =
        ["Who=LeaderId", "A=PrevLogIndex", "B=PrevLogTerm", "Load=Entries", "Done=LeaderCommit", "Code:7=Success"];
    for fields in [&names[..], &["Ping=-"]] {
        assert_eq!(read(&open, fields).verdict, Answer::Broken, "{fields:?}");
    }
    for wrong in ["", "A", "=Term", "A=B", "A:1=Term"] {
        assert!(Names::default().add(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn a_cut_line_is_a_note_even_if_the_next_one_follows_it() {
    let [cut, whole] = [first(5, 2), first(6, 1)].map(|line| line.to_string());
    for end in [2, 9, 40, cut.len() - 1] {
        for between in ["\n", ""] {
            let commit = append(100, [0, 1], 1, [1, 1], &[], 1);
            let report = read(&format!("{}{}{between}{whole}\n{commit}\n", text(&[]), &cut[..end]), &[]);
            assert_eq!((report.verdict, report.messages), (Answer::Clean, 3), "{end}: {}", report.text());
            assert_eq!(report.notes, ["Line 3 is cut off, and was left out."]);
        }
    }
}

#[test]
fn a_finding_that_rests_on_a_lost_message_is_no_finding() {
    let whole = text(&[first(5, 1), first(900, 2)]);
    let vote = whole.lines().nth(1).expect("a vote");
    let wide: String = text(&[first(5, 1)]).chars().flat_map(|letter| [letter, '\0']).collect();
    for (damaged, fields) in [
        (whole.replace(vote, &vote[..60]), &[][..]),
        (whole.clone(), &["RequestVote=-"]),
        (whole.replace("\"reply\"", "\"response\""), &[]),
        (whole.replace('\n', "\r"), &[]),
        (whole.clone() + &wide, &[]),
    ] {
        assert_eq!(read(&damaged, fields).verdict, Answer::Unknown, "{damaged}");
    }
}

#[test]
fn commands_count_under_other_names_and_a_variable_can_be_left_out() {
    let entry = |at, to, payload: u16| with(first(at, to), "args.Entries", json!([{"Term": 1, "Payload": payload}]));
    assert_eq!(read(&text(&[entry(5, 1, 100), entry(6, 2, 999)]), &[]).verdict, Answer::Broken);
    let counted = text(&[with(first(5, 1), "state", json!({"commitIndex": 2})), first(900, 2)]);
    assert_eq!(
        [&[][..], &["commitIndex=-"]].map(|fields| read(&counted, fields).verdict),
        [Answer::Broken, Answer::Clean]
    );
}

#[test]
fn entries_under_unknown_names_are_no_heartbeat() {
    for load in [json!({"Load": [{"Term": 1}]}), json!({"Entry": {"Term": 1}})] {
        let args = with(with(load, "Term", json!(1)), "LeaderId", json!(0));
        let line = call(5, 1, "AppendEntries", args, json!({"Term": 1, "Success": true}));
        assert_eq!(read(&text(&[line]), &[]).verdict, Answer::Unknown);
    }
}

#[test]
fn a_meaning_that_no_line_needs_gets_a_note() {
    let report = read(&text(&[first(5, 1)]), &["Bfore=PrevLogIndex", "LeaderId=LeaderId", "votedFor=-"]);
    assert_eq!(report.notes, ["No line has the name `Bfore`, so its meaning was not used."]);
}

#[test]
fn a_call_of_the_service_can_have_any_value() {
    let calls = [json!(7), json!(-7), json!(0.5), json!("x"), json!([{"a": 1}]), json!(true)];
    let lines = calls.map(|value| call(5, 1, "Get", value.clone(), value));
    assert_eq!(read(&text(&lines), &[]).verdict, Answer::Clean);
}

#[test]
fn many_lines_keep_their_order() {
    let mut lines = Vec::from_iter((0..9_000).map(|at| append(5 + 100 * at, [0, 1], 1, [0, 0], &[], 0)));
    lines[8_500] = append(850_005, [2, 1], 1, [0, 0], &[], 0);
    let recording = Recording::read(&text(&lines)).expect("a recording");
    assert_eq!(recording.tests[0].messages(), 9_001);
    assert_eq!(recording.tests[0].check().broken.map(|finding| finding.line), Some(8_503));
}

#[test]
fn a_lost_entry_leaves_the_picture_at_the_call_that_cuts_it() {
    let refused = with(append(300, [0, 1], 1, [2, 1], &[], 0), "reply.Success", json!(false));
    let lines = [append(100, [0, 1], 1, [0, 0], &[1, 1], 0), first(200, 1), refused, first(5_000, 1)];
    let (recording, mut lengths) = (Recording::read(&text(&lines)).expect("a recording"), [0; 7]);
    let test = &recording.tests[0];
    test.scenes(|scene| {
        if test.names[usize::from(scene.server.0)] == "S1" {
            lengths[scene.line] = scene.picture.log.last().map_or(0, |last| last.index);
        }
    });
    assert_eq!(lengths[3..6], [2, 1, 1]);
}

#[test]
fn a_tracer_of_hashicorp_may_clear_the_vote_of_a_candidate() {
    let line = |at: u64, name, role, vote| {
        let state = json!({"term": 2, "votedFor": vote, "role": role, "lastLogIndex": 1, "lastLogTerm": 1});
        format!("{}\n", json!({"ts": 1_800_000_000 + at, "event": {"name": name, "nid": "s1", "state": state}}))
    };
    let text = line(0, "BecomeCandidate", "Candidate", "s1") + &line(1, "BecomeFollower", "Follower", "");
    let traced = read(&text, &[]);
    assert_eq!((traced.verdict, traced.doubts.len()), (Answer::Clean, 0), "{}", traced.text());
}

#[test]
fn a_sentence_claims_only_the_steps_that_the_lines_show() {
    let voteless = |line| with(line, "state", json!({"currentTerm": 1, "votedFor": -1}));
    let asks = vote(1, [2, 1], 1, [0, 0], false);
    let stale = with(vote(200, [2, 1], 0, [0, 0], false), "reply.Term", json!(1));
    for (story, lines) in [
        (
            "S2 asked for votes in term 1, and then had no vote in this term after an AppendEntries from S0.",
            vec![asks.clone(), voteless(first(200, 2)), voteless(first(400, 2))],
        ),
        ("S2 asked for votes in term 1, and also voted for S0.", vec![asks, vote(200, [0, 2], 1, [0, 0], true)]),
        ("S1 voted for S0 in term 1, and forgot this vote.", vec![voteless(stale)]),
        (
            "S1 voted for S0 in term 1, and forgot this vote after an AppendEntries from S0.",
            vec![voteless(first(5, 1))],
        ),
        (
            "S1 voted for S0 in term 1, and forgot this vote in an AppendEntries from S0, or before.",
            vec![voteless(first(400, 1))],
        ),
        (
            "S0 acts as the leader of term 2, but no other server has voted for it.",
            vec![first(5, 1), append(200, [0, 1], 2, [1, 1], &[], 0)],
        ),
        (
            "S1 accepted a heartbeat after entry 1 of term 1 from S0, but does not have this entry.",
            vec![first(5, 2), append(200, [0, 1], 1, [1, 1], &[], 0)],
        ),
    ] {
        let report = read(&text(&lines), &[]);
        assert_eq!(report.broken.first().map(|broken| &*broken.finding.story), Some(story));
    }
}

#[test]
fn the_harm_points_to_the_step_that_is_missing() {
    let commits = |line, commit: u8| with(line, "state", json!({"commitIndex": commit}));
    let beat = |at, before, commit| append(at, [0, 1], 1, before, &[], commit);
    let both = append(5, [0, 1], 1, [0, 0], &[1, 1], 0);
    let refused = with(first(5, 2), "reply", json!({"Term": 0, "Success": false}));
    for (words, lines) in [
        ("S0 led term 1", vec![first(5, 1), append(200, [0, 1], 2, [1, 1], &[], 0)]),
        ("Step 5", vec![both, commits(beat(200, [2, 1], 1), 1), commits(beat(400, [0, 0], 2), 0)]),
        ("adopt each newer term", vec![with(refused, "state", json!({"currentTerm": 0}))]),
    ] {
        let report = read(&text(&lines), &[]);
        let finding = &report.broken.first().expect(words).finding;
        assert!(finding.harm.contains(words) && finding.mistake.is_none(), "{}", report.text());
    }
}

#[test]
fn entries_whose_indexes_contradict_their_request_prove_nothing() {
    let sent = |at, before: i64, own: i64, command: u8| {
        let entries = json!([{"Term": 1, "Command": command, "Index": own}]);
        with(append(at, [0, 1], 1, [before, before.min(1)], &[], 0), "args.Entries", entries)
    };
    let answer = |last| read(&text(&[sent(5, 0, 1, 7), sent(100, 1, 2, 8), last]), &[]).verdict;
    assert_eq!([sent(200, 1, 1, 7), sent(200, 1, 2, 7)].map(answer), [Answer::Unknown, Answer::Broken]);
    let told = |last| read(&text(&[sent(5, 0, 1, 7), sent(100, 1, 2, 8), last]), &["Index=EntryIndex"]).verdict;
    assert_eq!([sent(200, 1, 1, 7), sent(200, 1, 2, 7)].map(told), [Answer::Clean, Answer::Broken]);
}

#[test]
fn entries_can_be_pairs_if_only_one_value_can_be_the_term() {
    let sent = |at, term, entries| with(append(at, [0, 1], term, [0, 0], &[], 0), "args.Entries", entries);
    let answer = |last| read(&text(&[sent(5, 1, json!([[100, 1]])), last]), &[]).verdict;
    let lasts = [sent(200, 1, json!([[1, 100]])), sent(200, 1, json!([[101, 1]])), sent(200, 2, json!([[1, 2]]))];
    assert_eq!(lasts.map(answer), [Answer::Clean, Answer::Broken, Answer::Unknown]);
}

#[test]
fn an_exact_recording_has_no_excuses_and_shows_match_indexes() {
    let leads = |at: u64, matched: u8| {
        let state = json!({"currentTerm": 1, "role": "leader", "matchIndex": {"1": matched}});
        json!({"ts": 1_800_000_000_000 + at, "from": 0, "boot": 1, "state": state})
    };
    let forgets =
        with(restarted(append(2, [0, 1], 1, [0, 0], &[], 0)), "state", json!({"currentTerm": 1, "votedFor": -1}));
    for (rule, lines) in [
        (None, vec![leads(1, 0), first(2, 1), leads(3, 1)]),
        (Some(Rule::CommittedIsDurable), vec![leads(1, 1), first(2, 1)]),
        (Some(Rule::NothingGoesBack), vec![first(2, 1), leads(3, 1), leads(4, 0)]),
        (Some(Rule::OneVotePerTerm), vec![forgets]),
    ] {
        let found = |text: &str| read(text, &[]).broken.first().map(|broken| broken.finding.rule);
        let exact = text(&lines).replacen('{', r#"{"exact":true,"#, 1);
        assert_eq!((found(&exact), found(&text(&lines))), (rule, None), "{exact}");
    }
}

#[test]
fn an_old_vote_and_a_late_vote_for_the_leader_break_no_rule() {
    let noted = |line, term: u8, vote: u8| with(line, "state", json!({"currentTerm": term, "votedFor": vote}));
    let late = with(vote(9, [0, 2], 1, [0, 0], true), "began", json!(1_800_000_000_001_u64));
    for lines in [
        vec![noted(vote(300, [2, 1], 2, [0, 0], false), 2, 0), vote(301, [1, 2], 2, [0, 0], false)],
        vec![vote(1, [2, 1], 1, [0, 0], false), first(5, 2), noted(late, 1, 0)],
    ] {
        let report = read(&text(&lines), &[]);
        assert_eq!(report.verdict, Answer::Clean, "{}", report.text());
    }
}

#[test]
fn a_vote_that_changes_within_a_term_is_no_old_vote() {
    let noted = |line, term: u8, vote: u8| with(line, "state", json!({"currentTerm": term, "votedFor": vote}));
    let refusal = |at, to| vote(at, [0, to], 2, [0, 0], false);
    for lines in [
        vec![noted(first(200, 1), 1, 2)],
        vec![vote(200, [2, 1], 2, [0, 0], true), noted(refusal(400, 1), 2, 0)],
        vec![noted(refusal(200, 2), 2, 1), vote(400, [2, 1], 2, [0, 0], false)],
    ] {
        let report = read(&text(&lines), &[]);
        assert_eq!(report.broken.first().map(|it| it.finding.rule), Some(Rule::OneVotePerTerm), "{lines:?}");
    }
}

#[test]
fn a_vote_as_a_number_needs_its_value_for_yes() {
    let text = text(&[first(5, 1)]).replace(r#""VoteGranted":true"#, r#""IsVote":1"#);
    let reason = &read(&text, &["IsVote=VoteGranted"]).unknown[0].unread.reason;
    assert!(reason.ends_with("as in `IsVote:1=VoteGranted`"), "{reason}");
    assert_eq!(read(&text, &["IsVote:1=VoteGranted"]).verdict, Answer::Clean);
}

#[test]
fn the_variables_show_which_code_grants_a_vote() {
    for [yes, no] in [[json!(1), json!(0)], [json!(0), json!(2)], [json!("granted"), json!("late")]] {
        let coded = |at, servers, code: &Value, noted: i8| {
            let line = with(vote(at, servers, 1, [0, 0], true), "reply", json!({"Term": 1, "VoteState": code}));
            with(line, "state", json!({"currentTerm": 1, "votedFor": noted}))
        };
        let report = |lines: &[Value]| read(&lines.iter().map(|line| format!("{line}\n")).collect::<String>(), &[]);
        let start = [coded(0, [0, 2], &no, 2), coded(1, [0, 1], &yes, 0), first(5, 1)];
        assert_eq!(report(&start).verdict, Answer::Clean);
        let second = |code| report(&[&start[..], &[coded(300, [2, 1], code, 0)]].concat());
        assert_eq!(second(&no).verdict, Answer::Clean);
        assert_eq!(second(&yes).broken[0].finding.rule, Rule::OneVotePerTerm);
        // The same code stands for a vote that was noted, and for one that was not.
        assert_eq!(report(&[coded(0, [0, 2], &yes, 2), coded(1, [0, 1], &yes, 0)]).verdict, Answer::Unknown);
    }
}
