//! `advise` reads terminals as people paste them.
//!
//! `tests/outages/record-terminals.mjs` has recorded the files in `terminals` from etcd 3.4.23, Consul 1.7.3,
//! Vault 2.0.1 and Nomad 1.11.3. The tests build the other forms from these files, and say so.

use std::fs;

use serde_json::json;

use crate::advise::{report, run};
use crate::program::{here, raftarium_with};

const FORMS: [&str; 3] = ["table", "json", "simple"];

/// Each recording, with its exit code and a part of its answer.
const ANSWERS: [(&str, i32, &str); 11] = [
    ("etcd-healthy", 0, "is the leader, and 2 other servers answer.\nYou can lose any one server."),
    ("etcd-one-dead", 0, "You can't lose any server.\nStart the servers that don't run."),
    ("etcd-quota", 1, "Writes have stopped, because etcd has raised the alarm NOSPACE."),
    ("etcd-two-leaders", 1, "2 servers lead: node"),
    ("etcd-revisions-differ", 1, "The servers' data differs. At index"),
    ("consul-healthy", 0, "are alive.\nYou can lose any one server.\nThis holds only if"),
    ("consul-one-dead", 0, "node3 has failed.\nYou can't lose any server."),
    ("nomad-healthy", 0, "are alive.\nYou can lose any one server.\nThis holds only if"),
    ("nomad-one-dead", 0, "node2.global has failed.\nYou can't lose any server."),
    ("vault-healthy", 0, "are healthy.\nYou can lose any one server."),
    ("vault-one-dead", 0, "node3 is unhealthy.\nYou can't lose any server."),
];

fn terminal(name: &str) -> String {
    fs::read_to_string(here().join(format!("tests/terminals/{name}.txt"))).expect("a recording")
}

/// Returns the output of the first command with these words, without its prompt.
fn output(name: &str, command: &str) -> String {
    let text = format!("\n{}", terminal(name));
    let mut parts = text.split("\n$ ").filter_map(|part| part.split_once('\n'));

    format!("{}\n", parts.find(|(prompt, _)| prompt.contains(command)).expect("a recorded command").1)
}

/// Returns the members and their status.
fn etcd(name: &str, form: &str) -> String {
    output(name, &format!("member list -w {form}")) + &output(name, &format!("status -w {form}"))
}

fn each_line(text: &str, change: impl Fn(&str) -> String) -> String {
    text.lines().map(|line| change(line) + "\n").collect()
}

/// Rebuilds each row of a plain output from its cells.
fn each_row(text: &str, change: impl Fn(&[&str]) -> String) -> String {
    let rows: Vec<Vec<&str>> = text.lines().map(|line| line.split(", ").collect()).collect();
    rows.iter().filter(|cells| cells.len() > 5).map(|cells| change(cells) + "\n").collect()
}

/// Builds the output of `talosctl etcd members` from that of `etcdctl`.
fn talos_members(name: &str) -> String {
    let members = output(name, "member list -w simple");
    each_row(&members, |cells| format!("10.0.0.1  {}  {}", cells[0], cells[2..].join("  ")))
}

#[track_caller]
fn assert_says(input: &str, code: i32, words: &str) {
    let ended = run("", input.as_bytes());
    assert!(ended.code == Some(code) && ended.text().contains(words), "{input}\n{}", ended.text());
}

#[test]
fn whole_terminals_get_the_right_answer() {
    for (name, code, words) in ANSWERS {
        assert_says(&terminal(name), code, words);
    }
}

#[test]
fn each_form_of_the_status_is_enough() {
    for (name, code, words) in &ANSWERS[..4] {
        FORMS.iter().for_each(|form| assert_says(&etcd(name, form), *code, words));
    }
    for command in ["autopilot state", "autopilot state -format=json"] {
        assert_says(&output("vault-one-dead", command), 0, "You can't lose any server.");
        assert_eq!(report("", &output("vault-healthy", command))["writes"], "yes");
    }
}

