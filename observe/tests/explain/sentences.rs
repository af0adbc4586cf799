//! Beyond its code, an answer tells the right story.

use raftarium_observe::{Certainty, Code, Effect, Level, Outcome};

use crate::cases::{Case, File, recorded, report, with_seed};

#[test]
fn the_first_sentences_leave_out_no_part_of_the_fault() {
    let cases = [
        (27091, "", "3 of 3 servers didn't run"),
        (26092, "", "soon ended again"),
        (30001, "", "2 of 3 servers don't run"),
        (30001, "", "etcd-0 and etcd-1 started and soon"),
        (30006, "", "44.4 s to 54.6 s"),
        (30129, "consul01", "3 of 5 servers don't run"),
        (30129, "consul02", "can have more voters"),
        (28044, "", "soon ended again"),
        (28052, "", "has removed alder"),
        (28050, "", "No stable leader"),
        (72105, "", "s. A defragmentation blocked"),
        (72117, "", "s. A defragmentation blocked"),
    ];
    for (seed, file, words) in cases {
        let report = report(&Vec::from_iter(with_seed(seed).files.iter().filter(|one| one.0.contains(file)).cloned()));
        let text = format!("{}. {}", report.headline, report.cause.text);
        assert!(text.contains(words), "{seed}: {text}");
    }
}

#[test]
fn one_absence_is_one_incident() {
    let effects = Vec::from_iter(with_seed(28046).report().incidents.iter().map(|incident| incident.effect));
    assert_eq!(effects, [Effect::NoLeader]);
    let alone = report(&with_seed(28044).files[1..2]);
    assert_eq!(alone.incidents.len(), 1, "{}", alone.text());
    assert!(alone.said(&alone.lines[0]).starts_with("A new start"));
}

#[test]
fn a_log_that_ends_with_a_lost_leader_says_so() {
    let frozen = recorded().iter().filter(|case| case.name.starts_with("etcd") && case.kind() == "leader-frozen");
    let mut checked = 0;
    for (name, bytes) in frozen.flat_map(|case| &case.files) {
        let log = String::from_utf8_lossy(bytes);
        let Some(end) = log.find("lost leader").and_then(|at| Some(at + log[at..].find('\n')?)) else { continue };
        let report = report(&[(name.clone(), log[..=end].into())]);
        assert!(report.outcome() == Outcome::Failed && !report.state.contains("has a leader"), "{}", report.text());
        checked += 1;
    }
    assert!(checked > 0);
}

#[test]
fn a_crash_loop_counts_all_its_victims() {
    let loops = recorded().iter().filter(|case| case.kind().contains("crash-loop"));
    let loops = Vec::from_iter(loops.filter(|case| case.report().cause.code == Code::NoMajority));
    assert!(!loops.is_empty());
    for case in loops {
        let victims = case.expected["faults"][0]["victims"].as_array().expect("a list").len();
        let text = &case.report().cause.text;
        assert!(text.starts_with(&format!("{victims} of ")) || victims == 1, "{}: {text}", case.name);
    }
}

#[test]
fn an_uncertain_start_and_a_new_start_are_called_so() {
    let report = with_seed(30006).report();
    assert!(report.text().contains("between 12:01:14.287 and 12:01:24.532"), "{}", report.text());
    assert!(report.said(&report.lines[0]).starts_with("A new start"));
}

#[test]
fn an_unknown_line_after_an_arrow_is_listed_as_an_error() {
    let change = |(name, bytes): &(String, Vec<u8>)| {
        (name.clone(), String::from_utf8_lossy(bytes).replace("Couldn't parse PEM", "some unknown words").into_bytes())
    };
    let report = report(&Vec::from_iter(with_seed(31024).files.iter().map(change)));
    let group = report.warnings.iter().find(|group| group.text.contains("some unknown words"));
    assert_eq!(group.map(|group| (group.level, group.count)), Some((Level::Error, 2)));
    assert!(report.cause.text.contains("can't start: “==> some unknown words”"), "{}", report.text());
}

