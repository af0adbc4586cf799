//! The timeline of a case, and the times in which no server took a write.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;
use std::time::{Duration, SystemTime};

use serde::{Serialize, Serializer};

/// A shorter pause between two confirmations is the client's own pace.
const SHORTEST_GAP: Duration = Duration::from_millis(700);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct WallTime(pub(crate) SystemTime);

impl WallTime {
    pub(crate) fn now() -> Self {
        Self(SystemTime::now())
    }

    pub(crate) fn since(self, earlier: Self) -> Duration {
        self.0.duration_since(earlier.0).unwrap_or_default()
    }

    fn text(self) -> String {
        humantime::format_rfc3339_millis(self.0).to_string()
    }
}

impl Serialize for WallTime {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text())
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Write {
    pub(crate) server: usize,
    pub(crate) key: String,
    pub(crate) sent: WallTime,
    /// The time of the confirmation, or the error.
    pub(crate) result: Result<WallTime, String>,
}

/// A time in which no server confirmed a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Gap {
    pub(crate) from: WallTime,
    pub(crate) to: Option<WallTime>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Truth {
    pub(crate) events: Vec<(WallTime, String)>,
    pub(crate) writes: Vec<Write>,
    /// The longest time for which this machine kept a thread of the case waiting.
    pub(crate) longest_stall: Duration,
}

/// The truth, shared between threads.
#[derive(Clone, Debug, Default)]
pub(crate) struct Journal(Arc<Mutex<Truth>>);

impl Journal {
    pub(crate) fn lock(&self) -> MutexGuard<'_, Truth> {
        self.0.lock().expect("no thread panics with the lock")
    }

    /// Begins to measure stalls. An overloaded machine causes faults that nobody injected.
    pub(crate) fn watch_for_stalls(&self) {
        const PAUSE: Duration = Duration::from_millis(40);
        let journal = self.clone();
        thread::spawn(move || {
            loop {
                let before = WallTime::now();
                thread::sleep(PAUSE);
                let stall = WallTime::now().since(before).saturating_sub(PAUSE);
                let mut truth = journal.lock();
                truth.longest_stall = truth.longest_stall.max(stall);
            }
        });
    }

    pub(crate) fn note(&self, text: impl Into<String>) {
        self.lock().events.push((WallTime::now(), text.into()));
    }
}

impl Truth {
    /// Returns the pauses between confirmations in which a write failed. Slow writes that all succeed are no gap.
    pub(crate) fn gaps(&self, end: WallTime) -> Vec<Gap> {
        let mut confirmed: Vec<_> = self.writes.iter().filter_map(|write| write.result.clone().ok()).collect();
        confirmed.retain(|moment| *moment <= end);
        confirmed.sort();
        let pause = |(index, &from): (usize, &WallTime)| Gap { from, to: confirmed.get(index + 1).copied() };
        let is_gap = |gap: &Gap| {
            let to = gap.to.unwrap_or(end);
            let failed = |write: &Write| write.result.is_err() && (gap.from..to).contains(&write.sent);
            to.since(gap.from) >= SHORTEST_GAP && self.writes.iter().any(failed)
        };
        confirmed.iter().enumerate().map(pause).filter(is_gap).collect()
    }

    /// Returns the text of `truth.txt`. A failed write has the time of its request, and any other that of its answer.
    pub(crate) fn text(&self, names: &[String], end: WallTime) -> String {
        let time = |write: &Write| write.result.clone().unwrap_or(write.sent);
        let mut writes: Vec<_> = self.writes.iter().collect();
        writes.sort_by_key(|write| write.sent);
        let mut lines = self.events.clone();
        let mut last = BTreeMap::new();
        for write in writes {
            let (was_ok, earlier) = last.get(&write.server).map_or((None, write.sent), |&(ok, at)| (Some(ok), at));
            if was_ok != Some(write.result.is_ok()) {
                let result = write.result.as_ref().map_or_else(|error| format!("FAILS ({error})"), |_| "ok".into());
                // Requests overlap, and a server's changes must stay in their order.
                let at = time(write).max(earlier);
                lines.push((at, format!("  write via {}: {result}", names[write.server])));
                last.insert(write.server, (write.result.is_ok(), at));
            }
        }
        lines.retain(|(at, _)| *at <= end);
        lines.push((end, "end".to_owned()));
        lines.sort_by_key(|(at, _)| *at);
        lines.iter().map(|(at, text)| format!("{} {text}\n", at.text())).collect()
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    pub(crate) fn at(millis: u64) -> WallTime {
        WallTime(SystemTime::UNIX_EPOCH + Duration::from_millis(millis))
    }

    /// Takes the server, the time of the request and the time of the confirmation of each write.
    fn truth(writes: &[(usize, u64, Option<u64>)]) -> Truth {
        let write = |&(server, sent, confirmed): &(usize, u64, Option<u64>)| Write {
            server,
            key: String::new(),
            sent: at(sent),
            result: confirmed.map(at).ok_or("refused".to_owned()),
        };
        Truth { writes: writes.iter().map(write).collect(), ..Truth::default() }
    }

    #[test]
    fn a_gap_needs_a_failure_and_a_pause_on_all_servers() {
        let one_fails = truth(&[(0, 0, Some(10)), (1, 100, None), (0, 300, Some(310)), (1, 400, None)]);
        assert_eq!(one_fails.gaps(at(600)), []);
        let slow = truth(&[(0, 0, Some(10)), (0, 300, Some(1500))]);
        assert_eq!(slow.gaps(at(1600)), []);
        let twice = truth(&[(0, 0, Some(10)), (0, 300, None), (1, 2000, Some(2010)), (1, 2300, None)]);
        let gaps = [Gap { from: at(10), to: Some(at(2010)) }, Gap { from: at(2010), to: None }];
        assert_eq!(twice.gaps(at(5000)), gaps);
    }

    #[test]
    fn the_text_has_only_changes() {
        let truth = truth(&[(0, 0, Some(10)), (0, 300, Some(310)), (0, 900, None), (0, 600, None)]);
        let text = "1970-01-01T00:00:00.010Z   write via a: ok\n\
            1970-01-01T00:00:00.600Z   write via a: FAILS (refused)\n\
            1970-01-01T00:00:01.000Z end\n";
        assert_eq!(truth.text(&["a".to_owned()], at(1000)), text);
    }
}
