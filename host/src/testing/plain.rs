//! The plain state machine: it gets the user's own commands in the order of the cluster, without an encoding and without Raft.
//! Servers can agree with each other on a wrong value, but not with this machine.

use std::any::Any;
use std::cell::RefCell;
use std::sync::Arc;

use super::ledger::{Step, ledger};
use super::program::Program;
use crate::encoding::outline::Outline;
use crate::encoding::{self, Source};
use crate::machine::StateMachine;

thread_local! {
    /// The versions of the service in this test.
    static PROGRAMS: RefCell<Vec<Arc<dyn Program>>> = const { RefCell::new(vec![]) };
    /// A [`Plain`] for each type of state machine.
    static MACHINES: RefCell<Vec<Box<dyn Any>>> = const { RefCell::new(vec![]) };
}

struct Plain<M> {
    machine: M,
    /// The hash of its past.
    past: u64,
}

/// The right results of a command.
pub(super) struct Expected {
    pub(super) answer: Outline,
    pub(super) state: Outline,
}

/// Forgets the previous test.
pub(super) fn begin(programs: &[Arc<dyn Program>]) {
    PROGRAMS.set(programs.into());
    MACHINES.take();
}

/// Returns the results of the last command of a past. `None` if this program can't read one of its commands.
pub(super) fn expected<M: StateMachine>(past: u64) -> Option<Expected> {
    let kept = MACHINES.with_borrow_mut(|all| all.extract_if(.., |plain| plain.is::<Plain<M>>()).next());
    let kept = kept.and_then(|plain| plain.downcast::<Plain<M>>().ok());

    // After a restore or a recovery, the new past doesn't continue the machine's.
    let continued = kept.and_then(|plain| Some((ledger(|ledger| ledger.steps(plain.past, past))?, plain.machine)));
    let (steps, mut machine) = continued.or_else(|| Some((ledger(|ledger| ledger.steps(0, past))?, M::default())))?;

    let mut answer = None;
    for step in steps {
        answer = Some(machine.apply(command::<M>(step)?, step.at));
    }
    let expected = Expected { answer: Outline::of(&answer?), state: Outline::of(&machine) };
    MACHINES.with_borrow_mut(|all| all.push(Box::new(Plain { machine, past })));
    Some(expected)
}

/// Creates a command again. A program with another type of commands reads it from its bytes.
fn command<M: StateMachine>(step: Step) -> Option<M::Command> {
    let sender = PROGRAMS.with_borrow(|programs| Arc::clone(&programs[step.program]));
    match sender.command(step.seed).downcast() {
        Ok(command) => Some(*command),
        Err(_) => encoding::decode(&sender.encoded_command(step.seed)?, Source::OtherVersion).ok(),
    }
}
