//! Tests of forms, undo and redo, and random faults.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Change, Instant, NodeId, Transition};
use raftarium_sim::swarm::Chaos;
use raftarium_sim::{ClientId, Command, Op, Retries};

use crate::facts::aims::Aim;
use crate::facts::names::leader;
use crate::fixture::{after, at, crash, start};
use crate::forms::presets::preset;
use crate::forms::{Field, Form, Value, settings};
use crate::state::{Action, PanelAction, PlaybackAction, RunAction, Speed, State};

fn settled() -> Rc<State> {
    after(start(), [PlaybackAction::SetSpeed(Speed::OneIn(20)).into(), at(1_000)])
}

fn commands(state: &State) -> usize {
    state.run.timeline.borrow().commands().len()
}

#[test]
fn undo_and_redo_move_in_time_and_keep_all_commands() {
    let start = settled();
    let crashed = after(
        Rc::clone(&start),
        [crash(2), at(1_500), RunAction::Do(Command::Pause { server: NodeId(3) }).into(), at(2_000)],
    );
    let once = after(Rc::clone(&crashed), [RunAction::Undo.into()]);
    assert!(!once.run.view.servers[2].paused && once.run.view.servers[1].role.is_none());
    let twice = after(once, [RunAction::Undo.into()]);
    assert!(twice.run.view.servers[1].role.is_some());
    assert_eq!(twice.playback.now, Instant::from_millis(1_000));
    let none = after(Rc::clone(&twice), [RunAction::Undo.into()]);
    assert!(none.notice.as_ref().is_some_and(|notice| notice.text.contains("nothing to undo")));
    assert_eq!(none.playback.now, twice.playback.now);
    let again = after(twice, [RunAction::Redo.into(), RunAction::Redo.into()]);
    assert!(again.run.view.servers[2].paused && again.run.view.servers[1].role.is_none());
    assert_eq!(commands(&again), 2);
    let end = after(again, [RunAction::Redo.into()]);
    assert!(end.notice.as_ref().is_some_and(|notice| notice.text.contains("nothing to redo")));
    assert_eq!(after(end, [at(2_000)]).run.view, crashed.run.view);
}

#[test]
fn after_undo_time_goes_on_without_the_action() {
    let is_up = |state: &State, id: usize| state.run.view.servers[id - 1].role.is_some();
    for begin in [start(), settled()] {
        let later = |ms: u64| Action::from(PlaybackAction::Seek(begin.playback.now + Duration::from_millis(ms)));
        let ends = after(Rc::clone(&begin), [crash(2), later(500), crash(3), later(1_000)]);
        let undone = after(ends, [RunAction::Undo.into()]);
        assert!(!is_up(&undone, 2) && is_up(&undone, 3) && undone.run.branches.lanes.is_empty());
        let redone = after(undone, [RunAction::Redo.into()]);
        assert!(!is_up(&redone, 3));
        let on = after(
            redone,
            [
                RunAction::Undo.into(),
                PlaybackAction::PlayOrPause.into(),
                PlaybackAction::Frame(90_000_000).into(),
                PlaybackAction::Pause.into(),
            ],
        );
        assert!(!is_up(&on, 2) && is_up(&on, 3));
        assert_eq!((commands(&on), on.run.branches.lanes.len()), (1, 1), "the other future is still there");
        let twice = after(on, [RunAction::Undo.into(), PlaybackAction::StepForward.into(), later(2_000)]);
        assert!(is_up(&twice, 2) && is_up(&twice, 3));
    }
}

#[test]
fn a_look_at_the_past_changes_nothing() {
    let crashed = after(settled(), [crash(2), at(2_000)]);
    let again = after(
        crashed,
        [RunAction::Undo.into(), at(500), PlaybackAction::PlayOrPause.into(), PlaybackAction::Frame(90_000_000).into()],
    );
    assert_eq!((commands(&again), again.run.branches.lanes.len()), (1, 0));
}

