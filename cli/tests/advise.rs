//! The advice for operators, as people and scripts ask for it.

use std::fs;
use std::process::Command;

use raftarium_kit::{Folder, has_shell};
use serde_json::{Value, json};

use crate::program::{Ended, here, raftarium_with};

/// Runs `raftarium advise` with these options and this input.
pub(crate) fn run(options: &str, input: &[u8]) -> Ended {
    let arguments: Vec<&str> = ["advise"].into_iter().chain(options.split_whitespace()).collect();
    raftarium_with(here(), &arguments, input)
}

pub(crate) fn report(options: &str, input: &str) -> Value {
    let output = run(&format!("{options} --json"), input.as_bytes());
    serde_json::from_str(&output.stdout).unwrap_or_else(|_| panic!("{options}: {}", output.text()))
}

/// The output of `etcdctl member list -w json`.
const ETCD: &str = r#"{"header":{"cluster_id":17237436991929493444,"member_id":9372538179322589801,"raft_term":2},
"members":[
{"ID":9372538179322589801,"name":"infra1","peerURLs":["http://10.0.0.1:2380"],"clientURLs":["http://10.0.0.1:2379"]},
{"ID":10501334649042878790,"name":"infra2","peerURLs":["http://10.0.0.2:2380"],"clientURLs":["http://10.0.0.2:2379"]},
{"ID":18249187646912138824,"name":"infra3","peerURLs":["http://10.0.0.3:2380"],"clientURLs":["http://10.0.0.3:2379"]}
]}"#;

/// The output of `etcdctl endpoint status --cluster -w json` while infra3 is down.
const STATUS: &str = r#"[{"Endpoint":"http://10.0.0.1:2379","Status":{"header":{"member_id":9372538179322589801},
"leader":9372538179322589801,"raftIndex":900,"raftTerm":2,"raftAppliedIndex":900}},
{"Endpoint":"http://10.0.0.2:2379","Status":{"header":{"member_id":10501334649042878790},
"leader":9372538179322589801,"raftIndex":899,"raftTerm":2,"raftAppliedIndex":899}}]"#;

const CONSUL: &str = "\
Node   ID                                    Address        State     Voter RaftProtocol Commit Index  Trails Leader By
alice  e7808603-f26e-04ee-5044-2f2b63f1dfd8  10.0.1.8:8300  follower  true  3            1167          0 commits
bob    f9fbf510-8882-f1de-3c32-f9376f2b421e  10.0.1.6:8300  leader    true  3            1167          -
carol  fff6b643-2fc5-f390-d2a9-071268bd8ea5  10.0.1.7:8300  follower  true  3            1159          8 commits
";

#[test]
fn plans_have_the_safest_order() {
    let replace = ["wait until S5 has the log", "make S5 a voter", "remove S1", "wait until S4 has the log"];
    for (options, first, steps, spare) in [
        ("--voters 1,2,3 --zone a=1,5 --zone b=2,4 --zone c=3,6 --want 4,5,6", 3, &replace[..], 1),
        (
            "--voters 1,2,3 --learners 4 --want 1,2,4",
            0,
            &["wait until S4 has the log", "make S4 a voter", "remove S3"],
            1,
        ),
        (
            "--voters 1,2,3 --down 2,3 --restart 2,3",
            0,
            &["restart S2", "wait until S2 has the log", "restart S3", "wait until S3 has the log"],
            0,
        ),
        ("--voters 1,2,3 --down 3 --restart 1,2,3", 0, &["restart S3", "wait until S3 has the log", "restart S1"], 0),
        ("--voters 1,2,3,4,5 --down 5 --restart 1,2,3,4,5", 0, &["restart S5", "wait until S5 has the log"], 1),
        // A dead server that stays restarts first, because etcd adds no server before.
        (
            "--voters 1,2,3 --down 3 --want 1,2,3,4",
            0,
            &["restart S3", "wait until S3 has the log", "add S4 as a learner"],
            0,
        ),
        ("--voters 1,2,3 --leader 1 --witnesses 2 --restart 1", 0, &["make S3 the leader", "restart S1"], 0),
    ] {
        let report = report(options, "");
        let all = report["steps"].as_array().expect("steps");
        assert_eq!(
            all[first..first + steps.len()],
            steps.iter().map(|step| json!(step)).collect::<Vec<_>>(),
            "{options}"
        );
        assert_eq!(report["spare_meanwhile"], spare, "{options}");
    }
    assert!(run("--voters 1,2,3 --want 1,2,3", b"").text().contains("there is no step to take"));
    let full = run("--voters 1,2,3 --learners 4 --want 1,2,5 --learners-max 1", b"").text();
    assert!(full.contains("allows only 1 at a time"), "{full}");
    let learner = report("--voters 1,2,3 --learners 4 --want 1,2,5", "");
    assert!(!learner["steps"].to_string().contains("S4"), "the learner stays: {learner}");
}

