//! The errors that JavaScript receives.

use js_sys::Reflect;
use raftarium_sim as sim;
use raftarium_sim::core::{ConfigError, Instant, NodeId};
use sim::{BranchError, CommandError, OpError, RunError, SetupError};
use wasm_bindgen::JsValue;

use crate::boundary::to_js;
use crate::number::{at_ms, milliseconds};
use crate::value::Value;
use crate::write::{Json, ToJs};

/// The kind of an error. Programs can compare it; `message` explains the error to people.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorCode {
    /// Raftarium is not loaded yet. Call `await init()` first.
    NotInitialized,
    /// The wasm could not be fetched, read or started.
    LoadFailed,
    /// An argument contains more than data, such as a function, a symbol or a circular reference.
    NotPlainData,
    /// An option of the simulation is unknown or has the wrong type.
    MalformedOptions,
    /// The command has an unknown type, or one of its fields is missing, unknown or of the wrong type.
    MalformedCommand,
    /// The text is not a valid scenario. `message` contains the line and the reason.
    MalformedScenario,
    /// A field of the run is missing, unknown or of the wrong type.
    MalformedRun,
    /// The link is not valid. `message` explains why.
    MalformedLink,
    /// A field of the question is missing, unknown or of the wrong type.
    MalformedQuestion,
    /// The text of a whiteboard has no logs, has two meanings, or exceeds a limit. `line` contains the place.
    MalformedWhiteboard,
    /// The question assumes something that is not true now, such as "Why has S1 crashed?" while S1 is running. `message`
    /// contains the facts.
    NotSo,
    /// An argument must be a number, but has another type or is `NaN`.
    NotANumber,
    /// An argument must be a string, but has another type.
    NotAString,
    /// A number, a time or the length of a text is out of range.
    OutOfRange,
    /// The server does not exist.
    UnknownServer,
    /// The client does not exist.
    UnknownClient,
    /// The event does not exist.
    UnknownEvent,
    /// The branch does not exist. `allowed` lists the existing ones.
    UnknownBranch,
    /// The active branch cannot be deleted.
    ActiveBranch,
    /// The mistake does not exist. `allowed` lists the names of all mistakes.
    UnknownMistake,
    /// The plan would stop writes, or cannot begin now. `message` contains the reason.
    UnsafePlan,
    /// The packet is not in flight.
    UnknownPacket,
    /// The server is down, but the command needs a running one.
    ServerDown,
    /// The server is running, but the command needs one that is down.
    ServerUp,
    /// The server is already the leader.
    AlreadyLeader,
    /// The server cannot start an election now. `message` explains why.
    CannotCampaign,
    /// The client is still waiting for an answer. It sends one request at a time.
    ClientBusy,
    /// The server is paused, but the command needs an active one.
    ServerPaused,
    /// The server is not paused, so it cannot be resumed.
    ServerNotPaused,
    /// The server refuses the command. `message` explains why.
    Refused,
    /// The server has applied no entries since its last snapshot.
    NothingToCompact,
    /// The simulation already has the maximum number of servers.
    TooManyServers,
    /// The disk contains no such write that could be damaged.
    NothingWritten,
    /// Both ends of the link are the same server.
    SameEnds,
    /// A server appears twice in a list.
    RepeatedServer,
    /// A partition needs at least two groups, and none of them may be empty.
    OneGroup,
    /// A server cannot start from its initial state. `message` explains why.
    ImpossibleStart,
    /// The time is in the past.
    InThePast,
    /// There was no seed, and the system could not provide a random one.
    NoRandomness,
    /// The simulation was freed.
    Freed,
    /// A method was called without its simulation, for example as `const { view } = sim; view()`.
    NoSimulation,
    /// The memory is almost full. Call `free()` on simulations that you no longer need.
    OutOfMemory,
    /// Raftarium has a bug. `message` contains the place in the code, and `given` the run that leads to it.
    Panic,
    /// Raftarium cannot continue after an earlier panic. `cause` contains that panic.
    Poisoned,
    /// The condition of `runUntil` did not hold within the limit.
    LimitReached,
    /// The engine reported an error that this package does not know.
    Unknown,
}

/// An error for JavaScript. The call that caused it has changed nothing.
#[derive(Clone, Debug, PartialEq)]
pub struct Failure {
    /// The kind of error.
    pub code: ErrorCode,
    /// The explanation.
    pub message: String,
    /// The invalid value.
    pub given: Value,
    /// A short description of the valid values.
    pub allowed: Option<String>,
    /// The invalid line of a text, counted from 1.
    pub line: Option<usize>,
}

impl Failure {
    /// Creates an error without an invalid value and without a description of valid ones.
    #[must_use]
    pub fn new(code: ErrorCode, message: impl Into<String>) -> Self {
        Self { code, message: message.into(), given: Value::Null, allowed: None, line: None }
    }

    /// Creates the error for an argument that is not a number.
    #[must_use]
    pub fn not_a_number(name: &str, given: impl Into<Value>) -> Self {
        let given = given.into();
        Self::new(ErrorCode::NotANumber, format!("{name} is {given}, but must be a number"))
            .given(given)
            .allowed("a number")
    }

