//! Examples of right answers. `table.rs` compares the answers of all recordings.

use raftarium_kit::Random;
use raftarium_observe::{Certainty, Code, Effect, Log, Outcome, explain};

use crate::cases::{self, Case, known, report, seconds};

#[test]
fn each_outage_gets_its_own_cause_and_two_faults_are_both_named() {
    let codes = |kind: &str| -> Vec<(Effect, Vec<Code>)> {
        let case =
            cases::recorded().iter().find(|case| case.name.starts_with("etcd-3.5") && case.kind() == kind).expect(kind);
        let outages = case.report().incidents.iter().filter(|incident| incident.effect != Effect::SomeServers);
        outages.map(|incident| (incident.effect, incident.causes.iter().map(|cause| cause.code).collect())).collect()
    };
    assert_eq!(
        codes("leader-isolated-then-quota"),
        [(Effect::NoLeader, vec![Code::Network]), (Effect::NoWrites, vec![Code::Quota])]
    );
    assert_eq!(
        codes("follower-stopped-and-follower-isolated"),
        [(Effect::NoLeader, vec![Code::Network, Code::NoMajority])]
    );
}

#[test]
fn a_fault_on_one_follower_is_not_the_whole_cause() {
    let has_kind =
        |case: &&Case| case.name.starts_with("etcd") && case.kind() == "log-damaged-follower-and-leader-frozen";
    let cases: Vec<&Case> = cases::recorded().iter().filter(has_kind).collect();
    assert!(!cases.is_empty());
    for case in cases {
        let causes = &case.report().main_incident().expect("an outage").causes;
        let codes: Vec<Code> = causes.iter().map(|cause| cause.code).collect();
        // A leader that never wakes up may as well be dead.
        let second = if case.expected["faults"][1]["to"].is_null() { Code::NoMajority } else { Code::LeaderStalled };
        assert!(codes.contains(&Code::DataLost) && codes.contains(&second), "{}: {codes:?}", case.name);
    }
}

#[test]
fn a_fault_on_a_minority_that_stops_no_write_is_no_outage() {
    let has_kind = |case: &&Case| ["old-copy", "log-damaged-follower", "wrong-gossip-key"].contains(&case.kind());
    for case in cases::recorded().iter().filter(has_kind).filter(|case| case.no_writes().next().is_none()) {
        let (report, victims) = (case.report(), case.expected["faults"][0]["victims"].as_array().expect("a list"));
        for incident in &report.incidents {
            assert_ne!(incident.effect, Effect::NoWrites, "{}", case.name);
            let is_blamed =
                incident.causes[0].certainty == Certainty::Proved && incident.causes[0].code != Code::NoFault;
            assert!(
                !is_blamed || incident.causes[0].servers.len() <= victims.len(),
                "{}: {}",
                case.name,
                incident.causes[0].text
            );
        }
    }
}

#[test]
fn one_silent_leader_has_rivals_and_no_cause() {
    let case = cases::recorded()
        .iter()
        .find(|case| case.name.starts_with("etcd-3.5") && case.kind() == "leader-frozen")
        .expect("a case");
    let leader = case.expected["files"][case.expected["faults"][0]["victims"][0].as_str().expect("a name")].as_str();
    let others: Vec<_> = case.files.iter().filter(|(name, _)| Some(&**name) != leader).cloned().collect();
    let report = report(&others);
    assert_eq!(report.cause.code, Code::NotInLog, "{}", report.text());
    let rival = report.main_incident().and_then(|main| main.rival.as_ref()).expect("a rival");
    assert!(rival.decides.starts_with("the log of "), "{rival:?}");
}

#[test]
fn slow_packets_are_never_only_called_lost() {
    let slow = Vec::from_iter(cases::recorded().iter().filter(|case| case.kind() == "latency"));
    assert!(slow.iter().any(|case| case.report().cause.code == Code::Network));
    for case in slow {
        let (report, text) = (case.report(), case.report().text().split_whitespace().collect::<Vec<_>>().join(" "));
        let admits = text.contains("or took too long") && text.contains("ping");
        assert!(report.cause.code == Code::Timeouts || admits, "{}: {text}", case.name);
    }
}

