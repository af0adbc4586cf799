//! The names of servers in the answer, and their removal.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_observe::{Report, explain};

use crate::cases::{self, File, logs, report};
use crate::screen::recordings;

/// Returns all that a report with aliases can show: its text, its JSON, and the lines for the page.
fn hidden(report: &Report) -> String {
    let hidden = report.clone().with_aliases();
    let json = serde_json::to_string(&(&hidden, &hidden.events)).expect("JSON");
    hidden.text() + &hidden.full_text() + &json
}

/// Gives each line of the logs a secret of its own, as a field and in its paths.
fn with_secrets(files: &[File]) -> Vec<File> {
    let mut numbers = 1_000_000..;
    let mut add_secret = |line: &str| {
        let secret = format!("secret{}", numbers.next().expect("a number"));
        let line = line.replace("dir\":\"", &format!("dir\":\"/{secret}"));
        match line.strip_suffix('}') {
            Some(fields) => format!("{fields},\"key\":\"{secret}\"}}\n"),
            None => format!("{line} key={secret}\n"),
        }
    };
    let changed = |(name, bytes): &File| {
        (name.clone(), String::from_iter(String::from_utf8_lossy(bytes).lines().map(&mut add_secret)).into_bytes())
    };
    files.iter().map(changed).collect()
}

fn the_fields_of_a_shared_report_have_only_the_secrets_that_its_text_shows(part: Part) {
    let secrets = |text: &str| {
        let text = String::from_iter(text.split_whitespace());
        // A long line can be cut inside its secret.
        let number = |rest: &str| String::from_iter(rest.chars().take(6).take_while(char::is_ascii_digit));
        BTreeSet::from_iter(text.split("secret1").skip(1).map(number))
    };

    let mut removed = 0;
    for case in cases::sweep_all(part) {
        let report = report(&with_secrets(&case.files));
        let (aliased, shared) = (report.clone().with_aliases(), report.without_names());
        let in_json = |report: &Report| secrets(&serde_json::to_string(&(report, &report.events)).expect("JSON"));

        assert_eq!((shared.text(), shared.full_text()), (aliased.text(), aliased.full_text()), "{}", case.name);
        let unread = Vec::from_iter(in_json(&shared).difference(&secrets(&shared.full_text())).cloned());
        assert!(unread.is_empty(), "{}: {unread:?}", case.name);
        removed += in_json(&aliased).len() - in_json(&shared).len();
    }
    assert!(removed > 0);
}
test_in_two_parts!(the_fields_of_a_shared_report_have_only_the_secrets_that_its_text_shows);

fn no_recording_keeps_a_name_or_an_address_when_they_are_hidden(part: Part) {
    for case in recordings(part) {
        let all = hidden(case.report());
        let words = BTreeSet::from_iter(all.split(|c: char| !c.is_alphanumeric() && c != '-'));

        let named = case.expected["files"].as_object().into_iter().flat_map(|files| files.keys());
        let labels = case.report().servers.iter().map(|lane| &lane.name);
        for name in named.chain(labels).filter(|name| name.len() > 1 && *name != "etcd") {
            assert!(!words.contains(name.as_str()), "{}: {name} in {all}", case.name);
        }
        for (file, _) in &case.files {
            assert!(!all.contains(&format!("\"{file}")), "{}: {file}", case.name);
        }

        for url in all.split("://").skip(1) {
            let is_hidden = ["server-", "host-", "x.x.x.x", "localhost"].iter().any(|alias| url.starts_with(alias));
            let is_name = url.starts_with(|c: char| c.is_lowercase() || c.is_numeric());
            let is_cut = url.chars().take(12).any(|c| c == '…');
            assert!(is_hidden || !is_name || is_cut, "{}: {url:.80}", case.name);
        }
        let address = all.split(|c: char| !c.is_numeric() && c != '.').find(|word| word.parse::<Ipv4Addr>().is_ok());
        assert_eq!(address, None, "{}", case.name);
    }
}
test_in_two_parts!(no_recording_keeps_a_name_or_an_address_when_they_are_hidden);

#[test]
fn hosts_in_a_journal_and_in_urls_are_hidden() {
    let in_journal = |((name, bytes), number): (&File, u32)| {
        let text = String::from_utf8_lossy(bytes).replace("http://", "http://gate.shop.example:80/");
        let text = text.replace("connection refused", &format!("connection refused on zeus{number}"));
        let line = |line: &str| format!("Jan 01 14:38:30 zeus{number} etcd[800]: {line}\n");
        (name.clone(), String::from_iter(text.lines().map(line)).into_bytes())
    };
    let files = &cases::everyday_case("etcd-3.4.16-first-start-of-five").files;
    let report = report(&Vec::from_iter(files.iter().zip(1..).map(in_journal)));

    let (open, all) = (format!("{report:?}"), hidden(&report));
    for secret in ["zeus", "shop.example"] {
        assert!(open.contains(secret) && !all.contains(secret), "{secret}: {all}");
    }
}

#[test]
fn the_names_in_a_refused_certificate_are_hidden() {
    let report = cases::with_seed(3036).report();
    assert!(report.full_text().contains("old-host") && !hidden(report).contains("old-host"));
}

/// A single line doesn't tell which of its words are servers, so only their form or their place can hide them.
fn no_single_line_keeps_a_name_when_names_are_hidden(part: Part) {
    let mut forms = BTreeSet::new();
    for case in cases::sweep(part) {
        let names = Vec::from_iter(case.expected["files"].as_object().expect("the files").keys());
        let names = Vec::from_iter(names.into_iter().filter(|name| name.starts_with("prod-") || *name == "birch"));

        for line in case.files.iter().flat_map(|(_, bytes)| str::from_utf8(bytes).unwrap_or_default().lines()) {
            let Some(name) = names.iter().find(|name| line.contains(name.as_str())) else { continue };
            let form = String::from_iter(line.replace(*name, "").chars().filter(|c| !c.is_ascii_hexdigit()).take(100));
            if !forms.insert(form) {
                continue;
            }

            let Ok(report) = explain(logs(&[("a.log".to_owned(), line.into())]).expect("a text")) else { continue };
            assert!(!hidden(&report).contains(name.as_str()), "{name} in {line}");
        }
    }
    assert!(!forms.is_empty());
}
test_in_two_parts!(no_single_line_keeps_a_name_when_names_are_hidden);

#[test]
fn the_name_of_the_only_file_is_no_server() {
    let (_, bytes) = &cases::everyday_case("consul-1.7.3-returning-server-excerpt").files[0];

    for file in ["stdin", "pasted text", "outage.log"] {
        let report = report(&[(file.to_owned(), bytes.clone())]);
        assert_eq!(report.servers[0].name, "this server");
        assert!(report.cause.text.starts_with("This server "), "{}", report.text());
    }
}
