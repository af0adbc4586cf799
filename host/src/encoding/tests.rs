//! Single values in the encodings, with their own types. `tests/service/types` has the changes of types.

#![expect(clippy::disallowed_types, reason = "services have hash maps")]

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fmt::Debug;
use std::net::{Ipv6Addr, SocketAddrV6};

use bytesize::ByteSize;
use serde_json::{Value, json};

use super::*;

fn encoded<T: Serialize + DeserializeOwned>(value: &T) -> Result<Vec<u8>, String> {
    encode(value, Oldest::WithNames, Readers::Current)
}

/// Reads a value as another version of the program does.
fn upgraded<T: Serialize + DeserializeOwned>(stored: &impl Serialize) -> Result<T, String> {
    decode(&encode_as(stored, Encoding::Named)?, Source::OtherVersion)
}

#[track_caller]
fn assert_comes_back<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: T) {
    for readers in [Readers::Current, Readers::AlsoEarlier] {
        let bytes = encode(&value, Oldest::WithNames, readers).expect("it can be stored");
        assert_eq!(Encoding::of(&bytes), Encoding::Named);
        assert_eq!(decode::<T>(&bytes, Source::SameVersion).as_ref(), Ok(&value));
    }
}

#[test]
fn numbers_come_back_at_their_limits() {
    assert_comes_back((u8::MAX, u16::MAX, u32::MAX, u64::MAX, u128::MAX, 1_u128 << 64));
    assert_comes_back((i8::MIN, i16::MIN, i32::MIN, i64::MIN, i128::MIN, i128::MAX, -1_i64));
}

#[test]
fn types_that_write_more_or_other_names_than_they_read_come_back() {
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(tag = "type")]
    struct WithTag {
        sum: u8,
    }
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(rename_all(serialize = "camelCase"))]
    struct ForBrowsers {
        first_name: String,
        last_name: Option<String>,
        phase: Phase,
    }
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(rename_all(serialize = "lowercase"))]
    enum Phase {
        Open,
        Paid,
    }

    assert_comes_back(WithTag { sum: 1 });
    assert_comes_back(ForBrowsers { first_name: "a".into(), last_name: Some("b".into()), phase: Phase::Paid });

    // Only positions connect these names, and another version may have changed the positions.
    assert_eq!(upgraded(&WithTag { sum: 1 }), Ok(WithTag { sum: 1 }));
    let stored = ForBrowsers { first_name: "a".into(), last_name: None, phase: Phase::Open };
    assert!(upgraded::<ForBrowsers>(&stored).is_err());
}

#[test]
fn both_readers_of_a_patch_get_their_inner_none() {
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Patch {
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "present")]
        name: Option<Option<String>>,
    }
    fn present<'de, D: serde::Deserializer<'de>>(field: D) -> Result<Option<Option<String>>, D::Error> {
        Option::deserialize(field).map(Some)
    }

    for name in [None, Some(None), Some(Some("a".to_owned()))] {
        assert_comes_back(name.clone());
        assert_comes_back(Patch { name });
    }
}

#[test]
fn hash_maps_come_back_in_any_order() {
    #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
    #[serde(from = "Vec<u8>", into = "Vec<u8>")]
    struct Set(HashSet<u8>);
    impl From<Set> for Vec<u8> {
        fn from(set: Set) -> Self {
            set.0.into_iter().collect()
        }
    }
    impl From<Vec<u8>> for Set {
        fn from(list: Vec<u8>) -> Self {
            Self(list.into_iter().collect())
        }
    }

    assert_comes_back(Set((0..50).collect()));
    assert_comes_back(HashMap::<u64, Result<u8, String>>::from_iter(
        (0..30_000).map(|key| (key, if key % 2 == 0 { Ok(1) } else { Err(key.to_string()) })),
    ));
}

#[test]
fn a_recursive_type_may_be_deeper_than_json() {
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Link(Option<(u8, Box<Link>)>);

    assert_comes_back((0..300).fold(Link(None), |rest, _| Link(Some((1, rest.into())))));
    let deep = (0..300).fold(Value::Null, |inner, _| Value::Array(vec![inner]));
    assert!(encoded(&deep).is_err_and(|why| why.contains("more than 256 levels")));
}

