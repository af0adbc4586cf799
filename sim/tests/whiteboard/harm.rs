//! The search for harm.

use raftarium_sim::whiteboard::HarmKind::{DifferentEntries, LostEntry, TwoLeaders};
use raftarium_sim::whiteboard::changes::OMISSIONS;
use raftarium_sim::whiteboard::{Harm, HarmKind, Outcome, Whiteboard, read};

use super::whiteboard;

fn empty(servers: usize, changes: &str) -> String {
    let rows = Vec::from_iter((1..=servers).map(|number| format!("S{number}:")));
    format!("{changes}\n{}\n", rows.join("\n"))
}

/// Searches from the last step. A harmful run is pasted below the board, where the core must play it with the same harm.
fn search(text: &str) -> Harm {
    confirmed(text, whiteboard(text).search_harm().finish())
}

/// Like [`search`], with memory for only about 25,000 states.
fn search_briefly(text: &str) -> Harm {
    confirmed(text, whiteboard(text).search_harm().with_memory(2_000_000).finish())
}

fn confirmed(text: &str, harm: Harm) -> Harm {
    if harm.found != Some(true) {
        assert!(harm.steps.is_empty() && harm.own_rule.is_none(), "{harm:?}");
        assert!(!format!("{harm:?}").contains("safe"), "{harm:?}");
        return harm;
    }

    let pasted = whiteboard(&format!("{text}\n{}", harm.steps.join("\n")));
    assert!(pasted.board().unread.is_empty(), "{harm:?}");
    assert!(pasted.answer().steps.iter().all(|step| step.outcome == Outcome::Played), "{harm:?}");

    let mut expected = harm.clone();
    (expected.after, expected.steps, expected.states) = (harm.after + harm.steps.len(), Vec::new(), 0);
    assert_eq!(pasted.search_harm().finish(), expected);
    harm
}

#[test]
fn without_a_change_the_headline_says_so() {
    let cases = [
        ("What if voters only compare the length of the logs?\n3 servers", Some(false)),
        ("3 servers\nwithout persisting votedFor", None),
        ("10 servers", None),
    ];
    for (text, found) in cases {
        let harm = Whiteboard::new(read(text).unwrap()).search_harm().with_memory(50_000).finish();

        assert_eq!(harm.found, found, "{text}");
        assert!(harm.verdict.starts_with("No rule is changed"), "{harm:?}");
    }
}

#[test]
#[ignore = "slow"]
fn no_example_leads_to_harm_unless_it_breaks_an_assumption() {
    for example in raftarium_sim::whiteboard::EXAMPLES {
        let board = whiteboard(example.text);
        if board.board().changes.is_empty()
            && board.answer().possible == Some(true)
            && !example.text.contains("loses its disk")
        {
            // Raft's own quorum counts as a change, so the search really runs.
            let text = format!("{}\nvotes to win: {}", example.text, board.board().servers.len() / 2 + 1);
            assert_ne!(search_briefly(&text).found, Some(true), "{text}");
        }
    }
}

/// The expected results come from a separate search of an abstract Raft, whose steps each copy entries to one follower.
#[test]
fn an_independent_search_has_the_same_results() {
    let rows = [
        (3, "votes to win: 2", None, 0),
        (3, "without the current-term rule", Some(LostEntry), 7),
        (5, "without the current-term rule", Some(LostEntry), 8),
        (3, "voters compare: length", Some(LostEntry), 6),
        (3, "voters compare: nothing", Some(LostEntry), 4),
        (5, "votes to win: 3\ncopies to commit: 2", Some(LostEntry), 4),
        (4, "votes to win: 2\ncopies to commit: 3", Some(TwoLeaders), 2),
        (4, "votes to win: 3\ncopies to commit: 2", None, 0),
        (3, "copies to commit: 3", None, 0),
    ];
    for (servers, changes, kind, steps) in rows {
        let harm = search(&empty(servers, changes));

        let single_steps = |step: &String| step.split_once("replicates").map_or(1, |(_, to)| to.matches('S').count());
        assert_eq!((harm.found, harm.kind), (Some(kind.is_some()), kind), "{changes}");
        assert_eq!(harm.steps.iter().map(single_steps).sum::<usize>(), steps, "{harm:?}");
    }
}

fn check_quorums(servers: usize) {
    for votes in 1..=servers {
        for copies in 1..=servers {
            let text = empty(servers, &format!("votes to win: {votes}\ncopies to commit: {copies}"));
            let overlap = 2 * votes > servers && votes + copies > servers;

            let harm = search_briefly(&text);
            assert_eq!((harm.found == Some(true), harm.own_rule.is_some()), (!overlap, !overlap), "{text}");
        }
    }
}

