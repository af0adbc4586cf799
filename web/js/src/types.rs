//! The types of the engine in JavaScript.
//!
//! `build/` generates most conversions and the TypeScript types. `types.txt` lists them. Names are in camel case, the field
//! `type` distinguishes variants, and times are in milliseconds. The engine does not depend on any of this.

use bytes::Bytes;
use raftarium_sim::core::{self, Config, Membership, MembershipError, Mistake, Mistakes, NodeId};
use raftarium_sim::swarm::bench::Bench;
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::{self as sim, InitialContent, SetupError};
use wasm_bindgen::prelude::wasm_bindgen;

use crate::failure::{ErrorCode, Failure};
use crate::number::{Micros, Seed, Share};
use crate::read::{self, Fields, FromJs, Read};
use crate::results::MemberContext;
use crate::value::Value;
use crate::write::{Json, ToJs};

#[allow(unused, unused_qualifications, clippy::all, reason = "the code is generated")]
mod generated {
    use super::*;

    include!(concat!(env!("OUT_DIR"), "/types.rs"));
    generated_items!();
}

/// Settings that callers can omit.
trait Settings: Sized {
    /// Returns the defaults.
    fn usual() -> Self;
    /// Checks all numbers.
    fn checked(self) -> Read<Self>;
}

macro_rules! settings {
    ($($type:ty: $usual:expr, $check:expr;)*) => {
        $(
            impl Settings for $type {
                fn usual() -> Self {
                    $usual
                }

                fn checked(self) -> Read<Self> {
                    $check(&self).map_err(Failure::from)?;
                    Ok(self)
                }
            }
        )*
    };
}

settings! {
    sim::Setup: Self::default(), Self::check;
    sim::LinkSettings: Self::default(), Self::check;
    sim::DiskSettings: Self::default(), Self::check;
    sim::HostSettings: Self::default(), Self::check;
    core::Settings: sim::Setup::default().raft, |settings: &Self| Config::new(settings.clone()).map_err(SetupError::from);
    Bench: Self::default(), |_| Ok::<(), SetupError>(());
}

impl ToJs for sim::Record {
    fn fields(&self, to: &mut Json) {
        to.field("id", &self.id);
        to.field("at", &self.at);
        to.field("cause", &self.cause);
        if let sim::TraceEvent::Node { server, event } = &self.what {
            to.field("server", server);
            event.fields(to);
        } else {
            self.what.fields(to);
        }
    }
}

impl ToJs for sim::RequestStatus {
    fn fields(&self, to: &mut Json) {
        match self {
            Self::Waiting => to.field("type", "waiting"),
            Self::Unknown { at } => {
                to.field("type", "unknown");
                to.field("at", at);
            }
            Self::Answered { at, answer } => {
                answer.fields(to);
                to.field("at", at);
            }
        }
    }
}

const RUN_FIELDS: &[&str] = &["setup", "commands", "check"];

impl FromJs for sim::Run {
    fn read(given: &Value, _: &str) -> Read<Self> {
        let fields = Fields::new(given, "a run: an object with `setup` and `commands`", RUN_FIELDS)?;
        let setup = fields.read("setup")?;
        if given.field("setup").and_then(|setup| setup.field("seed")).is_none() {
            let missing = Failure::new(ErrorCode::MalformedRun, "the run has no seed, but needs one");
            return Err(missing.allowed("a seed").into());
        }
        let command = |(position, timed)| sim::Timed::read(timed, "").map_err(|invalid| invalid.of_command(position));
        let commands = match given.field("commands") {
            Some(Value::List(commands)) => commands.iter().enumerate().map(command).collect::<Read<_>>()?,
            _ => fields.read("commands")?,
        };
        Ok(Self { setup, commands })
    }
}

/// A run with its check.
pub(crate) struct Checked(pub(crate) sim::Run, pub(crate) Option<sim::RunCheck>);

impl ToJs for Checked {
    fn fields(&self, to: &mut Json) {
        self.0.fields(to);
        if let Some(check) = self.1 {
            to.field("check", &String::from(check));
        }
    }
}

impl FromJs for Checked {
    fn read(given: &Value, name: &str) -> Read<Self> {
        let run = sim::Run::read(given, name)?;
        let check: Option<String> = Fields::new(given, name, RUN_FIELDS)?.read("check")?;
        // A later version may write another form of check. Its run must still open.
        Ok(Self(run, check.as_deref().and_then(sim::RunCheck::parse)))
    }
}

/// The interval between requests. `None` waits for the answers.
impl ToJs for sim::Pace {
    fn write(&self, to: &mut Json) {
        match self {
            Self::Every(time) => time.write(to),
            Self::Answered => to.raw("null"),
        }
    }
}

