//! Changes the wording of a question, also by negating it. Whatever the words make the whiteboard choose, the picks are judged
//! for the question above them, and each sentence of the verdict is true of what it names.
//!
//! The truth comes from the same logs without any question, and the test reads the sentences as a student does.

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::prediction::{Asked, Choice};
use raftarium_sim::whiteboard::{Answer, EntryAnswer};

use super::{random_logs, text, whiteboard};

/// `{not}`, `{S}` and `{i}` stand for a negation, a server and an index.
const QUESTIONS: [&str; 16] = [
    "Which servers can {not}become leader?",
    "Who can {not}win?",
    "Name the nodes that will {not}be elected.",
    "Can {S} {not}win?",
    "If {S} is down, who can {not}win?",
    "Which entries are {not}committed?",
    "What is {not}committed?",
    "Can {S} be elected? Which entries are {not}committed?",
    "Which entries are {not}safe?",
    "Which entries can {not}be lost?",
    "Which entries will {not}survive?",
    "Is {S}'s entry at index {i} {not}safe?",
    "Is the entry that {S} has at index {i} {not}committed?",
    "Can entry {i} {not}be overwritten?",
    "Is index {i} doomed, or {not}safe?",
    "Will the entry with index {i} in the log of {S} {not}be applied?",
];
const NEGATIONS: [&str; 4] = ["", "not ", "never ", "no longer "];

fn no_verdict_and_no_pick_depends_on_the_wording(part: Part) {
    for seed in part.seeds(0..3_000, 200) {
        let random = &mut Random::new(seed);
        let servers = random.choose(&[3, 5, 5]);
        let role = random.choose(&["", "", "leader", "leader, crashed", "crashed"]);
        let logs = text(&random_logs(random, servers, 4, 4), "").replacen('\n', &format!("{role}\n"), 1);
        let truth = whiteboard(&logs).answer();
        if truth.possible != Some(true) {
            continue;
        }

        let (form, index) = (random.choose(&QUESTIONS), 1 + random.below(3));
        let question = form
            .replace("{not}", random.choose(&NEGATIONS))
            .replace("{S}", &format!("S{}", 1 + random.index(servers)))
            .replace("{i}", &index.to_string());
        let board = whiteboard(&format!("{question}\n{logs}"));
        let answer = board.answer();
        let case = format!("RAFTARIUM_SEEDS={seed}..{}\n{question}\n{logs}{}", seed + 1, answer.verdict);

        check_picks(&Asked::of(&board, &answer), &truth, &case);
        answer.verdict.split_inclusive(". ").for_each(|sentence| check_sentence(sentence, &truth, &case));

        for entry in truth.entries.iter().filter(|entry| form.contains("{i}") && entry.index.0 == index) {
            assert!(answer.verdict.contains(&format!("ntry {index} of term {} ", entry.term)), "{case}");
        }
        if form.starts_with("Wh") && form.ends_with("committed?") {
            let last = truth.entries.iter().rfind(|entry| entry.committed).map(|entry| entry.index.0);
            let names =
                |last| answer.verdict.contains(&format!("{last} {} committed", if last == 1 { "is" } else { "are" }));
            assert!(last.is_none_or(names), "{case}");
        }
    }
}
test_in_two_parts!(no_verdict_and_no_pick_depends_on_the_wording);

fn check_picks(asked: &Asked, truth: &Answer, case: &str) {
    for offer in &asked.choices {
        let expected = match (asked.invitation().expect("a question for the picks"), offer.choice) {
            ("Pick the servers that can win.", Choice::Server(server)) => {
                Some(truth.can_win_now.contains(&truth.servers[server].name))
            }
            (words, Choice::Entry(id)) => {
                let entry = find(truth, id.index.0, id.term.0);
                match words {
                    "Pick the entries that are committed." => (!entry.may_be_committed).then_some(entry.committed),
                    "Pick the entries that are safe." => Some(entry.fate == Fate::Safe),
                    "Pick the entries that can be lost." => Some(entry.fate != Fate::Safe),
                    _ => panic!("{words}\n{case}"),
                }
            }
            (words, _) => panic!("{words}\n{case}"),
        };
        assert_eq!(offer.is_right, expected, "{offer:?}\n{case}");
    }
}

fn find(truth: &Answer, index: u64, term: u64) -> &EntryAnswer {
    truth.entries.iter().find(|entry| (entry.index.0, entry.term.0) == (index, term)).expect("a log has the entry")
}

/// Checks a sentence about one entry, about the first entries, or about who can win.
fn check_sentence(sentence: &str, truth: &Answer, case: &str) {
    let sentence = sentence.to_lowercase();
    let says = |words: &str| sentence.contains(words);
    let numbers = |text: &str| Vec::from_iter(text.split(' ').filter_map(|word| word.parse::<u64>().ok()));
    let subject = sentence.rsplit_once("entr").map_or("", |(_, rest)| rest);

    if let (true, [index, term]) =
        (subject.starts_with("y ") && !says(" and entr") && says(" is "), &numbers(subject)[..])
    {
        let entry = find(truth, *index, *term);
        assert!(!says("is safe") && !says("and safe") || entry.fate == Fate::Safe, "{case}");
        assert_eq!(says("doomed"), entry.fate == Fate::Doomed, "{case}");
        assert_eq!(says("can still be lost"), entry.fate == Fate::Open, "{case}");
        assert_eq!(says("is committed,"), entry.committed, "{case}");
    } else if let (true, [first, last]) = (says(" are committed"), &numbers(subject)[..]) {
        let committed = truth.entries.iter().filter(|entry| entry.committed).map(|entry| entry.index.0);
        assert!(committed.eq(*first..=*last), "{case}");
    } else if let Some((names, _)) = sentence.split_once(" can win").filter(|_| !says("if the leader") && !says("each"))
    {
        let names = names.rsplit("connected, ").next().unwrap_or_default();
        let named = truth.servers.iter().filter(|server| names.contains(&server.name.to_lowercase()));
        assert!(named.into_iter().all(|server| truth.can_win_now.contains(&server.name)), "{case}");
    }
}

#[test]
fn a_question_about_an_index_gets_each_entry_there() {
    let verdict = whiteboard("Is S5's entry at index 2 safe?\nS1, S2, S3: 1 2 4\nS4: 1\nS5: 1 3").answer().verdict;
    let expected = "Entry 2 of term 2 is safe: no leader can replace it. Entry 2 of term 3 is doomed";
    assert!(verdict.starts_with(expected), "{verdict}");
}
