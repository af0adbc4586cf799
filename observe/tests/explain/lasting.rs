//! An incident lasts until its server is back, or has been removed. `Logs` constructs lines in the forms of etcd 3.5.

use raftarium_observe::{Code, Report};

use crate::cases::{everyday_case, report, with_seed};

const IDS: [&str; 4] = ["a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2", "c3c3c3c3c3c3c3c3", "d4d4d4d4d4d4d4d4"];
const NAMES: [&str; 4] = ["a", "b", "c", "d"];
const A: usize = 0;
const B: usize = 1;
const C: usize = 2;
const D: usize = 3;

/// The logs of a cluster. Times are seconds after 9 o'clock.
#[derive(Default)]
struct Logs([String; 4]);

impl Logs {
    /// Returns a cluster in which c leads a and b.
    fn started() -> Self {
        let mut logs = Self::default();
        for server in [A, B, C] {
            logs.start(server, 0, &[A, B, C]);
        }
        logs.elect(1, 2, &[A, B, C]);
        logs
    }

    /// `fields` begins with a comma.
    fn write(&mut self, server: usize, at: u32, level: &str, message: &str, fields: &str) {
        let time = format!("2026-05-04T{:02}:{:02}:{:02}.100Z", 9 + at / 3600, at / 60 % 60, at % 60);
        self.0[server] += &format!(
            "{{\"level\":\"{level}\",\"ts\":\"{time}\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"{message}\"{fields}}}\n"
        );
    }

    fn start(&mut self, server: usize, at: u32, voters: &[usize]) {
        let (name, url) = (NAMES[server], format!("http://192.0.2.{}", server + 1));
        let settings = format!(
            r#","etcd-version":"3.5.16","name":"{name}","data-dir":"/data","initial-advertise-peer-urls":["{url}:2380"]"#
        );
        self.write(server, at, "info", "starting an etcd server", &settings);
        self.write(server, at, "info", &format!("{} became follower at term 1", IDS[server]), "");
        self.list(server, at, voters);
    }

    fn list(&mut self, server: usize, at: u32, voters: &[usize]) {
        let numbers = voters.iter().map(|voter| u64::from_str_radix(IDS[*voter], 16).expect("an ID").to_string());
        let list = format!("{} switched to configuration voters=({})", IDS[server], Vec::from_iter(numbers).join(" "));
        self.write(server, at, "info", &list, "");
    }

    /// Lets c win an election.
    fn elect(&mut self, at: u32, term: u32, servers: &[usize]) {
        self.write(C, at, "info", &format!("{} became leader at term {term}", IDS[C]), "");
        for &server in servers {
            self.follow(server, at, term);
        }
    }

    fn follow(&mut self, server: usize, at: u32, term: u32) {
        let message = format!("raft.node: {} elected leader {} at term {term}", IDS[server], IDS[C]);
        self.write(server, at, "info", &message, "");
    }

    fn lose_majority(&mut self, at: u32, term: u32) {
        let id = IDS[C];
        self.write(C, at, "warn", &format!("{id} stepped down to follower since quorum is not active"), "");
        self.write(C, at, "info", &format!("{id} became follower at term {term}"), "");
        self.write(C, at + 1, "info", &format!("{id} is starting a new election at term {term}"), "");
    }

