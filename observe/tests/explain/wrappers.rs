//! A wrapper never changes the answer: recordings are put into the forms in which people have their logs.

mod archives;
mod forms;
mod lines;
mod packing;

use std::fs;
use std::path::Path;

use forms::{FORMS, Form, Keeps};
use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_observe::{Certainty, Code, Files, Log, Report, explain};

use crate::cases::{self, File, logs, report};

/// Returns the recordings with their names.
fn cases() -> Vec<(String, Vec<File>)> {
    cases::in_folder("").into_iter().map(|case| (case.name, case.files)).collect()
}

fn size(files: &[File]) -> usize {
    files.iter().map(|(_, bytes)| bytes.len()).sum()
}

/// The part of a report that no wrapper may change.
#[derive(Debug, PartialEq)]
struct Answer {
    system: String,
    /// In milliseconds.
    gaps: Vec<[Option<i64>; 2]>,
    code: Code,
    certainty: Certainty,
    warnings: u64,
    servers: usize,
    doubts: Vec<String>,
}

impl Answer {
    fn of(report: Report) -> Self {
        Self {
            system: report.system,
            // A line without a time gets that of its neighbour or of its envelope, which can have other digits.
            gaps: report.gaps.iter().map(|gap| [gap.from, gap.to].map(|at| at.map(|at| at.0 / 1000))).collect(),
            code: report.cause.code,
            certainty: report.cause.certainty,
            warnings: report.warnings.iter().map(|warning| warning.count).sum(),
            servers: report.servers.iter().filter(|server| server.has_log).count(),
            doubts: report.files.iter().filter_map(|file| file.doubt()).collect(),
        }
    }
}

/// Returns the mistake, if this form changes the answer for a recording.
fn mistake((case, files): &(String, Vec<File>), plain: &Answer, form: &Form, seed: u64) -> Option<String> {
    let wrapped = (form.wrap)(&forms::Recording::new(files), &mut Random::new(seed));
    let found = explain(logs(&wrapped).expect(form.name)).map(Answer::of);
    let is_honest = |found: &Answer| {
        form.keeps == Keeps::Less
            && !found.doubts.is_empty()
            && (found.code == plain.code || found.certainty != Certainty::Proved)
    };
    let is_right = found.as_ref().is_ok_and(|found| found == plain || is_honest(found));
    (!is_right)
        .then(|| format!("{case} as {}, in {}:\n  {found:?}\n  is not {plain:?}", form.name, keep(&wrapped, seed)))
}

/// Writes the files of a failure, and returns their folder.
fn keep(files: &[File], seed: u64) -> String {
    let folder = format!("{}/wrapped-with-seed-{seed}", env!("CARGO_TARGET_TMPDIR"));
    for (name, bytes) in files {
        let path = Path::new(&folder).join(name);
        fs::create_dir_all(path.parent().expect("a folder")).and_then(|()| fs::write(&path, bytes)).expect(name);
    }
    folder
}

