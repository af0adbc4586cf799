//! The state of the page, as far as verbs depend on it, and the commands that need it.

use raftarium_sim::core::{Change, Mistakes, NodeId, Role, Transition};
use raftarium_sim::swarm::Chaos;
use raftarium_sim::why::Asks;
use raftarium_sim::{Command, DiskSettings, LinkSettings, ServerView, View, World};

use crate::common::moves;
use crate::facts::aims::{self, Aim};
use crate::facts::digest::Digest;
use crate::facts::names;
use crate::facts::reach::is_cut;
use crate::forms::presets::preset;
use crate::forms::{Fault, Form, settings};
use crate::lab::actions::verbs::Verb;
use crate::lab::actions::verbs::verb::Does;
use crate::lab::questions;
use crate::state::{About, Action, NoticeAction, PanelAction, RunAction, Scheduled, State, Subject, Table};

/// The current state, as far as verbs depend on it.
#[derive(Clone, Copy)]
pub(crate) struct VerbContext<'a> {
    pub(crate) view: &'a View,
    pub(crate) world: &'a World,
    pub(crate) chaos: Option<Chaos>,
    pub(crate) schedule: &'a [Scheduled],
    /// The open tab.
    pub(crate) table: Table,
    /// A summary of the trace, if it is available.
    pub(crate) digest: Option<&'a Digest>,
    /// Whether actions also apply to a second cluster.
    is_compared: bool,
}

impl<'a> VerbContext<'a> {
    /// Returns a scene with nothing but the cluster.
    #[cfg(test)]
    pub(crate) fn of(view: &'a View, world: &'a World) -> Self {
        Self { view, world, chaos: None, schedule: &[], table: Table::Logs, digest: None, is_compared: false }
    }
}

