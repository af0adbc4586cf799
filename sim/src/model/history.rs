//! Lists that mostly grow. Their copies share common elements.
//!
//! Worlds are copied often, and much of their data is history: client requests, committed entries and disk contents. A
//! copy of a [`History`] needs one pointer for each [`CHUNK`] elements. Existing libraries without `std` allocate each
//! element separately, which costs more than it saves for elements as small as these.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Index;

use raftarium_core::LogIndex;
use raftarium_core::sorted::Sorted;

/// The number of elements that are shared together.
const CHUNK: usize = 128;

/// A list that is cheap to copy and to append to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct History<T> {
    /// Each chunk has [`CHUNK`] elements.
    full: Arc<Vec<Arc<Vec<T>>>>,
    /// The last elements, fewer than [`CHUNK`].
    rest: Vec<T>,
}

impl<T> Default for History<T> {
    fn default() -> Self {
        Self { full: Arc::default(), rest: Vec::new() }
    }
}

impl<T> History<T> {
    /// Returns the number of elements.
    #[must_use]
    pub fn len(&self) -> usize {
        self.full.len() * CHUNK + self.rest.len()
    }

    /// Whether the list is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.full.is_empty() && self.rest.is_empty()
    }

    /// Returns the element at a position, counted from 0.
    #[must_use]
    pub fn get(&self, place: usize) -> Option<&T> {
        match self.full.get(place / CHUNK) {
            Some(chunk) => chunk.get(place % CHUNK),
            None => self.rest.get(place - self.full.len() * CHUNK),
        }
    }

    /// Returns the last element.
    #[must_use]
    pub fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Iterates over all elements, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.full.iter().flat_map(|chunk| chunk.iter()).chain(&self.rest)
    }

    /// Iterates over the elements from a position on, without a visit to the earlier ones.
    fn iter_from(&self, place: usize) -> impl Iterator<Item = &T> {
        let skipped = (place / CHUNK).min(self.full.len());
        self.full[skipped..].iter().flat_map(|chunk| chunk.iter()).chain(&self.rest).skip(place - skipped * CHUNK)
    }

    /// Returns the approximate number of bytes that a copy does not share with the original.
    pub(crate) fn copy_bytes(&self) -> usize {
        self.full.len() * size_of::<Arc<Vec<T>>>() + CHUNK * size_of::<T>()
    }
}

impl<T: Clone> History<T> {
    pub(crate) fn push(&mut self, element: T) {
        if self.rest.capacity() == 0 {
            self.rest.reserve_exact(4);
        }
        self.rest.push(element);
        if self.rest.len() == CHUNK {
            let chunk = core::mem::take(&mut self.rest);
            Arc::make_mut(&mut self.full).push(Arc::new(chunk));
        }
    }

    pub(crate) fn pop(&mut self) -> Option<T> {
        if self.rest.is_empty() {
            let chunk = Arc::make_mut(&mut self.full).pop()?;
            self.rest = Arc::unwrap_or_clone(chunk);
        }
        self.rest.pop()
    }

    pub(crate) fn truncate(&mut self, length: usize) {
        while self.len() > length {
            if self.rest.is_empty() || length < self.full.len() * CHUNK {
                self.rest.clear();
                let Some(chunk) = Arc::make_mut(&mut self.full).pop() else { return };
                self.rest = Arc::unwrap_or_clone(chunk);
            }
            self.rest.truncate(length.saturating_sub(self.full.len() * CHUNK));
        }
    }

    pub(crate) fn get_mut(&mut self, place: usize) -> Option<&mut T> {
        let full = self.full.len();
        if place / CHUNK < full {
            let chunk = Arc::make_mut(&mut self.full).get_mut(place / CHUNK)?;
            return Arc::make_mut(chunk).get_mut(place % CHUNK);
        }
        self.rest.get_mut(place - full * CHUNK)
    }

    /// Returns the last `count` elements.
    pub(crate) fn latest(&self, count: usize) -> Vec<T> {
        self.iter_from(self.len().saturating_sub(count)).cloned().collect()
    }
}

impl<T> Index<usize> for History<T> {
    type Output = T;

    fn index(&self, place: usize) -> &T {
        self.get(place).expect("the place is in the history")
    }
}

/// A value for each log entry, from index 1 on, or after the start of a recording. Values that arrive out of order wait in `ahead` until all earlier ones
/// are there.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ByIndex<T> {
    /// The index before the first value of `dense`.
    start: LogIndex,
    dense: History<T>,
    ahead: Sorted<LogIndex, T>,
}