#[test]
fn the_way_of_pasting_changes_no_answer() {
    let banner = "Defaulted container \"etcd\" out of: etcd, metrics\n[sudo] password for ada: \n[ada@one ~]$ sudo ";
    let warning = "\n{\"level\":\"warn\",\"msg\":\"retrying\"}\nW0101 12:00:00.1 slow, retrying\n|";

    for (name, ..) in ANSWERS {
        let text = terminal(name);
        let answer = report("", &text);
        for changed in [
            text.replace("$ ", banner),
            text.replace('\n', "\r\r\n"),
            text.replace(' ', "\u{a0}"),
            text.replace("\n|", warning),
            text.replace('\n', "\n\n"),
            text.repeat(2),
            format!("We see this, and don't know why:\n```console\n{text}```\nThanks!"),
            each_line(&text, |line| format!("\u{1b}]0;ada@one\u{7}\u{1b}[1;32m{line}\u{1b}[0m")),
            each_line(&text, |line| line.split_whitespace().collect::<Vec<_>>().join(" ")),
            each_line(&text, |line| format!("> {line}")),
        ] {
            assert_eq!(report("", &changed), answer, "{changed}");
        }
    }
}

#[test]
fn lines_that_a_narrow_window_has_wrapped_are_joined() {
    for (name, ..) in &ANSWERS[..5] {
        for (form, width) in FORMS.into_iter().flat_map(|form| [(form, 72), (form, 80), (form, 100)]) {
            let text = etcd(name, form);
            let wrapped = each_line(&text, |line| {
                line.as_bytes().chunks(width).map(String::from_utf8_lossy).collect::<Vec<_>>().join("\n")
            });
            assert_eq!(report("", &wrapped), report("", &text), "{wrapped}");
        }
    }
}

#[test]
fn a_cut_row_is_never_skipped() {
    let pretty = serde_json::from_str::<serde_json::Value>(&output("etcd-two-leaders", "status -w json"));
    let pretty = output("etcd-two-leaders", "member list") + &format!("{:#}", pretty.expect("JSON"));
    let texts = FORMS.map(|form| etcd("etcd-two-leaders", form));

    for text in texts.iter().chain([&pretty, &output("nomad-healthy", "list-peers")]) {
        let text = text.trim_end_matches(['\n', '+', '-']);
        assert_says(&text[..text.len() - 24], 3, "is cut or changed");
    }

    let state = output("vault-healthy", "autopilot state");
    assert_says(&state[..state.rfind("Name:").expect("a server")], 4, "the output ends before the state of node3");
}

#[test]
fn contradictions_are_named_and_get_no_plan() {
    // etcd refuses to add a member at a taken address, so this list is built.
    let members = output("etcd-healthy", "member list -w simple");
    let stale = each_row(&members, |cells| format!("{}, {}", &cells[0][1..], cells[1..].join(", ")));
    let shorter = members.split_once('\n').expect("a row").1;
    let peers = output("vault-healthy", "list-peers");
    let alone = |name: &str| format!("Node Address State Voter\n{name} {name}:8201 leader true\n");

    for (input, words) in [
        (terminal("etcd-two-leaders"), "2 servers lead"),
        (terminal("etcd-revisions-differ"), "they have different revisions: node1 has"),
        (members.clone() + &stale, "2 members have the address 127.0.0.1:"),
        (members.clone() + shorter, "The lists of members disagree about node"),
        (peers + &alone("node3"), "2 servers lead: node1 and node3."),
        (alone("node3") + &alone("node4"), "2 servers lead: node3 and node4."),
    ] {
        assert_says(&input, 1, words);
        let answer = report("--want new", &input);
        assert_eq!((&answer["writes"], &answer["steps"]), (&json!("unknown"), &json!([])), "{answer}");
        assert!(answer["remedy_steps"].is_null(), "{answer}");
    }
    assert_says(&output("etcd-two-leaders", "status -w table"), 1, "2 servers lead: http");
    assert_eq!(report("--down node1,node2", &(members.clone() + shorter)).get("recovery"), None);
}

#[test]
fn alarms_get_the_remedy_of_explain() {
    let input = terminal("etcd-quota");
    let command = report("", &input)["remedy_steps"][0]["commands"][0].to_string();

    assert!(command.contains("--endpoints=http://127.0.0.1:28701 alarm list"), "{command}");
    assert_says(&input, 1, "alarm disarm");
}

