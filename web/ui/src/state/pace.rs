//! Decides when a panel follows the run while it plays.

/// The usual time between the updates of two panels, in microseconds of real time.
const USUAL: u64 = 33_000;
/// The time between two frames, if none is late.
const FRAME: u64 = 17_000;
/// The longest time between two updates.
const LONGEST: u64 = 300_000;

/// The number of panels that take turns.
pub(crate) const PANELS: usize = 3;
/// The panel with the clients.
const CLIENTS: usize = 1;

/// Panels take turns. On a slow device, they wait longer, so that they take at most a quarter of the time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pace {
    turn: usize,
    /// The panel to update in this frame.
    due: Option<usize>,
    /// The time since the last turn.
    rested: u64,
    /// The time between the last turn and the next one.
    wait: u64,
}

impl Pace {
    /// Returns the pace in the next frame, which comes `real` microseconds later.
    pub(crate) fn after(self, real: u64) -> Self {
        let late = real.saturating_sub(FRAME);
        let wait = if self.due.is_some() { (USUAL + 4 * late).min(LONGEST) } else { self.wait };
        let rested = self.rested + real;
        if rested < wait {
            return Self { due: None, rested, wait, ..self };
        }
        let turn = (self.turn + 1) % PANELS;
        Self { turn, due: Some(turn), rested: 0, wait }
    }

    /// Returns the pace after an action that changes no panel at once.
    pub(crate) const fn unchanged(self) -> Self {
        Self { due: None, ..self }
    }

    /// Returns the pace after a request. The panel with the clients shows it at once, and nobody loses a turn.
    pub(crate) const fn asked(self) -> Self {
        Self { due: Some(CLIENTS), ..self }
    }

    /// Whether the last turn made its frame late.
    pub(crate) const fn is_slow(&self) -> bool {
        self.wait > 2 * USUAL
    }

    /// Returns the panel to update in this frame.
    pub(crate) const fn panel(&self) -> Option<usize> {
        self.due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the updates of three panels in ten seconds, if an update makes the next frame late.
    fn updates(late: u64) -> (usize, u64) {
        let (mut pace, mut time, mut parts) = (Pace::default(), 0, Vec::new());
        while time < 10_000_000 {
            let real = if pace.panel().is_some() { 16_667 + late } else { 16_667 };
            time += real;
            pace = pace.after(real);
            parts.extend(pace.panel());
        }
        assert!(parts.windows(2).all(|two| two[1] == (two[0] + 1) % 3), "{parts:?}");
        (parts.len(), parts.len() as u64 * late)
    }

    #[test]
    fn panels_follow_quickly_and_take_a_quarter_of_the_time_at_most() {
        assert!((290..=300).contains(&updates(0).0));
        for late in [5_000, 20_000, 60_000] {
            let (count, lost) = updates(late);
            assert!(count >= 30 && lost <= 2_500_000, "{late}: {count}, {lost}");
        }
    }

    #[test]
    fn a_request_appears_at_once_and_nobody_loses_a_turn() {
        for late in [0, 60_000] {
            let (mut pace, mut seen) = (Pace::default(), [0; PANELS]);
            for frame in 0..600 {
                pace = pace.after(16_667 + if pace.panel().is_some() { late } else { 0 });
                if let Some(panel) = pace.panel() {
                    seen[panel] += 1;
                } else if frame % 8 == 0 {
                    assert_eq!(pace.unchanged().panel(), None);
                    pace = pace.asked();
                    assert_eq!(pace.panel(), Some(CLIENTS));
                }
            }
            assert!(
                seen.iter().all(|turns| *turns >= 10)
                    && seen.iter().max() <= seen.iter().min().map(|min| min + 1).as_ref(),
                "{seen:?}"
            );
        }
    }
}
