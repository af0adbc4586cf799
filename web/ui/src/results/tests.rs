use super::class::{Class, Reason, Unread, file_as_text};
use super::*;

/// `mails/write.py` has written these samples. Each of them contains the same result.
const LINKS: &str = include_str!("mails/links.txt");
const MAILS: &str = include_str!("mails/mails.mbox");

fn in_line(line: usize, reason: Reason) -> Unread {
    Unread { file: None, sender: None, line, reason }
}

fn assert_counted(text: &str) {
    let class = Class::read(text);
    assert_eq!((class.results.len(), class.unread), (1, Vec::new()), "{text}");
}

fn link(name: &str, answers: [(&str, bool); 2]) -> String {
    let given = |(question, (answer, is_right)): (&str, (&str, bool))| Given {
        question: question.into(),
        answer: answer.into(),
        is_right,
    };
    let answers = Vec::from_iter(["Wer führt?", "Safe?"].into_iter().zip(answers).map(given));
    Sent { name: name.into(), ..Sent::of(&answers) }.to_link().expect("a link")
}

#[test]
fn a_result_survives_a_wrapped_and_quoted_mail() {
    let link = link("A", [("S1", true), ("Yes", false)]);
    let (start, end) = link.split_at(40);
    let quoted = format!("> {start}\r\n> {end}\r\n> Thanks");
    let printable = format!("{}=\n{end}。", start.replace('=', "=3D"));

    for mail in [quoted, printable] {
        assert_counted(&mail);
    }
}

#[test]
fn a_class_is_summed_up_and_no_result_vanishes() {
    let [a, b] = ["A", "B"].map(|name| link(name, [("S1", true), ("Yes", false)]));
    let c = link("C", [("S2", false), ("Perhaps", false)]);
    let file = r#"{"exam":"Raftarium","answers":[{"title":"Safe?","right":true},{"title":"Wer führt?","right":null}]}"#;
    let text = format!(
        "Hello,\r\nmine is <https://example.org/{a}>, and {b}.\r\n{c}https://example.org/{a}\n{}\n{file}\nhttps://example.org/#own=1.abc",
        &b[..b.len() - 9]
    );
    let class = Class::read(&text);
    assert_eq!(class.results.iter().map(|sent| &*sent.name).collect::<Vec<_>>(), ["A", "B", "C", ""]);
    assert_eq!(
        class.unread,
        [in_line(3, Reason::Repeats("A".into())), in_line(4, Reason::Damaged), in_line(6, Reason::OtherLink)]
    );
    let missed = table::Table::of(&class.results).missed();
    let missed: Vec<_> = missed.iter().map(|it| (it.column.question, it.wrong, it.answered, &*it.favourite)).collect();
    assert_eq!(missed, [("Safe?", 3, 4, "Yes"), ("Wer führt?", 1, 3, "S2")]);
}

#[test]
fn a_result_survives_link_scanners_and_redirects() {
    for link in LINKS.lines() {
        assert_counted(&format!("Here it is ({link})."));
        assert_counted(&format!("<a href=\"{}\">Here</a>", link.replace('&', "&amp;").replace('=', "&#x3D;")));

        for width in [60, 72, 76] {
            let lines = Vec::from_iter(link.as_bytes().chunks(width).map(String::from_utf8_lossy));
            assert_counted(&format!("> {}\r\n> Thanks", lines.join("\r\n> ")));
            assert_counted(&lines.join("<wbr>"));
            assert_counted(&lines.join("\n").replace('=', "=3D").replace('\n', "=\n"));
        }
    }
}

#[test]
fn each_mail_is_counted_once() {
    let mails = Vec::from_iter(MAILS.split("From - Thu Jan  1 00:00:00 1970\n").skip(1));
    assert_eq!(mails.len(), 5);
    for mail in mails {
        assert_counted(mail);
        assert_counted(&file_as_text("result.eml", &mail.replace('\n', "\r\n")));

        let next = link("B", [("S1", true), ("Yes", false)]);
        assert_eq!(Class::read(&format!("{}\n{next}", mail.trim())).results.len(), 2, "{mail}");
    }

    let class = Class::read(MAILS);
    assert_eq!((class.results.len(), class.unread.len()), (1, 4));
    assert!(class.unread.iter().all(|unread| matches!(unread.reason, Reason::Repeats(_))));
}

#[test]
fn a_mail_that_is_cut_off_is_counted_or_named() {
    for (end, _) in MAILS.char_indices().skip(1).step_by(499) {
        let class = Class::read(&MAILS[..end]);
        assert!(class.results.len() + class.unread.len() >= MAILS[..end].matches("\nFrom:").count(), "{end}");
    }
}

