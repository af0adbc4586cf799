//! The figures of the Raft paper get the paper's own verdicts on what is committed.

use raftarium_sim::notation::Mark;
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::{Answer, EntryAnswer, Marks, mark};

use super::{played, whiteboard};

const FIGURE_6: &str = "S1 (leader): 1 1 1 2 3 3 3 3\nS2: 1 1 1 2 3\nS3: 1 1 1 2 3 3 3 3\nS4: 1 1\nS5: 1 1 1 2 3 3 3";
const FIGURE_7: &str = "Leader: 1 1 1 4 4 5 5 6 6 6   leader, term 8
    (a): 1 1 1 4 4 5 5 6 6
    (b): 1 1 1 4
    (c): 1 1 1 4 4 5 5 6 6 6 6
    (d): 1 1 1 4 4 5 5 6 6 6 7 7
    (e): 1 1 1 4 4 4 4
    (f): 1 1 1 2 2 2 3 3 3 3 3";
const FIGURE_8_C: &str = "S1: 1 2 4 leader\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3";
const FIGURE_8_E: &str = "S1: 1 2 4 leader\nS2: 1 2 4\nS3: 1 2 4\nS4: 1\nS5: 1 3";

fn entry(answer: &Answer, index: u64, term: u64) -> &EntryAnswer {
    answer.entries.iter().find(|entry| (entry.index.0, entry.term.0) == (index, term)).expect("the entry")
}

fn is_known_as_uncommitted(entry: &EntryAnswer) -> bool {
    !entry.committed && !entry.may_be_committed
}

/// "A log entry is committed once the leader that created the entry has replicated it on a majority of the servers (e.g.,
/// entry 7 in Figure 6). This also commits all preceding entries in the leader's log" (§5.3).
#[test]
fn in_figure_6_the_entries_up_to_7_are_committed() {
    let answer = played(&format!("Is entry 7 committed?\n{FIGURE_6}"));
    assert_eq!(
        answer.verdict,
        "Entry 7 of term 3 is committed, and safe. This holds with all five servers running and S1 leading."
    );

    let committed = Vec::from_iter(answer.entries.iter().filter(|entry| entry.committed).map(|entry| entry.index.0));
    assert_eq!(committed, [1, 2, 3, 4, 5, 6, 7]);
    assert!(is_known_as_uncommitted(entry(&answer, 8, 3)));

    let all = played(&format!("{FIGURE_6}\n1. Which entries are committed?\n2. Who has entry 8?"));
    assert!(all.verdict.starts_with("Entries 1 to 7 are committed. No other entry is committed."), "{}", all.verdict);
}

#[test]
fn an_entry_stays_committed_when_its_leader_crashes_before_the_replies() {
    assert!(entry(&played(&format!("{FIGURE_6}\nS1 crashes")), 7, 3).committed);

    let story = "3 servers\nS1 wins\nS1 replicates to all\nS1 proposes x=1";
    assert!(is_known_as_uncommitted(entry(&played(story), 1, 1)));
    assert!(entry(&played(&format!("{story}\ndeliver S1 -> S2\nS1 crashes")), 1, 1).committed);
}

#[test]
fn a_copy_that_is_only_in_memory_commits_nothing() {
    let answer = played("3 servers\nS1 wins\nS1 replicates to all\nS2 stops saving\nS1 proposes x=1\ndeliver S1 -> S2");
    assert_eq!(entry(&answer, 1, 1).holders, ["S1", "S2"]);
    assert!(!entry(&answer, 1, 1).committed);
}

/// "A follower may be missing entries (a–b), may have extra uncommitted entries (c–d), or both (e–f)" (Figure 7).
#[test]
fn in_figure_7_the_extra_entries_are_uncommitted_and_the_logs_cannot_tell_about_the_shared_entries() {
    let answer = played(FIGURE_7);
    let leader = &answer.servers[0].state.log;

    for entry in &answer.entries {
        let is_extra = leader.iter().all(|own| (own.index, own.term) != (entry.index, entry.term));
        assert!(!entry.committed, "the leader has no entry of its own term: {entry:?}");
        assert!(!is_extra || is_known_as_uncommitted(entry), "{entry:?}");
        assert_eq!(entry.may_be_committed, entry.index.0 <= 9 && !is_extra, "{entry:?}");
    }

    // No picture may call the entries that all servers share "not committed".
    let strip = whiteboard(FIGURE_7).strip();
    let first_entries = strip.moments[0].picture.rows.iter().filter_map(|row| row.cells[0].tile.as_ref());
    assert_eq!(first_entries.filter(|tile| tile.has(Mark::Unstated)).count(), 7);
}

/// "At this point, the log entry from term 2 has been replicated on a majority of the servers, but it is not committed. …
/// if S1 replicates an entry from its current term on a majority of the servers before crashing, as in (e), then this entry
/// is committed (S5 cannot win an election). At this point all preceding entries in the log are committed as well."
#[test]
fn in_figure_8_only_the_ending_e_commits_entry_2() {
    let c = played(&format!("Is entry 2 of term 2 committed?\n{FIGURE_8_C}"));
    assert!(is_known_as_uncommitted(entry(&c, 2, 2)) && entry(&c, 2, 2).fate == Fate::Open);
    assert!(c.verdict.contains("Entry 2 of term 2 is not committed"), "{}", c.verdict);

    let e = played(FIGURE_8_E);
    assert!([(1, 1), (2, 2), (3, 4)].into_iter().all(|(index, term)| entry(&e, index, term).committed));
    assert!(!e.can_win.contains(&"S5".to_owned()));
}