#[test]
fn an_unknown_error_leaves_it_unproved_that_nothing_is_wrong() {
    let case = cases::recorded()
        .iter()
        .find(|case| case.name.starts_with("etcd-3.5") && case.kind() == "rolling-restart")
        .expect("a case");
    assert_eq!(case.report().cause.code, Code::NoFault);
    let mut files = case.files.clone();
    let end = case.expected["end"].as_str().expect("a time");
    files[0].1.extend(
        format!(
            "{{\"level\":\"error\",\"ts\":\"{end}\",\"caller\":\"etcdserver/new.go:1\",\"msg\":\"something new\"}}\n"
        )
        .bytes(),
    );
    let report = report(&files);
    assert_eq!((report.cause.code, report.cause.certainty), (Code::NoFault, Certainty::Likely));
    assert!(report.text().contains("something new"), "{}", report.text());
}

#[test]
fn a_peer_that_ends_at_each_start_is_not_back() {
    let case = cases::recorded().iter().find(|case| case.name.ends_with("old-copy-7014")).expect("a case");
    let report = report(&case.files[..1]);
    assert!(report.cause.text.starts_with("cp-b didn't run any more"), "{}", report.text());
}

fn by_hand(name: &str) -> Case {
    cases::in_folder("").into_iter().find(|case| case.name == name).expect("a case")
}

fn one_of_two_is_back() -> Case {
    by_hand("recorded-one-of-two-is-back")
}

#[test]
fn logs_that_etcd_has_cut_off_are_named_and_no_folder_is_given_up() {
    let report = report(&by_hand("recorded-kubeadm-two-logs-cut-off").files);
    assert_eq!(report.cause.code, Code::DataLost);
    assert!(report.remedy.contains("Check that it takes a write"), "{}", report.remedy);
    assert!(report.remedy.contains("Keep all old data folders"), "{}", report.remedy);
}

#[test]
fn only_a_leader_that_lacks_applied_entries_shows_that_writes_can_be_lost() {
    let files = by_hand("recorded-kubeadm-two-logs-cut-off").files;
    let whole = report(&files);
    assert!(whole.state.contains("confirmed writes can be lost"), "{}", whole.text());
    assert!(!whole.full_text().contains("against it"), "{}", whole.full_text());

    // Only the end of the log is torn, or the server with the cut log doesn't win.
    for files in [cases::replaced(&files, "lastindex: 6,", "lastindex: 38,"), files[..2].to_vec()] {
        assert!(!report(&files).state.contains("can be lost"), "{}", report(&files).text());
    }
}

#[test]
fn a_leader_that_leaves_is_a_planned_stop() {
    let files = &cases::everyday_case("nomad-1.11.3-leader-leaves").files;
    for files in [&files[..], &files[..2], &files[1..], &files[2..]] {
        let report = report(files);
        assert!(report.cause.code == Code::NoFault && report.cause.text.contains("on purpose"), "{}", report.text());
    }
}

#[test]
fn a_follower_that_goes_quiet_after_an_election_may_have_a_leader() {
    let report = report(&cases::everyday_case("nomad-1.11.3-leader-leaves").files[..1]);
    assert_eq!(report.outcome(), Outcome::Unknown, "{}", report.text());
    assert!(report.gaps.is_empty() && !report.text().contains("raftarium advise"), "{}", report.text());
}

#[test]
fn the_logs_of_two_clusters_show_no_outage() {
    let files = &cases::everyday_case("etcd-3.5.30-two-clusters").files;
    for files in [&files[..], &files[2..4]] {
        let report = report(files);
        assert_eq!((report.outcome(), &*report.state), (Outcome::Unknown, "These logs are from 2 different clusters"));
        assert!(report.gaps.is_empty() && report.incidents.is_empty(), "{}", report.text());
    }
    assert_eq!(report(&files[..3]).outcome(), Outcome::Worked);
}

