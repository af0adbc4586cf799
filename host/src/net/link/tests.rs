//! The receipts of other releases, with the facts in [`about`].

use super::*;
use crate::server::shared::Shared;

/// It ends with its check: `Passed { at: 7, hash: 5 }`.
const RECEIPT_OF_0_1_5: &[u8] = &[4, 2, 0, 232, 7, 0, 1, 1, 9, 8, 3, 10, 0, 1, 1, 3, 7, 5];
/// A running check and its flag precede the same check.
pub(crate) const RECEIPT_OF_0_1_6: &[u8] = &[4, 2, 0, 232, 7, 0, 1, 1, 9, 8, 3, 10, 0, 1, 1, 1, 1, 3, 7, 5];
/// Two running checks with their flags, and the number of the release, precede the same check. No member has lost data.
pub(crate) const RECEIPT_OF_0_1_7: &[u8] = &[4, 2, 0, 232, 7, 0, 1, 1, 9, 8, 3, 10, 0, 1, 1, 1, 1, 1, 7, 3, 7, 5, 0];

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

fn read(frame: &[u8]) -> About {
    receipt(frame).expect("a receipt").1
}

#[test]
fn the_facts_have_the_same_positions_as_in_0_1_7() {
    let theirs = read(RECEIPT_OF_0_1_7);
    let About { unused_flag, unused_fields, release, .. } = theirs;
    assert_eq!(frame(About { unused_flag, unused_fields, release, ..about() }), RECEIPT_OF_0_1_7);
    assert_eq!(frame(theirs), RECEIPT_OF_0_1_7);
}

#[test]
fn a_receipt_shows_its_release() {
    // The mark of their last check is 7, which must not pass for the number of a release.
    for refused in [RECEIPT_OF_0_1_5, RECEIPT_OF_0_1_6] {
        assert!(read(refused).release < Release::OLDEST);
    }
    assert_eq!(read(RECEIPT_OF_0_1_7).release, Release::OLDEST);

    let own = read(&frame(about()));
    assert_eq!((own.release, own.check), (Release::OWN, PASSED));

    // A later release has a higher number, and further fields.
    let release = decode(&[99]).expect("a number");
    let later = read(&[frame(About { release, ..about() }), vec![1, 2, 3]].concat());
    assert!(later.release > Release::OWN && later.check == PASSED);
}

#[test]
fn hashes_keep_the_kind_that_0_1_7_knows() {
    assert_eq!(encode(&Load::Digests(Digests::default())).expect("it is short"), [7, 0, 0]);
}