#[test]
fn each_step_names_its_risk() {
    let report = report("--voters 1,2,3 --zone a=1,5 --zone b=2,4 --zone c=3,6 --want 4,5,6", "");
    let risk = |step: usize| report["risks"][step].as_str().expect("a text");
    assert_eq!(
        (risk(3), risk(4)),
        ("You can lose any one server.", "You can lose any one server. You can't lose zone a.")
    );
}

#[test]
fn wrong_options_are_refused_with_the_reason() {
    let unknown = "which is not in the cluster. Its servers are S1, S2, S3";
    for (options, words) in [
        ("--voters 1,2,3 --down 4", unknown),
        ("--voters 1,2,3 --leader 9", unknown),
        ("--voters 1,2,3 --restart 9", unknown),
        ("--voters 1,2,3 --zone a=7", unknown),
        ("--voters 1,2,3 --witnesses 7", unknown),
        ("--voters 1,2,3 --replace 7", unknown),
        ("--voters 1,2,3 --want 1,2,4 --restart 1", "choose one of --want, --replace and --restart"),
        ("--voters 1,2,3 --zone a=1 --zone b=1", "S1 can't be in the zones a and b"),
        ("--voters 1,2,3 --replace 1=2", "S2 votes already"),
        ("--voters 1,2,2", "the membership lists S2 twice"),
        ("--voters 1,2 --for zookeeper", "must be etcd, consul, nomad or vault"),
        ("--voters a,b,c --replace a --for etcd", "etcd needs the address of the new server"),
    ] {
        let output = run(options, b"");
        assert!(output.code == Some(2) && output.text().contains(words), "{options}: {}", output.text());
    }
}

#[test]
fn a_cluster_without_a_majority_gets_the_way_out() {
    for (options, input, words) in [
        ("--voters 1,2,3 --down 2,3 --want 1,2,4", "", "`recover`"),
        ("--down infra2,infra3", ETCD, "etcdutl snapshot restore DATA_DIR.copy/member/snap/db"),
        (
            "--down alice,carol --want bob",
            CONSUL,
            r#"[{"address":"10.0.1.6:8300","id":"f9fbf510-8882-f1de-3c32-f9376f2b421e""#,
        ),
    ] {
        let output = run(options, input.as_bytes());
        let said = output.text();
        assert!(output.code == Some(1) && said.contains(words) && said.contains("1. Restart "), "{options}: {said}");
        assert!(report(options, input)["recovery"].as_array().is_some_and(|steps| steps.len() > 2), "{options}");
    }
}

#[test]
fn the_way_out_states_its_conditions() {
    for (options, input, words) in [
        ("--down infra2,infra3", ETCD, "The data of infra1 must be intact"),
        ("--voters 1,2,3 --down 2,3", "", "--for nomad or --for vault to get the commands"),
    ] {
        let said = run(options, input.as_bytes()).text();
        assert!(said.contains(words), "{options}: {said}");
    }
}

#[test]
fn the_way_out_fits_the_program_and_begins_with_a_check() {
    let nomad = "a.global 1a 10.0.0.1:4647 follower true 3\nb.global 2b 10.0.0.2:4647 follower true 3\n";
    let vault = "a 10.0.0.1:8201 follower true\nb 10.0.0.2:8201 follower true\n";
    let consul = nomad.replace(":4647", ":8300");

    for (list, down, check, words) in [
        (nomad, "b.global", "nomad agent-info", "> DATA_DIR/server/raft/peers.json"),
        (&consul, "b.global", "consul info", "> DATA_DIR/raft/peers.json"),
        (vault, "b", "vault status", "vault operator unseal"),
    ] {
        let options = format!("--down {down}");
        assert_eq!(report(&options, list)["recovery_steps"][0]["commands"][0], check);

        let said = run(&options, list.as_bytes()).text();
        assert!(said.contains(words), "{said}");
    }
}

