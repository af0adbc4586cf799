//! The reader, with texts as people write them and with damaged ones.

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_sim::whiteboard::{Board, EXAMPLES, Form, Subject, Whiteboard, read, upgrade};

/// Each case has a text, a line `=>`, and the board or the error. A line `@@` separates the cases.
const CASES: &str = include_str!("reading.txt");

fn cases() -> Vec<(String, String)> {
    let case = |case: &str| {
        case.split_once("\n=>\n").map(|(text, board)| (text.into(), board.trim_end().into())).expect("a case")
    };
    CASES.replace("\r\n", "\n").split("\n@@\n").map(case).collect()
}

fn result(text: &str) -> String {
    let board = match read(text) {
        Ok(board) => board,
        Err(error) => return error.to_string(),
    };

    let mut lines = vec![board.to_string().trim_end().to_owned()];
    lines.extend(board.readings.iter().map(|reading| format!("({reading})")));
    for unread in &board.unread {
        let nearest = unread.nearest.as_ref().map(|nearest| format!(" Nearest: {nearest}"));
        lines.push(format!("(Line {} is unread.{})", unread.line, nearest.unwrap_or_default()));
    }
    lines.join("\n")
}

#[test]
fn each_text_is_read_as_its_author_means_it() {
    for (text, expected) in cases() {
        assert_eq!(result(&text), expected, "{text}");

        let saved = [
            format!("\u{feff}{}\r\n", text.replace('\n', "\r\n")),
            text.replace('\n', "\r"),
            text.replace(' ', "\u{a0}"),
        ];
        for text in saved {
            assert_eq!(result(&text), expected, "{text:?}");
        }
    }
}

#[test]
fn an_array_is_a_cluster_only_if_the_text_has_no_other_logs() {
    assert_eq!(result("Who wins?\n[[1,2],[1]]\nS1 wins"), result("Who wins?\nS1: 1 2\nS2: 1\nS1 wins"));

    let pairs = result("S1: [[1,1],[2,3]]\nS2: [[1,1],[2,1]]");
    assert_eq!(result("[[1,1],[2,3]]\n[[1,1],[2,1]]"), pairs);
    assert_eq!(result("S1:\n[[1,1],[2,3]]\nS2:\n[[1,1],[2,1]]"), pairs);
}

#[test]
fn an_unreadable_log_with_any_name_is_refused() {
    assert!(result("Alice: 1 1\nBob: 1 1\nCarol: 1 banana 2").starts_with("Line 3: “banana” is no entry of Carol."));
}

#[test]
fn large_input_is_refused_with_its_limit() {
    let cases = [
        ("S1: 1\n".repeat(20_000), "the limit is 100000"),
        ((1..=16).map(|server| format!("S{server}: 1\n")).collect(), "Line 16: The text has more than 15 servers"),
        ("99999999999999999999 servers".into(), "more than 15 servers"),
        (format!("S1:{}", " 1".repeat(201)), "ends at index 201, and the limit is 200"),
        ("index: 4000000 4000001\nS1: 1 1".into(), "ends at index 4000001"),
        ("S1: 1 1000".into(), "term 1000, and the limit is 999"),
        ("S1: 1 term 99999999999999999999999".into(), "the limit is 999"),
        (format!("S1: 1\n{}", "S1 restarts\n".repeat(1_001)), "Line 1002: The text has more than 1000 steps"),
        (format!("S1: {}", "[".repeat(5_000)), "Line 1: This line has 5004 bytes"),
    ];
    for (text, words) in cases {
        assert!(result(&text).contains(words), "{words}: {:.200}", result(&text));
    }
}

