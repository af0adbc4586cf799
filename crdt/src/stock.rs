//! A number that never goes below zero.

use raftarium_core::sorted::Sorted;

use crate::replica::{Id, Join};

/// A number that never goes below zero (a bounded counter). Each replica owns a share, and can give parts of it away.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Stock {
    /// The initial shares.
    shares: Sorted<Id, u64>,
    /// The amount that each replica has taken.
    taken: Sorted<Id, u64>,
    /// The amount that one replica has given to another.
    given: Sorted<(Id, Id), u64>,
}

/// A replica owns too little.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("this replica owns only {owned}")]
pub struct TooFew {
    /// The amount that it owns.
    pub owned: u64,
}

impl Stock {
    /// Returns a stock with these shares. All replicas must begin with the same ones, or empty.
    #[must_use]
    pub fn new(shares: impl IntoIterator<Item = (Id, u64)>) -> Self {
        Self { shares: shares.into_iter().collect(), ..Self::default() }
    }

    /// Returns the amount that is left, as far as this replica knows. The true amount may be smaller.
    #[must_use]
    pub fn left(&self) -> u64 {
        self.shares.values().sum::<u64>().saturating_sub(self.taken())
    }

    /// Returns the amount that all replicas have taken, as far as this replica knows.
    #[must_use]
    pub fn taken(&self) -> u64 {
        self.taken.values().sum()
    }

    /// Returns the amount that the replica owns.
    #[must_use]
    pub fn owned(&self, replica: Id) -> u64 {
        let sum = |is: fn(&(Id, Id)) -> Id| {
            self.given.iter().filter(|(pair, _)| is(pair) == replica).map(|(_, amount)| amount).sum::<u64>()
        };
        let of = |map: &Sorted<Id, u64>| map.get(&replica).copied().unwrap_or(0);
        (of(&self.shares) + sum(|pair| pair.1)).saturating_sub(of(&self.taken) + sum(|pair| pair.0))
    }

    /// Returns the change that takes `amount` from the replica's share.
    ///
    /// # Errors
    ///
    /// If the replica owns less.
    pub fn take(&self, replica: Id, amount: u64) -> Result<Self, TooFew> {
        self.check(replica, amount)?;
        let taken = self.taken.get(&replica).copied().unwrap_or(0) + amount;
        Ok(Self { taken: Sorted::from([(replica, taken)]), ..Self::default() })
    }

    /// Returns the change that gives `amount` of the replica's share to another one.
    ///
    /// # Errors
    ///
    /// If the replica owns less.
    pub fn give(&self, replica: Id, to: Id, amount: u64) -> Result<Self, TooFew> {
        self.check(replica, amount)?;
        let given = self.given.get(&(replica, to)).copied().unwrap_or(0) + amount;
        Ok(Self { given: Sorted::from([((replica, to), given)]), ..Self::default() })
    }

    fn check(&self, replica: Id, amount: u64) -> Result<(), TooFew> {
        let owned = self.owned(replica);
        if amount > owned { Err(TooFew { owned }) } else { Ok(()) }
    }
}

impl Join for Stock {
    fn join(&mut self, other: &Self) {
        highest(&mut self.shares, &other.shares);
        highest(&mut self.taken, &other.taken);
        highest(&mut self.given, &other.given);
    }

    fn news(&self, other: &Self) -> Self {
        Self {
            shares: higher(&self.shares, &other.shares),
            taken: higher(&self.taken, &other.taken),
            given: higher(&self.given, &other.given),
        }
    }
}

/// Returns the amounts that are higher than ours.
fn higher<K: Ord + Copy>(ours: &Sorted<K, u64>, theirs: &Sorted<K, u64>) -> Sorted<K, u64> {
    let is_new = |(key, amount): &(&K, &u64)| ours.get(key).is_none_or(|known| known < amount);
    theirs.iter().filter(is_new).map(|(key, amount)| (*key, *amount)).collect()
}

fn highest<K: Ord + Copy>(ours: &mut Sorted<K, u64>, theirs: &Sorted<K, u64>) {
    for (&key, &amount) in theirs {
        let known = ours.entry(key).or_default();
        *known = (*known).max(amount);
    }
}