#[test]
fn without_the_voters_or_on_talos_an_alarm_gets_one_check_and_the_manual() {
    let status = output("etcd-quota", "status -w table");
    let talos = format!("{}10.0.0.1  24b471932a5c6925  CORRUPT\n", talos_members("etcd-quota"));

    for (input, manual) in [
        (output("etcd-quota", "alarm list -w simple"), "\"Maintenance\" in the manual of etcd"),
        (status.replace("NOSPACE", "CORRUPT"), "\"Data Corruption\" in the manual of etcd"),
        (status, "\"Maintenance\" in the manual of etcd"),
        (talos, "in the manual of Talos"),
    ] {
        let answer = report("", &input);
        let steps = answer["remedy_steps"].as_array().expect("steps");
        let commands: usize = steps.iter().filter_map(|step| step["commands"].as_array()).map(Vec::len).sum();
        assert!(commands == 1 && steps.iter().all(|step| step["loses"].is_null()), "{answer}");
        assert_says(&input, 1, manual);
    }

    let lost = report("--down node1,node2", &talos_members("etcd-quota"));
    assert!(lost["recovery_steps"].is_null() && lost["recovery"].to_string().contains("manual of Talos"), "{lost}");
}

#[test]
fn an_alarm_is_over_if_it_was_disarmed_and_a_newer_output_lacks_it() {
    let alarms = output("etcd-quota", "alarm list -w simple");
    let (members, status) =
        (output("etcd-healthy", "member list -w simple"), output("etcd-healthy", "status -w table"));
    let disarmed = format!("{members}$ etcdctl alarm list\n{alarms}$ etcdctl alarm disarm\n{alarms}");

    assert_says(&disarmed, 1, "NOSPACE");
    assert_says(
        &format!("{members}{alarms}$ etcdctl alarm disarm\nError: context deadline exceeded\n{status}"),
        1,
        "NOSPACE",
    );
    assert_says(&format!("{disarmed}{status}"), 0, "You can lose any one server");
    assert_says(&format!("{disarmed}$ etcdctl alarm list\n{alarms}{status}"), 1, "NOSPACE");
}

#[test]
fn members_at_one_address_get_steps_after_the_operator_has_named_the_dead_ones() {
    let row =
        |id: &str, host: u8| format!("{id}, started, n{host}, http://10.0.0.{host}:2380, http://10.0.0.{host}:2379\n");
    let one_stale = [row("a1", 1), row("a2", 1), row("b1", 2), row("c1", 3)].concat();
    let most_stale = [row("a1", 1), row("a2", 1), row("a3", 1)].concat();

    assert_eq!(report("--want a1,b1,c1 --down a2", &one_stale)["steps"], json!(["remove a2"]));
    assert_eq!(report("--want a2,b1,c1 --down a2", &one_stale)["steps"], json!([]));
    assert_eq!(report("--want a1 --down a2", &most_stale).get("recovery"), None);

    let steps = &report("--want a1 --down a2,a3", &most_stale)["recovery_steps"];
    assert!(steps[0]["text"].as_str().is_some_and(|text| text.starts_with("Check that")), "{steps}");
}

#[test]
fn the_newest_output_of_a_command_counts() {
    for form in FORMS {
        let (healthy, one_dead) = (etcd("etcd-healthy", form), etcd("etcd-one-dead", form));
        let without_warnings: String = one_dead.split_inclusive('\n').filter(|line| !line.contains("Failed")).collect();

        assert_says(&(healthy.clone() + &without_warnings), 0, "node3 is missing from the answers.");
        assert_says(&(one_dead + &healthy), 0, "You can lose any one server.");
    }

    let later = output("etcd-one-dead", "status -w table");
    assert_says(&(terminal("etcd-healthy") + &later), 0, "node3 doesn't answer.");

    // The operator asks each server in its own container.
    let status = output("etcd-healthy", "status -w simple");
    let each =
        each_row(&status, |cells| format!("# etcdctl endpoint status\n127.0.0.1:2379, {}", cells[1..].join(", ")));
    assert_says(&(output("etcd-healthy", "member list") + &each), 0, "You can lose any one server.");
    assert_says(&each, 0, "is the leader, and 2 other servers answer.");
    let checks = output("etcd-one-dead", "health -w json");
    assert_eq!(report("", &(output("etcd-healthy", "member list") + &each + &checks))["spare"], 0);

    let failed = each_row(&status, |cells| format!("Failed to get the status of endpoint {} (timeout)", cells[0]));
    assert_says(&(etcd("etcd-healthy", "simple") + &failed), 4, "all checks have failed");
}

