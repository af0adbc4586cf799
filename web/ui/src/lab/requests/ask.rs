//! The choices in the form for client requests.

use raftarium_sim::{Op, ReadBy, Retries};

/// The operations to choose from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum OpChoice {
    #[default]
    Put,
    Get,
    Delete,
    CompareAndSet,
    Increment,
    ReadIndex,
    ReadLease,
    ReadNothing,
}

impl OpChoice {
    /// All operations, in display order.
    pub(crate) const ALL: [Self; 8] = [
        Self::Put,
        Self::Get,
        Self::Delete,
        Self::CompareAndSet,
        Self::Increment,
        Self::ReadIndex,
        Self::ReadLease,
        Self::ReadNothing,
    ];

    /// Returns the name.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Put => "Write",
            Self::Get => "Read",
            Self::Delete => "Delete",
            Self::CompareAndSet => "Change",
            Self::Increment => "Increase",
            Self::ReadIndex => "Read with ReadIndex",
            Self::ReadLease => "Read with a lease",
            Self::ReadNothing => "Read a local copy",
        }
    }

    /// Returns the description, a sentence.
    pub(crate) const fn says(self) -> &'static str {
        match self {
            Self::Put => "Writes a value, through the log.",
            Self::Get => "Reads a value, through the log.",
            Self::Delete => "Deletes a value, through the log.",
            Self::CompareAndSet => "Compare and set: writes a value if the key has the expected one.",
            Self::Increment => "Adds to a number. A missing value counts as 0.",
            Self::ReadIndex => "The leader confirms that it still leads, and then reads (ReadIndex).",
            Self::ReadLease => "A leader with a lease reads at once, relying on the clocks.",
            Self::ReadNothing => "The server reads its own data, which may be old.",
        }
    }

    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|asked| asked.name() == name)
    }

    /// Returns the word between the key and the value. `None` if the operation takes no value.
    pub(crate) const fn between(self) -> Option<&'static str> {
        match self {
            Self::Put => Some("="),
            Self::CompareAndSet => Some("to"),
            Self::Increment => Some("by"),
            Self::Get | Self::Delete | Self::ReadIndex | Self::ReadLease | Self::ReadNothing => None,
        }
    }

    /// Returns the operation with the filled-in values.
    ///
    /// # Errors
    ///
    /// If the value of an increment is not a number. The error is a sentence.
    pub(crate) fn op(self, key: &str, expected: &str, value: &str) -> Result<Op, String> {
        let (key, value) = (key.to_owned(), value.to_owned());
        Ok(match self {
            Self::Put => Op::Put { key, value },
            Self::Get => Op::Get { key },
            Self::Delete => Op::Delete { key },
            Self::CompareAndSet => {
                let expected = (!expected.is_empty()).then(|| expected.to_owned());
                Op::CompareAndSet { key, expected, value }
            }
            Self::Increment => match value.trim().parse() {
                Ok(by) => Op::Increment { key, by },
                Err(_) => return Err(format!("“{value}” cannot be added. Enter a whole number of 64 bits.")),
            },
            Self::ReadIndex => Op::Read { key, by: ReadBy::Index },
            Self::ReadLease => Op::Read { key, by: ReadBy::Lease },
            Self::ReadNothing => Op::Read { key, by: ReadBy::Nothing },
        })
    }
}

/// The reactions of a client that gets no answer, with names and descriptions.
pub(crate) const RETRIES: [(Retries, &str, &str); 3] = [
    (Retries::Never, "give up", "The client stops waiting. The outcome is unknown."),
    (Retries::Plain, "retry", "The client sends the request again. It may take effect twice."),
    (Retries::Session, "retry without duplicates", "A session ensures that the request takes effect only once."),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_operation_is_found_by_its_name() {
        for asked in OpChoice::ALL {
            assert_eq!(OpChoice::from_name(asked.name()), Some(asked));
            assert!(asked.op("x", "1", "2").is_ok_and(|op| op.check().is_ok()), "{asked:?}");
        }
        assert_eq!(OpChoice::from_name("steal"), None);
    }

    #[test]
    fn an_empty_expectation_means_no_value_and_only_numbers_are_added() {
        let op = OpChoice::CompareAndSet.op("x", "", "2");
        assert_eq!(op, Ok(Op::CompareAndSet { key: "x".into(), expected: None, value: "2".into() }));
        assert_eq!(OpChoice::Increment.op("x", "", "-3"), Ok(Op::Increment { key: "x".into(), by: -3 }));
        assert!(OpChoice::Increment.op("x", "", "one").is_err_and(|error| error.contains("“one”")));
    }
}
