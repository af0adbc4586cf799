//! Watches runs with a fixed frame clock. `--nocapture` prints the durations.

use std::rc::Rc;

use raftarium_sim::core::{NodeId, Role};
use raftarium_sim::stage::pace::WORDS_PER_SECOND;
use raftarium_sim::stage::{unread_part, words};
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::{ClientId, Command, Op, RequestStatus, Setup, Timeline, View};

use crate::facts::names::leader;
use crate::fixture::{after, at};
use crate::state::lab::tools::Order;
use crate::state::{PanelAction, PlaybackAction, RunAction, Side, State};

const FRAME_MS: u64 = 40;

/// A visitor who watches a run at the default speed.
struct Watcher(Rc<State>);

impl Watcher {
    fn of(seed: u64) -> Self {
        Self(Rc::new(State::new(Setup { seed, ..Setup::default() }, true)))
    }

    fn act(&mut self, command: Command) {
        self.0 = after(Rc::clone(&self.0), [RunAction::Do(command).into()]);
    }

    fn write(&mut self) {
        let op = Op::Put { key: "x".into(), value: "1".into() };
        let ask = RunAction::Ask { client: ClientId(1), server: None, op, retries: None };
        self.0 = after(Rc::clone(&self.0), [ask.into()]);
    }

    fn leader(&self) -> NodeId {
        leader(&self.0.run.view).expect("there is a leader").id
    }

    /// Watches for some real milliseconds, and returns the simulated ones.
    fn watch(&mut self, real: u64) -> u128 {
        let start = self.0.playback.now;
        let frames = (0..real / FRAME_MS).map(|_| PlaybackAction::Frame(FRAME_MS * 1_000).into());
        self.0 = after(Rc::clone(&self.0), frames);
        self.0.playback.now.since(start).as_millis()
    }

    /// Returns the real milliseconds until the view is as wanted.
    fn until(&mut self, is_wanted: impl Fn(&View) -> bool) -> u64 {
        let mut real = 0;
        while !is_wanted(&self.0.run.view) {
            assert!(real < 60_000, "seed {} is stuck at {:?}", self.0.run.setup.seed, self.0.playback.now);
            self.watch(FRAME_MS);
            real += FRAME_MS;
        }
        real
    }

    /// Watches terms until one has a leader. An election lasts from the first timeout to the win.
    fn elect(&mut self, waits: &mut Vec<u64>, elections: &mut Vec<u64>) {
        loop {
            let old = self.0.run.view.servers.iter().map(|server| server.term).max().expect("there are servers");
            waits.push(self.until(|view| view.servers.iter().any(|server| server.term > old)));

            let is_won = |view: &View| view.servers.iter().any(|it| it.term > old && it.role == Some(Role::Leader));
            let length = self.until(|view| is_won(view) || is_still(view));
            if is_won(&self.0.run.view) {
                elections.push(length);
                self.watch(5_000);
                return;
            }
        }
    }
}

fn is_still(view: &View) -> bool {
    view.packets.is_empty() && view.servers.iter().all(|server| server.writes == 0)
}

fn is_answered(view: &View) -> bool {
    view.requests.iter().all(|request| request.status != RequestStatus::Waiting)
}

/// Returns the shortest duration, the 10th, 50th and 90th percentile, and the longest duration.
fn spread(name: &str, mut all: Vec<u64>) -> [u64; 5] {
    all.sort_unstable();
    let spread = [0, 10, 50, 90, 100].map(|percent| all[(all.len() - 1) * percent / 100]);
    println!("{} {name}: {spread:?} ms", all.len());
    spread
}

#[test]
fn writes_and_elections_take_three_to_five_seconds_and_waits_are_shorter() {
    let (mut waits, mut elections, mut writes) = (Vec::new(), Vec::new(), Vec::new());
    for seed in 0..40 {
        let mut watcher = Watcher::of(seed);
        watcher.elect(&mut waits, &mut elections);
        watcher.write();
        writes.push(watcher.until(is_answered));

        let server = watcher.leader();
        let groups = vec![vec![server, NodeId(server.0 % 5 + 1)]];
        watcher.act(if seed % 2 == 0 { Command::Crash { server } } else { Command::Partition { groups } });
        watcher.elect(&mut waits, &mut elections);
    }

    let [.., longest_wait] = spread("waits", waits);
    let [shortest_write, .., longest_write] = spread("writes", writes);
    let [shortest_election, _, usual_election, _, longest_election] = spread("elections", elections);
    assert!(shortest_write >= 3_000 && longest_write <= 5_000);
    // Each further candidate needs a sentence.
    assert!(shortest_election >= 3_000 && usual_election <= 5_000 && longest_election <= 7_000);
    assert!(longest_wait <= 3_000);
}

#[test]
fn a_large_cluster_does_not_wait_for_each_of_its_candidates() {
    let mut elections = Vec::new();
    for (seed, servers) in [(3, 51), (1, 51), (2, 51), (4, 35), (5, 21)] {
        let mut watcher = Watcher(Rc::new(State::new(Setup { seed, servers, ..Setup::default() }, true)));
        elections.push(watcher.until(|view| leader(view).is_some()));
    }

    let [.., longest] = spread("first elections of large clusters", elections);
    assert!(longest <= 10_000);
}

