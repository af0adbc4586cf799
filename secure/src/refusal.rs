//! Why something was refused.

/// Why a connection or a record was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Refusal {
    /// The bytes are no greeting of this protocol.
    #[error("the bytes are no greeting of this protocol")]
    Malformed,
    /// The other side belongs to another cluster.
    #[error("the other side belongs to cluster {given:#x}")]
    OtherCluster {
        /// Its cluster.
        given: u128,
    },
    /// The greeting is for another party.
    #[error("the greeting is for party {given}")]
    NotForUs {
        /// The party that it is for.
        given: u64,
    },
    /// No key is known for this party.
    #[error("no key is known for party {id}")]
    UnknownParty {
        /// The party.
        id: u64,
    },
    /// The party does not have a key that belongs to its number.
    #[error("the other side has no key of party {id}")]
    WrongKey {
        /// The number that it claims.
        id: u64,
    },
    /// The record was changed on the way, or made up.
    #[error("the record was changed on the way, or made up")]
    Forged,
    /// The record arrived before, or is much older than the latest one.
    #[error("the record arrived before, or is too old")]
    Repeated,
    /// An earlier record of the stream has not arrived.
    #[error("an earlier record has not arrived")]
    Gap,
    /// The data is too long for one record.
    #[error("the data has {given} bytes, but a record has at most {max}")]
    TooLong {
        /// The length.
        given: usize,
        /// The longest length.
        max: usize,
    },
    /// The channel has carried as many records as its keys allow. Open a new one.
    #[error("the channel has carried too many records; open a new one")]
    WornOut,
}
