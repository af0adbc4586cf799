//! Random values of many types and attributes of `serde` come back equal: as commands, as answers, from logs, snapshots and backups,
//! and after an upgrade. The comparison is the derived `Debug`, so it doesn't depend on the library's own equality.
//!
//! `RAFTARIUM_SEEDS=0..1000 cargo test -p raftarium --test service values::` tries more seeds.

#![expect(clippy::disallowed_types, reason = "services have hash maps")]

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet, VecDeque};
use std::fmt::{self, Debug};
use std::net::{IpAddr, Ipv6Addr, SocketAddr, SocketAddrV6};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytesize::ByteSize;
use chrono::{DateTime, Local};
use raftarium::{Agreement, At, Error, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, Part, Random, free_address, test_in_two_parts, wait_for};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Value, json};

#[derive(Clone, Debug, Serialize, Deserialize)]
enum Any {
    #[serde(skip)]
    #[expect(dead_code, reason = "it only shifts the numbers of the other variants")]
    Skipped,
    Unit,
    Up(u64),
    Down(u64),
    Small(bool, u8, i16, char),
    Floats(f32, f64),
    Text(String),
    Bytes(bytes::Bytes),
    Nothing(Option<()>, Option<Marker>, [u8; 0], Empty),
    Nested(Option<Option<Option<u8>>>),
    Json(Option<Value>),
    Address(IpAddr, SocketAddr),
    Time(Duration),
    Newtype(Id),
    Outcome(Result<Box<Any>, String>),
    List(Vec<Any>, VecDeque<u8>),
    Pairs(BTreeMap<(u8, String), Any>),
    Hashed(Hashed),
    OtherHashes(Box<OtherHashes>),
    Local(DateTime<Local>),
    Omitting(Omitting),
    Internal(Box<Internal>),
    Adjacent(Box<Adjacent>),
    Untagged(Untagged),
    Flat(Box<Flat>),
    /// `serde` can't read these numbers inside tagged enums, so they occur only at the top.
    Wide(i128, u128),
    Scopes(Scopes),
    /// The named encoding can't hold these two.
    Size(Size),
    Blob(#[serde(serialize_with = "as_bytes")] Vec<u8>),
}

/// Its readable form is rounded, and so is the `Debug` of a `ByteSize`.
#[derive(Clone, Serialize, Deserialize)]
struct Size(ByteSize);

impl Debug for Size {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.as_u64().fmt(f)
    }
}

fn as_bytes<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_bytes(bytes)
}

/// Its readable form is one text in the order of the hash set, and its compact form is a list.
#[derive(Clone)]
struct Scopes(HashSet<String>);

impl Debug for Scopes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        BTreeSet::from_iter(&self.0).fmt(f)
    }
}

impl Serialize for Scopes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            Vec::from_iter(self.0.iter().cloned()).join(" ").serialize(serializer)
        } else {
            self.0.serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Scopes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            Ok(Self(String::deserialize(deserializer)?.split_whitespace().map(String::from).collect()))
        } else {
            HashSet::deserialize(deserializer).map(Self)
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Marker;

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Empty {}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Id(u64);

#[derive(Clone, Serialize, Deserialize)]
struct Hashed(HashMap<u64, HashSet<i8>>);

impl Debug for Hashed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        BTreeMap::from_iter(self.0.iter().map(|(key, set)| (key, BTreeSet::from_iter(set)))).fmt(f)
    }
}

#[derive(Clone, Serialize, Deserialize)]
struct OtherHashes {
    brown: hashbrown::HashMap<u8, hashbrown::HashSet<u8>>,
    a: ahash::AHashMap<u8, ahash::AHashSet<u8>>,
    fx: rustc_hash::FxHashMap<u8, rustc_hash::FxHashSet<u8>>,
    index: indexmap::IndexMap<u8, indexmap::IndexSet<u8>>,
}

