//! The channels of the standard library. In the simulated world, their threads wait for a bell instead.

use std::fmt;
use std::sync::mpsc;
pub(crate) use std::sync::mpsc::{RecvError, RecvTimeoutError, SendError, TryRecvError};
use std::time::Duration;

#[cfg(feature = "testing")]
use super::simulated::{self, Bell};

pub(crate) struct Sender<T> {
    queue: Queue<T>,
    #[cfg(feature = "testing")]
    bell: Option<Bell>,
}

enum Queue<T> {
    Unbounded(mpsc::Sender<T>),
    Bounded(mpsc::SyncSender<T>),
}

pub(crate) struct Receiver<T> {
    queue: mpsc::Receiver<T>,
    #[cfg(feature = "testing")]
    bell: Option<Bell>,
}

pub(crate) fn unbounded<T>() -> (Sender<T>, Receiver<T>) {
    let (sender, receiver) = mpsc::channel();
    pair(Queue::Unbounded(sender), receiver)
}

/// Returns a channel whose senders wait while it has `most` values.
pub(crate) fn bounded<T>(most: usize) -> (Sender<T>, Receiver<T>) {
    let (sender, receiver) = mpsc::sync_channel(most);
    pair(Queue::Bounded(sender), receiver)
}

fn pair<T>(sender: Queue<T>, receiver: mpsc::Receiver<T>) -> (Sender<T>, Receiver<T>) {
    #[cfg(feature = "testing")]
    let bell = simulated::is_running().then(Bell::new);
    let sender = Sender {
        queue: sender,
        #[cfg(feature = "testing")]
        bell: bell.clone(),
    };
    let receiver = Receiver {
        queue: receiver,
        #[cfg(feature = "testing")]
        bell,
    };
    (sender, receiver)
}

impl<T> fmt::Debug for Sender<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Sender").finish_non_exhaustive()
    }
}

impl<T> Clone for Sender<T> {
    fn clone(&self) -> Self {
        Self {
            queue: match &self.queue {
                Queue::Unbounded(queue) => Queue::Unbounded(queue.clone()),
                Queue::Bounded(queue) => Queue::Bounded(queue.clone()),
            },
            #[cfg(feature = "testing")]
            bell: self.bell.clone(),
        }
    }
}

impl<T> Sender<T> {
    pub(crate) fn send(&self, value: T) -> Result<(), SendError<T>> {
        #[cfg(feature = "testing")]
        if let Some(bell) = &self.bell {
            let mut value = value;
            loop {
                match self.try_send(value) {
                    Ok(()) => return Ok(()),
                    Err(mpsc::TrySendError::Full(back)) if bell.wait(None) => value = back,
                    Err(mpsc::TrySendError::Full(back) | mpsc::TrySendError::Disconnected(back)) => {
                        return Err(SendError(back));
                    }
                }
            }
        }
        match &self.queue {
            Queue::Unbounded(queue) => queue.send(value),
            Queue::Bounded(queue) => queue.send(value),
        }
    }

    #[cfg(feature = "testing")]
    fn try_send(&self, value: T) -> Result<(), mpsc::TrySendError<T>> {
        match &self.queue {
            Queue::Unbounded(queue) => queue.send(value)?,
            Queue::Bounded(queue) => queue.try_send(value)?,
        }
        self.bell.iter().for_each(Bell::ring);
        Ok(())
    }
}

impl<T> Receiver<T> {
    pub(crate) fn recv(&self) -> Result<T, RecvError> {
        #[cfg(feature = "testing")]
        if let Some(bell) = &self.bell {
            return self.wait(bell, None).map_err(|_| RecvError);
        }
        self.queue.recv()
    }

    pub(crate) fn recv_timeout(&self, longest: Duration) -> Result<T, RecvTimeoutError> {
        #[cfg(feature = "testing")]
        if let Some(bell) = &self.bell {
            return self.wait(bell, Some(simulated::now().saturating_add(longest)));
        }
        self.queue.recv_timeout(longest)
    }

    pub(crate) fn try_recv(&self) -> Result<T, TryRecvError> {
        let value = self.queue.try_recv()?;
        #[cfg(feature = "testing")]
        self.bell.iter().for_each(Bell::ring);
        Ok(value)
    }

    /// Returns the values until all senders are gone.
    pub(crate) fn iter(&self) -> impl Iterator<Item = T> {
        std::iter::from_fn(|| self.recv().ok())
    }

    #[cfg(feature = "testing")]
    fn wait(&self, bell: &Bell, until: Option<Duration>) -> Result<T, RecvTimeoutError> {
        let mut has_time = true;
        loop {
            match self.try_recv() {
                Ok(value) => return Ok(value),
                Err(TryRecvError::Disconnected) => return Err(RecvTimeoutError::Disconnected),
                Err(TryRecvError::Empty) if has_time => has_time = bell.wait(until),
                Err(TryRecvError::Empty) => return Err(RecvTimeoutError::Timeout),
            }
        }
    }
}