#[test]
fn each_source_without_a_result_is_named() {
    let text = [
        "https://example.org/s/shortened",
        "From: Student <student@example.org>\n\nI forgot the link.",
        &file_as_text("empty.txt", ""),
        &file_as_text("form.csv", "Name,Link\nA,#result=1.abc"),
        "Only words",
    ];
    let expected = [
        in_line(1, Reason::OtherLink),
        Unread { sender: Some("student@example.org".into()), ..in_line(2, Reason::NoResult) },
        Unread { file: Some("empty.txt".into()), ..in_line(1, Reason::NoResult) },
        Unread { file: Some("form.csv".into()), ..in_line(2, Reason::Damaged) },
        in_line(12, Reason::NoResult),
    ];
    assert_eq!(Class::read(&text.join("\n")).unread, expected);
    assert_eq!(Class::read(" \n"), Class::default());
}

#[test]
fn a_score_includes_the_skipped_questions_if_the_result_has_their_number() {
    for (field, total) in [(r#""of":8,"#, 8), ("", 1), (r#""of":0,"#, 1), (r#""of":-8,"#, 1)] {
        let sent =
            Sent::read(&format!(r#"{{{field}"answers":[{{"title":"Safe?","right":true}}]}}"#)).expect("a result");
        let class = Class::read(&sent.to_link().expect("a link"));
        assert_eq!((class.results[0].right(), class.results[0].total()), (1, total), "{field}");
    }
}

/// Returns a link with an answer to each part, where `-` is a skipped part and `y` is right.
fn link_in(lecture: &str, name: &str, answers: &str) -> String {
    let mut sent = Sent { name: name.into(), lecture: lecture.into(), ..Sent::default() };
    for (part, letter) in (1..).zip(answers.chars()).filter(|(_, letter)| *letter != '-') {
        let given = Given { question: format!("Question {part}"), answer: letter.into(), is_right: letter == 'y' };
        sent.add(SentAnswer { part: (!lecture.is_empty()).then_some(part), given });
    }
    sent.to_link().expect("a link")
}

#[test]
fn results_with_one_name_share_a_row_only_if_no_answer_is_lost_and_the_teacher_is_told() {
    // Each case has the links, the rows with their numbers of answers, the merged links, and the repeated names.
    let cases = [
        ("Ann:n- Ann:ny", "Ann 2", 1, 0),
        ("Ann:ny Bo:ny Ann:n-", "Ann 2, Bo 2", 1, 0),
        ("Ann:-- ann:ny", "ann 2", 1, 0),
        ("Ann:n- Ann:-y Ann:ny", "Ann 2", 1, 0),
        ("Ann:n- Ann:yy", "Ann 1, Ann (2) 2", 0, 1),
        ("Ann:ny- Ann:n-y", "Ann 2, Ann (2) 2", 0, 1),
        ("Ann:a- Ann:b- Ann:by Ann:c-", "Ann 1, Ann (2) 2, Ann (3) 1", 1, 1),
        (":n- :ny", " 1,  2", 0, 0),
    ];
    for lecture in ["Raft", ""] {
        for (links, rows, merged, repeated) in cases {
            let links = links.split(' ').filter_map(|link| link.split_once(':'));
            let text = Vec::from_iter(links.map(|(name, answers)| link_in(lecture, name, answers))).join("\n");
            let class = Class::read(&text);
            let table = table::Table::of(&class.results);

            let row = |(row, sent): (usize, &Sent)| format!("{} {}", table.name(row), sent.answers.len());
            assert_eq!(Vec::from_iter(class.results.iter().enumerate().map(row)).join(", "), rows);
            assert!(class.unread.iter().all(|unread| matches!(unread.reason, Reason::Overlaps(_))), "{rows}");
            assert_eq!((class.unread.len(), table.repeated_names().count()), (merged, repeated), "{rows}");
            assert_eq!(table.to_csv().contains("Ann (2)"), repeated > 0, "{rows}");
        }
    }
}

#[test]
fn a_student_has_a_row_for_each_lecture_and_each_exercise() {
    let sources = [("Raft", "y-"), ("Paxos", "yy"), ("", "y-"), ("", "-y")];
    let class = Class::read(&sources.map(|(lecture, answers)| link_in(lecture, "Ann", answers)).join("\n"));

    assert_eq!((class.results.len(), class.unread.len()), (4, 0));
    assert_eq!(table::Table::of(&class.results).repeated_names().count(), 0);
}
