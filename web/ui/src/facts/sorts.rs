//! The sorts of events, for the filters of the event list.

use raftarium_sim::core::{Event, NodeId, Role};
use raftarium_sim::story::commanded;
use raftarium_sim::{Command, Record, TraceEvent};

/// A sort of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sort {
    /// Who leads, and who belongs to the cluster.
    Leaders,
    Votes,
    /// Faults, and everything else that a person did.
    Faults,
    Settings,
    /// Requests, and what happens to log entries.
    Writes,
    /// Every message, timer and write to a disk.
    Messages,
}

impl Sort {
    pub(crate) const ALL: [Self; 6] =
        [Self::Leaders, Self::Votes, Self::Faults, Self::Settings, Self::Writes, Self::Messages];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Leaders => "Leaders",
            Self::Votes => "Votes",
            Self::Faults => "Faults",
            Self::Settings => "Settings",
            Self::Writes => "Writes",
            Self::Messages => "Messages",
        }
    }

    pub(crate) fn of(record: &Record) -> Self {
        match &record.what {
            TraceEvent::Node { event, .. } => of_event(event),
            TraceEvent::Commanded(
                Command::Request { .. } | Command::Requests { .. } | Command::Enqueue { .. } | Command::GiveUp { .. },
            )
            | TraceEvent::TimedOut { .. }
            | TraceEvent::Retried { .. }
            | TraceEvent::SessionOpened { .. }
            | TraceEvent::Answered { .. }
            | TraceEvent::Asked { .. }
            | TraceEvent::Called { .. }
            | TraceEvent::Noted { .. }
            | TraceEvent::SnapshotFailed { .. } => Self::Writes,
            TraceEvent::Commanded(
                Command::Configure { .. }
                | Command::MakeMistakes { .. }
                | Command::Protect { .. }
                | Command::SetRetries { .. },
            ) => Self::Settings,
            TraceEvent::Sent { .. }
            | TraceEvent::Delivered { .. }
            | TraceEvent::Lost { .. }
            | TraceEvent::Doubled { .. }
            | TraceEvent::TimerFired { .. }
            | TraceEvent::WriteBegan { .. }
            | TraceEvent::WriteDurable { .. }
            | TraceEvent::SnapshotBegan { .. }
            | TraceEvent::SnapshotDurable { .. }
            | TraceEvent::Applied { .. } => Self::Messages,
            _ => Self::Faults,
        }
    }
}

const fn of_event(event: &Event) -> Sort {
    match event {
        Event::BecameLeader { .. }
        | Event::SteppedDown { was: Role::Leader, .. }
        | Event::LeaderFound { .. }
        | Event::LeaderForgotten { .. }
        | Event::TransferStarted { .. }
        | Event::TransferEnded { .. }
        | Event::MembershipChanged { .. }
        | Event::Removed { .. } => Sort::Leaders,
        Event::SteppedDown { .. }
        | Event::TermAdvanced { .. }
        | Event::PreVoteStarted { .. }
        | Event::ElectionStarted { .. }
        | Event::VoteGranted { .. }
        | Event::PreVoteGranted { .. }
        | Event::VoteIgnored { .. }
        | Event::VoteRefused { .. }
        | Event::VoteCounted { .. }
        | Event::PreVoteCounted { .. } => Sort::Votes,
        _ => Sort::Writes,
    }
}

/// Whether the event is about `server`.
pub(crate) fn concerns(record: &Record, server: NodeId) -> bool {
    match &record.what {
        TraceEvent::Commanded(command) | TraceEvent::CommandRefused { command, .. } => {
            mentions(&commanded(command), server)
        }
        TraceEvent::Sent { from, to, .. } => from.server() == Some(server) || to.server() == Some(server),
        TraceEvent::Violated(violation) => violation.servers.contains(&server),
        what => what.server() == Some(server),
    }
}

/// Whether a text contains the name of `server`.
fn mentions(text: &str, server: NodeId) -> bool {
    let name = server.to_string();
    text.match_indices(&name).any(|(at, _)| !text[at + name.len()..].starts_with(|next: char| next.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;

    #[test]
    fn notable_events_are_no_messages() {
        let mut timeline = fixture::settled(3);
        timeline.dispatch(Command::Crash { server: NodeId(1) }).expect("it runs");
        let mut digest = crate::facts::digest::Digest::default();
        digest.read(timeline.all_records());
        for id in &digest.notable {
            let record = &timeline.all_records()[id.0 as usize];
            assert_ne!(Sort::of(record), Sort::Messages, "{record:?}");
        }
    }

    #[test]
    fn a_server_is_found_by_its_whole_name() {
        assert!(mentions("The link between S1 and S2 is cut.", NodeId(2)));
        assert!(mentions("S12 and S1 crash.", NodeId(1)));
        assert!(!mentions("S12 loses power.", NodeId(1)));
    }
}
