//! The ways in which people write `migrate`.

use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use super::*;
use crate::machine::At;

/// Runs this `migrate` of a state of the type `$new` on a stored value. Returns the debug form of the new state.
macro_rules! migrated {
    ($stored:expr, $new:ty, |$old:ident| $migrate:expr) => {{
        #[derive(Default, Serialize, Deserialize)]
        struct Machine($new);

        impl StateMachine for Machine {
            type Command = ();
            type Answer = ();

            fn migrate($old: &mut Migration<'_>) -> Result<Self> {
                Ok(Self($migrate))
            }

            fn apply(&mut self, (): (), _: At) {}
        }

        let mut bytes = vec![];
        Encoding::Named.put(&Readable($stored), &mut bytes).expect("memory takes any length");
        Migration::run::<Machine>(0, Encoding::Named, &mut &bytes[..])
            .and_then(|(machine, doubts)| doubts.settle(&machine, &bytes).map(|()| format!("{:?}", machine.0)))
    }};
}

#[derive(Serialize)]
struct Counter {
    sum: u64,
}

#[derive(Serialize)]
struct Contact {
    name: &'static str,
    mail: Option<&'static str>,
}

const CONTACT: Contact = Contact { name: "a", mail: Some("a@example.org") };

#[track_caller]
fn assert_refused(result: Result<String, String>, field: &str) {
    assert!(result.as_ref().is_err_and(|why| why.contains(field)), "{result:?}");
}

#[test]
fn a_stand_in_gets_no_value_by_its_position() {
    #[derive(Deserialize)]
    struct OtherName {
        count: u64,
    }

    assert_refused(migrated!(Counter { sum: 7 }, u64, |old| old.read::<OtherName>()?.count), "count");
    assert_refused(migrated!(CONTACT, String, |old| old.read::<(String, Option<String>)>()?.0), "tuple");
}

#[test]
fn a_field_is_lost_even_if_another_variant_has_its_name() {
    macro_rules! with_attributes {
        ($(#[$attribute:meta])*) => {{
            #[derive(Serialize)]
            $(#[$attribute])*
            enum Before {
                Shipped { note: Option<u8> },
                Returned { note: Option<u8> },
            }
            #[derive(Debug, Serialize, Deserialize)]
            $(#[$attribute])*
            enum After {
                Shipped { coupon: Option<u8> },
                Returned { note: Option<u8> },
            }

            let migrate = |note| {
                let stored = [Before::Shipped { note }, Before::Returned { note: Some(2) }];
                migrated!(stored, Vec<After>, |old| old.read()?)
            };
            assert_refused(migrate(Some(1)), "note");
            assert_eq!(migrate(None), Ok("[Shipped { coupon: None }, Returned { note: Some(2) }]".into()));
        }};
    }

    with_attributes!();
    with_attributes!(#[serde(tag = "kind")]);
    with_attributes!(#[serde(tag = "kind", content = "content")]);
}

#[test]
fn a_stand_in_must_declare_the_field_that_it_drops() {
    #[derive(Deserialize)]
    struct Forgetful {
        name: String,
    }
    #[derive(Deserialize)]
    struct Deliberate {
        name: String,
        #[expect(dead_code, reason = "it only drops the field")]
        mail: IgnoredAny,
    }

    assert_refused(migrated!(CONTACT, String, |old| old.read::<Forgetful>()?.name), "`.mail`");
    assert_eq!(migrated!(CONTACT, String, |old| old.read::<Deliberate>()?.name), Ok("\"a\"".into()));
}

#[test]
fn a_type_of_the_new_state_gets_no_value_under_another_name() {
    #[derive(Debug, Serialize, Deserialize)]
    struct Reach {
        name: String,
        phone: Option<String>,
    }
    #[derive(Debug, Serialize, Deserialize)]
    struct Flat {
        #[serde(flatten)]
        inner: Reach,
    }

    // Another struct of the new state may well have a field of that name.
    #[derive(Debug, Default, Serialize, Deserialize)]
    struct Settings {
        mail: bool,
    }
    assert_refused(migrated!(vec![CONTACT], (Vec<Reach>, Settings), |old| (old.read()?, Settings::default())), "mail");
    assert_refused(migrated!([CONTACT], (Vec<Box<Flat>>, Settings), |old| (old.read()?, Settings::default())), "mail");
}

#[test]
fn a_stand_in_may_convert_a_tagged_enum() {
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "kind")]
    enum OldEvent {
        Login { from: String },
    }

    let events = vec![OldEvent::Login { from: "a".into() }];
    assert_eq!(migrated!(events, usize, |old| old.read::<Vec<OldEvent>>()?.len()), Ok("1".into()));
}

#[test]
fn migrate_may_remove_the_keys_of_maps() {
    let settings = serde_json::json!({"theme": "dark", "size": 1});
    let migrated = migrated!(settings, serde_json::Value, |old| old.read::<serde_json::Value>()?["size"].take());
    assert_eq!(migrated, Ok("Number(1)".into()));
}

#[test]
fn migrate_may_change_the_values_that_it_has_read_as_its_own_type() {
    assert_eq!(migrated!(vec![1, 2], Vec<u64>, |old| old.read::<Self>()?.0.split_off(1)), Ok("[2]".into()));
}

#[test]
fn a_stand_in_rounds_no_number() {
    assert_refused(migrated!([0.1_f64], f32, |old| old.read::<[f32; 1]>()?[0]), "`[0]`");
    assert_refused(migrated!([u64::MAX], f64, |old| old.read::<[f64; 1]>()?[0]), "`[0]`");
    assert_eq!(migrated!(0.5_f64, f32, |old| old.read()?), Ok("0.5".into()));
}
