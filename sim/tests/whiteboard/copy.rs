//! Markdown, Mermaid and SVG.

use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::whiteboard::{EXAMPLES, Form, Subject, read};

use super::{logs, whiteboard};

const HOSTILE: &str = "Why <script>?\u{1b}[2J\n<b>: 1\na<i>&x: 1(<u>) 1\nend; x: 1 1\nB: 1\nB wins   # ](x) ``` \"end\"; %%{init}\u{202e}";

#[test]
fn pasted_markdown_gives_the_same_run() {
    let subjects =
        [Subject::All, Subject::Origin, Subject::Elections, Subject::Entry(EntryId::new(LogIndex(1), Term(1)))];
    for (example, subject) in EXAMPLES.iter().zip(subjects.iter().cycle()) {
        let board = whiteboard(example.text);
        let markdown = board.write(*subject, Form::Markdown { link: Some("https://example.org/#whiteboard") });

        for pasted in [markdown.clone(), format!("Thanks!\r\n\r\n> {}", markdown.replace('\n', "\r\n> "))] {
            let again = whiteboard(&pasted);
            assert_eq!(
                again.write(*subject, Form::Markdown { link: Some("https://example.org/#whiteboard") }),
                markdown
            );
            assert_eq!(logs(&again.answer()), logs(&board.answer()));
        }
    }
}

#[test]
fn the_answer_about_an_entry_has_both_runs() {
    let markdown = whiteboard(EXAMPLES[0].text)
        .write(Subject::Entry(EntryId::new(LogIndex(2), Term(2))), Form::Markdown { link: None });
    for words in [
        "is on a majority, and can still be lost",
        "S5 wins with S2 S3; S5 replicates to all.",
        "It is committed like this",
        "S1 replicates to all.",
    ] {
        assert!(markdown.contains(words), "{words}\n{markdown}");
    }
}

#[test]
fn a_copied_answer_is_short_and_begins_with_the_verdict_and_the_majority() {
    for example in EXAMPLES {
        let board = whiteboard(example.text);
        let (answer, markdown) = (board.answer(), board.write(Subject::Asked, Form::Markdown { link: None }));
        assert!(markdown.starts_with(&format!("### {}\n\n", answer.verdict)), "{markdown}");
        let reason = markdown.split("\n\n").nth(1 + usize::from(!answer.unused.is_empty()));
        assert!(reason.is_some_and(|reason| reason.starts_with(&answer.cluster)), "{markdown}");

        // The author's own words don't count.
        let prose: String = markdown.split("```").step_by(2).collect();
        let prose = Vec::from_iter(prose.lines().filter(|line| !line.starts_with("Not used: “"))).join(" ");
        let words = prose.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count();
        assert!(words <= 180, "{words} words:\n{markdown}");
    }
}

#[test]
fn the_short_answer_of_a_story_keeps_its_point() {
    for (name, point) in [
        ("can-this-happen", "S3 learns of term 4"),
        ("figure-8", "They were never committed"),
        ("late-append", "the log keeps entry 3"),
        ("high-term", "steps down as the leader of term 1"),
        ("repeated-rejection", "nextIndex of S2 stays 3"),
        ("old-heartbeat", "matchIndex of S2 stays 3"),
        ("repeated-vote", "each server counts once"),
        ("empty-disk", "must be replaced by a new member"),
    ] {
        let example = EXAMPLES.iter().find(|example| example.name == name).expect("an example");
        let text = whiteboard(example.text).write(Subject::Asked, Form::Plain);
        assert!(text.contains(point), "{text}");
    }
}

#[test]
fn the_question_selects_the_answer() {
    let entry = |index, term| Subject::Entry(EntryId::new(LogIndex(index), Term(term)));
    for (question, steps, subject) in [
        ("Can entry 2 of term 2 be lost?", "", entry(2, 2)),
        ("Can entry 2 be lost?", "", Subject::NamedEntries),
        ("Is entry 3 safe?", "S1 wins term 7\nS1 appends x=1", entry(3, 7)),
        ("Is entry 2 of term 2 safe?", "S3 wins\nS3 replicates to all", entry(2, 2)),
        ("Which entries are safe?", "", Subject::Entries),
        ("Can S2 become leader?", "", Subject::Candidate(1)),
        ("Who wins after S1 crashes?", "S1 crashes", Subject::Elections),
        ("S3 wins often. Are these logs possible?", "", Subject::Origin),
        ("What happens?", "S3 wins", Subject::Steps),
        ("Who can win?", "S1 wins with S3", Subject::Steps),
    ] {
        // Web pages and word processors have other spaces.
        let spaced = ["\u{a0}", "\u{202f}", "\u{3000}"].map(|space| question.replace(' ', space));
        let notes = spaced.clone().map(|question| format!("# {question}"));

        for question in spaced.into_iter().chain(notes).chain([question.into()]) {
            let board = whiteboard(&format!("{question}\nS1: 1 2\nS2: 1 2\nS3: 1 3\n{steps}"));
            assert_eq!(board.write(Subject::Asked, Form::Plain), board.write(subject, Form::Plain), "{question}");
        }
    }
}