/// Inserts, removes and repeats pieces.
fn damaged(random: &mut Random, texts: &[String]) -> String {
    let pieces = [
        "0",
        "1",
        "9",
        "99",
        "18446744073709551616",
        " ",
        "\n",
        "\t",
        "|",
        ":",
        ",",
        "(",
        ")",
        "[",
        "]",
        "{",
        "}",
        "<",
        ">",
        "#",
        "=",
        "-",
        ".",
        "/",
        "\"",
        "*",
        "`",
        "é",
        "节",
        "：",
        "😀",
        "İ",
        "term ",
        "leader",
        "down",
        "index",
        "commit ",
        "voted for ",
        "S1",
        "a",
        "all",
        ";",
        "?",
        "\n5 servers\n",
        "\nvotes to win: 2\n",
        "\nwithout ",
        "\npartition ",
        " adds ",
        " and ",
    ];
    let mut letters = Vec::from_iter(random.choose(texts).chars());
    for _ in 0..1 + random.below(5) {
        let start = random.index(letters.len() + 1);
        let end = (start + random.choose(&[0, 0, 1, 1, 3, 12])).min(letters.len());
        let other = random.choose(texts);
        let new: Vec<char> = match random.below(4) {
            0 => Vec::new(),
            1 => other.chars().skip(random.index(other.len() + 1)).take(random.index(30)).collect(),
            _ => random.choose(&pieces).chars().collect(),
        };
        letters.splice(start..end, new);
    }
    letters.into_iter().collect()
}

/// Makes a note of each unread line, as a user of the page would, and returns the board that remains.
fn with_notes(text: &str, seed: u64) -> Option<Board> {
    let board = read(text).ok()?;
    let Some(unread) = board.unread.first() else { return Some(board) };

    let edited = unread.make_note(text);
    assert!(edited != text && !unread.text.is_empty(), "RAFTARIUM_SEEDS={seed}\n{text}");
    with_notes(&edited, seed)
}

#[test]
fn a_row_that_begins_like_a_rule_is_no_server() {
    let board = read("S1: 1 1 2\nwithout: 1 ?").expect("a board");
    assert_eq!((board.servers.len(), board.unread.len()), (1, 1));
}

fn no_text_makes_the_reader_panic_and_each_board_reads_back(part: Part) {
    let texts = Vec::from_iter(
        cases().into_iter().map(|(text, _)| text).chain(EXAMPLES.iter().map(|example| example.text.into())),
    );
    for seed in part.seeds(0..40_000, 400) {
        let text = damaged(&mut Random::new(seed), &texts);
        if seed % 8 == 0 {
            assert_eq!(upgrade(&text).lines().count(), text.lines().count(), "RAFTARIUM_SEEDS={seed}\n{text}");
        }
        let Some(board) = with_notes(&text, seed) else { continue };

        let again = read(&board.to_string())
            .unwrap_or_else(|error| panic!("RAFTARIUM_SEEDS={seed}: {error}\n{text}\n---\n{board}"));
        assert!(again.servers == board.servers, "RAFTARIUM_SEEDS={seed}\n{text}\n---\n{board}---\n{again}");
        assert_eq!(again.steps_text(), board.steps_text(), "RAFTARIUM_SEEDS={seed}\n{text}");
        assert_eq!((again.changes, again.unread), (board.changes, Vec::new()), "RAFTARIUM_SEEDS={seed}\n{text}");
        if seed % 16 == 0 {
            let whiteboard = Whiteboard::new(board);
            let outputs = [
                whiteboard.write(Subject::All, Form::Markdown { link: None }),
                whiteboard.to_mermaid(),
                whiteboard.to_svg(),
            ];
            assert!(
                outputs.iter().all(|output| !output.contains(|letter: char| letter.is_control() && letter != '\n'))
            );
        }
    }
}
test_in_two_parts!(no_text_makes_the_reader_panic_and_each_board_reads_back);

#[test]
fn the_colours_of_a_terminal_change_no_text() {
    for (text, _) in cases() {
        for (start, end) in [("\u{1b}[1;32m", "\u{1b}[0m"), ("\u{1b}]0;title\u{7}\u{1b}[K", "\u{1b}(B\u{1b}[m")] {
            let coloured = Vec::from_iter(text.lines().map(|line| format!("{start}{line}{end}"))).join("\n");
            assert_eq!(result(&coloured), result(&text), "{text}");
        }
    }
}
