//! The reading of single lines and small files.

use raftarium_observe::{Level, Report};

const LEADS: &str = r#"{"level":"info","ts":"2025-03-11T19:18:06.113Z","logger":"raft","msg":"8e9e05c52164694d became leader at term 2"}"#;
const SLOW: &str =
    r#"{"level":"warn","ts":"2025-03-11T19:18:08.000Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"3s"}"#;

fn report(texts: &[&str]) -> Report {
    let file = |(text, name): (&&str, char)| (format!("{name}.log"), text.as_bytes().to_vec());
    super::report(&texts.iter().zip('a'..).map(file).collect::<Vec<_>>())
}

fn times(report: &Report) -> Vec<String> {
    report.events.iter().map(|event| event.line.at.clock()).collect()
}

#[test]
fn files_are_put_into_the_zone_of_the_first_one() {
    let berlin = LEADS.replace("19:18:06.113Z", "20:18:06.113+0100");
    assert_eq!(times(&report(&[&berlin, SLOW])), ["20:18:06.113", "20:18:08"]);
    assert_eq!(times(&report(&[SLOW, &berlin])), ["19:18:06.113", "19:18:08"]);
}

#[test]
fn a_panic_gets_its_time_on_the_clock_of_the_program() {
    for day in ["Mar 12", "Mär 12", "3月 12"] {
        let text = format!("{day} 03:18:06 a etcd[7]: {LEADS}\n{day} 03:18:30 a etcd[7]: panic: wrong\n");
        assert_eq!(times(&report(&[&text])), ["19:18:06.113", "19:18:30"], "{day}");
    }
}

#[test]
fn a_quotation_is_the_line_of_the_program() {
    let report = report(&[&serde_json::json!({ "log": format!("{SLOW}\n"), "stream": "stderr" }).to_string()]);
    assert_eq!(report.events[0].line.text, SLOW);
}

#[test]
fn an_error_without_a_time_is_fatal_and_no_stack_trace_is() {
    for text in [
        "Error initializing storage of type raft: failed to create fsm: failed to open bolt file: timeout",
        "==> Error starting agent: Failed to start Consul server: Failed to start RPC layer: bind: address already in use",
        "panic: freepages: failed to get all reachable pages\n\ngoroutine 1 [running]:\ngo.etcd.io/etcd/server/v3/etcdmain.Main()",
    ] {
        let report = report(&[text]);
        let levels: Vec<_> =
            report.warnings.iter().map(|warning| (warning.level, warning.count, warning.first)).collect();
        assert_eq!((levels, report.files[0].doubt()), (vec![(Level::Fatal, 1, None)], None), "{text}");
    }
}

#[test]
fn a_value_of_several_lines_belongs_to_its_message() {
    let text = "2025-08-15T03:44:31.486Z [ERROR] storage.raft: failed to commit logs:\n  error=\n  | 1 error occurred:\n  \
                | \t* write raft.db: no space left on device\n  | \n  \n";
    let report = report(&[text]);
    assert_eq!(report.files[0].lines, 1);
    assert!(report.events[0].line.text.contains("no space left on device"));
}

#[test]
fn lines_between_those_of_two_servers_have_no_writer() {
    let follows = LEADS.replace("8e9e05c52164694d became leader", "91bc3c398fb3c146 became follower");
    let reading = report(&[&[LEADS, &follows, SLOW].join("\n")]).files.remove(0);
    assert_eq!((reading.lines, reading.understood, reading.without_server), (3, 3, 1));
    assert!(reading.doubt().is_some_and(|doubt| doubt.contains("which server")));
}

#[test]
fn the_place_in_the_sources_is_no_module() {
    let line = "2025-08-15T03:44:31.486Z [WARN]  raft@v1.7.3/raft.go:265: nomad.raft: heartbeat timeout reached, starting election";
    let report = report(&[line]);
    assert_eq!((&*report.system, report.events.len()), ("Nomad", 1));
}

#[test]
fn the_error_of_a_failed_start_of_vault_follows_its_first_lines() {
    let text = "2025-08-15T03:44:31.486Z [INFO]  core: vault is unsealed\n\
                Error initializing storage of type raft: invalid database\n\
                2025-08-15T03:50:00.123Z [INFO]  proxy environment: http_proxy=\"\"\n";
    assert_eq!(report(&[text]).warnings[0].first.map(|at| at.clock()).as_deref(), Some("03:50:00.123"));
}

#[test]
fn only_cuts_before_the_last_line_raise_a_doubt() {
    let cut = &SLOW[..SLOW.len() - 8];
    let reading = |lines: [&str; 2]| report(&[&lines.join("\n")]).files.remove(0);
    assert_eq!((reading([LEADS, cut]).cut, reading([LEADS, cut]).doubt()), (1, None));
    assert!(reading([cut, LEADS]).doubt().is_some());
}

#[test]
fn other_lines_and_empty_files_raise_no_doubt() {
    let text = format!(
        "-- No entries --\nMar 11 19:18:05 a systemd[1]: Starting etcd...\nMar 11 19:18:06 a etcd[7]: {LEADS}\n"
    );
    let report = report(&[&text, "", "Dear landlord"]);
    assert!(report.files.iter().all(|reading| reading.doubt().is_none()));
    assert_eq!((report.files[0].lines, report.files[0].understood, report.servers.len()), (3, 1, 1));
}

#[test]
fn endless_prefixes_and_pieces_of_json_are_no_servers() {
    let numbered: String = (0..300).map(|number| format!("request-x{number} {SLOW}\n")).collect();
    assert_eq!(report(&[&numbered]).servers.len(), 1);
    let report = report(&[&format!("ok\":true}} {SLOW}\n\"a\":\"b\"}} {SLOW}\n")]);
    assert_eq!(report.servers.iter().map(|server| &*server.name).collect::<Vec<_>>(), ["this server"]);
}