#[test]
fn quorums_of_three_servers_do_harm_exactly_if_they_need_not_overlap() {
    check_quorums(3);
}

#[test]
#[ignore = "slow"]
fn quorums_of_four_and_five_servers_do_harm_exactly_if_they_need_not_overlap() {
    check_quorums(4);
    check_quorums(5);
}

/// A line that the panel can write, the harm of its textbook story with three servers, and the steps of that story.
const STORIES: [(&str, HarmKind, &str); 15] = [
    ("votes to win: 1", TwoLeaders, "S1 wins term 1 alone; S2 wins term 1 alone"),
    ("copies to commit: 1", LostEntry, "S1 wins; S1 appends x=1; S2 wins with S3"),
    ("voters compare: nothing", LostEntry, "S1 wins; S1 appends x=1; S1 replicates to S2; S3 wins with S2"),
    (
        "voters compare: last term",
        LostEntry,
        "S1 wins; S1 appends x=1; S1 replicates to all; S1 appends x=2; S1 replicates to S2; S3 wins with S2",
    ),
    (
        "voters compare: length",
        LostEntry,
        "S1 wins; S1 appends x=1; S2 wins with S3; S2 appends x=2; S2 replicates to S3; S1 wins with S3",
    ),
    ("without keeping the vote", TwoLeaders, "S1 wins term 1 with S2; S1 replicates to S2; S3 wins term 1 with S2"),
    (
        "without ignoring old votes",
        TwoLeaders,
        "S1 times out; deliver S1 -> S2; S1 times out; S3 wins term 2 with S2; deliver S2 -> S1",
    ),
    (
        "without the current-term rule",
        LostEntry,
        "S1 wins; S1 appends x=1; S3 wins with S2; S3 appends x=2; S1 wins with S2; S1 replicates to S2; S3 wins with S2",
    ),
    (
        "without the consistency check",
        DifferentEntries,
        "S1 wins; S1 appends x=1; S2 wins with S3; S2 appends x=2; S2 replicates to S3; S3 wins with S2; S3 appends x=3; \
         S3 replicates to S2; S3 replicates to S1",
    ),
    ("without rejecting old leaders", LostEntry, "S1 wins; S3 wins with S2; S1 appends x=1; S1 replicates to S2"),
    (
        "without keeping matching entries",
        LostEntry,
        "S1 wins; S1 proposes x=1; delay S1 -> S2; S1 appends x=2; S1 replicates to S2; deliver S1 -> S2; S2 wins with S3",
    ),
    (
        "without exact acknowledgements",
        LostEntry,
        "S1 wins; S1 replicates to all; S1 proposes x=1; S1 proposes x=2; deliver S1 -> S2; deliver S2 -> S1; S2 wins with S3",
    ),
    ("without saving the vote", TwoLeaders, "S1 wins term 1 with S2; S2 crashes; S2 restarts; S3 wins term 1 with S2"),
    ("without saving the term", TwoLeaders, "S1 wins term 1 with S2; S2 restarts; S3 wins term 1 with S2"),
    (
        "without saving entries",
        LostEntry,
        "S1 wins; S1 appends x=1; S1 replicates to S2; S2 crashes; S2 restarts; S3 wins with S2",
    ),
];

/// Returns the harm that the core shows after these steps, without any further step.
fn harm_of_story(servers: usize, changes: &str, steps: &str) -> Option<HarmKind> {
    whiteboard(&(empty(servers, changes) + &steps.replace("; ", "\n"))).search_harm().give_up().kind
}

#[test]
fn the_textbook_story_of_each_rule_does_harm_only_with_the_change() {
    for omission in OMISSIONS {
        assert!(STORIES.iter().any(|(line, ..)| *line == omission.line), "“{}” needs a story", omission.line);
    }

    for (line, kind, steps) in STORIES {
        assert_eq!(harm_of_story(3, line, steps), Some(kind), "{line}");
        assert_eq!(harm_of_story(3, "", steps), None, "{line}");
    }
}

/// Searches for the harm of each rule, and returns the states that each search has needed. `--nocapture` shows the runs.
fn find_each_harm(servers: usize) -> Vec<(&'static str, usize)> {
    let mut states = Vec::new();
    for (line, kind, _) in STORIES {
        let harm = search(&empty(servers, line));
        let own_rule = harm.own_rule.as_ref().unwrap_or_else(|| panic!("{line}: {harm:?}"));
        assert_eq!(own_rule.text, harm.steps[own_rule.step - 1]);
        assert_eq!(harm.kind, Some(kind), "{line}");

        println!("{line}: {} states: {}", harm.states, harm.steps.join("; "));
        states.push((line, harm.states));
    }
    states
}

