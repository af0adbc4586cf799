//! Laws about servers whose clocks differ. The times in the files really move.

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_observe::{Certainty, Effect, Incident, Moment, Report};
use serde_json::json;

use crate::cases::{self, Case, File};
use crate::laws::{rank, wrongly_proved};

/// In microseconds, as all times here.
const SECOND: i64 = 1_000_000;
/// The largest errors of the clocks: with a poor time server, without one, and after a long time without one.
const SKEWS: [i64; 3] = [3 * SECOND / 10, 2 * SECOND, 30 * SECOND];
/// The share of a skew that each file gets, in halves.
const HALVES: [i64; 5] = [0, 2, -2, 1, -1];
/// The form of a time without its fraction.
const FORM: &[u8] = b"0000-00-00T00:00:00";

/// A time in a file.
struct Stamp {
    start: usize,
    /// The number of bytes, with up to six digits of the fraction.
    length: usize,
}

fn stamps(bytes: &[u8]) -> impl Iterator<Item = Stamp> {
    let fits = |(byte, form): (&u8, &u8)| match form {
        b'0' => byte.is_ascii_digit(),
        b'-' => b"-/".contains(byte),
        b'T' => b"T ".contains(byte),
        _ => byte == form,
    };

    // Comparing the form at every byte would take longer than explaining the log.
    let first_colon = memchr::memchr(b':', FORM).expect("a time has a colon");
    let starts = memchr::memchr_iter(b':', bytes)
        .filter_map(move |colon| colon.checked_sub(first_colon))
        .filter(move |&start| bytes.get(start..start + FORM.len()).is_some_and(|text| text.iter().zip(FORM).all(fits)));

    starts.map(|start| {
        let fraction = bytes[start + FORM.len()..].strip_prefix(b".").unwrap_or_default();
        let digits = fraction.iter().take(6).take_while(|byte| byte.is_ascii_digit()).count();
        Stamp { start, length: FORM.len() + digits + usize::from(digits > 0) }
    })
}

/// Returns a log in which `clock` has changed each time.
pub(crate) fn with_clock(bytes: &[u8], clock: impl Fn(Moment) -> Moment) -> Vec<u8> {
    let mut moved = bytes.to_vec();
    for Stamp { start, length } in stamps(bytes) {
        let text = &mut moved[start..start + length];
        let Ok(at) = serde_json::from_value(json!(String::from_utf8_lossy(text))) else { continue };

        for (old, new) in text.iter_mut().zip(clock(at).to_string().bytes()).filter(|(old, _)| old.is_ascii_digit()) {
            *old = new;
        }
    }
    moved
}

/// Returns the files of a case with clocks that are ahead by these offsets.
fn moved(case: &Case, offsets: &[i64]) -> Vec<File> {
    let move_file = |((name, bytes), &offset): (&File, &i64)| {
        // The Raft library in etcd 3.4 writes whole seconds, which can't move by a fraction.
        let has_whole_seconds = stamps(bytes).any(|stamp| bytes[..stamp.start].ends_with(b"raft"));
        let offset = if has_whole_seconds { offset / SECOND * SECOND } else { offset };
        (name.clone(), with_clock(bytes, |at| Moment(at.0 + offset)))
    };
    case.files.iter().zip(offsets).map(move_file).collect()
}

/// Returns the offsets to try on a case: one list for each skew, and a random one.
fn offsets(case: &Case) -> Vec<Vec<i64>> {
    let count = case.files.len();
    let fixed = |skew: i64| HALVES.iter().cycle().take(count).map(|halves| skew * halves / 2).collect();
    let mut random = Random::new(case.seed());

    let skew = random.choose(&[SECOND, 5 * SECOND, 100 * SECOND]);
    let seeded = (0..count).map(|_| (random.index(2001) as i64 - 1000) * skew / 1000).collect();
    SKEWS.map(fixed).into_iter().chain([seeded]).collect()
}

