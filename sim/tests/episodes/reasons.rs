//! Each situation of the lab gets its own reason, and no other.

use std::time::Duration;

use raftarium_sim::core::{Change, EntryId, Instant, LogIndex, NodeId, Term, Transition};
use raftarium_sim::outlook::{self, Fate};
use raftarium_sim::reason::{Reason, because, rule};
use raftarium_sim::story::{Line, Topic};
use raftarium_sim::why::{Asks, Question, Thing, why};
use raftarium_sim::{BUDGET_MIN, ClientId, Command, Op, Setup, Timeline, TraceEvent, paper};

use super::Watched;

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);
const S3: NodeId = NodeId(3);
const S4: NodeId = NodeId(4);
const S5: NodeId = NodeId(5);

/// The no-op of the first leader, S1, and its first write.
const NO_OP: EntryId = EntryId::new(LogIndex(1), Term(1));
const WRITE: EntryId = EntryId::new(LogIndex(2), Term(1));

impl Watched {
    pub(super) fn at_once(&mut self, commands: impl IntoIterator<Item = Command>, millis: u64) {
        for command in commands {
            self.timeline.dispatch(command).expect("the command fits");
        }
        self.timeline.advance(Duration::from_millis(millis));
        self.story.follow(&self.timeline);
    }

    fn lines(&self, topic: Topic) -> Vec<&Line> {
        self.story.finished().filter(|line| line.topic == topic).collect()
    }

    fn last_running(&self) -> Line {
        self.story.running(&self.timeline.view(), 1).pop().expect("an episode runs")
    }
}

fn reasons(line: &Line) -> Vec<Reason> {
    line.decisions.iter().map(|decision| decision.reason.clone()).collect()
}

#[test]
fn a_candidate_with_an_old_log_loses_because_of_its_log() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Crash { server: S5 }, 1);
    watched.write(1, 1, "x");

    watched.at_once([Command::Restart { server: S5 }, Command::TimeOut { server: S5 }], 40);
    let running = watched.last_running();
    let causes = why(&watched.timeline, Question { asks: Asks::NotLeader, about: Thing::Server(S5) });
    let causes = causes.expect("S5 doesn't lead").causes;
    watched.act(Command::TimeOut { server: S2 }, 100);

    let finished = watched.story.finished().find(|line| line.began == running.began).expect("term 2 has ended");
    for line in [&running, finished] {
        assert_eq!(reasons(line), [Reason::Logs { candidate: S5, theirs: NO_OP, own: WRITE }]);
        let clause = because(line.decisions[0].server, &line.decisions[0].reason);
        assert!(line.text.contains(&clause) && line.reason.contains(&clause), "{line:?}");
        assert!(causes.iter().any(|cause| cause.words.contains(&clause)), "{causes:?}");
    }
}

#[test]
fn the_write_of_a_crashed_leader_has_the_fate_of_its_card() {
    let cases = [
        (Command::HealAll, Fate::Safe, "It is safe, because every later leader has it."),
        (Command::Partition { groups: vec![vec![S1, S2]] }, Fate::Open, "It can still be lost."),
    ];
    for (network, fate, text) in cases {
        let mut watched = Watched::new(Setup::default());
        let op = Op::Put { key: "x".into(), value: "1".into() };
        watched.at_once([network, Command::Request { client: ClientId(1), server: Some(S1), op }], 0);
        while watched.timeline.world().node(S1).is_some_and(|leader| leader.durable_index() < WRITE.index) {
            assert!(watched.timeline.step_forward());
        }

        watched.at_once([Command::Crash { server: S1 }], 30);

        let card = outlook::entry(&watched.timeline, WRITE);
        let line = watched.last_running();
        assert_eq!((card.fate, line.detail().as_str()), (fate, text));
        assert!(line.reason.ends_with(&card.reason), "{line:?}");
    }
}

/// Lets S3 and S5 run for term 2 at the same time, on one side of a partition.
fn two_candidates(side: &[NodeId]) -> Watched {
    let mut watched = Watched::new(Setup::default());
    let partition = Command::Partition { groups: vec![side.to_vec()] };
    watched.at_once([partition, Command::TimeOut { server: S3 }, Command::TimeOut { server: S5 }], 50);
    watched
}