impl Debug for OtherHashes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fn sorted<'a, S: IntoIterator<Item = &'a u8>>(map: impl IntoIterator<Item = (&'a u8, S)>) -> impl Debug {
            BTreeMap::from_iter(map.into_iter().map(|(key, set)| (*key, BTreeSet::from_iter(set.into_iter().copied()))))
        }
        (sorted(&self.brown), sorted(&self.a), sorted(&self.fx), &self.index).fmt(f)
    }
}

/// Like a local time on servers in different zones, its readable form has another offset after each reading.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct LocalHour {
    hour: u64,
    offset: u64,
}

impl Serialize for LocalHour {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let offset = if serializer.is_human_readable() { self.offset } else { 0 };
        format!("{}+{offset}", self.hour + offset).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for LocalHour {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        static READINGS: AtomicU64 = AtomicU64::new(1);
        let numbers = Vec::from_iter(String::deserialize(deserializer)?.split('+').flat_map(str::parse::<u64>));
        Ok(Self { hour: numbers[0] - numbers[1], offset: READINGS.fetch_add(1, Ordering::Relaxed) })
    }
}

/// Has such a time as a value and as a key, in a tagged enum and a flattened struct.
#[derive(Clone, Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Booking {
    Once {
        at: LocalHour,
    },
    Series {
        first: LocalHour,
        #[serde(flatten)]
        others: BTreeMap<LocalHour, Any>,
    },
}

/// Only commands may have another form on each server.
#[derive(Clone, Serialize, Deserialize)]
enum Command {
    Keep(Any),
    Mark(LocalHour),
    Book(Booking),
}

