//! Public questions about Raft. The copied text must contain the answer and its reason.

use raftarium_sim::whiteboard::prediction::Asked;
use raftarium_sim::whiteboard::{EXAMPLES, Form, Outcome, Subject};

use super::whiteboard;

#[test]
fn the_copied_text_has_the_answer_and_its_reason() {
    let questions: [(&str, &[&str]); 13] = [
        ("can-this-happen", &["These logs can arise in", "S3 learns of term 4", "entry 12 of term 5"]),
        ("late-append", &["the log keeps entry 3: only a conflict deletes entries"]),
        ("high-term", &["S1 learns of term 9, and steps down as the leader of term 1", "S3 appends entries 2 and 3"]),
        ("figure-8", &["but S1 doesn't commit it", "not from its own term 4", "They were never committed"]),
        (
            "figure-8-e",
            &[
                "S1 commits up to index 3",
                "S5 can't win: S5’s log is less up to date than S2’s (last term 3 against 4)",
            ],
        ),
        (
            "figure-7",
            &[
                "(a) can win: it gets 4 of 7",
                "(a), (b), (e) and (f) vote for (a)",
                "(d) can win: it gets 6",
                "(f) can't win",
            ],
        ),
        ("figure-6", &["S1 commits up to index 7"]),
        ("repeated-rejection", &["goes from 4 to 3", "which the leader has left: nextIndex of S2 stays 3"]),
        ("old-heartbeat", &["matches up to 1", "matchIndex of S2 stays 3", "commitIndex stays 3"]),
        ("repeated-vote", &["each server counts once: still 2 of the 3 votes"]),
        (
            "empty-disk",
            &["must be replaced by a new member", "no longer counts S3", "Raft assumes that disks keep their data"],
        ),
        (
            "snapshot",
            &["replaces its log with the leader’s snapshot", "No server has entries 3 and 4 of term 1 any more"],
        ),
        ("impossible", &["These logs can't arise in", "That leaves 1 of the 2 votes"]),
    ];
    for (name, phrases) in questions {
        let example = EXAMPLES.iter().find(|example| example.name == name).expect("an example");
        let markdown = whiteboard(example.text).write(Subject::All, Form::Markdown { link: None });
        phrases.iter().for_each(|phrase| assert!(markdown.contains(phrase), "{name} lacks “{phrase}”:\n{markdown}"));
    }
}

#[test]
fn a_delivered_snapshot_gets_the_rules_of_figure_13() {
    let steps = "S1 takes a snapshot\nS1 sends heartbeats\ndeliver S1 -> S3\ndeliver S3 -> S1\ndeliver S1 -> S3";
    let answer = super::played(&format!("S1: 1 1 2 leader, commit 3\nS2: 1 1 2\nS3: 1 1 1 1\n{steps}"));

    let said = answer.steps.iter().flat_map(|step| &step.sentences);
    assert!(
        said.into_iter()
            .any(|sentence| sentence
                .ends_with("entry 3 has term 1, but the leader’s has term 2: discard the whole log.")),
        "{:#?}",
        answer.steps
    );
}

#[test]
fn an_impossible_line_says_why_and_ends_the_run() {
    let cases = [
        ("S4 wins", "S4’s log is less up to date than S1’s (last term 1 against 4)"),
        ("S2 wins with S1 S3", "can't win with the vote of S1"),
        ("S1 wins with S2", "it has 2 of the 3 votes"),
        ("S1 wins term 4", "S1 is in term 4 already"),
        ("S5 wins", "S5 has crashed"),
        ("S1 appends x=1", "S1 doesn't lead"),
        ("deliver S1 -> S2", "0 messages wait from S1 to S2"),
        ("S1 takes a snapshot", "S1 knows of no committed entry in its log"),
    ];
    for (line, words) in cases {
        let answer =
            whiteboard(&format!("S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3 down\n{line}\nS1 crashes")).answer();
        assert_eq!(
            Vec::from_iter(answer.steps.iter().map(|step| step.outcome)),
            [Outcome::Impossible, Outcome::NotReached],
            "{line}"
        );
        assert!(answer.steps[0].sentences[0].contains(words), "{line}: {:?}", answer.steps[0]);
        assert_eq!((answer.step, answer.steps[0].line), (0, 6));
    }
}