    /// Creates the error for a number that is out of range.
    #[must_use]
    pub fn out_of_range(name: &str, given: f64, unit: &str, allowed: impl Into<String>) -> Self {
        let (given, allowed) = (Value::Number(given), allowed.into());
        Self::new(ErrorCode::OutOfRange, format!("{name} is {given}{unit}, but must be {allowed}"))
            .given(given)
            .allowed(allowed)
    }

    /// Sets the invalid value.
    #[must_use]
    pub fn given(self, given: impl Into<Value>) -> Self {
        Self { given: given.into(), ..self }
    }

    /// Sets the description of the valid values.
    #[must_use]
    pub fn allowed(self, allowed: impl Into<String>) -> Self {
        Self { allowed: Some(allowed.into()), ..self }
    }

    /// Adds the position of the invalid command in its run, counted from 0.
    #[must_use]
    pub fn of_command(self, position: usize) -> Self {
        Self { message: format!("command {position}: {}", self.message), ..self }
    }
}

impl ToJs for Failure {
    fn fields(&self, to: &mut Json) {
        to.field("code", &self.code);
        to.field("message", &self.message);
        to.field("allowed", &self.allowed);
        to.field("line", &self.line);
    }
}

impl From<Failure> for JsValue {
    fn from(failure: Failure) -> Self {
        let error = to_js(&failure);
        // JSON would lose an invalid `NaN`.
        Reflect::set(&error, &"given".into(), &(&failure.given).into()).expect("a new object accepts all fields");
        error
    }
}

impl From<BranchError> for Failure {
    fn from(error: BranchError) -> Self {
        let message = error.to_string();
        match error {
            BranchError::Unknown { given, known } => {
                let known: Vec<_> = known.iter().map(|id| id.0.to_string()).collect();
                Self::new(ErrorCode::UnknownBranch, message).given(u64::from(given.0)).allowed(known.join(", "))
            }
            BranchError::Active { given } => Self::new(ErrorCode::ActiveBranch, message).given(u64::from(given.0)),
            BranchError::NameLength { given, min, max } => {
                Self::new(ErrorCode::OutOfRange, message).given(given).allowed(format!("{min} to {max} bytes"))
            }
            _ => Self::new(ErrorCode::Unknown, message),
        }
    }
}

impl From<CommandError> for Failure {
    fn from(error: CommandError) -> Self {
        let message = error.to_string();
        let failure = |code| Self::new(code, message.clone());
        let about = |code, server: NodeId| failure(code).given(server.0);
        match error {
            CommandError::UnknownServer { given, servers } => {
                about(ErrorCode::UnknownServer, given).allowed(format!("1 to {servers}"))
            }
            CommandError::UnknownClient { given, clients } => {
                failure(ErrorCode::UnknownClient).given(u64::from(given.0)).allowed(format!("1 to {clients}"))
            }
            CommandError::Down { server } => about(ErrorCode::ServerDown, server).allowed("a running server"),
            CommandError::Up { server } => about(ErrorCode::ServerUp, server).allowed("a server that is down"),
            CommandError::AlreadyLeader { server } => {
                about(ErrorCode::AlreadyLeader, server).allowed("a server that is not the leader")
            }
            CommandError::CannotCampaign { server, .. } => {
                about(ErrorCode::CannotCampaign, server).allowed("a server that can start an election")
            }
            CommandError::ClientBusy { client } => {
                let message =
                    format!("{message}. Use `write`, `read` or the command `enqueue`, which wait for the client");
                Self::new(ErrorCode::ClientBusy, message)
                    .given(u64::from(client.0))
                    .allowed("a client that is not waiting for an answer")
            }
            CommandError::Paused { server } => {
                about(ErrorCode::ServerPaused, server).allowed("a server that is not paused")
            }
            CommandError::NotPaused { server } => about(ErrorCode::ServerNotPaused, server).allowed("a paused server"),
            CommandError::Refused { server, .. } => {
                about(ErrorCode::Refused, server).allowed("a command that the server can carry out now")
            }
            CommandError::NothingToCompact { server } => about(ErrorCode::NothingToCompact, server)
                .allowed("a server that has applied entries since its last snapshot"),
            CommandError::TooManyServers { max } => {
                failure(ErrorCode::TooManyServers).allowed(format!("up to {max} servers"))
            }
            CommandError::NothingWritten { server } => {
                about(ErrorCode::NothingWritten, server).allowed("a write that is on the disk")
            }
            CommandError::SameEnds { server } => about(ErrorCode::SameEnds, server).allowed("two different servers"),
            CommandError::Repeated { server } => {
                about(ErrorCode::RepeatedServer, server).allowed("each server once per group")
            }
            CommandError::UnknownPacket { given } => {
                failure(ErrorCode::UnknownPacket).given(given.0).allowed("a packet in flight")
            }
            CommandError::DelayTooLong { given, max } => failure(ErrorCode::OutOfRange)
                .given(milliseconds(given))
                .allowed(format!("up to {} ms", milliseconds(max))),
            CommandError::OneGroup => failure(ErrorCode::OneGroup).allowed("at least two groups, none of them empty"),
            CommandError::Op(OpError::Length { name: _, given, min, max }) => {
                failure(ErrorCode::OutOfRange).given(given).allowed(format!("{min} to {max} bytes"))
            }
            CommandError::InThePast { given, earliest } => {
                time(ErrorCode::InThePast, "the time", given, format!("{} ms or later", at_ms(earliest)))
            }
            CommandError::TooFar { given, latest } => {
                time(ErrorCode::OutOfRange, "the time", given, format!("{} ms or earlier", at_ms(latest)))
            }
            CommandError::Recorded => failure(ErrorCode::Refused).allowed("no command in a recording"),
            CommandError::TooFewTickets { left, .. } => {
                failure(ErrorCode::Refused).given(left).allowed("up to the number of tickets that are left")
            }
            CommandError::Setting(_) => failure(ErrorCode::OutOfRange),
            CommandError::Op(_) | _ => failure(ErrorCode::Unknown),
        }
    }
}