#[test]
fn advice_after_an_outage_is_about_the_servers_that_are_still_away() {
    let report = report(&one_of_two_is_back().files);
    assert!(report.remedy.starts_with("Start node-b. "), "{}", report.remedy);
    let start = report.events.iter().find(|event| (&*event.line.file, event.line.line) == ("c.log", 74));
    assert_eq!(start.expect("the start of node-c").line.at.clock(), "19:31:06.896");
}

#[test]
fn a_hidden_report_names_no_server_file_or_address() {
    let rename = |(name, bytes): (String, Vec<u8>)| (format!("node-{}.example.com.log", &name[..1]), bytes);
    let mut files: Vec<_> = one_of_two_is_back().files.into_iter().map(rename).collect();
    files.push(("letter to example.com.txt".into(), b"Dear landlord\n".into()));
    let report = report(&files);
    assert!(report.full_text().contains("letter to example.com.txt"), "{}", report.text());
    let hidden = report.without_names();
    let all = hidden.text() + &serde_json::to_string(&hidden).expect("JSON");
    assert!(all.contains("log-2:"), "{all}");
    for secret in ["node-", "example.com", "127.0.0.1", "landlord", "2601944baba3aaba"] {
        assert!(!all.contains(secret), "{secret}: {all}");
    }
}

#[test]
fn the_order_and_the_number_of_files_do_not_matter() {
    for Case { name, mut files, .. } in known() {
        let once = report(&files);
        let twice = report(&[&files[..], &files[..]].concat());
        assert_eq!((once.cause.code, once.gaps), (twice.cause.code, twice.gaps), "{name}: twice");
        files.reverse();
        assert_eq!(once.cause.code, report(&files).cause.code, "{name}: reversed");
    }
}

#[test]
fn logs_from_windows_get_the_same_answer() {
    for Case { name, files, .. } in cases::in_folder("rewritten") {
        let save = |(name, bytes): &(String, Vec<u8>)| {
            let text = String::from_utf8_lossy(bytes).replace('\n', "\r\n");
            (name.clone(), format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect())
        };
        let (plain, again) = (report(&files), report(&files.iter().map(save).collect::<Vec<_>>()));
        assert_eq!((plain.cause.text, plain.gaps), (again.cause.text, again.gaps), "{name}");
    }
}

#[test]
fn a_log_in_utf_16_without_a_mark_is_named_with_the_cause() {
    use raftarium_observe::{Files, Log, explain};

    let line = "2025-08-15T03:44:31.486Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down\n";
    let unmarked = Vec::from_iter(line.encode_utf16().flat_map(u16::to_le_bytes));
    let cause = "UTF-16 without a byte-order mark";
    let log = |name: &str, bytes: &[u8]| {
        let mut log = Log::new(name);
        log.read(bytes);
        log
    };

    assert!(Files::is_packed(&unmarked));
    let refusal = Files::default().read_member("b.log", std::io::Cursor::new(&unmarked)).expect_err("no mark");
    assert!(refusal.reason.contains(cause), "{refusal}");

    // `Log::read` can't refuse it.
    let unknown = explain(vec![log("b.log", &unmarked)]).expect_err("no mark");
    assert!(unknown.lines[0].contains(cause), "{unknown:?}");
    let report = explain(vec![log("a.log", line.as_bytes()), log("b.log", &unmarked)]).expect("one log");
    assert!(report.files[1].doubt().is_some_and(|doubt| doubt.contains(cause)));
}

