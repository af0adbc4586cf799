//! The words of the panel in the situations that a lesson or a visitor sets up. The random visits check its dots.

use std::time::Duration;

use raftarium_sim::core::NodeId;
use raftarium_sim::panel::{Drawing, Room, Tone};
use raftarium_sim::{ClientId, Command, Op, Pace, ReadBy, Retries, Timeline};

use super::*;
use crate::fixture;

const LAPTOP: Room = Room { width: 620, height: 430 };

/// A cluster of three in which S1 leads.
struct Run(Timeline);

impl Run {
    fn new() -> Self {
        Self(fixture::settled(3))
    }

    fn then(&mut self, command: Command, millis: u64) -> &mut Self {
        self.0.dispatch(command).expect("the command is possible");
        self.0.advance(Duration::from_millis(millis));
        self
    }

    fn ask(&mut self, client: u32, server: Option<u64>, op: Op, millis: u64) -> &mut Self {
        self.then(Command::Request { client: ClientId(client), server: server.map(NodeId), op }, millis)
    }

    /// Sends a request each millisecond, without waiting for the answers.
    fn flood(&mut self, ops: Vec<Op>, millis: u64) -> &mut Self {
        let pace = Pace::Every(Duration::from_millis(1));
        self.then(Command::Requests { client: ClientId(1), server: Some(NodeId(1)), ops, pace }, millis)
    }

    /// Writes x=1, cuts S1 off, and writes x=7 to the next leader.
    fn with_old_leader(&mut self) -> &mut Self {
        self.ask(1, None, put(1), 200).then(Command::Isolate { server: NodeId(1) }, 1_000);
        let leader = self.0.world().leader().map(|leader| leader.0);
        self.ask(2, leader, put(7), 200)
    }

    fn draw(&self, reveal: Reveal) -> Drawing {
        Tracker::default().follow(self.0.world()).draw(LAPTOP, reveal)
    }

    fn says(&self, words: &str) -> &Self {
        let description = self.draw(Reveal::All).description;
        assert!(description.contains(words), "{description}");
        self
    }

    /// Returns the numbers of the requests that have a dot, from left to right.
    fn dots(&self) -> Vec<u32> {
        let mut shapes = self.draw(Reveal::All).shapes;
        shapes.sort_by_key(|shape| shape.at.x);
        shapes.iter().filter_map(|shape| shape.key.strip_prefix("moment ")?.parse().ok()).collect()
    }
}

fn put(value: u32) -> Op {
    Op::Put { key: "x".into(), value: value.to_string() }
}

fn read(by: ReadBy) -> Op {
    Op::Read { key: "x".into(), by }
}

fn add(by: i64) -> Op {
    Op::Increment { key: "x".into(), by }
}

#[test]
fn an_empty_history_tells_how_to_get_a_bar() {
    Run::new().says("write or read");
}

#[test]
fn a_stale_read_stays_in_sight_with_the_write_that_it_missed() {
    let mut run = Run::new();
    run.with_old_leader().ask(1, Some(1), read(ReadBy::Nothing), 200);
    run.says("No order explains all answers. The read returned 1, but x=7 was saved before it began.");
    assert_eq!(run.dots(), [0, 1]);

    run.then(Command::HealAll, 500);
    for value in 10..40 {
        run.ask(2, None, put(value), 100);
    }
    run.says("Client 2: write x=7, saved. Client 1: read x, returned 1.").says("write x=39, saved");
}

#[test]
fn a_waiting_question_hides_the_verdict() {
    let mut run = Run::new();
    let drawing = run.with_old_leader().ask(1, Some(1), read(ReadBy::Nothing), 200).draw(Reveal::Requests);

    assert!(drawing.shapes.iter().all(|shape| !matches!(shape.tone, Tone::Harm | Tone::Lit)));
    assert!(drawing.description.ends_with("read x, returned 1."), "{}", drawing.description);
}

#[test]
fn an_open_request_gets_a_dot_only_when_an_answer_needs_it() {
    let mut run = Run::new();
    run.ask(1, Some(1), put(1), 0).then(Command::GiveUp { client: ClientId(1) }, 0);

    // S1 crashes before it has heard of the copies, so the next leader commits the entry, and nobody answers.
    while run.0.view().servers.iter().any(|server| server.log.iter().all(|entry| entry.op.is_none())) {
        run.0.advance(Duration::from_micros(200));
    }
    run.then(Command::Crash { server: NodeId(1) }, 1_000).says("write x=1, no answer");
    assert_eq!(run.dots(), [0_u32; 0]);

    let leader = run.0.world().leader().map(|leader| leader.0);
    assert_eq!(run.ask(2, leader, read(ReadBy::Index), 200).dots(), [0, 1]);
}

#[test]
fn an_increment_that_counts_twice_has_only_one_right_answer() {
    let mut run = Run::new();
    run.then(Command::SetRetries { client: ClientId(1), retries: Retries::Plain }, 0).ask(1, None, add(1), 0);
    while run.0.view().servers.iter().any(|server| server.log.iter().all(|entry| entry.op.is_none())) {
        run.0.advance(Duration::from_micros(200));
    }

    run.then(Command::Crash { server: NodeId(1) }, 20_000);
    run.says("The increment returned 2, but x had no value, so it had to return 1.");
}

#[test]
fn a_long_run_shows_its_latest_requests_and_searches_once_for_each_answer() {
    let mut run = Run::new();
    let ops = (0..600).map(|_| add(1)).collect();
    run.then(Command::Requests { client: ClientId(1), server: None, ops, pace: Pace::Answered }, 60_000);
    run.says("returned 600.").says("One order explains all answers.");

    let mut tracker = Tracker::default();
    let chart = tracker.follow(run.0.world());
    run.0.advance(Duration::from_secs(1));
    assert!(Rc::ptr_eq(&chart, &tracker.follow(run.0.world())), "heartbeats change nothing");
}

#[test]
fn a_search_that_gives_up_cant_tell() {
    // Any subset of these increments may have taken effect before the read, and none of them explains its answer.
    let mut run = Run::new();
    run.with_old_leader().flood((1..=20).map(|by| add(10 * by)).collect(), 100).says("One order explains all answers.");
    run.ask(2, Some(1), read(ReadBy::Nothing), 100).says("Can’t tell.");

    assert_eq!(run.dots(), [0_u32; 0]);
    assert!(run.draw(Reveal::All).shapes.iter().all(|shape| shape.tone != Tone::Harm));
}
