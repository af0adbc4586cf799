use std::time::Duration;

use raftarium_sim::core::{Instant, Mistakes, NodeId, Persistent};
use raftarium_sim::{ClientId, Command, DiskSettings, Op, Rule, Timeline};

use super::*;
use crate::facts::aims::Aim;
use crate::fixture::{after, at, crash, request};
use crate::state::address::Address;
use crate::state::history::saved;
use crate::state::news::Voice;
use crate::state::{Action, OpenAction, PanelAction, PlaybackAction, RunAction, Selection, Speed, VisitorAction};

const FRAME: Duration = Duration::from_millis(20);

fn first_visit() -> Rc<State> {
    let mut state = State::new(Address::FIRST_VISIT.setup(), true);
    state.visitor.is_new = true;
    state.plan_dare();
    Rc::new(state)
}

fn frame() -> Action {
    PlaybackAction::Frame(FRAME.as_micros() as u64).into()
}

/// Plays for this many real seconds.
fn watch(state: Rc<State>, seconds: usize) -> Rc<State> {
    after(state, vec![frame(); seconds * 50])
}

/// Plays until the dare appears, and returns the real time that this takes.
fn until_dared(mut state: Rc<State>) -> (Rc<State>, Duration) {
    let mut time = Duration::ZERO;
    while state.dare().is_none() {
        assert!(time < Duration::from_secs(60), "there is no dare");
        (state, time) = (after(state, [frame()]), time + FRAME);
    }
    (state, time)
}

/// Returns a first visit whose write is saved, and which every server has applied.
fn dared() -> Rc<State> {
    wait(until_dared(first_visit()).0, 100)
}

fn wait(state: Rc<State>, millis: u64) -> Rc<State> {
    let until = state.playback.now + Duration::from_millis(millis);
    after(state, [PlaybackAction::Seek(until).into()])
}

fn act(state: Rc<State>, commands: impl IntoIterator<Item = Command>) -> Rc<State> {
    let state = after(state, [RunAction::DoAll(commands.into_iter().collect()).into()]);
    assert!(state.notice.is_none(), "{:?}", state.notice);
    state
}

fn on(servers: impl IntoIterator<Item = u64>, command: fn(NodeId) -> Command) -> Vec<Command> {
    servers.into_iter().map(NodeId).map(command).collect()
}

fn wipe(state: Rc<State>, servers: impl IntoIterator<Item = u64> + Clone) -> Rc<State> {
    let state = act(state, on(servers.clone(), |server| Command::Crash { server }));
    // The last messages of these servers arrive or get lost.
    act(wait(state, 50), on(servers, |server| Command::Wipe { server }))
}

fn put(key: &str, value: &str) -> Command {
    request(ClientId(1), Op::Put { key: key.into(), value: value.into() })
}

fn said(state: &State) -> String {
    let dare = state.dare().expect("a dare");
    format!("{} {}", dare.lead, dare.detail)
}

fn heard(state: &State) -> String {
    Vec::from_iter(state.news.told.iter().map(|told| told.text.as_str())).join(" ")
}

fn commands(state: &State) -> Vec<Command> {
    state.run.timeline.borrow().commands().iter().map(|timed| timed.command.clone()).collect()
}

#[test]
fn a_visitor_who_only_watches_is_dared_within_15_seconds() {
    let (state, time) = until_dared(first_visit());

    assert!(time <= Duration::from_secs(15), "{time:?}");
    assert_eq!(commands(&state), [dare::write()]);
    assert_eq!(said(&state), "x=1 is saved on all five servers. Now try to lose it with a crash or a split.");
    assert!(state.dare_in_headline().is_some() && state.dare_in_line().is_none());
    assert!(heard(&state).ends_with(&said(&state)), "{}", heard(&state));
}