#[test]
fn each_output_alone_gets_a_first_sentence_about_its_rows() {
    // The forms with a change are built.
    let status = |name: &str| output(name, "status -w simple").replace("http://127.0.0.1:2870", "n:");
    let row = |id: u8, rest: &str| format!("n:{id}, {id}0b471932a5c6925, 3.5.30, 20 kB, {rest}\n");
    let (leader, follower) = (row(1, "true, false, 2, 9, 9, "), row(2, "false, false, 2, 9, 9, "));
    let lonely = row(3, "false, false, 2, 9, 9, etcdserver: no leader");
    let silent = |id: u8| format!("Failed to get the status of endpoint n:{id} (context deadline exceeded)\n");
    let health = |name: &str| output(name, "health -w table").replace("http://127.0.0.1:2870", "n:");
    let nomad = output("nomad-one-dead", "server members");
    let consul = output("consul-one-dead", "consul members");
    let client = "web  10.0.0.9:8301  failed  client  1.7.3  2  dc1  <default>\n";
    let region = |leads: bool| format!("x.eu  10.1.0.1  4648  alive  {leads}  3  1.11.3  dc1  eu\n");

    for (input, code, writes, first) in [
        (leader.clone() + &follower, 0, "yes", "n:1 is the leader, and n:2 answers."),
        (status("etcd-one-dead"), 0, "yes", "n:2 is the leader, n:1 answers, and n:3 doesn't answer."),
        (format!("{leader}{follower}{lonely}"), 0, "yes", "n:1 is the leader, n:2 answers, and n:3 has no leader."),
        (leader.clone(), 4, "unknown", "n:1 is the leader."),
        (follower, 4, "unknown", "n:2 answers."),
        (leader + &silent(2) + &lonely, 4, "unknown", "n:1 is the leader, n:3 has no leader, and n:2 doesn't answer."),
        (silent(1) + &silent(2) + &lonely, 1, "no", "n:3 has no leader, and n:1 and n:2 don't answer."),
        (silent(1), 4, "unknown", "n:1 doesn't answer."),
        (health("etcd-one-dead"), 0, "if_no_alarm", "2 endpoints are healthy, and n:3 is unhealthy."),
        // This cluster takes no writes.
        (health("etcd-quota"), 0, "if_no_alarm", "3 endpoints are healthy."),
        (consul.clone() + client, 4, "unknown", "2 servers are alive, and node3 has failed."),
        (client.to_owned(), 4, "unknown", "The list has clients, but no server."),
        (nomad.clone(), 0, "yes", "node3.global is the leader, node1.global is alive, and node2.global has failed."),
        (consul + &nomad, 0, "yes", "node3.global is the leader, node1.global is alive, and node2.global has"),
        (
            nomad.replace("alive   false", "failed  false"),
            4,
            "unknown",
            "node3.global is the leader, and node1.global and node2.global have failed.",
        ),
        (
            output("nomad-healthy", "server members").replace("true ", "false"),
            1,
            "no",
            "3 servers are alive, and no server is the leader.",
        ),
        (nomad.clone() + &region(true), 0, "yes", "node3.global and x.eu are the leaders of their regions, "),
        (nomad + &region(false), 1, "no", "node3.global is the leader, 2 other servers are alive, node2.global has"),
        (output("etcd-healthy", "member list"), 0, "if_all_run", "The list has 3 voters (node1, node3 and node2)."),
        (
            output("vault-healthy", "list-peers"),
            0,
            "if_all_run",
            "The list has 3 voters (node1, node2 and node3), and node1 is the leader.",
        ),
    ] {
        let ended = run("", input.as_bytes());
        assert!(ended.code == Some(code) && ended.stdout.starts_with(first), "{input}\n{}", ended.text());
        assert_eq!(report("", &input)["writes"], writes, "{input}");
    }
}

