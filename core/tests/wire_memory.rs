//! Measures the memory that the decoder allocates for invalid bytes. The count covers the whole process, so this test
//! runs in a process of its own.

use std::alloc::System;

use raftarium_core::random::{draw, within};
use raftarium_core::{Entry, Header, Membership, Message, NodeId, Term};
use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};

#[global_allocator]
static ALLOCATOR: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

/// The bytes that any message may allocate.
const ANYWAY_MAX: usize = 1 << 10;
/// The additional bytes that may be allocated per input byte. The decoder must not trust a length that exceeds the
/// remaining input.
const PER_BYTE_MAX: usize = 128;

fn allowed(bytes: &[u8]) -> usize {
    ANYWAY_MAX + PER_BYTE_MAX * bytes.len()
}

fn allocated<T>(decode: impl FnOnce() -> T) -> usize {
    let region = Region::new(ALLOCATOR);
    drop(decode());
    region.change().bytes_allocated
}

#[test]
fn a_false_length_allocates_little_memory() {
    let huge = [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1];
    let head = postcard::to_vec(&(Header::default(), NodeId(2), NodeId(1), Term(3))).unwrap();
    let cases: [(_, &[u8]); 7] = [
        ("entries", &[2, 4, 2]),
        ("the bytes of a command", &[2, 4, 2, 1, 5, 2, 1]),
        ("voters of an entry", &[2, 4, 2, 1, 5, 2, 2]),
        ("voters of a snapshot", &[4, 4, 2]),
        ("learners of a snapshot", &[4, 4, 2, 1, 1, 0]),
        ("contexts of a snapshot", &[4, 4, 2, 1, 1, 0, 0, 0, 0]),
        ("the bytes of a snapshot", &[4, 4, 2, 1, 1, 0, 0, 0, 0, 0, 0]),
    ];
    for (what, body) in cases {
        let bytes = [&head, body, &huge].concat();
        // The length is either at the end of the input or followed by more bytes.
        for more in [0, 64] {
            let bytes = [&bytes[..], &vec![1; more]].concat();
            let count = allocated(|| assert!(postcard::from_bytes::<Message>(&bytes).is_err(), "{what}"));
            println!("{what}: {count} bytes for {}", bytes.len());
            assert!(count <= allowed(&bytes), "{what}: {count} bytes for {}", bytes.len());
        }
    }
    let entries = [&huge[..], &[0; 30]].concat();
    assert!(allocated(|| assert!(postcard::from_bytes::<Vec<Entry>>(&entries).is_err())) <= allowed(&entries));
    assert!(allocated(|| assert!(postcard::from_bytes::<Membership>(&huge).is_err())) <= allowed(&huge));

    // Random bytes are often read as lengths.
    let mut most = 0;
    for seed in 0..20_000 {
        let noise = |nth| within(draw(&[seed, nth]), 0, 255).try_into().unwrap_or(u8::MAX);
        let mut body: Vec<u8> = (0..seed % 60).map(noise).collect();
        if let Some(kind) = body.first_mut() {
            *kind %= 16;
        }
        let bytes = [&head[..], &body].concat();
        let count = allocated(|| postcard::from_bytes::<Message>(&bytes));
        most = most.max(count);
        assert!(count <= allowed(&bytes), "seed {seed}: {count} bytes for {}", bytes.len());
    }
    println!("any bytes: at most {most} bytes");
}
