//! Every sentence calls the servers by the names on the board.

use raftarium_kit::Random;
use raftarium_sim::whiteboard::{Form, Outcome, Subject};

use super::{random_logs, whiteboard};

const WORDS: [&str; 5] = ["alpha", "beta", "gamma", "delta", "epsilon"];
/// These are also the IDs of other servers, so a name that is looked up twice comes out wrong.
const FROM_ZERO: [&str; 5] = ["S0", "S1", "S2", "S3", "S4"];

fn has_id(text: &str) -> bool {
    text.as_bytes().windows(2).any(|pair| pair[0] == b'S' && pair[1].is_ascii_digit())
}

fn from_zero(text: &str) -> String {
    WORDS.iter().zip(FROM_ZERO).fold(text.into(), |text: String, (word, name)| text.replace(word, name))
}

/// The spaces that align the logs depend on the lengths of the names.
fn unaligned(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// Returns the whole answer, and its copies in prose.
fn told(board: &str) -> String {
    let board = whiteboard(board);
    format!(
        "{:#?}\n{}\n{}",
        board.answer(),
        board.write(Subject::All, Form::Markdown { link: None }),
        board.write(Subject::All, Form::Plain)
    )
}

fn check(board: &str) -> String {
    let text = told(board);
    assert_eq!(text.lines().find(|line| has_id(line)), None, "{board}");
    assert_eq!(unaligned(&from_zero(&text)), unaligned(&told(&from_zero(board))), "{board}");

    let drawn = whiteboard(board);
    assert!(!has_id(&drawn.to_svg()), "{board}");
    // Mermaid has IDs before the colon, and shows only the text after it.
    let mermaid = drawn.to_mermaid();
    assert!(!mermaid.lines().filter_map(|line| line.split_once(": ")).any(|(_, shown)| has_id(shown)), "{mermaid}");
    text
}

fn random_step(random: &mut Random, names: &[&str]) -> String {
    let deeds = [
        "wins",
        "appends an entry",
        "proposes an entry",
        "replicates to all",
        "times out",
        "sends heartbeats",
        "crashes",
        "restarts",
        "takes a snapshot",
        "loses its disk",
    ];
    format!("{} {}\n", random.choose(names), random.choose(&deeds))
}

#[test]
fn random_stories_use_only_the_given_names() {
    for seed in 0..16 {
        let mut random = Random::new(seed);
        let names = &WORDS[..random.choose(&[3, 3, 5])];
        let logs = random_logs(&mut random, names.len(), 3, 3);
        let mut board =
            Vec::from_iter(names.iter().zip(&logs).map(|(name, log)| format!("{name}: {log:?}\n"))).concat();
        check(&board);

        let mut waiting = Vec::new();
        for _ in 0..16 {
            let delivers = !waiting.is_empty() && random.percent(60);
            let step = if delivers { random.choose(&waiting) } else { random_step(&mut random, names) };
            let answer = whiteboard(&format!("{board}{step}")).answer();
            let last = answer.steps.last().expect("a step");
            assert!(!has_id(&last.sentences.concat()), "{last:?}\n{board}");

            if last.outcome == Outcome::Played {
                board += &step;
                waiting = answer.messages.iter().map(|message| format!("deliver {}\n", message.words)).collect();
            }
        }
        check(&board);
    }
}

#[test]
fn flaws_refusals_and_broken_rules_use_the_given_names() {
    let equal = "alpha: 1\nbeta: 1\ngamma: 1\n";
    let twice = "alpha wins term 2 with beta\nbeta loses its disk\ngamma wins term 2 with beta";
    for (logs, steps, words) in [
        ("alpha: 2 1\nbeta: 1", "", "alpha has entry 2 of term 1 after"),
        ("alpha: 1 3\nbeta: 2 3", "", "alpha and beta both have"),
        (equal, "alpha crashes\nalpha crashes", "alpha has crashed; restart it first."),
        (equal, "alpha wins\nalpha times out", "alpha is already the leader;"),
        (equal, "beta crashes\nalpha wins with beta", "the vote of beta: beta has crashed."),
        (equal, "deliver alpha -> beta", "from alpha to beta."),
        (equal, twice, "A rule is broken: alpha and gamma were both elected in term 2."),
    ] {
        let text = check(&format!("{logs}{steps}"));
        assert!(text.contains(words), "{words}\n{text}");
    }
}