/// Calls `look` with the data that menus and forms need.
pub(crate) fn with_scene<T>(state: &State, look: impl FnOnce(&VerbContext<'_>) -> T) -> T {
    let (view, chaos, schedule) = (&*state.run.view, state.run.chaos, &state.run.schedule[..]);
    let (table, digest, is_compared) = (state.panels.table, Some(&*state.run.digest), state.run.other.is_some());
    state.run.with_world(|world| look(&VerbContext { view, world, chaos, schedule, table, digest, is_compared }))
}

/// Returns the action for a verb at this moment.
pub(crate) fn action_of(state: &State, verb: &Verb, subject: Subject) -> Action {
    with_scene(state, |scene| scene.action(verb, subject))
}

impl VerbContext<'_> {
    /// Returns the action for a verb on `subject`. If the verb is impossible, the action explains why.
    pub(crate) fn action(&self, verb: &Verb, subject: Subject) -> Action {
        match (verb.does, subject) {
            (Does::Server(does), Subject::Server(server)) => does(self, server),
            (Does::Link(does), Subject::Link(from, to)) => does(self, from, to),
            (Does::Packet(act), Subject::Packet(packet)) => one(Command::Packet { packet, act }),
            (Does::Entry(does), Subject::Entry(entry)) => does(entry),
            (Does::Client(does), Subject::Client(client)) => does(client),
            (Does::Cluster(does), Subject::Cluster) => does(self),
            (Does::Tool(tool), Subject::Cluster) => PanelAction::ShowTool(Some(tool)).into(),
            (Does::Why(asks), subject) => match questions::question(self.view, asks, subject) {
                Some(question) => PanelAction::Why(question).into(),
                None => cannot("This question does not apply now."),
            },
            _ => cannot("This action does not apply here."),
        }
    }

    /// Whether the verb belongs in a menu now.
    pub(crate) fn fits(&self, verb: &Verb, subject: Subject) -> bool {
        let is_askable = match verb.does {
            Does::Why(asks) => questions::fits(self.view, asks, subject),
            _ => true,
        };
        is_askable && (verb.fits)(self, subject)
    }

    /// Whether the event behind a question has happened. If not, menus omit the question. The palette still finds it,
    /// and the answer says that the event has not happened.
    pub(crate) fn is_so(&self, verb: &Verb, subject: Subject) -> bool {
        match (verb.does, subject, self.digest) {
            (Does::Why(asks @ (Asks::SteppedDown | Asks::VotedNo)), Subject::Server(id), Some(digest)) => {
                digest.has_done(id, asks, self.view.records)
            }
            _ => true,
        }
    }

    /// Returns the reason why the verb is impossible now, as a sentence. `None` if it is possible.
    pub(crate) fn refusal(&self, verb: &Verb, subject: Subject) -> Option<String> {
        let commands = match self.action(verb, subject) {
            Action::Run(RunAction::DoAll(commands)) => commands,
            // The other cluster may have a server for the action.
            Action::Run(RunAction::Aim(_, pattern)) if self.is_compared && pattern.is_empty() => return None,
            Action::Run(RunAction::Aim(aim, pattern)) => match aims::resolve(aim, &pattern, self.view, self.world) {
                Ok(resolved) => resolved.commands,
                Err(why) => return Some(why),
            },
            Action::Notice(NoticeAction::ShowError(_, why)) => return Some(why),
            _ => return None,
        };

        // A membership change with a new server cannot be checked before that server exists.
        let new = self.view.servers.len() as u64;
        let of_new = |change: &Change| change.node().0 > new;
        let known = |command: &&Command| !matches!(command, Command::ChangeMembership { changes, .. } if changes.iter().any(of_new));
        let error = commands.iter().filter(known).find_map(|command| self.world.check(command).err())?;
        Some(crate::widgets::sentence(&error.to_string()))
    }

    pub(crate) fn is_old_leader(&self, subject: Subject) -> bool {
        self.server(subject).is_some_and(|server| self.view.is_old_leader(server))
    }

    pub(crate) fn server(&self, subject: Subject) -> Option<&ServerView> {
        self.view.servers.iter().find(|server| Subject::Server(server.id) == subject)
    }

    pub(crate) fn is_isolated(&self, subject: Subject) -> bool {
        let its = |id: NodeId| Subject::Server(id) == subject;
        let cuts = self.view.cuts.iter().filter(|cut| its(cut.from) || its(cut.to)).count();
        cuts > 0 && cuts == 2 * (self.view.servers.len() - 1)
    }

    /// Whether the link is cut in each direction.
    pub(crate) fn cuts(&self, subject: Subject) -> (bool, bool) {
        let Subject::Link(a, b) = subject else { return (false, false) };
        (is_cut(&self.view.cuts, a, b), is_cut(&self.view.cuts, b, a))
    }

    pub(crate) fn is_clogged(&self, subject: Subject) -> bool {
        self.view.links.iter().any(|link| link.clogged && Subject::link(link.from, link.to) == subject)
    }

    pub(crate) fn is_held(&self, subject: Subject) -> bool {
        self.view.packets.iter().any(|packet| packet.held.is_some() && Subject::Packet(packet.id) == subject)
    }

    /// Returns the repeated fault of a link or a disk.
    pub(crate) fn repeated(&self, subject: Subject) -> Option<Fault> {
        let is_its = |fault: &Fault| match *fault {
            Fault::Cut(a, b) => Subject::link(a, b) == subject,
            Fault::Stall(server) => Subject::Server(server) == subject,
        };
        self.schedule.iter().map(|scheduled| scheduled.repeat.fault).find(is_its)
    }

    /// Lets a client store the next number in `x`. Without a `server`, the request goes to the leader.
    pub(crate) fn write(&self, server: Option<NodeId>) -> Action {
        moves::write(self.view, self.world.setup().clients, server)
    }

    /// Takes a snapshot on each server that has applied entries in its log.
    pub(crate) fn take_snapshots(&self) -> Action {
        aimed(Aim::Snapshots)
    }

    /// Opens a tab, or returns to the logs if that tab is already open.
    pub(crate) fn toggle(&self, table: Table) -> Action {
        PanelAction::ShowTable(table.toggled(self.table)).into()
    }

    /// Ends all faults, and those that come back.
    pub(crate) fn heal(&self) -> Action {
        if self.schedule.is_empty() {
            return aimed(Aim::Heal);
        }
        RunAction::EndRepeat(None).into()
    }

    /// Opens the form for a link that flaps. It starts with the link between the leader and the next server.
    pub(crate) fn flap(&self) -> Action {
        let servers = self.view.servers.len() as u64;
        let one = names::leader(self.view).map_or(NodeId(1), |leader| leader.id);
        let other = NodeId(one.0 % servers + 1);
        if servers < 2 {
            return cannot("There is only one server, so there are no links.");
        }
        PanelAction::Fill(Form::Repeat(Fault::Cut(one.min(other), one.max(other)))).into()
    }

    /// Gives all servers the settings of a preset.
    pub(crate) fn preset(&self, id: &str) -> Action {
        let commands = preset(id).map_or_else(Vec::new, |preset| settings::apply(preset, self.view, self.world));
        all(commands, "All servers already have these settings.")
    }

    /// Crashes the first follower that runs.
    pub(crate) fn crash_follower(&self) -> Action {
        match self.view.servers.iter().find(|server| server.role == Some(Role::Follower)) {
            Some(follower) => RunAction::Aim(Aim::Followers, vec![Command::Crash { server: follower.id }]).into(),
            None => cannot(aims::NO_FOLLOWER),
        }
    }

    /// Heals all links of a server.
    pub(crate) fn rejoin(&self, from: NodeId) -> Action {
        let others = self.view.servers.iter().map(|other| other.id).filter(|other| *other != from);
        RunAction::DoAll(others.map(|to| Command::Heal { from, to, both: true }).collect()).into()
    }

    /// Changes the current settings of a disk.
    pub(crate) fn disk(&self, server: NodeId, change: impl FnOnce(DiskSettings) -> DiskSettings) -> Action {
        let now = self.server(Subject::Server(server)).map_or(self.world.setup().disk, |server| server.disk);
        one(Command::SetDisk { server, settings: change(now) })
    }

    /// Returns the command that changes the original settings of a link.
    pub(crate) fn link(&self, from: NodeId, to: NodeId, change: fn(LinkSettings) -> LinkSettings) -> Command {
        Command::SetLink { from, to, both: true, settings: change(self.world.setup().link) }
    }

    /// Returns the commands that end all mistakes.
    pub(crate) fn corrections(&self) -> Vec<Command> {
        let errs = |id: &NodeId| self.world.settings(*id).is_some_and(|settings| !settings.mistakes.is_empty());
        let servers = self.view.servers.iter().map(|server| server.id).filter(errs);
        servers.map(|server| Command::MakeMistakes { server, mistakes: Mistakes::NONE }).collect()
    }

    /// Adds a new server, and lets the leader change the membership.
    pub(crate) fn with_new_server(&self, changes: impl FnOnce(NodeId) -> Vec<Change>) -> Action {
        let changes = changes(NodeId(self.view.servers.len() as u64 + 1));
        RunAction::Aim(Aim::Leader, vec![Command::AddServer, change_of(changes)]).into()
    }
}

