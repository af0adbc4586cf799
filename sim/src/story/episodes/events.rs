//! The episodes that consist of one event: faults, their repairs, and other changes of the cluster.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Event, NodeId, Role, StepDownReason};

use super::Topic;
use super::servers::Servers;
use super::words::{Decided, Words, names};
use crate::explanations::why::{Asks, Question, Thing};
use crate::model::command::Command;
use crate::model::fault::{Fault, Turn};
use crate::model::reason::SNAPSHOT_RULE;
use crate::model::trace::{LossReason, Record, TraceEvent};
use crate::story::conditions::{meaning, span};
use crate::story::{is_new_server, is_restart, is_welcome, sentence_in};
use crate::timeline::Timeline;

/// A timeline puts each command of an action one microsecond after the previous one.
const SAME_ACTION: Duration = Duration::from_micros(1);

#[derive(Clone, Debug)]
pub(super) struct Happening {
    record: Record,
    /// The leader of the latest term just before it.
    leader: Option<NodeId>,
    /// The fault that its command begins or ends.
    fault: Option<(Fault, Turn)>,
    /// What happens to the processes of `servers`.
    process: Option<Process>,
    /// Whether its command only gives a new server the conditions of the others.
    is_welcome: bool,
    /// The servers that start, crash, restart, pause or resume in this action.
    pub(super) servers: Vec<NodeId>,
    /// Whether the same action has healed all links before these servers come back.
    heals_links: bool,
    /// The number of further commands that do the same in the same action.
    repeats: u32,
}

/// What happens to the process of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Process {
    Starts,
    Crashes,
    Restarts,
    Pauses,
    Resumes,
}

/// The way in which a happening changes the voters that work together.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    /// A crash, a pause, a cut, or a disk that takes no writes.
    Loss,
    /// The repair of a loss.
    Return,
    /// A leader steps down.
    StepDown,
    /// A leader finds that a follower has lost entries.
    Distrust,
    /// Any other fault or its repair, such as a slow link, whose effect no count shows.
    Uncounted,
}

impl Happening {
    /// `None` if the record gets no sentence.
    pub(super) fn of(record: &Record, servers: &Servers, timeline: &Timeline) -> Option<Self> {
        if !is_episode(record) {
            return None;
        }

        let (server, process) = process(record, timeline.records()).unzip();
        Some(Self {
            record: record.clone(),
            leader: servers.leaders().pop(),
            fault: match &record.what {
                TraceEvent::Commanded(command) => command.describe().fault(timeline.setup()),
                _ => None,
            },
            process,
            is_welcome: is_welcome(record, timeline.records()),
            servers: Vec::from_iter(server),
            heals_links: false,
            repeats: 0,
        })
    }

    /// `None` if it is neither a fault, a repair nor the end of a leader.
    pub(super) fn effect(&self) -> Option<Effect> {
        match &self.record.what {
            TraceEvent::Crashed { .. } | TraceEvent::DiskFull { .. } => return Some(Effect::Loss),
            TraceEvent::Started { .. } => return Some(Effect::Return),
            TraceEvent::Node { event: Event::SteppedDown { .. }, .. } => return Some(Effect::StepDown),
            TraceEvent::Node { event: Event::PeerLostData { .. }, .. } => return Some(Effect::Distrust),
            TraceEvent::Commanded(Command::SetDisk { settings, .. }) if !settings.takes_writes() => {
                return Some(Effect::Loss);
            }
            _ => {}
        }

        let (fault, turn) = self.fault?;
        Some(match fault {
            Fault::Cut | Fault::Clog | Fault::Crash | Fault::Pause if turn == Turn::Ends => Effect::Return,
            Fault::Cut | Fault::Clog | Fault::Crash | Fault::Pause => Effect::Loss,
            Fault::LinkSettings
            | Fault::Delay
            | Fault::Filter
            | Fault::Packet
            | Fault::Attack
            | Fault::Wipe
            | Fault::Damage
            | Fault::DiskSettings
            | Fault::Drift
            | Fault::ClockJump
            | Fault::ComingCrash
            | Fault::Mistakes => Effect::Uncounted,
        })
    }

    /// Whether it comes from outside of Raft.
    pub(super) const fn is_action(&self) -> bool {
        matches!(
            self.record.what,
            TraceEvent::Commanded(_)
                | TraceEvent::Crashed { .. }
                | TraceEvent::Started { .. }
                | TraceEvent::DiskFull { .. }
        )
    }

    /// Whether it is what an action has led to, and no mere side effect.
    pub(super) const fn is_result(&self) -> bool {
        !self.is_action() && !matches!(self.record.what, TraceEvent::Node { event: Event::Removed { .. }, .. })
    }

    pub(super) const fn is_violation(&self) -> bool {
        matches!(self.record.what, TraceEvent::Violated(_))
    }

    /// Whether this server crashes in it.
    pub(super) fn crashes(&self, server: NodeId) -> bool {
        self.process == Some(Process::Crashes) && self.servers.contains(&server)
    }

