//! State machines for the simulated world: right ones, and those with the usual mistakes.

#![expect(clippy::disallowed_types, reason = "these are the mistakes")]

use std::collections::{BTreeMap, HashMap, HashSet};
use std::net::IpAddr;
use std::sync::Arc;
use std::time::SystemTime;

use bytesize::ByteSize;
use raftarium::testing::Dice;
use raftarium::{At, Migration, StateMachine};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// Defines a state machine whose commands and answers are numbers.
macro_rules! machine {
    ($name:ident, |$state:ident, $number:ident| $apply:expr) => {
        impl StateMachine for $name {
            type Command = u64;
            type Answer = u64;

            fn apply(&mut self, $number: u64, _: At) -> u64 {
                let $state = self;
                $apply
            }
        }
    };
}

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Sum(pub(crate) u64);

#[derive(Serialize, Deserialize)]
pub(crate) enum Add {
    Add(u64),
}

pub(crate) fn add(dice: &mut Dice) -> Add {
    Add::Add(dice.below(9))
}

impl StateMachine for Sum {
    type Command = Add;
    type Answer = u64;

    fn apply(&mut self, Add::Add(number): Add, _: At) -> u64 {
        self.0 += number;
        self.0
    }
}

#[derive(Serialize, Deserialize)]
pub(crate) enum Later {
    Add(u64),
    Halve,
}

pub(crate) fn later(dice: &mut Dice) -> Later {
    if dice.one_in(9) { Later::Halve } else { Later::Add(dice.below(9)) }
}

/// The successor of [`Sum`], with a new command, a new field, and a bonus for each number.
///
/// With `WAITS`, the bonus begins when the cluster switches to the version.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Second<const WAITS: bool> {
    halvings: u64,
    sum: u64,
}

impl<const WAITS: bool> StateMachine for Second<WAITS> {
    type Command = Later;
    type Answer = u64;

    const VERSION: u32 = 1;

    fn needs(command: &Later) -> u32 {
        if matches!(command, Later::Halve) { 1 } else { 0 }
    }

    fn next_expiry(&self, _: At) -> Option<u64> {
        None
    }

    fn migrate(old: &mut Migration<'_>) -> raftarium::Result<Self> {
        Ok(Self { halvings: 0, sum: old.read::<Sum>()?.0 })
    }

    fn apply(&mut self, command: Later, at: At) -> u64 {
        match command {
            Later::Add(number) => self.sum += number + u64::from(at.version >= 1 || !WAITS),
            Later::Halve => (self.sum, self.halvings) = (self.sum / 2, self.halvings + 1),
        }
        self.sum
    }
}

/// A successor of [`Sum`] that has a new command, and declares no version.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Undeclared(u64);

impl StateMachine for Undeclared {
    type Command = Later;
    type Answer = u64;

    const SNAPSHOT_MEMORY: Option<usize> = Some(16);

    fn apply(&mut self, command: Later, _: At) -> u64 {
        self.0 = if let Later::Add(number) = command { self.0 + number } else { self.0 / 2 };
        self.0
    }
}

/// Its snapshots wait on the disk, and are read back with a shortened list.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Recent(Vec<u64>);

impl StateMachine for Recent {
    type Command = u64;
    type Answer = u64;

    const SNAPSHOT_MEMORY: Option<usize> = Some(64);

    fn apply(&mut self, number: u64, _: At) -> u64 {
        self.0.insert(0, number);
        self.0.truncate(40);
        self.0.iter().sum()
    }
}

/// A service with one struct in its commands, its answers and its state.
pub(crate) mod accounts {
    use super::*;

    #[derive(Default, Serialize, Deserialize)]
    #[serde(tag = "kind")]
    pub(crate) enum Accounts {
        #[default]
        Empty,
        Last {
            user: User,
        },
    }

    #[derive(Clone, Serialize, Deserialize)]
    pub(crate) struct User {
        credit: u32,
        phase: Phase,
    }

    #[derive(Clone, Serialize, Deserialize)]
    enum Phase {
        Open,
        Paid,
    }

    pub(crate) fn user(dice: &mut Dice) -> User {
        User { credit: dice.below(900) as u32, phase: dice.choose(&[Phase::Open, Phase::Paid]) }
    }

    impl StateMachine for Accounts {
        type Command = User;
        type Answer = Option<User>;

        fn apply(&mut self, user: User, _: At) -> Option<User> {
            if let Self::Last { user } = std::mem::replace(self, Self::Last { user }) { Some(user) } else { None }
        }
    }
}

/// The successor of [`accounts`], with all changes of types that need no `migrate`.
pub(crate) mod later_accounts {
    use super::*;

    #[derive(Default, Serialize, Deserialize)]
    #[serde(tag = "kind")]
    pub(crate) enum Accounts {
        Last {
            user: User,
        },
        #[default]
        Empty,
    }

    #[derive(Clone, Serialize, Deserialize)]
    pub(crate) struct User {
        phase: Phase,
        #[serde(default)]
        logins: u8,
        credit: i64,
    }

    #[derive(Clone, PartialEq, Serialize, Deserialize)]
    enum Phase {
        Paid,
        Cancelled,
        Open,
    }

