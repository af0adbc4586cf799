//! A thread for slow tasks: it writes snapshots, and frees large files and state machines.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::sys;
use crate::sys::channel::{self, Sender};

type Task = Box<dyn FnOnce() + Send>;

#[derive(Clone)]
pub(crate) struct Background {
    tasks: Sender<Task>,
    stops: Arc<AtomicBool>,
}

impl Background {
    pub(crate) fn start() -> io::Result<Self> {
        let (tasks, queue) = channel::unbounded::<Task>();
        sys::spawn("raft-background", move || queue.iter().for_each(|task| task()))?;
        Ok(Self { tasks, stops: Arc::default() })
    }

    pub(crate) fn run(&self, task: impl FnOnce() + Send + 'static) {
        // An error means that a task has panicked. Then nobody waits for the others.
        let _ = self.tasks.send(Box::new(task));
    }

    pub(crate) fn drop(&self, value: impl Send + 'static) {
        self.run(move || drop(value));
    }

    /// Whether long tasks must end early, because the server stops.
    pub(crate) fn stops(&self) -> bool {
        self.stops.load(Ordering::Relaxed)
    }

    /// Ends long tasks early, and waits until no task is left.
    pub(crate) fn stop(&self) {
        self.stops.store(true, Ordering::Relaxed);
        let (done, end) = channel::unbounded::<()>();
        self.run(move || drop(done));
        let _ = end.recv();
    }
}