    /// Lets c miss a server for ten seconds.
    fn miss(&mut self, server: usize, at: u32) {
        let (id, host) = (IDS[server], server + 1);
        let fields =
            format!(r#","remote-peer-id":"{id}","error":"dial tcp 192.0.2.{host}:2380: connect: connection refused""#);
        for at in [at, at + 5, at + 10] {
            self.write(C, at, "warn", "prober detected unhealthy status", &fields);
        }
    }

    fn stop(&mut self, server: usize, at: u32) {
        self.write(server, at, "info", "received signal; shutting down", r#","signal":"terminated""#);
    }

    fn fill_disk(&mut self, server: usize, at: u32) {
        self.write(server, at, "warn", "failed to save snapshot", r#","error":"write /data: no space left on device""#);
    }

    fn report(&self) -> Report {
        let files = NAMES.iter().zip(&self.0).filter(|(_, log)| !log.is_empty());
        report(&Vec::from_iter(files.map(|(name, log)| (format!("{name}.log"), log.clone().into_bytes()))))
    }
}

#[test]
fn a_fault_lasts_until_its_server_works_again() {
    for (is_back, code) in [(false, Code::DiskFull), (true, Code::NotInLog)] {
        let mut logs = Logs::started();
        logs.fill_disk(B, 100);
        if is_back {
            logs.follow(B, 200, 2);
        }
        logs.miss(B, 700);

        let report = logs.report();
        assert_eq!(report.cause.code, code, "{}", report.full_text());
        assert!(report.main_incident().is_some_and(|main| main.lasts), "{}", report.full_text());
    }
}

#[test]
fn a_fault_on_a_majority_comes_before_the_outage_that_follows() {
    let mut logs = Logs::started();
    logs.fill_disk(A, 100);
    logs.fill_disk(B, 100);
    logs.lose_majority(700, 2);
    logs.miss(A, 702);
    logs.miss(B, 713);

    let report = logs.report();
    assert!(report.cause.code == Code::DiskFull && report.state.contains("no leader"), "{}", report.full_text());
}

#[test]
fn a_stop_lasts_until_its_server_runs_again() {
    let mut logs = Logs::started();
    logs.stop(B, 100);
    logs.start(B, 130, &[A, B, C]);
    logs.follow(B, 131, 2);
    logs.stop(A, 200);
    logs.miss(A, 700);

    let report = logs.report();
    assert!(report.cause.text.starts_with("Somebody stopped a "), "{}", report.full_text());
    assert!(report.state.ends_with("but a is down"), "{}", report.full_text());
    for text in [report.text(), report.full_text()] {
        assert!(text.contains("1. Start a. "), "{text}");
    }
}

#[test]
fn a_replaced_server_is_no_member_and_a_stopped_one_starts_first() {
    let mut logs = Logs::started();
    for server in [B, C] {
        logs.write(server, 100, "info", "removed member", &format!(r#","removed-remote-peer-id":"{}""#, IDS[A]));
        logs.list(server, 110, &[B, C, D]);
    }
    logs.write(
        A,
        100,
        "warn",
        "server error",
        r#","error":"the member has been permanently removed from the cluster""#,
    );
    logs.start(D, 111, &[B, C, D]);
    logs.follow(D, 112, 2);
    logs.write(B, 300, "fatal", "discovery failed", r#","error":"walpb: crc mismatch""#);
    logs.miss(B, 301);
    assert!(logs.report().remedy.contains("--voters b,c,d --down b "), "{}", logs.report().full_text());

    logs.lose_majority(400, 2);
    logs.miss(D, 402);
    logs.miss(B, 413);
    let report = logs.report();
    assert!(
        report.remedy.starts_with("Start d. ") && report.remedy.contains("--voters b,c,d --down b "),
        "{}",
        report.full_text()
    );
    assert!(!report.remedy.contains(" a,"), "{}", report.full_text());

    let end_of = |name: &str| Some(report.servers.iter().find(|lane| lane.name == name)?.stretches.last()?.to);
    assert!(end_of("a").is_some_and(|end| end.clock().starts_with("09:01:40")), "{}", report.full_text());
}

#[test]
fn all_outages_are_counted_although_only_the_longest_get_a_cause() {
    let mut logs = Logs::started();
    for outage in 0..150 {
        logs.lose_majority(100 * outage + 100, outage + 2);
        logs.elect(100 * outage + 105, outage + 3, &[A, B, C]);
    }

    assert!(logs.report().state.starts_with("After 150 outages"), "{}", logs.report().state);
}

#[test]
fn a_failed_lookup_at_the_start_is_no_wrong_address() {
    let lookup = r#"(failed to resolve \"http://a.example:2380\" (lookup a.example: no such host))"#;
    for error in [
        format!("failed to resolve http://a.example:2380 to match --initial-cluster=a=http://a.example:2380 {lookup}"),
        format!("error validating peerURLs: unmatched member while checking PeerURLs {lookup}"),
    ] {
        let mut logs = Logs::default();
        logs.write(A, 0, "fatal", "discovery failed", &format!(r#","error":"{error}""#));
        assert_eq!(logs.report().cause.code, Code::NameResolution, "{error}");
    }
}

/// These lines have the form of Consul.
#[test]
fn candidates_beside_a_quiet_majority_do_not_speak_for_the_cluster() {
    let log = |name: &str, message: &str| {
        let lines =
            [10, 20].map(|second| format!("2026-05-04T09:00:{second}.100Z [WARN]  agent.server.raft: {message}\n"));
        (format!("{name}.log"), lines.concat().into_bytes())
    };
    let candidates = ["a", "b"].map(|name| log(name, "Election timeout reached, restarting election"));
    let voters = ["c", "d", "e"]
        .map(|name| log(name, "rejecting vote request since node is not in configuration: from=192.0.2.1:8300"));

    for (count, end) in [(1, ", a has no leader"), (2, ", a and b have no leader")] {
        let state = report(&[&candidates[..count], &voters].concat()).state;
        assert!(state.ends_with(end), "{state}");
    }
}

#[test]
fn a_server_that_stays_away_does_not_hide_the_cause_of_an_outage() {
    // The log is that of a leader. In the first two, a follower stays dead. In the last, the leader is stopped later.
    let cases = [
        (with_seed(3044), "prod-nomad-de60.log", Code::LeaderStalled),
        (with_seed(9006), "host3-vault.log", Code::LeaderStalled),
        (everyday_case("consul-1.7.3-outages-then-shutdown"), "dugong-c.log", Code::NoMajority),
    ];
    for (case, log, code) in cases {
        let report = report(&Vec::from_iter(case.files.iter().filter(|(name, _)| name == log).cloned()));
        assert_eq!(report.cause.code, code, "{}", report.text());
    }
}
