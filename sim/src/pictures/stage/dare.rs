//! The dare to lose a saved write: where its entry still is, and the sentences about that.
//!
//! The dare concerns the first request of a run, if that is [`write`]. It is about the entry on the disks, and not about
//! the value of x. Everything here follows from the displayed moment and the commands before it, so it is also true
//! after going back in time, and in each branch.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{EntryId, NodeId};
use serde::Serialize;

use crate::model::address::ClientId;
use crate::model::command::{Command, Timed};
use crate::model::fault::{Fault, Turn};
use crate::model::op::Op;
use crate::model::request::{Answer, RequestStatus};
use crate::model::setup::Setup;
use crate::model::text::{commas, list};
use crate::outlook::copies::Copies;
use crate::story::WELCOME;
use crate::timeline::Timeline;

/// After this many faults, the visitor has tried a crash, a split and one more idea, and gets the offer of an attack.
const FAULTS_BEFORE_OFFER: usize = 3;
/// More names than these don't fit into a line on a phone.
const NAMES_MAX: usize = 4;

/// Returns the write that the visitor is dared to lose.
#[must_use]
pub fn write() -> Command {
    Command::Request { client: ClientId(1), server: None, op: put() }
}

fn put() -> Op {
    Op::Put { key: "x".into(), value: "1".into() }
}

/// The state of the dare at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Dare {
    /// The entry of the saved write.
    pub entry: EntryId,
    /// The servers that have the entry on a readable disk, in the log or in a snapshot. They may be down.
    pub holders: Vec<NodeId>,
    /// How far the visitor has come.
    pub standing: Standing,
    /// The sentence that says where the entry is.
    pub lead: String,
    /// The sentence that dares the visitor, or tells the result of the last attempt.
    pub detail: String,
    /// The sentence that offers an attack, after a few faults have failed.
    pub offer: Option<&'static str>,
}

/// How far the visitor has come with the dare.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub enum Standing {
    /// The write is saved, and it is the only command so far.
    Invited,
    /// A disk still has the entry.
    Kept,
    /// No disk is known to have the entry, but a copy may exist.
    Unsure,
    /// No copy of the entry exists.
    Lost,
}

impl Dare {
    /// Returns the dare at the displayed moment. `None` until the client has heard that [`write`] is saved.
    #[must_use]
    pub fn of(timeline: &Timeline) -> Option<Self> {
        let world = timeline.world();
        let request = world.requests().get(0).filter(|request| request.op == put())?;
        let RequestStatus::Answered { at: saved, answer: Answer::Committed { entry, .. } } = request.status else {
            return None;
        };

        let commands = timeline.commands();
        let commands = &commands[..commands.partition_point(|timed| timed.at <= world.last_event_at())];
        let copies = Copies::of(world, entry, &request.op);
        let servers = world.servers().len();

        let mut offer = None;
        let (standing, lead, detail) = if copies.holders.is_empty() {
            without_holders(&copies, commands, world.setup())
        } else if commands.len() == 1 {
            let lead = format!("x=1 is saved on {}.", place(&copies, servers, "server"));
            (Standing::Invited, lead, "Now try to lose it with a crash or a split.".into())
        } else {
            let attempts = attempts(&commands[commands.partition_point(|timed| timed.at < saved)..], world.setup());
            let faults = attempts.iter().filter(|command| !changes_x(command)).count();
            offer = (faults >= FAULTS_BEFORE_OFFER).then_some("If one rule is missing, Raft does lose writes.");

            let lead = format!("x=1 is still on {}.", place(&copies, servers, "disk"));
            (Standing::Kept, lead, last_attempt(&attempts, faults))
        };
        Some(Self { entry, holders: copies.holders, standing, lead, detail, offer })
    }
}

/// Names the disks or the servers that have the entry: `all five disks`, `two disks: S4, S5`.
fn place(copies: &Copies, servers: usize, noun: &str) -> String {
    const NUMBERS: [&str; 10] = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

    let count = copies.holders.len();
    let number = NUMBERS.get(count).map_or_else(|| count.to_string(), |word| (*word).into());
    let plural = if count == 1 { "" } else { "s" };
    // The logs no longer show an entry that is in a snapshot.
    let form = match copies.snapshots {
        0 => "",
        1 if count == 1 => ", in a snapshot",
        snapshots if snapshots == count => ", in snapshots",
        _ => ", in logs and snapshots",
    };

    if count == servers && count > 1 {
        format!("all {number} {noun}s{form}")
    } else if count <= NAMES_MAX {
        format!("{number} {noun}{plural} ({}){form}", commas(&copies.holders))
    } else {
        format!("{count} of {servers} {noun}s{form}")
    }
}