#[test]
fn the_search_finds_the_harm_of_each_rule_with_three_servers() {
    find_each_harm(3);
}

#[test]
#[ignore = "slow"]
fn the_search_finds_the_harm_of_each_rule_with_five_servers_in_few_states() {
    for (line, states) in find_each_harm(5) {
        // A visitor waits for this search, and a browser visits about 100,000 states in a second. One rule gets four
        // seconds: if each AppendEntries begins at nextIndex, its harm takes eight steps, which no other rule needs.
        let limit = if line == "without the consistency check" { 400_000 } else { 100_000 };
        assert!(states < limit, "{line}: {states} states");
    }
}

#[test]
fn the_search_goes_on_to_a_harm_that_needs_several_restarts() {
    let changes = "copies to commit: 5\nwithout saving entries";
    let steps = search(&empty(5, changes)).steps;
    assert_eq!(steps.iter().filter(|step| step.ends_with("restarts")).count(), 3, "{steps:?}");

    // A server doesn't wait for a write that it would forget anyway.
    let story = "S1 wins; S3 stops saving; S4 stops saving; S5 stops saving; S1 appends x=1; S1 replicates to all; \
                 S3 restarts; S4 restarts; S5 restarts; S3 wins with S4 S5";
    assert_eq!(harm_of_story(5, changes, story), Some(LostEntry));
}

#[test]
#[ignore = "slow"]
fn the_search_goes_on_to_a_harm_of_nine_steps() {
    let harm = search(&empty(4, "without keeping matching entries"));
    assert_eq!((harm.kind, harm.steps.len()), (Some(LostEntry), 9));
}

#[test]
fn a_follower_without_the_consistency_check_applies_a_stale_entry() {
    let story = "S1 wins; S1 appends x=1; S2 wins with S3; S2 appends x=2; S2 replicates to S3; S3 wins with S2; \
                 S3 appends x=3; S3 replicates to S1; S3 replicates to S1";
    assert_eq!(harm_of_story(3, "without the consistency check", story), Some(DifferentEntries));
}

#[test]
fn a_server_that_forgets_its_term_obeys_a_deposed_leader() {
    let helps_to_commit = "S1 wins; S3 wins with S2; S2 restarts; S1 appends x=1; S1 replicates to S2";
    assert_eq!(harm_of_story(3, "without saving the term", helps_to_commit), Some(LostEntry));

    let story = "S1 wins; S1 replicates to all; S1 stops saving; S1 proposes x=1; delay S1 -> S2; drop all; S1 restarts; \
                 S3 wins with S1; S3 appends y=2; S3 replicates to S2; S2 restarts; deliver S1 -> S2; S2 wins term 3 with S1";
    assert_eq!(harm_of_story(3, "without saving the term", story), Some(LostEntry));
}

#[test]
#[ignore = "slow"]
fn any_two_missing_rules_do_harm() {
    for (place, first) in OMISSIONS.iter().enumerate() {
        for second in &OMISSIONS[..place] {
            let text = empty(3, &format!("{}\n{}", first.line, second.line));
            assert!(search(&text).own_rule.is_some(), "{text}");
        }
    }
}

#[test]
fn one_change_can_make_up_for_another() {
    let harm = search(&empty(3, "voters compare: nothing\ncopies to commit: 3"));

    assert_eq!(harm.found, Some(false));
    assert_eq!(harm.prices, ["One crash now stops all writes."]);
}

#[test]
fn the_own_rule_names_the_step_that_needs_the_change() {
    let cases = [
        ("voters compare: length", "S1 wins term 3 with S2"),
        ("voters compare: last term", "S3 wins term 2 with S1"),
        ("without the current-term rule", "S1 replicates to S3"),
        ("without keeping matching entries", "deliver S1 -> S2"),
        ("votes to win: 3\nvoters compare: nothing", "S3 wins term 2 with S1 S2"),
    ];
    for (changes, step) in cases {
        let own_rule = search(&empty(3, changes)).own_rule.unwrap();
        assert_eq!(own_rule.text, step, "{changes}");
        assert!(own_rule.headline.contains(&format!("“{step}”")), "{}", own_rule.headline);
    }
}

