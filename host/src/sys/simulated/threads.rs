//! Threads and processes. A thread is a coroutine, and runs until it waits. Then the dice choose the next one. The time
//! jumps ahead when all threads wait.

use std::collections::{BTreeMap, BTreeSet};
use std::future::Future;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker};
use std::time::Duration;

use generator::{Generator, Gn};

use super::{IS_RUNNING, MachineId, WORLD, World, is_running, now, with};
use crate::sys::dice::Dice;

/// The stack of a thread, in words. Only its used pages cost memory.
const STACK: usize = 128 << 10;
/// The time that a thread needs between two waits.
const STEP: Duration = Duration::from_micros(2);

type ThreadId = u64;

#[derive(Default)]
pub(super) struct Threads {
    all: BTreeMap<ThreadId, Thread>,
    ready: Vec<ThreadId>,
    timers: BTreeSet<(Duration, ThreadId)>,
    /// The waiting threads, after the numbers of their bells.
    waiting: BTreeSet<(u64, ThreadId)>,
    /// The threads that would be ready if their process weren't paused.
    held: Vec<ThreadId>,
    paused: BTreeSet<Process>,
    killed: BTreeSet<Process>,
    running: Option<(ThreadId, Process)>,
    /// The last number of a thread, a process or a bell.
    last: u64,
    panics: Vec<String>,
}

struct Thread {
    process: Process,
    /// `None` while it runs.
    code: Option<Generator<'static, (), ()>>,
    /// The bell and the time for which it waits.
    wait: Option<(u64, Option<Duration>)>,
}

/// A process on a machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Process {
    number: u64,
    pub(crate) machine: MachineId,
}

/// The threads of a killed process unwind with this value.
struct Killed;

impl Threads {
    pub(super) fn process(&self) -> Process {
        self.running.map(|(_, process)| process).unwrap_or_default()
    }

    /// Whether the running thread belongs to a killed process. It must have no effect any more.
    pub(super) fn is_dead(&self) -> bool {
        self.killed.contains(&self.process())
    }

    pub(super) const fn number(&mut self) -> u64 {
        self.last += 1;
        self.last
    }

    pub(super) fn ring(&mut self, bell: u64) {
        while let Some(&(_, id)) = self.waiting.range((bell, 0)..(bell + 1, 0)).next() {
            self.wake(id);
        }
    }

    fn wake(&mut self, id: ThreadId) {
        if let Some((bell, until)) = self.all.get_mut(&id).and_then(|thread| thread.wait.take()) {
            self.waiting.remove(&(bell, id));
            until.map(|until| self.timers.remove(&(until, id)));
            self.ready.push(id);
        }
    }

    fn kill(&mut self, process: Process) {
        self.killed.insert(process);
        self.resume(process);
        let ids: Vec<_> = self.all.iter().filter(|(_, thread)| thread.process == process).map(|(id, _)| *id).collect();
        ids.into_iter().for_each(|id| self.wake(id));
    }

    fn resume(&mut self, process: Process) {
        self.paused.remove(&process);
        self.ready.append(&mut self.held);
    }
}

impl World {
    /// Chooses the next thread. Returns `None` if all threads wait for each other.
    fn next_thread(&mut self) -> Option<(ThreadId, Generator<'static, (), ()>)> {
        let threads = &mut self.threads;
        self.now += STEP;
        loop {
            if threads.ready.is_empty() {
                self.now = self.now.max(threads.timers.first()?.0);
            }
            while let Some(&(_, id)) = threads.timers.first().filter(|(at, _)| *at <= self.now) {
                threads.wake(id);
            }
            let id = threads.ready.swap_remove(self.dice.index(threads.ready.len()));
            let thread = threads.all.get_mut(&id)?;
            if threads.paused.contains(&thread.process) {
                threads.held.push(id);
            } else {
                threads.running = Some((id, thread.process));
                return Some((id, thread.code.take()?));
            }
        }
    }

    pub(crate) fn is_paused(&self, process: Process) -> bool {
        self.threads.paused.contains(&process)
    }

    /// Returns the messages of the panics since the last call.
    pub(crate) fn take_panics(&mut self) -> Vec<String> {
        std::mem::take(&mut self.threads.panics)
    }
}

/// Runs `main` in a new world, and then ends all other threads.
///
/// # Errors
///
/// If `main` panics, or waits for ever.
pub(crate) fn run<T: Send + 'static>(seed: u64, main: impl FnOnce() -> T + Send + 'static) -> Result<T, String> {
    let (dice, threads, network, machines) = (Dice::new(seed), Threads::default(), Default::default(), BTreeMap::new());
    WORLD.set(Some(World { now: Duration::ZERO, dice, threads, network, machines }));
    IS_RUNNING.set(true);
    let (result, end) = std::sync::mpsc::channel();
    let first = Process::default().spawn("test", Box::new(move || _ = result.send(main())));
    while with(|world| world.threads.all.contains_key(&first)) && step() {}
    let result = end.try_recv().map_err(|_| {
        with(|world| world.threads.panics.pop()).unwrap_or_else(|| "all threads wait for each other".into())
    });
    with(|world| {
        let processes: BTreeSet<_> = world.threads.all.values().map(|thread| thread.process).collect();
        processes.into_iter().for_each(|process| world.threads.kill(process));
    });
    while step() {}
    IS_RUNNING.set(false);
    drop(WORLD.take());
    result
}

