//! Checks each cause that a sentence names against the commands and the settings of the run.

use std::time::Duration;

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, DiskSettings, LinkSettings, ServerView, TraceEvent, View};

use crate::lab::conditions::readings;
use crate::state::State;

/// The part of a run that a cause can be about.
struct Run<'a> {
    state: &'a State,
    view: &'a View,
    /// The commands that were carried out up to the displayed moment.
    commands: Vec<Command>,
}

/// Whether a server, or one of its links, has a cause.
type Has = fn(&Run<'_>, &ServerView) -> bool;

/// The words of each cause, which fit both its singular and its plural.
const CAUSES: [(&str, Has); 19] = [
    ("cut link", |run, it| run.view.cuts.iter().any(|cut| [cut.from, cut.to].contains(&it.id))),
    ("held messages", |run, it| {
        run.view.links.iter().any(|link| link.clogged && [link.from, link.to].contains(&it.id))
    }),
    ("blocked messages", |run, it| {
        run.view.links.iter().any(|link| !link.filtered.is_empty() && [link.from, link.to].contains(&it.id))
    }),
    ("lost messages", |run, it| run.has_link(it.id, |link| link.loss_ppm > 0)),
    ("slow link", |run, it| run.has_link(it.id, |link| link.latency_max > LinkSettings::default().latency_max)),
    ("stalled disk", |_, it| it.disk.stalled),
    ("full disk", |_, it| it.disk.full),
    ("lying disk", |_, it| it.disk.lies),
    ("slow disk", |_, it| it.disk.write_max > DiskSettings::default().write_max),
    ("wiped disk", |run, it| run.commands.contains(&Command::Wipe { server: it.id })),
    ("damaged disk", |run, it| run.commands.contains(&Command::FlipBit { server: it.id, index: None })),
    ("wrong clock", |_, it| it.clock.drift_ppm != 0),
    ("coming crash", |run, it| run.has(|done| matches!(done, Command::CrashAfter { server, .. } if *server == it.id))),
    ("attack", |run, it| run.has(|done| matches!(done, Command::Attack { to, .. } if *to == it.id))),
    ("narrow timeout range", |run, it| run.has_timeouts(it.id, |min, max| max - min < Duration::from_millis(50))),
    ("short timeout", |run, it| run.has_timeouts(it.id, |min, _| min < Duration::from_millis(150))),
    ("’s elections", |run, it| it.role.is_some() && !run.commands.is_empty()),
    ("larger quorum", |run, _| run.state.run.setup.raft.mistakes.copies_to_commit().is_some()),
    ("change of the members", |run, _| run.has(|done| matches!(done, Command::ChangeMembership { .. }))),
];

pub(super) const CAUSE_COUNT: usize = CAUSES.len();

impl<'a> Run<'a> {
    fn of(state: &'a State) -> Self {
        let mut commands = Vec::new();
        for record in state.run.all_records().iter().take(state.run.record_count()) {
            if let TraceEvent::Commanded(command) = &record.what {
                commands.push(command.clone());
            }
        }
        Self { state, view: &state.run.view, commands }
    }

    fn has(&self, fits: impl Fn(&Command) -> bool) -> bool {
        self.commands.iter().any(fits)
    }

    fn has_link(&self, server: NodeId, fits: impl Fn(&LinkSettings) -> bool) -> bool {
        let own = Vec::from_iter(self.view.links.iter().filter(|link| [link.from, link.to].contains(&server)));
        let has_usual_link = own.len() < 2 * (self.view.servers.len() - 1);
        own.iter().any(|link| fits(&link.settings)) || has_usual_link && fits(&self.state.run.setup.link)
    }

    /// Looks at the settings with which the server runs. A paused server gets new settings only at its next start.
    fn has_timeouts(&self, server: NodeId, fits: impl Fn(Duration, Duration) -> bool) -> bool {
        self.state.run.with_world(|world| {
            let settings = world.node(server).map(|node| node.config().settings());
            settings.is_some_and(|it| fits(it.election_timeout_min, it.election_timeout_max))
        })
    }
}

/// Checks the displayed sentence. Returns the words of the cause that it names.
pub(super) fn check_causes(state: &State) -> Option<&'static str> {
    let text = &state.run.headline.line.text;
    check_restarts(text, state);

    let (before, _) = text.split_once(" may stop writes")?;
    let (_, subject) = before.rsplit_once(", but ").expect("the count comes first");
    let (words, has) = CAUSES.into_iter().find(|(words, _)| subject.contains(words)).unwrap_or_else(|| {
        panic!("“{text}” doesn't say which fault or setting it means");
    });

    let run = Run::of(state);
    let named = servers_in(subject, run.view);
    assert!(run.view.servers.iter().any(|server| has(&run, server)), "“{text}” after {:?}", run.commands);
    assert!(named.iter().all(|server| has(&run, server)), "“{text}” after {:?}", run.commands);
    Some(words)
}

/// Only a server that was down can restart.
fn check_restarts(text: &str, state: &State) {
    let lead = state.run.headline.line.lead();
    let Some((subject, _)) = lead.split_once(" restart") else { return };

    let run = Run::of(state);
    for server in servers_in(subject, run.view) {
        assert!(run.commands.contains(&Command::Restart { server: server.id }), "“{text}” after {:?}", run.commands);
    }
}

fn servers_in<'a>(text: &str, view: &'a View) -> Vec<&'a ServerView> {
    let words = Vec::from_iter(text.split(|letter: char| !letter.is_ascii_alphanumeric()));
    view.servers.iter().filter(|server| words.contains(&server.id.to_string().as_str())).collect()
}

/// Checks that an action which has added servers has changed neither the sliders nor the sides of a split.
pub(super) fn check_new_servers(before: &State, after: &State) {
    let (old, new) = (&before.run.view, &after.run.view);
    if new.servers.len() == old.servers.len() || old.servers.len() == 1 {
        return;
    }

    let [old_sliders, new_sliders] =
        [before, after].map(|state| Vec::from_iter(readings(state).iter().map(|reading| reading.words())));
    assert_eq!(old_sliders, new_sliders, "a new server has other conditions");

    for server in &old.servers {
        let mut side = connected(new, server.id);
        side.retain(|id| id.0 <= old.servers.len() as u64);
        assert_eq!(side, connected(old, server.id), "a new server joins two sides");
    }
}

/// Returns the servers that a chain of links connects with this server, in either direction.
fn connected(view: &View, server: NodeId) -> Vec<NodeId> {
    let is_cut = |from, to| view.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
    let mut side = vec![server];
    for _ in &view.servers {
        let joins = |id: &NodeId| side.iter().any(|known| known == id || !is_cut(*known, *id) || !is_cut(*id, *known));
        side = view.servers.iter().map(|it| it.id).filter(joins).collect();
    }
    side
}
