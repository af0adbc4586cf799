//! Errors that no logger wrote have no level, and are listed all the same. Other lines without a level are only counted.

use raftarium_observe::{Certainty, Code, Report};

use crate::cases::{File, recorded, report, with_seed};

/// Returns the answer for a rolling restart whose first log ends with this line.
fn with(line: &str) -> Report {
    let mut all =
        recorded().iter().filter(|case| case.name.starts_with("etcd-3.5") && case.kind() == "rolling-restart");
    let mut files = all.find(|case| case.report().cause.certainty == Certainty::Proved).expect("a case").files.clone();
    files[0].1.extend(format!("{line}\n").bytes());
    report(&files)
}

#[test]
fn an_error_without_a_level_is_listed_and_rules_out_that_nothing_is_wrong() {
    for line in [
        "runtime/cgo: pthread_create failed: Resource temporarily unavailable",
        "SIGILL: illegal instruction",
        "Aborted",
        "File size limit exceeded",
        "exited with code 137",
        "Out of memory",
        "goroutine leak: failed to stop",
        "server.go:42 failed to bind",
        "os.Open(db): permission denied (13)",
        "SIGSEGV: segmentation violation",
        "Segmentation fault (core dumped)",
        "exec /usr/local/bin/etcd: exec format error",
        "etcd: error while loading shared libraries: libc.so.6: cannot open shared object file",
        "/entrypoint.sh: line 4: etcd: command not found",
        "chown: changing ownership of '/var/lib/etcd': Operation not permitted",
        "etcd.service: Failed with result 'oom-kill'.",
        "etcd.service: Main process exited, code=killed, status=9/KILL",
    ] {
        let report = with(line);
        assert!(report.warnings.iter().any(|group| group.example.text == line), "{line}: {}", report.text());
        assert_ne!(report.cause.code, Code::NoFault, "{line}");
    }
}

#[test]
fn a_flood_of_harmless_warnings_hides_no_other_one() {
    let word = |number: u32| String::from_iter([1, 26].map(|unit| char::from(b'a' + (number / unit % 26) as u8)));
    let warning = |text: &str| format!("WARNING: 2026/12/30 23:07:45 {text}\n");
    let flood = String::from_iter((0..600).map(|number| warning(&format!("transport: odd {}", word(number)))));
    let report = with(&(flood + &warning("the pool is small")));
    assert_eq!(report.warnings[0].text, "the pool is small");
}

#[test]
fn stacks_prompts_scripts_and_notices_of_other_tools_are_no_faults() {
    for line in [
        "github.com/hashicorp/nomad/nomad.(*Server).reapFailedEvaluations(0xc000, 0xc000)",
        "\t/usr/lib/go/src/errors/error.go:12 +0x1d",
        "main.failed(0x0)",
        "rip    0x474621",
        "+ echo failed to list the members",
        "ETCDCTL_API=3",
        "error=none fail-fast=false",
        "root@a:~# journalctl -u etcd",
        "[root@a ~]# cat etcd.log",
        "ops@mac ~ % kubectl logs etcd-a",
        "➜  ~ docker compose up",
        "[+] Running 3/3",
        "-- Journal begins at Wed 2026-12-30 01:00:00 UTC. --",
        "Stopping etcd.service - etcd - highly-available key value store...",
        "etcd.service: Deactivated successfully.",
    ] {
        let cause = with(line).cause;
        assert_eq!((cause.code, cause.certainty), (Code::NoFault, Certainty::Proved), "{line}");
    }
}

#[test]
fn a_kill_after_a_rolling_restart_leaves_the_majority() {
    let report = with("Out of memory: Killed process 102 (etcd)");
    assert_eq!(report.cause.code, Code::OutOfResources);
    assert!(!report.text().contains("no majority"), "{}", report.text());
}

#[test]
fn an_unknown_error_at_each_start_is_quoted_and_no_mere_loss_of_the_majority() {
    let rename = |(name, bytes): &File| {
        let text =
            String::from_utf8_lossy(bytes).replace("runtime/cgo: pthread_create failed", "loader: mapping failed");
        (name.clone(), text.into_bytes())
    };
    for seed in [40102, 40121, 40123] {
        let cause = report(&Vec::from_iter(with_seed(seed).files.iter().map(rename))).cause;
        assert!([Code::CannotStart, Code::NotInLog].contains(&cause.code), "{seed}: {}", cause.text);
        assert!(
            cause.certainty != Certainty::Proved && cause.text.contains("mapping failed"),
            "{seed}: {}",
            cause.text
        );
    }
}

#[test]
fn a_warning_about_an_unknown_failure_leaves_it_unproved_that_nothing_is_wrong() {
    let report = with("WARNING: 2026/12/30 23:07:45 the pool failed to grow");
    assert_eq!(report.cause.certainty, Certainty::Likely, "{}", report.text());
}

#[test]
fn a_journal_keeps_the_meaning_of_an_error_without_a_level() {
    let journal = |(name, bytes): &File| {
        let text = String::from_utf8_lossy(bytes);
        let line = |line: &str| format!("Dec 30 22:47:00 {} nomad[800]: {line}\n", name.trim_end_matches(".log"));
        (name.clone(), String::from_iter(text.lines().map(line)).into_bytes())
    };
    let text = report(&Vec::from_iter(with_seed(40123).files.iter().map(journal))).text();
    assert!(text.contains("raise the limit of threads"), "{text}");
}