#[test]
fn only_an_action_on_the_cluster_or_a_dismissal_prevents_the_write() {
    let play_or_pause = Action::from(PlaybackAction::PlayOrPause);
    let cases: [(Vec<Action>, bool); 7] = [
        (vec![PanelAction::Select(Selection::Server(NodeId(2))).into()], true),
        (vec![play_or_pause.clone(), at(1_000), play_or_pause.clone()], true),
        (vec![play_or_pause, at(1_000)], false),
        (vec![crash(3)], false),
        (vec![crash(3), RunAction::Undo.into(), PlaybackAction::PlayOrPause.into()], false),
        (vec![VisitorAction::DismissWelcome.into()], false),
        (vec![OpenAction::Begin(Address::FIRST_VISIT).into()], false),
    ];

    for (actions, writes) in cases {
        let state = watch(after(first_visit(), actions.clone()), 15);
        assert_eq!(commands(&state).contains(&dare::write()), writes, "{actions:?}");
    }
}

#[test]
fn a_fault_gets_the_headline_and_the_line_tells_where_the_entry_is() {
    let state = after(dared(), [crash(1)]);

    assert_eq!(said(&state), "x=1 is still on all five disks. It has survived the crash of S1.");
    assert!(state.dare_in_headline().is_none() && state.dare_in_line().is_some());
    assert_eq!(heard(&state), format!("{} {}", state.run.headline.line.text, said(&state)));

    // The words stand still during the election.
    let later = watch(Rc::clone(&state), 12);
    assert!(Rc::ptr_eq(state.dare().expect("a dare"), later.dare().expect("a dare")));
}

#[test]
fn a_visitor_who_wants_no_announcements_gets_none() {
    let state = after(dared(), [VisitorAction::SetVoice(Voice::Nothing).into()]);
    assert_eq!(after(Rc::clone(&state), [crash(1)]).news, state.news);
}

#[test]
fn neither_a_later_write_nor_a_snapshot_wins() {
    let state = wait(act(dared(), [put("x", "2")]), 200);
    assert_eq!(state.run.view.servers[0].state[0].value, "2");
    assert_eq!(said(&state), "x=1 is still on all five disks. Changing x doesn’t erase this entry.");

    let state = wait(act(state, on(1..=5, |server| Command::Compact { server })), 100);
    assert!(state.run.view.servers.iter().all(|server| server.log.is_empty()));
    assert_eq!(state.dare().expect("a dare").lead, "x=1 is still on all five disks, in snapshots.");
}

#[test]
fn the_third_fault_brings_the_offer_and_healing_is_no_fault() {
    let slow = Command::SetClock { server: NodeId(2), drift_ppm: -1_000 };
    let heal = RunAction::Aim(Aim::Heal, Vec::new());
    let state = after(wait(act(dared(), [slow]), 100), [crash(1), heal.into()]);
    assert_eq!(state.dare().expect("a dare").offer, None);

    let state = after(state, [RunAction::Aim(Aim::Split, Vec::new()).into()]);
    assert_eq!(said(&state), "x=1 is still on all five disks. It has survived 3 faults.");
    assert!(heard(&state).contains(state.dare().and_then(|dare| dare.offer).expect("an offer")));
}

#[test]
fn wiped_disks_lose_the_entry_and_a_new_entry_in_its_place_is_not_taken_for_it() {
    let state = wipe(dared(), 1..=3);
    assert_eq!(state.dare().expect("a dare").lead, "x=1 is still on two disks (S4, S5).");

    let lost = "x=1 is lost. Raft assumes that disks keep their data, but wiped disks don’t.";
    let state = wipe(state, 4..=5);
    assert_eq!(said(&state), lost);

    let state = wait(act(state, on(1..=5, |server| Command::Restart { server })), 1_000);
    let state = wait(act(state, [put("x", "2")]), 200);
    assert_eq!(state.run.view.servers[0].log[1].id, state.dare().expect("a dare").entry);
    assert_eq!(said(&state), lost);

    let state = wait(act(state, [Command::Compact { server: NodeId(1) }]), 100);
    assert!(said(&state).starts_with("We can’t tell"), "{}", said(&state));
}