#[test]
fn joint_memberships_and_witnesses_count() {
    let losses = |options: &str| report(options, "")["losses"].clone();
    assert_eq!(losses("--voters 1,2,3,4,5 --outgoing 1,2,6 --down 6"), "You can't lose any server.");
    assert_eq!(losses("--voters 1,2,3 --witnesses 2,3"), "You can't lose any server.");
    assert_eq!(losses("--voters 1,2,3 --witnesses 3"), "You can lose any one server.");
    let output = run("--voters 1,2,3 --outgoing 1,2,4 --want 1,2,5", b"");
    assert!(output.text().contains("the previous membership change must end first"), "{}", output.text());
}

#[test]
fn the_output_of_other_programs_is_read() {
    let utf16 =
        |bytes: fn(u16) -> [u8; 2]| "\u{feff}".encode_utf16().chain(ETCD.encode_utf16()).flat_map(bytes).collect();
    let simple = "8211f1d0f64f3269, started, infra1, http://10.0.0.1:2380, http://10.0.0.1:2379, false\n\
                  91bc3c398fb3c146, started, infra2, http://10.0.0.2:2380, http://10.0.0.2:2379, false\n\
                  fd422379fda50e48, started, infra3, http://10.0.0.3:2380, http://10.0.0.3:2379, false\n";
    let table = format!("+---+\n| ID | STATUS | NAME |\n+---+\n{}+---+\n", {
        simple.lines().map(|line| format!("| {} |\n", line.replace(", ", " | "))).collect::<String>()
    });
    let inputs: [Vec<u8>; 6] = [
        ETCD.into(),
        format!("\u{feff}{ETCD}\n\n").into(),
        utf16(u16::to_le_bytes),
        utf16(u16::to_be_bytes),
        simple.into(),
        table.into(),
    ];
    for input in inputs {
        for server in
            ["infra3", "fd422379fda50e48", "0xFD422379FDA50E48", "18249187646912138824", "http://10.0.0.3:2380"]
        {
            let output = run(&format!("--replace {server}=infra4"), &input);
            let said = output.text();
            assert!(
                said.contains("1. add infra4 as a learner\n") && said.contains("4. remove infra3\n"),
                "{server}: {said}"
            );
        }
    }
    let both = report("--replace infra3", &format!("{ETCD}\n{STATUS}"));
    assert_eq!((&both["losses"], &both["steps"][0]), (&json!("You can't lose any server."), &json!("remove infra3")));
    let alone = run("", STATUS.as_bytes()).text();
    assert!(alone.contains("http://10.0.0.1:2379 is the leader, and http://10.0.0.2:2379 answers."), "{alone}");

    let http = r#"{"Servers":[{"ID":"a","Node":"alice","Address":"10.0.1.8:8300","Leader":true,"Voter":true},
        {"ID":"b","Node":"(unknown)","Address":"10.0.1.9:8300","Leader":false,"Voter":true}],"Index":0}"#;
    assert!(report("", http)["losses"].as_str().expect("a text").contains("Writes have stopped"));
    let steps = report("--replace bob=dave", CONSUL)["steps"].clone();
    assert_eq!(steps[3], "make alice the leader");
    let replica = CONSUL.replace("10.0.1.7:8300  follower  true ", "10.0.1.7:8300  follower  false");
    assert_eq!(report("--replace bob=dave", &replica)["steps"][0], "add dave as a learner");
    for wrong in ["{}", "[1]", "hello", "{\"members\":[{}]}"] {
        assert_eq!(run("", wrong.as_bytes()).code, Some(3), "{wrong}");
    }
}

#[test]
fn plans_are_commands_that_a_shell_accepts() {
    let hostile = ETCD.replace("infra3", "$(touch x)'; rm -r ~ #\\n\\u001b[2J").replace("http://10.0.0.2:2380", "`id`");
    let address = "--address infra4=http://10.0.0.4:2380";
    for (options, input, command) in [
        (format!("--replace infra3=infra4 {address} --for etcd"), ETCD, "change remove fd422379fda50e48"),
        (
            format!("--replace fd422379fda50e48=infra4 {address} --for etcd"),
            &*hostile,
            "change promote \"$(id_of infra4)\"",
        ),
        (
            "--restart fd422379fda50e48 --for etcd".to_owned(),
            &*hostile,
            "until has_log fd422379fda50e48; do sleep 1; done",
        ),
        ("--replace bob=dave --for consul".to_owned(), CONSUL, "until votes dave; do sleep 1; done"),
    ] {
        let script = run(&options, input.as_bytes()).stdout;
        assert!(script.lines().any(|line| line.trim() == command), "{options}: {script}");
        assert!(!script.contains('\u{1b}') && !script.lines().any(|line| line.starts_with("rm ")), "{script}");
        if has_shell("the syntax of plans") {
            // The shell reads the script without running it.
            let check = Command::new("sh").args(["-n", "-c", &script]).output().expect("a shell");
            assert!(check.status.success(), "{}{script}", String::from_utf8_lossy(&check.stderr));
        }
    }
    // etcd allows one learner at a time.
    let steps = report("--replace infra1=a,infra2=b", ETCD)["steps"].clone();
    let learners: Vec<usize> = (0..8).filter(|&step| steps[step].to_string().contains("as a learner")).collect();
    assert_eq!(learners, [0, 4], "{steps}");
}