    /// Returns the leader, if it crashes in this happening.
    pub(super) fn crashed_leader(&self) -> Option<NodeId> {
        self.leader.filter(|leader| self.crashes(*leader))
    }

    /// Makes this sentence tell `next` as well, if that belongs to the same action: it does the same to another server or link,
    /// it brings a server back after all links were healed, it prepares a new server, or it is the stop after a full disk.
    pub(super) fn absorbs(&mut self, next: &Self) -> bool {
        if next.record.at.since(self.record.at) > SAME_ACTION {
            return false;
        }

        match (&self.record.what, &next.record.what) {
            (TraceEvent::DiskFull { server }, TraceEvent::Crashed { server: crashed, .. }) => return server == crashed,
            _ if self.process == Some(Process::Starts) && next.is_welcome => {
                self.record.at = next.record.at;
                return true;
            }
            (TraceEvent::Commanded(Command::HealAll), _)
                if matches!(next.process, Some(Process::Restarts | Process::Resumes)) =>
            {
                self.heals_links = true;
            }
            _ if self.process.is_some() && self.process == next.process => {}
            (TraceEvent::Commanded(first), TraceEvent::Commanded(second)) if does_the_same(first, second) => {
                self.repeats += 1;
                self.record.at = next.record.at;
                return true;
            }
            _ => return false,
        }

        (self.record, self.fault, self.process) = (next.record.clone(), next.fault, next.process);
        self.servers.extend(&next.servers);
        self.servers.sort_unstable();
        true
    }

    /// Returns the server that starts for the first time, if that is what happens.
    pub(super) fn new_server(&self) -> Option<NodeId> {
        self.servers.last().copied().filter(|_| self.process == Some(Process::Starts))
    }

    pub(super) fn words(&self, timeline: &Timeline) -> Words {
        let what = &self.record.what;
        let topic = match what {
            TraceEvent::Violated(_) => Topic::Broken,
            TraceEvent::Node { event: Event::SteppedDown { .. }, .. } => Topic::Deposed,
            _ => Topic::Change,
        };
        let meaning = meaning(&self.record, timeline.records(), timeline.setup());
        let text = match what {
            TraceEvent::Commanded(Command::Configure { settings, .. }) if meaning.is_some() && self.repeats > 0 => {
                let range = span(settings.election_timeout_min, settings.election_timeout_max);
                format!("The election timeout of {} servers is now {range}.", self.repeats + 1)
            }
            _ => self.text(timeline),
        };
        let mut words = Words::new(topic, text).with_detail(meaning.map(String::from).or_else(|| self.detail()));

        if let Some(decided) = Decided::of(&self.record, timeline) {
            words.add_decision(&decided);
        }
        match what {
            TraceEvent::Violated(violation) => words.add_rule(violation.rule.statement()),
            TraceEvent::Commanded(Command::Compact { .. } | Command::RequestSnapshot { .. }) => {
                words.add_rule(SNAPSHOT_RULE)
            }
            _ => {}
        }
        words.has_effects = matches!(self.effect(), Some(Effect::Loss | Effect::Return | Effect::Distrust));
        words.question = question(what);
        words
    }

    fn text(&self, timeline: &Timeline) -> String {
        if let Some(process) = self.process.filter(|_| self.servers.len() > 1 || self.heals_links) {
            let does = process.verb(self.servers.len());
            let first = if self.heals_links { "All links are healed and " } else { "" };
            return format!("{first}{} {does}.", names(&self.servers));
        }

        match &self.record.what {
            TraceEvent::Crashed { server, .. } if Some(*server) == self.leader => {
                format!("The leader {server} crashes.")
            }
            TraceEvent::Commanded(Command::Pause { server }) if Some(*server) == self.leader => {
                format!("The leader {server} is paused.")
            }
            TraceEvent::Commanded(Command::Partition { groups }) if groups.concat().len() > 1 => {
                "The network splits.".into()
            }
            TraceEvent::Node {
                server,
                event: Event::SteppedDown { reason: StepDownReason::HigherTerm { from }, .. },
            } => {
                format!("{server} hears of a higher term from {from}, and steps down as leader.")
            }
            TraceEvent::Commanded(Command::Compact { server }) => match self.repeats {
                0 => format!("{server} replaces its old entries with a snapshot."),
                more => format!("{} servers replace their old entries with snapshots.", more + 1),
            },
            TraceEvent::Commanded(Command::SetAllLinks { settings })
                if self.repeats > 0 && *settings == timeline.setup().link =>
            {
                "Links without settings of their own work as usual again.".into()
            }
            TraceEvent::Commanded(Command::Transfer { server, to }) => {
                format!("{server} begins to hand its leadership over to {to}.")
            }
            TraceEvent::Node { server, event: Event::PeerLostData { peer, .. } } => {
                format!("{peer} has lost entries that it had confirmed, so {server} no longer trusts it.")
            }
            _ => sentence_in(&self.record, timeline.records(), timeline.setup()),
        }
    }