#[test]
fn a_client_without_a_leader_does_not_delay_the_election() {
    let mut waits = Vec::new();
    for seed in 0..10 {
        let mut watcher = Watcher(after(Watcher::of(seed).0, [at(1_000)]));
        watcher.act(Command::Crash { server: watcher.leader() });
        watcher.write();
        waits.push(watcher.until(|view| view.servers.iter().any(|server| server.role == Some(Role::Candidate))));
    }

    let [.., longest] = spread("waits with a write", waits);
    assert!(longest <= 3_000);
}

#[test]
fn a_planned_restart_is_no_long_wait() {
    let mut watcher = Watcher(after(Watcher::of(42).0, [at(1_000)]));
    watcher.watch(4_000);
    let orders = [Order::Choose(Some(Goal::Restarts(vec![NodeId(3)]))), Order::AllSteps];
    watcher.0 = after(Rc::clone(&watcher.0), orders.map(|order| RunAction::Operate(order).into()));

    let waits = [false, true].map(|runs| watcher.until(|view| view.servers[2].role.is_some() == runs));

    let [.., longest] = spread("waits of a restart", waits.into());
    assert!(longest <= 3_000);
}

#[test]
fn constant_writes_are_no_slower_than_an_idle_cluster() {
    let mut watcher = Watcher(after(Watcher::of(42).0, [at(1_000)]));
    let idle = watcher.watch(4_000);

    let mut simulated = Vec::new();
    for _ in 0..30 {
        watcher.write();
        simulated.push(watcher.watch(400));
    }
    // The last ten writes take as much real time as the idle cluster got.
    assert!(simulated[20..].iter().sum::<u128>() >= idle, "{simulated:?} against {idle}");

    watcher.watch(2_000);
    watcher.write();
    assert!(watcher.until(is_answered) >= 3_000, "a single write is slow again");
}

#[test]
fn retries_to_a_crashed_server_do_not_slow_the_run() {
    let mut watcher = Watcher(after(Watcher::of(42).0, [at(1_000)]));
    let idle = watcher.watch(4_000);

    watcher.act(Command::Crash { server: NodeId(watcher.leader().0 % 5 + 1) });
    watcher.write();
    watcher.until(is_answered);
    assert!(watcher.watch(4_000) >= idle * 9 / 10);
}

/// Returns a comparison with PreVote in which the visitor has just split the network, and reads the headline of `side`.
fn split_comparison(side: Side) -> Watcher {
    let compare = RunAction::Compare("pre_vote:true".parse().expect("a difference"));
    let actions = [at(1_000), compare.into(), PanelAction::LookInto(side).into()];
    let mut watcher = Watcher(after(Watcher::of(42).0, actions));
    watcher.watch(4_000);
    watcher.act(Command::Partition { groups: vec![vec![NodeId(1), NodeId(2)]] });
    watcher
}

#[test]
fn a_comparison_leaves_time_to_read_the_visible_headline() {
    for side in [Side::A, Side::B] {
        let mut watcher = split_comparison(side);
        let headline = |watcher: &Watcher| Rc::clone(&watcher.0.shown().run.headline.line);

        let (mut shown, mut unread_ms, mut changes) = (headline(&watcher), 0.0, 0);
        for _ in 0..25_000 / FRAME_MS {
            watcher.watch(FRAME_MS);
            unread_ms -= FRAME_MS as f64;

            let line = headline(&watcher);
            let new_words = words(&unread_part(&line, &shown));
            if new_words > 0 {
                assert!(unread_ms <= FRAME_MS as f64, "{side:?}: “{}” needs {unread_ms} ms more", shown.text);
                unread_ms = 1_000.0 * new_words as f64 / WORDS_PER_SECOND;
                changes += 1;
            }
            shown = line;
        }
        assert!(changes >= 2, "{side:?}");
    }
}

#[test]
fn a_comparison_does_not_wait_for_the_hidden_headline() {
    let words_shown = |state: &State| Vec::from_iter(state.run.clusters().map(|run| run.headline.words_shown));
    let is_reading = |state: &State| state.playback.is_reading(&state.run);

    let mut watcher = split_comparison(Side::A);
    let mut hidden_changes = 0;
    for _ in 0..25_000 / FRAME_MS {
        let (before, was_reading) = (words_shown(&watcher.0), is_reading(&watcher.0));
        watcher.watch(FRAME_MS);

        let now = words_shown(&watcher.0);
        if !was_reading && now[0] == before[0] && now[1] != before[1] {
            assert!(!is_reading(&watcher.0));
            hidden_changes += 1;
        }
    }
    assert!(hidden_changes > 0, "in some frame, only the headline of B has changed");
}

#[test]
fn the_pace_does_not_change_the_run() {
    let mut watcher = Watcher::of(7);
    watcher.watch(12_000);
    watcher.write();
    watcher.act(Command::Crash { server: watcher.leader() });
    watcher.watch(12_000);

    let mut replayed = Timeline::replay(watcher.0.run.timeline.borrow().run()).expect("the run is valid");
    replayed.seek(watcher.0.playback.now);
    assert_eq!(replayed.hash(), watcher.0.run.view.hash);
}
