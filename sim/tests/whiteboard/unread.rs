//! Lines that the reader doesn't understand, and stored texts in which such lines were notes.

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::{Board, EXAMPLES, Form, Subject, Whiteboard, read, upgrade};

const LOGS: &str = "S1: 1 leader\nS2: 1\nS3: 1\n";

/// Boards in other layouts than the examples have.
const LAYOUTS: [&str; 8] = [
    "Who wins?\nAlice: 1 2\nBob: 1\nCarol: 1 1\nAlice wins\nAlice adds Dave",
    "Who wins?\nnode A  1 1 2\nnode B  1 1\nnode C  1\n\nnode A wins",
    "| Server | 1 | 2 |\n| S1 | 1 | 2 |\n| S2 | 1 | |\n| S3 | 1 | |\npartition S1 | S2 S3\nheal",
    "| Node | Term | Log |\n| A | 3 | 1 2 |\n| B | 3 | 1 |\n| C | 2 | |\nA wins",
    "Index | S1 | S2 | S3\n1 | 1 | 1 | 1\n2 | 2 | 2 |\n3 | 2 | |\nS1 wins",
    "server;1;2\nS1;1;2\nS2;1;\nS3;1;\nS1 wins",
    "Who wins?\nS1 wins\nS1 appends x=1\nS1 reads x",
    "5 servers\nS1: 1 2\nS2: 1\nvotes to win: 2\nS1 wins with S5",
];

/// Forms of unknown lines. `@` is the name of a server, `~` a word without a meaning, and `%` a number.
const FORMS: &str = "~
~ ~ ~ % ~ ~ ~ ~ ~.
~ ~ @ ~.
The ~ has crashed.
~ ~ eleven ~.
~ ~? @ crashes
~ ~? S14: % %
~: ~ ~
~: %
~ %
~ = %
~, ~; ~
% ~
(~)
\"~ ~\"
- ~ ~
%. ~ @
<b>~</b>
@ ~
@ ~ @ ~ ~ ~ ~ ~ ~.
@: ~ ~
S1 (~): % %
Five servers
@ is ~
@ is the leader ~
@ voted for @ ~
@ -> @
@ and @ crash
@ crashes ~
@ wins with ~
@ wins term % ~
@ appends x=% and ~
@ appends ~ ~
@ appends % entries ~
@ proposes x=% to @
@ replicates to @ ~
@ reads ~ ~
@ adds ~
@ removes ~
@ is partitioned from the other servers
~ crashes
S99 crashes
The leader ~
leader ~
server ~
Step %: @ crashes
then ~
crash @
deliver ~
drop @ -> @ ~
partition @ | ~
heal ~
without ~
votes to win: ~
voters compare: ~
% servers ~
members ~
commitIndex: %
matchIndex: [%, %, %]
nextIndex = % % %
Timeout: %
Term %
entry %
x=%
{~: %}
https://example.org/~
然后 @ 断网了
😀
...";

