//! The result of a call, for threads and for every async runtime.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker, ready};
use std::thread::{self, Thread};
use std::time::Duration;

use crate::error::Error;
use crate::sys::system;

/// A call that has begun. Wait for its result on a thread with [`wait`](Self::wait), or with `.await` in any runtime.
///
/// Dropping this value does not cancel the call.
#[derive(Debug)]
pub struct Call<T>(oneshot::AsyncReceiver<Result<T, Error>>);

/// Sends the result of a call.
pub(crate) type Answer<T> = oneshot::Sender<Result<T, Error>>;

impl<T> Call<T> {
    pub(crate) fn new() -> (Answer<T>, Self) {
        let (answer, call) = oneshot::channel();
        (answer, Self(call.into_future()))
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
    pub fn wait(mut self) -> Result<T, Error> {
        self.block(None).unwrap_or_else(|| Err(ended()))
    }

    /// Waits for the result, but not longer than `longest`.
    pub(crate) fn wait_for(&mut self, longest: Duration) -> Option<Result<T, Error>> {
        self.block(Some(longest))
    }

    fn block(&mut self, longest: Option<Duration>) -> Option<Result<T, Error>> {
        #[cfg(feature = "testing")]
        if crate::sys::simulated::is_running() {
            return crate::sys::simulated::block_on(self, longest);
        }

        let until = longest.map(|longest| system().now() + longest);
        let waker = Waker::from(Arc::new(Sleeper(thread::current())));
        loop {
            if let Poll::Ready(result) = Pin::new(&mut *self).poll(&mut Context::from_waker(&waker)) {
                return Some(result);
            }
            match until.map(|until| until.saturating_sub(system().now())) {
                None => thread::park(),
                Some(Duration::ZERO) => return None,
                Some(rest) => thread::park_timeout(rest),
            }
        }
    }
}

/// Wakes the thread that waits for a call.
struct Sleeper(Thread);

impl Wake for Sleeper {
    fn wake(self: Arc<Self>) {
        self.0.unpark();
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
