//! What the lab shows and tells after "Let it run".

use core::time::Duration;

use raftarium_sim::core::{Instant, NodeId, Settings};
use raftarium_sim::notation::cluster::tile;
use raftarium_sim::story::{Story, Topic};
use raftarium_sim::whiteboard::EXAMPLES;
use raftarium_sim::{Command, Timeline};

use super::whiteboard;

const REPAIR: &str = "S1: 1 1 1 4 4 5 5 6 6 6 leader term 7\nS2: 1 1 1 4\nS3: 1 1 1 2 2 2 3 3 3 3 3";
const BOARDS: [&str; 6] = [
    REPAIR,
    "S1: 1 1 2\nS2: 1 1\nS3: 1",
    "S1: 1 leader",
    "3 servers\nS1 wins\nS1 appends 4 entries\nS1 replicates to S2",
    "S1: 1 2 2 leader\nS2: 1 2\nS3: 1\nS4: 1 crashed\nS5: 1\npartition S5",
    "3 servers\nS1 wins\nS1 appends x=1\nS1 crashes\nS2 times out",
];

/// Returns the run of a board at the moment when it begins to go on by itself.
fn running(text: &str) -> Timeline {
    let shared = whiteboard(text).let_it_run().expect("a run");
    let mut timeline = Timeline::replay(shared.run).expect("a valid run");
    timeline.seek(shared.at.expect("a moment"));
    timeline
}

fn story(timeline: &Timeline) -> Story {
    let mut story = Story::default();
    story.follow(timeline);
    story
}

/// Returns the words below the terms of a server's entries.
fn commands(timeline: &Timeline, server: usize) -> Vec<String> {
    timeline.view().servers[server].log.iter().map(|entry| tile(entry).command).collect()
}

#[test]
fn an_entry_shows_only_the_command_that_its_author_wrote() {
    let mut timeline =
        running("S1: 1 1(add) 1(x=1) 2 leader\nS2: 1\nS3: 1\nS1 appends 1 entry\nS1 appends y=2\nS1 appends ret");
    timeline.advance(Duration::from_secs(1));

    for server in 0..3 {
        assert_eq!(commands(&timeline, server), ["", "add", "x=1", "", "", "y=2", "ret"]);
    }
    assert_eq!(Vec::from_iter(timeline.view().requests.iter().map(|request| request.op.to_string())), ["y=2"]);
}

#[test]
fn the_no_op_of_a_later_leader_keeps_its_name() {
    let mut timeline = running("S1: 1 1\nS2: 1 1\nS3: 1 1");
    for server in [1, 2, 3].map(NodeId) {
        timeline.dispatch(Command::Configure { server, settings: Settings::plain().into() }).expect("it exists");
    }
    timeline.advance(Duration::from_secs(1));

    assert_eq!(commands(&timeline, 0), ["", "", "no-op"]);
}

#[test]
fn the_story_begins_after_the_preparation() {
    let examples = EXAMPLES.iter().filter(|example| example.name != "impossible").map(|example| example.text);
    for text in BOARDS.into_iter().chain(examples) {
        let mut timeline = running(text);
        let start = timeline.now();
        assert_eq!(timeline.handover(), Some(start), "{text}");

        let mut story = Story::default();
        for _ in 0..120 {
            story.follow(&timeline);
            let headline = story.headline(&timeline.view());
            assert!(headline.at > start || headline.topic == Topic::Running, "{}\n{text}", headline.text);

            // Nobody has sent a request since the handover.
            for line in story.finished() {
                assert!(line.at > start && !matches!(line.topic, Topic::Done | Topic::Failed), "{}\n{text}", line.text);
            }
            timeline.advance(Duration::from_millis(5));
        }
    }
}

#[test]
fn a_run_that_gets_its_commands_later_has_the_same_story() {
    let whole = running(REPAIR);
    let mut restored = Timeline::new(whole.setup().clone()).expect("a valid setup");
    let mut followed = story(&restored);

    for timed in whole.commands() {
        restored.schedule(timed.at, timed.command.clone()).expect("a valid command");
    }
    restored.seek(whole.now());
    followed.follow(&restored);

    assert_eq!(followed.headline(&restored.view()), story(&whole).headline(&whole.view()));
}

#[test]
fn a_repair_covers_all_entries_that_the_steps_have_appended() {
    let mut timeline = running("3 servers\nS1 wins\nS1 appends 4 entries\nS1 replicates to S2");
    timeline.advance(Duration::from_millis(150));

    let repairs = story(&timeline).repairs(&timeline.view());
    let arrived = repairs.iter().map(|repair| (repair.follower, repair.arrived.map(|it| (it.first.0, it.last.0))));
    assert_eq!(Vec::from_iter(arrived), [(NodeId(3), Some((1, 4)))]);
    assert!(story(&timeline).headline(&timeline.view()).text.contains("4 missed entries"));
}

#[test]
fn a_prepared_leader_can_commit_and_its_repairs_are_shown_until_they_end() {
    let mut timeline = running(REPAIR);
    let headline = story(&timeline).headline(&timeline.view());
    assert_eq!((headline.at, headline.detail().as_str()), (Instant::ZERO, ""), "{}", headline.text);

    let mut deleted = Vec::new();
    let mut last = Vec::new();
    for _ in 0..200 {
        timeline.advance(Duration::from_millis(5));
        let (story, view) = (story(&timeline), timeline.view());
        last = story.repairs(&view);
        if let Some(repair) = last.iter().find(|repair| !repair.deleted.is_empty()) {
            deleted.clone_from(&repair.deleted);
        }
    }

    assert_eq!(Vec::from_iter(deleted.iter().map(|entry| tile(entry).command)), [""; 8]);
    assert_eq!(last, []);
}