/// Creates the error for a time that is out of range.
pub(crate) fn time(code: ErrorCode, name: &str, given: Instant, allowed: String) -> Failure {
    let given = at_ms(given);
    Failure::new(code, format!("{name} is {given} ms, but must be {allowed}")).given(given).allowed(allowed)
}

impl From<SetupError> for Failure {
    fn from(error: SetupError) -> Self {
        let message = error.to_string();
        match error {
            SetupError::OutOfRange { name, given, min, max, unit } => between(name, given, min, Some(max), unit),
            SetupError::Raft(ConfigError::Duration { name, given_us, min_us, max_us }) => {
                between(&format!("raft.{name}"), given_us, min_us, Some(max_us), " µs")
            }
            SetupError::Raft(ConfigError::Count { name, given, min, max }) => {
                let max = (max < u32::MAX).then_some(max.into());
                between(&format!("raft.{name}"), given.into(), min.into(), max, "")
            }
            SetupError::Raft(ConfigError::Needs { name, needed }) => {
                let (name, needed) = (camel(name), camel(needed));
                let allowed = format!("true only with raft.{needed}");
                let message = format!("raft.{name} is true, but needs raft.{needed}, which is false");
                Self::new(ErrorCode::OutOfRange, message).given(Value::Bool(true)).allowed(allowed)
            }
            SetupError::UnknownServer { given, servers } => {
                Self::new(ErrorCode::UnknownServer, message).given(given.0).allowed(format!("1 to {servers}"))
            }
            SetupError::RepeatedServer { given } => {
                Self::new(ErrorCode::RepeatedServer, message).given(given.0).allowed("each server once")
            }
            SetupError::Op { error: OpError::Length { given, min, max, .. }, .. } => {
                Self::new(ErrorCode::OutOfRange, message).given(given).allowed(format!("{min} to {max} bytes"))
            }
            SetupError::Membership { .. } | SetupError::Start { .. } => {
                Self::new(ErrorCode::ImpossibleStart, message).allowed("a state that a correct server can leave behind")
            }
            SetupError::Raft(_) | _ => Self::new(ErrorCode::Unknown, message),
        }
    }
}

impl From<RunError> for Failure {
    fn from(error: RunError) -> Self {
        match error {
            RunError::Setup(error) => error.into(),
            RunError::Command { position, error } => Self::from(error).of_command(position),
            error => Self::new(ErrorCode::Unknown, error.to_string()),
        }
    }
}

/// Creates the error for a number that is out of range. The engine counts in microseconds and in parts per million, and
/// JavaScript in milliseconds and in parts of 1.
fn between(name: &str, given: u64, min: u64, max: Option<u64>, unit: &str) -> Failure {
    let (scale, unit) = match unit {
        " µs" => (1_000.0, " ms"),
        _ if name.contains("_ppm") => (1_000_000.0, ""),
        _ => (1.0, unit),
    };
    let number = |number: u64| number as f64 / scale;
    let allowed = match max {
        Some(max) => format!("{} to {}{unit}", number(min), number(max)),
        None => format!("{}{unit} or more", number(min)),
    };
    Failure::out_of_range(&camel(name), number(given), unit, allowed)
}

include!("camel.rs");

#[cfg(test)]
mod tests {
    use super::*;
    use raftarium_sim::Setup;
    use std::time::Duration;

    #[test]
    fn errors_use_the_names_and_units_of_javascript() {
        let mut setup = Setup::default();
        setup.disk.write_max = Duration::from_micros(500);
        let failure = Failure::from(setup.check().expect_err("write_max is below write_min"));
        assert_eq!(failure.message, "disk.writeMax is 0.5 ms, but must be 1 to 3600000 ms");
        assert_eq!(failure.given, Value::Number(0.5));

        let mut setup = Setup::default();
        setup.raft.max_append_entries = 0;
        let failure = Failure::from(setup.check().expect_err("the setting is 0"));
        assert_eq!(failure.message, "raft.appendEntriesMax is 0, but must be 1 or more");
    }
}