#[test]
fn with_the_papers_raft_a_new_leader_appends_nothing() {
    let (state, paper) = (settled(), preset("paper").expect("a preset"));
    let changes = state.run.with_world(|world| settings::apply(paper, &state.run.view, world));
    let old = leader(&state.run.view).expect("a leader after a second");
    let (crash, entries) = (Command::Crash { server: old.id }, old.log.len());

    let state = after(state, [RunAction::DoAll(changes).into(), RunAction::Do(crash).into(), at(3_000)]);
    assert_eq!(leader(&state.run.view).expect("a new leader").log.len(), entries);
}

#[test]
fn a_new_server_gets_the_settings_of_the_others() {
    let etcd = preset("etcd").expect("a preset");
    let changes = |state: &State| state.run.with_world(|world| settings::apply(etcd, &state.run.view, world));
    let state = settled();
    let state =
        after(Rc::clone(&state), [RunAction::DoAll(changes(&state)).into(), RunAction::Do(Command::AddServer).into()]);
    let of = |id| state.run.with_world(|world| world.settings(NodeId(id)).cloned()).expect("the server exists");
    let (new, old) = (of(6), of(1));
    assert_eq!((new.pre_vote, new.heartbeat_interval), (true, old.heartbeat_interval));
    let undone = after(state, [RunAction::Undo.into()]);
    assert_eq!(undone.run.view.servers.len(), 5);
}

#[test]
fn two_actions_at_the_same_moment_are_undone_one_by_one() {
    let both = [crash(2), RunAction::Do(Command::Pause { server: NodeId(3) }).into()];
    let once = after(after(settled(), both), [RunAction::Undo.into()]);
    assert!(once.run.view.servers[1].role.is_none() && !once.run.view.servers[2].paused);
    let again = after(once, [RunAction::Redo.into()]);
    assert!(again.run.view.servers[2].paused);
}

#[test]
fn all_commands_of_one_action_are_undone_together() {
    let state = settled();
    let leads = leader(&state.run.view).expect("a leader after a second").id;
    let changes = vec![Change::AddVoter(NodeId(6)), Change::Remove(NodeId(leads.0 % 5 + 1))];
    let change = Command::ChangeMembership { server: leads, changes, how: Transition::Auto };
    let replaced = after(Rc::clone(&state), [RunAction::DoAll(vec![Command::AddServer, change]).into()]);
    assert_eq!((replaced.run.view.servers.len(), commands(&replaced)), (6, 2));
    let undone = after(replaced, [RunAction::Undo.into()]);
    assert_eq!(undone.run.view, state.run.view);
}

#[test]
fn either_all_commands_are_executed_or_none() {
    let mut state = State::clone(&settled());
    let hash = state.run.view.hash;
    let server = NodeId(1);
    assert!(!state.dispatch_all(vec![Command::Crash { server }, Command::AddServer, Command::Pause { server }]));
    assert_eq!((state.run.view.hash, state.run.view.servers.len(), commands(&state)), (hash, 5, 0));
    assert!(state.notice.as_ref().is_some_and(|notice| notice.text == "S1 has crashed; restart it first."));
    assert!(state.dispatch_all(vec![Command::Crash { server }, Command::AddServer]));
    assert_eq!(state.run.view.servers.len(), 6);
}

#[test]
fn the_retry_setting_is_sent_only_when_it_changes() {
    let op = Op::Get { key: "x".into() };
    let ask =
        |client| Action::from(RunAction::Ask { client, server: None, op: op.clone(), retries: Some(Retries::Session) });
    let state = after(settled(), [ask(ClientId(1)), at(2_000), ask(ClientId(1)), ask(ClientId(2))]);
    assert_eq!(commands(&state), 5);
    assert_eq!(state.run.timeline.borrow().world().retries(ClientId(3)), Some(Retries::Never));
    let busy = after(Rc::clone(&state), [ask(ClientId(2))]);
    assert_eq!(commands(&busy), 7, "the client gives up, and asks again");
    assert!(busy.notice.as_ref().is_some_and(|notice| notice.text.starts_with("Client 2 ")), "as the ring names it");
}