#[test]
fn a_plan_needs_the_list_of_members() {
    let failed = "n:1 is unhealthy: failed to commit proposal\nn:2 is unhealthy: failed to commit proposal\n\
                  n:3 is healthy: successfully committed proposal\n";

    for (options, input, command) in [
        ("--replace node3", &*output("etcd-healthy", "status -w json"), "`etcdctl member list -w json`"),
        ("--down n:1,n:2", failed, "`etcdctl member list -w json`"),
        ("--restart node1", &output("consul-healthy", "consul members"), "`consul operator raft list-peers -stale`"),
        ("--want a,b,c", &output("nomad-healthy", "server members"), "`nomad operator raft list-peers -stale`"),
    ] {
        let answer = report(options, input);
        assert!(answer["error"].as_str().is_some_and(|error| error.contains(command)), "{options}: {answer}");
        assert_eq!((&answer["steps"], answer.get("recovery")), (&json!([]), None), "{options}");
        assert_eq!(run(options, input.as_bytes()).code, Some(4), "{options}");
    }

    let status = output("etcd-healthy", "status -w json");
    let rehearsed = raftarium_with(here(), &["rehearse", "--replace", "node3"], status.as_bytes());
    assert!(rehearsed.code == Some(4) && rehearsed.stdout.contains("needs the list"), "{}", rehearsed.text());
}

#[test]
fn advise_sends_a_log_to_explain() {
    let slow = r#"{"level":"warn","ts":"2026-12-21T19:33:12.000Z","msg":"apply request took too long","took":"1.2s"}"#;
    let log = fs::read_to_string(here().join("../static/outages/node-a.log")).expect("an example");

    assert_says(&format!("{log}{slow}\n"), 3, "give it to `raftarium explain`");
    assert_says(&format!("{slow}\netcd-0 {slow}\n{}", terminal("etcd-healthy")), 0, "You can lose any one server.");
}

#[test]
fn each_form_is_enough_without_a_list() {
    for form in FORMS {
        assert_says(&output("etcd-healthy", &format!("status -w {form}")), 0, "leader, and 2 other servers answer.");
        assert_says(&output("etcd-one-dead", &format!("health -w {form}")), 0, "2 endpoints are healthy, and http");
    }
    for form in ["json", "simple"] {
        let alarms = output("etcd-quota", &format!("alarm list -w {form}"));
        assert_says(&alarms, 1, "NOSPACE");
        assert_says(&(etcd("etcd-healthy", form) + &alarms), 1, "NOSPACE");
    }
}

#[test]
fn one_good_endpoint_of_a_member_is_enough() {
    // Each member's second address fails its check.
    let members = output("etcd-healthy", "member list -w simple");
    let second = |cells: &[&str]| cells[4].split(',').nth(1).expect("two addresses").to_owned();
    let failed = each_row(&members, |cells| format!("{} is unhealthy: failed to commit proposal", second(cells)));

    assert_says(&(terminal("etcd-healthy") + &failed), 0, "You can lose any one server.");
}

#[test]
fn the_columns_of_talos_and_of_older_versions_are_read() {
    // These forms are built from the rows of etcd 3.4.
    for (name, code, words) in [ANSWERS[0], ANSWERS[1], ANSWERS[3]] {
        let (members, status) = (output(name, "member list -w simple"), output(name, "status -w simple"));
        let old_members = each_row(&members, |cells| cells[..5].join(", "));
        let old_status = each_row(&status, |cells| [&cells[..5], &cells[6..8]].concat().join(", "));
        assert_says(&(old_members + &old_status), code, words);

        let mut leaders = status.lines().filter(|line| line.contains("true")).flat_map(|line| line.split(", ").nth(1));
        let leader = leaders.next().expect("a leader");
        let talos_status = each_row(&status, |cells| {
            let leader = if cells[4] == "true" { cells[1] } else { leader };
            let (id, term, index) = (cells[1], cells[6], cells[7]);
            format!("10.0.0.1  {id:0>16}  20 kB  16 kB (80.00%)  {leader}  {index}  {term}  {index}  false  3.6.4")
        });
        assert_says(&(talos_members(name) + &talos_status), code, words);
    }
}