#[test]
fn no_form_changes_the_answer() {
    let mut cases = cases();
    cases.sort_by_key(|(_, files)| size(files));
    cases.truncate(cases.len().div_ceil(2).min(8));
    let plain: Vec<Answer> = cases.iter().map(|(_, files)| Answer::of(report(files))).collect();
    let mut random = Random::new(1);
    let check = |form| {
        let case = random.index(cases.len());
        mistake(&cases[case], &plain[case], form, random.bits())
    };
    let mistakes: Vec<String> = FORMS.iter().filter_map(check).collect();
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

fn rare_meetings_of_a_recording_and_a_form_keep_the_answer(part: Part) {
    const PODS: &str = "rotated logs of pods";
    let pairs = [
        // A bar begins the further lines of a message, and also ends the name in Docker Compose.
        (3027, "talosctl logs", 374),
        (12018, "kubectl logs --prefix", 423),
        // Two servers stop in one file.
        (9212, "grep -rn -C", 22),
        // A rotation separates two lines of one panic.
        (1125, PODS, 147),
        // A rotation separates lines whose times are out of order.
        (12002, PODS, 1575),
        // A rotated file begins with two announcements of a leader.
        (12007, PODS, 3003),
        // A server runs under the id of another one.
        (15131, PODS, 5706),
        (15169, PODS, 9837),
        (18172, PODS, 9888),
        (15131, "cat, or kubectl logs -l", 5707),
        (18172, "cat, or kubectl logs -l", 9889),
        // A rotated file has only a banner.
        (3003, PODS, 15804),
        (3016, PODS, 15753),
        // The next log begins less than two seconds before the end of a short one.
        (3044, "cat, or kubectl logs -l", 14479),
        // A frequent line is exactly as wide as the screen.
        (2023, "a terminal that wraps", 17327),
        (2038, "a terminal that wraps", 5444),
        // So is a call in a stack trace.
        (7014, "a terminal that wraps", 2792),
        (28011, "a terminal that wraps", 1823),
        // A fatal line follows such a line.
        (2087, "a terminal that wraps", 20438),
        // A rotated file has only a warning that any program could write.
        (9026, PODS, 5196),
        (1133, PODS, 6828),
        // A rotation separates a start from the last line before it.
        (15125, PODS, 810),
        // A banner has a warning without an arrow.
        (15125, "docker logs -t", 17043),
        (15125, "Grafana's text", 17060),
        // A server returns to its first address before a rotation.
        (2076, PODS, 17844),
        // Three logs are shorter than two seconds.
        (3017, "cat, or kubectl logs -l", 16825),
        // The leader's log ends just after its election.
        (18008, "aws logs get-query-results", 494),
        // The longest lines of a file are whole JSON that ends with a number.
        (21013, PODS, 759),
        // A rotation separates the repetitions of a line.
        (18007, PODS, 17844),
        (13122, PODS, 22944),
        // Half of the longest lines just fit the screen.
        (9407, "a terminal that wraps", 2027),
        // A crash comes long after the line before it.
        (25129, "Datadog's CSV", 546),
        // A stack trace is in the lines of context.
        (44054, "grep -rn -C", 583),
        // The longest lines differ only in names.
        (46106, "stern", 1495),
        // All servers get the same address.
        (44121, "cat, or kubectl logs -l", 250),
        (44121, "rotated logs of pods", 351),
        (44103, "rotated logs of pods", 5400),
        (44103, "cat, or kubectl logs -l", 5401),
        // A file begins in the middle of a banner.
        (9134, "rotated logs of pods", 4737),
        // A rotation separates two errors of one millisecond, and the server gets another address.
        (2076, PODS, 504),
        // Only one line of a file is wrapped.
        (2054, "a terminal that wraps", 548),
        // The longest line ends with `<nil>`.
        (58104, PODS, 24678),
        // A start begins with a line about the host.
        (27091, PODS, 8103),
        // After a pause, the times of the lines are far out of order.
        (31019, PODS, 26820),
        // The error of a start has no time.
        (72044, "aws logs get-query-results", 698),
    ];
    let check = |(recording, name, seed)| {
        let (case, form) = (cases::with_seed(recording), FORMS.iter().find(|form| form.name == name).expect(name));
        mistake(&(case.name.clone(), case.files.clone()), &Answer::of(report(&case.files)), form, seed)
    };
    let mistakes: Vec<String> = part.sample(pairs, 8).filter_map(check).collect();
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}
test_in_two_parts!(rare_meetings_of_a_recording_and_a_form_keep_the_answer);

#[test]
fn a_merged_file_keeps_its_doubts_under_a_numbered_name() {
    let form = FORMS.iter().find(|form| form.name == "kubectl logs -f -l").expect("a form");
    let (_, bytes) = (form.wrap)(&forms::Recording::new(&cases::with_seed(12007).files), &mut Random::new(0)).remove(0);
    for name in ["logs/all.log", "logs/20261228.log"] {
        let answer = Answer::of(report(&[(name.to_owned(), bytes.clone())]));
        assert!(!answer.doubts.is_empty() && answer.certainty != Certainty::Proved, "{name}: {answer:?}");
    }
}

/// Each seed gives each recording one form. The forms take turns, so one seed already uses all of them.
#[test]
#[ignore = "slow"]
fn no_recording_gets_another_answer_in_a_wrapper() {
    let mut cases = cases();
    cases.extend(
        cases::recorded().iter().chain([&cases::names_swapped()]).map(|case| (case.name.clone(), case.files.clone())),
    );

    let mut mistakes = Vec::new();
    for (case, place) in cases.iter().zip(0..) {
        let plain = Answer::of(report(&case.1));
        assert_eq!(plain.doubts, [""; 0], "{}", case.0);
        let turns = raftarium_kit::seeds(0..1).map(|seed| place + seed);
        let found = turns.filter_map(|turn| mistake(case, &plain, &FORMS[turn as usize % FORMS.len()], turn));
        // All forms take half an hour, so `--nocapture` shows each mistake at once.
        mistakes.extend(found.inspect(|mistake| eprintln!("{mistake}")));
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

/// Returns the first lines of the smallest recording, in each form.
fn samples(random: &mut Random) -> Vec<File> {
    let (_, mut files) = cases().into_iter().min_by_key(|(_, files)| size(files)).expect("a recording");
    for (_, bytes) in &mut files {
        *bytes = bytes.split_inclusive(|byte| *byte == b'\n').take(8).flatten().copied().collect();
    }
    FORMS.iter().map(|form| (form.wrap)(&forms::Recording::new(&files), random).swap_remove(0)).collect()
}

#[test]
fn the_size_of_the_pieces_does_not_matter() {
    let mut random = Random::new(2);
    for (name, bytes) in samples(&mut random).into_iter().filter(|(_, bytes)| !Files::is_packed(bytes)) {
        let [whole, pieces] = [bytes.len(), 1 + random.index(7)].map(|size| {
            let mut log = Log::new(&name);
            bytes.chunks(size).for_each(|piece| log.read(piece));
            explain(vec![log]).map(|report| serde_json::to_string(&report).expect("JSON"))
        });
        assert_eq!(whole, pieces, "{name}");
    }
}

fn damaged_forms_are_read_without_a_panic(part: Part) {
    let signs = ["\"", "{", "}", "[", "]", "\n", "\\", ",", ":", " ", "\t", "é", "\u{1b}", "99999999999999999999"];
    let samples = samples(&mut Random::new(3));
    for seed in part.seeds(0..1_000, 100) {
        let mut random = Random::new(seed);
        let (name, mut bytes) = random.choose(&samples);
        for _ in 0..=random.index(12) {
            let at = random.index(bytes.len() + 1);
            let end = (at + random.index(3) * random.index(40)).min(bytes.len());
            let new = if random.one_in(3) { vec![random.bits() as u8] } else { random.choose(&signs).into() };
            bytes.splice(at..end, new);
        }
        if let Ok(Ok(report)) = logs(&[(name, bytes)]).map(explain) {
            assert!(!report.text().contains('\u{1b}'), "seed {seed}");
            assert!(report.lines.iter().all(|line| line.text.chars().count() <= 400), "seed {seed}");
        }
    }
}
test_in_two_parts!(damaged_forms_are_read_without_a_panic);
