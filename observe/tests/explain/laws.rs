//! Laws that hold for every recording, and for each part of one.

use std::collections::BTreeSet;
use std::ops::Range;

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_observe::{Certainty, Code, Effect, Incident, Moment, Report, explain};

use crate::cases::{self, Case, File, logs, seconds};
use crate::judge::Judgement;

pub(crate) fn rank(certainty: Certainty) -> u8 {
    match certainty {
        Certainty::Unknown => 0,
        Certainty::Likely => 1,
        Certainty::Proved => 2,
    }
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|byte| *byte == b'\n')
}

/// Returns the time of day of a line, in milliseconds. A line without one belongs to the line before.
fn clock(line: &[u8]) -> Option<u64> {
    let text = std::str::from_utf8(line).ok().filter(|text| !text.contains("built"))?;
    let text = text.split_once("\"@timestamp\":").map_or(text, |(_, rest)| rest);
    let start = text
        .as_bytes()
        .windows(8)
        .take(60)
        .position(|part| part[2] == b':' && part[5] == b':' && part[7].is_ascii_digit())?;
    let number = |at: usize, digits: usize| text.get(start + at..start + at + digits)?.parse::<u64>().ok();
    Some(((number(0, 2)? * 60 + number(3, 2)?) * 60 + number(6, 2)?) * 1000 + number(9, 3).unwrap_or(0))
}

/// Returns some of the logs, or a shorter time of all of them, with words for this choice.
pub(crate) fn less_of(case: &Case, random: &mut Random) -> (String, Vec<File>) {
    if case.files.len() > 1 && random.index(2) == 0 {
        let mut files = case.files.clone();
        for _ in 0..=random.index(files.len() - 1) {
            files.remove(random.index(files.len()));
        }
        return (format!("only {:?}", files.iter().map(|(name, _)| name).collect::<Vec<_>>()), files);
    }
    let times: Vec<u64> = case.files.iter().flat_map(|(_, bytes)| lines(bytes)).filter_map(clock).collect();
    let (first, last) = (*times.iter().min().expect("a time"), *times.iter().max().expect("a time"));
    let cut = first + random.index((last - first + 1) as usize) as u64;
    let window = if random.index(2) == 0 { 0..cut } else { cut..u64::MAX };
    (format!("only {window:?} ms"), within(&case.files, &window))
}

/// Returns the lines in a time of the day, in milliseconds.
pub(crate) fn within(files: &[File], window: &Range<u64>) -> Vec<File> {
    let shorten = |(name, bytes): &File| {
        let mut now = 0;
        let inside = |line: &&[u8]| {
            now = clock(line).unwrap_or(now);
            window.contains(&now)
        };
        (name.clone(), lines(bytes).filter(inside).collect::<Vec<_>>().concat())
    };
    files.iter().map(shorten).collect()
}

/// Returns the proved cause that the recording doesn't have, if there is one.
pub(crate) fn wrongly_proved(case: &Case, report: &Report) -> Option<Code> {
    let causes = report.incidents.iter().flat_map(|incident| &incident.causes);
    let mut proved = causes.filter(|cause| cause.certainty == Certainty::Proved).map(|cause| cause.code);
    // Many faults begin with a planned stop, and take so many servers away that no majority is left.
    let is_true = |code: &Code| {
        case.allows(*code) || *code == Code::NoFault || *code == Code::NoMajority && case.no_writes().next().is_some()
    };
    let is_all_clear = (report.cause.code, report.cause.certainty) == (Code::NoFault, Certainty::Proved);
    proved.find(|code| !is_true(code)).or((is_all_clear && case.shows_outage(report)).then_some(Code::NoFault))
}

