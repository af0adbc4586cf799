//! Reports panics to JavaScript.
//!
//! A panic in wasm does not unwind, and the memory may be damaged afterwards. The panic hook therefore sends the report
//! to the shell at once, and the shell refuses all later calls.

use core::cell::RefCell;
use std::panic::{PanicHookInfo, set_hook};
use std::rc::Rc;

use js_sys::Function;
use raftarium_sim as sim;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::boundary::to_js;
use crate::failure::ErrorCode;
use crate::write::{Json, ToJs};

thread_local! {
    static WATCHER: RefCell<Option<Function>> = const { RefCell::new(None) };
    static CURRENT: RefCell<Option<Reproduction>> = const { RefCell::new(None) };
}

/// A copy of a simulation's run. The panic hook can read it while the simulation itself is borrowed.
#[derive(Clone, Debug)]
pub(crate) struct Reproduction(Rc<RefCell<sim::Run>>);

impl Reproduction {
    pub(crate) fn new(run: sim::Run) -> Self {
        Self(Rc::new(RefCell::new(run)))
    }

    /// Makes later panics report this run.
    pub(crate) fn watch(&self) {
        CURRENT.with(|current| current.replace(Some(self.clone())));
    }

    /// Makes later panics report no run.
    pub(crate) fn watch_none() {
        CURRENT.with(RefCell::take);
    }

    /// Adds a command before it is carried out, so that the report of a panic contains it. Returns its position, which is
    /// the one that a timeline gives it.
    pub(crate) fn trying(&self, command: sim::Timed) -> usize {
        let commands = &mut self.0.borrow_mut().commands;
        let position = commands.partition_point(|timed| timed.at <= command.at);
        commands.insert(position, command);
        position
    }

    /// Removes the command at a position, because the timeline has refused it.
    pub(crate) fn refused(&self, position: usize) {
        self.0.borrow_mut().commands.remove(position);
    }

    /// Replaces the commands with those of the timeline.
    pub(crate) fn settle(&self, commands: &[sim::Timed]) {
        let mut run = self.0.borrow_mut();
        // Usually the run already contains the same commands, and copying them all would be slow.
        if run.commands.len() != commands.len() || run.commands.last() != commands.last() {
            run.commands = commands.to_vec();
        }
    }
}

/// The report of a panic.
#[derive(Debug)]
struct Report {
    message: String,
    run: Option<sim::Run>,
}

impl ToJs for Report {
    fn fields(&self, to: &mut Json) {
        to.field("code", &ErrorCode::Panic);
        to.field("message", &self.message);
        to.field("given", &self.run);
        to.field("allowed", &None::<String>);
    }
}

/// Sets the function that receives the report of a panic.
#[wasm_bindgen(js_name = onPanic, skip_typescript)]
pub fn on_panic(watcher: Function) {
    WATCHER.with(|cell| cell.replace(Some(watcher)));
    set_hook(Box::new(tell));
}

/// Panics. The package's tests use this function to test the handling of bugs.
///
/// # Panics
///
/// Always.
#[wasm_bindgen(js_name = panicOnPurpose, skip_typescript)]
pub fn panic_on_purpose() {
    panic!("on purpose");
}

fn tell(info: &PanicHookInfo<'_>) {
    let report = report(info);
    WATCHER.with(|watcher| {
        if let Ok(watcher) = watcher.try_borrow()
            && let Some(watcher) = watcher.as_ref()
        {
            // An error in the watcher must not hide the panic.
            drop(watcher.call1(&JsValue::NULL, &to_js(&report)));
        }
    });
}

fn report(info: &PanicHookInfo<'_>) -> Report {
    let payload = info.payload();
    let text = payload.downcast_ref::<&str>().copied().or_else(|| payload.downcast_ref::<String>().map(String::as_str));
    let story = text.unwrap_or("unknown reason");
    let place = info.location().map(|place| format!(" at {}:{}", place.file(), place.line())).unwrap_or_default();
    let run = CURRENT.with(|current| Some(current.try_borrow().ok()?.as_ref()?.0.try_borrow().ok()?.clone()));
    let reproduce = run.as_ref().map_or_else(
        || "no simulation was running".to_owned(),
        |run| format!("seed {}, {} commands; `given` contains the run", run.setup.seed, run.commands.len()),
    );
    Report { message: format!("Raftarium panicked{place}: {story} ({reproduce})"), run }
}
