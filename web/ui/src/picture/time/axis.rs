//! The axis of the time bar.

use crate::widgets::trig::within;
use raftarium_sim::core::Instant;

/// The shortest axis of a whole run, in microseconds.
const SHORTEST: u64 = 2_000_000;
/// The shortest part of a run that the axis can show, in microseconds.
const CLOSEST: u64 = 10_000;
/// When time leaves the axis, the axis moves by this part of its length, in percent.
const TURN: u64 = 80;

/// An axis with a round length, and ticks at round times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Axis {
    /// The start of the axis, in microseconds.
    pub(crate) from: u64,
    /// The length of the axis, in microseconds.
    pub(crate) length: u64,
    /// The distance between two labelled ticks, in microseconds.
    pub(crate) tick: u64,
}

impl Axis {
    /// Returns the axis for a whole run that ends at `end`, with some free space on the right.
    pub(crate) fn covering(end: Instant) -> Self {
        let needed = end.as_micros() + end.as_micros() / 50;
        Self::of(0, lengths(SHORTEST).find(|length| *length >= needed).expect("the lengths never end"))
    }

    fn of(from: u64, length: u64) -> Self {
        let tick = [length / 4, length / 5].into_iter().find(|tick| is_round(*tick)).unwrap_or(length / 4);
        Self { from, length, tick }
    }

    /// Returns the next shorter or longer axis. The time at `part`, from 0 to 1, stays in its place. An axis as long as
    /// `whole` shows the whole run again.
    pub(crate) fn zoomed(self, closer: bool, part: f64, whole: Self) -> Option<Self> {
        let shorter = || lengths(CLOSEST).take_while(|length| *length < self.length).last();
        let longer = || lengths(CLOSEST).find(|length| *length > self.length);
        let length = if closer { shorter().unwrap_or(self.length) } else { longer()? };
        if length >= whole.length {
            return None;
        }
        let still = self.at(part).as_micros();
        let from = still.saturating_sub((length as f64 * within(part, 0.0, 1.0)) as u64);
        Some(Self::of(from, length))
    }

    /// Moves the axis by this part of its length.
    pub(crate) fn panned(self, part: f64, whole: Self) -> Self {
        let by = self.length as f64 * part;
        let last = whole.length.saturating_sub(self.length) as f64;
        Self { from: within(self.from as f64 + by, 0.0, last) as u64, ..self }
    }

    /// Returns the axis that shows `now`. It turns like a page.
    pub(crate) fn showing(self, now: Instant) -> Self {
        let (now, page) = (now.as_micros(), self.length * TURN / 100);
        let from = if now >= self.from {
            self.from + now.saturating_sub(self.from + self.length / 10) / page * page
        } else {
            let back = (self.from - now).div_ceil(page) * page;
            self.from.saturating_sub(back)
        };
        if (self.from..=self.from + self.length).contains(&now) { self } else { Self { from, ..self } }
    }

    /// Returns the position of a time, in percent.
    pub(crate) fn percent(self, at: Instant) -> f64 {
        let since = at.as_micros() as f64 - self.from as f64;
        within(since / self.length as f64 * 100.0, 0.0, 100.0)
    }

    /// Returns the time at a position from 0 to 1.
    pub(crate) fn at(self, part: f64) -> Instant {
        Instant::from_micros(self.from + (self.length as f64 * within(part, 0.0, 1.0)) as u64)
    }

    /// Whether the axis contains this time.
    pub(crate) const fn has(self, at: Instant) -> bool {
        at.as_micros() >= self.from && at.as_micros() <= self.from + self.length
    }

    /// Returns the times of the labelled ticks.
    pub(crate) fn ticks(self) -> impl Iterator<Item = Instant> {
        let first = self.from.div_ceil(self.tick);
        (first..=(self.from + self.length) / self.tick).map(move |at| Instant::from_micros(at * self.tick))
    }

