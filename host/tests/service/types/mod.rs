//! Real servers go through two upgrades that change the types in their commands, their answers and their states. Each value is
//! kept, or the upgrade is refused before the cluster switches, with the name of the field.
//!
//! Each seed uses all changes that must work, and one change that may be refused.
//! `RAFTARIUM_SEEDS=0..1000 cargo test -p raftarium --test service types::` tries more seeds.

mod changes;

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::path::Path;
use std::time::Duration;

use raftarium::{At, Error, Migration, Raft, StateMachine, Status};
use raftarium_kit::{Folder, LIMIT, Part, Random, test_in_two_parts, until, wait_for};
use serde::{Deserialize, Serialize};

use self::changes::{After, Before, CHANGES, Change, Promise, Side};
use crate::{crash, line};

/// A value whose type changes in the first upgrade, or in the second one.
#[derive(Clone, Debug, Serialize, Deserialize)]
enum Item<A, B> {
    First(Wrapped<A>),
    Second(Wrapped<B>),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
enum Wrapped<T> {
    Plain(T),
    InMap(BTreeMap<u8, T>),
    /// `serde` reads this one through a buffer of its own.
    InTagged(Tagged<T>),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Tagged<T> {
    Only { inner: T },
}

/// Describes an item for all versions.
#[derive(Clone, Debug)]
struct Sample {
    value: Before,
    /// The version that changes its type.
    changed_by: u32,
    wrapping: u64,
}

impl Sample {
    fn draw(change: Change, dice: &mut Random) -> Self {
        let needs_comparison = matches!(change.promise, Promise::NamesFieldAfterComparison(_));
        let changed_by = if needs_comparison { 1 } else { dice.choose(&[1, 2]) };
        Self { value: (change.draw)(dice), changed_by, wrapping: dice.below(3) }
    }

    fn item<A: Side, B: Side>(&self) -> Option<Item<A, B>> {
        Some(if self.changed_by == 1 { Item::First(self.wrapped()?) } else { Item::Second(self.wrapped()?) })
    }

    fn wrapped<T: Side>(&self) -> Option<Wrapped<T>> {
        let value = T::from_before(self.value.clone())?;
        Some(match self.wrapping {
            0 => Wrapped::Plain(value),
            1 => Wrapped::InMap([(1, value)].into()),
            _ => Wrapped::InTagged(Tagged::Only { inner: value }),
        })
    }
}

#[derive(Serialize, Deserialize)]
struct Shelf<const VERSION: u32, A, B> {
    items: Vec<Item<A, B>>,
}

impl<const VERSION: u32, A, B> Default for Shelf<VERSION, A, B> {
    fn default() -> Self {
        Self { items: vec![] }
    }
}

#[derive(Serialize, Deserialize)]
enum Command<A, B> {
    Store(Item<A, B>),
    /// Only the answer has the item.
    Echo(Item<A, B>),
}

impl<const VERSION: u32, A: Side, B: Side> StateMachine for Shelf<VERSION, A, B> {
    type Command = Command<A, B>;
    type Answer = Option<Item<A, B>>;

    const VERSION: u32 = VERSION;

    /// Version 1 reads its own type. Version 2 has a type for the old state, which reuses the new types inside.
    fn migrate(old: &mut Migration<'_>) -> raftarium::Result<Self> {
        #[derive(Deserialize)]
        struct OldShelf<A, B> {
            items: Vec<Item<A, B>>,
        }

        assert_eq!(old.version(), VERSION - 1, "each switch has replaced the older snapshots");
        if VERSION == 1 { old.read() } else { Ok(Self { items: old.read::<OldShelf<A, B>>()?.items }) }
    }

