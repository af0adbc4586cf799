//! Limits the calls that wait at a server, so that a flood can't fill its memory.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::call::Answer;
use crate::error::Error;

#[derive(Debug)]
pub(crate) struct Limiter {
    calls: AtomicUsize,
    bytes: AtomicUsize,
    /// The most calls, and the most bytes.
    limits: (usize, usize),
}

/// The place of a waiting call.
pub(crate) struct Permit(Arc<Limiter>, usize);

impl Limiter {
    pub(crate) fn new(limits: (usize, usize)) -> Arc<Self> {
        Arc::new(Self { calls: 0.into(), bytes: 0.into(), limits })
    }

    /// Returns a place for a call with this many bytes.
    pub(crate) fn enter(self: &Arc<Self>, length: usize) -> Result<Permit, Error> {
        let (calls, bytes) =
            (self.calls.fetch_add(1, Ordering::Relaxed), self.bytes.fetch_add(length, Ordering::Relaxed));
        let permit = Permit(Arc::clone(self), length);
        if calls >= self.limits.0 || calls > 0 && bytes + length > self.limits.1 {
            return Err(Error::Busy(format!("{calls} calls with {bytes} bytes wait for their answers").into()));
        }
        Ok(permit)
    }
}

impl Permit {
    /// Frees the place before the caller has its result, and can call again.
    pub(crate) fn leave<T>(self, answer: Answer<T>, result: Result<T, Error>) {
        drop(self);
        // The caller may have dropped its call.
        let _ = answer.send(result);
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        self.0.calls.fetch_sub(1, Ordering::Relaxed);
        self.0.bytes.fetch_sub(self.1, Ordering::Relaxed);
    }
}
