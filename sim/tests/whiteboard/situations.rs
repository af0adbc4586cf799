//! Prose changes no log, each verdict beside it states its situation, and one click puts that situation right.

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_sim::whiteboard::{
    Answer, Board, EXAMPLES, Form, Marks, Property, Status, Subject, Whiteboard, mark, read,
};

use super::{played, random_logs, whiteboard};

/// Each exercise has a text, a line `=>` with the clicks that it needs, and words of the right verdict.
const EXERCISES: &str = include_str!("exercises.txt");

/// `@` is the name of a server, and `%` a number. No line breaks at `_`, because the rest alone would be a fact.
const SENTENCES: [&str; 16] = [
    "The leader crashes.",
    "Suppose the leader now crashes and never comes back.",
    "@ was the leader in term % and has crashed.",
    "In the cluster below,_@ is the leader in term %.",
    "The current term is %, and_@ is the leader.",
    "The network cuts @ off from the other_% servers.",
    "A partition separates @ and @ from the rest.",
    "A Raft cluster has five servers, @ to @.",
    "Assume that @ and @ are down, and that nobody restarts them.",
    "After % seconds, @ is elected by its peers.",
    "True or false: @ can be elected leader.",
    "Who can win if @ crashes?",
    "Which entries are committed when the leader fails?",
    "Is entry % safe while @ is partitioned?",
    "Can these logs arise?",
    "Explain your answer (% points).",
];

