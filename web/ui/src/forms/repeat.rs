//! The form for faults that come back: a link that flaps, or a disk that stalls again and again.

use std::time::Duration;

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, DiskSettings, View};

use crate::facts::reach::is_cut;
use crate::forms::field::{Field, Filled, SECONDS, shown};

pub(crate) const ABOUT: &str = "It starts now, and continues until you end it. All times are simulated.";

/// The part of the cluster that fails again and again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The link is cut in both directions.
    Cut(NodeId, NodeId),
    /// The disk finishes no writes.
    Stall(NodeId),
}

/// A fault that comes back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Repeat {
    pub(crate) fault: Fault,
    /// The length of each fault.
    pub(crate) lasts: Duration,
    /// The time from one start to the next.
    pub(crate) every: Duration,
}

impl Fault {
    /// Returns the command that begins or ends the fault. `None` if the cluster is already in this state.
    pub(crate) fn turn(self, on: bool, view: &View) -> Option<Command> {
        match self {
            Self::Cut(from, to) => {
                let (there, back) = (is_cut(&view.cuts, from, to), is_cut(&view.cuts, to, from));
                let both = true;
                match on {
                    true => (!(there && back)).then_some(Command::Cut { from, to, both }),
                    false => (there || back).then_some(Command::Heal { from, to, both }),
                }
            }
            Self::Stall(server) => {
                let now = view.servers.iter().find(|view| view.id == server)?.disk;
                (now.stalled != on)
                    .then_some(Command::SetDisk { server, settings: DiskSettings { stalled: on, ..now } })
            }
        }
    }
}

impl Repeat {
    /// Returns a sentence: `The link S1–S2 is cut for 2 s, every 10 s.`
    pub(crate) fn words(&self) -> String {
        let what = match self.fault {
            Fault::Cut(a, b) => format!("The link {a}–{b} is cut"),
            Fault::Stall(server) => format!("The disk of {server} stalls"),
        };
        format!("{what} for {} s, every {} s.", seconds(self.lasts), seconds(self.every))
    }
}

fn seconds(duration: Duration) -> String {
    shown(i64::try_from(duration.as_millis()).unwrap_or(i64::MAX), SECONDS)
}

pub(crate) fn fields(fault: Fault) -> Vec<Field> {
    let (label, lasts, every) = match fault {
        Fault::Cut(..) => ("Cut for", "2", "10"),
        Fault::Stall(_) => ("Stalled for", "0.4", "5"),
    };
    vec![Field::number("lasts", label, lasts.to_owned(), "s"), Field::number("every", "Every", every.to_owned(), "s")]
}

/// Reads the form.
///
/// # Errors
///
/// If a field is invalid, or if the fault would never end.
pub(crate) fn read(fault: Fault, fields: &[Field]) -> Result<Repeat, String> {
    let filled = Filled(fields);
    let (lasts, every) = (filled.seconds("lasts")?, filled.seconds("every")?);
    if lasts.is_zero() || every <= lasts {
        return Err("“Every” must be longer than the fault, and the fault longer than 0 s.".to_owned());
    }
    Ok(Repeat { fault, lasts, every })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::forms::Value;

    #[test]
    fn a_repeated_fault_is_read_and_described() {
        let fault = Fault::Cut(NodeId(1), NodeId(2));
        let repeat = read(fault, &fields(fault)).expect("the first values are valid");
        assert_eq!(repeat.words(), "The link S1–S2 is cut for 2 s, every 10 s.");
        let fault = Fault::Stall(NodeId(3));
        let mut fields = fields(fault);
        assert_eq!(read(fault, &fields).expect("valid").words(), "The disk of S3 stalls for 0.4 s, every 5 s.");
        for wrong in ["0", "0.4", "0.0001", "often"] {
            fields[1].value = Value::Text { text: wrong.to_owned(), unit: "s" };
            assert!(read(fault, &fields).is_err(), "{wrong}");
        }
    }
}
