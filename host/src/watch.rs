//! Follows the changes of a value, without polling.

use std::any::Any;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex};

use raftarium_core::Instant;

use crate::call::{Answer, Call};
use crate::error::Error;
use crate::machine::At;
use crate::sys::Locked;

/// The changes of a value. It keeps only the newest one, so a slow reader skips values and delays nobody.
///
/// Drop it to stop watching.
#[derive(Debug)]
pub struct Watch<T>(Arc<Mutex<Slot<T>>>);

#[derive(Debug)]
struct Slot<T> {
    unread: Option<T>,
    end: Option<Error>,
    /// Dropping it wakes the reader.
    bell: Option<Answer<()>>,
}

/// The writing end of a [`Watch`].
pub(crate) struct Feed<T> {
    slot: Arc<Mutex<Slot<T>>>,
    last: Option<T>,
}

impl<T> Watch<T> {
    pub(crate) fn new() -> (Feed<T>, Self) {
        let slot = Arc::new(Mutex::new(Slot { unread: None, end: None, bell: None }));
        (Feed { slot: Arc::clone(&slot), last: None }, Self(slot))
    }

    /// Waits on this thread for the next value. The first one is the current value.
    ///
    /// # Errors
    ///
    /// If the watch has ended, because its server has stopped, was removed or applies no more entries, or because it could not begin.
    pub fn wait(&mut self) -> Result<T, Error> {
        loop {
            match self.take() {
                Ok(result) => return result,
                Err(bell) => _ = bell.wait(),
            }
        }
    }

    /// Does the same as [`wait`](Self::wait), in any async runtime. Dropping the future loses no value.
    ///
    /// # Errors
    ///
    /// If the watch has ended.
    pub async fn changed(&mut self) -> Result<T, Error> {
        loop {
            match self.take() {
                Ok(result) => return result,
                Err(bell) => _ = bell.await,
            }
        }
    }

    /// Returns the news, or else a call that ends when there are some.
    fn take(&self) -> Result<Result<T, Error>, Call<()>> {
        let mut slot = self.0.locked();
        slot.unread.take().map(Ok).or_else(|| slot.end.clone().map(Err)).ok_or_else(|| {
            let (bell, call) = Call::new();
            slot.bell = Some(bell);
            call
        })
    }
}

impl<T> Feed<T> {
    /// Passes on a value, unless it equals the last one.
    pub(crate) fn put(&mut self, value: T)
    where
        T: Clone + PartialEq,
    {
        if self.last.as_ref() != Some(&value) {
            self.last = Some(value.clone());
            self.change(|slot| slot.unread = Some(value));
        }
    }

    /// Only the first reason counts.
    pub(crate) fn end(&self, why: Error) {
        self.change(|slot| _ = slot.end.get_or_insert(why));
    }

    pub(crate) fn is_wanted(&self) -> bool {
        Arc::strong_count(&self.slot) > 1
    }

    fn change(&self, change: impl FnOnce(&mut Slot<T>)) {
        let mut slot = self.slot.locked();
        change(&mut slot);
        let bell = slot.bell.take();
        // A runtime may run the reader as soon as it wakes.
        drop(slot);
        drop(bell);
    }
}

impl<T> Drop for Feed<T> {
    fn drop(&mut self) {
        self.end(Error::Stopped("it dropped the watch".into()));
    }
}

/// Looks at the state after each change.
pub(crate) trait Watcher: Send {
    /// Returns the watcher if it continues.
    fn see(self: Box<Self>, state: &dyn Any, at: At) -> Option<Box<dyn Watcher>>;
    /// Ends it for this reason. `None` means that its time is over.
    fn end(self: Box<Self>, why: Option<Error>);
    fn is_wanted(&self) -> bool;
}

/// Each watcher by the end of its time, and its number.
type ByTime = BTreeMap<(Instant, u64), Box<dyn Watcher>>;

/// The watchers of a server. Only the thread of the state machine adds them and shows them the state.
pub(crate) struct Watchers(Mutex<(u64, ByTime)>);

impl Watchers {
    pub(crate) const fn new() -> Self {
        Self(Mutex::new((0, BTreeMap::new())))
    }

    pub(crate) fn add(&self, until: Instant, watcher: Box<dyn Watcher>) {
        let (last, all) = &mut *self.0.locked();
        *last += 1;
        all.insert((until, *last), watcher);
    }

    pub(crate) fn show(&self, state: &dyn Any, at: At) {
        let all = std::mem::take(&mut self.0.locked().1);
        // A panic ends only its watcher, because it can't have changed the state.
        let see = |(key, watcher): (_, Box<dyn Watcher>)| {
            Some((key, catch_unwind(AssertUnwindSafe(|| watcher.see(state, at))).ok()??))
        };
        let mut left = all.into_iter().filter_map(see).collect();
        self.0.locked().1.append(&mut left);
    }

    /// Returns the time at which the first watcher ends.
    pub(crate) fn next_end(&self) -> Option<Instant> {
        self.0.locked().1.first_key_value().map(|((until, _), _)| *until)
    }

    pub(crate) fn end_late(&self, now: Instant) {
        let late = || self.0.locked().1.first_entry().filter(|first| first.key().0 <= now).map(|first| first.remove());
        std::iter::from_fn(late).for_each(|watcher| watcher.end(None));
    }

    pub(crate) fn end_all(&self, why: &Error) {
        let all = std::mem::take(&mut self.0.locked().1);
        all.into_values().for_each(|watcher| watcher.end(Some(why.clone())));
    }

    pub(crate) fn drop_unwanted(&self) {
        self.0.locked().1.retain(|_, watcher| watcher.is_wanted());
    }
}