#[test]
fn a_proposal_leaves_one_message_for_each_follower() {
    let answer = super::played("S1: 1 2 leader\nS2: 1 2\nS3: 1\nS1 proposes x=1");
    let messages = Vec::from_iter(
        answer.messages.iter().map(|message| (message.to.as_str(), message.text.contains("entries none"))),
    );
    assert_eq!(messages, [("S2", false), ("S3", true)]);
}

#[test]
fn the_run_begins_with_each_stated_commit_index() {
    let cases: [(&str, &[u64]); 3] = [
        (
            "S1: 1 1 1 leader commit 2\nS2: 1 1 commit 2\nS3: 1 1 commit 1\nS4: 1 commit 0\nS5: 1 1 1 commit 2",
            &[2, 2, 1, 0, 2],
        ),
        ("S1: 1 1 leader commit 2\nS2: 1 1 commit 0\nS3: 1 1 commit 1", &[2, 0, 1]),
        ("S1: 1 1 2 2 leader commit 4\nS2: 1 1 2 2 commit 1\nS3: 1 1 2 commit 3", &[4, 1, 3]),
    ];
    for (board, commits) in cases {
        let answer = super::played(board);
        assert_eq!(Vec::from_iter(answer.servers.iter().map(|server| server.state.commit.0)), commits, "{board}");
    }

    // S2 can't have got entry 2 without the leader's commit index.
    let answer = super::played("S1: 1 2 leader commit 1\nS2: 1 2 commit 0\nS3: 1");
    assert!(
        answer
            .assumptions
            .iter()
            .any(|assumption| assumption.text == "Unlike in the text, S2 begins with commit index 1.")
    );
}

#[test]
fn an_election_commits_nothing() {
    // With S3 as the candidate, the replies know of the commit. With S1, the request does.
    for winner in ["S3", "S1"] {
        let answer = super::played(&format!("S1: 1 commit 1\nS2: 1 commit 1\nS3: 1\n{winner} wins"));
        assert_eq!(answer.servers[2].state.commit.0, 0, "{winner}");
    }
}

#[test]
fn each_copy_of_a_committed_entry_is_committed_before_any_run() {
    let board = raftarium_sim::whiteboard::read("S1: 2 commit 1\nS2: 2\nS3: 1").expect("a board");
    let committed = Vec::from_iter(board.elections().iter().map(|server| server.state.log[0].is_committed));
    assert_eq!(committed, [true, true, false]);
}

#[test]
fn a_lost_disk_can_cost_a_committed_entry() {
    let steps = "S1 crashes\nS2 loses its disk\nS3 wins\nS3 appends y=1\nS1 restarts\nS3 replicates to all";
    let text = whiteboard(&format!("S1: 1 1 2\nS2: 1 1 2\nS3: 1 1\n{steps}")).write(Subject::All, Form::Plain);
    assert!(
        text.contains("No server has entry 3 of term 2 any more. After the loss of a disk")
            && !text.contains("never committed")
    );
}

#[test]
fn a_question_above_or_below_the_logs_names_its_subject() {
    let cases = [
        ("Can entry 1 be lost?", &[(1, 1)][..], None),
        ("Was entry 2 committed? Can S4 become leader?", &[(2, 2), (2, 3)], Some(3)),
        ("S1 has entry 3. Is index 2 of term 3 doomed?", &[(2, 3)], None),
        ("Can entry 7 be lost?", &[], None),
    ];
    let logs = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3";
    for (question, entries, server) in cases {
        for text in [format!("{question}\n{logs}"), format!("{logs}\n{question}")] {
            let whiteboard = whiteboard(&text);
            let named = Asked::of(&whiteboard, &whiteboard.answer()).entries;
            let named = Vec::from_iter(named.iter().map(|id| (id.index.0, id.term.0)));
            assert_eq!((&named[..], whiteboard.board().asked_server()), (entries, server), "{text}");
        }
    }
}

#[test]
fn an_election_gives_a_voter_nothing_for_a_snapshot() {
    let answer =
        whiteboard("S1: 1 1 commit 2\nS2: 1 1\nS3: 1 1\nS1 times out\ndeliver S1 -> S2\nS2 takes a snapshot").answer();

    let last = &answer.steps[2];
    assert_eq!(last.outcome, Outcome::Impossible);
    assert!(last.sentences[0].starts_with("S2 knows of no committed entry in its log"), "{last:?}");
}
