//! Recordings of random clusters, with lost messages, restarts, snapshots and slow disks.

mod cluster;

use std::fs;
use std::path::Path;

use bytes::Bytes;
use cluster::{Cluster, Recorded};
use raftarium_core::{Node, Role};
use raftarium_flight::{Commands, End, OpenError, Recording, Step};
use raftarium_kit::Random;

/// Repeats a recording, and returns the node at its end.
fn replay(recording: &Recording) -> Node {
    let (mut node, mut cursor) = (recording.node().clone(), recording.start());
    while let Some(step) = recording.next(&mut cursor) {
        match step {
            Step::Input { at, input } => _ = input.pass_to(&mut node, at).expect("the node gave this task"),
            Step::Polled { outputs, done } => {
                for _ in 0..outputs {
                    assert!(node.poll().is_some(), "the real node had another output");
                }
                assert!(!done || node.poll().is_none(), "the real node had no more outputs");
            }
            Step::Stopped => {}
        }
    }
    node
}

fn open(bytes: &[u8]) -> Result<Recording, OpenError> {
    Recording::open(Bytes::copy_from_slice(bytes))
}

#[test]
fn a_replay_ends_in_the_same_state() {
    let (mut leaders, mut restarts, mut snapshots) = (0, 0, 0);
    for seed in 0..12 {
        let mut cluster = Cluster::new(seed, Commands::Shown);
        cluster.run(3_000);
        leaders += u32::from(cluster.servers().any(|(node, _)| node.role() == Role::Leader));
        snapshots += u32::from(cluster.servers().any(|(node, _)| node.log().snapshot().index.0 > 0));
        for Recorded { files, ends, .. } in cluster.finish() {
            restarts += files.len();
            for (file, end) in files.iter().zip(ends) {
                let recording = open(file).expect("a recording");
                assert_eq!(recording.end(), End::Complete);
                // Old commands at the start of a file are hidden, so only the rest can be equal.
                let again = replay(&recording);
                assert_eq!(again.checkpoint(), end.checkpoint(), "seed {seed}");
                assert_eq!(again.status(), end.status(), "seed {seed}");
            }
        }
    }
    assert!(leaders > 5 && restarts > 40 && snapshots > 2, "{leaders} {restarts} {snapshots}");
}

#[test]
fn hidden_commands_are_not_in_the_recording() {
    for commands in [Commands::Shown, Commands::Hidden] {
        let mut cluster = Cluster::new(7, commands);
        cluster.run(3_000);
        let found = cluster
            .finish()
            .iter()
            .flat_map(|server| server.files.clone())
            .any(|file| file.windows(cluster::SECRET.len()).any(|window| window == cluster::SECRET));
        assert_eq!(found, commands == Commands::Shown);
    }
    let mut cluster = Cluster::new(8, Commands::Hidden);
    cluster.run(3_000);
    for Recorded { files, ends, .. } in cluster.finish() {
        for (file, end) in files.iter().zip(ends) {
            assert_eq!(replay(&open(file).expect("a recording")).checkpoint(), end.checkpoint());
        }
    }
}

/// Somebody can write a recording by hand, with checksums that are right.
#[test]
fn an_impossible_recording_never_causes_a_panic() {
    let mut random = Random::linear(1);
    let mut below = |limit| random.index(limit);
    let mut opened = 0;
    for seed in 0..6 {
        let mut cluster = Cluster::new(seed, Commands::Hidden);
        cluster.run(1_500);
        let files = cluster.finish().into_iter().flat_map(|server| server.files);
        for file in files.filter(|file| file.len() < 20_000) {
            for _ in 0..40 {
                let mut changed = file.clone();
                // Most changes are in the state at the start, which is the hardest to check.
                for _ in 0..=below(2) {
                    let range = file.len() - 17;
                    let range = if below(3) == 0 { range } else { range.min(1_200) };
                    let place = 17 + below(range);
                    changed[place] = if below(2) == 0 { changed[place] ^ (1 << below(8)) } else { below(256) as u8 };
                }
                correct_checksums(&mut changed);
                let Ok(recording) = open(&changed) else { continue };
                opened += 1;
                let (mut node, mut cursor) = (recording.node().clone(), recording.start());
                'steps: while let Some(step) = recording.next(&mut cursor) {
                    match step {
                        Step::Input { at, input } => {
                            if input.pass_to(&mut node, at).is_err() {
                                break;
                            }
                        }
                        Step::Stopped => {}
                        Step::Polled { outputs, .. } => {
                            for _ in 0..outputs {
                                if node.poll().is_none() {
                                    break 'steps;
                                }
                            }
                        }
                    }
                }
            }
        }
    }
    assert!(opened > 500, "{opened}");
}

/// If this test fails, the format has changed. Then raise `VERSION`, delete the sample, and run the test twice.
#[test]
fn recordings_of_the_same_version_still_open() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/sample.flight");
    if !path.exists() {
        let mut cluster = Cluster::new(11, Commands::Hidden);
        cluster.run(700);
        let leads = cluster.servers().position(|(node, _)| node.role() == Role::Leader).expect("a leader");
        let files = cluster.finish().swap_remove(leads).files;
        fs::write(path, files.last().expect("a file")).expect("our folder");
        panic!("there was no sample; now there is one");
    }
    let recording = Recording::open(fs::read(path).expect("readable").into()).expect("a recording");
    assert_eq!(recording.end(), End::Complete);
    assert_eq!(replay(&recording).role(), Role::Leader);
}

fn correct_checksums(file: &mut [u8]) {
    let mut rest = &mut file[9..];
    while let Some(&length) = rest.first_chunk::<4>() {
        let length = u32::from_le_bytes(length) as usize;
        if rest.len() < 8 + length {
            return;
        }
        let (block, after) = rest.split_at_mut(8 + length);
        let sum = xxhash_rust::xxh3::xxh3_64(&block[8..]).to_le_bytes();
        block[4..8].copy_from_slice(&sum[..4]);
        rest = after;
    }
}

/// A short recording.
fn sample() -> Vec<u8> {
    let mut cluster = Cluster::new(3, Commands::Shown);
    cluster.run(400);
    let files = cluster.finish().into_iter().flat_map(|server| server.files);
    files.max_by_key(Vec::len).expect("each server has a file")
}

#[test]
fn a_recording_that_was_cut_off_opens_up_to_there() {
    let file = sample();
    let whole = open(&file).expect("a recording");
    let (mut cut_off, mut refused) = (0, 0);
    for length in 0..file.len() {
        match open(&file[..length]) {
            Ok(recording) => {
                assert!(
                    matches!(recording.end(), End::CutOff { at } if at <= length) || recording.end() == End::Complete
                );
                assert!(recording.last() <= whole.last());
                cut_off += 1;
            }
            Err(error) => {
                assert!(matches!(error, OpenError::OtherFile | OpenError::Start), "{error}");
                refused += 1;
            }
        }
    }
    assert!(cut_off > 1_000 && refused > 100, "{cut_off} {refused}");
}

#[test]
fn a_changed_byte_is_noticed() {
    let file = sample();
    for place in (0..file.len()).step_by(7) {
        let mut damaged = file.clone();
        damaged[place] ^= 0x10;
        if let Ok(recording) = open(&damaged) {
            assert!(matches!(recording.end(), End::Damaged { at } | End::CutOff { at } if at <= place), "byte {place}");
            replay(&recording);
        }
    }
}