    fn apply(&mut self, command: Command<A, B>, _: At) -> Option<Item<A, B>> {
        match command {
            Command::Store(item) => self.items.push(item),
            Command::Echo(item) => return Some(item),
        }
        None
    }
}

/// A running server of any version.
trait Server {
    fn status(&self) -> Status;
    fn is_ready(&self) -> bool;
    fn lead(&self);
    fn snapshot(&self);
    fn stop(&self);
    fn crash(&self, folder: &Path);
    fn store(&self, sample: &Sample);
    fn open_session(&self) -> u64;
    /// Sends the first command of a session, or repeats it, and checks its answer.
    fn echo(&self, session: u64, sent: &Sample, expected: &Sample);
    /// Sends a value that only version 1 and later ones can read, if this is one of them.
    fn echo_new_value(&self) -> Option<Result<(), Error>>;
    fn assert_has(&self, samples: &[Sample]);
}

impl<const VERSION: u32, A: Side, B: Side> Server for Raft<Shelf<VERSION, A, B>> {
    fn status(&self) -> Status {
        self.status().wait().expect("it runs")
    }

    fn is_ready(&self) -> bool {
        self.ready().wait().is_ok()
    }

    fn lead(&self) {
        self.hand_over(Some(self.id())).wait().expect("all servers run");
    }

    fn snapshot(&self) {
        wait_for("the server is ready", || self.is_ready());
        self.snapshot().wait().expect("its state can be read back");
    }

    fn stop(&self) {
        self.stop().wait().expect("it stops");
    }

    fn crash(&self, folder: &Path) {
        crash(self, folder);
    }

    fn store(&self, sample: &Sample) {
        self.apply(Command::Store(sample.item().expect("this version can hold it"))).wait().expect("an answer");
    }

    fn open_session(&self) -> u64 {
        self.open_session().wait().expect("a session")
    }

    fn echo(&self, session: u64, sent: &Sample, expected: &Sample) {
        let answer = self.apply_once(session, 1, Command::Echo(sent.item().expect("this version can hold it"))).wait();
        assert_eq!(format!("{:?}", answer.expect("an answer")), format!("{:?}", expected.item::<A, B>()));
    }

    fn echo_new_value(&self) -> Option<Result<(), Error>> {
        let value = (&changes::with_phone() as &dyn std::any::Any).downcast_ref::<A>()?.clone();
        Some(self.apply(Command::Echo(Item::First(Wrapped::Plain(value)))).wait().map(drop))
    }

    fn assert_has(&self, samples: &[Sample]) {
        let items = self.read(|shelf, _| format!("{:?}", Vec::from_iter(shelf.items.iter().map(Some)))).wait();
        assert_eq!(items, Ok(format!("{:?}", Vec::from_iter(samples.iter().map(Sample::item::<A, B>)))));
    }
}

fn open(version: u32, folder: &Path) -> Result<Box<dyn Server>, String> {
    fn open<M: StateMachine>(folder: &Path) -> Result<Raft<M>, String> {
        let options = Raft::options().call_timeout(LIMIT).election_timeout(Duration::from_millis(100));
        options.open(folder).map_err(|error| error.to_string())
    }
    Ok(match version {
        0 => Box::new(open::<Shelf<0, Before, Before>>(folder)?),
        1 => Box::new(open::<Shelf<1, After, Before>>(folder)?),
        _ => Box::new(open::<Shelf<2, After, After>>(folder)?),
    })
}

struct Trial {
    dice: Random,
    folder: Folder,
    servers: Vec<Box<dyn Server>>,
    stored: Vec<Sample>,
    /// The answer that each session keeps.
    answered: BTreeMap<u64, Sample>,
}

impl Trial {
    fn start(seed: u64) -> Self {
        let (mut dice, folder) = (Random::new(seed), Folder::new("types"));
        let ids = 1..=dice.choose(&[1, 3]);
        let lines = Vec::from_iter(ids.clone().map(|id| line(&folder, id))).join("\n");

        let start = |id: u64| {
            raftarium::create(folder.join(id.to_string()), &lines).expect("a new server");
            open(0, &folder.join(id.to_string())).expect("it starts")
        };
        Self { dice, servers: ids.map(start).collect(), folder, stored: vec![], answered: BTreeMap::new() }
    }

    /// Puts a value into the state or into an answer, through any server.
    fn send(&mut self, sample: Sample) {
        let server = &self.servers[self.dice.index(self.servers.len())];
        if self.dice.one_in(2) {
            server.store(&sample);
            self.stored.push(sample);
        } else {
            let session = server.open_session();
            server.echo(session, &sample, &sample);
            self.answered.insert(session, sample);
        }
    }