#[test]
fn a_split_vote_is_one_sentence() {
    let mut watched = two_candidates(&[S3, S4, S5]);
    assert_eq!(watched.running(), ["S3 and S5 split the vote. Random timeouts will break the tie."]);

    // The old leader on the other side doesn't hide the tie, and the meter has both candidates.
    let meter = watched.headline().meter.expect("the candidates count");
    let rival = meter.rival.as_ref().expect("a second candidate");
    assert_eq!([&meter.label, &rival.label].map(|label| label.starts_with("votes for S")), [true; 2]);
    assert_eq!((meter.groups[0].counted.len(), rival.groups[0].counted.len()), (2, 1));

    watched.act(Command::TimeOut { server: S4 }, 100);

    let [split] = watched.lines(Topic::Deposed)[..] else { panic!("{:#?}", watched.finished()) };
    assert_eq!(split.text, "S3 and S5 split the vote, so nobody wins term 2.");
    assert!(matches!(reasons(split)[..], [Reason::AlreadyVoted { .. }, Reason::AlreadyVoted { .. }]), "{split:?}");
}

#[test]
fn two_candidates_in_a_minority_do_not_split_the_vote() {
    let mut watched = two_candidates(&[S3, S5]);

    watched.act(Command::TimeOut { server: S3 }, 50);

    assert_eq!(
        watched.finished()[2..],
        ["S5 gets only 1 of 5 votes in term 2, because no vote arrives from S1, S2 and S4."]
    );
}

#[test]
fn refusals_are_not_blamed_when_a_majority_has_voted_for_the_candidate() {
    let mut watched = Watched::new(Setup::default());
    watched.at_once([S1, S2].map(|from| Command::Cut { from, to: S3, both: false }), 0);
    watched.at_once([Command::Cut { from: S3, to: S4, both: true }], 0);
    watched.at_once([S1, S2].map(|to| Command::Cut { from: S5, to, both: true }), 0);
    watched.at_once([Command::TimeOut { server: S3 }, Command::TimeOut { server: S5 }], 40);

    watched.at_once([Command::TimeOut { server: S3 }], 40);

    let lost = "S3 gets only 1 of 5 votes in term 2, because its election ends before the other votes arrive.";
    assert_eq!(watched.finished().last(), Some(&lost));
}

#[test]
fn the_loser_of_a_term_is_part_of_the_sentence_about_its_winner() {
    let mut watched = Watched::new(Setup::default());
    let cuts = [S2, S4].map(|to| Command::Cut { from: S5, to, both: true });
    watched.at_once(cuts, 1);

    watched.at_once(
        [Command::Crash { server: S1 }, Command::TimeOut { server: S3 }, Command::TimeOut { server: S5 }],
        100,
    );

    assert!(watched.lines(Topic::Deposed).is_empty() && watched.running().is_empty(), "{:#?}", watched.finished());
    let won = watched.lines(Topic::Won)[1];
    assert!(matches!(reasons(won)[..], [Reason::Votes { .. }, Reason::AlreadyVoted { to: S3 }]), "{won:?}");
}

#[test]
fn a_lost_write_tells_why_its_leader_has_deleted_it() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Partition { groups: vec![vec![S1, S2]] }, 1);
    watched.act(Command::TimeOut { server: S4 }, 1);
    watched.write(1, 1, "x");

    watched.act(Command::HealAll, 300);

    let [lost] = watched.lines(Topic::Failed)[..] else { panic!("{:#?}", watched.finished()) };
    assert_eq!(lost.lead(), "x=1 is not saved, and the client knows it.");
    assert_eq!(reasons(lost), [Reason::EntryTerms { index: WRITE.index, leader: Term(2), own: Term(1) }]);
}

#[test]
fn a_follower_catches_up_only_if_it_has_missed_entries() {
    let server = S4;
    let absences = [
        (Command::Crash { server }, Command::Restart { server }),
        (Command::Isolate { server }, Command::HealAll),
        (Command::Pause { server }, Command::Resume { server }),
    ];
    for (leave, come_back) in absences {
        let mut watched = Watched::new(Setup::default());
        watched.act(leave.clone(), 60);
        watched.act(come_back.clone(), 100);
        watched.write(1, 1, "w");
        assert_eq!(watched.lines(Topic::Change).len(), 2, "{:#?}", watched.finished());

        watched.act(leave, 1);
        for key in ["x", "y", "z"] {
            watched.write(1, 1, key);
        }
        watched.act(come_back, 1_000);

        let news = Vec::from_iter(watched.lines(Topic::Change)[4..].iter().map(|line| line.lead()));
        assert_eq!(news, ["S4 catches up, and gets 3 missed entries from the leader."]);
    }
}

