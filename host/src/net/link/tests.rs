//! The receipts of other releases. Their own code has encoded the bytes here, from the facts in [`about`].

use super::*;
use crate::server::shared::Shared;

/// It ends with its check: `Passed { at: 7, hash: 5 }`.
pub(crate) const RECEIPT_OF_0_1_5: &[u8] = &[4, 2, 0, 232, 7, 0, 1, 1, 9, 8, 3, 10, 0, 1, 1, 3, 7, 5];
/// A running check and its flag precede the same check.
pub(crate) const RECEIPT_OF_0_1_6: &[u8] = &[4, 2, 0, 232, 7, 0, 1, 1, 9, 8, 3, 10, 0, 1, 1, 1, 1, 3, 7, 5];

const PASSED: Check = Check::Passed { at: LogIndex(7), hash: 5 };

fn about() -> About {
    About {
        version: 2,
        wall: Instant::from_micros(1_000),
        applied: LogIndex(9),
        succeeded: LogIndex(8),
        last_skip: LogIndex(3),
        skip_request: LogIndex(10),
        check: PASSED,
        ..Shared::default().about(false)
    }
}

fn frame(about: About) -> Vec<u8> {
    encode(&(4_u64, about)).expect("it is short")
}

#[test]
fn release_0_1_6_reads_our_facts_and_a_check_that_never_ends() {
    let facts = RECEIPT_OF_0_1_6.strip_suffix(&encode(&PASSED).expect("it is short")[..]).expect("its check is last");
    let running = encode(&Check::Running).expect("it is short");
    assert!(frame(about()).starts_with(&[facts, &running].concat()));
}

#[test]
fn a_receipt_shows_its_release() {
    let read = |frame: &[u8]| receipt(frame).expect("a receipt").1;
    assert!(read(RECEIPT_OF_0_1_5).release < Release::OLDEST);

    let last = read(RECEIPT_OF_0_1_6);
    assert_eq!((last.release, last.skip_request, last.check), (Release::V0_1_6, LogIndex(10), Check::None));

    let own = read(&frame(about()));
    assert_eq!((own.release, own.check), (Release::OWN, PASSED));

    // A later release has a higher number, and further fields.
    let release = decode(&[99]).expect("a number");
    let later = read(&[frame(About { release, ..about() }), vec![1, 2, 3]].concat());
    assert!(later.release > Release::OWN && later.check == PASSED);
}

#[test]
fn hashes_keep_the_kind_that_0_1_6_knows() {
    assert_eq!(encode(&Load::Digests(Digests::default())).expect("it is short"), [7, 0, 0]);
}
