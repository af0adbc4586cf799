//! Changed rules: their lines, their effect on steps, and the words of the lab.

use core::time::Duration;

use raftarium_sim::core::{Mistakes, NodeId};
use raftarium_sim::story::Story;
use raftarium_sim::whiteboard::{Board, Outcome, changes, upgrade_from};
use raftarium_sim::{ClientId, Command, Op, Rule, Shared, Timeline};

use super::stories::last_words;
use super::{played, whiteboard};

fn read(lines: &str) -> Result<Mistakes, String> {
    lines.split("; ").try_fold(Mistakes::NONE, |so_far, line| changes::read(line, so_far).expect("a rule"))
}

#[test]
fn all_changes_combine_and_are_read_back() {
    let omissions = Vec::from_iter(changes::all_omissions().map(|omission| omission.line)).join("; ");
    let with_values = "votes to win: 4; Copies to commit = 2; voters compare last term; without saving the vote.";

    for (lines, count) in [(omissions.as_str(), changes::all_omissions().count()), (with_values, 4)] {
        let changed = read(lines).expect("valid lines");
        assert_eq!(changes::each(changed).len(), count);
        assert_eq!(read(&changes::lines(changed).join("; ")), Ok(changed));
    }
}

#[test]
fn the_older_words_for_a_bug_are_read_but_not_written() {
    for (older, exact) in [
        ("without stepping down as a candidate", "without telling refusals from votes"),
        ("without ignoring late replies", "without a monotonic matchIndex"),
    ] {
        assert_eq!(changes::lines(read(older).expect("a rule")), [exact]);
    }
}

#[test]
fn a_restart_forgets_exactly_what_is_not_saved() {
    let story = "S1 wins with S2\nS1 appends x=1\nS1 replicates to S2\nS2 crashes\nS2 restarts";
    for (change, term, vote, entries, words) in [
        ("", 1, Some(0), 1, "S2 runs as a follower in term 1"),
        ("without saving the vote", 1, None, 1, "had not saved: its vote for S1."),
        ("without saving the term", 0, None, 1, "had not saved: term 1 and its vote for S1."),
        ("without saving entries", 1, Some(0), 0, "had not saved: entry 1"),
    ] {
        let answer = whiteboard(&format!("3 servers\n{change}\n{story}")).answer();

        let state = &answer.servers[1].state;
        assert_eq!((state.term.0, state.vote, state.log.len()), (term, vote, entries), "{change}");
        assert!(last_words(&answer).contains(words), "{}", last_words(&answer));
    }
}

#[test]
fn servers_that_save_nothing_begin_as_the_board_says() {
    let rows = "S1: 1 2, term 4, voted for S2\nS2: 1 2, term 4\nS3: 1 2, crashed";
    let nothing = "without saving the vote\nwithout saving the term\nwithout saving entries";
    let states = |text: &str| Vec::from_iter(whiteboard(text).answer().servers.into_iter().map(|server| server.state));

    assert_eq!(states(&format!("{rows}\n{nothing}")), states(rows));
    assert_eq!(states(&format!("{rows}\n{nothing}\nS3 restarts"))[2].log, []);
}

#[test]
fn a_lone_winner_that_forgets_its_term_stays_in_term_1() {
    let answer = whiteboard("1 server\nwithout saving the term\nS1 wins\nS1 wins").answer();
    assert!(last_words(&answer).contains("can't get past term 1"), "{}", last_words(&answer));
}

#[test]
fn a_board_of_version_2_keeps_its_run() {
    let cases = [
        ("Without saving the vote.", "S1 wins term 1 with S2; S2 restarts; S3 wins term 1 with S2"),
        ("without saving entries", "S1 wins; S1 appends x=1; S1 replicates to S2; S2 restarts; S3 wins with S2"),
        ("without saving the term # why?", "S1 wins term 1 with S2; S2 restarts; S3 wins term 1 with S2"),
    ];
    for (change, steps) in cases {
        let text = format!("3 servers\n{change}\n{}", steps.replace("; ", "\n"));
        let copied =
            format!("### A verdict\n\n```raft\n{text}\n```\n\n[Play it](<https://example.org/#whiteboard=2.abc>)");
        let last_outcome = |text: &str| whiteboard(text).answer().steps.last().map(|step| step.outcome);

        assert_eq!(last_outcome(&upgrade_from(3, &text)), Some(Outcome::Played), "{text}");
        assert_eq!(last_outcome(&upgrade_from(2, &text)), Some(Outcome::Impossible), "{text}");
        assert_eq!(last_outcome(&copied), Some(Outcome::Impossible), "{text}");
    }
}

