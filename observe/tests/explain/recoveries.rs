//! The answer reports a recovery, and doesn't judge it. No step starts an old member that the recovered list lacks.

use raftarium_observe::{Outcome, Report};

use crate::cases::{everyday_case, flat, replaced, report, with_seed};
use crate::members::{names, steps, without};

/// The recordings with a recovery. Each has the log that shows it, and the old members that its list lacks.
const RECOVERIES: [(&str, &str, &[&str]); 7] = [
    ("vault-2.0.1-recovered", "s1.log", &["s2", "s3"]),
    ("vault-2.0.1-replaced-recovered", "v4.log", &["v1", "v2", "v3"]),
    ("vault-2.0.1-recovered-old-server", "v4.log", &["v1", "v2", "v3"]),
    ("etcd-3.4.16-restored", "s1.log", &["s2", "s3"]),
    ("etcd-3.4.16-restored-alone", "e1.log", &["e2", "e3"]),
    ("etcd-3.4.16-restored-stopped", "e1.log", &["e2", "e3"]),
    ("etcd-3.4.16-restored-old-folder", "e1.log", &["e2", "e3"]),
];

fn assert_stay_off(report: &Report, old: &[&str]) {
    for step in steps(report).map(ToString::to_string) {
        let revives = ["Start ", "Restart ", "unseal", "raftarium advise", "Check "].iter().any(|it| step.contains(it));
        let means_old = old.iter().any(|server| names(&step, server)) || step.contains("all servers");
        assert!(!(revives && means_old), "{}", report.full_text());
    }
}

#[test]
fn no_step_starts_a_server_with_old_data_whichever_other_log_is_missing() {
    for (name, recovered, old) in RECOVERIES {
        let case = everyday_case(name);
        assert_stay_off(case.report(), old);

        for (log, _) in case.files.iter().filter(|(log, _)| log != recovered) {
            assert_stay_off(&report(&without(&case.files, log)), old);
        }
    }
}

#[test]
fn a_server_that_starts_with_its_data_from_before_a_recovery_is_not_unsealed() {
    // Both clusters had the same names and addresses. Here, s2 has a list with three voters, and starts sealed.
    let (_, old) = &everyday_case("vault-2.0.1-replaced-sealed").files[1];
    let old = String::from_utf8_lossy(old).replace("T15:30:", "T16:08:").replace("T15:32:", "T16:12:");
    let files = [everyday_case("vault-2.0.1-recovered").files[0].clone(), ("s2.log".to_owned(), old.into_bytes())];

    assert_stay_off(&report(&files), &["s2"]);
}

/// The recordings in which each old member is in the recovered list, or has joined again.
const WHOLE: [&str; 7] = [
    "vault-2.0.1-all-recovered",
    "vault-2.0.1-all-recovered-two-down",
    "vault-2.0.1-recovered-quick-rejoin",
    "consul-1.7.3-all-recovered-new-logs",
    "etcd-3.5.30-all-restored-two-down",
    "etcd-3.5.30-restore-undone",
    "etcd-3.4.16-restored-old-cluster",
];

#[test]
fn a_recovery_is_a_fact_with_a_general_warning_and_stops_no_server() {
    let forced = [1147, 1247, 2082, 2083, 3039].map(with_seed);
    let by_hand = WHOLE.into_iter().chain(RECOVERIES.map(|(name, ..)| name)).map(everyday_case);
    for case in by_hand.chain(forced) {
        let (report, text) = (case.report(), flat(&case.report().full_text()));

        assert!(
            ["recovered by force", "restored from a snapshot"].iter().any(|it| report.state.contains(it)),
            "{text}"
        );
        assert!(text.contains("must not return with its data from before the recovery"), "{text}");
        assert!(["different data", "can be missing", "one history"].iter().all(|it| !text.contains(it)), "{text}");
        assert!(steps(report).all(|step| !step.text.starts_with("Stop ")), "{text}");
    }
}

#[test]
fn no_member_of_the_new_cluster_is_kept_off() {
    let bans = |report: &Report| steps(report).any(|step| step.text.contains(" off, unless"));
    for case in WHOLE.map(everyday_case) {
        assert!(!bans(case.report()), "{}", case.report().full_text());
        assert!(!bans(&report(&case.files[..1])), "{}", report(&case.files[..1]).full_text());
    }
}

#[test]
fn a_forced_etcd_that_briefly_follows_the_old_leader_leaves_all_others_behind() {
    let mut files = with_seed(1247).files.clone();
    files.retain(|(name, _)| name.contains("972a"));
    let remedy = report(&files).remedy;
    assert!(remedy.starts_with("Keep ") && remedy.contains("dcd8") && remedy.contains("eb19"), "{remedy}");
}

#[test]
fn a_common_leader_ends_a_mistaken_restore() {
    // Without the lines of its empty start, s1 simply finds the leader of s2 and s3 again.
    let files = replaced(&everyday_case("etcd-3.5.30-restore-undone").files, "\"starting local", "\"restarting local");
    assert!(!report(&files).full_text().contains(" off, unless"), "{}", report(&files).full_text());
}

