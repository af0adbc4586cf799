use super::terms::Terms;
use super::*;
use crate::fixture::questions;

fn ids<'a>(questions: &'a Questions, text: &str) -> Vec<&'a str> {
    questions.closest(text).into_iter().map(|entry| entry.id.as_str()).collect()
}

#[test]
fn the_forms_of_a_word_have_one_stem() {
    for forms in [
        "commit commits committed committing",
        "entry entries",
        "apply applies applied applying",
        "elect elected election elections",
        "replicate replicated replication",
        "partition partitions partitioned partitioning",
        "vote votes voted voting",
        "crash crashes died",
        "add adds added",
        "server Nodes",
    ] {
        let mut stems = Terms::of(forms).words;
        assert_eq!(stems.len(), forms.split(' ').count(), "{forms}");
        stems.dedup();
        assert_eq!(stems.len(), 1, "{stems:?}");
    }
}

#[test]
fn the_spellings_of_a_name_share_a_term() {
    for (joined, parted) in [("prevote", "PreVote"), ("noop", "no-op"), ("commitindex", "commit_index")] {
        assert_eq!(Terms::of(joined).words, Terms::of(parted).pairs);
    }
}

#[test]
fn every_wording_of_a_question_suggests_its_entry() {
    let questions = questions();
    let mut missed = Vec::new();
    for entry in questions.entries() {
        let wordings = entry.also.iter().chain([&entry.question]);
        missed.extend(wordings.filter(|wording| !questions.closest(wording).contains(&entry)));
    }
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn a_question_is_found_inside_a_long_post() {
    let questions = questions();
    let output = "2024/03/01 12:00:01 [INFO] node 3: tick, term=4 state=follower\n".repeat(50);
    let mut missed = Vec::new();
    for entry in questions.entries() {
        let post = format!(
            "Hi all,\nI am writing my own Raft for a course, after https://example.org/snapshot/lease.pdf. My cluster has \
             the nodes S1 to S5, and S1 is the leader.\n{output}{}\nThanks in advance!",
            entry.question
        );
        if !questions.closest(&post).contains(&entry) {
            missed.push(&entry.question);
        }
    }
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn a_search_suggests_up_to_ten_entries() {
    let questions = questions();
    for (text, id) in [
        ("Can a network partition cause two leaders?", "partition"),
        ("split brain", "partition"),
        ("master died before the write was committed, is it gone", "uncommitted"),
    ] {
        let found = ids(&questions, text);
        assert!(found.iter().take(5).any(|found| *found == id), "{text}: {found:?}");
    }
    assert_eq!(ids(&questions, "leader").len(), SUGGESTIONS);
}

#[test]
fn a_short_question_finds_its_answer_first() {
    let questions = questions();
    for (text, title) in [
        ("can there be two leaders at once", "two leaders"),
        ("2 leaders simultaneously", "two leaders"),
        ("why 5 nodes and not 4", "odd number"),
        ("why not 6 nodes", "odd number"),
    ] {
        let first = &questions.closest(text)[0].question;
        assert!(first.contains(title), "{text}: {first}");
    }
}

#[test]
fn figure_8_is_found_first_and_listed_by_its_name() {
    let questions = questions();
    for text in ["Figure 8", "fig. 8", "the figure 8 problem", "figure8", "Fig8", "figure eight", "Raft paper Figure 8"]
    {
        let first = questions.closest(text)[0];
        assert_eq!((first.id.as_str(), &first.question[..8]), ("figure-8", "Figure 8"), "{text}");
    }
}

#[test]
fn an_unfinished_word_is_completed() {
    let questions = questions();
    assert!(ids(&questions, "snapsh").contains(&"snapshot-send"));
    assert_eq!(ids(&questions, "snapsh"), ids(&questions, "snapshot"));
}

#[test]
fn a_long_word_with_one_typo_is_corrected() {
    let questions = questions();
    for typo in ["snapshhot?", "snapsot?", "snapshut?", "snaphsot?"] {
        assert_eq!(ids(&questions, typo), ids(&questions, "snapshot?"), "{typo}");
    }
    for other in ["snupshut?", "knapshot?", "vute?"] {
        assert_eq!(ids(&questions, other), [""; 0], "{other}");
    }
}

#[test]
fn a_text_without_a_known_word_suggests_nothing() {
    let questions = questions();
    for text in ["", " ?\n", "zebra", "what is the", "斑马 é 🦓", "https://example.org/leader"] {
        assert_eq!(ids(&questions, text), [""; 0], "{text}");
    }
}
