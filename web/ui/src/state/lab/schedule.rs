//! Faults that come back: links that flap, and disks that stall again and again.
//!
//! The page sends the normal commands when simulated time passes. A run with such faults therefore has the same form as
//! any other.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{Command, Run, View};

use crate::forms::{Fault, Repeat};
use crate::state::LiveRun;

/// A repeated fault with the time of its first start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Scheduled {
    pub(crate) repeat: Repeat,
    /// A whole number of milliseconds, like all durations here. Turns of several faults thus coincide or lie far apart.
    from: Instant,
}

impl Scheduled {
    /// Returns the time since the last start of the fault, in microseconds.
    fn since_start(&self, at: Instant) -> u64 {
        let every = micros(self.repeat.every);
        (at.as_micros() + every - self.from.as_micros() % every) % every
    }

    /// Whether the fault lasts at this moment.
    fn is_on(&self, at: Instant) -> bool {
        self.since_start(at) < micros(self.repeat.lasts)
    }

    /// Returns the next start or end of the fault after `at`.
    fn next_after(&self, at: Instant) -> Instant {
        let (since, lasts) = (self.since_start(at), micros(self.repeat.lasts));
        let next = if since < lasts { lasts } else { micros(self.repeat.every) };
        at + Duration::from_micros(next - since)
    }

    /// Returns the command that starts or ends the fault at this very moment.
    pub(in crate::state) fn command_at(&self, at: Instant, view: &View) -> Option<Command> {
        let before = Instant::from_micros(at.as_micros().saturating_sub(1));
        if self.is_on(at) == self.is_on(before) {
            return None;
        }
        self.repeat.fault.turn(self.is_on(at), view)
    }
}

fn micros(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}

/// Returns the part of a link that names the repeated faults. It is empty without any.
pub(crate) fn to_link(schedule: &[Scheduled]) -> String {
    if schedule.is_empty() { String::new() } else { written(schedule) }
}

/// Writes `&repeat=cut-1-2-1000-2000-10000`. The numbers are the servers, the first start, the length of a fault and
/// the time from start to start, in milliseconds.
fn written(schedule: &[Scheduled]) -> String {
    let one = |Scheduled { repeat, from }: &Scheduled| {
        let what = match repeat.fault {
            Fault::Cut(a, b) => format!("cut-{}-{}", a.0, b.0),
            Fault::Stall(server) => format!("stall-{}", server.0),
        };
        format!("{what}-{}-{}-{}", from.as_micros() / 1_000, repeat.lasts.as_millis(), repeat.every.as_millis())
    };
    let all: Vec<String> = schedule.iter().map(one).collect();
    format!("&repeat={}", all.join(","))
}

/// Reads the value of `repeat=` in a link to `run`.
///
/// # Errors
///
/// The first invalid one.
pub(crate) fn read(all: &str, run: &Run) -> Result<Vec<Scheduled>, String> {
    const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
    let added = run.commands.iter().filter(|timed| timed.command == Command::AddServer).count() as u64;
    let known = |id: NodeId| (1..=u64::from(run.setup.servers) + added).contains(&id.0);
    let one = |text: &str| -> Option<Scheduled> {
        let (what, numbers) = text.split_once('-')?;
        let numbers: Vec<u64> = numbers.split('-').map(|number| number.parse().ok()).collect::<Option<_>>()?;
        let (fault, &[from, lasts, every]) = match (what, &numbers[..]) {
            ("cut", [a, b, times @ ..]) if a < b => (Fault::Cut(NodeId(*a), NodeId(*b)), times.try_into().ok()?),
            ("stall", [server, times @ ..]) => (Fault::Stall(NodeId(*server)), times.try_into().ok()?),
            _ => return None,
        };
        let exists = match fault {
            Fault::Cut(a, b) => known(a) && known(b),
            Fault::Stall(server) => known(server),
        };
        let fits = exists && 0 < lasts && lasts < every && every <= DAY_MS && from <= DAY_MS;
        let repeat = Repeat { fault, lasts: Duration::from_millis(lasts), every: Duration::from_millis(every) };
        fits.then_some(Scheduled { repeat, from: Instant::from_millis(from) })
    };
    all.split(',').map(|text| one(text).ok_or_else(|| text.to_owned())).collect()
}

