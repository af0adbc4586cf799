//! The actions and questions of the page. Menus, the inspector, the palette, the help and the keyboard shortcuts share
//! this list.

pub(crate) mod find;
pub(crate) mod places;
pub(crate) mod scene;
pub(crate) mod table;
mod terms;
pub(crate) mod verb;

pub(crate) use crate::lab::actions::verbs::scene::VerbContext;
pub(crate) use crate::lab::actions::verbs::table::VERBS;
pub(crate) use crate::lab::actions::verbs::verb::{Group, On, Verb};

use crate::state::Subject;
use raftarium_sim::Order;

/// A verb for a certain object.
#[derive(Clone, Debug)]
pub(crate) struct Item {
    pub(crate) verb: &'static Verb,
    pub(crate) subject: Subject,
    /// The name in its menu or list.
    pub(crate) name: String,
    /// The reason why the verb is impossible now. `None` if it is possible.
    pub(crate) refusal: Option<String>,
}

impl Subject {
    pub(crate) const fn on(self) -> On {
        match self {
            Self::Cluster => On::Cluster,
            Self::Server(_) => On::Server,
            Self::Link(..) => On::Link,
            Self::Packet(_) => On::Packet,
            Self::Entry(_) => On::Entry,
            Self::Client(_) => On::Client,
        }
    }

    /// Fills in the name of the object, or a direction of a link: `Cut S1 → S2`.
    fn fill(self, name: &str, own: &str) -> String {
        let name = name.replace("{}", own);
        let Self::Link(a, b) = self else { return name };
        name.replace('→', &format!("{a} → {b}")).replace('←', &format!("{b} → {a}"))
    }
}

/// Returns the verbs that fit the current state of `subject`, in groups. Possible ones come first. The inspector shows the
/// first group as buttons.
pub(crate) fn menu(scene: &VerbContext<'_>, subject: Subject) -> Vec<(Group, Vec<Item>)> {
    let mut menu = Vec::new();
    for (group, verbs) in grouped(scene, subject) {
        let mut items = items(scene, subject, &verbs);
        items.order_by_key(|item| item.refusal.is_some());
        menu.push((group, items));
    }
    menu
}

/// Returns the verbs that fit `subject`, in their groups.
pub(crate) fn grouped(scene: &VerbContext<'_>, subject: Subject) -> Vec<(Group, Vec<&'static Verb>)> {
    let mut groups: Vec<(Group, Vec<&'static Verb>)> = Vec::new();
    // The page has its own buttons for the last groups.
    let fits = |verb: &&Verb| {
        let here = verb.on == subject.on() && verb.group < Group::Buttons;
        here && scene.fits(verb, subject) && scene.is_so(verb, subject)
    };
    for verb in VERBS.iter().filter(fits) {
        match groups.last_mut().filter(|(group, _)| *group == verb.group) {
            Some((_, verbs)) => verbs.push(verb),
            None => groups.push((verb.group, vec![verb])),
        }
    }
    groups
}

/// Returns the items for `verbs`, in the same order. Each is checked against the world, which takes time.
pub(crate) fn items(scene: &VerbContext<'_>, subject: Subject, verbs: &[&'static Verb]) -> Vec<Item> {
    let mut items = Vec::new();
    for &verb in verbs {
        let name = subject.fill(verb.name, "") + verb.ellipsis();
        items.push(Item { verb, subject, name, refusal: scene.refusal(verb, subject) });
    }
    items
}

/// Returns the verb with this full name.
#[cfg(test)]
pub(crate) fn named(full: &str) -> &'static Verb {
    VERBS.iter().find(|verb| verb.full == full).unwrap_or_else(|| panic!("no verb is called {full}"))
}

