//! The data and the repairs, as the logs draw them.

use std::time::Duration;

use raftarium_sim::core::{Instant, LogIndex, NodeId};
use raftarium_sim::notation::first_in_repair;
use raftarium_sim::notation::{Data, Likeness, Picture, Pin, Row};
use raftarium_sim::story::repair::{self, EntryCheck, Found, Repair};
use raftarium_sim::{ClientId, Command, Op, Setup};

use super::subject::nearest_to_leader;
use super::*;
use crate::fixture::{self, request_to};

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);

/// Returns the lab after one second. S1 leads.
fn lab() -> State {
    let mut state = State::new(Setup::default(), false);
    state.go(|timeline| timeline.seek(Instant::from_millis(1_000)));
    state
}

/// Lets `millis` pass after each command.
fn play(state: &mut State, commands: impl IntoIterator<Item = Command>, millis: u64) {
    for command in commands {
        state.try_dispatch(command).expect("the command is possible");
        state.go(|timeline| timeline.advance(Duration::from_millis(millis)));
    }
}

fn ask(op: Op) -> Command {
    request_to(ClientId(1), S1, op)
}

fn put(key: &str, value: &str) -> Command {
    ask(Op::Put { key: key.into(), value: value.into() })
}

fn row(state: &State, server: NodeId) -> Row {
    drawn(state).expect("the lab has logs").rows.swap_remove(server.0 as usize - 1)
}

/// Returns the data of S2 in a box with room for `count` keys.
fn data(state: &State, count: usize) -> Data {
    let mut data = row(state, S2).data.expect("the run is simulated");
    data.shorten(count);
    data
}

fn step_until(state: &mut State, is_reached: impl Fn(&State) -> bool) {
    for _ in 0..5_000 {
        if is_reached(state) {
            return;
        }
        state.go(|timeline| assert!(timeline.step_forward()));
    }
    panic!("the moment never comes");
}

#[test]
fn little_room_shows_the_keys_that_have_changed_last() {
    let mut state = lab();
    let failing = ask(Op::CompareAndSet { key: "b".into(), expected: None, value: "9".into() });
    let writes = [put("b", "1"), put("a", "2"), put("c", "3"), put("b", "1"), failing];
    play(&mut state, writes.into_iter().chain([Command::Compact { server: S2 }]), 300);

    assert_eq!([1, 2, 3].map(|count| data(&state, count).text()), ["c=3 +2", "a=2 c=3 +1", "a=2 b=1 c=3"]);
}

#[test]
fn a_deleted_key_stays_only_for_a_moment() {
    let mut state = lab();
    play(&mut state, [put("x", "1")], 300);
    play(&mut state, [ask(Op::Delete { key: "x".into() })], 0);

    step_until(&mut state, |state| data(state, 1).is_fresh());
    assert_eq!((state.run.view.servers[1].applied, &data(&state, 1).pairs[0].value), (LogIndex(3), &None));

    state.go(|timeline| timeline.advance(Duration::from_millis(300)));
    assert_eq!(data(&state, 1), Data::default());
}

#[test]
fn the_data_returns_from_the_own_snapshot_and_after_a_wipe_from_the_leader() {
    let mut state = lab();
    play(&mut state, [put("x", "1"), Command::Compact { server: S2 }, put("x", "2")], 300);
    play(&mut state, [Command::Compact { server: S1 }, Command::Crash { server: S2 }], 100);
    assert_eq!(data(&state, 1).text(), "crashed");

    play(&mut state, [Command::Restart { server: S2 }], 0);
    step_until(&mut state, |state| data(state, 1).text() == "x=2");
    assert!(data(&state, 1).is_fresh());

    // A leader sends nothing to a follower that has lost what it had acknowledged, so the servers elect a new one.
    let snapshots = (3..=5).map(|server| Command::Compact { server: NodeId(server) });
    play(&mut state, snapshots.chain([Command::Crash { server: S1 }, Command::Crash { server: S2 }]), 30);
    play(&mut state, [Command::Wipe { server: S2 }, Command::Restart { server: S2 }], 1);
    assert_eq!(data(&state, 1).text(), "empty");

    step_until(&mut state, |state| data(state, 1).text() == "x=2");
    assert!(data(&state, 1).is_fresh() && row(&state, S2).repair.is_some_and(|repair| repair.has_new_snapshot));
}

