//! Attackers on the wire.
//!
//! `RAFTARIUM_SEEDS=0..100000000 cargo test --release -p raftarium-secure` attacks with more records.

use std::collections::BTreeMap;

use raftarium_kit::Random;
use raftarium_secure::{Channel, Party, PrivateKey, PublicKey, RECORD_MAX, Refusal};

fn key(number: u8) -> PrivateKey {
    PrivateKey::new([number; 32])
}

/// Returns parties 1 to 3 of cluster 7, which know each other.
fn parties() -> [Party; 3] {
    let peers: BTreeMap<u64, Vec<PublicKey>> = (1..=3).map(|id| (id, vec![key(id as u8).public()])).collect();
    [1, 2, 3].map(|id| Party { cluster: 7, id, keys: vec![key(id as u8)], peers: peers.clone() })
}

fn connect(from: &Party, to: &Party) -> Result<(Channel, Channel), Refusal> {
    connect_with([10; 32], from, to)
}

/// Like `connect`, with these random bytes for the first party.
fn connect_with(random: [u8; 32], from: &Party, to: &Party) -> Result<(Channel, Channel), Refusal> {
    let (opening, greeting) = from.connect(to.id, random)?;
    let (accepted, id, answer) = to.accept(&greeting, [11; 32])?;
    assert_eq!(id, from.id);
    Ok((opening.finish(&answer)?, accepted))
}

#[test]
fn only_the_receiver_opens_a_letter_and_only_as_it_was_sealed() {
    let [one, two, three] = parties();
    let letter = one.seal(2, b"members", [10; 32]).expect("known");
    assert_eq!(two.open(1, &letter), Ok(b"members".to_vec()));
    assert_eq!((two.open(3, &letter), three.open(1, &letter)), (Err(Refusal::Forged), Err(Refusal::Forged)));
    assert_eq!(Party { cluster: 8, ..two.clone() }.open(1, &letter), Err(Refusal::Forged));
    let forged = Party { id: 1, ..three }.seal(2, b"members", [10; 32]).expect("known");
    assert_eq!(two.open(1, &forged), Err(Refusal::Forged));
    for at in 0..letter.len() {
        let mut changed = letter.clone();
        changed[at] ^= 1;
        assert!(two.open(1, &changed).is_err() && two.open(1, &letter[..at]).is_err(), "byte {at}");
    }
    assert!(matches!(one.seal(2, &vec![0; 70_000], [10; 32]), Err(Refusal::TooLong { .. })));
}

#[test]
fn each_wrong_identity_is_refused_with_its_reason() {
    let [one, two, three] = parties();
    assert!(connect(&one, &two).is_ok());
    for (from, to, expected) in [
        (Party { cluster: 8, ..one.clone() }, &two, Refusal::OtherCluster { given: 8 }),
        // A valid key of another party.
        (Party { id: 3, ..one.clone() }, &two, Refusal::WrongKey { id: 3 }),
        (Party { keys: vec![key(9)], ..one.clone() }, &two, Refusal::WrongKey { id: 1 }),
        (Party { id: 9, ..one.clone() }, &two, Refusal::UnknownParty { id: 9 }),
    ] {
        assert_eq!(connect(&from, to).map(drop), Err(expected), "{expected}");
    }
    let (_, greeting) = one.connect(2, [10; 32]).expect("known");
    assert_eq!(three.accept(&greeting, [11; 32]).map(drop), Err(Refusal::NotForUs { given: 2 }));
    let (opening, _) = one.connect(2, [10; 32]).expect("known");
    let (_, _, answer) = two.accept(&greeting, [12; 32]).expect("valid");
    assert!(opening.finish(&answer[1..]).is_err(), "a damaged answer");
}

#[test]
fn any_bytes_are_a_possible_greeting() {
    let [one, two, _] = parties();
    let (_, greeting) = one.connect(2, [10; 32]).expect("known");
    let mut random = Random::new(1);
    for _ in 0..2_000 {
        let mut changed = greeting.clone();
        let place = random.index(changed.len());
        changed[place] ^= 1 << random.below(8);
        assert!(two.accept(&changed, [11; 32]).is_err(), "bit changed at byte {place}");
        changed.truncate(place);
        assert_eq!(two.accept(&changed, [11; 32]).map(drop), Err(Refusal::Malformed));
    }
}

