//! Runs that begin on a whiteboard.
//!
//! Such a run has two parts. In its *preparation*, the timers are hours long and all links are clogged, so that only
//! commands move the cluster: they elect the stated leader, fill the logs, and play the steps. The *handover* then gives
//! all servers ordinary timers, and opens the links. Nobody has asked for these commands, so they are no news.
//!
//! The structs of a run are exhaustive and cannot get a new field. The timers of the setup therefore identify such a run.

use core::time::Duration;

use raftarium_core::{Instant, Settings};

use crate::model::command::{Command, Timed};
use crate::model::setup::Setup;

/// Longer than any run by hand. A jump of the leader's clock by this time sends its heartbeats.
pub(crate) const HEARTBEAT: Duration = Duration::from_secs(30 * 60);
pub(crate) const ELECTION_TIMEOUT: Duration = Duration::from_secs(12 * 60 * 60);
/// The key under which a command that is no assignment is written. Without a command, the value is the entry's index.
pub(crate) const UNNAMED_KEY: &str = "entry";

/// The end of a preparation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Handover<'a> {
    /// The time of its last command.
    pub(crate) at: Instant,
    /// The settings with which the servers go on.
    pub(crate) settings: &'a Settings,
}

impl<'a> Handover<'a> {
    /// `None` if the run hasn't begun on a whiteboard, or stays there.
    pub(crate) fn of(setup: &Setup, commands: &'a [Timed]) -> Option<Self> {
        if !is_manual(setup) {
            return None;
        }

        let mut from_first = commands.iter().skip_while(|timed| !matches!(timed.command, Command::Configure { .. }));
        let Command::Configure { settings, .. } = &from_first.clone().next()?.command else { return None };

        // One command for each server, and then one for each link.
        let servers = from_first.clone().take_while(|timed| matches!(timed.command, Command::Configure { .. })).count();
        let links =
            from_first.clone().skip(servers).take_while(|timed| matches!(timed.command, Command::Unclog { .. }));
        let last = links.last().or_else(|| from_first.nth(servers - 1))?;
        Some(Self { at: last.at, settings })
    }
}

/// Whether a run with this setup begins on a whiteboard.
pub(crate) fn is_manual(setup: &Setup) -> bool {
    (setup.raft.heartbeat_interval, setup.raft.election_timeout_min) == (HEARTBEAT, ELECTION_TIMEOUT)
}