#[test]
fn the_search_continues_from_the_displayed_step() {
    let text =
        empty(3, "voters compare: nothing") + "S1 wins\nS1 appends y=1\nS1 replicates to S2\nS1 replicates to S3";

    for (after, missing) in [4, 3, 2, 1, 3].into_iter().enumerate() {
        let harm = Whiteboard::at(read(&text).unwrap(), after).search_harm().finish();

        assert_eq!((harm.after, harm.steps.len()), (after, missing));
        assert_eq!(harm.own_rule.unwrap().step, after + missing);
    }
}

#[test]
fn the_search_heals_and_restarts_where_the_harm_needs_it() {
    let story = "S1 wins\nS1 appends y=1\nS1 replicates to S2\nS3 crashes\npartition S3";
    let harm = search(&(empty(3, "voters compare: nothing") + story));

    assert_eq!(harm.steps, ["S3 restarts", "heal", "S3 wins term 2 with S1"]);
}

#[test]
fn the_search_delivers_a_message_that_waits_on_the_board() {
    let story = "S1 times out\ndeliver S1 -> S2\nS1 times out\nS3 wins term 2 with S2";
    let harm = search(&(empty(3, "without ignoring old votes") + story));

    assert_eq!(harm.steps, ["deliver S2 -> S1"]);
}

#[test]
fn the_search_uses_the_logs_and_commits_on_the_board() {
    let harm = search("voters compare: length\nAda: 1 1 1\nBob: 1 2, commit 2\nCy: 1 2");

    assert_eq!(harm.steps, ["Ada wins term 3 with Bob"]);
    assert_eq!((harm.index.unwrap().0, harm.term.unwrap().0, harm.servers), (2, 2, vec![0]));
}

#[test]
fn a_lost_disk_does_harm_that_no_rule_prevents() {
    let harm = search(&(empty(3, "") + "S1 wins\nS1 appends y=1\nS1 replicates to S2\nS2 loses its disk"));

    assert_eq!((harm.found, harm.own_rule), (Some(true), None));
}

#[test]
fn boards_beyond_the_model_get_no_verdict() {
    let committed = empty(3, "voters compare: nothing") + "S1 wins\nS1 appends y=1\nS1 replicates to all\n";
    let contradictory = "S1: 1 3\nS2: 2 3\nS3: 1".to_string();

    let [snapshot, members, stalled] =
        ["S1 takes a snapshot", "S1 removes S3", "S2 stops saving"].map(|step| committed.clone() + step);
    let early_reply = empty(3, "without saving the vote before replying");

    for text in [empty(10, ""), snapshot, members, stalled, early_reply, contradictory] {
        let harm = search(&text);
        assert_eq!((harm.found, harm.states), (None, 0), "{text}");
    }
}

#[test]
fn a_search_whose_budget_runs_out_cannot_tell() {
    let board = whiteboard(&empty(5, "copies to commit: 4"));
    let mut search = board.search_harm();
    let before = search.progress();
    assert_eq!(search.advance(), None);
    assert!(search.progress().states > before.states && search.progress().steps > before.steps);

    for harm in [search.give_up(), board.search_harm().with_memory(50_000).finish()] {
        assert_eq!(harm.found, None);
        assert!(harm.states < 2_000 && !harm.bounds.is_empty(), "{harm:?}");
        assert!(harm.verdict.contains("can't tell: it has tried only all runs of up to"), "{harm:?}");
    }
}

#[test]
fn a_missing_rule_that_shows_no_harm_is_not_called_harmless() {
    let harm = search(&empty(2, "without the current-term rule"));

    assert_eq!(harm.found, None);
    assert!(harm.verdict.contains("4 new terms and 2 new entries"), "{harm:?}");
}

#[test]
fn a_search_without_harm_says_whether_changed_quorums_still_overlap() {
    let overlaps = |changes| {
        let harm = whiteboard(&empty(5, changes)).search_harm().with_memory(100_000).finish();
        assert_eq!(harm.found, None, "{changes}");
        harm.reason.contains("still shares a server")
    };
    assert!(overlaps("votes to win: 4"));
    assert!(!overlaps("votes to win: 4\nwithout the current-term rule"));
}

#[test]
fn a_forgotten_log_is_named_whole() {
    let harm = search("S1: 1 1\nS2: 1 1\nS3: 1 1\nwithout saving entries");
    let own_rule = harm.own_rule.expect("Raft's rule prevents the harm");
    assert!(own_rule.reason.contains("still has entries 1 to"), "{}", own_rule.reason);
}