    pub(crate) fn user(dice: &mut Dice) -> User {
        let usual = User { phase: dice.choose(&[Phase::Open, Phase::Paid]), logins: 0, credit: dice.below(900) as i64 };
        match dice.below(27) {
            0 => User { phase: Phase::Cancelled, ..usual },
            1 => User { logins: 1, ..usual },
            2 => User { credit: -1, ..usual },
            _ => usual,
        }
    }

    impl StateMachine for Accounts {
        type Command = User;
        type Answer = Option<User>;

        const VERSION: u32 = 1;

        fn needs(user: &User) -> u32 {
            u32::from(user.phase == Phase::Cancelled || user.logins > 0 || user.credit < 0)
        }

        fn apply(&mut self, user: User, _: At) -> Option<User> {
            if let Self::Last { user } = std::mem::replace(self, Self::Last { user }) { Some(user) } else { None }
        }
    }
}

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Hashed(HashMap<u64, ()>);

machine!(Hashed, |state, number| {
    state.0.insert(number, ());
    state.0.keys().copied().next().unwrap_or(0)
});

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Clocked;

machine!(Clocked, |_state, _number| SystemTime::UNIX_EPOCH.elapsed().map_or(0, |time| time.as_micros() as u64));

/// A snapshot loses this sum.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Forgetful {
    #[serde(skip)]
    sum: u64,
}

machine!(Forgetful, |state, number| {
    state.sum += number;
    state.sum
});

/// A right state machine with the everyday types that simple encodings change.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Shop {
    balance: i64,
    settings: HashMap<u64, Value>,
    results: BTreeMap<u64, Option<Value>>,
    visitors: HashSet<IpAddr>,
    last: Vec<Event>,
}

#[derive(Serialize, Deserialize)]
pub(crate) enum Order {
    #[serde(skip)]
    #[expect(dead_code, reason = "it only shifts the numbers of the other variants")]
    Preview,
    Deposit(i64),
    Withdraw(i64),
    Set(u64, Value),
    Note(Event),
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "kind")]
pub(crate) enum Event {
    Login { from: IpAddr },
    Patch { limit: Option<Option<u64>> },
}

pub(crate) fn order(dice: &mut Dice) -> Order {
    match dice.below(5) {
        0 => Order::Deposit(100),
        1 => Order::Withdraw(30),
        2 => Order::Set(dice.below(4), dice.choose(&[Value::Null, json!([1, {"a": null}])])),
        3 => Order::Note(Event::Login { from: [192, 0, 2, dice.below(4) as u8].into() }),
        _ => Order::Note(Event::Patch { limit: dice.choose(&[None, Some(None), Some(Some(5))]) }),
    }
}

impl StateMachine for Shop {
    type Command = Order;
    type Answer = Option<Value>;

    fn apply(&mut self, order: Order, _: At) -> Option<Value> {
        match order {
            Order::Preview => {}
            Order::Deposit(amount) => self.balance += amount,
            Order::Withdraw(amount) => self.balance -= amount,
            Order::Set(key, value) => {
                self.results.insert(key, Some(value.clone()));
                return self.settings.insert(key, value);
            }
            Order::Note(event) => {
                self.visitors.extend(if let Event::Login { from } = event { Some(from) } else { None });
                self.last.insert(0, event);
                self.last.truncate(3);
            }
        }
        None
    }
}

/// A right state machine whose sizes have a rounded readable form. Its commands and its state often need a compact encoding.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Quota<const VERSION: u32> {
    used: Vec<ByteSize>,
}

pub(crate) fn size(dice: &mut Dice) -> ByteSize {
    if dice.one_in(3) { ByteSize(dice.below(1 << 30)) } else { ByteSize::mib(dice.below(9)) }
}

impl<const VERSION: u32> StateMachine for Quota<VERSION> {
    type Command = ByteSize;
    type Answer = ByteSize;

    const VERSION: u32 = VERSION;
    const SNAPSHOT_MEMORY: Option<usize> = if VERSION == 0 { None } else { Some(64) };

    fn apply(&mut self, size: ByteSize, _: At) -> ByteSize {
        self.used.insert(0, size);
        self.used.truncate(3);
        ByteSize(self.used.iter().map(ByteSize::as_u64).sum())
    }
}

/// Each server gets 0 for the number of a command. So all of them agree on a wrong sum.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Deaf {
    sum: u64,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Unsent {
    #[serde(skip)]
    pub(crate) number: u64,
}

impl StateMachine for Deaf {
    type Command = Unsent;
    type Answer = ();

    fn apply(&mut self, Unsent { number }: Unsent, _: At) {
        self.sum += number;
    }
}

/// Its list gets the order of a hash set.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Shuffled {
    queue: Arc<Vec<u64>>,
}

machine!(Shuffled, |state, _number| {
    state.queue = Arc::new(HashSet::<u64>::from_iter(0..20).into_iter().collect());
    0
});

/// A right state machine, whose hash set is written as a list.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(from = "Vec<u64>", into = "Vec<u64>")]
pub(crate) struct Hidden(HashSet<u64>);

impl From<Vec<u64>> for Hidden {
    fn from(list: Vec<u64>) -> Self {
        Self(list.into_iter().collect())
    }
}

impl From<Hidden> for Vec<u64> {
    fn from(hidden: Hidden) -> Self {
        hidden.0.into_iter().collect()
    }
}

machine!(Hidden, |state, number| u64::from(state.0.insert(number)));