#[test]
fn members_of_the_recovered_list_are_started_again() {
    for name in ["vault-2.0.1-all-recovered-two-down", "etcd-3.5.30-all-restored-two-down"] {
        let report = everyday_case(name).report();
        assert!(report.state.contains("no leader") && report.remedy.starts_with("Start "), "{}", report.full_text());
    }
}

#[test]
fn a_leader_is_no_good_news_while_the_old_members_go_on() {
    for case in [2082, 2083, 3039].map(with_seed) {
        let report = case.report();
        assert!(report.outcome() != Outcome::Worked && report.state.contains("ran after that"), "{}", report.text());
    }
}

#[test]
fn the_answer_names_the_servers_that_failed_and_not_the_recovered_one() {
    for (name, how, failed) in [
        ("vault-2.0.1-recovered", "s1 was recovered by force", "s2 and s3"),
        ("vault-2.0.1-replaced-recovered", "v4 was recovered by force", "v1 and v2"),
        ("etcd-3.4.16-restored", "s1 was restored", "s2 and s3"),
        ("etcd-3.4.16-restored-alone", "e1 was restored", "e2 and e3"),
    ] {
        let report = everyday_case(name).report();
        let text = report.full_text();

        assert!(report.state.contains(how) && !report.state.contains("old data"), "{text}");
        assert!(report.cause.text.starts_with(&format!("2 of 3 servers didn't run: {failed}.")), "{text}");
        assert!(report.remedy.starts_with(&format!("Keep {failed} off")), "{text}");
        assert!(report.remedy.contains(&format!("Find out why {failed} stopped")), "{text}");
    }
}

#[test]
fn a_restored_server_starts_with_its_restored_folder() {
    let remedy = &everyday_case("etcd-3.4.16-restored-stopped").report().remedy;
    let start = "Start e1. Use the data folder with which it last ran after the recovery: /var/lib/d1.restored.";
    assert!(remedy.contains(start) && !remedy.contains("as before"), "{remedy}");
}

#[test]
fn a_restore_that_was_undone_is_told_in_the_past() {
    let text = flat(&everyday_case("etcd-3.5.30-restore-undone").report().text());
    for words in ["; earlier, s1 was restored", "had different cluster IDs. At 11:20:25.", "s1 started from a restored"]
    {
        assert!(text.contains(words), "{words}: {text}");
    }
    assert!(!text.contains("leader again"), "{text}");
}

#[test]
fn members_without_a_line_about_their_own_recovery_are_only_called_listed() {
    let state = &everyday_case("etcd-3.5.30-all-restored-two-down").report().state;
    let listed = "8a54b87f9c473b8e and efe8cf2674ef39e1 in the new list of members";
    assert!(state.ends_with(&format!("s1 was restored from a snapshot with {listed}")), "{state}");

    // s4 was added after the restore.
    let state = &everyday_case("etcd-3.4.16-restored").report().state;
    assert!(state.ends_with("s1 was restored from a snapshot"), "{state}");

    let all = everyday_case("vault-2.0.1-all-recovered");
    assert!(all.report().state.ends_with("s1, s2 and s3 were recovered by force"), "{}", all.report().state);
    assert!(report(&all.files[..2]).state.ends_with("were recovered by force with s3 in the new list of members"));
}

#[test]
fn the_answer_says_which_data_folder_a_member_needs() {
    for case in WHOLE.map(everyday_case) {
        let remedy = &case.report().remedy;
        assert!(remedy.contains("keeps its current data folder. Any other server must not return"), "{remedy}");
    }
    let remedy = &everyday_case("vault-2.0.1-all-recovered-two-down").report().remedy;
    assert!(remedy.starts_with("Start s2 and s3. Give each server the data folder with which it last ran"), "{remedy}");
}

#[test]
fn a_sealed_survivor_is_neither_started_nor_lost() {
    let text = flat(&everyday_case("vault-2.0.1-before-recovery").report().full_text());
    for words in ["don't run: v1 and v2.", "Start v1 and v2.", "On v1, v2 and v4, unseal", "--down v1,v2 --for"] {
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[test]
fn the_screen_names_the_same_lost_servers_as_the_whole_remedy() {
    let report = report(&everyday_case("etcd-3.4.16-before-restore").files[..1]);
    for text in [report.text(), report.full_text()] {
        assert!(text.contains("--voters e1,e2,e3 --down e2,e3 "), "{text}");
    }
}

#[test]
fn the_chart_shows_a_leader_that_is_elected_in_the_last_moment() {
    let text = everyday_case("vault-2.0.1-replaced-recovered").report().full_text();
    assert!(text.lines().any(|line| line.starts_with("v4 ") && line.ends_with('#')), "{text}");
}

#[test]
fn the_election_of_a_leader_is_no_evidence_for_its_loss() {
    let report = report(&everyday_case("etcd-3.4.16-killed-then-old-copy").files[1..2]);
    let mut quotes = report.incidents.iter().flat_map(|incident| &incident.causes).flat_map(|cause| &cause.lines);
    assert!(quotes.all(|quote| !quote.text.contains("election at term 1")), "{}", report.full_text());
}
