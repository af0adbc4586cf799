use alloc::string::ToString;

use raftarium_core::{Instant, NodeId};

use super::*;
use crate::files::share::{ShareError, Shared};
use crate::model::command::{Command, Timed};
use crate::model::run::Run;
use crate::model::setup::Setup;

/// One link of each kind.
const INTACT: [&str; 9] = [
    "#run=1.qPOk7d-mxDQ_AAwS10if&with=pre_vote:true,check_quorum:true&at=295.573&select=entry-1-2",
    "#seed=42&servers=5&repeat=cut-1-2-1000-2000-10000",
    "#lesson=04-the-leader-crashes&beat=4",
    "#attack=04-who-may-win&moves=100-cut-4-5_600-heal",
    "#own=1.PVEx-TgM_xEO&beat=2",
    "#result=1.PVEx-TgM_xEO",
    "#whiteboard=1.PVEx-TgM_xEO&step=11&answer=entry",
    "#whiteboard",
    "#your-cluster",
];
const NOTE: &str = "&note=3D+%26amp%3B+100%25+%E2%80%8B%E2%80%94%0A%3E+%5C%5F+%3D3D%3F";

fn repaired(link: &str) -> String {
    repairs(link).first().cloned().unwrap_or_else(|| link.into())
}

/// Encodes a text like `encodeURIComponent`.
fn encoded(text: &str) -> String {
    let one = |byte: u8| match byte {
        b'-' | b'_' | b'.' => char::from(byte).to_string(),
        _ if byte.is_ascii_alphanumeric() => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    text.bytes().map(one).collect()
}

/// The changes that concern the whole link.
const CHANGES: [fn(&str) -> String; 10] = [
    |link| link.replace('&', "&amp;"),
    |link| link.replace('&', "&amp;amp;"),
    |link| link.replace('&', "%26"),
    |link| link.replace('=', "=3D"),
    |link| link.replace('_', "\\_").replace('-', "\\-"),
    |link| link.replace('-', "\u{2011}"),
    |link| format!("#{}", encoded(&link[1..])),
    |link| encoded(&format!("https://example.org/?view=embed{link}")),
    |link| encoded(&encoded(link)),
    |link| format!("{link}&utm_source=x&fbclid=a-b"),
];

#[test]
fn an_intact_link_needs_no_repair() {
    for link in INTACT {
        for link in [link.into(), format!("https://example.org/?a=%23&note=3D{link}"), format!("{link}{NOTE}")] {
            assert_eq!(repairs(&link), [""; 0], "{link}");
        }
    }
    assert_eq!(repairs("#seed=1&note=Typed by hand (really?) — 好。"), [""; 0]);
}

#[test]
fn the_end_of_a_sentence_is_removed() {
    let punctuation = [".", ")", ",", ">", "]", "\"", "'", "!", "?", ";", ":", ").", "...", "…", "”", "»", "**", "`"];
    let chinese = ["。", "，", "）", "！", "？", "」", "、", "。然后点击S1"];
    let others = ["?utm_source=x", "?utm_source=x&utm_medium=y.", "?fbclid=1", "&gt;", "\r\n", "</a>"];
    for link in INTACT {
        for end in punctuation.iter().chain(&chinese).chain(&others) {
            assert_eq!(repaired(&format!("{link}{end}")), link, "{end}");
            assert_eq!(repaired(&format!("{link}{}", encoded(end))), link, "{end} in an address bar");
        }
    }
}

#[test]
fn encodings_are_reversed_and_a_note_keeps_its_text() {
    for link in INTACT.map(String::from).into_iter().chain([format!("{}{NOTE}", INTACT[0])]) {
        for change in CHANGES {
            assert_eq!(repaired(&change(&link)), link, "{}", change(&link));
        }
    }
    assert_eq!(repaired("#seed＝42＆at＝1．5"), "#seed=42&at=1.5");
    assert_eq!(repaired("#seed=42¬e=Hi%21"), "#seed=42&note=Hi%21");
}

#[test]
fn a_line_can_break_anywhere_before_the_text_of_the_note() {
    let link = format!("{}{NOTE}", INTACT[0]);
    for place in 1..INTACT[0].len() + "&note=".len() {
        let (start, end) = link.split_at(place);
        for gap in ["\n", "\r\n", " ", "%20", "\n> ", "\n>> ", "%3E%20", "\u{200B}", "%E2%80%8B", "\u{AD}", "\u{FEFF}"]
        {
            assert_eq!(repaired(&format!("{start}{gap}{end}")), link, "{gap:?} at {place}");
        }

        let (start, end) = (start.replace('=', "=3D"), end.replace('=', "=3D"));
        for soft_break in ["=\r\n", "="] {
            assert_eq!(repaired(&format!("{start}{soft_break}{end}")), link, "{soft_break:?} at {place}");
        }
    }
    assert_eq!(repaired("#run=1.abc=\r\ndef"), "#run=1.abcdef");
}

#[test]
fn the_checksum_decides_the_meaning_of_a_dash() {
    let crash = |at| Timed { at: Instant::from_micros(at), command: Command::Crash { server: NodeId(1) } };
    let link = |at| Shared::from(Run { setup: Setup::default(), commands: [crash(at)].into() }).to_link().ok();
    let link = (0..).filter_map(link).find(|link| link.contains("--")).expect("some link has two hyphens");

    for changed in [link.replace("--", "—"), link.replace("--", "–"), link.replace('-', "–"), link.replace('-', "—")]
    {
        assert_eq!(Shared::from_link(&changed).and_then(|read| read.to_link()).as_ref(), Ok(&link), "{changed}");
    }
    assert_eq!(read("#a—b", |link| if link.is_ascii() { Ok(()) } else { Err(()) }), Err(()), "all repairs are valid");
}

#[test]
fn an_uncertain_link_is_refused() {
    for link in
        ["#seed=4 2", "#seed=4=2", "#seed=4)2", "#seed=4é2", "#seed=4)&servers=3", "#seed=4&color=red", "#seed=."]
    {
        assert!(Shared::from_link(link).is_err(), "{link}");
    }
    for link in ["#run=1.qPOk7dmxDQAAAAGwS10ifrebJFZvtGxjK236).", "#run=1"] {
        assert_eq!(Shared::from_link(link), Err(ShareError::Damaged), "{link}");
    }
}
