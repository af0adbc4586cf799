//! Forms for actions that need more than a click, as plain data. The filled-in values become commands.

pub(crate) mod faults;
pub(crate) mod field;
pub(crate) mod members;
pub(crate) mod mistakes;
pub(crate) mod network;
pub(crate) mod presets;
pub(crate) mod repeat;
pub(crate) mod settings;
mod table;

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, View, World};

pub(crate) use crate::forms::field::{Field, Value};
pub(crate) use crate::forms::repeat::{Fault, Repeat};

/// A form and its object. `None` stands for all servers or all links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    Link(Option<(NodeId, NodeId)>),
    Filter(NodeId, NodeId),
    Split,
    Disk(Option<NodeId>),
    Clock(NodeId),
    CrashAfter(NodeId),
    Members(NodeId),
    Settings(Option<NodeId>),
    Mistakes(Option<NodeId>),
    /// A fault that comes back.
    Repeat(Fault),
}

/// An open form.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Sheet {
    pub(crate) form: Form,
    pub(crate) title: String,
    /// An explanation in one or two sentences.
    pub(crate) about: &'static str,
    /// The names and forms of all objects to choose from.
    pub(crate) targets: Vec<(String, Form)>,
    /// The fields with the current values.
    pub(crate) fields: Vec<Field>,
    /// The label of the button.
    pub(crate) submit: &'static str,
}

impl Sheet {
    /// Returns the form with the current values.
    pub(crate) fn new(form: Form, view: &View, world: &World) -> Self {
        let of = |server: Option<NodeId>| server.map_or_else(|| "all servers".to_owned(), |id| id.to_string());
        let (title, about, submit) = match form {
            Form::Link(Some((a, b))) => (format!("Link {a}–{b}"), network::LINK_ABOUT, "Change"),
            Form::Link(None) => ("All links".to_owned(), network::LINK_ABOUT, "Change"),
            Form::Filter(a, b) => (format!("Filter messages on {a}–{b}"), network::FILTER_ABOUT, "Change"),
            Form::Split => ("Split the network".to_owned(), network::SPLIT_ABOUT, "Split"),
            Form::Disk(server) => (format!("Disk of {}", of(server)), faults::DISK_ABOUT, "Change"),
            Form::Clock(server) => (format!("Clock of {server}"), faults::CLOCK_ABOUT, "Change"),
            Form::CrashAfter(server) => (format!("Crash {server} later"), faults::CRASH_ABOUT, "Crash later"),
            Form::Members(server) => (format!("Change the membership through {server}"), members::ABOUT, "Change"),
            Form::Settings(server) => (format!("Settings of {}", of(server)), settings::ABOUT, "Change"),
            Form::Mistakes(server) => (format!("Rules that {} break", of(server)), mistakes::ABOUT, "Change"),
            Form::Repeat(Fault::Cut(a, b)) => (format!("Let the link {a}–{b} flap"), repeat::ABOUT, "Start"),
            Form::Repeat(Fault::Stall(server)) => (format!("Let the disk of {server} stall"), repeat::ABOUT, "Start"),
        };
        let title = if let Form::Mistakes(Some(server)) = form { format!("Rules that {server} breaks") } else { title };
        let fields = match form {
            Form::Link(link) => network::link_fields(link, view, world),
            Form::Filter(a, b) => network::filter_fields(a, b, view),
            Form::Split => network::split_fields(view),
            Form::Disk(server) => faults::disk_fields(server, view),
            Form::Clock(server) => faults::clock_fields(server, view),
            Form::CrashAfter(_) => faults::crash_fields(),
            Form::Members(_) => members::fields(view),
            Form::Settings(server) => settings::fields(server, view, world),
            Form::Mistakes(server) => mistakes::fields(server, view, world),
            Form::Repeat(fault) => repeat::fields(fault),
        };
        Self { form, title, about, targets: form.targets(view), fields, submit }
    }