    fn detail(&self) -> Option<String> {
        match &self.record.what {
            TraceEvent::Node { event: Event::PeerLostData { peer, .. }, .. } => {
                Some(format!("Remove {peer}, and add a new server."))
            }
            TraceEvent::Commanded(Command::Compact { .. }) => Some("A snapshot keeps the data that they wrote.".into()),
            TraceEvent::Commanded(Command::SetAllLinks { .. }) => None,
            _ => (self.repeats > 0).then(|| format!("The same goes for {} more.", self.repeats)),
        }
    }
}

fn is_episode(record: &Record) -> bool {
    match &record.what {
        // The effects of these commands tell them.
        TraceEvent::Commanded(command) => !matches!(
            command,
            Command::Crash { .. }
                | Command::Kill { .. }
                | Command::Restart { .. }
                | Command::AddServer
                | Command::ChangeMembership { .. }
                | Command::LeaveJoint { .. }
                | Command::TimeOut { .. }
                | Command::Request { .. }
                | Command::Enqueue { .. }
                | Command::GiveUp { .. }
                | Command::SetRetries { .. }
        ),
        TraceEvent::Started { .. } => is_restart(record),
        TraceEvent::Lost { reason, .. } => matches!(reason, LossReason::Forged | LossReason::Repeated),
        TraceEvent::Node { event, .. } => matches!(
            event,
            Event::SteppedDown { was: Role::Leader, .. }
                | Event::Removed { .. }
                | Event::PeerLostData { .. }
                | Event::TransferEnded { .. }
        ),
        what => matches!(
            what,
            TraceEvent::Crashed { .. }
                | TraceEvent::StartRefused { .. }
                | TraceEvent::StartImpossible { .. }
                | TraceEvent::DiskFull { .. }
                | TraceEvent::CommandRefused { .. }
                | TraceEvent::Overheard { .. }
                | TraceEvent::Noted { .. }
                | TraceEvent::Violated(_)
        ),
    }
}

fn does_the_same(first: &Command, second: &Command) -> bool {
    match (first, second) {
        (Command::Configure { settings: one, .. }, Command::Configure { settings: other, .. }) => one == other,
        (Command::SetLink { settings: one, .. }, Command::SetLink { settings: other, .. }) => one == other,
        (Command::SetDisk { settings: one, .. }, Command::SetDisk { settings: other, .. }) => one == other,
        (Command::MakeMistakes { mistakes: one, .. }, Command::MakeMistakes { mistakes: other, .. }) => one == other,
        (Command::ChangeLocally { change: one, .. }, Command::ChangeLocally { change: other, .. }) => one == other,
        // After a change of all links, some links get their own settings back.
        (Command::SetAllLinks { .. }, Command::SetLink { .. })
        | (Command::Cut { .. }, Command::Cut { .. })
        | (Command::Heal { .. }, Command::Heal { .. })
        | (Command::Compact { .. }, Command::Compact { .. }) => true,
        _ => false,
    }
}

/// Returns the server whose process stops or goes on in this event.
fn process(record: &Record, records: &[Record]) -> Option<(NodeId, Process)> {
    Some(match record.what {
        TraceEvent::Crashed { server, .. } | TraceEvent::DiskFull { server } => (server, Process::Crashes),
        TraceEvent::Started { server, .. } if is_new_server(record, records) => (server, Process::Starts),
        TraceEvent::Started { server, .. } => (server, Process::Restarts),
        TraceEvent::Commanded(Command::Pause { server }) => (server, Process::Pauses),
        TraceEvent::Commanded(Command::Resume { server }) => (server, Process::Resumes),
        _ => return None,
    })
}

impl Process {
    /// Returns the verb for this many servers.
    const fn verb(self, servers: usize) -> &'static str {
        let (one, several) = match self {
            Self::Starts => ("starts with an empty disk", "start with empty disks"),
            Self::Crashes => ("crashes", "crash"),
            Self::Restarts => ("restarts", "restart"),
            Self::Pauses => ("is paused", "are paused"),
            Self::Resumes => ("is resumed", "are resumed"),
        };
        if servers == 1 { one } else { several }
    }
}

const fn question(what: &TraceEvent) -> Option<Question> {
    let (asks, about) = match *what {
        TraceEvent::Violated(_) => (Asks::Broken, Thing::Violation(0)),
        TraceEvent::Crashed { server, .. }
        | TraceEvent::StartRefused { server, .. }
        | TraceEvent::StartImpossible { server, .. } => (Asks::Down, Thing::Server(server)),
        TraceEvent::Lost { packet, .. } => (Asks::Lost, Thing::Packet(packet)),
        TraceEvent::Node { server, event: Event::SteppedDown { .. } } => (Asks::SteppedDown, Thing::Server(server)),
        _ => return None,
    };
    Some(Question { asks, about })
}