/// Runs one thread until it waits. Returns false if none can run.
fn step() -> bool {
    let Some((id, mut code)) = with(World::next_thread) else { return false };
    code.resume();
    with(|world| {
        let threads = &mut world.threads;
        threads.running = None;
        match threads.all.get_mut(&id) {
            Some(thread) if !code.is_done() => thread.code = Some(code),
            _ => _ = threads.all.remove(&id),
        }
    });
    true
}

impl Process {
    pub(crate) fn new(machine: MachineId) -> Self {
        Self { number: with(|world| world.threads.number()), machine }
    }

    pub(crate) fn spawn(self, name: &str, run: Box<dyn FnOnce() + Send>) -> ThreadId {
        let name = name.to_owned();
        let code = Gn::new_opt(STACK, move || {
            if with(|world| world.threads.is_dead()) {
                return;
            }
            let Err(panic) = catch_unwind(AssertUnwindSafe(run)) else { return };
            if !panic.is::<Killed>() {
                let text = crate::error::panic_text(&*panic);
                with(|world| world.threads.panics.push(format!("the thread `{name}` has panicked: {text}")));
            }
        });
        with(|world| {
            let id = world.threads.number();
            world.threads.all.insert(id, Thread { process: self, code: Some(code), wait: None });
            world.threads.ready.push(id);
            id
        })
    }

    /// Ends all threads at once, like `kill -9`. When this returns, their files and sockets are closed.
    pub(crate) fn kill(self) {
        self.kill_with(|_| ());
    }

    /// Like [`kill`](Self::kill), with another change of the world in the same moment.
    pub(crate) fn kill_with(self, change: impl FnOnce(&mut World)) {
        with(|world| {
            world.threads.kill(self);
            change(world);
        });
        while with(|world| world.threads.all.values().any(|thread| thread.process == self)) {
            sleep(Duration::from_micros(100));
        }
    }

    /// Pauses or resumes the threads.
    pub(crate) fn pause(self, is_paused: bool) {
        with(|world| if is_paused { _ = world.threads.paused.insert(self) } else { world.threads.resume(self) });
    }
}

/// Waits until the bell with this number rings, or until a time. Returns false if waiting again is of no use.
pub(super) fn wait(bell: u64, until: Option<Duration>) -> bool {
    let waits = with(|world| {
        let threads = &mut world.threads;
        let (id, _) = threads.running.filter(|_| !threads.is_dead())?;
        threads.all.get_mut(&id)?.wait = Some((bell, until));
        threads.waiting.insert((bell, id));
        threads.timers.extend(until.map(|until| (until, id)));
        Some(())
    });
    if waits.is_some() {
        #[expect(deprecated, reason = "its successor needs a parameter in each function that can wait")]
        generator::yield_with(());
    }
    let (is_dead, now) = with(|world| (world.threads.is_dead(), world.now));
    if is_dead && !std::thread::panicking() {
        resume_unwind(Box::new(Killed));
    }
    waits.is_some() && !is_dead && until.is_none_or(|until| now < until)
}

pub(super) fn sleep(time: Duration) {
    // No bell has this number.
    wait(0, Some(now() + time));
}

/// Wakes the threads that wait for a change. It also rings when a copy is dropped.
#[derive(Clone, Debug)]
pub(crate) struct Bell(u64);

impl Bell {
    pub(crate) fn new() -> Self {
        Self(with(|world| world.threads.number()))
    }

    pub(crate) fn ring(&self) {
        if is_running() {
            with(|world| world.threads.ring(self.0));
        }
    }

    /// Returns false if the time is over.
    pub(crate) fn wait(&self, until: Option<Duration>) -> bool {
        wait(self.0, until)
    }
}

impl Drop for Bell {
    fn drop(&mut self) {
        self.ring();
    }
}

impl Wake for Bell {
    fn wake(self: Arc<Self>) {
        self.ring();
    }
}

/// Waits for a future, but not longer than `longest`.
pub(crate) fn block_on<F: Future + Unpin>(future: &mut F, longest: Option<Duration>) -> Option<F::Output> {
    let (bell, until) = (Arc::new(Bell::new()), longest.map(|longest| now() + longest));
    let (waker, mut has_time) = (Waker::from(Arc::clone(&bell)), true);
    loop {
        match Pin::new(&mut *future).poll(&mut Context::from_waker(&waker)) {
            Poll::Ready(output) => return Some(output),
            Poll::Pending if has_time => has_time = bell.wait(until),
            Poll::Pending => return None,
        }
    }
}