#[test]
fn records_that_are_changed_repeated_or_cut_are_refused_and_the_channel_goes_on() {
    let [one, two, _] = parties();
    let (mut sender, mut receiver) = connect(&one, &two).expect("valid");
    let mut last = sender.seal(b"first").expect("short");
    assert_eq!(receiver.open_with_gaps(&last).as_deref(), Ok(&b"first"[..]));
    for number in raftarium_kit::seeds(0..100_000) {
        let mut random = Random::new(number);
        let mut record = last.clone();
        match random.below(4) {
            0 => {}
            1 => record.truncate(random.index(record.len())),
            2 => record.extend([0; 3]),
            _ => {
                let place = random.index(record.len());
                record[place] ^= 1 << random.below(8);
            }
        }
        assert!(receiver.open_with_gaps(&record).is_err(), "record {number}");
        if number % 64 == 0 {
            last = sender.seal(&number.to_le_bytes()).expect("short");
            assert_eq!(receiver.open_with_gaps(&last).as_deref(), Ok(&number.to_le_bytes()[..]));
        }
    }
}

#[test]
fn with_gaps_records_may_overtake_each_other() {
    let [one, two, _] = parties();
    let (mut sender, mut receiver) = connect(&one, &two).expect("valid");
    let records: Vec<_> = (0..60_u8).map(|number| sender.seal(&[number]).expect("short")).collect();
    for (number, record) in (0..60).zip(&records).rev() {
        assert_eq!(receiver.open_with_gaps(record), Ok(vec![number]));
    }
}

#[test]
fn a_record_has_a_longest_length() {
    let [one, two, _] = parties();
    let (mut sender, _) = connect(&one, &two).expect("valid");
    assert!(sender.seal(&vec![0; RECORD_MAX]).is_ok());
    let refused = sender.seal(&vec![0; RECORD_MAX + 1]);
    assert_eq!(refused, Err(Refusal::TooLong { given: RECORD_MAX + 1, max: RECORD_MAX }));
}

#[test]
fn a_stream_names_the_reason_for_each_refusal() {
    let [one, two, _] = parties();
    let (mut sender, mut receiver) = connect(&one, &two).expect("valid");
    let [first, second, third] = [b"a", b"b", b"c"].map(|data| sender.seal(data).expect("short"));
    let of_other_connection = connect_with([20; 32], &one, &two).expect("valid").0.seal(b"a").expect("short");
    let of_other_direction = receiver.seal(b"a").expect("short");
    let with_other_number = [&first[..8], &second[8..]].concat();
    for (record, expected) in [
        (&second, Err(Refusal::Gap)),
        (&with_other_number, Err(Refusal::Forged)),
        (&of_other_connection, Err(Refusal::Forged)),
        (&of_other_direction, Err(Refusal::Forged)),
        (&first, Ok(b"a".to_vec())),
        (&first, Err(Refusal::Repeated)),
        (&third, Err(Refusal::Gap)),
        (&second, Ok(b"b".to_vec())),
        (&third, Ok(b"c".to_vec())),
    ] {
        assert_eq!(receiver.open_next(record), expected, "{record:?}");
    }
}

/// A record that was skipped with gaps allowed stays closed to `open_next`.
#[test]
fn a_stream_never_goes_back() {
    let [one, two, _] = parties();
    let (mut sender, mut receiver) = connect(&one, &two).expect("valid");
    let [first, second, third] = [1, 2, 3].map(|number| sender.seal(&[number]).expect("short"));
    assert_eq!(receiver.open_with_gaps(&second), Ok(vec![2]));
    assert_eq!(receiver.open_next(&first), Err(Refusal::Repeated));
    assert_eq!(receiver.open_next(&third), Ok(vec![3]));
}

#[test]
fn whatever_an_attacker_delivers_a_stream_has_no_gap() {
    let [one, two, _] = parties();
    let (mut sender, mut receiver) = connect(&one, &two).expect("valid");
    let records: Vec<_> = (0..200_u8).map(|number| sender.seal(&[number]).expect("short")).collect();
    let (mut random, mut opened) = (Random::new(3), vec![]);
    while opened.len() < records.len() {
        // One of the records around the next one.
        let place = (opened.len() + random.index(8)).saturating_sub(4);
        opened.extend(records.get(place).and_then(|record| receiver.open_next(record).ok()).into_iter().flatten());
    }
    assert!(opened.into_iter().eq(0..200));
}

#[test]
fn a_key_is_replaced_while_connections_continue() {
    let [mut one, mut two, _] = parties();
    let new = key(20);
    let works = |one: &Party, two: &Party| connect(one, two).is_ok() && connect(two, one).is_ok();
    one.keys.push(new.clone());
    assert!(works(&one, &two));
    two.peers.insert(1, vec![key(1).public(), new.public()]);
    assert!(works(&one, &two));
    one.keys.reverse();
    assert!(works(&one, &two));
    two.peers.insert(1, vec![new.public(), key(1).public()]);
    assert!(works(&one, &two));
    two.peers.insert(1, vec![new.public()]);
    assert!(works(&one, &two));
    one.keys.truncate(1);
    assert!(works(&one, &two));
}