#[test]
fn a_conflict_shows_the_deleted_write_and_an_ordinary_write_has_no_marks() {
    let mut state = lab();
    play(&mut state, [put("x", "1")], 0);
    for _ in 0..100 {
        state.go(|timeline| assert!(timeline.step_forward()));
        let rows = drawn(&state).expect("the lab has logs").rows;
        assert!(rows.iter().all(|row| row.pins.is_empty() && row.compared.is_empty() && row.repair.is_none()));
    }

    play(&mut state, [Command::Isolate { server: S1 }], 0);
    play(&mut state, [put("x", "2")], 1_500);
    play(&mut state, [Command::HealAll], 0);
    step_until(&mut state, |state| row(state, S1).repair.is_some_and(|repair| !repair.deleted.is_empty()));

    let row = row(&state, S1);
    let compared = Vec::from_iter(row.compared.iter().map(|it| (it.index.0, it.likeness)));
    assert_eq!(compared, [(2, Likeness::Equal), (3, Likeness::Conflict)]);
    assert_eq!(row.remark.expect("a remark").text, "term 1 ≠ term 2: deleted x=2");
}

/// Returns a repair by S1 whose request for this index has found nothing.
fn missing(follower: u64, index: u64) -> Repair {
    Repair {
        pin: Some(repair::Pin { next: LogIndex(index + 1), from: None }),
        check: Some(EntryCheck { index: LogIndex(index), found: Found::Missing }),
        ..Repair::new(S1, NodeId(follower))
    }
}

#[test]
fn several_repairs_share_the_frame_of_the_leader_and_double_no_pin() {
    let rows = (1..=3).map(|number| Row { number, pins: vec![Pin::Next(LogIndex(3))], ..Row::default() });
    let mut picture = Picture::new(&[1, 2].map(LogIndex), rows.collect());
    picture.mark_repairs(&[missing(2, 2), missing(3, 2)]);

    for row in picture.rows {
        assert_eq!((row.pins.len(), row.compared.len(), row.compared[0].rows_to_leader), (1, 1, None));
    }
}

#[test]
fn long_logs_keep_a_missing_entry_in_view_and_the_end_of_the_log_if_it_is_near() {
    let view = fixture::settled(3).view();
    assert_eq!([4, 40].map(|index| first_in_repair(&[missing(2, index)], &view, 5)), [Some(1), Some(37)]);
}

#[test]
fn of_many_repaired_rows_the_one_beside_the_leader_comes_into_view() {
    let repairs = [1, 2, 9].map(|follower| Repair::new(NodeId(7), NodeId(follower)));
    assert_eq!(nearest_to_leader(&repairs), Some(NodeId(9)));
}

#[test]
fn a_passed_check_tells_what_was_found_and_then_why_the_pin_is_ahead() {
    let remark = |next: u64| {
        let check = Some(EntryCheck { index: LogIndex(2), found: Found::Equal });
        let mut picture = Picture::new(&[1, 2].map(LogIndex), vec![Row { number: 2, ..Row::default() }]);
        picture.mark_repairs(&[Repair { check, ..missing(2, next - 1) }]);
        picture.rows.remove(0).remark.expect("a remark").text
    };
    assert_eq!([3, 4, 6].map(remark), ["logs agree up to 2", "S1 has sent its entry 3", "S1 has sent its entries 3–5"]);
}

#[test]
fn empty_data_has_a_reason_only_while_no_command_is_applied() {
    let remark = |state: &State| data(state, 1).remark(&state.run.view.servers[1]).map(|remark| remark.text);
    let mut state = lab();
    assert_eq!(remark(&state), None);

    play(&mut state, [put("x", "1"), ask(Op::Delete { key: "x".into() })], 300);
    assert_eq!((data(&state, 1), remark(&state)), (Data::default(), None));

    play(&mut state, [Command::Isolate { server: S2 }, Command::Crash { server: S2 }], 1);
    assert_eq!(remark(&state), None);
    play(&mut state, [Command::Restart { server: S2 }], 1);
    assert_eq!(remark(&state).as_deref(), Some("not applied yet"));
}

#[test]
fn the_tour_shows_no_data_before_it_introduces_it() {
    let need = |link| {
        let state = fixture::tour(link);
        need_for_data(&state, &Staging::of(&state))
    };
    assert_eq!(["#tour&screen=replication", "#tour&screen=answer"].map(need), [Need::Never, Need::WithRoom]);
}
