//! Lets a program finish its own work before its server stops.

use std::sync::{Arc, Mutex};

use crate::call::{Answer, Call};
use crate::sys::Locked;

/// While this value exists, a stop of the server waits, but not longer than
/// [`Options::stop_timeout`](crate::Options::stop_timeout). The server continues to serve meanwhile.
#[derive(Debug)]
#[must_use = "the delay ends when this value is dropped"]
pub struct Delay(Arc<Delays>);

/// The delays of a server.
#[derive(Debug, Default)]
pub(crate) struct Delays(Mutex<Known>);

#[derive(Debug, Default)]
struct Known {
    count: usize,
    is_asked: bool,
    waiting: Vec<Answer<()>>,
}

impl Delay {
    pub(crate) fn new(delays: Arc<Delays>) -> Self {
        delays.0.locked().count += 1;
        Self(delays)
    }

    /// Returns a call that ends when a signal or [`Raft::stop`](crate::Raft::stop) asks for the stop, or the server fails.
    pub fn asked(&self) -> Call<()> {
        let ((answer, call), mut known) = (Call::new(), self.0.0.locked());
        if known.is_asked {
            _ = answer.send(Ok(()));
        } else {
            known.waiting.retain(|earlier| !earlier.is_closed());
            known.waiting.push(answer);
        }
        call
    }
}

impl Drop for Delay {
    fn drop(&mut self) {
        self.0.0.locked().count -= 1;
    }
}

impl Delays {
    pub(crate) fn ask(&self) {
        let mut known = self.0.locked();
        known.is_asked = true;
        let waiting = std::mem::take(&mut known.waiting);
        drop(known);
        waiting.into_iter().for_each(|answer| _ = answer.send(Ok(())));
    }

    pub(crate) fn is_asked(&self) -> bool {
        self.0.locked().is_asked
    }

    pub(crate) fn exist(&self) -> bool {
        self.0.locked().count > 0
    }
}