/// Runs commands with the functions of a plan. `program` stands for `etcdctl` or `consul`, and prints these outputs.
fn with_functions(plan: &str, program: &str, outputs: &[(&str, &str)], commands: &str) -> String {
    let folder = Folder::new(&format!("advise-{program}"));
    let cases: String =
        outputs.iter().map(|(call, text)| format!("'{call}'*) cat <<'END'\n{text}\nEND\n;;\n")).collect();
    let stub = format!("#!/bin/sh\ncase \"$*\" in\n{cases}*) echo \"$*\" ;;\nesac\n");
    fs::write(folder.join(program), stub).expect("our folder");
    let functions = plan.split("\n# 1. ").next().expect("a start");
    let script = format!("chmod +x {program}; PATH=\"$PWD:$PATH\"\n{functions}\n{commands}");
    let output = Command::new("sh").current_dir(&folder).args(["-c", &script]).output().expect("a shell");
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn the_functions_of_a_plan_read_the_tables_of_each_system() {
    if !has_shell("the shell functions of plans") {
        return;
    }

    // etcd 3.6 has more columns than 3.4.
    let old = "http://10.0.0.1:2379, a1, 3.4.23, 20 kB, true, false, 2, 900, 900, \n\
               http://10.0.0.2:2379, b2, 3.4.23, 20 kB, false, true, 2, 500, 500, ";
    let new = "http://10.0.0.1:2379, a1, 3.6.1, 3.6.0, 20 kB, 16 kB, 20%, 2 GB, true, false, 2, 900, 900, , , false\n\
               http://10.0.0.2:2379, b2, 3.6.1, 3.6.0, 20 kB, 16 kB, 20%, 2 GB, false, true, 2, 500, 500, , , false";
    let plan = run("--restart infra1 --for etcd", ETCD.as_bytes()).stdout;
    for status in [old, new] {
        let commands = "has_log a1 && echo yes; has_log b2 || echo no; has_log c3 || echo unknown; expect 1 && echo one
                        step_down b2 a1; step_down a1 b2";
        let said = with_functions(&plan, "etcdctl", &[("endpoint status", status)], commands);
        assert_eq!(said, "yes\nno\nunknown\none\nmove-leader b2 --endpoints=http://10.0.0.1:2379\n");
    }

    let plan = run("--restart alice --for consul", CONSUL.as_bytes()).stdout;
    let members = "Node   Address        Status  Type\nalice  10.0.1.8:8301  alive   server\n\
                   bob    10.0.1.6:8301  alive   server\nweb    10.0.1.9:8301  alive   client";
    let outputs =
        [("operator raft list-peers", CONSUL), ("members", members), ("operator raft -help", "transfer-leader")];
    let commands =
        "has_log alice && echo yes; has_log carol || echo dead; votes bob && echo votes; votes dave || echo no
                    expect 2 && echo two; step_down alice bob; step_down bob alice";
    let said = with_functions(&plan, "consul", &outputs, commands);
    let transfer = "operator raft transfer-leader -id=e7808603-f26e-04ee-5044-2f2b63f1dfd8\n";
    assert_eq!(said, format!("yes\ndead\nvotes\nno\ntwo\n{transfer}"));
}

#[test]
fn a_plan_ends_with_one_of_three_answers_about_the_data() {
    if !has_shell("the shell functions of plans") {
        return;
    }

    let plan = run("--restart infra1 --for etcd", ETCD.as_bytes()).stdout;
    assert!(plan.ends_with("\ncompare\n"), "{plan}");
    let unknown = "Cannot tell whether all data is the same, because of";
    for (hashes, answer) in [
        ("a 7 -1\nb 7 -1\n", "All servers have the same data.\n".to_owned()),
        ("a 7 -1\nb\nc 8 -1\n", "a and c have different data.\nfailed\n".to_owned()),
        ("a 7 -1\nb\n", format!("{unknown} b.\n")),
        // The hash of etcd depends on the last compaction.
        ("a 7 -1\nb 8 100\n", format!("{unknown} b.\n")),
        ("", format!("{unknown} the missing list of servers.\n")),
    ] {
        assert_eq!(
            with_functions(&plan, "unused", &[], &format!("printf '{hashes}' | verdict || echo failed")),
            answer
        );
    }
}

#[test]
fn the_answer_follows_the_state_of_the_cluster() {
    let status = |from: &str, to: &str| format!("{ETCD}\n{}", STATUS.replace(from, to));
    let leader = r#""leader":9372538179322589801"#;
    let first = format!("{}}}}}]", STATUS.split("}},\n{").next().expect("a server"));
    let row = |more: &str| format!("http://10.0.0.1:2379, 8211f1d0f64f3269, 3.5.30, 20 kB, {more}\n");
    for (input, code, writes, words) in [
        (ETCD.to_owned(), 0, "if_all_run", "only if all servers run"),
        (status("", ""), 0, "yes", "infra3 is missing from the answers."),
        (status("\"raftAppliedIndex\":899", "\"raftAppliedIndex\":9"), 0, "yes", "infra2 lacks 891 entries"),
        (status(leader, r#""errors":["etcdserver: no leader"]"#), 1, "no", "that have no leader"),
        (status("\"raftTerm\":2", r#""errors":["memberID:1 alarm:NOSPACE "]"#), 1, "no", "alarm NOSPACE"),
        (status("\"raftTerm\":2", r#""errors":["something new"]"#), 4, "unknown", "reports `something new`"),
        (status(leader, r#""leader":18249187646912138824"#), 4, "unknown", "--endpoints=URL1,"),
        (format!("{ETCD}\n{first}"), 4, "unknown", "--endpoints=URL1,"),
        (row("false, false, 3, 17, 17, etcdserver: no leader"), 1, "no", "that have no leader"),
        (row("true, false, 3, 17, 17, memberID:1 alarm:CORRUPT "), 1, "no", "1. Check that the servers' data differs"),
        (CONSUL.replace("leader  ", "follower"), 1, "no", "that have no leader"),
        (CONSUL.replace("leader  ", "follower"), 1, "no", "the view of one server"),
        (CONSUL.to_owned(), 0, "if_all_run", "can write to their disks"),
        (CONSUL.replace("8 commits", "9000 commits"), 0, "if_all_run", "carol lacks 9000 entries"),
        (
            "Node Address State Voter\n---- ------- ----- -----\na 10.0.0.1:8201 leader true\n".to_owned(),
            0,
            "if_all_run",
            "can't lose",
        ),
    ] {
        let output = run("", input.as_bytes());
        assert!(output.code == Some(code) && output.text().contains(words), "{input}: {}", output.text());
        // Servers that don't answer may still run.
        assert_eq!(
            (&report("", &input)["writes"], report("", &input).get("recovery")),
            (&json!(writes), None),
            "{input}"
        );
    }
    let slow = CONSUL.replace("8 commits", "9000 commits");
    for goal in ["--restart alice", "--replace alice=dave"] {
        assert_eq!(report(goal, &slow)["steps"][0], "wait until carol has the log", "{goal}");
    }
    assert_eq!(report("--restart alice", &CONSUL.replace("leader  ", "follower"))["steps"], json!([]));
}

#[test]
fn the_answer_repeats_the_voters_that_it_has_read() {
    let one = run("--voters 3", b"").stdout;
    assert!(one.starts_with("The cluster has 1 voter (S3).\n") && one.contains("1,2,3"), "{one}");
    let named = run("--voters a", b"").stdout;
    assert!(named.starts_with("The cluster has 1 voter (a).\n") && !named.contains("1,2,3"), "{named}");
    assert_eq!(
        report("--voters a,b --learners c", "")["summary"],
        "The cluster has 2 voters (a and b) and 1 learner (c)."
    );
}

#[test]
fn repeated_options_add_up() {
    let repeated = report("--voters 1,2,3 --voters 4,5 --down 1 --down 2 --restart 3 --restart 4", "");
    assert_eq!(repeated, report("--voters 1,2,3,4,5 --down 1,2 --restart 3,4", ""));
    assert!(repeated["error"].is_string());
}

#[test]
fn a_member_replaces_itself_and_no_address_is_taken_twice() {
    let steps = ["remove infra3", "add infra3 as a learner", "wait until infra3 has the log", "make infra3 a voter"];
    let again = report("--replace infra3=infra3 --down infra3 --for etcd", ETCD);
    assert_eq!(again["steps"], json!(steps));
    assert!(again["commands"][1].to_string().contains("--peer-urls=http://10.0.0.3:2380 infra3"), "{again}");
    assert_eq!(report("--voters 1,2,3 --replace 3=3 --down 3", "")["steps"][1], "add S3 as a learner");
    let moved = "--replace infra1=new --address new=http://10.0.0.1:2380";
    assert_eq!(run(&format!("{moved} --down infra1"), ETCD.as_bytes()).code, Some(0));
    for (options, words) in [(moved, "infra1 has the address"), ("--replace infra1 --for consul", "is from etcd")] {
        let output = run(options, ETCD.as_bytes());
        assert!(output.code == Some(2) && output.text().contains(words), "{options}: {}", output.text());
    }
    assert!(run("", b"").text().contains("-stale"));
}

#[test]
fn the_check_before_a_step_counts_healthy_members() {
    if !has_shell("the shell functions of plans") {
        return;
    }

    let plan = run("--restart infra1 --for etcd", ETCD.as_bytes()).stdout;
    let row = |id: &str, leads: bool, rest: &str| {
        format!("http://{id}:2379, {id}, 3.5.30, 20 kB, {leads}, false, 2, {rest}\n")
    };
    let leader = row("a1", true, "9000, 9000, ");
    for (other, answer) in [
        (row("b2", false, "9000, 9000, "), "two\n"),
        (leader.clone(), ""),
        (row("b2", false, "10, 10, "), ""),
        (row("b2", false, "9000, 9000, memberID:1 alarm:NOSPACE"), ""),
    ] {
        let outputs = [("endpoint status", &*format!("{leader}{other}"))];
        assert_eq!(
            with_functions(&plan, "etcdctl", &outputs, "sleep() { :; }; expect 2 && echo two"),
            answer,
            "{other}"
        );
    }
}

#[test]
fn the_answer_agrees_with_the_writes_to_real_clusters() {
    let files: Vec<_> =
        fs::read_dir(here().join("tests/lists")).expect("a folder").map(|file| file.expect("a file")).collect();
    assert!(files.len() > 20);
    for file in files {
        let name = file.file_name().display().to_string();
        let report = report("", &fs::read_to_string(file.path()).expect("a list"));
        // A single server can't tell the state of the others, and a failed check of health does not tell its cause.
        let may_not_tell = name.contains("one-asked") || name.contains("two-") && name.contains("health");
        let answer = report["writes"].as_str().expect("a text").replace("if_all_run", "yes");
        assert!(name.starts_with(&answer) || may_not_tell && answer == "unknown", "{name}: {report}");
        assert_eq!(report.get("recovery"), None, "{name}");
    }
}

#[test]
fn options_and_lists_that_contradict_the_cluster_get_no_plan() {
    let list = |name: &str| fs::read_to_string(here().join(format!("tests/lists/{name}.txt"))).expect("a list");
    let (healthy, consul) = (list("yes-etcd-healthy-json"), list("yes-consul-healthy-plain"));
    for (options, input, code) in [
        ("--replace node1=node1,node2=node2", &healthy, 2),
        ("--replace node1=node1 --down node1", &healthy, 2),
        ("--down node1,node2", &healthy, 4),
        ("--leader infra2", &format!("{ETCD}\n{STATUS}"), 2),
        ("--restart http://10.0.0.1:2379", &STATUS.to_owned(), 4),
        ("", &(consul.clone() + &consul.replace("leader ", "follower ")), 1),
    ] {
        let output = run(options, input.as_bytes());
        assert!(output.code == Some(code) && !output.stdout.contains("\n1. "), "{options}: {}", output.text());
    }
    assert_eq!(report("", &consul.repeat(2)), report("", &consul));
    let five = ETCD.replace("\n]}", r#",{"ID":4,"name":"d"},{"ID":5,"name":"e"}]}"#);
    let alone = STATUS.replace(r#""leader":9372538179322589801"#, r#""errors":["etcdserver: no leader"]"#);
    let way = report("--down infra3,d,e", &(five + &alone))["recovery"][1].to_string();
    assert!(way.contains("with the data of infra1. "), "{way}");
}