impl FromJs for sim::Pace {
    fn read(given: &Value, name: &str) -> Read<Self> {
        Ok(Option::read(given, name)?.map_or(Self::Answered, Self::Every))
    }
}

/// Data that is a sentence in JavaScript.
macro_rules! texts {
    ($($type:ty),*) => {
        $(
            impl ToJs for $type {
                fn write(&self, to: &mut Json) {
                    to.text(&self.to_string());
                }
            }
        )*
    };
}

texts!(sim::Corruption, sim::TraceHash, core::Rejection);

impl ToJs for Mistakes {
    fn write(&self, to: &mut Json) {
        self.names().collect::<Vec<_>>().write(to);
    }
}

impl FromJs for Mistakes {
    fn read(given: &Value, name: &str) -> Read<Self> {
        let add = |mistakes: Self, given: String| {
            mistakes.with_name(&given).ok_or_else(|| {
                let allowed = Mistake::ALL.map(Mistake::name).join(", ");
                let message = format!("{name} contains {given:?}, but can contain only {allowed}");
                Failure::new(ErrorCode::UnknownMistake, message).given(Value::Text(given)).allowed(allowed)
            })
        };
        Ok(Vec::read(given, name)?.into_iter().try_fold(Self::NONE, add)?)
    }
}

/// The context of a member.
impl ToJs for Bytes {
    fn write(&self, to: &mut Json) {
        (**self).write(to);
    }
}

impl FromJs for Bytes {
    fn read(given: &Value, name: &str) -> Read<Self> {
        Vec::<u8>::read(given, name).map(Self::from)
    }
}

fn contexts(membership: &Membership) -> Vec<MemberContext> {
    membership.contexts().map(|(server, context)| MemberContext { server, context: context.to_vec() }).collect()
}

/// The initial membership of a cluster. It has no changes in progress.
struct Initially<'a>(&'a Membership);

impl ToJs for Initially<'_> {
    fn fields(&self, to: &mut Json) {
        to.field("voters", self.0.voters());
        to.field("learners", self.0.learners());
    }
}

impl FromJs for Membership {
    fn read(given: &Value, _: &str) -> Read<Self> {
        let fields = Fields::new(given, "an object with `voters`", &["voters", "learners"])?;
        let (voters, learners): (Vec<NodeId>, Vec<NodeId>) =
            (fields.read("voters")?, fields.or("learners", Vec::new())?);
        if voters.is_empty() && learners.is_empty() {
            return Ok(Self::empty());
        }
        let impossible = |error: MembershipError| Failure::new(ErrorCode::ImpossibleStart, error.to_string());
        Ok(Self::with_learners(voters, learners).map_err(impossible)?)
    }
}

impl ToJs for sim::InitialEntry {
    fn fields(&self, to: &mut Json) {
        let (op, membership) = match &self.content {
            InitialContent::NoOp => (None, None),
            InitialContent::Op(op) => (Some(op), None),
            InitialContent::Membership(membership) => (None, Some(Initially(membership))),
        };
        to.field("term", &self.term);
        to.field("op", &op);
        to.field("membership", &membership);
    }
}

impl FromJs for sim::InitialEntry {
    fn read(given: &Value, _: &str) -> Read<Self> {
        let fields = Fields::new(given, "an entry: an object with `term`", &["term", "op", "membership"])?;
        let content = match (fields.read("op")?, fields.read("membership")?) {
            (None, None) => InitialContent::NoOp,
            (Some(op), None) => InitialContent::Op(op),
            (None, Some(membership)) => InitialContent::Membership(membership),
            (Some(_), Some(_)) => {
                let message = "an entry in an initial log has both `op` and `membership`";
                let failure = Failure::new(ErrorCode::MalformedOptions, message);
                return Err(failure.allowed("either `op` or `membership`").into());
            }
        };
        Ok(Self { term: fields.read("initial.log.term")?, content })
    }
}

impl FromJs for Goal {
    fn read(given: &Value, _: &str) -> Read<Self> {
        let fields = Fields::new(given, "a goal: an object with `voters` or `restart`", &["voters", "restart"])?;
        let malformed = |message| Failure::new(ErrorCode::MalformedOptions, message);
        match (fields.read("voters")?, fields.read("restart")?) {
            (Some(voters), None) => {
                let voters = Membership::new(Vec::<NodeId>::into_iter(voters));
                Ok(Self::Members(voters.map_err(|error| malformed(error.to_string()))?))
            }
            (None, Some(restart)) => Ok(Self::Restarts(restart)),
            (Some(_), Some(_)) | (None, None) => {
                let allowed = "an object with either `voters` or `restart`";
                Err(malformed(format!("the goal must be {allowed}")).allowed(allowed).into())
            }
        }
    }
}