#[test]
fn a_type_that_only_wraps_itself_refuses_another_value() {
    #[derive(Debug, Serialize, Deserialize)]
    struct Chain(Option<Box<Chain>>);

    assert!(upgraded::<Chain>(&7_u8).is_err_and(|why| why.contains("more than 256 levels")));
}

#[test]
fn a_value_may_have_more_names_than_there_are_tags() {
    struct Wide(Vec<&'static str>);
    impl Serialize for Wide {
        fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            use serde::ser::SerializeStruct as _;
            let mut fields = serializer.serialize_struct("Wide", self.0.len())?;
            self.0.iter().try_for_each(|name| fields.serialize_field(name, name))?;
            fields.end()
        }
    }

    let wide = Wide((0..600).map(|number| &*number.to_string().leak()).collect());
    let mut bytes = vec![];
    Encoding::Named.put(&[&wide, &wide], &mut bytes).expect("memory takes any length");
    let (read, _) = Encoding::Named.take_stand_in::<Vec<BTreeMap<String, String>>>(&mut &bytes[..]).expect("two maps");
    assert!(read.iter().all(|map| map.len() == 600 && map.iter().all(|(name, value)| name == value)));
}

#[test]
fn bytes_and_repeated_names_cost_little() {
    #[derive(Clone, Serialize, Deserialize)]
    struct Line {
        a_rather_long_name: u32,
    }

    assert!(encoded(&vec![200_u8; 1 << 20]).expect("a list").len() < (1 << 20) + 100);
    assert!(encoded(&vec![Line { a_rather_long_name: 1 }; 1_000]).expect("a list").len() < 5 * 1_000 + 100);
}

#[test]
fn a_value_that_does_not_come_back_is_refused_with_its_field() {
    #[derive(Serialize, Deserialize)]
    struct OneWay {
        #[serde(skip_serializing)]
        #[expect(dead_code, reason = "it is never read back")]
        needed: u8,
    }
    #[derive(Serialize, Deserialize)]
    struct Reset {
        #[serde(skip_deserializing)]
        count: u8,
    }
    #[derive(Serialize, Deserialize)]
    struct Refilled {
        #[serde(default = "some", skip_serializing_if = "Option::is_none")]
        limit: Option<u8>,
    }
    const fn some() -> Option<u8> {
        Some(5)
    }
    #[derive(Serialize, Deserialize)]
    #[serde(untagged)]
    enum Id {
        User(UserId),
        Group(GroupId),
    }
    #[derive(Serialize, Deserialize)]
    struct UserId(u64);
    #[derive(Serialize, Deserialize)]
    struct GroupId(u64);
    #[derive(Serialize, Deserialize)]
    struct Owned {
        owner: Id,
    }

    for (result, why) in [
        (encoded(&[OneWay { needed: 1 }]), "in `[0]`, missing field `needed`"),
        (encoded(&BTreeMap::from([("a\n".to_owned(), Reset { count: 1 })])), "`[\"a\\n\"].count` loses its value `1`"),
        (encoded(&Refilled { limit: None }), "afterwards, `.limit` is `Some 5` instead of missing"),
        (encoded(&Owned { owner: Id::Group(GroupId(1)) }), "`.owner` comes back changed"),
        (encoded(&(ByteSize::gb(5), SocketAddrV6::new(Ipv6Addr::LOCALHOST, 80, 0, 7))), "`[0]` comes back changed"),
    ] {
        assert!(result.as_ref().is_err_and(|reason| reason.starts_with(why)), "{result:?}");
    }
}

#[test]
fn an_earlier_program_skips_only_the_new_fields_that_have_their_defaults() {
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    enum Before {
        Sell,
        Register { name: String },
    }
    #[derive(Serialize, Deserialize)]
    enum After {
        Sell {
            #[serde(default = "one")]
            count: u8,
        },
        Register {
            phone: Option<String>,
            #[serde(default)]
            name: String,
        },
    }
    const fn one() -> u8 {
        1
    }

    let read = |command| {
        let bytes = encode(&command, Oldest::WithNames, Readers::AlsoEarlier).expect("it can be stored");
        decode::<Before>(&bytes, Source::OtherVersion)
    };
    assert_eq!(read(After::Sell { count: 1 }), Ok(Before::Sell));
    assert_eq!(read(After::Register { phone: None, name: "".into() }), Ok(Before::Register { name: "".into() }));
    assert!(read(After::Sell { count: 0 }).is_err_and(|why| why.contains("count")));
    assert!(read(After::Register { phone: Some("1".into()), name: "".into() }).is_err_and(|why| why.contains("phone")));
}

