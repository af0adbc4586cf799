//! Markdown, Mermaid and SVG.

use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::whiteboard::{EXAMPLES, Topic, read};

use super::{logs, whiteboard};

const HOSTILE: &str = "Why <script>?\u{1b}[2J\n<b>: 1\na<i>&x: 1(<u>) 1\nend; x: 1 1\nB: 1\nB wins   # ](x) ``` \"end\"; %%{init}\u{202e}";

#[test]
fn pasted_markdown_gives_the_same_run() {
    let topics = [Topic::All, Topic::Origin, Topic::Elections, Topic::Entry(EntryId::new(LogIndex(1), Term(1)))];
    for (example, topic) in EXAMPLES.iter().zip(topics.iter().cycle()) {
        let board = whiteboard(example.text);
        let markdown = board.to_markdown(*topic, Some("https://example.org/#whiteboard"));

        for pasted in [markdown.clone(), format!("Thanks!\r\n\r\n> {}", markdown.replace('\n', "\r\n> "))] {
            let again = whiteboard(&pasted);
            assert_eq!(again.to_markdown(*topic, Some("https://example.org/#whiteboard")), markdown);
            assert_eq!(logs(&again.answer()), logs(&board.answer()));
        }
    }
}

#[test]
fn the_answer_about_an_entry_has_both_runs() {
    let markdown = whiteboard(EXAMPLES[0].text).to_markdown(Topic::Entry(EntryId::new(LogIndex(2), Term(2))), None);
    for words in [
        "is on a majority, and can still be lost",
        "1. **S5 wins with S2 S3.**",
        "It is committed like this",
        "S1 commits up to",
    ] {
        assert!(markdown.contains(words), "{words}\n{markdown}");
    }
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

    let pictures = Vec::from_iter(strip.split("<g transform").skip(1));
    assert_eq!(Vec::from_iter(pictures.iter().map(|picture| picture.matches("<rect").count())), [5, 7, 8, 10, 10]);
}

#[test]
fn names_commands_and_notes_stay_text() {
    let board = whiteboard(HOSTILE);
    assert_eq!(
        Vec::from_iter(board.board().servers.iter().map(|server| server.name.as_str())),
        ["a<i>&x", "end; x", "B"]
    );

    let markdown = board.to_markdown(Topic::All, None);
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
    assert!(!board.to_text(Topic::All).contains(['\u{1b}', '\u{202e}']));
}