impl Command {
    /// Returns the value that the state keeps.
    fn kept(self) -> Any {
        match self {
            Self::Keep(value) => value,
            Self::Mark(at) | Self::Book(Booking::Once { at }) => Any::Up(at.hour),
            Self::Book(Booking::Series { first, others }) => {
                let pair = |(at, value): (LocalHour, Any)| ((first.hour as u8, at.hour.to_string()), value);
                Any::Pairs(others.into_iter().map(pair).collect())
            }
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Omitting {
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_forced: bool,
    #[serde(default, skip_serializing_if = "Option::is_none", alias = "on")]
    is_enabled: Option<bool>,
    #[serde(default, skip_serializing_if = "Vec::is_empty", rename = "any name")]
    items: Vec<u8>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Internal {
    Unit,
    Newtype(Omitting),
    Patch {
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "present")]
        name: Option<Option<String>>,
    },
    Fields {
        inner: Any,
        limit: Option<Option<u64>>,
    },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "t", content = "c")]
enum Adjacent {
    Unit,
    Pair(Any, Option<Value>),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
enum Untagged {
    Number(i64),
    Address { address: IpAddr },
    List(Vec<Option<Option<u8>>>),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Flat {
    inner: Any,
    #[serde(flatten)]
    known: Omitting,
    #[serde(flatten)]
    others: BTreeMap<String, Value>,
}

fn present<'de, D: Deserializer<'de>>(field: D) -> Result<Option<Option<String>>, D::Error> {
    Option::deserialize(field).map(Some)
}

fn number(dice: &mut Random) -> u64 {
    let bits = dice.bits();
    dice.choose(&[0, 1, 2, 255, u64::MAX, bits])
}

fn maybe<T>(dice: &mut Random, make: impl FnOnce(&mut Random) -> T) -> Option<T> {
    (!dice.one_in(3)).then(|| make(dice))
}

fn some<T, C: FromIterator<T>>(dice: &mut Random, mut make: impl FnMut(&mut Random) -> T) -> C {
    (0..dice.below(4)).map(|_| make(dice)).collect()
}

fn text(dice: &mut Random) -> String {
    dice.choose(&["", "None", "a\n\"b\"", "🦀", "127.0.0.1"]).into()
}

fn json(dice: &mut Random) -> Value {
    let number = number(dice);
    dice.choose(&[
        Value::Null,
        json!(number),
        json!(-1),
        json!(1.0),
        json!([null, [], {}]),
        json!({"b": null, "a": [1]}),
    ])
}

fn address(dice: &mut Random) -> IpAddr {
    if dice.one_in(2) {
        [192, 0, 2, number(dice) as u8].into()
    } else {
        Ipv6Addr::from(u128::from(number(dice))).into()
    }
}

fn omitting(dice: &mut Random) -> Omitting {
    let items = some(dice, |dice| number(dice) as u8);
    Omitting { is_forced: dice.one_in(2), is_enabled: maybe(dice, |dice| dice.one_in(2)), items }
}

fn sets<S: FromIterator<u8>, M: FromIterator<(u8, S)>>(dice: &mut Random) -> M {
    some(dice, |dice| (dice.bits() as u8, (0..dice.below(20)).map(|_| dice.bits() as u8).collect()))
}

fn leaf(dice: &mut Random) -> Any {
    let float = dice.choose(&[0.0, -0.0, 0.1, f64::NAN, f64::INFINITY, f64::MIN_POSITIVE]);
    let scoped = SocketAddrV6::new(Ipv6Addr::LOCALHOST, 80, 0, dice.below(2) as u32);
    match dice.below(19) {
        0 => Any::Unit,
        1 => Any::Up(number(dice)),
        2 => Any::Down(number(dice)),
        3 => Any::Small(dice.one_in(2), number(dice) as u8, number(dice) as i16, dice.choose(&['a', '\0', '🦀'])),
        4 => Any::Floats(float as f32, float),
        5 => Any::Text(text(dice)),
        6 => Any::Bytes(text(dice).into()),
        7 => Any::Nothing(maybe(dice, |_| ()), maybe(dice, |_| Marker), [], Empty {}),
        8 => Any::Nested(maybe(dice, |dice| maybe(dice, |dice| maybe(dice, |_| 0)))),
        9 => Any::Json(maybe(dice, json)),
        10 => Any::Address(address(dice), scoped.into()),
        11 => Any::Time(Duration::from_nanos(number(dice))),
        12 => Any::Newtype(Id(number(dice))),
        13 => Any::Hashed(Hashed(some(dice, |dice| (number(dice), some(dice, |dice| dice.bits() as i8))))),
        14 => Any::Omitting(omitting(dice)),
        15 => Any::Scopes(Scopes(some(dice, |dice| dice.below(99).to_string()))),
        16 => {
            Any::OtherHashes(OtherHashes { brown: sets(dice), a: sets(dice), fx: sets(dice), index: sets(dice) }.into())
        }
        17 => Any::Local(DateTime::from_timestamp(dice.below(1 << 31) as i64, 0).expect("before 2039").into()),
        _ => Any::Untagged(match dice.below(3) {
            0 => Untagged::Number(number(dice) as i64),
            1 => Untagged::Address { address: address(dice) },
            _ => Untagged::List(some(dice, |dice| maybe(dice, |dice| maybe(dice, |_| 1)))),
        }),
    }
}

fn any(dice: &mut Random, depth: u64) -> Any {
    let inner = |dice: &mut Random| any(dice, depth - 1);
    match if depth == 0 { u64::MAX } else { dice.below(10) } {
        0 => Any::Outcome(maybe(dice, inner).map(Box::new).ok_or_else(String::new)),
        1 => Any::List(some(dice, inner), some(dice, |dice| number(dice) as u8)),
        2 => Any::Pairs(some(dice, |dice| ((number(dice) as u8, text(dice)), inner(dice)))),
        // With `Some(None)`, this patch fits beside no other nested option. `encoding/tests.rs` has that case.
        8 => Any::Internal(Box::new(Internal::Patch { name: maybe(dice, |dice| Some(text(dice))) })),
        3 | 4 => {
            let limit = maybe(dice, |dice| maybe(dice, number));
            Any::Internal(Box::new(Internal::Fields { inner: inner(dice), limit }))
        }
        5 => Any::Internal(Box::new(maybe(dice, omitting).map_or(Internal::Unit, Internal::Newtype))),
        6 => {
            let pair = maybe(dice, |dice| Adjacent::Pair(inner(dice), maybe(dice, json)));
            Any::Adjacent(Box::new(pair.unwrap_or(Adjacent::Unit)))
        }
        7 => {
            let others = some(dice, |dice| (text(dice), json(dice)));
            Any::Flat(Box::new(Flat { inner: inner(dice), known: omitting(dice), others }))
        }
        _ => leaf(dice),
    }
}

/// It keeps each command, and answers with it.
#[derive(Default, Debug, Serialize, Deserialize)]
struct Echo<const VERSION: u32 = 0>(Vec<Any>);

impl<const VERSION: u32> StateMachine for Echo<VERSION> {
    type Command = Command;
    type Answer = Any;

