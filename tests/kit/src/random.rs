//! Repeatable random numbers.

const GOLDEN: u64 = 0x9e37_79b9_7f4a_7c15;

/// A generator. The same seed always yields the same numbers.
///
/// New tests use [`new`](Self::new). The other two sequences serve tests whose seeds and thresholds were chosen for them.
#[derive(Clone, Debug)]
pub struct Random {
    sequence: Sequence,
    state: u64,
}

#[derive(Clone, Copy, Debug)]
enum Sequence {
    SplitMix,
    Chained,
    Linear,
}

impl Random {
    /// Creates the generator SplitMix64 (Steele, Lea, Flood 2014).
    #[must_use]
    pub const fn new(seed: u64) -> Self {
        Self { sequence: Sequence::SplitMix, state: seed }
    }

    /// Creates a generator that uses each number of SplitMix64 as the seed of the next one.
    #[must_use]
    pub const fn chained(seed: u64) -> Self {
        Self { sequence: Sequence::Chained, state: seed }
    }

    /// Creates a linear congruential generator. Its numbers are below 2³¹, and the low [`bits`](Self::bits) are weak.
    #[must_use]
    pub const fn linear(seed: u64) -> Self {
        Self { sequence: Sequence::Linear, state: seed }
    }

    /// Returns the next 64 bits.
    pub const fn bits(&mut self) -> u64 {
        self.state = match self.sequence {
            Sequence::SplitMix => self.state.wrapping_add(GOLDEN),
            Sequence::Chained => mix(self.state.wrapping_add(GOLDEN)),
            Sequence::Linear => {
                self.state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407)
            }
        };
        if matches!(self.sequence, Sequence::SplitMix) { mix(self.state) } else { self.state }
    }

    /// Returns a number below `end`, which must not be 0.
    pub const fn below(&mut self, end: u64) -> u64 {
        assert!(end > 0, "no number is below 0");
        let bits = self.bits();
        match self.sequence {
            Sequence::SplitMix => bits % end,
            Sequence::Chained => ((bits as u128 * end as u128) >> 64) as u64,
            Sequence::Linear => (bits >> 33) % end,
        }
    }

    /// Returns an index into a list of this length, which must not be 0.
    pub const fn index(&mut self, length: usize) -> usize {
        self.below(length as u64) as usize
    }

    /// Returns whether an event with this chance happens.
    pub const fn percent(&mut self, chance: u64) -> bool {
        self.below(100) < chance
    }

    /// Returns true once in `count` calls, on average.
    pub const fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    /// Returns one of the items, which must not be empty.
    pub fn choose<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.index(items.len())].clone()
    }

    /// Returns one of the items, or `None` if there are none.
    pub fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        (!items.is_empty()).then(|| self.choose(items))
    }
}

const fn mix(bits: u64) -> u64 {
    let bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}
