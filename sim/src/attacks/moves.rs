//! The moves of an attack, and their text form in links and files: `250-cut-4-5_600-heal`.

use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;
use core::fmt;
use core::str::FromStr;
use core::time::Duration;

use raftarium_core::{Instant, NodeId};
use serde::{Deserialize, Serialize};

use super::{Level, Reserve};
use crate::model::address::Address;
use crate::model::command::{Command, PacketAct};
use crate::model::packet::PacketKind;
use crate::model::run::{RUN_END, Run, RunError};
use crate::timeline::Timeline;
use crate::world::view::View;

/// The maximum number of moves in a text. People need far fewer.
const MOVES_MAX: usize = 1_000;

/// A move.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Move {
    /// Cuts these servers off from all others. An earlier cut heals.
    Cut(Vec<NodeId>),
    /// Heals the network.
    Heal,
    /// Crashes a server.
    Crash(NodeId),
    /// Restarts a server.
    Restart(NodeId),
    /// Loses the answers that are on their way to the clients.
    Lose,
}

/// A move and its time, counted from the [beginning of the attack](Level::begins).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TimedMove {
    /// The time.
    pub after: Duration,
    /// The move.
    pub what: Move,
}

/// The moves of an attack, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Moves(pub Vec<TimedMove>);

/// The error for a text that is not a list of moves.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[error("“{given}” is not a move; moves look like 250-cut-4-5, 600-heal, 700-crash-1, 900-restart-1 and 950-lose")]
pub struct MovesError {
    /// The invalid part.
    pub given: String,
}

impl Move {
    /// Returns the commands of this move at the current moment. Empty if there is nothing to do.
    #[must_use]
    pub fn commands(&self, view: &View) -> Vec<Command> {
        match self {
            Self::Cut(side) => {
                let others = view.servers.iter().map(|server| server.id).filter(|id| !side.contains(id)).collect();
                vec![Command::Partition { groups: vec![side.clone(), others] }]
            }
            Self::Heal => vec![Command::HealAll],
            &Self::Crash(server) => vec![Command::Crash { server }],
            &Self::Restart(server) => vec![Command::Restart { server }],
            Self::Lose => {
                let answers = view.packets.iter().filter(|packet| {
                    packet.lost.is_none()
                        && matches!(packet.to, Address::Client(_))
                        && matches!(packet.what.kind, PacketKind::Answer { done: true })
                });
                answers.map(|packet| Command::Packet { packet: packet.id, act: PacketAct::Drop }).collect()
            }
        }
    }
}

impl Moves {
    /// Returns the time of the last move.
    #[must_use]
    pub fn last(&self) -> Duration {
        self.0.last().map_or(Duration::ZERO, |timed| timed.after)
    }
}

impl Level {
    /// Returns the run of this level with the given moves.
    ///
    /// # Errors
    ///
    /// If a move is impossible, for example because its server does not exist.
    pub fn attacked(&self, moves: &Moves) -> Result<Run, RunError> {
        let reserve = Reserve::of(self);
        let mut run = self.run.clone();
        run.commands.retain(|timed| timed.at < RUN_END);

        let mut timeline = Timeline::replay(run)?;
        for TimedMove { after, what } in &moves.0 {
            timeline.seek((self.begins + *after).max(timeline.now()));
            for command in reserve.commands(what, &timeline.view()) {
                timeline.dispatch(command).map_err(|error| RunError::Command { position: 0, error })?;
            }
        }
        Ok(timeline.run())
    }

    /// Returns the moment `after` the beginning of the attack.
    #[must_use]
    pub fn at(&self, after: Duration) -> Instant {
        self.begins + after
    }
}