#[test]
fn explain_sends_a_status_to_advise() {
    let explain = |text: &str| raftarium_with(here(), &["explain", "-"], text.as_bytes());
    let files = ["tests/lists", "tests/terminals"].map(|folder| fs::read_dir(here().join(folder)).expect("a folder"));
    let texts = files.into_iter().flatten().map(|file| fs::read_to_string(file.expect("a file").path()).expect("text"));
    let of_etcd =
        ["status", "health"].map(|kind| FORMS.map(|form| output("etcd-one-dead", &format!("{kind} -w {form}"))));
    let others = [
        output("etcd-quota", "alarm list -w json"),
        output("etcd-quota", "alarm list -w simple"),
        output("consul-healthy", "consul members"),
        output("nomad-healthy", "server members"),
        output("vault-healthy", "list-peers"),
        output("vault-healthy", "state"),
    ];

    for text in texts.chain(of_etcd.into_iter().flatten()).chain(others) {
        let ended = explain(&text);
        assert!(ended.code == Some(3) && ended.text().contains("`raftarium advise`"), "{text}\n{}", ended.text());
    }

    // A start script prints the members into the server's log.
    let log = fs::read_to_string(here().join("../static/outages/node-a.log")).expect("an example");
    assert_eq!(explain(&(output("etcd-healthy", "member list") + &log)).code, explain(&log).code);
}

#[test]
fn explain_reads_a_pipe_without_a_dash() {
    let log = fs::read(here().join("../static/outages/node-a.log")).expect("an example");
    let (piped, dashed) = (raftarium_with(here(), &["explain"], &log), raftarium_with(here(), &["explain", "-"], &log));

    assert_eq!((piped.code, &piped.stdout), (dashed.code, &dashed.stdout));
    assert_eq!(raftarium_with(here(), &["explain"], b"").code, Some(2));
}

/// Builds the members and the status of an etcd. Each server has its flags "is leader" and "is learner", and its index.
fn built_etcd(servers: &[(bool, bool, u64)]) -> String {
    let (mut members, mut statuses) = (String::new(), String::new());
    for ((leads, learns, index), n) in servers.iter().zip(1..) {
        let (id, host) = (format!("{n}00000000000000a"), format!("http://192.0.2.{n}"));
        members += &format!("{id}, started, node{n}, {host}:2380, {host}:2379, {learns}\n");
        statuses += &format!("{host}:2379, {id}, 3.5.21, 20 kB, {leads}, {learns}, 2, {index}, {index}, \n");
    }
    members + &statuses
}

#[test]
fn writes_between_the_questions_of_etcdctl_are_no_lag_of_the_leader() {
    let leader_first = built_etcd(&[(true, false, 1000), (false, false, 1200), (false, false, 1400)]);
    assert!(!run("", leader_first.as_bytes()).text().contains("lacks"));

    let leader_last = built_etcd(&[(false, false, 1000), (false, false, 1200), (true, false, 1400)]);
    assert_says(&leader_last, 0, "the lag may only come from the writes in between");
}

#[test]
fn a_learner_that_refuses_the_health_check_runs() {
    let rows = built_etcd(&[(true, false, 9), (false, false, 9), (false, false, 9), (false, true, 9)]);
    for error in ["etcdserver: rpc not supported for learner", "context deadline exceeded"] {
        let input = format!("{rows}http://192.0.2.4:2379 is unhealthy: failed to commit proposal: {error}\n");
        assert_says(&input, 0, "node1 is the leader, and 3 other servers answer.");
    }
}

#[test]
fn a_command_that_fails_without_a_leader_counts() {
    let error = "Error getting peers: Unexpected response code: 500 (No cluster leader)\n";
    let (members, peers) = (output("consul-healthy", "consul members"), output("consul-healthy", "list-peers"));

    assert_says(&format!("{members}{error}"), 1, "no server is the leader");
    assert_says(&format!("{error}{members}"), 1, "no server is the leader");
    assert_says(&format!("{peers}{error}"), 4, "disagree about the leader");
    assert_says(&format!("{error}{peers}"), 0, "You can lose any one server");

    let list = output("etcd-healthy", "member list -w simple");
    assert_says(&format!("{list}Error: etcdserver: no leader\n"), 1, "no server is the leader");
}

#[test]
fn a_huge_input_is_refused_before_it_is_read_whole() {
    assert_says(&"x".repeat(33_000_000), 3, "more than 16000000 bytes");
}