/// Returns the verb for a keyboard shortcut. The verbs of the selected `subject` come before those of the cluster.
pub(crate) fn by_key(scene: &VerbContext<'_>, subject: Subject, key: &str) -> Option<(&'static Verb, Subject)> {
    let of = |subject: Subject| {
        let meant = |verb: &&Verb| verb.on == subject.on() && verb.key == Some(key) && scene.fits(verb, subject);
        VERBS.iter().find(meant).map(|verb| (verb, subject))
    };
    of(subject).or_else(|| of(Subject::Cluster))
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{LogIndex, NodeId};
    use raftarium_sim::{ClientId, Command, Timeline, View};

    use super::*;
    use crate::facts::names;
    use crate::fixture;
    use crate::forms::{Sheet, Value};
    use crate::state::{Action, LogCell, NoticeAction, PanelAction, RunAction};

    fn with_scene<T>(timeline: &Timeline, look: impl FnOnce(&VerbContext<'_>, &View) -> T) -> T {
        let view = timeline.view();
        look(&VerbContext::of(&view, timeline.world()), &view)
    }

    fn all_subjects(view: &View) -> Vec<Subject> {
        vec![
            Subject::Cluster,
            Subject::Server(NodeId(2)),
            Subject::Link(NodeId(1), NodeId(2)),
            Subject::Packet(view.packets.first().expect("a message is in flight").id),
            Subject::Entry(LogCell { server: NodeId(1), index: LogIndex(1) }),
            Subject::Client(ClientId(1)),
        ]
    }

    /// Returns a run with a leader and messages in flight.
    fn busy() -> Timeline {
        let mut timeline = fixture::settled(5);
        while timeline.view().packets.is_empty() {
            timeline.step_forward();
        }
        timeline
    }

    #[test]
    fn every_verb_works_on_its_kind_of_object() {
        let timeline = busy();
        with_scene(&timeline, |scene, view| {
            for subject in all_subjects(view) {
                for verb in VERBS.iter().filter(|verb| verb.on == subject.on()) {
                    let action = scene.action(verb, subject);
                    let misplaced = matches!(&action, Action::Notice(NoticeAction::ShowError(_, why)) if why.contains("This action"));
                    assert!(!misplaced, "{} to {subject:?}", verb.full);
                    assert!(action != Action::from(RunAction::DoAll(vec![])), "{} to {subject:?}", verb.full);
                }
            }
        });
    }

    /// A new command of the simulator needs a place on the page, or this test fails.
    #[test]
    fn every_command_has_a_verb_or_a_form() {
        // "Heal" gives a command only if there is a fault.
        let mut timeline = busy();
        timeline.dispatch(Command::Cut { from: NodeId(4), to: NodeId(5), both: true }).expect("the link exists");
        let mut met: Vec<String> = with_scene(&timeline, |scene, view| {
            let mut met = Vec::new();
            for subject in all_subjects(view) {
                for verb in VERBS.iter().filter(|verb| verb.on == subject.on()) {
                    let commands = match scene.action(verb, subject) {
                        Action::Run(RunAction::DoAll(commands)) => commands,
                        Action::Run(RunAction::Aim(aim, pattern)) => {
                            let resolved = crate::facts::aims::resolve(aim, &pattern, view, timeline.world());
                            resolved.map_or(Vec::new(), |resolved| resolved.commands)
                        }
                        Action::Panel(PanelAction::Fill(form)) => {
                            let mut sheet = Sheet::new(form, view, timeline.world());
                            // A form without a change has no effect.
                            for field in &mut sheet.fields {
                                if let Value::Flag(on) = &mut field.value {
                                    *on = !*on;
                                }
                            }
                            Sheet::commands(form, &sheet.fields, view, timeline.world()).unwrap_or_default()
                        }
                        _ => Vec::new(),
                    };
                    met.extend(commands.iter().map(name_of));
                }
            }
            met
        });
        // The clients' form and the table of tickets send these.
        met.extend(["put", "set_retries", "change_locally"].map(str::to_owned));
        let error = serde_json::from_str::<Command>("\"?\"").expect_err("there is no such command").to_string();
        // The error lists the names of all commands, in backticks.
        let all: Vec<&str> = error.split('`').skip(3).step_by(2).collect();
        assert!(all.len() >= 39, "{error}");
        for command in all {
            assert!(met.iter().any(|met| met == command), "no verb and no form gives the command {command}");
        }
    }

    /// Returns the name of a command in files.
    fn name_of(command: &Command) -> String {
        let text = serde_json::to_string(command).expect("plain data");
        text.split('"').nth(1).expect("a name").to_owned()
    }

    #[test]
    fn a_menu_shows_only_one_of_two_opposite_verbs() {
        let mut timeline = fixture::settled(3);
        let server = NodeId(2);
        let has = |timeline: &Timeline, subject: Subject, name: &str| {
            with_scene(timeline, |scene, _| {
                menu(scene, subject).iter().any(|(_, items)| items.iter().any(|item| item.verb.full == name))
            })
        };
        let pairs = [
            (Subject::Server(server), "Crash {}", "Restart {}", Command::Crash { server }),
            (Subject::Server(server), "Isolate {}", "Heal the links of {}", Command::Isolate { server }),
            (
                Subject::Link(NodeId(1), NodeId(3)),
                "Cut ←",
                "Heal ←",
                Command::Cut { from: NodeId(3), to: NodeId(1), both: false },
            ),
        ];
        for (subject, before, after, command) in pairs {
            assert_eq!((has(&timeline, subject, before), has(&timeline, subject, after)), (true, false));
            timeline.dispatch(command).expect("the command is possible");
            assert_eq!((has(&timeline, subject, before), has(&timeline, subject, after)), (false, true));
        }
    }

    #[test]
    fn an_old_leader_gets_its_own_question() {
        let mut timeline = fixture::settled(3);
        let old = names::leader(&timeline.view()).expect("a leader after a second").id;
        let first_question = |timeline: &Timeline| {
            with_scene(timeline, |scene, _| by_key(scene, Subject::Server(old), "w").map(|(verb, _)| verb.name))
        };
        assert_eq!(first_question(&timeline), Some("Why is it the leader?"));

        timeline.dispatch(Command::Pause { server: old }).expect("it runs");
        timeline.advance(std::time::Duration::from_secs(2));
        assert_eq!(first_question(&timeline), Some("Why does it think that it still leads?"));
    }

    #[test]
    fn an_impossible_verb_explains_why() {
        let timeline = fixture::settled(3);
        with_scene(&timeline, |scene, view| {
            let leader = names::leader(view).expect("a leader after a second").id;
            let refusal = scene.refusal(named("Start an election on {}"), Subject::Server(leader)).expect("it leads");
            assert_eq!(refusal, format!("{leader} is already the leader; only other servers can start an election."));
            assert_eq!(scene.refusal(named("Crash {}"), Subject::Server(leader)), None);
            assert!(scene.refusal(named("Wipe the disk of {}"), Subject::Server(leader)).is_some());
            assert!(scene.refusal(named("Heal"), Subject::Cluster).is_some());
        });
        let fresh = fixture::timeline(3);
        with_scene(&fresh, |scene, _| {
            for (verb, subject) in [
                (named("Transfer leadership to {}"), Subject::Server(NodeId(1))),
                (named("Add a server as a learner"), Subject::Cluster),
            ] {
                let why = scene.refusal(verb, subject).expect("there is no leader");
                assert!(why.starts_with("There is no leader"), "{why}");
            }
        });
    }

    #[test]
    fn a_key_applies_to_the_selected_object_or_else_to_the_cluster() {
        let timeline = fixture::settled(3);
        with_scene(&timeline, |scene, _| {
            let by_key = |subject, key| by_key(scene, subject, key).map(|(verb, subject)| (verb.full, subject));
            let server = Subject::Server(NodeId(1));
            assert_eq!(by_key(server, "c"), Some(("Crash {}", server)));
            assert_eq!(by_key(server, "h"), Some(("Heal", Subject::Cluster)));
            assert_eq!(by_key(server, "e"), Some(("Show or hide the events", Subject::Cluster)));
            assert_eq!(by_key(Subject::Cluster, "c"), None);
            let link = Subject::link(NodeId(2), NodeId(1));
            assert_eq!(by_key(link, "x"), Some(("Cut {}", link)));
        });
    }
}