fn outages(report: &Report) -> impl Iterator<Item = &Incident> {
    report.incidents.iter().filter(|incident| incident.effect != Effect::SomeServers)
}

/// Returns the time that the outages of a report lasted at least. An outage without an end counts for nothing.
fn least_outage(report: &Report) -> i64 {
    outages(report).filter_map(|outage| Some((outage.to?.0 - outage.latest?.0).max(0))).sum()
}

/// Returns what other clocks have invented.
fn invention(case: &Case, other: &Report) -> Option<String> {
    /// Lines with whole seconds leave this much doubt at the two ends of an outage.
    const TOLERANCE: i64 = 2 * SECOND;
    let usual = case.report();
    let never_ends = |report| outages(report).any(|outage| outage.to.is_none());

    let is_invented = if never_ends(usual) {
        false
    } else if outages(usual).next().is_none() {
        outages(other).next().is_some()
    } else {
        never_ends(other) || least_outage(other) > least_outage(usual) + TOLERANCE
    };
    let falls_ill = case.expected["kind"] == "healthy" && other.cause.code != usual.cause.code;

    (is_invented || falls_ill).then(|| format!("\"{}\" is not \"{}\"", other.headline, usual.headline))
}

fn false_proof(case: &Case, other: &Report) -> Option<String> {
    wrongly_proved(case, other).map(|code| format!("{code:?} is wrongly proved"))
}

/// Returns the cause that other clocks have made up.
fn other_cause(case: &Case, other: &Report) -> Option<String> {
    let (usual, cause) = (&case.report().cause, &other.cause);
    let is_less_sure = cause.certainty == Certainty::Unknown || rank(cause.certainty) < rank(usual.certainty);

    let is_lawful = cause.code == usual.code || is_less_sure;
    (!is_lawful).then(|| format!("{:?} is {:?}, beside {:?}", cause.code, cause.certainty, usual.code))
}

fn other_clocks_invent_no_outage_and_no_cause(part: Part) {
    let mut failures = Vec::new();
    for case in cases::sweep_all(part).filter(|case| case.files.len() > 1) {
        for offsets in offsets(case) {
            let other = cases::report(&moved(case, &offsets));
            let broken = [false_proof, invention, other_cause].into_iter().filter_map(|law| law(case, &other));
            failures.extend(broken.map(|words| format!("{}, ahead by {offsets:?}: {words}", case.name)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

test_in_two_parts!(other_clocks_invent_no_outage_and_no_cause);

/// Returns a recording of each system that begins with the cluster's first start.
fn whole_recordings() -> impl Iterator<Item = &'static Case> {
    ["consul", "etcd-3.5", "nomad", "vault"].into_iter().map(|system| {
        let is_wanted = |case: &&Case| case.name.starts_with(system) && case.kind() == "leader-stopped";
        cases::recorded().iter().find(is_wanted).expect(system)
    })
}

#[test]
fn a_log_that_is_off_by_seconds_is_moved_back() {
    for case in whole_recordings() {
        let offsets = [0, 3 * SECOND, -30 * SECOND, 0, 0];
        let report = cases::report(&moved(case, &offsets));

        for (lane, offset) in report.servers.iter().zip(offsets) {
            assert!((lane.behind + offset).abs() < SECOND / 10, "{}: {} is {}", case.name, lane.name, lane.behind);
        }
    }
}

#[test]
fn a_clock_that_steps_proves_nothing_wrong() {
    for case in whole_recordings() {
        let step: Moment = serde_json::from_value(case.expected["faults"][0]["from"].clone()).expect("a time");
        for place in 0..case.files.len() {
            let mut files = case.files.clone();
            files[place].1 = with_clock(&files[place].1, |at| if at < step { at } else { Moment(at.0 + 5 * SECOND) });

            assert_eq!(false_proof(case, &cases::report(&files)), None, "{}, {}", case.name, files[place].0);
        }
    }
}