/// Tells the result of the last fault or write to x. The words change only with a command, so that they can be read.
fn last_attempt(attempts: &[&Command], faults: usize) -> String {
    match attempts.last() {
        None => "Try to lose it with a crash or a split.".into(),
        Some(command) if changes_x(command) => "Changing x doesn’t erase this entry.".into(),
        Some(_) if faults >= FAULTS_BEFORE_OFFER => format!("It has survived {faults} faults."),
        Some(Command::Crash { server } | Command::Kill { server }) => format!("It has survived the crash of {server}."),
        Some(Command::Wipe { server }) => format!("It has survived the wipe of {server}."),
        Some(Command::Partition { .. } | Command::Isolate { .. }) => "It has survived the split.".into(),
        Some(_) => "It has survived this fault.".into(),
    }
}

fn changes_x(command: &Command) -> bool {
    let changes = |op: &Op| op.key() == "x" && !matches!(op, Op::Get { .. } | Op::Read { .. });
    match command {
        Command::Request { op, .. } | Command::Enqueue { op, .. } => changes(op),
        Command::Requests { ops, .. } => ops.iter().any(changes),
        _ => false,
    }
}

/// Returns the faults and the writes to x. The commands that give a new server the conditions of the others are no attempt.
fn attempts<'a>(commands: &'a [Timed], setup: &Setup) -> Vec<&'a Command> {
    let mut attempts = Vec::new();
    let mut added = None;
    for Timed { at, command } in commands {
        if *command == Command::AddServer {
            added = Some(*at);
        }
        let is_welcome = matches!(command, Command::Cut { .. } | Command::SetLink { .. })
            && added.is_some_and(|added| at.since(added) <= WELCOME);
        if changes_x(command) || begun_fault(command, setup).is_some() && !is_welcome {
            attempts.push(command);
        }
    }
    attempts
}

fn begun_fault(command: &Command, setup: &Setup) -> Option<Fault> {
    command.describe().fault(setup).filter(|(_, turn)| *turn == Turn::Begins).map(|(fault, _)| fault)
}

/// Returns the standing and both sentences when no readable disk is known to have the entry.
fn without_holders(copies: &Copies, commands: &[Timed], setup: &Setup) -> (Standing, String, String) {
    let (standing, lead) = if copies.has_doubtful_snapshot {
        (Standing::Unsure, "We can’t tell whether a snapshot still has x=1.")
    } else if copies.has_damaged_disk {
        (Standing::Unsure, "x=1 is on no readable disk.")
    } else if copies.is_under_way {
        (Standing::Unsure, "x=1 is on no disk, but may still reach one.")
    } else {
        (Standing::Lost, "x=1 is lost.")
    };
    (standing, lead.into(), broken_assumptions(commands, setup))
}

/// The words for a run that breaks an assumption of Raft.
#[derive(Clone, Copy)]
struct Assumption {
    /// The sentence if no other assumption is broken.
    alone: &'static str,
    /// The words in a list of several.
    name: &'static str,
}

/// Returns the assumption that a command breaks when it begins this fault. Raft is safe under all other faults.
const fn assumption(fault: Fault, command: &Command) -> Option<Assumption> {
    let (alone, name) = match fault {
        Fault::Wipe => ("Raft assumes that disks keep their data, but wiped disks don’t.", "wiped disks"),
        Fault::Damage => ("Raft assumes that disks keep their data, but damaged disks don’t.", "damaged disks"),
        Fault::DiskSettings if matches!(command, Command::SetDisk { settings, .. } if settings.lies) => {
            ("Raft assumes that disks keep what they confirm, but lying disks don’t.", "lying disks")
        }
        Fault::Mistakes => ("Raft needs all its rules, but you switched on a mistake.", "a mistake in the rules"),
        Fault::Attack => ("Raft trusts each message, but an attacker has sent some.", "an attacker"),
        Fault::Cut
        | Fault::LinkSettings
        | Fault::Clog
        | Fault::Delay
        | Fault::Filter
        | Fault::Packet
        | Fault::DiskSettings
        | Fault::Drift
        | Fault::ClockJump
        | Fault::Crash
        | Fault::Pause
        | Fault::ComingCrash => return None,
    };
    Some(Assumption { alone, name })
}

/// Says which assumptions the commands have broken. Of several, it blames none alone, because each may have been needed.
fn broken_assumptions(commands: &[Timed], setup: &Setup) -> String {
    let broken_by = |fault: &Fault| {
        let mut begun = commands.iter().filter(|timed| begun_fault(&timed.command, setup) == Some(*fault));
        begun.find_map(|timed| assumption(*fault, &timed.command))
    };
    let broken = Vec::from_iter(Fault::ALL.iter().filter_map(broken_by));
    match broken[..] {
        [] => "We can’t tell why.".into(),
        [only] => only.alone.into(),
        _ => format!("Raft’s assumptions were broken by {}.", list(&Vec::from_iter(broken.iter().map(|it| it.name)))),
    }
}