    const VERSION: u32 = VERSION;

    fn apply(&mut self, command: Command, _: At) -> Any {
        let value = command.kept();
        self.0.push(value.clone());
        value
    }
}

fn create(folder: &Folder, name: &str, size: u64) -> String {
    let key = |id| raftarium::key(folder.join(format!("{name}{id}")), id, free_address().into(), "").expect("a folder");
    Vec::from_iter((1..=size).map(key)).join("\n")
}

fn open<M: StateMachine>(folder: &Folder, name: &str, election_timeout: Duration) -> Raft<M> {
    Raft::options().call_timeout(LIMIT).election_timeout(election_timeout).open(folder.join(name)).expect("it starts")
}

fn state<const VERSION: u32>(server: &Raft<Echo<VERSION>>) -> String {
    server.read(|echo, _| format!("{:?}", echo.0)).wait().expect("it serves")
}

/// Returns a value that has an exact compact form. A state with a size must be stored in that form as a whole.
fn compact(dice: &mut Random) -> Any {
    match dice.below(6) {
        0 | 1 => Any::Size(Size(ByteSize(number(dice)))),
        2 => Any::Blob(some(dice, |dice| number(dice) as u8)),
        3 => Any::Address(address(dice), SocketAddr::new(address(dice), 80)),
        4 => Any::Scopes(Scopes(some(dice, |dice| dice.below(99).to_string()))),
        _ => Any::Hashed(Hashed(some(dice, |dice| (number(dice), some(dice, |dice| dice.bits() as i8))))),
    }
}

fn commands(seed: u64) -> Vec<Command> {
    let dice = &mut Random::new(seed);
    let count = dice.choose(&[1, 2, 200]);
    if seed % 3 == 1 {
        return (0..count).map(|_| Command::Keep(compact(dice))).collect();
    }

    let value = |dice: &mut Random| {
        let depth = dice.below(4);
        if dice.one_in(20) { Any::Wide(i128::MIN, u128::from(number(dice)) << 64) } else { any(dice, depth) }
    };
    let moment = |dice: &mut Random| LocalHour { hour: dice.below(24), offset: 0 };
    let series = Booking::Series { first: moment(dice), others: [(moment(dice), any(dice, 2))].into() };
    let times = [Command::Mark(moment(dice)), Command::Book(Booking::Once { at: moment(dice) }), Command::Book(series)];
    (0..count).map(|_| Command::Keep(value(dice))).chain(times).collect()
}

fn values_come_back_equal(part: Part) {
    for seed in part.seeds(0..30, 6) {
        let replay = format!("RAFTARIUM_SEEDS={seed}..{} cargo test -p raftarium --test service values::", seed + 1);
        let (commands, folder) = (commands(seed), Folder::new("values"));
        let values = Vec::from_iter(commands.iter().cloned().map(Command::kept));
        let (expected, lines) = (format!("{values:?}"), create(&folder, "S", 2));
        ["S1", "S2"].iter().for_each(|name| raftarium::create(folder.join(name), &lines).expect("a new server"));

        // The answers of the leader travel to the follower as bytes.
        let usual = Duration::from_millis(300);
        let [leader, follower] = ["S1", "S2"].map(|name| open::<Echo>(&folder, name, usual));
        leader.hand_over(Some(1)).wait().expect("both run");
        for (command, value) in commands.into_iter().zip(&values) {
            assert_eq!(format!("{:?}", follower.apply(command).wait()), format!("Ok({value:?})"), "{replay}");
        }
        assert_eq!(state(&follower), expected, "{replay}");

        // A start compares the commands in the log, which must not refuse a command of the same program.
        crate::crash(&follower, &folder.join("S2"));
        let follower = open::<Echo>(&folder, "S2", usual);
        assert_eq!(state(&follower), expected, "{replay}");

        [&leader, &follower].iter().for_each(|server| _ = server.snapshot().wait().expect(&replay));
        follower.stop().wait().expect("it stops");
        let follower = open::<Echo>(&folder, "S2", usual);
        assert_eq!(state(&follower), expected, "{replay}");
        assert_eq!(leader.compare().wait().map(|changed| changed.agreement), Ok(Agreement::Same), "{replay}");

        let backup = leader.backup().wait().expect(&replay);
        raftarium::restore::<Echo>(folder.join("R1"), &create(&folder, "R", 1), &backup).expect(&replay);
        let restored = open::<Echo>(&folder, "R1", Duration::from_millis(20));
        assert_eq!(state(&restored), expected, "{replay}");
        [restored, follower].iter().for_each(|server| server.stop().wait().expect("it stops"));

        // The next version meets the values in the log of S1, and in the snapshot of S2.
        crate::crash(&leader, &folder.join("S1"));
        let upgraded = ["S1", "S2"].map(|name| open::<Echo<1>>(&folder, name, usual));
        for server in &upgraded {
            wait_for("the cluster switches", || server.status().wait().expect("it runs").version == 1);
            assert_eq!(state(server), expected, "{replay}");
        }
        upgraded.iter().for_each(|server| server.stop().wait().expect("it stops"));
    }
}
test_in_two_parts!(values_come_back_equal);

#[test]
fn a_value_that_cannot_come_back_is_refused_with_the_cause() {
    let folder = Folder::new("refused");
    raftarium::create(folder.join("S1"), &create(&folder, "S", 1)).expect("a new server");
    let server = open::<Echo>(&folder, "S1", Duration::from_millis(20));

    let wide = Any::Internal(Box::new(Internal::Fields { inner: Any::Wide(-1, 1), limit: None }));
    let refusal = server.apply(Command::Keep(wide)).wait();
    assert!(matches!(&refusal, Err(Error::Refused(why)) if why.contains("i128")), "{refusal:?}");
    assert_eq!(state(&server), "[]");
    server.stop().wait().expect("it stops");
}

#[test]
fn a_state_whose_values_need_different_encodings_is_refused_with_the_field() {
    let folder = Folder::new("refused");
    raftarium::create(folder.join("S1"), &create(&folder, "S", 1)).expect("a new server");
    let server = open::<Echo>(&folder, "S1", Duration::from_millis(20));

    // The address needs its readable form here, and the size needs its compact form.
    let address = Any::Untagged(Untagged::Address { address: [192, 0, 2, 1].into() });
    for value in [address, Any::Size(Size(ByteSize::gb(5)))] {
        server.apply(Command::Keep(value)).wait().expect("each value fits into an encoding");
    }
    let refusal = server.snapshot().wait().expect_err("no encoding has both values").to_string();
    for words in ["[…]::Size` comes back changed", "With CBOR instead"] {
        assert!(refusal.contains(words), "{refusal}");
    }
    server.stop().wait().expect("it stops");
}
