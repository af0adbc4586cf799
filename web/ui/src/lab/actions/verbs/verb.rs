//! A verb: an action or a question that the page offers.

use raftarium_sim::core::NodeId;
use raftarium_sim::why::Asks;
use raftarium_sim::{ClientId, PacketAct};

use crate::lab::actions::verbs::scene::VerbContext;
use crate::state::panels::Tool;
use crate::state::{Action, LogCell, Subject};

/// The effect of a verb on its object.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Does {
    Server(fn(&VerbContext<'_>, NodeId) -> Action),
    Link(fn(&VerbContext<'_>, NodeId, NodeId) -> Action),
    Packet(PacketAct),
    Entry(fn(LogCell) -> Action),
    Client(fn(ClientId) -> Action),
    Cluster(fn(&VerbContext<'_>) -> Action),
    /// Asks a question.
    Why(Asks),
    /// Opens a tool.
    Tool(Tool),
}

/// The kind of object that a verb applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum On {
    Server,
    Link,
    Packet,
    Entry,
    Client,
    Cluster,
}

impl On {
    /// Returns the name with its article.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Server => "a server",
            Self::Link => "a link",
            Self::Packet => "a message",
            Self::Entry => "an entry",
            Self::Client => "a client",
            Self::Cluster => "the cluster",
        }
    }
}

/// The groups of a menu. The first group is always visible, and the others can be expanded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Group {
    First,
    Why,
    Faults,
    Crashes,
    Disk,
    Clock,
    Members,
    Log,
    Carries,
    Attacks,
    Settings,
    Chaos,
    Tools,
    /// The main buttons of the lab. Menus leave out this group and the later ones, which have their own controls.
    Buttons,
    Time,
    Page,
}

impl Group {
    /// Returns the heading.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::First => "First",
            Self::Why => "Why?",
            Self::Faults => "Faults",
            Self::Crashes => "Other crashes",
            Self::Disk => "Disk",
            Self::Clock => "Clock",
            Self::Members => "Membership",
            Self::Log => "Log and snapshots",
            Self::Carries => "Delivery",
            Self::Attacks => "Attacks",
            Self::Settings => "Settings and rules",
            Self::Chaos => "Chaos",
            Self::Tools => "Tools",
            Self::Buttons => "Buttons",
            Self::Time => "Time",
            Self::Page => "Page",
        }
    }
}

/// An action or a question. Menus, the inspector, the palette and the help consist of these.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Verb {
    pub(crate) on: On,
    pub(crate) group: Group,
    /// The short name, for menus whose title already names the object.
    pub(crate) name: &'static str,
    /// The full name. `{}` stands for the name of the object.
    pub(crate) full: &'static str,
    /// The effect, in one or two short sentences.
    pub(crate) says: &'static str,
    /// Other search terms.
    pub(crate) also: &'static str,
    /// The keyboard shortcut, which works while the object is selected.
    pub(crate) key: Option<&'static str>,
    /// Whether the verb opens a form or a list before it acts.
    pub(crate) asks_more: bool,
    pub(crate) does: Does,
    /// Whether the verb belongs in a menu now. For example, a menu contains only one of Crash and Restart.
    pub(crate) fits: fn(&VerbContext<'_>, Subject) -> bool,
}

/// The short name and the full name.
type Names = (&'static str, &'static str);
type Text = &'static str;

const fn verb(on: On, group: Group, (name, full): Names, says: Text, also: Text, does: Does) -> Verb {
    Verb { on, group, name, full, says, also, key: None, asks_more: false, does, fits: |_, _| true }
}

/// Defines a function that creates the verbs for one kind of object.
macro_rules! verbs_on {
    ($name:ident, $on:ident, $does:ty) => {
        pub(crate) const fn $name(group: Group, names: Names, says: Text, also: Text, does: $does) -> Verb {
            verb(On::$on, group, names, says, also, Does::$on(does))
        }
    };
}

verbs_on!(server, Server, fn(&VerbContext<'_>, NodeId) -> Action);
verbs_on!(link, Link, fn(&VerbContext<'_>, NodeId, NodeId) -> Action);
verbs_on!(packet, Packet, PacketAct);
verbs_on!(entry, Entry, fn(LogCell) -> Action);
verbs_on!(client, Client, fn(ClientId) -> Action);
verbs_on!(cluster, Cluster, fn(&VerbContext<'_>) -> Action);

/// Creates a question.
pub(crate) const fn why(on: On, asks: Asks, names: Names, says: Text, also: Text) -> Verb {
    verb(on, Group::Why, names, says, also, Does::Why(asks))
}

/// Creates the verb that opens a tool.
pub(crate) const fn tool(tool: Tool, says: Text, also: Text) -> Verb {
    verb(On::Cluster, Group::Tools, (tool.name(), tool.name()), says, also, Does::Tool(tool))
}

impl Verb {
    pub(crate) const fn key(self, key: Text) -> Self {
        Self { key: Some(key), ..self }
    }

    pub(crate) const fn asks_more(self) -> Self {
        Self { asks_more: true, ..self }
    }

    /// Returns the mark that follows the name on a control.
    pub(crate) const fn ellipsis(&self) -> Text {
        if self.asks_more { "…" } else { "" }
    }

    pub(crate) const fn when(self, fits: fn(&VerbContext<'_>, Subject) -> bool) -> Self {
        Self { fits, ..self }
    }
}