    fn send_working_changes(&mut self) {
        self.servers[self.dice.index(self.servers.len())].lead();
        for change in CHANGES.iter().filter(|change| change.promise == Promise::Works) {
            let sample = Sample::draw(*change, &mut self.dice);
            self.send(sample);
        }
    }

    /// Crashes a server, starts it with another version, and waits until it is ready. An error is its refusal.
    fn restart(&mut self, place: usize, version: u32) -> Result<(), String> {
        let folder = self.folder.join((place + 1).to_string());
        self.servers[place].crash(&folder);
        self.servers[place] = open(version, &folder)?;

        let server = &self.servers[place];
        until("the server is ready or halts", || {
            server.status().halted.map(Err).or(server.is_ready().then_some(Ok(())))
        })
    }

    /// Upgrades one server after another, while clients write. After a refusal, all servers go back.
    fn upgrade(&mut self, version: u32) -> Result<(), String> {
        // Without a snapshot, the new program meets the values in commands.
        self.servers.iter().filter(|_| self.dice.one_in(2)).for_each(|server| server.snapshot());

        for place in 0..self.servers.len() {
            if let Err(refusal) = self.restart(place, version) {
                for place in (0..=place).rev() {
                    self.restart(place, version - 1).expect("the earlier program can return");
                }
                return Err(refusal);
            }
            self.send_working_changes();
        }

        wait_for("the cluster switches", || self.servers.iter().all(|server| server.status().version == version));

        // A crash doesn't wait for the snapshot after the switch, which the next version needs.
        let is_done = |status: Status| status.problems.iter().all(|problem| problem.kind != "upgrade");
        self.servers.iter().for_each(|server| wait_for("the upgrade is finished", || is_done(server.status())));
        Ok(())
    }

    fn assert_all_is_kept(&mut self) {
        let harmless = Sample::draw(CHANGES[0], &mut self.dice);
        self.servers.iter().for_each(|server| server.assert_has(&self.stored));
        for (session, sample) in &self.answered {
            self.servers[self.dice.index(self.servers.len())].echo(*session, &harmless, sample);
        }
    }
}

impl Drop for Trial {
    fn drop(&mut self) {
        self.servers.iter().for_each(|server| server.stop());
    }
}

fn each_value_is_kept_or_the_upgrade_is_refused(part: Part) {
    let risky = Vec::from_iter(CHANGES.iter().filter(|change| change.promise != Promise::Works));
    for seed in part.seeds(0..3 * risky.len() as u64, 4) {
        let mut trial = Trial::start(seed);
        let change = *risky[seed as usize % risky.len()];
        let sample = Sample::draw(change, &mut trial.dice);
        println!("RAFTARIUM_SEEDS={seed}..{} repeats this: {sample:?}", seed + 1);

        trial.send_working_changes();
        trial.send(sample.clone());
        for version in [1, 2] {
            let result = trial.upgrade(version);
            trial.assert_all_is_kept();

            if let (Err(refusal), Promise::NamesField(field) | Promise::NamesFieldAfterComparison(field)) =
                (result, change.promise)
            {
                println!("it is refused: {refusal}");
                assert!(version == sample.changed_by && refusal.contains(field), "{refusal}");
                break;
            }
        }
    }
}
test_in_two_parts!(each_value_is_kept_or_the_upgrade_is_refused);

#[test]
fn a_command_that_the_earlier_version_cannot_read_halts_no_server() {
    let mut trial = (0..).map(Trial::start).find(|trial| trial.servers.len() == 3).expect("a cluster of three");
    trial.send_working_changes();
    trial.restart(0, 1).expect("these changes work");

    for leader in [1, 0] {
        trial.servers[leader].lead();
        // The new leader must have heard of the others' versions.
        wait_for("S1 knows an older voter", || !trial.servers[0].status().older_members.is_empty());
        let refusal = trial.servers[0].echo_new_value();
        assert!(matches!(&refusal, Some(Err(Error::Refused(why))) if why.contains("phone")), "{refusal:?}");
    }

    trial.upgrade(1).expect("no server has halted");
    assert_eq!(trial.servers[0].echo_new_value(), Some(Ok(())));
}