#[test]
fn a_late_write_to_an_old_leader_lets_nobody_catch_up() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Partition { groups: vec![vec![S1, S2]] }, 1);
    watched.act(Command::TimeOut { server: S4 }, 200);
    let changes = watched.lines(Topic::Change).len();

    watched.write(1, 1, "x");

    assert!(watched.timeline.view().servers[1].log.iter().any(|entry| entry.id == WRITE), "S2 has the write");
    assert_eq!(watched.lines(Topic::Change).len(), changes, "{:#?}", watched.finished());
}

#[test]
fn a_new_server_is_one_sentence_with_the_new_majority() {
    let mut watched = Watched::new(Setup::default());
    let changes = vec![Change::AddVoter(NodeId(6))];

    watched.at_once([Command::AddServer, Command::ChangeMembership { server: S1, changes, how: Transition::Auto }], 1);
    assert_eq!(
        watched.running(),
        ["S1 makes S6 a voter, and waits for a majority to confirm it. The change needs 4 of 6 voters."]
    );

    watched.wait(300);
    assert_eq!(
        watched.finished()[1..],
        ["S1 makes S6 a voter, and the change is committed. A majority is now 4 of 6."]
    );
    assert!(matches!(reasons(watched.lines(Topic::Change)[0])[..], [Reason::Copies { entry: WRITE, .. }]));
}

#[test]
fn a_timeline_keeps_the_reasons_of_other_branches_and_recomputes_dropped_ones() {
    let all = |timeline: &Timeline| Vec::from_iter(timeline.records().iter().map(|it| timeline.reason(it.id).cloned()));
    let mut timeline = Timeline::new(Setup::default()).expect("the setup is valid");
    let end = Instant::from_millis(500);
    timeline.seek(end);
    let (branch, expected) = (timeline.branch(), all(&timeline));
    assert_eq!(expected.iter().flatten().count(), 10, "four votes, a victory and five commits");

    timeline.seek(Instant::from_millis(10));
    timeline.dispatch(Command::TimeOut { server: S3 }).expect("S3 is a follower");
    timeline.seek(end);
    timeline.switch(branch).expect("the branch remains");
    timeline.seek(end);
    assert_eq!(all(&timeline), expected);

    timeline.set_budget(BUDGET_MIN);
    timeline.seek(Instant::from_millis(20_000));
    assert!(timeline.first_record().0 > expected.len() as u64, "the first records are dropped");
    timeline.seek(end);
    assert_eq!(all(&timeline), expected);
}

#[test]
fn the_snapshots_of_all_servers_are_one_sentence() {
    let mut watched = Watched::new(Setup::default());

    watched.at_once([S1, S2, S3, S4, S5].map(|server| Command::Compact { server }), 50);

    assert_eq!(
        watched.finished()[1..],
        ["5 servers replace their old entries with snapshots. A snapshot keeps the data that they wrote."]
    );
    assert!(watched.lines(Topic::Change)[0].reason.contains("each key with its latest value"));
}

#[test]
fn a_victory_explains_why_it_counts_only_some_votes() {
    let watched = Watched::new(Setup::default());

    let rule =
        "A candidate needs the votes of a majority. It votes for itself, and leads as soon as it has a majority.";
    assert!(watched.lines(Topic::Won)[0].reason.contains(rule));
}

#[test]
fn the_votes_of_the_paper_are_no_number_of_bytes() {
    let mut watched = Watched::new(Setup::default());
    let usual = Setup::default().raft;
    let mut papers = Setup::default().raft;
    papers.max_uncommitted_bytes = paper::settings(Setup::default().raft).max_uncommitted_bytes;

    watched.at_once([papers, usual].map(|settings| Command::Configure { server: S2, settings: settings.into() }), 1);

    assert_eq!(
        watched.finished()[1..],
        ["S2 turns the commit index in votes off.", "S2 turns the commit index in votes on."]
    );
}

#[test]
fn a_rejection_and_a_deletion_have_different_rules() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Isolate { server: S1 }, 1);
    watched.act(Command::TimeOut { server: S4 }, 1);
    watched.write(1, 1, "x");
    watched.act(Command::TimeOut { server: S3 }, 100);

    watched.act(Command::HealAll, 300);

    let timeline = &watched.timeline;
    let rules = Vec::from_iter(timeline.records().iter().filter_map(|record| {
        let TraceEvent::Node { server: S1, event } = &record.what else { return None };
        let reason = timeline.reason(record.id)?;
        matches!(reason, Reason::EntryTerms { .. }).then(|| rule(event, reason))
    }));
    let [rejection, .., deletion] = rules[..] else { panic!("{rules:?}") };
    assert!(rejection.contains("accepts new entries only if") && deletion.contains("replace"), "{rules:?}");
}