    /// Returns the label of a tick: `0.5 s`, `3 s` or `1.205 s`.
    pub(crate) fn label(self, at: Instant) -> String {
        let decimals = match self.tick {
            0..10_000 => 3,
            10_000..100_000 => 2,
            _ => 1,
        };
        let units = at.as_micros() / 10_u64.pow(6 - decimals);
        let (whole, part) = (units / 10_u64.pow(decimals), units % 10_u64.pow(decimals));
        if part == 0 { format!("{whole} s") } else { format!("{whole}.{part:0width$} s", width = decimals as usize) }
    }
}

/// Returns the round lengths from `first` on: 2, 5, 10, 20, 50, … or 1, 2, 5, 10, …
fn lengths(first: u64) -> impl Iterator<Item = u64> {
    core::iter::successors(Some(first), |length| {
        let mut digit = *length;
        while digit >= 10 {
            digit /= 10;
        }
        Some(if digit == 2 { length / 2 * 5 } else { length * 2 })
    })
}

/// Whether the number is 1, 2 or 5, followed only by zeros.
fn is_round(mut number: u64) -> bool {
    while number > 9 && number.is_multiple_of(10) {
        number /= 10;
    }
    matches!(number, 1 | 2 | 5)
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(millis: u64) -> Instant {
        Instant::from_millis(millis)
    }

    #[test]
    fn the_axis_grows_in_round_steps() {
        let cases =
            [(0, 2), (1_900, 2), (1_990, 5), (5_000, 10), (9_000, 10), (15_000, 20), (45_000, 50), (50_000, 100)];
        for (end_ms, seconds) in cases {
            let axis = Axis::covering(at(end_ms));
            assert_eq!(axis.length, seconds * 1_000_000, "{end_ms} ms");
            assert!(axis.length.is_multiple_of(axis.tick));
            assert!((4..=5).contains(&(axis.length / axis.tick)));
        }
    }

    #[test]
    fn positions_and_times_convert_both_ways() {
        let axis = Axis::covering(at(3_000));
        assert_eq!(axis.at(0.5), at(2_500));
        assert!((axis.percent(at(2_500)) - 50.0).abs() < 1e-9);
        assert_eq!(axis.at(7.0), at(5_000));
        let close = axis.zoomed(true, 0.5, axis).expect("shorter");
        assert_eq!((close.from, close.length, close.at(0.5)), (1_500_000, 2_000_000, at(2_500)));
        assert!((close.percent(at(2_500)) - 50.0).abs() < 1e-9);
        assert_eq!((close.percent(at(0)), close.has(at(1_400)), close.has(at(1_500))), (0.0, false, true));
    }

    #[test]
    fn zooming_ends_at_the_whole_run_and_at_a_few_milliseconds() {
        let whole = Axis::covering(at(9_000));
        let mut axis = whole;
        for _ in 0..40 {
            axis = axis.zoomed(true, 0.3, whole).expect("shorter");
            assert!(axis.length >= CLOSEST && axis.ticks().count() >= 4, "{axis:?}");
        }
        let steps = core::iter::successors(Some(axis), |axis| axis.zoomed(false, 0.3, whole));
        assert_eq!(steps.last().map(|axis| axis.length), Some(5_000_000));
    }

    #[test]
    fn a_short_axis_turns_when_time_leaves_it() {
        let whole = Axis::covering(at(90_000));
        let axis = Axis::of(10_000_000, 1_000_000);
        for millis in (0..90_000).step_by(37) {
            let turned = axis.showing(at(millis));
            assert!(turned.has(at(millis)), "{millis}: {turned:?}");
        }
        assert_eq!(axis.showing(at(10_900)), axis);
        assert_eq!(axis.panned(-20.0, whole).from, 0);
        assert!(axis.panned(1e9, whole).from <= whole.length - axis.length);
    }

    #[test]
    fn tick_labels_omit_needless_decimals() {
        let label = |length: u64, micros: u64| Axis::of(0, length).label(Instant::from_micros(micros));
        assert_eq!(label(2_000_000, 500_000), "0.5 s");
        assert_eq!(label(10_000_000, 3_000_000), "3 s");
        assert_eq!(label(200_000, 1_250_000), "1.25 s");
        assert_eq!(label(10_000, 1_205_000), "1.205 s");
    }
}