/// Returns the encoding that a value gets, after checking that the value comes back.
fn chosen<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: T, oldest: Oldest) -> Option<Encoding> {
    let bytes = encode(&value, oldest, Readers::Current).ok()?;
    assert_eq!(decode::<T>(&bytes, Source::SameVersion), Ok(value));
    Some(Encoding::of(&bytes))
}

#[test]
fn a_value_that_the_named_encoding_would_change_gets_cbor_or_is_refused() {
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Blob(#[serde(serialize_with = "as_bytes")] Vec<u8>);
    fn as_bytes<S: serde::Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(bytes)
    }
    let (size, scoped) = (ByteSize(1_234_567), SocketAddrV6::new(Ipv6Addr::LOCALHOST, 80, 0, 7));

    assert_eq!(chosen((ByteSize::mib(1), scoped), Oldest::WithNames), Some(Encoding::Named));
    assert_eq!(chosen(size, Oldest::WithNames), Some(Encoding::Cbor));
    assert_eq!(chosen(Blob(vec![1, 2]), Oldest::WithNames), Some(Encoding::Cbor));
    assert_eq!(chosen((size, Some(None::<u8>)), Oldest::WithNames), None, "`postcard` would keep it, but has no names");
    assert_eq!(chosen((size, scoped), Oldest::WithNames), None, "the compact form of an address has no scope");
}

#[test]
fn a_value_with_only_declared_names_is_only_decoded() {
    #[derive(Deserialize)]
    enum Unwritable {
        Only {},
    }
    impl Serialize for Unwritable {
        fn serialize<S: serde::Serializer>(&self, _: S) -> Result<S::Ok, S::Error> {
            panic!("the value is written again")
        }
    }

    let bytes = encode_as(&json!({"Only": {}}), Encoding::Named).expect("a map");
    assert!(decode::<Unwritable>(&bytes, Source::SameVersion).is_ok());
}

#[test]
fn a_set_in_one_text_is_readable_in_any_order() {
    #[derive(Clone, Serialize, Deserialize)]
    #[serde(from = "String", into = "String")]
    struct Scopes(HashSet<String>);
    impl From<String> for Scopes {
        fn from(text: String) -> Self {
            Self(text.split(' ').map(String::from).collect())
        }
    }
    impl From<Scopes> for String {
        fn from(scopes: Scopes) -> Self {
            Vec::from_iter(scopes.0).join(" ")
        }
    }

    let bytes = encode_as(&("a b c d e f g h i j", Some(None::<u8>)), Encoding::Named).expect("a text");
    for source in [Source::SameVersion, Source::OtherVersion] {
        assert!(decode::<(Scopes, Option<Option<u8>>)>(&bytes, source).is_ok(), "{source:?}");
    }
}

#[test]
fn an_alias_hides_no_lost_field_inside_it() {
    #[derive(Serialize)]
    struct Before {
        contact: Mail,
    }
    #[derive(Debug, Serialize, Deserialize)]
    struct After<T> {
        #[serde(alias = "contact")]
        reach: T,
    }

    let stored = Before { contact: Mail { mail: Some("a".into()) } };
    assert!(upgraded::<After<Mail>>(&stored).is_ok_and(|after| after.reach.mail.is_some()));
    assert!(upgraded::<After<Email>>(&stored).is_err_and(|why| why.contains(".contact.mail")));
}

#[test]
fn earlier_releases_get_the_first_of_their_encodings_that_keeps_the_value() {
    assert_eq!(chosen((7_u64, "text".to_owned()), Oldest::WithExact), Some(Encoding::Postcard));
    assert_eq!(chosen(json!({"a": [1, null]}), Oldest::WithExact), Some(Encoding::Cbor));
    assert_eq!(chosen(*b"\xff\xff\xffCBOR\0", Oldest::WithExact), Some(Encoding::Cbor), "it looks like a prefix");
    assert_eq!(chosen(Some(Value::Null), Oldest::WithExact), Some(Encoding::Exact));
    assert_eq!(decode::<u8>(&[1, 2], Source::SameVersion), Err("1 bytes are left after it".into()));
}