#[test]
fn line_ends_change_neither_the_answer_nor_the_numbers_of_lines() {
    let files = one_of_two_is_back().files;
    for (end, piece) in [("\r", 1), ("\r", 4096), ("\r\n", 1), ("\r\r\n", 1), ("\r\r\n", 4096)] {
        let read = |(name, bytes): &(String, Vec<u8>)| {
            let mut log = Log::new(name);
            String::from_utf8_lossy(bytes)
                .replace('\n', end)
                .as_bytes()
                .chunks(piece)
                .for_each(|piece| log.read(piece));
            log
        };
        let found = explain(files.iter().map(read).collect()).expect("known logs");
        assert_eq!(found.text(), report(&files).text(), "{end:?} in pieces of {piece}");
    }
}

#[test]
#[ignore = "slow"]
fn damaged_logs_are_read_without_a_panic() {
    for (seed, case) in known().iter().enumerate() {
        let mut random = Random::new(seed as u64);
        for _ in 0..10 {
            let damaged = case.files.iter().map(|(_, bytes)| {
                let mut bytes = bytes.clone();
                for _ in 0..random.index(40) {
                    let at = random.index(bytes.len().max(1));
                    if bytes.is_empty() {
                        break;
                    }
                    match random.index(3) {
                        0 => bytes[at] = random.index(256) as u8,
                        1 => _ = bytes.drain(at..(at + random.index(200)).min(bytes.len())),
                        _ => bytes.insert(at, b'\n'),
                    }
                }
                let mut log = Log::new("damaged");
                // The pieces don't end with the lines.
                bytes.chunks(1 + random.index(300)).for_each(|piece| log.read(piece));
                log
            });
            if let Ok(report) = explain(damaged.collect()) {
                assert!(!report.text().contains('\u{1b}'), "seed {seed}");
                let _hidden = report.without_names().text();
            }
        }
    }
}

#[test]
fn a_leader_that_misses_a_majority_at_once_is_not_harmless() {
    for seed in [9005, 9008, 9009] {
        let report = cases::with_seed(seed).report();
        assert_eq!(report.cause.code, Code::NotInLog, "{}", report.text());
        assert!(report.cause.text.to_lowercase().contains("writes may have failed"), "{}", report.text());
    }
}

#[test]
fn a_restart_of_the_majority_is_never_called_all_right() {
    let cause = &cases::with_seed(9018).report().cause;
    assert!(
        cause.certainty != Certainty::Proved && cause.text.to_lowercase().contains("writes may have failed"),
        "{}",
        cause.text
    );
}

#[test]
fn a_stop_soon_after_the_first_start_is_shown_with_its_own_lines() {
    let text = cases::with_seed(23118).report().text();
    assert!(
        text.contains("stopped infra2 and infra1") && !text.contains("large packets") && !text.contains("18:35:16"),
        "{text}"
    );
}

#[test]
fn quiet_logs_of_etcd_say_what_they_would_not_show() {
    let is_quiet = |case: &&Case| case.report().cause.code == Code::NoFault && case.report().incidents.is_empty();
    let mut of_etcd = cases::recorded().iter().filter(|case| case.name.starts_with("etcd"));
    let text = of_etcd.find(is_quiet).expect("a healthy etcd").report().cause.text.clone();
    assert!(text.contains("couldn't connect"), "{text}");
}

#[test]
fn a_crash_loop_is_named() {
    for seed in [12010, 12011, 12014] {
        let cause = &cases::with_seed(seed).report().cause;
        assert!(cause.code == Code::NoMajority && cause.text.contains("soon ended again"), "{}", cause.text);
    }
}

#[test]
fn the_servers_without_tls_are_named_and_nobody_starts_a_running_one() {
    let report = cases::with_seed(12018).report();
    assert!(report.cause.text.contains("infra0, infra2 and infra4 fail, because only one end"), "{}", report.text());
    let mut steps = report.incidents.iter().flat_map(|incident| &incident.causes).flat_map(|cause| &cause.steps);
    assert!(steps.all(|step| !step.text.starts_with("Start ")), "{}", report.text());
}

#[test]
fn a_server_that_hears_of_two_elections_at_once_is_one_server() {
    let text = cases::with_seed(12007).report().text();
    assert!(!text.contains("unknown server"), "{text}");
}

