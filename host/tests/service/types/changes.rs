//! Changes of types, each with a conversion by hand that says what a value must become.

use std::collections::BTreeSet;
use std::fmt::Debug;

use raftarium_kit::Random;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

/// What an upgrade may do with a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Promise {
    Works,
    /// It keeps the value, or is refused with this name.
    NamesField(&'static str),
    /// Like `NamesField`, but only a comparison of the values notices the loss, so `migrate` must read the new type.
    NamesFieldAfterComparison(&'static str),
}

/// The values of all changes, either before or after the change.
pub(super) trait Side: Clone + Debug + Serialize + for<'de> Deserialize<'de> + Send + 'static {
    /// Returns the value that means the same. `None` if the type can't hold it.
    fn from_before(before: Before) -> Option<Self>;
}

impl Side for Before {
    fn from_before(before: Before) -> Option<Self> {
        Some(before)
    }
}

/// Defines plain types with all the usual traits.
macro_rules! types {
    ($($definition:item)*) => {
        $(#[derive(Clone, Debug, Serialize, Deserialize)] $definition)*
    };
}

macro_rules! changes {
    ($($name:ident: $before:ty => $after:ty, $promise:expr, |$dice:pat_param| $draw:expr, |$old:pat_param| $new:expr;)*) => {
        #[derive(Clone, Debug, Serialize, Deserialize)]
        pub(super) enum Before {
            $($name($before),)*
        }

        #[derive(Clone, Debug, Serialize, Deserialize)]
        pub(super) enum After {
            $($name($after),)*
        }

        impl Side for After {
            fn from_before(before: Before) -> Option<Self> {
                match before {
                    $(Before::$name($old) => $new.map(Self::$name),)*
                }
            }
        }

        pub(super) const CHANGES: &[Change] = &[$(Change { promise: $promise, draw: |$dice| Before::$name($draw) },)*];
    };
}

#[derive(Clone, Copy)]
pub(super) struct Change {
    pub(super) promise: Promise,
    pub(super) draw: fn(&mut Random) -> Before,
}

types! {
    pub(super) struct Name { name: String }
    pub(super) struct WithPhone { #[serde(default = "three")] retries: u8, name: String, phone: Option<String> }
    pub(super) struct Pair { first: u32, second: u32 }
    pub(super) struct Swapped { second: u32, first: u32 }
    pub(super) enum Phase { Open, Paid, Shipped(u8) }
    pub(super) enum MorePhases { Cancelled, Shipped(u8), Paid, Open }
    pub(super) struct Narrow { amount: u32, share: f32, count: u8 }
    pub(super) struct Wide { amount: i64, share: f64, count: u64 }
    pub(super) struct Amount<T> { amount: T }
    pub(super) struct Mail { mail: Option<String> }
    pub(super) struct Email { email: Option<String> }
    pub(super) struct Aliased { #[serde(alias = "mail")] email: Option<String> }
    pub(super) struct Dropping { first: u32, #[serde(default, skip_serializing)] #[expect(dead_code, reason = "it only drops the field")] second: IgnoredAny }
    pub(super) struct First { first: u32 }
    pub(super) struct Required { name: String, country: String }
    pub(super) enum FewerPhases { Open, Shipped(u8) }
    pub(super) enum OtherPhases { Open, Shipped(u8), #[serde(other)] Unknown }
    pub(super) enum AliasedPhases { Open, #[serde(alias = "Paid")] Settled }
    pub(super) struct Flat<T> { title: u8, #[serde(flatten)] rest: T }
    pub(super) struct Note { remark: Option<String> }
    pub(super) struct Comment { comment: Option<String> }
    pub(super) enum Parcel { Shipped { note: Option<u8> }, Returned { note: Option<u8> } }
    pub(super) enum WithCoupon { Shipped { coupon: Option<u8> }, Returned { note: Option<u8> } }
}

const fn three() -> u8 {
    3
}

fn text(dice: &mut Random) -> String {
    dice.choose(&["a", "a@example.org", "🦀"]).into()
}

fn pair(dice: &mut Random) -> Pair {
    Pair { first: dice.bits() as u32, second: 1 + dice.below(9) as u32 }
}

fn phase(dice: &mut Random) -> Phase {
    dice.choose(&[Phase::Open, Phase::Paid, Phase::Shipped(1)])
}

/// Returns a value that only the later type can hold.
pub(super) fn with_phone() -> After {
    After::AddedFields(WithPhone { retries: 3, name: "a".into(), phone: Some("555".into()) })
}

use Promise::{NamesField, NamesFieldAfterComparison, Works};

changes! {
    AddedFields: Name => WithPhone, Works,
        |dice| Name { name: text(dice) },
        |Name { name }| Some(WithPhone { retries: 3, name, phone: None });
    ReorderedFields: Pair => Swapped, Works,
        |dice| pair(dice),
        |Pair { first, second }| Some(Swapped { second, first });
    AddedAndReorderedVariants: Phase => MorePhases, Works,
        |dice| phase(dice),
        |phase| Some(match phase {
            Phase::Open => MorePhases::Open,
            Phase::Paid => MorePhases::Paid,
            Phase::Shipped(parcels) => MorePhases::Shipped(parcels),
        });
    WidenedNumbers: Narrow => Wide, Works,
        |dice| Narrow { amount: dice.bits() as u32, share: dice.choose(&[0.1, -2.0]), count: dice.bits() as u8 },
        |Narrow { amount, share, count }| Some(Wide { amount: amount.into(), share: share.into(), count: count.into() });
    MadeOptional: Amount<u8> => Amount<Option<u8>>, Works,
        |dice| Amount { amount: dice.bits() as u8 },
        |Amount { amount }| Some(Amount { amount: Some(amount) });

    AddedSign: Amount<u64> => Amount<i64>, NamesField("amount"),
        |dice| Amount { amount: dice.choose(&[100, u64::MAX]) },
        |Amount { amount }| amount.try_into().ok().map(|amount| Amount { amount });
    NarrowedInteger: Amount<i32> => Amount<u8>, NamesField("amount"),
        |dice| Amount { amount: dice.choose(&[-1, 7, 300]) },
        |Amount { amount }| amount.try_into().ok().map(|amount| Amount { amount });
    NumberToText: Amount<u8> => Amount<String>, NamesField("amount"),
        |_| Amount { amount: 49 },
        |_| None;
    RenamedField: Mail => Email, NamesField("mail"),
        |dice| Mail { mail: Some(text(dice)) },
        |Mail { mail }| Some(Email { email: mail });
    RenamedWithAlias: Mail => Aliased, NamesField("mail"),
        |dice| Mail { mail: Some(text(dice)) },
        |Mail { mail }| Some(Aliased { email: mail });
    RemovedField: Pair => First, NamesField("second"),
        |dice| pair(dice),
        |_| None;
    DroppedOnPurpose: Pair => Dropping, NamesField("second"),
        |dice| pair(dice),
        |Pair { first, .. }| Some(Dropping { first, second: IgnoredAny });
    AddedWithoutDefault: Name => Required, NamesField("country"),
        |dice| Name { name: text(dice) },
        |_| None;
    RemovedVariant: Phase => FewerPhases, NamesField("Paid"),
        |_| Phase::Paid,
        |_| None;
    RenamedVariantWithAlias: Phase => AliasedPhases, NamesField("Paid"),
        |_| Phase::Paid,
        |_| Some(AliasedPhases::Settled);
    RenamedInFlattened: Flat<Note> => Flat<Comment>, NamesField("remark"),
        |dice| Flat { title: 1, rest: Note { remark: Some(text(dice)) } },
        |Flat { title, rest }| Some(Flat { title, rest: Comment { comment: rest.remark } });
    RemovedFromOneVariant: Vec<Parcel> => Vec<WithCoupon>, NamesField("note"),
        |_| vec![Parcel::Shipped { note: Some(1) }, Parcel::Returned { note: Some(2) }],
        |_| None;

    NarrowedFloat: Amount<f64> => Amount<f32>, NamesFieldAfterComparison("amount"),
        |dice| Amount { amount: dice.choose(&[0.5, 0.1]) },
        |Amount { amount }| (f64::from(amount as f32) == amount).then_some(Amount { amount: amount as f32 });
    SwallowedVariant: Phase => OtherPhases, NamesFieldAfterComparison("Paid"),
        |_| Phase::Paid,
        |_| None;
    ListToSet: Amount<Vec<u8>> => Amount<BTreeSet<u8>>, NamesFieldAfterComparison("amount"),
        |_| Amount { amount: vec![1, 2, 2] },
        |_| None;
    FlattenedOption: Amount<Option<Option<u8>>> => Amount<Option<u8>>, NamesFieldAfterComparison("amount"),
        |_| Amount { amount: Some(None) },
        |_| None;
}