/// Stands for the leader in a pattern. Each cluster replaces it with its own leader.
const LEADER: NodeId = NodeId(0);

/// Lets the leader change the membership.
pub(crate) fn change(changes: Vec<Change>) -> Action {
    RunAction::Aim(Aim::Leader, vec![change_of(changes)]).into()
}

const fn change_of(changes: Vec<Change>) -> Command {
    Command::ChangeMembership { server: LEADER, changes, how: Transition::Auto }
}

/// Lets the leader hand over to another server.
pub(crate) fn transfer(to: NodeId) -> Action {
    RunAction::Aim(Aim::Leader, vec![Command::Transfer { server: LEADER, to }]).into()
}

/// Returns the action for an aim that needs no pattern.
pub(crate) fn aimed(aim: Aim) -> Action {
    RunAction::Aim(aim, Vec::new()).into()
}

fn cannot(why: &str) -> Action {
    NoticeAction::ShowError(About::Command, why.to_owned()).into()
}

pub(crate) fn one(command: Command) -> Action {
    RunAction::DoAll(vec![command]).into()
}

/// Executes all commands. If there are none, explains why.
pub(crate) fn all(commands: Vec<Command>, none: &str) -> Action {
    if commands.is_empty() { cannot(none) } else { RunAction::DoAll(commands).into() }
}