#[test]
fn a_deposed_leader_whose_entry_can_be_lost_has_committed_nothing() {
    // S1 still leads term 2. The leader of a later term has copied its entry to S3, and S5 can replace it.
    let answer = played("S1: 1 2 leader, term 2\nS2: 1 2 4\nS3: 1 2\nS4: 1\nS5: 1 3");
    assert_eq!(answer.possible, Some(true));
    assert!(is_known_as_uncommitted(entry(&answer, 2, 2)) && entry(&answer, 2, 2).fate == Fate::Open);
}

#[test]
fn without_a_leader_or_with_doubts_the_logs_cannot_tell() {
    let without_leader = played(&format!("Is entry 7 committed?\n{}", FIGURE_6.replace(" (leader)", "")));
    assert!(without_leader.verdict.contains("the logs can't tell whether it is committed"));

    for doubt in ["voters compare: length", "members are changing", "S6 (slow): 1 4"] {
        let answer = whiteboard(&format!("{FIGURE_6}\n{doubt}")).answer();
        assert!(!entry(&answer, 7, 3).committed && entry(&answer, 7, 3).may_be_committed, "{doubt}");
    }
}

#[test]
fn a_copy_that_a_later_leader_has_made_commits_nothing() {
    let logs = "S1: 1 2 leader term 2\nS2: 1 2\nS3: 1\nS4: 1\nS5: 1";
    let answer = played(&format!("{logs}\nS2 wins term 3 with S3 S4\nS2 replicates to S3"));
    assert_eq!(entry(&answer, 2, 2).holders, ["S1", "S2", "S3"]);
    assert!(!entry(&answer, 2, 2).committed);
}

#[test]
fn a_deposed_leader_does_not_hide_the_commit_of_its_successor() {
    let answer = played("S1: 1 1 1 leader term 1\nS2: 1 2 leader term 2\nS3: 1 2");
    assert!(entry(&answer, 2, 2).committed);
}

#[test]
fn stated_terms_tell_as_much_as_a_stated_leader() {
    let logs = "S1: 1 2 4 term 4\nS2: 1 2 4 term 4\nS3: 1 2 4 term 4\nS4: 1 term 4\nS5: 1 3 term 4";
    let answer = played(&format!("What is the commitIndex?\n{logs}"));
    assert!(answer.verdict.contains("Entries 1 to 3 are committed."), "{}", answer.verdict);
}

#[test]
fn with_an_introduction_each_figure_needs_at_most_one_click() {
    let after_click = |introduction: &str, logs: &str, question: &str, is_down| {
        let text = format!("{introduction}\n{}\n{question}", logs.replace(" (leader)", "").replace(" leader\n", "\n"));
        played(&mark(&text, 0, Marks { leads: true, is_down }).expect("a text"))
    };

    let six = after_click("Here, S1 is the leader in term 3.", FIGURE_6, "Which entries are committed?", false);
    assert!(six.verdict.ends_with("entries 1 to 7 are committed. No other entry is committed."), "{}", six.verdict);

    let seven = after_click("The leader of term 8 has just failed.", FIGURE_7, "Who can win?", true);
    assert_eq!(seven.can_win_now, ["(a)", "(c)", "(d)"]);

    let (introduction, question) = ("S5 crashes; S1 restarts, and is elected in term 4.", "Is entry 2 committed?");
    let c = after_click(introduction, FIGURE_8_C, question, false);
    assert!(
        c.verdict.contains("term 2 is not committed: it is on a majority, and can still be lost."),
        "{}",
        c.verdict
    );
    let e = after_click(introduction, FIGURE_8_E, question, false);
    assert!(
        e.verdict.contains("entry 2 of term 2 is committed, and safe. Entry 2 of term 3 is doomed"),
        "{}",
        e.verdict
    );
}

#[test]
fn an_entry_that_was_never_on_a_majority_is_not_committed() {
    for logs in ["S1: 1 2\nS2: 1 2\nS3: 1\nS4: 1", "S1: 1 2\nS2: 1", "S1: 1 2\nS2: 1\nS3: 1\nS4: 1\nS5: unknown"] {
        let answer = played(logs);
        assert!(is_known_as_uncommitted(entry(&answer, 2, 2)) && entry(&answer, 1, 1).may_be_committed, "{logs}");
    }
}

#[test]
fn the_board_asks_only_for_a_leader_that_is_not_stated() {
    let asks_for_leader = |logs: &str| entry(&played(logs), 1, 1).commitment.contains("state the leader");
    assert!(asks_for_leader(&FIGURE_8_C.replace(" leader", "")));
    assert!(!asks_for_leader(FIGURE_8_C) && !asks_for_leader(FIGURE_7));
}