#[test]
fn a_form_starts_with_the_current_values_and_reports_errors() {
    let state = after(settled(), [PanelAction::Fill(Form::Disk(Some(NodeId(2)))).into()]);
    let mut fields = state.panels.sheet.as_ref().expect("the form is open").fields.clone();
    let set = |fields: &mut Vec<Field>, text: &str| {
        fields[1].value = Value::Text { text: text.to_owned(), unit: "ms" };
    };
    set(&mut fields, "much");
    let wrong = after(Rc::clone(&state), [RunAction::Submit(fields.clone()).into()]);
    assert!(wrong.panels.sheet.is_some() && wrong.notice.as_ref().is_some_and(|notice| notice.text.contains("“much”")));
    set(&mut fields, "40000000");
    let refused = after(wrong, [RunAction::Submit(fields.clone()).into()]);
    assert!(refused.panels.sheet.is_some() && refused.notice.is_some() && commands(&refused) == 0);
    set(&mut fields, "40");
    let done = after(refused, [RunAction::Submit(fields).into()]);
    assert!(done.panels.sheet.is_none() && done.notice.is_none());
    assert_eq!(done.run.view.servers[1].disk.write_max, Duration::from_millis(40));
}

#[test]
fn chaos_does_not_depend_on_the_frame_rate_and_clears_its_faults_at_the_end() {
    let wild = || after(settled(), [RunAction::SetChaos(Some(Chaos::Wild)).into()]);
    let frames = |state: Rc<State>, micros: u64, count: usize| {
        after(state, (0..count).map(|_| PlaybackAction::Frame(micros).into()))
    };
    let (slow, fast) = (frames(wild(), 20_000, 3_000), frames(wild(), 600_000, 100));
    assert_eq!(slow.playback.now, fast.playback.now);
    assert_eq!(slow.run.timeline.borrow().run(), fast.run.timeline.borrow().run());
    assert!(commands(&slow) > 5);
    let calm = after(slow, [RunAction::SetChaos(None).into()]);
    assert!(calm.run.view.cuts.is_empty() && calm.run.view.servers.iter().all(|server| server.role.is_some()));
}

#[test]
fn chaos_does_not_change_the_known_part_of_a_run() {
    let state =
        after(settled(), [RunAction::SetChaos(Some(Chaos::Wild)).into(), PlaybackAction::Frame(60_000_000).into()]);
    let (end, done) = (state.playback.end, commands(&state));
    let back = after(Rc::clone(&state), [at(1_100), PlaybackAction::Frame(20_000_000).into()]);
    assert_eq!((back.playback.end, commands(&back)), (end, done));
}

#[test]
fn time_stops_while_the_palette_is_open() {
    let state = after(
        settled(),
        [
            PlaybackAction::PlayOrPause.into(),
            PanelAction::ShowPalette(true).into(),
            PlaybackAction::Frame(1_000_000).into(),
        ],
    );
    assert_eq!(state.playback.now, Instant::from_millis(1_000));
    let state = after(state, [PanelAction::ShowPalette(false).into(), PlaybackAction::Frame(1_000_000).into()]);
    assert!(state.playback.now > Instant::from_millis(1_000));
}

#[test]
fn undo_names_the_whole_action() {
    let state = after(start(), [at(1_000)]);
    let mut settings = state.run.setup.raft.clone();
    settings.election_timeout_max = Duration::from_millis(152);
    let configure = |server| Command::Configure { server: NodeId(server), settings: settings.clone().into() };

    let state = after(state, [RunAction::DoAll((1..=5).map(configure).collect()).into(), RunAction::Undo.into()]);
    let notice = state.notice.as_ref().expect("a notice");
    assert_eq!(notice.text, "Undone: The election timeout of 5 servers is now 150 to 152 ms.");
}

#[test]
fn a_second_change_of_the_members_in_one_pause_asks_for_play() {
    let add = |new| {
        let changes = vec![Change::AddVoter(NodeId(new))];
        let change = Command::ChangeMembership { server: NodeId(0), changes, how: Transition::Auto };
        RunAction::Aim(Aim::Leader, vec![Command::AddServer, change]).into()
    };
    let state = after(start(), [at(1_000), add(6), add(7)]);

    assert!(state.notice.as_ref().expect("a notice").text.contains("isn’t committed yet. Press Play"));
    assert_eq!(state.run.view.servers.len(), 6);
}
