//! Random inputs for a single server. A failing case is shrunk and printed in a form that can be pasted into a test.

use proptest::collection::vec;
use proptest::prelude::*;
use raftarium_kit::{Part, test_in_two_parts};

use crate::hostile;
use crate::random::config_of;

/// Any disk: the node starts from it or refuses it.
fn no_disk_does_harm(part: Part) {
    proptest!(config_of(part, 1_000), |(disk in hostile::any_disk(), settings in hostile::settings(), inputs in vec(hostile::input(), 1..30))| {
        hostile::run(disk, settings, &inputs);
    });
}
test_in_two_parts!(no_disk_does_harm);

/// Any public input in any state: the node never panics, and a refused input changes nothing.
fn no_input_does_harm(part: Part) {
    proptest!(config_of(part, 1_000), |(disk in hostile::disk(), settings in hostile::settings(), inputs in vec(hostile::input(), 1..100))| {
        hostile::run(disk, settings, &inputs);
    });
}
test_in_two_parts!(no_input_does_harm);