impl LiveRun {
    /// Schedules a fault from `now` on, in the place of an earlier fault at the same link or disk.
    pub(in crate::state) fn add_repeat(&mut self, repeat: Repeat, now: Instant) {
        let schedule = Rc::make_mut(&mut self.schedule);
        schedule.retain(|other| other.repeat.fault != repeat.fault);
        schedule.push(Scheduled { repeat, from: Instant::from_millis(now.as_micros() / 1_000) });
    }

    /// Forgets the repeated faults that begin after `at`, because their start was undone.
    pub(crate) fn forget_repeats_after(&mut self, at: Instant) {
        const ROUNDED: Duration = Duration::from_millis(1);
        if self.schedule.iter().any(|one| one.from + ROUNDED > at) {
            Rc::make_mut(&mut self.schedule).retain(|one| one.from + ROUNDED <= at);
        }
    }

    /// Returns the next start or end of a repeated fault after `at`.
    pub(crate) fn next_turn(&self, at: Instant) -> Option<Instant> {
        self.schedule.iter().map(|scheduled| scheduled.next_after(at)).min()
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Timed;

    use super::*;
    use crate::fixture::{after, at, crash, start};
    use crate::forms::{Form, Value};
    use crate::state::address::{self, AddressContent};
    use crate::state::{Action, Extras, OpenAction, PanelAction, PlaybackAction, RunAction, Speed, State};

    const LINK: Fault = Fault::Cut(NodeId(1), NodeId(2));
    const DISK: Fault = Fault::Stall(NodeId(3));

    /// Fills in and submits the form of a repeated fault, in seconds.
    fn repeat(state: Rc<State>, fault: Fault, lasts: &str, every: &str) -> Rc<State> {
        let state = after(state, [PanelAction::Fill(Form::Repeat(fault)).into()]);
        let mut fields = state.panels.sheet.as_ref().expect("the form is open").fields.clone();
        for (field, text) in fields.iter_mut().zip([lasts, every]) {
            field.value = Value::Text { text: text.to_owned(), unit: "s" };
        }
        after(state, [RunAction::Submit(fields).into()])
    }

    fn commands(state: &State) -> Vec<(u64, String)> {
        let words = |Timed { at, command }: &Timed| (at.as_micros() / 1_000, raftarium_sim::story::commanded(command));
        state.run.shared(None).run.commands.iter().map(words).collect()
    }

    /// Plays in real time.
    fn play(state: Rc<State>, micros: u64, frames: usize) -> Rc<State> {
        let speed = Speed::of(1).expect("the fastest speed");
        after(
            state,
            std::iter::once(PlaybackAction::SetSpeed(speed).into())
                .chain((0..frames).map(|_| PlaybackAction::Frame(micros).into())),
        )
    }

    #[test]
    fn a_link_flaps_until_it_is_turned_off() {
        let flaps = repeat(after(start(), [at(1_000)]), LINK, "2", "10");
        assert!(flaps.playback.playing && flaps.panels.sheet.is_none() && flaps.run.view.cuts.len() == 2);
        let state = play(flaps, 500_000, 43);
        let expected = [(1_000, "cut"), (3_000, "healed"), (11_000, "cut"), (13_000, "healed"), (21_000, "cut")];
        let expected = expected.map(|(at, how)| (at, format!("The link between S1 and S2 is {how}.")));
        assert_eq!(commands(&state), expected);
        let ended = after(state, [RunAction::EndRepeat(Some(LINK)).into()]);
        assert!(ended.run.view.cuts.is_empty() && ended.run.schedule.is_empty());
        let count = commands(&ended).len();
        assert_eq!(commands(&play(ended, 1_000_000, 20)).len(), count);
    }

    #[test]
    fn the_frame_rate_does_not_matter_and_the_run_replays_exactly() {
        let both = || {
            let state = repeat(
                after(start(), [PlaybackAction::Seek(Instant::from_micros(1_000_123)).into()]),
                LINK,
                "0.3",
                "1",
            );
            repeat(state, DISK, "0.3", "0.5")
        };
        let (slow, fast) = (play(both(), 20_000, 600), play(both(), 600_000, 20));
        assert_eq!((slow.playback.now, &slow.run.view), (fast.playback.now, &fast.run.view));
        assert_eq!(slow.run.shared(None), fast.run.shared(None));
        assert!(commands(&slow).len() > 60);
        let shared = slow.run.shared(Some(slow.playback.now));
        let again = after(start(), [OpenAction::Open(Box::new(shared.into()), Extras::default()).into()]);
        assert_eq!((again.run.view.hash, again.run.schedule.len()), (slow.run.view.hash, 0));
    }

    #[test]
    fn a_link_keeps_the_schedule() {
        let state = repeat(repeat(after(start(), [at(1_000)]), LINK, "2", "10"), DISK, "0.4", "5");
        let link = state.link(Some(state.playback.now)).expect("it is short");
        assert!(link.contains("&repeat=cut-1-2-1000-2000-10000,stall-3-"), "{link}");
        let Ok(AddressContent::Run(shared, schedule)) = address::parse(&link) else { panic!("just written") };
        let again = after(start(), [OpenAction::Open(shared, schedule).into()]);
        assert_eq!(again.run.schedule, state.run.schedule);
        let again = play(after(again, [PlaybackAction::PlayOrPause.into()]), 500_000, 43);
        assert_eq!(again.run.view.hash, play(state, 500_000, 43).run.view.hash);
        for wrong in ["", "cut", "cut-1-2-0-2-1", "cut-2-1-0-1-2", "cut-1-9-0-1-2", "stall-3-0-0-5", "stall-3-x-1-5"] {
            let message = format!("“{wrong}” is not a valid repeated fault.");
            assert_eq!(
                address::parse(&format!("#seed=1&repeat={wrong}")).map_err(|error| error.to_string()),
                Err(message)
            );
        }
    }

    #[test]
    fn undo_takes_back_the_last_action_and_not_the_last_turn() {
        let crashed = after(repeat(start(), LINK, "1", "2"), [at(100), crash(5)]);
        let later = play(crashed, 500_000, 9);
        assert!(commands(&later).len() > 4);
        let undone = after(later, [RunAction::Undo.into()]);
        assert!(undone.run.view.servers[4].role.is_some() && undone.run.schedule.len() == 1);
        assert_eq!(undone.playback.now, Instant::from_millis(100));
    }

    #[test]
    fn clearing_all_faults_ends_all_repeated_ones() {
        let state = repeat(repeat(start(), LINK, "2", "10"), DISK, "0.4", "5");
        assert!(state.run.view.servers[2].disk.stalled);
        let crash = Action::from(RunAction::Do(Command::Crash { server: NodeId(5) }));
        let state = after(state, [crash, RunAction::EndRepeat(None).into()]);
        assert!(
            state.run.schedule.is_empty() && state.run.view.cuts.is_empty() && !state.run.view.servers[2].disk.stalled
        );
        assert!(state.run.view.servers[4].role.is_some());
    }

    #[test]
    fn undo_takes_the_start_of_a_schedule_back() {
        let first = repeat(after(start(), [at(500)]), DISK, "0.4", "5");
        let second = repeat(after(first, [at(1_000)]), LINK, "2", "10");
        let undone = after(second, [RunAction::Undo.into()]);
        let left: Vec<Fault> = undone.run.schedule.iter().map(|one| one.repeat.fault).collect();
        assert_eq!((left, undone.run.view.cuts.len()), (vec![DISK], 0));
    }

    #[test]
    fn a_new_start_replaces_the_schedule_of_the_same_link() {
        let state = repeat(repeat(start(), LINK, "2", "10"), LINK, "1", "3");
        let lasts: Vec<u128> = state.run.schedule.iter().map(|one| one.repeat.lasts.as_millis()).collect();
        assert_eq!(lasts, [1_000]);
        let wrong = repeat(state, DISK, "5", "5");
        assert!(wrong.panels.sheet.is_some() && wrong.notice.is_some() && wrong.run.schedule.len() == 1);
    }
}