#[test]
fn the_answer_names_the_servers_with_the_fault() {
    let cases = [
        (40102, "gave the program on prod-etcd-2cb0 and prod-etcd-4cda no further thread"),
        (40101, "as a voter, and it didn't answer"),
        (40103, "nomad01, nomad03 and nomad05 ran and asked for votes"),
        (40111, "node1 and node3 ran and asked for votes"),
        (40019, "Connections of nomad02 fail"),
        (42077, "as a voter, and it didn't answer"),
        (53102, "vault-1 didn't run, so the cluster had no majority of its remaining voters"),
        (53101, "can't start: “failed to open database: no locks available”"),
        (53064, "the new address 172.17.0.1:4647"),
        (56105, "under another ID"),
        (56112, "has no buffers for connections"),
        (56050, "cp-a didn't run any more"),
        (58022, "node3, the leader, stood still for 4.6 s"),
        (58028, "Another program has a port"),
        (58100, "failed to parse peers.json"),
        (58125, "limit of connections"),
        (60090, "entries that node2 had confirmed"),
        (1118, "3 writes to the disk of prod-etcd-1da1 were slow"),
        (1136, "Packets to or from node3, node2 and node1"),
        (42063, "Packets between etcd02 and the others"),
        (46053, "Packets between infra1 and the others"),
        (44059, "infra1 didn't run, so the cluster had no majority"),
        (44100, "can't run the program on prod-vault-d700 and prod-vault-cc42"),
        (44121, "started at the new address 172.17.0.1"),
        (46106, "because a certificate is for another name or address"),
        (45123, "alder can't start: “error parsing Seal configuration"),
    ];
    for (seed, words) in cases {
        let text = &with_seed(seed).report().cause.text;
        assert!(text.contains(words), "{seed}: {text}");
    }
}

#[test]
fn a_leader_that_already_misses_a_follower_can_stall() {
    let causes = &with_seed(55088).report().main_incident().expect("an outage").causes;
    assert_eq!(Vec::from_iter(causes.iter().map(|cause| cause.code)), [Code::DataLost, Code::LeaderStalled]);
}

#[test]
fn complaints_about_clients_and_gossip_hide_no_other_fault() {
    let lines = [
        "[ERROR] agent.server.rpc: rejecting RPC conn from because rpc_max_conns_per_client exceeded: conn=from=10.9.9.9:53923",
        "[ERROR] agent.server.memberlist.lan: memberlist: Failed to send ping: write udp [::]:8301->10.9.9.9:8301: sendto: no buffer space available",
    ];
    let is_text = |case: &&Case| case.files.iter().all(|file| !String::from_utf8_lossy(&file.1).contains("@level"));
    let kinds = ["leader-killed", "leader-frozen", "leader-isolated", "majority-killed"];
    let all = recorded().iter().filter(|case| case.name.starts_with("consul") && kinds.contains(&case.kind()));
    let all = Vec::from_iter(all.filter(is_text));
    assert!(all.len() > 1);
    for (case, line) in all.iter().flat_map(|case| lines.map(|line| (case, line))) {
        let add = |(name, bytes): &File| {
            let after = |old: &str| match old.split_once(" [").filter(|(time, _)| time.ends_with('Z')) {
                Some((time, _)) => format!("{old}\n{time} {line}\n"),
                None => format!("{old}\n"),
            };
            (name.clone(), String::from_iter(String::from_utf8_lossy(bytes).lines().map(after)).into_bytes())
        };
        let cause = report(&Vec::from_iter(case.files.iter().map(add))).cause;
        assert_ne!(cause.code, Code::OutOfResources, "{}: {}", case.name, cause.text);
    }
}

#[test]
fn servers_on_one_machine_share_no_address() {
    let hosts = [66, 59, 52, 45, 38].map(|host| format!("10.31.160.{host}"));
    for began_apart in [false, true] {
        let give_ports = |(place, (name, bytes)): (usize, &File)| {
            let mut text = String::from_utf8_lossy(bytes).replace("172.17.0.1:8300", &format!("172.17.0.1:83{place}0"));
            for (place, host) in hosts.iter().enumerate().filter(|_| !began_apart) {
                text = text.replace(&format!("{host}:8300"), &format!("{host}:83{place}0")).replace(host, &hosts[0]);
            }
            (name.clone(), text.into_bytes())
        };
        let cause = report(&Vec::from_iter(with_seed(44121).files.iter().enumerate().map(give_ports))).cause;
        assert!(!cause.text.contains("which another server has"), "{began_apart}: {}", cause.text);
    }
}