#[test]
fn the_fault_before_a_needless_election_comes_first() {
    assert_eq!(cases::with_seed(12006).report().cause.code, Code::Network);
}

#[test]
fn a_pause_of_all_servers_is_no_short_outage() {
    let case = cases::with_seed(14007);
    let (began, _) = case.no_writes().next().expect("an outage");
    assert!(seconds(&case.report().incidents[0].earliest.expect("a start").to_string()) <= began);
}

#[test]
fn a_follower_that_returns_after_the_end_of_the_leaders_log_makes_no_gap() {
    assert_eq!(cases::with_seed(14155).report().gaps.len(), 1);
}

#[test]
fn a_leader_of_vault_that_never_becomes_active_takes_no_writes() {
    let report = cases::with_seed(14003).report();
    assert_eq!(report.main_incident().expect("an outage").to, None);
    assert!(!report.text().contains("The cluster has a leader."));
}

#[test]
fn an_election_without_a_failed_connection_does_not_blame_the_network() {
    let report = cases::with_seed(13153).report();
    assert_eq!(report.cause.code, Code::NotInLog, "{}", report.text());
}

#[test]
fn a_leader_that_follows_itself_has_a_wrong_address_for_another_member() {
    let mixed = report(&cases::names_swapped().files);
    assert_eq!(mixed.cause.code, Code::WrongAddress, "{}", mixed.text());
    assert_eq!(mixed.servers.iter().filter(|server| server.has_log).count(), 3);
    let remedy = &cases::with_seed(25103).report().remedy;
    assert!(remedy.contains("prod-vault-81dc"), "{remedy}");
}

#[test]
fn a_rotation_within_one_second_keeps_the_order_of_the_lines() {
    for (seed, file) in [(1129, 0), (1139, 1)] {
        let case = cases::with_seed(seed);
        let mut files = case.files.clone();
        let (_, first) = files.remove(file);
        let lines: Vec<&[u8]> = first.split_inclusive(|byte| *byte == b'\n').collect();
        files.extend([("a.log.1".to_owned(), lines[..62].concat()), ("a.log".to_owned(), lines[62..].concat())]);
        assert_eq!(report(&files).gaps[0].from, case.report().gaps[0].from, "{seed}");
    }
}

#[test]
fn a_cut_list_of_voters_does_not_shrink_the_cluster() {
    let cut = |(name, bytes): &cases::File| {
        let lines = bytes.split(|byte| *byte == b'\n').map(|line| &line[..line.len().min(140)]);
        (name.clone(), Vec::from_iter(lines).join(&b'\n'))
    };
    let text = report(&Vec::from_iter(cases::with_seed(1116).files.iter().map(cut))).text();
    assert!(text.contains("2 of 3 servers") && text.contains("is missing"), "{text}");
}

#[test]
fn a_failed_start_between_two_joined_files_belongs_to_neither() {
    let joined = cases::with_seed(9204).files.iter().flat_map(|(_, bytes)| bytes).copied().collect();
    let report = report(&[("all.log".to_owned(), joined)]);
    assert!(report.files[0].doubt().is_some_and(|doubt| doubt.contains("doesn't show which server")));
    assert!(report.warnings.iter().any(|warning| format!("{warning:?}").contains("freelist page: 0")));
}

#[test]
fn failed_writes_before_an_election_belong_to_the_outage() {
    let incident = cases::with_seed(18125).report().main_incident().expect("an outage");
    assert!(
        incident.from.zip(incident.to).is_some_and(|(from, to)| to.0 - from.0 > 20_000_000),
        "{}",
        incident.headline
    );
}

#[test]
fn the_end_of_a_leader_comes_before_the_election_at_its_return() {
    let text = &cases::with_seed(20115).report().cause.text;
    assert!(text.contains("infra4, the leader, ended without a word"), "{text}");
}

