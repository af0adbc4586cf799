//! Sorts by a key, with one copy of the sorting code.
//!
//! Each call of `sort_by_key` compiles to its own copy of the algorithm, which adds about 3 kB to the wasm. Here the standard
//! library sorts only positions, through a dynamic comparison. Long lists on a hot path should still use `sort_by_key`.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// Sorting for slices.
pub trait Order<T> {
    /// Sorts the items like `sort_by_key`: items with equal keys keep their order.
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);
}

impl<T> Order<T> for [T] {
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        let mut targets = targets(self.len(), &|one, other| key(&self[one]).cmp(&key(&self[other])));

        // Each swap puts one item in its final position.
        for position in 0..self.len() {
            while targets[position] != position {
                let target = targets[position];
                self.swap(position, target);
                targets.swap(position, target);
            }
        }
    }
}

/// Returns the position that each item has after sorting.
fn targets(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..count).collect();
    sources.sort_by(|&one, &other| compare(one, other));

    let mut targets = alloc::vec![0; count];
    for (target, source) in sources.into_iter().enumerate() {
        targets[source] = target;
    }
    targets
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_short_list_gets_the_order_of_the_standard_library() {
        for length in 0..=6 {
            for keys in 0..4_u32.pow(length) {
                let key = |item: &u32| keys / 4_u32.pow(*item) % 4;
                let mut ours: Vec<u32> = (0..length).collect();
                let mut expected = ours.clone();

                ours.order_by_key(key);
                expected.sort_by_key(key);

                assert_eq!(ours, expected);
            }
        }
    }
}