#[test]
fn earlier_releases_read_no_value_from_a_later_encoding() {
    for encoding in [Encoding::Exact, Encoding::Named] {
        let bytes = encode_as(&1_u8, encoding).expect("a number");
        let after_prefix = bytes.strip_prefix(Encoding::Cbor.prefix()).expect("they take it for CBOR");
        assert!(ciborium::from_reader::<ciborium::Value, _>(after_prefix).is_err());
    }
}

#[derive(Serialize, Deserialize)]
struct Mail {
    mail: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
struct Email {
    email: Option<String>,
}

#[test]
fn only_a_field_without_a_value_may_disappear() {
    let read = |mail| upgraded::<Email>(&Mail { mail }).map(drop);
    assert_eq!(read(None), Ok(()));
    assert_eq!(read(Some("".into())), Err("`.mail` loses its value `\"\"`".into()));
}

#[test]
fn a_refusal_shows_the_value_that_has_come_back() {
    /// Like a local time, it converts itself to the zone of this machine when it is read.
    #[derive(Debug, Serialize, Deserialize)]
    #[serde(from = "String")]
    struct Local(String);
    impl From<String> for Local {
        fn from(text: String) -> Self {
            Self(text.replace("13:00+01:00", "12:00Z"))
        }
    }

    let stored = BTreeMap::from([("early", "08:00Z"), ("late", "13:00+01:00")]);
    let refusal = upgraded::<HashMap<String, Local>>(&stored).expect_err("another text");
    assert_eq!(refusal, r#"`["late"]` loses its value `"13:00+01:00"`, and has `"12:00Z"` instead"#);
}

#[test]
fn old_data_with_names_opens_as_before_but_warns_of_a_lost_field() {
    for encoding in [Encoding::Cbor, Encoding::Exact] {
        let bytes = encode_as(&Mail { mail: Some("a".into()) }, encoding).expect("a struct");
        let folder = raftarium_kit::Folder::new("warning");
        let log = std::fs::File::create(folder.join("log")).expect("our folder");

        let subscriber = tracing_subscriber::fmt().with_writer(log).finish();
        tracing::subscriber::with_default(subscriber, || {
            assert!(decode::<Mail>(&bytes, Source::OtherVersion).is_ok());
            assert!(decode::<Email>(&bytes, Source::OtherVersion).is_ok());
        });
        let log = std::fs::read_to_string(folder.join("log")).expect("text");
        assert!(log.lines().count() == 1 && log.contains("`mail`"), "{encoding:?}: {log}");
    }
}

/// Reads a value as a program with the same version does.
fn replayed<T: Serialize + DeserializeOwned>(stored: &impl Serialize) -> Result<T, String> {
    decode(&encode_as(stored, Encoding::Named)?, Source::SameVersion)
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "op")]
enum Tagged<T> {
    Empty,
    With { inner: T },
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Flat<T> {
    id: u8,
    #[serde(flatten)]
    rest: T,
}

/// Returns the results of reading `stored` as `T`: alone, in a tagged enum, in a flattened struct, and in both.
fn replayed_everywhere<T: Serialize + DeserializeOwned>(stored: &impl Serialize) -> [Result<T, String>; 4] {
    fn inner<T>(list: Vec<Tagged<T>>) -> T {
        list.into_iter()
            .find_map(|item| if let Tagged::With { inner } = item { Some(inner) } else { None })
            .expect("one")
    }
    let flat = || Flat { id: 1, rest: stored };
    [
        replayed(stored),
        replayed(&[Tagged::Empty, Tagged::With { inner: stored }]).map(inner),
        replayed::<Flat<T>>(&flat()).map(|flat| flat.rest),
        replayed::<Vec<Tagged<Flat<T>>>>(&[Tagged::With { inner: flat() }]).map(|list| inner(list).rest),
    ]
}

/// An hour that converts itself to the zone of this machine, which is UTC.
#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "String")]
struct Hour(String);

impl From<String> for Hour {
    fn from(text: String) -> Self {
        Self(text.replace("13+01", "12Z"))
    }
}

fn in_berlin() -> Hour {
    Hour("13+01".into())
}

#[test]
fn the_same_version_reads_values_and_keys_in_another_form() {
    for read in replayed_everywhere(&BTreeMap::from([(in_berlin(), Tagged::With { inner: in_berlin() })])) {
        assert_eq!(read, Ok(BTreeMap::from([(Hour("12Z".into()), Tagged::With { inner: Hour("12Z".into()) })])));
    }
}

#[test]
fn a_value_in_another_form_keeps_its_matching() {
    #[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
    #[serde(default, rename_all(serialize = "camelCase"))]
    struct ForBrowsers {
        starts_at: Hour,
    }
    /// It writes a field that it computes from the other one.
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(from = "Start")]
    struct Labelled {
        label: String,
        at: Hour,
    }
    #[derive(Deserialize)]
    struct Start {
        at: Hour,
    }
    impl From<Start> for Labelled {
        fn from(Start { at }: Start) -> Self {
            Self { label: format!("at {}", at.0), at }
        }
    }