#[test]
fn a_server_that_was_removed_and_added_again_can_miss_its_leader() {
    let mut files = cases::with_seed(18108).files.clone();
    let (_, log) = files.iter_mut().find(|(name, _)| name == "host1-consul.log").expect("the log of node3");
    for second in [20, 30] {
        let line =
            "[INFO]  agent.server.raft: entering candidate state: node=\"Node at 10.69.119.65:8300 [Candidate]\"";
        log.extend(format!("    2026-12-29T01:31:{second}.100Z {line} term={second}\n").bytes());
    }
    assert!(report(&files).gaps.last().is_some_and(|gap| gap.to.is_none()));
}

#[test]
fn a_proved_fault_comes_before_the_election_at_its_end() {
    let report = cases::with_seed(20168).report();
    assert_eq!(report.cause.code, Code::Certificate, "{}", report.text());
    let mut causes = report.incidents.iter().flat_map(|incident| &incident.causes);
    assert!(causes.any(|cause| cause.code == Code::DisruptiveMember));
}

#[test]
fn an_unknown_error_of_an_earlier_run_is_listed() {
    let error = br#"{"level":"error","ts":"2026-12-26T01:40:38.096925Z","msg":"an unknown message"}"#;
    let log = cases::with_seed(1200).files[0].1.clone();
    let text = report(&[("etcd/0.log".to_owned(), error.to_vec()), ("etcd/1.log".to_owned(), log)]).text();
    assert!(text.contains("an unknown message") && !text.contains("missed its leader"), "{text}");
}

#[test]
fn a_log_that_ends_tells_a_hung_start_and_a_dead_machine() {
    for (seed, code) in [(21161, Code::CannotStart), (21101, Code::NoMajority)] {
        let report = cases::with_seed(seed).report();
        assert_eq!(report.cause.code, code, "{}", report.text());
    }
}

#[test]
fn the_link_behind_repeated_needless_elections_comes_first() {
    for seed in [16012, 16128, 21145, 21173] {
        let incident = cases::with_seed(seed).report().main_incident().expect("an outage");
        let codes = Vec::from_iter(incident.causes.iter().map(|cause| cause.code));
        assert_eq!(codes, [Code::Network, Code::DisruptiveMember], "{seed}");
    }
}

#[test]
fn a_follower_that_passes_a_newer_term_on_is_not_blamed() {
    let report = cases::with_seed(26076).report();
    assert!(report.text().contains("etcd-2 asked") && !report.text().contains("etcd-1 asked"), "{}", report.text());
}

#[test]
fn the_signal_that_ended_a_server_is_shown() {
    for (kind, line) in [("majority-quit", "SIGQUIT"), ("leader-aborted", "SIGABRT")] {
        let has_line = |case: &&Case| case.files.iter().any(|(_, bytes)| String::from_utf8_lossy(bytes).contains(line));
        let all = Vec::from_iter(cases::recorded().iter().filter(|case| case.kind() == kind).filter(has_line));
        assert!(!all.is_empty());
        for case in all {
            assert!(case.report().text().contains(line), "{}: {}", case.name, case.report().text());
        }
    }
}

#[test]
fn a_panic_that_repeats_an_explained_line_is_explained() {
    let warnings = &cases::with_seed(30121).report().warnings;
    assert!(warnings.iter().find(|one| one.text == "panic: failed to open database").expect("a panic").explained);
}

#[test]
fn lines_of_the_first_start_prove_no_later_kill() {
    let incident = cases::with_seed(30002).report().main_incident().expect("an outage");
    assert!(incident.causes[0].lines.iter().all(|quote| Some(quote.at) >= incident.from), "{incident:?}");
}

#[test]
fn a_start_that_waits_for_its_database_and_then_panics_was_not_locked_out() {
    let case = cases::everyday().into_iter().find(|case| case.name.ends_with("waits-then-panics")).expect("a case");
    let text = case.report().text();
    assert!(case.report().cause.code == Code::DataLost && !text.contains("Another process holds"), "{text}");
}
