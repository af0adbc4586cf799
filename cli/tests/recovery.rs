//! `advise` helps during an outage, when the commands that list the members have no leader to ask.
//!
//! The files in `outages` are outputs of etcd 3.4.16, Nomad 1.11.3 and Vault 2.0.1.

use std::fs;

use serde_json::{Value, json};

use crate::advise::{report, run};
use crate::program::here;

const PROGRAMS: [&str; 4] = ["etcd", "consul", "nomad", "vault"];

fn recording(name: &str) -> String {
    fs::read_to_string(here().join(format!("tests/outages/{name}.txt"))).expect("a recording")
}

fn steps(options: &str, input: &str) -> Vec<Value> {
    report(options, input)["recovery_steps"].as_array().cloned().unwrap_or_default()
}

fn commands(steps: &[Value]) -> Vec<&str> {
    let commands = steps.iter().flat_map(|step| step["commands"].as_array().expect("commands"));
    commands.filter_map(Value::as_str).collect()
}

/// Returns the position of the first command with these words.
#[track_caller]
fn position(commands: &[&str], words: &str) -> usize {
    commands.iter().position(|command| command.contains(words)).unwrap_or_else(|| panic!("no {words}: {commands:?}"))
}

#[test]
fn without_a_leader_the_answer_names_a_command_that_needs_none() {
    for (name, program, down) in
        [("vault-no-leader", "vault", "s2,s3"), ("etcd-status-no-leader", "etcd", "10.0.0.5:2379,10.0.0.6:2379")]
    {
        let way = format!("--voters A,B,C --down B,C --for {program}");
        for options in [String::new(), format!("--down {down}")] {
            let ended = run(&options, recording(name).as_bytes());
            let said = ended.text();

            assert!(ended.code == Some(1) && said.contains(&format!("`raftarium advise {way}`")), "{said}");
            assert!(["member list", "list-peers", "--cluster"].iter().all(|needs| !said.contains(needs)), "{said}");
            assert_eq!(report(&options, &recording(name))["writes"], "no");
        }
        assert!(!steps(&way, "").is_empty(), "{way}");
    }
}

#[test]
fn a_failed_command_without_rows_leads_to_the_same_command() {
    let nomad = recording("nomad-no-leader");
    for input in ["Error: context deadline exceeded", nomad.lines().next().expect("an error")] {
        let said = run("", input.as_bytes()).text();
        assert!(said.contains("--voters A,B,C --down B,C --for PROGRAM"), "{said}");
    }
}

#[test]
fn a_log_that_quotes_the_error_of_vault_stays_a_log() {
    let log = fs::read_to_string(here().join("../static/outages/node-a.log")).expect("an example");
    let ended = run("", (log + &recording("vault-no-leader")).as_bytes());
    assert!(ended.code == Some(3) && ended.text().contains("this is a log"), "{}", ended.text());
}

