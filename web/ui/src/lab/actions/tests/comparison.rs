//! Actions on "the leader" in a comparison whose clusters have different leaders.

use std::rc::Rc;

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, Stored, TraceHash};

use crate::facts::names::leader;
use crate::fixture::{after, at, released, start};
use crate::lab::actions::first;
use crate::lab::actions::verbs::scene::action_of;
use crate::lab::actions::verbs::table::VERBS;
use crate::state::address::{self, Address, AddressContent};
use crate::state::{Action, Extras, OpenAction, PanelAction, RunAction, Side, State, Subject};

fn verb(state: &State, name: &str, subject: Subject) -> Action {
    action_of(&state.shown(), VERBS.iter().find(|verb| verb.full == name).expect(name), subject)
}

fn pressed(state: Rc<State>, name: &str) -> Rc<State> {
    let action = verb(&state, name, Subject::Cluster);
    after(state, [action])
}

fn wait(state: Rc<State>, millis: u64) -> Rc<State> {
    let later = at(state.playback.now.as_micros() / 1_000 + millis);
    after(state, [later])
}

fn sides(state: &State) -> [&State; 2] {
    [state, &state.run.other.as_ref().expect("a comparison").state]
}

fn leaders(state: &State) -> [Option<NodeId>; 2] {
    sides(state).map(|side| leader(&side.run.view).map(|leader| leader.id))
}

fn hashes(state: &State) -> [TraceHash; 2] {
    sides(state).map(|side| side.run.view.hash)
}

fn opened(link: &str) -> Rc<State> {
    let Ok(AddressContent::Run(stored, extras)) = address::parse(link) else { panic!("{link}") };
    after(start(), [OpenAction::Open(stored, extras).into()])
}

/// Isolates a server for a while. Without PreVote, it then forces an election.
fn disrupted(state: Rc<State>, server: NodeId) -> Rc<State> {
    let isolated = wait(after(state, [RunAction::Do(Command::Isolate { server }).into()]), 900);
    wait(pressed(isolated, "Heal"), 700)
}

/// Returns a run without a comparison, whose leader would be another server with PreVote.
fn with_new_leader() -> Rc<State> {
    let mut state = after(start(), [at(500)]);
    let first = leader(&state.run.view).expect("a leader").id;
    while leader(&state.run.view).is_none_or(|leader| leader.id == first) {
        state = disrupted(state, NodeId(first.0 % 5 + 1));
    }
    state
}

/// Whether a command is addressed to this server, or cuts it off.
fn hits(command: &Command, leader: NodeId) -> bool {
    match command {
        Command::Request { server, .. } => *server == Some(leader),
        Command::Partition { groups } => groups[0].contains(&leader),
        Command::Crash { server }
        | Command::Isolate { server }
        | Command::ChangeMembership { server, .. }
        | Command::Transfer { server, .. } => *server == leader,
        _ => false,
    }
}