#[test]
fn an_entry_in_a_message_or_on_a_damaged_disk_is_not_called_lost() {
    let damaged = act(wipe(dared(), 1..=4), [Command::FlipBit { server: NodeId(5), index: None }]);
    assert_eq!(
        said(&damaged),
        "x=1 is on no readable disk. Raft’s assumptions were broken by wiped disks and damaged disks."
    );

    // S5 is cut off before the write, and the leader sends it the entry after the cut has healed.
    let mut state = first_visit();
    while commands(&state).is_empty() {
        state = after(state, [frame()]);
    }
    let state = wait(act(state, [Command::Isolate { server: NodeId(5) }]), 80);
    assert_eq!(said(&state), "x=1 is still on four disks (S1, S2, S3, S4). Try to lose it with a crash or a split.");
    let mut state = act(state, [Command::HealAll]);
    while state.run.cargo().entries.iter().all(|(_, words)| !words.contains("x=1")) {
        assert!(state.playback.now < Instant::from_millis(2_000));
        state = wait(state, 1);
    }
    let state = act(
        state,
        [on(1..=4, |server| Command::Crash { server }), on(1..=4, |server| Command::Wipe { server })].concat(),
    );
    assert_eq!(state.dare().expect("a dare").standing, Standing::Unsure);
    assert_eq!(wait(state, 50).dare().expect("a dare").lead, "x=1 is still on one disk (S5).");
}

#[test]
fn a_loss_by_a_mistake_or_by_lying_disks_is_not_blamed_on_a_wipe() {
    let forget = |server| Command::MakeMistakes { server, mistakes: Mistakes::NONE.forgetting(Persistent::Log) };
    let restart = [on(1..=5, |server| Command::Crash { server }), on(1..=5, |server| Command::Restart { server })];
    let state = act(act(dared(), on(1..=5, forget)), restart.concat());
    assert_eq!(said(&state), "x=1 is lost. Raft needs all its rules, but you switched on a mistake.");

    // A snapshot replaces the log, and is itself only in the cache.
    let lie = |server| Command::SetDisk { server, settings: DiskSettings { lies: true, ..DiskSettings::default() } };
    let state = wait(act(dared(), [on(1..=5, lie), on(1..=5, |server| Command::Compact { server })].concat()), 100);
    let state = act(state, restart.concat());
    assert_eq!(said(&state), "x=1 is lost. Raft assumes that disks keep what they confirm, but lying disks don’t.");
}

#[test]
fn the_dare_follows_undo_and_time_and_never_writes_twice() {
    let state = after(dared(), [crash(2), RunAction::Undo.into()]);
    assert!(state.dare_in_headline().is_some());

    let (end, news) = (state.playback.now, Rc::clone(&state.news));
    let early = after(state, [at(100)]);
    assert!(early.dare().is_none() && early.has_dare() && early.news == news);
    let state = after(early, [PlaybackAction::Seek(end).into()]);
    assert!(state.dare_in_headline().is_some());

    let undone = watch(after(state, [RunAction::Undo.into(), PlaybackAction::PlayOrPause.into()]), 5);
    assert!(commands(&undone).is_empty() && undone.dare().is_none());
}

#[test]
fn the_dare_stays_with_its_run() {
    let state = after(dared(), [crash(2)]);
    let link = state.link(None).expect("a link");

    let text = saved::write(&state, &link).expect("it is short");
    let mut reloaded = saved::read(state.history.here(), &text).expect("just written");
    reloaded.follow_dare(&reloaded.clone());
    assert_eq!(said(&reloaded), said(&state));

    for leave in [OpenAction::Begin(Address::default()), OpenAction::Arrive(None, link.clone())] {
        let away = after(Rc::clone(&state), [leave.into()]);
        assert!(!away.has_dare());
        let back = after(away, [OpenAction::Arrive(Some(state.history.here()), link.clone()).into()]);
        assert_eq!(said(&back), said(&state));
    }
}