#[test]
fn a_lost_majority_gets_the_commands_of_each_program_without_invented_values() {
    let peers = r#"echo '[{"address":"ADDRESS_OF_a","id":"ID_OF_a","non_voter":false}]' > DATA_DIR"#;
    for (program, force, place) in [
        ("etcd", "--initial-cluster=a=PEER_URL".to_owned(), "PEER_URL (--initial-advertise-peer-urls)"),
        ("consul", format!("{peers}/raft/peers.json"), "advertise_addr"),
        ("nomad", format!("{peers}/server/raft/peers.json"), "advertise.rpc"),
        ("vault", format!("{peers}/raft/peers.json"), "cluster_addr"),
    ] {
        let options = format!("--voters a,b,c --down b,c --for {program}");
        let steps = steps(&options, "");
        let commands = commands(&steps);
        assert!(position(&commands, "cp -a") < position(&commands, &force), "{commands:?}");

        let ended = run(&options, b"");
        assert!(ended.code == Some(1) && ended.stdout.contains(place), "{}", ended.text());
        assert!(ended.stdout.contains("never start a server with its old data"), "{}", ended.text());
    }

    let given = steps("--voters a,b,c --down b,c --for vault --address a=10.0.0.1:8201", "");
    position(&commands(&given), r#""address":"10.0.0.1:8201""#);
}

#[test]
fn only_the_restore_of_etcd_names_the_flags_for_kubernetes() {
    for program in PROGRAMS {
        for step in steps(&format!("--voters a,b,c --down b,c --for {program}"), "") {
            let text = step["text"].as_str().expect("a text");
            let names_flags = text.contains("--bump-revision") && text.contains("--mark-compacted");
            assert_eq!(names_flags, step["commands"].to_string().contains("snapshot restore"), "{step}");
        }
    }
}

#[test]
fn a_damaged_member_is_copied_and_removed_before_it_joins_without_data() {
    for (program, remove, data, join) in [
        ("etcd", "member remove MEMBER_ID", "mv DATA_DIR/member ", "member add c --peer-urls=PEER_URL"),
        ("consul", "remove-peer -id=MEMBER_ID", "mv DATA_DIR/raft ", "consul join"),
        ("nomad", "remove-peer -peer-id=MEMBER_ID", "mv DATA_DIR/server/raft ", "nomad server join"),
        ("vault", "remove-peer MEMBER_ID", "mv DATA_DIR/vault.db ", "vault operator raft join"),
    ] {
        let options = format!("--voters a,b,c --down c --for {program}");
        let steps = steps(&options, "");
        let commands = commands(&steps);

        assert!(steps[0]["text"].as_str().is_some_and(|text| text.starts_with("Check that")), "{}", steps[0]);
        assert!(["cp -a", remove, data, join].map(|words| position(&commands, words)).is_sorted(), "{commands:?}");
        assert!(steps.iter().all(|step| step["loses"].is_null() || step["server"] == "c"), "{steps:?}");
        assert!(commands.iter().all(|it| !it.contains("peers.json") && !it.contains("restore")), "{commands:?}");
        assert_eq!(run(&options, b"").code, Some(0));
    }
}

#[test]
fn all_damaged_members_leave_before_the_first_one_joins() {
    let steps = steps("--voters a,b,c,d,e --down d,e --for etcd", "");
    let commands = commands(&steps);
    let before = &commands[..position(&commands, "member add")];
    assert_eq!(before.iter().filter(|command| command.contains("member remove")).count(), 2, "{commands:?}");
}

#[test]
fn a_replacement_needs_a_named_voter_and_a_working_majority() {
    for (options, input) in [
        ("--voters a,b,c --for vault", String::new()),
        ("--voters a,b,c --learners d --down d --for vault", String::new()),
        ("--voters a,b,c --outgoing a,b,d --down c --for etcd", String::new()),
        ("--down s5 --for nomad", recording("nomad-no-leader")),
    ] {
        assert_eq!(report(options, &input).get("recovery"), None, "{options}");
    }
}

#[test]
fn a_replacement_takes_the_id_from_a_list_unless_a_shell_could_misread_it() {
    let listed = steps("--down s3 --for nomad", &recording("nomad-autopilot"));
    position(&commands(&listed), "-peer-id=ba64de2c-ce50-855b-973b-e12d28392e11");

    let hostile = "a 10.0.0.1:8201 leader true\nb 10.0.0.2:8201 follower true\n$(id) 10.0.0.3:8201 follower true\n";
    let steps = steps("--down 10.0.0.3:8201 --for vault", hostile);
    assert!(commands(&steps).contains(&"vault operator raft remove-peer MEMBER_ID"), "{steps:?}");
}

#[test]
fn a_server_of_nomad_can_be_named_without_its_region() {
    let input = recording("nomad-no-leader");
    assert_eq!(report("--down s5,s6", &input), report("--down s5.global,s6.global", &input));
    position(&commands(&steps("--down s5,s6", &input)), "dfa4f76d-b896-4e4b-5c4a-168fa12fa791");

    assert!(!steps("--voters s4,s5,s6 --down s5.global,s6.global --for nomad", "").is_empty());
    assert_eq!(run("--voters a.example,b.example --down a --for consul", b"").code, Some(2));
}

#[test]
fn the_health_of_the_autopilot_of_nomad_is_a_list_of_members() {
    let whole = recording("nomad-autopilot");
    let answer = report("", &whole);
    assert_eq!((&answer["writes"], &answer["spare"]), (&json!("yes"), &json!(1)), "{answer}");

    // The other forms are built from the recording.
    let unhealthy = whole.replace("true     117", "false    117");
    assert_eq!(report("", &unhealthy)["spare"], 0);
    for end in ["35b6ac45", "10.0.0.2:4647"] {
        let cut = &whole[..whole.rfind(end).expect("the last row")];
        assert_eq!(report("", cut)["writes"], "unknown", "{cut}");
    }
}

#[test]
fn a_program_that_does_not_fit_is_refused() {
    for (options, input, words) in [
        ("--down s5,s6 --for consul", recording("nomad-no-leader"), "the list of members is from nomad"),
        ("--down s5,s6 --for vault", recording("nomad-no-leader"), "the list of members is from nomad"),
        ("--voters a,b,c --restart a --for vault", String::new(), "only etcd and consul have scripts"),
    ] {
        let ended = run(options, input.as_bytes());
        assert!(ended.code == Some(2) && ended.text().contains(words), "{options}: {}", ended.text());
    }
}

#[test]
fn the_steps_for_etcd_say_that_they_do_not_fit_k3s() {
    for options in ["--voters a,b,c --down b,c --for etcd", "--voters a,b,c --down c --for etcd"] {
        assert!(run(options, b"").text().contains("For k3s or RKE2, follow their manual"), "{options}");
    }
}

#[test]
fn no_server_of_consul_trails_a_leader_that_does_not_exist() {
    let list = "Node ID Address State Voter RaftProtocol Commit Index Trails Leader By
        a 11111111-1111-1111-1111-111111111111 10.0.0.1:8300 follower true 3 500 18446744073709551116 commits
        b 22222222-2222-2222-2222-222222222222 10.0.0.2:8300 follower true 3 0 0 commits
        c 33333333-3333-3333-3333-333333333333 10.0.0.3:8300 follower true 3 0 0 commits";
    assert!(!report("", list).to_string().contains("lacks"));

    let with_leader = list.replace("18446744073709551116", "300").replace("2:8300 follower", "2:8300 leader");
    assert!(report("", &with_leader).to_string().contains("a lacks 300 entries"));
}
