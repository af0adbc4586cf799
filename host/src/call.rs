//! The result of a call, for threads and for every async runtime.

use std::future::Future;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use crate::error::Error;

/// A call that has begun. Wait for its result on a thread with [`wait`](Self::wait), or with `.await` in any runtime.
///
/// Dropping this value does not cancel the call.
#[derive(Debug)]
pub struct Call<T>(oneshot::Receiver<Result<T, Error>>);

/// Sends the result of a call.
pub(crate) type Answer<T> = oneshot::Sender<Result<T, Error>>;

impl<T> Call<T> {
    pub(crate) fn new() -> (Answer<T>, Self) {
        let (answer, call) = oneshot::channel();
        (answer, Self(call))
    }

    /// Returns a call that has failed at once.
    pub(crate) fn failed(error: Error) -> Self {
        let (answer, call) = Self::new();
        // The receiver exists.
        let _ = answer.send(Err(error));
        call
    }

    /// Waits for the result on this thread.
    ///
    /// # Errors
    ///
    /// If there is no answer. [`Error`] says whether the call can have taken effect.
    pub fn wait(self) -> Result<T, Error> {
        #[cfg(feature = "testing")]
        if crate::sys::simulated::is_running() {
            return crate::sys::simulated::block_on(&mut { self }, None).unwrap_or_else(|| Err(ended()));
        }
        self.0.recv().unwrap_or_else(|_| Err(ended()))
    }

    /// Waits for the result, but not longer than `longest`.
    pub(crate) fn wait_for(&mut self, longest: Duration) -> Option<Result<T, Error>> {
        #[cfg(feature = "testing")]
        if crate::sys::simulated::is_running() {
            return crate::sys::simulated::block_on(self, Some(longest));
        }
        match self.0.recv_timeout(longest) {
            Ok(result) => Some(result),
            Err(oneshot::RecvTimeoutError::Timeout) => None,
            Err(oneshot::RecvTimeoutError::Disconnected) => Some(Err(ended())),
        }
    }
}

impl<T> Future for Call<T> {
    type Output = Result<T, Error>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        Poll::Ready(ready!(Pin::new(&mut self.0).poll(context)).unwrap_or_else(|_| Err(ended())))
    }
}

fn ended() -> Error {
    Error::Stopped("it dropped the call".into())
}