#[test]
fn the_visitor_ends_the_dare_and_the_next_visit_continues_only_own_work() {
    let state = dared();
    assert_eq!(state.link_to_keep(), None);

    let state = after(state, [VisitorAction::DismissWelcome.into()]);
    assert_eq!((heard(&state).as_str(), state.link_to_keep()), ("The dare has ended.", None));

    let state = after(state, [crash(1)]);
    assert!(!state.has_dare() && state.dare().is_none() && state.link_to_keep().is_some());
}

/// Starts each server afresh from its disk, and returns those that have x=1 then. Nothing else may write to x.
fn read_disks(state: &State) -> Vec<NodeId> {
    let mut copy: Timeline = state.run.timeline.borrow().clone();
    let servers = &state.run.view.servers;
    for server in servers.iter().filter(|server| server.role.is_some()) {
        copy.dispatch(Command::Crash { server: server.id }).expect("it runs");
    }
    for server in servers {
        copy.dispatch(Command::Restart { server: server.id }).expect("it is down");
    }

    let x_is_1 = Op::Put { key: "x".into(), value: "1".into() };
    let running = copy.view().servers.into_iter().filter(|server| server.role.is_some());
    let holders = running.filter(|server| {
        server.log.iter().any(|entry| entry.op.as_ref() == Some(&x_is_1))
            || server.state.iter().any(|pair| pair.key == "x")
    });
    holders.map(|server| server.id).collect()
}

#[test]
fn in_every_frame_of_random_visits_the_dare_agrees_with_the_disks() {
    let mut standings = Vec::new();
    for seed in 1..=12_u64 {
        let mut random = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let mut below = |end: u64| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (random >> 33) % end
        };

        let mut state = after(dared(), [PlaybackAction::SetSpeed(Speed::OneIn(1)).into()]);
        for step in 0..40 {
            let server = NodeId(1 + below(5));
            let action = match below(12) {
                0 => RunAction::Do(Command::Crash { server }),
                1..=4 => RunAction::DoAll(vec![Command::Crash { server }, Command::Wipe { server }]),
                5 => RunAction::Do(Command::Wipe { server }),
                6 => RunAction::Aim(Aim::Heal, Vec::new()),
                7 => RunAction::Aim(Aim::Split, Vec::new()),
                8 => RunAction::Do(Command::Compact { server }),
                9 => RunAction::Do(put("y", &step.to_string())),
                10 if seed % 3 == 0 => RunAction::Do(Command::FlipBit { server, index: None }),
                10 => RunAction::Do(Command::Restart { server }),
                _ if state.commands_so_far().len() > 1 => RunAction::Undo,
                _ => continue,
            };

            for action in std::iter::once(action.into()).chain(vec![frame(); below(8) as usize]) {
                state = after(state, [action]);
                let (dare, real) = (state.dare().expect("a dare"), read_disks(&state));
                let case = format!("seed {seed}, step {step}: {dare:?}, but the disks are {real:?}");

                let has_split_history = state.run.view.violations.iter().any(|it| it.rule == Rule::StateMachineSafety);
                assert!(dare.holders.iter().all(|holder| real.contains(holder)), "{case}");
                assert!(dare.holders == real || has_split_history, "{case}");
                assert!(dare.standing != Standing::Lost || real.is_empty(), "{case}");
                assert_eq!(dare.lead.contains(" on all five "), dare.holders.len() == 5, "{case}");
                for id in (1..=5).map(NodeId).filter(|_| dare.holders.len() < 5) {
                    assert_eq!(dare.lead.contains(&id.to_string()), dare.holders.contains(&id), "{case}");
                }
                standings.push(dare.standing);
            }
        }
    }
    assert!([Standing::Kept, Standing::Unsure, Standing::Lost].iter().all(|standing| standings.contains(standing)));
}
