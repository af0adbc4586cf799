use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Change, Instant, LogIndex, NodeId, Term, Transition};
use raftarium_sim::outlook::Fate;
use raftarium_sim::swarm::Chaos;
use raftarium_sim::{ClientId, Command, Op, Setup, Timeline};

use super::*;
use crate::fixture::{request_to, settled};
use crate::picture::ring::moment::LASTS;

const S1: NodeId = NodeId(1);

/// Returns the page after one second, with a leader.
fn page(setup: Setup) -> State {
    let mut state = State::new(setup, false);
    state.go(|timeline| timeline.seek(Instant::from_millis(1_000)));
    state
}

fn write(client: u32, server: NodeId) -> Command {
    request_to(ClientId(client), server, Op::Put { key: "x".into(), value: client.to_string().as_str().into() })
}

fn play(state: &mut State, commands: impl IntoIterator<Item = Command>, millis: u64) {
    for command in commands {
        state.try_dispatch(command).expect("the command is possible");
    }
    state.go(|timeline| timeline.advance(Duration::from_millis(millis)));
}

fn split(group: impl IntoIterator<Item = u64>) -> Command {
    Command::Partition { groups: vec![group.into_iter().map(NodeId).collect()] }
}

/// Returns the remarks about progress and doom.
fn remarks(state: &State) -> Vec<String> {
    let (view, marks) = (&state.run.view, Marks { maker: None, ..Marks::of(state) });
    let line = |server: &ServerView| Some(format!("{}: {}", server.id, marks.after(view, server)?.text));
    view.servers.iter().filter_map(line).collect()
}

fn above(state: &State, index: u64) -> Option<String> {
    Marks::of(state).above(&state.run.view, LogIndex(index)).map(|tally| tally.short())
}

#[test]
fn a_no_op_is_named_until_the_first_write() {
    let mut state = page(Setup::default());
    play(&mut state, [], 500);
    assert_eq!(remarks(&state), ["S1: this no-op opens term 1"]);

    play(&mut state, [write(1, S1)], 500);
    assert_eq!(remarks(&state), [""; 0]);
}

#[test]
fn copies_add_up_to_a_commit_that_stays_marked_for_a_while() {
    let mut state = page(Setup::default());
    play(&mut state, [write(1, S1)], 0);

    let (mut seen, mut committed) = (Vec::new(), None);
    while committed.is_none() {
        state.go(|timeline| assert!(timeline.step_forward()));
        seen.extend(remarks(&state).into_iter().filter(|remark| !remark.contains("no-op")));
        committed = Marks::of(&state).fresh.contains(&2).then_some(state.playback.now);
    }
    seen.dedup();
    let copies = (0..3).map(|saved| format!("S1: on {saved} of 5 disks, needs {} more", 3 - saved));
    let end = ["S1: enough copies, but S1 doesn’t know yet", "S1: committed: a majority has confirmed it"];
    assert_eq!(seen, Vec::from_iter(copies.chain(end.map(str::to_owned))));

    // The followers learn of the commit later, which must not prolong the mark.
    let at = committed.expect("the loop has ended").as_micros();
    let end = at + LASTS.as_micros() as u64;
    for (micros, fresh) in [(end + 20_000, 0..0), (end, 0..0), (end - 1, 2..3), (at - 1, 0..0), (at, 2..3)] {
        state.go(|timeline| timeline.seek(Instant::from_micros(micros)));
        assert_eq!(Marks::of(&state).fresh, fresh, "at {micros} µs");
    }
}

/// Returns the servers whose copy of entry 2 the leader knows of.
fn counted(state: &State) -> Vec<NodeId> {
    let leader = names::leader(&state.run.view).expect("a leader after a second");
    let followers = leader.followers.iter().filter(|follower| follower.matched >= LogIndex(2));
    let has_own = leader.log.get(1).is_some_and(|entry| entry.durable);
    followers.map(|follower| follower.id).chain(has_own.then_some(leader.id)).collect()
}

#[test]
fn the_copy_that_the_leader_counts_last_makes_the_majority() {
    for (seed, servers) in (0..9).zip([1, 3, 5].into_iter().cycle()) {
        let mut state = page(Setup { seed, servers, ..Setup::default() });
        let leader = names::leader(&state.run.view).expect("a leader after a second").id;
        play(&mut state, [write(1, leader)], 0);

        let mut minority = Vec::new();
        while counted(&state).len() <= servers as usize / 2 {
            assert!(Marks::of(&state).maker.is_none_or(|maker| maker.entry.index < LogIndex(2)));
            minority = counted(&state);
            state.go(|timeline| assert!(timeline.step_forward()));
        }
        let last = counted(&state).into_iter().find(|server| !minority.contains(server));

        // The later acknowledgements must not move the mark.
        play(&mut state, [], 500);
        assert_eq!(Marks::of(&state).maker.map(|maker| maker.server), last, "seed {seed}");
    }
}

#[test]
fn an_entry_on_all_disks_is_safe_when_its_leader_crashes_before_the_commit() {
    let mut state = page(Setup::default());
    play(&mut state, [write(1, S1)], 0);
    while state.run.view.servers[1..].iter().all(|server| server.log.len() < 2) {
        state.go(|timeline| assert!(timeline.step_forward()));
    }

    play(&mut state, [Command::Crash { server: S1 }], 60);
    assert_eq!(Marks::of(&state).fates.safe, [EntryId::new(LogIndex(2), Term(1))]);
}

