//! The terms of a log's entries, in memory that grows with the number of terms and not with the number of entries.

use alloc::vec::Vec;

use raftarium_core::Term;

/// A list of terms. Unlike a correct log, it may have them in any order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Terms {
    runs: Vec<TermRun>,
}

/// Consecutive entries of one term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct TermRun {
    term: Term,
    /// The position after the last entry.
    end: usize,
}

impl Terms {
    pub(super) fn len(&self) -> usize {
        self.runs.last().map_or(0, |run| run.end)
    }

    pub(super) fn get(&self, place: usize) -> Option<Term> {
        self.runs.get(self.runs.partition_point(|run| run.end <= place)).map(|run| run.term)
    }

    pub(super) fn push(&mut self, term: Term) {
        let end = self.len() + 1;
        self.runs.pop_if(|run| run.term == term);
        self.runs.push(TermRun { term, end });
    }

    pub(super) fn truncate(&mut self, length: usize) {
        if length >= self.len() {
            return;
        }
        let last = length.checked_sub(1).and_then(|place| self.get(place));
        self.runs.truncate(self.runs.partition_point(|run| run.end < length));
        self.runs.extend(last.map(|term| TermRun { term, end: length }));
    }

    /// Removes at most `count` terms from the start.
    pub(super) fn drop_first(&mut self, count: usize) {
        if count > 0 {
            self.runs.retain(|run| run.end > count);
            self.runs.iter_mut().for_each(|run| run.end -= count);
        }
    }

    pub(super) const fn copy_bytes(&self) -> usize {
        self.runs.len() * size_of::<TermRun>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terms_behave_like_a_plain_list() {
        let (mut terms, mut list) = (Terms::default(), Vec::new());
        for round in 0..2_000_usize {
            let count = round * 31 % (list.len() + 2);
            match round * 7_919 % 23 {
                0 => {
                    terms.truncate(count);
                    list.truncate(count);
                }
                1 => {
                    terms.drop_first(count);
                    list.drain(..count.min(list.len()));
                }
                _ => {
                    let term = Term(round as u64 / 4 % 3);
                    terms.push(term);
                    list.push(term);
                }
            }

            assert_eq!(terms.len(), list.len());
            assert!((0..=list.len()).all(|place| terms.get(place) == list.get(place).copied()), "round {round}");
        }
    }
}