impl fmt::Display for TimedMove {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let micros = self.after.as_micros();
        write!(f, "{}", micros / 1_000)?;
        if !micros.is_multiple_of(1_000) {
            write!(f, "{}", alloc::format!(".{:03}", micros % 1_000).trim_end_matches('0'))?;
        }
        match &self.what {
            Move::Cut(side) => {
                write!(f, "-cut")?;
                side.iter().try_for_each(|id| write!(f, "-{}", id.0))
            }
            Move::Heal => write!(f, "-heal"),
            Move::Crash(id) => write!(f, "-crash-{}", id.0),
            Move::Restart(id) => write!(f, "-restart-{}", id.0),
            Move::Lose => write!(f, "-lose"),
        }
    }
}

impl FromStr for TimedMove {
    type Err = MovesError;

    fn from_str(text: &str) -> Result<Self, MovesError> {
        let wrong = || MovesError { given: text.chars().take(40).collect() };
        let mut parts = text.split('-');
        let after = parts.next().and_then(milliseconds).ok_or_else(wrong)?;
        let name = parts.next();
        let ids: Option<Vec<NodeId>> = parts.map(|id| Some(NodeId(number(id)?)).filter(|id| id.0 > 0)).collect();
        let ids = ids.ok_or_else(wrong)?;
        let what = match (name, &ids[..]) {
            (Some("cut"), [_, ..]) => Move::Cut(ids),
            (Some("heal"), []) => Move::Heal,
            (Some("crash"), &[id]) => Move::Crash(id),
            (Some("restart"), &[id]) => Move::Restart(id),
            (Some("lose"), []) => Move::Lose,
            _ => return Err(wrong()),
        };
        Ok(Self { after, what })
    }
}

/// Reads a number that consists only of digits.
fn number(text: &str) -> Option<u64> {
    text.parse().ok().filter(|_| text.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Reads milliseconds with up to three decimals.
fn milliseconds(text: &str) -> Option<Duration> {
    let (whole, part) = text.split_once('.').unwrap_or((text, "0"));
    let scale = 10_u64.checked_pow(3_u32.checked_sub(u32::try_from(part.len()).ok()?)?)?;
    let micros = number(whole)?.checked_mul(1_000)?.checked_add(number(part)? * scale)?;
    Some(Duration::from_micros(micros)).filter(|after| *after <= crate::model::setup::DURATION_MAX)
}

impl fmt::Display for Moves {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let moves: Vec<String> = self.0.iter().map(ToString::to_string).collect();
        f.write_str(&moves.join("_"))
    }
}

impl FromStr for Moves {
    type Err = MovesError;

    fn from_str(text: &str) -> Result<Self, MovesError> {
        let moves: Vec<TimedMove> =
            text.split('_').filter(|part| !part.is_empty()).map(str::parse).collect::<Result<_, _>>()?;
        let in_order = moves.is_sorted_by_key(|timed| timed.after);
        if in_order && moves.len() <= MOVES_MAX {
            Ok(Self(moves))
        } else {
            Err(MovesError { given: text.chars().take(40).collect() })
        }
    }
}

impl TryFrom<String> for Moves {
    type Error = MovesError;

    fn try_from(text: String) -> Result<Self, MovesError> {
        text.parse()
    }
}

impl From<Moves> for String {
    fn from(moves: Moves) -> Self {
        moves.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moves_are_text_in_links() {
        let text = "250.25-cut-4-5_600-heal_700-crash-1_900-restart-1_950-lose";
        let moves: Moves = text.parse().expect("valid moves");
        assert_eq!(moves.0.len(), 5);
        assert_eq!(moves.0[0].after, Duration::from_micros(250_250));
        assert_eq!(moves.to_string(), text);
        assert_eq!("".parse(), Ok(Moves::default()));
        for wrong in [
            "cut-4",
            "5-cut",
            "5-crash",
            "5-crash-0",
            "5-crash-1-2",
            "5-heal-1",
            "+5-heal",
            "5.1234-heal",
            "5-",
            "9-heal_8-heal",
            "99999999999999999999-heal",
        ] {
            assert!(wrong.parse::<Moves>().is_err(), "{wrong}");
        }
    }
}