#[test]
fn each_open_entry_has_its_own_count() {
    for (servers, first, second) in
        [(5, "on 2 of 5 disks", "on 1 of 5 disks"), (51, "on 2 of 51 disks", "on 1 of 51 disks")]
    {
        let mut state = page(Setup { servers, ..Setup::default() });
        let leader = names::leader(&state.run.view).expect("a leader after a second").id;
        let friend = leader.0 % u64::from(servers) + 1;

        play(&mut state, [split([leader.0, friend]), write(1, leader)], 50);
        play(&mut state, [split([leader.0]), write(2, leader)], 30);
        assert_eq!([1, 2, 3].map(|index| above(&state, index)), [None, Some(first.into()), Some(second.into())]);
    }
}

#[test]
fn learners_do_not_count_and_a_joint_membership_needs_two_majorities() {
    let change = |changes, how| Command::ChangeMembership { server: S1, changes, how };
    let mut state = page(Setup::default());
    play(&mut state, [change(vec![Change::AddLearner(NodeId(5))], Transition::Auto)], 300);
    play(&mut state, [split([1, 2, 5]), write(1, S1)], 60);
    assert_eq!(remarks(&state), ["S1: on 2 of 4 disks, needs 1 more"]);

    let mut state = page(Setup::default());
    let leave = vec![Change::Remove(NodeId(4)), Change::Remove(NodeId(5))];
    play(&mut state, [change(leave, Transition::JointUntilLeft)], 300);
    play(&mut state, [split([1, 4, 5]), write(1, S1)], 60);
    assert_eq!(remarks(&state), ["S1: on 3 of 5 old members’ disks, and 1 of 3 new ones"]);
}

#[test]
fn a_commit_is_not_counted_against_later_members() {
    let majorities = |state: &State| Marks::of(state).above(&state.run.view, LogIndex(2)).map(|it| it.majorities.len());
    let mut state = page(Setup::default());
    play(&mut state, [write(1, S1)], 80);
    assert_eq!(majorities(&state), Some(1));

    let changes = vec![Change::Remove(NodeId(5))];
    play(&mut state, [Command::ChangeMembership { server: S1, changes, how: Transition::Auto }], 1);
    assert_eq!(majorities(&state), Some(0));
}

#[test]
fn copies_of_an_entry_of_an_older_term_are_not_counted() {
    let mut view = settled(5).view();
    view.servers[0].term = Term(2);
    view.servers.iter_mut().for_each(|server| server.log[0].committed = false);

    let remark = Marks::default().after(&view, &view.servers[0]).expect("S1 leads");
    assert_eq!(remark.text, "from an older term: copies alone don’t commit it");
    assert_eq!(Marks::default().above(&view, LogIndex(1)).map(|tally| tally.majorities), Some(Vec::new()));
}

#[test]
fn the_write_of_a_minority_is_doomed_after_the_majority_has_moved_on() {
    let mut setup = Setup::default();
    setup.raft.check_quorum = false;
    let mut state = page(setup);
    play(&mut state, [split([1, 2]), write(1, S1)], 60);
    assert_eq!(remarks(&state), ["S1: on 2 of 5 disks, needs 1 more"]);

    play(&mut state, [], 1_500);
    assert_eq!(state.run.view.servers.iter().filter(|server| is_leader(server)).count(), 2);
    let told = ["S1: doomed: x=1 can never commit", "S3: this no-op opens term 2"];
    assert_eq!(remarks(&state), told);
    assert_eq!(Marks::of(&state).fates.doomed, [EntryId::new(LogIndex(2), Term(1))]);
    assert_eq!(above(&state, 2), None);
}

/// Returns the index of the last entry that any server has committed.
fn last_committed(timeline: &Timeline) -> u64 {
    timeline.view().servers.iter().map(|server| server.commit.0).max().unwrap_or(0)
}

#[test]
fn the_shortcuts_agree_with_the_outlook_and_with_the_commit_indexes() {
    let (mut doomed, mut fresh) = (0, 0);
    for seed in 0..6 {
        let mut state = page(Setup { seed, ..Setup::default() });
        // The highest commit index at each earlier sample. A sample lasts as long as a mark.
        let mut known = names::leader(&state.run.view).map_or(0, |leader| leader.commit.0);
        for sample in 0..60 {
            let leader = names::leader(&state.run.view).map_or(S1, |leader| leader.id);
            let fault = match sample % 12 {
                2 => Some(split([leader.0, 1 + (leader.0 + seed) % 5].into_iter().take(1 + sample / 12 % 2))),
                9 => Some(Command::HealAll),
                _ => state.run.with_world(|world| Chaos::Mild.draw(world)).filter(|_| sample % 12 == 6),
            };
            for command in fault.into_iter().chain([write(1 + sample as u32 % 3, leader)]) {
                // A client may still be busy.
                _ = state.try_dispatch(command);
            }

            let before = known;
            state.go(|timeline| {
                for _ in 0..10 {
                    timeline.advance(LASTS / 10);
                    known = known.max(last_committed(timeline));
                }
            });

            let (view, marks) = (Rc::clone(&state.run.view), Marks::of(&state));
            assert!(marks.fresh.clone().eq(before + 1..=known), "seed {seed}, sample {sample}: {marks:?}");
            for server in &view.servers {
                let is_doomed =
                    |entry: &&EntryView| !entry.committed && state.run.prospect(entry.id).fate == Fate::Doomed;
                let first = server.log.iter().find(is_doomed).map(|entry| entry.id.index);
                assert_eq!(marks.fates.doomed_from(server), first, "seed {seed}, sample {sample}, {}", server.id);
            }
            doomed += marks.fates.doomed.len();
            fresh += marks.fresh.count();
        }
    }
    assert!(doomed > 20 && fresh > 20, "{doomed} doomed and {fresh} fresh entries");
}