#[test]
fn random_actions_hit_the_leader_of_each_cluster_and_are_stored_whole() {
    const ON_LEADER: [&str; 6] =
        ["Write", "Crash the leader", "Isolate the leader", "Split", "Add a server", "Transfer leadership to {}"];
    let mut with_other_leaders = [0; ON_LEADER.len()];

    for seed in 0..12_u64 {
        let mut random = seed;
        let mut below = |count: usize| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (random >> 33) as usize % count
        };
        let run = Rc::new(State::new(Address { seed, servers: 5 }.setup(), false));
        let mut state = disrupted(wait(pressed(run, "Compare with PreVote"), 600), NodeId(seed % 5 + 1));

        for step in 0..12 {
            let case = format!("seed {seed}, step {step}");
            state = after(state, [PanelAction::LookInto([Side::A, Side::B][below(2)]).into()]);
            let (before, led_by, then) = (state.playback.now, leaders(&state), hashes(&state));

            // A cluster whose leader can't take the action refuses it, and a refusal in A holds for both.
            let (choice, to) = (below(ON_LEADER.len()), NodeId(below(5) as u64 + 1));
            let action = match ON_LEADER[choice] {
                "Split" => first::split(&state.run.view),
                name if name.contains('{') => verb(&state, name, Subject::Server(to)),
                name => verb(&state, name, Subject::Cluster),
            };
            state = after(state, [action]);
            if state.playback.now == before {
                assert!(choice >= 4 || led_by == [None; 2], "{case}: {:?}", state.notice);
                state = wait(pressed(state, "Heal"), 700);
                continue;
            }

            for (side, leader) in sides(&state).into_iter().zip(led_by) {
                let commands = side.commands_so_far();
                let new = Vec::from_iter(commands.iter().filter(|timed| timed.at > before).map(|timed| &timed.command));
                let is_hit = leader.is_none_or(|leader| new.iter().any(|command| hits(command, leader)));
                assert!(is_hit, "{case}: {} gives {new:?} under {leader:?}", ON_LEADER[choice]);
            }
            with_other_leaders[choice] += usize::from(led_by[0] != led_by[1]);

            let (acted, now) = (state.playback.now, hashes(&state));
            state = after(state, [RunAction::Undo.into()]);
            assert_eq!(hashes(&state), then, "{case}: undo");
            state = after(state, [RunAction::Redo.into()]);
            assert_eq!((state.playback.now, hashes(&state)), (acted, now), "{case}: redo");

            state = match below(4) {
                0 => after(state, [RunAction::Undo.into()]),
                1 => wait(state, 500),
                _ => {
                    let healed = wait(pressed(wait(state, 400), "Heal"), 500);
                    let has_faults = |side: &State| side.run.view.servers[..5].iter().any(|it| it.role.is_none());
                    assert!(!sides(&healed).into_iter().any(has_faults), "{case}: heal");
                    healed
                }
            };
        }

        let state = wait(state, 300);
        let (end, expected) = (state.playback.now.as_micros() / 1_000, hashes(&state));
        let link = state.link(Some(state.playback.now)).expect("a short run");
        let early_link = state.link(None).expect("a short run");
        let file = Stored::from_json(&state.run.stored(Some(state.playback.now)).to_json()).expect("just written");
        let ways = [
            opened(&link),
            after(opened(&early_link), [at(end)]),
            after(start(), [OpenAction::Open(Box::new(file), Extras::default()).into()]),
            after(state, [at(0), at(end / 2), at(end)]),
        ];
        assert_eq!(ways.map(|again| hashes(&again)), [expected; 4], "seed {seed}");

        let kept = after(opened(&early_link), [RunAction::Keep(Side::B).into(), at(end)]);
        assert_eq!(kept.run.view.hash, expected[1], "seed {seed}");
    }
    assert!(with_other_leaders.iter().all(|count| *count > 0), "{with_other_leaders:?}");
}

#[test]
fn a_write_before_the_comparison_is_saved_in_both_clusters() {
    let written = wait(pressed(with_new_leader(), "Write"), 200);

    let state = pressed(written, "Compare with PreVote");

    assert_ne!(leaders(&state)[0], leaders(&state)[1]);
    for side in sides(&state) {
        assert!(side.run.view.servers.iter().all(|server| server.state.len() == 1));
    }
}

#[test]
fn a_server_that_is_down_only_in_b_can_be_healed_and_restarted() {
    for name in ["Heal", "Restart {}"] {
        let state = pressed(with_new_leader(), "Compare with PreVote");
        let [Some(server), Some(in_b)] = leaders(&state) else { panic!("both clusters have a leader") };
        let state = after(pressed(state, "Crash the leader"), [RunAction::Do(Command::Restart { server }).into()]);

        let action = verb(&state, name, if name == "Heal" { Subject::Cluster } else { Subject::Server(in_b) });
        let healed = after(state, [action]);

        assert_eq!(healed.notice, None);
        assert!(sides(&healed)[1].run.view.servers.iter().all(|server| server.role.is_some()));
    }
}

#[test]
fn a_split_vote_and_a_crashed_follower_take_account_of_each_leader() {
    for (name, crashes_leader) in [("Cause a split vote", true), ("Crash a follower", false)] {
        let state = pressed(with_new_leader(), "Compare with PreVote");
        let led_by = leaders(&state);

        let state = wait(pressed(state, name), 100);

        for (side, leader) in sides(&state).into_iter().zip(led_by) {
            let down = Vec::from_iter(side.run.view.servers.iter().filter(|it| it.role.is_none()).map(|it| it.id));
            assert!(down.len() == 1 && (Some(down[0]) == leader) == crashes_leader, "{name}: {down:?}");
        }
    }
}

#[test]
fn a_stored_comparison_without_aims_gives_both_clusters_the_same_commands() {
    let crashed = pressed(with_new_leader(), "Crash the leader");
    let link = crashed.link(Some(crashed.playback.now)).expect("a short run") + "&with=pre_vote:true";

    let [a, b] = sides(&opened(&link)).map(|side| side.run.shared(None).run.commands);

    assert_eq!(a, b);
}

#[test]
fn the_sample_of_a_comparison_keeps_both_runs() {
    let state = opened(released("data/run-links/0.1.7-early-comparison.txt").trim());

    let down = sides(&state).map(|side| side.run.view.servers.iter().position(|server| server.role.is_none()));
    assert!(down[0].is_some() && down[1] == Some(0) && down[0] != down[1], "{down:?}");
    assert!(sides(&state).iter().all(|side| side.run.view.servers.iter().any(|server| server.state.len() == 1)));
}