impl<T> Default for ByIndex<T> {
    fn default() -> Self {
        Self { start: LogIndex::ZERO, dense: History::default(), ahead: Sorted::new() }
    }
}

impl<T: Clone> ByIndex<T> {
    /// Creates a list that begins after `start`.
    pub(crate) fn after(start: LogIndex) -> Self {
        Self { start, ..Self::default() }
    }

    pub(crate) fn get(&self, index: LogIndex) -> Option<&T> {
        self.place(index).and_then(|place| self.dense.get(place)).or_else(|| self.ahead.get(&index))
    }

    /// Iterates over the values from `index` on, up to the first gap.
    pub(crate) fn iter_from(&self, index: LogIndex) -> impl Iterator<Item = &T> {
        self.dense.iter_from(self.place(index).unwrap_or(self.dense.len()))
    }

    pub(crate) fn insert(&mut self, index: LogIndex, known: T) {
        if let Some(old) =
            self.place(index).filter(|&place| place < self.dense.len()).and_then(|at| self.dense.get_mut(at))
        {
            *old = known;
            return;
        }
        self.ahead.insert(index, known);
        while let Some(next) = self.ahead.remove(&LogIndex(self.start.0 + self.dense.len() as u64 + 1)) {
            self.dense.push(next);
        }
    }

    /// Returns the last index of the last chunk that two copies share, or 0. If no value was ever replaced, the copies are
    /// equal up to there.
    pub(crate) fn common_end(&self, other: &Self) -> LogIndex {
        let mut chunks = self.dense.full.iter().zip(other.dense.full.iter());
        let last = chunks.rposition(|(own, others)| Arc::ptr_eq(own, others));
        last.map_or(LogIndex::ZERO, |last| LogIndex(self.start.0 + ((last + 1) * CHUNK) as u64))
    }

    pub(crate) fn copy_bytes(&self) -> usize {
        self.dense.copy_bytes() + self.ahead.len() * (size_of::<T>() + size_of::<LogIndex>())
    }

    fn place(&self, index: LogIndex) -> Option<usize> {
        usize::try_from(index.0.checked_sub(self.start.0)?.checked_sub(1)?).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_history_behaves_like_a_plain_list() {
        let (mut history, mut list) = (History::default(), Vec::new());
        let mut copies: Vec<(History<usize>, Vec<usize>)> = Vec::new();
        for round in 0..2_000_usize {
            match round * 7_919 % 11 {
                0 if round % 5 == 0 => {
                    let length = round * 31 % (list.len() + 1);
                    history.truncate(length);
                    list.truncate(length);
                }
                1 => assert_eq!(history.pop(), list.pop()),
                2 if !list.is_empty() => {
                    let place = round * 17 % list.len();
                    *history.get_mut(place).expect("it is there") = round;
                    list[place] = round;
                }
                _ => (0..9).for_each(|more| {
                    history.push(round + more);
                    list.push(round + more);
                }),
            }
            if round % 100 == 0 {
                copies.push((history.clone(), list.clone()));
            }
            assert_eq!((history.len(), history.last()), (list.len(), list.last()));
            assert_eq!(history.get(list.len()), None);
        }
        copies.push((history, list));
        for (history, list) in copies {
            assert_eq!(history.latest(usize::MAX), list, "nothing that is done to one is done to a copy");
            assert!(history.iter().rev().eq(list.iter().rev()));
            for place in [1, CHUNK - 1, CHUNK, CHUNK + 1, list.len(), list.len() + CHUNK] {
                assert!(history.iter_from(place).eq(list.iter().skip(place)), "from {place}");
            }
            let mut again = History::default();
            list.iter().for_each(|&element| again.push(element));
            assert_eq!(history, again, "however it came to be");
        }
    }

    #[test]
    fn entries_inserted_out_of_order_are_found() {
        let mut known = ByIndex::default();
        for index in [1, 2, 7, 5, 3, 4, u64::MAX, 6, 0, 2] {
            known.insert(LogIndex(index), index + u64::from(index == 0));
        }
        for (index, expected) in [(0, Some(1)), (2, Some(2)), (7, Some(7)), (8, None), (u64::MAX, Some(u64::MAX))] {
            assert_eq!(known.get(LogIndex(index)).copied(), expected, "{index}");
        }
        assert_eq!(known.dense.len(), 7, "in one piece");
    }
}