    let here = || Hour("12Z".into());
    assert_eq!(replayed(&ForBrowsers { starts_at: in_berlin() }), Ok(ForBrowsers { starts_at: here() }));
    assert_eq!(replayed(&[Some(Some(in_berlin())), Some(None)]), Ok([Some(Some(here())), Some(None)]));
    for read in replayed_everywhere(&Labelled::from(Start { at: in_berlin() })) {
        assert_eq!(read, Ok(Labelled::from(Start { at: here() })));
    }
}

#[test]
fn the_same_version_loses_no_field_beside_a_value_in_another_form() {
    #[derive(Serialize)]
    struct Before {
        at: Hour,
        tip: Option<u8>,
    }
    #[derive(Debug, Serialize, Deserialize)]
    struct Renamed {
        at: Hour,
        #[serde(default)]
        bonus: u8,
    }
    #[derive(Debug, Serialize, Deserialize)]
    struct NeverRead {
        at: Hour,
        #[serde(skip_deserializing)]
        tip: u8,
    }

    let stored = |tip| Before { at: in_berlin(), tip };
    for read in replayed_everywhere::<Renamed>(&stored(Some(4))) {
        assert!(read.as_ref().is_err_and(|why| why.contains("tip") && why.contains("`4`")), "{read:?}");
    }
    for read in replayed_everywhere::<Renamed>(&stored(None)) {
        assert!(read.is_ok(), "{read:?}");
    }
    assert!(replayed::<NeverRead>(&stored(Some(4))).is_err_and(|why| why.contains("tip")));
}

#[test]
fn a_lost_field_counts_if_it_has_only_a_key_a_variant_or_an_inner_none() {
    #[derive(Serialize)]
    struct Before<T> {
        note: T,
    }
    #[track_caller]
    fn assert_is_lost(note: impl Serialize) {
        for read in replayed_everywhere::<Email>(&Before { note }) {
            assert!(read.as_ref().is_err_and(|why| why.contains("note")), "{read:?}");
        }
    }

    assert_is_lost(BTreeMap::from([("key", ())]));
    assert_is_lost(Ok::<(), ()>(()));
    assert_is_lost(Some(None::<u8>));
}

#[test]
fn the_same_version_loses_no_variant() {
    #[derive(Serialize)]
    enum Before {
        Paid,
    }
    #[derive(Debug, Serialize, Deserialize)]
    enum After {
        #[serde(other)]
        Unknown,
    }
    #[derive(Debug, Serialize, Deserialize)]
    #[serde(tag = "op")]
    enum AfterWithTag {
        #[serde(other)]
        Unknown,
    }

    for read in replayed_everywhere::<BTreeMap<String, After>>(&BTreeMap::from([("a", Before::Paid)])) {
        assert!(read.as_ref().is_err_and(|why| why.contains("Paid")), "{read:?}");
    }
    for read in replayed_everywhere::<BTreeMap<String, AfterWithTag>>(&BTreeMap::from([("a", Tagged::<u8>::Empty)])) {
        assert!(read.as_ref().is_err_and(|why| why.contains("Empty")), "{read:?}");
    }
    for read in replayed_everywhere::<AfterWithTag>(&Tagged::<u8>::Empty) {
        assert!(read.as_ref().is_err_and(|why| why.contains("Empty")), "{read:?}");
    }
    assert!(
        replayed::<(Flat<AfterWithTag>, Hour)>(&(Flat { id: 1, rest: AfterWithTag::Unknown }, in_berlin())).is_ok()
    );
}

#[test]
fn a_hand_written_type_may_pass_a_value_in_another_form_as_a_plain_str() {
    use serde::ser::{SerializeMap as _, SerializeStruct as _};

    #[derive(Debug, PartialEq, Deserialize)]
    struct Keys(BTreeMap<Hour, u8>);
    impl Serialize for Keys {
        fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            let mut map = serializer.serialize_map(None)?;
            self.0.iter().try_for_each(|(hour, count)| map.serialize_entry(hour.0.as_str(), count))?;
            map.end()
        }
    }
    /// With `LABEL`, it also writes a field that it never reads.
    #[derive(Debug, PartialEq, Deserialize)]
    struct Fields<const LABEL: bool> {
        at: Hour,
    }
    impl<const LABEL: bool> Serialize for Fields<LABEL> {
        fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            let mut fields = serializer.serialize_struct("Fields", 1 + usize::from(LABEL))?;
            fields.serialize_field("at", self.at.0.as_str())?;
            if LABEL {
                fields.serialize_field("label", self.at.0.as_str())?;
            }
            fields.end()
        }
    }

    // The longest keys need two bytes for their length.
    let keys = |hour: &str| Keys((0..=255).map(|count| (Hour(hour.repeat(256 - usize::from(count))), count)).collect());
    for read in replayed_everywhere(&keys("13+01")) {
        assert_eq!(read, Ok(keys("12Z")));
    }
    let behind_the_keys = (keys("13+01"), Flat { id: 1, rest: Mail { mail: Some("a".into()) } });
    assert!(replayed::<(Keys, Flat<Email>)>(&behind_the_keys).is_err_and(|why| why.contains("mail")));
    for read in replayed_everywhere(&Fields::<false> { at: in_berlin() }) {
        assert_eq!(read, Ok(Fields::<false> { at: Hour("12Z".into()) }));
    }
    assert!(replayed::<Flat<Fields<true>>>(&Flat { id: 1, rest: Fields::<true> { at: in_berlin() } }).is_ok());
}

