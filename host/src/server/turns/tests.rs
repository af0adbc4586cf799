use std::sync::atomic::AtomicU64;
use std::thread::{self, JoinHandle, ThreadId};

use super::*;

/// The first timer. The clock stands, so the main thread waits for an hour.
const HOUR: Instant = Instant::from_micros(3_600_000_000);

enum Order {
    Note(u32),
    Timer(Instant),
    Fail,
    Panic,
    End,
}

struct Clerk {
    micros: Arc<AtomicU64>,
    timer: Option<Instant>,
    notes: Vec<(u32, ThreadId)>,
}

impl Worker for Clerk {
    type Input = Order;

    fn now(&self) -> Instant {
        Instant::from_micros(self.micros.load(Ordering::Relaxed))
    }

    fn take(&mut self, order: Order) -> Result<()> {
        match order {
            Order::Note(number) => self.notes.push((number, thread::current().id())),
            Order::Timer(at) => self.timer = Some(at),
            Order::Fail => return Err("the disk is full".into()),
            Order::Panic => panic!("a bug"),
            Order::End => self.timer = None,
        }
        Ok(())
    }

    fn wake(&mut self) {
        self.timer = self.timer.filter(|timer| self.now() < *timer);
    }

    fn act(&mut self) -> Result<Option<Instant>> {
        Ok(self.timer)
    }

    fn pause(&self) -> Option<Duration> {
        None
    }
}

struct Office {
    inputs: Inputs<Clerk>,
    micros: Arc<AtomicU64>,
    main: JoinHandle<(Clerk, Result<()>)>,
}

impl Office {
    /// Returns when the main thread waits.
    fn idle() -> Self {
        let ((inputs, main), micros) = (new(), Arc::<AtomicU64>::default());
        let (common, clerk) =
            (Arc::clone(&main.common), Clerk { micros: Arc::clone(&micros), timer: Some(HOUR), notes: vec![] });
        let main = thread::spawn(|| main.run(clerk));
        raftarium_kit::wait_for("the main thread waits", || common.parked.locked().is_some());
        Self { inputs, micros, main }
    }

    fn after(self, orders: impl IntoIterator<Item = Order>) -> thread::Result<(Clerk, Result<()>)> {
        orders.into_iter().for_each(|order| _ = self.inputs.handle(order));
        raftarium_kit::wait_for("the main thread ends", || self.main.is_finished());
        assert!(self.inputs.handle(Order::End).is_err() && self.inputs.send(Order::End).is_err());
        self.main.join()
    }
}

#[test]
fn an_idle_worker_runs_on_the_thread_that_brings_the_input() {
    let (clerk, result) = Office::idle().after([Order::Note(1), Order::End, Order::Note(2)]).expect("no panic");
    assert_eq!((clerk.notes, result.is_ok()), (vec![(1, thread::current().id())], true));
}

#[test]
fn an_earlier_timer_wakes_the_main_thread() {
    let (clerk, _) = Office::idle().after([Order::Timer(Instant::ZERO)]).expect("no panic");
    assert_eq!(clerk.timer, None);
}

#[test]
fn the_main_thread_goes_first_when_its_timer_is_due() {
    let office = Office::idle();
    let main = office.main.thread().id();
    office.micros.store(HOUR.as_micros(), Ordering::Relaxed);
    assert_eq!(office.after([Order::Note(1)]).expect("no panic").0.notes, [(1, main)]);
}

#[test]
fn errors_and_panics_end_the_main_thread_before_the_next_input() {
    let (clerk, result) = Office::idle().after([Order::Fail, Order::Note(1)]).expect("no panic");
    assert_eq!((clerk.notes, result.expect_err("it failed").to_string()), (vec![], "the disk is full".into()));
    let panic = Office::idle().after([Order::Panic, Order::End]).err().expect("a panic");
    assert_eq!(crate::error::panic_text(&*panic), "a bug");
}

#[test]
fn the_inputs_of_each_thread_keep_their_order() {
    const EACH: u32 = 20_000;
    let office = Office::idle();
    thread::scope(|scope| {
        for first in [0, EACH, 2 * EACH] {
            let inputs = &office.inputs;
            let pass =
                |number| if number % 7 == 0 { Inputs::send } else { Inputs::handle }(inputs, Order::Note(number));
            scope.spawn(move || (first..first + EACH).try_for_each(pass).expect("it runs"));
        }
    });
    let mut notes = office.after([Order::End]).expect("no panic").0.notes;
    notes.sort_by_key(|(number, _)| number / EACH);
    assert!(notes.iter().map(|(number, _)| *number).eq(0..3 * EACH));
}
