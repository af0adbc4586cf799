//! The log lines of all simulated servers, with the simulated time.

use std::fmt::{self, Write as _};
use std::sync::{Arc, Mutex};

use tracing::field::Field;
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Level, Metadata, Subscriber};

use crate::sys::{Locked, simulated};

#[derive(Clone, Default)]
pub(super) struct Story(Arc<Mutex<Vec<String>>>);

impl Story {
    /// Keeps the events of `run`.
    pub(super) fn listen<T>(&self, run: impl FnOnce() -> T) -> T {
        tracing::subscriber::with_default(self.clone(), run)
    }

    pub(super) fn lines(&self) -> Vec<String> {
        self.0.locked().clone()
    }
}

impl Subscriber for Story {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.is_event() && *metadata.level() <= Level::INFO
    }

    fn event(&self, event: &Event<'_>) {
        let (now, machine) = simulated::with(|world| (world.now(), world.here()));
        let writer = if machine == 0 { "world".into() } else { format!("S{machine}") };
        let mut line = format!("{:8.3} s {writer:>5}:", now.as_secs_f64());
        event.record(&mut |_: &Field, value: &dyn fmt::Debug| _ = write!(line, " {value:?}"));
        self.0.locked().push(line);
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}

    fn record_follows_from(&self, _: &Id, _: &Id) {}

    fn enter(&self, _: &Id) {}

    fn exit(&self, _: &Id) {}
}
