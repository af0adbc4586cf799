//! The members of a [`Mistakes`](super::Mistakes) set, with the names and numbers under which they are stored.
//!
//! A stored set is a list of variants of [`Mistake`]. The rules that take a value continue this list, with one name for
//! each value. So a set of mistakes alone has the same form in all versions, and an older program refuses a changed rule
//! instead of ignoring it.

use super::{Comparison, Mistake, Persistent};

/// One difference from Raft's rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Mistake(Mistake),
    VotesToWin(usize),
    CopiesToCommit(usize),
    Compare(Comparison),
    Forget(Persistent),
}

/// Lists the changes that are not a [`Mistake`]. A macro is needed because serde wants names that live forever.
macro_rules! changes_with_quorums {
    ($($size:literal)*) => {
        &[
            ("voters-compare-length", Change::Compare(Comparison::Length)),
            ("voters-compare-last-term", Change::Compare(Comparison::LastTerm)),
            $(
                (concat!("votes-to-win-", $size), Change::VotesToWin($size)),
                (concat!("copies-to-commit-", $size), Change::CopiesToCommit($size)),
            )*
            ("restart-forgets-term", Change::Forget(Persistent::Term)),
            ("restart-forgets-vote", Change::Forget(Persistent::Vote)),
            ("restart-forgets-log", Change::Forget(Persistent::Log)),
        ]
    };
}

const WITH_VALUES: &[(&str, Change)] = changes_with_quorums!(1 2 3 4 5 6 7 8 9 10 11 12 13 14 15);

/// A change, as files and links store it.
#[derive(Clone, Copy)]
pub(super) struct Named {
    pub(super) change: Change,
    pub(super) name: &'static str,
    /// Binary formats store this number instead of the name.
    #[cfg_attr(not(feature = "serde"), expect(dead_code, reason = "only serde stores changes"))]
    number: u32,
}

impl Named {
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let mistakes = Mistake::ALL.into_iter().map(|mistake| (mistake.name(), Change::Mistake(mistake)));
        let changes = mistakes.chain(WITH_VALUES.iter().copied());
        changes.zip(0..).map(|((name, change), number)| Self { change, name, number })
    }

    pub(super) fn find(name: &str) -> Option<Self> {
        Self::all().find(|named| named.name == name)
    }
}

#[cfg(feature = "serde")]
mod stored {
    use core::fmt;

    use serde::de::{DeserializeSeed, EnumAccess, Error, IntoDeserializer, Unexpected, VariantAccess, Visitor};
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use super::{Mistake, Named};

    const ENUM: &str = "Mistake";

    impl Serialize for Named {
        fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            serializer.serialize_unit_variant(ENUM, self.number, self.name)
        }
    }

    impl<'de> Deserialize<'de> for Named {
        fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
            deserializer.deserialize_enum(ENUM, &[], Variant)
        }
    }

    /// Reads a variant without fields, by its name or its number.
    struct Variant;

    impl<'de> DeserializeSeed<'de> for Variant {
        type Value = Named;

        fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Named, D::Error> {
            deserializer.deserialize_identifier(self)
        }
    }

    impl<'de> Visitor<'de> for Variant {
        type Value = Named;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("the name of a mistake")
        }

        fn visit_enum<A: EnumAccess<'de>>(self, access: A) -> Result<Named, A::Error> {
            let (named, fields) = access.variant_seed(self)?;
            fields.unit_variant()?;
            Ok(named)
        }

        fn visit_u64<E: Error>(self, number: u64) -> Result<Named, E> {
            let named = Named::all().find(|named| u64::from(named.number) == number);
            named.ok_or_else(|| E::invalid_value(Unexpected::Unsigned(number), &self))
        }

        fn visit_str<E: Error>(self, name: &str) -> Result<Named, E> {
            if let Some(named) = Named::find(name) {
                return Ok(named);
            }

            // For an unknown name, the error of `Mistake` lists the valid names.
            let mistake = Mistake::deserialize(IntoDeserializer::<E>::into_deserializer(name))?;
            self.visit_u64(mistake as u64)
        }
    }
}

#[cfg(all(test, feature = "serde"))]
mod tests {
    use alloc::string::ToString;
    use alloc::vec::Vec;

    use super::*;
    use crate::lab::Mistakes;

    #[test]
    fn mistakes_alone_are_stored_as_a_plain_list() {
        let list = Vec::from(Mistake::ALL);
        let set = Mistakes::from(list.clone());

        assert_eq!(postcard::to_vec(&set).unwrap(), postcard::to_vec(&list).unwrap());
        assert_eq!(serde_json::to_string(&set).unwrap(), serde_json::to_string(&list).unwrap());
    }

    #[test]
    fn every_pair_of_changes_is_read_back() {
        for first in Named::all() {
            let single = Mistakes::NONE.with_name(first.name).unwrap();
            assert_eq!(Vec::from_iter(single.names()), [first.name]);

            for second in Named::all() {
                let set = single.with_name(second.name).unwrap();
                assert_eq!(postcard::from_bytes::<Mistakes>(&postcard::to_vec(&set).unwrap()).unwrap(), set);
                assert_eq!(serde_json::from_str::<Mistakes>(&serde_json::to_string(&set).unwrap()).unwrap(), set);
            }
        }
    }

    #[test]
    fn the_stored_numbers_of_changed_rules_stay() {
        let set = Mistakes::NONE.with_comparison(Comparison::Length).with_votes_to_win(1).with_copies_to_commit(15);
        assert_eq!(postcard::to_vec(&set).unwrap(), [3, 45, 47, 76]);

        let forgetful = Persistent::ALL.into_iter().fold(Mistakes::NONE, Mistakes::forgetting);
        assert_eq!(postcard::to_vec(&forgetful).unwrap(), [3, 77, 78, 79]);
    }

    #[test]
    fn an_unknown_change_is_refused() {
        let error = serde_json::from_str::<Mistakes>(r#"["votes-to-win-16"]"#).unwrap_err().to_string();
        assert!(error.contains("votes-to-win-16") && error.contains("commit-earlier-terms"), "{error}");
        assert!(postcard::from_bytes::<Mistakes>(&[1, 80]).is_err());
    }
}