fn board(text: &str) -> Board {
    read(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn unread_lines(board: &Board) -> Vec<usize> {
    board.unread.iter().map(|unread| unread.line).collect()
}

fn steps(board: &Board) -> Vec<String> {
    board.lines.iter().filter(|line| !line.is_unread() && !line.text.is_empty()).map(ToString::to_string).collect()
}

fn line_of_form(form: &str, random: &mut Random, board: &Board) -> String {
    let mut line = String::new();
    for sign in form.chars() {
        match sign {
            '@' => line.push_str(&random.choose(&board.servers).name),
            '%' => line.push_str(&random.choose(&[1, 2, 3, 7, 150]).to_string()),
            '~' => {
                for _ in 0..2 + random.below(3) {
                    line.push_str(random.choose(&["ba", "ko", "zu", "ti", "we", "gé", "qu", "str"]));
                }
            }
            letter => line.push(letter),
        }
    }
    line
}

/// Checks a text that differs from the board `before` by an unknown `line`, which must be unread or unused.
fn check_unknown_line(before: &Board, text: &str, line: usize, case: &str) {
    let read = |text: &str| read(text).unwrap_or_else(|error| panic!("{case}\n{error}"));
    let after = read(text);
    assert_eq!((&after.servers, after.changes), (&before.servers, before.changes), "{case}");
    assert_eq!(steps(&after), steps(before), "{case}");

    if after.unread.is_empty() {
        let words = text.lines().nth(line - 1).expect("the line");
        assert!(after.has_prose() && after.to_string().contains(words), "{case}");

        let mut steps = after.lines.iter().filter(|step| !step.text.is_empty()).map(|step| step.number);
        assert!(steps.clone().all(|step| step < line) || steps.all(|step| step > line), "{case}");
        return;
    }
    assert_eq!(unread_lines(&after), [line], "{case}");

    // The line stays unread when the page rewrites the text, and each of the two edits resolves it.
    let unread = &after.unread[0];
    assert_eq!(read(&after.to_string()).unread.len(), 1, "{case}");
    assert_eq!(read(&unread.make_note(text)).unread, [], "{case}");
    if unread.nearest.is_some() {
        assert!(!unread_lines(&read(&unread.use_nearest(text))).contains(&line), "{case}");
    }
}

fn an_unknown_line_is_listed_wherever_it_stands_and_changes_nothing_else(part: Part) {
    let texts = Vec::from_iter(EXAMPLES.iter().map(|example| example.text).chain(LAYOUTS));
    for seed in part.seeds(0..2_000, 60) {
        let random = &mut Random::new(seed);
        let original = random.choose(&texts);
        let before = board(original);

        let form = random.choose(&Vec::from_iter(FORMS.lines()));
        let unknown = line_of_form(form, random, &before);
        for place in 0..=original.lines().count() {
            let mut lines = Vec::from_iter(original.lines());
            lines.insert(place, &unknown);
            let text = lines.join("\n");
            check_unknown_line(&before, &text, place + 1, &format!("RAFTARIUM_SEEDS={seed}..{}\n{text}", seed + 1));
        }
    }
}
test_in_two_parts!(an_unknown_line_is_listed_wherever_it_stands_and_changes_nothing_else);

#[test]
fn a_short_question_is_no_part_of_the_name_after_it() {
    let logs = "S1: 1 2\nS2: 1";
    check_unknown_line(&board(logs), &format!("How so? S3: 1 1\n{logs}"), 1, "a question before a row");
}

#[test]
fn a_row_with_a_question_mark_is_reported_or_refused_but_is_no_question() {
    for original in EXAMPLES.iter().map(|example| example.text).chain(LAYOUTS) {
        for place in 0..=original.lines().count() {
            let mut lines = Vec::from_iter(original.lines());
            lines.insert(place, "S14: 1 ? 3 and more");

            match read(&lines.join("\n")) {
                Ok(after) => assert_eq!(unread_lines(&after), [place + 1], "{lines:?}"),
                Err(error) => assert_eq!(error.line, Some(place + 1), "{lines:?}"),
            }
        }
    }
}

#[test]
fn the_introduction_and_the_instructions_of_an_exercise_hide_no_answer() {
    let logs = "S1: 1 2\nS2: 1 2\nS3: 1";
    for (above, below) in [
        ("Consider these logs:", "Is entry 2 safe? Explain."),
        ("An entry on a majority can be lost.\nexample:", "Is entry 2 safe?\n\nJustify your answer (2 points)."),
        ("Exercise 4. A cluster of three servers has the logs of Figure 2.", "Is entry 2 safe? If so, tell S3 why."),
        ("Is entry 2 safe? Give a reason.", ""),
        ("Example: A short log\nThe rows begin at index 1.", "Is entry 2 safe?"),
    ] {
        let answer = Whiteboard::new(board(&format!("{above}\n{logs}\n{below}"))).answer();
        assert_eq!(answer.unread, [], "{above}");
        assert!(answer.verdict.contains(", entry 2 of term 2 is safe"), "{}", answer.verdict);
        assert!(above.lines().all(|line| answer.question.contains(&line.to_owned())), "{:?}", answer.question);
    }
}

#[test]
fn a_line_that_might_be_a_row_or_a_step_is_no_prose() {
    for line in ["S4 (slow): 1 3", "S4 has the log 1 1 2.", "It holds [1, 2] by now.", "S1 crahses", "S1 crahses."] {
        assert_eq!(unread_lines(&board(&format!("{line}\n\n{LOGS}"))), [1], "{line}");
        assert_eq!(unread_lines(&board(&format!("{LOGS}\n{line}"))), [5], "{line}");
    }
    for line in ["The leader crashes", "kill S1", "S9 crashes"] {
        assert_eq!(unread_lines(&board(&format!("{LOGS}{line}"))), [4], "{line}");
    }
    for line in ["leader gone", "S2 wins with S9.", "Step 2: S2 wins.", "S2 is down.", "Time passes.\nS2 wins"] {
        assert_eq!(unread_lines(&board(&format!("{LOGS}S1 crashes\n{line}"))), [5], "{line}");
    }
    assert_eq!(unread_lines(&board("Alice: 1\nBob: 1\n\nCarol")), [4]);
    assert_eq!(unread_lines(&board("Raft quiz\n\nName Term Entries\nS1 3 1 2\nS2 3 1")), [3]);
}

#[test]
fn logs_in_the_comment_of_a_program_are_read() {
    let text = "\t// For example:\n\t// S1: 1 2\n\t// S2: 1\n\t// S1 must go back";
    let commented = board(text);
    assert_eq!((&commented.servers, unread_lines(&commented)), (&board("S1: 1 2\nS2: 1").servers, vec![4]));
    assert_eq!(board(&commented.unread[0].make_note(text)).unread, []);
}

#[test]
fn two_logs_side_by_side_are_refused() {
    let error = read("S1: 4 6\nS2: 4 6 6 6 or 4 6 6 6\nS3: 4").expect_err("two logs");
    assert!(error.line == Some(2) && error.problem.contains("“or”"), "{error}");
}

#[test]
fn only_a_close_spelling_is_suggested() {
    let cases = [
        ("S1 replicats to S2 up to 1", "S1 replicates to S2 up to 1"),
        ("S1 replicate to all but S3", ""),
        ("S1 replicates to all but S3", ""),
        ("S2 crash", "S2 crashes"),
        ("S2 wins wiht S3", "S2 wins with S3"),
        ("partiton S1", "partition S1"),
        ("vote to win: 1", "votes to win: 1"),
        ("voters compare: lenght", "voters compare: length"),
        ("without saving the votes", "without saving the vote"),
        ("without persisting votedFor", ""),
        ("The leader crashes", ""),
        ("S2 leads", ""),
        ("S1 doesn't crash", ""),
        ("S9 crashes", ""),
    ];
    for (line, nearest) in cases {
        let board = board(&format!("{LOGS}S3 crashes\n{line}"));
        assert_eq!(unread_lines(&board), [5], "{line}");
        assert_eq!(board.unread[0].nearest.as_deref().unwrap_or_default(), nearest, "{line}");
    }
}

#[test]
fn beside_an_unread_line_no_entry_is_safe_and_the_verdict_names_the_line() {
    let texts = [
        "Can entry 2 of term 2 be lost?\nS1 (slow): 1 3\nS2: 1 2\nS3: 1 2".to_owned(),
        format!("Is x=1 committed?\npartition S1\n{LOGS}S1 appends x=1\nS1 replicates to all"),
        "What happens?\nS1 jumps\nS1 wins\nS1 appends x=1\nS1 replicates to S2".to_owned(),
    ];
    for text in texts {
        let answer = Whiteboard::new(board(&text)).answer();
        assert!(answer.verdict.contains("Line 2 was not understood"), "{}", answer.verdict);
        assert!(answer.entries.iter().all(|entry| entry.fate == Fate::Unknown), "{text}");

        let noted = Whiteboard::new(board(&answer.unread[0].make_note(&text))).answer();
        assert!(noted.entries.iter().any(|entry| entry.fate == Fate::Safe), "{text}");
    }
}

#[test]
fn the_reason_names_the_wrong_part() {
    let cases = [
        ("S1 wins with S9", "“S9” is not a server"),
        ("S1 wins term 1000", "from 1 to 999"),
        ("S1 crashes badly", "“badly”"),
        ("partition S1 S2 | S2", "S2 can be on only one side"),
        ("S1 jumps", "“heal”"),
        ("S2 is crashed", "above the first step"),
    ];
    for (line, words) in cases {
        let unread = &board(&format!("{LOGS}S3 crashes\n{line}")).unread[0];
        assert!(unread.reason.contains(words) && unread.step == 1, "{unread:?}");
    }
}

#[test]
fn both_edits_keep_the_note_and_the_other_lines() {
    let text = "3 servers\r\nS1 crash # at noon\r\nS2 wins";
    let unread = &board(text).unread[0];

    assert_eq!(unread.make_note(text), "3 servers\n# S1 crash at noon\nS2 wins");
    assert_eq!(unread.use_nearest(text), "3 servers\nS1 crashes   # at noon\nS2 wins");
}

#[test]
fn a_question_without_logs_differs_from_other_errors() {
    let cases = [
        ("Can a partition cause two leaders?", true),
        ("Without a leader, nothing commits.\nS1 crashes, and then what?", true),
        ("I have two questions:\n1. Why 2 of 3?\nRaft paper\nThanks", true),
        (" \n", false),
        ("S1: 1 banana", false),
    ];
    for (text, is_only_question) in cases {
        assert_eq!(read(text).expect_err(text).is_only_question(), is_only_question, "{text}");
    }
}

#[test]
fn a_text_of_version_1_keeps_its_meaning() {
    let cases = [
        ("The leader crashes # at noon", "# The leader crashes at noon"),
        ("S1 is partitioned from the other two servers", "# S1 is partitioned from the other two servers"),
        ("partition S1\nheal\nwithout saving the vote", "# partition S1\n# heal\n# without saving the vote"),
        ("5 servers\nS4, S5: 1", "# 5 servers\n# S4, S5: 1"),
        ("and further away\nS1 crashes\nS4: 1", "# and further away\n# S1 crashes\nS4: 1"),
        ("S1 appends hello world", "S1 appends \"hello world\""),
        ("Carol: 2", "Carol (follower): 2"),
        ("S2 is down\nWho wins?\nS1 jumps", "S2 is down\nWho wins?\nS1 jumps"),
    ];
    for (old, new) in cases {
        assert_eq!(upgrade(&format!("{LOGS}{old}")), format!("{LOGS}{new}"));
    }
    for example in EXAMPLES {
        assert_eq!(upgrade(example.text), example.text);
    }
}

#[test]
fn an_array_of_version_1_remains_one_log() {
    let cases = [
        ("[[1,1],[2,1],[3,2]]", "S1: 1 1 2"),
        ("[[1 1] [1 2] [2 3]]   # term and index", "S1: 1 1 2"),
        ("> - `[[1], [1], [2]]`", "S1: 1 1 2"),
        ("[\n  [1,1], [2,1], [3,2]\n]", "S1: 1 1 2"),
        ("Who wins?\n3 servers\n[[1,1],[2,1],[3,2]]\nS1 wins", "S1: 1 1 2"),
        ("[[1,1],[2,1],[3,2]]\n\nS2, S3: 1", "S1: 1 1 2"),
        ("Alice:\n[[1,1],[2,1],[3,2]]", "Alice: 1 1 2"),
        ("S2\n[[1,1],[2,1],[3,2]]", "S2: 1 1 2"),
        // Each line was a log.
        ("[\n  [1,2],\n  [1],\n  [1,3]\n]", "S1: 1 2\nS2: 1\nS3: 1 3"),
        // Version 1 refused this array, so only a later page can have stored it.
        ("[[1,2],[1],[1,3]]", "S1: 1 2\nS2: 1\nS3: 1 3"),
    ];
    for (old, logs) in cases {
        let upgraded = board(&upgrade(old));
        assert_eq!(upgraded.servers, board(logs).servers, "{old}");
        assert_eq!(upgraded.unread, [], "{old}");
    }
}

#[test]
fn old_and_new_markdown_pastes_back() {
    let old = format!("```raft\n{LOGS}\nS1 appends hello world\n```\n\n### Steps\n\nAssumed: Disks keep their data.\n");
    assert_eq!(steps(&board(&old)), ["S1 appends \"hello world\""]);

    let new = board(&format!("5 servers\n{LOGS}votes to win: 2\npartition S1\nS1 appends hello world\nheal"));
    let pasted = board(&Whiteboard::new(new.clone()).write(Subject::All, Form::Markdown { link: None }));
    assert_eq!((pasted.to_string(), pasted.unread.len()), (new.to_string(), 1));
}