#[test]
fn an_unknown_error_between_running_servers_is_quoted() {
    let rename = |(name, bytes): &File| {
        let text = String::from_utf8_lossy(bytes).replace("connect: connection refused", "connect: protocol error");
        (name.clone(), text.into_bytes())
    };
    let report = report(&Vec::from_iter(with_seed(45102).files.iter().map(rename)));
    let is_quoted = report.lines.iter().any(|line| line.text.contains("protocol error"));
    assert!(report.cause.code == Code::NotInLog && is_quoted, "{}", report.text());
}

#[test]
fn an_unknown_message_comes_before_the_symptom_of_its_writer() {
    let cases = [
        (12018, &["TLS connection attempted"][..], Code::NoMajority),
        (42103, &["cannot assign requested address"], Code::NoMajority),
        (9204, &["freelist page"], Code::NoMajority),
    ];
    for (seed, known, symptom) in cases {
        let rename = |(name, bytes): &File| {
            let text = String::from_utf8_lossy(bytes).into_owned();
            (name.clone(), known.iter().fold(text, |text, words| text.replace(words, "other words")).into_bytes())
        };
        let report = report(&Vec::from_iter(with_seed(seed).files.iter().map(rename)));
        let causes = &report.main_incident().expect("an outage").causes;
        assert_eq!((report.cause.code, causes[1].code), (Code::NotInLog, symptom), "{seed}: {}", report.text());
        assert!(report.cause.text.contains("other words") && causes[1].certainty == Certainty::Likely, "{seed}");
    }
}

#[test]
fn an_unknown_error_of_a_stopped_server_leaves_the_cause_unproved() {
    let with = |line: &str| {
        let rename = |(name, bytes): &File| {
            let old = "vault: 1: exec: /var/lib/vault.new: Exec format error";
            (name.clone(), String::from_utf8_lossy(bytes).replace(old, line).into_bytes())
        };
        let cause = report(&Vec::from_iter(with_seed(44100).files.iter().map(rename))).cause;
        (cause.code, cause.certainty)
    };
    assert_eq!(with(""), (Code::NoMajority, Certainty::Proved));
    assert_ne!(with("vault.service: Failed with result 'exit-code'.").0, Code::CannotStart);
    assert_ne!(with("Killed").0, Code::CannotStart);
    assert_eq!(with("mounting the volume failed"), (Code::CannotStart, Certainty::Likely));
}

#[test]
fn servers_without_a_common_version_of_tls_are_told_so() {
    let mut all = recorded().iter().filter(|case| case.name.starts_with("nomad") && case.kind() == "sidecar-added");
    let rename = |(name, bytes): &File| {
        let error = "remote error: tls: protocol version not supported";
        (name.clone(), String::from_utf8_lossy(bytes).replace("read: connection reset by peer", error).into_bytes())
    };
    let report = report(&Vec::from_iter(all.next().expect("a case").files.iter().map(rename)));
    assert!(report.cause.code == Code::Certificate && report.remedy.contains("cipher suites"), "{}", report.text());
}

#[test]
fn failing_new_connections_rule_out_forgotten_ones() {
    let report = with_seed(46114).report();
    assert!(
        !report.cause.text.contains("New connections worked") && report.remedy.contains("route"),
        "{}",
        report.text()
    );
}

#[test]
fn a_folder_called_audit_is_no_audit_log() {
    let mut all = recorded().iter().filter(|case| case.name.starts_with("etcd") && case.kind() == "disk-full");
    let rename = |(name, bytes): &File| {
        (name.clone(), String::from_utf8_lossy(bytes).replace("/var/lib/", "/audit/").into_bytes())
    };
    let cause = report(&Vec::from_iter(all.next().expect("a case").files.iter().map(rename))).cause;
    assert!(cause.code == Code::DiskFull && !cause.text.contains("Vault"), "{}", cause.text);
}

#[test]
fn the_picture_marks_the_whole_time_in_which_a_running_server_is_not_reached() {
    let marks = &with_seed(45113).report().main_incident().expect("an outage").causes[0].marks;
    assert!(marks.len() == 5 && marks.iter().all(|mark| mark.to.0 - mark.from.0 > 9_000_000), "{marks:?}");
}

#[test]
fn a_full_audit_log_is_an_outage_and_spares_raft() {
    let report = recorded().iter().find(|case| case.kind() == "audit-disk-full").expect("a case").report();
    assert!(report.cause.text.contains("audit log") && !report.remedy.contains("Raft"), "{}", report.text());
    assert_eq!(report.main_incident().map(|main| main.effect), Some(Effect::NoWrites));
}