#[test]
fn a_board_of_version_2_without_steps_keeps_its_harm() {
    for change in ["without saving the vote", "without saving entries", "without saving the term"] {
        for rest in ["", "\n\n# What goes wrong?"] {
            let text = upgrade_from(2, &format!("3 servers\n{change}{rest}"));
            assert_eq!(text.lines().nth(1), Some(change));
            assert_eq!(whiteboard(&text).search_harm().finish().found, Some(true), "{text}");
        }
    }
}

#[test]
fn a_board_of_version_2_keeps_the_sentences_above_its_logs() {
    assert_eq!(upgrade_from(2, "S3 (slow): 1 2\nS1: 1\nS2: 1"), "# S3 (slow): 1 2\nS1: 1\nS2: 1");
    assert_eq!(whiteboard(&upgrade_from(2, "S1 is slow.\nS1: 1\nS2: 1")).board().question, ["S1 is slow."]);
}

#[test]
fn bad_and_conflicting_values_are_refused() {
    let cases = [
        ("votes to win: 0", "“0”"),
        ("votes to win: 2.5", "“2.5”"),
        ("copies to commit: 16", "“16”"),
        ("voters compare: age", "“age”"),
        ("without coffee", "“coffee”"),
        ("votes to win: 2; votes to win: 3", "same rule"),
        ("voters compare: length; without the up-to-date check", "same rule"),
        ("without a majority of copies; copies to commit: 2", "same rule"),
    ];
    for (lines, words) in cases {
        assert!(read(lines).is_err_and(|refusal| refusal.contains(words)), "{lines}: {:?}", read(lines));
    }
    assert!(changes::check(Mistakes::NONE.with_votes_to_win(4), 3).is_err());
}

#[test]
fn a_changed_rule_allows_the_harm_that_raft_refuses() {
    let cases = [
        ("votes to win: 1", "S1 wins term 1 alone; S2 wins term 1 alone", Rule::ElectionSafety),
        (
            "without saving the vote before replying",
            "S2 stops saving; S1 wins term 1 with S2; S2 restarts; S3 wins term 1 with S2",
            Rule::ElectionSafety,
        ),
        ("copies to commit: 1", "S1 wins; S1 appends x=1; S2 wins", Rule::LeaderCompleteness),
        (
            "voters compare: length",
            "S1 wins; S1 appends x=1; S2 wins; S2 appends x=2; S2 replicates to S3; S1 wins",
            Rule::LeaderCompleteness,
        ),
        (
            "without saving entries before replying",
            "S1 wins; S2 stops saving; S1 appends x=1; S1 replicates to S2; S2 restarts; S3 wins",
            Rule::LeaderCompleteness,
        ),
    ];
    for (change, steps, rule) in cases {
        let broken = |change: &str| {
            let board = format!("3 servers\n{change}\n{}", steps.replace("; ", "\n"));
            whiteboard(&board).to_scenario().expect("a run").broken
        };
        assert!(broken(change).contains(&rule), "{change}: {:?}", broken(change));
        assert_eq!(broken(""), [], "{change}");
    }
}

#[test]
fn two_leaders_of_one_term_keep_their_own_commands() {
    let steps = "S1 wins term 1 with S2\nS3 wins term 1 with S4\nS1 appends x=1\nS3 appends x=2\nS3 replicates to S4";
    let answer = whiteboard(&format!("4 servers\nvotes to win: 2\n{steps}")).answer();

    let cells = answer.servers.iter().flat_map(|server| &server.state.log);
    assert_eq!(Vec::from_iter(cells.map(|cell| cell.command.as_str())), ["x=1", "x=2", "x=2"]);
}