#[test]
fn a_probe_hides_no_lost_field_of_a_flattened_struct() {
    #[derive(Debug, Serialize, Deserialize)]
    struct Stamped {
        #[serde(default = "std::time::SystemTime::now")]
        at: std::time::SystemTime,
    }
    #[derive(Debug, Serialize, Deserialize)]
    struct NotFlat {
        id: u8,
    }
    #[derive(Debug, Serialize, Deserialize)]
    #[serde(tag = "op")]
    enum Contact {
        Keeps { mail: String },
        Loses {},
    }

    let flat = |rest| Flat { id: 1, rest };
    let long_name = "mail".repeat(40);
    let contacts = [json!({"op": "Keeps", "mail": "a"}), json!({"op": "Loses", "mail": "b"})].map(flat);
    for read in [
        replayed::<Flat<Stamped>>(&flat(json!({"mail": "a"}))).map(drop),
        replayed::<NotFlat>(&flat(json!({"mail": "a"}))).map(drop),
        replayed::<Flat<Email>>(&flat(json!({long_name: "a"}))).map(drop),
        replayed::<Vec<Flat<Contact>>>(&contacts).map(drop),
    ] {
        assert!(read.as_ref().is_err_and(|why| why.contains("mail")), "{read:?}");
    }
}

#[test]
fn the_same_version_skips_a_marked_default_in_a_tagged_enum() {
    #[derive(Serialize, Deserialize)]
    struct Later {
        #[serde(default)]
        count: u8,
    }

    let read = |count| {
        let bytes = encode(&Tagged::With { inner: Later { count } }, Oldest::WithNames, Readers::AlsoEarlier)?;
        decode::<Tagged<Email>>(&bytes, Source::SameVersion).map(drop)
    };
    assert_eq!(read(0), Ok(()));
    assert_eq!(read(1), Err("`.inner.count` loses its value `1`".into()));
}