#[test]
fn a_stop_does_not_explain_the_time_after_the_return() {
    let hide = |(name, bytes): &File| {
        let text = String::from_utf8_lossy(bytes).replace("cannot assign", "no").replace("already in use", "unfit");
        (name.clone(), text.into_bytes())
    };
    let cause = report(&Vec::from_iter(with_seed(42114).files.iter().map(hide))).cause;
    assert_eq!(cause.code, Code::NotInLog, "{}", cause.text);
}

#[test]
fn a_quoted_message_has_no_control_character() {
    let colour = |(name, bytes): &File| {
        (name.clone(), String::from_utf8_lossy(bytes).replace(" occurred", "\\u001b[31m occurred").into_bytes())
    };
    let report = report(&Vec::from_iter(with_seed(42114).files.iter().map(colour)));
    assert!(
        report.cause.text.contains("[31m") && !report.cause.text.contains(char::is_control),
        "{}",
        report.cause.text
    );
    assert!(!report.text().contains('\u{1b}'), "{}", report.text());
}

#[test]
fn a_missing_address_for_ipv6_is_no_lack_of_ports() {
    let local = |(name, bytes): &File| {
        (name.clone(), String::from_utf8_lossy(bytes).replace("dial tcp 1", "dial tcp [::1]:1").into_bytes())
    };
    let cause = report(&Vec::from_iter(with_seed(42118).files.iter().map(local))).cause;
    assert_ne!(cause.code, Code::OutOfResources, "{}", cause.text);
}

#[test]
fn the_logs_of_another_program_are_named_and_left_out() {
    let (etcd, consul) = (with_seed(1221), with_seed(2000));
    let others = consul.files.iter().map(|(name, bytes)| (format!("consul-{name}"), bytes.clone()));
    let both = report(&Vec::from_iter(others.chain(etcd.files.clone())));
    assert_eq!((&both.system, &both.cause.text), (&etcd.report().system, &etcd.report().cause.text));
    assert_eq!((both.servers.len(), both.cause.certainty), (etcd.files.len(), Certainty::Likely));
    let doubts = both.files.iter().filter_map(|file| file.doubt());
    assert_eq!(doubts.filter(|doubt| doubt.contains("a log of Consul")).count(), consul.files.len());
}

#[test]
fn a_consul_that_never_starts_raft_is_known_by_its_banner() {
    let tail = |(name, bytes): &File| {
        let lines = Vec::from_iter(bytes.split_inclusive(|byte| *byte == b'\n'));
        (name.clone(), lines[lines.len() - 30..].concat())
    };
    let report = report(&Vec::from_iter(with_seed(72059).files.iter().map(tail)));
    assert_eq!(report.servers.len(), 3, "{}", report.text());
}

#[test]
fn the_first_step_fits_the_reason() {
    let remedy = &with_seed(72105).report().remedy;
    assert!(remedy.starts_with("Defragment one"), "{remedy}");
}

#[test]
fn a_command_with_hidden_names_says_so() {
    let report = with_seed(15169).report().clone().without_names();
    let mut steps = report.main_incident().expect("an incident").causes[0].steps.iter();
    let step = steps.find(|step| step.commands.concat().contains("raftarium advise")).expect("a command");
    assert!(step.text.contains("from the full answer"), "{}", step.text);
}

/// k3s prints the status of its etcd at each start, and then defragments. No recording has that line.
#[test]
fn an_alarm_comes_before_a_defragmentation() {
    let with_alarm = |(name, bytes): &File| {
        let log = String::from_utf8_lossy(bytes);
        let Some(end) = log.lines().find(|line| line.contains("finished defragmenting")) else {
            return (name.clone(), bytes.clone());
        };
        let time = end.split("\"ts\":").nth(1).and_then(|rest| rest.split(',').next()).expect("a time");
        let alarm =
            format!("time={time} level=warning msg=\"Errors present on etcd cluster: memberID:1 alarm:NOSPACE \"");
        (name.clone(), log.replacen(end, &format!("{alarm}\n{end}"), 1).into_bytes())
    };
    let report = report(&Vec::from_iter(with_seed(72105).files.iter().map(with_alarm)));

    assert_eq!(report.cause.code, Code::Quota, "{}", report.text());
}
