//! A verdict answers the question that was asked, and claims no more than the board shows.

use raftarium_sim::whiteboard::{Form, Subject};

use super::{played, whiteboard};

const COMMITTED: &str = "3 servers;S1 wins;S1 appends x=1;S1 replicates to all";

/// Returns the verdict of a board whose lines are separated by semicolons.
fn verdict(lines: &str) -> String {
    let answer = played(&lines.replace(';', "\n"));
    assert!(answer.unread.is_empty(), "{:?}", answer.unread);
    answer.verdict
}

fn copied(lines: &str) -> String {
    whiteboard(&lines.replace(';', "\n")).write(Subject::Asked, Form::Plain)
}

#[test]
fn a_read_states_no_value_past_a_command_that_is_not_understood() {
    let read_after = |steps: &str| verdict(&format!("What is x?;{COMMITTED};{steps};S1 replicates to all;S1 reads x"));

    for command in ["set x=2", "delete x", "x+=1", "x=x+1", "x=y", "x=", "y=1,x=2", "x/=2", "x*=2"] {
        let said = read_after(&format!("S1 appends y=5;S1 appends \"{command}\";S1 appends z=1"));
        assert!(said.contains("can't tell the value of x"), "{command}: {said}");
    }
    for steps in ["S1 appends x+=1;S1 appends x=1", "S1 appends y=-2", "S1 appends an entry", "S1 adds S4"] {
        assert!(read_after(steps).contains("x is 1."), "{steps}");
    }
    assert!(verdict(&format!("What is x?;{COMMITTED};S1 appends x+=1;S1 reads")).contains("x is 1."));
}

#[test]
fn a_state_in_parentheses_is_read_or_contradicted_by_the_headline() {
    for state in ["partitioned", "cut off from S3", "slow"] {
        let said = verdict(&format!("S1: 1 1 (dead);S2: 1 ({state});S3: 1"));
        assert!(said.starts_with("With S1 crashed and the others connected, S2 and S3 can win now."), "{said}");
    }
}

#[test]
fn a_condition_in_the_question_changes_no_answer() {
    for question in ["Can S3 win if S1 and S2 are down?", "If S1 is gone, can S3 win?"] {
        let said = verdict(&format!("{question};S1: 1;S2: 1;S3: 1"));
        assert_eq!(said, "S3 can win: it gets 3 of 3 votes. This holds with all three servers running and connected.");
    }

    let said = verdict("We unplugged S1. Can S3 win?;S1: 1;S2: 1;S3: 1");
    assert_eq!(said, "With all three servers running and connected, S3 can win: it gets 3 of 3 votes.");
}

#[test]
fn a_verdict_names_the_logs_that_it_assumes() {
    let text = copied("Can entry 2 be lost?;S1: 1 2;S2: unknown;S3: unknown");
    assert!(text.contains("Entry 2 of term 2 can be lost if the unknown logs are empty."), "{text}");
    assert!(!text.contains("not committed"), "{text}");

    let said = verdict("Who can win?;5 servers;S1: 1;S2: 1;S3: 1");
    assert!(
        said.starts_with("S1, S2 and S3 can win.") && said.contains("This assumes an empty log for S4 and S5"),
        "{said}"
    );
}

#[test]
fn a_question_about_one_entry_gets_no_verdict_about_another() {
    for (question, words) in [
        ("Is x=1 committed?", "Entry 1 of term 1 is committed"),
        ("Can we commit x = 2?", "Entry 2 of term 1 is not committed"),
        ("Is x=12 committed?", "No log shows an entry with “x=12”."),
        ("Is entry 7 safe?", "No log shows entry 7."),
        ("Is entry 2 of term 3 safe?", "No log shows entry 2 of term 3."),
    ] {
        let said = verdict(&format!("{question};{COMMITTED};S1 appends x=2"));
        assert!(said.contains(words), "{question} {said}");
    }
    assert_eq!(verdict("Is entry 7 safe?;S1: 1 1;S2: 1;S3: 1"), "No log shows entry 7.");
}

#[test]
fn a_story_keeps_its_earlier_read_and_its_earlier_size() {
    let steps = "partition S1;S1 reads;S2 wins;S2 appends x=2;S2 replicates;heal;S2 adds S4;S2 replicates;S2 reads";
    let board = format!("What do clients see?;{COMMITTED};{steps}");

    let said = verdict(&board);
    assert!(said.starts_with("S1 doesn't answer") && said.contains("Later, S2 answers"), "{said}");
    assert!(copied(&board).contains("begins with 3 servers, and ends with 4 servers"));
}

#[test]
fn a_deposed_leader_restarts_for_a_reason() {
    let answer = played("S1 wins\nS2 wins with S3\nS1 wins");
    assert!(answer.steps[2].sentences[0].contains("a leader never starts an election"));
}

#[test]
fn a_vote_saves_its_term_even_without_saving_the_term_of_append_entries() {
    let answer = played("without saving the term of AppendEntries\nS1 wins with S3\nS3 crashes\nS3 restarts");
    assert_eq!(answer.servers[2].state.term.0, 1);
}

#[test]
fn the_verdict_names_the_harm_and_not_the_forgetting_that_leads_to_it() {
    let stories = [
        (
            "without saving the vote\nS1 wins term 1 with S2\nS2 restarts\nS3 wins term 1 with S2",
            "both elected in term 1",
        ),
        (
            "without saving entries\nS1 wins\nS1 appends x=1\nS1 replicates to S2\nS2 restarts\nS3 wins with S2",
            "the leader of term 2, does not have it",
        ),
    ];
    for (story, harm) in stories {
        let verdict = whiteboard(story).answer().verdict;
        assert!(verdict.contains(harm), "{verdict}");
    }
}