#[test]
fn equal_servers_share_an_item() {
    let text = whiteboard(EXAMPLES[0].text).write(Subject::Elections, Form::Plain);
    let items = Vec::from_iter(text.lines().filter(|line| line.starts_with("- ")));
    assert!(items.len() == 4 && items[1].ends_with("The same holds for S3."), "{text}");
}

#[test]
fn each_form_names_an_unread_line() {
    let board = whiteboard("S1: 1\nS2: 1\nS1 jumps\nS1 wins");
    let answer = board.answer();
    assert_eq!((answer.step, answer.unread[0].line, answer.steps[0].is_unread), (2, 3, true));

    for subject in [Subject::Asked, Subject::All, Subject::Origin] {
        assert!(board.write(subject, Form::Plain).starts_with("Line 3 was not understood"));
    }
    assert!(board.to_mermaid().contains("Not understood") && board.to_svg().contains("Not understood"));
}

#[test]
fn a_diagram_has_only_the_messages_that_matter() {
    let mermaid = whiteboard("A: 1 1 1\nB: 1\nC: 1\nA wins with B\nA replicates to B").to_mermaid();
    let mermaid = mermaid.replace("<br/>", " ");
    let arrows = Vec::from_iter(mermaid.lines().map(str::trim).filter(|line| line.contains(">>")));
    assert_eq!(
        arrows,
        [
            "S1->>S2: RequestVote (term 2, lastLogIndex 3, lastLogTerm 1)",
            "S2-->>S1: RequestVote reply (term 2, voteGranted true)",
            "S1->>S2: AppendEntries (term 2, prevLogIndex 1, prevLogTerm 1, entries 2 (term 1) to 3 (term 1), leaderCommit 0)",
            "S2-->>S1: AppendEntries reply (term 2, success true, matches up to 3)",
        ]
    );
}

#[test]
fn the_strip_of_figure_8_has_a_picture_for_each_part_with_whole_logs() {
    let svg = whiteboard(EXAMPLES.iter().find(|example| example.name == "figure-8").expect("an example").text).to_svg();
    let (strip, legend) = svg.split_once(r#"aria-label="Legend""#).expect("a legend");
    assert!(legend.contains(">not committed<") && !legend.contains("snapshot"), "{legend}");

    let pictures = Vec::from_iter(strip.split(r#"aria-label="Picture""#).skip(1));
    assert_eq!(Vec::from_iter(pictures.iter().map(|picture| picture.matches(r#"rx="5""#).count())), [5, 7, 8, 10, 10]);
}

#[test]
fn names_commands_and_notes_stay_text() {
    let board = whiteboard(HOSTILE);
    assert_eq!(
        Vec::from_iter(board.board().servers.iter().map(|server| server.name.as_str())),
        ["a<i>&x", "end; x", "B"]
    );

    let markdown = board.write(Subject::All, Form::Markdown { link: None });
    let outside_blocks: String = markdown
        .split("```\n")
        .map(|part| part.split("```raft").next().unwrap_or_default().split("```text").next().unwrap_or_default())
        .collect();
    assert!(
        outside_blocks.contains("a\\<i\\>\\&x") && !outside_blocks.contains("<i>") && !outside_blocks.contains(" ](x)"),
        "{markdown}"
    );
    assert_eq!(read(&markdown).expect("a board").to_string(), board.board().to_string());

    assert!(!board.to_mermaid().replace("<br/>", " ").contains(['<', '"', '%', '`']));
    assert!(board.to_svg().contains("a&lt;i&gt;&amp;x") && !board.to_svg().contains("<u>"));
    assert!(!board.write(Subject::All, Form::Plain).contains(['\u{1b}', '\u{202e}']));
}

/// Returns the captions of a board's strip, and the indexes that its last picture marks as harmed on any server.
fn strip_of(text: &str) -> (Vec<String>, Vec<u64>) {
    let moments = whiteboard(text).strip().moments;
    let cells = moments.last().expect("a picture").picture.rows.iter().flat_map(|row| &row.cells);
    let harmed = cells.filter(|cell| cell.tile.as_ref().is_some_and(|tile| tile.is_harmed)).map(|cell| cell.index.0);
    (moments.iter().map(|moment| moment.caption()).collect(), harmed.collect())
}

#[test]
fn the_strip_shows_a_replaced_entry_and_marks_it_only_if_it_was_committed() {
    let story = "3 servers\nS1 wins\nS1 appends x=1\nS3 wins with S2\nS3 appends x=2\nS3 replicates to all";

    let (captions, harmed) = strip_of(story);
    assert!(captions[..captions.len() - 1].iter().any(|caption| caption.contains("appends x=1")), "{captions:?}");
    assert!(harmed.is_empty(), "{harmed:?}");

    assert_eq!(strip_of("3 servers\ncopies to commit: 1\nS1 wins\nS1 appends x=1\nS3 wins with S2").1, [1]);
}

#[test]
fn a_narrow_strip_has_its_pictures_below_each_other() {
    let strip = whiteboard("3 servers\nS1 wins\nS1 appends x=1\nS1 replicates to all").strip();
    let svg = strip.to_svg(300);
    assert_eq!(svg.matches(r#"aria-label="Picture" transform="translate(16 "#).count(), 3, "{svg}");
}