fn board(text: &str) -> Board {
    read(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Returns rows in one of several layouts, and sometimes a step.
fn random_board(random: &mut Random) -> String {
    let size = random.choose(&[3, 4, 5]);
    let names = random.choose(&[["S1", "S2", "S3", "S4", "S5"], ["Ann", "Bob", "Cleo", "Dave", "Eve"]]);
    let (layout, leader) = (random.below(4), random.index(2 * size));

    let mut text = String::from(if layout == 0 { "| Server | Log | Role |\n|---|---|---|\n" } else { "" });
    for (position, log) in random_logs(random, size, 3, 4).into_iter().enumerate() {
        let terms = Vec::from_iter([1].iter().chain(&log).map(u64::to_string));
        let (name, spaced, listed) = (names[position], terms.join(" "), terms.join(", "));
        let role = if position == leader { "leader" } else { random.choose(&["", "", "", "", "crashed"]) };
        text += &match layout {
            0 => format!("| {name} | {spaced} | {role} |\n"),
            1 if !role.is_empty() => format!("{name} ({role}): {spaced}\n"),
            2 => format!("{name} = [{listed}] {role}\n"),
            _ => format!("{name}: {spaced}   {role}\n"),
        };
    }
    if random.one_in(3) { format!("{text}\npartition {}\n", names[0]) } else { text }
}

/// Returns some sentences, on one line or broken like the lines of a PDF.
fn random_prose(random: &mut Random, board: &Board) -> String {
    let width = random.choose(&[45, 60, 1_000]);
    let mut lines = vec![String::new()];
    for _ in 0..=random.below(3) {
        for word in random.choose(&SENTENCES).split(' ') {
            let name = &random.choose(&board.servers).name;
            let word = word.replace('_', " ").replace('@', name).replace('%', &(1 + random.below(4)).to_string());
            match lines.last_mut() {
                Some(line) if line.len() < width => *line = format!("{line} {word}").trim().into(),
                _ => lines.push(word),
            }
        }
    }
    lines.join("\n")
}

/// Returns everything that an answer claims, without its words.
fn claims(answer: &Answer) -> impl PartialEq + std::fmt::Debug + use<> {
    let entries = answer.entries.iter().map(|entry| (entry.fate, entry.committed, entry.may_be_committed));
    (answer.possible, answer.can_win_now.clone(), answer.election.without_leader.clone(), Vec::from_iter(entries))
}

fn prose_changes_no_answer_and_each_verdict_states_its_situation(part: Part) {
    for seed in part.seeds(0..2_000, 80) {
        let random = &mut Random::new(seed);
        let bare = random_board(random);
        let before = board(&bare);
        let (above, below) = (random_prose(random, &before), random_prose(random, &before));
        let gap = random.choose(&["\n", "\n\n"]);
        let text = format!("{above}{gap}{}{gap}{below}", bare.trim_end());
        let case = format!("RAFTARIUM_SEEDS={seed}..{}\n{text}", seed + 1);

        let after = read(&text).unwrap_or_else(|error| panic!("{case}\n{error}"));
        assert!(after.unread.is_empty(), "{case}\n{:?}", after.unread);
        assert_eq!(after.servers, before.servers, "{case}");
        let rewritten = after.to_string();
        assert!(above.lines().chain(below.lines()).all(|line| rewritten.contains(line)), "{case}\n{rewritten}");

        let whiteboard = Whiteboard::new(after);
        let answer = whiteboard.answer();
        assert_eq!(claims(&answer), claims(&Whiteboard::new(before.clone()).answer()), "{case}");

        let mut crashed = before.servers.iter().filter(|server| server.status == Status::Down).peekable();
        assert_eq!(answer.situation.ends_with("running"), crashed.peek().is_none(), "{case}");
        assert!(crashed.all(|server| answer.situation.contains(&server.name)), "{case}");

        let properties = [Property::Committed, Property::Safe, Property::CanBeLost];
        let mut headlines = Vec::from(properties.map(|property| answer.about_entries(property)));
        headlines.push(&answer.election.headline);
        headlines.extend(answer.servers.iter().map(|server| server.headline.as_str()));
        headlines.extend(answer.entries.iter().map(|entry| entry.headline.as_str()));
        assert!(headlines.iter().all(|headline| states_situation(headline, &answer)), "{case}\n{headlines:#?}");

        let is_stated = match whiteboard.asked(&answer) {
            Subject::Origin => answer.verdict.contains("in a cluster of"),
            Subject::Steps => answer.verdict.contains("The steps begin with"),
            Subject::AbsentEntry => answer.verdict.contains("No log shows"),
            _ => states_situation(&answer.verdict, &answer),
        };
        assert!(is_stated, "{case}\n{}", answer.verdict);
    }
}
test_in_two_parts!(prose_changes_no_answer_and_each_verdict_states_its_situation);

fn a_mark_changes_one_status_and_keeps_the_other_lines(part: Part) {
    let others = ["3 servers", "S1 wins\nS2 crashes", "S1: 1 2\nS2, S3: 1", "index | A | B\n1 | 1 | 1\n2 | 2 |"];
    let others = Vec::from_iter(EXAMPLES.iter().map(|example| example.text).chain(others));

    for seed in part.seeds(0..1_000, 40) {
        let random = &mut Random::new(seed);
        let bare = if random.one_in(3) { random.choose(&others).into() } else { random_board(random) };
        let original = format!("{}\n\n{bare}", random_prose(random, &board(&bare)));

        let mut text = original.clone();
        for _ in 0..4 {
            let mut wanted = board(&text);
            let server = random.index(wanted.servers.len());
            let marks = Marks { leads: random.one_in(2), is_down: random.one_in(2) };
            let marked = mark(&text, server, marks).expect("a text");
            let case = format!("RAFTARIUM_SEEDS={seed}..{}\n{text}\n--- {server} {marks:?}\n{marked}", seed + 1);

            let term = wanted.servers[server].term;
            for other in wanted.servers.iter_mut().filter(|other| Marks::of(other) == marks) {
                let is_deposed = term.is_some() && other.term.is_some() && other.term != term;
                if !is_deposed {
                    Marks { leads: false, ..marks }.apply(other);
                }
            }
            marks.apply(&mut wanted.servers[server]);
            assert_eq!(board(&marked).to_string(), wanted.to_string(), "{case}");

            // The server and a former leader each have one line.
            assert!(text.lines().filter(|line| !marked.lines().any(|kept| kept == *line)).count() <= 2, "{case}");
            assert!(marked.lines().count() <= original.lines().count() + wanted.servers.len(), "{case}");
            text = marked;
        }
    }
}
test_in_two_parts!(a_mark_changes_one_status_and_keeps_the_other_lines);

/// Whether a headline has the situation: at its start beside unused text, and otherwise also after the answer.
fn states_situation(headline: &str, answer: &Answer) -> bool {
    let Some((first, rest)) = answer.situation.split_at_checked(1) else { return false };
    let at_end = format!(" This holds {}{rest}", first.to_lowercase());
    headline.starts_with(&answer.situation) || answer.unused.is_empty() && headline.contains(&at_end)
}

#[test]
fn a_mark_reads_as_if_the_author_had_written_it() {
    let [follower, leader, crashed, crashed_leader] =
        [(false, false), (true, false), (false, true), (true, true)].map(|(leads, is_down)| Marks { leads, is_down });
    for (text, marks, marked) in [
        ("S1: 1 2 # old\nS2: 1", crashed, "S1: 1 2   crashed # old\nS2: 1"),
        ("S1: 1 2   leader\nS2: 1", crashed_leader, "S1: 1 2   leader, crashed\nS2: 1"),
        ("S1: 1 2   crashed\nS2: 1", crashed_leader, "S1: 1 2   leader, crashed\nS2: 1"),
        ("S1: 1 2   leader, crashed\nS2: 1", crashed, "S1: 1 2   crashed\nS2: 1"),
        ("S1 (leader): 1 2\nS2: 1", follower, "S1: 1 2\nS2: 1"),
        ("S1: 1 2\nS2: 1 leader", leader, "S1: 1 2   leader\nS2: 1"),
        ("S1, S2: 1\n\nS2 wins", crashed, "S1, S2: 1\nS1 has crashed.\n\nS2 wins"),
        ("S1, S2: 1\nS1 has crashed.", follower, "S1, S2: 1"),
    ] {
        assert_eq!(mark(text, 0, marks).as_deref(), Some(marked));
    }
    assert_eq!((mark("S1: 1", 1, crashed), mark("Why?", 0, crashed)), (None, None));
}

#[test]
fn exercises_get_the_right_verdict_after_their_clicks() {
    let mut wrong = Vec::new();
    for case in EXERCISES.replace("\r\n", "\n").split("\n@@\n") {
        let (text, expected) = case.split_once("\n=>").expect("a case");
        let (clicks, words) = expected.split_once('\n').expect("the words of a verdict");
        let pasted = board(text);

        let mut marked = text.to_owned();
        for (click, name) in clicks.split(',').filter_map(|click| click.trim().split_once(' ')) {
            let server = || pasted.servers.iter().position(|server| server.name == name).expect(name);
            let marks = || Marks::of(&board(&marked).servers[server()]);
            let edited = match click {
                "leader" => mark(&marked, server(), Marks { leads: true, ..marks() }),
                "crashed" => mark(&marked, server(), Marks { is_down: true, ..marks() }),
                _ => pasted.unread.iter().find(|it| it.line.to_string() == name).map(|it| it.make_note(&marked)),
            };
            marked = edited.expect(text);
        }

        let (first, answer) = (Whiteboard::new(pasted).answer(), whiteboard(&marked).answer());
        let is_honest = clicks.is_empty() || states_situation(&first.verdict, &first);
        if !is_honest
            || !answer.unread.is_empty()
            || !answer.verdict.to_lowercase().contains(&words.trim_end().to_lowercase())
        {
            wrong.push(format!("{text}\nFirst: {}\nThen: {}\n{:?}", first.verdict, answer.verdict, answer.unread));
        }
    }
    assert!(wrong.is_empty(), "{} are wrong:\n\n{}", wrong.len(), wrong.join("\n\n"));
}

#[test]
fn a_headline_names_the_facts_on_which_it_depends() {
    let logs = "Think.\nS1: 1 2\nS2: 1 2\nS3: 1";
    for (more, election, entries) in [
        ("", "With all three servers running and connected,", "With all three servers running and no leader marked,"),
        ("S3 is down\nS1 leads", "With S3 crashed and the others connected,", "With S3 crashed and S1 leading,"),
        ("partition S1 S2", "After step 1, with all three servers running and S3 cut off,", "and no leader,"),
        ("partition S1 | S2 | S3", "the network split into three parts, nobody can win now", "After step 1,"),
    ] {
        let answer = played(&format!("{logs}\n{more}"));
        assert!(answer.election.headline.contains(election), "{}", answer.election.headline);
        assert!(answer.all_entries.safe.contains(entries), "{}", answer.all_entries.safe);
    }

    let bare = played("S1: 1 2\nS2: 1 2\nS3: 1");
    assert_eq!((bare.situation.as_str(), bare.election.headline.as_str()), ("", "S1 and S2 can win."));
}

#[test]
fn a_marked_leader_gets_the_election_with_it_and_without_it() {
    let answer = played("S1: 1 2 leader\nS2: 1 2\nS3: 1\nS4: 1\nS5: 1 2");
    let without = answer.election.without_leader.expect("a second answer");
    assert_eq!((without.leader.as_str(), without.can_win), ("S1", vec!["S2".to_owned(), "S5".to_owned()]));

    let answer = played("S1: 1 leader\nS2: 1\nS3: 1 crashed");
    assert_eq!(answer.election.headline, "S1 and S2 can win now. If the leader S1 crashes, nobody can win.");
    for server in &answer.servers[..2] {
        assert!(server.headline.ends_with(&format!("If the leader S1 crashes, {} can't win.", server.name)));
    }

    for text in ["S1: 1 leader\nS2: 1\nS3: 1\nS1 crashes", "S1 wins", "members are changing\nS1: 1 leader\nS2: 1"] {
        assert_eq!(played(text).election.without_leader, None, "{text}");
    }
}

#[test]
fn the_heading_and_the_unused_text_have_each_sentence_once() {
    let text =
        "Q1. See Fig. 7, in which the old\nleader is gone.\nS1: 1   ← slow\nS2: 1\nIt is late. Who wins? Explain.";
    let board = board(text);
    let unused = Vec::from_iter(board.unused.iter().map(|unused| (unused.line, unused.text.as_str())));

    assert_eq!(board.asks().as_deref(), Some("Who wins?"));
    assert_eq!(
        unused,
        [(1, "Q1. See Fig. 7, in which the old leader is gone."), (3, "S1: slow"), (5, "It is late. Explain.")]
    );
    assert!(whiteboard(text).write(Subject::Asked, Form::Plain).contains("Not used: “Q1. See Fig. 7"));
}

#[test]
fn prose_in_the_paragraph_of_the_steps_keeps_their_numbers() {
    let numbers = |text: &str| Vec::from_iter(board(text).lines.iter().map(|line| line.number));
    assert_eq!(numbers("3 servers\n\nThe leader is gone.\nS1 wins\nThat is all."), [3, 4, 5]);

    // The page puts new steps below a blank line, and the first of them must be step 1.
    assert_eq!(numbers("3 servers\nThe leader is gone.\n\nS1 wins"), [4]);
}

#[test]
fn a_copy_answers_each_part_of_an_exercise() {
    let parts = "(a) Which entries are committed?\n(b) Which entries can be overwritten?\n(c) Can S3 win?";
    let text = whiteboard(&format!("S1: 1 3 3 leader\nS2: 1 3\nS3: 1 2\n{parts}")).write(Subject::Asked, Form::Plain);

    let places = ["entries 1 to 2 are committed", "entry 3 of term 3 can be lost", "s3 can't win"]
        .map(|it| text.to_lowercase().find(it));
    assert!(places[0].is_some() && places.is_sorted(), "{text}");
}

#[test]
fn the_end_of_a_broken_sentence_is_no_row() {
    let logs = "S1: 1 2\nS2: 1";
    for end in ["3.", "S4.", "index 2.", "node 4."] {
        let after = board(&format!("The last thing that the leader has seen is\n{end}\n{logs}"));
        assert_eq!((after.servers, after.unread, after.unused.len()), (board(logs).servers, Vec::new(), 1), "{end}");
    }
}

#[test]
fn what_a_crashed_leader_had_committed_stays_committed() {
    let others = "S2: 1 2 4\nS3: 1 2 4\nS4: 1\nS5: 1 3";
    for first in [
        "S1: 1 2 4 leader, crashed",
        "S1 (crashed, leader): 1 2 4",
        "S1: 1 2 4 leader, crashed, term 4, commit 3",
        "S1 is the leader.\nS1 has crashed.\nS1: 1 2 4",
        "Leader: 1 2 4 down",
    ] {
        let answer = whiteboard(&format!("Which entries are committed?\n{first}\n{others}")).answer();
        assert!(answer.verdict.starts_with("Entries 1 to 3 are committed."), "{first}: {}", answer.verdict);
        assert!(answer.verdict.contains("crashed as the leader of term 4"), "{first}: {}", answer.verdict);
        assert_eq!(answer.can_win_now, ["S2", "S3"], "{first}");
    }

    let unmarked = whiteboard(&format!("Which entries are committed?\nS1: 1 2 4 crashed\n{others}")).answer();
    assert!(unmarked.verdict.contains("the logs can't tell"), "{}", unmarked.verdict);
}

/// A crash in the row is the same as a crash in the first step.
fn a_crashed_leader_has_the_answers_of_a_leader_that_crashes(part: Part) {
    for seed in part.seeds(0..2_000, 150) {
        let random = &mut Random::new(seed);
        let servers = random.choose(&[3, 4, 5]);
        let bare = super::text(&random_logs(random, servers, 4, 5), "");
        let server = random.index(servers);
        let [running, crashed] = [false, true].map(|is_down| mark(&bare, server, Marks { leads: true, is_down }));

        let by_step = whiteboard(&format!("{}\nS{} crashes", running.expect("a text"), server + 1)).answer();
        let in_row = whiteboard(&crashed.expect("a text")).answer();
        if by_step.possible == Some(true) {
            assert_eq!(claims(&in_row), claims(&by_step), "RAFTARIUM_SEEDS={seed}..{}\n{bare}\n{server}", seed + 1);
        }
    }
}
test_in_two_parts!(a_crashed_leader_has_the_answers_of_a_leader_that_crashes);

#[test]
fn a_crashed_leader_can_have_a_successor_or_be_long_gone() {
    for text in [
        "S1: 1 1 leader, crashed\nS2: 1 1 leader\nS3: 1",
        "S1: 1 2 leader, crashed\nS2: 1 2\nS3: 1\nS4: 1\nS5: 1 3 leader",
        "S1: 1 leader, crashed\nS2: 1 2\nS3: 1 2",
    ] {
        let answer = played(&format!("{text}\nS1 restarts"));
        assert_eq!(answer.possible, Some(true), "{text}");
    }
}

#[test]
fn prose_in_the_line_of_the_logs_is_listed_as_unused() {
    let text = "The logs are S1: 1 2, S2: 1 2, S3: 1. S1 was the leader and has crashed. Who can win?";
    let unused = Vec::from_iter(read(text).expect("a board").unused.into_iter().map(|line| line.text));
    assert_eq!(unused, ["S1 was the leader and has crashed."]);
}
