use std::time::Duration;

use raftarium_sim::core::{Change, LogIndex, Membership, NodeId, Transition};
use raftarium_sim::notation::{Cell, Commitment, Mark, Picture, Row, Tile};
use raftarium_sim::outlook::Fate;
use raftarium_sim::{ClientId, Op, Retries, Setup, Timeline};

use super::legend::class_of;
use raftarium_sim::notation::cluster;

use super::Spot;
use crate::fixture;

#[test]
fn a_button_is_found_by_its_id() {
    for index in [None, Some(LogIndex(1_234))] {
        let spot = Spot { server: 51, index };
        assert_eq!(Spot::of_id(&spot.id("")), Some(spot));
        assert_eq!(Spot::of_id(&spot.id("b-")), Some(spot));
    }
    for other in ["entry-1", "entry-x-1", "server-1", "entry-1-1-1", ""] {
        assert_eq!(Spot::of_id(other), None, "{other}");
    }
}

#[test]
fn each_mark_has_its_own_words_and_its_own_style() {
    let styles = include_str!("../../../../../static/styles/log-table.css");
    for (position, mark) in Mark::ALL.into_iter().enumerate() {
        assert!(styles.contains(&format!(".{}", class_of(mark))), "{mark:?} has no style");
        for &other in &Mark::ALL[..position] {
            assert!(mark.words() != other.words() && class_of(mark) != class_of(other), "{mark:?} and {other:?}");
        }
    }
}

#[test]
fn the_legend_follows_the_picture() {
    let cases = [
        (Commitment::NotCommitted, Fate::Open, None),
        (Commitment::NotCommitted, Fate::Safe, Some(Mark::Safe)),
        (Commitment::NotCommitted, Fate::Doomed, Some(Mark::Doomed)),
        (Commitment::Committed, Fate::Safe, None),
    ];
    for (commitment, fate, mark) in cases {
        let tile = Tile { commitment, fate: Some(fate), ..Tile::default() };
        let row = Row { cells: vec![Cell::new(LogIndex(1), Some(tile))], ..Row::default() };

        let expected = [Mark::Committed, Mark::NotCommitted].into_iter().chain(mark).chain([Mark::Term]);
        assert_eq!(Picture::new(&[LogIndex(1)], vec![row]).legend(), Vec::from_iter(expected));
    }
    assert_eq!(Picture::default().legend(), []);
}

#[test]
fn the_logs_of_a_question_give_nothing_away() {
    let view = fixture::settled(3).view();
    let mut row = cluster::row(&view, &view.servers[0], &[LogIndex(1)]);
    row.shows_applied = true;

    cluster::conceal_progress(&mut row);
    assert_eq!(Picture::new(&[LogIndex(1)], vec![row]).legend(), [Mark::Unstated, Mark::Term]);
}

#[test]
fn each_configuration_of_a_replacement_looks_different() {
    let members = |voters: [u64; 3], learner: Option<u64>| {
        Membership::with_learners(voters.map(NodeId), learner.map(NodeId)).expect("no server is named twice")
    };
    let old = members([1, 2, 3], None);
    let changes = [Change::AddVoter(NodeId(4)), Change::Remove(NodeId(3))];
    let joint = old.enter_joint(&changes, Transition::Joint).expect("voters remain");

    let steps = [old, members([1, 2, 3], Some(4)), joint, members([1, 2, 4], None)];
    assert_eq!(steps.each_ref().map(cluster::short_membership), ["S1–S3", "S4 learns", "old+new", "S1,2,4"]);

    let change = |from: usize, to: usize| cluster::change(&steps[from], &steps[to]).unwrap_or_default();
    assert_eq!([change(0, 1), change(1, 2), change(2, 3), change(1, 0)], ["S4 learns", "", "+S4 −S3", "−S4"]);
}

#[test]
fn the_entry_that_opens_a_session_is_no_no_op() {
    let mut timeline =
        Timeline::new(Setup { retries: Retries::Session, ..Setup::default() }).expect("the setup is valid");
    timeline.advance(Duration::from_secs(1));
    let op = Op::Put { key: "x".into(), value: "1".into() };
    timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is free");
    timeline.advance(Duration::from_millis(500));

    let commands = Vec::from_iter(timeline.view().servers[0].log.iter().map(|entry| cluster::tile(entry).command));
    assert_eq!(commands, ["no-op", "session", "x=1"]);
}