    /// Translates the filled-in fields into commands.
    ///
    /// # Errors
    ///
    /// If a field is invalid. The error is a sentence about the first invalid field.
    pub(crate) fn commands(form: Form, fields: &[Field], view: &View, world: &World) -> Result<Vec<Command>, String> {
        let filled = field::Filled(fields);
        match form {
            Form::Link(link) => network::link_commands(link, view, world, &filled),
            Form::Filter(a, b) => Ok(network::filter_commands(a, b, &filled)),
            Form::Split => Ok(network::split_commands(view, &filled)),
            Form::Disk(server) => faults::disk_commands(server, view, &filled),
            Form::Clock(server) => faults::clock_commands(server, &filled),
            Form::CrashAfter(server) => Ok(vec![Command::CrashAfter { server, outputs: filled.count("outputs")? }]),
            Form::Members(server) => members::commands(server, view, &filled),
            Form::Settings(server) => settings::commands(server, view, world, &filled),
            Form::Mistakes(server) => Ok(mistakes::commands(server, view, world, &filled)),
            // The page sends these commands again and again.
            Form::Repeat(_) => Ok(Vec::new()),
        }
    }

    /// Returns the fields after a change of the field at `at`. The choice of a preset fills in all others.
    pub(crate) fn after_change(&self, fields: Vec<Field>, at: usize) -> Vec<Field> {
        let is_preset = fields.get(at).is_some_and(|field| field.id == settings::PRESET);
        if is_preset { settings::fill_in(&fields, &self.fields) } else { fields }
    }
}

impl Form {
    fn targets(self, view: &View) -> Vec<(String, Self)> {
        let servers = || view.servers.iter().map(|server| server.id);
        let all_or_one = |of: fn(Option<NodeId>) -> Self| {
            let one = servers().map(|id| (id.to_string(), of(Some(id))));
            std::iter::once(("all servers".to_owned(), of(None))).chain(one).collect()
        };
        let one = |of: fn(NodeId) -> Self| servers().map(|id| (id.to_string(), of(id))).collect();
        let pairs = || servers().flat_map(|a| servers().filter(move |b| a < *b).map(move |b| (a, b)));
        match self {
            Self::Link(_) => {
                let links = pairs().map(|(a, b)| (format!("{a}–{b}"), Self::Link(Some((a, b)))));
                std::iter::once(("all links".to_owned(), Self::Link(None))).chain(links).collect()
            }
            Self::Repeat(Fault::Cut(..)) => {
                pairs().map(|(a, b)| (format!("{a}–{b}"), Self::Repeat(Fault::Cut(a, b)))).collect()
            }
            Self::Repeat(Fault::Stall(_)) => one(|id| Self::Repeat(Fault::Stall(id))),
            Self::Disk(_) => all_or_one(Self::Disk),
            Self::Settings(_) => all_or_one(Self::Settings),
            Self::Mistakes(_) => all_or_one(Self::Mistakes),
            Self::Clock(_) => one(Self::Clock),
            Self::CrashAfter(_) => one(Self::CrashAfter),
            Self::Members(_) => one(Self::Members),
            Self::Filter(..) | Self::Split => Vec::new(),
        }
    }
}

/// Returns the given server, or all servers for `None`.
fn those(server: Option<NodeId>, view: &View) -> Vec<NodeId> {
    server.map_or_else(|| view.servers.iter().map(|server| server.id).collect(), |server| vec![server])
}

/// Returns the fields of one object after a change in the form for all of them. Objects can have different settings, so
/// only the fields that differ from `first` are new.
fn merged(own: Vec<Field>, filled: &[Field], first: &[Field]) -> Vec<Field> {
    let merge =
        |(own, (new, first)): (Field, (&Field, &Field))| if new.value == first.value { own } else { new.clone() };
    own.into_iter().zip(filled.iter().zip(first)).map(merge).collect()
}
