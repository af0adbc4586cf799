//! What a board asks a class, and how it judges the choice of the class.

use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::notation::Pick;
use raftarium_sim::whiteboard::prediction::{Asked, Choice, Topic};
use raftarium_sim::whiteboard::{Whiteboard, read};

const LOGS: &str = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3";
const FIGURE_6: &str = "S1: 1 1 1 2 3 3 3 3\nS2: 1 1 1 2 3\nS3: 1 1 1 2 3 3 3 3\nS4: 1 1\nS5: 1 1 1 2 3 3 3";

fn asked(text: &str, step: usize) -> Asked {
    let whiteboard = Whiteboard::at(read(text).expect("a board"), step);
    Asked::of(&whiteboard, &whiteboard.answer())
}

/// Returns a letter for each choice: yes, no, or a question mark.
fn key(asked: &Asked) -> String {
    asked.choices.iter().map(|offer| offer.is_right.map_or('?', |is_right| if is_right { 'y' } else { 'n' })).collect()
}

#[test]
fn a_question_selects_its_answer_and_its_choices() {
    let led = FIGURE_6.replacen('\n', " leader\n", 1);
    let cases = [
        ("", LOGS, None, ""),
        ("Which entries are missing?", LOGS, None, ""),
        ("Who can win?", LOGS, Some(Topic::Election), "yyyny"),
        ("Can S4 win?", LOGS, Some(Topic::Election), ""),
        ("Which entries are safe?", LOGS, Some(Topic::Entries), "ynnn"),
        ("Which entries can be lost?", LOGS, Some(Topic::Entries), "nyyy"),
        ("Can entry 2 of term 2 be lost?", LOGS, Some(Topic::Entries), ""),
        ("Can these logs arise?", LOGS, Some(Topic::Origin), ""),
        ("Which entries are committed?", &led, Some(Topic::Entries), "yyyyyyyn"),
        ("Which entries are committed?", FIGURE_6, Some(Topic::Entries), "???????n"),
    ];
    for (question, logs, topic, expected) in cases {
        let asked = asked(&format!("{question}\n{logs}"), 0);
        assert_eq!((asked.topic, &*key(&asked)), (topic, expected), "{question}");
    }
}

#[test]
fn a_question_about_a_story_has_the_same_topic_at_each_step() {
    for (question, topic) in [("Does S5 overwrite a committed entry?", Topic::Steps), ("Who can win?", Topic::Election)]
    {
        let text = format!("{question}\n{LOGS}\nS5 wins with S2 S3\nS5 replicates to all");
        assert_eq!([0, 1, 2].map(|step| asked(&text, step).topic), [Some(topic); 3], "{question}");
    }
}

#[test]
fn a_pick_is_right_or_wrong_only_if_the_whiteboard_can_tell() {
    let election = asked(&format!("Who can win?\n{LOGS}"), 0);
    let picks = [Choice::Server(0), Choice::Server(3)];
    let marks = [0, 1, 3].map(|server| election.judge(Choice::Server(server), &picks));
    assert_eq!(marks, [Pick::Right, Pick::Missed, Pick::Wrong]);

    let first = Choice::Entry(EntryId::new(LogIndex(1), Term(1)));
    let commits = asked(&format!("Which entries are committed?\n{FIGURE_6}"), 0);
    assert_eq!([commits.judge(first, &[first]), commits.judge(first, &[])], [Pick::Picked, Pick::Unpicked]);
}
