//! Decides which thread handles an input.
//!
//! The loop of the main thread handles the timers, and the inputs in a queue. While it waits, another thread can handle its own input.
//! That takes less time than waking the main thread.

use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use raftarium_core::Instant;

use crate::error::Result;
use crate::sys::channel::{self, Receiver, Sender};
use crate::sys::{Locked, system};

#[cfg(test)]
mod tests;

/// The length of the queue. If it is full, the senders wait.
const QUEUE_MAX: usize = 1_024;

/// A server, as its threads see it. None of these functions may wait. An error ends it.
pub(crate) trait Worker {
    type Input;

    fn now(&self) -> Instant;
    fn take(&mut self, input: Self::Input) -> Result<()>;
    /// Handles the timers of the node.
    fn wake(&mut self);
    /// Carries out all that follows from inputs and timers. Returns the time of the next timer, or `None` at its end.
    fn act(&mut self) -> Result<Option<Instant>>;
    /// Returns a time for which inputs should gather in the queue.
    fn pause(&self) -> Option<Duration>;
}

struct Common<W> {
    /// The inputs that were sent, and not handled so far. No other input may overtake them.
    queued: AtomicUsize,
    parked: Mutex<Option<Parked<W>>>,
}

/// The worker, while the main thread waits.
struct Parked<W> {
    worker: Box<W>,
    /// The time at which the main thread wakes by itself.
    until: Instant,
    /// Its end, its error or its panic on another thread.
    end: Option<std::thread::Result<Result<()>>>,
}

/// The main thread has ended.
#[derive(Debug)]
pub(crate) struct Ended;

/// The side of the other threads. The inputs of each thread keep their order.
pub(crate) struct Inputs<W: Worker> {
    /// `None` only wakes the main thread.
    queue: Sender<Option<W::Input>>,
    common: Weak<Common<W>>,
}

/// The side of the main thread.
pub(crate) struct Main<W: Worker> {
    queue: Receiver<Option<W::Input>>,
    common: Arc<Common<W>>,
}

pub(crate) fn new<W: Worker>() -> (Inputs<W>, Main<W>) {
    let (sender, queue) = channel::bounded(QUEUE_MAX);
    let common = Arc::new(Common { queued: 0.into(), parked: None.into() });
    (Inputs { queue: sender, common: Arc::downgrade(&common) }, Main { queue, common })
}

impl<W: Worker> Clone for Inputs<W> {
    fn clone(&self) -> Self {
        Self { queue: self.queue.clone(), common: Weak::clone(&self.common) }
    }
}

impl<W: Worker> fmt::Debug for Inputs<W> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Inputs").finish_non_exhaustive()
    }
}

impl<W: Worker> Inputs<W> {
    /// Leaves an input to the main thread.
    pub(crate) fn send(&self, input: W::Input) -> Result<(), Ended> {
        self.queue(Some(input))
    }

    /// Handles an input on this thread if the worker is idle, or else sends it. The caller must hold no lock that the worker
    /// needs. So the threads of the program never call this.
    pub(crate) fn handle(&self, input: W::Input) -> Result<(), Ended> {
        let common = self.common.upgrade().ok_or(Ended)?;
        if let Ok(mut lock) = common.parked.try_lock()
            && let Some(parked) = lock.as_mut().filter(|parked| parked.is_idle())
            && common.queued.load(Ordering::Relaxed) == 0
        {
            let must_wake = parked.handle(input);
            drop(lock);
            return if must_wake { self.queue(None) } else { Ok(()) };
        }
        self.send(input)
    }

    fn queue(&self, input: Option<W::Input>) -> Result<(), Ended> {
        self.common.upgrade().ok_or(Ended)?.queued.fetch_add(1, Ordering::Relaxed);
        self.queue.send(input).map_err(|_| Ended)
    }
}

impl<W: Worker> Parked<W> {
    /// From its timer on, the main thread goes first. Otherwise, many inputs could delay a heartbeat.
    fn is_idle(&self) -> bool {
        self.end.is_none() && self.worker.now() < self.until
    }

    /// Returns whether the main thread must wake.
    fn handle(&mut self, input: W::Input) -> bool {
        match catch_unwind(AssertUnwindSafe(|| self.worker.take(input).and_then(|()| self.worker.act()))) {
            Ok(Ok(Some(timer))) => timer < self.until,
            end => {
                self.end = Some(end.map(|end| end.map(drop)));
                true
            }
        }
    }
}

impl<W: Worker> Main<W> {
    /// Runs the worker until its end, and returns it. From then on, inputs are dropped.
    pub(crate) fn run(self, worker: W) -> (W, Result<()>) {
        let mut worker = Box::new(worker);
        loop {
            let until = match worker.act() {
                Ok(Some(until)) => until,
                end => return (*worker, end.map(drop)),
            };
            let mut first = self.queue.try_recv().ok();
            if first.is_none() {
                if let Some(pause) = worker.pause() {
                    system().sleep(pause.min(until.since(worker.now())));
                }
                let longest = until.since(worker.now());
                *self.common.parked.locked() = Some(Parked { worker, until, end: None });
                first = self.queue.recv_timeout(longest).ok();
                let parked = self.common.parked.locked().take().expect("only this thread takes it");
                worker = parked.worker;
                if let Some(end) = parked.end {
                    return (*worker, end.unwrap_or_else(|panic| resume_unwind(panic)));
                }
            }
            // Take all waiting inputs before `wake`. The followers' answers may be among them, and a leader that checks
            // for answers too early steps down. Inputs that are taken together also share messages and syncs.
            for input in first.into_iter().chain(std::iter::from_fn(|| self.queue.try_recv().ok()).take(QUEUE_MAX)) {
                self.common.queued.fetch_sub(1, Ordering::Relaxed);
                if let Some(Err(error)) = input.map(|input| worker.take(input)) {
                    return (*worker, Err(error));
                }
            }
            worker.wake();
        }
    }
}