#[test]
fn a_read_that_misses_a_commit_is_called_stale() {
    let steps = "S1 wins\nS1 appends x=1\nS1 replicates to all\npartition S1\nS2 wins\nS2 appends x=2\nS1 reads";
    let words = last_words(&whiteboard(&format!("3 servers\ncopies to commit: 1\n{steps}")).answer());
    assert!(words.contains("x is 1. This is a stale read"), "{words}");
}

const FLEXIBLE: &str = "5 servers\nvotes to win: 4\ncopies to commit: 2\nS1 wins\nS1 appends x=1\nS1 replicates to S2";

#[test]
fn overlapping_quorums_break_no_rule_and_no_step_speaks_of_a_majority() {
    assert_eq!(played(FLEXIBLE).servers[0].state.commit.0, 1);

    let steps = "S1 proposes x=2\ndeliver S1 -> S2\ndeliver S2 -> S1\nS2 wins with S3 S4";
    let answer = whiteboard(&format!("{FLEXIBLE}\n{steps}")).answer();
    assert_eq!(answer.steps.last().map(|step| step.outcome), Some(Outcome::Impossible));
    assert!(last_words(&answer).contains("3 of the 4 votes"));
    assert!(!format!("{:?}", answer.steps).contains("majority"), "{:#?}", answer.steps);
}

#[test]
fn the_lab_keeps_the_changed_quorums_and_counts_by_them() {
    let shared = whiteboard(&format!("{FLEXIBLE}\npartition S1 S2")).let_it_run().expect("a run");
    let stored = serde_json::to_string(&shared.run).expect("plain data");
    let mut timeline = Timeline::replay(serde_json::from_str(&stored).expect("a run")).expect("a valid run");
    timeline.seek(shared.at.expect("a moment") + Duration::from_millis(1));

    let op = Op::Put { key: "x".into(), value: "2".into() };
    timeline.dispatch(Command::Request { client: ClientId(1), server: Some(NodeId(1)), op }).expect("a free client");
    let mut story = Story::default();
    for _ in 0..200 {
        timeline.advance(Duration::from_millis(5));
        story.follow(&timeline);
        for line in story.running(&timeline.view(), 5).iter().chain(story.finished()) {
            assert!(!line.text.contains("majority") && !line.reason.contains("majority"), "{line:?}");
        }
    }

    // The two servers commit, and the three servers try in vain to elect a leader.
    let view = timeline.view();
    assert_eq!((view.servers[0].commit.0, timeline.world().leader()), (2, Some(NodeId(1))));
    assert!(view.servers[2].term.0 > 1 && view.violations.is_empty());

    let back = Board::of_moment(&timeline).expect("a board");
    assert_eq!(Ok(back.changes), read("votes to win: 4; copies to commit: 2"));
}

#[test]
fn a_stored_link_keeps_its_changed_rules() {
    let samples = std::path::Path::new("../tests/released");
    let link =
        std::fs::read_to_string(samples.join("data/run-links/0.1.4-early-changed-rules.txt")).expect("the sample");

    let shared = Shared::from_link(link.trim()).expect("a valid link");
    let mut timeline = Timeline::replay(shared.run).expect("a valid run");
    timeline.seek(shared.at.expect("a moment"));

    let board = Board::of_moment(&timeline).expect("a board");
    assert_eq!(Ok(board.changes), read("votes to win: 4; copies to commit: 2; voters compare: length"));
    assert_eq!(timeline.hash().to_string(), "e88a20a4a21a000c", "the hash of the same run in WebAssembly");
}

#[test]
fn a_step_tells_the_terms_won_on_its_way_and_each_broken_rule_once() {
    let words = last_words(&whiteboard("3 servers\nvotes to win: 1\nS1 wins alone\nS2 wins alone").answer());
    assert!(words.contains("from term 1 on"), "{words}");

    let steps = "S1 wins\nS1 appends x=1\nS3 wins\nS3 appends x=2\nS3 replicates to all";
    let words = last_words(&whiteboard(&format!("5 servers\ncopies to commit: 1\n{steps}")).answer());
    assert_eq!(words.matches("S1 committed entry 1").count(), 1, "{words}");
}
