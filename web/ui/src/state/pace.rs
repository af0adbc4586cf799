//! Decides when a panel follows the run while it plays.

/// The usual time between the updates of two panels, in microseconds of real time.
const USUAL: u64 = 16_000;
/// The time between two frames of a common screen.
const FRAME: u64 = 17_000;
/// The longest time between two updates.
const LONGEST: u64 = 200_000;
/// Late frames may lose one part in this many of the time.
const SHARE: u64 = 20;

/// The number of panels that take turns.
pub(crate) const PANELS: usize = 4;
const LOGS: usize = 0;
const CLIENTS: usize = 1;
const EVENTS: usize = 2;
const DIAGRAM: usize = 3;
/// People compare the logs with the moving messages, so the logs get every second turn.
const TURNS: [usize; 6] = [LOGS, CLIENTS, LOGS, EVENTS, LOGS, DIAGRAM];

/// Panels take turns. They wait longer while frames are late.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pace {
    turn: usize,
    /// The panel to update in this frame.
    due: Option<usize>,
    /// The time since the last update.
    rested: u64,
    /// The time between two turns.
    wait: u64,
    /// The shortest frame so far. A screen that saves power has long frames, which are not late.
    frame: Option<u64>,
}

impl Pace {
    /// Returns the pace in the next frame, which comes `real` microseconds later.
    pub(crate) fn after(self, real: u64) -> Self {
        let frame = self.frame.unwrap_or(2 * FRAME).min(real.max(FRAME));
        let late = real.saturating_sub(frame);
        let wait = (self.wait + 2 * late).saturating_sub(2 * real / SHARE).clamp(USUAL, LONGEST);
        let next = Self { due: None, rested: self.rested + real, wait, frame: Some(frame), ..self };
        // The browser makes up for one long frame, but not for several in a row.
        let is_behind = wait > 4 * USUAL && (self.due.is_some() || late > FRAME / 2);
        if next.rested < wait + if is_behind { LONGEST / 2 } else { 0 } {
            return next;
        }
        let turn = (self.turn + 1) % TURNS.len();
        Self { turn, due: Some(TURNS[turn]), rested: 0, ..next }
    }

    /// Returns the pace after an action that changes no panel at once.
    pub(crate) const fn unchanged(self) -> Self {
        Self { due: None, ..self }
    }

    /// Returns the pace after a request. The panel with the clients shows it at once, and nobody loses a turn.
    pub(crate) const fn asked(self) -> Self {
        Self { due: Some(CLIENTS), ..self }
    }

    /// Returns the pace after a click on a server. The inspector, which has the place of the events, shows it at once.
    pub(crate) const fn selected(self) -> Self {
        Self { due: Some(EVENTS), rested: 0, ..self }
    }

    /// Whether the time bar moves in this frame. After late frames, it waits for the turn of a panel that is quick to draw.
    pub(crate) const fn moves_clock(&self) -> bool {
        self.wait <= 4 * USUAL || self.rested == 0 && matches!(self.due, Some(CLIENTS | EVENTS))
    }

    /// Returns the panel to update in this frame.
    pub(crate) const fn panel(&self) -> Option<usize> {
        self.due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the updates of each panel in ten seconds, if an update makes the next frame late.
    fn updates(pace: &mut Pace, frame: u64, late: u64) -> [u64; PANELS] {
        let (mut time, mut counts) = (0, [0; PANELS]);
        while time < 10_000_000 {
            let real = if pace.panel().is_some() { frame + late } else { frame };
            time += real;
            *pace = pace.after(real);
            pace.panel().into_iter().for_each(|panel| counts[panel] += 1);
        }
        counts
    }

    #[test]
    fn panels_follow_quickly_unless_frames_are_late() {
        assert_eq!(updates(&mut Pace::default(), 16_667, 0), [300, 100, 100, 100]);
        assert_eq!(updates(&mut Pace::default(), 33_334, 0), [150, 50, 50, 50]);
        for (late, most) in [(5_000, 700_000), (16_667, 1_000_000), (45_000, 2_500_000)] {
            let mut pace = Pace::default();
            let counts = updates(&mut pace, 16_667, late);
            assert!(counts[0] >= 23 && counts.iter().all(|count| *count >= 7), "{late}: {counts:?}");
            assert!(counts.iter().sum::<u64>() * late <= most, "{late}: {counts:?}");
            assert!(updates(&mut pace, 16_667, 0)[0] > 240 && pace.unchanged().moves_clock(), "it recovers");
        }
    }

    #[test]
    fn a_request_appears_at_once_and_nobody_loses_a_turn() {
        for late in [0, 60_000] {
            let (mut pace, mut seen) = (Pace::default(), Vec::new());
            for frame in 0..600 {
                pace = pace.after(16_667 + if pace.panel().is_some() { late } else { 0 });
                seen.extend(pace.panel());
                if frame % 8 == 0 {
                    assert_eq!(pace.unchanged().panel(), None);
                    pace = pace.asked();
                    assert_eq!(pace.panel(), Some(CLIENTS));
                }
            }
            assert!(seen.len() >= 60 && seen.iter().eq(TURNS.iter().cycle().skip(1).take(seen.len())), "{seen:?}");
        }
    }
}