fn nothing_wrong_is_called_proved(part: Part) {
    let wrong = |case: &Case| Some(format!("{}: {:?}", case.name, wrongly_proved(case, case.report())?));
    let failures: Vec<String> = cases::sweep(part).filter_map(wrong).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
test_in_two_parts!(nothing_wrong_is_called_proved);

fn no_long_outage_is_invented(part: Part) {
    let mut failures = Vec::new();
    for case in cases::sweep(part) {
        let end = seconds(case.expected["end"].as_str().expect("a time"));
        let time = |at: Option<Moment>| at.map_or(end, |at| seconds(&at.to_string()));
        let stops_writes = |incident: &&Incident| matches!(incident.effect, Effect::NoLeader | Effect::NoWrites);
        for incident in case.report().incidents.iter().filter(stops_writes) {
            let (from, to) = (time(incident.latest), time(incident.to));
            let failed: f64 =
                case.no_writes().map(|real| (to.min(real.1.unwrap_or(end)) - from.max(real.0)).max(0.0)).sum();
            if to - from > 2.0 * failed + 6.0 {
                failures.push(format!("{}: {} But writes failed for {failed:.1} s.", case.name, incident.headline));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
test_in_two_parts!(no_long_outage_is_invented);

fn no_sentence_miscounts_servers_or_starts(part: Part) {
    for case in cases::sweep(part).filter(|case| !case.kind().ends_with("-removed")) {
        let size = &case.expected["servers"];
        for cause in case.report().incidents.iter().flat_map(|incident| &incident.causes) {
            let says = |words: &str| cause.text.contains(words);
            let is_true = (!says("the only server") || size == 1)
                && (!says("A leader needs") || says(&format!("of {size} servers")))
                && (!says("soon ended again") || case.kind().contains("crash-loop"));
            assert!(is_true, "{}: {}", case.name, cause.text);
        }
    }
}
test_in_two_parts!(no_sentence_miscounts_servers_or_starts);

fn each_log_keeps_its_own_server(part: Part) {
    for case in cases::sweep(part) {
        let servers = case.report().servers.iter().filter(|server| server.has_log);
        assert_eq!(servers.count(), case.files.len(), "{}", case.name);
    }
}
test_in_two_parts!(each_log_keeps_its_own_server);

fn check_parts(seeds: Range<u64>) {
    check(cases::recorded().iter().flat_map(|case| seeds.clone().map(move |seed| (case, seed))));
}

fn check(parts: impl Iterator<Item = (&'static Case, u64)>) {
    let mut failures = Vec::new();
    for (case, seed) in parts {
        let whole = case.report();
        let (words, files) = less_of(case, &mut Random::new(case.seed() * 1000 + seed));
        let Ok(less) = explain(logs(&files).expect("readable files")) else { continue };
        let (code, certainty) = (less.cause.code, less.cause.certainty);
        let mut causes = whole.incidents.iter().flat_map(|incident| &incident.causes).map(|cause| cause.code);
        let is_same = code == whole.cause.code || causes.any(|known| known == code);
        let is_less_sure = certainty == Certainty::Unknown || rank(certainty) < rank(whole.cause.certainty);
        // If even the whole logs don't show the fault, a part may guess. `answers.txt` lists these recordings.
        let may_guess = Judgement::of(case) != Judgement::Right && certainty != Certainty::Proved;
        if !(is_same || case.bears_out(&less) || is_less_sure || may_guess) {
            failures.push(format!(
                "{}, seed {seed}, {words}: {code:?} is {certainty:?}, beside {:?} ",
                case.name, whole.cause.code
            ));
        }
        let proved = wrongly_proved(case, &less);
        failures.extend(proved.map(|code| format!("{}, seed {seed}, {words}: {code:?} is wrongly proved", case.name)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

fn less_input_gives_the_same_cause_or_less_certainty(part: Part) {
    check(cases::sweep(part).map(|case| (case, 0)));
}
test_in_two_parts!(less_input_gives_the_same_cause_or_less_certainty);

#[test]
fn parts_that_resemble_another_fault_are_less_certain() {
    #[rustfmt::skip]
    let parts = [
        (1109, 13), (1111, 26), (1240, 18), (2015, 11), (2076, 39), (5124, 19), (9115, 34), (9403, 7), (9407, 5),
        (13142, 20), (15007, 40), (15014, 52), (16004, 10), (18019, 24), (20115, 29), (21156, 26), (22112, 8),
        (22124, 20), (25135, 27), (25136, 29), (25172, 29), (26076, 22), (27072, 29), (27072, 32), (28011, 7),
        (28214, 37), (30103, 22), (30120, 13), (31001, 2), (31016, 5), (31019, 8), (31034, 12), (31047, 10),
        (31053, 2), (40106, 3), (42006, 4), (42015, 3), (44069, 2), (44069, 4), (45102, 0), (48007, 0), (49002, 3),
        (49004, 6), (49004, 8), (53117, 1), (53117, 2), (2021, 2), (45104, 2),
    ];
    check(parts.into_iter().map(|(case, seed)| (cases::with_seed(case), seed)));
}

#[test]
#[ignore = "slow"]
fn less_input_gives_the_same_cause_or_less_certainty_with_more_seeds() {
    check_parts(raftarium_kit::seeds(1..3));
}

#[test]
#[ignore = "slow"]
fn the_order_of_the_files_changes_no_cause_and_no_gap() {
    let answer = |report: &Report| {
        let blamed = report.main_incident().into_iter().flat_map(|incident| &incident.causes[0].servers);
        let blamed = BTreeSet::from_iter(blamed.map(|server| report.servers[*server].name.clone()));
        let gaps = Vec::from_iter(report.gaps.iter().map(|gap| (gap.from, gap.to)));
        (report.cause.code, report.cause.certainty, blamed, gaps)
    };
    let differs = |case: &Case| {
        let (usual, other) =
            (answer(case.report()), answer(&cases::report(&Vec::from_iter(case.files.iter().rev().cloned()))));
        (usual != other).then(|| format!("{}: {other:?} is not {usual:?}", case.name))
    };
    let failures: Vec<String> = cases::recorded().iter().filter_map(differs).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn no_part_of_the_swapped_names_shows_another_fault() {
    let case = cases::names_swapped();
    for seed in 0..30 {
        let (words, files) = less_of(&case, &mut Random::new(seed));
        let Ok(less) = explain(logs(&files).expect("readable files")) else { continue };
        let mut causes = less.incidents.iter().flat_map(|incident| &incident.causes);
        // A server was restarted on purpose.
        let is_true = |code| matches!(code, Code::WrongAddress | Code::NoFault | Code::NotInLog);
        let proves_another = causes.any(|cause| cause.certainty == Certainty::Proved && !is_true(cause.code));
        assert!(is_true(less.cause.code) && !proves_another, "{words}: {}", less.cause.text);
    }
}

fn no_cause_quotes_a_line_twice(part: Part) {
    for case in cases::sweep(part) {
        for cause in case.report().incidents.iter().flat_map(|incident| &incident.causes) {
            let places = BTreeSet::from_iter(cause.lines.iter().map(|quote| (&quote.file, quote.line)));
            assert_eq!(places.len(), cause.lines.len(), "{}: {}", case.name, cause.text);
        }
    }
}
test_in_two_parts!(no_cause_quotes_a_line_twice);
